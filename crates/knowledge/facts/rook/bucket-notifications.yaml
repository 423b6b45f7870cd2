messages:
- id: rook-bucket-notification-label-mismatch-ignoring-key
  says: 'bucket notification label mismatch. ignoring key "{key}" value "{value}"'
  lasts: true
  means: the label on the OBC that requests notifications names the notification only once, and Rook requires the same name in its key and its value
  cure: 'Write the label as bucket-notification-NAME: NAME, with the name of the CephBucketNotification in both places.'
  run:
  - {changes: 'kubectl -n <namespace> label objectbucketclaim <claim> {key}- bucket-notification-{value}={value} --overwrite', if: 'with the OBC, if the notification is called {value}'}
  seen: 'bucket notification label mismatch. ignoring key "bucket-notification-uploads" value "true"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-notifications.md
- id: rook-cephbucketnotification-not-provisioned-yet
  says: 'CephBucketNotification "{notification}" not provisioned yet'
  lasts: true
  means: the OBC requests the notification {notification}, and there is no CephBucketNotification of this name in its namespace
  cure: Create the CephBucketNotification in the namespace of the OBC, or correct the label bucket-notification-NAME of the OBC.
  seen: 'failed to reconcile. CephBucketNotification "app/uploads" not provisioned yet: cephbucketnotifications.ceph.rook.io "uploads" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/notification/obc_label_controller.go
- id: rook-failed-provision-cephbuckettopic
  says: 'failed to provision CephBucketTopic "{topic}"'
  if: ['Object spec.endpoint.amqp.ackLevel = routeable']
  releases: 'rook <1.20.4'
  lasts: true
  means: the topic requests the acknowledgement "routeable", the only spelling that this version of Rook allows, and the gateway accepts only "routable"
  cure: 'Set spec.endpoint.amqp.ackLevel of the CephBucketTopic to broker, which waits for the broker itself. Since Rook 1.20.4 routable can be used.'
  run:
  - {changes: 'kubectl -n {object_ns} patch cephbuckettopic {object} --type merge -p ''{"spec":{"endpoint":{"amqp":{"ackLevel":"broker"}}}}'''}
  seen: 'topic creation failed for CephBucketTopic "app/my-topic": failed to provision CephBucketTopic "app/my-topic": operation error SNS: CreateTopic'
  source: https://github.com/rook/rook/issues/18132
- id: rook-failed-provisioning-cephbucketnotification-x509
  says: 'failed to provisioning CephBucketNotification "{notification}"{...}x509:'
  releases: 'rook <1.10.11'
  lasts: true
  means: the operator does not trust the certificate of the object store, and when it sets up notifications it ignores insecureSkipVerify in this version
  cure: Append the certificate of the issuing CA to tls.crt (or cert) of the Secret in spec.gateway.sslCertificateRef. Or upgrade Rook to 1.10.11 or later, which honors insecureSkipVerify. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<chain file> --key=<key file> --dry-run=client -o yaml | kubectl apply -f -', if: 'for a Secret of the type kubernetes.io/tls, with certificate and CA in one file'}
  seen: 'failed to provisioning CephBucketNotification "rook-ceph/my-notification" for bucket "photos": RequestError: send request failed caused by: Put "https://rook-ceph-rgw-my-store.rook-ceph.svc/photos?notification=": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/commit/c0c4c3033
- id: rook-failed-retrieve-cephbuckettopic
  says: 'failed to retrieve CephBucketTopic "{topic}"'
  lasts: true
  means: 'the CephBucketNotification sends to the topic {topic}, and there is no such CephBucketTopic'
  cure: 'Create the CephBucketTopic in the same namespace as the CephBucketNotification, or correct spec.topic there.'
  run:
  - {changes: 'kubectl -n <namespace> patch cephbucketnotification <name> --type merge -p ''{"spec":{"topic":"<topic>"}}''', if: 'if spec.topic is wrong'}
  seen: 'topic "app/my-topic" not provisioned yet: failed to retrieve CephBucketTopic "app/my-topic": cephbuckettopics.ceph.rook.io "my-topic" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/topic/provisioner.go
- id: rook-get-secret-value-cephbuckettopic-spec-endpoint-kafka
  says: 'failed to get secret value from CephBucketTopic "{topic}" .spec.endpoint.kafka.'
  lasts: true
  means: the CephBucketTopic {topic} references a Secret or a key in it for the Kafka credentials that does not exist
  cure: Create the Secret with that key in the namespace of the topic, or correct userSecretRef and passwordSecretRef in spec.endpoint.kafka. The topic is created automatically afterwards.
  run:
  - {changes: 'kubectl -n <namespace> create secret generic <secret> --from-file=<key>=<file>', if: 'if the Secret is missing'}
  seen: 'failed to get secret value from CephBucketTopic "apps/uploads" .spec.endpoint.kafka.passwordSecretRef "&SecretKeySelector{Key:password}"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/topic/provisioner.go
- id: rook-missing-endpoint-spec
  says: 'missing endpoint spec'
  lasts: true
  means: the CephBucketTopic does not specify where the notifications should go
  cure: 'Write one of http, amqp and kafka, each with its uri, under spec.endpoint of the CephBucketTopic.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": missing endpoint spec'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/topic.go
- id: rook-missing-topic-inside-arn
  says: 'is missing a topic inside ARN'
  lasts: true
  means: the object store returned an address for the CephBucketTopic that names no topic, so notifications cannot use it
  cure: Delete the CephBucketTopic and recreate it; its notifications follow.
  seen: 'CephBucketTopic "uploads" is missing a topic inside ARN "arn:aws:sns:my-store::"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/notification/provisioner.go
- id: rook-multiple-endpoint-specs
  says: 'multiple endpoint specs'
  lasts: true
  means: 'the CephBucketTopic has more than one endpoint, and a topic can have only one'
  cure: 'Keep one of http, amqp and kafka under spec.endpoint of the CephBucketTopic, and create another CephBucketTopic for each of the others.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": multiple endpoint specs'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/topic.go
- id: rook-no-arn-topic-cephbuckettopic-not-provisioned-yet
  says: 'no ARN in topic. CephBucketTopic "{topic}" was not provisioned yet'
  means: a bucket notification uses the CephBucketTopic {topic}, which the object store has not accepted yet
  cure: Correct endpoint or object store of the CephBucketTopic {topic}, as its status indicates; the notification then is set up automatically.
  seen: 'no ARN in topic. CephBucketTopic "app/my-topic" was not provisioned yet'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/topic/provisioner.go
- id: rook-object-store-name-mismatch-between-topic-bucket
  says: 'object store name mismatch between topic and bucket'
  means: a bucket notification links a bucket of one object store with a CephBucketTopic of another
  cure: Set objectStoreName and objectStoreNamespace of the CephBucketTopic to the store that the StorageClass of the OBC names.
  run:
  - {changes: 'kubectl -n <namespace> patch cephbuckettopic <topic> --type merge -p ''{"spec":{"objectStoreName":"<store>","objectStoreNamespace":"{ns}"}}''', if: 'with the store of the bucket'}
  seen: 'object store name mismatch between topic and bucket. "rook-ceph/my-store" != "rook-ceph/other"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/notification/controller.go
- id: rook-objectbucketclaim-did-not-create-bucket-yet
  says: 'ObjectBucketClaim "{claim}" did not create the bucket yet'
  weak: true
  means: 'a bucket notification waits for the bucket of the ObjectBucketClaim {claim}, which is not bound yet'
  cure: 'Check why the OBC {claim} is not Bound: its StorageClass, or the object store behind it. The notification then is set up automatically.'
  seen: 'ObjectBucketClaim "app/backups" did not create the bucket yet'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/notification/controller.go
- id: rook-spec-events-unsupported-value
  says: 'spec.events[{index}]: Unsupported value'
  lasts: true
  means: the CephBucketNotification requests an event that Rook does not know
  cure: 'Write events in full, with the suffix: s3:ObjectCreated:* and s3:ObjectRemoved:*, or one of the others that the message lists.'
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectCreated": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-notifications.md
- id: rook-spec-events-unsupported-value-s3-objectlifecycle
  says: 'spec.events[{index}]: Unsupported value: "s3:ObjectLifecycle:'
  releases: 'rook <1.18.9'
  lasts: true
  means: the object store can report events of lifecycle rules, but this Rook version does not let a CephBucketNotification request them
  cure: Upgrade Rook to 1.18.9 or later, together with its CRDs. Until then leave these events out of spec.events of the CephBucketNotification; s3:ObjectRemoved:* and s3:ObjectCreated:* are allowed. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectLifecycle:Expiration:Current": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/commit/c103c72f0
- id: rook-spec-events-unsupported-value-s3-objectsynced
  says: 'spec.events[{index}]: Unsupported value: "s3:ObjectSynced:'
  releases: 'rook <1.18.9'
  lasts: true
  means: the object store can report objects that came from another zone, but this Rook version does not let a CephBucketNotification request that
  cure: Upgrade Rook to 1.18.9 or later, together with its CRDs. Until then leave these events out of spec.events of the CephBucketNotification. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'The CephBucketNotification "uploads" is invalid: spec.events[0]: Unsupported value: "s3:ObjectSynced:Create": supported values: "s3:ObjectCreated:*", "s3:ObjectCreated:Put"'
  source: https://github.com/rook/rook/commit/c103c72f0
- id: rook-unknown-field-spec-endpoint-kafka-secretref
  says: 'unknown field "spec.endpoint.kafka.{part}SecretRef"'
  releases: 'rook >=1.17.0, rook <1.17.2'
  lasts: true
  means: 'the CRD of Rook 1.17.0 and 1.17.1 has this field of the CephBucketTopic with a capital letter'
  cure: Upgrade Rook with its CRDs to 1.17.2 or later. Until then write UserSecretRef and PasswordSecretRef. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'CephBucketTopic in version "v1" cannot be handled as a CephBucketTopic: strict decoding error: unknown field "spec.endpoint.kafka.userSecretRef"'
  source: https://github.com/rook/rook/commit/e0ff72faf
- id: rook-unknown-field-spec-endpoint-kafka-secretref-since-1-17-2
  says: 'unknown field "spec.endpoint.kafka.{part}SecretRef"'
  releases: 'rook >=1.17.2'
  lasts: true
  means: since Rook 1.17.2 this field of the CephBucketTopic begins with a lowercase letter
  cure: Write userSecretRef and passwordSecretRef in spec.endpoint.kafka. If they are already spelled that way, apply crds.yaml of the running Rook version.
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if the manifest has the small letters already, unless Helm manages the CRDs'}
  seen: 'CephBucketTopic in version "v1" cannot be handled as a CephBucketTopic: strict decoding error: unknown field "spec.endpoint.kafka.UserSecretRef"'
  source: https://github.com/rook/rook/commit/e0ff72faf
- id: rook-uri-schema
  says: 'URI schema "{scheme}" no in [{...}]'
  lasts: true
  means: the address in the CephBucketTopic begins with {scheme}, which does not match the type of its endpoint
  cure: 'Begin spec.endpoint.*.uri of the CephBucketTopic with the scheme of that endpoint: http:// or https:// for http, amqp:// or amqps:// for amqp, kafka:// for kafka.'
  seen: 'failed to reconcile CephBucketTopic "app/my-topic". invalid CephBucketTopic "app/my-topic": URI schema "tcp" no in [kafka]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/topic.go
