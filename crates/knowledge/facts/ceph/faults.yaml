faults:
- id: rgw-copy-onto-itself-loses-data
  releases: 'ceph =19.2.1'
  if: ['Ceph servicemap.services.rgw.daemons']
  means: 'objects lose their data when an S3 client copies them onto themselves, which many clients do to change metadata, as Ceph 19.2.1 marks what it still needs for deletion'
  cure: Upgrade Ceph to 19.2.4 or later at once, and do not let any client change metadata before that. Then look for damaged objects with rgw-gap-list, and restore them from a backup.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.7"}}}''', if: 'at once, to this or a later version'}
  source: https://ceph.io/en/news/blog/2025/v19-2-2-squid-released/
- id: bluefs-log-sequence-reef
  releases: 'ceph >=18.2.5, ceph <18.2.7'
  if: ['CephCluster no spec.external.enable', 'Ceph osdmap.num_osds']
  means: 'OSDs can fail at their next start, as Ceph 18.2.5 and 18.2.6 number the journal of BlueFS wrongly when it grows'
  cure: Upgrade Ceph to 18.2.7 or later soon, and let Rook restart one OSD at a time while all PGs are clean. Until then avoid unnecessary OSD restarts.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v18.2.8"}}}''', if: 'while all PGs are active+clean'}
  source: https://github.com/ceph/ceph/pull/61653
- id: async-discard-ignored-reef
  releases: 'ceph >=18.2.5, ceph <18.2.8'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: OSDs wait for each discard of their disks although bdev_async_discard is true, as this version recognizes only bdev_async_discard_threads
  cure: Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 18.2.8 and later recognize the old setting again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/62481
- id: async-discard-ignored-squid
  releases: 'ceph >=19.2.1, ceph <19.2.3'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: OSDs wait for each discard of their disks although bdev_async_discard is true, as this version recognizes only bdev_async_discard_threads
  cure: Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 19.2.3 and later recognize the old setting again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/62254
- id: async-discard-ignored-tentacle
  releases: 'ceph =20.2.0'
  if: ['Setting bdev_enable_discard = true', 'Setting bdev_async_discard = true', 'Setting no bdev_async_discard_threads']
  explains: [OSD010]
  means: OSDs wait for each discard of their disks although bdev_async_discard is true, as this version recognizes only bdev_async_discard_threads
  cure: Set bdev_async_discard_threads to 1 for the OSDs, which does the same. Ceph 20.2.1 and later recognize the old setting again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bdev_async_discard_threads 1'}
  source: https://github.com/ceph/ceph/pull/65609
- id: auto-repair-waits-for-scrub-hours
  releases: 'ceph >=20.2.0, ceph <20.2.3'
  if: ['Ceph health.checks.OSD_SCRUB_ERRORS', 'Setting osd_scrub_auto_repair = true', 'Setting osd_scrub_begin_hour > 0']
  explains: [CEPH005]
  means: damage that a scrub found is not repaired until the hours that osd_scrub_begin_hour allows, as this version restricts automatic repairs to them too
  cure: Before any repair, check the disk with the bad replica, and replace it if it is failing. Start the repair by hand with "ceph pg repair" for each inconsistent PG, which works at any time. Ceph 20.2.3 and later repair at all hours. Before you replace a disk, mark its OSD out and wait until `ceph osd safe-to-destroy` agrees.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each inconsistent PG, once no failing disk holds it'}
  source: https://github.com/ceph/ceph/pull/69160
- id: ssd-capacity-measured-too-low
  releases: 'ceph >=17.2.0, ceph <20.2.0'
  if: ['Ceph health.checks.SLOW_OPS', 'Setting osd_mclock_max_capacity_iops_ssd < 1000', 'Setting no osd_op_queue']
  explains: [OSD010]
  means: the scheduler slows an SSD down, as the OSD measured it at fewer than 1000 IOPS when it started, which Ceph before 20.2 trusts
  cure: Measure a spare disk of the same model with fio; never run a write test on the disk of an OSD. If it can do more, set osd_mclock_max_capacity_iops_ssd of this OSD to the result. Ceph 20.2 and later do not accept so low a value.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.<id> osd_mclock_max_capacity_iops_ssd <iops>', if: 'with the OSD that has the low value, and the result of fio'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
- id: hdd-capacity-measured-too-low
  releases: 'ceph >=17.2.0, ceph <20.2.0'
  if: ['Ceph health.checks.SLOW_OPS', 'Setting osd_mclock_max_capacity_iops_hdd < 50', 'Setting no osd_op_queue']
  explains: [OSD010]
  means: the scheduler slows a hard disk down, as the OSD measured it at fewer than 50 IOPS when it started, which Ceph before 20.2 trusts
  cure: Measure a spare disk of the same model with fio; never run a write test on the disk of an OSD. If it can do more, set osd_mclock_max_capacity_iops_hdd of this OSD to the result. Ceph 20.2 and later do not accept so low a value.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.<id> osd_mclock_max_capacity_iops_hdd <iops>', if: 'with the OSD that has the low value, and the result of fio'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
- id: subvolume-cloning-paused
  releases: 'ceph >=19.2.5'
  if: ['Setting mgr/volumes/pause_cloning = true']
  explains: [CSI010]
  means: clones of CephFS volumes and snapshots never finish, as mgr/volumes/pause_cloning is left on
  cure: Set mgr/volumes/pause_cloning to false once Ceph can handle the cloning load.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/volumes/pause_cloning false', if: 'when Ceph can bear the load of copying'}
  source: https://ceph.io/en/news/blog/2025/v20-2-0-tentacle-released/
