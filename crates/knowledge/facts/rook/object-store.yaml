messages:
- id: rook-all-peer-zones-must-deleted-zone-manually
  says: 'all peer zones must be deleted, or a peer zone must be manually set as the master zone'
  means: the object store that is being deleted is the master zone, and other zones still replicate from it
  cure: Decide first whether this store is really to go; if not, follow "Restoring CRDs After Deletion" of the disaster recovery guide. Otherwise check with "radosgw-admin sync status" that another zone has all data.
  risky:
    loses: what the new master zone has not synchronized is lost, and deleting all zones gives up every bucket, so copy what is needed first
    advice: Make that zone the master, or delete the other zones if the whole realm is to go; the deletion then continues.
  seen: 'all peer zones must be deleted, or a peer zone must be manually set as the master zone after that peer has all necessary data synched to it'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/dependents.go
- id: rook-cannot-find-keystone-secret
  says: 'Cannot find keystone secret'
  lasts: true
  means: the CephObjectStore is set to query Keystone for its users, and the Secret with the Keystone credentials is missing
  cure: Create the Secret that spec.auth.keystone.serviceUserSecretName names, in the namespace of the store, with OS_USERNAME, OS_PASSWORD, OS_PROJECT_NAME and the domains.
  look: ['CephObjectStore/{store} spec.auth.keystone.serviceUserSecretName']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-env-file=<file>', if: 'with the OS_ variables of the service user in a file'}
  seen: 'failed to create object store deployments: Cannot find keystone secret'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-cephobjectstore-ingress-yaml-error-converting-json
  says: 'cephobjectstore-ingress.yaml: error converting YAML to JSON'
  releases: 'rook <1.17.3'
  lasts: true
  means: the host name for the Ingress of the object store begins with "*", which this chart version writes without quotes
  cure: Upgrade the chart rook-ceph-cluster to 1.17.3 or later. Until then remove the wildcard host from cephObjectStores in the values, and create that Ingress by hand. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'YAML parse error on rook-ceph-cluster/templates/cephobjectstore-ingress.yaml: error converting YAML to JSON: yaml: line 21: did not find expected alphabetic or numeric character'
  source: https://github.com/rook/rook/pull/15908
- id: rook-cephobjectstore-ingress-yaml-nil-pointer-evaluating
  says: 'cephobjectstore-ingress.yaml{...}nil pointer evaluating interface {}.Namespace'
  lasts: true
  means: 'the chart rook-ceph-cluster 1.12.9 has a mistake in its template for the Ingress of an object store'
  cure: Use the chart 1.12.10 or later, or set ingress.enabled of the cephObjectStores in its values to false and create the Ingress yourself.
  seen: 'Error: template: rook-ceph-cluster/templates/cephobjectstore-ingress.yaml:8:24: executing "rook-ceph-cluster/templates/cephobjectstore-ingress.yaml" at <.Release.Namespace>: nil pointer evaluating interface {}.Namespace'
  source: https://github.com/rook/rook/issues/13317
- id: rook-creating-empty-object-store-11-resource-temporarily
  says: 'error creating empty object store in {path}: (11) Resource temporarily unavailable'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  means: 'another program had the disk locked at the moment when the new OSD was written, such as udev or a second prepare job'
  cure: Let the job try again, which usually helps. If it repeats, check with "lsblk" and "fuser" on the node what holds the disk, and that no two entries of spec.storage or PersistentVolumes refer to the same disk.
  run:
  - {reads: 'lsblk', on: '{node}'}
  - {reads: 'fuser -v /dev/<disk>', on: '{node}', if: 'if it repeats'}
  seen: '** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-2/: (11) Resource temporarily unavailable'
  source: https://github.com/rook/rook/pull/4879
- id: rook-creating-empty-object-store-16-device-resource
  says: 'error creating empty object store in {path}: (16) Device or resource busy'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  lasts: true
  means: 'another program holds the disk open that the new OSD is meant to use: LVM, multipath, a leftover mapping, or an OSD that runs on it already'
  cure: 'Check with lsblk on the node what is on the disk. If a running OSD has it, two entries of spec.storage or two PersistentVolumes name the same disk: remove the second entry. Otherwise name another disk, then restart the operator.'
  risky:
    loses: a provisioner wipes the disk of a released PersistentVolume unless its reclaim policy is Retain, so set that first, and copy what LVM holds on the disk
    advice: Remove a second PersistentVolume of the same disk. If no OSD has the disk, you can take it out of multipath or LVM.
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the disk is free'}
  - {reads: 'lsblk -o NAME,TYPE,FSTYPE,MOUNTPOINT', on: '{node}'}
  seen: '-1  ** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-1/: (16) Device or resource busy'
  source: https://github.com/rook/rook/issues/13724
- id: rook-creating-empty-object-store-5-input-output
  says: 'error creating empty object store in {path}: (5) Input/output error'
  in: [rook-ceph-osd-prepare, rook-ceph-operator, cephcluster]
  lasts: true
  scope: disk
  means: a disk of this node fails when it is written, and the prepare job exits there, so the healthy disks of the node get no OSD either
  cure: 'Find the disk: it is the device in the line "ceph-volume raw prepare" or "ln -s" before the error, and the kernel log of the node names it, too. Remove it from spec.storage of the CephCluster (name the good disks, or narrow deviceFilter) or replace it, then restart the operator.'
  possible_fields: ['CephCluster spec.storage']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is taken out or replaced'}
  - {reads: 'dmesg | grep -i "i/o error"', on: '{node}'}
  seen: '-1  ** ERROR: error creating empty object store in /var/lib/ceph/osd/ceph-4/: (5) Input/output error'
  source: https://github.com/rook/rook/issues/7449
- id: rook-failed-set-zone-config
  says: 'failed to set zone config'
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook >=1.14.0, rook <1.17.7'
  lasts: true
  means: with Multus this Rook version starts radosgw-admin in the pod of the mgr, and the file with the settings of the shared pools is in the pod of the operator
  cure: Upgrade Rook to 1.17.7 or later; the object store is then created. Until then give a new store pools of its own (metadataPool and dataPool) in place of sharedPools. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.17.7', if: 'on Rook 1.17, without Helm'}
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". failed to configure rados namespaces for zone: failed to set zone config: command terminated with exit code 2'
  source: https://github.com/rook/rook/issues/16101
- id: rook-hosting-advertiseendpoint-dnsname-must-valid-dns
  says: 'hosting.advertiseEndpoint.dnsName "{name}" must be a valid DNS-1123 subdomain'
  lasts: true
  means: spec.hosting.advertiseEndpoint.dnsName of the CephObjectStore is {name}, which is not a plain host name
  cure: 'Write a host name in lowercase letters without https://, port, path or wildcard into spec.hosting.advertiseEndpoint.dnsName; the port has a field of its own. List every name that clients use in spec.hosting.dnsNames: the gateways then refuse all others.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"hosting":{"advertiseEndpoint":{"dnsName":"<host>"}}}}''', if: 'with a plain host name'}
  seen: 'invalid object store "media" arguments: hosting.advertiseEndpoint.dnsName "https://s3.example.com" must be a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain must consist of lower case]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-hosting-advertiseendpoint-port-must-between-1-65535
  says: 'hosting.advertiseEndpoint.port {port} must be between 1 and 65535'
  lasts: true
  means: 'spec.hosting.advertiseEndpoint of the object store has no valid port'
  cure: 'Write the port there at which clients reach the object store, usually 443 with useTls true or 80 without. List every name that clients use in spec.hosting.dnsNames: the gateways then refuse all others.'
  look: ['CephObjectStore/{store} spec.hosting.advertiseEndpoint']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"hosting":{"advertiseEndpoint":{"port":443,"useTls":true}}}}''', if: 'if clients come with TLS on 443'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"hosting":{"advertiseEndpoint":{"port":80,"useTls":false}}}}''', if: 'if they come without on 80'}
  seen: 'hosting.advertiseEndpoint.port 0 must be between 1 and 65535'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-hosting-dnsnames-not-valid-dns-1123-subdomain
  says: 'hosting.dnsNames is not a valid DNS-1123 subdomain'
  lasts: true
  means: an entry of spec.hosting.dnsNames of the CephObjectStore is not a plain host name
  cure: 'Write each as a host name in lowercase letters, without https://, port, path or a leading "*.": the gateway serves buckets below these names anyway. List every name that clients use in spec.hosting.dnsNames: the gateways then refuse all others.'
  field: 'CephObjectStore/{store} spec.hosting.dnsNames'
  seen: 'one or more hosting.dnsNames is not a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-hostname-parsed-endpoint-not-valid-dns-1123
  says: 'hostname "{host}" parsed from endpoint "{endpoint}" is not a valid DNS-1123 subdomain'
  lasts: true
  means: 'the object store is reached by {endpoint}, whose host name cannot be read'
  cure: Write a plain host name or an address into spec.hosting.advertiseEndpoint.dnsName or spec.gateway.externalRgwEndpoints of the CephObjectStore, with lowercase letters, digits, dots and dashes only.
  possible_fields: ['CephObjectStore/{store} spec.hosting.advertiseEndpoint', 'CephObjectStore/{store} spec.gateway.externalRgwEndpoints']
  seen: 'hostname "s3_internal.example.com" parsed from endpoint "s3_internal.example.com:443" is not a valid DNS-1123 subdomain: [a lowercase RFC 1123 subdomain]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-http-443
  says: 'http://{host}:443/'
  lasts: true
  means: Rook speaks plain HTTP to port 443 of the object store, which expects HTTPS
  cure: 'In the CephObjectStore set gateway.securePort: 443, and give gateway.sslCertificateRef a Secret with the certificate of its CA; gateways that Rook runs need their own certificate and key there. Remove gateway.port only if it is 443. Rook speaks HTTPS only to the port in securePort; hosting.advertiseEndpoint.useTls alone is not enough.'
  look: ['CephObjectStore/{store} spec.gateway.port']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":null,"securePort":443,"sslCertificateRef":"<secret>"}}}''', if: 'if the gateway is external and gateway.port is 443, with a Secret that holds the certificate of its CA'}
  seen: 'failed to get user "app": Get "http://s3.example.com:443/admin/user?format=json&uid=app": EOF'
  source: https://github.com/rook/rook/issues/17454
- id: rook-missing-empty-os
  says: 'Missing or empty OS_{key}'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: the Secret with the Keystone credentials lacks the entry OS_{key}, or it is empty
  cure: 'Put OS_{key} into the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names. It needs OS_USERNAME, OS_PASSWORD, OS_PROJECT_NAME, OS_USER_DOMAIN_NAME and OS_PROJECT_DOMAIN_NAME.'
  look: ['CephObjectStore/{store} spec.auth.keystone.serviceUserSecretName']
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"stringData":{"OS_{key}":"<value>"}}''', if: 'with the name of that Secret and the value'}
  seen: 'failed to create object store "media": Missing or empty OS_PROJECT_NAME'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-no-pods-found-selector-rook-ceph-mgr
  says: 'no pods found with selector "rook-ceph-mgr"'
  if: ['CephCluster spec.network.provider = multus']
  refuted_by: ['Pods {ns} app=rook-ceph-mgr ready']
  means: 'with Multus the operator runs its rbd and radosgw-admin commands in the manager pod, and there is none'
  cure: Get a pod rook-ceph-mgr to run. If its Deployment creates none, lift the quota, policy or webhook that its events name. If the pod is Pending, free a node or loosen spec.placement.mgr of the CephCluster; if it gets no interface, correct the NetworkAttachmentDefinition. Everything else then continues automatically.
  look: ['Pods {ns} app=rook-ceph-mgr']
  seen: 'failed to create object pools: failed to run radosgw-admin: no pods found with selector "rook-ceph-mgr"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec_pod.go
- id: rook-no-tls-certificates-found
  says: 'no TLS certificates found'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: 'the CephObjectStore has a securePort, but names no certificate for it'
  cure: Name a Secret with the certificate in spec.gateway.sslCertificateRef of the CephObjectStore, or remove securePort and let port answer without TLS. On OpenShift the annotation service.beta.openshift.io/serving-cert-secret-name in spec.gateway.service creates one.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'with a Secret that holds the certificate'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":null}}}''', if: 'instead, if port is set and may answer without TLS'}
  seen: 'failed to start rgw pods: failed to create rgw deployment: no TLS certificates found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-object-store-name-cannot-longer-than-38
  says: 'object store name cannot be longer than 38 characters'
  means: the name of the CephObjectStore is too long for the objects that Rook derives from it
  cure: 'Create the CephObjectStore under a name of at most 38 characters; with the chart rook-ceph-cluster set cephObjectStores[].name. If the store already has buckets, add the new one beside it: Helm deletes a store that is renamed.'
  seen: 'invalid object store "a-very-long-name-of-an-object-store-in-test" arguments: object store name cannot be longer than 38 characters'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-parsed-endpoint-invalid-colon-placement
  says: 'parsed from endpoint "{endpoint}" has invalid colon (:) placement'
  lasts: true
  means: 'the address {endpoint} has a colon at its end or the protocol twice, so no host name can be read from it'
  cure: 'Write the address as https://host:port, or as the bare host name, in spec of the CephObjectStore or its zone.'
  possible_fields: ['CephObjectStore/{store} spec.hosting.advertiseEndpoint', 'CephObjectStore/{store} spec.gateway.externalRgwEndpoints']
  seen: 'host "http:" parsed from endpoint "https://http://s3.example.com" has invalid colon (:) placement'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-radosgw-admin-failed-code-1-signal-interrupt
  says: 'radosgw-admin {...}failed with code -1: signal: interrupt'
  means: radosgw-admin took longer than the operator waits for it, which is 15 seconds by default
  cure: Check with "ceph status" whether Ceph is healthy, and whether the pod of the operator reaches mons and OSDs (ports 3300, 6789 and 6800 to 7568). If Ceph is only slow, set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "60". The operator then retries automatically.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"60"}}''', if: 'if Ceph is healthy and only slow'}
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: https://github.com/rook/rook/issues/10268
- id: rook-radosgw-admin-get-failed-code-0
  says: 'radosgw-admin {what} get failed with code 0'
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook <1.12.9'
  lasts: true
  means: with Multus this Rook version runs radosgw-admin in a pod, loses its exit code there, and treats what does not exist yet as a failure
  cure: Update Rook to 1.12.9 or newer; realms, zone groups and zones are then created automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.12.9', if: 'on Rook 1.12, without Helm'}
  seen: 'failed to create ceph realm: radosgw-admin realm get failed with code 0: command terminated with exit code 2'
  source: https://github.com/rook/rook/issues/12833
- id: rook-radosgw-admin-output-failed-unmarshal-json
  says: 'radosgw-admin {...} output: Failed to unmarshal json'
  lasts: true
  means: radosgw-admin prints warnings alongside its output, and this Rook version cannot read the two together
  cure: Update Rook to the newest patch release, which ignores the warnings. Realms, zone groups and zones that are waiting are then created automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'failed to create ceph zone group: failed to parse `radosgw-admin period get` output: Failed to unmarshal json: invalid character ''p'' looking for beginning of value'
  source: https://github.com/rook/rook/issues/7318
- id: rook-status-endpoints-invalid-value-null
  says: 'status.endpoints.{field}: Invalid value: "null"'
  lasts: true
  means: the CRDs of Rook are already from a newer version than the operator, which cannot record the state of the object store in them
  cure: Upgrade the operator to the version of the CRDs, one minor version at a time. The object store itself keeps working. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  seen: 'CephObjectStore.ceph.rook.io "my-store" is invalid: status.endpoints.insecure: Invalid value: "null": status.endpoints.insecure in body must be of type array: "null"'
  source: https://github.com/rook/rook/pull/11283
- id: rook-waiting-process-radosgw-admin-return-osd-full-settings
  says: 'waiting for process radosgw-admin to return'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the settings of the object store cannot be written, and the command hangs'
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go
