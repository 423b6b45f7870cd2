about: a NetworkPolicy lets the mgr reach Ceph alone, and its container watch-active needs the API server
base: healthy-classic-podnet
happens:
- crash: {pod: rook-ceph-mgr-a-bkkbjsh6kd-tjxl2, container: watch-active, since: 40m, restarts: 12}
- crash: {pod: rook-ceph-mgr-b-6pl6dvcqrx-xwmc5, container: watch-active, since: 40m, restarts: 12}
add:
  - path: namespaces/rook-ceph/networking.k8s.io/networkpolicies.yaml
    objects:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: hardened-mgr, namespace: rook-ceph, creationTimestamp: "2024-07-09T07:00:00Z"}
        spec:
          podSelector: {matchLabels: {app: rook-ceph-mgr}}
          policyTypes: [Egress]
          egress:
            - ports: [{port: 53, protocol: UDP}, {port: 3300}, {port: 6789}, {port: 6800, endPort: 7568}]
              to: [{podSelector: {}}]
write:
  namespaces/rook-ceph/pods/rook-ceph-mgr-a-bkkbjsh6kd-tjxl2/watch-active/watch-active/logs/previous.log: |
    2024-07-09T07:49:30.101Z 2024-07-09 07:49:30.101113 C | rookcmd: failed to load cluster info: failed to get mon endpoints configmap: Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-mon-endpoints": dial tcp 10.96.0.1:443: i/o timeout
expect:
  finds:
    - {code: CEPH009, reason: egress-policy-blocks-api-server, says: ["NetworkPolicy rook-ceph/hardened-mgr blocks it from reaching the API server (10.96.0.1)", patch networkpolicy hardened-mgr]}
  roots: [CEPH009]
