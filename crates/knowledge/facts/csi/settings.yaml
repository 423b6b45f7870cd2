settings:
- id: csi-setting-deployment-csi-ceph-com-ctrlplugin-hostnetwork
  setting: hostNetwork
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.hostNetwork of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of OperatorConfig ceph-csi-operator-config (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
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
