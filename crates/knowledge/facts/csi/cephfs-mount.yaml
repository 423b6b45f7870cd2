messages:
- id: csi-already-fuse-mounted-statx-22-invalid-argument
  says: 'already_fuse_mounted: statx({path}) failed with error (22) Invalid argument'
  lasts: true
  means: 'ceph-fuse from Ceph 17.2.5 on needs a kernel of 4.11 or later, and that of this node is older, as on CentOS 7'
  cure: 'Upgrade the kernel of the node, or run pods with CephFS volumes on newer nodes. If the node has kernel 4.17 or later in another boot entry, boot that: CephFS then needs no ceph-fuse at all. Drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'ceph-fuse[30081]: fuse failed to start 2022-11-02T10:57:57.083+0000 7f7a845053c0 -1 fuse_ll: already_fuse_mounted: statx(/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount) failed with error (22) Invalid argument'
  source: https://github.com/rook/rook/issues/11329
- id: csi-cannot-proceed-mount-recovery
  says: 'cannot proceed with mount recovery because NodeStageMountinfo record is missing'
  means: the CephFS mount of this volume is dead, usually after a network outage, and the driver has no record to restore it from
  cure: 'Scale down all pods on this node that use the volume, so that it is unmounted, then start them again. If the mount stays, drain and reboot the node. Look for the cause in the network between this node and the MDS.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'cephfs: cannot proceed with mount recovery because NodeStageMountinfo record is missing'
  source: 'https://github.com/rook/rook/issues/13818'
- id: csi-ceph-mount-2-no-such-file-directory
  says: 'ceph mount failed with (2) No such file or directory'
  lasts: true
  means: the directory that the volume names does not exist in this CephFS filesystem
  cure: Compare rootPath of the PersistentVolume with what "ceph fs subvolume getpath" prints or with the directories of the file system. Create the directory, if the volume is new.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data, so set persistentVolumeReclaimPolicy to Retain and save the manifests first
    advice: If rootPath is wrong, recreate the PersistentVolume with the right one.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume getpath {filesystem} <subvolume> --group_name <group>', if: 'for the real path'}
  seen: 'ceph-fuse[12595]: ceph mount failed with (2) No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_fuse.cc
- id: csi-ceph-mount-failed-1-operation-not-permitted
  says: 'ceph mount failed with (1) Operation not permitted'
  lasts: true
  means: 'Ceph does not let the user of the volume mount this path or file system: its caps name another one'
  cure: Give the user the caps for this file system and path with "ceph fs authorize <filesystem> client.<user> <path> rw", or mount the path that "ceph auth get" allows. Rook's own user client.csi-cephfs-node may mount everything.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.rootPath']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs authorize {filesystem} client.<csi user> <path> rw', if: 'if it shall have this path', hazard: loosen-security}
  seen: 'ceph-fuse[5668]: ceph mount failed with (1) Operation not permitted'
  source: https://docs.ceph.com/en/latest/cephfs/client-auth/
- id: csi-ceph-mount-failed-110-connection-timed-out
  says: 'ceph mount failed with (110) Connection timed out'
  means: 'ceph-fuse got no answer from the monitors or from the MDS of the file system'
  cure: Check in "ceph status" whether an MDS is active; if so, open ports 3300, 6789 and 6800-7568 from this node to the storage nodes.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of Ceph, if it is on the host network', if: 'if an MDS is active and firewalld closes the ports', hazard: loosen-security}
  seen: 'ceph-fuse[1234]: ceph mount failed with (110) Connection timed out'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/ceph_fuse.cc
- id: csi-cephfs-csi-ceph-not-found-list-registered
  says: 'cephfs.csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = false']
  releases: 'rook <1.20'
  lasts: true
  means: the CephFS driver is switched off, so no node can mount CephFS volumes
  cure: Set ROOK_CSI_ENABLE_CEPHFS to "true" in ConfigMap rook-ceph-operator-config. The operator then starts the driver on all nodes automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_CEPHFS":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_CEPHFS = true']
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.cephfs.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- id: csi-cephfs-mount-failed
  says: 'CephFS: mount failed'
  releases: 'kubernetes <1.31'
  lasts: true
  means: 'this volume is of the old kind that the kubelet mounts itself: it names fixed monitors, which no longer exist or do not answer'
  cure: Compare the addresses in the message with those of the monitors now, and write the new ones into the volume (cephfs.monitors). Better yet, move to a CSI volume, which follows the monitors.
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  possible_fields: ['Object spec.volumes.*.cephfs.monitors']
  seen: 'MountVolume.SetUp failed for volume "site" : CephFS: mount failed: mount failed: exit status 32'
  source: https://github.com/rook/rook/issues/5842
- id: csi-context-deadline-exceeded-no-mds-file
  says: 'desc = context deadline exceeded'
  in: ['csi-cephfsplugin', 'rook-ceph.cephfs', 'ceph-csi-cephfs']
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: no MDS of this file system is active, so nothing on it can be mounted
  cure: 'Bring the rook-ceph-mds pods back to Ready: find out why they restart or cannot be scheduled. The mount is retried automatically.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen: 'failed to provision volume with StorageClass "rook-cephfs": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/ceph/ceph-csi/issues/2104'
- id: csi-error-calling-ceph-mount-connection-timed-out
  says: 'error calling ceph_mount: Connection timed out'
  means: the mgr creates CephFS volumes, and it gets no answer from the MDS of the filesystem
  cure: Bring the rook-ceph-mds pods to Ready, so that "ceph fs status" shows an active MDS. If there is one, fail over to another mgr with "ceph mgr fail". The PVC is retried automatically.
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail', if: 'if an MDS is active'}
  seen: 'rados: ret=-22, Invalid argument: "Traceback (most recent call last): cephfs.Error: error calling ceph_mount: Connection timed out [Errno 110]"'
  source: 'https://github.com/rook/rook/issues/7156'
- id: csi-fuse-device-not-found-try-modprobe-first
  says: 'fuse: device not found, try ''modprobe fuse'' first'
  lasts: true
  means: 'ceph-fuse mounts the volume, and the node has no /dev/fuse or does not let the pod use it'
  cure: 'Load the kernel module fuse on the node, and keep the CSI node plugin privileged. Better yet, mount with the kernel: leave out mounter: fuse in the StorageClass and load the module ceph.'
  look: ['StorageClass/{storageclass} parameters.mounter']
  run:
  - {changes: 'modprobe fuse', on: '{node}'}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'to mount new volumes with the kernel, without mounter in the file'}
  seen: 'fuse: device not found, try ''modprobe fuse'' first'
  source: https://github.com/s3fs-fuse/s3fs-fuse/issues/1314
- id: csi-fuse-unknown-option
  says: 'fuse: unknown option `{option}'
  lasts: true
  means: fuseMountOptions has {option}, which is not a ceph-fuse mount option
  cure: 'Remove {option} from fuseMountOptions of the StorageClass or of the configuration of the CSI driver. Options are written there without dashes, separated by commas. Existing volumes keep what their StorageClass had: see spec.csi.volumeAttributes of the PersistentVolume.'
  possible_fields: ['StorageClass/{storageclass} parameters.fuseMountOptions', 'CephCluster spec.csi.cephfs.fuseMountOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the StorageClass has it, without {option} in the file'}
  seen: 'ceph-fuse[649388]: starting ceph client fuse: unknown option `setuser=appops'' ceph-fuse[649388]: fuse failed to start'
  source: https://github.com/ceph/ceph-csi/issues/4478
- id: csi-globalmount-file-exists
  says: 'globalmount: file exists'
  lasts: true
  means: the old mount of the volume on this node is dead, since its client was blocklisted or its ceph-fuse process exited, and it blocks the directory
  cure: Stop all pods that use the volume on this node; the dead mount then goes away with them, and new pods mount it again. If it persists, drain the node and reboot it.
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : kubernetes.io/csi: attacher.MountDevice failed to create dir "/var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/ab12/globalmount":  mkdir /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/ab12/globalmount: file exists'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_attacher.go
- id: csi-globalmount-permission-denied
  says:
  - 'globalmount: permission denied'
  - 'kubernetes.io~csi/{volume}/mount: permission denied'
  lasts: true
  means: 'the CephFS mount on this node is dead: after a long network outage Ceph evicted the client of the node'
  cure: 'Scale down all pods on this node that use the volume, so that it is unmounted, then start them again. If the mount stays, drain and reboot the node. Look for the cause in the network between this node and the MDS.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} scale <workload> --replicas=0', if: 'for each workload that uses the volume on {node}'}
  - {changes: 'kubectl -n {claim_ns} scale <workload> --replicas=<count>', if: 'when its pods are gone'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if the mount stays, before the reboot'}
  seen:
  - 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Internal desc = stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount: permission denied'
  - 'corrupted mount detected in "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount": stat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: permission denied'
  source:
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/ceph-mount-corruption.md
  - https://github.com/rook/rook/issues/13818
- id: csi-kubernetes-csi-mount-file-exists
  says: 'kubernetes.io~csi/{volume}/mount: file exists'
  lasts: true
  means: 'the mount of {volume} on this node is dead: its ceph-fuse process exited, usually because the node plugin pod was restarted'
  cure: Delete the application pods that use the volume on this node; they mount it again.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'To avoid it in future, use the kernel client, if all nodes have it: cephFsClientType kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true"). The node plugins restart.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for each pod on {node} that uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'to avoid it, up to Rook 1.19, if all nodes have the kernel client and no pod uses ceph-fuse (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: 'error while creating mount source path ''/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount'': mkdir /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: file exists'
  source: 'https://github.com/ceph/ceph-csi/pull/2634'
- id: csi-missing-required-field-fsname
  says: 'missing required field fsName'
  releases: 'ceph-csi <3.10.2'
  lasts: true
  means: this ceph-csi version requires fsName even in a CephFS volume that was created by hand, though the mount does not need it
  cure: Upgrade ceph-csi to 3.10.2 or later (Rook 1.13.5), which does not need it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data, so set persistentVolumeReclaimPolicy to Retain and save the manifests first
    advice: 'Or recreate the PersistentVolume with fsName, the name of the filesystem, in spec.csi.volumeAttributes and with persistentVolumeReclaimPolicy: Retain; the directory in Ceph is not touched.'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'MountVolume.MountDevice failed for volume "cephfs-static" : rpc error: code = Internal desc = missing required field fsName'
  source: https://github.com/ceph/ceph-csi/issues/4311
- id: csi-module-ceph-not-found-directory
  says: 'Module ceph not found in directory'
  means: the kernel of the node has no ceph module, so CephFS cannot be mounted by the kernel
  cure: Install the package with the extra modules of your kernel (linux-modules-extra on Ubuntu), or another kernel; then restart the node plugin pod, unless ceph-fuse is in use on that node. On NixOS and in k3d the modules are elsewhere, and the plugin needs their directory. Drain the node before you boot another kernel.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'Mount that directory into the plugin as volume lib-modules (NixOS: /run/current-system/kernel-modules/lib/modules, and /nix). Or, until the module is there, set cephFsClientType of the CephFS Driver to autodetect (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "false"). Both restart all CephFS node plugins.'
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'after that, unless ceph-fuse is in use on that node'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"false"}}''', if: 'until the module is there, up to Rook 1.19, unless ceph-fuse is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"autodetect"}}''', if: 'until the module is there, from Rook 1.20, unless ceph-fuse is in use (the node plugins restart)', hazard: stop-io}
  seen: 'modprobe: FATAL: Module ceph not found in directory /lib/modules/5.15.0-1060-kvm'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/mounter/kernel.go
- id: csi-module-ceph-not-found-directory-rook-1-18
  says: 'Module ceph not found in directory'
  if: ['Node status.nodeInfo.osImage has NixOS', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_VOLUME']
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: Rook 1.18.0 to 1.18.2 ignores CSI_CEPHFS_PLUGIN_VOLUME, through which the plugin finds the kernel modules of NixOS
  cure: Upgrade Rook to 1.18.3 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  seen: 'modprobe: FATAL: Module ceph not found in directory /lib/modules/6.12.40'
  source: https://github.com/rook/rook/issues/16370
- id: csi-mon-addr-3300
  says:
  - 'mon_addr={monitors}:3300,'
  - 'mount args: [-t ceph {monitors}:3300:/'
  unless: 'ms_mode='
  overrides: [csi-mount-error-no-mds, csi-mount-error-110-connection-timed-out]
  lasts: true
  means: 'this CephFS mount goes to port 3300 of the monitors, where only the newer protocol msgr2 is spoken, but it lacks the option ms_mode that turns it on'
  cure: 'Set the kernel mount option ms_mode=prefer-crc (with encryption ms_mode=secure) in spec.csi.cephfs.kernelMountOptions of the CephCluster; since Rook 1.20 also as kernelMountOptions of the CephFS Driver or in the chart ceph-csi-drivers. Restart rook-ceph-operator, so that every ClientProfile gets it. The kernel of the nodes must be 5.11 or newer. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'without encryption, if all nodes have kernel 5.11 and no other options are set there'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=secure"}}}}''', if: 'with encryption, if all nodes have kernel 5.11 and no other options are set there'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'then'}
  seen:
  - 'mount args: [-t ceph csi-cephfs-node@1b2c.myfs=/volumes/csi/csi-vol-1/2 /var/lib/kubelet/globalmount -o mon_addr=192.0.2.5:3300/192.0.2.6:3300,secretfile=/tmp/csi/keys/keyfile-4,_netdev] stderr: mount error: no mds (Metadata Server) is up'
  - 'an error (exit status 32) occurred while running mount args: [-t ceph 10.98.7.250:3300,10.98.7.251:3300:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/3/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/16369
- id: csi-mon-addr-6789-ms-mode
  says:
  - 'mon_addr={monitors}:6789,{...}ms_mode='
  - 'mount args: [-t ceph {monitors}:6789:/{...}ms_mode='
  overrides: [csi-mount-error-no-mds]
  lasts: true
  means: 'this CephFS mount goes to port 6789 of the monitors, where only the older protocol is spoken, but asks with ms_mode for the newer one'
  cure: 'Remove ms_mode from spec.csi.cephfs.kernelMountOptions of the CephCluster and from mountOptions of the StorageClass. If the cluster has requireMsgr2 or encryption, keep it: then the monitors must be listed with port 3300 in ConfigMap rook-ceph-mon-endpoints, which Rook writes when a monitor is replaced.'
  look: ['CephCluster spec.csi.cephfs.kernelMountOptions', 'CephCluster spec.network.connections']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":null}}}}''', if: 'without requireMsgr2 and encryption, if ms_mode is the only option there'}
  - {changes: 'kubectl edit storageclass/{storageclass} pv/{pv}', if: 'without requireMsgr2 and encryption, if mountOptions have it'}
  seen:
  - 'mount args: [-t ceph csi-cephfs-node@1b2c.myfs=/volumes/csi/csi-vol-1/2 /var/lib/kubelet/globalmount -o mon_addr=192.0.2.5:6789/192.0.2.6:6789,secretfile=/tmp/csi/keys/keyfile-4,ms_mode=prefer-crc,_netdev] stderr: mount error: no mds (Metadata Server) is up'
  - 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.236.204:6789,10.43.201.250:6789:/volumes/csi/csi-vol-0/e2 /var/lib/kubelet/x/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,ms_mode=prefer-crc,_netdev] stderr: '
  source: https://github.com/rook/rook/issues/15223
- id: csi-mount-args-ceph
  says: 'mount args: [-t ceph'
  unless: 'ms_mode='
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_KERNEL_MOUNT_OPTIONS has ms_mode']
  releases: 'rook >=1.18.0, rook <1.18.1'
  lasts: true
  means: 'Rook 1.18.0 ignores the mount options {value} in CSI_CEPHFS_KERNEL_MOUNT_OPTIONS, without which the kernel does not speak the protocol of the monitors'
  cure: Upgrade Rook to 1.18.1 or later. Until then write the options into spec.csi.cephfs.kernelMountOptions of the CephCluster or into mountOptions of the StorageClass. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['StorageClass/{storageclass} mountOptions']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"{value}"}}}}''', if: 'until then, if no other options are set there'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/16369
- id: csi-mount-args-ceph-3300
  says: 'mount args: [-t ceph {monitors}:3300'
  unless: 'ms_mode='
  if: ['CephCluster spec.csi.cephfs.kernelMountOptions has ms_mode']
  releases: 'rook >=1.20'
  lasts: true
  means: 'the ClientProfile for this volume lacks the mount options that spec.csi.cephfs.kernelMountOptions of the CephCluster asks for ({value}): Rook 1.20 does not write them into existing profiles'
  cure: 'Set ms_mode in the ClientProfile of the filesystem and of its subvolume groups: spec.cephFs.kernelMountOptions, for example ms_mode: prefer-crc. With the chart ceph-csi-drivers set kernelMountOptions in its values too. The mount is retried automatically. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.clusterID']
  run:
  - {changes: 'kubectl -n {operator_ns} patch clientprofiles.csi.ceph.io <name> --type merge -p ''{"spec":{"cephFs":{"kernelMountOptions":{"ms_mode":"<mode>"}}}}''', if: 'for the ClientProfile of this clusterID, with the mode in {value}'}
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.0.10:3300:/volumes/csi/csi-vol-1/1 /var/lib/kubelet/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-1,mds_namespace=myfs,_netdev] stderr: mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/17885
- id: csi-mount-args-ceph-debug
  says: 'mount args: [-t ceph {...},debug,'
  overrides: [csi-mount-error-22-invalid-argument]
  lasts: true
  means: the kernel CephFS client does not support the mount option debug
  cure: Remove debug from spec.mountOptions of the PersistentVolume and from mountOptions of its StorageClass; both can be changed in place. ceph-csi passes these options on since version 3.9.
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 192.0.2.5:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/cephfs.csi.ceph.com/3/globalmount -o name=admin,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=cephfs,debug,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/ceph/ceph-csi/issues/4213
- id: csi-mount-args-ceph-discard
  says: 'mount args: [-t ceph {...},discard'
  overrides: [csi-mount-error-22-invalid-argument]
  lasts: true
  means: the mount options of the volume have discard, which is for disks; CephFS does not support it
  cure: Remove discard from spec.mountOptions of the PersistentVolume and from mountOptions of its StorageClass; both can be changed in place. ceph-csi passes these options on since version 3.9.
  possible_fields: ['PersistentVolume/{pv} spec.mountOptions', 'StorageClass/{storageclass} mountOptions']
  seen: 'an error (exit status 32) occurred while running mount args: [-t ceph 10.43.90.103:6789:/volumes/csi/csi-vol-1/2 /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/3/globalmount -o name=csi-cephfs-node,secretfile=/tmp/csi/keys/keyfile-4,mds_namespace=myfs,discard,_netdev] stderr: mount error 22 = Invalid argument'
  source: https://github.com/rook/rook/issues/12843
- id: csi-mount-error-110
  says:
  - 'mount error 110 ='
  - 'mount error 5 ='
  - 'error calling ceph_mount: Connection timed'
  if: ['Ceph health.checks.MDS_ALL_DOWN']
  means: no MDS of this file system is active, so nothing on it can be mounted
  cure: 'Bring the rook-ceph-mds pods back to Ready: find out why they restart or cannot be scheduled. The mount is retried automatically.'
  look: ['Pods {ns} app=rook-ceph-mds']
  seen:
  - 'mount error 110 = Connection timed out'
  - 'mount error 5 = Input/output error'
  - 'rados: ret=-22, Invalid argument: "Traceback (most recent call last): cephfs.Error: error calling ceph_mount: Connection timed out [Errno 110]"'
  source:
  - 'https://github.com/rook/rook/issues/11521'
  - 'https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/troubleshooting.rst'
  - 'https://github.com/rook/rook/issues/7156'
- id: csi-mount-error-110-connection-timed-out
  says: 'mount error 110 = Connection timed out'
  means: the kernel of this node gets no answer from the monitors or the MDS
  cure: 'Open ports 3300, 6789 and 6800-7568 from this node to monitors, MDS and OSDs, and check whether they are running. If the message has port 3300 without ms_mode, set spec.csi.cephfs.kernelMountOptions: ms_mode=prefer-crc.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephCluster spec.csi.cephfs.kernelMountOptions']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'if the message has port 3300 without ms_mode, and no other options are set'}
  seen: 'mount error 110 = Connection timed out'
  source: https://github.com/rook/rook/issues/11521
- id: csi-mount-error-13
  says: 'mount error 13 ='
  unless: '-o name=client.'
  if: ['CephCluster spec.external.enable = true']
  lasts: true
  means: 'the external Ceph cluster rejects the CephFS user of the node plugin: its key or its caps were changed there'
  cure: Run create-external-cluster-resources.py on the external cluster again and import its output, which rewrites the CSI secrets. The mount is retried automatically. Run the script with the flags of the first import.
  run:
  - {changes: 'python3 create-external-cluster-resources.py --rbd-data-pool-name <pool> --cephfs-filesystem-name <filesystem> --namespace {ns} --format bash', on: 'external-ceph', if: 'with the flags of the first import'}
  - {changes: '. import-external-cluster.sh', if: 'here, after pasting what that prints'}
  - {changes: 'kubectl -n {ns} patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'if the import says that the secret exists, and leaves it'}
  seen: 'mount error 13 = Permission denied'
  source: 'https://github.com/ceph/ceph-csi/issues/4086'
- id: csi-mount-error-13-permission-denied
  says: 'mount error 13 = Permission denied'
  means: 'Ceph rejects the CephFS user of the node plugin: wrong key, or no caps on this path or file system'
  cure: Restart rook-ceph-operator, which repairs its own CSI users. Give a user of your own (name= in the message) mds "allow rw", osd "allow rw tag cephfs *=*" and mon "allow r", and repeat the caps that it has, as ceph auth caps replaces all. After a restore or an import put its key into the secret again.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the user is one of Rook''s'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the key and the caps of a user of your own'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''allow r'' mgr ''allow rw'' mds ''allow rw'' osd ''allow rw tag cephfs *=*''', if: 'if it lacks caps, repeating the others that it has'}
  - {changes: 'kubectl -n <namespace> patch secret <name> --type merge -p ''{"stringData":{"userKey":"<key>"}}''', if: 'after a restore or an import'}
  seen: 'mount error 13 = Permission denied'
  source: https://github.com/ceph/ceph-csi/issues/4086
- id: csi-mount-error-5-input-output
  says: 'mount error 5 = Input/output error'
  means: 'the MDS of the file system does not answer: it crashed, is overloaded or is still starting'
  cure: 'Bring the rook-ceph-mds pods back to Ready, so that "ceph fs status" shows an active MDS. If it does, open the ports 6800-7568 from this node to the MDS.'
  look: ['Pods {ns} app=rook-ceph-mds']
  run:
  - {changes: 'firewall-cmd --add-service=ceph && firewall-cmd --permanent --add-service=ceph', on: 'each host of an MDS, if it is on the host network', if: 'if an MDS is active and firewalld closes its ports', hazard: loosen-security}
  seen: 'mount error 5 = Input/output error'
  source: https://github.com/ceph/ceph/blob/v20.2.4/doc/cephfs/troubleshooting.rst
- id: csi-mount-error-no-mds
  says: 'mount error: no mds'
  means: no MDS of the file system is active, or the mount uses a protocol that does not match the monitor port
  cure: 'Bring the rook-ceph-mds pods back to Ready. If "ceph fs status" shows an active MDS, correct spec.csi.cephfs.kernelMountOptions of the CephCluster: port 3300 needs ms_mode=prefer-crc (or secure), port 6789 must have no ms_mode.'
  look: ['Pods {ns} app=rook-ceph-mds', 'CephCluster spec.csi.cephfs.kernelMountOptions']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"csi":{"cephfs":{"kernelMountOptions":"ms_mode=prefer-crc"}}}}''', if: 'if an MDS is active, the monitors have port 3300, and no other options are set'}
  seen: 'mount error: no mds (Metadata Server) is up. The cluster might be laggy, or you may not be authorized'
  source: https://github.com/rook/rook/issues/15223
- id: csi-no-ceph-mounters-found-system
  says: 'no ceph mounters found on system'
  means: the node has neither the ceph kernel module nor ceph-fuse
  cure: Install a kernel with the ceph module on the node and restart the CephFS node plugin pod. Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'when the node has the module'}
  seen: 'no ceph mounters found on system'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/mounter/volumemounter.go
- id: csi-operation-given-volume-id-first-try-mount
  says: 'desc = an operation with the given Volume ID'
  in: [pod, csi-cephfsplugin, csi-rbdplugin]
  if: ['Ceph health.status = HEALTH_OK', 'Object spec.nodeName']
  lasts: true
  means: 'the first attempt to mount this volume on the node never finished, though Ceph is healthy: usually it hangs in the kernel of the node'
  cure: 'If no volume on this node is mounted with ceph-fuse or rbd-nbd, delete the pod of the driver''s node plugin there, which drops the old request. If the next mount hangs as well, while other nodes mount volumes, drain and reboot the node: only that ends a mount that hangs in the kernel. Until then let the pod run on another node.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'for RBD, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'for CephFS, unless ceph-fuse is in use'}
  - {destroys: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the next mount hangs as well, before the reboot (emptyDir data is lost)'}
  - {changes: 'kubectl uncordon {node}', if: 'after the reboot'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000001-11111111 already exists'
  source: https://github.com/rook/rook/issues/15226
- id: csi-staging-path-volume-not-mountpoint
  says: 'staging path {path} for volume {volume} is not a mountpoint'
  means: the node forgot the first mount of this CephFS volume, usually because ceph-fuse exited with the pod of the node plugin or someone unmounted it
  cure: 'Delete all pods on {node} that use this volume and wait until they are gone: the kubelet then mounts it from scratch. If other pods keep it in use there, drain the node.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pods>', if: 'for all pods on {node} that use the volume'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if other pods keep it in use there'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Internal desc = staging path /var/lib/kubelet/plugins/kubernetes.io/csi/rook-ceph.cephfs.csi.ceph.com/0a1b/globalmount for volume 0001-0009-rook-ceph-0000000000000001-aa is not a mountpoint'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/nodeserver.go
- id: csi-transport-endpoint-not-connected
  says: 'transport endpoint is not connected'
  unless: 'RGWWatcher'
  means: the ceph-fuse process of the volume died, usually because the node plugin pod was restarted
  cure: Delete the application pods that use the volume on this node; they mount it again.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'To avoid it in future, use the kernel client, if all nodes have it: cephFsClientType kernel (Rook 1.19 and earlier: CSI_FORCE_CEPHFS_KERNEL_CLIENT "true"). The node plugins restart.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for each pod on {node} that uses the volume'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_FORCE_CEPHFS_KERNEL_CLIENT":"true"}}''', if: 'to avoid it, up to Rook 1.19, if all nodes have the kernel client and no pod uses ceph-fuse (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.cephfs.csi.ceph.com --type merge -p ''{"spec":{"cephFsClientType":"kernel"}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: 'stat /var/lib/kubelet/pods/1111/volumes/kubernetes.io~csi/pvc-1/mount: transport endpoint is not connected'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/docs/ceph-mount-corruption.md
- id: csi-unknown-mounter-valid-options
  says: 'unknown mounter ''{mounter}''. Valid options are'
  lasts: true
  means: 'parameter mounter of the CephFS StorageClass is {mounter}, which ceph-csi does not know'
  cure: Recreate the StorageClass with mounter kernel or fuse, or without it, and then the PVCs that are Pending and were never bound.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with kernel or fuse as mounter, or without it'}
  seen: 'rpc error: code = InvalidArgument desc = unknown mounter ''ceph''. Valid options are ''fuse'' and ''kernel'''
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/cephfs/store/volumeoptions.go
