about: A controller that requeues has been silent for longer than its longest back-off. Its retry may have succeeded, or hang.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:25:00.000Z 2024-07-09 07:25:00.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:25:01.000Z 2024-07-09 07:25:01.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:25:02.000Z 2024-07-09 07:25:02.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:25:04.000Z 2024-07-09 07:25:04.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:25:08.000Z 2024-07-09 07:25:08.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
expect:
  verdict: warning
  roots: [OPR014]
