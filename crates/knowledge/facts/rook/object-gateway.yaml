messages:
- id: rook-cabundle-secret-should-opaque-type
  says: CaBundle secret should be 'Opaque' type
  lasts: true
  means: the Secret in spec.gateway.caBundleRef of the CephObjectStore has a type other than Opaque
  cure: Create a Secret of type Opaque (`kubectl create secret generic`) with the certificates under the key cabundle, and name it there. The type of a Secret cannot be changed.
  look: ['CephObjectStore/{store} spec.gateway.caBundleRef']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <new-secret> --from-file=cabundle=<file>', if: 'with the certificates in a file'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"caBundleRef":"<new-secret>"}}}''', if: 'after that'}
  seen: CaBundle secret should be 'Opaque' type
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-cabundle-secret-should-opaque-type-spec-gateway-cabundleref
  says: 'CaBundle secret should be ''Opaque'' type'
  if: ['Object spec.gateway.caBundleRef']
  releases: 'rook <1.16.3'
  lasts: true
  means: the Secret {value} in spec.gateway.caBundleRef is missing or not of type Opaque; this Rook version reports the same error for both
  cure: If the Secret {value} is missing, create it with kubectl create secret generic in the namespace of the object store, with the certificates under the key cabundle. If it has another type, create one under a new name, and set spec.gateway.caBundleRef to that.
  risky:
    loses: a Secret of another type may hold a private key that is in use, so save a copy first
    advice: To keep the name, delete the old Secret before you create the new one.
  run:
  - {destroys: 'kubectl -n {ns} get secret {value} -o yaml > {value}.yaml && kubectl -n {ns} delete secret {value}', if: 'if the Secret exists with another type, and nothing else uses it'}
  - {changes: 'kubectl -n {ns} create secret generic {value} --from-file=cabundle=<file>', if: 'with the certificates in a file'}
  seen: 'failed to create object store deployments: CaBundle secret should be ''Opaque'' type'
  source: https://github.com/rook/rook/commit/6935dfdc4
- id: rook-cannot-set-rgw-read-affinity-ceph-version
  says: 'can''t set RGW read affinity for ceph version below v20'
  weak: true
  means: 'spec.gateway.readAffinity of the CephObjectStore needs Ceph 20, so the gateways still read from the primary OSD only'
  cure: Remove spec.gateway.readAffinity, or upgrade Ceph to version 20 (Tentacle); it then works automatically.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"readAffinity":null}}}''', if: 'unless Ceph is upgraded to version 20'}
  seen: 'can''t set RGW read affinity for ceph version below v20 (tentacle)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-ceph-zone-not-found
  says: 'ceph zone "{zone}" not found'
  means: 'the zone {zone} does not exist in Ceph yet, so no gateway can serve it'
  cure: Check why the CephObjectZone {zone} is not Ready; its event names the reason. If spec.zone.name of the CephObjectStore is misspelt, put the former name back, or recreate the store if it never became Ready.
  seen: 'failed to reconcile CephObjectStore "rook-ceph/my-store". ceph zone "zone-a" not found: exit status 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/controller.go
- id: rook-ciphers-requires-least-one-tls-version-1
  says: 'ciphers requires at least one TLS version of 1.2 or below'
  lasts: true
  means: 'spec.gateway of the CephObjectStore sets ciphers, which exist only up to TLS 1.2, but allows only TLS 1.3'
  cure: 'Set the ciphers of TLS 1.3 in cipherSuites instead of ciphers, or allow TLS 1.2 again in sslOptions.'
  look: ['CephObjectStore/{store} spec.security.sslOptions']
  field: 'CephObjectStore/{store} spec.security'
  seen: 'invalid object store "media" arguments: ciphers requires at least one TLS version of 1.2 or below to be enabled in sslOptions'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-commit-rgw-configuration-period-changes-signal
  says: 'failed to commit RGW configuration period changes{...}signal: interrupt'
  means: Ceph answered too slowly for the last step in creating the object store
  cure: Bring all placement groups to active+clean. If they are, set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "60". The operator then retries automatically.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"60"}}''', if: 'if all placement groups are active+clean'}
  seen: 'failed to commit config changes after creating multisite config for CephObjectStore "rook-ceph/my-store": failed to commit RGW configuration period changes: signal: interrupt'
  source: https://github.com/rook/rook/issues/12024
- id: rook-create-object-user-rgw-admin-ops-signal
  says: 'failed to create object user "rgw-admin-ops-user"{...}signal: interrupt'
  if: ['Ceph no health.checks.PG_AVAILABILITY', 'Ceph osdmap.num_up_osds']
  releases: 'rook <1.17.7'
  lasts: true
  means: creating this user takes some gateways about two minutes, and this Rook version gives up after 15 seconds
  cure: Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "300" until the user is created; the operator retries automatically. Rook 1.17.7 and later wait up to ten minutes for it.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"300"}}'''}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"15"}}''', if: 'when the user is created'}
  seen: 'failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. . : signal: interrupt'
  source: https://github.com/rook/rook/pull/16203
- id: rook-create-object-user-rgw-admin-osd-full-operator
  says: 'failed to create object user "rgw-admin-ops-user"'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the user of the operator cannot be written to the object store'
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to create or retrieve rgw admin ops user: failed to create object user "rgw-admin-ops-user". error code 1 for object store "my-store": failed to create s3 user. : signal: interrupt'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/admin.go
- id: rook-did-not-match-pod-anti-gateways-host-network
  says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph-rgw]
  if: ['CephCluster spec.network.provider = host']
  lasts: true
  means: 'gateways on the host network need a node each, since they all use the same port, and there are fewer free nodes than gateways'
  cure: Lower spec.gateway.instances of the CephObjectStore to the number of nodes that may run it.
  risky:
    interrupts: clients that use the addresses of the nodes lose the gateways, so move them to the Service first
    advice: To run more gateways than nodes, set spec.gateway.hostNetwork to false.
  look: ['CephObjectStore/{store} spec.gateway.instances']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"instances":<number>}}}''', if: 'with the number of nodes that may run a gateway'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"hostNetwork":false}}}''', if: 'instead, if no client needs the addresses of the nodes'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-either-port-secureport-fields-should-not-zero
  says: 'either of port or securePort fields should be not be zero'
  means: the CephObjectStore has neither spec.gateway.port nor securePort, so its gateways would not listen anywhere
  cure: Set spec.gateway.port to 80, or securePort to 443 together with sslCertificateRef.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":80}}}''', if: 'for plain HTTP'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":443,"sslCertificateRef":"<secret>"}}}''', if: 'instead, for TLS'}
  seen: 'invalid create: either of port or securePort fields should be not be zero'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-error-when-evicting-pods-rook-ceph-rgw
  says: 'error when evicting pods/"rook-ceph-rgw-{store}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-rgw-{store} status.expectedPods = 1']
  releases: 'rook <1.19.7'
  means: the object store {store} had several gateways before and now has one, and this Rook version leaves the old budget, which forbids stopping it
  cure: Delete the PodDisruptionBudget rook-ceph-rgw-{store}; the drain then continues, and S3 is down until the gateway has started on another node. Rook 1.19.7 and 1.20.1 delete it automatically.
  run:
  - {changes: 'kubectl -n {ns} delete pdb rook-ceph-rgw-{store}', hazard: lower-redundancy}
  seen: 'error when evicting pods/"rook-ceph-rgw-my-store-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- id: rook-error-when-evicting-pods-rook-object-store-several
  says: 'error when evicting pods/"rook-ceph-rgw-{store}-a-{pod}"'
  if: ['PodDisruptionBudget/rook-ceph-rgw-{store} status.expectedPods = 1']
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: the object store {store} had several gateways before and now has one, and this Rook version leaves the old budget, which forbids stopping it
  cure: Delete the PodDisruptionBudget rook-ceph-rgw-{store}; the drain then continues, and S3 is down until the gateway has started on another node. Rook 1.19.7 and 1.20.1 delete it automatically.
  run:
  - {changes: 'kubectl -n {ns} delete pdb rook-ceph-rgw-{store}', hazard: lower-redundancy}
  seen: 'error when evicting pods/"rook-ceph-rgw-my-store-a-5d8f9c7b6-x2x4z" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/rook/rook/commit/3396198e9
- id: rook-failed-check-if-account-exists-accessdenied
  says: 'failed to check if account exists{...}AccessDenied'
  releases: 'rook >=1.20'
  lasts: true
  means: the user rgw-admin-ops-user was created by Rook before 1.20, and has no cap to manage accounts
  cure: Give the user the missing cap once with radosgw-admin, as below; its keys stay. The account is then created automatically.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin caps add --uid=rgw-admin-ops-user --caps="accounts=*" --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} > /dev/null', hazard: loosen-security}
  seen: 'failed to reconcile CephObjectStoreAccount "rook-ceph/team". failed to check if account exists: AccessDenied tx00000 my-store'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/admin.go
- id: rook-failed-commit-rgw-configuration-period
  says: 'failed to commit RGW configuration period'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so the settings of the object store cannot be written'
  cure: 'Make room first: add OSDs. The operator then continues automatically.'
  risky:
    loses: deleted volumes, snapshots and buckets cannot be restored, so ask their owners and copy what is needed first
    advice: Or delete volumes, snapshots or buckets that nobody needs.
  seen: 'failed to commit RGW configuration period changes%!(EXTRA []string=[]): signal: interrupt'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/admin.go
- id: rook-failed-fetch-tls-certificate
  says: 'failed to fetch TLS certificate from "{path}"'
  lasts: true
  means: the object store asks OpenShift for its certificate through an annotation, and the operator has no OpenShift CA file at {path}
  cure: 'On other distributions remove service.beta.openshift.io/serving-cert-secret-name from spec.gateway.service.annotations of the CephObjectStore, and name a Secret with a certificate in spec.gateway.sslCertificateRef.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"service":{"annotations":{"service.beta.openshift.io/serving-cert-secret-name":null}},"sslCertificateRef":"<secret>"}}}''', if: 'outside OpenShift, with the Secret of a certificate'}
  seen: 'failed to fetch TLS certificate from "/var/run/secrets/kubernetes.io/serviceaccount/service-ca.crt": open /var/run/secrets/kubernetes.io/serviceaccount/service-ca.crt: no such file or directory'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-failed-get-secret-containing-tls-certificate-defined
  says: 'failed to get secret "{secret}" containing TLS certificate defined in'
  means: spec.gateway.sslCertificateRef of the CephObjectStore names the Secret {secret}, which does not exist
  cure: Create the Secret {secret} in the namespace of the store, with type kubernetes.io/tls or with the key cert, or correct spec.gateway.sslCertificateRef.
  run:
  - {changes: 'kubectl -n {ns} create secret tls {secret} --cert=<certificate file> --key=<key file>', if: 'with the certificate and its key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'instead, if the name is wrong'}
  seen: 'failed to get secret "rgw-tls" containing TLS certificate defined in "my-store": secrets "rgw-tls" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-failed-parse-insecure-tls-bool-option
  says: 'failed to parse insecure tls bool option'
  lasts: true
  means: 'insecureSkipVerify in the Secret with the certificate of the object store is neither true nor false'
  cure: 'Set the key insecureSkipVerify of that Secret to true or false without a line break, or remove it; Rook then checks the certificate.'
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"data":{"insecureSkipVerify":null}}''', if: 'to let Rook check the certificate'}
  seen: 'failed to fetch CA cert to establish TLS connection with object store "rook-ceph/my-store": failed to parse insecure tls bool option: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-forcefully-disabled-s3-swift-prefix-given-slash
  says: 'Forcefully disabled S3 as the swift prefix is given as a slash'
  in: [rook-ceph-operator]
  lasts: true
  means: 'spec.protocols.swift.urlPrefix of the CephObjectStore is /, which leaves no room for S3, so the gateway turns S3 off'
  cure: Nothing to do if only Swift is wanted. S3 clients and OBCs need another spec.protocols.swift.urlPrefix, so check first which Swift clients use the present one.
  risky:
    interrupts: Swift clients fail until they and the Keystone endpoint have the new path
    advice: Set the prefix to another value, such as swift.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"protocols":{"swift":{"urlPrefix":"swift"}}}}''', if: 'if S3 shall work, too, and Swift clients can take another path'}
  seen: 'W | ceph-object-controller: Forcefully disabled S3 as the swift prefix is given as a slash /. Ignoring any S3 options (including Enabled=true)!'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-get-kubernetes-secrets-referring-tls-certificates
  says: 'failed to get Kubernetes secrets referring the TLS certificates: secrets "{secret}" not found'
  lasts: true
  means: 'spec.gateway of the CephObjectStore names the Secret {secret} (sslCertificateRef or caBundleRef), and it does not exist in the namespace of the store'
  cure: Create the Secret {secret} there, check why cert-manager has not issued it yet, or correct its name in spec.gateway. The operator retries automatically.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef', 'CephObjectStore/{store} spec.gateway.caBundleRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls {secret} --cert=<certificate file> --key=<key file>', if: 'for sslCertificateRef, without cert-manager'}
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=cabundle=<file>', if: 'for caBundleRef'}
  seen: 'failed to start rgw pods: failed to create rgw deployment: failed to get Kubernetes secrets referring the TLS certificates: secrets "some-secret" not found'
  source: https://github.com/rook/rook/issues/15713
- id: rook-get-tls-certificate-secret-token-but-key
  says: 'failed to get TLS certificate from secret, token is "{type}" but key "{key}" does not exist'
  means: the Secret with the certificate of the object store has the type {type} but lacks the key {key}
  cure: Put the certificate and its private key together under the key cert of an Opaque Secret, or create a Secret of the type kubernetes.io/tls with tls.crt and tls.key.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <new-secret> --cert=<certificate file> --key=<key file>', if: 'with the certificate and its key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<new-secret>"}}}''', if: 'after that'}
  seen: 'failed to get TLS certificate from secret, token is "Opaque" but key "cert" does not exist'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-get-tls-certificate-secret-unknown-type
  says: 'failed to get TLS certificate from secret, unknown secret type "{type}"'
  means: the Secret in spec.gateway.sslCertificateRef has the type {type}, which Rook does not read
  cure: Create a Secret of the type kubernetes.io/tls or Opaque under a new name, and set spec.gateway.sslCertificateRef to it.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <new-secret> --cert=<certificate file> --key=<key file>', if: 'with the certificate and its key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<new-secret>"}}}''', if: 'after that'}
  seen: 'failed to get TLS certificate from secret, unknown secret type "kubernetes.io/dockerconfigjson"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-http-code-500-suggests-rgw-misconfiguration
  says: 'HTTP code 500 suggests an RGW misconfiguration'
  lasts: true
  means: 'the gateway runs, but answers its own health check with an error, as one of its settings is wrong'
  cure: 'Undo the last change of gateway settings: spec.gateway.rgwConfig and spec.hosting of the CephObjectStore, client.rgw in "ceph config dump", rook-config-override. The log of the gateway names the setting. Then delete the pod.'
  look: ['CephObjectStore/{store} spec.hosting']
  run:
  - {changes: 'kubectl -n {ns} edit cephobjectstore {store}', if: 'if the last change was in spec.gateway.rgwConfig or spec.hosting'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config rm <section> <option>', if: 'if it was in the settings of Ceph'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'afterwards'}
  seen: 'Startup probe failed: FAIL: HTTP code 500 suggests an RGW misconfiguration.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw-probe.sh
- id: rook-implicittenantsetting-can-only-swift-s3-true-false
  says: 'ImplicitTenantSetting can only be ''swift'', ''s3'', ''true'' or ''false'', not "{value}"'
  lasts: true
  means: spec.auth.keystone.implicitTenants of the CephObjectStore is {value}, which the gateway does not support
  cure: 'Set spec.auth.keystone.implicitTenants of the CephObjectStore to swift, s3, true or false. If the store has buckets, take the value that it ran with (false if it had none): it decides in which tenant users find them.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"auth":{"keystone":{"implicitTenants":"<choice>"}}}}''', if: 'with swift, s3, true or false, and the former value if the store has buckets'}
  seen: 'failed to create object store: ImplicitTenantSetting can only be ''swift'', ''s3'', ''true'' or ''false'', not "yes"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-insufficient-cpu
  says: 'Insufficient cpu'
  in: [rook-ceph-mon, rook-ceph-mgr, rook-ceph-osd, rook-ceph-mds, rook-ceph-rgw]
  if: ['Object spec.containers.*.resources.requests.cpu']
  lasts: true
  means: this daemon requests {value} CPU, and no allowed node has that much left; the chart rook-ceph-cluster sets such requests for all daemons
  cure: Lower requests.cpu of the daemon in spec.resources of the CephCluster, or in the metadataServer or gateway section of its filesystem or object store. Requests count, not the actual load. Or add a node.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"<daemon>":{"requests":{"cpu":"<cpu>"}}}}}''', if: 'for a mon, mgr or osd'}
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"requests":{"cpu":"<cpu>"}}}}}''', if: 'for an MDS'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"resources":{"requests":{"cpu":"<cpu>"}}}}}''', if: 'for a gateway'}
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: rook-insufficient-memory
  says: 'Insufficient memory'
  in: [rook-ceph-mon, rook-ceph-mgr, rook-ceph-osd, rook-ceph-mds, rook-ceph-rgw]
  if: ['Object spec.containers.*.resources.requests.memory']
  lasts: true
  means: this daemon requests {value} of memory, and no allowed node has that much left; the chart rook-ceph-cluster sets such requests for all daemons
  cure: 'Free memory on the nodes or add one. Or lower requests.memory of the daemon in spec.resources of the CephCluster, or in the section of its filesystem or object store; leave its limit alone, and do not go below 2Gi for an OSD.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"<daemon>":{"requests":{"memory":"<size>"}}}}}''', if: 'for a mon, mgr or osd, and not below 2Gi for an OSD'}
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"requests":{"memory":"<size>"}}}}}''', if: 'for an MDS'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"resources":{"requests":{"memory":"<size>"}}}}}''', if: 'for a gateway'}
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- id: rook-least-one-port-secureport-should-non-zero
  says: 'At least one of Port or SecurePort should be non-zero'
  means: the gateway of the CephObjectStore has no port
  cure: 'Set spec.gateway.port to 80 in the CephObjectStore, or securePort to 443 together with sslCertificateRef.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"port":80}}}''', if: 'for plain HTTP'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":443,"sslCertificateRef":"<secret>"}}}''', if: 'instead, for TLS'}
  seen: 'At least one of Port or SecurePort should be non-zero'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-lookup-rook-ceph-rgw-no-such-host
  says: 'lookup rook-ceph-rgw-{store} on {server}: no such host'
  if: ['Deployment/rook-ceph-operator spec.template.spec.hostNetwork', 'Deployment/rook-ceph-operator spec.template.spec.dnsPolicy = ClusterFirst']
  lasts: true
  means: the operator runs on the host network and queries the DNS of the node, which cannot resolve the cluster's Services
  cure: Set dnsPolicy of the Deployment rook-ceph-operator to ClusterFirstWithHostNet; the chart does that since Rook 1.16.6. Or remove hostNetwork from the operator, if it need not reach an external Ceph cluster.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch deploy rook-ceph-operator -p ''{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirstWithHostNet"}}}}'''}
  seen: 'failed to create object store deployments: Get "http://rook-ceph-rgw-my-store.rook-ceph.svc:80/admin/user?format=json": dial tcp: lookup rook-ceph-rgw-my-store.rook-ceph.svc on 8.8.8.8:53: no such host'
  source: https://github.com/rook/rook/issues/14954
- id: rook-minimum-ceph-quincy-required-aws-sse-s3
  says: 'minimum ceph quincy is required for AWS-SSE:S3'
  releases: 'rook <1.16'
  lasts: true
  means: spec.security.s3 of the CephObjectStore requests encryption by the gateway, which needs Ceph 17
  cure: Upgrade Ceph to version 17 or later, or remove spec.security.s3.
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":null}}}''', if: 'if the gateway need not encrypt'}
  seen: 'minimum ceph quincy is required for AWS-SSE:S3'
  source: https://github.com/rook/rook/blob/v1.15.9/pkg/operator/ceph/object/spec.go
- id: rook-oomkilled-gateway-object-store
  says: 'OOMKilled'
  in: [rook-ceph-rgw]
  if: ['Object metadata.labels.rook_object_store']
  weak: true
  lasts: true
  means: the gateway of the object store needs more memory than its limit allows; many clients at once use the most
  cure: 'Raise limits.memory in spec.gateway.resources of the CephObjectStore to 2Gi or more, or spread the load with more spec.gateway.instances.'
  look: ['CephObjectStore/{value} spec.gateway.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {value} --type merge -p ''{"spec":{"gateway":{"resources":{"limits":{"memory":"2Gi"}}}}}''', if: 'if its limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-oomkilled-in-rgw
  says: 'OOMKilled'
  in: [rook-ceph-rgw]
  weak: true
  lasts: true
  means: the gateway of the object store needs more memory than its limit allows; many clients at once use the most
  cure: 'Raise limits.memory in spec.gateway.resources of the CephObjectStore to 2Gi or more, or spread the load with more spec.gateway.instances.'
  look: ['CephObjectStore/{store} spec.gateway.resources']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"resources":{"limits":{"memory":"2Gi"}}}}}''', if: 'if its limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-os-authtype-not-supported
  says: 'OS_AUTHTYPE {type} is not supported'
  lasts: true
  means: the Secret with the Keystone credentials specifies the auth type {type}, and the gateway supports only passwords
  cure: 'Set OS_AUTH_TYPE to password in the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names, together with OS_USERNAME and OS_PASSWORD of a service user.'
  look: ['CephObjectStore/{store} spec.auth.keystone.serviceUserSecretName']
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"stringData":{"OS_AUTH_TYPE":"password","OS_USERNAME":"<user>","OS_PASSWORD":"<password>"}}''', if: 'with the access of a service user'}
  seen: 'OS_AUTHTYPE v3applicationcredential is not supported. Only OS_AUTH_TYPE password is supported!'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-os-identity-api-version-not-supported
  says: 'OS_IDENTITY_API_VERSION {version} is not supported'
  lasts: true
  means: the Secret with the Keystone credentials names version {version} of its API, and the gateway speaks only version 3
  cure: Set OS_IDENTITY_API_VERSION to 3 in the Secret that spec.auth.keystone.serviceUserSecretName of the CephObjectStore names, and make sure spec.auth.keystone.url does not end in /v2.0.
  look:
  - 'CephObjectStore/{store} spec.auth.keystone.serviceUserSecretName'
  - 'CephObjectStore/{store} spec.auth.keystone.url'
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"stringData":{"OS_IDENTITY_API_VERSION":"3"}}''', if: 'with the name of that Secret'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"auth":{"keystone":{"url":"<address>"}}}}''', if: 'if the address ends with /v2.0'}
  seen: 'OS_IDENTITY_API_VERSION 2.0 is not supported! Only OS_IDENTITY_API_VERSION 3 is supported!'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-plain-http-request-sent-https-port
  says: 'The plain HTTP request was sent to HTTPS port'
  lasts: true
  means: Rook speaks plain HTTP to the gateway, and its port answers HTTPS only
  cure: Tell Rook that the port uses HTTPS. For an external gateway set gateway.securePort of the CephObjectStore to it in place of gateway.port, and gateway.sslCertificateRef to a Secret with the certificate (cert) of the gateway or of its CA. For gateways that Rook runs keep gateway.port, and check port and useTls of hosting.advertiseEndpoint.
  possible_fields: ['CephObjectStore/{store} spec.gateway.port']
  seen: 'failed to unmarshal radosgw http response. <html><head><title>400 The plain HTTP request was sent to HTTPS port</title></head>'
  source: https://github.com/rook/rook/issues/16550
- id: rook-readiness-probe-http-statuscode-404
  says: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  in: [rook-ceph-rgw]
  releases: rook <1.11
  lasts: true
  means: Rook before 1.11 requests a Swift endpoint from the gateway, which this object store does not offer
  cure: Upgrade Rook to 1.11 or later, which probes differently. Until then set spec.healthCheck.readinessProbe.disabled of the CephObjectStore to true. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"healthCheck":{"readinessProbe":{"disabled":true}}}}''', if: 'until the upgrade'}
  seen: 'Readiness probe failed: HTTP probe failed with statuscode: 404'
  source: https://github.com/rook/rook/issues/11286
- id: rook-rgw-dns-names-supported-ceph-v18-onwards
  says: 'rgw dns names are supported from ceph v18 onwards'
  releases: 'rook >=1.14, rook <1.19'
  lasts: true
  means: 'spec.hosting of the CephObjectStore has dnsNames, which need Ceph 18'
  cure: 'Upgrade Ceph to version 18 or later, or remove spec.hosting until then. List every name that clients use in spec.hosting.dnsNames: the gateways then refuse all others.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"hosting":null}}''', if: 'until Ceph is upgraded'}
  seen: 'failed to create object store deployments: rgw dns names are supported from ceph v18 onwards'
  source: https://github.com/rook/rook/blob/v1.17.9/pkg/operator/ceph/object/spec.go
- id: rook-rgw-health-check-failed-error-gateway-does-not-start
  says: 'RGW health check failed with error code: 7'
  in: ['rook-ceph-rgw']
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'the gateway does not start, because some placement groups are not active'
  cure: Get all placement groups active first; "ceph health detail" names the OSDs that are missing. The gateway then starts automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'Startup probe failed: RGW health check failed with error code: 7. the RGW likely cannot be reached by clients'
  source: 'https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw-probe.sh'
- id: rook-rgw-rest-api-connection-url-name-service
  says: 'RGW REST API failed {method}, connection error (url={scheme}://{host}:{port}/{...}Name or service not known'
  means: the dashboard calls the gateway by the name {host}, usually that of its node, and the cluster DNS cannot resolve this name
  cure: 'Make the cluster DNS resolve {host}, for example with a hosts entry in the ConfigMap coredns. Use the hosts block that is there, or end a new one with fallthrough: without it no other name resolves. Only the object pages of the dashboard need this; buckets work without it.'
  seen: '[dashboard ERROR rest_client] RGW REST API failed GET, connection error (url=https://node05:443/admin/metadata/user?myself): [errno: -2] Name or service not known'
  source: https://github.com/rook/rook/issues/15336
- id: rook-rgw-rest-api-failed-ssl-error
  says: 'RGW REST API failed {method}, SSL error'
  in: [rook-ceph-mgr]
  lasts: true
  means: 'the dashboard does not trust the certificate of the object gateway'
  cure: If the certificate is signed by your own CA, tell the dashboard not to check it, with the command below. The object store itself is not affected.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph dashboard set-rgw-api-ssl-verify False', if: 'if the certificate is signed by your own authority', hazard: loosen-security}
  seen: '[dashboard ERROR rest_client] RGW REST API failed GET, SSL error (url=https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/metadata/user).'
  source: https://github.com/rook/rook/issues/15336
- id: rook-rgwconfigfromsecret-value
  says: 'rgwConfigFromSecret value "{option}"='
  lasts: true
  means: 'the option {option} in spec.gateway.rgwConfigFromSecret of the object store lacks the name of its Secret or the key in it'
  cure: Write both name and key for {option}, or remove it.
  look: ['CephObjectStore/{store} spec.gateway.rgwConfigFromSecret']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfigFromSecret":{"{option}":{"name":"<secret>","key":"<key>"}}}}}''', if: 'with the Secret and its key'}
  seen: 'invalid object store "rook-ceph/my-store" rgwConfigFromSecret value "rgw_keystone_admin_password"={LocalObjectReference:{Name:} Key:pw Optional:<nil>}'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-secureport-value-must-between-0-65535
  says: 'securePort value of {port} must be between 0 and 65535'
  lasts: true
  means: 'spec.gateway.securePort of the object store is {port}, and there is no such port'
  cure: Set spec.gateway.securePort to the port for TLS, usually 443, or remove it.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"securePort":443}}}''', if: 'for TLS on the usual port'}
  seen: 'invalid object store "my-store": securePort value of 70000 must be between 0 and 65535'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/object.go
- id: rook-skipping-reconcile-rgw
  says: 'skipping reconcile of rgw'
  means: someone put the label ceph.rook.io/do-not-reconcile on the Deployment of the object store, so the operator leaves it as it is
  cure: Remove the label when the manual repair is over; the operator then updates the Deployment.
  run:
  - {changes: 'kubectl -n {ns} label deployment -l app=rook-ceph-rgw ceph.rook.io/do-not-reconcile-', if: 'when the repair by hand is over'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'W | ceph-object-controller: skipping reconcile of rgw deployment with label "ceph.rook.io/do-not-reconcile"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-spec-gateway-instances-must-set-least-1
  says: 'spec.gateway.instances must be set to at least 1'
  means: spec.gateway.instances of the CephObjectStore is 0 or missing, so the store has no gateway to answer
  cure: Set spec.gateway.instances to 1 or more.
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"instances":1}}}'''}
  seen: 'W | ceph-object-controller: spec.gateway.instances must be set to at least 1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/rgw.go
- id: rook-unable-lookup-secret-object-store
  says: 'unable to lookup secret for object store "{where}/{store}" rgwConfigFromSecret'
  lasts: true
  means: 'spec.gateway.rgwConfigFromSecret of the object store {store} names a Secret or a key that does not exist'
  cure: Create the Secret with that key in the namespace of the object store, or correct spec.gateway.rgwConfigFromSecret. The operator then continues automatically.
  possible_fields: ['CephObjectStore/{store} spec.gateway.rgwConfigFromSecret']
  run:
  - {changes: 'kubectl -n {where} create secret generic <secret> --from-file=<key>=<file>', if: 'if the Secret is missing'}
  seen: 'unable to lookup secret for object store "rook-ceph/my-store" rgwConfigFromSecret "rgw_keystone_admin_password": key "password" not found in secret "keystone"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-unknown-field-spec-gateway-allnodes
  says: 'unknown field "spec.gateway.allNodes"'
  lasts: true
  means: the manifest of the CephObjectStore is from an old Rook version; a gateway on every node no longer exists
  cure: Remove allNodes from spec.gateway and set instances to the number of gateways, with spec.gateway.placement for the nodes that should run them.
  seen: 'strict decoding error: unknown field "spec.gateway.allNodes"'
  source: https://github.com/rook/rook/commit/93b244861
- id: rook-unknown-field-spec-gateway-type
  says: 'unknown field "spec.gateway.type"'
  lasts: true
  means: the manifest of the CephObjectStore is from an old Rook version; the field type never had an effect and is gone
  cure: 'Remove type from spec.gateway of the CephObjectStore.'
  seen: 'strict decoding error: unknown field "spec.gateway.type"'
  source: https://github.com/rook/rook/commit/c2adbdd8a
- id: rook-user-domain-name-does-not-match-project
  says: 'The user domain name does not match the project domain name'
  lasts: true
  means: the Secret for Keystone names different domains for user and project, and the gateway supports only one
  cure: Use a service user whose project is in its own domain, and write the same value into OS_USER_DOMAIN_NAME and OS_PROJECT_DOMAIN_NAME of that Secret.
  look: ['CephObjectStore/{store} spec.auth.keystone.serviceUserSecretName']
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"stringData":{"OS_USER_DOMAIN_NAME":"<domain>","OS_PROJECT_DOMAIN_NAME":"<domain>"}}''', if: 'for a service user whose project lies in its own domain'}
  seen: 'The user domain name does not match the project domain name.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/config.go
- id: rook-x509-certificate-valid-not-rook-ceph-rgw
  says: 'x509: certificate is valid for {...}, not rook-ceph-rgw-{service}'
  means: the certificate of the object store lacks the name of its Service, by which the operator calls it
  cure: 'Issue the certificate with rook-ceph-rgw-{service} among its names (SAN) too. Or set spec.hosting.advertiseEndpoint to a name that the certificate has (Rook 1.15 or later), and list every name that clients use in spec.hosting.dnsNames: the gateways then refuse all others.'
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw', if: 'when its Secret has the new certificate'}
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443/admin/user": x509: certificate is valid for s3.example.org, not rook-ceph-rgw-my-store.rook-ceph.svc'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
