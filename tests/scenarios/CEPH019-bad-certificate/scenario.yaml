about: the gateway crashes, as its certificate and its key do not fit
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, since: 32m 20s, exit: 5}
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephobjectstores.yaml
    name: objects
    merge: {spec: {gateway: {securePort: 443, sslCertificateRef: objects-tls}}}
write:
  namespaces/rook-ceph/pods/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg/rgw/rgw/logs/current.log: |
    2024-07-09T07:49:39.101Z debug 2024-07-09T07:49:39.100+0000 7f1c -1 failed to add ssl_private_key=/etc/ceph/private/rgw-key.pem: key values mismatch
    2024-07-09T07:49:39.201Z debug 2024-07-09T07:49:39.200+0000 7f1c -1 no ssl_certificate configured for ssl_port
expect:
  finds:
    - {code: CEPH019, severity: critical, reason: ceph-no-ssl-certificate-configured-port, says: [no ssl_certificate configured]}
  below: {CEPH012: CEPH019}
