# Volumes in use: a file system, a StorageClass and a PVC for each driver, and a pod that writes to the CephFS volume.
apiVersion: ceph.rook.io/v1
kind: CephFilesystem
metadata: {name: shared, namespace: rook-ceph}
spec:
  metadataPool: {replicated: {size: 3}}
  dataPools: [{name: data, replicated: {size: 3}}]
  metadataServer:
    activeCount: 1
    livenessProbe: {probe: {periodSeconds: 60, timeoutSeconds: 30}}
---
apiVersion: ceph.rook.io/v1
kind: CephFilesystemSubVolumeGroup
metadata: {name: shared-csi, namespace: rook-ceph}
spec: {name: csi, filesystemName: shared}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: block}
provisioner: rook-ceph.rbd.csi.ceph.com
allowVolumeExpansion: true
parameters:
  clusterID: rook-ceph
  pool: replicapool
  imageFeatures: layering
  csi.storage.k8s.io/provisioner-secret-name: rook-csi-rbd-provisioner
  csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
  csi.storage.k8s.io/controller-expand-secret-name: rook-csi-rbd-provisioner
  csi.storage.k8s.io/controller-expand-secret-namespace: rook-ceph
  csi.storage.k8s.io/node-stage-secret-name: rook-csi-rbd-node
  csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: files}
provisioner: rook-ceph.cephfs.csi.ceph.com
allowVolumeExpansion: true
parameters:
  clusterID: rook-ceph
  fsName: shared
  pool: shared-data
  mounter: fuse # the lab's kernel has no Ceph client
  csi.storage.k8s.io/provisioner-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
  csi.storage.k8s.io/controller-expand-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/controller-expand-secret-namespace: rook-ceph
  csi.storage.k8s.io/node-stage-secret-name: rook-csi-cephfs-node
  csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: block, namespace: default}
spec: {storageClassName: block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: files, namespace: default}
spec: {storageClassName: files, accessModes: [ReadWriteMany], resources: {requests: {storage: 100Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: writer, namespace: default}
spec:
  selector: {matchLabels: {app: writer}}
  template:
    metadata: {labels: {app: writer}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: writer
        image: rooklab/shell
        imagePullPolicy: Never
        command: [sh, -c, "while sleep 5; do date >/data/now; done"]
        readinessProbe: {exec: {command: [touch, /data/ready]}, periodSeconds: 15, timeoutSeconds: 10, failureThreshold: 2}
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: files}}]
