about: The controller has logged that it misses ports, and the northbound database has them all.
base: healthy-multus-kubeovn
write:
  namespaces/kube-system/pods/kube-ovn-controller-rgmjx2vhs-m6prt/kube-ovn-controller/kube-ovn-controller/logs/current.log: |
    2026-02-17T13:08:24.379885042Z I0217 13:08:24.379885       1 gc.go:155] start to gc logical switch
    2026-02-17T13:08:25.379885042Z E0217 13:08:25.379885       1 gc.go:459] lsp lost for pod rook-ceph-osd-1-798wnjcq9l-p6fwv.rook-ceph, please delete the pod and retry
    2026-02-17T13:14:25.379885042Z E0217 13:14:25.379885       1 gc.go:459] lsp lost for pod rook-ceph-osd-1-798wnjcq9l-p6fwv.rook-ceph, please delete the pod and retry
    2026-02-17T13:14:25.379985042Z E0217 13:14:25.379985       1 gc.go:459] lsp lost for pod coredns-jlktpjtkrb-ftt55.kube-system, please delete the pod and retry
    2026-02-17T13:14:25.479985042Z E0217 13:14:25.479985       1 gc.go:459] lsp lost for pod gone-5d4f8c7b9-x2x9k.apps, please delete the pod and retry
  rookdoctor/exec/kube-system/ovn-central-45flfzq9nw-7t24c/ovn-central/inspect_ovn-ports.stdout: |
    {"data":[["node-elm-01"],["rook-ceph-osd-1-798wnjcq9l-p6fwv.rook-ceph"],["coredns-jlktpjtkrb-ftt55.kube-system"]],"headings":["name"]}
expect:
  silent: [OVN011]
  verdict: healthy
