about: Ceph warns of clients, just after an option of the MDS was set to zero.
base: healthy-classic-podnet
happens:
- health: {warn: {MDS_CLIENT_OLDEST_TID: ["4 clients failing to advance oldest client/flush tid", "mds.shared-a(mds.0): Client a failing to advance its oldest client/flush tid."]}}
write:
  rookdoctor/exec/rook-ceph/rook-ceph-mon-a-wt489lnbzf-ql2g7/mon/inspect_history.stdout: '[{"at": "2024-07-09T07:51:20Z", "kind": "config", "name": "mds", "field": "mds_max_completed_requests", "old": null, "default": "100000", "new": "0", "by": "client.admin"}]'
expect:
  finds: [{code: CEPH001, reason: ceph-mds-client-oldest-tid, says: [config rm mds mds_max_completed_requests]}]
