messages:
- id: rook-device-partitions
  says: Device {device} has partitions.
  lasts: true
  means: '{device} is to become an OSD as a whole, but has partitions'
  cure: Check with lsblk -f on the node what these partitions hold. If they are needed, name a free partition or another disk in spec.storage of the CephCluster.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, wipe it, then restart the operator.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name a free partition or another disk', hazard: new-osds}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'RuntimeError: Device /dev/sdb has partitions.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: rook-found-but-skipping-reconcile-ceph-cannot-finish-recovery
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.PG_RECOVERY_FULL']
  lasts: true
  means: 'Ceph cannot finish a recovery, as the OSDs that it needs are full, so Rook creates and changes nothing meanwhile'
  cure: 'Make room first: add OSDs. Do not take any OSD out meanwhile.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["PG_RECOVERY_FULL":{"ERROR" "Full OSDs blocking recovery: 3 pgs recovery_toofull"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-disk-below-data
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MON_DISK_CRIT']
  lasts: true
  means: 'the disk below the data of a monitor is almost full, so Rook creates and changes nothing meanwhile'
  cure: 'Free up space on the node of that monitor below dataDirHostPath (/var/lib/rook): old logs, crash reports and container images. Never delete files in the store.db directory. If store.db itself has grown to many GB, bring the PGs to active+clean first; it shrinks afterwards.'
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MON_DISK_CRIT":{"ERROR" "mons a are very low on available space"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-limits-nearfull-backfillfull
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.OSD_OUT_OF_ORDER_FULL']
  lasts: true
  means: 'the limits nearfull, backfillfull and full are not in ascending order, so Rook creates and changes nothing meanwhile'
  cure: Set spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster to ascending values, for example 0.85, 0.90 and 0.95, and set the same with ceph osd set-nearfull-ratio, set-backfillfull-ratio and set-full-ratio. Keep the last two above the use of the fullest OSD (ceph osd df), or backfill and writes stop.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"nearFullRatio":0.85,"backfillFullRatio":0.9,"fullRatio":0.95}}}''', if: 'for the usual limits, if every OSD is less than 90% full'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-backfillfull-ratio 0.9', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-nearfull-ratio 0.85', if: 'and'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["OSD_OUT_OF_ORDER_FULL":{"ERROR" "full ratio(s) out of order"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-metadata-filesystem-damaged
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has metadata']
  lasts: true
  means: 'the metadata of a filesystem is damaged at one place, so Rook creates and changes nothing meanwhile'
  cure: Check which directories are named, and copy their files elsewhere as far as they can be read. Do not reset the journal before there is a backup of it.
  risky:
    loses: a repair rewrites metadata, and damaged entries may not come back, so check the copy first
    advice: Then let Ceph repair the directories with a scrub.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start <path> recursive,repair', if: 'when the files that can be read are copied, for each damaged directory'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MDS_DAMAGE":{"ERROR" "1 MDSs report damaged metadata"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-osd-full-takes
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: an OSD is full, so Ceph accepts no more data, and Rook creates and changes nothing meanwhile
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs. To be able to delete at all, raise the limit a little with ceph osd set-full-ratio 0.96, and revert that afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.96', if: 'only to be able to delete'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'when there is room again'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["OSD_FULL":{"ERROR" "1 full osd(s)"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-rank-filesystem-marked
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of a filesystem is marked damaged and out of service, so Rook creates and changes nothing meanwhile'
  cure: Check the log of the last MDS that held the rank for the reason. Back up the journal with cephfs-journal-tool journal export before anything is repaired, and follow the CephFS recovery guide for that reason.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'before any repair, with the damaged rank, and then copy the file out of the toolbox'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["MDS_DAMAGE":{"ERROR" "1 mds daemon damaged"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-found-but-skipping-reconcile-ceph-scrubbing-copies-objects
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: scrubbing found replicas of objects that differ, and Rook creates and changes nothing while Ceph reports an error
  cure: Check with ceph health detail which PGs are inconsistent, and with rados list-inconsistent-obj which replica is wrong. Check the disk of that replica before any repair. Rook continues once the PGs are clean.
  risky:
    loses: a repair overwrites replicas with the one that Ceph takes for right, so copy the affected data first if no replica shows a read or checksum error
    advice: 'Replace a failing disk first, then repair the PGs one by one: ceph pg repair ID. If errors come back on one OSD, replace its disk.'
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'to see which replica is wrong'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["PG_DAMAGED":{"ERROR" "Possible data damage: 1 pg inconsistent"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-invalid-partition-data
  says: 'Invalid partition data!'
  in: [rook-ceph-osd-prepare, rook-discover]
  lasts: true
  means: 'a disk of this node has the remains of a partition table: its beginning was overwritten, but the copy at its end is still there'
  cure: Find the disk with "sgdisk --print" on the node, and check what it held. If that may be needed, take the disk out of spec.storage of the CephCluster.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, run "sgdisk --zap-all" on it, which clears both copies of the table, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  - {reads: 'lsblk -f', on: '{node}'}
  - {reads: 'sgdisk --print /dev/<disk>', on: '{node}', if: 'for each disk in doubt'}
  seen: 'Caution: invalid main GPT header, but valid backup; regenerating main header from backup! Invalid partition data!'
  source: https://github.com/rook/rook/issues/5365
- id: rook-lsblk-not-block-device
  says: 'lsblk: {device}: not a block device'
  in: ['activate']
  releases: 'rook >=1.14.0, rook <1.14.8'
  lasts: true
  means: the disk of this OSD got a different name when the node restarted, and this Rook version gives up when the old name {device} is gone
  cure: 'If lsblk shows the disk under another name, delete the Deployment of this OSD and restart the operator: it recreates the Deployment with the current name. Rook 1.14.8 and later find the disk by its content. Do not purge or wipe anything.'
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{osd}', if: 'if the disk is there under another name'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'stderr: lsblk: /dev/sdb: not a block device'
  source: https://github.com/rook/rook/issues/13564
- id: rook-lsblk-not-block-device-in-activate
  says: 'lsblk: {device}: not a block device'
  in: [activate]
  releases: 'rook <1.13.10'
  lasts: true
  means: the disk of this OSD got a different name when the node restarted, and this Rook version gives up when the old name {device} is gone
  cure: 'If lsblk shows the disk under another name, delete the Deployment of this OSD and restart the operator: it recreates the Deployment with the current name. Rook 1.13.10, 1.14.8 and later find the disk by its content. Do not purge or wipe anything.'
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{osd}', if: 'if the disk is there under another name'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'stderr: lsblk: /dev/sdb: not a block device'
  source: https://github.com/rook/rook/pull/14374
- id: rook-no-devices-matched-storage-settings
  says: 'no devices matched the storage settings for this'
  if: ['CephCluster spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: no empty disk of this node has a name that matches deviceFilter "{value}"
  cure: Compare the names that "lsblk" shows on the node with spec.storage.deviceFilter; it is a regular expression for short names such as sdb. Use devicePathFilter for paths below /dev/disk. Rook overwrites every match without a filesystem, on all nodes, so match only disks meant for Ceph. The lines "skipping device" above show why a matching disk was skipped.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"deviceFilter":"<expression>"}}}''', if: 'if the filter misses the disk, with one that matches only disks meant for Ceph on all nodes'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-no-devices-matched-storage-settings-every-disk-node
  says: 'as no devices matched the storage settings'
  if: ['CephCluster spec.storage.useAllDevices = true', 'CephCluster no spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  means: every disk of this node has partitions, a filesystem or an OSD already, and Rook accepts only empty ones
  cure: Nothing to do if all OSDs of the node run. For a new disk see the lines "skipping device" above, which name what is on it.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, wipe it, then restart the operator.
  run:
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-no-disk-found-osd-id-in-osd
  says: no disk found with OSD ID
  in: [rook-ceph-osd]
  releases: ceph >=20.2.0, rook <1.20.4
  means: the disk is gone from this node, or no longer has the device name that Rook recorded; then the scan in Ceph 20.2 (ceph-volume raw list) finds none next to a disk with a tiny partition
  cure: Upgrade Rook to v1.20.4 or later, which scans each device separately; the disks are intact. If "lsblk" on the node does not show the disk, check cable, controller or the attached volume instead. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.4', if: 'on Rook 1.20, without Helm'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: no disk found with OSD ID 3
  source: https://github.com/rook/rook/pull/17882
- id: rook-no-udev-data-could-retrieved
  says: 'No udev data could be retrieved'
  in: [rook-ceph-osd]
  unless: 'failed to sanitize'
  if: ['Object spec.initContainers.*.name = activate']
  releases: 'rook <1.14.12'
  lasts: true
  means: this Ceph version queries udev of the node about its disks, and this Rook version does not let the pod of the OSD reach it
  cure: 'Upgrade Rook to 1.14.12, 1.15.5 or later; the OSD then starts. Its data is intact: do not purge the OSD or wipe the disk. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.12', if: 'on Rook 1.14, without Helm'}
  seen: 'RuntimeError: No udev data could be retrieved for /sys/block/sdb'
  source: https://github.com/rook/rook/pull/14901
- id: rook-no-udev-data-could-retrieved-ceph-asks-node
  says: 'No udev data could be retrieved'
  in: [rook-ceph-osd]
  unless: 'failed to sanitize'
  if: ['Object spec.initContainers.*.name = activate']
  releases: 'rook >=1.15.0, rook <1.15.5'
  lasts: true
  means: this Ceph version queries udev of the node about its disks, and this Rook version does not let the pod of the OSD reach it
  cure: 'Upgrade Rook to 1.15.5 or later; the OSD then starts. Its data is intact: do not purge the OSD or wipe the disk. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.5', if: 'on Rook 1.15, without Helm'}
  seen: 'RuntimeError: No udev data could be retrieved for /sys/block/sdb'
  source: https://github.com/rook/rook/pull/14901
- id: rook-partition-ceph-version-too-old-you-need
  says: 'partition and ceph version is too old, you need at least ceph "{release}'
  lasts: true
  means: Rook creates OSDs on partitions only with Ceph {release} or later, and the image of this cluster is older
  cure: 'Set spec.cephVersion.image of the CephCluster to Ceph {release} or later: the operator updates all daemons and then uses the partitions. Or give it whole disks.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that this Rook supports'}
  seen: 'skipping device "nvme0n1p3" because it is a partition and ceph version is too old, you need at least ceph "14.2.8-0 nautilus"'
  source: https://github.com/rook/rook/issues/4963
- id: rook-running-osds-directory-not-supported-anymore-use
  says: 'running osds on directory is not supported anymore, use devices instead'
  lasts: true
  means: spec.storage.directories of the CephCluster is set, and Rook creates OSDs only on disks, partitions or volumes now
  cure: Remove directories from spec.storage and name empty disks there. OSDs in directories must be emptied and removed before that, one at a time.
  possible_fields: ['CephCluster spec.storage']
  seen: 'E | ceph-cluster-controller: running osds on directory is not supported anymore, use devices instead.'
  source: https://github.com/rook/rook/blob/v1.5.12/pkg/operator/ceph/cluster/cluster.go
- id: rook-skipping-creation-osds-nodes-node-unschedulable
  says: 'skipping creation of OSDs on nodes [{...}]: node is unschedulable'
  means: the nodes are cordoned, and Rook creates no OSDs on cordoned nodes
  cure: Uncordon the nodes once the maintenance is over; the operator continues automatically. Set spec.storage.scheduleAlways to true only if OSDs must come up on cordoned nodes as well.
  run:
  - {changes: 'kubectl uncordon <node>', if: 'when the maintenance is over'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"scheduleAlways":true}}}''', if: 'only if OSDs must come up on cordoned nodes'}
  seen: 'skipping creation of OSDs on nodes [worker-1 worker-2]: node is unschedulable'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-skipping-creation-osds-nodes-placement-settings-do
  says: 'skipping creation of OSDs on nodes [{...}]: placement settings do not match'
  lasts: true
  means: these nodes have a taint that spec.placement of the CephCluster does not tolerate, or lack a label it requires, so Rook neither creates nor updates OSDs there
  cure: 'Compare the taints and labels of the nodes with spec.placement.all and spec.placement.osd. Only for nodes that are meant for OSDs tolerate the taint there, or remove it: Rook then takes their selected disks. Tools that upgrade the nodes set a taint and wait for HEALTH_OK to remove it.'
  look: ['CephCluster spec.placement.osd', 'CephCluster spec.placement.all']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if all nodes with the taint are meant for OSDs, to tolerate it in spec.placement'}
  - {changes: 'kubectl taint node <node> <key>-', if: 'instead, if the node is meant for OSDs and the taint is no longer needed'}
  seen: 'op-k8sutil: skipping creation of OSDs on nodes [node1 node2]: placement settings do not match'
  source: https://github.com/axeII/home-ops/issues/3866
- id: rook-skipping-device-because-contains-filesystem
  says: 'skipping device "{device}" because it contains a filesystem "{fs}"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} has a {fs} filesystem, and Rook accepts only empty disks
  cure: For a system disk this line is normal. If the disk is the one you meant for Ceph, check what its filesystem holds, or give the node another, empty disk.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, wipe it, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the node has an empty disk'}
  - {reads: 'lsblk -f /dev/{device}', on: '{node}'}
  seen: 'I | cephosd: skipping device "sda1" because it contains a filesystem "ext4"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-because-contains-filesystem-ceph
  says: 'skipping device "{device}" because it contains a filesystem "ceph_bluestore"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} already holds an OSD, of this cluster or of a former one
  cure: 'Nothing to do if that OSD runs. If not, compare the fsid of the disk (ceph-volume raw list) with the one of this cluster: with the same fsid Rook brings the OSD back once its keys are there; another fsid means another cluster.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  run:
  - {reads: 'ceph-volume raw list /dev/{device}', on: 'the node of the disk', if: 'if its OSD does not run, to read the fsid on the disk, in a container of Ceph that sees the disks'}
  seen: 'I | cephosd: skipping device "sdc" because it contains a filesystem "ceph_bluestore"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-because-contains-filesystem-mpath
  says: 'skipping device "{device}" because it contains a filesystem "mpath_member"'
  in: [rook-ceph-osd-prepare]
  means: multipath on the node has claimed the disk {device} as one of its paths, although the disk itself may be empty
  cure: For a local disk add it to the blacklist in /etc/multipath.conf of the node, run "multipath -f" for its map, and restart the operator. For a real multipath disk name /dev/mapper/... in spec.storage, or use it through a PVC.
  run:
  - {disrupts: 'multipath -f <map>', on: '{node}', if: 'for a local disk, once it is in the blacklist of /etc/multipath.conf'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a real multipath disk, to name it in spec.storage', hazard: new-osds}
  - {reads: 'multipath -ll', on: '{node}'}
  seen: 'I | cephosd: skipping device "sdb" because it contains a filesystem "mpath_member"'
  source: https://github.com/rook/rook/issues/11409
- id: rook-skipping-device-bluestore-label
  says: 'skipping device "{device}": ["Has BlueStore device label"'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} still has the label of a former OSD at its beginning
  cure: 'Read the label with "ceph-bluestore-tool show-label": with the fsid of this cluster the OSD is to be brought back, not wiped. With another fsid, find out whether that cluster is still needed.'
  risky:
    loses: wiping the disk destroys the OSD on it, which may hold the last replica of data, so make sure that its cluster is abandoned for good
    advice: If it belongs to a former cluster that nobody needs, wipe the disk as Rook's teardown guide says, then restart the operator.
  run:
  - {reads: 'ceph-bluestore-tool show-label --dev /dev/{device}', on: 'the node of the disk', if: 'to read the fsid on the disk, in a container of Ceph that sees the disks'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  seen: 'I | cephosd: skipping device "sdb": ["Has BlueStore device label"].'
  source: https://github.com/rook/rook/issues/9646
- id: rook-skipping-device-detect-if-there-already-osd
  says: 'skipping device "{device}": failed to detect if there is already an osd'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: ceph-volume could not read the disk {device}, so Rook will not risk creating an OSD on it
  cure: Read the lines of ceph-volume above it, then test the disk on the node with "dd if=/dev/{device} of=/dev/null bs=1M count=100" and "dmesg". Replace a disk that gives errors; for any other reason restart the operator once it is fixed.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is fixed or replaced'}
  - {reads: 'dd if=/dev/{device} of=/dev/null bs=1M count=100', on: '{node}'}
  - {reads: 'dmesg | grep {device}', on: '{node}'}
  seen: 'I | cephosd: skipping device "sdb": failed to detect if there is already an osd. failed to retrieve ceph-volume raw list results: failed ceph-volume call: exit status 1.'
  source: https://github.com/rook/rook/pull/9746
- id: rook-skipping-device-does-not-match-filter
  says: 'skipping device "{device}" that does not match the device filter'
  in: ['rook-ceph-osd-prepare']
  if: ['CephCluster spec.storage.deviceFilter', 'CephCluster no spec.storage.nodes']
  means: the disk {device} is free, but deviceFilter "{value}" does not match its name
  cure: 'To use it, widen spec.storage.deviceFilter of the CephCluster, a regular expression for short names such as sdb. Check its matches on all nodes first: Rook overwrites each that has no filesystem, even if it is used raw. Use devicePathFilter for paths below /dev/disk, which stay the same after a restart of the node.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"deviceFilter":"<expression>"}}}''', if: 'if every disk that the new filter matches on any node is meant for Ceph'}
  seen: 'I | cephosd: skipping device "zd0" that does not match the device filter/list ([{^sd. 1 false true}]). <nil>'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go'
- id: rook-skipping-device-does-not-match-filter-list
  says: 'skipping device "{device}" that does not match the device filter/list'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is free, but neither the devices nor the filters in spec.storage name it
  cure: 'If nothing uses the disk raw, add it to spec.storage.nodes[].devices; prefer /dev/disk/by-id, since short names change when the node restarts. Widen deviceFilter (short names) or devicePathFilter (paths) only if all matches on all nodes are meant for Ceph: Rook overwrites them.'
  possible_fields: ['CephCluster spec.storage.nodes.*.devices.*.name', 'CephCluster spec.storage.deviceFilter']
  seen: 'I | cephosd: skipping device "zd0" that does not match the device filter/list ([{^sd. 1 false true}]). <nil>'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-gpt-headers
  says: 'skipping device "{device}": [{...}"Has GPT headers"'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: the disk {device} still has a partition table, so no OSD is created on it
  cure: 'Check what is on the disk: `lsblk -f` and `wipefs -n` on the node show it. If it is needed, give the node another, empty disk.'
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, run "sgdisk --zap-all" on it, which clears both copies of the table, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is empty'}
  - {reads: 'lsblk -f /dev/{device}', on: '{node}'}
  - {reads: 'wipefs -n /dev/{device}', on: '{node}'}
  seen: 'cephosd: skipping device "sdb": ["Has GPT headers"].'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph-volume/ceph_volume/util/device.py
- id: rook-skipping-device-insufficient-space-5gb
  says: 'skipping device "{device}": ["Insufficient space (<5GB)'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is smaller than 5 GB, the minimum for an OSD
  cure: Give the node a larger disk; or, for a small disk that is not meant for Ceph, ignore the line.
  seen: 'I | cephosd: skipping device "sdd": ["Insufficient space (<5GB)"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-skipping-device-mountpoint
  says: 'skipping device "{device}" with mountpoint'
  in: [rook-ceph-osd-prepare]
  means: the disk {device} is mounted on the node, so it is in use
  cure: Nothing to do for a system disk. If the disk is meant for Ceph, check what uses its mount, or give the node another, empty disk.
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If nobody needs its content, remove its mount from the node (also in /etc/fstab), wipe it, then restart the operator.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is unmounted and empty'}
  - {reads: 'lsblk -f /dev/{device}', on: '{node}'}
  seen: 'I | cephosd: skipping device "sda2" with mountpoint "boot"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-until-admin-specifies-can-used
  says: 'skipping device "{device}" until the admin specifies it can be used by an osd'
  in: [rook-ceph-osd-prepare]
  means: spec.storage selects no device at all on this node
  cure: Name the disks that are meant for Ceph in devices or a deviceFilter for this node in the CephCluster.
  risky:
    loses: Rook overwrites each selected device on which it finds no filesystem, even if a database or a virtual machine uses it raw, so check all of them first
    advice: Or set spec.storage.useAllDevices to true.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to name devices or a deviceFilter', hazard: new-osds}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"useAllDevices":true}}}''', if: 'instead, if every empty disk of the nodes may be used'}
  seen: 'I | cephosd: skipping device "sdb" until the admin specifies it can be used by an osd'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-device-used-ceph-disk
  says: 'skipping device "{device}": ["Used by ceph-disk"'
  in: [rook-ceph-osd-prepare]
  means: the partition {device} has the word ceph in its label, which ceph-volume mistakes for an old OSD
  cure: Check on the node whether the partition only has ceph in its label, or really is the data or journal of an old OSD.
  risky:
    loses: Rook overwrites the partition once its label is changed, so make sure that it is empty
    advice: Give an empty partition another label (PARTLABEL without ceph), and correct its path in spec.storage where that names the label. Then restart the operator.
  run:
  - {changes: 'sgdisk --change-name=<number>:<label> /dev/<disk>', on: '{node}', if: 'if the partition is empty, with its disk and number, and a label without ceph', hazard: new-osds}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.storage names the old label'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'I | cephosd: skipping device "sdb5": ["Used by ceph-disk"].'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-skipping-mon-health-check-mons-labeled
  says: 'skipping mon health check since mons are labeled with'
  means: a mon Deployment has the label ceph.rook.io/do-not-reconcile, and as long as one has it, Rook watches and replaces no mon at all
  cure: Remove the label from the mon Deployments once the maintenance is over.
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-mon ceph.rook.io/do-not-reconcile-', if: 'when the maintenance is over'}
  seen: 'skipping mon health check since mons are labeled with ceph.rook.io/do-not-reconcile: [b]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-skipping-mon-reconcile-mons-labeled
  says: 'skipping mon reconcile since mons are labeled with'
  lasts: true
  means: a mon Deployment has the label ceph.rook.io/do-not-reconcile, and in this Rook version one such label keeps all monitors from being updated
  cure: 'Remove the label from the mon Deployments once the maintenance is over.'
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-mon ceph.rook.io/do-not-reconcile-', if: 'when the maintenance is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | op-mon: skipping mon reconcile since mons are labeled with ceph.rook.io/do-not-reconcile: [a]'
  source: https://github.com/rook/rook/blob/v1.18.11/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-skipping-osd-configuration-no-devices-matched
  says: 'skipping OSD configuration as no devices matched the storage settings for this node'
  means: the prepare job found no device on this node that spec.storage selects and that is empty
  cure: 'Name the disks that are meant for Ceph in spec.storage of the CephCluster, or give the node an empty disk, then restart the operator. Select no others: Rook overwrites each selected disk without a filesystem. The lines "skipping device" above name the reason for each disk.'
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, wipe it, then restart the operator.
  look: ['CephCluster spec.storage.deviceFilter', 'CephCluster spec.storage.useAllDevices']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.storage does not select the disk', hazard: new-osds}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the node has an empty disk that is selected'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/daemon.go
- id: rook-skipping-reconcile-because-label-set-cephcluster
  says: 'Skipping reconcile because label "{label}" is set on the CephCluster'
  means: the CephCluster has the label {label}, so changes of its spec and upgrades have no effect
  cure: 'Remove the label once the maintenance is over. Check the spec first: all changes made meanwhile then take effect, and changes made by hand to the Deployments are reverted.'
  run:
  - {changes: 'kubectl -n {ns} label cephcluster {cluster} {label}-', if: 'when the maintenance is over'}
  seen: 'Skipping reconcile because label "ceph.rook.io/do-not-reconcile" is set on the CephCluster'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-skipping-reconcile-ceph-health-failed-get-status
  says: 'skipping reconcile since ceph health is {...}failed to get status'
  means: 'the operator gets no answer from the monitors, and creates and changes nothing without it'
  cure: 'Bring more than half of the monitors back: check which of their pods do not run, and why. If all run, fix the path from the operator to their ports 3300 and 6789. The operator then continues automatically.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{Health:HEALTH_ERR Details:map[error:{Severity:Urgent Message:failed to get status. . timed out: exit status 1}]}'
  source: https://github.com/rook/rook/issues/13843
- id: rook-skipping-reconcile-cephcluster-label
  says: 'skipping reconcile of CephCluster "{name}" since label'
  info_level: true
  means: the CephCluster has the label ceph.rook.io/do-not-reconcile, so changes of its spec and upgrades have no effect
  cure: 'Remove the label once the maintenance is over. Check the spec first: all changes made meanwhile then take effect, and changes made by hand to the Deployments are reverted.'
  run:
  - {changes: 'kubectl -n {ns} label cephcluster {cluster} ceph.rook.io/do-not-reconcile-', if: 'when the maintenance is over'}
  seen: 'skipping reconcile of CephCluster "rook-ceph" since label "ceph.rook.io/do-not-reconcile" is set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-skipping-starting-deployment-mon-marked-skip
  says: 'skipping starting deployment for mon "{mon}" since marked to skip reconcile'
  lasts: true
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of monitor {mon}, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-mon-{mon} ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'I | op-mon: skipping starting deployment for mon "a" since marked to skip reconcile'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-skipping-update-osd-labeled
  says: 'Skipping update for OSD {id} since labeled with'
  means: the Deployment of osd.{id} has the label ceph.rook.io/do-not-reconcile, so no upgrade reaches it
  cure: Remove the label once the maintenance of osd.{id} is over.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-osd-{id} ceph.rook.io/do-not-reconcile-', if: 'when the maintenance is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'Skipping update for OSD 3 since labeled with ceph.rook.io/do-not-reconcile'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-topology-conflict-detected-but-skipping-failure-osds
  says: 'Topology conflict detected, but skipping failure since OSDs already exist'
  lasts: true
  means: two locations in the topology have the same name, and CRUSH cannot tell them apart, so replicas may share one rack or zone
  cure: Give each rack, row or zone a name of its own, for example rack1-zone-a, but relabel only nodes without OSDs. Existing OSDs keep their location, and OSDs, mons and volumes that are tied to the old value could no longer start there.
  run:
  - {changes: 'kubectl label node <node> <topology label>=<value> --overwrite', if: 'for each node without OSDs, if no mon or volume is tied to the old value'}
  seen: 'Topology conflict detected, but skipping failure since OSDs already exist. invalid topology: "topology.rook.io/rack" value "r1" appears under both "zone-a" and "zone-b"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
