messages:
- id: rook-but-no-node-drain-detected
  says: 'but no node drain is detected'
  weak: true
  means: an OSD is down although its node is neither cordoned nor gone, so its pod or disk has a fault
  cure: 'Bring that OSD back before any node is drained: after OOMKilled raise the memory limit in spec.resources.osd of the CephCluster; attach a missing disk again; make room on its node if the pod is Pending.'
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If its disk is dead, replace the OSD.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'osd "rook-ceph-osd-3" is down on node "worker-1" but no node drain is detected'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-check-pgs-status-update-osds-parsing-regexp
  says: 'failed to check PGs status to update OSDs{...}error parsing regexp'
  if: ['CephCluster spec.disruptionManagement.pgHealthyRegex']
  lasts: true
  means: spec.disruptionManagement.pgHealthyRegex of the CephCluster is not a valid regular expression, so Rook updates no OSD
  cure: Correct spec.disruptionManagement.pgHealthyRegex, or remove it for the default. The update then continues automatically.
  possible_fields: ['CephCluster spec.disruptionManagement.pgHealthyRegex']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":null}}}''', if: 'for the default'}
  seen: 'W | op-osd: failed to check PGs status to update OSDs, will try updating it again later. error parsing regexp: missing closing ): `^(active\+clean`'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/update.go
- id: rook-clusterdisruption-controller-failed-get-node-not-found
  says: 'clusterdisruption-controller: {...}failed to get node "{name}"{...}not found'
  in: [rook-ceph-operator]
  releases: 'rook <1.17.7'
  lasts: true
  means: an OSD still belongs to the node {name}, which no longer exists, and this Rook version stops adjusting the disruption budgets of all OSDs as a result
  cure: Upgrade Rook to 1.17.7 or later, or bring the node {name} back. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the node is gone for good, remove its OSDs.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.7', if: 'on Rook 1.17, without Helm'}
  seen: 'clusterdisruption-controller: failed to get OSD status: failed to get node "worker-9": failed to get node "worker-9": Node "worker-9" not found'
  source: https://github.com/rook/rook/issues/16086
- id: rook-error-when-evicting-pods-rook-cannot-place-missing
  says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: Ceph cannot place the missing replicas, as the OSDs meant for them are too full, and Rook allows no drain here until all PGs are clean
  cure: Add OSDs in that failure domain. Ceph then continues automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: To make room, you can also delete volumes, snapshots or buckets that nobody needs.
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-error-when-evicting-pods-rook-ceph-mon
  says: 'error when evicting pods/"rook-ceph-mon-'
  means: one mon is already missing, and the budget rook-ceph-mon-pdb allows no second
  cure: Bring the missing mon back first, or let Rook replace it (10 to 20 minutes, needs a free node); the drain then continues automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'error when evicting pods/"rook-ceph-mon-e-f96ff7588-nnwm9" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/issues/13168
- id: rook-error-when-evicting-pods-rook-ceph-osd
  says: 'error when evicting pods/"rook-ceph-osd-'
  means: OSDs in another failure domain are down or still recovering, so Rook's disruption budget allows no drain here
  cure: Wait until the placement groups are active+clean and all OSDs of other hosts are up; the drain then continues automatically. Drain one failure domain at a time.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-error-when-evicting-pods-rook-scrubbing-found-copies
  says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: scrubbing found replicas that differ, which do not count as clean, and Rook allows no drain here until all PGs are clean
  cure: 'Before any repair, check the disk with the bad replica, and replace it if it is failing. Let Ceph repair the inconsistent PGs that ceph health detail names: ceph pg repair ID. Rook then allows the drain automatically. If errors come back on one OSD, replace its disk. Pull or wipe no disk until its OSD is out and "ceph osd safe-to-destroy" agrees.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'to see which replica is wrong'}
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-error-when-evicting-pods-rook-someone-set-flag
  says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: someone set the flag norecover, so the PGs never become clean, and Rook allows no drain here until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the maintenance is over'}
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-error-when-evicting-pods-rook-someone-set-flag-nobackfill
  says: 'error when evicting pods/"rook-ceph-osd-'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: someone set the flag nobackfill, so the PGs never become clean, and Rook allows no drain here until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the maintenance is over'}
  seen: 'error when evicting pods/"rook-ceph-osd-1-7d9c5b6f4-x2x7k" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-failed-get-topology-location-label-osd-deployment
  says: 'failed to get the topology location label "{label}" in OSD deployment "{deployment}"'
  means: pools spread their replicas by a failure domain type that the OSD {deployment} has no label for, so Rook manages no disruption budgets
  cure: Give the nodes the topology label that failureDomain of the pools requires (for example topology.kubernetes.io/zone), then restart the operator; or set failureDomain back to host. Both can move much data, and with host a pool no longer survives the loss of a zone or rack.
  run:
  - {changes: 'kubectl label node <node> <topology label>=<value>', if: 'for each node with OSDs that lacks its topology label'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"failureDomain":"host"}}''', if: 'instead, for each CephBlockPool that asks for it', hazard: lower-redundancy}
  seen: 'failed to get the topology location label "topology-location-zone" in OSD deployment "rook-ceph-osd-0"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-mon-not-found-quorum-after-timeout-pod
  says: 'mon "{mon}" NOT found in quorum after timeout. Mon pod is not scheduled'
  means: the pod of mon {mon} is Pending, usually because its node is drained, cordoned or gone, and Rook waits once more before it replaces the mon
  cure: Uncordon or repair the node of mon {mon}. If the node will not return, wait for the replacement. Deleting the Node object of a machine that is off for good lets Rook replace the mon at once from 1.18 on.
  look: ['Pods {ns} mon={mon}']
  run:
  - {changes: 'kubectl uncordon <node of the mon>', if: 'if its node is cordoned and the maintenance is over'}
  - {disrupts: 'kubectl delete node <node of the mon>', if: 'only if the machine is off and will never return', hazard: irreversible}
  seen: 'mon "b" NOT found in quorum after timeout. Mon pod is not scheduled. Retrying with a timeout of 600.00 seconds before failover'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-osd-down-pgs-not-clean
  says: 'OSD(s) {...} are down and PGs are not clean'
  refuted_by: ['OSDs up']
  means: OSDs are down and data is not yet fully replicated, so Rook allows no other failure domain to be drained
  cure: Bring the OSDs named there back, or wait until Ceph has copied their data; the budgets rook-ceph-osd-* then go away automatically and the next drain succeeds.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-osd-down-pgs-not-clean-osds-flag-nobackfill
  says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: 'OSDs are down, and the flag nobackfill that someone set keeps Ceph from copying their data, so Rook lets no other node be drained'
  cure: Bring the OSDs back, and unset the flag with ceph osd unset nobackfill. The next drain succeeds once all PGs are active+clean.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the OSDs are back, or are lost for good'}
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-osd-down-pgs-not-clean-osds-flag-norecover
  says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: 'OSDs are down, and the flag norecover that someone set keeps Ceph from copying their data, so Rook lets no other node be drained'
  cure: Bring the OSDs back, and unset the flag with ceph osd unset norecover. The next drain succeeds once all PGs are active+clean.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the OSDs are back, or are lost for good'}
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-osd-down-pgs-not-clean-osds-hold-only
  says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.POOL_NO_REDUNDANCY']
  lasts: true
  means: OSDs are down that hold the only replica of some data, so the cluster never becomes clean without them
  cure: Bring exactly these OSDs back. Then set replicated.size of the pools with one replica to 3, or every drain stops their volumes. That needs three failure domains and room for two more replicas, and I/O can pause until the second replica exists.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"replicated":{"size":3}}}''', if: 'when they are back, for each CephBlockPool with a single replica, if three failure domains have room for it'}
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-osd-down-pgs-not-clean-osds-others-too
  says: 'OSD(s) {...} are down and PGs are not clean'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: 'OSDs are down, and the others are too full to take their data, so Rook lets no other node be drained'
  cure: 'Bring the OSDs that are down back. If they are lost, add new ones before anything else.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'OSD(s) [3 4] are down and PGs are not clean. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+undersized+degraded Count:48}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-osd-draining-not-yet-safe-destroy
  says: 'osd.{id} is draining; not yet safe-to-destroy'
  weak: true
  means: 'Ceph copies the data of osd.{id} elsewhere before its disk is replaced, and has not finished'
  cure: 'Wait, and do not pull the disk yet. If the misplaced percentage does not drop for an hour, the other OSDs lack space or there are too few hosts: add disks, or cancel by removing the annotation osd.rook.io/replace.'
  run:
  - {changes: 'kubectl -n {ns} annotate deployment rook-ceph-osd-{id} osd.rook.io/replace-', if: 'to cancel the replacement'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy {id}'}
  seen: 'I | op-osd: osd.3 is draining; not yet safe-to-destroy, will re-check next tick'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/pkg/operator/ceph/cluster/osd/replace_destroy.go
- id: rook-osds-up-but-pgs-not-clean-previous
  says: 'OSDs are up but PGs are not clean from previous drain event'
  means: the drained node is back, but Ceph is still bringing its data up to date, and until then no other node may be drained
  cure: 'Wait for active+clean; then the next drain succeeds. If it never happens, check which placement groups are stuck: a state like "scrubbing" or "remapped" that counts as unclean can be allowed in spec.disruptionManagement.pgHealthyRegex. Never allow degraded, undersized, recovering or backfilling: the next drain could then stop I/O.'
  look: ['CephCluster spec.disruptionManagement.pgHealthyRegex']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":"<expression>"}}}''', if: 'only if a harmless state keeps the placement groups unclean'}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfilling Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-pgs-not-clean-previous-drain-ceph-cannot-place
  says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.PG_BACKFILL_FULL']
  lasts: true
  means: Ceph cannot place the missing replicas, as the OSDs meant for them are too full, and Rook allows no further drain until all PGs are clean
  cure: Add OSDs in that failure domain. Ceph then continues automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: To make room, you can also delete volumes, snapshots or buckets that nobody needs.
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-pgs-not-clean-previous-drain-event
  says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norecover']
  lasts: true
  means: someone set the flag norecover, so the PGs never become clean, and Rook allows no further drain until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset norecover, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norecover', if: 'when the maintenance is over'}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-pgs-not-clean-previous-drain-event-statename
  says: 'PGs are not clean from previous drain event{...}StateName:active+clean+snaptrim'
  releases: 'rook <1.18.8'
  means: Ceph is only trimming deleted snapshots, which this Rook version mistakes for damage, so it allows no further drain
  cure: The data is complete. Upgrade Rook to 1.18.8 or later, or set spec.disruptionManagement.pgHealthyRegex of the CephCluster as below; the next drain then succeeds. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"disruptionManagement":{"pgHealthyRegex":"^active([+](clean|deep|scrubbing|snaptrim|snaptrim_wait))+$"}}}'''}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+clean Count:120} {StateName:active+clean+snaptrim_wait Count:9}]"'
  source: https://github.com/rook/rook/commit/c0eb34815
- id: rook-pgs-not-clean-previous-drain-scrubbing-found-copies
  says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.PG_DAMAGED.summary.message has inconsistent']
  lasts: true
  means: scrubbing found replicas that differ, which do not count as clean, and Rook allows no further drain until all PGs are clean
  cure: 'Before any repair, check the disk with the bad replica, and replace it if it is failing. Let Ceph repair the inconsistent PGs that ceph health detail names: ceph pg repair ID. Rook then allows the drain automatically. If errors come back on one OSD, replace its disk. Pull or wipe no disk until its OSD is out and "ceph osd safe-to-destroy" agrees.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rados list-inconsistent-obj <pg> --format=json-pretty', if: 'to see which replica is wrong'}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-pgs-not-clean-previous-drain-someone-set-flag
  says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has nobackfill']
  lasts: true
  means: someone set the flag nobackfill, so the PGs never become clean, and Rook allows no further drain until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset nobackfill, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset nobackfill', if: 'when the maintenance is over'}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
- id: rook-pgs-not-clean-previous-drain-someone-set-flag-norebalance
  says: 'PGs are not clean from previous drain event'
  if: ['Ceph health.checks.OSDMAP_FLAGS.summary.message has norebalance']
  lasts: true
  means: someone set the flag norebalance, so the PGs never become clean, and Rook allows no further drain until they are
  cure: 'When the maintenance that it was set for is over, unset the flag with ceph osd unset norebalance, and wait until all PGs are active+clean.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset norebalance', if: 'when the maintenance is over'}
  seen: 'OSDs are up but PGs are not clean from previous drain event. PGs Status: "cluster is not fully clean. PGs: [{StateName:active+remapped+backfill_wait Count:5}]"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/disruption/clusterdisruption/osd.go
