messages:
- id: csi-because-provisioning-previously-failed-infeasible
  says: 'because provisioning previously failed with infeasible error'
  weak: true
  means: the driver rejected the PVC as infeasible, and csi-provisioner now waits a few minutes before each retry
  cure: The event "Volume provisioning failed with infeasible error" of the PVC gives the real reason. Fix that; the PVC is then retried automatically, and immediately if you delete it and recreate it. Delete only a PVC that is Pending and was never bound.
  seen: 'skipping volume provisioning for pvc 1d4bfc07, because provisioning previously failed with infeasible error'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/vendor/sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller/controller.go
- id: csi-cannot-bind-requested-volume-marked-deletion
  says: 'Cannot bind to requested volume "{volume}": the volume is marked for deletion'
  lasts: true
  means: PersistentVolume {volume}, which the PVC names, is being deleted
  cure: If its data is needed, set its reclaim policy to Retain immediately and save it as YAML. When it is gone, recreate it from that, without uid and resourceVersion; the PVC then binds to it.
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is needed, at once'}
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml', if: 'after that, so that the copy has Retain too'}
  seen: 'Cannot bind to requested volume "pvc-1": the volume is marked for deletion "pvc-1"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: csi-claim-selector-not-supported
  says: 'claim Selector is not supported'
  means: the PVC has spec.selector, which provisioners cannot fulfil
  cure: Delete the PVC and create it without selector; name an existing volume with volumeName instead. Delete only a PVC that is Pending and was never bound.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.selector']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": claim Selector is not supported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-controller-modify-volume-capability-not-reported
  says: 'controller MODIFY_VOLUME capability is not reported'
  lasts: true
  means: the PVC names a VolumeAttributesClass, and this CSI driver cannot change attributes of volumes
  cure: Recreate the PVC without volumeAttributesClassName. If a policy adds it, remove the class from the policy. Delete only a PVC that is Pending and was never bound.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'CSI driver does not support VolumeAttributesClass: controller MODIFY_VOLUME capability is not reported'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-created-volume-capacity-less-than-requested
  says: 'created volume capacity {got} less than requested capacity {wanted}'
  weak: true
  means: the driver found a volume of this name that is smaller ({got} bytes) than the PVC now requests, usually from a PVC that was deleted and recreated
  cure: Delete the pending PVC, if it has no data, and recreate it under another name; or request the old size and expand the volume afterwards.
  seen: 'failed to provision volume with StorageClass "block": created volume capacity 1073741824 less than requested capacity 5368709120'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-does-not-match-driver-name
  says: 'which does not match driver name {driver}'
  lasts: true
  means: the PVC names a VolumeAttributesClass that belongs to a driver other than {driver}
  cure: Recreate the Pending PVC with a VolumeAttributesClass whose driverName is {driver}, or without volumeAttributesClassName.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'VAC gold referenced in PVC is for driver ebs.csi.aws.com which does not match driver name rook-ceph.rbd.csi.ceph.com'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-error-getting-volume-pvc-persistentvolume
  says: 'error getting volume {volume} for PVC {claim}: persistentvolume'
  overrides: [csi-persistentvolume-not-found]
  lasts: true
  means: the PVC clones {claim}, whose volume {volume} is gone from Kubernetes
  cure: 'Fix the source PVC first: it shows Lost, but its image is often still in Ceph. Otherwise clone another PVC or restore a snapshot.'
  seen: 'error getting volume pvc-1 for PVC shop/data: persistentvolume "pvc-1" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-error-getting-volume-source-pvc
  says: 'error getting volume source from {volume} for PVC {claim}'
  lasts: true
  means: the PVC clones {claim}, whose volume {volume} is not served by a CSI driver
  cure: Such a volume cannot be cloned. Create an empty PVC and copy the files with a pod that mounts both.
  seen: 'error getting volume source from local-1 for PVC shop/data'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-failed-get-target-node-nodes-not-found
  says: 'failed to get target node: nodes "{node_name}" not found'
  lasts: true
  means: the PVC was due to get its volume for node {node_name}, which has been deleted since, and csi-provisioner before 6.1 retries that forever
  cure: Remove the annotation volume.kubernetes.io/selected-node from the PVC; the scheduler then chooses another node. Rook 1.19.3 and later ship a csi-provisioner that does so automatically.
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} volume.kubernetes.io/selected-node-'}
  seen: 'error syncing claim "2d1dae67": failed to get target node: nodes "node-c" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/CHANGELOG/CHANGELOG-6.1.md
- id: csi-failed-provision-volume-cannot-update-resource
  says: 'failed to provision volume{...}cannot update resource "persistentvolumeclaims"'
  means: the provisioner is not allowed to mark the PVC that is being cloned as in use
  cure: 'Allow update on persistentvolumeclaims in the ClusterRole of the provisioner: apply common.yaml of the newest patch release of Rook, or upgrade its chart. The clone is retried automatically.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm, for the newest patch release of {rook}'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'or to add the permission by hand', hazard: loosen-security}
  seen: 'failed to provision volume with StorageClass "rook-cephfs": persistentvolumeclaims "data" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot update resource "persistentvolumeclaims" in API group "" in the namespace "default"'
  source: 'https://github.com/rook/rook/pull/11468'
- id: csi-field-can-not-less
  says: 'field can not be less than'
  means: a PVC was given less space than before, which Kubernetes does not allow
  cure: Set the old size again. To shrink, create a smaller PVC and copy the files.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'spec.resources.requests.storage: Forbidden: field can not be less than previous value'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-immutable-after-creation-except-resources-requests
  says: 'is immutable after creation except resources.requests'
  lasts: true
  means: more than the size of a bound PVC was changed, and Kubernetes allows nothing else
  cure: 'Put the previous values back into the manifest, the chart values or the GitOps source. For another StorageClass, access mode or volume mode create a new PVC and copy the data. Do not delete the old PVC before that: its data is deleted with it, unless the reclaim policy is Retain.'
  seen: 'PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-internal-state-inconsistent-omap
  says: 'internal state inconsistent, omap'
  means: the record of the volume in Ceph belongs to a different request
  cure: 'Compare the names in the message. Usually a volume of an old cluster with the same PVC name is in the way: create the PVC under a new name. Do not delete records by hand while a volume may use them.'
  seen: 'internal state inconsistent, omap names mismatch, request name (pvc-1) volume UUID (1) volume omap name (pvc-2)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/journal/voljournal.go
- id: csi-must-status-bound
  says:
  - 'must have a status of Bound'
  - 'claim in dataSource not bound or invalid'
  means: the PVC to clone from is not bound yet
  cure: 'Fix the source PVC first: it is itself not bound. The clone is then created automatically.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.dataSource']
  seen:
  - 'the PVC DataSource data-0 must have a status of Bound.  Got Pending'
  - 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: claim in dataSource not bound or invalid'
  source:
  - https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
  - 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-oomkilled-in-csi
  says: 'OOMKilled'
  in: [csi-, rook-ceph., ceph-csi]
  means: the memory limit of this CSI container is too small for the number of volumes
  cure: 'Raise the limit: resources of controllerPlugin or nodePlugin in the Driver, container plugin; in Rook 1.19 and earlier CSI_CEPHFS_PROVISIONER_RESOURCE, CSI_RBD_PROVISIONER_RESOURCE and the keys ending in PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config. The pods restart automatically. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_RBD_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_RBD_PROVISIONER_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PLUGIN_RESOURCE', 'ConfigMap/rook-ceph-operator-config data.CSI_CEPHFS_PROVISIONER_RESOURCE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"controllerPlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a controller pod'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"nodePlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a node plugin', hazard: stop-io}
  seen: 'csi-cephfsplugin terminated: OOMKilled (exit code 137)'
  source: https://github.com/rook/rook/issues/16962
- id: csi-operation-given-volume-id
  says: 'desc = an operation with the given Volume ID'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, and an earlier request for this volume waits for them'
  cure: Bring back the OSDs that hold the inactive placement groups. The volume is served afterwards; if it is not, restart the provisioner pods, which drops the old request.
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when the placement groups are active'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-operation-given-volume-id-already-exists
  says: 'an operation with the given Volume ID {id} already exists'
  weak: true
  means: an earlier request for the same volume still hangs in the driver, usually because Ceph does not answer
  cure: 'Fix what blocks the first request: check Ceph health and the path from the CSI pod to monitors and OSDs. Then restart the provisioner pods (if a PVC waits) or the node plugin on the node of the pod (if a mount waits); that drops the hanging request. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when Ceph answers again, if a PVC waits'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-operation-given-volume-id-osd-full-ceph
  says: 'an operation with the given Volume ID'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: an OSD is full, so Ceph accepts no more writes, and every request of the CSI driver that writes hangs
  cure: Free up space first, by adding OSDs or deleting data that nobody needs. The request is retried automatically; if it persists, restart the provisioner pods, which drops the old one.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when there is room'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md'
- id: csi-pool-id-not-found-ceph-cluster
  says: 'pool ID({id}) not found in Ceph cluster'
  means: the volume is in a pool with ID {id}, which no longer exists
  cure: 'Find out who deleted the pool: a pool recreated under the same name has a different ID and none of the old images. If the cluster was restored or mirrored, map the old ID to the new one with a ClientProfileMapping. Otherwise restore the data from a backup into a new volume.'
  seen: 'pool not found: pool ID(4) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- id: csi-provision-volume-connecting-rados-ret-rook-1-18
  says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true']
  releases: 'rook >=1.18.0, rook <1.18.2'
  lasts: true
  means: Rook 1.18.0 and 1.18.1 do not put the CSI controller pods on the host network, though ROOK_ENFORCE_HOST_NETWORK requires it
  cure: Upgrade Rook to 1.18.2 or later. Waiting PVCs continue automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/8a8e1edde
- id: csi-pvc-source-not-found
  says: 'the PVC source not found for PVC {claim}'
  lasts: true
  means: the PVC that {claim} clones does not exist in its namespace
  cure: Delete {claim} and recreate it with the right name in dataSource. Source and clone must be in the same namespace. Delete only a PVC that is Pending and was never bound.
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: the PVC source not found for PVC data-1'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-source-volume-pvc-bound-different-than-requested
  says: 'the source volume {volume} for PVC {claim} is bound to a different PVC than requested'
  means: 'volume {volume}, which PVC {claim} names, belongs to another PVC: {claim} was deleted and recreated, and no longer owns it'
  cure: See which PVC owns the volume and clone that one.
  risky:
    interrupts: the PVC that owns the volume now loses it, and any matching PVC may bind it, so stop its pods first
    advice: To give the volume back to the new PVC, set its reclaim policy to Retain and clear its claimRef.
  look: ['PersistentVolume/{volume} spec.claimRef.namespace', 'PersistentVolume/{volume} spec.claimRef.name']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":null}}''', if: 'to give it back, once nobody uses it', hazard: stop-io}
  seen: 'the source volume pvc-1 for PVC shop/data is bound to a different PVC than requested'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-source-volume-pvc-not-bound
  says: 'the source volume {volume} for PVC {claim} is not bound'
  lasts: true
  means: the PVC clones {claim}, whose volume {volume} belongs to no PVC any more
  cure: Get the source PVC to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data is not bound'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-source-volume-pvc-status-should-instead
  says: 'the source volume {volume} for PVC {claim} status is "{phase}", should instead be'
  means: the PVC clones {claim}, whose volume {volume} is {phase} and not bound
  cure: Get the source PVC to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data status is "Released", should instead be "Bound"'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-spec-persistentvolumesource-immutable-after-creation
  says: 'spec.persistentvolumesource{...}immutable after creation'
  lasts: true
  means: details of the driver were changed in a PersistentVolume, and Kubernetes makes them immutable at creation
  cure: 'Put the previous values back. If the change is needed, the PersistentVolume must be replaced: first set its reclaim policy to Retain, and save it and its PVC as YAML.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'before it is recreated'}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  - {reads: 'kubectl -n {claim_ns} get pvc {claim} -o yaml > claim-{claim}.yaml'}
  seen: 'The PersistentVolume "pvc-1" is invalid: spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-volume-uses-readwriteoncepod-access-mode-already-use
  says: 'volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  means: the PVC may be used by one pod only (ReadWriteOncePod), and another pod on this node has it
  cure: Stop the other pod first. If several pods should share the data, copy it into a new PVC with ReadWriteOnce (pods of one node) or, on CephFS, ReadWriteMany.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod can be stopped'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: csi-waiting-pod-scheduled
  says: 'waiting for pod {pod} to be scheduled'
  weak: true
  means: the PVC gets its volume only when pod {pod} has a node, and no node accepts that pod
  cure: Fix what keeps every node from accepting pod {pod}; the volume is then created automatically.
  seen: 'waiting for pod web-0 to be scheduled'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: csi-waiting-volume-created-either-external-provisioner
  says:
  - 'waiting for a volume to be created, either by external provisioner "{driver}"'
  - 'created either by the external provisioner ''{driver}'''
  weak: true
  means: 'provisioner {driver} has not answered: its controller pod is not running, has no leader, or another name is meant'
  cure: 'Check whether the controller pods (csi-*plugin-provisioner or *-ctrlplugin) are Ready. If there are none for {driver}, the StorageClass names a driver that is not installed: its prefix must be the namespace of the operator.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin', 'StorageClass/{storageclass} provisioner']
  seen:
  - 'waiting for a volume to be created, either by external provisioner "rook-ceph.rbd.csi.ceph.com" or manually by the system administrator'
  - 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.'
  source:
  - https://github.com/rook/rook/issues/4006
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
