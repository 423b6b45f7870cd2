messages:
- id: kubernetes-10250-remote-error-tls-internal
  says:
  - ':10250/{...}remote error: tls: internal error'
  - '/containerLogs/{path}": remote error: tls: internal error'
  - 'no serving certificate available for the kubelet'
  lasts: true
  means: 'the kubelet of this node has no serving certificate, as its request (CSR) was never approved, so logs, exec and metrics fail'
  cure: 'Approve the pending requests with "kubectl certificate approve", after checking the names in them. To handle this permanently, install an approver, or set serverTLSBootstrap: false in the configuration of the kubelet.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that really comes from your node', hazard: loosen-security}
  seen:
  - 'Get "https://192.168.80.234:10250/containerLogs/rook-ceph/rook-ceph-mon-a/mon": remote error: tls: internal error'
  - 'Get "https://192.168.80.234:10250/containerLogs/kube-system/kube-proxy-l2f9s/kube-proxy": remote error: tls: internal error'
  - 'http: TLS handshake error from 127.0.0.1:56340: no serving certificate available for the kubelet'
  source:
  - https://github.com/kubernetes/kubeadm/issues/591
  - https://github.com/kubernetes/kubernetes/issues/73356
  - https://github.com/syself/cluster-api-provider-hetzner/issues/920
- id: kubernetes-because-does-not-contain-any-ip-sans
  says: 'because it doesn''t contain any IP SANs'
  means: the server is called by its address, but its certificate names no addresses; this is the case for kubelets without a signed certificate
  cure: 'Set serverTLSBootstrap: true for the kubelets and approve their requests. For metrics-server alone --kubelet-insecure-tls also helps. For another server issue a certificate that has its address.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'for a kubelet, after setting serverTLSBootstrap to true'}
  - {changes: 'kubectl certificate approve <request>', if: 'then, for the request of that node', hazard: loosen-security}
  seen: 'x509: cannot validate certificate for 10.240.0.23 because it doesn''t contain any IP SANs'
  source: https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/441
- id: kubernetes-can-only-access-csinode-same-name-requesting
  says: 'can only access CSINode with the same name as the requesting node'
  lasts: true
  means: the kubelet runs under a different node name than its certificate says, usually because the host name of the node was changed
  cure: Give the host its former name back, or set --hostname-override of the kubelet to the name that "kubectl get nodes" shows.
  risky:
    interrupts: monitors, OSDs and local volumes are bound to the name of their node and do not start under another, so rename one node at a time, while all PGs are active+clean
    advice: If the new name must stay, drain the node and rejoin it. Its OSDs find their disks again only after the operator has run.
  run:
  - {disrupts: 'hostnamectl set-hostname <former name> && systemctl restart kubelet', on: '{node}', if: 'with the name that the certificate has'}
  - {reads: 'openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem', on: '{node}'}
  seen: 'csinodes.storage.k8s.io "worker-2" is forbidden: User "system:node:worker-2.example.com" cannot get resource "csinodes" in API group "storage.k8s.io" at the cluster scope: can only access CSINode with the same name as the requesting node'
  source: https://kubernetes.io/docs/reference/access-authn-authz/node/
- id: kubernetes-certificaterequest-denied-approval-controller
  says: 'The CertificateRequest was denied by an approval controller'
  lasts: true
  means: a cluster policy does not allow this certificate, so it is never issued
  cure: 'Check the CertificateRequestPolicy objects (approver-policy) or ask whoever runs the approval: the names, the duration or the issuer of the Certificate do not match. Correct them in the Certificate.'
  seen: 'The CertificateRequest was denied by an approval controller'
  source: https://github.com/cert-manager/cert-manager/blob/master/pkg/controller/certificaterequests/util/reporter.go
- id: kubernetes-challenge-propagation-wrong-status-code-expected-200
  says: 'challenge propagation: wrong status code ''{code}'', expected ''200'''
  lasts: true
  means: the certificate authority needs to read a file through the ingress of the cluster, but that answers with {code}, so the certificate is not issued
  cure: 'Open the address of the Challenge from outside: its name must point to the ingress of this cluster, and port 80 must be open. A redirect to a login or another ingress class (ingressClassName of the solver) is the usual reason. For names that are not public use DNS-01.'
  seen: 'Waiting for HTTP-01 challenge propagation: wrong status code ''404'', expected ''200'''
  source: https://github.com/cert-manager/cert-manager/blob/29ffbaecb6bbf7cfc1c9068718db5971f193b57e/pkg/issuer/acme/http/http.go
- id: kubernetes-net-http-tls-handshake-timeout
  says: 'net/http: TLS handshake timeout'
  lasts: true
  means: the connection is made, but large packets get lost in transit, usually because the MTU of this node is larger or smaller than that of the others or of the network in between; a very busy server does the same
  cure: Compare the MTU of the NICs of all nodes, and test the path with "ping -M do -s 1472 ADDRESS" (8972 for jumbo frames). It must be the same everywhere. With a tunnel or VPN underneath, the MTU of the pod network must be smaller by its header.
  risky:
    interrupts: a new MTU can reset the link, and one that the switches do not carry cuts the node off, so change one drained node at a time, with a console at hand
    advice: Correct the MTU where it differs.
  run:
  - {reads: 'ip link | grep mtu', on: '{node}'}
  - {reads: 'ping -c 3 -M do -s 1472 <address>', on: '{node}', if: 'to test the way (8972 for jumbo frames)'}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": net/http: TLS handshake timeout'
  source: https://github.com/flannel-io/flannel/issues/1999
- id: kubernetes-part-existing-bootstrap-client-certificate-expired
  says: 'part of the existing bootstrap client certificate in {file} is expired'
  lasts: true
  means: the certificate with which the kubelet of this node authenticates has expired, so the node cannot report its status
  cure: On a control-plane node create a new kubelet.conf (kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME), copy it to /etc/kubernetes/kubelet.conf of this node, and restart the kubelet. On k3s and RKE2 restart the service, which renews it.
  run:
  - {changes: 'kubeadm kubeconfig user --org system:nodes --client-name system:node:{node} > kubelet.conf', on: 'a control-plane node', if: 'with kubeadm, in an empty directory'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after copying it to /etc/kubernetes/kubelet.conf'}
  - {disrupts: 'systemctl restart <k3s, k3s-agent, rke2-server or rke2-agent>', on: '{node}', if: 'on k3s or RKE2 instead'}
  seen: '"command failed" err="failed to run Kubelet: part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2026-03-01 10:00:00 +0000 UTC"'
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
- id: kubernetes-referenced-secret-not-found
  says: 'Referenced secret {where}/{secret} not found'
  lasts: true
  means: 'the Secret {secret} with the certificate authority does not exist, so cert-manager signs nothing'
  cure: Create that Secret with tls.crt and tls.key, or correct ca.secretName of the issuer. For a ClusterIssuer it must are in the namespace of cert-manager.
  run:
  - {changes: 'kubectl -n {where} create secret tls {secret} --cert=<certificate file> --key=<key file>', if: 'with certificate and key of the authority'}
  seen: 'Referenced secret cert-manager/root-ca not found: secret "root-ca" not found'
  source: https://github.com/cert-manager/cert-manager/blob/0361a83c2027feaf5e7d2be5ea42597418f60019/pkg/controller/certificaterequests/ca/ca.go
- id: kubernetes-server-asked-client-provide-credentials
  says: 'the server has asked for the client to provide credentials'
  means: the token or certificate of the caller is no longer valid
  cure: Log in again, or renew the kubeconfig. For a pod delete it, so that it gets a new token. Restart Ceph pods one at a time, while all PGs are active+clean. Restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'if a pod reports it'}
  seen: 'error: You must be logged in to the server (the server has asked for the client to provide credentials)'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
- id: kubernetes-user-system-anonymous
  says: 'User "system:anonymous" cannot'
  lasts: true
  means: this caller has presented the API server no valid certificate or token
  cure: Renew the kubeconfig or the certificate of the caller. For a pod check whether its service account token is mounted (automountServiceAccountToken). Do not grant permissions to system:anonymous.
  run:
  - {reads: 'kubectl auth whoami'}
  seen: 'nodes is forbidden: User "system:anonymous" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/authentication/user/user.go
- id: kubernetes-while-trying-verify-candidate-authority-certificate
  says: 'while trying to verify candidate authority certificate'
  means: the certificate authority of the server was recreated, and the caller still trusts the old one of the same name
  cure: Restart the calling pod, so that it reads the current CA. For kubectl use the new admin.conf or log in again; for a webhook restart its pod and have its caBundle rewritten. Restart Ceph pods one at a time, while all PGs are active+clean. Restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'if a pod is the caller'}
  seen: 'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")'
  source: https://github.com/golang/go/blob/go1.26.8/src/crypto/x509/verify.go
- id: kubernetes-x509-certificate-expired-not-yet-valid
  says: 'x509: certificate has expired or is not yet valid'
  means: the certificate of the server has expired, or the clock of this machine is wrong
  cure: Renew the certificate of the server that was called. Only if it belongs to Kubernetes itself, run kubeadm certs renew all, or restart the service on k3s and RKE2, on one node at a time. If "current time" in the message is wrong, fix the time service of the node instead.
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if the clock is wrong'}
  - {changes: 'kubeadm certs renew all', on: 'each control-plane node', if: 'if a certificate of kubeadm ran out (restart the pods of the control plane afterwards)'}
  seen: 'x509: certificate has expired or is not yet valid: current time 2026-01-02T03:04:05Z is after 2025-12-31T00:00:00Z'
  source: https://github.com/golang/go/blob/go1.26.8/src/crypto/x509/verify.go
- id: kubernetes-x509-certificate-relies-legacy-common-name-field
  says: 'x509: certificate relies on legacy Common Name field, use SANs instead'
  lasts: true
  means: 'the certificate of the other side names its host only in the old field Common Name, which programs no longer read'
  cure: Recreate the certificate with the host name as subject alternative name (DNS). For an object store it is the Secret in spec.gateway.sslCertificateRef, and the name of its service must be among the names.
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file>', if: 'for an object store, with the new certificate'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'after that'}
  - {reads: 'openssl x509 -noout -subject -ext subjectAltName -in <certificate file>', if: 'to see the names in a certificate'}
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443": x509: certificate relies on legacy Common Name field, use SANs instead'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/util/x509metrics/server_cert_deprecations.go
- id: kubernetes-x509-certificate-signed-unknown-authority
  says: 'x509: certificate signed by unknown authority'
  means: 'the caller does not trust the authority that signed the server''s certificate'
  cure: For a registry add its CA certificate to the trust store of every node and restart the container runtime. For a webhook or API service renew its caBundle, usually by restarting cert-manager or its operator. Restart the runtime on one node at a time.
  run:
  - {disrupts: 'cp <ca file> /usr/local/share/ca-certificates/registry.crt && update-ca-certificates && systemctl restart containerd', on: '{node}', if: 'for a registry, on Debian or Ubuntu with containerd', hazard: loosen-security}
  - {disrupts: 'cp <ca file> /etc/pki/ca-trust/source/anchors/ && update-ca-trust && systemctl restart containerd', on: '{node}', if: 'the same on RHEL', hazard: loosen-security}
  seen: 'Failed to pull image "registry.example.com/ceph:v19": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/kubernetes/kubernetes/issues/93556
- id: kubernetes-x509-certificate-valid
  says: 'x509: certificate is valid for {names}, not {host}'
  means: the certificate of the server does not name the address that was called
  cure: Call the server by a name in its certificate, or issue a certificate that also has the called address.
  seen: 'tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, not 192.0.2.10'
  source: https://github.com/golang/go/blob/go1.26.8/src/crypto/x509/verify.go
