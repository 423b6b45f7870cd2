about: The warning about old client keys is muted, and CSI still has one.
base: healthy-hostnet-120
write:
  ceph/namespaces/storage/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"AUTH_INSECURE_CLIENT_KEY_TYPE": {"severity": "HEALTH_WARN", "summary": {"message": "4 auth client entities with insecure key types", "count": 4}, "detail": [{"message": "entity client.csi-rbd-node using insecure key type: aes"}], "muted": true}, "AUTH_INSECURE_KEYS_ALLOWED": {"severity": "HEALTH_WARN", "summary": {"message": "Monitors are configured to allow auth using insecure key types", "count": 1}, "detail": [{"message": "insecure cipher aes allowed for auth"}], "muted": false}}, "mutes": [{"code": "AUTH_INSECURE_CLIENT_KEY_TYPE", "sticky": true}]}
expect:
  finds:
    - {code: CEPH014, says: [keep the old cipher allowed], never: [restrict the allowed ciphers]}
