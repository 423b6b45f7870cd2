about: A ConfigMap of Rook stays in deletion, since the garbage collector waits for a kind whose conversion webhook is gone.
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
write:
  namespaces/kube-system/pods/kube-controller-manager-elm-m1/kube-controller-manager/kube-controller-manager/logs/current.log: |
    2026-02-17T13:10:00Z E0217 13:10:00.1 1 reflector.go:147] Failed to watch *v1.PartialObjectMetadata: failed to list *v1.PartialObjectMetadata: conversion webhook for old.example.com/v1alpha1, Kind=Gadget failed: Post "https://gadgets.old.svc:443/convert?timeout=30s": service "gadgets" not found
    2026-02-17T13:12:00Z E0217 13:12:00.1 1 garbagecollector.go:244] timed out waiting for dependency graph builder sync during GC sync (attempt 4964)
expect:
  finds:
    - code: OPR008
      id: "OPR008/ConfigMap/rook-ceph/rook-ceph-detect-version"
      severity: warning
      says: ["removes its finalizer foregroundDeletion", "conversion webhook old/gadgets is not responding", "The next step can lose data: deleting a CustomResourceDefinition", '"strategy":"None"', "timed out waiting for dependency graph builder sync"]
  roots: [OPR008]
  below: {OPR004: OPR008}
