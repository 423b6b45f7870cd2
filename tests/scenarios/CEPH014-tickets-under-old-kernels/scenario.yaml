about: The daemon keys were just rotated, and the nodes run Linux 6.8, which cannot mount with a new CSI key.
base: healthy-hostnet-120
happens:
- health:
    err:
      AUTH_INSECURE_SERVICE_TICKETS: ["1 auth service entities with insecure key types", "entity osd.0 using insecure key type: aes"]
expect:
  finds:
  - {code: CEPH014, says: [wait for it to clear, Keep the CSI keys, is older than 7.0], never: [rotate the client keys, disallow]}
