messages:
- id: kubernetes-cannot-resource-api-group
  says: 'cannot {verb} resource "{resource}" in API group'
  unless: 'no relationship found between node'
  weak: true
  means: the ServiceAccount in the message has no permission to {verb} {resource}
  cure: 'Restore the roles of the program from the manifests or chart of the exact version that is running, with the same values: new versions need new permissions. For Rook they are in common.yaml and csi-operator.yaml; in namespaces other than rook-ceph correct the names in the RoleBindings.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'for an account of Rook or CSI, without Helm, in the namespace rook-ceph', hazard: loosen-security}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator was installed there from this file unchanged', hazard: loosen-security}
  seen: 'nodes is forbidden: User "system:serviceaccount:monitoring:exporter" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
- id: kubernetes-create-session-key-disk-quota-exceeded
  says: 'create session key: disk quota exceeded'
  lasts: true
  means: 'the user as which containers run on this node has exhausted its kernel key quota: every container takes one, and 200 are allowed by default'
  cure: 'Raise the limits on the node: sysctl -w kernel.keys.maxkeys=20000 kernel.keys.maxbytes=500000, and write them to /etc/sysctl.d. This has nothing to do with disks. For kind, rootless containers or LXC do it on the outermost host. Keep values that are already higher.'
  run:
  - {changes: 'printf ''kernel.keys.maxkeys=20000\nkernel.keys.maxbytes=500000\n'' > /etc/sysctl.d/90-keys.conf && sysctl -p /etc/sysctl.d/90-keys.conf', on: '{node}', if: 'if the present values are lower'}
  seen: 'runc create failed: unable to start container process: error during container init: unable to join session keyring: unable to create session key: disk quota exceeded'
  source: https://github.com/kubernetes-sigs/kind/issues/3806
- id: kubernetes-error-retrieving-resource-lock-unauthorized
  says: 'error retrieving resource lock {...}Unauthorized'
  lasts: true
  means: the API server rejects the service account token of this pod, as happens when the keys of the cluster were rotated, so the pod never becomes the leader
  cure: 'Delete the pod: the new one gets a new token. If that fails as well, the API servers and kube-controller-manager have different keys: compare sa.pub and sa.key on all control-plane nodes. Tokens in Secrets of an older cluster must be recreated, too.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/sa.key', on: 'each control-plane node', if: 'if the new pod fails, too'}
  seen: 'E0928 14:49:38.654281 1 leaderelection.go:330] error retrieving resource lock rook-ceph/rook-ceph-rbd-csi-ceph-com: Unauthorized'
  source: https://github.com/kubernetes/kubernetes/issues/91070
- id: kubernetes-exceeded-quota-requested
  says: 'exceeded quota: {quota}, requested: {resource}='
  means: ResourceQuota {quota} of the namespace is exhausted
  cure: 'Raise the numbers in ResourceQuota {quota}, or delete it for the storage namespace: a full quota blocks monitors and OSDs in the middle of a repair.'
  run:
  - {changes: 'kubectl -n {object_ns} patch resourcequota {quota} --type merge -p ''{"spec":{"hard":{"{resource}":"<limit>"}}}''', if: 'with the new limit'}
  seen: 'pods "rook-ceph-osd-0" is forbidden: exceeded quota: compute, requested: limits.memory=4Gi, used: limits.memory=30Gi, limited: limits.memory=32Gi'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
- id: kubernetes-failed-fetch-token-serviceaccounts-not-found
  says: 'failed to fetch token: serviceaccounts "{account}" not found'
  lasts: true
  means: 'the ServiceAccount {account} was deleted, so pods that run under it cannot start again'
  cure: Recreate it with the chart or manifest that created it (for Rook common.yaml or the chart), not by hand, as its role bindings belong to it. Waiting pods start automatically. Keep the installed version and all its values.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'for an account of Rook, without Helm, in the namespace rook-ceph', hazard: loosen-security}
  seen: 'MountVolume.SetUp failed for volume "kube-api-access-lppj9" : failed to fetch token: serviceaccounts "rook-ceph-osd" not found'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/token/token_manager.go
- id: kubernetes-failed-list-unauthorized
  says: 'failed to list {type}: Unauthorized'
  lasts: true
  means: the API server rejects the service account token of this pod, as happens when the keys of the cluster were rotated
  cure: 'Delete the pod: the new one gets a new token. If that fails as well, the API servers and kube-controller-manager have different keys: compare sa.pub and sa.key on all control-plane nodes. Restart Ceph pods one at a time, while all PGs are active+clean. Restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/sa.key', on: 'each control-plane node', if: 'if the new pod fails, too'}
  seen: 'reflector.go:147] k8s.io/client-go/informers/factory.go:150: Failed to watch *v1.VolumeAttachment: failed to list *v1.VolumeAttachment: Unauthorized'
  source: https://github.com/kubernetes/kubernetes/issues/72026
- id: kubernetes-failed-quota-must-specify
  says: 'failed quota: {quota}: must specify'
  means: ResourceQuota {quota} requires requests and limits for CPU or memory of every container, and this pod sets none
  cure: Set spec.resources of the CephCluster for what the message names (cmd-reporter, prepareosd, mgr and others), with memory limits well above what they use, or delete ResourceQuota {quota}.
  risky:
    interrupts: default limits apply to every new container without its own, and Ceph daemons are killed when they exceed them, so set theirs first
    advice: Alternatively, create a LimitRange with default requests and limits in the namespace.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to set requests and limits in spec.resources'}
  - {changes: 'kubectl -n {object_ns} delete resourcequota {quota}', if: 'or, if the namespace needs no quota'}
  seen: 'pods "rook-ceph-detect-version-x" is forbidden: failed quota: compute: must specify limits.cpu for: cmd-reporter,init-copy-binaries'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/resourcequota/controller.go
- id: kubernetes-leases-coordination-forbidden
  says: 'leases.coordination.k8s.io "{lease}" is forbidden'
  means: its ServiceAccount may not use the lease {lease}, so no pod becomes the leader and nothing does the work
  cure: Restore its Role and RoleBinding from the manifests or chart of the running version, with the same values; for Rook they are in common.yaml and csi-operator.yaml. The pods then acquire the lease automatically.
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'for an account of Rook or CSI, without Helm, in the namespace rook-ceph', hazard: loosen-security}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator was installed there from this file unchanged', hazard: loosen-security}
  seen: 'error retrieving resource lock rook-ceph/external-attacher-leader-rook-ceph-cephfs-csi-ceph-com: leases.coordination.k8s.io "external-attacher-leader-rook-ceph-cephfs-csi-ceph-com" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/issues/4814
- id: kubernetes-node-requested-token-bound-pod-scheduled-different
  says: 'node requested token bound to a pod scheduled on a different node'
  means: the kubelet requests a token for a pod that the API server has on another node, usually because the node was renamed or two nodes have the same name
  cure: If only one pod is affected, delete it. If the node was renamed, give it its former name back. Otherwise check whether two machines have the same name.
  risky:
    interrupts: monitors, OSDs and local volumes are bound to the name of their node and do not start under another, so rename one node at a time, while all PGs are active+clean
    advice: If two machines have the same name, rename the one without monitors and OSDs and let it join again.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if only this pod is hit'}
  seen: 'failed to fetch token: serviceaccounts "default" is forbidden: node requested token bound to a pod scheduled on a different node'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/noderestriction/admission.go
- id: kubernetes-nodeport-forbidden-may-not-used-when-type
  says: 'nodePort: Forbidden: may not be used when `type` is ''ClusterIP'''
  lasts: true
  means: the service is set back to ClusterIP but still specifies a node port
  cure: 'Remove nodePort from its ports. If the manifest has none, the old one is still in the object: remove it with "kubectl edit" as you change the type. Clients that use the node port lose access.'
  run:
  - {changes: 'kubectl replace -f <file>', if: 'for a service of your own, with a manifest without nodePort'}
  seen: 'Service "rook-ceph-mgr-dashboard-external-https" is invalid: spec.ports[0].nodePort: Forbidden: may not be used when `type` is ''ClusterIP'''
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-privileged-forbidden-disallowed-cluster-policy
  says: 'privileged: Forbidden: disallowed by cluster policy'
  lasts: true
  means: 'the API server runs with --allow-privileged=false, and neither OSDs nor CSI drivers work without privileged containers'
  cure: Start kube-apiserver with --allow-privileged=true on every control plane node. To keep other pods from using it, use Pod Security labels on their namespaces. Restart one API server at a time.
  seen: 'Pod "csi-rbdplugin-x2x4z" is invalid: spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go
- id: kubernetes-quota-exceeded-limit-region
  says: 'Quota ''{quota}'' exceeded. Limit: {limit} in region'
  means: the Google Cloud project has exhausted its quota {quota} of {limit} in this region
  cure: Request a higher quota {quota} in the Google Cloud console (IAM & Admin, Quotas). PVCs and nodes are retried automatically.
  seen: 'Failed to provision volume with StorageClass "fast": googleapi: Error 403: Quota ''SSD_TOTAL_GB'' exceeded. Limit: 100.0 in region us-west1., quotaExceeded'
  source: https://github.com/googlecodelabs/feedback/issues/440
- id: kubernetes-status-unknown-quota
  says: 'status unknown for quota: {quota}'
  means: the control plane has not counted yet what the ResourceQuota {quota} covers, so it admits no new pods
  cure: 'Wait a minute after the quota was created. If it persists, the kube-controller-manager is not counting: check whether it is running, and whether the quota names a resource that does not exist. A new copy of the quota is counted immediately.'
  look: ['Pods kube-system component=kube-controller-manager']
  possible_fields: ['ResourceQuota/{object_ns}/{quota} spec.hard']
  seen: 'Error creating: pods "rook-ceph-osd-3-7c9f-" is forbidden: status unknown for quota: compute, resources: limits.cpu,limits.memory'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/resourcequota/controller.go
