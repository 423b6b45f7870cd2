about: A release of Rook takes an empty store type for a change, and makes one OSD after the other anew.
base: healthy-classic-podnet
patch:
- {path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml, name: rook-ceph, merge: {spec: {storage: {migration: {confirmation: yes-really-migrate-osds}}}}}
- {path: namespaces/rook-ceph/apps/deployments.yaml, name: rook-ceph-operator, set: {/spec/template/spec/containers/0/image: "docker.io/rook/ceph:v1.16.1"}}
happens:
- health:
    warn:
      PG_DEGRADED: ["Degraded data redundancy: 45457/284109 objects degraded (16.000%), 41 pgs degraded, 41 pgs undersized", "pg 2.0 is stuck undersized for 25m, current state active+undersized+degraded+remapped+backfill_wait, last acting [2,0]"]
expect:
  finds:
  - {code: IMG009, severity: warning, says: ["one OSD after another", "not set", bluestore]}
  below: {CEPH004: IMG009}
