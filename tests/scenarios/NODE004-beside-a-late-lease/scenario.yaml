about: The clock of one node is five minutes behind, and another node has missed a renewal of its Lease.
base: healthy-classic-podnet
patch:
- path: namespaces/kube-node-lease/coordination.k8s.io/leases.yaml
  name: birch-cp1
  merge:
    metadata: {managedFields: [{manager: kubelet, operation: Update, time: '2024-07-09T07:52:25Z'}]}
    spec: {renewTime: '2024-07-09T07:47:25.000000Z'}
- path: namespaces/kube-node-lease/coordination.k8s.io/leases.yaml
  name: birch-w1
  merge:
    metadata: {managedFields: [{manager: kubelet, operation: Update, time: '2024-07-09T07:52:05Z'}]}
    spec: {renewTime: '2024-07-09T07:52:05.000000Z'}
expect:
  finds: [{code: NODE004, id: NODE004/Node/birch-cp1}]
