about: The disk of a running OSD has read errors, and the others can take its data.
base: healthy-classic-podnet
happens:
- health: {warn: {OSD_TOO_MANY_REPAIRS: [Too many repaired reads on 1 OSDs, osd.4 had 140 reads repaired]}}
expect:
  finds: [{code: CEPH001, says: [osd out osd.4, rook-ceph-osd-4 --replicas=0, when you have swapped the disk, purge-osd 4], never: [--force]}]
