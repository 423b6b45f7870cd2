about: an exporter of the monitoring holds port 9080 on every worker; the cephfs controller of the csi-operator wants it too
base: healthy-csi-operator
happens:
- unschedulable: {pod: rook-ceph.cephfs.csi.ceph.com-ctrlplugin-9q7bl52d9s-*, since: 1h 3m,
    message: "0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) didn't have free ports for the requested pod ports."}
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph.cephfs.csi.ceph.com-ctrlplugin
    merge: {status: {readyReplicas: null, availableReplicas: null, unavailableReplicas: 2}}
add:
  - path: namespaces/monitoring/apps/daemonsets.yaml
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: disk-exporter, namespace: monitoring, uid: 6c8b1a52-0f3e-4a6e-9f43-0a4b6f1f7f01}
        spec:
          selector: {matchLabels: {app: disk-exporter}}
          template:
            metadata: {labels: {app: disk-exporter}}
            spec:
              hostNetwork: true
              containers: [{name: exporter, image: "example.org/disk-exporter:1.4", ports: [{containerPort: 9080, protocol: TCP}]}]
        status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3}
  - path: namespaces/monitoring/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: disk-exporter-4kzqv, namespace: monitoring, labels: {app: disk-exporter}, creationTimestamp: "2026-06-02T15:01:00Z"}
        spec: {nodeName: node-1, hostNetwork: true, containers: [{name: exporter, image: "example.org/disk-exporter:1.4"}]}
        status: {phase: Running, containerStatuses: [{name: exporter, ready: true, restartCount: 0, state: {running: {startedAt: "2026-06-02T15:01:04Z"}}}]}
      - apiVersion: v1
        kind: Pod
        metadata: {name: disk-exporter-9m2rt, namespace: monitoring, labels: {app: disk-exporter}, creationTimestamp: "2026-06-02T15:01:00Z"}
        spec: {nodeName: node-2, hostNetwork: true, containers: [{name: exporter, image: "example.org/disk-exporter:1.4"}]}
        status: {phase: Running, containerStatuses: [{name: exporter, ready: true, restartCount: 0, state: {running: {startedAt: "2026-06-02T15:01:04Z"}}}]}
expect:
  finds:
    - code: CSI004
      severity: critical
      says: ["DaemonSet monitoring/disk-exporter", "port 9080", "volumes (rook-ceph.cephfs.csi.ceph.com) cannot be created", "has no setting for it"]
  roots: [CSI004]
  silent: [CSI003, CSI005]
  below: {CSI002: CSI004}
