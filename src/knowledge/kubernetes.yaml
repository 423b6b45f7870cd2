product: kubernetes
messages:
- says: 'Not enough memory to allocate {count>100000000} entries for fdtab'
  lasts: true
  means: 'containerd on this node allows every container {count} open files (LimitNOFILE=infinity), and programs that walk through all of them hang or run out of memory'
  cure: 'Set LimitNOFILE=1048576 for containerd on every node (systemctl edit containerd), restart containerd, then restart the pods. Ceph daemons hang by the same limit whenever they start another program.'
  run:
  - {changes: 'mkdir -p /etc/systemd/system/containerd.service.d && printf ''[Service]\nLimitNOFILE=1048576\n'' > /etc/systemd/system/containerd.service.d/nofile.conf', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart containerd', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, one pod after the other'}
  seen: '[ALERT] (1) : Not enough memory to allocate 1073741816 entries for fdtab!'
  source: https://github.com/rook/rook/issues/10110
# Making a pod
- says: 'PodSecurityPolicy: unable to admit pod'
  means: no PodSecurityPolicy that the service account of this pod may use allows what the pod asks for
  cure: 'Bind the ClusterRole psp:rook to the service account of the pod: Rook''s own are rook-ceph-system, rook-ceph-default, rook-ceph-osd, rook-ceph-mgr and rook-ceph-cmd-reporter. With Helm set pspEnable to true. Kubernetes 1.25 and later has no such policies.'
  run:
  - {changes: 'kubectl -n {object_ns} create rolebinding <account>-psp --clusterrole=psp:rook --serviceaccount={object_ns}:<account>', if: 'for each service account whose pods are refused'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-w6tjrhd4fn-" is forbidden: PodSecurityPolicy: unable to admit pod: [spec.volumes[2]: Invalid value: "hostPath": hostPath volumes are not allowed to be used]'
  source: https://github.com/rook/rook/issues/14379
# Finding a node for a pod
- says: 'had untolerated taint'
  means: the free nodes have a taint that this pod does not tolerate
  cure: 'Add a toleration for the taint in the message at the source: spec.placement of the CephCluster for its daemons, the CSI settings for CSI pods. Or remove the taint from the nodes if it is a leftover. Taints that begin with node.kubernetes.io/ go by themselves when the node is well again.'
  look: ['Node spec.taints.*.key']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to add the toleration to spec.placement'}
  - {changes: 'kubectl taint node {node} <key>-', if: 'if the taint is a leftover'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/not-ready'
  means: the nodes that could take this pod are not Ready
  cure: 'Bring the node back first: look at its kubelet, its container runtime and its network plugin. The taint goes by itself.'
  look: ['Node status.conditions.*.reason']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/unreachable'
  means: the nodes that could take this pod do not answer the control plane
  cure: Bring the node or its network back. If it is lost for good, delete the Node; monitors then move by themselves, volumes that were attached there need the out-of-service taint first.
  run:
  - {disrupts: 'kubectl taint node <lost node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if the node is lost for good and powered off, to free its volumes'}
  - {disrupts: 'kubectl delete node <lost node>', if: 'when they have moved'}
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/disk-pressure'
  means: the disk of the node with images and logs is nearly full
  cure: Free space on the file system of /var/lib/kubelet and the container runtime, or make it larger. The taint goes some minutes later. Do not delete anything below /var/lib/rook.
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: '0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/unschedulable'
  means: the nodes that could take this pod are cordoned
  cure: Uncordon the node when its maintenance is over.
  run:
  - {changes: 'kubectl uncordon {node}', if: 'when its maintenance is over'}
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unschedulable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.cloudprovider.kubernetes.io/uninitialized'
  means: no cloud controller has made this node ready for use
  cure: Repair the cloud-controller-manager. On a cluster without a cloud remove --cloud-provider=external from the kubelet and then the taint.
  run:
  - {changes: 'kubectl taint node {node} node.cloudprovider.kubernetes.io/uninitialized-', if: 'without a cloud, after the flag is gone from the kubelet'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cloudprovider.kubernetes.io/uninitialized: true}.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'had taints that the pod didn''t tolerate'
  means: the free nodes have taints that this pod does not tolerate
  cure: Add a toleration at the source (spec.placement of the CephCluster, or the CSI settings), or remove the taint from the nodes.
  look: ['Node spec.taints.*.key']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to add the toleration to spec.placement'}
  - {changes: 'kubectl taint node {node} <key>-', if: 'if the taint is a leftover'}
  seen: '0/3 nodes are available: 3 node(s) had taints that the pod didn''t tolerate.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'didn''t match Pod''s node affinity/selector'
  means: no free node has the labels that this pod asks for
  cure: 'Bring back the node that the pod is bound to, under its old name and labels: mons, OSDs and local volumes are bound by kubernetes.io/hostname. If it is gone for good, replace the daemon by Rook''s procedure. For other pods correct spec.placement of the CephCluster.'
  look: ['Object spec.nodeSelector']
  run:
  - {changes: 'kubectl label node <node> --overwrite kubernetes.io/hostname=<old name>', if: 'if the node is back, but with another label'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.placement is wrong'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
- says: 'didn''t match pod anti-affinity rules'
  means: every free node already runs a pod that this one must not share a node with
  cure: 'Add a node, or ask for fewer: spec.mon.count of the CephCluster, or replicas of the CSI controller (1 on a cluster with one node). For a test cluster set spec.mon.allowMultiplePerNode: true.'
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"allowMultiplePerNode":true}}}''', if: 'for the monitors of a test cluster'}
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PROVISIONER_REPLICAS":"1"}}''', if: 'for the CSI controller on one node, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"controllerPlugin":{"replicas":1}}}''', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- says: 'didn''t satisfy existing pods anti-affinity rules'
  means: pods that already run forbid this one on their nodes
  cure: Add a node, or change the anti-affinity of the pods that run there.
  seen: '0/3 nodes are available: 3 node(s) didn''t satisfy existing pods anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- says: 'didn''t match pod affinity rules'
  means: no free node runs the pod that this one wants beside it
  cure: Start the other pod first, or correct podAffinity of this one.
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- says: 'didn''t match pod topology spread constraints'
  means: the pods would be spread too unevenly over zones or nodes
  cure: 'Add a node in the empty zone, label the nodes with the topology key, or set whenUnsatisfiable: ScheduleAnyway in the placement of the CephCluster or its device sets.'
  run:
  - {changes: 'kubectl label node <node> <topology key>=<zone>', if: 'if a node lacks the topology key'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to set whenUnsatisfiable to ScheduleAnyway in the placement'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- says: 'didn''t have free ports for the requested pod ports'
  means: another pod on each free node already has a host port that this pod wants
  cure: 'Take one of the two pods off the host network, or give it another port: a second daemon or CSI pod on the node has the same one. With spec.network.provider: host only one monitor fits on a node.'
  look: ['CephCluster spec.network.provider']
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeports/node_ports.go
- says: 'Insufficient cpu'
  means: no free node has as much CPU left as this pod requests
  cure: Lower the request at the source (spec.resources of the CephCluster, the CSI settings), free CPU on the node, or add a node. What counts are requests, not the real load.
  look: ['Object spec.containers.*.resources.requests.cpu', 'Node status.allocatable.cpu']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to lower its request in spec.resources'}
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- says: 'Insufficient memory'
  means: no free node has as much memory left as this pod requests
  cure: Free memory on the node, add a node, or lower the request in spec.resources of the CephCluster. Do not go below 2Gi for an OSD.
  look: ['Object spec.containers.*.resources.requests.memory', 'Node status.allocatable.memory']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to lower its request in spec.resources (an OSD needs 2Gi)'}
  seen: '0/3 nodes are available: 3 Insufficient memory.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- says: 'Insufficient ephemeral-storage'
  means: no free node has as much local disk space left as this pod requests
  cure: Lower the request for ephemeral-storage, or enlarge the disk of /var/lib/kubelet.
  look: ['Object spec.containers.*.resources.requests.ephemeral-storage', 'Node status.allocatable.ephemeral-storage']
  seen: '0/3 nodes are available: 3 Insufficient ephemeral-storage.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- says: 'Too many pods'
  means: the node has reached its maximum number of pods (110 by default)
  cure: Raise maxPods in the configuration of the kubelet, if the pod network has addresses for them, or add a node.
  look: ['Node status.capacity.pods']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising maxPods in the configuration of the kubelet'}
  seen: '0/1 nodes are available: 1 Too many pods.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- says: 'node(s) were unschedulable'
  means: the nodes that could take this pod are cordoned
  cure: Uncordon the node when its maintenance is over.
  run:
  - {changes: 'kubectl uncordon {node}', if: 'when its maintenance is over'}
  seen: '0/3 nodes are available: 1 node(s) were unschedulable.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go
- says: 'didn''t match the requested node name'
  means: the pod may run on one named node only, and that node is not there
  cure: 'Bring that node back, or remove the pod''s owner if the node is gone for good.'
  seen: '0/3 nodes are available: 3 node(s) didn''t match the requested node name.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodename/node_name.go

# Volumes while a pod is placed
- says: 'had volume node affinity conflict'
  means: the volume of this pod lies on a node or in a zone where the pod cannot run
  cure: 'Bring back or uncordon the node of the volume: a local volume can be used only there. For cloud disks add a node in their zone. nodeAffinity of the PersistentVolume names it.'
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  run:
  - {changes: 'kubectl uncordon <node of the volume>', if: 'if the node of the volume is cordoned and its maintenance is over'}
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'didn''t find available persistent volumes to bind'
  means: the claim wants a volume made by hand (local volumes), and no free one fits its size, class and node
  cure: Create a PersistentVolume of this StorageClass on a free disk. One with status Released is not used again until its claimRef is removed; make sure that its data is not needed.
  run:
  - {changes: 'kubectl create -f <file>', if: 'with a new PersistentVolume on a free disk'}
  seen: '0/3 nodes are available: 3 node(s) didn''t find available persistent volumes to bind.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'pod has unbound immediate PersistentVolumeClaims'
  means: the volume that the pod needs has not been made yet
  cure: 'Create the StorageClass of its claim if that is missing, or get the provisioner of that class to run. If the claim names no class and there is no default one, set a default. The claim''s events name any other reason. The pod starts by itself when the claim is bound.'
  look: ['StorageClass/{storageclass} provisioner']
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- says: 'bound to non-existent pv'
  means: the volume of the claim was deleted while the claim still names it
  cure: Recreate the PersistentVolume with the same name if its data still exists in the storage. If not, delete the claim and restore a backup.
  seen: '0/3 nodes are available: 3 node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s).'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'exceed max volume count'
  means: the nodes have as many volumes attached as their CSI driver allows
  cure: Add a node, or delete VolumeAttachments whose pods are gone.
  run:
  - {disrupts: 'kubectl delete volumeattachment <name>', if: 'only if its pod is gone and the node no longer uses the volume'}
  seen: '0/3 nodes are available: 3 node(s) exceed max volume count.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodevolumelimits/csi.go
- says: 'had no available volume zone'
  means: the volume lies in a zone where no free node is
  cure: Add a node in the zone of the volume, or label the nodes with their right zone.
  run:
  - {changes: 'kubectl label node <node> topology.kubernetes.io/zone=<zone>', if: 'if a node lacks the label of its zone'}
  seen: '0/3 nodes are available: 3 node(s) had no available volume zone.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumezone/volume_zone.go
- says: 'with the same name and ReadWriteOncePod access mode'
  means: another pod already uses the claim, which allows one pod only
  cure: Delete the other pod, or use ReadWriteOnce if pods on the same node may share it.
  seen: '0/3 nodes are available: 1 node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go

# Pulling images
- says: 'toomanyrequests:'
  means: the registry limits how many images this address may pull
  cure: 'Wait some hours, or log in: add an image pull secret to the ServiceAccounts of the namespace. Better pull through a mirror of your own, which the container runtime of each node must know.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'Failed to pull image "docker.io/rook/ceph:v1.18.2": toomanyrequests: You have reached your pull rate limit.'
  source: https://github.com/rook/rook/issues/7213
- says: 'manifest unknown'
  weak: true
  means: the image has no such tag in the registry
  cure: 'Correct the tag at the source: spec.cephVersion.image of the CephCluster, the operator''s chart, or the CSI images. Ceph tags look like v19.2.3, Rook tags like v1.18.2.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=<image>', if: 'if it is the image of Rook'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.33": reading manifest v19.2.33 in quay.io/ceph/ceph: manifest unknown'
  source: https://github.com/docker/distribution/blob/main/registry/api/errcode/register.go
- says: 'failed to resolve reference "{image}": {...}not found'
  weak: true
  means: 'image {image} does not exist in the registry, or a mirror does not have it'
  cure: 'Correct name and tag at the source: spec.cephVersion.image of the CephCluster, the operator''s chart, or the CSI images. With a mirror copy the image there first.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=<image>', if: 'if it is the image of Rook'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.33": failed to resolve reference "quay.io/ceph/ceph:v19.2.33": quay.io/ceph/ceph:v19.2.33: not found'
  source: https://github.com/containerd/containerd/blob/main/client/pull.go
- says: 'pull access denied'
  means: the registry wants a login for this image, or the image does not exist there
  cure: Create a docker-registry Secret with the credentials and name it in imagePullSecrets of the ServiceAccount that the pod uses, or in the values of the chart. If the image is public, correct its name.
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/docker/resolver.go
- says: failed to fetch anonymous token{...}401 Unauthorized
  means: 'the registry wants a login, and this pod gave none: it has no pull secret'
  cure: Create a docker-registry Secret with the credentials in the namespace and name it in imagePullSecrets of the ServiceAccount that the pod uses; the pods of ceph-csi-operator have their own, ceph-csi-*-sa. Or write the credentials into the containerd configuration of every node. Then delete the pod.
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://registry.corp.example/service/token: 401 Unauthorized'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/docker/authorizer.go
- says: failed to fetch oauth token{...}401 Unauthorized
  means: the registry refuses the login in the pull secret
  cure: Correct user and password in the docker-registry Secret that imagePullSecrets names, then delete the pod. Tokens of cloud registries run out after hours and must be renewed by their helper.
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password> --dry-run=client -o yaml | kubectl apply -f -', if: 'with a valid login'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'if imagePullSecrets does not name it yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then'}
  seen: 'failed to authorize: failed to fetch oauth token: unexpected status from GET request to https://registry.corp.example/service/token: 401 Unauthorized'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/docker/authorizer.go
- says: 'unauthorized: authentication required'
  means: the registry refuses the pull without a valid login
  cure: Renew the pull secret and name it in imagePullSecrets of the ServiceAccount that the pod uses.
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password> --dry-run=client -o yaml | kubectl apply -f -', if: 'with a valid login'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'if imagePullSecrets does not name it yet'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then'}
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/docker/distribution/blob/main/registry/api/errcode/register.go
- says: 'no match for platform in manifest'
  means: the image does not exist for the processor of this node
  cure: Use an image that is built for it (arm64 or amd64), or keep the pod on nodes of the other kind with spec.placement.
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to keep daemons of Ceph off these nodes by spec.placement'}
  seen: 'failed to pull and unpack image "example.com/ceph:v19": no match for platform in manifest: not found'
  source: https://github.com/containerd/containerd/blob/main/core/images/image.go
- says: 'exec {program}: exec format error'
  means: '{program} was built for another processor than that of this node'
  cure: 'Use an image that has a build for arm64 and amd64, or keep the pod off these nodes with spec.placement. If all is right, the file was damaged while it was pulled: delete the image on the node and let it be pulled again.'
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to keep daemons of Ceph off these nodes by spec.placement'}
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'if the image is built for this processor'}
  seen: 'exec /usr/local/bin/rook: exec format error'
  source: https://github.com/rook/rook/issues/1696
- says: exec user process caused{...}exec format error
  means: the image was built for another processor than that of this node
  cure: Use an image that has a build for arm64 and amd64, or keep the pod off these nodes with spec.placement.
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to keep daemons of Ceph off these nodes by spec.placement'}
  seen: 'standard_init_linux.go:207: exec user process caused "exec format error"'
  source: https://github.com/ceph/ceph-csi/issues/253
- says: 'server gave HTTP response to HTTPS client'
  means: the registry speaks HTTP, but the container runtime of the node expects HTTPS
  cure: Give the registry a certificate, or set it up as a plain HTTP mirror in the configuration of the container runtime (hosts.toml, registries.yaml of k3s and RKE2) on every node.
  seen: 'Failed to pull image "192.0.2.10:5000/ceph:v19": http: server gave HTTP response to HTTPS client'
  source: https://github.com/containerd/containerd/blob/main/docs/hosts.md
- says: 'did not resolve to an alias and no'
  means: the name of the image lacks its registry, which CRI-O needs
  cure: Write the full name at the source, for example docker.io/rook/ceph:v1.18.2 or quay.io/ceph/ceph:v19.2.3.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if it is the image of Ceph'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:{rook}', if: 'if it is the image of Rook, without Helm'}
  seen: 'short-name "rook/ceph:v1.18.2" did not resolve to an alias and no unqualified-search registries are defined in "/etc/containers/registries.conf"'
  source: https://github.com/cri-o/cri-o/blob/main/vendor/go.podman.io/image/v5/pkg/shortnames/shortnames.go
- says: 'is not present with pull policy of Never'
  means: the image is not on this node, and the pull policy forbids to fetch it
  cure: 'Load the image on the node, or set imagePullPolicy: IfNotPresent at the source (spec.cephVersion.imagePullPolicy of the CephCluster).'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"imagePullPolicy":"IfNotPresent"}}}''', if: 'if it is the image of Ceph'}
  seen: 'Container image "quay.io/ceph/ceph:v19.2.3" is not present with pull policy of Never'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/images/image_manager.go
- says: 'pull QPS exceeded'
  means: the kubelet pulls fewer images a second than pods ask for at the moment
  cure: Wait; it is tried again. Raise registryPullQPS of the kubelet if it lasts.
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": pull QPS exceeded'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/images/helpers.go
- says: 'failed to get sandbox image'
  means: 'the node cannot fetch the small "pause" image that every pod needs'
  cure: Let the node reach its registry, or set a sandbox image that it can reach in the configuration of containerd (sandbox or sandbox_image). In a cluster without internet load it on every node.
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get sandbox image "registry.k8s.io/pause:3.10": failed to pull image'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/podsandbox/sandbox_run.go

# Certificates
- says: 'x509: certificate signed by unknown authority'
  means: 'the caller does not trust the authority that signed the server''s certificate'
  cure: For a registry add its CA certificate to the trust store of every node and restart the container runtime. For a webhook or API service renew its caBundle, mostly by restarting cert-manager or its operator.
  run:
  - {disrupts: 'cp <ca file> /usr/local/share/ca-certificates/registry.crt && update-ca-certificates && systemctl restart containerd', on: '{node}', if: 'for a registry, on Debian or Ubuntu with containerd'}
  - {disrupts: 'cp <ca file> /etc/pki/ca-trust/source/anchors/ && update-ca-trust && systemctl restart containerd', on: '{node}', if: 'the same on RHEL'}
  seen: 'Failed to pull image "registry.example.com/ceph:v19": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/kubernetes/kubernetes/issues/93556
- says: 'x509: certificate has expired or is not yet valid'
  means: the certificate of the server has run out, or the clock of this machine is wrong
  cure: 'Renew the certificate: kubeadm certs renew all on kubeadm clusters, a restart of the service on k3s and RKE2. If "current time" in the message is wrong, repair the time service of the node instead.'
  run:
  - {changes: 'timedatectl set-ntp true', on: '{node}', if: 'if the clock is wrong'}
  - {changes: 'kubeadm certs renew all', on: 'each control-plane node', if: 'if a certificate of kubeadm ran out (restart the pods of the control plane afterwards)'}
  seen: 'x509: certificate has expired or is not yet valid: current time 2026-01-02T03:04:05Z is after 2025-12-31T00:00:00Z'
  source: https://github.com/golang/go/blob/master/src/crypto/x509/verify.go
- says: 'x509: certificate is valid for {names}, not {host}'
  means: the certificate of the server does not name the address that was called
  cure: Call the server by a name in its certificate, or issue a certificate that also has the called address.
  seen: 'tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, not 192.0.2.10'
  source: https://github.com/golang/go/blob/master/src/crypto/x509/verify.go

# Starting containers
- says: 'couldn''t find key {key} in {kind} {where}/'
  means: 'the {kind} in the message has no key {key}, which the container wants as an environment variable'
  cure: 'Add the key, or restart the operator if Rook made this object: it writes what is missing.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook made the object'}
  - {changes: 'kubectl -n {where} edit {kind} <name>', if: 'else, to add the key'}
  seen: 'Error: couldn''t find key fsid in Secret rook-ceph/rook-ceph-mon'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go
- says: 'references non-existent secret key: {key}'
  means: the secret that the pod mounts has no key of this name
  cure: Add the key to the secret, or restart the operator that writes it. The pod starts by itself afterwards.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook writes the Secret'}
  - {changes: 'kubectl -n {object_ns} edit secret <name>', if: 'else, to add the key'}
  seen: 'MountVolume.SetUp failed for volume "keyring" : references non-existent secret key: keyring'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/secret/secret.go
- says: 'references non-existent config key: {key}'
  means: the ConfigMap that the pod mounts has no key of this name
  cure: Add the key to the ConfigMap, or restart the operator that writes it. The pod starts by itself afterwards.
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if Rook writes the ConfigMap'}
  - {changes: 'kubectl -n {object_ns} edit configmap <name>', if: 'else, to add the key'}
  seen: 'MountVolume.SetUp failed for volume "config" : configmap references non-existent config key: config.json'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/configmap/configmap.go
- says: 'container has runAsNonRoot and image will run as root'
  means: the security context forbids root, but the image starts as root
  cure: 'Set runAsUser to a number other than 0 at the source (chart value or custom resource), or remove runAsNonRoot. Rook''s own pods have the right values: look for a policy that changes pods.'
  look: ['Object spec.securityContext']
  seen: 'Error: container has runAsNonRoot and image will run as root (pod: "rook-ceph-tools_rook-ceph", container: rook-ceph-tools)'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kuberuntime/security_context_others.go
- says: 'cannot verify user is non-root'
  means: the security context forbids root, and the image gives its user as a name instead of a number
  cure: Set runAsUser to the number of that user at the source.
  seen: 'Error: container has runAsNonRoot and image has non-numeric user (ceph), cannot verify user is non-root'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kuberuntime/security_context_others.go
- says: 'failed to reserve container name'
  means: an earlier try to create this container still hangs in containerd, mostly because the disk of the node is slow
  cure: 'Restart containerd on the node if it does not end by itself. Move OSDs off the system disk of the node: its load is the usual reason.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if it does not end by itself'}
  seen: 'Error: failed to reserve container name "osd_rook-ceph-osd-0_rook-ceph_1_0": name is reserved for "2"'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/container_create.go
- says: 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent'
  means: kubelet and CRI-O manage control groups in different ways
  cure: 'Set cgroup_manager = "systemd" in the configuration of CRI-O, as in the kubelet (cgroupDriver: systemd), and restart it.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after setting cgroup_manager, on the drained node'}
  seen: 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent: kubepods.slice'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/cgmgr/cgroupfs_linux.go
- says: 'no runtime for "{handler}" is configured'
  means: 'the pod asks for container runtime {handler}, which the node does not have'
  cure: 'Set up {handler} in containerd on this node, or remove runtimeClassName from the pod.'
  look: ['Object spec.runtimeClassName']
  seen: 'Failed to create pod sandbox: no runtime for "nvidia" is configured'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/config/config.go
- says: 'mkdir {path}: read-only file system'
  means: '{path} lies on a read-only part of the node''s system, as on Talos, Flatcar or Bottlerocket'
  cure: 'Use a folder that can be written: spec.dataDirHostPath: /var/lib/rook in the CephCluster. It cannot be changed while daemons use it. If the folder was writable before, the disk of the node has errors: look at its kernel log.'
  look: ['CephCluster spec.dataDirHostPath']
  run:
  - {reads: 'dmesg -T | grep -iE "i/o error|read-only"', on: '{node}'}
  seen: 'error while creating mount source path "/rook": mkdir /rook: read-only file system'
  source: https://github.com/fluent/fluent-operator/issues/1530
- says: 'but it is not a shared mount'
  means: the folder of the kubelet is not mounted so that mounts reach other containers
  cure: 'Run "mount --make-rshared /" on the node and let it run at each start. If the kubelet itself runs in a container, mount its folder with the option rshared.'
  run:
  - {changes: 'mount --make-rshared /', on: '{node}'}
  seen: 'Error: failed to generate container "1" spec: failed to generate spec: path "/var/lib/kubelet/pods" is mounted on "/" but it is not a shared mount'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/opts/spec_linux_opts.go
- says: 'but it is not a shared or slave mount'
  means: a host folder is mounted so that new mounts do not reach this container
  cure: 'Run "mount --make-rshared /" on the node and let it run at each start.'
  run:
  - {changes: 'mount --make-rshared /', on: '{node}'}
  seen: 'failed to generate spec: path "/sys" is mounted on "/sys" but it is not a shared or slave mount'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/opts/spec_linux_opts.go
- says: 'executable file not found in $PATH'
  weak: true
  means: the image does not have the program that the container shall start
  cure: 'Use the image that belongs to this release: an operator image in place of a Ceph image, or the reverse, is the usual mistake.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if spec.cephVersion.image is no image of Ceph'}
  seen: 'exec: "ceph-mgr": executable file not found in $PATH'
  source: https://github.com/golang/go/blob/master/src/os/exec/lp_unix.go
- says: 'Back-off restarting failed container'
  weak: true
  means: the container ends again and again; its own log says why
  cure: 'Mend the first fault in the log of the run before: correct the setting or file that it names, or bring up the service that the container cannot reach. After OOMKilled raise its memory limit. The kubelet starts it again by itself.'
  seen: 'Back-off restarting failed container osd in pod rook-ceph-osd-0-1_rook-ceph(1)'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kuberuntime/kuberuntime_manager.go
- says: 'failed to create containerd task'
  weak: true
  means: the container runtime could not start the process; the words after it say why
  cure: 'Read the end of the message: a missing program, a missing host folder or a refused right.'
  seen: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/container_start.go
- says: 'too many open files'
  weak: true
  means: 'the program may open no more files, or the node has used up its inotify instances (fs.inotify.max_user_instances, often 128)'
  cure: 'Raise them on the node for good: fs.inotify.max_user_instances=8192 and fs.inotify.max_user_watches=524288 in a file below /etc/sysctl.d, then "sysctl --system". Delete the failing pods.'
  run:
  - {changes: 'printf ''fs.inotify.max_user_instances=8192\nfs.inotify.max_user_watches=524288\n'' > /etc/sysctl.d/90-inotify.conf && sysctl -p /etc/sysctl.d/90-inotify.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <failing pod>', if: 'then'}
  seen: 'failed to create fsnotify watcher: too many open files'
  source: https://github.com/k0sproject/k0s/issues/8113
- says: 'fsnotify watcher: too many open files'
  means: 'the node has used up its inotify instances (fs.inotify.max_user_instances, often 128)'
  cure: 'Raise them on the node for good: fs.inotify.max_user_instances=8192 and fs.inotify.max_user_watches=524288 in a file below /etc/sysctl.d, then "sysctl --system". Delete the failing pods.'
  run:
  - {changes: 'printf ''fs.inotify.max_user_instances=8192\nfs.inotify.max_user_watches=524288\n'' > /etc/sysctl.d/90-inotify.conf && sysctl -p /etc/sysctl.d/90-inotify.conf', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <failing pod>', if: 'then'}
  seen: 'failed to create fsnotify watcher: too many open files'
  source: 'https://github.com/k0sproject/k0s/issues/8113'
- says: 'container''s runAsUser breaks non-root policy'
  means: the pod asks for user 0 while its security context forbids root
  cure: Remove runAsNonRoot or set another runAsUser at the source. If Rook made the pod, look for a policy that changes pods and exclude its namespace.
  seen: 'Error: container''s runAsUser breaks non-root policy (pod: "rook-ceph-osd-0_rook-ceph", container: activate)'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kuberuntime/security_context_others.go
- says: 'unable to ensure pod container exists'
  means: the kubelet cannot make the control group of the pod
  cure: 'Restart the kubelet, then reboot the node: old kernels leak control groups. On a new node set the same cgroup driver (systemd) for kubelet and container runtime.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if it stays, while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unable to ensure pod container exists: failed to create container for [kubepods burstable pod1] : no space left on device'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet.go
- says: 'error making pod data directories'
  means: the kubelet cannot write below its own directory
  cure: Free space on /var/lib/kubelet of the node, or repair its disk if that is read-only or damaged.
  run:
  - {reads: 'df -h /var/lib/kubelet; findmnt -T /var/lib/kubelet', on: '{node}'}
  seen: 'error making pod data directories: mkdir /var/lib/kubelet/pods/1: read-only file system'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet.go
- says: 'Startup probe failed'
  weak: true
  means: the daemon did not become ready in the time that its probe allows
  cure: 'If the log of the container shows a fault, mend that first: a longer probe does not cure it. If the daemon is only slow, raise failureThreshold of its probe in spec.healthCheck.startupProbe of the CephCluster.'
  look: ['CephCluster spec.healthCheck.startupProbe']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if a daemon of Ceph is only slow, to raise its probe in spec.healthCheck.startupProbe'}
  seen: 'Startup probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/prober/prober.go
- says: 'Liveness probe failed'
  weak: true
  means: the daemon did not answer its probe in time, so the kubelet restarts it
  cure: If the log of the container shows a fault before the restart, mend that first. If the node or its disks are overloaded, take load off them or give the daemon more CPU. If it is only slow, raise timeoutSeconds or failureThreshold of its probe in spec.healthCheck.livenessProbe of the CephCluster.
  look: ['CephCluster spec.healthCheck.livenessProbe']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if a daemon of Ceph is only slow, to raise its probe in spec.healthCheck.livenessProbe'}
  seen: 'Liveness probe failed: ceph daemon health check failed with the following output'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/prober/prober.go

# Nodes
- says: 'The node was low on resource: {resource}'
  means: the kubelet stopped pods because the node ran out of memory or disk space
  cure: 'Free {resource} on the node: for ephemeral-storage the disk of /var/lib/kubelet and the container images, for memory the pods that take it without a limit. Give important pods memory requests that fit. They are started again by themselves.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'for ephemeral-storage, if images can be pulled again'}
  seen: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10Gi, available: 9Gi.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
- says: 'The node had condition: ['
  means: the node refused the pod because of pressure on memory, disk or processes
  cure: Free what the condition names (DiskPressure, MemoryPressure, PIDPressure) on the node. Delete the failed pod; its owner makes a new one.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: The node had condition: [DiskPressure].'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
- says: 'exceeded its local ephemeral storage limit'
  means: the container wrote more to its own file system than its limit allows
  cure: 'Raise the limit for ephemeral-storage at the source, or find what writes: mostly log files inside the container.'
  seen: 'Container log-collector exceeded its local ephemeral storage limit "1Gi".'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
- says: 'Usage of EmptyDir volume "{volume}" exceeds the limit'
  means: 'the temporary volume {volume} of the pod is full'
  cure: Raise its sizeLimit at the source, or find what fills it.
  seen: 'Usage of EmptyDir volume "tmp" exceeds the limit "1Gi".'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
- says: 'pleg was last seen active'
  means: the container runtime of the node answers too slowly, so the kubelet calls the node not ready
  cure: Restart the container runtime of the node, or reboot the node if processes hang in state D. Load on its system disk and a hanging Ceph mount are the usual reasons.
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'with containerd'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'with CRI-O'}
  - {reads: 'ps -eo pid,stat,wchan:32,args | awk ''$2 ~ /^D/''', on: '{node}'}
  seen: 'PLEG is not healthy: pleg was last seen active 3m20s ago; threshold is 3m0s'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pleg/generic.go
- says: 'network is not ready'
  means: the network plugin has not been set up on this node
  cure: Bring the pod of the network plugin (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes its file to /etc/cni/net.d. Waiting pods follow by themselves.
  look: ['Node status.conditions.*.reason']
  seen: 'network is not ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/errors.go
- says: 'Node didn''t have enough resource: {resource}'
  means: the pod was bound to the node although its requests no longer fit, often after a restart of the kubelet
  cure: Delete the failed pod; its owner makes a new one. If it fails again, lower the requests or free the node.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: Node didn''t have enough resource: cpu, requested: 2000, used: 3100, capacity: 4000'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/lifecycle/predicate.go
- says: 'running with swap on is not supported'
  means: the kubelet does not start because the node has swap
  cure: 'Turn swap off (swapoff -a and its line in /etc/fstab), or set failSwapOn: false in the configuration of the kubelet.'
  run:
  - {changes: 'swapoff -a', on: '{node}', if: 'if the memory of the node can hold what is swapped out'}
  - {changes: 'vi /etc/fstab', on: '{node}', if: 'to keep it off, take the line of the swap out'}
  - {reads: 'free -h', on: '{node}'}
  seen: 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/container_manager_linux.go
- says: 'Failed to garbage collect required amount of images'
  means: the disk with the container images is nearly full, and no unused images are left to delete
  cure: Free space on this disk by hand (logs, old files), or make it larger. Do not delete anything below /var/lib/rook.
  run:
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'du -xh -d 3 /var | sort -h | tail -20', on: '{node}'}
  seen: 'Failed to garbage collect required amount of images. Attempted to free 5000000000 bytes, but only found 0 bytes eligible to free.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/images/image_gc_manager.go
- says: 'Pod ephemeral local storage usage exceeds the total limit of containers'
  means: 'the containers of the pod together wrote more to the node''s disk than their limits allow'
  cure: Raise the limits for ephemeral-storage at the source, or find what writes.
  seen: 'Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/eviction/helpers.go
- says: 'Predicate {name} failed'
  means: 'the pod was bound to the node by name, but the node refuses it ({name})'
  cure: 'Delete the failed pod; its owner makes a new one. If it comes back, free what the predicate names on the node: ports, resources or labels.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Pod was rejected: Predicate NodePorts failed: node(s) didn''t have free ports for the requested pod ports'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/lifecycle/predicate.go

# Attaching and mounting volumes
- says: 'Multi-Attach error for volume "{volume}"'
  means: another node still has the volume attached, which only one node may have
  cure: If the other pod still runs, delete it and wait. If its node is dead, make sure that it is powered off, then taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; the volume moves by itself. Remove the taint only after the node was rebooted.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod still runs'}
  - {disrupts: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if its node is dead and powered off'}
  seen: 'Multi-Attach error for volume "pvc-1" Volume is already exclusively attached to one node and can''t be attached to another'
  source: https://github.com/ceph/ceph-csi/issues/740
- says: 'timed out waiting for external-attacher of {driver} CSI driver'
  means: 'no csi-attacher of {driver} did the work: none runs, none holds the lease, or it hangs'
  cure: 'Restart the controller Deployment of {driver} (csi-*plugin-provisioner or *-ctrlplugin). If the log of csi-attacher says "forbidden" about leases, apply common.yaml of your release of Rook, which restores the Role. Attaching is tried again by itself.'
  look: ['Pods {operator_ns} app={driver}-ctrlplugin']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment {driver}-ctrlplugin', if: 'with the ceph-csi-operator'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment csi-rbdplugin-provisioner', if: 'without it, for RBD'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment csi-cephfsplugin-provisioner', if: 'without it, for CephFS'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : timed out waiting for external-attacher of rook-ceph.rbd.csi.ceph.com CSI driver to attach volume 0001-0009-rook-ceph-1'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_attacher.go
- says: 'volume attachment is being deleted'
  means: the volume is just being detached from this node, and that does not end
  cure: Look at the VolumeAttachment and the container csi-attacher, which must remove its finalizer. When the driver is gone for good and the node no longer uses the volume, remove the finalizer by hand.
  run:
  - {changes: 'kubectl patch volumeattachment <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only if the driver is gone for good and the node no longer uses the volume'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : volume attachment is being deleted'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_attacher.go
- says: 'Unable to attach or mount volumes: unmounted volumes='
  weak: true
  means: a volume of the pod is not mounted in time; another event of the pod or its claim says why
  cure: Look at the other events of the pod (FailedMount, FailedAttachVolume) and at the CSI node plugin on its node.
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data]: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/volume_manager.go
- says: 'hostPath type check failed: {path} is not a directory'
  means: 'the host folder {path} does not exist on this node'
  cure: 'If it lies below a kubelet directory, set the right one: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. Otherwise create the folder, or correct the path in the custom resource.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"<directory>"}}''', if: 'for a folder of the kubelet, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"<directory>"}}}}''', if: 'the same from Rook 1.20'}
  - {changes: 'mkdir -p {path}', on: '{node}', if: 'only for a folder that is not of the kubelet'}
  seen: 'MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed: /var/lib/kubelet/plugins_registry/ is not a directory'
  source: https://github.com/rook/rook/issues/4133
- says: 'hostPath type check failed: {path} is not a block device'
  means: 'the disk {path} is missing on this node'
  cure: Name the disk by /dev/disk/by-id in the CephCluster if it is there under another name than {path}; if it is gone, repair or replace it. Do not format it.
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if the disk has another name now, to write its link by id into spec.storage'}
  - {reads: 'ls -l /dev/disk/by-id', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "dev" : hostPath type check failed: /dev/sdb is not a block device'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/hostpath/host_path.go
- says: 'hostPath type check failed: {path} is not a file'
  means: 'the host file {path} does not exist on this node'
  cure: Create the file on the node, or remove this volume from the settings of the pod.
  seen: 'MountVolume.SetUp failed for volume "host-file" : hostPath type check failed: /etc/example is not a file'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/hostpath/host_path.go
- says: 'MountVolume.NodeAffinity check failed'
  means: the volume belongs to another node than the one the pod runs on
  cure: Delete the pod, so that the scheduler places it again. If nodeAffinity of the PersistentVolume names a node that was renamed, restore its label kubernetes.io/hostname.
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'Node metadata.labels.kubernetes\.io/hostname'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'kubectl label node <node> --overwrite kubernetes.io/hostname=<old name>', if: 'if the node of the volume was renamed'}
  seen: 'MountVolume.NodeAffinity check failed for volume "local-pv-1" : no matching NodeSelectorTerms'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/operationexecutor/operation_generator.go
- says: '''fsck'' found errors on device {device} but could not correct them'
  means: the file system on the volume is damaged and needs a repair by hand
  cure: Stop the application. Take a snapshot of the volume first, then run fsck (or xfs_repair) on the device from a pod that maps it; a repair can drop files. Never format it.
  seen: '''fsck'' found errors on device /dev/rbd0 but could not correct them: fsck from util-linux 2.37.4'
  source: https://github.com/kubernetes/mount-utils/blob/master/mount_linux.go
- says: 'failed to prepare subPath for volumeMount "{mount}"'
  means: 'the subPath of mount {mount} cannot be made or opened in the volume'
  cure: Look whether the volume is mounted read-only or damaged, and whether a link of this name is in the way.
  seen: 'Error: failed to prepare subPath for volumeMount "data" of container "app"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go
- says: 'detected topology value collision'
  means: the CSI driver reports another zone for the node than its label says
  cure: Restore the old zone label of the node, or delete the node plugin pod there after the label was changed on purpose.
  run:
  - {changes: 'kubectl label node {node} --overwrite <label>=<zone>', if: 'to give the node the value that the driver reports'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'if the label was changed on purpose'}
  seen: 'detected topology value collision: driver reported "topology.rook-ceph.rbd.csi.ceph.com/zone":"a" but existing label is "topology.rook-ceph.rbd.csi.ceph.com/zone":"b"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go
- says: 'CSINode is not yet initialized'
  means: the kubelet has not written the list of CSI drivers of its node
  cure: Restart the kubelet of the node if this lasts longer than a minute after its start; it writes the CSINode as soon as it reaches the API server.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it lasts longer than a minute'}
  seen: 'CSINode is not yet initialized'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_plugin.go
- says: 'failed to sync {kind} cache'
  weak: true
  means: the kubelet does not get ConfigMaps or Secrets from the API server in time
  cure: 'Wait a minute: after a start it is normal. If it lasts, look at the way from this node to the API server.'
  seen: 'MountVolume.SetUp failed for volume "config" : failed to sync configmap cache: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/util/manager/watch_based_manager.go
- says: 'RegisterPlugin error -- dial failed at socket {socket},'
  means: 'the kubelet sees socket {socket} of a CSI driver, but nothing answers there'
  cure: Delete the node plugin pod of this driver on the node, so that it recreates the socket. If the driver was removed, delete the leftover socket on the node.
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'for the node plugin of this driver on the node'}
  - {changes: 'rm {socket}', on: '{node}', if: 'only if the driver was removed'}
  seen: 'RegisterPlugin error -- dial failed at socket /var/lib/kubelet/plugins_registry/rook-ceph.rbd.csi.ceph.com-reg.sock, err: context deadline exceeded'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pluginmanager/operationexecutor/operation_generator.go
- says: 'object "{where}"/"{name}" not registered'
  weak: true
  means: 'the kubelet does not follow {name} yet, as in the first seconds after its start or while the pod is deleted'
  cure: Wait a minute. If it lasts, restart the kubelet of the node.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it lasts longer than a minute'}
  seen: 'MountVolume.SetUp failed for volume "kube-api-access-1" : object "rook-ceph"/"kube-root-ca.crt" not registered'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/util/manager/watch_based_manager.go
- says: 'Only bound persistent volume claims can be expanded'
  means: the claim has no volume yet, so it cannot grow
  cure: Delete the claim and create it with the size you want, or repair first what keeps it Pending.
  seen: 'persistentvolumeclaims "data-0" is forbidden: Only bound persistent volume claims can be expanded'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/storage/persistentvolume/resize/admission.go

# Admission of pods
- says: 'violates PodSecurity "{level}"'
  means: 'the namespace enforces Pod Security level {level}, but storage pods need host paths and privileged containers'
  cure: Label the namespace of Rook and of the CSI pods with pod-security.kubernetes.io/enforce=privileged. On Talos and other strict systems this is needed from the start. The pods follow by themselves.
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged', if: 'if the pod is one of Rook or of a CSI driver'}
  - {changes: 'kubectl label --overwrite namespace {operator_ns} pod-security.kubernetes.io/enforce=privileged', if: 'if the CSI pods run in another namespace'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- says: 'unable to validate against any security context constraint'
  means: OpenShift does not allow the ServiceAccount of this pod to use host paths or privileged containers
  cure: Apply the SecurityContextConstraints of operator-openshift.yaml of your release and compare their users with the ServiceAccount and namespace of the pod.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with only the SecurityContextConstraints of operator-openshift.yaml in the file'}
  - {changes: 'kubectl edit scc rook-ceph rook-ceph-csi', if: 'if their users lack the ServiceAccount of the pod'}
  seen: 'pods "rook-ceph-mon-a-1" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": Forbidden: not usable by user or serviceaccount]'
  source: https://github.com/rook/rook/issues/3541
- says: 'failed calling webhook "{webhook}"'
  means: 'the API server cannot reach webhook {webhook}, so it refuses to create or change objects'
  cure: Start the pods behind the webhook and look whether the API server reaches its service. If its software was removed, delete the leftover ValidatingWebhookConfiguration or MutatingWebhookConfiguration that names it.
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good'}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: Post "https://webhook.example.svc:443/validate": dial tcp 10.96.4.5:443: connect: connection refused'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/util/webhook/error.go
- says: 'admission webhook "{webhook}" denied the request'
  means: 'the policy of webhook {webhook} forbids this object; the words after it say why'
  cure: Exclude the namespaces of Rook and CSI from this policy (Kyverno, Gatekeeper and others), or change the field that it names at the source.
  seen: 'admission webhook "validate.kyverno.svc-fail" denied the request: resource Pod/rook-ceph/rook-ceph-osd-0 was blocked due to the following policies'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go
- says: 'ValidatingAdmissionPolicy ''{policy}'''
  means: 'the cluster policy {policy} forbids this object; the words after it say why'
  cure: 'Exclude the namespaces of Rook and CSI in the binding of {policy}, or change the field that it names at the source.'
  run:
  - {changes: 'kubectl edit validatingadmissionpolicybinding <binding>', if: 'to exclude the namespaces in spec.matchResources'}
  seen: 'ValidatingAdmissionPolicy ''no-host-path'' with binding ''all'' denied request: host paths are not allowed'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go
- says: 'exceeded quota: {quota}, requested:'
  means: 'ResourceQuota {quota} of the namespace is used up'
  cure: 'Raise the numbers in ResourceQuota {quota}, or delete it for the namespace of the storage: a full quota holds back monitors and OSDs in the middle of a repair.'
  run:
  - {changes: 'kubectl -n {object_ns} edit resourcequota {quota}'}
  seen: 'pods "rook-ceph-osd-0" is forbidden: exceeded quota: compute, requested: limits.memory=4Gi, used: limits.memory=30Gi, limited: limits.memory=32Gi'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
- says: 'failed quota: {quota}: must specify'
  means: ResourceQuota {quota} demands requests and limits for CPU or memory of every container, and this pod sets none
  cure: 'Create a LimitRange with default requests and limits in the namespace: pods without their own then get these. Or set spec.resources of the CephCluster for what the message names (cmd-reporter, prepareosd, mgr and others), or delete ResourceQuota {quota}.'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to set requests and limits in spec.resources'}
  - {changes: 'kubectl -n {object_ns} delete resourcequota {quota}', if: 'or, if the namespace needs no quota'}
  seen: 'pods "rook-ceph-detect-version-x" is forbidden: failed quota: compute: must specify limits.cpu for: cmd-reporter,init-copy-binaries'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/resourcequota/controller.go
- says: 'insufficient quota to match these scopes'
  means: the cluster allows the priority class of this pod only in namespaces with a quota for it (as on GKE)
  cure: 'Create a ResourceQuota in the namespace whose scopeSelector has PriorityClass In [system-node-critical, system-cluster-critical], or set other names in spec.priorityClassNames of the CephCluster.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {changes: 'echo ''{"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"critical-pods"},"spec":{"hard":{"pods":"1000"},"scopeSelector":{"matchExpressions":[{"scopeName":"PriorityClass","operator":"In","values":["system-node-critical","system-cluster-critical"]}]}}}'' | kubectl -n {object_ns} apply -f -'}
  seen: 'pods "csi-rbdplugin-1" is forbidden: insufficient quota to match these scopes: [{PriorityClass In [system-node-critical system-cluster-critical]}]'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
- says: 'because it is being terminated'
  means: the namespace is being deleted, so nothing new can be made in it
  cure: 'If it was deleted by mistake, save the data first: do not remove finalizers, and follow Rook''s guide for a deleted namespace. Otherwise wait until it is gone and recreate it.'
  seen: 'pods "rook-ceph-mon-a" is forbidden: unable to create new content in namespace rook-ceph because it is being terminated'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go

# Rights and definitions
- says: 'leases.coordination.k8s.io "{lease}" is forbidden'
  means: 'its ServiceAccount may not use the lease {lease}, so no pod becomes the leader and nobody does the work'
  cure: 'Apply common.yaml (and csi-operator.yaml) of the release of Rook that runs, or upgrade its Helm chart: it restores Role and RoleBinding that allow leases. Sidecars of CSI then take the lease by themselves.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator runs there'}
  seen: 'error retrieving resource lock rook-ceph/external-attacher-leader-rook-ceph-cephfs-csi-ceph-com: leases.coordination.k8s.io "external-attacher-leader-rook-ceph-cephfs-csi-ceph-com" is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph"'
  source: https://github.com/rook/rook/issues/4814
- says: 'cannot {verb} resource "{resource}" in API group'
  weak: true
  means: 'the ServiceAccount in the message has no right to {verb} {resource}'
  cure: 'Apply common.yaml (and csi-operator.yaml) of the very release that runs, or upgrade its Helm chart: new releases need new rights. In namespaces other than rook-ceph correct the names in the RoleBindings.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator runs there'}
  seen: 'nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
- says: 'no matches for kind "{kind}" in version'
  means: 'the cluster does not know {kind}: its definition (CRD) is missing or has another version'
  cure: 'Install the software that brings {kind} first. For ceph.rook.io apply crds.yaml of your release, for snapshot.storage.k8s.io the CRDs of external-snapshotter, for monitoring.coreos.com the Prometheus operator.'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a kind of ceph.rook.io, without Helm'}
  seen: 'no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go
- says: 'metadata.annotations: Too long'
  means: kubectl apply cannot store the last version of a large object, such as a definition (CRD), in an annotation
  cure: 'Use "kubectl apply --server-side --force-conflicts", or "kubectl replace" if the object exists. With Argo CD set the sync option ServerSideApply=true.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the file that was refused'}
  seen: 'The CustomResourceDefinition "drivers.csi.ceph.io" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'
  source: https://github.com/rook/rook/issues/11949
- says: 'strict decoding error: unknown field'
  means: the object has a field that the installed definition (CRD) does not know
  cure: Apply crds.yaml of the release that knows the field, or correct its name or indentation.
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a field of Rook that is spelt right, without Helm'}
  seen: 'strict decoding error: unknown field "spec.storage.storeType"'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/runtime/error.go
- says: 'field is immutable'
  means: a field was changed that can be set only when the object is made
  cure: Put the old value back. If the change is needed, save the object, delete it and recreate it; never do that with a CephCluster, a pool or a claim that holds data.
  seen: 'Deployment.apps "rook-ceph-operator" is invalid: spec.selector: Invalid value: field is immutable'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
- says: 'the server is currently unable to handle the request'
  means: an API service of the cluster, mostly metrics.k8s.io, does not answer
  cure: Repair the pods behind the APIService that shows "False", or delete that APIService if its software was removed. While it is down, namespaces cannot be deleted.
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its software was removed'}
  seen: 'Error from server (ServiceUnavailable): the server is currently unable to handle the request'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
- says: 'the server has asked for the client to provide credentials'
  means: the token or certificate of the caller is no longer valid
  cure: Log in again, or renew the kubeconfig. For a pod delete it, so that it gets a new token.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'if a pod says it'}
  seen: 'error: You must be logged in to the server (the server has asked for the client to provide credentials)'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go

# Deleting
- says: 'Some resources are remaining'
  means: objects in the namespace are not deleted because a controller still has to clean up after them
  cure: 'Look at the kinds in the message. Rook''s objects wait for the operator: let it run again and read why it refuses. Remove finalizers by hand only when the data of the cluster is no longer needed.'
  seen: 'Some resources are remaining: cephblockpools.ceph.rook.io has 1 resource instances, cephclusters.ceph.rook.io has 1 resource instances'
  source: https://github.com/rook/rook/issues/12218
- says: 'Some content in the namespace has finalizers remaining'
  means: objects in the namespace wait for a controller that removes their finalizer
  cure: 'See which finalizer the message names and start its controller, for Rook the operator. ceph.rook.io/disaster-protection guards the keys of the cluster: remove it only when the data is no longer needed.'
  seen: 'Some content in the namespace has finalizers remaining: ceph.rook.io/disaster-protection in 2 resource instances'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/namespace/deletion/status_condition_utils.go
- says: 'Discovery failed for some groups'
  means: an API service of the cluster does not answer, so the namespace cannot be emptied
  cure: Repair the pods behind the APIService that shows "False", or delete that APIService if its software was removed.
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its software was removed'}
  seen: 'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/namespace/deletion/status_condition_utils.go
- says: 'Cannot evict pod as it would violate the pod''s disruption budget'
  weak: true
  means: 'the pod must not stop now: data or quorum would be lost with it'
  cure: 'Wait until "ceph status" shows all placement groups active+clean, and drain one failure domain at a time. Rook opens the budget again by itself. Do not delete the budget.'
  seen: 'error when evicting pods/"rook-ceph-osd-1-1" -n "rook-ceph" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go

# Names, service addresses and the API server
- says: 'detected for zone "{zone}", see https://coredns.io/plugins/loop'
  means: CoreDNS forwards questions to itself, so it stops, and no name is resolved in the cluster
  cure: 'Give the kubelets a resolv.conf without 127.0.0.53: resolvConf: /run/systemd/resolve/resolv.conf. Or set a real name server at "forward ." in ConfigMap coredns of kube-system. Then restart CoreDNS.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap coredns', if: 'to set a real name server at forward'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'after that, or after the change at the kubelets'}
  seen: 'plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 1.2."'
  source: https://github.com/coredns/coredns/blob/master/plugin/loop/README.md
- says: 'lookup {host} on {server}: no such host'
  means: 'the name {host} is unknown to name server {server}'
  cure: 'Correct the name if it is mistyped. For names that end in .svc look whether the service exists and CoreDNS runs; pods on the host network need dnsPolicy: ClusterFirstWithHostNet.'
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {changes: 'resolvectl dns <interface> <server>', on: '{node}', if: 'if the node asks a wrong name server, with systemd-resolved and until the next boot'}
  - {reads: 'getent hosts {host}', on: '{node}'}
  seen: 'dial tcp: lookup rook-ceph-mgr.rook-ceph.svc on 192.0.2.53:53: no such host'
  source: https://github.com/golang/go/blob/master/src/net/net.go
- says: ':53: i/o timeout'
  means: the name server does not answer
  cure: Bring the pods of CoreDNS to Ready. If only pods of one node fail, repair its network plugin or kube-proxy; if a NetworkPolicy selects the pod, allow its egress to port 53.
  look: ['Pods kube-system k8s-app=kube-dns', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl -n {object_ns} edit networkpolicy <policy>', if: 'if a NetworkPolicy selects the pod, to allow egress to port 53'}
  seen: 'dial tcp: lookup quay.io: i/o timeout: read udp 10.42.1.5:40000->10.96.0.10:53: i/o timeout'
  source: https://github.com/coredns/deployment/issues/225
- says: 'Fatal glibc error: CPU does not support {level}'
  means: 'the CPU of this node lacks the instructions {level} that the image is built for, mostly because the virtual machine shows an emulated CPU'
  cure: 'Set the CPU type of the virtual machine to host (or x86-64-v2-AES; libvirt: host-passthrough), then power it off and on; a reboot from inside is not enough. On old hardware without {level} keep these pods off the node, or stay with images of an older base.'
  run:
  - {changes: 'qm set <vm id> --cpu host', on: 'the Proxmox host', if: 'on Proxmox, then power the machine off and on'}
  seen: 'Fatal glibc error: CPU does not support x86-64-v2'
  source: https://github.com/kubevirt/containerized-data-importer/issues/2652
- says: '{address}: connect: no route to host'
  weak: true
  means: 'a firewall on the way rejects packets to {address}, or no machine has this address now'
  cure: 'Open the port of {address} in the firewall (firewalld, nftables) of its node, or bring that node back. If {address} is a Service, see that its pods are Ready and that kube-proxy runs on this node.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'firewall-cmd --add-port=<port>/tcp && firewall-cmd --permanent --add-port=<port>/tcp', on: 'the node that has this address', if: 'if firewalld closes the port'}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": dial tcp 10.96.0.1:443: connect: no route to host'
  source: https://github.com/golang/go/blob/master/src/net/net.go
- says: ':443: i/o timeout'
  weak: true
  means: this pod gets no answer on port 443; the first address of the service range is the Kubernetes API
  cure: If a NetworkPolicy selects the pod, allow its egress to the API server and DNS, or delete the policy. If all pods of one node fail, repair kube-proxy or the network plugin there. For an outside address open firewall and proxy.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl -n {object_ns} edit networkpolicy <policy>', if: 'if a NetworkPolicy selects the pod'}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'if all pods of this node fail, and it has kube-proxy'}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/698
- says: 'etcdserver: request timed out'
  means: the database of the control plane (etcd) is too slow, mostly because of its disk
  cure: Give etcd a fast disk of its own; OSDs or monitors on the same disk slow it down. Look at the load of the control plane nodes.
  seen: 'etcdserver: request timed out'
  source: https://github.com/etcd-io/etcd/blob/main/api/v3rpc/rpctypes/error.go
- says: 'mvcc: database space exceeded'
  means: the database of the control plane (etcd) is full and takes no more changes
  cure: 'Save a snapshot of etcd, then compact and defragment it and clear the alarm with "etcdctl alarm disarm". Raise --quota-backend-bytes if it fills again, and find what writes so many objects.'
  run:
  - {reads: 'etcdctl snapshot save etcd-backup.db', on: 'a control-plane node', if: 'first, with the endpoint and certificates of etcd'}
  - {changes: 'etcdctl compact <revision>', on: 'a control-plane node', if: 'then, with the revision that etcdctl endpoint status -w json shows'}
  - {disrupts: 'etcdctl defrag', on: 'a control-plane node', if: 'then, for one member after the other'}
  - {changes: 'etcdctl alarm disarm', on: 'a control-plane node', if: 'at last'}
  seen: 'etcdserver: mvcc: database space exceeded'
  source: https://github.com/etcd-io/etcd/blob/main/api/v3rpc/rpctypes/error.go
- says: 'leader election lost'
  weak: true
  means: the controller could not renew its lease in time, so it ended itself; the API server or etcd is slow
  cure: Look at the API server and etcd (disk, load, network). The controller restarts by itself.
  seen: 'leader election lost'
  source: https://github.com/kubernetes-sigs/controller-runtime/blob/main/pkg/manager/internal.go

# Policies and limits of the cluster
- says: 'was blocked due to the following policies'
  lasts: true
  means: 'a policy of Kyverno forbids this object; the words after it name the policy and the rule'
  cure: 'Except the namespace of Rook from the policy: with spec.rules[*].exclude of the ClusterPolicy, or with a PolicyException. Ceph daemons and CSI node plugins need host paths, and most of them privileged containers. The pods follow by themselves.'
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to exclude the namespace in the rule that the message names'}
  seen: 'admission webhook "validate.kyverno.svc-fail" denied the request: resource Pod/rook-ceph/rook-ceph-osd-0-1 was blocked due to the following policies disallow-host-path: host-path: ''validation error: HostPath volumes are forbidden'''
  source: https://github.com/kyverno/kyverno/blob/main/pkg/webhooks/utils/block.go
- says: 'admission webhook "validation.gatekeeper.sh" denied the request: [{constraint}]'
  lasts: true
  means: 'the constraint {constraint} of Gatekeeper forbids this object'
  cure: 'Add the namespace of Rook to spec.match.excludedNamespaces of the constraint. Ceph daemons and CSI node plugins need host paths, and most of them privileged containers. The pods follow by themselves.'
  run:
  - {changes: 'kubectl edit <kind of the constraint> {constraint}', if: 'to add the namespace to spec.match.excludedNamespaces'}
  seen: 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: osd, securityContext: {"privileged": true}'
  source: https://open-policy-agent.github.io/gatekeeper/website/docs/exempt-namespaces
- says: 'failed calling webhook "{webhook}"{...}no endpoints available for service "{service}"'
  lasts: true
  means: 'no pod behind the service {service} runs, and the webhook {webhook} must answer before objects are made or changed'
  cure: 'Bring the pods of that service back. If they cannot start because of this same webhook, or the program was removed, delete its webhook configuration; the program makes it again when it starts.'
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good'}
  seen: 'Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": no endpoints available for service "kyverno-svc"'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/util/proxy/proxy.go
- says: 'failed calling webhook "{webhook}"{...}context deadline exceeded'
  lasts: true
  means: 'the API server gets no answer from the webhook {webhook} in time: its pod hangs, or the control plane does not reach the pod network'
  cure: 'Look whether the pod of the webhook runs. If it does, open its port in the firewall between control plane and nodes; with a pod network that the control plane does not know (as a second one on EKS) run the webhook on the host network.'
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": context deadline exceeded'
  source: https://cert-manager.io/docs/troubleshooting/webhook/
- says: 'cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  lasts: true
  means: 'the ServiceAccount of the operator lacks the right to update finalizers, which OpenShift and some other clusters demand from the owner of objects'
  cure: 'Apply the roles of your Rook release again (common.yaml and csi-operator.yaml, or the charts). If it stays, allow the verb update on the resource <kind>/finalizers of the owner in the ClusterRole of the operator.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'and, if the ceph-csi-operator runs there'}
  seen: 'deployments.apps "rook-ceph.rbd.csi.ceph.com-ctrlplugin" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on: , <nil>'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/gc/gc_admission.go
- says: 'Maximum {resource} usage per {kind} is'
  lasts: true
  means: 'a LimitRange of the namespace allows less {resource} than this {kind} asks for'
  cure: 'Raise max in the LimitRange of the namespace, or delete it: a namespace for storage needs none. Or lower the value at the source, spec.resources of the CephCluster; an OSD needs at least 2Gi of memory.'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-osd-0-5d9c-1" is forbidden: maximum memory usage per Container is 2Gi, but limit is 4Gi'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/limitranger/admission.go
- says: 'Minimum {resource} usage per {kind} is'
  lasts: true
  means: 'a LimitRange of the namespace demands more {resource} than this {kind} asks for'
  cure: 'Lower min in the LimitRange of the namespace, or delete it: a namespace for storage needs none.'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-crashcollector-a-1" is forbidden: minimum cpu usage per Container is 200m, but request is 100m'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/limitranger/admission.go
- says: 'max limit to request ratio per {kind} is'
  lasts: true
  means: 'a LimitRange of the namespace wants limits and requests of containers closer together'
  cure: 'Delete maxLimitRequestRatio from the LimitRange of the namespace, or set requests and limits in spec.resources of the CephCluster to the same values.'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-mgr-a-1" is forbidden: cpu max limit to request ratio per Container is 2, but provided ratio is 10.000000'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/limitranger/admission.go
- says: 'no PriorityClass with name {class} was found'
  lasts: true
  means: 'the pod names the PriorityClass {class}, which does not exist'
  cure: 'Create it, or name another at the source: spec.priorityClassNames of the CephCluster, or the CSI settings. system-node-critical and system-cluster-critical always exist.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {changes: 'kubectl create priorityclass {class} --value=<priority>', if: 'to create it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to name another in spec.priorityClassNames'}
  seen: 'Error creating: pods "rook-ceph-osd-1-77-x" is forbidden: no PriorityClass with name storage-high was found'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/priority/admission.go
- says: 'must be less than or equal to {resource} limit'
  lasts: true
  means: 'a container requests more {resource} than its own limit allows'
  cure: 'Set both requests and limits at the source: spec.resources of the CephCluster, or of the object that the daemon belongs to. If only the request is set there, a LimitRange of the namespace adds a smaller limit.'
  look: ['CephCluster spec.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to correct its limit in spec.resources'}
  seen: 'Deployment.apps "rook-ceph-osd-0" is invalid: spec.template.spec.containers[0].resources.requests: Invalid value: "4Gi": must be less than or equal to memory limit of 2Gi'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go

# Claims and volumes
- says: 'persistentvolumeclaim "{claim}" not found'
  means: 'claim {claim}, which the pod uses, does not exist in its namespace'
  cure: 'Create the claim in the namespace of the pod, or correct its name there. If it was deleted and its PersistentVolume is Released or was retained, bind that one again: the data is still there.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if its volume is Released, to keep it for a new claim of this name'}
  - {changes: 'kubectl -n {object_ns} create -f <file>', if: 'with the manifest of the claim (for an old volume with its name in spec.volumeName)'}
  seen: '0/3 nodes are available: persistentvolumeclaim "data" not found. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- says: 'persistentvolumeclaim "{claim}" is being deleted'
  means: 'claim {claim} was deleted while pods still use it, so no new pod may start with it'
  cure: 'Save the data first if anybody needs it: set the reclaim policy of its PersistentVolume to Retain. Then delete the pods that use the claim, and make it again with volumeName set to that volume, after its claimRef was removed.'
  run:
  - {changes: 'kubectl patch pv "$(kubectl -n {object_ns} get pvc {claim} -o jsonpath=''{.spec.volumeName}'')" --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl -n {object_ns} get pvc {claim} -o yaml > {claim}.yaml'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pods that use the claim>', if: 'only when the policy is Retain'}
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"claimRef":null}}''', if: 'when the claim is gone, before it is made again'}
  seen: '0/3 nodes are available: persistentvolumeclaim "data" is being deleted.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- says: 'did not have enough free storage'
  means: 'the driver of the volume says that no node has enough free space for it (CSIStorageCapacity)'
  cure: 'Free or add disk space on the nodes, or ask for a smaller volume. If there is enough, restart the controller pods of the driver, which report the space; without any CSIStorageCapacity object every node counts as full.'
  run:
  - {disrupts: 'kubectl -n <namespace of the driver> rollout restart deployment <controller of the driver>', if: 'if there is enough space'}
  seen: '0/3 nodes are available: 3 node(s) did not have enough free storage.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'has volumeMode Block, but is specified in volumeMounts'
  lasts: true
  means: 'the claim is a raw block device, and the pod wants to mount it as a file system'
  cure: 'Use volumeDevices with devicePath in the container instead of volumeMounts, or make a new claim with volumeMode: Filesystem.'
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], failed to process volumes=[data]: volume data has volumeMode Block, but is specified in volumeMounts'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'has volumeMode Filesystem, but is specified in volumeDevices'
  lasts: true
  means: 'the claim has a file system, and the pod wants it as a raw block device'
  cure: 'Use volumeMounts in the container, or make a new claim with volumeMode: Block. For OSDs set volumeMode: Block in volumeClaimTemplates of the device set and delete the wrong, still empty claim.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for OSDs, to set volumeMode to Block in volumeClaimTemplates of the device set'}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[set1-data-0], failed to process volumes=[set1-data-0]: volume set1-data-0 has volumeMode Filesystem, but is specified in volumeDevices'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'Data on the volume is lost!'
  lasts: true
  means: 'the PersistentVolume of this claim was deleted; Kubernetes calls the data lost, but the image is often still in Ceph'
  cure: 'Delete nothing more. Look for the image or subvolume in Ceph, then make the PersistentVolume again with the same name, volumeHandle and attributes from a backup, with persistentVolumeReclaimPolicy: Retain, and delete and create the claim with the same volumeName.'
  run:
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- rbd ls <pool>', if: 'to find the image of an RBD volume'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph fs subvolume ls <file system> csi', if: 'to find the subvolume of a CephFS volume'}
  - {changes: 'kubectl create -f <file>', if: 'with the PersistentVolume from a backup, with policy Retain and without the uid in claimRef'}
  seen: 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'volume "{volume}" already bound to a different claim'
  lasts: true
  means: 'PersistentVolume {volume} still belongs to another claim, mostly the deleted one of the same name'
  cure: 'If no other claim uses the volume, set its reclaim policy to Retain and remove uid and resourceVersion from its spec.claimRef. The waiting claim is then bound by itself, with the old data.'
  look: ['PersistentVolume/{volume} spec.claimRef', 'PersistentVolume/{volume} status.phase']
  run:
  - {changes: 'kubectl patch pv {volume} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if no other claim uses the volume'}
  seen: 'volume "pvc-1" already bound to a different claim.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'Cannot bind to requested volume "{volume}"'
  lasts: true
  means: 'the claim asks for PersistentVolume {volume}, which does not fit it; the last words say in what'
  cure: 'Make the claim again so that storageClassName, accessModes and volumeMode are those of the volume, and its size is not larger. For a volume without class write storageClassName: "".'
  look: ['PersistentVolume/{volume} spec.storageClassName', 'PersistentVolume/{volume} spec.accessModes']
  seen: 'Cannot bind to requested volume "data-old": storageClassName does not match'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'no persistent volumes available for this claim and no storage class is set'
  lasts: true
  means: 'the claim names no StorageClass, and the cluster has no default one'
  cure: 'Mark a StorageClass as default with the annotation storageclass.kubernetes.io/is-default-class: "true"; waiting claims without storageClassName then take it. A claim with storageClassName: "" must be made again.'
  run:
  - {changes: 'kubectl annotate storageclass <class> --overwrite storageclass.kubernetes.io/is-default-class=true', if: 'for the class that shall be the default'}
  seen: 'no persistent volumes available for this claim and no storage class is set'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'no volume plugin matched'
  lasts: true
  means: 'Kubernetes no longer knows this kind of volume: the built-in drivers for RBD and CephFS ended with release 1.31, and FlexVolumes of Rook before'
  cure: 'The data is still in Ceph. Make a new PersistentVolume of the CSI driver for the same image or path (staticVolume: "true"), with persistentVolumeReclaimPolicy: Retain, and a claim for it. The tool persistent-volume-migrator of Ceph does it for many.'
  seen: 'failed to get Plugin from volumeSpec for volume "pv-old" err=no volume plugin matched'
  source: https://github.com/kubernetes/kubernetes/pull/124546
- says: 'makeLoopDevice failed for path'
  lasts: true
  means: 'the kubelet cannot make a loop device for this raw block volume: none is free, the module loop is missing, or the disk is gone'
  cure: 'Look on the node whether the path in the message leads to a disk. Then load the module ("modprobe loop") and free loop devices, which "losetup -a" lists; do not detach those of running pods.'
  run:
  - {changes: 'modprobe loop', on: '{node}'}
  - {reads: 'losetup -a', on: '{node}'}
  seen: 'MapVolume.MapBlockVolume failed for volume "local-pv-1" : blkUtil.AttachFileDevice failed. globalMapPath:/var/lib/kubelet/plugins/2, podUID: 3: makeLoopDevice failed for path /var/lib/kubelet/plugins/2/3: losetup -f /var/lib/kubelet/plugins/2/3 failed: exit status 1'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/volumepathhandler/volume_path_handler_linux.go
- says: 'special device {path} does not exist'
  lasts: true
  means: 'the kubelet takes the volume for mounted on this node, but that mount is gone, mostly since a restart of the node or of its container runtime'
  cure: 'Scale the application down until no pod on this node uses the volume and its VolumeAttachment is gone, then up again. If it stays, restart the kubelet of the node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'to stop the application'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it stays'}
  seen: 'mount: /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: special device /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-1/globalmount/0001-0009-rook-ceph-2 does not exist.'
  source: https://github.com/rook/rook/issues/9436

# Pods that end or do not start on a node
- says: 'terminated in response to imminent node shutdown'
  means: 'the node was shut down, and this is what remains of a pod that ran there'
  cure: 'Delete the pod; its Deployment has made another. If the node was not meant to go down, look why it did.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'Pod was terminated in response to imminent node shutdown.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodeshutdown/nodeshutdown_manager.go
- says: 'Pod was rejected as the node is shutting down'
  means: 'the node is going down, so it takes no new pods'
  cure: 'Wait until the node is back, then delete what remains of the pod. If the node runs and still says so, restart its kubelet.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the node is back'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the node runs and still says so'}
  seen: 'Pod was rejected as the node is shutting down.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodeshutdown/nodeshutdown_manager.go
- says: 'Preempted in order to admit critical pod'
  lasts: true
  means: 'the kubelet stopped this pod to make room for one with a higher priority'
  cure: 'Give the Ceph daemons a high priority with spec.priorityClassNames of the CephCluster (system-node-critical for mon and osd, system-cluster-critical for mgr), and free memory or CPU on the node.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'if it is a daemon of Ceph (they restart one by one)'}
  seen: 'Preempted in order to admit critical pod'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/preemption/preemption.go
- says: 'Resources cannot be allocated with Topology locality'
  lasts: true
  means: 'the kubelet wants all resources of this pod on one NUMA node (topologyManagerPolicy), and none has as much left'
  cure: 'Ask for fewer CPUs or less memory for this pod, or set topologyManagerPolicy: best-effort in the configuration of the kubelet. Delete the failed pod afterwards.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'to remove the failed pod'}
  seen: 'Resources cannot be allocated with Topology locality'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/topologymanager/topology_manager.go
- says: 'container init was OOM-killed'
  lasts: true
  means: 'the memory limit of the container is so small that it cannot even start'
  cure: 'Raise or remove the limit at the source: spec.resources of the CephCluster, or the settings of the CSI drivers. Look for a missing unit, as 512 instead of 512Mi.'
  look: ['CephCluster spec.resources']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to correct its limit in spec.resources'}
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?)'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/process_linux.go
- says: 'writing file `devices.allow`: Operation not permitted'
  lasts: true
  means: 'release 1.18 of crun on this node has an error with control groups of version 1, so containers do not start or do not reach their devices'
  cure: 'Install crun 1.19.1 or later on the node, or go back to 1.17; with CRI-O it is in /usr/libexec/crio. Then delete the pods that wait.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'after crun was replaced'}
  seen: 'Error: container create failed: writing file `devices.allow`: Operation not permitted'
  source: https://github.com/containers/crun/issues/1599
- says: 'error reserving ctr name'
  means: 'CRI-O is still busy with an earlier try to make this container, mostly because it gives every file of a large volume its SELinux label'
  cure: 'Wait, if the volume has many files. To avoid it, give the pod a fixed seLinuxOptions.level and its claim the access mode ReadWriteOncePod: Kubernetes then mounts the whole volume with the label, if the CSIDriver has seLinuxMount: true. If the volume is small, the disk of the node is too slow.'
  look: ['Object spec.securityContext.seLinuxOptions']
  seen: 'Error: Kubelet may be retrying requests that are timing out in CRI-O due to system load: context deadline exceeded: error reserving ctr name k8s_app_app-0_default_1_0 for id 2: name is reserved'
  source: https://github.com/cri-o/cri-o/issues/6185
- says: 'failed to generate spec: not a device node'
  lasts: true
  means: 'after a restart of the node the container gets an empty file in place of the disk of its raw block volume'
  cure: 'Scale the workload down until its VolumeAttachment for this node is gone, then up again, so that the disk is mapped anew. The data is whole.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'to stop the workload'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  seen: 'Error: failed to generate container "1" spec: failed to generate spec: not a device node'
  source: https://github.com/containerd/containerd/issues/8682
- says: 'Are you trying to mount a directory onto a file'
  lasts: true
  means: 'a folder is mounted where the container has a file, or the other way round, mostly since a host path was made as an empty folder'
  cure: 'Look at the path in the message on the node. If it is an empty folder where a file belongs, remove it and put the file there; correct hostPath, subPath or mountPath of the pod at its source.'
  seen: 'error mounting "/var/lib/kubelet/pods/1/volume-subpaths/config/app/0" to rootfs at "/etc/app.conf": not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/rootfs_linux.go

# Full disks, hanging storage and names
- says: '/containerd/{path}: no space left on device'
  lasts: true
  means: 'the disk of this node with the container images and the files of containers is full'
  cure: 'Free space there: remove unused images ("crictl rmi --prune") and old logs, or make the file system larger; "df -i" shows whether only the inodes ran out. Do not delete anything below /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to extract layer sha256:1: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount2: write /var/lib/containerd/tmpmounts/containerd-mount2/usr/bin/ceph-osd: no space left on device: unknown'
  source: https://github.com/rancher/k3os/issues/55
- says: 'kubelet is configured to not run on a host using cgroup v1'
  lasts: true
  means: 'the node still uses cgroup v1, on which the kubelet no longer starts by default since Kubernetes 1.35'
  cure: 'Boot the node with cgroup v2 (systemd.unified_cgroup_hierarchy=1 on the kernel command line, or a newer system). To get the node back at once, set failCgroupV1: false in the configuration of the kubelet and restart it.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting failCgroupV1 to false in the configuration of the kubelet'}
  seen: '"command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is in maintenance mode"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/container_manager_linux.go
- says: 'please drain this node and delete the {kind} manager checkpoint file'
  lasts: true
  means: 'the kubelet does not start, since its {kind} manager now has another policy or other CPUs or memory than its saved state says'
  cure: 'Drain the node, then stop the kubelet, delete only the file that the message names, and start the kubelet again. Restarts without that fail for ever.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet && rm <checkpoint file> && systemctl start kubelet', on: '{node}', if: 'then, with the file that the message names'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: '"Failed to start ContainerManager" err="start cpu manager error: could not restore state from checkpoint: configured policy \"static\" differs from state checkpoint policy \"none\", please drain this node and delete the CPU manager checkpoint file \"/var/lib/kubelet/cpu_manager_state\" before restarting Kubelet"'
  source: https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/
- says: 'can only access CSINode with the same name as the requesting node'
  lasts: true
  means: 'the kubelet runs under another node name than its certificate says, mostly since the host name of the node was changed'
  cure: 'Give the host its former name back, or set --hostname-override of the kubelet to the name that "kubectl get nodes" shows. Else drain the node and join it anew; the OSDs on it find their disks again by the new name only after the operator has run.'
  run:
  - {disrupts: 'hostnamectl set-hostname <former name> && systemctl restart kubelet', on: '{node}', if: 'with the name that the certificate has'}
  - {reads: 'openssl x509 -noout -subject -in /var/lib/kubelet/pki/kubelet-client-current.pem', on: '{node}'}
  seen: 'csinodes.storage.k8s.io "worker-2" is forbidden: User "system:node:worker-2.example.com" cannot get resource "csinodes" in API group "storage.k8s.io" at the cluster scope: can only access CSINode with the same name as the requesting node'
  source: https://kubernetes.io/docs/reference/access-authn-authz/node/
- says: 'status unknown for quota: {quota}'
  means: 'the control plane has not counted yet what the ResourceQuota {quota} covers, so it lets no new pod in'
  cure: 'Wait a minute after the quota was made. If it stays, the kube-controller-manager does not count: see whether it runs, and whether the quota names a resource that does not exist. A new copy of the quota is counted at once.'
  look: ['Pods kube-system component=kube-controller-manager']
  run:
  - {changes: 'kubectl -n {object_ns} edit resourcequota {quota}', if: 'if it names a resource that does not exist'}
  seen: 'Error creating: pods "rook-ceph-osd-3-7c9f-" is forbidden: status unknown for quota: compute, resources: limits.cpu,limits.memory'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/resourcequota/controller.go
- says: 'Two claims are bound to the same volume, this one is bound incorrectly'
  lasts: true
  means: 'the volume of this claim belongs to another claim, as it happens when claims and volumes were restored or copied by hand'
  cure: 'See in spec.claimRef of the PersistentVolume which claim owns it. Delete this claim only when the volume it names has reclaim policy Retain or the other claim uses it, then make the claim anew without spec.volumeName.'
  look: ['PersistentVolume/{pv} spec.claimRef', 'PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'Two claims are bound to the same volume, this one is bound incorrectly'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'Job was active longer than specified deadline'
  means: 'the job was ended because it ran longer than its activeDeadlineSeconds'
  cure: 'Give its pod what it waited for: correct an image that is not pulled, get its claim bound, or make room on a node. If the work only takes long, raise activeDeadlineSeconds. Then start the job again. The operator makes its own jobs anew at its next run.'
  look: ['Pods {object_ns} job-name={object}']
  seen: 'DeadlineExceeded: Job was active longer than specified deadline'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/job/job_controller.go
- says: 'forbidden sysctl: "{sysctl}"'
  lasts: true
  means: 'the pod asks for the kernel setting {sysctl}, which the kubelet of its node does not allow'
  cure: 'Add it to allowedUnsafeSysctls in the configuration of the kubelet on the nodes where the pod may run, and restart the kubelet; or take it out of the securityContext of the pod.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after adding {sysctl} to allowedUnsafeSysctls of the kubelet'}
  seen: 'SysctlForbidden: forbidden sysctl: "net.core.somaxconn" not allowlisted'
  source: https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/
- says: 'exec: "{program}": permission denied'
  lasts: true
  means: 'the start program {program} of the container is not executable, or it lies on a volume that is mounted noexec'
  cure: 'Give the file the right to run (chmod +x before the image is built, defaultMode 0755 for a ConfigMap or Secret), or start it through its shell.'
  seen: 'runc create failed: unable to start container process: exec: "/scripts/start.sh": permission denied'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/init_linux.go
- says: 'unable to set memory limit to {limit} (current usage:'
  lasts: true
  means: 'the memory limit of the container ({limit} bytes) is less than it takes to start it'
  cure: 'Raise resources.limits.memory of the container at its source; for daemons of Rook that is spec.resources of the CephCluster. A number without a unit counts in bytes, and "m" means a thousandth of one.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to raise its limit in spec.resources'}
  seen: 'runc create failed: unable to start container process: error during container init: unable to set memory limit to 1048576 (current usage: 3411968, peak usage: 3964928)'
  source: https://github.com/opencontainers/cgroups/blob/main/fs/memory.go
- says: 'io.containerd.snapshotter.v1.overlayfs/snapshots/{path}: no such file or directory'
  lasts: true
  means: 'containerd of the node lists a layer of the image whose files are gone, by a crash or a clean-up by hand'
  cure: 'Remove the image on {node} with crictl rmi, then delete the pod: the image is pulled afresh. If many images are hit, drain the node and empty the folder of containerd while it is stopped. Nothing below /var/lib/rook is concerned.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the container'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'failed to create containerd task: failed to create shim task: failed to mount rootfs component: readlink /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/412/fs: no such file or directory'
  source: https://github.com/containerd/containerd/blob/main/cmd/containerd-shim-runc-v2/runc/container.go
- says: 'kubelet may be retrying requests that are timing out in CRI-O due to system load'
  weak: true
  means: 'CRI-O needs longer for one step than the kubelet waits; the words after "stage" name it, mostly a slow network plugin, disk or image'
  cure: 'Repair what the stage names: for "sandbox network creation" the network plugin, for "container volume configuration" a volume with very many files (fsGroupChangePolicy: OnRootMismatch helps), else the disk of the node.'
  run:
  - {reads: 'journalctl -u crio -n 100', on: '{node}'}
  seen: 'Error: kubelet may be retrying requests that are timing out in CRI-O due to system load. Currently at stage container volume configuration: context deadline exceeded'
  source: https://github.com/cri-o/cri-o/blob/main/server/utils.go
- says: 'grpc: received message larger than max'
  means: 'one list is longer than gRPC lets through, mostly since thousands of ended containers or pods are left on the node'
  cure: 'Delete ended pods and the jobs that leave them, and remove dead containers on the node with crictl. Then restart the kubelet. If a CSI sidecar says it, delete old snapshots or volumes of that driver.'
  run:
  - {disrupts: 'crictl ps -a -q --state exited | xargs -r crictl rm', on: '{node}', if: 'if ended containers pile up (their logs go with them)'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'then'}
  seen: '"PLEG: Unable to retrieve pods" err="rpc error: code = ResourceExhausted desc = grpc: received message larger than max (16777269 vs. 16777216)"'
  source: https://github.com/grpc/grpc-go/blob/master/rpc_util.go
- says: 'failed to parse kubelet flag: unknown flag: {flag}'
  lasts: true
  means: 'the service of the kubelet still passes {flag}, which this release no longer knows'
  cure: 'Take {flag} out of /var/lib/kubelet/kubeadm-flags.env or of the unit file of the kubelet, and restart it. The flag --pod-infra-container-image went away with Kubernetes 1.35.'
  run:
  - {reads: 'grep -rn -e ''{flag}'' /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/systemd/system/kubelet.service.d', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart kubelet', on: '{node}', if: 'after taking it out there'}
  seen: '"command failed" err="failed to parse kubelet flag: unknown flag: --pod-infra-container-image"'
  source: https://github.com/kubernetes/kubernetes/blob/master/cmd/kubelet/app/server.go
- says: 'failed to validate kubelet configuration, error:'
  lasts: true
  means: 'the configuration file of the kubelet has a value that it refuses, so it does not start; the message names the field'
  cure: 'Correct the field in the file that "path:" names, mostly /var/lib/kubelet/config.yaml, and restart the kubelet. On kubeadm clusters correct ConfigMap kubelet-config too, or the next upgrade brings it back.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after correcting the file'}
  - {changes: 'kubectl -n kube-system edit configmap kubelet-config', if: 'with kubeadm, for the same correction'}
  seen: '"command failed" err="failed to validate kubelet configuration, error: invalid configuration: imageGCLowThresholdPercent (--image-gc-low-threshold) 90 must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) 85, path: &TypeMeta{Kind:,APIVersion:,}"'
  source: https://github.com/kubernetes/kubernetes/blob/master/cmd/kubelet/app/server.go
- says: 'tls: first record does not look like a TLS handshake'
  lasts: true
  means: 'the program speaks HTTPS to an address that answers in plain HTTP, mostly a wrong proxy or registry mirror'
  cure: 'Correct the address: http:// for a plain proxy in HTTPS_PROXY too, and the right port of the mirror. On nodes it stands in the configuration of the container runtime (hosts.toml, registries.yaml).'
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": failed to do request: Head "https://mirror.example.com:5000/v2/ceph/ceph/manifests/v19.2.3": tls: first record does not look like a TLS handshake'
  source: https://github.com/golang/go/blob/master/src/crypto/tls/conn.go
- says: ']:443: connect: network is unreachable'
  lasts: true
  means: 'the name of the server gives an IPv6 address, but the node has no way into the IPv6 internet'
  cure: 'Give the node an IPv6 route, or have its DNS server answer without IPv6 addresses. If the server has IPv4 addresses too and they fail as well, look at its firewall and proxy.'
  run:
  - {reads: 'ip -6 route show default; getent ahosts quay.io', on: '{node}'}
  seen: 'failed to do request: Head "https://quay.io/v2/ceph/ceph/manifests/v19.2.3": dial tcp [2600:1f18:483:cf01::1]:443: connect: network is unreachable'
  source: https://kubernetes.io/docs/concepts/services-networking/dual-stack/
- says: 'denied: requested access to the resource is denied'
  lasts: true
  means: 'the registry does not show this image to this node: its name is wrong, or it is private and the login is missing'
  cure: 'Check the name letter by letter. For a private image add a pull Secret to imagePullSecrets of the ServiceAccount of the pod; for the CSI images of Rook to the ServiceAccounts of CSI too.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'Failed to pull image "docker.io/acme/ceph:v19": denied: requested access to the resource is denied'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- says: 'access to the requested resource is not authorized'
  lasts: true
  means: 'quay.io or another registry refuses this image without a login: it is private, was renamed or deleted'
  cure: 'Check name and tag in the registry. For a private image add a pull Secret to the ServiceAccount of the pod.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'initializing source docker://quay.io/acme/ceph:v19: reading manifest v19 in quay.io/acme/ceph: unauthorized: access to the requested resource is not authorized'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- says: 'no image found in image index for architecture "{arch}"'
  lasts: true
  means: 'the image does not exist for {arch}, the kind of processor that this node has'
  cure: 'Take a release of the image that is built for {arch}, or keep the pod on other nodes by placement (kubernetes.io/arch).'
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to keep daemons of Ceph off these nodes by spec.placement'}
  seen: 'choosing image instance: no image found in image index for architecture "arm64", variant "v8", OS "linux"'
  source: https://github.com/cri-o/cri-o/blob/main/internal/storage/image.go
- says: 'leader is overloaded likely from slow disk'
  lasts: true
  means: 'the disk under etcd is too slow, so the API server stalls and operators and CSI controllers lose their leadership again and again'
  cure: 'Put etcd on an SSD that nothing else writes to: no OSD, no monitor and no image store on the same disk. Until then take load away from the disk, and see that no scrub or backup hits all control-plane nodes at once.'
  run:
  - {reads: 'iostat -x 2 5', on: 'the control-plane nodes'}
  seen: '{"level":"warn","msg":"leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk","to":"8e9e05c52164694d","heartbeat-interval":"100ms"}'
  source: https://github.com/etcd-io/etcd
- says: 'apply request took too long'
  weak: true
  means: 'etcd answers slowly, mostly for a slow disk or a busy CPU on the control-plane nodes'
  cure: 'Look at the disk and the CPU of the control-plane nodes while it happens. Single lines are harmless; many in a minute make operators lose their leases.'
  seen: '{"level":"warn","msg":"apply request took too long","took":"1.204s","expected-duration":"100ms"}'
  source: https://github.com/etcd-io/etcd
- says: 'the member has been permanently removed from the cluster'
  lasts: true
  means: 'this etcd member was removed from the cluster, but its node still starts it with the old data'
  cure: 'See with etcdctl member list that the others have a quorum. Then join the node anew (kubeadm reset and join, or the way of your distribution), or move its old data folder aside and add it as a new member. Never do that while the quorum is lost.'
  look: ['Pods kube-system component=etcd']
  run:
  - {reads: 'etcdctl member list -w table', on: 'a sound control-plane node', if: 'with the certificates of etcd, to see the other members'}
  seen: '{"level":"warn","msg":"server error","error":"the member has been permanently removed from the cluster"}'
  source: https://github.com/etcd-io/etcd
- says: 'Was the raft log corrupted, truncated, or lost?'
  lasts: true
  means: 'this etcd member lost what it had written last, by a power cut or a disk that acknowledges too early'
  cure: 'If the other members have a quorum, remove this one, move its data folder aside and add it again; it then copies the data. If it was the only member, restore the last snapshot. The data of Ceph is not touched.'
  look: ['Pods kube-system component=etcd']
  seen: 'panic: tocommit(1234) is out of range [lastIndex(1200)]. Was the raft log corrupted, truncated, or lost?'
  source: https://github.com/etcd-io/etcd
- says: 'A signature was required, but no signature exists'
  lasts: true
  means: 'the policy of this node lets only signed images in, and this one is not signed'
  cure: 'Allow the registry of the image in /etc/containers/policy.json on the nodes (OpenShift: an ImagePolicy or the MachineConfig that writes the file), or sign a copy of the image in your own registry.'
  run:
  - {reads: 'cat /etc/containers/policy.json', on: '{node}'}
  seen: 'Source image rejected: A signature was required, but no signature exists'
  source: https://github.com/cri-o/cri-o/blob/main/vendor/go.podman.io/image/v5/signature/policy_eval_signedby.go
- says: 'unable to find user {user}: no matching entries in passwd file'
  lasts: true
  means: 'the container shall run as {user}, a name that this image does not know'
  cure: 'Take the image that belongs to the manifest or chart, or set runAsUser to the number of the user.'
  seen: 'failed to create containerd container: mount callback failed: unable to find user ceph: no matching entries in passwd file'
  source: https://github.com/moby/sys/blob/main/user/user.go
- says: '/containerd.sock: connect:'
  lasts: true
  means: 'containerd does not run on the node, so the kubelet can neither start nor see pods there'
  cure: 'Start it on {node} and read its last lines if it ends again: mostly a wrong line in /etc/containerd/config.toml after an upgrade, or a full disk. The containers of Ceph go on while it is down; do not reboot more than one node at a time.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}'}
  - {reads: 'journalctl -u containerd -n 50 --no-pager; df -h /var/lib/containerd', on: '{node}'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: connection refused"'
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
- says: '/crio.sock: connect:'
  lasts: true
  means: 'CRI-O does not run on the node, so the kubelet can neither start nor see pods there'
  cure: 'Start it on {node} and read its last lines if it ends again: mostly a damaged storage after a power cut (crio wipe, then a reboot of the drained node) or a wrong file in /etc/crio/crio.conf.d.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}'}
  - {reads: 'journalctl -u crio -n 50 --no-pager; df -h /var/lib/containers', on: '{node}'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/crio/crio.sock: connect: no such file or directory"'
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
- says: 'Client.Timeout exceeded while awaiting headers'
  weak: true
  means: 'the server that the message names does not answer in time, mostly behind a firewall or a proxy that is not set'
  cure: 'Try the address with curl from {node}. Where the internet is reached by a proxy, set it for the container runtime of every node (HTTPS_PROXY, with the networks of the cluster in NO_PROXY), then restart the runtime.'
  run:
  - {reads: 'curl -m 10 -sSI https://quay.io/v2/ | head -3', on: '{node}'}
  seen: 'Get "https://quay.io/v2/": net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'
  source: https://github.com/golang/go/blob/master/src/net/http/client.go
- says: 'controller is down; will reset: CSTS='
  lasts: true
  means: 'an NVMe disk of the node stopped answering the kernel, which resets it'
  cure: 'Update the firmware of the disk, and see whether it gets too hot or loses power. If it came with a power-saving state, boot with nvme_core.default_ps_max_latency_us=0 pcie_aspm=off. Replace the disk if it goes on; the OSD on it must be replaced only when all PGs are active+clean.'
  run:
  - {reads: 'dmesg -T | grep -i nvme; nvme list', on: '{node}'}
  seen: 'nvme nvme1: controller is down; will reset: CSTS=0xffffffff, PCI_STATUS=0xffff'
  source: https://github.com/torvalds/linux/blob/master/drivers/nvme/host/pci.c
- says: 'failed command: READ FPDMA QUEUED'
  lasts: true
  means: 'a SATA disk of the node fails to read, by bad sectors, a loose cable or lack of power'
  cure: 'Check the disk with smartctl: pending or reallocated sectors mean that it must be replaced; CRC errors mean the cable. Replace the OSD on it only when all other copies are there (all PGs active+clean).'
  run:
  - {reads: 'dmesg -T | grep -E "ata[0-9]"', on: '{node}'}
  - {reads: 'smartctl -a /dev/<disk>', on: '{node}', if: 'for the disk on that port'}
  seen: 'ata3.00: failed command: READ FPDMA QUEUED'
  source: https://github.com/torvalds/linux/blob/master/drivers/ata/libata-eh.c
- says: 'EXT4-fs error (device {device})'
  lasts: true
  means: 'the ext4 file system on {device} of the node is damaged, mostly by a failing disk or a cut connection to it'
  cure: 'If {device} is an rbd device, mend Ceph first, then stop the pods that use the volume and run fsck on it. If it is a disk of the node, drain the node, boot it from another medium and run fsck; look at the health of the disk before you use it again.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'for a disk of the node, before fsck, while all PGs are active+clean'}
  - {reads: 'dmesg -T | grep -E "EXT4-fs|I/O error"; lsblk', on: '{node}'}
  seen: 'EXT4-fs error (device rbd3): ext4_find_entry:1455: inode #2: comm postgres: reading directory lblock 0'
  source: https://github.com/kubernetes/node-problem-detector/blob/master/config/kernel-monitor.json
- says: 'watchdog: BUG: soft lockup'
  means: 'a CPU of the node was stuck in the kernel for many seconds, so everything on it stood still'
  cure: 'On a virtual machine the host is overloaded or paused it: give it CPUs of its own, and take no snapshots with memory of it. On a real machine update kernel and firmware. Monitors and OSDs there drop out until it ends.'
  run:
  - {reads: 'dmesg -T | grep -A30 "soft lockup" | head -40', on: '{node}'}
  seen: 'watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [tp_osd_tp:12345]'
  source: https://github.com/torvalds/linux/blob/master/kernel/watchdog.c
- says: 'link status definitely down for interface {iface}'
  lasts: true
  means: 'the network card {iface} of a bond lost its link, so the node has less bandwidth or, if both are down, no network'
  cure: 'Check cable, transceiver and switch port of {iface}. While one link is left Ceph goes on, only slower; mend it before the other fails.'
  run:
  - {reads: 'grep -E "Slave|MII Status" /proc/net/bonding/*', on: '{node}'}
  seen: 'bond0: (slave enp65s0f1): link status definitely down for interface enp65s0f1, disabling it'
  source: https://github.com/torvalds/linux/blob/master/drivers/net/bonding/bond_main.c
- says: 'transmit queue {number} timed out'
  means: 'a network card of the node stopped sending, by a fault of its driver, firmware or hardware; the kernel resets it'
  cure: 'Update kernel and firmware of the card. If it began with a new kernel, go back to the former one. Switching off offloads (ethtool -K) often helps until then.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'ethtool -K <interface> tso off gso off gro off', on: '{node}', if: 'until the update, to switch off offloads'}
  - {reads: 'ethtool -i <interface>', on: '{node}', if: 'for the release of driver and firmware'}
  seen: 'NETDEV WATCHDOG: enp65s0f0 (ixgbe): transmit queue 3 timed out 5004 ms'
  source: https://github.com/torvalds/linux/blob/master/net/sched/sch_generic.c
- says: '/sys/fs/cgroup/{path}: no space left on device'
  means: 'the kernel of the node cannot make another cgroup, since removed ones are still held or the limit is reached; the disk is not full'
  cure: 'Drain the node and reboot it, which frees them. Then upgrade its kernel, or find what leaves cgroups behind, mostly failing cron jobs and probes; on cgroup v2 see cgroup.max.descendants of the parent folder.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod0a1b: no space left on device'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/process_linux.go
- says: 'no processor for media-type'
  lasts: true
  means: 'the container runtime of the node does not know the compression of this image, mostly zstd or an encrypted layer'
  cure: 'Upgrade containerd on the node (1.5 or later reads zstd). For an encrypted image set up its decoder there. Else push the image again with gzip layers.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'failed to extract layer sha256:0a1b: failed to get stream processor for application/vnd.oci.image.layer.v1.tar+zstd: no processor for media-type: unknown'
  source: https://github.com/containerd/containerd/blob/main/core/diff/stream.go
- says: 'part of the existing bootstrap client certificate in {file} is expired'
  lasts: true
  means: 'the certificate by which the kubelet of this node logs in has expired, so the node cannot report itself'
  cure: 'On a control-plane node make a new kubelet.conf (kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME), copy it to /etc/kubernetes/kubelet.conf of this node, and restart the kubelet. On k3s and RKE2 restart the service, which renews it.'
  run:
  - {changes: 'kubeadm kubeconfig user --org system:nodes --client-name system:node:{node} > kubelet.conf', on: 'a control-plane node', if: 'with kubeadm'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after copying it to /etc/kubernetes/kubelet.conf'}
  - {disrupts: 'systemctl restart <k3s, k3s-agent, rke2-server or rke2-agent>', on: '{node}', if: 'on k3s or RKE2 instead'}
  seen: '"command failed" err="failed to run Kubelet: part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2026-03-01 10:00:00 +0000 UTC"'
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
- says: 'timed out waiting for dependency graph builder sync during GC sync'
  lasts: true
  means: 'the garbage collector of Kubernetes stands still, since it cannot list some kind of object; so nothing that lost its owner is deleted any more'
  cure: 'Find the kind that cannot be listed: an APIService that is not Available, or a CRD whose conversion webhook is gone. Repair its service, or delete the APIService or CRD if nobody uses it; deleting a CRD deletes its objects. Removing finalizers by hand helps only once.'
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if the software behind it is gone'}
  seen: 'E1223 10:00:00.000000 1 garbagecollector.go:251] "Unhandled Error" err="timed out waiting for dependency graph builder sync during GC sync (attempt 12)"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/garbagecollector/garbagecollector.go
- says: 'unable to retrieve the complete list of server APIs: {group}: stale GroupVersion discovery'
  lasts: true
  means: 'the service behind the API {group} does not answer, so programs that need the list of all APIs, such as Helm and operators, fail'
  cure: 'See which APIService is not Available, and bring the pods behind it back, often metrics-server or an adapter. If that software is gone, delete the APIService.'
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if the software behind it is gone'}
  seen: 'unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1'
  source: https://github.com/kubernetes/client-go/blob/master/discovery/discovery_client.go
- says: 'is not allowed to modify labels'
  lasts: true
  means: 'the kubelet of the node was told to set a label that only administrators may set, so it cannot register the node'
  cure: 'Take the label out of --node-labels of the kubelet (labels below node-role.kubernetes.io/ and node-restriction.kubernetes.io/ are refused), restart the kubelet, and set the label with kubectl label node.'
  run:
  - {disrupts: 'systemctl daemon-reload && systemctl restart kubelet', on: '{node}', if: 'after taking the label out of --node-labels'}
  - {changes: 'kubectl label node {node} <label>=<value>', if: 'then'}
  seen: '"Unable to register node with API server" err="nodes \"worker-1\" is forbidden: is not allowed to modify labels: node-role.kubernetes.io/storage" node="worker-1"'
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
- says: 'provisioning failed for PVC "{claim}"'
  weak: true
  means: 'the volume of claim {claim} could not be made for the node that was chosen for the pod'
  cure: 'Look at the events of the claim, which name the reason. The scheduler tries another node by itself.'
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "data-db-0"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'running PreBind plugin "VolumeBinding": binding volumes'
  weak: true
  means: 'the pod has a node, but the volume of its claim was not made within ten minutes'
  cure: 'If the claim has no events at all, no provisioner serves its StorageClass: install that driver, or get its controller pods to run. Otherwise mend the error of the CSI provisioner in those events, such as a wrong parameter or Secret in the StorageClass, or storage that is full or does not answer.'
  look: ['StorageClass/{storageclass} provisioner']
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: timed out waiting for the condition'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- says: 'Node password rejected, duplicate hostname'
  lasts: true
  means: 'the node joined k3s or RKE2 under a name that is taken, or was installed anew and lost its password'
  cure: 'If two machines have this name, give one of them another (node-name in its configuration). If the machine was installed anew, delete its old password Secret; the agent then registers by itself.'
  run:
  - {changes: 'kubectl -n kube-system delete secret {node}.node-password.k3s', if: 'if the machine was installed anew, on k3s'}
  - {changes: 'kubectl -n kube-system delete secret {node}.node-password.rke2', if: 'the same on RKE2'}
  seen: 'Node password rejected, duplicate hostname or contents of ''/etc/rancher/node/password'' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag'
  source: https://docs.k3s.io/architecture
- says: 'an error occurs during waiting for container "{container}" to be killed'
  lasts: true
  means: 'a process of the container cannot be ended, mostly because it waits for a volume whose storage does not answer'
  cure: 'Bring Ceph to health and the network of this node in order: the process then ends by itself. If both are well, drain and reboot the node. Do not delete the pod by force while the node runs: it may still write to its volume.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'only if Ceph and the network are well and it still hangs'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'error killing pod: failed to "KillContainer" for "db" with KillContainerError: "rpc error: code = DeadlineExceeded desc = an error occurs during waiting for container \"1\" to be killed: wait container \"1\": context deadline exceeded"'
  source: https://github.com/siderolabs/talos/issues/9454
- says: 'lookup {host} on {server}: server misbehaving'
  means: 'the name server {server} answers with an error (SERVFAIL) when it is asked for {host}'
  cure: 'For names in the cluster look at the log of the CoreDNS pods and whether they reach the API server. For other names repair the name servers to which CoreDNS forwards (forward in its ConfigMap, mostly /etc/resolv.conf of the node).'
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {changes: 'kubectl -n kube-system edit configmap coredns', if: 'if forward names a broken name server'}
  seen: 'dial tcp: lookup quay.io on 10.96.0.10:53: server misbehaving'
  source: https://github.com/golang/go/blob/master/src/net/dnsclient_unix.go

# Webhooks and certificates that do not fit
- says: 'failed calling webhook "{webhook}"{...}x509: certificate signed by unknown authority'
  lasts: true
  means: 'the pod behind the webhook {webhook} shows another certificate than its configuration expects: mostly it was renewed, and the pod still has the old one'
  cure: 'Restart the Deployment behind the webhook, so that it loads the new certificate. If that does not help, restart what writes caBundle into the configuration: cert-manager-cainjector or the operator of that software.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  - {disrupts: 'kubectl -n cert-manager rollout restart deployment cert-manager-cainjector', if: 'if it stays, with cert-manager'}
  seen: 'Internal error occurred: failed calling webhook "admission-controller.k8tz.io": failed to call webhook: Post "https://k8tz.k8tz.svc:443/?timeout=10s": x509: certificate signed by unknown authority'
  source: https://github.com/rook/rook/issues/10719
- says: 'failed calling webhook "{webhook}"{...}x509: certificate has expired'
  lasts: true
  means: 'the certificate that the pod behind the webhook {webhook} shows has run out; often it was renewed long ago, but the pod never loaded it'
  cure: 'Restart the Deployment behind the webhook. If the Secret with its certificate has run out, too, renew it: with cert-manager delete the Secret, otherwise upgrade or reinstall that software.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-07-18T15:56:39Z is after 2026-07-06T18:39:24Z'
  source: https://github.com/cert-manager/cert-manager/issues/7864
- says: 'failed calling webhook "{webhook}"{...}service "{service}" not found'
  lasts: true
  means: 'the webhook {webhook} is left over: its software was removed, and with it the service {service}'
  cure: 'Delete the ValidatingWebhookConfiguration or MutatingWebhookConfiguration that names this webhook, if nobody needs the software any more. Otherwise install it again.'
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good'}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: Post "https://webhook.example.svc:443/validate?timeout=10s": service "webhook" not found'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/util/webhook/error.go
- says: 'failed calling webhook "{webhook}"{...}i/o timeout'
  lasts: true
  means: 'the packets of the API server to the webhook {webhook} are dropped on the way: by a firewall, or because the control plane does not know the pod network'
  cure: 'Open the port on which the pod of the webhook listens between control plane and nodes; private GKE clusters allow only 443 and 10250. On EKS with another network plugin than its own, run the webhook with hostNetwork.'
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/mutate?timeout=10s": dial tcp 10.0.0.69:443: i/o timeout'
  source: https://cert-manager.io/docs/troubleshooting/webhook/
- says: 'conversion webhook for {version}, Kind={kind} failed'
  lasts: true
  means: 'the API server cannot read objects of kind {kind}, as the webhook that converts them between versions does not answer'
  cure: 'Bring back the pod of the service that spec.conversion of its CustomResourceDefinition names, and restart it if the message speaks of a certificate. Do not delete the definition: all its objects would go with it.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'if the message speaks of a certificate, for the Deployment behind the webhook'}
  seen: 'conversion webhook for cert-manager.io/v1alpha2, Kind=Certificate failed: Post "https://cert-manager-webhook.cert-manager.svc:443/convert?timeout=30s": no endpoints available for service "cert-manager-webhook"'
  source: https://github.com/kubernetes/apiextensions-apiserver/blob/master/pkg/apiserver/conversion/webhook_converter.go
- says: 'TLS handshake error from {address}: remote error: tls: bad certificate'
  weak: true
  means: 'the caller at {address} does not trust the certificate that this pod shows; for a webhook that is the API server, whose caBundle does not fit'
  cure: 'Restart this pod, so that it loads a renewed certificate. If the lines go on, have caBundle of its webhook configuration written again, mostly by a restart of cert-manager-cainjector or the operator.'
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment <name>', if: 'for the Deployment behind the webhook'}
  - {disrupts: 'kubectl -n cert-manager rollout restart deployment cert-manager-cainjector', if: 'if it stays, with cert-manager'}
  seen: 'http: TLS handshake error from 192.168.1.13:42042: remote error: tls: bad certificate'
  source: https://github.com/rook/rook/issues/10719
- says: ':10250/{...}remote error: tls: internal error'
  lasts: true
  means: 'the kubelet of this node has no serving certificate, as its request (CSR) was never approved, so logs, exec and metrics fail'
  cure: 'Approve the pending requests with "kubectl certificate approve", after a look at the names in them. To have it done for good, install an approver, or set serverTLSBootstrap: false in the configuration of the kubelet.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that really comes from your node'}
  seen: 'Get "https://192.168.80.234:10250/containerLogs/rook-ceph/rook-ceph-mon-a/mon": remote error: tls: internal error'
  source: https://github.com/kubernetes/kubeadm/issues/591
- says: 'no serving certificate available for the kubelet'
  lasts: true
  means: 'the kubelet of this node has no serving certificate, as its request (CSR) was never approved, so logs, exec and metrics fail'
  cure: 'Approve the pending requests with "kubectl certificate approve", after a look at the names in them. To have it done for good, install an approver, or set serverTLSBootstrap: false in the configuration of the kubelet.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that really comes from your node'}
  seen: 'http: TLS handshake error from 127.0.0.1:56340: no serving certificate available for the kubelet'
  source: https://github.com/syself/cluster-api-provider-hetzner/issues/920
- says: 'while trying to verify candidate authority certificate'
  means: 'the certificate authority of the server was made anew, and the caller still trusts the old one of the same name'
  cure: 'Restart the pod that calls, so that it reads the present authority. For kubectl take the new admin.conf or log in again; for a webhook restart its pod and have its caBundle written again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'if a pod is the caller'}
  seen: 'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")'
  source: https://github.com/golang/go/blob/master/src/crypto/x509/verify.go
- says: 'because it doesn''t contain any IP SANs'
  means: 'the server is called by its address, but its certificate names no addresses; kubelets without a signed certificate are so'
  cure: 'Set serverTLSBootstrap: true for the kubelets and approve their requests. For metrics-server alone --kubelet-insecure-tls also helps. For another server issue a certificate that has its address.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'for a kubelet, after setting serverTLSBootstrap to true'}
  - {changes: 'kubectl certificate approve <request>', if: 'then, for the request of that node'}
  seen: 'x509: cannot validate certificate for 10.240.0.23 because it doesn''t contain any IP SANs'
  source: https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/441

# Container runtimes and images
- says: 'expected cgroupsPath to be of format'
  lasts: true
  means: 'the kubelet manages control groups by itself (cgroupfs), but the container runtime of this node expects systemd to do it'
  cure: 'Set cgroupDriver: systemd in the configuration of the kubelet on this node, and restart it. Drain the node first, since all its pods start anew.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting cgroupDriver to systemd in /var/lib/kubelet/config.yaml'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'OCI runtime create failed: expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got "/kubepods/burstable/pod1/2" instead: unknown'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/specconv/spec_linux.go
- says: 'error loading seccomp filter: errno 524'
  lasts: true
  means: 'the kernel of this node has no room left for compiled filters (net.core.bpf_jit_limit), so no further container starts'
  cure: 'Raise net.core.bpf_jit_limit on the node, for example to 528482304, by a file below /etc/sysctl.d. Reboot it at the next chance and upgrade its kernel: some leak this memory.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'echo ''net.core.bpf_jit_limit=528482304'' > /etc/sysctl.d/90-bpf-jit.conf && sysctl -p /etc/sysctl.d/90-bpf-jit.conf', on: '{node}'}
  seen: 'runc create failed: unable to start container process: error during container init: unable to init seccomp: error loading seccomp filter into kernel: error loading seccomp filter: errno 524: unknown'
  source: https://github.com/awslabs/amazon-eks-ami/issues/1179
- says: 'unable to apply apparmor profile'
  lasts: true
  means: 'the AppArmor profile of this container is not loaded on the node, or AppArmor is only half switched on there'
  cure: 'Install apparmor-parser (package apparmor) on the node and restart its container runtime, which then loads its profile. If AppArmor is not wanted, turn it off in the kernel command line (apparmor=0) and reboot.'
  run:
  - {disrupts: 'apt-get install apparmor && systemctl restart containerd', on: '{node}', if: 'on Debian or Ubuntu with containerd'}
  - {disrupts: 'zypper install apparmor-parser && systemctl restart containerd', on: '{node}', if: 'on SUSE with containerd'}
  seen: 'unable to start container process: error during container init: unable to apply apparmor profile: apparmor failed to apply profile: write /proc/thread-self/attr/apparmor/exec: no such file or directory'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/apparmor/apparmor_linux.go
- says: 'apparmor profile not found {profile}'
  lasts: true
  means: 'the pod asks for the AppArmor profile {profile}, which is not loaded on this node'
  cure: 'Load the profile on every node where the pod may run (apparmor_parser), or take it out of the security context at the source.'
  run:
  - {changes: 'apparmor_parser -r <file>', on: '{node}', if: 'with the file of the profile'}
  seen: 'Error: failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found k8s-apparmor-example-allow-write'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/sputil/apparmor_linux.go
- says: 'unknown service runtime.v{version}.RuntimeService'
  lasts: true
  means: 'the kubelet of this node finds no usable container runtime: containerd has its CRI plugin switched off, or is too old for this kubelet'
  cure: 'Remove cri from disabled_plugins in /etc/containerd/config.toml and restart containerd. Kubernetes 1.26 and later needs containerd 1.6 or newer.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after removing cri from disabled_plugins'}
  - {reads: 'containerd --version; grep disabled_plugins /etc/containerd/config.toml', on: '{node}'}
  seen: 'failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService'
  source: https://github.com/containerd/containerd/issues/14121
- says: 'media type "{type}" is no longer supported since containerd'
  lasts: true
  means: 'the image is stored in a format so old that containerd of this node does not take it any more'
  cure: 'Use a newer tag of the image, or copy it to a registry of your own in today''s format, for example with "skopeo copy --format v2s2".'
  run:
  - {changes: 'skopeo copy --format v2s2 docker://<image> docker://<image in your registry>', if: 'to copy it in today''s format'}
  seen: 'media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.0, please rebuild the image as "application/vnd.docker.distribution.manifest.v2+json" or "application/vnd.oci.image.manifest.v1+json"'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/docker/resolver.go
- says: 'which reports content size of zero'
  lasts: true
  means: 'a part of the image is empty, in the registry or mirror that was asked or in the store of containerd on this node, mostly since a power loss'
  cure: 'Delete the image on the node ("crictl rmi") and let it be pulled again. If all nodes say so, push the image to your registry again.'
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to pull and unpack image "registry.example.com/ceph:v19": unable to fetch descriptor (sha256:1) which reports content size of zero: invalid argument'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/handlers.go
- says: 'failed to get reader from content store'
  lasts: true
  means: 'the store of containerd on this node has lost a part of the image, mostly by a power loss'
  cure: 'Delete the image on the node ("crictl rmi"), restart containerd and let it be pulled again. If that does not help, drain the node, stop kubelet and containerd, and clean /var/lib/containerd; never touch /var/lib/rook.'
  run:
  - {disrupts: 'crictl rmi <image> && systemctl restart containerd', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to extract layer sha256:7da916cc: failed to get reader from content store: blob sha256:9e2fb2be expected at /var/lib/containerd/io.containerd.content.v1.content/blobs/sha256/9e2fb2be: blob not found: not found'
  source: https://github.com/containerd/containerd/issues/12302
- says: 'wrong diff id'
  means: 'what was unpacked from the image differs from what its maker packed, so it was damaged on this node or on the way'
  cure: 'Delete the image on the node ("crictl rmi") and let it be pulled again. If it comes back on this node only, test its memory and disk; if on all, push the image again.'
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'with the image of the message'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to extract layer sha256:1: wrong diff id calculated on extraction "sha256:2"'
  source: https://github.com/containerd/containerd/blob/main/core/unpack/unpacker.go
- says: 'failed size validation: {got} != {wanted}'
  lasts: true
  means: 'the download of the image breaks off before its end, mostly in a proxy or mirror between this node and the registry'
  cure: 'Clear the copy in the proxy or mirror, or pull past it for a trial. If large images fail everywhere, look at time limits of the proxy and at the MTU of the node.'
  seen: 'failed to pull image "docker.io/rook/ceph:v1.18.2": failed commit on ref "layer-sha256:a413": "layer-sha256:a413" failed size validation: 10068781 != 9333267'
  source: https://github.com/containerd/containerd/issues/2306
- says: 'unexpected commit digest {got}, expected {wanted}'
  lasts: true
  means: 'the registry, or a proxy in front of it, returned something else than the image, such as a login or error page'
  cure: 'Fetch the URL of the image by curl from the node and look what comes back. Let the node pass the proxy without a login, or clear the broken copy in the mirror.'
  seen: 'failed commit on ref "manifest-sha256:1": unexpected commit digest sha256:2, expected sha256:1: failed precondition'
  source: https://github.com/containerd/containerd/blob/main/plugins/content/local/writer.go
- says: 'unexpected status from {method} request to {url}: 403 Forbidden'
  means: 'the registry knows the caller but forbids this image, or it blocks the address of the cluster'
  cure: 'Give the user of the pull secret the right to read the repository. For a public registry that blocks your country or network, pull through a mirror that the container runtime of each node knows.'
  look: ['Object spec.imagePullSecrets.*.name']
  seen: 'failed to resolve reference "registry.example.com/ceph:v19": unexpected status from HEAD request to https://registry.example.com/v2/ceph/manifests/v19: 403 Forbidden'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/errors/errors.go
- says: 'unexpected status from {method} request to {url}: 429 Too Many Requests'
  means: 'the registry limits how many images this address may pull'
  cure: 'Wait some hours, or log in with an image pull secret. Better pull through a mirror of your own, which the container runtime of each node must know.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'to log in to the registry'}
  - {changes: 'kubectl -n {object_ns} edit serviceaccount <account of the pod>', if: 'then, to add it to imagePullSecrets'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod>', if: 'then, as only a new pod gets it'}
  seen: 'failed to copy: httpReadSeeker: failed open: unexpected status from GET request to https://registry-1.docker.io/v2/rook/ceph/manifests/sha256:1: 429 Too Many Requests'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/errors/errors.go
- says: 'unexpected status from {method} request to {url}: 50{code}'
  means: 'the registry itself is out of order at the moment'
  cure: 'Wait; the pull is tried again. See the status page of the registry, or the pods and the disk of your own. A mirror keeps the cluster independent of it.'
  seen: 'failed to resolve reference "quay.io/ceph/ceph:v19.2.3": unexpected status from HEAD request to https://quay.io/v2/ceph/ceph/manifests/v19.2.3: 502 Bad Gateway'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/errors/errors.go
- says: 'Unable to retrieve some image pull secrets'
  weak: true
  means: 'the pod names an image pull secret that does not exist in its namespace'
  cure: 'Create the Secret in the namespace of the pod, as secrets of other namespaces are not seen; or take its name out of imagePullSecrets. Public images are pulled all the same.'
  look: ['Object spec.imagePullSecrets.*.name']
  run:
  - {changes: 'kubectl -n {object_ns} create secret docker-registry <secret> --docker-server=<registry> --docker-username=<user> --docker-password=<password>', if: 'under the name that the pod asks for'}
  seen: 'Unable to retrieve some image pull secrets (regcred); attempting to pull the image may not succeed.'
  source: https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
- says: 'couldn''t parse image name'
  lasts: true
  means: 'the name of the image is not written as one: it has capital letters, a blank, a tag without a name or two tags'
  cure: 'Correct it at the source: spec.cephVersion.image of the CephCluster, or repository and tag in the values of the chart, which are joined by a colon.'
  look: ['CephCluster spec.cephVersion.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph'}
  seen: 'Failed to apply default image tag "quay.io/ceph/Ceph:v19.2.3": couldn''t parse image name "quay.io/ceph/Ceph:v19.2.3": invalid reference format: repository name (ceph/Ceph) must be lowercase'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/util/parsers/parsers.go
- says: 'SignatureValidationFailed'
  lasts: true
  means: 'the node accepts only signed images, and this one has no signature that fits its policy'
  cure: 'Add the registry of the image to /etc/containers/policy.json of the nodes (on OpenShift the ClusterImagePolicy), or use an image with a signature that is trusted there.'
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": SignatureValidationFailed: Source image rejected: A signature was required, but no signature exists'
  source: https://github.com/cri-o/cri-o/blob/main/internal/storage/image.go

# Taints of pressure, clouds and autoscalers
- says: 'taint {...}node.kubernetes.io/memory-pressure'
  means: 'the nodes that could take this pod are short of memory'
  cure: 'Stop or limit what takes the memory of the node, or add memory. The taint goes some minutes later.'
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/memory-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/pid-pressure'
  means: 'the nodes that could take this pod are near their limit of processes'
  cure: 'Look for the program that starts so many processes or threads ("ps -eLf"), and stop it. The taint goes some minutes later.'
  run:
  - {reads: 'ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/pid-pressure: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/network-unavailable'
  means: 'the pod network of these nodes is not set up yet'
  cure: 'Bring the pods of the network plugin on these nodes to Running. On a cloud whose routes are made by its controller, look at the cloud-controller-manager.'
  look: ['Node status.conditions.*.reason']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.kubernetes.io/out-of-service'
  means: 'somebody marked these nodes as out of service, so that their volumes could move'
  cure: 'Remove the taint when the node was rebooted and is Ready again. Never remove it before the reboot: the node might still write to volumes that moved.'
  run:
  - {changes: 'kubectl taint node {node} node.kubernetes.io/out-of-service-', if: 'only when the node was rebooted and is Ready'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.cloudprovider.kubernetes.io/shutdown'
  means: 'the virtual machines of these nodes are switched off in the cloud'
  cure: 'Start the machines again, or delete the Nodes if they are gone for good. Before that move monitors and OSDs that live there.'
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cloudprovider.kubernetes.io/shutdown: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node.cilium.io/agent-not-ready'
  means: 'the Cilium agent has not started on these nodes yet'
  cure: 'Bring the pod of Cilium on these nodes to Running; the agent takes the taint away itself.'
  look: ['Pods kube-system k8s-app=cilium']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.cilium.io/agent-not-ready: true}.'
  source: https://github.com/cilium/cilium/blob/main/Documentation/installation/taints.rst
- says: 'taint {...}karpenter.sh/disrupted'
  means: 'Karpenter is about to remove these nodes'
  cure: 'Wait for the new node. Keep nodes with monitors or OSDs out of it: annotate them or their pods with karpenter.sh/do-not-disrupt: "true", or use a NodePool without consolidation.'
  run:
  - {changes: 'kubectl annotate node <node> --overwrite karpenter.sh/do-not-disrupt=true', if: 'for each node with monitors or OSDs'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {karpenter.sh/disrupted: }.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/apis/v1/taints.go
- says: 'taint {...}karpenter.sh/unregistered'
  means: 'Karpenter has started these nodes but not registered them yet'
  cure: 'Wait a minute. If it lasts, see the conditions of the NodeClaim and the log of Karpenter.'
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {karpenter.sh/unregistered: }.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/apis/v1/taints.go
- says: 'taint {...}ToBeDeletedByClusterAutoscaler'
  means: 'the cluster autoscaler is about to remove these nodes'
  cure: 'Wait for another node. Keep nodes with monitors or OSDs: annotate them with cluster-autoscaler.kubernetes.io/scale-down-disabled: "true". If the taint was left behind, remove it.'
  run:
  - {changes: 'kubectl annotate node <node> --overwrite cluster-autoscaler.kubernetes.io/scale-down-disabled=true', if: 'for each node with monitors or OSDs'}
  - {changes: 'kubectl taint node <node> ToBeDeletedByClusterAutoscaler-', if: 'if the taint was left behind'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {ToBeDeletedByClusterAutoscaler: 1767225600}.'
  source: https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/utils/taints/taints.go
- says: 'taint {...}ebs.csi.aws.com/agent-not-ready'
  means: 'the EBS driver has not started on these nodes yet'
  cure: 'Bring the pod ebs-csi-node on these nodes to Running; it takes the taint away itself. If the driver is not used, take the taint out of the node group.'
  look: ['Pods kube-system app=ebs-csi-node']
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {ebs.csi.aws.com/agent-not-ready: }.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/docs/install.md
- says: 'Insufficient hugepages-{size}'
  means: 'no free node has as many huge pages of {size} left as this pod requests'
  cure: 'Reserve huge pages on the node (vm.nr_hugepages below /etc/sysctl.d) and restart its kubelet, which counts them only at its start.'
  look: ['Node status.allocatable.hugepages-{size}']
  run:
  - {disrupts: 'echo ''vm.nr_hugepages=<number>'' > /etc/sysctl.d/90-hugepages.conf && sysctl -p /etc/sysctl.d/90-hugepages.conf && systemctl restart kubelet', on: '{node}', if: 'for pages of the default size'}
  seen: '0/3 nodes are available: 3 Insufficient hugepages-2Mi.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go

# Nodes, their kernels and networks
- says: 'Kubelet stopped posting node status'
  means: 'the kubelet of this node no longer reports: the node is off or hangs, its kubelet has ended, or its way to the API server is cut'
  cure: 'Look whether the node runs and answers. If it does, read the log of its kubelet ("journalctl -u kubelet") and restart it; otherwise start the node. Pods there are replaced after five minutes, volumes only when the node is known to be off.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the node answers'}
  - {reads: 'journalctl -u kubelet -n 50 --no-pager', on: '{node}'}
  seen: 'Kubelet stopped posting node status.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/nodelifecycle/node_lifecycle_controller.go
- says: 'kubelet has disk pressure'
  means: 'the disk of the node with images and logs is nearly full'
  cure: 'Free space on the file system of /var/lib/kubelet and the container runtime, or make it larger. Do not delete anything below /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'kubelet has disk pressure'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodestatus/setters.go
- says: 'kubelet has insufficient memory available'
  lasts: true
  means: 'the node is short of memory, so its kubelet stops pods'
  cure: 'See which pods take more than they request, and limit or move them. Give OSDs a memory request as high as their limit, so that they are stopped last.'
  seen: 'kubelet has insufficient memory available'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodestatus/setters.go
- says: 'kubelet has insufficient PID available'
  means: 'the node is near its limit of processes, so its kubelet stops pods'
  cure: 'Look for the program that starts so many processes or threads ("ps -eLf"), and limit it with podPidsLimit of the kubelet. Raise kernel.pid_max if the node is large.'
  run:
  - {reads: 'ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: 'kubelet has insufficient PID available'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/nodestatus/setters.go
- says: 'System OOM encountered, victim process: {process}'
  lasts: true
  means: 'this node ran out of memory altogether, and its kernel killed {process}'
  cure: 'Give every pod on the node a memory limit, and reserve memory for the system (systemReserved of the kubelet). An OSD alone takes 4 GiB and more; count them before other pods get the rest.'
  seen: 'System OOM encountered, victim process: ceph-osd, pid: 60867'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/oom/oom_watcher_linux.go
- says: 'Setting volume ownership for {volume} is taking longer than expected'
  means: 'the kubelet changes the group of every file in the volume before the pod starts, which takes long with many files'
  cure: 'Set fsGroupChangePolicy: OnRootMismatch in the securityContext of the pod at its source. The change that runs now must end once; do not delete the pod meanwhile.'
  look: ['Object spec.securityContext.fsGroupChangePolicy']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroupChangePolicy":"OnRootMismatch"}}}}}''', if: 'when the change has ended, for a workload of your own (its pods restart)'}
  seen: 'Setting volume ownership for 1/volumes/kubernetes.io~csi/pvc-1/mount is taking longer than expected, consider using OnRootMismatch - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/volume_linux.go
- says: 'applyFSGroup failed for vol {volume}{...}input/output error'
  lasts: true
  means: 'the volume is mounted, but its storage does not answer or its file system is damaged'
  cure: 'Bring the storage behind it to health first. Then scale the pod down until the VolumeAttachment is gone, and up again: the file system is checked when it is mounted.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'when the storage is healthy'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its VolumeAttachment is gone'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 0001-0009-rook-ceph-1: lstat /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount/data: input/output error'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_mounter.go
- says: 'applyFSGroup failed for vol {volume}{...}permission denied'
  lasts: true
  means: 'the server of the volume does not let the kubelet change the group of its files, as NFS exports with root_squash do'
  cure: 'Take fsGroup out of the securityContext of the pod, or export the folder with no_root_squash. For a driver of your own set fsGroupPolicy: None in its CSIDriver.'
  look: ['Object spec.securityContext.fsGroup']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroup":null}}}}}''', if: 'for a workload of your own that does without fsGroup'}
  seen: 'MountVolume.SetUp failed for volume "pvc-1" : applyFSGroup failed for vol 192.168.0.10#mnt/ssd_pool#pvc-1##: open /var/lib/kubelet/pods/1/mount/pgdata: permission denied'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/csi_mounter.go
- says: 'Remounting filesystem read-only'
  lasts: true
  means: 'the kernel met errors on a file system of this node and made it read-only'
  cure: 'For a volume (rbd) bring its storage or network to health, then scale its pods down until it is detached, and up again; it is checked at the next mount. For a disk of the node look at SMART and the kernel log, and reboot.'
  run:
  - {disrupts: 'kubectl -n <namespace> scale <workload> --replicas=0', if: 'for a volume, when its storage is healthy'}
  - {changes: 'kubectl -n <namespace> scale <workload> --replicas=<former number>', if: 'when it is detached'}
  - {reads: 'dmesg -T | grep -iE "ext4|i/o error|rbd"', on: '{node}'}
  seen: 'EXT4-fs (rbd0): Remounting filesystem read-only'
  source: https://github.com/longhorn/longhorn/issues/193
- says: 'XFS ({device}): {...}Shutting down filesystem'
  lasts: true
  means: 'the kernel met errors on the file system of {device} and closed it, so every access fails'
  cure: 'Bring the disk or volume behind it to health. Then scale the pods that use it down until it is unmounted, and up again: XFS repairs itself from its log. Run xfs_repair only if the mount then fails, and never with -L first.'
  run:
  - {disrupts: 'kubectl -n <namespace> scale <workload> --replicas=0', if: 'for a volume, when its storage is healthy'}
  - {changes: 'kubectl -n <namespace> scale <workload> --replicas=<former number>', if: 'when it is detached'}
  - {reads: 'dmesg -T | grep -iE "xfs|i/o error|rbd"', on: '{node}'}
  seen: 'XFS (rbd1): Log I/O Error Detected. Shutting down filesystem'
  source: https://github.com/kubernetes/node-problem-detector/blob/master/config/kernel-monitor.json
- says: 'blocked for more than {seconds} seconds'
  weak: true
  means: 'a program on this node hangs in the kernel, mostly waiting for a disk or for a volume whose storage does not answer'
  cure: 'See whether Ceph is healthy and reachable from the node, and whether one of its disks is slow. If all is well and it still hangs, drain and reboot the node.'
  run:
  - {reads: 'dmesg -T | grep -iE "blocked for|i/o error|libceph"', on: '{node}'}
  seen: 'INFO: task kworker/2:1:5938 blocked for more than 120 seconds.'
  source: https://github.com/kubernetes/node-problem-detector/blob/master/config/kernel-monitor.json
- says: 'unregister_netdevice: waiting for {device} to become free'
  weak: true
  means: 'the kernel of this node cannot remove a network interface of a pod that has ended (an error of some kernels), so new pods hang'
  cure: 'Drain and reboot the node, and upgrade its kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unregister_netdevice: waiting for eth0 to become free. Usage count = 1'
  source: https://github.com/kubernetes/node-problem-detector/blob/master/config/kernel-monitor.json
- says: 'nf_conntrack: table full, dropping packet'
  lasts: true
  means: 'this node follows more connections than its table holds (net.netfilter.nf_conntrack_max), so it drops new ones'
  cure: 'Raise net.netfilter.nf_conntrack_max on the node, for good by conntrack.maxPerCore of kube-proxy, which sets it at its start. Look for a program that opens very many connections.'
  run:
  - {changes: 'sysctl -w net.netfilter.nf_conntrack_max=<number>', on: '{node}', if: 'at once, with twice the present limit'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'for good, to raise conntrack.maxPerCore'}
  - {reads: 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max', on: '{node}'}
  seen: 'nf_conntrack: nf_conntrack: table full, dropping packet'
  source: https://github.com/torvalds/linux/blob/master/net/netfilter/nf_conntrack_core.c
- says: 'neighbor table overflow'
  lasts: true
  means: 'this node knows more neighbours than its table holds (net.ipv4.neigh.default.gc_thresh3), so connections fail at random'
  cure: 'Raise net.ipv4.neigh.default.gc_thresh1, 2 and 3 on all nodes, for example to 8192, 32768 and 65536, by a file below /etc/sysctl.d; for IPv6 the same names below net.ipv6.'
  run:
  - {changes: 'printf ''net.ipv4.neigh.default.gc_thresh1=8192\nnet.ipv4.neigh.default.gc_thresh2=32768\nnet.ipv4.neigh.default.gc_thresh3=65536\n'' > /etc/sysctl.d/90-neighbours.conf && sysctl -p /etc/sysctl.d/90-neighbours.conf', on: '{node}'}
  seen: 'neighbour: arp_cache: neighbor table overflow!'
  source: https://github.com/hashicorp/serf/issues/263
- says: 'status is now: CIDRNotAvailable'
  weak: true
  means: 'no range of pod addresses is left for this node, as the pod network of the cluster is used up'
  cure: 'Remove nodes that are gone, or enlarge --cluster-cidr of the kube-controller-manager or lower --node-cidr-mask-size for a new cluster. If the network plugin gives addresses by itself (Calico, Cilium, Kube-OVN), ignore it.'
  seen: 'Node worker1 status is now: CIDRNotAvailable'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/nodeipam/ipam/range_allocator.go
- says: 'Temporary failure in name resolution'
  means: 'the program got no answer from its name server'
  cure: 'Bring the pods of CoreDNS to Ready. If only pods of one node fail, repair its network plugin or kube-proxy. Pods on the host network need dnsPolicy: ClusterFirstWithHostNet for names of services.'
  look: ['Pods kube-system k8s-app=kube-dns']
  seen: 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/

# API server and clouds under load or at their limits
- says: 'client rate limiter Wait returned an error'
  weak: true
  means: 'this controller asks the API server more often than it allows itself, or waits for slow answers'
  cure: 'Look at the load of the API server and etcd first; the controller goes on by itself. If only this one is slow, give it more CPU.'
  look: ['Pods kube-system component=etcd', 'Pods kube-system component=kube-apiserver']
  seen: 'client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/kubernetes/client-go/blob/master/rest/request.go
- says: 'unable to return a response in the time allotted'
  means: 'the API server could not answer within its time limit, as etcd or a webhook is too slow'
  cure: 'Look at the disk and load of etcd, and for webhooks that do not answer. Programs that list very many objects at once also cause it.'
  look: ['Pods kube-system component=etcd', 'Pods kube-system component=kube-apiserver']
  seen: 'the server was unable to return a response in the time allotted, but may still be processing the request'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/errors/errors.go
- says: 'the server has received too many requests and has asked us to try again later'
  means: 'the API server is overloaded and turns requests away'
  cure: 'See who asks so much, and stop or repair it: often a controller in a loop or a tool that lists everything. Give the control plane more CPU and memory if the load is normal. The request is tried again.'
  run:
  - {reads: 'kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels'}
  seen: 'the server has received too many requests and has asked us to try again later (get cephclusters.ceph.rook.io)'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/errors/errors.go
- says: 'failed to allocate IP {ip}: provided IP is already allocated'
  lasts: true
  means: 'a service wants the fixed address {ip}, which another service has'
  cure: 'Find the other service and delete or move it, if this is the service of a monitor: monitors are known by their address. For other services take clusterIP out of the manifest.'
  run:
  - {reads: 'kubectl -n <namespace> get service <other service> -o yaml > service.yaml', if: 'if a monitor needs the address, to save the other service'}
  - {changes: 'kubectl replace --force -f service.yaml', if: 'then, with clusterIP and clusterIPs taken out of the file'}
  seen: 'Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: []string{"10.43.0.10"}: failed to allocate IP 10.43.0.10: provided IP is already allocated'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/service/ipallocator/interfaces.go
- says: 'Error syncing load balancer'
  weak: true
  means: 'the cloud could not make the load balancer of this service; the words after it say why'
  cure: 'Read the end of the message: missing rights, a used-up quota or a wrong annotation are the usual reasons. It is tried again by itself.'
  seen: 'Error syncing load balancer: failed to ensure load balancer: could not find any suitable subnets for creating the ELB'
  source: https://github.com/kubernetes/cloud-provider/blob/master/controllers/service/controller.go
- says: 'Attachment limit exceeded for volume "{volume}" on node "{instance}"'
  lasts: true
  means: 'the instance {instance} already has as many disks and network interfaces attached as AWS allows for its type'
  cure: 'Move pods with volumes to other nodes, or use a larger type of instance. Set --volume-attach-limit of ebs-csi-node if disks are attached that the driver does not know.'
  seen: 'rpc error: code = ResourceExhausted desc = Attachment limit exceeded for volume "vol-1" on node "i-1": limit exceeded: operation error EC2: AttachVolume'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/pkg/driver/controller.go
- says: 'maximum number of data disks allowed to be attached to a VM of this size is {count}'
  lasts: true
  means: 'the virtual machine of the node already has the {count} data disks that Azure allows for its size'
  cure: 'Move pods with volumes to other nodes, or use a larger size of machine. OSDs on PVCs count, too: spread them over more nodes.'
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : OperationNotAllowed: The maximum number of data disks allowed to be attached to a VM of this size is 8.'
  source: https://tech.tanaka733.net/entry/deploying-a-pod-with-a-lot-of-disks

# Helm, Flux and Argo CD
- says: 'another operation (install/upgrade/rollback) is in progress'
  lasts: true
  means: 'an earlier Helm run of this release was broken off, and its state still says that it is going on'
  cure: 'Make sure that nobody runs Helm for this release now. Then go back to the last good revision with "helm rollback", or delete only the newest Secret sh.helm.release.v1 with status pending. Never uninstall the charts of Rook for that.'
  run:
  - {disrupts: 'helm -n <namespace> rollback <release> <last good revision>', if: 'if nobody runs Helm for it now'}
  - {reads: 'helm list -A --pending'}
  seen: 'Helm upgrade failed for release rook-ceph/rook-ceph with chart rook-ceph@v1.18.2: another operation (install/upgrade/rollback) is in progress'
  source: https://github.com/helm/helm/blob/main/pkg/action/action.go
- says: 'has no deployed releases'
  lasts: true
  means: 'the first installation of this Helm release failed, so there is nothing that Helm could upgrade'
  cure: 'Repair what made the installation fail ("helm history"), then run "helm upgrade --install". If it still refuses, delete the Secrets sh.helm.release.v1 of this release; the objects in the cluster stay.'
  run:
  - {disrupts: 'helm -n <namespace> upgrade --install <release> <chart> -f <values>', if: 'after the repair'}
  - {reads: 'helm list -A --failed'}
  seen: 'UPGRADE FAILED: "rook-ceph" has no deployed releases'
  source: https://github.com/helm/helm/blob/main/pkg/storage/driver/driver.go
- says: '{kind} "{name}" in namespace "{where}" exists and cannot be imported into the current release'
  lasts: true
  means: '{kind} {name} was made by hand or by another release, so Helm does not touch it'
  cure: 'Let Helm take it over: label it app.kubernetes.io/managed-by=Helm and annotate it with meta.helm.sh/release-name and meta.helm.sh/release-namespace. Do not delete objects of Ceph to get around this.'
  run:
  - {changes: 'kubectl -n {where} label {kind} {name} --overwrite app.kubernetes.io/managed-by=Helm'}
  - {changes: 'kubectl -n {where} annotate {kind} {name} --overwrite meta.helm.sh/release-name=<release> meta.helm.sh/release-namespace=<its namespace>', if: 'with the release that shall own it'}
  seen: 'INSTALLATION FAILED: Unable to continue with install: ServiceAccount "rook-ceph-osd" in namespace "rook-ceph" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by": must be set to "Helm"'
  source: https://github.com/helm/helm/blob/main/pkg/action/validate.go
- says: 'unable to build kubernetes objects from current release manifest'
  lasts: true
  means: 'the release that Helm installed last holds objects of a kind or version that the cluster no longer knows, mostly since an upgrade of Kubernetes'
  cure: 'Rewrite the stored release with the Helm plugin mapkubeapis, then upgrade again. If the definition (CRD) of another program is missing, as for ServiceMonitor, install it again for the time of the upgrade.'
  run:
  - {changes: 'helm mapkubeapis <release> --namespace <namespace>', if: 'with the plugin mapkubeapis'}
  seen: 'UPGRADE FAILED: unable to build kubernetes objects from current release manifest: resource mapping not found for name: "rook-ceph" namespace: "" from "": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'
  source: https://github.com/helm/helm/blob/main/pkg/action/upgrade.go
- says: 'values don''t meet the specifications of the schema'
  lasts: true
  means: 'a value that was given to the Helm chart has a name or type that this release of the chart does not accept'
  cure: 'Correct what the lines below the message name; compare with values.yaml of the very release of the chart.'
  run:
  - {reads: 'helm show values <chart> --version <version>', if: 'for the values that this release knows'}
  seen: 'INSTALLATION FAILED: values don''t meet the specifications of the schema(s) in the following chart(s):'
  source: https://github.com/helm/helm/blob/main/pkg/chart/common/util/values.go
- says: 'error building typed value from {...}field not declared in schema'
  lasts: true
  means: 'Argo CD is older than this Kubernetes and does not know a field that the cluster has in its objects'
  cure: 'Upgrade Argo CD to a release built for this Kubernetes. Until then take managedFieldsManagers out of ignoreDifferences, or turn off server-side apply for this application. The objects themselves are well.'
  seen: 'Failed to compare desired state to live state: failed to calculate diff: error calculating structured merge diff: error building typed value from live resource: .status.terminatingReplicas: field not declared in schema'
  source: https://github.com/argoproj/argo-cd/blob/master/docs/faq.md
- says: 'Source artifact not found, retrying'
  means: 'Flux has not fetched the source of these manifests: the repository or bucket cannot be read'
  cure: 'Look at the GitRepository, OCIRepository or HelmRepository that sourceRef names: its message tells whether the login, the branch or the network is wrong.'
  seen: 'Source artifact not found, retrying in 30s'
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
- says: 'Failed to upgrade after {count} attempt(s)'
  lasts: true
  means: 'Flux tried to upgrade this Helm release {count} times and has given up'
  cure: 'Read the condition Released of the HelmRelease, which keeps the last error, and repair it. Then let Flux begin again with "flux reconcile helmrelease NAME --reset --force".'
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset --force', if: 'after the repair'}
  seen: 'Failed to upgrade after 4 attempt(s)'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/reconcile/atomic_release.go
- says: '{kind} "{name}" in namespace "" exists and cannot be imported into the current release'
  lasts: true
  means: '{kind} {name} was made by hand or by another release, so Helm does not touch it'
  cure: 'Let Helm take it over: label it app.kubernetes.io/managed-by=Helm and annotate it with meta.helm.sh/release-name and meta.helm.sh/release-namespace. Do not delete objects of Ceph to get around this.'
  run:
  - {changes: 'kubectl label {kind} {name} --overwrite app.kubernetes.io/managed-by=Helm'}
  - {changes: 'kubectl annotate {kind} {name} --overwrite meta.helm.sh/release-name=<release> meta.helm.sh/release-namespace=<its namespace>', if: 'with the release that shall own it'}
  seen: 'INSTALLATION FAILED: Unable to continue with install: ClusterRole "rook-ceph-system" in namespace "" exists and cannot be imported into the current release: invalid ownership metadata'
  source: https://github.com/helm/helm/blob/main/pkg/action/validate.go
- says: 'Failed to install after {count} attempt(s)'
  lasts: true
  means: 'Flux tried to install this Helm release {count} times and has given up'
  cure: 'Read the condition Released of the HelmRelease, which keeps the last error, and repair it. Then let Flux begin again with "flux reconcile helmrelease NAME --reset --force".'
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset --force', if: 'after the repair'}
  seen: 'Failed to install after 4 attempt(s)'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/reconcile/atomic_release.go
- says: 'failed to create typed patch object {...}field not declared in schema'
  lasts: true
  means: 'the object has a field that the installed definition (CRD) does not know'
  cure: 'Apply crds.yaml of the release that knows the field, or correct its name or indentation.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a field of Rook that is spelt right, without Helm'}
  seen: 'failed to create typed patch object (rook-ceph/rook-ceph; ceph.rook.io/v1, Kind=CephCluster): .spec.storage.storeType: field not declared in schema'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/internal/structuredmerge.go

# Disks and packets of a node
- says: 'critical medium error, dev {device}'
  lasts: true
  means: 'the disk {device} of this node has sectors that it can no longer read'
  cure: 'Replace the disk. If an OSD lies on it, mark the OSD out and wait until all PGs are active+clean first; if the system or a monitor lies on it, save that at once.'
  run:
  - {disrupts: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd out <id>', if: 'if an OSD lies on it'}
  - {reads: 'smartctl -a /dev/{device}', on: '{node}'}
  seen: 'blk_update_request: critical medium error, dev sdb, sector 123456 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'
  source: https://github.com/canonical/hotsos/blob/main/hotsos/defs/scenarios/kernel/disk_failure.yaml
- says: 'I/O error, dev {device}, sector'
  weak: true
  means: 'the kernel of this node could not read or write the disk {device}'
  cure: 'For a volume (rbd) look at the health of Ceph and the blocklist. For a disk of the node look at its SMART data, cable and controller, and replace it if the errors grow.'
  run:
  - {reads: 'dmesg -T | grep {device}', on: '{node}'}
  seen: 'blk_update_request: I/O error, dev rbd2, sector 33928 op 0x0:(READ) flags 0x3000 phys_seg 1 prio class 0'
  source: https://github.com/ceph/ceph-csi/issues/5439
- says: 'dropped over-mtu packet: {size} > {mtu}'
  lasts: true
  means: 'packets of {size} bytes come to an interface of this node that takes only {mtu}, so large transfers hang while pings work'
  cure: 'Set the same MTU on all nodes, switches and bridges of this network, and that of the pod network 50 to 100 bytes lower. "ping -M do -s 8972" between two nodes proves an MTU of 9000.'
  run:
  - {reads: 'ip link | grep mtu', on: '{node}'}
  seen: 'openvswitch: eth0: dropped over-mtu packet: 9000 > 1500'
  source: https://github.com/canonical/hotsos/blob/main/hotsos/defs/scenarios/kernel/network/misc.yaml

# What may not be changed once it is made, and what the API server refuses in an upgrade
- says: 'cannot change roleRef'
  lasts: true
  means: 'an upgrade wants to bind accounts to another role, but a role binding keeps its role for life'
  cure: 'Delete the RoleBinding or ClusterRoleBinding that the message names, and let the chart, manifest or operator make it anew at once. The rights are missing only for that moment.'
  run:
  - {changes: 'kubectl -n <namespace> delete rolebinding <name>', if: 'for a RoleBinding, just before it is made anew'}
  - {changes: 'kubectl delete clusterrolebinding <name>', if: 'for a ClusterRoleBinding, just before it is made anew'}
  seen: 'The ClusterRoleBinding "rook-ceph-global" is invalid: roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"ClusterRole", Name:"rook-ceph-global"}: cannot change roleRef'
  source: https://github.com/kubernetes/kubernetes/issues/66353
- says: 'status.storedVersions[{...}Invalid value: "{version}"{...}spec.versions'
  lasts: true
  means: 'the new definition (CRD) no longer has version {version}, but objects may still be stored in it'
  cure: 'Keep the old CRD until all objects are rewritten: "kubectl get KIND -A -o yaml | kubectl replace -f -" does it and changes nothing else. Then take {version} out of status.storedVersions with the command below, and apply the new CRD. Never delete the CRD: all its objects would go with it.'
  run:
  - {changes: 'kubectl get <kind> -A -o yaml | kubectl replace -f -', if: 'first, to rewrite all objects'}
  - {changes: 'kubectl patch crd <name> --subresource=status --type merge -p ''{"status":{"storedVersions":["<version>"]}}''', if: 'then, with the version that the CRD stores now'}
  seen: 'CustomResourceDefinition.apiextensions.k8s.io "volumesnapshots.snapshot.storage.k8s.io" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": must appear in spec.versions'
  source: https://github.com/kubernetes/kubernetes/issues/87691
- says: 'spec.preserveUnknownFields: Invalid value: true: must be false'
  lasts: true
  means: 'the definition (CRD) in the cluster is from the time of v1beta1 and has a setting that the new one does not allow'
  cure: 'Set the field to false with the command below, then apply the new CRD again. Objects stay as they are.'
  run:
  - {changes: 'kubectl patch crd <name> --type merge -p ''{"spec":{"preserveUnknownFields":false}}''', if: 'with the CRD of the message'}
  seen: 'The CustomResourceDefinition "objectbuckets.objectbucket.io" is invalid: spec.preserveUnknownFields: Invalid value: true: must be false in order to use defaults in the schema'
  source: https://github.com/kubernetes/apiextensions-apiserver/blob/master/pkg/apis/apiextensions/validation/validation.go
- says: 'error validating existing CRs against new CRD''s schema for "{crd}"'
  lasts: true
  means: 'objects of {crd} in the cluster do not fit its new definition, so OLM does not upgrade the operator'
  cure: 'The rest of the message names the object and the field: correct that field. Then delete the failed InstallPlan, so that OLM makes a new one; never delete the CRD.'
  run:
  - {changes: 'kubectl -n <namespace> edit {crd} <name>', if: 'to correct the field'}
  - {changes: 'kubectl -n <namespace of the operator> delete installplan <failed plan>', if: 'then'}
  seen: 'error validating existing CRs against new CRD''s schema for "storageclusters.ocs.openshift.io": error validating custom resource against new schema for StorageCluster openshift-storage/ocs: updated validation is too restrictive'
  source: https://github.com/operator-framework/operator-lifecycle-manager/blob/master/pkg/controller/operators/catalog/step.go
- says: 'updates to statefulset spec for fields other than'
  lasts: true
  means: 'an upgrade wants to change a field of a StatefulSet that is fixed, mostly the size or labels of its volumes'
  cure: 'Delete only the StatefulSet and keep its pods with --cascade=orphan, then run the upgrade again: it adopts the pods and their claims. Enlarge volumes in the claims themselves.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete statefulset <name> --cascade=orphan', if: 'with the StatefulSet of the message, whose pods and claims stay'}
  seen: 'StatefulSet.apps "prometheus" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'
  source: https://github.com/helm/helm/issues/7998
- says: 'no new finalizers can be added if the object is being deleted'
  lasts: true
  means: 'the object is marked for deletion, and its operator still treats it as a living one'
  cure: 'Find out who deleted it (deletionTimestamp) and what its finalizers wait for. A deletion cannot be taken back: save the object with "kubectl get -o yaml" first, and do not remove finalizers of storage objects before their data is safe.'
  look: ['Object metadata.deletionTimestamp', 'Object metadata.finalizers']
  run:
  - {reads: 'kubectl -n {object_ns} get {object_kind} {object} -o yaml > {object}.yaml'}
  seen: 'CephBlockPool.ceph.rook.io "replicapool" is invalid: metadata.finalizers: Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers []string{"cephblockpool.ceph.rook.io"}'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/validation/objectmeta.go
- says: 'changes of immutable fields of a rule spec in a generate rule is disallowed'
  lasts: true
  means: 'a rule of a Kyverno policy that generates objects may not change what it watches or makes'
  cure: 'Delete the policy and create it again with the new rule, or add a rule with another name. With synchronize: true set it to false first, or what the policy made is deleted with it.'
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to set synchronize to false, or to add the rule under another name'}
  seen: 'admission webhook "validate-policy.kyverno.svc" denied the request: changes of immutable fields of a rule spec in a generate rule is disallowed'
  source: https://github.com/kyverno/kyverno/blob/main/pkg/validation/policy/generate.go
- says: 'cannot be handled as a {kind}: {reason}'
  weak: true
  lasts: true
  means: 'a field of this {kind} has a value of the wrong type, so the API server cannot read it'
  cure: 'In a Secret the values below data must be base64 without a line break; write plain text below stringData. Elsewhere put numbers and true or false in quotation marks where text is expected.'
  seen: 'Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 4'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/rest.go
- says: 'provided port is already allocated'
  lasts: true
  means: 'a service wants a node port that another service has'
  cure: 'Choose another nodePort for the service, or remove the field so that Kubernetes chooses one.'
  seen: 'Service "rook-ceph-mgr-dashboard-external" is invalid: spec.ports[0].nodePort: Invalid value: 30700: provided port is already allocated'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/service/portallocator/allocator.go

# Tokens of pods
- says: 'error retrieving resource lock {...}Unauthorized'
  lasts: true
  means: 'the API server refuses the service account token of this pod, as happens when the keys of the cluster were renewed, so the pod never becomes the leader'
  cure: 'Delete the pod: the new one gets a new token. If that fails as well, the API servers and kube-controller-manager have different keys: compare sa.pub and sa.key on all control-plane nodes. Tokens in Secrets of an older cluster must be made anew, too.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/sa.key', on: 'each control-plane node', if: 'if the new pod fails, too'}
  seen: 'E0928 14:49:38.654281 1 leaderelection.go:330] error retrieving resource lock rook-ceph/rook-ceph-rbd-csi-ceph-com: Unauthorized'
  source: https://github.com/kubernetes/kubernetes/issues/91070
- says: 'failed to list {type}: Unauthorized'
  lasts: true
  means: 'the API server refuses the service account token of this pod, as happens when the keys of the cluster were renewed'
  cure: 'Delete the pod: the new one gets a new token. If that fails as well, the API servers and kube-controller-manager have different keys: compare sa.pub and sa.key on all control-plane nodes.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub /etc/kubernetes/pki/sa.key', on: 'each control-plane node', if: 'if the new pod fails, too'}
  seen: 'reflector.go:147] k8s.io/client-go/informers/factory.go:150: Failed to watch *v1.VolumeAttachment: failed to list *v1.VolumeAttachment: Unauthorized'
  source: https://github.com/kubernetes/kubernetes/issues/72026
- says: 'failed to fetch token: serviceaccounts "{account}" not found'
  lasts: true
  means: 'the ServiceAccount {account} was deleted, so pods that run under it cannot start again'
  cure: 'Create it again with the chart or manifest that made it (for Rook common.yaml or the chart), not by hand, as its role bindings belong to it. Waiting pods follow by themselves.'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'for an account of Rook, without Helm, in the namespace rook-ceph'}
  seen: 'MountVolume.SetUp failed for volume "kube-api-access-lppj9" : failed to fetch token: serviceaccounts "rook-ceph-osd" not found'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/token/token_manager.go
- says: 'node requested token bound to a pod scheduled on a different node'
  means: 'the kubelet asks for a token for a pod that the API server knows on another node, mostly since the node was renamed or two nodes have the same name'
  cure: 'Give each node its own hostname and let it join again under that name. If only one pod is hit, delete it.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if only this pod is hit'}
  seen: 'failed to fetch token: serviceaccounts "default" is forbidden: node requested token bound to a pod scheduled on a different node'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/noderestriction/admission.go
- says: 'services have not yet been read at least once, cannot construct envvars'
  means: 'the kubelet of this node has not read the list of services since its start, so it does not reach the API server properly'
  cure: 'Wait two minutes after a reboot. If it stays, restart the kubelet of the node (or k3s, rke2, k0s) once the API server answers. An API server that is older than the kubelet causes it as well: upgrade the control plane first.'
  look: ['Node status.nodeInfo.kubeletVersion']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it stays although the API server answers'}
  seen: 'Error: services have not yet been read at least once, cannot construct envvars'
  source: https://github.com/k0sproject/k0s/issues/6071

# The node and its container runtime
- says: 'node(s) didn''t match PersistentVolume''s node affinity'
  lasts: true
  means: 'the volume of this pod lies on a node or in a zone where the pod cannot run'
  cure: 'Bring back the node that the volume belongs to (its nodeAffinity names it), or correct what keeps the pod away from there: taints, nodeSelector, free CPU and memory. For network storage allow its zone in spec.placement or the topology of the StorageClass.'
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.placement keeps a daemon of Ceph away from its volume'}
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn''t match PersistentVolume''s node affinity.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'cannot allocate unhealthy devices {resource}, which is unexpected'
  means: 'the node was restarted, and the kubelet started this pod before the device plugin for {resource} was there'
  cure: 'Bring the device plugin of the node to Ready. A Deployment or DaemonSet makes a new pod by itself; delete the failed ones, and a pod without a controller must be created again.'
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the device plugin of the node is Ready'}
  seen: 'Pod was rejected: Allocate failed due to no healthy devices present; cannot allocate unhealthy devices openshift.io/storagenics, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/issues/125579
- says: 'not enough cpus available to satisfy request'
  lasts: true
  means: 'the kubelet gives whole CPUs to guaranteed pods (cpuManagerPolicy static), and this node has too few free ones left'
  cure: 'Move a pod with whole CPUs to another node. Or give the containers of this one a fraction of a CPU, or limits above their requests, so that they share CPUs.'
  seen: 'Pod was rejected: Allocate failed due to not enough cpus available to satisfy request: requested=4, available=2, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/cpumanager/cpu_assignment.go
- says: 'container runtime is down'
  means: 'the container runtime (containerd or CRI-O) of this node does not answer its kubelet'
  cure: 'Look on the node at "systemctl status containerd" (or crio) and at the end of its journal: a full disk, or a hanging volume of a pod, is the most frequent reason. Restarting the runtime does not stop containers that run.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'with containerd'}
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'with CRI-O'}
  - {reads: 'journalctl -u containerd -u crio -n 50 --no-pager; df -h /var/lib', on: '{node}'}
  seen: 'KubeletNotReady container runtime is down'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/runtime.go
- says: 'Failed to activate service ''org.freedesktop.systemd1'': timed out'
  lasts: true
  means: 'systemd of this node hangs, and without it no container can start or stop there'
  cure: 'Drain the node as far as it goes and reboot it. Then update systemd: older releases get stuck over thousands of dead scopes of pods ("systemctl list-units --all | wc -l" shows them).'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'OCI runtime create failed: unable to apply cgroup configuration: Failed to activate service ''org.freedesktop.systemd1'': timed out (service_start_timeout=25000ms)'
  source: https://github.com/systemd/systemd/issues/34237
- says: 'Failed to start transient scope unit: Connection timed out'
  lasts: true
  means: 'systemd of this node hangs, so the kubelet can mount no volume there'
  cure: 'Drain the node as far as it goes and reboot it. Then update systemd, and look for a CronJob that starts very many pods there.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'Mounting command: systemd-run Output: Failed to start transient scope unit: Connection timed out'
  source: https://github.com/scholzj/terraform-aws-kubernetes/issues/13
- says: 'final child''s PID from pipe: EOF'
  weak: true
  means: 'the kernel of this node ended the container before it began: it had no memory for it, or it allows no further namespaces'
  cure: 'Raise the memory limit of the pod if it is below 20 MB. Look on the node for "page allocation failure" in the kernel log and at "sysctl user.max_user_namespaces" (0 on some hardened systems). A reboot helps for a while; upgrade the kernel.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {reads: 'dmesg -T | grep "page allocation failure"; sysctl user.max_user_namespaces', on: '{node}'}
  seen: 'runc create failed: unable to start container process: can''t get final child''s PID from pipe: EOF: unknown'
  source: https://github.com/opencontainers/runc/issues/4905
- says: 'pid from pipe caused'
  weak: true
  means: 'the kernel of this node ended the container before it began: it had no memory for it, or it allows no further namespaces'
  cure: 'Raise the memory limit of the pod if it is below 20 MB. Look on the node for "page allocation failure" in the kernel log and at "sysctl user.max_user_namespaces" (0 on some hardened systems). A reboot helps for a while; upgrade the kernel.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {reads: 'dmesg -T | grep "page allocation failure"; sysctl user.max_user_namespaces', on: '{node}'}
  seen: 'OCI runtime create failed: container_linux.go:349: starting container process caused "process_linux.go:319: getting the final child''s pid from pipe caused \"EOF\"": unknown'
  source: https://github.com/awslabs/amazon-eks-ami/issues/592
- says: 'failed to create new OS thread (have {count} already; errno=11)'
  weak: true
  means: 'this pod or its node has reached its limit of processes, so the program can start no further thread'
  cure: 'Raise podPidsLimit of the kubelet (or pids_limit of CRI-O, 1024 in older releases). On the node compare "sysctl kernel.pid_max kernel.threads-max" with the number of threads.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising podPidsLimit in the configuration of the kubelet'}
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; ps -eL --no-headers | wc -l', on: '{node}'}
  seen: 'runtime: failed to create new OS thread (have 5 already; errno=11)'
  source: https://github.com/golang/go/blob/master/src/runtime/os_linux.go
- says: 'pthread_create failed: Operation not permitted'
  lasts: true
  means: 'the container runtime of this node is older than the image: its seccomp filter forbids the call clone3, with which newer programs start threads'
  cure: 'Upgrade containerd, runc and libseccomp of the node (Docker to 20.10.10 or later). Until then set seccompProfile of the pod to Unconfined.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'runtime/cgo: pthread_create failed: Operation not permitted'
  source: https://github.com/containers/skopeo/issues/1501
- says: 'no running task found: task {id} not found'
  restart_cures: true
  means: 'the small "pause" process of this pod has ended, mostly since it was killed for want of memory or the container runtime was restarted, so its containers cannot start'
  cure: 'Delete the pod if the kubelet does not make a new sandbox within some minutes. If many pods of the node say so, look for a lack of memory there.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if no new sandbox comes within some minutes'}
  seen: 'failed to create containerd task: failed to get sandbox container task: no running task found: task 0f2c7f not found: not found'
  source: https://github.com/containerd/containerd/blob/main/client/container.go
- says: 'namespace path: lstat /proc/{pid}/ns/'
  restart_cures: true
  means: 'the small "pause" process of this pod has ended, so its containers cannot join it'
  cure: 'Delete the pod if the kubelet does not make a new sandbox within some minutes. If many pods of the node say so, look for a lack of memory there.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if no new sandbox comes within some minutes'}
  seen: 'runc create failed: unable to start container process: namespace path: lstat /proc/0/ns/ipc: no such file or directory: unknown'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/container_linux.go
- says: 'error reserving pod name {name}'
  means: 'CRI-O is still busy with an earlier try to make this pod, mostly because the network plugin or the disk of the node is slow'
  cure: 'Wait: the kubelet tries again every few minutes. If it stays, look at the pod of the network plugin on this node and at the load of its disk, then restart crio; running containers go on.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if it stays although network plugin and disk are well'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = error reserving pod name k8s_rook-ceph-osd-3_rook-ceph_0 for id 7c03: name is reserved'
  source: https://github.com/cri-o/cri-o/blob/main/internal/lib/container_server.go
- says: 'failed to reserve sandbox name "{name}"'
  means: 'containerd is still busy with an earlier try to make this pod, mostly because the network plugin or the disk of the node is slow'
  cure: 'Wait: the kubelet tries again every few minutes. If it stays, look at the pod of the network plugin on this node and at the load of its disk, then restart containerd; running containers go on.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if it stays although network plugin and disk are well'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to reserve sandbox name "rook-ceph-osd-3_rook-ceph_0": name "rook-ceph-osd-3_rook-ceph_0" is reserved for "7c03"'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/restart.go
- says: 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded'
  weak: true
  means: 'the container runtime could not set up the pod within its time limit, mostly because the network plugin of the node hangs'
  cure: 'Get the pods of the network plugin (and of Multus) on this node to run: delete one that hangs, and raise the memory limit of one that was OOMKilled. If they are well, take load off the disk of the node. The kubelet tries again by itself.'
  look: ['Pods kube-system app=multus']
  seen: 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  source: https://github.com/k3s-io/k3s/issues/497
- says: 'proxyconnect tcp:'
  lasts: true
  means: 'the program is told to use a proxy (HTTPS_PROXY), and that proxy does not answer'
  cure: 'Correct or start the proxy; for images it is set for the container runtime of the node, for pods in their environment. Add the service and pod ranges, .svc and .cluster.local to NO_PROXY, so that calls inside the cluster do not go there.'
  seen: 'failed to do request: Head "https://quay.io/v2/ceph/ceph/manifests/v19.2.3": proxyconnect tcp: dial tcp 10.0.0.1:3128: connect: connection refused'
  source: https://github.com/golang/go/blob/master/src/net/http/transport.go

# Helm, Argo CD, Flux and cert-manager
- says: 'chart requires kubeVersion: {wanted} which is incompatible with Kubernetes {version}'
  lasts: true
  means: 'this release of the chart does not support Kubernetes {version}'
  cure: 'Upgrade Kubernetes, or take an older release of the chart whose notes name yours. Where the version has a suffix (-gke, +rke2) that the chart does not expect, a newer patch of the chart mostly helps.'
  seen: 'Error: UPGRADE FAILED: chart requires kubeVersion: >=1.30.0 which is incompatible with Kubernetes v1.28.9'
  source: https://github.com/helm/helm/blob/main/pkg/action/action.go
- says: 'a name that is still in use'
  lasts: true
  means: 'a Helm release of this name already exists in the namespace, perhaps a failed one or one that was uninstalled with its history kept'
  cure: 'See "helm list -a": upgrade that release instead of installing it. If it is a failed first try that made nothing of value, uninstall it and install again; never uninstall the chart rook-ceph-cluster while it holds data.'
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> -f <values>', if: 'for the release that exists'}
  seen: 'Error: INSTALLATION FAILED: cannot re-use a name that is still in use'
  source: https://github.com/helm/helm/blob/main/pkg/action/install.go
- says: 'YAML parse error on {file}'
  lasts: true
  means: 'a value that was given to the chart breaks the file {file}: the wrong indentation, or text where a list or map belongs'
  cure: 'Run "helm template" with the same values and --debug, and look at the line that the message names. Compare your values with values.yaml of that release of the chart.'
  run:
  - {reads: 'helm template <release> <chart> -f <values> --debug', if: 'with the same values'}
  seen: 'Error: YAML parse error on rook-ceph-cluster/templates/cephcluster.yaml: error converting YAML to JSON: yaml: line 42: did not find expected key'
  source: https://github.com/helm/helm/blob/main/pkg/release/v1/util/manifest_sorter.go
- says: '-upgrade hooks failed:'
  weak: true
  means: 'a job that the chart runs before or after an upgrade failed, so Helm stopped there'
  cure: 'Read the log of that job''s pod; if it is gone, run the upgrade again and watch the pods of the namespace. Then cure what the log says and upgrade again.'
  seen: 'Error: UPGRADE FAILED: pre-upgrade hooks failed: job failed: BackoffLimitExceeded'
  source: https://github.com/helm/helm/blob/main/pkg/action/upgrade.go
- says: 'Job has reached the specified backoff limit'
  weak: true
  means: 'the pods of this job failed as often as it allows, so it does not try again'
  cure: 'Mend the fault that ended its last pod: correct the setting that it names, bring up the service that it cannot reach, or raise its memory limit after OOMKilled. Then delete the job; its operator or chart makes it anew.'
  look: ['Pods {object_ns} job-name={object}']
  run:
  - {changes: 'kubectl -n {object_ns} delete job <job>', if: 'when the cause is cured, if an operator or chart makes the job anew'}
  seen: 'BackoffLimitExceeded Job has reached the specified backoff limit'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/job/job_controller.go
- says: 'namespaces "{namespace}" not found'
  lasts: true
  means: 'the namespace {namespace} does not exist, so nothing can be made in it'
  cure: 'Create it, or let the tool do so: --create-namespace for Helm, CreateNamespace=true in syncOptions of Argo CD, createNamespace: true below spec.install of a HelmRelease. If it existed before, find out who deleted it: all claims in it are gone too.'
  run:
  - {changes: 'kubectl create namespace {namespace}', if: 'if the name is right'}
  seen: 'Error from server (NotFound): error when creating "cluster.yaml": namespaces "rook-ceph" not found'
  source: https://github.com/argoproj/argo-cd/blob/master/gitops-engine/pkg/utils/kube/resource_ops.go
- says: 'The Kubernetes API could not find {group}/{kind} for requested resource'
  lasts: true
  means: 'the definition (CRD) of {kind} is not in the cluster yet, so Argo CD applies nothing of this application'
  cure: 'Install the operator that brings the CRD first: put it into an earlier sync wave, or an application of its own. SkipDryRunOnMissingResource=true in the sync options of that object helps if both come together.'
  seen: 'The Kubernetes API could not find ceph.rook.io/CephCluster for requested resource rook-ceph/rook-ceph. Make sure the "CephCluster" CRD is installed on the destination cluster.'
  source: https://github.com/argoproj/argo-cd/blob/master/util/argo/argo.go
- says: 'is not permitted in project {project}'
  lasts: true
  means: 'the Argo CD project {project} does not allow this kind of object, namespace or repository'
  cure: 'Add what the message names to AppProject {project}: clusterResourceWhitelist for objects without a namespace (StorageClass, CRD, ClusterRole), destinations for namespaces, sourceRepos for repositories.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD'}
  seen: 'resource storage.k8s.io:StorageClass is not permitted in project storage'
  source: https://github.com/argoproj/argo-cd/blob/master/controller/sync.go
- says: 'is part of applications {first} and {second}'
  lasts: true
  means: 'two applications of Argo CD, {first} and {second}, hold the same object and overwrite each other'
  cure: 'Remove the object from one of the two. Switch off prune for both before that, so that the object is not deleted in between.'
  run:
  - {changes: 'argocd app set <application> --auto-prune=false', if: 'before the object is removed from one, for each of the two'}
  seen: 'SharedResourceWarning: StorageClass/rook-ceph-block is part of applications argocd/rook and argocd/cluster-base'
  source: https://github.com/argoproj/argo-cd/blob/master/controller/state.go
- says: 'Application referencing project {project} which does not exist'
  lasts: true
  means: 'the application belongs to the Argo CD project {project}, which does not exist'
  cure: 'Create AppProject {project} in the namespace of Argo CD, or set spec.project of the Application to default.'
  run:
  - {changes: 'kubectl -n <namespace> patch applications.argoproj.io <application> --type merge -p ''{"spec":{"project":"default"}}''', if: 'to move it to the default project'}
  seen: 'InvalidSpecError: Application referencing project storage which does not exist'
  source: https://github.com/argoproj/argo-cd/blob/master/util/argo/argo.go
- says: 'dependency ''{dependency}'' is not ready'
  weak: true
  means: 'Flux waits for {dependency}, on which this object depends'
  cure: 'Look at the status of {dependency}: its own reason stands there. This object goes on by itself.'
  seen: 'dependency ''flux-system/rook-ceph-operator'' is not ready'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/controller/helmrelease_controller.go
- says: 'is SOPS encrypted, configuring decryption is required'
  lasts: true
  means: 'a Secret in the repository is encrypted, and the Flux Kustomization is not told how to read it'
  cure: 'Add spec.decryption with provider: sops and a secretRef to the Secret with the private key to that Kustomization; every Kustomization needs its own.'
  run:
  - {changes: 'kubectl -n <namespace> patch kustomizations.kustomize.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"decryption":{"provider":"sops","secretRef":{"name":"<secret>"}}}}''', if: 'unless Git holds this Kustomization, too'}
  seen: 'Secret/rook-ceph/s3-keys is SOPS encrypted, configuring decryption is required for this secret to be reconciled'
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
- says: 'kustomization path not found'
  lasts: true
  means: 'the folder that spec.path of the Flux Kustomization names is not in the repository'
  cure: 'Correct spec.path (it begins at the root of the repository), or the branch of the GitRepository. Nothing is deleted meanwhile.'
  run:
  - {changes: 'kubectl -n <namespace> edit kustomizations.kustomize.toolkit.fluxcd.io <name>', if: 'to correct spec.path, unless Git holds this Kustomization, too'}
  seen: 'kustomization path not found: stat /tmp/kustomization-1834/clusters/prod/storage: no such file or directory'
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
- says: 'no ''{chart}'' chart with version matching ''{version}'' found'
  lasts: true
  means: 'the Helm repository has no release {version} of the chart {chart}'
  cure: 'Correct the version in the HelmRelease: Rook writes v1.18.0 with a v, and old or preview releases may stand in another repository.'
  run:
  - {changes: 'kubectl -n <namespace> edit helmreleases.helm.toolkit.fluxcd.io <name>', if: 'to correct spec.chart.spec.version, unless Git holds this HelmRelease'}
  seen: 'chart pull error: failed to get chart version for remote reference: no ''rook-ceph'' chart with version matching ''1.18.99'' found'
  source: https://github.com/fluxcd/source-controller/blob/main/internal/helm/repository/chart_repository.go
- says: 'Referenced secret {where}/{secret} not found'
  lasts: true
  means: 'the Secret {secret} with the certificate authority does not exist, so cert-manager signs nothing'
  cure: 'Create that Secret with tls.crt and tls.key, or correct ca.secretName of the issuer. For a ClusterIssuer it must lie in the namespace of cert-manager.'
  run:
  - {changes: 'kubectl -n {where} create secret tls {secret} --cert=<certificate file> --key=<key file>', if: 'with certificate and key of the authority'}
  seen: 'Referenced secret cert-manager/root-ca not found: secret "root-ca" not found'
  source: https://github.com/cert-manager/cert-manager/blob/master/pkg/controller/certificaterequests/ca/ca.go
- says: 'The CertificateRequest was denied by an approval controller'
  lasts: true
  means: 'a policy of the cluster does not allow this certificate, so it is never issued'
  cure: 'Look at the CertificateRequestPolicy objects (approver-policy) or ask who runs the approval: the names, the duration or the issuer of the Certificate do not fit. Correct them in the Certificate.'
  run:
  - {changes: 'kubectl -n <namespace> edit certificates.cert-manager.io <name>', if: 'to correct names, duration or issuer'}
  seen: 'The CertificateRequest was denied by an approval controller'
  source: https://github.com/cert-manager/cert-manager/blob/master/pkg/controller/certificaterequests/util/reporter.go
- says: 'challenge propagation: wrong status code ''{code}'', expected ''200'''
  lasts: true
  means: 'the certificate authority shall read a file through the ingress of the cluster, but that answers with {code}, so the certificate is not issued'
  cure: 'Open the address of the Challenge from outside: its name must point to the ingress of this cluster, and port 80 must be open. A redirect to a login or another ingress class (ingressClassName of the solver) is the usual reason. For names that are not public use DNS-01.'
  seen: 'Waiting for HTTP-01 challenge propagation: wrong status code ''404'', expected ''200'''
  source: https://github.com/cert-manager/cert-manager/blob/master/pkg/issuer/acme/http/http.go
- says: 'failed to verify image {image}'
  lasts: true
  means: 'a policy of Kyverno wants a signature on image {image}, and it has none that fits or cannot be checked'
  cure: 'Leave images of Rook and Ceph out of that policy (exclude their namespace or registry), or copy them with their own signature into your registry. If all images fail, Kyverno does not reach the registry: give it the pull secret and the proxy.'
  run:
  - {changes: 'kubectl edit clusterpolicy <policy>', if: 'to leave the images of Rook and Ceph out'}
  seen: 'verify-image: failed to verify image quay.io/ceph/ceph:v19.2.3: .attestors[0].entries[0].keys: no signatures found'
  source: https://github.com/kyverno/kyverno/blob/main/pkg/engine/internal/imageverifier.go

# Newer runtimes on older or nested systems, and stores that a power loss has damaged
- says: 'ip_unprivileged_port_start file: reopen fd {fd}: permission denied'
  lasts: true
  means: 'this node runs inside an LXC container (Proxmox, LXD, Incus), whose AppArmor profile forbids what runc does since its security patch of November 2025'
  cure: 'Update LXC or Incus and its profiles on the host, then restart the node. Until then set lxc.apparmor.profile: unconfined for it, or stay on containerd.io with runc 1.2.5. A virtual machine does not have this trouble, and suits Ceph better.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied: unknown'
  source: https://github.com/opencontainers/runc/issues/4972
- says: 'support idmap mounts on this kernel'
  lasts: true
  means: 'the pod runs with users of its own (hostUsers: false), and the file system of one of its volumes cannot map them on this kernel, as NFS never can'
  cure: 'Remove hostUsers: false from the pod template, or use RBD volumes for this pod. CephFS can do it with kernel 6.7 or later.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  seen: 'failed to set MOUNT_ATTR_IDMAP on /var/lib/kubelet/pods/1f/volumes/kubernetes.io~csi/pvc-1/mount: invalid argument (maybe the filesystem used doesn''t support idmap mounts on this kernel?)'
  source: https://github.com/nebius/soperator/issues/1510
- says: 'idmap mounts specified but OCI runtime does not support them'
  lasts: true
  means: 'the pod runs with users of its own (hostUsers: false), for which the runc or crun of this node is too old'
  cure: 'Upgrade runc to 1.2 or crun to 1.9 or later on the node, or remove hostUsers: false from the pod template.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  - {reads: 'runc --version; crun --version', on: '{node}'}
  seen: 'idmap mounts specified but OCI runtime does not support them. Perhaps the OCI runtime is too old'
  source: https://github.com/cri-o/cri-o/blob/main/server/container_create_linux.go
- says: 'error creating pod sandbox with name "{name}": layer not known'
  lasts: true
  means: 'the image store of CRI-O on this node was damaged, as by a power loss'
  cure: 'Drain the node, stop kubelet and crio, and delete the folder /var/lib/containers/storage/overlay-images only; then reboot. CRI-O pulls the images again. Leave /var/lib/rook and the disks of OSDs alone.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet crio && mv /var/lib/containers/storage/overlay-images /var/lib/containers/storage/overlay-images.damaged && systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = error creating pod sandbox with name "k8s_rook-ceph-osd-3_rook-ceph_0": layer not known'
  source: https://github.com/cri-o/cri-o/issues/4285
- says: 'creating read-write layer with ID'
  lasts: true
  means: 'the store of CRI-O on this node lacks a part of an image, as after a power loss or a change of its storage driver'
  cure: 'Drain the node, stop kubelet and crio and reboot. If it stays, run "crio wipe -f" before crio and kubelet start: it deletes images and dead containers only, and they are pulled again. Leave /var/lib/rook and the disks of OSDs alone.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl stop kubelet crio && systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'error creating read-write layer with ID "7c03": Stat /var/lib/containers/storage/overlay/1f2e: no such file or directory'
  source: https://github.com/cri-o/cri-o/issues/3768
- says: 'Too long: {...} 1048576 bytes'
  lasts: true
  means: 'a Secret or ConfigMap is larger than 1 MiB, which Kubernetes does not store; for a Helm release that means a chart with too many or too large files'
  cure: 'Take large files (dashboards, archives, the folder .git) out of the chart with .helmignore, or split the chart. For other objects divide the content, or put it into a volume.'
  seen: 'Secret "sh.helm.release.v1.storage.v3" is invalid: data: Too long: may not be more than 1048576 bytes'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/validation/field/errors.go
- says: 'provided port is not in the valid range'
  lasts: true
  means: 'a service asks for a node port outside the range that the API server allows (30000 to 32767 by default)'
  cure: 'Set nodePort to a number in that range, or remove the field so that Kubernetes chooses one.'
  seen: 'spec.ports[0].nodePort: Invalid value: 8443: provided port is not in the valid range. The range of valid ports is 30000-32767'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/service/portallocator/allocator.go
- says: 'ttrpc: closed'
  in: [FailedCreatePodSandBox, Failed, pod, rook, csi]
  weak: true
  means: 'the helper process of containerd for this pod ended at once, mostly since it was killed for want of memory or does not fit the release of containerd'
  cure: 'Look on the node for "oom-kill" in the kernel log. If all pods there fail, install containerd and containerd-shim of one release and restart containerd; for nodes that run inside Docker upgrade Docker.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {reads: 'dmesg -T | grep -i oom-kill', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to start sandbox container task "05db48": ttrpc: closed: unknown'
  source: https://github.com/k3s-io/k3s/issues/1940
- says: 'error setting rlimit type {type}: operation not permitted'
  lasts: true
  means: 'the container shall get a higher limit (type 7 is the number of open files) than the container runtime of this node may give'
  cure: 'Raise LimitNOFILE of containerd or crio on the node above the value that its configuration asks for containers (default_ulimits, base_runtime_spec), then restart it. On a node inside another container raise the limit of that one.'
  run:
  - {disrupts: 'systemctl edit containerd && systemctl restart containerd', on: '{node}', if: 'to raise LimitNOFILE of containerd (or crio)'}
  seen: 'unable to start container process: error during container init: error setting rlimits for ready process: error setting rlimit type 7: operation not permitted: unknown'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/init_linux.go
- says: 'cannot mount {path}: path does not exist and will cause issues as a directory'
  lasts: true
  means: 'the host file {path} that the pod mounts does not exist on this node, and CRI-O is told not to make a folder in its place'
  cure: 'Create the file on the node, or give the hostPath volume the type File, so that the pod waits for it.'
  seen: 'cannot mount /etc/hostname: path does not exist and will cause issues as a directory'
  source: https://github.com/cri-o/cri-o/blob/main/server/container_create_linux.go
- says: 'failed to create container loggers'
  means: 'containerd cannot write the log of this container on the node: the folder of the pod below /var/log/pods was deleted, or its disk is full or read-only'
  cure: 'Free space on the disk with /var/log, or make it writable again. Then delete the pod, so that its folder is made anew, and keep clean-up jobs away from /var/log/pods.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when /var/log can be written again'}
  - {reads: 'df -h /var/log/pods; findmnt -T /var/log/pods', on: '{node}'}
  seen: 'failed to create container loggers: failed to start container stdout logger: failed to create and open log file: open /var/log/pods/rook-ceph_csi-1/driver/0.log: no such file or directory'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/container_start.go
- says: 'mount callback failed on {path}'
  weak: true
  means: 'containerd could not unpack the image on this node; the words after it say why'
  cure: 'Look at the last words: "no space left" means a full disk, "input/output error" a broken one, and "operation not permitted" that another program (antivirus, SELinux, a container around the node) forbids it.'
  seen: 'failed to extract layer sha256:3b1c: mount callback failed on /var/lib/containerd/tmpmounts/containerd-mount2210: open /var/lib/containerd/tmpmounts/containerd-mount2210/usr/bin/ceph: input/output error'
  source: https://github.com/containerd/containerd/blob/main/core/mount/temp.go
- says: 'do not match any of the allowed destinations in project ''{project}'''
  lasts: true
  means: 'the Argo CD project {project} does not allow the cluster or namespace of this application'
  cure: 'Add the server and the namespace of the message to spec.destinations of AppProject {project}, or move the Application to a project that has them.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD'}
  seen: 'InvalidSpecError: application destination server ''https://kubernetes.default.svc'' and namespace ''rook-ceph'' do not match any of the allowed destinations in project ''apps'''
  source: https://github.com/argoproj/argo-cd/blob/master/util/argo/argo.go
- says: 'failed to fetch Helm repository index'
  weak: true
  means: 'Flux cannot read the list of charts of this Helm repository; the words after it say why'
  cure: 'Correct the address of the HelmRepository (for Rook https://charts.rook.io/release), its secretRef, or the proxy and DNS of source-controller. What is installed goes on running.'
  run:
  - {changes: 'kubectl -n <namespace> edit helmrepositories.source.toolkit.fluxcd.io <name>', if: 'to correct url or secretRef, unless Git holds this HelmRepository'}
  seen: 'failed to fetch Helm repository index: failed to cache index to temporary file: Get "https://charts.rook.io/release/index.yaml": dial tcp: lookup charts.rook.io: i/o timeout'
  source: https://github.com/fluxcd/source-controller/blob/main/internal/controller/helmrepository_controller.go
- says: 'forbidden sysctl: "{sysctl}" not allowlisted'
  lasts: true
  means: 'the pod sets the sysctl {sysctl}, which the kubelet of this node does not allow'
  cure: 'Remove {sysctl} from securityContext.sysctls of the pod. If the program needs it, add it to allowedUnsafeSysctls in the kubelet configuration of the nodes where the pod may run, restart the kubelet there, and delete the failed pod.'
  look: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to take {sysctl} out of a workload of your own'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'or, after adding it to allowedUnsafeSysctls of the kubelet'}
  seen: 'forbidden sysctl: "net.core.somaxconn" not allowlisted'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/sysctl/allowlist.go
- says: 'requested number of devices unavailable for {resource}. Requested'
  means: 'all devices {resource} of the node were taken or not announced yet when the pod came, as happens after a restart of the node or of the device plugin'
  cure: 'Delete the failed pod; its controller makes a new one, which is scheduled anew. If that fails, too, see whether the device plugin runs on the node and how many {resource} the node has.'
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the device plugin of the node is Ready'}
  seen: 'Pod was rejected: Allocate failed due to requested number of devices unavailable for nvidia.com/gpu. Requested: 1, Available: 0, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/devicemanager/manager.go
- says: 'cannot allocate all claims'
  lasts: true
  means: 'no node has free devices that fit the ResourceClaims of the pod'
  cure: 'See which claims hold the devices, and delete the pods or claims that nobody needs. If no ResourceSlice is listed, the DRA driver of these devices does not run. If there are free ones, compare their attributes with the selectors of the claim and of its DeviceClass.'
  seen: '0/3 nodes are available: 3 cannot allocate all claims. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/enhancements/blob/master/keps/sig-node/4381-dra-structured-parameters/README.md
- says: 'blocked due to non-empty scheduling gates'
  lasts: true
  means: 'the pod has scheduling gates, and the controller that set them has not opened them yet'
  cure: 'See the names of the gates and repair the controller that they belong to. For Kueue (kueue.x-k8s.io) the Workload tells what is missing, mostly quota or the label with the name of the queue.'
  look: ['Object spec.schedulingGates']
  seen: 'Scheduling is blocked due to non-empty scheduling gates'
  source: https://github.com/kubernetes/enhancements/blob/master/keps/sig-scheduling/5501-reflect-preenqueue-rejections-in-pod-status/README.md
- says: 'failed to create subPath directory for volumeMount "{mount}"'
  lasts: true
  means: 'the kubelet cannot create the directory that subPath of {mount} names: the volume is read-only or full, or its server does not let root write'
  cure: 'Create the directory in the volume yourself, with the owner that the program needs. Or let the kubelet write: mount the claim writable, free space or raise its quota, and export NFS without root_squash (squash: none in a CephNFS export).'
  seen: 'Error: failed to create subPath directory for volumeMount "data" of container "db"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go
- says: 'etcdserver: request is too large'
  lasts: true
  means: 'an object is larger than etcd takes in one request (1.5 MiB)'
  cure: 'Make the object smaller: remove what has piled up in its annotations or status, or split the ConfigMap, Secret or custom resource. Raise --max-request-bytes of etcd only if nothing else helps.'
  seen: 'Error from server: etcdserver: request is too large'
  source: https://github.com/ceph/ceph-csi/blob/devel/vendor/go.etcd.io/etcd/api/v3/v3rpc/rpctypes/error.go
- says: 'etcdserver: leader changed'
  weak: true
  means: 'etcd lost its leader at that moment, mostly because its disk or the network between its members is slow'
  cure: 'One such message is harmless. If they come again and again, give etcd a fast disk that nobody else uses (no Ceph OSD on it), and look at etcd_disk_wal_fsync_duration_seconds.'
  seen: 'rpc error: code = Unavailable desc = etcdserver: leader changed'
  source: https://github.com/ceph/ceph-csi/blob/devel/vendor/go.etcd.io/etcd/api/v3/v3rpc/rpctypes/error.go
- says: 'unsafe procfs detected'
  lasts: true
  means: 'this node is itself a container, and newer releases of runc do not accept the /proc that its host shows it'
  cure: 'Upgrade the program that runs the node: Sysbox to 0.7 or later, LXC and Proxmox to a release that knows the stricter runc (1.2.8, 1.3.3 and later). A virtual machine as node does not have this fault.'
  seen: 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: unsafe procfs detected: openat2 /proc/./sys/net/ipv4/ip_unprivileged_port_start: invalid cross-device link'
  source: https://github.com/opencontainers/runc/blob/v1.5.1/vendor/github.com/cyphar/filepath-securejoin/pathrs-lite/internal/procfs/procfs_linux.go
- says: 'failed to update /proc/self/oom_score_adj: Permission denied'
  lasts: true
  means: 'this node is itself an unprivileged container, so the runtime may not protect containers from the OOM killer as Kubernetes asks'
  cure: 'Set restrict_oom_score_adj = true in the CRI section of the containerd configuration of the node and restart containerd; or run the node as a virtual machine or with CAP_SYS_RESOURCE.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after setting restrict_oom_score_adj'}
  seen: 'runc create failed: unable to start container process: nsexec[2188]: failed to update /proc/self/oom_score_adj: Permission denied'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/nsenter/nsexec.c
- says: 'bpf_prog_query(BPF_CGROUP_DEVICE) failed'
  lasts: true
  means: 'the kernel of the node lacks or forbids the BPF programs by which containers get their devices with cgroup v2'
  cure: '"function not implemented" or "invalid argument": boot a kernel with CONFIG_BPF_SYSCALL and CONFIG_CGROUP_BPF. "operation not permitted": the node is itself a container; run it privileged or as a virtual machine.'
  seen: 'error during container init: error setting cgroup config for procHooks process: bpf_prog_query(BPF_CGROUP_DEVICE) failed: function not implemented'
  source: https://github.com/opencontainers/runc/blob/main/vendor/github.com/opencontainers/cgroups/devices/ebpf_linux.go
- says: 'set memory limit {bytes} too low; should be at least {least} bytes'
  lasts: true
  means: 'the memory limit of a container is {bytes} bytes, less than CRI-O accepts'
  cure: 'Correct resources.limits.memory of the container: 128Mi is 128 MiB, while 128m is a fraction of a byte and 128 is 128 bytes.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to correct its limit in spec.resources'}
  - {disrupts: 'kubectl -n {object_ns} set resources {workload} -c <container> --limits=memory=<size>', if: 'for a workload of your own'}
  seen: 'failed to create pod network sandbox: set memory limit 4194304 too low; should be at least 12582912 bytes'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/cgmgr/cgmgr_linux.go
- says: 'configured to not run on a host using cgroup v1'
  lasts: true
  means: 'the host uses cgroup v1, and this kubelet refuses that, as all do from Kubernetes 1.35 on'
  cure: 'Switch the host to cgroup v2: boot with systemd.unified_cgroup_hierarchy=1, or upgrade the system (RHEL 9, Debian 11, Ubuntu 22.04 and later have it). To gain time, set failCgroupV1: false in the kubelet configuration.'
  run:
  - {reads: 'stat -fc %T /sys/fs/cgroup', on: 'the node', note: 'cgroup2fs means v2'}
  seen: '"command failed" err="failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is unsupported and will be removed in a future release"'
  source: https://github.com/kubernetes/kubelet/blob/master/config/v1beta1/types.go
- says: 'failed to allocate a serviceIP: range is full'
  lasts: true
  means: 'all addresses of the range for Services are in use, so no Service can be made'
  cure: 'Delete Services that nobody needs. From Kubernetes 1.33 on, add a range with an object of kind ServiceCIDR that overlaps neither pods nor nodes.'
  run:
  - {changes: 'echo ''{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"more-services"},"spec":{"cidrs":["<range>"]}}'' | kubectl create -f -', if: 'from Kubernetes 1.33, with a free range'}
  seen: 'Internal error occurred: failed to allocate a serviceIP: range is full'
  source: https://github.com/kubernetes/website/blob/main/content/en/docs/tasks/network/extend-service-ip-ranges.md
- says: 'short name mode is enforcing, but image name {image} returns ambiguous list'
  lasts: true
  means: 'the image {image} is named without its registry, and CRI-O does not guess between several'
  cure: 'Write the whole name, such as docker.io/library/{image}. For many workloads, name one registry only in unqualified-search-registries of /etc/containers/registries.conf, or set short_name_mode = "disabled" in the configuration of CRI-O.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set image {workload} <container>=<registry>/{image}', if: 'for a workload of your own'}
  seen: 'Failed to inspect image "": rpc error: code = Unknown desc = short name mode is enforcing, but image name busybox:1.36 returns ambiguous list'
  source: https://github.com/cri-o/cri-o/blob/main/internal/storage/image.go
- says: 'failed to generate spec: no command specified'
  lasts: true
  means: 'neither the pod nor its image says which program to start'
  cure: 'Set command of the container. If the image should have an entrypoint, it was built or pushed wrongly: pull the original again.'
  seen: 'Error: failed to generate container "5f0a" spec: failed to generate spec: no command specified'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/opts/spec_opts.go
- says: 'chdir to cwd ("{dir}") set in config.json failed: permission denied'
  lasts: true
  means: 'the user of the container may not enter its working directory {dir}'
  cure: 'Set runAsUser to the user for whom the image was made, or workingDir to a directory that everybody may enter. If {dir} lies on a volume, fsGroup helps.'
  seen: 'runc create failed: unable to start container process: error during container init: chdir to cwd ("/home/app") set in config.json failed: permission denied'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/init_linux.go
- says: 'failed to remove netns: unlinkat {path}: device or resource busy'
  lasts: true
  means: 'another container on the node still has the network namespace of the pod mounted, so the pod cannot end'
  cure: 'Look for pods on the node that mount / or /run of the host without mountPropagation: HostToContainer (agents for logs, metrics or security), correct them and restart them. The pod then ends by itself.'
  run:
  - {reads: 'grep -l netns /proc/[0-9]*/mountinfo', on: '{node}'}
  seen: 'failed to remove network namespace for sandbox "4ab1": failed to remove netns: unlinkat /var/run/netns/cni-1f2e: device or resource busy'
  source: https://github.com/containerd/containerd/blob/main/pkg/netns/netns_linux.go
- says: '`mirrors` cannot be set when `config_path` is provided'
  lasts: true
  means: 'the configuration of containerd names registry mirrors in two ways, so containerd starts without its part for Kubernetes'
  cure: 'Remove the sections registry.mirrors and registry.configs from /etc/containerd/config.toml, put the mirrors as hosts.toml below the directory of config_path, and restart containerd.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after correcting /etc/containerd/config.toml'}
  seen: 'level=warning msg="failed to load plugin io.containerd.grpc.v1.cri" error="invalid plugin config: `mirrors` cannot be set when `config_path` is provided"'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/config/config.go
- says: 'huge pages limits are specified but hugetlb cgroup controller is missing'
  lasts: true
  means: 'the pod asks for huge pages, and the kernel of the node has no cgroup controller for them'
  cure: 'Boot a kernel with CONFIG_CGROUP_HUGETLB, or remove the limits of hugepages from the pod. Set tolerate_missing_hugetlb_controller = true in the configuration of containerd only if the limit need not be kept.'
  seen: 'failed to generate spec: huge pages limits are specified but hugetlb cgroup controller is missing. Please set tolerate_missing_hugetlb_controller to `true` to ignore this error'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/opts/spec_linux_opts.go
- says: ': target is busy'
  weak: true
  means: 'a program on the node still uses a file of the volume, so it cannot be unmounted and the pod does not end'
  cure: 'Find the program with fuser and end it; mostly it is a shell or a process that outlived its container. Do not force the unmount while something writes.'
  run:
  - {reads: 'fuser -vm /var/lib/kubelet/pods/*/volumes/kubernetes.io~csi/*/mount', on: '{node}'}
  seen: 'UnmountVolume.TearDown failed for volume "data" : umount: /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: target is busy.'
  source: https://github.com/util-linux/util-linux/blob/master/libmount/src/context_umount.c
- says: 'lookup {host} on {server}: read udp {...}: read: connection refused'
  means: 'no pod of CoreDNS is ready, so names such as {host} do not resolve'
  cure: Get the pods of CoreDNS to run. If they are Pending, make room on a node; if they crash, correct the Corefile in the ConfigMap coredns; if they are stuck in ContainerCreating or not ready, repair the pod network. The programs go on once names resolve.
  look: ['Pods kube-system k8s-app=kube-dns']
  seen: 'dial tcp: lookup rook-ceph-rgw-store.rook-ceph.svc on 10.96.0.10:53: read udp 10.244.1.7:41234->10.96.0.10:53: read: connection refused'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
- says: 'socket: address family not supported by protocol'
  lasts: true
  means: 'the program listens on an IPv6 address, and IPv6 is switched off on the node'
  cure: 'Let the program listen on 0.0.0.0 instead of [::], if it has such a setting. Otherwise boot the node without ipv6.disable=1; IPv6 addresses are not needed for that.'
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'listen tcp [::]:9100: socket: address family not supported by protocol'
  source: https://github.com/ceph/ceph-csi/blob/devel/vendor/golang.org/x/sys/unix/zerrors_linux_amd64.go
- says: 'listen tcp {address}: bind: permission denied'
  lasts: true
  means: 'the program wants the port in {address}, and ports below 1024 are not open to programs that do not run as root'
  cure: 'Let it listen on a higher port, and point targetPort of its Service there. Or set the sysctl net.ipv4.ip_unprivileged_port_start to "0" in securityContext.sysctls of the pod; containerd 2 does that by default.'
  seen: 'listen tcp :80: bind: permission denied'
  source: https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
- says: 'unable to signal init: permission denied'
  lasts: true
  means: 'AppArmor on this node forbids runc to stop containers, as on Ubuntu 24.04 with containerd before 1.7.16, so the pod stays in Terminating'
  cure: 'Update containerd on the node to 1.7.16, 1.6.32 or later and restart it; pods that are made afterwards can be stopped. To stop the old ones now, switch off the AppArmor profile of runc with the commands below; they run on the node.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'ln -s /etc/apparmor.d/runc /etc/apparmor.d/disable/ && apparmor_parser -R /etc/apparmor.d/runc', on: '{node}', if: 'to stop the old pods now, at the price of the AppArmor profile of runc'}
  seen: 'error killing pod: [failed to "KillContainer" for "app" with KillContainerError: "rpc error: code = Unknown desc = failed to kill container \"12aff\": unknown error after kill: runc did not terminate successfully: exit status 1: unable to signal init: permission denied'
  source: https://github.com/opencontainers/runc/issues/4281
- says: 'error reopening /dev/null inside container'
  lasts: true
  means: 'runc 1.1.3 or 1.1.4 on this node does not find the devices of the node in /dev/char, as when the node is itself a container'
  cure: 'Update runc on the node to 1.1.5 or later (it comes with containerd or its own package). The pod then starts by itself.'
  seen: 'failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error reopening /dev/null inside container: open /dev/null: operation not permitted: unknown'
  source: https://github.com/opencontainers/runc/pull/3620
- says: 'keycreate: permission denied'
  lasts: true
  means: 'the SELinux rules on this node are older than its container runtime, or the runtime starts containers without SELinux labels'
  cure: 'Update the package container-selinux on the node, and let containerd label its containers (enable_selinux = true in its configuration). Restart the container runtime afterwards.'
  run:
  - {disrupts: 'dnf upgrade container-selinux && systemctl restart containerd', on: '{node}', if: 'on RHEL and its kin with containerd, after setting enable_selinux'}
  seen: 'OCI runtime create failed: container_linux.go:349: starting container process caused "process_linux.go:449: container init caused "write /proc/self/attr/keycreate: permission denied"": unknown'
  source: https://github.com/moby/moby/issues/39109
- says: 'keycreate: invalid argument'
  lasts: true
  means: 'the pod asks for an SELinux type (such as spc_t) that the policy of this node does not know, or the node has no SELinux policy at all'
  cure: 'See seLinuxOptions.type in the pod, and take it out or set one that the system of the node knows, at the source of the pod (chart or operator). On Flatcar and Bottlerocket the types have other names than on Red Hat systems.'
  look: ['Object spec.containers.*.securityContext.seLinuxOptions', 'Node status.nodeInfo.osImage']
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: OCI runtime create failed: container_linux.go:370: starting container process caused: process_linux.go:459: container init caused: failed to set /proc/self/attr/keycreate on procfs: write /proc/self/attr/keycreate: invalid argument: unknown'
  source: https://github.com/bottlerocket-os/bottlerocket/issues/1221
- says: 'get apparmor_parser version: exec: "apparmor_parser": executable file not found in $PATH'
  lasts: true
  means: 'the kernel of this node has AppArmor switched on, but the program apparmor_parser is not installed there'
  cure: 'Install the package apparmor (apparmor-parser on SUSE) on the node; or switch AppArmor off with apparmor=0 in the kernel command line and reboot. disable_apparmor in the configuration of containerd did not help in 1.6.'
  run:
  - {changes: 'apt-get install apparmor', on: '{node}', if: 'on Debian or Ubuntu'}
  - {changes: 'zypper install apparmor-parser', on: '{node}', if: 'on SUSE'}
  seen: 'Error: failed to create containerd container: get apparmor_parser version: exec: "apparmor_parser": executable file not found in $PATH'
  source: https://github.com/containerd/containerd/issues/7547
- says: 'runc did not terminate successfully: exit status 127'
  lasts: true
  means: 'runc does not start on this node, since the library libseccomp there is missing or older than runc wants, as on CentOS 7'
  cure: 'Run "runc --version" on the node, which names what is missing. Update libseccomp there to 2.5 or later, or install runc from the release of its makers, which brings the library with it. The pods then start by themselves.'
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: failed to create shim task: OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/a72b/log.json: no such file or directory): runc did not terminate successfully: exit status 127: unknown'
  source: https://github.com/easzlab/kubeasz/issues/1181
- says: 'mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
  if: ['Node status.nodeInfo.kernelVersion has 3.10.']
  lasts: true
  means: 'the kernel of this node ({value}) loses a bit of memory with every container that ends, until it can make no further cgroup'
  cure: 'Drain the node and reboot it, which helps for some days or weeks. For good, install a newer kernel (4.19 or later), or add cgroup.memory=nokmem to its kernel command line if it is that of RHEL or CentOS 7.8 or later.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unable to ensure pod container exists: failed to create container for [kubepods besteffort podbfea] : mkdir /sys/fs/cgroup/memory/kubepods/besteffort/podbfea: cannot allocate memory'
  source: https://github.com/kubernetes/kubernetes/issues/96701
- says: 'cpu.cfs_quota_us: invalid argument'
  lasts: true
  means: 'the CPU limit of the container is higher than that of the cgroup around it, as when the node is itself a container with few CPUs (minikube, kind, LXC)'
  cure: 'Lower the CPU limit of the pod below the number of CPUs that the node really has, or give the node more CPUs. In a CephCluster the limits stand under spec.resources.'
  look: ['Node status.allocatable.cpu', 'Object spec.containers.*.resources.limits.cpu']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to lower its limit in spec.resources'}
  seen: 'Error: failed to start container "app": Error response from daemon: OCI runtime create failed: container_linux.go:367: starting container process caused: process_linux.go:495: container init caused: process_linux.go:458: setting cgroup config for procHooks process caused: failed to write "3200000": write /sys/fs/cgroup/cpu,cpuacct/kubepods/burstable/pod5f93/app/cpu.cfs_quota_us: invalid argument: unknown'
  source: https://github.com/d2iq-archive/dcos-kubernetes-quickstart/issues/101
- says: 'volumes/kubernetes.io~configmap/{volume}: no such file or directory'
  restart_cures: true
  means: 'the disk of the node was full when the kubelet made the volume {volume} of this pod, and since then it takes the missing folder for ready'
  cure: 'See that the disk of the node has space again, then delete the pod; its controller makes a new one, which starts.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the disk has space again'}
  - {reads: 'df -h /var/lib/kubelet', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "cluster-config" : stat /var/lib/kubelet/pods/c427bb19/volumes/kubernetes.io~configmap/cluster-config: no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/72675
- says: 'open /run/systemd/resolve/resolv.conf: no such file or directory'
  lasts: true
  means: 'the kubelet of this node shall read its name servers from systemd-resolved, which does not run there; kubeadm takes this setting from the first node over to all'
  cure: 'Start systemd-resolved on the node. Where it is not wanted, set resolvConf: /etc/resolv.conf in /var/lib/kubelet/config.yaml of this node and restart its kubelet. The pods then start by themselves.'
  run:
  - {changes: 'systemctl enable --now systemd-resolved', on: '{node}', if: 'if the node shall use systemd-resolved'}
  - {disrupts: 'sed -i ''s|/run/systemd/resolve/resolv.conf|/etc/resolv.conf|'' /var/lib/kubelet/config.yaml && systemctl restart kubelet', on: '{node}', if: 'else'}
  seen: 'Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory'
  source: https://github.com/labring/sealos/issues/1620
- says: 'open /etc/resolv.conf: no such file or directory'
  lasts: true
  means: 'the node has no file /etc/resolv.conf, or it is a link to a file that is gone, so the kubelet cannot start pods there'
  cure: 'Write /etc/resolv.conf on the node with at least one line "nameserver ADDRESS", or start the service that makes it (NetworkManager, systemd-resolved). The pods then start by themselves.'
  run:
  - {changes: 'systemctl enable --now systemd-resolved', on: '{node}', if: 'if it is a link to a file of systemd-resolved'}
  - {changes: 'echo ''nameserver <address>'' > /etc/resolv.conf', on: '{node}', if: 'if it is missing'}
  - {reads: 'ls -l /etc/resolv.conf', on: '{node}'}
  seen: 'Failed to generate sandbox config for pod "kube-scheduler-n1_kube-system(39f9)": open /etc/resolv.conf: no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/103110
- says: 'net/http: TLS handshake timeout'
  lasts: true
  means: 'the connection is made, but large packets get lost on the way, mostly because the MTU of this node is larger or smaller than that of the others or of the network between; a very busy server does the same'
  cure: 'Compare the MTU of the network cards of all nodes and set the same one everywhere. Test it with "ping -M do -s 1472 ADDRESS" (8972 for jumbo frames). With a tunnel or VPN below, the MTU of the pod network must be smaller by its header.'
  run:
  - {reads: 'ip link | grep mtu', on: '{node}'}
  - {reads: 'ping -c 3 -M do -s 1472 <address>', on: '{node}', if: 'to test the way (8972 for jumbo frames)'}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": net/http: TLS handshake timeout'
  source: https://github.com/flannel-io/flannel/issues/1999
- says: 'error creating overlay mount to {path}/merged: invalid argument'
  lasts: true
  means: 'the kernel of this node does not know an option with which CRI-O mounts its images, mostly metacopy=on, as on CentOS 7 and Ubuntu 18.04'
  cure: 'Remove metacopy=on from mountopt in /etc/containers/storage.conf on the node and restart crio; or install a kernel of 4.19 or later. The pods then start by themselves.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after removing metacopy=on from mountopt'}
  - {reads: 'grep mountopt /etc/containers/storage.conf', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to mount container: error creating overlay mount to /var/lib/containers/storage/overlay/f9b1/merged: invalid argument'
  source: https://github.com/cri-o/cri-o/issues/4832
- says: 'parent snapshot {id} does not exist: not found'
  means: 'containerd before 2.0 cleaned up a part of the image while it was being pulled a second time after a break'
  cure: 'Wait for the next try of the kubelet, which mostly succeeds. If it goes on, delete the image on the node (crictl rmi IMAGE) and let it be pulled again, or restart containerd. Release 2.0 no longer has the fault.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  run:
  - {changes: 'crictl rmi <image>', on: '{node}', if: 'if it goes on'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19": failed to prepare extraction snapshot "extract-795119289-7389 sha256:9281": parent snapshot sha256:0b16 does not exist: not found'
  source: https://github.com/containerd/containerd/issues/3787
- says: '/var/lib/kubelet/{path}: no space left on device'
  lasts: true
  means: 'the disk of this node on which the kubelet keeps its pods is full, or has no free inodes'
  cure: 'Free space on the file system of /var/lib/kubelet: old images (crictl rmi --prune), logs in /var/log, files of dead programs. Mind that /var/lib/rook with the databases of the monitors often lies on the same disk: do not delete there. Pods that wait start by themselves, or after they were deleted.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if old logs fill the disk'}
  - {reads: 'df -h /var/lib/kubelet; df -i /var/lib/kubelet', on: '{node}'}
  seen: 'MountVolume.SetUp failed for volume "rook-config-override" : write /var/lib/kubelet/pods/1f2e/volumes/kubernetes.io~projected/rook-config-override/..2024_01_01/config: no space left on device'
  source: https://github.com/kubernetes/kubernetes/issues/65965
- says: 'pthread_create failed: Resource temporarily unavailable'
  lasts: true
  means: 'this container or its node has as many processes and threads as it may have'
  cure: 'Raise the limit: podPidsLimit in the configuration of the kubelet, pids_limit in that of CRI-O, TasksMax of the runtime in systemd, or kernel.pid_max and kernel.threads-max of the node. If one program makes threads without end, restart that one.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after raising podPidsLimit in the configuration of the kubelet'}
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; ps -eo nlwp,pid,comm --sort=-nlwp | head', on: '{node}'}
  seen: 'runtime/cgo: pthread_create failed: Resource temporarily unavailable'
  source: https://github.com/ceph/ceph-csi/blob/devel/internal/util/pidlimit.go
- says: 'hostPath type check failed: /var/lib/kubelet/{folder} is not a directory'
  if: ['Node metadata.labels.* has microk8s-']
  lasts: true
  means: 'this is MicroK8s, whose kubelet does not work in /var/lib/kubelet, and the pod was not told so'
  cure: 'Set the directory of the kubelet to /var/snap/microk8s/common/var/lib/kubelet for the CSI drivers: nodePlugin.kubeletDirPath of OperatorConfig ceph-csi-operator-config, or in Rook 1.19 and earlier ROOK_CSI_KUBELET_DIR_PATH of ConfigMap rook-ceph-operator-config. Do not just make the folder: the pods would start, but no volume would be mounted.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CSI_KUBELET_DIR_PATH']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CSI_KUBELET_DIR_PATH":"/var/snap/microk8s/common/var/lib/kubelet"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch operatorconfigs.csi.ceph.io ceph-csi-operator-config --type merge -p ''{"spec":{"driverSpecDefaults":{"nodePlugin":{"kubeletDirPath":"/var/snap/microk8s/common/var/lib/kubelet"}}}}''', if: 'from Rook 1.20'}
  seen: 'MountVolume.SetUp failed for volume "registration-dir" : hostPath type check failed: /var/lib/kubelet/plugins_registry/ is not a directory'
  source: https://github.com/rook/rook/issues/6772
- says: 'plugin/forward: no nameservers found'
  lasts: true
  means: 'the node of this CoreDNS pod has no name server in its /etc/resolv.conf, so CoreDNS ends at its start and no name is resolved in the cluster'
  cure: 'Enter a name server in /etc/resolv.conf of the nodes and delete the CoreDNS pods. In a network without any, remove the line forward from the Corefile (ConfigMap coredns); names inside the cluster then still resolve.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap coredns', if: 'in a network without any name server, to remove the line forward'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'after that, or when the nodes have a name server'}
  seen: 'plugin/forward: no nameservers found'
  source: https://github.com/coredns/coredns/issues/5764
- says: 'plugin/forward: not an IP address or file: "{address}"'
  lasts: true
  means: 'CoreDNS cannot use the name server {address}: mostly an IPv6 address of the local link with its interface (fe80::...%eth0), which the router announces to the nodes'
  cure: 'Enter a name server with an ordinary address in /etc/resolv.conf of the nodes, or in the line forward of the Corefile (ConfigMap coredns). Then delete the CoreDNS pods.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap coredns', if: 'to name an ordinary address in the line forward'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'after that, or after the change on the nodes'}
  seen: 'plugin/forward: not an IP address or file: "fe80::1234:ff:fe00:1%ens3"'
  source: https://github.com/coredns/coredns/issues/3528
- says: ']:53: connect: invalid argument'
  in: [coredns, CoreDNS, kube-dns]
  lasts: true
  means: 'the nodes have a name server with an address of the local link (fe80::), which pods cannot reach'
  cure: 'Enter a name server with an ordinary address in /etc/resolv.conf of the nodes, or in the line forward of the Corefile (ConfigMap coredns). Then delete the CoreDNS pods.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap coredns', if: 'to name an ordinary address in the line forward'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'after that, or after the change on the nodes'}
  seen: '[ERROR] plugin/errors: 2 quay.io. A: dial udp [fe80::1%eth0]:53: connect: invalid argument'
  source: https://github.com/coredns/coredns/pull/6635
- says: 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
  lasts: true
  means: 'the node is itself a container (minikube, kind, k3d), where kube-proxy may not change this setting of the kernel since Linux 5.12, so it ends and no Service works'
  cure: 'Set the value on the machine below with the first command, high enough that kube-proxy leaves it alone; or set conntrack.maxPerCore: 0 in ConfigMap kube-proxy and delete its pods. Newer releases of these tools do that by themselves.'
  run:
  - {changes: 'sysctl -w net.netfilter.nf_conntrack_max=524288', on: 'the machine that runs the node'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'or, to set conntrack.maxPerCore to 0'}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'server.go:495] open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
  source: https://github.com/kubernetes/minikube/issues/11418
- says: 'Failed to add IPVS service'
  lasts: true
  means: 'kube-proxy works with IPVS, and the kernel of this node lacks the modules for it (ip_vs, ip_vs_rr), so pods there reach no Service'
  cure: 'Load the modules ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh and nf_conntrack on the node, add them to /etc/modules-load.d, and delete its kube-proxy pod. If the kernel has none, set mode to iptables in ConfigMap kube-proxy.'
  run:
  - {changes: 'modprobe -a ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack && printf ''%s\n'' ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack > /etc/modules-load.d/ipvs.conf', on: '{node}'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'if the kernel has none, to set mode to iptables'}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'proxier.go:1909] Failed to add IPVS service "kube-system/kube-dns:dns": no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/92033
- says: 'create session key: disk quota exceeded'
  lasts: true
  means: 'the user under whom containers run on this node has used up its keys in the kernel: every container takes one, and 200 are allowed by default'
  cure: 'Raise the limits on the node: sysctl -w kernel.keys.maxkeys=20000 kernel.keys.maxbytes=500000, and write them to /etc/sysctl.d. It is no matter of disks. For kind, rootless containers or LXC do it on the outermost host.'
  run:
  - {changes: 'printf ''kernel.keys.maxkeys=20000\nkernel.keys.maxbytes=500000\n'' > /etc/sysctl.d/90-keys.conf && sysctl -p /etc/sysctl.d/90-keys.conf', on: '{node}'}
  seen: 'runc create failed: unable to start container process: error during container init: unable to join session keyring: unable to create session key: disk quota exceeded'
  source: https://github.com/kubernetes-sigs/kind/issues/3806
- says: '/containerLogs/{path}": remote error: tls: internal error'
  lasts: true
  means: 'the kubelet of this node has no certificate to serve with, since its request for one was never approved; logs and exec do not work there'
  cure: 'Approve the pending requests of system:node users with signer kubernetes.io/kubelet-serving. They are never approved by themselves: install an approver such as kubelet-csr-approver, or set serverTLSBootstrap to false.'
  run:
  - {changes: 'kubectl certificate approve <request>', if: 'for each pending request that really comes from your node'}
  seen: 'Get "https://192.168.80.234:10250/containerLogs/kube-system/kube-proxy-l2f9s/kube-proxy": remote error: tls: internal error'
  source: https://github.com/kubernetes/kubernetes/issues/73356
- says: 'error dialing backend: dial tcp {address}:10250:'
  lasts: true
  means: 'the control plane does not reach the kubelet at {address}, so logs and exec do not work on that node'
  cure: 'Open port 10250 of the nodes for the control plane, in the firewall of the node and in the security groups of the cloud. If {address} is the wrong one of several, set --node-ip of the kubelet.'
  look: ['Node status.addresses']
  run:
  - {changes: 'firewall-cmd --permanent --zone=<zone> --add-port=10250/tcp && firewall-cmd --zone=<zone> --add-port=10250/tcp', on: '{node}', if: 'if firewalld closes the port, with the zone of the control plane'}
  seen: 'Error from server: error dialing backend: dial tcp 10.0.3.123:10250: i/o timeout'
  source: https://github.com/kubernetes/kubernetes/issues/107186
- says: 'no healthy devices present; cannot allocate unhealthy devices {resource}'
  means: 'the pod came back after a restart of the node before the device plugin of {resource} had announced its devices, and the kubelet does not try such a pod again'
  cure: 'Delete the pod once the device plugin of the node runs. Pods of a Deployment or StatefulSet are made anew; a bare pod must be created again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the device plugin of the node runs'}
  seen: 'Pod was rejected: Allocate failed due to no healthy devices present; cannot allocate unhealthy devices openshift.io/sriov_net, which is unexpected'
  source: https://github.com/kubernetes/kubernetes/issues/125579
- says: '/cpu.weight: no such file or directory'
  lasts: true
  means: 'the node cannot share out CPU time among its pods: with cgroup v2 the controller cpu stays off as long as a process with real-time priority runs outside the root group'
  cure: 'Stop what runs with real-time priority on the node, mostly rtkit-daemon, and restart the node; /sys/fs/cgroup/cgroup.subtree_control must then list cpu.'
  run:
  - {changes: 'systemctl mask --now rtkit-daemon', on: '{node}', if: 'if rtkit-daemon is the one, before the node is restarted'}
  - {reads: 'ps -eLo pid,cls,rtprio,comm | grep -E '' (FF|RR) ''; cat /sys/fs/cgroup/cgroup.subtree_control', on: '{node}'}
  seen: 'cgroup manager.Set failed: openat2 /sys/fs/cgroup/kubepods.slice/cpu.weight: no such file or directory'
  source: https://github.com/rancher/rke2/issues/5923
- says: 'NewMounter initialization failed for volume "{volume}" : path "{path}" does not exist'
  lasts: true
  means: 'the local PersistentVolume {volume} names {path}, which the kubelet of this node does not see'
  cure: 'See whether {path} exists on the node: a disk may not be mounted after a restart, or its device got another name (use /dev/disk/by-id). If it exists, the kubelet runs in a container, as with RKE1, and needs {path} in its extra_binds.'
  run:
  - {reads: 'ls -ld {path}; lsblk -o NAME,SIZE,SERIAL,MOUNTPOINT', on: '{node}'}
  seen: 'MountVolume.NewMounter initialization failed for volume "local-pv-7f70b248" : path "/mnt/local/vol1" does not exist'
  source: https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/issues/107
- says: 'missing parent "{layer}" bucket: not found'
  lasts: true
  means: 'containerd lists the image as pulled but lacks its unpacked layers, since the node broke off or containerd was given another snapshotter'
  cure: 'Remove the image on this node under all its names (ctr -n k8s.io images ls, then ctr -n k8s.io images rm NAME) and let the kubelet pull it again. For the sandbox image pull it by hand: crictl pull.'
  run:
  - {changes: 'ctr -n k8s.io images rm <names>', on: '{node}', if: 'with all names of the image'}
  - {changes: 'crictl pull <image>', on: '{node}', if: 'then, if it is the sandbox image'}
  seen: 'failed to create containerd container: failed to create snapshot: missing parent "k8s.io/9/sha256:e17133b79956ad6f" bucket: not found'
  source: https://github.com/containerd/containerd/issues/3671
- says: 'container create failed: mknod `{path}`: Not a directory'
  lasts: true
  means: 'crun 1.4 on this node cannot hand raw block volumes to a container'
  cure: 'Update crun on the node to 1.5 or later, or let CRI-O use runc. OSDs on PVCs start then by themselves; their disks are whole.'
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'rpc error: code = Unknown desc = container create failed: mknod `/set1-data-0xyz12`: Not a directory'
  source: https://github.com/containers/crun/issues/917
- says: 'middleware "{middleware}@kubernetescrd" does not exist'
  lasts: true
  means: 'the route to this page names the Traefik middleware {middleware}, which does not exist in that namespace, so Traefik serves the route to nobody'
  cure: 'Before the first dash of that name stands the namespace in which Traefik looks. Create the Middleware there, or name the one of another namespace in full, if Traefik allows it (allowCrossNamespace). If a policy or a GitOps tool should have made it, see why that did not run.'
  seen: 'ERR error="middleware \"rook-ceph-sso@kubernetescrd\" does not exist" entryPointName=websecure routerName=rook-ceph-dashboard@kubernetes'
  source: https://doc.traefik.io/traefik/v3.8/reference/routing-configuration/kubernetes/crd/http/middleware/
- says: 'dial tcp {address}:53: connect: connection refused'
  in: ['node-local-dns', 'nodelocaldns', 'rke2-coredns', 'node-cache']
  lasts: true
  means: 'the DNS cache of the node passes all names of the cluster on to {address}, and nobody answers there: the Service of the cluster DNS is gone, or its pods are'
  cure: 'Look whether a Service in kube-system has the address {address}, and whether it has endpoints. If it is missing, create the Service of the cluster DNS again with that clusterIP, or switch the cache off. RKE2 removes it when nodelocal is switched on with kube-proxy in IPVS mode; 1.33.11, 1.34.7 and 1.35.4 keep it.'
  look: ['Pods kube-system k8s-app=kube-dns', 'Service/kube-system/kube-dns spec.clusterIP']
  seen: '[ERROR] plugin/errors: 2 postgres.apps.svc.cluster.local. A: dial tcp 10.96.0.10:53: connect: connection refused'
  source: https://github.com/rancher/rke2/issues/10103
- says: 'failed to mount rootfs component{...}: invalid argument'
  lasts: true
  means: 'the file system below /var/lib/containerd on this node cannot carry the layers of images (overlayfs), mostly ZFS with an older kernel'
  cure: 'Look for overlayfs in the kernel log of the node. With ZFS, take a newer kernel and OpenZFS 2.2 or later, or put /var/lib/containerd on ext4 or XFS. Until then containerd works with snapshotter = "native" in its config.toml, which needs more disk.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'dmesg -T | grep overlayfs; findmnt -T /var/lib/containerd', on: '{node}'}
  seen: 'failed to create containerd task: failed to create shim task: failed to mount rootfs component: invalid argument: unknown'
  source: https://github.com/kubeedge/kubeedge/issues/5088
- says: 'cgroups: cgroup mountpoint does not exist'
  lasts: true
  means: 'the node runs with cgroup v2 only, and its containerd is too old to know it'
  cure: 'Upgrade containerd to 1.4 or later. If that must wait, boot the node with systemd.unified_cgroup_hierarchy=0, which brings cgroup v1 back.'
  look: ['Node status.nodeInfo.containerRuntimeVersion']
  seen: 'failed to create containerd task: cgroups: cgroup mountpoint does not exist: unknown'
  source: https://github.com/kubernetes/minikube/issues/11310
- says: 'attr/exec: invalid argument'
  lasts: true
  means: 'another security module stands before AppArmor in the kernel of this node, so that containers cannot get their AppArmor profile'
  cure: 'Boot the node with security=apparmor, or with AppArmor as the first large module in lsm=. Then start the pods again.'
  run:
  - {reads: 'cat /sys/kernel/security/lsm /proc/cmdline', on: '{node}'}
  seen: 'apparmor failed to apply profile: write /proc/self/attr/exec: invalid argument: unknown'
  source: https://github.com/docker/for-linux/issues/1199
- says: 'cri-o configured with systemd cgroup manager, but did not receive slice as parent'
  lasts: true
  means: 'CRI-O leaves cgroups to systemd, but the kubelet of this node makes them itself'
  cure: 'Set cgroupDriver: systemd in the configuration of the kubelet, then restart the kubelet. Drain the node first.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting cgroupDriver to systemd in /var/lib/kubelet/config.yaml'}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = cri-o configured with systemd cgroup manager, but did not receive slice as parent: /kubepods/besteffort/pod1'
  source: https://github.com/nestybox/sysbox/issues/567
- says: 'User "system:node:{name}" cannot create resource "volumeattachments"'
  lasts: true
  means: 'the kubelet of {name} wants to attach volumes itself, which CSI volumes do not allow: that is the work of the controller'
  cure: 'Set enableControllerAttachDetach: true in the configuration of the kubelet, which is the default, and restart it. Where the provider fixes the setting, the ClusterRole system:node needs create, delete and update for volumeattachments.'
  look: ['Node metadata.annotations.volumes\.kubernetes\.io/controller-managed-attach-detach']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{name}', if: 'after setting enableControllerAttachDetach to true'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : volumeattachments.storage.k8s.io is forbidden: User "system:node:worker-1" cannot create resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope'
  source: https://github.com/red-hat-storage/ocs-operator/issues/453
- says: 'has GET error for volume attachment {attachment}: volumeattachments.storage.k8s.io "{again}" not found'
  means: 'Kubernetes takes the volume for attached to this node, but the VolumeAttachment is gone, as after the node was restarted'
  cure: 'Scale the workload to zero and wait until the volume is no longer in status.volumesAttached of the node, then scale it up again; Kubernetes attaches the volume anew. The data is not touched.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'to stop the workload'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its pods are gone and the volume is detached from the node'}
  seen: 'MountVolume.WaitForAttach failed for volume "pvc-1" : volume pvc-1 has GET error for volume attachment csi-b21170: volumeattachments.storage.k8s.io "csi-b21170" not found'
  source: https://github.com/longhorn/longhorn/issues/4188
- says: 'config provided AppArmor profile "{profile}" not loaded'
  lasts: true
  means: 'the pod or CRI-O asks for the AppArmor profile {profile}, which is not loaded on this node'
  cure: 'Load the profile on every node with apparmor_parser, or remove it from appArmorProfile of the pod. If it is crio-default, restart CRI-O, which loads it again.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'if it is crio-default'}
  - {changes: 'apparmor_parser -r <file>', on: '{node}', if: 'else, with the file of the profile'}
  seen: 'Error: config provided AppArmor profile "storage-strict" not loaded'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/apparmor/apparmor_linux.go
- says: 'seccomp is not enabled, cannot run with custom profile'
  lasts: true
  means: 'the pod asks for a seccomp profile, and the kernel of this node has no seccomp'
  cure: 'Boot a kernel with CONFIG_SECCOMP_FILTER, or set seccompProfile of the pod to Unconfined.'
  run:
  - {reads: 'grep SECCOMP /boot/config-$(uname -r)', on: '{node}'}
  seen: 'Error: seccomp is not enabled, cannot run with custom profile'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/seccomp/seccomp.go
- says: 'privileged container was configured with a device container path that already exists on the host'
  lasts: true
  means: 'a privileged pod shall see its raw volume under a path (devicePath) that exists on the node already, so it would get the wrong disk'
  cure: 'Change devicePath in volumeDevices to a path that no node has, such as /dev/xvda-data, and start the pod again.'
  look: ['Object spec.containers.*.volumeDevices']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for a workload of your own, to change devicePath'}
  seen: 'Error: privileged container was configured with a device container path that already exists on the host'
  source: https://github.com/cri-o/cri-o/blob/main/internal/factory/container/device_linux.go
- says: 'sysctl "{sysctl}" not allowed in host network namespace'
  lasts: true
  means: 'the pod uses the network of the node and may not change {sysctl}, which would change the node itself'
  cure: 'Remove {sysctl} from securityContext.sysctls of the pod, or hostNetwork. If no pod asks for it, it stands in default_sysctls of CRI-O. If the node needs the value, set it in /etc/sysctl.d.'
  look: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to take it out of a workload of your own'}
  seen: 'runc create failed: sysctl "net.core.somaxconn" not allowed in host network namespace'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/validate/validator.go
- says: 'selinux label is specified in config, but selinux is disabled or not supported'
  lasts: true
  means: 'the container runtime gives containers SELinux labels, and SELinux is switched off in the kernel of this node'
  cure: 'Enable SELinux on the node and restart it; permissive is enough. Or set enable_selinux = false in the configuration of containerd and restart containerd. All nodes should be alike.'
  run:
  - {reads: 'getenforce; cat /proc/cmdline', on: '{node}'}
  seen: 'runc create failed: selinux label is specified in config, but selinux is disabled or not supported: unknown'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/validate/validator.go
- says: 'apparmor: config provided but apparmor not supported'
  lasts: true
  means: 'the pod asks for an AppArmor profile, and the kernel of this node runs without AppArmor'
  cure: 'Boot the node with AppArmor (apparmor=1 security=apparmor), or remove the profile from the pod.'
  run:
  - {reads: 'cat /sys/module/apparmor/parameters/enabled', on: '{node}'}
  seen: 'unable to apply profile: apparmor: config provided but apparmor not supported'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/apparmor/apparmor.go
- says: 'content at https://{where} not found'
  lasts: true
  means: 'the registry knows the image, but a part of it is missing there, as in a mirror or cache that was copied only in part or cleaned up'
  cure: 'Copy the image into the registry again, with all platforms, for example with "skopeo copy --all". Or take the mirror out of the configuration of containerd, so that it asks the original registry.'
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the image whole'}
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": failed to copy: httpReadSeeker: failed open: content at https://mirror.example.com/v2/ceph/ceph/manifests/sha256:1a2b?ns=quay.io not found: not found'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/docker/resolver.go
- says: 'set propagation for `{path}`: Invalid argument'
  lasts: true
  means: 'crun 1.29 fails at mounts that are shared with the node, as those of the CSI drivers, if the kernel is older than 5.12'
  cure: 'Upgrade crun to 1.29.1 or later, or the kernel to 5.12 or later.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'Error: container create failed: set propagation for `/var/lib/kubelet/pods`: Invalid argument'
  source: https://github.com/containers/crun/blob/main/NEWS
- says: 'exec container process `{program}`: Exec format error'
  lasts: true
  means: 'the image is built for another processor than that of this node (amd64 and arm64 mixed up), or {program} is a script without its first line'
  cure: 'Use an image for all processors, as the official images of Rook and Ceph are, and copy it into your own registry with all platforms ("skopeo copy --all"). Or bind the pod to nodes of the right kind.'
  look: ['Node status.nodeInfo.architecture']
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'if your registry has it for one processor only'}
  seen: 'exec container process `/usr/local/bin/rook`: Exec format error'
  source: https://github.com/containers/crun/blob/main/src/libcrun/container.c
- says: 'exec container process (missing dynamic library?) `{program}`: No such file or directory'
  lasts: true
  means: 'the image has {program}, but not the loader or interpreter that it needs, as when a program was built for another Linux'
  cure: 'Use the official image again. In an image of your own, build the program statically or on the same base.'
  seen: 'exec container process (missing dynamic library?) `/entrypoint.sh`: No such file or directory'
  source: https://github.com/containers/crun/blob/main/src/libcrun/container.c
- says: 'Running image {image} is rejected by policy'
  lasts: true
  means: 'the rules of this node for images (policy.json) forbid {image}'
  cure: 'Allow its registry in /etc/containers/policy.json on all nodes; on OpenShift in allowedRegistries of image.config.openshift.io/cluster. Then start the pod again.'
  run:
  - {changes: 'kubectl edit image.config.openshift.io/cluster', if: 'on OpenShift, to add the registry to allowedRegistries'}
  - {reads: 'cat /etc/containers/policy.json', on: '{node}'}
  seen: 'SignatureValidationFailed: Source image rejected: Running image docker://quay.io/ceph/ceph:v19.2.3 is rejected by policy.'
  source: https://github.com/containers/image/blob/main/signature/policy_eval_simple.go
- says: 'no policy.json file found at any of the following'
  lasts: true
  means: 'the node has no rules for images (policy.json), without which CRI-O takes none'
  cure: 'Install the package containers-common, which brings /etc/containers/policy.json, and restart CRI-O.'
  run:
  - {disrupts: 'dnf install containers-common && systemctl restart crio', on: '{node}', if: 'on RHEL and its kin'}
  seen: 'no policy.json file found at any of the following: "/etc/containers/policy.json"'
  source: https://github.com/containers/image/blob/main/signature/policy_config.go
- says: 'open /dev/pts/0: operation not permitted'
  if: ['Node status.nodeInfo.containerRuntimeVersion has containerd']
  means: 'runc 1.1.3 loses the rules for devices of running containers whenever systemd reloads its configuration or the kubelet pins processors'
  cure: 'Upgrade runc to 1.1.4 or later (containerd.io 1.6.8 or later brings it). Until then a restart of the pod gives the rights back.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: 'exec failed: unable to start container process: open /dev/pts/0: operation not permitted: unknown'
  source: https://github.com/containerd/containerd/issues/7219
- says: '/dev/null: permission denied'
  weak: true
  means: 'the container lost its rights on devices for a moment: old releases of runc take them away while the kubelet changes the processors of the container (cpuManagerPolicy static)'
  cure: 'Upgrade runc to 1.0.0 or later. Until then set cpuManagerPolicy: none in the configuration of the kubelet, or start the pod again.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: '/usr/local/bin/start.sh: line 3: /dev/null: Permission denied'
  source: https://github.com/kubernetes/kubernetes/issues/95296
- says: 'the requested cgroup controller `{controller}` is not available'
  lasts: true
  means: 'the kernel or systemd of this node does not offer the cgroup controller {controller}, with which the limits of the pod are kept'
  cure: 'Look into /sys/fs/cgroup/cgroup.controllers. If {controller} is missing, switch it on in the kernel command line (on a Raspberry Pi cgroup_enable={controller}) and restart the node. If it is there, let systemd pass it on with Delegate=yes for the container runtime.'
  run:
  - {reads: 'cat /sys/fs/cgroup/cgroup.controllers /proc/cmdline', on: '{node}'}
  seen: 'container create failed: the requested cgroup controller `cpuset` is not available'
  source: https://github.com/containers/crun/blob/main/src/libcrun/cgroup-resources.c
- says: 'is not in the valid range. The range of valid IPs is {range}'
  lasts: true
  means: 'a service asks for a fixed address outside of {range}, the range of this Kubernetes for services, as when it was restored from another cluster'
  cure: 'For most services remove clusterIP and clusterIPs, and Kubernetes chooses an address. The services rook-ceph-mon-* must keep theirs, as the monitors know each other by them: give Kubernetes the old range, since 1.33 with a further ServiceCIDR.'
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data']
  run:
  - {changes: 'echo ''{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"former-services"},"spec":{"cidrs":["<old range>"]}}'' | kubectl create -f -', if: 'for the monitors, from Kubernetes 1.33'}
  seen: 'Service "rook-ceph-mon-a" is invalid: spec.clusterIPs: Invalid value: []string{"10.43.1.2"}: failed to allocate IP 10.43.1.2: the provided IP (10.43.1.2) is not in the valid range. The range of valid IPs is 10.96.0.0/12'
  source: https://github.com/castai/kvisor/pull/560
- says: 'is not within the service CIDR {range}; please recreate'
  lasts: true
  means: 'the range for service addresses of this Kubernetes was changed to {range}, and the service still has an address of the old one, which nobody serves any more'
  cure: 'Change the range back if you can. Else delete and recreate the services; but those of the monitors (rook-ceph-mon-*) carry their identity: do not delete them, and let Rook replace the monitors one after the other while they have quorum.'
  seen: 'Cluster IP 10.51.0.1 is not within the service CIDR 10.52.0.0/16; please recreate service'
  source: https://github.com/kubernetes/kubernetes/issues/12289
- says: 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  lasts: true
  means: 'the pod got no login for the Kubernetes API: automountServiceAccountToken is false in the pod or its ServiceAccount, or a policy of the cluster has taken it out'
  cure: 'Set automountServiceAccountToken: true in the ServiceAccount, and exempt the namespace of Rook from such a policy. Then delete the pod, so that it is made anew.'
  look: ['Object spec.automountServiceAccountToken', 'Object spec.serviceAccountName']
  run:
  - {changes: 'kubectl -n {object_ns} patch serviceaccount <account> --type merge -p ''{"automountServiceAccountToken":true}''', if: 'with the ServiceAccount of the pod'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'failed to create k8s client: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/kubernetes/client-go/blob/master/rest/config.go
- says: 'attempting to grant RBAC permissions not currently held'
  lasts: true
  means: 'who installs Rook here may not hand out rights that he does not have himself: the account of the GitOps tool or of the user is not allowed enough'
  cure: 'Install the roles as an administrator (cluster-admin), or give the account of the tool the verbs escalate and bind for roles and clusterroles.'
  run:
  - {reads: 'kubectl auth can-i escalate clusterroles'}
  seen: 'clusterroles.rbac.authorization.k8s.io "rook-ceph-global" is forbidden: user "system:serviceaccount:apps:deployer" (groups=["system:serviceaccounts"]) is attempting to grant RBAC permissions not currently held:'
  source: https://github.com/rook/rook/issues/597
- says: 'pod node label selector conflicts with its namespace node label selector'
  lasts: true
  means: 'the namespace binds all its pods to certain nodes (annotation scheduler.alpha.kubernetes.io/node-selector), and this pod asks for others'
  cure: 'Remove the annotation from the namespace, or make nodeSelector and placement in Rook agree with it. On OpenShift the annotation is openshift.io/node-selector; an empty value lifts it.'
  look:
  - 'Namespace/{object_ns} metadata.annotations.scheduler\.alpha\.kubernetes\.io/node-selector'
  - 'Namespace/{object_ns} metadata.annotations.openshift\.io/node-selector'
  run:
  - {changes: 'kubectl annotate namespace {object_ns} scheduler.alpha.kubernetes.io/node-selector-', if: 'if its pods may run on all nodes'}
  - {changes: 'kubectl annotate namespace {object_ns} --overwrite openshift.io/node-selector=', if: 'the same on OpenShift'}
  seen: 'Error creating: pods "rook-ceph-osd-0-" is forbidden: pod node label selector conflicts with its namespace node label selector'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/podnodeselector/admission.go
- says: 'pod tolerations (possibly merged with namespace default tolerations) conflict with its'
  lasts: true
  means: 'the pod tolerates taints that its namespace does not allow (annotation scheduler.alpha.kubernetes.io/tolerationsWhitelist, or the same list for the whole cluster)'
  cure: 'Add the tolerations of Rook and of the CSI drivers to the list in the annotation of the namespace, or remove the annotation.'
  look: ['Namespace/{object_ns} metadata.annotations.scheduler\.alpha\.kubernetes\.io/tolerationsWhitelist']
  run:
  - {changes: 'kubectl edit namespace {object_ns}', if: 'to add the tolerations to the list'}
  - {changes: 'kubectl annotate namespace {object_ns} scheduler.alpha.kubernetes.io/tolerationsWhitelist-', if: 'or, to allow all'}
  seen: 'Error creating: pods "csi-rbdplugin-" is forbidden: pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/podtolerationrestriction/admission.go
- says: 'the integer value of priority {...}must not be provided in pod spec'
  lasts: true
  means: 'the pod is created with a priority as a number that does not fit its PriorityClass, as when the manifest was copied from a running pod'
  cure: 'Remove priority from the pod template and keep priorityClassName alone; Kubernetes fills in the number.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"priority":null}}}}''', if: 'for a workload of your own'}
  seen: 'Error creating: pods "rook-ceph-tools-" is forbidden: the integer value of priority (0) must not be provided in pod spec; priority admission controller computed 1000000 from the given PriorityClass name'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/priority/admission.go
- says: 'user namespaces aren''t enabled in the kernel'
  lasts: true
  means: 'the pod asks for users of its own (hostUsers: false), and the kernel of this node has them switched off'
  cure: 'Remove hostUsers: false from the pod, as the pods of Rook and CSI need the users of the node. For others raise user.max_user_namespaces on the node.'
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  - {reads: 'sysctl user.max_user_namespaces', on: '{node}'}
  seen: 'runc create failed: user namespaces aren''t enabled in the kernel'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/validate/validator.go
- says: 'get device path: {...}error: not a device node'
  lasts: true
  means: 'after a restart of the node the container gets an empty file in place of the disk of its raw block volume'
  cure: 'Scale the workload down until its VolumeAttachment for this node is gone, then up again, so that the disk is mapped anew. The data is whole.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'to stop the workload'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its pods are gone and the volume is detached from the node'}
  seen: 'Error: failed to generate container "1" spec: failed to generate spec: get device path: "/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/publish/pvc-1/2" containerPath: "/dev/disk-0" error: not a device node'
  source: https://github.com/containerd/containerd/issues/9857
- says: 'metadata.labels: Invalid value: "{label}": must be no more than 63 {unit}'
  lasts: true
  means: 'the label "{label}" is made out of the names of other objects, and they are too long together'
  cure: 'Shorten the longest of these names where you chose it. For OSDs on claims that is the name of a new device set in spec.storage.storageClassDeviceSets, to which Rook adds up to ten characters; keep the names of device sets that have OSDs already.'
  look: ['CephCluster spec.storage.storageClassDeviceSets.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'only for a device set that has no OSDs yet, to shorten its name'}
  seen: 'failed to create pvc "" for device set "ocs-deviceset-a": PersistentVolumeClaim "ocs-deviceset-a-sdqk8" is invalid: metadata.labels: Invalid value: "ocs-deviceset-ibmc-vpc-block-metro-retain-general-purpose-1-data-0": must be no more than 63 characters'
  source: https://github.com/IBM/ibm-satellite-storage/pull/194
- says: 'can''t open cgroup: openat2 /sys/fs/cgroup/{...}: no such file or directory'
  lasts: true
  means: 'runc 1.4.0 no longer finds the control group of a container whose program has moved to another one, so every probe and every "kubectl exec" in it fails'
  cure: 'Upgrade runc to 1.4.1 or later, or go back to 1.3 (1.3.5 or later). k3s 1.34.3 and its sister releases bring runc 1.4.0; take a later patch release. The daemon in the container runs, only its probes fail.'
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Startup probe errored: rpc error: code = Unknown desc = failed to exec in container: OCI runtime exec failed: exec failed: unable to start container process: can''t open cgroup: openat2 /sys/fs/cgroup/kubepods.slice/cri-1.scope: no such file or directory'
  source: https://github.com/opencontainers/runc/issues/5089
- says: 'cannot start a container that has stopped'
  means: 'runc 1.3.1 to 1.3.4 and 1.4.0 sometimes take a container that is just being created for a dead one'
  cure: 'Upgrade runc on the node to 1.3.5, 1.4.1 or later. Until then delete the pod if it does not start by itself.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until runc is upgraded, if the pod does not recover'}
  - {reads: 'runc --version', on: '{node}'}
  seen: 'Error: failed to start containerd task "osd": cannot start a container that has stopped: unknown'
  source: https://github.com/opencontainers/runc/blob/main/CHANGELOG.md
- says: 'cannot get resource "volumeattachments" {...}no relationship found between node ''{name}'' and this object'
  lasts: true
  releases: 'kubernetes <1.28.3'
  means: 'kube-controller-manager was restarted while the volume was being detached, and now waits for an attachment that no longer exists'
  cure: 'Scale the workload down until its pods are gone, then up again. Kubernetes 1.26.10, 1.27.7 and 1.28.3 mend the fault.'
  run:
  - {disrupts: 'kubectl -n {object_ns} scale {workload} --replicas=0', if: 'to stop the workload'}
  - {changes: 'kubectl -n {object_ns} scale {workload} --replicas=<former number>', if: 'when its pods are gone and the volume is detached from the node'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1": volumeattachments.storage.k8s.io "csi-1" is forbidden: User "system:node:node-a" cannot get resource "volumeattachments" in API group "storage.k8s.io" at the cluster scope: no relationship found between node ''node-a'' and this object'
  source: https://github.com/kubernetes/kubernetes/issues/120571
- says: 'SELinuxLabel "{label}" conflicts with pod {other} that uses the same volume'
  weak: true
  lasts: true
  means: 'this pod and {other} use the same volume with different SELinux labels, and on one node only one of them may read it'
  cure: 'Give both pods the same spec.securityContext.seLinuxOptions.level. If they must differ, set seLinuxChangePolicy: Recursive in both, or keep them on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions.level']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the workloads of both pods, with the same level'}
  seen: 'SELinuxLabel "system_u:object_r:container_file_t:s0:c1,c2" conflicts with pod web-2 that uses the same volume as this pod with SELinuxLabel "system_u:object_r:container_file_t:s0:c3,c4". If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/selinuxwarning/cache/conflict.go
- says: '(24) Too many open files'
  if: ['Node status.nodeInfo.containerRuntimeVersion has containerd://2']
  lasts: true
  means: 'containerd 2 hands its containers the limit of 1024 open files that systemd sets, where older releases gave a million'
  cure: 'Set LimitNOFILE=1048576 for containerd on every node (systemctl edit containerd), restart containerd, then restart the Ceph pods one after the other. Do not write infinity.'
  run:
  - {changes: 'mkdir -p /etc/systemd/system/containerd.service.d && printf ''[Service]\nLimitNOFILE=1048576\n'' > /etc/systemd/system/containerd.service.d/nofile.conf', on: '{node}'}
  - {disrupts: 'systemctl daemon-reload && systemctl restart containerd', on: '{node}'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then, one pod of Ceph after the other'}
  seen: 'bdev(0x55d0 /var/lib/ceph/osd/ceph-3/block) open open got: (24) Too many open files'
  source: https://github.com/moby/moby/issues/51485
- says: 'cannot get resource "persistentvolumes" {...}no relationship found between node ''{name}'' and this object'
  lasts: true
  means: 'the volume does not name the claim of this pod (spec.claimRef), as happens when volumes and claims were restored or written by hand, so the node may not read it'
  cure: 'Write namespace, name and uid of the claim into spec.claimRef of the PersistentVolume; the claim itself must name the volume in spec.volumeName. Set its reclaim policy to Retain before you change anything.'
  look: ['PersistentVolume/{pv} spec.claimRef']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"claimRef":{"namespace":"{claim_ns}","name":"{claim}","uid":"<uid>"}}}''', if: 'then, if no other claim owns the volume'}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC apps/data: failed to fetch PV pv-1 from API server: persistentvolumes "pv-1" is forbidden: User "system:node:node-a" cannot get resource "persistentvolumes" in API group "" at the cluster scope: no relationship found between node ''node-a'' and this object'
  source: https://github.com/kubernetes-sigs/kind/issues/3793
- says: 'unrecognized feature gate: {gate}'
  in: [kube-apiserver, kube-controller-manager, kube-scheduler]
  lasts: true
  means: 'this release of Kubernetes has dropped the switch {gate}, which the configuration of the control plane still sets'
  cure: 'Remove {gate} from --feature-gates in the configuration of the control plane and of the kubelets, then go on with the upgrade. On Talos it stands under cluster.apiServer.extraArgs of the machine configuration.'
  seen: 'E0601 05:14:46.761948 1 run.go:72] "command failed" err="unrecognized feature gate: UserNamespacesPodSecurityStandards"'
  source: https://github.com/siderolabs/talos/issues/13480
- says: 'failed to find runtime handler {handler} from runtime list'
  lasts: true
  means: 'the pod asks for the runtime {handler} (RuntimeClass), which CRI-O on this node does not know'
  cure: 'Install {handler} on the node and name it under crio.runtime.runtimes in /etc/crio/crio.conf.d, or remove runtimeClassName from the pod. Pods of Rook and of the CSI drivers need none.'
  look: ['Object spec.runtimeClassName']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"runtimeClassName":null}}}}''', if: 'if a workload of your own does without that runtime'}
  - {reads: 'crio status config | grep -A3 "crio.runtime.runtimes"', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to find runtime handler kata from runtime list map[crun:0xc000 runc:0xc001]'
  source: https://github.com/cri-o/cri-o/blob/main/internal/oci/oci.go
- says: 'skipping creation of OSDs on nodes [{...}]: placement settings do not match'
  lasts: true
  means: 'the nodes do not have the labels that the placement of the OSDs asks for, or they have a taint that it does not tolerate; for Rook a taint PreferNoSchedule counts as much as NoSchedule'
  cure: 'Look at the taints of the nodes. Tools that upgrade nodes set some for a while (tuppr.home-operations.com/outdated, node.cluster.x-k8s.io/outdated-revision): finish or cancel the upgrade, or tolerate the taint in spec.placement.osd of the CephCluster. Until then Rook neither makes nor updates OSDs there; those that run are not touched.'
  look: ['CephCluster spec.placement.osd', 'Node spec.taints.*.key']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'to tolerate the taint in spec.placement.osd'}
  seen: 'op-k8sutil: skipping creation of OSDs on nodes [node-a node-b]: placement settings do not match'
  source: https://github.com/axeII/home-ops/issues/3866
- says: 'skipping creation of OSDs on nodes [{...}]: node is not ready'
  means: 'the nodes are not Ready, and Rook makes and updates OSDs only on nodes that are'
  cure: 'Bring the nodes back first: look at their kubelet, container runtime and network plugin. Rook goes on by itself at its next round; restart rook-ceph-operator if you do not want to wait.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the nodes are Ready, in order not to wait'}
  seen: 'op-k8sutil: skipping creation of OSDs on nodes [node-a]: node is not ready'
  source: https://github.com/rook/rook/blob/master/pkg/operator/k8sutil/node.go
- says: 'cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  in: [rook-ceph-mgr]
  lasts: true
  releases: 'rook <1.18.9'
  means: 'this cluster checks who may own what, as OpenShift does, and the container watch-active of the Ceph manager lacks a right for that, so the services of the manager keep pointing to the wrong pod'
  cure: 'Upgrade Rook to 1.18.9 or later with its roles. Until then add cephclusters/finalizers with the verb update to the Role rook-ceph-mgr.'
  run:
  - {changes: 'kubectl -n {ns} patch role rook-ceph-mgr --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["ceph.rook.io"],"resources":["cephclusters/finalizers"],"verbs":["update"]}}]'''}
  seen: 'services "rook-ceph-mgr" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/rook/rook/commit/54594126e
- says: 'mapping key "{key}" already defined at line'
  lasts: true
  releases: 'rook >=1.18.5, rook <1.18.6'
  means: 'the charts of Rook 1.18.5 write the label {key} twice, which Flux, Kustomize and other strict readers refuse'
  cure: 'Take the charts of Rook 1.18.6 or later. The cluster itself is not touched, since nothing was applied.'
  seen: 'Helm upgrade failed: error while running post render on files: yaml: unmarshal errors: line 30: mapping key "operator" already defined at line 28'
  source: https://github.com/rook/rook/commit/ca6a2cbff
- says: 'unknown version specified'
  lasts: true
  means: 'crun before 1.14.3 refuses every container that a newer CRI-O describes by a later version of the OCI rules'
  cure: 'Upgrade crun on the node to 1.14.3 or later. Ubuntu 24.04 brings an older one: take the package of CRI-O or of the crun releases.'
  run:
  - {reads: 'crun --version', on: '{node}'}
  seen: 'Error: container create failed: unknown version specified'
  source: https://github.com/containers/crun/blob/main/NEWS
- says: 'kernel version "{version}" does not support recursive read-only mounts'
  lasts: true
  means: 'the pod asks for mounts that are read-only all the way down (recursiveReadOnly: Enabled), which need kernel 5.12, and this node runs {version}'
  cure: 'Set recursiveReadOnly: IfPossible in the volumeMounts of the pod, or upgrade the kernel of the node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for a workload of your own, to set recursiveReadOnly to IfPossible'}
  seen: 'kernel version "5.10.0" does not support recursive read-only mounts'
  source: https://github.com/cri-o/cri-o/blob/main/pkg/config/config_linux.go
- says: 'cannot decrease memory limit to {limit} bytes: current usage is {usage} bytes'
  lasts: true
  means: 'the memory limit of a running container shall go down to {limit} bytes, and the container uses {usage} already'
  cure: 'Choose a limit above what the container uses, or delete the pod, so that it starts with the new one. For an OSD lower osd_memory_target first and wait until its memory has gone down.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph tell osd.{osd} config set osd_memory_target <bytes>', if: 'for an OSD, first, in the running daemon, as its memory request overrides ceph config set'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'or, to start it with the new limit'}
  seen: 'cannot decrease memory limit to 2147483648 bytes: current usage is 3221225472 bytes'
  source: https://github.com/cri-o/cri-o/blob/main/server/container_update_resources_linux.go
- says: 'PVC {claim} was not created for pod {pod} (pod is not owner)'
  lasts: true
  means: 'the pod wants a volume of its own (ephemeral), and a claim with the name that it would get, {claim}, exists already and belongs to something else'
  cure: 'Look what {claim} holds and who uses it. If nobody needs it, delete it, and the pod goes on; else rename the volume in the pod or the pod itself.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to rename the volume in a workload of your own'}
  seen: 'PVC apps/web-scratch was not created for pod apps/web (pod is not owner)'
  source: https://github.com/kubernetes/component-helpers/blob/master/storage/ephemeral/ephemeral.go
- says: 'SELinuxLabel"{label}" conflicts with another pod that uses the same volume'
  weak: true
  lasts: true
  means: 'a pod in another namespace uses the same volume with another SELinux label, and on one node only one of them may read it'
  cure: 'Find the other pod by the volumeHandle of the volume. Give both the same seLinuxOptions.level, or set seLinuxChangePolicy: Recursive in both, or keep them on different nodes.'
  look: ['Object spec.securityContext.seLinuxOptions.level']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxOptions":{"level":"<level>"}}}}}}''', if: 'for the workloads of both pods, with the same level'}
  seen: 'SELinuxLabel"system_u:object_r:container_file_t:s0:c1,c2" conflicts with another pod that uses the same volume as this pod with a different SELinuxLabel. If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/selinuxwarning/cache/conflict.go
- says: 'SELinuxChangePolicy "{policy}" conflicts with pod {other} that uses the same volume'
  weak: true
  lasts: true
  means: 'this pod and {other} use the same volume, and one has its files labelled one by one and the other by a mount option, which exclude each other on one node'
  cure: 'Set the same spec.securityContext.seLinuxChangePolicy in both pods; Recursive works with every volume.'
  look: ['Object spec.securityContext.seLinuxChangePolicy']
  run:
  - {changes: 'kubectl -n <namespace> patch <workload> --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"seLinuxChangePolicy":"Recursive"}}}}}''', if: 'for the workloads of both pods'}
  seen: 'SELinuxChangePolicy "Recursive" conflicts with pod web-2 that uses the same volume as this pod with SELinuxChangePolicy "MountOption". If both pods land on the same node, only one of them may access the volume.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/selinuxwarning/cache/conflict.go
- says: 'error processing PVC {claim}: PVC is being deleted'
  lasts: true
  means: 'claim {claim} was deleted while this pod still uses it; a running pod keeps it alive, but a new one may not start with it'
  cure: 'Copy the data away from a pod that still has it mounted, if it is needed: the claim and, with reclaim policy Delete, its data go when the last pod ends. Set persistentVolumeReclaimPolicy: Retain of its PersistentVolume at once to keep the data.'
  look: ['PersistentVolume/{pv} spec.persistentVolumeReclaimPolicy']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC default/data: PVC is being deleted'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'error processing PVC {claim}: PVC is not bound'
  lasts: true
  means: 'claim {claim} has no volume yet, and the pod was put on its node without the scheduler, which would have waited'
  cure: Do not set spec.nodeName in the pod; use a node selector instead, since claims with WaitForFirstConsumer get their volume only when the scheduler places a pod. If the claim still stays Pending, create its missing StorageClass or get the provisioner to run; its own events tell which.
  look: ['StorageClass/{storageclass} volumeBindingMode']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"nodeName":null,"nodeSelector":{"kubernetes.io/hostname":"{node}"}}}}}''', if: 'if the template of a workload of your own sets nodeName'}
  seen: 'failed to process volumes=[data]: error processing PVC default/data: PVC is not bound'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'to requested PersistentVolumeClaim "{claim}" due to incompatible volumeMode'
  lasts: true
  means: 'the PersistentVolume that claim {claim} names is a raw block device and the claim wants a file system, or the other way round'
  cure: 'Set the same spec.volumeMode in claim and PersistentVolume; it can be set only when they are made. Set the reclaim policy of the volume to Retain before you make either again.'
  look: ['PersistentVolumeClaim/{object_ns}/{claim} spec.volumeMode']
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}''', if: 'for the volume that the claim names, before either is made again'}
  seen: 'Cannot bind PersistentVolume to requested PersistentVolumeClaim "data" due to incompatible volumeMode.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/volume/persistentvolume/pv_controller.go
- says: 'waiting for first consumer to be created before binding'
  weak: true
  means: 'no pod uses the claim yet, and its StorageClass makes a volume only when one does (WaitForFirstConsumer)'
  cure: 'This is as it should be; start a pod that uses the claim. If there is one, its own events tell why it does not get a node. A tool that waits for the claim before it starts the pod, like Argo CD sync waves, must not.'
  seen: 'waiting for first consumer to be created before binding'
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode
- says: 'kubernetes.io/pvc-protection in {count} resource instances'
  lasts: true
  means: '{count} claims of the namespace cannot go, since pods still use them'
  cure: 'See who uses them (Used By in "kubectl describe pvc") and delete those pods, also finished ones. If a pod hangs in Terminating on a node that is down, bring the node back or mark it out of service. Do not take the finalizer off while a pod may write.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pods that use them>', if: 'only if the data of the claims may go with them'}
  - {disrupts: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'if such a pod hangs on a node that is powered off'}
  seen: 'Some content in the namespace has finalizers remaining: kubernetes.io/pvc-protection in 3 resource instances'
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection
- says: 'node affinity doesn''t match node "{node_name}": no matching NodeSelectorTerms'
  lasts: true
  means: 'the volume of the pod may be used only in certain zones or on certain nodes, and {node_name}, for which the pod was meant, is not one of them'
  cure: 'Compare spec.nodeAffinity of the PersistentVolume with the labels of the nodes. If labels of the nodes were changed or lost, put them back; the pod then finds its place by itself.'
  look: ['PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions']
  run:
  - {changes: 'kubectl label node <node> --overwrite <label>=<former value>', if: 'if the node has lost a label'}
  seen: 'running PreBind plugin "VolumeBinding": binding volumes: pv "pvc-1" node affinity doesn''t match node "worker1": no matching NodeSelectorTerms'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- says: 'failed to fetch PVC from API server: persistentvolumeclaims "{claim}" not found'
  lasts: true
  means: 'claim {claim}, which the pod uses, was deleted after the pod had got its node'
  cure: 'Create the claim again under this name. If its PersistentVolume still exists as Released, remove spec.claimRef.uid there and name the volume in spec.volumeName of the claim, so that the old data comes back.'
  run:
  - {changes: 'kubectl patch pv <volume> --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain","claimRef":{"uid":null,"resourceVersion":null}}}''', if: 'if its volume is Released, to keep it for a new claim of this name'}
  - {changes: 'kubectl -n {object_ns} create -f <file>', if: 'with the manifest of the claim (for an old volume with its name in spec.volumeName)'}
  seen: 'error processing PVC default/data: failed to fetch PVC from API server: persistentvolumeclaims "data" not found'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
- says: 'unsigned module loading is restricted'
  lasts: true
  means: 'the node started with Secure Boot, so its kernel loads only modules with a signature that it trusts'
  cure: 'Use the kernel and modules of the distribution, which are signed, or sign your own module and enrol its key with "mokutil --import"; else switch Secure Boot off in the firmware of the node.'
  seen: 'Lockdown: modprobe: unsigned module loading is restricted; see man kernel_lockdown.7'
  source: https://man7.org/linux/man-pages/man7/kernel_lockdown.7.html
- says: 'Cannot enforce AppArmor: AppArmor is not enabled on the host'
  lasts: true
  means: 'the pod asks for an AppArmor profile, and this node runs without AppArmor'
  cure: 'Take the AppArmor profile out of the pod (securityContext.appArmorProfile or the annotation container.apparmor.security.beta.kubernetes.io), or let it run only on nodes that have AppArmor.'
  look: ['Object spec.securityContext.appArmorProfile']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if a workload of your own may run without the profile'}
  seen: 'Cannot enforce AppArmor: AppArmor is not enabled on the host'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/security/apparmor/validate.go
- says: 'dial tcp: lookup {host}: no such host'
  lasts: true
  means: 'the name server of this node or pod does not know {host}'
  cure: 'For an image pull ask on the node ("getent hosts {host}") and correct its name server; for a pod look at CoreDNS. If {host} is mistyped, correct it where it is set. Without internet, set up a mirror of the registry.'
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {changes: 'resolvectl dns <interface> <server>', on: '{node}', if: 'if the node asks a wrong name server, with systemd-resolved and until the next boot'}
  - {reads: 'getent hosts {host}', on: '{node}'}
  seen: 'failed to do request: Head "https://registry.k8s.io/v2/sig-storage/csi-attacher/manifests/v4.8.0": dial tcp: lookup registry.k8s.io: no such host'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
- says: 'failed to pull and unpack image "{image}": {...}context canceled'
  means: 'the download of {image} stood still for minutes, so containerd gave it up: the way to the registry is very slow or breaks off'
  cure: 'The kubelet tries again by itself. If it never gets through, fetch the image from a mirror nearer to the cluster, look at proxy and MTU of the node, or raise image_pull_progress_timeout in the configuration of containerd.'
  run:
  - {changes: 'crictl pull {image}', on: '{node}', if: 'to see where the download stops'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": rpc error: code = Canceled desc = failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": context canceled'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/images/image_pull.go
- says: 'cannot setuid to unmapped uid {uid} in user namespace'
  lasts: true
  means: 'the container shall run as user {uid}, whom the node does not have: the pod has users of its own (hostUsers: false), or the node itself is an unprivileged container'
  cure: 'Choose a user below 65536 in runAsUser. If the node is a container (LXC, Proxmox, rootless), give it a larger range of users in /etc/subuid and /etc/subgid, or run the node as a virtual machine; Ceph and CSI need that anyway.'
  seen: 'runc create failed: unable to start container process: error during container init: cannot setuid to unmapped uid 1000660000 in user namespace'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/init_linux.go
- says: 'is specified but is not in allowed_devices'
  lasts: true
  means: 'an annotation of the pod asks CRI-O for a device of the node that its configuration does not allow'
  cure: 'Add the device to allowed_devices in /etc/crio/crio.conf.d on the nodes where the pod may run and restart CRI-O, or take the annotation io.kubernetes.cri-o.Devices off the pod.'
  run:
  - {disrupts: 'systemctl restart crio', on: '{node}', if: 'after adding the device to allowed_devices'}
  seen: 'device /dev/fuse is specified but is not in allowed_devices'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/device/device_linux.go
- says: 'fs.may_detach_mounts sysctl: expected 1'
  lasts: true
  means: 'the kernel of this node (RHEL or CentOS 7) keeps mounts busy in other containers, so volumes and containers cannot be removed'
  cure: 'Run "sysctl -w fs.may_detach_mounts=1" on the node and write the line into a file below /etc/sysctl.d. What hangs now goes after a reboot of the node.'
  run:
  - {changes: 'echo ''fs.may_detach_mounts=1'' > /etc/sysctl.d/90-detach-mounts.conf && sysctl -p /etc/sysctl.d/90-detach-mounts.conf', on: '{node}'}
  seen: 'fs.may_detach_mounts sysctl: expected 1, got 0; this may result in "device or resource busy" errors while stopping or removing containers'
  source: https://github.com/cri-o/cri-o/blob/main/internal/config/node/sysctl_linux.go
- says: 'runtime handler does not support recursive read-only mounts'
  lasts: true
  means: 'the pod asks for mounts that are read-only all the way down (recursiveReadOnly: Enabled), which the container runtime of this node cannot do'
  cure: 'Set recursiveReadOnly: IfPossible at the volumeMounts of the pod, or upgrade runc to 1.1 (crun to 1.4) and the kernel to 5.12 or later on this node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for a workload of your own, to set recursiveReadOnly to IfPossible'}
  seen: 'runtime handler does not support recursive read-only mounts (hostPath="/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount")'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/opts/spec_linux_opts.go
- says: 'requested but CDI support is explicitly disabled'
  lasts: true
  means: 'the pod shall get a device by the Container Device Interface, which is switched off in the configuration of containerd on this node'
  cure: 'Set enable_cdi = true in the CRI section of /etc/containerd/config.toml and restart containerd.'
  run:
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'after setting enable_cdi'}
  seen: 'CDI devices (vendor.com/device=0) requested but CDI support is explicitly disabled'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/container_create_linux.go
- says: 'cgroup namespaces aren''t enabled in the kernel'
  lasts: true
  means: 'the kernel of this node was built without cgroup namespaces, which containers here need'
  cure: 'Install the standard kernel of the distribution (4.6 or later), or build yours with CONFIG_CGROUPS and CONFIG_NAMESPACES.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'runc create failed: cgroup namespaces aren''t enabled in the kernel'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/validate/validator.go
- says: 'cannot be mounted because it is inside /proc'
  lasts: true
  means: 'the pod mounts a file or folder below /proc of the container, which runc forbids, since it could be used to break out'
  cure: 'Mount it at another path, for example /host/proc, and tell the program to look there. Only the files of lxcfs (/proc/cpuinfo, /proc/meminfo and the like) may lie there.'
  seen: 'error mounting "/run/data" to rootfs at "/proc/data": check proc-safety of /proc/data mount: "/proc/data" cannot be mounted because it is inside /proc'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/rootfs_linux.go
- says: 'storageclass.storage.k8s.io "{sclass}" not found'
  lasts: true
  means: 'the claim asks for StorageClass {sclass}, which does not exist'
  cure: 'Create StorageClass {sclass}: the waiting claim then gets its volume by itself. Or make the claim again with one that exists; the class of a claim cannot be changed.'
  run:
  - {changes: 'kubectl create -f <file>', if: 'with the manifest of StorageClass {sclass}'}
  seen: 'storageclass.storage.k8s.io "rook-ceph-block" not found'
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/
- says: 'csinodes.storage.k8s.io "{node_name}" not found'
  lasts: true
  means: 'Kubernetes has no list of the CSI drivers of node {node_name}: its kubelet has not written it, or the node was removed from the cluster'
  cure: 'See whether the node exists and is Ready. If so, restart its kubelet, which writes the CSINode object again; the node plugins then register there.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node_name}', if: 'if the node exists and is Ready'}
  seen: 'could not find CSINode: csinodes.storage.k8s.io "worker1" not found'
  source: https://github.com/kubernetes-csi/external-attacher/blob/master/pkg/controller/csi_handler.go
- says: 'failed to do request: {method} "{url}": dial tcp {address}: connect: connection refused'
  lasts: true
  means: 'nothing answers at {address}, where this node looks for the registry of the image'
  cure: 'See whether the registry runs, and whether name and port are right: a mirror set for the container runtime (hosts.toml, registries.yaml) or a proxy may send the node to the wrong address.'
  run:
  - {reads: 'grep -rsE ''^server|\[host\.'' /etc/containerd/certs.d --include=hosts.toml', on: '{node}'}
  seen: 'failed to pull and unpack image "registry.local/ceph/ceph:v19": failed to resolve reference "registry.local/ceph/ceph:v19": failed to do request: Head "https://registry.local/v2/ceph/ceph/manifests/v19": dial tcp 10.0.0.5:443: connect: connection refused'
  source: https://github.com/containerd/containerd/blob/main/docs/hosts.md
- says: 'didn''t match pod topology spread constraints (missing required label)'
  lasts: true
  means: 'the nodes lack the label over which the pods shall be spread (topologyKey), and a node without it takes none of them'
  cure: 'Give every storage node the label that topologyKey names, for example topology.kubernetes.io/zone, or correct topologyKey in topologySpreadConstraints: for Ceph daemons these stand in spec.placement of the CephCluster or in its storageClassDeviceSets.'
  look: ['Object spec.topologySpreadConstraints.*.topologyKey']
  run:
  - {changes: 'kubectl label node <node> <topology key>=<zone>', if: 'for each storage node'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, for daemons of Ceph, to correct topologyKey'}
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints (missing required label).'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- says: 'node(s) didn''t satisfy plugin(s) [{...}] simultaneously'
  lasts: true
  means: 'two rules of this pod each name other nodes, mostly its node affinity and the node on which its local volume lies'
  cure: 'Compare nodeAffinity of the PersistentVolume with nodeSelector and affinity of the pod, and let the pod go where its volume is: for Ceph daemons by spec.placement of the CephCluster. Do not delete the volume for that.'
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'Object spec.nodeSelector'
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to allow the node of the volume in spec.placement'}
  seen: '0/6 nodes are available: 6 node(s) didn''t satisfy plugin(s) [NodeAffinity VolumeBinding] simultaneously.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/runtime/framework.go
- says: 'no nodes available to schedule pods'
  means: 'no node is registered in this cluster'
  cure: 'See whether the Node objects are there. If they are gone, restart the kubelet on each machine, which registers it again; the disks of Ceph are not touched by that.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: 'each node', if: 'if the Node objects are gone'}
  seen: 'no nodes available to schedule pods'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/schedule_one.go
- says: 'Insufficient {vendor}/{device}'
  means: 'no free node offers as many devices of the kind in the message as this pod asks for'
  cure: 'See in allocatable of the nodes how many there are. If it is 0 or absent, the device plugin that announces them does not run there or finds no device; for SR-IOV networks compare resourceName of the SriovNetworkNodePolicy with that of the NetworkAttachmentDefinition.'
  look: ['Node status.allocatable']
  seen: '0/3 nodes are available: 3 Insufficient nvidia.com/gpu. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- says: 'waiting for ephemeral volume controller to create the persistentvolumeclaim "{claim}"'
  weak: true
  means: 'this pod gets a volume of its own each time it is made, and its claim {claim} does not exist yet'
  cure: 'That takes a moment. If it stays, the kube-controller-manager may not create the claim: look for a ResourceQuota of the namespace, and for an older claim of this name.'
  seen: '0/3 nodes are available: waiting for ephemeral volume controller to create the persistentvolumeclaim "app-0-scratch".'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- says: 'The container could not be located when the pod was'
  weak: true
  means: 'the container was gone when the kubelet came to look at it, mostly after a crash or restart of its node, so nobody knows how it ended'
  cure: 'The exit code 137 stands here only for "unknown". See when and why the node restarted. Ended pods with the status ContainerStatusUnknown can be deleted; their volumes are not touched.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'if the pod has ended'}
  - {reads: 'journalctl -b -1 -n 50 --no-pager', on: '{node}'}
  seen: 'The container could not be located when the pod was deleted.  The container used to be Running'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go
- says: 'Container runtime did not kill the pod within specified grace period'
  weak: true
  lasts: true
  means: 'a process of this pod did not end in time when it was killed, as it happens when it waits for a volume that no longer answers'
  cure: 'See whether Ceph serves the volume (ceph status, OSDs that are down, a full pool) and repair that first: the process then ends by itself. Only if the volume cannot come back, drain the node and reboot it.'
  run:
  - {reads: 'ps -eo pid,stat,wchan:32,args | grep " D"', on: '{node}'}
  seen: 'Container runtime did not kill the pod within specified grace period.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pod_workers.go
- says: 'cannot find volume "{volume}" to mount into container "{container}"'
  weak: true
  restart_cures: true
  means: 'the kubelet starts container {container} before it has volume {volume} at hand, as after its own restart or while the pod is deleted'
  cure: 'Nothing is to be done for a pod that ends anyway. Else delete the pod, so that its controller makes it anew; if it says the same again, restart the kubelet of the node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'unless the pod ends anyway'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the new one says the same'}
  seen: 'Error: cannot find volume "data" to mount into container "app"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_pods.go
- says: 'the device "{device}" is still referenced from other Pods'
  means: 'another pod on this node still holds the same raw block volume, so the node keeps it mapped'
  cure: 'End that pod first; the message names its files. If no such pod exists any more, restart the kubelet of the node, which then cleans up. Do not unmap the disk by hand while a process has it open.'
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if no pod holds the volume any more'}
  seen: 'UnmapDevice.GetDeviceBindMountRefs check failed for volume "pvc-1": the device "/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/pvc-1/dev" is still referenced from other Pods [/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/pvc-1/dev/8d6f]'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'the device is in use when it was no longer expected to be in use'
  lasts: true
  means: 'a program on the node itself still has the disk of this volume open, mostly LVM or multipath that took what it found on it'
  cure: 'Find the holder with lsblk and fuser on the node. Deactivate a volume group that belongs to the volume (vgchange -an NAME), and let a filter in /etc/lvm/lvm.conf and a blacklist in /etc/multipath.conf leave out rbd devices. The kubelet then goes on by itself.'
  run:
  - {disrupts: 'vgchange -an <group>', on: '{node}', if: 'only for a volume group that lies on this volume'}
  - {reads: 'lsblk', on: '{node}'}
  seen: 'UnmountDevice failed for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001-0009-rook-ceph-1") on node "worker-1" : the device is in use when it was no longer expected to be in use'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'Volume not attached according to node status'
  weak: true
  means: 'the control plane has not written into the status of the node yet that the volume is attached'
  cure: 'That takes some seconds. If it stays, look at the VolumeAttachment of the volume: without one, the kube-controller-manager is stuck; with an error in it, the CSI driver says there what is wrong.'
  seen: 'Volume not attached according to node status for volume "pvc-1" (UniqueName: "kubernetes.io/csi/rook-ceph.rbd.csi.ceph.com^0001-0009-rook-ceph-1") pod "app-0" (UID: "1")'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/operationexecutor/operation_generator.go
- says: 'RegisterPlugin error -- failed to get plugin info using RPC GetInfo at socket {socket}'
  means: 'socket {socket} of a CSI driver is there, but its registrar does not answer, as after a crash of the node plugin'
  cure: 'Delete the node plugin pod of this driver on the node; the new one registers the driver again, and volumes that are mounted stay. If the driver was removed from the cluster, delete the leftover socket on the node.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'for the node plugin of this driver on the node'}
  - {changes: 'rm {socket}', on: '{node}', if: 'only if the driver was removed'}
  seen: 'RegisterPlugin error -- failed to get plugin info using RPC GetInfo at socket /var/lib/kubelet/plugins_registry/rook-ceph.rbd.csi.ceph.com-reg.sock, err: rpc error: code = Unavailable'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/pluginmanager/operationexecutor/operation_generator.go
- says: 'no deletable volume plugin matched'
  lasts: true
  means: 'nothing can delete this volume by itself: local volumes and others made by hand have no driver that does it'
  cure: 'Set persistentVolumeReclaimPolicy: Retain at such volumes. To use the disk again, make sure first that no OSD or monitor needs what is on it, then clean it on its node, delete the PersistentVolume and create it anew.'
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  seen: 'error getting deleter volume plugin for volume "local-pv-1": no deletable volume plugin matched'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/plugins.go
- says: 'forbidden sysctl: "{sysctl}" not allowed with host {namespace} enabled'
  lasts: true
  means: 'the pod shares the {namespace} namespace of its node, so it may not set {sysctl} for itself'
  cure: 'Set {sysctl} on the nodes instead, in a file below /etc/sysctl.d, and take it out of securityContext.sysctls of the pod. Ceph daemons are such pods when spec.network.provider is host.'
  look: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to take it out of a workload of your own'}
  seen: 'SysctlForbidden: forbidden sysctl: "net.core.somaxconn" not allowed with host net enabled'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/sysctl/allowlist.go
- says: 'sysctl "{sysctl}" is not in a separate kernel namespace'
  lasts: true
  means: '{sysctl} counts for the whole node, so a container cannot set it for itself'
  cure: 'Take it out of securityContext.sysctls of the pod and set it on the nodes in a file below /etc/sysctl.d. That is also the way for fs.aio-max-nr and kernel.pid_max, which nodes with many OSDs need higher.'
  look: ['Object spec.securityContext.sysctls']
  run:
  - {changes: 'echo ''{sysctl}=<value>'' >> /etc/sysctl.d/90-pods.conf && sysctl -p /etc/sysctl.d/90-pods.conf', on: '{node}', if: 'if the node needs the value'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to take it out of a workload of your own'}
  seen: 'runc create failed: sysctl "fs.aio-max-nr" is not in a separate kernel namespace'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/validate/validator.go
- says: 'invalid kernel flag: {flag}, expected value: {wanted}, actual value: {actual}'
  lasts: true
  means: 'the kubelet shall insist on its kernel settings (protectKernelDefaults), and {flag} of this node is {actual} instead of {wanted}'
  cure: 'Set {flag} on the node in a file below /etc/sysctl.d, load it with "sysctl --system" and restart the kubelet. RKE2 with a CIS profile brings such a file (rke2-cis-sysctl.conf) that must be copied there by hand.'
  run:
  - {changes: 'echo ''{flag}={wanted}'' >> /etc/sysctl.d/90-kubelet.conf && sysctl -p /etc/sysctl.d/90-kubelet.conf', on: '{node}'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'then (on RKE2 rke2-server or rke2-agent)'}
  seen: '"Failed to start ContainerManager" err="[invalid kernel flag: vm/overcommit_memory, expected value: 1, actual value: 0]"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/container_manager_linux.go
- says: 'cgroup [{...}] has some missing controllers:'
  lasts: true
  means: 'the kernel of this node does not offer the control groups that the kubelet needs'
  cure: 'Switch them on at boot: on a Raspberry Pi add cgroup_enable=cpuset cgroup_enable=memory cgroup_memory=1 to the kernel command line and reboot. If the node itself is a container, its host must delegate these controllers.'
  run:
  - {reads: 'cat /sys/fs/cgroup/cgroup.controllers', on: '{node}'}
  seen: '"Failed to start ContainerManager" err="invalid configuration: cgroup [\"kubepods\"] has some missing controllers: cpuset, memory"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/cgroup_v2_manager_linux.go
- says: 'Expected capacity >= reservation'
  lasts: true
  means: 'more is reserved for the system on this node (kubeReserved, systemReserved) than the node has'
  cure: 'Lower kubeReserved, systemReserved and evictionHard in the configuration of the kubelet of this node, and restart it. Look for a missing unit, too.'
  look: ['Node status.capacity']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after lowering the reservations'}
  seen: 'Resource "memory" has a reservation of {{21474836480 0} {<nil>} 20Gi BinarySI} but capacity of {{8323129344 0} {<nil>} 8128056Ki BinarySI}. Expected capacity >= reservation.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/node_container_manager_linux.go
- says: 'SMT Alignment Error: requested {count} cpus not multiple cpus per core = {threads}'
  lasts: true
  means: 'the kubelet of this node gives away whole cores only (full-pcpus-only), which are {threads} CPUs each, and the pod asks for {count}'
  cure: 'Ask for a multiple of {threads} CPUs, for Ceph daemons in spec.resources of the CephCluster. Or ask for a fraction such as 1500m, which does not pin the pod to cores. Delete the failed pod afterwards.'
  look: ['Object spec.containers.*.resources.requests.cpu']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to change its CPUs in spec.resources'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then, to remove the failed pod'}
  seen: 'SMTAlignmentError: SMT Alignment Error: requested 3 cpus not multiple cpus per core = 2'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/cm/cpumanager/policy_static.go
- says: 'kubelet does not have ClusterDNS IP configured and cannot create Pod using'
  lasts: true
  means: 'the kubelet of this node does not know the DNS server of the cluster, so its pods cannot find services by name'
  cure: 'Set clusterDNS and clusterDomain in the configuration of the kubelet as on the other nodes (the address of the service kube-dns), restart it, and then restart the pods of this node.'
  look: ['Service/kube-system/kube-dns spec.clusterIP']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting clusterDNS and clusterDomain'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'then, one pod of the node after the other'}
  seen: 'pod: "app-0_default(1)". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/network/dns/dns.go
- says: 'Nameserver limits were exceeded, some nameservers have been omitted'
  weak: true
  means: 'the node has more than three DNS servers in its resolv.conf, and pods get only the first three'
  cure: 'That matters only if names are not found and the right server is the fourth or later. Then leave three servers in the resolv.conf of the node, or give the kubelet a file of its own with resolvConf.'
  seen: 'DNSConfigForming: Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 10.0.0.1 10.0.0.2 10.0.0.3'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/network/dns/dns.go
- says: 'node IP: "{ip}" not found in the host''s network interfaces'
  lasts: true
  means: 'the kubelet shall use the address {ip}, which this node no longer has'
  cure: 'Give the node its old address back: monitors of Ceph on the host network keep theirs for good. Else correct --node-ip of the kubelet, restart it, and let Rook replace the monitor of this node.'
  run:
  - {reads: 'ip -brief address', on: '{node}'}
  seen: '"Failed to set some node status fields" err="failed to validate nodeIP: node IP: \"10.0.0.5\" not found in the host''s network interfaces" node="worker-1"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_node_status.go
- says: 'can''t set `spec.hostUsers: false`,'
  lasts: true
  means: 'the pod asks for users of its own (hostUsers: false), which the container runtime of this node cannot give'
  cure: 'Remove hostUsers: false from the pod template. Or upgrade the nodes: it needs containerd 2.0 or CRI-O 1.25, runc 1.2 or crun 1.9, and Linux 6.3.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  seen: 'Failed to create pod sandbox: can''t set `spec.hostUsers: false`, RuntimeClass handler "runc" does not support user namespaces'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/userns/userns_manager.go
- says: 'user namespaces is not supported by the runtime'
  lasts: true
  means: 'the pod asks for users of its own (hostUsers: false), which the container runtime of this node is too old for'
  cure: 'Remove hostUsers: false from the pod template, or upgrade the nodes to containerd 2.0 or CRI-O 1.25 or later.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  seen: 'Failed to create pod sandbox: user namespaces is not supported by the runtime'
  source: https://github.com/kubernetes/enhancements/blob/master/keps/sig-node/127-user-namespaces/README.md
- says: 'not within volume path "{path}"'
  lasts: true
  means: 'subPath of the pod leads by a link out of the volume, which Kubernetes forbids'
  cure: 'Name the real folder in subPath, or replace the link in the volume by a folder. To see it, mount the volume whole, without subPath.'
  look: ['Object spec.containers.*.volumeMounts.*.subPath']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for a workload of your own, to correct subPath'}
  seen: 'Error: failed to prepare subPath for volumeMount "data" of container "app": subpath "/etc" not within volume path "/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount"'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/subpath/subpath_linux.go
- says: 'Bidirectional mount propagation is available only to privileged containers'
  lasts: true
  means: 'the pod hands its mounts on to the node, as the node plugins of CSI drivers must, but is not privileged'
  cure: 'Look for a policy that takes privileged: true from pods (a mutating webhook of Kyverno, Gatekeeper or the like), and exclude the namespaces of Rook and CSI from it. For a pod of your own set privileged: true, or mountPropagation: HostToContainer if it only reads.'
  seen: 'Error creating: Pod "csi-rbdplugin-x2x4z" is invalid: spec.containers[0].volumeMounts[1].mountPropagation: Forbidden: Bidirectional mount propagation is available only to privileged containers'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'
  lasts: true
  means: 'something adds allowPrivilegeEscalation: false to a container that must be privileged, mostly a mutating policy of the cluster'
  cure: 'Exclude the namespaces of Rook and of the CSI drivers from that policy (Kyverno, Gatekeeper or the like). The pods follow by themselves within minutes.'
  seen: 'Error creating: Pod "rook-ceph-osd-prepare-worker-1-x2x4z" is invalid: spec.containers[0].securityContext: Invalid value: core.SecurityContext{}: cannot set `allowPrivilegeEscalation` to false and `privileged` to true'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'
  lasts: true
  means: 'something adds allowPrivilegeEscalation: false to a container that needs the right to mount (SYS_ADMIN), mostly a mutating policy of the cluster'
  cure: 'Exclude the namespaces of Rook and of the CSI drivers from that policy (Kyverno, Gatekeeper or the like).'
  seen: 'Error creating: Pod "csi-cephfsplugin-x2x4z" is invalid: spec.containers[0].securityContext: Invalid value: core.SecurityContext{}: cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'privileged: Forbidden: disallowed by cluster policy'
  lasts: true
  means: 'the API server runs with --allow-privileged=false, and neither OSDs nor CSI drivers work without privileged containers'
  cure: 'Start kube-apiserver with --allow-privileged=true on every control plane node. To keep other pods from it, use Pod Security labels on their namespaces.'
  seen: 'Pod "csi-rbdplugin-x2x4z" is invalid: spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'at least 1 access mode is required'
  lasts: true
  means: 'the claim does not say how its volume may be used (accessModes is empty)'
  cure: 'Set accessModes in the claim: ReadWriteOnce for RBD, ReadWriteMany for CephFS. For monitors and OSDs of Rook on volumes that is spec.accessModes of the volumeClaimTemplate in the CephCluster.'
  look: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.accessModes']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for monitors or OSDs, to set accessModes in the template of the claim'}
  seen: 'PersistentVolumeClaim "set1-data-0x2x4z" is invalid: spec.accessModes: Required value: at least 1 access mode is required'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'may not use ReadWriteOncePod with other access modes'
  lasts: true
  means: 'the claim lists ReadWriteOncePod together with another access mode, and the two exclude each other'
  cure: 'Leave only ReadWriteOncePod if one pod at a time shall use the volume, else take it out.'
  seen: 'PersistentVolumeClaim "data" is invalid: spec.accessModes: Forbidden: may not use ReadWriteOncePod with other access modes'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'
  lasts: true
  means: 'the pod wants a raw device (volumeDevices) from a volume that is no claim, such as hostPath or emptyDir'
  cure: 'Give the pod a claim with volumeMode: Block for this device, or mount the other volume with volumeMounts.'
  seen: 'Pod "app" is invalid: spec.containers[0].volumeDevices[0].name: Invalid value: "data": can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'must not already exist in volumeDevices'
  lasts: true
  means: 'the pod lists the same volume both as a folder (volumeMounts) and as a raw device (volumeDevices)'
  cure: 'Keep volumeDevices if its claim has volumeMode: Block, else keep volumeMounts.'
  look: ['PersistentVolumeClaim/{claim_ns}/{claim} spec.volumeMode']
  seen: 'Pod "app" is invalid: spec.containers[0].volumeMounts[0].name: Invalid value: "data": must not already exist in volumeDevices'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'Local volume requires node affinity'
  lasts: true
  means: 'a local PersistentVolume must say on which node its disk is (nodeAffinity), and this one does not'
  cure: 'Add spec.nodeAffinity with kubernetes.io/hostname of the node, as cluster-on-local-pvc.yaml of Rook shows it, and create the volume again.'
  seen: 'PersistentVolume "local0-0" is invalid: spec.nodeAffinity: Required value: Local volume requires node affinity'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'pod updates may not change fields other than'
  lasts: true
  means: 'a pod that runs cannot be changed, apart from its images and a few other fields'
  cure: 'Change what makes the pod: the Deployment or StatefulSet, and for pods of Rook the CephCluster, CephFilesystem or CephObjectStore. A pod without an owner must be deleted and created again; its claims stay.'
  look: ['Object metadata.ownerReferences.*.kind']
  seen: 'The Pod "rook-ceph-tools" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'nodePort: Forbidden: may not be used when `type` is ''ClusterIP'''
  lasts: true
  means: 'the service is set back to ClusterIP but still names a port of the nodes'
  cure: 'Remove nodePort from its ports. If the manifest has none, the old one is still in the object: replace the service with "kubectl replace", which for services of your own beside those of Rook is safe.'
  run:
  - {changes: 'kubectl replace -f <file>', if: 'for a service of your own, with a manifest without nodePort'}
  seen: 'Service "rook-ceph-mgr-dashboard-external-https" is invalid: spec.ports[0].nodePort: Forbidden: may not be used when `type` is ''ClusterIP'''
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'may not be specified when `value` is not empty'
  lasts: true
  means: 'one environment variable has both value and valueFrom, mostly since a manifest was merged with an older one'
  cure: 'Keep one of the two. If the manifest has only one, the other is still in the object of the cluster: send the change with "kubectl apply --server-side", or remove the old field with "kubectl edit".'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the manifest has only one of the two, to remove the old field'}
  seen: 'Deployment "app" is invalid: spec.template.spec.containers[0].env[2].valueFrom: Invalid value: "": may not be specified when `value` is not empty'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/validation/validation.go
- says: 'quantities must match the regular expression'
  weak: true
  lasts: true
  means: 'a size or amount is written in a way that Kubernetes cannot read'
  cure: 'Write a number and directly behind it one of the units k, M, G, T or Ki, Mi, Gi, Ti: 10Gi, not "10 GB" or "10gb". In objects of Rook look at resources, storage requests and quotas.'
  seen: 'CephCluster in version "v1" cannot be handled as a CephCluster: quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/resource/quantity.go
- says: '{field} in body must be of type {type}: "{given}"'
  weak: true
  means: '{field} needs a value of type {type}, and the manifest gives one of type {given}'
  cure: 'Numbers, true and false must stand without quotes, and text with them. With Helm use --set-string for text and --set for the rest. Where a list or an object is wanted, look at the example of this release of Rook.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.mon.count: Invalid value: "string": spec.mon.count in body must be of type integer: "string"'
  source: https://github.com/kubernetes/kube-openapi/blob/master/pkg/validation/errors/schema.go
- says: '{field}: Unsupported value: "{value}": supported values:'
  weak: true
  means: '{field} does not know the value "{value}"'
  cure: 'Take one of the values that the message lists; capital letters count. If the documentation names "{value}", the definitions (CRDs) in the cluster are older than it: apply crds.yaml of your release of Rook.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if the documentation of your Rook names the value, without Helm'}
  seen: 'The CephFilesystem "myfs" is invalid: spec.dataPools[0].compressionMode: Unsupported value: "on": supported values: "none", "passive", "aggressive", "force", ""'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/validation/field/errors.go
- says: 'a lowercase RFC 1123 {kind} must consist of'
  weak: true
  means: 'a name has a capital letter, an underscore, a space or another sign that Kubernetes does not allow in names'
  cure: 'Use only a to z, 0 to 9 and "-", and begin and end with a letter or digit. Where Ceph itself needs such a name, as ".mgr" for a pool, give the object another name and set spec.name.'
  seen: 'The CephBlockPool "Replica_Pool" is invalid: metadata.name: Invalid value: "Replica_Pool": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/validation/validation.go
- says: 'object is being deleted: {resource} "{name}" already exists'
  means: 'the old {name} is still being deleted, and a new one can be made only when it is gone'
  cure: 'Look at metadata.finalizers of the old object: they name who has to clean up first. Let that program run; do not remove the finalizers by hand while data may hang on them. Then create the object again.'
  seen: 'object is being deleted: persistentvolumeclaims "data-0" already exists'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/registry/generic/registry/store.go
- says: 'object is being deleted: {resource}.ceph.rook.io "{name}" already exists'
  means: 'the old {name} is still being deleted, which the Rook operator must finish before a new one can be made'
  cure: 'See that the operator runs, and what holds the deletion up: the status of the old object and the log of the operator name pools, volumes or buckets that still exist. If the data is still needed, leave the finalizer alone and read Rook''s page on restoring deleted resources first.'
  look: ['Pods {operator_ns} app=rook-ceph-operator']
  seen: 'object is being deleted: cephclusters.ceph.rook.io "rook-ceph" already exists'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/registry/generic/registry/store.go
- says: 'Request entity too large: limit is {limit}'
  lasts: true
  means: 'the object is larger than the API server takes ({limit} bytes)'
  cure: 'Split it, or keep large files out of ConfigMaps and Secrets and put them on a volume. A manifest with many objects is sent one by one; only the single large one counts.'
  seen: 'Error from server (RequestEntityTooLarge): error when creating "backup.yaml": Request entity too large: limit is 3145728'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/rest.go
- says: 'trying to send message larger than max ({size} vs. 2097152)'
  lasts: true
  means: 'the object has {size} bytes, and the API server hands none above 2 MiB to etcd'
  cure: 'Make it smaller: split a ConfigMap or Secret, take large files out of a Helm chart, or clean up a status or a list of annotations that has grown without end.'
  seen: 'rpc error: code = ResourceExhausted desc = trying to send message larger than max (2261488 vs. 2097152)'
  source: https://github.com/grpc/grpc-go/blob/master/stream.go
- says: 'resource quota evaluation timed out'
  means: 'the API server could not count a ResourceQuota in time, as etcd is slow or very many objects are made at once'
  cure: 'What was refused is tried again by its controller. If it goes on, look at the disks of etcd, and at what makes so many objects in this namespace.'
  seen: 'Internal error occurred: resource quota evaluation timed out'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/resourcequota/controller.go
- says: 'x509: certificate relies on legacy Common Name field, use SANs instead'
  lasts: true
  means: 'the certificate of the other side names its host only in the old field Common Name, which programs no longer read'
  cure: 'Make the certificate anew with the host name as subject alternative name (DNS). For an object store it is the Secret in spec.gateway.sslCertificateRef, and the name of its service must be among the names.'
  run:
  - {changes: 'kubectl -n {ns} create secret tls <secret> --cert=<certificate file> --key=<key file>', if: 'for an object store, with the new certificate'}
  - {disrupts: 'kubectl -n {ns} patch cephobjectstore {store} --type merge -p ''{"spec":{"gateway":{"sslCertificateRef":"<secret>"}}}''', if: 'then'}
  - {reads: 'openssl x509 -noout -subject -ext subjectAltName -in <certificate file>', if: 'to see the names in a certificate'}
  seen: 'Get "https://rook-ceph-rgw-my-store.rook-ceph.svc:443": x509: certificate relies on legacy Common Name field, use SANs instead'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/util/x509metrics/server_cert_deprecations.go
- says: 'would violate PodSecurity "{level}"'
  weak: true
  means: 'the namespace warns of pods above Pod Security level {level}; it refuses them only if its label pod-security.kubernetes.io/enforce says so, too'
  cure: 'Look at the labels of the namespace. Where Rook or CSI drivers run, set enforce, warn and audit to privileged, which also ends the warnings.'
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged pod-security.kubernetes.io/warn=privileged pod-security.kubernetes.io/audit=privileged', if: 'if Rook or CSI drivers run in it'}
  seen: 'Warning: would violate PodSecurity "restricted:latest": privileged (container "osd" must not set securityContext.privileged=true)'
  source: https://github.com/kubernetes/pod-security-admission/blob/master/admission/admission.go
- says: 'runAsUser: Invalid value: {user}: must be in the ranges: [{low}, {high}]'
  unless: 'hostPath volumes are not allowed'
  lasts: true
  means: 'the pod asks for user {user}, and OpenShift allows its namespace only the users {low} to {high}'
  cure: 'Remove runAsUser and fsGroup from the pod: OpenShift sets both, and the files of a Ceph volume are given to this group. If the program needs user {user}, let its service account use the SCC nonroot-v2 (anyuid for root).'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to remove runAsUser and fsGroup from a workload of your own'}
  - {changes: 'oc adm policy add-scc-to-user nonroot-v2 -z <account> -n {object_ns}', if: 'if the program needs user {user}'}
  seen: 'pods "app-0" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": .containers[0].runAsUser: Invalid value: 1000: must be in the ranges: [1000660000, 1000669999]]'
  source: https://github.com/openshift/apiserver-library-go/blob/master/pkg/securitycontextconstraints/user/mustrunasrange.go
- says: 'fsGroup: Invalid value: {...}: {group} is not an allowed group'
  unless: 'hostPath volumes are not allowed'
  lasts: true
  means: 'the pod asks for the group {group} for its volumes, which OpenShift does not allow its namespace'
  cure: 'Remove fsGroup from the securityContext of the pod: OpenShift then takes a group of the namespace, and the files of the Ceph volume are given to it. If it must be {group}, let the service account use the SCC nonroot-v2 or anyuid.'
  look: ['Namespace/{object_ns} metadata.annotations.openshift\.io/sa\.scc\.supplemental-groups']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"securityContext":{"fsGroup":null}}}}}''', if: 'for a workload of your own'}
  - {changes: 'oc adm policy add-scc-to-user nonroot-v2 -z <account> -n {object_ns}', if: 'if it must be group {group}'}
  seen: 'pods "app-0" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": .spec.securityContext.fsGroup: Invalid value: []int64{2000}: 2000 is not an allowed group]'
  source: https://github.com/openshift/apiserver-library-go/blob/master/pkg/securitycontextconstraints/group/mustrunas.go
- says: 'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support'
  lasts: true
  means: 'two PodDisruptionBudgets cover this pod, and Kubernetes then evicts it never'
  cure: 'Delete the one that you made yourself or that another tool made. For Ceph daemons keep those of Rook (rook-ceph-mon-pdb, rook-ceph-osd and others), which follow the health of Ceph.'
  run:
  - {changes: 'kubectl -n {object_ns} delete poddisruptionbudget <name>', if: 'only the one that is not of Rook'}
  seen: 'error when evicting pods/"app-0" -n "default": This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/controllers/node/termination/terminator/eviction.go
- says: 'cannot delete Pods with local storage (use --delete-emptydir-data to override)'
  lasts: true
  means: 'pods on this node use an emptyDir volume, whose content goes with the pod, and "kubectl drain" asks before that'
  cure: 'Add --delete-emptydir-data. For pods of Rook and CSI that is safe: the data of Ceph lies on disks, claims and below /var/lib/rook. Look first at the other pods that the message names.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if no pod needs what is in its emptyDir'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete Pods with local storage (use --delete-emptydir-data to override): rook-ceph/rook-ceph-mgr-a-5d8f9c7b6-x2x4z, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
- says: 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)'
  lasts: true
  means: 'DaemonSets run on this node, such as the node plugins of the CSI drivers, and their pods stay during a drain'
  cure: 'Add --ignore-daemonsets. The node plugins must stay until the last pod with a Ceph volume has left, for they unmount its volume.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if no pod needs what is in its emptyDir'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): rook-ceph/csi-rbdplugin-x2x4z, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
- says: 'cannot delete Pods that declare no controller (use --force to override)'
  lasts: true
  means: 'pods on this node were made by hand, and nothing would make them again elsewhere after a drain'
  cure: 'Save the manifests of the pods that the message names, if you need them again, and drain with --force. Claims that they use stay.'
  run:
  - {reads: 'kubectl -n <namespace> get pod <pod> -o yaml > <pod>.yaml', if: 'for each pod that is needed again'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data --force', if: 'then'}
  seen: 'error: unable to drain node "worker-1" due to error: cannot delete Pods that declare no controller (use --force to override): default/debug, continuing command...'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
- says: 'the server doesn''t have a resource type "{resource}"'
  lasts: true
  means: 'the cluster has no definition (CRD) for {resource}'
  cure: 'See whether kubectl talks to the right cluster. If so, apply crds.yaml of your release of Rook, or for volumesnapshots the CRDs of the external-snapshotter. If they were there before, somebody deleted them, and with them all objects of that kind: read Rook''s page on restoring CRDs before you start the operator again.'
  run:
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'if it is the right cluster, and the CRDs of Rook were never there'}
  - {reads: 'kubectl config current-context'}
  seen: 'error: the server doesn''t have a resource type "cephcluster"'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/cmd/util/helpers.go
- says: 'The connection to the server {server} was refused - did you specify the right host or port'
  lasts: true
  means: 'nothing answers at {server}, where kubectl looks for the API server'
  cure: 'If it is localhost:8080, kubectl has found no kubeconfig: set KUBECONFIG, and mind that sudo takes it away. Else see on the control plane whether kube-apiserver and etcd run. Volumes that are mounted go on working meanwhile.'
  run:
  - {changes: 'export KUBECONFIG=<file>', if: 'if it is localhost:8080'}
  - {reads: 'kubectl config view --minify'}
  - {reads: 'crictl ps -a --name kube-apiserver', on: 'the control plane'}
  seen: 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/cmd/util/helpers.go
- says: 'does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1'
  lasts: true
  means: 'the disk with the container images was formatted in an old way (XFS with ftype=0), on which containers cannot run'
  cure: 'Drain the node, stop kubelet and containerd, and give /var/lib/containerd a new file system made with "mkfs.xfs -n ftype=1" or ext4; the images are pulled again. Do not format the disk that holds /var/lib/rook or OSDs.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the file system is replaced, while all PGs are active+clean'}
  - {reads: 'xfs_info /var/lib/containerd | grep ftype', on: '{node}'}
  seen: 'failed to create snapshotter: /var/lib/containerd/io.containerd.snapshotter.v1.overlayfs does not support d_type. If the backing filesystem is xfs, please reformat with ftype=1 to enable d_type support'
  source: https://github.com/containerd/containerd/blob/main/plugins/snapshots/overlay/overlay.go
- says: 'cancel pulling image {image} because of no progress in {time}'
  means: 'the registry sent nothing of image {image} for {time}, so containerd gave up'
  cure: 'It is tried again by itself. If that never ends, the way to the registry is broken for large downloads (proxy, firewall, MTU): pull the image by hand on the node to see it. Where it is only slow, raise image_pull_progress_timeout in the CRI section of /etc/containerd/config.toml, or use a registry near by.'
  run:
  - {changes: 'crictl pull {image}', on: '{node}'}
  seen: 'cancel pulling image quay.io/ceph/ceph:v19.2.3 because of no progress in 5m0s'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/images/image_pull.go
- says: 'number of layers and diffIDs don''t match: {layers} != {ids}'
  lasts: true
  means: 'the image is broken in its registry: it lists {layers} layers in one place and {ids} in another'
  cure: 'Copy the image into your registry anew ("skopeo copy --all"), or use the original address. The node itself is well.'
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the image whole'}
  seen: 'failed to pull and unpack image "registry.example.com/ceph/ceph:v19": number of layers and diffIDs don''t match: 5 != 6'
  source: https://github.com/containerd/containerd/blob/main/core/unpack/unpacker.go
- says: 'manifest list/index references to blobs and/or manifests are missing in your target registry'
  lasts: true
  means: 'the image was pushed for one kind of processor, while its index names several'
  cure: 'Copy it whole with "skopeo copy --all", or push only the one with "--platform linux/amd64". That is what a private registry for Rook and CSI images needs when nodes are of different kinds.'
  run:
  - {changes: 'skopeo copy --all docker://<original image> docker://<image in your registry>', if: 'to copy the image whole'}
  seen: 'ctr: failed to push: manifest list/index references to blobs and/or manifests are missing in your target registry: content digest sha256:1: not found'
  source: https://github.com/containerd/containerd/blob/main/core/remotes/handlers.go
- says: 'doesn''t support idmap mounts on this host, configure `slow_chown`'
  lasts: true
  means: 'the pod asks for users of its own (hostUsers: false), and the image store of this node cannot map them'
  cure: 'Remove hostUsers: false from the pod template. Or upgrade the node to Linux 5.19 or later with the snapshotter overlayfs; slow_chown = true works everywhere, but copies each image.'
  look: ['Node status.nodeInfo.containerRuntimeVersion', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"hostUsers":null}}}}''', if: 'if the pod may run with the users of the node'}
  seen: 'Failed to create pod sandbox: snapshotter "overlayfs" doesn''t support idmap mounts on this host, configure `slow_chown` to allow a slower and expensive fallback'
  source: https://github.com/containerd/containerd/blob/main/client/snapshotter_opts_unix.go
- says: 'NRI RunPodSandbox failed'
  lasts: true
  means: 'a plugin of the container runtime on this node (NRI) refused the pod or did not answer'
  cure: 'Restart the pod of that plugin on this node, or remove the plugin; resource managers and device injectors are such plugins. The end of the message names the reason.'
  run:
  - {reads: 'ls /opt/nri/plugins /etc/nri/conf.d', on: '{node}'}
  seen: 'Failed to create pod sandbox: rpc error: code = Unknown desc = NRI RunPodSandbox failed: context deadline exceeded'
  source: https://github.com/containerd/containerd/blob/main/internal/cri/server/sandbox_run.go
- says: 'error running {hook} hook #{number}'
  lasts: true
  means: 'a program that this node calls for every container (an OCI hook, as those for GPUs) failed'
  cure: 'The words after it name the program. Repair or remove its package on the node; with CRI-O its file lies in /usr/share/containers/oci/hooks.d. If only GPU nodes have it, keep Ceph daemons off them until then by spec.placement of the CephCluster.'
  run:
  - {reads: 'ls /usr/share/containers/oci/hooks.d /etc/containers/oci/hooks.d', on: '{node}'}
  seen: 'runc create failed: unable to start container process: error during container init: error running createContainer hook #0: exit status 1, stdout: , stderr: driver not loaded'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/configs/config.go
- says: 'Timeout waiting for systemd to create {unit}'
  lasts: true
  means: 'systemd on this node does not answer any more, so no container can start'
  cure: 'Run "systemctl daemon-reexec" on the node. If that hangs, too, drain the node and reboot it. Look first for Ceph volumes that hang there, since their processes also hold up the reboot.'
  run:
  - {changes: 'systemctl daemon-reexec', on: '{node}'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if that hangs, too, before the reboot'}
  - {reads: 'systemctl list-jobs; ps -eo pid,stat,args | grep " D"', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: Timeout waiting for systemd to create cri-containerd-1f2e.scope'
  source: https://github.com/opencontainers/cgroups/blob/main/systemd/common.go
- says: 'error creating systemd unit `{unit}`: got `{result}`'
  weak: true
  means: 'systemd on this node refused to set up the container (result: {result})'
  cure: 'Delete the pod, so that it is tried afresh. If all pods of the node have it, see the journal of systemd, run "systemctl daemon-reexec", and at last drain and reboot the node.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'systemctl daemon-reexec', on: '{node}', if: 'if all pods of the node have it'}
  - {reads: 'journalctl -b _PID=1 -n 50', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: error creating systemd unit `cri-containerd-1f2e.scope`: got `failed`'
  source: https://github.com/opencontainers/cgroups/blob/main/systemd/common.go
- says: 'cannot enter cgroupv2 "{path}" with domain controllers'
  lasts: true
  means: 'processes run in control group {path} itself, where only groups may be, so containers cannot get limits below it'
  cure: 'That comes of kubelet and container runtime using different cgroup drivers, or of a node that is itself a container without a cgroup namespace. Set cgroupDriver: systemd for the kubelet and SystemdCgroup = true for containerd, then reboot the node.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the cgroup drivers are changed, while all PGs are active+clean'}
  - {reads: 'grep cgroupDriver /var/lib/kubelet/config.yaml; grep SystemdCgroup /etc/containerd/config.toml', on: '{node}'}
  seen: 'runc create failed: unable to start container process: unable to apply cgroup configuration: cannot enter cgroupv2 "/sys/fs/cgroup/kubepods" with domain controllers -- it is in an invalid state'
  source: https://github.com/opencontainers/cgroups/blob/main/fs2/create.go
- says: 'cgroups in hybrid mode not supported, drop all controllers from cgroupv2'
  lasts: true
  means: 'this node uses both versions of control groups at once, which crun cannot'
  cure: 'Boot the node with version 2 only: add systemd.unified_cgroup_hierarchy=1 to the kernel command line and reboot.'
  run:
  - {reads: 'stat -fc %T /sys/fs/cgroup/', on: '{node}', note: 'cgroup2fs is version 2'}
  seen: 'container create failed: cgroups in hybrid mode not supported, drop all controllers from cgroupv2'
  source: https://github.com/containers/crun/blob/main/src/libcrun/cgroup.c
- says: 'cannot set the memory limit lower than its current usage'
  lasts: true
  means: 'the new memory limit is below what the container uses already'
  cure: 'Choose a higher limit. For Ceph daemons set it in spec.resources of the CephCluster, which restarts them one by one with the new limit.'
  look: ['Object spec.containers.*.resources.limits.memory']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for a daemon of Ceph, to raise its limit in spec.resources'}
  seen: 'error updating container: cannot set the memory limit lower than its current usage: Device or resource busy'
  source: https://github.com/containers/crun/blob/main/src/libcrun/cgroup-resources.c
- says: 'executable file `{program}` not found'
  weak: true
  lasts: true
  means: 'the image of the container does not hold the program {program}'
  cure: 'Look for the wrong image or a wrong command. For Ceph daemons spec.cephVersion.image of the CephCluster must be an image of quay.io/ceph/ceph or one built from it.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"quay.io/ceph/ceph:<tag>"}}}''', if: 'if spec.cephVersion.image is no image of Ceph'}
  seen: 'container create failed: executable file `ceph-mon` not found in $PATH: No such file or directory'
  source: https://github.com/containers/crun/blob/main/src/libcrun/utils.c
- says: 'the path `{program}` exists but it is not executable'
  lasts: true
  means: 'the start program {program} of the container lacks the right to run'
  cure: 'Run chmod +x on it before the image is built, set defaultMode: 0755 if it comes from a ConfigMap or Secret, or start it through its shell.'
  seen: 'container create failed: the path `/scripts/start.sh` exists but it is not executable: Operation not permitted'
  source: https://github.com/containers/crun/blob/main/src/libcrun/utils.c
- says: 'relabel failed {path}: {...}read-only file system'
  lasts: true
  means: 'CRI-O wants to give the files of a volume their SELinux label, and the volume is read-only'
  cure: 'Set readOnly: true at persistentVolumeClaim in the volumes of the pod, not only in volumeMounts: the labels are then left alone. If the volume should be writable, its file system went read-only after an error: see the kernel log of the node.'
  look: ['Object spec.volumes.*.persistentVolumeClaim']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if it shall be read-only, to set readOnly at persistentVolumeClaim'}
  - {reads: 'dmesg -T | grep -iE "i/o error|read-only"', on: '{node}'}
  seen: 'Error: relabel failed /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: lsetxattr /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: read-only file system'
  source: https://github.com/cri-o/cri-o/blob/main/server/label_linux.go
- says: 'relabel failed {path}: {...}input/output error'
  means: 'the file system of a volume fails when CRI-O gives its files their SELinux label'
  cure: 'See first whether Ceph is healthy and the node reaches the OSDs. Then delete the pod, so that the volume is mounted anew; if the error stays, check the file system with the volume unmounted.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when Ceph is healthy and the node reaches the OSDs'}
  - {reads: 'dmesg -T | tail -50', on: '{node}'}
  seen: 'Error: relabel failed /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount: lsetxattr /var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount/data: input/output error'
  source: https://github.com/cri-o/cri-o/blob/main/server/label_linux.go
- says: 'You have to remove that container to be able to reuse that name'
  lasts: true
  means: 'CRI-O on this node still keeps an old container of the same name, as after a crash'
  cure: 'Remove the old container with crictl on the node; the message names its id. If crictl does not know it, stop the kubelet and CRI-O, run "crio wipe -f" and start both again: containers and images are made anew, volumes and disks of Ceph are not touched.'
  run:
  - {disrupts: 'crictl rm -f <id>', on: '{node}', if: 'with the id of the old container in the message'}
  seen: 'Error: error creating container storage: the container name "k8s_osd_rook-ceph-osd-0_rook-ceph_1_0" is already in use by 5d3f. You have to remove that container to be able to reuse that name: that name is already in use'
  source: https://github.com/cri-o/cri-o/blob/main/vendor/go.podman.io/storage/containers.go
- says: 'default_runtime set to "{runtime}", but no runtime entry table'
  lasts: true
  means: 'CRI-O does not start on this node, since its configuration names the runtime {runtime} and does not describe it'
  cure: 'Add a table [crio.runtime.runtimes.{runtime}] to a file below /etc/crio/crio.conf.d, or set default_runtime to the one that newer releases bring (crun). Then start crio and the kubelet.'
  run:
  - {disrupts: 'systemctl restart crio kubelet', on: '{node}', if: 'after the correction'}
  - {reads: 'grep -rn runtime /etc/crio/crio.conf /etc/crio/crio.conf.d', on: '{node}'}
  seen: 'validating runtime config: runtime validation: default_runtime set to "runc", but no runtime entry table [crio.runtime.runtimes.runc] was found'
  source: https://github.com/cri-o/cri-o/blob/main/pkg/config/config.go
- says: 'config provided but seccomp not supported'
  lasts: true
  means: 'runc on this node was built without seccomp, which the pod asks for'
  cure: 'Install runc from the distribution or from its releases page, which both have it. Until then take seccompProfile out of the pod.'
  run:
  - {reads: 'runc --version', on: '{node}'}
  seen: 'runc create failed: unable to start container process: seccomp: config provided but seccomp not supported'
  source: https://github.com/opencontainers/runc/blob/main/libcontainer/seccomp/seccomp_unsupported.go
- says: 'taint {...}node-role.kubernetes.io/control-plane'
  lasts: true
  means: 'the only nodes with room run the control plane, which takes no other pods'
  cure: 'Add worker nodes. In a small cluster let the control plane work, too: remove the taint from its nodes, or tolerate it in spec.placement.all of the CephCluster and, for the CSI pods, under nodePlugin and controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS and CSI_PROVISIONER_TOLERATIONS).'
  run:
  - {changes: 'kubectl taint nodes -l node-role.kubernetes.io/control-plane node-role.kubernetes.io/control-plane-', if: 'in a small cluster, to let all pods onto the control plane'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to tolerate it in spec.placement.all'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'and for the CSI pods, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }. preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}CriticalAddonsOnly'
  lasts: true
  means: 'the nodes with room are kept for the system''s own pods (taint CriticalAddonsOnly), as servers of K3s and RKE2 and system pools of AKS often are'
  cure: 'Add other nodes for storage and applications. If Ceph shall run on these, tolerate CriticalAddonsOnly in spec.placement.all of the CephCluster; the CSI node plugins need that, too, wherever pods use Ceph volumes: nodePlugin.tolerations of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_TOLERATIONS).'
  look: ['CephCluster spec.placement.all.tolerations']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if Ceph shall run there, to tolerate it in spec.placement.all'}
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'for CSI_PLUGIN_TOLERATIONS, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'for nodePlugin.tolerations, from Rook 1.20'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {CriticalAddonsOnly: true}.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- says: 'taint {...}node-role.kubernetes.io/etcd'
  lasts: true
  means: 'the nodes with room are kept for etcd, as Rancher sets them up'
  cure: 'Leave them to etcd if you can, for Ceph would slow its disks down, and add worker nodes. Only the CSI node plugins may need the toleration there (nodePlugin.tolerations of the Driver, CSI_PLUGIN_TOLERATIONS up to Rook 1.19), if pods on these nodes use Ceph volumes.'
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'only if pods there use Ceph volumes, for CSI_PLUGIN_TOLERATIONS up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20, for nodePlugin.tolerations'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node-role.kubernetes.io/etcd: true}.'
  source: https://github.com/rook/rook/blob/master/deploy/examples/operator.yaml
- says: 'conflict occurred while applying object'
  unless: 'with "rook"'
  lasts: true
  means: 'Helm 4 finds a field that another program has changed since, and does not overwrite it'
  cure: 'The end of the message names program and field. If a change by hand holds it, take that back or upgrade with --force-conflicts. If an operator or autoscaler sets it, remove the field from your values; for objects of Rook compare both values first, since the chart then wins.'
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> --version <version> -f <values> --force-conflicts', if: 'if the value of the chart shall win'}
  seen: 'UPGRADE FAILED: conflict occurred while applying object rook-ceph/rook-ceph ceph.rook.io/v1, Kind=CephCluster: Apply failed with 1 conflict: conflict with "kubectl-edit" using ceph.rook.io/v1: .spec.mon.count'
  source: https://github.com/helm/helm/blob/main/pkg/kube/client.go
- says: 'Apply failed with {count} conflict'
  unless: 'conflict occurred while applying object'
  lasts: true
  means: 'the manifest sets a field that another program has set since, and server-side apply does not overwrite it unasked'
  cure: 'The message names the program and the field behind it. Take the field out of the manifest if that program shall keep it, as an autoscaler does with replicas. Else apply with --force-conflicts, after a look at the value that goes.'
  run:
  - {reads: 'kubectl diff --server-side --force-conflicts -f <file>', if: 'to see the value that would go'}
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'if the manifest shall win'}
  seen: 'error: Apply failed with 1 conflict: conflict with "helm" using apps/v1: .spec.template.spec.containers[name="rook-ceph-operator"].image'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/internal/conflict.go
- says: 'cannot use server-side apply and force replace together'
  lasts: true
  means: 'Helm 4 applies on the server by default, which excludes --force-replace (formerly --force)'
  cure: 'Leave --force-replace out: it overwrites whole objects, together with what the operator of Rook has written into them. To overwrite fields of others use --force-conflicts.'
  seen: 'UPGRADE FAILED: invalid operation: cannot use server-side apply and force replace together'
  source: https://github.com/helm/helm/blob/main/pkg/kube/client.go
- says: 'current release manifest contains removed kubernetes api(s)'
  lasts: true
  means: 'the release that Helm installed last holds objects of a version that Kubernetes has removed since, as PodSecurityPolicy in older charts of Rook'
  cure: 'Rewrite the stored release with the Helm plugin mapkubeapis, then upgrade again. Do not uninstall the release for that: with the chart of Rook the definitions (CRDs) and the cluster could go.'
  run:
  - {changes: 'helm mapkubeapis <release> --namespace <namespace>', if: 'with the plugin mapkubeapis'}
  seen: 'UPGRADE FAILED: current release manifest contains removed kubernetes api(s) for this kubernetes version and it is therefore unable to build the kubernetes objects for performing the diff. error from kubernetes: resource mapping not found'
  source: https://github.com/helm/helm/blob/main/pkg/action/upgrade.go
- says: 'the kubernetes server has an orphaned API service'
  lasts: true
  means: 'an extension of the API server (APIService) is registered whose program does not answer'
  cure: 'Find the one that is not Available. Start its program again (often metrics-server or an adapter), or delete the APIService if the program was removed.'
  run:
  - {changes: 'kubectl delete apiservice <name>', if: 'only if its program was removed'}
  seen: 'level=WARN msg="the kubernetes server has an orphaned API service" error="unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1"'
  source: https://github.com/helm/helm/blob/main/pkg/action/action.go
- says: 'has been rolled back due to {flag} being set'
  weak: true
  means: 'the upgrade by Helm was not ready in time or failed, and --{flag} took it back'
  cure: 'Charts of Rook come back half done that way, since the operator goes on with Ceph on its own time. Upgrade without --{flag} and --wait, and follow the status of the CephCluster. The end of the message says what failed.'
  seen: 'UPGRADE FAILED: release rook-ceph-cluster failed, and has been rolled back due to atomic being set: timed out waiting for the condition'
  source: https://github.com/helm/helm/blob/release-3.19/pkg/action/upgrade.go
- says: 'has been uninstalled due to {flag} being set'
  weak: true
  means: 'the installation by Helm was not ready in time or failed, and --{flag} removed it again'
  cure: 'Install the charts of Rook without --{flag} and --wait, since Ceph needs longer than Helm waits. See first whether a CephCluster is left that is being deleted: it must be gone, and /var/lib/rook of the nodes empty, before a new cluster is made.'
  seen: 'INSTALLATION FAILED: release rook-ceph-cluster failed, and has been uninstalled due to atomic being set: context deadline exceeded'
  source: https://github.com/helm/helm/blob/release-3.19/pkg/action/install.go
- says: 'found in Chart.yaml, but missing in charts/ directory:'
  lasts: true
  means: 'the chart is installed from its sources, and the charts that it builds on were not fetched yet'
  cure: 'Run "helm dependency build" in the folder of the chart, or install the published chart from https://charts.rook.io/release, which holds them.'
  run:
  - {changes: 'helm dependency build', if: 'in the folder of the chart'}
  seen: 'INSTALLATION FAILED: an error occurred while checking for chart dependencies. You may need to run ''helm dependency build'' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: library, ceph-csi-operator'
  source: https://github.com/helm/helm/blob/main/pkg/action/install.go
- says: 'chart "{chart}" matching {version} not found in {repo} index'
  lasts: true
  means: 'the list of charts that this machine has of {repo} holds no {chart} of version {version}'
  cure: 'Fetch the list anew with "helm repo update". If it is still missing, see which versions there are: those of Rook begin with v, as v1.18.0.'
  run:
  - {changes: 'helm repo update'}
  - {reads: 'helm search repo {chart} --versions | head'}
  seen: 'INSTALLATION FAILED: chart "rook-ceph" matching 1.99 not found in rook-release index. (try ''helm repo update''): no chart version found for rook-ceph-1.99'
  source: https://github.com/helm/helm/blob/main/pkg/downloader/chart_downloader.go
- says: 'looks like "{url}" is not a valid chart repository or cannot be reached'
  lasts: true
  means: 'there is no index of Helm charts at {url}, or this machine does not get there'
  cure: 'The charts of Rook lie at https://charts.rook.io/release. The end of the message says whether the address is wrong (404) or the way is closed (proxy, firewall, certificate). An address that begins with oci:// is not added as a repository, but named at "helm install".'
  run:
  - {changes: 'helm repo add rook-release https://charts.rook.io/release'}
  seen: 'Error: looks like "https://charts.rook.io" is not a valid chart repository or cannot be reached: failed to fetch https://charts.rook.io/index.yaml : 404 Not Found'
  source: https://github.com/helm/helm/blob/main/pkg/cmd/repo_add.go
- says: 'destination for {key} is a table. Ignoring non-table value'
  lasts: true
  means: 'the chart wants a group of settings at {key}, and the values give a single one, which Helm ignores'
  cure: 'Compare {key} with values.yaml of the very release of the chart: such settings often became groups in a newer release. Your setting has no effect until then.'
  run:
  - {reads: 'helm show values rook-release/rook-ceph'}
  seen: 'coalesce.go:289: warning: destination for rook-ceph.csi.csiAddons is a table. Ignoring non-table value (true)'
  source: https://github.com/helm/helm/blob/main/pkg/chart/common/util/coalesce.go
- says: 'cannot overwrite table with non table for {key}'
  lasts: true
  means: 'the chart wants a group of settings at {key}, and the values give a single one, which Helm does not take over'
  cure: 'Compare {key} with values.yaml of the very release of the chart, and indent your settings as there. A line with nothing behind the colon is such a single value, too.'
  run:
  - {reads: 'helm show values rook-release/rook-ceph-cluster'}
  seen: 'coalesce.go:286: warning: cannot overwrite table with non table for rook-ceph-cluster.cephClusterSpec.dashboard (map[enabled:true ssl:true])'
  source: https://github.com/helm/helm/blob/main/pkg/chart/common/util/coalesce.go
- says: 'uninstall: Release not loaded: {release}: release: not found'
  lasts: true
  means: 'Helm knows no release {release} in this namespace'
  cure: 'Look in all namespaces and name the right one with --namespace. Before you uninstall charts of Rook, read its page on teardown: the order decides whether data and nodes are left clean.'
  run:
  - {reads: 'helm list -A -a'}
  seen: 'Error: uninstall: Release not loaded: rook-ceph: release: not found'
  source: https://github.com/helm/helm/blob/main/pkg/action/uninstall.go
- says: 'corrupted release record. You must manually delete the resources'
  lasts: true
  means: 'what Helm has stored of this release can no longer be read, so Helm does not know what belongs to it'
  cure: 'Nothing was deleted. Roll the release back to an earlier revision if there is one, and uninstall then. If you delete by hand, leave CRDs and objects of ceph.rook.io alone while the data is needed.'
  run:
  - {disrupts: 'helm -n <namespace> rollback <release> <revision>', if: 'if there is an earlier revision'}
  - {reads: 'helm -n <namespace> history <release>', if: 'to list the revisions'}
  seen: 'Error: uninstallation completed with 1 error(s): corrupted release record. You must manually delete the resources: YAML parse error'
  source: https://github.com/helm/helm/blob/main/pkg/action/uninstall.go
- says: 'missing target release for rollback: cannot remediate failed release'
  lasts: true
  means: 'the upgrade of this HelmRelease failed, and the earlier release that Flux would go back to is no longer stored'
  cure: 'Read in the condition Released why the upgrade failed, and repair that. Then let Flux try it again with "flux reconcile helmrelease NAME --force".'
  run:
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --force', if: 'after the repair'}
  seen: 'missing target release for rollback: cannot remediate failed release'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/reconcile/atomic_release.go
- says: 'exceeded maximum retries: cannot remediate failed release'
  lasts: true
  means: 'Flux has tried this HelmRelease as often as it may and has stopped'
  cure: 'Read in the condition Released what failed last, and repair that. Then let Flux begin again with "flux reconcile helmrelease NAME --reset". For the charts of Rook set a spec.timeout of 15m, since Ceph starts slowly.'
  run:
  - {changes: 'kubectl -n <namespace> patch helmreleases.helm.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"timeout":"15m"}}''', if: 'for a chart of Rook, unless Git holds this HelmRelease'}
  - {changes: 'flux -n <namespace> reconcile helmrelease <name> --reset', if: 'after the repair'}
  seen: 'exceeded maximum retries: cannot remediate failed release'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/reconcile/atomic_release.go
- says: 'cross-namespace references are not allowed: cannot access {kind} {where}'
  lasts: true
  means: 'this Flux does not let an object use {kind} {where} of another namespace'
  cure: 'Create the {kind} in the namespace of the object that names it. Or take --no-cross-namespace-refs=true off the controllers of Flux, if the cluster is not shared.'
  seen: 'cross-namespace references are not allowed: cannot access HelmRepository flux-system/rook-release'
  source: https://github.com/fluxcd/helm-controller/blob/main/internal/acl/acl.go
- says: 'timeout waiting for: [CephCluster/{where}/{name} status:'
  lasts: true
  means: 'Flux waits for the CephCluster {name} to be ready, and that took longer than its timeout'
  cure: 'See first what the CephCluster itself says: if it is still being made, Flux tries again. Set spec.timeout of the Kustomization to 15m or more, and judge the cluster by status.ceph.health in healthCheckExprs.'
  run:
  - {changes: 'kubectl -n <namespace> patch kustomizations.kustomize.toolkit.fluxcd.io <kustomization> --type merge -p ''{"spec":{"timeout":"15m"}}''', if: 'unless Git holds this Kustomization, too'}
  seen: 'health check failed after 5m0s: timeout waiting for: [CephCluster/rook-ceph/rook-ceph status: ''InProgress'']'
  source: https://github.com/buroa/k8s-gitops/blob/main/kubernetes/apps/rook-ceph/rook-ceph/ks.yaml
- says: 'post build failed for ''{...}/{name}'':'
  lasts: true
  means: 'Flux puts its variables into the manifests, and {name} holds some of a shell script or of Ceph that it cannot replace'
  cure: 'Annotate {name} with kustomize.toolkit.fluxcd.io/substitute: disabled, or double the dollar sign of what shall stay. If a variable of yours is really missing, add it to postBuild.substitute.'
  seen: 'post build failed for ''ConfigMap.v1.[noGrp]/toolbox-script'': variable substitution failed'
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
- says: 'dependency ''{dependency}'' revision is not up to date'
  weak: true
  means: 'Flux applies {dependency} first, which has not reached the newest commit yet'
  cure: 'That goes by itself. If it stays, {dependency} is what fails: read its status.'
  seen: 'dependency ''rook-ceph/rook-ceph-operator'' revision is not up to date'
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/controller/kustomization_controller.go
- says: '''oci'' URL scheme cannot be used with ''default'' HelmRepository type'
  lasts: true
  means: 'the address of this HelmRepository begins with oci://, and its type does not say so'
  cure: 'Set spec.type: oci at the HelmRepository, or use an OCIRepository for the chart.'
  run:
  - {changes: 'kubectl -n <namespace> patch helmrepositories.source.toolkit.fluxcd.io <name> --type merge -p ''{"spec":{"type":"oci"}}''', if: 'unless Git holds this HelmRepository'}
  seen: '''oci'' URL scheme cannot be used with ''default'' HelmRepository type'
  source: https://github.com/fluxcd/source-controller/blob/main/internal/controller/helmrepository_controller.go
- says: 'failed to verify sops data integrity'
  lasts: true
  means: 'an encrypted file was changed without SOPS, so Flux does not trust it'
  cure: 'Take the last good version of the file from Git, and make the change again with "sops FILE". Secrets that are in the cluster already stay as they are.'
  seen: 'decryption failed for ''rook-ceph-config'': failed to verify sops data integrity: expected mac ''A1'', got ''B2'''
  source: https://github.com/fluxcd/kustomize-controller/blob/main/internal/decryptor/decryptor.go
- says: 'is not permitted in project ''{project}'''
  lasts: true
  means: 'the Argo CD project {project} does not allow this repository or namespace'
  cure: 'Add what the message names to AppProject {project}: a repository to sourceRepos, a namespace to destinations. Rook needs its own namespace, and for CSI with Multus or monitoring perhaps others.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD'}
  seen: 'application repo https://charts.rook.io/release is not permitted in project ''storage'''
  source: https://github.com/argoproj/argo-cd/blob/master/util/argo/argo.go
- says: 'helm repos {repos} are not permitted in project ''{project}'''
  lasts: true
  means: 'the chart builds on charts from {repos}, which the Argo CD project {project} does not allow'
  cure: 'Add {repos} to sourceRepos of AppProject {project}. The operator chart of Rook takes one from https://ceph.github.io/ceph-csi-operator when it is built from Git; the published chart holds it.'
  run:
  - {changes: 'kubectl -n <namespace> edit appproject {project}', if: 'in the namespace of Argo CD'}
  seen: 'helm repos https://ceph.github.io/ceph-csi-operator are not permitted in project ''storage'''
  source: https://github.com/argoproj/argo-cd/blob/master/reposerver/repository/repository.go
- says: 'namespace "{namespace}" for {kind} "{name}" is not managed'
  lasts: true
  means: 'Argo CD was told to look after certain namespaces of this cluster only, and {namespace} is none of them'
  cure: 'Add {namespace} to the namespaces in the Secret of the cluster in Argo CD, or empty that list to let it manage all. {kind} {name} is left as it is until then.'
  run:
  - {changes: 'argocd cluster set <cluster> --namespace <namespaces so far> --namespace {namespace}', if: 'with all namespaces that it shall manage'}
  seen: 'ComparisonError: failed to get cluster info: namespace "rook-ceph" for CephCluster "rook-ceph" is not managed'
  source: https://github.com/argoproj/argo-cd/blob/master/gitops-engine/pkg/cache/cluster.go
- says: 'cluster level {kind} "{name}" can not be managed when in namespaced mode'
  lasts: true
  means: 'Argo CD may manage only objects inside of namespaces here, and {kind} {name} belongs to the whole cluster'
  cure: 'Rook cannot be installed without such objects. Set clusterResources to true in the Secret of the cluster in Argo CD, or let an administrator apply crds.yaml, common.yaml and the StorageClasses.'
  run:
  - {changes: 'kubectl -n <namespace of Argo CD> patch secret <secret of the cluster> --type merge -p ''{"stringData":{"clusterResources":"true"}}''', if: 'if Argo CD may manage the whole cluster'}
  seen: 'cluster level CustomResourceDefinition "cephclusters.ceph.rook.io" can not be managed when in namespaced mode'
  source: https://github.com/argoproj/argo-cd/blob/master/gitops-engine/pkg/cache/cluster.go
- says: 'Skipping auto-sync: failed previous sync attempt to'
  means: 'Argo CD failed to apply this commit, and does not try the same one again by itself'
  cure: 'Read the message of the last sync and repair its cause. Then sync by hand, or push a new commit. A limit for retries in syncPolicy.retry helps where objects must wait for each other, as those of Rook do for its CRDs.'
  run:
  - {changes: 'argocd app sync <application>', if: 'after the repair'}
  seen: 'Skipping auto-sync: failed previous sync attempt to [1f2e3d4] and will not retry for [1f2e3d4]'
  source: https://github.com/argoproj/argo-cd/blob/master/controller/appcontroller.go
- says: 'no matching service account found for destination server {server} and namespace {namespace}'
  lasts: true
  means: 'Argo CD shall act in the name of a service account here, and the project names none for namespace {namespace} on {server}'
  cure: 'Add server, namespace and a service account to destinationServiceAccounts of the AppProject. For Rook this account needs the right to create CRDs, ClusterRoles and StorageClasses.'
  run:
  - {changes: 'kubectl -n <namespace of Argo CD> edit appproject <project>', if: 'to add an entry to destinationServiceAccounts'}
  seen: 'no matching service account found for destination server https://kubernetes.default.svc and namespace rook-ceph'
  source: https://github.com/argoproj/argo-cd/blob/master/controller/sync.go
- says: 'violates PodSecurity "restricted:{version}": allowPrivilegeEscalation != false'
  unless: 'restricted volume type'
  lasts: true
  means: 'the namespace allows only pods that give up all special rights, and this one does not say that it does'
  cure: 'Set in its securityContext allowPrivilegeEscalation: false, runAsNonRoot: true, capabilities.drop: [ALL] and seccompProfile.type: RuntimeDefault; Ceph volumes work with that. Add fsGroup, so that the program may write. A namespace of Rook or CSI itself needs the level privileged instead.'
  look: ['Namespace/{object_ns} metadata.labels.pod-security\.kubernetes\.io/enforce']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'for a workload of your own, to set its securityContext'}
  - {changes: 'kubectl label --overwrite namespace {object_ns} pod-security.kubernetes.io/enforce=privileged', if: 'only for a namespace of Rook or CSI'}
  seen: 'Error creating: pods "app-0" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "app" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities'
  source: https://github.com/kubernetes/pod-security-admission/blob/master/policy/registry.go
- says: 'failed calling webhook "{webhook}"{...}connect: connection refused'
  means: 'the program behind webhook {webhook} does not run or has just started, so the API server refuses what it should check'
  cure: 'Look at the pods of the service in the message and start them. If they cannot start because of this very webhook, set its failurePolicy to Ignore for the moment, or exclude their namespace. What was refused is tried again by its controller.'
  run:
  - {changes: 'kubectl edit <validatingwebhookconfiguration or mutatingwebhookconfiguration> <name>', if: 'only as an emergency exit, to set failurePolicy of {webhook} to Ignore'}
  seen: 'Internal error occurred: failed calling webhook "validate.kyverno.svc-fail": failed to call webhook: Post "https://kyverno-svc.kyverno.svc:443/validate/fail?timeout=10s": dial tcp 10.96.4.5:443: connect: connection refused'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/webhook/validating/dispatcher.go
- says: 'failed calling webhook "{webhook}"{...}connect: no route to host'
  means: 'the API server does not reach the pod behind webhook {webhook}: a firewall or the pod network stops it'
  cure: 'See whether pods of the control plane nodes reach pods of the other nodes. Open the ports of the network plugin between the nodes, or restart its pod on the control plane. As an emergency exit set failurePolicy: Ignore for this webhook.'
  run:
  - {changes: 'kubectl edit <validatingwebhookconfiguration or mutatingwebhookconfiguration> <name>', if: 'only as an emergency exit, to set failurePolicy of {webhook} to Ignore'}
  seen: 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": dial tcp 10.96.4.5:443: connect: no route to host'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/webhook/validating/dispatcher.go
- says: 'failed calling webhook "{webhook}"{...}the server could not find the requested resource'
  lasts: true
  means: 'the program behind webhook {webhook} runs, but no longer knows the address at which it is called, as after its upgrade'
  cure: 'The webhook configuration is left over from another release. Upgrade that software completely, or delete the ValidatingWebhookConfiguration or MutatingWebhookConfiguration that it no longer makes itself.'
  run:
  - {reads: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o json | jq -r ''.items[] | select(any(.webhooks[]?; .name == "{webhook}")) | .kind + "/" + .metadata.name'' | xargs kubectl get -o yaml > webhook.yaml'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'if that software is gone for good'}
  seen: 'Internal error occurred: failed calling webhook "validate.example.com": failed to call webhook: the server could not find the requested resource'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/webhook/validating/dispatcher.go
- says: 'User "system:anonymous" cannot'
  lasts: true
  means: 'whoever asks here has shown the API server no valid certificate or token'
  cure: 'Renew the kubeconfig or the certificate of the caller. For a pod see whether its service account token is mounted (automountServiceAccountToken). Do not give rights to system:anonymous.'
  run:
  - {reads: 'kubectl auth whoami'}
  seen: 'nodes is forbidden: User "system:anonymous" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/authentication/user/user.go
- says: 'http2: client connection lost'
  weak: true
  means: 'the API server vanished in the middle of a request, as when its node or the load balancer before it fails'
  cure: 'The program tries again by itself. If it repeats, look at the control plane and at the load balancer. Ceph and mounted volumes do not depend on it.'
  look: ['Pods kube-system component=kube-apiserver']
  seen: 'Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-mon-endpoints": http2: client connection lost'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/net/util.go
- says: 'failed to list {type}: the server could not find the requested resource'
  unless: 'volumesnapshot'
  lasts: true
  means: 'this program wants to follow objects of type {type}, of which the cluster has no definition (CRD) in that version'
  cure: 'Apply the CRDs of the very release of that program: crds.yaml for Rook, those of csi-addons for its objects. If the type belongs to Kubernetes itself, the cluster is too old or too new for this program.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'for a type of Rook, without Helm'}
  seen: 'Failed to watch *v1alpha1.CSIAddonsNode: failed to list *v1alpha1.CSIAddonsNode: the server could not find the requested resource'
  source: https://github.com/kubernetes/client-go/blob/master/tools/cache/reflector.go
- says: 'Precondition failed: UID in precondition: {wanted}, UID in object meta:'
  weak: true
  means: 'the object was deleted or made anew between two steps of this program'
  cure: 'Nothing is to be done: the program looks again and goes on. Only if it repeats for hours, two programs delete and create the same object in turns.'
  seen: 'Operation cannot be fulfilled on pods "rook-ceph-osd-0-5d8f": StorageError: invalid object, Code: 4, Key: /registry/pods/rook-ceph/rook-ceph-osd-0-5d8f, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: 1f2e, UID in object meta: '
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/storage/interfaces.go
- says: 'Node {node_name} has been rebooted, boot id: {boot}'
  weak: true
  means: 'node {node_name} was restarted, and all its pods with it'
  cure: 'Wait until its pods and OSDs are back. If nobody restarted it, read the end of the log before (power, kernel panic, watchdog), and set noout before you work on it.'
  run:
  - {reads: 'journalctl -b -1 -n 100', on: '{node_name}'}
  seen: 'Node worker-1 has been rebooted, boot id: 5a7e6f1c-0b3e-4a52-9c43-2f6b4f1f6f7e'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet_node_status.go
- says: '{field}: Duplicate value:'
  weak: true
  lasts: true
  means: 'two entries at {field} have the same name or number, where each must have its own'
  cure: 'Remove or rename one of them. With Helm it often comes of a volume, port or device that the chart adds already and the values add again.'
  seen: 'Deployment.apps "app" is invalid: spec.template.spec.containers[0].ports[1].name: Duplicate value: "http"'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/validation/field/errors.go
- says: '{field}: Required value'
  weak: true
  lasts: true
  means: '{field} must be set, and the manifest leaves it out'
  cure: 'Add it. If it stands there, see whether it is indented wrongly or belongs to another release of the definitions (CRDs).'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'if the CRDs are of another release than who writes the object'}
  seen: 'The CephObjectStore "my-store" is invalid: spec.gateway.instances: Required value'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/util/validation/field/errors.go
- says: '{field} in body should match ''{pattern}'''
  weak: true
  lasts: true
  means: 'the text at {field} does not have the form that its definition (CRD) asks for'
  cure: 'Compare it with the example of your release of Rook; the message shows the form as a regular expression.'
  seen: 'The CephBlockPoolRadosNamespace "a" is invalid: spec.clusterID: Invalid value: "my cluster": spec.clusterID in body should match ''^[a-zA-Z0-9_-]+$'''
  source: https://github.com/kubernetes/kube-openapi/blob/master/pkg/validation/errors/schema.go
- says: '`selector` does not match template `labels`'
  lasts: true
  means: 'the labels that the workload looks for are not those that it gives its pods'
  cure: 'Make spec.selector.matchLabels and spec.template.metadata.labels equal. The selector of one that exists cannot change: then correct the labels of the template, or delete the workload and create it anew; its claims stay.'
  seen: 'The Deployment "app" is invalid: spec.template.metadata.labels: Invalid value: map[string]string{"app":"web"}: `selector` does not match template `labels`'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go
- says: 'Pod was active on the node longer than the specified deadline'
  lasts: true
  means: 'the pod was ended because it ran longer than its activeDeadlineSeconds'
  cure: 'Raise or remove activeDeadlineSeconds at its source, if it had still work to do. Else look what it waited for, mostly a volume or an image.'
  look: ['Object spec.activeDeadlineSeconds']
  seen: 'DeadlineExceeded: Pod was active on the node longer than the specified deadline'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/active_deadline.go
- says: 'json: cannot unmarshal {given} into Go struct field EnvVar.{field} of type string'
  lasts: true
  means: 'an environment variable has the value of a {given} without quotes, and only text is allowed there'
  cure: 'Put the value into quotes: "true", "3". In a Helm template pipe it through quote, and with --set use --set-string.'
  seen: 'Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal bool into Go struct field EnvVar.spec.template.spec.containers.env.value of type string'
  source: https://github.com/kubernetes-sigs/json/blob/main/internal/golang/encoding/json/decode.go
- says: 'yaml: line {line}: did not find expected key'
  unless: 'will not be applied'
  weak: true
  means: 'the file is no valid YAML: near line {line} an entry is indented differently from its neighbours, or a quote is missing'
  cure: 'Look at line {line} and the lines just before it. In a Helm chart the number counts in the rendered file: see that with "helm template".'
  seen: 'error: error parsing cluster.yaml: error converting YAML to JSON: yaml: line 42: did not find expected key'
  source: https://github.com/go-yaml/yaml/blob/v3/parserc.go
- says: 'yaml: line {line}: mapping values are not allowed in this context'
  weak: true
  means: 'the file is no valid YAML: near line {line} a text holds a colon without quotes, or the line is indented too far'
  cure: 'Put the text into quotes, or align the line with its neighbours.'
  seen: 'error: error parsing values.yaml: error converting YAML to JSON: yaml: line 7: mapping values are not allowed in this context'
  source: https://github.com/go-yaml/yaml/blob/v3/scannerc.go
- says: 'nil pointer evaluating interface'
  weak: true
  lasts: true
  means: 'the Helm chart reads a setting inside of a group that is missing or empty in the values'
  cure: 'The message names file, line and setting. Restore the group from values.yaml of the very release of the chart; a key with nothing behind its colon empties the whole group. With --reuse-values new groups are missing: use --reset-then-reuse-values.'
  run:
  - {disrupts: 'helm -n <namespace> upgrade <release> <chart> --version <version> --reset-then-reuse-values', if: 'in place of --reuse-values'}
  seen: 'UPGRADE FAILED: template: rook-ceph/templates/deployment.yaml:120:24: executing "rook-ceph/templates/deployment.yaml" at <.Values.csi.csiAddons.enabled>: nil pointer evaluating interface {}.enabled'
  source: https://github.com/golang/go/blob/master/src/text/template/exec.go
- says: 'no template "library.{template}" associated with template'
  lasts: true
  means: 'the chart of Rook is installed from its sources, without the chart "library" that belongs to it'
  cure: 'Run "helm dependency build" in the folder of the chart, or install the published one from https://charts.rook.io/release.'
  run:
  - {changes: 'helm dependency build', if: 'in the folder of the chart'}
  seen: 'INSTALLATION FAILED: template: rook-ceph/templates/rolebinding.yaml:4:8: executing "rook-ceph/templates/rolebinding.yaml" at <include "library.rook-ceph.labels" .>: error calling include: template: no template "library.rook-ceph.labels" associated with template "gotpl"'
  source: https://github.com/rook/rook/blob/master/deploy/charts/rook-ceph/Chart.yaml
- says: 'customresourcedefinitions.apiextensions.k8s.io "{crd}" already exists'
  means: 'the definition {crd} is in the cluster already, and "kubectl create" only makes new objects'
  cure: 'To update it use "kubectl apply --server-side --force-conflicts". Do not delete the old one first: all objects of that kind would go with it, for Rook the clusters and pools.'
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the file of the definitions'}
  seen: 'Error from server (AlreadyExists): error when creating "crds.yaml": customresourcedefinitions.apiextensions.k8s.io "cephclusters.ceph.rook.io" already exists'
  source: https://github.com/kubernetes/apimachinery/blob/master/pkg/api/errors/errors.go
- says: 'unable to find a previously successful release when attempting to rollback'
  lasts: true
  means: 'the upgrade by Helm failed, and there is no good release to go back to'
  cure: 'Nothing was taken back: the cluster stands as the failed upgrade left it. Repair what the first part of the message names, and upgrade again without --atomic or --rollback-on-failure.'
  seen: 'UPGRADE FAILED: unable to find a previously successful release when attempting to rollback. original upgrade error: context deadline exceeded'
  source: https://github.com/helm/helm/blob/main/pkg/action/upgrade.go
- says: 'storing blob to file "{path}": {...}no space left on device'
  lasts: true
  means: 'the disk on which CRI-O unpacks images ({path}) is full'
  cure: 'Free space on that file system of the node, mostly /var/tmp or /var/lib/containers: "crictl rmi --prune" removes unused images. An image of Ceph needs about 2 GB while it is pulled. Do not delete anything below /var/lib/rook.'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'df -h /var/tmp /var/lib/containers', on: '{node}'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": copying system image from manifest list: writing blob: storing blob to file "/var/tmp/storage1234/1": write /var/tmp/storage1234/1: no space left on device'
  source: https://github.com/cri-o/cri-o/blob/main/vendor/go.podman.io/image/v5/storage/storage_dest.go
- says: 'Insufficient cpu'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  lasts: true
  means: 'this pod of the CSI drivers asks for more CPU than an allowed node has left'
  cure: 'Lower its requests: resources under nodePlugin or controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE, CSI_RBD_PROVISIONER_RESOURCE and those for CephFS in ConfigMap rook-ceph-operator-config). What counts are requests, not the real load.'
  look: ['Object spec.containers.*.resources.requests.cpu', 'Node status.allocatable.cpu']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to lower the requests, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 1 Insufficient cpu, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- says: 'Insufficient memory'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  lasts: true
  means: 'this pod of the CSI drivers asks for more memory than an allowed node has left'
  cure: 'Free memory on the node, or lower the requests of the pod: resources under nodePlugin or controllerPlugin of the Driver (Rook 1.19 and earlier: CSI_RBD_PLUGIN_RESOURCE, CSI_RBD_PROVISIONER_RESOURCE and those for CephFS in ConfigMap rook-ceph-operator-config). Without the node plugin no new Ceph volume is mounted on that node.'
  look: ['Object spec.containers.*.resources.requests.memory', 'Node status.allocatable.memory']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to lower the requests, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 1 Insufficient memory, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- says: 'Too many pods'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  lasts: true
  means: 'the node has reached its maximum number of pods, so that none is left for this pod of the CSI drivers'
  cure: 'Give the node plugins priority over other pods: priorityClassName system-node-critical under nodePlugin of the Driver (Rook 1.19 and earlier: CSI_PLUGIN_PRIORITY_CLASSNAME). Or raise maxPods of the kubelet.'
  look: ['Node status.capacity.pods', 'Object spec.priorityClassName']
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"CSI_PLUGIN_PRIORITY_CLASSNAME":"system-node-critical"}}''', if: 'up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} patch drivers.csi.ceph.io <driver> --type merge -p ''{"spec":{"nodePlugin":{"priorityClassName":"system-node-critical"}}}''', if: 'from Rook 1.20'}
  seen: '0/3 nodes are available: 1 Too many pods, 2 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- says: 'had untolerated taint'
  in: [csi-, rook-ceph.rbd.csi, rook-ceph.cephfs.csi, rook-ceph.nfs.csi]
  lasts: true
  means: 'the free nodes have a taint that this pod of the CSI drivers does not tolerate'
  cure: 'Add the taint of the message to tolerations under controllerPlugin of the Driver, and under nodePlugin where pods with Ceph volumes run (Rook 1.19 and earlier: CSI_PROVISIONER_TOLERATIONS and CSI_PLUGIN_TOLERATIONS in ConfigMap rook-ceph-operator-config).'
  look: ['Node spec.taints.*.key']
  run:
  - {changes: 'kubectl -n {operator_ns} edit configmap rook-ceph-operator-config', if: 'to add the toleration, up to Rook 1.19'}
  - {disrupts: 'kubectl -n {operator_ns} edit drivers.csi.ceph.io', if: 'the same from Rook 1.20'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: storage}.'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- says: 'The node was low on resource: memory'
  in: [rook-ceph-mon, rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds, rook-ceph-rgw]
  if: ['CephCluster no spec.priorityClassNames']
  lasts: true
  means: 'the node ran out of memory, and the kubelet stopped a Ceph daemon, since priorityClassNames of the CephCluster is empty and Ceph counts no more than any other pod'
  cure: 'Set spec.priorityClassNames of the CephCluster: system-node-critical for mon and osd, system-cluster-critical for mgr. Give the daemons memory requests in spec.resources, and find on the node what takes memory without a limit.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'when all PGs are active+clean (monitors, managers and OSDs restart one after the other)'}
  seen: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 80Mi. Container osd was using 3Gi, request is 0, has larger consumption of memory.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'The node was low on resource: ephemeral-storage'
  in: [rook-ceph-]
  lasts: true
  means: 'the system disk of the node is nearly full, on which container images, logs and mostly also /var/lib/rook lie'
  cure: 'Remove unused images ("crictl rmi --prune") and old logs; delete nothing in the mon and OSD folders of /var/lib/rook. Limit the logs of Ceph with spec.logCollector.maxLogSize of the CephCluster, and give /var/lib/rook or /var/lib/containerd a disk of its own if it happens again.'
  look: ['CephCluster spec.logCollector']
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"logCollector":{"maxLogSize":"<size>"}}}''', if: 'if the logs of Ceph fill it'}
  - {reads: 'du -xhd1 /var/lib /var/log /var/lib/rook', on: '{node}'}
  seen: 'The node was low on resource: ephemeral-storage. Threshold quantity: 10Gi, available: 9Gi.'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'preempting to accommodate a higher priority pod'
  lasts: true
  means: 'the scheduler removed this pod to make room for one with a higher priority'
  cure: 'Its controller makes it again where there is room. If it must not happen again, give it a priorityClassName of its own, or add a node: the requests of all pods together are more than the nodes have.'
  look: ['Object spec.priorityClassName']
  run:
  - {changes: 'kubectl -n {object_ns} patch {workload} --type merge -p ''{"spec":{"template":{"spec":{"priorityClassName":"<class>"}}}}''', if: 'for a workload of your own'}
  seen: 'default-scheduler: preempting to accommodate a higher priority pod'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/preemption/preemption.go
- says: 'preempting to accommodate a higher priority pod'
  in: [rook-ceph-mon, rook-ceph-osd, rook-ceph-mgr, rook-ceph-mds, rook-ceph-rgw]
  if: ['CephCluster no spec.priorityClassNames']
  lasts: true
  means: 'the scheduler removed this Ceph daemon for a pod with a higher priority, since priorityClassNames of the CephCluster is empty'
  cure: 'Set spec.priorityClassNames of the CephCluster: system-node-critical for mon and osd, system-cluster-critical for mgr. Then see that the nodes have room for the requests of all pods.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'when all PGs are active+clean (monitors, managers and OSDs restart one after the other)'}
  seen: 'default-scheduler: preempting to accommodate a higher priority pod'
  source: https://github.com/rook/rook/blob/release-1.20/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- says: 'Pod was preempted by Kubelet to accommodate a critical pod'
  lasts: true
  means: 'the kubelet stopped this pod to make room for one with a higher priority'
  cure: 'Give the Ceph daemons a high priority with spec.priorityClassNames of the CephCluster (system-node-critical for mon and osd, system-cluster-critical for mgr), and free memory or CPU on the node.'
  look: ['CephCluster spec.priorityClassNames']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"priorityClassNames":{"mon":"system-node-critical","osd":"system-node-critical","mgr":"system-cluster-critical"}}}''', if: 'if it is a daemon of Ceph (they restart one by one)'}
  seen: 'Pod was preempted by Kubelet to accommodate a critical pod.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/preemption/preemption.go
- says: 'kubernetes cluster unreachable'
  weak: true
  means: 'Helm does not reach the API server'
  cure: 'The end of the message says where it looked. If that is localhost:8080, set KUBECONFIG (K3s: /etc/rancher/k3s/k3s.yaml, RKE2: /etc/rancher/rke2/rke2.yaml). Else see whether the control plane runs.'
  run:
  - {changes: 'export KUBECONFIG=/etc/rancher/k3s/k3s.yaml', if: 'on K3s'}
  - {changes: 'export KUBECONFIG=/etc/rancher/rke2/rke2.yaml', if: 'on RKE2'}
  - {reads: 'kubectl config view --minify'}
  seen: 'Error: INSTALLATION FAILED: kubernetes cluster unreachable: Get "http://localhost:8080/version": dial tcp 127.0.0.1:8080: connect: connection refused'
  source: https://github.com/helm/helm/blob/main/pkg/kube/client.go
- says: 'resource {kind}/{namespace}/{name} not ready. status: {status}, message:'
  weak: true
  means: 'Helm waits for {kind} {name}, which was not ready in time'
  cure: 'See what holds up {kind} {name} itself; Helm has applied everything already. For the charts of Rook install without --wait, since Ceph takes longer.'
  seen: 'UPGRADE FAILED: resource Deployment/rook-ceph/rook-ceph-operator not ready. status: InProgress, message: Available: 0/1'
  source: https://github.com/helm/helm/blob/main/pkg/kube/statuswait.go
- says: 'error when evicting pods/"{pod}" -n "{namespace}": global timeout reached'
  unless: 'rook-ceph-'
  lasts: true
  means: 'pod {pod} could not be moved away in the time that "kubectl drain" was given, mostly since its PodDisruptionBudget allows no pod to go'
  cure: 'See ALLOWED DISRUPTIONS of its PodDisruptionBudget. If it is 0, another pod of the same application is down, or it has only one: repair or scale it, then drain again. The node stays cordoned meanwhile.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'when its budget allows a disruption again'}
  seen: 'error when evicting pods/"db-0" -n "default": global timeout reached: 5m0s'
  source: https://github.com/kubernetes/kubectl/blob/master/pkg/drain/drain.go

- says: 'could not create volume in EC2: {...}UnauthorizedOperation'
  means: 'the IAM role of the EBS CSI driver may not create volumes'
  cure: 'Attach the AWS policy AmazonEBSCSIDriverPolicy to the IAM role of the ServiceAccount ebs-csi-controller-sa. For encrypted volumes the role also needs the KMS key. The claim is tried again by itself.'
  run:
  - {changes: 'aws iam attach-role-policy --role-name <role> --policy-arn arn:aws:iam::aws:policy/service-role/AmazonEBSCSIDriverPolicy', if: 'with the role of ebs-csi-controller-sa'}
  seen: 'failed to provision volume with StorageClass "default": rpc error: code = Internal desc = Could not create volume "pvc-c338311b-294b-44b8": could not create volume in EC2: UnauthorizedOperation: You are not authorized to perform this operation.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1449
- says: 'could not create volume in EC2: {...}sts:AssumeRoleWithWebIdentity'
  means: 'the IAM role does not trust the ServiceAccount of the EBS CSI driver'
  cure: 'In the trust policy of the IAM role set the OIDC provider of this very cluster, and as subject system:serviceaccount:NAMESPACE:NAME of the ServiceAccount. The role is the one in its annotation eks.amazonaws.com/role-arn. Then restart the pod.'
  run:
  - {changes: 'aws iam update-assume-role-policy --role-name <role> --policy-document file://<file>', if: 'with the corrected trust policy'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ebs-csi-controller', if: 'then'}
  seen: 'could not create volume in EC2: WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1010
- says: 'no EC2 IMDS role found'
  means: 'the pod finds no AWS credentials: it has no IAM role of its own, and the metadata service of the node gives none'
  cure: 'Give the ServiceAccount of the driver an IAM role (EKS Pod Identity, or the annotation eks.amazonaws.com/role-arn), then restart its pods. If the role of the node shall be used, attach an instance profile and set the hop limit of the metadata service to 2.'
  run:
  - {changes: 'kubectl -n kube-system annotate serviceaccount ebs-csi-controller-sa --overwrite eks.amazonaws.com/role-arn=<arn>', if: 'for the EBS driver, with its IAM role'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ebs-csi-controller', if: 'then'}
  seen: 'could not create volume in EC2: operation error EC2: CreateVolume, get identity: get credentials: failed to refresh cached credentials, no EC2 IMDS role found, operation error ec2imds: GetMetadata, http response error StatusCode: 404, request to EC2 IMDS failed'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2452
- says: 'NoCredentialProviders: no valid providers in chain'
  means: 'the pod finds no AWS credentials, neither a role, nor a secret, nor the role of the node'
  cure: 'Give the ServiceAccount of the driver an IAM role, or create the secret aws-secret with key_id and access_key. Then restart the pods of the driver: they read it at their start.'
  run:
  - {changes: 'kubectl -n kube-system annotate serviceaccount ebs-csi-controller-sa --overwrite eks.amazonaws.com/role-arn=<arn>', if: 'for the EBS driver, with its IAM role'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ebs-csi-controller', if: 'then'}
  seen: 'failed to provision volume with StorageClass "csi-sc": rpc error: code = Internal desc = NoCredentialProviders: no valid providers in chain'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/984
- says: 'parameters on this idempotent request are inconsistent with parameters used in previous request'
  means: 'AWS dropped the new volume right after it was made, mostly because the EBS CSI driver may not use the KMS key that encrypts it'
  cure: 'Allow the IAM role of the driver kms:CreateGrant, kms:Decrypt, kms:DescribeKey and kms:GenerateDataKeyWithoutPlaintext on the key, in the policy of the role and in that of the key. The key is kmsKeyId of the StorageClass, or else the default EBS key of the region.'
  look: ['StorageClass/{storageclass} parameters.kmsKeyId']
  seen: 'failed to provision volume with StorageClass "gp3": rpc error: code = AlreadyExists desc = Could not create volume "pvc-1": parameters on this idempotent request are inconsistent with parameters used in previous request(s)'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/3010
- says: 'failed to get an available volume in EC2: InvalidVolume.NotFound'
  means: 'AWS dropped the new volume right after it was made, mostly because the EBS CSI driver may not use the KMS key that encrypts it'
  cure: 'Allow the IAM role of the driver kms:CreateGrant, kms:Decrypt, kms:DescribeKey and kms:GenerateDataKeyWithoutPlaintext on the key, in the policy of the role and in that of the key.'
  look: ['StorageClass/{storageclass} parameters.kmsKeyId']
  seen: 'Could not create volume "pvc-fe352e9e-5d8b-4fd1-a5ab-6fc2493cce37": failed to get an available volume in EC2: InvalidVolume.NotFound: The volume ''vol-036f02de0e81cbb95'' does not exist.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1140
- says: 'InvalidVolume.ZoneMismatch'
  means: 'the EBS volume lies in another availability zone than the node of the pod'
  cure: 'Let the pod run in the zone of the volume: add a node there, and do not delete the claim of an OSD or a monitor. For new claims use a StorageClass with volumeBindingMode: WaitForFirstConsumer.'
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'StorageClass/{storageclass} volumeBindingMode'
  seen: 'could not attach volume "vol-06899fef1736f24b9" to node "i-0a7e7ab68218ef0e0": InvalidVolume.ZoneMismatch: The volume ''vol-06899fef1736f24b9'' is not in the same availability zone as instance ''i-0a7e7ab68218ef0e0'''
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/52
- says: 'VolumeLimitExceeded: You have exceeded your maximum {type} storage limit'
  means: 'the AWS account has used up its quota for {type} volumes in this region'
  cure: 'Ask for a higher quota in AWS Service Quotas (Amazon EBS), or delete volumes that surely nobody needs. The claim is tried again by itself.'
  seen: 'api error VolumeLimitExceeded: You have exceeded your maximum io2 storage limit of 30 TiB in this region. Please contact AWS Support to request an Elastic Block Store service limit increase.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2512
- says: 'Failed to find device path {device}. no device path for device'
  means: 'AWS reports the volume as attached at {device}, but the node does not show the disk'
  cure: 'Compare lsblk on the node with the VolumeAttachment and with the EC2 console. If the disk is missing, drain and reboot the node, so that it is attached again. If the driver runs in a container without the /dev of the node (kind, minikube), mount it. Never format the volume.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if the disk is missing, before the reboot, while all PGs are active+clean'}
  - {reads: 'lsblk -o NAME,SIZE,SERIAL', on: '{node}'}
  seen: 'rpc error: code = NotFound desc = Failed to find device path /dev/xvdam. no device path for device "/dev/xvdam" volume "vol-0771c312871b5d955" found'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2808
- says: 'refusing to mount {device} because it claims to be {found} but should be {wanted}'
  means: 'the link to the disk on this node points to another EBS volume ({found}) than the one wanted, so the driver protects the data'
  cure: 'Run udevadm trigger on the node, which renews the links in /dev/disk/by-id, then delete the pod, so that it is tried again. If it stays, drain and reboot the node. Do not mount or format the disk by hand.'
  run:
  - {changes: 'udevadm trigger --subsystem-match=block', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'refusing to mount /dev/nvme2n1 because it claims to be vol0fab1d5e3f72a5e23 but should be vol0771c312871b5d955'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1224
- says: 'stuck in attaching state for longer than'
  means: 'AWS cannot finish attaching the volume, mostly because the instance still holds the device name of an earlier disk'
  cure: 'The driver detaches the volume and tries again. If it repeats on the same node, cordon and drain that node and reboot it; the pod can run elsewhere in the zone meanwhile.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'if it repeats on this node, while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'error waiting for volume attachment: "vol-0096953dda8a10fd6" stuck in attaching state for longer than 1m30s'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/pkg/cloud/cloud.go
- says: 'Attachment point {device} is already in use'
  means: 'the EBS CSI driver chose device name {device}, which another disk of the node already has'
  cure: 'Update the EBS CSI driver to 1.22.0 or later. Until then delete the pod, so that it lands on another node in the zone.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'until the driver is updated'}
  seen: 'InvalidParameterValue: Invalid value ''/dev/xvdb'' for unixDevice. Attachment point /dev/xvdb is already in use'
  source: https://github.com/kubermatic/kubeone/pull/2859
- says: 'Iops to volume size ratio of {ratio} is too high; maximum is {most}'
  means: 'the volume is too small for the IOPS that are asked for: at most {most} per GiB are allowed'
  cure: 'Ask for a larger volume in the claim template, or for fewer iops in a new StorageClass (its parameters cannot be changed). A claim that is still Pending holds no data and may be deleted, so that it is made anew.'
  look: ['StorageClass/{storageclass} parameters']
  seen: 'Encountered ''InvalidParameterValue'' error from AmazonEC2: "Iops to volume size ratio of 750.000000 is too high; maximum is 500"'
  source: https://github.com/rocicorp/mono/pull/4410
- says: 'The parameter iops must be specified for {type} volumes'
  means: 'the StorageClass asks for {type} volumes but names no IOPS'
  cure: 'Create a StorageClass with iops or iopsPerGB in its parameters and name it in the claim template. Or use type gp3, which needs neither.'
  look: ['StorageClass/{storageclass} parameters']
  seen: 'could not create volume in EC2: InvalidParameterCombination: The parameter iops must be specified for io1 volumes.'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/766
- says: 'node providerID empty, cannot parse'
  means: 'the EBS CSI driver neither reaches the metadata service of AWS nor finds spec.providerID at the Node'
  cure: 'Set the hop limit of the metadata service of the instances to 2, or run the AWS cloud-controller-manager, which fills in spec.providerID. Then restart the pods of the driver.'
  look: ['Node spec.providerID']
  run:
  - {changes: 'aws ec2 modify-instance-metadata-options --instance-id <instance> --http-put-response-hop-limit 2', if: 'for each instance'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod of the driver>', if: 'then'}
  seen: 'panic: node providerID empty, cannot parse'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/1144
- says: 'error getting instance data from ec2 metadata or kubernetes api'
  means: 'the EBS CSI driver learns neither from AWS nor from the Node on which instance it runs'
  cure: 'Set the hop limit of the metadata service to 2 and allow pods to reach it. Also look whether the Node has spec.providerID and the labels for region and zone. As a way out set AWS_REGION at the driver.'
  look: ['Node spec.providerID']
  run:
  - {changes: 'aws ec2 modify-instance-metadata-options --instance-id <instance> --http-put-response-hop-limit 2', if: 'for each instance'}
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod of the driver>', if: 'then'}
  seen: 'panic: error getting instance data from ec2 metadata or kubernetes api'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/issues/2031
- says: 'The disk resource ''{disk}'' is already being used by'
  means: 'Google Cloud still has the disk attached to another instance'
  cure: 'Look which node it is and whether a pod there still uses the disk. If not, wait some minutes for the detach. If the node is dead for good, taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute. Detach by hand only when nothing there uses the disk.'
  run:
  - {disrupts: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if the other node is dead and powered off'}
  seen: 'AttachVolume.Attach failed for volume "pvc-bef35f1d-f729-11e8-8637-42010a8e0004" : GCE 200 - RESOURCE_IN_USE_BY_ANOTHER_RESOURCE: The disk resource ''projects/openshift-ci-infra/zones/us-east1-c/disks/kubernetes-dynamic-pvc-1'' is already being used by ''projects/openshift-ci-infra/zones/us-east1-c/instances/origin-ci-ig-n-cdgz'''
  source: https://github.com/openshift/release/issues/7550
- says: 'ControllerPublish not permitted on node "{instance}" due to backoff condition'
  weak: true
  means: 'an earlier attempt to attach the disk failed, and the GCE PD driver pauses before the next one'
  cure: 'Look at the other FailedAttachVolume events of this pod: they name the real error. The driver tries again by itself.'
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = NotFound desc = ControllerPublish not permitted on node "projects/p/zones/z/instances/n" due to backoff condition'
  source: https://github.com/kubernetes/kubernetes/issues/110987
- says: 'is not a compatible disk type with the machine type {machine}'
  means: 'nodes of type {machine} cannot use disks of this type'
  cure: 'Machines of the newer series (C4, N4 and others) take only Hyperdisk. Create a StorageClass with type: hyperdisk-balanced and name it in the claim template. A disk that holds data already needs a node of a machine type that takes it: bind the daemon there with placement.'
  look: ['Node metadata.labels.node\.kubernetes\.io/instance-type', 'StorageClass/{storageclass} parameters.type']
  seen: 'rpc error: code = InvalidArgument desc = ''pd-standard'' is not a compatible disk type with the machine type c3-highcpu-4, please review the GCP online documentation for available persistent disk options'
  source: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/master/pkg/gce-pd-csi-driver/controller.go
- says: 'disks count should be less than or equal to [{most}], Requested'
  means: 'the Google Cloud machine allows only {most} disks of this type, and it has them already'
  cure: 'Let the pod run on another node in the zone: cordon this one for a moment and delete the pod. For the long run use larger machines, or fewer OSDs per node. The boot disk counts too.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {object_ns} delete pod {pod}', if: 'if another node can take the pod'}
  - {changes: 'kubectl uncordon {node}', if: 'when it runs there'}
  seen: 'operation operation-1744802898292-632e394f4ad33-7301bb9b-ce176f79 failed (UNSUPPORTED_OPERATION): Maximum hyperdisk-balanced disks count should be less than or equal to [16], Requested : [17]'
  source: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/1819
- says: 'Quota ''{quota}'' exceeded. Limit: {limit} in region'
  means: 'the Google Cloud project has used up its quota {quota} of {limit} in this region'
  cure: 'Ask for a higher quota {quota} in the console of Google Cloud (IAM & Admin, Quotas), or free some of it. Claims and nodes are tried again by themselves.'
  seen: 'Failed to provision volume with StorageClass "fast": googleapi: Error 403: Quota ''SSD_TOTAL_GB'' exceeded. Limit: 100.0 in region us-west1., quotaExceeded'
  source: https://github.com/googlecodelabs/feedback/issues/440
- says: 'googleapi: Error 403: Required ''{permission}'' permission for'
  means: 'the Google Cloud account that this component uses lacks the right {permission}'
  cure: 'Grant that service account a role that contains {permission}; the GCE PD CSI driver needs roles/compute.storageAdmin, roles/iam.serviceAccountUser, and a role with compute.instances.attachDisk and detachDisk. It is tried again by itself.'
  seen: 'failed to insert zonal disk: unknown Insert disk error: googleapi: Error 403: Required ''compute.snapshots.useReadOnly'' permission for ''projects/my-project/global/snapshots/bsc-dataseed-0429-2'', forbidden'
  source: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/issues/794
- says: 'failed (ZONE_RESOURCE_POOL_EXHAUSTED'
  means: 'Google Cloud has no free capacity of this disk or machine type in the zone at the moment'
  cure: 'Wait and let it try again. If it lasts, use another disk type (a new StorageClass) or another zone for claims that are not bound yet.'
  seen: 'operation operation-1 failed (ZONE_RESOURCE_POOL_EXHAUSTED): The zone ''projects/p/zones/europe-west4-c'' does not have enough resources available to fulfill the request.'
  source: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/master/pkg/gce-cloud-provider/compute/gce-compute.go
- says: 'AttachDiskWhileBeingDetached'
  means: 'Azure is still detaching the disk from its former machine, or that detach has failed'
  cure: 'Wait ten minutes. If it stays, look in Azure which machine holds the disk, make sure that no pod there uses it, and detach it there (az vm disk detach, or az vmss disk detach). Do not delete the disk.'
  run:
  - {disrupts: 'az vm disk detach --resource-group <group> --vm-name <machine> --name <disk>', if: 'after ten minutes, only if no pod on that machine uses the disk'}
  seen: 'Code="AttachDiskWhileBeingDetached" Message="Cannot attach data disk ''b1380f4b-691d-45e5-ae65-3f1b20e0fed0'' to VM ''k8s-cust-20422154-vmss_11'' because the disk is currently being detached or the last detach operation failed."'
  source: https://github.com/kubernetes/kubernetes/issues/78657
- says: 'because it is already attached to VM /subscriptions'
  means: 'the Azure disk is still attached to another machine, which the message names last'
  cure: 'Look whether a pod on that node still uses the disk. If the node is dead for good, taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute, so that the disk is released. Detach it by hand only when nothing there uses it.'
  run:
  - {disrupts: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if the other node is dead and powered off'}
  seen: 'Cannot attach the disk pvc-2d229e3e-4fbf-410e-bf66-e1d63828cf95 to VM /subscriptions/1/resourceGroups/g/providers/Microsoft.Compute/virtualMachines/k8s-1 because it is already attached to VM /subscriptions/1/resourceGroups/g/providers/Microsoft.Compute/virtualMachines/k8s-2. A disk can be attached to only one VM at a time.'
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/1378
- says: 'cannot be attached to the VM because it is not in'
  means: 'the Azure disk lies in another zone than the node of the pod'
  cure: 'Let the pod run in the zone of the disk: add a node there, and do not delete the claim of an OSD or a monitor. For new claims use a StorageClass with volumeBindingMode: WaitForFirstConsumer, or a zone-redundant disk (skuName Premium_ZRS).'
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'StorageClass/{storageclass} volumeBindingMode'
  seen: 'BadRequest: Disk /subscriptions/1/resourceGroups/G/providers/Microsoft.Compute/disks/data cannot be attached to the VM because it is not in the same zone as the VM. VM zone: ''1''. Disk zone: ''2''.'
  source: https://github.com/jenkins-infra/azure/pull/1406
- says: 'LinkedAuthorizationFailed'
  means: 'the Azure identity of the cluster may change disks, but may not use another object that the disk needs, such as a disk encryption set or a snapshot'
  cure: 'Grant that identity the right named in the message on the linked object; for a disk encryption set the role Reader is enough. The claim is tried again by itself.'
  seen: 'failed to provision volume with StorageClass "des-disk-csi": rpc error: code = Internal desc = Retriable: false, RetryAfter: 0s, HTTPStatusCode: 403, RawError: {"error":{"code":"LinkedAuthorizationFailed","message":"The client has permission to perform action ''Microsoft.Compute/disks/write'''
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/issues/2609
- says: 'state of disk({disk}) is {state}, not in expected'
  means: 'Azure reports the disk as {state}, so it cannot be attached to this node'
  cure: 'Look at the disk in Azure. State Attached or Reserved: another machine holds it; stop the pod there first. State ActiveSAS: an export or backup reads it; end that access. The driver then attaches it by itself.'
  seen: 'state of disk(/subscriptions/1/resourceGroups/g/providers/Microsoft.Compute/disks/pvc-1) is ActiveSAS, not in expected Unattached state'
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/master/pkg/azuredisk/azure_controller_common.go
- says: 'azureDisk - findDiskByLun({lun}) failed within timeout'
  means: 'Azure reports the disk as attached (LUN {lun}), but the node does not show it'
  cure: 'Look in Azure whether the machine is in the state Failed, and repair it (az vm update, or az vmss update-instances). If the disk is still missing in lsblk, drain and reboot the node. Do not format anything.'
  run:
  - {reads: 'lsblk -o NAME,HCTL,SIZE,SERIAL', on: '{node}'}
  seen: 'azureDisk - findDiskByLun(3) failed within timeout'
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/master/pkg/azuredisk/nodeserver.go
- says: 'admission webhook "validation.gatekeeper.sh" denied the request: [azurepolicy-{constraint}]'
  means: 'an Azure Policy of the AKS cluster forbids what this pod needs'
  cure: 'Add the namespaces of Rook and CSI to the parameter excludedNamespaces of the assignment in Azure Policy. Do not change the constraint in the cluster: the add-on restores it. It can take 20 minutes until the new one arrives.'
  seen: 'admission webhook "validation.gatekeeper.sh" denied the request: [azurepolicy-k8sazurev2noprivilege-1] Privileged container is not allowed: osd'
  source: https://learn.microsoft.com/en-us/azure/governance/policy/concepts/policy-for-kubernetes
- says: 'Maximum number of volumes allowed ({most}) exceeded for quota ''{quota}'''
  means: 'the OpenStack project may have only {most} volumes, and it has them already'
  cure: 'Ask the administrator of OpenStack for a higher quota ''{quota}'' (openstack quota set), or delete volumes that surely nobody needs. The claim is tried again by itself.'
  run:
  - {reads: 'openstack quota show'}
  - {reads: 'openstack volume list'}
  seen: '{"overLimit": {"message": "VolumeLimitExceeded: Maximum number of volumes allowed (10) exceeded for quota ''volumes''.", "code": 413, "retryAfter": "0"}}'
  source: https://github.com/kubernetes/cloud-provider-openstack/pull/1276
- says: 'Invalid volume: Volume {volume} status must be available or downloading'
  means: 'Cinder still holds the volume {volume} as attached or reserved, so no node can get it'
  cure: 'Look at its status and attachments with openstack volume show. If a server still has it, stop the pod there and let it detach. If it is stuck in reserved or detaching and no server uses it, an administrator sets it to available (openstack volume set --state available).'
  run:
  - {changes: 'openstack volume set --state available {volume}', if: 'as administrator, only if it is stuck and no server uses it'}
  - {reads: 'openstack volume show {volume}'}
  seen: 'error message: {"badRequest": {"message": "Invalid input received: Invalid volume: Volume b5651fbc-aaf3-4e8c-8fae-0c96b222f103 status must be available or downloading (HTTP 400) (Request-ID: req-d35908e5-0277-4a3e-b6dd-5fead2fbc8af)", "code": 400}}'
  source: https://github.com/kubernetes/cloud-provider-openstack/issues/2553
- says: 'can not detach volume {volume}, its status is {status}'
  means: 'Cinder has the volume in status {status}, which does not allow to detach it'
  cure: 'Look at the volume with openstack volume show. Wait if a migration or backup runs. If it is stuck and no server uses it, an administrator of OpenStack resets its state.'
  run:
  - {reads: 'openstack volume show {volume}'}
  seen: 'can not detach volume pvc-1, its status is detaching'
  source: https://github.com/kubernetes/cloud-provider-openstack/blob/master/pkg/csi/cinder/openstack/openstack_volumes.go
- says: 'Unable to find Device path for volume'
  means: 'OpenStack reports the volume as attached, but the driver does not find the disk on the node'
  cure: 'Compare lsblk on the node with openstack server show. If the disk is missing, drain and reboot the node, so that it is attached again. Do not format anything.'
  run:
  - {reads: 'lsblk -o NAME,SIZE,SERIAL', on: '{node}'}
  seen: 'rpc error: code = Internal desc = Unable to find Device path for volume: timed out waiting for the condition'
  source: https://github.com/kubernetes/cloud-provider-openstack/blob/master/pkg/csi/cinder/nodeserver.go
- says: 'volume is in Error State'
  means: 'Cinder could not create the volume'
  cure: 'Read the reason with openstack volume show and in the log of cinder-scheduler: mostly the backend is full, or the volume type or the availability zone does not exist. Correct it, or the StorageClass. The claim is tried again by itself.'
  run:
  - {reads: 'openstack volume list --status error'}
  seen: 'rpc error: code = Internal desc = CreateVolume failed with error volume is in Error State : error'
  source: https://github.com/kubernetes/cloud-provider-openstack/blob/master/pkg/csi/cinder/openstack/openstack_volumes.go
- says: 'The resource ''volume'' is in use'
  means: 'vSphere still has the disk attached to another virtual machine'
  cure: 'Find the machine that holds it in vCenter (Monitor, Cloud Native Storage, Container Volumes). If no pod there uses it, detach the disk from that machine, and never tick "Delete files from datastore". If the node is dead for good, the out-of-service taint releases its volumes.'
  run:
  - {disrupts: 'kubectl taint node <dead node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if the other node is dead and powered off'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1ceca046-0a1d-4c62-b3cf-43503a84df54" : rpc error: code = Internal desc = failed to attach disk: "c4686ab0-3e69-419f-b770-369463226813" with node: "m1" err failed to attach cns volume: "c4686ab0-3e69-419f-b770-369463226813" to node vm: "VirtualMachine:vm-515". fault: "LocalizedMessage: (string) (len=32) \"The resource ''volume'' is in use.\"\n})\n". opId: "2bdbfb61"'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1175
- says: 'disk: {disk} not attached to node'
  means: 'the node does not show the serial numbers of its vSphere disks, mostly because disk.EnableUUID is not set for its virtual machine'
  cure: 'Drain the node, power off its virtual machine, set disk.EnableUUID = TRUE in its advanced configuration, and start it again. Do this for every node and for the template of new ones.'
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the machine is powered off, while all PGs are active+clean'}
  - {changes: 'govc vm.change -vm <machine> -e disk.EnableUUID=TRUE', if: 'while it is off'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'MountVolume.MountDevice failed for volume "pvc-67406372-296b-40e9-99ea-2b8a2ff647e9" : rpc error: code = NotFound desc = disk: 6000c293a5969080c92e3381b788c634 not attached to node'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/1787
- says: 'failed to get shared datastores in kubernetes cluster. Error: {...}NoPermission'
  means: 'the vCenter user of the vSphere CSI driver lacks rights on the virtual machines or datastores'
  cure: 'Give this user the roles that the documentation of the driver lists: Read-only on hosts, clusters and the datacenter, CNS Searchable on the vCenter, and Datastore Allocate space with Low level file operations on the datastores.'
  seen: 'failed to provision volume with StorageClass "vsphere-storage": rpc error: code = Internal desc = failed to get shared datastores in kubernetes cluster. Error: NoPermission'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/350
- says: 'Empty List of Node VMs returned from nodeManager'
  means: 'the vSphere CSI driver has not found the virtual machine of any node'
  cure: 'Look whether every Node has spec.providerID beginning with vsphere://. If not, repair the vSphere cloud-controller-manager, which sets it. If yes, compare datacenters and user in the configuration of the driver, then restart vsphere-csi-controller.'
  look: ['Node spec.providerID']
  run:
  - {disrupts: 'kubectl -n vmware-system-csi rollout restart deployment vsphere-csi-controller', if: 'after the configuration was corrected'}
  seen: 'failed to provision volume with StorageClass "sc": rpc error: code = Internal desc = failed to get shared datastores in kubernetes cluster. Error: Empty List of Node VMs returned from nodeManager'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/548
- says: 'The object ''vim.VirtualMachine:{vm}'' has already been deleted or has not been completely created'
  means: 'the vSphere CSI driver still counts on virtual machine {vm}, which no longer exists'
  cure: 'Delete the Node object of the machine that is gone, then restart the vSphere CSI controller, so that it reads the machines anew.'
  run:
  - {disrupts: 'kubectl delete node <node>', if: 'only for the machine that is gone'}
  - {disrupts: 'kubectl -n vmware-system-csi rollout restart deployment vsphere-csi-controller', if: 'then'}
  seen: 'failed to get shared datastores in kubernetes cluster. Error: ServerFaultCode: The object ''vim.VirtualMachine:vm-567408'' has already been deleted or has not been completely created'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/issues/3076
- says: 'specified in the storage class is not accessible to all nodes'
  means: 'the datastore named in the StorageClass is not mounted on the hosts of all nodes'
  cure: 'Mount that datastore on every ESXi host that runs nodes, or create a StorageClass with a datastore that all of them reach. Where zones have datastores of their own, use topology and volumeBindingMode: WaitForFirstConsumer instead of datastoreurl.'
  look: ['StorageClass/{storageclass} parameters.datastoreurl']
  seen: 'Datastore: ds:///vmfs/volumes/5eb15b4d-fc0d1d3f/ specified in the storage class is not accessible to all nodes.'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/master/pkg/csi/service/common/vsphereutil.go
- says: 'No compatible datastores found for storage policy'
  means: 'no datastore that the nodes reach fulfils the storage policy of the StorageClass'
  cure: 'Look in vCenter which datastores are compatible with the policy, and mount one of them on the hosts of the nodes, tag it as the policy demands, or name another policy in a new StorageClass.'
  look: ['StorageClass/{storageclass} parameters.storagepolicyname']
  seen: 'No compatible datastores found for storage policy "gold" on VC "vcenter.example.com"'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/master/pkg/csi/service/vanilla/controller.go
- says: 'Volume is attached to node. Online volume expansion is not supported'
  means: 'this vSphere cannot enlarge a disk while a pod uses it'
  cure: 'Update vCenter and the ESXi hosts to 7.0 Update 2 or later. Or stop the pod until the claim has grown: for an OSD set noout, scale first the Rook operator and then the Deployment of this one OSD to 0, wait until the claim has grown, and start both again. Take one OSD at a time.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'for an OSD, while all PGs are active+clean'}
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0', if: 'then'}
  - {disrupts: 'kubectl -n {ns} scale deployment rook-ceph-osd-<id> --replicas=0', if: 'then'}
  - {changes: 'kubectl -n {ns} scale deployment rook-ceph-osd-<id> --replicas=1 && kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'when the claim has grown'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'when the OSD is up'}
  seen: 'failed to expand volume: "c4686ab0-3e69-419f-b770-369463226813". Volume is attached to node. Online volume expansion is not supported'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/master/pkg/csi/service/common/common_controller_helper.go
- says: 'volume limit {...}has been reached.{...}contact support'
  means: 'the DigitalOcean account may have no more volumes'
  cure: 'Ask the support of DigitalOcean for a higher limit, or delete volumes that surely nobody needs. The claim is tried again by itself.'
  seen: 'failed to provision volume with StorageClass "do-block-storage": rpc error: code = ResourceExhausted desc = volume limit (7) has been reached. Current number of volumes: 7. Please contact support.'
  source: https://github.com/digitalocean/csi-digitalocean/issues/128
- says: 'volume/snapshot capacity limit exceeded'
  means: 'the DigitalOcean account has used up its total size of volumes and snapshots'
  cure: 'Ask the support of DigitalOcean for a higher limit, or delete snapshots and volumes that surely nobody needs.'
  seen: 'error resizing volume: volume/snapshot capacity limit exceeded'
  source: https://github.com/digitalocean/csi-digitalocean/issues/476
- says: 'is attached to the wrong droplet ({droplet}), detach the volume to fix it'
  means: 'the DigitalOcean volume is still attached to another machine: droplet {droplet}'
  cure: 'Look whether a pod on that node still uses the volume, and stop it first. If none does, detach the volume in the console of DigitalOcean; its data stays. The pod then starts by itself.'
  run:
  - {disrupts: 'doctl compute volume-action detach <volume id> {droplet}', if: 'only if no pod on that droplet uses the volume'}
  seen: 'rpc error: code = FailedPrecondition desc = volume "c5c5bbba-1d0b-11eb-a40f-0a58ac14506d" is attached to the wrong droplet (275418297), detach the volume to fix it'
  source: https://github.com/digitalocean/csi-digitalocean/blob/master/driver/controller.go
- says: 'cannot attach more volumes to the Droplet'
  means: 'this DigitalOcean machine has as many volumes attached as are allowed'
  cure: 'Let the pod run on another node: cordon this one for a moment and delete the pod. Add a node if all are full.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {object_ns} delete pod {pod}', if: 'if another node can take the pod'}
  - {changes: 'kubectl uncordon {node}', if: 'when it runs there'}
  seen: 'rpc error: code = ResourceExhausted desc = cannot attach more volumes to the Droplet'
  source: https://github.com/digitalocean/csi-digitalocean/blob/master/driver/controller.go
- says: 'failed to publish volume: server is locked'
  weak: true
  means: 'Hetzner Cloud is still busy with another change of this server, such as attaching another volume'
  cure: 'Wait: the volumes are attached one after the other, and the driver tries again. If it lasts longer than some minutes, look at the running actions of the server in the Hetzner Cloud Console.'
  seen: 'AttachVolume.Attach failed for volume "pvc-623fe16e-1169-4d0f-afe7-7175224bb5f0" : rpc error: code = Unavailable desc = failed to publish volume: server is locked'
  source: https://github.com/hetznercloud/csi-driver/issues/418
- says: 'max number of attachments per server reached'
  means: 'this Hetzner server has 16 volumes attached, and more are not possible'
  cure: 'Let the pod run on another node in the same location: cordon this one for a moment and delete the pod. Add a node if all are full.'
  run:
  - {disrupts: 'kubectl cordon {node} && kubectl -n {object_ns} delete pod {pod}', if: 'if another node can take the pod'}
  - {changes: 'kubectl uncordon {node}', if: 'when it runs there'}
  seen: 'rpc error: code = ResourceExhausted desc = failed to publish volume: max number of attachments per server reached'
  source: https://github.com/hetznercloud/csi-driver/blob/main/internal/volumes/service.go
- says: 'failed to publish volume: volume is attached'
  means: 'the Hetzner volume is still attached to another server'
  cure: 'Look whether a pod on the old node still uses it, and stop it first. If none does, detach the volume in the Hetzner Cloud Console; its data stays. The pod then starts by itself.'
  run:
  - {disrupts: 'hcloud volume detach <volume>', if: 'only if no pod on the old node uses the volume'}
  seen: 'AttachVolume.Attach failed for volume "pvc-1" : rpc error: code = FailedPrecondition desc = failed to publish volume: volume is attached'
  source: https://github.com/hetznercloud/csi-driver/blob/main/internal/driver/controller.go
- says: 'Volume assigning failed. Power off and back on the server id: {server}'
  means: 'Hetzner Cloud cannot attach a volume to server {server} until it was powered off'
  cure: 'Drain the node, power its server off and on in the Hetzner Cloud Console (a reboot from inside is not enough), then uncordon it. With OSDs on the node set noout first.'
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'if OSDs run on the node'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'before the server is powered off and on'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'when its OSDs are up'}
  seen: 'failed to publish volume: Volume assigning failed. Power off and back on the server id: 5057161 and try again. (user_action_required)'
  source: https://github.com/hetznercloud/csi-driver/issues/118
- says: 'create process timeout after {seconds} seconds'
  means: 'the helper pod that makes the folder for the volume did not finish'
  cure: 'Look at the pods whose names contain create-pvc in the namespace of the provisioner, and at their events: mostly their image cannot be pulled, the node has a taint, or the path is not writable. The claim is tried again by itself.'
  seen: 'failed to provision volume with StorageClass "local-path": failed to create volume pvc-b3ce46c6-8b3a-4d89-ae3b-39ef6f904d9e: create process timeout after 120 seconds'
  source: https://github.com/rancher/local-path-provisioner/issues/192
- says: 'pods "helper-pod-{pod}" is forbidden: violates PodSecurity'
  means: 'the namespace of local-path-provisioner does not allow host paths, which its helper pods need'
  cure: 'Label that namespace (local-path-storage, with k3s kube-system) with pod-security.kubernetes.io/enforce=privileged. On Talos this is needed from the start. The claim is tried again by itself.'
  run:
  - {changes: 'kubectl label --overwrite namespace local-path-storage pod-security.kubernetes.io/enforce=privileged', if: 'where the provisioner runs in local-path-storage'}
  - {changes: 'kubectl label --overwrite namespace kube-system pod-security.kubernetes.io/enforce=privileged', if: 'on k3s'}
  seen: 'failed to create volume pvc-1: pods "helper-pod-create-pvc-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volume "data")'
  source: https://github.com/rancher/local-path-provisioner/issues/283
- says: 'helper pod template must not {...} unless allow-unsafe-helper-pod-template is enabled'
  means: 'local-path-provisioner 0.0.36 and later refuses a helper pod template that asks for special rights, volumes or a node'
  cure: 'Remove the refused field from helperPod.yaml in the ConfigMap local-path-config. If it is needed and you trust the template, set ALLOW_UNSAFE_HELPER_POD_TEMPLATE=true at the Deployment of the provisioner.'
  run:
  - {changes: 'kubectl -n local-path-storage edit configmap local-path-config'}
  - {changes: 'kubectl -n kube-system edit configmap local-path-config', if: 'on k3s instead'}
  seen: 'helper pod template must not set privileged: true unless allow-unsafe-helper-pod-template is enabled'
  source: https://github.com/rancher/local-path-provisioner/blob/master/util.go
- says: 'config doesn''t contain node {name}, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
  means: 'local-path-provisioner has no folder configured for node {name}'
  cure: 'Add the node, or an entry for DEFAULT_PATH_FOR_NON_LISTED_NODES, to nodePathMap in the ConfigMap local-path-config. It is read again within a minute.'
  run:
  - {changes: 'kubectl -n local-path-storage edit configmap local-path-config'}
  - {changes: 'kubectl -n kube-system edit configmap local-path-config', if: 'on k3s instead'}
  seen: 'config doesn''t contain node worker-3, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
  source: https://github.com/rancher/local-path-provisioner/blob/master/provisioner.go
- says: 'no local path available on node {name}'
  means: 'local-path-provisioner is told to make no volumes on node {name}: its list of paths is empty'
  cure: 'Add a folder to paths of this node in the ConfigMap local-path-config. Or keep pods with such claims away from the node with placement.'
  run:
  - {changes: 'kubectl -n local-path-storage edit configmap local-path-config'}
  - {changes: 'kubectl -n kube-system edit configmap local-path-config', if: 'on k3s instead'}
  seen: 'no local path available on node worker-3'
  source: https://github.com/rancher/local-path-provisioner/blob/master/provisioner.go
- says: 'NodePath only supports ReadWriteOnce'
  means: 'local-path-provisioner makes volumes for one node only, and the claim asks for a shared one'
  cure: 'Set accessModes: [ReadWriteOnce] in the claim. For a volume that several nodes share use CephFS.'
  seen: 'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'
  source: https://github.com/rancher/local-path-provisioner/blob/master/provisioner.go
- says: 'PV with BlockMode is not supported with StorageType {type}'
  means: 'OpenEBS {type} makes folders, not block devices, but OSDs need a block device'
  cure: 'Name a StorageClass that gives block volumes in the claim template of the device set, for example one of OpenEBS LVM, TopoLVM or the local static provisioner. Claims of OSDs that are still Pending hold no data: delete them together with their rook-ceph-osd-prepare jobs, and the operator makes new ones.'
  look: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.storageClassName']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'for OSDs, to name a class with block volumes in the device set'}
  seen: 'PV with BlockMode is not supported with StorageType hostpath'
  source: https://github.com/openebs/dynamic-localpv-provisioner/blob/develop/cmd/provisioner-localpv/app/provisioner.go
- says: 'of filesystem mode cannot be used to create block volume'
  means: 'the local static provisioner found a folder where its class demands a block device'
  cure: 'Put a link to the disk itself into the discovery folder (ln -s /dev/disk/by-id/... ), not a mounted folder. OSDs need volumeMode: Block. Take only a disk without data.'
  run:
  - {changes: 'ln -s /dev/disk/by-id/<disk> <discovery folder>/', on: '{node}', if: 'only with a disk without data'}
  seen: 'path "/mnt/disks/sdb" of filesystem mode cannot be used to create block volume'
  source: https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/blob/master/pkg/discovery/discovery.go
- says: 'path "{path}" is not a valid mount point'
  means: 'the local static provisioner makes volumes only of mounted disks, and {path} is a plain folder'
  cure: 'Mount a disk there, or bind-mount the folder onto itself (mount --bind), and enter it in /etc/fstab. For OSDs put a link to the disk there and set volumeMode: Block in the class.'
  run:
  - {changes: 'mount --bind {path} {path}', on: '{node}', if: 'if the folder itself shall be the volume (enter it in /etc/fstab, too)'}
  seen: 'path "/mnt/fast-disks/vol1" is not a valid mount point: <nil>'
  source: https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/blob/master/pkg/discovery/discovery.go
- says: 'PVC is tied to a deleted Node. PVC will be cleaned up in {time} if the Node doesn''t come back'
  means: 'the Node of this local volume was deleted, and a cleanup controller is going to delete the claim in {time}'
  cure: 'If the disk still exists, act at once: scale the Deployment local-volume-node-cleanup-controller to 0, then let the node join again under its old name. Let the claim go only when the disk is lost for good.'
  run:
  - {disrupts: 'kubectl -n <namespace> scale deployment local-volume-node-cleanup-controller --replicas=0', if: 'at once, if the disk still exists'}
  seen: 'PVC is tied to a deleted Node. PVC will be cleaned up in 1m0s if the Node doesn''t come back'
  source: https://github.com/kubernetes-sigs/sig-storage-local-static-provisioner/blob/master/pkg/node-cleanup/controller/controller.go
- says: 'no enough space left on VG: free={free}, requested={wanted}'
  means: 'the volume group on the node has {free} bytes left, and the claim asks for {wanted}'
  cure: 'Add a disk to the volume group (vgextend), ask for a smaller volume, or delete claims that surely nobody needs. An OSD volume can also go to another node.'
  run:
  - {changes: 'vgextend <group> <disk>', on: '{node}', if: 'if the volume group is too small, with an empty disk'}
  - {reads: 'vgs', on: '{node}'}
  seen: 'rpc error: code = ResourceExhausted desc = no enough space left on VG: free=1073741824, requested=10737418240'
  source: https://github.com/topolvm/topolvm/blob/main/internal/lvmd/lvservice.go
- says: 'can not find enough volume space'
  means: 'no node has a volume group with room for this claim'
  cure: 'Add a disk to a volume group (vgextend), or ask for a smaller volume. Look also whether a topolvm-node pod runs on every node with such a group.'
  run:
  - {changes: 'vgextend <group> <disk>', on: 'a node with such a volume group', if: 'with an empty disk'}
  seen: 'rpc error: code = ResourceExhausted desc = can not find enough volume space 10737418240'
  source: https://github.com/topolvm/topolvm/blob/main/internal/driver/controller.go
- says: 'Insufficient topolvm.{group}/capacity'
  means: 'no node reports enough free space in its volume group to TopoLVM'
  cure: 'Look whether the volume group exists on the nodes under the name in the configuration of lvmd, and whether a topolvm-node pod runs there. Then add a disk to it (vgextend), or ask for a smaller volume.'
  run:
  - {changes: 'vgextend <group> <disk>', on: '{node}', if: 'if the volume group is too small, with an empty disk'}
  - {reads: 'vgs', on: '{node}'}
  seen: '0/6 nodes are available: 6 Insufficient topolvm.cybozu.com/capacity.'
  source: https://github.com/topolvm/topolvm/issues/235
- says: 'target device is already formatted with different filesystem: volume={volume}, current={fs}'
  means: 'the volume holds a file system of type {fs}, but the PersistentVolume names another one, and TopoLVM does not overwrite it'
  cure: 'Restore fsType {fs} in the StorageClass and in the PersistentVolume (save it, delete it with reclaim policy Retain, create it again). Do not wipe the volume while its data is needed.'
  look: ['PersistentVolume/{pv} spec.csi.fsType']
  run:
  - {changes: 'kubectl patch pv {pv} --type merge -p ''{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'''}
  - {reads: 'kubectl get pv {pv} -o yaml > {pv}.yaml'}
  seen: 'rpc error: code = Internal desc = target device is already formatted with different filesystem: volume=e4e0, current=xfs, new:ext4'
  source: https://github.com/topolvm/topolvm/blob/main/internal/driver/node.go
- says: 'and there were no available devices to create it'
  means: 'LVM Storage of OpenShift finds no empty disk on this node for its volume group'
  cure: 'Look at the disks with lsblk: those with partitions, a file system, or a volume group are left out. Name the right one in spec.storage.deviceClasses[].deviceSelector.paths of the LVMCluster. Wipe a disk only when you are sure that it is neither an OSD nor otherwise needed.'
  run:
  - {changes: 'kubectl -n <namespace> edit lvmcluster', if: 'to correct deviceSelector.paths'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'the volume group vg1 does not exist (or was not tagged properly with "@lvms"), and there were no available devices to create it'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/vgmanager/controller.go
- says: 'mandatory device path "{path}" cannot be used'
  means: 'the LVMCluster demands disk {path}, and the node does not have it free'
  cure: 'The words after it name the reason. Correct deviceSelector.paths of the LVMCluster with a path below /dev/disk/by-path or by-id, or move it to optionalPaths if not every node has the disk. Never wipe a disk that is an OSD.'
  run:
  - {changes: 'kubectl -n <namespace> edit lvmcluster', if: 'to correct deviceSelector.paths'}
  - {reads: 'lsblk -f', on: '{node}'}
  seen: 'mandatory device path "/dev/sdb" cannot be used, because it is NOT available as a new device for the volume group'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/vgmanager/devices.go
- says: 'is already a LVM2_Member of another volume group ({group})'
  weak: true
  means: 'the disk already belongs to volume group {group}'
  cure: 'Choose another disk for the LVMCluster. If the name of {group} begins with ceph-, the disk is an OSD: leave it alone.'
  run:
  - {reads: 'pvs', on: '{node}'}
  seen: '/dev/sdb is already a LVM2_Member of another volume group (ceph-cbead0a3) and cannot be used for the volume group vg1'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/vgmanager/filter/filter.go
- says: 'metadata partition is over {percent} percent filled and LVM Metadata Overflows'
  lasts: true
  means: 'the metadata of the thin pool is {percent} percent full, and when it overflows, all volumes in the pool are lost'
  cure: 'Enlarge the metadata at once: raise thinPoolConfig.metadataSize in the LVMCluster, or run lvextend --poolmetadatasize on the node. The volume group needs free space for it.'
  run:
  - {changes: 'lvextend --poolmetadatasize +<size> <group>/<thin pool>', on: '{node}', if: 'if the volume group has free space'}
  - {reads: 'lvs -a -o lv_name,vg_name,data_percent,metadata_percent', on: '{node}'}
  seen: 'metadata partition is over 96.5 percent filled and LVM Metadata Overflows cannot be recoveredyou should manually extend the metadata_partition or you will risk data loss: metadata_percent: 96.50'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/vgmanager/controller.go
- says: 'Requested storage ({size}) is greater than available capacity on any node'
  means: 'no node has {size} left for this claim in its volume group'
  cure: 'Ask for a smaller volume, add a disk to the volume group through deviceSelector of the LVMCluster, or delete claims that surely nobody needs.'
  seen: 'Requested storage (500Gi) is greater than available capacity on any node (node worker-0 has 120.00GiB free storage).'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/persistent-volume-claim/controller.go
- says: 'is missing one or more devices. Please fix the VG on the node first'
  lasts: true
  means: 'a disk of the volume group on this node is gone'
  cure: 'Look whether the disk is only unplugged or renamed, and bring it back: the volumes on it are then whole. Only when it is dead for good, remove it from the group (vgreduce --removemissing drops the volumes that lay on it).'
  run:
  - {reads: 'pvs', on: '{node}'}
  - {reads: 'lsblk', on: '{node}'}
  seen: 'VG vg1 on node worker-0 is missing one or more devices. Please fix the VG on the node first and update LVMCluster to reflect current state'
  source: https://github.com/openshift/lvm-operator/blob/main/internal/controllers/vgmanager/controller.go
- says: 'no vg available to serve volume request having regex="{pattern}"'
  means: 'OpenEBS finds no volume group on the node that fits {pattern} and has room for the claim'
  cure: 'Create the volume group on the node under the name in volgroup or vgpattern of the StorageClass, or enlarge it (vgextend). With several groups look at the LVMNode objects for the free space.'
  run:
  - {changes: 'vgextend <group> <disk>', on: '{node}', if: 'if the volume group is too small, with an empty disk'}
  - {reads: 'vgs', on: '{node}'}
  seen: 'rpc error: code = ResourceExhausted desc = no vg available to serve volume request having regex="^lvmpv-vg$" & capacity="4294967296"'
  source: https://github.com/openebs/lvm-localpv/pull/216
- says: 'scheduler failed, not able to select a node to create the PV'
  means: 'OpenEBS finds no node that fits the topology of the StorageClass and runs its driver'
  cure: 'Compare allowedTopologies of the StorageClass with the labels of the nodes, and look whether the node pods of OpenEBS LVM run everywhere.'
  look: ['StorageClass/{storageclass} allowedTopologies']
  seen: 'rpc error: code = Internal desc = scheduler failed, not able to select a node to create the PV'
  source: https://github.com/openebs/lvm-localpv/blob/develop/pkg/driver/controller.go
- says: 'verifyMount: volume is owned by different node'
  means: 'the local volume lies on another node than the one the pod runs on'
  cure: 'Delete the pod, so that the scheduler places it at its volume. If the node was renamed, let it join again under its old name: the volume cannot move.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'rpc error: code = Internal desc = verifyMount: volume is owned by different node'
  source: https://github.com/openebs/lvm-localpv/blob/develop/pkg/lvm/mount.go
- says: 'verifyMount: device already mounted at'
  means: 'the local volume is still mounted for another pod on this node'
  cure: 'Look which pod has it, and delete that one if it is a leftover. If none has it, unmount the path in the message on the node. The data stays.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <other pod>', if: 'if the other pod is a leftover'}
  - {disrupts: 'umount <path>', on: '{node}', if: 'only if no pod has it'}
  seen: 'rpc error: code = Internal desc = verifyMount: device already mounted at [/var/lib/kubelet/pods/1/volumes/kubernetes.io~csi/pvc-1/mount]'
  source: https://github.com/openebs/lvm-localpv/blob/develop/pkg/lvm/mount.go
- says: 'failed to check STAGE_UNSTAGE_VOLUME capability: {...}connection refused'
  means: 'the node pod of the CSI driver that gives this volume does not run on the node'
  cure: 'Look at the DaemonSet of that driver: the path of the socket in the message names it. Repair its pod on this node. The volume is then mapped by itself.'
  look: ['PersistentVolume/{pv} spec.csi.driver']
  seen: 'MapVolume.SetUpDevice failed for volume "pvc-c869a0057b0c4904" : kubernetes.io/csi: blockMapper.stageVolumeForBlock failed to check STAGE_UNSTAGE_VOLUME capability: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/lib/kubelet/plugins/block.csi.vultr.com/csi.sock: connect: connection refused"'
  source: https://github.com/vultr/vultr-csi/issues/88
- says: 'all available instance types exceed limits for nodepool'
  means: 'Karpenter may add no node: the NodePool has reached its limits'
  cure: 'Raise spec.limits of the NodePool, or free capacity by removing pods that nobody needs.'
  run:
  - {changes: 'kubectl edit nodepools.karpenter.sh <name>', if: 'with the NodePool concerned'}
  seen: 'Failed to schedule pod, all available instance types exceed limits for nodepool: "default"'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/controllers/provisioning/scheduling/scheduler.go
- says: 'topology.kubernetes.io/zone DoesNotExist'
  means: 'the volumes and placement rules of this pod ask for zones that exclude each other, so Karpenter finds no place for a node'
  cure: 'Compare the zones of its PersistentVolumes with its node selector and affinity. All volumes of one pod must lie in one zone: use a StorageClass with volumeBindingMode: WaitForFirstConsumer for new claims, and set the zone of a device set in its placement.'
  look:
  - 'PersistentVolume/{pv} spec.nodeAffinity.required.nodeSelectorTerms.*.matchExpressions'
  - 'StorageClass/{storageclass} volumeBindingMode'
  seen: 'no instance type met the scheduling requirements or had a required offering, requirements=karpenter.sh/nodepool In [coder-workspace], topology.kubernetes.io/zone DoesNotExist, resources={"cpu":"4180m"}'
  source: https://github.com/aws/karpenter-provider-aws/issues/4192
- says: 'pvc with immediate volume binding mode must be bound'
  means: 'Karpenter adds no node for this pod before its claim has a volume'
  cure: 'Look at the events of the claim for what keeps it Pending. A StorageClass with volumeBindingMode: WaitForFirstConsumer avoids this: the volume is then made where the new node is.'
  seen: 'failed to validate pvc, pvc with immediate volume binding mode must be bound'
  source: https://github.com/kubernetes-sigs/karpenter/blob/main/pkg/controllers/provisioning/scheduling/volumetopology.go
- says: 'all requested instance types were unavailable during launch'
  means: 'AWS has no free machine of the types that the NodePool allows in this zone'
  cure: 'Allow more instance types and sizes, and capacity type on-demand besides spot, in spec.template.spec.requirements of the NodePool. A pod with a volume can start only in the zone of the volume.'
  run:
  - {changes: 'kubectl edit nodepools.karpenter.sh <name>', if: 'with the NodePool concerned'}
  seen: 'insufficient capacity, all requested instance types were unavailable during launch'
  source: https://github.com/aws/karpenter-provider-aws/issues/5578
- says: 'pod didn''t trigger scale-up: {...}max node group size reached'
  means: 'the cluster autoscaler may add no node: the node group that fits this pod has reached its maximum size'
  cure: 'Raise the maximum of the node group at the cloud provider or in the configuration of the autoscaler. For a pod with a volume it must be the group in the zone of the volume.'
  seen: 'pod didn''t trigger scale-up: 12 node(s) didn''t match Pod''s node affinity/selector, 3 max node group size reached.'
  source: https://github.com/kubernetes/autoscaler/issues/5692
- says: 'pod didn''t trigger scale-up: {...}in backoff after failed scale-up'
  means: 'the cloud refused the last new node, and the cluster autoscaler pauses before it tries again'
  cure: 'Find the refusal in the status of the autoscaler or at the cloud provider: mostly a quota, no free machines of this type, or no free addresses. The autoscaler tries again by itself.'
  seen: 'pod didn''t trigger scale-up: 1 in backoff after failed scale-up'
  source: https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md
- says: 'need {wanted} zones from topology, only got {got} unique zones'
  means: 'the StorageClass makes disks that are copied to {wanted} zones, but the cluster has nodes in {got} only'
  cure: 'Add nodes in another zone of the region, or use a StorageClass without replication-type: regional-pd. OSDs do not need regional disks: Ceph copies the data itself.'
  look: ['StorageClass/{storageclass} parameters.replication-type']
  seen: 'need 2 zones from topology, only got 1 unique zones'
  source: https://github.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/blob/master/pkg/gce-pd-csi-driver/controller.go
- says: 'still has VolumeAttachments on node {name}, refusing dangling detach'
  means: 'the disk is still registered for node {name}, so Azure may not hand it to another one'
  cure: 'Look whether a pod on {name} still uses the disk. If the node is dead for good, delete its Node object or taint it with node.kubernetes.io/out-of-service=nodeshutdown:NoExecute: the VolumeAttachment then goes by itself. Do not remove its finalizer.'
  run:
  - {disrupts: 'kubectl taint node {name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if that node is dead and powered off'}
  seen: 'rpc error: code = FailedPrecondition desc = volume /subscriptions/1/resourceGroups/g/providers/Microsoft.Compute/disks/pvc-1 still has VolumeAttachments on node aks-1, refusing dangling detach'
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/master/pkg/azuredisk/controllerserver.go
- says: 'parameter is only applicable in UltraSSD_LRS'
  means: 'the StorageClass sets IOPS or throughput, which Azure allows only for Ultra and Premium v2 disks'
  cure: 'Create a StorageClass with skuName PremiumV2_LRS or UltraSSD_LRS, or one without DiskIOPSReadWrite, DiskMBpsReadWrite and LogicalSectorSize, and name it in the claim template. The parameters of a StorageClass cannot be changed.'
  look: ['StorageClass/{storageclass} parameters']
  seen: 'AzureDisk - DiskIOPSReadWrite parameter is only applicable in UltraSSD_LRS disk type'
  source: https://github.com/kubernetes-sigs/azuredisk-csi-driver/blob/master/pkg/azuredisk/azure_managedDiskController.go
- says: '[NodeGetInfo] unable to retrieve instance id of node'
  means: 'the OpenStack driver does not learn on which server it runs: neither the config drive nor the metadata service answers'
  cure: 'Allow the node pods of the driver to reach the metadata service of OpenStack, or start the servers with a config drive. search-order in section [Metadata] of cloud.conf says which is asked first. Then restart the node pods.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <pod of the driver>', if: 'after the change, for the node pod of the driver'}
  seen: 'rpc error: code = Internal desc = [NodeGetInfo] unable to retrieve instance id of node invalid OpenStack metadata, got empty uuid'
  source: https://github.com/kubernetes/cloud-provider-openstack/blob/master/pkg/csi/cinder/nodeserver.go
- says: 'you need to provide an API token via the HCLOUD_TOKEN'
  means: 'the Hetzner CSI driver has no API token'
  cure: 'Create the secret hcloud in its namespace with a read and write token of the project under the key token, then restart the controller of the driver.'
  run:
  - {changes: 'kubectl -n {object_ns} create secret generic hcloud --from-literal=token=<token>', if: 'with a read and write token'}
  - {disrupts: 'kubectl -n {object_ns} rollout restart deployment hcloud-csi-controller', if: 'then'}
  seen: 'you need to provide an API token via the HCLOUD_TOKEN or HCLOUD_TOKEN_FILE env var'
  source: https://github.com/hetznercloud/csi-driver/blob/main/internal/app/app.go
- says: 'device-class not found: {name}'
  means: 'the StorageClass names the TopoLVM device class {name}, which lvmd on the node does not know'
  cure: 'Add device class {name} to the configuration of lvmd on this node, or correct topolvm.io/device-class in a new StorageClass. Then restart lvmd.'
  look: ['StorageClass/{storageclass} parameters.topolvm\.io/device-class']
  seen: 'rpc error: code = NotFound desc = device-class not found: ssd'
  source: https://github.com/topolvm/topolvm/blob/main/internal/lvmd/lvservice.go
- says: 'VolumeModificationRateExceeded'
  lasts: true
  means: 'AWS lets a volume be changed only once in six hours'
  cure: 'Wait until six hours have passed since the last change of this volume: the resizer tries again by itself. If it is the volume of an OSD, restart the OSDs then, one by one, so that they take the new size.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod -l app=rook-ceph-osd,ceph.rook.io/pvc={claim}', if: 'when the volume of an OSD has grown, while all PGs are active+clean'}
  seen: 'api error VolumeModificationRateExceeded: You''ve reached the maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS volume.'
  source: https://github.com/openshift/runbooks/pull/247
- says: 'in OPTIMIZING state, cannot currently modify'
  lasts: true
  means: 'AWS still moves the data of this volume after its last change, and allows no other one until then'
  cure: 'Wait: for a large volume this can take a day. The resizer tries again by itself. If it is the volume of an OSD, restart the OSDs then, one by one, so that they take the new size.'
  run:
  - {disrupts: 'kubectl -n {claim_ns} delete pod -l app=rook-ceph-osd,ceph.rook.io/pvc={claim}', if: 'when the volume of an OSD has grown, while all PGs are active+clean'}
  seen: 'volume "vol-07f1bdcb2411cd655" in OPTIMIZING state, cannot currently modify'
  source: https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/v1.64.0/pkg/cloud/cloud.go
- says: 'with existing snapshots {...} cannot be expanded'
  lasts: true
  means: 'vSphere enlarges no volume that has snapshots'
  cure: 'Delete the VolumeSnapshots of this volume, and its snapshots in vSphere, if nobody needs them. The resizer then goes on by itself.'
  seen: 'volume: 4a6e with existing snapshots [{id 1}] cannot be expanded. Please delete snapshots before expanding the volume'
  source: https://github.com/kubernetes-sigs/vsphere-csi-driver/blob/v3.8.0-rc.1/pkg/csi/service/vanilla/controller.go
- says: 'volume cannot be resized, when status is {status}'
  lasts: true
  means: 'OpenStack enlarges a volume only while it is free or in use, and this one is {status}'
  cure: 'Look at the volume in OpenStack (openstack volume show) and end what holds it in this state, such as a snapshot or a move. The resizer then goes on by itself.'
  look: ['PersistentVolume/{pv} spec.csi.volumeHandle']
  run:
  - {reads: 'openstack volume show <volume>', if: 'with the volumeHandle of the PersistentVolume'}
  seen: 'volume cannot be resized, when status is reserved'
  source: https://github.com/kubernetes/cloud-provider-openstack/blob/v1.36.0/pkg/csi/cinder/openstack/openstack_volumes.go
- says: 'Invalid value: "{name}": must be no more than {number} {unit}'
  weak: true
  means: 'the name "{name}" is longer than the {number} characters that Kubernetes allows there'
  cure: 'Shorten the name that it begins with, in the resource or the entry of the spec that you wrote: operators add words of their own to it. Where objects with data have the name already, make a new one beside them.'
  seen: 'Service "a-store-with-a-name" is invalid: metadata.name: Invalid value: "rook-ceph-rgw-a-store-with-a-name": must be no more than 63 bytes'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apimachinery/pkg/api/validate/content/errors.go
- says: '{kind}.{group}.{domain} "{name}" is invalid: {...}Required value'
  unless: '.k8s.io "'
  means: 'the API server refuses the {kind} that a program writes: its definition (CRD) in {group}.{domain} wants a field that the program leaves out, so the two are probably of different releases'
  cure: Apply the CRDs of the release of that program which runs; Helm does not upgrade those in the folder crds of a chart. Never delete a CRD, as all its objects go with it. If you wrote the object yourself, correct the field.
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the CRDs of the release that runs'}
  - {reads: 'kubectl explain {kind} --recursive'}
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "192.168.20.12" is invalid: spec.containerid: Required value'
  source: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
- says: '{kind}.{group}.{domain} "{name}" is invalid: status.{...}Unsupported value'
  unless: '.k8s.io "'
  means: 'the API server refuses the status that a program writes into a {kind}: its definition (CRD) in {group}.{domain} does not know the value, so the two are probably of different releases'
  cure: Apply the CRDs of the release of that program which runs; Helm does not upgrade those in the folder crds of a chart. Never delete a CRD, as all its objects go with it. If you wrote the object yourself, correct the field.
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f <file>', if: 'with the CRDs of the release that runs'}
  - {reads: 'kubectl explain {kind} --recursive'}
  seen: 'Backup.velero.io "daily" is invalid: status.phase: Unsupported value: "Finalizing": supported values: "New", "InProgress", "Completed"'
  source: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
failures:
- step: pod-creation
  says: ['violates PodSecurity']
  means: 'the namespace''s Pod Security level refuses it'
  cure: 'allow privileged pods in the namespace: Ceph and CSI need them'
  run:
  - {changes: 'kubectl label ns {object_ns} pod-security.kubernetes.io/enforce=privileged --overwrite'}
  seen: 'Error creating: pods "rook-ceph-mon-a-canary-1" is forbidden: violates PodSecurity "baseline:latest": hostPath volumes (volumes "rook-ceph-log")'
  source: https://github.com/rook/rook/issues/11755
- step: pod-creation
  says: ['security context constraint']
  means: no security context constraint admits it
  cure: 'apply the SCCs of Rook''s operator-openshift.yaml, and look at which ServiceAccounts they name'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with only the SecurityContextConstraints of operator-openshift.yaml in the file'}
  - {changes: 'kubectl edit scc rook-ceph rook-ceph-csi', if: 'if their users lack the ServiceAccount of the pod'}
  seen: 'pods "rook-ceph-mon-a-1" is forbidden: unable to validate against any security context constraint: [provider "restricted-v2": Forbidden: not usable by user or serviceaccount]'
  source: https://github.com/rook/rook/issues/3541
- step: pod-creation
  says: ['exceeded quota', 'failed quota']
  means: it would exceed a quota of the namespace
  cure: 'raise the quota, or give the daemon smaller requests in the CephCluster''s resources'
  run:
  - {changes: 'kubectl -n {object_ns} edit resourcequota'}
  seen: 'pods "rook-ceph-detect-version-x" is forbidden: failed quota: compute: must specify limits.cpu for: cmd-reporter,init-copy-binaries'
  source: https://github.com/kubernetes/apiserver/blob/master/pkg/admission/plugin/resourcequota/controller.go
- step: pod-creation
  says: ['failed calling webhook']
  means: an admission webhook does not answer
  cure: 'bring the backend back; if it is gone for good, save and delete the webhook''s configuration'
  run:
  - {reads: 'kubectl get <kind of the configuration> <name> -o yaml > webhook.yaml', if: 'if the backend is gone for good, to save its configuration'}
  - {changes: 'kubectl delete -f webhook.yaml', if: 'then'}
  seen: 'Error creating: Internal error occurred: failed calling webhook "pods.net.example.org": failed to call webhook'
  source: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
- step: pod-creation
  says: ['denied the request']
  means: an admission policy refuses it
  cure: 'exempt Rook''s namespace from the policy that is named'
  seen: 'Error creating: admission webhook "validation.gatekeeper.sh" denied the request: [psp-privileged-container] Privileged container is not allowed: osd, securityContext: {"privileged": true}'
  source: https://open-policy-agent.github.io/gatekeeper/website/docs/exempt-namespaces
- step: pod-creation
  says: ['serviceaccount "', 'service account ']
  means: its ServiceAccount does not exist
  cure: 'create it: by common.yaml of the installed Rook release, for CSI by csi-operator.yaml (Rook 1.18 and later) or the chart ceph-csi-drivers (1.20 and later)'
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml', if: 'without Helm, in the namespace rook-ceph'}
  - {disrupts: 'kubectl apply -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/csi-operator.yaml', if: 'for CSI from Rook 1.18, likewise'}
  seen: 'Error creating: pods "rook-ceph-detect-version-" is forbidden: error looking up service account rook-ceph-mirror/rook-ceph-cmd-reporter: serviceaccount "rook-ceph-cmd-reporter" not found'
  source: https://github.com/rook/rook/issues/7226
- step: pod-creation
  says: [PriorityClass]
  means: its PriorityClass does not exist
  cure: create it, or correct spec.priorityClassNames of the CephCluster
  run:
  - {changes: 'kubectl create priorityclass <name> --value=<priority>', if: 'to create it'}
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'or, to correct spec.priorityClassNames'}
  seen: 'Error creating: pods "rook-ceph-osd-1-77-x" is forbidden: no PriorityClass with name storage-high was found'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/priority/admission.go
- step: pod-creation
  says: ['maximum memory usage', 'maximum cpu usage', 'minimum memory usage', 'minimum cpu usage']
  means: a LimitRange of the namespace refuses its resources
  cure: 'widen the LimitRange, or change the CephCluster''s resources'
  run:
  - {changes: 'kubectl -n {object_ns} edit limitrange'}
  seen: 'Error creating: pods "rook-ceph-osd-0-5d9c-1" is forbidden: maximum memory usage per Container is 2Gi, but limit is 4Gi'
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/limitranger/admission.go
- step: pod-creation
  says: ['being terminated']
  means: its namespace is being deleted
  cure: find out who deletes the namespace; what Rook protects by finalizers is still there
  seen: 'pods "rook-ceph-mon-a" is forbidden: unable to create new content in namespace rook-ceph because it is being terminated'
  source: https://github.com/kubernetes/kubernetes/blob/master/staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go
- step: placement
  says: ['node.kubernetes.io/out-of-service']
  name: taint
  means: its node still has the taint out-of-service
  cure: remove the taint out-of-service once the node is healthy again
  run:
  - {changes: 'kubectl taint node {node} node.kubernetes.io/out-of-service-', if: 'only when the node was rebooted and is Ready'}
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/out-of-service: nodeshutdown}.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- step: placement
  says: ['node.kubernetes.io/network-unavailable']
  name: taint
  means: a node that could take it has no network
  cure: 'look at the CNI''s agent on that node'
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- step: placement
  says: ['node.kubernetes.io/unreachable']
  name: node
  means: a node that could take it is unreachable
  cure: bring the unreachable node back
  seen: '0/3 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/unreachable: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- step: placement
  says: ['node.kubernetes.io/not-ready']
  name: node
  means: a node that could take it is not Ready
  cure: bring the node back
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {node.kubernetes.io/not-ready: }.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
- step: placement
  says: ['were unschedulable', 'node.kubernetes.io/unschedulable']
  name: node
  means: a node that could take it is cordoned
  cure: uncordon the node, if no maintenance is going on
  run:
  - {changes: 'kubectl uncordon {node}', if: 'if no maintenance is going on'}
  seen: '0/3 nodes are available: 1 node(s) were unschedulable.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go
- step: placement
  says: ['unbound immediate PersistentVolumeClaims']
  means: its PersistentVolumeClaim is not bound
  cure: look at the PVC and its StorageClass
  seen: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go
- step: placement
  says: ['volume node affinity conflict']
  means: its volume is where the pod may not run
  cure: make its placement and the zone of its volume agree
  seen: '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/volumebinding/binder.go
- step: placement
  says: [Insufficient]
  means: no node has enough memory or CPU free
  cure: free resources, add a node, or lower the request
  setting: resources
  seen: '0/3 nodes are available: 3 Insufficient cpu.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- step: placement
  says: ['free ports']
  means: the host ports that it wants are taken
  cure: find the other pod on the host network that holds the port
  setting: hostNetwork
  seen: '0/3 nodes are available: 3 node(s) didn''t have free ports for the requested pod ports.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeports/node_ports.go
- step: placement
  says: ['Too many pods']
  means: its nodes are full of pods
  cure: 'add a node or raise the kubelet''s limit of pods'
  seen: '0/1 nodes are available: 1 Too many pods.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
- step: placement
  says: ['topology spread constraints']
  means: its topology spread constraints leave it no node
  cure: add a node in the domain that has too few, or loosen the constraint
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod topology spread constraints.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/podtopologyspread/plugin.go
- step: placement
  says: ['anti-affinity']
  means: its nodes already have one of its kind
  cure: 'add a node: two of this kind may not share one'
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match pod anti-affinity rules.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go
- step: placement
  says: ['node affinity/selector']
  name: selector
  means: no node matches its placement
  cure: 'compare the nodes'' labels with its placement'
  setting: affinity
  seen: '0/3 nodes are available: 3 node(s) didn''t match Pod''s node affinity/selector.'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go
- step: placement
  says: ['untolerated taint']
  means: it does not tolerate the taints of the nodes
  cure: give it a toleration, or take the taint off
  setting: tolerations
  seen: '0/3 nodes are available: 3 node(s) had untolerated taint {dedicated: storage}.'
  source: https://github.com/ceph/ceph-csi-operator/blob/main/api/v1/driver_types.go
- step: image-pull
  says: ['no match for platform', 'exec format error', 'no matching manifest']
  means: 'it is not built for this node''s processor'
  cure: 'use an image for the node''s architecture'
  seen: 'failed to pull and unpack image "example.com/ceph:v19": no match for platform in manifest: not found'
  source: https://github.com/containerd/containerd/blob/main/core/images/image.go
- step: image-pull
  says: ['manifest unknown', ': not found', 'name unknown']
  name: image
  means: there is no such tag or repository
  cure: 'correct the image where it is set (for Ceph spec.cephVersion.image of the CephCluster), and in the values of the chart if Helm installed it; tags of Ceph look like v19.2.3, those of Rook like v1.18.2. With a mirror, copy the image there first'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"cephVersion":{"image":"<image>"}}}''', if: 'if it is the image of Ceph'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.33": reading manifest v19.2.33 in quay.io/ceph/ceph: manifest unknown'
  source: https://github.com/docker/distribution/blob/main/registry/api/errcode/register.go
- step: image-pull
  says: ['no such host', 'i/o timeout', 'connection refused', 'network is unreachable', 'deadline exceeded', 'tls handshake', 'x509']
  means: the registry cannot be reached from the node
  cure: repair DNS, route, proxy or certificate between the node and the registry, or use a mirror
  seen: 'Failed to pull image "registry.example.com/ceph:v19": tls: failed to verify certificate: x509: certificate signed by unknown authority'
  source: https://github.com/kubernetes/kubernetes/issues/93556
- step: image-pull
  says: ['unauthorized', 'denied', 'authentication required', '403 forbidden']
  means: the registry refuses access
  cure: 'check the name of the image and the pull secret of the pod''s service account'
  seen: 'Failed to pull image "registry.example.com/ceph:v19": unauthorized: authentication required'
  source: https://github.com/docker/distribution/blob/main/registry/api/errcode/register.go
- step: image-pull
  says: ['toomanyrequests', '429']
  means: the registry limits the rate of pulls
  cure: wait, or use credentials or a mirror
  seen: 'Failed to pull image "docker.io/rook/ceph:v1.18.2": toomanyrequests: You have reached your pull rate limit.'
  source: https://github.com/rook/rook/issues/7213
- step: image-pull
  says: ['couldn''t parse image', 'invalid reference format']
  name: image
  means: its name is not valid
  cure: correct the image where it is set
  seen: 'Failed to apply default image tag "quay.io/ceph/Ceph:v19.2.3": couldn''t parse image name "quay.io/ceph/Ceph:v19.2.3": invalid reference format: repository name (ceph/Ceph) must be lowercase'
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/util/parsers/parsers.go
- step: image-pull
  says: ['no space left']
  means: 'the node''s disk is full'
  cure: free disk space on the node
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  seen: 'Failed to pull image "quay.io/ceph/ceph:v19.2.3": copying system image from manifest list: writing blob: storing blob to file "/var/tmp/storage1234/1": write /var/tmp/storage1234/1: no space left on device'
  source: https://github.com/cri-o/cri-o/blob/main/vendor/go.podman.io/image/v5/storage/storage_dest.go
- step: host-limit
  says: ['io_setup(2) failed with EAGAIN', 'increasing /proc/sys/fs/aio-max-nr']
  name: fs.aio-max-nr
  means: requests of asynchronous I/O (fs.aio-max-nr)
  cure: raise fs.aio-max-nr on the host, then delete the pods that failed
  run:
  - {changes: 'sudo sh -c ''echo fs.aio-max-nr=1048576 > /etc/sysctl.d/90-ceph-aio.conf'' && sudo sysctl --system', on: '{node}'}
  seen: bdev(0x56212de88700 /var/lib/ceph/osd/ceph-0//block) _aio_start io_setup(2) failed with EAGAIN; try increasing /proc/sys/fs/aio-max-nr
  source: https://github.com/rook/rook/blob/master/Documentation/Troubleshooting/ceph-common-issues.md
- step: host-limit
  says: ['Too many open files']
  name: open-files
  means: open files
  cure: raise the limit LimitNOFILE of the container runtime on the host, then delete the pods that failed
  run:
  - {disrupts: 'sudo mkdir -p /etc/systemd/system/containerd.service.d && sudo sh -c ''printf "[Service]\nLimitNOFILE=1048576\n" > /etc/systemd/system/containerd.service.d/limits.conf'' && sudo systemctl daemon-reload && sudo systemctl restart containerd', on: '{node}'}
  seen: 'bdev(0x555568325400 /var/lib/ceph/osd/ceph-1/block) open open got: (24) Too many open files'
  source: https://github.com/ceph/ceph/blob/v20.2.0/src/blk/kernel/KernelDevice.cc
- step: host-limit
  says: ['pthread_create failed']
  name: threads
  means: threads or process ids
  cure: raise the limit on the host that is smallest (kernel.pid_max, kernel.threads-max, TasksMax of the runtime, or podPidsLimit of the kubelet), then delete the pods that failed
  run:
  - {reads: 'sysctl kernel.pid_max kernel.threads-max; systemctl show containerd kubelet -p TasksMax', on: '{node}'}
  - {changes: 'sudo sh -c ''echo kernel.pid_max=4194303 > /etc/sysctl.d/90-ceph-pids.conf'' && sudo sysctl --system', on: '{node}', if: 'if it is kernel.pid_max'}
  seen: 'Thread::try_create(): pthread_create failed with error 11'
  source: https://github.com/ceph/ceph/blob/main/src/common/Thread.cc
- step: node-room
  says: [MemoryPressure]
  means: memory
  cure: find what uses the memory (`kubectl top pods -A`); limit or move that pod
  run:
  - {disrupts: 'kubectl -n <namespace> set resources deployment <name> --limits=memory=<size>', if: 'for the application that takes it'}
  - {reads: 'kubectl top pods -A --sort-by=memory'}
  seen: MemoryPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
- step: node-room
  says: [DiskPressure]
  means: disk
  cure: 'delete old logs and unused images on the node, but nothing below the cluster''s dataDirHostPath'
  run:
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if images can be pulled again'}
  - {reads: 'journalctl --rotate && journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {reads: 'df -h /var/lib/kubelet /var/log', on: '{node}'}
  seen: DiskPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
- step: node-room
  says: ['PIDPressure']
  means: process ids
  cure: 'find the pod that makes so many processes, or raise the kubelet''s and the host''s limit'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'for the pod that makes them'}
  - {reads: 'ps -eo nlwp,cgroup:200 --sort=-nlwp | head', on: '{node}'}
  seen: PIDPressure
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/
objects:
- object: StorageClass *
  made_by: the administrator, or the chart that made the pool
  needed_by: whoever makes, grows or deletes a volume or a bucket of this class
  cure: Create the StorageClass again, with the parameters that it had. If only a claim that is being deleted still needs it, delete the class again when the claim is gone.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'from its manifest or a backup'}
  source: https://github.com/rook/rook/issues/12516
# Things that pods need
- object: ConfigMap kube-root-ca.crt
  made_by: kube-controller-manager, in every namespace
  needed_by: every pod that talks to the API server
  cure: Look whether kube-controller-manager runs; it writes the ConfigMap again within seconds.
  source: https://github.com/kubernetes/kubernetes/blob/master/plugin/pkg/admission/serviceaccount/admission.go
- object: PriorityClass system-node-critical
  made_by: the API server itself
  needed_by: CSI node plugins and other pods that a node cannot do without
  cure: Restart the API server, which recreates it.
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/scheduling/v1/helpers.go
- object: PriorityClass system-cluster-critical
  made_by: the API server itself
  needed_by: CSI controller pods
  cure: Restart the API server, which recreates it.
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/scheduling/v1/helpers.go
- object: CustomResourceDefinition prometheusrules.monitoring.coreos.com
  made_by: the Prometheus operator
  needed_by: the alerts of the Helm chart rook-ceph-cluster
  cure: 'Install the Prometheus operator, or set monitoring.createPrometheusRules: false in the chart.'
  run:
  - {disrupts: 'helm -n {ns} upgrade <release> rook-release/rook-ceph-cluster --version <installed version> --reuse-values --set monitoring.createPrometheusRules=false', if: 'to do without the rules'}
  source: https://github.com/rook/rook/blob/master/Documentation/Storage-Configuration/Monitoring/ceph-monitoring.md
- object: 'CSINode *'
  made_by: the kubelet of the node of that name
  needed_by: attaching volumes to that node
  cure: Restart the kubelet of the node, then delete the CSI node plugin pods there so that they register again.
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}'}
  - {disrupts: 'kubectl -n {operator_ns} delete pod <node plugin pod>', if: 'then, for each CSI node plugin on that node'}
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/csi/nodeinfomanager/nodeinfomanager.go

normal:
- 'Nameserver limits were exceeded'
- 'Search Line limits were exceeded'
- 'the object has been modified; please apply your changes to the latest version and try again'
- 'Pod sandbox changed, it will be killed and re-created'
- 'invalid capacity 0 on image filesystem'
