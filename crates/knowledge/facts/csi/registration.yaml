messages:
- id: csi-csidriver-storage-invalid-spec-field-immutable
  says: 'CSIDriver.storage.k8s.io "{driver}" is invalid: spec{...}field is immutable'
  lasts: true
  means: 'CSIDriver {driver} exists with other settings, and Kubernetes does not let them be changed'
  cure: Delete CSIDriver {driver} and repeat the upgrade immediately, which recreates it. Mounted volumes stay mounted; only new mounts wait until it is back.
  run:
  - {reads: 'kubectl get csidriver {driver} -o yaml > {driver}.yaml'}
  - {changes: 'kubectl delete csidriver {driver}', if: 'right before the upgrade is repeated'}
  seen: 'cannot patch "rbd.csi.ceph.com" with kind CSIDriver: CSIDriver.storage.k8s.io "rbd.csi.ceph.com" is invalid: spec.attachRequired: Invalid value: true: field is immutable'
  source: 'https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/storage/validation/validation.go'
- id: csi-csinode-does-not-contain-driver
  says: 'CSINode {node_name} does not contain driver {driver}'
  refuted_by: ['hop registered']
  means: 'the node plugin of the driver has not registered on node {node_name}'
  cure: 'Delete the node plugin pod on {node_name}, so that it registers again. If none runs there, add the missing toleration: CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config, from Rook 1.20 in the Driver resource. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['Node/{node_name} spec.taints.*.key']
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_TOLERATIONS', 'Driver/{driver} spec.nodePlugin.tolerations']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin of {driver} runs on {node_name}, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'CSINode worker-1 does not contain driver rook-ceph.rbd.csi.ceph.com'
  source: https://github.com/kubernetes-csi/external-attacher/blob/v4.12.0/pkg/controller/csi_handler.go
- id: csi-csinode-does-not-contain-driver-csi-ceph
  says: 'CSINode {node_name} does not contain driver {...}csi.ceph.com'
  if: ['Node status.nodeInfo.kubeletVersion has +k0s', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  lasts: true
  means: 'the kubelet of k0s on {node_name} keeps its files in /var/lib/k0s/kubelet, and the CSI driver registers in another directory'
  cure: 'If all nodes run k0s, set the kubelet directory to /var/lib/k0s/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If k0s was started with --data-dir or --kubelet-root-dir, use that directory.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/lib/k0s/kubelet"}}''', if: 'if all nodes run k0s with its default directory, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/lib/k0s/kubelet"}}}}''', if: 'if all nodes run k0s with its default directory, from Rook 1.20', hazard: stop-io}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : CSINode worker-1 does not contain driver rook-ceph.rbd.csi.ceph.com'
  source: https://docs.k0sproject.io/stable/storage/
- id: csi-csinode-selected-node-not-found
  says: 'CSINode for selected node "{node_name}" not found'
  lasts: true
  means: the PVC waits for node {node_name}, which is gone or where no CSI driver has registered
  cure: If the node is gone for good, remove the annotation volume.kubernetes.io/selected-node from the PVC, so that the scheduler chooses another. If it exists, check its node plugin pods.
  run:
  - {changes: 'kubectl -n {claim_ns} annotate pvc {claim} volume.kubernetes.io/selected-node-', if: 'if node {node_name} is gone for good'}
  seen: 'error generating accessibility requirements: CSINode for selected node "worker-1" not found'
  source: 'https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go'
- id: csi-dial-unix-csi-provisioner-sock-connect
  says: 'dial unix /csi/csi-provisioner.sock: connect:'
  weak: true
  means: the driver container of this controller pod is not running, so the sidecars have nothing to call
  cure: 'Get the container csi-rbdplugin or csi-cephfsplugin in the same pod running: its error is the cause.'
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /csi/csi-provisioner.sock: connect: no such file or directory"'
  source: https://github.com/rook/rook/issues/3312
- id: csi-driver-another-same-name-already-registered
  says: 'for CSI driver "{driver}" failed. Another driver with the same name is already registered'
  means: 'a second node plugin on this node wants the same driver name {driver}: ceph-csi is installed twice, or the old pod has not terminated'
  cure: 'A pod stuck in Terminating must finish terminating first. Of two installations only one can serve {driver}: give the newer one another name before it has volumes (Rook 1.13 to 1.19: CSI_DRIVER_NAME_PREFIX in the ConfigMap rook-ceph-operator-config), since a volume keeps the name of its driver.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_DRIVER_NAME_PREFIX":"<prefix>"}}''', if: 'on Rook 1.13 to 1.19, only if this installation has no volumes yet'}
  seen: 'RegisterPlugin error -- plugin registration failed with err: kubernetes.io/csi: RegisterPlugin for CSI driver "rbd.csi.ceph.com" failed. Another driver with the same name is already registered with a higher supported version: "1.0.0"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_plugin.go
- id: csi-driver-name-csi-ceph-not-found-list
  says: 'driver name {prefix}.{family}.csi.ceph.com not found in the list of registered CSI drivers'
  means: the node plugin of this driver does not run on this node, usually because of a taint that it does not tolerate, or it is not registered there
  cure: 'Add the taint of this node to CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config (from Rook 1.20: tolerations in the Driver resource), or remove the taint, if no node plugin pod runs there. If one runs, delete it, so that it registers again. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['Node spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-{family}plugin,{prefix}.{family}.csi.ceph.com-nodeplugin)''', if: 'if its node plugin runs there, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl taint nodes {node} <key>-', if: 'if none does, and the taint is not wanted'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if the taint is wanted, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io {prefix}.{family}.csi.ceph.com', if: 'from Rook 1.20, for nodePlugin.tolerations', hazard: stop-io}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/8791
- id: csi-driver-name-not-found-list-registered-csi
  says: 'driver name {driver} not found in the list of registered CSI drivers'
  if: ['Node status.nodeInfo.kubeletVersion has +k0s', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  lasts: true
  means: 'the kubelet of k0s keeps its files in /var/lib/k0s/kubelet, and driver {driver} registers in another directory'
  cure: 'If all nodes run k0s, set the kubelet directory to /var/lib/k0s/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If k0s was started with --data-dir or --kubelet-root-dir, use that directory.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/lib/k0s/kubelet"}}''', if: 'if all nodes run k0s with its default directory, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/lib/k0s/kubelet"}}}}''', if: 'if all nodes run k0s with its default directory, from Rook 1.20', hazard: stop-io}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://docs.k0sproject.io/stable/storage/
- id: csi-driver-not-installed-node
  says: '{driver} CSI driver is not installed on the node'
  means: the node plugin of {driver} has not registered on these nodes, so the scheduler places no pod with its volumes on them
  cure: 'Check whether a node plugin pod runs on each node that should run the pod. If none is there, its tolerations or node affinity keep it away: widen them under nodePlugin of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS and CSI_PLUGIN_NODE_AFFINITY), so that it also stays on the nodes where it runs. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['Pods {operator_ns} app={driver}-nodeplugin']
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_TOLERATIONS', 'ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'Driver/{driver} spec.nodePlugin.tolerations', 'Driver/{driver} spec.nodePlugin.affinity']
  seen: '0/3 nodes are available: 3 rook-ceph.rbd.csi.ceph.com CSI driver is not installed on the node.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
- id: csi-error-invalid-driver-name
  says: '"error": "invalid driver name"'
  lasts: true
  means: 'another installation already has a CSI driver of this name: the CSIDriver object exists, and this operator did not create it'
  cure: 'Check what created it: the annotation csi.ceph.io/ownerref names the Driver that owns it. If that one is in use, choose another name. If it is left over from an earlier installation and no other driver pods run, delete the CSIDriver object; that touches no volume, and the operator writes it again.'
  run:
  - {changes: 'kubectl delete csidriver <name>', if: 'only if it is left over and no other driver pods run'}
  seen: '{"level": "error", "msg": "Reconciler error", "controller": "driver", "name": "rook-ceph.rbd.csi.ceph.com", "error": "invalid driver name"}'
  source: https://github.com/rook/rook/issues/17880
- id: csi-failed-get-selected-csinode
  says: 'failed to get selected CSINode {node_name}: csinode'
  means: 'the pod was assigned to node {node_name}, for which Kubernetes has no CSINode: the node was deleted, or its kubelet has not written one'
  cure: If the node is gone, the pod gets another one automatically. If it is there, restart its kubelet, which writes the CSINode; running pods are not affected.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node_name}', if: 'if the node is still there'}
  seen: 'failed to provision volume with StorageClass "rook-ceph-block": failed to get selected CSINode worker-1: csinode.storage.k8s.io "worker-1" not found'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
- id: csi-failed-pull-image-gcr-staging-sig-storage
  says: 'Failed to pull image "gcr.io/k8s-staging-sig-storage/{sidecar}:'
  lasts: true
  means: the image of {sidecar} points to a test registry, where images are deleted after a few months, as in the charts of ceph-csi 3.8, 3.9 and 3.10.0
  cure: Set the repository of this image to registry.k8s.io/sig-storage/{sidecar} in the values of the chart (provisioner.provisioner.image.repository or provisioner.resizer.image.repository). Keep the installed chart version and its other values.
  run:
  - {disrupts: 'helm -n {object_ns} upgrade <release> <chart> --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.provisioner.image.repository=registry.k8s.io/sig-storage/csi-provisioner', if: 'for csi-provisioner, with the chart and the version that are installed'}
  - {disrupts: 'helm -n {object_ns} upgrade <release> <chart> --repo https://ceph.github.io/csi-charts --version <version> --reuse-values --set provisioner.resizer.image.repository=registry.k8s.io/sig-storage/csi-resizer', if: 'the same for csi-resizer'}
  seen: 'Failed to pull image "gcr.io/k8s-staging-sig-storage/csi-provisioner:v3.5.0": rpc error: code = NotFound desc = failed to pull and unpack image'
  source: https://github.com/ceph/ceph-csi/issues/3976
- id: csi-file-exists-socketpath-but-not-socket
  says: 'file exists in socketPath {path} but it''s not a socket'
  lasts: true
  means: something else is where the node plugin wants its socket ({path})
  cure: 'A directory there usually comes from a hostPath mount with the wrong path. Move only that directory away on the node. Then delete the node plugin pod there, if the node has no ceph-fuse or rbd-nbd mounts: they would hang.'
  run:
  - {changes: 'mv <path> <new place>', on: '{node}', if: 'for the path on the node that the pod sees as {path}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'after that, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'file exists in socketPath /registration/rook-ceph.rbd.csi.ceph.com-reg.sock but it''s not a socket.: &{name:x}'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/v2.17.0/pkg/util/util_unix.go
- id: csi-found-list-registered-csi-drivers
  says: 'found in the list of registered CSI drivers'
  if: ['Node spec.taints.*.key != node.kubernetes.io/not-ready', 'Node spec.taints.*.effect = NoSchedule', 'Node no spec.unschedulable']
  lasts: true
  means: 'node {node} has the taint {value}, and if the driver does not tolerate it, no pod of its node plugin runs there'
  cure: 'Give the node plugin a toleration for the taint: drivers.*.nodePlugin.tolerations in the values of the chart ceph-csi-drivers (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS of ConfigMap rook-ceph-operator-config; chart ceph-csi-rbd: nodeplugin.tolerations). A plugin that started before the taint was added kept running until its first restart. Check for ceph-fuse and rbd-nbd mounts before you change the node plugins.'
  risky:
    interrupts: a change to the node plugins restarts them on all nodes, which hangs ceph-fuse and rbd-nbd mounts
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20 without Helm, for nodePlugin.tolerations', hazard: stop-io}
  - {changes: 'kubectl taint nodes {node} {value}-', if: 'if the taint is not wanted'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/AMD-AGI/Primus-SaFE/pull/730
- id: csi-kubelet-plugin-registration-not-succeeded-yet
  says: 'Kubelet plugin registration hasn''t succeeded yet'
  lasts: true
  means: the kubelet of this node has not registered the CSI driver, usually because it keeps its files in a different directory than the driver expects
  cure: 'Set the kubelet directory: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config; in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. If it is right, restart the kubelet of this node. The setting applies to all nodes, so check first that all kubelets use that directory.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'up to Rook 1.19, with the directory that the kubelets of all nodes use'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'from Rook 1.20, with the directory that the kubelets of all nodes use', hazard: stop-io}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the directory is right'}
  seen: 'F0814 00:55:19.223354 1 main.go:157] Kubelet plugin registration hasn''t succeeded yet, file=/var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/registration doesn''t exist.'
  source: 'https://github.com/kubernetes-csi/node-driver-registrar/issues/143'
- id: csi-lost-connection-unix-csi-provisioner-sock
  says: 'Lost connection to unix:///csi/csi-provisioner.sock'
  in: [csi-provisioner]
  weak: true
  means: csi-provisioner 3.6.0 to 3.6.2 drops its idle connection to the driver after half an hour (a bug), or the driver container in the same pod exited
  cure: 'If csi-provisioner is 3.6.0 to 3.6.2 and the driver container has not restarted, use v3.6.3: set ROOK_CSI_PROVISIONER_IMAGE in ConfigMap rook-ceph-operator-config. Otherwise fix what terminates csi-rbdplugin or csi-cephfsplugin.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_PROVISIONER_IMAGE']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":"registry.k8s.io/sig-storage/csi-provisioner:v3.6.3"}}''', if: 'if csi-provisioner is 3.6.0 to 3.6.2 and the driver container has not restarted'}
  seen: 'Lost connection to unix:///csi/csi-provisioner.sock.'
  source: https://github.com/rook/rook/issues/13475
- id: csi-lost-connection-unix-csi-provisioner-sock-in-csi-provisioner
  says: 'Lost connection to unix:///csi/csi-provisioner.sock'
  in: [csi-provisioner]
  releases: 'rook >=1.13.0, rook <1.13.3'
  lasts: true
  means: csi-provisioner 3.6.2, which this Rook version deploys, drops its idle connection to the driver after half an hour and exits at the next PVC; the other replica then waits for the lease and does the same
  cure: 'Use csi-provisioner v3.6.3: upgrade Rook to 1.13.3 or later, or set ROOK_CSI_PROVISIONER_IMAGE in the ConfigMap rook-ceph-operator-config. Until then a PVC is provisioned a few minutes late; the driver and Ceph are healthy. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_PROVISIONER_IMAGE":"registry.k8s.io/sig-storage/csi-provisioner:v3.6.3"}}'''}
  seen: 'Lost connection to unix:///csi/csi-provisioner.sock.'
  source: https://github.com/rook/rook/issues/13458
- id: csi-no-topology-key-found-csinode
  says: 'no topology key found on CSINode'
  means: topology is turned on for the driver, but its node plugin reports no zone for the node
  cure: 'Label the node with the keys in topology.domainLabels of the Driver (Rook 1.19 and earlier: CSI_TOPOLOGY_DOMAIN_LABELS) and delete the node plugin pod there. Or, if no StorageClass uses topology, turn it off and restart the controller pods. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['ConfigMap/rook-ceph-operator-config data.CSI_TOPOLOGY_DOMAIN_LABELS']
  run:
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'for each of these labels'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'after that, unless rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_ENABLE_TOPOLOGY":"false"}}''', if: 'or if no StorageClass uses topology, up to Rook 1.19, unless ceph-fuse or rbd-nbd is in use'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io {operator_ns}.rbd.csi.ceph.com --type merge -p ''{"spec":{"nodePlugin":{"topology":null}}}''', if: 'or if no StorageClass uses topology, from Rook 1.20', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} delete pod -l ''app in (csi-rbdplugin-provisioner,{operator_ns}.rbd.csi.ceph.com-ctrlplugin)''', if: 'after topology was turned off'}
  seen: 'error generating accessibility requirements: no topology key found on CSINode worker-1'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
- id: csi-node-no-nodeid-annotation
  says: 'node "{node_name}" has no NodeID annotation'
  lasts: true
  refuted_by: ['hop registered']
  means: 'the node plugin of the driver has not registered on node {node_name}'
  cure: 'Delete the node plugin pod on {node_name}, so that it registers again. If none runs there, add the missing toleration: CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config, from Rook 1.20 in the Driver resource. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['Node/{node_name} spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the node plugin of the driver runs on {node_name}, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if none does, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20, for nodePlugin.tolerations', hazard: stop-io}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : node "worker-1" has no NodeID annotation'
  source: 'https://github.com/kubernetes-csi/external-attacher/issues/126'
- id: csi-not-found-list-registered-csi-drivers
  says: 'not found in the list of registered CSI drivers'
  unless: 'driver name {prefix}.{family}.csi.ceph.com not found'
  means: the node plugin of this driver does not run on this node, usually because of a taint that it does not tolerate, or it is not registered there
  cure: 'Add the taint of this node to CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config (from Rook 1.20: tolerations in the Driver resource), or remove the taint, if no node plugin pod runs there. If one runs, delete it, so that it registers again. Check for ceph-fuse and rbd-nbd mounts before you restart or change node plugins.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, and a change to its settings restarts it on all nodes
    advice: Where those are in use, first set the update strategy of the node plugins to OnDelete, and drain each node before you delete its plugin pod.
  look: ['Node spec.taints.*.key']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if its node plugin runs on {node}, unless ceph-fuse or rbd-nbd is in use'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'if none does, up to Rook 1.19, for CSI_PLUGIN_TOLERATIONS', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io <csi driver>', if: 'from Rook 1.20, for nodePlugin.tolerations', hazard: stop-io}
  - {changes: 'kubectl taint nodes {node} <key>-', if: 'or if the taint is not wanted'}
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/8791
- id: csi-parse-node-csi-volume-kubernetes-nodeid-annotation
  says: 'failed to parse node''s "csi.volume.kubernetes.io/nodeid" annotation value'
  lasts: true
  means: the annotation csi.volume.kubernetes.io/nodeid of the node is not valid JSON, as after a manual edit, so no driver can register there
  cure: 'Remove the annotation. Then, if the node has no ceph-fuse or rbd-nbd mounts, delete its node plugin pods: the kubelet writes the annotation again when they register.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {changes: 'kubectl annotate node {node} csi.volume.kubernetes.io/nodeid-'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin,csi-cephfsplugin,{operator_ns}.cephfs.csi.ceph.com-nodeplugin)''', if: 'then, unless ceph-fuse or rbd-nbd is in use'}
  seen: 'error updating Node object with CSI driver node info: error updating node: timed out waiting for the condition; caused by: failed to parse node''s "csi.volume.kubernetes.io/nodeid" annotation value ("x") err=invalid character'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go
- id: csi-rbd-csi-ceph-not-found-list-registered
  says: 'rbd.csi.ceph.com not found in the list of registered CSI drivers'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = false']
  releases: 'rook <1.20'
  lasts: true
  means: the RBD driver is disabled, so no node can mount block volumes
  cure: Set ROOK_CSI_ENABLE_RBD to "true" in ConfigMap rook-ceph-operator-config. The operator then starts the driver on all nodes automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_ENABLE_RBD":"true"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_ENABLE_RBD = true']
  seen: 'kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/blob/v1.19.0/deploy/examples/operator.yaml
- id: csi-registered-csi-drivers
  says: 'registered CSI drivers'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook >=1.20'
  lasts: true
  means: 'the kubelet of MicroK8s keeps its files in /var/snap/microk8s/common/var/lib/kubelet, and the CSI driver registers in another directory'
  cure: 'If all nodes run MicroK8s, set the kubelet directory to /var/snap/microk8s/common/var/lib/kubelet: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}''', if: 'if all nodes run MicroK8s', hazard: stop-io}
  seen: 'driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: https://github.com/rook/rook/issues/12219
- id: csi-registered-csi-drivers-kubelet-microk8s-keeps
  says: 'registered CSI drivers'
  if: ['Node metadata.labels.* has microk8s-', 'ConfigMap/rook-ceph-operator-config no data.ROOK_CSI_KUBELET_DIR_PATH']
  releases: 'rook <1.20'
  lasts: true
  means: 'the kubelet of MicroK8s keeps its files in /var/snap/microk8s/common/var/lib/kubelet, and the CSI driver registers in another directory'
  cure: If all nodes run MicroK8s, set ROOK_CSI_KUBELET_DIR_PATH in ConfigMap rook-ceph-operator-config (csi.kubeletDirPath of the chart) to /var/snap/microk8s/common/var/lib/kubelet. The CSI pods update automatically.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH = /var/snap/microk8s/common/var/lib/kubelet']
  seen: 'driver name rook-ceph.rbd.csi.ceph.com not found in the list of registered CSI drivers'
  source: 'https://github.com/rook/rook/issues/12219'
- id: csi-registration-process-failed-error-restarting
  says: 'Registration process failed with error, restarting registration container'
  means: the kubelet refused to register the driver; the message that follows says why
  cure: 'Fix what the error names: usually a kubelet directory that does not match, or a CSINode that the kubelet may not write. Then delete the node plugin pod. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'when the cause is repaired, unless ceph-fuse or rbd-nbd is in use'}
  seen: '"Registration process failed with error, restarting registration container" err="plugin registration failed"'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/v2.17.0/cmd/csi-node-driver-registrar/main.go
- id: csi-registration-socket-does-not-exist
  says: 'registration socket does not exist'
  in: [csi-, rook-ceph., ceph-csi, driver-registrar]
  restart_cures: true
  means: the socket by which the CSI plugin registers with the kubelet was deleted, by a cleanup of the kubelet directory or by a second copy of the plugin
  cure: 'Make sure that only one DaemonSet of this driver runs on that node. If the node has no ceph-fuse or rbd-nbd mounts, delete its node plugin pod: it recreates the socket.'
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets', if: 'first, where ceph-fuse or rbd-nbd is used'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'after that'}
  seen: '"Health check failed, registration socket does not exist"'
  source: https://github.com/kubernetes-csi/node-driver-registrar/blob/v2.17.0/cmd/csi-node-driver-registrar/node_register.go
- id: csi-sock-connect
  says: 'csi.sock: connect:'
  weak: true
  means: the CSI plugin does not answer on this node, since its main container is down or was just restarted
  cure: Get the main container of the CSI plugin on {node} running again. The mount is retried automatically once it runs.
  look:
  - 'Pods {operator_ns} app={operator_ns}.rbd.csi.ceph.com-nodeplugin'
  - 'Pods {operator_ns} app={operator_ns}.cephfs.csi.ceph.com-nodeplugin'
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/lib/kubelet/plugins/rook-ceph.rbd.csi.ceph.com/csi.sock: connect: connection refused"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-csi-common-issues.md
- id: csi-still-connecting-unix-csi
  says: ['Still connecting to unix:///csi/', '"Failed to connect to the CSI driver" err="context deadline exceeded"']
  weak: true
  means: 'the driver container in the same pod has not opened its socket: it crashes, is still loading kernel modules, or SELinux keeps the other containers away from it'
  cure: Get the driver container (csi-rbdplugin or csi-cephfsplugin) in this pod running first. If it runs fine on a node with SELinux, the sidecars must be privileged, as Rook has them.
  seen:
  - 'W0101 12:00:00.000000       1 connection.go:232] Still connecting to unix:///csi/csi.sock'
  - 'E1226 20:50:13.439973       1 main.go:151] "Failed to connect to the CSI driver" err="context deadline exceeded" csiAddress="/csi/csi-provisioner.sock"'
  source: https://github.com/rook/rook/pull/4650
- id: csi-topology-labels-selected-node-does-not-match
  says: 'topology labels from selected node {...}does not match topology keys from CSINode'
  means: 'the labels of the node were changed after the CSI driver had registered there, so its zone is not known'
  cure: Restore the labels that the driver uses as failure domains, or restart the node plugin pod on this node, so that it registers with the new ones. Restart a node plugin only if the node has no ceph-fuse or rbd-nbd mounts.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts of its node, so drain a node that has any first
    advice: Then delete its node plugin pod, and uncordon the node.
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<value>', if: 'to put a label back'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod --field-selector spec.nodeName={node} -l ''app in (csi-rbdplugin,{operator_ns}.rbd.csi.ceph.com-nodeplugin)''', if: 'or to register with the new labels, unless rbd-nbd is in use'}
  seen: 'error generating accessibility requirements: topology labels from selected node map[topology.rook-ceph.rbd.csi.ceph.com/zone:a] does not match topology keys from CSINode [topology.rook-ceph.rbd.csi.ceph.com/rack]'
  source: https://github.com/kubernetes-csi/external-provisioner/blob/v6.3.0/pkg/controller/topology.go
- id: csi-volume-mode-ephemeral-not-supported-driver-no-csidriver
  says: 'volume mode "Ephemeral" not supported by driver {driver} (no CSIDriver object)'
  lasts: true
  means: 'the pod names the driver {driver} directly among its volumes (csi:), and no driver of this name is installed'
  cure: 'For Ceph use a PVC with a Rook StorageClass: its volumes cannot be named directly in a pod. For another driver correct its name in the pod, or install the driver.'
  possible_fields: ['Object spec.volumes.*.csi.driver']
  seen: 'MountVolume.SetUp failed for volume "data" : volume mode "Ephemeral" not supported by driver rbd.csi.ceph.com (no CSIDriver object)'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/csi_mounter.go
