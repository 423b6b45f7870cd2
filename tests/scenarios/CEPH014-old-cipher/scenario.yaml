about: "After an upgrade all keys are of the old kind: HEALTH_ERR, and no outage."
base: healthy-hostnet-120
happens:
- health:
    err:
      AUTH_INSECURE_SERVICE_KEY_TYPE: ["11 auth service entities with insecure key types", "entity osd.0 using insecure key type: aes", "entity mon. using insecure key type: aes"]
    warn:
      AUTH_INSECURE_CLIENT_KEY_TYPE: ["4 auth client entities with insecure key types", "entity client.csi-rbd-node using insecure key type: aes"]
      AUTH_INSECURE_KEYS_ALLOWED: [Monitors are configured to allow auth entities with insecure key types]
expect:
  verdict: warning
  finds:
    - {code: CEPH014, id: CEPH014/CephCluster/storage/larch-ceph#aes, severity: warning, says: ["rotate the daemon keys, which restarts the daemons", "HEALTH_ERR", '"keyGeneration":2,"keyRotationPolicy":"KeyGeneration"']}
  roots: [CEPH014]
  silent: [CEPH001]
