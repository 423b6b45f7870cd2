apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: ceph-csi-drivers, namespace: rook-ceph}
spec:
  interval: 1m
  driftDetection: {mode: enabled}
  install: {disableWait: true}
  upgrade: {disableWait: true}
  chart:
    spec:
      chart: ceph-csi-drivers
      sourceRef: {kind: HelmRepository, name: lab}
  values:
    operatorConfig:
      namespace: rook-ceph
      driverSpecDefaults:
        imageSet: {name: rook-csi-operator-image-set-configmap}
        log: {rotation: {enabled: false}} # the image has no logrotate
    drivers:
      rbd:
        name: rook-ceph.rbd.csi.ceph.com
        snapshotPolicy: volumeSnapshot
        log: {rotation: {enabled: false}}
      cephfs:
        name: rook-ceph.cephfs.csi.ceph.com
        log: {rotation: {enabled: false}}
      nfs: {enabled: false}
      nvmeof: {enabled: false}
