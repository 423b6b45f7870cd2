messages:
- id: rook-annotation-value-does-not-match-deployment-osd
  says: 'annotation "{key}" value "{value}" does not match the deployment''s OSD id (expected "{expected}")'
  lasts: true
  means: the annotation {key} names a different OSD than the one whose Deployment has it, so Rook replaces none
  cure: Remove the wrong annotation, and make sure which OSD you mean.
  risky:
    loses: Rook destroys the OSD whose Deployment has the annotation, so check its number and that the other OSDs are healthy
    advice: Then set the annotation on the Deployment of that OSD to the expected value, which ends with its own number.
  run:
  - {changes: 'kubectl -n {ns} annotate deployment rook-ceph-osd-<id> {key}-', if: 'to take the wrong annotation back'}
  seen: 'annotation "osd.rook.io/replace" value "yes-really-replace-osd-3" does not match the deployment''s OSD id (expected "yes-really-replace-osd-4")'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/design/ceph/osd-replacement.md
- id: rook-delete-configmap-osd-replace-config-does-not-exist
  says: 'failed to delete ConfigMap osd-replace-config; it does not exist'
  releases: 'rook >=1.15.0, rook <1.15.4'
  lasts: true
  means: spec.storage.store.updateStore is still set after all OSDs were rebuilt, and this Rook version stops on a missing record of that work
  cure: Remove updateStore from spec.storage.store of the CephCluster; the operator then continues. Rook 1.15.4 and later do not stop there.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"updateStore":null}}}}'''}
  fix: ['CephCluster no spec.storage.store.updateStore']
  seen: 'failed to create cluster: failed to start ceph osds: failed to delete the "osd-replace-config" configmap: failed to delete ConfigMap osd-replace-config; it does not exist. configmaps "osd-replace-config" not found'
  source: https://github.com/rook/rook/commit/8dd237b46
- id: rook-deployment-last-migrated-osd-id-not-found
  says: 'deployment for the last migrated OSD with ID - {id} is not found'
  lasts: true
  means: osd.{id} was torn down for its migration and has not come back, and until then Rook migrates no other OSD
  cure: 'Get the prepare job of its node or PVC to finish: make room for a Pending pod, free a disk that is busy, or replace one with I/O errors; its log names any other reason. Its data is on the other OSDs meanwhile, so remove none of them. Rook continues once osd.{id} runs.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'op-osd: deployment for the last migrated OSD with ID - 3 is not found.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: rook-did-not-match-pod-node-job-removed-cluster
  says: 'didn''t match Pod''s node affinity/selector'
  in: [rook-ceph-osd-prepare]
  if: ['Object spec.nodeSelector.kubernetes\.io/hostname']
  releases: 'rook <1.19'
  means: the node {value} of this job was removed from the cluster, and this Rook version leaves the job behind
  cure: If {value} is gone for good, delete the job; no data belongs to it. If the node is there, give it back its label kubernetes.io/hostname. Rook 1.19 and later delete it automatically.
  run:
  - {changes: 'kubectl -n {ns} delete job rook-ceph-osd-prepare-{value}', if: 'if the node {value} is gone for good'}
  - {changes: 'kubectl label node <node> kubernetes.io/hostname={value} --overwrite', if: 'if it is there without its label'}
  seen: '0/5 nodes are available: 5 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/commit/82a7edc26
- id: rook-did-user-modify-deployment-remove-label
  says: 'did a user modify the deployment and remove the label?'
  means: an OSD Deployment lacks the label ceph-osd-id, by which Rook identifies it
  cure: Put the label ceph-osd-id with the number of the OSD back on that Deployment. If it is no OSD, remove its label app=rook-ceph-osd instead.
  run:
  - {changes: 'kubectl -n {ns} label deployment rook-ceph-osd-<id> ceph-osd-id=<id>', if: 'for the Deployment of an OSD that lacks the label'}
  seen: 'failed to parse label "ceph-osd-id" on deployment "rook-ceph-osd-3". did a user modify the deployment and remove the label?'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-failed-check-if-osd-safe-destroy
  says: 'failed to check if osd {id} is safe to destroy'
  means: Ceph cannot say yet whether the data of osd.{id} also exists elsewhere, and Rook does not remove the OSD until it can
  cure: 'Wait until all PGs are active+clean; the removal then continues automatically. If recovery makes no progress, it lacks OSDs or space: add them.'
  risky:
    loses: a forced removal gives up data that only this OSD has, so keep its disk until all PGs are active+clean
    advice: Force the removal only when the disk is lost for good and ceph pg dump_stuck shows no PG without a replica.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg dump_stuck'}
  seen: 'failed to check if osd 3 is safe to destroy, retrying in 1m. failed to get safe-to-destroy status: exit status 11'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-failed-convert-osd-id-integer
  says: 'failed to convert OSD id "{id}" to integer'
  lasts: true
  means: the ConfigMap osd-migration-config, in which Rook records the OSD that it moved last, has "{id}" instead of a number
  cure: 'Check that the OSD that was moved last runs, and that no pool has a single replica. Then set data.osdID of the ConfigMap osd-migration-config to its number: Rook goes on to wipe and recreate the next OSD. Do not wipe any disk by hand.'
  run:
  - {changes: 'kubectl -n {ns} patch configmap osd-migration-config --type merge -p ''{"data":{"osdID":"<number>"}}''', if: 'if Rook may wipe the next OSD, with the number of the OSD that was moved last'}
  seen: 'failed to get last migrated OSD ID: failed to convert OSD id "osd.3" to integer.: strconv.Atoi: parsing "osd.3": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: rook-failed-get-osd-status
  says: 'failed to get osd status for osd {id}'
  lasts: true
  means: 'Ceph has no osd.{id} any more, so there is nothing left to remove'
  cure: Check with ceph osd tree whether the number is right. If osd.{id} is gone there, but its Deployment still exists, delete the Deployment rook-ceph-osd-{id}.
  run:
  - {disrupts: 'kubectl -n {ns} delete deployment rook-ceph-osd-{id}', if: 'if the number is right and Ceph has no osd.{id}'}
  seen: 'failed to get osd status for osd 7: not found osd.7 in OSDDump'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-failed-provision-replacement-destroyed-osd-device
  says: 'failed to provision replacement for destroyed osd.{id} on device "{device}"'
  lasts: true
  means: the new disk {device} could not be set up for osd.{id}, usually because it is faulty itself
  cure: Read the error that follows in this line, test the disk, and put in another one if it is faulty. Rook adds the good disk as a new OSD, perhaps with another number, and Ceph moves the data there automatically.
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'failed to provision replacement for destroyed osd.3 on device "/dev/sdb", skipping. the destroyed slot may not have survived the failure. exit status 1'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/replace.go
- id: rook-failed-start-migration-due-unhealthy-osd-down-rook
  says: 'failed to start migration due to unhealthy PGs'
  if: ['Ceph health.checks.OSD_DOWN']
  lasts: true
  means: an OSD is down, and Rook rebuilds no OSD on new settings while a replica is missing
  cure: Bring the OSD back that ceph health detail names. The migration starts automatically once all PGs are active+clean.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If its disk is dead, remove the OSD as the guide for OSD management says.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to start migration due to unhealthy PGs: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: rook-failed-start-migration-due-unhealthy-osds-too-full
  says: 'failed to start migration due to unhealthy PGs'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: the OSDs are too full to finish the last data movement, and Rook rebuilds no further OSD until then
  cure: Add OSDs in that failure domain. Ceph then continues automatically.
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to start migration due to unhealthy PGs: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/migrate.go
- id: rook-invalid-osd-id
  says: 'invalid OSD ID: {id}'
  in: [rook-ceph-purge-osd]
  lasts: true
  means: 'the Job that removes OSDs got {id} instead of a number'
  cure: Replace <OSD-IDs> in osd-purge.yaml with the numbers of the OSDs, for example 3 or 3,5 without osd. and without spaces. Check them with "ceph osd tree", and delete the old Job.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Then create the Job again.
  run:
  - {changes: 'kubectl -n {ns} delete job rook-ceph-purge-osd', if: 'when the file is changed'}
  seen: 'invalid OSD ID: <OSD-IDs>. strconv.Atoi: parsing "<OSD-IDs>": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/osd-purge.yaml
- id: rook-no-blank-device-available-yet-waiting-disk
  says: 'no blank device available yet, waiting for the disk(s) to be swapped'
  lasts: true
  means: 'an OSD was taken out for its replacement, and Rook finds no empty new disk on this node yet'
  cure: 'Put the new disk in. If it is there, check whether spec.storage selects it and whether it is really empty: Rook leaves a disk with partitions or an old filesystem alone.'
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: If the disk is meant for Ceph and nobody needs its content, wipe it, then restart the operator.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.storage does not select the new disk', hazard: new-osds}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'cephosd: no blank device available yet, waiting for the disk(s) to be swapped to replace destroyed osd(s) [3]'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/design/ceph/osd-replacement.md
- id: rook-no-ceph-crash-silence
  says: 'no ceph crash to silence'
  if: ['Ceph health.checks.RECENT_CRASH']
  means: the OSD was removed, but this Rook version overlooks its crash reports, so the warning about them stays for two weeks
  cure: Check with the first command whether only the removed OSD is named, then archive the reports with the second. Nothing else is wrong.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash ls-new'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'if only the removed OSD is named', hazard: irreversible}
  seen: 'I | cephosd: no ceph crash to silence'
  source: https://github.com/rook/rook/commit/1630ad104
- id: rook-not-updating-osd-node-no-longer-exists
  says: 'not updating OSD {id} on node "{name}". node no longer exists in the storage spec'
  means: osd.{id} runs on {name}, but spec.storage no longer selects that node, so Rook neither updates nor removes the OSD
  cure: Put {name} back into spec.storage.nodes, if the OSD is to stay.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Otherwise remove the OSD following the documented steps, after its data has moved away.
  possible_fields: ['CephCluster spec.storage.nodes.*.name']
  seen: 'not updating OSD 3 on node "worker-1". node no longer exists in the storage spec. if the user wishes to remove OSDs from the node, they must do so manually.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-osd-does-not-exist-tree
  says: 'OSD {id} does not exist in the osd tree'
  lasts: true
  means: the Deployment of osd.{id} requests a replacement of its disk, but osd.{id} was removed from Ceph already
  cure: Remove the annotation osd.rook.io/replace from the Deployment. Rook creates a new OSD on the new disk without it.
  run:
  - {changes: 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-'}
  seen: 'skipping OSD replacement request on deployment "rook-ceph-osd-3": OSD 3 does not exist in the osd tree'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/replace.go
- id: rook-osd-healthy-cannot-removed-unless-down
  says: 'osd.{id} is healthy. It cannot be removed unless it is ''down'''
  means: the job that removes osd.{id} does nothing, because that OSD still runs
  cure: Make sure that osd.{id} is the one you mean, that all PGs are active+clean, and that the other OSDs have room for its data.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: When "ceph osd ok-to-stop {id}" agrees, scale its Deployment to 0, and start the job again without --force-osd-removal.
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-{id} --replicas=0', if: 'if osd.{id} is the one that shall go, and ceph osd ok-to-stop agrees'}
  seen: 'I | cephosd: osd.3 is healthy. It cannot be removed unless it is ''down'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-osd-host-report-same-physical-device
  says: 'OSD {id} and OSD {other} on host "{host}" report the same physical device(s) "{device}"'
  lasts: true
  means: 'osd.{id} and osd.{other} share the disk {device}, and Rook replaces only an OSD that has a disk of its own'
  cure: Remove the annotation osd.rook.io/replace. This disk can only be replaced by hand, together with all its OSDs.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Remove the OSDs of this disk as the guide for OSD management says, and wait each time until all placement groups are active+clean. Then swap the disk.
  run:
  - {changes: 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-'}
  seen: 'OSD 3 and OSD 4 on host "node1" report the same physical device(s) "sdb"; replacement requires an OSD that owns its whole data device (osdsPerDevice > 1 is not supported)'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/design/ceph/osd-replacement.md
- id: rook-osd-not-ok-destroy-retrying
  says: 'osd.{id} is NOT ok to destroy, retrying'
  means: the job that removes osd.{id} waits, because some of its data has no other full replica yet
  cure: Wait while the data moves away; the job then continues automatically. If the numbers stop changing, there are too few hosts or too little space left for the replicas; add OSDs. Do not set --force-osd-removal as long as placement groups are not clean.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{id}'}
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-osd-not-ok-destroy-retrying-before-1-10-4
  says: 'osd.{id} is NOT be ok to destroy, retrying'
  releases: 'rook <1.10.4'
  lasts: true
  means: the removal job of this Rook version waits until osd.{id} is empty, but marks it "out" only afterwards, so its data never moves away
  cure: 'Mark it by hand: "ceph osd out osd.{id}". The data then moves to the other OSDs, and the job continues automatically. Do not set --force-osd-removal as long as placement groups are not clean.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.{id}', hazard: lower-redundancy}
  seen: 'W | cephosd: osd.3 is NOT be ok to destroy, retrying in 1m until success'
  source: https://github.com/rook/rook/commit/77f9e0d5b
- id: rook-osd-not-ok-destroy-retrying-other-osds-too
  says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'the other OSDs are too full to take the data of osd.{id}'
  cure: 'Add OSDs before this one goes: put in the new disk first. The job continues automatically once all PGs are active+clean.'
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-osd-not-ok-destroy-retrying-someone-set-flag
  says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'someone set the flag norecover, so the data of osd.{id} is copied nowhere else'
  cure: When the maintenance that it was set for is over, unset the flag with ceph osd unset norecover. The job continues automatically once all PGs are active+clean.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the maintenance is over'}
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-osd-not-ok-destroy-retrying-someone-set-flag-nobackfill
  says: 'osd.{id} is NOT ok to destroy, retrying'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'someone set the flag nobackfill, so the data of osd.{id} is copied nowhere else'
  cure: When the maintenance that it was set for is over, unset the flag with ceph osd unset nobackfill. The job continues automatically once all PGs are active+clean.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the maintenance is over'}
  seen: 'W | cephosd: osd.3 is NOT ok to destroy, retrying in 15s until success'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/remove.go
- id: rook-osd-pvc-backed-replacement-supports-host-based
  says: 'OSD {id} is PVC-backed{...}replacement supports host-based OSDs only'
  lasts: true
  means: osd.{id} is on a PersistentVolumeClaim, and the annotation osd.rook.io/replace works only for OSDs on disks of a node
  cure: Remove the annotation. An OSD on a PVC can only be replaced by hand.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: Remove the OSD as the guide for OSDs on a PVC says; Rook then creates a new PVC and a new OSD. Keep the old PVC (--preserve-pvc) until all placement groups are active+clean.
  run:
  - {changes: 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-'}
  seen: 'OSD 2 is PVC-backed (label "ceph.rook.io/pvc" present); replacement supports host-based OSDs only'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/design/ceph/osd-replacement.md
- id: rook-previously-migrated-osd-not-recreated-yet-deferring
  says: 'previously migrated OSD is not recreated yet, deferring migration'
  lasts: true
  means: 'the OSD that was migrated last has not come back, and until then Rook migrates no other one'
  cure: 'Get the prepare job of its node or PVC to finish: make room for a Pending pod, free a disk that is busy, or replace one with I/O errors; its log names any other reason. Its data is on the other OSDs meanwhile, so remove none of them. Rook then continues automatically.'
  look: ['Pods {ns} app=rook-ceph-osd-prepare']
  seen: 'op-osd: previously migrated OSD is not recreated yet, deferring migration of the next OSD'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-replace-osd-changing-blank-device-class-destroyed
  says: 'replace osd: changing blank device "{device}" device class "{new}" to destroyed OSD device class "{old}"'
  weak: true
  means: 'the new disk {device} is of the class {new}, but the OSD keeps the class {old} of the disk that it replaces, and so stays in the pools of that class'
  cure: If that is not wanted, set the class of the OSD again with "ceph osd crush rm-device-class" and "ceph osd crush set-device-class". Its data then moves.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush rm-device-class osd.<id>', if: 'if the OSD shall have the class {new}, which moves data'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd crush set-device-class {new} osd.<id>', if: 'and'}
  seen: 'replace osd: changing blank device "sdd" device class "ssd" to destroyed OSD device class "hdd" for osd.4'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/daemon/ceph/osd/replace.go
- id: rook-skipping-osd-replacement-because-pgs-not-healthy
  says: 'skipping OSD replacement because pgs are not healthy'
  weak: true
  means: 'Rook moves the OSDs to the other store one by one, and starts with the next one only when all placement groups are active+clean'
  cure: Wait for the recovery, or fix what "ceph health detail" names. Do not remove or wipe any OSD by hand meanwhile.
  seen: 'W | op-osd: skipping OSD replacement because pgs are not healthy. PG status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+undersized+degraded Count:9}]"'
  source: https://github.com/rook/rook/blob/v1.15.9/pkg/operator/ceph/cluster/osd/replace.go
- id: rook-skipping-osd-replacement-because-pgs-not-healthy-before-1-16
  says: 'skipping OSD replacement because pgs are not healthy'
  releases: 'rook >=1.12, rook <1.16'
  means: the OSDs are to be recreated one at a time for another store type, and the operator waits until all PGs are active+clean again
  cure: 'Wait while Ceph recovers. If the number of unclean PGs does not fall, look for OSDs that are down or full. Never delete the next OSD by hand meanwhile.'
  seen: 'skipping OSD replacement because pgs are not healthy. PG status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:12}]"'
  source: https://github.com/rook/rook/blob/v1.15.9/pkg/operator/ceph/cluster/osd/replace.go
- id: rook-spec-storage-migration-confirmation-body-should
  says: 'spec.storage.migration.confirmation in body should match'
  lasts: true
  means: the migration of the OSDs is confirmed with a different value than Rook expects
  cure: Remove spec.storage.migration.confirmation, unless you want Rook to recreate the OSDs. For that the cluster must be healthy, and able to do without one OSD.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.migration.confirmation: Invalid value: "yes": spec.storage.migration.confirmation in body should match ''^$|^yes-really-migrate-osds$'''
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/ceph-osd-mgmt.md
- id: rook-update-storetype
  says: 'to update storeType from "{store}" to ""'
  releases: 'rook >=1.16.0, rook <1.16.2'
  lasts: true
  means: a migration of OSDs is allowed in the CephCluster, and this Rook version treats the empty spec.storage.store.type as a different OSD type, so it endlessly rebuilds one healthy OSD after another
  cure: Set spec.storage.store.type of the CephCluster to {store} at once; that stops it. Then wait until all placement groups are active+clean. Rook 1.16.2 and later treat an empty type as bluestore.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"store":{"type":"{store}"}}}}'''}
  fix: ['CephCluster spec.storage.store.type = {store}']
  seen: 'I | op-osd: migration is required for OSD.3 to update storeType from "bluestore" to ""'
  source: https://github.com/rook/rook/commit/e44dd3ad7
