messages:
- id: ceph-conf-rgw-barbican-url-not-set
  says: 'conf rgw_barbican_url is not set'
  in: [rook-ceph-rgw]
  lasts: true
  means: a client wants its objects encrypted with a key from a key store (aws:kms), but the object store has none
  cure: Configure your Vault under spec.security.kms of the CephObjectStore, or turn off aws:kms in the client or in the default encryption of the bucket.
  possible_fields: ['CephObjectStore/{store} spec.security.kms.connectionDetails.VAULT_ADDR']
  seen: 'ERROR: conf rgw_barbican_url is not set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-error-locate-returned-no-results
  says: 'error: locate returned no results for {key}'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the KMIP server has no key named {key}'
  cure: Correct the name that the client sends as SSEKMSKeyId. If objects are encrypted with this key already, restore it from a backup; create a new one only if none is.
  seen: 'error: locate returned no results for mybucketkey'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-existing-s3-key-rgw-system
  says: 'existing S3 key in RGW system:'
  lasts: true
  means: another user already has the requested access key
  cure: Choose another access key. In Rook the keys are in the Secret that spec.keys of the CephObjectStoreUser names.
  risky:
    interrupts: clients that use the key lose access, so give them another one first
    advice: Or remove the key from the other user with "radosgw-admin key rm".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user info --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep user_id', if: 'to see whose key it is'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin key rm --uid=<user> --key-type=s3 --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store}', if: 'if that user no longer needs it', hazard: stop-io}
  seen: 'could not create user: unable to create access key, existing S3 key in RGW system:AKIAEXAMPLE'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_user.cc
- id: ceph-failed-base64-decode-key-retrieved-vault
  says: 'Failed to base64 decode key retrieved from Vault'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the encryption key in Vault is not written in base64'
  cure: The key must be 32 bytes in base64. If objects are encrypted with it already, put the same key back in that form, from an earlier version of the entry or a backup.
  risky:
    loses: objects that are encrypted with the old key cannot be read without it, so save the entry first
    advice: Only if no object is encrypted with it, write a new key there, as `openssl rand -base64 32` prints it.
  seen: 'ERROR: Failed to base64 decode key retrieved from Vault'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-failed-retrieve-actual-key
  says: 'Failed to retrieve the actual key'
  lasts: true
  means: 'the gateway cannot get the encryption key of an object from the key store'
  cure: Bring the key store back, or give the gateway access again (token, policy, address in spec.security of the CephObjectStore). The log of the gateway shows which. The object is intact as long as its key exists.
  possible_fields: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  seen: 'Failed to retrieve the actual key, kms-keyid: my-key'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_crypt.cc
- id: ceph-failed-use-ssl-certificate-private-key
  says: 'failed to use ssl_certificate={file} as a private key'
  in: [rook-ceph-rgw]
  lasts: true
  means: the certificate of the object store holds no matching private key, so its gateway does not start
  cure: Write certificate, chain and private key in PEM form, in this order, into the Secret of spec.gateway.sslCertificateRef under the key cert; or use a Secret of type kubernetes.io/tls. Then delete the gateway pod.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=cert=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'with certificate, chain and key in one file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'after that'}
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem as a private key: no start line (PEM routines)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-invalid-access-key-id
  says: 'InvalidAccessKeyId'
  lasts: true
  means: 'the object store does not know the access key of the client: its user was deleted, or the key belongs to another object store'
  cure: Take the keys from the Secret of the CephObjectStoreUser or OBC again, and compare the address of the object store. With multisite make sure that the user is synced to this zone ("radosgw-admin sync status").
  seen: 'An error occurred (InvalidAccessKeyId) when calling the ListBuckets operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-kafka-connect-user-password-only-allowed-over
  says: 'Kafka connect: user/password are only allowed over secure connection'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'a CephBucketTopic sends a password to Kafka without TLS, which the gateway refuses, so no events arrive'
  cure: 'Set spec.endpoint.kafka.useSSL of the CephBucketTopic to true and use the TLS port of Kafka; or, in a network that you trust, set rgw_allow_notification_secrets_in_cleartext to true.'
  run:
  - {changes: 'kubectl -n <namespace> patch cephbuckettopic <name> --type merge -p ''{"spec":{"endpoint":{"kafka":{"useSSL":true,"uri":"<uri>"}}}}''', if: 'with the address of Kafka''s TLS port'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_allow_notification_secrets_in_cleartext":"true"}}}}''', if: 'or, only in a network that you trust'}
  seen: 'Kafka connect: user/password are only allowed over secure connection'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kafka.cc
- id: ceph-key-exists-tx
  says:
  - 'KeyExists tx'
  - 'failed to create key "{key}" for user "{user}"{...}KeyExists'
  lasts: true
  means: 'the access key that was given for the user of the object store belongs to another user already'
  cure: Use another access key in the Secret that spec.keys of the CephObjectStoreUser names.
  risky:
    interrupts: clients that use the key lose access, so give them another one first
    advice: Or remove the key from the other user with "radosgw-admin key rm".
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- radosgw-admin user info --access-key=<access-key> --rgw-realm={store} --rgw-zonegroup={store} --rgw-zone={store} | grep user_id', if: 'to see whose key it is'}
  seen:
  - 'KeyExists tx00000f3c8a5b9d1e7a2c4-0066b1f2a3-4f2a-my-store 4f2a-my-store-my-store'
  - 'failed to reconcile keys for user "app": failed to create key "APPKEY1" for user "app": KeyExists tx0000 my-store'
  source:
  - https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/driver/rados/rgw_user.cc
  - https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Object-Storage-RGW/object-storage.md
- id: ceph-key-not-found-json-response-vault-using
  says: 'Key not found in JSON response from Vault using KV Engine'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'Vault has an entry of that name, but it has no field named key, where the gateway looks for the encryption key'
  cure: The key must be in the field key, as 32 bytes in base64, in an engine of version 2. If objects are encrypted with it already, put the same value there as before.
  risky:
    loses: objects that are encrypted with the old key cannot be read without it, so save the entry first
    advice: Only if no object is encrypted with it, write a new key there, as `openssl rand -base64 32` prints it.
  run:
  - {destroys: 'vault kv patch <path> key="$(openssl rand -base64 32)"', if: 'only if no object is encrypted with this key yet'}
  seen: 'ERROR: Key not found in JSON response from Vault using KV Engine'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-keystone-token-parse-error-malformed-json
  says: 'Keystone token parse error: malformed json'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'what answers at the Keystone address is not Keystone: usually an error page or a proxy'
  cure: 'Check auth.keystone.url of the CephObjectStore: it is the address of the identity service without /v3 at its end. Open it from the pod of the gateway with curl.'
  look: ['CephObjectStore/{store} spec.auth.keystone.url']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"auth":{"keystone":{"url":"<url>"}}}}''', if: 'with the address of the identity service'}
  seen: 'Keystone token parse error: malformed json'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_keystone.cc
- id: ceph-malformed-policy
  says: 'MalformedPolicy'
  lasts: true
  means: 'the gateway does not understand the bucket policy: it has an error in its JSON, or names a user, action or condition that Ceph does not know'
  cure: Write users as arn:aws:iam:::user/NAME and buckets as arn:aws:s3:::BUCKET, and leave out what only AWS has. The log of the gateway names the offending word. The previous policy stays in force until then.
  seen: 'failed to set bucket policy: operation error S3: PutBucketPolicy, https response error StatusCode: 400, api error MalformedPolicy: UnknownError'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-missing-content-length
  says: 'MissingContentLength'
  lasts: true
  means: the S3 client uses an AWS SDK from 2025 or later, which sends objects in chunks with a checksum at the end, and this Ceph gateway does not understand that
  cure: 'Set AWS_REQUEST_CHECKSUM_CALCULATION=when_required and AWS_RESPONSE_CHECKSUM_VALIDATION=when_required in the environment of the client, or request_checksum_calculation="when_required" in the Config of boto3.'
  run:
  - {disrupts: 'kubectl -n <namespace> set env <workload> AWS_REQUEST_CHECKSUM_CALCULATION=when_required AWS_RESPONSE_CHECKSUM_VALIDATION=when_required', if: 'for a client in the cluster'}
  seen: 'An error occurred (MissingContentLength) when calling the PutObject operation: Unknown'
  source: https://github.com/canonical/vault-k8s-operator/issues/825
- id: ceph-missing-invalid-secret-engine
  says: 'Missing or invalid secret engine'
  in: [rook-ceph-rgw]
  lasts: true
  means: the object store names a Vault engine that the gateway does not know
  cure: 'Set VAULT_SECRET_ENGINE in spec.security.kms.connectionDetails of the CephObjectStore to kv or transit.'
  look: ['CephObjectStore/{store} spec.security.kms.connectionDetails.VAULT_SECRET_ENGINE']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_SECRET_ENGINE":"<engine>"}}}}}''', if: 'with kv or transit'}
  seen: 'Missing or invalid secret engine'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-no-ssl-certificate-configured-port
  says: no ssl_certificate configured for ssl_port
  lasts: true
  means: the gateway is given a port for TLS, but finds no usable certificate
  cure: 'Restart rook-ceph-operator if the Secret was created after the object store: Rook looks at its type only once. Otherwise the lines above this one show what is wrong with the certificate. The Secret in spec.gateway.sslCertificateRef of the CephObjectStore must be of type kubernetes.io/tls, or hold certificate, chain and private key together under the key cert.'
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the Secret was created after the object store'}
  seen: debug 2025-03-01T08:00:00.000+0000 7f1c2d3e4f00 -1 no ssl_certificate configured for ssl_port
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-no-ssl-certificate-configured-private-key
  says: 'no ssl_certificate configured for ssl_private_key'
  in: [rook-ceph-rgw]
  lasts: true
  means: the gateway got a private key but no certificate for it
  cure: Point gateway.sslCertificateRef of the CephObjectStore to a Secret with both (type kubernetes.io/tls), and remove ssl_private_key from any rgw_frontends that you set yourself.
  look: ['CephObjectStore/{store} spec.gateway.sslCertificateRef']
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<cert-file> --key=<key-file>', if: 'with certificate and key in files'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'after that'}
  seen: 'no ssl_certificate configured for ssl_private_key'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-request-vault-failed-error
  says: 'Request to Vault failed with error'
  in: [rook-ceph-rgw]
  lasts: true
  means: the gateway cannot reach Vault, so encrypted objects cannot be read or written
  cure: Correct VAULT_ADDR under spec.security of the CephObjectStore, and let the gateway reach it. With a certificate of your own add its CA (VAULT_CACERT). The objects are intact; never delete the keys.
  possible_fields: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  seen: 'ERROR: Request to Vault failed with error -5'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-requests-including-encryption-key-headers-must-sent
  says: 'Requests including encryption key headers must be sent over ssl'
  lasts: true
  means: 'the program asks the gateway to encrypt objects, but reaches it over plain HTTP'
  cure: Use the https address of the object store. If an Ingress terminates TLS in front of the gateway, have it send X-Forwarded-Proto and set rgw_trust_forwarded_https to true; then nobody must be able to bypass the Ingress to reach the gateway.
  look: ['CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfig":{"rgw_trust_forwarded_https":"true"}}}}''', if: 'only if an Ingress terminates TLS and nobody can bypass it to reach the gateway'}
  seen: 'An error occurred (InvalidRequest) when calling the PutObject operation: Requests including encryption key headers must be sent over ssl.'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_crypt.cc
- id: ceph-rgw-sts-key-not-set
  says: 'rgw sts key not set'
  in: [rook-ceph-rgw]
  lasts: true
  means: temporary keys (STS) are requested from the object store, and no key to sign them is set
  cure: Set rgw_sts_key to a random string of exactly 16 characters and rgw_s3_auth_use_sts to "true" under spec.gateway.rgwConfig (better rgwConfigFromSecret) of the CephObjectStore.
  run:
  - {changes: 'kubectl -n {ns} create secret generic {store}-sts --from-literal=key="$(openssl rand -hex 8)"', if: 'if this object store shall give out temporary keys'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"rgwConfigFromSecret":{"rgw_sts_key":{"name":"{store}-sts","key":"key"}},"rgwConfig":{"rgw_s3_auth_use_sts":"true"}}}}''', if: 'after that'}
  seen: 'ERROR: rgw sts key not set'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/radosgw/STS.rst
- id: ceph-signature-does-not-match
  says: 'SignatureDoesNotMatch'
  lasts: true
  means: the secret key of the client is wrong, or a proxy in front of the gateway changes the host name or path that the client has signed
  cure: Compare the secret key with the Secret of the user or OBC; beware of a trailing newline. If it is right, let the Ingress or load balancer pass the Host header on unchanged, and use path-style addresses.
  seen: 'An error occurred (SignatureDoesNotMatch) when calling the ListBuckets operation: Unknown'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_common.cc
- id: ceph-sorry-cannot-allow-keyid
  says: 'sorry, can''t allow / in keyid'
  in: [rook-ceph-rgw]
  lasts: true
  means: a client names its encryption key by a path, but the transit engine of Vault expects the bare name
  cure: 'Give only the name of the key as SSEKMSKeyId (--sse-kms-key-id), without any slash.'
  seen: 'sorry, can''t allow / in keyid'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-ssl-certificate-no-such-file
  says: 'ssl_certificate={file}: No such file'
  in: ['rook-ceph-rgw']
  releases: 'rook >=1.15.7, rook <1.16.3'
  lasts: true
  means: the Secret with the certificate was created after the object store asked for it; this Rook version then mounts it under wrong file names and does not look again
  cure: 'Restart the Rook operator: it sees the Secret now and corrects the Deployment of the gateway. Rook 1.16.3 and later wait for the Secret automatically.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'failed to use ssl_certificate=/etc/ceph/private/rgw-cert.pem: No such file or directory'
  source: https://github.com/rook/rook/issues/15292
- id: ceph-ssl-handshake-failed-alert-unknown-ca
  says: 'ssl handshake failed: {...}alert unknown ca'
  in: ['rook-ceph-rgw']
  weak: true
  means: a client does not recognize the CA that signed the certificate of the object store, and hangs up
  cure: Give the client the bundle of that CA (AWS_CA_BUNDLE for many S3 programs), or use a certificate that it trusts in spec.gateway.sslCertificateRef. If intermediate certificates are missing, put the whole chain into the Secret.
  seen: 'ssl handshake failed: tlsv1 alert unknown ca (SSL routines)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-ssl-handshake-failed-http-request
  says: 'ssl handshake failed: http request'
  in: ['rook-ceph-rgw']
  weak: true
  means: someone is speaking plain HTTP to the HTTPS port of the gateway
  cure: Have that client use https:// in its address, or the port that spec.gateway.port of the CephObjectStore names. An Ingress or load balancer in front needs to be told that its backend speaks HTTPS. The gateway itself is healthy.
  look: ['CephObjectStore/{store} spec.gateway.port', 'CephObjectStore/{store} spec.gateway.securePort']
  run:
  - {changes: 'kubectl -n {ns} annotate ingress <name> nginx.ingress.kubernetes.io/backend-protocol=HTTPS --overwrite', if: 'behind ingress-nginx, if this Ingress leads only to the HTTPS port of the gateway'}
  seen: 'ssl handshake failed: http request (SSL routines)'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_asio_frontend.cc
- id: ceph-vault-address-not-set-rgw-crypt
  says: 'Vault address not set in rgw_crypt_'
  in: [rook-ceph-rgw]
  lasts: true
  means: the gateway is set to get encryption keys from Vault, but was not told where Vault is
  cure: 'Set VAULT_ADDR in spec.security of the CephObjectStore: under kms for aws:kms, under s3 for AES256.'
  look: ['CephObjectStore/{store} spec.security.*.connectionDetails.VAULT_ADDR']
  run:
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_ADDR":"<url>"}}}}}''', if: 'for keys of the KMS'}
  - {changes: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"security":{"s3":{"connectionDetails":{"VAULT_ADDR":"<url>"}}}}}''', if: 'for AES256'}
  seen: 'ERROR: Vault address not set in rgw_crypt_vault_addr'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-vault-request-failed-authorization
  says: 'Vault request failed authorization'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'Vault rejects the token of the gateway: it has expired, or its policy does not allow the key'
  cure: Write a valid token into the Secret of spec.security.kms.tokenSecretName (or s3) of the CephObjectStore, and restart the gateway pods one at a time. The policy must allow read on the path of the keys. The objects are intact; never delete the keys.
  look: ['CephObjectStore/{store} spec.security.*.tokenSecretName']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file> --dry-run=client -o yaml | kubectl apply -f -', if: 'with that name, and a valid token in a file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'after that'}
  seen: 'ERROR: Vault request failed authorization'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-vault-token-file-not-found
  says: 'Vault token file ''{file}'' not found'
  in: [rook-ceph-rgw]
  lasts: true
  means: 'the gateway finds no token for Vault, so encrypted objects cannot be read or written'
  cure: Create the Secret that spec.security.kms.tokenSecretName of the CephObjectStore names, with the key token, then restart the gateway pods one at a time.
  look: ['CephObjectStore/{store} spec.security.kms.tokenSecretName']
  run:
  - {changes: 'kubectl -n {ns} create secret generic <secret> --from-file=token=<file>', if: 'with that name, and the token in a file'}
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}', if: 'after that'}
  seen: 'ERROR: Vault token file ''/etc/vault/rgw/vault.token'' not found'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
- id: ceph-vault-token-file-permissions-too-open
  says: 'Vault token file ''{file}'' permissions are too open'
  in: [rook-ceph-rgw]
  lasts: true
  means: the gateway rejects the token for Vault, as users other than its own can read {file}
  cure: 'Restart the gateway: Rook copies the token with the right permissions at startup. If you mount the token yourself, only its owner, the user ceph, may read it (mode 0400).'
  run:
  - {disrupts: 'kubectl -n {ns} rollout restart deployment -l app=rook-ceph-rgw,rook_object_store={store}'}
  seen: 'ERROR: Vault token file ''/etc/vault/rgw/vault.token'' permissions are too open, it must not be accessible by other users'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/rgw/rgw_kms.cc
