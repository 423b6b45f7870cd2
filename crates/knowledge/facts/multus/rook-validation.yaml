messages:
- id: multus-create-validation-test-config-object-already-exists
  says: 'failed to create validation test config object{...}already exists'
  means: an earlier Rook Multus test left its objects in this namespace
  cure: 'Run "rook multus validation cleanup" with the same --namespace in the operator pod, wait until its pods are gone, and start the test again.'
  run:
  - {changes: 'kubectl -n {operator_ns} exec deploy/rook-ceph-operator -- rook multus validation cleanup --namespace {object_ns}', if: 'with the namespace of the test'}
  seen: 'failed to create validation test config object [&ConfigMap{...}]: configmaps "multus-validation-test-owner" already exists'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/resources.go
- id: multus-host-checker-pods-not-yet-running
  says: 'host checker pods are not yet ''Running'''
  lasts: true
  means: the Rook Multus test may not start pods on the host network, which its checks need
  cure: 'Give the test a service account that may do so: apply deploy/examples/multus-validation-test-openshift.yaml of Rook on OpenShift and add --service-account=multus-validation-test. Elsewhere set the label pod-security.kubernetes.io/enforce=privileged on the namespace.'
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl apply -f deploy/examples/multus-validation-test-openshift.yaml', if: 'on OpenShift, in the source of Rook', hazard: loosen-security}
  - {changes: 'kubectl label namespace {object_ns} pod-security.kubernetes.io/enforce=privileged --overwrite', if: 'elsewhere, to allow privileged pods in the namespace'}
  seen: 'multus validation test timed out: all 3 host checker pods are not yet ''Running'': found 0'
  source: https://github.com/rook/rook/pull/14230
- id: multus-image-pull-daemonset-node-type-expects-zero
  says: 'image pull daemonset for node type "{type}" expects zero scheduled pods'
  lasts: true
  means: no node matches the placement that the configuration of the Multus test specifies for {type}
  cure: 'Correct nodeSelector and tolerations of nodeTypes.{type} in the configuration of the test: labels must be those of the storage nodes, and each of their taints needs a toleration.'
  seen: 'expected number of image pull pods not yet ready: image pull daemonset for node type "storage-nodes" expects zero scheduled pods'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/resources.go
- id: multus-image-pull-pods-not-yet-running
  says: 'image pull pods are not yet ''Running'''
  means: the nodes cannot pull or start the image nginx-unprivileged, which the Rook Multus test uses
  cure: Copy the image into a registry that the nodes reach and specify it with --nginx-image (nginxImage in the configuration of the test). This is not a Multus problem.
  seen: 'multus validation test timed out: all 3 image pull pods are not yet ''Running'': found 0'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/validation.go
- id: multus-node-types-must-not-overlap-type
  says: 'node types must not overlap: node type "{one}" has overlap with node type "{other}"'
  lasts: true
  means: 'a node belongs to both {one} and {other} in the configuration of the Multus test'
  cure: Choose nodeSelector and tolerations of the two types so that each node matches only one of them.
  seen: 'node types must not overlap: node type "storage" has overlap with node type "worker"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/resources.go
- id: multus-number-ready-clients
  says: 'number of ''Ready'' clients'
  lasts: true
  means: pods in the Multus networks for Ceph do not all reach each other, usually because a switch, a hypervisor or a firewall drops the packets between nodes
  cure: If only the clients on the node of the web server become ready, allow promiscuous mode, forged transmits and several MAC addresses per port on switches and hypervisors, and open the firewall between the nodes. If those too fail, check range and VLAN of the NetworkAttachmentDefinition. Do not install a CephCluster before the test succeeds.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'multus validation test failed: multus validation test timed out: number of ''Ready'' clients [9] is not the number expected [27]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/validation.go
