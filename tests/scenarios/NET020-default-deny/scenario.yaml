about: A policy that denies every ingress was applied to the namespace; the operator was restarted since and reaches
  no monitor.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    status:
      state: Error
      ceph:
        health: HEALTH_ERR
        details:
          error:
            severity: Urgent
            message: 'failed to get status. . timed out: exit status 1'
add:
- path: namespaces/rook-ceph/networking.k8s.io/networkpolicies.yaml
  objects:
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: default-deny
      namespace: rook-ceph
    spec:
      podSelector: {}
      policyTypes:
      - Ingress
expect:
  finds:
  - code: NET020
    id: NET020/NetworkPolicy/rook-ceph/default-deny
    severity: critical
    says:
    - default-deny isolates the operator from the monitors
    - selects every pod, the monitors among them; it has no rule
    - kubectl -n rook-ceph edit networkpolicy default-deny
  roots:
  - NET020
  below:
    OPR003: NET020
