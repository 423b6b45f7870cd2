faults:
- id: whereabouts-definition-too-old
  releases: 'whereabouts >=0.9.0'
  if: ['CustomResourceDefinition/ippools.whereabouts.cni.cncf.io spec.versions.*.schema.openAPIV3Schema.properties.spec.properties.allocations.additionalProperties.properties.podref', 'CustomResourceDefinition/ippools.whereabouts.cni.cncf.io no spec.versions.*.schema.openAPIV3Schema.properties.spec.properties.allocations.additionalProperties.properties.ifname']
  explains: [NET015]
  means: the definition of IPPool is older than whereabouts itself and drops the name of the interface, so a pod that gets a new sandbox, as after a reboot, takes another address and does not release the old one
  cure: Apply the definitions (CRDs) of the running release; Helm does not update them on an upgrade. No address is lost by that. What is already left over is freed by the daily clean-up of whereabouts.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the running whereabouts version, such as v0.9.4'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'likewise'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/80b7d628
- id: calico-host-local-addresses-kept
  releases: 'multus >=4.2.1, multus <=4.3.0'
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has "auto"', 'ConfigMap/calico-config data.cni_network_config has "host-local"']
  explains: [NET023]
  means: this version of Multus loses a part of Calico's configuration when a pod is deleted, so its address is never released, and each node runs out of addresses after some time
  cure: 'Upgrade Multus to a version after 4.3.0, or downgrade to 4.1.4, which does not have the bug. On nodes that have run out, one at a time and when Ceph can spare it: drain the node, delete the files in /var/lib/cni/networks/k8s-pod-network whose pods are gone, and uncordon it.'
  run:
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'for a node that has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/k8s-pod-network/<address>', on: 'that node', if: 'then on that node, for each address that none of its pods has'}
  - {changes: 'kubectl uncordon <node>', if: 'then'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
- id: canal-addresses-kept
  releases: 'multus >=4.2.1, multus <=4.3.0'
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has "auto"', 'ConfigMap/canal-config data.cni_network_config has "host-local"']
  explains: [NET023]
  means: this version of Multus loses a part of Canal's configuration when a pod is deleted, so its address is never released, and each node runs out of addresses after some time
  cure: 'Upgrade Multus to a version after 4.3.0, or downgrade to 4.1.4, which does not have the bug. On nodes that have run out, one at a time and when Ceph can spare it: drain the node, delete the files in /var/lib/cni/networks/k8s-pod-network whose pods are gone, and uncordon it.'
  run:
  - {disrupts: 'kubectl drain <node> --ignore-daemonsets --delete-emptydir-data', if: 'for a node that has run out, when Ceph can spare it'}
  - {changes: 'rm /var/lib/cni/networks/k8s-pod-network/<address>', on: 'that node', if: 'then on that node, for each address that none of its pods has'}
  - {changes: 'kubectl uncordon <node>', if: 'then'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
