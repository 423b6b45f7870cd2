about: both DNS pods crash
base: healthy-classic-podnet
happens:
- crash: {pod: coredns-*, since: 35m, restarts: 7}
expect:
  finds: [{code: NODE006, id: NODE006/Pod/kube-system/coredns@birch-w1, severity: critical, says: ['kubectl -n kube-system delete pods -l', no DNS pod is Ready]}]
