# Within a step the first match wins, so specific patterns come before general ones.
failures:
- id: kubernetes-pod-creation-violates-pod-security
  step: pod-creation
  says: ['violates PodSecurity']
  means: the namespace's Pod Security level rejects it
  cure: 'allow privileged pods in the namespace: Ceph and CSI need them'
  run:
  - {changes: 'kubectl label ns {object_ns} pod-security.kubernetes.io/enforce=privileged --overwrite'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- id: kubernetes-pod-creation-security-context-constraint
  step: pod-creation
  says: ['security context constraint']
  means: no security context constraint admits it
  cure: apply only the SCCs from operator-openshift.yaml of the installed Rook version, and check which ServiceAccounts they name
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with only the SecurityContextConstraints of operator-openshift.yaml in the file', hazard: loosen-security}
  - {changes: 'kubectl edit scc rook-ceph rook-ceph-csi', if: 'if their users lack the ServiceAccount of the pod', hazard: loosen-security}
  seen: 'pods "rook-ceph-mon-a-1" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": Forbidden: not usable by user or serviceaccount]'
  source: https://github.com/rook/rook/issues/3541
- id: kubernetes-pod-creation-exceeded-quota
  step: pod-creation
  says: ['exceeded quota', 'failed quota']
  means: it would exceed a quota of the namespace
  cure: 'raise the quota, or give the daemon smaller requests in the CephCluster''s resources'
  run:
  - {changes: 'kubectl -n {object_ns} edit resourcequota'}
  seen: 'pods "rook-ceph-detect-version-x" is forbidden: failed quota: compute: must specify limits.cpu for: cmd-reporter,init-copy-binaries'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/resourcequota/controller.go
- id: kubernetes-pod-creation-failed-calling-webhook
  step: pod-creation
  says: ['failed calling webhook']
  means: an admission webhook does not respond
  cure: bring the backend back; if it is gone permanently, save and delete the webhook's configuration
  run:
  - {reads: 'kubectl get <kind of the configuration> <name> -o yaml > webhook.yaml', if: 'if the backend is gone for good, to save its configuration'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'then', hazard: loosen-security}
  seen: 'Error creating: Internal error occurred: failed calling webhook "pods.net.example.org": failed to call webhook'
  source: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
- id: kubernetes-pod-creation-denied-request
  step: pod-creation
  says: ['denied the request']
  means: an admission policy rejects it
  cure: 'exempt Rook''s namespace from the policy that is named'
  seen: 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: osd, securityContext: {"privileged": true}'
  source: https://open-policy-agent.github.io/gatekeeper/website/docs/exempt-namespaces
- id: kubernetes-pod-creation-serviceaccount
  step: pod-creation
  says: ['serviceaccount "', 'service account ']
  means: its ServiceAccount does not exist
  cure: create only it and its roles, from common.yaml of the installed Rook version, for CSI from csi-operator.yaml (Rook 1.18 and later) or the chart ceph-csi-drivers (1.20 and later)
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph', hazard: loosen-security}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'for CSI from Rook 1.18, likewise, if the CSI operator was installed from this file unchanged', hazard: loosen-security}
  seen: 'Error creating: pods "rook-ceph-detect-version-" is forbidden: error looking up service account rook-ceph-mirror/rook-ceph-cmd-reporter: serviceaccount "rook-ceph-cmd-reporter" not found'
  source: https://github.com/rook/rook/issues/7226
- id: kubernetes-pod-creation-priority-class
  step: pod-creation
  says: [PriorityClass]
  means: the pod's PriorityClass does not exist
  cure: create it, or correct spec.priorityClassNames of the CephCluster
  run:
  - {changes: 'kubectl create priorityclass <name> --value=<priority>', if: 'to create it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to correct spec.priorityClassNames'}
  seen: 'Error creating: pods "rook-ceph-osd-1-77-x" is forbidden: no PriorityClass with name storage-high was found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/priority/admission.go
- id: kubernetes-pod-creation-maximum-memory-usage
  step: pod-creation
  says: ['maximum memory usage', 'maximum cpu usage', 'minimum memory usage', 'minimum cpu usage']
  means: a LimitRange of the namespace rejects its resources
  cure: widen the LimitRange; do not lower the memory limits of Ceph daemons to fit it
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-osd-0-5d9c-1" is forbidden: maximum memory usage per Container is 2Gi, but limit is 4Gi'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/limitranger/admission.go
- id: kubernetes-pod-creation-being-terminated
  step: pod-creation
  says: ['being terminated']
  means: its namespace is being deleted
  cure: find out who is deleting the namespace; what Rook protects with finalizers is still there
  seen: 'pods "rook-ceph-mon-a" is forbidden: unable to create new content in namespace rook-ceph because it is being terminated'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go
- id: kubernetes-placement-taint
  step: placement
  says: ['node.kubernetes.io/out-of-service']
  name: taint
  means: its node still has the taint out-of-service
  cure: remove the taint out-of-service only after the node has been rebooted and is Ready, as its old mounts could corrupt volumes
  run:
  - {changes: 'kubectl taint node {node} node.kubernetes.io/out-of-service-', if: 'only when the node was rebooted and is Ready', hazard: unfence}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-placement-node-kubernetes-network-unavailable
  step: placement
  says: ['node.kubernetes.io/network-unavailable']
  name: taint
  means: a node that could take it has no network
  cure: check the CNI's agent on that node
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-placement-node
  step: placement
  says: ['node.kubernetes.io/unreachable']
  name: node
  means: a node that could take it is unreachable
  cure: bring the unreachable node back
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-placement-node-kubernetes-not-ready
  step: placement
  says: ['node.kubernetes.io/not-ready']
  name: node
  means: a node that could take it is not Ready
  cure: bring the node back
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- id: kubernetes-placement-unschedulable
  step: placement
  says: ['were unschedulable', 'node.kubernetes.io/unschedulable']
  name: node
  means: a node that could take it is cordoned
  cure: uncordon the node if no maintenance is in progress
  run:
  - {changes: 'kubectl uncordon {node}', if: 'if no maintenance is going on'}
  seen: '0/3 nodes are available: 1 node(s) were unschedulable.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go
- id: kubernetes-placement-unbound-immediate-persistentvolumeclaims
  step: placement
  says: ['unbound immediate PersistentVolumeClaims']
  means: its PersistentVolumeClaim is not bound
  cure: check the PVC and its StorageClass
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- id: kubernetes-placement-volume-node-affinity-conflict
  step: placement
  says: ['volume node affinity conflict']
  means: its volume is where the pod may not run
  cure: make its placement and the zone of its volume agree
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/volumebinding/binder.go
- id: kubernetes-placement-insufficient
  step: placement
  says: [Insufficient]
  means: no node has enough memory or CPU free
  cure: free resources, add a node, or lower the request
  setting: resources
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-placement-free-ports
  step: placement
  says: ['free ports']
  means: the host ports that it needs are in use
  cure: find the other pod on the host network that holds the port
  setting: hostNetwork
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeports/node_ports.go
- id: kubernetes-placement-too-many-pods
  step: placement
  says: ['Too many pods']
  means: its nodes are full of pods
  cure: 'add a node or raise the kubelet''s limit of pods'
  seen: '0/1 nodes are available: 1 Too many pods.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go
- id: kubernetes-placement-topology-spread-constraints
  step: placement
  says: ['topology spread constraints']
  means: its topology spread constraints leave it no node
  cure: add a node in the domain that has too few, or loosen the constraint
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- id: kubernetes-placement-anti-affinity
  step: placement
  says: ['anti-affinity']
  means: its nodes already have one of its kind
  cure: 'add a node: two of this kind may not share one'
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- id: kubernetes-placement-selector
  step: placement
  says: ['node affinity/selector']
  name: selector
  means: no node matches its placement
  cure: 'compare the nodes'' labels with its placement'
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
- id: kubernetes-placement-untolerated-taint
  step: placement
  says: ['untolerated taint']
  means: it does not tolerate the taints of the nodes
  cure: give it a toleration, or remove the taint if it is a leftover; with useAllNodes, Rook then takes the empty disks of these nodes
  setting: tolerations
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: storage}.'
  source: https://github.com/ceph/ceph-csi-operator/blob/v1.0.4/api/v1/driver_types.go
- id: kubernetes-image-pull-no-match-platform
  step: image-pull
  says: ['no match for platform', 'exec format error', 'no matching manifest']
  means: it is not built for this node's CPU architecture
  cure: use an image of the same version for the node's architecture
  seen: 'failed to pull and unpack image "example.com/ceph:v19": no match for platform in manifest: not found'
  source: https://github.com/containerd/containerd/blob/v2.3.4/core/images/image.go
- id: kubernetes-image-pull-image
  step: image-pull
  says: ['manifest unknown', ': not found', 'name unknown']
  name: image
  means: there is no such tag or repository
  cure: correct the image where it is set (for Ceph spec.cephVersion.image of the CephCluster), and in the values of the chart if Helm installed it, never to an older version than the one that runs; tags of Ceph and Rook look like vX.Y.Z. With a mirror, copy the image there first
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph, with no older version than the one that runs'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.33": reading manifest v19.2.33 in quay.io/ceph/ceph: manifest unknown'
  source: https://github.com/docker/distribution/blob/v2.8.3/registry/api/errcode/register.go
- id: kubernetes-image-pull-no-such-host
  step: image-pull
  says: ['no such host', 'server misbehaving', 'i/o timeout', 'connection refused', 'network is unreachable', 'deadline exceeded', 'tls handshake', 'x509']
  means: the registry cannot be reached from the node
  cure: fix DNS, route, proxy or certificate between the node and the registry, or use a mirror
  seen: 'Failed to pull image "registry.example.com/ceph:v19": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/kubernetes/kubernetes/issues/93556
- id: kubernetes-image-pull-unauthorized
  step: image-pull
  says: ['unauthorized', 'denied', 'authentication required', '403 forbidden']
  means: the registry denies access
  cure: 'check the name of the image and the pull secret of the pod''s service account'
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/docker/distribution/blob/v2.8.3/registry/api/errcode/register.go
- id: kubernetes-image-pull-toomanyrequests
  step: image-pull
  says: ['toomanyrequests', '429']
  means: the registry rate-limits pulls
  cure: wait, or use credentials or a mirror
  seen: 'Failed to pull image "docker.io/rook/ceph:v1.18.2": toomanyrequests: You have reached your pull rate limit.'
  source: https://github.com/rook/rook/issues/7213
- id: kubernetes-image-pull-could-not-parse-image
  step: image-pull
  says: ['couldn''t parse image', 'invalid reference format']
  name: image
  means: its name is not valid
  cure: correct the image where it is set, never to an older version than the one that runs
  seen: 'Failed to apply default image tag "quay.io/ceph/Ceph:v19.2.3": couldn''t parse image name "quay.io/ceph/Ceph:v19.2.3": invalid reference format: repository name (ceph/Ceph) must be lowercase'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/util/parsers/parsers.go
- id: kubernetes-image-pull-no-space-left
  step: image-pull
  says: ['no space left']
  means: 'the node''s disk is full'
  cure: remove unused images and old logs on the node, but nothing under /var/lib/kubelet or the cluster's dataDirHostPath
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": copying system image from manifest list: writing blob: storing blob to file "/var/tmp/storage1234/1": write /var/tmp/storage1234/1: no space left on device'
  source: https://github.com/cri-o/cri-o/blob/v1.36.3/vendor/go.podman.io/image/v5/storage/storage_dest.go
- id: kubernetes-host-limit-fs-aio-max-nr
  step: host-limit
  says: ['io_setup(2) failed with EAGAIN', 'increasing /proc/sys/fs/aio-max-nr']
  name: fs.aio-max-nr
  means: asynchronous I/O requests (fs.aio-max-nr)
  cure: raise fs.aio-max-nr on the host, then delete the pods that failed
  run:
  - {changes: 'sudo sh -c ''echo fs.aio-max-nr=1048576 > /etc/sysctl.d/90-ceph-aio.conf'' && sudo sysctl -p /etc/sysctl.d/90-ceph-aio.conf', on: '{node}', if: 'if fs.aio-max-nr is lower than that'}
  seen: bdev(0x56212de88700 /var/lib/ceph/osd/ceph-0//block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: kubernetes-host-limit-open-files
  step: host-limit
  says: ['Too many open files']
  name: open-files
  means: open files
  cure: raise the limit LimitNOFILE of the container runtime on the host, then delete the pods that failed
  run:
  - {disrupts: 'sudo mkdir -p /etc/systemd/system/containerd.service.d && sudo sh -c ''printf "[Service]\nLimitNOFILE=1048576\n" > /etc/systemd/system/containerd.service.d/limits.conf'' && sudo systemctl daemon-reload && sudo systemctl restart containerd', on: '{node}', if: 'if the node runs containerd as a service of its own'}
  seen: 'bdev(0x555568325400 /var/lib/ceph/osd/ceph-1/block) open open got: (24) Too many open files'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- id: kubernetes-host-limit-threads
  step: host-limit
  says: ['pthread_create failed']
  name: threads
  means: threads or process ids
  cure: raise the limit on the host that is smallest (kernel.pid_max, kernel.threads-max, TasksMax of the runtime, or podPidsLimit of the kubelet), then delete the pods that failed
  run:
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; systemctl show containerd kubelet -p TasksMax', on: '{node}'}
  - {changes: 'sudo sh -c ''echo kernel.pid_max=4194303 > /etc/sysctl.d/90-ceph-pids.conf'' && sudo sysctl -p /etc/sysctl.d/90-ceph-pids.conf', on: '{node}', if: 'if it is kernel.pid_max'}
  seen: 'Thread::try_create(): pthread_create failed with error 11'
  source: https://github.com/ceph/ceph/blob/v20.2.4/src/common/Thread.cc
- id: kubernetes-node-room-memory-pressure
  step: node-room
  says: [MemoryPressure]
  means: memory
  cure: find what uses the memory (`kubectl top pods -A`); limit or move that pod, unless it is a Ceph daemon
  run:
  - {disrupts: 'kubectl -n <namespace> set resources deployment <name> --limits=memory=<size>', if: 'for the application that takes it, not for a Ceph daemon'}
  - {reads: 'kubectl top pods -A --sort-by=memory'}
  seen: MemoryPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
- id: kubernetes-node-room-disk-pressure
  step: node-room
  says: [DiskPressure]
  means: disk
  cure: delete old logs and unused images on the node, but nothing under the cluster's dataDirHostPath
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'journalctl --rotate && journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {reads: 'df -h /var/lib/kubelet /var/log', on: '{node}'}
  seen: DiskPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
- id: kubernetes-node-room-pidpressure
  step: node-room
  says: ['PIDPressure']
  means: process ids
  cure: find the application that creates so many processes, or raise kernel.pid_max of the host; OSDs need their many threads
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that creates them, unless it belongs to Ceph or CSI'}
  - {reads: 'ps -eo nlwp,cgroup:200 --sort=-nlwp | head', on: '{node}'}
  seen: PIDPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
