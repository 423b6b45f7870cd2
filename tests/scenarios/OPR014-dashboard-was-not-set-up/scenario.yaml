about: The operator gave up on the certificate of the dashboard once, and does not come back to it. All else is well.
base: healthy-classic-podnet
write:
  namespaces/rook-ceph/pods/rook-ceph-operator-bckfdbzfs-6v7rf/rook-ceph-operator/rook-ceph-operator/logs/current.log: |
    2024-07-09T05:10:10.912Z 2024-07-09 05:10:10.912000 E | op-mgr: failed modules: "dashboard". failed to initialize dashboard: failed to create a self signed cert for the ceph dashboard: failed to create self signed cert on mgr: exec timeout waiting for the command ceph to return
    2024-07-09T05:10:11.112Z 2024-07-09 05:10:11.112000 I | op-mgr: successful modules: prometheus
    2024-07-09T05:10:11.912Z 2024-07-09 05:10:11.912000 I | op-k8sutil: Reporting Event rook-ceph:rook-ceph Normal:ReconcileSucceeded:successfully configured CephCluster "rook-ceph/rook-ceph"
expect:
  finds:
  - {code: OPR014, severity: warning, says: [could not set up mgr module dashboard, exec timeout, restart]}
  roots: [OPR014]
