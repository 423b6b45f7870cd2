messages:
- id: ceph-access-denied-pool-fix-permissions-your-client
  says: 'access denied to pool {pool}. Fix the pool access permissions of your client'
  lasts: true
  means: the key of the gateway may not read the pool {pool}, so buckets are not resharded when they grow
  cure: 'Give the key the caps that Rook gives: osd "allow rwx". Check with "ceph auth ls" what the client of the gateway has, and correct it with "ceph auth caps".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.rgw.<name> mon ''allow rw'' osd ''allow rwx''', if: 'with the user of the gateway'}
  seen: 'ERROR: access denied to pool my-store.rgw.log:reshard. Fix the pool access permissions of your client'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_reshard.cc
- id: ceph-already-too-many-log-generations
  says: 'already has too many log generations'
  lasts: true
  means: the bucket was resharded several times, and the other zones have not yet synced what was written before
  cure: Let the other zones catch up first ("radosgw-admin bucket sync status"), and fix what holds them up.
  risky:
    loses: a zone that is behind may never get the changes that it has missed
    advice: Use --yes-i-really-mean-it only if that zone is gone for good.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket sync status --bucket=<bucket> --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'to see what holds them up'}
  seen: 'Bucket ''photos'' already has too many log generations (4) from previous reshards that peer zones haven''t finished syncing.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/radosgw-admin/radosgw-admin.cc
- id: ceph-api-error-bucketnotempty
  says: 'api error BucketNotEmpty'
  lasts: true
  means: the bucket still holds objects, old versions of objects, or interrupted uploads, so it cannot be deleted
  cure: Check what is left in the bucket, including versions ("aws s3api list-object-versions") and interrupted uploads, and whether anybody needs it.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: If nobody does, "radosgw-admin bucket rm" with --purge-objects deletes the bucket with everything in it.
  run:
  - {reads: 'aws --endpoint-url <endpoint> s3api list-object-versions --bucket <bucket>', if: 'to see what is left'}
  - {reads: 'aws --endpoint-url <endpoint> s3api list-multipart-uploads --bucket <bucket>', if: 'and the uploads that were broken off'}
  seen: 'operation error S3: DeleteBucket, https response error StatusCode: 409, api error BucketNotEmpty: UnknownError'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-api-error-invalidobjectstate
  says: 'api error InvalidObjectState'
  lasts: true
  means: 'the lifecycle of the bucket has moved the object to a cloud storage class, and only its entry is left here'
  cure: 'Fetch it back with the S3 call RestoreObject (Ceph 20 and later), or read it from the bucket in the cloud. allow_read_through in the tier configuration of the zone group lets a plain read fetch it.'
  seen: 'operation error S3: GetObject, https response error StatusCode: 403, api error InvalidObjectState: UnknownError'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/radosgw/cloud-transition.rst
- id: ceph-bucket-already-exists
  says: 'BucketAlreadyExists'
  weak: true
  means: 'the name of the bucket is taken: all users of an object store share the names'
  cure: If the program creates its bucket at each start and carries on, this is harmless. Otherwise use another name, or generateBucketName in the OBC; or use the keys of the user who owns the bucket.
  seen: 'An error occurred (BucketAlreadyExists) when calling the CreateBucket operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-bucket-still-resharding-retry
  says: 'bucket is still resharding, please retry'
  in: [rook-ceph-rgw]
  weak: true
  means: the index of a large bucket is being resharded, and writes to this bucket wait meanwhile
  cure: Wait; "radosgw-admin reshard status" shows the progress. If it never finishes, cancel it and reshard at a quiet time. A gateway that is restarted meanwhile starts over.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin reshard cancel --bucket <bucket>', if: 'if it never finishes'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin reshard list'}
  seen: 'block_while_resharding ERROR: bucket is still resharding, please retry'
  source: https://github.com/rook/rook/issues/6304
- id: ceph-cannot-modify-existing-bucket-placement-rule
  says: 'Cannot modify existing bucket''s placement rule'
  lasts: true
  means: the bucket exists already, and it was created for other pools (placement) than the request asks for
  cure: Leave the placement as it is, or create a new bucket with the new one and copy the objects. A bucket cannot move between placements.
  seen: 'BucketAlreadyExists: Cannot modify existing bucket''s placement rule'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_op.cc
- id: ceph-dividing-bucket-stretch-mode-pass-yes-i
  says: 'dividing bucket for stretch mode. Pass --yes-i-really-mean-it'
  lasts: true
  means: the monitor that is to become the tiebreaker is in a zone that has other monitors
  cure: 'Do not force it: if that zone fails, the cluster has no quorum. Bring back the node of the arbiter zone, or label a node in a third location with it that has no OSD, mon or zonal PV, so that the operator puts the new monitor there.'
  look: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<arbiter-zone> --overwrite', if: 'for a node in a third place that has no OSD, mon or zonal PV'}
  seen: 'Error EINVAL: mon.f has location zone-a, which matches mons a,b on the zone dividing bucket for stretch mode. Pass --yes-i-really-mean-it if you''re sure you want to do this.(You really don''t.)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-entity-too-small
  says: 'EntityTooSmall'
  lasts: true
  means: 'the program uploads in parts of less than 5 MiB, which S3 allows for the last one only'
  cure: 'Set the part size (chunk size) of the program to 5 MiB or more.'
  seen: 'An error occurred (EntityTooSmall) when calling the CompleteMultipartUpload operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-exceeded-max-ecanceled-retries-aborting
  says: 'exceeded max ECANCELED retries, aborting'
  in: [rook-ceph-rgw]
  weak: true
  means: 'many clients write or delete the same object of a versioned bucket at once, and this request lost every race'
  cure: 'Let the application write to different keys, or try again later. If all requests for one object fail, repair its entry with "radosgw-admin bucket check olh".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket check olh --bucket=<bucket> --fix --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if all requests for one object fail'}
  seen: 'ERROR: exceeded max ECANCELED retries, aborting (EIO)'
  source: https://github.com/ceph/ceph/blob/main/doc/releases/reef.rst
- id: ceph-failed-create-push-endpoint
  says: 'failed to create push endpoint: {endpoint}'
  lasts: true
  means: 'the address {endpoint} of a bucket notification cannot be used, so no events are sent'
  cure: 'Correct spec.endpoint of the CephBucketTopic: the URI needs the scheme of its type (http, amqp, kafka) and a host, and user and password only over TLS, unless rgw_allow_notification_secrets_in_cleartext is true.'
  seen: 'WARNING: failed to create push endpoint: kafka://user:pw@kafka:9092. error: user/password are only allowed over secure connection'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_notify.cc
- id: ceph-insufficient-capacity
  says: 'InsufficientCapacity'
  in: ['rook-ceph-rgw', 'cephobjectstore', 'objectbucketclaim', 'rook-ceph-operator']
  lasts: true
  means: the data pool of the object store is full or has reached its quota, so the gateway accepts no more objects
  cure: Check with "ceph df" whether the pool has a quota or the OSDs are full. Raise the quota, or add OSDs.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: Or delete objects that nobody needs; their space is reclaimed once garbage collection has run, usually within a few hours.
  possible_fields: ['CephObjectStore/{store} spec.dataPool.quotas']
  seen: 'operation error S3: PutObject, https response error StatusCode: 507, api error InsufficientCapacity: UnknownError'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-invalid-bucket-name
  says: 'InvalidBucketName'
  lasts: true
  means: the name of the bucket has capital letters, underscores or another character that S3 does not allow
  cure: Use a name of 3 to 63 lowercase letters, digits, dots and hyphens. For an old bucket with such a name set rgw_relaxed_s3_bucket_names to true.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_relaxed_s3_bucket_names":"true"}}}}''', if: 'for an old bucket with such a name'}
  seen: 'An error occurred (InvalidBucketName) when calling the CreateBucket operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-malformed-url-push-endpoint
  says: 'Malformed URL for push-endpoint'
  lasts: true
  means: the gateway cannot parse the address in a CephBucketTopic
  cure: 'Write it as amqp://USER:PASSWORD@HOST:PORT, with both user and password or neither. There may be no @ or space in the password, and no underscore in the host.'
  run:
  - {changes: 'kubectl -n <namespace> edit cephbuckettopic <name>', if: 'to correct the uri in spec.endpoint'}
  seen: 'InvalidArgument: Malformed URL for push-endpoint'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_rest_pubsub.cc
- id: ceph-must-specify-purge-data-remove-user-buckets
  says: 'must specify purge data to remove user with buckets'
  lasts: true
  means: 'the user still owns buckets, and is not deleted with them'
  cure: Check with "radosgw-admin bucket list --uid" which buckets the user owns, and give them to another user with "radosgw-admin bucket link". The user can then be deleted.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: Or delete those that nobody needs. --purge-data deletes all of them with the user.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket list --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to see its buckets'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket link --bucket=<bucket> --uid=<new-owner> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for each that is needed'}
  seen: 'could not remove user: unable to remove user, must specify purge data to remove user with buckets'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_user.cc
- id: ceph-objects-exist-bucket-another-zone
  says: 'objects exist in the bucket on another zone'
  lasts: true
  means: the bucket is empty here, and another zone still has objects in it which are not synced to this one
  cure: List the bucket in the other zone, and let the zones catch up ("radosgw-admin sync status"). Then check whether anybody needs its objects.
  risky:
    loses: the objects are deleted in all zones, so copy what is needed first
    advice: If nobody does, delete the objects, and then the bucket.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin sync status --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'to see whether the zones have caught up'}
  seen: 'ERROR: cannot delete bucket. objects exist in the bucket on another zone'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_rados.cc
- id: ceph-quota-exceeded
  says: 'QuotaExceeded'
  in: [rook-ceph, cephobjectstore, objectbucketclaim]
  lasts: true
  means: the quota of the bucket or of its owner is used up, so the gateway accepts no more objects
  cure: Raise maxSize or maxObjects under spec.additionalConfig of the OBC, or spec.quotas of the CephObjectStoreUser.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: Or delete objects that nobody needs.
  possible_fields: ['Object spec.additionalConfig.maxSize', 'Object spec.additionalConfig.maxObjects']
  seen: 'An error occurred (QuotaExceeded) when calling the PutObject operation: Unknown'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-bucket-claim.md
- id: ceph-same-crush-bucket-other-monitors
  says: 'is in the same CRUSH bucket {bucket} as other monitors'
  lasts: true
  means: the tiebreaker monitor is in {bucket}, where other monitors are too, so it cannot decide when that location is cut off
  cure: 'Set arbiter true on the zone without OSDs in mon.stretchCluster.zones of the CephCluster, and label only the node of the arbiter with it. The other two hold the data. Relabel one node at a time, while all mons are in quorum: a mon or PV that is bound to the old label loses its node.'
  possible_fields: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for one node with a wrong zone at a time, while all mons are in quorum'}
  seen: 'Error EINVAL: The named tiebreaker monitor e is in the same CRUSH bucket zone-a as other monitors'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-set-if-bucket-object-lock
  says: 'be set if bucket object lock not'
  lasts: true
  means: 'object lock is off for this bucket, so its objects cannot get a retention date or a legal hold'
  cure: 'Switch versioning on for the bucket, and then object lock with "aws s3api put-object-lock-configuration". That cannot be undone, and old versions then keep their space. A Ceph version that refuses this accepts object lock only at bucket creation: create a new one with --object-lock-enabled-for-bucket and copy the objects.'
  run:
  - {changes: 'aws --endpoint-url <endpoint> s3api put-bucket-versioning --bucket <bucket> --versioning-configuration Status=Enabled', if: 'with the keys of its owner', hazard: irreversible}
  - {changes: 'aws --endpoint-url <endpoint> s3api put-object-lock-configuration --bucket <bucket> --object-lock-configuration ObjectLockEnabled=Enabled', if: 'then (it cannot be undone)', hazard: irreversible}
  seen: 'InvalidRequest: object retention can''t be set if bucket object lock not configured'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_op.cc
- id: ceph-slow-down
  says:
  - '(SlowDown)'
  - 'api error SlowDown'
  means: the gateway has more concurrent requests than it accepts, or the user or bucket has reached its rate limit
  cure: 'Look at the limits with "radosgw-admin ratelimit get". Without one, raise spec.gateway.instances of the CephObjectStore, and see whether slow OSDs make the requests pile up.'
  possible_fields: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin ratelimit get --ratelimit-scope=user --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limit of the user'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin global ratelimit get --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for the limits of all'}
  seen:
  - 'An error occurred (SlowDown) when calling the PutObject operation (reached max retries: 4): Unknown'
  - 'operation error S3: PutObject, exceeded maximum number of attempts, 3, https response error StatusCode: 503, api error SlowDown: UnknownError'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-swift-api-placed-root-hierarchy
  says: 'Swift API placed in the root of hierarchy'
  in: ['rook-ceph-rgw']
  lasts: true
  means: the Swift interface of the object store is at "/", so its S3 interface is switched off
  cure: Check whether Swift clients use the root. If they do, create a second object store for S3. If not, remove spec.protocols.swift.urlPrefix "/" from the CephObjectStore, and S3 works again.
  risky:
    interrupts: without the prefix Swift answers under /swift, so its clients fail until they have that address
    advice: To serve both from this store, remove the prefix and change the address in the Swift clients and in Keystone.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"protocols":{"swift":{"urlPrefix":null}}}}''', if: 'if no Swift client uses the root'}
  seen: 'Cannot have the S3 or S3 Website enabled together with Swift API placed in the root of hierarchy'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: ceph-there-not-enough-monitor-buckets-stretch-mode
  says: 'There are not enough monitor buckets for stretch mode'
  lasts: true
  means: the mons are not in two sites and an arbiter zone, as a stretch cluster requires
  cure: 'Label the nodes of both sites and of the arbiter with their zone, and name the three zones under spec.mon.stretchCluster with one of them as arbiter. Rook then spreads the mons and tries again.'
  possible_fields: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'for each node without its zone'}
  seen: 'Error EINVAL: There are not enough monitor buckets for stretch mode; must have at least 2 plus the tiebreaker but only found zone-a'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-there-too-many-monitor-buckets-stretch-mode
  says: 'There are too many monitor buckets for stretch mode'
  lasts: true
  means: the monitors are in more than two data zones and the arbiter, and stretch mode works only with two
  cure: In the CephCluster list exactly two data zones and one arbiter under mon.stretchCluster.zones, and keep the zones that hold OSDs. Let Rook fail over a monitor in another zone, one at a time and while all others are in quorum; do not delete any.
  possible_fields: ['CephCluster spec.mon.stretchCluster.zones']
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone> --overwrite', if: 'for one node with a wrong zone at a time, while all mons are in quorum'}
  seen: 'Error EINVAL: There are too many monitor buckets for stretch mode, found zone-a,zone-b,zone-d'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/mon/MonmapMonitor.cc
- id: ceph-too-many-buckets
  says: 'TooManyBuckets'
  in: [rook-ceph, cephobjectstore, objectbucketclaim]
  lasts: true
  means: the owner of the bucket already has as many buckets as it may have (1000 by default)
  cure: Raise spec.quotas.maxBuckets of the CephObjectStoreUser.
  possible_fields: ['Object spec.quotas.maxBuckets']
  seen: 'error provisioning bucket: TooManyBuckets: status code: 400'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-user-crd.md
- id: ceph-topic-contains-secrets-must-transmitted-over-secure
  says: 'Topic contains secrets that must be transmitted over a secure transport'
  lasts: true
  means: the address of a CephBucketTopic holds a password, and the gateway accepts it over HTTPS only
  cure: 'Give the gateway a certificate (spec.gateway.securePort and sslCertificateRef of the CephObjectStore), or, in a network that you trust, set rgw_allow_notification_secrets_in_cleartext to true.'
  look: ['CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":8443,"sslCertificateRef":"<secret>"}}}''', if: 'if the store has no securePort yet, with a Secret that holds the certificate'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_allow_notification_secrets_in_cleartext":"true"}}}}''', if: 'or, only in a network that you trust'}
  seen: 'InvalidArgument: Topic contains secrets that must be transmitted over a secure transport'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_rest_pubsub.cc
- id: ceph-xamz-contentsha256mismatch
  says: 'XAmzContentSHA256Mismatch'
  lasts: true
  means: the S3 client uses an AWS SDK from 2025 or later, which adds checksums that this Ceph gateway does not understand
  cure: 'Set AWS_REQUEST_CHECKSUM_CALCULATION=when_required and AWS_RESPONSE_CHECKSUM_VALIDATION=when_required in the environment of the client. For Velero set checksumAlgorithm: "" in spec.config of the BackupStorageLocation.'
  run:
  - {disrupts: 'kubectl -n <namespace> set env <workload> AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required', if: 'for a client in the cluster'}
  - {changes: 'kubectl -n <namespace> patch backupstoragelocation <name> --type merge -p ''{"spec":{"config":{"checksumAlgorithm":""}}}''', if: 'for Velero'}
  seen: 'error putting object velero-backup.json: operation error S3: PutObject, https response error StatusCode: 400, api error XAmzContentSHA256Mismatch: UnknownError'
  source: https://gitlab.com/sylva-projects/sylva-core/-/issues/4368
