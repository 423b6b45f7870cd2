about: Ceph knows none of the OSDs, and a prepare job does not start.
base: healthy-classic-podnet
happens:
- wait: {pod: rook-ceph-osd-prepare-birch-w2-jmns8, since: 35m}
- answer: {to: status, set: {/osdmap/num_osds: 0, /osdmap/num_up_osds: 0, /osdmap/num_in_osds: 0}}
- answer: {to: osd tree, set: {/nodes: [{id: -1, name: default, type: root, type_id: 11, children: []}]}}
expect:
  finds:
  - code: OSD013
    severity: critical
    says: [the monitors lost their store, leave the OSD disks and Deployments, df -hT /var/lib/rook]
