apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  chart: {spec: {chart: rook-ceph, version: v1.20.6}}
  values:
    logLevel: INFO
    monitoring: {enabled: true}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: rook-ceph-cluster, namespace: rook-ceph}
spec:
  chart: {spec: {chart: rook-ceph-cluster, version: v1.20.6}}
  dependsOn: [{name: rook-ceph}, {name: snapshot-controller}]
  upgrade: {remediation: {retries: 3}}
  values:
    monitoring: {enabled: true, createPrometheusRules: true}
    cephBlockPoolsVolumeSnapshotClass: {enabled: true}
    cephImage: {tag: v20.2.4}
    cephClusterSpec:
      network: {provider: host}
      cephConfig: {osd: {osd_max_backfills: "2"}}
      resources: {osd: {limits: {memory: 6Gi}}}
      storage: {useAllNodes: false, deviceFilter: ^sd, nodes: [{name: a}, {name: b}, {name: c}]}
      mgr: {count: 2}
    cephFileSystems:
    - name: shared
      spec:
        metadataPool: {replicated: {size: 3}}
        dataPools: [{name: fast, failureDomain: host, replicated: {size: 3}}]
        metadataServer: {activeCount: 1}
      storageClass:
        enabled: true
        name: files
        pool: fast
        parameters:
          csi.storage.k8s.io/provisioner-secret-name: rook-csi-cephfs-provisioner
          csi.storage.k8s.io/provisioner-secret-namespace: rook-ceph
          csi.storage.k8s.io/node-stage-secret-name: rook-csi-cephfs-node
          csi.storage.k8s.io/node-stage-secret-namespace: "{{ .Release.Namespace }}"
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ceph-csi-drivers, namespace: rook-ceph}
spec:
  chart: {spec: {chart: ceph-csi-drivers, version: 1.0.4}}
  values:
    drivers:
      rbd: {name: rook-ceph.rbd.csi.ceph.com, snapshotPolicy: volumeSnapshot}
      cephfs: {name: rook-ceph.cephfs.csi.ceph.com}
