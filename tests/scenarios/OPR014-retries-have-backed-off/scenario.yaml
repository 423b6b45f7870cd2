about: The operator failed five times within seconds and has backed off. Nothing shows that a retry would succeed.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T07:50:00.000Z 2024-07-09 07:50:00.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:50:01.000Z 2024-07-09 07:50:01.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:50:02.000Z 2024-07-09 07:50:02.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:50:04.000Z 2024-07-09 07:50:04.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
    2024-07-09T07:50:08.000Z 2024-07-09 07:50:08.000000 E | nodedaemon: node reconcile failed: failed to create exporter service: Service "rook-ceph-exporter" is invalid: spec.ports[0].port: Invalid value: 0
expect:
  verdict: warning
  finds:
    - {code: OPR014, severity: warning, activity: current}
  roots: [OPR014]
