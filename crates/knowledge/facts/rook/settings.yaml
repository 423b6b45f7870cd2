settings:
- id: rook-setting-deployment-rook-ceph-hostnetwork
  setting: hostNetwork
  of: 'Deployment rook-ceph-*'
  value: spec.network.provider host of the CephCluster, or ROOK_ENFORCE_HOST_NETWORK in the ConfigMap rook-ceph-operator-config for all Rook pods
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: rook-setting-deployment-rook-ceph-rbd-mirror-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-rbd-mirror-*'
  value: 'spec.placement.tolerations of the CephRBDMirror'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-rbd-mirror-crd.md
- id: rook-setting-daemonset-rook-discover-tolerations
  setting: tolerations
  of: DaemonSet rook-discover
  value: 'key DISCOVER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-setting-daemonset-rook-discover-affinity
  setting: affinity
  of: DaemonSet rook-discover
  value: 'key DISCOVER_AGENT_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-setting-daemonset-rook-discover-resources
  setting: resources
  of: DaemonSet rook-discover
  value: 'key DISCOVER_DAEMON_RESOURCES of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-hostnetwork
  setting: hostNetwork
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.hostNetwork of the Driver, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
