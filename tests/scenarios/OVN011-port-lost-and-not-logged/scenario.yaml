about: An OSD has lost its port and is not Ready. kube-ovn-controller has not noticed yet.
base: healthy-multus-kubeovn
happens:
- crash: {pod: rook-ceph-osd-1-798wnjcq9l-p6fwv, since: 4m 30s, restarts: 3}
write:
  rookdoctor/exec/kube-system/ovn-central-45flfzq9nw-7t24c/ovn-central/inspect_ovn-ports.stdout: |
    {"data":[["csi-cephfsplugin-provisioner-qvwpfnql4-9vhrw.rook-ceph"],["csi-cephfsplugin-provisioner-qvwpfnql4-v9rps.rook-ceph"],["csi-rbdplugin-provisioner-nn5hmtl5z-27c94.rook-ceph"],["csi-rbdplugin-provisioner-nn5hmtl5z-s7g2f.rook-ceph"],["rook-ceph-crashcollector-elm-01-grrsd77v2z-x8bhr.rook-ceph"],["rook-ceph-crashcollector-elm-02-dd5tx9crxs-bkbzx.rook-ceph"],["rook-ceph-crashcollector-elm-03-bz6jmxb7k8-85ts4.rook-ceph"],["rook-ceph-exporter-elm-01-ds86scsk26-fc8nj.rook-ceph"],["rook-ceph-exporter-elm-02-pc57gqm7cr-shc7q.rook-ceph"],["rook-ceph-exporter-elm-03-qmpqtpp79l-x4lkr.rook-ceph"],["rook-ceph-mds-files-a-c2bhfrqqf-52zz7.rook-ceph"],["rook-ceph-mds-files-b-lfcjnwlmt-j2fvn.rook-ceph"],["rook-ceph-mgr-a-gmsjndwqp-rcz2v.rook-ceph"],["rook-ceph-mgr-b-l6cmmzl9wb-mtmpd.rook-ceph"],["rook-ceph-mon-a-h9d5qmvzp5-svshp.rook-ceph"],["rook-ceph-mon-b-4lsmmh8m8w-4r5tb.rook-ceph"],["rook-ceph-mon-c-svbs6864pr-bjpwg.rook-ceph"],["rook-ceph-operator-mvkxcx9tm6-q7w29.rook-ceph"],["rook-ceph-osd-0-skqgf5np2h-57k5p.rook-ceph"],["rook-ceph-osd-2-gtrwwb8df-5qrvt.rook-ceph"],["rook-ceph-tools-cp5rjzk8gm-qj2xk.rook-ceph"]],"headings":["name"]}
expect:
  finds:
  - {code: OVN011, severity: critical, says: ["1 running pod(s) (1 from Rook)", delete pod rook-ceph-osd-1-798wnjcq9l-p6fwv]}
  roots: [OVN011]
