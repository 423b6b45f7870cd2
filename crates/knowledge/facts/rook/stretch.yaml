messages:
- id: rook-arbiter-not-specified-stretch-cluster
  says: 'arbiter not specified for the stretch cluster'
  lasts: true
  means: 'Rook has set up no monitor in the arbiter zone: none is assigned there, or its Deployment has the label ceph.rook.io/do-not-reconcile'
  cure: 'Remove that label when the maintenance is over. Otherwise compare the zones of the monitors with spec.mon.stretchCluster.zones, and give the arbiter zone a node that can take a monitor.'
  look: ['CephCluster spec.mon.stretchCluster.zones', 'ConfigMap/{ns}/rook-ceph-mon-endpoints data.mapping']
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-mon ceph.rook.io/do-not-reconcile-', if: 'when the maintenance is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to configure stretch arbiter: arbiter not specified for the stretch cluster'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-cannot-configure-stretch-cluster-more-than-2
  says: 'cannot configure stretch cluster with more than 2 failure domains'
  means: OSDs were found in more than two zones, so a node with disks is in the arbiter zone or has a wrong zone label
  cure: Remove the nodes of the arbiter zone from spec.storage, or correct their label topology.kubernetes.io/zone, before OSDs are created there.
  look: ['CephCluster spec.mon.stretchCluster.zones']
  possible_fields: ['CephCluster spec.storage']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'if a node without OSDs has a wrong zone'}
  seen: 'failed to configure stretch cluster: cannot configure stretch cluster with more than 2 failure domains, and found 3 of type "zone"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-creating-new-crush-rule-changed
  says: 'creating a new crush rule for changed'
  if: ['CephCluster spec.mon.stretchCluster']
  releases: 'rook <1.14.9'
  lasts: true
  means: this Rook version gives a pool of the stretch cluster a CRUSH rule of its own, although all pools there must have the same
  cure: 'Compare crush_rule of the pools in ceph osd pool ls detail. Set a pool that differs back with ceph osd pool set POOL crush_rule RULE before a zone fails. Rook 1.14.9 and later leave these rules alone.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <pool> crush_rule <rule>', if: 'for each pool whose rule differs from that of the stretch cluster'}
  seen: 'I | cephclient: creating a new crush rule for changed deviceClass ("default"-->"ssd") on crush rule "default_stretch_cluster_rule"'
  source: https://github.com/rook/rook/commit/b92bbba67
- id: rook-enable-stretch-cluster-election-strategy-exit-status
  says: 'failed to enable stretch cluster election strategy: exit status 22'
  lasts: true
  means: since 19.2.5 and 20.2.3, Ceph refuses to set the election strategy of a cluster that is in stretch mode already, and this Rook version sets it in every reconcile
  cure: Upgrade Rook to 1.20.7 or later, one minor version at a time; it leaves that step out. Until then Ceph serves as before, but no change of the CephCluster takes effect; do not switch stretch mode off for it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>', if: 'from Rook 1.19 or 1.20, with 1.20.7 or a later patch release, after its crds.yaml and common.yaml'}
  seen: 'failed to configure stretch mons: failed to enable stretch cluster: failed to enable stretch cluster election strategy: exit status 22'
  source: https://github.com/rook/rook/issues/18287
- id: rook-erasure-coded-pools-not-supported-stretch-clusters
  says: 'erasure coded pools are not supported in stretch clusters'
  means: the pool has erasureCoded settings in a stretch cluster, which supports replicated pools only
  cure: Use replicated with size 4 instead of erasureCoded.
  field: 'CephBlockPool/{pool} spec.erasureCoded'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.erasureCoded', 'CephObjectStore/{store} spec.dataPool.erasureCoded']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"erasureCoded":null,"replicated":{"size":4}}}''', if: 'for a CephBlockPool that was never created'}
  seen: 'invalid pool CR "ecpool" spec: erasure coded pools are not supported in stretch clusters'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-expecting-exactly-three-zones-stretch-cluster
  says: 'expecting exactly three zones for the stretch cluster'
  means: spec.mon.stretchCluster.zones does not have three entries, two for data and one for the arbiter
  cure: List exactly three zones there and mark one of them with arbiter true; it needs no OSDs.
  field: 'CephCluster spec.mon.stretchCluster.zones'
  seen: 'failed to perform validation before cluster creation: expecting exactly three zones for the stretch cluster, but found 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-expecting-find-exactly-one-arbiter-zone
  says: 'expecting to find exactly one arbiter zone'
  means: none or several entries of spec.mon.stretchCluster.zones have arbiter true
  cure: Set arbiter to true for one zone only, the one without OSDs.
  field: 'CephCluster spec.mon.stretchCluster.zones'
  seen: 'failed to perform validation before cluster creation: expecting to find exactly one arbiter zone, but found 0'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-failed-find-two-failure-domains-crush-map
  says: 'failed to find two failure domains "{domain}" in the CRUSH map'
  lasts: true
  means: 'a stretch cluster needs OSDs in both data zones, and at least one of them has none'
  cure: 'Create OSDs in both zones that are not the arbiter: check the prepare pods of their nodes, and give these nodes the label that spec.mon.stretchCluster.failureDomainLabel names. The operator then continues automatically.'
  look: ['CephCluster spec.mon.stretchCluster.failureDomainLabel', 'Pods {ns} app=rook-ceph-osd-prepare']
  run:
  - {changes: 'kubectl label node <node> <failure domain label>=<zone>', if: 'for each node of a data zone that lacks the label'}
  seen: 'failed to configure stretch arbiter: failed to find two failure domains "zone" in the CRUSH map: context deadline exceeded'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-schedule-canary-pod-each-zone-stretch
  says: 'failed to schedule canary pod(s)'
  if: ['CephCluster spec.mon.stretchCluster.zones.*.name']
  lasts: true
  means: 'each zone of the stretch cluster must give its monitors nodes of their own, and one zone has none that is free'
  cure: 'Compare the zone label of the nodes with spec.mon.stretchCluster.zones. Each zone with data needs two nodes that the monitors may use, the arbiter zone one. Correct the labels, or let the monitors onto tainted nodes with tolerations in spec.placement.mon and in spec.placement.arbiter.'
  look: ['Pods {ns} mon_canary=true']
  possible_fields: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> <failure domain label>=<zone>', if: 'if a node lacks its zone'}
  seen: 'failed to schedule monitor: failed to schedule canary pod(s)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-found-failure-domains-different-weights
  says: 'found failure domains that have different weights'
  lasts: true
  means: 'the two data zones of the stretch cluster have different amounts of disk space, and stretch mode starts only when they are equal'
  cure: Compare the weights of the zones with "ceph osd tree", and bring back missing OSDs or add disks to the smaller zone. With Rook 1.20 and Ceph 20.2.2 or later a difference of up to 10 percent is accepted. The operator then turns on stretch mode automatically.
  seen: 'op-mon: found failure domains that have different weights (4096 vs 2048)'
  source: https://github.com/rook/rook/issues/17206
- id: rook-invalid-number-mons-stretch-cluster
  says: 'invalid number of mons {count} for a stretch cluster'
  means: spec.mon.count is {count}, but a stretch cluster runs with 5 mons or, for tests, with 3
  cure: Set spec.mon.count of the CephCluster to 5.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":5}}}'''}
  fix: ['CephCluster spec.mon.count = 5']
  seen: 'failed to perform validation before cluster creation: invalid number of mons 4 for a stretch cluster, expecting 5 (recommended) or 3 (minimal)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-missing-zone-name-stretch-cluster
  says: 'missing zone name for the stretch cluster'
  lasts: true
  means: 'a zone under spec.mon.stretchCluster.zones has no name'
  cure: 'Give each of the three zones the name that its nodes carry in the label named by failureDomainLabel.'
  field: 'CephCluster spec.mon.stretchCluster.zones'
  seen: 'failed to perform validation before cluster creation: missing zone name for the stretch cluster'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-module-devicehealth-failed
  says: 'Module ''devicehealth'' has failed'
  if: ['CephCluster spec.mon.stretchCluster']
  releases: 'rook <1.16.5, ceph >=19.0.0'
  means: in a new stretch cluster this Rook version turns on the stretch mode before the pool .mgr exists, and the module fails as a result
  cure: Let another mgr take over, since a failed module does not restart on its own; the operator continues once the error is gone. Rook 1.16.5 and later wait for the pool first.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: '[ERR] MGR_MODULE_ERROR: Module ''devicehealth'' has failed: disk I/O error'
  source: https://github.com/rook/rook/pull/15470
- id: rook-mon-get-failure-domain-label
  says: 'mon.GetFailureDomainLabel('
  releases: 'rook >=1.13.0, rook <1.14.11'
  lasts: true
  means: spec.mon of the CephCluster has zones and a failureDomainLabel, and this Rook version looks for that label in stretchCluster, which does not exist here
  cure: Remove failureDomainLabel from spec.mon, if the nodes have the label topology.kubernetes.io/zone, which Rook uses by default. For another label upgrade Rook to 1.14.11, 1.15.1 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.mon.failureDomainLabel']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"failureDomainLabel":null}}}''', if: 'if the label is topology.kubernetes.io/zone'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.11', if: 'on Rook 1.14, without Helm'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mon.GetFailureDomainLabel(...)'
  source: https://github.com/rook/rook/commit/1c45677f5
- id: rook-mon-get-failure-domain-label-in-1-15
  says: 'mon.GetFailureDomainLabel('
  releases: 'rook =1.15.0'
  lasts: true
  means: spec.mon of the CephCluster has zones and a failureDomainLabel, and this Rook version looks for that label in stretchCluster, which does not exist here
  cure: Remove failureDomainLabel from spec.mon, if the nodes have the label topology.kubernetes.io/zone, which Rook uses by default. For another label upgrade Rook to 1.15.1 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephCluster spec.mon.failureDomainLabel']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"failureDomainLabel":null}}}''', if: 'if the label is topology.kubernetes.io/zone'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.1', if: 'on Rook 1.15, without Helm'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/cluster/mon.GetFailureDomainLabel(...)'
  source: https://github.com/rook/rook/commit/1c45677f5
- id: rook-pools-stretch-cluster-must-replication-size-4
  says: 'pools in a stretch cluster must have replication size 4'
  means: a pool of a stretch cluster has a replicated.size other than 4, two replicas per zone
  cure: Set replicated.size of the pool to 4.
  field: 'CephBlockPool/{pool} spec.replicated.size'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated.size', 'CephObjectStore/{store} spec.dataPool.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":4}}}''', if: 'for a CephBlockPool'}
  seen: 'invalid pool CR "replicapool" spec: pools in a stretch cluster must have replication size 4'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-refusing-failover-arbiter-mon-stretched-cluster
  says: 'refusing to failover arbiter mon "{mon}" on a stretched cluster'
  releases: 'rook <1.15.6'
  lasts: true
  means: this Rook version does not replace the arbiter monitor {mon} of a stretch cluster when its node is lost
  cure: Bring the node of mon {mon} back, or upgrade Rook to 1.15.6 or later, which replaces it in the same zone. Until then no other monitor may fail. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.15.6', if: 'on Rook 1.15, without Helm'}
  seen: 'E | op-mon: failed to failover mon "e". refusing to failover arbiter mon "e" on a stretched cluster'
  source: https://github.com/rook/rook/pull/14981
- id: rook-set-new-mon-tiebreaker-exit-status-22
  says: 'failed to set new mon tiebreaker "{mon}": exit status 22'
  lasts: true
  means: Ceph rejects the monitor {mon} as arbiter, because it has no location or is in the same zone as a data monitor
  cure: 'Check with "ceph mon dump" where {mon} is. Correct the zones in spec.mon.stretchCluster of the CephCluster and the topology label of its node: the arbiter needs a third zone of its own. Let the operator place that monitor again.'
  possible_fields: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> <failure domain label>=<zone> --overwrite', if: 'if the node of the arbiter has a wrong zone'}
  seen: 'failed to set new mon tiebreaker: failed to set new mon tiebreaker "f": exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mon.go
- id: rook-stretch-clusters-minimum-ceph-version
  says: 'stretch clusters minimum ceph version is "{least} {name}"'
  lasts: true
  means: 'spec.mon.stretchCluster needs at least Ceph {least}, and spec.cephVersion.image is older'
  cure: Set spec.cephVersion.image of the CephCluster to a newer version that this Rook version supports.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with {least} or a later version that this Rook supports'}
  seen: 'stretch clusters minimum ceph version is "16.2.0-5 pacific", but is running 15.2.17-0 octopus'
  source: https://github.com/rook/rook/blob/v1.12.11/pkg/operator/ceph/cluster/cluster.go
- id: rook-stretch-mode-failed-enabled-exit-status-22
  says: 'stretch mode failed to be enabled{...}exit status 22'
  lasts: true
  means: 'Ceph does not accept the locations of mons and OSDs for a stretch cluster: it wants OSDs in exactly two zones, and a zone for each mon'
  cure: 'Compare the OSD tree with spec.mon.stretchCluster.zones of the CephCluster: both data zones must be there with about the same weight, and no third one may hold OSDs. Correct the labels of nodes without OSDs. An existing OSD keeps its zone, even after a restart.'
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: For a node in a wrong zone, remove its OSDs, correct its label, and add them again, one node at a time.
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> <failure domain label>=<zone> --overwrite', if: 'for each node in a wrong zone that has no OSDs and no mon'}
  seen: 'failed to configure stretch arbiter: stretch mode failed to be enabled. : exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mon.go
- id: rook-stretchcluster-zones-must-equal-3
  says: 'stretchCluster zones must be equal to 3'
  lasts: true
  means: 'spec.mon.stretchCluster.zones does not have three entries: two for data and one for the arbiter'
  cure: 'List exactly three zones there and mark one of them with arbiter: true. A cluster with three full zones is not a stretch cluster: use spec.mon.zones for it.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.mon: Invalid value: "object": stretchCluster zones must be equal to 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-wait-mgr-pool-created-before-setting-stretch
  says: 'failed to wait for .mgr pool to be created before setting the stretch tiebreaker'
  lasts: true
  means: a stretch cluster starts only after the mgr has created its pool .mgr, and the mgr cannot create it yet
  cure: Make sure that a mgr is active and that both data zones have OSDs that are up, with at least two in each, since the pool keeps two replicas per zone. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-mgr', 'Pods {ns} app=rook-ceph-osd']
  seen: 'failed to configure stretch arbiter: failed to wait for .mgr pool to be created before setting the stretch tiebreaker: context deadline exceeded'
  source: https://github.com/rook/rook/issues/12356
- id: rook-waiting-all-osd-pods-running-state
  says: 'waiting for all OSD pods to be in running state'
  weak: true
  means: 'stretch mode is switched on only when the pods of all OSDs run, and one does not'
  cure: Check which OSD pod does not run, and fix it. Rook then continues automatically.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If its disk is dead, remove the OSD as the guide for OSD management says.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'I | op-mon: waiting for all OSD pods to be in running state'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-zone-not-available-assign-new-mon
  says: 'A zone is not available to assign a new mon'
  means: every zone in spec.mon.zones or spec.mon.stretchCluster.zones already has its mons, so the new mon finds no zone
  cure: Bring back the zone that is down, or add a zone to the CephCluster; give its nodes the label named in failureDomainLabel.
  possible_fields: ['CephCluster spec.mon.zones.*.name', 'CephCluster spec.mon.stretchCluster.zones.*.name']
  seen: 'failed to start new mon: zone not available: A zone is not available to assign a new mon'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-zone-not-found-mon
  says: 'zone not found on mon "{mon}"'
  lasts: true
  means: 'spec.mon.zones or spec.mon.stretchCluster was added to a cluster that already had mons, and Rook gives a zone only to new mons'
  cure: If spec.mon.zones or spec.mon.stretchCluster was added afterwards, remove it from the CephCluster again, and set mon.count back to what it was; keep it if "ceph mon dump" shows stretch mode. Rook cannot turn an existing cluster into a stretch cluster.
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if Ceph is not in stretch mode, to take zones or stretchCluster out of spec.mon and set count back', hazard: lower-redundancy}
  seen: 'failed to start ceph monitors: failed to init mon config: zone not available: zone not found on mon "a"'
  source: https://github.com/rook/rook/issues/10773
