about: the only pod of a policy engine is not Ready, and the operator's writes are refused
base: healthy-classic-podnet
add:
  - path: cluster-scoped-resources/admissionregistration.k8s.io/validatingwebhookconfigurations.yaml
    objects:
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: kyverno-resource}, webhooks: [{name: validate.kyverno.svc-fail, failurePolicy: Fail, clientConfig: {service: {name: kyverno-svc, namespace: kyverno}}}]}
  - path: namespaces/kyverno/core/services.yaml
    objects:
      - {apiVersion: v1, kind: Service, metadata: {name: kyverno-svc, namespace: kyverno}, spec: {clusterIP: 10.96.8.8, selector: {app: kyverno}}}
  - path: namespaces/kyverno/core/pods.yaml
    objects:
      - {apiVersion: v1, kind: Pod, metadata: {name: kyverno-5d4-x2, namespace: kyverno, creationTimestamp: "2024-07-01T07:00:00Z", labels: {app: kyverno}}, spec: {nodeName: birch-w1, containers: [{name: kyverno, image: k}]}, status: {phase: Running, conditions: [{type: Ready, status: "False"}], containerStatuses: [{name: kyverno, ready: false, restartCount: 0, image: k, imageID: "", state: {running: {startedAt: "2024-07-09T07:46:00Z"}}}]}}
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: rf.1, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:50:00Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, namespace: rook-ceph, name: fast}, message: 'failed to reconcile CephBlockPool "rook-ceph/fast". failed to update status: Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": no endpoints available for service "kyverno-svc"'}
expect:
  finds: [{code: ACC006, severity: critical, says: ['# if it is gone for good: kubectl delete validatingwebhookconfiguration kyverno-resource', "its Service kyverno/kyverno-svc has no Ready pod", "kyverno-resource -o yaml > "]}]
  below: {OPR004: ACC006}
