about: The socket of a running Multus daemon was deleted.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 15m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 15m 30s, last: 1m 43s, count: 20,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): failed to send CNI request: Post \"http://dummy/cni\": dial unix /run/multus/multus.sock: connect: connection refused"}
write:
  rookdoctor/exec/kube-system/kube-multus-ds-x2mrj/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\nbin multus-shim\nend\n"
  rookdoctor/exec/kube-system/kube-multus-ds-k856l/kube-multus/inspect_cni.stdout: "listed\nconf 00-multus.conf 1\npath /run/multus/multus.sock\nbin multus-shim\nend\n"
expect:
  finds: [{code: NET003, says: [its socket /run/multus/multus.sock is gone, on elm-01 present]}]
  roots: [NET003]
