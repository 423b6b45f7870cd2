about: "A node was drained eight minutes ago: its two OSDs and its monitor wait for it, Rook set noout on it and budgets on the others."
base: healthy-classic-podnet
happens:
- unschedulable: {pod: rook-ceph-osd-2-*, since: 8m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling."}
- unschedulable: {pod: rook-ceph-osd-5-*, since: 8m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling."}
- unschedulable: {pod: rook-ceph-mon-c-*, since: 8m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 1 node(s) were unschedulable, 2 node(s) didn't match Pod's node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling."}
- osd_down: [2, 5]
- mon_down: [c]
- health:
    warn:
      OSD_FLAGS: ["1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set", host birch-w3 has flags noout]
- answer: {to: osd dump, set: {/crush_node_flags/birch-w3: [noout]}}
patch:
  - path: cluster-scoped-resources/core/nodes/birch-w3.yaml
    name: birch-w3
    merge: {"spec": {"unschedulable": true, "taints": [{"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule", "timeAdded": "2024-07-09T07:44:31Z"}]}, "metadata": {"managedFields": [{"manager": "kubectl-cordon", "operation": "Update", "time": "2024-07-09T07:44:31Z", "fieldsV1": {"f:spec": {"f:unschedulable": {}}}}]}}
  - path: namespaces/rook-ceph/core/configmaps.yaml
    name: rook-ceph-pdbstatemap
    merge: {"data": {"draining-failure-domain": "birch-w3", "set-no-out": "true", "draining-failure-domain-duration": "2024-07-09T07:44:31Z"}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mds-shared-a-*
    merge: {"spec": {"nodeName": "birch-w2"}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-mgr-b-*
    merge: {"spec": {"nodeName": "birch-w1"}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-operator-*
    merge: {"spec": {"nodeName": "birch-w1"}}
  - path: namespaces/rook-ceph/core/pods.yaml
    name: csi-cephfsplugin-provisioner-c874n677n5-sdbsf
    merge: {"spec": {"nodeName": "birch-w1"}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-2-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w3}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-5-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w3}}}}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-*, merge: {spec: {nodeSelector: {kubernetes.io/hostname: birch-w3}}}}
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-crashcollector-birch-w3-*"}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-exporter-birch-w3-*"}
  - {path: namespaces/rook-ceph/core/pods.yaml, name: "rook-ceph-osd-prepare-birch-w3-*"}
  - {path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml, name: "rook-ceph-osd"}
add:
  - path: namespaces/rook-ceph/policy/poddisruptionbudgets.yaml
    objects:
      - {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "rook-ceph-osd-host-birch-w1", "namespace": "rook-ceph", "creationTimestamp": "2024-07-09T07:44:31Z"}, "spec": {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "rook-ceph-osd", "topology-location-host": "birch-w1"}}}, "status": {"currentHealthy": 2, "desiredHealthy": 2, "disruptionsAllowed": 0, "expectedPods": 2, "observedGeneration": 1}}
      - {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "rook-ceph-osd-host-birch-w2", "namespace": "rook-ceph", "creationTimestamp": "2024-07-09T07:44:31Z"}, "spec": {"maxUnavailable": 0, "selector": {"matchLabels": {"app": "rook-ceph-osd", "topology-location-host": "birch-w2"}}}, "status": {"currentHealthy": 2, "desiredHealthy": 2, "disruptionsAllowed": 0, "expectedPods": 2, "observedGeneration": 1}}
expect:
  verdict: warning
  roots: []
  finds:
    - {code: OSD007, severity: info}
    - {code: MON006, severity: info}
    - {code: MON002, severity: info}
    - {code: CEPH004, severity: info}
    - {code: NODE008, severity: info}
