about: an operator in another namespace deploys its node plugin under this one's driver name
base: healthy-classic-podnet
add:
  - path: namespaces/rook-second/apps/daemonsets.yaml
    objects:
      - apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: csi-rbdplugin, namespace: rook-second, creationTimestamp: "2024-07-01T16:30:00Z"}
        spec: {template: {spec: {hostNetwork: true, containers: [{name: csi-rbdplugin, args: ["--nodeserver=true", "--drivername=rook-ceph.rbd.csi.ceph.com"]}]}}}
        status: {desiredNumberScheduled: 3, currentNumberScheduled: 3, numberReady: 3, updatedNumberScheduled: 3}
expect:
  finds:
    - {code: CSI018, severity: warning, says: ["The next step can cause an outage", "node plugins in several namespaces", "rook-second/csi-rbdplugin"]}
