messages:
- id: rook-available-clean-up-datadirhostpath
  says: 'available for clean up in the dataDirHostPath ""'
  releases: 'rook >=1.14.1, rook <1.14.11'
  lasts: true
  means: the cleanup job of this Rook version does not read where the data is, so the directories of the deleted cluster stay on the nodes, and the mons of the next cluster will not start on top of them
  cure: Check whether anybody needs the deleted cluster. Give the next cluster another dataDirHostPath, so that it does not meet the old directories. Rook 1.14.11 and later clean them up.
  risky:
    loses: the mon directories hold the maps and keys without which the OSDs of that cluster cannot be used, so move them and do not delete them
    advice: To reuse the path, move the directories of the deleted cluster under dataDirHostPath (/var/lib/rook) aside on each node.
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {destroys: 'mv -n mon-<letter> mon-<letter>.former', on: 'each node of that cluster', if: 'only if nobody needs the deleted cluster, on each of its nodes, below dataDirHostPath, for each mon'}
  seen: '2024-09-12 08:11:02.101010 I | cleanup: no mon directories are available for clean up in the dataDirHostPath ""'
  source: https://github.com/rook/rook/commit/f71431277
- id: rook-available-clean-up-datadirhostpath-in-1-15
  says: 'available for clean up in the dataDirHostPath ""'
  releases: 'rook =1.15.0'
  lasts: true
  means: the cleanup job of Rook 1.15.0 does not read where the data is, so the directories of the deleted cluster stay on the nodes, and the mons of the next cluster will not start on top of them
  cure: Check whether anybody needs the deleted cluster. Give the next cluster another dataDirHostPath, so that it does not meet the old directories. Rook 1.15.1 and later clean them up.
  risky:
    loses: the mon directories hold the maps and keys without which the OSDs of that cluster cannot be used, so move them and do not delete them
    advice: To reuse the path, move the directories of the deleted cluster under dataDirHostPath (/var/lib/rook) aside on each node.
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {destroys: 'mv -n mon-<letter> mon-<letter>.former', on: 'each node of that cluster', if: 'only if nobody needs the deleted cluster, on each of its nodes, below dataDirHostPath, for each mon'}
  seen: '2024-09-12 08:11:02.101010 I | cleanup: no mon directories are available for clean up in the dataDirHostPath ""'
  source: https://github.com/rook/rook/commit/416172896
- id: rook-cancelling-host-cleanup-job
  says: 'cancelling the host cleanup job'
  lasts: true
  means: the operator was restarted while the cluster was being deleted, so the jobs that clean the nodes never ran
  cure: 'Nothing was wiped: the OSD disks and dataDirHostPath still hold the old cluster. Check whether it is really abandoned before a new cluster is created there.'
  risky:
    loses: cleaning erases the old cluster for good, so make sure that nobody needs it, and check the serial number of each disk
    advice: Before a new cluster uses the disks or directories, clean them by hand as Rook's teardown guide describes.
  seen: 'cancelling the host cleanup job. context canceled'
  source: https://github.com/rook/rook/issues/16216
- id: rook-execute-sanitization-command-osd-disk-no-udev
  says: 'failed to execute sanitization command for osd disk {...}No udev data could be retrieved'
  releases: 'rook >=1.17.8, rook <1.19.0'
  lasts: true
  means: the cleanup job of this Rook version cannot query udev of the node if the OSDs were on volumes (storageClassDeviceSets), and Ceph 20 needs that, so the disk stays as it was
  cure: The disk still holds the data of the deleted cluster; check whether anybody needs it. Upgrade Rook to 1.19 or later before you delete the next cluster. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: cleaning erases the old cluster for good, so make sure that nobody needs it, and check the serial number of each disk
    advice: Before a new cluster uses the disks or directories, clean them by hand as Rook's teardown guide describes.
  seen: 'E | cleanup: failed to execute sanitization command for osd disk "/dev/sdb". output: --> RuntimeError: No udev data could be retrieved for /dev/sdb, error: exit status 1'
  source: https://github.com/rook/rook/commit/743cad7ac
- id: rook-failed-get-hostname-node
  says: 'failed to get hostname from node "{name}"'
  lasts: true
  means: 'a Ceph pod is still listed on the node {name}, which is not in Kubernetes any more, and that stops the deletion of the CephCluster'
  cure: Check whether the CephCluster is really meant to be deleted, and that the machine {name} is off or gone. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: the cluster is removed, and its disks are wiped if spec.cleanupPolicy says so, so back up what is needed first
    advice: To let the deletion go on, delete the pods that still name that node, with --force.
  run:
  - {destroys: 'kubectl -n {ns} delete pods --field-selector spec.nodeName={name} --force --grace-period=0', if: 'only if the cluster shall really be deleted, and the machine {name} is off or gone'}
  seen: 'failed to find valid ceph hosts in the cluster "rook-ceph": failed to get hostname from node "worker-3": nodes "worker-3" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cleanup.go
- id: rook-finalizers-remaining-ceph-rook
  says: 'finalizers remaining: {...}ceph.rook.io in'
  means: objects of Rook in this namespace are waiting for the operator, which must release each before the namespace can be deleted
  cure: Check what the operator logs about these objects; the lines "will not be deleted until" name what holds them. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: the pools, filesystems and object stores are deleted with their data, and spec.cleanupPolicy may wipe the disks, so back up what is needed first
    advice: Only if no data is needed, let the operator run and delete what it names. Remove finalizers by hand only as the last resort.
  look: ['Pods {operator_ns} app=rook-ceph-operator']
  seen: 'Some content in the namespace has finalizers remaining: cephblockpool.ceph.rook.io in 1 resource instances'
  source: https://github.com/rook/rook/issues/12218
- id: rook-finalizers-remaining-ceph-rook-operator-scaled-0
  says: 'finalizers remaining: {...}ceph.rook.io'
  if: ['Deployment/rook-ceph-operator no spec.replicas']
  means: 'the Rook operator is scaled to 0, and only it can release these objects'
  cure: Leave the operator at 0 until you know that these objects are meant to be deleted, and do not remove their finalizers. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: the pools, filesystems and object stores are deleted with their data, and spec.cleanupPolicy may wipe the disks, so back up what is needed first
    advice: Only if no data is needed, scale the operator to 1 again; it deletes each object and removes its finalizer.
  run:
  - {destroys: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=1', if: 'only if these objects shall really go, as the operator then deletes their pools and may wipe the disks'}
  seen: 'Some content in the namespace has finalizers remaining: cephblockpool.ceph.rook.io in 1 resource instances, cephcluster.ceph.rook.io in 1 resource instances'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/ceph-teardown.md
- id: rook-get-mon-secret-skip-cluster-cleanup-remove
  says: 'failed to get mon secret. skip cluster cleanup. remove finalizer'
  overrides: [rook-not-expected-create-new-cluster-info-did]
  lasts: true
  means: 'the Secret rook-ceph-mon was already gone when the CephCluster was deleted, so Rook could not tell its disks from others and cleaned nothing'
  cure: The CephCluster itself is removed. Its directories under dataDirHostPath and its disks stay as they are; check whether anybody needs that data.
  risky:
    loses: cleaning erases the old cluster for good, so make sure that nobody needs it, and check the serial number of each disk
    advice: Before a new cluster uses the disks or directories, clean them by hand as Rook's teardown guide describes.
  seen: 'failed to get mon secret. skip cluster cleanup. remove finalizer. failed to get cluster info: not expected to create new cluster info and did not find existing secret'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-pool-cannot-deleted-because-not-empty-dependents
  says: 'pool "{pool}" cannot be deleted because it is not empty or has dependents'
  means: the CephBlockPool {pool} is being deleted, but it still contains volume images
  cure: Check whether anybody needs the images in the pool. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: Only if nobody needs the data, delete the PVCs and snapshots that use the pool, then what "rbd ls {pool}" and "rbd trash ls {pool}" still list.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls -l {pool}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  seen: 'failed to delete pool "replicapool". : pool "replicapool" cannot be deleted because it is not empty or has dependents'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-pool-cannot-deleted-because-not-empty-dependents-before-1-17-8
  says: 'pool "{pool}" cannot be deleted because it is not empty or has dependents'
  releases: 'rook >=1.17.0, rook <1.17.8'
  lasts: true
  means: the pool {pool} still holds volume images, or it no longer exists in Ceph, which this Rook version treats as the same
  cure: If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide. If "ceph osd pool ls" no longer lists {pool}, upgrade Rook to 1.17.8 or later, or remove the finalizer from the CephBlockPool. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: If the pool exists and nobody needs its data, delete the PVCs and snapshots that use it.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.8', if: 'if Ceph has no pool {pool}, on Rook 1.17, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'instead, only if Ceph has no pool {pool}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls -l {pool}'}
  seen: 'failed to delete pool "archive". : pool "archive" cannot be deleted because it is not empty or has dependents'
  source: https://github.com/rook/rook/issues/16328
- id: rook-sanitize-osd-no-udev-data-could-retrieved
  says: 'failed to sanitize osd {id}. {...}No udev data could be retrieved'
  releases: 'rook <1.17.8'
  means: the cleanup job of this Rook version cannot query udev of the node, so the disk of the deleted osd.{id} stays as it was
  cure: The disk still holds the data of the deleted cluster; check whether anybody needs it. Upgrade Rook to 1.17.8 or later before you delete the next cluster. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: cleaning erases the old cluster for good, so make sure that nobody needs it, and check the serial number of each disk
    advice: Before a new cluster uses the disks or directories, clean them by hand as Rook's teardown guide describes.
  seen: 'E | cleanup: failed to sanitize osd 0. -->  RuntimeError: No udev data could be retrieved for /dev/mapper/ceph--e8-osd--block--7b. exit status 1'
  source: https://github.com/rook/rook/issues/16292
- id: rook-skipping-orchestration-cluster-object-namespace
  says: 'skipping orchestration for cluster object "{name}" in namespace "{namespace}" because its cleanup policy is set'
  info_level: true
  lasts: true
  refuted_by: ['CephCluster no spec.cleanupPolicy.confirmation']
  means: spec.cleanupPolicy.confirmation is yes-really-destroy-data, so Rook no longer reconciles this cluster and waits for its deletion
  cure: 'To keep the cluster, clear that field at once: deleting the CephCluster would now wipe all its disks.'
  run:
  - {changes: 'kubectl -n {namespace} patch cephcluster {name} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}'''}
  seen: 'skipping orchestration for cluster object "rook-ceph" in namespace "rook-ceph" because its cleanup policy is set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-spec-cleanuppolicy-confirmation-body-should-match
  says: 'spec.cleanupPolicy.confirmation in body should match'
  lasts: true
  means: spec.cleanupPolicy.confirmation of the CephCluster has a value other than the one Rook accepts
  cure: Leave spec.cleanupPolicy.confirmation empty for a cluster you want to keep.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.cleanupPolicy.confirmation: Invalid value: "yes": spec.cleanupPolicy.confirmation in body should match ''^$|^yes-really-destroy-data$'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-will-not-deleted-until-all-dependents-removed
  says: '{kind} "{name}" will not be deleted until all dependents are removed'
  means: the {kind} {name} was deleted, but the objects named after the colon still need it
  cure: Nothing is lost yet. Check who uses the objects that are named. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: pools, filesystems, volumes and buckets are deleted with their data, so back up what is needed first
    advice: If the deletion is wanted, delete those objects first; it then completes automatically.
  seen: 'CephCluster "rook-ceph/rook-ceph" will not be deleted until all dependents are removed: CephBlockPool: [replicapool], CephFilesystem: [myfs]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/reporting/reporting.go
