about: "A pool wants four copies on different hosts, and there are three; its CephBlockPool still has size 3 (recorded from 18.2.7)."
base: healthy-classic-podnet
happens:
- health:
    warn:
      PG_DEGRADED: ["Degraded data redundancy: 8 pgs undersized", "pg 2.0 is stuck undersized for 15s, current state active+undersized, last acting [1,5,0]", "pg 2.1 is stuck undersized for 15s, current state active+undersized, last acting [2,1,0]", "pg 2.2 is stuck undersized for 15s, current state active+undersized, last acting [3,4,2]", "pg 2.3 is stuck undersized for 15s, current state active+undersized, last acting [2,0,1]", "pg 2.4 is stuck undersized for 15s, current state active+undersized, last acting [5,0,1]", "pg 2.5 is stuck undersized for 15s, current state active+undersized, last acting [3,2,4]", "pg 2.6 is stuck undersized for 15s, current state active+undersized, last acting [1,2,0]", "pg 2.7 is stuck undersized for 15s, current state active+undersized, last acting [1,3,5]"]
- answer:
    to: status
    set:
      /pgmap/pgs_by_state: [{state_name: active+undersized, count: 8}, {state_name: active+clean, count: 137}]
- answer: {to: osd pool ls detail, set: {/1/size: 4}}
expect:
  finds:
    - {code: CEPH006, says: [osd pool set replicapool size 3], never: [/spec/replicated/size]}
    - {code: CEPH006, id: CEPH006/CephCluster/rook-ceph/rook-ceph#replicapool, severity: warning, says: ["needs 4 replicas", "place only 3", "kind host"]}
  roots: [CEPH006]
  below: {CEPH004: CEPH006}
