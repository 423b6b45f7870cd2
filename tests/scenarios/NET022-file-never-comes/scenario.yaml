about: The readiness indicator of Multus names a file that the default CNI calls otherwise, so on a node that was
  set up anew no pod starts.
base: healthy-multus-kubeovn
happens:
- wait: {pod: kube-ovn-pinger-mbs69, since: 15m 30s}
- event: {about: Pod/kube-system/kube-ovn-pinger-mbs69, reason: FailedCreatePodSandBox, since: 15m 30s, last: 1m 43s, count: 20,
    message: "Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox \"9d1\": plugin type=\"multus-shim\" name=\"multus-cni-network\" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:\"9d1\" Netns:\"/var/run/netns/cni-5c\" IfName:\"eth0\" Path:\"\" ERRORED: error configuring pod [kube-system/kube-ovn-pinger-mbs69] networking: Multus: [kube-system/kube-ovn-pinger-mbs69/4f01]: have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/etc/cni/net.d/10-kube-ovn.conflist. pollimmediate error: timed out waiting for the condition\n'"}
patch:
- path: namespaces/kube-system/core/configmaps.yaml
  name: multus-daemon-config
  merge:
    data:
      daemon-config.json: |
        {
          "chrootDir": "/hostroot",
          "cniVersion": "0.3.1",
          "cniConfigDir": "/host/etc/cni/net.d",
          "multusAutoconfigDir": "/host/etc/cni/net.d",
          "multusConfigFile": "auto",
          "socketDir": "/host/run/multus/",
          "readinessindicatorfile": "/host/etc/cni/net.d/10-kube-ovn.conflist"
        }
expect:
  finds:
  - code: NET022
    id: NET022/Pod/kube-system/kube-multus-ds@elm-02
    severity: critical
    reason: multus-still-waiting-readinessindicatorfile
    says: ["/host/etc/cni/net.d/10-kube-ovn.conflist is missing", "Multus there is waiting", "--field-selector spec.nodeName=elm-02"]
  - code: NET022
    id: NET022/DaemonSet/kube-system/kube-multus-ds#indicator
    severity: info
    says:
    - survives a reboot
  roots:
  - NET022
  silent:
  - NET003
  - NET004
  below:
    NET023: NET022
