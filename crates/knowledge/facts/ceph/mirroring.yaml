messages:
- id: ceph-cannot-identify-monitors-contact-in-rbd-mirror
  says: 'cannot identify monitors to contact'
  in: ['rook-ceph-rbd-mirror', 'rbd-mirror']
  means: 'the mirror daemon read the peer before the address of its monitors was stored, and does not read it again'
  cure: Restart the mirror daemon. If it logs the same message again, the peer's Secret has no mon_host. Recreate the bootstrap Secret on the other cluster, and import it.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deploy -l app=rook-ceph-rbd-mirror'}
  seen: 'monclient: get_monmap_and_config cannot identify monitors to contact'
  source: https://github.com/RamenDR/ramen/issues/1332
- id: ceph-cannot-import-token-duplicate-site-name
  says: 'cannot import token for duplicate site name'
  lasts: true
  means: both clusters use the same site name, and a peer must have a different one
  cure: 'Give one of them another name with "rbd mirror pool peer bootstrap create --site-name", and import the new token.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer bootstrap create --site-name <site> {pool}', if: 'in one of the two clusters'}
  seen: 'librbd::api::Mirror: peer_bootstrap_import: cannot import token for duplicate site name'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: ceph-could-not-tell-whether-mirroring-enabled
  says: 'could not tell whether mirroring was enabled for {pool}'
  in: [rook-ceph-rbd-mirror]
  means: the address of this rbd-mirror pod is on Ceph's blocklist, usually left over from fencing its node
  cure: See whether the address of the node or pod is on the blocklist. Remove it only when the fencing is over and the node was rebooted, then restart the rbd-mirror pod.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'when the fencing is over and the node was rebooted'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist range rm <cidr>', if: 'for a whole range, when the fencing is over and all its nodes were rebooted', hazard: unfence}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-rbd-mirror', if: 'then'}
  seen: 'rbd::mirror::ClusterWatcher:0x55c7af185ef0 read_pool_peers: could not tell whether mirroring was enabled for replicapool : (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/ceph/ceph-csi/issues/6142
- id: ceph-error-accessing-remote-pool-2
  says: 'error accessing remote pool {pool}: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the other cluster has no pool named {pool}, and images are mirrored only between pools of the same name'
  cure: 'Create a CephBlockPool of the same name there, with mirroring enabled, and exchange the bootstrap tokens again.'
  seen: 'rbd::mirror::PoolReplayer: 0x5581 init: error accessing remote pool replicapool: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/PoolReplayer.cc
- id: ceph-error-connecting-remote-cluster
  says: 'error connecting to remote cluster:'
  in: [rook-ceph-fs-mirror]
  lasts: true
  means: the mirror of the filesystem cannot reach the monitors of the second cluster, or they reject its key
  cure: Open ports 3300 and 6789 (and 6800 to 7568 for its OSDs) to the second cluster. If a rotated key is the reason, create a new bootstrap token there and write it into the Secret of spec.mirroring.peers.
  look: ['CephFilesystem/{filesystem} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer-secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with a new token of the second cluster'}
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) init: error connecting to remote cluster: (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/cephfs_mirror/PeerReplayer.cc
- id: ceph-error-connecting-remote-peer
  says: 'error connecting to remote peer'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: the mirror cannot reach the monitors of the second cluster, or they reject its key
  cure: Open ports 3300 and 6789 and those of the OSDs (6800 to 7568) to the second cluster; its mons need addresses that are reachable from here. If the key was rotated there, exchange the bootstrap token again.
  risky:
    interrupts: Rook does not support a change of the network provider in a running cluster, and it can stop the cluster, so prefer a network that joins both
    advice: Host networking also gives the mons reachable addresses; choose it when a cluster is created.
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of the second cluster', if: 'if firewalld closes them'}
  seen: 'rbd::mirror::PoolReplayer: init_rados: error connecting to remote peer uuid: 3f1c cluster: site-b client: client.rbd-mirror-peer: (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/PoolReplayer.cc
- id: ceph-error-mounting-remote-filesystem
  says: 'error mounting remote filesystem={fs}'
  in: [rook-ceph-fs-mirror]
  lasts: true
  means: 'the second cluster has no running filesystem {fs}, or the mirror user may not mount it'
  cure: 'Bring an MDS of {fs} to the active state in the second cluster. Then compare the caps of the mirror user there with "ceph fs authorize": it needs rwps on the whole filesystem.'
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) init: error mounting remote filesystem=myfs'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/cephfs_mirror/PeerReplayer.cc
- id: ceph-failed-initialize-remote-pool-poller-2
  says: 'failed to initialize remote pool poller: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'mirroring is not enabled for this pool in the other cluster'
  cure: Set mirroring.enabled of the CephBlockPool there to true, with the same mode as here. The daemon retries automatically.
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n <namespace> patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"<mode>"}}}''', if: 'in the other cluster, with the same mode as here'}
  seen: 'rbd::mirror::PoolReplayer: 0x5581 init: failed to initialize remote pool poller: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/PoolReplayer.cc
- id: ceph-failed-locate-remote-start-snapshot
  says: 'failed to locate remote start snapshot'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: the snapshot from which mirroring of this image was to resume is gone in the other cluster, so the copy can no longer be continued
  cure: Make sure that the other cluster has the valid data and is primary. The image must then be copied again in full.
  risky:
    loses: a resync deletes the copy in the cluster where it runs, with all that was written only there, so save it with "rbd export" first
    advice: Then recreate the copy here with `rbd mirror image resync POOL/IMAGE` in the toolbox of this cluster.
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: 0x5581 scan_remote_mirror_snapshots: failed to locate remote start snapshot: snap_id=812'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- id: ceph-failed-open-local-parent-pool-2
  says: 'failed to open local parent pool {pool}: (2)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the image is a clone of one in pool {pool}, and this cluster has no such pool'
  cure: 'Mirror pool {pool} too: create it here under the same name and enable mirroring for it on both sides. Or, if its pool has room, flatten the image on the primary (rbd flatten), so that it needs no parent.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten <pool-of-the-clone>/<rbd image>', if: 'in the cluster with the primary image, if {pool} is not to be mirrored and there is room', hazard: irreversible}
  seen: 'rbd::mirror::image_replayer::CreateImageRequest: 0x5581 validate_parent: failed to open local parent pool golden-images: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/CreateImageRequest.cc
- id: ceph-failed-ping-remote-mirror-peer-1
  says: 'failed to ping remote mirror peer: (1)'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the user with which this cluster logs in at the other one may not write to the pool there'
  cure: 'Recreate the bootstrap token: it belongs to client.rbd-mirror-peer, which needs the capability "profile rbd-mirror-peer" for mon and "profile rbd" for osd. Check its caps in the toolbox of the other cluster.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.rbd-mirror-peer | grep caps', if: 'in the other cluster'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.rbd-mirror-peer mon ''profile rbd-mirror-peer'' osd ''profile rbd''', if: 'there, if they differ'}
  seen: 'rbd::mirror::RemotePoolPoller: 0x5581 handle_mirror_peer_ping: failed to ping remote mirror peer: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/RemotePoolPoller.cc
- id: ceph-failed-retrieve-mirror-peer-uuid-remote-pool
  says: 'failed to retrieve mirror peer uuid from remote pool'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the second cluster does not list this one as its peer, so snapshots cannot be copied from there'
  cure: 'Exchange the bootstrap tokens in both directions: write the token of each cluster into a Secret of the other, and name it in spec.mirroring.peers.secretNames of the CephBlockPool there.'
  possible_fields: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file> --from-literal=pool={pool}', if: 'in each cluster, with the token of the other in a file'}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: init: failed to retrieve mirror peer uuid from remote pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- id: ceph-fatal-runtime-error
  says: 'Fatal runtime error:'
  in: [rook-ceph-mgr]
  restart_cures: true
  means: 'the mgr module rbd_support lost its connection to the cluster and gave up: deleted RBD images keep their space, and no mirror snapshots are created'
  cure: Fail over to another mgr. Ceph 17.2.7, 18.2.1 and newer recover from that on their own in most cases.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  seen: '[rbd_support ERROR root] Fatal runtime error: [errno 108] RADOS connection was shutdown'
  source: https://github.com/ceph/ceph/pull/51454
- id: ceph-fsid-mismatch-between-bootstrap-token-remote-cluster
  says: 'FSID mismatch between bootstrap token and remote cluster'
  lasts: true
  means: the bootstrap token was created by a different cluster than the one at its addresses
  cure: Create a new token in the second cluster and write it into the Secret of spec.mirroring.peers of the CephFilesystem.
  look: ['CephFilesystem/{filesystem} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer-secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with a new token of the second cluster'}
  seen: 'Error EINVAL: FSID mismatch between bootstrap token and remote cluster'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: ceph-handler-client-blocklisted
  says: 'Handler: client blocklisted'
  in: [rook-ceph-mgr]
  weak: true
  means: the mgr was cut off by Ceph for a while, so its module rbd_support had to restart; until then deleted RBD images keep their space and no mirror snapshots are created
  cure: It recovers on its own. If "ceph rbd task list" still shows no progress, fail over to another mgr. See whether the mgr lacks CPU or memory if it happens often.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the tasks stand still'}
  seen: '[rbd_support ERROR root] TrashPurgeScheduleHandler: client blocklisted'
  source: https://github.com/ceph/ceph/pull/49742
- id: ceph-image-not-snapshot-mirror-mode
  says: 'image {image} is not in snapshot mirror mode'
  lasts: true
  means: 'image {image} is mirrored by its journal, so snapshots on a schedule do not apply to it'
  cure: 'Remove the schedule of this image: mirroring by journal needs none.'
  risky:
    loses: disabling the mirroring of an image deletes its copy in the other cluster, so make sure that the primary image is the one to keep
    advice: To mirror by snapshots instead, disable its mirroring and enable it again in snapshot mode. There is no second copy until it has been copied again.
  seen: 'Error EINVAL: image csi-vol-0a1b is not in snapshot mirror mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rbd_support/schedule.py
- id: ceph-image-watchers-not-removing
  says: 'image has watchers - not removing'
  means: 'a client still has the image open: a node that maps it, a mirror daemon, or one that died less than half a minute ago'
  cure: See with "rbd status" and the image which address it is, and whether that client still needs the image. Stop the pod that uses the volume there only if the image is meant to go, as the deletion then proceeds.
  risky:
    loses: the deletion then removes the image with its data, and a blocked client loses what it has not written, so make sure that the image is meant to go
    advice: If that node is dead for good, block its address with "ceph osd blocklist add", then repeat the deletion. A blocklist entry expires after one hour unless you give a time in seconds.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {pool}/<rbd image>', if: 'to see who has it open'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'only if that node is dead for good, with a time that outlasts the repair (else one hour)', hazard: stop-io}
  seen: 'librbd::image::PreRemoveRequest: 0x5581 check_image_watchers: image has watchers - not removing'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/PreRemoveRequest.cc
- id: ceph-images-mirroring-enabled
  says: 'images with mirroring enabled'
  lasts: true
  means: mirroring of the pool is to be switched off while individual images are still mirrored
  cure: List them with "rbd mirror pool status --verbose". If their copies are still needed, leave mirroring of the pool on.
  risky:
    loses: disabling the mirroring of an image deletes its copy in the other cluster, so make sure that the primary image is the one to keep
    advice: Otherwise delete their VolumeReplication objects, or disable each with "rbd mirror image disable"; the pool then follows.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'librbd::api::Mirror: mode_set: failed to disable mirror mode: there are still images with mirroring enabled'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: ceph-invalid-metadata-remote-snapshot
  says: 'has invalid metadata in remote snapshot'
  in: [rook-ceph-fs-mirror]
  means: the second cluster has snapshots of the mirrored directory that the mirror did not create, usually from a schedule of its own, so nothing more is copied
  cure: Remove spec.mirroring.snapshotSchedules for this path from the CephFilesystem of the second cluster. The mirror continues only when the snapshots named in the line are gone there.
  risky:
    loses: these snapshots exist only in the second cluster, so copy what is needed from them first
    advice: Delete them there; the mirror continues automatically.
  seen: 'cephfs::mirror::PeerReplayer(afc319ba) build_snap_map: snap_path=//.snap/scheduled-2026-01-04-09_00_00_UTC has invalid metadata in remote snapshot'
  source: https://github.com/rook/rook/issues/13510
- id: ceph-key-error-directory-count
  says: 'KeyError: ''directory_count'''
  releases: 'ceph <18.2.5'
  lasts: true
  means: the mgr module mirroring fails on a filesystem that has no mirrored directory yet; mirroring itself works
  cure: Add a directory to mirror to the filesystem, or upgrade Ceph to 18.2.7 or newer. Archive the crash reports afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror add {filesystem} <path>', if: 'with the directory that is to be mirrored'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph crash archive-all', if: 'after that', hazard: irreversible}
  seen: 'KeyError: ''directory_count'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-local-image-does-not-support-journaling
  says: 'local image does not support journaling'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'the image is mirrored by journal, but its copy has this feature switched off'
  cure: 'Mirror the pool by snapshots: spec.mirroring.mode image with snapshotSchedules in the CephBlockPool, which needs no journal. Or switch the feature on with "rbd feature enable POOL/IMAGE journaling".'
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n {ns} edit cephblockpool {pool}', if: 'to mirror by snapshots'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature enable {pool}/<rbd image> journaling', if: 'or, to keep the journal'}
  seen: 'rbd::mirror::image_replayer::journal::PrepareReplayRequest: local image does not support journaling'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/journal/PrepareReplayRequest.cc
- id: ceph-local-image-linked-unknown-peer
  says: 'local image linked to unknown peer'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: this copy of an image comes from a different mirror cluster than the one that is connected now
  cure: Find out which cluster this copy came from, and whether the image in the connected cluster is the right one. If it is, the image must be copied again in full.
  risky:
    loses: a resync deletes the copy in the cluster where it runs, with all that was written only there, so save it with "rbd export" first
    advice: Then recreate the copy here with `rbd mirror image resync POOL/IMAGE` in the toolbox of this cluster.
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: scan_local_mirror_snapshots: local image linked to unknown peer: 7d3f1c2b'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- id: ceph-mirror-peers-still-registered
  says: 'mirror peers still registered'
  lasts: true
  means: mirroring of the pool is to be switched off while another cluster is still registered as its peer
  cure: List the peer with "rbd mirror pool info". If the copies in that cluster are still needed, leave mirroring of the pool on.
  risky:
    loses: disabling the mirroring of an image deletes its copy in the other cluster, so make sure that the primary image is the one to keep
    advice: Otherwise disable mirroring of the images first. Then remove the peer with "rbd mirror pool peer remove", and remove spec.mirroring from the CephBlockPool.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer remove {pool} <uuid>', if: 'when no image is mirrored any more', hazard: lower-redundancy}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":null}}''', if: 'after that'}
  seen: 'librbd::api::Mirror: mode_set: mirror peers still registered'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: ceph-mirroring-enabled-file-system
  says: 'Mirroring is enabled on file system'
  lasts: true
  means: 'a filesystem that is mirrored can be neither renamed nor swapped'
  cure: In Rook, a filesystem has the name of its CephFilesystem, so do not rename it there. Set mirroring.enabled of the CephFilesystem to false only if the copy in the other cluster need not be updated any more.
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"mirroring":{"enabled":false}}}''', if: 'if mirroring can be stopped'}
  seen: 'Error EPERM: Mirroring is enabled on file system ''myfs''. Disable mirroring on the file system after ensuring it''s OK to do so, and then retry to rename.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/FSCommands.cc
- id: ceph-mirroring-enabled-one-more-children
  says: 'mirroring is enabled on one or more children'
  lasts: true
  means: 'mirroring of an image is to be switched off while clones of it are still mirrored'
  cure: Find the clones with "rbd children". To keep them mirrored, flatten them with "rbd flatten", if the pool has room.
  risky:
    loses: disabling the mirroring of an image deletes its copy in the other cluster, so make sure that the primary image is the one to keep
    advice: If their copies are not needed, disable mirroring of the clones instead.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {pool}/<rbd image>', if: 'to find the clones'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {pool}/<clone>', if: 'for each of them, if the pool has room', hazard: irreversible}
  seen: 'librbd::api::Mirror: image_disable: mirroring is enabled on one or more children'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: ceph-multiple-peers-not-currently-supported
  says: 'multiple peers are not currently supported'
  lasts: true
  means: 'the pool already has a peer, and Ceph mirrors a pool to one other cluster only'
  cure: Leave only the Secret of the peer that is in use in spec.mirroring.peers of the CephBlockPool. Remove a peer of a cluster that is gone with "rbd mirror pool peer remove".
  field: 'CephBlockPool/{pool} spec.mirroring.peers.secretNames'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer remove {pool} <uuid>', if: 'for the peer of a cluster that is gone', hazard: lower-redundancy}
  seen: 'librbd::api::Mirror: peer_bootstrap_import: multiple peers are not currently supported'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: ceph-not-mirror-image-mode
  says: 'is not in mirror image mode'
  lasts: true
  means: snapshots on a schedule work only where the mirroring mode is image, and this pool uses another mode
  cure: Set mirroring.mode of the CephBlockPool to image, or remove snapshotSchedules. In pool mode each image needs the journaling feature instead.
  look: ['CephBlockPool/{pool} spec.mirroring.mode']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'to mirror by snapshots'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"snapshotSchedules":null}}}''', if: 'or to stay with the journal'}
  seen: 'Error EINVAL: namespace  is not in mirror image mode'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/rbd_support/mirror_snapshot_schedule.py
- id: ceph-peer-mirrorred-cluster-id-fs
  says: 'peer mirrorred by: (cluster_id: {cluster_id}, fs_id: {fs_id})'
  lasts: true
  means: 'the filesystem of the second cluster is already the target of another mirror, of cluster {cluster_id}'
  cure: Find out whether cluster {cluster_id} still mirrors to this filesystem, or its copies there are needed. If so, use another filesystem as the target.
  risky:
    loses: the new mirror overwrites directories of the same path, which may be the last copy of that cluster, so copy them first
    advice: Otherwise remove the peer on the side that no longer mirrors. If that cluster does not exist any more, remove the attribute ceph.mirror.info from the root directory of the target filesystem (setfattr -x).
  seen: 'Error EEXIST: peer mirrorred by: (cluster_id: 8de7f4ab-2d7e-4f0e-a4d3-1b2c3d4e5f60, fs_id: 1)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: ceph-remote-image-does-not-contain-mirror-snapshots
  says: 'remote image does not contain mirror snapshots'
  lasts: true
  means: the image was never mirrored by snapshots at its source, so there is nothing yet to copy
  cure: Create a first snapshot on the cluster with the primary image, with "rbd mirror image snapshot", and set a schedule (spec.mirroring.snapshotSchedules of the CephBlockPool).
  look: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image snapshot {pool}/<rbd image>', if: 'in the cluster with the primary image'}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: 0x55f3e7d2cd00 scan_remote_mirror_snapshots: remote image does not contain mirror snapshots'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/image_replayer/snapshot/Replayer.cc
- id: ceph-should-absolute-path
  says: '{path} should be an absolute path'
  lasts: true
  means: '{path} does not begin with a slash'
  cure: 'Give the path from the root of the filesystem, such as /volumes/csi/NAME, as `ceph fs subvolume getpath` prints it for a volume.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name csi', if: 'for the path of a volume'}
  seen: 'Error EINVAL: volumes/csi should be an absolute path'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: ceph-split-brain-detected
  says: 'split-brain detected'
  in: [rook-ceph-rbd-mirror]
  lasts: true
  means: 'an image was written in both clusters after a failover, so the mirror does not know which copy is right'
  cure: Decide which cluster has the right data, and stop the applications that use the image in the other one. During a planned move the message can go away on its own.
  risky:
    loses: a resync deletes the copy in the cluster where it runs, with all that was written only there, so save it with "rbd export" first
    advice: In the cluster with the wrong data, demote the image ("rbd mirror image demote") and request a new copy ("rbd mirror image resync").
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image demote {pool}/<rbd image>', if: 'in the cluster with the wrong data', hazard: stop-io}
  seen: 'rbd::mirror::image_replayer::snapshot::Replayer: split-brain detected: failed to find matching non-primary snapshot in remote image'
  source: https://github.com/ceph/ceph-csi/issues/3209
- id: ceph-tracked-path
  says: '{path} is a {relation} of tracked path {other}'
  lasts: true
  means: '{other} is mirrored already, and of two nested directories only one can be'
  cure: Mirror either the outer directory or the inner ones. Remove {other} first with `ceph fs snapshot mirror remove`, if you want {path} instead.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror remove {filesystem} {other}', if: 'if you want {path} instead', hazard: lower-redundancy}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror add {filesystem} {path}', if: 'after that'}
  seen: 'Error EINVAL: /volumes/csi/csi-vol-0a1b is a subtree of tracked path /volumes/csi'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/dir_map/policy.py
- id: ceph-unable-access-remote-pool
  says: 'unable to access remote pool'
  lasts: true
  means: 'the other cluster has no pool of this name, and images are mirrored only between pools of the same name'
  cure: 'Create a CephBlockPool of the same name there, with mirroring enabled, and exchange the bootstrap tokens again.'
  seen: 'Callouts: unable to access remote pool'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/PoolReplayer.cc
- id: ceph-unable-connect-remote-cluster
  says: 'unable to connect to remote cluster'
  lasts: true
  means: the mirroring daemon cannot reach the monitors of the other cluster, or is rejected there
  cure: 'Let the pods reach ports 3300 and 6789 of the monitors in that cluster: Service addresses are only known inside their own cluster, so they need a network that joins both. The log of the pod rook-ceph-rbd-mirror shows whether it is cut off or rejected.'
  risky:
    interrupts: Rook does not support a change of the network provider in a running cluster, and it can stop the cluster, so prefer a network that joins both
    advice: Host networking also gives the mons reachable addresses; choose it when a cluster is created.
  look: ['CephCluster spec.network.provider', 'Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'Callouts: unable to connect to remote cluster'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd_mirror/PoolReplayer.cc
