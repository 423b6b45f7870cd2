messages:
- id: rook-both-cr-device-class-node-label-set
  says: 'has both CR device class "{class}" and node label "{label}" set'
  means: the device class of this node is set twice, as {class} in spec.storage and as {label} in the node label osd.rook.io/device-class
  cure: Remove one of the two, and keep the class that the OSDs of the node have in "ceph osd tree"; the operator then continues automatically.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {changes: 'kubectl label node <node> osd.rook.io/device-class-', if: 'to keep the class {class}'}
  seen: 'node "worker-1" has both CR device class "ssd" and node label "nvme" set; remove one to resolve the conflict'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-check-main-bdev-label-not-all-labels
  says: '_check_main_bdev_label not all labels read properly'
  in: [rook-ceph-osd]
  releases: 'ceph >=19.2.0, ceph <19.2.3'
  lasts: true
  means: the disk of this OSD was enlarged past an offset where Ceph keeps a copy of its label, and Ceph before 19.2.3 does not write the new copy
  cure: 'Upgrade Ceph to 19.2.4 or later, which writes the copies that are missing. The data is intact: do not wipe the disk.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.4"}}}''', if: 'to update Ceph'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0) _check_main_bdev_label not all labels read properly'
  source: https://github.com/ceph/ceph/pull/61671
- id: rook-could-not-find-node-hostname-label
  says: 'could not find node "{name}" by hostname label'
  lasts: true
  means: 'OSDs belong to the node {name}, which is not in Kubernetes any more or has another name now'
  cure: If the node only got a new name, set its label kubernetes.io/hostname back to {name}. If it is gone for good, wait until Ceph has copied the data.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Then remove its OSDs with the job rook-ceph-purge-osd.
  run:
  - {changes: 'kubectl label node <node> kubernetes.io/hostname={name} --overwrite', if: 'if the node only got a new name'}
  seen: 'failed to get OSD info: could not get the node for topology labels: could not find node "worker-3" by hostname label'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-failures-encountered-while-running-osds-nodes
  says: 'failures encountered while running osds on nodes in namespace'
  weak: true
  means: some OSDs could not be created or updated; the lines after it name each
  cure: Fix the first error that follows the colon; the operator retries all of them after a while.
  seen: '2 failures encountered while running osds on nodes in namespace "rook-ceph". failed to update OSD 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-found-duplicate-location-values-labels
  says: 'Found duplicate location values with labels'
  weak: true
  means: 'a node has the same value in two of its topology labels, and Ceph gets only the narrower of the two'
  cure: If a pool has the missing one as its failureDomain, give the two labels different values, such as region eu and zone eu-1, before OSDs are created.
  run:
  - {changes: 'kubectl label node <node> <topology label>=<value> --overwrite', if: 'before OSDs are created on the node'}
  seen: 'W | osd-topology: Found duplicate location values with labels: map[fsn1:[topology.kubernetes.io/zone topology.kubernetes.io/region]]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/topology/topology.go
- id: rook-invalid-topology-label-empty-value-node
  says: 'invalid topology: label "{label}" has an empty value on node "{name}"'
  lasts: true
  means: the label {label} of the node {name} is empty, and Rook creates the first OSDs only when the topology labels of all nodes are valid
  cure: Give the label a value, or remove it from the node. The operator then continues automatically.
  run:
  - {changes: 'kubectl label node {name} {label}=<value> --overwrite', if: 'to give the label a value'}
  - {changes: 'kubectl label node {name} {label}-', if: 'instead, to remove it'}
  seen: 'skipping osd reconcile until topology node labels are corrected: topology conflict detected in new cluster: invalid topology: label "topology.kubernetes.io/zone" has an empty value on node "worker-2"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/topology/topology.go
- id: rook-no-devices-scan-osd
  says: 'no devices to scan for OSD'
  in: [rook-ceph-osd]
  means: the node shows no local disk at all to the pod of this OSD
  cure: Attach the disk of this OSD to the node again, or fix its controller or driver ("lsblk" shows no disk), then delete the pod.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the node shows the disk again'}
  - {reads: 'lsblk', on: '{node}'}
  seen: 'no devices to scan for OSD 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: rook-no-disk-found-osd-id
  says: 'no disk found with OSD ID'
  in: [rook-ceph-osd]
  weak: true
  overrides: [ceph-no-disk-found-osd-id]
  means: the disk of this OSD is not under the name that Rook recorded, or is gone from this node
  cure: 'If the pod starts afterwards, everything is fine: it found the disk under another name. If not, check with "lsblk" on the node whether the disk is there. Missing: check cable, controller or the attached volume. Present, with Ceph 20.2 and Rook before 1.20.4: upgrade Rook, whose search fails there next to disks with an old partition table. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'no disk found with OSD ID 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: rook-no-valid-nodes-available-run-node-ready-fulfils
  says: 'no valid nodes available to run osds on nodes in namespace'
  if: ['CephCluster spec.placement.all.nodeAffinity', 'CephCluster no spec.placement.osd', 'CephCluster spec.storage.useAllNodes = true']
  lasts: true
  means: no node that is Ready matches the nodeAffinity in spec.placement.all
  cure: 'Compare its labels with those of the nodes, and give the storage nodes the label that is missing. If they have taints, spec.placement.all needs tolerations as well. Then restart the operator.'
  possible_fields: ['CephCluster spec.placement.all']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each storage node'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-no-valid-nodes-available-run-osds-namespace
  says: 'no valid nodes available to run osds on nodes in namespace'
  means: no node passes the storage selection; the names in spec.storage.nodes, the node placement or taints exclude them all
  cure: 'Write each name in spec.storage.nodes exactly like the label kubernetes.io/hostname of the node, which can differ from the node name. Check spec.placement.osd and taints; nodes that are NotReady or cordoned do not count. Ignore the line if all OSDs are on PVCs.'
  look: ['CephCluster spec.storage.nodes.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/create.go
- id: rook-no-valid-nodes-run-osds-namespace
  says: 'no valid nodes available to run osds on nodes in namespace'
  if: ['CephCluster spec.placement.osd.nodeAffinity', 'CephCluster spec.storage.useAllNodes = true']
  lasts: true
  means: no node that is Ready matches the nodeAffinity in spec.placement.osd
  cure: 'Compare its labels with those of the nodes, and give the storage nodes the label that is missing. If they have taints, spec.placement.osd needs tolerations as well. Then restart the operator.'
  possible_fields: ['CephCluster spec.placement.osd']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each storage node'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'W | op-osd: no valid nodes available to run osds on nodes in namespace "rook-ceph"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-node-did-not-resolve
  says: 'node "{name}" did not resolve'
  weak: true
  means: the node {name} of spec.storage.nodes is not known, not ready or excluded by placement, so it gets no OSD
  cure: Bring the node back, or correct its name in spec.storage.nodes to the value of its label kubernetes.io/hostname.
  look: ['Node/{name} metadata.labels.kubernetes\.io/hostname']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the name in spec.storage.nodes is wrong', hazard: new-osds}
  seen: 'W | op-osd: node "worker-9" did not resolve'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/create.go
- id: rook-node-name-not-found-osd-pod
  says: 'node name not found on the osd pod "{pod}"'
  means: 'the pod {pod} of this OSD has no node yet, so Rook does not know to which host the OSD belongs'
  cure: 'Give the pod a node: make room on one or lower the requests of the OSD, add a toleration for the taint to its placement in the CephCluster, or get its PVC bound. Rook continues when it runs.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to get crushHostname of non-portable PVC "set1-data-0abcde": node name not found on the osd pod "rook-ceph-osd-prepare-set1-data-0abcde-x7k2p"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-nodes-available-node-did-not-match-pod-in-osd-0
  says: 'nodes are available: {count} node(s) didn''t match Pod''s node affinity/selector.'
  in: [rook-ceph-osd-0, rook-ceph-osd-1, rook-ceph-osd-2, rook-ceph-osd-3, rook-ceph-osd-4, rook-ceph-osd-5, rook-ceph-osd-6, rook-ceph-osd-7, rook-ceph-osd-8, rook-ceph-osd-9]
  lasts: true
  means: 'this OSD belongs to the disk of one node and is bound to its host name, and no node has that name any more, or spec.placement.osd no longer allows it'
  cure: 'Bring the node back under its old label kubernetes.io/hostname; its disks hold the OSD. If the disks moved to a node with a new name, restart the operator with the new node in spec.storage: the prepare job finds the OSD there and rebinds it.'
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If its disk is dead, remove the OSD as the guide for OSD management says.
  look: ['Object spec.nodeSelector']
  run:
  - {changes: 'kubectl label node <node> kubernetes.io/hostname=<old name> --overwrite', if: 'if the node is back with another label'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the disks moved to a new node, to name it in spec.storage', hazard: new-osds}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/issues/14437
- id: rook-nodes-cluster-cr-will-ignored-unless-useallnodes
  says: 'NODES in the cluster CR will be IGNORED unless useAllNodes is FALSE'
  means: spec.storage.useAllNodes is true, so the list spec.storage.nodes has no effect, its devices included
  cure: To use the list, make sure that it names every node with OSDs, and only disks meant for Ceph, as Rook overwrites them; then set spec.storage.useAllNodes to false. Otherwise remove the list.
  look: ['CephCluster spec.storage.nodes.*.name']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"useAllNodes":false}}}''', if: 'if the list names every node with OSDs, and only disks meant for Ceph'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"nodes":null}}}''', if: 'instead, to use all nodes'}
  seen: 'useAllNodes is TRUE, but nodes are specified. NODES in the cluster CR will be IGNORED unless useAllNodes is FALSE.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/create.go
- id: rook-not-updating-osd-longer-exists-storage-spec
  says: 'not updating OSD {id} on node "{name}". node no longer exists in the storage spec'
  if: ['Node/{name} spec.taints']
  lasts: true
  means: '{name} carries a taint, and Rook treats a node with any taint that the OSDs do not tolerate, even PreferNoSchedule, as ineligible: osd.{id} is not updated'
  cure: Remove the taint from {name}, once what set it is finished; the operator then updates osd.{id}. If the taint is there for good, add a toleration for it to spec.placement.osd of the CephCluster; with useAllNodes Rook then also takes the disks of other nodes with that taint, so check those first.
  look: ['Node/{name} spec.taints']
  possible_fields: ['CephCluster spec.placement.osd']
  run:
  - {changes: 'kubectl taint node {name} <key>-', if: 'when what set the taint is finished'}
  seen: 'not updating OSD 3 on node "worker-1". node no longer exists in the storage spec. if the user wishes to remove OSDs from the node, they must do so manually.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-only-one-data-devices-device-filter-path
  says: 'only one of --data-devices, --data-device-filter and --data-device-path-filter can be specified'
  lasts: true
  means: 'the CephCluster selects the disks of this node in two ways at once'
  cure: 'Keep only one of devices, deviceFilter and devicePathFilter for the node in spec.storage: one that selects only disks meant for Ceph, as Rook overwrites them. Existing OSDs stay as they are.'
  possible_fields: ['CephCluster spec.storage']
  seen: 'Error: only one of --data-devices, --data-device-filter and --data-device-path-filter can be specified'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/osd.go
- id: rook-osd-belonging-different-ceph-cluster
  says: 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.18.0, rook <1.18.11'
  means: wipeDevicesFromOtherClusters is on, but OSDs of newer Ceph versions keep their label in several places on the disk, and this Rook version clears only the first
  cure: Check whether the cluster {fsid} is gone for good. If it is still needed, switch wipeDevicesFromOtherClusters off at once.
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it is gone, upgrade Rook to 1.18.11, 1.19.4 or later, which clears all labels and recreates the OSD.
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/pull/17225
- id: rook-osd-belonging-different-ceph-cluster-wipedevicesfromotherclusters-but-osds
  says: 'osd.{id}: "{uuid}" belonging to a different ceph cluster "{fsid}"'
  if: ['CephCluster spec.cleanupPolicy.wipeDevicesFromOtherClusters = true']
  releases: 'rook >=1.19.0, rook <1.19.4'
  means: wipeDevicesFromOtherClusters is on, but OSDs of newer Ceph versions keep their label in several places on the disk, and this Rook version clears only the first
  cure: Check whether the cluster {fsid} is gone for good. If it is still needed, switch wipeDevicesFromOtherClusters off at once.
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it is gone, upgrade Rook to 1.18.11, 1.19.4 or later, which clears all labels and recreates the OSD.
  seen: 'skipping osd.3: "f4a0ae55-0b96-4304-a4cc-2f2f3d13a341" belonging to a different ceph cluster "1c0de000-0000-4000-8000-000000000001"'
  source: https://github.com/rook/rook/pull/17225
- id: rook-osd-not-assigned-node-cannot-detect-topology
  says: 'osd {id} is not assigned to a node, cannot detect topology affinity'
  means: the pod of osd.{id} is waiting for a node, so Rook cannot see in which zone it belongs
  cure: 'Give the pod a node: bring one back or add one in the zone that can reach its volume, or free memory there. Rook fills the zone in on its next reconcile.'
  look: ['Pods {ns} ceph-osd-id={id}']
  seen: 'failed to get topology affinity for osd 3. osd 3 is not assigned to a node, cannot detect topology affinity'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-pgs-not-healthy-update-osds-will-try
  says: 'PGs are not healthy to update OSDs, will try updating it again later'
  means: spec.upgradeOSDRequiresHealthyPGs is true, and some placement groups are not clean yet
  cure: Wait for the recovery, or fix what is blocking it; the update continues automatically. Set spec.upgradeOSDRequiresHealthyPGs to false to let the usual ok-to-stop test decide, but not while continueUpgradeAfterChecksEvenIfNotHealthy is true, which ignores that test.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"upgradeOSDRequiresHealthyPGs":false}}''', if: 'to let the usual ok-to-stop test decide, unless continueUpgradeAfterChecksEvenIfNotHealthy is true'}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-task-lvs-blocked-more
  says: ['task lvs:{pid} blocked for more than', 'process lvs is in state D']
  lasts: true
  means: 'lvs hangs on an RBD volume that is mapped on this node, and that volume waits for an OSD whose start waits for lvs'
  cure: Start the other OSDs of the cluster first; the volume may then answer. Rook 1.16.4 and later keep lvs away from such volumes, but only for OSDs on logical volumes.
  risky:
    interrupts: a restart stops all pods of the node, so move its applications away, and check that the mons keep quorum and the PGs stay active without it
    advice: If the volume still does not answer, reboot the node, since such a process cannot be killed.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'only if the other OSDs run and the volume still does not answer', hazard: stop-io}
  seen: ['kernel: INFO: task lvs:12345 blocked for more than 120 seconds.', 'process lvs is in state D (PID 215)']
  source: https://github.com/rook/rook/pull/15377
- id: rook-try-increasing-proc-sys-fs-aio-max
  says:
  - 'try increasing /proc/sys/fs/aio-max-nr'
  - 'io_setup(2) failed with EAGAIN'
  means: the kernel setting fs.aio-max-nr of the node is too small for its number of OSDs
  cure: Raise fs.aio-max-nr on this node to 1048576, or double it if it is that high already, persistently in /etc/sysctl.d. The OSD or its prepare job then starts on the next attempt.
  run:
  - {changes: 'echo ''fs.aio-max-nr = 1048576'' > /etc/sysctl.d/90-ceph-aio.conf && sysctl -p /etc/sysctl.d/90-ceph-aio.conf', on: '{node}', if: 'if sysctl fs.aio-max-nr shows less than 1048576'}
  seen:
  - 'stderr: _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  - 'bdev(0x56212de88700 /var/lib/ceph/osd/ceph-0//block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
  - https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-user-specified-valid-nodes-storage
  says: 'user has specified valid nodes for storage, but dataDirHostPath is empty'
  means: spec.dataDirHostPath of the CephCluster is empty, and OSDs on disks of nodes need it
  cure: For a new cluster without data, set spec.dataDirHostPath of the CephCluster to a path that no other cluster uses, usually /var/lib/rook. In a cluster with data, check first where the mons keep their stores.
  risky:
    loses: mons without a PVC restart with an empty directory, and the cluster is lost if no other mon has the store, so back up the store of one first
    advice: Set it there only with three mons or more in quorum; they must restart one at a time.
  run:
  - {destroys: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"dataDirHostPath":"/var/lib/rook"}}''', if: 'if no other cluster uses that path, for a new cluster, or with three monitors or more in quorum (they restart with an empty directory, and the path can never change)'}
  seen: 'failed to provision OSDs on nodes. user has specified valid nodes for storage, but dataDirHostPath is empty. user must set CephCluster dataDirHostPath'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/create.go
