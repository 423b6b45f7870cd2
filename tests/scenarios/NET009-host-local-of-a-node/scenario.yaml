about: The default network keeps its addresses by host-local, and one node has leaked all of them.
base: healthy-classic-podnet
happens:
- wait: {pod: frontend-jrj725l7zl-ppqh7, since: 11m 17s}
- event: {about: Pod/apps/frontend-jrj725l7zl-ppqh7, reason: FailedCreatePodSandBox, since: 1m 11s,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"77ab\": plugin type=\"bridge\" name=\"cbr0\" failed (add): failed to allocate for range 0: no IP addresses available in range set: 10.244.2.1-10.244.2.254"}
expect:
  finds:
    - {code: NET009, id: NET009/Node/birch-w2#host-local, severity: warning, reason: multus-no-ip-addresses-available-range-set, says: ["no free addresses left on birch-w2"]}
  roots: [NET009]
  silent: [NET023]
