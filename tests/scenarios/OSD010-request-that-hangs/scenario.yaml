about: an OSD lost a request in a fault of the network hours ago, and serves all others
base: healthy-classic-podnet
happens:
- health:
    warn:
      SLOW_OPS: ["2 slow ops, oldest one blocked for 11254 sec, osd.2 has slow ops"]
expect:
  finds:
    - {code: OSD010, severity: warning, says: ["the oldest has been stuck for 187 minutes", "osd down 2"]}
  roots: [OSD010]
