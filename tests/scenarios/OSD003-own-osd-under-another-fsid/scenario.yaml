about: the Secret of Rook has another fsid than Ceph, so a disk with an OSD of this very cluster counts as a stranger's
base: healthy-classic-podnet
happens:
- answer:
    to: osd tree
    set: {/stray: [{id: 6, name: osd.6, type: osd, crush_weight: 0, status: down, reweight: 0}]}
- answer:
    to: status
    set: {/osdmap/num_osds: 7}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w1-6bp9w/provision/provision/logs/current.log: |
    2024-07-09 07:50:31.120913 I | cephosd: skipping device "sdb", detected an existing OSD. UUID=efcedd91-5893-44bc-abe7-baa07aa5ab23
    2024-07-09 07:50:31.220913 I | cephosd: skipping device "sdd", detected an existing OSD. UUID=5b0fb2ec-0d2b-4f0e-9d0a-1f7a5b0c3d11
    2024-07-09 07:50:32.120913 I | cephosd: skipping osd.6: "5b0fb2ec-0d2b-4f0e-9d0a-1f7a5b0c3d11" belonging to a different ceph cluster "ceb5ecd1-bede-4852-9d37-f36073941f6e"
    2024-07-09 07:50:32.220913 I | cephosd: devices = [{{ID:0 Cluster:ceph UUID:efcedd91-5893-44bc-abe7-baa07aa5ab23 DevicePartUUID: BlockPath:/dev/sdb}}]
expect:
  finds:
  - {code: OSD003, severity: warning, says: ["treats this cluster's own OSDs as another cluster", So osd.6 gets no Deployment, leave the disks as they are, patch secret rook-ceph-mon]}
  silent: [OSD013]
  roots: [OSD003]
