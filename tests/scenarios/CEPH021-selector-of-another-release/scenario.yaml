about: a Service for the dashboard selects the mgr by a label that its pods do not have
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/services.yaml
    objects:
      - apiVersion: v1
        kind: Service
        metadata: {name: dashboard-outside, namespace: rook-ceph}
        spec: {type: NodePort, selector: {app: rook-ceph-mgr, ceph_daemon_id: active}, ports: [{port: 8443}]}
expect:
  finds:
    - {code: CEPH021, severity: warning, says: ["Service dashboard-outside matches no pod", "ceph_daemon_id=active", '"mgr_role":"active"']}
  roots: [CEPH021]
