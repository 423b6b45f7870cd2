about: A disk is wiped at 82% use, and a pool has four replicas with the failure domain osd.
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-osd-2-q5chrfdz7-c54r5, container: activate, since: 35m, restarts: 6}
- osd_down: [2]
- answer: {to: osd pool ls detail, set: {/1/size: 4}}
- answer: {to: osd crush rule dump, set: {/1/steps/1/type: osd}}
- answer: {to: status, set: {/pgmap/bytes_used: 8200000000000, /pgmap/bytes_total: 10000000000000}}
- answer: {to: osd df, set: {/nodes/0/utilization: 82, /nodes/1/utilization: 82, /nodes/2/utilization: 82, /nodes/3/utilization: 82, /nodes/4/utilization: 82, /nodes/5/utilization: 82}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-2-q5chrfdz7-c54r5/activate/activate/logs/previous.log: |
    no disk found with OSD ID 2
  rookdoctor/exec/rook-ceph/rook-ceph-osd-5-dx55gg29t6-ltrtg/osd/inspect_disks.stdout: |
    disk sdb 2097152000 none
    disk sdc 2097152000 ceph_bluestore
    end
expect:
  finds: [{code: OSD006, reason: osd-device-wiped, never: [purge-osd]}]
