about: Ceph reports damaged metadata, and someone has just restarted the standby MDS.
base: healthy-classic-podnet
happens:
- health: {err: {MDS_DAMAGE: [1 MDSs report damaged metadata, "mds.shared-a(mds.0): Metadata damage detected"]}}
- wait: {pod: rook-ceph-mds-shared-b-*, since: 30s}
expect:
  verdict: critical
