apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: rook-ceph, namespace: rook-ceph}
spec:
  interval: 1m
  driftDetection: {mode: enabled}
  install: {disableWait: true}
  upgrade: {disableWait: true}
  chart:
    spec:
      chart: rook-ceph
      sourceRef: {kind: HelmRepository, name: lab}
  values:
    allowLoopDevices: true
    cephCommandsTimeoutSeconds: "60"
    resources:
      requests: {cpu: 10m}
