about: a gateway that serves HTTPS as well is asked where it listens, and is not ready for a reason of its own
base: healthy-classic-podnet
patch:
  - path: namespaces/rook-ceph/core/pods.yaml
    name: rook-ceph-rgw-objects-a-z694sd9zxt-fsmcg
    set:
      /spec/containers/0/args/14: "--rgw-frontends=beast port=8080 ssl_port=443 ssl_certificate=/etc/ceph/private/rgw-cert.pem"
      /spec/containers/0/readinessProbe: {httpGet: {path: /swift/healthcheck, port: 443, scheme: HTTPS}}
      /spec/containers/0/startupProbe: {tcpSocket: {port: 443}, failureThreshold: 18, periodSeconds: 10}
      /status/conditions/1/status: "False"
      /status/conditions/1/lastTransitionTime: "2024-07-09T06:50:00Z"
      /status/containerStatuses/0/ready: false
      /status/containerStatuses/0/started: false
expect:
  finds:
    - {code: CEPH012, severity: critical, says: ["fix what keeps the pods from becoming Ready"]}
