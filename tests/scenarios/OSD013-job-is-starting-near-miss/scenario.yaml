about: An OSD is in the map without a Deployment, while a prepare job starts.
base: healthy-classic-podnet
happens:
- answer:
    to: osd tree
    set: {/stray: [{id: 6, name: osd.6, type: osd, crush_weight: 0, status: down, reweight: 0}]}
- answer: {to: status, set: {/osdmap/num_osds: 7}}
- wait: {pod: rook-ceph-osd-prepare-birch-w2-jmns8, since: 20s}
expect:
  silent: [OSD013]
