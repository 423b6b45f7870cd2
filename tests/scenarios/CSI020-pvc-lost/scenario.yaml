about: The PV of a PVC is gone, and no Event is left.
base: healthy-classic-podnet
patch:
- {path: namespaces/apps/core/persistentvolumeclaims.yaml, name: media-files, merge: {status: {phase: Lost}}}
expect:
  finds: [{code: CSI020, severity: warning, says: [apps/media-files stays Lost]}]
