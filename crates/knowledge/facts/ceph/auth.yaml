messages:
- id: ceph-attempt-reclaim-global-id-without-presenting-ticket
  says: 'attempt to reclaim global_id {id} without presenting ticket'
  in: [rook-ceph-mon]
  weak: true
  means: a client is so old that it reconnects insecurely, which this cluster now forbids
  cure: Upgrade the client (kernel, image or library) to this Ceph version; none before 14.2.20, 15.2.11 and 16.2.1 can reconnect securely. Until then set auth_allow_insecure_global_id_reclaim to true for the mons, so that it works again.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mon auth_allow_insecure_global_id_reclaim true', if: 'until the client is upgraded (it lowers security)'}
  seen: 'cephx server client.csi-rbd-node:  attempt to reclaim global_id 44152 without presenting ticket'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxServiceHandler.cc
- id: ceph-auth-error-parsing-file-cannot-parse-buffer
  says: 'auth: error parsing file {file}: cannot parse buffer'
  lasts: true
  means: 'the file {file} is not a keyring: it holds something else, usually text that was encoded twice or truncated'
  cure: 'Compare the Secret with the output of "ceph auth get" for this daemon, and rewrite it: a line with the name in square brackets, and below it "key = ...". Never delete the Secret rook-ceph-mon, which Rook cannot recreate.'
  risky:
    loses: a deleted Secret may hold the only copy of a key, so save it first
    advice: Or delete the keyring Secret of this daemon and restart the operator, which recreates it.
  run:
  - {destroys: 'kubectl -n {ns} delete secret <daemon>-keyring', if: 'for the keyring Secret of this daemon, never for rook-ceph-mon'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'auth: error parsing file /etc/ceph/keyring-store/keyring: cannot parse buffer: Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/auth/KeyRing.cc
- id: ceph-auth-protocol-cephx-authentication-failed-13
  says: 'auth protocol ''cephx'' {kind} authentication failed: -13'
  lasts: true
  means: 'the monitors reject the key that this node''s kernel mounts with: it was replaced, or the user does not exist'
  cure: 'Compare the key in the Secret of the StorageClass or PersistentVolume (rook-csi-cephfs-node, rook-csi-rbd-node) with "ceph auth get", and restart the operator to have it written again. userID in a Secret of your own is written without "client.". A key of type aes256k needs Linux 7.0 or newer.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret is one of Rook'}
  seen: 'libceph: auth protocol ''cephx'' mauth authentication failed: -13'
  source: https://github.com/rook/rook/issues/15544
- id: ceph-bad-capabilities-request-odd-number-arguments
  says: 'bad capabilities request; odd number of arguments'
  lasts: true
  means: the caps in the command were split at their spaces
  cure: Put each cap in quotes, as in `mon 'allow r' osd 'allow rw pool=NAME'`.
  seen: 'Error EINVAL: bad capabilities request; odd number of arguments'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-candidate-missing-info-key
  says: 'candidate had a missing info key'
  lasts: true
  means: a replica of an object has lost the metadata that the OSD stores with the data, usually due to a damaged database on that OSD
  cure: Before any repair, check the disk with the bad replica, and replace it if it is failing. Repair the PG at the beginning of the line, with "ceph pg repair" and its id; the replica is recreated. If the same OSD (shard) is named again, replace it once all PGs are active+clean without it.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph pg repair <pg>', if: 'with the PG at the beginning of the line, once no failing disk holds it'}
  seen: '2.1a shard 3 soid 2:58e3a9c1:::rbd_data.1f2a.0000000000000041:head : candidate had a missing info key'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/scrubber/scrub_backend.cc
- id: ceph-cephx-server-could-not-find-entity-name
  says: 'cephx server {entity}: {...}couldn''t find entity name'
  in: [rook-ceph-mon]
  weak: true
  means: someone connects as {entity}, a user that this cluster does not have
  cure: See which pod or node uses this user; it usually belongs to a former cluster or was deleted here. Create the user as a CephClient, or restart the operator if it is one of Rook's.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {entity} is a user of Rook'}
  seen: 'cephx server client.app: couldn''t find entity name: client.app'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxServiceHandler.cc
- id: ceph-cephx-server-mon-unexpected-key-req
  says: 'cephx server mon.: {...}unexpected key: req.key='
  in: [rook-ceph-mon]
  lasts: true
  means: another mon has a different key than this one, since its directory or keyring comes from a former cluster
  cure: 'Leave the mons that have quorum alone. Scale the one that cannot join to 0: Rook replaces it after 10 minutes. Without any quorum compare the keyring in the directory of each mon with Secret rook-ceph-mons-keyring, and change nothing before you have a copy of the directories.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-mon-{mon} --replicas=0', if: 'if mon {mon} is the one that cannot join, and the others have quorum without it'}
  seen: 'cephx server mon.:  unexpected key: req.key=5d1c2b3a expected_key=77ab01cd'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxServiceHandler.cc
- id: ceph-could-not-decrypt-ticket
  says:
  - 'could not decrypt ticket'
  - 'verify_reply couldn''t decrypt with'
  - 'unable to obtain rotating service keys; retrying'
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: the clocks of the nodes differ, so the daemon treats the monitors' keys as expired
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen:
  - 'cephx: verify_authorizer could not decrypt ticket info: error: bad magic in decode_decrypt, 7532150102812385716 != 18374858748799134293'
  - 'cephx: verify_reply couldn''t decrypt with error: error decoding block for decryption'
  - 'osd.3 0 unable to obtain rotating service keys; retrying'
  source:
  - 'https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc'
  - 'https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc'
  - https://github.com/ceph/ceph/blob/v20.2.4/doc/rados/operations/health-checks.rst
- id: ceph-could-not-decrypt-ticket-info
  says: 'could not decrypt ticket info'
  weak: true
  means: this daemon lacks the service key that its peer's ticket was issued with, since their clocks differ or it lost contact with the mons when the keys changed
  cure: Synchronize the clocks of the nodes first. Then restart the daemon that logs this line; it fetches the keys again. If several do, restart one at a time and let Ceph recover in between.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not decrypt ticket info: error: bad magic in decode_decrypt, 7532150102812385716 != 18374858748799134293'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc
- id: ceph-could-not-get-service-secret
  says: 'could not get service secret for service {service}'
  in: ['rook-ceph']
  if: ['Ceph health.checks.MON_CLOCK_SKEW']
  lasts: true
  means: the clocks of the nodes differ, so the daemon treats the monitors' keys as expired
  cure: 'Let chrony or systemd-timesyncd set the clocks of all nodes from the same servers. Then delete the pod.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not get service secret for service osd secret_id=768'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc'
- id: ceph-could-not-get-service-secret-id
  says: 'could not get service secret for service {service} secret_id={id}'
  in: [rook-ceph]
  weak: true
  means: 'this daemon does not have the session key that its peers use now, as its clock is wrong or it lost the monitors for hours'
  cure: 'Synchronize the clock of its node with those of the mons (chrony), then delete the pod. A few such lines from a client that slept are harmless.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_authorizer could not get service secret for service osd secret_id=768'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc
- id: ceph-creating-key-insecure-type-not-allowed
  says: 'creating key with insecure key type ("{type}") not allowed'
  lasts: true
  means: the mons no longer create cephx keys of type {type}, and one was requested
  cure: Request a key of type aes256k, if the client supports it. While older clients need {type}, add it to spec.security.cephx.allowedCiphers of the CephCluster. The list must also name aes256k, or keys of that type stop working.
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'while older clients need {type}, to list it beside aes256k in allowedCiphers', hazard: loosen-security}
  seen: 'Error EPERM: creating key with insecure key type ("aes") not allowed'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-entity-exists-but-key-does-not-match
  says: 'entity {osd} exists but key does not match'
  means: the ID {osd} is free again, but the key of the OSD that had it before is still registered, so no new OSD can take it
  cure: 'Confirm that {osd} is gone: it is neither in "ceph osd tree" nor in a Deployment. Its leftover key must be removed before a new OSD can take the ID.'
  risky:
    loses: an OSD that still exists cannot start without its key, so save the output of "ceph auth get {osd}" first
    advice: Remove only its key with "ceph auth del {osd}" and restart the operator, which starts the prepare job again.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth del {osd}', if: 'if {osd} is neither in the OSD tree nor has a Deployment'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'stderr: Error EEXIST: entity osd.1 exists but key does not match'
  source: https://github.com/rook/rook/issues/12439
- id: ceph-error-setting-modifier-type-key
  says: 'error setting modifier for [{entity}] type=key'
  means: the key of {entity} cannot be read, because it was truncated or mistyped when it was copied, or because it is of the new type aes256k and this program is too old for it
  cure: 'Copy the key again from "ceph auth get-key {entity}": a complete one has 40 characters and begins with AQ, or 60 and Ag. External cluster, if ceph-username of the Secret rook-ceph-mon is {entity}: into its ceph-secret, then restart the operator. A complete key with Ag needs Ceph 19.2.6, 20.2.4 or newer in this pod.'
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'for an external cluster, if ceph-username of that Secret is {entity}, with the whole key'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'auth: error parsing file /etc/ceph/keyring: error setting modifier for [client.admin] type=key val=REDACTED: Malformed input [buffer:3]'
  source: https://github.com/rook/rook/issues/5259
- id: ceph-error-setting-modifier-type-key-ceph-cannot-read
  says: 'error setting modifier for [{entity}] type=key'
  if: ['CephCluster no spec.external.enable']
  releases: 'ceph >=20.2.0, ceph <20.2.4'
  means: this Ceph version cannot read keys of the new type aes256k, which Ceph 19.2.6 gave to {entity}; an upgrade from 19.2.6 must go to 20.2.5 or newer
  cure: 'Set spec.cephVersion.image of the CephCluster to v20.2.5 or newer. If only some daemons run the new image, the others keep working meanwhile: do not delete any pods or keys.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to this version or a newer one'}
  seen: 'auth: error parsing file /etc/ceph/keyring-store/keyring: error setting modifier for [mgr.a] type=key val=REDACTED: Malformed input [buffer:3]'
  source: https://github.com/ceph/ceph/blob/02c438cf7e1b89295546608307aaac362a53a2ff/doc/releases/tentacle.rst
- id: ceph-fetch-mon-config-no-skip
  says: 'failed to fetch mon config (--no-mon-config to skip)'
  weak: true
  means: the daemon could not get its configuration from the mons, because it cannot reach them or they reject its key
  cure: The lines above show which. If it cannot reach the mons, bring them back until they have a quorum, and open ports 3300 and 6789 from this node to them; if they reject its key, have its keyring written again.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the key is refused'}
  seen: 'failed to fetch mon config (--no-mon-config to skip)'
  source: https://github.com/ceph/ceph/blob/main/src/common/common_init.cc
- id: ceph-handle-auth-bad-method-server-allowed-methods
  says: 'handle_auth_bad_method server allowed_methods [2] {...} support [1]'
  means: the program found no keyring, so it tried without a key, which the mons refuse
  cure: Restart the operator to have the keyring Secret written again, then delete the pod, unless it is a CSI plugin. If it comes back, the pod mounts a Secret that does not exist or has no key "keyring".
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring, unless the pod is a CSI plugin'}
  seen: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [1]'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonClient.cc
- id: ceph-handle-auth-bad-method-server-allowed-methods-in-osd
  says: handle_auth_bad_method server allowed_methods [2] {...} support [2]
  in: [rook-ceph-osd]
  means: 'the mons do not accept the key of this OSD: its auth entry is lost, or the disk belongs to an earlier OSD with the same ID'
  cure: 'Compare the uuid of the disk with "ceph osd dump". If they differ, the disk belongs to an earlier OSD: import no key. If they match and "ceph auth get" finds no entry for the OSD, add its key again: write the keyring of its data directory to a file with the caps mon "allow profile osd", mgr "allow profile osd", osd "allow *", and run "ceph auth import -i FILE".'
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph auth import -i - < <file>', if: 'if the uuid matches and Ceph has no entry for it, with the keyring and its caps in a file', hazard: loosen-security}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen: 'monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]'
  source: https://github.com/rook/rook/issues/6257
- id: ceph-handle-auth-bad-methods-2-support-2
  says: ['handle_auth_bad_method server allowed_methods [2] {...} support [2', 'handle_auth_bad_method failed to auth with my available methods']
  means: the mons reject its CephX key (unknown user or different key)
  cure: Unless it is a CSI plugin, restart the pod, which picks up the current key if it was rotated. Otherwise, or if that does not help, compare the key in its Secret with "ceph auth get", and restart the operator to have the Secret written again.
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'if the pod itself talks to Ceph, is no CSI plugin, and does not just mount a volume'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if that does not help'}
  seen: ['monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]', 'monclient(hunting): handle_auth_bad_method failed to auth with my available methods: (13) Permission denied']
  source: https://github.com/rook/rook/issues/6257
- id: ceph-invalid-cipher-true
  says: 'invalid cipher: true'
  in: [rook-ceph-mon]
  lasts: true
  means: mon_auth_emergency_allowed_ciphers was set to true, but it expects key type names
  cure: 'Where it was set by hand, list both aes and aes256k in it: it replaces the allowed types. Or remove it, list both in spec.security.cephx.allowedCiphers of the CephCluster, and set spec.security.cephx.daemon.keyType to aes until the operator can connect again: Rook then sets it itself.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if the ConfigMap has it', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in spec.cephConfig, or to name both types in allowedCiphers', hazard: loosen-security}
  seen: 'init: invalid cipher: true'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/options/mon.yaml.in
- id: ceph-invalid-key-type
  says: 'invalid key type: {type}'
  lasts: true
  means: '{type} is not a Ceph key type'
  cure: 'Use aes or aes256k. CSI needs aes as long as a node has a kernel older than 7.0.'
  seen: 'Error EINVAL: invalid key type: aes256'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-mon-caps-null
  says: 'mon caps null for {entity}'
  in: [rook-ceph-mon]
  weak: true
  means: the user {entity} has no caps on the monitors, so it cannot even connect
  cure: 'Give it the cap mon "profile rbd" (or "allow r") with "ceph auth caps", and repeat its other caps, since that command replaces them all. For a CephClient correct spec.caps there.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {entity} | grep caps'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps {entity} mon ''profile rbd'' osd ''<caps>''', if: 'with all its other caps, unless a CephClient owns it'}
  - {changes: 'kubectl -n {ns} edit cephclient <name>', if: 'if a CephClient owns it', hazard: loosen-security}
  seen: 'cephx server client.app: mon caps null for client.app'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxServiceHandler.cc
- id: ceph-monclient-hunting-authenticate-timed-out
  says:
  - 'monclient(hunting): authenticate timed out'
  - 'RADOS timed out'
  if: ['CephCluster spec.external.enable = true']
  refuted_by: ['hop connects to mon']
  means: the program cannot reach any monitor of the external Ceph cluster
  cure: 'Open ports 3300 and 6789 of the external monitors for the addresses of the Kubernetes nodes and pods. If monitors were moved there, correct their addresses in the ConfigMap rook-ceph-mon-endpoints, which the import script does not overwrite.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if monitors were moved there', hazard: stop-io}
  seen:
  - 'monclient(hunting): authenticate timed out after 300'
  - '[errno 110] RADOS timed out (error connecting to the cluster)'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md'
- id: ceph-monclient-hunting-authenticate-timed-out-after
  says: 'monclient(hunting): authenticate timed out after'
  means: the program cannot reach any mon in quorum; despite the wording, this is not a key problem
  cure: 'Bring back mons until more than half are running. If they are, open ports 3300 and 6789 from this program to them: a firewall, a network policy or an MTU fault is in the way.'
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon && firewall-cmd --permanent --add-service=ceph-mon', on: 'each node with a mon', if: 'if firewalld closes the ports'}
  seen: 'monclient(hunting): authenticate timed out after 300'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: ceph-monclient-keyring-not-found
  says: 'monclient: keyring not found'
  means: the program has no keyring that it can use; the line above shows whether the file is missing or its key cannot be read
  cure: '"unable to find a keyring": see whether the Secret that this pod mounts exists, and restart the operator to have it written again. "error parsing file": the key was truncated or mistyped when it was copied (a complete one has 40 or 60 characters), so copy it again; or it is of the type aes256k and this pod is older than Ceph 19.2.6 or 20.2.4. Then give a toolbox the image of the mons; any other pod, above all a CSI plugin, needs a newer release of its own image or a key of type aes.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret is missing'}
  - {disrupts: 'kubectl -n {object_ns} set image {workload} ''*=<image-of-the-mons>''', if: 'only if this pod is the toolbox, and the key is of the type aes256k'}
  seen: '2026-08-22T00:00:55.098+0000 7dd2edbc8040 -1 monclient: keyring not found'
  source: https://github.com/ceph/ceph-csi/issues/6493
- id: ceph-must-support-feature-cephx-auth-aes256k
  says: 'must support FEATURE_CEPHX_AUTH_AES256K'
  means: keys of the new type AES256KRB5 are requested, and not all mons run a version that supports them yet
  cure: Finish the upgrade of all mons first. Change the key type only after all daemons and clients are upgraded, too, or they are locked out.
  seen: 'Error ENOTSUP: all monitors must support FEATURE_CEPHX_AUTH_AES256K to use AES256KRB5 keys'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-no-keyring-found-disabling-cephx
  says: 'no keyring found at {path} disabling cephx'
  means: the keyring file is missing where the program runs, so Ceph will reject it
  cure: Restart the operator, which writes the keyrings of its pods again, then delete the pod, unless it is a CSI plugin. For another pod correct the Secret or path that it mounts for {path}.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the operator has written the keyring, unless the pod is a CSI plugin'}
  seen: 'AuthRegistry(0x7fe218064068) no keyring found at /etc/ceph/ceph.client.admin.keyring, disabling cephx'
  source: https://github.com/rook/rook/issues/11592
- id: ceph-not-healthy-refusing-upgrade
  says: 'is not healthy, refusing to upgrade'
  in: [rook-ceph-operator, rook-ceph, cephcluster]
  if: ['Ceph health.checks has AUTH_INSECURE_SERVICE']
  releases: 'ceph >=19.2.6'
  means: Rook stops the upgrade because of HEALTH_ERR; if only AUTH_INSECURE_* errors are left, that is a deadlock, as they clear only after it
  cure: 'Fix every error in "ceph health detail" that does not begin with AUTH_INSECURE. Mute the others for a week: the upgrade then continues, with its checks. Rotate the keys only when every daemon runs the new version.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_SERVICE_KEY_TYPE 1w --sticky', if: 'if every error begins with AUTH_INSECURE', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph health mute AUTH_INSECURE_SERVICE_TICKETS 1w --sticky', if: 'and', hazard: loosen-security}
  seen: 'failed the ceph version check: ceph status in namespace rook-ceph is not healthy, refusing to upgrade'
  source: https://github.com/rook/rook/issues/18240
- id: ceph-osd-exists-but-secrets-do-not-match
  says: 'osd.{id} exists but secrets do not match'
  lasts: true
  means: an earlier attempt to create this OSD got the id {id} with another key and was then interrupted
  cure: Check with "ceph osd tree" that osd.{id} was never up. Its entry must be removed before the disk can be prepared again.
  risky:
    loses: the OSD is removed with its keys, including that of an encrypted disk, so make sure that it never held data
    advice: Remove it with "ceph osd purge-new", which refuses OSDs that were once up, and restart the operator.
  run:
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd purge-new osd.{id} --yes-i-really-mean-it', if: 'if osd.{id} was never up'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'stderr: Error EEXIST: osd.1 exists but secrets do not match'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/mon/OSDMonitor.cc
- id: ceph-osd-init-failed-1-operation-not-permitted
  says: 'osd init failed: (1) Operation not permitted'
  in: [rook-ceph-osd]
  lasts: true
  means: the monitors reject the key of this OSD, since its entry was deleted or the disk belongs to another cluster
  cure: Check whether "ceph auth get" knows the OSD, and whether its uuid in "ceph osd dump" is that of the disk. If the uuid matches and the entry is missing, import the keyring from the data directory of the OSD again. A disk of a former cluster does not belong to this OSD.
  run:
  - {changes: 'kubectl -n {ns} exec -i deploy/rook-ceph-tools -- ceph auth import -i - < <file>', if: 'if the uuid matches and Ceph has no entry for it, with the keyring and its caps in a file', hazard: loosen-security}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={osd}', if: 'after that'}
  seen: ' ** ERROR: osd init failed: (1) Operation not permitted'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_osd.cc
- id: ceph-osd-mon-cmd-maybe-create-fail-access
  says: 'osd.{id} {epoch} mon_cmd_maybe_osd_create fail: {...}access denied'
  lasts: true
  means: the cephx user of osd.{id} lacks the cap "profile osd" on the monitors, so it cannot add itself to the CRUSH map
  cure: Restore the caps with "ceph auth caps", as the command below does, then delete the pod. The key stays the same.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps osd.{id} mon ''allow profile osd'' mgr ''allow profile osd'' osd ''allow *'''}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph-osd-id={id}'}
  seen: 'osd.0 6 mon_cmd_maybe_osd_create fail: ''access denied'': (13) Permission denied'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/osd/OSD.cc
- id: ceph-permission-flags-except-rw-must-specified
  says: 'Permission flags (except ''rw'') must be specified in alphabetical order'
  lasts: true
  means: the letters of the cap are in the wrong order
  cure: 'Write rwps, not rwsp: p allows layouts and quotas, s snapshots.'
  seen: 'Error EINVAL: Permission flags (except ''rw'') must be specified in alphabetical order.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-possible-clock-skew-rotating-keys-expired-way
  says: 'possible clock skew, rotating keys expired way too early'
  lasts: true
  means: the clock of this daemon's node is ahead of the mons' clocks, so that each new key looks expired
  cure: Let chrony or systemd-timesyncd set the clocks of all hosts from the same servers; also check whether the hypervisor or the BIOS sets a wrong time at boot. If the clocks agree and the line keeps appearing, restart the daemon.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'monclient: _check_auth_rotating possible clock skew, rotating keys expired way too early (before 2021-12-17T02:04:01.635577+0000)'
  source: https://github.com/ceph/ceph/pull/8258
- id: ceph-problem-getting-command-descriptions
  says: 'problem getting command descriptions from {daemon}'
  means: '{daemon} does not answer commands: it is down, or the key that was used may not talk to it'
  cure: For an OSD bring it up first. For mon or mgr use the admin key of this cluster, as the toolbox does; a key of CSI or of an external cluster lacks the caps.
  seen: 'Error ENXIO: problem getting command descriptions from osd.3'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph.in
- id: ceph-rados-i-o-error-connecting-cluster
  says: 'RADOS I/O error (error connecting to the cluster)'
  means: the keyring file is there, but its key cannot be read, usually because it was truncated or mistyped when it was copied
  cure: Copy the key from "ceph auth get-key" into the Secret that this pod uses, and restart the pod unless it is a CSI plugin. For the operator of an external cluster that is ceph-secret of rook-ceph-mon, with the key of the user in ceph-username. A complete key has 40 or 60 characters and no line break.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'if the operator of an external cluster logs this, with the whole key of the user in ceph-username'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: '[errno 5] RADOS I/O error (error connecting to the cluster)'
  source: https://github.com/rook/rook/issues/18240
- id: ceph-rados-permission-denied-error-connecting
  says: 'RADOS permission denied (error connecting to the'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: the external Ceph cluster rejects the key in the Secret rook-ceph-mon, as after a key rotation on the provider cluster
  cure: Run create-external-cluster-resources.py on the external cluster again, with the same arguments as before and without rotating keys, and import its output. The import script does not overwrite the Secret rook-ceph-mon, so correct ceph-secret there, too.
  run:
  - {changes: 'kubectl -n {ns} patch secret rook-ceph-mon --type merge -p ''{"stringData":{"ceph-secret":"<key>"}}''', if: 'with the present key of the user in ceph-username, from the external cluster'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md'
- id: ceph-rados-permission-denied-error-connecting-cluster
  says: 'RADOS permission denied (error connecting to the cluster)'
  means: the mons reject the key; it is wrong or missing, or its type is no longer allowed
  cure: 'If the operator itself is rejected and spec.security.cephx.allowedCiphers of the CephCluster is aes256k only, add aes to it, and set spec.security.cephx.daemon.keyType to aes until the operator can connect again. Otherwise restart the pod, unless it is a CSI plugin: a toolbox keeps the key from before a rotation. If that does not help, put the key from "ceph auth get-key" into its Secret.'
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the operator is rejected and allowedCiphers is aes256k only, to add aes', hazard: loosen-security}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":"aes"}}}}}''', if: 'and then, until the operator gets through again'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"daemon":{"keyType":null}}}}}''', if: 'when it does'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'otherwise, unless the pod is a CSI plugin'}
  seen: '[errno 13] RADOS permission denied (error connecting to the cluster)'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: ceph-refusing-create-key-type
  says: 'refusing to create key with type ({type})'
  lasts: true
  means: a key of type {type} is requested, and auth_allowed_ciphers of the cluster does not allow that type
  cure: Create the key with an allowed type. If old clients still need {type}, allow it again until they are upgraded, and keep the types that are allowed now in the list.
  look: ['CephCluster spec.security.cephx.allowedCiphers']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'while old clients need {type}, to list it beside the types allowed now in spec.security.cephx.allowedCiphers', hazard: loosen-security}
  seen: 'Error EPERM: refusing to create key with type (aes) that cannot be used for auth (auth_allowed_ciphers)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/AuthMonitor.cc
- id: ceph-unable-load-initial-keyring
  says: 'unable to load initial keyring {path}'
  in: [rook-ceph-mon]
  means: this mon finds no keyring with the shared mon key at {path}
  cure: 'Restart the operator, which writes Secret rook-ceph-mons-keyring again, then delete the pod of the mon. If the Secret is there, SELinux or a policy keeps the pod from reading it.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-mon,mon={mon}', if: 'when the operator has written the Secret'}
  seen: 'mon.a@-1(probing) e1 unable to load initial keyring /etc/ceph/keyring-store/keyring'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/Monitor.cc
- id: ceph-unable-obtain-rotating-service-keys
  says: 'unable to obtain rotating service keys'
  means: the daemon gets no valid session keys from the mons; its clock is wrong, or the mons have no quorum
  cure: Correct the clock of this node with NTP (chrony). If it agrees with those of the mons, bring back mons until more than half are running. The daemon then starts automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'osd.3 0 unable to obtain rotating service keys; retrying'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/osd/OSD.cc
- id: ceph-verify-reply-could-not-decrypt-error
  says: 'verify_reply couldn''t decrypt with error'
  lasts: true
  means: 'two daemons or a client and a daemon have different keys: a clock is wrong, or an address now belongs to another cluster'
  cure: 'Synchronize the clocks of the hosts with NTP (chrony), then restart the daemon or client that logs this line: daemons one at a time, and no CSI node plugin. If the clocks agree, see whether the address in the line belongs to a daemon of another Ceph cluster.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'when the clocks agree, unless the pod is a CSI node plugin'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'cephx: verify_reply couldn''t decrypt with error: error decoding block for decryption'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/auth/cephx/CephxProtocol.cc
- id: ceph-wait-auth-rotating-timed-out-maybe-i
  says: 'wait_auth_rotating timed out -- maybe I have a clock skew'
  lasts: true
  means: 'the OSD aborted after failing ten times to get a valid session key from the mons: its clock is wrong, or the mons have no quorum'
  cure: Correct the clock of {node} with NTP (chrony). If it agrees with those of the mons, bring back mons until more than half are running. The OSD then starts automatically.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'osd.3 512 init wait_auth_rotating timed out -- maybe I have a clock skew against the monitors?'
  source: https://github.com/ceph/ceph/pull/54556
