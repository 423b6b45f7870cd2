about: The Multus daemon of one node is more memory again and again, and pods there get no sandbox.
base: healthy-multus-kubeovn
happens:
- crash: {pod: kube-multus-ds-x2mrj, since: 15m 30s, exit: 137, reason: OOMKilled, restarts: 7}
- wait: {pod: kube-ovn-pinger-mbs69, since: 14m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 43s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): failed to send CNI request: Post \"http://dummy/cni\": dial unix /run/multus/multus.sock: connect: connection refused"}
expect:
  finds:
    - code: NET003
      id: NET003/Pod/kube-system/kube-multus-ds@elm-02
      severity: critical
      reason: memory-limit-too-small
      says: [is OOMKilled, multus.sock, "kubectl -n kube-system set resources daemonset kube-multus-ds -c kube-multus --limits=memory=800Mi"]
    - {code: NET023, id: "NET023/Node/elm-02#multus-socket", severity: warning}
  silent: [NET002, OVN003]
  below: {NET023: NET003, OVN005: NET003}
