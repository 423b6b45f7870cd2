about: Calico's agent crashes on a node that stays Ready; a monitor that was restarted there gets no network
base: healthy-classic-podnet
patch:
  - path: namespaces/kube-system/apps/daemonsets.yaml
    name: calico-node
    merge: {status: {numberReady: 3, numberAvailable: 3}}
  - path: namespaces/kube-system/core/pods.yaml
    name: calico-node-pnngr
    set:
      /status/containerStatuses/0: {name: calico-node, ready: false, started: false, restartCount: 11, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1, reason: Error, finishedAt: '2024-07-09T07:50:00Z'}}}
      /status/conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, message: 'containers with unready status: [calico-node]', lastTransitionTime: '2024-07-09T07:20:00Z'}]
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mon-b-*
    merge:
      metadata: {creationTimestamp: '2024-07-09T07:30:00Z'}
      status: {phase: Pending, podIP: null}
    set:
      /status/initContainerStatuses: []
      /status/containerStatuses: [{name: mon, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}, {name: log-collector, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]
      /status/conditions: [{type: PodScheduled, status: 'True'}, {type: Ready, status: 'False', lastTransitionTime: '2024-07-09T07:30:00Z'}]
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_health_detail_--format_json-pretty: |
    {"status": "HEALTH_WARN", "checks": {"MON_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1/3 mons down, quorum a,c", "count": 1}, "detail": [{"message": "mon.b (rank 1) addr [v2:10.96.26.68:3300/0,v1:10.96.26.68:6789/0] is down (out of quorum)"}], "muted": false}}, "mutes": []}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_status_--format_json-pretty: |
    {"fsid": "ceb5ecd1-bede-4852-9d37-f36073941f6e", "health": {"status": "HEALTH_WARN", "checks": {"MON_DOWN": {"severity": "HEALTH_WARN", "summary": {"message": "1/3 mons down, quorum a,c", "count": 1}, "muted": false}}, "mutes": []}, "quorum": [0, 2], "quorum_names": ["a", "c"], "monmap": {"epoch": 8, "num_mons": 3}, "osdmap": {"epoch": 400, "num_osds": 6, "num_up_osds": 6, "num_in_osds": 6}, "pgmap": {"pgs_by_state": [{"state_name": "active+clean", "count": 145}], "num_pgs": 145, "num_pools": 12}, "mgrmap": {"available": true, "num_standbys": 1}, "fsmap": {"id": 1, "up": 1, "in": 1, "max": 1, "by_rank": [{"filesystem_id": 1, "rank": 0, "name": "shared-a", "status": "up:active", "gid": 159407}], "up:standby": 1}}
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_quorum_status_--format_json-pretty: |
    {"quorum": [0, 2], "quorum_names": ["a", "c"], "quorum_leader_name": "a", "monmap": {"epoch": 8, "mons": [{"rank": 0, "name": "a"}, {"rank": 1, "name": "b"}, {"rank": 2, "name": "c"}]}}
expect:
  finds: [{code: NODE007, severity: warning, says: ['rollout undo daemonset calico-node', calico-node on node birch-w2]}, {code: MON004}]
  roots: [NODE007]
  silent: [MON001, NODE001]
  below: {MON004: NODE007, MON002: NODE007}
