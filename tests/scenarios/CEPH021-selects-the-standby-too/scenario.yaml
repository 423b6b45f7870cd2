about: a Service for the dashboard leads to both managers
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/services.yaml
    objects:
      - apiVersion: v1
        kind: Service
        metadata: {name: dashboard-outside, namespace: rook-ceph}
        spec: {type: NodePort, selector: {app: rook-ceph-mgr}, ports: [{port: 8443}]}
expect:
  finds:
    - {code: CEPH021, severity: warning, says: ["only intermittently", "the standby"]}
  roots: [CEPH021]
