about: story 2 with a Rook that knows the keys; their default is the same port, so it comes out the same, with another remedy
base: story2-csiaddons-9070-pending
patch:
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-operator
    set: {"/spec/template/spec/containers/0/image": "docker.io/rook/ceph:v1.17.2"}
add:
  - path: namespaces/monitoring/apps/daemonsets.yaml
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: disk-exporter, namespace: monitoring, uid: 6c8b1a52-0f3e-4a6e-9f43-0a4b6f1f7f05}
        spec:
          selector: {matchLabels: {app: disk-exporter}}
          template:
            spec: {hostNetwork: true, containers: [{name: exporter, image: "example.org/disk-exporter:1.4", ports: [{containerPort: 9071}]}]}
expect:
  finds:
    - code: CSI004
      severity: critical
      says: ["ports, 9072 and 9073", '"CSIADDONS_CEPHFS_PROVISIONER_PORT":"9073","CSIADDONS_RBD_PROVISIONER_PORT":"9072"}}']
  roots: [CSI004]
