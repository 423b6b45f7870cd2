settings:

# Ceph daemons that the CephCluster describes
- id: rook-setting-deployment-rook-ceph-mon-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.placement.mon.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mon-affinity
  setting: affinity
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.placement.mon.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mon-resources
  setting: resources
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.resources.mon of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mon-priorityclassname
  setting: priorityClassName
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.priorityClassNames.mon of the CephCluster, or spec.priorityClassNames.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mgr-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.placement.mgr.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mgr-affinity
  setting: affinity
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.placement.mgr.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mgr-resources
  setting: resources
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.resources.mgr of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mgr-priorityclassname
  setting: priorityClassName
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.priorityClassNames.mgr of the CephCluster, or spec.priorityClassNames.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-osd-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.placement.osd.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-osd-affinity
  setting: affinity
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.placement.osd.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-osd-resources
  setting: resources
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.resources.osd of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-osd-priorityclassname
  setting: priorityClassName
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.priorityClassNames.osd of the CephCluster, or spec.priorityClassNames.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.priorityClassNames}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-job-rook-ceph-osd-prepare-tolerations
  setting: tolerations
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.placement.prepareosd.tolerations of the CephCluster, or spec.placement.all.tolerations for all daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-job-rook-ceph-osd-prepare-affinity
  setting: affinity
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.placement.prepareosd.nodeAffinity and podAntiAffinity of the CephCluster, or spec.placement.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-job-rook-ceph-osd-prepare-resources
  setting: resources
  of: 'Job rook-ceph-osd-prepare-*'
  value: 'spec.resources.prepareosd of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-job-rook-ceph-detect-version-tolerations
  setting: tolerations
  of: Job rook-ceph-detect-version
  value: 'spec.placement.mon.tolerations of the CephCluster, or spec.placement.all.tolerations'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-setting-job-rook-ceph-detect-version-affinity
  setting: affinity
  of: Job rook-ceph-detect-version
  value: 'spec.placement.mon.nodeAffinity of the CephCluster, or spec.placement.all'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.placement}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/version.go
- id: rook-setting-job-rook-ceph-detect-version-resources
  setting: resources
  of: Job rook-ceph-detect-version
  value: 'spec.resources.cmd-reporter of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/keys.go
- id: rook-setting-deployment-rook-ceph-crashcollector-resources
  setting: resources
  of: 'Deployment rook-ceph-crashcollector-*'
  value: 'spec.resources.crashcollector of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-exporter-resources
  setting: resources
  of: 'Deployment rook-ceph-exporter-*'
  value: 'spec.resources.exporter of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.resources}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mon-image
  setting: image
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-mgr-image
  setting: image
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-osd-image
  setting: image
  of: 'Deployment rook-ceph-osd-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-mds-image
  setting: image
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-rgw-image
  setting: image
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.cephVersion.image of the CephCluster, one image for all Ceph daemons'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-job-rook-ceph-detect-version-image
  setting: image
  of: Job rook-ceph-detect-version
  value: 'spec.cephVersion.image of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.cephVersion}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-mon-replicas
  setting: replicas
  of: 'Deployment rook-ceph-mon-*'
  value: 'spec.mon.count of the CephCluster (one Deployment per mon, each with one pod)'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mon}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-mgr-replicas
  setting: replicas
  of: 'Deployment rook-ceph-mgr-*'
  value: 'spec.mgr.count of the CephCluster (one Deployment per mgr, each with one pod)'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.mgr}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-hostnetwork
  setting: hostNetwork
  of: 'Deployment rook-ceph-*'
  value: spec.network.provider host of the CephCluster, or ROOK_ENFORCE_HOST_NETWORK in the ConfigMap rook-ceph-operator-config for all Rook pods
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.network}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: rook-setting-deployment-rook-ceph-mon-hostpath
  setting: hostPath
  of: 'Deployment rook-ceph-mon-*'
  value: spec.dataDirHostPath of the CephCluster, immutable once the cluster exists
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dataDirHostPath}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-service-rook-ceph-mgr-dashboard-ports
  setting: ports
  of: Service rook-ceph-mgr-dashboard
  value: 'spec.dashboard.port of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.dashboard}'''}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-setting-deployment-rook-ceph-exporter-ports
  setting: ports
  of: 'Deployment rook-ceph-exporter-*'
  value: 'spec.monitoring.exporter.port of the CephCluster'
  run:
  - {reads: 'kubectl -n {ns} get cephcluster {cluster} -o jsonpath=''{.spec.monitoring}'''}
  releases: 'rook >=1.19.3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go

# Filesystems, object stores, NFS, mirrors
- id: rook-setting-deployment-rook-ceph-mds-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.placement.tolerations of the CephFilesystem'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- id: rook-setting-deployment-rook-ceph-mds-affinity
  setting: affinity
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.placement of the CephFilesystem'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- id: rook-setting-deployment-rook-ceph-mds-resources
  setting: resources
  of: 'Deployment rook-ceph-mds-*'
  value: 'spec.metadataServer.resources of the CephFilesystem'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- id: rook-setting-deployment-rook-ceph-mds-replicas
  setting: replicas
  of: 'Deployment rook-ceph-mds-*'
  value: spec.metadataServer.activeCount of the CephFilesystem; plus one standby each
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Shared-Filesystem/ceph-filesystem-crd.md
- id: rook-setting-deployment-rook-ceph-rgw-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.placement.tolerations of the CephObjectStore'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-setting-deployment-rook-ceph-rgw-affinity
  setting: affinity
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.placement of the CephObjectStore'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-setting-deployment-rook-ceph-rgw-resources
  setting: resources
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.resources of the CephObjectStore'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-setting-deployment-rook-ceph-rgw-replicas
  setting: replicas
  of: 'Deployment rook-ceph-rgw-*'
  value: 'spec.gateway.instances of the CephObjectStore'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-setting-service-rook-ceph-rgw-ports
  setting: ports
  of: 'Service rook-ceph-rgw-*'
  value: 'spec.gateway.port and securePort of the CephObjectStore'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Object-Storage/ceph-object-store-crd.md
- id: rook-setting-deployment-rook-ceph-nfs-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.placement.tolerations of the CephNFS'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/ceph-nfs-crd.md
- id: rook-setting-deployment-rook-ceph-nfs-resources
  setting: resources
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.resources of the CephNFS'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/ceph-nfs-crd.md
- id: rook-setting-deployment-rook-ceph-nfs-replicas
  setting: replicas
  of: 'Deployment rook-ceph-nfs-*'
  value: 'spec.server.active of the CephNFS'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/ceph-nfs-crd.md
- id: rook-setting-deployment-rook-ceph-nfs-image
  setting: image
  of: 'Deployment rook-ceph-nfs-*'
  value: spec.server.image of the CephNFS, otherwise spec.cephVersion.image of the CephCluster
  releases: 'rook >=1.19.1'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-nfs-image-in-1-18
  setting: image
  of: 'Deployment rook-ceph-nfs-*'
  value: spec.server.image of the CephNFS, otherwise spec.cephVersion.image of the CephCluster
  releases: 'rook >=1.18.10, rook <1.19.0'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-setting-deployment-rook-ceph-rbd-mirror-tolerations
  setting: tolerations
  of: 'Deployment rook-ceph-rbd-mirror-*'
  value: 'spec.placement.tolerations of the CephRBDMirror'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Block-Storage/ceph-rbd-mirror-crd.md

# The operator and what it starts beside Ceph
- id: rook-setting-deployment-rook-ceph-operator-image
  setting: image
  of: Deployment rook-ceph-operator
  value: 'image.repository and image.tag in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph/values.yaml
- id: rook-setting-deployment-rook-ceph-operator-resources
  setting: resources
  of: Deployment rook-ceph-operator
  value: 'resources in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph/values.yaml
- id: rook-setting-deployment-rook-ceph-operator-tolerations
  setting: tolerations
  of: Deployment rook-ceph-operator
  value: 'tolerations in the values of the chart rook-ceph, or the Deployment itself without Helm'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph/values.yaml
- id: rook-setting-deployment-rook-ceph-operator-env
  setting: env
  of: Deployment rook-ceph-operator
  value: keys of the ConfigMap rook-ceph-operator-config, which override variables of the same name in the Deployment
  run:
  - {reads: 'kubectl -n {operator_ns} get configmap rook-ceph-operator-config -o yaml'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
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
- id: rook-setting-daemonset-rook-discover-priorityclassname
  setting: priorityClassName
  of: DaemonSet rook-discover
  value: 'key DISCOVER_PRIORITY_CLASS_NAME of the ConfigMap rook-ceph-operator-config'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml

# CSI pods up to Rook 1.19: keys of the operator
- id: rook-setting-daemonset-csi-plugin-tolerations
  setting: tolerations
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-csi-plugin-affinity
  setting: affinity
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-csi-plugin-resources
  setting: resources
  of: 'DaemonSet csi-*plugin'
  value: 'keys CSI_RBD_PLUGIN_RESOURCE and CSI_CEPHFS_PLUGIN_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-tolerations
  setting: tolerations
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-affinity
  setting: affinity
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-resources
  setting: resources
  of: 'DaemonSet *-nodeplugin'
  value: 'keys CSI_RBD_PLUGIN_RESOURCE and CSI_CEPHFS_PLUGIN_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-priorityclassname
  setting: priorityClassName
  of: 'DaemonSet *-nodeplugin'
  value: 'key CSI_PLUGIN_PRIORITY_CLASSNAME of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-hostpath
  setting: hostPath
  of: 'DaemonSet *-nodeplugin'
  value: key ROOK_CSI_KUBELET_DIR_PATH of the ConfigMap rook-ceph-operator-config, for a kubelet with a directory other than /var/lib/kubelet
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-image
  setting: image
  of: 'DaemonSet *-nodeplugin'
  value: 'keys ROOK_CSI_CEPH_IMAGE and ROOK_CSI_REGISTRAR_IMAGE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-csi-plugin-provisioner-tolerations
  setting: tolerations
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key CSI_PROVISIONER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-csi-plugin-provisioner-affinity
  setting: affinity
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-csi-plugin-provisioner-resources
  setting: resources
  of: 'Deployment csi-*plugin-provisioner'
  value: 'keys CSI_RBD_PROVISIONER_RESOURCE and CSI_CEPHFS_PROVISIONER_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-tolerations
  setting: tolerations
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_TOLERATIONS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-affinity
  setting: affinity
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-resources
  setting: resources
  of: 'Deployment *-ctrlplugin'
  value: 'keys CSI_RBD_PROVISIONER_RESOURCE and CSI_CEPHFS_PROVISIONER_RESOURCE of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-priorityclassname
  setting: priorityClassName
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_PRIORITY_CLASSNAME of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-replicas
  setting: replicas
  of: 'Deployment *-ctrlplugin'
  value: 'key CSI_PROVISIONER_REPLICAS of the ConfigMap rook-ceph-operator-config'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.10/deploy/examples/operator.yaml

# CSI pods since Rook 1.20: objects of the ceph-csi-operator
- id: rook-setting-daemonset-nodeplugin-tolerations-since-1-20
  setting: tolerations
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.tolerations of the Driver, or spec.driverSpecDefaults.nodePlugin.tolerations of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-daemonset-nodeplugin-affinity-since-1-20
  setting: affinity
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.affinity of the Driver, or spec.driverSpecDefaults.nodePlugin.affinity of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-daemonset-nodeplugin-resources-since-1-20
  setting: resources
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.resources.plugin of the Driver, or spec.driverSpecDefaults.nodePlugin.resources.plugin of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-daemonset-nodeplugin-priorityclassname-since-1-20
  setting: priorityClassName
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.priorityClassName of the Driver, or spec.driverSpecDefaults.nodePlugin.priorityClassName of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-daemonset-nodeplugin-hostpath-since-1-20
  setting: hostPath
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.nodePlugin.kubeletDirPath of the Driver, or spec.driverSpecDefaults.nodePlugin.kubeletDirPath of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-tolerations-since-1-20
  setting: tolerations
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.tolerations of the Driver, or spec.driverSpecDefaults.controllerPlugin.tolerations of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-affinity-since-1-20
  setting: affinity
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.affinity of the Driver, or spec.driverSpecDefaults.controllerPlugin.affinity of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-resources-since-1-20
  setting: resources
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.resources of the Driver, or spec.driverSpecDefaults.controllerPlugin.resources of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-priorityclassname-since-1-20
  setting: priorityClassName
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.priorityClassName of the Driver, or spec.driverSpecDefaults.controllerPlugin.priorityClassName of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-replicas-since-1-20
  setting: replicas
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.replicas of the Driver, or spec.driverSpecDefaults.controllerPlugin.replicas of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-deployment-ctrlplugin-hostnetwork
  setting: hostNetwork
  of: 'Deployment *-ctrlplugin'
  value: 'spec.controllerPlugin.hostNetwork of the Driver, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of the OperatorConfig for all drivers; with Helm in the values of the chart ceph-csi-drivers'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- id: rook-setting-daemonset-nodeplugin-image-since-1-20
  setting: image
  of: 'DaemonSet *-nodeplugin'
  value: the ConfigMap rook-csi-operator-image-set-configmap; with Helm csi.cephcsi and related settings in the values of the chart rook-ceph
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-setting-deployment-ctrlplugin-image
  setting: image
  of: 'Deployment *-ctrlplugin'
  value: the ConfigMap rook-csi-operator-image-set-configmap; with Helm csi.cephcsi and related settings in the values of the chart rook-ceph
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-setting-daemonset-nodeplugin-ports
  setting: ports
  of: 'DaemonSet *-nodeplugin'
  value: 'spec.liveness.metricsPort of the Driver'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io,operatorconfigs.csi.ceph.io'}
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
