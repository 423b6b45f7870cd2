about: A node has lost the label that the DaemonSet of Multus selects.
base: healthy-multus-kubeovn
happens:
- event: {about: Pod/rook-ceph/rook-ceph-osd-1-798wnjcq9l-p6fwv, reason: FailedCreatePodSandBox, since: 24s,
    message: 'Failed to create pod sandbox: failed to setup network for sandbox "9d1": error adding container to network "public-net": plugin type="macvlan" failed (add): failed to send CNI request: dial unix /run/multus/multus.sock: connect: no such file or directory'}
patch:
- path: namespaces/rook-ceph/core/pods.yaml
  name: rook-ceph-osd-1-798wnjcq9l-p6fwv
  merge: {status: {phase: Pending, podIP: null, podIPs: null}}
  set:
    /status/conditions/2/status: "False"
    /status/conditions/2/lastTransitionTime: "2026-02-17T13:10:14Z"
    /status/conditions/0/status: "False"
    /status/containerStatuses/0/ready: false
    /status/containerStatuses/0/state: {waiting: {reason: PodInitializing}}
- {path: cluster-scoped-resources/core/nodes/elm-01.yaml, name: elm-01, merge: {metadata: {labels: {network: multus}}}}
- {path: cluster-scoped-resources/core/nodes/elm-03.yaml, name: elm-03, merge: {metadata: {labels: {network: multus}}}}
- {path: cluster-scoped-resources/core/nodes/elm-m1.yaml, name: elm-m1, merge: {metadata: {labels: {network: multus}}}}
- {path: cluster-scoped-resources/core/nodes/elm-m2.yaml, name: elm-m2, merge: {metadata: {labels: {network: multus}}}}
- {path: cluster-scoped-resources/core/nodes/elm-m3.yaml, name: elm-m3, merge: {metadata: {labels: {network: multus}}}}
- {path: namespaces/kube-system/apps/daemonsets.yaml, name: kube-multus-ds, set: {/spec/template/spec/nodeSelector: {network: multus}}}
delete:
- {path: namespaces/kube-system/core/pods.yaml, name: kube-multus-ds-x2mrj}
expect:
  finds:
  - {code: OVN017, says: ["lacks the label network=multus", "label node elm-02 network=multus"]}
  roots: [OVN017]
