messages:
- id: kubernetes-because-being-terminated
  says: 'because it is being terminated'
  means: the namespace is being deleted, so nothing new can be created in it
  cure: 'If it was deleted by mistake, save the data first: do not remove finalizers, and follow Rook''s guide for a deleted namespace. Otherwise wait until it is gone and recreate it.'
  seen: 'pods "rook-ceph-mon-a" is forbidden: unable to create new content in namespace rook-ceph because it is being terminated'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go
- id: kubernetes-client-rate-limiter-wait-returned-error
  says: 'client rate limiter Wait returned an error'
  weak: true
  means: this controller calls the API server more often than it allows itself, or waits for slow answers
  cure: Check the load of the API server and etcd first; the controller continues automatically. If only this one is slow, give it more CPU.
  look: ['Pods kube-system component=etcd', 'Pods kube-system component=kube-apiserver']
  seen: 'client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/kubernetes/client-go/blob/v0.35.3/rest/request.go
- id: kubernetes-discovery-failed-some-groups
  says: 'Discovery failed for some groups'
  means: an API service of the cluster does not answer, so the namespace cannot be emptied
  cure: Fix the pods behind the APIService that shows "False", or delete that APIService if its software was removed. The deletion of the namespace then goes on, so first make sure that it is wanted.
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its software was removed'}
  seen: 'Discovery failed for some groups …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/namespace/deletion/status_condition_utils.go
- id: kubernetes-max-limit-request-ratio-per
  says: 'max limit to request ratio per {kind} is'
  lasts: true
  means: a LimitRange of the namespace requires limits and requests of containers closer together
  cure: Delete maxLimitRequestRatio from the LimitRange of the namespace, or raise the requests if the nodes have room; for Ceph daemons in spec.resources of the CephCluster. Do not lower their memory limits.
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-mgr-a-1" is forbidden: cpu max limit to request ratio per Container is 2, but provided ratio is 10.000000'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/limitranger/admission.go
- id: kubernetes-maximum-usage-per
  says: 'Maximum {resource} usage per {kind} is'
  lasts: true
  means: a LimitRange of the namespace allows less {resource} than this {kind} requests
  cure: 'Raise or remove max in the LimitRange of the namespace: a namespace for storage needs none. Do not lower the memory limits of Ceph daemons to fit it.'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-osd-0-5d9c-1" is forbidden: maximum memory usage per Container is 2Gi, but limit is 4Gi'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/limitranger/admission.go
- id: kubernetes-minimum-usage-per
  says: 'Minimum {resource} usage per {kind} is'
  lasts: true
  means: a LimitRange of the namespace requires more {resource} than this {kind} requests
  cure: 'Lower min in the LimitRange of the namespace, or delete it: a namespace for storage needs none.'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-crashcollector-a-1" is forbidden: minimum cpu usage per Container is 200m, but request is 100m'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/limitranger/admission.go
- id: kubernetes-no-new-finalizers-can-added-if-object
  says: 'no new finalizers can be added if the object is being deleted'
  lasts: true
  means: the object is marked for deletion, and its operator still treats it as live
  cure: 'Find out who deleted it (deletionTimestamp) and what its finalizers wait for. A deletion cannot be undone: save the object with "kubectl get -o yaml" first, and do not remove finalizers of storage objects before their data is safe.'
  look: ['Object metadata.deletionTimestamp', 'Object metadata.finalizers']
  run:
  - {reads: 'kubectl -n {object_ns} get {object_kind} {object} -o yaml > {object}.yaml'}
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"cephblockpool.ceph.rook.io"}'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/validation/objectmeta.go
- id: kubernetes-precondition-failed-uid-object-meta
  says: 'Precondition failed: UID in precondition: {wanted}, UID in object meta:'
  weak: true
  means: the object was deleted or recreated between two steps of this program
  cure: 'No action is needed: the program checks again and continues. Only if it repeats for hours are two programs taking turns deleting and creating the same object.'
  seen: 'Operation cannot be fulfilled on pods "rook-ceph-osd-0-5d8f": StorageError: invalid object, Code: 4, Key: /registry/pods/rook-ceph/rook-ceph-osd-0-5d8f, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: 1f2e, UID in object meta: '
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/storage/interfaces.go
- id: kubernetes-request-entity-too-large-limit
  says: 'Request entity too large: limit is {limit}'
  lasts: true
  means: the object is larger than the API server accepts ({limit} bytes)
  cure: 'Split it, or keep large files out of ConfigMaps and Secrets and put them on a volume. A manifest with many objects is sent one by one; only the single large one counts.'
  seen: 'Error from server (RequestEntityTooLarge): error when creating "backup.yaml": Request entity too large: limit is 3145728'
  source: https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/rest.go
- id: kubernetes-server-currently-unable-handle-request
  says: 'the server is currently unable to handle the request'
  means: an API service of the cluster, usually metrics.k8s.io, does not answer
  cure: Fix the pods behind the APIService that shows "False", or delete that APIService if its software was removed. While it is down, namespaces cannot be deleted.
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its software was removed'}
  seen: 'Error from server (ServiceUnavailable): the server is currently unable to handle the request'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
- id: kubernetes-server-received-too-many-requests-asked-us
  says: 'the server has received too many requests and has asked us to try again later'
  means: the API server is overloaded and rejects requests
  cure: 'Find out what sends so many requests, and stop or fix it: often a controller in a loop or a tool that lists everything. Give the control plane more CPU and memory if the load is normal. The request is retried.'
  run:
  - {reads: 'kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels'}
  seen: 'the server has received too many requests and has asked us to try again later (get cephclusters.ceph.rook.io)'
  source: https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/errors/errors.go
- id: kubernetes-some-content-namespace-finalizers-remaining
  says: 'Some content in the namespace has finalizers remaining'
  means: objects in the namespace wait for a controller that removes their finalizer
  cure: 'See which finalizer the message names, and decide whether the data is still needed. If so, leave the finalizers alone and follow Rook''s guide for a deleted namespace: ceph.rook.io/disaster-protection guards the keys of the cluster.'
  risky:
    loses: finishing the deletion removes the PVCs, pools and keys in the namespace, so copy what is needed first
    advice: If nothing is needed, start the controller of the finalizer, for Rook the operator. Remove a finalizer by hand only as a last resort.
  seen: 'Some content in the namespace has finalizers remaining: ceph.rook.io/disaster-protection in 2 resource instances'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/namespace/deletion/status_condition_utils.go
- id: kubernetes-some-resources-remaining
  says: 'Some resources are remaining'
  means: objects in the namespace are not deleted because a controller still has to clean up after them
  cure: Check the kinds in the message, and decide whether their data is still needed. If so, leave the finalizers alone and follow Rook's guide for a deleted namespace. The status of Rook's objects says what they wait for.
  risky:
    loses: finishing the deletion removes the PVCs, pools and keys in the namespace, so copy what is needed first
    advice: If nothing is needed, start the controller of the finalizer, for Rook the operator. Remove a finalizer by hand only as a last resort.
  seen: 'Some resources are remaining …'
  source: https://github.com/rook/rook/issues/12218
- id: kubernetes-validatingadmissionpolicy
  says: 'ValidatingAdmissionPolicy ''{policy}'''
  means: the cluster policy {policy} forbids this object; the message that follows says why
  cure: Exclude the namespaces of Rook and CSI in the binding of {policy}, or change the field that it names at the source. If it refused a deletion, first find out what it protects.
  run:
  - {changes: 'kubectl edit validatingadmissionpolicybinding <binding>', if: 'to exclude the namespaces in spec.matchResources', hazard: loosen-security}
  seen: 'ValidatingAdmissionPolicy ''no-host-path'' with binding ''all'' denied request: host paths are not allowed'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go
