faults:
- id: controller-unready-without-metrics
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  if: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args.* = --enable-metrics=false', 'Deployment/kube-ovn-controller no status.readyReplicas']
  explains: [OVN003, OVN004]
  means: kube-ovn-controller never becomes Ready, as its probe queries the metrics port although metrics are disabled, and the kubelet keeps restarting it
  cure: 'Set --enable-metrics=true for kube-ovn-controller and kube-ovn-cni (networking.ENABLE_METRICS in the values of the chart). From 1.13.3 on, with its whole manifest, metrics may be off.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.ENABLE_METRICS=true', if: 'with the chart'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --enable-metrics=true'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'and the same there (restarts every kube-ovn-cni pod)'}
  source: https://github.com/kubeovn/kube-ovn/pull/4886
