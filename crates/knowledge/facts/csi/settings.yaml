settings:

# Node plugins of the ceph-csi-operator
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-tolerations
  setting: tolerations
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.tolerations of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.tolerations of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-tolerations-rook-before-1-20
  setting: tolerations
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config (Helm: csi.pluginTolerations)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-affinity
  setting: affinity
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.affinity of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.affinity of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-affinity-rook-before-1-20
  setting: affinity
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config (Helm: csi.pluginNodeAffinity)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-priorityclassname
  setting: priorityClassName
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.priorityClassName of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.priorityClassName of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-priorityclassname-rook-before-1-20
  setting: priorityClassName
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config (Helm: csi.pluginPriorityClassName)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-hostpath
  setting: hostPath
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.kubeletDirPath of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-hostpath-rook-before-1-20
  setting: hostPath
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (Helm: csi.kubeletDirPath)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-resources
  setting: resources
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.resources of the Driver of that name, one entry for each container: plugin, registrar, liveness, addons, logRotator (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-rbd-csi-ceph-com-nodeplugin-resources
  setting: resources
  of: 'DaemonSet *.rbd.csi.ceph.com-nodeplugin*'
  value: 'key CSI_RBD_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-cephfs-csi-ceph-com-nodeplugin-resources
  setting: resources
  of: 'DaemonSet *.cephfs.csi.ceph.com-nodeplugin*'
  value: 'key CSI_CEPHFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-nfs-csi-ceph-com-nodeplugin-resources
  setting: resources
  of: 'DaemonSet *.nfs.csi.ceph.com-nodeplugin*'
  value: 'key CSI_NFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-args
  setting: args
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: field spec.nodePlugin.containerExtraArgs of the Driver of that name, by container name
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-image
  setting: image
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'ConfigMap rook-csi-operator-image-set-configmap: keys plugin, registrar and addons (Helm: csi.cephcsi, csi.registrar and csi.csiAddons of the chart rook-ceph)'
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-image-rook-before-1-20
  setting: image
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_REGISTRAR_IMAGE and ROOK_CSIADDONS_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_config.go
- id: csi-setting-daemonset-csi-ceph-com-nodeplugin-ports
  setting: ports
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: field spec.liveness.metricsPort of the Driver of that name
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go

# Controller pods of the ceph-csi-operator
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-tolerations
  setting: tolerations
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.tolerations of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.tolerations of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-tolerations-rook-before-1-20
  setting: tolerations
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerTolerations)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-strategy
  setting: strategy
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: by ceph-csi-operator, which uses Recreate since 0.4.1; Rook 1.18.3 ships that version
  releases: 'rook >=1.15, rook <1.18.3'
  source: https://github.com/ceph/ceph-csi-operator/blob/v0.4.1/internal/controller/defaults.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-strategy-rook-since-1-20
  setting: strategy
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.deploymentStrategy of the Driver of that name'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-affinity
  setting: affinity
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.affinity of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.affinity of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-affinity-rook-before-1-20
  setting: affinity
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerNodeAffinity)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-priorityclassname
  setting: priorityClassName
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.priorityClassName of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.priorityClassName of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-priorityclassname-rook-before-1-20
  setting: priorityClassName
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerPriorityClassName)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-replicas
  setting: replicas
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.replicas of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.replicas of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-replicas-rook-before-1-20
  setting: replicas
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_REPLICAS of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerReplicas)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-hostnetwork
  setting: hostNetwork
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.hostNetwork of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of OperatorConfig ceph-csi-operator-config (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-resources
  setting: resources
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.resources of the Driver of that name, one entry for each container: plugin, provisioner, attacher, resizer, snapshotter, omapGenerator, addons (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-rbd-csi-ceph-com-ctrlplugin-resources
  setting: resources
  of: 'Deployment *.rbd.csi.ceph.com-ctrlplugin'
  value: 'key CSI_RBD_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-cephfs-csi-ceph-com-ctrlplugin-resources
  setting: resources
  of: 'Deployment *.cephfs.csi.ceph.com-ctrlplugin'
  value: 'key CSI_CEPHFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-nfs-csi-ceph-com-ctrlplugin-resources
  setting: resources
  of: 'Deployment *.nfs.csi.ceph.com-ctrlplugin'
  value: 'key CSI_NFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-args
  setting: args
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: field spec.controllerPlugin.containerExtraArgs of the Driver of that name, by container name
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-image
  setting: image
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'ConfigMap rook-csi-operator-image-set-configmap: keys plugin, provisioner, attacher, resizer, snapshotter and addons (Helm: csi.* of the chart rook-ceph)'
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-image-rook-before-1-20
  setting: image
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_ATTACHER_IMAGE, ROOK_CSI_RESIZER_IMAGE and ROOK_CSI_SNAPSHOTTER_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_config.go

# The ceph-csi-operator itself
- id: csi-setting-deployment-ceph-csi-controller-manager-resources
  setting: resources
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.manager.resources of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/deploy/charts/ceph-csi-operator/values.yaml
- id: csi-setting-deployment-ceph-csi-controller-manager-tolerations
  setting: tolerations
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.tolerations of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/deploy/charts/ceph-csi-operator/values.yaml
- id: csi-setting-deployment-ceph-csi-controller-manager-priorityclassname
  setting: priorityClassName
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.priorityClassName of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/deploy/charts/ceph-csi-operator/values.yaml
- id: csi-setting-deployment-ceph-csi-controller-manager-replicas
  setting: replicas
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.replicas of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/deploy/charts/ceph-csi-operator/values.yaml
- id: csi-setting-deployment-ceph-csi-controller-manager-image
  setting: image
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.manager.image of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/deploy/charts/ceph-csi-operator/values.yaml

# Classic layout
- id: csi-setting-daemonset-csi-rbdplugin-tolerations
  setting: tolerations
  of: DaemonSet csi-rbdplugin
  value: key CSI_RBD_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-rbdplugin-affinity
  setting: affinity
  of: DaemonSet csi-rbdplugin
  value: key CSI_RBD_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-rbdplugin-resources
  setting: resources
  of: DaemonSet csi-rbdplugin
  value: 'key CSI_RBD_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-rbdplugin-provisioner-tolerations
  setting: tolerations
  of: Deployment csi-rbdplugin-provisioner
  value: key CSI_RBD_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-rbdplugin-provisioner-affinity
  setting: affinity
  of: Deployment csi-rbdplugin-provisioner
  value: key CSI_RBD_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-rbdplugin-provisioner-resources
  setting: resources
  of: Deployment csi-rbdplugin-provisioner
  value: 'key CSI_RBD_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-cephfsplugin-tolerations
  setting: tolerations
  of: DaemonSet csi-cephfsplugin
  value: key CSI_CEPHFS_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-cephfsplugin-affinity
  setting: affinity
  of: DaemonSet csi-cephfsplugin
  value: key CSI_CEPHFS_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-cephfsplugin-resources
  setting: resources
  of: DaemonSet csi-cephfsplugin
  value: 'key CSI_CEPHFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-cephfsplugin-provisioner-tolerations
  setting: tolerations
  of: Deployment csi-cephfsplugin-provisioner
  value: key CSI_CEPHFS_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-cephfsplugin-provisioner-affinity
  setting: affinity
  of: Deployment csi-cephfsplugin-provisioner
  value: key CSI_CEPHFS_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-cephfsplugin-provisioner-resources
  setting: resources
  of: Deployment csi-cephfsplugin-provisioner
  value: 'key CSI_CEPHFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-nfsplugin-tolerations
  setting: tolerations
  of: DaemonSet csi-nfsplugin
  value: key CSI_NFS_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-nfsplugin-affinity
  setting: affinity
  of: DaemonSet csi-nfsplugin
  value: key CSI_NFS_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-nfsplugin-resources
  setting: resources
  of: DaemonSet csi-nfsplugin
  value: 'key CSI_NFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-nfsplugin-provisioner-tolerations
  setting: tolerations
  of: Deployment csi-nfsplugin-provisioner
  value: key CSI_NFS_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-nfsplugin-provisioner-affinity
  setting: affinity
  of: Deployment csi-nfsplugin-provisioner
  value: key CSI_NFS_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-nfsplugin-provisioner-resources
  setting: resources
  of: Deployment csi-nfsplugin-provisioner
  value: 'key CSI_NFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-plugin-priorityclassname
  setting: priorityClassName
  of: 'DaemonSet csi-*plugin'
  value: key CSI_PLUGIN_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-plugin-provisioner-priorityclassname
  setting: priorityClassName
  of: 'Deployment csi-*plugin-provisioner'
  value: key CSI_PROVISIONER_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-plugin-provisioner-replicas
  setting: replicas
  of: 'Deployment csi-*plugin-provisioner'
  value: key CSI_PROVISIONER_REPLICAS of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-plugin-hostpath
  setting: hostPath
  of: 'DaemonSet csi-*plugin'
  value: 'key ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (Helm: csi.kubeletDirPath)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-plugin-hostnetwork
  setting: hostNetwork
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_ENABLE_HOST_NETWORK of ConfigMap rook-ceph-operator-config (Helm: csi.enableCSIHostNetwork)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-plugin-provisioner-hostnetwork
  setting: hostNetwork
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key ROOK_ENFORCE_HOST_NETWORK of ConfigMap rook-ceph-operator-config (Helm: enforceHostNetwork)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-plugin-ports
  setting: ports
  of: 'DaemonSet csi-*plugin'
  value: keys CSI_RBD_LIVENESS_METRICS_PORT, CSI_CEPHFS_LIVENESS_METRICS_PORT and CSIADDONS_PORT of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-plugin-provisioner-ports
  setting: ports
  of: 'Deployment csi-*plugin-provisioner'
  value: keys CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.16.5, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-daemonset-csi-plugin-image
  setting: image
  of: 'DaemonSet csi-*plugin'
  value: keys ROOK_CSI_CEPH_IMAGE and ROOK_CSI_REGISTRAR_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- id: csi-setting-deployment-csi-plugin-provisioner-image
  setting: image
  of: 'Deployment csi-*plugin-provisioner'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_ATTACHER_IMAGE, ROOK_CSI_RESIZER_IMAGE and ROOK_CSI_SNAPSHOTTER_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
