product: ceph-mon
failures:
- step: mon-start
  says: ['Corruption:']
  name: store
  means: its store is damaged
  cure: 'leave its data alone: while the others hold the quorum Rook replaces it with a monitor that copies theirs. Check the disk of its node'
  seen: 'Corruption: error in middle of record'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/troubleshooting/troubleshooting-mon.rst
- step: mon-start
  says: ['Input/output error']
  name: store
  means: its disk fails
  cure: repair or replace the disk below its data; while the others hold the quorum Rook can replace it with a monitor on another node
  seen: 'error opening mon data directory at ''/var/lib/ceph/mon/ceph-a'': (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_mon.cc
- step: mon-start
  says: ['unable to bind to{...}Address already in use']
  name: bind
  means: another process holds its port on the node
  cure: stop the process that holds port 3300 or 6789 on its node, or give that one another port; delete no monitor
  run: ['ss -ltnp ''sport = :3300 or sport = :6789''  # on {node}', '# if nobody needs that process: kill <pid>  # on {node}']
  seen: 'Processor -- bind unable to bind to v2:192.168.60.13:3300/0: (98) Address already in use'
  source: https://github.com/ceph/ceph/blob/main/src/msg/async/AsyncMessenger.cc
- step: mon-start
  says: ['unable to bind to{...}Cannot assign requested address']
  name: bind
  means: its address is on no interface of the pod
  cure: 'give its pod the address back that the monitor is known by: restore the earlier network setting of the CephCluster, or the earlier address of the node; delete no monitor'
  seen: 'Processor -- bind unable to bind to v2:10.96.29.108:3300/0: (99) Cannot assign requested address'
  source: https://github.com/ceph/ceph/blob/main/src/msg/async/AsyncMessenger.cc
- step: mon-start
  says: ['unable to bind to', 'unable to bind monitor to']
  name: bind
  means: it cannot bind its address
  cure: free ports 3300 and 6789 on its node, and give its pod the address that the monitor is known by; delete no monitor
  seen: unable to bind monitor to [v2:10.0.0.7:3300/0,v1:10.0.0.7:6789/0]
  source: https://github.com/rook/rook/issues/6206
- step: mon-placement
  says: [PersistentVolumeClaim]
  means: its volume is not bound
  cure: 'repair what keeps its claim from being bound: the StorageClass in spec.mon.volumeClaimTemplate must exist and provide volumes; delete no monitor'
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/pvc-cluster.md
- step: mon-placement
  says: ['volume node affinity']
  means: its volume is on another node
  cure: let it run on the node or in the zone of its volume again; if that is gone for good, Rook fails it over while the others hold the quorum. Delete no monitor
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Storage-Configuration/Advanced/ceph-mon-health.md
- step: mon-placement
  says: [Insufficient]
  means: too little CPU or memory is free
  cure: make room on a node that may take it, or lower the requests in spec.resources.mon of the CephCluster; delete no monitor
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/rook/rook/blob/release-1.20/deploy/charts/rook-ceph-cluster/values.yaml
- step: mon-placement
  says: ['anti-affinity']
  means: other nodes have a monitor
  cure: provide a node without a monitor that spec.placement allows; delete no monitor
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
