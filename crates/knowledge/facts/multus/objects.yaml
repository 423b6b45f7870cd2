objects:
- id: multus-object-customresourcedefinition-network-attachment-definitions-k8s-cni-cncf-io
  object: CustomResourceDefinition network-attachment-definitions.k8s.cni.cncf.io
  made_by: the manifest or chart of Multus
  needed_by: Multus, and Rook when spec.network.provider of the CephCluster is multus
  cure: If Multus runs, apply only this CRD from its manifest; otherwise install Multus with the whole manifest. Then recreate the NetworkAttachmentDefinitions as they were.
  run:
  - {changes: 'kubectl apply -f <manifest of multus>', if: 'without a chart, and only the CRD from it if Multus runs'}
  - {changes: 'kubectl apply -f <file with the networks>', if: 'after that'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-object-configmap-multus-daemon-config
  object: ConfigMap multus-daemon-config
  made_by: the manifest multus-daemonset-thick.yml
  needed_by: the Multus daemon, which mounts it as daemon-config.json
  cure: Apply only this ConfigMap from the thick manifest of the installed release, with your own settings; the pods of kube-multus-ds then start automatically.
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset-thick.yml that was installed>', if: 'without a chart, with the file as you applied it, not the stock one'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-object-configmap-multus-cni-config
  object: ConfigMap multus-cni-config
  made_by: the manifest multus-daemonset.yml
  needed_by: thin Multus, which mounts it also when it writes its configuration by itself
  cure: Apply only this ConfigMap from the thin manifest of the installed release, with your own settings; the pods of kube-multus-ds then start automatically.
  run:
  - {disrupts: 'kubectl apply -f <multus-daemonset.yml that was installed>', if: 'without a chart, with the file as you applied it, not the stock one'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset.yml
- id: multus-object-serviceaccount-multus
  object: ServiceAccount multus
  made_by: the manifest or chart of Multus
  needed_by: DaemonSet kube-multus-ds; its token is written into multus.kubeconfig on every node
  cure: Apply only this object from the manifest of the installed release and restart the Multus pods, so that they write the new token to the nodes.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed multus>', if: 'without a chart'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'then, to restart every Multus pod'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-object-clusterrole-multus
  object: ClusterRole multus
  made_by: the manifest or chart of Multus
  needed_by: Multus, to read pods and NetworkAttachmentDefinitions and to write the annotation network-status
  cure: Apply only this object from the manifest of the installed release; nothing has to be restarted.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed multus>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-object-clusterrolebinding-multus
  object: ClusterRoleBinding multus
  made_by: the manifest or chart of Multus
  needed_by: Multus; without it every new pod fails with "is forbidden"
  cure: Apply only this object from the manifest of the installed release, and check that its subject names the namespace in which Multus runs.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed multus>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1256
- id: multus-object-customresourcedefinition-ippools-whereabouts-cni-cncf-io
  object: CustomResourceDefinition ippools.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts
  needed_by: whereabouts, which keeps the given addresses in it
  cure: 'If running pods have addresses from whereabouts, first exclude those in their NetworkAttachmentDefinitions: the pools start empty and would hand them out again. Then apply doc/crds/whereabouts.cni.cncf.io_ippools.yaml of the installed release. Never delete it while pods are running.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the running whereabouts version, once the addresses of running pods are excluded'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/whereabouts.cni.cncf.io_ippools.yaml
- id: multus-object-customresourcedefinition-overlappingrangeipreservations-whereabouts-cni-cncf-io
  object: CustomResourceDefinition overlappingrangeipreservations.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts
  needed_by: whereabouts, to keep one address from being given out by two ranges
  cure: 'Apply doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml of the installed release.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'with the running whereabouts version'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml
- id: multus-object-customresourcedefinition-nodeslicepools-whereabouts-cni-cncf-io
  object: CustomResourceDefinition nodeslicepools.whereabouts.cni.cncf.io
  made_by: the manifests in doc/crds or the chart of whereabouts, from 0.9 on
  needed_by: whereabouts, when a network sets node_slice_size
  cure: 'Apply doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml of the installed release.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml', if: 'with the running whereabouts version'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml
- id: multus-object-configmap-whereabouts-config
  object: ConfigMap whereabouts-config
  made_by: the manifest or chart of whereabouts
  needed_by: the reconciler of whereabouts, which frees lost addresses on the schedule in its key cron-expression
  cure: Apply only this object from the manifest of the installed release; the pods waiting for it then start automatically.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed whereabouts>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-object-serviceaccount-whereabouts
  object: ServiceAccount whereabouts
  made_by: the manifest or chart of whereabouts
  needed_by: DaemonSet whereabouts; its token is written into whereabouts.kubeconfig on every node
  cure: Apply only this object from the manifest of the installed release and restart DaemonSet whereabouts.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed whereabouts>', if: 'without a chart'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset whereabouts', if: 'then, to restart every whereabouts pod'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-object-clusterrole-whereabouts-cni
  object: ClusterRole whereabouts-cni
  made_by: the manifest or chart of whereabouts
  needed_by: whereabouts, to keep addresses, to read pods and to hold its lock (leases)
  cure: Apply only this object from the manifest of the installed release; nothing has to be restarted.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed whereabouts>', if: 'without a chart'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-object-configmap-kube-flannel-cfg
  object: ConfigMap kube-flannel-cfg
  made_by: the manifest or chart of Flannel
  needed_by: DaemonSet kube-flannel-ds, for the range of the cluster and the kind of tunnel
  cure: Apply only this ConfigMap from the manifest of the installed Flannel release, with the Network and Backend that the nodes ran with.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/kube-flannel.yml
- id: multus-object-serviceaccount-flannel
  object: ServiceAccount flannel
  made_by: the manifest or chart of Flannel, in namespace kube-flannel
  needed_by: DaemonSet kube-flannel-ds
  cure: Apply only this object from the manifest of the installed Flannel release.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/kube-flannel.yml
- id: multus-object-clusterrole-flannel
  object: ClusterRole flannel
  made_by: the manifest or chart of Flannel
  needed_by: Flannel, to read the pod ranges of the nodes
  cure: Apply only this object from the manifest of the installed Flannel release; its ClusterRoleBinding must name the namespace in which Flannel runs.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/kube-flannel.yml
- id: multus-object-configmap-calico-config
  object: ConfigMap calico-config
  made_by: the manifest calico.yaml (not where the Tigera operator installs Calico)
  needed_by: DaemonSet calico-node, for the kind of network and the configuration of the plugin
  cure: Apply calico.yaml of the installed release again, with your own settings.
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the running version'}
  source: https://github.com/projectcalico/calico/blob/v3.32.1/manifests/calico.yaml
- id: multus-object-serviceaccount-calico-node
  object: ServiceAccount calico-node
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: DaemonSet calico-node
  cure: Apply calico.yaml of the installed release again, with your own settings; with the operator, restart Deployment tigera-operator, which recreates it.
  run:
  - {disrupts: 'kubectl -n tigera-operator rollout restart deployment tigera-operator', if: 'with the Tigera operator'}
  - {changes: 'kubectl apply -f <calico.yaml of the installed release with your settings>', if: 'without it'}
  source: https://github.com/projectcalico/calico/blob/v3.32.1/manifests/calico.yaml
- id: multus-object-serviceaccount-calico-cni-plugin
  object: ServiceAccount calico-cni-plugin
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: the Calico plugin on every node; calico-node writes its token to the node
  cure: Without the Tigera operator, apply the whole calico.yaml of the installed release with your own settings, not only new images, then restart DaemonSet calico-node. With it, restart Deployment tigera-operator.
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'without the Tigera operator, with the running version'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset calico-node', if: 'then, to restart every calico-node pod'}
  source: https://github.com/projectcalico/calico/blob/v3.32.1/manifests/calico.yaml
- id: multus-object-clusterrole-calico-cni-plugin
  object: ClusterRole calico-cni-plugin
  made_by: the manifest calico.yaml or the Tigera operator
  needed_by: the Calico plugin on every node, to read pods and to give out addresses
  cure: Without the Tigera operator, apply the whole calico.yaml of the installed release with your own settings, not only new images. With it, restart Deployment tigera-operator.
  run:
  - {changes: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'without the Tigera operator, with the running version'}
  source: https://github.com/projectcalico/calico/blob/v3.32.1/manifests/calico.yaml
- id: multus-object-configmap-cilium-config
  object: ConfigMap cilium-config
  made_by: the chart of Cilium
  needed_by: the Cilium agent on every node
  cure: Run helm upgrade of the Cilium chart again, with the installed version and the values of the cluster.
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values', if: 'with the running version'}
  source: https://github.com/cilium/cilium/blob/main/install/kubernetes/cilium/values.yaml
