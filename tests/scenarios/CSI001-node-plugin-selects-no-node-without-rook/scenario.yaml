about: The node plugin from the chart of ceph-csi selects a label that no node has. A volume is attached to birch-w1.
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
- path: namespaces/storage/apps/daemonsets.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "pve-ceph-csi-cephfs-nodeplugin", "namespace": "storage", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "cephfs-1"}, "spec": {"selector": {"matchLabels": {"app": "pve-ceph-csi-cephfs-nodeplugin"}}, "template": {"metadata": {"labels": {"app": "pve-ceph-csi-cephfs-nodeplugin"}}, "spec": {"containers": [{"name": "csi-cephfsplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=cephfs", "--nodeserver=true", "--drivername=cephfs.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "pve-ceph-csi-cephfs-nodeplugin", "nodeSelector": {"storage": "client"}}}}, "status": {"desiredNumberScheduled": 0, "numberReady": 0}}
- path: namespaces/storage/apps/deployments.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "pve-ceph-csi-cephfs-provisioner", "namespace": "storage", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "cephfs-2"}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "pve-ceph-csi-cephfs-provisioner"}}, "template": {"metadata": {"labels": {"app": "pve-ceph-csi-cephfs-provisioner"}}, "spec": {"containers": [{"name": "csi-cephfsplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=cephfs", "--controllerserver=true", "--drivername=cephfs.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "pve-ceph-csi-cephfs-provisioner"}}}, "status": {"replicas": 1, "readyReplicas": 1}}
- path: namespaces/storage/core/pods.yaml
  objects:
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pve-ceph-csi-cephfs-provisioner-c874n677n5-kb665", "namespace": "storage", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "pve-ceph-csi-cephfs-provisioner"}}, "spec": {"containers": [{"name": "csi-cephfsplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=cephfs", "--controllerserver=true", "--drivername=cephfs.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "pve-ceph-csi-cephfs-provisioner", "nodeName": "birch-w1"}, "status": {"phase": "Running", "podIP": "10.244.1.7", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-cephfsplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}, {"name": "csi-provisioner", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
- path: namespaces/storage/core/configmaps.yaml
  objects:
  - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ceph-csi-config", "namespace": "storage", "creationTimestamp": "2024-07-09T06:12:31Z"}, "data": {"config.json": "[{\"clusterID\": \"b9127830-b0cc-4e34-aa47-9d1a2e9949a8\", \"monitors\": [\"10.0.0.1:6789\", \"10.0.0.2:6789\"]}]"}}
- path: cluster-scoped-resources/storage.k8s.io/csidrivers/cephfs.csi.ceph.com.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": "cephfs.csi.ceph.com", "creationTimestamp": "2024-07-09T06:12:31Z"}}
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/cephfs.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "cephfs", "creationTimestamp": "2024-07-09T06:12:31Z"}, "provisioner": "cephfs.csi.ceph.com", "parameters": {"clusterID": "b9127830-b0cc-4e34-aa47-9d1a2e9949a8", "fsName": "cephfs"}}
- path: cluster-scoped-resources/storage.k8s.io/volumeattachments/csi-1.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "VolumeAttachment", "metadata": {"name": "csi-1", "creationTimestamp": "2024-07-09T06:20:00Z"}, "spec": {"attacher": "cephfs.csi.ceph.com", "nodeName": "birch-w1", "source": {"persistentVolumeName": "pvc-1"}}, "status": {"attached": true}}
expect:
  verdict: critical
  roots: [CSI001]
  finds: [{code: CSI001, says: [no node runs the node plugin, storage=client, nodeplugin.nodeSelector], never: [CSI_PLUGIN_NODE_AFFINITY]}]
