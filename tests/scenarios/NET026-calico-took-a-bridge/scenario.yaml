about: Calico took the address of a bridge for that of a node, so nobody hears the monitor and the OSDs there.
base: healthy-classic-podnet
happens:
- osd_down: [2, 5]
- mon_down: [c]
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, merge: {metadata: {annotations: {projectcalico.org/IPv4Address: 10.64.12.12/24}}}}
- {path: cluster-scoped-resources/core/nodes/birch-w2.yaml, name: birch-w2, merge: {metadata: {annotations: {projectcalico.org/IPv4Address: 10.64.12.13/24}}}}
- {path: cluster-scoped-resources/core/nodes/birch-w3.yaml, name: birch-w3, merge: {metadata: {annotations: {projectcalico.org/IPv4Address: 10.153.97.1/24}}}}
expect:
  finds:
  - {code: NET026, id: NET026/Node/birch-w3, severity: critical, says: [Calico picked 10.153.97.1, but it is 10.64.12.14, IP_AUTODETECTION_METHOD]}
  roots: [NET026]
  below: {OSD007: NET026, MON002: NET026}
