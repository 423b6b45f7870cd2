about: A container is told the path of a folder on the node, which it sees at another one.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-ovn-cni-54s4w, container: cni-server, since: 14m 30s, restarts: 5}
patch:
- path: namespaces/kube-system/core/pods.yaml
  name: kube-ovn-cni-54s4w
  set:
    /spec/containers/0/volumeMounts: [{name: conf, mountPath: /etc/cni/net.d}]
    /spec/volumes: [{name: conf, hostPath: {path: /var/lib/rancher/rke2/agent/etc/cni/net.d}}]
write:
  namespaces/kube-system/pods/kube-ovn-cni-54s4w/cni-server/cni-server/logs/previous.log: |
    2026-02-17T13:19:39.000000000Z E0217 13:19:39.000000 1 server.go:88] open /var/lib/rancher/rke2/agent/etc/cni/net.d/01-kube-ovn.conflist: no such file or directory
expect:
  finds:
  - {code: OVN003, reason: host-path-mounted-elsewhere, says: ["in the container that directory is mounted at /etc/cni/net.d", "patch daemonset kube-ovn-cni"]}
  roots: [OVN003]
