about: After a new image only the first node has its pod of kube-ovn-cni, which never gets ready and says nothing of why.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/kube-system/kube-ovn-cni-54s4w, reason: Unhealthy, since: 14m 30s, last: 30s, count: 90,
    message: "Readiness probe failed: Get \"https://172.20.0.12:10665/readyz\": dial tcp 172.20.0.12:10665: connect: connection refused"}
patch:
- path: namespaces/kube-system/core/pods.yaml
  name: kube-ovn-cni-54s4w
  set:
    /spec/containers/0/image: docker.io/kubeovn/kube-ovn:v1.14.20
    /status/containerStatuses/0/ready: false
    /status/conditions/2/status: 'False'
    /status/conditions/2/lastTransitionTime: '2026-02-17T13:05:30Z'
expect:
  finds:
  - {code: OVN003, severity: critical, says: ["the new image is docker.io/kubeovn/kube-ovn:v1.14.20", "set image daemonset/kube-ovn-cni cni-server=docker.io/kubeovn/kube-ovn:v1.14.19"]}
  roots: [OVN003]
