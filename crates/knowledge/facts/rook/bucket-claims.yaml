messages:
- id: rook-bucket-already-exists-owned-different-obc
  says: 'bucket "{bucket}" already exists and is owned by "{owner}" for different OBC'
  lasts: true
  means: two ObjectBucketClaims request the same bucket {bucket}, and it belongs to the first, whose user is {owner}
  cure: 'Give the second OBC a bucketName of its own, or generateBucketName. To share one bucket, create a StorageClass with the parameter bucketName set to {bucket}, and a new OBC of that class without a bucketName. Delete neither OBC while it names {bucket}: that can delete the bucket and its data, even if the other one created it.'
  possible_fields: ['Object spec.bucketName']
  seen: 'error provisioning bucket: bucket "backups" already exists and is owned by "obc-app-backups-1c0de000" for different OBC'
  source: https://github.com/rook/rook/commit/b39e81329
- id: rook-ceph-cosi-driver-namespace-must-same-operator
  says: 'Ceph COSI Driver namespace must be same as operator'
  means: the CephCOSIDriver was created in a namespace other than the Rook operator's
  cure: Delete it and create it in the namespace {operator_ns}.
  seen: 'failed to reconcile CephCOSIDriver "app/ceph-cosi-driver". Ceph COSI Driver namespace must be same as operator'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/cosi/controller.go
- id: rook-ceph-object-user-not-found
  says: 'Ceph object user "{user}" not found'
  lasts: true
  means: 'additionalConfig.bucketOwner of the ObjectBucketClaim names the user {user}, which the object store does not have'
  cure: Create the user with a CephObjectStoreUser first, or remove bucketOwner from the OBC, so that Rook creates a user for it. If the bucket exists, Rook gives it to that user, and clients with the keys of its former owner lose access.
  run:
  - {changes: 'kubectl -n <namespace> patch objectbucketclaim <claim> --type merge -p ''{"spec":{"additionalConfig":{"bucketOwner":null}}}''', if: 'if Rook should create a user for it'}
  seen: 'unable to get user "team-a" creds: Ceph object user "team-a" not found: NoSuchUser'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/rgw-handlers.go
- id: rook-ceph-rgw-x509-certificate-expired
  says: 'rook-ceph-rgw-{...}x509: certificate has expired'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  overrides: [kubernetes-x509-certificate-expired-not-yet-valid]
  lasts: true
  means: the certificate of the object store has expired, so the operator and all clients refuse to talk to it
  cure: Renew the certificate in the Secret that spec.gateway.sslCertificateRef of the CephObjectStore names, then restart the gateways, which read it only when they start. With cert-manager check why the Certificate is not Ready.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'without cert-manager, for a Secret of the type kubernetes.io/tls'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when the Secret has the new certificate'}
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate has expired or is not yet valid'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-ceph-rgw-x509-certificate-signed-unknown
  says: 'rook-ceph-rgw-{...}x509: certificate signed by unknown authority'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  lasts: true
  means: 'the operator does not trust the certificate of the object store, because its Secret lacks the CA that signed it'
  cure: Put the whole chain with the CA into the certificate in the Secret that spec.gateway.sslCertificateRef names (tls.crt, or the key cert of an Opaque Secret); the operator trusts what is in it. Only for tests add the key insecureSkipVerify with the value true.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<chain file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for a Secret of the type kubernetes.io/tls, with the whole chain in a file'}
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user?format=json": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-cephobjectstore-not-found
  says: 'cephObjectStore not found'
  means: the StorageClass of the OBC references a CephObjectStore that does not exist
  cure: 'Recreate the StorageClass with objectStoreName and objectStoreNamespace of an existing CephObjectStore; these parameters cannot be changed. If it has bound OBCs, name only the store that holds their buckets: in another one Rook gives them empty buckets and overwrites their Secrets.'
  look:
  - 'StorageClass/{storageclass} parameters.objectStoreName'
  - 'StorageClass/{storageclass} parameters.objectStoreNamespace'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected file, and the same store if the class has bound OBCs'}
  seen: 'error provisioning bucket: failed to set admin ops api client: cephObjectStore not found: cephobjectstores.ceph.rook.io "my-store" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/util.go
- id: rook-cosi-user
  says: 'COSI user "cosi"'
  unless: 'creating COSI user'
  releases: 'rook >=1.13.0, rook <1.15.7'
  weak: true
  means: this version of Rook creates a user for the COSI driver in every object store, even where nobody uses COSI, and the gateway does not respond to that yet
  cure: 'Wait a few minutes after the store was created: the operator retries automatically. If it persists, the text after it shows what the gateway lacks. Rook 1.15.7 and later no longer create this user.'
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get COSI user "cosi": Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user": connect: connection refused'
  source: https://github.com/rook/rook/commit/fc08e87d4
- id: rook-create-object-user-rgw-admin-ops
  says: 'failed to create object user "rgw-admin-ops-user"'
  means: the operator cannot create its own user in the object store, so no users and buckets can be created
  cure: 'It depends on the rest of the message. "still initializing": wait. A timeout: placement groups of the store''s pools are not active, fix Ceph. "period does not have zone": the multisite settings are incomplete; set the zone, zone group and realm objects correctly.'
  seen: 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store"'
  source: https://github.com/rook/rook/issues/12024
- id: rook-error-creating-bucket-x509
  says: 'error creating bucket "{bucket}"{...}x509:'
  releases: 'rook <1.10.3'
  lasts: true
  means: the operator does not trust the certificate of the object store, and when it creates a bucket it ignores insecureSkipVerify in this version
  cure: Append the certificate of the issuing CA to tls.crt (or cert) of the Secret in spec.gateway.sslCertificateRef; the OBC is then provisioned automatically. Or upgrade Rook to 1.10.3 or later, which honors insecureSkipVerify. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<chain file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for a Secret of the type kubernetes.io/tls, with certificate and CA in one file'}
  seen: 'error provisioning bucket: error creating bucket "photos": RequestError: send request failed caused by: Put "https://rook-ceph-rgw-my-store.rook-ceph.svc/photos": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/d605ba4cf
- id: rook-expected-either-bucketname-generatebucketname
  says: 'expected either bucketName or generateBucketName defined'
  lasts: true
  means: 'the ObjectBucketClaim names no bucket'
  cure: Add generateBucketName (the prefix of a random name) or bucketName to the spec of the ObjectBucketClaim.
  run:
  - {changes: 'kubectl -n <namespace> patch objectbucketclaim <claim> --type merge -p ''{"spec":{"generateBucketName":"<prefix>"}}''', if: 'with the beginning of a name'}
  seen: 'error composing bucket name: expected either bucketName or generateBucketName defined'
  source: https://github.com/kube-object-storage/lib-bucket-provisioner/blob/d1a8c34382f127670e363ae925ae6087e8b2c7bf/pkg/provisioner/helpers.go
- id: rook-failed-delete-account-manual-cleanup-may-required
  says: 'failed to delete account "{account}", manual cleanup may be required'
  lasts: true
  means: 'the account {account} still has users or buckets, and Ceph deletes only empty accounts'
  cure: Check whether the account is really meant to be deleted, and back up what is still needed from its buckets.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: 'Then delete the users and buckets of the account.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list --account-id={account} --rgw-realm={store}'}
  seen: 'failed to delete account "RGW12345678901234567", manual cleanup may be required if the account contains S3 resources: BucketNotEmpty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/account/controller.go
- id: rook-failed-discover-endpoint-ip-empty
  says:
  - 'failed to discover endpoint IP (is empty)'
  - 'failed to discover endpoint port (is empty)'
  lasts: true
  means: 'the StorageClass of the bucket names an endpoint that is not of the form host:port'
  cure: 'Recreate the StorageClass with endpoint as host:port without http://, or leave endpoint out and set objectStoreName and objectStoreNamespace. Keep the same object store: in another one bound OBCs get empty buckets.'
  look: ['StorageClass/{storageclass} parameters.endpoint']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected file'}
  seen:
  - 'error provisioning bucket: failed to set admin ops api client: failed to discover endpoint IP (is empty)'
  - 'error provisioning bucket: failed to set admin ops api client: failed to discover endpoint port (is empty)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/provisioner.go
- id: rook-failed-get-admin-ops-api-context
  says: 'failed to get admin ops API context'
  if: ['Object metadata.deletionTimestamp']
  releases: 'rook <1.19.3'
  means: the object store is to be deleted, and this version of Rook first tries to query it for buckets, which fails when its pools do not exist
  cure: Upgrade Rook to 1.19.3 or later, which deletes a store without pools. If the pools exist, get their placement groups active; Rook then continues automatically. If the deletion was a mistake, follow "Restoring CRDs After Deletion" of the disaster recovery guide instead. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.3', if: 'on Rook 1.19, without Helm'}
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get admin ops API context: failed to create or retrieve rgw admin ops user'
  source: https://github.com/rook/rook/commit/a7f176b36
- id: rook-failed-get-storage-class
  says: 'failed to get storage class for {kind} "{claim}"'
  lasts: true
  means: the StorageClass of the OBC is gone, and Rook needs it to create the bucket as well as to delete it
  cure: Check whether the OBC {claim} is being deleted. If not, recreate the StorageClass with the same name, provisioner, parameters and reclaimPolicy (the default, Delete, would replace Retain on existing buckets); the OBC then continues automatically.
  risky:
    loses: an OBC that is being deleted can take its bucket and all objects with it, even if another OBC created that bucket, so copy what is needed first
    advice: If it is being deleted, recreating the StorageClass lets that finish.
  seen: 'failed to get storage class for OB "obc-app-photos". storageclasses.storage.k8s.io "rook-ceph-delete-bucket" not found'
  source: https://github.com/rook/rook/issues/9204
- id: rook-failed-list-buckets-cephobjectstore
  says: 'failed to list buckets in CephObjectStore'
  means: the CephObjectStore is being deleted, but its gateway does not report whether buckets are left
  cure: Bring the pods rook-ceph-rgw-* back, so that the operator can look for buckets; the deletion then continues or names the buckets that block it. If the deletion was a mistake, follow "Restoring CRDs After Deletion" of the disaster recovery guide instead.
  look: ['Pods {ns} app=rook-ceph-rgw']
  seen: 'failed to get dependents of CephObjectStore "rook-ceph/my-store": failed to list buckets in CephObjectStore "rook-ceph/my-store"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/dependents.go
- id: rook-failed-parse-quota-quantity
  says: 'failed to parse {field} quota: failed to parse "{value}" as a quantity'
  lasts: true
  means: '{field} of the ObjectBucketClaim is {value}, and that is not a valid Kubernetes quantity'
  cure: 'Write {field} in spec.additionalConfig of the OBC as a number, with a unit such as Gi or G if need be: 10Gi, not 10GB.'
  run:
  - {changes: 'kubectl -n <namespace> patch objectbucketclaim <claim> --type merge -p ''{"spec":{"additionalConfig":{"{field}":"<quantity>"}}}''', if: 'with a quantity such as 10Gi'}
  seen: 'error provisioning bucket: failed to process additionalConfig: failed to parse maxSize quota: failed to parse "10GB" as a quantity: quantities must match the regular expression'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/util.go
- id: rook-failed-set-lifecycle-configuration-bucket
  says:
  - 'failed to set lifecycle configuration for bucket "{bucket}"{...}MalformedXML'
  - 'failed to set lifecycle configuration for bucket "{bucket}"{...}InvalidRequest'
  - 'failed to set lifecycle configuration for bucket "{bucket}"{...}InvalidArgument'
  lasts: true
  means: the object store does not accept the rules in spec.additionalConfig.bucketLifecycle of the OBC
  cure: 'Correct them: each rule needs an ID of its own, a Status, a Filter or Prefix, and at least one action with a number of days above 0. Transitions may only name storage classes that the object store has. Check each Expiration first: it also deletes existing objects, and an empty Prefix or Filter matches the whole bucket.'
  possible_fields: ['Object spec.additionalConfig.bucketLifecycle']
  seen:
  - 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error MalformedXML: UnknownError'
  - 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error InvalidRequest: UnknownError'
  - 'failed to set lifecycle configuration for bucket "logs": operation error S3: PutBucketLifecycleConfiguration, https response error StatusCode: 400, api error InvalidArgument: UnknownError'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
- id: rook-failed-unmarshal-lifecycle-configuration-bucket
  says: 'failed to unmarshal lifecycle configuration for bucket "{bucket}"'
  lasts: true
  means: bucketLifecycle of the ObjectBucketClaim is not valid JSON for a lifecycle
  cure: 'Write it as one JSON object with the key Rules, as aws s3api put-bucket-lifecycle-configuration expects it: names in capital letters, ID, Status, Prefix or Filter, and numbers without quotes. Check each Expiration first: it also deletes existing objects, and an empty Prefix or Filter matches the whole bucket.'
  possible_fields: ['Object spec.additionalConfig.bucketLifecycle']
  seen: 'failed to set bucket lifecycle: failed to unmarshal lifecycle configuration for bucket "photos": invalid character ''R'' looking for beginning of object key string'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/provisioner.go
- id: rook-invalid-location-constraint
  says: 'InvalidLocationConstraint'
  lasts: true
  means: the StorageClass of the bucket requests a region that the object store does not have
  cure: Recreate the StorageClass without the parameter region, or with the name of the zone group of the store (us-east-1 also stands for the default). The operator retries the waiting OBCs; do not delete them, as that can delete a bucket.
  look: ['StorageClass/{storageclass} parameters.region']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with region removed or corrected in the file'}
  seen: 'error provisioning bucket: error creating bucket "x": InvalidLocationConstraint: The specified location-constraint is not valid'
  source: https://github.com/rook/rook/issues/9486
- id: rook-invalid-obc-provisioner-name-prefix
  says: 'invalid OBC provisioner name prefix "{prefix}"'
  lasts: true
  means: ROOK_OBC_PROVISIONER_NAME_PREFIX is {prefix}, and the name of a provisioner cannot start with that
  cure: Set ROOK_OBC_PROVISIONER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config to lowercase letters, digits and dashes, or remove it. StorageClasses of buckets must name the same provisioner.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OBC_PROVISIONER_NAME_PREFIX":"<prefix>"}}''', if: 'with small letters, digits and dashes'}
  seen: 'failed to start bucket provisioner: invalid OBC provisioner name prefix "My_Prefix". [a lowercase RFC 1123 subdomain must consist of lower case]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-listen-unix-var-lib-cosi-sock-bind
  says: 'listen unix /var/lib/cosi/cosi.sock: bind: address already in use'
  means: the COSI driver was restarted in the same pod, and the socket from its first start is still there
  cure: Delete the pod ceph-cosi-driver-*; the new one starts with an empty directory.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/ceph-cosi-driver'}
  seen: '"Exiting on error" err="Failed to start server: listen unix /var/lib/cosi/cosi.sock: bind: address already in use"'
  source: https://github.com/rook/rook/issues/16208
- id: rook-malformed-buckethost
  says: 'malformed BucketHost "{host}"'
  lasts: true
  means: the ObjectBucket of an OBC from before Rook 1.11 does not specify which object store it belongs to, and its address {host} does not show that either
  cure: Add objectStoreName and objectStoreNamespace to spec.additionalState of the ObjectBucket, as newer ones have. The bucket itself is intact.
  run:
  - {changes: 'kubectl patch objectbucket <name> --type merge -p ''{"spec":{"additionalState":{"objectStoreName":"<store>","objectStoreNamespace":"{ns}"}}}''', if: 'with the ObjectBucket and its store'}
  seen: 'malformed BucketHost "s3.example.com": malformed domain name "s3.example.com"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/util.go
- id: rook-more-than-one-instance-cephcosidriver-found
  says: 'more than one instance of CephCOSIDriver found'
  means: there are several CephCOSIDrivers in the Kubernetes cluster, and Rook supports only one
  cure: Keep the one in the namespace of the operator and delete the others.
  seen: 'more than one instance of CephCOSIDriver found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/cosi/controller.go
- id: rook-msg-unsupported-provisioner
  says: '"msg"="unsupported provisioner"'
  in: [rook-ceph-operator]
  means: the StorageClass of an ObjectBucketClaim names a provisioner that this operator does not serve
  cure: 'Recreate the StorageClass with the provisioner {ns}.ceph.rook.io/bucket, or the one in the line "launched watching for provisioner" of the operator; ROOK_OBC_WATCH_OPERATOR_NAMESPACE decides which. Classes of other products or other Ceph clusters are correctly ignored: leave them, or their OBCs lose their buckets.'
  look: ['StorageClass/{storageclass} provisioner']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the class is meant for this Ceph cluster, with the corrected provisioner in the file'}
  seen: 'controller.go:223]  "msg"="unsupported provisioner" "key"="metrics/backups" "got"="ceph.rook.io/bucket"'
  source: https://github.com/rook/rook/issues/5675
- id: rook-nosuch-bucket
  says: 'NoSuchBucket'
  in: [rook-ceph-operator, cephobjectstore, objectbucketclaim]
  weak: true
  means: 'the object store has no bucket of this name: it was deleted there, or the gateway interprets the host name it is called by as a bucket name'
  cure: 'Check with "radosgw-admin bucket list" whether the bucket still exists. If it does, remove rgw_dns_name where it is set: rook-config-override, spec.cephConfig or spec.gateway.rgwConfig. Since Rook 1.15 host names of your own belong in spec.hosting.dnsNames of the CephObjectStore. List there all names that clients use, and do so first: clients that put the bucket into the host name need one of the two settings.'
  look: ['Setting rgw_dns_name']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> rgw_dns_name', if: 'if the bucket exists and no client depends on the option, for each section that has it'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list --rgw-realm={store}'}
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: https://github.com/rook/rook/issues/15084
- id: rook-nosuch-bucket-rgw-dns-name
  says: 'NoSuchBucket'
  in: ['objectbucketclaim', 'cephobjectstore', 'rook-ceph-operator']
  if: ['Setting rgw_dns_name']
  lasts: true
  means: rgw_dns_name is set to a name other than the one by which the operator calls the gateway, so the gateway interprets that host name as a bucket name
  cure: 'Remove rgw_dns_name from "ceph config dump" (ceph config rm), rook-config-override and spec.cephConfig, and restart the gateways and the operator. Since Rook 1.15 list your own host names in spec.hosting.dnsNames of the CephObjectStore, which keeps the name of the Service valid. List there all names that clients use, and do so first: clients that put the bucket into the host name need one of the two settings.'
  look: ['Setting rgw_dns_name']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'first, if it stands in spec.cephConfig'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> rgw_dns_name', if: 'for each section that has it'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'afterwards'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: 'https://github.com/rook/rook/issues/15084'
- id: rook-nosuch-bucket-rgw-dns-name-set
  says: 'NoSuchBucket'
  in: ['cephobjectstore', 'objectbucketclaim', 'rook-ceph-operator']
  if: ['ConfigMap/rook-config-override data.config has rgw_dns_name']
  lasts: true
  means: rgw_dns_name is set to a name other than the one by which the operator calls the gateway, so the gateway interprets that host name as a bucket name
  cure: 'Remove rgw_dns_name from "ceph config dump" (ceph config rm), rook-config-override and spec.cephConfig, and restart the gateways and the operator. Since Rook 1.15 list your own host names in spec.hosting.dnsNames of the CephObjectStore, which keeps the name of the Service valid. List there all names that clients use, and do so first: clients that put the bucket into the host name need one of the two settings.'
  look: ['Setting rgw_dns_name']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when rgw_dns_name is set nowhere'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'error provisioning bucket: Provision: can''t create ceph user: failed to get ceph user "ceph-user-x1": NoSuchBucket tx000001-0061ea-3a6490-my-store'
  source: 'https://github.com/rook/rook/issues/15084'
- id: rook-obc-changed-compared-ob
  says: 'obc "{claim}" {field} has changed compared to ob'
  lasts: true
  means: '{field} of the ObjectBucketClaim {claim} was changed after its bucket was created, and it is immutable'
  cure: Restore the previous value of {field} in the OBC, its chart or its GitOps source; it is in the ObjectBucket. For another bucket or class create a new OBC and copy the data. Deleting the old OBC can delete its bucket.
  run:
  - {changes: 'kubectl -n <namespace> edit objectbucketclaim <claim>', if: 'to put the former {field} back'}
  seen: 'obc "backups" bucketName has changed compared to ob "obc-app-backups"'
  source: https://github.com/kube-object-storage/lib-bucket-provisioner/blob/d1a8c34382f127670e363ae925ae6087e8b2c7bf/pkg/provisioner/resourcehandlers.go
- id: rook-obc-config-not-allowed
  says: 'OBC config "{key}" is not allowed'
  releases: 'rook >=1.17'
  means: the ObjectBucketClaim uses {key}, which administrators must allow first since Rook 1.17
  cure: 'Add {key} to ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS in the ConfigMap rook-ceph-operator-config (default maxObjects,maxSize), if users may set it. First check all OBCs that have it: bucketLifecycle can delete existing objects, and bucketOwner and bucketPolicy can lock clients out. Or remove {key} from the OBC, unless clients of an existing bucket depend on it: the bucket loses that setting.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS":"maxObjects,maxSize,{key}"}}''', if: 'if users may set {key} and the setting has its default'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if it lists other fields already', hazard: loosen-security}
  seen: 'error provisioning bucket: failed to process additionalConfig: OBC config "bucketPolicy" is not allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/util.go
- id: rook-pool-placement-immutable
  says: 'pool placement {kind} pool is immutable'
  releases: 'rook >=1.19.3'
  means: a placement under sharedPools.poolPlacements names a different {kind} pool than before, and the buckets it has are in the old one
  cure: 'Put the old pool back. For new buckets add a placement of its own with the other pools, and specify that in the StorageClass or when the bucket is created. Do not mark it default: Rook would point existing buckets at its pools.'
  seen: 'CephObjectStore.ceph.rook.io "my-store" is invalid: spec.sharedPools.poolPlacements[0].dataPoolName: Invalid value: "string": pool placement data pool is immutable'
  source: https://github.com/rook/rook/commit/845293c3c
- id: rook-provisioner-returned-empty-object-bucket
  says: 'provisioner returned empty object bucket'
  lasts: true
  means: 'the StorageClass of the ObjectBucketClaim has the parameter bucketName, so it shares a bucket that must exist, and that bucket does not'
  cure: Create that bucket in the object store first. Or, if each OBC should get a bucket of its own, use a StorageClass without the parameter bucketName. The OBC then binds automatically.
  look: ['StorageClass/{storageclass} parameters.bucketName']
  seen: 'error syncing ''app/backups'': provisioner returned empty object bucket, requeuing'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/bucket/provisioner.go
- id: rook-run-command-master-zone
  says: 'Please run the command on master zone'
  lasts: true
  means: this object store is a second zone, and users and buckets can be created only in the master zone
  cure: Create users and OBCs on the cluster of the master zone; they are replicated to the second one. If the operator itself reports this, upgrade Rook to 1.8 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'Please run the command on master zone. Performing this operation on non-master zone leads to inconsistent metadata between zones'
  source: https://github.com/rook/rook/issues/8671
- id: rook-s3-user-uid-following-buckets
  says: 's3 user uid="{user}" have following buckets'
  lasts: true
  means: 'the user {user} of the object store is being deleted, but still owns buckets'
  cure: Check that no client still uses the keys of {user}. Then link the buckets to another user ("radosgw-admin bucket link"). The deletion of the user then completes automatically.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: Or delete the buckets that nobody needs.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket link --bucket=<bucket> --uid=<other user> --rgw-realm={store}', if: 'if no client uses the keys of {user}, for each bucket that shall stay'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list --uid={user} --rgw-realm={store}'}
  seen: 's3 user uid="my-user" have following buckets "[ "photos" ]": exit status 17'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/user.go
