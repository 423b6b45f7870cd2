about: The search for disks waits for a floppy drive that never answers.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/batch/jobs.yaml
  name: rook-ceph-osd-prepare-birch-w2
  merge: {status: {succeeded: null, completionTime: null, conditions: [], active: 1}}
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-prepare-birch-w2-jmns8
  merge:
    status:
      phase: Running
      containerStatuses:
      - {name: provision, ready: true, started: true, restartCount: 0, image: 'quay.io/ceph/ceph:v18.2.2', imageID: '', state: {running: {startedAt: '2024-07-09T06:12:11Z'}}, lastState: {}}
write:
  namespaces/rook-ceph/pods/rook-ceph-osd-prepare-birch-w2-jmns8/provision/provision/logs/current.log: |
    2024-07-09T06:12:12.020Z 2024-07-09 06:12:12.020000 I | cephosd: discovering hardware
    2024-07-09T06:12:12.084Z 2024-07-09 06:12:12.084000 D | exec: Running command: lsblk /dev/fd0 --bytes --nodeps --pairs --paths --output SIZE,ROTA,RO,TYPE,PKNAME
expect:
  finds:
    - {code: OSD002, severity: warning, says: ["/dev/fd0 is not responding", "lsblk /dev/fd0"]}
  roots: [OSD002]
