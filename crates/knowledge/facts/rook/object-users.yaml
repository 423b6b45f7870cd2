messages:
- id: rook-accesskey-secretkey-missing
  says: 'AccessKey and SecretKey are missing'
  lasts: true
  means: 'the user of the object store that the operator works with has no access key any more'
  cure: 'Give it a new one with "radosgw-admin key create"; the operator finds it at its next run.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid=rgw-admin-ops-user --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} --key-type=s3 --gen-access-key --gen-secret > /dev/null'}
  seen: 'failed to create object user "rgw-admin-ops-user". error code 2 for object store "my-store": AccessKey and SecretKey are missing'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user.go
- id: rook-account-id-name-already-exists-rgw
  says: 'an account with this ID or name already exists in RGW'
  lasts: true
  means: 'the object store already has an account with the ID or the name that this CephObjectStoreAccount wants'
  cure: 'Give the CephObjectStoreAccount another name. Delete the old account only if no user, role or bucket belongs to it any more.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin account list --rgw-realm={store}'}
  seen: 'failed to create account with ID "RGW12345678901234567" and name "team-a": an account with this ID or name already exists in RGW; ensure no conflicting account exists'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/account/controller.go
- id: rook-account-id-name-already-exists-rgw-before-1-20-3
  says: 'an account with this ID or name already exists in RGW'
  releases: 'rook >=1.20.0, rook <1.20.3'
  means: a CephObjectStoreAccount of this name existed before, and this Rook version leaves the account in the object store when its object is deleted
  cure: Check which users belong to the old account. If there are none, remove it with "radosgw-admin account rm"; Rook then creates the new one. Rook 1.20.3 and later remove it automatically.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin account list --rgw-realm={store}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list --account-id=<account> --rgw-realm={store}', if: 'to see the users of the old account'}
  seen: 'failed to create account with ID "RGW12345678901234567" and name "team-a": an account with this ID or name already exists in RGW; ensure no conflicting account exists'
  source: https://github.com/rook/rook/commit/cca7020f0
- id: rook-already-exists-rgw-but-not-managed-cr
  says: already exists in RGW but is not managed by this CR
  lasts: true
  means: the object store already has an account with this ID, which someone else created
  cure: 'Remove accountID from the spec of the CephObjectStoreAccount, so that Rook creates one. The field is immutable: another ID needs a new CephObjectStoreAccount. Do not delete the account that exists: its users and buckets belong to it.'
  seen: account ID "RGW12345678901234567" already exists in RGW but is not managed by this CR; refusing to adopt a foreign account
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/account/controller.go
- id: rook-cephobjectstoreuser-does-not-match-store-referenced
  says: 'on CephObjectStoreUser does not match store "{store}" on referenced CephObjectStoreAccount "{account}"'
  lasts: true
  means: 'the user and its account {account} name different object stores, and an account is valid in its own store only'
  cure: Set spec.store of the CephObjectStoreUser to {store}; buckets that it has in the other store stay there. accountRef cannot be changed, so for an account of its own store create a new user.
  run:
  - {changes: 'kubectl -n <namespace> patch cephobjectstoreuser <user> --type merge -p ''{"spec":{"store":"{store}"}}''', if: 'with the name of the user'}
  seen: 'store "store-b" on CephObjectStoreUser does not match store "store-a" on referenced CephObjectStoreAccount "team-a"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-could-not-find-cephobjectstore-referenced
  says: 'could not find CephObjectStore "{store}" referenced by CephObjectStoreUser'
  means: spec.store of the CephObjectStoreUser names {store}, and no such CephObjectStore exists in that namespace
  cure: Correct spec.store. If the store is in another namespace, set spec.clusterNamespace of the user and list the namespace of the user in spec.allowUsersInNamespaces of the store.
  possible_fields: ['Object spec.store']
  seen: 'could not find CephObjectStore "my-store" referenced by CephObjectStoreUser "app/my-user"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-displayname-not-iam-compatible
  says: 'displayName "{...}" is not IAM-compatible'
  means: the CephObjectStoreUser belongs to an account, and its display name has characters that accounts forbid
  cure: Set spec.displayName to letters, digits and + = , . @ - _ without spaces.
  run:
  - {changes: 'kubectl -n <namespace> patch cephobjectstoreuser <user> --type merge -p ''{"spec":{"displayName":"<name>"}}''', if: 'with a name without spaces'}
  seen: 'displayName "my user" is not IAM-compatible (must match [\w+=,.@-]+) when accountRef is set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-does-not-allow-creating-users-namespace
  says: 'does not allow creating users namespace "{namespace}"'
  means: the CephObjectStoreUser lives in {namespace}, which spec.allowUsersInNamespaces of its store does not list
  cure: 'Add {namespace} to spec.allowUsersInNamespaces of the CephObjectStore; the user follows automatically. Check first that its name is free in the store: Rook takes over a user of that name, and resets its caps, quotas and keys to the spec.'
  look: ['CephObjectStore/{store} spec.allowUsersInNamespaces']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'if that namespace may create users', hazard: loosen-security}
  seen: 'object store "my-store" does not allow creating users namespace "app", the namespace must first be added to allowUsersInNamespaces'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-failed-generate-userkeyspec
  says: 'failed to generate UserKeySpec for "{user}"'
  lasts: true
  means: 'a Secret or a key in it, which spec.keys of the CephObjectStoreUser names for its credentials, is missing'
  cure: 'Create the Secret in the namespace of the CephObjectStoreUser with both the access key and the secret key, under the names that accessKeyRef and secretKeyRef give. For a user that exists take the keys that its clients use: Rook removes all others.'
  look: ['Object spec.keys']
  run:
  - {changes: 'kubectl -n <namespace> create secret generic <secret> --from-file=<access entry>=<file> --from-file=<secret entry>=<file>', if: 'with the names that accessKeyRef and secretKeyRef give, and the present keys if the user exists'}
  seen: 'failed to generate UserKeySpec for "app": failed to get secret "rook-ceph/app-keys": Secret "app-keys" not found'
  source: https://github.com/rook/rook/pull/16038
- id: rook-failed-update-ceph-object-user-capabilities
  says: 'failed to update ceph object user "{user}" capabilities{...}InvalidCapability'
  lasts: true
  means: spec.capabilities of the CephObjectStoreUser {user} has one that this Ceph version does not support
  cure: Remove the newest ones from spec.capabilities, or upgrade Ceph. The documentation of radosgw for your Ceph version lists those that it has.
  possible_fields: ['Object spec.capabilities']
  seen: 'failed to create/update object store user "app": failed to update ceph object user "app" capabilities: InvalidCapability tx00000a1b2 my-store'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-generate-userkeyspec-get-secret-value
  says: 'failed to generate UserKeySpec for "{user}": failed to get secret value: failed to get secret "{secret}"'
  releases: 'rook >=1.17.0, rook <1.17.6'
  lasts: true
  means: the Secret {secret}, which spec.keys of the CephObjectStoreUser names, does not exist, and these Rook versions require it even to delete the user
  cure: If the user is to be deleted, recreate the Secret with any values under the names in spec.keys; the deletion then continues. If the user stays, give the Secret the correct keys. Rook 1.17.6 and later delete a user without it.
  look: ['Object spec.keys']
  run:
  - {changes: 'kubectl -n <namespace> create secret generic <secret> --from-literal=<access entry>=<access key> --from-literal=<secret entry>=<secret key>', if: 'with the names that spec.keys gives'}
  seen: 'failed to generate UserKeySpec for "app": failed to get secret value: failed to get secret "rook-ceph/app-keys": Secret "app-keys" not found'
  source: https://github.com/rook/rook/commit/02323205b
- id: rook-invalid-op-mask-specified-user
  says: 'invalid op-mask specified for user "{user}"'
  lasts: true
  means: spec.opMask of the CephObjectStoreUser {user} has a value that the gateway does not support
  cure: 'List only read, write and delete in spec.opMask; leave the field out to allow all three.'
  possible_fields: ['Object spec.opMask']
  seen: 'invalid op-mask specified for user "apps/reader"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-no-keys-set-user
  says: 'no keys set for user "{user}"'
  lasts: true
  means: 'someone removed all keys of the user {user} in the object store, and the CephObjectStoreUser names none'
  cure: Create a key with the command below; the operator then writes it to the Secret of the user. The buckets of {user} stay.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid={user} --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} --key-type=s3 --gen-access-key --gen-secret > /dev/null'}
  seen: 'failed to create/update object store user "app": no keys set for user "app"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-referenced-cephobjectstoreaccount-no-account-id-yet
  says: 'referenced CephObjectStoreAccount "{account}" has no account ID yet'
  releases: 'rook >=1.20'
  means: the account {account} is still being created, and the user has to wait for it
  cure: Wait a minute. If it persists, the events of the CephObjectStoreAccount {account} show why the object store does not create it.
  seen: 'referenced CephObjectStoreAccount "team-a" has no account ID yet'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-referenced-cephobjectstoreaccount-not-found
  says: 'referenced CephObjectStoreAccount "{account}" not found'
  means: spec.accountRef of the CephObjectStoreUser names {account}, which does not exist
  cure: Create the CephObjectStoreAccount {account}; the user then follows automatically. accountRef cannot be changed later, so for another account create a new user.
  seen: 'referenced CephObjectStoreAccount "team-a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-referenced-cephobjectstoreaccount-not-ready
  says: 'referenced CephObjectStoreAccount "{account}" is not ready'
  means: the user belongs to the account {account}, which the object store has not created yet
  cure: Check why the CephObjectStoreAccount is not Ready; its events name the cause. The user follows within seconds.
  seen: 'referenced CephObjectStoreAccount "team-a" is not ready'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user/controller.go
- id: rook-spec-capabilities-unsupported-value
  says: 'spec.capabilities.{kind}: Unsupported value'
  lasts: true
  means: 'the permissions of the CephObjectStoreUser are not written as Rook expects them'
  cure: Write each entry under spec.capabilities as "read", "write", "read, write" with a space after the comma, or "*".
  seen: 'The CephObjectStoreUser "app" is invalid: spec.capabilities.buckets: Unsupported value: "read,write": supported values: "*", "read", "write", "read, write"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-user-crd.md
- id: rook-user-reconcile-object-store-generate-ceph-secret
  says: 'user.(*ReconcileObjectStoreUser).generateCephUserSecret'
  means: the user has no key in the object store any more, and this Rook version crashes on that and does not try again
  cure: Create a key for the user with the command below (its name is that of the CephObjectStoreUser), then restart the operator, which writes it to the Secret. The buckets stay.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --uid=<user> --rgw-realm=<store> --key-type=s3 --gen-access-key --gen-secret', if: 'with the name of the CephObjectStoreUser and of its store'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'github.com/rook/rook/pkg/operator/ceph/object/user.(*ReconcileObjectStoreUser).generateCephUserSecret(0xc000a1e000, 0xc0012a4f60, 0xc0012a4f50)'
  source: https://github.com/rook/rook/commit/7f2a68fa9
