about: The disk of a running OSD has read errors, while another OSD is down.
base: healthy-classic-podnet
happens:
- osd_down: [2]
- health: {warn: {OSD_TOO_MANY_REPAIRS: [Too many repaired reads on 1 OSDs, osd.4 had 140 reads repaired]}}
expect:
  finds: [{code: CEPH001, never: [purge-osd]}]
