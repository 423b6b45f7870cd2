about: A ConfigMap of Rook stays in deletion, and no log of the garbage collector is to be had; the kinds with a conversion webhook are quoted.
base: healthy-multus-kubeovn
add:
  - path: namespaces/rook-ceph/core/configmaps.yaml
    objects:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: rook-ceph-detect-version, namespace: rook-ceph, creationTimestamp: "2026-02-16T13:00:00Z", deletionTimestamp: "2026-02-16T13:05:00Z", finalizers: [foregroundDeletion]}
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: rook-ceph.r1, namespace: rook-ceph}, type: Warning, reason: ReconcileFailed, count: 30, firstTimestamp: "2026-02-17T12:51:00Z", lastTimestamp: "2026-02-17T13:19:30Z", involvedObject: {apiVersion: ceph.rook.io/v1, kind: CephCluster, namespace: rook-ceph, name: rook-ceph}, message: 'failed to configure local ceph cluster: failed the ceph version check: failed to complete ceph version job: failed to run CmdReporter rook-ceph-detect-version successfully. failed to delete existing results ConfigMap rook-ceph-detect-version. failed to delete ConfigMap rook-ceph-detect-version. gave up waiting after 20 retries every 2ns seconds. <nil>'}
  - path: cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/gadgets.old.example.com.yaml
    objects:
      - apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: gadgets.old.example.com}
        spec: {group: old.example.com, names: {kind: Gadget, plural: gadgets}, scope: Namespaced, versions: [{name: v1, served: true, storage: true}],
          conversion: {strategy: Webhook, webhook: {clientConfig: {service: {namespace: old, name: gadgets}}}}}
expect:
  finds: [{code: OPR008, says: ["(inferred)", "gadgets.old.example.com Service of its conversion webhook old/gadgets"]}]
  roots: [OPR008]
