# After volumes.yaml and `vm start`: two programs on node4, each of which writes to its volume whenever it is probed.
# `db` has kernel RBD and exits on an error. `web` has kernel CephFS, logs the error and is not ready.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: kernel-files}
provisioner: rook-ceph.cephfs.csi.ceph.com
allowVolumeExpansion: true
parameters:
  clusterID: rook-ceph
  fsName: shared
  pool: shared-data
  csi.storage.k8s.io/provisioner-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
  csi.storage.k8s.io/controller-expand-secret-name: rook-csi-cephfs-provisioner
  csi.storage.k8s.io/controller-expand-secret-namespace: rook-ceph
  csi.storage.k8s.io/node-stage-secret-name: rook-csi-cephfs-node
  csi.storage.k8s.io/node-stage-secret-namespace: rook-ceph
---
apiVersion: v1
kind: ConfigMap
metadata: {name: app, namespace: default}
data:
  app.py: |
    import os, socket, sys
    server = socket.create_server(('', 8080))
    while True:
        with server.accept()[0] as client:
            status = b'200 OK'
            try:
                with open('/data/journal', 'ab', 0) as file:
                    file.write(bytes(4096))
                    os.fsync(file)
            except OSError as error:
                print('cannot write /data/journal:', error, flush=True)
                status = b'500 Error'
                if sys.argv[1] == 'db': sys.exit(1)
            try: client.recv(4096), client.send(b'HTTP/1.0 ' + status + b'\r\n\r\n')
            except OSError: pass
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db, namespace: default}
spec: {storageClassName: block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 32Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db, namespace: default}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node4}
      terminationGracePeriodSeconds: 1
      containers:
      - name: db
        image: rooklab/shell
        imagePullPolicy: Never
        command: [python3, -S, /app/app.py, db]
        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 8, timeoutSeconds: 8, failureThreshold: 2}
        volumeMounts: [{name: data, mountPath: /data}, {name: app, mountPath: /app}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: db}}, {name: app, configMap: {name: app}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: web, namespace: default}
spec: {storageClassName: kernel-files, accessModes: [ReadWriteMany], resources: {requests: {storage: 32Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {kubernetes.io/hostname: node4}
      terminationGracePeriodSeconds: 1
      containers:
      - name: web
        image: rooklab/shell
        imagePullPolicy: Never
        command: [python3, -S, /app/app.py, web]
        readinessProbe: {httpGet: {port: 8080}, periodSeconds: 8, timeoutSeconds: 8, failureThreshold: 2}
        volumeMounts: [{name: data, mountPath: /data}, {name: app, mountPath: /app}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: web}}, {name: app, configMap: {name: app}}]
