about: The certificate in the Secret was renewed, and the gateway still serves the old one. Only its log tells that clients turn away.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml, name: objects, merge: {spec: {gateway: {securePort: 443, sslCertificateRef: objects-tls}}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/rgw/logs/current.log: |
    2024-07-09T07:31:25.694Z debug 2024-07-09T07:31:25.694+0000 7f8b123ed6a1  1 ssl handshake failed: sslv3 alert bad certificate
    2024-07-09T07:41:25.645Z debug 2024-07-09T07:41:25.645+0000 7f8b123ed6a1  1 ssl handshake failed: sslv3 alert bad certificate
    2024-07-09T07:51:25.043Z debug 2024-07-09T07:51:25.043+0000 7f8b123ed6a1  1 ssl handshake failed: sslv3 alert bad certificate
expect:
  finds:
  - {code: CEPH019, severity: warning, reason: rook-gateway-certificate-ssl-handshake-failed, says: [rollout restart]}
  roots: [CEPH019]
