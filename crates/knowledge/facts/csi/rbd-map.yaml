messages:
- id: csi-configmap-namespace-exists-cannot-imported-into
  says: 'ConfigMap "{map}" in namespace "{where}" exists and cannot be imported into the current release'
  releases: 'rook >=1.20'
  means: ConfigMap {map} was created by the operator before the upgrade and does not belong to Helm
  cure: If the operator still runs 1.19, upgrade to the newest 1.19 release first, which marks these objects for Helm; never go back from 1.20. Or, only for rook-csi-operator-image-set-configmap, save the ConfigMap, delete it, and run the Helm upgrade again, which recreates it.
  run:
  - {reads: 'kubectl -n {where} get configmap {map} -o yaml > {map}.yaml'}
  - {changes: 'kubectl -n {where} delete configmap {map}', if: 'unless you go via the newest 1.19, right before the Helm upgrade is run again, and only for rook-csi-operator-image-set-configmap'}
  seen: 'UPGRADE FAILED: ConfigMap "rook-csi-operator-image-set-configmap" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/rook/rook/issues/17696
- id: csi-does-not-exist-no-size-specified
  says: 'does not exist and no size was specified'
  means: the device was mapped, but its file in /dev is not in the plugin pod
  cure: Restart the node plugin pod on this node; it must mount /dev of the host. If the node itself runs in a container (kind, Docker), use a virtual machine. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'unless rbd-nbd is in use on {node}'}
  seen: 'failed to run mkfs error: exit status 1, output: mke2fs 1.45.6 The file /dev/rbd2 does not exist and no size was specified.'
  source: https://github.com/ceph/ceph-csi/issues/4050
- id: csi-feature-requires-rbd-nbd-mounter
  says: 'feature {feature} requires rbd-nbd for mounter'
  lasts: true
  means: imageFeatures of the StorageClass has {feature}, which the RBD client in the kernel does not support
  cure: 'Recreate the StorageClass without {feature}. Only if you need it, set mounter: rbd-nbd there instead; the nodes then need the kernel module nbd.'
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without {feature} in imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = feature journaling requires rbd-nbd for mounter'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go'
- id: csi-formatstagingtargetpath-failed-volid
  says: 'formatStagingTargetPath failed volID:'
  releases: 'ceph-csi >=3.7.0'
  lasts: true
  means: the version number of this Kubernetes cluster has a plus sign, as with many cloud providers, which ceph-csi cannot read, so volumes with the mounter rbd-nbd are not reconnected after a restart of the node plugin
  cure: 'Delete the pods on this node that use such volumes, so that they are remounted. Going forward, leave mounter out of the StorageClass: volumes that the kernel maps do not depend on the plugin.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'for all pods on {node} whose volumes use rbd-nbd'}
  seen: 'formatStagingTargetPath failed volID: 0001-0009-rook-ceph-0000000000000001-1111, err: failed to get server version: failed to convert Kubernetes minor version "27+" to int: strconv.Atoi: parsing "27+": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_healer.go
- id: csi-list-volumeattachments-failed
  says: 'list volumeAttachments failed, err:'
  weak: true
  overrides: [kubernetes-cannot-resource-api-group]
  means: the RBD node plugin is not allowed to list VolumeAttachments, so it does not reconnect volumes with the mounter rbd-nbd after it was restarted
  cure: Apply the roles of the node plugin for the running version (for Rook common.yaml or the chart), then delete the pods that use such volumes. Volumes that the kernel maps are not affected.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pods>', if: 'then, for all pods on {node} whose volumes use rbd-nbd'}
  seen: 'list volumeAttachments failed, err: volumeattachments.storage.k8s.io is forbidden: User "system:serviceaccount:ceph-csi:rbd-csi-nodeplugin" cannot list resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_healer.go
- id: csi-mapping-key-affinity-already-defined
  says: 'mapping key "affinity" already defined'
  in: ['ceph-csi']
  lasts: true
  means: 'the charts of ceph-csi before 3.9 write affinity twice if provisioner.affinity is set and the provisioner has more than one replica'
  cure: Use chart 3.9.0 or later. Until then leave provisioner.affinity empty and choose the nodes with provisioner.nodeSelector, or set provisioner.replicaCount to 1.
  seen: 'error while running post render on files: yaml: unmarshal errors: line 218: mapping key "affinity" already defined at line 35'
  source: https://github.com/ceph/ceph-csi/commit/9df4634fd
- id: csi-mapping-succeeded-but-not-accessible-host-dev
  says: 'mapping succeeded but {device} is not accessible, is host /dev mounted'
  overrides: [csi-rbd-map-failed-22-invalid-argument]
  lasts: true
  means: 'the image was mapped, but {device} does not show up in /dev of the node plugin: the node is itself a container (kind, k3d, LXC), or the /dev of the host is not mounted in the pod'
  cure: Run the node on the host or as a virtual machine. For a test in kind or k3d mount a devtmpfs on /dev of the node container. On a real node it can happen once, when the device appears late, and clears on its own.
  seen: 'rbd: mapping succeeded but /dev/rbd0 is not accessible, is host /dev mounted? rbd: map failed: (22) Invalid argument'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/krbd.cc
- id: csi-possible-ms-mode-mismatch
  says: 'possible ms_mode mismatch'
  lasts: true
  refuted_by: ['StorageClass/{storageclass} no parameters.mapOptions']
  means: 'the kernel of the node and the monitors do not agree on the protocol: mapOptions of the StorageClass request a different ms_mode than the monitors offer at the address in use'
  cure: 'If the monitors speak only msgr2 (requireMsgr2 or encryption in spec.network of the CephCluster), set mapOptions: "krbd:ms_mode=prefer-crc" (with encryption ms_mode=secure) in the StorageClass; the kernel must be 5.11 or newer. If they listen on port 6789 only, remove ms_mode. A StorageClass cannot be changed, so delete it and recreate it; existing volumes keep the old options.'
  look: ['StorageClass/{storageclass} parameters.mapOptions', 'CephCluster spec.network.connections']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with ms_mode in mapOptions corrected'}
  seen: 'rpc error: code = Internal desc = rbd: map failed with error an error (exit status 22) and stderror rbd: failed to get mon address (possible ms_mode mismatch) occurred while running rbd args'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/krbd.cc
- id: csi-ms-mode-unset-with-msgr2
  says: 'possible ms_mode mismatch'
  if: ['CephCluster spec.network.connections.requireMsgr2', 'StorageClass/{storageclass} no parameters.mapOptions']
  lasts: true
  means: requireMsgr2 is set, so the mons offer only msgr2, but the volume is mapped without ms_mode and the kernel looks for a msgr1 address
  cure: Set rbd_default_map_options to ms_mode=prefer-crc, next to any options that it has. Unlike a new StorageClass, that also applies to existing volumes, and the kubelet retries automatically. The kernel must be 5.11 or newer.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global rbd_default_map_options ms_mode=prefer-crc'}
  seen: 'rbd: failed to get mon address (possible ms_mode mismatch)'
  source: https://github.com/rook/rook/pull/11523
- id: csi-ms-mode-unset-with-encryption
  says: 'possible ms_mode mismatch'
  if: ['CephCluster spec.network.connections.encryption.enabled', 'StorageClass/{storageclass} no parameters.mapOptions']
  lasts: true
  overrides: [csi-ms-mode-unset-with-msgr2]
  means: encryption is on, so the mons offer only msgr2, but the volume is mapped without ms_mode and the kernel looks for a msgr1 address
  cure: Set rbd_default_map_options to ms_mode=secure, next to any options that it has. Unlike a new StorageClass, that also applies to existing volumes, and the kubelet retries automatically. The kernel must be 5.11 or newer.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global rbd_default_map_options ms_mode=secure'}
  seen: 'rbd: failed to get mon address (possible ms_mode mismatch)'
  source: https://github.com/rook/rook/pull/11523
- id: csi-rbd-map-2-no-such-file-directory
  says: 'rbd: map failed: (2) No such file or directory'
  means: the image or its pool does not exist for the user of the node plugin, or the kernel has no rbd module
  cure: Load the module on the node ("modprobe rbd") if "rbd info" shows the image. If the image does not exist, find out who deleted it; a new PVC will not bring the data back.
  look: ['PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd info {pool}/<rbd image>', if: 'to see whether the image exists'}
  - {changes: 'modprobe rbd', on: '{node}', if: 'if it does'}
  seen: 'rbd: sysfs write failed rbd: map failed: (2) No such file or directory'
  source: https://github.com/rancher-archives/rke/issues/362
- id: csi-rbd-map-30-read-only-file-system
  says: 'rbd: map failed: (30) Read-only file system'
  means: '/sys is mounted read-only in the plugin pod, as in kind, minikube with Docker and other clusters inside containers'
  cure: Run the node as a virtual machine, or on the host; krbd does not work from a nested container. On other nodes check whether the image is a mirror that is not primary, and promote it only after the other side was demoted.
  seen: 'rbd: sysfs write failed rbd: map failed: (30) Read-only file system'
  source: https://github.com/rook/rook/issues/9466
- id: csi-rbd-map-6-no-such-device-address
  says: 'rbd: map failed: (6) No such device or address'
  means: the kernel of the node does not support a feature of this RBD image
  cure: 'Install kernel 5.4 or later on the node, or disable the image features that the kernel log names with "rbd feature disable". For new volumes set imageFeatures: layering in the StorageClass. Keep the features of a mirrored image, and drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> <features>', if: 'if the kernel stays, for each image that exists, but not journaling of a mirrored image', hazard: irreversible}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rbd: sysfs write failed rbd: map failed: (6) No such device or address'
  source: https://github.com/ceph/ceph/pull/13812
- id: csi-rbd-map-failed-1-operation-not-permitted
  says: 'rbd: map failed: (1) Operation not permitted'
  means: Ceph rejects the user of the node plugin for this pool
  cure: Give the user behind --id in the message mon "profile rbd" and osd "profile rbd" for this pool (with erasure coding also for the data pool) with "ceph auth caps". If the external cluster script created its key with limited pools, run it again with this pool. "ceph auth caps" replaces all caps, so repeat those for other pools.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get client.<csi user>', if: 'for the caps of the user of the node plugin'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps client.<csi user> mon ''profile rbd'' mgr ''allow rw'' osd ''profile rbd''', if: 'if it lacks them, repeating the other caps that it has'}
  seen: 'rbd: sysfs write failed rbd: map failed: (1) Operation not permitted'
  source: https://github.com/rook/rook/issues/12991
- id: csi-rbd-map-failed-110-connection-timed-out
  says: 'rbd: map failed: (110) Connection timed out'
  means: the kernel of this node gets no answer from monitors or OSDs
  cure: Open ports 3300, 6789 and 6800-7568 from this node to all monitor and OSD addresses; volumes can be created while only the OSDs are blocked. For an external cluster check that the nodes have a route to its public network. Look for OSDs that are down as well.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {changes: 'firewall-cmd --add-service=ceph-mon --add-service=ceph && firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph', on: 'each host of Ceph, if it is on the host network', if: 'if firewalld closes them', hazard: loosen-security}
  seen: 'rbd: sysfs write failed rbd: map failed: (110) Connection timed out'
  source: https://github.com/rook/rook/issues/12759
- id: csi-rbd-map-failed-12-cannot-allocate-memory
  says: 'rbd: map failed: (12) Cannot allocate memory'
  weak: true
  means: the kernel of this node cannot use the key of the CSI user, which usually has the newer type aes256k
  cure: Install kernel 7.0 or later on all nodes. Until then the CSI keys must be of type aes; before you rotate them, check which generations mounted volumes still use. Change kernels on one drained node at a time, and wait until Ceph is healthy in between.
  risky:
    interrupts: a rotation deletes the keys of mounted volumes, unless keepPriorKeyCountMax covers every generation that is still in use (at least 1)
    advice: 'To go back to aes, set spec.security.cephx.csi of the CephCluster to keyType: aes with keyRotationPolicy: KeyGeneration, a keyGeneration that is one higher, and that keepPriorKeyCountMax.'
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.security.cephx.csi']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"security":{"cephx":{"allowedCiphers":["aes","aes256k"],"csi":{"keyType":"aes","keyRotationPolicy":"KeyGeneration","keyGeneration":<generation>,"keepPriorKeyCountMax":<count>}}}}}''', if: 'until all nodes have kernel 7.0, with a generation that is one higher, and a count that covers all generations in use (at least 1)'}
  seen: 'rbd: sysfs write failed rbd: map failed: (12) Cannot allocate memory'
  source: https://github.com/ceph/ceph-csi/pull/6487
- id: csi-rbd-map-failed-22-invalid-argument
  says: 'rbd: map failed: (22) Invalid argument'
  unless: 'failed to add secret'
  means: the kernel of the node does not understand a map option, usually ms_mode, which needs kernel 5.11
  cure: 'Read the kernel log of the node: it names the option. For ms_mode install kernel 5.11 or later on the node. Drain the node before you boot another kernel.'
  risky:
    interrupts: a change of spec.network.connections restarts the Ceph daemons and can cut off mounted volumes, and traffic then goes unencrypted, so plan a maintenance window
    advice: If no newer kernel is possible, set spec.network.connections.requireMsgr2, encryption and compression of the CephCluster to false, so that clients use port 6789.
  look: ['Node status.nodeInfo.kernelVersion', 'CephCluster spec.network.connections']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"requireMsgr2":false,"encryption":{"enabled":false},"compression":{"enabled":false}}}}}''', if: 'if the kernel must stay below 5.11, and traffic may go unencrypted'}
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (22) Invalid argument'
  source: https://github.com/rook/rook/issues/11541
- id: csi-rbd-map-failed-3-no-such-process
  says: 'rbd: map failed: (3) No such process'
  lasts: true
  means: 'the monitors are given by name, and the kernel of this node, which maps the image, cannot resolve names of Kubernetes services'
  cure: Specify the monitors by IP address in the configuration of the CSI driver (spec.monitors of the CephConnection, or ConfigMap ceph-csi-config).
  look: ['ConfigMap/rook-ceph-mon-endpoints data.data']
  possible_fields: ['CephConnection/{ns} spec.monitors', 'ConfigMap/ceph-csi-config data.config\.json']
  seen: 'rbd: sysfs write failed rbd: map failed: (3) No such process'
  source: https://github.com/torvalds/linux/blob/v6.12/net/ceph/messenger.c
- id: csi-rbd-map-failed-5-input-kernel-node-refuses
  says: 'rbd: map failed: (5) Input/output error'
  if: ['Node status.nodeInfo.kernelVersion has 6.']
  lasts: true
  means: 'the kernel of the node refuses to map images, though it ({value}) is new enough for this Ceph: its client is stuck, or cannot reach the monitors and OSDs'
  cure: 'Cordon the node and delete the pod, so that it starts on another node, where images are mapped. Then drain and reboot this node; uncordon it when it maps images again. If all nodes refuse, their kernel logs name the reason.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {claim_ns} delete pod <pod>', if: 'so that the pod starts on another node'}
  - {destroys: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'then, before the reboot (what pods keep in emptyDir is lost)'}
  - {changes: 'kubectl uncordon {node}', if: 'when it maps images again'}
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'
  source: https://github.com/ceph/ceph-csi/issues/2397
- id: csi-rbd-map-failed-5-input-output-error
  says: 'rbd: map failed: (5) Input/output error'
  means: the kernel of the node cannot talk to this Ceph cluster, usually because it is too old or lacks a feature
  cure: Install kernel 4.17 or later on the node. The kernel log of the node names the missing feature ("feature set mismatch"). Drain the node before you boot another kernel.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'dmesg -T | grep -E ''libceph|rbd'' | tail -20', on: '{node}'}
  seen: 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'
  source: https://github.com/ceph/ceph-csi/issues/2397
- id: csi-rbd-unmap-failed-16-device-resource-busy
  says: 'rbd: unmap failed: (16) Device or resource busy'
  means: 'something on the node still holds the device: a leftover mount, another container with host mounts, or LVM'
  cure: 'Restart the container that holds the mount, often a monitoring agent that mounts / without HostToContainer; "grep rbd /proc/*/mountinfo" on the node shows it. If LVM grabbed the device, exclude /dev/rbd* in lvm.conf. A drain and reboot of the node also frees it. Look only at the device of this volume: the search lists all others too.'
  run:
  - {reads: 'grep /dev/rbd /proc/*/mountinfo', on: '{node}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod whose container keeps the mount of this very device'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'if nothing else frees it, before the reboot'}
  seen: 'rbd: sysfs write failed rbd: unmap failed: (16) Device or resource busy'
  source: https://github.com/rook/rook/issues/7787
- id: csi-unknown-mounter-type-specify
  says: 'unknown mounter type: "{type}", please specify mounter type'
  lasts: true
  means: mapOptions or unmapOptions of the StorageClass has a colon in an option, and ceph-csi reads {type} before it as the driver type
  cure: 'Recreate the StorageClass with krbd: in front of all options (for example krbd:read_from_replica=localize,crush_location=zone:a). Existing volumes keep the old text in volumeAttributes of their PersistentVolume.'
  look: ['StorageClass/{storageclass} parameters.mapOptions', 'StorageClass/{storageclass} parameters.unmapOptions']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the prefix for krbd in front of the options'}
  seen: 'rpc error: code = Internal desc = unknown mounter type: "read_from_replica=localize,crush_location=zone", please specify mounter type'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_attach.go
- id: csi-unsupported-krbd-feature
  says: 'unsupported krbd Feature'
  means: the kernel of the node lacks a feature that the StorageClass requests in imageFeatures
  cure: 'Install a newer kernel (5.4 or later has all features of Rook''s examples), or recreate the StorageClass with imageFeatures: layering, or with tryOtherMounters: "true" to fall back to rbd-nbd. For existing volumes, turn the feature off with "rbd feature disable". Keep the features of a mirrored image, and drain the node before you boot another kernel.'
  look: ['Node status.nodeInfo.kernelVersion', 'PersistentVolume/{pv} spec.csi.volumeAttributes.imageName']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd feature disable {pool}/<rbd image> <features>', if: 'if the kernel stays, for each image that exists, but not journaling of a mirrored image', hazard: irreversible}
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'for new volumes, with only layering in imageFeatures'}
  seen: 'rpc error: code = Internal desc = unsupported krbd Feature'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/nodeserver.go
