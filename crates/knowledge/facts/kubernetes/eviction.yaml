messages:
- id: kubernetes-cannot-delete-daemonset-managed-pods-use-ignore
  says: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)'
  lasts: true
  means: 'DaemonSets run on this node, such as the node plugins of the CSI drivers, and their pods stay during a drain'
  cure: Add --ignore-daemonsets. The node plugins must stay until the last pod with a Ceph volume has left, because they unmount its volume.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if no pod needs what is in its emptyDir'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): rook-ceph/csi-rbdplugin-x2x4z, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/drain/filters.go
- id: kubernetes-cannot-delete-pods-declare-no-controller-use
  says: 'cannot delete Pods that declare no controller (use --force to override)'
  lasts: true
  means: pods on this node were created by hand, and nothing would recreate them elsewhere after a drain
  cure: Save the manifests of the pods that the message names, and ask their owners whether they may stop.
  risky:
    loses: nothing recreates these pods, and their emptyDir and ephemeral volumes are deleted with them, so copy what is needed first
    advice: Then drain with --force. Other PVCs that they use stay.
  run:
  - {reads: 'kubectl -n <namespace> get pod <pod> -o yaml > <pod>.yaml', if: 'for each pod that is needed again'}
  - {destroys: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force', if: 'then'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete Pods that declare no controller (use --force to override): default/debug, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/drain/filters.go
- id: kubernetes-cannot-delete-pods-local-storage-use-emptydir
  says: 'cannot delete Pods with local storage (use --delete-emptydir-data to override)'
  lasts: true
  means: pods on this node use an emptyDir volume, whose content is deleted with the pod, and "kubectl drain" asks before that
  cure: 'Check whether the pods that the message names need what is in their emptyDir. Rook and CSI pods do not: the Ceph data is on disks, PVCs and under /var/lib/rook.'
  risky:
    loses: the emptyDir volumes of all evicted pods are deleted, so copy what is needed first
    advice: Then add --delete-emptydir-data.
  run:
  - {destroys: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if no pod needs what is in its emptyDir'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete Pods with local storage (use --delete-emptydir-data to override): rook-ceph/rook-ceph-mgr-a-5d8f9c7b6-x2x4z, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/drain/filters.go
- id: kubernetes-drain-node-delete-manager-checkpoint-file
  says: 'please drain this node and delete the {kind} manager checkpoint file'
  lasts: true
  means: the kubelet does not start, since its {kind} manager now has a different policy or different CPUs or memory than its saved state says
  cure: Drain the node, then stop the kubelet, delete only the file that the message names, and start the kubelet again. Restarts without that fail forever.
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet && rm <checkpoint file> && systemctl start kubelet', on: '{node}', if: 'then, with the file that the message names'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: '"Failed to start ContainerManager" err="start cpu manager error: could not restore state from checkpoint: configured policy \"static\" differs from state checkpoint policy \"none\", please drain this node and delete the CPU manager checkpoint file \"/var/lib/kubelet/cpu_manager_state\" before restarting Kubelet"'
  source: https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/
- id: kubernetes-exceeded-local-ephemeral-storage-limit
  says: 'exceeded its local ephemeral storage limit'
  means: the container wrote more to its own file system than its limit allows
  cure: 'Raise the limit for ephemeral-storage at the source, or find what writes: usually log files inside the container.'
  seen: 'Container log-collector exceeded its local ephemeral storage limit "1Gi".'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/helpers.go
- id: kubernetes-node-condition
  says: 'The node had condition: ['
  means: the node refused the pod because of pressure on memory, disk or processes
  cure: Free what the condition names (DiskPressure, MemoryPressure, PIDPressure) on the node. Delete the failed pod; its owner creates a new one. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: The node had condition: [DiskPressure].'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/helpers.go
- id: kubernetes-node-low-resource
  says: 'The node was low on resource: {resource}'
  means: the kubelet evicted pods because the node ran out of memory or disk space
  cure: 'Free {resource} on the node: for ephemeral-storage remove unused images and old logs, for memory move the applications that use it without a limit. Give important pods memory requests that fit. They are restarted automatically. Delete nothing by hand under /var/lib/kubelet, where volumes are mounted, or /var/lib/rook, which holds the mon data.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'for ephemeral-storage, if images can be pulled again'}
  seen: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10Gi, available: 9Gi.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/helpers.go
- id: kubernetes-pod-ephemeral-local-storage-usage-exceeds-total
  says: 'Pod ephemeral local storage usage exceeds the total limit of containers'
  means: 'the containers of the pod together wrote more to the node''s disk than their limits allow'
  cure: Raise the limits for ephemeral-storage at the source, or find what writes.
  seen: 'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/helpers.go
- id: kubernetes-pod-more-than-one-poddisruptionbudget-eviction
  says: 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support'
  lasts: true
  means: two PodDisruptionBudgets cover this pod, and Kubernetes then never evicts it
  cure: Delete the one that you created yourself or that another tool created. For Ceph daemons keep those of Rook (rook-ceph-mon-pdb, rook-ceph-osd and others), which follow the health of Ceph. For other pods keep the stricter one.
  run:
  - {changes: 'kubectl -n {object_ns} delete poddisruptionbudget <name>', if: 'only the one that is not of Rook', hazard: lower-redundancy}
  seen: 'error when evicting pods/"app-0" -n "default": This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/controllers/node/termination/terminator/eviction.go
- id: kubernetes-usage-emptydir-volume-exceeds-limit
  says: 'Usage of EmptyDir volume "{volume}" exceeds the limit'
  means: 'the temporary volume {volume} of the pod is full'
  cure: Raise its sizeLimit at the source, or find what fills it.
  seen: 'Usage of EmptyDir volume "tmp" exceeds the limit "1Gi".'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/helpers.go
- id: kubernetes-when-evicting-pods-n-global-timeout-reached
  says: 'error when evicting pods/"{pod}" -n "{namespace}": global timeout reached'
  unless: 'rook-ceph-'
  lasts: true
  means: pod {pod} could not be evicted in the time that "kubectl drain" was given, usually because its PodDisruptionBudget allows no disruptions
  cure: 'Check ALLOWED DISRUPTIONS of its PodDisruptionBudget. If it is 0, another pod of the same application is down, or it has only one: fix or scale it, then drain again. The node stays cordoned meanwhile. For a mon or OSD wait for Ceph to recover instead, and do not scale it or delete its budget.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'when its budget allows a disruption again'}
  seen: 'error when evicting pods/"db-0" -n "default": global timeout reached: 5m0s'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/drain/drain.go
