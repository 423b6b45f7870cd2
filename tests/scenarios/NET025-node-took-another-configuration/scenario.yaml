about: Multus started before Kube-OVN on a node, and took the bridge of Podman for the pod network.
base: healthy-multus-kubeovn
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mon-c-*, merge: {status: {podIP: 10.88.0.3, podIPs: [{ip: 10.88.0.3}]}}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mgr-b-*, merge: {status: {podIP: 10.88.0.4, podIPs: [{ip: 10.88.0.4}]}}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-mds-files-a-*, merge: {status: {podIP: 10.88.0.5, podIPs: [{ip: 10.88.0.5}]}}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-2-*, merge: {status: {podIP: 10.88.0.6, podIPs: [{ip: 10.88.0.6}]}}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-operator-*, merge: {status: {podIP: 10.88.0.7, podIPs: [{ip: 10.88.0.7}]}}}
- {path: namespaces/rook-ceph/core/pods.yaml, name: csi-cephfsplugin-provisioner-qvwpfnql4-9vhrw, merge: {status: {podIP: 10.88.0.8, podIPs: [{ip: 10.88.0.8}]}}}
expect:
  finds:
  - {code: NET025, severity: critical, says: [elm-03, 10.88.0.3, a different CNI configuration was used there]}
