about: The NAD of the cluster network went to jumbo frames, and one OSD still has the MTU it started with.
base: healthy-multus-kubeovn
happens:
- health:
    warn:
      OSD_SLOW_PING_TIME_BACK: ["Slow OSD heartbeats on back (longest 3385.369ms)", "Slow OSD heartbeats on back from osd.0 [] to osd.1 [] 3385.369 msec", "Slow OSD heartbeats on back from osd.2 [] to osd.1 [] 3188.524 msec"]
patch:
- path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
  name: public-net
  set:
    /spec/config: '{"cniVersion": "1.1.0", "type": "macvlan", "master": "ens224", "mode": "bridge", "mtu": 1500,
      "ipam": {"type": "whereabouts", "range": "192.168.140.0/24"}}'
- path: namespaces/rook-ceph/k8s.cni.cncf.io/network-attachment-definitions.yaml
  name: cluster-net
  set:
    /spec/config: '{"cniVersion": "1.1.0", "type": "macvlan", "master": "ens256", "mode": "bridge", "mtu": 9000,
      "ipam": {"type": "whereabouts", "range": "192.168.141.0/24"}}'
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-0-skqgf5np2h-57k5p
  set:
    /metadata/annotations/k8s.v1.cni.cncf.io~1network-status: '[{"name": "kube-ovn", "interface": "eth0", "ips":
      ["10.16.1.3"], "default": true, "dns": {}}, {"name": "rook-ceph/public-net", "interface": "net1", "ips": ["192.168.140.15"],
      "mtu": 1500, "dns": {}}, {"name": "rook-ceph/cluster-net", "interface": "net2", "ips": ["192.168.141.10"],
      "mtu": 9000, "dns": {}}]'
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-1-798wnjcq9l-p6fwv
  set:
    /metadata/annotations/k8s.v1.cni.cncf.io~1network-status: '[{"name": "kube-ovn", "interface": "eth0", "ips":
      ["10.16.1.4"], "default": true, "dns": {}}, {"name": "rook-ceph/public-net", "interface": "net1", "ips": ["192.168.140.16"],
      "mtu": 1500, "dns": {}}, {"name": "rook-ceph/cluster-net", "interface": "net2", "ips": ["192.168.141.11"],
      "mtu": 1500, "dns": {}}]'
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-2-gtrwwb8df-5qrvt
  set:
    /metadata/annotations/k8s.v1.cni.cncf.io~1network-status: '[{"name": "kube-ovn", "interface": "eth0", "ips":
      ["10.16.1.5"], "default": true, "dns": {}}, {"name": "rook-ceph/public-net", "interface": "net1", "ips": ["192.168.140.17"],
      "mtu": 1500, "dns": {}}, {"name": "rook-ceph/cluster-net", "interface": "net2", "ips": ["192.168.141.12"],
      "mtu": 9000, "dns": {}}]'
expect:
  finds:
  - code: NET021
    id: NET021/NetworkAttachmentDefinition/rook-ceph/cluster-net
    severity: warning
    says:
    - "# when ceph osd ok-to-stop agrees"
    - rook-ceph-osd-1@elm-02 on elm-02 has 1500
    - the others 9000
    - kubectl -n rook-ceph delete pod rook-ceph-osd-1-798wnjcq9l-p6fwv
  roots:
  - NET021
  below:
    OSD009: NET021
