messages:
- id: rook-command-exit-11-usr-bin-ceph-osd
  says: 'Command failed with exit code -11: /usr/bin/ceph-osd'
  means: the program ceph-osd itself crashes while it writes the new OSD; known for Ceph 18.2.4 on ARM processors
  cure: On ARM nodes with Ceph 18.2.4 set spec.cephVersion.image to v18.2.7 or newer. On other processors test the memory of the node and give the prepare job more with spec.resources.prepareosd.
  look: ['Node status.nodeInfo.architecture', 'CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'on ARM with Ceph 18.2.4'}
  seen: 'RuntimeError: Command failed with exit code -11: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 0'
  source: https://github.com/rook/rook/issues/14502
- id: rook-command-exit-250-usr-bin-ceph-osd
  says: 'Command failed with exit code 250: /usr/bin/ceph-osd'
  weak: true
  means: ceph-osd could not write the new OSD to the disk, usually because the disk is not empty or held by another program
  cure: 'Read the lines just above: "Device or resource busy" means that LVM, multipath or a mount holds the disk; old labels mean a former cluster. Check what is on it, or give the node another, empty disk; then restart the operator.'
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If nobody needs its content, free the disk and wipe it.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'RuntimeError: Command failed with exit code 250: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 2'
  source: https://github.com/rook/rook/issues/11676
- id: rook-cp-cannot-create-special-file-operation-not-permitted
  says: 'cp: cannot create special file ''{path}'': Operation not permitted'
  in: [rook-ceph-osd]
  lasts: true
  means: this container may not create device files, as the container runtime does not grant MKNOD by default (CRI-O, OpenShift)
  cure: 'Upgrade Rook to 1.7.8 or later, which requests that permission. If it persists, set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" for the operator (chart rook-ceph: hostpathRequiresPrivileged). The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'if it stays with Rook 1.7.8 or later, without Helm', hazard: loosen-security}
  seen: 'cp: cannot create special file ''/mnt/set1-data-0f6v8j'': Operation not permitted'
  source: https://github.com/rook/rook/issues/9156
- id: rook-error-occurred-waiting-deployments-updated-context
  says: 'error occurred waiting for deployments to be updated{...}context canceled'
  releases: 'rook <1.18.10'
  restart_cures: true
  means: the CephCluster was changed while OSDs were being updated, and this Rook version keeps waiting for up to 20 minutes before it picks up the change
  cure: Wait, or restart the operator, which starts over at once. The OSDs are not affected by that. Rook 1.18.10 and 1.19.1 stop waiting automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'error occurred waiting for deployments to be updated. retrying after 2s. failed to list deployments: context canceled'
  source: https://github.com/rook/rook/commit/33046734b
- id: rook-error-occurred-waiting-deployments-updated-context-before-1-19-1
  says: 'error occurred waiting for deployments to be updated{...}context canceled'
  releases: 'rook >=1.19.0, rook <1.19.1'
  restart_cures: true
  means: the CephCluster was changed while OSDs were being updated, and this Rook version keeps waiting for up to 20 minutes before it picks up the change
  cure: Wait, or restart the operator, which starts over at once. The OSDs are not affected by that. Rook 1.18.10 and 1.19.1 stop waiting automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'error occurred waiting for deployments to be updated. retrying after 2s. failed to list deployments: context canceled'
  source: https://github.com/rook/rook/commit/33046734b
- id: rook-error-when-evicting-pods-rook-down-good-counts
  says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['PodDisruptionBudget/rook-ceph-osd no status.disruptionsAllowed', 'Ceph no health.checks.PG_DEGRADED', 'Ceph no health.checks.PG_AVAILABILITY']
  releases: 'rook <1.16.7'
  lasts: true
  means: an OSD is down for good, and this Rook version counts it as the one that may be unavailable, although its data has long been restored elsewhere
  cure: Bring that OSD back; the drain then continues. Rook 1.16.7 and later allow the drain in this case.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If its disk is dead, remove the OSD as the guide for OSD management says.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'error when evicting pods/"rook-ceph-osd-3-5d8f7c6b9-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/issues/15341
- id: rook-exit-11-usr-bin-ceph-osd
  says: 'failed with exit code -11: /usr/bin/ceph-osd'
  if: ['Node status.nodeInfo.architecture = arm64']
  releases: 'ceph =18.2.4'
  means: 'ceph-osd of Ceph 18.2.4 crashes on ARM processors while it writes a new OSD'
  cure: Set spec.cephVersion.image of the CephCluster to v18.2.7 or newer, then restart the operator. The disk is healthy.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.7"}}}''', if: 'to update Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'RuntimeError: Command failed with exit code -11: /usr/bin/ceph-osd --cluster ceph --osd-objectstore bluestore --mkfs -i 0'
  source: 'https://github.com/rook/rook/issues/14502'
- id: rook-failed-get-required-osdinfo
  says: 'failed to get required osdInfo'
  releases: 'rook <1.18.10'
  lasts: true
  means: another container comes before the container osd in the pods of the OSDs, as a webhook adds it, and this Rook version reads the wrong one
  cure: Update Rook to 1.18.10, or 1.19.1, or newer, which looks the container up by its name. Until then keep that webhook out of the namespace, for example with the label istio-injection=disabled, and let it add no more containers. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.10', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl label namespace {ns} istio-injection=disabled --overwrite', if: 'until the upgrade, if the webhook is that of Istio'}
  seen: 'failed to update OSD 0. failed to extract OSD info from existing deployment "rook-ceph-osd-0". failed to get required osdInfo. {ID:0 Cluster: UUID: DevicePartUUID: DeviceClass: BlockPath:}'
  source: https://github.com/rook/rook/issues/15291
- id: rook-failed-get-required-osdinfo-in-1-19
  says: 'failed to get required osdInfo'
  releases: 'rook >=1.19.0, rook <1.19.1'
  lasts: true
  means: another container comes before the container osd in the pods of the OSDs, as a webhook adds it, and this Rook version reads the wrong one
  cure: Update Rook to 1.18.10, or 1.19.1, or newer, which looks the container up by its name. Until then keep that webhook out of the namespace, for example with the label istio-injection=disabled, and let it add no more containers. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.10', if: 'on Rook 1.19, without Helm'}
  - {changes: 'kubectl label namespace {ns} istio-injection=disabled --overwrite', if: 'until the upgrade, if the webhook is that of Istio'}
  seen: 'failed to update OSD 0. failed to extract OSD info from existing deployment "rook-ceph-osd-0". failed to get required osdInfo. {ID:0 Cluster: UUID: DevicePartUUID: DeviceClass: BlockPath:}'
  source: https://github.com/rook/rook/issues/15291
- id: rook-mkfs-failed-error-17-file-exists
  says: 'mkfs failed with error (17) File exists'
  means: the directory of this OSD below dataDirHostPath still holds the data of a former cluster
  cure: Find the directory of this OSD below dataDirHostPath on this node, and make sure that the former cluster is abandoned.
  risky:
    loses: dataDirHostPath also holds the stores of the mons and the directories of running OSDs, so leave those alone and delete nothing
    advice: Move only the old directory aside; the next start of the pod succeeds.
  look: ['CephCluster spec.dataDirHostPath']
  seen: '-1 OSD::mkfs: ObjectStore::mkfs failed with error (17) File exists'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-module-secret-failed-get-not-found
  says: 'in module "{module}" from secret "{secret}": failed to get secret{...}not found'
  lasts: true
  means: spec.cephConfigFromSecret of the CephCluster names the Secret {secret}, which does not exist, and Rook does no work on the OSDs until it does
  cure: 'Create the Secret {secret} in the namespace of the CephCluster, or correct its name in spec.cephConfigFromSecret.'
  possible_fields: ['CephCluster spec.cephConfigFromSecret']
  run:
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=<key>=<file>', if: 'with the value in a file'}
  seen: 'failed to get value for key "rgw_keystone_admin_password" in module "global" from secret "keystone": failed to get secret "keystone": secrets "keystone" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-no-osds-available-device-class-allowdeviceclassupdate-rook-then
  says: 'no osds available for the device class "{class}"'
  if: ['CephCluster spec.storage.allowDeviceClassUpdate = true']
  releases: 'rook <1.19.6'
  means: allowDeviceClassUpdate is on, and this Rook version then puts OSDs back into the class of their disk if their own class is set on an individual device in spec.storage
  cure: Upgrade Rook to 1.19.6 or later. Or set allowDeviceClassUpdate to false, then give only the OSDs that had the class {class} that class back, one at a time, with "ceph osd crush rm-device-class" and "ceph osd crush set-device-class". Data moves then. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.6', if: 'on Rook 1.19, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"allowDeviceClassUpdate":false}}}''', if: 'instead'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rm-device-class osd.<id>', if: 'then, for each OSD that lost its class, which moves data'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush set-device-class {class} osd.<id>', if: 'and'}
  seen: 'failed to create pool: no osds available for the device class "nvme"'
  source: https://github.com/rook/rook/issues/16834
- id: rook-osd-container-not-found-deployment
  says: 'OSD container not found in deployment'
  means: someone or a webhook renamed or removed the container osd of an OSD Deployment, so Rook does not recognize the OSD
  cure: 'Give the container in the named Deployment the name osd again. Keep webhooks that rewrite pods out of the namespace of the cluster. The data is intact: do not purge the OSD.'
  run:
  - {disrupts: 'kubectl -n {ns} edit deployment rook-ceph-osd-<id>', if: 'with the Deployment that the message names'}
  seen: 'failed to find OSD container in deployment "rook-ceph-osd-3": OSD container not found in deployment'
  source: https://github.com/rook/rook/commit/1ff6f7031
- id: rook-osd-daemon-exited-0-possibly-due-flapping
  says: 'OSD daemon exited with code 0, possibly due to OSD flapping'
  means: the other OSDs reported this one as down repeatedly, so it stopped itself and its pod now sleeps for hours
  cure: 'Repair the network of this node first: packet loss, MTU or a blocked cluster network. Then delete the pod of the OSD; it does not start again before the sleep is over. spec.storage.flappingRestartIntervalHours sets the length.'
  look: ['CephCluster spec.storage.flappingRestartIntervalHours']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the network of the node is repaired'}
  seen: 'OSD daemon exited with code 0, possibly due to OSD flapping. The OSD pod will sleep for 24 hours. Restart the pod manually once the flapping issue is fixed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: rook-osds-per-device-should-greater-than-0
  says: 'osds per device should be greater than 0'
  lasts: true
  means: osdsPerDevice is 0 or negative in spec.storage, so no OSD can be created on that disk
  cure: Set osdsPerDevice to "1", or remove it, in spec.storage of the CephCluster.
  field: 'CephCluster spec.storage'
  seen: 'failed to parse device list: osds per device should be greater than 0 (0)'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/osd.go
- id: rook-pgs-not-healthy-update-osds
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: scrubbing found replicas that differ, and spec.upgradeOSDRequiresHealthyPGs lets no OSD be updated until all PGs are clean
  cure: Check with ceph health detail which PGs are inconsistent, and with rados list-inconsistent-obj which replica is wrong. Check the disk of that replica before any repair. Rook continues once the PGs are clean.
  risky:
    loses: a repair overwrites replicas with the one that Ceph takes for right, so copy the affected data first if no replica shows a read or checksum error
    advice: 'Replace a failing disk first, then repair the PGs one by one: ceph pg repair ID. If errors come back on one OSD, replace its disk.'
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'to see which replica is wrong'}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-ceph-cannot-place
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: Ceph cannot place the missing replicas, as the OSDs meant for them are too full, and no OSD is updated until all PGs are clean
  cure: Add OSDs in that failure domain. Ceph then continues automatically.
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-osd-down-lack
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSD_DOWN']
  means: an OSD is down, so its PGs lack a replica, and spec.upgradeOSDRequiresHealthyPGs lets no OSD be updated until that is fixed
  cure: 'Bring the OSD that is down back: start or uncordon its node; after OOMKilled raise the memory limit in spec.resources.osd of the CephCluster; attach a missing disk again. If its disk is broken, let Ceph copy the data.'
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If its disk is dead, remove the OSD as the guide for OSD management says.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-someone-set-flag
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: someone set the flag norecover, so the PGs never become clean, and no OSD is updated until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the maintenance is over'}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-someone-set-flag-nobackfill
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: someone set the flag nobackfill, so the PGs never become clean, and no OSD is updated until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the maintenance is over'}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-someone-set-flag-norebalance
  says: 'PGs are not healthy to update OSDs'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norebalance']
  lasts: true
  means: someone set the flag norebalance, so the PGs never become clean, and no OSD is updated until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset norebalance, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norebalance', if: 'when the maintenance is over'}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-pgs-not-healthy-update-osds-statename-active
  says: 'PGs are not healthy to update OSDs{...}StateName:active+clean+snaptrim'
  releases: 'rook <1.18.8'
  means: Ceph is only trimming deleted snapshots, which this Rook version mistakes for damage, so it updates no OSD meanwhile
  cure: The data is complete. Upgrade Rook to 1.18.8 or later, or set spec.disruptionManagement.pgHealthyRegex of the CephCluster as below; the update then continues. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":"^active([+](clean|deep|scrubbing|snaptrim|snaptrim_wait))+$"}}}'''}
  seen: 'PGs are not healthy to update OSDs, will try updating it again later. PGs status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+clean+snaptrim Count:9}]"'
  source: https://github.com/rook/rook/commit/c0eb34815
- id: rook-spec-storage-store-type-unsupported-value
  says: 'spec.storage.store.type: Unsupported value'
  lasts: true
  means: the CephCluster requests an OSD store type that Rook does not support, such as the former filestore
  cure: Set spec.storage.store.type to bluestore, or to the type that existing OSDs have. With store.updateStore or migration.confirmation set, Rook wipes and recreates each OSD of another type.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.store.type: Unsupported value: "filestore": supported values: "bluestore", "bluestore-rdr", ""'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-unknown-field-spec-storage-directories
  says: 'unknown field "spec.storage.directories"'
  lasts: true
  means: the CephCluster requests OSDs in directories, which Rook has not created since 1.3
  cure: Remove directories from spec.storage and give the nodes empty disks or partitions instead, or volumes through a storageClassDeviceSet. OSDs that still are in directories must be replaced one at a time with an older Rook version first.
  seen: 'strict decoding error: unknown field "spec.storage.directories"'
  source: https://github.com/rook/rook/commit/227d2d527
- id: rook-waiting-process-rbd-return-no-osd-up
  says: 'waiting for process rbd to return'
  if: ['Ceph no osdmap.num_up_osds']
  lasts: true
  means: 'no OSD is up, so the command rbd hangs'
  cure: If no OSD was created yet, select empty disks in spec.storage of the CephCluster and restart the operator; the prepare jobs log why they skip a disk. If OSDs are down, bring back their nodes or disks, or raise spec.resources.osd after OOMKilled. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go
