about: RKE2 runs kube-proxy as a static pod, which kubectl cannot restart.
base: healthy-classic-podnet
happens:
- wait: {pod: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg, since: 10m}
- event:
    about: Pod/rook-ceph/rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    reason: FailedCreatePodSandBox
    since: 10m
    last: 10s
    count: 20
    message: 'Failed to create pod sandbox: Get "https://10.96.0.1:443/apis": dial tcp 10.96.0.1:443: i/o timeout'
patch:
- {path: cluster-scoped-resources/core/nodes/birch-w1.yaml, name: birch-w1, set: {/status/nodeInfo/kubeletVersion: v1.28.9+rke2r1}}
- {path: cluster-scoped-resources/core/nodes/birch-w2.yaml, name: birch-w2, set: {/status/nodeInfo/kubeletVersion: v1.28.9+rke2r1}}
- {path: cluster-scoped-resources/core/nodes/birch-w3.yaml, name: birch-w3, set: {/status/nodeInfo/kubeletVersion: v1.28.9+rke2r1}}
delete:
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: kube-proxy}
- {path: namespaces/kube-system/core/pods.yaml, name: kube-proxy-*}
expect:
  finds: [{code: NET023, says: [crictl.yaml stop], never: [k8s-app=kube-proxy]}]
