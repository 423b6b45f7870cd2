about: "The pool .mgr kept in a CephBlockPool is not an rbd pool, and a StorageClass of another Ceph cluster proves nothing here."
base: healthy-classic-podnet
happens:
- health:
    warn:
      POOL_APP_NOT_ENABLED: ["2 pool(s) do not have an application enabled", "application not enabled on pool '.mgr'", "application not enabled on pool 'kube'"]
add:
- path: namespaces/rook-ceph/ceph.rook.io/cephblockpools.yaml
  objects:
  - {apiVersion: ceph.rook.io/v1, kind: CephBlockPool, metadata: {name: builtin-mgr, namespace: rook-ceph, uid: 00000000-0000-4000-8000-00000000aaaa}, spec: {name: .mgr, replicated: {size: 3}}}
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/other-rbd.yaml
  objects:
  - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: other-rbd, uid: 00000000-0000-4000-8000-00000000aaab}, provisioner: other.rbd.csi.ceph.com, parameters: {clusterID: other-ceph, pool: kube}}
expect:
  finds:
  - code: CEPH002
    id: CEPH002/CephCluster/rook-ceph/rook-ceph#.mgr
    says: [uses it as mgr, osd pool application enable .mgr mgr]
  - code: CEPH002
    id: CEPH002/CephCluster/rook-ceph/rook-ceph#kube
    says: [nothing here shows what it is for]
