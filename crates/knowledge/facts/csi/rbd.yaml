messages:
- id: csi-apparently-use-system
  says:
  - '{device} is apparently in use by the system'
  - 'mkfs.xfs: cannot open {device}: Device or resource busy'
  lasts: true
  means: something on the node already holds {device}, so no file system can be created on it; usually multipathd, which grabs new rbd devices
  cure: Add a blacklist with devnode "^rbd" to /etc/multipath.conf on all nodes, restart multipathd, and remove the map that it created (multipath -f). If lsblk shows another holder, release that one. The volume is then set up automatically.
  run:
  - {reads: 'lsblk {device}; multipath -ll', on: '{node}'}
  - {disrupts: 'systemctl restart multipathd && multipath -f <map>', on: '{node}', if: 'if multipathd holds it, when the blacklist is in /etc/multipath.conf', hazard: stop-io}
  seen:
  - 'mkfs.ext4 failed: /dev/rbd0 is apparently in use by the system; will not make a filesystem here!'
  - 'mkfs.xfs: cannot open /dev/rbd0: Device or resource busy'
  source:
  - http://e2fsprogs.sourceforge.net
  - https://sourceware.org/lvm2/
- id: csi-ceph-csi-image-needs-least-version
  says: 'ceph CSI image needs to be at least version'
  in: [rook-ceph-operator]
  lasts: true
  means: 'this Rook version does not support the version of the ceph-csi image that it is told to use: it is older than Rook requires, or newer than Rook knows'
  cure: Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook uses the matching version, or upgrade Rook to a version that supports the image. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'if the nodes reach quay.io, and neither ceph-fuse nor rbd-nbd is in use (all node plugins restart)'}
  seen: 'ceph-csi: failed to reconcile failed to configure ceph csi: invalid csi version: ceph CSI image needs to be at least version "v3.9.0"'
  source: https://github.com/rook/rook/issues/15360
- id: csi-cephcsi-error-while-loading-shared-libraries
  says: 'cephcsi: error while loading shared libraries: {library}:'
  lasts: true
  means: 'the ceph-csi image on this node is damaged: {library} is missing from it, as after a full disk or a power failure'
  cure: Remove the image on the node with "crictl rmi", then delete the pod, so that it is pulled again. If it recurs, check the disk of the container runtime.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'for the image of ceph-csi'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod>', if: 'after that'}
  seen: '/usr/local/bin/cephcsi: error while loading shared libraries: librados.so.2: cannot open shared object file: No such file or directory'
  source: 'https://github.com/rook/rook/issues/10609'
- id: csi-could-not-insert-rbd
  says: could not insert 'rbd'
  lasts: true
  means: the container cannot load the kernel module rbd on this node; its modprobe is often older than the modules of the node
  cure: Load the module on the node itself with "modprobe rbd", and write rbd into /etc/modules-load.d/ceph.conf, so that it is loaded at every boot. Then delete the node plugin pod. If modprobe fails there too, reinstall the package linux-modules of the running kernel, or sign the module for Secure Boot.
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded, unless rbd-nbd is in use'}
  seen: 'modprobe failed (an error (exit status 1) occurred while running modprobe args: [rbd]): "modprobe: ERROR: could not insert ''rbd'': Exec format error\n"'
  source: https://github.com/canonical/microk8s/issues/4362
- id: csi-create-rbd-image-ret-22-invalid-argument
  says: 'failed to create rbd image: rbd: ret=-22, Invalid argument'
  lasts: true
  means: Ceph rejects the image with these options, usually because the erasure coded pool in dataPool does not allow overwrites
  cure: Allow overwrites for the erasure coded pool of the StorageClass ("ceph osd pool set <pool> allow_ec_overwrites true"). If it has no dataPool, check imageFeatures, stripeUnit and objectSize.
  look: ['StorageClass/{storageclass} parameters.dataPool', 'StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd pool set <data pool> allow_ec_overwrites true', if: 'for the erasure coded pool in dataPool', hazard: irreversible}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-22, Invalid argument'
  source: https://github.com/rook/rook/issues/1500
- id: csi-creating-temporary-keyfile-tmp-csi-keys-no-such
  says: 'error creating a temporary keyfile{...}/tmp/csi/keys/{file}: no such file'
  lasts: true
  means: the CSI pods lack the directory /tmp/csi/keys, since their manifests are older than the ceph-csi image
  cure: 'Use the image that belongs to this version: with Rook, remove ROOK_CSI_CEPH_IMAGE or upgrade Rook. Without Rook, apply the manifests of the version of the image, which have an emptyDir at /tmp/csi/keys. Keep your own ConfigMaps: the stock csi-config-map.yaml empties the list of Ceph clusters. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'with Rook'}
  seen: 'rpc error: code = InvalidArgument desc = error creating a temporary keyfile (open /tmp/csi/keys/keyfile-853935555: no such file or directory)'
  source: https://github.com/rook/rook/issues/3531
- id: csi-external-provisioner-rbd-csi-ceph
  says: 'external provisioner {...}rbd.csi.ceph.com'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false']
  releases: 'rook <1.20'
  lasts: true
  means: the RBD driver is disabled, so nothing creates this volume
  cure: Set ROOK_CSI_ENABLE_RBD to "true" in ConfigMap rook-ceph-operator-config. The PVC is provisioned as soon as the driver runs.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = true']
  seen: 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator.'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- id: csi-failed-image-not-found
  says: 'Failed as image not found'
  lasts: true
  refuted_by: ['volume exists']
  means: 'the RBD image of this volume is not in its pool: it was deleted, or the volume belongs to another Ceph cluster'
  cure: 'Run "rbd trash ls" in that pool immediately: a deleted image can be recovered with "rbd trash restore". If the cluster was rebuilt or the PersistentVolume copied from another one, restore the data from a backup into a new volume.'
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  seen: 'rpc error: code = Internal desc = Failed as image not found (internal RBD image not found: rbd: ret=-2, No such file or directory)'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go'
- id: csi-failed-load-rbd-kernel-module
  says: 'failed to load rbd kernel module ('
  lasts: true
  means: 'the kernel of this node has no module rbd, or the container may not load it'
  cure: 'Run "modprobe rbd" on the node itself and write rbd into a file below /etc/modules-load.d, so that it is there after a reboot. If the module is not found, install the package with the extra modules of the kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  seen: 'rbd: failed to load rbd kernel module (1)'
  source: https://github.com/canonical/microceph/issues/145
- id: csi-failed-volume-orphaned
  says: 'failed, volume is orphaned'
  weak: true
  means: a request for a volume failed, and the partly created image could not be removed, so it stays in Ceph without a PersistentVolume
  cure: Fix the first error in this line, then check Ceph health. The leftover image only takes up space.
  risky:
    loses: a removed image cannot be restored, so check that no PersistentVolume of any cluster names it and that "rbd status" shows no watcher
    advice: Remove the leftover image later.
  seen: 'created volume capacity 1073741824 less than requested capacity 2147483648. Cleanup of volume pvc-1 failed, volume is orphaned: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-flag-provided-but-not-defined-enablegrpcmetrics
  says: 'flag provided but not defined: -enablegrpcmetrics'
  releases: 'ceph-csi >=3.10.0'
  lasts: true
  means: 'the ceph-csi image is newer than what starts it: ceph-csi 3.10 dropped this flag, and Rook before 1.13 still passes it'
  cure: 'Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook uses the image of its version; or upgrade Rook to 1.13 or later. Without Rook apply the manifests or the chart of the same version as the image. Keep your own ConfigMaps: the stock csi-config-map.yaml empties the list of Ceph clusters. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}'''}
  seen: 'flag provided but not defined: -enablegrpcmetrics'
  source: https://github.com/RamenDR/ramen/issues/1205
- id: csi-flag-provided-but-not-defined-logslowopinterval
  says: 'flag provided but not defined: -logslowopinterval'
  releases: 'ceph-csi <3.13.0'
  lasts: true
  means: 'the ceph-csi image is older than the chart that starts it: this flag was added in ceph-csi 3.13'
  cure: Remove your own image tag for the CSI plugin (nodeplugin.plugin.image.tag) from the values of the chart, so that it uses the image of its version, or install the chart version that matches the image.
  look: ['Object spec.containers.*.image']
  seen: 'flag provided but not defined: -logslowopinterval'
  source: https://github.com/ceph/ceph-csi/commit/7a727c2a4
- id: csi-flag-provided-but-not-defined-setmetadata
  says: 'flag provided but not defined: -setmetadata'
  releases: 'ceph-csi >=3.18.0'
  lasts: true
  means: 'the ceph-csi image is newer than what starts it: ceph-csi 3.18 dropped this flag, and Rook before 1.20 still passes it'
  cure: Remove ROOK_CSI_CEPH_IMAGE from the ConfigMap rook-ceph-operator-config or the chart values, so that Rook uses the image of its version; or upgrade Rook to 1.20 or later. With the CSI operator alone remove enableMetadata from the Driver and the OperatorConfig. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"enableMetadata":null}}''', if: 'with the CSI operator alone, for each Driver'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"enableMetadata":null}}}''', if: 'and for the OperatorConfig'}
  seen: 'flag provided but not defined: -setmetadata'
  source: https://github.com/ceph/ceph-csi/issues/6548
- id: csi-image-does-not-exist
  says: 'desc = {volume} image does not exist'
  lasts: true
  means: 'the volume to clone is not in Ceph any more: its image was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: Do not delete the source PVC. Look for its image (spec.csi.volumeAttributes.imageName of its PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it is in the trash. If it is gone, fill the new PVC from a VolumeSnapshot or a backup.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls <pool>', if: 'with the pool of the source volume'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore <pool>/<id>', if: 'if its image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls <pool>', if: 'otherwise, to look for it under another name'}
  seen: 'rpc error: code = NotFound desc = 0001-0009-rook-ceph-0000000000000002-1 image does not exist'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-image-not-found-rbd
  says: 'image not found: RBD image not found'
  lasts: true
  refuted_by: ['volume exists']
  means: 'the RBD image of this volume is no longer in its pool: it was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: Do not delete the PVC. Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it is in the trash, "rbd rename" restores its name. If it is gone, restore a backup into a new PVC.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<rbd image>', if: 'if it was renamed'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-1" : rpc error: code = Internal desc = fail to check rbd image status: (image not found: RBD image not found)'
  source: https://github.com/rook/rook/issues/9986
- id: csi-image-same-name-but-different-size-already
  says: 'image with the same name ({image}) but with different size already exists'
  means: an earlier attempt created the volume with a different size
  cure: Delete the PVC and create it under a new name. The old image is removed when its PersistentVolume is deleted. Delete only a PVC that is Pending and was never bound.
  seen: 'volume name conflict: image with the same name (csi-vol-1) but with different size already exists'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_journal.go
- id: csi-image-uses-unsupported-features
  says: 'image uses unsupported features: {features}'
  lasts: true
  means: the kernel of this node does not support some features of this RBD image (bits {features})
  cure: 'Install kernel 5.4 or later on the node, or disable the features on the image with "rbd feature disable": 0x38 stands for object-map, fast-diff and deep-flatten, 0x40 for journaling. Keep journaling on an image that is mirrored by its journal. For new volumes set imageFeatures: layering in the StorageClass. Drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> object-map fast-diff deep-flatten', if: 'if the kernel stays, for the bits 0x38', hazard: irreversible}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> journaling', if: 'for 0x40, unless the image is mirrored by its journal', hazard: lower-redundancy}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: image csi-vol-1: image uses unsupported features: 0x38'
  source: 'https://github.com/torvalds/linux/blob/v6.12/drivers/block/rbd.c'
- id: csi-invalid-value-max-must-positive-integer
  says: 'invalid value for Max{kind}: {word}, must be a positive integer'
  lasts: true
  means: 'Max{kind} of the VolumeAttributesClass is {word}, and must be a plain number without a unit'
  cure: Create a VolumeAttributesClass with Max{kind} as a number (speeds in bytes per second), and name it in the PVC. The parameters of a class cannot be changed.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  run:
  - {changes: 'kubectl -n {claim_ns} patch pvc {claim} --type merge -p ''{"spec":{"volumeAttributesClassName":"<class>"}}''', if: 'when the new class is created'}
  seen: 'invalid value for MaxReadBytesPerSecond: 10M, must be a positive integer'
  source: https://github.com/ceph/ceph-csi/blob/04f4e8d4f8f1f062074d3c8189336ccc2bc8bf41/internal/rbd/cgroup_qos.go
- id: csi-module-rbd-not-found
  says: 'Module rbd not found in'
  if: ['Node status.nodeInfo.osImage has NixOS']
  lasts: true
  means: NixOS keeps its kernel modules in a different directory from the one that the CSI plugin sees
  cure: 'Mount /run/current-system/kernel-modules/lib/modules and /nix of the host into the plugin, by CSI_RBD_PLUGIN_VOLUME and CSI_RBD_PLUGIN_VOLUME_MOUNT of ConfigMap rook-ceph-operator-config, from Rook 1.20 by nodePlugin.volumes of the Driver. The pods restart automatically. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME_MOUNT', 'Driver/{operator_ns}.rbd.csi.ceph.com spec.nodePlugin.volumes']
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-1060-kvm'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md'
- id: csi-module-rbd-not-found-directory
  says: 'Module rbd not found in directory'
  means: the kernel of the node has no rbd module
  cure: 'Install the package with the extra modules of your kernel (linux-modules-extra on Ubuntu and many ARM boards), or another kernel; then restart the node plugin pod. Without the module use only CephFS. On NixOS and in k3d the modules are elsewhere: mount their directory into the plugin as volume lib-modules (NixOS: /run/current-system/kernel-modules/lib/modules, and /nix). Drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion', 'Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'after that, unless rbd-nbd is in use'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-1060-kvm'
  source: https://github.com/rook/rook/issues/1985
- id: csi-module-rbd-not-found-directory-lib-modules
  says: 'Module rbd not found in directory /lib/modules/{...}-rpi'
  lasts: true
  means: 'kernels of Raspberry Pi OS from before July 2024 were built without the module rbd'
  cure: Update the kernel of the node (apt full-upgrade) and restart it; newer ones ship rbd. Drain the node first.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'first'}
  - {disrupts: 'apt update && apt full-upgrade && reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.6.31+rpt-rpi-v8'
  source: https://github.com/raspberrypi/linux/issues/6224
- id: csi-module-rbd-not-found-directory-rook-1-18
  says: 'Module rbd not found in directory'
  if: ['Node status.nodeInfo.osImage has NixOS', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_VOLUME']
  releases: 'rook >=1.18.0, rook <1.18.3'
  lasts: true
  means: 'Rook 1.18.0 to 1.18.2 ignores CSI_RBD_PLUGIN_VOLUME, by which the plugin finds the kernel modules of NixOS'
  cure: Upgrade Rook to 1.18.3 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  risky:
    interrupts: leaving the CSI operator replaces all CSI pods, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use those first
    advice: 'Rook 1.18.1 or later can run the drivers itself until the upgrade: set ROOK_USE_CSI_OPERATOR to "false" in the ConfigMap rook-ceph-operator-config. Earlier versions leave the drivers of the CSI operator running beside their own.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_USE_CSI_OPERATOR":"false"}}''', if: 'or until the upgrade, unless ceph-fuse or rbd-nbd is in use (all CSI pods are replaced), on Rook 1.18.1 or later'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.12.40'
  source: https://github.com/rook/rook/issues/16370
- id: csi-multi-node-access-modes-only-supported-rbd
  says: 'multi node access modes are only supported on rbd `block` type volumes'
  means: the PVC requests ReadWriteMany on a block storage class with a file system
  cure: 'Use a CephFS StorageClass for ReadWriteMany with files, or ReadWriteOnce on RBD. ReadWriteMany on RBD needs volumeMode: Block, as virtual machines use it. The PVC must be deleted and recreated. Delete only a PVC that is Pending and was never bound.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  seen: 'rpc error: code = InvalidArgument desc = multi node access modes are only supported on rbd `block` type volumes'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-not-all-volumes-belong-same-group
  says: 'not all volumes belong to the same group'
  lasts: true
  means: some of the volumes that should be handled together are in an RBD group already, and the others are not or are in another one
  cure: Label the PVCs so that the selector of the VolumeGroupSnapshot or VolumeGroupReplication matches exactly those of one group. Keep the labels by which a working VolumeGroupReplication selects them.
  risky:
    loses: ending the replication of a primary volume deletes its copy at the other site, so check that this site has the data and a backup
    advice: Or delete the VolumeGroupReplication that holds some of them.
  run:
  - {changes: 'kubectl -n {object_ns} label pvc <claim> <label>-', if: 'for each PVC that should leave the selection', hazard: lower-redundancy}
  seen: 'rpc error: code = Internal desc = not all volumes belong to the same group'
  source: https://github.com/ceph/ceph-csi/blob/18447c8f1711eacf255746107cc7187ae2db40bc/internal/rbd/group_controllerserver.go
- id: csi-occurred-while-running-modprobe-args-rbd
  says: 'occurred while running modprobe args: [rbd]'
  unless: 'could not insert'
  lasts: true
  means: 'the CSI plugin cannot load the kernel module rbd: the kernel of the node has no module rbd, or one that the older modprobe of the plugin cannot read'
  cure: 'Run "modprobe rbd" on the node itself. If that works, write rbd into /etc/modules-load.d/ceph.conf, so that it is loaded at every boot, and delete the pod of the node plugin. If the module does not exist, install the package with the extra kernel modules (linux-modules-extra on Ubuntu) or another kernel (CONFIG_BLK_DEV_RBD): those of small boards and clouds often lack it. Until then use CephFS, which needs the module ceph. Drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe rbd && echo rbd >> /etc/modules-load.d/ceph.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'if the module does not exist, on Ubuntu'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'when the module is loaded, unless rbd-nbd is in use'}
  seen: 'modprobe failed: an error (exit status 1) occurred while running modprobe args: [rbd]'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-operation-given-volume-id-pvc-already-exists
  says: 'an operation with the given Volume ID pvc-{id} already exists'
  if: ['Ceph health.status = HEALTH_OK']
  means: 'an earlier request for the same volume still hangs in the driver, though Ceph is healthy: its pool was never initialised for RBD, or a firewall is between the provisioner and the OSDs'
  cure: Run "rbd pool init" for the pool of the StorageClass, which is harmless, then restart the provisioner pods, which drops the old request. If it hangs again, open the path from the provisioner to ports 6800 to 7568 of all OSDs.
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd pool init {pool}', if: 'for a volume of RBD, not of CephFS'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/issues/8696
- id: csi-rbd-image-feature-set-mismatch
  says: 'RBD image feature set mismatch'
  means: the image has features that the kernel of the node does not support
  cure: Install a newer kernel on the node, or turn off the features that the message lists with "rbd feature disable". For new volumes set imageFeatures of the StorageClass to layering, which every kernel supports. Keep the features of a mirrored image, and drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> <features>', if: 'if the kernel stays, for each image that exists, but not journaling of a mirrored image', hazard: irreversible}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'RBD image feature set mismatch. You can disable features unsupported by the kernel with "rbd feature disable replicapool/csi-vol-1 object-map fast-diff deep-flatten".'
  source: https://github.com/ceph/ceph/pull/13812
- id: csi-rbd-image-still-being-used
  says: 'rbd image {image} is still being used'
  means: another node still has the image open, often one that crashed or lost its network
  cure: Delete the old pod on the node that "rbd status" shows as watcher. If that node does not answer, make sure that it is powered off before the volume is used elsewhere. Do not force-delete the pod.
  risky:
    loses: two nodes that write to one image destroy its file system, so never release the volume while the old node may still write
    advice: If that node is definitely dead, taint it with node.kubernetes.io/out-of-service or block its address with "ceph osd blocklist add". A blocklist entry expires after one hour unless you give a time in seconds.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {image}'}
  - {disrupts: 'kubectl -n {claim_ns} delete pod <pod>', if: 'for the old pod on the node of that watcher'}
  - {disrupts: 'kubectl taint nodes <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if the node of that watcher is powered off for certain', hazard: unfence}
  seen: 'rpc error: code = Internal desc = rbd image replicapool/csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/issues/4375
- id: csi-rbd-permission-error-retrieving-image-trash
  says: 'RBD permission error (error retrieving image from trash)'
  lasts: true
  means: the Ceph mgr, which removes deleted images, itself has no caps on the pools; the caps of the CSI user do not matter here
  cure: 'Check the caps of mgr.<name> with the command below. Give it the usual ones again: ceph auth caps mgr.<name> mon ''allow profile mgr'' osd ''allow *'' mds ''allow *''. The deletion then continues automatically.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get mgr.<name>', if: 'for the caps of each mgr'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps mgr.<name> mon ''allow profile mgr'' osd ''allow *'' mds ''allow *''', if: 'if it lacks them'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rados: ret=-1, Operation not permitted: "[errno 1] RBD permission error (error retrieving image from trash)"'
  source: https://github.com/ceph/ceph-csi/issues/4518
- id: csi-rbd-still-being-used
  says: 'rbd {image} is still being used'
  means: the image cannot be deleted while a node has it open
  cure: Check with "rbd status" which node has the image open, and whether a pod there still needs it, such as through a second PersistentVolume. If you still need the data, set the reclaim policy of the volume that is being deleted to Retain. A watcher of a dead node expires after about 30 seconds.
  risky:
    loses: the pending deletion then removes the volume in Ceph, so set the reclaim policy of its PersistentVolume to Retain first if the data is needed
    advice: Delete the pod that still uses the volume. The deletion is retried automatically.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd status {pool}/{image}'}
  - {destroys: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that still uses it on the node of that watcher, if its data may go'}
  seen: 'rpc error: code = Internal desc = rbd csi-vol-11111111-2222-3333-4444-555555555555 is still being used'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-rwx-access-mode-request-only-valid-volumes
  says: 'RWX access mode request is only valid for volumes with access type `block`'
  means: a pod wants a block volume with a file system on several nodes at once
  cure: 'Use a CephFS StorageClass for ReadWriteMany with files, or volumeMode: Block with a program that can share a device.'
  look:
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.accessModes'
  - 'PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode'
  seen: 'rpc error: code = InvalidArgument desc = rbd: RWX access mode request is only valid for volumes with access type `block`'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
- id: csi-size-mismatches-requested-volume-source
  says: 'size mismatches, requested volume size {size} and source {kind} size {wanted}'
  lasts: true
  means: this old version of ceph-csi only creates clones of exactly the size of their source, which is {wanted} bytes
  cure: Recreate the PVC with {wanted} bytes, and expand it when it is bound; or upgrade Rook to 1.8 or later, which supports larger clones. Delete only a PVC that is Pending and was never bound. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'rpc error: code = InvalidArgument desc = size mismatches, requested volume size 2147483648 and source snapshot size 1073741824'
  source: https://github.com/ceph/ceph-csi/blob/v3.4.0/internal/rbd/controllerserver.go
- id: csi-unrecognized-feature-gate
  says: 'unrecognized feature gate: {gate}'
  in: [csi-, rook-ceph., ceph-csi]
  lasts: true
  means: 'this sidecar does not recognize the feature gate {gate} that it is told to enable: its image belongs to a different version than the operator'
  cure: Remove your custom images (ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_SNAPSHOTTER_IMAGE and the like) from ConfigMap rook-ceph-operator-config or from rook-csi-operator-image-set-configmap, so that Rook uses the matching ones. Remove only the images of the controller sidecars, and only if the nodes reach registry.k8s.io; otherwise mirror the matching versions.
  look:
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE'
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_SNAPSHOTTER_IMAGE'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":null,"ROOK_CSI_SNAPSHOTTER_IMAGE":null,"ROOK_CSI_RESIZER_IMAGE":null,"ROOK_CSI_ATTACHER_IMAGE":null}}''', if: 'up to Rook 1.19, if the nodes reach registry.k8s.io'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-csi-operator-image-set-configmap', if: 'from Rook 1.20', hazard: stop-io}
  seen: 'invalid argument "HonorPVReclaimPolicy=true" for "--feature-gates" flag: unrecognized feature gate: HonorPVReclaimPolicy'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/cmd/csi-provisioner/csi-provisioner.go'
- id: csi-volume-deletion-rbd-ret-95-operation-not-supported
  says: 'volume deletion failed{...}rbd: ret=-95, Operation not supported'
  lasts: true
  means: 'the Ceph cluster is too old for this ceph-csi: it has no trash for RBD images'
  cure: Upgrade Ceph to a version that this ceph-csi supports; the deletion is then repeated automatically. Until then set the reclaim policy of the volume to Retain.
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'until Ceph is upgraded'}
  seen: 'volume deletion failed: rpc error: code = Internal desc = rbd: ret=-95, Operation not supported'
  source: 'https://github.com/ceph/ceph-csi/issues/3699'
- id: csi-volume-id-not-found
  says: 'desc = volume ID {volume} not found'
  lasts: true
  refuted_by: ['volume exists']
  means: 'the image of this volume is not in its pool any more: it was deleted, renamed or moved to the trash outside of Kubernetes'
  cure: Do not delete the PVC. Look for the image (spec.csi.volumeAttributes.imageName of the PersistentVolume) with "rbd ls" and "rbd trash ls"; "rbd trash restore" brings it back while it is in the trash.
  look:
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName'
  - 'PersistentVolume/{pv} spec.csi.volumeAttributes.pool'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash ls {pool}'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd trash restore {pool}/<id>', if: 'if the image is listed there'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls {pool}', if: 'otherwise, to look for it under another name'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd rename {pool}/<present name> {pool}/<rbd image>', if: 'if it was renamed'}
  seen: 'rpc error: code = NotFound desc = volume ID 0001-0009-rook-ceph-0000000000000002-1 not found'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
