about: A CSI node plugin crashes, ever since an argument of its DaemonSet was edited.
base: healthy-classic-podnet
happens:
- crash: {pod: csi-cephfsplugin-bkgbk, since: 6m}
patch:
- path: namespaces/rook-ceph/apps/daemonsets.yaml
  name: csi-cephfsplugin
  set: {/metadata/generation: 2, /status/observedGeneration: 2, /metadata/managedFields: [{manager: kubectl-edit, fieldsV1: {"f:spec": {"f:template": {}}}}]}
write:
  namespaces/rook-ceph/apps/controllerrevisions.yaml: |
    {apiVersion: v1, kind: List, items: [
      {apiVersion: apps/v1, kind: ControllerRevision, revision: 1,
        metadata: {name: csi-cephfsplugin-1, namespace: rook-ceph, creationTimestamp: "2024-07-01T00:00:00Z", labels: {app: csi-cephfsplugin}, ownerReferences: [{kind: DaemonSet, name: csi-cephfsplugin}]},
        data: {spec: {template: {spec: {containers: [{name: csi-cephfsplugin, image: cephcsi, args: [--config=a]}]}}}}},
      {apiVersion: apps/v1, kind: ControllerRevision, revision: 2,
        metadata: {name: csi-cephfsplugin-2, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:45:50Z", labels: {app: csi-cephfsplugin}, ownerReferences: [{kind: DaemonSet, name: csi-cephfsplugin}]},
        data: {spec: {template: {spec: {containers: [{name: csi-cephfsplugin, image: cephcsi, args: [--confg=a]}]}}}}},
    ]}
expect:
  finds: [{code: CSI003, says: ["--confg=<redacted>", kubectl-edit]}]
