about: Some pools take OSDs of one device class and others all, so the autoscaler does nothing and the data lies unevenly.
base: healthy-classic-podnet
happens:
- answer: {to: osd crush rule dump, set: {/1/steps/0/item_name: default~ssd, /2/steps/0/item_name: default~ssd, /3/steps/0/item_name: default~ssd}}
- answer: {to: osd df, set: {/nodes/0/utilization: 58.1, /nodes/3/utilization: 19.4}}
expect:
  finds:
    - code: CEPH008
      id: CEPH008/CephCluster/rook-ceph/rook-ceph#overlapping-roots
      severity: warning
      says: ["OSDs are 19 to 58 % full", "other pools, such as shared-replicated, only those of device class ssd", "osd pool set .mgr crush_rule replicapool"]
