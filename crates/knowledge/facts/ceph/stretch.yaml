messages:
- id: ceph-attempted-join-but-lacks-crush-location-stretch
  says:
  - 'attempted to join from {...}but lacks a crush_location for stretch mode'
  - 'but lacks a crush_location for stretch mode'
  lasts: true
  means: the cluster runs in stretch mode, and this monitor started without its zone
  cure: 'Let the operator create the monitors of a stretch cluster: it gives each one the option --set-crush-location. Make sure that mon.stretchCluster.zones of the CephCluster is still there, and that the node of this monitor carries the label of one of these zones.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'if the node of this monitor lacks its zone'}
  seen:
  - 'cluster 2026-01-10T08:00:00 mon.a (mon.0) 17 : cluster [INF] f attempted to join from f [v2:10.96.1.7:3300/0,v1:10.96.1.7:6789/0]; but lacks a crush_location for stretch mode'
  - 'f attempted to join from f [v2:10.0.0.6:3300/0,v1:10.0.0.6:6789/0]; but lacks a crush_location for stretch mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-cluster-but-stretch-mode-currently-only-works
  says: 'in the cluster but stretch mode currently only works with 2'
  lasts: true
  means: the CRUSH map has more than two sites with OSDs, and a stretch cluster needs exactly two besides the arbiter
  cure: Check whether the OSDs in the arbiter zone hold data. Only once they hold none, keep OSDs out of that zone with spec.storage.nodes or spec.placement.osd, as a narrower placement stops them. For three full sites use a normal cluster with failureDomain zone.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Mark the OSDs in the arbiter zone out, and remove them once their data has moved.
  possible_fields: ['CephCluster spec.placement.osd']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out osd.<id>', if: 'for each OSD in the arbiter zone', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.<id>', if: 'before it is removed'}
  seen: 'Error EINVAL: there are 3datacenter''s in the cluster but stretch mode currently only works with 2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-could-not-find-location-entry-monitor
  says: 'Could not find location entry for {domain} on monitor {mon}'
  lasts: true
  means: monitor {mon} does not know which {domain} it is in, so stretch mode cannot be enabled
  cure: Tell Ceph the location with `ceph mon set_location {mon} {domain}=NAME`, where NAME is that of its node. The operator then tries again. Give the node the label of mon.stretchCluster.failureDomainLabel, so that later monitors get their location automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location {mon} {domain}=<name>', if: 'with the {domain} of its node'}
  seen: 'stretch mode failed to be enabled. . Error EINVAL: Could not find location entry for zone on monitor c'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-does-not-location-specified
  says: '{mon} does not have a location specified'
  lasts: true
  means: the cluster is stretched over several zones, and nobody told Ceph which one {mon} is in
  cure: Name the zone with "ceph mon set_location". In Rook the label of the node must match spec.mon.stretchCluster.failureDomainLabel; correct that, so that new mons get it automatically.
  look: ['CephCluster spec.mon.stretchCluster.failureDomainLabel']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_location <name> zone=<zone>', if: 'with the letter of the mon and the zone of its node'}
  seen: 'Error EINVAL: mon.e does not have a location specified'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-instances-cluster-differing-weights
  says: 'instances in the cluster have differing weights'
  lasts: true
  means: the two data zones of the stretch cluster do not have the same amount of disk space, which stretch mode requires
  cure: Add OSDs to the smaller zone until both have the same weight in `ceph osd tree`. The operator enables stretch mode at its next reconcile.
  seen: 'stretch mode failed to be enabled. . Error EINVAL: the 2 zoneinstances in the cluster have differing weights 393216 and 262144 but stretch mode currently requires they be the same!'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-monitors-must-use-connectivity-strategy-enable
  says: 'Monitors must use the connectivity strategy to enable stretch mode'
  means: the mons still use the classic election strategy, which stretch mode does not allow
  cure: 'Run "ceph mon set election_strategy connectivity", and repeat the command. Rook does this itself for spec.mon.stretchCluster, as soon as all mons are in quorum.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set election_strategy connectivity'}
  seen: 'Error EINVAL: Monitors must use the connectivity strategy to enable stretch mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-start-out-default-size-min
  says: 'start out with the default size/min_size, which ''{pool}'' does not'
  lasts: true
  means: the cluster is to become a stretch cluster, and the pool {pool} has a different number of replicas than the default
  cure: Set size and min_size of the pool {pool} to the defaults of the cluster (3 and 2) for the moment; Ceph raises all pools to 4 replicas itself when it engages stretch mode. Do not lower the replica count while PGs are degraded.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} size 3', if: 'while no PG is degraded, and only if no resource of Rook sets another size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set {pool} min_size 2', if: 'and'}
  seen: 'Error EINVAL: we currently require stretch mode pools start out with the default size/min_size, which ''replicapool'' does not'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-stretched-pools-must-replicated-erasure-coded
  says: 'stretched pools must be replicated; ''{pool}'' is erasure-coded'
  lasts: true
  means: 'the cluster cannot go into stretch mode, since pool {pool} is erasure coded'
  cure: Copy the data of this pool to a replicated pool, and move its clients there. A stretch cluster holds four replicas of everything, two in each zone, and no erasure-coded pools.
  risky:
    loses: deleting a pool deletes all that it holds, so check the copy first
    advice: Then delete the erasure-coded pool.
  seen: 'stretch mode failed to be enabled. . Error EINVAL: stretched pools must be replicated; ''ec-pool'' is erasure-coded'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/OSDMonitor.cc
- id: ceph-we-stretch-mode-but-size-does-not-match
  says: 'we are in stretch mode but size {size} does not match'
  lasts: true
  means: the pool requests {size} replicas, and in a stretch cluster each pool keeps 4, two in each site
  cure: 'Set replicated.size of the pool to 4, also for the pools of filesystems and object stores.'
  possible_fields: ['CephFilesystem/{filesystem} spec.dataPools.*.replicated.size', 'CephObjectStore/{store} spec.dataPool.replicated.size']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"replicated":{"size":4}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: prepare_pool_size: we are in stretch mode but size 3 does not match!'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-we-stretch-mode-cannot-create-ec-pools
  says: 'we are in stretch mode; cannot create EC pools'
  lasts: true
  means: 'the pool is to be erasure coded, and a stretch cluster can only hold replicated pools'
  cure: 'Set replicated.size of the pool to 4 in place of erasureCoded.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"erasureCoded":null,"replicated":{"size":4}}}''', if: 'for a CephBlockPool'}
  seen: 'Error EINVAL: prepare_pool_size: we are in stretch mode; cannot create EC pools!'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
- id: ceph-you-cannot-remove-stretch-mode-tiebreaker-monitor
  says: 'you cannot remove stretch mode''s tiebreaker monitor'
  lasts: true
  means: the mon to be removed is the arbiter of the stretch cluster, and Ceph keeps it until another one has its role
  cure: Let a new mon start in the arbiter zone first, then give it the role with "ceph mon set_new_tiebreaker" and its name. The old one can then be removed. Rook does so automatically while its operator runs and the arbiter zone has a node that is free.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mon set_new_tiebreaker <name>', if: 'when a new mon runs in the arbiter zone'}
  seen: 'Error EINVAL: you cannot remove stretch mode''s tiebreaker monitor'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/stretch-mode.rst
