messages:
- id: rook-ceph-osd-prepare-must-no-more
  says: 'rook-ceph-osd-prepare-{...}must be no more than 63 {unit}'
  lasts: true
  means: 'the name of a device set, with what Rook adds to it, is longer than the 63 characters that Kubernetes allows'
  cure: 'Choose a shorter name for the entry of spec.storage.storageClassDeviceSets, at most about 40 characters. Rename only a set that has no OSDs yet: for another name Rook creates new PVCs.'
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.name']
  seen: 'Job.batch "rook-ceph-osd-prepare-1a2b" is invalid: spec.template.spec.volumes[10].name: Invalid value: "ocs-deviceset-local-volume-storageclass-of-the-large-disks-0-data-0abc": must be no more than 63 characters'
  source: https://github.com/rook/rook/commit/6f5cc9b01
- id: rook-ceph-username-required-osd
  says: ceph-username is required for osd
  releases: rook <1.13.9
  lasts: true
  means: this Rook version starts OSDs of the old LVM type on PVCs with a wrong command, so that expanding them fails
  cure: 'Upgrade Rook to 1.13.9, 1.14.3 or later, which skip that step. The data is intact: do not purge the OSD. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.9', if: 'on Rook 1.13 before 1.13.9, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.3', if: 'on Rook 1.14, without Helm'}
  seen: 'rook error: ceph-username is required for osd'
  source: https://github.com/rook/rook/pull/14100
- id: rook-ceph-username-required-osd-in-1-14
  says: ceph-username is required for osd
  releases: rook >=1.14.0, rook <1.14.3
  lasts: true
  means: this Rook version starts OSDs of the old LVM type on PVCs with a wrong command, so that expanding them fails
  cure: 'Upgrade Rook to 1.14.3 or later, which skips that step. The data is intact: do not purge the OSD. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.13.9', if: 'on Rook 1.13 before 1.13.9, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.3', if: 'on Rook 1.14, without Helm'}
  seen: 'rook error: ceph-username is required for osd'
  source: https://github.com/rook/rook/pull/14100
- id: rook-device-set-name-duplicated-osds-cannot-configured
  says: 'device set "{set}" name is duplicated, OSDs cannot be configured'
  means: two entries of spec.storage.storageClassDeviceSets have the name {set}
  cure: Give the newer entry another name in the CephCluster. Keep the name of the one whose PVCs exist, since their names come from it.
  field: 'CephCluster spec.storage.storageClassDeviceSets.*.name'
  seen: 'device set "set1" name is duplicated, OSDs cannot be configured'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-did-not-find-available-persistent-volumes-bind
  says: 'didn''t find available persistent volumes to bind'
  in: [rook-ceph-osd-prepare, rook-ceph-mon]
  lasts: true
  means: 'the PVC of this mon or OSD finds no local volume: the PersistentVolumes are for other nodes, of another size or mode, or all taken'
  cure: Create a PersistentVolume for each, with the real path of an unused disk and the kubernetes.io/hostname of its node, the storageClassName of the device set, at least its size, and volumeMode Block for OSDs (Filesystem for mons).
  risky:
    loses: wiping a disk destroys all that it holds, so check its serial number and copy what is needed first
    advice: To reuse a volume that is Released, wipe its disk and remove its claimRef, if nobody needs the data.
  seen: '0/4 nodes are available: 4 node(s) didn''t find available persistent volumes to bind.'
  source: https://github.com/rook/rook/issues/10947
- id: rook-failed-find-valid-volumesource-pvc
  says: 'failed to find valid VolumeSource for PVC "{pvc}"'
  lasts: true
  means: an OSD is on the PVC {pvc}, and no entry of spec.storage.storageClassDeviceSets covers that PVC any more
  cure: Put the device set back into the CephCluster as it was, with the same name, count, template names and encrypted; Rook then manages the OSD again. With other templates or encryption the OSD no longer starts.
  risky:
    loses: removing an OSD gives up its replicas for good, so wait until "ceph osd safe-to-destroy" agrees, and remove one at a time
    advice: If the OSD is to go, lower the count of its device set first, so that Rook creates no replacement, and then purge the OSD as the guide for OSD management says.
  look: ['PersistentVolumeClaim/{ns}/{pvc} metadata.labels.ceph\.rook\.io/DeviceSet']
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.name']
  seen: 'failed to update OSD 3. failed to generate config for OSD 3 on PVC "set1-data-0q9fjw": failed to find valid VolumeSource for PVC "set1-data-0q9fjw"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-found-duplicate-volume-claim-template-device-set
  says: 'found duplicate volume claim template "{template}" for device set "{set}"'
  lasts: true
  means: two volumeClaimTemplates of the device set {set} have the name {template}, and Rook creates a volume only for the first
  cure: 'If the set has OSDs, remove the second template, and rename none: they would get empty volumes. In a new set give each template a name of its own: data, metadata or wal. A template without a name counts as data.'
  field: 'CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.metadata.name'
  seen: 'found duplicate volume claim template "data" for device set "set1"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/deviceSet.go
- id: rook-invalid-pvc-index-found-device-set
  says: 'invalid PVC index "{...}" found for device set "{set}"'
  lasts: true
  means: a PVC of the device set {set} has lost the number in its label ceph.rook.io/setIndex, so Rook cannot tell which OSD it belongs to
  cure: 'Set the label ceph.rook.io/setIndex of that PVC to the number at the end of its label ceph.rook.io/DeviceSetPVCId. Do not delete any PVC: it holds an OSD''s data.'
  run:
  - {changes: 'kubectl -n {ns} label pvc <pvc> ceph.rook.io/setIndex=<number> --overwrite', if: 'with the PVC and the number at the end of its label ceph.rook.io/DeviceSetPVCId'}
  seen: 'invalid PVC index "" found for device set "set1"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/deviceSet.go
- id: rook-node-selector-not-found-deployment-osd-pvc
  says: 'node selector not found on deployment for osd with pvc "{pvc}"'
  means: neither an OSD nor a pod that prepares one runs on the PVC {pvc}, so Rook does not know its node
  cure: Restart the operator; it runs the Job rook-ceph-osd-prepare for this PVC again. If that pod stays Pending, get the PVC bound, make room on a node that can reach its volume, or loosen preparePlacement or placement of its device set in the CephCluster.
  look: ['Pods {ns} ceph.rook.io/pvc={pvc}']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator'}
  seen: 'failed to get crushHostname of non-portable PVC "set1-data-0q9fjw": node selector not found on deployment for osd with pvc "set1-data-0q9fjw"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-nodes-available-node-did-not-match-pod
  says: 'nodes are available: {count} node(s) didn''t match Pod''s node affinity/selector.'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: 'no node matches the placement of this job: Rook merges the placement of the device set with spec.placement.all and osd, and one node must satisfy all of it at once'
  cure: Correct the placement of this device set, or the condition in spec.placement.all, osd or prepareosd that conflicts with it; then restart the operator. spec.storage.onlyApplyOSDPlacement drops spec.placement.all for every OSD, so set it only if none needs its tolerations or affinity.
  look: ['Object spec.affinity.nodeAffinity']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"onlyApplyOSDPlacement":true}}}''', if: 'if no OSD needs the tolerations or the affinity of spec.placement.all'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'instead, to correct spec.placement'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: '0/6 nodes are available: 6 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/rook/rook/issues/7176
- id: rook-osd-pvc-name-requested
  says: 'the OSD PVC name requested is "{pvc}"'
  releases: 'rook >=1.14.3, rook <1.14.7'
  lasts: true
  means: the name {pvc} has more than 62 characters, and these Rook versions then no longer manage OSDs that already run with such a name
  cure: 'Upgrade Rook to 1.14.7 or later, which reverted that limit. Do not rename a device set that has OSDs: for another name Rook creates new PVCs. For a new device set choose a shorter name. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.7', if: 'on Rook 1.14, without Helm, after its crds.yaml'}
  seen: 'failed to provision PVC for device set "set1" index 0. the OSD PVC name requested is "ocs-deviceset-a-very-long-local-volume-storageclass-0-data-12345" (length 64) is too long and must be less than 63 characters'
  source: https://github.com/rook/rook/commit/6f5cc9b01
- id: rook-pod-unbound-immediate-persistentvolumeclaims
  says: 'pod has unbound immediate PersistentVolumeClaims'
  in: [rook-ceph-osd-prepare]
  lasts: true
  means: the volume for a new OSD has not been created, because the StorageClass of its device set does not exist, or has no free block volume of that size
  cure: Correct storageClassName in spec.storage.storageClassDeviceSets; the examples name gp2 or gp3, which only AWS has. For local disks create a PersistentVolume with volumeMode Block for each, at least as large as the PVC.
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.storageClassName']
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/3 nodes are available'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/pvc-cluster.md
- id: rook-skipping-device-because-contains-filesystem-rook-before-1
  says: 'skipping device "{device}" because it contains a filesystem "mpath_member"'
  in: [rook-ceph-osd-prepare]
  if: ['CephCluster spec.storage.storageClassDeviceSets']
  releases: 'rook <1.10.8'
  lasts: true
  means: Rook before 1.10.8 accepts no multipath disk for an OSD, not even where a PVC offers it
  cure: 'Upgrade Rook to 1.10.8 or later, which accepts multipath disks that come through a PVC. Do not wipe the disk: multipath writes nothing on it. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.10.8', if: 'on Rook 1.10, without Helm'}
  seen: 'I | cephosd: skipping device "/mnt/set1-data-0abc" because it contains a filesystem "mpath_member"'
  source: https://github.com/rook/rook/issues/11409
- id: rook-storageclassdeviceset-missing-data-template
  says: 'for storageClassDeviceSet "{set}". missing the data template'
  means: no volumeClaimTemplate of the device set {set} has the name data
  cure: 'In a new set name the template of the main volume data; metadata and wal are the only other names that Rook knows. If the set has OSDs, put its former templates back: another name gets empty volumes.'
  field: 'CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.metadata.name'
  seen: 'failed to create OSD provisioner for storageClassDeviceSet "set1". missing the data template'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/create.go
- id: rook-storageclassdeviceset-no-volumeclaimtemplate
  says:
  - 'for storageClassDeviceSet "{set}". no volumeClaimTemplate is specified'
  - 'no volumeClaimTemplate specified for device set "{set}"'
  means: the device set {set} has no volumeClaimTemplates, so Rook cannot request its volumes
  cure: Add volumeClaimTemplates with metadata.name data, volumeMode Block, a size and a storageClassName to the device set {set} of the CephCluster. If the set has OSDs, put its former templates back instead, with the same names.
  field: 'CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.metadata.name'
  seen:
  - 'failed to provision OSDs on PVC for storageClassDeviceSet "set1". no volumeClaimTemplate is specified. user must specify a volumeClaimTemplate'
  - 'cannot use device set "set1" for creating osds no volumeClaimTemplate specified for device set "set1"'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/deviceSet.go
  - https://github.com/rook/rook/blob/v1.5.12/pkg/operator/ceph/cluster/osd/deviceSet.go
- id: rook-timed-out-waiting-pvc-size-updated
  says: 'timed out waiting for PVC size to be updated'
  # With the cluster chart's defaults, Rook logs this in every reconcile.
  refuted_by: ['CephCluster no spec.storage.storageClassDeviceSets']
  means: 'the volume of an OSD did not grow to its new size in time, so the OSD still works with the old one'
  cure: Wait until the PVC shows the new size in status.capacity; its events show what is blocking it. Then delete the pod of its OSD, one at a time while all PGs are active+clean; it grows on startup.
  run:
  - {disrupts: 'kubectl -n {ns} delete pod -l app=rook-ceph-osd,ceph.rook.io/pvc=<pvc>', if: 'when the PVC has its new size and all PGs are active+clean, for one OSD at a time'}
  seen: 'W | op-osd: timed out waiting for PVC size to be updated, osds may need to be restarted manually after resize'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/deviceSet.go
- id: rook-useallnodes-set-false-no-nodes
  says: 'useAllNodes is set to false and no nodes, storageClassDevicesets or volumeSources are specified'
  means: spec.storage selects nothing, neither nodes nor device sets, so there will be no OSD
  cure: List nodes with their devices in spec.storage, or add a storageClassDeviceSet to the CephCluster.
  risky:
    loses: Rook overwrites each selected device on which it finds no filesystem, even if a database or a virtual machine uses it raw, so check all of them first
    advice: Or set spec.storage.useAllNodes to true.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to list nodes or a device set', hazard: new-osds}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"useAllNodes":true}}}''', if: 'instead, to use all nodes'}
  seen: 'useAllNodes is set to false and no nodes, storageClassDevicesets or volumeSources are specified, no OSD pods are going to be created'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/osd/osd.go
- id: rook-volume-node-affinity-conflict
  says: 'had volume node affinity conflict'
  in: [rook-ceph-osd]
  lasts: true
  means: 'the disk of this OSD is bound to a node or a zone where no node is free for it'
  cure: Bring back or uncordon the node of the disk, or add a node in its zone; the OSD then starts with all its data. Keep the PVC and the PersistentVolume.
  look: ['PersistentVolume/{pv} spec.nodeAffinity']
  run:
  - {changes: 'kubectl uncordon <node of the disk>', if: 'if the node of the disk is cordoned and the maintenance is over'}
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/pvc-cluster.md
