about: birch-w1 is on the blocklist as a whole, and its pod cannot map the image
base: healthy-classic-podnet
happens:
- event: {about: Pod/apps/ledger, reason: FailedMount, since: 32m 31s, last: 2m 31s, count: 9,
    message: "MountVolume.MountDevice failed for volume \"pvc-2db0ad94-eb0c-4384-a63d-c190a8a5a951\" : rpc error: code = Internal desc = rbd: map failed with error an error (exit status 108) occurred while running rbd args: rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown"}
add:
  - path: namespaces/apps/core/pods.yaml
    objects:
      - apiVersion: v1
        kind: Pod
        metadata: {name: ledger, namespace: apps, creationTimestamp: "2024-07-09T07:20:00Z"}
        spec: {nodeName: birch-w1, containers: [{name: web, image: "example.org/web:1"}]}
        status: {phase: Pending, containerStatuses: [{name: web, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]}
write:
  ceph/namespaces/rook-ceph/must_gather_commands_json_output/ceph_osd_dump_--format_json-pretty: |

    {"epoch": 90, "osds": [], "pools": [], "blocklist": {"10.64.12.12:0/0": "2029-07-09T08:00:00.0+0000", "10.244.1.9:6801/3710147553": "2024-07-09T08:00:00.0+0000"}, "range_blocklist": {}}
expect:
  finds:
    - code: CSI013
      id: "CSI013/Node/birch-w1"
      severity: critical
      says: ["Ceph rejects birch-w1 as blocklisted", "blocklist: 10.64.12.12:0/0", "# when the node has rebooted: kubectl", "ceph osd blocklist rm 10.64.12.12:0/0"]
  below: {CSI011: CSI013}
