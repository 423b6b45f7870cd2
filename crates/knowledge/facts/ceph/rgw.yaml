messages:
- id: ceph-accept-failed-too-many-open-files
  says: 'accept failed: Too many open files'
  in: [rook-ceph-rgw]
  means: the gateway has as many connections open as its open file limit allows
  cure: Raise spec.gateway.instances of the CephObjectStore so that more gateways share the clients, and let clients reuse their connections. LimitNOFILE of the container runtime sets the limit of each pod.
  possible_fields: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {reads: 'systemctl show containerd -p LimitNOFILE', on: '{node}'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00  1 accept failed: Too many open files'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-account-cannot-deleted-until-all-removed
  says: 'The account cannot be deleted until all {kind} are removed'
  lasts: true
  means: 'the account of the object store still has {kind}'
  cure: Check whether the account is really meant to be deleted, and who uses its {kind}. In Rook its users are the CephObjectStoreUsers that name this account.
  risky:
    loses: deleted buckets and objects cannot be brought back, so copy what is needed first
    advice: If nobody needs them, delete them first. Buckets are emptied and removed with an S3 client.
  seen: 'The account cannot be deleted until all buckets are removed.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_account.cc
- id: ceph-account-id-must-start-rgw
  says:
  - 'account id must start with RGW'
  - 'account id must be 20 bytes long'
  lasts: true
  means: 'the ID of an account of the object store has a fixed form: RGW and 17 digits'
  cure: Write such an ID, for example RGW00889737169837717, or leave it out, so that the gateway generates one.
  seen:
  - 'account id must start with RGW'
  - 'account id must be 20 bytes long'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_account.cc
- id: ceph-cannot-add-duplicate-email
  says: 'cannot add duplicate email'
  lasts: true
  means: 'another user of the object store already has this email address'
  cure: Use another address, or remove it from the other user. Ceph allows each address only once.
  seen: 'could not modify user: unable to modify user, cannot add duplicate email'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_user.cc
- id: ceph-could-not-found-sync-module-pubsub
  says: 'could not found sync module: pubsub'
  in: [rook-ceph-rgw]
  releases: 'ceph >=18'
  lasts: true
  means: the zone is of type pubsub, which Ceph no longer has since Reef, so its gateway cannot start
  cure: 'Remove the zone for pubsub from its zone group, and commit the period. Keep its pools. Bucket notifications replace it: CephBucketTopic and CephBucketNotification.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup remove --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone for pubsub, to take it out of its zone group'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then, with the master zone'}
  seen: 'rgw main: ERROR: could not found sync module: pubsub,  valid sync modules: archive,aws,cloud,elasticsearch,log,rgw'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/reef.rst
- id: ceph-could-not-init-storage-provider
  says: 'Couldn''t init storage provider'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway cannot read its settings from the pools, because some placement groups are not active'
  cure: Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug -1 Couldn''t init storage provider (RADOS)'
  source: 'https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_main.cc'
- id: ceph-could-not-init-storage-provider-rados
  says: 'Couldn''t init storage provider (RADOS)'
  weak: true
  means: the gateway cannot reach its pools; the lines above show why
  cure: Bring all placement groups to active+clean, and make sure that the pools of the object store and .rgw.root exist. The gateway then starts automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug -1 Couldn''t init storage provider (RADOS)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_main.cc
- id: ceph-credentials-not-found-rgw-daemon
  says: 'Credentials not found for RGW Daemon'
  lasts: true
  means: the dashboard has no keys for this object store, so its object pages stay empty; the object store itself works
  cure: Let the dashboard create its own user for each object store, with "ceph dashboard set-rgw-credentials". With several realms give the keys of each by hand.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard set-rgw-credentials'}
  seen: 'DashboardException: Credentials not found for RGW Daemon: my-store.a'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/mgr/dashboard.rst
- id: ceph-entity-too-large
  says: 'EntityTooLarge'
  unless: 'RequestEntityTooLarge'
  lasts: true
  means: 'the client uploads an object larger than rgw_max_put_size in one request, which the gateway rejects'
  cure: Let the program upload in parts (multipart), as most S3 clients do automatically. Only if it cannot, raise rgw_max_put_size.
  look: ['Setting rgw_max_put_size']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_max_put_size":"10737418240"}}}}''', if: 'only if the program cannot upload in parts and the limit is below 10 GiB'}
  seen: 'An error occurred (EntityTooLarge) when calling the PutObject operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-error-tier-type-not-found
  says: 'ERROR: tier type not found: {type}'
  in: [rook-ceph-rgw]
  lasts: true
  means: the zone is of the type {type}, which this version of the gateway does not have
  cure: If the zone no longer needs the type, reset it with `radosgw-admin zone modify --tier-type=""` and commit the period. It then is an ordinary zone, which syncs all objects. Do not downgrade Ceph.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --tier-type="" --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'if the zone no longer needs the type'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'after that'}
  seen: 'ERROR: tier type not found: pubsub'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_zone.cc
- id: ceph-failed-bind-address-already-use
  says: 'failed to bind address {address}: Address already in use'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'another program on the node is using {address}, usually a second gateway: on the host network two of them cannot be on one node'
  cure: Keep the gateways apart with a podAntiAffinity (topologyKey kubernetes.io/hostname) in spec.gateway.placement of the CephObjectStore, lower spec.gateway.instances to the number of nodes, or give this object store another port. Clients must then use the new port.
  possible_fields: ['CephObjectStore/{store} spec.gateway.placement', 'CephObjectStore/{store} spec.gateway.instances', 'CephObjectStore/{store} spec.gateway.port']
  seen: '-1 failed to bind address 0.0.0.0:80: Address already in use'
  source: https://github.com/lsst-it/k8s-cookbook/commit/fd3a59f5
- id: ceph-failed-bind-address-permission-denied
  says: 'failed to bind address {address}: Permission denied'
  in: [rook-ceph-rgw]
  means: 'the gateway may not open a port below 1024 on the host network, as it does not run as root'
  cure: Set spec.gateway.port of the CephObjectStore (securePort for TLS) to a port above 1024, such as 8080, and let a load balancer or an Ingress listen on the low port.
  look: ['CephObjectStore/{store} spec.gateway.port', 'CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":8080}}}''', if: 'if it is the plain port'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":8443}}}''', if: 'if it is that for TLS'}
  seen: 'failed to bind address 0.0.0.0:80: Permission denied'
  source: https://github.com/rook/rook/issues/14513
- id: ceph-failed-distribute-cache
  says: 'failed to distribute cache for'
  in: [rook-ceph-rgw]
  weak: true
  means: another gateway did not answer in time when this one notified it of a change, so it may serve stale data for a while
  cure: Delete gateway pods that hang or that run an older Ceph version than the others. If the line names no one in particular and appears often, look for slow OSDs backing the pool rgw.control. Delete one gateway pod at a time.
  look: ['Pods {ns} app=rook-ceph-rgw']
  run:
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'for a gateway that hangs or runs an older version'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'ERROR: failed to distribute cache for my-store.rgw.meta:users.uid:app'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_sys_obj_cache.cc
- id: ceph-failed-parse-endpoint
  says: 'failed to parse endpoint={endpoint}'
  in: [rook-ceph-rgw]
  lasts: true
  means: rgw_frontends was set by hand, and {endpoint} in it is not an address
  cure: 'Remove rgw_frontends from the ConfigMap rook-config-override and gateway.rgwConfig, as Rook sets it. If you need it, write an IP address and a port: names are not allowed there.'
  look: ['Setting rgw_frontends']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_frontends":null}}}}''', if: 'if rgwConfig has it'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgwCommandFlags has it'}
  seen: 'failed to parse endpoint=localhost:8080'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-failed-reserve-notification-queue-error-28
  says: 'failed to reserve notification on queue{...}error: -28'
  lasts: true
  means: 'the queue of a persistent notification topic is full, so the gateway tells clients to slow down: the receiver accepts nothing, or (before Ceph 19.2.4 and 20.2.3) free space in the queue was miscounted'
  cure: Check how many entries the topic has. If there are many, fix its receiver, and the queue empties on its own. If there are none, upgrade Ceph.
  risky:
    loses: events that are queued, or that occur while the topic is gone, are never delivered
    advice: With an empty queue you can instead delete the CephBucketTopic and recreate it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin topic list --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'to find the topic'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin topic stats --topic=<topic> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for its number of entries'}
  seen: 'ERROR: failed to reserve notification on queue: my-topic. error: -28'
  source: https://ceph.io/en/news/blog/2026/v19-2-4-squid-released/
- id: ceph-forbidden-object-lock
  says: 'forbidden by object lock'
  lasts: true
  means: the object is under a retention date or a legal hold, and may not be deleted or overwritten until then
  cure: Wait until the date that "aws s3api get-object-retention" shows, or ask whoever set the legal hold. In COMPLIANCE mode nobody can delete the object earlier.
  risky:
    loses: the object was locked so that it is kept, so ask its owner and copy it first
    advice: In GOVERNANCE mode a user with s3:BypassGovernanceRetention can delete it earlier. Remove a legal hold with put-object-legal-hold.
  run:
  - {reads: 'aws --endpoint-url <endpoint> s3api get-object-retention --bucket <bucket> --key <key>', if: 'for the date and the mode'}
  - {changes: 'aws --endpoint-url <endpoint> s3api put-object-legal-hold --bucket <bucket> --key <key> --legal-hold Status=OFF', if: 'if a legal hold can be lifted', hazard: loosen-security}
  seen: 'AccessDenied: forbidden by object lock'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_op.cc
- id: ceph-frontend-config-found-unexpected-spacing-around-port
  says: 'frontend config found unexpected spacing around ''port'''
  in: [rook-ceph-rgw]
  lasts: true
  means: rgw_frontends was set by hand with spaces around the port, so the gateway does not listen where it should
  cure: 'Remove rgw_frontends from the ConfigMap rook-config-override and gateway.rgwConfig: Rook sets it from gateway.port and gateway.securePort of the CephObjectStore.'
  look: ['Setting rgw_frontends']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_frontends":null}}}}''', if: 'if rgwConfig has it'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgwCommandFlags has it'}
  seen: 'WARNING: radosgw frontend config found unexpected spacing around ''port'''
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_appmain.cc
- id: ceph-initialization-timeout-failed
  says: 'Initialization timeout, failed'
  in: ['rook-ceph-rgw']
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the gateway cannot write to its pools and does not start'
  cure: Make room first, by adding OSDs. The gateway then starts automatically.
  risky:
    loses: what is deleted cannot be brought back, so copy what may still be needed
    advice: To make room, you can also delete volumes, snapshots or buckets that nobody needs.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when new disks are in the nodes', hazard: new-osds}
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Initialization timeout, failed to initialize'
  source: 'https://github.com/rook/rook/issues/9817'
- id: ceph-initialization-timeout-failed-gateway-cannot-read
  says: 'Initialization timeout, failed to'
  in: [rook-ceph-rgw]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway cannot read its settings from the pools, because some placement groups are not active'
  cure: Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug 2024-05-16T07:13:07.715+0000 7f0c0b7fe640 -1 Initialization timeout, failed to initialize'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_main.cc
- id: ceph-initialization-timeout-failed-initialize
  says: 'Initialization timeout, failed to initialize'
  in: [rook-ceph-rgw]
  means: 'the gateway could not read its pools within rgw_init_timeout, usually because PGs are inactive or the OSDs are full'
  cure: Bring the PGs of the rgw pools to active+clean, and make room if OSDs are full. The gateway then starts automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Initialization timeout, failed to initialize'
  source: https://github.com/rook/rook/issues/9817
- id: ceph-iterate-obj-failed-2
  says: 'iterate_obj() failed with -2'
  in: ['rook-ceph-rgw']
  unless: 'iterate_obj() failed with -2{digit}'
  weak: true
  means: 'parts of the object that a client reads are missing from the data pool: it was overwritten or deleted at that moment, or it is damaged'
  cure: 'Read the object again. If that works, nothing is wrong. If it fails every time, restore the object from a backup, and look for others with rgw-gap-list.'
  seen: 'req 1182 0.012s s3:get_obj iterate_obj() failed with -2'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/squid.rst
- id: ceph-iterate-obj-failed-2-in-rgw
  says: 'iterate_obj() failed with -2'
  in: ['rook-ceph-rgw']
  unless: 'iterate_obj() failed with -2{digit}'
  releases: 'ceph =19.2.1'
  lasts: true
  means: 'parts of the object are missing, as Ceph 19.2.1 deletes them after an object was copied onto itself, which clients do to change its metadata'
  cure: Upgrade Ceph to 19.2.4 or later at once, and do not let any client change metadata before that. Then look for damaged objects with rgw-gap-list, and restore them from a backup.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v19.2.7"}}}''', if: 'at once if Ceph 19.2.1 runs, to this or a later version'}
  seen: 'req 1182 0.012s s3:get_obj iterate_obj() failed with -2'
  source: https://github.com/ceph/ceph/pull/62711
- id: ceph-name-must-made-up-only-uppercase-lowercase
  says: 'Name must be made up of only uppercase and lowercase ASCII letters, numbers, underscores, and hyphens'
  lasts: true
  means: a notification topic has a character in its name that the gateway does not allow, usually a dot
  cure: 'Create the CephBucketTopic under a name of letters, digits and hyphens, and name that one in the CephBucketNotification.'
  seen: 'InvalidArgument: Name must be made up of only uppercase and lowercase ASCII letters, numbers, underscores, and hyphens'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_rest_pubsub.cc
- id: ceph-osd-cluster-overloaded-struggling-complete-ops
  says: 'The OSD cluster is overloaded and struggling to complete ops'
  in: ['rook-ceph-rgw']
  means: the OSDs answer the gateway so slowly that it slows down sync between zones
  cure: Find the slow OSDs, and replace their disks or move load away from them. The log and index pools belong on SSDs.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'WARNING: The OSD cluster is overloaded and struggling to complete ops. You need more capacity to serve this level of demand.'
  source: https://github.com/ceph/ceph/pull/68803
- id: ceph-osd-cluster-overloaded-struggling-complete-ops-in-rgw
  says: 'The OSD cluster is overloaded and struggling to complete ops'
  in: ['rook-ceph-rgw']
  releases: 'ceph >=20.2.0, ceph <20.2.2'
  means: the gateway of Ceph 20.2.0 and 20.2.1 starts with a wrong measured latency, and then syncs fewer objects between the zones at once
  cure: 'Look at the latency of the OSDs; if it is low, the line means nothing. Upgrade Ceph to 20.2.5 or later.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'WARNING: The OSD cluster is overloaded and struggling to complete ops. You need more capacity to serve this level of demand.'
  source: https://github.com/ceph/ceph/pull/68803
- id: ceph-pool-create-returned-numerical-result-out-range
  says: 'pool_create returned {...}Numerical result out of range'
  in: [rook-ceph-rgw]
  means: the gateway may not create its pool, since the OSDs would carry more PGs than mon_max_pg_per_osd allows
  cure: Add OSDs, or lower pg_num of large pools. As a stopgap raise mon_max_pg_per_osd to 300.
  look: ['Setting mon_max_pg_per_osd']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global mon_max_pg_per_osd 300', if: 'as a stopgap, if it is lower'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <name> pg_num <count>', if: 'for a pool with more PGs than it needs, unless spec.parameters sets them'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool autoscale-status'}
  seen: 'create_pool librados::Rados::pool_create returned -34(34) Numerical result out of range (this can be due to a pool or placement group misconfiguration, e.g., pg_num < pgp_num)'
  source: https://github.com/ceph/ceph/pull/14642
- id: ceph-request-time-too-skewed
  says: 'RequestTimeTooSkewed'
  means: 'the clocks of the client and of the gateway are more than 15 minutes apart, so the gateway refuses the request'
  cure: Synchronize the clocks of all nodes with NTP (chrony). The requests then work at once.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if no time service runs there'}
  - {reads: 'chronyc tracking', on: '{node}'}
  seen: 'failed to list buckets: RequestTimeTooSkewed: The difference between the request time and the current time is too large'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-rgwwatcher-handle-error-cookie
  says: 'RGWWatcher::handle_error cookie {cookie} err'
  in: [rook-ceph-rgw]
  weak: true
  means: the gateway lost its connection to an OSD for a while, and is notified of changes again as soon as that is back
  cure: Ignore it if it appears when an OSD restarts. If it appears often, look for OSDs backing the pool rgw.control that are slow or go down.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd perf'}
  seen: 'RGWWatcher::handle_error cookie 94238 err (107) Transport endpoint is not connected'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_notify.cc
- id: ceph-unable-listen-any-endpoints
  says: 'Unable to listen at any endpoints'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway was given no port, or a port that it cannot open'
  cure: 'Set spec.gateway.port (or securePort with a certificate) of the CephObjectStore. Remove rgw_frontends from spec.gateway.rgwCommandFlags, if it is set there: it replaces Rook''s ports.'
  look:
  - 'CephObjectStore/{store} spec.gateway.port'
  - 'CephObjectStore/{store} spec.gateway.rgwCommandFlags.rgw_frontends'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":8080}}}''', if: 'if it has no port'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwCommandFlags":{"rgw_frontends":null}}}}''', if: 'if rgw_frontends is set'}
  seen: 'debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 Unable to listen at any endpoints'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-user-suspended
  says: 'UserSuspended'
  lasts: true
  means: the user of the object store was suspended, so their keys are rejected
  cure: 'Find out who suspended the user and why. Then enable the user again; the keys stay the same.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user enable --uid=<user> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if the user may work again', hazard: loosen-security}
  seen: 'An error occurred (UserSuspended) when calling the ListObjectsV2 operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
