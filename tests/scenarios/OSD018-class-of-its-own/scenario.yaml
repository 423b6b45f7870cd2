about: The disk of an OSD was changed. Its new class is one that no pool takes, so it stays empty.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*, merge: {metadata: {creationTimestamp: '2024-07-08T08:03:31Z'}}}
happens:
- answer: {to: osd df, set: {/nodes/1/device_class: hdd, /nodes/1/pgs: 0, /nodes/1/utilization: 0.1}}
expect:
  finds:
  - {code: OSD018, severity: warning, says: [osd.3 holds no data, its device class is hdd, "# if the disk of osd.3 is as fast: ", set-device-class ssd osd.3]}
  roots: [OSD018]
