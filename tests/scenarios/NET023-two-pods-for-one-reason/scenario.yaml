about: Two pods of a node get no address for one reason, each with words of its own around it.
base: healthy-multus-kubeovn
happens:
- wait: {pod: rook-ceph-osd-0-skqgf5np2h-57k5p, since: 24m}
- wait: {pod: rook-ceph-mds-files-b-lfcjnwlmt-j2fvn, since: 24m}
- event: {about: Pod/rook-ceph/rook-ceph-osd-0-skqgf5np2h-57k5p, reason: FailedCreatePodSandBox, since: 23m, last: 10s, count: 102,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" failed (add): error adding container to network \"public-net\": Failed to create leader elector: no allocated node slice for node"}
- event: {about: Pod/rook-ceph/rook-ceph-mds-files-b-lfcjnwlmt-j2fvn, reason: FailedCreatePodSandBox, since: 23m, last: 8s, count: 127,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"8c2\": plugin type=\"multus-shim\" failed (add): error adding container to network \"public-net\": at the second try, no allocated node slice for node"}
expect:
  finds:
  - {code: NET023, severity: critical, reason: multus-no-allocated-node-slice}
  roots: [NET023]
