settings:
- id: multus-setting-daemonset-kube-multus-ds-resources
  setting: resources
  of: DaemonSet kube-multus-ds
  value: 'the manifest deployments/multus-daemonset-thick.yml, container kube-multus; its default limit of 50Mi is too small, use at least 256Mi'
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=512Mi --requests=memory=64Mi', if: 'if the limit is below 512Mi'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-setting-daemonset-kube-multus-ds-tolerations
  setting: tolerations
  of: DaemonSet kube-multus-ds
  value: spec.template.spec.tolerations in the manifest of Multus; by default it tolerates every taint NoSchedule and NoExecute
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-setting-daemonset-kube-multus-ds-image
  setting: image
  of: DaemonSet kube-multus-ds
  value: the image of both containers in the manifest of Multus; replace snapshot, stable or latest with a version, with -thick at its end for the thick one, and use the manifest of the same release
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-setting-daemonset-kube-multus-ds-args
  setting: args
  of: DaemonSet kube-multus-ds
  value: 'thin Multus: the arguments of container kube-multus; thick Multus has none, there the keys of daemon-config.json in ConfigMap multus-daemon-config apply, and the pods must be restarted'
  run:
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/docs/thick-plugin.md
- id: multus-setting-daemonset-kube-multus-ds-hostpath
  setting: hostPath
  of: DaemonSet kube-multus-ds
  value: volumes cni (/etc/cni/net.d) and cnibin (/opt/cni/bin) in the manifest of Multus; both must be the directories that the container runtime uses, and thick Multus mounts the second one at the same path
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-setting-daemonset-kube-multus-ds-env
  setting: env
  of: DaemonSet kube-multus-ds
  value: 'env of container kube-multus in the manifest of Multus; MULTUS_NODE_NAME must be the field spec.nodeName'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds'}
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-setting-daemonset-rke2-multus-resources
  setting: resources
  of: DaemonSet rke2-multus*
  value: HelmChartConfig rke2-multus in kube-system, spec.valuesContent; a change to the DaemonSet itself is reverted by RKE2
  source: https://github.com/rancher/rke2-charts/blob/main/charts/rke2-multus/rke2-multus/v4.0.2-build2023081107/values.yaml
- id: multus-setting-daemonset-whereabouts-resources
  setting: resources
  of: DaemonSet whereabouts
  value: 'doc/crds/daemonset-install.yaml of whereabouts, or resources in the values of its chart; the memory limit is 200Mi in the manifest and 50Mi in the chart'
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset whereabouts -c whereabouts --limits=memory=512Mi', if: 'if the limit is below 512Mi'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-setting-daemonset-whereabouts-tolerations
  setting: tolerations
  of: DaemonSet whereabouts
  value: doc/crds/daemonset-install.yaml of whereabouts, or tolerations in the values of its chart; by default it tolerates every taint NoSchedule, but not NoExecute
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-setting-daemonset-whereabouts-hostpath
  setting: hostPath
  of: DaemonSet whereabouts
  value: volumes cnibin and cni-net-dir in doc/crds/daemonset-install.yaml, or cniConf in the values of the chart; both must be the directories that the container runtime uses
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-setting-deployment-whereabouts-reconciler-resources
  setting: resources
  of: Deployment whereabouts-reconciler
  value: 'doc/crds/reconciler-deployment.yaml of whereabouts; default limits are 100m and 50Mi, and replicas must stay 1'
  run:
  - {disrupts: 'kubectl -n kube-system set resources deployment whereabouts-reconciler --limits=memory=200Mi', if: 'if the limit is below 200Mi'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/reconciler-deployment.yaml
- id: multus-setting-daemonset-whereabouts-image
  setting: image
  of: DaemonSet whereabouts
  value: image in doc/crds/daemonset-install.yaml of whereabouts (replace latest with a version), or image.tag in the values of its chart
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-setting-daemonset-whereabouts-priorityclassname
  setting: priorityClassName
  of: DaemonSet whereabouts
  value: 'priorityClassName in the values of the chart of whereabouts; the manifest sets none'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset whereabouts'}
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/deployment/whereabouts-chart/values.yaml
- id: multus-setting-daemonset-calico-node-resources
  setting: resources
  of: DaemonSet calico-node
  value: with the Tigera operator spec.calicoNodeDaemonSet.spec.template.spec.containers of Installation default; otherwise the manifest calico.yaml
  source: https://github.com/projectcalico/calico/blob/v3.32.1/charts/projectcalico.org.v3/templates/operator.tigera.io_installations.yaml
- id: multus-setting-daemonset-calico-node-tolerations
  setting: tolerations
  of: DaemonSet calico-node
  value: with the Tigera operator spec.calicoNodeDaemonSet.spec.template.spec.tolerations of Installation default; otherwise the manifest calico.yaml
  source: https://github.com/projectcalico/calico/blob/v3.32.1/charts/projectcalico.org.v3/templates/operator.tigera.io_installations.yaml
- id: multus-setting-daemonset-calico-node-env
  setting: env
  of: DaemonSet calico-node
  value: with the Tigera operator the fields under spec.calicoNetwork of Installation default (a change to the DaemonSet is reverted); otherwise env of container calico-node in the manifest calico.yaml
  source: https://github.com/projectcalico/calico/issues/6546
- id: multus-setting-daemonset-kube-flannel-ds-resources
  setting: resources
  of: DaemonSet kube-flannel-ds
  value: 'flannel.resources in the values of the chart, or the manifest kube-flannel.yml'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/chart/kube-flannel/values.yaml
- id: multus-setting-daemonset-kube-flannel-ds-tolerations
  setting: tolerations
  of: DaemonSet kube-flannel-ds
  value: flannel.tolerations in the values of the chart, or the manifest kube-flannel.yml, which tolerates NoSchedule but not NoExecute
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/chart/kube-flannel/values.yaml
- id: multus-setting-daemonset-kube-flannel-ds-args
  setting: args
  of: DaemonSet kube-flannel-ds
  value: 'flannel.args in the values of the chart, or args of container kube-flannel in the manifest; --iface names the interface for the tunnels'
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/chart/kube-flannel/values.yaml
- id: multus-setting-daemonset-kube-flannel-ds-hostpath
  setting: hostPath
  of: DaemonSet kube-flannel-ds
  value: flannel.cniBinDir and flannel.cniConfDir in the values of the chart, or the volumes in the manifest; both must be the directories that the container runtime uses
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'}
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/chart/kube-flannel/values.yaml
