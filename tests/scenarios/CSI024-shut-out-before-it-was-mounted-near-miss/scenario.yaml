about: the client of the node was shut out once, long before the volume was mounted that is dead now
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 2h, reason: CreateContainerError}
- event: {about: Pod/apps/postgres-0, reason: Failed, since: 59m, last: 1m, count: 148, message: "Error: failed to generate container \"8a8aa9\" spec: failed to generate spec: failed to stat \"/var/lib/kubelet/pods/06ea39f5-2094-4d0d-a30c-60b55d43324c/volumes/kubernetes.io~csi/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951/mount\": stat /var/lib/kubelet/pods/06ea39f5-2094-4d0d-a30c-60b55d43324c/volumes/kubernetes.io~csi/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951/mount: input/output error"}
- log:
    pod: rook-ceph-mon-a-wt489lnbzf-ql2g7
    container: mon
    ends: |
      2024-07-08T11:18:31.024Z debug 2024-07-08T11:18:31.018+0000 7f15e27adf8b  0 log_channel(audit) log [INF] : from='client.4418232 10.64.12.13:0/2290118345' entity='client.csi-rbd-node' cmd=[{"prefix": "osd blocklist", "blocklistop": "add", "addr": "10.64.12.12:0/1830427766"}]: dispatch
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-cut-off}
  roots: [CSI024]
