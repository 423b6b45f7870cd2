about: after the migration to the ceph-csi-operator the classic node plugin was left behind
base: healthy-csi-operator
add:
  - path: namespaces/rook-ceph/apps/daemonsets.yaml
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: csi-rbdplugin, namespace: rook-ceph, creationTimestamp: "2026-04-22T16:30:00Z"}
        spec: {template: {spec: {hostNetwork: true, containers: [{name: csi-rbdplugin, args: ["--nodeserver=true", "--drivername=rook-ceph.rbd.csi.ceph.com"]}]}}}
        status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3, updatedNumberScheduled: 3}
expect:
  finds:
    - code: CSI018
      id: "CSI018/DaemonSet/rook-ceph/csi-rbdplugin"
      severity: warning
      says: ["The next step can cause an outage", "runs in two layouts", "no such mount lives in it: kubectl -n rook-ceph delete daemonset csi-rbdplugin"]
  roots: [CSI018]
