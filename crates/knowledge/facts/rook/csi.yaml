messages:
- id: rook-9070-bind-address-already-use
  says: ':9070: bind: address already in use'
  in: [csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner]
  releases: 'rook >=1.16.5, rook <1.20.0'
  lasts: true
  means: the CSI pods are on the host network, and those on one node all want port 9070 for CSI-Addons unless another one is set
  cure: 'Set CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT in the ConfigMap rook-ceph-operator-config to two other free ports, such as "9071" and "9072".'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_RBD_PROVISIONER_PORT":"9071","CSIADDONS_CEPHFS_PROVISIONER_PORT":"9072"}}'''}
  seen: 'failed to listen on port: listen tcp 192.168.1.11:9070: bind: address already in use'
  source: https://github.com/rook/rook/pull/15433
- id: rook-cannot-create-resource-tokenreviews-api-group
  says: 'cannot create resource "tokenreviews" in API group "authentication.k8s.io"'
  in: [csi-, rook-ceph.]
  releases: 'rook <1.17'
  lasts: true
  means: the sidecar csi-addons checks who calls it, and the roles of this Rook version do not allow it to query the API server
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Upgrade Rook to 1.17 or later together with its common.yaml or chart, or use the csi-addons image that this Rook version ships.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  seen: 'tokenreviews.authentication.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "tokenreviews" in API group "authentication.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/7ccd0cba1
- id: rook-cannot-resource-volumegroupreplication-api-group
  says: 'cannot {verb} resource "volumegroupreplication{kind}" in API group "replication.storage.openshift.io"'
  releases: 'rook <1.17.0'
  lasts: true
  means: the sidecar csi-omap-generator of this CSI image also looks for volume group replications, and the roles of Rook before 1.17 do not allow it
  cure: Upgrade Rook to 1.17 or later with its roles. Until then allow get, list and watch on these resources in the ClusterRole rbd-external-provisioner-runner. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: Or remove ROOK_CSI_CEPH_IMAGE, if it names a newer image than the one for this version. That restarts the node plugins.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'if it names a newer image than that of this version, and no volume is mounted with ceph-fuse or rbd-nbd'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  - {disrupts: 'kubectl patch clusterrole rbd-external-provisioner-runner --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["replication.storage.openshift.io"],"resources":["volumegroupreplicationcontents","volumegroupreplicationclasses"],"verbs":["get","list","watch"]}}]''', if: 'instead', hazard: loosen-security}
  seen: 'volumegroupreplicationcontents.replication.storage.openshift.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot list resource "volumegroupreplicationcontents" in API group "replication.storage.openshift.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/7a934393a
- id: rook-cannot-save-csi-config-due-missing-env
  says: 'cannot save csi config due to missing env var "{variable}"'
  lasts: true
  means: 'the Deployment of the operator lacks the variable {variable}, so the addresses of the monitors do not reach CSI'
  cure: 'Add the variable {variable} to the Deployment of the operator, as operator.yaml of your Rook version defines it. Do not apply the whole file: that resets your settings in rook-ceph-operator-config.'
  seen: 'failed to update csi cluster config: cannot save csi config due to missing env var "POD_NAMESPACE"'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/cluster_config.go
- id: rook-ceph-csi-version-job-returned
  says: 'ceph CSI version job returned {code}'
  lasts: true
  means: 'the image in ROOK_CSI_CEPH_IMAGE starts, but cannot run cephcsi: it is a different image, or one for another CPU architecture'
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Set ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config to a quay.io/cephcsi/cephcsi image that exists for the nodes' CPU architecture. Use the version that your Rook release ships.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:<release>"}}''', if: 'with the version that your Rook release ships, if no volume is mounted with ceph-fuse or rbd-nbd'}
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: invalid csi version: ceph CSI version job returned 1'
  source: https://github.com/rook/rook/blob/v1.14.12/pkg/operator/ceph/csi/spec.go
- id: rook-configmap-rook-ceph-csi-config-not-found
  says: 'configmap "rook-ceph-csi-config" not found'
  means: the ConfigMap rook-ceph-csi-config, which tells the CSI pods where the mons are, was not created yet or was deleted
  cure: Restart the operator; it creates the ConfigMap as soon as it handles a CephCluster. If it does not appear, fix the CephCluster first. The CSI pods then start automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/rook-ceph-operator'}
  seen: 'MountVolume.SetUp failed for volume "ceph-csi-config": configmap "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/spec.go
- id: rook-connecting-failed-rados-ret-110
  says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.connections.requireMsgr2 = true', 'CephConnection/{ns} spec.monitors has :6789']
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: requireMsgr2 is on, so the mons listen only on port 3300, and this Rook version gives the CSI drivers the old port 6789
  cure: Upgrade Rook to 1.18.5 or later. Until then correct the port in spec.monitors of the CephConnection in {ns}. Pending PVCs continue automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephConnection/{ns} spec.monitors']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.5', if: 'on Rook 1.18, without Helm'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/76a7132c5
- id: rook-connecting-failed-rados-ret-110-network-ceph-encrypted
  says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.connections.encryption.enabled = true', 'CephConnection/{ns} spec.monitors has :6789']
  releases: 'rook >=1.18.0, rook <1.18.5'
  means: the Ceph network is encrypted, so the mons listen only on port 3300, and this Rook version gives the CSI drivers the old port 6789
  cure: Upgrade Rook to 1.18.5 or later. Until then correct the port in spec.monitors of the CephConnection in {ns}. Pending PVCs continue automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephConnection/{ns} spec.monitors']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.5', if: 'on Rook 1.18, without Helm'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/76a7132c5
- id: rook-connecting-failed-rados-ret-13
  says: 'connecting failed: rados: ret=-13'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: 'the import script of Rook 1.18.0 to 1.18.2 wrote the key of another user into the Secrets of the CSI drivers when it ran a second time'
  cure: Use import-external-cluster.sh of Rook 1.18.3 or later, and run it again with the same variables. Volumes that are mounted are not affected; pending PVCs then continue automatically.
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/rook/rook/commit/2169a3e78
- id: rook-connecting-failed-rados-ret-22
  says: 'connecting failed: rados: ret=-22'
  if: ['CephCluster spec.external.enable = true']
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: 'the import script of Rook 1.18.0 to 1.18.2 wrote a name instead of the key into a Secret of the CSI drivers when it ran a second time'
  cure: Use import-external-cluster.sh of Rook 1.18.3 or later, and run it again with the same variables. Volumes that are mounted are not affected; pending PVCs then continue automatically.
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'
  source: https://github.com/rook/rook/commit/4ab4cdc0d
- id: rook-create-csi-client-key-get
  says: 'failed to create CSI client "{client}" key: failed get-or-create-key'
  if: ['CephCluster spec.security.cephx.csi.keyType = aes', 'CephCluster spec.security.cephx.allowedCiphers.0 = aes256k', 'CephCluster no spec.security.cephx.allowedCiphers.1']
  lasts: true
  means: the CSI keys are set to type aes, and spec.security.cephx.allowedCiphers of the CephCluster allows only aes256k
  cure: If volumes are mounted, first raise spec.security.cephx.csi.keepPriorKeyCountMax by one, or the rotation that follows deletes their keys. If the kernels of all nodes support aes256k (7.0 and later), set spec.security.cephx.csi.keyType to aes256k. Otherwise write aes and aes256k into allowedCiphers.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"csi":{"keyType":"aes256k"}}}}}''', if: 'if all nodes have kernel 7.0 or later, and keepPriorKeyCountMax keeps the keys of mounted volumes'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type json -p ''[{"op":"add","path":"/spec/security/cephx/allowedCiphers/-","value":"aes"}]''', if: 'otherwise, if keepPriorKeyCountMax keeps the keys of mounted volumes'}
  seen: 'failed to create csi kubernetes secrets: failed to create csi rbd provisioner ceph keyring: failed to create CSI client "client.csi-rbd-provisioner.2" key: failed get-or-create-key client.csi-rbd-provisioner.2: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
- id: rook-csi-cephfs-provisioner-sa-cannot-resource-csinodes
  says: 'csi-cephfs-provisioner-sa" cannot {verb} resource "csinodes"'
  releases: 'rook <1.15.0'
  lasts: true
  means: the provisioner image is newer than this Rook version and looks up nodes, which the roles of this version do not allow for CephFS
  cure: Remove ROOK_CSI_PROVISIONER_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook uses the matching image. Or upgrade Rook to 1.15 or later with its roles. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":null}}'''}
  seen: 'csinodes.storage.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot list resource "csinodes" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/commit/1efe3b6ee
- id: rook-csi-rbd-provisioner-sa-cannot-watch
  says: 'rook-csi-rbd-provisioner-sa" cannot watch resource "nodes"'
  releases: 'rook >=1.10.2, rook <1.10.13'
  lasts: true
  means: common.yaml and the chart of this Rook version have the verb "watch" misspelt with a quotation mark, so the RBD provisioner may not watch nodes
  cure: Correct the verb for nodes in the ClusterRole rbd-external-provisioner-runner to watch, then delete the provisioner pods. Rook 1.10.13 and 1.11.2 fix this.
  run:
  - {disrupts: 'kubectl patch clusterrole rbd-external-provisioner-runner --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["nodes"],"verbs":["watch"]}}]''', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l app=csi-rbdplugin-provisioner'}
  seen: 'failed to watch *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot watch resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/commit/bd857cc5c
- id: rook-csi-rbd-provisioner-sa-cannot-watch-before-1-11-2
  says: 'rook-csi-rbd-provisioner-sa" cannot watch resource "nodes"'
  releases: 'rook >=1.11.0, rook <1.11.2'
  lasts: true
  means: common.yaml and the chart of this Rook version have the verb "watch" misspelt with a quotation mark, so the RBD provisioner may not watch nodes
  cure: Correct the verb for nodes in the ClusterRole rbd-external-provisioner-runner to watch, then delete the provisioner pods. Rook 1.10.13 and 1.11.2 fix this.
  run:
  - {disrupts: 'kubectl patch clusterrole rbd-external-provisioner-runner --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["nodes"],"verbs":["watch"]}}]''', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l app=csi-rbdplugin-provisioner'}
  seen: 'failed to watch *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot watch resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/commit/bd857cc5c
- id: rook-csiaddonsnodes-csiaddons-openshift-forbidden-cannot-set
  says: 'csiaddonsnodes.csiaddons.openshift.io "{name}" is forbidden: cannot set an ownerRef on a resource you can''t delete'
  releases: 'rook <1.16.0'
  lasts: true
  means: this Kubernetes cluster checks owner references strictly, as OpenShift does, and the roles of this Rook version do not let the CSI-Addons sidecar delete its own CSIAddonsNode
  cure: Upgrade Rook to 1.16 or later with its roles. Until then add the verb delete for csiaddonsnodes to the Roles rbd-csi-nodeplugin, rbd-external-provisioner-cfg and cephfs-external-provisioner-cfg. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {operator_ns} patch role rbd-csi-nodeplugin rbd-external-provisioner-cfg cephfs-external-provisioner-cfg --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["csiaddons.openshift.io"],"resources":["csiaddonsnodes"],"verbs":["delete"]}}]''', hazard: loosen-security}
  seen: 'csiaddonsnodes.csiaddons.openshift.io "node-a-rook-ceph-daemonset-csi-rbdplugin" is forbidden: cannot set an ownerRef on a resource you can''t delete: , <nil>'
  source: https://github.com/rook/rook/commit/b34c0b916
- id: rook-csiaddonsnodes-csiaddons-openshift-forbidden-cannot-set-before-1-16
  says: 'csiaddonsnodes.csiaddons.openshift.io "{name}" is forbidden: cannot set blockOwnerDeletion'
  releases: 'rook <1.16.0'
  lasts: true
  means: this Kubernetes cluster checks owner references strictly, as OpenShift does, and the roles of this Rook version do not let the CSI-Addons sidecar tie its CSIAddonsNode to the Deployment or DaemonSet
  cure: Upgrade Rook to 1.16 or later with its roles. Until then add the verb update for deployments/finalizers and daemonsets/finalizers (group apps) to the Roles rbd-csi-nodeplugin, rbd-external-provisioner-cfg and cephfs-external-provisioner-cfg. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'kubectl -n {operator_ns} patch role rbd-csi-nodeplugin rbd-external-provisioner-cfg cephfs-external-provisioner-cfg --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["apps"],"resources":["deployments/finalizers","daemonsets/finalizers"],"verbs":["update"]}}]''', hazard: loosen-security}
  seen: 'csiaddonsnodes.csiaddons.openshift.io "node-a-rook-ceph-daemonset-csi-rbdplugin" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
  source: https://github.com/rook/rook/commit/158891a37
- id: rook-did-not-free-ports-requested-controller-csi-driver
  says: 'didn''t have free ports for the requested pod ports'
  if: ['Object metadata.labels.app has plugin-provisioner']
  releases: 'rook <1.20.0'
  lasts: true
  means: 'this controller pod of the CSI driver is on the host network, and another CSI pod of the node already has its port for CSI-Addons'
  cure: Give the pods different ports with CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT in the ConfigMap rook-ceph-operator-config, which Rook 1.16.5 and later support.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: Or set CSI_ENABLE_CSIADDONS to "false" if nothing needs it. That restarts the node plugins.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_RBD_PROVISIONER_PORT":"9071","CSIADDONS_CEPHFS_PROVISIONER_PORT":"9072"}}''', if: 'from Rook 1.16.5 on, if these ports are free'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'instead, if nothing needs CSI-Addons and no volume is mounted with ceph-fuse or rbd-nbd'}
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/rook/rook/issues/15432
- id: rook-did-not-match-pod-anti-affinity-rules-in-rbd-csi-com-ctrlplugin
  says: 'didn''t match pod anti-affinity rules'
  in: [rook-ceph.rbd.csi.ceph.com-ctrlplugin, rook-ceph.cephfs.csi.ceph.com-ctrlplugin]
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: the CSI controller is being updated, and this Rook version starts the new pod before an old one stops, for which there is no free node
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set CSI_PROVISIONER_REPLICAS: "1" in the ConfigMap rook-ceph-operator-config, so that a node becomes free. Mounted volumes are not affected. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_REPLICAS":"1"}}'''}
  seen: '0/2 nodes are available: 2 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/rook/rook/commit/333082c39
- id: rook-driver-already-exists-prefix-cannot-use
  says: 'driver already exists with prefix "{old}", cannot use prefix "{new}"'
  means: CSI_DRIVER_NAME_PREFIX was changed from {old} to {new}, but volumes and StorageClasses carry the old driver name
  cure: Set CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config back to {old}.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"{old}"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX = {old}']
  seen: 'rbd driver already exists with prefix "rook-ceph", cannot use prefix "storage"'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/spec.go
- id: rook-driver-name-prefix-should-not-end-dot
  says: 'driver name prefix "{prefix}." should not end with a dot'
  means: CSI_DRIVER_NAME_PREFIX ends with a dot, and Rook adds one itself
  cure: Remove the last dot from CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"{prefix}"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX = {prefix}']
  seen: 'driver name prefix "rook-ceph." should not end with a dot'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/csi.go
- id: rook-driver-namespace-exists-cannot-imported-into-current
  says: 'Driver "{name}" in namespace "{...}" exists and cannot be imported into the current release'
  means: the operator created the Driver {name} before Rook 1.20, and the chart ceph-csi-drivers does not adopt what it did not create
  cure: 'Check that no volume is mounted with ceph-fuse or rbd-nbd. Mark the Driver for Helm with the two commands below, then install the chart again. Do not delete it: the pods that mount volumes belong to it. Rook 1.19.5 and later mark it before the upgrade. The chart overwrites its settings, so first copy yours (kubelet directory, tolerations, host network) into the values.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  run:
  - {changes: 'kubectl -n {operator_ns} label drivers.csi.ceph.io {name} app.kubernetes.io/managed-by=Helm --overwrite'}
  - {changes: 'kubectl -n {operator_ns} annotate drivers.csi.ceph.io {name} meta.helm.sh/release-name=ceph-csi-drivers meta.helm.sh/release-namespace={operator_ns} --overwrite'}
  seen: 'Error: INSTALLATION FAILED: Unable to continue with install: Driver "rook-ceph.rbd.csi.ceph.com" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-empty-monitor-list-cluster-id
  says: 'empty monitor list for cluster ID'
  releases: 'rook >=1.11.2, rook <1.11.3'
  overrides: [csi-empty-monitor-list-cluster-id-config]
  means: this Rook version loses the IPv6 addresses of the mons when it writes the settings of the CSI driver for requireMsgr2
  cure: Upgrade Rook to 1.11.3 or later, which rewrites the mon list. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.11.3', if: 'on Rook 1.11, without Helm'}
  seen: 'rpc error: code = InvalidArgument desc = empty monitor list for cluster ID (rook-ceph) in config'
  source: https://github.com/rook/rook/issues/11977
- id: rook-error-getting-secret-namespace-secrets
  says:
  - 'error getting secret {secret} in namespace {where}: secrets'
  - 'failed to find the secret {secret} in the namespace {where} with error: secrets'
  if: ['CephCluster spec.csi.skipUserCreation = true']
  lasts: true
  means: spec.csi.skipUserCreation of the CephCluster is true, so Rook creates no users or Secrets for CSI, and has deleted those that it created before
  cure: Set spec.csi.skipUserCreation to false, and Rook recreates them; it overwrites Secrets and caps of your own that have its names. Or create users of your own, and give their Secrets the former names, which the StorageClass and existing PVs keep.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"skipUserCreation":false}}}''', if: 'unless you create users of your own'}
  seen:
  - 'failed to provision volume with StorageClass "rook-ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  - 'fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: kubernetes.io/csi: failed to find the secret rook-csi-rbd-node in the namespace rook-ceph with error: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/secrets.go
- id: rook-failed-extract-existing-mapping-data-config-map
  says: 'failed to extract existing mapping data from the config map'
  lasts: true
  means: the entry csi-mapping-config-json of the ConfigMap rook-ceph-csi-mapping-config is not valid JSON, and Rook does not continue with CSI until it is
  cure: Save the ConfigMap to a file, and correct the JSON.
  risky:
    interrupts: volumes that were failed over cannot be mounted without their mapping, which Rook restores only for peers that it still reaches
    advice: If nobody knows the right content, write [] there and restart the operator, which adds the mirrored pools again.
  field: 'ConfigMap/rook-ceph-csi-mapping-config data.csi-mapping-config-json'
  run:
  - {reads: 'kubectl -n {operator_ns} get configmap rook-ceph-csi-mapping-config -o yaml > rook-ceph-csi-mapping-config.yaml'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-csi-mapping-config --type merge -p ''{"data":{"csi-mapping-config-json":"[]"}}''', if: 'if nobody knows the right content'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to create pool ID mapping config map: failed to extract existing mapping data from the config map "rook-ceph-csi-mapping-config": failed to unmarshal peer cluster mapping config: unexpected end of JSON input'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/peermap/config.go
- id: rook-failed-list-unauthorized
  says: 'failed to list {kind}: Unauthorized'
  in: [rook-, csi-]
  means: 'the API server no longer accepts the token of this pod, because the keys or certificates of Kubernetes were renewed after it started'
  cure: Restart the operator, then the other pods of Rook and the CSI controllers that are refused, one at a time; they then get a new token. After each mon or OSD wait for full quorum and active+clean PGs.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: If node plugins are refused too, restart them node by node, and drain a node with such mounts first.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart {workload}', if: 'then, for the other pods that are refused, one after the other, but no CSI node plugin with ceph-fuse or rbd-nbd mounts', hazard: stop-io}
  seen: 'W0613 08:01:10.1 reflector.go:539] failed to list *v1.Node: Unauthorized'
  source: https://github.com/rook/rook/issues/2775
- id: rook-failed-parse-csi
  says: 'failed to parse "{...}" for "CSI_{setting}"'
  in: [rook-ceph-operator]
  releases: 'rook <1.20'
  lasts: true
  means: CSI_{setting} in the settings of the operator is not the expected YAML, so the CSI pods start without it
  cure: 'If no volume is mounted with ceph-fuse or rbd-nbd, write CSI_{setting} in the ConfigMap rook-ceph-operator-config as a block: a vertical bar after the key, then the list as it appears in a pod spec. In the chart values give a list, not a string with a bar. A node affinity of the plugins must include every node that mounts volumes.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_{setting}']
  seen: 'W | ceph-csi: failed to parse "|\n - name: lib-modules" for "CSI_RBD_PLUGIN_VOLUME". json: cannot unmarshal string into Go value of type []v1.Volume'
  source: https://github.com/rook/rook/commit/e0ad2f978
- id: rook-failed-parse-csi-cluster-config
  says: 'failed to parse csi cluster config'
  lasts: true
  means: the entry csi-cluster-config-json of the ConfigMap rook-ceph-csi-config is not valid JSON, usually after it was edited by hand
  cure: Save the ConfigMap to a file, and correct the JSON. If nobody knows the right content, write [] there and restart the operator, which adds its clusters again, but no entry that was added by hand. Mounted volumes keep working meanwhile.
  field: 'ConfigMap/rook-ceph-csi-config data.csi-cluster-config-json'
  run:
  - {reads: 'kubectl -n {operator_ns} get configmap rook-ceph-csi-config -o yaml > rook-ceph-csi-config.yaml'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-csi-config --type merge -p ''{"data":{"csi-cluster-config-json":"[]"}}''', if: 'if nobody knows the right content'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to parse current csi cluster config: failed to parse csi cluster config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/cluster_config.go
- id: rook-failed-parse-csi-defaulting
  says: 'failed to parse CSI_{setting}. Defaulting to'
  weak: true
  means: CSI_{setting} in the settings of the operator has a value that Rook cannot read, so the default applies
  cure: Write an integer for it in the ConfigMap rook-ceph-operator-config, and for durations a unit after the number, such as 137s. This can restart the CSI node plugins, so first stop the pods that have ceph-fuse or rbd-nbd mounts.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_{setting}']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_{setting}":"<value>"}}''', if: 'with a whole number, and a unit for times'}
  seen: 'E | ceph-csi: failed to parse CSI_LEADER_ELECTION_LEASE_DURATION. Defaulting to 2m17s. time: missing unit in duration "137"'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/csi.go
- id: rook-failed-parse-name-resource
  says: 'failed to parse "- name{...}resource:'
  releases: 'rook <1.20'
  weak: true
  means: one of the settings CSI_*_RESOURCE of the operator is not valid YAML, so its containers run without requests and limits
  cure: 'If no volume is mounted with ceph-fuse or rbd-nbd, correct its indentation in the ConfigMap rook-ceph-operator-config: a list of entries, each with name and resource, as operator.yaml of your version has it.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PROVISIONER_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PROVISIONER_RESOURCE']
  seen: 'W | ceph-csi: failed to parse "- name : csi-provisioner\n  resource:\n   requests:\n      memory: 128Mi\n    cpu: 100m\n". error converting YAML to JSON: yaml: line 5: did not find expected key'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/util.go
- id: rook-failed-parse-port-value
  says: 'failed to parse port value for "{setting}"'
  releases: 'rook <1.20'
  lasts: true
  means: '{setting} in the settings of the Rook operator is not a port number'
  cure: Correct {setting} in the ConfigMap rook-ceph-operator-config, or remove it for the default. This can restart the CSI node plugins, so first stop the pods that have ceph-fuse or rbd-nbd mounts.
  look: ['ConfigMap/rook-ceph-operator-config data.{setting}']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"{setting}":"<port>"}}''', if: 'with a port up to 65535'}
  seen: 'failed to configure CSI parameters: error getting CSI RBD liveness metrics port.: failed to parse port value for "CSI_RBD_LIVENESS_METRICS_PORT".: strconv.ParseUint: parsing "none": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/util.go
- id: rook-failed-parse-value
  says:
  - 'failed to parse value for ''{setting}'''
  - 'unable to parse value for ''{setting}'
  releases: 'rook <1.20'
  lasts: true
  means: '{setting} in the settings of the operator is neither true nor false, so Rook sets up and updates no CSI driver'
  cure: 'Write "true" or "false", with the quotes, for {setting} in the ConfigMap rook-ceph-operator-config. An empty value is wrong, too. Keep the value that the drivers run with: another one can remove a driver or restart the node plugins.'
  look: ['ConfigMap/rook-ceph-operator-config data.{setting}']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"{setting}":"<choice>"}}''', if: 'with true or false, whichever the drivers run with'}
  seen:
  - 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to configure CSI parameters: failed to parse value for ''CSI_ENABLE_HOST_NETWORK'': strconv.ParseBool: parsing "": invalid syntax'
  - 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to configure CSI parameters: unable to parse value for ''ROOK_CSI_ENABLE_RBD'': strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/csi.go
- id: rook-failed-pull-image-cephcsi-3
  says: 'Failed to pull image "{...}cephcsi/cephcsi:3.{version}"'
  lasts: true
  means: 'the tag lacks its first letter: the images of the CSI driver are called v3.{version}; the examples of Rook 1.15.2 to 1.15.4 have that mistake'
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Write v3.{version} in ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config, or remove that setting, so that Rook chooses the matching image.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:v3.{version}"}}''', if: 'if the image comes from quay.io'}
  seen: 'Failed to pull image "quay.io/cephcsi/cephcsi:3.12.2": rpc error: code = NotFound desc = failed to pull and unpack image'
  source: https://github.com/rook/rook/commit/55441ee40
- id: rook-failed-validate-csi-parameters-missing
  says: 'failed to validate CSI parameters: missing csi'
  lasts: true
  means: 'one of the settings ROOK_CSI_*_IMAGE of the operator is empty, so Rook starts no CSI driver'
  cure: Remove the empty entry from the ConfigMap rook-ceph-operator-config and restart the operator. It then uses the image that matches its version.
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'E | ceph-csi: failed to reconcile failed to configure ceph csi: failed to validate CSI parameters: missing csi registrar image'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/csi.go
- id: rook-flag-provided-but-not-defined
  says: 'flag provided but not defined: -'
  in: [csi-, rook-ceph.]
  weak: true
  means: the CSI image is older than the operator that starts it, and does not support a new option
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Remove custom images (ROOK_CSI_CEPH_IMAGE and related settings) from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook uses the matching version. If the nodes pull only from your own registry, keep the settings and raise their tags to those versions.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'flag provided but not defined: -enable-read-affinity'
  source: https://github.com/red-hat-storage/ocs-operator/pull/1915
- id: rook-flag-provided-but-not-defined-enable-volume
  says: 'flag provided but not defined: -enable-volume-group-snapshots'
  in: [csi-, rook-ceph.]
  means: the CRDs of VolumeGroupSnapshot are still the old v1alpha1, so Rook gives csi-snapshotter a flag that version 8.2 no longer supports
  cure: Set ROOK_CSI_SNAPSHOTTER_IMAGE in ConfigMap rook-ceph-operator-config to registry.k8s.io/sig-storage/csi-snapshotter:v8.1.1, until the CRDs of groupsnapshot.storage.k8s.io are the v1beta1 ones of external-snapshotter 8.2.
  risky:
    loses: deleting these CRDs deletes all group snapshots, so check that none exists
    advice: To change the CRDs, delete the old ones of that group only, and install the new ones.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_SNAPSHOTTER_IMAGE":"registry.k8s.io/sig-storage/csi-snapshotter:v8.1.1"}}'''}
  seen: 'flag provided but not defined: -enable-volume-group-snapshots'
  source: https://github.com/rook/rook/issues/15219
- id: rook-flag-provided-but-not-defined-feature-gate
  says: 'flag provided but not defined: -feature-gate'
  in: [csi-, rook-ceph.]
  releases: 'rook =1.16.0'
  lasts: true
  means: 'Rook 1.16.0 gives the snapshot sidecar a misspelt option as soon as the CRDs of VolumeGroupSnapshot are installed, so the controller pods of the CSI drivers do not start'
  cure: Upgrade Rook to 1.16.1 or later. Mounted volumes keep working meanwhile. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.1', if: 'on Rook 1.16, without Helm'}
  seen: 'flag provided but not defined: -feature-gate'
  source: https://github.com/rook/rook/commit/463d9fb42
- id: rook-get-csiaddonsnode-object-pod-cannot-resource-pods
  says: 'failed to get csiaddonsNode object: failed to get pod{...}cannot get resource "pods"'
  releases: 'rook >=1.16.0, rook <1.18'
  lasts: true
  means: the roles of the CSI drivers are older than this Rook version, whose CSI-Addons sidecar looks up its own pod when it starts
  cure: Apply common.yaml of the running Rook version. With the Helm chart rook-ceph set csi.csiAddons.enabled to true instead, which includes the roles. Put your namespaces into common.yaml first, or Rook loses its permissions.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  - {disrupts: 'helm upgrade rook-ceph rook-release/rook-ceph -n {operator_ns} --version {rook} --reuse-values --set csi.csiAddons.enabled=true', if: 'with Helm', hazard: loosen-security}
  seen: 'Failed to create csiaddonsnode: failed to get csiaddonsNode object: failed to get pod: pods "csi-rbdplugin-provisioner-5d4f7b-x2x9k" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot get resource "pods" in API group "" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/commit/501e0ea0a
- id: rook-multus-csi-pod-networking-applied-but-version
  says: 'multus/csi pod networking is applied but the csi version "{version}" does not support it, need at least "{least}"'
  lasts: true
  means: the CSI image has version {version}, and with Multus or without host network Rook needs at least {least}
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Set ROOK_CSI_CEPH_IMAGE in the ConfigMap rook-ceph-operator-config to version {least} or later, ideally the one that your Rook release ships.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:<release>"}}''', if: 'with {least} or a later version'}
  seen: 'multus/csi pod networking is applied but the csi version "v3.5.1" does not support it, need at least "v3.6.0"'
  source: https://github.com/rook/rook/blob/v1.11.11/pkg/operator/ceph/csi/spec.go
- id: rook-no-matches-kind-version-csi-ceph
  says: 'no matches for kind "{kind}" in version "csi.ceph.io/v1"'
  releases: 'rook >=1.18'
  means: the CRDs of the ceph-csi-operator are missing or older than this Rook version needs
  cure: 'Check that no volume is mounted with ceph-fuse or rbd-nbd. Manifests: apply csi-operator.yaml of the running Rook version. Helm: update the chart rook-ceph with its subchart ceph-csi-operator enabled. Then restart the operator. Keep your namespace, chart version and values.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml | sed -e ''s/namespace: rook-ceph$/namespace: {operator_ns}/'' -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' | kubectl apply --server-side -f -', if: 'without Helm, if no volume is mounted with ceph-fuse or rbd-nbd', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRDs are there'}
  seen: 'failed to create/update cephConnection: failed to get ceph connection CR: no matches for kind "CephConnection" in version "csi.ceph.io/v1"'
  source: https://github.com/rook/rook/issues/16721
- id: rook-operatorconfig-namespace-exists-cannot-imported-into
  says: 'OperatorConfig "{name}" in namespace "{...}" exists and cannot be imported into the current release'
  means: the operator created the OperatorConfig {name} before Rook 1.20, and the chart ceph-csi-drivers does not adopt what it did not create
  cure: Check that no volume is mounted with ceph-fuse or rbd-nbd. Mark the OperatorConfig for Helm with the two commands below, then install the chart again. Rook 1.19.5 and later mark it before the upgrade. The chart overwrites its settings, so first copy yours (kubelet directory, tolerations, host network) into the values.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  run:
  - {changes: 'kubectl -n {operator_ns} label operatorconfigs.csi.ceph.io {name} app.kubernetes.io/managed-by=Helm --overwrite'}
  - {changes: 'kubectl -n {operator_ns} annotate operatorconfigs.csi.ceph.io {name} meta.helm.sh/release-name=ceph-csi-drivers meta.helm.sh/release-namespace={operator_ns} --overwrite'}
  seen: 'Error: INSTALLATION FAILED: Unable to continue with install: OperatorConfig "ceph-csi-operator-config" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Upgrade/rook-upgrade.md
- id: rook-port-value-greater-than-65535
  says: 'port value is greater than 65535 for {setting}.'
  lasts: true
  means: '{setting} in the settings of the Rook operator is not a port number'
  cure: Correct {setting} in the ConfigMap rook-ceph-operator-config, or remove it for the default. This can restart the CSI node plugins, so first stop the pods that have ceph-fuse or rbd-nbd mounts.
  look: ['ConfigMap/rook-ceph-operator-config data.{setting}']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"{setting}":"<port>"}}''', if: 'with a port up to 65535'}
  seen: '90800 port value is greater than 65535 for CSI_RBD_LIVENESS_METRICS_PORT.'
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/util.go
- id: rook-rbd-map-failed-12-cannot-allocate-memory
  says: 'rbd: map failed: (12) Cannot allocate memory'
  if: ['CephCluster spec.security.cephx.csi.keyType = aes256k']
  lasts: true
  means: the CSI keys are of type aes256k, as spec.security.cephx.csi.keyType says, and the kernel of this node cannot use them
  cure: Run the pod on a node with kernel 7.0 or later, or drain this node and upgrade its kernel. Older kernels need CSI keys of type aes.
  risky:
    interrupts: a rotation deletes the old keys beyond keepPriorKeyCountMax, and volumes that are mounted with them lose access, so raise that by one in the same change
    advice: 'To go back to aes, allow it in allowedCiphers, and set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"allowedCiphers":["aes","aes256k"],"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<number>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'with a keyGeneration and a keepPriorKeyCountMax that are each one higher than now'}
  seen: 'rbd: sysfs write failed rbd: map failed: (12) Cannot allocate memory'
  source: https://github.com/ceph/ceph-csi/pull/6487
- id: rook-read-affinity-disabled-ceph-version-v20-2
  says: 'read affinity disabled for Ceph version v20.2.0'
  weak: true
  means: Ceph 20.2.0 can return corrupted data when volumes are read from the nearest OSD, so Rook has switched that off
  cure: Upgrade Ceph to 20.2.5 or later; Rook then switches read affinity on again automatically.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<release>"}}}''', if: 'with 20.2.5 or a later version'}
  seen: 'W | ceph-csi: read affinity disabled for Ceph version v20.2.0'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/csi/ceph_connection.go
- id: rook-resource-requirement-will-not-applied
  says: 'resource requirement for "{setting}" will not be applied'
  weak: true
  means: one of the settings CSI_*_RESOURCE of the operator is not valid YAML, so its containers run without requests and limits
  cure: 'If no volume is mounted with ceph-fuse or rbd-nbd, correct its indentation in the ConfigMap rook-ceph-operator-config: a list of entries, each with name and resource, as operator.yaml of your version has it.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PROVISIONER_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PROVISIONER_RESOURCE']
  seen: 'W | ceph-csi: resource requirement for "CSI_RBD_PROVISIONER_RESOURCE" will not be applied. error converting YAML to JSON: yaml: line 5: did not find expected key'
  source: https://github.com/rook/rook/blob/v1.7.11/pkg/operator/ceph/csi/util.go
- id: rook-run-cmdreporter-rook-ceph-csi-detect-version
  says: 'failed to run CmdReporter rook-ceph-csi-detect-version'
  releases: 'rook <1.16'
  means: the operator could not detect the version of the CSI image, so it created no CSI pods, and it does not try again automatically
  cure: 'Get the Job rook-ceph-csi-detect-version to run. If its image is not pulled, correct ROOK_CSI_CEPH_IMAGE or the access to the registry; if it cannot be scheduled, correct CSI_PROVISIONER_TOLERATIONS or CSI_PROVISIONER_NODE_AFFINITY; if a webhook did not answer, bring that back. Then restart the operator. Keep the CSI version: another image restarts the node plugins, which hangs ceph-fuse and rbd-nbd mounts.'
  look: ['Pods {operator_ns} app=rook-ceph-csi-detect-version']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after the repair'}
  seen: 'E | ceph-csi: invalid csi version. failed to run CmdReporter rook-ceph-csi-detect-version successfully. failed to run job.'
  source: https://github.com/rook/rook/issues/6291
- id: rook-secret-rook-csi-invalid-type-value-kubernetes
  says: 'Secret "rook-csi-{secret}" is invalid: type: Invalid value: "kubernetes.io/rook": field is immutable'
  lasts: true
  means: the Secret rook-csi-{secret} has a type other than kubernetes.io/rook, as it was created by hand or by another tool, and Kubernetes does not allow changing the type
  cure: Save the Secret rook-csi-{secret} to a file. It must be recreated with the type kubernetes.io/rook; leave all other Secrets as they are.
  risky:
    interrupts: no volume that needs this Secret is created or mounted while it is missing, so keep the file
    advice: Delete it and restart the operator, which recreates it. For an external cluster recreate it yourself, with the same content and --type=kubernetes.io/rook.
  look: ['CephCluster spec.external.enable']
  run:
  - {reads: 'kubectl -n {ns} get secret rook-csi-{secret} -o yaml > rook-csi-{secret}.yaml'}
  - {changes: 'kubectl -n {ns} delete secret rook-csi-{secret}', if: 'unless the cluster is external, when the Secret is saved', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  - {changes: 'kubectl replace --force -f rook-csi-{secret}.yaml', if: 'if it is external, with the type kubernetes.io/rook in the file'}
  seen: 'failed to create csi kubernetes secrets: failed to update secret for rook-csi-rbd-provisioner: Secret "rook-csi-rbd-provisioner" is invalid: type: Invalid value: "kubernetes.io/rook": field is immutable'
  source: https://github.com/rook/rook/issues/5732
- id: rook-secrets-csi-cephfs-not-found
  says: 'secrets "csi-cephfs-{kind}" not found'
  lasts: true
  means: 'the StorageClass from the import script of Rook 1.9.6 or 1.9.7 names the Secret csi-cephfs-{kind}, and its real name begins with "rook-"'
  cure: 'Recreate the StorageClass with rook-csi-cephfs-provisioner and rook-csi-cephfs-node as names of its secrets. Existing volumes keep the old names: for them copy each Secret to the name without "rook-".'
  run:
  - {changes: 'kubectl -n {ns} get secret rook-csi-cephfs-{kind} -o json | jq ''.metadata={"name":"csi-cephfs-{kind}"}'' | kubectl -n {ns} create -f -'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected names of the Secrets in the file'}
  seen: 'failed to provision volume with StorageClass "ceph-cephfs": error getting secret csi-cephfs-provisioner in namespace rook-ceph-external: secrets "csi-cephfs-provisioner" not found'
  source: https://github.com/rook/rook/commit/25265bc9c
- id: rook-secrets-csi-rbd-not-found
  says: 'secrets "csi-rbd-{kind}" not found'
  lasts: true
  means: 'the StorageClass from the import script of Rook 1.9.6 or 1.9.7 names the Secret csi-rbd-{kind}, and its real name begins with "rook-"'
  cure: 'Recreate the StorageClass with rook-csi-rbd-provisioner and rook-csi-rbd-node as names of its secrets. Existing volumes keep the old names: for them copy each Secret to the name without "rook-".'
  run:
  - {changes: 'kubectl -n {ns} get secret rook-csi-rbd-{kind} -o json | jq ''.metadata={"name":"csi-rbd-{kind}"}'' | kubectl -n {ns} create -f -'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the corrected names of the Secrets in the file'}
  seen: 'failed to provision volume with StorageClass "ceph-rbd": error getting secret csi-rbd-provisioner in namespace rook-ceph-external: secrets "csi-rbd-provisioner" not found'
  source: https://github.com/rook/rook/commit/25265bc9c
- id: rook-serviceaccount-ctrlplugin-sa-not-found
  says: 'serviceaccount "{account}-ctrlplugin-sa" not found'
  if: ['ServiceAccount/{account}-nodeplugin-sa no metadata.name']
  releases: 'rook >=1.20'
  means: since Rook 1.20 the drivers and their ServiceAccounts come from a chart of their own, ceph-csi-drivers, and it is not installed
  cure: 'Check that no volume is mounted with ceph-fuse or rbd-nbd. Helm: install the chart ceph-csi-drivers in the namespace of the operator, with the values file that Rook ships for it. Manifests: apply csi-operator.yaml of this Rook version. The pods then appear within minutes. Copy your CSI settings (driver names, kubelet directory, tolerations) into the values before you install.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  run:
  - {changes: 'helm repo add ceph-csi-operator https://ceph.github.io/ceph-csi-operator', if: 'with Helm'}
  - {changes: 'helm install ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm, if the chart is not installed, you have no CSI settings of your own, and these driver names are the provisioners of your StorageClasses', hazard: stop-io}
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml | sed -e ''s/namespace: rook-ceph$/namespace: {operator_ns}/'' -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' | kubectl apply --server-side -f -', if: 'without Helm', hazard: stop-io}
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-ctrlplugin-7c9d-" is forbidden: error looking up service account rook-ceph/rbd-ctrlplugin-sa: serviceaccount "rbd-ctrlplugin-sa" not found'
  source: https://github.com/rook/rook/issues/17644
- id: rook-serviceaccount-ctrlplugin-sa-not-found-driver-resources-still
  says: 'serviceaccount "{account}-ctrlplugin-sa" not found'
  if: ['ServiceAccount/rbd-ctrlplugin-sa metadata.name']
  releases: 'rook >=1.20'
  lasts: true
  means: the Driver resources still reference ServiceAccounts of an earlier version ({account}-ctrlplugin-sa), and the chart ceph-csi-drivers has created others
  cure: If no volume is mounted with ceph-fuse or rbd-nbd, set serviceAccountName of controllerPlugin and nodePlugin of each Driver to the names that exist (rbd-ctrlplugin-sa, rbd-nodeplugin-sa and so on), ideally in the values of the chart ceph-csi-drivers. The pods then appear within minutes.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.*.serviceAccountName']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"controllerPlugin":{"serviceAccountName":"rbd-ctrlplugin-sa"},"nodePlugin":{"serviceAccountName":"rbd-nodeplugin-sa"}}}''', if: 'if no volume is mounted with rbd-nbd', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"controllerPlugin":{"serviceAccountName":"cephfs-ctrlplugin-sa"},"nodePlugin":{"serviceAccountName":"cephfs-nodeplugin-sa"}}}''', if: 'if CephFS is in use, and no volume is mounted with ceph-fuse', hazard: stop-io}
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/ceph-csi-rbd-ctrlplugin-sa: serviceaccount "ceph-csi-rbd-ctrlplugin-sa" not found'
  source: https://github.com/adampetrovic/home-ops/issues/2845
- id: rook-serviceaccount-nodeplugin-sa-not-found
  says: 'serviceaccount "{account}-nodeplugin-sa" not found'
  if: ['ServiceAccount/{account}-ctrlplugin-sa no metadata.name']
  releases: 'rook >=1.20'
  means: since Rook 1.20 the drivers and their ServiceAccounts come from a chart of their own, ceph-csi-drivers, and it is not installed
  cure: 'Check that no volume is mounted with ceph-fuse or rbd-nbd. Helm: install the chart ceph-csi-drivers in the namespace of the operator, with the values file that Rook ships for it. Manifests: apply csi-operator.yaml of this Rook version. The pods then appear within minutes. Copy your CSI settings (driver names, kubelet directory, tolerations) into the values before you install.'
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  run:
  - {changes: 'helm repo add ceph-csi-operator https://ceph.github.io/ceph-csi-operator', if: 'with Helm'}
  - {changes: 'helm install ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm, if the chart is not installed, you have no CSI settings of your own, and these driver names are the provisioners of your StorageClasses', hazard: stop-io}
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml | sed -e ''s/namespace: rook-ceph$/namespace: {operator_ns}/'' -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' | kubectl apply --server-side -f -', if: 'without Helm', hazard: stop-io}
  seen: 'Error creating: pods "rook-ceph.cephfs.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/cephfs-nodeplugin-sa: serviceaccount "cephfs-nodeplugin-sa" not found'
  source: https://github.com/rook/rook/issues/18081
- id: rook-serviceaccount-nodeplugin-sa-not-found-driver-resources-still
  says: 'serviceaccount "{account}-nodeplugin-sa" not found'
  if: ['ServiceAccount/rbd-nodeplugin-sa metadata.name']
  releases: 'rook >=1.20'
  lasts: true
  means: the Driver resources still reference ServiceAccounts of an earlier version ({account}-nodeplugin-sa), and the chart ceph-csi-drivers has created others
  cure: If no volume is mounted with ceph-fuse or rbd-nbd, set serviceAccountName of controllerPlugin and nodePlugin of each Driver to the names that exist (rbd-ctrlplugin-sa, rbd-nodeplugin-sa and so on), ideally in the values of the chart ceph-csi-drivers. The pods then appear within minutes.
  risky:
    interrupts: restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, while kernel mounts keep working
    advice: This change restarts the node plugins. If such mounts exist, stop their pods first, and start them again afterwards.
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.*.serviceAccountName']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"controllerPlugin":{"serviceAccountName":"rbd-ctrlplugin-sa"},"nodePlugin":{"serviceAccountName":"rbd-nodeplugin-sa"}}}''', if: 'if no volume is mounted with rbd-nbd', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"controllerPlugin":{"serviceAccountName":"cephfs-ctrlplugin-sa"},"nodePlugin":{"serviceAccountName":"cephfs-nodeplugin-sa"}}}''', if: 'if CephFS is in use, and no volume is mounted with ceph-fuse', hazard: stop-io}
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-nodeplugin-" is forbidden: error looking up service account rook-ceph/ceph-csi-rbd-nodeplugin-sa: serviceaccount "ceph-csi-rbd-nodeplugin-sa" not found'
  source: https://github.com/adampetrovic/home-ops/issues/2845
- id: rook-timeout-out-deleting-network-fence-cr
  says: 'timeout out deleting{...}network fence CR {fence}'
  releases: 'rook <1.19'
  lasts: true
  means: 'the node is back, but the CSI addons have not lifted its network fence, so Ceph still refuses its volumes'
  cure: Read the message in the status of the NetworkFence {fence}, and fix the csi-addons controller or the provisioner pod that it works through. Delete the NetworkFence only when it says Unfenced and Succeeded; otherwise the address stays blocked.
  look: ['Pods csi-addons-system app.kubernetes.io/name=csi-addons']
  run:
  - {changes: 'kubectl delete networkfences.csiaddons.openshift.io {fence}', if: 'only when it says Unfenced and Succeeded', hazard: unfence}
  seen: 'failed to delete rbd network fence for node "worker-2".: timeout out deleting the rbd network fence CR worker-2-rbd-rook-ceph: context deadline exceeded'
  source: https://github.com/rook/rook/blob/v1.18.11/pkg/operator/ceph/cluster/watcher.go
- id: rook-unable-validate-against-any-security-context
  says: 'unable to validate against any security context constraint'
  in: [rook-ceph, csi-]
  lasts: true
  means: OpenShift does not allow these pods, because no SecurityContextConstraints (SCC) of Rook permit host directories, the host network or devices in this namespace
  cure: Apply the SecurityContextConstraints from operator-openshift.yaml of Rook with the right namespaces; the Helm charts include them on OpenShift. The pods then appear automatically. Apply nothing else from that file, and keep the users that an existing SCC lists.
  seen: 'Error creating: pods "csi-cephfsplugin-provisioner-5b6959d889-" is forbidden: unable to validate against any security context constraint: [spec.volumes[1]: Invalid value: "hostPath"]'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/ceph-openshift.md
- id: rook-unable-validate-against-any-security-context-in-csi-rbdplugin-holder
  says: 'unable to validate against any security context constraint'
  in: [csi-rbdplugin-holder, csi-cephfsplugin-holder]
  releases: 'rook >=1.10.0, rook <1.10.1'
  lasts: true
  means: this Rook version runs the holder pods of the CSI driver with the ServiceAccount default, which OpenShift does not let use the host
  cure: Upgrade Rook to 1.10.1 or later. Until then allow the ServiceAccount default of the namespace {operator_ns} to use the SCC rook-ceph-csi, and revoke that afterwards. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {changes: 'oc -n {operator_ns} adm policy add-scc-to-user rook-ceph-csi -z default', if: 'until the upgrade', hazard: loosen-security}
  - {changes: 'oc -n {operator_ns} adm policy remove-scc-from-user rook-ceph-csi -z default', if: 'after the upgrade'}
  seen: 'Error creating: pods "csi-rbdplugin-holder-rook-ceph-" is forbidden: unable to validate against any security context constraint: [provider restricted]'
  source: https://github.com/rook/rook/commit/32943b64e
- id: rook-violates-podsecurity
  says: 'violates PodSecurity "{level}"'
  in: [rook-ceph, csi-]
  lasts: true
  means: the namespace enforces Pod Security level {level}, but Ceph daemons need disks and directories of the node
  cure: Set the label pod-security.kubernetes.io/enforce of the namespace to privileged, at the source that creates the namespace (GitOps, Talos). Pending pods are then created automatically within minutes.
  look: ['Namespace/{ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl label namespace {object_ns} pod-security.kubernetes.io/enforce=privileged --overwrite'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-8446bdcb58-d4gbn" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- id: rook-waiting-csi-config-map-created
  says: 'waiting for CSI config map to be created'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false', 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  releases: 'rook >=1.14.2, rook <1.14.3'
  means: the CSI drivers are switched off, and Rook 1.14.2 then never creates the ConfigMap rook-ceph-csi-config that it waits for
  cure: Upgrade Rook to 1.14.3 or later. Until then switch one CSI driver on with ROOK_CSI_ENABLE_RBD in the ConfigMap rook-ceph-operator-config. Do not switch a driver on if a ceph-csi of your own runs under the same driver name. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.3', if: 'on Rook 1.14, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}''', if: 'until the upgrade, and only if no ceph-csi of your own runs under the same driver names'}
  seen: 'failed to save mons: failed to update csi cluster config: waiting for CSI config map to be created: configmaps "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/pull/14125
- id: rook-waiting-csi-config-map-created-drivers-switched-off
  says: 'waiting for CSI config map to be created'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_DISABLE_DRIVER = true']
  releases: 'rook >=1.14.0, rook <1.14.3'
  lasts: true
  means: the CSI drivers are switched off by ROOK_CSI_DISABLE_DRIVER, and this version then never creates the ConfigMap rook-ceph-csi-config that it waits for before the monitors
  cure: Set ROOK_CSI_DISABLE_DRIVER to "false" in the ConfigMap rook-ceph-operator-config, at least until the cluster is up, or upgrade Rook to 1.14.3 or later. The operator then continues automatically. Do not switch a driver on if a ceph-csi of your own runs under the same driver name. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_DISABLE_DRIVER":"false"}}''', if: 'unless you upgrade, and only if no ceph-csi of your own runs under the same driver names'}
  seen: 'failed to save mons: failed to update csi cluster config: waiting for CSI config map to be created: configmaps "rook-ceph-csi-config" not found'
  source: https://github.com/rook/rook/issues/14123
- id: rook-waiting-csi-volume-attachments-cluster-cleaned-up
  says:
  - 'waiting for csi volume attachments in cluster "{name}" to be cleaned up'
  - 'waiting for volume attachments in cluster "{name}" to be cleaned up'
  means: the CephCluster is being deleted, but PersistentVolumes of this cluster still exist
  cure: Check whether anybody needs the volumes. If the deletion was a mistake, delete nothing, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.
  risky:
    loses: deleted volumes and snapshots cannot be brought back, so back up what is needed first
    advice: Only if nobody needs the data, delete the PVCs that use its StorageClasses, then the PersistentVolumes.
  seen:
  - 'failed to clean up CephCluster "rook-ceph/rook-ceph": failed to check if volumes exist for CephCluster in namespace "rook-ceph": waiting for csi volume attachments in cluster "rook-ceph" to be cleaned up'
  - 'failed to check if volumes exist. waiting for volume attachments in cluster "rook-ceph" to be cleaned up.'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
  - https://github.com/rook/rook/blob/v1.7.11/pkg/operator/ceph/cluster/controller.go
- id: rook-waiting-csi-volume-attachments-cluster-volumes-still-exist
  says: 'waiting for csi volume attachments in cluster "{name}" to be cleaned up'
  if: ['CephCluster spec.cleanupPolicy.confirmation']
  lasts: true
  means: 'volumes of the cluster still exist, and as soon as they are gone, Rook wipes the disks, as spec.cleanupPolicy tells it'
  cure: 'If any data is still wanted, scale the operator to 0 at once and leave the volumes alone: the cluster keeps running without it. Then remove the confirmation from spec.cleanupPolicy, take a backup, and follow "Restoring CRDs After Deletion" of the disaster recovery guide.'
  risky:
    loses: once the last volume is gone, Rook wipes all disks, so back up what is needed first
    advice: Only if nothing is wanted, delete the pods and PVCs that use the volumes; the deletion then continues automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=0'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cleanupPolicy":{"confirmation":""}}}''', if: 'if any data is still wanted'}
  - {destroys: 'kubectl -n {operator_ns} scale deploy/rook-ceph-operator --replicas=1', if: 'only if nothing is wanted, as the deletion then goes on and wipes the disks'}
  seen: 'waiting for csi volume attachments in cluster "rook-ceph" to be cleaned up'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-waiting-snapshot-created-csi-driver
  says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  releases: 'rook >=1.20'
  weak: true
  means: 'the driver runs without its snapshot sidecar: since Rook 1.20 the chart ceph-csi-drivers leaves it out unless snapshotPolicy is set'
  cure: If the snapshot does not become ready within minutes, set drivers.rbd.snapshotPolicy (or drivers.cephfs.snapshotPolicy) in the values of the chart ceph-csi-drivers to volumeSnapshot and upgrade it. Pending snapshots then continue. Keep the chart version and all other values.
  look:
  - 'Driver/{operator_ns}.rbd.csi.ceph.com spec.snapshotPolicy'
  - 'Driver/{operator_ns}.cephfs.csi.ceph.com spec.snapshotPolicy'
  run:
  - {disrupts: 'helm upgrade ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} --version <installed version> --reuse-values --set drivers.<kind>.snapshotPolicy=volumeSnapshot', if: 'with Helm, and rbd or cephfs'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.<kind>.csi.ceph.com --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'without Helm, with rbd or cephfs'}
  seen: 'Normal CreatingSnapshot snapshot-controller Waiting for a snapshot default/rbd-pvc-snapshot to be created by the CSI driver.'
  source: https://github.com/rook/rook/issues/18156
- id: rook-waiting-snapshot-created-csi-driver-rook-ceph-rbd
  says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  if: ['Driver/rook-ceph.rbd.csi.ceph.com no spec.snapshotPolicy', 'Object spec.volumeSnapshotClassName has block']
  lasts: true
  means: 'the Driver rook-ceph.rbd.csi.ceph.com has no snapshotPolicy, so it runs without its snapshot sidecar and no block volume gets a snapshot'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Snapshots that still have no status after a few minutes can be deleted and recreated. Keep the chart version and all other values.'
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.snapshotPolicy']
  run:
  - {disrupts: 'helm upgrade ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} --version <installed version> --reuse-values --set drivers.rbd.snapshotPolicy=volumeSnapshot', if: 'with Helm'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'without Helm'}
  seen: 'Waiting for a snapshot default/volsync-app-src to be created by the CSI driver.'
  source: https://github.com/mchestr/home-cluster/pull/5699
- id: rook-waiting-snapshot-created-csi-driver-rook-ceph-rbd-no-snapshotpolicy
  says: 'Waiting for a snapshot {snapshot} to be created by the CSI driver'
  if: ['Driver/rook-ceph.rbd.csi.ceph.com spec.snapshotPolicy = none', 'Object spec.volumeSnapshotClassName has block']
  lasts: true
  means: 'the Driver rook-ceph.rbd.csi.ceph.com has no snapshotPolicy, so it runs without its snapshot sidecar and no block volume gets a snapshot'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Snapshots that still have no status after a few minutes can be deleted and recreated. Keep the chart version and all other values.'
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.snapshotPolicy']
  run:
  - {disrupts: 'helm upgrade ceph-csi-drivers ceph-csi-operator/ceph-csi-drivers -n {operator_ns} --version <installed version> --reuse-values --set drivers.rbd.snapshotPolicy=volumeSnapshot', if: 'with Helm'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'without Helm'}
  seen: 'Waiting for a snapshot default/volsync-app-src to be created by the CSI driver.'
  source: https://github.com/davealtena/homelab/pull/1621
