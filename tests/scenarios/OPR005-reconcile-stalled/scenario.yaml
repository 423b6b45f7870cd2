about: the operator stands at the OSDs for three hours, and its log has only retries
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
    name: rook-ceph
    merge:
      status:
        phase: Progressing
        state: Creating
        message: Configuring Ceph OSDs
        conditions:
          - {type: Ready, status: "True", reason: ClusterCreated, message: Cluster created successfully, lastHeartbeatTime: "2024-07-09T04:50:00Z", lastTransitionTime: "2024-06-18T07:52:31Z"}
          - {type: Progressing, status: "True", reason: ClusterProgressing, message: Configuring Ceph OSDs, lastHeartbeatTime: "2024-07-09T04:52:31Z", lastTransitionTime: "2024-07-09T04:52:31Z"}
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T04:52:31.100000000Z 2024-07-09 04:52:31.100000 I | op-osd: start running osds in namespace "rook-ceph"
    2024-07-09T04:52:33.100000000Z 2024-07-09 04:52:33.100000 I | op-osd: started OSD provisioning job for node "birch-w1"
    2024-07-09T07:51:33.100000000Z 2024-07-09 07:51:33.100000 I | op-osd: waiting for the lock of another instance
expect:
  finds:
    - code: OPR005
      severity: warning
      says: ["stuck at \"Configuring Ceph OSDs\" for 3 h", "rollout restart deployment rook-ceph-operator", "not while quorum is lost"]
