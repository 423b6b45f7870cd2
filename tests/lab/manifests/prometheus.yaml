# Prometheus, behind the Service that its operator would create.
apiVersion: v1
kind: Namespace
metadata: {name: monitoring}
---
apiVersion: v1
kind: Service
metadata: {name: prometheus-operated, namespace: monitoring, labels: {operated-prometheus: "true"}}
spec: {clusterIP: None, selector: {app: prometheus}, ports: [{name: web, port: 9090}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus, namespace: monitoring}
spec:
  selector: {matchLabels: {app: prometheus}}
  template:
    metadata: {labels: {app: prometheus}}
    spec:
      containers:
      - name: prometheus
        image: rooklab/prometheus:1
        command: [prometheus, --config.file=/prometheus.yaml, --storage.tsdb.path=/var/tmp/data]
