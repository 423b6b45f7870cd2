about: 'Vault refuses the account of the provisioner: encrypted volumes cannot be made.'
base: healthy-classic-podnet
happens:
- event: {about: PersistentVolumeClaim/apps/data-secret, reason: ProvisioningFailed, since: 22m 29s, last: 1m 31s, count: 9, from: rook-ceph.rbd.csi.ceph.com_csi-rbdplugin-provisioner,
    message: "failed to provision volume with StorageClass \"rook-ceph-block\": rpc error: code = InvalidArgument desc = invalid encryption kms configuration: failed connecting to Vault: failed to get the authentication token: Error making API request. URL: PUT https://vault.vault.svc.cluster.local:8200/v1/auth/kubernetes/login Code: 403. Errors: * service account name not authorized"}
add:
- path: namespaces/apps/core/persistentvolumeclaims.yaml
  objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-secret
      namespace: apps
      creationTimestamp: '2024-07-09T07:30:00Z'
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 10Gi
      storageClassName: rook-ceph-block
    status:
      phase: Pending
expect:
  finds:
  - code: OSD016
    id: OSD016/PersistentVolumeClaim/apps/data-secret
    severity: critical
    reason: csi-service-account-name-not-authorized
    says: ["returns no key for encrypted volumes: apps/data-secret", "not authorized"]
  below:
    CSI010: OSD016
  roots:
  - OSD016
