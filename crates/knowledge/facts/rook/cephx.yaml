messages:
- id: rook-capability-parse-failed-stopped
  says: 'capability parse failed, stopped at'
  in: [rook-ceph-operator, cephclient]
  lasts: true
  means: spec.caps of a CephClient is written in a way that Ceph cannot parse; the text after "stopped at" shows where
  cure: 'Correct spec.caps: each entry is one string, with a comma between its caps, like osd: profile rbd pool=volumes, profile rbd-read-only pool=images. The operator then continues automatically.'
  run:
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'to correct spec.caps', hazard: loosen-security}
  seen: 'failed to create or update client "glance": Error EINVAL: osd capability parse failed, stopped at ''rbd pool=images'' of ''profle rbd pool=images'''
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/ceph-client-crd.md
- id: rook-cephx-key-rotation-indicated-but-must-wait
  says: cephx key rotation is indicated but must wait for CephCluster
  means: new keys for this resource wait until the CephCluster itself is reconciled
  cure: Check the CephCluster status for what is blocking it, and fix that; the keys then rotate automatically. The old keys work until then.
  seen: cephx key rotation is indicated but must wait for CephCluster in namespace "rook-ceph" to process
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/config/keyring/cephx.go
- id: rook-cephx-server-unexpected-key-req
  says: 'cephx server {entity}: unexpected key: req.key='
  lasts: true
  means: '{entity} presents a key that the mons do not know, usually the one from before a rotation'
  cure: Restart the pod of this client; a toolbox keeps the old key until then. If that does not help, compare the Secret it uses with "ceph auth get-key", run in a mon pod, and correct the Secret. For client.admin these are rook-ceph-mon and rook-ceph-admin-keyring. Do not restart a CSI node plugin while its node has ceph-fuse or rbd-nbd mounts.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-tools', if: 'if the client is the toolbox'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the client>', if: 'for another client, unless it is a CSI node plugin with ceph-fuse or rbd-nbd mounts'}
  seen: 'cephx server client.admin:  unexpected key: req.key=8d1f1c2b7e0a55aa expected_key=1f2e3d4c5b6a7988'
  source: https://github.com/rook/rook/issues/18240
- id: rook-disabling-cephx-key-rotation-because-desired-ceph
  says: 'disabling cephx key rotation because desired ceph image version'
  weak: true
  means: OSDs still run a Ceph version without aes256k keys, and Rook replaces no keys until all of them are upgraded
  cure: Wait until the OSD upgrade finishes; the operator then replaces the keys automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'I | ceph-cluster-controller: for cluster in namespace "rook-ceph", disabling cephx key rotation because desired ceph image version "20.2.4-0 tentacle" supports AES256K keys, but at least one OSD (low version "19.2.3-0 squid") does not'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-does-not-support-key-type-change-requested
  says: 'does not support key type "{type}"; change the requested keyType or upgrade Ceph'
  means: keyType {type} is set in spec.security.cephx, but the running Ceph version supports only aes keys
  cure: 'Remove keyType from spec.security.cephx of the CephCluster, or upgrade Ceph first: Ceph 19 to 19.2.7, Ceph 20 to 20.2.5. Before an upgrade set csi.keyType to aes unless all nodes run Linux 7.0 or later (7.2 with FIPS): older kernels cannot mount with aes256k keys.'
  possible_fields: ['CephCluster spec.security.cephx.*.keyType']
  seen: 'ceph version 19.2.3-0 squid does not support key type "aes256k"; change the requested keyType or upgrade Ceph'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/config/keyring/cephx.go
- id: rook-errno-13-rados-permission-denied
  says: '[errno 13] RADOS permission denied'
  in: [rook-ceph-operator]
  overrides: [ceph-rados-permission-denied-error-connecting-cluster]
  lasts: true
  means: the mons reject the admin key of the operator, because they do not allow its cipher or hold a different key
  cure: 'If spec.security.cephx.allowedCiphers of the CephCluster is only aes256k, set it to aes and aes256k and daemon.keyType to aes until the mons have restarted, then remove keyType. Otherwise ceph-secret in the Secret rook-ceph-mon is not the key that the mons hold for client.admin: put the right one there.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type json -p ''[{"op":"add","path":"/spec/security/cephx/allowedCiphers/-","value":"aes"}]''', if: 'if allowedCiphers is only aes256k'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":"aes"}}}}}''', if: 'and'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":null}}}}}''', if: 'when the mons have restarted'}
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'otherwise, with the key that the mons hold for client.admin'}
  seen: 'failed to get ceph status. failed to get status. . [errno 13] RADOS permission denied (error connecting to the cluster): exit status 1'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: rook-failed-claim-admin-rotation-lock
  says: 'failed to claim admin rotation lock'
  weak: true
  means: 'Rook is replacing the key of client.admin, and this second attempt has to wait for it'
  cure: Wait a few minutes; Rook retries automatically. If the line still appears after half an hour, restart the operator, which then finishes the replacement.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the line still comes after half an hour'}
  seen: 'failed to rotate admin cephx key: failed to claim admin rotation lock'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cephx.go
- id: rook-failed-find-either-cluster-admin-key-username
  says: 'failed to find either the cluster admin key or the username'
  means: the Secret rook-ceph-mon has neither the keys ceph-username and ceph-secret nor admin-secret
  cure: 'Add ceph-username (client.admin) and ceph-secret (its key, as "ceph auth get-key client.admin" in a mon pod prints it) to the Secret rook-ceph-mon.'
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-username":"client.admin","ceph-secret":"<key>"}}''', if: 'with the key of client.admin'}
  seen: 'failed to load cluster info: failed to find either the cluster admin key or the username'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/cluster_info.go
- id: rook-failed-get-create-key-exit-status-22
  says: 'failed get-or-create-key {entity}: exit status 22'
  if: ['Object spec.security.cephx.keyType = aes', 'CephCluster spec.security.cephx.allowedCiphers.0 = aes256k', 'CephCluster no spec.security.cephx.allowedCiphers.1']
  lasts: true
  means: this CephClient requests a key of type aes, and spec.security.cephx.allowedCiphers of the CephCluster allows only aes256k
  cure: Remove spec.security.cephx.keyType from the CephClient if the program that uses the key supports aes256k. Otherwise add aes to allowedCiphers of the CephCluster.
  run:
  - {changes: 'kubectl -n {object_ns} patch cephclient {object} --type merge -p ''{"spec":{"security":{"cephx":{"keyType":null}}}}''', if: 'if the program that uses the key knows aes256k'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type json -p ''[{"op":"add","path":"/spec/security/cephx/allowedCiphers/-","value":"aes"}]''', if: 'otherwise'}
  seen: 'failed to create or update client "glance": failed to create client "glance": failed get-or-create-key client.glance: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: rook-failed-get-latest-cephx-lockbox-key-osd
  says: 'failed to get latest cephx lockbox key for OSD'
  in: [rook-ceph-osd]
  weak: true
  means: the mons did not answer when the OSD asked for its newest key, so it continues with the key on its disk
  cure: Bring the mons back to quorum first; the OSD then starts automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/spec.go
- id: rook-failed-recover-prior-admin-cephx-key-rotation
  says: 'failed to recover from prior admin cephx key rotation'
  releases: 'rook >=1.18'
  means: a change of the admin key was interrupted, and the operator can use neither the old nor the new key
  cure: Upgrade to Rook 1.19.10, 1.20.6 or later, which fix several such cases. If it persists, read the valid key in a mon pod (ceph -n mon. -k /etc/ceph/keyring-store/keyring -m $ROOK_CEPH_MON_HOST auth get client.admin) and compare it with ceph-secret in the Secret rook-ceph-mon. Never go back to an older Rook release. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.10', if: 'on Rook 1.19 before 1.19.10, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.6', if: 'on Rook 1.20 before 1.20.6, without Helm'}
  seen: 'failed to recover from prior admin cephx key rotation: failed to list ceph auth using admin rotator client'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-found-but-skipping-reconcile-ceph-reports-older-keys
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  releases: 'rook <1.19.9'
  lasts: true
  means: this Ceph version reports the older keys of its daemons as an error, and this Rook version creates and changes nothing while there is one
  cure: Update Rook to 1.19.9 or newer; it continues despite this error and can renew the keys. Then follow its guide for CVE-2025-30156, which gives the order. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.10', if: 'on Rook 1.19, without Helm'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["AUTH_INSECURE_SERVICE_KEY_TYPE":{"ERROR" "12 auth service entities with insecure key types"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: rook-found-but-skipping-reconcile-ceph-reports-older-keys-daemons
  says: 'found but skipping reconcile since ceph health is'
  if: ['Ceph health.checks.AUTH_INSECURE_SERVICE_KEY_TYPE']
  releases: 'rook >=1.20.0, rook <1.20.5'
  lasts: true
  means: this Ceph version reports the older keys of its daemons as an error, and this Rook version creates and changes nothing while there is one
  cure: Update Rook to 1.20.5 or newer; it continues despite this error and can renew the keys. Then follow its guide for CVE-2025-30156, which gives the order. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.6', if: 'on Rook 1.20, without Helm'}
  seen: 'CephCluster "rook-ceph" found but skipping reconcile since ceph health is &{"HEALTH_ERR" map["AUTH_INSECURE_SERVICE_KEY_TYPE":{"ERROR" "12 auth service entities with insecure key types"}]}'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: rook-get-latest-cephx-key-osd-continuing-startup
  says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.18.5, rook <1.18.10'
  restart_cures: true
  means: the mons did not answer when the OSD asked for its newest key, and this Rook version then empties the key file of the OSD, so that it cannot authenticate
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key again. The data is intact: do not purge the OSD. Rook 1.18.10 and 1.19.2 keep the file.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the mons have quorum'}
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/d69ffdfd2
- id: rook-get-latest-cephx-key-osd-continuing-startup-before-1-19-2
  says: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.19.0, rook <1.19.2'
  restart_cures: true
  means: the mons did not answer when the OSD asked for its newest key, and this Rook version then empties the key file of the OSD, so that it cannot authenticate
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key again. The data is intact: do not purge the OSD. Rook 1.18.10 and 1.19.2 keep the file.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the mons have quorum'}
  seen: 'failed to get latest cephx key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/d69ffdfd2
- id: rook-get-latest-cephx-lockbox-key-osd-continuing
  says: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.18.5, rook <1.18.10'
  restart_cures: true
  means: the mons did not answer when the encrypted OSD asked for its key, and this Rook version then empties the file lockbox.keyring, so that the disk cannot be unlocked
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key again. The data is intact: do not purge the OSD. Rook 1.18.10 and 1.19.3 keep the file.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the mons have quorum'}
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/931006fb9
- id: rook-get-latest-cephx-lockbox-key-osd-continuing-before-1-19-3
  says: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  releases: 'rook >=1.19.0, rook <1.19.3'
  restart_cures: true
  means: the mons did not answer when the encrypted OSD asked for its key, and this Rook version then empties the file lockbox.keyring, so that the disk cannot be unlocked
  cure: 'Bring the mons back to quorum, then restart the pod of the OSD: it fetches its key again. The data is intact: do not purge the OSD. Rook 1.18.10 and 1.19.3 keep the file.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'when the mons have quorum'}
  seen: 'failed to get latest cephx lockbox key for OSD. continuing OSD startup using on-disk key'
  source: https://github.com/rook/rook/commit/931006fb9
- id: rook-ignoring-reserved-name
  says: 'ignoring reserved name "{name}"'
  means: the CephClient is called {name}, a user that Ceph or Rook needs itself
  cure: 'Create the CephClient under another name. Do not delete the old one while the operator runs: Rook would delete the Ceph user client.{name}, which the cluster needs.'
  risky:
    interrupts: if the operator sees the deletion, all that uses client.{name} is locked out
    advice: To remove the old one, scale the operator to 0 and wait until its pod is gone. Remove the finalizer of the CephClient, delete it, and scale the operator up again.
  seen: 'failed to validate client "admin" arguments: ignoring reserved name "admin"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/client/controller.go
- id: rook-key-rotation-cron-job-spec-schedule-invalid
  says: 'key rotation cron job "{job}"{...}spec.schedule: Invalid value'
  lasts: true
  means: spec.security.keyRotation.schedule of the CephCluster is not a valid schedule
  cure: Put five fields, such as "0 3 * * 0", or a word such as "@weekly" in spec.security.keyRotation.schedule. The old keys of the disks keep working.
  look: ['CephCluster spec.security.keyRotation.schedule']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"keyRotation":{"schedule":"@weekly"}}}}''', if: 'for once a week'}
  seen: 'failed to create or update key rotation cron job "rook-ceph-osd-key-rotation-0": CronJob.batch "rook-ceph-osd-key-rotation-0" is invalid: spec.schedule: Invalid value: "weekly": expected exactly 5 fields, found 1: [weekly]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/key_rotation.go
- id: rook-keygeneration-cannot-decreased
  says: 'keyGeneration cannot be decreased'
  means: a smaller keyGeneration was sent for spec.security.cephx than the object already has
  cure: 'Set keyGeneration in the manifest or chart values to the value of the running object. Do not set a higher one: that replaces keys that are in use.'
  look: ['CephCluster spec.security.cephx.*.keyGeneration']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.security.cephx.daemon.keyGeneration: Invalid value: "integer": keyGeneration cannot be decreased'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-keygeneration-cannot-removed-once-set
  says: 'keyGeneration cannot be removed once set'
  means: the manifest no longer has keyGeneration in spec.security.cephx, although the object was given one before
  cure: Put keyGeneration back into the manifest or chart values with the value of the running object; to stop rotations set keyRotationPolicy to Disabled.
  look: ['CephCluster spec.security.cephx.*.keyGeneration']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.security.cephx.daemon: Invalid value: "object": keyGeneration cannot be removed once set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-keyring-does-not-match-existing
  says: 'The keyring does not match the existing keyring in'
  means: the node still has the mon data of a former cluster under dataDirHostPath, with the keys of that cluster
  cure: 'Find out whether the former cluster is still needed: its OSD disks may hold data. If so, leave dataDirHostPath as it is, and restore its Secret rook-ceph-mon, but never over the Secret of a cluster that holds data.'
  risky:
    loses: the mon directories hold the maps and keys without which the OSDs of that cluster cannot be used, so move them and do not delete them
    advice: Only if the former cluster is abandoned, move the directory of the failing mon under dataDirHostPath aside, and let its pod restart. Leave the directories of running mons alone.
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {destroys: 'mv -n mon-{mon} mon-{mon}.former', on: '{node}', if: 'only if the former cluster is proved to be given up, below dataDirHostPath'}
  seen: 'The keyring does not match the existing keyring in /var/lib/rook/mon-a/data/keyring. You may need to delete the contents of dataDirHostPath on the host from a previous deployment.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-no-caps-specified
  says: 'no caps specified'
  lasts: true
  means: 'the CephClient has no capabilities, or one of them has no value'
  cure: 'Specify in spec.caps of the CephClient what the client may do, for example mon: "profile rbd" and osd: "profile rbd pool=replicapool", and remove entries without a value. If Ceph has that user already, list all its present caps: Rook replaces them.'
  run:
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'to correct spec.caps', hazard: loosen-security}
  seen: 'failed to reconcile CephClient "rook-ceph/app". failed to validate client "app" arguments: no caps specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/client/controller.go
- id: rook-no-owner-founf-secret
  says: 'no owner founf on secret "{where}/{secret}"'
  lasts: true
  means: the Secret for the key of the CephClient already existed, created by someone else, and Rook does not overwrite it
  cure: 'Keep the Secret {secret}, and give the CephClient another name in spec.secretName. If that is set already, it cannot be changed: remove it to get the default name. Do not recreate a CephClient whose key is in use: that deletes its Ceph user.'
  risky:
    loses: the Secret may hold the only copy of a key, so save it to a file first
    advice: If nobody needs what it holds, you can delete it instead, and Rook recreates it.
  run:
  - {destroys: 'kubectl -n {where} delete secret {secret}', if: 'if nobody needs what it holds'}
  seen: 'failed to create or update client "app": no owner founf on secret "rook-ceph/app-ceph-key"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/secret.go
- id: rook-operator-cluster-ceph-version-does-not-support
  says: 'operator or cluster ceph version does not support ceph auth rotate'
  lasts: true
  means: the CephCluster requests new cephx keys, and the running Ceph version has no command to rotate them
  cure: 'Set keyRotationPolicy in spec.security.cephx of the CephCluster to Disabled; the old keys keep working. Or upgrade Ceph to 19.2.4, 20.2.5 or later, which starts the rotation: first set csi.keepPriorKeyCountMax to at least 1, so that mounted volumes keep their key, and disable rbdMirrorPeer, whose peers need a new token.'
  look: ['CephCluster spec.security.cephx.*.keyRotationPolicy']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"<part>":{"keyRotationPolicy":"Disabled"}}}}}''', if: 'for each of daemon, csi and rbdMirrorPeer that asks for it'}
  seen: 'failed to rotate cephx key for mgr daemon "a": failed auth rotate mgr.a. operator or cluster ceph version does not support ceph auth rotate: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/auth.go
- id: rook-rados-permission-denied-error-connecting-cluster
  says: 'RADOS permission denied (error connecting to the cluster)'
  in: [rook-ceph-tools]
  means: the toolbox still uses the former admin key, which Rook has replaced since
  cure: Restart the toolbox; newer toolbox manifests pick up a new key automatically.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deploy/rook-ceph-tools'}
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: https://github.com/rook/rook/issues/18205
- id: rook-rados-timed-out-error-connecting-cluster
  says: 'RADOS timed out (error connecting to the cluster)'
  in: [cephx-keyring-update]
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: the mons do not answer, and in this Rook version no OSD starts before they do
  cure: Bring the mons back to quorum first; the OSDs then start automatically. Rook 1.18.5 and later start them with the key that they have.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: https://github.com/rook/rook/commit/d9d31fe52
- id: rook-secret-already-owned
  says: 'secret "{secret}" is already owned by'
  lasts: true
  means: 'the Secret {secret} belongs to another object already, so Rook does not write the keys of this CephClient into it'
  cure: 'Give each CephClient a secretName of its own, and none that another object uses. Once set it cannot be changed: remove it to get the default name. Do not recreate a CephClient whose key is in use: that deletes its Ceph user.'
  seen: 'failed to create or update client "glance": secret "rook-ceph/openstack-keys" is already owned by CephClient "cinder"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/secret.go
- id: rook-secret-empty-cannot-rotate-key
  says: 'the secret "{secret}" is empty, cannot rotate the key'
  lasts: true
  means: 'the key store has an empty entry {secret} for an encrypted OSD'
  cure: 'Do not stop or restart this OSD now, since its disk cannot be opened again without the key. Restore the entry from a backup of the key store first.'
  seen: 'the secret "rook-ceph-osd-encryption-key-set1-data-0" is empty, cannot rotate the key'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/key_rotation.go
- id: rook-secret-rook-ceph-exporter-keyring-not-found
  says: 'secret "rook-ceph-exporter-keyring" not found'
  lasts: true
  means: 'the Secret with the key of ceph-exporter does not exist, so its pods do not start; only metrics are missing'
  cure: Restart the operator, which writes the key again. With an external Ceph cluster set spec.monitoring.metricsDisabled of the CephCluster to true instead, since that cluster provides its own metrics.
  look: ['CephCluster spec.external.enable']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the cluster is local'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"monitoring":{"metricsDisabled":true}}}''', if: 'if it is external'}
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-exporter-keyring" : secret "rook-ceph-exporter-keyring" not found'
  source: https://github.com/rook/rook/issues/14275
- id: rook-spec-security-cephx-field-not-declared-schema
  says: '.spec.security.cephx.{field}: field not declared in schema'
  lasts: true
  means: the CustomResourceDefinitions of Rook in this cluster are older than the chart, and do not have {field} yet
  cure: 'Upgrade the chart rook-ceph first and let it install its CRDs (crds.enabled: true), or apply crds.yaml of the new version. Then sync the chart rook-ceph-cluster again. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/crds.yaml', if: 'unless Helm manages the CRDs, with the chart version'}
  seen: 'error building typed value from config resource: .spec.security.cephx.csi.keyType: field not declared in schema'
  source: https://github.com/mmalyska/home-ops/pull/5145
- id: rook-successful-admin-cephx-key-rotation-requires-current
  says: 'successful admin cephx key rotation requires the current cluster reconcile to restart'
  weak: true
  means: Rook has replaced keys and restarts its reconcile because of that; this is not a fault
  cure: Wait until the CephCluster is ready again. Restart a toolbox pod if it still has the old key.
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment rook-ceph-tools', if: 'if the toolbox still has the old key'}
  seen: 'failed to rotate admin cephx key: successful admin cephx key rotation requires the current cluster reconcile to restart'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cephx.go
- id: rook-unable-retrieve-dmcrypt-secret
  says: 'Unable to retrieve dmcrypt secret'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the OSD does not get the key of its encrypted disk: the mons do not answer, or its lockbox key was rotated and the logical volume still carries the old one'
  cure: 'Make sure that the mons have quorum. If the log says "permission denied", put the key that "ceph auth get-key client.osd-lockbox.UUID" prints into the tag ceph.cephx_lockbox_secret of the logical volume of this OSD (lvchange --deltag the old one, --addtag the new one), then delete its pod. The data is intact: do not purge or wipe anything.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get-key client.osd-lockbox.<uuid of the osd>', if: 'if permission is denied, to read the present key'}
  - {changes: 'lvchange --deltag ceph.cephx_lockbox_secret=<old key> --addtag ceph.cephx_lockbox_secret=<new key> <logical volume>', on: '{node}', if: 'if the tag has another key'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  - {reads: 'lvs -o lv_path,lv_tags | grep ceph.osd_id', on: '{node}'}
  seen: 'RuntimeError: Unable to retrieve dmcrypt secret'
  source: https://github.com/rook/rook/issues/18282
