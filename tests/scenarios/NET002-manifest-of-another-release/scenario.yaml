about: The manifest of Multus copies a file that its older image does not have; the directory on the host is right.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, container: install-multus-binary, since: 15m 30s, exit: 1, restarts: 6,
    message: "cp: cannot stat '/usr/src/multus-cni/bin/passthru': No such file or directory"}
expect:
  finds:
    - code: NET002
      says: ["manifest and image are from different versions", "kubectl -n kube-system edit daemonset kube-multus-ds"]
