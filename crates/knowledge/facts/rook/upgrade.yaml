messages:
- id: rook-allowunsupported-must-set-true-run-version
  says: 'allowUnsupported must be set to true to run with this version "{version} {name}"'
  means: the Ceph image is from a major version that this Rook version does not support yet
  cure: 'Upgrade the Rook operator first: Ceph 19 needs Rook 1.15 or later, Ceph 20 needs Rook 1.18.8 or later. Or, if no daemon runs the new version yet, set spec.cephVersion.image back to the one that they run. Use allowUnsupported only on test clusters. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'if no daemon runs the new version yet, with the one that they run'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"allowUnsupported":true}}}''', if: 'only on a test cluster'}
  seen: 'failed the ceph version check: allowUnsupported must be set to true to run with this version "19.2.1-0 squid"'
  source: https://github.com/rook/rook/issues/15630
- id: rook-caches-sync-timed-out-waiting-cache-synced
  says: 'caches to sync{...}timed out waiting for cache to be synced'
  in: [rook-ceph-operator]
  weak: true
  means: the operator cannot list a kind of object, because its CRD is missing, its permissions do not cover it, or the API server is too slow
  cure: Apply crds.yaml and common.yaml of the running Rook version, then restart the operator.
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'unless Helm manages the CRDs'}
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'failed to wait for ceph-nfs-controller caches to sync: timed out waiting for cache to be synced for Kind *v1.CephNFS'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-ceph-not-healthy-but-skipupgradechecks-set-forcing
  says: 'ceph is not healthy but SkipUpgradeChecks is set, forcing upgrade'
  weak: true
  means: 'Ceph is upgraded although it reports errors, because spec.skipUpgradeChecks of the CephCluster is true'
  cure: Fix what "ceph health detail" names. Then set spec.skipUpgradeChecks back to false, so that the next upgrade waits for a healthy cluster.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'when the errors are repaired'}
  seen: 'W | ceph-cluster-controller: ceph is not healthy but SkipUpgradeChecks is set, forcing upgrade.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-ceph-version-job-returned-failure-retcode
  says: 'ceph version job returned failure with retcode'
  means: the image in spec.cephVersion.image started, but "ceph --version" fails in it, so it is not a Ceph image or is built for another CPU architecture
  cure: Set spec.cephVersion.image of the CephCluster to an official quay.io/ceph/ceph image that exists for the nodes' CPU architecture. It must not be older than the running version.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that is not older than the running one'}
  seen: 'failed the ceph version check: ceph version job returned failure with retcode 127. stdout: . stderr: ceph: command not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-failed-complete-ceph-version-job
  says: 'failed to complete ceph version job'
  weak: true
  means: the Job rook-ceph-detect-version, which queries the Ceph image for its version, did not finish
  cure: If the image is not pulled, correct spec.cephVersion.image of the CephCluster, but never to an older Ceph than any daemon runs. If the pod is Pending, correct spec.placement.mon, which this Job uses too; it must still allow the nodes of the mons. If it is stuck in ContainerCreating, fix the pod network of its node. The operator then reruns the Job automatically.
  look: ['Pods {ns} app=rook-ceph-detect-version', 'CephCluster spec.cephVersion.image']
  seen: 'failed to reconcile CephCluster "rook-ceph/rook-ceph". failed the ceph version check: failed to complete ceph version job: context canceled'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-failed-disallow-pre-osds-enable-all-new
  says: 'failed to disallow pre-{release} osds and enable all new'
  if: ['Ceph health.checks.OSD_UPGRADE_FINISHED']
  lasts: true
  means: 'Ceph refuses to raise the OSDs to the features of {release}: a monitor that was down during the upgrade, or an OSD that is up, still counts as the old version'
  cure: Bring all monitors into quorum; Ceph records the new version only with all of them. The operator then retries automatically. Do not go back to an older Ceph meanwhile.
  risky:
    interrupts: removing a monitor that is in quorum can end the quorum and all I/O, so check its name in "ceph status"
    advice: Remove monitors that are gone for good from the monmap.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon remove <monitor>', if: 'only for a monitor that is gone for good', hazard: lower-redundancy}
  seen: 'failed to enable new osd functionality. failed to disallow pre-squid osds and enable all new squid-only functionality: exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/upgrade.go
- id: rook-failed-extract-ceph-version
  says: 'failed to extract ceph version'
  weak: true
  lasts: true
  means: the image in spec.cephVersion.image does not answer ceph --version as Ceph does, so it is not a Ceph image or is a private build
  cure: Set spec.cephVersion.image of the CephCluster to a release image of quay.io/ceph/ceph, and not to the image of Rook, of the CSI driver or of the toolbox. In a running cluster take the version that the daemons have.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with a version that is not older than the running one'}
  seen: 'failed the ceph version check: failed to detect ceph image version: failed to extract ceph version: failed to parse version from: ""'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-lower-than-running-cluster-version-downgrading-not-supported
  says: 'is lower than the running cluster version {running} {name}, downgrading is not supported'
  means: spec.cephVersion.image names an older Ceph version than the running one, and Ceph cannot go back to an older major version
  cure: Set spec.cephVersion.image of the CephCluster back to the running version immediately, since Rook only warns and goes on to start the old one. Look for a chart, GitOps or image-update tool that wrote the old tag.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'at once, with the running version, which is {running}'}
  seen: 'image spec version 18.2.4-0 reef is lower than the running cluster version 19.2.1-0 squid, downgrading is not supported'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-ceph-image-older-than-monitors
  says: 'waiting for ceph monitors upgrade to finish. current version: {running>specified} {...} expected version: {specified}'
  overrides: [rook-waiting-ceph-monitors-upgrade-finish]
  lasts: true
  means: the CephCluster specifies Ceph {specified}, which is older than the {running} that the monitors run, as after a Helm rollback
  cure: Restore the image of Ceph {running} in spec.cephVersion.image of the CephCluster, or in the chart values. Rook does not support a downgrade.
  look: ['CephCluster spec.cephVersion.image']
  seen: 'waiting for ceph monitors upgrade to finish. current version: 19.2.3-0 squid. expected version: 19.2.1-0 squid. will reconcile again in 1m0s'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-mapping-key-cephversion-already-defined
  says: 'mapping key "cephVersion" already defined'
  lasts: true
  means: 'the Ceph image is set twice: since Rook 1.19 the chart rook-ceph-cluster writes cephVersion from its value cephImage, and the values also have it below cephClusterSpec'
  cure: 'Move the image to cephImage.repository and cephImage.tag in the chart values, and remove cephVersion from cephClusterSpec. Set the tag to the running version: the default of the chart can be a newer major version, and Ceph cannot go back.'
  look: ['CephCluster spec.cephVersion.image']
  seen: 'error while running post render on files: yaml: unmarshal errors: line 24: mapping key "cephVersion" already defined at line 14'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/templates/cephcluster.yaml
- id: rook-no-matches-kind-version-ceph-rook
  says: 'no matches for kind "{kind}" in version "ceph.rook.io/v1"'
  means: the CRD of {kind} is missing or older than the operator
  cure: Apply crds.yaml of the running Rook version. With Helm, set crds.enabled to true in the chart rook-ceph or apply the file by hand. Then restart the operator.
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'failed to get informer from cache: no matches for kind "CephObjectStoreAccount" in version "ceph.rook.io/v1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-not-healthy-refusing-upgrade-either-fix-health
  says: 'is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks'
  means: Ceph reports HEALTH_ERR or does not answer, and Rook starts no upgrade of Ceph in that state
  cure: 'Fix what "ceph health detail" names; HEALTH_WARN is good enough. Then the upgrade starts automatically.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute <code> 1w --sticky', if: 'only for an error that cannot be fixed before the upgrade, and has nothing to do with mons, OSDs, placement groups or an MDS', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health unmute <code>', if: 'after the upgrade'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-not-ok-stop-try-updating-again-later
  says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: someone set the flag norecover, so Ceph does not recreate the missing replicas, and no OSD may stop until then
  cure: When the maintenance that it was set for is over, unset the flag with ceph osd unset norecover. Once the PGs are active+clean, the OSDs are updated automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the maintenance is over'}
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-not-ok-stop-will-try-all-osds-node
  says: 'is not ok-to-stop. will try updating it again later'
  if: ['CephCluster spec.storage.nodes.0.name', 'CephCluster no spec.storage.nodes.1.name', 'CephCluster no spec.storage.useAllNodes', 'CephCluster no spec.storage.storageClassDeviceSets']
  releases: 'rook >=1.16.4'
  lasts: true
  means: all OSDs are on the node {value}, so some data is always unavailable while one of them restarts, and since Rook 1.16.4 the update waits there, too
  cure: The update cannot finish without stalling the volumes while each OSD restarts. Choose a time for that, and check that all PGs are active.
  risky:
    interrupts: without its checks Rook restarts daemons even if volumes then stall or the mons lose quorum, so choose a quiet time
    advice: Set spec.skipUpgradeChecks of the CephCluster to true until the update is finished.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'if the volumes may stand still for a moment'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the update'}
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/commit/e068e156c
- id: rook-not-ok-stop-will-try-ceph-cannot-place
  says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: Ceph cannot place missing replicas, as the OSDs meant for them are too full, and the replicas that are left may not stop
  cure: Add OSDs in that failure domain. Ceph then continues automatically.
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-not-ok-stop-will-try-osd-down-already
  says:
  - 'is not ok-to-stop. will try updating it again'
  - 'PGs are or would become'
  if: ['Ceph health.checks.OSD_DOWN', 'Ceph no health.checks.POOL_NO_REDUNDANCY']
  means: an OSD is down already, and if another one stopped now, some data would have too few replicas
  cure: Bring the OSD that is down back first, or let Ceph restore its replicas elsewhere. The update continues automatically when all placement groups are active+clean.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen:
  - 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  - 'Error EBUSY: 12 PGs are or would become offline'
  source:
  - 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go'
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-not-ok-stop-will-try-someone-set-flag
  says: 'is not ok-to-stop. will try updating it again later'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: someone set the flag nobackfill, so Ceph does not fill OSDs with the missing replicas, and no OSD may stop until then
  cure: When the maintenance that it was set for is over, unset the flag with ceph osd unset nobackfill. Once the PGs are active+clean, the OSDs are updated automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the maintenance is over'}
  seen: 'OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-not-ok-stop-will-try-updating-again
  says:
  - 'is not ok-to-stop. will try updating it again later'
  - 'are or would become offline'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: a pool keeps a single replica of its data, so no OSD can be stopped without making some of it unavailable
  cure: If each replica has a host with room for it, set replicated.size of that pool to 3 (2 at least); its I/O can wait until a second replica exists. The update continues when all placement groups are active+clean.
  risky:
    interrupts: without its checks Rook restarts daemons even if volumes then stall or the mons lose quorum, so choose a quiet time
    advice: If the data may be unavailable for a moment, set spec.skipUpgradeChecks to true instead, until the update is done.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'for a CephBlockPool with a single replica, if three hosts have room for its data'}
  - {changes: 'kubectl -n {ns} edit <kind> <name>', if: 'for a pool of a CephFilesystem or CephObjectStore'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":true}}''', if: 'instead, if the data may be away for a moment'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"skipUpgradeChecks":false}}''', if: 'after the update'}
  seen:
  - 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  - 'Error EBUSY: 12 PGs are or would become offline'
  source:
  - 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go'
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-osd-not-ok-stop-will-try-updating
  says: 'OSD {id} is not ok-to-stop. will try updating it again later'
  means: stopping osd.{id} now would make data unavailable, so its update waits
  cure: 'Bring OSDs that are down back and wait until the placement groups are active+clean; then it continues automatically. If a pool has size 1 or min_size equal to its size, no OSD is ever ok to stop: raise its size if hosts and space allow. Do not lower min_size below 2, or below dataChunks plus 1.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'I | op-osd: OSD 3 is not ok-to-stop. will try updating it again later'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-rbac-clusterrole-authorization-not-found
  says: 'RBAC: clusterrole.rbac.authorization.k8s.io "{role}" not found'
  lasts: true
  means: 'a binding grants the ClusterRole {role}, which does not exist: an upgrade removed it, or only a part of the manifests was applied'
  cure: Apply common.yaml of the running Rook version, or upgrade the Helm release of Rook again with that version and its present values, so that roles and bindings match. A binding that only old versions needed (psp in its name) may be deleted.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  seen: 'servicemonitors.monitoring.coreos.com "rook-ceph-mgr" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get it: RBAC: clusterrole.rbac.authorization.k8s.io "rook-ceph-system-psp-user" not found'
  source: https://github.com/rook/rook/issues/6255
- id: rook-refusing-upgrade-either-fix-ceph-misses-newest
  says: 'refusing to upgrade. Either fix'
  if: ['Ceph health.checks.OBJECT_UNFOUND']
  lasts: true
  means: Ceph is missing the newest replica of some objects (OBJECT_UNFOUND), usually because an OSD that has it is down, and Rook starts no upgrade in that state
  cure: Bring back every OSD that was up recently; one of them has the replicas. Do not mark any object as lost or remove any OSD until all disks have been tried.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg <pg> query', if: 'to see which OSDs might have the objects'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-refusing-upgrade-either-fix-health
  says: 'refusing to upgrade. Either fix the health'
  if: ['Ceph health.checks.PG_DAMAGED']
  lasts: true
  means: replicas of some objects differ from each other (PG_DAMAGED), and Rook starts no upgrade in that state
  cure: Check with ceph health detail which PGs are inconsistent, and with rados list-inconsistent-obj which replica is wrong. Check the disk of that replica before any repair. Rook continues once the PGs are clean.
  risky:
    loses: a repair overwrites replicas with the one that Ceph takes for right, so copy the affected data first if no replica shows a read or checksum error
    advice: 'Replace a failing disk first, then repair the PGs one by one: ceph pg repair ID. If errors come back on one OSD, replace its disk.'
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'to see which replica is wrong'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-refusing-upgrade-either-fix-health-ceph-cannot-finish
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.PG_RECOVERY_FULL']
  lasts: true
  means: 'Ceph cannot finish a recovery, as the OSDs that it needs are full, and Rook starts no upgrade in that state'
  cure: 'Make room first: add OSDs. Do not take any OSD out meanwhile.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-daemons-more
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.DAEMON_OLD_VERSION.severity = HEALTH_ERR']
  lasts: true
  means: daemons of more than two Ceph versions run side by side since an earlier upgrade, and Rook starts no upgrade in that state
  cure: 'Check which daemons still run an old version, and why. If nothing else is wrong, mute DAEMON_OLD_VERSION for a week: the upgrade then continues, with its checks.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute DAEMON_OLD_VERSION 1w --sticky', if: 'only if nothing else is wrong'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health unmute DAEMON_OLD_VERSION', if: 'when all daemons run one version'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-disk-below-data
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MON_DISK_CRIT']
  lasts: true
  means: 'the disk below the data of a monitor is almost full, and Rook starts no upgrade in that state'
  cure: 'Free up space on the node of that monitor below dataDirHostPath (/var/lib/rook): old logs, crash reports and container images. Never delete files in the store.db directory. If store.db itself has grown to many GB, bring the PGs to active+clean first; it shrinks afterwards.'
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-issue
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph accepts no more writes, and Rook starts no upgrade in that state'
  cure: Make room first by adding OSDs; the upgrade starts afterwards. Do not force it now.
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: rook-refusing-upgrade-either-fix-health-limits-nearfull-backfillfull
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.OSD_OUT_OF_ORDER_FULL']
  lasts: true
  means: 'the limits nearfull, backfillfull and full are not in ascending order, and Rook starts no upgrade in that state'
  cure: Set spec.storage.nearFullRatio, backfillFullRatio and fullRatio of the CephCluster to ascending values, for example 0.85, 0.90 and 0.95, and set the same with ceph osd set-nearfull-ratio, set-backfillfull-ratio and set-full-ratio. Keep the last two above the use of the fullest OSD (ceph osd df), or backfill and writes stop.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"nearFullRatio":0.85,"backfillFullRatio":0.9,"fullRatio":0.95}}}''', if: 'for the usual limits, if every OSD is less than 90% full'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-full-ratio 0.95', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-backfillfull-ratio 0.9', if: 'and'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set-nearfull-ratio 0.85', if: 'and'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-metadata-filesystem-damaged
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has metadata']
  lasts: true
  means: 'the metadata of a filesystem is damaged at one place, and Rook starts no upgrade in that state'
  cure: Check which directories are named, and copy their files elsewhere as far as they can be read. Do not reset the journal before there is a backup of it.
  risky:
    loses: a repair rewrites metadata, and damaged entries may not come back, so check the copy first
    advice: Then let Ceph repair the directories with a scrub.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 scrub start <path> recursive,repair', if: 'when the files that can be read are copied, for each damaged directory'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell mds.{filesystem}:0 damage ls'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-monitors-run-new
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  lasts: true
  means: the monitors run the new Ceph version already, which reports the old daemon keys as an error, and so Rook does not upgrade the rest
  cure: 'Fix every error in "ceph health detail" that does not begin with AUTH_INSECURE. Mute the others for a week: the upgrade then continues, with its checks. Rotate the keys only when every daemon runs the new version.'
  look: ['CephCluster spec.security.cephx.daemon']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_SERVICE_KEY_TYPE 1w --sticky', if: 'if every error begins with AUTH_INSECURE', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_SERVICE_TICKETS 1w --sticky', if: 'and', hazard: loosen-security}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyRotationPolicy":"KeyGeneration","keyGeneration":2}}}}}''', if: 'only when every daemon runs the new version'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-refusing-upgrade-either-fix-health-rank-filesystem-marked
  says: 'refusing to upgrade. Either fix the health issue'
  if: ['Ceph health.checks.MDS_DAMAGE.summary.message has daemon']
  lasts: true
  means: 'a rank of a filesystem is marked damaged and out of service, and Rook starts no upgrade in that state'
  cure: Check the log of the last MDS that held the rank for the reason. Back up the journal with cephfs-journal-tool journal export before anything is repaired, and follow the CephFS recovery guide for that reason.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- cephfs-journal-tool --rank={filesystem}:<rank> journal export /tmp/journal.bin', if: 'before any repair, with the damaged rank, and then copy the file out of the toolbox'}
  seen: 'ceph status in namespace rook-ceph is not healthy, refusing to upgrade. Either fix the health issue or force an update by setting skipUpgradeChecks to true in the cluster CR'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-results-configmap-rook-ceph-detect-version-timed
  says: 'results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap'
  weak: true
  means: the pod of the Job rook-ceph-detect-version did not complete within 15 minutes, so Rook does not know the Ceph version of the image
  cure: If the image is not pulled, correct spec.cephVersion.image of the CephCluster, but never to an older Ceph than any daemon runs. If the pod is Pending, correct spec.placement.mon, which this Job uses too; it must still allow the nodes of the mons. If it is stuck in ContainerCreating, fix the pod network of its node. The operator then reruns the Job automatically.
  look: ['Pods {ns} app=rook-ceph-detect-version']
  possible_fields: ['CephCluster spec.cephVersion.image', 'CephCluster spec.placement.mon']
  seen: 'failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed waiting for results ConfigMap rook-ceph-detect-version. timed out waiting for results ConfigMap'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-run-image-must-specified
  says: 'run image [] must be specified'
  lasts: true
  means: spec.cephVersion.image of the CephCluster is empty, so the operator does not know which Ceph to run
  cure: Set spec.cephVersion.image to the image that the daemons run now. In the chart rook-ceph-cluster it is cephClusterSpec.cephVersion.image, or cephImage, which the chart turns into that field; in the CephCluster itself cephImage does not exist and is dropped.
  look: ['Deployment/{ns}/rook-ceph-mgr-a spec.template.spec.containers.0.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'with the image that the daemons run now'}
  seen: 'failed the ceph version check: failed to complete ceph version job: rook image [docker.io/rook/ceph:v1.19.0] and run image [] must be specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/cmdreporter/cmdreporter.go
- id: rook-spec-cephversion-imagepullpolicy-body-must-type
  says: 'spec.cephVersion.imagePullPolicy in body must be of type string'
  releases: 'rook >=1.19, rook <1.19.1'
  means: the chart rook-ceph-cluster 1.19.0 writes an empty imagePullPolicy, which server-side apply rejects
  cure: Use the chart 1.19.1 or later, or set cephImage.imagePullPolicy in its values to IfNotPresent.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.cephVersion.imagePullPolicy: Invalid value: "null": spec.cephVersion.imagePullPolicy in body must be of type string: "null"'
  source: https://github.com/rook/rook/issues/16947
- id: rook-unable-parse-addrs
  says: 'unable to parse addrs in'
  in: [rook-ceph]
  lasts: true
  means: 'the list of mon addresses that this program got (mon_host) is malformed, or has a name that does not resolve'
  cure: 'Remove mon_host from the ConfigMap rook-config-override and from spec.cephConfig, since Rook sets it itself. If it is in neither, check the addresses that the message quotes, and that any names among them resolve in the pod.'
  look: ['CephCluster spec.cephVersion.image']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config', 'CephCluster spec.cephConfig.*.mon_host']
  seen: 'server name not found: [v2:172.22.253.93:3300 (Name or service not known) unable to parse addrs in ''[v2:172.22.253.93:3300,v1:172.22.253.93:6789]'''
  source: https://github.com/rook/rook/issues/2873
- id: rook-unsupported-ceph-version-detected-pursuing
  says: 'unsupported ceph version detected: "{version} {name}", pursuing'
  weak: true
  means: spec.cephVersion.allowUnsupported is true, and this Rook version was never tested with Ceph {version}
  cure: Upgrade the Rook operator to a version that supports Ceph {version}, then set spec.cephVersion.allowUnsupported back to false. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"allowUnsupported":false}}}''', if: 'when Rook is upgraded to a version that supports this Ceph'}
  seen: 'W | ceph-cluster-controller: unsupported ceph version detected: "21.0.0-0 umbrella", pursuing'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-upgrade-orchestration-completed-but-somehow-we-still
  says: 'upgrade orchestration completed but somehow we still have more than one Ceph version running'
  means: the upgrade finished, but some daemons still run the former Ceph version
  cure: 'Once no repair by hand goes on, remove the label ceph.rook.io/do-not-reconcile from the deployments that still have the old image, or fix their pods, then restart the operator. Leave it on an OSD that is being replaced, and on all OSDs while spec.storage confirms a migration or store update: Rook can then wipe them.'
  run:
  - {changes: 'kubectl -n {ns} label deployment -l ceph.rook.io/do-not-reconcile ceph.rook.io/do-not-reconcile-', if: 'when no repair by hand or OSD replacement goes on, and spec.storage confirms no migration or store update'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'upgrade orchestration completed but somehow we still have more than one Ceph version running. map[ceph version 18.2.4 (abc) reef (stable):1 ceph version 19.2.1 (def) squid (stable):9]:'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-user-system-serviceaccount-rook-ceph
  says: 'User "system:serviceaccount:{namespace}:rook-ceph-{account}" cannot'
  means: the permissions of rook-ceph-{account} are older than the operator, or name another namespace
  cure: Apply common.yaml of the running Rook version, with the namespaces of this cluster filled in; with Helm upgrade the charts rook-ceph and rook-ceph-cluster to that version, with their present values and Ceph image. Then restart the operator.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'deployments.apps is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "deployments" in API group "apps" at the cluster scope'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-version-does-not-meet-minimum
  says: 'the version does not meet the minimum version "{min} {name}"'
  means: the Ceph image of the CephCluster is older than this Rook version accepts
  cure: Set spec.cephVersion.image to a Ceph version of at least {min}, and not older than any daemon runs. If the running daemons are older than that minimum, first go back to the former Rook version, upgrade Ceph there, then upgrade Rook. Rook 1.13 to 1.15 needs Ceph 17.2, 1.16 to 1.18 needs 18.2, 1.19 and later needs 19.2. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'if no daemon runs a version before {min}, with the newest version that a daemon runs, or {min} in a new cluster'}
  seen: 'failed the ceph version check: the version does not meet the minimum version "19.2.0-0 squid"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/version.go
- id: rook-waiting-ceph-monitors-upgrade-finish
  says: 'waiting for ceph monitors upgrade to finish.'
  if: ['Ceph health.checks.MON_DOWN']
  refuted_by: ['Pods {ns} app=rook-ceph-mon ready']
  means: a monitor is down, so the operator does not continue with the upgrade of the others
  cure: 'Bring the missing monitor back first: start its node, or uncordon it once the maintenance is over; free space if the disk there is full, but not in its store.db; correct spec.cephVersion.image of the CephCluster if the image is not pulled, never to an older Ceph than any daemon runs. The upgrade then continues automatically.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl uncordon <node of the mon>', if: 'if its node is cordoned and the maintenance is over'}
  seen: 'waiting for ceph monitors upgrade to finish. current version: 18.2.4-0 reef. expected version: 19.2.1-0 squid. will reconcile again in 1m0s'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go'
