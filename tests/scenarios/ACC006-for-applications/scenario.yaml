about: no pod of an application can be made, as a webhook of the network shows an expired certificate
base: healthy-classic-podnet
happens:
- event: {about: ReplicaSet/apps/frontend-jrj725l7zl, reason: FailedCreate, since: 50m, last: 2m, count: 17, from: replicaset-controller,
    message: "Error creating: Internal error occurred: failed calling webhook \"pods.net.example.org\": failed to call webhook: Post \"https://frontend.apps.svc:443/mutate-pods?timeout=10s\": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2024-07-09T07:50:31Z is after 2024-07-09T06:03:44Z"}
expect:
  finds:
    - {code: ACC006, says: ["pods.net.example.org rejects writes", "has expired"]}
  roots: [ACC006]
