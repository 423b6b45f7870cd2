messages:
- id: csi-add-curr-key-luksslot1-exit-status-2
  says: 'failed to add curr key to luksSlot1: {...}exit status 2'
  lasts: true
  means: the key in the KMS does not open this encrypted volume, usually because an earlier key rotation was interrupted
  cure: 'While a pod still has the volume mounted, copy its data into a new PVC: once released, it cannot be opened with this key. Then look in the KMS for an earlier version of the key, and keep the volume until the data is safe.'
  seen: 'failed to add curr key to luksSlot1: an error (exit status 2) occurred while running cryptsetup args: [--verbose]: exit status 2'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/encryption.go
- id: csi-ceph-csi-cephfs-cannot-get-resource-configmaps
  says: 'ceph-csi-cephfs-{account}" cannot get resource "configmaps"'
  if: ['CephCluster no spec']
  releases: 'ceph-csi <3.11.0'
  lasts: true
  means: the chart ceph-csi-cephfs before 3.11 does not let the driver read the settings of the KMS, which encrypted volumes need
  cure: Upgrade the chart to 3.11 or later. Until then allow get on configmaps and secrets in the ClusterRole of the ServiceAccount in the message. Waiting volumes are then retried automatically.
  run:
  - {changes: 'kubectl edit clusterrole ceph-csi-cephfs-{account}', if: 'until the upgrade', hazard: loosen-security}
  seen: 'configmaps "ceph-csi-encryption-kms-config" is forbidden: User "system:serviceaccount:ceph-csi-cephfs:ceph-csi-cephfs-nodeplugin" cannot get resource "configmaps" in API group "" in the namespace "ceph-csi-cephfs"'
  source: https://github.com/ceph/ceph-csi/commit/585325ac4
- id: csi-configmap-rook-ceph-csi-kms-config-not-found
  says: 'configmap "rook-ceph-csi-kms-config" not found'
  means: encryption is turned on for the CSI driver, but its KMS ConfigMap is missing
  cure: 'Create ConfigMap rook-ceph-csi-kms-config in the namespace of the operator, with the old entries if volumes name a KMS; otherwise an empty config.json "{}" will do. If no volume is encrypted, turn encryption off instead (spec.encryption of the Driver; Rook 1.19 and earlier: CSI_ENABLE_ENCRYPTION "false").'
  run:
  - {changes: 'kubectl -n {operator_ns} create configmap rook-ceph-csi-kms-config --from-literal=config.json=''{}'''}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'instead, if no volume is encrypted, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"encryption":null}}''', if: 'instead, if no volume is encrypted, from Rook 1.20', hazard: stop-io}
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-csi-kms-config" : configmap "rook-ceph-csi-kms-config" not found'
  source: https://github.com/rook/rook/issues/11454
- id: csi-configuration-option-not-set
  says: 'configuration option not set: {option}'
  unless: 'not set: CLIENT_CERT'
  lasts: true
  means: the KMS for encrypted volumes lacks the setting {option}
  cure: Add {option} to its entry in the ConfigMap rook-ceph-csi-kms-config; credentials, such as an access key or a certificate, belong in the secret that the entry names. Waiting volumes are retried automatically.
  run:
  - {changes: 'kubectl -n {operator_ns} patch secret <name> --type merge -p ''{"stringData":{"{option}":"<value>"}}''', if: 'for a login, in the secret that the entry names'}
  seen: 'invalid encryption kms configuration: configuration option not set: vaultAddress'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-configuration-option-not-set-client-cert
  says: 'configuration option not set: CLIENT_CERT'
  lasts: true
  means: the secret with the credentials for the KMS has no CLIENT_CERT, or for KMIP no CLIENT_KEY, which ceph-csi reports by the same name
  cure: Add what is missing to the secret ceph-csi-kmip-credentials or ceph-csi-azure-credentials in the namespace of the CSI pods, or to the one that the entry in rook-ceph-csi-kms-config names. Waiting volumes are retried automatically.
  seen: 'invalid encryption kms configuration: configuration option not set: CLIENT_CERT'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kmip.go
- id: csi-configuration-option-not-valid-expected-float64
  says: 'configuration option not valid: expected float64 for "{option}"'
  lasts: true
  means: '{option} of the KMS for encrypted volumes is quoted, but must be a number'
  cure: Remove the quotes from {option} in the ConfigMap rook-ceph-csi-kms-config. Waiting volumes are retried automatically.
  seen: 'configuration option not valid: expected float64 for "READ_TIMEOUT", but got string'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms_util.go
- id: csi-configuration-option-not-valid-expected-string
  says: 'configuration option not valid: expected string for "{option}"'
  lasts: true
  means: '{option} of the KMS for encrypted volumes is unquoted, and ceph-csi accepts only a string there'
  cure: Put the value of {option} in the ConfigMap rook-ceph-csi-kms-config in quotes, "true" instead of true. Waiting volumes are retried automatically.
  seen: 'configuration option not valid: expected string for "vaultCAVerify", but got bool'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-could-not-convert-contents
  says: 'could not convert contents of "{id}" to'
  lasts: true
  means: the key {id} of the KMS ConfigMap does not hold valid JSON
  cure: 'Put all KMS entries into one key config.json of the ConfigMap rook-ceph-csi-kms-config, as the documentation of Rook has it, or correct the JSON under {id}. Keep every ID and its settings: existing volumes need them.'
  seen: 'could not convert contents of "vault-test" to s config section'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-could-not-find-kms-provider
  says: 'could not find KMS provider "{name}"'
  means: the KMS configuration names a type {name} that ceph-csi does not know
  cure: 'Correct KMS_PROVIDER or encryptionKMSType in the KMS ConfigMap: vault, vaulttokens, vaulttenantsa, metadata, kmip, aws-metadata, aws-sts-metadata, azure-kv, ibmkeyprotect.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'invalid encryption kms configuration: could not find KMS provider "vaults"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-could-not-get-kms-configuration
  says: 'could not get KMS configuration for "{id}"'
  means: encryptionKMSID of the StorageClass is not in the KMS ConfigMap
  cure: Add an entry {id} to ConfigMap rook-ceph-csi-kms-config, or recreate the StorageClass with an ID that exists. Existing volumes need the same KMS they were created with.
  look: ['StorageClass/{storageclass} parameters.encryptionKMSID']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'to add the entry {id}'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'or with an encryptionKMSID that exists'}
  seen: 'could not get KMS configuration for "vault-1" (have [kms-2])'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-encryption-kms-configuration-failed-get-secret
  says: 'encryption kms configuration: {...}failed to get Secret {where}/{secret}: secrets'
  lasts: true
  means: the KMS of encrypted volumes takes its passphrase or credentials from secret {secret} in namespace {where}, which does not exist
  cure: 'Create secret {secret} in namespace {where}; waiting volumes are then retried automatically. If volumes were created with it before, restore the old one from a backup: a new passphrase opens none of them.'
  run:
  - {changes: 'kubectl -n {where} create secret generic {secret} --from-literal=encryptionPassphrase=<passphrase>', if: 'for a passphrase, with the old one if volumes were created with it'}
  seen: 'invalid encryption kms configuration: failed to get Secret default/storage-encryption-secret: secrets "storage-encryption-secret" not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- id: csi-encryption-kms-configuration-lookup-no-such-host
  says: 'encryption kms configuration: {...}lookup {name} on {server}: no such host'
  if: ['ConfigMap/rook-ceph-csi-kms-config data']
  means: the address of the key management service, {name}, matches no Service or host
  cure: 'Correct the address of this KMS in the ConfigMap rook-ceph-csi-kms-config (vaultAddress or VAULT_ADDR): <service>.<namespace>.svc for one in the cluster. Then restart the CSI provisioner.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when the address is corrected'}
  seen: 'invalid encryption kms configuration: failed connecting to Vault: failed to get the authentication token: Put "https://vault.secrets.svc.cluster.local:8200/v1/auth/kubernetes/login": dial tcp: lookup vault.secrets.svc.cluster.local on 10.96.0.10:53: no such host'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-failed-assume-role-web-identity-token-accessdenied
  says: 'failed to assume role with web identity token: {...}AccessDenied'
  lasts: true
  means: Amazon does not let the CSI pods assume the role awsRoleARN, since its trust policy does not name their ServiceAccount or this cluster as identity provider
  cure: Add the identity provider of this cluster and the ServiceAccounts of the CSI pods to the trust policy of the role in Amazon IAM. Waiting volumes are retried automatically.
  seen: 'failed to assume role with web identity token: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/aws_sts_metadata.go
- id: csi-failed-connecting-vault
  says: 'failed connecting to Vault'
  means: the KMS Vault cannot be reached from the CSI pod
  cure: 'Correct vaultAddress (VAULT_ADDR) in the KMS ConfigMap and check whether Vault runs. Node plugins use the host network: give an address that hosts can resolve and reach.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'failed connecting to Vault …'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-failed-convert-kms-configuration-section
  says: 'failed to convert KMS configuration section: {id}'
  lasts: true
  means: the entry {id} in the list of KMS entries is a plain string, but must be an object with settings
  cure: 'Write the entry {id} in the ConfigMap rook-ceph-csi-kms-config as a JSON object with encryptionKMSType and the settings of that kind.'
  seen: 'invalid encryption kms configuration: failed to convert KMS configuration section: vault-test'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-failed-decrypt-dek-cipher-message-authentication
  says: 'failed to decrypt DEK: cipher: message authentication failed'
  lasts: true
  means: encryptionPassphrase in the secret is not the one with which this volume was created, so its own key cannot be read
  cure: 'Do not format or recreate anything: the data is intact. Find the old value of encryptionPassphrase in a backup or in the configuration tool that wrote it, and save the present one. Volumes that were created since then need the new value, so give each StorageClass a secret of its own.'
  risky:
    loses: volumes that were created since the change open only with the present passphrase or key, so save that first
    advice: Then put the old value back into the secret that the KMS names (type metadata).
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID']
  run:
  - {reads: 'kubectl -n <namespace> get secret <name> -o yaml > passphrase-now.yaml', if: 'first, since newer volumes need the present value'}
  - {destroys: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'then, with the old value'}
  seen: 'rpc error: code = Internal desc = failed to get passphrase for volume: failed to decrypt DEK: cipher: message authentication failed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- id: csi-failed-decrypt-dek-kmsinvalidstateexception
  says: 'failed to decrypt DEK: {...}KMSInvalidStateException'
  lasts: true
  means: the key in Amazon KMS that opens these volumes is marked for deletion or otherwise unusable
  cure: 'Cancel its deletion immediately ("aws kms cancel-key-deletion", then "aws kms enable-key"): when the key is gone, all data of these volumes is lost. Pods then mount them again automatically.'
  run:
  - {changes: 'aws kms cancel-key-deletion --key-id <key>', if: 'at once'}
  - {changes: 'aws kms enable-key --key-id <key>', if: 'after that'}
  seen: 'failed to decrypt DEK: KMSInvalidStateException: arn:aws:kms:eu-west-1:111122223333:key/1 is pending deletion.'
  source: https://docs.aws.amazon.com/goto/WebAPI/kms-2014-11-01/CancelKeyDeletion
- id: csi-failed-dial-kmip-connection-endpoint
  says: 'failed to dial kmip connection endpoint'
  lasts: true
  means: 'the CSI pod cannot open a TLS connection to the KMIP key server'
  cure: 'Correct KMIP_ENDPOINT and TLS_SERVER_NAME in the KMS ConfigMap, and CA_CERT, CLIENT_CERT and CLIENT_KEY in the Secret that KMIP_SECRET_NAME names. Node plugins use the network of the host: it must reach the server too.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  - {changes: 'kubectl -n {operator_ns} edit secret <name>', if: 'if a certificate is wrong, for the Secret in KMIP_SECRET_NAME'}
  seen: 'failed to dial kmip connection endpoint: dial tcp 192.0.2.40:5696: connect: connection refused'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kmip.go'
- id: csi-failed-fetching-token
  says: 'failed fetching token from {tenant}/{secret}:'
  lasts: true
  means: 'Secret {secret} with the Vault token, which every namespace with encrypted volumes needs, cannot be read in namespace {tenant}'
  cure: Create Secret {secret} in namespace {tenant} with the Vault token under the key token. The volume is retried automatically.
  run:
  - {changes: 'kubectl -n {tenant} create secret generic {secret} --from-literal=token=<vault token>', if: 'if the Secret does not exist'}
  seen: 'failed fetching token from default/ceph-csi-kms-token: secrets "ceph-csi-kms-token" not found'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_tokens.go'
- id: csi-failed-get-ca-certificate-secret-secrets
  says: 'failed to get CA certificate from secret {secret}: secrets'
  lasts: true
  means: vaultCAFromSecret names secret {secret} with the certificate authority of Vault, which exists neither in the namespace of the PVC nor in that of the CSI pods
  cure: Create secret {secret} in the namespace of the CSI pods, with the certificate in PEM form under the key cert. Waiting volumes are retried automatically.
  run:
  - {changes: 'kubectl -n {operator_ns} create secret generic {secret} --from-file=cert=<pem file>', if: 'with the certificate authority of Vault'}
  seen: 'failed to initialize Vault certificates: failed to get CA certificate from secret vault-ca: secrets "vault-ca" not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_tokens.go
- id: csi-failed-get-kms-provider-missing
  says: 'failed to get KMS provider, missing'
  lasts: true
  means: the KMS that encryptionKMSID names has no encryptionKMSType, so ceph-csi does not know its type
  cure: Add encryptionKMSType to its entry in the ConfigMap rook-ceph-csi-kms-config, for example vault, vaulttokens or metadata. For existing volumes it must be the type that they were created with.
  seen: 'failed to get KMS provider, missingconfiguration option "encryptionKMSType" or "KMS_PROVIDER"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-failed-get-serviceaccount-serviceaccounts
  says: 'failed to get ServiceAccount {where}/{account}: serviceaccounts'
  lasts: true
  means: ceph-csi logs in to Vault as the ServiceAccount {account} of the namespace of the PVC, and {where} has none of that name
  cure: Create ServiceAccount {account} in namespace {where}, and allow it in the Vault role for the CSI driver. Waiting volumes are retried automatically.
  run:
  - {changes: 'kubectl -n {where} create serviceaccount {account}'}
  seen: 'failed setting up token for default/ceph-csi-vault-sa: failed to get ServiceAccount default/ceph-csi-vault-sa: serviceaccounts "ceph-csi-vault-sa" not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_sa.go
- id: csi-failed-parse-kms-configuration
  says: 'failed to parse KMS configuration:'
  lasts: true
  means: the list of KMS entries for encrypted volumes is not valid JSON, usually due to an extra or missing comma or quote
  cure: 'Correct config.json in the ConfigMap rook-ceph-csi-kms-config (without Rook: ceph-csi-encryption-kms-config). The pods reread it after a minute, and waiting volumes are retried automatically.'
  seen: 'invalid encryption kms configuration: failed to parse KMS configuration: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-failed-parse-vaultcaverify
  says: 'failed to parse ''vaultCAVerify'''
  lasts: true
  means: vaultCAVerify of the KMS for encrypted volumes is neither "true" nor "false"
  cure: 'Set vaultCAVerify to "true" or "false" in the ConfigMap rook-ceph-csi-kms-config, or in the ConfigMap ceph-csi-kms-config of the namespace that has its own. With "false" the certificate of Vault is not checked.'
  seen: 'failed to parse ''vaultCAVerify'': strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-get-ca-certificate-secret-parse-certificates
  says: 'failed to get CA certificate from secret {secret}: failed to parse certificates'
  lasts: true
  means: 'secret {secret} with the certificate authority of Vault has no key cert'
  cure: Put the certificate in PEM form under the key cert of secret {secret}, in the namespace of the PVC if it has one of that name, else in that of the CSI pods.
  run:
  - {changes: 'kubectl -n <namespace> patch secret {secret} -p "{\"data\":{\"cert\":\"$(base64 -w0 <pem file>)\"}}"', if: 'in the namespace of the PVC if it has this secret, else in {operator_ns}'}
  seen: 'failed to initialize Vault certificates: failed to get CA certificate from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_tokens.go
- id: csi-get-client-certificate-key-secret-parse-certificates
  says: 'failed to get client certificate key from secret {secret}: failed to parse certificates'
  lasts: true
  means: the secret that vaultClientCertKeyFromSecret names for logging in to Vault has no key named "key"
  cure: 'Put the private key of the client certificate in PEM form under the key "key" of the secret that vaultClientCertKeyFromSecret names. The message itself may name the wrong secret: {secret}.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"key\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret in vaultClientCertKeyFromSecret'}
  seen: 'failed to initialize Vault certificates: failed to get client certificate key from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_tokens.go
- id: csi-get-client-certificate-secret-parse-certificates
  says: 'failed to get client certificate from secret {secret}: failed to parse certificates'
  lasts: true
  means: the secret that vaultClientCertFromSecret names for logging in to Vault has no key cert
  cure: 'Put the client certificate in PEM form under the key cert of the secret that vaultClientCertFromSecret names, and its private key under the key "key" of the one that vaultClientCertKeyFromSecret names. The message itself may name the wrong secret: {secret}.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"cert\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret in vaultClientCertFromSecret'}
  seen: 'failed to initialize Vault certificates: failed to get client certificate from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault_tokens.go
- id: csi-invalid-role-name
  says: 'invalid role name "{role}"'
  lasts: true
  means: 'Vault has no role {role} for logins from Kubernetes'
  cure: 'Create role {role} in the auth method of Vault that the configuration names, or correct the role there: vaultRole in the KMS ConfigMap of the CSI driver, VAULT_AUTH_KUBERNETES_ROLE in spec.security.kms of the CephCluster.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_AUTH_KUBERNETES_ROLE']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'if the CSI driver names the wrong role'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_AUTH_KUBERNETES_ROLE":"<role>"}}}}}''', if: 'if the CephCluster does'}
  seen: 'failed connecting to Vault: failed to get the authentication token: Error making API request. URL: PUT https://vault.example.com:8200/v1/auth/kubernetes/login Code: 400. Errors: * invalid role name "csi-kubernetes"'
  source: 'https://github.com/red-hat-storage/ocs-ci/issues/5825'
- id: csi-key-authentication-check-failed
  says: 'key authentication check failed'
  unless: 'retry using a null padded passphrase'
  lasts: true
  means: the passphrase or key that the KMS returns now is not the one that this encrypted volume was created with
  cure: 'Save the present one, and find the old one: in a backup of the secret with encryptionPassphrase, or as the earlier version of the key in Vault. Do not delete the volume, since the right key makes all its data accessible again.'
  risky:
    loses: volumes that were created since the change open only with the present passphrase or key, so save that first
    advice: Then restore the old one in the secret or the KMS.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID']
  run:
  - {destroys: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'if the passphrase comes from a secret, with the old one from a backup, once the present one is saved'}
  seen: 'file system encryption unlock in /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount image 0001-0009-rook-ceph-0000000000000002-1 failed: key authentication check failed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/fscrypt/fscrypt.go
- id: csi-kms-does-not-support-access-user-provided
  says: 'KMS does not support access to user provided secret'
  lasts: true
  means: the volume is to be encrypted file by file, and this KMS (Amazon, IBM Key Protect or KMIP) only serves volumes that are encrypted as a whole
  cure: 'For RBD, recreate the StorageClass with encryptionType: block. For CephFS, choose another encryptionKMSID: Vault or a passphrase from a secret (metadata) can do it.'
  look:
  - 'StorageClass/{storageclass} parameters.encryptionType'
  - 'StorageClass/{storageclass} parameters.encryptionKMSID'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with block as encryptionType (RBD), or another encryptionKMSID (CephFS)'}
  seen: 'invalid encryption kms configuration: KMS does not support access to user provided secret'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-missing-encryption-passphrase-secrets
  says: 'missing encryption passphrase in secrets'
  means: the volume is encrypted with a passphrase from the CSI secret, and that secret has none
  cure: 'Add encryptionPassphrase to the secrets that the StorageClass names for provisioner and node-stage, and keep a copy: Rook overwrites its own rook-csi-* secrets, so use secrets of your own for new volumes. For existing volumes it must be the same passphrase they were created with. If another KMS is meant, recreate the StorageClass with encryptionKMSID.'
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  - 'StorageClass/{storageclass} parameters.encryptionKMSID'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'for each of the two secrets, with the very passphrase of the volumes that exist, and a copy kept elsewhere, as Rook overwrites its own secrets'}
  seen: 'rpc error: code = InvalidArgument desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- id: csi-missing-encryptionpassphrase-storageclass-secret
  says: 'missing "encryptionPassphrase" in storageclass secret'
  lasts: true
  means: 'the keys of these volumes are locked with a passphrase from the CSI secret, and that secret has none'
  cure: Put encryptionPassphrase into a secret of your own, not into rook-csi-*, which Rook overwrites. Name it under secretName and secretNamespace in the entry of rook-ceph-csi-kms-config. It then applies to all volumes of that entry, so it must be the passphrase that the existing ones were created with.
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'for that secret of your own, with the very passphrase of the volumes that exist'}
  seen: 'invalid encryption kms configuration: missing "encryptionPassphrase" in storageclass secret'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- id: csi-missing-secret
  says: 'missing "{key}" in Secret {secret}'
  lasts: true
  means: 'Secret {secret}, from which the passphrase of this encrypted volume comes, has no key {key}'
  cure: 'Add {key} to Secret {secret}. For existing volumes it must be the same passphrase that they were created with: take it from a backup, and never invent a new one.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{key}":"<passphrase>"}}''', if: 'with the very passphrase of the volumes that exist'}
  seen: 'failed to get passphrase: missing "encryptionPassphrase" in Secret default/storage-encryption-secret'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go'
- id: csi-missing-vault-ca-secret
  says: 'missing vault CA in secret {secret}'
  lasts: true
  means: the certificate authority for the KMS Vault should come from key {secret} of the CSI secret (vaultCAFromSecret), which has no such key
  cure: Add key {secret} with the certificate in PEM form to the secret that the StorageClass names, or correct vaultCAFromSecret in the configuration of the KMS. Rook overwrites its rook-csi-* secrets, so the key lasts only in one of your own. Waiting volumes are retried automatically.
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"{secret}\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret that the StorageClass names'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'or if vaultCAFromSecret is wrong'}
  seen: 'failed to initialize Vault certificates: missing vault CA in secret vault-ca'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-no-key-available-passphrase
  says: 'No key available with this passphrase'
  lasts: true
  means: the disk is encrypted with a different passphrase from the one that the secret or the KMS holds now
  cure: 'Save the present passphrase, and find the old one in a backup: encryptionPassphrase of the CSI secret, or the entry of this volume in the KMS. Never format the volume and never delete its key; without it the data is lost.'
  risky:
    loses: volumes that were created since the change open only with the present passphrase or key, so save that first
    advice: Then restore the old one in the secret or the KMS.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID'
  - 'PersistentVolume/{pv} spec.csi.nodeStageSecretRef'
  run:
  - {destroys: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'if the passphrase comes from a secret, with the old one from a backup, once the present one is saved'}
  seen: 'failed to open device /dev/rbd0: No key available with this passphrase.'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cryptsetup.go
- id: csi-pod-namespace-not-set-environment
  says: ['"POD_NAMESPACE" is not set in the environment', 'failed to get Secret /']
  means: 'encrypted volumes look for their keys in the namespace of the CSI driver, and the driver container does not know it'
  cure: 'Add the environment variable POD_NAMESPACE from metadata.namespace to the containers of the driver, as the manifests of ceph-csi and Rook have it.'
  possible_fields: ['Object spec.containers.*.env.*.name']
  seen:
  - 'failed to get KMS configuration: "POD_NAMESPACE" is not set in the environment'
  - 'failed to get secrets: failed to get Secret /kms-login: the server could not find the requested resource'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- id: csi-request-vault-failed
  says: 'request to vault failed'
  means: the KMS Vault refused or did not answer the request for the key of a volume
  cure: Unseal Vault if the message says "sealed"; "permission denied" means that its policy or role lacks this path; a certificate error a wrong VAULT_CACERT. The volumes mount automatically afterwards.
  run:
  - {changes: 'vault operator unseal', if: 'if Vault is sealed, once for each key share'}
  seen: 'saving passphrase at rook/csi-vol-1 request to vault failed: Error making API request. Code: 503. Errors: * Vault is sealed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- id: csi-service-account-name-not-authorized
  says: 'service account name not authorized'
  lasts: true
  means: the role in Vault does not allow the ServiceAccount that requests the key
  cure: Add the ServiceAccounts of the CSI pods, or of the OSDs if they make the request, to bound_service_account_names of the role in Vault. They have different names since Rook 1.20.
  look: ['Object spec.serviceAccountName']
  run:
  - {changes: 'vault write auth/kubernetes/role/<role> bound_service_account_names=<accounts>', if: 'in Vault, with the accounts that it has now and the new ones', hazard: loosen-security}
  seen: 'failed connecting to Vault: Error making API request. URL: PUT https://vault.example.com:8200/v1/auth/kubernetes/login Code: 403. Errors: * service account name not authorized'
  source: https://github.com/hashicorp/vault-plugin-auth-kubernetes/blob/v0.24.1/path_login.go
- id: csi-unexpected-result-status-expected-success
  says: 'unexpected result status {status} expected success'
  releases: 'ceph-csi =3.7.0'
  lasts: true
  means: ceph-csi 3.7.0 sends the KMIP server a wrong value when it requests the key of a volume, so volumes are created but never mounted
  cure: 'Upgrade ceph-csi to 3.7.1 or later (Rook 1.10.3). The keys and the data are intact: do not recreate the volumes. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'unexpected result status OperationFailed expected success Success'
  source: https://github.com/ceph/ceph-csi/commit/f3675f4f2
- id: csi-unsupported-option-kms-provider
  says: 'unsupported option for KMS provider "{kind}": {key}'
  means: the secret with the credentials for the KMS {kind} has a key {key} that ceph-csi does not know, and it accepts no other keys there
  cure: Save the secret. Correct the name of {key} to match the ceph-csi example for this KMS, or move it to another secret. Waiting volumes are retried.
  risky:
    loses: the value may be the only copy of a passphrase or credential, so save it first
    advice: If nothing needs it, remove {key} from the secret.
  run:
  - {destroys: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"data":{"{key}":null}}''', if: 'for the secret of the key store, once the value is saved'}
  seen: 'failed to get secrets: unsupported option for KMS provider "azure-kv": PASSWORD'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/azure_vault.go
