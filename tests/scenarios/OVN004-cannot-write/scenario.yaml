about: The controller leads, and the northbound database refuses all that it writes since a node was lost.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 30m 44s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 30m 24s, last: 1m 43s, count: 90,
    message: "failed to setup network for sandbox \"3eb2\": plugin type=\"kube-ovn\" failed (add): RPC failed; request ip return 500 no address allocated to pod kube-system/kube-ovn-pinger-mbs69 provider ovn, please see kube-ovn-controller logs to find errors"}
write:
  namespaces/kube-system/pods/kube-ovn-controller-rgmjx2vhs-m6prt/kube-ovn-controller/kube-ovn-controller/logs/current.log: |
    2026-02-17T13:10:00Z E0217 13:10:00.1 1 ovn.go:307] error occurred in transact with operations [{Op:insert Table:Port_Group}]: constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values
    2026-02-17T13:13:00Z E0217 13:13:00.1 1 ovn.go:307] error occurred in transact with operations [{Op:insert Table:Port_Group}]: constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values
    2026-02-17T13:16:00Z E0217 13:16:00.1 1 ovn.go:307] error occurred in transact with operations [{Op:insert Table:Port_Group}]: constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values
    2026-02-17T13:19:00Z E0217 13:19:00.1 1 ovn.go:307] error occurred in transact with operations [{Op:insert Table:Port_Group}]: constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values
expect:
  finds:
  - code: OVN004
    id: "OVN004/Pod/kube-system/kube-ovn-controller@elm-m1#database"
    severity: critical
    says: ["is the leader but is stuck", "constraint violation", "kubectl -n kube-system delete pod kube-ovn-controller-rgmjx2vhs-m6prt"]
  below: {NET023: OVN004}
