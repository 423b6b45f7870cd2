messages:
- id: kubernetes-apply-request-took-too-long
  says: 'apply request took too long'
  weak: true
  means: etcd responds slowly, usually because of a slow disk or a busy CPU on the control-plane nodes
  cure: Check the disk and the CPU of the control-plane nodes while it happens. Single lines are harmless; many in a minute make operators lose their leases.
  seen: '{"level":"warn","msg":"apply request took too long","took":"1.204s","expected-duration":"100ms"}'
  source: https://github.com/etcd-io/etcd
- id: kubernetes-etcdserver-leader-changed
  says: 'etcdserver: leader changed'
  weak: true
  means: etcd lost its leader at that moment, usually because its disk or the network between its members is slow
  cure: One such message is harmless. If they keep recurring, give etcd a fast disk that nothing else uses (no Ceph OSD on it), and check etcd_disk_wal_fsync_duration_seconds. Save a snapshot of etcd first, and change one member at a time.
  seen: 'rpc error: code = Unavailable desc = etcdserver: leader changed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/vendor/go.etcd.io/etcd/api/v3/v3rpc/rpctypes/error.go
- id: kubernetes-etcdserver-request-timed-out
  says: 'etcdserver: request timed out'
  means: the database of the control plane (etcd) is too slow, usually because of its disk
  cure: Give etcd a fast disk of its own; OSDs or monitors on the same disk slow it down. Check the load of the control plane nodes. Save a snapshot of etcd first, and change one member at a time.
  seen: 'etcdserver: request timed out'
  source: https://github.com/etcd-io/etcd/blob/v3.7.1/api/v3rpc/rpctypes/error.go
- id: kubernetes-etcdserver-request-too-large
  says: 'etcdserver: request is too large'
  lasts: true
  means: an object is larger than etcd accepts in one request (1.5 MiB)
  cure: 'Make the object smaller: remove what has piled up in its annotations or status, or split the ConfigMap, Secret or custom resource. Raise --max-request-bytes of etcd only if nothing else helps.'
  seen: 'Error from server: etcdserver: request is too large'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/vendor/go.etcd.io/etcd/api/v3/v3rpc/rpctypes/error.go
- id: kubernetes-leader-election-lost
  says: 'leader election lost'
  weak: true
  means: the controller could not renew its lease in time, so it exited; the API server or etcd is slow
  cure: Check the API server and etcd (disk, load, network). The controller restarts automatically.
  seen: 'leader election lost'
  source: https://github.com/kubernetes-sigs/controller-runtime/blob/v0.23.3/pkg/manager/internal.go
- id: kubernetes-leader-overloaded-likely-slow-disk
  says: 'leader is overloaded likely from slow disk'
  lasts: true
  means: the disk under etcd is too slow, so the API server stalls and operators and CSI controllers lose their leadership repeatedly
  cure: 'Put etcd on an SSD that nothing else writes to: no OSD, no monitor and no image store on the same disk. Until then take load off the disk, and make sure that no scrub or backup hits all control-plane nodes at once. Save a snapshot of etcd first, and change one member at a time.'
  run:
  - {reads: 'iostat -x 2 5', on: 'the control-plane nodes'}
  seen: '{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"8e9e05c52164694d","heartbeat-interval":"100ms"}'
  source: https://github.com/etcd-io/etcd
- id: kubernetes-member-permanently-removed-cluster
  says: 'the member has been permanently removed from the cluster'
  lasts: true
  means: 'this etcd member was removed from the cluster, but its node still starts it with the old data'
  cure: Verify with etcdctl member list that the others have a quorum, and save a snapshot of etcd from one of them. This node must then join etcd as a new member.
  risky:
    loses: kubeadm reset deletes the etcd data of this node and stops its pods, so drain it first, and never do it while the quorum is lost
    advice: Move its old data directory aside and add it as a new member, or rejoin the node (kubeadm reset and join, or your distribution's procedure).
  look: ['Pods kube-system component=etcd']
  run:
  - {reads: 'etcdctl member list -w table', on: 'a sound control-plane node', if: 'with the certificates of etcd, to see the other members'}
  seen: '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}'
  source: https://github.com/etcd-io/etcd
- id: kubernetes-mvcc-database-space-exceeded
  says: 'mvcc: database space exceeded'
  means: the database of the control plane (etcd) is full and accepts no more writes
  cure: Save a snapshot of etcd, then compact and defragment it and clear the alarm with "etcdctl alarm disarm". Raise --quota-backend-bytes if it fills again, and find what writes so many objects. Defragment one member at a time.
  run:
  - {reads: 'etcdctl snapshot save etcd-backup.db', on: 'a control-plane node', if: 'first, with the endpoint and certificates of etcd'}
  - {changes: 'etcdctl compact <revision>', on: 'a control-plane node', if: 'then, with the revision that etcdctl endpoint status -w json shows', hazard: irreversible}
  - {disrupts: 'etcdctl defrag', on: 'a control-plane node', if: 'then, for one member after the other'}
  - {changes: 'etcdctl alarm disarm', on: 'a control-plane node', if: 'at last'}
  seen: 'etcdserver: mvcc: database space exceeded'
  source: https://github.com/etcd-io/etcd/blob/v3.7.1/api/v3rpc/rpctypes/error.go
- id: kubernetes-raft-log-corrupted-truncated-lost
  says: 'Was the raft log corrupted, truncated, or lost?'
  lasts: true
  means: this etcd member lost what it had written last, because of a power loss or a disk that acknowledges writes too early
  cure: Check whether the other members have a quorum, and keep a copy of the data directory of this one. With a quorum it can copy the data from them as a new member.
  risky:
    loses: restoring a snapshot loses all newer objects, including PVs, keys and monitor addresses, so do it only if no healthy member is left
    advice: If the others have a quorum, remove this member, move its data directory aside and add it again. If it was the only member, restore the last snapshot.
  look: ['Pods kube-system component=etcd']
  seen: 'panic: tocommit(1234) is out of range [lastIndex(1200)]. Was the raft log corrupted, truncated, or lost?'
  source: https://github.com/etcd-io/etcd
- id: kubernetes-resource-quota-evaluation-timed-out
  says: 'resource quota evaluation timed out'
  means: the API server could not evaluate a ResourceQuota in time, as etcd is slow or very many objects are created at once
  cure: What was refused is retried by its controller. If it persists, look at the disks of etcd, and at what creates so many objects in this namespace.
  seen: 'Internal error occurred: resource quota evaluation timed out'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/resourcequota/controller.go
- id: kubernetes-trying-send-message-larger-than-max-vs
  says: 'trying to send message larger than max ({size} vs. 2097152)'
  lasts: true
  means: the object is {size} bytes, and the API server passes nothing above 2 MiB to etcd
  cure: 'Make it smaller: split a ConfigMap or Secret, remove large files from a Helm chart, or clean up a status or a list of annotations that has grown without bound.'
  seen: 'rpc error: code = ResourceExhausted desc = trying to send message larger than max (2261488 vs. 2097152)'
  source: https://github.com/grpc/grpc-go/blob/v1.82.1/stream.go
