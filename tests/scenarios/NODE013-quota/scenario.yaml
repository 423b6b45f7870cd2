about: a quota of the operator's namespace keeps a second controller of CSI from being made
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/apps/replicasets.yaml
    name: csi-rbdplugin-provisioner-ch4gqqtvgl
    merge: {status: {replicas: 1, readyReplicas: 1, availableReplicas: 1}}
add:
  - path: namespaces/rook-ceph/core/events.yaml
    objects:
      - {apiVersion: v1, kind: Event, metadata: {name: fc.1, namespace: rook-ceph}, type: Warning, reason: FailedCreate, count: 7, firstTimestamp: "2024-07-09T07:01:00Z", lastTimestamp: "2024-07-09T07:44:00Z", involvedObject: {apiVersion: apps/v1, kind: ReplicaSet, namespace: rook-ceph, name: csi-rbdplugin-provisioner-ch4gqqtvgl}, message: 'Error creating: pods "csi-rbdplugin-provisioner-ch4gqqtvgl-x7x2l" is forbidden: exceeded quota: storage, requested: requests.memory=1Gi, used: requests.memory=31Gi, limited: requests.memory=32Gi'}
expect:
  finds: [{code: NODE013, id: NODE013/Deployment/rook-ceph/csi-rbdplugin-provisioner, severity: warning, says: ['kubectl -n rook-ceph patch resourcequota storage', "has 1 of 2 pods: ResourceQuota storage of the namespace is exhausted", "the numbers in ResourceQuota storage"]}]
