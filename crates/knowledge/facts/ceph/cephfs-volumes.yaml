messages:
- id: ceph-asynchronous-purge-subvolume-progress
  says: 'asynchronous purge of subvolume in progress'
  means: 'a CephFS volume of the same name was just deleted, and Ceph is still clearing its files'
  cure: 'Wait: the request is retried automatically and succeeds when the old files are gone. With millions of files that takes hours; make sure that an active MDS and all PGs are healthy.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'Error EAGAIN: asynchronous purge of subvolume in progress'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py
- id: ceph-ca-not-resize-subvolume-group-new-size
  says: 'Can''t resize the subvolume group. The new size ''{size}'' would be lesser than the current used size ''{used}'''
  lasts: true
  means: 'the volumes of this subvolume group hold {used} bytes already, more than its quota {size} allows'
  cure: 'Raise spec.quota of the CephFilesystemSubVolumeGroup well above what is used: at the quota, writes to all of its volumes fail.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":"<size>"}}''', if: 'with well more than {used} bytes, so that its volumes can grow'}
  seen: 'failed to resize subvolume group "csi" in filesystem "myfs". . Error EINVAL: Can''t resize the subvolume group. The new size ''1073741824'' would be lesser than the current used size ''5368709120'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/group.py
- id: ceph-ca-not-resize-subvolume-new-size-would
  says: 'Can''t resize the subvolume. The new size ''{size}'' would be lesser than the current used size ''{used}'''
  lasts: true
  means: '{used} bytes are already in the CephFS volume, more than the requested {size}'
  cure: 'Request a larger volume in the PVC. This also happens with a clone of a volume that was a little over its size: make the new PVC larger than its source.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'for a bound PVC, with more than {used} bytes'}
  seen: 'rados: ret=-22, Invalid argument: "Can''t resize the subvolume. The new size ''1073741824'' would be lesser than the current used size ''1183744000''"'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_base.py
- id: ceph-invalid-pool-layout-must-valid-data
  says: 'Invalid pool layout ''{pool}''. It must be a valid data pool'
  lasts: true
  means: pool {pool} is not a data pool of this filesystem
  cure: 'Write the full name of a data pool into dataPoolName of the CephFilesystemSubVolumeGroup, as `ceph fs ls` shows it: usually the name of the CephFilesystem, a dash, and the name of the pool.'
  possible_fields: ['Object spec.dataPoolName']
  seen: 'failed to create subvolume group "csi" in filesystem "myfs". . Error EINVAL: Invalid pool layout ''data0''. It must be a valid data pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/group.py
- id: ceph-invalid-schedule-specified
  says: 'invalid schedule specified - '
  lasts: true
  means: the interval of a snapshot schedule of the CephFilesystem is not one that Ceph can parse
  cure: 'Write one number and one letter under mirroring.snapshotSchedules, as in 24h. The error lists the letters that this Ceph version accepts, and their case matters: h for hours, d for days, w for weeks.'
  field: 'CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules'
  seen: 'failed to add snapshot schedule every "24hours" to ceph filesystem "myfs" on path "/". . Error ENOENT: invalid schedule specified - period should be non-zero positive value and multiplier should be one of h,d,w,M,y e.g. 1h or 4d etc.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/snap_schedule/fs/schedule.py
- id: ceph-minute-repeats-disabled-skipping-snapshot-path
  says: 'Minute repeats disabled, skipping snapshot on path {path}'
  in: [rook-ceph-mgr]
  lasts: true
  means: a snapshot schedule for {path} has an interval in minutes, which Ceph runs only if explicitly allowed
  cure: 'Use hours (1h) in the schedule, or allow minutes; many snapshots slow the MDS down.'
  run:
  - {changes: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'to use hours in spec.mirroring.snapshotSchedules'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/snap_schedule/allow_m_granularity true', if: 'or to allow minutes'}
  seen: 'Minute repeats disabled, skipping snapshot on path /volumes/csi'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/snap_schedule/fs/schedule_client.py
- id: ceph-mount-path-missing-subvolume
  says: 'mount path missing for subvolume'
  lasts: true
  means: the directory with the data of this CephFS volume is gone, while Ceph still lists the volume; someone moved or deleted it by hand
  cure: Look for the directory under /volumes in the file system and in its .snap directories, and move it back to the path that .meta names. Do not delete the PVC before that.
  seen: 'Error ENOENT: mount path missing for subvolume ''csi-vol-0a1b2c3d'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v1.py
- id: ceph-not-ready-operation
  says: 'is not ready for operation'
  means: this CephFS volume is a clone that is still in progress, or that has failed
  cure: 'Check its progress with `ceph fs clone status`. While it says pending or in-progress, wait. If it says failed, the reason is shown next to it: fix that, then delete and recreate the new PVC, which is Pending and was never bound. Keep the source.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> --group_name csi', if: 'with the subvolume that the line names'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "subvolume "csi-vol-0a1b" is not ready for operation "getpath""'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py
- id: ceph-reached-exception-limit-bailing-out
  says: 'reached exception limit, bailing out'
  restart_cures: true
  means: 'the mgr module volumes failed too often and gave up: clones stay pending and deleted CephFS volumes keep their space'
  cure: Bring the CephFS to the active state first. Then fail over to another mgr; clones and removals resume.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'when the filesystem is active'}
  seen: '[volumes ERROR volumes.fs.async_job] thread [cloner.0] reached exception limit, bailing out...'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/async_job.py
- id: ceph-section-global-does-not-exist
  says: 'section ''GLOBAL'' does not exist'
  lasts: true
  means: the file .meta of this CephFS volume is empty, as happens when the file system was full or the mgr exited while writing it
  cure: The data is not touched. Free space if the pool is full. Then mount the file system, copy the directory of the volume, and write the file again, modeled on the .meta of another volume with its own path.
  risky:
    loses: deleting a bound PVC deletes its files, so check first that the volume is empty
    advice: If the volume is new and unused, you can delete its PVC and recreate it instead.
  seen: 'Error ENOENT: section ''GLOBAL'' does not exist'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/versions/metadata_manager.py
- id: ceph-subvolume-group-contains-retained-snapshots
  says: 'subvolume group {group} contains subvolume(s) or retained snapshots'
  means: the subvolume group {group} is to be deleted, and volumes or snapshots of deleted volumes are still in it
  cure: List them with "ceph fs subvolume ls" for this group, and with "ceph fs subvolume snapshot ls" for each. Keep the group while any of them is needed.
  risky:
    loses: deleting a PVC or VolumeSnapshot deletes its files, so copy what is needed first
    advice: If nobody needs them, delete the PVCs and VolumeSnapshots that use them; the group is then deleted automatically.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name {group}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume snapshot ls {filesystem} <subvolume> --group_name {group}', if: 'for each of them'}
  seen: 'Error ENOTEMPTY: subvolume group csi contains subvolume(s) or retained snapshots of deleted subvolume(s)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/operations/group.py
- id: ceph-subvolume-group-snapshots-not-supported
  says: 'subvolume group snapshots are not supported'
  lasts: true
  means: 'Ceph takes snapshots of single CephFS volumes, and no longer of a whole group'
  cure: 'Take one of each volume, with a VolumeSnapshot or `ceph fs subvolume snapshot create`.'
  seen: 'Error ENOSYS: subvolume group snapshots are not supported'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/volumes/fs/volume.py
