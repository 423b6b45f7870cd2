# Flux's source and helm controllers in one pod, beside a server for the charts.
apiVersion: v1
kind: Namespace
metadata: {name: flux-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: flux}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: flux-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: flux, namespace: flux-system}
spec:
  selector: {matchLabels: {app: flux}}
  template:
    metadata: {labels: {app: flux}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: charts
        image: rooklab/flux:1
        command: [python3, -m, http.server, --bind, 127.0.0.1, --directory, /charts, "8000"]
      - name: source-controller
        image: rooklab/flux:1
        command: [source-controller, --storage-path=/var/tmp, "--storage-addr=127.0.0.1:9090", "--storage-adv-addr=127.0.0.1:9090", --metrics-addr=0]
      - name: helm-controller
        image: rooklab/flux:1
        command: [helm-controller, --metrics-addr=0, "--health-addr=127.0.0.1:9441"]
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: lab, namespace: rook-ceph}
spec: {url: "http://127.0.0.1:8000", interval: 1h}
