messages:
- id: csi-computed-topology-label-prefix-node-exceeds-length
  says: 'computed topology label prefix "{prefix}" for node exceeds length limits'
  lasts: true
  means: 'the name of the CSI driver is too long for topology labels: {prefix} has more than 63 characters'
  cure: Disable topology for this driver, or install it in a namespace (or under a name) that is shorter. Volumes keep the name of the driver that created them, so do not rename a driver in use.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'to switch topology off, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <csi driver> --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'to switch topology off, from Rook 1.20', hazard: stop-io}
  seen: 'computed topology label prefix "topology.a-very-long-name-of-a-namespace-for-storage.rbd.csi.ceph.com" for node exceeds length limits'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- id: csi-create-rbd-image-ret-95-operation-not-supported
  says: 'failed to create rbd image: rbd: ret=-95, Operation not supported'
  lasts: true
  means: parameter pool of the StorageClass names an erasure coded pool, which cannot hold the header of an image
  cure: 'Recreate the StorageClass with a replicated pool in parameter pool, and the erasure coded one in dataPool.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a replicated pool in pool and the erasure coded one in dataPool'}
  seen: 'rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/issues/1500
- id: csi-does-not-support-block-volume-provisioning
  says: 'does not support block volume provisioning'
  means: the provisioner of this StorageClass creates only volumes with a filesystem, and OSDs need raw block devices
  cure: 'Name a StorageClass that can create block volumes in volumeClaimTemplates of the device set, keeping the template names, then delete the PVCs that are Pending and were never bound. For unused disks of the nodes themselves name them in spec.storage.nodes instead, without PVCs: Rook overwrites them.'
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.storageClassName']
  seen: rancher.io/local-path does not support block volume provisioning
  source: https://github.com/rancher/local-path-provisioner/issues/463
- id: csi-duplicate-label-found-domain-labels
  says: 'duplicate label "{label}" found in domain labels'
  lasts: true
  means: 'the driver is told twice to take its topology from the node label {label}, and so does not start'
  cure: 'Name {label} only once in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS). The pods then start automatically.'
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_TOPOLOGY_DOMAIN_LABELS', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20, for nodePlugin.topology.domainLabels', hazard: stop-io}
  seen: 'duplicate label "topology.kubernetes.io/zone" found in domain labels'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- id: csi-empty-datapool-name-provision-volume
  says: 'empty datapool name to provision volume from'
  lasts: true
  means: dataPool is set in the StorageClass, but is empty
  cure: 'Recreate the StorageClass with the name of an erasure coded pool in dataPool, or leave the parameter out.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with an erasure coded pool in dataPool, or without dataPool'}
  seen: 'rpc error: code = InvalidArgument desc = empty datapool name to provision volume from'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go'
- id: csi-empty-imagefeatures-parameter
  says: 'empty imageFeatures parameter'
  lasts: true
  means: imageFeatures is set in the StorageClass, but is empty
  cure: 'Recreate the StorageClass with imageFeatures: layering, or leave the parameter out.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with layering in imageFeatures, or without imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = empty imageFeatures parameter'
  source: 'https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go'
- id: csi-empty-namespace-name-provision-volume
  says: 'empty namespace name to provision volume from'
  lasts: true
  means: radosNamespace is set in the StorageClass, but is empty
  cure: 'Recreate the StorageClass without radosNamespace. A RADOS namespace is selected by clusterID: take it from status.info.clusterID of the CephBlockPoolRadosNamespace.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without radosNamespace'}
  seen: 'rpc error: code = InvalidArgument desc = empty namespace name to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-empty-pool-name-topologyconstrainedpools-provision
  says:
  - 'empty pool name or topologyConstrainedPools to provision volume'
  - 'missing or empty pool name to provision volume from'
  means: the StorageClass has no parameter pool
  cure: Delete the StorageClass and recreate it with parameters.pool set to the name of a CephBlockPool.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with the name of a CephBlockPool in parameters.pool'}
  seen:
  - 'rpc error: code = InvalidArgument desc = missing required parameter: empty pool name or topologyConstrainedPools to provision volume'
  - 'rpc error: code = InvalidArgument desc = missing or empty pool name to provision volume from'
  source:
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
  - https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-empty-volume-name-prefix-provision
  says: 'empty volume name prefix to provision volume from'
  lasts: true
  means: volumeNamePrefix is set in the StorageClass, but is empty
  cure: Recreate the StorageClass without volumeNamePrefix; images are then named csi-vol- and a number. Waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without volumeNamePrefix'}
  seen: 'rpc error: code = InvalidArgument desc = empty volume name prefix to provision volume from'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-failed-parse-strconv-parseuint
  says: 'desc = failed to parse {field} {word}: strconv.ParseUint'
  lasts: true
  means: '{field} of the StorageClass is {word}, and must be a plain number without a unit'
  cure: 'Recreate the StorageClass with {field} as a number, sizes in bytes: for example "4194304" instead of 4M. Waiting PVCs are retried automatically.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a plain number for {field}'}
  seen: 'rpc error: code = InvalidArgument desc = failed to parse objectSize 4M: strconv.ParseUint: parsing "4M": invalid syntax'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-feature-requires-set
  says: 'feature {one} requires {other} to be set'
  means: 'imageFeatures of the StorageClass has {one} without {other}'
  cure: 'Recreate the StorageClass with both features, for example imageFeatures: layering,exclusive-lock,object-map,fast-diff.'
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {other} added to imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = feature fast-diff requires object-map to be set'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-found-unknown-parameter-key-reserved-namespace-csi
  says: 'found unknown parameter key "{key}" with reserved namespace csi.storage.k8s.io/'
  lasts: true
  means: 'the StorageClass has the parameter {key}, which no sidecar recognizes: it is mistyped'
  cure: Recreate the StorageClass and correct the name of the parameter. Rook's examples in deploy/examples/csi have all that are needed.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with {key} corrected in the file'}
  seen: 'failed to strip CSI Parameters of prefixed keys: found unknown parameter key "csi.storage.k8s.io/fs-type" with reserved namespace csi.storage.k8s.io/'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-fstype-specified-parameters-both
  says: 'fstype specified in parameters with both "fstype" and'
  means: 'the StorageClass names the file system twice, with the old parameter fstype and the new csi.storage.k8s.io/fstype'
  cure: Delete the StorageClass and recreate it with csi.storage.k8s.io/fstype alone. Existing volumes are not touched.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'without the old parameter fstype'}
  seen: 'failed to provision volume with StorageClass "block": fstype specified in parameters with both "fstype" and "csi.storage.k8s.io/fstype" keys'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-generating-accessibility-requirements-no-available
  says: 'error generating accessibility requirements: no available topology found'
  means: topology is turned on for the driver, but no node reports which zone it is in
  cure: Label the nodes with the failure domains that the driver uses, then restart its node plugin pods, which register the zones. Or turn topology off for the driver. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each node and label'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or without topology, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or without topology, from Rook 1.20', hazard: stop-io}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no available topology found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
- id: csi-generating-accessibility-requirements-no-available-ceph-csi-3
  says: 'error generating accessibility requirements: no available topology found'
  if: ['CephCluster no spec']
  releases: 'ceph-csi =3.12.0'
  lasts: true
  means: ceph-csi 3.12.0 ships a csi-provisioner that asks for the zones of the nodes, even where nothing uses them
  cure: Add --immediate-topology=false to the arguments of the container csi-provisioner. Waiting PVCs are then retried. ceph-csi 3.12.1 and later do not need it; an upgrade restarts the node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {disrupts: 'kubectl -n {operator_ns} edit deployment <provisioner>', if: 'until the upgrade, for the arguments of csi-provisioner'}
  seen: 'failed to provision volume with StorageClass "csi-rbd-sc": error generating accessibility requirements: no available topology found'
  source: https://github.com/ceph/ceph-csi/commit/55f221ff5
- id: csi-generating-accessibility-requirements-no-available-rook-before-1-15
  says: 'error generating accessibility requirements: no available topology found'
  releases: 'rook <1.15.0'
  means: csi-provisioner 5 has Topology enabled, which Rook before 1.15 does not disable, and the nodes have no topology labels
  cure: Remove the newer images from the settings of the operator (ROOK_CSI_PROVISIONER_IMAGE, ROOK_CSI_CEPH_IMAGE and the like), so that Rook uses those of its version; or upgrade Rook to 1.15 or later. Only if you want topology, set CSI_ENABLE_TOPOLOGY and label the nodes. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE', 'ConfigMap/rook-ceph-operator-config data.ROOK_CSI_CEPH_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":null}}''', if: 'if the nodes reach the public registries'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_CEPH_IMAGE":null}}''', if: 'likewise, unless ceph-fuse or rbd-nbd is in use (all node plugins restart)'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no available topology found'
  source: https://github.com/ceph/ceph-csi/issues/4777
- id: csi-internal-error-occurred-default-storageclasses-found
  says: 'Internal error occurred: {count} default StorageClasses were found'
  lasts: true
  means: '{count} StorageClasses are marked as default, and this version of Kubernetes allows only one'
  cure: Remove the annotation storageclass.kubernetes.io/is-default-class from all but one. PVCs that name their class work meanwhile.
  run:
  - {changes: 'kubectl annotate storageclass <class> storageclass.kubernetes.io/is-default-class-', if: 'for all of them but one'}
  seen: 'persistentvolumeclaims "data" is forbidden: Internal error occurred: 2 default StorageClasses were found'
  source: https://github.com/kubernetes/kubernetes/blob/04791b4906602ffda5ccf9bc4c84d3329f1d7080/plugin/pkg/admission/storage/storageclass/setdefault/admission.go
- id: csi-invalid-feature
  says: 'desc = invalid feature'
  means: imageFeatures of the StorageClass has a value that ceph-csi does not recognize, or spaces between the values
  cure: Recreate the StorageClass. Allowed values are layering, exclusive-lock, object-map, fast-diff, deep-flatten and journaling, with commas and no spaces.
  look: ['StorageClass/{storageclass} parameters.imageFeatures']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with imageFeatures corrected in the file'}
  seen: 'rpc error: code = InvalidArgument desc = invalid feature  exclusive-lock'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/rbd_util.go
- id: csi-missing-domain-labels-node
  says: 'missing domain labels [{...}] on node'
  lasts: true
  means: 'the driver is told to take its topology from node labels (--domainlabels) that the node does not have'
  cure: Give every node these labels. Or, if no StorageClass uses topology, remove them from nodePlugin.topology.domainLabels of the Driver and of its chart, from CSI_TOPOLOGY_DOMAIN_LABELS of the Rook operator, or from topology.domainLabels of the chart ceph-csi-rbd, whose version 3.12.0 sets them by default. That restarts all node plugins, so do not do it while rbd-nbd mounts are in use.
  run:
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'if you want topology, for each label and node'}
  - {disrupts: 'kubectl -n {object_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'if you want none and a Driver sets them, unless rbd-nbd is in use', hazard: stop-io}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if you want none, without Rook and Helm, to take --domainlabels out, unless rbd-nbd is in use', hazard: stop-io}
  seen: 'missing domain labels [failure-domain/region failure-domain/zone] on node "w1"'
  source: https://github.com/ceph/ceph-csi/issues/4775
- id: csi-missing-required-parameter-imagefeatures
  says: 'missing required parameter imageFeatures'
  lasts: true
  means: this old version of ceph-csi requires imageFeatures to be set, and the StorageClass, or the volume if it was created by hand, does not set them
  cure: 'Recreate the StorageClass with imageFeatures: layering. A PersistentVolume that was created by hand needs it in spec.csi.volumeAttributes, which cannot be changed in place: first set its reclaim policy to Retain, and save it and its PVC as YAML. Rook 1.9 and later (ceph-csi 3.6) no longer need it.'
  risky:
    loses: deleting a PVC or PersistentVolume can delete its data in Ceph unless the reclaim policy of the PersistentVolume is Retain, so check that first
    advice: Then stop its pods, delete both, and recreate them with that change, without uid and resourceVersion in spec.claimRef.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'unless the volume was created by hand, with layering as imageFeatures'}
  seen: 'rpc error: code = InvalidArgument desc = missing required parameter imageFeatures'
  source: https://github.com/ceph/ceph-csi/blob/v3.5.1/internal/rbd/controllerserver.go
- id: csi-no-topology-key-found-node
  says: 'no topology key found for node {node_name}'
  means: 'topology is turned on for the driver, but no node plugin has reported a zone for node {node_name}'
  cure: 'Check that a node plugin pod runs on {node_name}. Label the node with the keys in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS), and delete that pod, so that it reports them. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node {node_name} <label>=<value>', if: 'for each label that the driver uses'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then, for its node plugin there, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": error generating accessibility requirements: no topology key found for node worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
- id: csi-none-topology-constrained-pools-matched-domainlabel
  says: 'none of the topology constrained pools matched {...}DomainLabel:{prefix}/{label} DomainValue:'
  lasts: true
  means: 'domainLabel in topologyConstrainedPools of the StorageClass has the whole label {prefix}/{label}, and ceph-csi compares only the part after the slash'
  cure: 'Recreate the StorageClass with domainLabel: {label}, without the prefix, in every entry of topologyConstrainedPools. Its parameters cannot be changed; existing volumes are not touched, and pending PVCs are retried automatically.'
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with only {label} as domainLabel in every entry'}
  seen: 'none of the topology constrained pools matched requested topology constraints : pools (&[{PoolName:a DataPoolName: DomainSegments:[{DomainLabel:topology.kubernetes.io/zone DomainValue:fra-dc2}]}]) requested topology ({})'
  source: https://github.com/ceph/ceph-csi/issues/5770
- id: csi-none-topology-constrained-pools-matched-requested
  says: 'none of the topology constrained pools matched requested topology'
  means: no pool in topologyConstrainedPools of the StorageClass is in the zone of the pod
  cure: Recreate the StorageClass with a pool for this zone in topologyConstrainedPools, or let the pod run in a zone that has one.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a pool for this zone in topologyConstrainedPools'}
  seen: 'none of the topology constrained pools matched requested topology constraints : pools ([]) requested topology ({})'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- id: csi-not-allowed-topologies
  says: 'is not in allowed topologies'
  lasts: true
  means: the pod is to run on a node whose zone is not among allowedTopologies of the StorageClass
  cure: Let the pod run in one of these zones with a nodeAffinity, or recreate the StorageClass with allowedTopologies that include the zone of this node.
  look: ['StorageClass/{storageclass} allowedTopologies']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the zone of this node shall be allowed, with it in allowedTopologies'}
  seen: 'error generating accessibility requirements: selected node ''"worker-1"'' topology ''map[topology.rook-ceph.rbd.csi.ceph.com/zone:c]'' is not in allowed topologies: [map[topology.rook-ceph.rbd.csi.ceph.com/zone:a]]'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go'
- id: csi-objectsize-not-power-2
  says: 'objectSize {size} is not power of 2'
  lasts: true
  means: objectSize of the StorageClass is {size}, but Ceph requires a power of two
  cure: Recreate the StorageClass with an objectSize such as 4194304 (4 MiB, as without the parameter).
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with objectSize "4194304" or without it'}
  seen: 'rpc error: code = InvalidArgument desc = objectSize 5000000 is not power of 2'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-parse-json-encoded-topology-constrained-pools
  says: 'failed to parse JSON encoded topology constrained pools parameter'
  lasts: true
  means: topologyConstrainedPools of the StorageClass is not a valid JSON list, usually due to a missing comma, quote or bracket
  cure: Correct the list and recreate the StorageClass with it. Deleting a StorageClass touches no volume, and waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with valid JSON in topologyConstrainedPools'}
  seen: 'failed to parse JSON encoded topology constrained pools parameter ([ {"poolName":"zone-a" ]): invalid character'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/topology.go
- id: csi-pool-not-found-ceph-cluster
  says: 'pool ({pool}) not found in Ceph cluster'
  means: 'pool {pool}, named by the StorageClass, does not exist in Ceph'
  cure: Create CephBlockPool {pool}, or recreate the StorageClass with the right pool if the name is mistyped. The data pool of a CephFilesystem is called <file system>-data0 or <file system>-<pool name>.
  look: ['StorageClass/{storageclass} parameters.pool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'if the name is mistyped, with the right pool in the file'}
  seen: 'rpc error: code = Internal desc = pool not found: pool (replicapool) not found in Ceph cluster'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/util/cephcmds.go
- id: csi-provision-volume-storageclass-2-no-such-file
  says: 'failed to provision volume with StorageClass "{class}": {...}failed to create rbd image: rbd: ret=-2, No such file'
  if: ['StorageClass/{class} parameters.dataPool']
  lasts: true
  means: 'pool {value}, which StorageClass {class} names as dataPool, does not exist in Ceph'
  cure: Create {value} as a CephBlockPool, or recreate StorageClass {class} with a dataPool that exists. Deleting a StorageClass touches no volume, and waiting PVCs are retried automatically.
  run:
  - {reads: 'kubectl get storageclass {class} -o yaml > {class}.yaml'}
  - {changes: 'kubectl replace --force -f {class}.yaml', if: 'if {value} is the wrong name, with a dataPool that exists'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-ec": rpc error: code = Internal desc = failed to create rbd image: rbd: ret=-2, No such file or directory'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/librbd/image/CreateRequest.cc
- id: csi-provisioner-cannot-list-resource-nodes
  says: 'provisioner" cannot list resource "nodes"'
  if: ['CephCluster no spec']
  releases: 'ceph-csi >=3.12.0, ceph-csi <3.12.2'
  lasts: true
  means: the chart of this version of ceph-csi lets csi-provisioner read nodes only if topology is set, and without that permission it creates no volumes
  cure: Allow get, list and watch on nodes and on csinodes (storage.k8s.io) in the ClusterRole of the ServiceAccount in the message, and delete the provisioner pods. Chart 3.12.2 and later allow it; an upgrade restarts the node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  run:
  - {changes: 'kubectl edit clusterrole <role of the service account>', if: 'until the upgrade', hazard: loosen-security}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <provisioner pods>', if: 'after that'}
  seen: 'failed to list *v1.Node: nodes is forbidden: User "system:serviceaccount:ceph-csi-rbd:ceph-csi-rbd-provisioner" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/ceph/ceph-csi/issues/4800
- id: csi-connecting-failed-ret-95-no-auth-method
  says: 'connecting failed: rados: ret=-95, Operation not supported'
  lasts: true
  means: the driver and the mons share no method of authentication, as a ceph.conf turns CephX off for one of them
  cure: Remove the lines that set auth_client_required or auth_supported to none from the ceph.conf of the driver, which is the ConfigMap csi-ceph-conf-override (without Rook, ceph-config) or a volume in its Driver. New pods of the driver read it. If the mons run without CephX, set it to none there instead; do not turn CephX off in Ceph.
  possible_fields: ['ConfigMap/csi-ceph-conf-override data.ceph\.conf']
  seen: 'rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/issues/14926
- id: csi-rados-ret-95-operation-not-supported
  says: 'rados: ret=-95, Operation not supported'
  in: [ProvisioningFailed, csi-provisioner, csi-rbdplugin]
  unless: 'volume deletion failed'
  lasts: true
  means: parameter pool of the StorageClass names an erasure coded pool, which cannot hold the names and headers of images
  cure: 'Recreate the StorageClass with a replicated pool in parameter pool, and the erasure coded one in dataPool.'
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with a replicated pool in pool and the erasure coded one in dataPool'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/issues/7188
- id: csi-rados-ret-95-operation-not-supported-in-provisioning-failed
  says: 'rados: ret=-95, Operation not supported'
  in: ['ProvisioningFailed', 'csi-provisioner', 'csi-rbdplugin']
  unless: 'volume deletion failed'
  releases: 'rook >=1.14.0, rook <1.14.2'
  lasts: true
  means: the chart rook-ceph-cluster of this version swaps the two pools in the StorageClass of an erasure coded pool, and names of images cannot be in an erasure coded pool
  cure: Upgrade the chart rook-ceph-cluster to 1.14.2 or a later 1.14 release, with your values, and delete the StorageClass first, since its parameters cannot be changed; volumes are not touched by that. Until then create the StorageClass by hand, with the pool that ends in -metadata in parameter pool, and the erasure coded one in dataPool. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  look: ['StorageClass/{storageclass} parameters.pool', 'StorageClass/{storageclass} parameters.dataPool']
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'until the upgrade, with the values of pool and dataPool swapped'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = rados: ret=-95, Operation not supported'
  source: https://github.com/rook/rook/commit/a420ffa91
- id: csi-required-pool-option-missing-volume-group-parameters
  says: 'required ''pool'' option missing in volume group parameters'
  lasts: true
  means: 'the class of the volume group has no parameter pool, in which Ceph keeps the group'
  cure: Recreate the VolumeGroupSnapshotClass or VolumeGroupReplicationClass with pool set to the pool of the volumes. Existing groups are not touched.
  run:
  - {reads: 'kubectl get <kind> <class> -o yaml > groupclass.yaml', if: 'for the class of the group (volumegroupsnapshotclass or volumegroupreplicationclass)'}
  - {changes: 'kubectl replace --force -f groupclass.yaml', if: 'with the pool of the volumes in the parameters'}
  seen: 'rpc error: code = Internal desc = failed to create volume group "groupsnapshot-1-vg": required ''pool'' option missing in volume group parameters'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/manager.go
- id: csi-source-pvc-storageclass-cannot-empty
  says: 'the source PVC ({claim}) storageclass cannot be empty'
  means: the PVC clones {claim}, which names no StorageClass, so its volume was created by hand and not by the driver
  cure: Such a volume cannot be cloned by a PVC. Create an empty PVC with a StorageClass, and copy the files with a pod that mounts both.
  seen: 'failed to provision volume: error getting handle for DataSource Type PersistentVolumeClaim by Name data: the source PVC (data) storageclass cannot be empty'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-source-volume-pvc-handled-different-csi-driver
  says: 'the source volume {volume} for PVC {claim} is handled by a different CSI driver than requested by StorageClass {class}'
  means: the PVC clones {claim}, whose volume belongs to a different driver than StorageClass {class}, and a driver clones only its own volumes
  cure: Name a StorageClass of the same driver in the new PVC. To move data between drivers, create an empty PVC and copy the files with a pod that mounts both.
  look: ['PersistentVolume/{volume} spec.csi.driver', 'StorageClass/{class} provisioner']
  seen: 'the source volume pvc-1 for PVC shop/data is handled by a different CSI driver than requested by StorageClass rook-cephfs'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/controller.go
- id: csi-storageclass-not-found
  says: 'storageClass "{class}" not found'
  means: StorageClass {class} of the PVC does not exist
  cure: Create StorageClass {class}, or delete the PVC and create it with the name of one that exists. Delete only a PVC that is Pending and was never bound.
  seen: 'storageClass "rook-ceph-block" not found'
  source: https://github.com/kubernetes-sigs/sig-storage-lib-external-provisioner/blob/v13.0.0/controller/controller.go
- id: csi-stripecount-must-specified-when-stripeunit
  says: 'stripeCount must be specified when stripeUnit is specified'
  lasts: true
  means: 'the StorageClass has stripeUnit without stripeCount'
  cure: Recreate the StorageClass with both parameters or with neither, and then the waiting PVCs.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both stripeUnit and stripeCount, or with neither'}
  seen: 'rpc error: code = InvalidArgument desc = stripeCount must be specified when stripeUnit is specified'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-stripeunit-must-specified-when-stripecount
  says: 'stripeUnit must be specified when stripeCount is specified'
  lasts: true
  means: 'the StorageClass has stripeCount without stripeUnit'
  cure: Recreate the StorageClass with both parameters or with neither, and then the waiting PVCs.
  run:
  - {reads: 'kubectl get storageclass {storageclass} -o yaml > {storageclass}.yaml'}
  - {changes: 'kubectl replace --force -f {storageclass}.yaml', if: 'with both stripeUnit and stripeCount, or with neither'}
  seen: 'rpc error: code = InvalidArgument desc = stripeUnit must be specified when stripeCount is specified'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/internal/rbd/controllerserver.go
- id: csi-topologykeys-not-found-any-nodes
  says: 'topologyKeys {...} were not found on any nodes'
  lasts: true
  means: 'no node has the topology labels that the CSI driver reports, so no place can be found for the volume'
  cure: Label the nodes with the topology labels that topology.domainLabels of the Driver (CSI_TOPOLOGY_DOMAIN_LABELS until Rook 1.19) names, then restart the node plugins, which read them only at startup. Or disable topology. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node <node> <label>=<value>', if: 'for each node and label'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'then, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or without topology, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or without topology, from Rook 1.20', hazard: stop-io}
  seen: 'W1223 10:00:00.000000 1 topology.go:341] topologyKeys [topology.rook-ceph.rbd.csi.ceph.com/zone] were not found on any nodes'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
