messages:
- id: rook-add-rbd-mirror-peer-token-pool-signal
  says: 'failed to add rbd-mirror peer token for pool "{pool}"{...}signal: interrupt'
  lasts: true
  means: this cluster cannot reach the mons of the other one, whose addresses are in the token, so pool {pool} gets no peer
  cure: Decode the token and try its mon_host addresses from the pod of the operator, ports 3300 and 6789. All OSDs must be reachable, too. Addresses of a pod network reach only their own cluster, unless the networks of both are joined (Submariner).
  risky:
    interrupts: changing the network provider of a running cluster will likely leave it unusable, so choose it when the cluster is created
    advice: A new cluster can use the host network or Multus, so that its peer reaches it.
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {reads: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- curl -sS -m 5 telnet://<address>:3300', if: 'with an address from the token, which must answer with ceph v2'}
  seen: 'failed to import bootstrap peer token: failed to add rbd-mirror peer token for pool "replicapool". : signal: interrupt'
  source: https://github.com/rook/rook/issues/15899
- id: rook-cannot-import-token-local-cluster
  says: 'cannot import token for local cluster'
  lasts: true
  means: 'the bootstrap token in the Secret is that of this cluster itself, not of the other one'
  cure: Get the token from the Secret that status.info.rbdMirrorBootstrapPeerSecretName of the pool on the OTHER cluster names, and put it here under the key token.
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with the present token of the other cluster'}
  seen: 'librbd::api::Mirror: peer_bootstrap_import: cannot import token for local cluster'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: rook-cephfs-mirror-peer-token-filesystem-add
  says: 'cephfs-mirror peer token for filesystem "{fs}"{...}failed to add peer'
  weak: true
  means: the mgr cannot reach the monitors of the second cluster, or they reject the key in the bootstrap token
  cure: Open the ports 3300 and 6789 of the monitors there, and 6800 to 7568 for MDS and OSDs, to the nodes of this cluster. Monitors in the pod network of the other cluster cannot be reached from outside. If the key was rotated, import the new token.
  risky:
    interrupts: changing the network provider of a running cluster will likely leave it unusable, so choose it when the cluster is created
    advice: A new cluster can use the host network or Multus, so that its peer reaches it.
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: failed to add peer: exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-cephfs-mirror-peer-token-filesystem-already-active
  says: 'cephfs-mirror peer token for filesystem "{fs}"{...}already an active peer'
  lasts: true
  means: the filesystem in the second cluster is marked by another source that mirrors to it
  cure: Find out which source mirrors to that filesystem, and whether its copy there is still needed. If so, mirror to another filesystem.
  risky:
    loses: the source overwrites the mirrored directories of the target, so copy what only the target has first
    advice: Otherwise remove the peer on the former source, with "ceph fs snapshot mirror peer_remove". If that cluster does not exist any more, remove the attribute ceph.mirror.info from the root directory of the target filesystem (setfattr -x).
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror peer_remove <filesystem> <uuid>', if: 'on the side that mirrors no longer', hazard: lower-redundancy}
  - {destroys: 'setfattr -x ceph.mirror.info <mount point>', on: 'a host that mounts the filesystem', if: 'only if that cluster is gone and its copy is not needed, where the root of the target filesystem is mounted'}
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EEXIST: already an active peer: exit status 17'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-cephfs-mirror-peer-token-filesystem-not-mirrored
  says: 'cephfs-mirror peer token for filesystem "{fs}"{...}filesystem {again} is not mirrored'
  weak: true
  means: 'the mgr module mirroring does not know yet that {fs} is mirrored'
  cure: 'Wait a minute: the operator tries again. If the message persists, restart the active mgr, so that its module rereads the list of filesystems.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the message stays'}
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: filesystem media is not mirrored: exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-cephfs-mirror-peer-token-filesystem-parse
  says: 'cephfs-mirror peer token for filesystem "{fs}"{...}failed to parse token'
  lasts: true
  means: the value token in the Secret of spec.mirroring.peers is not a bootstrap token of a Ceph filesystem
  cure: 'Read the token again in the second cluster: it is in the Secret that status.info.fsMirrorBootstrapPeerSecretName of its CephFilesystem names. Write all of it into the Secret here, without a trailing newline.'
  look: ['CephFilesystem/{fs} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with the token of the second cluster'}
  seen: 'failed to import cephfs-mirror peer token for filesystem "media". Error EINVAL: failed to parse token: exit status 22'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-disabled-block-pool-cannot-enable-mirroring
  says:
  - 'is disabled for block pool "{pool}", cannot enable mirroring for radosnamespace'
  - 'mirroring is disabled for block pool "{pool}"'
  means: a CephBlockPoolRadosNamespace wants mirroring, but its pool {pool} has it off
  cure: Set spec.mirroring.enabled of the CephBlockPool {pool} to true.
  look: ['CephBlockPool/{pool} spec.mirroring']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true}}}''', if: 'if the pool has a mirroring mode'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if it has none'}
  seen:
  - 'mirroring is disabled for block pool "replicapool", cannot enable mirroring for radosnamespace "ns-a"'
  - 'mirroring is disabled for block pool "replicapool", cannot enable mirroring for radosnamespace "replicapool/team-a"'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/radosnamespace/controller.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/radosnamespace/controller.go
- id: rook-does-not-support-mirroring-mode-minimum-ceph
  says: does not support mirroring mode {mode}, minimum ceph version required is
  lasts: true
  means: the mirroring mode {mode} needs a newer Ceph version than the one running
  cure: Set spec.mirroring.mode of the CephBlockPool to image, or upgrade Ceph first to the version that the message names.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'unless Ceph is upgraded first'}
  seen: ceph version "19.2.3-0 squid" does not support mirroring mode init-only, minimum ceph version required is "20.2.0-0 tentacle"
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mirror.go
- id: rook-does-not-support-mirroring-rados-namespace-remote
  says: 'does not support mirroring in rados namespace "{namespace}" with --remote-namespace flag'
  lasts: true
  means: the rados namespace {namespace} is set to mirror to one with a different name, which Ceph can do only since version 20
  cure: Upgrade both clusters to Ceph 20. Before that Rook mirrors no rados namespace, even without remoteNamespace.
  run:
  - {reads: 'kubectl rookdoctor diagnose'}
  seen: 'ceph version "19.2.3-0 squid" does not support mirroring in rados namespace "replicapool/tenant-a" with --remote-namespace flag, supported version are v20 and above.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mirror.go
- id: rook-failed-create-temporary-token-file-pool
  says: 'failed to create temporary token file for pool "{pool}"'
  releases: 'rook <1.20.4'
  lasts: true
  means: this Rook version writes the token of the mirroring peer to /tmp, and the operator's /tmp is not writable
  cure: Mount an emptyDir at /tmp in the Deployment rook-ceph-operator, or make its root filesystem writable. Since Rook 1.20.4 it is enough to set TMPDIR to a writable directory.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch deployment rook-ceph-operator --type strategic -p ''{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{}}],"containers":[{"name":"rook-ceph-operator","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}]}]}}}}'''}
  seen: 'failed to import bootstrap peer token: failed to create temporary token file for pool "mirroredpool": open /tmp/rbd-mirror-token-123: read-only file system'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/mirror.go
- id: rook-failed-decode-bootstrap-peer-token
  says: 'failed to decode bootstrap peer token'
  lasts: true
  means: the token in the Secret of the mirroring peer is corrupt, or was base64-encoded once too often
  cure: Get the token from the Secret in the peer cluster again and decode it once; what remains begins with eyJ. Create the Secret here from it with kubectl create secret generic --from-literal, which encodes it again automatically.
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with the token of the peer, which begins with eyJ'}
  seen: 'failed to get peer pool ID mappings for the pool "mirroredpool": failed to decode bootstrap peer token: illegal base64 data at input byte 4'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- id: rook-failed-disable-mirroring-pool-exit-status-16
  says: 'failed to disable mirroring for pool "{pool}"{...}exit status 16'
  lasts: true
  means: 'another cluster is still a mirror peer of the pool {pool}: its mirror daemon registers itself again'
  cure: Check whether mirroring of {pool} is really meant to end, and which cluster has the primary images. If it is to go on, set spec.mirroring.enabled back to true.
  risky:
    loses: turning mirroring off for an image deletes its copy on the secondary cluster, so make sure that the primary one is intact and backed up
    advice: To end it, switch off mirroring of {pool} on the other cluster first, or stop its CephRBDMirror. Then remove the peers that are left here; the operator continues automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool peer remove {pool} <uuid>', if: 'when the other cluster mirrors no more, for each peer that is left', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool info {pool}'}
  seen: 'failed to disable mirroring for pool "replicapool". : exit status 16'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/api/Mirror.cc
- id: rook-failed-enable-mirroring-type-pool
  says: 'failed to enable mirroring type "{mode}" for pool "{pool}"'
  if: ['Object spec.erasureCoded.dataChunks > 0']
  means: 'the pool {pool} is erasure coded, and Ceph mirrors only replicated pools'
  cure: 'Remove spec.mirroring from the CephBlockPool {pool}. Images that only keep their data there are mirrored with the replicated pool in which they are listed. Rook 1.19.3 and later ignore the setting.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":null}}'''}
  seen: 'failed to enable mirroring type "image" for pool "ec-data". rbd: mirror mode set failed: (95) Operation not supported: exit status 95'
  source: https://github.com/rook/rook/commit/9f932d477
- id: rook-failed-fetch-kubernetes-secret-bootstrap-peer
  says: 'failed to fetch kubernetes secret "{secret}" bootstrap peer'
  lasts: true
  means: 'the pool names the Secret {secret} as its mirroring peer, and there is none in the namespace of the cluster'
  cure: Create the Secret {secret} in the namespace {ns} with the keys token and pool, from the bootstrap Secret of the peer cluster; or remove the name from spec.mirroring.peers.secretNames.
  run:
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=token=<file> --from-literal=pool=<pool>', if: 'with the token of the peer in a file'}
  seen: 'failed to add ceph rbd mirror peer: failed to fetch kubernetes secret "rbd-primary-site-secret" bootstrap peer: secrets "rbd-primary-site-secret" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/peers.go
- id: rook-failed-get-pool-details-peer-cluster
  says: 'failed to get pool details from peer cluster "{peer}"'
  lasts: true
  means: the peer cluster has no pool of the same name, or its monitors are unreachable from here
  cure: 'Mirroring joins pools of the same name only. Create the pool with this name in the peer cluster {peer} too. If it exists there, open ports 3300 and 6789 of the peer''s monitors to the operator of this cluster.'
  seen: 'failed to get peer pool ID mappings for the pool "mirroredpool": failed to get pool details from peer cluster "rook-ceph": exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Block-Storage-RBD/rbd-mirroring.md
- id: rook-failed-lookup-data-secret-field-empty
  says: 'failed to lookup ''data'' secret field (empty)'
  lasts: true
  means: 'the Secret with the token of the second cluster is empty, so no mirror can be set up'
  cure: 'Copy token and pool from the bootstrap Secret of the other cluster into it; the status of the CephBlockPool or CephFilesystem there names that Secret.'
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>","pool":"<pool>"}}''', if: 'with the token of the other cluster'}
  seen: 'failed to validate rbd-mirror bootstrap peer secret "site-b" data: failed to lookup ''data'' secret field (empty)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/mirror_peer.go
- id: rook-failed-lookup-key-secret-bootstrap-peer
  says: failed to lookup "{key}" key in secret bootstrap peer
  lasts: true
  means: the Secret with the token of the other cluster lacks the key {key}
  cure: 'Get the token from the other cluster: the status of its pool or filesystem names the Secret that holds it. Create the Secret here with the keys pool and token, and name it in spec.mirroring.peers.secretNames.'
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>","pool":"<pool>"}}''', if: 'with the token of the other cluster'}
  seen: failed to lookup "token" key in secret bootstrap peer (missing or empty)
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/mirror_peer.go
- id: rook-fetch-kubernetes-secret-fs-mirror-bootstrap-peer
  says: 'failed to fetch kubernetes secret "{secret}" fs-mirror bootstrap peer'
  lasts: true
  means: 'the filesystem names the Secret {secret} as its mirroring peer, and there is none in the namespace of the cluster'
  cure: Create the Secret {secret} in the namespace {ns} with the token of the peer cluster under the key token; or remove the name from spec.mirroring.peers.secretNames of the CephFilesystem.
  run:
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=token=<file>', if: 'with the token of the peer in a file'}
  seen: 'failed to create cephfs-mirror bootstrap peer for filesystem "myfs".: failed to fetch kubernetes secret "fs-peer" fs-mirror bootstrap peer: secrets "fs-peer" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/file/controller.go
- id: rook-file-system-active-peer
  says: 'file system is an active peer for file system: {remote}'
  lasts: true
  means: 'the filesystem {remote} of the second cluster already mirrors to this one, and CephFS mirrors in one direction only'
  cure: 'Decide which side is the source: the one with the current data. On the other side remove spec.mirroring.peers from the CephFilesystem.'
  risky:
    loses: the source overwrites the mirrored directories of the target, so copy what only the target has first
    advice: To reverse the direction, also remove the peer on the former source with "ceph fs snapshot mirror peer_remove".
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"mirroring":{"peers":null}}}''', if: 'on the side that is not the source'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror peer_remove {filesystem} <uuid>', if: 'then, there', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snapshot mirror peer_list {filesystem}'}
  seen: 'Error EINVAL: file system is an active peer for file system: media'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-invalid-interval
  says: 'Invalid interval ({interval})'
  lasts: true
  means: the schedule for mirror snapshots says {interval}, and Ceph accepts only whole numbers of minutes, hours or days
  cure: 'Write the interval as 30m, 12h or 1d under spec.mirroring.snapshotSchedules of the pool.'
  possible_fields: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules', 'CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules']
  seen: 'failed to enable snapshot scheduling for pool "mirroredpool": Error EINVAL: Invalid interval (1w)'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- id: rook-manually-disable-mirroring-each-image
  says: 'Please manually disable mirroring for each image'
  lasts: true
  means: mirroring is to be turned off for a pool or rados namespace in which individual images are still mirrored
  cure: Check which images are still mirrored, and which cluster has the primary ones. If mirroring is to go on, turn it on again for the pool or rados namespace.
  risky:
    loses: turning mirroring off for an image deletes its copy on the secondary cluster, so make sure that the primary one is intact and backed up
    advice: To end it, turn it off for each image on the primary side ("rbd mirror image disable POOL/IMAGE"), or delete the VolumeReplications that turned it on. Rook then turns it off for the pool.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image disable {pool}/<rbd image>', if: 'on the primary side, for each image that shall mirror no more', hazard: lower-redundancy}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status --verbose {pool}'}
  seen: 'there are images in the pool "replicapool". Please manually disable mirroring for each image'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-mirror-checker-check-mirroring-health
  says: 'mirrorChecker).CheckMirroringHealth('
  releases: 'rook <1.16.8'
  lasts: true
  means: Ceph returned no mirroring status for a moment, such as while OSDs restart, and this Rook version crashes on that
  cure: 'Upgrade Rook to 1.16.8, 1.17.5 or later. Until then set spec.statusCheck.mirror.disabled of the mirrored CephBlockPools to true: the mirroring itself continues, only its status is no longer read. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.8', if: 'on Rook 1.16, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"statusCheck":{"mirror":{"disabled":true}}}}''', if: 'until the upgrade, for each mirrored pool'}
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*mirrorChecker).CheckMirroringHealth(0xc002802e40)'
  source: https://github.com/rook/rook/pull/15677
- id: rook-mirror-checker-check-mirroring-health-before-1-17-5
  says: 'mirrorChecker).CheckMirroringHealth('
  releases: 'rook >=1.17.0, rook <1.17.5'
  lasts: true
  means: Ceph returned no mirroring status for a moment, such as while OSDs restart, and this Rook version crashes on that
  cure: 'Upgrade Rook to 1.17.5 or later. Until then set spec.statusCheck.mirror.disabled of the mirrored CephBlockPools to true: the mirroring itself continues, only its status is no longer read. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.5', if: 'on Rook 1.17, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephblockpool <pool> --type merge -p ''{"spec":{"statusCheck":{"mirror":{"disabled":true}}}}''', if: 'until the upgrade, for each mirrored pool'}
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*mirrorChecker).CheckMirroringHealth(0xc002802e40)'
  source: https://github.com/rook/rook/pull/15677
- id: rook-mirroring-must-disabled-all-radosnamespaces-pool
  says: 'mirroring must be disabled in all radosnamespaces in the pool'
  means: mirroring was turned off for the pool while one of its CephBlockPoolRadosNamespaces still mirrors
  cure: Check whether the rados namespaces of this pool still need their mirror. If so, turn mirroring of the pool on again.
  risky:
    loses: turning mirroring off for an image deletes its copy on the secondary cluster, so make sure that the primary one is intact and backed up
    advice: To end it, remove spec.mirroring from the CephBlockPoolRadosNamespaces of this pool first, then from the pool.
  run:
  - {destroys: 'kubectl -n {ns} patch cephblockpoolradosnamespace <name> --type merge -p ''{"spec":{"mirroring":null}}''', if: 'for each rados namespace of the pool that shall mirror no more'}
  seen: 'mirroring must be disabled in all radosnamespaces in the pool before disabling mirroring in the pool'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/controller.go
- id: rook-mirroring-must-enabled-configure-snapshot-scheduling
  says: 'mirroring must be enabled to configure snapshot scheduling'
  lasts: true
  means: the pool has snapshotSchedules, but its mirroring is off, so no snapshots are created
  cure: 'Set spec.mirroring.enabled of the CephBlockPool to true, with mode image, or remove snapshotSchedules.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if the pool shall mirror'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"snapshotSchedules":null}}}''', if: 'otherwise'}
  seen: 'mirroring must be enabled to configure snapshot scheduling'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-rbd-error-opening-tmp-mirror-token
  says: 'rbd: error opening /tmp/rbd-mirror-token-{file}'
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook <1.18'
  means: 'with Multus Rook before 1.18 writes the token of the peer in the operator''s pod and reads it in another one'
  cure: 'Upgrade Rook to 1.18 or later. Until then import the peer by hand in the toolbox: write the token of the peer''s Secret to a file and run "rbd mirror pool peer bootstrap import". The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- rbd mirror pool peer bootstrap import --direction rx-tx {pool} - < <file>', if: 'until the upgrade, with the token of the peer in a file'}
  seen: 'rbd: error opening /tmp/rbd-mirror-token-replicapool2653082916'
  source: https://github.com/rook/rook/pull/16096
- id: rook-rbd-failed-import-peer-bootstrap-token
  says: 'rbd: failed to import peer bootstrap token'
  weak: true
  means: the other cluster cannot be added as a mirror, usually because it has no pool of the same name or the token is no longer valid
  cure: Create a pool of the same name in the cluster that lacks it, and turn on mirroring in both. If they match, copy the token from the other cluster again, as it changes when keys are rotated there.
  look: ['CephBlockPool/{pool} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'with the present token of the other cluster'}
  seen: 'failed to add rbd-mirror peer token for pool "replicapool". rbd: failed to import peer bootstrap token: exit status 22'
  source: https://github.com/ceph/ceph/pull/63841
- id: rook-rbd-mirror-count-must-least-one
  says: 'rbd-mirror count must be at least one'
  lasts: true
  means: 'spec.count of the CephRBDMirror is 0, so nothing would copy the images'
  cure: Set spec.count of the CephRBDMirror to 1.
  run:
  - {changes: 'kubectl -n {ns} patch cephrbdmirror <name> --type merge -p ''{"spec":{"count":1}}''', if: 'with the name of the CephRBDMirror'}
  seen: 'invalid rbd-mirror CR "my-rbd-mirror" spec: rbd-mirror count must be at least one'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/rbd/config.go
- id: rook-rbd-mirroring-not-enabled-remote-peer
  says: 'rbd: mirroring is not enabled on remote peer'
  lasts: true
  means: 'the pool of the same name on the other cluster does not exist or has no mirroring'
  cure: Turn on spec.mirroring in the CephBlockPool of the same name on the other cluster; RBD mirrors only between pools of the same name. The operator then adds the peer automatically.
  run:
  - {changes: 'kubectl --context <other cluster> -n <namespace> patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'against the other cluster, if the pool exists there without a mode'}
  seen: 'rbd: mirroring is not enabled on remote peer'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/tools/rbd/action/MirrorPool.cc
- id: rook-schedule-interval-cannot-empty-if-start-time
  says: 'schedule interval cannot be empty if start time is specified'
  means: an entry of mirroring.snapshotSchedules has startTime but no interval
  cure: Add an interval such as 24h to that entry.
  possible_fields: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules', 'CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules']
  seen: 'invalid pool CR "replicapool" spec: schedule interval cannot be empty if start time is specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-skipping-rbd-mirror-reconcile-daemons-labeled
  says: 'skipping RBD mirror reconcile since RBD mirror daemons are labeled with'
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of the RBD mirror, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-rbd-mirror ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | ceph-rbd-mirror-controller: skipping RBD mirror reconcile since RBD mirror daemons are labeled with ceph.rook.io/do-not-reconcile: [a]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/rbd/mirror.go
- id: rook-snapshot-schedule-retention-already-exists-no-found
  says: 'snapshot schedule retention {...}already exists{...}No schedule found for {path}'
  lasts: true
  means: 'spec.mirroring.snapshotRetention of the CephFilesystem names the path {path}, which has no snapshot schedule'
  cure: 'Check which scheduled snapshots are still needed: once the retention works, Ceph deletes all that it does not keep.'
  risky:
    loses: Ceph deletes the snapshots that no retention keeps any more, so copy what is needed first
    advice: Then give both lists, snapshotSchedules and snapshotRetention, the same path.
  look:
  - 'CephFilesystem/{filesystem} spec.mirroring.snapshotRetention'
  - 'CephFilesystem/{filesystem} spec.mirroring.snapshotSchedules'
  run:
  - {destroys: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if no snapshot is needed that the retention does not keep'}
  seen: 'snapshot schedule retention 24h already exists for filesystem "media" on path "/volumes". . Error ENOENT: No schedule found for /volumes'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem_mirror.go
- id: rook-snapshot-schedule-retention-already-exists-present
  says: 'snapshot schedule retention {...}already exists{...}is already present with value'
  weak: true
  means: 'the schedule already has a number of snapshots to keep for this unit; Rook does not replace it, so a changed duration in snapshotRetention has no effect'
  cure: Nothing to do if the number was not changed. Otherwise check which snapshots the new retention would no longer keep.
  risky:
    loses: Ceph deletes the snapshots that no retention keeps any more, so copy what is needed first
    advice: Remove the old number with "ceph fs snap-schedule retention remove"; the operator then sets the new one.
  look: ['CephFilesystem/{filesystem} spec.mirroring.snapshotRetention']
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule retention remove <path> <old duration> --fs {filesystem}', if: 'if the number was changed, with the old duration such as 24h'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule status / --fs {filesystem}'}
  seen: 'snapshot schedule retention 48h already exists for filesystem "media" on path "/". . Error ENOENT: Retention for h is already present with value24. Please remove first'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem_mirror.go
- id: rook-snapshot-schedule-retention-already-exists-spec
  says: 'snapshot schedule retention {...}already exists{...}Retention spec {...}is invalid'
  lasts: true
  means: Ceph does not understand the duration in spec.mirroring.snapshotRetention of the CephFilesystem, so no old snapshot is ever deleted; the message "already exists" is misleading
  cure: 'Check which scheduled snapshots are still needed: once the retention works, Ceph deletes all that it does not keep.'
  risky:
    loses: Ceph deletes the snapshots that no retention keeps any more, so copy what is needed first
    advice: Then write the duration as a number directly followed by its unit, such as 24h or 7d, without a space. Compare the result with "ceph fs snap-schedule status".
  look: ['CephFilesystem/{filesystem} spec.mirroring.snapshotRetention']
  run:
  - {destroys: 'kubectl -n {ns} edit cephfilesystem {filesystem}', if: 'if no snapshot is needed that the retention does not keep'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs snap-schedule status / --fs {filesystem}'}
  seen: 'snapshot schedule retention h 24 already exists for filesystem "media" on path "/". . Error ENOENT: Retention spec h 24 is invalid'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/filesystem_mirror.go
- id: rook-source-destination-cluster-fsid-file-system-name
  says: 'Source and destination cluster fsid and file-system name can''t be the same'
  lasts: true
  means: the bootstrap token of the mirror is that of this same filesystem, not that of the second cluster
  cure: Only on the cluster with the current data, put the token of the CephFilesystem in the second cluster into the Secret of spec.mirroring.peers. CephFS mirrors in one direction, and overwrites the mirrored directories of the target.
  look: ['CephFilesystem/{filesystem} spec.mirroring.peers.secretNames']
  run:
  - {changes: 'kubectl -n {ns} patch secret <peer secret> --type merge -p ''{"stringData":{"token":"<token>"}}''', if: 'if this cluster is the source, with the token of the second cluster'}
  seen: 'Error EINVAL: ''Source and destination cluster fsid and file-system name can''t be the same'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/pybind/mgr/mirroring/fs/snapshot_mirror.py
- id: rook-spec-mirroring-mode-unsupported-value
  says: 'spec.mirroring.mode: Unsupported value'
  lasts: true
  means: the CephBlockPool requests a kind of mirroring that Rook does not support
  cure: Set spec.mirroring.mode to image, where each volume is mirrored on request, or to pool, where all volumes with journaling are. Volume replication with snapshots needs image.
  seen: 'The CephBlockPool "replicapool" is invalid: spec.mirroring.mode: Unsupported value: "snapshot": supported values: "pool", "image", "init-only"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-block-pool-crd.md
- id: rook-unknown-field-spec-rbdmirroring
  says: 'unknown field "spec.rbdMirroring"'
  lasts: true
  means: the manifest of the CephCluster is from an old Rook version; since 1.4 the mirror daemons have a resource of their own
  cure: Remove rbdMirroring from the CephCluster and create a CephRBDMirror with spec.count instead.
  seen: 'strict decoding error: unknown field "spec.rbdMirroring"'
  source: https://github.com/rook/rook/commit/c1b8a7aa9
- id: rook-unrecognized-mirroring-mode
  says: unrecognized mirroring mode "{mode}"
  lasts: true
  means: '{mode} is not a mirroring mode that Rook supports'
  cure: Set spec.mirroring.mode of the CephBlockPool to image, or to pool for images with journals.
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'for mirroring of single images'}
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"pool"}}}''', if: 'instead, for all images with journals'}
  seen: unrecognized mirroring mode "snapshot". only 'image and 'pool' are supported
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/validate.go
- id: rook-validate-rbd-mirror-bootstrap-peer-secret-data
  says: 'failed to validate rbd-mirror bootstrap peer secret "{secret}" data'
  means: the Secret {secret} named in the pool lacks the key token or pool that mirroring needs
  cure: Get the token from the Secret that status.info.rbdMirrorBootstrapPeerSecretName of the pool on the other cluster names, and put it with the key pool into {secret}.
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"token":"<token>","pool":"<pool>"}}''', if: 'with the token of the other cluster'}
  seen: 'failed to validate rbd-mirror bootstrap peer secret "peer-a" data: key "token" not found in secret "peer-a" data'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/pool/peers.go
- id: rook-waiting-ceph-monitors-upgrade-finish-current-version
  says: 'waiting for ceph monitors upgrade to finish. current version:'
  means: mons still run the old Ceph version, and filesystems, object stores and mirrors are upgraded only after the mons
  cure: Wait while the mons are being replaced. If it takes more than half an hour, check which mon deployment still has the old image and why its pod does not become ready; the other controllers continue automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'waiting for ceph monitors upgrade to finish. current version: 18.2.4-0 reef. expected version: 19.2.1-0 squid. will reconcile again in 1m0s'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
