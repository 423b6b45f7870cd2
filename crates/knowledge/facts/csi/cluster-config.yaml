messages:
- id: csi-ailed-lock-volume-id-rados-ret-36
  says: 'ailed to lock volume ID {volume}: rados: ret=-36'
  lasts: true
  means: this version of ceph-csi builds its lock name from the whole volume ID, which is too long for Ceph when clusterID is an fsid or a long namespace
  cure: Upgrade to ceph-csi 3.17 or later, which Rook 1.20 has. Only encrypted CephFS volumes are affected, and their data is intact. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.clusterID']
  seen: 'rpc error: code = Internal desc = failed to lock volume ID 0001-0024-23fcac3f-1dd2-11b2-8000-080027b246c3-0000000000000001-5554c604: rados: ret=-36, File name too long'
  source: https://github.com/ceph/ceph-csi/pull/6204
- id: csi-clusterid-must-set
  says: 'clusterID must be set'
  means: the StorageClass has no parameter clusterID
  cure: Delete the StorageClass and recreate it with parameters.clusterID set to the namespace of the CephCluster. Parameters cannot be changed in place; existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = clusterID must be set'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/errors.go
- id: csi-connecting-failed-rados-ret-110
  says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.external.enable']
  lasts: true
  refuted_by: ['hop connects to mon']
  means: the pods of this cluster cannot reach the monitors of the external Ceph cluster
  cure: 'Open ports 3300 and 6789 (monitors) and 6800-7568 (OSDs, MDS, mgr) of the Ceph nodes for the addresses of the Kubernetes nodes. If monitors of the external cluster were moved, correct their addresses in the ConfigMap rook-ceph-mon-endpoints, which the import script does not overwrite, and restart the operator.'
  possible_fields: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of Ceph', if: 'if firewalld closes them', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the addresses of moved monitors are corrected'}
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/external-cluster/external-cluster.md
- id: csi-connecting-rados-ret-110-connection-timed-out
  says: 'connecting failed: rados: ret=-110, Connection timed out'
  refuted_by: ['hop connects to mon']
  means: 'no monitor answers the CSI pod: wrong addresses, a firewall, or no quorum'
  cure: Open ports 3300, 6789 and 6800-7568 between CSI pods and storage nodes; from the CSI pod curl to port 3300 of a monitor must answer "ceph v2". If the monitors have no quorum, bring them back first.
  look: ['Pods {ns} app=rook-ceph-mon', 'ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them', hazard: loosen-security}
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- id: csi-context-deadline-exceeded
  says: 'context deadline exceeded'
  in: [csi-, rook-ceph., ceph-csi]
  weak: true
  means: 'Ceph did not answer the CSI driver in time: monitors or OSDs unreachable, or data not available'
  cure: 'Check Ceph health first: inactive placement groups block every request. If it is healthy, the path from the CSI pod to monitors (3300, 6789) and OSDs (6800-7568) is blocked.'
  seen: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104
- id: csi-could-not-insert-operation-not-permitted
  says: 'could not insert ''{module}'': Operation not permitted'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: Talos does not let containers load kernel modules, so {module} must be loaded by the machine configuration
  cure: Add {module} to machine.kernel.modules of the node with talosctl patch machineconfig; most modules for Ceph are part of Talos. The node loads it without a reboot, then restart the pod. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'talosctl -n <address> patch machineconfig --mode no-reboot --patch ''{"machine":{"kernel":{"modules":[{"name":"{module}"}]}}}''', if: 'with the address by which talosctl knows {node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'after that, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'modprobe: ERROR: could not insert ''rbd'': Operation not permitted'
  source: https://github.com/siderolabs/talos/issues/9320
- id: csi-empty-cluster-id-provision-volume
  says: 'empty cluster ID to provision volume from'
  lasts: true
  means: 'the StorageClass has no parameter clusterID, or an empty one'
  cure: Recreate the StorageClass with clusterID set to the namespace of the CephCluster. Deleting a StorageClass touches no volume, and waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = empty cluster ID to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-empty-monitor-list-cluster-id-config
  says: 'empty monitor list for cluster ID ({id}) in config'
  means: 'the CSI configuration has cluster {id} without any monitor address'
  cure: Bring the monitors into quorum first; the operator writes their addresses when they run. If they have quorum, restart rook-ceph-operator so that it writes them again.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the monitors have quorum'}
  seen: 'failed to fetch monitor list using clusterID (rook-ceph): empty monitor list for cluster ID (rook-ceph) in config'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-empty-monitor-list-cluster-id-csi-configuration-without
  says: 'empty monitor list for cluster ID ({id}) in config'
  if: ['CephCluster no spec']
  means: 'the CSI configuration has cluster {id} without any monitor address'
  cure: 'Write the addresses of the monitors into config.json of the ConfigMap ceph-csi-config (with Helm csiConfig in the values of the chart).'
  field: 'ConfigMap/ceph-csi-config data.config\.json'
  run:
  - {reads: 'ceph mon dump', on: 'a host of Ceph'}
  seen: 'failed to fetch monitor list using clusterID (pve): empty monitor list for cluster ID (pve) in config'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-error-fetching-configuration-cluster-id
  says: 'error fetching configuration for cluster ID "{id}"'
  means: the file config.json with the Ceph clusters is not in the CSI pod
  cure: 'Restart rook-ceph-operator, which writes ConfigMap ceph-csi-config (classic CSI: rook-ceph-csi-config) for each CephCluster; then restart the CSI pods. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when the ConfigMap is there, for the controller pods'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'and for the node plugins on {node}, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'error fetching configuration for cluster ID "rook-ceph": open /etc/ceph-csi-config/config.json: no such file or directory'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-failed-get-stat-net-ns
  says: 'failed to get stat for {path}.net.ns'
  lasts: true
  means: the configuration of the CSI driver still points it at the network of a holder pod, which Rook no longer starts
  cure: Restart rook-ceph-operator, which rewrites the configuration. If netNamespaceFilePath is still in it, remove it from the ConfigMap by hand. Without holder pods the nodes themselves must reach the Ceph daemons, so with Multus give each node a route to the public network.
  possible_fields: ['ConfigMap/rook-ceph-csi-config data.csi-cluster-config-json', 'ConfigMap/ceph-csi-config data.config\.json']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = rbd: map failed with error failed to get stat for /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/rook-ceph.net.ns stat /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/rook-ceph.net.ns: no such file or directory'
  source: https://github.com/ceph/ceph-csi/issues/3113
- id: csi-missing-configuration-cluster-id
  says: 'missing configuration for cluster ID "{id}"'
  refuted_by: ['hop clusterID {id}']
  means: 'clusterID {id}, named by the StorageClass or volume, is not in the configuration of the CSI driver'
  cure: Recreate the StorageClass with clusterID set to the namespace of the CephCluster, or to status.info.clusterID of a subvolume group or RADOS namespace. If {id} is right, restart rook-ceph-operator, which writes the entry.
  look: ['StorageClass/{storageclass} parameters.clusterID']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {id} is right'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is not, with the right clusterID in the file'}
  seen: 'failed to fetch monitor list using clusterID (rook): missing configuration for cluster ID "rook"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-missing-configuration-cluster-id-clusterid-named-storageclass
  says: 'missing configuration for cluster ID "{id}"'
  if: ['CephCluster no spec']
  refuted_by: ['hop clusterID {id}']
  means: 'clusterID {id}, named by the StorageClass or volume, is not in the configuration of the CSI driver'
  cure: 'Add an entry with clusterID {id} and the addresses of the monitors to config.json of the ConfigMap ceph-csi-config (with Helm csiConfig in the values of the chart). If {id} is not the fsid of the Ceph cluster, recreate the StorageClass with that instead.'
  look: ['StorageClass/{storageclass} parameters.clusterID']
  possible_fields: ['ConfigMap/ceph-csi-config data.config\.json']
  run:
  - {reads: 'ceph fsid && ceph mon dump', on: 'a host of Ceph'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is not, with the fsid as clusterID in the file'}
  seen: 'failed to fetch monitor list using clusterID (pve): missing configuration for cluster ID "pve"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- id: csi-provision-volume-connecting-rados-ret-110
  says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook >=1.18.0, rook <1.18.2'
  lasts: true
  means: Rook 1.18.0 and 1.18.1 start the CSI controller pods without the Multus network that the monitors are on
  cure: Upgrade Rook to 1.18.2 or later. Waiting PVCs continue automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/issues/16427
- id: csi-provision-volume-connecting-rados-ret-rook-before-1
  says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_HOST_NETWORK = true', 'CephCluster spec.external.enable = true']
  releases: 'rook >=1.18.0, rook <1.20.0'
  lasts: true
  refuted_by: ['hop connects to mon']
  means: Rook before 1.20 puts only the CSI node plugins on the host network, and the controller pods stay in the pod network, from which the monitors are unreachable
  cure: Upgrade Rook to 1.20, and set spec.controllerPlugin.hostNetwork of each Driver to true. Waiting PVCs continue automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: ROOK_ENFORCE_HOST_NETWORK also moves the Ceph daemons of every other CephCluster of this operator to the host network, which can break that cluster
    advice: Only if the operator manages external clusters alone, and is 1.18.2 to 1.19.0, set it to "true" in the ConfigMap rook-ceph-operator-config until the upgrade.
  run:
  - {reads: 'kubectl rookdoctor preflight --to rook=1.20'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_ENFORCE_HOST_NETWORK":"true"}}''', if: 'on Rook 1.18.2 to 1.19.0, only if this operator manages external clusters alone', hazard: stop-io}
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/issues/16960
- id: csi-provision-volume-storageclass-create-rbd-image-ret
  says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  lasts: true
  means: 'Ceph lacks something that a new image needs: the pool in dataPool of StorageClass {class}, or the RADOS namespace that the CSI configuration names'
  cure: Compare dataPool of the StorageClass with "ceph osd lspools", and radosNamespace in the CSI configuration with "rbd namespace ls" of the pool. Create what is missing (CephBlockPool, CephBlockPoolRadosNamespace); waiting PVCs are then retried automatically.
  look: ['StorageClass/{class} parameters.dataPool', 'StorageClass/{class} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd namespace ls {pool}'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/CreateRequest.cc
- id: csi-provision-volume-storageclass-create-rbd-rados-namespace-csi
  says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  if: ['StorageClass/{class} parameters.pool', 'StorageClass/{class} no parameters.dataPool']
  lasts: true
  means: 'the RADOS namespace that the CSI configuration names for this cluster does not exist in pool {value}'
  cure: Create it with a CephBlockPoolRadosNamespace, or "rbd namespace create" in an external cluster. Waiting PVCs are then retried automatically. If no namespace is meant, set clusterID of the StorageClass to the cluster itself.
  look: ['StorageClass/{class} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd namespace ls {value}'}
  - {changes: 'rbd namespace create {value}/<namespace>', on: 'a host of Ceph', if: 'for an external cluster'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/CreateRequest.cc
