messages:
- id: kubernetes-admission-webhook-denied-request
  says: 'admission webhook "{webhook}" denied the request'
  means: the policy of webhook {webhook} forbids this object; the rest of the message says why
  cure: Exclude the namespaces of Rook and CSI from this policy (Kyverno, Gatekeeper and others), or change the field that it names at the source. If it refused a deletion, first find out what it protects.
  seen: 'admission webhook "validate.kyverno.svc-fail" denied the request …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go
- id: kubernetes-admission-webhook-validation-gatekeeper-sh-denied
  says: 'admission webhook "validation.gatekeeper.sh" denied the request: [{constraint}]'
  lasts: true
  means: the Gatekeeper constraint {constraint} forbids this object
  cure: Add the namespace of Rook to spec.match.excludedNamespaces of the constraint. Ceph daemons and CSI node plugins need host paths, and most of them privileged containers. The pods start automatically.
  run:
  - {changes: 'kubectl edit <kind of the constraint> {constraint}', if: 'to add the namespace to spec.match.excludedNamespaces', hazard: loosen-security}
  seen: 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: osd, securityContext: {"privileged": true}'
  source: https://open-policy-agent.github.io/gatekeeper/website/docs/exempt-namespaces
- id: kubernetes-admission-webhook-validation-sh-denied-request-azurepolicy
  says: 'admission webhook "validation.gatekeeper.sh" denied the request: [azurepolicy-{constraint}]'
  means: 'an Azure Policy of the AKS cluster forbids what this pod needs'
  cure: 'Add the namespaces of Rook and CSI to the parameter excludedNamespaces of the assignment in Azure Policy. Do not change the constraint in the cluster: the add-on restores it. It can take 20 minutes until the new one arrives.'
  seen: 'admission webhook "validation.gatekeeper.sh" denied the request: [azurepolicy-k8sazurev2noprivilege-1] Privileged container is not allowed: osd'
  source: https://learn.microsoft.com/en-us/azure/governance/policy/concepts/policy-for-kubernetes
- id: kubernetes-blocked-due-following-policies
  says: 'was blocked due to the following policies'
  lasts: true
  means: a Kyverno policy forbids this object; the rest of the message names the policy and the rule
  cure: 'Exempt the namespace of Rook from the policy: with spec.rules[*].exclude of the ClusterPolicy, or with a PolicyException. Ceph daemons and CSI node plugins need host paths, and most of them privileged containers. The pods start automatically. If it refused a deletion, first find out what it protects.'
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to exclude the namespace in the rule that the message names', hazard: loosen-security}
  seen: 'admission webhook "validate.kyverno.svc-fail" denied the request: resource Pod/rook-ceph/rook-ceph-osd-0-1 was blocked due to the following policies disallow-host-path: host-path: ''validation error: HostPath volumes are forbidden'''
  source: https://github.com/kyverno/kyverno/blob/13060b3c0361f768cca28a8662cdb9cdedac17d0/pkg/webhooks/utils/block.go
- id: kubernetes-calling-webhook-server-could-not-find-requested
  says: 'failed calling webhook "{webhook}"{...}the server could not find the requested resource'
  lasts: true
  means: the program behind webhook {webhook} is running, but no longer serves the address at which it is called, as after its upgrade
  cure: The webhook configuration is left over from another version. Upgrade that software completely, or delete the ValidatingWebhookConfiguration or MutatingWebhookConfiguration that it no longer creates itself.
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: the server could not find the requested resource'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/validating/dispatcher.go
- id: kubernetes-calling-webhook-x509-certificate-signed-unknown
  says: 'failed calling webhook "{webhook}"{...}x509: certificate signed by unknown authority'
  lasts: true
  means: 'the pod behind the webhook {webhook} presents a different certificate than its configuration expects: usually it was renewed, and the pod still has the old one'
  cure: 'Restart the Deployment behind the webhook, so that it loads the new certificate. If that does not help, restart what writes caBundle into the configuration: cert-manager-cainjector or the operator of that software.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  - {disrupts: 'kubectl -n cert-manager rollout restart deployment cert-manager-cainjector', if: 'if it stays, with cert-manager'}
  seen: 'Internal error occurred: failed calling webhook "admission-controller.k8tz.io": failed to call webhook: Post "https://k8tz.k8tz.svc:443/?timeout=10s": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/issues/10719
- id: kubernetes-changes-immutable-fields-rule-spec-generate
  says: 'changes of immutable fields of a rule spec in a generate rule is disallowed'
  lasts: true
  means: a rule of a Kyverno policy that generates objects may not change what it watches or creates
  cure: Add the new rule under another name.
  risky:
    loses: 'with synchronize: true, what a rule created is deleted with it, PVCs and Secrets included, so set it to false first'
    advice: Then remove the old rule, or delete the policy and recreate it.
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to set synchronize to false, or to add the rule under another name'}
  seen: 'admission webhook "validate-policy.kyverno.svc" denied the request: changes of immutable fields of a rule spec in a generate rule is disallowed'
  source: https://github.com/kyverno/kyverno/blob/main/pkg/validation/policy/generate.go
- id: kubernetes-conversion-webhook-kind-failed
  says: 'conversion webhook for {version}, Kind={kind} failed'
  lasts: true
  means: the API server cannot read objects of kind {kind}, as the webhook that converts them between versions does not respond
  cure: 'Bring back the pod of the service that spec.conversion of its CustomResourceDefinition names, and restart it if the message mentions a certificate. Do not delete the definition: all its objects would be deleted with it.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'if the message speaks of a certificate, for the Deployment behind the webhook'}
  seen: 'conversion webhook for cert-manager.io/v1alpha2, Kind=Certificate failed: Post "https://cert-manager-webhook.cert-manager.svc:443/convert?timeout=30s": no endpoints available for service "cert-manager-webhook"'
  source: https://github.com/kubernetes/apiextensions-apiserver/blob/v0.35.3/pkg/apiserver/conversion/webhook_converter.go
- id: kubernetes-failed-calling-webhook
  says: 'failed calling webhook "{webhook}"'
  means: 'the API server cannot reach webhook {webhook}, so it refuses to create or change objects'
  cure: Start the pods behind the webhook and check whether the API server reaches its service. If its software was removed, delete the leftover ValidatingWebhookConfiguration or MutatingWebhookConfiguration that names it.
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: Post "https://webhook.example.svc:443/validate": …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/util/webhook/error.go
- id: kubernetes-failed-calling-webhook-connect-connection-refused
  says: 'failed calling webhook "{webhook}"{...}connect: connection refused'
  means: the program behind webhook {webhook} is not running or has just started, so the API server rejects what it should check
  cure: Check the pods of the service in the message and start them. If they cannot start because of this very webhook, set its failurePolicy to Ignore temporarily, or exclude their namespace. What was rejected is retried by its controller.
  run:
  - {changes: 'kubectl edit <validatingwebhookconfiguration or mutatingwebhookconfiguration> <name>', if: 'only as an emergency exit, to set failurePolicy of {webhook} to Ignore', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": dial tcp 10.96.4.5:443: connect: connection refused'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/validating/dispatcher.go
- id: kubernetes-failed-calling-webhook-connect-no-route-host
  says: 'failed calling webhook "{webhook}"{...}connect: no route to host'
  means: 'the API server cannot reach the pod behind webhook {webhook}: a firewall or the pod network blocks it'
  cure: 'Check whether pods of the control plane nodes reach pods of the other nodes. Open the ports of the network plugin between the nodes, or restart its pod on the control plane. As an emergency workaround set failurePolicy: Ignore for this webhook.'
  run:
  - {changes: 'kubectl edit <validatingwebhookconfiguration or mutatingwebhookconfiguration> <name>', if: 'only as an emergency exit, to set failurePolicy of {webhook} to Ignore', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": dial tcp 10.96.4.5:443: connect: no route to host'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/validating/dispatcher.go
- id: kubernetes-failed-calling-webhook-context-deadline-exceeded
  says: 'failed calling webhook "{webhook}"{...}context deadline exceeded'
  lasts: true
  means: 'the API server gets no response from the webhook {webhook} in time: its pod hangs, or the control plane cannot reach the pod network'
  cure: Check whether the webhook pod is running. If so, open its port in the firewall between control plane and nodes; with a pod network that the control plane cannot route to (such as a second one on EKS) run the webhook on the host network.
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": context deadline exceeded'
  source: https://cert-manager.io/docs/troubleshooting/webhook/
- id: kubernetes-failed-calling-webhook-i-o-timeout
  says: 'failed calling webhook "{webhook}"{...}i/o timeout'
  lasts: true
  means: 'the packets from the API server to the webhook {webhook} are dropped in transit: by a NetworkPolicy or a firewall, or because the control plane cannot route to the pod network'
  cure: Allow the API server in the NetworkPolicies of the namespace of the webhook. Open the port on which the pod of the webhook listens between control plane and nodes; private GKE clusters allow only 443 and 10250. On EKS with a network plugin other than its own, run the webhook with hostNetwork.
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/mutate?timeout=10s": dial tcp 10.0.0.69:443: i/o timeout'
  source: https://cert-manager.io/docs/troubleshooting/webhook/
- id: kubernetes-failed-calling-webhook-no-endpoints-available
  says: 'failed calling webhook "{webhook}"{...}no endpoints available for service "{service}"'
  lasts: true
  means: no pod behind the service {service} is running, and the webhook {webhook} must respond before objects are created or changed
  cure: Bring the pods of that service back. If they cannot start because of this same webhook, or the program was removed, save and delete its webhook configuration. Restore it when the pods run, as not every program recreates it.
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": no endpoints available for service "kyverno-svc"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/util/proxy/proxy.go
- id: kubernetes-failed-calling-webhook-service-not-found
  says: 'failed calling webhook "{webhook}"{...}service "{service}" not found'
  lasts: true
  means: 'the webhook {webhook} is left over: its software was removed, and with it the service {service}'
  cure: Delete the ValidatingWebhookConfiguration or MutatingWebhookConfiguration that names this webhook, if nobody needs the software any more. Otherwise restore what is missing, with its former version and values. Do not uninstall it first, which can delete its CRDs and their objects.
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good', hazard: loosen-security}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: Post "https://webhook.example.svc:443/validate?timeout=10s": service "webhook" not found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/util/webhook/error.go
- id: kubernetes-failed-calling-webhook-x509-certificate-expired
  says: 'failed calling webhook "{webhook}"{...}x509: certificate has expired'
  overrides: [kubernetes-x509-certificate-expired-not-yet-valid]
  lasts: true
  means: the certificate that the pod behind the webhook {webhook} presents has expired; often it was renewed long ago, but the pod never loaded it
  cure: 'Restart the Deployment behind the webhook. If the certificate in its Secret has expired, too, renew it: with cert-manager by "cmctl renew", otherwise as the documentation of that software says. Do not uninstall it for that.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-07-18T15:56:39Z is after 2026-07-06T18:39:24Z'
  source: https://github.com/cert-manager/cert-manager/issues/7864
- id: kubernetes-failed-verify-image
  says: 'failed to verify image {image}'
  lasts: true
  means: a Kyverno policy requires a signature on image {image}, and it has none that matches or cannot be verified
  cure: 'Exempt Rook and Ceph images from that policy (exclude their namespace or registry), or copy them with their own signature into your registry. If all images fail, Kyverno cannot reach the registry: give it the pull secret and the proxy.'
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to leave the images of Rook and Ceph out', hazard: loosen-security}
  seen: 'verify-image: failed to verify image quay.io/ceph/ceph:v19.2.3: .attestors[0].entries[0].keys: no signatures found'
  source: https://github.com/kyverno/kyverno/blob/027e89ca259f841c190a55512228cb4f2a45be1e/pkg/engine/internal/imageverifier.go
- id: kubernetes-tls-handshake-remote-bad-certificate
  says: 'TLS handshake error from {address}: remote error: tls: bad certificate'
  weak: true
  means: the caller at {address} does not trust the certificate that this pod presents; for a webhook that is the API server, whose caBundle does not match
  cure: Restart this pod, so that it loads a renewed certificate. If the lines continue, have caBundle of its webhook configuration rewritten, usually by restarting cert-manager-cainjector or the operator.
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  - {disrupts: 'kubectl -n cert-manager rollout restart deployment cert-manager-cainjector', if: 'if it stays, with cert-manager'}
  seen: 'http: TLS handshake error from 192.168.1.13:42042: remote error: tls: bad certificate'
  source: https://github.com/rook/rook/issues/10719
- id: kubernetes-unable-return-response-time-allotted
  says: 'unable to return a response in the time allotted'
  means: the API server could not respond within its time limit, as etcd or a webhook is too slow
  cure: Check the disk and load of etcd, and look for webhooks that do not respond. Programs that list very many objects at once also cause it.
  look: ['Pods kube-system component=etcd', 'Pods kube-system component=kube-apiserver']
  seen: 'the server was unable to return a response in the time allotted, but may still be processing the request'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/errors/errors.go
