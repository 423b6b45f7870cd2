# The CephCluster for the Ceph that `external` starts.
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  external: {enable: true}
  crashCollector: {disable: true}
