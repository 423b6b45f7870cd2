about: A drain had its last step minutes ago.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: rookdoctor-work, namespace: rook-ceph}
        data:
          status.json: '{"does": "drain birch-w1", "startedAt": "2024-07-09T07:20:00Z", "updatedAt": "2024-07-09T07:20:00Z", "step": 6, "steps": 12, "next": "do the work on birch-w1", "paused": {"nodes": ["birch-w1"]}}'
expect:
  finds:
    - {code: OPR019, severity: info, says: ["planned work: drain birch-w1 (step 6 of 12"], never: [forgotten]}
