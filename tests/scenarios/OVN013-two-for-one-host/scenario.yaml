about: OVS of a node lost its system-id. The chassis of before comes back after each collection, and the pinger there fails.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/core/pods.yaml
    name: kube-ovn-pinger-mbs69
    set:
      /status/conditions/2/status: "False"
      /status/conditions/2/lastTransitionTime: "2026-02-17T13:05:14Z"
      /status/containerStatuses/0/ready: false
write:
  namespaces/kube-system/pods/kube-ovn-controller-rgmjx2vhs-m6prt/kube-ovn-controller/kube-ovn-controller/logs/current.log: |
    2026-02-17T13:02:23.190858603Z I0217 13:02:23.190858       1 gc.go:400] gc node elm-02 chassis 5b0e6f0e-5a53-4b5e-9d53-0f2a1f0b8c11
    2026-02-17T13:02:24.190858603Z I0217 13:02:24.190858       1 gc.go:155] start to gc logical switch
    2026-02-17T13:08:23.379885042Z I0217 13:08:23.379885       1 gc.go:400] gc node elm-02 chassis 5b0e6f0e-5a53-4b5e-9d53-0f2a1f0b8c11
    2026-02-17T13:12:02.379885042Z W0217 13:12:02.379885       1 node.go:640] node elm-02 has multiple chassis
    2026-02-17T13:14:23.274466427Z I0217 13:14:23.274466       1 gc.go:400] gc node elm-02 chassis 5b0e6f0e-5a53-4b5e-9d53-0f2a1f0b8c11
expect:
  finds:
    - code: OVN013
      id: OVN013/Node/elm-02
      severity: warning
      says: ['delete pod -l app=ovs --field-selector spec.nodeName=elm-02', 5b0e6f0e-5a53-4b5e-9d53-0f2a1f0b8c11, "ovn.kubernetes.io/chassis", a7f13cd1-01e6-466b-a8fb-22153152aadb, "spec.nodeName=elm-02"]
  roots: [OVN013]
  below: {OVN005: OVN013}
