about: One of three hosts is out of service at 82% use. No other host can take its replicas, so no space is needed.
base: healthy-classic-podnet
happens:
- osd_down: [2, 5]
- answer: {to: status, set: {/pgmap/pgs_by_state/0/state_name: active+undersized}}
- answer: {to: status, set: {/pgmap/bytes_used: 8200000000000, /pgmap/bytes_total: 10000000000000}}
- answer: {to: osd df, set: {/nodes/0/utilization: 82, /nodes/1/utilization: 82, /nodes/2/utilization: 82, /nodes/3/utilization: 82, /nodes/4/utilization: 82, /nodes/5/utilization: 82}}
patch:
- path: cluster-scoped-resources/core/nodes/birch-w3.yaml
  name: birch-w3
  merge:
    spec: {taints: [{key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute}]}
    status: {conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, lastTransitionTime: '2024-07-09T07:36:00Z'}]}
expect:
  finds: [{code: NODE001, says: [purge-osd 2 --force]}]
