about: The chart of ceph-csi was applied to another namespace than the one that its roles are in, and no sidecar becomes the leader.
base: healthy-classic-podnet
remove:
- "ceph"
- "namespaces/rook-ceph"
- "namespaces/*/ceph.rook.io"
- "namespaces/*/objectbucket.io"
- "namespaces/apps/apps"
- "namespaces/apps/core"
- "cluster-scoped-resources/apiextensions.k8s.io/customresourcedefinitions/ceph*"
- "cluster-scoped-resources/core/persistentvolumes"
- "cluster-scoped-resources/storage.k8s.io/storageclasses"
- "cluster-scoped-resources/storage.k8s.io/volumeattachments"
- "cluster-scoped-resources/storage.k8s.io/csidrivers"
add:
- path: namespaces/kube-system/apps/daemonsets.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "ceph-csi-rbd-nodeplugin", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "rbd-1"}, "spec": {"selector": {"matchLabels": {"app": "ceph-csi-rbd-nodeplugin"}}, "template": {"metadata": {"labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin"}}}, "status": {"desiredNumberScheduled": 3, "numberReady": 3}}
- path: namespaces/kube-system/apps/deployments.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "ceph-csi-rbd-provisioner", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "rbd-2"}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "ceph-csi-rbd-provisioner"}}, "template": {"metadata": {"labels": {"app": "ceph-csi-rbd-provisioner"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--controllerserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "ceph-csi-rbd-provisioner"}}}, "status": {"replicas": 1, "readyReplicas": 1}}
- path: namespaces/kube-system/core/pods.yaml
  objects:
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-bkgbk", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w1"}, "status": {"phase": "Running", "podIP": "10.64.12.12", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-bt9gx", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w2"}, "status": {"phase": "Running", "podIP": "10.64.12.13", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-wqwhk", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w3"}, "status": {"phase": "Running", "podIP": "10.64.12.14", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-provisioner-c874n677n5-kb665", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-provisioner"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--controllerserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "ceph-csi-rbd-provisioner", "nodeName": "birch-w1"}, "status": {"phase": "Running", "podIP": "10.244.1.7", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}, {"name": "csi-provisioner", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
- path: namespaces/kube-system/core/configmaps.yaml
  objects:
  - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ceph-csi-config", "namespace": "kube-system", "creationTimestamp": "2024-07-09T06:12:31Z"}, "data": {"config.json": "[{\"clusterID\": \"b9127830-b0cc-4e34-aa47-9d1a2e9949a8\", \"monitors\": [\"192.0.2.11:6789\", \"192.0.2.12:6789\", \"192.0.2.13:6789\"]}]"}}
- path: cluster-scoped-resources/storage.k8s.io/csidrivers/rbd.csi.ceph.com.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": "rbd.csi.ceph.com", "creationTimestamp": "2024-07-09T06:12:31Z"}}
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/ceph-rbd.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "ceph-rbd", "creationTimestamp": "2024-07-09T06:12:31Z"}, "provisioner": "rbd.csi.ceph.com", "parameters": {"clusterID": "b9127830-b0cc-4e34-aa47-9d1a2e9949a8", "pool": "kube"}}
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "ledger", "namespace": "apps", "creationTimestamp": "2024-07-09T06:12:31Z"}, "spec": {"accessModes": ["ReadWriteOnce"], "storageClassName": "ceph-rbd", "resources": {"requests": {"storage": "1Gi"}}}, "status": {"phase": "Pending"}}
- path: namespaces/apps/core/events.yaml
  objects:
  - {"apiVersion": "v1", "kind": "Event", "metadata": {"name": "ledger.1", "namespace": "apps", "creationTimestamp": "2024-07-09T06:12:31Z"}, "involvedObject": {"kind": "PersistentVolumeClaim", "namespace": "apps", "name": "ledger"}, "type": "Normal", "reason": "ExternalProvisioning", "message": "Waiting for a volume to be created either by the external provisioner 'rbd.csi.ceph.com' or manually by the system administrator.", "count": 40, "firstTimestamp": "2024-07-09T06:12:31Z", "lastTimestamp": "2024-07-09T07:52:01Z"}
write:
  namespaces/kube-system/pods/ceph-csi-rbd-provisioner-c874n677n5-kb665/csi-provisioner/csi-provisioner/logs/current.log: |
    2024-07-09T07:50:11.123456789Z E0709 07:50:11.123456       1 leaderelection.go:436] error retrieving resource lock kube-system/rbd-csi-ceph-com: leases.coordination.k8s.io "rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:kube-system:ceph-csi-rbd-provisioner" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"
    2024-07-09T07:51:11.123456789Z E0709 07:51:11.123456       1 leaderelection.go:436] error retrieving resource lock kube-system/rbd-csi-ceph-com: leases.coordination.k8s.io "rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:kube-system:ceph-csi-rbd-provisioner" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"
    2024-07-09T07:52:11.123456789Z E0709 07:52:11.123456       1 leaderelection.go:436] error retrieving resource lock kube-system/rbd-csi-ceph-com: leases.coordination.k8s.io "rbd-csi-ceph-com" is forbidden: User "system:serviceaccount:kube-system:ceph-csi-rbd-provisioner" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"
patch:
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml, name: birch-w1, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w1}]}}}
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w2.yaml, name: birch-w2, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w2}]}}}
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w3.yaml, name: birch-w3, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w3}]}}}
expect:
  finds: [{code: CSI010, severity: critical, reason: permission-denied, says: ["cannot get leases.coordination.k8s.io in kube-system"]}]
  roots: [CSI010]
