about: A node is marked out of service, and all PGs are active without it.
base: healthy-classic-podnet
happens:
- osd_down: [2, 5]
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+undersized}}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w3.yaml
  name: birch-w3
  merge:
    spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]}
    status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, lastTransitionTime: '2024-07-09T07:36:00Z'}]}
expect:
  finds: [{code: NODE001, says: [kubectl delete node birch-w3, purge-osd 2 --force, purge-osd 5 --force]}]
