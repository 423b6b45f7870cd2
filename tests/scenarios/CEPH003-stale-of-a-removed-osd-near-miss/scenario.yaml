about: The last primary of a stale PG no longer exists, so the network is not to blame.
base: healthy-classic-podnet
happens:
- health: {warn: {PG_AVAILABILITY: ["Reduced data availability: 1 pg stale", "pg 2.1f is stuck stale for 20m, current state stale+active+clean, last acting [9]"]}}
expect:
  finds: [{code: CEPH003, says: [1 pg stale], never: [cannot be reached]}]
