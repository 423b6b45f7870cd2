about: "A pool wants four copies on different hosts, and there are three. That disks of these three are not used is another matter."
base: story6-osd-devices-skipped
happens:
- health:
    warn:
      PG_DEGRADED: ["Degraded data redundancy: 32 pgs undersized", "pg 2.0 is stuck undersized for 62s, current state active+undersized, last acting [0,1,2]", "pg 2.1 is stuck undersized for 62s, current state active+undersized, last acting [0,1,2]", "pg 2.2 is stuck undersized for 62s, current state active+undersized, last acting [0,1,2]"]
- answer:
    to: status
    set:
      /pgmap/pgs_by_state: [{state_name: active+clean, count: 1}, {state_name: active+undersized, count: 32}]
- answer: {to: osd pool ls detail, set: {/1/size: 4}}
expect:
  finds:
    - {code: CEPH006, id: CEPH006/CephCluster/rook-ceph/rook-ceph#replicapool, severity: warning, says: ["needs 4 replicas", "place only 3", "kind host"]}
  roots: [OSD003, OSD003, OSD003, CEPH006]
  below: {CEPH004: CEPH006}
