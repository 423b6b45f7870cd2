about: A firewall drops the ports of osd.1. It is up, and the mgr gets no reports for its PGs.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg stale", "pg 2.1f is stuck stale for 20m, current state stale+active+clean, last acting [1,2,0]"]}}
expect:
  finds: [{code: CEPH003, says: [probably because osd.1 on birch-w2 cannot be reached, ports 6800 to 7568]}]
