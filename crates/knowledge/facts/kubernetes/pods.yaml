messages:
- id: kubernetes-attempting-grant-rbac-permissions-not-currently-held
  says: 'attempting to grant RBAC permissions not currently held'
  lasts: true
  means: 'the account that installs Rook here may not grant permissions that it does not have itself: the account of the GitOps tool or of the user lacks permissions'
  cure: 'Install the roles as an administrator (cluster-admin), or give the account of the tool the verbs escalate and bind for roles and clusterroles.'
  run:
  - {reads: 'kubectl auth can-i escalate clusterroles'}
  seen: 'clusterroles.rbac.authorization.k8s.io "rook-ceph-global" is forbidden: user "system:serviceaccount:apps:deployer" (groups=["system:serviceaccounts"]) is attempting to grant RBAC permissions not currently held:'
  source: https://github.com/rook/rook/issues/597
- id: kubernetes-blocked-due-non-empty-scheduling-gates
  says: 'blocked due to non-empty scheduling gates'
  lasts: true
  means: the pod has scheduling gates, and the controller that set them has not removed them yet
  cure: Check the names of the gates and fix the controller that they belong to. For Kueue (kueue.x-k8s.io) the Workload shows what is missing, usually quota or the queue name label.
  look: ['Object spec.schedulingGates']
  seen: 'Scheduling is blocked due to non-empty scheduling gates'
  source: https://github.com/kubernetes/enhancements/blob/0434503e85aeb81e60f16c70babf7e7079d6328e/keps/sig-scheduling/5501-reflect-preenqueue-rejections-in-pod-status/README.md
- id: kubernetes-cannot-change-roleref
  says: 'cannot change roleRef'
  lasts: true
  means: an upgrade tries to bind accounts to another role, but the role of a role binding is immutable
  cure: Save and delete the RoleBinding or ClusterRoleBinding that the message names, and let the chart, manifest or operator recreate it immediately. Its accounts lack the permissions meanwhile, so do it as an administrator who does not depend on it.
  run:
  - {changes: 'kubectl -n <namespace> delete rolebinding <name>', if: 'for a RoleBinding, just before it is recreated'}
  - {changes: 'kubectl delete clusterrolebinding <name>', if: 'for a ClusterRoleBinding, just before it is recreated'}
  seen: 'The ClusterRoleBinding "rook-ceph-global" is invalid: roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"ClusterRole", Name:"rook-ceph-global"}: cannot change roleRef'
  source: https://github.com/kubernetes/kubernetes/issues/66353
- id: kubernetes-cannot-set-allowprivilegeescalation-false-privileged
  says: 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'
  lasts: true
  means: 'something adds allowPrivilegeEscalation: false to a container that must be privileged, usually a mutating policy of the cluster'
  cure: Exclude the namespaces of Rook and of the CSI drivers from that policy (Kyverno, Gatekeeper or the like). The pods start automatically within minutes.
  seen: 'Error creating: Pod "rook-ceph-osd-prepare-worker-1-x2x4z" is invalid: spec.containers[0].securityContext: Invalid value: core.SecurityContext{}: cannot set `allowPrivilegeEscalation` to false and `privileged` to true'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-client-timeout-exceeded-while-awaiting-headers
  says: 'Client.Timeout exceeded while awaiting headers'
  unless: 'probe failed'
  weak: true
  means: the server that the message names does not respond in time, usually behind a firewall or a proxy that is not set
  cure: Try the address with curl from {node}. Where the internet is reached through a proxy, set it for the container runtime of every node (HTTPS_PROXY, with the networks of the cluster in NO_PROXY), then restart the runtime.
  run:
  - {reads: 'curl -m 10 -sSI https://quay.io/v2/ | head -3', on: '{node}'}
  seen: 'Get "https://quay.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/http/client.go
- id: kubernetes-detected-zone-see-https-coredns-plugins-loop
  says: 'detected for zone "{zone}", see https://coredns.io/plugins/loop'
  means: CoreDNS forwards queries to itself, so it stops, and no name is resolved in the cluster
  cure: 'Give the kubelets a resolv.conf without 127.0.0.53: resolvConf: /run/systemd/resolve/resolv.conf. Or set a real name server at "forward ." in ConfigMap coredns of kube-system. Then restart CoreDNS. Set resolvConf only on nodes that have this file.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'when the kubelets or the Corefile are corrected'}
  seen: 'plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 1.2."'
  source: https://github.com/coredns/coredns/blob/59365d76dc70a9f812a6957283a1bbd4aeb8ea4d/plugin/loop/README.md
- id: kubernetes-error-syncing-load-balancer
  says: 'Error syncing load balancer'
  weak: true
  means: the cloud could not create the load balancer of this service; the rest of the message says why
  cure: 'Read the end of the message: missing permissions, an exhausted quota or a wrong annotation are the usual reasons. It is retried automatically.'
  seen: 'Error syncing load balancer: failed to ensure load balancer: could not find any suitable subnets for creating the ELB'
  source: https://github.com/kubernetes/cloud-provider/blob/v0.35.3/controllers/service/controller.go
- id: kubernetes-integer-value-priority-must-not-provided-pod
  says: 'the integer value of priority {...}must not be provided in pod spec'
  lasts: true
  means: the pod is created with a numeric priority that does not match its PriorityClass, as when the manifest was copied from a running pod
  cure: 'Remove priority from the pod template and keep priorityClassName alone; Kubernetes fills in the number.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"priority":null}}}}''', if: 'for a workload of your own'}
  seen: 'Error creating: pods "rook-ceph-tools-" is forbidden: the integer value of priority (0) must not be provided in pod spec; priority admission controller computed 1000000 from the given PriorityClass name'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/priority/admission.go
- id: kubernetes-job-active-longer-than-specified-deadline
  says: 'Job was active longer than specified deadline'
  means: the job was terminated because it ran longer than its activeDeadlineSeconds
  cure: 'Give its pod what it waited for: correct an image that is not pulled, get its PVC bound, or make room on a node. If the work is just slow, raise activeDeadlineSeconds. Then start the job again. The operator recreates its own jobs at its next reconcile. First check what the job does: a cleanup or purge job of Rook erases disks or OSDs.'
  look: ['Pods {object_ns} job-name={object}']
  seen: 'DeadlineExceeded: Job was active longer than specified deadline'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/job/job_controller.go
- id: kubernetes-job-reached-specified-backoff-limit
  says: 'Job has reached the specified backoff limit'
  weak: true
  means: the pods of this job failed as often as it allows, so it does not retry
  cure: 'Fix the error that stopped its last pod: correct the setting that it names, bring up the service that it cannot reach, or raise its memory limit after OOMKilled. Then delete the job; its operator or chart recreates it. First check what the job does: a cleanup or purge job of Rook erases disks or OSDs.'
  look: ['Pods {object_ns} job-name={object}']
  run:
  - {changes: 'kubectl -n {object_ns} delete job <job>', if: 'when the cause is fixed, if an operator or chart recreates the job'}
  seen: 'BackoffLimitExceeded Job has reached the specified backoff limit'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/job/job_controller.go
- id: kubernetes-lowercase-rfc-1123-must-consist
  says: 'a lowercase RFC 1123 {kind} must consist of'
  weak: true
  means: a name has a capital letter, an underscore, a space or another character that Kubernetes does not allow in names
  cure: Use only a to z, 0 to 9 and "-", and begin and end with a letter or digit. Where Ceph itself needs such a name, such as ".mgr" for a pool, give the object another name and set spec.name.
  seen: 'The CephBlockPool "Replica_Pool" is invalid: metadata.name: Invalid value: "Replica_Pool": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/validation/validation.go
- id: kubernetes-may-not-specified-when-value-not-empty
  says: 'may not be specified when `value` is not empty'
  lasts: true
  means: one environment variable has both value and valueFrom, usually because a manifest was merged with an older one
  cure: 'Keep one of the two. If the manifest has only one, the other is still in the live object: send the change with "kubectl apply --server-side", or remove the old field with "kubectl edit".'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the manifest has only one of the two, to remove the old field'}
  seen: 'Deployment "app" is invalid: spec.template.spec.containers[0].env[2].valueFrom: Invalid value: "": may not be specified when `value` is not empty'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-must-less-than-equal-limit
  says: 'must be less than or equal to {resource} limit'
  lasts: true
  means: 'a container requests more {resource} than its own limit allows'
  cure: 'Set both requests and limits at the source: spec.resources of the CephCluster, or of the object that the daemon belongs to. If only the request is set there, a LimitRange of the namespace adds a smaller limit. Raise the limit rather than lower the request.'
  possible_fields: ['CephCluster spec.resources']
  seen: 'Deployment.apps "rook-ceph-osd-0" is invalid: spec.template.spec.containers[0].resources.requests: Invalid value: "4Gi": must be less than or equal to memory limit of 2Gi'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-no-priorityclass-name-found
  says: 'no PriorityClass with name {class} was found'
  lasts: true
  means: the pod references the PriorityClass {class}, which does not exist
  cure: 'Create it, or specify another at the source: spec.priorityClassNames of the CephCluster, or the CSI settings. system-node-critical and system-cluster-critical always exist. Changing the CSI settings restarts all node plugins, which hangs ceph-fuse and rbd-nbd mounts.'
  possible_fields: ['CephCluster spec.priorityClassNames']
  run:
  - {changes: 'kubectl create priorityclass {class} --value=<priority>', if: 'to create it'}
  seen: 'Error creating: pods "rook-ceph-osd-1-77-x" is forbidden: no PriorityClass with name storage-high was found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/priority/admission.go
- id: kubernetes-no-template-library-associated
  says: 'no template "library.{template}" associated with template'
  lasts: true
  means: the Rook chart is installed from source, without the chart "library" that belongs to it
  cure: Run "helm dependency build" in the chart directory, or install the published one from https://charts.rook.io/release.
  run:
  - {changes: 'helm dependency build', if: 'in the chart directory'}
  seen: 'INSTALLATION FAILED: template: rook-ceph/templates/rolebinding.yaml:4:8: executing "rook-ceph/templates/rolebinding.yaml" at <include "library.rook-ceph.labels" .>: error calling include: template: no template "library.rook-ceph.labels" associated with template "gotpl"'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/charts/rook-ceph/Chart.yaml
- id: kubernetes-proxyconnect-tcp
  says: 'proxyconnect tcp:'
  lasts: true
  means: the program is configured to use a proxy (HTTPS_PROXY), and that proxy does not respond
  cure: 'Correct or start the proxy; for images it is set for the container runtime of the node, for pods in their environment. Add the service and pod ranges, .svc and .cluster.local to NO_PROXY, so that calls inside the cluster do not go there.'
  seen: 'failed to do request: Head "https://quay.io/v2/ceph/ceph/manifests/v19.2.3": proxyconnect tcp: dial tcp 10.0.0.1:3128: connect: connection refused'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/http/transport.go
- id: kubernetes-selector-does-not-match-template-labels
  says: '`selector` does not match template `labels`'
  lasts: true
  means: the labels that the workload selects are not those that it gives its pods
  cure: Make spec.selector.matchLabels and spec.template.metadata.labels equal. The selector of an existing workload cannot change, so correct the labels of the template.
  risky:
    loses: 'deleting a workload deletes its ephemeral volumes, and the PVCs of a StatefulSet with whenDeleted: Delete, so set their PVs to Retain first'
    advice: If the selector must change, delete the workload and recreate it.
  seen: 'The Deployment "app" is invalid: spec.template.metadata.labels: Invalid value: map[string]string{"app":"web"}: `selector` does not match template `labels`'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go
- id: kubernetes-timed-out-waiting-dependency-graph-builder-sync
  says: 'timed out waiting for dependency graph builder sync during GC sync'
  lasts: true
  means: the Kubernetes garbage collector is stalled, since it cannot list some kind of object; so nothing that lost its owner is deleted any more
  cure: 'Find the kind that cannot be listed: an APIService that is not Available, or a CRD whose conversion webhook is gone. Fix its service, or delete the APIService if its software was removed. First check that no needed PVC or Rook Secret has lost its owner, as after a restore: the collector then deletes it.'
  risky:
    loses: deleting a CRD deletes all its objects and what they own, so never do it for Rook, CSI or snapshots
    advice: Delete the CRD only if nobody uses it.
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if the software behind it is gone'}
  seen: 'E1223 10:00:00.000000 1 garbagecollector.go:251] "Unhandled Error" err="timed out waiting for dependency graph builder sync during GC sync (attempt 12)"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/garbagecollector/garbagecollector.go
- id: kubernetes-yaml-line-did-not-find-expected-key
  says: 'yaml: line {line}: did not find expected key'
  unless: 'will not be applied'
  weak: true
  means: 'the file is not valid YAML: near line {line} an entry is indented differently from its neighbours, or a quote is missing'
  cure: 'Look at line {line} and the lines just before it. In a Helm chart the number refers to the rendered file: view it with "helm template".'
  seen: 'error: error parsing cluster.yaml: error converting YAML to JSON: yaml: line 42: did not find expected key'
  source: https://github.com/go-yaml/yaml/blob/v3.0.1/parserc.go
- id: kubernetes-yaml-line-mapping-values-not-allowed-context
  says: 'yaml: line {line}: mapping values are not allowed in this context'
  weak: true
  means: 'the file is not valid YAML: near line {line} an unquoted string contains a colon, or the line is indented too far'
  cure: Quote the string, or align the line with its neighbours.
  seen: 'error: error parsing values.yaml: error converting YAML to JSON: yaml: line 7: mapping values are not allowed in this context'
  source: https://github.com/go-yaml/yaml/blob/v3.0.1/scannerc.go
