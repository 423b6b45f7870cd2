about: The rule of a pool takes nvme only, and the OSDs of one host came back as ssd.
base: healthy-classic-podnet
happens:
- health:
    warn:
      PG_DEGRADED: ["Degraded data redundancy: 32 pgs undersized", "pg 2.0 is active+undersized, acting [0,2]"]
- answer: {to: osd tree, set: {/nodes/2/device_class: nvme, /nodes/8/device_class: nvme}}
- answer: {to: osd crush rule dump, set: {/1/steps/0/item_name: "default~nvme"}}
expect:
  finds:
    - {code: CEPH006, says: ["uses only OSDs of device class nvme, but birch-w2 has none, only osd.1 (ssd) and osd.4 (ssd)", "# only if the disk of osd.4 is nvme"]}
