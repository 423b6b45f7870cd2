messages:
- id: rook-cannot-unmarshal-bool-into-go-struct-field
  says: 'cannot unmarshal bool into Go struct field zoneGroupType.is_master'
  releases: 'rook <1.13'
  lasts: true
  means: newer versions of Ceph report in a different format whether a zone group is the master, and Rook before 1.13 cannot read it
  cure: Upgrade Rook to 1.13 or later. Running gateways and their buckets are not affected; only changes to the CephObjectStore wait. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'failed to parse master zone id: failed to unmarshal json: json: cannot unmarshal bool into Go struct field zoneGroupType.is_master of type string'
  source: https://github.com/rook/rook/commit/80244fa6b
- id: rook-cannot-unmarshal-string-into-go-struct-field
  says: 'cannot unmarshal string into Go struct field zoneGroupType.is_master'
  releases: 'rook >=1.13'
  lasts: true
  means: this Rook version can read only the response of newer Ceph versions about the master zone group, and the running Ceph is older
  cure: 'Upgrade Ceph to the newest 17.2 or 18.2 version: set spec.cephVersion.image of the CephCluster. Running gateways and their buckets are not affected meanwhile.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with the newest 17.2 or 18.2 version'}
  seen: 'failed to parse master zone id: failed to unmarshal json: json: cannot unmarshal string into Go struct field zoneGroupType.is_master of type bool'
  source: https://github.com/rook/rook/commit/80244fa6b
- id: rook-ceph-realm-not-found
  says: 'ceph realm "{realm}" not found'
  weak: true
  means: 'the CephObjectRealm {realm} exists, but Ceph does not have that realm yet'
  cure: Wait a minute; Rook retries automatically. If the message persists, the events of the CephObjectRealm {realm} show why it was not created or pulled.
  seen: 'failed to reconcile CephObjectZoneGroup "rook-ceph/zonegroup-a". ceph realm "realm-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/zonegroup/controller.go
- id: rook-ceph-zone-group-not-found
  says: 'ceph zone group "{group}" not found'
  weak: true
  means: 'the CephObjectZoneGroup {group} exists, but Ceph does not have that zone group yet'
  cure: Wait a minute; Rook retries automatically. If the message persists, the events of the CephObjectZoneGroup {group} show why it was not created in Ceph.
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-a". ceph zone group "zonegroup-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/zone/controller.go
- id: rook-cephobjectrealm-ceph-rook-not-found
  says: 'CephObjectRealm.ceph.rook.io "{realm}" not found'
  lasts: true
  means: 'spec.realm of a CephObjectZoneGroup names the CephObjectRealm {realm}, which does not exist in its namespace'
  cure: 'Create the CephObjectRealm {realm} first, or correct spec.realm. A zone group with buckets must keep its former realm: Rook does not move it, and its gateways can fail in another. Realm, zone group, zone and object store must be in one namespace; each follows automatically.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectzonegroup <name> --type merge -p ''{"spec":{"realm":"<realm>"}}''', if: 'if spec.realm is wrong, with the former realm if the zone group has buckets'}
  seen: 'failed to reconcile CephObjectZoneGroup "rook-ceph/zonegroup-a". CephObjectRealm.ceph.rook.io "realm-a" not found'
  source: https://github.com/rook/rook/issues/13548
- id: rook-cephobjectzone-ceph-rook-not-found
  says: 'CephObjectZone.ceph.rook.io "{zone}" not found'
  lasts: true
  means: 'spec.zone.name of a CephObjectStore names the CephObjectZone {zone}, which does not exist in its namespace'
  cure: If spec.zone.name is misspelt, put the former name back, or recreate the CephObjectStore if it never became Ready. Otherwise create the CephObjectZone {zone} in the namespace of the object store. A store with buckets must keep its zone, zone group, realm and pool settings, or its gateways lose them; for a standalone store all three have the name of the store. A new standalone store needs no spec.zone.
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". CephObjectZone.ceph.rook.io "zone-a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/controller.go
- id: rook-cephobjectzone-not-ready
  says: 'CephObjectZone "{zone}" is not ready'
  means: 'the object store waits for its zone, and the CephObjectZone {zone} has not reached the phase Ready'
  cure: Check why the CephObjectZone is not Ready; its events name the cause, usually a missing pool, zone group or realm. The object store follows automatically.
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". CephObjectZone "zone-a" is not ready'
  source: https://github.com/rook/rook/pull/17101
- id: rook-cephobjectzone-spec-metadatapool-required-value
  says: 'CephObjectZone{...}spec.metadataPool: Required value'
  releases: 'rook <1.15.3'
  lasts: true
  means: the CRD of this Rook version requires metadataPool and dataPool in a CephObjectZone even if it uses existing pools through sharedPools
  cure: Upgrade Rook with its CRDs to 1.15.3 or later. Until then a new zone can have pools of its own; do not switch one that holds data. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'CephObjectZone.ceph.rook.io "zone-a" is invalid: [spec.dataPool: Required value, spec.metadataPool: Required value]'
  source: https://github.com/rook/rook/commit/76fa77679
- id: rook-cephobjectzonegroup-ceph-rook-not-found
  says: 'CephObjectZoneGroup.ceph.rook.io "{group}" not found'
  lasts: true
  means: 'spec.zoneGroup of a CephObjectZone names the CephObjectZoneGroup {group}, which does not exist in its namespace'
  cure: 'Create the CephObjectZoneGroup {group}, or correct spec.zoneGroup. A zone with buckets must keep its former zone group and realm: Rook does not move it, and its gateways can fail in others. If the zone is being deleted, that then continues and can delete its pools, so first set its spec.preservePoolsOnDelete to true.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectzone <name> --type merge -p ''{"spec":{"zoneGroup":"<group>"}}''', if: 'if spec.zoneGroup is wrong and the zone is not being deleted, with the former zone group if it has buckets'}
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-b". CephObjectZoneGroup.ceph.rook.io "zonegroup-a" not found'
  source: https://github.com/rook/rook/issues/13548
- id: rook-commit-rgw-configuration-changes-exit-status-2
  says: failed to commit RGW configuration period changes{...}exit status 2
  means: the realm of an earlier object store of the same name is left over in pool .rgw.root, and its period names a zone that no longer exists
  cure: If the CephObjectStore is new, create it under another name. To keep the name, compare master_zone in "radosgw-admin period get" with "radosgw-admin zone list", and correct the zonegroup.
  risky:
    loses: the buckets of a deleted realm can no longer be reached, so copy those that are needed first
    advice: Or delete the realm that is left over.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone list'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period get --rgw-realm={store}'}
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): exit status 2'
  source: https://github.com/rook/rook/issues/12024
- id: rook-defaultrealm-must-not-true-when-zone-name
  says: 'defaultRealm must not be true when zone.name is set'
  lasts: true
  means: the CephObjectStore belongs to a CephObjectZone, which sets its realm, and also requests a default realm of its own
  cure: Remove defaultRealm from the spec of the CephObjectStore, or zone if the store is standalone and shall stay so. A store with buckets must keep its zone, or its gateways lose them; that of a standalone store has the name of the store.
  seen: 'CephObjectStore.ceph.rook.io "media" is invalid: spec: Invalid value: "object": defaultRealm must not be true when zone.name is set (multisite configuration)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-failed-create-ceph-zonegroup
  says: 'failed to create ceph "zonegroup"'
  releases: 'rook >=1.13.0, rook <1.13.4'
  lasts: true
  means: this Rook version looks for the zone group outside of its realm, does not find it there, and fails when it creates it a second time
  cure: Upgrade Rook to 1.13.4 or later. The zone group and its buckets are intact; do not delete either. Running gateways keep working; only changes to the CephObjectStore wait. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.4', if: 'on Rook 1.13, without Helm'}
  seen: 'failed create ceph multisite for object-store ["my-store"]: failed to create ceph "zonegroup" "--rgw-zonegroup=my-store", for reason "request zonegroup create failed: (17) File exists"'
  source: https://github.com/rook/rook/commit/2cc5682a3
- id: rook-failed-find-realm-object-store
  says: 'failed to find realm for object-store "{store}"'
  lasts: true
  means: the CephObjectRealm of the store {store} does not exist in Kubernetes; usually it was deleted too early
  cure: Create the CephObjectRealm again as it was, with the name set in spec.realm of the CephObjectZoneGroup; the realm in Ceph is adopted. If the store is being deleted, that then continues, so copy the buckets that are needed first.
  seen: 'failed to find realm for object-store "my-store": cephobjectrealms.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-failed-find-zone-group-object-store
  says: 'failed to find zone group for object-store "{store}"'
  lasts: true
  means: the CephObjectZoneGroup of the store {store} does not exist in Kubernetes; usually it was deleted too early
  cure: Create the CephObjectZoneGroup again as it was, with the name set in spec.zoneGroup of the CephObjectZone; the zone group in Ceph is adopted. If the store is being deleted, that then continues, so copy the buckets that are needed first.
  seen: 'failed to find zone group for object-store "my-store": cephobjectzonegroups.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-failed-find-zone-object-store
  says: 'failed to find zone for object-store "{store}"'
  lasts: true
  means: the CephObjectZone of the store {store} does not exist in Kubernetes; usually it was deleted too early
  cure: 'Create the CephObjectZone again with the name set in spec.zone.name of the CephObjectStore, and with its former pool settings: Rook applies them to the pools that exist. If the store is being deleted, that then continues, so copy the buckets that are needed first.'
  seen: 'failed to find zone for object-store "my-store": cephobjectzones.ceph.rook.io "a" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-failed-get-object-context
  says: 'failed to get object context'
  if: ['Object metadata.deletionTimestamp']
  releases: 'rook <1.19.3'
  means: the object store is to be deleted, but its realm, zone group or zone is already gone, and this Rook version then stops
  cure: Decide first whether this store is really to go; if not, follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: the deletion removes the gateways, and the buckets can go with the store, so copy those that are needed first
    advice: Upgrade Rook to 1.19.3 or later, which deletes it anyway. Or recreate the missing CephObjectRealm, CephObjectZoneGroup or CephObjectZone until the object store is gone.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.3', if: 'if the store is really to go, on Rook 1.19, without Helm'}
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to get object context: failed to get realm/zone group/zone for object store "rook-ceph/my-store"'
  source: https://github.com/rook/rook/commit/b47d2c2f7
- id: rook-find-key-secret-data-user-likely-created
  says: 'failed to find key "{key}" in secret "{secret}" data. user likely created or modified the secret manually'
  means: the Secret {secret} with the keys of a realm lacks the entry {key}
  cure: Put access-key and secret-key of the system user of the master zone into {secret}. On the master cluster they are in the Secret <realm>-keys, or in "radosgw-admin user info --uid=<realm>-system-user".
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"access-key":"<access-key>","secret-key":"<secret-key>"}}''', if: 'with the keys of the system user of the master zone'}
  seen: 'failed to find key "access-key" in secret "realm-a-keys" data. user likely created or modified the secret manually and should add the missing key back into the secret'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-invalid-cephobjectzone-cr-missing-zonegroup
  says: 'invalid CephObjectZone CR "{zone}": missing zonegroup'
  lasts: true
  means: 'spec.zoneGroup of the CephObjectZone {zone} is empty'
  cure: 'Write the name of a CephObjectZoneGroup of the same namespace into spec.zoneGroup. A zone with buckets must keep its former zone group: Rook does not move it, and its gateways can fail in another. If the zone is being deleted, that then continues and can delete its pools, so first set its spec.preservePoolsOnDelete to true.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectzone <zone> --type merge -p ''{"spec":{"zoneGroup":"<group>"}}''', if: 'if the zone is not being deleted, with the former zone group if it has buckets'}
  seen: 'failed to reconcile CephObjectZone "rook-ceph/zone-a". invalid CephObjectZone CR "zone-a": missing zonegroup'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/zone/controller.go
- id: rook-metadata-sync-read-status-2-no-such
  says: 'metadata sync failed to read sync status: (2) No such file or directory'
  lasts: true
  means: the second zone joined the realm before it knew its system user, rejected the first update from the master zone, and never retries on its own
  cure: On the cluster of the second zone run "radosgw-admin period pull" with the endpoint and keys of the master zone, then restart the gateways there. Data in the master zone is copied afterwards.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period pull --rgw-realm=<realm> --url=<endpoint> --access-key=<access key> --secret=<secret key>', if: 'on the second cluster, with endpoint and keys of the master zone'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'afterwards, there'}
  seen: 'metadata sync failed to read sync status: (2) No such file or directory'
  source: https://github.com/rook/rook/issues/17797
- id: rook-no-other-zone-realm-can-commit-period
  says: 'No other zone in realm "{realm}" can commit to the period or pull the realm until'
  lasts: true
  means: 'the last object store of the master zone was deleted, and without its gateways no other zone of the realm {realm} gets changes: new users, buckets and settings fail there'
  cure: Recreate a CephObjectStore in that zone. If the zone is to be removed for good, check then with "radosgw-admin sync status" that another zone has caught up.
  risky:
    loses: users and buckets that the new master zone has not synchronized yet are lost, so wait until it has caught up
    advice: Then make that zone the master ("radosgw-admin zone modify --master --default", then "period update --commit").
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin zone modify --rgw-realm={realm} --rgw-zonegroup=<zone group> --rgw-zone=<zone> --master --default', if: 'only if the zone is to go for good, on the cluster of a new master zone that has caught up'}
  - {destroys: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin period update --commit --rgw-realm={realm} --rgw-zonegroup=<zone group> --rgw-zone=<zone>', if: 'then, there'}
  seen: 'WARNING: No other zone in realm "realm-a" can commit to the period or pull the realm until you create another object-store in zone "zone-a"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/objectstore.go
- id: rook-realm-pull-failed-reason
  says: 'realm pull failed for reason'
  means: this cluster could not fetch the realm from the other one, because the endpoint or the keys in its Secret are wrong
  cure: 'Try "curl" on spec.pull.endpoint of the CephObjectRealm from the operator pod: it must be a gateway of the master zone, and its certificate must be trusted here. If it answers, copy the Secret <realm>-keys from the master cluster again, and check there with "radosgw-admin user list" that <realm>-system-user exists.'
  run:
  - {reads: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- curl -sS -m 10 <endpoint>', if: 'with spec.pull.endpoint of the CephObjectRealm'}
  - {changes: 'kubectl -n {ns} patch secret <realm>-keys --type merge -p ''{"stringData":{"access-key":"<access-key>","secret-key":"<secret-key>"}}''', if: 'if it answers, with the keys of the master cluster'}
  seen: 'realm pull failed for reason: . request failed: (2202) Unknown error 2202: exit status 154'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/ceph-object-multisite.md
- id: rook-realm-pull-failed-reason-22-invalid-argument
  says: 'realm pull failed for reason{...}(22) Invalid argument'
  lasts: true
  means: the access key of the realm has a slash or plus in it, as Rook before 1.20.2 generated them, and the gateway of the master zone rejects a request that is signed with it
  cure: On the master cluster give the system user of the realm a new key without such characters ("radosgw-admin key create"), and write it into the Secret of the realm on both clusters, the one called <realm>-keys. Rook 1.20.2 and later generate valid keys for new realms.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key create --rgw-realm=<realm> --uid=<realm>-system-user --key-type=s3 --access-key=<access key> --secret-key=<secret key>', if: 'on the master cluster, with keys of letters and digits only'}
  - {changes: 'kubectl -n {ns} patch secret <realm>-keys --type merge -p ''{"stringData":{"access-key":"<access-key>","secret-key":"<secret-key>"}}''', if: 'then, on both clusters'}
  seen: 'failed to reconcile: realm pull failed for reason: request failed: (22) Invalid argument: exit status 22'
  source: https://github.com/rook/rook/commit/573e2f81e
- id: rook-skipping-realm-pool-deletion-multisite-context-not-available
  says: 'skipping realm/pool deletion: multisite context not available'
  weak: true
  means: 'the CephObjectZone, its zone group or realm was deleted before the object store, so Rook could not clean up in Ceph: pools, zone and realm are still there'
  cure: 'If the data is to stay, leave it as is. Otherwise check which pools belong to this zone alone: .rgw.root and shared pools serve other stores, too.'
  risky:
    loses: deleting the pools deletes all buckets in them, so copy those that are needed first
    advice: Remove the zone with radosgw-admin, its zone group and realm if no other zone uses them, and then the pools of this zone alone.
  seen: 'skipping realm/pool deletion: multisite context not available (zone/zonegroup/realm CRDs may already be deleted)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
