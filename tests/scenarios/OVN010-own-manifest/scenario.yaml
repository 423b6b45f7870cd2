about: Kube-OVN was installed from a manifest of one's own, without probes and with no time for a clean stop of OVS.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/apps/daemonsets.yaml
    name: ovs-ovn
    set:
      /spec/template/spec/containers/0/readinessProbe: null
      /spec/template/spec/containers/0/livenessProbe: null
      /spec/template/spec/containers/0/resources: {}
      /spec/template/spec/terminationGracePeriodSeconds: 0
expect:
  verdict: healthy
  finds:
    - code: OVN010
      id: OVN010/DaemonSet/kube-system/ovs-ovn
      severity: info
      says: ["a readiness probe, a liveness probe, resource requests and time for a graceful shutdown"]
  roots: []
