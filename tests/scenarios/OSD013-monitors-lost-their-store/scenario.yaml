about: The monitors began with an empty store, so Ceph knows none of the OSDs, whose disks are whole.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, restarts: 7}
- answer: {to: status, set: {/osdmap/num_osds: 0, /osdmap/num_up_osds: 0, /osdmap/num_in_osds: 0}}
- answer: {to: osd tree, set: {/nodes: [{id: -1, name: default, type: root, type_id: 11, children: []}]}}
expect:
  finds:
  - code: OSD013
    severity: critical
    says: [the monitors lost their store, leave the OSD disks and Deployments, df -hT /var/lib/rook]
