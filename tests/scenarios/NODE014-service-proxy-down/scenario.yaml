about: kube-proxy does not come up on a node since twenty minutes
base: healthy-classic-podnet
happens:
- crash: {pod: kube-proxy-gxp5d, since: 20m 31s, restarts: 7}
patch:
  - {path: namespaces/kube-system/core/pods.yaml, name: kube-proxy-gxp5d, set: {/spec/nodeName: birch-w1}}
expect:
  finds: [{code: NODE014, id: NODE014/Pod/kube-system/kube-proxy@birch-w1, severity: warning, says: ["not Ready on birch-w1", CrashLoopBackOff, "kubectl -n kube-system delete pod kube-proxy-gxp5d"]}]
