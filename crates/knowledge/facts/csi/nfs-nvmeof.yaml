messages:
- id: csi-0-1-nodes-available-node-did-not-match
  says: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules'
  in: ['rook-ceph.rbd.csi.ceph.com-ctrlplugin', 'rook-ceph.cephfs.csi.ceph.com-ctrlplugin', 'rook-ceph.nfs.csi.ceph.com-ctrlplugin']
  releases: 'rook >=1.20'
  lasts: true
  means: the CSI controller is set to run two replicas, each on its own node, and this cluster has only one node
  cure: 'Volumes work with the one that runs. To get rid of the pending pod set spec.controllerPlugin.replicas: 1 in the Driver, or in the values of the chart ceph-csi-drivers if that created it.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"controllerPlugin":{"replicas":1}}}''', if: 'without Helm, for each Driver'}
  seen: '0/1 nodes are available: 1 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/ceph/ceph-csi-operator/commit/a1820b3c
- id: csi-access-denied-server-while-mounting
  says: 'access denied by server while mounting {export}'
  lasts: true
  means: 'the NFS server has no export {export} for the address of this node'
  cure: Compare the path with "ceph nfs export ls", and its clients and access type with "ceph nfs export info". If the export is missing after a restart of the server, recreate it with the same pseudo path; the data is not touched.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export ls <cephnfs> --detailed', if: 'with the name of the CephNFS'}
  seen: 'mount.nfs: access denied by server while mounting rook-ceph-nfs-my-nfs-a:/0001-0009-rook-ceph-0000000000000001-aa'
  source: https://linux-nfs.org/
- id: csi-attachvolume-attach-volume-provided-secret-empty
  says: 'AttachVolume.Attach failed for volume "{volume}" : rpc error: {...}provided secret is empty'
  lasts: true
  means: 'volume {volume} names no secret for attaching, which NVMe-oF volumes need since ceph-csi 3.17'
  cure: 'Recreate the StorageClass with csi.storage.k8s.io/controller-publish-secret-name and -namespace, set like those of the provisioner. An existing PersistentVolume needs spec.csi.controllerPublishSecretRef, which cannot be added in place: first set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with controller-publish-secret-name and -namespace in the file'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = InvalidArgument desc = provided secret is empty'
  source: https://github.com/ceph/ceph-csi/blob/devel/PendingReleaseNotes.md
- id: csi-cannot-watch-resource-volumesnapshots
  says: 'cannot watch resource "volumesnapshots"'
  weak: true
  lasts: true
  means: the ClusterRole of the CephFS or NFS controller, as ceph-csi-operator 1.0.4 and older ship it, lacks the permission to watch snapshots
  cure: 'Volumes are created anyway; only the log fills up. Add the verb watch for volumesnapshots to the ClusterRole that the message names, or upgrade the operator or the chart ceph-csi-drivers. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  run:
  - {changes: 'kubectl edit clusterrole ceph-csi-cephfs-ctrlplugin-cr', if: 'for CephFS, to add watch for volumesnapshots', hazard: loosen-security}
  - {changes: 'kubectl edit clusterrole ceph-csi-nfs-ctrlplugin-cr', if: 'for NFS', hazard: loosen-security}
  seen: 'Failed to watch *v1.VolumeSnapshot: volumesnapshots.snapshot.storage.k8s.io is forbidden: User "system:serviceaccount:rook-ceph:ceph-csi-cephfs-ctrlplugin-sa" cannot watch resource "volumesnapshots" in API group "snapshot.storage.k8s.io" at the cluster scope'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/config/csi-rbac/cephfs_ctrlplugin_cluster_role.yaml
- id: csi-error-connecting-csi-driver-context-deadline
  says: '"Error connecting to CSI driver" err="context deadline exceeded"'
  weak: true
  means: the driver container in the same pod opened its socket after the registrar stopped waiting, as on a slow or busy node
  cure: Wait for the next restart of the container; it usually finds the socket then. If it does not, fix what keeps the driver container from starting.
  seen: 'E0310 12:03:09.075600 1 main.go:180] "Error connecting to CSI driver" err="context deadline exceeded"'
  source: https://github.com/kubernetes-csi/csi-driver-nfs/issues/1065
- id: csi-external-provisioner-nfs-csi-ceph
  says: 'external provisioner {...}nfs.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_NFS = false']
  releases: 'rook <1.20'
  lasts: true
  means: the NFS driver is disabled, as it is by default, so nothing creates this volume
  cure: Set ROOK_CSI_ENABLE_NFS to "true" in ConfigMap rook-ceph-operator-config. The PVC is provisioned as soon as the driver runs.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_NFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_NFS = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.nfs.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- id: csi-failed-connect-any-gateway-address-subsystem
  says: 'failed to connect to any gateway address for subsystem {nqn}'
  lasts: true
  means: this node cannot reach any of the NVMe-oF gateways that the StorageClass names
  cure: 'Check whether the gateway pods run, and let the nodes reach them on port 4420 (firewall, NetworkPolicy). The addresses come from listeners of the StorageClass: if a gateway pod got a new one, make it reachable at the old address again. For new volumes give the listeners a hostname or a fixed address. Do not delete the PVC: that deletes its image.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {reads: 'nc -zv -w 5 <address> 4420', on: '{node}', if: 'to see whether the node reaches a gateway'}
  seen: 'failed to connect to subsystem: failed to connect to any gateway address for subsystem nqn.2016-06.io.spdk:cnode1.rook-ceph'
  source: https://github.com/ceph/ceph-csi/blob/13cf9a77f8a0658175aec97e3618bb517a6c3307/internal/nvmeof/nvmeof_initiator.go
- id: csi-failed-create-export-nfs-cluster
  says: 'failed to create export "{export}" in NFS-cluster'
  means: the NFS cluster of the StorageClass did not accept the export
  cure: Enable the mgr module nfs, and set nfsCluster of the StorageClass to a running CephNFS.
  look: ['StorageClass/{storageclass} parameters.nfsCluster', 'Pods {ns} app=rook-ceph-nfs']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr module enable nfs'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if nfsCluster is wrong, with the name of a CephNFS in it'}
  seen: 'failed to create export "/0001-1" in NFS-cluster "my-nfs": rados: ret=-2'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/nfs/controller/volume.go
- id: csi-failed-resolve-any-listener-hostnames
  says: 'failed to resolve any listener hostnames:'
  lasts: true
  means: this node cannot resolve the addresses of the NVMe-oF gateways, whose names are in listeners of the StorageClass
  cure: 'Check whether the gateways run and have a Service of that name. The node plugin is on the host network: have it use the cluster DNS (dnsPolicy ClusterFirstWithHostNet), or give each listener an address.'
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'to give each listener an address, with those in the file'}
  seen: 'failed to resolve any listener hostnames: listener 0 (rook-ceph-nvmeof-nvmeof-a): lookup rook-ceph-nvmeof-nvmeof-a: no such host'
  source: https://github.com/ceph/ceph-csi/blob/13cf9a77f8a0658175aec97e3618bb517a6c3307/internal/nvmeof/nvmeof_initiator.go
- id: csi-get-namespace-device-path-uuid-not-found
  says: 'failed to get namespace device: {...}device path with uuid: {uuid} not found'
  means: the node is connected to the NVMe-oF gateway, but the gateway does not expose the disk of this volume to it
  cure: Check whether the pods of the gateway run and whether the node reaches all of their listeners on port 4420, then delete the pod so that the volume is reconnected. The image in Ceph is intact; do not format anything.
  look: ['Pods {ns} app=rook-ceph-nvmeof']
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'when the node reaches all listeners'}
  - {reads: 'nvme list-subsys', on: '{node}'}
  seen: 'rpc error: code = Internal desc = failed to get namespace device: All attempts fail: #1: device path with uuid: 76a88538-cea9-4d41-8748-9f1ffb17f150 not found'
  source: https://github.com/ceph/ceph-csi/pull/6505
- id: csi-invalid-listeners-parameter-failed-parse-json
  says: 'invalid listeners parameter: failed to parse listeners JSON'
  lasts: true
  means: listeners of the StorageClass for NVMe-oF is not a valid JSON list, usually due to a missing comma, quote or bracket
  cure: Correct the list and recreate the StorageClass with it. Each entry needs hostname, the name of a gateway pod; waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with valid JSON in listeners'}
  seen: 'request validation failed: invalid listeners parameter: failed to parse listeners JSON: invalid character'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-listener-missing-required-fields
  says: 'listener {number}: missing required fields ({fields})'
  lasts: true
  means: 'an entry in listeners of the StorageClass for NVMe-oF lacks one of these: {fields}'
  cure: Recreate the StorageClass with all of them in each entry of listeners; counted from 0, number {number} is the incomplete one. Waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with entry {number} of listeners completed'}
  seen: 'invalid listeners parameter: listener 0: missing required fields (hostname)'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-module-nvme-not-found-directory
  says: 'Module nvme_{module} not found in directory'
  lasts: true
  means: 'the NVMe-oF driver wants to load the kernel module nvme_{module}, which this node has built into its kernel or does not have at all'
  cure: On Talos and other systems that have it built in, upgrade ceph-csi beyond 3.16.1, which fails there. On others install the package with the extra modules of the running kernel, then delete the node plugin pod. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'after that'}
  seen: 'modprobe: FATAL: Module nvme_tcp not found in directory /lib/modules/6.18.9-talos'
  source: 'https://github.com/ceph/ceph-csi/issues/6158'
- id: csi-mount-nfs-connection-refused
  says: 'mount.nfs: Connection refused'
  weak: true
  means: 'nothing listens at the address of the NFS server: its pod is not running, or the volume names an old address'
  cure: Bring the NFS pods up first. Compare the server address in the volume with the service of the CephNFS; an address that was written by hand changes when the service is recreated.
  look: ['Pods {ns} app=rook-ceph-nfs', 'PersistentVolume/{pv} spec.csi.volumeAttributes.server']
  seen: 'Output: mount.nfs: Connection refused'
  source: https://github.com/rook/rook/issues/2623
- id: csi-mount-nfs-connection-timed-out
  says: 'mount.nfs: Connection timed out'
  weak: true
  means: 'the node gets no answer from the NFS server: it is down, a firewall is in between, or the node uses NFS version 3, which needs more ports than 2049'
  cure: 'Check whether the NFS pods run and whether the node reaches port 2049 of their service. Set mountOptions: [nfsvers=4.1] in the StorageClass or volume, as CephNFS speaks only version 4.'
  look: ['Pods {ns} app=rook-ceph-nfs']
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  run:
  - {reads: 'nc -zv -w 5 <server> 2049', on: '{node}', if: 'to see whether the node reaches the server'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : mount failed: exit status 32 Output: mount.nfs: Connection timed out'
  source: https://github.com/kubernetes-sigs/nfs-subdir-external-provisioner/issues/142
- id: csi-mount-nfs-failed-resolve-server
  says: 'mount.nfs: Failed to resolve server {server}:'
  lasts: true
  means: the node mounts NFS itself and queries its own name servers, which do not resolve {server}
  cure: 'Write the IP address of the server where the volume or StorageClass names {server}; for a Service of the cluster that is its ClusterIP. Names that end in svc.cluster.local resolve only in pods. An existing PersistentVolume cannot be changed in place: set its reclaim policy to Retain before you replace it.'
  look: ['StorageClass/{storageclass} parameters.server']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass names {server}, with its IP address there'}
  seen: 'mount.nfs: Failed to resolve server nfs-server.default.svc.cluster.local: Name or service not known'
  source: https://github.com/kubernetes/examples/issues/390
- id: csi-mount-stale-nfs-file-handle
  says: 'mount: stale NFS file handle'
  lasts: true
  means: the directory behind this mount was deleted or its server replaced while the volume was mounted on this node
  cure: Delete all pods on this node that use the volume, so that it is remounted; a new pod alone gets the old mount again. If the mount stays, drain and reboot the node.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 1: lstat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: stale NFS file handle'
  source: 'https://github.com/kubernetes-csi/csi-driver-nfs/issues/927'
- id: csi-must-match-prefix-rbd
  says: 'must match: ''[<prefix>.](rbd'
  lasts: true
  means: 'the name of a Driver resource must end in rbd.csi.ceph.com, cephfs.csi.ceph.com, nfs.csi.ceph.com or nvmeof.csi.ceph.com'
  cure: Create the Driver under such a name, for example rook-ceph.rbd.csi.ceph.com, and name it as provisioner in the StorageClasses.
  seen: 'The Driver "rbd-driver" is invalid: <nil>: Invalid value: "object": .metadata.name must match: ''[<prefix>.](rbd|cephfs|nfs|nvmeof).csi.ceph.com'''
  source: 'https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go'
- id: csi-must-specify-either-listeners-xor-networkmask
  says: 'must specify either ''listeners'' xor ''networkMask'''
  lasts: true
  means: 'the StorageClass for NVMe-oF must specify in exactly one way where nodes connect: by listeners or by networkMask'
  cure: 'Recreate the StorageClass with only one of them: listeners with the names of all gateway pods, or networkMask with the network that the gateways listen on. Waiting PVCs are retried automatically.'
  look: ['StorageClass/{storageclass} parameters.networkMask']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with only one of listeners and networkMask'}
  seen: 'rpc error: code = InvalidArgument desc = request validation failed: must specify either ''listeners'' xor ''networkMask'', but got neither'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-nfs-cluster
  says: 'NFS-cluster ""'
  lasts: true
  means: the StorageClass for NFS has no parameter nfsCluster, so Ceph does not know which server should export the volume
  cure: Recreate the StorageClass with nfsCluster set to the name of the CephNFS. Waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the name of the CephNFS in nfsCluster'}
  seen: 'exporting "0001-0009-rook-ceph-0000000000000001-1" on NFS-cluster "" failed: rados: ret=-22, Invalid argument'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/nfs/controller/volume.go
- id: csi-nfs-failed-mount
  says: 'nfs: failed to mount'
  means: the node cannot mount the NFS export
  cure: 'Correct server in the StorageClass: an address of the CephNFS service that hosts can reach, not a name that only pods resolve. Install the NFS client tools on the node if the message says "bad option".'
  look: ['StorageClass/{storageclass} parameters.server', 'Pods {ns} app=rook-ceph-nfs']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an address in server that hosts can reach'}
  seen: 'nfs: failed to mount "rook-ceph-nfs-my-nfs-a:/0001-1" to "/var/lib/kubelet/pods/1" : exit status 32 stderr: "mount.nfs: Connection timed out"'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/nfs/nodeserver/nodeserver.go
- id: csi-nvme-fabrics-not-functional-dev-not-found
  says: 'nvme_fabrics is not functional, /dev/nvme-fabrics not found'
  lasts: true
  means: 'the kernel of this node has no NVMe over fabrics, or the node plugin does not see /dev of the host'
  cure: Load the module on every node with "modprobe nvme-tcp", and list it in /etc/modules-load.d so that it persists. If /dev/nvme-fabrics is there on the node, mount the /dev of the host into the node plugin.
  run:
  - {changes: 'modprobe nvme-tcp && echo nvme-tcp >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {reads: 'ls -l /dev/nvme-fabrics', on: '{node}'}
  seen: 'nvme_fabrics is not functional, /dev/nvme-fabrics not found: stat /dev/nvme-fabrics: no such file or directory'
  source: https://github.com/ceph/ceph-csi/blob/13cf9a77f8a0658175aec97e3618bb517a6c3307/internal/nvmeof/nvmeof_initiator.go
- id: csi-rbd-qos-already-configured-volume-cannot-set
  says: 'RBD QoS already configured on this volume, cannot set NVMe-oF gateway QoS'
  lasts: true
  means: 'the image of this volume has limits of its own already (conf_rbd_qos_...), and Ceph keeps only one kind'
  cure: 'Remove them from the image with "rbd config image remove" (see "rbd config image ls"), or leave the volume without the VolumeAttributesClass.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd config image list {pool}/<rbd image>', if: 'for the limits of the image'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd config image remove {pool}/<rbd image> <setting>', if: 'for each rbd_qos setting whose source is image'}
  seen: 'rpc error: code = InvalidArgument desc = RBD QoS already configured on this volume, cannot set NVMe-oF gateway QoS'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-reason-given-server-no-such-file-directory
  says: 'failed, reason given by server: No such file or directory'
  means: the NFS server answers, but has no export of this path; with NFS version 4 the name of the export (pseudo path) counts, not the directory behind it
  cure: 'List the exports: share of the volume must be the pseudo path. If the export was deleted, recreate it with the same path in CephFS. An existing PersistentVolume cannot be changed in place: set its reclaim policy to Retain before you replace it.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.share']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export ls <cephnfs> --detailed', if: 'with the name of the CephNFS'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph nfs export create cephfs --cluster-id <cephnfs> --pseudo-path <pseudo path> --fsname <filesystem> --path <path>', if: 'if the export was deleted', hazard: loosen-security}
  seen: 'mount.nfs: mounting rook-ceph-nfs-my-nfs-a:/data failed, reason given by server: No such file or directory'
  source: https://github.com/nfs-ganesha/nfs-ganesha/issues/811
- id: csi-request-validation-failed-missing-required-parameter
  says: 'request validation failed: missing required parameter: {field}'
  lasts: true
  means: 'the StorageClass for NVMe-oF lacks the parameter {field}'
  cure: Recreate the StorageClass with {field}, as in storageclass.yaml of deploy/examples/csi/nvmeof of Rook. Waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {field} in the parameters'}
  seen: 'rpc error: code = InvalidArgument desc = request validation failed: missing required parameter: subsystemNQN'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-requested-nfs-version-transport-protocol-not-supported
  says: 'requested NFS version or transport protocol is not supported'
  lasts: true
  means: the NFS server does not speak the version that the mount requests, or no server listens at that address
  cure: Use nfsvers=4.1 in mountOptions for the NFS server of Ceph. If it is set already, check that the pods of the CephNFS run and that its Service has endpoints.
  look: ['Pods {ns} app=rook-ceph-nfs']
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'mount.nfs: requested NFS version or transport protocol is not supported'
  source: https://linux-nfs.org/
- id: csi-setting-rbd-qos-parameters-nvme-volumes-not-supported
  says: 'setting RBD QoS parameters on NVMe-oF volumes is not supported'
  lasts: true
  means: the StorageClass or VolumeAttributesClass limits throughput with RBD parameters, and volumes over NVMe-oF use different ones
  cure: Recreate the class without them. Over NVMe-oF, limits are set in a VolumeAttributesClass and are enforced by the gateway.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has the limits, without them'}
  seen: 'request validation failed: setting RBD QoS parameters on NVMe-oF volumes is not supported'
  source: https://github.com/ceph/ceph-csi/blob/20731f87204c5bf0a8e535ba9c36d1fd8fd18fe7/internal/nvmeof/controller/controllerserver.go
- id: csi-statd-not-running-but-required-remote-locking
  says: 'rpc.statd is not running but is required for remote locking'
  lasts: true
  means: the volume is mounted with NFS version 3, which needs a service that the node does not run
  cure: Add nfsvers=4.1 to mountOptions of the StorageClass or PersistentVolume; the NFS server of Ceph speaks only version 4. For another server start rpc-statd on the nodes, or add nolock. Use nolock only if a single node writes to the volume.
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  run:
  - {changes: 'systemctl start rpc-statd', on: '{node}', if: 'for a server that speaks only version 3'}
  seen: 'mount.nfs: rpc.statd is not running but is required for remote locking.'
  source: https://linux-nfs.org/
- id: csi-you-might-need-sbin-mount-type-helper
  says: 'you might need a /sbin/mount.<type> helper program'
  lasts: true
  means: this node lacks the program that mounts volumes of this kind, usually the NFS one
  cure: Install nfs-common (Debian, Ubuntu) or nfs-utils (others) on all nodes; for SMB cifs-utils. The pod continues automatically.
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install nfs-common', on: '{node}', if: 'for NFS on Debian or Ubuntu'}
  - {changes: 'dnf install nfs-utils', on: '{node}', if: 'for NFS on RHEL and its kin'}
  seen: 'mount: /var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/data: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.'
  source: 'https://github.com/util-linux/util-linux/blob/v2.41.5/libmount/src/context_mount.c'
