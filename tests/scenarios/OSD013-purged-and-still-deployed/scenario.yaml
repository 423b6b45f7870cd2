about: 'An OSD was purged in Ceph, and its Deployment was forgotten: its key is gone, so it crashes.'
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-4-fdmw5hdgr-tq4tq, since: 35m, restarts: 7}
- answer: {to: status, set: {/osdmap/num_osds: 5, /osdmap/num_up_osds: 5, /osdmap/num_in_osds: 5}}
- answer:
    to: osd tree
    set:
      /nodes: [{id: -1, name: default, type: root, type_id: 11, children: [-7, -5, -3]}, {id: -3, name: birch-w1, type: host, type_id: 1, children: [3, 0]}, {id: 0, device_class: ssd, name: osd.0, type: osd, type_id: 0, crush_weight: 0.976593017578125, depth: 2, exists: 1, status: up, reweight: 1, primary_affinity: 1}, {id: 3, device_class: ssd, name: osd.3, type: osd, type_id: 0, crush_weight: 0.976593017578125, depth: 2, exists: 1, status: up, reweight: 1, primary_affinity: 1}, {id: -5, name: birch-w2, type: host, type_id: 1, children: [1]}, {id: 1, device_class: ssd, name: osd.1, type: osd, type_id: 0, crush_weight: 0.976593017578125, depth: 2, exists: 1, status: up, reweight: 1, primary_affinity: 1}, {id: -7, name: birch-w3, type: host, type_id: 1, children: [5, 2]}, {id: 2, device_class: ssd, name: osd.2, type: osd, type_id: 0, crush_weight: 0.976593017578125, depth: 2, exists: 1, status: up, reweight: 1, primary_affinity: 1}, {id: 5, device_class: ssd, name: osd.5, type: osd, type_id: 0, crush_weight: 0.976593017578125, depth: 2, exists: 1, status: up, reweight: 1, primary_affinity: 1}]
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-4-fdmw5hdgr-tq4tq/osd/osd/logs/previous.log: |
    2024-07-09T07:48:02.657+0000 7f5d6729b6c0 -1 monclient(hunting): handle_auth_bad_method server allowed_methods [2] but i only support [2]
    failed to fetch mon config (--no-mon-config to skip)
expect:
  finds:
  - {code: OSD013, says: ['# if it was purged: kubectl -n rook-ceph delete deployment rook-ceph-osd-4']}
  - code: OSD013
    id: OSD013/Deployment/rook-ceph/rook-ceph-osd-4
    severity: warning
    says:
    - osd.4 has a Deployment but is not in the OSD map
  below:
    OSD006: OSD013
    OSD007: OSD013
  roots:
  - OSD013
