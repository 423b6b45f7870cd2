about: 'After an upgrade to 20.2.4 the old keys hold the cluster in HEALTH_ERR (recorded): no outage.'
base: healthy-classic-podnet
happens:
- health:
    warn:
      AUTH_INSECURE_CLIENT_KEY_TYPE: ["8 auth client entities with insecure key types", "entity client.admin using insecure key type: aes"]
      AUTH_INSECURE_KEYS_ALLOWED: [Monitors are configured to allow auth using insecure key types, insecure cipher aes allowed for auth]
      AUTH_INSECURE_KEYS_CREATABLE: [Monitors are configured to allow creation of insecure key types]
      AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE: ["4 rotating auth service keys using insecure key types", "rotating service keys for mon using insecure key type: aes"]
    err:
      AUTH_INSECURE_SERVICE_KEY_TYPE: ["10 auth service entities with insecure key types", "entity mds.myfs-a using insecure key type: aes"]
      AUTH_INSECURE_SERVICE_TICKETS: [Monitors are configured to issue insecure service tickets]
expect:
  finds:
  - code: CEPH014
    id: CEPH014/CephCluster/rook-ceph/rook-ceph#aes
    severity: warning
    says:
    - with no outage
    - "HEALTH_ERR blocks the Ceph upgrade"
