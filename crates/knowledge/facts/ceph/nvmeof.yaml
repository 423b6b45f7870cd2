messages:
- id: ceph-cannot-get-hugepage-information
  says:
  - 'Cannot get hugepage information'
  - 'No free {size} kB hugepages reported on node'
  means: the node has no free huge pages, which the NVMe-oF gateway needs
  cure: If the node can spare 4 GiB beside its OSDs and other pods, raise vm.nr_hugepages there by 2048 pages of 2 MiB; never lower it. Then restart the kubelet, and delete the gateway pod.
  look: ['Node status.allocatable.hugepages-2Mi']
  run:
  - {disrupts: 'echo ''vm.nr_hugepages = 2048'' > /etc/sysctl.d/90-hugepages.conf && sysctl -p /etc/sysctl.d/90-hugepages.conf && systemctl restart kubelet', on: '{node}', if: 'if the node can spare 4 GiB, and has no huge pages yet'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'after that'}
  seen:
  - 'EAL: FATAL: Cannot get hugepage information.'
  - 'EAL: No free 2048 kB hugepages reported on node 0'
  source: https://github.com/ceph/ceph-nvmeof/issues/233
- id: ceph-osd-op-tp-thread-timed-out-after
  says: '''OSD::osd_op_tp thread {id}'' had timed out after'
  in: [rook-ceph-osd]
  weak: true
  means: 'a request to the disk takes longer than osd_op_thread_timeout; the disk is slow, overloaded or failing'
  cure: Compare the latency of this OSD with the others. If it alone is slow, check and replace its disk. If all are slow, lower recovery or scrubbing, or the load. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'heartbeat_map reset_timeout ''OSD::osd_op_tp thread 0x7fecdd428640'' had timed out after 15.000000954s'
  source: https://github.com/ceph/ceph-nvmeof/issues/187
