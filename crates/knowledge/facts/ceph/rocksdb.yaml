messages:
- id: ceph-abort-msg-bluefs-enospc
  says: 'ceph_abort_msg("bluefs enospc")'
  lasts: true
  means: the OSD's disk has no free extent left that is large enough for its database, so the OSD cannot start
  cure: 'Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Small disks of 20 GB fill up long before 100 %. If the disk cannot grow, keep the OSD as it is until all PGs are active+clean without it. The size of a PVC is set in its device set, under spec.storage.storageClassDeviceSets of the CephCluster.'
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: '/src/os/bluestore/BlueFS.cc: 2768: ceph_abort_msg("bluefs enospc")'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueFS.cc
- id: ceph-assert-0-p2phase-shared-alloc-size
  says:
  - 'FAILED ceph_assert(0 == p2phase(shared_alloc_size, unit))'
  - 'bluefs_shared_alloc_size 0x{size} is not a multiple of'
  lasts: true
  means: bluefs_shared_alloc_size is set to a value that is not a multiple of this OSD's minimum allocation size
  cure: Remove bluefs_shared_alloc_size from spec.cephConfig of the CephCluster, the ConfigMap rook-config-override and "ceph config"; or set it to 65536, its default. Then delete the pod. The data is not touched.
  look: ['Setting bluefs_shared_alloc_size']
  possible_fields: ['CephCluster spec.cephConfig.*.bluefs_shared_alloc_size', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluefs_shared_alloc_size":null},"osd":{"bluefs_shared_alloc_size":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluefs_shared_alloc_size'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluefs_shared_alloc_size'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when it is gone everywhere'}
  seen:
  - './src/os/bluestore/BlueFS.cc: 689: FAILED ceph_assert(0 == p2phase(shared_alloc_size, unit))'
  - 'bluestore(/var/lib/ceph/osd/ceph-0) _minimal_open_bluefs bluefs_shared_alloc_size 0x10000 is not a multiple of min_alloc_size 0x20000'
  source:
  - https://github.com/ceph/ceph/blob/v18.2.7/src/os/bluestore/BlueFS.cc
  - https://github.com/ceph/ceph/blob/v16.2.15/src/os/bluestore/BlueStore.cc
- id: ceph-assert-p2aligned-pos1-pos2-page-size
  says: 'FAILED ceph_assert(p2aligned(pos1 ^ pos2, ceph::_page_size))'
  releases: 'ceph >=20.2.3'
  lasts: true
  means: 'the memory pages of this node are larger than 4 KiB, as on some ARM machines, and BlueFS of Ceph 20.2.3 and later cannot write its log there'
  cure: 'Set bluefs_wal_envelope_mode to false for the OSDs until a release fixes it; only this mode has the bug. Or boot the node with a kernel that uses 4 KiB pages. Do not wipe or recreate the OSD: its data is intact.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd bluefs_wal_envelope_mode false'}
  seen: 'BlueFS.cc: FAILED ceph_assert(p2aligned(pos1 ^ pos2, ceph::_page_size))'
  source: https://github.com/ceph/ceph/pull/71004
- id: ceph-backend-must-rocksdb-use-bluefs
  says: 'backend must be rocksdb to use bluefs'
  lasts: true
  means: bluestore_kvbackend is set to something other than rocksdb, the only database that an OSD can use
  cure: Remove bluestore_kvbackend from spec.cephConfig of the CephCluster and the ConfigMap rook-config-override. Then restart the operator, which prepares the disk again.
  look: ['Setting bluestore_kvbackend']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_kvbackend', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephConfig":{"global":{"bluestore_kvbackend":null},"osd":{"bluestore_kvbackend":null}}}}''', if: 'if spec.cephConfig has it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm osd bluestore_kvbackend'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm global bluestore_kvbackend'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is gone everywhere'}
  seen: 'bluestore(/var/lib/ceph/osd/ceph-0)  backend must be rocksdb to use bluefs'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueStore.cc
- id: ceph-bad-crc-superblock-expected
  says: 'bad crc on superblock, expected'
  in: [rook-ceph-osd]
  lasts: true
  damaged: true
  means: the first block of BlueFS on the disk is damaged or overwritten, so the OSD can no longer find its database
  cure: Look for what wrote to the disk (another program, a partition tool, a failing disk). Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _open_super bad crc on superblock, expected 0x1c2ba5f9 != actual 0x5a0f11c3'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueFS.cc
- id: ceph-bluefs-allocate-allocation-failed-needed
  says: 'bluefs _allocate allocation failed, needed {bytes}'
  in: [rook-ceph-osd]
  means: the OSD's disk has no free extent left that is large enough for its database, so the OSD cannot start
  cure: Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Small disks of 20 GB fill up long before 100 %. If the disk cannot grow, keep the OSD as it is until all PGs are active+clean without it. The size of a PVC is set in its device set, under spec.storage.storageClassDeviceSets of the CephCluster.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'debug 2026-01-10T09:59:05.434+0000 7ff21a9db080 -1 bluefs _allocate allocation failed, needed 0x80cbb'
  source: https://github.com/rook/rook/issues/12433
- id: ceph-bluefs-allocate-unable
  says: 'bluefs _allocate unable to allocate {bytes}'
  in: [rook-ceph-osd]
  means: the OSD's disk has no free extent left that is large enough for its database
  cure: Enlarge the disk, or the storage request of its PVC; the OSD grows into it at the next start. Then add OSDs, and keep disks below 85 %. The size of a PVC is set in its device set, under spec.storage.storageClassDeviceSets of the CephCluster.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the disk or PVC has grown'}
  seen: 'bluefs _allocate unable to allocate 0x90000 on bdev 1, allocator name block, allocator type hybrid, capacity 0x4ffc00000, block size 0x10000, free 0x0'
  source: https://github.com/rook/rook/issues/9885
- id: ceph-bluefs-fnode-denc-finish-malformed-input
  says: 'bluefs_fnode_t::_denc_finish({...}Malformed input'
  in: [rook-ceph-osd]
  lasts: true
  means: 'BlueFS finds no superblock where it looks for it: the separate metadata disk (block.db) of this OSD is not linked, or the first blocks of the disk were overwritten'
  cure: 'Check in "ceph osd metadata" whether this OSD had a database disk (bluefs_dedicated_db 1). If so, bring that disk back to {node} and delete the pod: the data is intact. If not, something overwrote the start of the disk. While PGs are inactive, leave the disk untouched and get help.'
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the OSD is damaged, replace it.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when its database disk is back'}
  seen: '  what():  static void bluefs_fnode_t::_denc_finish(ceph::buffer::v15_2_0::ptr::const_iterator&, __u8*, __u8*, char**, uint32_t*): Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- id: ceph-bluefs-mount-failed-replay-log
  says: 'bluefs mount failed to replay log'
  in: [rook-ceph-osd]
  damaged: true
  means: the database of the OSD is damaged on its disk, for example because two pods wrote to it at once
  cure: Restarts do not help. Make sure that no second OSD process uses the disk. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs mount failed to replay log: (14) Bad address'
  source: https://github.com/elastisys/compliantkubernetes-kubespray/issues/130
- id: ceph-bluefs-replay-0x0-stop-uuid
  says: 'bluefs _replay 0x0: stop: uuid'
  in: [rook-ceph-osd]
  means: 'the journal of the file system inside this OSD does not begin as it should: the kernel once returned wrong data for it, or it was overwritten'
  cure: Delete the pod once; if it was a bad read, the OSD starts then. Set bluefs_buffered_io to false for OSDs that show this repeatedly. If it persists, the disk was overwritten. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the OSD is damaged, replace it.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set osd.{osd} bluefs_buffered_io false', if: 'if this OSD shows it again and again'}
  seen: 'bluefs _replay 0x0: stop: uuid 00000000-0000-0000-0000-000000000000 != super.uuid 1c0ad50c-50f7-4215-b27b-1a95e02be308, block dump:'
  source: https://github.com/cybozu-go/neco/issues/1687
- id: ceph-compression-type-not-linked-binary
  says: 'Compression type {type} is not linked with the binary'
  lasts: true
  means: the database of the OSD is to be compressed with {type}, which this Ceph image cannot do
  cure: 'Set compression=kLZ4Compression in bluestore_rocksdb_options, or remove that setting and bluestore_rocksdb_options_annex from spec.cephConfig and the ConfigMap rook-config-override. If it is not set at all, the image is a custom build: use quay.io/ceph/ceph. Keep the version that runs: an older Ceph can damage mons and OSDs.'
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_rocksdb_options', 'CephCluster spec.cephConfig.*.bluestore_rocksdb_options_annex', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when they are corrected everywhere'}
  seen: 'rocksdb: Invalid argument: Compression type ZSTD is not linked with the binary.'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- id: ceph-corruption-bad-table-magic-number
  says:
  - 'Corruption: Bad table magic number'
  - 'Corruption: Can''t access /{file}.sst'
  in: [rook-ceph-osd]
  lasts: true
  damaged: true
  means: 'the database of the OSD is damaged on its disk'
  cure: A damaged database does not heal. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help. Check the disk and the memory of the node before you use them again.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen:
  - 'rocksdb: submit_common error: Corruption: Bad table magic number: expected 9863518390377041911, found 0 in db/001234.sst'
  - 'rocksdb: Corruption: Can''t access /000488.sst: IO error: No such file or directory'
  source:
  - https://github.com/canonical/hotsos/blob/57b256c4ad434f5fe335d14447ec7d73ea831d50/hotsos/defs/scenarios/storage/ceph/ceph-osd/rocksdb_compaction_errors.yaml
  - https://github.com/cockroachdb/cockroach/issues/20269
- id: ceph-corruption-sst-file-ahead-wals
  says: 'Corruption: SST file is ahead of WALs'
  in: [rook-ceph-osd, rook-ceph-mon]
  lasts: true
  means: the database of this daemon lost its last writes, usually due to a power loss with a disk that acknowledges writes before they are durable
  cure: For a mon, if the others have quorum, scale it to 0; the operator creates a new one after 10 minutes. For an OSD, let Ceph recover its data onto the others. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the OSD is damaged, replace it.
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'for a mon, if the others have quorum'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'for an OSD, before it is replaced'}
  seen: 'rocksdb: Corruption: SST file is ahead of WALs in CF default'
  source: https://github.com/facebook/rocksdb/blob/6559ab41d424dc170175e8cb5be7ecd6ab7d7dcb/db/db_impl/db_impl_open.cc
- id: ceph-corruption-unknown-checksum-type
  says: 'Corruption: unknown checksum type {type} in'
  releases: 'ceph <18.0.0'
  lasts: true
  means: a newer Ceph version (18 or later) has written to the database of this daemon, and the image that now runs is too old to read it
  cure: Set spec.cephVersion.image of the CephCluster back to the newest version that ran here. Ceph cannot go back to an older major version. Look for a chart, GitOps or image-update tool that wrote the old tag.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'rocksdb: Corruption: unknown checksum type 4 in db/000035.sst offset 1127 size 80'
  source: https://github.com/facebook/rocksdb/pull/10778
- id: ceph-current-file-does-not-end-newline
  says:
  - 'CURRENT file does not end with newline'
  - 'Corruption: file is too short ({bytes} bytes) to be an sstable'
  - 'Corruption: Can''t access /{file}.sst'
  - 'Corruption: Bad table magic number'
  in: [rook-ceph-mon]
  lasts: true
  means: the store of this mon is damaged, usually due to a power loss or a full disk; the other mons have the same data
  cure: Leave the mon down, if the others have a quorum; Rook replaces it after 10 minutes with an empty one that copies the data. Without a quorum keep all directories under dataDirHostPath and follow the disaster recovery guide.
  run:
  - {reads: 'dmesg -T', on: '{node}'}
  seen:
  - 'rocksdb: Corruption: CURRENT file does not end with newline'
  - 'rocksdb: Corruption: file is too short (2487 bytes) to be an sstable'
  - 'rocksdb: Corruption: Can''t access /000488.sst: IO error: No such file or directory'
  - 'rocksdb: Corruption: Bad table magic number: expected 9863518390377041911, found 0 in /var/lib/ceph/mon/ceph-a/store.db/001234.sst'
  source:
  - https://github.com/facebook/rocksdb/issues/8500
  - https://github.com/facebook/rocksdb/issues/8500
  - https://github.com/cockroachdb/cockroach/issues/20269
  - https://github.com/canonical/hotsos/blob/57b256c4ad434f5fe335d14447ec7d73ea831d50/hotsos/defs/scenarios/storage/ceph/ceph-osd/rocksdb_compaction_errors.yaml
- id: ceph-duplicate-reference-ino
  says: ': duplicate reference, ino'
  in: [rook-ceph-osd]
  lasts: true
  damaged: true
  means: the journal of BlueFS allocates the same area of the disk to two files, so the database of the OSD is damaged
  cure: Restarts do not help. Make sure that no second OSD process uses the disk. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'bluefs _check_allocations OP_FILE_UPDATE_INC invalid extent 1: 0x6d2d70000~400000: duplicate reference, ino 27'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueFS.cc
- id: ceph-extra-columns-rocksdb
  says: 'extra columns in rocksdb'
  in: [rook-ceph-osd]
  lasts: true
  means: the resharding of this OSD's database was interrupted halfway, so it cannot be opened
  cure: 'Leave this OSD stopped. Do not start the resharding again and do not run a repair: that can overwrite data. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.'
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}'}
  seen: 'rocksdb: verify_sharding extra columns in rocksdb. rocksdb columns = [default,O-0] target columns = [default]'
  source: https://github.com/ceph/ceph/pull/70735
- id: ceph-failed-open-super-input-output-error
  says: 'failed to open super: {...}Input/output error'
  in: [rook-ceph-osd]
  lasts: true
  scope: disk
  means: 'the first record of this OSD''s database cannot be read: the disk is failing, or something else has written to it'
  cure: Look at the kernel log and the SMART data of the disk. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|medium error|nvme|ata[0-9]|blocked for"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the SMART values of the disk'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd safe-to-destroy osd.{osd}', if: 'before the disk is replaced'}
  seen: 'bluefs mount failed to open super: (5) Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/os/bluestore/BlueFS.cc
- id: ceph-invalid-argument-could-not-find-option
  says:
  - 'Invalid argument: Could not find option: : {option}'
  - 'rocksdb: Invalid argument: Can''t parse option {option}'
  lasts: true
  means: the settings for the database of the OSD name an option {option} that this Ceph version does not have
  cure: Remove {option} from bluestore_rocksdb_options and bluestore_rocksdb_options_annex, in spec.cephConfig of the CephCluster, in the ConfigMap rook-config-override or in "ceph config"; preferably remove both settings, as Ceph's own are tuned. Then delete the pod. The data is not touched.
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.cephConfig has them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has them'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'then'}
  seen:
  - 'rocksdb: Invalid argument: Could not find option: : foo'
  - 'rocksdb: Invalid argument: Can''t parse option foo'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
  - https://github.com/ceph/ceph/blob/v16.2.15/src/kv/RocksDBStore.cc
- id: ceph-log-dropping-bytes-corruption
  says: '.log: dropping {bytes} bytes; Corruption:'
  in: [rook-ceph-osd]
  weak: true
  damaged: true
  means: 'the last {bytes} bytes of the journal of this OSD are damaged and were dropped, as happens when a disk loses its cache in a power loss'
  cure: If the OSD runs, start a deep scrub of it and repair what that finds. Use disks with power loss protection, or turn their write cache off.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the OSD stops on missing maps or PGs, replace it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd deep-scrub {osd}', if: 'if the OSD runs'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'for each PG that is then inconsistent, once no failing disk holds it'}
  seen: 'rocksdb: [db/db_impl/db_impl_open.cc:983] db.wal/000039.log: dropping 12334 bytes; Corruption: error in middle of record'
  source: https://github.com/facebook/rocksdb/blob/v7.9.2/db/db_impl/db_impl_open.cc
- id: ceph-maybe-file-created-newer-version-rocksdb
  says: 'Maybe this file was created with newer version of RocksDB'
  lasts: true
  means: a newer Ceph version has written to this database, and the image that now runs is too old to read it
  cure: Set spec.cephVersion.image of the CephCluster back to the newest version that ran here. If no newer image ever ran here, the file is damaged.
  risky:
    loses: replacing a daemon erases its data, so first wait until the other mons have quorum and all PGs are active+clean without it
    advice: If the file is damaged, replace this daemon.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'rocksdb: Corruption: Unknown Footer version. Maybe this file was created with newer version of RocksDB?'
  source: https://github.com/facebook/rocksdb/blob/v7.9.2/table/format.cc
- id: ceph-memorized-layout-does-not-fit-current-one
  says: 'memorized layout doesn''t fit current one'
  in: [rook-ceph-osd]
  lasts: true
  means: this OSD was created with different disks for its database than those that are linked now (block.db, block.wal)
  cure: Compare the links in the directory of this OSD with bluefs_dedicated_db and bluefs_dedicated_wal in "ceph osd metadata". Bring back the disk that is missing, or remove the link that was added by hand; to give an OSD a database disk later, ceph-bluestore-tool bluefs-bdev-new-db is needed.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: 'bluefs maybe_verify_layout memorized layout doesn''t fit current one'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- id: ceph-osd-init-unable-open-meta-collection
  says: 'OSD:init: unable to open meta collection'
  in: [rook-ceph-osd]
  releases: 'ceph <20.0.0'
  lasts: true
  means: 'the database of this OSD lacks its first records, as happens when an older image opens an OSD that Ceph 20 wrote: Ceph 20 keeps its write-ahead log in a new format'
  cure: 'If Ceph 20 ever ran here, set spec.cephVersion.image of the CephCluster back to it at once. Stop the operator first if it keeps putting the old image on other OSDs: each one that starts with it loses its last writes. While PGs are inactive, leave the disk untouched and get help.'
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'if the operator goes on putting the old image on other OSDs'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'if Ceph 20 ever ran here, with that version'}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'then'}
  seen: 'osd.0 0 OSD:init: unable to open meta collection'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/os/bluestore/BlueFS.cc
- id: ceph-rocksdb-invalid-argument-error-parsing
  says: 'rocksdb: Invalid argument: Error parsing:: {option}'
  lasts: true
  means: 'the option {option} in the settings for the database of the OSD has a value that RocksDB does not know'
  cure: Remove {option} from bluestore_rocksdb_options and bluestore_rocksdb_options_annex, in spec.cephConfig of the CephCluster, in the ConfigMap rook-config-override or in "ceph config"; preferably remove both settings, as Ceph's own are tuned. Then delete the pod. The data is not touched.
  look: ['Setting bluestore_rocksdb_options', 'Setting bluestore_rocksdb_options_annex']
  possible_fields: ['CephCluster spec.cephConfig.*.bluestore_rocksdb_options', 'CephCluster spec.cephConfig.*.bluestore_rocksdb_options_annex', 'ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options', if: 'with the section in which it is set, mostly osd or global'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> bluestore_rocksdb_options_annex', if: 'and'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when they are corrected everywhere'}
  seen: 'rocksdb: Invalid argument: Error parsing:: compression'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- id: ceph-stop-unrecognized-op
  says: ': stop: unrecognized op {op}'
  in: [rook-ceph-osd]
  lasts: true
  means: the file system inside this OSD has an entry that the running image does not know, usually because a newer Ceph version wrote it
  cure: Set spec.cephVersion.image of the CephCluster back to the newest version that ever ran here, and let the pod start again. If it was always this one, the entry is damaged. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the OSD is damaged, replace it.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v<release>"}}}''', if: 'with the newest version that ran here'}
  seen: 'bluefs _replay 0x2000: stop: unrecognized op 12'
  source: https://github.com/ceph/ceph/blob/v16.2.15/src/os/bluestore/BlueFS.cc
- id: ceph-verify-sharding-unable-list-column-families
  says: 'verify_sharding unable to list column families'
  in: [rook-ceph-osd]
  lasts: true
  damaged: true
  means: 'the database of this OSD is damaged or gone from its disk'
  cure: See whether the right disk is under the OSD (size and serial number in "ceph osd metadata"), and whether its metadata disk is there. While PGs are inactive, leave the disk untouched and get help.
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: If the disks are right, replace the OSD.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: 'rocksdb: verify_sharding unable to list column families: Corruption: CURRENT file does not end with newline'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/kv/RocksDBStore.cc
- id: ceph-void-bluefs-super-decode-malformed-input
  says: 'void bluefs_super_t::decode({...}Malformed input'
  in: [rook-ceph-osd]
  lasts: true
  means: something else has overwritten the second block of the disk, where BlueFS keeps its superblock
  cure: 'Find out what writes to this disk: another operating system, a partition tool, a RAID controller, or a second cluster that uses it. Let Ceph recover its data onto the other OSDs. While PGs are inactive, leave the disk untouched and get help.'
  risky:
    loses: replacing or removing an OSD erases its replicas, so first wait until all PGs are active+clean without it and "ceph osd safe-to-destroy" agrees
    advice: Then replace the OSD.
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL,FSTYPE', on: '{node}'}
  seen: '  what():  void bluefs_super_t::decode(ceph::buffer::v15_2_0::list::const_iterator&) no longer understand old encoding version 2 < 78: Malformed input'
  source: https://github.com/rook/rook/issues/11761
