about: Rook was upgraded past 1.16, and the holder DaemonSets of before were never taken away.
base: healthy-multus-kubeovn
add:
- path: namespaces/rook-ceph/apps/daemonsets.yaml
  objects:
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: csi-rbdplugin-holder-rook-ceph
      namespace: rook-ceph
      creationTimestamp: '2026-01-08T09:00:00Z'
    spec:
      selector:
        matchLabels:
          app: csi-rbdplugin-holder-rook-ceph
      updateStrategy:
        type: OnDelete
      template:
        metadata:
          labels:
            app: csi-rbdplugin-holder-rook-ceph
        spec:
          hostPID: true
          serviceAccountName: rook-csi-rbd-plugin-sa
          containers:
          - name: csi-rbdplugin-holder
            image: quay.io/cephcsi/cephcsi:v3.11.0
            command:
            - /bin/sh
            - -c
    status:
      desiredNumberScheduled: 3
      currentNumberScheduled: 3
      numberReady: 3
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: csi-cephfsplugin-holder-rook-ceph
      namespace: rook-ceph
      creationTimestamp: '2026-01-08T09:00:00Z'
    spec:
      selector:
        matchLabels:
          app: csi-cephfsplugin-holder-rook-ceph
      updateStrategy:
        type: OnDelete
      template:
        metadata:
          labels:
            app: csi-cephfsplugin-holder-rook-ceph
        spec:
          hostPID: true
          serviceAccountName: rook-csi-cephfs-plugin-sa
          containers:
          - name: csi-cephfsplugin-holder
            image: quay.io/cephcsi/cephcsi:v3.11.0
            command:
            - /bin/sh
            - -c
    status:
      desiredNumberScheduled: 3
      currentNumberScheduled: 3
      numberReady: 3
expect:
  finds:
  - code: NET019
    id: NET019/DaemonSet/rook-ceph/csi-cephfsplugin-holder-rook-ceph
    severity: warning
    says:
    - csi-rbdplugin-holder-rook-ceph
    - The next step can cause an outage
    - 6 holder pods
    - kubectl -n rook-ceph delete daemonset csi-
  silent: [CSI003]
  roots:
  - NET019
