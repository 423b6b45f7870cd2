about: A Multus daemon crashes, days after an argument of its DaemonSet was edited.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, since: 6m}
patch:
- path: namespaces/kube-system/apps/daemonsets.yaml
  name: kube-multus-ds
  set: {/metadata/generation: 2, /status/observedGeneration: 2, /metadata/managedFields: [{manager: kubectl-edit, fieldsV1: {"f:spec": {"f:template": {}}}}]}
write:
  namespaces/kube-system/apps/controllerrevisions.yaml: |
    {apiVersion: v1, kind: List, items: [
      {apiVersion: apps/v1, kind: ControllerRevision, revision: 1,
        metadata: {name: kube-multus-ds-1, namespace: kube-system, creationTimestamp: "2026-01-01T00:00:00Z", labels: {app: multus}, ownerReferences: [{kind: DaemonSet, name: kube-multus-ds}]},
        data: {spec: {template: {spec: {containers: [{name: kube-multus, image: multus-cni, args: [--config=a]}]}}}}},
      {apiVersion: apps/v1, kind: ControllerRevision, revision: 2,
        metadata: {name: kube-multus-ds-2, namespace: kube-system, creationTimestamp: "2026-02-10T00:00:00Z", labels: {app: multus}, ownerReferences: [{kind: DaemonSet, name: kube-multus-ds}]},
        data: {spec: {template: {spec: {containers: [{name: kube-multus, image: multus-cni, args: [--confg=a]}]}}}}},
    ]}
expect:
  finds: [{code: NET003, never: ["--confg=a"]}]
