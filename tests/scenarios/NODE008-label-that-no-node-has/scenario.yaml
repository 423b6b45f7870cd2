about: A gateway asks for a label that no node has.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: rook-ceph-rgw-objects-b-7d9f6c5b8-x2lkp, namespace: rook-ceph, labels: {app: rook-ceph-rgw}, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec:
          containers: [{name: rgw, image: "quay.io/ceph/ceph:v18.2.2"}]
          affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: role, operator: In, values: [gateway]}]}]}}}
        status: {phase: Pending, conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, lastTransitionTime: "2024-07-09T07:00:00Z", message: "0/4 nodes are available: 4 node(s) didn't match Pod's node affinity/selector."}]}
expect:
  finds:
    - {code: NODE008, says: ['kubectl label node <node> role=gateway', "no node has the label it requires: role in (gateway)"]}
