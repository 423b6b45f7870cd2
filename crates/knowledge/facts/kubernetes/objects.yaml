objects:
- id: kubernetes-object-storageclass
  object: StorageClass *
  made_by: the administrator, or the chart that made the pool
  needed_by: whoever makes, grows or deletes a volume or a bucket of this class
  cure: Recreate the StorageClass, with the parameters that it had. If only a PVC that is being deleted still needs it, delete the class again when the PVC is gone.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'from its manifest or a backup'}
  source: https://github.com/rook/rook/issues/12516

# Things that pods need
- id: kubernetes-object-configmap-kube-root-ca-crt
  object: ConfigMap kube-root-ca.crt
  made_by: kube-controller-manager, in every namespace
  needed_by: every pod that talks to the API server
  cure: Check whether kube-controller-manager is running; it writes the ConfigMap again within seconds.
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/serviceaccount/admission.go
- id: kubernetes-object-priorityclass-system-node-critical
  object: PriorityClass system-node-critical
  made_by: the API server itself
  needed_by: CSI node plugins and other pods that a node cannot do without
  cure: Restart one API server, which recreates it.
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/scheduling/v1/helpers.go
- id: kubernetes-object-priorityclass-system-cluster-critical
  object: PriorityClass system-cluster-critical
  made_by: the API server itself
  needed_by: CSI controller pods
  cure: Restart one API server, which recreates it.
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/scheduling/v1/helpers.go
- id: kubernetes-object-customresourcedefinition-prometheusrules-monitoring-coreos-com
  object: CustomResourceDefinition prometheusrules.monitoring.coreos.com
  made_by: the Prometheus operator
  needed_by: the alerts of the Helm chart rook-ceph-cluster
  cure: 'Install the Prometheus operator, or set monitoring.createPrometheusRules: false in the chart.'
  run:
  - {disrupts: 'helm -n {ns} upgrade <release> rook-release/rook-ceph-cluster --version <installed version> --reuse-values --set monitoring.createPrometheusRules=false', if: 'to do without the rules'}
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Storage-Configuration/Monitoring/ceph-monitoring.md
- id: kubernetes-object-csinode
  object: 'CSINode *'
  made_by: the kubelet of the node of that name
  needed_by: attaching volumes to that node
  cure: Restart the kubelet of the node, and check that the new CSINode lists the drivers.
  risky:
    interrupts: restarting a node plugin hangs the ceph-fuse and rbd-nbd mounts on its node, so move the pods that use them first
    advice: If a driver is missing, delete its node plugin pod there so that it registers again.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then, for each CSI node plugin on that node that the CSINode does not list'}
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go
