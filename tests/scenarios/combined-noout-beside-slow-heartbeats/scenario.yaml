about: Somebody has set noout while the network is slow; what hurts comes first.
base: healthy-classic-podnet
happens:
- health:
    warn:
      OSDMAP_FLAGS: ["noout flag(s) set"]
      OSD_SLOW_PING_TIME_BACK: ["Slow OSD heartbeats on back (longest 9100.100ms)", "Slow OSD heartbeats on back from osd.0 [] to osd.1 [] 9100.100 msec"]
expect:
  roots: [OSD009, OSD011]
