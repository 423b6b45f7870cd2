apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: rook-ceph-cluster, namespace: rook-ceph}
spec:
  interval: 1m
  driftDetection: {mode: enabled}
  install: {disableWait: true}
  upgrade: {disableWait: true}
  chart:
    spec:
      chart: rook-ceph-cluster
      sourceRef: {kind: HelmRepository, name: lab}
  values:
    toolbox: {enabled: true}
    configOverride: |
      [osd]
      osd_class_dir = /usr/lib/x86_64-linux-gnu/rados-classes
      osd_mclock_skip_benchmark = true
      osd_numa_auto_affinity = false
    cephImage:
      tag: CEPH_TAG # of the lab's image
    cephClusterSpec:
      security: {cephx: {allowedCiphers: [aes256k], csi: {keyType: aes256k}}}
      mgr: {count: 1}
      dashboard: {enabled: false}
      logCollector: {enabled: false}
      cephConfig:
        global:
          osd_heartbeat_grace: "60" # the host is busy
          mon_target_pg_per_osd: "30"
      # The chart's requests do not fit two cores.
      resources:
        mgr:
          requests: {cpu: 10m, memory: 32Mi}
          limits: {memory: 1Gi}
        mon:
          requests: {cpu: 10m}
        osd:
          requests: {cpu: 10m, memory: 2Gi}
      storage:
        useAllNodes: false
        useAllDevices: false
        nodes: [NODES_AND_DISKS]
      healthCheck:
        livenessProbe:
          mon: &patient {probe: {periodSeconds: 60, timeoutSeconds: 30}}
          mgr: *patient
          osd: *patient
        startupProbe:
          mon: &slow {probe: {timeoutSeconds: 30, failureThreshold: 30}}
          mgr: *slow
          osd: *slow
    cephBlockPools:
      - name: replicapool
        spec:
          failureDomain: host
          replicated:
            size: 3 # one on each node
        storageClass: {enabled: false}
    cephFileSystems: []
    cephObjectStores: []
