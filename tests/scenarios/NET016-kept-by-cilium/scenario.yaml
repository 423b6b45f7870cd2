about: Cilium keeps the CNI configuration of the nodes for itself. An OSD that was started again has no interface in the storage network.
base: healthy-multus-kubeovn
happens:
- crash: {pod: rook-ceph-osd-1-*, since: 215h 46m 40s, restarts: 4}
patch:
- {path: namespaces/rook-ceph/core/pods.yaml, name: rook-ceph-osd-1-*, set: {"/metadata/annotations/k8s.v1.cni.cncf.io~1network-status": "[{\"name\": \"cilium\", \"interface\": \"eth0\", \"ips\": [\"10.16.0.9\"], \"default\": true, \"dns\": {}}]"}}
add:
- path: namespaces/kube-system/core/configmaps.yaml
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: cilium-config, namespace: kube-system}, data: {cni-exclusive: "true"}}]
expect:
  finds:
  - {code: NET016, severity: critical, says: [Cilium renames the Multus CNI configuration, 'cni.exclusive: false', rollout restart daemonset kube-multus-ds]}
