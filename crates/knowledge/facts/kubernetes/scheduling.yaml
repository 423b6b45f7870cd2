messages:
- id: kubernetes-bound-non-existent-pv
  says: 'bound to non-existent pv'
  means: the volume of the PVC was deleted while the PVC still references it
  cure: 'If its data still exists in the storage, recreate the PersistentVolume with the same name and volumeHandle, persistentVolumeReclaimPolicy: Retain, and the uid of this PVC in claimRef.'
  risky:
    loses: a new PVC starts empty, and the old one is the last reference to the volume, so save its manifest first
    advice: Only if the data is gone, delete the PVC and restore a backup.
  seen: '0/3 nodes are available: 3 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-did-not-enough-free-storage
  says: 'did not have enough free storage'
  means: the driver of the volume reports that no node has enough free space for it (CSIStorageCapacity)
  cure: Free or add disk space on the nodes, or request a smaller volume. If there is enough, restart the controller pods of the driver, which report the space; without any CSIStorageCapacity object every node counts as full.
  run:
  - {disrupts: 'kubectl -n <namespace of the driver> rollout restart deployment <controller of the driver>', if: 'if there is enough space'}
  seen: '0/3 nodes are available: 3 node(s) did not have enough free storage.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-did-not-find-available-persistent-volumes-bind
  says: 'didn''t find available persistent volumes to bind'
  means: the PVC needs a volume created by hand (local volumes), and no free one matches its size, class and node
  cure: Create a PersistentVolume of this StorageClass on a free disk. One with status Released is not reused, as it still holds the data of its former PVC.
  risky:
    loses: the next PVC can overwrite what is on a released volume, so copy it first, and check that no OSD or monitor needs it
    advice: To reuse such a volume, remove its claimRef.
  run:
  - {changes: 'kubectl create -f <file>', if: 'with a new PersistentVolume on a free disk'}
  seen: '0/3 nodes are available: 3 node(s) didn''t find available persistent volumes to bind.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-did-not-free-ports-requested-pod
  says: 'didn''t have free ports for the requested pod ports'
  means: another pod on each free node already has a host port that this pod needs
  cure: 'Find the pod on the node that has the same port, and give one of the two another port, or add a node. Do not take Ceph daemons or CSI node plugins off the host network for that. With spec.network.provider: host only one monitor fits on a node.'
  look: ['CephCluster spec.network.provider']
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeports/node_ports.go
- id: kubernetes-did-not-match-constraints-missing-required-label
  says: 'didn''t match pod topology spread constraints (missing required label)'
  lasts: true
  means: the nodes lack the label over which the pods are to be spread (topologyKey), and a node without it accepts none of them
  cure: 'Give every storage node the label that topologyKey names, for example topology.kubernetes.io/zone, or correct topologyKey in topologySpreadConstraints: for Ceph daemons these are set in spec.placement of the CephCluster or in its storageClassDeviceSets. Use the real zones: Rook builds the CRUSH location of OSDs from these labels, which can move data.'
  look: ['Object spec.topologySpreadConstraints.*.topologyKey']
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'kubectl label node <node> <topology key>=<zone>', if: 'for each storage node'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints (missing required label).'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- id: kubernetes-did-not-match-pod-affinity-rules
  says: 'didn''t match pod affinity rules'
  means: no free node runs the pod that this one must be co-located with
  cure: Start the other pod first, or correct podAffinity of this one.
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- id: kubernetes-did-not-match-pod-anti-affinity-rules
  says: 'didn''t match pod anti-affinity rules'
  means: every free node already runs a pod that this one must not share a node with
  cure: 'Add a node, or request fewer replicas of the CSI controller (1 on a cluster with one node). For a test cluster set spec.mon.allowMultiplePerNode: true.'
  risky:
    interrupts: with fewer than three monitors, the loss of one stops all I/O, so keep at least three
    advice: If there are more monitors than nodes, lower spec.mon.count of the CephCluster.
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"allowMultiplePerNode":true}}}''', if: 'for the monitors of a test cluster'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_REPLICAS":"1"}}''', if: 'for the CSI controller on one node, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"controllerPlugin":{"replicas":1}}}''', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- id: kubernetes-did-not-match-pod-node-affinity-selector
  says: 'didn''t match Pod''s node affinity/selector'
  means: no free node has the labels that this pod requests
  cure: 'Bring back the node that the pod is bound to, under its old name and labels: mons, OSDs and local volumes are bound by kubernetes.io/hostname. For other pods correct spec.placement of the CephCluster.'
  risky:
    loses: purging an OSD loses what has no other copy, so wait until "ceph osd safe-to-destroy" accepts it
    advice: If the node is gone permanently, replace the daemon using Rook's procedure.
  look: ['Object spec.nodeSelector']
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'kubectl label node <node> --overwrite kubernetes.io/hostname=<old name>', if: 'if the node is back, but with another label'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
- id: kubernetes-did-not-match-pod-topology-spread-constraints
  says: 'didn''t match pod topology spread constraints'
  means: the pods would be spread too unevenly over zones or nodes
  cure: 'Add a node in the empty zone, label the nodes with the topology key, or set whenUnsatisfiable: ScheduleAnyway in the placement of the CephCluster or its device sets. Use the real zones: Rook builds the CRUSH location of OSDs from these labels, which can move data.'
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'kubectl label node <node> <topology key>=<zone>', if: 'if a node lacks the topology key'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- id: kubernetes-did-not-match-requested-node-name
  says: 'didn''t match the requested node name'
  means: the pod may run on one named node only, and that node is not there
  cure: 'Bring that node back. If it is gone permanently, remove its name from the pod template of the owner, if it is there, and delete the pod. Not for mons, OSDs or other pods with data on that node: they would start without it.'
  seen: '0/3 nodes are available: 3 node(s) didn''t match the requested node name.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodename/node_name.go
- id: kubernetes-did-not-satisfy-existing-pods-anti-affinity
  says: 'didn''t satisfy existing pods anti-affinity rules'
  means: pods that are already running keep this one off their nodes
  cure: Add a node, or change the anti-affinity of the pods that run there. Keep that of the mons, so that one node cannot take the quorum with it.
  seen: '0/3 nodes are available: 3 node(s) didn''t satisfy existing pods anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- id: kubernetes-error-processing-pvc-not-bound
  says: 'error processing PVC {claim}: PVC is not bound'
  lasts: true
  means: PVC {claim} has no volume yet, and the pod was put on its node without the scheduler, which would have waited
  cure: Do not set spec.nodeName in the pod; use a node selector instead, since PVCs with WaitForFirstConsumer get their volume only when the scheduler places a pod. If the PVC still stays Pending, create its missing StorageClass or get the provisioner to run; its own events show which.
  look: ['StorageClass/{storageclass} volumeBindingMode']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"nodeName":null,"nodeSelector":{"kubernetes.io/hostname":"{node}"}}}}}''', if: 'if the template of a workload of your own sets nodeName'}
  seen: 'failed to process volumes=[data]: error processing PVC default/data: PVC is not bound'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- id: kubernetes-exceed-max-volume-count
  says: 'exceed max volume count'
  means: the nodes have as many volumes attached as their CSI driver allows
  cure: Add a node, or move pods with volumes to nodes that have room. Check for VolumeAttachments whose pods are gone.
  risky:
    interrupts: deleting a VolumeAttachment detaches the volume, so check first that the node no longer mounts or maps it
    advice: Delete those leftover VolumeAttachments.
  run:
  - {disrupts: 'kubectl delete volumeattachment <name>', if: 'only if its pod is gone and the node no longer uses the volume', hazard: stop-io}
  seen: '0/3 nodes are available: 3 node(s) exceed max volume count.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
- id: kubernetes-insufficient
  says: 'Insufficient {vendor}/{device}'
  means: no free node offers as many devices of the kind in the message as this pod requests
  cure: Check allocatable on the nodes for how many there are. If it is 0 or absent, the device plugin that advertises them does not run there or finds no device; for SR-IOV networks compare resourceName of the SriovNetworkNodePolicy with that of the NetworkAttachmentDefinition.
  look: ['Node status.allocatable']
  seen: '0/3 nodes are available: 3 Insufficient nvidia.com/gpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-insufficient-cpu
  says: 'Insufficient cpu'
  means: no eligible node has as much CPU left as this pod requests
  cure: Lower the request at the source (for Ceph daemons spec.resources of the CephCluster), free CPU on the node, or add a node. Requests count, not actual usage.
  look: ['Object spec.containers.*.resources.requests.cpu', 'Node status.allocatable.cpu']
  possible_fields: ['CephCluster spec.resources']
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-insufficient-cpu-in-csi
  says: 'Insufficient cpu'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  overrides: [kubernetes-did-not-match-pod-node-affinity-selector]
  lasts: true
  means: this pod of the CSI drivers requests more CPU than an allowed node has left
  cure: 'Free CPU on the node: requests count, not actual usage. For a controller pod, lower resources under controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PROVISIONER_RESOURCE and that for CephFS in ConfigMap rook-ceph-operator-config).'
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'For a node plugin, lower resources under nodePlugin (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE and that for CephFS).'
  look: ['Object spec.containers.*.resources.requests.cpu', 'Node status.allocatable.cpu']
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to lower the requests, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 1 Insufficient cpu, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: kubernetes-insufficient-ephemeral-storage
  says: 'Insufficient ephemeral-storage'
  means: no eligible node has enough ephemeral-storage (local disk) left for this pod
  cure: Lower the request for ephemeral-storage, or enlarge the disk of /var/lib/kubelet.
  look: ['Object spec.containers.*.resources.requests.ephemeral-storage', 'Node status.allocatable.ephemeral-storage']
  seen: '0/3 nodes are available: 3 Insufficient ephemeral-storage.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-insufficient-hugepages
  says: 'Insufficient hugepages-{size}'
  means: 'no free node has as many huge pages of {size} left as this pod requests'
  cure: Reserve huge pages on the node (vm.nr_hugepages under /etc/sysctl.d) and restart its kubelet, which counts them only at startup. They are taken from the memory of all other pods, so reserve only what is free and not requested.
  look: ['Node status.allocatable.hugepages-{size}']
  run:
  - {disrupts: 'echo ''vm.nr_hugepages=<number>'' > /etc/sysctl.d/90-hugepages.conf && sysctl -p /etc/sysctl.d/90-hugepages.conf && systemctl restart kubelet', on: '{node}', if: 'for pages of the default size, if the node can spare that memory'}
  seen: '0/3 nodes are available: 3 Insufficient hugepages-2Mi.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-insufficient-memory
  says: 'Insufficient memory'
  means: no eligible node has as much memory left as this pod requests
  cure: Free memory on the node, add a node, or lower the request in spec.resources of the CephCluster. Do not go below 2Gi for an OSD.
  look: ['Object spec.containers.*.resources.requests.memory', 'Node status.allocatable.memory']
  possible_fields: ['CephCluster spec.resources']
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-insufficient-memory-in-csi
  says: 'Insufficient memory'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  overrides: [kubernetes-did-not-match-pod-node-affinity-selector]
  lasts: true
  means: this pod of the CSI drivers requests more memory than an allowed node has left
  cure: 'Free memory on the node: without the node plugin no new Ceph volume is mounted there. For a controller pod, lower resources under controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PROVISIONER_RESOURCE and that for CephFS in ConfigMap rook-ceph-operator-config).'
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'For a node plugin, lower resources under nodePlugin (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE and that for CephFS).'
  look: ['Object spec.containers.*.resources.requests.memory', 'Node status.allocatable.memory']
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to lower the requests, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 1 Insufficient memory, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: kubernetes-insufficient-quota-match-these-scopes
  says: 'insufficient quota to match these scopes'
  means: the cluster allows the priority class of this pod only in namespaces with a quota for it (as on GKE)
  cure: 'Create a ResourceQuota in the namespace whose scopeSelector has PriorityClass In [system-node-critical, system-cluster-critical], or set other names in spec.priorityClassNames of the CephCluster.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {changes: 'echo ''{"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"critical-pods"},"spec":{"hard":{"pods":"1000"},"scopeSelector":{"matchExpressions":[{"scopeName":"PriorityClass","operator":"In","values":["system-node-critical","system-cluster-critical"]}]}}}'' | kubectl -n {object_ns} apply -f -'}
  seen: 'pods "csi-rbdplugin-1" is forbidden: insufficient quota to match these scopes: [{PriorityClass In [system-node-critical system-cluster-critical]}]'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
- id: kubernetes-kubelet-insufficient-memory-available
  says: 'kubelet has insufficient memory available'
  lasts: true
  means: the node is short of memory, so its kubelet evicts pods
  cure: Check which applications use more than they request, and limit or move them. If the nodes have room, raise the memory request of OSDs to their limit, so that they are evicted last. Do not lower the limits of Ceph daemons.
  seen: 'kubelet has insufficient memory available'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodestatus/setters.go
- id: kubernetes-kubelet-insufficient-pid-available
  says: 'kubelet has insufficient PID available'
  means: the node is near its process limit, so its kubelet evicts pods
  cure: 'Look for the application that starts so many processes or threads ("ps -eLf"), and fix or move it. Raise kernel.pid_max if the node is large. Do not set podPidsLimit for that: it also applies to OSDs, which need many threads.'
  run:
  - {reads: 'ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: 'kubelet has insufficient PID available'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodestatus/setters.go
- id: kubernetes-local-volume-requires-node-affinity
  says: 'Local volume requires node affinity'
  lasts: true
  means: a local PersistentVolume must specify which node its disk is on (nodeAffinity), and this one does not
  cure: Add spec.nodeAffinity with kubernetes.io/hostname of the node, as Rook's cluster-on-local-pvc.yaml shows, and recreate the volume.
  seen: 'PersistentVolume "local0-0" is invalid: spec.nodeAffinity: Required value: Local volume requires node affinity'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-mountvolume-nodeaffinity-check-failed
  says: 'MountVolume.NodeAffinity check failed'
  means: the volume belongs to a different node than the one the pod runs on
  cure: Delete the pod, so that the scheduler places it again. If nodeAffinity of the PersistentVolume names a node that was renamed, restore its label kubernetes.io/hostname.
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'Node metadata.labels.kubernetes\.io/hostname'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'kubectl label node <node> --overwrite kubernetes.io/hostname=<old name>', if: 'if the node of the volume was renamed'}
  seen: 'MountVolume.NodeAffinity check failed for volume "local-pv-1" : no matching NodeSelectorTerms'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/operationexecutor/operation_generator.go
- id: kubernetes-no-available-volume-zone
  says: 'had no available volume zone'
  means: the volume is in a zone with no free node
  cure: 'Add a node in the zone of the volume, or label the nodes with their correct zone. Use the real zones: Rook builds the CRUSH location of OSDs from these labels, which can move data.'
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'if a node lacks the label of its zone'}
  seen: '0/3 nodes are available: 3 node(s) had no available volume zone.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumezone/volume_zone.go
- id: kubernetes-no-nodes-available-schedule-pods
  says: 'no nodes available to schedule pods'
  means: 'no node is registered in this cluster'
  cure: Check whether the Node objects are there. If they are gone, restart the kubelet on each machine, which registers it again; the Ceph disks are not touched by that.
  run:
  - {disrupts: 'systemctl restart kubelet', on: 'each node', if: 'if the Node objects are gone'}
  seen: 'no nodes available to schedule pods'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/schedule_one.go
- id: kubernetes-node-affinity-does-not-match-no-matching
  says: 'node affinity doesn''t match node "{node_name}": no matching NodeSelectorTerms'
  lasts: true
  means: 'the volume of the pod may be used only in certain zones or on certain nodes, and {node_name}, for which the pod was meant, is not one of them'
  cure: Compare spec.nodeAffinity of the PersistentVolume with the labels of the nodes. If labels of the nodes were changed or lost, put them back; the pod then is scheduled automatically.
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  run:
  - {changes: 'kubectl label node <node> --overwrite <label>=<former value>', if: 'if the node has lost a label'}
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: pv "pvc-1" node affinity doesn''t match node "worker1": no matching NodeSelectorTerms'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-node-did-not-match-persistentvolume-affinity
  says: 'node(s) didn''t match PersistentVolume''s node affinity'
  lasts: true
  means: the volume of this pod is on a node or in a zone where the pod cannot run
  cure: 'Bring back the node that the volume belongs to (its nodeAffinity names it), or correct what keeps the pod away from there: taints, nodeSelector, free CPU and memory. For network storage allow its zone in spec.placement or the topology of the StorageClass.'
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  possible_fields: ['CephCluster spec.placement']
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn''t match PersistentVolume''s node affinity.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-node-did-not-satisfy-plugin-simultaneously
  says: 'node(s) didn''t satisfy plugin(s) [{...}] simultaneously'
  lasts: true
  means: two rules of this pod each select different nodes, usually its node affinity and the node on which its local volume is
  cure: 'Compare nodeAffinity of the PersistentVolume with nodeSelector and affinity of the pod, and let the pod go where its volume is: for Ceph daemons with spec.placement of the CephCluster. Do not delete the volume for that.'
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'Object spec.nodeSelector'
  possible_fields: ['CephCluster spec.placement']
  seen: '0/6 nodes are available: 6 node(s) didn''t satisfy plugin(s) [NodeAffinity VolumeBinding] simultaneously.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/runtime/framework.go
- id: kubernetes-persistentvolumeclaim-being-deleted
  says: 'persistentvolumeclaim "{claim}" is being deleted'
  means: PVC {claim} was deleted while pods still use it, so no new pod may start with it
  cure: 'Protect the data first: set the reclaim policy of its PersistentVolume to Retain, and save the manifest of the PVC. The PVC stays as long as a pod uses it.'
  risky:
    loses: the PVC is deleted with its last pod, and its data too unless the reclaim policy is Retain
    advice: Then delete the pods that use the PVC, remove uid and resourceVersion from claimRef of the volume, and recreate the PVC with volumeName set to it.
  run:
  - {changes: 'kubectl patch pv "$(kubectl -n {object_ns} get pvc {claim} -o jsonpath=''{.spec.volumeName}'')" --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl -n {object_ns} get pvc {claim} -o yaml > {claim}.yaml'}
  - {destroys: 'kubectl -n {object_ns} delete pod <pods that use the claim>', if: 'only when the policy is Retain'}
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'when the PVC is gone, before it is recreated'}
  seen: '0/3 nodes are available: persistentvolumeclaim "data" is being deleted.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- id: kubernetes-persistentvolumeclaim-not-found
  says: 'persistentvolumeclaim "{claim}" not found'
  means: PVC {claim}, which the pod uses, does not exist in its namespace
  cure: If the PVC was deleted and its PersistentVolume still exists, set that to reclaim policy Retain and bind it again, as a new volume would be empty. Otherwise create the PVC in the namespace of the pod, or correct its name there.
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if its volume is Released, to keep it for a new PVC of this name'}
  - {changes: 'kubectl -n {object_ns} create -f <file>', if: 'with the manifest of the PVC (for an old volume with its name in spec.volumeName)'}
  seen: '0/3 nodes are available: persistentvolumeclaim "data" not found. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- id: kubernetes-pod-node-label-selector-conflicts-namespace
  says: 'pod node label selector conflicts with its namespace node label selector'
  lasts: true
  means: the namespace restricts all its pods to certain nodes (annotation scheduler.alpha.kubernetes.io/node-selector), and this pod requests others
  cure: Remove the annotation from the namespace, or make nodeSelector and placement in Rook consistent with it. On OpenShift the annotation is openshift.io/node-selector; an empty value lifts it. With useAllNodes, Rook then takes the empty disks of these nodes, so limit spec.storage first.
  look:
  - 'Namespace/{object_ns} metadata.annotations.scheduler\.alpha\.kubernetes\.io/node-selector'
  - 'Namespace/{object_ns} metadata.annotations.openshift\.io/node-selector'
  run:
  - {changes: 'kubectl annotate namespace {object_ns} scheduler.alpha.kubernetes.io/node-selector-', if: 'if its pods may run on all nodes', hazard: loosen-security}
  - {changes: 'kubectl annotate namespace {object_ns} --overwrite openshift.io/node-selector=', if: 'the same on OpenShift', hazard: loosen-security}
  seen: 'Error creating: pods "rook-ceph-osd-0-" is forbidden: pod node label selector conflicts with its namespace node label selector'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/podnodeselector/admission.go
- id: kubernetes-pod-tolerations-possibly-merged-namespace-default
  says: 'pod tolerations (possibly merged with namespace default tolerations) conflict with its'
  lasts: true
  means: 'the pod tolerates taints that its namespace does not allow (annotation scheduler.alpha.kubernetes.io/tolerationsWhitelist, or the same list for the whole cluster)'
  cure: 'Add the tolerations of Rook and of the CSI drivers to the list in the annotation of the namespace, or remove the annotation.'
  look: ['Namespace/{object_ns} metadata.annotations.scheduler\.alpha\.kubernetes\.io/tolerationsWhitelist']
  run:
  - {changes: 'kubectl edit namespace {object_ns}', if: 'to add the tolerations to the list', hazard: loosen-security}
  - {changes: 'kubectl annotate namespace {object_ns} scheduler.alpha.kubernetes.io/tolerationsWhitelist-', if: 'or, to allow all', hazard: loosen-security}
  seen: 'Error creating: pods "csi-rbdplugin-" is forbidden: pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/podtolerationrestriction/admission.go
- id: kubernetes-pod-unbound-immediate-persistentvolumeclaims
  says: 'pod has unbound immediate PersistentVolumeClaims'
  means: the volume that the pod needs has not been created yet
  cure: Create the StorageClass of its PVC if that is missing, or get the provisioner of that class to run. If the PVC names no class and there is no default one, set a default. The PVC's events show any other reason. The pod starts automatically when the PVC is bound.
  look: ['StorageClass/{storageclass} provisioner']
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- id: kubernetes-preempting-accommodate-higher-priority-pod
  says: 'preempting to accommodate a higher priority pod'
  lasts: true
  means: the scheduler preempted this pod to make room for one with a higher priority
  cure: 'Its controller recreates it where there is room. If it must not happen again, give it a priorityClassName of its own, or add a node: the requests of all pods together are more than the nodes have.'
  look: ['Object spec.priorityClassName']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"priorityClassName":"<class>"}}}}''', if: 'for a workload of your own'}
  seen: 'default-scheduler: preempting to accommodate a higher priority pod'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/preemption/preemption.go
- id: kubernetes-preempting-accommodate-higher-priority-pod-scheduler-removed-ceph
  says: 'preempting to accommodate a higher priority pod'
  in: [rook-ceph-mon, rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds, rook-ceph-rgw]
  if: ['CephCluster no spec.priorityClassNames']
  lasts: true
  means: the scheduler preempted this Ceph daemon for a pod with a higher priority, since priorityClassNames of the CephCluster is empty
  cure: 'Set spec.priorityClassNames of the CephCluster: system-node-critical for mon and osd, system-cluster-critical for mgr. Then make sure that the nodes have room for the requests of all pods.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'when all PGs are active+clean (monitors, managers and OSDs restart one after the other)'}
  seen: 'default-scheduler: preempting to accommodate a higher priority pod'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: kubernetes-provisioning-failed-pvc
  says: 'provisioning failed for PVC "{claim}"'
  weak: true
  means: the volume of PVC {claim} could not be created for the node that was chosen for the pod
  cure: Check the events of the PVC, which give the reason. The scheduler tries another node automatically.
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "data-db-0"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-running-prebind-plugin-volumebinding-binding-volumes
  says: 'running PreBind plugin "VolumeBinding": binding volumes'
  weak: true
  means: the pod has a node, but the volume of its PVC was not created within ten minutes
  cure: 'If the PVC has no events at all, no provisioner serves its StorageClass: install that driver, or get its controller pods to run. Otherwise fix the error of the CSI provisioner in those events, such as a wrong parameter or Secret in the StorageClass, or storage that is full or does not respond.'
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- id: kubernetes-same-name-readwriteoncepod-access-mode
  says: 'with the same name and ReadWriteOncePod access mode'
  means: another pod already uses the PVC, which allows one pod only
  cure: Wait for the other pod to end, or stop it if this one is to replace it. Otherwise give this pod a PVC of its own. Do not recreate the PVC to change its access mode.
  seen: '0/3 nodes are available: 1 node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go
- id: kubernetes-taint-critical-addons-only
  says: 'taint {...}CriticalAddonsOnly'
  lasts: true
  means: the nodes with room are reserved for the system's own pods (taint CriticalAddonsOnly), as servers of K3s and RKE2 and system pools of AKS often are
  cure: Add other nodes for storage and applications. If Ceph is to run on these, tolerate CriticalAddonsOnly in spec.placement.all of the CephCluster. With useAllNodes, Rook then takes the empty disks of these nodes, so limit spec.storage first.
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'If pods on these nodes use Ceph volumes, add the taint to nodePlugin.tolerations of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS).'
  look: ['CephCluster spec.placement.all.tolerations']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if Ceph shall run there, to tolerate it in spec.placement.all'}
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'for CSI_PLUGIN_TOLERATIONS, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'for nodePlugin.tolerations, from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {CriticalAddonsOnly: true}.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-ebs-csi-aws-agent-not-ready
  says: 'taint {...}ebs.csi.aws.com/agent-not-ready'
  refuted_by: ['Pods kube-system app=ebs-csi-node ready']
  means: 'the EBS driver has not started on these nodes yet'
  cure: Bring the pod ebs-csi-node on these nodes to Running; it removes the taint itself. If the driver is not used, remove the taint from the node group.
  look: ['Pods kube-system app=ebs-csi-node']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {ebs.csi.aws.com/agent-not-ready: }.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/install.md
- id: kubernetes-taint-karpenter-sh-disrupted
  says: 'taint {...}karpenter.sh/disrupted'
  means: 'Karpenter is about to remove these nodes'
  cure: 'Wait for the new node. Keep nodes with monitors or OSDs out of it: annotate them or their pods with karpenter.sh/do-not-disrupt: "true", or use a NodePool without consolidation.'
  run:
  - {changes: 'kubectl annotate node <node> --overwrite karpenter.sh/do-not-disrupt=true', if: 'for each node with monitors or OSDs'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {karpenter.sh/disrupted: }.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/09ae891010dcbbe5e6def9b1439fd7681d057aea/pkg/apis/v1/taints.go
- id: kubernetes-taint-karpenter-sh-unregistered
  says: 'taint {...}karpenter.sh/unregistered'
  means: 'Karpenter has started these nodes but not registered them yet'
  cure: Wait a minute. If it persists, check the conditions of the NodeClaim and the Karpenter log.
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {karpenter.sh/unregistered: }.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/09ae891010dcbbe5e6def9b1439fd7681d057aea/pkg/apis/v1/taints.go
- id: kubernetes-taint-node-cilium-agent-not-ready
  says: 'taint {...}node.cilium.io/agent-not-ready'
  refuted_by: ['Pods kube-system k8s-app=cilium ready']
  means: 'the Cilium agent has not started on these nodes yet'
  cure: Bring the Cilium pod on these nodes to Running; the agent removes the taint itself.
  look: ['Pods kube-system k8s-app=cilium']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cilium.io/agent-not-ready: true}.'
  source: https://github.com/cilium/cilium/blob/38ad0ab17b140a79058b49ab46529fabde4126e4/Documentation/installation/taints.rst
- id: kubernetes-taint-node-cloudprovider-kubernetes-shutdown
  says: 'taint {...}node.cloudprovider.kubernetes.io/shutdown'
  means: the virtual machines of these nodes are stopped in the cloud
  cure: Start the machines again.
  risky:
    loses: OSDs on the disks of these machines may hold the last replica, so keep the disks until all PGs are active+clean
    advice: If they are gone permanently, replace their monitors and OSDs, then delete the Nodes.
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cloudprovider.kubernetes.io/shutdown: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-cloudprovider-kubernetes-uninitialized
  says: 'taint {...}node.cloudprovider.kubernetes.io/uninitialized'
  means: no cloud controller has initialized this node
  cure: Fix the cloud-controller-manager. On a cluster without a cloud remove --cloud-provider=external from the kubelet and then the taint.
  run:
  - {changes: 'kubectl taint node {node} node.cloudprovider.kubernetes.io/uninitialized-', if: 'without a cloud, after the flag is gone from the kubelet'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cloudprovider.kubernetes.io/uninitialized: true}.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-disk-pressure
  says: 'taint {...}node.kubernetes.io/disk-pressure'
  means: the disk of the node with images and logs is nearly full
  cure: Remove unused images and old logs from this disk, or make it larger. The taint clears a few minutes later. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: '0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-memory-pressure
  says: 'taint {...}node.kubernetes.io/memory-pressure'
  means: 'the nodes that could take this pod are short of memory'
  cure: Stop or limit what uses the memory of the node, or add memory. The taint clears a few minutes later. Do not stop or limit Ceph daemons for that, although they often use the most.
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/memory-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-network-unavailable
  says: 'taint {...}node.kubernetes.io/network-unavailable'
  means: 'the pod network of these nodes is not set up yet'
  cure: Bring the pods of the network plugin on these nodes to Running. On a cloud whose routes are created by its controller, check the cloud-controller-manager.
  look: ['Node status.conditions.*.reason']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-not-ready
  says: 'taint {...}node.kubernetes.io/not-ready'
  means: the nodes that could take this pod are not Ready
  cure: 'Bring the node back first: check its kubelet, its container runtime and its network plugin. The taint clears automatically.'
  look: ['Node status.conditions.*.reason']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-out-service
  says: 'taint {...}node.kubernetes.io/out-of-service'
  means: someone marked these nodes as out of service, so that their volumes could move
  cure: 'Remove the taint once the node has been rebooted and is Ready again. Never remove it before the reboot: the node might still write to volumes that moved.'
  run:
  - {changes: 'kubectl taint node {node} node.kubernetes.io/out-of-service-', if: 'only when the node was rebooted and is Ready', hazard: unfence}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-pid-pressure
  says: 'taint {...}node.kubernetes.io/pid-pressure'
  means: the nodes that could take this pod are near their process limit
  cure: Look for the program that starts so many processes or threads ("ps -eLf"), and stop it. The taint clears a few minutes later. Do not stop or limit Ceph daemons for that, although they often use the most.
  run:
  - {reads: 'ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/pid-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-unreachable
  says: 'taint {...}node.kubernetes.io/unreachable'
  means: the nodes that could take this pod do not respond to the control plane
  cure: Bring the node or its network back. Treat a node as lost only when it is known to be powered off.
  risky:
    loses: a node that still runs can corrupt the volumes that are taken from it, so make sure that it is powered off
    advice: If it is lost permanently, give it the out-of-service taint, and delete the Node when its volumes have moved. Monitors then move automatically.
  run:
  - {destroys: 'kubectl taint node <lost node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if the node is lost for good and powered off, to free its volumes'}
  - {disrupts: 'kubectl delete node <lost node>', if: 'when they have moved', hazard: irreversible}
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-kubernetes-unschedulable
  says:
  - 'taint {...}node.kubernetes.io/unschedulable'
  - 'node(s) were unschedulable'
  means: the nodes that could take this pod are cordoned
  cure: Uncordon the node when its maintenance is over.
  run:
  - {changes: 'kubectl uncordon {node}', if: 'when its maintenance is over'}
  seen:
  - '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unschedulable: }.'
  - '0/3 nodes are available: 1 node(s) were unschedulable.'
  source:
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  - https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go
- id: kubernetes-taint-node-role-kubernetes-control-plane
  says: 'taint {...}node-role.kubernetes.io/control-plane'
  lasts: true
  means: the only nodes with room run the control plane, which accepts no other pods
  cure: 'Add worker nodes. In a small cluster let the control plane run workloads, too: remove the taint from its nodes, or tolerate it in spec.placement.all of the CephCluster and under controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_PROVISIONER_TOLERATIONS). With useAllNodes, Rook then takes the empty disks of these nodes, so limit spec.storage first.'
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'If pods on these nodes use Ceph volumes, add the taint to nodePlugin.tolerations of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS).'
  run:
  - {changes: 'kubectl taint nodes -l node-role.kubernetes.io/control-plane node-role.kubernetes.io/control-plane-', if: 'in a small cluster, to let all pods onto the control plane', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to tolerate it in spec.placement.all'}
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'and for the CSI pods, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-taint-node-role-kubernetes-etcd
  says: 'taint {...}node-role.kubernetes.io/etcd'
  lasts: true
  means: the nodes with room are reserved for etcd, as Rancher sets them up
  cure: Leave them to etcd if you can, since Ceph would slow its disks down, and add worker nodes.
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'If pods on these nodes use Ceph volumes, add the taint to nodePlugin.tolerations of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS).'
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'only if pods there use Ceph volumes, for CSI_PLUGIN_TOLERATIONS up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20, for nodePlugin.tolerations', hazard: stop-io}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/etcd: true}.'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: kubernetes-taint-tobedeleted-bycluster-autoscaler
  says: 'taint {...}ToBeDeletedByClusterAutoscaler'
  means: 'the cluster autoscaler is about to remove these nodes'
  cure: 'Wait for another node. Keep nodes with monitors or OSDs: annotate them with cluster-autoscaler.kubernetes.io/scale-down-disabled: "true". If the taint was left behind, remove it.'
  run:
  - {changes: 'kubectl annotate node <node> --overwrite cluster-autoscaler.kubernetes.io/scale-down-disabled=true', if: 'for each node with monitors or OSDs'}
  - {changes: 'kubectl taint node <node> ToBeDeletedByClusterAutoscaler-', if: 'if the taint was left behind'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {ToBeDeletedByClusterAutoscaler: 1767225600}.'
  source: https://github.com/kubernetes/autoscaler/blob/0af55ac5aff4ee6935ceefd6d84b4a23f3c0fa90/cluster-autoscaler/utils/taints/taints.go
- id: kubernetes-taints-pod-did-not-tolerate
  says: 'had taints that the pod didn''t tolerate'
  means: the free nodes have taints that this pod does not tolerate
  cure: 'Add a toleration at the source (for Ceph daemons spec.placement of the CephCluster), or remove the taint if it is a leftover. With useAllNodes, Rook then takes the empty disks of these nodes. Do not remove or tolerate taints that begin with node.kubernetes.io/: fix the node instead.'
  look: ['Node spec.taints.*.key']
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'kubectl taint node {node} <key>-', if: 'if the taint is a leftover, and is not out-of-service'}
  seen: '0/3 nodes are available: 3 node(s) had taints that the pod didn''t tolerate.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-too-many-pods
  says: 'Too many pods'
  means: the node has reached its maximum number of pods (110 by default)
  cure: Raise maxPods in the kubelet configuration, if the pod network has addresses for them, or add a node.
  look: ['Node status.capacity.pods']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising maxPods in the configuration of the kubelet'}
  seen: '0/1 nodes are available: 1 Too many pods.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-unrecognized-feature-gate
  says: 'unrecognized feature gate: {gate}'
  in: [kube-apiserver, kube-controller-manager, kube-scheduler]
  lasts: true
  means: this version of Kubernetes has dropped the feature gate {gate}, which the configuration of the control plane still sets
  cure: Remove {gate} from --feature-gates in the configuration of the control plane and of the kubelets, then continue with the upgrade. On Talos it is set under cluster.apiServer.extraArgs of the machine configuration.
  seen: 'E0601 05:14:46.761948 1 run.go:72] "command failed" err="unrecognized feature gate: UserNamespacesPodSecurityStandards"'
  source: https://github.com/siderolabs/talos/issues/13480
- id: kubernetes-untolerated-taint
  says: 'had untolerated taint'
  means: the free nodes have a taint that this pod does not tolerate
  cure: 'Add a toleration at the source (for Ceph daemons spec.placement of the CephCluster), or remove the taint if it is a leftover. With useAllNodes, Rook then takes the empty disks of these nodes. Do not remove or tolerate taints that begin with node.kubernetes.io/: fix the node instead.'
  look: ['Node spec.taints.*.key']
  possible_fields: ['CephCluster spec.placement']
  run:
  - {changes: 'kubectl taint node {node} <key>-', if: 'if the taint is a leftover, and is not out-of-service'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: database}.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-untolerated-taint-in-csi
  says: 'had untolerated taint'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  overrides: [kubernetes-did-not-match-pod-node-affinity-selector]
  lasts: true
  means: 'the free nodes have a taint that this pod of the CSI drivers does not tolerate'
  cure: 'Add the taint of the message to tolerations under controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_PROVISIONER_TOLERATIONS in ConfigMap rook-ceph-operator-config). The node plugins need it only where pods use Ceph volumes.'
  risky:
    interrupts: the change restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts, so stop the pods that use them first
    advice: 'If pods on these nodes use Ceph volumes, add the taint to nodePlugin.tolerations of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS).'
  look: ['Node spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to add the toleration, up to Rook 1.19', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20', hazard: stop-io}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: storage}.'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: kubernetes-volume-node-affinity-conflict
  says: 'had volume node affinity conflict'
  means: the volume of this pod is on a node or in a zone where the pod cannot run
  cure: 'Bring back or uncordon the node of the volume: a local volume can be used only there. For cloud disks add a node in their zone. nodeAffinity of the PersistentVolume names it.'
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  run:
  - {changes: 'kubectl uncordon <node of the volume>', if: 'if the node of the volume is cordoned and its maintenance is over'}
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-waiting-ephemeral-volume-controller-create
  says: 'waiting for ephemeral volume controller to create the persistentvolumeclaim "{claim}"'
  weak: true
  means: this pod gets a volume of its own each time it is created, and its PVC {claim} does not exist yet
  cure: 'That takes a moment. If it persists, the kube-controller-manager may not create the PVC: look for a ResourceQuota of the namespace, and for an older PVC of this name.'
  seen: '0/3 nodes are available: waiting for ephemeral volume controller to create the persistentvolumeclaim "app-0-scratch".'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
