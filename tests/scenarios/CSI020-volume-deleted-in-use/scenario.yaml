about: somebody deleted a PersistentVolume whose claim is bound
base: healthy-classic-podnet
patch:
  - {path: cluster-scoped-resources/core/persistentvolumes/pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0.yaml, name: pvc-09336ca9-1a51-4ff1-ac3c-055839ccecc0, merge: {metadata: {deletionTimestamp: "2024-07-07T10:00:00Z", deletionGracePeriodSeconds: 0}}}
expect:
  finds:
    - {code: CSI020, severity: warning, says: ["was deleted while in use by PVC apps/media-files", "persistentVolumeReclaimPolicy"]}
  roots: [CSI020]
