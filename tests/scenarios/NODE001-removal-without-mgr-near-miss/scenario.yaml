about: A node is marked out of service, and the PG states are old, because no mgr is active.
base: healthy-classic-podnet
happens:
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+undersized, /mgrmap/available: false}}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w3.yaml
  name: birch-w3
  merge:
    spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]}
    status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, lastTransitionTime: '2024-07-09T07:36:00Z'}]}
remove:
- ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_df_--format_json-pretty
expect:
  finds: [{code: NODE001, never: [purge-osd, delete node]}]
