about: A drain had its last step three days ago.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: rookdoctor-work, namespace: rook-ceph}
        data:
          status.json: '{"does": "drain birch-w1", "startedAt": "2024-07-06T07:00:00Z", "updatedAt": "2024-07-06T07:00:00Z", "step": 6, "steps": 12, "next": "do the work on birch-w1", "paused": {"nodes": ["birch-w1"]}}'
expect:
  finds:
    - {code: OPR019, severity: warning, says: ["seems forgotten: drain birch-w1", "rookdoctor resume"]}
