about: Rook 1.21 replaces no OSD without its health check.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
patch:
- path: namespaces/rook-ceph/apps/deployments.yaml
  name: rook-ceph-operator
  merge: {spec: {template: {spec: {containers: [{name: rook-ceph-operator, image: "docker.io/rook/ceph:v1.21.0"}]}}}}
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {healthCheck: {daemonHealth: {osd: {disabled: true}}}}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    ERROR: osd init failed: (5) Input/output error
expect:
  finds:
  - {code: OSD006, says: [purge-osd 2], never: [osd.rook.io/replace]}
