about: The claim waits for its first consumer by design; the prepare pod is held by taints, not by the claim.
base: healthy-classic-podnet
patch:
- path: namespaces/rook-ceph/ceph.rook.io/cephclusters.yaml
  name: rook-ceph
  merge:
    spec:
      storage:
        storageClassDeviceSets:
        - name: set1
          count: 1
          portable: false
          volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              storageClassName: local-block
add:
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/local-block.yaml
  objects:
  - apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: local-block
      uid: 7c0a6f6e-3f0e-4f43-9a3c-2a1d4b0e7711
    provisioner: kubernetes.io/no-provisioner
    reclaimPolicy: Delete
    volumeBindingMode: WaitForFirstConsumer
- path: namespaces/rook-ceph/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: set1-data-0x7k2q
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T07:20:00Z'
      labels:
        ceph.rook.io/DeviceSet: set1
        ceph.rook.io/DeviceSetPVCId: set1-data-0
        ceph.rook.io/setIndex: '0'
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 100Gi
      storageClassName: local-block
      volumeMode: Block
    status:
      phase: Pending
- path: namespaces/rook-ceph/core/pods.yaml
  objects:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: rook-ceph-osd-prepare-set1-data-0x7k2q-b7kqz
      namespace: rook-ceph
      creationTimestamp: '2024-07-09T07:20:10Z'
      labels:
        app: rook-ceph-osd-prepare
        rook_cluster: rook-ceph
        ceph.rook.io/pvc: set1-data-0x7k2q
    spec:
      containers:
      - name: provision
        image: quay.io/ceph/ceph:v18.2.2
      volumes:
      - name: set1-data-0x7k2q
        persistentVolumeClaim:
          claimName: set1-data-0x7k2q
    status:
      phase: Pending
      conditions:
      - type: PodScheduled
        status: 'False'
        reason: Unschedulable
        lastTransitionTime: '2024-07-09T07:20:10Z'
        message: '0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) had untolerated taint {dedicated: db}. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.'
expect:
  silent:
  - OSD012
  finds:
  - code: NODE008
    reason: kubernetes-placement-untolerated-taint
