about: The daemon keys are old, and the nodes run Linux 6.8, which cannot mount with a new CSI key.
base: healthy-hostnet-120
happens:
- health:
    err:
      AUTH_INSECURE_SERVICE_KEY_TYPE: ["1 auth service entities with insecure key types", "entity osd.0 using insecure key type: aes"]
expect:
  finds:
  - {code: CEPH014, says: [rotate the daemon keys, Keep the CSI keys, is older than 7.0], never: [rotate the client keys, disallow]}
