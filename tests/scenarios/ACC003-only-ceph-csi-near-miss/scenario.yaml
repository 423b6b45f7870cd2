about: ceph-csi was installed from its chart, without Rook, for a Ceph that runs elsewhere; all is well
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
- path: namespaces/ceph-csi-rbd/apps/daemonsets.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "ceph-csi-rbd-nodeplugin", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "rbd-1"}, "spec": {"selector": {"matchLabels": {"app": "ceph-csi-rbd-nodeplugin"}}, "template": {"metadata": {"labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin"}}}, "status": {"desiredNumberScheduled": 3, "numberReady": 3}}
- path: namespaces/ceph-csi-rbd/apps/deployments.yaml
  objects:
  - {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "ceph-csi-rbd-provisioner", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "uid": "rbd-2"}, "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "ceph-csi-rbd-provisioner"}}, "template": {"metadata": {"labels": {"app": "ceph-csi-rbd-provisioner"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--controllerserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "ceph-csi-rbd-provisioner"}}}, "status": {"replicas": 1, "readyReplicas": 1}}
- path: namespaces/ceph-csi-rbd/core/pods.yaml
  objects:
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-bkgbk", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w1"}, "status": {"phase": "Running", "podIP": "10.64.12.12", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-bt9gx", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w2"}, "status": {"phase": "Running", "podIP": "10.64.12.13", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-nodeplugin-wqwhk", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-nodeplugin"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--nodeserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "hostNetwork": true, "serviceAccountName": "ceph-csi-rbd-nodeplugin", "nodeName": "birch-w3"}, "status": {"phase": "Running", "podIP": "10.64.12.14", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
  - {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "ceph-csi-rbd-provisioner-c874n677n5-kb665", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z", "labels": {"app": "ceph-csi-rbd-provisioner"}}, "spec": {"containers": [{"name": "csi-rbdplugin", "image": "quay.io/cephcsi/cephcsi:v3.13.0", "args": ["--nodeid=$(NODE_ID)", "--type=rbd", "--controllerserver=true", "--drivername=rbd.csi.ceph.com"], "volumeMounts": [{"name": "ceph-csi-config", "mountPath": "/etc/ceph-csi-config/"}]}, {"name": "csi-provisioner", "image": "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}], "volumes": [{"name": "ceph-csi-config", "configMap": {"name": "ceph-csi-config"}}], "serviceAccountName": "ceph-csi-rbd-provisioner", "nodeName": "birch-w1"}, "status": {"phase": "Running", "podIP": "10.244.1.7", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2024-07-09T06:13:31Z"}], "containerStatuses": [{"name": "csi-rbdplugin", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}, {"name": "csi-provisioner", "ready": true, "restartCount": 0, "state": {"running": {"startedAt": "2024-07-09T06:13:01Z"}}}]}}
- path: namespaces/ceph-csi-rbd/core/configmaps.yaml
  objects:
  - {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ceph-csi-config", "namespace": "ceph-csi-rbd", "creationTimestamp": "2024-07-09T06:12:31Z"}, "data": {"config.json": "[{\"clusterID\": \"b9127830-b0cc-4e34-aa47-9d1a2e9949a8\", \"monitors\": [\"192.0.2.11:6789\", \"192.0.2.12:6789\", \"192.0.2.13:6789\"]}]"}}
- path: cluster-scoped-resources/storage.k8s.io/csidrivers/rbd.csi.ceph.com.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": "rbd.csi.ceph.com", "creationTimestamp": "2024-07-09T06:12:31Z"}}
- path: cluster-scoped-resources/storage.k8s.io/storageclasses/ceph-rbd.yaml
  objects:
  - {"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "ceph-rbd", "creationTimestamp": "2024-07-09T06:12:31Z"}, "provisioner": "rbd.csi.ceph.com", "parameters": {"clusterID": "b9127830-b0cc-4e34-aa47-9d1a2e9949a8", "pool": "kube"}}
patch:
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w1.yaml, name: birch-w1, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w1}]}}}
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w2.yaml, name: birch-w2, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w2}]}}}
- {path: cluster-scoped-resources/storage.k8s.io/csinodes/birch-w3.yaml, name: birch-w3, merge: {spec: {drivers: [{name: rbd.csi.ceph.com, nodeID: birch-w3}]}}}
expect:
  verdict: healthy
  roots: []
  silent: [CSI002, CSI003, CSI005, CSI009, CSI010]
