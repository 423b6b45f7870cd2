about: Kube-OVN was upgraded, and the pods of ovs-ovn, which change only when they are deleted, still run the release before
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/apps/daemonsets.yaml
    name: ovs-ovn
    merge: {spec: {updateStrategy: {type: OnDelete, rollingUpdate: null}}, status: {updatedNumberScheduled: 0}}
    set: {/spec/template/spec/containers/0/image: "docker.io/kubeovn/kube-ovn:v1.15.0"}
expect:
  finds:
    - {code: OVN014, id: OVN014/DaemonSet/kube-system/ovs-ovn, severity: warning, says: [still runs Kube-OVN v1.14.19, "its DaemonSet specifies v1.15.0", delete pod ovs-ovn-]}
  roots: [OVN014]
