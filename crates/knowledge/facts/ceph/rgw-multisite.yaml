messages:
- id: ceph-access-denied
  says: 'AccessDenied'
  in: [rook-ceph-rgw, cephobjectstore, objectbucketclaim]
  releases: 'ceph =20.2.4'
  weak: true
  means: Ceph 20.2.4 rejects S3 requests that leave a header such as Content-Type unsigned, also those that one zone forwards to another
  cure: Upgrade Ceph to 20.2.5, or update the client. If the access log of the gateway names the user of the request, a policy denies it instead.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_sigv4_insecure":"true","rgw_s3_client_max_sig_ver":"2"}}}}''', if: 'only for a multisite object store, until all zones are upgraded: it reopens CVE-2026-54330', hazard: loosen-security}
  seen: '403 AccessDenied'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- id: ceph-signature-rejected-unsigned-header
  says: 'supplied but not in CanonicalHeaders'
  means: the S3 client sends a header without signing it, which Ceph rejects as of 19.2.6 and 20.2.4
  cure: Update the client so that it signs all its headers. Ceph 19.2.7 and 20.2.5 accept an unsigned Content-Type again.
  seen: "Signature rejected: 'content-type' supplied but not in CanonicalHeaders."
  source: https://github.com/minio/minio-go/issues/2300
- id: ceph-access-denied-in-rgw
  says: 'AccessDenied'
  in: [rook-ceph-rgw, cephobjectstore, objectbucketclaim]
  releases: 'ceph =19.2.6'
  weak: true
  means: Ceph 19.2.6 rejects S3 requests that leave a header such as Content-Type unsigned, also those that one zone forwards to another
  cure: Upgrade Ceph to 19.2.7, or update the client. If the access log of the gateway names the user of the request, a policy denies it instead.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_sigv4_insecure":"true","rgw_s3_client_max_sig_ver":"2"}}}}''', if: 'only for a multisite object store, until all zones are upgraded: it reopens CVE-2026-54330', hazard: loosen-security}
  seen: '403 AccessDenied'
  source: https://github.com/rook/rook/blob/d0c3b9ce6d64ff0c47074437aab7314b7adf7f2c/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- id: ceph-cannot-enable-unrecognized-zone-feature
  says: 'Cannot enable unrecognized zone feature'
  lasts: true
  means: the feature is not known to this Ceph version, or its name is misspelt
  cure: Compare the name with the table "Zone Features" of the multisite documentation, which also gives the version. Upgrade the cluster first if it is older.
  seen: 'ERROR: Cannot enable unrecognized zone feature "notification_v2"'
  source: https://github.com/ceph/ceph/blob/main/doc/radosgw/multisite.rst
- id: ceph-cannot-find-zone-id-name
  says: 'Cannot find zone id={id} (name={zone})'
  in: [rook-ceph-rgw]
  unless: 'switching to local'
  means: 'the zone {zone} of this object store is not part of its zone group, as the period was never committed'
  cure: Bring all placement groups to active+clean, then restart the operator, which adds the zone and commits the period again. Compare "radosgw-admin zonegroup get" with "zone get" if it persists.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'debug 2026-03-01T15:29:25.669+0000 7f670b0a1700 -1 Cannot find zone id=84592722-4f81-47ab-a0d4-06f946477a57 (name=us-west)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_zone.cc
- id: ceph-cannot-generate-connection-zone-id-no-endpoints
  says: 'can''t generate connection for zone {id} id {zone}: no endpoints defined'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'zone {zone} has no address in the multisite configuration, so this gateway cannot synchronize with it'
  cure: 'Give its CephObjectZone an address that the other site can reach, under customEndpoints. It takes effect when the operator of that cluster has committed it.'
  seen: 'WARNING: can''t generate connection for zone 5e2c9b11 id zone-b: no endpoints defined'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_zone.cc
- id: ceph-cannot-sync-mismatch-between-num-shards-master
  says: 'can''t sync, mismatch between num shards, master num_shards={master}'
  in: [rook-ceph-rgw]
  lasts: true
  means: this zone splits the metadata log into a different number of shards than the {master} of the master zone, so it does not sync users or buckets
  cure: Set rgw_md_log_max_shards here to {master}, as in the master zone. Then check that this zone is not the master, and has no users or buckets that the master lacks.
  risky:
    loses: a full sync overwrites the users and bucket metadata of this zone with the master's, so never run it in the master zone
    advice: Restart the sync with "radosgw-admin metadata sync init", and restart the gateways of this zone.
  look: ['Setting rgw_md_log_max_shards']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_md_log_max_shards":"{master}"}}}}'''}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin metadata sync init --rgw-md-log-max-shards={master} --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the operator has set it, in this zone and never in the master'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'then'}
  seen: 'ERROR: can''t sync, mismatch between num shards, master num_shards=64 local num_shards=32'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_sync.cc
- id: ceph-could-not-find-zonegroup
  says: 'could not find zonegroup'
  means: the object store is only partly created; its zone group is missing in Ceph, usually because the cluster was unhealthy when it was created
  cure: Bring the cluster to active+clean, then restart the operator, which recreates the realm, zone group and zone. Check with radosgw-admin which of them exist.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: '0 ERROR: could not find zonegroup (ceph-objectstore)'
  source: https://github.com/rook/rook/issues/14860
- id: ceph-does-not-come-directly-after-current-realm
  says: 'does not come directly after current realm epoch'
  lasts: true
  means: this cluster has an old state of the realm, so its change cannot follow the current one
  cure: 'Run `radosgw-admin realm pull` with the address and the keys of the master zone in the toolbox, make the change again and commit it.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin realm pull --rgw-realm=<realm> --url=<endpoint> --access-key=<access-key> --secret=<secret-key>', if: 'with the address of the master zone and the keys of the system user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period''s realm epoch 3 does not come directly after current realm epoch 3. Use ''realm pull'' to get the latest realm and period from the master zone, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
- id: ceph-does-not-contain-placement-target-present-zonegroup
  says: 'does not contain the placement target {target} present in zonegroup'
  lasts: true
  means: the zone group offers a placement target named {target}, and this zone has no pools for it
  cure: 'Buckets that were placed there cannot be synced to this zone. Add pools for {target} under sharedPools.poolPlacements of the CephObjectStore or CephObjectZone (without sharedPools also with "radosgw-admin zone placement add"), or remove the target from the zone group if no bucket uses it. With buckets, do not mark the new entry default or call it default-placement. Do not use the list if "radosgw-admin zone get" shows placements that were made by hand: Rook removes or remaps them, and their buckets become unreadable.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  seen: 'rgw main: WARNING: This zone does not contain the placement target fast-placement present in zonegroup'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_rados.cc
- id: ceph-does-not-match-current-period-use-pull
  says: 'does not match current period {...}Use ''period pull'''
  lasts: true
  means: 'the multisite configuration was changed elsewhere in the meantime, and this change builds on the old one'
  cure: 'Run `radosgw-admin period pull` in the toolbox, make the change again and commit it. Change the configuration from one place only.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the names of this zone'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period predecessor 8f2b does not match current period 3a1c. Use ''period pull'' to get the latest period from the master, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
- id: ceph-does-not-match-predecessor-epoch
  says: 'does not match predecessor epoch'
  means: someone else committed a change to the multisite configuration just before
  cure: Run `radosgw-admin period pull` in the toolbox, make the change again and commit it. The operator retries its own changes automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the names of this zone'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the change is made again'}
  seen: 'Period epoch 4 does not match predecessor epoch 5. Use ''period pull'' to get the latest epoch from the master zone, reapply your changes, and try again.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
- id: ceph-does-not-support-feature-required-zonegroup
  says: 'does not support feature "{feature}" required by zonegroup'
  lasts: true
  means: the zone group uses the feature "{feature}", which the gateways of the new zone do not support or have not enabled
  cure: 'Upgrade Ceph in the cluster of that zone. If it is new enough, add --enable-feature={feature} to "radosgw-admin zone modify" there, and commit the period.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --enable-feature={feature} --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'in the cluster of that zone, if its Ceph is new enough'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'after that'}
  seen: 'ERROR: Zone zone-b does not support feature "resharding" required by zonegroup'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/radosgw/multisite.rst
- id: ceph-does-not-zone-configured
  says: 'does not have zone {zone} configured'
  means: the zone of the object store was never committed to the current period
  cure: Restart the operator, which commits the period again, when all PGs are active+clean. If it fails, check whether the pool .rgw.root holds a realm of the same name from an older store.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'period (0de8e13b-1cd3-4743-8601-6c9b538847be does not have zone 15b21aae-3dfd-4d7a-9a22-2c332c60d901 configured.'
  source: https://github.com/rook/rook/issues/12024
- id: ceph-fail-fetch-master-log-info
  says: 'fail to fetch master log info'
  in: [rook-ceph-rgw]
  means: this zone gets no answer from the master zone, so users and buckets are not synced
  cure: See whether this cluster can reach the endpoints of the master zone ("radosgw-admin period get"), and whether it has the system user of the realm. Then restart the gateways of this zone, since the first attempt is not always retried.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get --rgw-realm=<realm>', if: 'for the endpoints of the master zone'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'when they answer and the system user is there'}
  seen: 'ERROR: fail to fetch master log info (r=-2200)'
  source: https://github.com/rook/rook/issues/17797
- id: ceph-failed-decode-obj-rgw-root-periods
  says: 'failed to decode obj from .rgw.root:periods.'
  in: ['rook-ceph-rgw', 'rook-ceph-operator', 'cephobjectstore']
  lasts: true
  means: this Ceph image cannot read how another one has written the multisite setup of the gateways, as after a change from a Red Hat image to the upstream one
  cure: Find out which image wrote the setup, and compare its Ceph version with the one that runs. The setup must be rewritten with that image. Never go back to an older major version.
  risky:
    loses: the image is that of all daemons, and an older Ceph can damage mons and OSDs that a newer one has written to
    advice: Only if both have the same major version, set spec.cephVersion.image of the CephCluster back to the previous image. Rewrite the setup from there with "radosgw-admin period update --commit", verify that "radosgw-admin period get" shows realm_name, and then change the image again.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'with the former image, only if it has the same major version of Ceph'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'when the toolbox runs that image too'}
  seen: 'rgw main: ERROR: failed to decode obj from .rgw.root:periods.1b5ebe13-50af-432f-b9c9-b9577507bd19.4'
  source: https://docs.clyso.com/docs/kb/object/rgw-period-decode-troubleshooting/
- id: ceph-failed-load-realm
  says: 'failed to load realm'
  in: [rook-ceph-rgw]
  releases: 'ceph >=19.2.0'
  lasts: true
  means: 'the realm that this gateway is told to use (rgw_realm) does not exist or cannot be read; since Ceph 19 it then does not start'
  cure: Bring all placement groups to active+clean, and restart the operator, which recreates a missing realm. Remove rgw_realm from spec.gateway.rgwConfig, from rook-config-override and from "ceph config dump", if someone set it there.
  look: ['Setting rgw_realm', 'CephObjectStore/{store} spec.gateway.rgwConfig.rgw_realm']
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_realm":null}}}}''', if: 'if rgwConfig sets it'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> rgw_realm', if: 'if it was set by hand in Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when all PGs are active+clean'}
  seen: 'failed to load realm: (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/releases/squid.rst
- id: ceph-failed-pull-period
  says: 'failed to pull period {period}'
  in: [rook-ceph-rgw]
  means: 'this zone cannot fetch the configuration {period} from the master zone, so it works with an old one'
  cure: See whether this cluster can reach the endpoints of the master zone, and whether both have the same system user. Then run "radosgw-admin period pull" with the address and keys of the master, and restart the gateways.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --url=<endpoint> --access-key=<access-key> --secret=<secret-key>', if: 'with the address of the master zone and the keys of the system user'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'after that'}
  seen: 'failed to pull period 0de8e13b-1cd3-4743-8601-6c9b538847be'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_period_puller.cc
- id: ceph-gateway-may-need-restarted-recognize
  says: 'gateway may need to be restarted to recognize'
  means: 'the master zone rejects the keys with which the realm is pulled: the system user does not exist there, or its gateways do not know it yet'
  cure: In the master cluster see whether "radosgw-admin user list" has the system user of the realm; if not, restart the operator there, which creates it. Then restart the gateways there, and compare the Secret <realm>-keys of both clusters.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user list --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'in the master cluster, to look for the system user'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'there, if it is missing'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'then, there'}
  seen: 'If the realm has been changed on the master zone, the master zone''s gateway may need to be restarted to recognize this user.'
  source: https://github.com/rook/rook/issues/10450
- id: ceph-invalid-access-key-id-in-operator
  says: 'InvalidAccessKeyId'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: the object store no longer knows the key of the operator's own user, rgw-admin-ops-user, as after zones or zone groups were recreated
  cure: Check whether anything but this operator uses the keys of rgw-admin-ops-user, such as the operator of another zone or of a cluster that imported this store. The user needs a fresh key.
  risky:
    interrupts: others that use its old keys lose access until they get the new ones
    advice: Delete the user in the realm, zone group and zone of the object store, then restart the operator, which recreates it. Buckets and other users are not touched.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user rm --uid=rgw-admin-ops-user --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for an object store without spec.zone', hazard: irreversible}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user rm --uid=rgw-admin-ops-user --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'for one with it', hazard: irreversible}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'failed to create object store user: InvalidAccessKeyId tx00000a7e280f194cf96e8-00e2b33823-c5a6b0-objects 20d61b-objects-objects'
  source: https://github.com/rook/rook/issues/11068
- id: ceph-location-constraint-cannot-found
  says: 'location constraint ({zone}) can''t be found'
  lasts: true
  means: 'a client asks for a bucket in the region {zone}, and this object store has no zone group of that name'
  cure: Let the client leave the region empty, or name the zone group; with Rook it is named after the object store unless spec.zone is set. Clients that insist on a region can use us-east-1.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup list'}
  seen: 'location constraint (eu-central-1) can''t be found.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_op.cc
- id: ceph-location-constraint-incompatible-region-specific
  says: 'location constraint is incompatible for the region specific endpoint'
  lasts: true
  means: the client asks for a bucket in a different region than the zone group of this object store
  cure: Let the client leave the region empty, or name the zone group; with Rook it is named after the object store unless spec.zone is set. Clients that insist on a region can use us-east-1.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup list'}
  seen: 'IllegalLocationConstraintException: The eu-west-1 location constraint is incompatible for the region specific endpoint this request was sent to.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_op.cc
- id: ceph-missing-zone-master
  says: 'missing zone for master_zone={id}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the zone group of this object store names {id} as its master zone, which does not exist any more'
  cure: 'Make the zone that has the data the master, with "radosgw-admin zone modify --master", and commit the period. Then delete the gateway pods. Do not delete the pools of the old zone before you know whose objects they hold.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone that has the data'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'after that'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'after that'}
  seen: 'zonegroup my-store missing zone for master_zone=62eb0482-4bdd-43ff-b3be-f22390f7e4a3'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_zone.cc
- id: ceph-multiple-master-zonegroups-configured
  says: 'multiple master zonegroups configured'
  lasts: true
  means: 'two zone groups of the realm are both marked as the master, so no change of the setup can be committed'
  cure: The next line names both. Remove the master flag from the one that came later with "radosgw-admin zonegroup modify --master=false", and commit with "radosgw-admin period update --commit".
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup modify --master=false --rgw-realm=<realm> --rgw-zonegroup=<zonegroup>', if: 'with the zone group that came later'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'then, with those of the master'}
  seen: 'Error updating periodmap, multiple master zonegroups configured'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
- id: ceph-must-sent-period-master-zone
  says: 'it must be sent to the period''s master zone'
  lasts: true
  means: 'this zone is not the master of its realm, and only the master may change the multisite configuration'
  cure: Make the change on the cluster that has the master zone; the others receive it automatically.
  risky:
    loses: changes to users and buckets that this zone has not received from the master are lost
    advice: Only if that site is lost for good, promote this zone first, as the Ceph guide on multisite failover describes.
  seen: 'Cannot commit period on zone 1f7d0c3a, it must be sent to the period''s master zone 5e2c9b11.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
- id: ceph-no-endpoints-trimming-impossible
  says: has no endpoints! Trimming is impossible
  weak: true
  means: a zone of this multisite setup has no address at which the others can reach it, so its logs grow and nothing is trimmed
  cure: Set spec.customEndpoints of the CephObjectZone to an address that the other zones can reach, in each cluster. Rook then commits it to the period.
  seen: 'ERROR: Cluster is is misconfigured!  Zone zone-b (9acfb13c) in Zonegroup zonegroup-a ( 9fa31092) in Realm id ( 82f3d4a4)  has no endpoints! Trimming is impossible.'
  source: https://github.com/rook/rook/issues/15177
- id: ceph-no-rest-connection-master-zone
  says: 'no REST connection to master zone'
  lasts: true
  means: 'the setup of the object stores names no address at which this zone could reach the gateways of the master zone'
  cure: On the cluster of the master zone, set spec.customEndpoints of the CephObjectZone to an address that this cluster can reach. When the operator has committed it, the zones pick it up.
  seen: 'no REST connection to master zone'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_sync.cc
- id: ceph-no-rgw-zone-configured-selected-realm
  says: 'No rgw_zone configured, and the selected realm'
  lasts: true
  means: the command does not say which zone it is for, and the realm has no default zone
  cure: 'Add --rgw-realm, --rgw-zonegroup and --rgw-zone to radosgw-admin. With Rook all three have the name of the CephObjectStore, if it has no zone of its own.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin <command> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'for an object store without a zone of its own'}
  seen: 'No rgw_zone configured, and the selected realm "my-store" does not have a default zone.'
  source: https://github.com/lsst-it/k8s-cookbook/pull/484
- id: ceph-non-existent-master-zone
  says: 'has a non existent master zone'
  lasts: true
  means: 'the zone that was the master of the zone group has been deleted, so no change of the setup can be committed'
  cure: Make a zone that still exists the master with "radosgw-admin zone modify --master", and commit with "radosgw-admin period update --commit". Choose the one with all users and buckets.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'with the zone that has all users and buckets'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'after that'}
  seen: 'ERROR: zonegroup my-store has a non existent master zone'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_period.cc
- id: ceph-period-does-not-master-zone-zonegroup
  says: 'period does not have a master zone of a master zonegroup'
  lasts: true
  means: 'no zone of this realm is marked as master, so its configuration cannot be committed'
  cure: 'If another cluster has the master zone of this realm, pull the realm from there. Otherwise mark zone group and zone as master: "radosgw-admin zonegroup modify --master --default" and "radosgw-admin zone modify --master --default", each with its --rgw-realm, --rgw-zonegroup and --rgw-zone. Then restart the operator, which commits the period.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zonegroup modify --master --default --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'only if no other cluster has the master zone of this realm, with the names of this object store'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --default --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'and'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'cannot commit period: period does not have a master zone of a master zonegroup'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/radosgw-admin/radosgw-admin.cc
- id: ceph-permanent-redirect
  says: 'PermanentRedirect'
  lasts: true
  means: 'the bucket belongs to another zone group, and this gateway does not hold it'
  cure: 'Let the program use the endpoint of the zone group that has the bucket; "radosgw-admin bucket stats" names it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin bucket stats --bucket=<bucket> --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'for the zone group of the bucket'}
  seen: 'An error occurred (PermanentRedirect) when calling the GetObject operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-reading-obj-info-rgw-root-2-no-such
  says: 'failed reading obj info from .rgw.root:{...}(2) No such file or directory'
  means: the realm names a zone that does not exist, usually that of an object store that was deleted, so a new store of the same name gets stuck
  cure: Compare master_zone in "radosgw-admin period get" with the id in "radosgw-admin zone get" of the new store. If they differ and no object store with data uses this realm, create the CephObjectStore under another name; that needs no repair. If data must be kept, set the zone as master and commit the period following the Ceph multisite guide.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get --rgw-realm={store}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone get --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep ''"id"'''}
  seen: '0 failed reading obj info from .rgw.root:zone_info.62eb0482-4bdd-43ff-b3be-f22390f7e4a3: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/12512
- id: ceph-rgwrealm-reloader-reload
  says: 'RGWRealmReloader::reload'
  in: ['rook-ceph-rgw']
  releases: 'ceph >=20.2.0, ceph <20.2.3'
  restart_cures: true
  means: the settings of the realm changed, and the gateway of this version crashes when it reloads them
  cure: The gateway comes back with the new settings on its own. Upgrade Ceph to 20.2.5 or later, and run two gateways or more until then (gateway.instances of the CephObjectStore).
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"instances":2}}}''', if: 'if there is only one gateway'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:v20.2.5"}}}''', if: 'to a version with the fix'}
  seen: ' 9: (RGWRealmReloader::reload()+0x2ac) [0x55a0b1]'
  source: https://github.com/ceph/ceph/pull/70262
- id: ceph-zone-does-not-contain-placement-rule
  says: 'This zone does not contain placement rule {rule}'
  in: [rook-ceph-rgw]
  lasts: true
  means: a bucket or user asks for the placement {rule}, which the zone group has but this zone lacks
  cure: 'Add a placement of that name to spec.sharedPools.poolPlacements of the CephObjectStore or CephObjectZone, so that the zone gets pools for it. With buckets, do not mark the new entry default or call it default-placement. Do not use the list if "radosgw-admin zone get" shows placements that were made by hand: Rook removes or remaps them, and their buckets become unreadable.'
  look: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'without a CephObjectZone'}
  - {changes: 'kubectl -n {ns} edit cephobjectzone <zone>', if: 'with one'}
  seen: 'ERROR: This zone does not contain placement rule fast present in the zonegroup!'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/services/svc_zone.cc
- id: ceph-zone-period-behind-current-master
  says: 'This zone is {count} period(s) behind the current master zone'
  lasts: true
  means: 'this zone has not yet received the latest users and buckets from the master, and would lose them if it became the master now'
  cure: If the old master is alive, wait until `radosgw-admin sync status` says that metadata is caught up, then promote.
  risky:
    loses: changes to users and buckets that this zone has not received from the master are lost
    advice: Only if that site is lost for good, repeat the command with --yes-i-really-mean-it.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin sync status --rgw-realm=<realm> --rgw-zonegroup=<zonegroup> --rgw-zone=<zone>', if: 'until metadata is caught up'}
  seen: 'ERROR: This zone is 2 period(s) behind the current master zone in metadata sync. If this zone is promoted to master, any metadata changes during that time are likely to be lost.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_period.cc
- id: ceph-zonegroup-default-placement-misconfiguration
  says: 'ZonegroupDefaultPlacementMisconfiguration'
  means: the zone group has no default placement, so no bucket can be created
  cure: 'Compare default_placement in "radosgw-admin zonegroup get" with the placements of the zone. Without spec.sharedPools set it to one of them and commit the period; with it, restart the operator, which sets it. Mark another entry of poolPlacements default only in a store without users or buckets: Rook points the existing ones at other pools or namespaces.'
  possible_fields: ['CephObjectStore/{store} spec.sharedPools.poolPlacements.*.name']
  seen: '<Code>ZonegroupDefaultPlacementMisconfiguration</Code>'
  source: https://github.com/ceph/ceph/pull/62350
- id: ceph-zonegroup-should-master-zone
  says: 'zonegroup {group} should have a master zone'
  lasts: true
  means: 'zone group {group} has no master zone, so its configuration cannot be committed'
  cure: 'Name one of its zones as the master, then commit: `radosgw-admin zone modify --rgw-zone=ZONE --master` and `radosgw-admin period update --commit`, both with the realm and the zone group given. Choose the zone that has the newest data.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --master --rgw-realm=<realm> --rgw-zonegroup={group} --rgw-zone=<zone>', if: 'with the zone that has the newest data'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm=<realm> --rgw-zonegroup={group} --rgw-zone=<zone>', if: 'after that'}
  seen: 'ERROR: zonegroup my-group should have a master zone'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_zone.cc
