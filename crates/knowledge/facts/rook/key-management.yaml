messages:
- id: rook-azure-cert-secret-name-not-provided-connection
  says: 'azure cert secret name is not provided in the connection details'
  lasts: true
  means: the keys of encrypted OSDs are to be stored in Azure Key Vault, and no Secret with the login certificate is named
  cure: 'Set AZURE_CERT_SECRET_NAME in spec.security.kms.connectionDetails of the CephCluster to a Secret in its namespace that holds the client certificate. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"AZURE_CERT_SECRET_NAME":"<secret>"}}}}}''', if: 'with the Secret that holds the client certificate'}
  seen: 'failed to init azure key vault: azure cert secret name is not provided in the connection details'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/azure.go
- id: rook-delete-osd-encryption-keys-cephcluster-kms-deletion
  says: 'failed to delete osd encryption keys for CephCluster "{name}" from kms; deletion will continue'
  means: 'the key store did not answer when the CephCluster {name} was deleted, so the keys of its encrypted OSDs are still there'
  cure: Nothing waits for this, and the keys can stay in the key store.
  risky:
    loses: without its key an encrypted OSD can never be opened again, so check that no other cluster has its keys under the same path
    advice: Once nobody needs the data of {name} any more, remove the keys of its OSDs by hand.
  seen: 'failed to delete osd encryption keys for CephCluster "rook-ceph" from kms; deletion will continue. failed to delete key encryption key for OSD'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-failed-fetch-kms-token-secret
  says: 'failed to fetch kms token secret "{secret}"'
  means: the Secret {secret} with the token of the key store does not exist in the namespace of the CephCluster
  cure: 'Create the Secret {secret} with the key token in the namespace {ns}, or correct spec.security.kms.tokenSecretName. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=token=<file>', if: 'with a token of the key store in a file'}
  seen: 'failed to fetch kms token secret "rook-vault-token": secrets "rook-vault-token" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-failed-find-connection-details
  says: 'failed to find connection details "{option}"'
  lasts: true
  means: '{option} is missing from the connectionDetails of the KMS, and Rook cannot reach Vault without it'
  cure: 'Add {option} to spec.security.kms.connectionDetails of the CephCluster, for example https://vault.vault.svc:8200 for VAULT_ADDR. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"{option}":"<value>"}}}}}''', if: 'if it is the CephCluster that reports it, and no CephObjectStore, with its value'}
  seen: 'failed to validate vault connection details: failed to find connection details "VAULT_ADDR"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault.go
- id: rook-failed-find-tls-connection-details-secret
  says: 'failed to find TLS connection details k8s secret "{secret}"'
  lasts: true
  means: 'the connectionDetails of the KMS name the Secret {secret} for TLS to Vault, and it is not in the namespace of the cluster'
  cure: 'Create the Secret {secret} in the namespace {ns}, with the certificate under the key cert, or the private key under the key key. VAULT_CACERT, VAULT_CLIENT_CERT and VAULT_CLIENT_KEY take Secret names, not file paths. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=cert=<file>', if: 'for a certificate'}
  - {changes: 'kubectl -n {ns} create secret generic {secret} --from-file=key=<file>', if: 'for a private key'}
  seen: 'failed to validate vault connection details: failed to find TLS connection details k8s secret "vault-ca-cert": secrets "vault-ca-cert" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault.go
- id: rook-failed-find-tls-connection-key-secret
  says: 'failed to find TLS connection key "{key}" for "{option}" in k8s secret "{secret}"'
  means: the Secret {secret} that {option} names has no entry {key}, or it is empty
  cure: 'Put the certificate or key of Vault under the name {key} into the Secret {secret}, in the namespace of the CephCluster. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl create secret generic {secret} --from-file={key}=<file> --dry-run=client -o json | kubectl -n {ns} patch secret {secret} --type merge --patch-file /dev/stdin', if: 'with the certificate or key in a file'}
  seen: 'failed to validate vault connection details: failed to find TLS connection key "cert" for "VAULT_CACERT" in k8s secret "vault-ca-cert"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault.go
- id: rook-failed-get-secret-kms
  says: 'failed to get secret "{key}" in kms'
  lasts: true
  means: before Rook stores the key of a new encrypted OSD it checks whether Vault already has one, and Vault denies the lookup
  cure: 'Renew the token in the Secret that spec.security.kms.tokenSecretName names, if vault token lookup reports it as expired, and let its policy read, list and write VAULT_BACKEND_PATH/*. If the message mentions a connection, make VAULT_ADDR reachable from the operator. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look:
  - 'CephCluster spec.security.kms.tokenSecretName'
  - 'CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH'
  run:
  - {changes: 'kubectl -n {ns} create secret generic <token secret> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'if the token has expired, with a new one in a file'}
  seen: 'failed to store secret. failed to get secret "rook-ceph-osd-encryption-key-set1-data-0abc" in kms: Error making API request.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-failed-get-secret-vault
  says: 'failed to get secret from vault'
  lasts: true
  means: Vault does not return the key of an encrypted OSD, so its disk cannot be opened
  cure: 'Renew the token in the Secret that spec.security.kms.tokenSecretName names, and let its policy read VAULT_BACKEND_PATH/*. If the key itself is missing in Vault, restore it from a backup of Vault: without it the data of this OSD is lost, so neither wipe the disk nor create a new key. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look:
  - 'CephCluster spec.security.kms.tokenSecretName'
  - 'CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH'
  run:
  - {changes: 'kubectl -n {ns} create secret generic <token secret> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'if the token has expired, with a new one in a file'}
  seen: 'failed to retrieve key encryption key from "vault" kms: failed to get secret from vault: Error making API request.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-failed-get-vault-authentication-token-kubernetes
  says: failed to get vault authentication token for kubernetes authentication
  lasts: true
  means: Vault rejects the service account with which Rook logs in
  cure: 'Make sure that VAULT_AUTH_KUBERNETES_ROLE of spec.security.kms exists in Vault, and that this role names the service accounts rook-ceph-system and rook-ceph-osd and their namespace. The keys in Vault are untouched. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_AUTH_KUBERNETES_ROLE']
  run:
  - {reads: 'vault read auth/kubernetes/role/<role>', if: 'logged in to Vault, to see the accounts and namespaces of the role'}
  seen: 'failed to get vault authentication token for kubernetes authentication (missing Service Account?): 403 permission denied'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault_api.go
- id: rook-failed-list-vault-system-mounts
  says: 'failed to list vault system mounts'
  lasts: true
  means: Vault does not show its secrets engines to Rook, which lists them to detect the version of the engine
  cure: 'Write VAULT_BACKEND (v1 or v2, matching the engine) to connectionDetails of the CephCluster; Rook then skips the query. Or let the policy of the token read sys/mounts. If the message mentions a connection instead of a permission, make VAULT_ADDR reachable from the operator. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND":"<version>"}}}}}''', if: 'with v1 or v2, as the engine is'}
  seen: 'failed to validate kms connection details: failed to get backend version: failed to list vault system mounts: Error making API request.'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault_api.go
- id: rook-failed-list-vault-system-mounts-your-namespaces-rook
  says: 'failed to list vault system mounts'
  if: ['CephCluster spec.security.kms.connectionDetails.VAULT_NAMESPACE']
  releases: 'rook <1.8.5'
  lasts: true
  means: your Vault has namespaces, and Rook before 1.8.5 queries the version of the secrets engine outside of VAULT_NAMESPACE
  cure: 'Write VAULT_BACKEND (v1 or v2, matching the engine) to connectionDetails of the CephCluster; Rook then skips the query. Rook 1.8.5 and later query the right namespace. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND":"<version>"}}}}}''', if: 'with v1 or v2, as the engine is'}
  seen: 'failed to validate kms connection details: failed to get backend version: failed to list vault system mounts: Error making API request.'
  source: https://github.com/rook/rook/commit/23832c8cc
- id: rook-failed-put-secret-kms
  says: 'failed to put secret "{key}" in kms'
  lasts: true
  means: Vault did not accept the key of a new encrypted OSD, usually because the token expired or its policy does not let it write
  cure: 'Check with vault token lookup whether the token in the Secret that spec.security.kms.tokenSecretName names is still valid; if not, put a new one there. Its policy needs create, read, update, delete and list on VAULT_BACKEND_PATH/*. The OSD is then prepared on the next reconcile. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look:
  - 'CephCluster spec.security.kms.tokenSecretName'
  - 'CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH'
  run:
  - {changes: 'kubectl -n {ns} create secret generic <token secret> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'if the token has expired, with a new one in a file'}
  seen: 'failed to store secret. failed to put secret "rook-ceph-osd-encryption-key-set1-data-0abc" in kms: Error making API request.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/key-management-system.md
- id: rook-failed-setup-azure-client-cert-authentication
  says: 'failed to setup azure client cert authentication'
  lasts: true
  means: 'Rook cannot sign in to the Azure Key Vault, as the Secret with the client certificate is missing or does not hold it as expected'
  cure: 'Create the Secret that AZURE_CERT_SECRET_NAME in spec.security.kms.connectionDetails names, in the namespace {ns}, with the certificate and its private key in one file under the key CLIENT_CERT. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.connectionDetails.AZURE_CERT_SECRET_NAME']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=CLIENT_CERT=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'with certificate and private key in one file'}
  seen: 'failed to init azure key vault: failed to setup azure client cert authentication: failed to fetch tls k8s secret "azure-client-cert": secrets "azure-client-cert" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/azure.go
- id: rook-failed-validate-kms-config-cannot-empty
  says: 'failed to validate kms config "{field}". cannot be empty'
  means: 'spec.security.kms.connectionDetails of the CephCluster lacks {field}'
  cure: 'Add {field} to spec.security.kms.connectionDetails of the CephCluster. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"{field}":"<value>"}}}}}''', if: 'with its value'}
  seen: 'failed to validate kms connection details: failed to validate kms config "VAULT_ADDR". cannot be empty'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-failed-validate-kms-configuration-missing-token-spec
  says: 'failed to validate kms configuration (missing token in spec)'
  means: encryption with a key store is on, but spec.security.kms.tokenSecretName is empty
  cure: 'Create a Secret with the token of the key store in the namespace {ns} and name it in spec.security.kms.tokenSecretName; or set VAULT_AUTH_METHOD to kubernetes in connectionDetails. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} create secret generic rook-vault-token --from-file=token=<file>', if: 'with a token of the key store in a file'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"tokenSecretName":"rook-vault-token"}}}}''', if: 'after that'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_AUTH_METHOD":"kubernetes","VAULT_AUTH_KUBERNETES_ROLE":"<role>"}}}}}''', if: 'instead, if Vault has a role for the accounts of Rook'}
  seen: 'failed to validate kms connection details: failed to validate kms configuration (missing token in spec)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-ibm-key-protect-environment-variable-not-set
  says: 'ibm key protect "{variable}" environment variable is not set'
  lasts: true
  means: the keys of encrypted OSDs are to be stored in IBM Key Protect, and {variable} is missing in the Secret for it
  cure: 'Put {variable} into the Secret that spec.security.kms.tokenSecretName of the CephCluster names, and IBM_KP_SERVICE_INSTANCE_ID into connectionDetails. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.tokenSecretName']
  run:
  - {changes: 'kubectl -n {ns} patch secret <secret> --type merge -p ''{"stringData":{"{variable}":"<value>"}}''', if: 'with the name of that Secret and the value'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"IBM_KP_SERVICE_INSTANCE_ID":"<instance>"}}}}}''', if: 'if connectionDetails lacks the instance'}
  seen: 'failed to init ibm key protect: ibm key protect "IBM_KP_SERVICE_API_KEY" environment variable is not set'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/ibm_key_protect.go
- id: rook-invalid-discovered-protocol-version-expected
  says: 'invalid discovered protocol version {version} expected'
  lasts: true
  means: the KMIP server speaks only protocol {version}, and Rook needs 1.4
  cure: 'Switch on KMIP 1.4 in the server, or use one that supports it. Change the server only if it holds no keys of OSDs. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  seen: 'failed to discover: invalid discovered protocol version 1.2 expected 1.4'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kmip.go
- id: rook-invalid-x509-key-pair
  says: 'invalid X509 key pair:'
  in: [rook-ceph-]
  lasts: true
  means: the client certificate and the private key for the KMIP server do not match, or one of them is not PEM
  cure: 'Write a certificate and its own private key, both as PEM, to CLIENT_CERT and CLIENT_KEY of the Secret that spec.security.kms.tokenSecretName of the CephCluster names. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.tokenSecretName']
  run:
  - {changes: 'kubectl create secret generic <secret> --from-file=CLIENT_CERT=<certificate file> --from-file=CLIENT_KEY=<key file> --dry-run=client -o json | kubectl -n {ns} patch secret <secret> --type merge --patch-file /dev/stdin', if: 'with the certificate and its key in files'}
  seen: 'failed to init kmip: invalid X509 key pair: tls: private key does not match public key'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kmip.go
- id: rook-namespace-not-authorized
  says: 'namespace not authorized'
  lasts: true
  means: the Vault role that Rook or ceph-csi uses does not admit service accounts of this namespace
  cure: 'Add the namespace of the pod to bound_service_account_namespaces of that role in Vault; for the encryption of OSDs it is the one of the CephCluster. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_AUTH_KUBERNETES_ROLE']
  run:
  - {reads: 'vault read auth/kubernetes/role/<role>', if: 'logged in to Vault, to see the namespaces of the role'}
  - {changes: 'vault write auth/kubernetes/role/<role> bound_service_account_namespaces=<namespaces>', if: 'with all of these and that of the pod', hazard: loosen-security}
  seen: 'failed to get vault authentication token for kubernetes authentication (missing Service Account?): Error making API request. Code: 403. Errors: * namespace not authorized'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/key-management-system.md
- id: rook-no-handler-route
  says: 'no handler for route "{path}"'
  lasts: true
  means: 'Vault has no secrets engine at the path where the keys are to be stored: it was never enabled there, was disabled, or VAULT_BACKEND_PATH is misspelt'
  cure: 'Check with "vault secrets list" where the keys of this cluster are, and set VAULT_BACKEND_PATH to that. Only for a new cluster enable an engine with "vault secrets enable -path=rook kv". Never disable an engine that holds keys: the disks can then no longer be opened.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH']
  run:
  - {reads: 'vault secrets list', if: 'logged in to Vault, to see where the keys lie'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND_PATH":"<path>"}}}}}''', if: 'with that path'}
  - {changes: 'vault secrets enable -path=<path> kv', if: 'instead, only for a new cluster'}
  seen: 'Error making API request. URL: GET https://vault:8200/v1/rook/data/x Code: 404. Errors: * no handler for route "rook/data/x". route entry not found.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/key-management-system.md
- id: rook-not-found-vaultssekms
  says: 'Not found: "vaultssekms'
  in: [rook-ceph-operator, cephobjectstore]
  lasts: true
  means: spec.security.kms of the CephObjectStore uses Vault's Kubernetes auth, which Rook does not support for gateways
  cure: Set VAULT_AUTH_METHOD to token in spec.security.kms.connectionDetails of the CephObjectStore, and name a Secret with a Vault token in spec.security.kms.tokenSecretName.
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file>', if: 'with a token of Vault in a file'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_AUTH_METHOD":"token"},"tokenSecretName":"<secret>"}}}}''', if: 'after that'}
  seen: 'Deployment.apps "rook-ceph-rgw-media-a" is invalid: spec.template.spec.initContainers[1].volumeMounts[2].name: Not found: "vaultssekms"'
  source: https://github.com/rook/rook/issues/15954
- id: rook-read-kms-secret-key-not-found-empty
  says: 'failed to read k8s kms secret "{key}" key "{secret}" (not found or empty)'
  means: the Secret {secret} with the credentials for the key store lacks the entry {key}, or it is empty
  cure: 'Put the value under exactly the name {key} into the Secret {secret} in the namespace of the CephCluster; for Vault that is the token itself. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"{key}":"<value>"}}''', if: 'with the value'}
  seen: 'failed to validate kms connection details: failed to read k8s kms secret "token" key "rook-vault-token" (not found or empty)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-read-timeout-too-big
  says: 'read timeout {seconds} is too big'
  lasts: true
  means: READ_TIMEOUT or WRITE_TIMEOUT of the KMIP server is {seconds}, and Rook accepts at most 255 seconds
  cure: 'Lower the value in spec.security.kms.connectionDetails of the CephCluster, or leave it out: the default is 10 seconds. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  look:
  - 'CephCluster spec.security.kms.connectionDetails.READ_TIMEOUT'
  - 'CephCluster spec.security.kms.connectionDetails.WRITE_TIMEOUT'
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"READ_TIMEOUT":null,"WRITE_TIMEOUT":null}}}}}''', if: 'for the default of 10 seconds'}
  seen: 'failed to init kmip: read timeout 300 is too big'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kmip.go
- id: rook-request-vault-failed-error
  says: 'Request to Vault failed with error'
  if: ['Object spec.gateway.caBundleRef']
  releases: 'rook =1.19.0, ceph >=20.0.0'
  means: Rook 1.19.0 gives the gateway the certificates of {value} in a file that it is not allowed to read, so it trusts no server that needs them
  cure: Upgrade Rook to 1.19.1 or later, and let it restart the gateways. The objects are intact; never delete the keys. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.1', if: 'on Rook 1.19, without Helm'}
  seen: 'ERROR: Request to Vault failed with error -5'
  source: https://github.com/rook/rook/commit/5e3f7f8bc
- id: rook-secrets-engine-mount-path-not-found
  says: 'secrets engine with mount path "{path}" not found'
  means: Vault has no secrets engine at {path}, the path that VAULT_BACKEND_PATH names
  cure: If encrypted OSDs exist, find the engine with their keys ("vault secrets list") or restore it, and make VAULT_BACKEND_PATH in spec.security.kms.connectionDetails name it. Only if none exists, enable a kv engine ("vault secrets enable -path={path} kv") or choose another path.
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_BACKEND_PATH']
  run:
  - {changes: 'vault secrets enable -path={path} kv', if: 'if the path is right and no encrypted OSD exists yet, logged in to Vault'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND_PATH":"<path>"}}}}}''', if: 'instead, with the path that holds the keys of existing OSDs, if there are any'}
  seen: 'failed to get backend version: secrets engine with mount path "rook/" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault_api.go
- id: rook-tokensecretname-must-not-set-when-vault-auth
  says: 'tokenSecretName must not be set when VAULT_AUTH_METHOD is agent'
  lasts: true
  means: spec.security.s3 of the CephObjectStore uses an agent to log in to Vault and also names a token
  cure: 'Remove tokenSecretName from spec.security.s3 of the CephObjectStore, or set VAULT_AUTH_METHOD to token there.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":{"tokenSecretName":null}}}}''', if: 'to log in by the agent'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":{"connectionDetails":{"VAULT_AUTH_METHOD":"token"}}}}}''', if: 'instead, to log in by the token'}
  seen: 'tokenSecretName must not be set when VAULT_AUTH_METHOD is agent for SSE-S3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-unexpected-result-status-expected-success
  says: 'unexpected result status "{status}" expected success'
  lasts: true
  means: the KMIP server refuses to create, return or delete the key of an OSD
  cure: 'The reason is at the end of the line and in the log of the KMIP server: usually Rook''s client certificate has no permission for keys. Grant it that permission; the disk and its data stay as they are. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  seen: 'failed to get secret in kms: unexpected result status "OperationFailed" expected success "Success",result reason "PermissionDenied"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kmip.go
- id: rook-update-secret-not-supported-kms
  says: 'update secret is not supported for the "{kms}" KMS'
  lasts: true
  means: 'spec.security.keyRotation of the CephCluster is on, and Rook cannot change keys in {kms}, only in Vault and in Kubernetes Secrets'
  cure: Set spec.security.keyRotation.enabled of the CephCluster to false. The OSDs continue with their current keys.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"keyRotation":{"enabled":false}}}}'''}
  fix: ['CephCluster spec.security.keyRotation.enabled = false']
  seen: 'failed to rotate key encryption key: update secret is not supported for the "kmip" KMS'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-validate-kms-provider-connection-details-not-supported
  says: 'failed to validate kms provider connection details (provider "{provider}" not supported)'
  means: KMS_PROVIDER in spec.security.kms.connectionDetails is {provider}, which Rook does not support
  cure: Set KMS_PROVIDER to vault, ibmkeyprotect, kmip or azure-kv, in lowercase. If encrypted OSDs exist, it must be the one that holds their keys.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"KMS_PROVIDER":"<provider>"}}}}}''', if: 'with vault, ibmkeyprotect, kmip or azure-kv'}
  seen: 'failed to validate kms connection details: failed to validate kms provider connection details (provider "hashicorp" not supported)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/kms.go
- id: rook-validate-tls-connection-details-not-supported-use
  says: 'failed to validate TLS connection details. "{wrong}" is not supported. use "{right}" instead'
  lasts: true
  means: spec.security.kms.connectionDetails names a directory of certificates with {wrong}, which a pod does not have
  cure: 'Put the CA certificate into a Secret under the key cert, in the namespace of the CephCluster, and name that Secret in {right} instead of {wrong}. If encrypted OSDs have their keys elsewhere, undo the change of spec.security.kms instead: Rook moves no keys, and these OSDs would not start.'
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=cert=<file>', if: 'with the CA certificate in a file'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"{wrong}":null,"{right}":"<secret>"}}}}}''', if: 'after that'}
  seen: 'failed to validate TLS connection details. "VAULT_CAPATH" is not supported. use "VAULT_CACERT" instead'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/kms/vault.go
- id: rook-validate-vault-kv-version-only-v2-supported
  says: 'failed to validate vault kv version, only v2 is supported'
  means: spec.security.kms of the CephObjectStore requests version 1 of the kv engine, which the gateway cannot use
  cure: 'Set VAULT_BACKEND to v2 in spec.security.kms.connectionDetails and give the store a version 2 engine in Vault. Create a new engine for it: do not upgrade or disable one that holds keys of OSDs or other clients.'
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND":"v2"}}}}}''', if: 'when Vault has an engine of version 2 for the store'}
  seen: 'failed to validate vault kv version, only v2 is supported'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-vault-backend-not-set-assuming-only-supported
  says: 'VAULT_BACKEND is not set, assuming the only supported version 2'
  weak: true
  means: the object store encrypts with Vault and assumes that the secrets engine is version 2, since VAULT_BACKEND is not set
  cure: 'Set VAULT_BACKEND to v2 in spec.security.kms.connectionDetails of the CephObjectStore. Gateways cannot read keys from an engine of version 1: in that case give the store a version 2 engine of its own.'
  risky:
    interrupts: the upgrade changes the paths of all keys in the engine for good, so encrypted OSDs and other clients of it fail until their policies and settings are changed
    advice: If nothing else uses the engine, you can upgrade it with "vault kv enable-versioning".
  run:
  - {changes: 'vault kv enable-versioning <path>', if: 'first, if the engine is of version 1 and nothing else uses it, logged in to Vault', hazard: irreversible}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_BACKEND":"v2"}}}}}''', if: 'when the engine is of version 2'}
  seen: 'VAULT_BACKEND is not set, assuming the only supported version 2'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-vault-sealed
  says: 'Vault is sealed'
  in: [rook-ceph]
  lasts: true
  means: Vault was restarted and not unsealed, so nothing can get the keys of the encrypted OSDs
  cure: Unseal Vault ("vault operator unseal" with its key shares), or set up auto-unseal. The pods of the OSDs then start automatically; the data is intact.
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'vault operator unseal', if: 'where Vault is reached, once for each key share'}
  seen: 'failed to get secret in vault: Error making API request. URL: GET https://vault.default:8200/v1/rook/set1-data-0 Code: 503. Errors: * Vault is sealed'
  source: https://github.com/rook/rook/pull/7193
- id: rook-vault-secret-engine-not-transit
  says: 'vault secret engine is not transit'
  means: spec.security.s3 of the CephObjectStore names a Vault engine other than transit, the only one for SSE-S3
  cure: Set VAULT_SECRET_ENGINE to transit in spec.security.s3.connectionDetails and enable that engine in Vault.
  run:
  - {changes: 'vault secrets enable transit', if: 'if Vault has no such engine yet, logged in there'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":{"connectionDetails":{"VAULT_SECRET_ENGINE":"transit"}}}}}'''}
  seen: 'vault secret engine is not transit'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/object/spec.go
- id: rook-verify-new-key-kms-fetched-not-same
  says: 'failed to verify the new key in the KMS, the fetched key is not the same as the new key'
  lasts: true
  means: 'the key store did not keep the new key of an encrypted OSD, so the rotation was stopped; the disk still opens with the old key'
  cure: Check whether the key store is writable for Rook, and whether a replica or a cache answers with old values. Do not delete any keys there. The job retries on its next run.
  seen: 'failed to verify the new key in the KMS, the fetched key is not the same as the new key'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/osd/key_rotation.go
