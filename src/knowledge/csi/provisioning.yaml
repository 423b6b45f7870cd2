messages:
- id: csi-because-provisioning-previously-failed-infeasible
  says: 'because provisioning previously failed with infeasible error'
  weak: true
  means: 'the driver refused the claim as impossible, and csi-provisioner now waits some minutes before each new try'
  cure: 'The event "Volume provisioning failed with infeasible error" of the claim gives the real reason. Mend that; the claim is then tried again by itself, and at once if you delete it and make it again.'
  seen: 'skipping volume provisioning for pvc 1d4bfc07, because provisioning previously failed with infeasible error'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/vendor/sigs.k8s.io/sig-storage-lib-external-provisioner/v13/controller/controller.go
- id: csi-cannot-bind-requested-volume-marked-deletion
  says: 'Cannot bind to requested volume "{volume}": the volume is marked for deletion'
  lasts: true
  means: 'PersistentVolume {volume}, which the claim names, is being deleted'
  cure: 'If its data is needed, set its reclaim policy to Retain at once and save it as YAML. When it is gone, create it again from that, without uid and resourceVersion; the claim then binds to it.'
  look: ['PersistentVolume/{volume} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'if its data is needed, at once'}
  - {reads: 'kubectl get pv {volume} -o yaml > {volume}.yaml', if: 'after that, so that the copy has Retain too'}
  seen: 'Cannot bind to requested volume "pvc-1": the volume is marked for deletion "pvc-1"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: csi-claim-selector-not-supported
  says: 'claim Selector is not supported'
  means: the claim has spec.selector, which provisioners cannot fulfil
  cure: Delete the claim and create it without selector; name a volume that exists with volumeName instead.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.selector']
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": claim Selector is not supported'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-controller-modify-volume-capability-not-reported
  says: 'controller MODIFY_VOLUME capability is not reported'
  lasts: true
  means: 'the claim names a VolumeAttributesClass, and this CSI driver cannot change attributes of volumes'
  cure: 'Make the claim again without volumeAttributesClassName. If a policy adds it, take the class out of there.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'CSI driver does not support VolumeAttributesClass: controller MODIFY_VOLUME capability is not reported'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-created-volume-capacity-less-than-requested
  says: 'created volume capacity {got} less than requested capacity {wanted}'
  weak: true
  means: 'the driver found a volume of this name that is smaller ({got} bytes) than the claim now asks for, mostly of a claim that was deleted and made again'
  cure: 'Delete the waiting claim, if it has no data, and make it again under another name; or ask for the old size and expand the volume afterwards.'
  seen: 'failed to provision volume with StorageClass "block": created volume capacity 1073741824 less than requested capacity 5368709120'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-does-not-match-driver-name
  says: 'which does not match driver name {driver}'
  lasts: true
  means: 'the claim names a VolumeAttributesClass that belongs to another driver than {driver}'
  cure: 'Name a VolumeAttributesClass whose driverName is {driver} in the claim, or remove volumeAttributesClassName from it.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeAttributesClassName']
  seen: 'VAC gold referenced in PVC is for driver ebs.csi.aws.com which does not match driver name rook-ceph.rbd.csi.ceph.com'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-error-getting-volume-pvc-persistentvolume
  says: 'error getting volume {volume} for PVC {claim}: persistentvolume'
  overrides: [csi-persistentvolume-not-found]
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} is gone from Kubernetes'
  cure: 'Repair the source claim first: it shows Lost, but its image is often still in Ceph. Otherwise copy another claim or restore a snapshot.'
  seen: 'error getting volume pvc-1 for PVC shop/data: persistentvolume "pvc-1" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-error-getting-volume-source-pvc
  says: 'error getting volume source from {volume} for PVC {claim}'
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} is not served by a CSI driver'
  cure: 'Such a volume cannot be cloned. Create an empty claim and copy the files with a pod that mounts both.'
  seen: 'error getting volume source from local-1 for PVC shop/data'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-failed-get-target-node-nodes-not-found
  says: 'failed to get target node: nodes "{node_name}" not found'
  lasts: true
  means: 'the claim was to get its volume for node {node_name}, which has been deleted since, and csi-provisioner before 6.1 tries that for ever'
  cure: 'Take the annotation volume.kubernetes.io/selected-node off the claim; the scheduler then chooses another node. Rook 1.20 brings a csi-provisioner that does so by itself.'
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} volume.kubernetes.io/selected-node-'}
  seen: 'error syncing claim "2d1dae67": failed to get target node: nodes "node-c" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/CHANGELOG/CHANGELOG-6.1.md
- id: csi-failed-provision-volume-cannot-update-resource
  says: 'failed to provision volume{...}cannot update resource "persistentvolumeclaims"'
  means: 'the provisioner may not mark the claim that is being copied as in use'
  cure: 'Allow update on persistentvolumeclaims in the ClusterRole of the provisioner: apply common.yaml of the newest patch release of Rook, or upgrade its chart. The copy is tried again by itself.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/<release>/deploy/examples/common.yaml', if: 'with Rook in the namespace rook-ceph, without Helm, for the newest patch release of {rook}'}
  - {changes: 'kubectl edit clusterrole <role of the provisioner>', if: 'or to add the right by hand'}
  seen: 'failed to provision volume with StorageClass "rook-cephfs": persistentvolumeclaims "data" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot update resource "persistentvolumeclaims" in API group "" in the namespace "default"'
  source: 'https://github.com/rook/rook/pull/11468'
- id: csi-field-can-not-less
  says: 'field can not be less than'
  means: a claim was given less space than before, which Kubernetes does not allow
  cure: Set the old size again. To shrink, create a smaller claim and copy the files.
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.resources.requests.storage']
  seen: 'spec.resources.requests.storage: Forbidden: field can not be less than previous value'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-immutable-after-creation-except-resources-requests
  says: 'is immutable after creation except resources.requests'
  lasts: true
  means: 'more than the size of a bound claim was changed, and Kubernetes allows nothing else'
  cure: 'Put the former values back into the manifest, the chart values or the GitOps source. For another StorageClass, access mode or volume mode make a new claim and copy the data. Do not delete the old claim before that: its data goes with it, unless the reclaim policy is Retain.'
  seen: 'PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-internal-state-inconsistent-omap
  says: 'internal state inconsistent, omap'
  means: the record of the volume in Ceph belongs to another request than this one
  cure: 'Compare the names in the message. Mostly a volume of an old cluster with the same claim name is in the way: create the claim under a new name. Do not delete records by hand while a volume may use them.'
  seen: 'internal state inconsistent, omap names mismatch, request name (pvc-1) volume UUID (1) volume omap name (pvc-2)'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/journal/voljournal.go
- id: csi-must-status-bound
  says:
  - 'must have a status of Bound'
  - 'claim in dataSource not bound or invalid'
  means: the claim to copy from is not bound yet
  cure: 'Repair the source claim first: it is itself not bound. The copy is then made by itself.'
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
  cure: 'Raise the limit: resources of controllerPlugin or nodePlugin in the Driver, container plugin; in Rook 1.19 and earlier CSI_CEPHFS_PROVISIONER_RESOURCE, CSI_RBD_PROVISIONER_RESOURCE and the keys ending in PLUGIN_RESOURCE of ConfigMap rook-ceph-operator-config. The pods restart by themselves.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for the keys that end in _RESOURCE'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"controllerPlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a controller pod'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"nodePlugin":{"resources":{"plugin":{"limits":{"memory":"<size>"}}}}}}''', if: 'from Rook 1.20, for a node plugin'}
  seen: 'csi-cephfsplugin terminated: OOMKilled (exit code 137)'
  source: https://github.com/rook/rook/issues/16962
- id: csi-operation-given-volume-id
  says: 'desc = an operation with the given Volume ID'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  means: 'placement groups of Ceph are inactive, and an earlier request for this volume waits for them'
  cure: 'Bring the OSDs back that hold the inactive placement groups. The volume is served afterwards; if it is not, restart the provisioner pods, which drops the old request.'
  look: ['Pods {ns} app=rook-ceph-osd']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when the placement groups are active'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-operation-given-volume-id-already-exists
  says: 'an operation with the given Volume ID {id} already exists'
  weak: true
  means: an earlier request for the same volume still hangs in the driver, mostly because Ceph does not answer
  cure: 'Repair what holds the first request: look at the health of Ceph and at the way from the CSI pod to monitors and OSDs. Then restart the provisioner pods (if a claim waits) or the node plugin on the node of the pod (if a mount waits); that drops the hanging request.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'when Ceph answers again, if a claim waits'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'or if a mount waits, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-operation-given-volume-id-osd-full-ceph
  says: 'an operation with the given Volume ID'
  if: ['Ceph health.checks.OSD_FULL']
  lasts: true
  means: 'an OSD is full, so Ceph takes no more writes, and every request of the CSI driver that writes hangs'
  cure: 'Make room first, by more OSDs or by deleting data that nobody needs. The request is repeated by itself; if it stays, restart the provisioner pods, which drops the old one.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin,csi-cephfsplugin-provisioner,{operator_ns}.cephfs.csi.ceph.com-ctrlplugin)''', if: 'if it still hangs when there is room'}
  seen: 'rpc error: code = Aborted desc = an operation with the given Volume ID pvc-11111111-2222-3333-4444-555555555555 already exists'
  source: 'https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md'
- id: csi-pool-id-not-found-ceph-cluster
  says: 'pool ID({id}) not found in Ceph cluster'
  means: 'the volume lies in a pool with number {id}, which no longer exists'
  cure: 'Find out who deleted the pool: a pool created again under the same name has another number and none of the old images. If the cluster was restored or mirrored, map the old number to the new one with a ClientProfileMapping. Otherwise restore the data from a backup into a new volume.'
  seen: 'pool not found: pool ID(4) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- id: csi-provision-volume-connecting-rados-ret-rook-1-18
  says: 'failed to provision volume{...}connecting failed: rados: ret=-110'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_ENFORCE_HOST_NETWORK = true']
  releases: 'rook >=1.18.0, rook <1.18.2'
  lasts: true
  means: 'Rook 1.18.0 and 1.18.1 do not put the CSI controller pods on the host network, though ROOK_ENFORCE_HOST_NETWORK asks for it'
  cure: 'Upgrade Rook to 1.18.2 or later. Waiting claims go on by themselves.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.18.11', if: 'on Rook 1.18, without Helm'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-110, Connection timed out'
  source: https://github.com/rook/rook/commit/8a8e1edde
- id: csi-pvc-source-not-found
  says: 'the PVC source not found for PVC {claim}'
  lasts: true
  means: 'the claim that {claim} copies does not exist in its namespace'
  cure: 'Delete {claim} and make it again with the right name in dataSource. Source and copy must lie in the same namespace.'
  seen: 'error getting handle for DataSource Type PersistentVolumeClaim by Name data-0: the PVC source not found for PVC data-1'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go'
- id: csi-source-volume-pvc-bound-different-than-requested
  says: 'the source volume {volume} for PVC {claim} is bound to a different PVC than requested'
  means: 'volume {volume}, which claim {claim} names, belongs to another claim: {claim} was deleted and made again, and no longer owns it'
  cure: 'See which claim owns the volume and copy that one. To give the volume back to the new claim, its claimRef must be emptied by hand, once nobody uses the volume.'
  look: ['PersistentVolume/{volume} spec.claimRef.namespace', 'PersistentVolume/{volume} spec.claimRef.name']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":null}}''', if: 'to give it back, once nobody uses it'}
  seen: 'the source volume pvc-1 for PVC shop/data is bound to a different PVC than requested'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-source-volume-pvc-not-bound
  says: 'the source volume {volume} for PVC {claim} is not bound'
  lasts: true
  means: 'the claim copies {claim}, whose volume {volume} belongs to no claim any more'
  cure: Bring the source claim to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data is not bound'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-source-volume-pvc-status-should-instead
  says: 'the source volume {volume} for PVC {claim} status is "{phase}", should instead be'
  means: 'the claim copies {claim}, whose volume {volume} is {phase} and not bound'
  cure: Bring the source claim to Bound first.
  seen: 'the source volume pvc-1 for PVC shop/data status is "Released", should instead be "Bound"'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-spec-persistentvolumesource-immutable-after-creation
  says: 'spec.persistentvolumesource{...}immutable after creation'
  lasts: true
  means: 'details of the driver were changed in a PersistentVolume, and Kubernetes fixes them when it is made'
  cure: 'Put the former values back, or make it anew: end the pods that use it, set its reclaim policy to Retain, and save it and its claim as YAML. Then delete both and create them with the new values, without uid and resourceVersion in spec.claimRef.'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'before it is made anew'}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  - {reads: 'kubectl -n {claim_ns} get pvc {claim} -o yaml > claim-{claim}.yaml'}
  seen: 'The PersistentVolume "pvc-1" is invalid: spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: csi-volume-uses-readwriteoncepod-access-mode-already-use
  says: 'volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  means: 'the claim may be used by one pod only (ReadWriteOncePod), and another pod on this node has it'
  cure: 'End the other pod first. If several pods should share the data, copy it into a new claim with ReadWriteOnce (pods of one node) or, on CephFS, ReadWriteMany.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod may end'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : volume uses the ReadWriteOncePod access mode and is already in use by another pod'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: csi-waiting-pod-scheduled
  says: 'waiting for pod {pod} to be scheduled'
  weak: true
  means: 'the claim gets its volume only when pod {pod} has a node, and no node takes that pod'
  cure: 'Repair what keeps every node from taking pod {pod}; the volume is then made by itself.'
  seen: 'waiting for pod web-0 to be scheduled'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
- id: csi-waiting-volume-created-either-external-provisioner
  says:
  - 'waiting for a volume to be created, either by external provisioner "{driver}"'
  - 'created either by the external provisioner ''{driver}'''
  weak: true
  means: 'provisioner {driver} has not answered: its controller pod is not running, has no leader, or another name is meant'
  cure: 'Look whether the controller pods (csi-*plugin-provisioner or *-ctrlplugin) are Ready. If there are none for {driver}, the StorageClass names a driver that is not installed: its prefix must be the namespace of the operator.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin', 'StorageClass/{storageclass} provisioner']
  seen:
  - 'waiting for a volume to be created, either by external provisioner "rook-ceph.rbd.csi.ceph.com" or manually by the system administrator'
  - 'Waiting for a volume to be created either by the external provisioner ''rook-ceph.rbd.csi.ceph.com'' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.'
  source:
  - https://github.com/rook/rook/issues/4006
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/persistentvolume/pv_controller.go
