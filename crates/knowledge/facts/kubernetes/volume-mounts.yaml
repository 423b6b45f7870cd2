messages:
- id: kubernetes-applyfsgroup-failed-vol-input-output-error
  says: 'applyFSGroup failed for vol {volume}{...}input/output error'
  lasts: true
  means: the volume is mounted, but its storage does not respond or its file system is damaged
  cure: 'Bring the storage behind it back to health first. Then scale the pod down until the VolumeAttachment is gone, and up again: the file system is checked when it is mounted. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'when the storage is healthy, unless it is a StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 0001-0009-rook-ceph-1: lstat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount/data: input/output error'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
- id: kubernetes-applyfsgroup-failed-vol-permission-denied
  says: 'applyFSGroup failed for vol {volume}{...}permission denied'
  lasts: true
  means: 'the server of the volume does not let the kubelet change the group of its files, as NFS exports with root_squash do'
  cure: 'Remove fsGroup from the securityContext of the pod, or export the directory with no_root_squash. For a driver of your own set fsGroupPolicy: None in its CSIDriver.'
  look: ['Object spec.securityContext.fsGroup']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroup":null}}}}}''', if: 'for a workload of your own that does without fsGroup'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 192.168.0.10#mnt/ssd_pool#pvc-1##: open /var/lib/kubelet/pods/1/mount/pgdata: permission denied'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
- id: kubernetes-attach-disk-while-being-detached
  says: 'AttachDiskWhileBeingDetached'
  means: Azure is still detaching the disk from its previous machine, or that detach has failed
  cure: Wait ten minutes. If it persists, check in Azure which machine holds the disk, and whether a pod there uses it. Do not delete the disk.
  risky:
    loses: detaching a mounted disk loses unwritten data, so make sure that the machine no longer mounts it
    advice: Then detach it there (az vm disk detach, or az vmss disk detach).
  run:
  - {destroys: 'az vm disk detach --resource-group <group> --vm-name <machine> --name <disk>', if: 'after ten minutes, only if no pod on that machine uses the disk'}
  seen: 'Code="AttachDiskWhileBeingDetached" Message="Cannot attach data disk ''b1380f4b-691d-45e5-ae65-3f1b20e0fed0'' to VM ''k8s-cust-20422154-vmss_11'' because the disk is currently being detached or the last detach operation failed."'
  source: https://github.com/kubernetes/kubernetes/issues/78657
- id: kubernetes-bidirectional-mount-propagation-available-only
  says: 'Bidirectional mount propagation is available only to privileged containers'
  lasts: true
  means: the pod propagates its mounts to the node, as the node plugins of CSI drivers must, but is not privileged
  cure: 'Look for a policy that strips privileged: true from pods (a mutating webhook of Kyverno, Gatekeeper or the like), and exclude the namespaces of Rook and CSI from it. For a pod of your own set privileged: true, or mountPropagation: HostToContainer if it only reads.'
  seen: 'Error creating: Pod "csi-rbdplugin-x2x4z" is invalid: spec.containers[0].volumeMounts[1].mountPropagation: Forbidden: Bidirectional mount propagation is available only to privileged containers'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-cannot-find-volume-mount-into-container
  says: 'cannot find volume "{volume}" to mount into container "{container}"'
  weak: true
  restart_cures: true
  means: the kubelet starts container {container} before it has volume {volume} available, as after its own restart or while the pod is being deleted
  cure: No action is needed for a pod that is terminating anyway. Otherwise delete the pod, so that its controller recreates it; if it reports the same error, restart the kubelet of the node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'unless the pod is terminating anyway'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the new one reports the same error'}
  seen: 'Error: cannot find volume "data" to mount into container "app"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go
- id: kubernetes-cannot-get-resource-volumeattachments-no-relationship
  says: 'cannot get resource "volumeattachments" {...}no relationship found between node ''{name}'' and this object'
  releases: 'kubernetes <1.28.3'
  lasts: true
  means: 'kube-controller-manager was restarted while the volume was being detached, and now waits for an attachment that no longer exists'
  cure: 'Scale the workload down until its pods are gone, then up again. Kubernetes 1.26.10, 1.27.7 and 1.28.3 fix the bug. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'if all replicas may stop, and it is no StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its pods are gone and the volume is detached from the node'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1": volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:node:node-a" cannot get resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope: no relationship found between node ''node-a'' and this object'
  source: https://github.com/kubernetes/kubernetes/issues/120571
- id: kubernetes-cannot-set-allowprivilegeescalation-false
  says: 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'
  lasts: true
  means: 'something adds allowPrivilegeEscalation: false to a container that needs permission to mount (SYS_ADMIN), usually a mutating policy of the cluster'
  cure: 'Exclude the namespaces of Rook and of the CSI drivers from that policy (Kyverno, Gatekeeper or the like).'
  seen: 'Error creating: Pod "csi-cephfsplugin-x2x4z" is invalid: spec.containers[0].securityContext: Invalid value: core.SecurityContext{}: cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-controllerpublish-not-permitted-node-due-backoff
  says: 'ControllerPublish not permitted on node "{instance}" due to backoff condition'
  weak: true
  means: an earlier attempt to attach the disk failed, and the GCE PD driver backs off before the next one
  cure: 'Check the other FailedAttachVolume events of this pod: they show the real error. The driver retries automatically.'
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = NotFound desc = ControllerPublish not permitted on node "projects/p/zones/z/instances/n" due to backoff condition'
  source: https://github.com/kubernetes/kubernetes/issues/110987
- id: kubernetes-csinodes-storage-not-found
  says: 'csinodes.storage.k8s.io "{node_name}" not found'
  lasts: true
  means: 'Kubernetes has no list of the CSI drivers of node {node_name}: its kubelet has not written it, or the node was removed from the cluster'
  cure: Check whether the node exists and is Ready. If so, restart its kubelet, which writes the CSINode object again; the node plugins then register there.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node_name}', if: 'if the node exists and is Ready'}
  seen: 'could not find CSINode: csinodes.storage.k8s.io "worker1" not found'
  source: https://github.com/kubernetes-csi/external-attacher/blob/v4.12.0/pkg/controller/csi_handler.go
- id: kubernetes-failed-create-subpath-directory-volumemount
  says: 'failed to create subPath directory for volumeMount "{mount}"'
  lasts: true
  means: 'the kubelet cannot create the directory that subPath of {mount} names: the volume is read-only or full, or its server does not let root write'
  cure: 'Create the directory in the volume yourself, with the owner that the program needs. Or let the kubelet write: mount the PVC writable, free space or raise its quota, and export NFS without root_squash (squash: none in a CephNFS export).'
  seen: 'Error: failed to create subPath directory for volumeMount "data" of container "db"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go
- id: kubernetes-failed-prepare-subpath-volumemount
  says: 'failed to prepare subPath for volumeMount "{mount}"'
  means: the subPath of mount {mount} cannot be created or opened in the volume
  cure: Check whether the volume is mounted read-only or damaged, and whether a link of this name is in the way.
  seen: 'Error: failed to prepare subPath for volumeMount "data" of container "app"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go
- id: kubernetes-fsck-found-errors-device-but-could-not-correct
  says: '''fsck'' found errors on device {device} but could not correct them'
  means: the file system on the volume is damaged and needs a manual repair
  cure: Stop the application and take a snapshot of the volume. "e2fsck -n" or "xfs_repair -n" shows the damage and changes nothing. Never format it.
  risky:
    loses: a repair can drop files, so take a snapshot or a copy first
    advice: Then run fsck (or xfs_repair) on the device from a pod that maps it.
  seen: '''fsck'' found errors on device /dev/rbd0 but could not correct them: fsck from util-linux 2.37.4'
  source: https://github.com/kubernetes/mount-utils/blob/v0.37.3/mount_linux.go
- id: kubernetes-get-volume-attachment-volumeattachments-storage-not-found
  says: 'has GET error for volume attachment {attachment}: volumeattachments.storage.k8s.io "{again}" not found'
  means: Kubernetes considers the volume attached to this node, but the VolumeAttachment is gone, as after the node was restarted
  cure: 'Scale the workload to zero and wait until the volume is no longer in status.volumesAttached of the node, then scale it up again; Kubernetes attaches the volume again. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'if all replicas may stop, and it is no StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its pods are gone and the volume is detached from the node'}
  seen: 'MountVolume.WaitForAttach failed for volume "pvc-1" : volume pvc-1 has GET error for volume attachment csi-b21170: volumeattachments.storage.k8s.io "csi-b21170" not found'
  source: https://github.com/longhorn/longhorn/issues/4188
- id: kubernetes-maximum-number-data-disks-allowed-attached-vm
  says: 'maximum number of data disks allowed to be attached to a VM of this size is {count}'
  lasts: true
  means: 'the virtual machine of the node already has the {count} data disks that Azure allows for its size'
  cure: 'Move pods with volumes to other nodes, or use a larger VM size. OSDs on PVCs count, too: spread them over more nodes. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.'
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : OperationNotAllowed: The maximum number of data disks allowed to be attached to a VM of this size is 8.'
  source: https://tech.tanaka733.net/entry/deploying-a-pod-with-a-lot-of-disks
- id: kubernetes-multi-attach-error-volume
  says: 'Multi-Attach error for volume "{volume}"'
  means: another node still has the volume attached, which only one node may have
  cure: If the other pod is still running and may stop, delete it and wait. If its node does not respond, bring it back, or make sure that it is powered off.
  risky:
    loses: a node that still runs can corrupt the volumes that are taken from it, so make sure that it is powered off
    advice: Taint a dead node with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; the volume moves automatically. Remove the taint only after the node has been rebooted.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod still runs and may stop'}
  - {destroys: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if its node is dead and powered off'}
  seen: 'Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node and can''t be attached to another'
  source: https://github.com/ceph/ceph-csi/issues/740
- id: kubernetes-must-not-already-exist-volumedevices
  says: 'must not already exist in volumeDevices'
  lasts: true
  means: the pod lists the same volume both as a directory (volumeMounts) and as a raw device (volumeDevices)
  cure: 'Keep volumeDevices if its PVC has volumeMode: Block, otherwise keep volumeMounts.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  seen: 'Pod "app" is invalid: spec.containers[0].volumeMounts[0].name: Invalid value: "data": must not already exist in volumeDevices'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-newmounter-initialization-volume-path-does-not-exist
  says: 'NewMounter initialization failed for volume "{volume}" : path "{path}" does not exist'
  lasts: true
  means: 'the local PersistentVolume {volume} names {path}, which the kubelet of this node does not see'
  cure: 'Check whether {path} exists on the node: a disk may not be mounted after a restart, or its device got a different name (use /dev/disk/by-id). If it exists, the kubelet runs in a container, as with RKE1, and needs {path} in its extra_binds.'
  run:
  - {reads: 'ls -ld {path}; lsblk -o NAME,SIZE,SERIAL,MOUNTPOINT', on: '{node}'}
  seen: 'MountVolume.NewMounter initialization failed for volume "local-pv-7f70b248" : path "/mnt/local/vol1" does not exist'
  source: https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/issues/107
- id: kubernetes-open-var-run-secrets-kubernetes-serviceaccount-token
  says: 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  lasts: true
  means: 'the pod got no service account token for the Kubernetes API: automountServiceAccountToken is false in the pod or its ServiceAccount, or a policy of the cluster has removed it'
  cure: 'Set automountServiceAccountToken: true in the ServiceAccount, and exempt the namespace of Rook from such a policy. Then delete the pod, so that it is recreated.'
  look: ['Object spec.automountServiceAccountToken', 'Object spec.serviceAccountName']
  run:
  - {changes: 'kubectl -n {object_ns} patch serviceaccount <account> --type merge -p ''{"automountServiceAccountToken":true}''', if: 'with the ServiceAccount of the pod', hazard: loosen-security}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after that'}
  seen: 'failed to create k8s client: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/kubernetes/client-go/blob/v0.35.3/rest/config.go
- id: kubernetes-quantities-must-match-regular-expression
  says: 'quantities must match the regular expression'
  weak: true
  lasts: true
  means: a size or quantity is written in a way that Kubernetes cannot parse
  cure: 'Write a number followed directly by one of the units k, M, G, T or Ki, Mi, Gi, Ti: 10Gi, not "10 GB" or "10gb". In Rook objects check resources, storage requests and quotas.'
  seen: 'CephCluster in version "v1" cannot be handled as a CephCluster: quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/resource/quantity.go
- id: kubernetes-references-non-existent-config-key
  says: 'references non-existent config key: {key}'
  lasts: true
  means: the ConfigMap that the pod mounts has no key of this name
  cure: 'Add the key to the ConfigMap, or restart the operator that writes it. The pod starts automatically afterwards. If it is rook-ceph-mon-endpoints, do not restart the operator, as it may start a new cluster: restore the key from a backup.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook writes the ConfigMap, unless it is rook-ceph-mon-endpoints'}
  - {changes: 'kubectl -n {object_ns} edit configmap <name>', if: 'else, to add the key'}
  seen: 'MountVolume.SetUp failed for volume "config" : configmap references non-existent config key: config.json'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/configmap/configmap.go
- id: kubernetes-references-non-existent-secret-key
  says: 'references non-existent secret key: {key}'
  means: the secret that the pod mounts has no key of this name
  cure: 'Add the key to the Secret, or restart the operator that writes it. The pod starts automatically afterwards. If it is rook-ceph-mon, do not restart the operator, as it may start a new cluster: restore the key from a backup.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook writes the Secret, unless it is rook-ceph-mon'}
  seen: 'MountVolume.SetUp failed for volume "keyring" : references non-existent secret key: keyring'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/secret/secret.go
- id: kubernetes-remounting-filesystem-read-only
  says: 'Remounting filesystem read-only'
  lasts: true
  means: the kernel hit errors on a file system of this node and made it read-only
  cure: 'For a volume (rbd) bring its storage or network back to health, then scale its pods down until it is detached, and up again; it is checked at the next mount. For a disk of the node check SMART and the kernel log, then drain the node and reboot it. Scaling to 0 stops all replicas, and deletes the PVCs of a StatefulSet with whenScaled: Delete, so set that to Retain first.'
  run:
  - {disrupts: 'kubectl -n <namespace> scale <workload> --replicas=0', if: 'for a volume, when its storage is healthy, unless it is a StatefulSet with whenScaled set to Delete'}
  - {changes: 'kubectl -n <namespace> scale <workload> --replicas=<former number>', if: 'when it is detached'}
  - {reads: 'dmesg -T | grep -iE "ext4|i/o error|rbd"', on: '{node}'}
  seen: 'EXT4-fs (rbd0): Remounting filesystem read-only'
  source: https://github.com/longhorn/longhorn/issues/193
- id: kubernetes-start-transient-scope-unit-connection-timed-out
  says: 'Failed to start transient scope unit: Connection timed out'
  lasts: true
  means: systemd of this node hangs, so the kubelet cannot mount any volume there
  cure: Drain the node as far as possible and reboot it. Then update systemd, and look for a CronJob that starts very many pods there.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'Mounting command: systemd-run Output: Failed to start transient scope unit: Connection timed out'
  source: https://github.com/scholzj/terraform-aws-kubernetes/issues/13
- id: kubernetes-support-idmap-mounts-kernel
  says: 'support idmap mounts on this kernel'
  lasts: true
  means: 'the pod runs in its own user namespace (hostUsers: false), and the file system of one of its volumes cannot map its IDs on this kernel, as NFS never can'
  cure: 'Remove hostUsers: false from the pod template, or use RBD volumes for this pod. CephFS can do it with kernel 6.7 or later.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node', hazard: loosen-security}
  seen: 'failed to set MOUNT_ATTR_IDMAP on /var/lib/kubelet/pods/1f/volumes/kubernetes.io~csi/pvc-1/mount: invalid argument (maybe the filesystem used doesn''t support idmap mounts on this kernel?)'
  source: https://github.com/nebius/soperator/issues/1510
- id: kubernetes-timed-out-waiting-external-attacher-csi-driver
  says: 'timed out waiting for external-attacher of {driver} CSI driver'
  means: 'no csi-attacher of {driver} did the work: none is running, none holds the lease, or it hangs'
  cure: Restart the controller Deployment of {driver} (csi-*plugin-provisioner or *-ctrlplugin). If the log of csi-attacher says "forbidden" about leases, apply common.yaml of your Rook version, which restores the Role. Attaching is retried automatically.
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment {driver}-ctrlplugin', if: 'with the ceph-csi-operator'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment csi-rbdplugin-provisioner', if: 'without it, for RBD'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment csi-cephfsplugin-provisioner', if: 'without it, for CephFS'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of rook-ceph.rbd.csi.ceph.com CSI driver to attach volume 0001-0009-rook-ceph-1'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_attacher.go
- id: kubernetes-unable-attach-mount-volumes-unmounted
  says: 'Unable to attach or mount volumes: unmounted volumes='
  weak: true
  means: a volume of the pod is not mounted in time; another event of the pod or its PVC says why
  cure: Check the other events of the pod (FailedMount, FailedAttachVolume) and at the CSI node plugin on its node.
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/volume_manager.go
- id: kubernetes-user-system-node-cannot-create-resource
  says: 'User "system:node:{name}" cannot create resource "volumeattachments"'
  lasts: true
  means: 'the kubelet of {name} is set to attach volumes itself, which CSI volumes do not allow: that is the job of the controller'
  cure: 'Set enableControllerAttachDetach: true in the kubelet configuration, which is the default, and restart the kubelet. Where the provider locks the setting, the ClusterRole system:node needs create, delete and update for volumeattachments. Drain the node first.'
  look: ['Node metadata.annotations.volumes\.kubernetes\.io/controller-managed-attach-detach']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{name}', if: 'after setting enableControllerAttachDetach to true'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : volumeattachments.storage.k8s.io is forbidden: User "system:node:worker-1" cannot create resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/red-hat-storage/ocs-operator/issues/453
- id: kubernetes-volume-attachment-being-deleted
  says: 'volume attachment is being deleted'
  means: the volume is currently being detached from this node, and that does not finish
  cure: Check the VolumeAttachment and the container csi-attacher, which must remove its finalizer.
  risky:
    loses: without the finalizer a second node can mount the volume and corrupt it, so check that this node no longer mounts or maps it
    advice: When the driver is gone permanently, remove the finalizer by hand.
  run:
  - {destroys: 'kubectl patch volumeattachment <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if the driver is gone for good and the node no longer uses the volume'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : volume attachment is being deleted'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_attacher.go
- id: kubernetes-volume-not-attached-according-node-status
  says: 'Volume not attached according to node status'
  weak: true
  means: the control plane has not yet recorded in the node status that the volume is attached
  cure: 'That takes a few seconds. If it persists, check the VolumeAttachment of the volume: without one, the kube-controller-manager is stuck; with an error in it, the CSI driver reports there what is wrong.'
  seen: 'Volume not attached according to node status for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001-0009-rook-ceph-1") pod "app-0" (UID: "1")'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: kubernetes-volumemode-block-but-specified-volumemounts
  says: 'has volumeMode Block, but is specified in volumeMounts'
  lasts: true
  means: the PVC is a raw block device, and the pod wants to mount it as a file system
  cure: 'Use volumeDevices with devicePath in the container instead of volumeMounts, or create a new PVC with volumeMode: Filesystem.'
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], failed to process volumes=[data]: volume data has volumeMode Block, but is specified in volumeMounts'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
