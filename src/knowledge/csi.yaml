product: csi
messages:
- says: 'error generating accessibility requirements: no available topology found'
  releases: 'rook <1.15.0'
  means: 'csi-provisioner 5 has Topology switched on, which Rook before 1.15 does not switch off, and the nodes have no topology labels'
  cure: 'Remove the newer images from the settings of the operator (ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_CEPH_IMAGE and the like), so that Rook takes those of its release; or upgrade Rook to 1.15 or later. Only if you want topology, set CSI_ENABLE_TOPOLOGY and label the nodes.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE'
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":null}}''', if: 'if the nodes reach the public registries'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'likewise, unless ceph-fuse or rbd-nbd is in use (all node plugins restart)'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if other images of CSI are set there too'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no available topology found'
  source: https://github.com/ceph/ceph-csi/issues/4777
- says: 'CephFS: mount failed'
  lasts: true
  means: 'this volume is of the old kind that the kubelet mounts itself: it names fixed monitors, which no longer exist or do not answer'
  cure: 'Compare the addresses in the message with those of the monitors now, and write the new ones into the volume (cephfs.monitors). Better move to a CSI volume, which follows the monitors.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the volume stands in the template of the pod, for cephfs.monitors'}
  seen: 'MountVolume.SetUp failed for volume "site" : CephFS: mount failed: mount failed: exit status 32'
  source: https://github.com/rook/rook/issues/5842
- says: 'need a valid data pool'
  means: 'the pool that the StorageClass names is no data pool of the CephFS filesystem'
  cure: 'Make the StorageClass again with one of the data pools of the filesystem in parameter pool (Rook names them <filesystem>-<name> or <filesystem>-data0), or without pool. Pending claims follow when they are made again.'
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a data pool of the filesystem in pool, or without pool'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  seen: 'rados: ret=-22, Invalid argument: "invalid pool layout ''replicapool'' -- need a valid data pool"'
  source: https://github.com/rook/rook/issues/11272
- says: 'ceph CSI image needs to be at least version'
  in: [rook-ceph-operator]
  lasts: true
  means: 'this release of Rook does not support the version of the ceph-csi image that it is told to use: it is older than Rook wants, or newer than Rook knows'
  cure: 'Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook takes the version that fits, or upgrade Rook to a release that knows the image.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'if the nodes reach quay.io, and neither ceph-fuse nor rbd-nbd is in use (all node plugins restart)'}
  seen: 'ceph-csi: failed to reconcile failed to configure ceph csi: invalid csi version: ceph CSI image needs to be at least version "v3.9.0"'
  source: https://github.com/rook/rook/issues/15360
- says: 'does not support block volume provisioning'
  means: 'the provisioner of this StorageClass makes only volumes with a filesystem, and OSDs need raw block devices'
  cure: 'Name a StorageClass that can make block volumes in volumeClaimTemplates of the device set, then delete the waiting claims. For disks of the nodes themselves name them in spec.storage.nodes instead, without claims.'
  look: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.storageClassName']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}'}
  seen: rancher.io/local-path does not support block volume provisioning
  source: https://github.com/rancher/local-path-provisioner/issues/463
# How the driver finds the Ceph cluster
- says: 'missing configuration for cluster ID "{id}"'
  means: 'clusterID {id}, named by the StorageClass or volume, is not in the configuration of the CSI driver'
  cure: Recreate the StorageClass with clusterID set to the namespace of the CephCluster, or to status.info.clusterID of a subvolume group or RADOS namespace. If {id} is right, restart rook-ceph-operator, which writes the entry.
  look: ['StorageClass/{storageclass} parameters.clusterID']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {id} is right'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is not, with the right clusterID in the file'}
  seen: 'failed to fetch monitor list using clusterID (rook): missing configuration for cluster ID "rook"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- says: 'empty monitor list for cluster ID ({id}) in config'
  means: 'the CSI configuration has cluster {id} without any monitor address'
  cure: Bring the monitors into quorum first; the operator writes their addresses when they run. If they have quorum, restart rook-ceph-operator so that it writes them again.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the monitors have quorum'}
  seen: 'failed to fetch monitor list using clusterID (rook-ceph): empty monitor list for cluster ID (rook-ceph) in config'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- says: 'error fetching configuration for cluster ID "{id}"'
  means: the file config.json with the Ceph clusters is not in the CSI pod
  cure: 'Restart rook-ceph-operator, which writes ConfigMap ceph-csi-config (classic CSI: rook-ceph-csi-config) for each CephCluster; then restart the CSI pods.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when the ConfigMap is there, for the controller pods'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'and for the node plugins on {node}, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'error fetching configuration for cluster ID "rook-ceph": open /etc/ceph-csi-config/config.json: no such file or directory'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
# The same where ceph-csi was installed without Rook, so that a person writes the configuration
- says: 'missing configuration for cluster ID "{id}"'
  if: ['CephCluster no spec']
  means: 'clusterID {id}, named by the StorageClass or volume, is not in the configuration of the CSI driver'
  cure: 'Add an entry with clusterID {id} and the addresses of the monitors to config.json of the ConfigMap ceph-csi-config (with Helm csiConfig in the values of the chart). If {id} is not the fsid of the Ceph cluster, recreate the StorageClass with that instead.'
  look: ['StorageClass/{storageclass} parameters.clusterID']
  run:
  - {reads: 'ceph fsid && ceph mon dump', on: 'a host of Ceph'}
  - {changes: 'kubectl -n {ns} edit configmap ceph-csi-config', if: 'if {id} is that fsid, without Helm'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is not, with the fsid as clusterID in the file'}
  seen: 'failed to fetch monitor list using clusterID (pve): missing configuration for cluster ID "pve"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- says: 'empty monitor list for cluster ID ({id}) in config'
  if: ['CephCluster no spec']
  means: 'the CSI configuration has cluster {id} without any monitor address'
  cure: 'Write the addresses of the monitors into config.json of the ConfigMap ceph-csi-config (with Helm csiConfig in the values of the chart).'
  run:
  - {reads: 'ceph mon dump', on: 'a host of Ceph'}
  - {changes: 'kubectl -n {ns} edit configmap ceph-csi-config', if: 'with these addresses, without Helm'}
  seen: 'failed to fetch monitor list using clusterID (pve): empty monitor list for cluster ID (pve) in config'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- says: 'connecting failed: rados: ret=-13, Permission denied'
  if: ['CephCluster no spec']
  means: the key in the CSI secret is not the one that Ceph has for this user
  cure: 'Write userID (without the prefix client.) and userKey into the Secret that the StorageClass names, as "ceph auth get" prints them. Then restart the pods of the driver.'
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {reads: 'ceph auth get client.<user>', on: 'a host of Ceph', if: 'for the key and the rights of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'with that key'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for the pod of the driver that fails'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- says: 'connecting failed: rados: ret=-1, Operation not permitted'
  if: ['CephCluster no spec']
  means: 'Ceph refuses the user named in the CSI secret: wrong name, wrong key or too few rights'
  cure: 'Write userID (without the prefix client.) and userKey into the Secret that the StorageClass names, as "ceph auth get" prints them, and give the user the rights that ceph-csi documents. Then restart the pods of the driver.'
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {reads: 'ceph auth get client.<user>', on: 'a host of Ceph', if: 'for the key and the rights of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'with that key'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, for the pod of the driver that fails'}
  seen: 'failed to get connection: connecting failed: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/capabilities.md
- says: 'running mount args: [-t ceph v2:'
  lasts: true
  means: 'the mount was given no monitor address that it understands: it knows plain ones, and none with a prefix such as v2:'
  cure: 'Write plain addresses into monitors of config.json in the ConfigMap ceph-csi-config, one for each monitor, such as 192.0.2.1:6789, without v2: before and /0 behind. Then restart the pods of the driver.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'then, for the node plugin on {node}'}
  seen: 'an error (exit status 234) occurred while running mount args: [-t ceph v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0:/volumes/csi/a /b] stderr: unable to get monitor info from DNS SRV with service name: ceph-mon'
  source: https://github.com/ceph/ceph-csi/issues/3309
- says: 'missing domain labels [{...}] on node'
  lasts: true
  means: 'the driver is told to take its topology from node labels (--domainlabels) that the node does not have'
  cure: 'If you want no topology, take the labels out of topology.domainLabels in the values of the chart, or --domainlabels out of the manifest; else give every node these labels. The chart ceph-csi-rbd 3.12.0 sets them unasked: upgrade it to 3.12.1 or later.'
  run:
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'if you want topology, for each label and node'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if you want none, without Helm, to take --domainlabels out'}
  seen: 'missing domain labels [failure-domain/region failure-domain/zone] on node "w1"'
  source: https://github.com/ceph/ceph-csi/issues/4775
- says: 'error mounting ceph root: {...}modprobe [ceph]'
  lasts: true
  means: 'the provisioner mounts the filesystem itself, and cannot load the kernel module ceph from its pod'
  cure: 'Mount /lib/modules of the host into the container csi-cephfsplugin of the provisioner, as the node plugin has it, or load the module on the nodes with "modprobe ceph". Better upgrade ceph-csi: later releases make volumes without a mount.'
  run:
  - {changes: 'modprobe ceph', on: '{node}', if: 'on each node that may run the provisioner'}
  seen: 'error mounting ceph root: an error occurred while running (45) modprobe [ceph]: exit status 1: '
  source: https://github.com/ceph/ceph-csi/issues/317
- says: 'clusterID must be set'
  means: the StorageClass has no parameter clusterID
  cure: Delete the StorageClass and recreate it with parameters.clusterID set to the namespace of the CephCluster. Parameters cannot be changed in place; existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = clusterID must be set'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/errors.go

# Access to Ceph
- says: 'connecting failed: rados: ret=-13, Permission denied'
  means: the key in the CSI secret is not the one that Ceph has for this user
  cure: Restart rook-ceph-operator, which writes the secrets rook-csi-* again, then delete the CSI pod. For an external cluster run the import script again. A secret of your own needs the key from "ceph auth get-key".
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the StorageClass names Rook''s secrets'}
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userKey":"<key>"}}''', if: 'for a secret of your own'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then, if a claim waits'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- says: 'connecting failed: rados: ret=-13'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the key in the CSI secret is not the one that Ceph has for this user'
  cure: 'Run create-external-cluster-resources.py on the external cluster again and import its output, which writes the CSI secrets anew. Then delete the CSI pod.'
  run:
  - {changes: 'python3 create-external-cluster-resources.py --rbd-data-pool-name <pool> --namespace {ns} --format bash', on: 'external-ceph', if: 'with the flags of the first import'}
  - {changes: '. import-external-cluster.sh', if: 'here, after pasting what that prints'}
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userKey":"<key>"}}''', if: 'if the import says that the secret exists, and leaves it'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then, if a claim waits'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go'
- says: 'connecting failed: rados: ret=-1, Operation not permitted'
  means: 'Ceph refuses the user named in the CSI secret: wrong name, wrong key or too few rights'
  cure: 'Write the user without the prefix client. (admin, not client.admin), with the key from "ceph auth get", not encoded twice. Give it the rights that ceph-csi documents. Rook''s own secrets are rook-csi-rbd-provisioner and rook-csi-cephfs-provisioner; name them in the StorageClass.'
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the key and the rights of the user'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"<user>","userKey":"<key>"}}''', if: 'for a secret of your own'}
  seen: 'rpc error: code = InvalidArgument desc = failed to get connection: connecting failed: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/4563
- says: 'desc = rados: ret=-1, Operation not permitted'
  means: the CSI user may log in, but has no right to write to these pools; for CephFS the rights ask for a tag that the pools lack
  cure: 'CephFS: set the tags with "ceph osd pool application set <metadata pool> cephfs metadata <filesystem>" and "... <data pool> cephfs data <filesystem>"; "tag cephfs metadata=" in the caps must name the filesystem, not the pool. RBD: give the user osd "profile rbd" for this pool with "ceph auth caps".'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application set <metadata pool> cephfs metadata {filesystem}', if: 'for CephFS'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool application set <data pool> cephfs data {filesystem}', if: 'and for each of its data pools'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for RBD, to see the rights that the user has'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd pool={pool}''', if: 'for RBD, repeating the other rights that it needs'}
  seen: 'failed to provision volume with StorageClass "cephfs": rpc error: code = Internal desc = rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/5195
- says: 'connecting failed: rados: ret=-110, Connection timed out'
  means: 'no monitor answers the CSI pod: wrong addresses, a firewall, or no quorum'
  cure: Open ports 3300, 6789 and 6800-7568 between CSI pods and storage nodes; from the CSI pod curl to port 3300 of a monitor must answer "ceph v2". If the monitors have no quorum, bring them back first.
  look: ['Pods {ns} app=rook-ceph-mon', 'ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them'}
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- says: 'connecting failed: rados: ret=-110, Connection'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  releases: 'rook >=1.16'
  lasts: true
  means: 'the Ceph daemons are reached through a Multus network, into which this node itself has no way'
  cure: 'Give every node an address on the public network of Multus, or a route to the addresses of its pods: volumes are mounted by the node, not by a pod. With macvlan the node needs a macvlan interface of its own, since it does not reach pods through the master interface.'
  look: ['CephCluster spec.network.selectors.public', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip route get <public address of an osd>', on: '{node}', if: 'to see whether the node has a way there'}
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go'
- says: 'resize volume "{volume}" by resizer "{prefix}.{family}.csi.ceph.com"{...}provided secret is empty'
  means: the volume names no secret for expanding, since its StorageClass had none when the volume was made
  cure: 'Set spec.csi.controllerExpandSecretRef of the PersistentVolume to the name and namespace of the secret (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). For new volumes recreate the StorageClass with csi.storage.k8s.io/controller-expand-secret-name and -namespace.'
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-{family}-provisioner","namespace":"{ns}"}}}}''', if: 'if the volume uses Rook''s secrets'}
  seen: 'resize volume "pvc-1" by resizer "rook-ceph.rbd.csi.ceph.com" failed: rpc error: code = Internal desc = provided secret is empty'
  source: https://github.com/rook/rook/issues/5379
- says: 'resize volume{...}provided secret is empty'
  means: the volume names no secret for expanding, since its StorageClass had none when the volume was made
  cure: 'Set spec.csi.controllerExpandSecretRef of the PersistentVolume to the name and namespace of the secret (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). For new volumes recreate the StorageClass with csi.storage.k8s.io/controller-expand-secret-name and -namespace.'
  look: ['PersistentVolume/{pv} spec.csi.driver']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-rbd-provisioner","namespace":"{ns}"}}}}''', if: 'for RBD with the secrets of Rook'}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"rook-csi-cephfs-provisioner","namespace":"{ns}"}}}}''', if: 'for CephFS with the secrets of Rook'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with controller-expand-secret-name and -namespace in the file'}
  seen: 'resize volume "pvc-1" by resizer "rook-ceph.rbd.csi.ceph.com" failed: rpc error: code = Internal desc = provided secret is empty'
  source: https://github.com/rook/rook/issues/5379
- says: 'snapshot{...}provided secret is empty'
  means: the VolumeSnapshotClass names no secret, so the driver may not take or delete snapshots
  cure: 'Add csi.storage.k8s.io/snapshotter-secret-name and -secret-namespace to the parameters of the VolumeSnapshotClass by recreating it (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner). Take the snapshot again. To delete an old one, set the annotations snapshot.storage.kubernetes.io/deletion-secret-* of its content.'
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'with snapshotter-secret-name and -namespace in the file'}
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'for an old snapshot whose deletion hangs'}
  seen: 'Failed to check and update snapshot content: failed to take snapshot of the volume 0001-0009-rook-ceph-1: "rpc error: code = InvalidArgument desc = provided secret is empty"'
  source: https://github.com/rook/rook/issues/8728
- says: 'failed to provision volume{...}provided secret is empty'
  means: the StorageClass names no secret for provisioning, or that secret has no data
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/provisioner-secret-name and -namespace (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner in the namespace of the CephCluster). The waiting claim is tried again by itself.'
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with provisioner-secret-name and -namespace in the file'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/issues/783
- says: 'MountVolume{...}provided secret is empty'
  means: the volume names no secret for mounting, since its StorageClass had none when the volume was made
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/node-stage-secret-name and -namespace (Rook: rook-csi-rbd-node or rook-csi-cephfs-node). A volume that holds data needs a new PersistentVolume object for the same volumeHandle with spec.csi.nodeStageSecretRef; set its reclaim policy to Retain before.'
  look: ['PersistentVolume/{pv} spec.csi.nodeStageSecretRef']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with node-stage-secret-name and -namespace in the file'}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if the volume holds data, before its object is made anew'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- says: 'provided secret is empty'
  weak: true
  means: the StorageClass or volume names no secret for this step, or the secret has no data
  cure: Add the missing pair csi.storage.k8s.io/...-secret-name and -secret-namespace (provisioner, controller-expand, node-stage) to the StorageClass by recreating it. Volumes that exist keep what their PersistentVolume says in spec.csi.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the missing pair of secret-name and secret-namespace in the file'}
  seen: 'GRPC error: rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/issues/783
- says: 'missing ID field ''{field}'' in secrets'
  means: 'the CSI secret has no key {field}'
  cure: 'Name the secrets that Rook writes in the StorageClass: rook-csi-rbd-provisioner and rook-csi-rbd-node, or rook-csi-cephfs-provisioner and rook-csi-cephfs-node. In a secret of your own add {field} with the Ceph user without "client.". Older ceph-csi wants adminID and adminKey for CephFS; give both pairs.'
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name'
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{field}":"<user>"}}''', if: 'for a secret of your own'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'or with the secrets of Rook in the file'}
  seen: 'rpc error: code = InvalidArgument desc = failed to get admin credentials from node stage secrets: missing ID field ''adminID'' in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/credentials.go
- says: 'missing key field ''{field}'' in secrets'
  means: 'the CSI secret has no value under {field}'
  cure: Put the key of the Ceph user ("ceph auth get-key") under {field}. If Rook wrote the secret, restart rook-ceph-operator, which writes it again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook wrote the secret'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{field}":"<key>"}}''', if: 'for a secret of your own, with what ceph auth get-key prints'}
  seen: 'rpc error: code = Internal desc = missing key field ''userKey'' in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/credentials.go
- says: 'error getting secret {secret} in namespace {where}: secrets'
  means: 'the StorageClass names secret {secret} in namespace {where}, which does not exist'
  cure: 'Recreate the StorageClass with the name and namespace of a Secret that exists: Rook keeps rook-csi-rbd-provisioner, rook-csi-rbd-node and their CephFS siblings in the namespace of the CephCluster. A PersistentVolume that exists keeps the wrong name, so for these create the Secret {secret} as a copy of the right one. If Rook''s own are missing, the CephCluster is not ready yet.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the right name and namespace in the file'}
  - {changes: 'kubectl -n {ns} get secret <right-secret> -o json | jq ''{apiVersion, kind, type, data, metadata: {"name": "{secret}"}}'' | kubectl -n {where} create -f -', if: 'for volumes that exist, with the Secret that they should name'}
  seen: 'failed to provision volume with StorageClass "ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go

# Pools and file systems
- says: 'pool ({pool}) not found in Ceph cluster'
  means: 'pool {pool}, named by the StorageClass, does not exist in Ceph'
  cure: Create CephBlockPool {pool}, or recreate the StorageClass with the right pool if the name is mistyped. The data pool of a CephFilesystem is called <file system>-data0 or <file system>-<pool name>.
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the name is mistyped, with the right pool in the file'}
  seen: 'rpc error: code = Internal desc = pool not found: pool (replicapool) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- says: 'pool ID({id}) not found in Ceph cluster'
  means: 'the volume lies in a pool with number {id}, which no longer exists'
  cure: 'Find out who deleted the pool: a pool created again under the same name has another number and none of the old images. If the cluster was restored or mirrored, map the old number to the new one with a ClientProfileMapping. Otherwise restore the data from a backup into a new volume.'
  seen: 'pool not found: pool ID(4) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- says: 'could not find metadata pool for {fs}'
  means: the file system in fsName of the StorageClass does not exist in Ceph
  cure: 'Recreate the StorageClass with the name of an existing CephFilesystem in fsName. If the name is right, the operator has not created the file system yet: its status says why.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the name is wrong, with an existing CephFilesystem in fsName'}
  seen: 'rpc error: code = InvalidArgument desc = pool not found: could not find metadata pool for myfs'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/core/filesystem.go
- says: 'empty pool name or topologyConstrainedPools to provision volume'
  means: the StorageClass has no parameter pool
  cure: Delete the StorageClass and recreate it with parameters.pool set to the name of a CephBlockPool.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the name of a CephBlockPool in parameters.pool'}
  seen: 'rpc error: code = InvalidArgument desc = missing required parameter: empty pool name or topologyConstrainedPools to provision volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'missing or empty pool name to provision volume from'
  means: the StorageClass has no parameter pool
  cure: Delete the StorageClass and recreate it with parameters.pool set to the name of a CephBlockPool.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the name of a CephBlockPool in parameters.pool'}
  seen: 'rpc error: code = InvalidArgument desc = missing or empty pool name to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go

# Requests that pile up
- says: 'an operation with the given Volume ID {id} already exists'
  weak: true
  means: an earlier request for the same volume still hangs in the driver, mostly because Ceph does not answer
  cure: 'Repair what holds the first request: look at the health of Ceph and at the way from the CSI pod to monitors and OSDs. Then restart the provisioner pods (if a claim waits) or the node plugin on the node of the pod (if a mount waits); that drops the hanging request.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when Ceph answers again, if a claim waits'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-csi-common-issues.md
- says: 'an operation with the given Snapshot ID {id} already exists'
  weak: true
  means: an earlier request for the same snapshot still hangs in the driver, mostly because Ceph does not answer
  cure: Look at the health of Ceph. When it is well again, restart the provisioner pods so that they drop the hanging request.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when Ceph is well again'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Snapshot ID snapshot-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/idlocker.go
- says: 'desc = an operation with the given Snapshot ID'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, so every request that touches them hangs'
  cure: 'Bring the OSDs back that hold the inactive placement groups; the request is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'rpc error: code = Aborted desc = an operation with the given Snapshot ID snapshot-11111111-2222-3333-4444-555555555555 already exists'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/idlocker.go'

# Mapping RBD images on a node
- says: 'rbd image {image} is still being used'
  means: another node still has the image open, often one that crashed or lost its network
  cure: 'Delete the old pod on the node that "rbd status" shows as watcher. If that node is dead for certain, taint it with node.kubernetes.io/out-of-service or block its address with "ceph osd blocklist add"; never while it may still write. A blocklist entry expires after one hour unless you give a time in seconds.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {image}'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the old pod on the node of that watcher'}
  - {disrupts: 'kubectl taint nodes <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if the node of that watcher is powered off for certain'}
  seen: 'rpc error: code = Internal desc = rbd image replicapool/csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/issues/4375
- says: 'RBD image feature set mismatch'
  means: the image has features that the kernel of the node does not know
  cure: 'Install a newer kernel on the node, or turn off the features that the message lists with "rbd feature disable". For new volumes set imageFeatures of the StorageClass to layering, which every kernel supports.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> <features>', if: 'if the kernel stays, for each image that exists'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'RBD image feature set mismatch. You can disable features unsupported by the kernel with "rbd feature disable replicapool/csi-vol-1 object-map fast-diff deep-flatten".'
  source: https://github.com/ceph/ceph/pull/13812
- says: 'unsupported krbd Feature'
  means: the kernel of the node lacks a feature that the StorageClass asks for in imageFeatures
  cure: 'Install a newer kernel (5.4 or later knows all features of Rook''s examples), or recreate the StorageClass with imageFeatures: layering. For volumes that exist turn the feature off with "rbd feature disable".'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> <features>', if: 'if the kernel stays, for each image that exists'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rpc error: code = Internal desc = unsupported krbd Feature'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- says: 'wrong fs type, bad option, bad superblock on /dev/{device}'
  means: 'the kernel of this node cannot read the file system of the volume: it was made by newer XFS tools than the kernel knows, or it is damaged'
  cure: 'Upgrade the kernel of this node, or run the pod on a newer one, if its kernel log (dmesg) says "Superblock has unknown ... features"; for new volumes ext4 helps too (csi.storage.k8s.io/fstype). Otherwise take a snapshot first, then repair with fsck or xfs_repair. Never format the volume.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'if the kernel is too old, so that the pod goes elsewhere'}
  - {reads: 'dmesg -T | grep -iE ''xfs|ext4|superblock'' | tail -20', on: '{node}'}
  seen: 'mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/kubernetes.io/csi/globalmount: wrong fs type, bad option, bad superblock on /dev/rbd0, missing codepage or helper program, or other error.'
  source: https://github.com/ceph/ceph-csi/issues/966
- says: 'desc = flatten in progress'
  means: Ceph still copies the data of the snapshot into this clone, as its chain of clones grew too long
  cure: 'Wait: the claim is tried again by itself. If the task does not move on, let another mgr take over ("ceph mgr fail"), since the mgr does this work.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the task does not move on'}
  seen: 'rpc error: code = Aborted desc = flatten in progress'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/errors.go
- says: 'rbd: map failed: (22) Invalid argument'
  means: the kernel of the node does not understand a map option, mostly ms_mode, which needs kernel 5.11
  cure: 'Install kernel 5.11 or later on the node. If that cannot be, set spec.network.connections.requireMsgr2, encryption and compression of the CephCluster to false, so that clients use port 6789. Read the kernel log of the node: it names the option.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"requireMsgr2":false,"encryption":{"enabled":false},"compression":{"enabled":false}}}}}''', if: 'if the kernel must stay below 5.11, and traffic may go unencrypted'}
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/11541
- says: 'rbd: map failed: (95) Operation not supported'
  means: the kernel of the node is too old for the features of this RBD image, such as object-map, fast-diff and deep-flatten
  cure: 'Install kernel 5.4 or later on the node; 3.10 of CentOS 7 knows few features. Or set imageFeatures: layering in the StorageClass for new volumes, and take the other features off old images with "rbd feature disable".'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> <features>', if: 'if the kernel stays, for each image that exists'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: sysfs write failed rbd: map failed: (95) Operation not supported'
  source: https://github.com/rook/rook/issues/9514
- says: 'rbd: map failed: (6) No such device or address'
  means: the kernel of the node does not know a feature of this RBD image
  cure: 'Install kernel 5.4 or later on the node, or take the features that the kernel log names off the image with "rbd feature disable". For new volumes set imageFeatures: layering in the StorageClass.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> <features>', if: 'if the kernel stays, for each image that exists'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: sysfs write failed rbd: map failed: (6) No such device or address'
  source: https://github.com/ceph/ceph/pull/13812
- says: 'rbd: map failed: (13) Permission denied'
  means: the Ceph user of the node plugin lacks rights, often the right to block the dead owner of an exclusive lock
  cure: 'Give the user mon "profile rbd" and osd "profile rbd". Rook''s own user client.csi-rbd-node has them. If the kernel log says "failed to blocklist client", only images with the feature exclusive-lock are hit.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if it lacks them, repeating the other rights that it has'}
  seen: 'rbd: sysfs write failed rbd: map failed: (13) Permission denied'
  source: https://github.com/ceph/ceph-csi/issues/5150
- says: 'rbd: map failed: (5) Input/output error'
  means: 'the kernel of the node cannot speak with this Ceph cluster, mostly because it is too old or lacks a feature'
  cure: Install a kernel of 4.17 or later on the node, or lower the CRUSH tunables and the required client release of Ceph. The kernel log of the node names the lacking feature ("feature set mismatch").
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'
  source: https://github.com/ceph/ceph-csi/issues/2397
- says: 'rbd: map failed: (30) Read-only file system'
  means: '/sys is mounted read-only in the plugin pod, as in kind, minikube with Docker and other clusters inside containers'
  cure: Run the node as a virtual machine, or on the host; krbd does not work from a nested container. On other nodes look whether the image is a mirror that is not primary, and promote it only after the other side was demoted.
  seen: 'rbd: sysfs write failed rbd: map failed: (30) Read-only file system'
  source: https://github.com/rook/rook/issues/9466
- says: 'cannot map image {image} it is not primary'
  means: the image is the secondary copy of a mirrored volume and must not be written here
  cure: 'If this site shall take over, demote the image at the other site first, then promote it here through the VolumeReplication (replicationState: primary). If not, run the application at the other site.'
  run:
  - {changes: 'kubectl -n {claim_ns} patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'if this site shall take over, after the image was demoted at the other'}
  seen: 'cannot map image replicapool/csi-vol-1 it is not primary'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'rbd {image} is still being used'
  means: the image cannot be deleted while a node has it open
  cure: Delete the pod or VolumeAttachment that still uses the volume; "rbd status" shows its node, and a watcher of a dead node goes after some 30 seconds. The deletion is repeated by itself.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {pool}/{image}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that still uses it on the node of that watcher'}
  seen: 'rpc error: code = Internal desc = rbd csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- says: 'rbd: map failed: (110) Connection timed out'
  means: the kernel of this node gets no answer from monitors or OSDs
  cure: Open ports 3300, 6789 and 6800-7568 from this node to all monitor and OSD addresses; volumes can be created while only the OSDs are blocked. For an external cluster check that the nodes have a route to its public network. Look for OSDs that are down as well.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them'}
  seen: 'rbd: sysfs write failed rbd: map failed: (110) Connection timed out'
  source: https://github.com/rook/rook/issues/12759
- says: 'rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  means: Ceph has blocked the address of this node (blocklist), after a fence or a broken lock
  cure: 'If the node is healthy and rebooted since the fence, delete its NetworkFence or take the out-of-service taint away, then remove its address with "ceph osd blocklist rm". Reboot the node first if it still has images mapped from before.'
  look: ['Node spec.taints.*.key']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl taint nodes {node} node.kubernetes.io/out-of-service-', if: 'if the node is healthy and was rebooted since the fence'}
  - {changes: 'kubectl delete networkfences.csiaddons.openshift.io <name>', if: 'then, if it has a NetworkFence'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'then, if its address is still listed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist range rm <cidr>', if: 'or if it is listed as a range'}
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/red-hat-storage/ocs-ci/issues/13690
- says: 'rbd: map failed: (2) No such file or directory'
  means: the image or its pool does not exist for the user of the node plugin, or the kernel has no rbd module
  cure: Load the module on the node ("modprobe rbd") if "rbd info" shows the image. If the image does not exist, find out who deleted it; a new claim will not bring the data back.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd info {pool}/<image>', if: 'to see whether the image exists'}
  - {changes: 'modprobe rbd', on: '{node}', if: 'if it does'}
  seen: 'rbd: sysfs write failed rbd: map failed: (2) No such file or directory'
  source: https://github.com/rancher-archives/rke/issues/362
- says: 'rbd: map failed: (1) Operation not permitted'
  means: Ceph refuses the user of the node plugin for this pool
  cure: Give the user behind --id in the message mon "profile rbd" and osd "profile rbd" for this pool (with erasure coding also for the data pool) by "ceph auth caps". If the external cluster script made its key with limited pools, run it again with this pool.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if it lacks them, repeating the other rights that it has'}
  seen: 'rbd: sysfs write failed rbd: map failed: (1) Operation not permitted'
  source: https://github.com/rook/rook/issues/12991
- says: 'rbd: unmap failed: (16) Device or resource busy'
  means: 'something on the node still holds the device: a leftover mount, another container with host mounts, or LVM'
  cure: Restart the container that keeps the mount, often a monitoring agent that mounts / without HostToContainer; "grep rbd /proc/*/mountinfo" on the node shows it. If LVM took the device, exclude /dev/rbd* in lvm.conf. A drain and reboot of the node also frees it.
  run:
  - {reads: 'grep /dev/rbd /proc/*/mountinfo', on: '{node}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod whose container keeps the mount'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if nothing else frees it, before the reboot'}
  seen: 'rbd: sysfs write failed rbd: unmap failed: (16) Device or resource busy'
  source: https://github.com/rook/rook/issues/7787
- says: 'Module rbd not found in directory'
  means: the kernel of the node has no rbd module
  cure: 'Install the package with the extra modules of your kernel (linux-modules-extra on Ubuntu and many ARM boards), or another kernel; then restart the node plugin pod. Without the module use only CephFS. On NixOS and in k3d the modules lie elsewhere: mount their folder into the plugin as volume lib-modules (NixOS: /run/current-system/kernel-modules/lib/modules, and /nix).'
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-1060-kvm'
  source: https://github.com/rook/rook/issues/1985
- says: 'Module rbd not found in'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  means: 'NixOS keeps its kernel modules in another folder than the one that the CSI plugin sees'
  cure: 'Mount /run/current-system/kernel-modules/lib/modules and /nix of the host into the plugin, by CSI_RBD_PLUGIN_VOLUME and CSI_RBD_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config, from Rook 1.20 by nodePlugin.volumes of the Driver. The pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_RBD_PLUGIN_VOLUME and CSI_RBD_PLUGIN_VOLUME_MOUNT'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com', if: 'from Rook 1.20, for nodePlugin.volumes'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-1060-kvm'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Getting-Started/Prerequisites/prerequisites.md'
- says: could not insert 'ceph'
  lasts: true
  means: the container cannot load the kernel module ceph on this node; its modprobe is often older than the modules of the node
  cure: Load the module on the node itself with "modprobe ceph", and write ceph into /etc/modules-load.d/ceph.conf, so that it is loaded at every boot. Then delete the node plugin pod. If modprobe fails there too, reinstall the package linux-modules of the running kernel, or sign the module for Secure Boot.
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded'}
  seen: 'modprobe failed (an error (exit status 1) occurred while running modprobe args: [ceph]): "modprobe: ERROR: could not insert ''ceph'': Exec format error\n"'
  source: https://github.com/canonical/microk8s/issues/4362
- says: could not insert 'rbd'
  lasts: true
  means: the container cannot load the kernel module rbd on this node; its modprobe is often older than the modules of the node
  cure: Load the module on the node itself with "modprobe rbd", and write rbd into /etc/modules-load.d/ceph.conf, so that it is loaded at every boot. Then delete the node plugin pod. If modprobe fails there too, reinstall the package linux-modules of the running kernel, or sign the module for Secure Boot.
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded'}
  seen: 'modprobe failed (an error (exit status 1) occurred while running modprobe args: [rbd]): "modprobe: ERROR: could not insert ''rbd'': Exec format error\n"'
  source: https://github.com/canonical/microk8s/issues/4362
- says: 'Module ceph not found in directory'
  means: the kernel of the node has no ceph module, so CephFS cannot be mounted by the kernel
  cure: 'Install the package with the extra modules of your kernel (linux-modules-extra on Ubuntu), or another kernel; then restart the node plugin pod. Until then set cephFsClientType of the CephFS Driver to autodetect (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "false"). On NixOS and in k3d the modules lie elsewhere: mount their folder into the plugin as volume lib-modules (NixOS: /run/current-system/kernel-modules/lib/modules, and /nix).'
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"false"}}''', if: 'until the module is there, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"autodetect"}}''', if: 'until the module is there, from Rook 1.20'}
  seen: 'modprobe: FATAL: Module ceph not found in directory /lib/modules/5.15.0-1060-kvm'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/mounter/kernel.go
- says: 'Module ceph not found in'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  means: 'NixOS keeps its kernel modules in another folder than the one that the CSI plugin sees'
  cure: 'Mount /run/current-system/kernel-modules/lib/modules and /nix of the host into the plugin, by CSI_CEPHFS_PLUGIN_VOLUME and CSI_CEPHFS_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config, from Rook 1.20 by nodePlugin.volumes of the Driver. The pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_CEPHFS_PLUGIN_VOLUME and CSI_CEPHFS_PLUGIN_VOLUME_MOUNT'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com', if: 'from Rook 1.20, for nodePlugin.volumes'}
  seen: 'modprobe: FATAL: Module ceph not found in directory /lib/modules/5.15.0-1060-kvm'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Getting-Started/Prerequisites/prerequisites.md'
- says: 'running modprobe args: [ceph]'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  means: 'NixOS keeps its kernel modules in another folder than the one that the CSI plugin sees'
  cure: 'Mount /run/current-system/kernel-modules/lib/modules and /nix of the host into the plugin, by CSI_CEPHFS_PLUGIN_VOLUME and CSI_CEPHFS_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config, from Rook 1.20 by nodePlugin.volumes of the Driver. The pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_CEPHFS_PLUGIN_VOLUME and CSI_CEPHFS_PLUGIN_VOLUME_MOUNT'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com', if: 'from Rook 1.20, for nodePlugin.volumes'}
  seen: 'rpc error: code = Internal desc = an error (exit status 1) occurred while running modprobe args: [ceph]'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Getting-Started/Prerequisites/prerequisites.md'
- says: 'no ceph mounters found on system'
  means: the node has neither the ceph kernel module nor ceph-fuse
  cure: Install a kernel with the ceph module on the node and restart the CephFS node plugin pod.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the node has the module'}
  seen: 'no ceph mounters found on system'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/mounter/volumemounter.go
- says: 'does not support required features'
  in: [csi-, rook-ceph.]
  means: the kernel of the node is older than some functions of ceph-csi want (deep-flatten and others)
  cure: Install kernel 5.4 or later on the node if images with more than the feature layering are used; otherwise leave it.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'kernel 4.1.0-25.el7.x86_64 does not support required features'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/util.go
- says: 'failed to blocklist client'
  means: a dead client still owns the exclusive lock of the image, and this Ceph user may not block it
  cure: 'Give the user of the node plugin mon "profile rbd"; plain "allow r" is not enough. Until then remove the old lock with "rbd lock rm" after making sure that its owner is dead.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'repeating the other rights that it has'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock ls {pool}/<image>', if: 'until then, to see who owns the lock'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd lock rm {pool}/<image> ''<lock id>'' <locker>', if: 'if that owner is dead for certain'}
  seen: 'rbd: rbd0: failed to blocklist client3363889: -13'
  source: https://github.com/ceph/ceph-csi/issues/5150
- says: 'does not exist and no size was specified'
  means: the device was mapped, but its file in /dev is not in the plugin pod
  cure: Restart the node plugin pod on this node; it must mount /dev of the host. If the node itself runs in a container (kind, Docker), use a virtual machine.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'unless rbd-nbd is in use on {node}'}
  seen: 'failed to run mkfs error: exit status 1, output: mke2fs 1.45.6 The file /dev/rbd2 does not exist and no size was specified.'
  source: https://github.com/ceph/ceph-csi/issues/4050

# Access modes and parameters
- says: 'multi node access modes are only supported on rbd `block` type volumes'
  means: the claim asks for ReadWriteMany on a block storage class with a file system
  cure: 'Use a CephFS StorageClass for ReadWriteMany with files, or ReadWriteOnce on RBD. ReadWriteMany on RBD needs volumeMode: Block, as virtual machines use it. The claim must be deleted and recreated.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  seen: 'rpc error: code = InvalidArgument desc = multi node access modes are only supported on rbd `block` type volumes'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- says: 'RWX access mode request is only valid for volumes with access type `block`'
  means: a pod wants a block volume with a file system on several nodes at once
  cure: 'Use a CephFS StorageClass for ReadWriteMany with files, or volumeMode: Block with a program that can share a device.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  seen: 'rpc error: code = InvalidArgument desc = rbd: RWX access mode request is only valid for volumes with access type `block`'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- says: 'readOnly accessMode is supported only with content source'
  means: the claim asks for ReadOnlyMany but has no snapshot or volume to copy, so it would stay empty
  cure: Set dataSource of the claim to a VolumeSnapshot or another claim, or ask for ReadWriteOnce.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  seen: 'rpc error: code = InvalidArgument desc = readOnly accessMode is supported only with content source'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/validate.go
- says: 'feature {one} requires {other} to be set'
  means: 'imageFeatures of the StorageClass has {one} without {other}'
  cure: 'Recreate the StorageClass with both features, for example imageFeatures: layering,exclusive-lock,object-map,fast-diff.'
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {other} added to imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = feature fast-diff requires object-map to be set'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'desc = invalid feature'
  means: imageFeatures of the StorageClass has a word that ceph-csi does not know, or blanks between the words
  cure: Recreate the StorageClass. Allowed are layering, exclusive-lock, object-map, fast-diff, deep-flatten and journaling, with commas and no blanks.
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with imageFeatures corrected in the file'}
  seen: 'rpc error: code = InvalidArgument desc = invalid feature  exclusive-lock'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go

# Snapshots and clones
- says: 'snapshots count {count} on image: {image} reached configured hard limit'
  means: 'the image has {count} snapshots, more than ceph-csi allows'
  cure: 'Delete VolumeSnapshots that are no longer needed, and look whether their RBD snapshots go as well. ceph-csi flattens clones in the background to free the rest; wait for the tasks of "ceph rbd task list".'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  seen: 'snapshots count 452 on image: replicapool/csi-vol-1 reached configured hard limit 450'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- says: 'flatten is in progress for image {image}'
  weak: true
  means: a clone is being made independent of its parent before it can be used
  cure: 'Wait; the request is repeated until the copy is done. If "ceph rbd task list" shows no progress, look at the active mgr, whose module rbd_support does the work, and restart it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if the task does not move on'}
  seen: 'rpc error: code = Aborted desc = flatten in progress: flatten is in progress for image csi-vol-1'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'clone from snapshot is pending'
  means: CephFS copies the files of the snapshot and has not come to this clone yet
  cure: 'Wait: a clone of CephFS is a full copy. The claim binds by itself. Look at the progress with "ceph fs clone status"; only four clones run at once by default (mgr/volumes/max_concurrent_clones).'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> --group_name csi', if: 'for the progress'}
  seen: 'rpc error: code = Aborted desc = clone from snapshot is pending'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- says: 'clone from snapshot is already in progress'
  means: CephFS is still copying the files of the snapshot
  cure: 'Wait: a clone of CephFS is a full copy, Ceph makes four at a time (max_concurrent_clones), and the claim binds by itself. If none ends for hours, too many were asked for at once: cancel some (ceph fs clone cancel), and clone fewer at a time; Ceph 18.2.4 and later refuse what is too much. For read-only use set backingSnapshot: "true" in the StorageClass, which needs no copy.'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone cancel {filesystem} <subvolume> --group_name csi', if: 'if none ends for hours, for each clone that can wait'}
  seen: 'rpc error: code = Aborted desc = clone from snapshot is already in progress'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- says: 'snapshot {id} has pending clones'
  means: a volume is still being made from the snapshot, so it cannot be deleted
  cure: Wait until the claims made from this snapshot are bound; the deletion then goes through. If such a claim was given up, delete it.
  seen: 'rpc error: code = FailedPrecondition desc = snapshot 0001-0009-rook-ceph-0000000000000001-1111 has pending clones'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- says: 'volume has snapshots'
  means: the CephFS volume cannot be deleted while it has snapshots
  cure: Delete the VolumeSnapshots of this volume, or the volume groups that made them; the PersistentVolume then goes by itself.
  seen: 'rpc error: code = FailedPrecondition desc = volume has snapshots'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go
- says: 'is smaller than source volume size'
  means: the new claim asks for less space than the volume or snapshot that it copies
  cure: Delete the claim and create it with at least the size of its source.
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'rpc error: code = InvalidArgument desc = cannot clone from volume csi-vol-1: volume size 1073741824 is smaller than source volume size 5368709120'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'snapshot {name} not bound'
  means: 'VolumeSnapshot {name} has no content yet, so no volume can be made from it'
  cure: 'Install the snapshot-controller of external-snapshotter, which Rook does not bring, and set snapshotPolicy: volumeSnapshot of the Driver. If the VolumeSnapshot has an error in its status, repair what that names, mostly the VolumeSnapshotClass.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'if no snapshot-controller is installed, in the release of the image csi-snapshotter'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'from Rook 1.20, if the snapshotPolicy is none'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name snap-1: snapshot snap-1 not bound'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'is not handled by CSI driver of StorageClass'
  means: the snapshot was made by another driver than the one of the StorageClass
  cure: Create the claim with a StorageClass of the driver that made the snapshot; RBD snapshots cannot be restored to CephFS.
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'snapshotcontent snapcontent-1 for snapshot snap-1 is not handled by CSI driver of StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'is less than the size {size} for the source snapshot'
  means: 'the new claim asks for less space than its snapshot needs ({size} bytes)'
  cure: Delete the claim and create it with at least the restoreSize of the VolumeSnapshot.
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'requested volume size 1073741824 is less than the size 5368709120 for the source snapshot snap-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'cannot find default snapshot class'
  means: no VolumeSnapshotClass for this driver is marked as default
  cure: 'Name a class in spec.volumeSnapshotClassName, or annotate one with snapshot.storage.kubernetes.io/is-default-class: "true". Its driver must be the provisioner of the StorageClass.'
  look: ['StorageClass/{storageclass} provisioner']
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> --overwrite snapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'failed to get input parameters to create snapshot snap-1: "cannot find default snapshot class"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'cannot snapshot a snapshot-backed volume'
  means: the source volume is itself only a view of a snapshot (backingSnapshot)
  cure: Take the snapshot from the original volume, or create the claim from a StorageClass without backingSnapshot.
  seen: 'rpc error: code = InvalidArgument desc = cannot snapshot a snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- says: 'cannot expand snapshot-backed volume'
  means: the volume is only a read-only view of a snapshot and has no size of its own
  cure: Create a claim from a StorageClass without backingSnapshot and copy the data if more space is needed.
  seen: 'rpc error: code = InvalidArgument desc = cannot expand snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- says: 'backingSnapshot may be used only with read-only access modes'
  means: the StorageClass makes views of snapshots, which cannot be written
  cure: Ask for ReadOnlyMany in the claim, or use a StorageClass without backingSnapshot, which makes a full copy.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  seen: 'rpc error: code = InvalidArgument desc = backingSnapshot may be used only with read-only access modes'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/controllerserver.go
- says: 'clone from snapshot failed'
  means: CephFS could not copy the snapshot; the words after it give the reason
  cure: Free space if the pool or the quota is full. ceph-csi removes the failed clone and tries again; if not, delete the claim and recreate it.
  seen: 'rpc error: code = Internal desc = clone from snapshot failed: No space left on device (errno)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/errors/errors.go

# Encryption
- says: 'missing encryption passphrase in secrets'
  means: the volume is encrypted with a passphrase from the CSI secret, and that secret has none
  cure: Add encryptionPassphrase to the secret that the StorageClass names for provisioner and node-stage. For volumes that exist it must be the very passphrase they were made with. If another key store is meant, set encryptionKMSID in the StorageClass.
  look:
  - 'StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/node-stage-secret-name'
  - 'StorageClass/{storageclass} parameters.encryptionKMSID'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'for each of the two secrets, with the very passphrase of the volumes that exist'}
  seen: 'rpc error: code = InvalidArgument desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/secretskms.go
- says: 'can not encrypt rbdImage {image} that already has file system: {fs}'
  means: the volume is marked as encrypted but its image already holds an unencrypted file system
  cure: Do not format it. Create a new claim from an encrypted StorageClass and copy the files, or clear encrypted in the static PersistentVolume if the image was never meant to be encrypted.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encrypted']
  seen: 'can not encrypt rbdImage replicapool/image-1 that already has file system: ext4'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- says: 'could not find KMS provider "{name}"'
  means: 'the key store configuration names a type {name} that ceph-csi does not know'
  cure: 'Correct KMS_PROVIDER or encryptionKMSType in the key store ConfigMap: vault, vaulttokens, vaulttenantsa, metadata, kmip, aws-metadata, aws-sts-metadata, azure-kv, ibmkeyprotect.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'invalid encryption kms configuration: could not find KMS provider "vaults"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- says: 'could not get KMS configuration for "{id}"'
  means: encryptionKMSID of the StorageClass is not in the key store ConfigMap
  cure: Add an entry {id} to ConfigMap rook-ceph-csi-kms-config, or recreate the StorageClass with an ID that exists. Volumes that exist need the very store they were made with.
  look: ['StorageClass/{storageclass} parameters.encryptionKMSID']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'to add the entry {id}'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'or with an encryptionKMSID that exists'}
  seen: 'could not get KMS configuration for "vault-1" (have [kms-2])'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- says: 'configmap "rook-ceph-csi-kms-config" not found'
  means: encryption is turned on for the CSI driver, but its ConfigMap with the key stores is missing
  cure: 'Create ConfigMap rook-ceph-csi-kms-config in the namespace of the operator, even with an empty config.json "{}". If no volume is encrypted, turn encryption off instead (spec.encryption of the Driver; Rook 1.19 and earlier: CSI_ENABLE_ENCRYPTION "false").'
  run:
  - {changes: 'kubectl -n {operator_ns} create configmap rook-ceph-csi-kms-config --from-literal=config.json=''{}'''}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'instead, if no volume is encrypted, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"encryption":null}}''', if: 'instead, if no volume is encrypted, from Rook 1.20'}
  seen: 'MountVolume.SetUp failed for volume "rook-ceph-csi-kms-config" : configmap "rook-ceph-csi-kms-config" not found'
  source: https://github.com/rook/rook/issues/11454
- says: 'request to vault failed'
  means: the key store Vault refused or did not answer the request for the key of a volume
  cure: Unseal Vault if the words after it say "sealed"; "permission denied" means that its policy or role lacks this path; a certificate error a wrong VAULT_CACERT. The volumes mount by themselves afterwards.
  run:
  - {changes: 'vault operator unseal', if: 'if Vault is sealed, once for each key share'}
  seen: 'saving passphrase at rook/csi-vol-1 request to vault failed: Error making API request. Code: 503. Errors: * Vault is sealed'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go
- says: 'failed connecting to Vault'
  means: the key store Vault cannot be reached from the CSI pod
  cure: 'Correct vaultAddress (VAULT_ADDR) in the key store ConfigMap and look whether Vault runs. Node plugins use the host network: give an address that hosts can resolve and reach.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'failed connecting to Vault: dial tcp: lookup vault.vault.svc on 192.0.2.53:53: no such host'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/vault.go

# Mounting CephFS
- says: 'mount error: no mds'
  means: no MDS of the file system is active, or the mount uses a protocol that does not fit the monitor port
  cure: 'Bring the rook-ceph-mds pods back to Ready. If "ceph fs status" shows an active MDS, correct spec.csi.cephfs.kernelMountOptions of the CephCluster: port 3300 needs ms_mode=prefer-crc (or secure), port 6789 must have no ms_mode.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephCluster spec.csi.cephfs.kernelMountOptions']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'if an MDS is active, the monitors have port 3300, and no other options are set'}
  seen: 'mount error: no mds (Metadata Server) is up. The cluster might be laggy, or you may not be authorized'
  source: https://github.com/rook/rook/issues/15223
- says: 'mount error 13 = Permission denied'
  means: 'Ceph refuses the CephFS user of the node plugin: wrong key, or no rights on this path or file system'
  cure: Restart rook-ceph-operator, which repairs its own CSI users. Give a user of your own (name= in the message) mds "allow rw", osd "allow rw tag cephfs *=*" and mon "allow r". After a restore or an import put its key into the secret again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the user is one of Rook''s'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the key and the rights of a user of your own'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''allow r'' mgr ''allow rw'' mds ''allow rw'' osd ''allow rw tag cephfs *=*''', if: 'if it lacks rights, repeating the others that it has'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'after a restore or an import'}
  seen: 'mount error 13 = Permission denied'
  source: https://github.com/ceph/ceph-csi/issues/4086
- says: 'mount error 13 ='
  unless: '-o name=client.'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the external Ceph cluster refuses the CephFS user of the node plugin: its key or its rights were changed there'
  cure: 'Run create-external-cluster-resources.py on the external cluster again and import its output, which writes the CSI secrets anew. The mount is repeated by itself.'
  run:
  - {changes: 'python3 create-external-cluster-resources.py --rbd-data-pool-name <pool> --cephfs-filesystem-name <filesystem> --namespace {ns} --format bash', on: 'external-ceph', if: 'with the flags of the first import'}
  - {changes: '. import-external-cluster.sh', if: 'here, after pasting what that prints'}
  - {changes: 'kubectl -n {ns} patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'if the import says that the secret exists, and leaves it'}
  seen: 'mount error 13 = Permission denied'
  source: 'https://github.com/ceph/ceph-csi/issues/4086'
- says: 'mount error 110 = Connection timed out'
  means: the kernel of this node gets no answer from the monitors or the MDS
  cure: 'Open ports 3300, 6789 and 6800-7568 from this node to monitors, MDS and OSDs, and look whether they run. If the message has port 3300 without ms_mode, set spec.csi.cephfs.kernelMountOptions: ms_mode=prefer-crc.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephCluster spec.csi.cephfs.kernelMountOptions']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'if the message has port 3300 without ms_mode, and no other options are set'}
  seen: 'mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/11521
- says: 'mount error 110 ='
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'no MDS of this file system is active, so nothing of it can be mounted'
  cure: 'Bring the rook-ceph-mds pods back to Ready: read why they restart or cannot be scheduled. The mount is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'mount error 110 = Connection timed out'
  source: 'https://github.com/rook/rook/issues/11521'
- says: 'mount error 22 = Invalid argument'
  means: the kernel of the node does not know a mount option, often ms_mode (kernel 5.11) or a mistyped one
  cure: Remove the wrong option from mountOptions of the StorageClass; volumes that exist keep it in spec.mountOptions of the PersistentVolume. For ms_mode install kernel 5.11 or later.
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if an option is wrong, for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  seen: 'mount error 22 = Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/4213
- says: 'mount error 16 = Device or resource busy'
  means: the mount option fsc is in use on this node for the same file system already
  cure: Remove fsc from mountOptions, or from the mount that the host itself has; the file cache allows one per file system.
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'to take fsc out for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  - {reads: 'findmnt -t ceph -O fsc', on: '{node}'}
  seen: 'mount error 16 = Device or resource busy'
  source: https://github.com/ceph/ceph-csi/issues/5047
- says: 'mount error 2 = No such file or directory'
  means: the path or file system of the volume does not exist in Ceph
  cure: 'Compare rootPath and fsName of the PersistentVolume with "ceph fs ls" and "ceph fs subvolume ls". If the subvolume was deleted, restore the data from a backup into a new volume.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.fsName'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name csi'}
  seen: 'mount error 2 = No such file or directory'
  source: https://github.com/rook/rook/issues/2800
- says: 'subvolume group ''{group}'' does not exist'
  means: 'CephFS has no subvolume group {group}, in which the CSI driver puts its volumes'
  cure: 'Create a CephFilesystemSubVolumeGroup {group} for this file system, or look why the operator has not made it. Volumes that lay in a deleted group are gone with it.'
  seen: 'Error ENOENT: subvolume group ''csi'' does not exist'
  source: https://github.com/rook/rook/issues/6183
- says: 'invalid value specified for ceph.dir.subvolume'
  means: the directory /volumes/csi was itself marked as a subvolume, so no volume can be made below it
  cure: 'Mount the file system and clear the mark with "setfattr -n ceph.dir.subvolume -v 0 /volumes/csi"; then restart the CephFS provisioner.'
  run:
  - {changes: 'setfattr -n ceph.dir.subvolume -v 0 <mount point>/volumes/csi', on: 'a host that mounts the filesystem', if: 'where the root of the file system is mounted'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'rpc error: code = Internal desc = rados: ret=-22, Invalid argument: "invalid value specified for ceph.dir.subvolume"'
  source: https://github.com/ceph/ceph-csi/issues/1939
- says: 'transport endpoint is not connected'
  unless: 'RGWWatcher'
  means: the ceph-fuse process of the volume died, mostly because the node plugin pod was restarted
  cure: 'Delete the application pods that use the volume on this node; they mount it again. Use the kernel client to avoid it: cephFsClientType kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true").'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for each pod on {node} that uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'to avoid it, up to Rook 1.19 (the node plugins restart, which ends other mounts of ceph-fuse)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20'}
  seen: 'stat /var/lib/kubelet/pods/1111/volumes/kubernetes.io~csi/pvc-1/mount: transport endpoint is not connected'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/ceph-mount-corruption.md

# Workloads of the CSI operator
- says: 'OOMKilled'
  in: ['ceph-csi-controller-manager']
  means: the ceph-csi-operator needs more memory than its limit allows
  cure: Raise the memory limit of its container manager, also in the chart or manifest that installs it. Drivers that run go on meanwhile.
  look: ['Deployment/ceph-csi-controller-manager spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set resources deployment ceph-csi-controller-manager -c manager --limits=memory=512Mi', if: 'if the limit is lower than that'}
  - {disrupts: 'kubectl -n {operator_ns} set resources deployment ceph-csi-controller-manager -c manager --limits=memory=<more>', if: 'otherwise'}
  seen: 'manager terminated: OOMKilled (exit code 137)'
  source: https://github.com/rook/rook/issues/16962
- says: 'OOMKilled'
  in: [csi-, rook-ceph., ceph-csi]
  means: the memory limit of this CSI container is too small for the number of volumes
  cure: 'Raise the limit: resources of controllerPlugin or nodePlugin in the Driver, container plugin; in Rook 1.19 and earlier CSI_CEPHFS_PROVISIONER_RESOURCE, CSI_RBD_PROVISIONER_RESOURCE and the keys ending in PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config. The pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for the keys that end in _RESOURCE'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"controllerPlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a controller pod'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"nodePlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a node plugin'}
  seen: 'csi-cephfsplugin terminated: OOMKilled (exit code 137)'
  source: https://github.com/rook/rook/issues/16962
- says: 'Desired name already in use by a different CSI Driver'
  means: a CSIDriver of this name exists already and belongs to another installation, such as the ceph-csi Helm chart
  cure: Remove the other installation if nothing uses it. Otherwise give this Driver a name with a prefix, <namespace>.rbd.csi.ceph.com, and use that as provisioner of its StorageClasses. Delete a leftover CSIDriver only when no such driver runs; the operator recreates it.
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'only if it is left over and no such driver runs'}
  seen: 'Desired name already in use by a different CSI Driver {"controller": "driver", "Driver": {"name":"cephfs.csi.ceph.com"}}'
  source: https://github.com/ceph/ceph-csi-operator/issues/599
- says: 'error looking up service account {where}/{account}: serviceaccount'
  means: 'ServiceAccount {account}, which the pods need, does not exist in namespace {where}'
  cure: 'For names with ctrlplugin-sa or nodeplugin-sa install the Helm chart ceph-csi-drivers with Rook''s values (Rook 1.20), or apply csi-operator.yaml. For names with rook-csi- or rook-ceph- apply common.yaml of your release or upgrade the chart rook-ceph or rook-ceph-cluster. The pods follow by themselves.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph, for rook-csi- and rook-ceph-'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same for ctrlplugin-sa and nodeplugin-sa'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  seen: 'Error creating: pods "rook-ceph.rbd.csi.ceph.com-ctrlplugin-6ffb4b774-" is forbidden: error looking up service account rook-ceph/ceph-csi-rbd-ctrlplugin-sa: serviceaccount "ceph-csi-rbd-ctrlplugin-sa" not found'
  source: https://github.com/rook/rook/issues/17644
- says: no matches for csiaddons.openshift.io/
  means: the CSI drivers run with the container csi-addons, but the CRDs of CSI-Addons are not installed
  cure: 'Set deployCsiAddons: false in the Driver resources (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "false" in ConfigMap rook-ceph-operator-config). If you want fencing or mirroring, install the CRDs and the controller of kubernetes-csi-addons instead. Volumes work meanwhile.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"deployCsiAddons":false}}''', if: 'from Rook 1.20, for each Driver'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"deployCsiAddons":false}}}''', if: 'and if the OperatorConfig switches it on'}
  seen: 'failed to create/update csiaddonsnode object: unable to retrieve the complete list of server APIs: csiaddons.openshift.io/v1alpha1: no matches for csiaddons.openshift.io/v1alpha1, Resource='
  source: https://github.com/rook/rook/issues/17662
- says: 'no matches for csiaddons.openshift.io/v1alpha1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  releases: 'rook <1.20'
  lasts: true
  means: 'the CSI drivers run with the container csi-addons, but the CRDs of CSI-Addons are not installed'
  cure: 'Set CSI_ENABLE_CSIADDONS to "false" in ConfigMap rook-ceph-operator-config; it can be switched on again when these CRDs are installed. Volumes work meanwhile.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  seen: 'failed to create/update csiaddonsnode object: unable to retrieve the complete list of server APIs: csiaddons.openshift.io/v1alpha1: no matches for csiaddons.openshift.io/v1alpha1, Resource='
  source: 'https://github.com/rook/rook/issues/17662'
- says: 'no matches for kind "{kind}" in version "csi.ceph.io/'
  means: the definitions (CRDs) of the CSI operator are missing or older than Rook expects
  cure: 'Apply csi-operator.yaml of your Rook release, or let the Helm chart rook-ceph install them (csi.installCsiOperator: true); then restart rook-ceph-operator.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRDs are there'}
  seen: 'no matches for kind "ClientProfile" in version "csi.ceph.io/v1"'
  source: https://github.com/rook/rook/issues/18094
- says: 'Failed loading CephConnection'
  means: the ClientProfile names a CephConnection that does not exist
  cure: Restart rook-ceph-operator, which writes the CephConnection of each CephCluster once its monitors have quorum. For a ClientProfile of your own correct spec.cephConnectionRef.name.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephConnectionRef":{"name":"<connection>"}}}''', if: 'for a ClientProfile of your own'}
  seen: 'Failed loading CephConnection {"controller": "clientprofile"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go
- says: 'image set config map'
  means: the ConfigMap with the CSI images, named by OperatorConfig or Driver, does not exist
  cure: 'Create ConfigMap rook-csi-operator-image-set-configmap: it is in operator.yaml of Rook 1.20, the chart rook-ceph makes it too. Or remove imageSet from the OperatorConfig to use the default images.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"imageSet":null}}}''', if: 'to use the default images instead'}
  seen: 'Unable to load operator config specified image set config map'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/driver_controller.go
- says: 'deletion blocked by referencing ClientProfileReplication CRs'
  means: a ClientProfileReplication still names the ClientProfile
  cure: Delete the ClientProfileReplication objects first; the ClientProfile then goes by itself.
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for each one that names this ClientProfile'}
  seen: 'deletion blocked by referencing ClientProfileReplication CRs'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go
- says: 'ConfigMap "{map}" in namespace "{where}" exists and cannot be imported into the current release'
  releases: 'rook >=1.20'
  means: 'ConfigMap {map} was made by the operator before the upgrade and does not belong to Helm'
  cure: Upgrade to the newest 1.19 release first, which marks these objects for Helm. Or save ConfigMap {map}, delete it, and run the Helm upgrade again, which writes it again.
  run:
  - {reads: 'kubectl -n {where} get configmap {map} -o yaml > {map}.yaml'}
  - {changes: 'kubectl -n {where} delete configmap {map}', if: 'unless you go by way of the newest 1.19, right before the Helm upgrade is run again'}
  seen: 'UPGRADE FAILED: ConfigMap "rook-csi-operator-image-set-configmap" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/issues/17696

# Registration of the driver on a node
- says: 'driver name {prefix}.{family}.csi.ceph.com not found in the list of registered CSI drivers'
  means: the node plugin of this driver does not run on this node, mostly because of a taint that it does not tolerate, or it is not registered there
  cure: 'Add the taint of this node to CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config (from Rook 1.20: tolerations in the Driver resource), or remove the taint, if no node plugin pod runs there. If one runs, delete it, so that it registers again.'
  look: ['Node spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-{family}plugin,{prefix}.{family}.csi.ceph.com-nodeplugin)''', if: 'if its node plugin runs there'}
  - {changes: 'kubectl taint nodes {node} <key>-', if: 'if none does, and the taint is not wanted'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if the taint is wanted, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {prefix}.{family}.csi.ceph.com', if: 'from Rook 1.20, for nodePlugin.tolerations'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/8791
- says: 'not found in the list of registered CSI drivers'
  unless: 'driver name {prefix}.{family}.csi.ceph.com not found'
  means: the node plugin of this driver does not run on this node, mostly because of a taint that it does not tolerate, or it is not registered there
  cure: 'Add the taint of this node to CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config (from Rook 1.20: tolerations in the Driver resource), or remove the taint, if no node plugin pod runs there. If one runs, delete it, so that it registers again.'
  look: ['Node spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if its node plugin runs on {node}'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if none does, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20, for nodePlugin.tolerations'}
  - {changes: 'kubectl taint nodes {node} <key>-', if: 'or if the taint is not wanted'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/8791
- says: 'globalmount does not exist on node'
  means: the CSI driver looks for volumes in another directory than the kubelet of this node
  cure: 'Set the kubelet directory: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config; in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. It is /var/snap/microk8s/common/var/lib/kubelet on MicroK8s, /var/lib/k0s/kubelet on k0s.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'from Rook 1.20'}
  seen: 'rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: https://github.com/rook/rook/issues/9432
- says: 'CSINode {node_name} does not contain driver {driver}'
  means: 'the node plugin of the driver has not registered on node {node_name}'
  cure: 'Delete the node plugin pod on {node_name}, so that it registers again. If none runs there, add the missing toleration: CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config, from Rook 1.20 in the Driver resource.'
  look: ['Node/{node_name} spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin of {driver} runs on {node_name}'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if none does, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {driver}', if: 'from Rook 1.20, for nodePlugin.tolerations'}
  seen: 'CSINode worker-1 does not contain driver rook-ceph.rbd.csi.ceph.com'
  source: https://github.com/kubernetes-csi/external-attacher/blob/master/pkg/controller/csi_handler.go
- says: 'Lost connection to unix:///csi/csi-provisioner.sock'
  in: [csi-provisioner]
  weak: true
  means: 'csi-provisioner 3.6.0 to 3.6.2 drops its idle connection to the driver after half an hour (a bug), or the driver container in the same pod ended'
  cure: 'If the driver container has not restarted, take csi-provisioner v3.6.3 or later: set ROOK_CSI_PROVISIONER_IMAGE in ConfigMap rook-ceph-operator-config, or upgrade Rook to 1.13.3 or later. Otherwise repair what ends csi-rbdplugin or csi-cephfsplugin.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":"registry.k8s.io/sig-storage/csi-provisioner:v3.6.3"}}''', if: 'if csi-provisioner is 3.6.0 to 3.6.2 and the driver container has not restarted'}
  seen: 'Lost connection to unix:///csi/csi-provisioner.sock.'
  source: https://github.com/rook/rook/issues/13475
- says: 'Lost connection to unix:///csi/'
  weak: true
  means: the driver container in the same pod ended or stopped answering
  cure: 'Repair what ends the container csi-rbdplugin or csi-cephfsplugin: after OOMKilled raise its memory limit. The side container restarts by itself.'
  seen: 'Lost connection to unix:///csi/csi-provisioner.sock.'
  source: https://github.com/rook/rook/issues/13482
- says: 'Registration process failed with error, restarting registration container'
  means: the kubelet refused to register the driver; the next words say why
  cure: 'Repair what the error names: mostly a kubelet directory that does not fit, or a CSINode that the kubelet may not write. Then delete the node plugin pod.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'when the cause is repaired'}
  seen: '"Registration process failed with error, restarting registration container" err="plugin registration failed"'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/master/cmd/csi-node-driver-registrar/main.go

# Claims that wait
- says: 'waiting for a volume to be created, either by external provisioner "{driver}"'
  weak: true
  means: 'provisioner {driver} has not answered: its controller pod is not running, has no leader, or another name is meant'
  cure: 'Look whether the controller pods (csi-*plugin-provisioner or *-ctrlplugin) are Ready. If there are none for {driver}, the StorageClass names a driver that is not installed: its prefix must be the namespace of the operator.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin', 'StorageClass/{storageclass} provisioner']
  seen: 'waiting for a volume to be created, either by external provisioner "rook-ceph.rbd.csi.ceph.com" or manually by the system administrator'
  source: https://github.com/rook/rook/issues/4006
- says: 'created either by the external provisioner ''{driver}'''
  weak: true
  means: 'provisioner {driver} has not answered: its controller pod is not running, has no leader, or another name is meant'
  cure: 'Look whether the controller pods (csi-*plugin-provisioner or *-ctrlplugin) are Ready. If there are none for {driver}, the StorageClass names a driver that is not installed: its prefix must be the namespace of the operator.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin', 'StorageClass/{storageclass} provisioner']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'storageClass "{class}" not found'
  means: 'StorageClass {class} of the claim does not exist'
  cure: 'Create StorageClass {class}, or delete the claim and create it with the name of one that exists.'
  seen: 'storageClass "rook-ceph-block" not found'
  source: https://github.com/kubernetes-sigs/sig-storage-lib-external-provisioner/blob/master/controller/controller.go
- says: 'claim Selector is not supported'
  means: the claim has spec.selector, which provisioners cannot fulfil
  cure: Delete the claim and create it without selector; name a volume that exists with volumeName instead.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.selector']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": claim Selector is not supported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'no topology key found on CSINode'
  means: topology is turned on for the driver, but its node plugin reports no zone for the node
  cure: 'Label the node with the keys in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS) and delete the node plugin pod there. Or turn topology off and restart the controller pods.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'for each of these labels'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or without topology, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or without topology, from Rook 1.20'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'after topology was turned off'}
  seen: 'error generating accessibility requirements: no topology key found on CSINode worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go
- says: 'missing domain labels {labels} on node "{node_name}"'
  means: 'node {node_name} lacks the labels that the driver uses as failure domains'
  cure: 'Label node {node_name} with them and delete the node plugin pod there, or remove the labels from topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS).'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node {node_name} <label>=<value>', if: 'for each of these labels'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'or to take the labels out, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'or to take the labels out, from Rook 1.20'}
  seen: 'missing domain labels [zone] on node "worker-1"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- says: 'none of the topology constrained pools matched requested topology'
  means: no pool in topologyConstrainedPools of the StorageClass lies in the zone of the pod
  cure: Recreate the StorageClass with a pool for this zone in topologyConstrainedPools, or let the pod run in a zone that has one.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a pool for this zone in topologyConstrainedPools'}
  seen: 'none of the topology constrained pools matched requested topology constraints : pools ([]) requested topology ({})'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- says: 'is still attached to node'
  means: the volume cannot be deleted while a node still has it attached
  cure: Delete the pod that uses it. If that node is gone for good, delete its VolumeAttachment after making sure that it no longer writes; the deletion is repeated by itself.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that uses it'}
  - {disrupts: 'kubectl delete volumeattachment <name>', if: 'if that node is gone for good and writes no more'}
  seen: 'persistentvolume pvc-1 is still attached to node worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'must have a status of Bound'
  means: the claim to copy from is not bound yet
  cure: 'Repair the source claim first: it is itself not bound. The copy is then made by itself.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  seen: 'the PVC DataSource data-0 must have a status of Bound.  Got Pending'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'but does not have permission to do so'
  means: the new claim changes the mode (Block or Filesystem) of the snapshot it is made from
  cure: 'Use the volumeMode of the source. If the change is wanted, set the annotation snapshot.storage.kubernetes.io/allow-volume-mode-change: "true" on the VolumeSnapshotContent.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/allow-volume-mode-change=true', if: 'if the change is wanted'}
  seen: 'requested volume default/data modifies the mode of the source volume but does not have permission to do so.'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go

# Size changes
- says: 'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  means: the StorageClass does not allow larger volumes, or the volume was made by hand
  cure: 'Set allowVolumeExpansion: true in the StorageClass; this field can be changed in place. Then change the size of the claim again.'
  look: ['StorageClass/{storageclass} allowVolumeExpansion']
  run:
  - {changes: 'kubectl patch storageclass {storageclass} --type merge -p ''{"allowVolumeExpansion":true}'''}
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'then'}
  seen: 'persistentvolumeclaims "data-0" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/storage/persistentvolume/resize/admission.go
- says: 'field can not be less than'
  means: a claim was given less space than before, which Kubernetes does not allow
  cure: Set the old size again. To shrink, create a smaller claim and copy the files.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'spec.resources.requests.storage: Forbidden: field can not be less than previous value'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'resize volume "{volume}" by resizer "{driver}" failed'
  weak: true
  means: the driver could not enlarge the volume; the words after it say why
  cure: Look at the reason at the end. Without a secret add csi.storage.k8s.io/controller-expand-secret-name and -namespace to the StorageClass (volumes that exist need spec.csi.controllerExpandSecretRef). With a timeout repair Ceph; it is tried again by itself.
  look: ['PersistentVolume/{volume} spec.csi.controllerExpandSecretRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"csi":{"controllerExpandSecretRef":{"name":"<secret>","namespace":"{ns}"}}}}''', if: 'if the volume names no secret'}
  seen: 'resize volume "pvc-1" by resizer "rook-ceph.rbd.csi.ceph.com" failed: rpc error: code = Internal desc = provided secret is empty'
  source: https://github.com/kubernetes-csi/external-resizer/blob/master/pkg/controller/controller.go

# Mirroring, fencing and CSI-Addons
- says: 'image mirroring is not enabled'
  means: a VolumeReplication acts on an image whose pool has no mirroring
  cure: 'Set spec.mirroring.enabled: true and mode: image in the CephBlockPool, and make a CephRBDMirror.'
  look: ['CephBlockPool/{pool} spec.mirroring.enabled']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}'''}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/rbdmirror.yaml', if: 'if there is no CephRBDMirror, with Rook in the namespace rook-ceph'}
  seen: 'rpc error: code = InvalidArgument desc = image mirroring is not enabled'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- says: 'awaiting initial resync due to split brain'
  means: both sites wrote to the volume, so this copy is being recreated from the other site
  cure: Wait until the resync is done; keep the volume primary at one site only. Copy data that exists only here before you let it be overwritten.
  seen: 'image needs to be recreated: awaiting initial resync due to split brain'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/mirror.go
- says: 'lease "{lease}" for driver "{driver}" does not have a leader'
  means: 'no CSI-Addons container in the controller pods of {driver} leads'
  cure: 'Set deployCsiAddons: true in the Driver resource (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true"), so that the controller pods of {driver} run the container csi-addons.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20'}
  seen: 'lease "rook-ceph-rbd-csi-ceph-com-csi-addons" for driver "rook-ceph.rbd.csi.ceph.com" does not have a leader'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/connection/connection_pool.go
- says: 'for driver "{driver}" does not have a leader'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  releases: 'rook <1.20'
  lasts: true
  means: 'CSI_ENABLE_CSIADDONS is off, so the CSI pods run without the container csi-addons'
  cure: 'Set CSI_ENABLE_CSIADDONS to "true" in ConfigMap rook-ceph-operator-config. The CSI pods then restart with that container.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  seen: 'lease "rook-ceph-rbd-csi-ceph-com-csi-addons" for driver "rook-ceph.rbd.csi.ceph.com" does not have a leader'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/connection/connection_pool.go'
- says: 'does not support NetworkFence'
  means: the CSI-Addons container that leads does not offer fencing
  cure: 'Turn on CSI-Addons for the RBD Driver (deployCsiAddons: true) and use the CSI-Addons release that fits your ceph-csi.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20'}
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.rbd.csi.ceph.com" does not support NetworkFence'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/networkfence_controller.go
- says: 'Failed to establish connection with sidecar'
  weak: true
  means: the CSI-Addons controller cannot reach the csi-addons container of a CSI pod
  cure: 'Look whether that CSI pod runs. If it does, let the controller reach ports 9070, 9071 and 9080 of the CSI pods: a NetworkPolicy or firewall blocks them, or the pod was replaced and the old CSIAddonsNode remains; delete that one.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete csiaddonsnode <name>', if: 'if its pod was replaced'}
  seen: 'Failed to establish connection with sidecar: context deadline exceeded'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- says: 'unable to find nodeID for pv'
  means: the job needs a volume that is mounted, and no node has it now
  cure: 'Start the pod that uses the claim and run the job again. With attachRequired: false there are no VolumeAttachments, and such jobs cannot work.'
  seen: 'unable to find nodeID for pv: pvc-1'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/encryptionkeyrotationjob_controller.go

# Records of volumes in Ceph
- says: 'internal state inconsistent, omap'
  means: the record of the volume in Ceph belongs to another request than this one
  cure: 'Compare the names in the message. Mostly a volume of an old cluster with the same claim name is in the way: create the claim under a new name. Do not delete records by hand while a volume may use them.'
  seen: 'internal state inconsistent, omap names mismatch, request name (pvc-1) volume UUID (1) volume omap name (pvc-2)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/journal/voljournal.go
- says: 'image with the same name ({image}) but with different size already exists'
  means: an earlier try made the volume with another size
  cure: Delete the claim and create it under a new name. The old image goes when its PersistentVolume is deleted.
  seen: 'volume name conflict: image with the same name (csi-vol-1) but with different size already exists'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_journal.go
- says: 'failed to get subvolume info'
  in: [csi-cephfsplugin, rook-ceph.cephfs, ceph-csi-cephfs]
  weak: true
  means: Ceph does not know the subvolume of the claim, or does not answer
  cure: 'Look at "ceph fs subvolume ls <file system> --group_name csi". If it is missing, find out who removed it; if it is there, look at the health of mgr and MDS.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.subvolumeName', 'Pods {ns} app=rook-ceph-mds']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls {filesystem} --group_name csi'}
  seen: 'failed to get subvolume info csi-vol-1 in fs cephfs with Error: an error (exit status 2)'
  source: https://github.com/rook/rook/issues/6183

# NFS and others
- says: 'failed to create export "{export}" in NFS-cluster'
  means: the NFS cluster of the StorageClass did not take the export
  cure: Switch on the mgr module nfs, and let nfsCluster of the StorageClass name a CephNFS that runs.
  look: ['StorageClass/{storageclass} parameters.nfsCluster', 'Pods {ns} app=rook-ceph-nfs']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module enable nfs'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if nfsCluster is wrong, with the name of a CephNFS in it'}
  seen: 'failed to create export "/0001-1" in NFS-cluster "my-nfs": rados: ret=-2'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/nfs/controller/volume.go
- says: 'nfs: failed to mount'
  means: the node cannot mount the NFS export
  cure: 'Correct server in the StorageClass: an address of the CephNFS service that hosts can reach, not a name that only pods resolve. Install the NFS client tools on the node if the message says "bad option".'
  look: ['StorageClass/{storageclass} parameters.server', 'Pods {ns} app=rook-ceph-nfs']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an address in server that hosts can reach'}
  seen: 'nfs: failed to mount "rook-ceph-nfs-my-nfs-a:/0001-1" to "/var/lib/kubelet/pods/1" : exit status 32 stderr: "mount.nfs: Connection timed out"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/nfs/nodeserver/nodeserver.go
- says: 'bind: address already in use'
  in: [csi-, rook-ceph., ceph-csi]
  means: another process on the node has the port of this CSI container, often a second CSI pod on the host network
  cure: 'Give the drivers different ports: metricsPort in spec.liveness of each Driver, or turn liveness off. For port 9070 set controllerPlugin.hostNetwork: false, or in Rook 1.19 and earlier another CSIADDONS_PORT. Remove the old csi-* DaemonSets if both layouts run.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_LIVENESS":"false"}}''', if: 'for a port of liveness, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"liveness":null}}''', if: 'for a port of liveness, from Rook 1.20'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_PORT":"<port>"}}''', if: 'for port 9070, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"controllerPlugin":{"hostNetwork":false}}}''', if: 'for port 9070, from Rook 1.20'}
  - {reads: 'ss -ltnp', on: '{node}'}
  seen: 'failed to listen on address 192.0.2.11:9081: listen tcp 192.0.2.11:9081: bind: address already in use'
  source: https://github.com/rook/rook/issues/16473
- says: 'context deadline exceeded'
  in: [csi-, rook-ceph., ceph-csi]
  weak: true
  means: 'Ceph did not answer the CSI driver in time: monitors or OSDs out of reach, or data not available'
  cure: 'Look at the health of Ceph first: inactive placement groups block every request. If it is healthy, the way from the CSI pod to monitors (3300, 6789) and OSDs (6800-7568) is blocked.'
  seen: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104

# Mounts of CephFS and file systems on RBD
- says: 'mon_addr={monitors}:3300,'
  unless: 'ms_mode='
  lasts: true
  means: 'this CephFS mount goes to port 3300 of the monitors, where only the newer protocol msgr2 is spoken, but it lacks the option ms_mode that turns it on'
  cure: 'Set the kernel mount option ms_mode=prefer-crc (with encryption ms_mode=secure) in spec.csi.cephfs.kernelMountOptions of the CephCluster; since Rook 1.20 also as kernelMountOptions of the CephFS Driver or in the chart ceph-csi-drivers. Restart rook-ceph-operator, so that every ClientProfile gets it. The kernel of the nodes must be 5.11 or newer.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'without encryption, if no other options are set there'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=secure"}}}}''', if: 'with encryption'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'mount args: [-t ceph csi-cephfs-node@1b2c.myfs=/volumes/csi/csi-vol-1/2 /var/lib/kubelet/globalmount -o mon_addr=192.0.2.5:3300/192.0.2.6:3300,secretfile=/tmp/csi/keys/keyfile-4,_netdev] stderr: mount error: no mds (Metadata Server) is up'
  source: https://github.com/rook/rook/issues/16369
- says: 'mount args: [-t ceph {monitors}:3300:/'
  unless: 'ms_mode='
  lasts: true
  means: 'this CephFS mount goes to port 3300 of the monitors, where only the newer protocol msgr2 is spoken, but it lacks the option ms_mode that turns it on'
  cure: 'Set the kernel mount option ms_mode=prefer-crc (with encryption ms_mode=secure) in spec.csi.cephfs.kernelMountOptions of the CephCluster; since Rook 1.20 also as kernelMountOptions of the CephFS Driver or in the chart ceph-csi-drivers. Restart rook-ceph-operator, so that every ClientProfile gets it. The kernel of the nodes must be 5.11 or newer.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'without encryption, if no other options are set there'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=secure"}}}}''', if: 'with encryption'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.98.7.250:3300,10.98.7.251:3300:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/3/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/16369
- says: 'mount args: [-t ceph {...},discard'
  lasts: true
  means: 'the mount options of the volume have discard, which is for disks; CephFS does not know it'
  cure: Remove discard from spec.mountOptions of the PersistentVolume and from mountOptions of its StorageClass; both can be changed in place. ceph-csi passes these options on since release 3.9.
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv/{pv} storageclass/{storageclass}'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.90.103:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/3/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=myfs,discard,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/issues/12843
- says: 'mount args: [-t ceph {...},debug,'
  lasts: true
  means: 'the mount options of the volume have debug, which the CephFS client of the kernel does not know'
  cure: Remove debug from spec.mountOptions of the PersistentVolume and from mountOptions of its StorageClass; both can be changed in place. ceph-csi passes these options on since release 3.9.
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv/{pv} storageclass/{storageclass}'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.5:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/3/globalmount -o name=admin,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=cephfs,debug,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/4213
- says: 'mount error 5 = Input/output error'
  means: 'the MDS of the file system does not answer: it crashed, is overloaded or still starts'
  cure: 'Bring the rook-ceph-mds pods back to Ready, so that "ceph fs status" shows an active MDS. If it does, open the ports 6800-7568 from this node to the MDS.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph && firewall-cmd --reload', on: 'each host of an MDS, if it is on the host network', if: 'if an MDS is active and firewalld closes its ports'}
  seen: 'mount error 5 = Input/output error'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/troubleshooting.rst
- says: 'mount error 5 ='
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'no MDS of this file system is active, so nothing of it can be mounted'
  cure: 'Bring the rook-ceph-mds pods back to Ready: read why they restart or cannot be scheduled. The mount is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'mount error 5 = Input/output error'
  source: 'https://github.com/ceph/ceph/blob/main/doc/cephfs/troubleshooting.rst'
- says: 'globalmount: permission denied'
  lasts: true
  means: 'the CephFS mount on this node is dead: after a long break of the network Ceph evicted the client of the node'
  cure: 'Scale down all pods on this node that use the volume, so that it is unmounted, then start them again. If the mount stays, drain and reboot the node. Look for the cause in the network between this node and the MDS.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Internal desc = stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount: permission denied'
  source: https://github.com/ceph/ceph-csi/blob/devel/docs/ceph-mount-corruption.md
- says: 'kubernetes.io~csi/{volume}/mount: permission denied'
  lasts: true
  means: 'the CephFS mount of {volume} on this node is dead: after a long break of the network Ceph evicted the client of the node'
  cure: 'Scale down all pods on this node that use the volume, so that it is unmounted, then start them again. If the mount stays, drain and reboot the node. Look for the cause in the network between this node and the MDS.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'corrupted mount detected in "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount": stat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: permission denied'
  source: https://github.com/rook/rook/issues/13818
- says: 'globalmount: input/output error'
  lasts: true
  means: 'the disk of the volume broke off on this node: Ceph was out of reach for too long, or has blocked the address of the node'
  cure: 'Bring Ceph to health and the network of this node in order first. Then delete all pods on this node that use the volume, so that it is unmapped and mapped anew; if that hangs, drain and reboot the node. The data in Ceph is whole.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'when Ceph and the network are well, for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if that hangs, before the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount: input/output error'
  source: https://github.com/ceph/ceph-csi/issues/568
- says: 'health-check has not responded for {seconds} seconds'
  means: 'the mount of a volume on this node hangs: Ceph does not answer it, or closed the session of the node'
  cure: 'Look at the health of Ceph and at the network of this node first. If both are well, scale down the pods on this node that use the volume, so that it is mounted anew; if they do not end, drain and reboot the node.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'when Ceph and the network are well, for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if they do not end, before the reboot'}
  seen: 'GRPC response: {"volume_condition":{"abnormal":true,"message":"health-check has not responded for 114.585046 seconds"}}'
  source: https://github.com/rook/rook/issues/13818
- says: 'Device or resource busy while opening /dev/rbd'
  lasts: true
  means: 'the kernel of this node forbids to write to a disk that is mounted (CONFIG_BLK_DEV_WRITE_MOUNTED=n), so the file system cannot grow'
  cure: 'Boot the node with the kernel parameter bdev_allow_write_mounted=1, or with a kernel that allows it. Until then the pod can run on another node, or with the image of ceph-csi 3.14. The data is whole; do not format anything.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'until the node is booted so, to let a new pod go elsewhere'}
  seen: 'resize of device /dev/rbd2 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) open: Device or resource busy while opening /dev/rbd2'
  source: https://github.com/rook/rook/issues/16367
- says: 'mapping succeeded but {device} is not accessible, is host /dev mounted'
  lasts: true
  means: 'the image was mapped, but {device} does not show up in /dev of the node plugin: the node is itself a container (kind, k3d, LXC), or the /dev of the host is not mounted in the pod'
  cure: 'Run the node on the host or as a virtual machine. For a test in kind or k3d mount a devtmpfs on /dev of the node container. On a real node it can happen once, as the device comes late, and goes by itself.'
  seen: 'rbd: mapping succeeded but /dev/rbd0 is not accessible, is host /dev mounted? rbd: map failed: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/src/krbd.cc
- says: 'rbd: map failed: (12) Cannot allocate memory'
  weak: true
  means: 'the kernel of this node cannot use the key of the CSI user, which has mostly the newer type aes256k'
  cure: 'Install kernel 7.0 or later on all nodes. Until then set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'until all nodes have kernel 7.0, with a generation that is one higher, and a count of at least 1, which keeps the keys in use'}
  seen: 'rbd: sysfs write failed rbd: map failed: (12) Cannot allocate memory'
  source: https://github.com/ceph/ceph-csi/pull/6487

# Keys, encryption and rights
- says: 'connecting failed: rados: ret=-22, Invalid argument'
  lasts: true
  means: 'this release of ceph-csi cannot read the key of its Ceph user: the key has the newer type aes256k, or was not copied whole'
  cure: 'For keys of type aes256k use ceph-csi 3.17.1 or later (Rook 1.20.7) and kernel 7.0 on all nodes. Otherwise set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher. A secret of your own needs exactly what "ceph auth get-key" prints.'
  look: ['CephCluster spec.security.cephx.csi', 'ConfigMap/rook-csi-operator-image-set-configmap data.plugin']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'if ceph-csi or a kernel is too old for aes256k, with a generation that is one higher, and a count of at least 1, which keeps the keys in use'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'for a secret of your own, with what ceph auth get-key prints'}
  seen: 'rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/6493
- says: 'Failed to open key file'
  lasts: true
  means: 'this release of ceph-csi hands the passphrase to cryptsetup in a way that does not work on this node, as on Talos 1.9'
  cure: 'Upgrade to ceph-csi 3.14.2 or later, which Rook 1.18 has. The volume and its key are whole.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'an error (exit status 1) occurred while running cryptsetup args: [luksOpen /dev/rbd5 luks-rbd-1 --disable-keyring -d /dev/stdin] Failed to open key file.'
  source: https://github.com/ceph/ceph-csi/issues/5306
- says: 'No key available with this passphrase'
  lasts: true
  means: 'the disk is encrypted with another passphrase than the one that the secret or the key store holds now'
  cure: 'Bring the old passphrase back: encryptionPassphrase of the CSI secret, or the entry of this volume in the key store, from a backup. Never format the volume and never delete its key; without it the data is lost.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID'
  - 'PersistentVolume/{pv} spec.csi.nodeStageSecretRef'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'if the passphrase comes from a secret, with the old one from a backup'}
  seen: 'failed to open device /dev/rbd0: No key available with this passphrase.'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/cryptsetup.go
- says: 'found mounted with unexpected encryption status'
  means: 'the image lacks the note that it is encrypted, because the provisioner was stopped while it made the volume'
  cure: 'If the claim is new and nothing was written to it, delete it and make it again. ceph-csi 3.7.2 and later repair this by themselves. Do not delete a claim that was in use.'
  seen: 'rbd image replicapool/csi-vol-1 found mounted with unexpected encryption status ""'
  source: https://github.com/ceph/ceph-csi/issues/3402
- says: 'cannot create encrypted volume from unencrypted volume'
  lasts: true
  means: 'the new claim is for a StorageClass with encryption, but its source is not encrypted'
  cure: 'Clone or restore with a StorageClass without encryption, then copy the files into a new encrypted volume with a pod that mounts both.'
  look:
  - 'StorageClass/{storageclass} parameters.encrypted'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'rpc error: code = InvalidArgument desc = cannot clone from volume replicapool/csi-vol-1: cannot create encrypted volume from unencrypted volume "replicapool/csi-vol-1"'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/rbd_util.go
- says: 'cannot create unencrypted volume from encrypted volume'
  lasts: true
  means: 'the source of the new claim is encrypted, but its StorageClass is without encryption'
  cure: 'Name a StorageClass with encrypted: "true" and the same encryptionKMSID as that of the source in the new claim.'
  look:
  - 'StorageClass/{storageclass} parameters.encrypted'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'rpc error: code = InvalidArgument desc = cannot restore from snapshot replicapool/csi-snap-1: cannot create unencrypted volume from encrypted volume "replicapool/csi-vol-1"'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/rbd_util.go
- says: 'service account name not authorized'
  lasts: true
  means: 'the role in Vault does not allow the ServiceAccount that asks for the key'
  cure: 'Add the ServiceAccounts of the CSI pods, or of the OSDs if those ask, to bound_service_account_names of the role in Vault. They have other names since Rook 1.20.'
  look: ['Object spec.serviceAccountName']
  run:
  - {changes: 'vault write auth/kubernetes/role/<role> bound_service_account_names=<accounts>', if: 'in Vault, with the accounts that it has now and the new ones'}
  seen: 'failed connecting to Vault: Error making API request. URL: PUT https://vault.example.com:8200/v1/auth/kubernetes/login Code: 403. Errors: * service account name not authorized'
  source: https://github.com/hashicorp/vault-plugin-auth-kubernetes/blob/main/path_login.go
- says: 'access denied to Ceph MGR-based rbd commands'
  means: 'the Ceph user of the provisioner has no rights on the mgr, so images cannot be deleted or flattened in the background'
  cure: 'Give the user mgr "allow rw" besides its other rights with "ceph auth caps", which replaces all rights at once. Rook''s own user client.csi-rbd-provisioner has them; restart rook-ceph-operator if they were changed.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the user is one of Rook''s'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of a user of your own'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'repeating the other rights that it has'}
  seen: 'access denied to Ceph MGR-based rbd commands on cluster ID (rook-ceph)'
  source: https://github.com/ceph/ceph-csi/issues/5132
- says: 'rbd: ret=-39, Directory not empty'
  means: 'the image still has snapshots, and could not be given to the mgr to be deleted in the background'
  cure: 'If the log of the provisioner says "access denied to Ceph MGR-based rbd commands", give its Ceph user mgr "allow rw". Otherwise look with "rbd snap ls" for snapshots that were made by hand, and delete those that nobody needs.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'if access to the mgr is denied, for the rights of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'then, repeating the other rights that it has'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {pool}/<image>', if: 'otherwise'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rbd: ret=-39, Directory not empty'
  source: https://github.com/ceph/ceph-csi/issues/5132
- says: 'rados: ret=-18, Invalid cross-device link'
  lasts: true
  means: 'the subvolume group has a quota, and CephFS does not move a deleted subvolume over the border of a quota'
  cure: 'Take the quota off the subvolume group: remove spec.quota of the CephFilesystemSubVolumeGroup if it is set, then run "ceph fs subvolumegroup resize <file system> <group> inf". The deletion is repeated by itself.'
  run:
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":null}}''', if: 'if its resource sets the quota'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup resize {filesystem} <group> inf', if: 'then, in any case'}
  seen: 'rpc error: code = Internal desc = rados: ret=-18, Invalid cross-device link: "error in rename /volumes/csi/csi-vol-1 to /volumes/_deleting/2"'
  source: https://github.com/ceph/ceph-csi/issues/3654
- says: 'rados: ret=-95, Operation not supported'
  in: [ProvisioningFailed, csi-provisioner, csi-rbdplugin]
  unless: 'volume deletion failed'
  lasts: true
  means: 'parameter pool of the StorageClass names an erasure coded pool, which cannot hold the names and heads of images'
  cure: 'Recreate the StorageClass with a replicated pool in parameter pool, and the erasure coded one in dataPool.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a replicated pool in pool and the erasure coded one in dataPool'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/issues/7188
- says: 'failed to create rbd image: rbd: ret=-95, Operation not supported'
  lasts: true
  means: 'parameter pool of the StorageClass names an erasure coded pool, which cannot hold the head of an image'
  cure: 'Recreate the StorageClass with a replicated pool in parameter pool, and the erasure coded one in dataPool.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a replicated pool in pool and the erasure coded one in dataPool'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/issues/1500
- says: 'failed to create rbd image: rbd: ret=-22, Invalid argument'
  lasts: true
  means: 'Ceph refuses the image with these options, mostly because the erasure coded pool in dataPool does not allow overwrites'
  cure: 'Allow overwrites for the erasure coded pool of the StorageClass ("ceph osd pool set <pool> allow_ec_overwrites true"). If it has no dataPool, look at imageFeatures, stripeUnit and objectSize.'
  look: ['StorageClass/{storageclass} parameters.dataPool', 'StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data pool> allow_ec_overwrites true', if: 'for the erasure coded pool in dataPool'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-22, Invalid argument'
  source: https://github.com/rook/rook/issues/1500
- says: 'objectSize {size} is not power of 2'
  lasts: true
  means: 'objectSize of the StorageClass is {size}, but Ceph wants a power of two'
  cure: 'Make the StorageClass again with an objectSize such as 4194304 (4 MiB, as without the parameter).'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with objectSize "4194304" or without it'}
  seen: 'rpc error: code = InvalidArgument desc = objectSize 5000000 is not power of 2'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go
- says: 'topology based provisioning is not supported for CephFS'
  lasts: true
  means: 'the StorageClass of CephFS has topologyConstrainedPools, which only RBD knows'
  cure: 'Make the StorageClass again without topologyConstrainedPools and with volumeBindingMode: Immediate.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without topologyConstrainedPools, and with volumeBindingMode Immediate'}
  seen: 'rpc error: code = InvalidArgument desc = topology based provisioning is not supported for CephFS backed volumes'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go

# Snapshots
- says: 'could not find the requested resource (get volumegroupsnapshot{kind}.groupsnapshot.storage.k8s.io)'
  lasts: true
  means: 'the definitions (CRDs) of VolumeGroupSnapshots are missing or too old, and the container csi-snapshotter takes no snapshots at all until it finds them'
  cure: 'Install the three CRDs groupsnapshot.storage.k8s.io of external-snapshotter 8.4.0 or later, which serve v1beta2. Delete VolumeGroupSnapshots of an alpha release first, if there are any. Or go back to the image csi-snapshotter:v8.2.1 and restart ceph-csi-controller-manager.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'if no VolumeGroupSnapshots of an alpha release exist, with v8.4.0 or later'}
  seen: '"Failed to watch" err="failed to list *v1beta2.VolumeGroupSnapshotContent: the server could not find the requested resource (get volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io)" logger="UnhandledError"'
  source: https://github.com/rook/rook/issues/17043
- says: 'could not find the requested resource (get volumesnapshot{kind}.snapshot.storage.k8s.io)'
  weak: true
  means: 'the definitions (CRDs) of VolumeSnapshots are missing or too old, so no snapshots can be taken'
  cure: 'Install the CRDs and the snapshot-controller of external-snapshotter; Rook brings neither. Volumes work without them.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the release of the image csi-snapshotter'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'then'}
  seen: 'Failed to watch *v1.VolumeSnapshotContent: failed to list *v1.VolumeSnapshotContent: the server could not find the requested resource (get volumesnapshotcontents.snapshot.storage.k8s.io)'
  source: https://github.com/rook/rook/issues/9083
- says: 'Exiting due to failure to ensure CRDs exist during startup'
  means: 'the snapshot-controller does not find the definitions (CRDs) of VolumeSnapshots that it needs'
  cure: 'Install the CRDs of the same release of external-snapshotter as the snapshot-controller, with those of group snapshots if its feature gate is on.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the release of the snapshot-controller'}
  seen: 'Exiting due to failure to ensure CRDs exist during startup: Failed to list v1 volumesnapshots with error=the server could not find the requested resource'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/cmd/snapshot-controller/main.go
- says: 'failed to take snapshot {snapshot} without a snapshot class'
  means: 'the VolumeSnapshot names no VolumeSnapshotClass, and no default was found'
  cure: 'Make the VolumeSnapshot again with spec.volumeSnapshotClassName, or give the class of this driver the annotation snapshot.storage.kubernetes.io/is-default-class: "true".'
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> --overwrite snapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'Failed to create snapshot content with error failed to take snapshot nightly without a snapshot class'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'is not yet bound to a PV, will not attempt to take a'
  means: 'the claim to take a snapshot of has no volume yet'
  cure: Repair what keeps the claim from being bound. The snapshot is tried again by itself.
  seen: 'Failed to create snapshot content with error the PVC data is not yet bound to a PV, will not attempt to take a snapshot'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'snapshotting non-CSI volumes is not supported'
  lasts: true
  means: 'the volume was not made by a CSI driver, and only those can take snapshots'
  cure: 'Copy the files into a new volume of a CSI StorageClass, and take snapshots of that.'
  seen: 'snapshotting non-CSI volumes is not supported, snapshot:default/nightly'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'VolumeSnapshotContent [{content}] is bound to a different snapshot'
  lasts: true
  means: 'VolumeSnapshotContent {content} belongs to another VolumeSnapshot'
  cure: 'Make a VolumeSnapshotContent of its own for this snapshot, with the same snapshotHandle, deletionPolicy: Retain, and spec.volumeSnapshotRef set to the name and namespace of this VolumeSnapshot.'
  run:
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml', if: 'as a pattern for the new one'}
  seen: 'VolumeSnapshotContent [snapcontent-1] is bound to a different snapshot'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'VolumeSnapshotContent is missing'
  lasts: true
  means: 'the VolumeSnapshotContent of this snapshot was deleted, so Kubernetes no longer knows which snapshot in Ceph it is'
  cure: 'If you have its old snapshotHandle from a backup and the snapshot is still in Ceph, make a new VolumeSnapshotContent with it and deletionPolicy: Retain. Otherwise take a new snapshot, then delete this VolumeSnapshot.'
  seen: 'VolumeSnapshotContent is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'Snapshot is being used to restore a PVC'
  means: 'a volume is still being made from this snapshot, so its deletion waits'
  cure: Wait until the new claim is Bound; the deletion then goes on by itself. If the claim hangs, repair what keeps it Pending, or delete it if nobody needs it.
  seen: 'Snapshot is being used to restore a PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go

# Sidecars, operators and mirroring
- says: 'because of unknown namespace for the cache'
  lasts: true
  means: 'the operator of the CSI drivers does not watch the namespace in which this object lies'
  cure: 'Set the variable WATCH_NAMESPACE of the Deployment ceph-csi-controller-manager to the namespace of the Driver resources. With the chart rook-ceph it is ceph-csi-operator.controllerManager.manager.env.watchNamespace.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/ceph-csi-controller-manager -c manager WATCH_NAMESPACE=<namespace>', if: 'without Helm, with the namespace of the Driver resources'}
  seen: '"error": "unable to get: rook-ceph-system/rook-ceph-system.rbd.csi.ceph.com because of unknown namespace for the cache"'
  source: https://github.com/rook/rook/issues/17091
- says: 'WATCH_NAMESPACE must be set'
  means: 'the operator of the CSI drivers was not told which namespaces to watch'
  cure: 'Set the variable WATCH_NAMESPACE of its Deployment to the namespace of the Driver resources, or apply csi-operator.yaml of your Rook release again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/ceph-csi-controller-manager -c manager WATCH_NAMESPACE={operator_ns}', if: 'if the Driver resources lie in {operator_ns}, as those of Rook do'}
  seen: 'unable to get WatchNamespace error WATCH_NAMESPACE must be set'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/cmd/main.go
- says: 'missing .spec.cephConnectionRef.name'
  means: 'the ClientProfile does not say which CephConnection it uses'
  cure: 'Set spec.cephConnectionRef.name of the ClientProfile to a CephConnection in the same namespace. If Rook made the ClientProfile, restart rook-ceph-operator, which writes it again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook made the ClientProfile'}
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephConnectionRef":{"name":"<connection>"}}}''', if: 'for one of your own'}
  seen: 'Invalid ClientProfile, missing .spec.cephConnectionRef.name'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go
- says: 'topology labels from selected node {...}does not match topology keys from CSINode'
  means: 'the labels of the node were changed after the CSI driver had registered there, so its zone is not known'
  cure: 'Put the labels back that the driver uses as failure domains, or restart the node plugin pod on this node, so that it registers with the new ones.'
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to put a label back'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'or to register with the new labels, unless rbd-nbd is in use'}
  seen: 'error generating accessibility requirements: topology labels from selected node map[topology.rook-ceph.rbd.csi.ceph.com/zone:a] does not match topology keys from CSINode [topology.rook-ceph.rbd.csi.ceph.com/rack]'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go
- says: 'error generating accessibility requirements: no available topology found'
  means: 'topology is turned on for the driver, but no node says in which zone it is'
  cure: 'Label the nodes with the failure domains that the driver uses, then restart its node plugin pods, which register the zones. Or turn topology off for the driver.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each node and label'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or without topology, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or without topology, from Rook 1.20'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no available topology found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go
- says: 'must have the same volume mode for cloning'
  lasts: true
  means: 'the new claim and the claim that it copies have different modes (Block and Filesystem)'
  cure: 'Make the new claim again with the volumeMode of its source.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'the source PVC and destination PVCs must have the same volume mode for cloning.  Source is Block, but new PVC requested Filesystem'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'secrets specified, Both must be specified'
  lasts: true
  means: 'the StorageClass gives only the name or only the namespace of a CSI secret'
  cure: 'Make the StorageClass again with both parameters of the pair, csi.storage.k8s.io/...-secret-name and ...-secret-namespace.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both secret-name and secret-namespace in the file'}
  seen: 'failed to get name and namespace template from params: either name and namespace for Provisioner secrets specified, Both must be specified'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'found unknown parameter key "{key}" with reserved namespace csi.storage.k8s.io/'
  lasts: true
  means: 'the StorageClass has the parameter {key}, which no sidecar knows: it is mistyped'
  cure: 'Make the StorageClass again and correct the name of the parameter. Rook''s examples in deploy/examples/csi have all that are needed.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {key} corrected in the file'}
  seen: 'failed to strip CSI Parameters of prefixed keys: found unknown parameter key "csi.storage.k8s.io/fs-type" with reserved namespace csi.storage.k8s.io/'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'waiting for an external controller to'
  weak: true
  means: 'the csi-resizer of the driver has not enlarged the volume yet'
  cure: 'Wait a minute: every claim that grows gets this message. If it stays, bring the container csi-resizer in the controller pods of the driver to run, or restart it.'
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app=csi-rbdplugin-provisioner'
  seen: 'waiting for an external controller to expand this PVC'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/expand/expand_controller.go
- says: 'Waiting for user to (re-)start a pod to finish file system resize'
  weak: true
  means: 'the image has grown, and its file system follows as soon as a pod mounts the volume'
  cure: 'Start a pod that uses the claim. If one runs already and nothing changes for minutes, delete the pod, so that the volume is mounted anew.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage']
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if a pod uses the claim and nothing changes for minutes'}
  seen: 'Waiting for user to (re-)start a pod to finish file system resize of volume on node.'
  source: https://github.com/kubernetes-csi/external-resizer/blob/master/pkg/controller/controller.go
- says: 'missing authorization token'
  means: 'the container csi-addons wants a token from its controller, which sends none: only one of them runs with --enable-auth'
  cure: 'Run the csi-addons controller and the csi-addons containers of the drivers in releases that belong together, with the same value of --enable-auth; both have it on by default.'
  seen: 'rpc error: code = Unauthenticated desc = missing authorization token'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/kubernetes/token/grpc.go
- says: 'interval specified without d, h, m suffix'
  lasts: true
  means: 'schedulingInterval of the VolumeReplicationClass has no unit'
  cure: 'Make the VolumeReplicationClass again with a schedulingInterval such as 5m, 1h or 1d.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with a unit in schedulingInterval'}
  seen: 'rpc error: code = InvalidArgument desc = interval specified without d, h, m suffix'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/replication.go
- says: 'Get a newer version of e2fsck'
  lasts: true
  means: 'the file system of this volume was made by a newer mkfs.ext4 than the CSI plugin of this node has, so it cannot be checked or grown here'
  cure: 'Bring the CSI plugins of all nodes to the newest release that wrote volumes here; do not go back to an older one. The data is whole. To stay with the older plugin, take the feature that the line above names away with tune2fs of the newer release while the volume is not mounted.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: '/dev/rbd0 has unsupported feature(s): FEATURE_C12  e2fsck: Get a newer version of e2fsck!'
  source: http://e2fsprogs.sourceforge.net
- says: 'staging path {path} for volume {volume} is not a mountpoint'
  means: 'the node forgot the first mount of this CephFS volume, mostly because ceph-fuse ended with the pod of the node plugin or somebody unmounted it'
  cure: 'Delete all pods on {node} that use this volume and wait until they are gone: the kubelet then mounts it from the beginning. If other pods keep it in use there, drain the node.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if other pods keep it in use there'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Internal desc = staging path /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/0a1b/globalmount for volume 0001-0009-rook-ceph-0000000000000001-aa is not a mountpoint'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/nodeserver.go
- says: 'umount: {path}: target is busy'
  means: 'a process on the node still has a file of this volume open, so the volume cannot be taken off and its pod does not end'
  cure: 'Find the process with fuser or lsof on {node} and end it: often a shell, a backup or a monitoring agent that sees the folders of the kubelet. Do not unmount with -l: the volume would then be used twice.'
  run:
  - {reads: 'fuser -vm {path}', on: '{node}'}
  seen: 'umount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount/0001-0009-rook-ceph: target is busy.'
  source: https://github.com/kubernetes/mount-utils/blob/master/mount_linux.go
- says: 'csi.sock: connect:'
  weak: true
  means: 'the CSI plugin does not answer on this node, since its main container is down or was just started again'
  cure: 'Bring the main container of the CSI plugin on {node} back to run. The mount is tried again by itself once it does.'
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-nodeplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-nodeplugin'
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/csi.sock: connect: connection refused"'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/Troubleshooting/ceph-csi-common-issues.md
- says: 'possible ms_mode mismatch'
  lasts: true
  means: 'the kernel of the node and the monitors do not agree how to talk: mapOptions of the StorageClass ask for another ms_mode than the monitors offer at the address in use'
  cure: 'If the monitors speak only msgr2 (requireMsgr2 or encryption in spec.network of the CephCluster), set mapOptions: "krbd:ms_mode=prefer-crc" (with encryption ms_mode=secure) in the StorageClass; the kernel must be 5.11 or newer. If they listen on port 6789 only, take ms_mode out. A StorageClass cannot be changed, so delete it and make it again; volumes that exist keep the old options.'
  look: ['StorageClass/{storageclass} parameters.mapOptions', 'CephCluster spec.network.connections']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with ms_mode in mapOptions corrected'}
  seen: 'rpc error: code = Internal desc = rbd: map failed with error an error (exit status 22) and stderror rbd: failed to get mon address (possible ms_mode mismatch) occurred while running rbd args'
  source: https://github.com/ceph/ceph/blob/main/src/krbd.cc
- says: 'unknown unit ''i'''
  lasts: true
  means: 'maxLogSize of the CSI logs has a unit that logrotate does not know, so the logs grow without end'
  cure: 'Write it with a single letter, such as 500M instead of 500Mi, in spec.log.rotation.maxLogSize of the Driver or in the OperatorConfig.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"log":{"rotation":{"maxLogSize":"500M"}}}}''', if: 'if it stands in a Driver'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"log":{"rotation":{"maxLogSize":"500M"}}}}}''', if: 'if it stands in the OperatorConfig'}
  seen: 'error: found error in /csi-logs/*.log , skipping /logrotate-config/csi:8 unknown unit ''i'''
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- says: 'access denied by server while mounting {export}'
  lasts: true
  means: 'the NFS server has no export {export} for the address of this node'
  cure: 'Compare the path with "ceph nfs export ls", and its clients and access type with "ceph nfs export info". If the export is missing after a restart of the server, make it again with the same pseudo path; the data is not touched.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export ls <cephnfs> --detailed', if: 'with the name of the CephNFS'}
  seen: 'mount.nfs: access denied by server while mounting rook-ceph-nfs-my-nfs-a:/0001-0009-rook-ceph-0000000000000001-aa'
  source: https://linux-nfs.org/
- says: 'rpc.statd is not running but is required for remote locking'
  lasts: true
  means: 'the volume is mounted by NFS version 3, which needs a service that the node does not run'
  cure: 'Add nfsvers=4.1 to mountOptions of the StorageClass or PersistentVolume; the NFS server of Ceph speaks only version 4. For another server start rpc-statd on the nodes, or add nolock.'
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'to add nfsvers=4.1 for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  - {changes: 'systemctl start rpc-statd', on: '{node}', if: 'for a server that speaks only version 3'}
  seen: 'mount.nfs: rpc.statd is not running but is required for remote locking.'
  source: https://linux-nfs.org/
- says: 'requested NFS version or transport protocol is not supported'
  lasts: true
  means: 'the NFS server does not speak the version that the mount asks for, or no server listens at that address'
  cure: 'Use nfsvers=4.1 in mountOptions for the NFS server of Ceph. If it is set already, see that the pods of the CephNFS run and that its Service has endpoints.'
  look: ['PersistentVolume/{pv} spec.mountOptions', 'Pods {ns} app=rook-ceph-nfs']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if nfsvers=4.1 is not set, for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  seen: 'mount.nfs: requested NFS version or transport protocol is not supported'
  source: https://linux-nfs.org/
- says: 'unknown filesystem type ''{type}'''
  lasts: true
  means: 'the kernel of the node cannot mount {type}, since the module is missing or may not be loaded'
  cure: 'Load it on {node} with modprobe and install the package with the extra modules of the kernel if it is not there. Or choose another csi.storage.k8s.io/fstype for new volumes.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe -v {type}', on: '{node}'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: unknown filesystem type ''xfs''.'
  source: https://www.kernel.org/pub/linux/utils/util-linux/
- says: 'can''t read superblock on {device}'
  means: 'the beginning of the volume cannot be read: Ceph does not answer for it, or its file system was never made or is damaged'
  cure: 'Look at "ceph health detail" first: with inactive PGs or full OSDs mend those, and the mount works again. Only if Ceph is well, check the file system with fsck while no pod uses the volume, on a snapshot or clone of it.'
  run:
  - {reads: 'dmesg -T | tail -30', on: '{node}'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: can''t read superblock on /dev/rbd0.'
  source: https://www.kernel.org/pub/linux/utils/util-linux/
- says: 'can''t read superblock on'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, so the beginning of the volume cannot be read'
  cure: 'Bring the OSDs back that hold the inactive placement groups; the request is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/0a1b/globalmount: can''t read superblock on /dev/rbd0.'
  source: 'https://www.kernel.org/pub/linux/utils/util-linux/'
- says: '{device} is apparently in use by the system'
  lasts: true
  means: 'something on the node already holds {device}, so no file system can be made on it; mostly multipathd, which takes new rbd devices for itself'
  cure: 'Add a blacklist with devnode "^rbd" to /etc/multipath.conf on all nodes, restart multipathd, and remove the map that it made (multipath -f). If lsblk shows another holder, release that one. The volume is then set up by itself.'
  run:
  - {reads: 'lsblk {device}; multipath -ll', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd && multipath -f <map>', on: '{node}', if: 'if multipathd holds it, when the blacklist is in /etc/multipath.conf'}
  seen: 'mkfs.ext4 failed: /dev/rbd0 is apparently in use by the system; will not make a filesystem here!'
  source: http://e2fsprogs.sourceforge.net
- says: 'mkfs.xfs: cannot open {device}: Device or resource busy'
  lasts: true
  means: 'something on the node already holds {device}, so no file system can be made on it; mostly multipathd, which takes new rbd devices for itself'
  cure: 'Add a blacklist with devnode "^rbd" to /etc/multipath.conf on all nodes, restart multipathd, and remove the map that it made (multipath -f). If lsblk shows another holder, release that one. The volume is then set up by itself.'
  run:
  - {reads: 'lsblk {device}; multipath -ll', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd && multipath -f <map>', on: '{node}', if: 'if multipathd holds it, when the blacklist is in /etc/multipath.conf'}
  seen: 'mkfs.xfs: cannot open /dev/rbd0: Device or resource busy'
  source: https://sourceware.org/lvm2/
- says: 'Please run ''e2fsck -f'
  lasts: true
  means: 'the file system of the volume must be checked before it can grow, since it was not cleanly taken off'
  cure: 'Stop the pods that use the volume, map it on one node and run the command of the message on it; then start them again. Take a snapshot before.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {destroys: 'e2fsck -f <device>', on: 'the node that maps it', if: 'with the pods stopped, a snapshot taken and the image mapped'}
  seen: 'resize2fs 1.47.0 (5-Feb-2023) Please run ''e2fsck -f /dev/rbd0'' first.'
  source: http://e2fsprogs.sourceforge.net
- says: 'cannot watch resource "volumesnapshots"'
  weak: true
  lasts: true
  means: 'the ClusterRole of the CephFS or NFS controller, as ceph-csi-operator 1.0.4 and older bring it, lacks the right to watch snapshots'
  cure: 'Volumes are made all the same, only the log fills up. Add the verb watch for volumesnapshots to the ClusterRole that the message names, or upgrade the operator or the chart ceph-csi-drivers.'
  run:
  - {changes: 'kubectl edit clusterrole ceph-csi-cephfs-ctrlplugin-cr', if: 'for CephFS, to add watch for volumesnapshots'}
  - {changes: 'kubectl edit clusterrole ceph-csi-nfs-ctrlplugin-cr', if: 'for NFS'}
  seen: 'Failed to watch *v1.VolumeSnapshot: volumesnapshots.snapshot.storage.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:ceph-csi-cephfs-ctrlplugin-sa" cannot watch resource "volumesnapshots" in API group "snapshot.storage.k8s.io" at the cluster scope'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/config/csi-rbac/cephfs_ctrlplugin_cluster_role.yaml
- says: 'topologyKeys {...} were not found on any nodes'
  lasts: true
  means: 'no node has the topology labels that the CSI driver reports, so no place can be found for the volume'
  cure: 'Label the nodes with the topology labels that topology.domainLabels of the Driver (CSI_TOPOLOGY_DOMAIN_LABELS until Rook 1.19) names, then restart the node plugins, which read them only at their start. Or switch topology off.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each node and label'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or without topology, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or without topology, from Rook 1.20'}
  seen: 'W1223 10:00:00.000000 1 topology.go:341] topologyKeys [topology.rook-ceph.rbd.csi.ceph.com/zone] were not found on any nodes'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go
- says: 'registration socket does not exist'
  in: [csi-, rook-ceph., ceph-csi, driver-registrar]
  restart_cures: true
  means: 'the socket by which the CSI plugin registers with the kubelet was deleted, by a clean-up of the folder of the kubelet or by a second copy of the plugin'
  cure: 'Delete the pod of the node plugin on that node: it makes the socket anew. See that only one DaemonSet of this driver runs there. Where ceph-fuse or rbd-nbd is used drain the node first, since their mounts end with the pod.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'first, where ceph-fuse or rbd-nbd is used'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then'}
  seen: '"Health check failed, registration socket does not exist"'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/master/cmd/csi-node-driver-registrar/node_register.go
- says: 'globalmount: stale file handle'
  lasts: true
  means: 'the node still has a mount of a folder that no longer exists in the file system, since the volume or the whole file system was deleted, restored or made anew'
  cure: 'Delete the pods on {node} that use the volume and wait until they are gone, so that it is mounted afresh. If the folder itself is gone from the file system, restore it first.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'if the folder exists in the file system, for all pods on {node} that use the volume'}
  seen: 'rpc error: code = Internal desc = stat /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/0a1b/globalmount: stale file handle'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/nodeserver.go
- says: 'rbd_support module is not ready'
  means: 'the module rbd_support of the mgr does not work, mostly because Ceph blocks the address of the mgr since a NetworkFence'
  cure: 'Let another mgr take over with "ceph mgr fail". If it comes back, look whether the address of its node is still blocked; take it off only when the fenced node is back and was rebooted.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'if its node is still blocked, and is back and was rebooted'}
  seen: 'rpc error: code = Unknown desc = rados: ret=-11, Resource temporarily unavailable: "rbd_support module is not ready, try again"'
  source: https://github.com/ceph/ceph-csi/issues/6142

# Rights of the driver pods on OpenShift
- says: 'failed to write ceph configuration file (open /etc/ceph/ceph.conf: permission denied)'
  lasts: true
  means: 'OpenShift runs this CSI pod under a policy (SCC) that does not let it run as root'
  cure: 'Apply the SecurityContextConstraints of your Rook release again (operator-openshift.yaml), with the ServiceAccounts of the CSI pods in users. Look which SCC the pod got: a broader one of your own with a higher priority may have taken its place. Then delete the pod.'
  look: ['Object metadata.annotations.openshift\.io/scc', 'Object spec.serviceAccountName']
  run:
  - {changes: 'kubectl edit scc rook-ceph-csi', if: 'to add the ServiceAccounts of the CSI pods to users'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'then'}
  seen: 'F1129 20:31:08.211363 1 driver.go:110] failed to write ceph configuration file (open /etc/ceph/ceph.conf: permission denied)'
  source: https://github.com/rook/rook/issues/9001

# What the kernel of a node says
- says: 'wrong peer, want {wanted}, got {got}'
  lasts: true
  means: 'the kernel client of this node finds another daemon at address {wanted} than the one it looks for: the address was given to another daemon, or something translates addresses on the way'
  cure: 'Ignore single lines just after a daemon restarted. If they go on, this node gets no new maps of the cluster: open ports 3300 and 6789 from it to all monitors, and let no address translation or load balancer stand between clients and Ceph. A mount from before a rebuild of the cluster goes only with a reboot of the node.'
  seen: 'libceph: wrong peer, want (1)10.244.3.17:6801/123456, got (1)10.244.3.17:6801/654321'
  source: 'https://github.com/torvalds/linux/blob/master/net/ceph/messenger_v1.c'
- says: 'bad peer addr/nonce, want {wanted}, got {got}'
  lasts: true
  means: 'the kernel client of this node finds another daemon at address {wanted} than the one it looks for: the address was given to another daemon, or something translates addresses on the way'
  cure: 'Ignore single lines just after a daemon restarted. If they go on, this node gets no new maps of the cluster: open ports 3300 and 6789 from it to all monitors, and let no address translation or load balancer stand between clients and Ceph. A mount from before a rebuild of the cluster goes only with a reboot of the node.'
  seen: 'libceph: bad peer addr/nonce, want (2)10.244.3.17:6800/123456, got (2)10.244.3.17:6800/654321'
  source: 'https://github.com/torvalds/linux/blob/master/net/ceph/messenger_v2.c'
- says: 'image uses unsupported features: {features}'
  lasts: true
  means: 'the kernel of this node does not know some features of this RBD image (bits {features})'
  cure: 'Install kernel 5.4 or later on the node, or take the features off the image with "rbd feature disable": 0x38 stands for object-map, fast-diff and deep-flatten, 0x40 for journaling. For new volumes set imageFeatures: layering in the StorageClass.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> object-map fast-diff deep-flatten', if: 'if the kernel stays, for the bits 0x38'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<image> journaling', if: 'for 0x40, unless the image is mirrored by its journal'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: image csi-vol-1: image uses unsupported features: 0x38'
  source: 'https://github.com/torvalds/linux/blob/master/drivers/block/rbd.c'
- says: 'ceph filesystem not supported by the system'
  lasts: true
  means: 'the kernel of this node has no module ceph, or it could not be loaded'
  cure: 'Load it on the node with "modprobe ceph", and write ceph into /etc/modules-load.d/ceph.conf. If it is not found, install the package with the extra modules of the running kernel; after an update of the kernel reboot the node first. Then delete its node plugin pod.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded'}
  seen: 'mount error: ceph filesystem not supported by the system'
  source: 'https://github.com/ceph/ceph/blob/main/src/mount/mount.ceph.c'

# Pods that wait for a volume that is there
- says: 'cannot mount unformatted disk {device} as we are manipulating it in read-only mode'
  lasts: true
  means: 'the volume has no file system yet, and none may be made, since the claim or the pod asks for read-only use'
  cure: 'If the claim never held data, make it again with ReadWriteOnce alone in accessModes: with ReadOnlyMany beside it ceph-csi mounts read-only. Remove readOnly: true from the volume in the pod template, if it stands there.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if readOnly stands at the volume in the template of the pod'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = cannot mount unformatted disk /dev/rbd1 as we are manipulating it in read-only mode'
  source: 'https://github.com/ceph/ceph-csi/issues/1406'
- says: 'conflicting SELinux labels of volume {volume}:'
  lasts: true
  means: 'two pods with different SELinux labels use volume {volume} on this node, and a volume that is mounted with a label serves only one'
  cure: 'Give both pods the same level in spec.securityContext.seLinuxOptions. If they must differ, set spec.securityContext.seLinuxChangePolicy: Recursive in the template of every pod that shares the volume. Until then let them run on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions']
  run:
  - {changes: 'kubectl -n {object_ns} patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the same level, in each workload that shares the volume'}
  - {changes: 'kubectl -n {object_ns} patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxChangePolicy":"Recursive"}}}}}''', if: 'or if they must differ, in each of them'}
  seen: 'conflicting SELinux labels of volume pvc-1: "system_u:object_r:container_file_t:s0:c1,c2" and "system_u:object_r:container_file_t:s0:c3,c4"'
  source: 'https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
- says: 'persistentvolume "{volume}" not found'
  lasts: true
  means: 'PersistentVolume {volume} was deleted, but a claim or a VolumeAttachment still names it'
  cure: 'If a claim names it, make the PersistentVolume again from a backup with the same volumeHandle; the image is still in Ceph if its reclaim policy was Retain. If only a VolumeAttachment names it and no pod uses it, delete that VolumeAttachment.'
  run:
  - {disrupts: 'kubectl delete volumeattachment <name>', if: 'if only a VolumeAttachment names it and no pod uses it'}
  seen: 'persistentvolume "pvc-1" not found'
  source: 'https://github.com/keiretsu-labs/kubernetes-manifests/issues/2361'
- says: 'cannot proceed with mount recovery because NodeStageMountinfo record is missing'
  means: 'the CephFS mount of this volume is dead, mostly since a break of the network, and the driver has no record with which it could renew it'
  cure: 'Scale down all pods on this node that use the volume, so that it is unmounted, then start them again. If the mount stays, drain and reboot the node. Look for the cause in the network between this node and the MDS.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'cephfs: cannot proceed with mount recovery because NodeStageMountinfo record is missing'
  source: 'https://github.com/rook/rook/issues/13818'
- says: 'ret=-108, Cannot send after transport endpoint shutdown'
  restart_cures: true
  means: 'Ceph has blocked the address of this CSI pod (blocklist), mostly since a NetworkFence for its node'
  cure: 'Look whether its address is on the blocklist. Take a fence away only when the node is healthy and was rebooted since. Then restart the controller pods of the driver: they keep the broken connection.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'if the node is healthy and was rebooted since the fence'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-108, Cannot send after transport endpoint shutdown'
  source: 'https://github.com/ceph/ceph-csi/issues/6142'
- says: 'InvalidArgument desc = volume not found'
  means: 'the file system in fsName of the StorageClass does not exist in Ceph'
  cure: 'Recreate the StorageClass with the name of an existing CephFilesystem in fsName. If the name is right, the operator has not created the file system yet: its status says why.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the name is wrong, with an existing CephFilesystem in fsName'}
  seen: 'failed to provision volume with StorageClass "csi-cephfs-sc": rpc error: code = InvalidArgument desc = volume not found'
  source: 'https://github.com/ceph/ceph-csi/issues/3607'
- says: 'fscID ({id}) not found in Ceph cluster'
  lasts: true
  means: 'the volume lies in the CephFS filesystem with number {id}, which no longer exists'
  cure: 'Find out who deleted the filesystem: one that was made again under the same name has another number and none of the old volumes. Restore the data from a backup into a new volume.'
  seen: 'pool not found: fscID (1) not found in Ceph cluster'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/core/filesystem.go'

# Key stores and encrypted files
- says: 'missing "{key}" in Secret {secret}'
  lasts: true
  means: 'Secret {secret}, from which the passphrase of this encrypted volume comes, has no key {key}'
  cure: 'Add {key} to Secret {secret}. For volumes that exist it must be the very passphrase that they were made with: take it from a backup, and never make up a new one.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"{key}":"<passphrase>"}}''', if: 'with the very passphrase of the volumes that exist'}
  seen: 'failed to get passphrase: missing "encryptionPassphrase" in Secret default/storage-encryption-secret'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/kms/secretskms.go'
- says: 'failed fetching token from {tenant}/{secret}:'
  lasts: true
  means: 'Secret {secret} with the Vault token, which every namespace with encrypted volumes needs, cannot be read in namespace {tenant}'
  cure: 'Create Secret {secret} in namespace {tenant} with the Vault token under the key token. The volume is tried again by itself.'
  run:
  - {changes: 'kubectl -n {tenant} create secret generic {secret} --from-literal=token=<vault token>', if: 'if the Secret does not exist'}
  seen: 'failed fetching token from default/ceph-csi-kms-token: secrets "ceph-csi-kms-token" not found'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/kms/vault_tokens.go'
- says: 'failed to dial kmip connection endpoint'
  lasts: true
  means: 'the CSI pod cannot open a TLS connection to the KMIP key server'
  cure: 'Correct KMIP_ENDPOINT and TLS_SERVER_NAME in the key store ConfigMap, and CA_CERT, CLIENT_CERT and CLIENT_KEY in the Secret that KMIP_SECRET_NAME names. Node plugins use the network of the host: it must reach the server too.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  - {changes: 'kubectl -n {operator_ns} edit secret <name>', if: 'if a certificate is wrong, for the Secret in KMIP_SECRET_NAME'}
  seen: 'failed to dial kmip connection endpoint: dial tcp 192.0.2.40:5696: connect: connection refused'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/kms/kmip.go'
- says: 'filesystem mount {mount} does not support fscrypt'
  lasts: true
  means: 'the kernel of this node cannot encrypt single files in this file system (fscrypt)'
  cure: 'Install kernel 6.6 or later on the nodes for encrypted CephFS volumes. For RBD recreate the StorageClass with encryptionType: block, which every kernel can do.'
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.encryptionType']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for RBD, with block as encryptionType'}
  seen: 'fscrypt: filesystem mount /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount does not support fscrypt'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/util/fscrypt/fscrypt.go'
- says: 'FUSE mounter does not support encryption'
  lasts: true
  means: 'the volume is encrypted, but this node mounts CephFS with ceph-fuse, which cannot encrypt'
  cure: 'Recreate the StorageClass with mounter: kernel or without mounter, and let cephFsClientType of the CephFS Driver be kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true").'
  look: ['StorageClass/{storageclass} parameters.mounter']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'up to Rook 1.19 (the node plugins restart, which ends mounts of ceph-fuse)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if mounter is fuse, with kernel there or without it'}
  seen: 'FUSE mounter does not support encryption'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/nodeserver.go'

# Snapshots, copies and backups
- says: 'Could not bind snapshot {snapshot} and content {content}, the VolumeSnapshotRef does not match'
  lasts: true
  means: 'VolumeSnapshotContent {content} was made for another VolumeSnapshot than {snapshot}'
  cure: 'Make the VolumeSnapshotContent again with the same snapshotHandle, deletionPolicy: Retain, and the name and namespace of this VolumeSnapshot in spec.volumeSnapshotRef, without uid. First set deletionPolicy of the old one to Retain, so that nothing is deleted in Ceph.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}'''}
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml'}
  seen: 'Could not bind snapshot nightly and content snapcontent-1, the VolumeSnapshotRef does not match'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go'
- says: 'cannot add finalizer on claim [{claim}] for snapshot [{snapshot}]: claim is being deleted'
  lasts: true
  means: 'claim {claim} is being deleted, so no snapshot of it can begin'
  cure: 'If its data is still needed, set the reclaim policy of its PersistentVolume to Retain at once; the image then stays in Ceph. Otherwise delete the VolumeSnapshot.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once, for the volume of {claim}'}
  seen: 'cannot add finalizer on claim [default/data] for snapshot [default/nightly]: claim is being deleted'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go'
- says: 'the PVC DataSource {claim} is currently being deleted'
  lasts: true
  means: 'claim {claim}, which the new claim copies, is being deleted'
  cure: 'Set the reclaim policy of its PersistentVolume to Retain at once if its data is still needed. Then make the new claim from a VolumeSnapshot or from another claim.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeName']
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once, for the volume of {claim}'}
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: the PVC DataSource data-0 is currently being deleted'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'accessing {source_ns}/{source} of {kind} dataSource from {claim_ns}/{claim} isn''t allowed'
  lasts: true
  means: 'no ReferenceGrant in namespace {source_ns} lets claims of namespace {claim_ns} copy {source}'
  cure: 'Create a ReferenceGrant in namespace {source_ns} that names PersistentVolumeClaim of namespace {claim_ns} under from, and {kind} under to. Or make the copy in namespace {source_ns}.'
  seen: 'accessing prod/nightly of VolumeSnapshot dataSource from dev/data isn''t allowed'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/util.go'
- says: 'dataSourceRef namespace specified but the CrossNamespaceVolumeDataSource feature is disabled'
  lasts: true
  means: 'the claim copies from another namespace, and this function is switched off in the provisioner'
  cure: 'Make the copy in the namespace of its source. Or switch on the feature gate CrossNamespaceVolumeDataSource in kube-apiserver, kube-controller-manager and the container csi-provisioner, and create a ReferenceGrant.'
  seen: 'dataSourceRef namespace specified but the CrossNamespaceVolumeDataSource feature is disabled'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'has the velero.io/csi-volumesnapshot-class label'
  lasts: true
  means: 'Velero finds no VolumeSnapshotClass that it may use for this volume'
  cure: 'Give the VolumeSnapshotClass whose driver is the provisioner of the StorageClass the label velero.io/csi-volumesnapshot-class: "true". If there is none, create it first from snapshotclass.yaml in deploy/examples/csi/rbd or cephfs of Rook.'
  run:
  - {changes: 'kubectl label volumesnapshotclass <class> --overwrite velero.io/csi-volumesnapshot-class=true', if: 'for the class of this driver'}
  seen: 'failed to get volumesnapshotclass for provisioner rook-ceph.rbd.csi.ceph.com, ensure that the desired volumesnapshot class has the velero.io/csi-volumesnapshot-class label'
  source: 'https://github.com/vmware-tanzu/velero/issues/5750'
- says: 'fail to wait VolumeSnapshot change to Ready'
  means: 'a snapshot was not ready in the time that Velero waits, ten minutes by default'
  cure: 'Read the error in the status of the VolumeSnapshot and of its content, and cure that; without any status the snapshot-controller does not run. Only if the snapshot does get ready later, raise csiSnapshotTimeout of the backup or schedule.'
  run:
  - {changes: 'kubectl -n <namespace> patch schedules.velero.io <name> --type merge -p ''{"spec":{"template":{"csiSnapshotTimeout":"30m"}}}''', if: 'only if the snapshot does get ready later'}
  seen: 'level=error msg="fail to wait VolumeSnapshot change to Ready: timed out waiting for the condition"'
  source: 'https://github.com/velero-io/velero/issues/5413'

# Disks of virtual machines
- says: 'PVC {claim} is not shared, live migration requires that all PVCs must be shared'
  lasts: true
  means: 'claim {claim} is ReadWriteOnce, so its virtual machine cannot move to another node while it runs'
  cure: 'Clone the disk into a claim with ReadWriteMany and volumeMode: Block of the same RBD StorageClass, and let the machine use that. Until then shut the machine down before you drain its node.'
  run:
  - {disrupts: 'virtctl -n <namespace> stop <machine>', if: 'until then, before its node is drained'}
  seen: 'cannot migrate VMI: PVC vm-disk is not shared, live migration requires that all PVCs must be shared (using ReadWriteMany access mode)'
  source: 'https://kubevirt.io/user-guide/compute/live_migration/'
- says: 'virtual image size {size} is larger than the reported available storage {free}.'
  lasts: true
  means: 'the disk image needs {size} bytes when it is unpacked, but its volume has only {free}'
  cure: 'Make the DataVolume again with more storage. Use the field spec.storage instead of spec.pvc: it adds what the file system itself needs.'
  seen: 'virtual image size 21474836480 is larger than the reported available storage 20905099264. A larger PVC is required'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/image/qemu.go'
- says: 'PVC spec is missing accessMode and no storageClass to choose profile'
  lasts: true
  means: 'the DataVolume names no StorageClass, and the cluster has no default one'
  cure: 'Name one in spec.storage.storageClassName of the DataVolume, best of RBD. Or give a StorageClass the annotation storageclass.kubernetes.io/is-default-class: "true"; the DataVolume then goes on by itself.'
  run:
  - {changes: 'kubectl annotate storageclass <class> --overwrite storageclass.kubernetes.io/is-default-class=true', if: 'to make a class the default'}
  seen: 'PVC spec is missing accessMode and no storageClass to choose profile'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/datavolume/util.go'

# CSI-Addons and the CSI operator
- says: 'no connections for driver: {driver}'
  lasts: true
  means: 'the CSI-Addons controller has no connection to a csi-addons container of {driver}'
  cure: 'Set deployCsiAddons: true in the Driver resource (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true"). If the containers run, the CSIAddonsNodes must say Connected; if not, let the controller reach port 9070 of the CSI pods.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20'}
  seen: '"error": "no connections for driver: rook-ceph.rbd.csi.ceph.com"'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/issues/380'
- says: 'no connections for driver:'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  releases: 'rook <1.20'
  lasts: true
  means: 'CSI_ENABLE_CSIADDONS is off, so the CSI pods run without the container csi-addons'
  cure: 'Set CSI_ENABLE_CSIADDONS to "true" in ConfigMap rook-ceph-operator-config. The CSI pods then restart with that container.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  seen: '"error": "no connections for driver: rook-ceph.rbd.csi.ceph.com"'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/issues/380'
- says: 'driver "{driver}" does not support ReclaimSpace_OFFLINE'
  lasts: true
  means: 'no pod has the volume mounted, and the controller of {driver} cannot free space of such volumes'
  cure: 'Run the ReclaimSpaceJob again while a pod uses the claim. CephFS volumes need none: remove the annotation reclaimspace.csiaddons.openshift.io/schedule from their claims, namespaces or StorageClass.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-', if: 'for CephFS, if the claim has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no RBD claim there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'leading controller for driver "rook-ceph.cephfs.csi.ceph.com" does not support ReclaimSpace_OFFLINE'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/reclaimspacejob_controller.go'
- says: 'for driver "{driver}" does not support VolumeReplication'
  lasts: true
  means: 'the CSI-Addons container that leads for {driver} does not offer replication, which Ceph has for RBD volumes only'
  cure: 'Delete the VolumeReplication if its claim is of CephFS, and protect that volume with snapshots or a backup. For RBD use the release of CSI-Addons that fits your ceph-csi.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete volumereplication <name>', if: 'only if its claim is of CephFS'}
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.cephfs.csi.ceph.com" does not support VolumeReplication'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/volumereplication_controller.go'
- says: 'block-mode space reclaim is not supported'
  lasts: true
  means: 'the volume is a raw block device in use, and only the program that uses it knows which space is free'
  cure: 'Free the space from inside, for example with fstrim in the virtual machine. Or run the ReclaimSpaceJob while no pod uses the claim.'
  run:
  - {changes: 'fstrim -av', on: 'the client', if: 'inside the virtual machine'}
  seen: 'rpc error: code = Unimplemented desc = block-mode space reclaim is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/reclaimspace.go'
- says: 'secondary image status is up=false'
  lasts: true
  means: 'no rbd-mirror daemon of this site works on the copy of the volume, so its replication cannot be switched off'
  cure: 'Bring the rook-ceph-rbd-mirror pods of this site to Ready, and let them reach the monitors and OSDs of the other site. The VolumeReplication then goes on by itself.'
  look: ['Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'rpc error: code = InvalidArgument desc = secondary image status is up=false and state=unknown'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/replication.go'
- says: 'invalid driver name {driver}'
  lasts: true
  means: 'the Driver resource is called {driver}, but its name must end in rbd.csi.ceph.com, cephfs.csi.ceph.com or another kind that the operator knows'
  cure: 'Make the Driver again under a valid name, such as rook-ceph.rbd.csi.ceph.com, and delete the wrong one. StorageClasses name it as provisioner.'
  run:
  - {reads: 'kubectl -n {operator_ns} get drivers.csi.ceph.io {driver} -o yaml > driver.yaml'}
  - {changes: 'kubectl create -f driver.yaml', if: 'with a valid name in the file'}
  - {disrupts: 'kubectl -n {operator_ns} delete drivers.csi.ceph.io {driver}', if: 'then'}
  seen: 'invalid driver name rook-ceph.rdb.csi.ceph.com'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/driver_controller.go'
- says: 'VAC "{class}" does not exist'
  lasts: true
  means: 'the claim names VolumeAttributesClass {class}, which does not exist'
  cure: 'Create VolumeAttributesClass {class}, or remove volumeAttributesClassName from the claim.'
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"volumeAttributesClassName":null}}''', if: 'if the claim needs no such class'}
  seen: 'VAC "gold" does not exist.'
  source: 'https://github.com/kubernetes-csi/external-resizer/blob/master/pkg/modifycontroller/modify_volume.go'

# Images and folders that are gone
- says: 'Failed as image not found'
  lasts: true
  means: 'the RBD image of this volume is not in its pool: it was deleted, or the volume belongs to another Ceph cluster'
  cure: 'Look with "rbd trash ls" in that pool at once: a deleted image can come back with "rbd trash restore". If the cluster was rebuilt or the PersistentVolume copied from another one, restore the data from a backup into a new volume.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  seen: 'rpc error: code = Internal desc = Failed as image not found (internal RBD image not found: rbd: ret=-2, No such file or directory)'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/rbd_util.go'
- says: 'No such file or directory: "error in open /volumes/'
  lasts: true
  means: 'CephFS has no folder for the subvolume group that the CSI driver is told to use, often since a path was written where its name belongs'
  cure: 'Write only the name of the subvolume group, such as csi, into the configuration of the driver (subvolumeGroup), not /volumes/csi. With Rook create the CephFilesystemSubVolumeGroup and use its status.info.clusterID in the StorageClass.'
  look: ['StorageClass/{storageclass} parameters.clusterID']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config', if: 'for ceph-csi without Rook, to correct subvolumeGroup'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "error in open /volumes/_/volumes/kube"'
  source: 'https://github.com/ceph/ceph-csi/issues/3428'
- says: 'mount: stale NFS file handle'
  lasts: true
  means: 'the folder behind this mount was deleted or its server replaced while the volume was mounted on this node'
  cure: 'Delete all pods on this node that use the volume, so that it is mounted anew; a new pod alone gets the old mount again. If the mount stays, drain and reboot the node.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 1: lstat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: stale NFS file handle'
  source: 'https://github.com/kubernetes-csi/csi-driver-nfs/issues/927'
- says: 'cephcsi: error while loading shared libraries: {library}:'
  lasts: true
  means: 'the ceph-csi image on this node is damaged: {library} is missing in it, as after a full disk or a power failure'
  cure: 'Remove the image on the node with "crictl rmi", then delete the pod, so that it is pulled again. If it comes back, look at the disk of the container runtime.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'for the image of ceph-csi'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'then'}
  seen: '/usr/local/bin/cephcsi: error while loading shared libraries: librados.so.2: cannot open shared object file: No such file or directory'
  source: 'https://github.com/rook/rook/issues/10609'

# Rights of Ceph users, and how they are written
- says: 'failed to take snapshot of the volume{...}Operation not permitted'
  lasts: true
  means: 'the Ceph user in the secret of the VolumeSnapshotClass lacks rights that snapshots need, though they suffice to make volumes'
  cure: 'For RBD give it mon "profile rbd", and "profile rbd pool=<pool>" for mgr and osd, with "ceph auth caps"; osd "allow *" for one pool is not enough, and often lets only the first snapshot through. Then restart the provisioner pods, which keep the old rights.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''profile rbd pool={pool}'' osd ''profile rbd pool={pool}''', if: 'for RBD, repeating those for other pools'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'Failed to check and update snapshot content: failed to take snapshot of the volume 0001-0009-rook-ceph-1: "rpc error: code = Internal desc = rbd: ret=-1, Operation not permitted"'
  source: 'https://github.com/ceph/ceph-csi/issues/6179'
- says: 'failed to create rbd image: rbd: ret=-1, Operation not permitted'
  lasts: true
  means: 'the Ceph user of the provisioner may not write to this pool, or not to the RADOS namespace that is used in it'
  cure: 'Give the user osd "profile rbd pool=<pool>" with "ceph auth caps", which replaces all rights at once; add namespace=<name> if it works in a RADOS namespace. In a configuration of your own radosNamespace must stand under rbd: ceph-csi 3.10 and later ignore it anywhere else. Then restart the provisioner pods.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd pool={pool}''', if: 'repeating the other rights that it has'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-1, Operation not permitted'
  source: 'https://github.com/ceph/ceph-csi/issues/4388'
- says: '--id client.{user}'
  lasts: true
  means: 'the CSI secret has the Ceph user as client.{user}, and ceph-csi puts client. before it once more'
  cure: 'Write only {user} into userID of the secret (adminID in those of old CephFS drivers), without a line break at its end. The volume is tried again by itself.'
  look: ['PersistentVolume/{pv} spec.csi.nodeStageSecretRef']
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userID":"{user}"}}''', if: 'for the secret that the StorageClass names'}
  seen: 'an error (exit status 1) occurred while running rbd args: [--id client.admin -m 192.0.2.5:6789 --keyfile=***stripped*** map kube/csi-vol-1 --device-type krbd]'
  source: 'https://github.com/ceph/ceph-csi/issues/996'
- says: '-o name=client.{user},secret'
  lasts: true
  means: 'the CSI secret has the Ceph user as client.{user}, and ceph-csi puts client. before it once more'
  cure: 'Write only {user} into userID of the secret (adminID in those of old CephFS drivers), without a line break at its end. The volume is tried again by itself.'
  look: ['PersistentVolume/{pv} spec.csi.nodeStageSecretRef']
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p ''{"stringData":{"userID":"{user}"}}''', if: 'for the secret that the StorageClass names'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.5:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/3/globalmount -o name=client.admin,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=cephfs,_netdev] stderr: mount error 13 = Permission denied'
  source: 'https://github.com/ceph/ceph-csi/issues/996'
- says: 'couldn''t find entity name: client.client.{user}'
  lasts: true
  means: 'a client of Ceph, mostly the CSI driver, logs in as client.client.{user}: its secret has the user with client. before the name, which is added once more'
  cure: 'Write only {user} into userID of the CSI secret that the StorageClass names. The volume is tried again by itself.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userID":"{user}"}}''', if: 'for the secret that the StorageClass names'}
  seen: 'cephx server client.client.kubernetes: couldn''t find entity name: client.client.kubernetes'
  source: 'https://github.com/ceph/ceph/blob/main/src/auth/cephx/CephxServiceHandler.cc'
- says: 'rejected us (non-allowable root ''{path}'')'
  lasts: true
  means: 'the Ceph user may not mount {path}: its rights on the MDS end in another folder'
  cure: 'Give the user in the message mds "allow rw path=/volumes/csi", or "allow rw", with "ceph auth caps", which replaces all rights at once. Rook''s own user client.csi-cephfs-node has them.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<user> mon ''allow r'' mgr ''allow rw'' mds ''allow rw path=/volumes/csi'' osd ''allow rw tag cephfs *=*''', if: 'repeating the other rights that it has'}
  seen: 'client.6071113 mds.0 rejected us (non-allowable root ''/volumes/csi/csi-vol-1'')'
  source: 'https://github.com/rook/rook/issues/4494'

# Volumes made by hand, full pools and what is left behind
- says: 'failed to decode CSI identifier'
  lasts: true
  if: ['Object spec.csi.volumeHandle']
  means: 'the volume or snapshot was made by hand: its handle is not one of ceph-csi, so the driver can mount it, but not delete, enlarge or copy it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain in such a PersistentVolume; look after its image in Ceph itself, for example with "rbd resize". If the object hangs in Terminating and no pod uses it, remove its finalizer external-provisioner.volume.kubernetes.io/finalizer; the data stays in Ceph.'
  run:
  - {changes: 'kubectl patch pv {object} -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {object} -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["external-provisioner.volume.kubernetes.io/finalizer"]}}''', if: 'if it hangs in Terminating and no pod uses it'}
  seen: 'rpc error: code = Internal desc = invalid VolumeID: error decoding volume ID (failed to decode CSI identifier, string underflow) (my-image)'
  source: 'https://github.com/ceph/ceph-csi/issues/6489'
- says: 'failed to decode CSI identifier'
  lasts: true
  means: 'the volume or snapshot was made by hand: its handle is not one of ceph-csi, so the driver can mount it, but not delete, enlarge or copy it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain in such a PersistentVolume; look after its image in Ceph itself, for example with "rbd resize". If the object hangs in Terminating and no pod uses it, remove its finalizer external-provisioner.volume.kubernetes.io/finalizer; the data stays in Ceph.'
  look: ['PersistentVolume/{pv} spec.csi.volumeHandle', 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for a volume that was made by hand'}
  - {changes: 'kubectl patch pv {pv} -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["external-provisioner.volume.kubernetes.io/finalizer"]}}''', if: 'then, if it hangs in Terminating and no pod uses it'}
  seen: 'rpc error: code = Internal desc = invalid VolumeID: error decoding volume ID (failed to decode CSI identifier, string underflow) (my-image)'
  source: 'https://github.com/ceph/ceph-csi/issues/6489'
- says: 'RBD image has snapshots (error deleting image from trash)'
  lasts: true
  means: 'a deleted volume lies in the trash of its pool and cannot go, as its image still has snapshots'
  cure: 'Delete the VolumeSnapshots of this volume if nobody needs them. Find snapshots that were made without Kubernetes with "rbd snap ls --all --image-id <id> -p <pool>", and remove only those that nobody needs. The mgr then deletes the image by itself.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all --image-id <id> -p <pool>', if: 'with the pool and the id of the image in that task'}
  seen: '[rbd_support ERROR root] execute_task: [errno 39] RBD image has snapshots (error deleting image from trash)'
  source: 'https://github.com/ceph/ceph-csi/issues/3416'
- says: 'volume deletion failed{...}rbd: ret=-95, Operation not supported'
  lasts: true
  means: 'the Ceph cluster is too old for this ceph-csi: it has no trash for RBD images'
  cure: 'Upgrade Ceph to a release that this ceph-csi supports; the deletion is then repeated by itself. Until then set the reclaim policy of the volume to Retain.'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'until Ceph is upgraded'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rbd: ret=-95, Operation not supported'
  source: 'https://github.com/ceph/ceph-csi/issues/3699'
- says: 'ret=-28, No space left on device'
  lasts: true
  means: 'Ceph takes no more data: the pool or an OSD under it is full'
  cure: 'Look with "ceph df" and "ceph health detail" at what is full. Add OSDs or delete claims that nobody needs through Kubernetes; never remove images by hand. The request is repeated by itself.'
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-28, No space left on device'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
- says: 'ret=-122, Disk quota exceeded'
  lasts: true
  means: 'the pool or the subvolume group has a quota, and it is used up'
  cure: 'Raise spec.quotas of the CephBlockPool, or spec.quota of the CephFilesystemSubVolumeGroup, or free space below it by deleting claims that nobody needs.'
  look: ['CephBlockPool/{pool} spec.quotas']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"quotas":{"maxSize":"<size>"}}}''', if: 'for the quota of a pool'}
  - {changes: 'kubectl -n {ns} patch cephfilesystemsubvolumegroup <name> --type merge -p ''{"spec":{"quota":"<size>"}}''', if: 'for the quota of a subvolume group'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-122, Disk quota exceeded'
  source: 'https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst'
- says: 'error calling ceph_mount: Connection timed out'
  means: 'the mgr makes the volumes of CephFS, and it gets no answer from the MDS of the filesystem'
  cure: 'Bring the rook-ceph-mds pods to Ready, so that "ceph fs status" shows an active MDS. If there is one, let another mgr take over with "ceph mgr fail". The claim is tried again by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if an MDS is active'}
  seen: 'rados: ret=-22, Invalid argument: "Traceback (most recent call last): cephfs.Error: error calling ceph_mount: Connection timed out [Errno 110]"'
  source: 'https://github.com/rook/rook/issues/7156'
- says: 'error calling ceph_mount: Connection timed'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'no MDS of this file system is active, so nothing of it can be mounted'
  cure: 'Bring the rook-ceph-mds pods back to Ready: read why they restart or cannot be scheduled. The mount is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'rados: ret=-22, Invalid argument: "Traceback (most recent call last): cephfs.Error: error calling ceph_mount: Connection timed out [Errno 110]"'
  source: 'https://github.com/rook/rook/issues/7156'
- says: '[Errno 22] error in setxattr'
  lasts: true
  means: 'the pool that the StorageClass names is no data pool of the CephFS filesystem'
  cure: 'Make the StorageClass again with one of the data pools of the filesystem in parameter pool (Rook names them <filesystem>-<name> or <filesystem>-data0), or without pool. Pending claims follow when they are made again.'
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a data pool of the filesystem in pool, or without pool'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs ls'}
  seen: 'exit status 22: Error EINVAL: Traceback (most recent call last): InvalidValue: [Errno 22] error in setxattr'
  source: 'https://github.com/rook/rook/issues/4012'
- says: 'operation with given id {id} already exists'
  weak: true
  means: 'another request still works on the same volume or snapshot'
  cure: 'Wait: the request is repeated by itself. If it stays for many minutes, look at the health of Ceph first, then restart the controller pods of the driver, so that they drop the hanging request.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it stays for many minutes and Ceph is well'}
  seen: 'rpc error: code = Aborted desc = a Clone operation with given id 0001-0009-rook-ceph-0000000000000001-1111 already exists'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/util/idlocker.go'
- says: 'failed, volume is orphaned'
  weak: true
  means: 'a request for a volume failed, and the half-made image could not be removed again, so it stays in Ceph without a PersistentVolume'
  cure: 'Cure the first error in this line, then look at the health of Ceph. Remove such an image later only if no PersistentVolume names it.'
  seen: 'created volume capacity 1073741824 less than requested capacity 2147483648. Cleanup of volume pvc-1 failed, volume is orphaned: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'kubernetes.io~csi/{volume}/mount: file exists'
  lasts: true
  means: 'the mount of {volume} on this node is dead: its ceph-fuse process ended, mostly because the node plugin pod was restarted'
  cure: 'Delete the application pods that use the volume on this node; they mount it again. Use the kernel client to avoid it: cephFsClientType kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true").'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for each pod on {node} that uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'to avoid it, up to Rook 1.19 (the node plugins restart, which ends other mounts of ceph-fuse)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20'}
  seen: 'error while creating mount source path ''/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount'': mkdir /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: file exists'
  source: 'https://github.com/ceph/ceph-csi/pull/2634'
- says: 'feature {feature} requires rbd-nbd for mounter'
  lasts: true
  means: 'imageFeatures of the StorageClass has {feature}, which the RBD client in the kernel does not know'
  cure: 'Recreate the StorageClass without {feature}. Only if you need it, set mounter: rbd-nbd there instead; the nodes then need the kernel module nbd.'
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without {feature} in imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = feature journaling requires rbd-nbd for mounter'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/rbd_util.go'
- says: 'multi-node space reclaim is not supported'
  lasts: true
  means: 'the volume may be mounted on several nodes at once, and space of such volumes cannot be given back by the driver'
  cure: 'Free the space from inside with fstrim, in the pod or the virtual machine. Remove the annotation reclaimspace.csiaddons.openshift.io/schedule from such claims, so that no more jobs fail.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-'}
  - {changes: 'fstrim -v <mount point>', on: 'the client', if: 'inside the pod or the virtual machine'}
  seen: 'rpc error: code = Unimplemented desc = multi-node space reclaim is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/reclaimspace.go'
- says: 'creating read-only clone from a snapshot-backed volume is not supported'
  lasts: true
  means: 'the source of the new claim is itself only a view of a snapshot, and no further view can be made of it'
  cure: 'Make the new claim from the VolumeSnapshot itself, with the same StorageClass.'
  seen: 'rpc error: code = InvalidArgument desc = creating read-only clone from a snapshot-backed volume is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/controllerserver.go'
- says: 'driver name length should be less than 63 chars'
  lasts: true
  means: 'the name of the CSI driver is too long: it begins with the namespace of the operator'
  cure: 'Give the driver a shorter prefix before you make volumes, which keep its name: CSI_DRIVER_NAME_PREFIX in ConfigMap rook-ceph-operator-config, from Rook 1.20 the name of the Driver. Write the new name as provisioner into the StorageClasses.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_DRIVER_NAME_PREFIX']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"<prefix>"}}''', if: 'up to Rook 1.19, before any volume is made'}
  seen: 'driver name length should be less than 63 chars'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/util/util.go'
- says: 'Module nvme_{module} not found in directory'
  lasts: true
  means: 'the NVMe-oF driver wants to load the kernel module nvme_{module}, which this node has built into its kernel or does not have at all'
  cure: 'On Talos and other systems that have it built in, upgrade ceph-csi beyond 3.16.1, which gives up there. On others install the package with the extra modules of the running kernel, then delete the node plugin pod.'
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then'}
  seen: 'modprobe: FATAL: Module nvme_tcp not found in directory /lib/modules/6.18.9-talos'
  source: 'https://github.com/ceph/ceph-csi/issues/6158'

# Rights of the side containers that a release forgot
- says: 'cannot patch resource "volumeattachments/status"'
  lasts: true
  means: 'csi-attacher may not write down that a volume is attached, so the pods wait for it'
  cure: 'Apply common.yaml of the very release of Rook that runs, or upgrade its chart. For a ceph-csi of its own allow patch on volumeattachments/status (storage.k8s.io) in the ClusterRole of the provisioner. The pods go on by themselves.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'for a ceph-csi of its own, to allow patch on volumeattachments/status'}
  seen: 'failed to mark as attached: volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "volumeattachments/status" in API group "storage.k8s.io" at the cluster scope'
  source: 'https://github.com/rook/rook/issues/6457'
- says: 'cannot patch resource "volumesnapshotcontents'
  lasts: true
  means: 'csi-snapshotter or the snapshot-controller is newer than its ClusterRole and may not patch VolumeSnapshotContents, so no snapshot gets ready'
  cure: 'Allow patch on volumesnapshotcontents and volumesnapshotcontents/status (snapshot.storage.k8s.io) in the ClusterRole of the ServiceAccount that the message names, best by applying the roles of the release that runs.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation'}
  seen: 'failed to add VolumeSnapshotBeingCreated annotation on the content snapcontent-1: "snapshot controller failed to update snapcontent-1 on API server: volumesnapshotcontents.snapshot.storage.k8s.io \"snapcontent-1\" is forbidden: User \"system:serviceaccount:ceph-csi:csi-provisioner\" cannot patch resource \"volumesnapshotcontents\" in API group \"snapshot.storage.k8s.io\" at the cluster scope"'
  source: 'https://github.com/kubernetes/cloud-provider-openstack/issues/2001'
- says: 'cannot list resource "volumeattributesclasses"'
  weak: true
  means: 'the side container wants to read VolumeAttributesClasses, which its ClusterRole does not allow; csi-resizer still enlarges volumes, but csi-provisioner waits'
  cure: 'Upgrade the chart ceph-csi-drivers beyond 1.0.1, or apply csi-operator.yaml of the newest patch release of Rook. Or allow get, list and watch on volumeattributesclasses (storage.k8s.io) in the ClusterRole of the ServiceAccount in the message.'
  run:
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'until the upgrade, to allow get, list and watch on volumeattributesclasses'}
  seen: '"Failed to watch" err="failed to list *v1.VolumeAttributesClass: volumeattributesclasses.storage.k8s.io is forbidden: User \"system:serviceaccount:rook-ceph:ceph-csi-rbd-ctrlplugin-sa\" cannot list resource \"volumeattributesclasses\" in API group \"storage.k8s.io\" at the cluster scope"'
  source: 'https://github.com/ceph/ceph-csi-operator/issues/495'
- says: 'cannot list resource "csinodes"'
  lasts: true
  means: 'the side container wants to read the CSINodes, which its ClusterRole does not allow, and handles no volume until it can'
  cure: 'Allow get, list and watch on csinodes (storage.k8s.io) and nodes in the ClusterRole of the ServiceAccount in the message: apply common.yaml of the release of Rook that runs, or take a newer chart of ceph-csi than 3.12.1. The claims go on by themselves.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation'}
  seen: 'failed to list *v1.CSINode: csinodes.storage.k8s.io is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot list resource "csinodes" in API group "storage.k8s.io" at the cluster scope'
  source: 'https://github.com/ceph/ceph-csi/issues/4800'
- says: 'failed to get target node: nodes "{node_name}" is forbidden'
  lasts: true
  means: 'the provisioner may not read nodes, as it must for a StorageClass with volumeBindingMode: WaitForFirstConsumer'
  cure: 'Allow get on nodes in the ClusterRole of the provisioner: apply common.yaml of the newest patch release of Rook, or upgrade its chart (1.10.11 lacks this right for CephFS). The claim is tried again by itself.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm, for the newest patch release of {rook}'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'or to add the right by hand'}
  seen: 'error syncing claim "1": failed to get target node: nodes "worker-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot get resource "nodes" in API group "" at the cluster scope'
  source: 'https://github.com/rook/rook/issues/11694'
- says: 'failed to provision volume{...}cannot update resource "persistentvolumeclaims"'
  means: 'the provisioner may not mark the claim that is being copied as in use'
  cure: 'Allow update on persistentvolumeclaims in the ClusterRole of the provisioner: apply common.yaml of the newest patch release of Rook, or upgrade its chart. The copy is tried again by itself.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm, for the newest patch release of {rook}'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'or to add the right by hand'}
  seen: 'failed to provision volume with StorageClass "rook-cephfs": persistentvolumeclaims "data" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot update resource "persistentvolumeclaims" in API group "" in the namespace "default"'
  source: 'https://github.com/rook/rook/pull/11468'
- says: 'cannot create resource "serviceaccounts/token"'
  lasts: true
  means: 'the pod may not ask for a token of the ServiceAccount with which it fetches the keys of encrypted volumes'
  cure: 'Allow create on serviceaccounts/token in the ClusterRole of the ServiceAccount in the message, best by applying the roles of the release that runs. Provisioner and node plugin both need it.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation'}
  seen: 'serviceaccounts "ceph-csi-vault-sa" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot create resource "serviceaccounts/token" in API group "" in the namespace "tenant"'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/deploy/rbd/kubernetes/csi-provisioner-rbac.yaml'

# Objects of the operators that the API server refuses
- says: 'spec.readAffinity.crushLocationLabels'
  lasts: true
  means: 'readAffinity is switched on in the CephCluster without crushLocationLabels, which Rook 1.18.0 does not fill in, so the CSI drivers get no connection to Ceph'
  cure: 'Write labels such as kubernetes.io/hostname and topology.kubernetes.io/zone into spec.csi.readAffinity.crushLocationLabels of the CephCluster, or switch readAffinity off there. Later releases of Rook fill them in.'
  look: ['CephCluster spec.csi.readAffinity']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type json -p ''[{"op":"add","path":"/spec/csi/readAffinity/crushLocationLabels","value":["kubernetes.io/hostname","topology.kubernetes.io/zone"]}]'''}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or to do without it'}
  seen: 'CephConnection.csi.ceph.io "rook-ceph" is invalid: spec.readAffinity.crushLocationLabels: Required value'
  source: 'https://github.com/rook/rook/issues/16365'
- says: 'spec.template.spec.volumes[{number}].name: Duplicate value: "{volume}"'
  lasts: true
  means: 'the settings add volume {volume}, but the operator mounts one of that name itself, and Kubernetes takes a name only once'
  cure: 'Upgrade Rook with its ceph-csi-operator: in later releases your volume takes the place of the built-in one, as NixOS needs it for lib-modules. Or give your volume another name, if it shall stand beside it.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to rename your volume, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'to rename your volume, from Rook 1.20'}
  seen: 'DaemonSet.apps "rook-ceph.rbd.csi.ceph.com-nodeplugin" is invalid: spec.template.spec.volumes[14].name: Duplicate value: "lib-modules"'
  source: 'https://github.com/ceph/ceph-csi-operator/issues/308'
- says: 'mountPath: Invalid value: "{path}": must be unique'
  lasts: true
  means: 'two volumes are to be mounted at {path} in one container, mostly one of the settings beside one that the operator adds itself'
  cure: 'Remove the mount at {path} from the settings, or give it another path: volumes of the Driver, in Rook 1.19 and earlier the keys CSI_*_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20'}
  seen: 'DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.containers[1].volumeMounts[12].mountPath: Invalid value: "/lib/modules": must be unique'
  source: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go'
- says: 'volumeMounts[{number}].name: Not found: "{volume}"'
  lasts: true
  means: 'a container is to mount volume {volume}, but nothing says what this volume is'
  cure: 'Add {volume} to the volumes as well. For the CSI drivers CSI_RBD_PLUGIN_VOLUME belongs to CSI_RBD_PLUGIN_VOLUME_MOUNT (CephFS: CSI_CEPHFS_PLUGIN_VOLUME); from Rook 1.20 each entry of nodePlugin.volumes in the Driver needs volume and mount.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20'}
  seen: 'DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.containers[1].volumeMounts[13].name: Not found: "host-nix"'
  source: 'https://github.com/rook/rook/pull/10942'
- says: 'spec.template.spec.priorityClassName: Invalid value: "{class}"'
  lasts: true
  means: 'the settings name a priority class "{class}", which can be no name in Kubernetes'
  cure: 'Correct CSI_PLUGIN_PRIORITY_CLASSNAME and CSI_PROVISIONER_PRIORITY_CLASSNAME in ConfigMap rook-ceph-operator-config, or priorityClassNames of the CephCluster. A value such as <nil> comes from a template that got none: write "" or leave the key out.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_PRIORITY_CLASSNAME'
  - 'ConfigMap/rook-ceph-operator-config data.CSI_PROVISIONER_PRIORITY_CLASSNAME'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PLUGIN_PRIORITY_CLASSNAME":null}}''', if: 'if the node plugins have it'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_PRIORITY_CLASSNAME":null}}''', if: 'if the provisioners have it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if it stands in priorityClassNames of the CephCluster'}
  seen: 'failed to start csi-rbdplugin daemonset: DaemonSet.apps "csi-rbdplugin" is invalid: spec.template.spec.priorityClassName: Invalid value: "<nil>": a DNS-1123 subdomain must consist of lower case alphanumeric characters'
  source: 'https://github.com/rook/rook/issues/6169'
- says: 'spec.template.spec.tolerations[{number}].{field}: Invalid value'
  lasts: true
  means: 'a toleration in the settings is not written as Kubernetes wants it: its {field} is wrong'
  cure: 'Write key and value apart, not as key=value, and quote true and numbers; with operator: Exists there is no value. The toleration stands in placement of the CephCluster, in CSI_PLUGIN_TOLERATIONS, CSI_PROVISIONER_TOLERATIONS or DISCOVER_TOLERATIONS, or from Rook 1.20 in the Driver.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for the daemons of Ceph'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'for the discovery, and for CSI up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'for CSI from Rook 1.20'}
  seen: 'failed to create rook-discover daemon set. DaemonSet.apps "rook-discover" is invalid: spec.template.spec.tolerations[0].key: Invalid value: "node.ocs.openshift.io/storage=true": name part must consist of alphanumeric characters'
  source: 'https://github.com/rook/rook/issues/3697'
- says: 'must match: ''[<prefix>.](rbd'
  lasts: true
  means: 'the name of a Driver resource must end in rbd.csi.ceph.com, cephfs.csi.ceph.com, nfs.csi.ceph.com or nvmeof.csi.ceph.com'
  cure: 'Make the Driver under such a name, for example rook-ceph.rbd.csi.ceph.com, and name it as provisioner in the StorageClasses.'
  seen: 'The Driver "rbd-driver" is invalid: <nil>: Invalid value: "object": .metadata.name must match: ''[<prefix>.](rbd|cephfs|nfs|nvmeof).csi.ceph.com'''
  source: 'https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go'
- says: 'Either maxLogSize or periodicity must be set'
  lasts: true
  means: 'log.rotation of the Driver or OperatorConfig does not say when log files are to be changed'
  cure: 'Set periodicity: daily or maxLogSize: 500M there, or remove the part rotation.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"log":{"rotation":{"periodicity":"daily"}}}}''', if: 'in a Driver'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"log":{"rotation":{"periodicity":"daily"}}}}}''', if: 'in the OperatorConfig'}
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.log.rotation: Invalid value: "object": Either maxLogSize or periodicity must be set'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go'
- says: 'Driver.csi.ceph.io "{driver}" not found'
  releases: 'rook >=1.20'
  means: 'Driver {driver}, which the StorageClasses name, was removed: the chart ceph-csi-drivers was installed with its own names, without the namespace of the operator in front'
  cure: 'Set drivers.rbd.name and drivers.cephfs.name in the values of the chart ceph-csi-drivers to the provisioners of your StorageClasses, such as rook-ceph.rbd.csi.ceph.com, and upgrade the chart. Volumes attach again by themselves.'
  run:
  - {disrupts: 'helm -n {operator_ns} upgrade ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator --version <version> --reuse-values --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with the provisioners of your StorageClasses, and the version of the chart that is installed'}
  seen: 'CSI Driver reconciliation failed {"controller": "driver", "error": "Driver.csi.ceph.io \"rook-ceph.rbd.csi.ceph.com\" not found"}'
  source: 'https://github.com/rook/rook/issues/17651'
- says: 'CSIDriver.storage.k8s.io "{driver}" is invalid: spec{...}field is immutable'
  lasts: true
  means: 'CSIDriver {driver} exists with other settings, and Kubernetes does not let them be changed'
  cure: 'Delete CSIDriver {driver} and repeat the upgrade at once, which makes it again. Volumes that are mounted stay so; only new mounts wait until it is back.'
  run:
  - {reads: 'kubectl get csidriver {driver} -o yaml > {driver}.yaml'}
  - {changes: 'kubectl delete csidriver {driver}', if: 'right before the upgrade is repeated'}
  seen: 'cannot patch "rbd.csi.ceph.com" with kind CSIDriver: CSIDriver.storage.k8s.io "rbd.csi.ceph.com" is invalid: spec.attachRequired: Invalid value: true: field is immutable'
  source: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/storage/validation/validation.go'
- says: 'Failed to parse cluster info list under'
  lasts: true
  means: 'config.json in ConfigMap ceph-csi-config is no valid JSON, as after a change by hand, so the operator can add no cluster to it'
  cure: 'Save ConfigMap ceph-csi-config, delete it and restart ceph-csi-controller-manager, which writes it again from the ClientProfiles. Put entries of your own into ClientProfiles.'
  run:
  - {reads: 'kubectl -n {operator_ns} get configmap ceph-csi-config -o yaml > ceph-csi-config.yaml'}
  - {changes: 'kubectl -n {operator_ns} delete configmap ceph-csi-config', if: 'when the copy is saved and entries of your own are in ClientProfiles'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment ceph-csi-controller-manager', if: 'then at once'}
  seen: 'Failed to parse cluster info list under "config.json" key {"controller": "clientprofile"}'
  source: 'https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go'
- says: 'unrecognized feature gate: {gate}'
  in: [csi-, rook-ceph., ceph-csi]
  lasts: true
  means: 'this side container does not know the function {gate} that it is told to switch on: its image belongs to another release than the operator'
  cure: 'Remove images of your own (ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_SNAPSHOTTER_IMAGE and the like) from ConfigMap rook-ceph-operator-config or from rook-csi-operator-image-set-configmap, so that Rook takes those that fit.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE'
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_SNAPSHOTTER_IMAGE'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":null,"ROOK_CSI_SNAPSHOTTER_IMAGE":null,"ROOK_CSI_RESIZER_IMAGE":null,"ROOK_CSI_ATTACHER_IMAGE":null}}''', if: 'up to Rook 1.19'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-csi-operator-image-set-configmap', if: 'from Rook 1.20'}
  seen: 'invalid argument "HonorPVReclaimPolicy=true" for "--feature-gates" flag: unrecognized feature gate: HonorPVReclaimPolicy'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/cmd/csi-provisioner/csi-provisioner.go'

# Nodes and claims that the side containers do not find
- says: 'CSINode for selected node "{node_name}" not found'
  lasts: true
  means: 'the claim waits for node {node_name}, which is gone or where no CSI driver has registered'
  cure: 'If the node is gone for good, remove the annotation volume.kubernetes.io/selected-node from the claim, so that the scheduler chooses another. If it exists, look at its node plugin pods.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} volume.kubernetes.io/selected-node-', if: 'if node {node_name} is gone for good'}
  seen: 'error generating accessibility requirements: CSINode for selected node "worker-1" not found'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go'
- says: 'node "{node_name}" has no NodeID annotation'
  lasts: true
  means: 'the node plugin of the driver has not registered on node {node_name}'
  cure: 'Delete the node plugin pod on {node_name}, so that it registers again. If none runs there, add the missing toleration: CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config, from Rook 1.20 in the Driver resource.'
  look: ['Node/{node_name} spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin of the driver runs on {node_name}'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if none does, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20, for nodePlugin.tolerations'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : node "worker-1" has no NodeID annotation'
  source: 'https://github.com/kubernetes-csi/external-attacher/issues/126'
- says: 'PersistentVolume "{volume}" is marked for deletion'
  lasts: true
  means: 'PersistentVolume {volume} is being deleted, so no node gets it any more'
  cure: 'Set its reclaim policy to Retain at once if its data is still needed. Then end the pods that use it, let it go, and make a new PersistentVolume and claim with the same volumeHandle.'
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml'}
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : PersistentVolume "pvc-1" is marked for deletion'
  source: 'https://github.com/kubernetes-csi/external-attacher/blob/master/pkg/controller/csi_handler.go'
- says: 'Kubelet plugin registration hasn''t succeeded yet'
  lasts: true
  means: 'the kubelet of this node has not taken the CSI driver in, mostly since it keeps its files in another directory than the driver thinks'
  cure: 'Set the kubelet directory: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config; in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If it is right, restart the kubelet of this node.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'from Rook 1.20'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the directory is right'}
  seen: 'F0814 00:55:19.223354 1 main.go:157] Kubelet plugin registration hasn''t succeeded yet, file=/var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/registration doesn''t exist.'
  source: 'https://github.com/kubernetes-csi/node-driver-registrar/issues/143'
- says: 'found CSI plugin {plugin} to not support node expansion'
  weak: true
  means: 'a volume has grown that needs no step on the node, as with CephFS, and some releases of Kubernetes report that as an error'
  cure: 'Ignore it if the pods run: the new size holds already. If new pods with this claim do not start, upgrade Kubernetes to its latest patch release.'
  seen: 'NodeExpandVolume.NodeExpandVolume failed for volume "pvc-1" : Expander.NodeExpand found CSI plugin kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com to not support node expansion'
  source: 'https://github.com/ceph/ceph-csi/issues/3929'
- says: 'the PVC source not found for PVC {claim}'
  lasts: true
  means: 'the claim that {claim} copies does not exist in its namespace'
  cure: 'Delete {claim} and make it again with the right name in dataSource. Source and copy must lie in the same namespace.'
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: the PVC source not found for PVC data-1'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'claim in dataSource not bound or invalid'
  means: 'the claim to copy from is not bound yet'
  cure: 'Repair the source claim first: it is itself not bound. The copy is then made by itself.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: claim in dataSource not bound or invalid'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'new PVC request must be greater than or equal in size to the specified PVC data source'
  lasts: true
  means: 'the new claim asks for less space than the volume or snapshot that it copies'
  cure: 'Delete the claim and create it with at least the size of its source.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource'
  seen: 'error, new PVC request must be greater than or equal in size to the specified PVC data source, requested 1073741824 but source is 5368709120'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'error getting snapshot {snapshot} from api server'
  lasts: true
  means: 'VolumeSnapshot {snapshot}, from which the claim is to be made, cannot be read: mostly it does not exist in the namespace of the claim'
  cure: 'Make the claim again with the right name in dataSource, in the namespace of the VolumeSnapshot. If the end of the line says "forbidden", the provisioner lacks the right to read snapshots: apply common.yaml of your Rook release.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'if the line ends in forbidden, with Rook in the namespace rook-ceph, without Helm'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: error getting snapshot nightly from api server: volumesnapshots.snapshot.storage.k8s.io "nightly" not found'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'by Name {snapshot}: snapshot {again} is not Ready'
  means: 'VolumeSnapshot {snapshot}, from which the claim is to be made, is not ready yet'
  cure: 'Read the error in the status of the VolumeSnapshot and of its content, and cure that. The claim then goes on by itself.'
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: snapshot nightly is not Ready'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'by Name {snapshot}: snapshot {again} is being deleted'
  lasts: true
  means: 'VolumeSnapshot {snapshot}, from which the claim is to be made, is being deleted'
  cure: 'Set deletionPolicy of its VolumeSnapshotContent to Retain at once if you need this state of the data. Then make a new VolumeSnapshotContent and VolumeSnapshot with the same snapshotHandle, or take another snapshot.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'if you need this state of the data, at once, for the content of {snapshot}'}
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: snapshot nightly is being deleted'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'which does not match driver name {driver}'
  lasts: true
  means: 'the claim names a VolumeAttributesClass that belongs to another driver than {driver}'
  cure: 'Name a VolumeAttributesClass whose driverName is {driver} in the claim, or remove volumeAttributesClassName from it.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'VAC gold referenced in PVC is for driver ebs.csi.aws.com which does not match driver name rook-ceph.rbd.csi.ceph.com'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'controller MODIFY_VOLUME capability is not reported'
  lasts: true
  means: 'the claim names a VolumeAttributesClass, and this CSI driver cannot change attributes of volumes'
  cure: 'Make the claim again without volumeAttributesClassName. If a policy adds it, take the class out of there.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'CSI driver does not support VolumeAttributesClass: controller MODIFY_VOLUME capability is not reported'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'

# Snapshots that hold others up
- says: '{count} default snapshot classes were found'
  lasts: true
  means: '{count} VolumeSnapshotClasses of this driver are marked as default, so none is taken'
  cure: 'Leave the annotation snapshot.storage.kubernetes.io/is-default-class: "true" on one of them, or name the class in spec.volumeSnapshotClassName. Make the VolumeSnapshot again.'
  run:
  - {changes: 'kubectl annotate volumesnapshotclass <class> snapshot.storage.kubernetes.io/is-default-class-', if: 'for all of them but one'}
  seen: 'Failed to set default snapshot class with error 2 default snapshot classes were found'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go'
- says: 'dynamically provisioned while expecting a pre-provisioned one'
  lasts: true
  means: 'the VolumeSnapshot names a VolumeSnapshotContent that was made for another snapshot, not one made by hand'
  cure: 'Make a VolumeSnapshotContent of its own with the same snapshotHandle in spec.source, deletionPolicy: Retain, and this VolumeSnapshot in spec.volumeSnapshotRef. Then name that one.'
  seen: 'VolumeSnapshotContent is dynamically provisioned while expecting a pre-provisioned one'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go'
- says: 'volumesnapshot-as-source-protection in {count} resource instances'
  lasts: true
  means: 'VolumeSnapshots in this namespace are still marked as the source of a claim whose creation was given up'
  cure: 'Look that no claim is being made from a VolumeSnapshot in this namespace. Then remove the finalizer provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection from its VolumeSnapshots; snapshots in Ceph are still deleted as their policy says.'
  run:
  - {changes: 'kubectl -n <namespace> edit volumesnapshot <name>', if: 'if no claim is being made from it, to take this one finalizer out'}
  seen: 'Some content in the namespace has finalizers remaining: provisioner.storage.kubernetes.io/volumesnapshot-as-source-protection in 1 resource instances'
  source: 'https://github.com/kubernetes-csi/external-provisioner/issues/1507'
- says: 'pvc-as-source-protection in {count} resource instances'
  lasts: true
  means: 'claims in this namespace wait for VolumeSnapshots of them that never got ready'
  cure: 'Delete the VolumeSnapshots whose readyToUse is not true; the snapshot-controller then frees the claims. If no VolumeSnapshot is left and a claim still hangs, remove its finalizer snapshot.storage.kubernetes.io/pvc-as-source-protection.'
  run:
  - {changes: 'kubectl -n <namespace> patch pvc <claim> -p ''{"metadata":{"$deleteFromPrimitiveList/finalizers":["snapshot.storage.kubernetes.io/pvc-as-source-protection"]}}''', if: 'if no VolumeSnapshot is left and the claim still hangs'}
  seen: 'Some content in the namespace has finalizers remaining: snapshot.storage.kubernetes.io/pvc-as-source-protection in 2 resource instances'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/issues/764'
- says: 'volumesnapshot-bound-protection in {count} resource instances'
  lasts: true
  means: 'VolumeSnapshots in this namespace wait until their snapshots in Ceph are deleted, and that does not happen'
  cure: 'Let the snapshot-controller and the CSI controller pods run, and cure the error that the VolumeSnapshotContents tell. Only if the driver is gone for good, remove the finalizers by hand; the snapshots then stay in Ceph.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumesnapshot <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if the driver is gone for good'}
  seen: 'Some content in the namespace has finalizers remaining: snapshot.storage.kubernetes.io/volumesnapshot-bound-protection in 3 resource instances'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/issues/349'
- says: 'replication.storage.openshift.io/pvc-protection in {count} resource instances'
  lasts: true
  means: 'claims in this namespace are still protected by a VolumeReplication, which the CSI-Addons controller has not ended'
  cure: 'Let the CSI-Addons controller run and delete the VolumeReplications first. Look at their status if they hang: replication can be switched off only while the other site answers.'
  look: ['Pods csi-addons-system app.kubernetes.io/name=csi-addons']
  seen: 'Some content in the namespace has finalizers remaining: replication.storage.openshift.io/pvc-protection in 1 resource instances'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/finalizers.go'

# Replication with CSI-Addons
- says: 'PVC "{claim}" is not bound to any PV'
  means: 'claim {claim}, on which a job or a VolumeReplication is to work, has no volume yet'
  cure: 'Repair what keeps claim {claim} from being bound. The work is then tried again by itself.'
  seen: 'failed to get PVC: PVC "data" is not bound to any PV'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/pvc.go'
- says: 'more than {count} PVCs match the given selector'
  lasts: true
  means: 'the selector of the VolumeGroupReplication fits more than {count} claims, which is all that one group may have'
  cure: 'Make the selector narrower and use several groups. The limit is max-group-pvcs in ConfigMap csi-addons-config; 100 is what was tested with Ceph.'
  seen: 'more than 100 PVCs match the given selector'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/docs/csi-addons-config.md'
- says: 'is different than the VolumeGroupReplicationClass driver'
  lasts: true
  means: 'the selector of the VolumeGroupReplication takes in claims of another CSI driver than its class is for'
  cure: 'Make the selector narrower, so that it fits only claims of the driver in provisioner of the VolumeGroupReplicationClass.'
  seen: 'driver (data) of PV for PVC rook-ceph.cephfs.csi.ceph.com is different than the VolumeGroupReplicationClass driver (rook-ceph.rbd.csi.ceph.com)'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/volumegroupreplication_controller.go'
- says: 'no leader for the ControllerService of driver "{driver}"'
  means: 'no CSI-Addons container in the controller pods of {driver} leads'
  cure: 'Set deployCsiAddons: true in the Driver resource (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true"), so that the controller pods of {driver} run the container csi-addons.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20'}
  seen: 'no leader for the ControllerService of driver "rook-ceph.rbd.csi.ceph.com"'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/utils.go'
- says: 'no leader for the ControllerService of driver'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  releases: 'rook <1.20'
  lasts: true
  means: 'CSI_ENABLE_CSIADDONS is off, so the CSI pods run without the container csi-addons'
  cure: 'Set CSI_ENABLE_CSIADDONS to "true" in ConfigMap rook-ceph-operator-config. The CSI pods then restart with that container.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  seen: 'no leader for the ControllerService of driver "rook-ceph.rbd.csi.ceph.com"'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/utils.go'

# Backups with Velero
- says: 'with expose error: Pod is unschedulable'
  lasts: true
  means: 'Velero 1.14.0 gives up on a volume at once if its temporary pod cannot be scheduled, though the volume is only still being made'
  cure: 'Upgrade Velero to 1.14.1 or later, which waits. If it says so there as well, cure the reason at the end of the message, mostly taints or too few free nodes.'
  seen: 'found a dataupload velero/nightly-1 with expose error: Pod is unschedulable: 0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. mark it as cancel'
  source: 'https://github.com/velero-io/velero/issues/7898'
- says: 'timeout on preparing data {direction}'
  lasts: true
  means: 'the temporary volume or pod with which Velero moves the data was not ready in time, 30 minutes by default'
  cure: 'Start the backup or restore again, and look meanwhile at pods and claims in the namespace of Velero: their events name the reason. For RBD set readOnly: true under backupPVC in the configuration of the node-agent, which spares a full copy. Only if the copy just takes long, raise --data-mover-prepare-timeout of the node-agent.'
  seen: 'timeout on preparing data upload'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/controller/data_upload_controller.go'
- says: 'daemonset pod not found in running state in node {node_name}'
  lasts: true
  means: 'no node-agent pod of Velero runs on node {node_name}, where the volume is mounted'
  cure: 'Install Velero with --use-node-agent if it has no DaemonSet node-agent. If it has one, add the tolerations that node {node_name} needs to it.'
  look: ['Node/{node_name} spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n <namespace of velero> edit daemonset node-agent', if: 'if the DaemonSet exists, to add the tolerations'}
  seen: 'daemonset pod not found in running state in node worker-1'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/nodeagent/node_agent.go'
- says: 'because BackupStorageLocation {location} is in Unavailable status'
  lasts: true
  means: 'Velero cannot reach or read the bucket of BackupStorageLocation {location}'
  cure: 'Read status.message of {location}: it says whether the address, the certificate, the key or the bucket is wrong. For an object store of Rook set s3Url to its Service, s3ForcePathStyle: "true" and any region in spec.config.'
  run:
  - {changes: 'kubectl -n <namespace of velero> edit backupstoragelocations.velero.io {location}', if: 'if the address or the bucket is wrong'}
  seen: 'backup can''t be created because BackupStorageLocation default is in Unavailable status.'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/controller/backup_controller.go'
- says: 'backup storage location {location} is currently in read-only mode'
  lasts: true
  means: 'BackupStorageLocation {location} is set to read only, as for a restore, so nothing is written or deleted there'
  cure: 'Set spec.accessMode of {location} to ReadWrite. Do that in one cluster only if several use the same bucket.'
  run:
  - {changes: 'kubectl -n <namespace> patch backupstoragelocations.velero.io {location} --type merge -p ''{"spec":{"accessMode":"ReadWrite"}}''', if: 'in one cluster only, if several use the bucket'}
  seen: 'backup can''t be created because backup storage location default is currently in read-only mode'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/controller/backup_controller.go'
- says: 'found existing data in storage location'
  lasts: true
  means: 'the place for the backups holds data already, but no repository that could be opened'
  cure: 'Look at the line before: it says why the repository there was not opened, mostly a changed password or missing rights to read. Put the old password back. Do not empty the place, as the backups lie there.'
  seen: 'unable to get repository storage: found existing data in storage location'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/repository/udmrepo/kopialib/repo_init.go'
- says: 'PVC {claim} has no volume backing this claim'
  lasts: true
  means: 'claim {claim} is not bound, so there is nothing of it that could be backed up'
  cure: Repair what keeps the claim from being bound, or delete it if nobody needs it. To leave it out of backups give it the label velero.io/exclude-from-backup=true.
  run:
  - {changes: 'kubectl -n <namespace> label pvc <claim> velero.io/exclude-from-backup=true', if: 'to leave {claim} out of backups'}
  seen: 'PVC default/data has no volume backing this claim'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/util/kube/pvc_pv.go'

# Copies with VolSync
- says: 'repository is already locked exclusively by'
  lasts: true
  means: 'an earlier backup died while it held the lock of the restic repository'
  cure: 'Make sure that no other backup or restore works on this repository. Then set spec.restic.unlock of the ReplicationSource to a new word, such as the date: the next run takes stale locks away first.'
  run:
  - {changes: 'kubectl -n <namespace> patch replicationsources.volsync.backube <name> --type merge -p ''{"spec":{"restic":{"unlock":"<word>"}}}''', if: 'when no other backup or restore works on the repository'}
  seen: 'unable to create lock in backend: repository is already locked exclusively by PID 48 on volsync-src-data-96mvk by  (UID 0, GID 0)'
  source: 'https://github.com/backube/volsync/issues/1042'
- says: 'unable to open config file: Stat:'
  weak: true
  means: 'restic finds no repository at the place that RESTIC_REPOSITORY names, or cannot reach it'
  cure: 'Ignore it in the first backup, which makes the repository. Otherwise read the end of the line and correct address, bucket, folder or keys in the secret of the repository.'
  run:
  - {changes: 'kubectl -n <namespace> edit secret <name>', if: 'unless it is the first backup, for the secret of the repository'}
  seen: 'Fatal: unable to open config file: Stat: Get "http://minio.example.com:9000/backup/?location=": dial tcp: lookup minio.example.com: no such host'
  source: 'https://github.com/backube/volsync/issues/1004'
- says: 'wrong password or no key found'
  lasts: true
  means: 'RESTIC_PASSWORD in the secret is not the one with which the restic repository was made'
  cure: 'Put the old password back into the secret, from a backup of it. Without that password nobody can read these backups. If it is lost, let RESTIC_REPOSITORY name a new folder and keep the old one.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"RESTIC_PASSWORD":"<password>"}}''', if: 'with the old password'}
  seen: 'Fatal: wrong password or no key found'
  source: 'https://github.com/restic/restic/blob/master/internal/repository/key.go'
- says: 'lchown {path}: operation not permitted'
  lasts: true
  means: 'the pod that restores the files may not give them back to their owners'
  cure: 'Give the namespace the annotation volsync.backube/privileged-movers: "true", which lets the mover run as root. Or set moverSecurityContext of the ReplicationDestination to user and group of the application. Then restore again.'
  run:
  - {changes: 'kubectl annotate namespace {object_ns} --overwrite volsync.backube/privileged-movers=true', if: 'if the mover may run as root'}
  - {changes: 'kubectl -n {object_ns} edit replicationdestinations.volsync.backube <name>', if: 'or for moverSecurityContext'}
  seen: 'ignoring error for /config: lchown /data/config: operation not permitted'
  source: 'https://github.com/onedr0p/home-ops/issues/5197'
- says: 'unsupported copyMethod:'
  lasts: true
  means: 'the ReplicationSource or ReplicationDestination has no copyMethod, or one that its mover does not know'
  cure: 'Set copyMethod: Snapshot in the part of its mover (restic, rsyncTLS or rclone).'
  run:
  - {changes: 'kubectl -n {object_ns} patch replicationsources.volsync.backube <name> --type merge -p ''{"spec":{"<mover>":{"copyMethod":"Snapshot"}}}''', if: 'for a source, with restic, rsyncTLS or rclone as the mover'}
  - {changes: 'kubectl -n {object_ns} patch replicationdestinations.volsync.backube <name> --type merge -p ''{"spec":{"<mover>":{"copyMethod":"Snapshot"}}}''', if: 'for a destination'}
  seen: 'unsupported copyMethod:  -- must be Direct, None, Clone, or Snapshot'
  source: 'https://github.com/backube/volsync/issues/1454'
- says: 'check VolumeSnapshotClass name and ensure CSI driver supports volume snapshots'
  means: 'the snapshot that VolSync needs is not taken'
  cure: 'Read the error in the status of the VolumeSnapshot. Without any status the snapshot-controller does not run. Otherwise let volumeSnapshotClassName name the class of the driver that made the claim; RBD and CephFS have different ones.'
  run:
  - {changes: 'kubectl -n {object_ns} patch replicationsources.volsync.backube <name> --type merge -p ''{"spec":{"<mover>":{"volumeSnapshotClassName":"<class>"}}}''', if: 'if the class is of another driver'}
  seen: 'waiting for VolumeSnapshot/volsync-data-src to bind; check VolumeSnapshotClass name and ensure CSI driver supports volume snapshots'
  source: 'https://github.com/backube/volsync/blob/main/internal/controller/volumehandler/volumehandler.go'
- says: 'waiting for replicationdestination to have latestImage'
  means: 'the claim is filled from a ReplicationDestination that has not restored anything yet'
  cure: 'Look at the ReplicationDestination and at the log of its mover pod. With trigger.manual it starts only when that word is set or changed. The claim then goes on by itself.'
  run:
  - {changes: 'kubectl -n {object_ns} patch replicationdestinations.volsync.backube <name> --type merge -p ''{"spec":{"trigger":{"manual":"<word>"}}}''', if: 'if it has trigger.manual and has not started'}
  seen: 'Unable to populate volume, waiting for replicationdestination to have latestImage'
  source: 'https://github.com/backube/volsync/blob/main/internal/controller/volumepopulator_controller.go'
- says: 'to be assigned to {service}; ensure the proper serviceType was specified'
  lasts: true
  means: '{service}, through which VolSync receives the data, gets no address: the cluster has nothing that serves load balancers'
  cure: 'Set serviceType: ClusterIP in the ReplicationDestination if both ends are in this cluster or joined by a tunnel. Otherwise install a load balancer such as MetalLB.'
  run:
  - {changes: 'kubectl -n {object_ns} patch replicationdestinations.volsync.backube <name> --type merge -p ''{"spec":{"<mover>":{"serviceType":"ClusterIP"}}}''', if: 'if both ends are in this cluster or joined by a tunnel, with rsyncTLS or rsync as the mover'}
  seen: 'waiting for an address to be assigned to Service/volsync-rsync-tls-dst-data; ensure the proper serviceType was specified'
  source: 'https://github.com/backube/volsync/blob/main/internal/controller/mover/rsynctls/mover.go'

# Disk images for virtual machines
- says: 'cannot open /dev/cdi-block-volume: Permission denied'
  lasts: true
  means: 'the container runtime of this node gives block devices to root only, and CDI does not run as root'
  cure: 'Set device_ownership_from_security_context = true on all nodes: for containerd in the plugin io.containerd.grpc.v1.cri (from 2.0 io.containerd.cri.v1.runtime) of config.toml, for CRI-O under [crio.runtime]. Restart the runtime; the import is repeated by itself.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'for containerd, when the setting is written'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'for CRI-O, when the setting is written'}
  seen: 'error determining if block device exists: exit status 1, blockdev: cannot open /dev/cdi-block-volume: Permission denied'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/doc/block_cri_ownership_config.md'
- says: 'open /data/disk.img: permission denied'
  lasts: true
  means: 'the folder of the volume does not belong to user 107, as whom CDI writes the disk, and its driver does not hand volumes over to groups'
  cure: 'Use a StorageClass whose CSIDriver has fsGroupPolicy: File, as those of Rook have. For NFS or folders of a node give the folder to user and group 107.'
  look: ['StorageClass/{storageclass} provisioner']
  run:
  - {changes: 'chown 107:107 <folder>', on: 'the host that has it', if: 'for NFS or a folder of a node'}
  seen: 'Unable to transfer source data to target file: could not open file "/data/disk.img": open /data/disk.img: permission denied'
  source: 'https://github.com/kubevirt/containerized-data-importer/issues/2523'
- says: 'scratch space required and none found'
  weak: true
  means: 'the disk image is unpacked in a second, temporary volume, which is not there yet'
  cure: 'Wait: the import starts anew with it. If the claim whose name ends in -scratch stays Pending, set spec.config.scratchSpaceStorageClass of the CDI resource to a StorageClass that makes filesystem volumes.'
  run:
  - {changes: 'kubectl patch cdis.cdi.kubevirt.io <name> --type merge -p ''{"spec":{"config":{"scratchSpaceStorageClass":"<class>"}}}''', if: 'if the claim that ends in -scratch stays Pending'}
  seen: 'scratch space required and none found'
  source: 'https://github.com/kubevirt/containerized-data-importer/issues/3160'
- says: 'no accessMode specified in StorageProfile {profile}'
  lasts: true
  means: 'CDI does not know which access modes StorageClass {profile} offers, and the DataVolume names none'
  cure: 'Write accessModes and volumeMode into spec.storage of the DataVolume, for RBD ReadWriteMany with Block. Or write them once into spec.claimPropertySets of StorageProfile {profile}.'
  run:
  - {changes: 'kubectl edit storageprofiles.cdi.kubevirt.io {profile}', if: 'to write spec.claimPropertySets once for all'}
  seen: 'no accessMode specified in StorageProfile rook-ceph-block'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/datavolume/util.go'
- says: 'target resources requests storage size is smaller than the source'
  lasts: true
  means: 'the new disk is to be smaller than the one that it copies'
  cure: 'Make the DataVolume again with at least the size of its source, or leave the size out of spec.storage.'
  seen: 'The clone doesn''t meet the validation requirements: target resources requests storage size is smaller than the source'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/common/util.go'
- says: 'Failed to find VM disk image file in the container image'
  lasts: true
  means: 'the container image holds no disk of a virtual machine: CDI looks in its folder /disk'
  cure: 'Build the image with the disk in /disk ("FROM scratch" and "ADD --chown=107:107 disk.qcow2 /disk/"), or name a containerdisk.'
  seen: 'Unable to transfer source data to scratch space: Failed to read registry image: Failed to find VM disk image file in the container image'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/importer/transport.go'
- says: 'expected status code {wanted}, got {code}. Status:'
  lasts: true
  means: 'the server of the disk image answers with code {code} instead of the file'
  cure: 'Open the address in spec.source.http.url of the DataVolume from inside the cluster. With 404 it has moved; with 401 or 403 name the keys in secretRef.'
  seen: 'Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/importer/http-datasource.go'
- says: 'that already finished uploading'
  lasts: true
  means: 'an image was already loaded into this claim, and each takes only one'
  cure: 'Delete the DataVolume and load the image again under the same name, or take a new name. Look first that no virtual machine uses the disk.'
  seen: 'rejecting Upload Request for PVC vm-disk that already finished uploading'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/uploadproxy/uploadproxy.go'
- says: 'bootc image detected'
  lasts: true
  means: 'the container image is a whole operating system (bootc), not a disk of a virtual machine'
  cure: 'Make a disk of it first with bootc-image-builder, then import that qcow2 file.'
  seen: 'bootc image detected: this image contains an ostree-based bootable OS (containers.bootc=1 or ostree.bootable=1) and cannot be imported as a regular container disk'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/importer/transport.go'

# Others
- says: 'you might need a /sbin/mount.<type> helper program'
  lasts: true
  means: 'this node lacks the program that mounts volumes of this kind, mostly that of NFS'
  cure: 'Install nfs-common (Debian, Ubuntu) or nfs-utils (others) on all nodes; for SMB cifs-utils. The pod goes on by itself.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install nfs-common', on: '{node}', if: 'for NFS on Debian or Ubuntu'}
  - {changes: 'dnf install nfs-utils', on: '{node}', if: 'for NFS on RHEL and its kin'}
  seen: 'mount: /var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/data: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.'
  source: 'https://github.com/util-linux/util-linux/blob/master/libmount/src/context_mount.c'
- says: 'invalid role name "{role}"'
  lasts: true
  means: 'Vault has no role {role} for logins from Kubernetes'
  cure: 'Create role {role} in the auth method of Vault that the configuration names, or correct the role there: vaultRole in the key store ConfigMap of the CSI driver, VAULT_AUTH_KUBERNETES_ROLE in spec.security.kms of the CephCluster.'
  look: ['CephCluster spec.security.kms.connectionDetails.VAULT_AUTH_KUBERNETES_ROLE']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'if the CSI driver names the wrong role'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"kms":{"connectionDetails":{"VAULT_AUTH_KUBERNETES_ROLE":"<role>"}}}}}''', if: 'if the CephCluster does'}
  seen: 'failed connecting to Vault: failed to get the authentication token: Error making API request. URL: PUT https://vault.example.com:8200/v1/auth/kubernetes/login Code: 400. Errors: * invalid role name "csi-kubernetes"'
  source: 'https://github.com/red-hat-storage/ocs-ci/issues/5825'

# Volumes and classes that lack something
- says: 'missing required field monitors'
  lasts: true
  means: 'the PersistentVolume was made by hand and does not say that it is, so the CephFS driver takes it for one of its oldest kind'
  cure: 'Make it again with staticVolume: "true", clusterID, fsName and rootPath in spec.csi.volumeAttributes, and a volumeHandle of its own; the folder in Ceph is not touched. To use an existing CSI volume a second time, take clusterID, fsName and its subvolumePath as rootPath from there.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.staticVolume'
  - 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy'
  run:
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'MountVolume.MountDevice failed for volume "site" : rpc error: code = Internal desc = missing required field monitors'
  source: 'https://github.com/rook/rook/issues/11504'
- says: 'missing required field {field}'
  means: '{field} is missing in the StorageClass of CephFS, or in volumeAttributes of a PersistentVolume that was made by hand'
  cure: 'Recreate the StorageClass with {field}. In a PersistentVolume made by hand clusterID, rootPath and staticVolume: "true" must stand in spec.csi.volumeAttributes.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was made by hand, with {field} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing required field fsName'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go'
- says: 'missing or empty fsName'
  lasts: true
  means: 'the VolumeGroupSnapshotClass of CephFS does not name the filesystem'
  cure: 'Recreate the VolumeGroupSnapshotClass with parameter fsName set to the name of the CephFilesystem, then make the VolumeGroupSnapshot again.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with fsName in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing or empty fsName'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/groupcontrollerserver.go'
- says: 'empty datapool name to provision volume from'
  lasts: true
  means: 'dataPool stands in the StorageClass, but is empty'
  cure: 'Recreate the StorageClass with the name of an erasure coded pool in dataPool, or leave the parameter out.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an erasure coded pool in dataPool, or without dataPool'}
  seen: 'rpc error: code = InvalidArgument desc = empty datapool name to provision volume from'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go'
- says: 'empty imageFeatures parameter'
  lasts: true
  means: 'imageFeatures stands in the StorageClass, but is empty'
  cure: 'Recreate the StorageClass with imageFeatures: layering, or leave the parameter out.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with layering in imageFeatures, or without imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = empty imageFeatures parameter'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go'
- says: 'desc = invalid encryption type'
  lasts: true
  means: 'encryptionType of the StorageClass is a word that ceph-csi does not know'
  cure: 'Recreate the StorageClass with encryptionType: block for RBD or file for CephFS.'
  look: ['StorageClass/{storageclass} parameters.encryptionType']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with block (RBD) or file (CephFS) as encryptionType'}
  seen: 'rpc error: code = InvalidArgument desc = invalid encryption type'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/encryption.go'
- says: 'backingSnapshot option requires snapshot volume source'
  lasts: true
  means: 'the StorageClass makes only views of snapshots, but the claim names no snapshot'
  cure: 'Name a StorageClass without backingSnapshot in the claim, or a VolumeSnapshot in its dataSource with ReadOnlyMany.'
  look: ['StorageClass/{storageclass} parameters.backingSnapshot']
  seen: 'rpc error: code = InvalidArgument desc = backingSnapshot option requires snapshot volume source'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go'
- says: 'desc = block volume not supported'
  lasts: true
  means: 'the claim wants a raw block device, and CephFS has only folders'
  cure: 'Make the claim again with volumeMode: Filesystem, or with a StorageClass of RBD.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  seen: 'rpc error: code = Unimplemented desc = block volume not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/validator.go'
- says: 'key rotation not supported for unencrypted device'
  lasts: true
  means: 'a job changes the keys of a volume that is not encrypted'
  cure: 'Remove the annotation keyrotation.csiaddons.openshift.io/schedule from such claims, their namespace or StorageClass, so that no more jobs fail. The volume is well.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} keyrotation.csiaddons.openshift.io/schedule-', if: 'if the claim has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no encrypted claim there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'rpc error: code = Internal desc = key rotation not supported for unencrypted device'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/encryption.go'
- says: 'is already part of volume group'
  lasts: true
  means: 'an RBD image can be in one group only, and this one is in another already, as of a group snapshot or a VolumeGroupReplication'
  cure: 'Look which VolumeGroupSnapshot or VolumeGroupReplication also takes in the claim, and change the labels of the claim or one of the selectors, so that it fits only one.'
  run:
  - {changes: 'kubectl -n <namespace> label pvc <claim> <label>-', if: 'to take the claim out of one of the groups'}
  seen: 'image "replicapool/csi-vol-1" is already part of volume group "csi-vol-group-1"'
  source: 'https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/group.go'

# Installations of ceph-csi, and what a node keeps
- says: 'configmap "ceph-config" not found'
  lasts: true
  means: 'the pods of ceph-csi need ConfigMap ceph-config with a ceph.conf, which its manifests do not bring'
  cure: 'Apply examples/ceph-conf.yaml of ceph-csi in the namespace of these pods; they start by themselves.'
  run:
  - {changes: 'kubectl -n {object_ns} apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/examples/ceph-conf.yaml', if: 'in the release of ceph-csi that runs'}
  seen: 'MountVolume.SetUp failed for volume "ceph-config" : configmap "ceph-config" not found'
  source: 'https://github.com/ceph/ceph-csi/issues/3285'
- says: 'failed to write ceph configuration file (open /etc/ceph/ceph.conf: read-only file system)'
  lasts: true
  means: 'image and manifests of ceph-csi are of different releases: these mount a ceph.conf, which that image wants to write itself'
  cure: 'Take image and manifests, or the chart, of the same release of ceph-csi.'
  look: ['Object spec.containers.*.image']
  seen: 'F0304 12:23:20.689566 1 cephcsi.go:217] failed to write ceph configuration file (open /etc/ceph/ceph.conf: read-only file system)'
  source: 'https://github.com/ceph/ceph-csi/issues/2918'
- says: 'failed to get node "{node_name}" information: nodes{...}is forbidden'
  lasts: true
  means: 'the CSI driver reads the labels of its node when it starts, and its ClusterRole does not allow that'
  cure: 'Allow get on nodes in the ClusterRole of the ServiceAccount in the message. For ceph-csi on its own take a newer chart than 3.10.0, with Rook apply common.yaml of the release that runs. The pod starts by itself.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation'}
  seen: 'failed to get node "worker-1" information: nodes "worker-1" is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot get resource "nodes" in API group "" at the cluster scope'
  source: 'https://github.com/ceph/ceph-csi/issues/4306'
- says: 'unmounter failed to load volume data file'
  lasts: true
  means: 'the kubelet of this node still looks after a volume of a pod whose folder is half removed, so the pod does not end'
  cure: 'Look with "findmnt" on the node that nothing is mounted below the folder in the message. Then restart the kubelet of this node; running pods go on. If it comes back, upgrade Kubernetes.'
  run:
  - {reads: 'findmnt -l | grep kubernetes.io~csi', on: '{node}'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if nothing is mounted below the folder in the message'}
  seen: 'kubernetes.io/csi: unmounter failed to load volume data file [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: kubernetes.io/csi: failed to open volume data file [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/vol_data.json]: open /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/vol_data.json: no such file or directory'
  source: 'https://github.com/kubernetes/kubernetes/issues/101378'

# Copies that wait for their turn
- says: 'all cloner threads are busy'
  means: 'CephFS copies only a few snapshots at once, four by default, and takes no more until one is done'
  cure: 'Wait: the claim is tried again by itself. Raise mgr/volumes/max_concurrent_clones if the MDS and OSDs have room. For read-only use set backingSnapshot: "true" in the StorageClass, which needs no copy.'
  look: ['Setting mgr/volumes/max_concurrent_clones']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mgr mgr/volumes/max_concurrent_clones <number>', if: 'if the MDS and the OSDs have room'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "all cloner threads are busy, please try again later"'
  source: 'https://github.com/ceph/ceph-csi/issues/3996'
- says: 'pod {pod} using PersistentVolumeClaim {claim}'
  means: 'the disk {claim} cannot be copied while pod {pod} uses it'
  cure: 'Shut down the virtual machine or pod; the copy then begins by itself. To copy it while it runs, take a VolumeSnapshot and make the DataVolume from that.'
  run:
  - {disrupts: 'virtctl -n <namespace> stop <machine>', if: 'if it is a virtual machine that may stop'}
  seen: 'pod default/virt-launcher-vm1-zx9mj using PersistentVolumeClaim vm1-disk'
  source: 'https://github.com/kubevirt/containerized-data-importer/issues/2829'
- says: 'no clone token'
  lasts: true
  means: 'the DataVolume was made while the webhooks of CDI did not answer, so it lacks the proof that its source may be copied'
  cure: 'Look that the pod cdi-apiserver runs and its webhooks exist. Then delete the DataVolume and make it again.'
  look: ['Pods cdi cdi.kubevirt.io=cdi-apiserver']
  seen: 'error syncing ''default/ubuntu-1604-block'': no clone token'
  source: 'https://github.com/kubevirt/containerized-data-importer/issues/1126'
- says: 'is marked for deletion, cannot be part of VolumeReplication'
  lasts: true
  means: 'the claim that is to be replicated is being deleted'
  cure: 'Set the reclaim policy of its PersistentVolume to Retain at once if its data is still needed. Otherwise delete the VolumeReplication too.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once, for the volume of that claim'}
  seen: 'PVC "data" is marked for deletion, cannot be part of VolumeReplication'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/pvc.go'
- says: 'is not ready for operation {operation}'
  in: [csi-, rook-ceph., ceph-csi]
  means: 'CephFS still copies data into this subvolume, or gave the copy up, so it takes no other order ({operation})'
  cure: 'Wait until "ceph fs clone status <filesystem> <subvolume> csi" says complete; the request is repeated by itself. If it says failed and the claim is still Pending, delete the claim and make it again.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs clone status {filesystem} <subvolume> csi', if: 'for the state of the copy'}
  seen: 'rados: ret=-11, Resource temporarily unavailable: "subvolume ''csi-vol-1'' is not ready for operation snap-create"'
  source: 'https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v1.py'
- says: 'is removed and has only snapshots retained'
  weak: true
  means: 'the CephFS volume was deleted, and only its snapshots are left'
  cure: 'Make a new claim from one of its VolumeSnapshots to get the data back. The rest goes by itself when the last VolumeSnapshot is deleted.'
  seen: 'rados: ret=-2, No such file or directory: "subvolume ''csi-vol-1'' is removed and has only snapshots retained"'
  source: 'https://github.com/ceph/ceph/blob/main/src/pybind/mgr/volumes/fs/operations/versions/subvolume_v2.py'
- says: 'cannot patch resource "persistentvolumeclaims/status"'
  lasts: true
  means: 'csi-resizer may not write down the new size of a claim, so the claim keeps the old one'
  cure: 'Allow patch on persistentvolumeclaims/status in the ClusterRole of the ServiceAccount in the message, best by applying common.yaml of the release of Rook that runs. The volume itself may have grown already.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'the same if the ServiceAccount begins with ceph-csi-'}
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'for any other installation'}
  seen: 'persistentvolumeclaims "data" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "persistentvolumeclaims/status" in API group "" in the namespace "default"'
  source: 'https://github.com/kubernetes-csi/external-resizer/blob/master/deploy/kubernetes/rbac.yaml'
- says: 'which is not a valid secret name'
  lasts: true
  means: 'a class names its secret with a placeholder, and that gives no valid name here'
  cure: 'Recreate the StorageClass or VolumeSnapshotClass with the plain name of the secret, as Rook''s examples have it: rook-csi-rbd-provisioner and rook-csi-rbd-node, for CephFS rook-csi-cephfs-provisioner and rook-csi-cephfs-node.'
  look: ['StorageClass/{storageclass} parameters.csi\.storage\.k8s\.io/provisioner-secret-name']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has the placeholder, with the plain name of the secret'}
  seen: '"${pvc.annotations[''team'']}" resolved to "" which is not a valid secret name'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go'
- says: 'is not in allowed topologies'
  lasts: true
  means: 'the pod shall run on a node whose zone is not among allowedTopologies of the StorageClass'
  cure: 'Let the pod run in one of these zones with a nodeAffinity, or recreate the StorageClass with allowedTopologies that take in the zone of this node.'
  look: ['StorageClass/{storageclass} allowedTopologies']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the zone of this node shall be allowed, with it in allowedTopologies'}
  seen: 'error generating accessibility requirements: selected node ''"worker-1"'' topology ''map[topology.rook-ceph.rbd.csi.ceph.com/zone:c]'' is not in allowed topologies: [map[topology.rook-ceph.rbd.csi.ceph.com/zone:a]]'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/topology.go'
- says: 'PVC {claim} is in phase {phase} and is not bound to a volume'
  lasts: true
  means: 'claim {claim} is not bound, so there is nothing of it that could be backed up'
  cure: Repair what keeps the claim from being bound, or delete it if nobody needs it. To leave it out of backups give it the label velero.io/exclude-from-backup=true.
  run:
  - {changes: 'kubectl -n <namespace> label pvc <claim> velero.io/exclude-from-backup=true', if: 'to leave {claim} out of backups'}
  seen: 'PVC default/data is in phase Pending and is not bound to a volume'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/util/kube/pvc_pv.go'
- says: 'because the exposing pod {pod} is in abnormal status for reason'
  lasts: true
  means: 'the pod {pod}, with which Velero moves the data of a volume, could not start'
  cure: 'Cure the reason at the end of the line: for image errors let the nodes pull the image of Velero. Then start the backup or restore again.'
  seen: 'Cancel dataupload because the exposing pod velero/nightly-1 is in abnormal status for reason Container 1 in Pod velero/nightly-1 is in pull image failed with reason ImagePullBackOff'
  source: 'https://github.com/vmware-tanzu/velero/blob/main/pkg/controller/data_upload_controller.go'
- says: 'secret is missing field: {field}'
  lasts: true
  means: 'the secret that a ReplicationSource or ReplicationDestination names has no key {field}'
  cure: 'Add {field} to that secret. restic needs RESTIC_REPOSITORY and RESTIC_PASSWORD, and for S3 also AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.'
  run:
  - {changes: 'kubectl -n {object_ns} patch secret <name> --type merge -p ''{"stringData":{"{field}":"<value>"}}''', if: 'for the secret that it names'}
  seen: 'secret is missing field: RESTIC_PASSWORD'
  source: 'https://github.com/backube/volsync/blob/main/internal/controller/utils/utils.go'
- says: 'must be provided when destinationPVC is not'
  lasts: true
  means: 'the ReplicationDestination names no claim to fill, and does not say how large a new one shall be or how it is used'
  cure: 'Set capacity and accessModes in the part of its mover, with at least the size of the source, or name an existing claim in destinationPVC.'
  run:
  - {changes: 'kubectl -n {object_ns} edit replicationdestinations.volsync.backube <name>', if: 'for capacity and accessModes, or destinationPVC'}
  seen: 'capacity must be provided when destinationPVC is not'
  source: 'https://github.com/backube/volsync/blob/main/internal/controller/volumehandler/volumehandler.go'
- says: 'No eligible snapshots found'
  weak: true
  means: 'the restic repository has no backup that fits restoreAsOf and previous of the ReplicationDestination, so nothing was restored'
  cure: 'Look that RESTIC_REPOSITORY names the folder of the right application and that a backup was made there. Remove restoreAsOf and previous to take the latest one. For a new application without any backup this is normal. Set trigger.manual to a new word to try again.'
  seen: 'No eligible snapshots found'
  source: 'https://github.com/backube/volsync/issues/1004'
- says: 'PVC Spec is not valid - missing storage size'
  lasts: true
  means: 'the DataVolume does not say how large the disk shall be, and CDI cannot find that out from its source'
  cure: 'Set resources.requests.storage in spec.storage of the DataVolume.'
  seen: 'PVC Spec is not valid - missing storage size'
  source: 'https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/datavolume/util.go'
- says: 'Failed to get snapshot class {class} for snapshot content'
  lasts: true
  means: 'VolumeSnapshotClass {class}, with which the snapshot was taken, no longer exists'
  cure: 'Create VolumeSnapshotClass {class} again with the same driver, clusterID and secret; the snapshots then go on by themselves.'
  seen: 'Failed to get snapshot class csi-rbdplugin-snapclass for snapshot content snapcontent-1: volumesnapshotclass.snapshot.storage.k8s.io "csi-rbdplugin-snapclass" not found'
  source: 'https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/sidecar-controller/snapshot_controller.go'
- says: 'ERROR: Pre-shared key not found'
  lasts: true
  means: 'the secret in keySecret has no psk.txt, by which the two ends of VolSync know each other'
  cure: 'Copy the secret that the ReplicationDestination names in status.rsyncTLS.keySecret to the namespace of the source, and name it in keySecret there. Both ends need the very same key.'
  run:
  - {changes: 'kubectl -n <namespace> patch replicationsources.volsync.backube <name> --type merge -p ''{"spec":{"rsyncTLS":{"keySecret":"<secret>"}}}''', if: 'when the secret is copied to the namespace of the source'}
  seen: 'ERROR: Pre-shared key not found - /keys/psk.txt'
  source: 'https://github.com/backube/volsync/blob/main/mover-rsync-tls/client.sh'
- says: 'Filesystem must be larger than 300M'
  lasts: true
  means: 'the volume is smaller than 300 MB, and mkfs.xfs makes no file system on less'
  cure: 'Make the claim anew with 1Gi or more; the present one holds no data yet, since it was never formatted. Or use a StorageClass with csi.storage.k8s.io/fstype: ext4.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = exit status 1, stderr: Filesystem must be larger than 300MB.'
  source: https://github.com/xfs/xfsprogs-dev/blob/master/mkfs/xfs_mkfs.c
- says: 'Please run ''e2fsck -f {device}'' first'
  lasts: true
  means: 'the ext4 file system of the volume must be checked before it can grow'
  cure: 'Stop all pods that use the volume, so that it is mounted nowhere. Take a snapshot, map the image on one node, run e2fsck -f on it, unmap it, and start the pods again.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {destroys: 'e2fsck -f <device>', on: 'the node that maps it', if: 'with the pods stopped, a snapshot taken and the image mapped'}
  seen: 'resize of device /dev/rbd2 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) Please run ''e2fsck -f /dev/rbd2'' first.'
  source: https://github.com/tytso/e2fsprogs/blob/master/resize/main.c
- says: 'resize2fs: Permission denied to resize filesystem'
  lasts: true
  means: 'the kernel refuses to grow the mounted ext4 file system, mostly because it has noted errors in it'
  cure: 'Stop all pods that use the volume, so that it is mounted nowhere. Take a snapshot, map the image on one node, run e2fsck -f on it, unmap it, and start the pods again: the file system then grows by itself.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {destroys: 'e2fsck -f <device>', on: 'the node that maps it', if: 'with the pods stopped, a snapshot taken and the image mapped'}
  seen: 'resize of device /dev/drbd1033 failed: exit status 1. resize2fs output: resize2fs 1.46.5 (30-Dec-2021) resize2fs: Permission denied to resize filesystem'
  source: https://github.com/deckhouse/deckhouse/issues/3610
- says: 'already mounted or mount point busy'
  lasts: true
  means: 'another program on the node holds the device of the volume: mostly multipathd, which takes every new disk, or a mount that was left behind'
  cure: 'Look with lsblk who holds the device. If it has a child of type mpath: add the device to the blacklist in /etc/multipath.conf, restart multipathd, and remove the map with multipath -f. If an old mount is left, unmount it once no pod uses it.'
  run:
  - {reads: 'lsblk -o NAME,TYPE,SIZE,MOUNTPOINTS', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd && multipath -f <map>', on: '{node}', if: 'for a child of type mpath, when the blacklist is in /etc/multipath.conf'}
  - {disrupts: 'umount <mount point>', on: '{node}', if: 'for an old mount that no pod uses'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: /dev/sdd already mounted or mount point busy.'
  source: https://github.com/kubernetes/mount-utils/blob/master/mount_linux.go
- says: 'failed: Structure needs cleaning'
  lasts: true
  means: 'the file system on the volume is damaged, as happens when two nodes wrote to it or writes were lost'
  cure: 'Stop all pods that use the volume, so that it is mounted nowhere, and take a snapshot. Map the image on one node and let xfs_repair -n or e2fsck -n tell what is broken. Repair it only after that, and look in lost+found.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'xfs_repair -n <device>', on: 'the node that maps it', if: 'for XFS, with the pods stopped, a snapshot taken and the image mapped'}
  - {reads: 'e2fsck -n <device>', on: 'the node that maps it', if: 'the same for ext4'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: mount(2) system call failed: Structure needs cleaning.'
  source: https://github.com/util-linux/util-linux/blob/master/libmount/src/context_mount.c
- says: 'unknown filesystem type ''{fs}'''
  lasts: true
  means: 'the kernel of the node has no driver for {fs}, which the volume holds'
  cure: 'For xfs, ext4 or btrfs: load the module {fs}, or reboot the node if its kernel was updated since it started. For LVM2_member, crypto_LUKS or ceph_bluestore the volume holds something else than files: do not format it, see first who put that there.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe {fs}', on: '{node}', if: 'for xfs, ext4 or btrfs'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: unknown filesystem type ''xfs''.'
  source: https://github.com/util-linux/util-linux/blob/master/libmount/src/context_mount.c
- says: 'is write-protected but explicit read-write mode requested'
  lasts: true
  means: 'the node got the volume read-only, but the pod wants to write: the image is the secondary copy of a mirror, or the disk behind it is locked'
  cure: 'For a mirrored image see with "rbd mirror image status" which cluster is primary, and promote the image here only if the other one is demoted or lost for good. Otherwise see why the disk is read-only (blockdev --getro, dmesg).'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image status {pool}/<image>', if: 'for a mirrored image'}
  - {reads: 'blockdev --getro <device> && dmesg -T | tail -30', on: '{node}', if: 'otherwise'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/x/globalmount: /dev/rbd3 is write-protected but explicit read-write mode requested.'
  source: https://github.com/util-linux/util-linux/blob/master/libmount/src/context_mount.c
- says: 'New size results in too many block group descriptors'
  lasts: true
  means: 'the ext4 file system was made so small that it cannot grow to the new size'
  cure: 'Make a new claim of the wanted size, stop the program, copy the data over, and let the program use the new claim. The old volume stays as it is until you delete it.'
  seen: 'resize2fs: New size results in too many block group descriptors.'
  source: https://github.com/tytso/e2fsprogs/blob/master/resize/main.c
- says: 'RBD permission error (error retrieving image from trash)'
  lasts: true
  means: 'the mgr of Ceph, which removes deleted images, has itself no rights on the pools; the rights of the CSI user do not matter here'
  cure: 'See the rights of mgr.<name> with the command below. Give it the usual ones again: ceph auth caps mgr.<name> mon ''allow profile mgr'' osd ''allow *'' mds ''allow *''. The deletion then goes on by itself.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get mgr.<name>', if: 'for the rights of each mgr'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps mgr.<name> mon ''allow profile mgr'' osd ''allow *'' mds ''allow *''', if: 'if it lacks them'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rados: ret=-1, Operation not permitted: "[errno 1] RBD permission error (error retrieving image from trash)"'
  source: https://github.com/ceph/ceph-csi/issues/4518
- says: 'desc = staging path {path} does not exist on node'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook >=1.20'
  lasts: true
  means: 'this is MicroK8s, whose kubelet does not work in /var/lib/kubelet, and the CSI driver was not told so'
  cure: 'Set the directory of the kubelet to /var/snap/microk8s/common/var/lib/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart). The pods follow by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}'''}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: https://github.com/rook/rook/issues/12219
- says: 'desc = staging path {path} does not exist on node'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook <1.20'
  lasts: true
  means: 'this is MicroK8s, whose kubelet does not work in /var/lib/kubelet, and the CSI driver was not told so'
  cure: 'Set ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart) to /var/snap/microk8s/common/var/lib/kubelet. The CSI pods follow by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH = /var/snap/microk8s/common/var/lib/kubelet']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = staging path /var/snap/microk8s/common/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount does not exist on node'
  source: 'https://github.com/rook/rook/issues/12219'
- says: 'occurred while running modprobe args: [ceph]'
  lasts: true
  means: 'the CSI plugin cannot load the kernel module ceph on this node: the kernel lacks it, the node hides it (k3d, strict snaps), or it is built in, which ceph-csi before 3.10.2 does not see'
  cure: 'Run "modprobe ceph" on the node itself. If that works, add ceph to /etc/modules-load.d, so that it is loaded at every start. If the module does not exist, install the package with the further kernel modules (linux-modules-extra on Ubuntu) or another kernel. If it is built in, update ceph-csi.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'if the module does not exist, on Ubuntu'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = an error (exit status 1) occurred while running modprobe args: [ceph]'
  source: https://github.com/ceph/ceph-csi/issues/4376
- says: 'failed to decrypt DEK: cipher: message authentication failed'
  lasts: true
  means: 'encryptionPassphrase in the secret is not the one with which this volume was made, so its own key cannot be read'
  cure: 'Do not format or recreate anything: the data are whole. Put the old value of encryptionPassphrase back into the secret that the key store names (type metadata), from a backup or from the configuration tool that wrote it. Volumes that were made since then need the new value, so give each StorageClass a secret of its own.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID']
  run:
  - {reads: 'kubectl -n <namespace> get secret <name> -o yaml > passphrase-now.yaml', if: 'first, since newer volumes need the present value'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'then, with the old value'}
  seen: 'rpc error: code = Internal desc = failed to get passphrase for volume: failed to decrypt DEK: cipher: message authentication failed'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/kms/secretskms.go
- says: 'unknown mounter type: "{type}", please specify mounter type'
  lasts: true
  means: 'mapOptions or unmapOptions of the StorageClass has a colon in an option, and ceph-csi takes {type} before it for the kind of the driver'
  cure: 'Make the StorageClass again with krbd: in front of all options (for example krbd:read_from_replica=localize,crush_location=zone:a). Volumes that exist already carry the old text in volumeAttributes of their PersistentVolume.'
  look: ['StorageClass/{storageclass} parameters.mapOptions', 'StorageClass/{storageclass} parameters.unmapOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the prefix for krbd in front of the options'}
  seen: 'rpc error: code = Internal desc = unknown mounter type: "read_from_replica=localize,crush_location=zone", please specify mounter type'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/rbd_attach.go
- says: 'unknown mounter ''{mounter}''. Valid options are'
  lasts: true
  means: 'parameter mounter of the CephFS StorageClass is {mounter}, which ceph-csi does not know'
  cure: 'Make the StorageClass again with mounter kernel or fuse, or without it, and then the waiting claims.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with kernel or fuse as mounter, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = unknown mounter ''ceph''. Valid options are ''fuse'' and ''kernel'''
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go
- says: 'stripeUnit must be specified when stripeCount is specified'
  lasts: true
  means: 'the StorageClass has stripeCount without stripeUnit'
  cure: 'Make the StorageClass again with both parameters or with neither, and then the waiting claims.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both stripeUnit and stripeCount, or with neither'}
  seen: 'rpc error: code = InvalidArgument desc = stripeUnit must be specified when stripeCount is specified'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go
- says: 'stripeCount must be specified when stripeUnit is specified'
  lasts: true
  means: 'the StorageClass has stripeUnit without stripeCount'
  cure: 'Make the StorageClass again with both parameters or with neither, and then the waiting claims.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both stripeUnit and stripeCount, or with neither'}
  seen: 'rpc error: code = InvalidArgument desc = stripeCount must be specified when stripeUnit is specified'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go
- says: 'desc = image is in primary state'
  lasts: true
  means: 'a VolumeReplication asks to copy this image anew from the other site (resync), but the image is the primary one here'
  cure: 'Find out which site has the data that count, before anything is overwritten. Then set replicationState of the VolumeReplication here to secondary, which demotes the image; only after that resync.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"secondary"}}''', if: 'only if the data of the other site count, since a resync overwrites those here'}
  seen: 'failed to resync volume: rpc error: code = InvalidArgument desc = image is in primary state'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/replication.go
- says: 'scheduling is only supported for snapshot mode'
  lasts: true
  means: 'the VolumeReplicationClass has schedulingInterval, but mirrors by journal, which needs no schedule'
  cure: 'Remove schedulingInterval and schedulingStartTime from the VolumeReplicationClass, or set mirroringMode to snapshot there. The class must be made again, since its parameters are fixed.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'without the schedule in the file, or with snapshot as mirroringMode'}
  seen: 'rpc error: code = InvalidArgument desc = scheduling is only supported for snapshot mode'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/replication.go
- says: 'computed topology label prefix "{prefix}" for node exceeds length limits'
  lasts: true
  means: 'the name of the CSI driver is too long for topology labels: {prefix} has more than 63 characters'
  cure: 'Switch topology off for this driver, or install it in a namespace (or under a name) that is shorter. Volumes keep the name of the driver that made them, so do not rename a driver in use.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'to switch topology off, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'to switch topology off, from Rook 1.20'}
  seen: 'computed topology label prefix "topology.a-very-long-name-of-a-namespace-for-storage.rbd.csi.ceph.com" for node exceeds length limits'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/topology.go
- says: 'timestamp read from file does not match what was written'
  in: [csi-, rook-ceph., ceph-csi, VolumeConditionAbnormal, Pod]
  means: 'the check of ceph-csi reads other data from the volume than it wrote a moment ago: Ceph or the mount on this node does not work rightly'
  cure: 'Stop writing programs on this volume if you can, and look at ceph health detail and at the kernel log of the node. Move the pod to another node, which mounts the volume anew; compare the data with a backup before you go on.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {claim_ns} delete pod <pod>', if: 'to move the pod to another node'}
  - {reads: 'dmesg -T | tail -30', on: '{node}'}
  seen: 'volume condition abnormal: timestamp read from file does not match what was written'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/health-checker/filechecker.go
- says: 'does not have the encrypted inode flag set. Encryption init must have failed'
  lasts: true
  means: 'the volume shall be encrypted file by file, but its folder was made without encryption, since an earlier first mount broke off'
  cure: 'If the claim is new and empty, delete it and make it again. If it holds data, mount nothing over it: take a snapshot first, then copy the data into a new encrypted claim.'
  seen: 'file encryption setup for volume failed: path /var/lib/kubelet/plugins/x/globalmount/ceph-csi-encrypted does not have the encrypted inode flag set. Encryption init must have failed'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/fscrypt/fscrypt.go
- says: 'desc = Quiesce operation is in progress'
  means: 'CephFS still halts writing for another group snapshot of these volumes'
  cure: 'Wait: the snapshot controller tries again by itself. If it never ends, see with "ceph fs quiesce FS --query" which set hangs, mostly because a client does not answer.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs quiesce {filesystem} --query', if: 'if it never ends'}
  seen: 'Failed to create group snapshot content: rpc error: code = Internal desc = Quiesce operation is in progress'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/groupcontrollerserver.go
- says: 'could not insert ''{module}'': Operation not permitted'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: 'Talos lets no container load kernel modules, so {module} must be loaded by the machine configuration'
  cure: 'Add {module} to machine.kernel.modules of the node with talosctl patch machineconfig; most modules for Ceph are part of Talos. The node loads it without a reboot, then restart the pod.'
  run:
  - {disrupts: 'talosctl -n <address> patch machineconfig --mode no-reboot --patch ''{"machine":{"kernel":{"modules":[{"name":"{module}"}]}}}''', if: 'with the address by which talosctl knows {node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then'}
  seen: 'modprobe: ERROR: could not insert ''rbd'': Operation not permitted'
  source: https://github.com/siderolabs/talos/issues/9320
- says: 'cephfs.csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  lasts: true
  releases: 'rook <1.20'
  means: 'the CephFS driver is switched off, so no node can mount volumes of CephFS'
  cure: 'Set ROOK_CSI_ENABLE_CEPHFS to "true" in ConfigMap rook-ceph-operator-config. The operator then starts the driver on all nodes by itself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = true']
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.cephfs.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- says: 'rbd.csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false']
  lasts: true
  releases: 'rook <1.20'
  means: 'the RBD driver is switched off, so no node can mount block volumes'
  cure: 'Set ROOK_CSI_ENABLE_RBD to "true" in ConfigMap rook-ceph-operator-config. The operator then starts the driver on all nodes by itself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = true']
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- says: 'external provisioner {...}cephfs.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  lasts: true
  releases: 'rook <1.20'
  means: 'the CephFS driver is switched off, so nobody creates this volume'
  cure: 'Set ROOK_CSI_ENABLE_CEPHFS to "true" in ConfigMap rook-ceph-operator-config. The claim is served as soon as the driver runs.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.cephfs.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- says: 'external provisioner {...}rbd.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false']
  lasts: true
  releases: 'rook <1.20'
  means: 'the RBD driver is switched off, so nobody creates this volume'
  cure: 'Set ROOK_CSI_ENABLE_RBD to "true" in ConfigMap rook-ceph-operator-config. The claim is served as soon as the driver runs.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- says: 'external provisioner {...}nfs.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_NFS = false']
  lasts: true
  releases: 'rook <1.20'
  means: 'the NFS driver is switched off, as it is by default, so nobody creates this volume'
  cure: 'Set ROOK_CSI_ENABLE_NFS to "true" in ConfigMap rook-ceph-operator-config. The claim is served as soon as the driver runs.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_NFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_NFS = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.nfs.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- says: 'driver name {driver} not found in the list of registered CSI drivers'
  if: ['Node status.nodeInfo.kubeletVersion has +k0s', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  lasts: true
  means: 'the kubelet of k0s keeps its files in /var/lib/k0s/kubelet, and driver {driver} registers in another directory'
  cure: 'Set the directory of the kubelet to /var/lib/k0s/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If k0s was started with --data-dir or --kubelet-root-dir, take that directory.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/lib/k0s/kubelet"}}''', if: 'up to Rook 1.19, unless k0s was given another directory'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/lib/k0s/kubelet"}}}}''', if: 'the same from Rook 1.20'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://docs.k0sproject.io/stable/storage/
- says: 'CSINode {node_name} does not contain driver {...}csi.ceph.com'
  if: ['Node status.nodeInfo.kubeletVersion has +k0s', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  lasts: true
  means: 'the kubelet of k0s on {node_name} keeps its files in /var/lib/k0s/kubelet, and the CSI driver registers in another directory'
  cure: 'Set the directory of the kubelet to /var/lib/k0s/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If k0s was started with --data-dir or --kubelet-root-dir, take that directory.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/lib/k0s/kubelet"}}''', if: 'up to Rook 1.19, unless k0s was given another directory'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/lib/k0s/kubelet"}}}}''', if: 'the same from Rook 1.20'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : CSINode worker-1 does not contain driver rook-ceph.rbd.csi.ceph.com'
  source: https://docs.k0sproject.io/stable/storage/
- says: 'registered CSI drivers'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook >=1.20'
  lasts: true
  means: 'the kubelet of MicroK8s keeps its files in /var/snap/microk8s/common/var/lib/kubelet, and the CSI driver registers in another directory'
  cure: 'Set the directory of the kubelet to /var/snap/microk8s/common/var/lib/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}'''}
  seen: 'driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/12219
- says: 'registered CSI drivers'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook <1.20'
  lasts: true
  means: 'the kubelet of MicroK8s keeps its files in /var/snap/microk8s/common/var/lib/kubelet, and the CSI driver registers in another directory'
  cure: 'Set ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart) to /var/snap/microk8s/common/var/lib/kubelet. The CSI pods follow by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH = /var/snap/microk8s/common/var/lib/kubelet']
  seen: 'driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: 'https://github.com/rook/rook/issues/12219'
- says: 'map failed: (110) Connection timed out'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  lasts: true
  releases: 'rook >=1.16'
  means: 'the Ceph daemons are reached through a Multus network, into which this node itself has no way'
  cure: 'Give every node an address on the public network of Multus, or a route to the addresses of its pods: volumes are mounted by the node, not by a pod. With macvlan the node needs a macvlan interface of its own, since it does not reach pods through the master interface.'
  look: ['CephCluster spec.network.selectors.public', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip route get <public address of an osd>', on: '{node}', if: 'to see whether the node has a way there'}
  seen: 'rbd: sysfs write failed rbd: map failed: (110) Connection timed out'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/network-providers.md
- says: 'mount error 110'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  lasts: true
  releases: 'rook >=1.16'
  means: 'the Ceph daemons are reached through a Multus network, into which this node itself has no way'
  cure: 'Give every node an address on the public network of Multus, or a route to the addresses of its pods: volumes are mounted by the node, not by a pod. With macvlan the node needs a macvlan interface of its own, since it does not reach pods through the master interface.'
  look: ['CephCluster spec.network.selectors.public', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip route get <public address of an osd>', on: '{node}', if: 'to see whether the node has a way there'}
  seen: 'mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/network-providers.md
- says: 'map failed: (22) Invalid argument'
  if: ['CephCluster spec.network.connections.encryption.enabled']
  lasts: true
  means: 'the CephCluster asks for encryption on the wire, and the kernel of this node does not take that option, mostly because it is older than 5.11'
  cure: 'Install kernel 5.11 or later on every node that mounts volumes (CentOS and RHEL from 8.4 on have it as well). If that cannot be, set spec.network.connections.encryption.enabled of the CephCluster to false.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":false}}}}}''', if: 'if the kernel must stay, and traffic may go unencrypted'}
  seen: 'rbd: sysfs write failed rbd: map failed: (22) Invalid argument'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'mount error 22'
  if: ['CephCluster spec.network.connections.encryption.enabled']
  lasts: true
  means: 'the CephCluster asks for encryption on the wire, and the kernel of this node does not take that option, mostly because it is older than 5.11'
  cure: 'Install kernel 5.11 or later on every node that mounts volumes (CentOS and RHEL from 8.4 on have it as well). If that cannot be, set spec.network.connections.encryption.enabled of the CephCluster to false.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"encryption":{"enabled":false}}}}}''', if: 'if the kernel must stay, and traffic may go unencrypted'}
  seen: 'mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'mount error: no mds (Metadata Server) is up'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  weak: true
  means: 'no MDS of this file system is active, so nothing of it can be mounted'
  cure: 'Bring the rook-ceph-mds pods back to Ready: read why they restart or cannot be scheduled. The mount is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'mount error: no mds (Metadata Server) is up. The cluster might be laggy, or you may not be authorized'
  source: https://github.com/ceph/ceph/blob/main/doc/cephfs/health-messages.rst
- says: 'desc = an operation with the given Volume ID'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, and an earlier request for this volume waits for them'
  cure: 'Bring the OSDs back that hold the inactive placement groups. The volume is served afterwards; if it is not, restart the provisioner pods, which drops the old request.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when the placement groups are active'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-csi-common-issues.md
- says: 'an operation with the given Volume ID'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph takes no more writes, and every request of the CSI driver that writes hangs'
  cure: 'Make room first, by more OSDs or by deleting data that nobody needs. The request is repeated by itself; if it stays, restart the provisioner pods, which drops the old one.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when there is room'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: 'https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-csi-common-issues.md'
- says: 'code = DeadlineExceeded desc = context deadline exceeded'
  in: [csi-, rook-ceph., ceph-csi]
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, so every request that touches them hangs'
  cure: 'Bring the OSDs back that hold the inactive placement groups; the request is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104
- says: 'desc = context deadline exceeded'
  in: ['csi-', 'rook-ceph.', 'ceph-csi']
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph takes no more writes, and every request of the CSI driver that writes hangs'
  cure: 'Make room first, by more OSDs or by deleting data that nobody needs. The request is repeated by itself; if it stays, restart the provisioner pods, which drops the old one.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when there is room'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/ceph/ceph-csi/issues/2104'
- says: 'desc = context deadline exceeded'
  in: ['csi-cephfsplugin', 'rook-ceph.cephfs', 'ceph-csi-cephfs']
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: 'no MDS of this file system is active, so nothing of it can be mounted'
  cure: 'Bring the rook-ceph-mds pods back to Ready: read why they restart or cannot be scheduled. The mount is repeated by itself.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'failed to provision volume with StorageClass "rook-cephfs": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/ceph/ceph-csi/issues/2104'
- says: 'connecting failed: rados: ret=-110'
  if: ['CephCluster spec.external.enable']
  lasts: true
  means: 'the pods of this cluster do not reach the monitors of the external Ceph cluster'
  cure: 'Open ports 3300 and 6789 (monitors) and 6800-7568 (OSDs, MDS, mgr) of the Ceph nodes for the addresses of the Kubernetes nodes. If monitors of the external cluster were moved, correct their addresses in the ConfigMap rook-ceph-mon-endpoints, which the import script does not overwrite, and restart the operator.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of Ceph', if: 'if firewalld closes them'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', if: 'if monitors were moved'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/blob/master/Documentation/CRDs/Cluster/external-cluster/external-cluster.md
- says: 'Module rbd not found in directory /lib/modules/{...}-rpi'
  lasts: true
  means: 'kernels of Raspberry Pi OS from before July 2024 were built without the module rbd'
  cure: 'Update the kernel of the node (apt full-upgrade) and restart it; newer ones bring rbd. Drain the node first.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'first'}
  - {disrupts: 'apt update && apt full-upgrade && reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.6.31+rpt-rpi-v8'
  source: https://github.com/raspberrypi/linux/issues/6224
- says: 'mount.nfs: Failed to resolve server {server}:'
  lasts: true
  means: 'the node mounts NFS itself and asks its own name servers, which do not know {server}'
  cure: 'Write the IP address of the server where the volume or StorageClass names {server}; for a Service of the cluster that is its ClusterIP. Names that end in svc.cluster.local are known to pods only.'
  look: ['StorageClass/{storageclass} parameters.server']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass names {server}, with its IP address there'}
  seen: 'mount.nfs: Failed to resolve server nfs-server.default.svc.cluster.local: Name or service not known'
  source: https://github.com/kubernetes/examples/issues/390
- says: 'sourceVolumeMode is required once set'
  lasts: true
  means: 'a client older than the definitions (CRDs) of the snapshots writes a VolumeSnapshotContent back and drops a field that it does not know'
  cure: 'Update what the message comes from to a release that knows sourceVolumeMode: the container csi-snapshotter of the driver to 6 or later, or the backup software. Snapshot CRDs, snapshot-controller and csi-snapshotter should be of one major release.'
  seen: 'VolumeSnapshotContent.snapshot.storage.k8s.io "snapcontent-1" is invalid: spec: Invalid value: "object": sourceVolumeMode is required once set'
  source: https://github.com/kubernetes-csi/external-snapshotter/issues/1022
- says: 'fscrypt: filesystem mount {path} does not support fscrypt'
  lasts: true
  means: 'the kernel of this node cannot encrypt folders of CephFS, which an encrypted StorageClass of CephFS needs'
  cure: 'Run such volumes on nodes with kernel 6.6 or later that has CONFIG_FS_ENCRYPTION; Talos has it only in recent releases. Where that cannot be, use an encrypted StorageClass of RBD.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'E0117 10:00:00.000000 1 fscrypt.go:401] ID: 9 fscrypt: filesystem mount /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/1/globalmount does not support fscrypt'
  source: https://github.com/siderolabs/pkgs/pull/1638
- says: 'already_fuse_mounted: statx({path}) failed with error (22) Invalid argument'
  lasts: true
  means: 'ceph-fuse from Ceph 17.2.5 on needs a kernel of 4.11 or later, and that of this node is older, as on CentOS 7'
  cure: 'Upgrade the kernel of the node, or run pods with CephFS volumes on newer nodes. If the node has kernel 4.17 or later in another boot entry, boot that: CephFS then needs no ceph-fuse at all.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'ceph-fuse[30081]: fuse failed to start 2022-11-02T10:57:57.083+0000 7f7a845053c0 -1 fuse_ll: already_fuse_mounted: statx(/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount) failed with error (22) Invalid argument'
  source: https://github.com/rook/rook/issues/11329
- says: 'ode Client not found for "{node_name}" nodeID'
  lasts: true
  means: 'the CSI-Addons controller has no connection to the csi-addons container on node {node_name}'
  cure: 'Give controller and containers the same release of CSI-Addons, and look whether each node plugin pod has a CSIAddonsNode. If one is missing, restart that pod; if none exist, switch csi-addons on for the driver.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod with csi-addons on that node>', if: 'if only this node has no CSIAddonsNode'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'if none has one, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'if none has one, from Rook 1.20'}
  seen: 'Failed to make node request: node Client not found for "worker-1" nodeID'
  source: https://github.com/rook/rook/issues/14094
- says: 'no leader found for driver "{driver}"'
  lasts: true
  means: 'no csi-addons container in the controller pods of this driver has taken the lead: they do not run, or are of another release than the CSI-Addons controller'
  cure: 'Look whether the controller pods of the driver have a container csi-addons and what it logs. Then give the CSI-Addons controller and these containers the same release.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  seen: 'no leader found for driver "rook-ceph.rbd.csi.ceph.com": leases.coordination.k8s.io "rook-ceph-rbd-csi-ceph-com-csi-addons" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/547
- says: 'PersistentVolumeClaim is part of the group({group})'
  lasts: true
  means: 'the claim still carries the label by which the VolumeGroupReplication {group} takes volumes in, so it may not be deleted'
  cure: 'Remove that label from the claim; its deletion then goes on by itself.'
  run:
  - {changes: 'kubectl -n {claim_ns} label pvc {claim} <label>-', if: 'if the claim is really to go, as its deletion then goes on'}
  seen: 'PersistentVolumeClaim is part of the group(db/vgr-1) using matching label selector. Remove label from PersistentVolumeClaim (db/data-0) to allow deletion'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/volumegroupreplication_controller.go
- says: 'mon_addr={monitors}:6789,{...}ms_mode='
  lasts: true
  means: 'this CephFS mount goes to port 6789 of the monitors, where only the older protocol is spoken, but asks with ms_mode for the newer one'
  cure: 'Remove ms_mode from spec.csi.cephfs.kernelMountOptions of the CephCluster and from mountOptions of the StorageClass. If the cluster has requireMsgr2 or encryption, keep it: then the monitors must stand with port 3300 in ConfigMap rook-ceph-mon-endpoints, which Rook writes when a monitor is replaced.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'CephCluster spec.network.connections']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":null}}}}''', if: 'without requireMsgr2 and encryption, if ms_mode is the only option there'}
  - {changes: 'kubectl edit storageclass/{storageclass} pv/{pv}', if: 'without requireMsgr2 and encryption, if mountOptions have it'}
  seen: 'mount args: [-t ceph csi-cephfs-node@1b2c.myfs=/volumes/csi/csi-vol-1/2 /var/lib/kubelet/globalmount -o mon_addr=192.0.2.5:6789/192.0.2.6:6789,secretfile=/tmp/csi/keys/keyfile-4,ms_mode=prefer-crc,_netdev] stderr: mount error: no mds (Metadata Server) is up'
  source: https://github.com/rook/rook/issues/15223
- says: 'mount args: [-t ceph {monitors}:6789:/{...}ms_mode='
  lasts: true
  means: 'this CephFS mount goes to port 6789 of the monitors, where only the older protocol is spoken, but asks with ms_mode for the newer one'
  cure: 'Remove ms_mode from spec.csi.cephfs.kernelMountOptions of the CephCluster and from mountOptions of the StorageClass. If the cluster has requireMsgr2 or encryption, keep it: then the monitors must stand with port 3300 in ConfigMap rook-ceph-mon-endpoints, which Rook writes when a monitor is replaced.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'CephCluster spec.network.connections']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":null}}}}''', if: 'without requireMsgr2 and encryption, if ms_mode is the only option there'}
  - {changes: 'kubectl edit storageclass/{storageclass} pv/{pv}', if: 'without requireMsgr2 and encryption, if mountOptions have it'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.236.204:6789,10.43.201.250:6789:/volumes/csi/csi-vol-0/e2 /var/lib/kubelet/x/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,ms_mode=prefer-crc,_netdev] stderr: '
  source: https://github.com/rook/rook/issues/15223
- says: 'fuse: unknown option(s): `-o nonempty'
  lasts: true
  means: 'ceph-csi hands ceph-fuse an option that ceph-fuse from Ceph 19.2.2 on no longer knows'
  cure: 'Update ceph-csi to 3.15 or later (Rook 1.18 brings it). Until then set mounter: kernel in the StorageClass for new volumes, if the nodes have kernel 4.17 or later.'
  look: ['Node status.nodeInfo.kernelVersion', 'StorageClass/{storageclass} parameters.mounter']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'until the update, if all nodes have kernel 4.17, with kernel as mounter'}
  seen: 'ceph-fuse[50877]: starting ceph client fuse: unknown option(s): `-o nonempty'' ceph-fuse[50877]: fuse failed to start'
  source: https://github.com/ceph/ceph-csi/pull/5460
- says: 'fuse: unknown option `{option}'
  lasts: true
  means: 'fuseMountOptions has {option}, which is no mount option of ceph-fuse'
  cure: 'Remove {option} from fuseMountOptions of the StorageClass or of the configuration of the CSI driver. Options stand there without dashes, with commas between them. Volumes that exist keep what their StorageClass had: see spec.csi.volumeAttributes of the PersistentVolume.'
  look: ['StorageClass/{storageclass} parameters.fuseMountOptions', 'CephCluster spec.csi.cephfs.fuseMountOptions']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the CephCluster has {option}'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has it, without {option} in the file'}
  seen: 'ceph-fuse[649388]: starting ceph client fuse: unknown option `setuser=appops'' ceph-fuse[649388]: fuse failed to start'
  source: https://github.com/ceph/ceph-csi/issues/4478
- says: 'MountVolume.MountDevice failed{...}an operation with the given Volume ID'
  if: ['CephCluster spec.network.provider = multus', 'Ceph no health.checks.PG_AVAILABILITY']
  lasts: true
  releases: 'rook >=1.16'
  means: 'Ceph runs in a Multus network, and this node has no way into it, so its first try to mount the volume hangs'
  cure: 'Newer releases of Rook mount from the host network: give every node an address on the public network of Multus, or a route to the addresses of its pods, and set CSI_ENABLE_HOST_NETWORK to "true". The docs of Rook tell how, and "rook multus validation run" tests it. Then restart the nodes one by one.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_HOST_NETWORK'
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_HOST_NETWORK":"true"}}''', if: 'when every node reaches the public network, before Rook 1.20'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-76c24577" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000002-1793a77d already exists'
  source: https://github.com/rook/rook/issues/16427
- says: 'ailed to lock volume ID {volume}: rados: ret=-1,'
  lasts: true
  means: 'the Ceph user of the node plugin may not lock objects in the metadata pool, which encrypted CephFS volumes need'
  cure: 'Give client.csi-cephfs-node the capability osd "allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*". Rook 1.18 and later does so by itself in its own cluster, but not for an external one. "ceph auth caps" replaces all capabilities, so repeat the others that "ceph auth get" shows.'
  run:
  - {reads: 'ceph auth get client.csi-cephfs-node | grep caps', on: 'a host of Ceph, or in the toolbox'}
  - {changes: 'ceph auth caps client.csi-cephfs-node mon ''allow r'' mgr ''allow rw'' mds ''allow rw'' osd ''allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*''', on: 'a host of Ceph, or in the toolbox', if: 'repeating the other rights that it shows'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = Failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-d71d2949: rados: ret=-1, Operation not permitted'
  source: https://github.com/ceph/ceph-csi/issues/4728
- says: 'ailed to lock volume ID {volume}: rados: ret=-36'
  lasts: true
  means: 'this release of ceph-csi makes the name of its lock out of the whole volume ID, which is too long for Ceph when clusterID is an fsid or a long namespace'
  cure: 'Upgrade to ceph-csi 3.17 or later, which Rook 1.20 has. Only encrypted CephFS volumes are concerned, and their data is whole.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.clusterID']
  seen: 'rpc error: code = Internal desc = failed to lock volume ID 0001-0024-23fcac3f-1dd2-11b2-8000-080027b246c3-0000000000000001-5554c604: rados: ret=-36, File name too long'
  source: https://github.com/ceph/ceph-csi/pull/6204
- says: 'running cryptsetup args: [luksOpen {...} -d /dev/stdin]'
  if: ['Node status.nodeInfo.osImage has Talos']
  lasts: true
  means: 'this release of ceph-csi hands the passphrase to cryptsetup through /dev/stdin, which fails on Talos 1.9 and later'
  cure: 'Upgrade to ceph-csi 3.14.2 or later (Rook 1.17.7). The volume and its key are whole; do not format it anew.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = an error (exit status 1) occurred while running cryptsetup args: [luksOpen /dev/rbd4 luks-rbd-0001-0009-rook-ceph-1 --disable-keyring -d /dev/stdin]'
  source: https://github.com/siderolabs/talos/issues/10473
- says: 'open /etc/ceph/keyring: read-only file system'
  lasts: true
  means: 'the ConfigMap that is mounted at /etc/ceph has no key named keyring, so the driver tries to make this file and may not'
  cure: 'Add the key keyring with an empty value to ConfigMap ceph-config, beside ceph.conf; the pods start with it at their next try.'
  run:
  - {changes: 'kubectl -n {object_ns} patch configmap ceph-config --type merge -p ''{"data":{"keyring":""}}'''}
  seen: 'F0307 04:14:48.391716 2616501 cephcsi.go:242] failed to write ceph configuration file (open /etc/ceph/keyring: read-only file system)'
  source: https://github.com/ceph/ceph-csi/issues/6252
- says: 'found in the list of registered CSI drivers'
  if: ['Node spec.taints.*.key != node.kubernetes.io/not-ready', 'Node spec.taints.*.effect = NoSchedule', 'Node no spec.unschedulable']
  lasts: true
  means: 'node {node} has the taint {value}, and if the driver does not tolerate it, no pod of its node plugin runs there'
  cure: 'Give the node plugin a toleration for the taint: drivers.*.nodePlugin.tolerations in the values of the chart ceph-csi-drivers (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config; chart ceph-csi-rbd: nodeplugin.tolerations). A plugin that started before the taint came went on running until its first restart.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20 without Helm, for nodePlugin.tolerations'}
  - {changes: 'kubectl taint nodes {node} {value}-', if: 'if the taint is not wanted'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/AMD-AGI/Primus-SaFE/pull/730
- says: '"error": "invalid driver name"'
  lasts: true
  means: 'another installation already has a CSI driver of this name: the CSIDriver object exists, and this operator did not make it'
  cure: 'See who made it: the annotation csi.ceph.io/ownerref names the Driver that owns it. If that one is in use, choose another name. If it is left over from an earlier installation and no other driver pods run, delete the CSIDriver object; that touches no volume, and the operator writes it again.'
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'only if it is left over and no other driver pods run'}
  seen: '{"level": "error", "msg": "Reconciler error", "controller": "driver", "name": "rook-ceph.rbd.csi.ceph.com", "error": "invalid driver name"}'
  source: https://github.com/rook/rook/issues/17880

- says: 'an operation with the given Volume ID pvc-{id} already exists'
  if: ['Ceph health.status = HEALTH_OK']
  means: 'an earlier request for the same volume still hangs in the driver, though Ceph is well: its pool was never initialised for RBD, or a firewall stands between the provisioner and the OSDs'
  cure: 'Run "rbd pool init" for the pool of the StorageClass, which harms nothing, then restart the provisioner pods, which drops the old request. If it hangs again, open the way from the provisioner to ports 6800 to 7568 of all OSDs.'
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd pool init {pool}', if: 'for a volume of RBD, not of CephFS'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/issues/8696
- says: "xfs_repair' found errors on device {device} but could not correct them"
  lasts: true
  means: 'the XFS of the volume still has writes in its log, as after a loss of power, and xfs_repair refuses such a log; only a mount replays it'
  cure: 'Map the image on a node where nobody uses it, mount it once by hand, and unmount and unmap it again: the mount replays the log, and the pod then starts. Never use xfs_repair -L before that, which throws the last writes away. Ceph-CSI 2.0.1 and later mount first by themselves: update if an older one runs.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {disrupts: 'mount <device> <empty folder> && umount <empty folder>', on: 'the node that maps it', if: 'with the image mapped where nobody uses it'}
  seen: "GRPC error: rpc error: code = Internal desc = 'xfs_repair' found errors on device /dev/rbd0 but could not correct them: Phase 1 - find and verify superblock..."
  source: https://github.com/rook/rook/issues/4914
- says: 'volumeMounts[{number}].name: Not found: "ceph-csi-kms-config"'
  releases: 'rook <1.17'
  lasts: true
  means: 'encryption of volumes is switched on, and the ceph-csi-operator 0.1.0 of this release of Rook forgets the name of a volume then, so Kubernetes refuses the pods of the CSI drivers as invalid'
  cure: 'If no volume is encrypted, set CSI_ENABLE_ENCRYPTION to "false" in ConfigMap rook-ceph-operator-config. Otherwise update Rook to 1.17 or later, which has a newer ceph-csi-operator; until then set ROOK_USE_CSI_OPERATOR to "false" there, and Rook deploys the drivers itself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'if no volume is encrypted'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'otherwise, until Rook is updated'}
  seen: 'DaemonSet.apps "rook-ceph.rbd.csi.ceph.com-nodeplugin" is invalid: [spec.template.spec.volumes[10].name: Required value, spec.template.spec.containers[0].volumeMounts[9].name: Not found: "ceph-csi-kms-config"]'
  source: https://github.com/ceph/ceph-csi-operator/issues/146
- says: 'the source volume {volume} for PVC {claim} is handled by a different CSI driver than requested by StorageClass {class}'
  means: 'the claim copies {claim}, whose volume belongs to another driver than StorageClass {class}, and a driver copies only its own volumes'
  cure: 'Name a StorageClass of the same driver in the new claim. To move data between drivers, create an empty claim and copy the files with a pod that mounts both.'
  look: ['PersistentVolume/{volume} spec.csi.driver', 'StorageClass/{class} provisioner']
  seen: 'the source volume pvc-1 for PVC shop/data is handled by a different CSI driver than requested by StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'the source volume {volume} for PVC {claim} is bound to a different PVC than requested'
  means: 'volume {volume}, which claim {claim} names, belongs to another claim: {claim} was deleted and made again, and no longer owns it'
  cure: 'See which claim owns the volume and copy that one. To give the volume back to the new claim, its claimRef must be emptied by hand, once nobody uses the volume.'
  look: ['PersistentVolume/{volume} spec.claimRef.namespace', 'PersistentVolume/{volume} spec.claimRef.name']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":null}}''', if: 'to give it back, once nobody uses it'}
  seen: 'the source volume pvc-1 for PVC shop/data is bound to a different PVC than requested'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'the source volume {volume} for PVC {claim} status is "{phase}", should instead be'
  means: 'the claim copies {claim}, whose volume {volume} is {phase} and not bound'
  cure: Bring the source claim to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data status is "Released", should instead be "Bound"'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'the source PVC ({claim}) storageclass cannot be empty'
  means: 'the claim copies {claim}, which names no StorageClass, so its volume was made by hand and not by the driver'
  cure: 'Such a volume cannot be cloned by a claim. Create an empty claim with a StorageClass, and copy the files with a pod that mounts both.'
  seen: 'failed to provision volume: error getting handle for DataSource Type PersistentVolumeClaim by Name data: the source PVC (data) storageclass cannot be empty'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'fstype specified in parameters with both "fstype" and'
  means: 'the StorageClass names the file system twice, with the old parameter fstype and the new csi.storage.k8s.io/fstype'
  cure: 'Delete the StorageClass and make it again with csi.storage.k8s.io/fstype alone. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without the old parameter fstype'}
  seen: 'failed to provision volume with StorageClass "block": fstype specified in parameters with both "fstype" and "csi.storage.k8s.io/fstype" keys'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'secrets specified in parameters with both "csi" and'
  means: 'the class names the same secret twice, with the old parameters csi...SecretName and the new ones csi.storage.k8s.io/...-secret-name'
  cure: 'Delete the class and make it again with the csi.storage.k8s.io/ parameters alone. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with the csi.storage.k8s.io/ parameters alone'}
  seen: 'failed to get name and namespace template from params: Provisioner secrets specified in parameters with both "csi" and "csi.storage.k8s.io/" keys'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: '"{namespace}" is not a valid namespace name'
  unless: 'resolved to'
  means: 'the class looks for its secret in namespace "{namespace}", which is no possible name of a namespace'
  cure: 'Delete the class and make it again with the namespace of the CephCluster in the parameters csi.storage.k8s.io/...-secret-namespace. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with {ns} in every secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": "rook_ceph" is not a valid namespace name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'created volume capacity {got} less than requested capacity {wanted}'
  weak: true
  means: 'the driver found a volume of this name that is smaller ({got} bytes) than the claim now asks for, mostly of a claim that was deleted and made again'
  cure: 'Delete the waiting claim, if it has no data, and make it again under another name; or ask for the old size and expand the volume afterwards.'
  seen: 'failed to provision volume with StorageClass "block": created volume capacity 1073741824 less than requested capacity 5368709120'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'because CSI driver {driver} only supports offline expansion and volume is currently in-use'
  lasts: true
  means: 'driver {driver} can make a volume larger only while no pod uses it, and a pod does'
  cure: 'Scale the workload that mounts the claim to zero, wait until the claim has its new size, then start the workload again. The data stays.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for the workload that mounts the claim'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when the claim has its new size'}
  seen: 'Unable to expand shop/data because CSI driver disk.example.com only supports offline expansion and volume is currently in-use'
  source: https://github.com/kubernetes-csi/external-resizer/blob/master/pkg/controller/controller.go
- says: 'label selector {selector} for group snapshot not applied to any PVC'
  means: 'the VolumeGroupSnapshot takes claims with the label {selector}, and no claim in its namespace has it'
  cure: 'Label the claims that belong to the group, or correct spec.source.selector; the snapshot is tried again.'
  run:
  - {changes: 'kubectl -n {object_ns} label pvc <claim> <label>=<value>', if: 'for each claim that belongs to the group'}
  seen: 'failed to create group snapshot content with error label selector app=shop for group snapshot not applied to any PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'Volume CSI driver ({driver}) mismatch with VolumeGroupSnapshotClass ({other})'
  means: 'the group has a volume of driver {driver}, but its VolumeGroupSnapshotClass is for driver {other}'
  cure: 'Put only volumes of one driver into a group, and name the VolumeGroupSnapshotClass of that driver.'
  seen: 'Volume CSI driver (rook-ceph.rbd.csi.ceph.com) mismatch with VolumeGroupSnapshotClass (rook-ceph.cephfs.csi.ceph.com) shop/group: pvc-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'deletion of the individual volume snapshot {snapshot} is not allowed as it belongs to group snapshot {group}'
  means: 'snapshot {snapshot} was taken together with others as group {group}, and such snapshots go only together'
  cure: 'Keep it, or delete the VolumeGroupSnapshot once no snapshot of the group is needed any more; that deletes all of them.'
  seen: 'deletion of the individual volume snapshot shop/snap-1 is not allowed as it belongs to group snapshot shop/group. Deleting the group snapshot will trigger the deletion of all the individual volume snapshots that are part of the group.'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'Exactly one of PersistentVolumeClaimName and VolumeSnapshotContentName should be specified'
  means: 'the VolumeSnapshot names both a claim and an existing snapshot as its source, or neither'
  cure: 'Make the VolumeSnapshot again with one of the two: spec.source.persistentVolumeClaimName for a new snapshot, or volumeSnapshotContentName for one that exists.'
  seen: 'syncSnapshot[shop/snap]: validation error, Exactly one of PersistentVolumeClaimName and VolumeSnapshotContentName should be specified'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'snapshot {snapshot} requests an non-existing content {content}'
  means: 'VolumeSnapshot {snapshot} shall stand for the existing VolumeSnapshotContent {content}, which is not there'
  cure: 'Create the VolumeSnapshotContent with the snapshotHandle of the snapshot in Ceph, or correct spec.source.volumeSnapshotContentName.'
  seen: 'snapshot shop/snap requests an non-existing content snapcontent-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'binding between PV {volume} and PVC {claim} is broken'
  means: 'claim {claim} names volume {volume}, but the volume does not name the claim, as after a claim was restored from a backup or made again by hand'
  cure: 'Compare claimRef of the volume with the name and uid of the claim. If no other claim uses the volume, remove uid and resourceVersion from claimRef, so that Kubernetes binds the two again.'
  look: ['PersistentVolume/{volume} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if no other claim uses the volume, with Retain so that its data cannot go'}
  seen: 'binding between PV pvc-1 and PVC data is broken'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'failed to enable mirroring on image "{image}": parent image "{parent}" is not enabled for mirroring'
  means: 'the volume was cloned from {parent}, which is not mirrored, and Ceph mirrors a clone only together with its parent'
  cure: 'Create the VolumeReplication of the source claim first. Or make the volume independent with "rbd flatten", which copies the data of the parent into it and needs that much space.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {image}', if: 'if the source is not to be mirrored, and the pool has room for the copy'}
  seen: 'system is not in a state required for the operation''s execution: failed to enable mirroring on image "replicapool/csi-vol-2": parent image "replicapool/csi-vol-1" is not enabled for mirroring'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/mirror.go
- says: 'failed to enable mirroring on image "{image}": parent is in trash'
  means: 'the volume was cloned from one that is deleted by now, and Ceph mirrors a clone only together with its parent'
  cure: 'Make the volume independent with "rbd flatten", which copies the data of the parent into it and needs that much space. The replication then goes on by itself.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {image}', if: 'if the pool has room for the data of the parent'}
  seen: 'system is not in a state required for the operation''s execution: failed to enable mirroring on image "replicapool/csi-vol-2": parent is in trash'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/mirror.go
- says: '{option} option mismatch with backing snapshot: got {got}, expected {wanted}'
  means: 'the StorageClass shall show a snapshot as a volume, but its {option} is {got} and that of the snapshot {wanted}'
  cure: 'Use a StorageClass with the same clusterID and fsName as the volume from which the snapshot was taken.'
  look: ['StorageClass/{storageclass} parameters.{option}']
  seen: 'rpc error: code = InvalidArgument desc = fsName option mismatch with backing snapshot: got otherfs, expected myfs'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go
- says: 'PVC ({claim}) not owned by correct VolumeReplication/VolumeGroupReplication "{replication}"'
  means: 'claim {claim} belongs to another VolumeReplication already, and only one may steer its mirroring'
  cure: 'See in its annotation replication.storage.openshift.io/volume-replication-name who has it, and delete the VolumeReplication that is not wanted.'
  seen: 'PVC (shop/data) not owned by correct VolumeReplication/VolumeGroupReplication "data-new"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/pvc.go
- says: '"{volume}" PV is not a CSI PVC'
  means: 'the job is for volume {volume}, which no CSI driver made, so there is no driver that could do the work'
  cure: 'Delete the job, and name only claims whose volume comes from a CSI driver.'
  seen: '"local-pv-1" PV is not a CSI PVC'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/encryptionkeyrotationjob_controller.go
- says: 'rejected: ClientProfile ''{profile}'' not found'
  means: 'the ClientProfileReplication names the ClientProfile {profile}, which does not exist in its namespace'
  cure: 'Create the ClientProfile, or correct spec.localClientProfile. Rook makes one for each CephCluster, CephBlockPoolRadosNamespace and CephFilesystemSubVolumeGroup.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch clientprofilereplications.csi.ceph.io <name> --type merge -p ''{"spec":{"localClientProfile":"<profile>"}}''', if: 'if the name is wrong'}
  seen: 'rejected: ClientProfile ''storage-a'' not found'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofilereplication_controller.go
- says: 'rejected: another ClientProfileReplication ''{other}'' is already active for localClientProfile ''{profile}'''
  means: 'ClientProfile {profile} has its partner at the other site by {other} already, and one profile can have only one'
  cure: 'Delete the rejected ClientProfileReplication; or delete {other} first if the new one shall count.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for the rejected one'}
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io {other}', if: 'instead, if the new one shall count'}
  seen: 'rejected: another ClientProfileReplication ''to-east'' is already active for localClientProfile ''storage-a'''
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofilereplication_controller.go
- says: 'mount.nfs: Connection timed out'
  weak: true
  means: 'the node gets no answer from the NFS server: it is down, a firewall stands between, or the node asks by NFS version 3, which needs more ports than 2049'
  cure: 'See whether the NFS pods run and whether the node reaches port 2049 of their service. Set mountOptions: [nfsvers=4.1] in the StorageClass or volume, as CephNFS speaks only version 4.'
  look: ['Pods {ns} app=rook-ceph-nfs', 'PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if nfsvers=4.1 is not set, for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  - {reads: 'nc -zv -w 5 <server> 2049', on: '{node}', if: 'to see whether the node reaches the server'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : mount failed: exit status 32 Output: mount.nfs: Connection timed out'
  source: https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/142
- says: 'mount.nfs: Connection refused'
  weak: true
  means: 'nothing listens at the address of the NFS server: its pod does not run, or the volume names an old address'
  cure: 'Bring the NFS pods up first. Compare the server address in the volume with the service of the CephNFS; an address that was written by hand changes when the service is made again.'
  look: ['Pods {ns} app=rook-ceph-nfs', 'PersistentVolume/{pv} spec.csi.volumeAttributes.server']
  seen: 'Output: mount.nfs: Connection refused'
  source: https://github.com/rook/rook/issues/2623
- says: 'failed, reason given by server: No such file or directory'
  means: 'the NFS server answers, but has no export of this path; with NFS version 4 the name of the export (pseudo path) counts, not the folder behind it'
  cure: 'List the exports and write the pseudo path into share of the volume. If the export was deleted, create it again with the same path in CephFS; the files are still there.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.share']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export ls <cephnfs> --detailed', if: 'with the name of the CephNFS'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create cephfs --cluster-id <cephnfs> --pseudo-path <pseudo path> --fsname <filesystem> --path <path>', if: 'if the export was deleted'}
  seen: 'mount.nfs: mounting rook-ceph-nfs-my-nfs-a:/data failed, reason given by server: No such file or directory'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/811
- says: 'failed to find the secret {secret} in the namespace {where} with error: secrets'
  lasts: true
  means: 'the volume wants the login for Ceph from secret {secret} in namespace {where}, and it is not there'
  cure: 'If {where} is the namespace of the CephCluster, restart rook-ceph-operator, which writes the secrets rook-csi-* again. If the cluster has moved to another namespace, copy the secret from there into {where}, since a volume keeps the names with which it was made. Correct the StorageClass for new volumes.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if {where} is the namespace of the CephCluster'}
  - {changes: 'kubectl -n {where} create secret generic {secret} --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if the cluster has moved, with the values of the secret in {ns}'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: kubernetes.io/csi: failed to find the secret rook-csi-rbd-node in the namespace rook-ceph with error: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_util.go
- says: 'failed to check for STAGE_UNSTAGE_VOLUME capability'
  weak: true
  means: 'the CSI driver on this node does not answer the kubelet: its pod is starting, was stopped, or hangs'
  cure: 'See whether the node plugin of the driver runs on this node, and restart it there if it hangs. The pod is mounted by itself afterwards.'
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-nodeplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-nodeplugin'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin on {node} hangs'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : kubernetes.io/csi: mounter.SetUpAt failed to check for STAGE_UNSTAGE_VOLUME capability: rpc error: code = Unavailable desc = connection closed'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_mounter.go
- says: 'on devicePath /dev/mapper/{...}Could not parse fs info on given filesystem format'
  lasts: true
  means: 'ceph-csi before 3.10 looks for a file system on every encrypted volume, but this raw block volume has partitions, as the disk of a virtual machine has'
  cure: 'Upgrade ceph-csi to 3.10 or later (Rook 1.13 or later brings it). The data is whole; do not format the volume.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'MapVolume.SetUpDevice failed for volume "pvc-1" : need resize check failed on devicePath /dev/mapper/luks-rbd-0001 and staingPath /var/lib/kubelet/x, error: Could not parse fs info on given filesystem format: unknown data, probably partitions. Supported fs types are: xfs, ext3, ext4'
  source: https://github.com/ceph/ceph-csi/issues/3945
- says: 'device-mapper: reload ioctl on {device} {...}failed: Invalid argument'
  lasts: true
  means: 'the volume is encrypted, and the kernel of this node was built without dm-crypt or without its cipher'
  cure: 'Load the module dm_crypt on the node. If the kernel does not have it (CONFIG_DM_CRYPT, CONFIG_CRYPTO_XTS), install one that does, or use nodes of another kind for encrypted volumes.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe dm_crypt', on: '{node}'}
  - {reads: 'grep -E "DM_CRYPT|CRYPTO_XTS" /boot/config-$(uname -r)', on: '{node}'}
  seen: 'device-mapper: reload ioctl on luks-rbd-0001 (253:0) failed: Invalid argument'
  source: https://github.com/starfive-tech/Debian/issues/13
- says: 'fuse: device not found, try ''modprobe fuse'' first'
  lasts: true
  means: 'ceph-fuse mounts the volume, and the node has no /dev/fuse or does not let the pod use it'
  cure: 'Load the kernel module fuse on the node, and keep the CSI node plugin privileged. Better mount with the kernel: leave out mounter: fuse in the StorageClass and load the module ceph.'
  look: ['StorageClass/{storageclass} parameters.mounter']
  run:
  - {changes: 'modprobe fuse', on: '{node}'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'to mount new volumes with the kernel, without mounter in the file'}
  seen: 'fuse: device not found, try ''modprobe fuse'' first'
  source: https://github.com/s3fs-fuse/s3fs-fuse/issues/1314
- says: 'unmarshal failed ({...}), raw buffer response'
  lasts: true
  means: 'config.json, the list of Ceph clusters of the CSI driver, is no valid JSON or has another form than the driver expects'
  cure: 'If Rook manages the driver, restart rook-ceph-operator, which writes the list again. If you wrote the ConfigMap yourself, make it a list of objects with clusterID and monitors, and check it with jq; a comma too many is enough.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook manages the driver'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config', if: 'if you wrote the ConfigMap yourself'}
  seen: 'unmarshal failed (invalid character ''}'' looking for beginning of object key string), raw buffer response: [{"clusterID": "a", }]'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/csiconfig.go
- says: '"Error connecting to CSI driver" err="context deadline exceeded"'
  weak: true
  means: 'the driver container in the same pod opened its socket later than the registrar waited, as on a slow or busy node'
  cure: Wait for the next restart of the container; it mostly finds the socket then. If it does not, repair what keeps the driver container from starting.
  seen: 'E0310 12:03:09.075600 1 main.go:180] "Error connecting to CSI driver" err="context deadline exceeded"'
  source: https://github.com/kubernetes-csi/csi-driver-nfs/issues/1065
- says: 'enableMetadata in body must be of type boolean: "null"'
  means: 'the chart ceph-csi-drivers writes enableMetadata without a value, which the CSI operator refuses'
  cure: 'Set enableMetadata: false for the operator configuration and for each driver in the values of the chart, or use a newer chart. Then install again.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.enableMetadata: Invalid value: "null": spec.enableMetadata in body must be of type boolean: "null"'
  source: https://github.com/ceph/ceph-csi-operator/issues/473
- says: 'ceph-csi/internal/rbd.RunVolumeHealer'
  lasts: true
  means: 'the RBD node plugin ends with an error in ceph-csi before 3.13: a volume that no CSI driver made is attached somewhere, and it does not expect that'
  cure: 'Upgrade ceph-csi to 3.13 or later. Until then detach the volume without CSI source, or move its pod away, and the plugin starts.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.RunVolumeHealer(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/ceph/ceph-csi/issues/4807
- says: 'for driver "{driver}" does not support VolumeGroup'
  means: 'the claims shall be mirrored as a group, which the release of ceph-csi behind driver {driver} cannot do, or it has no container csi-addons with that ability'
  cure: 'Upgrade ceph-csi and CSI-Addons to releases that mirror groups (VolumeGroupReplication), or replicate each claim by its own VolumeReplication.'
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.rbd.csi.ceph.com" does not support VolumeGroup'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/volumegroupreplicationcontent_controller.go
- says: 'unsupported option for KMS provider "{kind}": {key}'
  means: 'the secret with the login for the key store {kind} has a key {key} that ceph-csi does not know, and it takes no other keys there'
  cure: 'Remove {key} from the secret, or correct its name after the example of ceph-csi for this key store. Waiting volumes are tried again.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"data":{"{key}":null}}''', if: 'for the secret of the key store'}
  seen: 'failed to get secrets: unsupported option for KMS provider "azure-kv": PASSWORD'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/kms/azure_vault.go
- says: '"POD_NAMESPACE" is not set in the environment'
  means: 'encrypted volumes look for their keys in the namespace of the CSI driver, and the driver container does not know it'
  cure: 'Add the environment variable POD_NAMESPACE from metadata.namespace to the containers of the driver, as the manifests of ceph-csi and Rook have it.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for manifests of your own'}
  seen: 'failed to get KMS configuration: "POD_NAMESPACE" is not set in the environment'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/kms/kms.go
- says: 'lock is already held by another client and cookie pair for {volume} volume'
  means: 'another node is setting up the encryption of the same CephFS volume at this moment, or ended while it did'
  cure: 'Wait a few minutes; the lock runs out by itself and the mount is tried again.'
  seen: 'failed to lock volume ID 0001-0009-rook-ceph-0000000000000001-ab12: lock is already held by another client and cookie pair for 0001-0009-rook-ceph-0000000000000001-ab12 volume'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/lock/lock.go
- says: '"{first}" parameter is supported only with "{second}"'
  means: 'the VolumeReplicationClass has {first} without {second}, to which it belongs'
  cure: 'Make the VolumeReplicationClass again with {second}, for example 5m, or without {first}.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with {second} or without {first} in the file'}
  seen: '"schedulingStartTime" parameter is supported only with "schedulingInterval"'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/csi-addons/rbd/replication.go
- says: '"{template}" resolved to "{namespace}" which is not a valid namespace name'
  means: 'a class takes the namespace of its secret from the placeholder {template}, and that gives "{namespace}" here, which is no possible name'
  cure: 'Make the class again with a fixed namespace, which for Rook is that of the CephCluster. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with {ns} in place of the placeholder'}
  seen: '"${pvc.namespace}_csi" resolved to "shop_csi" which is not a valid namespace name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'blkid: error: /dev/{device}: Operation not permitted'
  lasts: true
  means: 'the node plugin lost its right to read devices: crun before 1.19 takes it away when the kubelet changes the resources of a running container'
  cure: 'Upgrade crun on all nodes to 1.19.1 or later; the CRI-O packages bring their own copy in /usr/libexec/crio. Until then restart the node plugin on this node. The volume is whole; do not format it.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'until crun is upgraded, unless rbd-nbd is in use'}
  - {reads: '/usr/libexec/crio/crun --version', on: '{node}'}
  seen: 'mount_linux.go:580] Output: "blkid: error: /dev/rbd0: Operation not permitted\n"'
  source: https://github.com/ceph/ceph-csi/issues/5066
- says: 'resources.{container}: Invalid value: "null"'
  lasts: true
  releases: 'rook >=1.20'
  means: 'the chart ceph-csi-drivers writes an empty value for {container}, a sidecar whose resources are not set in the values, and the API server refuses the Driver'
  cure: 'Set every sidecar that you give no resources to {} in the values of the chart: addons, liveness, logRotator and omapGenerator. The drivers that run go on as they are.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.controllerPlugin.resources.addons: Invalid value: "null": must be of type object'
  source: https://github.com/rwlove/home-ops/pull/12299
- says: 'failed to find required volume {...}for volume group snapshot {...}provided secret is empty'
  lasts: true
  means: 'the VolumeGroupSnapshotClass names no secret for group snapshots, which have parameters of their own'
  cure: 'Make the VolumeGroupSnapshotClass again with csi.storage.k8s.io/group-snapshotter-secret-name and -namespace in place of snapshotter-secret-name (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner in the namespace of the CephCluster). Then take the group snapshot again.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with group-snapshotter-secret-name and -namespace in the file'}
  seen: 'Failed to check and update group snapshot content: failed to take group snapshot of the volumes [0001-0009-rook-ceph-1]: "rpc error: code = InvalidArgument desc = failed to find required volume "0001-0009-rook-ceph-1" for volume group snapshot "groupsnapshot-1": failed to get credentials: provided secret is empty"'
  source: https://github.com/rook/rook/issues/16225
- says: 'failed to get namespace device: {...}device path with uuid: {uuid} not found'
  means: 'the node is connected to the NVMe-oF gateway, but the gateway does not show it the disk of this volume'
  cure: 'Look whether the pods of the gateway run and whether the node reaches all of their listeners on port 4420, then delete the pod so that the volume is connected anew. The image in Ceph is whole; do not format anything.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'when the node reaches all listeners'}
  - {reads: 'nvme list-subsys', on: '{node}'}
  seen: 'rpc error: code = Internal desc = failed to get namespace device: All attempts fail: #1: device path with uuid: 76a88538-cea9-4d41-8748-9f1ffb17f150 not found'
  source: https://github.com/ceph/ceph-csi/pull/6505
- says: 'validation-webhook.snapshot.storage.k8s.io" denied the request: expect resource to be'
  lasts: true
  means: 'the validation webhook for snapshots is of release 8, which checks only classes, while its configuration of an older release still sends it the snapshots themselves'
  cure: 'Delete the ValidatingWebhookConfiguration and the Deployment of the snapshot validation webhook: since release 8 of external-snapshotter the definitions (CRDs) check snapshots, and release 8.2 has no such webhook any more. Apply the CRDs of the same release.'
  run:
  - {changes: 'kubectl delete validatingwebhookconfiguration <name>', if: 'for the validation webhook of snapshots'}
  - {disrupts: 'kubectl -n <namespace> delete deployment <name>', if: 'and for its Deployment'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the release of the snapshot-controller'}
  seen: 'admission webhook "validation-webhook.snapshot.storage.k8s.io" denied the request: expect resource to be {snapshot.storage.k8s.io v1 volumesnapshotclasses}, but found {snapshot.storage.k8s.io v1 volumesnapshots}'
  source: https://github.com/kubernetes-csi/external-snapshotter/issues/1136
- says: 'unexpected conversion version from "groupsnapshot.storage.k8s.io/'
  lasts: true
  means: 'snapshot-controller 8.6 writes group snapshots in version v1, which the conversion webhook beside it cannot convert'
  cure: 'Switch the conversion off: webhook.enabled: false in a recent chart snapshot-controller, or spec.conversion.strategy: None in the CRD volumegroupsnapshotcontents. Do so only if no object is stored as v1beta1, whose fields differ. Normal snapshots are not affected.'
  run:
  - {changes: 'kubectl patch crd volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io --type merge -p ''{"spec":{"conversion":{"strategy":"None","webhook":null}}}''', if: 'only if status.storedVersions of this CRD does not list v1beta1'}
  seen: 'Status:Failure, Message: unexpected conversion version from "groupsnapshot.storage.k8s.io/v1" to "groupsnapshot.storage.k8s.io/v1beta2"'
  source: https://github.com/piraeusdatastore/helm-charts/issues/98
- says: 'conversion webhook for groupsnapshot.storage.k8s.io/{version}, Kind={kind} failed'
  lasts: true
  means: 'the CRD of group snapshots names a webhook that converts between versions, and since external-snapshotter 8.6 there is none and none is needed'
  cure: 'First check that no object is stored as v1beta1, whose fields differ. Set spec.conversion.strategy: None in the CRD volumegroupsnapshotcontents and remove spec.conversion.webhook, or apply the CRDs of external-snapshotter 8.6 as they are. Normal snapshots are not touched by this.'
  run:
  - {changes: 'kubectl patch crd volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io --type merge -p ''{"spec":{"conversion":{"strategy":"None","webhook":null}}}''', if: 'only if status.storedVersions of this CRD does not list v1beta1'}
  seen: 'conversion webhook for groupsnapshot.storage.k8s.io/v1, Kind=VolumeGroupSnapshotContent failed: Post "https://snapshot-controller-conversion-webhook.kube-system.svc:443/convert?timeout=30s": service "snapshot-controller-conversion-webhook" not found'
  source: https://github.com/home-operations/miroir/pull/287
- says: '"volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" is invalid: {...}spec.conversion.strategy: Required value'
  lasts: true
  means: 'release 5.1.0 of the chart snapshot-controller writes a broken definition (CRD) of group snapshots'
  cure: 'Upgrade the chart snapshot-controller to a later release, or install the CRDs of external-snapshotter 8.6 yourself and set installCRDs: false.'
  seen: 'CustomResourceDefinition "volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io" is invalid: [spec.conversion.strategy: Required value, spec.conversion.webhookClientConfig: Forbidden: should not be set when strategy is not set to Webhook]'
  source: https://github.com/piraeusdatastore/helm-charts/pull/88
- says: 'data PVC not available (possibly waiting for copy trigger)'
  weak: true
  releases: 'rook >=1.20'
  means: 'VolSync waits for a snapshot of the volume that nobody takes: since Rook 1.20 the chart ceph-csi-drivers starts the RBD driver without its snapshot sidecar'
  cure: 'Set drivers.rbd.snapshotPolicy: volumeSnapshot in the values of the chart ceph-csi-drivers and upgrade it. Delete snapshots volsync-*-src that stay without status; VolSync takes new ones. If the policy is set, look at the events of that VolumeSnapshot.'
  look: ['Driver/{operator_ns}.rbd.csi.ceph.com spec.snapshotPolicy']
  run:
  - {disrupts: 'helm -n {operator_ns} upgrade ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator --version <version> --reuse-values --set drivers.rbd.snapshotPolicy=volumeSnapshot', if: 'if the policy is not set, with the version of the chart that is installed'}
  seen: 'INFO controllers.ReplicationSource data PVC not available (possibly waiting for copy trigger)'
  source: https://github.com/bo0tzz/clusterfuck/pull/409
- says: 'Failed to run kopia backup: Failed to upload the kopia snapshot for si {...}permission denied'
  lasts: true
  means: 'since Velero 1.17 a pod of its own reads the files of the volume, and on OpenShift and similar clusters it may do so only if it is privileged'
  cure: 'Upgrade Velero to 1.17.1 or later and install it with --privileged-fs-backup (an option of the node-agent server). The volume and the older backups are not touched.'
  seen: 'data path backup failed: Failed to run data path service for PVB app-1: Failed to run kopia backup: Failed to upload the kopia snapshot for si default@default:snapshot-pod-volume/kopia/1: permission denied'
  source: https://github.com/velero-io/velero/issues/9294
- says: 'error to wait target PVC consumed, {claim}'
  lasts: true
  means: 'Velero restores data into a claim only when a pod wants to use it, since its StorageClass waits for the first consumer, and no pod does'
  cure: 'Restore the workload together with its claim, or start a pod that mounts it. Since Velero 1.16 ignoreDelayBinding: true under restorePVC in the ConfigMap of the node-agent lets the restore go on without a pod.'
  seen: 'error to expose snapshot: error to wait target PVC consumed, apps/data-db-0: context deadline exceeded'
  source: https://github.com/velero-io/velero/issues/7561
- says: 'no VolumeGroupSnapshotClass found for driver "{driver}"'
  lasts: true
  means: 'Velero shall snapshot several volumes together and finds no VolumeGroupSnapshotClass for {driver} with its label'
  cure: 'Label the class velero.io/csi-volumegroupsnapshot-class=true. Without such a class, take the label velero.io/volume-group off the claims, and Velero snapshots them one by one.'
  run:
  - {changes: 'kubectl label volumegroupsnapshotclass <class> --overwrite velero.io/csi-volumegroupsnapshot-class=true', if: 'for the class of {driver}'}
  - {changes: 'kubectl -n <namespace> label pvc <claim> velero.io/volume-group-', if: 'without such a class, for each claim'}
  seen: 'failed to determine VolumeGroupSnapshotClass for CSI driver "rook-ceph.rbd.csi.ceph.com": no VolumeGroupSnapshotClass found for driver "rook-ceph.rbd.csi.ceph.com" for PVC data'
  source: https://github.com/velero-io/velero/blob/main/site/content/docs/main/volume-group-snapshots.md
- says: '(kind={kind}, name=velero.io/csi-{plugin}, command={command}) because another plugin is already registered'
  lasts: true
  means: 'Velero 1.14 and later has the CSI plugin inside, and the old one is installed beside it'
  cure: 'Remove the old plugin: "velero plugin remove velero-velero-plugin-for-csi", or take the initContainer velero-plugin-for-csi out of the values of the chart. Backups are not touched.'
  run:
  - {changes: 'velero -n {object_ns} plugin remove velero-velero-plugin-for-csi', if: 'without Helm'}
  seen: 'An error occurred: unable to register plugin (kind=BackupItemActionV2, name=velero.io/csi-pvc-backupper, command=/plugins/velero-plugin-for-csi) because another plugin is already registered for this kind and name (command=/velero)'
  source: https://github.com/velero-io/velero/blob/main/site/content/docs/v1.14/upgrade-to-1.14.md
- says: 'unknown flag: --keep-latest-maintenance-jobs'
  lasts: true
  means: 'Velero 1.17 no longer takes the settings of its maintenance jobs as flags, and the chart or manifest is older'
  cure: 'Upgrade the chart velero together with the image. With an own manifest remove --keep-latest-maintenance-jobs and all --maintenance-job-* flags, and write these settings into the ConfigMap that --repo-maintenance-job-configmap names.'
  run:
  - {disrupts: 'kubectl -n {object_ns} edit deployment velero', if: 'with a manifest of your own, to take the flags out'}
  seen: 'An error occurred: unknown flag: --keep-latest-maintenance-jobs'
  source: https://github.com/velero-io/velero/blob/main/changelogs/CHANGELOG-1.17.md
- says: 'unknown flag: --maintenance-job-{setting}'
  lasts: true
  means: 'Velero 1.17 no longer takes the settings of its maintenance jobs as flags, and the chart or manifest is older'
  cure: 'Upgrade the chart velero together with the image. With an own manifest remove --keep-latest-maintenance-jobs and all --maintenance-job-* flags, and write these settings into the ConfigMap that --repo-maintenance-job-configmap names.'
  run:
  - {disrupts: 'kubectl -n {object_ns} edit deployment velero', if: 'with a manifest of your own, to take the flags out'}
  seen: 'An error occurred: unknown flag: --maintenance-job-cpu-request'
  source: https://github.com/velero-io/velero/blob/main/changelogs/CHANGELOG-1.17.md
- says: 'error to delete volume snapshot content: {...}volumesnapshotcontents.snapshot.storage.k8s.io "{content}" not found'
  means: 'Velero 1.12 deletes the snapshot before it has read its content {content}, as the snapshot controller may work on them in another order'
  cure: 'Upgrade Velero to 1.13 or later, and run the backup again. The volume itself is not touched.'
  seen: 'error to expose snapshot: error to delete volume snapshot content: error to delete volume snapshot content: volumesnapshotcontents.snapshot.storage.k8s.io "snapcontent-1" not found'
  source: https://github.com/velero-io/velero/issues/7068
- says: 'DownloadRequest.velero.io "{request}" is invalid: spec.target.kind: Unsupported value: "{kind}"'
  lasts: true
  means: 'the definitions (CRDs) of Velero are older than its server and do not know {kind}'
  cure: 'Apply the CRDs of the release that runs: "velero install --crds-only --dry-run -o yaml | kubectl apply -f -" with the client of that release. Then look at the backup again; it is not touched.'
  run:
  - {changes: 'velero install --crds-only --dry-run -o yaml | kubectl apply -f -', if: 'with the client of the release that runs'}
  seen: 'error getting errors: DownloadRequest.velero.io "daily-1" is invalid: spec.target.kind: Unsupported value: "BackupResults": supported values: "BackupLog", "BackupContents"'
  source: https://github.com/velero-io/velero/issues/6624
- says: 'ERROR: failure checking existence of repository'
  weak: true
  means: 'restic got no answer from the place of its backups within the time that VolSync gives it; VolSync 0.12 and 0.13.0 wait only ten seconds'
  cure: 'Upgrade VolSync to 0.13.1 or later, which waits a minute. If it goes on, try the address in RESTIC_REPOSITORY from a pod of that namespace. The backups that exist are whole: do not make a new repository.'
  seen: 'ERROR: failure checking existence of repository'
  source: https://github.com/backube/volsync/blob/main/CHANGELOG.md
- says: 'Failed to establish connection with sidecar {...}tls: first record does not look like a TLS handshake'
  lasts: true
  means: 'the CSI-Addons controller speaks TLS since release 0.12, and the csi-addons container of the CSI pods is older or runs without it'
  cure: 'Take the same release for both: set the csi-addons image of Rook (ROOK_CSIADDONS_IMAGE, since Rook 1.20 the image set) to that of the controller. Or start the controller with --enable-auth=false.'
  look:
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE'
  - 'ConfigMap/rook-csi-operator-image-set-configmap data.addons'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSIADDONS_IMAGE":"quay.io/csiaddons/k8s-sidecar:<release>"}}''', if: 'up to Rook 1.19, with the release of the controller'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-csi-operator-image-set-configmap --type merge -p ''{"data":{"addons":"quay.io/csiaddons/k8s-sidecar:<release>"}}''', if: 'from Rook 1.20'}
  seen: 'ERROR Failed to establish connection with sidecar {"error": "rpc error: code = Unavailable desc = connection error: desc = transport: authentication handshake failed: tls: first record does not look like a TLS handshake"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/750
- says: 'can''t be owned by both VolumeReplication and VolumeGroupReplication'
  lasts: true
  means: 'the claim is mirrored alone and as part of a group, and only one of the two may manage it'
  cure: 'Take the label of the group off the claim, if it shall be mirrored alone. If the group shall mirror it, delete the VolumeReplication of the claim: that ends its mirroring, and the copy on the other cluster is made anew.'
  seen: 'PVC (apps/data) can''t be owned by both VolumeReplication and VolumeGroupReplication'
  source: https://github.com/csi-addons/kubernetes-csi-addons/tree/main/internal/controller/replication.storage
- says: 'flag provided but not defined: -feature-gate'
  unless: '-feature-gates'
  lasts: true
  releases: 'rook >=1.16.0, rook <1.16.1'
  means: 'Rook 1.16.0 gives csi-snapshotter a flag with a slip of the pen, so the CSI controller pods do not start'
  cure: 'Upgrade Rook to 1.16.1 or later. Until then set CSI_ENABLE_VOLUME_GROUP_SNAPSHOT: "false" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_VOLUME_GROUP_SNAPSHOT":"false"}}'''}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  seen: 'flag provided but not defined: -feature-gate'
  source: https://github.com/rook/rook/issues/15221
- says: 'flag provided but not defined: -enable-volume-group-snapshots'
  in: [snapshot-controller]
  lasts: true
  means: 'snapshot-controller 8.2 and later no longer knows this flag'
  cure: 'Write --feature-gates=CSIVolumeGroupSnapshot=true in place of --enable-volume-group-snapshots in its Deployment or in the values of its chart, or leave it out.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'without Helm'}
  seen: 'flag provided but not defined: -enable-volume-group-snapshots'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/CHANGELOG/CHANGELOG-8.2.md
- says: 'failed to get stat for {path}.net.ns'
  lasts: true
  means: 'the configuration of the CSI driver still sends it into the network of a holder pod, which Rook no longer starts'
  cure: 'Restart rook-ceph-operator, which writes the configuration anew. If netNamespaceFilePath is still in it, take it out of the ConfigMap by hand. Without holder pods the nodes themselves must reach the Ceph daemons, so with Multus give each node a way into the public network.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-config', if: 'if netNamespaceFilePath stays in it'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config', if: 'the same with the CSI operator'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = rbd: map failed with error failed to get stat for /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/rook-ceph.net.ns stat /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/rook-ceph.net.ns: no such file or directory'
  source: https://github.com/ceph/ceph-csi/issues/3113
- says: 'YAML parse error on ceph-csi-drivers/templates/'
  lasts: true
  releases: 'rook >=1.20'
  means: 'the first releases of the chart ceph-csi-drivers write some values with a wrong indentation: resources under operatorConfig.driverSpecDefaults, and topology'
  cure: 'Upgrade the chart ceph-csi-drivers to its newest release. Until then set the resources under drivers.rbd and drivers.cephfs in place of operatorConfig. The drivers that run go on as they are.'
  seen: 'Error: YAML parse error on ceph-csi-drivers/templates/operatorConfig.yaml: error converting YAML to JSON: yaml: line 40: did not find expected key'
  source: https://github.com/ceph/ceph-csi-operator/issues/497
- says: 'mount args: [-t ceph'
  unless: 'ms_mode='
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_KERNEL_MOUNT_OPTIONS has ms_mode']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.1'
  means: 'Rook 1.18.0 ignores the mount options {value} in CSI_CEPHFS_KERNEL_MOUNT_OPTIONS, without which the kernel does not speak the protocol of the monitors'
  cure: 'Upgrade Rook to 1.18.1 or later. Until then write the options into spec.csi.cephfs.kernelMountOptions of the CephCluster or into mountOptions of the StorageClass.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"{value}"}}}}''', if: 'until then, if no other options are set there'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'or in mountOptions, for new volumes'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/16369
- says: 'mount args: [-t ceph'
  unless: 'ms_mode='
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.1'
  means: 'Rook 1.18.0 writes the ClientProfile of the CSI driver once and never changes it, so later mount options ({value}) do not reach the nodes'
  cure: 'Upgrade Rook to 1.18.1 or later. Until then write the options into mountOptions of the StorageClass, or into the ClientProfile by hand.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} edit clientprofiles.csi.ceph.io <name>', if: 'until then, for spec.cephFs.kernelMountOptions'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'or in mountOptions, for new volumes'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/pull/16399
- says: 'mount error 22'
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ,']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.9'
  means: 'Rook before 1.18.9 takes several mount options ({value}) for one and cuts off the last letter, so the kernel refuses them'
  cure: 'Upgrade Rook to 1.18.9 or later. Until then leave a single option in spec.csi.cephfs.kernelMountOptions of the CephCluster and write the others into mountOptions of the StorageClass.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"<option>"}}}}''', if: 'until then, with ms_mode if it is among them'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for the others, in mountOptions'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /globalmount -o name=csi-cephfs-node,ms_mode=prefer-crc,recover_sessio,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/commit/0901eeb65
- says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['CephCluster spec.network.provider = multus']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.2'
  means: 'Rook 1.18.0 and 1.18.1 start the CSI controller pods without the Multus network in which the monitors are'
  cure: 'Upgrade Rook to 1.18.2 or later. Until then set ROOK_USE_CSI_OPERATOR: "false" in the ConfigMap rook-ceph-operator-config, which brings back the older CSI pods. Waiting claims go on by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/issues/16427
- says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_HOST_NETWORK = true', 'CephCluster spec.external.enable = true']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.19.1'
  means: 'Rook before 1.19.1 puts only the CSI node plugins on the host network, and the controller pods stay in the pod network, from which the monitors are out of reach'
  cure: 'Upgrade Rook to 1.19.1 or later. With 1.18.2 or later ROOK_ENFORCE_HOST_NETWORK: "true" in the ConfigMap rook-ceph-operator-config helps too. Waiting claims go on by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.10', if: 'on Rook 1.19, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_ENFORCE_HOST_NETWORK":"true"}}''', if: 'from Rook 1.18.2, if all pods of Rook may run on the host network'}
  seen: 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/issues/16960
- says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.2'
  means: 'Rook 1.18.0 and 1.18.1 do not put the CSI controller pods on the host network, though ROOK_ENFORCE_HOST_NETWORK asks for it'
  cure: 'Upgrade Rook to 1.18.2 or later. Waiting claims go on by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/8a8e1edde
- says: 'Module rbd not found in directory'
  if: ['Node status.nodeInfo.osImage has NixOS', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: 'Rook 1.18.0 to 1.18.2 ignores CSI_RBD_PLUGIN_VOLUME, by which the plugin finds the kernel modules of NixOS'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set ROOK_USE_CSI_OPERATOR: "false" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.12.40'
  source: https://github.com/rook/rook/issues/16370
- says: 'Module ceph not found in directory'
  if: ['Node status.nodeInfo.osImage has NixOS', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.3'
  means: 'Rook 1.18.0 to 1.18.2 ignores CSI_CEPHFS_PLUGIN_VOLUME, by which the plugin finds the kernel modules of NixOS'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set ROOK_USE_CSI_OPERATOR: "false" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  seen: 'modprobe: FATAL: Module ceph not found in directory /lib/modules/6.12.40'
  source: https://github.com/rook/rook/issues/16370
- says: 'OOMKilled'
  in: [rook-ceph.]
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE']
  lasts: true
  releases: 'rook >=1.18.0, rook <1.18.8'
  means: 'Rook before 1.18.8 gives the CSI controller pods the limits that were meant for the node plugins, and the other way round'
  cure: 'Upgrade Rook to 1.18.8 or later. Until then raise the memory limits in both CSI_*_PLUGIN_RESOURCE and CSI_*_PROVISIONER_RESOURCE of the ConfigMap rook-ceph-operator-config. Mounted volumes stay mounted.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'until then, for the keys that end in _RESOURCE'}
  seen: 'OOMKilled'
  source: https://github.com/rook/rook/commit/23840defd
- says: ':9070: bind: address already in use'
  in: [csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner]
  lasts: true
  releases: 'rook >=1.15.2, rook <1.16.5'
  means: 'the controller pods of the RBD and the CephFS driver are on the host network, and both want port 9070 for CSI-Addons'
  cure: 'Switch CSI-Addons off if nothing needs it (CSI_ENABLE_CSIADDONS: "false"), or keep the two pods on different nodes. Rook 1.16.5 and later can give them different ports: CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'if nothing needs CSI-Addons'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_RBD_PROVISIONER_PORT":"9071","CSIADDONS_CEPHFS_PROVISIONER_PORT":"9072"}}''', if: 'from Rook 1.16.5'}
  seen: 'failed to listen on 0.0.0.0:9070: listen tcp 0.0.0.0:9070: bind: address already in use'
  source: https://github.com/rook/rook/commit/f9e6b1d76
- says: 'not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_USE_CSI_OPERATOR = true']
  lasts: true
  releases: 'rook >=1.16.0, rook <1.16.2'
  means: 'with ROOK_USE_CSI_OPERATOR Rook 1.16.0 and 1.16.1 name the drivers after another namespace than the volumes do, if operator and cluster have namespaces of their own'
  cure: 'Upgrade Rook to 1.16.2 or later, which names them after the namespace of the operator again. Do not rename the driver in volumes that exist.'
  look: ['PersistentVolume/{pv} spec.csi.driver']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/commit/6c1bb750e
- says: 'fatal error: concurrent map writes'
  in: [csi-resizer]
  means: 'csi-resizer before 2.1.0 ends itself when several volumes cannot be enlarged at the same time'
  cure: It starts again by itself. Repair what keeps the claims from growing. Rook 1.20 brings csi-resizer 2.1.0, which no longer ends.
  seen: 'fatal error: concurrent map writes'
  source: https://github.com/kubernetes-csi/external-resizer/blob/master/CHANGELOG/CHANGELOG-2.1.md
- says: 'failed to get target node: nodes "{node_name}" not found'
  lasts: true
  means: 'the claim was to get its volume for node {node_name}, which has been deleted since, and csi-provisioner before 6.1 tries that for ever'
  cure: 'Take the annotation volume.kubernetes.io/selected-node off the claim; the scheduler then chooses another node. Rook 1.20 brings a csi-provisioner that does so by itself.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} volume.kubernetes.io/selected-node-'}
  seen: 'error syncing claim "2d1dae67": failed to get target node: nodes "node-c" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/CHANGELOG/CHANGELOG-6.1.md
- says: 'found unknown parameter key "{key}" with reserved prefix'
  lasts: true
  means: 'a class of CSI-Addons has the parameter {key}, which the release that runs does not know'
  cure: 'Correct {key} by the documentation of that release; mostly it is mistyped or belongs to a newer one. Parameters that go to the driver itself stand without this prefix.'
  seen: 'found unknown parameter key "replication.storage.openshift.io/secret-name" with reserved prefix replication.storage.openshift.io/'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/parameters.go
- says: 'invalid state: multiple Ready ClientProfileReplication CRs'
  lasts: true
  means: 'two ClientProfileReplications apply to the same ClientProfile, and the operator cannot tell which remote cluster is meant'
  cure: 'Delete the one that names the wrong remote ClientProfile. Mirrored images and volumes are not touched.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for the one that names the wrong remote ClientProfile'}
  seen: 'ERROR invalid state: multiple Ready ClientProfileReplication CRs {"error": "multiple Ready ClientProfileReplication CRs found: [a b]"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go
- says: 'found multiple CSI drivers: {first} and {second}'
  lasts: true
  means: 'Velero shall snapshot volumes of {first} and {second} together, and a group can hold only volumes of one driver'
  cure: 'Give the claims of each driver another value of the label velero.io/volume-group, or take the label off.'
  run:
  - {changes: 'kubectl -n <namespace> label pvc <claim> --overwrite velero.io/volume-group=<other group>', if: 'for each claim of one of the two drivers'}
  seen: 'failed to determine CSI driver for PVCs in VolumeGroupSnapshot group "app": found multiple CSI drivers: rook-ceph.rbd.csi.ceph.com and rook-ceph.cephfs.csi.ceph.com'
  source: https://github.com/velero-io/velero/blob/main/pkg/backup/actions/csi/pvc_action.go
- says: 'multiple VolumeGroupSnapshotClasses found for driver "{driver}"'
  lasts: true
  means: 'several VolumeGroupSnapshotClasses of {driver} have the label of Velero, and it does not know which to take'
  cure: 'Leave the label velero.io/csi-volumegroupsnapshot-class on one class only.'
  run:
  - {changes: 'kubectl label volumegroupsnapshotclass <class> velero.io/csi-volumegroupsnapshot-class-', if: 'for all of them but one'}
  seen: 'failed to determine VolumeGroupSnapshotClass for CSI driver "rook-ceph.rbd.csi.ceph.com": multiple VolumeGroupSnapshotClasses found for driver "rook-ceph.rbd.csi.ceph.com" with label velero.io/csi-volumegroupsnapshot-class=true'
  source: https://github.com/velero-io/velero/blob/main/pkg/backup/actions/csi/pvc_action.go
- says: 'is still mounted by other references ['
  lasts: true
  means: 'the volume is mounted a second time on this node, so the kubelet does not let it go: by another PersistentVolume for the same folder, or because the directory of the kubelet is also reached by a second path (bind mount)'
  cure: 'Look at the paths in the message. Another PersistentVolume: end its pods on this node too, and let new pods share one claim. A second path to the kubelet: drain the node, mount that disk at /var/lib/kubelet itself instead of a bind mount, and reboot.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'for another PersistentVolume, its pods on {node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'for a second path to the kubelet, before the mount is changed'}
  seen: 'GetDeviceMountRefs check failed for volume "site" (UniqueName: "kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com^site") on node "worker1" : the device mount path "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/site/globalmount" is still mounted by other references [/var/lib/kubelet/plugins/kubernetes.io/csi/pv/other/globalmount]'
  source: https://github.com/kubernetes/kubernetes/issues/105323
- says: 'image not found: RBD image not found'
  lasts: true
  means: 'the RBD image of this volume is no longer in its pool: it was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: 'Do not delete the claim. Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it lies in the trash, "rbd rename" gives it its name again. If it is gone, restore a backup into a new claim.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<image>', if: 'if it was renamed'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = fail to check rbd image status: (image not found: RBD image not found)'
  source: https://github.com/rook/rook/issues/9986
- says: 'volumesnapshotclass.snapshot.storage.k8s.io "{snapclass}" not found'
  lasts: true
  means: 'the snapshot asks for VolumeSnapshotClass {snapclass}, which does not exist'
  cure: 'Create VolumeSnapshotClass {snapclass} for the driver of the volume (Rook has examples in deploy/examples/csi), or name an existing one in spec.volumeSnapshotClassName of a new VolumeSnapshot.'
  seen: 'Failed to get snapshot class with error failed to retrieve snapshot class csi-rbd from the informer: "volumesnapshotclass.snapshot.storage.k8s.io \"csi-rbd\" not found"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'the discard operation is not supported'
  lasts: true
  means: 'the disk under this volume takes no discards, so its free space cannot be given back to Ceph: above all, ceph-csi opens encrypted RBD volumes without them'
  cure: 'Nothing is broken: the volume only keeps the space that it has ever used. Take the ReclaimSpaceJob away for encrypted volumes. To get the space back, copy the data into a new claim.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if the claim has a schedule'}
  - {changes: 'kubectl -n {claim_ns} delete reclaimspacejobs.csiaddons.openshift.io <name>', if: 'for a job that was made by hand'}
  seen: 'fstrim: /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/1/globalmount: the discard operation is not supported'
  source: https://github.com/ceph/ceph-csi/issues/3563
- says: 'Could not open ''/dev/{disk}'': Permission denied'
  lasts: true
  means: 'the virtual machine runs without root, and the container runtime of this node gives raw block volumes to root only'
  cure: 'Set device_ownership_from_security_context to true in the configuration of containerd (section of the CRI plugin) or CRI-O on all nodes, restart the runtime and start the virtual machine again.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'for containerd, when the setting is written'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'for CRI-O, when the setting is written'}
  seen: 'qemu-kvm: -blockdev {"driver":"host_device","filename":"/dev/rootdisk","node-name":"libvirt-2-storage"}: Could not open ''/dev/rootdisk'': Permission denied'
  source: https://github.com/kubevirt/kubevirt/issues/11002
- says: 'Failed to get "write" lock{...}Is another process using the image'
  means: 'another virtual machine or pod has the same disk open, and QEMU lets only one write to it'
  cure: 'Find who else uses the claim (Used By in "kubectl describe pvc") and stop it. If the other one ran on a node that died, make certain that the node is off before you start the machine again. Never name one claim in two machines, except for a read-only disk or with shareable: true.'
  run:
  - {disrupts: 'virtctl -n {object_ns} stop <machine>', if: 'if the other user is a virtual machine that may stop'}
  seen: 'server error. command SyncVMI failed: internal error: qemu-kvm: Failed to get "write" lock Is another process using the image [/var/run/kubevirt-private/vmi-disks/data/disk.img]?'
  source: https://github.com/kubevirt/kubevirt/issues/10785
- says: 'Filesystem has duplicate UUID'
  lasts: true
  means: 'a copy or a restored snapshot of an XFS volume is to be mounted on the node where the original is mounted, and XFS refuses two file systems with one UUID'
  cure: 'Let the two pods run on different nodes, or add nouuid to mountOptions of the StorageClass (for a volume that exists: of its PersistentVolume). ceph-csi does so by itself for RBD volumes. The data is whole.'
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'to add nouuid for this volume'}
  - {changes: 'kubectl edit storageclass {storageclass}', if: 'and for new volumes'}
  seen: 'XFS (rbd1): Filesystem has duplicate UUID 11111111-2222-3333-4444-555555555555 - can''t mount'
  source: https://github.com/container-storage-interface/spec/issues/482
- says: 'No handler found for ''fs subvolume metadata'
  lasts: true
  means: 'ceph-csi writes the names of claim and namespace to each CephFS volume, and this Ceph cluster is too old for that'
  cure: 'Set CSI_ENABLE_METADATA to false in the ConfigMap rook-ceph-operator-config (chart ceph-csi-cephfs: provisioner.setmetadata), or upgrade the Ceph cluster.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_METADATA":"false"}}''', if: 'up to Rook 1.19'}
  seen: 'API call not implemented server-side: No handler found for ''fs subvolume metadata set'''
  source: https://github.com/ceph/ceph-csi/issues/3347
- says: 'parent chain is too long ('
  lasts: true
  means: 'this image is a clone of a clone and so on, more than 16 deep, which the kernel cannot map'
  cure: 'Make the image independent of its parents with "rbd flatten <pool>/<image>" in the toolbox; this copies data and may take long. The pod then mounts it by itself. The data is whole.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd flatten {pool}/<image>', if: 'if the pool has room for the copy'}
  seen: 'rbd: parent chain is too long (17)'
  source: https://github.com/ceph/ceph-csi/issues/4013
- says: 'failed to run mkfs.{fs} ({...}unknown option'
  lasts: true
  means: 'mkfsOptions of the StorageClass has an option that mkfs.{fs} does not know, so the new volume cannot be formatted'
  cure: 'Recreate the StorageClass with mkfsOptions that fit the file system in csi.storage.k8s.io/fstype, or without them, and make the claim again; it is still empty.'
  look: ['StorageClass/{storageclass} parameters.mkfsOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with mkfsOptions corrected, or without them'}
  seen: 'failed to run mkfs.xfs ([-m 0 -K /dev/rbd3]) error: exit status 1, output: unknown option -m 0'
  source: https://github.com/ceph/ceph-csi/pull/3692
- says: 'mount error 3 = No such process'
  lasts: true
  means: 'the monitors are given by name, and the kernel of this node, which mounts the volume, cannot resolve names of Kubernetes services'
  cure: 'Name the monitors by their addresses in the configuration of the CSI driver (spec.monitors of the CephConnection, or ConfigMap ceph-csi-config) or in the volume.'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {operator_ns} edit cephconnections.csi.ceph.io <name>', if: 'for a CephConnection of your own'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config', if: 'for ceph-csi without its operator'}
  seen: 'mount error 3 = No such process'
  source: https://github.com/coreos/coreos-kubernetes/issues/838
- says: 'rbd: map failed: (3) No such process'
  lasts: true
  means: 'the monitors are given by name, and the kernel of this node, which maps the image, cannot resolve names of Kubernetes services'
  cure: 'Name the monitors by their addresses in the configuration of the CSI driver (spec.monitors of the CephConnection, or ConfigMap ceph-csi-config).'
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'kubectl -n {operator_ns} edit cephconnections.csi.ceph.io <name>', if: 'for a CephConnection of your own'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-config', if: 'for ceph-csi without its operator'}
  seen: 'rbd: sysfs write failed rbd: map failed: (3) No such process'
  source: https://github.com/torvalds/linux/blob/master/net/ceph/messenger.c
- says: 'ceph mount failed with (1) Operation not permitted'
  lasts: true
  means: 'Ceph does not let the user of the volume mount this path or file system: its rights name another one'
  cure: 'Give the user the rights for this file system and path with "ceph fs authorize <filesystem> client.<user> <path> rw", or mount the path that "ceph auth get" allows. Rook''s own user client.csi-cephfs-node may mount all.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<user>', if: 'for the rights of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {filesystem} client.<user> <path> rw', if: 'if it shall have this path'}
  seen: 'ceph-fuse[5668]: ceph mount failed with (1) Operation not permitted'
  source: https://docs.ceph.com/en/latest/cephfs/client-auth/
- says: 'ceph mount failed with (2) No such file or directory'
  lasts: true
  means: 'the folder that the volume names does not exist in this CephFS filesystem'
  cure: 'Compare rootPath of the PersistentVolume with what "ceph fs subvolume getpath" tells or with the folders of the file system, and correct it in a new PersistentVolume; or create the folder, if the volume is new.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name <group>', if: 'for the real path'}
  seen: 'ceph-fuse[12595]: ceph mount failed with (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_fuse.cc
- says: 'ceph mount failed with (110) Connection timed out'
  means: 'ceph-fuse got no answer from the monitors or from the MDS of the file system'
  cure: 'See in "ceph status" whether an MDS is active; if so, open ports 3300, 6789 and 6800-7568 from this node to the storage nodes.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload', on: 'each host of Ceph, if it is on the host network', if: 'if an MDS is active and firewalld closes the ports'}
  seen: 'ceph-fuse[1234]: ceph mount failed with (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/main/src/ceph_fuse.cc
- says: 'Still connecting to unix:///csi/'
  weak: true
  means: 'the driver container in the same pod has not opened its socket: it crashes, still loads kernel modules, or SELinux keeps the other containers away from it'
  cure: Bring the driver container (csi-rbdplugin or csi-cephfsplugin) in this pod to run first. If it runs well on a node with SELinux, the side containers must be privileged, as Rook has them.
  seen: 'W0101 12:00:00.000000       1 connection.go:232] Still connecting to unix:///csi/csi.sock'
  source: https://github.com/rook/rook/pull/4650
- says: 'expects a pre-provisioned VolumeSnapshotContent {content} but gets a dynamically provisioned one'
  lasts: true
  means: 'the VolumeSnapshot names VolumeSnapshotContent {content} as an existing snapshot, and that content was made for another VolumeSnapshot from a claim'
  cure: 'To take over the snapshot, make a new VolumeSnapshotContent with the same snapshotHandle in spec.source.snapshotHandle and deletionPolicy: Retain, and name it in the VolumeSnapshot.'
  run:
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml', if: 'as a pattern for the new one'}
  seen: 'snapshot default/restore expects a pre-provisioned VolumeSnapshotContent snapcontent-1 but gets a dynamically provisioned one'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'is bound, but VolumeSnapshotContent {content} is not bound to the VolumeSnapshot correctly'
  lasts: true
  means: 'VolumeSnapshotContent {content} names another VolumeSnapshot than the one that uses it, mostly after the snapshot was deleted and made again or restored from a backup'
  cure: 'Write name and namespace of the VolumeSnapshot into spec.volumeSnapshotRef of a new VolumeSnapshotContent with the same snapshotHandle, without uid, and let the snapshot use that one. Set deletionPolicy: Retain before you delete the old one.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}'''}
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml'}
  seen: 'snapshot default/data is bound, but VolumeSnapshotContent snapcontent-1 is not bound to the VolumeSnapshot correctly, could not bind'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/common-controller/snapshot_controller.go
- says: 'Target PVC {claim} has already been bound, abort'
  lasts: true
  means: 'Velero restores data only into a claim that has no volume yet, and something else gave {claim} one'
  cure: 'See whether the volume that {claim} has now is needed. If not, delete the claim and restore it again; restore into another namespace (--namespace-mappings) if it is.'
  run:
  - {changes: 'velero restore create --from-backup <backup> --include-namespaces <namespace> --namespace-mappings <namespace>:<new namespace>', if: 'to restore beside the present data'}
  seen: 'Target PVC default/data has already been bound, abort'
  source: https://github.com/velero-io/velero/blob/main/pkg/exposer/generic_restore.go
- says: 'Failed to wait for VolumeSnapshot {snapshot} to become ReadyToUse within timeout'
  lasts: true
  means: 'the CSI driver did not finish the snapshot {snapshot} in the time that Velero gives it'
  cure: 'Look at the events of the VolumeSnapshot and its VolumeSnapshotContent, and at the log of csi-snapshotter; if they show no error, the snapshot only takes long: raise spec.csiSnapshotTimeout of the Backup (--csi-snapshot-timeout).'
  run:
  - {changes: 'kubectl -n <namespace> patch schedules.velero.io <name> --type merge -p ''{"spec":{"template":{"csiSnapshotTimeout":"30m"}}}''', if: 'if the snapshot only takes long'}
  seen: 'Failed to wait for VolumeSnapshot default/velero-data-1 to become ReadyToUse within timeout 10m0s: context deadline exceeded'
  source: https://github.com/velero-io/velero/blob/main/pkg/backup/actions/csi/pvc_action.go
- says: 'during the server starting, mark it as'
  lasts: true
  means: 'the pod of Velero was started again while this backup or restore ran, mostly since it hit its memory limit, and Velero does not continue one'
  cure: 'Raise the memory limit of the Deployment velero if its last state is OOMKilled, then start the backup or restore again.'
  look: ['Deployment/velero/velero spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n <namespace of velero> set resources deployment velero -c velero --limits=memory=<size>', if: 'if its last state is OOMKilled'}
  seen: 'found a backup with status "InProgress" during the server starting, mark it as "Failed"'
  source: https://github.com/velero-io/velero/blob/main/pkg/cmd/server/server.go
- says: 'unexpected directory structure for host-pods volume'
  lasts: true
  means: 'the node-agent of Velero looks for the files of pods below /var/lib/kubelet/pods, and the kubelet of this cluster keeps them elsewhere'
  cure: 'Set hostPath of the volume host-pods of the DaemonSet node-agent (chart: nodeAgent.podVolumePath) to the real folder: MicroK8s /var/snap/microk8s/common/var/lib/kubelet/pods, k0s /var/lib/k0s/kubelet/pods, RancherOS /opt/rke/var/lib/kubelet/pods.'
  run:
  - {disrupts: 'kubectl -n {object_ns} patch daemonset node-agent -p ''{"spec":{"template":{"spec":{"volumes":[{"name":"host-pods","hostPath":{"path":"<folder>"}}]}}}}''', if: 'without Helm, with the folder pods of the kubelet'}
  seen: 'An error occurred: unexpected directory structure for host-pods volume, ensure that the host-pods volume corresponds to the pods subdirectory of the kubelet root directory'
  source: https://github.com/velero-io/velero/issues/7286
- says: 'expected one matching path: {path}, got 0'
  lasts: true
  means: 'the node-agent of Velero does not see the volume of the pod below {path}: its folder host-pods is not that of the kubelet, or it may not read it'
  cure: 'Compare hostPath of the volume host-pods of the DaemonSet node-agent with the directory of the kubelet. On OpenShift and with SELinux run node-agent privileged. Only running pods can be backed up this way.'
  look: ['DaemonSet/velero/node-agent spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n <namespace of velero> edit daemonset node-agent', if: 'without Helm, if host-pods is wrong or it must be privileged'}
  seen: 'error exposing host path for pod volume: expected one matching path: /host_pods/1/volumes/*/pvc-1, got 0'
  source: https://github.com/velero-io/velero/blob/main/site/content/docs/main/file-system-backup.md
- says: 'resolveSymlink: lstat /var/lib/kubelet: no such file or directory'
  lasts: true
  means: 'Velero copies a raw block volume, and its node-agent does not see /var/lib/kubelet of the node, which it needs for that'
  cure: 'Mount the hostPath /var/lib/kubelet/plugins into the DaemonSet node-agent under the same path, and run it privileged (velero install --privileged-node-agent); with the chart add it to nodeAgent.extraVolumes and extraVolumeMounts.'
  run:
  - {disrupts: 'kubectl -n <namespace of velero> edit daemonset node-agent', if: 'without Helm'}
  seen: 'data path backup failed: Failed to run kopia backup: unable to get local block device entry: resolveSymlink: lstat /var/lib/kubelet: no such file or directory'
  source: https://github.com/velero-io/velero/issues/7947
- says: 'persistentvolumeclaims "{claim}" already exists. Warning: the in-cluster version is different than the backed-up version'
  lasts: true
  means: 'Velero does not touch claims that exist, so {claim} keeps its present data and nothing was restored into it'
  cure: 'To get the old data beside the present, restore into another namespace with --namespace-mappings. To replace it, stop the pods, make certain that the present data is not needed, delete the claim and restore again.'
  run:
  - {changes: 'velero restore create --from-backup <backup> --include-namespaces <namespace> --namespace-mappings <namespace>:<new namespace>', if: 'to restore beside the present data'}
  seen: 'could not restore, persistentvolumeclaims "data" already exists. Warning: the in-cluster version is different than the backed-up version'
  source: https://github.com/velero-io/velero/blob/main/pkg/restore/restore.go
- says: 'Volume snapshots are not configured for this StorageClass [{snapclass}] [{disk}]'
  lasts: true
  means: 'disk {disk} of the virtual machine cannot be part of its snapshot, as there is no VolumeSnapshotClass for the driver of StorageClass {snapclass}'
  cure: 'Create a VolumeSnapshotClass with the same driver as the provisioner of {snapclass} (Rook has examples in deploy/examples/csi), then take the snapshot of the machine again.'
  look: ['StorageClass/{snapclass} provisioner']
  seen: 'No VolumeSnapshotClass: Volume snapshots are not configured for this StorageClass [ceph-block] [rootdisk]'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/storage/snapshot/snapshot.go
- says: 'Restore target VMI must be powered off before restore operation'
  lasts: true
  means: 'a virtual machine can be put back to a snapshot only while it is off'
  cure: 'Stop the machine (virtctl stop) and create the VirtualMachineRestore again; or set targetReadinessPolicy: StopTarget in it, which stops the machine by itself.'
  run:
  - {disrupts: 'virtctl -n {object_ns} stop <machine>', if: 'before the restore is made again'}
  seen: 'Restore target VMI must be powered off before restore operation'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/storage/snapshot/restore.go
- says: 'Cannot update vm disks or volumes until snapshot "{snapshot}" completes'
  means: 'the disks of a virtual machine cannot be changed while its snapshot {snapshot} is being taken'
  cure: 'Wait for the snapshot. If it does not end, the events of its VolumeSnapshots tell why; delete the VirtualMachineSnapshot to give it up.'
  seen: 'Cannot update vm disks or volumes until snapshot "before-upgrade" completes'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/storage/admitters/vm-storage-status.go
- says: 'EvictionStrategy is set but vmi is not migratable'
  weak: true
  lasts: true
  means: 'this virtual machine shall move to another node instead of being stopped, and it cannot: the rest of the message says why'
  cure: 'For disks that are not shared, use ReadWriteMany claims with volumeMode Block on Ceph RBD. Or set evictionStrategy: None (or LiveMigrateIfPossible), so that a drain may stop the machine; else its node cannot be drained.'
  run:
  - {changes: 'kubectl -n {object_ns} patch virtualmachines.kubevirt.io <machine> --type merge -p ''{"spec":{"template":{"spec":{"evictionStrategy":"LiveMigrateIfPossible"}}}}''', if: 'if a drain may stop the machine, from its next start'}
  seen: 'EvictionStrategy is set but vmi is not migratable; cannot migrate VMI: host-model CPU is not supported'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/virt-handler/vm.go
- says: 'DataVolume {disk} exceeds quota limits'
  lasts: true
  means: 'the ResourceQuota of the namespace leaves no room for the disk {disk}'
  cure: 'Delete claims that are no longer needed, or raise requests.storage and persistentvolumeclaims of the ResourceQuota. The pods that import a disk also count for CPU and memory.'
  run:
  - {changes: 'kubectl -n {object_ns} edit resourcequota', if: 'to raise the quota'}
  seen: 'DataVolume root exceeds quota limits'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/virt-controller/watch/vm/vm.go
- says: 'is invalid because it has invalid backing file'
  lasts: true
  means: 'the disk image is only a difference to another image, which is not there'
  cure: 'Make one whole image out of both with "qemu-img convert -O qcow2 <image> <new image>" where the other one exists, and import that.'
  run:
  - {changes: 'qemu-img convert -O qcow2 <image> <new image>', if: 'where both images lie'}
  seen: 'Image /data/disk.qcow2 is invalid because it has invalid backing file /var/lib/images/base.qcow2'
  source: https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/image/qemu.go
- says: 'ContentType Archive cannot have block volumeMode'
  lasts: true
  means: 'files of an archive shall be unpacked into a raw block volume, which has no file system'
  cure: 'Set volumeMode: Filesystem in the DataVolume, or leave out contentType: archive if the source is a disk image.'
  seen: 'ContentType Archive cannot have block volumeMode'
  source: https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/datavolume/util.go
- says: 'dial unix /csi/csi-provisioner.sock: connect:'
  weak: true
  means: 'the driver container of this controller pod does not run, so the containers beside it have nobody to ask'
  cure: 'Bring the container csi-rbdplugin or csi-cephfsplugin in the same pod to run: its error is the cause.'
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /csi/csi-provisioner.sock: connect: no such file or directory"'
  source: https://github.com/rook/rook/issues/3312
- says: 'fsconfig system call failed: {device}: Can''t open blockdev'
  lasts: true
  means: 'something else on this node holds {device}: a mount that was left behind, LVM, or multipathd, which takes new disks of virtual machines'
  cure: 'See with "lsblk" and "grep rbd /proc/*/mountinfo" on the node who holds it, and end that. If it is multipathd, exclude these disks in the blacklist of /etc/multipath.conf and restart multipathd.'
  run:
  - {reads: 'lsblk {device}; grep /dev/rbd /proc/*/mountinfo', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd', on: '{node}', if: 'if multipathd holds it, when the blacklist is in /etc/multipath.conf'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount: fsconfig system call failed: /dev/rbd0: Can''t open blockdev.'
  source: https://github.com/kubevirt/csi-driver/issues/146
- says: 'UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
  lasts: true
  means: 'the file system of this volume is damaged in a way that is not repaired without asking, mostly after a node or the network broke off in the middle of writing'
  cure: 'Stop all pods of the volume and take a snapshot of the image first ("rbd snap create"). Then map it in the direct-mount pod of Rook and run "e2fsck -f <device>" there; look at what it puts into lost+found. Never format the volume.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {changes: 'rbd map {pool}/<image>', on: 'the direct-mount pod', if: 'then, in the direct-mount pod of Rook'}
  - {destroys: 'e2fsck -f <device>', on: 'the direct-mount pod', if: 'there, for the device that this prints'}
  - {disrupts: 'rbd unmap <device>', on: 'the direct-mount pod', if: 'and before the pods start again'}
  seen: '/dev/rbd1: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY. (i.e., without -a or -p options)'
  source: https://github.com/rook/rook/issues/11201
- says: 'cannot mount {device} read-only'
  lasts: true
  means: 'the volume is a copy of a disk that was being written, and its file system must first finish its journal, which it cannot do read-only'
  cure: 'Make the claim as ReadWriteOnce from the same snapshot, mount it once in a pod, end the pod, and clone that claim for reading. Or add the mount option noload (ext4) or norecovery (XFS), if the last writes may be missing.'
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if the last writes may be missing, to add noload (ext4) or norecovery (XFS) to mountOptions'}
  seen: 'mount: /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount: cannot mount /dev/rbd0 read-only.'
  source: https://github.com/kubernetes-csi/external-provisioner/pull/469
- says: 'write access unavailable, cannot proceed (try mounting with noload)'
  lasts: true
  means: 'the volume is a copy of a disk that was being written, and its ext4 must first finish its journal, which it cannot do read-only'
  cure: 'Make the claim as ReadWriteOnce from the same snapshot, mount it once in a pod, end the pod, and clone that claim for reading. Or add the mount option noload, if the last writes may be missing.'
  run:
  - {changes: 'kubectl edit pv {pv}', if: 'if the last writes may be missing, to add noload to mountOptions'}
  seen: 'EXT4-fs (rbd2): write access unavailable, cannot proceed (try mounting with noload)'
  source: https://github.com/kubernetes-csi/external-provisioner/pull/469
- says: 'globalmount/{image}: read-only file system'
  lasts: true
  means: 'mountOptions of the StorageClass has ro, and the driver must write once to a new volume'
  cure: 'Take ro out of mountOptions of the StorageClass, and of the PersistentVolume if it exists; both can be changed in place. To read only, set readOnly: true at volumeMounts or persistentVolumeClaim of the pod.'
  look: ['PersistentVolume/{pv} spec.mountOptions']
  run:
  - {changes: 'kubectl edit pv/{pv} storageclass/{storageclass}'}
  seen: 'chmod /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount/0001-0024-1-0000000000000001-2: read-only file system'
  source: https://github.com/ceph/ceph-csi/issues/952
- says: 'CSI driver does not support snapshot restore'
  lasts: true
  means: 'the claim shall be filled from a snapshot, and the driver of its StorageClass cannot do that'
  cure: 'Name a StorageClass of the driver that made the snapshot, which for Ceph is the RBD or the CephFS driver.'
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'failed to provision volume with StorageClass "local": CSI driver does not support snapshot restore: controller CREATE_DELETE_SNAPSHOT capability is not reported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'CSI driver does not support clone operations'
  lasts: true
  means: 'the claim shall be a copy of another claim, and the driver of its StorageClass cannot copy volumes'
  cure: 'Name the StorageClass of the claim to copy, if its driver can clone (RBD and CephFS can). Otherwise make an empty claim and copy the files with a pod that mounts both.'
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'failed to provision volume with StorageClass "local": CSI driver does not support clone operations: controller CLONE_VOLUME capability is not reported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'CSI driver {driver} does not support ControllerCreateSnapshot'
  lasts: true
  means: 'csi-snapshotter runs beside the driver {driver}, which cannot take snapshots, so it ends itself again and again'
  cure: 'Remove the container csi-snapshotter from this controller pod; for Rook and the CSI operator switch the snapshotter of this driver off (snapshotPolicy: none in the Driver). If {driver} should be able to, its image is too old.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"snapshotPolicy":"none"}}''', if: 'from Rook 1.20, or with the CSI operator alone'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for manifests of your own, to remove csi-snapshotter'}
  seen: 'CSI driver cephfs.csi.ceph.com does not support ControllerCreateSnapshot'
  source: https://github.com/ceph/ceph-csi/issues/1593
- says: 'fscrypt: unsupported state metadata='
  lasts: true
  means: 'the folder of this CephFS volume is half set up for encryption: an earlier try broke off between writing the key data and locking the folder'
  cure: 'If the volume is new and holds nothing, delete the claim and make it again. If it held data, keep the volume and its key in the key store, and restore a backup into a new claim.'
  seen: 'fscrypt: unsupported state metadata=true kernel_policy=false'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/fscrypt/fscrypt.go
- says: 'unsupported encryption type {type}. only supported type is ''file'''
  lasts: true
  means: 'encryptionType of the StorageClass is {type}, and CephFS can encrypt only file by file'
  cure: 'Recreate the StorageClass with encryptionType: file, which needs a kernel with fscrypt for CephFS (6.6 or later), or without encrypted; or use an RBD StorageClass.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with file as encryptionType, or without encrypted'}
  seen: 'unsupported encryption type block. only supported type is ''file'''
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/store/volumeoptions.go
- says: 'missing vault CA in secret {secret}'
  lasts: true
  means: 'the certificate authority for the key store Vault shall come from key {secret} of the CSI secret (vaultCAFromSecret), which has no such key'
  cure: 'Add key {secret} with the certificate in PEM form to the secret that the StorageClass names, or correct vaultCAFromSecret in the configuration of the key store. Volumes that wait are tried again by themselves.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"{secret}\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret that the StorageClass names'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'or if vaultCAFromSecret is wrong'}
  seen: 'failed to initialize Vault certificates: missing vault CA in secret vault-ca'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/kms/vault.go
- says: 'ambiguous backingSnapshotID {snapshot} in'
  lasts: true
  means: 'the volume shows a snapshot of CephFS, and several snapshots there have {snapshot} in their names, so the driver does not know which'
  cure: 'List the folder .snap of the source volume. Remove the snapshots that were made by hand with this name in theirs, if nobody needs them; the volume then mounts by itself.'
  seen: 'rpc error: code = InvalidArgument desc = ambiguous backingSnapshotID csi-snap-1 in /volumes/csi/csi-vol-1/.snap'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/nodeserver.go
- says: 'cannot delete VolumeGroupReplicationContent resource, until dependent VolumeReplication instance is deleted'
  lasts: true
  means: 'the group that is mirrored still has a VolumeReplication, which must go first'
  cure: 'Delete the VolumeGroupReplication, which takes both away in the right order. If it is gone already, delete the VolumeReplication that the content names.'
  seen: 'cannot delete VolumeGroupReplicationContent resource, until dependent VolumeReplication instance is deleted'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/replication.storage/volumegroupreplicationcontent_controller.go
- says: 'CSI driver "{driver}" incorrectly identifies itself as "{other}"'
  lasts: true
  means: 'the csi-addons container is told to watch driver {driver}, and the socket beside it belongs to {other}'
  cure: 'Give both containers of the pod the same driver name, or let the operator write the pod again: delete the DaemonSet, which it makes anew.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete daemonset <name>', if: 'if an operator wrote it (all its pods start anew)'}
  seen: 'CSI driver "rbd.csi.ceph.com" incorrectly identifies itself as "rook-ceph.rbd.csi.ceph.com"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/sidecar/internal/volume-condition/volume/driver.go
- says: 'create {...}: Permission denied'
  unless: '/var/lib/kubelet'
  if: ['Object spec.securityContext.fsGroup', 'Object spec.volumes.*.persistentVolumeClaim.claimName', 'CSIDriver/rook-ceph.cephfs.csi.ceph.com spec.fsGroupPolicy != File', 'CSIDriver/rook-ceph.cephfs.csi.ceph.com spec.fsGroupPolicy']
  weak: true
  lasts: true
  releases: 'rook >=1.20'
  means: 'the kubelet does not hand CephFS volumes to the group of the pod (fsGroup), since Rook 1.20 no longer sets fsGroupPolicy for their driver'
  cure: 'Set spec.fsGroupPolicy: File in the Driver of CephFS (chart ceph-csi-drivers: drivers.cephfs.fsGroupPolicy), then start the pod again. If the operator cannot change the CSIDriver object, delete that object, which it makes anew.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io rook-ceph.cephfs.csi.ceph.com --type merge -p ''{"spec":{"fsGroupPolicy":"File"}}''', if: 'if the path lies on CephFS (all its volumes then get the fsGroup of their pods when mounted)'}
  - {changes: 'kubectl delete csidriver rook-ceph.cephfs.csi.ceph.com', if: 'if the CSIDriver does not follow'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when it has followed'}
  seen: 'mkdir: can''t create directory ''/data/files'': Permission denied'
  source: https://github.com/rook/rook/issues/17763
- says: 'failed to load rbd kernel module ('
  lasts: true
  means: 'the kernel of this node has no module rbd, or the container may not load it'
  cure: 'Run "modprobe rbd" on the node itself and write rbd into a file below /etc/modules-load.d, so that it is there after a reboot. If the module is not found, install the package with the extra modules of the kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  seen: 'rbd: failed to load rbd kernel module (1)'
  source: https://github.com/canonical/microceph/issues/145
- says: 'failed to load ceph kernel module ('
  weak: true
  lasts: true
  means: 'the kernel of this node has no module ceph, or the container may not load it'
  cure: 'Run "modprobe ceph" on the node itself and write ceph into a file below /etc/modules-load.d. If the volume is mounted all the same, the module was there already and the line means nothing.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ceph && echo ceph >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  seen: 'failed to load ceph kernel module (1)'
  source: https://github.com/ceph/ceph/blob/main/src/mount/mount.ceph.c
- says: 'mount args: [-t ceph {monitors}:3300'
  unless: 'ms_mode='
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode']
  lasts: true
  releases: 'rook >=1.20'
  means: 'the ClientProfile for this volume lacks the mount options that spec.csi.cephfs.kernelMountOptions of the CephCluster asks for ({value}): Rook 1.20 does not write them into profiles that exist'
  cure: 'Set ms_mode in the ClientProfile of the filesystem and of its subvolume groups: spec.cephFs.kernelMountOptions, for example ms_mode: prefer-crc. With the chart ceph-csi-drivers set kernelMountOptions in its values too. The mount is tried again by itself.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.clusterID']
  run:
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephFs":{"kernelMountOptions":{"ms_mode":"<mode>"}}}}''', if: 'for the ClientProfile of this clusterID, with the mode in {value}'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/17885
- says: 'Snapshot is not supported for this volumeSource type [{disk}]'
  weak: true
  lasts: true
  means: 'disk {disk} of the virtual machine is no claim but for example a container disk or a ConfigMap, so a snapshot of the machine leaves it out'
  cure: 'Nothing is wrong if {disk} holds no data that changes. To have it in snapshots, put it into a claim or DataVolume on Ceph.'
  seen: 'Snapshot is not supported for this volumeSource type [cloudinit]'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/storage/snapshot/snapshot.go
- says: 'Restore to a different VM is not supported when snapshotted VM has backend storage'
  lasts: true
  means: 'the virtual machine keeps its TPM or EFI state in a volume of its own, which KubeVirt restores only into the same machine'
  cure: 'Restore the snapshot into the machine that it was taken of. For a second machine, clone the disks from the VolumeSnapshots and create it with a new TPM; keys that the old TPM held do not work there.'
  seen: 'Restore to a different VM is not supported when snapshotted VM has backend storage (persistent TPM or EFI)'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/storage/admitters/vmrestore.go
- says: 'a sharable disk requires cache = none got'
  lasts: true
  means: 'a disk that several virtual machines share has a cache set, by which they would read old data'
  cure: 'Set cache: none at the disk with shareable: true in the VirtualMachine, or leave cache out.'
  run:
  - {changes: 'kubectl -n {object_ns} edit virtualmachines.kubevirt.io <machine>', if: 'for cache at the shared disk'}
  seen: 'a sharable disk requires cache = none got: writethrough'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/virt-launcher/virtwrap/converter/storage/disk.go
- says: 'Unable to determine if PVC {claim} is shared, live migration requires'
  means: 'virt-handler does not know the claim {claim} of this machine yet, so it does not dare to move the machine'
  cure: 'Wait until the machine runs and its volumes are bound; the condition LiveMigratable is set anew then. If it stays, the claim was deleted or made again while the machine ran: stop and start the machine.'
  run:
  - {disrupts: 'virtctl -n {object_ns} restart <machine>', if: 'if it stays'}
  seen: 'cannot migrate VMI: Unable to determine if PVC root is shared, live migration requires that all PVCs must be shared (using ReadWriteMany access mode)'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/virt-handler/vm.go
- says: 'Unable to trigger hotplug population, claim {claim} not found'
  lasts: true
  means: 'a disk was added to the running virtual machine whose claim {claim} does not exist'
  cure: 'Create the claim or DataVolume {claim} in the namespace of the machine, or take the disk off again with "virtctl removevolume".'
  run:
  - {disrupts: 'virtctl -n {object_ns} removevolume <machine> --volume-name={claim}', if: 'to take the disk off again'}
  seen: 'Unable to trigger hotplug population, claim data2 not found'
  source: https://github.com/kubevirt/kubevirt/blob/main/pkg/virt-controller/watch/vmi/volume-hotplug.go
- says: 'Importer pod cannot be scheduled'
  weak: true
  means: 'the pod that fills the disk finds no node: mostly its volume cannot be reached from the free nodes, or the namespace has not enough CPU and memory left'
  cure: Make room for the pod importer-* on a node that can reach its volume. If CPU or memory is short, free some, or lower its requests in spec.config.podResourceRequirements of the CDI resource.
  look: ['Pods {object_ns} app=containerized-data-importer']
  seen: 'Importer pod cannot be scheduled'
  source: https://github.com/kubevirt/containerized-data-importer/blob/main/pkg/controller/datavolume/conditions.go
- says: 'cannot create new backup repo for read-only backup storage location'
  lasts: true
  means: 'files of this namespace are to be backed up for the first time, and the place for the backups is set to read-only'
  cure: 'Set accessMode: ReadWrite in the BackupStorageLocation, if this cluster may write there; a second cluster that only restores must keep it ReadOnly.'
  run:
  - {changes: 'kubectl -n <namespace> patch backupstoragelocations.velero.io <name> --type merge -p ''{"spec":{"accessMode":"ReadWrite"}}''', if: 'if this cluster may write there'}
  seen: 'cannot create new backup repo for read-only backup storage location velero/default'
  source: https://github.com/velero-io/velero/blob/main/pkg/repository/provider/unified_repo.go
- says: 'PV {volume} for PVC {claim} is not CSI provisioned'
  lasts: true
  means: 'Velero shall snapshot several volumes together, and {volume} of claim {claim} was not made by a CSI driver'
  cure: 'Take the label velero.io/volume-group off the claim {claim}; its files can be backed up with the annotation backup.velero.io/backup-volumes at its pod.'
  run:
  - {changes: 'kubectl -n <namespace> label pvc {claim} velero.io/volume-group-', if: 'in the namespace of the claim'}
  - {changes: 'kubectl -n <namespace> annotate pod <pod> backup.velero.io/backup-volumes=<volume of the pod>', if: 'to back up its files'}
  seen: 'PV nfs-1 for PVC data is not CSI provisioned'
  source: https://github.com/velero-io/velero/blob/main/pkg/backup/actions/csi/pvc_action.go
- says: 'Unable to find user supplied moverServiceAccount'
  lasts: true
  means: 'moverServiceAccount of the ReplicationSource or ReplicationDestination names a ServiceAccount that does not exist in its namespace'
  cure: 'Create the ServiceAccount, or leave moverServiceAccount out; VolSync then makes one of its own.'
  run:
  - {changes: 'kubectl -n {object_ns} create serviceaccount <name>', if: 'with the name in moverServiceAccount'}
  seen: 'Unable to find user supplied moverServiceAccount'
  source: https://github.com/backube/volsync/blob/main/internal/controller/utils/sahandler.go
- says: 'ReplicationDestination latestImage is not a volumesnapshot'
  lasts: true
  means: 'the claim is to be filled from a ReplicationDestination that writes straight into a volume and so has no snapshot to copy'
  cure: 'Set copyMethod: Snapshot in the ReplicationDestination and trigger it once more; the claim is filled when the snapshot is ready.'
  run:
  - {changes: 'kubectl -n {object_ns} patch replicationdestinations.volsync.backube <name> --type merge -p ''{"spec":{"<mover>":{"copyMethod":"Snapshot"}}}''', if: 'before it is triggered once more, with restic, rsyncTLS or rclone as the mover'}
  seen: 'ReplicationDestination latestImage is not a volumesnapshot'
  source: https://github.com/backube/volsync/blob/main/internal/controller/volumepopulator_controller.go
- says: 'in-tree volume volume plugin "{driver}" cannot use volume populator'
  lasts: true
  means: 'the claim is to be filled by VolSync, and its StorageClass belongs to {driver}, a driver of the old kind that cannot do that'
  cure: 'Name a StorageClass with a CSI driver in the claim, for Ceph those of Rook.'
  seen: 'in-tree volume volume plugin "kubernetes.io/rbd" cannot use volume populator'
  source: https://github.com/backube/volsync/blob/main/internal/controller/volumepopulator_controller.go
- says: 'bad geometry: block count {blocks} exceeds size of device'
  lasts: true
  means: 'the image of this volume is smaller than the file system in it: it was shrunk, or restored into a smaller image'
  cure: 'Do not run fsck. Make the image at least as large again as the file system with "rbd resize --size" in the toolbox (blocks times 4 KiB), then mount it. What lay beyond the end of a shrunk image is lost; restore that from a backup.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName', 'PersistentVolume/{pv} spec.capacity.storage']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd resize {pool}/<image> --size <size>', if: 'with at least {blocks} times 4 KiB'}
  seen: 'EXT4-fs (rbd0): bad geometry: block count 2621440 exceeds size of device (1310720 blocks)'
  source: https://github.com/torvalds/linux/blob/master/fs/ext4/super.c
- says: 'because of unsupported optional features ('
  lasts: true
  means: 'the file system of this volume was made with features that the kernel of this node is too old for'
  cure: 'Let the pod run on a node with a newer kernel, or upgrade the kernel of this one. The data is whole; do not format the volume.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'so that a new pod goes to another node'}
  seen: 'EXT4-fs (rbd0): couldn''t mount RDWR because of unsupported optional features (10000)'
  source: https://github.com/torvalds/linux/blob/master/fs/ext4/super.c
- says: 'resize2fs: Superblock checksum does not match superblock'
  means: 'resize2fs before 1.47.1 reads the beginning of the mounted volume just while the kernel writes it, and takes that for damage'
  cure: 'Wait: the kubelet tries again by itself, and mostly the next try succeeds. If it goes on, stop the pod and start it again, so that the file system grows when it is mounted.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if it goes on'}
  seen: 'resize2fs: Superblock checksum does not match superblock while trying to open /dev/rbd0'
  source: https://github.com/tytso/e2fsprogs/blob/master/doc/RelNotes/v1.47.1.txt
- says: 'resize2fs: Bad magic number in super-block'
  lasts: true
  means: 'the volume was to grow, and what lies on it is no ext4 file system, for example an encrypted disk or a damaged one'
  cure: 'See with "blkid <device>" in the node plugin what it is. Do not format it. If it should be ext4, take a snapshot of the image first, then try "e2fsck -b 32768 <device>", which uses the copy of the lost beginning.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'blkid <device>', on: '{node}', if: 'to see what it is'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<image>@before-repair', if: 'if it should be ext4, first'}
  - {destroys: 'e2fsck -b 32768 <device>', on: 'the node that maps it', if: 'then, while it is not mounted'}
  seen: 'resize2fs: Bad magic number in super-block while trying to open /dev/rbd0'
  source: https://github.com/tytso/e2fsprogs/blob/master/lib/ext2fs/ext2_err.et.in
- says: 'Device luks-{...}is still in use'
  means: 'the encrypted volume cannot be closed, since something on this node still has it mounted or open'
  cure: 'Delete the pods on this node that use the volume. If none is left, "lsblk" and "grep luks /proc/*/mountinfo" on the node show the process that keeps it; end that, or drain and reboot the node.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if nothing else frees it, before the reboot'}
  - {reads: 'lsblk; grep luks /proc/*/mountinfo', on: '{node}'}
  seen: 'Device luks-rbd-0001-0009-rook-ceph-0000000000000002-1 is still in use.'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/cryptsetup.go
- says: 'Metadata CRC error detected at'
  lasts: true
  means: 'the kernel read a part of the XFS file system of this volume that is damaged'
  cure: 'Stop the pods of the volume and take a snapshot of the image first. Let the kernel mount it once, so that its log is replayed, unmount it and run "xfs_repair -n <device>" to see the damage, then "xfs_repair <device>". Look at the health of Ceph and the memory of the node too.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {reads: 'xfs_repair -n <device>', on: 'the node that maps it', if: 'with the image mapped, mounted once and unmounted'}
  - {destroys: 'xfs_repair <device>', on: 'the node that maps it', if: 'when you have read what it would change'}
  seen: 'XFS (rbd0): Metadata CRC error detected at xfs_agi_read_verify+0xce/0xf0 [xfs], xfs_agi block 0x2'
  source: https://github.com/torvalds/linux/blob/master/fs/xfs/xfs_error.c
- says: 'warning: mounting fs with errors, running e2fsck is recommended'
  lasts: true
  means: 'the ext4 file system of this volume noted errors earlier and was mounted all the same, so they may grow'
  cure: 'Plan a stop of the pod: take a snapshot of the image, then run "e2fsck -f <device>" while the volume is not mounted, for example in the direct-mount pod of Rook.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {changes: 'rbd map {pool}/<image>', on: 'the direct-mount pod', if: 'then, in the direct-mount pod of Rook'}
  - {destroys: 'e2fsck -f <device>', on: 'the direct-mount pod', if: 'there, for the device that this prints'}
  - {disrupts: 'rbd unmap <device>', on: 'the direct-mount pod', if: 'and before the pods start again'}
  seen: 'EXT4-fs (rbd0): warning: mounting fs with errors, running e2fsck is recommended'
  source: https://github.com/torvalds/linux/blob/master/fs/ext4/super.c
- says: 'no matches for kind "VolumeSnapshot{kind}" in version "snapshot.storage.k8s.io/v1beta1"'
  lasts: true
  means: 'the manifest is written for the old version v1beta1 of snapshots, which the installed definitions (CRDs) no longer serve'
  cure: 'Write apiVersion: snapshot.storage.k8s.io/v1 instead; the fields are the same. If a program asks for the old version, upgrade that.'
  seen: 'unable to recognize "snapshotclass.yaml": no matches for kind "VolumeSnapshotClass" in version "snapshot.storage.k8s.io/v1beta1"'
  source: https://github.com/kubernetes/website/issues/26684
- says: 'no matches for kind "VolumeSnapshot{kind}" in version "snapshot.storage.k8s.io/v1alpha1"'
  lasts: true
  means: 'the manifest is written for the first version v1alpha1 of snapshots, which no Kubernetes of today knows'
  cure: 'Take the example of your Rook release in deploy/examples/csi: it has apiVersion snapshot.storage.k8s.io/v1, and driver in place of snapshotter.'
  seen: 'unable to recognize "snapshotclass.yaml": no matches for kind "VolumeSnapshotClass" in version "snapshot.storage.k8s.io/v1alpha1"'
  source: https://github.com/kubernetes/website/issues/26684
- says: 'repository is already locked by PID'
  lasts: true
  means: 'another backup, restore or clean-up works on the same restic repository, or one died and left its lock'
  cure: 'Wait if one runs. If none does, set spec.restic.unlock of the ReplicationSource to a new word, such as the date: the next run takes stale locks away first. Give each ReplicationSource a repository of its own.'
  run:
  - {changes: 'kubectl -n <namespace> patch replicationsources.volsync.backube <name> --type merge -p ''{"spec":{"restic":{"unlock":"<word>"}}}''', if: 'if no other run works on the repository'}
  seen: 'unable to create lock in backend: repository is already locked by PID 20 on volsync-src-data-x7k2p by  (UID 0, GID 0)'
  source: https://github.com/backube/volsync/blob/main/docs/usage/restic/index.rst
- says: 'some files/attrs were not transferred (see previous errors) (code 23)'
  lasts: true
  means: 'the mover pod of VolSync may not read all files or may not set their owners, since it runs without root'
  cure: 'Give it the user of the application in moverSecurityContext of the ReplicationSource and ReplicationDestination. If files of several users must keep their owners, annotate the namespace with volsync.backube/privileged-movers=true.'
  run:
  - {changes: 'kubectl -n {object_ns} edit replicationsources.volsync.backube <name>', if: 'for moverSecurityContext, and the same at the destination'}
  - {changes: 'kubectl annotate namespace {object_ns} --overwrite volsync.backube/privileged-movers=true', if: 'if files of several users must keep their owners, and the mover may run as root'}
  seen: 'rsync error: some files/attrs were not transferred (see previous errors) (code 23) at main.c(1330) [sender=3.2.5]'
  source: https://github.com/backube/volsync/blob/main/docs/usage/permissionmodel.rst
- says: 'source Volume ID {volume} not found'
  lasts: true
  means: 'the volume to take a snapshot of is not in Ceph: its image was deleted or moved outside of Kubernetes'
  cure: 'Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it lies in the trash. Do not delete the claim before.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<image>', if: 'if it was renamed'}
  seen: 'failed to take snapshot of the volume: rpc error: code = NotFound desc = source Volume ID 0001-0009-rook-ceph-0000000000000002-1 not found'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/controllerserver.go
- says: 'snapshot handle {snapshot} is not available'
  means: 'the claim is to be filled from snapshot {snapshot}, which the CSI driver has not taken yet'
  cure: Wait until the VolumeSnapshot is ready, or repair what keeps it from that. The claim follows by itself.
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name backup: snapshot handle backup is not available'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- says: 'failed to delete snapshot content {content}: snapshotHandle is missing'
  lasts: true
  means: 'VolumeSnapshotContent {content} shall go, but it never got a snapshot in Ceph, so the driver has nothing to delete and the object stays'
  cure: 'See in "kubectl describe" that status.snapshotHandle is empty and no VolumeSnapshot is being taken. Then remove the finalizers of {content}; nothing is left behind in Ceph.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent {content} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'if status.snapshotHandle is empty and no snapshot is being taken'}
  seen: 'failed to delete snapshot content snapcontent-1: snapshotHandle is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/master/pkg/sidecar-controller/csi_handler.go
- says: 'CSI driver neither supports controller resize nor node resize'
  lasts: true
  means: 'csi-resizer runs beside a driver that cannot enlarge volumes, so it ends itself again and again'
  cure: 'Remove the container csi-resizer from this controller pod. If the driver is one of Ceph, its image is older than the side containers: take the images of one Rook release.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for manifests of your own, to remove csi-resizer'}
  seen: 'CSI driver neither supports controller resize nor node resize'
  source: https://github.com/kubernetes-csi/external-resizer/blob/master/pkg/resizer/csi_resizer.go
- says: 'code = Unavailable desc = error reading from server: EOF'
  weak: true
  means: 'the driver container ended while it worked on this request: it crashed or hit its memory limit'
  cure: If the driver container in the same pod was OOMKilled, raise its memory limit; after a panic upgrade ceph-csi with Rook. The request is repeated by itself.
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-ctrlplugin'
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Unavailable desc = error reading from server: EOF'
  source: https://github.com/ceph/ceph-csi/issues/3935
- says: 'desc = missing or empty clusterID'
  lasts: true
  means: 'the VolumeGroupSnapshotClass of CephFS does not say which Ceph cluster is meant'
  cure: 'Recreate the VolumeGroupSnapshotClass with parameters.clusterID set to the namespace of the CephCluster, and take the group snapshot again.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class of the group snapshot'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = missing or empty clusterID'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/cephfs/groupcontrollerserver.go
- says: 'XFS ({device}): Metadata corruption detected at'
  lasts: true
  means: 'the kernel read a part of the XFS file system of this volume that is damaged'
  cure: 'Stop the pods of the volume and take a snapshot of the image first. Let the kernel mount it once, so that its log is replayed, unmount it and run "xfs_repair -n <device>" to see the damage, then "xfs_repair <device>". Look at the health of Ceph and the memory of the node too.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap create {pool}/<image>@before-repair', if: 'when all pods of the volume are stopped'}
  - {reads: 'xfs_repair -n <device>', on: 'the node that maps it', if: 'with the image mapped, mounted once and unmounted'}
  - {destroys: 'xfs_repair <device>', on: 'the node that maps it', if: 'when you have read what it would change'}
  seen: 'XFS (rbd1): Metadata corruption detected at xfs_inode_buf_verify+0x178/0x180 [xfs], xfs_inode block 0x40'
  source: https://github.com/torvalds/linux/blob/master/fs/xfs/xfs_error.c
- says: 'Lost connection to unix:///csi/csi-provisioner.sock'
  in: [csi-provisioner]
  releases: 'rook >=1.13.0, rook <1.13.3'
  lasts: true
  means: 'csi-provisioner 3.6.2, which this Rook release deploys, drops its idle connection to the driver after half an hour and ends at the next claim; the other replica then waits for the lease and does the same'
  cure: 'Take csi-provisioner v3.6.3: upgrade Rook to 1.13.3 or later, or set ROOK_CSI_PROVISIONER_IMAGE in the ConfigMap rook-ceph-operator-config. Until then a claim is served some minutes late; the driver and Ceph are well.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":"registry.k8s.io/sig-storage/csi-provisioner:v3.6.3"}}'''}
  seen: 'Lost connection to unix:///csi/csi-provisioner.sock.'
  source: https://github.com/rook/rook/issues/13458
- says: 'rbd: failed to add secret ''{user}'' to kernel'
  lasts: true
  means: 'the kernel of this node does not know the type of the key of {user}, which is mostly the newer aes256k'
  cure: 'Upgrade the nodes to Linux 7.0 or a kernel that has it from there (Talos 1.14). Until then set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration and a keyGeneration that is one higher. Volumes that are mounted go on.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'until all nodes have such a kernel, with a generation that is one higher, and a count of at least 1, which keeps the keys in use'}
  seen: 'rbd: failed to add secret ''csi-rbd-node.2'' to kernel rbd: map failed: (524) Unknown error 524'
  source: https://github.com/siderolabs/talos/issues/14385
- says: 'failed to get device for stagingtarget path'
  releases: 'rook <1.11.0'
  lasts: true
  means: 'the kubelet of newer Kubernetes does not tell ceph-csi where the volume is staged, and ceph-csi before 3.8 needs that to make its file system larger'
  cure: 'Upgrade Rook to 1.11 or later, which brings ceph-csi 3.8; the file system then grows by itself. The image of the volume is large enough already: until then its file system can be made larger by hand on the node, with resize2fs (ext4) or xfs_growfs (xfs), while the pod runs.'
  run:
  - {changes: 'resize2fs <device>', on: '{node}', if: 'until the upgrade, for ext4'}
  - {changes: 'xfs_growfs <mount point>', on: '{node}', if: 'for XFS'}
  seen: 'NodeExpandVolume.NodeExpandVolume failed for volume "pvc-2db0ad94" : Expander.NodeExpand failed to expand the volume : rpc error: code = Internal desc = failed to get device for stagingtarget path /var/lib/kubelet/pods/06ea39f5/volumes/kubernetes.io~csi/pvc-2db0ad94/mount'
  source: https://github.com/ceph/ceph-csi/issues/3623
- says: 'fetching NodeStageSecretRef {secret} failed: secrets {...}not found'
  lasts: true
  means: 'the volume was made with the Secret {secret} (namespace/name), and that one is gone'
  cure: 'The data is whole. Restart the Rook operator first: it writes the Secrets in the namespace of the CephCluster again (external Ceph cluster: run its import script again). If this one lies elsewhere, create it with exactly this namespace and name, and copy userID and userKey from the Secret that Rook keeps now: a volume never changes the name of its Secret.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  - {changes: 'kubectl -n <namespace> create secret generic <name> --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if {secret} is none that Rook writes, with the values of the Secret that it keeps now'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : fetching NodeStageSecretRef rook-ceph/rook-csi-rbd-node failed: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_attacher.go
- says: 'fetching NodePublishSecretRef {secret} failed: secrets {...}not found'
  lasts: true
  means: 'the volume was made with the Secret {secret} (namespace/name), and that one is gone'
  cure: 'The data is whole. Restart the Rook operator first: it writes the Secrets in the namespace of the CephCluster again (external Ceph cluster: run its import script again). If this one lies elsewhere, create it with exactly this namespace and name, and copy userID and userKey from the Secret that Rook keeps now: a volume never changes the name of its Secret.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  - {changes: 'kubectl -n <namespace> create secret generic <name> --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if {secret} is none that Rook writes, with the values of the Secret that it keeps now'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : fetching NodePublishSecretRef rook-ceph/rook-csi-rbd-node failed: secrets "rook-csi-rbd-node" not found'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_mounter.go
- says: 'failed to load secret "{secret}": secrets {...}not found'
  lasts: true
  means: 'the volume was made with the Secret {secret} (namespace/name), and that one is gone'
  cure: 'The data is whole. Restart the Rook operator first: it writes the Secrets in the namespace of the CephCluster again (external Ceph cluster: run its import script again). If this one lies elsewhere, create it with exactly this namespace and name, and copy userID and userKey from the Secret that Rook keeps now: a volume never changes the name of its Secret.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external'}
  - {changes: 'kubectl -n <namespace> create secret generic <name> --from-literal=userID=<user> --from-literal=userKey=<key>', if: 'if {secret} is none that Rook writes, with the values of the Secret that it keeps now'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : failed to load secret "rook-ceph/rook-csi-rbd-provisioner": secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/kubernetes-csi/external-attacher/blob/release-4.12/pkg/controller/csi_handler.go
- says: 'volume mode "Ephemeral" not supported by driver {driver} (only supports'
  lasts: true
  means: 'the pod names the driver {driver} directly among its volumes (csi:), and that driver serves only volumes of claims'
  cure: 'Use a claim instead. If the volume should live and die with the pod, write ephemeral.volumeClaimTemplate with a StorageClass of Rook into that volume of the pod.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to put a claim in its place'}
  seen: 'MountVolume.SetUp failed for volume "data" : volume mode "Ephemeral" not supported by driver rook-ceph.rbd.csi.ceph.com (only supports ["Persistent"])'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_mounter.go
- says: 'volume mode "Ephemeral" not supported by driver {driver} (no CSIDriver object)'
  lasts: true
  means: 'the pod names the driver {driver} directly among its volumes (csi:), and no driver of this name is installed'
  cure: 'For Ceph use a claim with a StorageClass of Rook: its volumes cannot be named directly in a pod. For another driver correct its name in the pod, or install the driver.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to put a claim in its place, or to correct the name'}
  seen: 'MountVolume.SetUp failed for volume "data" : volume mode "Ephemeral" not supported by driver rbd.csi.ceph.com (no CSIDriver object)'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_mounter.go
- says: 'requested read-only file system'
  lasts: true
  means: 'the pod mounts the claim read-only, and a file system can grow only where it is mounted writable'
  cure: 'Nothing is lost. Stop the pods that mount the claim read-only, let a pod mount it writable until "kubectl get pvc" shows the new size, and start the others again.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage']
  seen: 'MountVolume.NodeExpandVolume failed for volume "pvc-1" requested read-only file system'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  means: 'the claim may be used by one pod only (ReadWriteOncePod), and another pod on this node has it'
  cure: 'End the other pod first. If several pods should share the data, copy it into a new claim with ReadWriteOnce (pods of one node) or, on CephFS, ReadWriteMany.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod may end'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'found PV object {volume} but its pv.Spec.ClaimRef.UID {old} does not point to claim.UID'
  lasts: true
  means: 'volume {volume} belongs to an earlier claim of the same name, which was deleted and made again or restored from a backup'
  cure: 'The data is whole. Set the reclaim policy of {volume} to Retain first. Then delete the new claim, take uid and resourceVersion out of spec.claimRef of {volume}, and make the claim again with spec.volumeName: {volume}.'
  look: ['PersistentVolume/{volume} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'when the new claim is gone, before it is made again'}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC shop/data: found PV object pvc-1 but its pv.Spec.ClaimRef.UID 11 does not point to claim.UID 22'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'globalmount: file exists'
  lasts: true
  means: 'the old mount of the volume on this node is dead, since its client was blocklisted or its ceph-fuse process ended, and it blocks the folder'
  cure: 'End all pods that use the volume on this node; the dead mount then goes with them, and new pods mount afresh. If it stays, drain the node and reboot it.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : kubernetes.io/csi: attacher.MountDevice failed to create dir "/var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/ab12/globalmount":  mkdir /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/ab12/globalmount: file exists'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_attacher.go
- says: 'failed to remove dir [{path}]: remove {...}: directory not empty'
  lasts: true
  means: 'files lie in the folder where the volume was mounted: something wrote there while it was not mounted, so the pod does not end'
  cure: 'Look with "findmnt" on the node that nothing is mounted at or below {path}: deleting below a mount deletes the data in Ceph. Then move the files elsewhere. The kubelet removes the empty folder by itself, and the pod ends.'
  run:
  - {reads: 'findmnt -l | grep -F {path}', on: '{node}'}
  - {changes: 'mkdir <new folder> && find {path} -mindepth 1 -maxdepth 1 -exec mv -t <new folder> {} +', on: '{node}', if: 'only if that prints nothing'}
  seen: 'UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: Unmounter.TearDownAt failed to clean mount dir [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: kubernetes.io/csi: failed to remove dir [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]: remove /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: directory not empty'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_mounter.go
- says: 'found, but error not a directory occurred when trying to remove the volumes dir'
  releases: 'kubernetes <1.27'
  lasts: true
  means: 'the node went down hard while a pod used a volume, and kubelets before 1.27 cannot clear away the file vol_data.json that was left behind'
  cure: 'It only fills the log. Look with "findmnt" on the node that nothing is mounted in the folder of that pod below /var/lib/kubelet/pods. Then delete the one file vol_data.json there, never the whole folder: below a mount that would delete the data in Ceph. Kubernetes 1.27 and later clear it away by themselves.'
  run:
  - {reads: 'findmnt -l | grep <uid>', on: '{node}', if: 'with the uid of the pod in the message'}
  - {changes: 'rm /var/lib/kubelet/pods/<uid>/volumes/kubernetes.io~csi/<volume>/vol_data.json', on: '{node}', if: 'only if that prints nothing'}
  seen: 'orphaned pod "1d4bfc07" found, but error not a directory occurred when trying to remove the volumes dir'
  source: https://github.com/kubernetes/kubernetes/issues/105536
- says: 'found, but error occurred when trying to remove the volumes dir: not a directory'
  releases: 'kubernetes <1.27'
  lasts: true
  means: 'the node went down hard while a pod used a volume, and kubelets before 1.27 cannot clear away the file vol_data.json that was left behind'
  cure: 'It only fills the log. Look with "findmnt" on the node that nothing is mounted in the folder of that pod below /var/lib/kubelet/pods. Then delete the one file vol_data.json there, never the whole folder: below a mount that would delete the data in Ceph. Kubernetes 1.27 and later clear it away by themselves.'
  run:
  - {reads: 'findmnt -l | grep <uid>', on: '{node}', if: 'with the uid of the pod in the message'}
  - {changes: 'rm /var/lib/kubelet/pods/<uid>/volumes/kubernetes.io~csi/<volume>/vol_data.json', on: '{node}', if: 'only if that prints nothing'}
  seen: 'orphaned pod "228e5c3e" found, but error occurred when trying to remove the volumes dir: not a directory'
  source: https://github.com/kubernetes/kubernetes/issues/114698
- says: 'found, but failed to rmdir() volume at path {path}: directory not empty'
  lasts: true
  means: 'a pod is gone from the node, but files lie in the folder of its volume, left by a hard shutdown or written while it was not mounted'
  cure: 'It does no harm and only fills the log. Look with "findmnt" on the node that nothing is mounted at or below {path}: deleting below a mount deletes the data in Ceph. Move files that you need elsewhere, and delete the rest.'
  run:
  - {reads: 'findmnt -l | grep -F {path}', on: '{node}'}
  - {changes: 'mkdir <new folder> && find {path} -mindepth 1 -maxdepth 1 -exec mv -t <new folder> {} +', on: '{node}', if: 'only if that prints nothing'}
  seen: 'orphaned pod "1d4bfc07" found, but failed to rmdir() volume at path /var/lib/kubelet/pods/1d4bfc07/volumes/kubernetes.io~csi/pvc-1: directory not empty'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/kubelet/kubelet_volumes.go
- says: 'UnmountDevice failed to load volume data file'
  releases: 'kubernetes >=1.24, kubernetes <1.27.2'
  lasts: true
  means: 'the kubelets of Kubernetes 1.24.0 to 1.27.1 sometimes unmount a volume twice; the second time fails, and the node never gives the volume free'
  cure: 'Restart the kubelet of this node; running pods go on. Kubernetes 1.24.14, 1.25.10, 1.26.5, 1.27.2 and later do not have this fault.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  seen: 'kubernetes.io/csi: UnmountDevice failed to load volume data file [/var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com/9ea2]: kubernetes.io/csi: failed to open volume data file'
  source: https://github.com/kubernetes/kubernetes/pull/116138
- says: 'for CSI driver "{driver}" failed. Another driver with the same name is already registered'
  means: 'a second node plugin on this node wants the same driver name {driver}: ceph-csi is installed twice, or the old pod has not ended'
  cure: 'A pod that hangs in Terminating must end first. Of two installations only one can serve {driver}: give the newer one another name before it has volumes (Rook 1.13 to 1.19: CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config), since a volume keeps the name of its driver.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"<prefix>"}}''', if: 'on Rook 1.13 to 1.19, only if this installation has no volumes yet'}
  seen: 'RegisterPlugin error -- plugin registration failed with err: kubernetes.io/csi: RegisterPlugin for CSI driver "rbd.csi.ceph.com" failed. Another driver with the same name is already registered with a higher supported version: "1.0.0"'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_plugin.go
- says: 'failed to parse node''s "csi.volume.kubernetes.io/nodeid" annotation value'
  lasts: true
  means: 'the annotation csi.volume.kubernetes.io/nodeid of the node is no valid JSON, as after a change by hand, so no driver can register there'
  cure: 'Remove the annotation; volumes that are mounted stay so. Then delete the node plugin pods of this node: the kubelet writes the annotation again when they register.'
  run:
  - {changes: 'kubectl annotate node {node} csi.volume.kubernetes.io/nodeid-'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'error updating Node object with CSI driver node info: error updating node: timed out waiting for the condition; caused by: failed to parse node''s "csi.volume.kubernetes.io/nodeid" annotation value ("x") err=invalid character'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go
- says: 'volume is still in use by node, according to Node status'
  weak: true
  means: 'the node that had the volume last still lists it as in use: its pod has not ended there, or the unmount fails'
  cure: A moment is normal. If it lasts, end the pods of that node that hang in Terminating, and bring its node plugin to run.
  seen: 'DetachVolume failed for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001") on node "node-1" : volume is still in use by node, according to Node status'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'is not attached for volume attachment {attachment}'
  weak: true
  means: 'nobody has marked the VolumeAttachment {attachment} as attached, which is the work of csi-attacher'
  cure: A moment is normal. If it lasts, bring the controller pod of the driver to run, with a container csi-attacher.
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-ctrlplugin'
  - 'Pods {operator_ns} app=csi-rbdplugin-provisioner'
  seen: 'MountVolume.WaitForAttach failed for volume "pvc-1" : volume 0001-0009-rook-ceph-1 is not attached for volume attachment csi-12ab'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/volume/csi/csi_attacher.go
- says: 'volume is not safe to detach, but maxWaitForUnmountDuration'
  weak: true
  means: 'the node did not unmount the volume within six minutes, mostly because it is down, and Kubernetes then took it away by force'
  cure: 'Make sure that the old node is really off, or reboot it before it takes pods again: two nodes that write to one RBD image destroy its file system.'
  seen: 'attacherDetacher.DetachVolume started for volume "pvc-1" on node "10.0.0.2" This volume is not safe to detach, but maxWaitForUnmountDuration 6m0s expired, force detaching'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/controller/volume/attachdetach/reconciler/reconciler.go
- says: 'Configured to mount disk {device} as {one} but current format is {other},'
  lasts: true
  means: 'the file system on the image is not the one that its PersistentVolume names in spec.csi.fsType ({one} and {other} do not agree)'
  cure: 'Format nothing: the data is whole. Set the reclaim policy of the PersistentVolume to Retain and save it and its claim as YAML. Then delete both and make them again with the right spec.csi.fsType, without uid and resourceVersion in spec.claimRef.'
  look: ['PersistentVolume/{pv} spec.csi.fsType']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  - {reads: 'kubectl -n {claim_ns} get pvc {claim} -o yaml > claim-{claim}.yaml'}
  seen: 'Configured to mount disk /dev/rbd0 as ext4 but current format is xfs, things might break'
  source: https://github.com/kubernetes/mount-utils/blob/release-1.36/mount_linux.go
- says: 'but current format is unknown data, probably partitions'
  lasts: true
  means: 'the image holds a partition table, like the disk of a virtual machine, and no file system that a pod could mount'
  cure: 'Format nothing. Use such a volume as volumeMode: Block, as virtual machines do. If it should hold files for pods, copy them out of the partition into a new claim.'
  seen: 'Configured to mount disk /dev/rbd0 as ext4 but current format is unknown data, probably partitions, things might break'
  source: https://github.com/kubernetes/mount-utils/blob/release-1.36/mount_linux.go
- says: 'as unknown data, probably partitions but current format is'
  lasts: true
  means: 'the image holds a partition table, like the disk of a virtual machine, and no file system that a pod could mount'
  cure: 'Format nothing. Use such a volume as volumeMode: Block, as virtual machines do. If it should hold files for pods, copy them out of the partition into a new claim.'
  seen: 'Configured to mount disk /dev/rbd0 as unknown data, probably partitions but current format is ext4, things might break'
  source: https://github.com/kubernetes/mount-utils/blob/v0.31.0/mount_linux.go
- says: 'resize of format {fs} is not supported for device'
  lasts: true
  means: 'the volume has the file system {fs}, and only ext3, ext4, xfs and btrfs can grow'
  cure: 'The data is whole and the volume works on with its old size. For more space copy the files into a new claim with ext4 or xfs.'
  seen: 'ResizeFS.Resize - resize of format ext2 is not supported for device /dev/rbd0 mounted at /var/lib/kubelet/x'
  source: https://github.com/kubernetes/mount-utils/blob/release-1.36/resizefs_linux.go
- says: 'does not belong to the right APIGroup. Expected {wanted}'
  lasts: true
  means: 'spec.dataSource of the claim names a VolumeSnapshot without its apiGroup'
  cure: 'Make the claim again with apiGroup: {wanted} in spec.dataSource, beside kind and name.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": the PVC source does not belong to the right APIGroup. Expected snapshot.storage.k8s.io, Got v1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'error getting handle for DataSource Type PersistentVolumeClaim by Name {source}: error getting PVC'
  lasts: true
  means: 'the claim is to be a copy of claim {source}, which does not exist in its namespace'
  cure: 'A claim can copy only claims of its own namespace. Correct the name in spec.dataSource and make the claim again.'
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error getting handle for DataSource Type PersistentVolumeClaim by Name data: error getting PVC data (namespace "shop") from api server: persistentvolumeclaim "data" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'the source volume {volume} for PVC {claim} is not bound'
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} belongs to no claim any more'
  cure: Bring the source claim to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data is not bound'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'error getting volume {volume} for PVC {claim}: persistentvolume'
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} is gone from Kubernetes'
  cure: 'Repair the source claim first: it shows Lost, but its image is often still in Ceph. Otherwise copy another claim or restore a snapshot.'
  seen: 'error getting volume pvc-1 for PVC shop/data: persistentvolume "pvc-1" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'error getting volume source from {volume} for PVC {claim}'
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} is not served by a CSI driver'
  cure: 'Such a volume cannot be cloned. Create an empty claim and copy the files with a pod that mounts both.'
  seen: 'error getting volume source from local-1 for PVC shop/data'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'no topology key found for node {node_name}'
  means: 'topology is turned on for the driver, but no node plugin has reported a zone for node {node_name}'
  cure: 'See that a node plugin pod runs on {node_name}. Label the node with the keys in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS), and delete that pod, so that it reports them.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node {node_name} <label>=<value>', if: 'for each label that the driver uses'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then, for its node plugin there'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no topology key found for node worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/topology.go
- says: 'failed to get selected CSINode {node_name}: csinode'
  means: 'the pod was given to node {node_name}, for which Kubernetes has no CSINode: the node was deleted, or its kubelet has not written one'
  cure: 'If the node is gone, the pod gets another one by itself. If it is there, restart its kubelet, which writes the CSINode; running pods go on.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node_name}', if: 'if the node is still there'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": failed to get selected CSINode worker-1: csinode.storage.k8s.io "worker-1" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/topology.go
- says: 'secrets specified in parameters but value of either namespace or name is empty'
  lasts: true
  means: 'the class has a parameter for a secret whose value is empty'
  cure: 'Delete the class and make it again with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to get name and namespace template from params: Provisioner secrets specified in parameters but value of either namespace or name is empty'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'error resolving value {...}: invalid tokens: ['
  lasts: true
  means: 'a secret parameter of the class has a placeholder that cannot be filled, as an annotation that the claim lacks'
  cure: 'Delete the class and make it again with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": error resolving value "${pvc.annotations[''team'']}": invalid tokens: ["pvc.annotations[''team'']"]'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: '"{secret}" is not a valid secret name'
  unless: 'resolved to'
  lasts: true
  means: 'the class names a secret "{secret}", which is no possible name of one'
  cure: 'Delete the class and make it again with plain names of the secret and of its namespace in the parameters csi.storage.k8s.io/...-secret-name and -secret-namespace. Existing volumes are not touched.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if it is the StorageClass, with plain names in secret-name and secret-namespace'}
  seen: 'failed to provision volume with StorageClass "block": "Rook_CSI" is not a valid secret name'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'error getting snapshotcontent {content} for snapshot {snapshot}'
  lasts: true
  means: 'the claim is to be made from snapshot {snapshot}, whose VolumeSnapshotContent {content} is gone'
  cure: 'Restore another snapshot. If this one is still in Ceph and you know its snapshotHandle from a backup, make a VolumeSnapshotContent with it and deletionPolicy: Retain, and a new VolumeSnapshot that names it.'
  seen: 'error getting handle for DataSource Type VolumeSnapshot by Name nightly: error getting snapshotcontent snapcontent-1 for snapshot nightly'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'snapshotcontent {content} for snapshot {snapshot} is bound to a different snapshot'
  lasts: true
  means: 'VolumeSnapshotContent {content} belongs to another VolumeSnapshot than {snapshot}'
  cure: 'Make a VolumeSnapshotContent of its own for this snapshot, with the same snapshotHandle, deletionPolicy: Retain, and spec.volumeSnapshotRef set to the name and namespace of this VolumeSnapshot.'
  run:
  - {reads: 'kubectl get volumesnapshotcontent {content} -o yaml > {content}.yaml', if: 'as a pattern for the new one'}
  seen: 'snapshotcontent snapcontent-1 for snapshot nightly is bound to a different snapshot'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'snapshotcontent {content} for snapshot {snapshot} is handled by a different CSI driver than requested by StorageClass {class}'
  lasts: true
  means: 'snapshot {snapshot} was taken by another driver than the one of StorageClass {class}'
  cure: 'Create the claim with a StorageClass of the driver that made the snapshot; RBD snapshots cannot be restored to CephFS.'
  seen: 'snapshotcontent snapcontent-1 for snapshot shop/nightly is handled by a different CSI driver than requested by StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'claim reference does not exists in volume: {volume}, proceeding to delete without secrets'
  lasts: true
  means: 'volume {volume} no longer says to which claim it belonged, and names no secret for its deletion, so the driver is asked to delete it without one'
  cure: 'If you still need the data, set its reclaim policy to Retain first. To let the deletion go on, give the volume the annotations volume.kubernetes.io/provisioner-deletion-secret-name and volume.kubernetes.io/provisioner-deletion-secret-namespace (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster).'
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if you still need the data'}
  - {changes: 'kubectl annotate pv {volume} --overwrite volume.kubernetes.io/provisioner-deletion-secret-name=<secret> volume.kubernetes.io/provisioner-deletion-secret-namespace={ns}', if: 'only if its data may go, as the deletion then goes on'}
  seen: 'claim reference does not exists in volume: pvc-1, proceeding to delete without secrets.'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'failed to get storageclass: {class}, proceeding to delete without secrets'
  lasts: true
  means: 'StorageClass {class} was deleted before its volumes, and with it the name of the secret that deletes them'
  cure: 'If you still need the data, set the reclaim policy of the volumes to Retain first. To let the deletion go on, create StorageClass {class} again as it was.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for each volume whose data you still need, before the class is made again'}
  seen: 'failed to get storageclass: rook-ceph-block, proceeding to delete without secrets. storageclass.storage.k8s.io "rook-ceph-block" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/pkg/controller/controller.go
- says: 'because provisioning previously failed with infeasible error'
  weak: true
  means: 'the driver refused the claim as impossible, and csi-provisioner now waits some minutes before each new try'
  cure: 'The event "Volume provisioning failed with infeasible error" of the claim gives the real reason. Mend that; the claim is then tried again by itself, and at once if you delete it and make it again.'
  seen: 'skipping volume provisioning for pvc 1d4bfc07, because provisioning previously failed with infeasible error'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/release-6.3/vendor/sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller/controller.go
- says: 'on API server: cannot get claim from snapshot'
  lasts: true
  means: 'the VolumeSnapshot names a claim that does not exist in its namespace'
  cure: 'A snapshot can be taken only of a claim of the same namespace. Delete the VolumeSnapshot and make it again with the right name in spec.source.persistentVolumeClaimName.'
  seen: 'Failed to create snapshot content with error snapshot controller failed to update nightly on API server: cannot get claim from snapshot'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/snapshot_controller.go
- says: 'cannot add finalizer on claim because it is being deleted'
  lasts: true
  means: 'the claim is being deleted, so no snapshot of it can begin'
  cure: 'If its data is still needed, set the reclaim policy of its PersistentVolume to Retain at once; the image then stays in Ceph. Otherwise delete the VolumeSnapshot.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is still needed, at once, for the volume of that claim'}
  seen: 'Failed to create snapshot content with error snapshot controller failed to update data on API server: cannot add finalizer on claim because it is being deleted'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/snapshot_controller.go
- says: 'cannot get credentials for snapshot content "{content}"'
  lasts: true
  means: 'the secret that the annotations of VolumeSnapshotContent {content} name cannot be read, mostly because it is gone'
  cure: 'Create that secret again, or correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace of the VolumeSnapshotContent (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). It is then tried again by itself.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent {content} --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'Failed to create snapshot: failed to get input parameters to create snapshot for content snapcontent-1: "cannot get credentials for snapshot content \"snapcontent-1\""'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/sidecar-controller/snapshot_controller.go
- says: 'Failed to get snapshot credentials'
  lasts: true
  means: 'the secret that the annotations of the snapshot''s content name cannot be read, mostly because it is gone, so the snapshot is not deleted'
  cure: 'Create that secret again, or correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace of the VolumeSnapshotContent (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). It is then tried again by itself.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'Failed to get snapshot credentials'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/sidecar-controller/snapshot_controller.go
- says: 'err: secret name or namespace not specified'
  lasts: true
  means: 'an annotation of the snapshot''s content that should name its secret is empty'
  cure: 'Create that secret again, or correct the annotations snapshot.storage.kubernetes.io/deletion-secret-name and snapshot.storage.kubernetes.io/deletion-secret-namespace of the VolumeSnapshotContent (Rook: rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner, in the namespace of the CephCluster). It is then tried again by itself.'
  run:
  - {changes: 'kubectl annotate volumesnapshotcontent <content> --overwrite snapshot.storage.kubernetes.io/deletion-secret-name=<secret> snapshot.storage.kubernetes.io/deletion-secret-namespace={ns}', if: 'with rook-csi-rbd-provisioner or rook-csi-cephfs-provisioner'}
  seen: 'cannot retrieve secrets for snapshot content "snapcontent-1", err: secret name or namespace not specified'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/sidecar-controller/snapshot_controller.go
- says: 'exactly one of volumeHandle and snapshotHandle'
  lasts: true
  means: 'spec.source of the VolumeSnapshotContent has both or neither of volumeHandle and snapshotHandle'
  cure: 'For a snapshot that is already in Ceph set spec.source.snapshotHandle alone. New snapshots need no VolumeSnapshotContent made by hand.'
  seen: 'The VolumeSnapshotContent "old" is invalid: spec.source: Invalid value: "object": exactly one of volumeHandle and snapshotHandle must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/client/apis/volumesnapshot/v1/types.go
- says: 'exactly one of volumeSnapshotContentName and persistentVolumeClaimName'
  lasts: true
  means: 'spec.source of the VolumeSnapshot has both or neither of a claim and a VolumeSnapshotContent'
  cure: 'For a new snapshot set spec.source.persistentVolumeClaimName alone; for one that is already in Ceph, spec.source.volumeSnapshotContentName alone.'
  seen: 'The VolumeSnapshot "nightly" is invalid: spec.source: Invalid value: "object": exactly one of volumeSnapshotContentName and persistentVolumeClaimName must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/client/apis/volumesnapshot/v1/types.go
- says: 'both spec.volumeSnapshotRef.name {...}and spec.volumeSnapshotRef.namespace {...}must be set'
  lasts: true
  means: 'the VolumeSnapshotContent does not say fully to which VolumeSnapshot it belongs'
  cure: 'Set spec.volumeSnapshotRef.name and spec.volumeSnapshotRef.namespace to the VolumeSnapshot that shall use it; you may create that one afterwards.'
  seen: 'The VolumeSnapshotContent "old" is invalid: spec.volumeSnapshotRef: Invalid value: "object": both spec.volumeSnapshotRef.name and spec.volumeSnapshotRef.namespace must be set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/client/apis/volumesnapshot/v1/types.go
- says: 'volumeSnapshotClassName must not be the empty string'
  lasts: true
  means: 'volumeSnapshotClassName is written down, but empty'
  cure: 'Write the name of a VolumeSnapshotClass there, or leave the line out: the default class then counts.'
  seen: 'The VolumeSnapshot "nightly" is invalid: spec.volumeSnapshotClassName: Invalid value: "string": volumeSnapshotClassName must not be the empty string when set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/client/apis/volumesnapshot/v1/types.go
- says: 'parameters are immutable once set'
  lasts: true
  means: 'the parameters of a VolumeGroupSnapshotClass cannot be changed'
  cure: 'Save the class, delete it, and create it with the new parameters, or run the upgrade again. Snapshots that exist stay.'
  run:
  - {reads: 'kubectl get volumegroupsnapshotclass <class> -o yaml > groupsnapshotclass.yaml', if: 'for the class in the message'}
  - {changes: 'kubectl replace --force -f groupsnapshotclass.yaml', if: 'with the new parameters in the file'}
  seen: 'The VolumeGroupSnapshotClass "csi-cephfsplugin-groupsnapclass" is invalid: parameters: Invalid value: "object": parameters are immutable once set'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/client/apis/volumegroupsnapshot/v1/types.go
- says: 'default snapshot class: {class} already exists for driver: {driver}'
  lasts: true
  means: 'VolumeSnapshotClass {class} is already the default one of driver {driver}'
  cure: 'Take the annotation snapshot.storage.kubernetes.io/is-default-class off {class} first, or leave it out of the new class.'
  run:
  - {changes: 'kubectl annotate volumesnapshotclass {class} snapshot.storage.kubernetes.io/is-default-class-', if: 'if the new class shall be the default'}
  seen: 'admission webhook "validation-webhook.snapshot.storage.k8s.io" denied the request: default snapshot class: rbd-snap already exists for driver: rook-ceph.rbd.csi.ceph.com'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/v6.3.0/pkg/validation-webhook/snapshot.go
- says: 'is pre-provisioned while expecting a dynamically provisioned one'
  lasts: true
  means: 'the VolumeSnapshot asks for a new snapshot, but a VolumeSnapshotContent made by hand, as by a restored backup, has the name that the new one would get'
  cure: 'Set deletionPolicy: Retain on that VolumeSnapshotContent, so that its snapshot stays in Ceph. To use it, make the VolumeSnapshot again with its name in spec.source.volumeSnapshotContentName; for a new snapshot make a VolumeSnapshot with another name.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'for the content in the message'}
  seen: 'VolumeSnapshotContent snapcontent-1 is pre-provisioned while expecting a dynamically provisioned one'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/snapshot_controller.go
- says: 'VolumeGroupSnapshotContent is missing'
  lasts: true
  means: 'the VolumeGroupSnapshotContent of this group snapshot was deleted'
  cure: 'Do not delete the VolumeGroupSnapshot yet: its single snapshots go with it. Claims can still be restored from those. Take a new group snapshot first.'
  seen: 'VolumeGroupSnapshotContent is missing'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'belonging to VolumeGroupSnapshot {group} is being used to restore a PVC'
  means: 'a claim is still being made from a snapshot of group {group}, so the deletion of the group waits'
  cure: Wait until the new claim is Bound; the deletion then goes on by itself. If the claim hangs, repair what keeps it Pending, or delete it if nobody needs it.
  seen: 'Snapshot shop/data-1 belonging to VolumeGroupSnapshot shop/nightly is being used to restore a PVC'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'cannot find default group snapshot class'
  lasts: true
  means: 'the VolumeGroupSnapshot names no VolumeGroupSnapshotClass, and no default was found'
  cure: 'Make it again with spec.volumeGroupSnapshotClassName, or give the class of this driver the annotation groupsnapshot.storage.kubernetes.io/is-default-class: "true".'
  run:
  - {changes: 'kubectl annotate volumegroupsnapshotclass <class> --overwrite groupsnapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'checkAndUpdateGroupSnapshotClass failed to setDefaultClass cannot find default group snapshot class'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'failed to take group snapshot {snapshot} without a group snapshot class'
  lasts: true
  means: 'the VolumeGroupSnapshot names no VolumeGroupSnapshotClass, and no default was found'
  cure: 'Make it again with spec.volumeGroupSnapshotClassName, or give the class of this driver the annotation groupsnapshot.storage.kubernetes.io/is-default-class: "true".'
  run:
  - {changes: 'kubectl annotate volumegroupsnapshotclass <class> --overwrite groupsnapshot.storage.kubernetes.io/is-default-class=true', if: 'for the class of this driver'}
  seen: 'failed to create group snapshot content with error failed to get input parameters to create group snapshot nightly: "failed to take group snapshot nightly without a group snapshot class"'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'cannot snapshot a non-CSI volume'
  lasts: true
  means: 'a claim that the VolumeGroupSnapshot selects has a volume that no CSI driver serves, such as a local disk'
  cure: 'Make the VolumeGroupSnapshot again with labels in spec.source.selector that only claims of one Ceph driver have.'
  seen: 'Cannot snapshot a non-CSI volume: local-1'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'multiple PVs found for for volumeHandle:[{handle}]'
  lasts: true
  means: 'several PersistentVolumes stand for the same volume in Ceph ({handle})'
  cure: 'Keep the one whose claim is used. Set the reclaim policy of the others to Retain before you delete them: otherwise the volume in Ceph is deleted with them.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for each PersistentVolume of {handle} that is to go, first'}
  seen: 'findPersistentVolumeByCSIDriverHandle: multiple PVs found for for volumeHandle:[0001-0009-rook-ceph-1] and CSI driver:[rook-ceph.rbd.csi.ceph.com]'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/groupsnapshot_controller_helper.go
- says: 'VolumeGroupSnapshot CRDs were not found; disabling the VolumeGroupSnapshot feature'
  weak: true
  means: 'the CRDs for group snapshots are missing or too old, so csi-snapshotter takes none'
  cure: 'Nothing to do if you use no VolumeGroupSnapshots. Otherwise install the CRDs and the snapshot-controller of the release of csi-snapshotter that runs, and restart the controller pods of the drivers.'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'if you use group snapshots, in the release of csi-snapshotter'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'then'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  seen: 'VolumeGroupSnapshot CRDs were not found; disabling the VolumeGroupSnapshot feature for this run. Install the VolumeGroupSnapshot CRDs to use this feature: context deadline exceeded'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/cmd/csi-snapshotter/main.go
- says: 'because expansion previously failed with infeasible error'
  weak: true
  means: 'the driver refused the new size as impossible, and csi-resizer now waits some minutes before each new try'
  cure: 'An earlier event VolumeResizeFailed of the claim gives the real reason. Mend that, or with Kubernetes 1.32 and later ask for less again: any size above the present one is allowed.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} status.capacity.storage'
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"resources":{"requests":{"storage":"<size>"}}}}''', if: 'from Kubernetes 1.32, to ask for less, but more than it has'}
  seen: 'skipping volume expansion for pvc shop/data, because expansion previously failed with infeasible error'
  source: https://github.com/kubernetes-csi/external-resizer/blob/release-2.2/pkg/controller/expand_and_recover.go
- says: 'cannot delete: ClientProfileReplication CRs still reference this profile'
  means: 'a ClientProfileReplication still names the ClientProfile'
  cure: 'Delete the ClientProfileReplication objects first; the ClientProfile then goes by itself.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete clientprofilereplications.csi.ceph.io <name>', if: 'for each one that names this ClientProfile'}
  seen: 'failed to reconcile ClientProfileReplication: cannot delete: ClientProfileReplication CRs still reference this profile: [dr]'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/clientprofile_controller.go
- says: 'Failed to parse owner ref annotation on CSI Driver'
  lasts: true
  means: 'the annotation by which the operator knows its CSIDriver was changed by hand'
  cure: 'Delete that CSIDriver; the operator writes it again. Volumes that are mounted stay so; only new mounts wait until it is back.'
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'for the CSIDriver of this Driver'}
  seen: 'Failed to parse owner ref annotation on CSI Driver'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/controller/driver_controller.go
- says: 'csi.ceph.io {...}''.name'' cannot be empty'
  lasts: true
  means: 'a reference to another object has no name'
  cure: 'Write the name into the field that the message gives: a ConfigMap in spec.imageSet and spec.encryption.configMapName, a CephConnection in spec.cephConnectionRef. Or leave out spec.imageSet or spec.encryption as a whole.'
  seen: 'Driver.csi.ceph.io "rook-ceph.rbd.csi.ceph.com" is invalid: spec.imageSet: Invalid value: "object": ''.name'' cannot be empty'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- says: 'OPERATOR_NAMESPACE must be set'
  lasts: true
  means: 'the operator of the CSI drivers was not told its own namespace'
  cure: 'Set the variable OPERATOR_NAMESPACE of its Deployment to the namespace where it runs, or apply csi-operator.yaml of your Rook release again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env deployment/ceph-csi-controller-manager -c manager OPERATOR_NAMESPACE={object_ns}'}
  seen: 'manager requires namespace to be registered for controllers to reconcile {"error": "OPERATOR_NAMESPACE must be set"}'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/internal/utils/core.go
- says: 'file exists in socketPath {path} but it''s not a socket'
  lasts: true
  means: 'something else lies where the node plugin wants its socket ({path})'
  cure: 'A folder there mostly comes from a hostPath mount with the wrong path. Move it away on the node, and delete the node plugin pod there; volumes that are mounted stay so.'
  run:
  - {changes: 'mv <path> <new place>', on: '{node}', if: 'for the path on the node that the pod sees as {path}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then'}
  seen: 'file exists in socketPath /registration/rook-ceph.rbd.csi.ceph.com-reg.sock but it''s not a socket.: &{name:x}'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/release-2.17/pkg/util/util_unix.go
- says: 'is immutable after creation except resources.requests'
  lasts: true
  means: 'more than the size of a bound claim was changed, and Kubernetes allows nothing else'
  cure: 'Put the former values back into the manifest, the chart values or the GitOps source. For another StorageClass, access mode or volume mode make a new claim and copy the data. Do not delete the old claim before that: its data goes with it, unless the reclaim policy is Retain.'
  seen: 'PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/apis/core/validation/validation.go
- says: 'spec.persistentvolumesource{...}immutable after creation'
  lasts: true
  means: 'details of the driver were changed in a PersistentVolume, and Kubernetes fixes them when it is made'
  cure: 'Put the former values back, or make it anew: end the pods that use it, set its reclaim policy to Retain, and save it and its claim as YAML. Then delete both and create them with the new values, without uid and resourceVersion in spec.claimRef.'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'before it is made anew'}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  - {reads: 'kubectl -n {claim_ns} get pvc {claim} -o yaml > claim-{claim}.yaml'}
  seen: 'The PersistentVolume "pvc-1" is invalid: spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/apis/core/validation/validation.go
- says: 'Cannot bind to requested volume "{volume}": the volume is marked for deletion'
  lasts: true
  means: 'PersistentVolume {volume}, which the claim names, is being deleted'
  cure: 'If its data is needed, set its reclaim policy to Retain at once and save it as YAML. When it is gone, create it again from that, without uid and resourceVersion; the claim then binds to it.'
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is needed, at once'}
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml', if: 'after that, so that the copy has Retain too'}
  seen: 'Cannot bind to requested volume "pvc-1": the volume is marked for deletion "pvc-1"'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'waiting for pod {pod} to be scheduled'
  weak: true
  means: 'the claim gets its volume only when pod {pod} has a node, and no node takes that pod'
  cure: 'Repair what keeps every node from taking pod {pod}; the volume is then made by itself.'
  seen: 'waiting for pod web-0 to be scheduled'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.34/pkg/controller/volume/persistentvolume/pv_controller.go
- says: '{driver} CSI driver is not installed on the node'
  means: 'the node plugin of {driver} has not registered on these nodes, so the scheduler gives them no pod with its volumes'
  cure: 'See whether a node plugin pod runs on each node that shall take the pod. If none is there, its tolerations or node affinity keep it away: set them under nodePlugin of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS and CSI_PLUGIN_NODE_AFFINITY).'
  look: ['Pods {operator_ns} app={driver}-nodeplugin']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS and CSI_PLUGIN_NODE_AFFINITY'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {driver}', if: 'from Rook 1.20, for nodePlugin'}
  seen: '0/3 nodes are available: 3 rook-ceph.rbd.csi.ceph.com CSI driver is not installed on the node.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
- says: 'Internal error occurred: {count} default StorageClasses were found'
  lasts: true
  means: '{count} StorageClasses are marked as default, and this release of Kubernetes allows only one'
  cure: 'Take the annotation storageclass.kubernetes.io/is-default-class off all but one. Claims that name their class work meanwhile.'
  run:
  - {changes: 'kubectl annotate storageclass <class> storageclass.kubernetes.io/is-default-class-', if: 'for all of them but one'}
  seen: 'persistentvolumeclaims "data" is forbidden: Internal error occurred: 2 default StorageClasses were found'
  source: https://github.com/kubernetes/kubernetes/blob/release-1.24/plugin/pkg/admission/storage/storageclass/setdefault/admission.go
- says: 'Lost connection to CSI driver, exiting'
  weak: true
  means: 'the driver container in the same pod ended or stopped answering'
  cure: 'Repair what ends the container csi-rbdplugin or csi-cephfsplugin: after OOMKilled raise its memory limit. The side container restarts by itself.'
  seen: 'Lost connection to CSI driver, exiting'
  source: https://github.com/kubernetes-csi/csi-lib-utils/blob/master/connection/connection.go
- says: 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  lasts: true
  means: 'the VolumeSnapshotContent of this snapshot names another VolumeSnapshot, mostly after the snapshot was deleted and made again or restored from a backup'
  cure: 'Write name and namespace of the VolumeSnapshot into spec.volumeSnapshotRef of a new VolumeSnapshotContent with the same snapshotHandle, without uid, and let the snapshot use that one. Set deletionPolicy: Retain before you delete the old one.'
  run:
  - {changes: 'kubectl patch volumesnapshotcontent <content> --type merge -p ''{"spec":{"deletionPolicy":"Retain"}}''', if: 'for the old content, first'}
  seen: 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  source: https://github.com/kubernetes-csi/external-snapshotter/blob/release-8.6/pkg/common-controller/snapshot_controller.go
- says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  lasts: true
  means: 'Ceph lacks something that a new image needs: the pool in dataPool of StorageClass {class}, or the RADOS namespace that the CSI configuration names'
  cure: 'Compare dataPool of the StorageClass with "ceph osd lspools", and radosNamespace in the CSI configuration with "rbd namespace ls" of the pool. Create what is missing (CephBlockPool, CephBlockPoolRadosNamespace); waiting claims are then tried again by themselves.'
  look: ['StorageClass/{class} parameters.dataPool', 'StorageClass/{class} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd namespace ls {pool}'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/CreateRequest.cc
- says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  if: ['StorageClass/{class} parameters.dataPool']
  lasts: true
  means: 'pool {value}, which StorageClass {class} names as dataPool, does not exist in Ceph'
  cure: 'Create {value} as a CephBlockPool, or recreate StorageClass {class} with a dataPool that exists. Deleting a StorageClass touches no volume, and waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl replace --force -f {class}.yaml', if: 'if {value} is the wrong name, with a dataPool that exists'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-ec": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/CreateRequest.cc
- says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  if: ['StorageClass/{class} parameters.pool', 'StorageClass/{class} no parameters.dataPool']
  lasts: true
  means: 'the RADOS namespace that the CSI configuration names for this cluster does not exist in pool {value}'
  cure: 'Create it with a CephBlockPoolRadosNamespace, or "rbd namespace create" in an external cluster. Waiting claims are then tried again by themselves. If no namespace is meant, set clusterID of the StorageClass to the cluster itself.'
  look: ['StorageClass/{class} parameters.clusterID']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd namespace ls {value}'}
  - {changes: 'rbd namespace create {value}/<namespace>', on: 'a host of Ceph', if: 'for an external cluster'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/image/CreateRequest.cc
- says: 'rbd: ret=-30, Read-only file system'
  lasts: true
  means: 'the image is the secondary copy of a mirrored volume, and Ceph lets nobody change it there'
  cure: 'Do it on the cluster where the volume is primary. If this cluster is to take over, set replicationState: primary in its VolumeReplication, but only after the other side is demoted or surely down, or both sides get different data.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'if this cluster is to take over, after the other side is demoted or surely down'}
  seen: 'rpc error: code = Internal desc = rbd: ret=-30, Read-only file system'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'desc = rbd image {image} has {count} snapshots'
  means: 'image {image}, which is to be copied, has {count} snapshots, and above a limit (450 unless it was changed) ceph-csi makes no more copies, since the kernel maps no image with many more'
  cure: 'Wait a while first: ceph-csi has told Ceph to make older copies independent, which frees their snapshots, and it tries again by itself. If the number does not fall, delete VolumeSnapshots that nobody needs any more, and look for tasks that fail.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd snap ls --all {image}'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list'}
  seen: 'rpc error: code = ResourceExhausted desc = rbd image replicapool/csi-vol-1 has 451 snapshots'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'desc = {volume} image does not exist'
  lasts: true
  means: 'the volume to copy is not in Ceph any more: its image was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: 'Do not delete the source claim. Look for its image (spec.csi.volumeAttributes.imageName of its PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it lies in the trash. If it is gone, fill the new claim from a VolumeSnapshot or a backup.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls <pool>', if: 'with the pool of the source volume'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore <pool>/<id>', if: 'if its image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls <pool>', if: 'otherwise, to look for it under another name'}
  seen: 'rpc error: code = NotFound desc = 0001-0009-rook-ceph-0000000000000002-1 image does not exist'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'desc = volume ID {volume} not found'
  lasts: true
  means: 'the image of this volume is not in its pool any more: it was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: 'Do not delete the claim. Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it lies in the trash.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<image>', if: 'if it was renamed'}
  seen: 'rpc error: code = NotFound desc = volume ID 0001-0009-rook-ceph-0000000000000002-1 not found'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'has not snapshot feature(layering)'
  lasts: true
  means: 'the image of this volume was made without the feature layering, which snapshots and copies need and which cannot be added later'
  cure: 'Create a claim from a StorageClass whose imageFeatures has layering, copy the data there from a pod that mounts both, and use that one.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageFeatures']
  seen: 'rpc error: code = InvalidArgument desc = volume(0001-0009-rook-ceph-0000000000000002-1) has not snapshot feature(layering)'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'code = InvalidArgument desc = strconv.ParseBool: parsing "{word}": invalid syntax'
  lasts: true
  means: 'parameter encrypted of the StorageClass is {word}, and ceph-csi takes only true and false'
  cure: 'Recreate the StorageClass with encrypted: "true" or "false". Deleting a StorageClass touches no volume, and waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with "true" or "false" for encrypted'}
  seen: 'rpc error: code = InvalidArgument desc = strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/encryption.go
- says: 'invalid value set in ''encrypted'': {word} (should be'
  lasts: true
  means: 'parameter encrypted of the StorageClass is {word}, and ceph-csi takes only true and false'
  cure: 'Recreate the StorageClass with encrypted: "true" or "false". Deleting a StorageClass touches no volume, and waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with "true" or "false" for encrypted'}
  seen: 'failed to init KMS: invalid value set in ''encrypted'': yes (should be "true" or "false"): strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/crypto.go
- says: 'failed to parse backingSnapshot: strconv.ParseBool: parsing "{word}"'
  lasts: true
  means: 'backingSnapshot of the StorageClass is {word}, and ceph-csi takes only true and false'
  cure: 'Recreate the StorageClass with backingSnapshot: "true" or "false", or without it: claims that only read a snapshot then become views of it by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with "true" or "false" for backingSnapshot, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = failed to parse backingSnapshot: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/store/volumeoptions.go
- says: 'parameter ''{field}'' cannot be empty'
  lasts: true
  means: 'parameter {field} stands in the StorageClass, or in the volume if it was made by hand, but is empty'
  cure: 'Recreate the StorageClass with a value for {field}, or without the line. In a PersistentVolume that was made by hand, it stands in spec.csi.volumeAttributes, and the volume must be made anew with reclaim policy Retain.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was made by hand, with a value for {field} or without it'}
  seen: 'rpc error: code = InvalidArgument desc = parameter ''pool'' cannot be empty'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/store/volumeoptions.go
- says: 'empty cluster ID to provision volume from'
  lasts: true
  means: 'the StorageClass has no parameter clusterID, or an empty one'
  cure: 'Recreate the StorageClass with clusterID set to the namespace of the CephCluster. Deleting a StorageClass touches no volume, and waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with clusterID set to {ns} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = empty cluster ID to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'empty volume name prefix to provision volume from'
  lasts: true
  means: 'volumeNamePrefix stands in the StorageClass, but is empty'
  cure: 'Recreate the StorageClass without volumeNamePrefix; images are then named csi-vol- and a number. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without volumeNamePrefix'}
  seen: 'rpc error: code = InvalidArgument desc = empty volume name prefix to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'empty namespace name to provision volume from'
  lasts: true
  means: 'radosNamespace stands in the StorageClass, but is empty'
  cure: 'Recreate the StorageClass without radosNamespace. A RADOS namespace is chosen by clusterID: take it from status.info.clusterID of the CephBlockPoolRadosNamespace.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without radosNamespace'}
  seen: 'rpc error: code = InvalidArgument desc = empty namespace name to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'empty snapshot name prefix to provision snapshot from'
  lasts: true
  means: 'snapshotNamePrefix stands in the VolumeSnapshotClass, but is empty'
  cure: 'Recreate the VolumeSnapshotClass without snapshotNamePrefix, and make the snapshot again. Snapshots that exist are not touched.'
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'without snapshotNamePrefix'}
  seen: 'rpc error: code = InvalidArgument desc = empty snapshot name prefix to provision snapshot from'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'empty pool name in which rbd image will be created'
  lasts: true
  means: 'pool stands in the VolumeSnapshotClass, but is empty'
  cure: 'Recreate the VolumeSnapshotClass without pool, and make the snapshot again; it then lies in the pool of its volume. Snapshots that exist are not touched.'
  run:
  - {reads: 'kubectl get volumesnapshotclass <class> -o yaml > snapshotclass.yaml', if: 'for the class of the snapshot'}
  - {changes: 'kubectl replace --force -f snapshotclass.yaml', if: 'without pool'}
  seen: 'rpc error: code = InvalidArgument desc = empty pool name in which rbd image will be created'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'desc = failed to parse {field} {word}: strconv.ParseUint'
  lasts: true
  means: '{field} of the StorageClass is {word}, and must be a plain number without a unit'
  cure: 'Recreate the StorageClass with {field} as a number, sizes in bytes: for example "4194304" instead of 4M. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a plain number for {field}'}
  seen: 'rpc error: code = InvalidArgument desc = failed to parse objectSize 4M: strconv.ParseUint: parsing "4M": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/controllerserver.go
- says: 'missing required parameter imageFeatures'
  lasts: true
  means: 'this old release of ceph-csi wants imageFeatures to be named, and the StorageClass, or the volume if it was made by hand, does not name them'
  cure: 'Recreate the StorageClass with imageFeatures: layering. In a PersistentVolume that was made by hand, add it to spec.csi.volumeAttributes. Rook 1.9 and later (ceph-csi 3.6) no longer need it.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was made by hand, with layering as imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = missing required parameter imageFeatures'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.5/internal/rbd/controllerserver.go
- says: 'size mismatches, requested volume size {size} and source {kind} size {wanted}'
  lasts: true
  means: 'this old release of ceph-csi makes copies only of exactly the size of their source, which is {wanted} bytes'
  cure: 'Make the claim again with {wanted} bytes, and enlarge it when it is bound; or upgrade Rook to 1.8 or later, which makes larger copies.'
  seen: 'rpc error: code = InvalidArgument desc = size mismatches, requested volume size 2147483648 and source snapshot size 1073741824'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.4/internal/rbd/controllerserver.go
- says: 'encrypted volumes do not support resize'
  lasts: true
  means: 'this old release of ceph-csi cannot enlarge encrypted volumes'
  cure: 'Upgrade Rook to 1.8 or later; the volume is then enlarged by itself. Until then, copy the data into a new claim of the size you need.'
  seen: 'rpc error: code = InvalidArgument desc = encrypted volumes do not support resize (replicapool/csi-vol-1)'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.3/internal/rbd/controllerserver.go
- says: 'cannot set pool for snapshot-backed volume'
  lasts: true
  means: 'a claim that only reads a CephFS snapshot becomes a view of it, and ceph-csi before 3.10 refuses that if the StorageClass has the parameter pool'
  cure: 'Upgrade Rook to 1.13 or later. Until then, make a second StorageClass without pool for such claims, or one with backingSnapshot: "false", which makes full copies.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl create -f {storageclass}.yaml', if: 'until the upgrade, with another name and without pool in the file'}
  seen: 'rpc error: code = InvalidArgument desc = cannot set pool for snapshot-backed volume'
  source: https://github.com/ceph/ceph-csi/issues/3820
- says: 'cloning snapshot-backed volumes is currently not supported'
  lasts: true
  means: 'the volume to copy is itself only a view of a CephFS snapshot, and ceph-csi before 3.10 cannot copy such volumes'
  cure: 'Fill the new claim from the VolumeSnapshot itself instead, or upgrade Rook to 1.13 or later.'
  seen: 'rpc error: code = InvalidArgument desc = cloning snapshot-backed volumes is currently not supported'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.9/internal/cephfs/controllerserver.go
- says: 'none of the configured topology pools {...} matched passed in pool name ({pool})'
  lasts: true
  means: 'the volume or snapshot lies in pool {pool}, which topologyConstrainedPools of the StorageClass does not name'
  cure: 'Recreate the StorageClass with an entry for {pool} in topologyConstrainedPools, or restore with a StorageClass that has one. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an entry for {pool} in topologyConstrainedPools'}
  seen: 'rpc error: code = Internal desc = none of the configured topology pools (&[{PoolName:zone-a}]) matched passed in pool name (zone-b)'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/topology.go
- says: 'failed to parse JSON encoded topology constrained pools parameter'
  lasts: true
  means: 'topologyConstrainedPools of the StorageClass is no valid JSON list, mostly for a missing comma, quote or bracket'
  cure: 'Correct the list and recreate the StorageClass with it. Deleting a StorageClass touches no volume, and waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with valid JSON in topologyConstrainedPools'}
  seen: 'failed to parse JSON encoded topology constrained pools parameter ([ {"poolName":"zone-a" ]): invalid character'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/topology.go
- says: 'duplicate label "{label}" found in domain labels'
  lasts: true
  means: 'the driver is told twice to take its topology from the node label {label}, and so does not start'
  cure: 'Name {label} only once in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS). The pods then start by themselves.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_TOPOLOGY_DOMAIN_LABELS'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <driver>', if: 'from Rook 1.20, for nodePlugin.topology.domainLabels'}
  seen: 'duplicate label "topology.kubernetes.io/zone" found in domain labels'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/topology.go
- says: 'failed to parse KMS configuration:'
  lasts: true
  means: 'the list of key stores for encrypted volumes is no valid JSON, mostly for a comma or quote too much or too few'
  cure: 'Correct config.json in the ConfigMap rook-ceph-csi-kms-config (without Rook: ceph-csi-encryption-kms-config). The pods read it anew after a minute, and waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-csi-encryption-kms-config', if: 'instead, without Rook'}
  seen: 'invalid encryption kms configuration: failed to parse KMS configuration: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms.go
- says: 'failed to get KMS provider, missing'
  lasts: true
  means: 'the key store that encryptionKMSID names has no line encryptionKMSType, so ceph-csi does not know of what kind it is'
  cure: 'Add encryptionKMSType to its entry in the ConfigMap rook-ceph-csi-kms-config, for example vault, vaulttokens or metadata. For volumes that exist it must be the kind that they were made with.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'failed to get KMS provider, missingconfiguration option "encryptionKMSType" or "KMS_PROVIDER"'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms.go
- says: 'failed to convert KMS configuration section: {id}'
  lasts: true
  means: 'the entry {id} in the list of key stores is plain text, and must be an object with settings'
  cure: 'Write the entry {id} in the ConfigMap rook-ceph-csi-kms-config as a JSON object with encryptionKMSType and the settings of that kind.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'invalid encryption kms configuration: failed to convert KMS configuration section: vault-test'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms.go
- says: 'could not convert contents of "{id}" to'
  lasts: true
  means: 'the key {id} of the ConfigMap with the key stores does not hold valid JSON'
  cure: 'Put all key stores into one key config.json of the ConfigMap rook-ceph-csi-kms-config, as the documentation of Rook has it, or correct the JSON under {id}.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'could not convert contents of "vault-test" to s config section'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms.go
- says: 'configuration option not set: {option}'
  unless: 'not set: CLIENT_CERT'
  lasts: true
  means: 'the key store for encrypted volumes lacks the setting {option}'
  cure: 'Add {option} to its entry in the ConfigMap rook-ceph-csi-kms-config; a login, such as an access key or a certificate, belongs into the secret that the entry names. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'for a setting'}
  - {changes: 'kubectl -n {operator_ns} patch secret <name> --type merge -p ''{"stringData":{"{option}":"<value>"}}''', if: 'for a login, in the secret that the entry names'}
  seen: 'invalid encryption kms configuration: configuration option not set: vaultAddress'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault.go
- says: 'configuration option not set: CLIENT_CERT'
  lasts: true
  means: 'the secret with the login for the key store has no CLIENT_CERT, or for KMIP no CLIENT_KEY, which ceph-csi reports by the same name'
  cure: 'Add what is missing to the secret ceph-csi-kmip-credentials or ceph-csi-azure-credentials in the namespace of the CSI pods, or to the one that the entry in rook-ceph-csi-kms-config names. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit secret <name>', if: 'to add CLIENT_CERT or CLIENT_KEY'}
  seen: 'invalid encryption kms configuration: configuration option not set: CLIENT_CERT'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kmip.go
- says: 'configuration option not valid: expected string for "{option}"'
  lasts: true
  means: '{option} of the key store for encrypted volumes stands without quotes, and ceph-csi takes only text there'
  cure: 'Put the value of {option} in the ConfigMap rook-ceph-csi-kms-config into quotes, "true" instead of true. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'configuration option not valid: expected string for "vaultCAVerify", but got bool'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault.go
- says: 'configuration option not valid: expected float64 for "{option}"'
  lasts: true
  means: '{option} of the key store for encrypted volumes stands in quotes, and must be a number'
  cure: 'Take the quotes away from {option} in the ConfigMap rook-ceph-csi-kms-config. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  seen: 'configuration option not valid: expected float64 for "READ_TIMEOUT", but got string'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms_util.go
- says: 'failed to parse ''vaultCAVerify'''
  lasts: true
  means: 'vaultCAVerify of the key store for encrypted volumes is neither "true" nor "false"'
  cure: 'Set vaultCAVerify to "true" or "false" in the ConfigMap rook-ceph-csi-kms-config, or in the ConfigMap ceph-csi-kms-config of the namespace that has its own. With "false" the certificate of Vault is not checked.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  - {changes: 'kubectl -n {claim_ns} edit configmap ceph-csi-kms-config', if: 'if the namespace of the claim has its own'}
  seen: 'failed to parse ''vaultCAVerify'': strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault.go
- says: 'missing "encryptionPassphrase" in storageclass secret'
  lasts: true
  means: 'the keys of these volumes are locked with a passphrase from the CSI secret, and that secret has none'
  cure: 'Name a secret of your own under secretName in the entry of rook-ceph-csi-kms-config, with encryptionPassphrase in it, or add encryptionPassphrase to the secret that the StorageClass names. For volumes that exist it must be the very passphrase that they were made with.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'to name a secret of your own under secretName'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'for that secret or that of the StorageClass, with the very passphrase of the volumes that exist'}
  seen: 'invalid encryption kms configuration: missing "encryptionPassphrase" in storageclass secret'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/secretskms.go
- says: 'encryption kms configuration: {...}failed to get Secret {where}/{secret}: secrets'
  lasts: true
  means: 'the key store of encrypted volumes takes its passphrase or login from secret {secret} in namespace {where}, which does not exist'
  cure: 'Create secret {secret} in namespace {where}; waiting volumes are then tried again by themselves. If volumes were made with it before, bring the old one back from a backup: a new passphrase opens none of them.'
  run:
  - {changes: 'kubectl -n {where} create secret generic {secret} --from-literal=encryptionPassphrase=<passphrase>', if: 'for a passphrase, with the old one if volumes were made with it'}
  seen: 'invalid encryption kms configuration: failed to get Secret default/storage-encryption-secret: secrets "storage-encryption-secret" not found'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/secretskms.go
- says: 'failed to get CA certificate from secret {secret}: secrets'
  lasts: true
  means: 'vaultCAFromSecret names secret {secret} with the certificate authority of Vault, which exists neither in the namespace of the claim nor in that of the CSI pods'
  cure: 'Create secret {secret} in the namespace of the CSI pods, with the certificate in PEM form under the key cert. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} create secret generic {secret} --from-file=cert=<pem file>', if: 'with the certificate authority of Vault'}
  seen: 'failed to initialize Vault certificates: failed to get CA certificate from secret vault-ca: secrets "vault-ca" not found'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault_tokens.go
- says: 'failed to get CA certificate from secret {secret}: failed to parse certificates'
  lasts: true
  means: 'secret {secret} with the certificate authority of Vault has no key cert'
  cure: 'Put the certificate in PEM form under the key cert of secret {secret}, in the namespace of the claim if it has one of that name, else in that of the CSI pods.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret {secret} -p "{\"data\":{\"cert\":\"$(base64 -w0 <pem file>)\"}}"', if: 'in the namespace of the claim if it has this secret, else in {operator_ns}'}
  seen: 'failed to initialize Vault certificates: failed to get CA certificate from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault_tokens.go
- says: 'failed to get client certificate from secret {secret}: failed to parse certificates'
  lasts: true
  means: 'the secret that vaultClientCertFromSecret names for the login at Vault has no key cert'
  cure: 'Put the client certificate in PEM form under the key cert of the secret that vaultClientCertFromSecret names, and its private key under the key "key" of the one that vaultClientCertKeyFromSecret names. The message itself may name the wrong secret: {secret}.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"cert\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret in vaultClientCertFromSecret'}
  seen: 'failed to initialize Vault certificates: failed to get client certificate from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault_tokens.go
- says: 'failed to get client certificate key from secret {secret}: failed to parse certificates'
  lasts: true
  means: 'the secret that vaultClientCertKeyFromSecret names for the login at Vault has no key named "key"'
  cure: 'Put the private key of the client certificate in PEM form under the key "key" of the secret that vaultClientCertKeyFromSecret names. The message itself may name the wrong secret: {secret}.'
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> -p "{\"data\":{\"key\":\"$(base64 -w0 <pem file>)\"}}"', if: 'for the secret in vaultClientCertKeyFromSecret'}
  seen: 'failed to initialize Vault certificates: failed to get client certificate key from secret vault-ca: failed to parse certificates'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault_tokens.go
- says: 'failed to get ServiceAccount {where}/{account}: serviceaccounts'
  lasts: true
  means: 'ceph-csi logs in at Vault as the ServiceAccount {account} of the namespace of the claim, and {where} has none of that name'
  cure: 'Create ServiceAccount {account} in namespace {where}, and allow it in the Vault role for the CSI driver. Waiting volumes are tried again by themselves.'
  run:
  - {changes: 'kubectl -n {where} create serviceaccount {account}'}
  seen: 'failed setting up token for default/ceph-csi-vault-sa: failed to get ServiceAccount default/ceph-csi-vault-sa: serviceaccounts "ceph-csi-vault-sa" not found'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/vault_sa.go
- says: 'KMS does not support access to user provided secret'
  lasts: true
  means: 'the volume is to be encrypted file by file, and this key store (Amazon, IBM Key Protect or KMIP) only serves volumes that are encrypted as a whole'
  cure: 'For RBD, recreate the StorageClass with encryptionType: block. For CephFS, choose another encryptionKMSID: Vault or a passphrase from a secret (metadata) can do it.'
  look:
  - 'StorageClass/{storageclass} parameters.encryptionType'
  - 'StorageClass/{storageclass} parameters.encryptionKMSID'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with block as encryptionType (RBD), or another encryptionKMSID (CephFS)'}
  seen: 'invalid encryption kms configuration: KMS does not support access to user provided secret'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/kms.go
- says: 'failed to decrypt DEK: {...}KMSInvalidStateException'
  lasts: true
  means: 'the key in Amazon KMS that opens these volumes is marked for deletion or otherwise out of use'
  cure: 'Cancel its deletion at once ("aws kms cancel-key-deletion", then "aws kms enable-key"): when the key is gone, all data of these volumes is lost. Pods then mount them again by themselves.'
  run:
  - {changes: 'aws kms cancel-key-deletion --key-id <key>', if: 'at once'}
  - {changes: 'aws kms enable-key --key-id <key>', if: 'then'}
  seen: 'failed to decrypt DEK: KMSInvalidStateException: arn:aws:kms:eu-west-1:111122223333:key/1 is pending deletion.'
  source: https://docs.aws.amazon.com/goto/WebAPI/kms-2014-11-01/CancelKeyDeletion
- says: 'failed to assume role with web identity token: {...}AccessDenied'
  lasts: true
  means: 'Amazon does not let the CSI pods take the role awsRoleARN, since its trust policy does not name their ServiceAccount or this cluster as identity provider'
  cure: 'Add the identity provider of this cluster and the ServiceAccounts of the CSI pods to the trust policy of the role in Amazon IAM. Waiting volumes are tried again by themselves.'
  seen: 'failed to assume role with web identity token: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/aws_sts_metadata.go
- says: 'key rotation unsupported for non block encrypted device'
  lasts: true
  means: 'a job is to change the key of a volume that is encrypted file by file or not at all, and only volumes with encryptionType block can do that'
  cure: 'Remove the annotation keyrotation.csiaddons.openshift.io/schedule from such claims, their namespace or StorageClass, so that no more jobs fail. The volume is well.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} keyrotation.csiaddons.openshift.io/schedule-', if: 'if the claim has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no other claim there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} keyrotation.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'rpc error: code = Internal desc = key rotation unsupported for non block encrypted device'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/encryption.go
- says: 'failed to get the device path for "{image}": %!w(<nil>)'
  means: 'the key of an encrypted volume can only be changed on a node where it is mapped, and image {image} is not mapped there now'
  cure: 'Nothing is broken: the next job changes the key when a pod uses the volume. If one does, look whether it runs on the node of the message, and delete it once so that the volume is mapped anew.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'if a pod on that node uses the volume'}
  seen: 'rpc error: code = Internal desc = failed to get the device path for "replicapool/csi-vol-1": %!w(<nil>)'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/encryption.go
- says: 'failed to stash JSON image metadata for image ({image}) at path ({path}): {...}no space left on device'
  lasts: true
  means: 'the disk of this node that holds /var/lib/kubelet is full, so no volume can be mounted there'
  cure: 'Free space on that disk: remove unused container images ("crictl rmi --prune") and old logs, or enlarge it. Volumes are then mounted by themselves; nothing in Ceph is affected.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if the node can pull its images again'}
  - {reads: 'df -h /var/lib/kubelet', on: '{node}'}
  seen: 'failed to stash JSON image metadata for image (replicapool/csi-vol-1) at path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): open image-meta.json: no space left on device'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/rbd_util.go
- says: 'failed to stash JSON image metadata for image ({image}) at path ({path}): {...}read-only file system'
  lasts: true
  means: 'the disk of this node that holds /var/lib/kubelet has become read-only, mostly after an error of the disk'
  cure: 'Look in the kernel log of the node for errors of that disk, move its pods away (kubectl drain), and check its file system or replace the disk. Volumes in Ceph are not affected.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'before the disk is checked or replaced'}
  - {reads: 'dmesg -T | grep -i -e error -e remount', on: '{node}'}
  seen: 'failed to stash JSON image metadata for image (replicapool/csi-vol-1) at path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): open image-meta.json: read-only file system'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/rbd_util.go
- says: 'failed to unmarshall stashed JSON image metadata from path ({path}):'
  lasts: true
  means: 'the file {path}, in which the node keeps how a volume is mapped, was cut off by a crash or a full disk, so the volume can be neither released nor enlarged there'
  cure: 'Make sure that no pod on this node uses the volume, and unmap its image in the node plugin pod ("rbd device list", then "rbd device unmap"). Then delete {path} on the node; the kubelet releases the volume by itself. The data in Ceph is not touched.'
  run:
  - {reads: 'kubectl -n {operator_ns} exec <node plugin pod> -c csi-rbdplugin -- rbd device list', if: 'when no pod on {node} uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} exec <node plugin pod> -c csi-rbdplugin -- rbd device unmap <device>', if: 'for the device of its image'}
  - {changes: 'rm {path}', on: '{node}', if: 'when it is unmapped'}
  seen: 'failed to unmarshall stashed JSON image metadata from path (/var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json): unexpected end of JSON input'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/rbd_util.go
- says: 'desc = Failed as missing stash (internal open {path}: no such file'
  means: 'the node does not find the file in which it keeps how this volume is mapped, so it cannot enlarge the file system'
  cure: 'The image in Ceph has its new size already. Delete the pod that uses the volume, so that it is mounted anew; its file system is then enlarged by itself.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the pod that uses the volume'}
  seen: 'rpc error: code = Internal desc = Failed as missing stash (internal open /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/image-meta.json: no such file or directory)'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/errors.go
- says: 'failed to get device for stagingtarget path {path}'
  means: 'the volume is mounted on this node, but its image is no longer in the list of mapped devices there, so the file system cannot be enlarged'
  cure: 'The image in Ceph has its new size already. Delete the pod that uses the volume, so that it is mapped anew; its file system is then enlarged by itself.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the pod that uses the volume'}
  seen: 'rpc error: code = Internal desc = failed to get device for stagingtarget path /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/nodeserver.go
- says: 'failed to read config file "{file}": rados: ret=-22'
  lasts: true
  means: 'the ceph.conf that the CSI pods are given has an error in it, so they reach no Ceph cluster'
  cure: 'Correct the ConfigMap csi-ceph-conf-override (without Rook: ceph-config), or delete it to have the default again. Then restart the Rook operator, which gives the CSI pods the new file.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap csi-ceph-conf-override'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when it is corrected'}
  - {changes: 'kubectl -n {operator_ns} edit configmap ceph-config', if: 'instead, without Rook'}
  seen: 'failed to read config file "/etc/ceph/ceph.conf": rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/conn_pool.go
- says: 'error creating a temporary keyfile{...}/tmp/csi/keys/{file}: no such file'
  lasts: true
  means: 'the CSI pods lack the folder /tmp/csi/keys, since their manifests are older than the ceph-csi image'
  cure: 'Take the image that belongs to this release: with Rook, remove ROOK_CSI_CEPH_IMAGE or upgrade Rook. Without Rook, apply the manifests of the release of the image, which have an emptyDir at /tmp/csi/keys.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'with Rook'}
  seen: 'rpc error: code = InvalidArgument desc = error creating a temporary keyfile (open /tmp/csi/keys/keyfile-853935555: no such file or directory)'
  source: https://github.com/rook/rook/issues/3531
- says: 'rbdhardmaxclonedepth flag value should be between 1 and 14'
  lasts: true
  means: 'hardMaxCloneDepth of the chart ceph-csi-rbd is 0 or above 14, so the provisioner does not start'
  cure: 'Set provisioner.hardMaxCloneDepth to a number from 1 to 14; the default is 8. The pods then start by themselves.'
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.hardMaxCloneDepth=8', if: 'with the version of the chart that is installed'}
  seen: 'rbdhardmaxclonedepth flag value should be between 1 and 14'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/cmd/cephcsi.go
- says: 'rbdsoftmaxclonedepth flag value should not be greater than rbdhardmaxclonedepth'
  lasts: true
  means: 'softMaxCloneDepth of the chart ceph-csi-rbd is above hardMaxCloneDepth, so the provisioner does not start'
  cure: 'Set provisioner.softMaxCloneDepth to a number that is not above provisioner.hardMaxCloneDepth; the defaults are 4 and 8. The pods then start by themselves.'
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.softMaxCloneDepth=4 --set provisioner.hardMaxCloneDepth=8', if: 'with the version of the chart that is installed'}
  seen: 'rbdsoftmaxclonedepth flag value should not be greater than rbdhardmaxclonedepth'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/cmd/cephcsi.go
- says: 'maxsnapshotsonimage flag value should be between 1 and 500'
  lasts: true
  means: 'maxSnapshotsOnImage of the chart ceph-csi-rbd is 0 or above 500, so the provisioner does not start'
  cure: 'Set provisioner.maxSnapshotsOnImage to a number from 1 to 500; the default is 450. The pods then start by themselves.'
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.maxSnapshotsOnImage=450', if: 'with the version of the chart that is installed'}
  seen: 'maxsnapshotsonimage flag value should be between 1 and 500'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/cmd/cephcsi.go
- says: 'minsnapshotsonimage flag value should be less than maxsnapshotsonimage'
  lasts: true
  means: 'minSnapshotsOnImage of the chart ceph-csi-rbd is above maxSnapshotsOnImage, so the provisioner does not start'
  cure: 'Set provisioner.minSnapshotsOnImage to a number below provisioner.maxSnapshotsOnImage; the defaults are 250 and 450. The pods then start by themselves.'
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> ceph-csi-rbd --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.minSnapshotsOnImage=250 --set provisioner.maxSnapshotsOnImage=450', if: 'with the version of the chart that is installed'}
  seen: 'minsnapshotsonimage flag value should be less than maxsnapshotsonimage'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/cmd/cephcsi.go
- says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  lasts: true
  means: 'pool {pool} does not mirror single images, or the volume is a copy whose source is not mirrored'
  cure: 'Set spec.mirroring.enabled: true and mode: image in CephBlockPool {pool}; a RADOS namespace needs the same in its CephBlockPoolRadosNamespace. If they are set, add flattenMode: force to the VolumeReplicationClass (Rook 1.15 and later), which first makes the copy independent of its source.'
  look: ['CephBlockPool/{pool} spec.mirroring']
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}''', if: 'if they are not set'}
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'if they are'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'then, with force as flattenMode in its parameters'}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  if: ['CephBlockPool/{pool} spec.replicated.size', 'CephBlockPool/{pool} no spec.mirroring.enabled']
  lasts: true
  means: 'mirroring is not switched on for pool {pool}, which holds this volume'
  cure: 'Set spec.mirroring.enabled: true and mode: image in CephBlockPool {pool}. The VolumeReplication is then tried again by itself.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"enabled":true,"mode":"image"}}}'''}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'failed to enable mirroring on "{pool}/{image}" with error: rbd: ret=-22'
  if: ['CephBlockPool/{pool} spec.mirroring.mode = pool']
  lasts: true
  means: 'pool {pool} mirrors all its images with journaling by itself (mode pool), and then no single ones can be switched on'
  cure: 'Set spec.mirroring.mode of CephBlockPool {pool} to image on both clusters, which VolumeReplications need. Every volume that is to be mirrored then needs its own VolumeReplication.'
  run:
  - {changes: 'kubectl -n {ns} patch cephblockpool {pool} --type merge -p ''{"spec":{"mirroring":{"mode":"image"}}}''', if: 'on both clusters, as new images are then no longer mirrored by themselves'}
  seen: 'rpc error: code = Internal desc = failed to enable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'failed to disable mirroring on "{image}" with error: rbd: ret=-16'
  lasts: true
  means: 'volumes that were copied from this one are still mirrored, and they need it as long as they are'
  cure: 'Delete the VolumeReplications of the copies first; this one then goes by itself.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd children {image}'}
  seen: 'rpc error: code = Internal desc = failed to disable image mirroring: failed to disable mirroring on "replicapool/csi-vol-1" with error: rbd: ret=-16, Device or resource busy'
  source: https://github.com/ceph/ceph/blob/main/src/librbd/api/Mirror.cc
- says: 'flattenMode"="{word}" is not supported'
  lasts: true
  means: 'flattenMode of the VolumeReplicationClass is {word}, and ceph-csi takes only never and force'
  cure: 'Recreate the VolumeReplicationClass with flattenMode: force, or without it. VolumeReplications that wait are tried again by themselves.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with force as flattenMode, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = "flattenMode"="yes" is not supported'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/csi-addons/rbd/replication.go
- says: 'mirroringMode {word} not supported'
  lasts: true
  means: 'mirroringMode of the VolumeReplicationClass is {word}, and ceph-csi takes only snapshot and journal'
  cure: 'Recreate the VolumeReplicationClass with mirroringMode: snapshot. VolumeReplications that wait are tried again by themselves.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with snapshot as mirroringMode'}
  seen: 'rpc error: code = InvalidArgument desc = mirroringMode image not supported'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/csi-addons/rbd/replication.go
- says: 'scheduling interval cannot be empty'
  lasts: true
  means: 'schedulingInterval stands in the VolumeReplicationClass, but is empty'
  cure: 'Recreate the VolumeReplicationClass with a schedulingInterval such as 5m, 1h or 1d, or without it.'
  run:
  - {reads: 'kubectl get volumereplicationclass <class> -o yaml > replicationclass.yaml', if: 'for the class of the VolumeReplication'}
  - {changes: 'kubectl replace --force -f replicationclass.yaml', if: 'with a schedulingInterval such as 5m, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = scheduling interval cannot be empty'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/csi-addons/rbd/replication.go
- says: 'mirroring is not enabled on {volume}, image is in disabled Mode'
  lasts: true
  means: 'this volume is not mirrored yet, and so can be neither promoted nor demoted'
  cure: 'Set replicationState: primary in the VolumeReplication on the cluster that holds the data; this starts the mirroring. Only then can it become secondary.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'on the cluster that holds the data'}
  seen: 'rpc error: code = InvalidArgument desc = mirroring is not enabled on 0001-0009-rook-ceph-0000000000000002-1, image is in disabled Mode'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/csi-addons/rbd/replication.go
- says: 'secondary image status is up=true and state=error'
  lasts: true
  means: 'the copy of the volume on this side cannot follow its primary, mostly since both sides were written to (split-brain), so its replication cannot be switched off'
  cure: 'See in "rbd mirror image status" what the error is, and make sure that the other side has the data you need. Then set replicationState: resync in the VolumeReplication here, which makes this copy anew; what was written only here is lost by that.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=error'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/replication.go
- says: 'secondary image status is up=true and state=syncing'
  means: 'the copy of the volume on this side is still being filled, so its replication cannot be switched off yet'
  cure: 'Wait until it says replaying; the VolumeReplication then goes on by itself. "rbd mirror pool status" shows how far it is.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=syncing'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/replication.go
- says: 'secondary image status is up=true and state=unknown'
  lasts: true
  means: 'the volume is secondary on both sides, so no one leads and its replication cannot be switched off'
  cure: 'Set replicationState: primary in the VolumeReplication of the side that has the newest data, and leave the other one secondary. This one then goes on by itself.'
  run:
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"replicationState":"primary"}}''', if: 'only on the side that has the newest data'}
  seen: 'rpc error: code = InvalidArgument desc = invalid arguments provided: secondary image status is up=true and state=unknown'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/replication.go
- says: 'Force resync to recover volume'
  lasts: true
  means: 'both sides of this mirrored volume were written to (split-brain) or the copy is in error, and it does not catch up by itself'
  cure: 'Make sure that the other side has the data you need, and copy away what exists only here. Then set replicationState: resync in the VolumeReplication on this side, which makes the copy anew.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = FailedPrecondition desc = system is not in a state required for the operation''s execution: image is in "error" state, description (split-brain). Force resync to recover volume'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.9/internal/rbd/replication.go
- says: 'not resyncing. Local status: daemon up=false'
  lasts: true
  means: 'no rbd-mirror daemon of this side works on the volume, so its copy is not made anew'
  cure: 'Bring the rook-ceph-rbd-mirror pods of this side to Ready, and let them reach the monitors and OSDs of the other one. The VolumeReplication then goes on by itself.'
  look: ['Pods {ns} app=rook-ceph-rbd-mirror']
  seen: 'rpc error: code = Internal desc = not resyncing. Local status: daemon up=false image is in "unknown" state'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.9/internal/csi-addons/rbd/replication.go
- says: 'not all volumes belong to the same group'
  lasts: true
  means: 'some of the volumes that are to be handled together are in an RBD group already, and the others are not or are in another one'
  cure: 'Give labels to the claims so that the selector of the VolumeGroupSnapshot or VolumeGroupReplication fits exactly those of one group, or delete the VolumeGroupReplication that holds some of them.'
  run:
  - {changes: 'kubectl -n {object_ns} label pvc <claim> <label>-', if: 'for each claim that is to leave the selection'}
  seen: 'rpc error: code = Internal desc = not all volumes belong to the same group'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/group_controllerserver.go
- says: 'required ''pool'' option missing in volume group parameters'
  lasts: true
  means: 'the class of the volume group has no parameter pool, in which Ceph keeps the group'
  cure: 'Recreate the VolumeGroupSnapshotClass or VolumeGroupReplicationClass with pool set to the pool of the volumes. Groups that exist are not touched.'
  run:
  - {reads: 'kubectl get <kind> <class> -o yaml > groupclass.yaml', if: 'for the class of the group (volumegroupsnapshotclass or volumegroupreplicationclass)'}
  - {changes: 'kubectl replace --force -f groupclass.yaml', if: 'with the pool of the volumes in the parameters'}
  seen: 'rpc error: code = Internal desc = failed to create volume group "groupsnapshot-1-vg": required ''pool'' option missing in volume group parameters'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/manager.go
- says: 'no snapshot with backingSnapshotID {snapshot} found in {path}'
  lasts: true
  means: 'the volume was made by hand to show a CephFS snapshot, and its folder has no snapshot with {snapshot} in the name'
  cure: 'List the snapshots with "ceph fs subvolume snapshot ls", and make the PersistentVolume again with one of them in spec.csi.volumeAttributes.backingSnapshotID and the right rootPath.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume snapshot ls {filesystem} <subvolume> --group_name <group>', if: 'for the names of the snapshots'}
  seen: 'rpc error: code = InvalidArgument desc = no snapshot with backingSnapshotID f279df14 found in /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount/.snap'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/nodeserver.go
- says: 'quiesce operation is in TIMEDOUT state'
  lasts: true
  means: 'CephFS could not hold all writes to these volumes within 3 minutes, since a client or the MDS is too slow to flush, so no group snapshot is taken'
  cure: 'Look for slow or silent clients in "ceph health detail", and wait until heavy writing is over. Then delete the VolumeGroupSnapshot and make it again; the volumes themselves go on as before.'
  seen: 'rpc error: code = Internal desc = quiesce operation is in TIMEDOUT state'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/groupcontrollerserver.go
- says: 'quiesce operation is in EXPIRED state'
  lasts: true
  means: 'CephFS held the writes to these volumes, but taking their snapshots took longer than the 3 minutes it waits, so the group snapshot would not be consistent'
  cure: 'Delete the VolumeGroupSnapshot and make it again, when the MDS has less to do or for fewer claims at once. The volumes themselves go on as before.'
  seen: 'rpc error: code = Internal desc = quiesce operation is in EXPIRED state'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/groupcontrollerserver.go
- says: 'request validation failed: missing required parameter: {field}'
  lasts: true
  means: 'the StorageClass for NVMe-oF lacks the parameter {field}'
  cure: 'Recreate the StorageClass with {field}, as in storageclass.yaml of deploy/examples/csi/nvmeof of Rook. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {field} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = request validation failed: missing required parameter: subsystemNQN'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'must specify either ''listeners'' xor ''networkMask'''
  lasts: true
  means: 'the StorageClass for NVMe-oF must say in exactly one way where nodes connect: by listeners or by networkMask'
  cure: 'Recreate the StorageClass with only one of them: listeners with the names of all gateway pods, or networkMask with the network that the gateways listen on. Waiting claims are tried again by themselves.'
  look: ['StorageClass/{storageclass} parameters.networkMask']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with only one of listeners and networkMask'}
  seen: 'rpc error: code = InvalidArgument desc = request validation failed: must specify either ''listeners'' xor ''networkMask'', but got neither'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'invalid listeners parameter: failed to parse listeners JSON'
  lasts: true
  means: 'listeners of the StorageClass for NVMe-oF is no valid JSON list, mostly for a missing comma, quote or bracket'
  cure: 'Correct the list and recreate the StorageClass with it. Each entry needs hostname, the name of a gateway pod; waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with valid JSON in listeners'}
  seen: 'request validation failed: invalid listeners parameter: failed to parse listeners JSON: invalid character'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'listener {number}: missing required fields ({fields})'
  lasts: true
  means: 'an entry in listeners of the StorageClass for NVMe-oF lacks one of these: {fields}'
  cure: 'Recreate the StorageClass with all of them in each entry of listeners; counted from 0, number {number} is the incomplete one. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with entry {number} of listeners completed'}
  seen: 'invalid listeners parameter: listener 0: missing required fields (hostname)'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'setting RBD QoS parameters on NVMe-oF volumes is not supported'
  lasts: true
  means: 'the StorageClass or VolumeAttributesClass limits the speed by the parameters of RBD, and volumes over NVMe-oF have others'
  cure: 'Recreate the class without them. Over NVMe-oF, limits stand in a VolumeAttributesClass and are kept by the gateway.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has the limits, without them'}
  seen: 'request validation failed: setting RBD QoS parameters on NVMe-oF volumes is not supported'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'RBD QoS already configured on this volume, cannot set NVMe-oF gateway QoS'
  lasts: true
  means: 'the image of this volume has limits of its own already (conf_rbd_qos_...), and Ceph keeps only one kind'
  cure: 'Remove them from the image with "rbd config image remove" (see "rbd config image ls"), or leave the volume without the VolumeAttributesClass.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd config image list {pool}/<image>', if: 'for the limits of the image'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd config image remove {pool}/<image> <setting>', if: 'for each rbd_qos setting whose source is image'}
  seen: 'rpc error: code = InvalidArgument desc = RBD QoS already configured on this volume, cannot set NVMe-oF gateway QoS'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/controller/controllerserver.go
- says: 'failed to connect to any gateway address for subsystem {nqn}'
  lasts: true
  means: 'this node reaches none of the NVMe-oF gateways that the StorageClass names'
  cure: 'Look whether the gateway pods run, and let the nodes reach them on port 4420 (firewall, NetworkPolicy). The addresses come from listeners of the StorageClass; a pod that got a new one needs a claim made anew, or a fixed address.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {reads: 'nc -zv -w 5 <address> 4420', on: '{node}', if: 'to see whether the node reaches a gateway'}
  seen: 'failed to connect to subsystem: failed to connect to any gateway address for subsystem nqn.2016-06.io.spdk:cnode1.rook-ceph'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/nvmeof_initiator.go
- says: 'failed to resolve any listener hostnames:'
  lasts: true
  means: 'this node cannot find the addresses of the NVMe-oF gateways, whose names stand in listeners of the StorageClass'
  cure: 'Look whether the gateways run and have a Service of that name. The node plugin is on the host network: let it ask the DNS of the cluster (dnsPolicy ClusterFirstWithHostNet), or give each listener an address.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'to give each listener an address, with those in the file'}
  seen: 'failed to resolve any listener hostnames: listener 0 (rook-ceph-nvmeof-nvmeof-a): lookup rook-ceph-nvmeof-nvmeof-a: no such host'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/nvmeof_initiator.go
- says: 'nvme_fabrics is not functional, /dev/nvme-fabrics not found'
  lasts: true
  means: 'the kernel of this node has no NVMe over fabrics, or the node plugin does not see /dev of the host'
  cure: 'Load the module on every node with "modprobe nvme-tcp", and name it in /etc/modules-load.d so that it stays. If /dev/nvme-fabrics is there on the node, mount the /dev of the host into the node plugin.'
  run:
  - {changes: 'modprobe nvme-tcp && echo nvme-tcp >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {reads: 'ls -l /dev/nvme-fabrics', on: '{node}'}
  seen: 'nvme_fabrics is not functional, /dev/nvme-fabrics not found: stat /dev/nvme-fabrics: no such file or directory'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/nvmeof/nvmeof_initiator.go
- says: 'invalid value for Max{kind}: {word}, must be a positive integer'
  lasts: true
  means: 'Max{kind} of the VolumeAttributesClass is {word}, and must be a plain number without a unit'
  cure: 'Make a VolumeAttributesClass with Max{kind} as a number (speeds in bytes per second), and name it in the claim. The parameters of a class cannot be changed.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"volumeAttributesClassName":"<class>"}}''', if: 'when the new class is made'}
  seen: 'invalid value for MaxReadBytesPerSecond: 10M, must be a positive integer'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/rbd/cgroup_qos.go
- says: 'key authentication check failed'
  unless: 'retry using a null padded passphrase'
  lasts: true
  means: 'the passphrase or key that the key store gives now is not the one that this encrypted volume was made with'
  cure: 'Bring the old one back: from a backup of the secret with encryptionPassphrase, or as the earlier version of the key in Vault. Do not delete the volume, for with the right key all its data is there again.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.encryptionKMSID']
  run:
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"encryptionPassphrase":"<passphrase>"}}''', if: 'if the passphrase comes from a secret, with the old one from a backup'}
  seen: 'file system encryption unlock in /var/lib/kubelet/plugins/kubernetes.io/csi/1/globalmount image 0001-0009-rook-ceph-0000000000000002-1 failed: key authentication check failed'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/util/fscrypt/fscrypt.go
- says: 'failed to add curr key to luksSlot1: {...}exit status 2'
  lasts: true
  means: 'the key in the key store does not open this encrypted volume, mostly since an earlier change of its key broke off'
  cure: 'While a pod still has the volume mounted, copy its data into a new claim: once released, it cannot be opened with this key. Then look in the key store for an earlier version of the key, and keep the volume until the data is safe.'
  seen: 'failed to add curr key to luksSlot1: an error (exit status 2) occurred while running cryptsetup args: [--verbose]: exit status 2'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/rbd/encryption.go
- says: 'NFS-cluster ""'
  lasts: true
  means: 'the StorageClass for NFS has no parameter nfsCluster, so Ceph does not know which server is to export the volume'
  cure: 'Recreate the StorageClass with nfsCluster set to the name of the CephNFS. Waiting claims are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the name of the CephNFS in nfsCluster'}
  seen: 'exporting "0001-0009-rook-ceph-0000000000000001-1" on NFS-cluster "" failed: rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/nfs/controller/volume.go
- says: 'failed to parse preProvisionedVolume: strconv.ParseBool: parsing "{word}"'
  lasts: true
  means: 'staticVolume of a volume that was made by hand is {word}, and ceph-csi takes only true and false'
  cure: 'Make the PersistentVolume again with staticVolume: "true" in spec.csi.volumeAttributes. With reclaim policy Retain nothing in Ceph is touched by that.'
  look: ['PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'failed to parse preProvisionedVolume: strconv.ParseBool: parsing "yes": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/cephfs/store/volumeoptions.go
- says: 'service account restriction does not match pod''s service account'
  lasts: true
  means: 'the image or subvolume of this volume lists the ServiceAccounts that may mount it, and the one of the pod is not among them'
  cure: 'Run the pod with an allowed ServiceAccount, or add its own to the list: for RBD with "rbd image-meta set" under .rbd.csi.ceph.com/serviceaccount, for CephFS with "ceph fs subvolume metadata set" under .cephfs.csi.ceph.com/serviceaccount. The volume must then be attached anew.'
  look: ['Object spec.serviceAccountName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd image-meta get {pool}/<image> .rbd.csi.ceph.com/serviceaccount', if: 'for RBD, to see who is allowed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd image-meta set {pool}/<image> .rbd.csi.ceph.com/serviceaccount <accounts>', if: 'if the pod shall be allowed too, with the whole list'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume metadata get <filesystem> <subvolume> .cephfs.csi.ceph.com/serviceaccount --group_name csi', if: 'for CephFS, to see who is allowed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume metadata set <filesystem> <subvolume> .cephfs.csi.ceph.com/serviceaccount <accounts> --group_name csi', if: 'if the pod shall be allowed too, with the whole list'}
  seen: 'rpc error: code = PermissionDenied desc = volume 0001-0009-rook-ceph-0000000000000002-1 service account restriction does not match pod''s service account'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/validate.go
- says: 'AttachVolume.Attach failed for volume "{volume}" : rpc error: {...}provided secret is empty'
  lasts: true
  means: 'volume {volume} names no secret for attaching, which NVMe-oF volumes need since ceph-csi 3.17'
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/controller-publish-secret-name and -namespace, set like those of the provisioner. Volumes that exist need it in spec.csi.controllerPublishSecretRef: set their reclaim policy to Retain, then make the PersistentVolume again with it.'
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with controller-publish-secret-name and -namespace in the file'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/blob/devel/PendingReleaseNotes.md
- says: 'Slow GRPC call {method} (9m'
  releases: 'rook >=1.20'
  lasts: true
  means: 'a request ({method}) hung for 10 minutes, mostly since Ceph did not answer, and since ceph-csi 3.17 the driver then ends itself'
  cure: 'Make Ceph answer first: look for inactive placement groups, a missing MDS or a network fault. The driver then stays up by itself. If one volume hangs for good and disturbs the others on its node, start the driver with --feature-gates=SlowGRPCRestart=false until it is mended.'
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-mds']
  seen: 'Slow GRPC call /csi.v1.Node/NodeStageVolume (9m30s)'
  source: https://github.com/ceph/ceph-csi/pull/6286
- says: 'Slow GRPC call {method} ('
  weak: true
  means: 'a request of Kubernetes ({method}) hangs in the driver, mostly since Ceph does not answer'
  cure: 'Look for inactive placement groups, a missing MDS or a network fault between the CSI pods and Ceph. When Ceph answers, the request ends by itself.'
  look: ['Pods {ns} app=rook-ceph-osd', 'Pods {ns} app=rook-ceph-mds']
  seen: 'Slow GRPC call /csi.v1.Controller/CreateVolume (3m0s)'
  source: https://github.com/ceph/ceph-csi/pull/4847
- says: 'cannot restore from snapshot {snapshot}: volume size {asked} is smaller than source volume size'
  releases: 'rook <1.10.0'
  lasts: true
  means: 'ceph-csi before 3.7 compares the size that is asked for with what Ceph reports of the snapshot, and that is a little more than the size of its volume'
  cure: 'Delete the claim that waits and create it somewhat larger than its source, 1Gi more is enough. Rook 1.10 and later (ceph-csi 3.7) restore to the same size. The snapshot is whole.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'rpc error: code = InvalidArgument desc = cannot restore from snapshot csi-snap-1: volume size 42951770112 is smaller than source volume size 42949672960'
  source: https://github.com/ceph/ceph-csi/issues/3147
- says: 'rbd: map failed: (5) Input/output error'
  if: ['Node status.nodeInfo.kernelVersion has 6.']
  lasts: true
  means: 'the kernel of the node refuses to map images, though it ({value}) is new enough for this Ceph: its client is stuck, or does not reach the monitors and OSDs'
  cure: 'Cordon the node and delete the pod, so that it starts on another node, where images are mapped. Then drain and reboot this node; uncordon it when it maps images again. If all nodes refuse, their kernel logs name the reason.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {claim_ns} delete pod <pod>', if: 'so that the pod starts on another node'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'then, before the reboot (what pods keep in emptyDir is lost)'}
  - {changes: 'kubectl uncordon {node}', if: 'when it maps images again'}
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'
  source: https://github.com/ceph/ceph-csi/issues/2397
- says: 'desc = an operation with the given Volume ID'
  in: [pod, csi-cephfsplugin, csi-rbdplugin]
  if: ['Ceph health.status = HEALTH_OK', 'Object spec.nodeName']
  lasts: true
  means: 'the first try to mount this volume on the node never ended, though Ceph is well: mostly it hangs in the kernel of the node'
  cure: 'Delete the pod of the driver''s node plugin on this node, which drops the old request. If the next mount hangs as well, while other nodes mount volumes, drain and reboot the node: only that ends a mount that hangs in the kernel. Until then let the pod run on another node.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'for RBD, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'for CephFS, unless ceph-fuse is in use'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the next mount hangs as well, before the reboot (what pods keep in emptyDir is lost)'}
  - {changes: 'kubectl uncordon {node}', if: 'after the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000001-11111111 already exists'
  source: https://github.com/rook/rook/issues/15226

- says: 'desc = panic runtime error'
  means: 'the CSI driver met a fault of its own while it worked on this request; it goes on running, and the request is tried again'
  cure: 'Upgrade ceph-csi to the newest patch release. If that does not help, read what stands below "panic occurred" in the log of the container csi-rbdplugin or csi-cephfsplugin: the first line with ceph-csi/internal names the place, for a report.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = panic runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-common/utils.go
- says: 'ceph-csi/internal/rbd.RunVolumeHealer'
  lasts: true
  releases: 'ceph-csi >=3.4.0, ceph-csi <3.12.2'
  means: 'a volume that is no CSI volume is attached to a node, and this release of ceph-csi breaks off at that each time its RBD node plugin starts'
  cure: 'Upgrade ceph-csi to 3.12.2 or later (Rook 1.15.2). Until then find the VolumeAttachment whose PersistentVolume has no CSI driver, and move the pod that uses it to another node; the plugin then starts.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.RunVolumeHealer(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/ceph/ceph-csi/issues/4807
- says: 'read_from_replica=localize,crush_location={labels}:|'
  lasts: true
  releases: 'ceph-csi >=3.8.0, ceph-csi <3.12.0'
  means: 'a topology label of the node is empty, and this release of ceph-csi hands it on to the kernel, which refuses the mount'
  cure: 'Give the label a value or take it off the node ("kubectl label node {node} <label>-"), then delete the CSI node plugin pod there. Or switch read affinity off (spec.csi.readAffinity.enabled of the CephCluster). ceph-csi 3.12 and later leave empty labels out (Rook 1.15).'
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to give the label a value'}
  - {changes: 'kubectl label node {node} <label>-', if: 'or to take it off'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or instead'}
  seen: 'an error (exit status 22) occurred while running rbd args: [--id csi-rbd-node -m 192.0.2.1:6789 --keyfile=***stripped*** map replicapool/csi-vol-1 --device-type krbd --options noudev --options read_from_replica=localize,crush_location=zone:|region:eu]'
  source: https://github.com/ceph/ceph-csi/commit/f11fa815c
- says: 'read_from_replica=localize,crush_location={labels}:]'
  lasts: true
  releases: 'ceph-csi >=3.8.0, ceph-csi <3.12.0'
  means: 'a topology label of the node is empty, and this release of ceph-csi hands it on to the kernel, which refuses the mount'
  cure: 'Give the label a value or take it off the node ("kubectl label node {node} <label>-"), then delete the CSI node plugin pod there. Or switch read affinity off (spec.csi.readAffinity.enabled of the CephCluster). ceph-csi 3.12 and later leave empty labels out (Rook 1.15).'
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to give the label a value'}
  - {changes: 'kubectl label node {node} <label>-', if: 'or to take it off'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or instead'}
  seen: 'an error (exit status 22) occurred while running rbd args: [--id csi-rbd-node -m 192.0.2.1:6789 --keyfile=***stripped*** map replicapool/csi-vol-1 --device-type krbd --options noudev --options read_from_replica=localize,crush_location=region:eu|zone:]'
  source: https://github.com/ceph/ceph-csi/commit/f11fa815c
- says: 'read_from_replica=localize,crush_location={labels}:,'
  lasts: true
  releases: 'ceph-csi >=3.8.0, ceph-csi <3.12.0'
  means: 'a topology label of the node is empty, and this release of ceph-csi hands it on to the kernel, which refuses the mount'
  cure: 'Give the label a value or take it off the node ("kubectl label node {node} <label>-"), then delete the CSI node plugin pod there. Or switch read affinity off (spec.csi.readAffinity.enabled of the CephCluster). ceph-csi 3.12 and later leave empty labels out (Rook 1.15).'
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to give the label a value'}
  - {changes: 'kubectl label node {node} <label>-', if: 'or to take it off'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"readAffinity":{"enabled":false}}}}''', if: 'or instead'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.1:6789:/volumes/csi/csi-vol-1/ab /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/ab/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,read_from_replica=localize,crush_location=region:eu|zone:,_netdev]'
  source: https://github.com/ceph/ceph-csi/commit/f11fa815c
- says: 'badly formatted map/unmap options'
  lasts: true
  releases: 'ceph-csi <3.6.0'
  means: 'mapOptions of the StorageClass have a colon within an option, which this release of ceph-csi takes for the name of a mounter'
  cure: 'Upgrade ceph-csi to 3.6 or later (Rook 1.9), and keep krbd: or nbd: in front of the options. Until then use only options without a colon: volumes that exist carry the text in volumeAttributes of their PersistentVolume.'
  look: ['StorageClass/{storageclass} parameters.mapOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'until the upgrade, without the options that hold a colon'}
  seen: 'GRPC error: badly formatted map/unmap options: "krbd:read_from_replica=localize,crush_location=zone:zone1;"'
  source: https://github.com/ceph/ceph-csi/issues/2910
- says: 'reading file "/sys/bus/rbd/supported_features" failed'
  lasts: true
  releases: 'ceph-csi >=3.5.0, ceph-csi <3.6.2'
  means: 'the kernel of this node is too old to say what its RBD client can do, and this release of ceph-csi does not start without that'
  cure: 'Upgrade ceph-csi to 3.6.2 or later (Rook 1.9.5), or install kernel 4.11 or later on the node. Volumes that are mounted there go on working.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'E0510 09:12:33.102938 1 rbd_util.go:249] reading file "/sys/bus/rbd/supported_features" failed: open /sys/bus/rbd/supported_features: no such file or directory'
  source: https://github.com/ceph/ceph-csi/issues/2678
- says: 'nodeStageVolume request failed, volID:'
  lasts: true
  releases: 'ceph-csi >=3.4.0, ceph-csi <3.7.0, kubernetes >=1.24'
  means: 'Kubernetes keeps its mounts in another folder since 1.24, and this release of ceph-csi does not find them when it wants to connect volumes with the mounter rbd-nbd again after a restart'
  cure: 'Delete the pods on this node that use such volumes, so that they are mounted anew; until then they get input/output errors. Upgrade ceph-csi to 3.7 or later (Rook 1.10), or use the default mounter of the kernel.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'for all pods on {node} whose volumes use rbd-nbd'}
  seen: 'nodeStageVolume request failed, volID: 0001-0009-rook-ceph-0000000000000001-1111, stagingPath: /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount, err: rpc error: code = Internal'
  source: https://github.com/ceph/ceph-csi/issues/3176
- says: 'formatStagingTargetPath failed volID:'
  lasts: true
  releases: 'ceph-csi >=3.7.0'
  means: 'the release number of this Kubernetes cluster has a plus sign, as with many cloud providers, which ceph-csi cannot read, so volumes with the mounter rbd-nbd are not connected again after a restart of the node plugin'
  cure: 'Delete the pods on this node that use such volumes, so that they are mounted anew. For the future leave mounter out of the StorageClass: volumes that the kernel maps do not depend on the plugin.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'for all pods on {node} whose volumes use rbd-nbd'}
  seen: 'formatStagingTargetPath failed volID: 0001-0009-rook-ceph-0000000000000001-1111, err: failed to get server version: failed to convert Kubernetes minor version "27+" to int: strconv.Atoi: parsing "27+": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_healer.go
- says: 'list volumeAttachments failed, err:'
  weak: true
  means: 'the RBD node plugin may not list VolumeAttachments, so it does not connect volumes with the mounter rbd-nbd again after it was restarted'
  cure: 'Apply the roles of the node plugin of the release that runs (for Rook common.yaml or the chart), then delete the pods that use such volumes. Volumes that the kernel maps are not concerned.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'then, for all pods on {node} whose volumes use rbd-nbd'}
  seen: 'list volumeAttachments failed, err: volumeattachments.storage.k8s.io is forbidden: User "system:serviceaccount:ceph-csi:rbd-csi-nodeplugin" cannot list resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_healer.go
- says: 'missing required field fsName'
  lasts: true
  releases: 'ceph-csi <3.10.2'
  means: 'this release of ceph-csi wants fsName also in a CephFS volume that was made by hand, though the mount does not need it'
  cure: 'Make the PersistentVolume again with fsName, the name of the filesystem, in spec.csi.volumeAttributes and with persistentVolumeReclaimPolicy: Retain; the folder in Ceph is not touched. Or upgrade ceph-csi to 3.10.2 or later (Rook 1.13.5).'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'MountVolume.MountDevice failed for volume "cephfs-static" : rpc error: code = Internal desc = missing required field fsName'
  source: https://github.com/ceph/ceph-csi/issues/4311
- says: '(signal: killed) occurred while running cryptsetup args: [-q luksFormat'
  lasts: true
  releases: 'ceph-csi <3.8.1'
  means: 'this release of ceph-csi lets cryptsetup take memory after the size of the node when it encrypts a new volume, which is more than the limit of its container'
  cure: 'Upgrade ceph-csi to 3.8.1 or later (Rook 1.12), which needs 32 MiB. Until then raise the memory limit of csi-rbdplugin to 2Gi in CSI_RBD_PLUGIN_RESOURCE of the ConfigMap rook-ceph-operator-config. The volume is new and has no data yet.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'until the upgrade, for CSI_RBD_PLUGIN_RESOURCE'}
  seen: 'an error (signal: killed) occurred while running cryptsetup args: [-q luksFormat --type luks2 --hash sha256 /dev/rbd0 -d /dev/stdin]'
  source: https://github.com/ceph/ceph-csi/commit/0ec6e10bf
- says: '(signal: killed) occurred while running cryptsetup args: [luksOpen'
  lasts: true
  means: 'opening this encrypted volume needs more memory than the container may take, as ceph-csi before 3.8.1 encrypted it on a node with much memory'
  cure: 'Raise the memory limit of the container csi-rbdplugin in the node plugin to 2Gi: in spec.nodePlugin.resources.plugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE in the ConfigMap rook-ceph-operator-config). The data and the key are whole; do not format the volume.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_RBD_PLUGIN_RESOURCE'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"resources":{"plugin":{"limits":{"memory":"2Gi"}}}}}}''', if: 'from Rook 1.20'}
  seen: 'an error (signal: killed) occurred while running cryptsetup args: [luksOpen /dev/rbd4 luks-rbd-0001-0009-rook-ceph-1 --disable-keyring -d /dev/stdin]'
  source: https://github.com/ceph/ceph-csi/commit/0ec6e10bf
- says: 'failed to provision volume with StorageClass "{class}": {...}missing encryption passphrase in secrets'
  if: ['StorageClass/{class} parameters.encrypted = false']
  lasts: true
  releases: 'ceph-csi =3.8.0'
  means: 'ceph-csi 3.8.0 takes encrypted: "false" in the StorageClass {class} for a wish to encrypt'
  cure: 'Upgrade ceph-csi to 3.8.1 or later (Rook 1.12). Until then make the StorageClass {class} again without the parameter encrypted; its volumes are not touched by that.'
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl replace --force -f {class}.yaml', if: 'until the upgrade, without the parameter encrypted'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = InvalidArgument desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/commit/826f392a9
- says: 'have the same VolID ('
  lasts: true
  releases: 'ceph-csi <3.5.0'
  means: 'this release of ceph-csi mixes up the copy and its source when it clones or restores an encrypted volume'
  cure: 'Upgrade ceph-csi to 3.5 or later (Rook 1.9); the waiting claim is then tried again by itself. Until then copy the files with a pod that mounts the source and a new encrypted volume. The source is whole.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'BUG: "replicapool/csi-vol-1" and "replicapool/csi-vol-2" have the same VolID (0001-0009-rook-ceph-0000000000000001-1111) set!? Call stack:'
  source: https://github.com/ceph/ceph-csi/commit/08728b631
- says: 'unexpected result status {status} expected success'
  lasts: true
  releases: 'ceph-csi =3.7.0'
  means: 'ceph-csi 3.7.0 sends the KMIP key store a wrong value when it asks for the key of a volume, so volumes are made but never mounted'
  cure: 'Upgrade ceph-csi to 3.7.1 or later (Rook 1.10.3). The keys and the data are whole: do not make the volumes again.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'unexpected result status OperationFailed expected success Success'
  source: https://github.com/ceph/ceph-csi/commit/f3675f4f2
- says: 'failed to unwrap the DEK: kp.Error'
  lasts: true
  releases: 'ceph-csi >=3.5.0, ceph-csi <3.6.0'
  means: 'this release of ceph-csi locks the keys of volumes with additional data at IBM Key Protect, and leaves these out when it wants to unlock them'
  cure: 'Upgrade ceph-csi to 3.6 or later (Rook 1.9). The keys and the data are whole: do not delete the claims.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'failed to unwrap the DEK: kp.Error: correlation_id=''1'', msg=''Bad Request: Unwrap with key could not be performed'', reasons=''[INVALID_FIELD_ERR: The field `ciphertext` must be: the original base64 encoded ciphertext from the wrap operation'
  source: https://github.com/ceph/ceph-csi/commit/1c3baa072
- says: 'failed to find token in ServiceAccount {account}'
  lasts: true
  releases: 'ceph-csi <3.7.0, kubernetes >=1.24'
  means: 'Kubernetes no longer makes a Secret with a token for each ServiceAccount since 1.24, and this release of ceph-csi needs one to log in to Vault'
  cure: 'Upgrade ceph-csi to 3.7 or later (Rook 1.10) with its roles. Until then make a Secret of type kubernetes.io/service-account-token with the annotation kubernetes.io/service-account.name for {account}, and name it under secrets of that ServiceAccount.'
  seen: 'rpc error: code = Internal desc = invalid encryption kms configuration: failed to find token in ServiceAccount tenant/ceph-csi-vault-sa'
  source: https://github.com/ceph/ceph-csi/commit/7a2dd4c3c
- says: 'failed to provision volume{...}image not found: RBD image not found'
  lasts: true
  releases: 'ceph-csi >=3.6.0, ceph-csi <3.12.0'
  means: 'the volume to copy came from a snapshot that was deleted since and lies in the trash of the pool, where this release of ceph-csi does not find it'
  cure: 'Make the source volume independent with "ceph rbd task add flatten <pool>/<image>"; it may be in use, and the claim is then tried again. The image is spec.csi.volumeAttributes.imageName of its PersistentVolume. ceph-csi 3.12 and later need no such step (Rook 1.15).'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task add flatten <pool>/<image>', if: 'with the pool and the image of the source volume'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph rbd task list', if: 'for its progress'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = image not found: RBD image not found'
  source: https://github.com/ceph/ceph-csi/commit/c34b31ee0
- says: 'created volume capacity {got} less than requested capacity {wanted}'
  lasts: true
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.10.0'
  means: 'this release of ceph-csi rounds the size of a CephFS volume down if it is not a whole number of MiB, so the volume gets smaller than the {wanted} bytes of the claim'
  cure: 'Make the claim again with a size in Gi or Mi, such as 10Gi in place of 10G. Or upgrade ceph-csi to 3.10 or later (Rook 1.13); the claim is then tried again by itself.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'created volume capacity 9999220736 less than requested capacity 10000000000'
  source: https://github.com/ceph/ceph-csi/issues/4179
- says: 'subvolume group ''{group}'' does not exist'
  lasts: true
  releases: 'ceph-csi <3.7.1'
  means: 'this release of ceph-csi makes the subvolume group {group} only once for a Ceph cluster, so a second filesystem, or one that was made anew, lacks it'
  cure: 'Make the group with the command below, once for each filesystem; waiting claims are then tried again. ceph-csi 3.7.1 and later make it by themselves (Rook 1.10.3).'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolumegroup create {filesystem} {group}'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'
  source: https://github.com/ceph/ceph-csi/commit/e08143a88
- says: 'subvolume group ''{group}'' does not exist'
  if: ['CephCluster no spec']
  lasts: true
  releases: 'ceph-csi >=3.10.0'
  means: 'since 3.10 ceph-csi no longer makes the subvolume group {group} itself, and this filesystem does not have it'
  cure: 'Make the group once on the Ceph cluster with the command below; waiting claims are then tried again. If another group shall be used, name it in cephFS.subvolumeGroup of config.json in the ConfigMap ceph-csi-config.'
  look: ['StorageClass/{storageclass} parameters.fsName']
  run:
  - {changes: 'ceph fs subvolumegroup create {filesystem} {group}', on: 'a host of Ceph'}
  seen: 'rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'
  source: https://github.com/ceph/ceph-csi/commit/6f9b1ab04
- says: 'No handler found for ''fs subvolume metadata'
  lasts: true
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.7.2'
  means: 'this release of ceph-csi gives up a CephFS volume if the Ceph cluster is too old to keep the name of its claim'
  cure: 'Upgrade ceph-csi to 3.7.2 or later (Rook 1.10.4), which goes on without the name. Until then set CSI_ENABLE_METADATA to "false" in the ConfigMap rook-ceph-operator-config (manifests: --setmetadata=false).'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_METADATA":"false"}}'''}
  seen: 'API call not implemented server-side: No handler found for ''fs subvolume metadata set'''
  source: https://github.com/ceph/ceph-csi/issues/3347
- says: 'response status not empty: "Export does not exist"'
  lasts: true
  releases: 'ceph-csi >=3.6.0, ceph-csi <3.6.2'
  means: 'the NFS export of a deleted claim is gone already, and this release of ceph-csi takes that for an error and keeps its CephFS volume'
  cure: 'Upgrade ceph-csi to 3.6.2 or later (Rook 1.9.5); the volume is then deleted by itself. It only takes space until then.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'rpc error: code = InvalidArgument desc = failed to delete export: failed to remove "0001-0009-rook-ceph-0000000000000001-1111" from NFS-cluster "my-nfs": response status not empty: "Export does not exist"'
  source: https://github.com/ceph/ceph-csi/commit/9d7faf850
- says: 'ensureImageCleanup('
  lasts: true
  releases: 'ceph-csi >=3.5.0, ceph-csi <3.13.0'
  means: 'the RBD image of a deleted claim or snapshot is gone already, only the note that ceph-csi keeps of it is left, and this release breaks off at that'
  cure: 'Upgrade ceph-csi to 3.13 or later (Rook 1.16); the deletion then ends by itself. Nothing is lost by waiting, as the image no longer exists. Other volumes are not concerned.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  seen: 'github.com/ceph/ceph-csi/internal/rbd.(*rbdImage).ensureImageCleanup(0xc000b06000, {0x2b3f5a8, 0xc000c8e1b0})'
  source: https://github.com/ceph/ceph-csi/commit/d33e6b14f
- says: 'desc = panic runtime error'
  if: ['Object spec.csi.volumeAttributes.staticVolume = true']
  lasts: true
  releases: 'ceph-csi <3.10.0'
  means: 'this RBD volume was made by hand, and this release of ceph-csi breaks off when it is told to delete or to enlarge such a volume'
  cure: 'Set persistentVolumeReclaimPolicy: Retain in this PersistentVolume, and delete or resize its image in Ceph yourself. ceph-csi 3.10 and later give a plain error instead (Rook 1.13).'
  run:
  - {changes: 'kubectl patch pv {object} -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'rpc error: code = Internal desc = panic runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/ceph/ceph-csi/commit/80ad5b6b8
- says: 'mirrored image is not healthy. State is up='
  lasts: true
  releases: 'ceph-csi <3.7.0'
  means: 'this release of ceph-csi reports a promoted image as broken as long as the other Ceph cluster is down, so the VolumeReplication never shows Primary'
  cure: 'See with "rbd mirror image status" whether the image is primary here. If so, the workload can start: the fault is only in the report. Upgrade ceph-csi to 3.7 or later (Rook 1.10), so that the VolumeReplication gets ready.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror pool status {pool} --verbose'}
  seen: 'rpc error: code = Internal desc = replicapool/csi-vol-1 mirrored image is not healthy. State is up=false, state="unknown"'
  source: https://github.com/ceph/ceph-csi/commit/8c5563a9b
- says: 'remote image {image} is not healthy. State is up='
  lasts: true
  releases: 'ceph-csi <3.7.0'
  means: 'this release of ceph-csi waits for the copy of {image} on the other Ceph cluster before it reports the promotion, also if that cluster is down'
  cure: 'See with "rbd mirror image status" whether the image is primary here. If so, the workload can start: the fault is only in the report. Upgrade ceph-csi to 3.7 or later (Rook 1.10), so that the VolumeReplication gets ready.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image status {image}'}
  seen: 'rpc error: code = Internal desc = remote image replicapool/csi-vol-1 is not healthy. State is up=false, state="unknown"'
  source: https://github.com/ceph/ceph-csi/commit/8c5563a9b
- says: 'failed to blocklist IP "{ip}": "blocklisting cidr:'
  lasts: true
  releases: 'ceph-csi >=3.7.1, ceph-csi <3.8.0'
  means: 'Ceph has locked out {ip}, but this release of ceph-csi takes its report of success for an error, so the NetworkFence shows Failed'
  cure: 'If the blocklist of Ceph has {ip}, the node is locked out, and its volumes may be used elsewhere. Upgrade ceph-csi to 3.8 or later (Rook 1.11), so that the NetworkFence shows it.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'failed to blocklist IP "10.1.114.75/32": "blocklisting cidr:10.1.114.75:0/32 until 2027-11-10T12:00:00.000000+0000 (157784760 sec)\n"'
  source: https://github.com/ceph/ceph-csi/commit/eb21d75ef
- says: 'failed to extract IP address, incorrect format:'
  lasts: true
  releases: 'ceph-csi =3.10.0'
  means: 'ceph-csi 3.10.0 cannot read the addresses of CephFS clients that connect by the newer protocol or by IPv6, so it locks nobody out'
  cure: 'Upgrade ceph-csi to 3.10.1 or later (Rook 1.13.1). Until then lock the dead node out by hand with "ceph osd blocklist add <address>", once it is certain that it is down.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'once it is certain that the node is down, with a time that outlasts the repair (else one hour)'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'error fetching client IP: failed to extract IP address, incorrect format: client.4305 v1:172.21.9.34:0/422650892'
  source: https://github.com/ceph/ceph-csi/commit/bee77f7fa
- says: 'missing ID field ''userID'' in secrets'
  if: ['Object spec.fenceState']
  lasts: true
  releases: 'ceph-csi =3.10.0'
  means: 'ceph-csi 3.10.0 looks for userID and userKey in the Secret when it locks out CephFS clients, and the Secret for that has adminID and adminKey'
  cure: 'Upgrade ceph-csi to 3.10.1 or later (Rook 1.13.1). Until then lock the dead node out by hand with "ceph osd blocklist add <address>", once it is certain that it is down.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist add <address> <seconds>', if: 'once it is certain that the node is down, with a time that outlasts the repair (else one hour)'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'rpc error: code = InvalidArgument desc = missing ID field ''userID'' in secrets'
  source: https://github.com/ceph/ceph-csi/commit/51faa2ad7
- says: 'command succeeded: blkdiscard ['
  lasts: true
  releases: 'ceph-csi >=3.5.0, ceph-csi <3.6.0'
  means: 'a ReclaimSpaceJob ran on a raw block volume, and this release of ceph-csi then discards all data on the volume'
  cure: 'Delete the ReclaimSpaceJobs and ReclaimSpaceCronJobs of all claims with volumeMode: Block at once, and take the schedule annotation off these claims and their namespace. Restore the volume in the message from a snapshot or a backup. ceph-csi 3.6 and later refuse such jobs (Rook 1.9).'
  run:
  - {changes: 'kubectl -n <namespace> annotate pvc <claim> reclaimspace.csiaddons.openshift.io/schedule-', if: 'at once, for each claim with volumeMode Block'}
  - {changes: 'kubectl annotate namespace <namespace> reclaimspace.csiaddons.openshift.io/schedule-', if: 'and for its namespace'}
  - {changes: 'kubectl -n <namespace> delete reclaimspacecronjobs.csiaddons.openshift.io <name>', if: 'and for its ReclaimSpaceCronJob'}
  - {changes: 'kubectl -n <namespace> delete reclaimspacejobs.csiaddons.openshift.io <name>', if: 'and for its ReclaimSpaceJobs'}
  seen: 'command succeeded: blkdiscard [/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/publish/pvc-1/3f1c]'
  source: https://github.com/ceph/ceph-csi/commit/3a64ee48c
- says: 'flag provided but not defined: -enablegrpcmetrics'
  lasts: true
  releases: 'ceph-csi >=3.10.0'
  means: 'the image of ceph-csi is newer than what starts it: ceph-csi 3.10 dropped this flag, and Rook before 1.13 still gives it'
  cure: 'Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook takes the image of its release; or upgrade Rook to 1.13 or later. Without Rook apply the manifests or the chart of the same release as the image.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}'''}
  seen: 'flag provided but not defined: -enablegrpcmetrics'
  source: https://github.com/RamenDR/ramen/issues/1205
- says: 'flag provided but not defined: -setmetadata'
  lasts: true
  releases: 'ceph-csi >=3.17.0'
  means: 'the image of ceph-csi is newer than what starts it: ceph-csi 3.17 dropped this flag, and Rook before 1.20 still gives it'
  cure: 'Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook takes the image of its release; or upgrade Rook to 1.20 or later. With the CSI operator alone take enableMetadata out of the Driver and the OperatorConfig.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"enableMetadata":null}}''', if: 'with the CSI operator alone, for each Driver'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"enableMetadata":null}}}''', if: 'and for the OperatorConfig'}
  seen: 'flag provided but not defined: -setmetadata'
  source: https://github.com/ceph/ceph-csi/pull/6225
- says: 'flag provided but not defined: -enable-fencing'
  lasts: true
  releases: 'ceph-csi <3.15.0'
  means: 'the image of ceph-csi is older than the CSI operator that starts it: this flag came with ceph-csi 3.15'
  cure: 'Take your own image of ceph-csi out of the image set that spec.imageSet of the Driver or the OperatorConfig names, so that the operator uses that of its release; or put ceph-csi 3.15 or later there.'
  look: ['ConfigMap/rook-csi-operator-image-set-configmap data.plugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'up to Rook 1.19, which writes the image set'}
  - {changes: 'kubectl -n {operator_ns} patch configmap <name> --type merge -p ''{"data":{"plugin":null}}''', if: 'otherwise, for the ConfigMap in imageSet'}
  seen: 'flag provided but not defined: -enable-fencing'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.1/internal/utils/csi.go
- says: 'flag provided but not defined: -logslowopinterval'
  lasts: true
  releases: 'ceph-csi <3.13.0'
  means: 'the image of ceph-csi is older than the chart that starts it: this flag came with ceph-csi 3.13'
  cure: 'Take your own image tag for the CSI plugin (nodeplugin.plugin.image.tag) out of the values of the chart, so that it uses the image of its release, or install the chart in the release of the image.'
  look: ['Object spec.containers.*.image']
  seen: 'flag provided but not defined: -logslowopinterval'
  source: https://github.com/ceph/ceph-csi/commit/7a727c2a4
- says: 'error generating accessibility requirements: no available topology found'
  if: ['CephCluster no spec']
  lasts: true
  releases: 'ceph-csi =3.12.0'
  means: 'ceph-csi 3.12.0 brings a csi-provisioner that asks for the zones of the nodes, also where nobody uses them'
  cure: 'Upgrade the chart or the manifests of ceph-csi to 3.12.1 or later. Until then add --immediate-topology=false to the arguments of the container csi-provisioner. Waiting claims are then tried again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit deployment <provisioner>', if: 'until the upgrade, for the arguments of csi-provisioner'}
  seen: 'failed to provision volume with StorageClass "csi-rbd-sc": error generating accessibility requirements: no available topology found'
  source: https://github.com/ceph/ceph-csi/commit/55f221ff5
- says: 'provisioner" cannot list resource "nodes"'
  if: ['CephCluster no spec']
  lasts: true
  releases: 'ceph-csi >=3.12.0, ceph-csi <3.12.2'
  means: 'the chart of this release of ceph-csi lets csi-provisioner read nodes only if topology is set, and without that right it makes no volumes'
  cure: 'Upgrade the chart to 3.12.2 or later. Until then allow get, list and watch on nodes and on csinodes (storage.k8s.io) in the ClusterRole of the ServiceAccount in the message, and delete the provisioner pods.'
  run:
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'until the upgrade'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <provisioner pods>', if: 'then'}
  seen: 'failed to list *v1.Node: nodes is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/ceph/ceph-csi/issues/4800
- says: 'Failed to pull image "gcr.io/k8s-staging-sig-storage/{sidecar}:'
  lasts: true
  means: 'the image of {sidecar} is named in a registry for tests, where images are deleted after some months, as in the charts of ceph-csi 3.8, 3.9 and 3.10.0'
  cure: 'Set the repository of this image to registry.k8s.io/sig-storage/{sidecar} in the values of the chart (provisioner.provisioner.image.repository or provisioner.resizer.image.repository), or upgrade the chart to 3.10.1 or later.'
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> <chart> --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.provisioner.image.repository=registry.k8s.io/sig-storage/csi-provisioner', if: 'for csi-provisioner, with the chart and the version that are installed'}
  - {disrupts: 'helm -n {object_ns} upgrade <release> <chart> --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.resizer.image.repository=registry.k8s.io/sig-storage/csi-resizer', if: 'the same for csi-resizer'}
  seen: 'Failed to pull image "gcr.io/k8s-staging-sig-storage/csi-provisioner:v3.5.0": rpc error: code = NotFound desc = failed to pull and unpack image'
  source: https://github.com/ceph/ceph-csi/issues/3976
- says: 'timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver'
  if: ['CephCluster no spec', 'CSIDriver/cephfs.csi.ceph.com spec.attachRequired = true']
  lasts: true
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.15.0'
  means: 'ceph-csi 3.7 to 3.14 has no csi-attacher for CephFS, and the CSIDriver object of an older release still asks for one'
  cure: 'Delete the CSIDriver cephfs.csi.ceph.com and install the chart or the manifest csidriver.yaml of the release that runs again, which makes it with attachRequired: false. Then delete the waiting pods. Mounted volumes are not touched.'
  run:
  - {reads: 'kubectl get csidriver cephfs.csi.ceph.com -o yaml > cephfs.csi.ceph.com.yaml'}
  - {changes: 'kubectl delete csidriver cephfs.csi.ceph.com', if: 'right before it is installed again'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/deploy/cephfs/kubernetes/csidriver.yaml', if: 'without Helm, in the release that runs'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <waiting pods>', if: 'then'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3390
- says: 'timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver'
  if: ['CephCluster no spec', 'CSIDriver/cephfs.csi.ceph.com no metadata.name']
  lasts: true
  releases: 'ceph-csi >=3.7.0, ceph-csi <3.15.0'
  means: 'the object CSIDriver cephfs.csi.ceph.com is missing, so Kubernetes waits for a csi-attacher, which this release of ceph-csi does not have for CephFS'
  cure: 'Apply deploy/cephfs/kubernetes/csidriver.yaml of the release of ceph-csi that runs, then delete the waiting pods.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/deploy/cephfs/kubernetes/csidriver.yaml', if: 'in the release of ceph-csi that runs'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <waiting pods>', if: 'then'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3476
- says: '"{class}" is invalid: parameters: Forbidden: updates to parameters are forbidden'
  if: ['CephCluster no spec', 'StorageClass/{class} provisioner has csi.ceph.com', 'StorageClass/{class} no parameters.csi\.storage\.k8s\.io/controller-publish-secret-name']
  lasts: true
  means: 'the charts of ceph-csi want to add a secret for attaching to the StorageClass {class} since 3.15.1, and a StorageClass cannot be changed'
  cure: 'Delete the StorageClass {class} and upgrade the chart again, which makes it anew; volumes and claims that exist are not touched. Or set storageClass.create: false in the values and keep the old one.'
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl delete storageclass {class}', if: 'right before the chart is upgraded again'}
  seen: 'cannot patch "csi-rbd-sc" with kind StorageClass: StorageClass.storage.k8s.io "csi-rbd-sc" is invalid: parameters: Forbidden: updates to parameters are forbidden.'
  source: https://github.com/ceph/ceph-csi/issues/5767
- says: 'failed to find the namespace where driver "{driver}" is running'
  lasts: true
  means: 'the CSI-Addons controller has no connection to any container csi-addons of {driver}'
  cure: 'Look whether the driver has such containers (deployCsiAddons: true in the Driver; Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true") and what status.message of their CSIAddonsNodes says. If all are Connected, restart the CSI-Addons controller.'
  look: ['Driver/{driver} spec.deployCsiAddons']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'if the driver has no such containers, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'the same from Rook 1.20'}
  - {disrupts: 'kubectl -n csi-addons-system rollout restart deployment csi-addons-controller-manager', if: 'if all CSIAddonsNodes are Connected'}
  seen: 'failed to find the namespace where driver "rook-ceph.rbd.csi.ceph.com" is running'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/connection/connection_pool.go
- says: 'failed to find the namespace where driver "{driver}" is running'
  if: ['Driver/{driver} spec']
  lasts: true
  releases: 'csi-addons <0.11.0'
  means: 'the pods of {driver} have dots in their names, as the CSI operator makes them, and this release of CSI-Addons does not find them then'
  cure: 'Upgrade the CSI-Addons controller and the containers csi-addons to 0.11 or later (Rook 1.16 has such containers).'
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'failed to find the namespace where driver "rook-ceph.rbd.csi.ceph.com" is running'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/4371d896
- says: 'Failed to establish connection with sidecar{...}too many colons in address'
  lasts: true
  releases: 'csi-addons <0.12.0'
  means: 'the pods of this cluster have IPv6 addresses, which the CSI-Addons controller before 0.12 writes wrong'
  cure: 'Upgrade the CSI-Addons controller to 0.12 or later. Volumes are made and mounted all the same; only reclaiming space, mirroring and fencing wait for it.'
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'Failed to establish connection with sidecar: connection error: desc = "transport: Error while dialing: dial tcp: address fd00:10:244:1::5:9070: too many colons in address"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/57593e1e
- says: 'odd number of arguments passed as key-value pairs for logging'
  in: ['csi-addons', 'manager']
  lasts: true
  releases: 'csi-addons <0.13.0'
  means: 'the CSI-Addons controller finds no leading container csi-addons for a ReclaimSpaceJob, and before 0.13 it breaks off when it wants to log that'
  cure: 'Upgrade the CSI-Addons controller to 0.13 or later. Then see why the driver has no leader: its controller pods must run with the container csi-addons.'
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'DPANIC odd number of arguments passed as key-value pairs for logging {"controller": "reclaimspacejob", "ignored key": "no leader found for driver"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/92ba6050
- says: 'panic: runtime error: index out of range [-1]'
  in: ['csi-addons', 'manager']
  lasts: true
  releases: 'csi-addons >=0.12.0, csi-addons <0.14.0'
  means: 'a CSIAddonsNode is to be deleted whose pod no longer exists, and this release of the CSI-Addons controller breaks off at that'
  cure: 'Upgrade the CSI-Addons controller to 0.14 or later. Until then find the CSIAddonsNode that has a deletionTimestamp, make sure that its pod is gone, and take the finalizer off it.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch csiaddonsnode <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'until the upgrade, for a CSIAddonsNode that is being deleted and whose pod is gone'}
  seen: 'panic: runtime error: index out of range [-1] [recovered]'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/621cfdc3
- says: 'Failed to resolve endpoint "pod://{endpoint}": failed to get pod'
  lasts: true
  releases: 'csi-addons <0.6.0'
  means: 'the pod of a CSIAddonsNode is gone, and the CSI-Addons controller before 0.6 then cannot delete that object and tries for ever'
  cure: 'Upgrade the CSI-Addons controller to 0.6 or later. Until then take the finalizer off the CSIAddonsNodes whose pod no longer exists.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch csiaddonsnode <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'until the upgrade, for a CSIAddonsNode that is being deleted and whose pod is gone'}
  seen: 'Failed to resolve endpoint "pod://csi-rbdplugin-x2x4z.rook-ceph:9070": failed to get pod rook-ceph/csi-rbdplugin-x2x4z: Pod "csi-rbdplugin-x2x4z" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/08d7a490
- says: 'failed to convert Kubernetes minor version "{minor}" to int'
  lasts: true
  releases: 'csi-addons >=0.4.0, csi-addons <0.9.0'
  means: 'the release number of this Kubernetes cluster has more than digits ({minor}), as with many cloud providers, and CSI-Addons before 0.9 cannot read it, so no space is reclaimed'
  cure: 'Use the containers csi-addons of release 0.9 or later (Rook 1.15 has them). Volumes work all the same.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE']
  seen: 'failed to convert Kubernetes minor version "27+" to int: strconv.Atoi: parsing "27+": invalid syntax'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/7cd6bd1d
- says: 'Failed to make node request: an operation with the given Volume ID'
  lasts: true
  releases: 'csi-addons <=0.14.0'
  means: 'the driver still works on the first try of this job, which takes long for a large volume, and CSI-Addons up to 0.14 uses up all its retries within a second'
  cure: 'Nothing is broken: the first try goes on and frees the space, though the job shows Failed. For the next run raise timeout in the job (spec.jobTemplate.spec.timeout of a ReclaimSpaceCronJob), so that the first try may end.'
  run:
  - {changes: 'kubectl -n {object_ns} patch reclaimspacecronjobs.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"jobTemplate":{"spec":{"timeout":<seconds>}}}}''', if: 'for the next runs'}
  seen: 'Failed to make node request: an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000002-1111 already exists'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/8a477ad4
- says: 'Maximum retry limit reached'
  weak: true
  means: 'a job of CSI-Addons, which reclaims space or changes a key, failed as often as spec.backOffLimit allows'
  cure: 'Read the condition Failed in the status of the job: it has the error of the last try. Repair that and delete the job; a CronJob makes the next one by itself. The volume works all the same.'
  look: ['Object status.conditions.*.message']
  run:
  - {changes: 'kubectl -n {object_ns} delete <kind> <name>', if: 'when the cause is repaired, for a reclaimspacejob or an encryptionkeyrotationjob'}
  seen: 'Maximum retry limit reached'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/reclaimspacejob_controller.go
- says: 'Time limit reached'
  if: ['Object spec.retryDeadlineSeconds']
  weak: true
  means: 'a job of CSI-Addons, which reclaims space or changes a key, did not end within spec.retryDeadlineSeconds'
  cure: 'Read the condition Failed in the status of the job: it has the error of the last try. For very large volumes raise retryDeadlineSeconds (at most 1800) and timeout in the job or its CronJob. The volume works all the same.'
  look: ['Object status.conditions.*.message', 'Object spec.retryDeadlineSeconds']
  run:
  - {changes: 'kubectl -n {object_ns} patch reclaimspacecronjobs.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"jobTemplate":{"spec":{"retryDeadlineSeconds":1800,"timeout":1800}}}}''', if: 'for a very large volume, if a ReclaimSpaceCronJob makes the job'}
  seen: 'Time limit reached'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/reclaimspacejob_controller.go
- says: 'secret "webhook-server-cert" not found'
  in: ['csi-addons']
  lasts: true
  means: 'the CSI-Addons controller was installed with its webhooks, whose certificate cert-manager must make, and that has not been done'
  cure: 'Install cert-manager and apply install-all-in-one.yaml of CSI-Addons again. Or use crds.yaml, rbac.yaml and setup-controller.yaml of the release instead, which need no certificate.'
  seen: 'MountVolume.SetUp failed for volume "cert" : secret "webhook-server-cert" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.7.0/deploy/controller/install-all-in-one.yaml
- says: 'spec.parameters: Invalid value: {...}parameters cannot be changed'
  if: ['Object spec.fenceState']
  lasts: true
  releases: 'csi-addons =0.6.0'
  means: 'the webhook of CSI-Addons 0.6.0 refuses every change of a NetworkFence that leaves its parameters alone, so the node cannot be let in again'
  cure: 'Upgrade the CSI-Addons controller to 0.7 or later. Until then start it with --enable-admission-webhooks=false and delete its ValidatingWebhookConfiguration; then set fenceState to Unfenced.'
  run:
  - {disrupts: 'kubectl -n csi-addons-system edit deployment csi-addons-controller-manager', if: 'until the upgrade, to add --enable-admission-webhooks=false'}
  - {changes: 'kubectl delete validatingwebhookconfiguration <name>', if: 'then, for that of CSI-Addons'}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io {object} --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'then, if the node is healthy and was rebooted since the fence'}
  seen: 'NetworkFence.csiaddons.openshift.io "worker-1" is invalid: spec.parameters: Invalid value: map[string]string{"clusterID":"rook-ceph"}: parameters cannot be changed'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/5da0cb80
- says: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules'
  in: ['rook-ceph.rbd.csi.ceph.com-ctrlplugin', 'rook-ceph.cephfs.csi.ceph.com-ctrlplugin', 'rook-ceph.nfs.csi.ceph.com-ctrlplugin']
  lasts: true
  releases: 'rook >=1.20'
  means: 'the CSI controller shall run twice, each time on a node of its own, and this cluster has only one node'
  cure: 'Volumes work with the one that runs. To get rid of the waiting pod set spec.controllerPlugin.replicas: 1 in the Driver, or in the values of the chart ceph-csi-drivers if that made it.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"controllerPlugin":{"replicas":1}}}''', if: 'without Helm, for each Driver'}
  seen: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/ceph/ceph-csi-operator/commit/a1820b3c
- says: 'ceph-csi-cephfs-{account}" cannot get resource "configmaps"'
  if: ['CephCluster no spec']
  lasts: true
  releases: 'ceph-csi <3.11.0'
  means: 'the chart ceph-csi-cephfs before 3.11 does not let the driver read the settings of the key store, which encrypted volumes need'
  cure: 'Upgrade the chart to 3.11 or later. Until then allow get on configmaps and secrets in the ClusterRole of the ServiceAccount in the message. Waiting volumes are then tried again by themselves.'
  run:
  - {changes: 'kubectl edit clusterrole ceph-csi-cephfs-{account}', if: 'until the upgrade'}
  seen: 'configmaps "ceph-csi-encryption-kms-config" is forbidden: User "system:serviceaccount:ceph-csi-cephfs:ceph-csi-cephfs-nodeplugin" cannot get resource "configmaps" in API group "" in the namespace "ceph-csi-cephfs"'
  source: https://github.com/ceph/ceph-csi/commit/585325ac4
- says: 'missing encryption passphrase in secrets'
  lasts: true
  releases: 'ceph-csi =3.8.0'
  means: 'ceph-csi 3.8.0 treats volumes as encrypted although their StorageClass says encrypted: "false", and so asks for a passphrase that nobody set'
  cure: 'Upgrade ceph-csi to 3.8.1 or later: set ROOK_CSI_CEPH_IMAGE to quay.io/cephcsi/cephcsi:v3.8.1, or upgrade Rook. The volume is then mounted by itself, and its data is whole. Only if its StorageClass really says encrypted: "true", add encryptionPassphrase to the Secret of the class instead.'
  look: ['StorageClass/{storageclass} parameters.encrypted']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:v3.8.1"}}''', if: 'if the StorageClass does not ask for encryption, and neither ceph-fuse nor rbd-nbd is in use (all node plugins restart)'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = invalid encryption kms configuration: missing encryption passphrase in secrets'
  source: https://github.com/ceph/ceph-csi/issues/3759
- says: 'possible ms_mode mismatch'
  lasts: true
  releases: 'ceph-csi =3.6.1'
  means: 'ceph-csi 3.6.1 ignores mapOptions of the StorageClass where its parameter mounter is not set, so volumes are mapped without the ms_mode that the monitors ask for'
  cure: 'Upgrade ceph-csi to 3.6.2 or later: set ROOK_CSI_CEPH_IMAGE to quay.io/cephcsi/cephcsi:v3.6.2, or upgrade Rook. Until then make the StorageClass again with mounter: rbd beside mapOptions. If the StorageClass has no ms_mode in mapOptions, it lacks one where the monitors speak only msgr2.'
  look: ['StorageClass/{storageclass} parameters.mapOptions']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":"quay.io/cephcsi/cephcsi:v3.6.2"}}''', if: 'if mapOptions has ms_mode, and neither ceph-fuse nor rbd-nbd is in use (all node plugins restart)'}
  seen: 'rbd error output: rbd: failed to get mon address (possible ms_mode mismatch) rbd: map failed: (2) No such file or directory'
  source: https://github.com/ceph/ceph-csi/issues/3076
- says: 'none of the topology constrained pools matched {...}DomainLabel:{prefix}/{label} DomainValue:'
  lasts: true
  means: 'domainLabel in topologyConstrainedPools of the StorageClass has the whole label {prefix}/{label}, and ceph-csi compares only the part after the slash'
  cure: 'Recreate the StorageClass with domainLabel: {label}, without the prefix, in every entry of topologyConstrainedPools. Its parameters cannot be changed; volumes that exist are not touched, and claims that wait are tried again by themselves.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with only {label} as domainLabel in every entry'}
  seen: 'none of the topology constrained pools matched requested topology constraints : pools (&[{PoolName:a DataPoolName: DomainSegments:[{DomainLabel:topology.kubernetes.io/zone DomainValue:fra-dc2}]}]) requested topology ({})'
  source: https://github.com/ceph/ceph-csi/issues/5770
- says: 'rados: ret=-95, Operation not supported'
  in: ['ProvisioningFailed', 'csi-provisioner', 'csi-rbdplugin']
  unless: 'volume deletion failed'
  lasts: true
  releases: 'rook >=1.14.0, rook <1.14.2'
  means: 'the chart rook-ceph-cluster of this release swaps the two pools in the StorageClass of an erasure coded pool, and names of images cannot lie in an erasure coded pool'
  cure: 'Upgrade the chart rook-ceph-cluster to 1.14.2 or later, and delete the StorageClass first, since its parameters cannot be changed; volumes are not touched by that. Until then create the StorageClass by hand, with the pool that ends in -metadata in parameter pool, and the erasure coded one in dataPool.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'until the upgrade, with the values of pool and dataPool swapped'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/commit/a420ffa91
- says: 'cannot {verb} resource "csiaddonsnodes" in API group "csiaddons.openshift.io"'
  lasts: true
  releases: 'rook <1.16.0'
  means: 'the csi-addons sidecar is newer than this Rook release expects, and its ServiceAccount may only create CSIAddonsNode objects, not {verb} them'
  cure: 'Upgrade Rook to 1.16 or later, whose roles allow it. Until then take the sidecar out of ROOK_CSIADDONS_IMAGE in the ConfigMap rook-ceph-operator-config (csi.csiAddons.tag in the chart rook-ceph), so that Rook uses the one that belongs to it. Volumes work all the time.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSIADDONS_IMAGE":null}}''', if: 'until the upgrade, if the nodes reach quay.io and rbd-nbd is not in use (the node plugins restart)'}
  seen: 'csiaddonsnodes.csiaddons.openshift.io "worker-1-rook-ceph-daemonset-csi-rbdplugin" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-plugin-sa" cannot get resource "csiaddonsnodes" in API group "csiaddons.openshift.io" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/commit/501e0ea0a
- says: 'awaiting initial resync due to split brain'
  lasts: true
  releases: 'ceph-csi <3.10.0'
  means: 'both sites wrote to the volume, so this copy is made anew from the other site; this release of ceph-csi does not remember that it asked for that, and may start the copy again at each try'
  cure: 'See with "rbd mirror image status" whether the copy has begun. If so, set spec.autoResync of the VolumeReplication to false and replicationState to secondary until it is done, so that nobody asks again. Upgrade ceph-csi to 3.10 or later (Rook 1.13). Copy data that exists only here before you let it be overwritten.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror image status {pool}/<image>', if: 'to see whether the copy has begun'}
  - {changes: 'kubectl -n <namespace> patch volumereplication <name> --type merge -p ''{"spec":{"autoResync":false,"replicationState":"secondary"}}''', if: 'if it has'}
  seen: 'rpc error: code = Unavailable desc = image needs to be recreated: awaiting initial resync due to split brain'
  source: https://github.com/ceph/ceph-csi/commit/e013cfed1
- says: 'last sync time not found'
  weak: true
  means: 'this volume has not been copied to the other site completely even once, or it is mirrored by journal, for which ceph-csi knows no time'
  cure: 'Wait until the first snapshot has been copied; a large volume takes hours. If it stays, see whether the pool or the image has a schedule for mirror snapshots, and whether the rbd-mirror daemon of the other site runs. Do not fail over to the other site before.'
  look: ['CephBlockPool/{pool} spec.mirroring.snapshotSchedules']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd mirror snapshot schedule ls --pool {pool} --recursive'}
  seen: 'rpc error: code = NotFound desc = failed to get last sync info: no snapshot details: last sync time not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/replication.go
- says: 'mapping key "affinity" already defined'
  in: ['ceph-csi']
  lasts: true
  means: 'the charts of ceph-csi before 3.9 write affinity twice if provisioner.affinity is set and the provisioner has more than one replica'
  cure: 'Take the chart 3.9.0 or later. Until then leave provisioner.affinity empty and choose the nodes with provisioner.nodeSelector, or set provisioner.replicaCount to 1.'
  seen: 'error while running post render on files: yaml: unmarshal errors: line 218: mapping key "affinity" already defined at line 35'
  source: https://github.com/ceph/ceph-csi/commit/9df4634fd
- says: 'encryption kms configuration: {...}lookup {name} on {server}: no such host'
  if: ['ConfigMap/rook-ceph-csi-kms-config data']
  means: 'the address of the key management service, {name}, is that of no Service and no host'
  cure: 'Correct the address of this KMS in the ConfigMap rook-ceph-csi-kms-config (vaultAddress or VAULT_ADDR): <service>.<namespace>.svc for one in the cluster. Then restart the CSI provisioner.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when the address is corrected'}
  seen: 'invalid encryption kms configuration: failed connecting to Vault: failed to get the authentication token: Put "https://vault.secrets.svc.cluster.local:8200/v1/auth/kubernetes/login": dial tcp: lookup vault.secrets.svc.cluster.local on 10.96.0.10:53: no such host'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/kms/vault.go
- says: 'occurred while running modprobe args: [rbd]'
  unless: 'could not insert'
  lasts: true
  means: 'the CSI plugin cannot load the kernel module rbd: the kernel of the node has no module rbd, or one that the older modprobe of the plugin cannot read'
  cure: 'Run "modprobe rbd" on the node itself. If that works, write rbd into /etc/modules-load.d/ceph.conf, so that it is loaded at every start, and delete the pod of the node plugin. If the module does not exist, install the package with the further kernel modules (linux-modules-extra on Ubuntu) or another kernel (CONFIG_BLK_DEV_RBD): those of small boards and clouds often lack it. Until then use CephFS, which needs the module ceph.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'if the module does not exist, on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded'}
  seen: 'modprobe failed: an error (exit status 1) occurred while running modprobe args: [rbd]'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- says: 'ret=-31, Too many links{...}/.snap/'
  lasts: true
  means: 'the CephFS volume already has as many snapshots as a folder may have (mds_max_snaps_per_dir, 100 if nothing else is set)'
  cure: 'Delete snapshots that nobody needs, and let the schedule keep fewer. If more are wanted, raise mds_max_snaps_per_dir by small steps; many snapshots make the MDS slower.'
  look: ['Setting mds_max_snaps_per_dir']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set mds mds_max_snaps_per_dir <number>', if: 'if more are wanted, by a small step'}
  seen: 'rpc error: code = Internal desc = rados: ret=-31, Too many links: "error in mkdir /volumes/csi/csi-vol-1/.snap/csi-snap-101"'
  source: https://github.com/ceph/ceph/blob/main/src/common/options/mds.yaml.in
failures:
- step: addons-connection
  says: ['failed to review token']
  means: 'the sidecar may not review the controller''s token'
  cure: 'let the sidecar''s ServiceAccount create tokenreviews.authentication.k8s.io (Rook''s common.yaml of this release)'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  seen: 'Connection failed: rpc error: code = Unknown desc = failed to review token tokenreviews is forbidden. Retrying attempt 2/3.'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- step: addons-connection
  says: [Unauthenticated]
  means: 'the sidecar refuses the controller''s token'
  cure: use one release for controller and sidecars, with authentication on both sides or on none
  seen: 'Connection failed: rpc error: code = Unauthenticated desc = invalid token. Retrying attempt 1/3.'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- step: addons-connection
  says: ['authentication handshake failed']
  means: only one side of the connection speaks TLS
  cure: use one release for controller and sidecars, with authentication on both sides or on none
  seen: 'ERROR Failed to establish connection with sidecar {"error": "rpc error: code = Unavailable desc = connection error: desc = transport: authentication handshake failed: tls: first record does not look like a TLS handshake"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/750
- step: addons-connection
  says: ['connection refused']
  means: 'nothing listens on the sidecar''s port'
  cure: bring container csi-addons of that pod to run; if it runs, let it listen on the port that the CSIAddonsNode names
  seen: 'Failed to establish connection with sidecar: dial tcp 10.0.0.3:9070: connect: connection refused'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- step: addons-connection
  says: ['deadline exceeded', 'i/o timeout']
  means: its packets do not arrive
  cure: 'let the NetworkPolicies and firewalls admit the controller to the sidecar''s port'
  seen: 'Failed to establish connection with sidecar: context deadline exceeded'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- step: addons-connection
  says: ['failed to resolve endpoint']
  means: the pod that it names is gone
  cure: delete the CSIAddonsNode; the sidecar of the pod that runs now makes its own
  run:
  - {changes: 'kubectl -n {operator_ns} delete csiaddonsnode <name>', if: 'for the one whose pod is gone'}
  seen: 'failed to resolve endpoint "pod://csi-rbdplugin-x7k2p.rook-ceph:9070"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/main/internal/controller/csiaddons/csiaddonsnode_controller.go
- step: volume-call
  says: ['not found in the list of registered CSI drivers', 'does not contain driver']
  name: not-registered
  means: the driver is not registered on the node
  cure: 'restart the driver''s node plugin on that node, which then registers again; if none runs there, let it tolerate the taints of the node'
  lacks: [Registered]
  seen: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers
  source: https://github.com/rook/rook/issues/12219
- step: volume-call
  says: ['is forbidden: User']
  name: forbidden
  means: 'the driver''s ServiceAccount lacks a right'
  cure: 'apply the roles of the installed Rook release again: common.yaml and, from Rook 1.18 on, csi-operator.yaml; with Helm the chart of the operator and, from Rook 1.20 on, ceph-csi-drivers'
  lacks: []
  seen: 'failed to mark as attached: volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-provisioner-sa" cannot patch resource "volumeattachments/status" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/rook/rook/issues/6457
- step: volume-call
  says: ['error getting secret', 'provided secret is empty', 'missing ID field ''', 'missing key field ''']
  name: secret
  means: a Secret that the StorageClass names is missing or incomplete
  cure: 'recreate the StorageClass with the names and the namespace of Secrets that exist; Rook''s own (rook-csi-*) are written again by a restart of the operator, or by the import of an external cluster'
  lacks: [Keys]
  seen: 'failed to provision volume with StorageClass "ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/master/pkg/controller/controller.go
- step: volume-call
  says: ['missing configuration for cluster ID', 'empty monitor list for cluster ID', 'failed to fetch monitor list using clusterID', 'error fetching configuration for cluster ID']
  name: configuration
  means: CSI has no monitors for the clusterID of the StorageClass
  cure: recreate the StorageClass with the namespace of the CephCluster as its clusterID; if it has that already, restart the operator, which writes the monitors for CSI again
  lacks: [CsiConfig]
  seen: 'failed to fetch monitor list using clusterID (rook): missing configuration for cluster ID "rook"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/csiconfig.go
- step: volume-call
  says: ['encryption kms configuration', 'failed connecting to Vault']
  name: key-service
  means: CSI cannot get the key of an encrypted volume
  cure: give encryptionKMSID of the StorageClass an entry in rook-ceph-csi-kms-config; if it has one, correct the address or renew the token there, and unseal the service
  lacks: [Key]
  seen: 'invalid encryption kms configuration: failed to get Secret default/storage-encryption-secret: secrets "storage-encryption-secret" not found'
  source: https://github.com/ceph/ceph-csi/blob/release-v3.12/internal/kms/secretskms.go
- step: volume-call
  says: ['rados: ret=-13', 'rados: ret=-1,', 'mount error 13 ']
  name: denied
  means: Ceph refuses the key or its capabilities
  cure: 'renew key and capabilities of the CSI user: a restart of the operator does so for Rook''s own users, a new import for those of an external cluster. A Secret of your own needs the key that `ceph auth get-key` prints'
  lacks: [Keys, Backend]
  seen: 'failed to get connection: connecting failed: rados: ret=-13, Permission denied'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- step: volume-call
  says: ['Cannot send after transport endpoint shutdown', 'blocklisted']
  name: fenced
  means: Ceph has blocklisted the client
  cure: reboot the node, so that none of its old mounts can write; only then take its address off the blocklist, or set its NetworkFence to Unfenced
  lacks: [Client]
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/red-hat-storage/ocs-ci/issues/13690
- step: volume-call
  says: ['pool not found', 'error opening pool', 'rados: ret=-2,', 'failed to create subvolume group', 'Error ENOENT']
  name: backend
  means: a pool, filesystem or subvolume group does not exist in Ceph
  cure: recreate the StorageClass with a pool and an fsName that `ceph osd pool ls` and `ceph fs ls` list; if both are right, create the subvolume group with a CephFilesystemSubVolumeGroup
  lacks: [Backend, Mds]
  seen: 'pool not found: pool ID(4) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- step: volume-call
  says: ['no mds (Metadata Server) is up']
  name: no-mds
  means: no MDS is active
  cure: 'bring an MDS of the filesystem back: the mount succeeds by itself once one is active'
  lacks: [Mds]
  seen: 'mount error: no mds (Metadata Server) is up. The cluster might be laggy, or you may not be authorized'
  source: https://github.com/rook/rook/issues/15223
- step: volume-call
  says: ['ret=-28, No space left on device', '(28) No space left on device', 'Errno 28] No space left on device', 'No space left on device (errno)', 'Error ENOSPC']
  name: full
  means: there is no space left
  cure: raise the quota of the pool if it has reached one; otherwise add OSDs or free space
  lacks: [PoolSpace]
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-28, No space left on device'
  source: https://github.com/ceph/ceph/blob/main/doc/rados/operations/health-checks.rst
- step: volume-call
  says: ['is still being used']
  name: in-use
  means: the image is still in use elsewhere
  cure: end the pod that holds the image, on the node that `rbd status <pool>/<image>` names as watcher; if that node is powered off for certain, taint it out-of-service
  seen: 'rpc error: code = Internal desc = rbd image replicapool/csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/issues/4375
- step: volume-call
  says: ['rados: ret=-110', 'mount error 110 ', 'rbd: map failed: (110)']
  name: unreachable
  means: monitors or OSDs do not answer
  cure: check that the node reaches every monitor (3300, 6789) and every OSD (6800-7568), and that the OSDs are up
  seen: 'failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/conn_pool.go
- step: volume-call
  says: ['timed out waiting for external-attacher of']
  name: not-attached
  means: 'the driver''s csi-attacher does not attach the volume'
  cure: 'bring the pods of the driver''s controller back to Ready; if they are, restart them, so that another csi-attacher takes the lead'
  lacks: [Controller, Driver]
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of cephfs.csi.ceph.com CSI driver to attach volume 0001-0024-1'
  source: https://github.com/ceph/ceph-csi/issues/3390
- step: volume-call
  says: [DeadlineExceeded, 'an operation with the given Volume ID', 'timed out waiting for']
  name: hangs
  means: Ceph does not answer in time
  cure: 'repair what does not answer: monitors without quorum, inactive PGs, or the network between the plugin and the OSDs. If all is well again and it still hangs, restart the plugin: it keeps the lock of a call that never ended'
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/ceph/ceph-csi/issues/2104
- step: file-access
  says: ['lost+found']
  name: lost-and-found
  means: it wants an empty folder, and a new ext4 file system has lost+found at its top
  cure: 'give the container a folder within the volume (subPath), so that it sees nothing else. Leave lost+found: the file system needs it'
  lacks: []
  seen: 'initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.'
  source: https://github.com/postgres/postgres/blob/master/src/bin/initdb/initdb.c
- step: file-access
  says: ['not empty', 'has files in it']
  name: not-empty
  means: it wants an empty folder, and something lies there already
  cure: 'see what lies in the volume. If it is left from a first start that was cut off, or from another application, give this one a folder of its own within the volume (subPath): nothing has to be deleted'
  lacks: []
  seen: 'initdb: error: directory "/var/lib/postgresql/data" exists but is not empty'
  source: https://github.com/postgres/postgres/blob/master/src/bin/initdb/initdb.c
- step: file-access
  says: ['invalid permissions']
  name: open-to-group
  means: it refuses files that its group may read, and the kubelet opens them for the fsGroup of the pod at every mount
  cure: set fsGroupChangePolicy to OnRootMismatch, so that files keep their mode, and set the mode of the data folder back once, with chmod 0700 in an init container. The folder has to be one within the volume, not its top
  lacks: []
  seen: 'FATAL:  data directory "/home/postgres/pgdata/pgroot/data" has invalid permissions'
  source: https://github.com/zalando/postgres-operator/issues/834
- step: file-access
  says: ['wrong ownership', 'not owned by']
  name: other-owner
  means: the files belong to another user than the one that it runs as
  cure: let the pod run as the user who owns the files (runAsUser), as it did before. Or give the files to its present user once, with an init container that runs chown -R as root
  lacks: []
  seen: 'FATAL:  data directory "/data" has wrong ownership'
  source: https://github.com/Painted-Fox/docker-postgresql/issues/32
- step: file-access
  says: ['no space left on device', 'no free disk space', 'disk is full', 'disk full', 'enospc', 'quota exceeded']
  name: full
  means: its volume is full
  cure: 'make the claim larger: its file system grows with it, if the StorageClass allows that. It can never be made smaller again'
  lacks: []
  seen: 'write /cache/index: no space left on device'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['read-only file system', 'erofs']
  name: read-only
  means: the file system went read-only, as it does after a write that failed
  cure: 'see that Ceph serves all data again, then delete the pod: a new one gets the volume checked and mounted anew. A restart of the container alone keeps the mount as it is'
  seen: 'open /data/x: read-only file system'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['transport endpoint', 'stale file handle', 'stale nfs file handle', 'socket not connected', 'host is down', 'software caused connection abort']
  name: cut-off
  means: 'the mount of its node is dead: Ceph has shut that client out, or the process that served the mount has ended'
  cure: 'delete the pod and all others on that node that use the volume: a new pod then mounts it anew. A restart of the container alone keeps the dead mount'
  seen: 'stat /var/lib/kubelet/pods/1111/volumes/kubernetes.io~csi/pvc-1/mount: transport endpoint is not connected'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/ceph-mount-corruption.md
- step: file-access
  says: ['structure needs cleaning', 'input/output error', 'i/o error']
  name: damaged
  means: the file system of the volume reports errors
  cure: 'see first that Ceph serves all data again: an error may be no more than a read that failed. If it stays, stop the application, take a snapshot of the volume, and start it again: the kubelet checks an ext4 file system at the mount. One of type xfs needs xfs_repair'
  seen: 'open /data/x: structure needs cleaning'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['resource temporarily unavailable']
  name: locked
  means: another process still holds the lock of its files
  cure: 'let the old pod end before a new one starts: strategy type Recreate for a Deployment, and one replica for each volume. If no other pod uses the claim, the lock goes with the node that held it'
  lacks: []
  seen: 'open /data/lock: resource temporarily unavailable'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['permission denied', 'read-only directory', 'operation not permitted', 'accessdenied', 'eacces', 'eperm', 'writable', 'writeable']
  name: denied
  means: 'its user may not write there: a new volume belongs to root, and the pod has no fsGroup'
  cure: 'set fsGroup in the securityContext of the pod template: the kubelet then opens the volume for that group, and all processes of the pod belong to it'
  lacks: []
  seen: 'mkdir /data/db: permission denied'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['unable to open database file']
  name: unopened
  means: 'its user may not write there: a new volume belongs to root, and the pod has no fsGroup'
  cure: 'set fsGroup in the securityContext of the pod template: the kubelet then opens the volume for that group, and all processes of the pod belong to it'
  lacks: []
  seen: unable to open database file
  source: https://github.com/sqlite/sqlite/blob/master/src/main.c
- step: file-access
  says: ['cross-device link', 'exdev']
  name: other-mount
  means: it links or moves files from one mount to another, and each claim and each subPath is a mount of its own
  cure: mount the claim once, without subPath, and let the program use folders within it. Where there are two claims, it has to copy
  lacks: []
  seen: 'ln: failed to create hard link ''/usr/myfind'' => ''/usr/bin/find'': Invalid cross-device link'
  source: https://github.com/NVIDIA/libnvidia-container/issues/9
- step: file-access
  says: ['file too large', 'efbig']
  name: too-large
  means: 'the file system of the volume allows no file so large: ext4 ends at 16 TiB'
  cure: 'use several files, or a volume of a StorageClass with csi.storage.k8s.io/fstype: xfs. If the file would be smaller, the limit is the program''s own (ulimit -f)'
  lacks: []
  seen: 'write /data/x: file too large'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['too many links', 'emlink']
  name: links
  means: 'the file system of the volume allows no more links to one file: ext4 ends at 65000'
  cure: let the program copy such files in place of linking them, or use a volume with xfs
  lacks: []
  seen: 'link /data/x /data/y: too many links'
  source: https://github.com/golang/go/blob/master/src/syscall/zerrors_linux_amd64.go
- step: file-access
  says: ['value too large for defined data type', 'value too large for data type', 'eoverflow']
  name: wide
  means: CephFS numbers its files with 64 bits, which this 32-bit program cannot read
  cure: use a 64-bit build of the program, or one that was built for large files. Or add ino32 to kernelMountOptions in a new StorageClass, and move the data to a volume of it
  lacks: []
  seen: Unable to stat() directory. Value too large for defined data type (errno=75)
  source: https://github.com/phusion/passenger/issues/1016
- step: file-access
  says: ['alloc{...}operation not supported', 'operation not supported{...}alloc', 'alloc{...}eopnotsupp', 'eopnotsupp{...}alloc']
  name: unsupported
  means: it wants to reserve space for a file (fallocate), which CephFS does not offer
  cure: switch off preallocation in the settings of the program. If it needs it, move its data to a block volume (RBD)
  lacks: []
  seen: 'fallocate: fallocate failed: Operation not supported'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/446
objects:
# ConfigMaps
- object: ConfigMap ceph-csi-config
  made_by: the ceph-csi-operator, from the ClientProfiles in its namespace
  needed_by: every CSI pod in the layout of the ceph-csi-operator
  cure: 'Restart the Deployment ceph-csi-controller-manager, which writes it again. If it stays away, no ClientProfile is valid: restart rook-ceph-operator.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deploy/ceph-csi-controller-manager'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if it stays away'}
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/clientprofile_controller.go
- object: ConfigMap rook-ceph-csi-config
  made_by: rook-ceph-operator, up to Rook 1.19
  needed_by: every CSI pod in the classic layout (csi-rbdplugin, csi-cephfsplugin and their provisioners)
  cure: Restart rook-ceph-operator, which writes it again with the monitors of each CephCluster.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/cluster_config.go
- object: ConfigMap rook-ceph-operator-config
  made_by: the Helm chart rook-ceph, or operator.yaml
  needed_by: rook-ceph-operator, which reads its settings there
  cure: Upgrade or reinstall the chart rook-ceph, or apply the ConfigMap from operator.yaml of your release; compare it with your own settings first.
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- object: ConfigMap rook-csi-operator-image-set-configmap
  made_by: the Helm chart rook-ceph or operator.yaml since Rook 1.20, rook-ceph-operator in 1.18 and 1.19
  needed_by: the ceph-csi-operator, which reads the images of the CSI pods there
  cure: Upgrade the chart rook-ceph, or apply this ConfigMap from operator.yaml of your release.
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- object: ConfigMap rook-ceph-csi-kms-config
  made_by: 'you: nothing creates it'
  needed_by: every CSI pod when encryption is turned on
  cure: Create it in the namespace of the operator with the key config.json and one entry for each encryptionKMSID, or turn encryption off.
  run:
  - {changes: 'kubectl -n {operator_ns} create configmap rook-ceph-csi-kms-config --from-file=config.json=<file>', if: 'with an entry for each encryptionKMSID in the file'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_ENCRYPTION":"false"}}''', if: 'or if no volume is encrypted, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"encryption":null}}''', if: 'the same from Rook 1.20'}
  source: https://github.com/rook/rook/issues/11454
- object: ConfigMap csi-kms-connection-details
  made_by: 'you: nothing creates it'
  needed_by: volumes with encryptionKMSID, if no key store file is mounted in the CSI pods
  cure: Create it in the namespace of the CSI pods with one key for each encryptionKMSID.
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/kms/kms.go
- object: ConfigMap ceph-csi-encryption-kms-config
  made_by: the chart of ceph-csi, or you with kms-config.yaml of its manifests
  needed_by: every pod of drivers that were installed without Rook, encryption or not
  cure: 'Create it beside ceph-csi-config, empty if no volume is encrypted. The pods then start by themselves.'
  run:
  - {changes: 'kubectl -n {object_ns} create configmap ceph-csi-encryption-kms-config --from-literal=''config.json={ }''', if: 'if no volume is encrypted'}
  source: https://github.com/ceph/ceph-csi/issues/834
- object: ConfigMap ceph-config
  made_by: the chart of ceph-csi, or you with ceph-conf.yaml of its manifests
  needed_by: every pod of drivers that were installed without Rook, as their /etc/ceph
  cure: 'Apply ceph-conf.yaml of the release of ceph-csi that runs, in the namespace of the drivers. The pods then start by themselves.'
  run:
  - {changes: 'kubectl -n {object_ns} apply -f https://raw.githubusercontent.com/ceph/ceph-csi/<release>/examples/ceph-conf.yaml', if: 'in the release of ceph-csi that runs'}
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/deploy/ceph-conf.yaml
- object: ConfigMap rook-ceph-csi-mapping-config
  made_by: rook-ceph-operator, up to Rook 1.19
  needed_by: CSI provisioners of the classic layout, for mirrored volumes
  cure: Restart rook-ceph-operator, which writes it again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/spec.go

# Secrets
- object: Secret rook-csi-rbd-provisioner
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: creating, deleting and enlarging RBD volumes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/csi/secrets.go
- object: Secret rook-csi-rbd-node
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: mounting RBD volumes on nodes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/csi/secrets.go
- object: Secret rook-csi-cephfs-provisioner
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: creating, deleting and enlarging CephFS volumes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/csi/secrets.go
- object: Secret rook-csi-cephfs-node
  made_by: rook-ceph-operator, when the monitors have quorum; for an external cluster the import script
  needed_by: mounting CephFS volumes on nodes
  cure: 'Restart rook-ceph-operator, which writes it again. For an external cluster run the import script again. With spec.csi.skipUserCreation: true you must create it yourself.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'unless the cluster is external or has skipUserCreation'}
  source: https://github.com/rook/rook/blob/master/pkg/operator/ceph/csi/secrets.go

# Accounts and rights
- object: 'ServiceAccount *-ctrlplugin-sa'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: 'the controller pods of the CSI drivers (*-ctrlplugin)'
  cure: 'Install the chart ceph-csi-drivers with Rook''s values in the namespace of the operator, or apply csi-operator.yaml of your release. The pods follow by themselves.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/master/Documentation/Upgrade/rook-upgrade.md
- object: 'ServiceAccount *-nodeplugin-sa'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: 'the node pods of the CSI drivers (*-nodeplugin)'
  cure: 'Install the chart ceph-csi-drivers with Rook''s values in the namespace of the operator, or apply csi-operator.yaml of your release. The pods follow by themselves.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/master/Documentation/Upgrade/rook-upgrade.md
- object: ServiceAccount ceph-csi-controller-manager
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator itself
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: 'ServiceAccount rook-csi-*-provisioner-sa'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the provisioner pods of the classic layout
  cure: Apply common.yaml of your release, or upgrade the chart rook-ceph.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- object: 'ServiceAccount rook-csi-*-plugin-sa'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the node plugin pods of the classic layout
  cure: Apply common.yaml of your release, or upgrade the chart rook-ceph.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- object: 'ClusterRole *-ctrlplugin-cr'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: the rights of provisioner, attacher, resizer and snapshotter
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply csi-operator.yaml of your release; then restart the controller pods.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: 'ClusterRole *-nodeplugin-cr'
  made_by: the Helm chart ceph-csi-drivers since Rook 1.20, or csi-operator.yaml
  needed_by: the rights of the node plugins
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply csi-operator.yaml of your release.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: ClusterRole ceph-csi-manager-role
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the rights of the ceph-csi-operator
  cure: Upgrade the chart rook-ceph, or apply csi-operator.yaml of your release.
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: 'ClusterRole *-external-provisioner-runner'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the rights of provisioner, attacher, resizer and snapshotter in the classic layout
  cure: Apply common.yaml of your release, or upgrade the chart rook-ceph; then restart the provisioner pods.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'then'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- object: 'ClusterRole *-csi-nodeplugin'
  made_by: common.yaml or the Helm chart rook-ceph, up to Rook 1.19
  needed_by: the rights of the node plugins in the classic layout
  cure: Apply common.yaml of your release, or upgrade the chart rook-ceph.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/common.yaml
- object: SecurityContextConstraints rook-ceph-csi
  made_by: operator-openshift.yaml or the Helm chart
  needed_by: the CSI pods on OpenShift, which need host paths and privileged containers
  cure: Apply operator-openshift.yaml of your release, or install the chart ceph-csi-drivers with openshift turned on; compare its users with the ServiceAccounts of the CSI pods.
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator-openshift.yaml

# Definitions of custom resources
- object: CustomResourceDefinition drivers.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator, which deploys a CSI driver for each Driver
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: CustomResourceDefinition operatorconfigs.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: the ceph-csi-operator, for the defaults of all drivers
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: CustomResourceDefinition cephconnections.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: rook-ceph-operator, which writes the monitor addresses there
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release; then restart rook-ceph-operator.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRD is there'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: CustomResourceDefinition clientprofiles.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: rook-ceph-operator, which writes a clusterID for the CSI drivers there
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release; then restart rook-ceph-operator.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the CRD is there'}
  source: https://github.com/rook/rook/issues/18094
- object: CustomResourceDefinition clientprofilemappings.csi.ceph.io
  made_by: the Helm chart rook-ceph (part ceph-csi-operator), or csi-operator.yaml
  needed_by: mirrored volumes, to map the numbers of pools and clusters
  cure: 'Upgrade the chart rook-ceph with csi.installCsiOperator: true, or apply csi-operator.yaml of your release.'
  run:
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi-operator.yaml
- object: 'CustomResourceDefinition volumesnapshot*.snapshot.storage.k8s.io'
  made_by: the Kubernetes distribution, or you from kubernetes-csi/external-snapshotter; Rook does not bring it
  needed_by: the container csi-snapshotter and every VolumeSnapshot
  cure: Apply client/config/crd and deploy/kubernetes/snapshot-controller of kubernetes-csi/external-snapshotter.
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the release of the image csi-snapshotter'}
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//deploy/kubernetes/snapshot-controller?ref=<release>''', if: 'then'}
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-csi-common-issues.md
- object: 'CustomResourceDefinition volumegroupsnapshot*.groupsnapshot.storage.k8s.io'
  made_by: the Kubernetes distribution, or you from kubernetes-csi/external-snapshotter; Rook does not bring it
  needed_by: the container csi-snapshotter when snapshots of volume groups are turned on
  cure: 'Apply client/config/crd of kubernetes-csi/external-snapshotter, or set snapshotPolicy: volumeSnapshot (Rook 1.19 and earlier: CSI_ENABLE_VOLUME_GROUP_SNAPSHOT "false").'
  run:
  - {changes: 'kubectl apply -k ''https://github.com/kubernetes-csi/external-snapshotter//client/config/crd?ref=<release>''', if: 'in the release of the image csi-snapshotter'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_VOLUME_GROUP_SNAPSHOT":"false"}}''', if: 'or without group snapshots, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"snapshotPolicy":"volumeSnapshot"}}''', if: 'the same from Rook 1.20'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-volume-group-snapshot.md
- object: CustomResourceDefinition csiaddonsnodes.csiaddons.openshift.io
  made_by: you, with the CSI-Addons controller
  needed_by: the container csi-addons in the CSI pods
  cure: 'Install the CSI-Addons controller and its CRDs, or turn the container off with deployCsiAddons: false (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS "false").'
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the release of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'or without CSI-Addons, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"deployCsiAddons":false}}''', if: 'the same from Rook 1.20'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md
- object: CustomResourceDefinition networkfences.csiaddons.openshift.io
  made_by: you, with the CSI-Addons controller
  needed_by: fencing of lost nodes
  cure: Install the CSI-Addons controller and its CRDs.
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the release of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md
- object: 'CustomResourceDefinition volumereplication*.replication.storage.openshift.io'
  made_by: you, with the CSI-Addons controller
  needed_by: moving mirrored volumes between sites
  cure: Install the CSI-Addons controller and its CRDs.
  run:
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/crds.yaml', if: 'in the release of the containers csi-addons'}
  - {changes: 'kubectl create -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/rbac.yaml -f https://github.com/csi-addons/kubernetes-csi-addons/releases/download/<release>/setup-controller.yaml', if: 'then, if there is no controller'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Ceph-CSI/ceph-csi-drivers.md

# Drivers and classes
- object: 'CSIDriver *.rbd.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting RBD volumes
  cure: 'Look whether the Driver exists; if not, install the chart ceph-csi-drivers or apply the Drivers in operator.yaml (Rook 1.19 and earlier: set ROOK_CSI_ENABLE_RBD "true").'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/driver_controller.go
- object: 'CSIDriver *.cephfs.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting CephFS volumes
  cure: 'Look whether the Driver exists; if not, install the chart ceph-csi-drivers or apply the Drivers in operator.yaml (Rook 1.19 and earlier: set ROOK_CSI_ENABLE_CEPHFS "true").'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/ceph/ceph-csi-operator/blob/main/internal/controller/driver_controller.go
- object: 'CSIDriver *.nfs.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name; rook-ceph-operator in the classic layout
  needed_by: attaching and mounting NFS volumes; off by default
  cure: 'Apply deploy/examples/csi/nfs/driver.yaml, or set drivers.nfs.enabled: true in the chart ceph-csi-drivers (Rook 1.19 and earlier: ROOK_CSI_ENABLE_NFS "true").'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_NFS":"true"}}''', if: 'up to Rook 1.19'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/nfs/driver.yaml', if: 'from Rook 1.20, in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Ceph-CSI/csi-configuration.md
- object: 'CSIDriver *.nvmeof.csi.ceph.com'
  made_by: the ceph-csi-operator from the Driver of that name
  needed_by: attaching and mounting NVMe-oF volumes; off by default
  cure: 'Apply deploy/examples/csi/nvmeof/driver.yaml, or set drivers.nvmeof.enabled: true in the chart ceph-csi-drivers.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/nvmeof/driver.yaml', if: 'from Rook 1.20, in the namespace rook-ceph, without Helm'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml
- object: OperatorConfig ceph-csi-operator-config
  made_by: the Helm chart ceph-csi-drivers or operator.yaml since Rook 1.20, rook-ceph-operator in 1.18 and 1.19
  needed_by: the ceph-csi-operator, for the defaults of all drivers
  cure: 'Install the chart ceph-csi-drivers with Rook''s values, or apply this object from operator.yaml of your release.'
  run:
  - {changes: 'helm -n {operator_ns} install ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator -f https://raw.githubusercontent.com/rook/rook/v1.20.6/deploy/charts/ceph-csi-drivers/values.yaml --set operatorConfig.namespace={operator_ns} --set drivers.rbd.name={operator_ns}.rbd.csi.ceph.com --set drivers.cephfs.name={operator_ns}.cephfs.csi.ceph.com', if: 'with Helm from Rook 1.20, if that chart is not installed, and these driver names are the provisioners of your StorageClasses'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- object: StorageClass rook-ceph-block
  made_by: you, from deploy/examples/csi/rbd/storageclass.yaml
  needed_by: claims that name it
  cure: Apply the example after setting clusterID, the namespaces of the secrets and the provisioner prefix to your namespaces. The Helm chart calls its class ceph-block.
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/rbd/storageclass.yaml > rook-ceph-block.yaml'}
  - {changes: 'kubectl create -f rook-ceph-block.yaml', if: 'with your namespaces in the file, and without its CephBlockPool if you have a pool'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/rbd/storageclass.yaml
- object: StorageClass rook-cephfs
  made_by: you, from deploy/examples/csi/cephfs/storageclass.yaml
  needed_by: claims that name it
  cure: Apply the example after setting clusterID, fsName, pool and the namespaces to yours. The Helm chart calls its class ceph-filesystem.
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/cephfs/storageclass.yaml > rook-cephfs.yaml'}
  - {changes: 'kubectl create -f rook-cephfs.yaml', if: 'with your clusterID, fsName, pool and namespaces in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/cephfs/storageclass.yaml
- object: StorageClass ceph-block
  made_by: 'the Helm chart rook-ceph-cluster (cephBlockPools[].storageClass)'
  needed_by: claims that name it
  cure: 'Set cephBlockPools[].storageClass.enabled: true in the chart rook-ceph-cluster and upgrade it.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- object: StorageClass ceph-filesystem
  made_by: 'the Helm chart rook-ceph-cluster (cephFileSystems[].storageClass)'
  needed_by: claims that name it
  cure: 'Set cephFileSystems[].storageClass.enabled: true in the chart rook-ceph-cluster and upgrade it.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph-cluster/values.yaml
- object: VolumeSnapshotClass csi-rbdplugin-snapclass
  made_by: you, from deploy/examples/csi/rbd/snapshotclass.yaml
  needed_by: snapshots of RBD volumes
  cure: 'Apply the example after setting driver, clusterID and the namespace of the secret to yours. In the Helm chart rook-ceph-cluster set cephBlockPoolsVolumeSnapshotClass.enabled: true.'
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/rbd/snapshotclass.yaml > snapshotclass.yaml'}
  - {changes: 'kubectl create -f snapshotclass.yaml', if: 'with your driver, clusterID and namespace in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/rbd/snapshotclass.yaml
- object: VolumeSnapshotClass csi-cephfsplugin-snapclass
  made_by: you, from deploy/examples/csi/cephfs/snapshotclass.yaml
  needed_by: snapshots of CephFS volumes
  cure: 'Apply the example after setting driver, clusterID and the namespace of the secret to yours. In the Helm chart rook-ceph-cluster set cephFileSystemVolumeSnapshotClass.enabled: true.'
  run:
  - {reads: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi/cephfs/snapshotclass.yaml > snapshotclass.yaml'}
  - {changes: 'kubectl create -f snapshotclass.yaml', if: 'with your driver, clusterID and namespace in the file'}
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/csi/cephfs/snapshotclass.yaml

settings:
# Node plugins of the ceph-csi-operator
- setting: tolerations
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.tolerations of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.tolerations of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: tolerations
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config (Helm: csi.pluginTolerations)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: affinity
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.affinity of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.affinity of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: affinity
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config (Helm: csi.pluginNodeAffinity)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: priorityClassName
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.priorityClassName of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.priorityClassName of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: priorityClassName
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key CSI_PLUGIN_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config (Helm: csi.pluginPriorityClassName)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: hostPath
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.kubeletDirPath of the Driver of that name, or spec.driverSpecDefaults.nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: hostPath
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'key ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (Helm: csi.kubeletDirPath)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: resources
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'field spec.nodePlugin.resources of the Driver of that name, one entry for each container: plugin, registrar, liveness, addons, logRotator (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: resources
  of: 'DaemonSet *.rbd.csi.ceph.com-nodeplugin*'
  value: 'key CSI_RBD_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: resources
  of: 'DaemonSet *.cephfs.csi.ceph.com-nodeplugin*'
  value: 'key CSI_CEPHFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: resources
  of: 'DaemonSet *.nfs.csi.ceph.com-nodeplugin*'
  value: 'key CSI_NFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSPluginResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: args
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: field spec.nodePlugin.containerExtraArgs of the Driver of that name, by name of the container
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: image
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: 'ConfigMap rook-csi-operator-image-set-configmap: keys plugin, registrar and addons (Helm: csi.cephcsi, csi.registrar and csi.csiAddons of the chart rook-ceph)'
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- setting: image
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_REGISTRAR_IMAGE and ROOK_CSIADDONS_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_config.go
- setting: ports
  of: 'DaemonSet *.csi.ceph.com-nodeplugin*'
  value: field spec.liveness.metricsPort of the Driver of that name
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go

# Controller pods of the ceph-csi-operator
- setting: tolerations
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.tolerations of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.tolerations of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: tolerations
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerTolerations)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: strategy
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'by ceph-csi-operator, which takes Recreate since 0.4.1; Rook 1.18.3 brings that release'
  releases: 'rook >=1.15, rook <1.18.3'
  source: https://github.com/ceph/ceph-csi-operator/blob/v0.4.1/internal/controller/defaults.go
- setting: strategy
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.deploymentStrategy of the Driver of that name'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: affinity
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.affinity of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.affinity of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: affinity
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerNodeAffinity)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: priorityClassName
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.priorityClassName of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.priorityClassName of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: priorityClassName
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerPriorityClassName)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: replicas
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.replicas of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.replicas of OperatorConfig ceph-csi-operator-config for all drivers (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: replicas
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'key CSI_PROVISIONER_REPLICAS of ConfigMap rook-ceph-operator-config (Helm: csi.provisionerReplicas)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: hostNetwork
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.hostNetwork of the Driver of that name, or spec.driverSpecDefaults.controllerPlugin.hostNetwork of OperatorConfig ceph-csi-operator-config (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: hostNetwork
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'keys CSI_ENABLE_HOST_NETWORK and ROOK_ENFORCE_HOST_NETWORK of ConfigMap rook-ceph-operator-config; one "true" is enough'
  releases: 'rook >=1.19.1, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_config.go
- setting: resources
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'field spec.controllerPlugin.resources of the Driver of that name, one entry for each container: plugin, provisioner, attacher, resizer, snapshotter, omapGenerator, addons (Helm: the chart ceph-csi-drivers)'
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: resources
  of: 'Deployment *.rbd.csi.ceph.com-ctrlplugin'
  value: 'key CSI_RBD_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: resources
  of: 'Deployment *.cephfs.csi.ceph.com-ctrlplugin'
  value: 'key CSI_CEPHFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: resources
  of: 'Deployment *.nfs.csi.ceph.com-ctrlplugin'
  value: 'key CSI_NFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSProvisionerResource)'
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_driver.go
- setting: args
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: field spec.controllerPlugin.containerExtraArgs of the Driver of that name, by name of the container
  releases: 'rook >=1.20'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- setting: image
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: 'ConfigMap rook-csi-operator-image-set-configmap: keys plugin, provisioner, attacher, resizer, snapshotter and addons (Helm: csi.* of the chart rook-ceph)'
  releases: 'rook >=1.20'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- setting: image
  of: 'Deployment *.csi.ceph.com-ctrlplugin'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_ATTACHER_IMAGE, ROOK_CSI_RESIZER_IMAGE and ROOK_CSI_SNAPSHOTTER_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.15, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/pkg/operator/ceph/csi/operator_config.go

# The ceph-csi-operator itself
- setting: resources
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.manager.resources of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/deploy/charts/ceph-csi-operator/values.yaml
- setting: tolerations
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.tolerations of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/deploy/charts/ceph-csi-operator/values.yaml
- setting: priorityClassName
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.priorityClassName of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/deploy/charts/ceph-csi-operator/values.yaml
- setting: replicas
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.replicas of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/deploy/charts/ceph-csi-operator/values.yaml
- setting: image
  of: Deployment ceph-csi-controller-manager
  value: value ceph-csi-operator.controllerManager.manager.image of the chart rook-ceph, or the Deployment in csi-operator.yaml
  releases: 'rook >=1.18'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/deploy/charts/ceph-csi-operator/values.yaml

# Classic layout
- setting: tolerations
  of: DaemonSet csi-rbdplugin
  value: key CSI_RBD_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: DaemonSet csi-rbdplugin
  value: key CSI_RBD_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: DaemonSet csi-rbdplugin
  value: 'key CSI_RBD_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: tolerations
  of: Deployment csi-rbdplugin-provisioner
  value: key CSI_RBD_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: Deployment csi-rbdplugin-provisioner
  value: key CSI_RBD_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: Deployment csi-rbdplugin-provisioner
  value: 'key CSI_RBD_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiRBDProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: tolerations
  of: DaemonSet csi-cephfsplugin
  value: key CSI_CEPHFS_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: DaemonSet csi-cephfsplugin
  value: key CSI_CEPHFS_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: DaemonSet csi-cephfsplugin
  value: 'key CSI_CEPHFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: tolerations
  of: Deployment csi-cephfsplugin-provisioner
  value: key CSI_CEPHFS_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: Deployment csi-cephfsplugin-provisioner
  value: key CSI_CEPHFS_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: Deployment csi-cephfsplugin-provisioner
  value: 'key CSI_CEPHFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiCephFSProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: tolerations
  of: DaemonSet csi-nfsplugin
  value: key CSI_NFS_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: DaemonSet csi-nfsplugin
  value: key CSI_NFS_PLUGIN_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PLUGIN_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: DaemonSet csi-nfsplugin
  value: 'key CSI_NFS_PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSPluginResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: tolerations
  of: Deployment csi-nfsplugin-provisioner
  value: key CSI_NFS_PROVISIONER_TOLERATIONS of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_TOLERATIONS
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: affinity
  of: Deployment csi-nfsplugin-provisioner
  value: key CSI_NFS_PROVISIONER_NODE_AFFINITY of ConfigMap rook-ceph-operator-config, else CSI_PROVISIONER_NODE_AFFINITY
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: resources
  of: Deployment csi-nfsplugin-provisioner
  value: 'key CSI_NFS_PROVISIONER_RESOURCE of ConfigMap rook-ceph-operator-config (Helm: csi.csiNFSProvisionerResource)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: priorityClassName
  of: 'DaemonSet csi-*plugin'
  value: key CSI_PLUGIN_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: priorityClassName
  of: 'Deployment csi-*plugin-provisioner'
  value: key CSI_PROVISIONER_PRIORITY_CLASSNAME of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: replicas
  of: 'Deployment csi-*plugin-provisioner'
  value: key CSI_PROVISIONER_REPLICAS of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: hostPath
  of: 'DaemonSet csi-*plugin'
  value: 'key ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config (Helm: csi.kubeletDirPath)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: hostNetwork
  of: 'DaemonSet csi-*plugin'
  value: 'key CSI_ENABLE_HOST_NETWORK of ConfigMap rook-ceph-operator-config (Helm: csi.enableCSIHostNetwork)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: hostNetwork
  of: 'Deployment csi-*plugin-provisioner'
  value: 'key ROOK_ENFORCE_HOST_NETWORK of ConfigMap rook-ceph-operator-config (Helm: enforceHostNetwork)'
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: ports
  of: 'DaemonSet csi-*plugin'
  value: keys CSI_RBD_LIVENESS_METRICS_PORT, CSI_CEPHFS_LIVENESS_METRICS_PORT and CSIADDONS_PORT of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: ports
  of: 'Deployment csi-*plugin-provisioner'
  value: keys CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT of ConfigMap rook-ceph-operator-config
  releases: 'rook >=1.16.5, rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: image
  of: 'DaemonSet csi-*plugin'
  value: keys ROOK_CSI_CEPH_IMAGE and ROOK_CSI_REGISTRAR_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml
- setting: image
  of: 'Deployment csi-*plugin-provisioner'
  value: keys ROOK_CSI_CEPH_IMAGE, ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_ATTACHER_IMAGE, ROOK_CSI_RESIZER_IMAGE and ROOK_CSI_SNAPSHOTTER_IMAGE of ConfigMap rook-ceph-operator-config
  releases: 'rook <1.20'
  source: https://github.com/rook/rook/blob/v1.19.5/deploy/examples/operator.yaml

faults:
- fault: csi-cephfs-attach-setting-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_ATTACH_REQUIRED = false', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.cephfs.csi.ceph.com spec.attachRequired']
  explains: [CSI012]
  means: 'CephFS volumes are still attached to nodes although CSI_CEPHFS_ATTACH_REQUIRED is false, as Rook does not hand this setting to the CSI operator'
  cure: 'Upgrade Rook to 1.20, and set spec.attachRequired of the Driver for CephFS to false. Rook 1.19 and earlier take such a change of the Driver back; there only ROOK_USE_CSI_OPERATOR "false" in the ConfigMap rook-ceph-operator-config makes the setting work.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-rbd-fs-group-policy-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_FSGROUPPOLICY != File', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.rbd.csi.ceph.com spec.fsGroupPolicy = File']
  explains: [CSI021]
  means: 'the kubelet still changes the owner of all files in RBD volumes although CSI_RBD_FSGROUPPOLICY says otherwise, as Rook always tells the CSI operator File'
  cure: 'Upgrade Rook to 1.20, and set spec.fsGroupPolicy of the Driver for RBD. Until then set fsGroupChangePolicy to OnRootMismatch in the pods that start slowly.'
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'until the upgrade, for each workload that starts slowly'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-cephfs-fs-group-policy-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_FSGROUPPOLICY != File', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'CSIDriver/{operator_ns}.cephfs.csi.ceph.com spec.fsGroupPolicy = File']
  explains: [CSI021]
  means: 'the kubelet still changes the owner of all files in CephFS volumes although CSI_CEPHFS_FSGROUPPOLICY says otherwise, as Rook always tells the CSI operator File'
  cure: 'Upgrade Rook to 1.20, and set spec.fsGroupPolicy of the Driver for CephFS. Until then set fsGroupChangePolicy to OnRootMismatch in the pods that start slowly.'
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'until the upgrade, for each workload that starts slowly'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-cross-namespace-source-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CROSS_NAMESPACE_VOLUME_DATA_SOURCE = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name']
  explains: [CSI010]
  means: 'claims cannot be made from sources in other namespaces although CSI_ENABLE_CROSS_NAMESPACE_VOLUME_DATA_SOURCE is true, as Rook does not hand this setting to the CSI operator'
  cure: 'Upgrade Rook to 1.20, and give the provisioner --feature-gates=CrossNamespaceVolumeDataSource=true with spec.controllerPlugin.containerExtraArgs of the Drivers. Until then make the copy in the namespace of its source, or set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-rbd-plugin-tolerations-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_TOLERATIONS', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin no spec.template.spec.tolerations']
  explains: [CSI006, CSI011]
  means: 'no RBD node plugin runs on tainted nodes although CSI_RBD_PLUGIN_TOLERATIONS is set, as Rook hands only CSI_PLUGIN_TOLERATIONS to the CSI operator'
  cure: 'Put the tolerations into CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config, which counts for all drivers. From Rook 1.20 on set spec.nodePlugin.tolerations of the Driver.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-cephfs-plugin-tolerations-ignored
  releases: 'rook >=1.16.0, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_TOLERATIONS', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin no spec.template.spec.tolerations']
  explains: [CSI006, CSI011]
  means: 'no CephFS node plugin runs on tainted nodes although CSI_CEPHFS_PLUGIN_TOLERATIONS is set, as Rook hands only CSI_PLUGIN_TOLERATIONS to the CSI operator'
  cure: 'Put the tolerations into CSI_PLUGIN_TOLERATIONS of the ConfigMap rook-ceph-operator-config, which counts for all drivers. From Rook 1.20 on set spec.nodePlugin.tolerations of the Driver.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config'}
  source: https://github.com/rook/rook/blob/release-1.19/pkg/operator/ceph/csi/operator_driver.go
- fault: csi-node-affinity-ignored
  releases: 'rook >=1.16.0, rook <1.19.1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin no spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution']
  explains: [CSI003]
  means: 'the CSI node plugins run on all nodes although CSI_PLUGIN_NODE_AFFINITY names some, as ceph-csi-operator before 0.5.0 leaves the affinity out of their DaemonSets'
  cure: 'Upgrade Rook to 1.19.1 or later, which brings ceph-csi-operator 0.5.0. Until then keep the plugins away from a node with a taint.'
  source: https://github.com/ceph/ceph-csi-operator/commit/d2971b53e656a3465ea50312ca08928e7fb76f2f
- fault: csi-rbd-plugin-volumes-ignored
  releases: 'rook >=1.16.0, rook <1.18.3'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME', 'Driver/{operator_ns}.rbd.csi.ceph.com spec', 'Driver/{operator_ns}.rbd.csi.ceph.com no spec.nodePlugin.volumes']
  explains: [CSI003, CSI011]
  means: 'the RBD node plugin lacks the volumes of CSI_RBD_PLUGIN_VOLUME, as Rook before 1.18.3 does not hand them to the CSI operator'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/pull/16395
- fault: csi-cephfs-plugin-volumes-ignored
  releases: 'rook >=1.16.0, rook <1.18.3'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME', 'Driver/{operator_ns}.cephfs.csi.ceph.com spec', 'Driver/{operator_ns}.cephfs.csi.ceph.com no spec.nodePlugin.volumes']
  explains: [CSI003, CSI011]
  means: 'the CephFS node plugin lacks the volumes of CSI_CEPHFS_PLUGIN_VOLUME, as Rook before 1.18.3 does not hand them to the CSI operator'
  cure: 'Upgrade Rook to 1.18.3 or later. Until then set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/pull/16395
- fault: csi-enforced-host-network-ignored
  releases: 'rook >=1.16.0, rook <1.18.2'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin no spec.template.spec.hostNetwork']
  explains: [CSI002, CSI010]
  means: 'the CSI provisioners run on the pod network although ROOK_ENFORCE_HOST_NETWORK is true, as Rook before 1.18.2 does not tell the CSI operator'
  cure: 'Upgrade Rook to 1.18.2 or later. Until then set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/pull/16462
- fault: csi-enforced-host-network-lost
  releases: 'rook >=1.19.1, rook <1.20.0'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin metadata.name', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin no spec.template.spec.hostNetwork']
  explains: [CSI002, CSI010]
  means: 'the CSI provisioners run on the pod network although ROOK_ENFORCE_HOST_NETWORK is true, as Rook 1.19 says so only in the OperatorConfig, from where the CSI operator does not take it'
  cure: 'Upgrade Rook to 1.20, and set spec.controllerPlugin.hostNetwork of each Driver to true. Until then set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/ceph/ceph-csi-operator/blob/v0.6.0/internal/controller/driver_controller.go
- fault: csi-mons-asked-at-disabled-port
  releases: 'rook >=1.16.0, rook <1.18.5'
  if: ['CephCluster spec.network.connections.requireMsgr2', 'DaemonSet/{operator_ns}.rbd.csi.ceph.com-nodeplugin metadata.name', 'CephConnection/{ns} spec.monitors.* has :6789']
  explains: [CSI010, CSI011, CSI020]
  means: 'the CSI drivers ask the monitors at port 6789, which requireMsgr2 has switched off, as Rook before 1.18.5 writes the old port into the CephConnection'
  cure: 'Upgrade Rook to 1.18.5 or later. Until then set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config: Rook runs the drivers itself again, and gives them the right port.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade (all CSI pods are replaced)'}
  source: https://github.com/rook/rook/commit/76a7132c56d0beba3696cf6a044f2c96c081c7f1
- fault: csi-cephfs-mount-options-garbled
  releases: 'rook >=1.16.0, rook <1.18.9'
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has recover_session=', 'CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode=', 'ClientProfile/{ns} spec.cephFs.kernelMountOptions.* has ,']
  explains: [CSI011]
  means: 'CephFS is mounted with garbled options, as Rook before 1.18.9 cuts kernelMountOptions of the CephCluster off at the second equals sign'
  cure: 'Upgrade Rook to 1.18.9 or later. Until then leave only one option with an equals sign in spec.csi.cephfs.kernelMountOptions of the CephCluster, and keep ms_mode if the network is encrypted.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=<mode>"}}}}''', if: 'until then, to keep only ms_mode'}
  source: https://github.com/rook/rook/commit/acf9ad8995be97e45b76f4ff6a6eb87e6aeffa53
- fault: csi-provisioner-cannot-resolve-kms
  releases: 'rook >=1.18.2, rook <1.19.1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_ENCRYPTION = true', 'ConfigMap/rook-ceph-csi-kms-config data.* has .svc', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin spec.template.spec.hostNetwork', 'Deployment/{operator_ns}.rbd.csi.ceph.com-ctrlplugin spec.template.spec.dnsPolicy = ClusterFirst']
  explains: [CSI010]
  means: 'the CSI provisioner cannot resolve the Service of the KMS, as it runs on the host network with the DNS of the node, so no encrypted volume can be made'
  cure: 'Give the KMS by an address that the nodes can resolve. Or upgrade Rook to 1.20, whose ceph-csi-operator 1.0 uses the DNS of the cluster there. If pods reach Ceph without the host network, ROOK_ENFORCE_HOST_NETWORK can go instead.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-csi-kms-config', if: 'to give an address that the nodes can resolve'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_ENFORCE_HOST_NETWORK":"false"}}''', if: 'or if pods reach Ceph without the host network'}
  source: https://github.com/ceph/ceph-csi-operator/commit/26a2600ccdcbd34532de0c1427c71ad42b3453c3
- fault: csi-fuse-mounts-not-restored
  releases: 'rook >=1.16.0, rook <1.18.0'
  if: ['StorageClass/rook-cephfs parameters.mounter = fuse', 'DaemonSet/{operator_ns}.cephfs.csi.ceph.com-nodeplugin metadata.name']
  explains: [CSI024]
  means: 'CephFS volumes that ceph-fuse mounts stay broken after a restart of the node plugin, as ceph-csi-operator before 0.3.0 gives it no place to remember them'
  cure: 'Upgrade Rook to 1.18 or later. Until then restart the pods that use such volumes after each restart of the node plugin, or use a StorageClass with the kernel client.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'after each restart of the node plugin, for the pods that use such volumes'}
  source: https://github.com/ceph/ceph-csi-operator/commit/c9625fd140e42c7839ecd83ecdda978d69947fcb
normal:
- 'unable to get monitor info from DNS SRV with service name: ceph-mon'
- 'failed for service _ceph-mon._tcp'
- 'Failed to get the PID limit, can not reconfigure'
- 'omap not found (pool='
- 'adminID and adminKey are deprecated, please use userID and userKey instead'
- 'nbd modprobe failed'
- 'EnableGRPCMetrics is deprecated'
- 'attempting to acquire leader lease'
- 'Cannot run systemd-run, assuming non-systemd OS'
- 'systemd-run failed with: exit status'
- 'systemd-run output: System has not been booted with systemd'
- 'did not load config file, using default settings'
- 'rbd: failed to set udev buffer size'
