about: a mount is dead; on the blocklist are only daemons that failed over, and a client of another node
base: healthy-classic-podnet
happens:
- wait: {pod: postgres-0, since: 33m, reason: CreateContainerError}
- event: {about: Pod/apps/postgres-0, reason: Failed, since: 33m, last: 1m, count: 148, message: "Error: failed to generate container \"8a8aa9\" spec: failed to generate spec: failed to stat \"/var/lib/kubelet/pods/06ea39f5-2094-4d0d-a30c-60b55d43324c/volumes/kubernetes.io~csi/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951/mount\": stat /var/lib/kubelet/pods/06ea39f5-2094-4d0d-a30c-60b55d43324c/volumes/kubernetes.io~csi/pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951/mount: input/output error"}
- answer: {to: osd dump, set: {/blocklist: {"10.64.12.12:6801/1830427766": "2024-07-09T08:18:31.183211+0000", "10.64.12.12:0/52118": "2024-07-09T08:18:31.183211+0000", "10.64.12.13:0/18304": "2024-07-09T08:18:31.183211+0000"}}}
expect:
  finds:
    - {code: CSI024, severity: critical, reason: csi-file-access-cut-off}
  roots: [CSI024]
