about: The label has moved from a member to a worker, and one pod of ovn-central with it.
base: healthy-multus-kubeovn
happens:
- crash: {pod: ovn-central-45flfzq9nw-zc5hk, since: 10m}
patch:
- {path: cluster-scoped-resources/core/nodes/elm-m3.yaml, name: elm-m3, merge: {metadata: {labels: {kube-ovn/role: null}}}}
- {path: cluster-scoped-resources/core/nodes/elm-03.yaml, name: elm-03, merge: {metadata: {labels: {kube-ovn/role: master}}}}
- {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-zc5hk, set: {/spec/nodeName: elm-03}}
expect:
  finds:
  - {code: OVN016, says: ["is on elm-03 instead of elm-m3", "label node elm-m3 kube-ovn/role=master", "label node elm-03 kube-ovn/role-", "delete pod ovn-central-45flfzq9nw-zc5hk"]}
