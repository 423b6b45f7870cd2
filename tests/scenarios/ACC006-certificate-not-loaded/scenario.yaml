about: The certificate of a webhook was renewed, and the operator that serves it still shows the old one.
base: healthy-classic-podnet
add:
  - path: namespaces/rook-ceph/core/services.yaml
    objects:
      - {apiVersion: v1, kind: Service, metadata: {name: rook-ceph-admission-controller, namespace: rook-ceph}, spec: {selector: {app: rook-ceph-operator}, ports: [{port: 443}]}}
  - path: cluster-scoped-resources/admissionregistration.k8s.io/validatingwebhookconfigurations.yaml
    objects:
      - {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: rook-ceph-webhook, uid: 00000000-0000-4000-8000-00000000ac05}, webhooks: [{name: cephcluster-wh.rook.io, failurePolicy: Fail, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: rook-ceph-admission-controller, namespace: rook-ceph}}}]}
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: wh.1, namespace: rook-ceph}, type: Warning, reason: ReconciliationFailed, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:50:00Z", involvedObject: {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, namespace: rook-ceph, name: cluster}, message: 'failed calling webhook "cephcluster-wh.rook.io": failed to call webhook: Post "https://rook-ceph-admission-controller.rook-ceph.svc:443/validate?timeout=5s": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2024-07-09T07:50:00Z is after 2024-07-07T05:42:31Z'}
expect:
  finds:
    - {code: ACC006, id: ACC006/Webhook/cephcluster-wh.rook.io, severity: critical, says: ["has expired", "restart pod rook-ceph-operator", "kubectl -n rook-ceph delete pod rook-ceph-operator"]}
  roots: [ACC006]
