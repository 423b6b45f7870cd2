about: the namespace of a policy engine was deleted and its webhook was not; an OSD that was deleted cannot come back
base: healthy-classic-podnet
delete:
  - {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-3-*}
patch:
  - path: namespaces/rook-ceph/apps/replicasets.yaml
    name: rook-ceph-osd-3-gl4446jg5h
    merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0}}
  - path: namespaces/rook-ceph/apps/deployments.yaml
    name: rook-ceph-osd-3
    merge: {status: {replicas: 0, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 1}}
add:
  - path: cluster-scoped-resources/admissionregistration.k8s.io/validatingwebhookconfigurations.yaml
    objects:
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: kyverno-resource-validating-webhook-cfg, uid: 00000000-0000-4000-8000-00000000ac03, resourceVersion: "40281", generation: 3, creationTimestamp: "2024-06-20T09:00:00Z", labels: {webhook.kyverno.io/managed-by: kyverno}}, webhooks: [{name: validate.kyverno.svc-fail, failurePolicy: Fail, sideEffects: NoneOnDryRun, admissionReviewVersions: [v1], clientConfig: {service: {name: kyverno-svc, namespace: kyverno, path: /validate/fail, port: 443}}, rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods], scope: "*"}]}]}
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: another, uid: 00000000-0000-4000-8000-00000000ac04}, webhooks: [{name: v.another.example, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: another, namespace: kube-system}}}]}
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: fc.1, namespace: rook-ceph}, type: Warning, reason: FailedCreate, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:44:00Z", involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, namespace: rook-ceph, name: rook-ceph-osd-3-gl4446jg5h}, message: 'Error creating: Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": service "kyverno-svc" not found'}
expect:
  finds:
    - {code: ACC006, id: ACC006/Webhook/validate.kyverno.svc-fail, severity: critical, says: ["its Service kyverno/kyverno-svc does not exist, nor does the namespace kyverno", "kubectl delete validatingwebhookconfiguration kyverno-resource-validating-webhook-cfg", "back up the webhook configuration"]}
    - {code: NODE013, severity: critical, reason: webhook-dead, says: ["an admission webhook does not respond"]}
  below: {NODE013: ACC006}
