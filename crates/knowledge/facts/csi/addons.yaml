messages:
- id: csi-9070-bind-address-already-use
  says: ':9070: bind: address already in use'
  in: [csi-rbdplugin-provisioner, csi-cephfsplugin-provisioner]
  releases: 'rook >=1.15.2, rook <1.16.5'
  lasts: true
  means: 'the controller pods of the RBD and the CephFS driver are on the host network, and both want port 9070 for CSI-Addons'
  cure: 'Keep the two pods on different nodes. Rook 1.16.5 and later can give them different ports: CSIADDONS_RBD_PROVISIONER_PORT and CSIADDONS_CEPHFS_PROVISIONER_PORT.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'Or switch CSI-Addons off if nothing needs it (CSI_ENABLE_CSIADDONS: "false"), which restarts the node plugins.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'if nothing needs CSI-Addons, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.16.9', if: 'on Rook 1.16, without Helm'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSIADDONS_RBD_PROVISIONER_PORT":"9071","CSIADDONS_CEPHFS_PROVISIONER_PORT":"9072"}}''', if: 'from Rook 1.16.5'}
  seen: 'failed to listen on 0.0.0.0:9070: listen tcp 0.0.0.0:9070: bind: address already in use'
  source: https://github.com/rook/rook/commit/f9e6b1d76
- id: csi-block-mode-space-reclaim-not-supported
  says: 'block-mode space reclaim is not supported'
  lasts: true
  means: the volume is a raw block device in use, and only the application that uses it knows which space is free
  cure: Free the space from inside, for example with fstrim in the virtual machine. Or run the ReclaimSpaceJob while no pod uses the PVC.
  run:
  - {changes: 'fstrim -av', on: 'the client', if: 'inside the virtual machine'}
  seen: 'rpc error: code = Unimplemented desc = block-mode space reclaim is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/reclaimspace.go'
- id: csi-cannot-resource-csiaddonsnodes-api-group-csiaddons
  says: 'cannot {verb} resource "csiaddonsnodes" in API group "csiaddons.openshift.io"'
  releases: 'rook <1.16.0'
  lasts: true
  means: the csi-addons sidecar is newer than this Rook version expects, and its ServiceAccount may only create CSIAddonsNode objects, not {verb} them
  cure: Upgrade Rook, one minor version at a time, to 1.16 or later, whose roles allow it. Volumes work meanwhile. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Until then remove the sidecar from ROOK_CSIADDONS_IMAGE in the ConfigMap rook-ceph-operator-config (csi.csiAddons.tag in the chart rook-ceph), so that Rook uses the one it ships with. The node plugins restart.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSIADDONS_IMAGE":null}}''', if: 'until the upgrade, if the nodes reach quay.io and rbd-nbd is not in use (the node plugins restart)'}
  seen: 'csiaddonsnodes.csiaddons.openshift.io "worker-1-rook-ceph-daemonset-csi-rbdplugin" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-rbd-plugin-sa" cannot get resource "csiaddonsnodes" in API group "csiaddons.openshift.io" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/commit/501e0ea0a
- id: csi-does-not-support-networkfence
  says: 'does not support NetworkFence'
  means: the leader CSI-Addons container does not offer fencing
  cure: 'First check that no waiting NetworkFence names a node that is in use: it takes effect as soon as this works. If no volume is mounted with ceph-fuse or rbd-nbd, turn on CSI-Addons for the RBD Driver (deployCsiAddons: true), in the version that matches your ceph-csi.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  seen: 'leading CSIAddonsNode "node-1" for driver "rook-ceph.rbd.csi.ceph.com" does not support NetworkFence'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/networkfence_controller.go
- id: csi-driver-does-not-leader
  says:
  - 'for driver "{driver}" does not have a leader'
  - 'no connections for driver:'
  - 'no leader for the ControllerService of driver'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  releases: 'rook <1.20'
  lasts: true
  means: CSI_ENABLE_CSIADDONS is off, so the CSI pods run without the csi-addons container
  cure: If no volume is mounted with ceph-fuse or rbd-nbd, set CSI_ENABLE_CSIADDONS to "true" in ConfigMap rook-ceph-operator-config. The CSI pods then restart with that container.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  seen:
  - 'lease "rook-ceph-rbd-csi-ceph-com-csi-addons" for driver "rook-ceph.rbd.csi.ceph.com" does not have a leader'
  - '"error": "no connections for driver: rook-ceph.rbd.csi.ceph.com"'
  - 'no leader for the ControllerService of driver "rook-ceph.rbd.csi.ceph.com"'
  source:
  - 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/connection/connection_pool.go'
  - 'https://github.com/csi-addons/kubernetes-csi-addons/issues/380'
  - 'https://github.com/csi-addons/kubernetes-csi-addons/blob/d4d7fea4e749a31ebf58c8c59494f19db43ef20a/internal/controller/replication.storage/utils.go'
- id: csi-driver-does-not-support-reclaimspace-offline
  says: 'driver "{driver}" does not support ReclaimSpace_OFFLINE'
  lasts: true
  means: no pod has the volume mounted, and the controller of {driver} cannot reclaim space on such volumes
  cure: 'Run the ReclaimSpaceJob again while a pod uses the PVC. CephFS volumes need none: remove the annotation reclaimspace.csiaddons.openshift.io/schedule from their PVCs, namespaces or StorageClass.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-', if: 'for CephFS, if the PVC has the annotation'}
  - {changes: 'kubectl annotate namespace {claim_ns} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if its namespace has it, and no RBD PVC there needs it'}
  - {changes: 'kubectl annotate storageclass {storageclass} reclaimspace.csiaddons.openshift.io/schedule-', if: 'if its StorageClass has it'}
  seen: 'leading controller for driver "rook-ceph.cephfs.csi.ceph.com" does not support ReclaimSpace_OFFLINE'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/reclaimspacejob_controller.go'
- id: csi-driver-incorrectly-identifies-itself
  says: 'CSI driver "{driver}" incorrectly identifies itself as "{other}"'
  lasts: true
  means: the csi-addons container is told to watch driver {driver}, and the socket next to it belongs to {other}
  cure: Compare the driver names of both containers of the pod. If no volume is mounted with ceph-fuse or rbd-nbd, give them the same one.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: 'Or delete the DaemonSet, if an operator created it: it is recreated, and all its pods restart at once.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete daemonset <name>', if: 'if an operator created it, unless ceph-fuse or rbd-nbd is in use (all its pods restart)', hazard: stop-io}
  seen: 'CSI driver "rbd.csi.ceph.com" incorrectly identifies itself as "rook-ceph.rbd.csi.ceph.com"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/sidecar/internal/volume-condition/volume/driver.go
- id: csi-establish-connection-sidecar-tls-first-record
  says: 'Failed to establish connection with sidecar {...}tls: first record does not look like a TLS handshake'
  lasts: true
  means: the CSI-Addons controller uses TLS since version 0.12, and the csi-addons container of the CSI pods is older or runs without it
  cure: Use the same version for both. If no volume is mounted with ceph-fuse or rbd-nbd, set the csi-addons image of Rook (ROOK_CSIADDONS_IMAGE, since Rook 1.20 the image set) to that of the controller. Or start the controller with --enable-auth=false.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  look:
  - 'ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE'
  - 'ConfigMap/rook-csi-operator-image-set-configmap data.addons'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSIADDONS_IMAGE":"quay.io/csiaddons/k8s-sidecar:<release>"}}''', if: 'up to Rook 1.19, with the version of the controller, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-csi-operator-image-set-configmap --type merge -p ''{"data":{"addons":"quay.io/csiaddons/k8s-sidecar:<release>"}}''', if: 'from Rook 1.20, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  seen: 'ERROR Failed to establish connection with sidecar {"error": "rpc error: code = Unavailable desc = connection error: desc = transport: authentication handshake failed: tls: first record does not look like a TLS handshake"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/750
- id: csi-establish-connection-sidecar-too-many-colons-address
  says: 'Failed to establish connection with sidecar{...}too many colons in address'
  releases: 'csi-addons <0.12.0'
  lasts: true
  means: the pods of this cluster have IPv6 addresses, which the CSI-Addons controller before 0.12 formats incorrectly
  cure: Upgrade the CSI-Addons controller to 0.12 or later. Volumes are created and mounted regardless; only reclaiming space, mirroring and fencing wait for it.
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'Failed to establish connection with sidecar: connection error: desc = "transport: Error while dialing: dial tcp: address fd00:10:244:1::5:9070: too many colons in address"'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/57593e1e
- id: csi-failed-blocklist-ip-blocklisting-cidr
  says: 'failed to blocklist IP "{ip}": "blocklisting cidr:'
  releases: 'ceph-csi >=3.7.1, ceph-csi <3.8.0'
  lasts: true
  means: Ceph has blocklisted {ip}, but this ceph-csi version treats its success message as an error, so the NetworkFence shows Failed
  cure: If the Ceph blocklist has {ip}, the node is locked out, and its volumes may be used elsewhere. Upgrade ceph-csi to 3.8 or later (Rook 1.11), so that the NetworkFence shows it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  seen: 'failed to blocklist IP "10.1.114.75/32": "blocklisting cidr:10.1.114.75:0/32 until 2027-11-10T12:00:00.000000+0000 (157784760 sec)\n"'
  source: https://github.com/ceph/ceph-csi/commit/eb21d75ef
- id: csi-failed-convert-kubernetes-minor-version-int
  says: 'failed to convert Kubernetes minor version "{minor}" to int'
  releases: 'csi-addons >=0.4.0, csi-addons <0.9.0'
  lasts: true
  means: the version number of this Kubernetes cluster contains non-digits ({minor}), as with many cloud providers, and CSI-Addons before 0.9 cannot parse it, so no space is reclaimed
  cure: 'Use the csi-addons containers of version 0.9 or later (Rook 1.15 has them). Volumes still work. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSIADDONS_IMAGE']
  seen: 'failed to convert Kubernetes minor version "27+" to int: strconv.Atoi: parsing "27+": invalid syntax'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/7cd6bd1d
- id: csi-failed-establish-connection-sidecar
  says: 'Failed to establish connection with sidecar'
  weak: true
  means: the CSI-Addons controller cannot reach the csi-addons container of a CSI pod
  cure: 'Check whether that CSI pod runs. If it does, let the controller reach ports 9070, 9071 and 9080 of the CSI pods: a NetworkPolicy or firewall blocks them, or the pod was replaced and the old CSIAddonsNode remains; delete that one.'
  run:
  - {changes: 'kubectl -n {operator_ns} delete csiaddonsnode <name>', if: 'if its pod was replaced'}
  seen: 'Failed to establish connection with sidecar: context deadline exceeded'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/csiaddonsnode_controller.go
- id: csi-failed-find-namespace-where-driver-pods-dots-their
  says: 'failed to find the namespace where driver "{driver}" is running'
  if: ['Driver/{driver} spec']
  releases: 'csi-addons <0.11.0'
  lasts: true
  means: the pods of {driver} have dots in their names, as the CSI operator names them, and this CSI-Addons version then cannot find them
  cure: 'Upgrade the CSI-Addons controller and the csi-addons containers to 0.11 or later (Rook 1.16 has such containers). A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'failed to find the namespace where driver "rook-ceph.rbd.csi.ceph.com" is running'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/4371d896
- id: csi-failed-find-namespace-where-driver-running
  says: 'failed to find the namespace where driver "{driver}" is running'
  lasts: true
  means: the CSI-Addons controller has no connection to any csi-addons container of {driver}
  cure: 'Check whether the driver has such containers (deployCsiAddons: true in the Driver; Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true") and what status.message of their CSIAddonsNodes says. If all are Connected, restart the CSI-Addons controller.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Switching the containers on restarts the node plugins. Where such volumes are mounted, do it while their pods are stopped.
  look: ['Driver/{driver} spec.deployCsiAddons']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'if the driver has no such containers, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'the same from Rook 1.20', hazard: stop-io}
  - {disrupts: 'kubectl -n csi-addons-system rollout restart deployment csi-addons-controller-manager', if: 'if all CSIAddonsNodes are Connected'}
  seen: 'failed to find the namespace where driver "rook-ceph.rbd.csi.ceph.com" is running'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/connection/connection_pool.go
- id: csi-failed-resolve-endpoint-pod-get
  says: 'Failed to resolve endpoint "pod://{endpoint}": failed to get pod'
  releases: 'csi-addons <0.6.0'
  lasts: true
  means: the pod of a CSIAddonsNode is gone, and the CSI-Addons controller before 0.6 then cannot delete that object and retries forever
  cure: Upgrade the CSI-Addons controller to 0.6 or later. Until then remove the finalizer from the CSIAddonsNodes whose pod no longer exists.
  run:
  - {changes: 'kubectl -n {operator_ns} patch csiaddonsnode <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'until the upgrade, for a CSIAddonsNode that is being deleted and whose pod is gone'}
  seen: 'Failed to resolve endpoint "pod://csi-rbdplugin-x2x4z.rook-ceph:9070": failed to get pod rook-ceph/csi-rbdplugin-x2x4z: Pod "csi-rbdplugin-x2x4z" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/08d7a490
- id: csi-flag-provided-but-not-defined-enable-fencing
  says: 'flag provided but not defined: -enable-fencing'
  releases: 'ceph-csi <3.15.0'
  lasts: true
  means: 'the ceph-csi image is older than the CSI operator that starts it: this flag came with ceph-csi 3.15'
  cure: If no volume is mounted with ceph-fuse or rbd-nbd, remove your own ceph-csi image from the image set that spec.imageSet of the Driver or the OperatorConfig names, so that the operator uses the one for its version; or put ceph-csi 3.15 or later there.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  look: ['ConfigMap/rook-csi-operator-image-set-configmap data.plugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'up to Rook 1.19, which writes the image set, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {changes: 'kubectl -n {operator_ns} patch configmap <name> --type merge -p ''{"data":{"plugin":null}}''', if: 'otherwise, for the ConfigMap in imageSet, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  seen: 'flag provided but not defined: -enable-fencing'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.1/internal/utils/csi.go
- id: csi-lease-driver-does-not-leader
  says:
  - 'lease "{lease}" for driver "{driver}" does not have a leader'
  - 'no leader for the ControllerService of driver "{driver}"'
  means: no CSI-Addons container in the controller pods of {driver} is the leader
  cure: 'If no volume is mounted with ceph-fuse or rbd-nbd, set deployCsiAddons: true in the Driver resource (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true"), so that the controller pods of {driver} run the csi-addons container.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  seen:
  - 'lease "rook-ceph-rbd-csi-ceph-com-csi-addons" for driver "rook-ceph.rbd.csi.ceph.com" does not have a leader'
  - 'no leader for the ControllerService of driver "rook-ceph.rbd.csi.ceph.com"'
  source:
  - https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/connection/connection_pool.go
  - 'https://github.com/csi-addons/kubernetes-csi-addons/blob/d4d7fea4e749a31ebf58c8c59494f19db43ef20a/internal/controller/replication.storage/utils.go'
- id: csi-make-node-request-operation-given-volume-id
  says: 'Failed to make node request: an operation with the given Volume ID'
  releases: 'csi-addons <=0.14.0'
  lasts: true
  means: the driver is still working on the first attempt of this job, which takes a long time for a large volume, and CSI-Addons up to 0.14 uses up all its retries within a second
  cure: 'Nothing is broken: the first attempt continues and frees the space, though the job shows Failed. For the next run raise timeout in the job (spec.jobTemplate.spec.timeout of a ReclaimSpaceCronJob), so that the first attempt can finish.'
  run:
  - {changes: 'kubectl -n {object_ns} patch reclaimspacecronjobs.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"jobTemplate":{"spec":{"timeout":<seconds>}}}}''', if: 'for the next runs'}
  seen: 'Failed to make node request: an operation with the given Volume ID 0001-0009-rook-ceph-0000000000000002-1111 already exists'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/8a477ad4
- id: csi-maximum-retry-limit-reached
  says: 'Maximum retry limit reached'
  weak: true
  means: a CSI-Addons job, which reclaims space or rotates a key, failed as often as spec.backOffLimit allows
  cure: 'Read the Failed condition in the status of the job: it has the error of the last attempt. Fix that and delete the job; a CronJob creates the next one automatically. The volume still works.'
  look: ['Object status.conditions.*.message']
  run:
  - {changes: 'kubectl -n {object_ns} delete <kind> <name>', if: 'when the cause is repaired, for a reclaimspacejob or an encryptionkeyrotationjob'}
  seen: 'Maximum retry limit reached'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/reclaimspacejob_controller.go
- id: csi-missing-authorization-token
  says: 'missing authorization token'
  means: 'the csi-addons container expects a token from its controller, which sends none: only one of them runs with --enable-auth'
  cure: 'Run the csi-addons controller and the csi-addons containers of the drivers at matching versions, with the same value of --enable-auth; both have it on by default. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  seen: 'rpc error: code = Unauthenticated desc = missing authorization token'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/kubernetes/token/grpc.go
- id: csi-multi-node-space-reclaim-not-supported
  says: 'multi-node space reclaim is not supported'
  lasts: true
  means: the volume may be mounted on several nodes at once, and the driver cannot reclaim space on such volumes
  cure: Free the space from inside with fstrim, in the pod or the virtual machine. Remove the annotation reclaimspace.csiaddons.openshift.io/schedule from such PVCs, so that no more jobs fail.
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} reclaimspace.csiaddons.openshift.io/schedule-'}
  - {changes: 'fstrim -v <mount point>', on: 'the client', if: 'inside the pod or the virtual machine'}
  seen: 'rpc error: code = Unimplemented desc = multi-node space reclaim is not supported'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/csi-addons/rbd/reclaimspace.go'
- id: csi-no-connections-driver
  says: 'no connections for driver: {driver}'
  lasts: true
  means: 'the CSI-Addons controller has no connection to a csi-addons container of {driver}'
  cure: 'First check that no waiting NetworkFence names a node that is in use: it takes effect as soon as this works. If no volume is mounted with ceph-fuse or rbd-nbd, set deployCsiAddons: true in the Driver resource (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "true"). If the containers run, the CSIAddonsNodes must say Connected; if not, let the controller reach port 9070 of the CSI pods.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {driver} --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'from Rook 1.20, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  seen: '"error": "no connections for driver: rook-ceph.rbd.csi.ceph.com"'
  source: 'https://github.com/csi-addons/kubernetes-csi-addons/issues/380'
- id: csi-no-leader-found-driver
  says: 'no leader found for driver "{driver}"'
  lasts: true
  means: 'no csi-addons container in the controller pods of this driver has become leader: they are not running, or run a different version than the CSI-Addons controller'
  cure: 'Check whether the controller pods of the driver have a csi-addons container and what it logs. Then give the CSI-Addons controller and these containers the same version. A change to the node plugins restarts them: stop pods with ceph-fuse or rbd-nbd mounts first.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  seen: 'no leader found for driver "rook-ceph.rbd.csi.ceph.com": leases.coordination.k8s.io "rook-ceph-rbd-csi-ceph-com-csi-addons" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/issues/547
- id: csi-no-matches-csiaddons-openshift
  says: no matches for csiaddons.openshift.io/
  means: the CSI drivers run with the csi-addons container, but the CRDs of CSI-Addons are not installed
  cure: 'If no volume is mounted with ceph-fuse or rbd-nbd, set deployCsiAddons: false in the Driver resources (Rook 1.19 and earlier: CSI_ENABLE_CSIADDONS: "false" in ConfigMap rook-ceph-operator-config). If you want fencing or mirroring, install the CRDs and the controller of kubernetes-csi-addons instead. Volumes work meanwhile.'
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"deployCsiAddons":false}}''', if: 'from Rook 1.20, for each Driver, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"deployCsiAddons":false}}}''', if: 'and if the OperatorConfig switches it on', hazard: stop-io}
  seen: 'failed to create/update csiaddonsnode object: unable to retrieve the complete list of server APIs: csiaddons.openshift.io/v1alpha1: no matches for csiaddons.openshift.io/v1alpha1, Resource='
  source: https://github.com/rook/rook/issues/17662
- id: csi-no-matches-csiaddons-openshift-v1alpha1
  says: 'no matches for csiaddons.openshift.io/v1alpha1'
  if: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = true']
  releases: 'rook <1.20'
  lasts: true
  means: the CSI drivers run with the csi-addons container, but the CRDs of CSI-Addons are not installed
  cure: If no volume is mounted with ceph-fuse or rbd-nbd, set CSI_ENABLE_CSIADDONS to "false" in ConfigMap rook-ceph-operator-config; it can be switched on again when these CRDs are installed. Volumes work meanwhile.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Where such volumes are mounted, make the change while their pods are stopped.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"false"}}''', if: 'unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  fix: ['ConfigMap/rook-ceph-operator-config data.CSI_ENABLE_CSIADDONS = false']
  seen: 'failed to create/update csiaddonsnode object: unable to retrieve the complete list of server APIs: csiaddons.openshift.io/v1alpha1: no matches for csiaddons.openshift.io/v1alpha1, Resource='
  source: 'https://github.com/rook/rook/issues/17662'
- id: csi-odd-number-arguments-passed-key-value-pairs
  says: 'odd number of arguments passed as key-value pairs for logging'
  in: ['csi-addons', 'manager']
  releases: 'csi-addons <0.13.0'
  lasts: true
  means: the CSI-Addons controller finds no leader csi-addons container for a ReclaimSpaceJob, and before 0.13 it crashes when it tries to log that
  cure: 'Upgrade the CSI-Addons controller to 0.13 or later. Then see why the driver has no leader: its controller pods must run with the csi-addons container.'
  look: ['Deployment/csi-addons-system/csi-addons-controller-manager spec.template.spec.containers.*.image']
  seen: 'DPANIC odd number of arguments passed as key-value pairs for logging {"controller": "reclaimspacejob", "ignored key": "no leader found for driver"}'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/92ba6050
- id: csi-ode-client-not-found-nodeid
  says: 'ode Client not found for "{node_name}" nodeID'
  lasts: true
  means: 'the CSI-Addons controller has no connection to the csi-addons container on node {node_name}'
  cure: Check whether controller and containers have the same CSI-Addons version, and whether each node plugin pod has a CSIAddonsNode.
  risky:
    interrupts: ceph-fuse and rbd-nbd mounts hang when the node plugin of their node restarts, so stop the pods that use them first
    advice: Give them the same version. If one CSIAddonsNode is missing, restart that pod; if none exist, switch csi-addons on for the driver.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <pod with csi-addons on that node>', if: 'if only this node has no CSIAddonsNode, unless ceph-fuse or rbd-nbd is in use there', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_CSIADDONS":"true"}}''', if: 'if none has one, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"deployCsiAddons":true}}''', if: 'if none has one, from Rook 1.20, unless ceph-fuse or rbd-nbd is in use (the node plugins restart)', hazard: stop-io}
  seen: 'Failed to make node request: node Client not found for "worker-1" nodeID'
  source: https://github.com/rook/rook/issues/14094
- id: csi-panic-runtime-error-index-out-range-1
  says: 'panic: runtime error: index out of range [-1]'
  in: ['csi-addons', 'manager']
  releases: 'csi-addons >=0.12.0, csi-addons <0.14.0'
  lasts: true
  means: a CSIAddonsNode is to be deleted whose pod no longer exists, and this version of the CSI-Addons controller crashes on that
  cure: Upgrade the CSI-Addons controller to 0.14 or later. Until then find the CSIAddonsNode that has a deletionTimestamp, make sure that its pod is gone, and remove its finalizer.
  run:
  - {changes: 'kubectl -n {operator_ns} patch csiaddonsnode <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'until the upgrade, for a CSIAddonsNode that is being deleted and whose pod is gone'}
  seen: 'panic: runtime error: index out of range [-1] [recovered]'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/621cfdc3
- id: csi-pv-not-csi-pvc
  says: '"{volume}" PV is not a CSI PVC'
  means: the job is for volume {volume}, which no CSI driver created, so there is no driver that could do the work
  cure: Delete the job, and name only PVCs whose volume comes from a CSI driver.
  seen: '"local-pv-1" PV is not a CSI PVC'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/encryptionkeyrotationjob_controller.go
- id: csi-rbd-map-108-cannot-send-after-transport
  says: 'rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  means: Ceph has blocked the address of this node (blocklist), after a fence or a broken lock
  cure: Check why the node was fenced, and that it is healthy. Drain and reboot it, unless it was rebooted since the fence.
  risky:
    loses: a node that still has its old mounts corrupts volumes that are used elsewhere by now, so reboot it first
    advice: Then remove the out-of-service taint or delete its NetworkFence, and remove its address with "ceph osd blocklist rm".
  look: ['Node spec.taints.*.key']
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl taint nodes {node} node.kubernetes.io/out-of-service-', if: 'if the node is healthy and was rebooted since the fence', hazard: unfence}
  - {changes: 'kubectl delete networkfences.csiaddons.openshift.io <name>', if: 'then, if it has a NetworkFence', hazard: unfence}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist rm <address>', if: 'then, if its address is still listed'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist range rm <cidr>', if: 'or if it is listed as a range', hazard: unfence}
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/red-hat-storage/ocs-ci/issues/13690
- id: csi-rbd-support-module-not-ready
  says: 'rbd_support module is not ready'
  means: the module rbd_support of the mgr does not work, usually because Ceph blocks the address of the mgr since a NetworkFence
  cure: Fail over to another mgr with "ceph mgr fail". If it comes back, check whether the address of its node is still blocked.
  risky:
    loses: a node that still has its old mounts corrupts volumes that are used elsewhere by now, so reboot it first
    advice: Unblock it only when the fenced node is back and was rebooted.
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph mgr fail'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'if its node is still blocked, and is back and was rebooted', hazard: unfence}
  seen: 'rpc error: code = Unknown desc = rados: ret=-11, Resource temporarily unavailable: "rbd_support module is not ready, try again"'
  source: https://github.com/ceph/ceph-csi/issues/6142
- id: csi-ret-108-cannot-send-after-transport-endpoint
  says: 'ret=-108, Cannot send after transport endpoint shutdown'
  restart_cures: true
  means: Ceph has blocked the address of this CSI pod (blocklist), usually after a NetworkFence for its node
  cure: 'Check whether its address is on the blocklist. Once it is not, restart the controller pods of the driver: they keep the broken connection.'
  risky:
    loses: a node that still has its old mounts corrupts volumes that are used elsewhere by now, so reboot it first
    advice: Remove a fence only when the node is healthy and was rebooted since.
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd blocklist ls'}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'if the node is healthy and was rebooted since the fence', hazard: unfence}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'after that'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-108, Cannot send after transport endpoint shutdown'
  source: 'https://github.com/ceph/ceph-csi/issues/6142'
- id: csi-secret-webhook-server-cert-not-found
  says: 'secret "webhook-server-cert" not found'
  in: ['csi-addons']
  lasts: true
  means: the CSI-Addons controller was installed with its webhooks, whose certificate cert-manager must issue, and that has not been done
  cure: Install cert-manager if the cluster has none, and apply install-all-in-one.yaml of the installed CSI-Addons release again. Or use crds.yaml, rbac.yaml and setup-controller.yaml of that release instead, which need no certificate.
  seen: 'MountVolume.SetUp failed for volume "cert" : secret "webhook-server-cert" not found'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.7.0/deploy/controller/install-all-in-one.yaml
- id: csi-spec-parameters-invalid-value-cannot-changed
  says: 'spec.parameters: Invalid value: {...}parameters cannot be changed'
  if: ['Object spec.fenceState']
  releases: 'csi-addons =0.6.0'
  lasts: true
  means: the webhook of CSI-Addons 0.6.0 rejects every change to a NetworkFence that leaves its parameters alone, so the node cannot be let in again
  cure: Upgrade the CSI-Addons controller to 0.7 or later. Until then start it with --enable-admission-webhooks=false and delete its ValidatingWebhookConfiguration.
  risky:
    loses: a node that still has its old mounts corrupts volumes that are used elsewhere by now, so reboot it first
    advice: Then set fenceState to Unfenced.
  run:
  - {disrupts: 'kubectl -n csi-addons-system edit deployment csi-addons-controller-manager', if: 'until the upgrade, to add --enable-admission-webhooks=false', hazard: loosen-security}
  - {changes: 'kubectl delete validatingwebhookconfiguration <name>', if: 'then, for that of CSI-Addons', hazard: loosen-security}
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io {object} --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'then, if the node is healthy and was rebooted since the fence', hazard: unfence}
  seen: 'NetworkFence.csiaddons.openshift.io "worker-1" is invalid: spec.parameters: Invalid value: map[string]string{"clusterID":"rook-ceph"}: parameters cannot be changed'
  source: https://github.com/csi-addons/kubernetes-csi-addons/commit/5da0cb80
- id: csi-time-limit-reached
  says: 'Time limit reached'
  if: ['Object spec.retryDeadlineSeconds']
  weak: true
  means: a CSI-Addons job, which reclaims space or rotates a key, did not finish within spec.retryDeadlineSeconds
  cure: 'Read the Failed condition in the status of the job: it has the error of the last attempt. For very large volumes raise retryDeadlineSeconds (at most 1800) and timeout in the job or its CronJob. The volume still works.'
  look: ['Object status.conditions.*.message', 'Object spec.retryDeadlineSeconds']
  run:
  - {changes: 'kubectl -n {object_ns} patch reclaimspacecronjobs.csiaddons.openshift.io <name> --type merge -p ''{"spec":{"jobTemplate":{"spec":{"retryDeadlineSeconds":1800,"timeout":1800}}}}''', if: 'for a very large volume, if a ReclaimSpaceCronJob creates the job'}
  seen: 'Time limit reached'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/reclaimspacejob_controller.go
- id: csi-unable-find-nodeid-pv
  says: 'unable to find nodeID for pv'
  means: the job needs a volume that is mounted, and no node has it now
  cure: 'Start the pod that uses the PVC and run the job again. With attachRequired: false there are no VolumeAttachments, and such jobs cannot work.'
  seen: 'unable to find nodeID for pv: pvc-1'
  source: https://github.com/csi-addons/kubernetes-csi-addons/blob/v0.14.0/internal/controller/csiaddons/encryptionkeyrotationjob_controller.go
