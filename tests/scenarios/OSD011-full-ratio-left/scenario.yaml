about: The full ratio was raised to delete data, and not set back.
base: healthy-classic-podnet
happens:
- answer: {to: osd dump, set: {/full_ratio: 0.9649999737739563}}
expect:
  finds: [{code: OSD011, id: "OSD011/CephCluster/rook-ceph/rook-ceph#full-ratio", severity: warning, says: ["0.965", set-full-ratio 0.95]}]
  roots: [OSD011]
