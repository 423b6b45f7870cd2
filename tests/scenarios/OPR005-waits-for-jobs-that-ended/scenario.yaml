about: 'The operator missed the end of the prepare jobs and says every minute that it waits: the same line is no progress.'
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      phase: Progressing
      state: Creating
      message: Processing OSD 5 on node "birch-w3"
      conditions:
      - type: Ready
        status: 'True'
        reason: ClusterCreated
        message: Cluster created successfully
        lastHeartbeatTime: '2024-07-09T07:51:55Z'
        lastTransitionTime: '2024-06-18T07:52:31Z'
      - type: Progressing
        status: 'True'
        reason: ClusterProgressing
        message: Processing OSD 5 on node "birch-w3"
        lastHeartbeatTime: '2024-07-09T04:52:31Z'
        lastTransitionTime: '2024-07-09T04:52:31Z'
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T05:00:22.000000000Z 2024-07-09 05:00:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:02:22.000000000Z 2024-07-09 05:02:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:04:22.000000000Z 2024-07-09 05:04:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:06:22.000000000Z 2024-07-09 05:06:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:08:22.000000000Z 2024-07-09 05:08:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:10:22.000000000Z 2024-07-09 05:10:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:12:22.000000000Z 2024-07-09 05:12:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:14:22.000000000Z 2024-07-09 05:14:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:16:22.000000000Z 2024-07-09 05:16:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:18:22.000000000Z 2024-07-09 05:18:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:20:22.000000000Z 2024-07-09 05:20:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:22:22.000000000Z 2024-07-09 05:22:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:24:22.000000000Z 2024-07-09 05:24:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:26:22.000000000Z 2024-07-09 05:26:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:28:22.000000000Z 2024-07-09 05:28:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:30:22.000000000Z 2024-07-09 05:30:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:32:22.000000000Z 2024-07-09 05:32:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:34:22.000000000Z 2024-07-09 05:34:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:36:22.000000000Z 2024-07-09 05:36:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:38:22.000000000Z 2024-07-09 05:38:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:40:22.000000000Z 2024-07-09 05:40:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:42:22.000000000Z 2024-07-09 05:42:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:44:22.000000000Z 2024-07-09 05:44:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:46:22.000000000Z 2024-07-09 05:46:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:48:22.000000000Z 2024-07-09 05:48:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:50:22.000000000Z 2024-07-09 05:50:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:52:22.000000000Z 2024-07-09 05:52:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:54:22.000000000Z 2024-07-09 05:54:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:56:22.000000000Z 2024-07-09 05:56:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T05:58:22.000000000Z 2024-07-09 05:58:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:00:22.000000000Z 2024-07-09 06:00:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:02:22.000000000Z 2024-07-09 06:02:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:04:22.000000000Z 2024-07-09 06:04:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:06:22.000000000Z 2024-07-09 06:06:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:08:22.000000000Z 2024-07-09 06:08:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:10:22.000000000Z 2024-07-09 06:10:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:12:22.000000000Z 2024-07-09 06:12:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:14:22.000000000Z 2024-07-09 06:14:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:16:22.000000000Z 2024-07-09 06:16:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:18:22.000000000Z 2024-07-09 06:18:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:20:22.000000000Z 2024-07-09 06:20:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:22:22.000000000Z 2024-07-09 06:22:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:24:22.000000000Z 2024-07-09 06:24:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:26:22.000000000Z 2024-07-09 06:26:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:28:22.000000000Z 2024-07-09 06:28:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:30:22.000000000Z 2024-07-09 06:30:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:32:22.000000000Z 2024-07-09 06:32:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:34:22.000000000Z 2024-07-09 06:34:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:36:22.000000000Z 2024-07-09 06:36:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:38:22.000000000Z 2024-07-09 06:38:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:40:22.000000000Z 2024-07-09 06:40:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:42:22.000000000Z 2024-07-09 06:42:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:44:22.000000000Z 2024-07-09 06:44:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:46:22.000000000Z 2024-07-09 06:46:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:48:22.000000000Z 2024-07-09 06:48:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:50:22.000000000Z 2024-07-09 06:50:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:52:22.000000000Z 2024-07-09 06:52:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:54:22.000000000Z 2024-07-09 06:54:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:56:22.000000000Z 2024-07-09 06:56:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T06:58:22.000000000Z 2024-07-09 06:58:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:00:22.000000000Z 2024-07-09 07:00:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:02:22.000000000Z 2024-07-09 07:02:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:04:22.000000000Z 2024-07-09 07:04:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:06:22.000000000Z 2024-07-09 07:06:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:08:22.000000000Z 2024-07-09 07:08:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:10:22.000000000Z 2024-07-09 07:10:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:12:22.000000000Z 2024-07-09 07:12:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:14:22.000000000Z 2024-07-09 07:14:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:16:22.000000000Z 2024-07-09 07:16:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:18:22.000000000Z 2024-07-09 07:18:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:20:22.000000000Z 2024-07-09 07:20:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:22:22.000000000Z 2024-07-09 07:22:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:24:22.000000000Z 2024-07-09 07:24:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:26:22.000000000Z 2024-07-09 07:26:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:28:22.000000000Z 2024-07-09 07:28:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:30:22.000000000Z 2024-07-09 07:30:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:32:22.000000000Z 2024-07-09 07:32:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:34:22.000000000Z 2024-07-09 07:34:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:36:22.000000000Z 2024-07-09 07:36:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:38:22.000000000Z 2024-07-09 07:38:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:40:22.000000000Z 2024-07-09 07:40:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:42:22.000000000Z 2024-07-09 07:42:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:44:22.000000000Z 2024-07-09 07:44:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:46:22.000000000Z 2024-07-09 07:46:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:48:22.000000000Z 2024-07-09 07:48:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
    2024-07-09T07:50:22.000000000Z 2024-07-09 07:50:22.000000 I | op-osd: waiting... 1 of 3 OSD prepare jobs have finished processing and 6 of 6 OSDs have been updated
expect:
  finds:
  - code: OPR005
    severity: warning
    says:
    - prepare jobs that have all finished
    - restart the operator
