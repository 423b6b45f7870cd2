about: Kube-OVN runs with ENABLE_SSL, and the Secret with its certificates, which is mounted as optional, is gone.
base: healthy-multus-kubeovn
patch:
  - path: namespaces/kube-system/core/pods.yaml
    name: ovn-central-45flfzq9nw-7t24c
    set: &down
      /spec/containers/0/volumeMounts: [{name: kube-ovn-tls, mountPath: /var/run/tls}]
      /spec/volumes: [{name: kube-ovn-tls, secret: {secretName: kube-ovn-tls, optional: true}}]
      /status/conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-02-17T12:40:00Z"}]
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/restartCount: 9
      /status/containerStatuses/0/state: {waiting: {reason: CrashLoopBackOff}}
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-d6vsv, set: *down}
  - {path: namespaces/kube-system/core/pods.yaml, name: ovn-central-45flfzq9nw-zc5hk, set: *down}
write:
  namespaces/kube-system/pods/ovn-central-45flfzq9nw-7t24c/ovn-central/ovn-central/logs/current.log: |
    2026-02-17T13:17:49Z 2026-02-17T13:17:44.103Z|00004|stream_ssl|ERR|failed to load client certificates from /var/run/tls/cacert: error:80000002:system library::No such file or directory
expect:
  finds:
    - code: OVN001
      severity: critical
      reason: kube-ovn-failed-load-client-certificates
