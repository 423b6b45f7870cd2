faults:
- id: csi-cephfs-attach-setting-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_ATTACH_REQUIRED = false', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.cephfs.csi.ceph.com spec.attachRequired']
  explains: [CSI012]
  means: CephFS volumes are still attached to nodes although CSI_CEPHFS_ATTACH_REQUIRED is false, as Rook does not pass this setting to the CSI operator
  cure: Upgrade Rook to 1.20, and set spec.attachRequired of the Driver for CephFS to false. Rook 1.19 and earlier revert such a change to the Driver. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-rbd-fs-group-policy-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_FSGROUPPOLICY != File', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.rbd.csi.ceph.com spec.fsGroupPolicy = File']
  explains: [CSI021]
  means: the kubelet still changes the owner of all files in RBD volumes although CSI_RBD_FSGROUPPOLICY says otherwise, as Rook always passes File to the CSI operator
  cure: Upgrade Rook to 1.20, and set spec.fsGroupPolicy of the Driver for RBD. Until then set fsGroupChangePolicy to OnRootMismatch in the pods that start slowly. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'until the upgrade, for each workload that starts slowly'}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-cephfs-fs-group-policy-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_FSGROUPPOLICY != File', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.cephfs.csi.ceph.com spec.fsGroupPolicy = File']
  explains: [CSI021]
  means: the kubelet still changes the owner of all files in CephFS volumes although CSI_CEPHFS_FSGROUPPOLICY says otherwise, as Rook always passes File to the CSI operator
  cure: Upgrade Rook to 1.20, and set spec.fsGroupPolicy of the Driver for CephFS. Until then set fsGroupChangePolicy to OnRootMismatch in the pods that start slowly. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'until the upgrade, for each workload that starts slowly'}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-cross-namespace-source-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CROSS_NAMESPACE_VOLUME_DATA_SOURCE = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name']
  explains: [CSI010]
  means: PVCs cannot be created from sources in other namespaces although CSI_ENABLE_CROSS_NAMESPACE_VOLUME_DATA_SOURCE is true, as Rook does not pass this setting to the CSI operator
  cure: Upgrade Rook to 1.20, and give the provisioner --feature-gates=CrossNamespaceVolumeDataSource=true with spec.controllerPlugin.containerExtraArgs of the Drivers. Until then create the copy in the namespace of its source. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-rbd-plugin-tolerations-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_TOLERATIONS', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin no spec.template.spec.tolerations']
  explains: [CSI006, CSI011]
  means: no RBD node plugin runs on tainted nodes although CSI_RBD_PLUGIN_TOLERATIONS is set, as Rook passes only CSI_PLUGIN_TOLERATIONS to the CSI operator
  cure: Put the tolerations into CSI_PLUGIN_TOLERATIONS in the ConfigMap rook-ceph-operator-config, which applies to all drivers. From Rook 1.20 on set spec.nodePlugin.tolerations of the Driver. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', hazard: stop-io}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-cephfs-plugin-tolerations-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_TOLERATIONS', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin no spec.template.spec.tolerations']
  explains: [CSI006, CSI011]
  means: no CephFS node plugin runs on tainted nodes although CSI_CEPHFS_PLUGIN_TOLERATIONS is set, as Rook passes only CSI_PLUGIN_TOLERATIONS to the CSI operator
  cure: Put the tolerations into CSI_PLUGIN_TOLERATIONS in the ConfigMap rook-ceph-operator-config, which applies to all drivers. From Rook 1.20 on set spec.nodePlugin.tolerations of the Driver. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', hazard: stop-io}
  source: https://github.com/rook/rook/blob/v1.19.10/pkg/operator/ceph/csi/operator_driver.go
- id: csi-node-affinity-ignored
  releases: 'rook >=1.16.0, rook <1.19.1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin no spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution']
  explains: [CSI003]
  means: 'the CSI node plugins run on all nodes although CSI_PLUGIN_NODE_AFFINITY names some, as ceph-csi-operator before 0.5.0 leaves the affinity out of their DaemonSets'
  cure: 'First make CSI_PLUGIN_NODE_AFFINITY cover every node that mounts volumes: the others lose their plugins. Then upgrade Rook, one minor version at a time, to 1.19.1 or later, which ships ceph-csi-operator 0.5.0. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.'
  source: https://github.com/ceph/ceph-csi-operator/commit/d2971b53e656a3465ea50312ca08928e7fb76f2f
- id: csi-rbd-plugin-volumes-ignored
  releases: 'rook >=1.16.0, rook <1.18.3'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME', 'Driver/{operator_ns}.rbd.csi.ceph.com spec', 'Driver/{operator_ns}.rbd.csi.ceph.com no spec.nodePlugin.volumes']
  explains: [CSI003, CSI011]
  means: the RBD node plugin lacks the volumes of CSI_RBD_PLUGIN_VOLUME, as Rook before 1.18.3 does not pass them to the CSI operator
  cure: Upgrade Rook to 1.18.3 or later. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/pull/16395
- id: csi-cephfs-plugin-volumes-ignored
  releases: 'rook >=1.16.0, rook <1.18.3'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME', 'Driver/{operator_ns}.cephfs.csi.ceph.com spec', 'Driver/{operator_ns}.cephfs.csi.ceph.com no spec.nodePlugin.volumes']
  explains: [CSI003, CSI011]
  means: the CephFS node plugin lacks the volumes of CSI_CEPHFS_PLUGIN_VOLUME, as Rook before 1.18.3 does not pass them to the CSI operator
  cure: Upgrade Rook to 1.18.3 or later. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/pull/16395
- id: csi-enforced-host-network-ignored
  releases: 'rook >=1.16.0, rook <1.18.2'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin no spec.template.spec.hostNetwork']
  explains: [CSI002, CSI010]
  means: the CSI provisioners run on the pod network although ROOK_ENFORCE_HOST_NETWORK is true, as Rook before 1.18.2 does not pass it to the CSI operator
  cure: Upgrade Rook to 1.18.2 or later. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/pull/16462
- id: csi-enforced-host-network-lost
  releases: 'rook >=1.19.1, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin no spec.template.spec.hostNetwork']
  explains: [CSI002, CSI010]
  means: the CSI provisioners run on the pod network although ROOK_ENFORCE_HOST_NETWORK is true, as Rook 1.19 sets it only in the OperatorConfig, where the CSI operator does not read it
  cure: Upgrade Rook to 1.20, and set spec.controllerPlugin.hostNetwork of each Driver to true. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Until the upgrade, set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced)'}
  source: https://github.com/ceph/ceph-csi-operator/blob/v0.6.0/internal/controller/driver_controller.go
- id: csi-mons-asked-at-disabled-port
  releases: 'rook >=1.16.0, rook <1.18.5'
  if: ['CephCluster spec.network.connections.requireMsgr2', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'CephConnection/{ns} spec.monitors.* has :6789']
  explains: [CSI010, CSI011, CSI020]
  means: the CSI drivers contact the monitors on port 6789, which requireMsgr2 has disabled, as Rook before 1.18.5 writes the old port into the CephConnection
  cure: Upgrade Rook to 1.18.5 or later. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  source: https://github.com/rook/rook/commit/76a7132c56d0beba3696cf6a044f2c96c081c7f1
- id: csi-cephfs-mount-options-garbled
  releases: 'rook >=1.16.0, rook <1.18.9'
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has recover_session=', 'CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode=', 'ClientProfile/{ns} spec.cephFs.kernelMountOptions.* has ,']
  explains: [CSI011]
  means: 'CephFS is mounted with garbled options, as Rook before 1.18.9 cuts kernelMountOptions of the CephCluster off at the second equals sign'
  cure: Upgrade Rook to 1.18.9 or later. Until then leave only one option with an equals sign in spec.csi.cephfs.kernelMountOptions of the CephCluster, and keep ms_mode if the network is encrypted. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=<mode>"}}}}''', if: 'until then, to keep only ms_mode'}
  source: https://github.com/rook/rook/commit/acf9ad8995be97e45b76f4ff6a6eb87e6aeffa53
- id: csi-provisioner-cannot-resolve-kms
  releases: 'rook >=1.18.2, rook <1.19.1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_ENCRYPTION = true', 'ConfigMap/rook-ceph-csi-kms-config data.* has .svc', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin spec.template.spec.hostNetwork', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin spec.template.spec.dnsPolicy = ClusterFirst']
  explains: [CSI010]
  means: the CSI provisioner cannot resolve the Service of the KMS, as it runs on the host network with the DNS of the node, so no encrypted volume can be created
  cure: Specify the KMS by an address that the nodes can resolve. Or upgrade Rook to 1.20, whose ceph-csi-operator 1.0 uses the DNS of the cluster there. Do not skip a minor version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'to give an address that the nodes can resolve'}
  - {reads: 'kubectl rookdoctor diagnose'}
  source: https://github.com/ceph/ceph-csi-operator/commit/26a2600ccdcbd34532de0c1427c71ad42b3453c3
- id: csi-fuse-mounts-not-restored
  releases: 'rook >=1.16.0, rook <1.18.0'
  if: ['StorageClass/rook-cephfs parameters.mounter = fuse', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name']
  explains: [CSI024]
  means: 'CephFS volumes that ceph-fuse mounts stay broken after a restart of the node plugin, as ceph-csi-operator before 0.3.0 gives it no place to remember them'
  cure: 'Upgrade Rook to 1.18 or later. Until then restart the pods that use such volumes after each restart of the node plugin, or use a StorageClass with the kernel client. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'after each restart of the node plugin, for the pods that use such volumes'}
  source: https://github.com/ceph/ceph-csi-operator/commit/c9625fd140e42c7839ecd83ecdda978d69947fcb
