messages:
- id: rook-blocking-node-ip
  says: 'Blocking node IP [{address}]'
  if: ['Node spec.taints.*.key = node.kubernetes.io/out-of-service']
  releases: 'rook <1.19'
  lasts: true
  means: 'the node has the taint node.kubernetes.io/out-of-service, so Rook has blocked its address {address} in Ceph, and volumes fail there'
  cure: 'When the node has been switched off and on again completely, remove the taint; Rook then lifts the block. Never remove it while the node may still run with its old mounts.'
  run:
  - {changes: 'kubectl taint node {node} node.kubernetes.io/out-of-service-', if: 'only when the node has been switched off and on again completely', hazard: unfence}
  seen: 'W | ceph-cluster-controller: Blocking node IP [10.0.0.12/32]'
  source: https://github.com/rook/rook/blob/v1.18.11/pkg/operator/ceph/cluster/watcher.go
- id: rook-body-must-type-string
  says: 'in body must be of type string: "{type}"'
  unless: 'of type string: "null"'
  lasts: true
  means: a value that must be a string is unquoted, so YAML reads it as {type}
  cure: Quote the value, as in "2" or "true". All values under storage.config, storage.nodes[].config, devices[].config and cephConfig must be quoted.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.config.osdsPerDevice: Invalid value: "integer": spec.storage.config.osdsPerDevice in body must be of type string: "integer"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-calling-webhook-wh-rook-ceph-admission-controller
  says: 'failed calling webhook "{kind}-wh-rook-ceph-admission-controller'
  releases: 'rook >=1.13'
  lasts: true
  means: Rook 1.13 no longer has an admission webhook, but the configuration of the old one is still there, so the API server calls a missing webhook and rejects changes
  cure: 'Delete the ValidatingWebhookConfiguration rook-ceph-webhook and the Service rook-ceph-admission-controller. No data and no daemon depends on them.'
  run:
  - {changes: 'kubectl delete validatingwebhookconfiguration rook-ceph-webhook', hazard: loosen-security}
  - {changes: 'kubectl -n {operator_ns} delete service rook-ceph-admission-controller'}
  seen: 'Internal error occurred: failed calling webhook "cephcluster-wh-rook-ceph-admission-controller-rook-ceph.rook.io": failed to call webhook: Post "https://rook-ceph-admission-controller.rook-ceph.svc:443/validate": connect: connection refused'
  source: https://github.com/rook/rook/issues/14116
- id: rook-cannot-detect-pod-name-provide-using-downward
  says: 'cannot detect the pod name{...}Please provide it using the downward API'
  lasts: true
  means: the Deployment of the operator lacks the variables POD_NAME and POD_NAMESPACE, usually because its manifest is older or was written by hand
  cure: 'Add the variables POD_NAME and POD_NAMESPACE to the Deployment rook-ceph-operator, from the fields metadata.name and metadata.namespace, as in operator.yaml. Do not apply that whole file: it resets the settings of the operator.'
  seen: 'failed to run operator: cannot detect the pod name. Please provide it using the downward API in the manifest file'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/pod.go
- id: rook-cannot-expand-pvc-storage-class-does-not-allow
  says: 'cannot expand PVC "{pvc}". storage class "{class}" does not allow expansion'
  means: the storage of a device set was raised, but the StorageClass {class} forbids volume expansion
  cure: Set allowVolumeExpansion to true in the StorageClass {class}, if its driver can do it; otherwise put the old size back into the device set and add new volumes instead.
  look: ['StorageClass/{class} provisioner']
  possible_fields: ['CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage']
  run:
  - {changes: 'kubectl patch storageclass {class} --type merge -p ''{"allowVolumeExpansion":true}''', if: 'if its driver can expand volumes'}
  seen: 'cannot expand PVC "set1-data-0abcde". storage class "local-block" does not allow expansion'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/pvc.go
- id: rook-cannot-unmarshal-affinity
  says: 'cannot unmarshal affinity:'
  lasts: true
  means: a node affinity in the settings of the operator is written as YAML or JSON, but is not a valid node affinity
  cure: Write it as labels, for example "role=storage-node; storage=rook,ceph", or as the object that goes under nodeAffinity in a pod, beginning with requiredDuringSchedulingIgnoredDuringExecution. An affinity of the CSI plugins must match every node that mounts volumes. It is set in the ConfigMap rook-ceph-operator-config.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.CSI_PROVISIONER_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.DISCOVER_AGENT_NODE_AFFINITY']
  seen: 'failed to parse DISCOVER_AGENT_NODE_AFFINITY. cannot unmarshal affinity: json: cannot unmarshal string into Go value of type v1.NodeAffinity'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-ceph-allow-loop-devices-set-invalid
  says: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is set to an invalid value'
  lasts: true
  means: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is neither true nor false, so Rook leaves loop devices alone'
  cure: Set ROOK_CEPH_ALLOW_LOOP_DEVICES to "true" in the ConfigMap rook-ceph-operator-config if this is a test cluster whose OSDs should use loop devices.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_ALLOW_LOOP_DEVICES']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_ALLOW_LOOP_DEVICES":"true"}}''', if: 'for a test cluster on loop devices'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_ALLOW_LOOP_DEVICES":"false"}}''', if: 'otherwise'}
  seen: 'ROOK_CEPH_ALLOW_LOOP_DEVICES is set to an invalid value yes, set the default value false'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-ceph-commands-timeout-but-should-1
  says: 'ROOK_CEPH_COMMANDS_TIMEOUT is "{value}" but it should be >= 1'
  weak: true
  lasts: true
  means: ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, which is not a whole number of seconds, and Rook uses 15 instead
  cure: 'Write only digits to ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config, for example "60" and not "60s".'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"<seconds>"}}''', if: 'with digits only, such as 60'}
  seen: 'ROOK_CEPH_COMMANDS_TIMEOUT is "60s" but it should be >= 1, set the default value 15'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-ceph-tools-invalid-image-required-value
  says: '"rook-ceph-tools" is invalid{...}image: Required value'
  releases: 'rook =1.18.3'
  lasts: true
  means: 'the chart rook-ceph-cluster 1.18.3 leaves the image of the toolbox empty'
  cure: 'Update to 1.18.4 or newer, or give toolbox.image in your values, for example quay.io/ceph/ceph:v19.2.4.'
  seen: 'UPGRADE FAILED: cannot patch "rook-ceph-tools" with kind Deployment: Deployment.apps "rook-ceph-tools" is invalid: spec.template.spec.containers[0].image: Required value'
  source: https://github.com/rook/rook/blob/v1.18.4/deploy/charts/rook-ceph-cluster/templates/deployment.yaml
- id: rook-cephfs-provisioner-sa-cannot-resource-nodes
  says: 'cephfs-provisioner-sa" cannot {verb} resource "nodes"'
  releases: 'rook <1.10.12'
  lasts: true
  means: a StorageClass with WaitForFirstConsumer creates the CephFS provisioner look up nodes, and the roles of Rook before 1.10.12 do not allow it
  cure: Upgrade Rook to 1.10.12 or later together with its common.yaml or chart. Until then use a StorageClass for CephFS with volumeBindingMode Immediate. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'failed to list *v1.Node: nodes is forbidden: User "system:serviceaccount:rook-ceph:rook-csi-cephfs-provisioner-sa" cannot list resource "nodes" in API group "" at the cluster scope'
  source: https://github.com/rook/rook/issues/11694
- id: rook-client-exists-update-caps-exit-status-22
  says: 'client "{client}" exists, failed to update client caps{...}exit status 22'
  lasts: true
  means: Ceph does not understand the new caps that spec.caps gives the user {client}; it keeps the old ones
  cure: 'Correct spec.caps of the CephClient: one line each for mon, mgr, osd and mds, for example osd: "profile rbd pool=replicapool". They replace the present caps, so keep all that its clients need.'
  look: ['Object spec.caps']
  run:
  - {changes: 'kubectl -n {ns} edit cephclient {client}', hazard: loosen-security}
  seen: 'failed to create or update client "app": client "app" exists, failed to update client caps: failed to update caps for "client.app": exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/client/controller.go
- id: rook-config-data-must-end-trailing-newline
  says: 'config data must end with a trailing newline'
  releases: 'rook >=1.20.2'
  means: the key config of the ConfigMap rook-config-override does not end with a line break
  cure: Write the value of the key config as a block (config with a vertical bar, then the lines) or add an empty last line. The operator then continues automatically.
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  seen: 'invalid configmap "rook-config-override": config data must end with a trailing newline'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/utils.go
- id: rook-copy-connection-config-etc-ceph-write
  says: 'failed to copy connection config to /etc/ceph. failed to write'
  releases: 'rook <1.10.8'
  restart_cures: true
  means: the file ceph.conf of this pod was written once without permission to change it, and this Rook version wants to write it again
  cure: Delete this pod; the new one starts with a fresh directory. Rook 1.10.8 and later do not have this bug.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'failed to copy connection config to /etc/ceph. failed to write "/etc/ceph/ceph.conf": open /etc/ceph/ceph.conf: permission denied'
  source: https://github.com/rook/rook/pull/11399
- id: rook-could-not-find-node-hostname-label-before-1-19-7
  says: 'could not find node "{name}" hostname label'
  releases: 'rook <1.19.7'
  means: no node is called {name}; if {name} is only the label kubernetes.io/hostname of a node, this Rook version looks it up incorrectly
  cure: If the node was removed for good, remove it from spec.storage.nodes. If its hostname label differs from its name, upgrade Rook to 1.19.7, 1.20.1 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephCluster spec.storage.nodes.*.name']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.7', if: 'if its hostname label differs from its name, on Rook 1.19, without Helm'}
  seen: 'could not get the node for topology labels: could not find node "worker-1" hostname label: unable to parse requirement: <nil>: Invalid value'
  source: https://github.com/rook/rook/commit/d9357dbfd
- id: rook-could-not-find-node-hostname-label-before-1-20-1
  says: 'could not find node "{name}" hostname label'
  releases: 'rook >=1.20.0, rook <1.20.1'
  means: no node is called {name}; if {name} is only the label kubernetes.io/hostname of a node, this Rook version looks it up incorrectly
  cure: If the node was removed for good, remove it from spec.storage.nodes. If its hostname label differs from its name, upgrade Rook to 1.19.7, 1.20.1 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephCluster spec.storage.nodes.*.name']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.1', if: 'if its hostname label differs from its name, on Rook 1.20, without Helm'}
  seen: 'could not get the node for topology labels: could not find node "worker-1" hostname label: unable to parse requirement: <nil>: Invalid value'
  source: https://github.com/rook/rook/commit/d9357dbfd
- id: rook-exec-timeout-waiting-process-return
  says: 'exec timeout waiting for process {command} to return'
  weak: true
  means: a {command} command of the operator got no answer within its timeout, which is 15 seconds by default
  cure: 'Check whether Ceph is healthy: mons without quorum or inactive placement groups make it hang. If the nodes also show saturated CPUs, their containerd has LimitNOFILE=infinity: set it to 1048576, and restart containerd and the mon on one node at a time, waiting for quorum each time. If Ceph is only slow, raise ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to 60.'
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"60"}}''', if: 'if Ceph is healthy and only slow'}
  - {reads: 'systemctl show containerd -p LimitNOFILE', on: 'that node', if: 'on a node with full CPUs'}
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go
- id: rook-exec-timeout-waiting-process-rook-ceph-commands
  says: 'exec timeout waiting for process {command}'
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS < 15', 'Ceph no health.checks.PG_AVAILABILITY']
  means: ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, so the operator gives up on its Ceph commands sooner than after the usual 15 seconds
  cure: Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "15". The operator then retries automatically.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"15"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS = 15']
  seen: 'exec timeout waiting for process radosgw-admin to return. Sending interrupt signal to the process'
  source: 'https://github.com/rook/rook/pull/7995'
- id: rook-exists-but-cap-does-not-match
  says: 'exists but cap {cap} does not match'
  lasts: true
  means: the Ceph user already exists with different caps, so it is not recreated
  cure: 'External cluster: run create-external-cluster-resources.py of the running Rook version with --upgrade and the former --run-as-user, which gives the users their new caps. For a user of your own set the caps with "ceph auth caps", and name the present ones too: it replaces them all.'
  run:
  - {changes: 'python3 create-external-cluster-resources.py --upgrade --run-as-user <former user>', on: 'external-ceph', if: 'for an external cluster', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth caps <user> mon ''<caps>'' osd ''<caps>''', if: 'for a user of your own, with all caps that it should have'}
  seen: 'Error EINVAL: key for client.csi-rbd-node exists but cap osd does not match'
  source: https://github.com/rook/rook/issues/9589
- id: rook-failed-add-blocklist-range-0-32
  says: 'failed to add blocklist range "{ip}:0/32"'
  releases: 'rook >=1.12.0, rook <1.12.3'
  lasts: true
  means: this Rook version writes the address of the lost node with a port into the NetworkFence, so Ceph rejects it and the node is not fenced
  cure: Check first that the node with the address {ip} is still switched off. Rook 1.12.3 and later write the address correctly.
  risky:
    interrupts: a fence cuts off every Ceph client at that address, so the node must be off
    advice: 'Correct spec.cidrs of the NetworkFence: {ip}/32, without :0. Its volumes are then released for other nodes.'
  run:
  - {changes: 'kubectl edit networkfences.csiaddons.openshift.io <fence>', if: 'if the node is still switched off, to write {ip}/32 into spec.cidrs', hazard: stop-io}
  seen: 'failed to add blocklist range "10.63.0.5:0/32": failed to blocklist IP "10.63.0.5:0/32": exit status 22'
  source: https://github.com/rook/rook/commit/eb304a507
- id: rook-failed-create-assimilateconf-temp-dir
  says: 'failed to create assimilateConf temp dir for'
  releases: 'rook >=1.10.2, rook <1.12.6'
  lasts: true
  means: the container of the operator has no /tmp directory to write to, and this Rook version wants to put the settings for Ceph there
  cure: Mount an emptyDir at /tmp in the Deployment rook-ceph-operator, or remove readOnlyRootFilesystem from it. Rook 1.12.6 and later use /var/lib/rook, which is always there.
  run:
  - {disrupts: 'kubectl -n {operator_ns} patch deployment rook-ceph-operator --type strategic -p ''{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{}}],"containers":[{"name":"rook-ceph-operator","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}]}]}}}}'''}
  seen: 'failed to create assimilateConf temp dir for  global.: open /tmp/2183: read-only file system'
  source: https://github.com/rook/rook/commit/5359c4f4f
- id: rook-failed-create-client-exit-status-22
  says: 'failed to create client "{client}"{...}exit status 22'
  lasts: true
  means: Ceph does not understand the caps that spec.caps gives the user {client}
  cure: 'Correct spec.caps of the CephClient: one line each for mon, mgr, osd and mds, for example osd: "profile rbd pool=replicapool". The operator then creates the user automatically.'
  look: ['Object spec.caps']
  run:
  - {changes: 'kubectl -n {ns} edit cephclient {client}', hazard: loosen-security}
  seen: 'failed to create or update client "app": failed to create client "app": failed get-or-create-key client.app: exit status 22'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/client/controller.go
- id: rook-failed-delete-existing-results-configmap
  says: 'failed to delete existing results ConfigMap {map}.'
  means: the garbage collector of Kubernetes does not delete the ConfigMap {map} of an earlier job, and the next job must wait for that
  cure: 'Fix the garbage collector: the log of kube-controller-manager names the CRD whose conversion webhook does not answer; bring that webhook back. To continue at once, remove the finalizers of the ConfigMap {map}; that helps only once.'
  risky:
    loses: deleting a CRD deletes all its objects and what they own, so save them first
    advice: If the CRD is left over from an uninstalled product, delete it.
  look: ['ConfigMap/{map} metadata.finalizers']
  run:
  - {changes: 'kubectl -n {ns} patch configmap {map} --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'to go on at once, which helps only once'}
  seen: 'failed to complete ceph version job: failed to run CmdReporter ceph-file-controller-detect-version successfully. failed to delete existing results ConfigMap ceph-file-controller-detect-version. gave up waiting after 20 retries'
  source: https://github.com/rook/rook/issues/11150
- id: rook-failed-find-matching-kubernetes-node
  says: 'failed to find matching kubernetes node for "{name}"'
  if: ['CephCluster spec.storage.nodes.*.name = {name}']
  means: spec.storage.nodes names {name}, but no Kubernetes node has that value in its hostname label
  cure: Set the name in spec.storage.nodes to the value of the label kubernetes.io/hostname of the node, not to its IP address or full domain name.
  look: ['CephCluster spec.storage.nodes.*.name']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', hazard: new-osds}
  seen: 'failed to find matching kubernetes node for "10.0.0.7". Check the CephCluster''s config and confirm each ''name'' field in spec.storage.nodes matches their "kubernetes.io/hostname" label'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-failed-get-create-update-auth-key
  says: 'failed to get, create, or update auth key for {user}'
  releases: 'rook <1.19.10'
  means: the operator could neither create the Ceph user {user} nor change its caps, and this Rook version shows the error of the first attempt, not the one that matters
  cure: Check with the command below whether {user} exists. If the mons answer, restart the operator to let it try again; Rook 1.19.10 and 1.20.6 show the real error.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the mons answer'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {user} | grep caps'}
  seen: 'failed to generate keyring: failed to get, create, or update auth key for client.crash: exit status 22'
  source: https://github.com/rook/rook/commit/d150d02be
- id: rook-failed-get-create-update-auth-key-before-1-20-6
  says: 'failed to get, create, or update auth key for {user}'
  releases: 'rook >=1.20.0, rook <1.20.6'
  means: the operator could neither create the Ceph user {user} nor change its caps, and this Rook version shows the error of the first attempt, not the one that matters
  cure: Check with the command below whether {user} exists. If the mons answer, restart the operator to let it try again; Rook 1.19.10 and 1.20.6 show the real error.
  look: ['Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'if the mons answer'}
  - {reads: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph auth get {user} | grep caps'}
  seen: 'failed to generate keyring: failed to get, create, or update auth key for client.crash: exit status 22'
  source: https://github.com/rook/rook/commit/d150d02be
- id: rook-failed-get-storageclass-not-found
  says: 'failed to get storageClass "{class}". {...}not found'
  lasts: true
  means: the StorageClass {class} of a PVC that Rook should expand does not exist any more
  cure: Recreate the StorageClass {class} with the same provisioner and with allowVolumeExpansion true; its volumes were not affected. The operator then expands the PVC on its next run.
  seen: 'E | op-k8sutil: failed to get storageClass "fast-local". storageclasses.storage.k8s.io "fast-local" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/pvc.go
- id: rook-failed-getting-cidr-ip-no-info
  says: 'failed getting CIDR for IP "{ip}": no info for ip'
  lasts: true
  means: the network plugin reported the address {ip} for the Ceph network, but the canary pod has no such address on that interface
  cure: Write the address range of the network into spec.network.addressRanges.public (and cluster, if there is one) of the CephCluster; Rook then starts no canary pod.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  possible_fields: ['CephCluster spec.network.addressRanges']
  seen: 'failed to cross reference network "public" canary pod status annotation and internal ip results: failed getting CIDR for IP "192.168.20.5": no info for ip "192.168.20.5"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/network.go
- id: rook-failed-list-ceph-json-cannot-unmarshal
  says: 'failed to list *v1.Ceph{kind}: json: cannot unmarshal'
  in: [rook-ceph-operator]
  lasts: true
  means: a field of some Ceph{kind} has a format that the operator cannot parse, so it sees none of them
  cure: 'The text after "Go struct field" names the field and what it must be: correct it in the manifest or chart values. Apply the CRDs of the running Rook version, which reject such mistakes immediately.'
  run:
  - {changes: 'kubectl -n {ns} edit Ceph{kind} <name>', if: 'to correct the field'}
  - {changes: 'kubectl apply --server-side -f https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/crds.yaml', if: 'unless Helm manages the CRDs'}
  seen: 'Failed to watch *v1.CephCluster: failed to list *v1.CephCluster: json: cannot unmarshal array into Go struct field StorageScopeSpec.items.spec.storage.config of type string'
  source: https://github.com/rook/rook/issues/8314
- id: rook-failed-load-config-data-rook-override
  says: 'failed to load config data from "rook-config-override"'
  weak: true
  means: the text in the ConfigMap rook-config-override is not a valid ceph.conf, so the operator cannot write its own and sets up nothing more
  cure: 'Correct data.config of the ConfigMap rook-config-override; the end of the message says what is wrong there. Remove what you do not need: most settings belong in spec.cephConfig of the CephCluster.'
  possible_fields: ['ConfigMap/{ns}/rook-config-override data.config']
  seen: 'failed to merge global config with "rook-config-override": failed to load config data from "rook-config-override": empty key name: = 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/config.go
- id: rook-failed-load-operator-settings-configmap
  says: 'failed to load operator settings configmap.'
  weak: true
  overrides: [kubernetes-443-i-o-timeout]
  means: the operator could not read its settings when it started, and exited
  cure: Check what follows this in the line. With "forbidden", apply common.yaml of this Rook version once more, or the chart with its installed version and present values. With a timeout, fix the path from the pods to the Kubernetes API server.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'if it says forbidden, without Helm, for the first cluster of this operator', hazard: loosen-security}
  seen: 'panic: failed to load operator settings configmap. Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-operator-config": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/operator.go
- id: rook-failed-parse-log-level-defaulting
  says: 'failed to parse log level "{level}". defaulting to'
  weak: true
  means: ROOK_LOG_LEVEL is {level}, which is not a log level, so the operator logs at the level INFO
  cure: 'Set ROOK_LOG_LEVEL in the ConfigMap rook-ceph-operator-config (in the chart: logLevel) to ERROR, WARNING, INFO or DEBUG, in capital letters.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_LOG_LEVEL":"<level>"}}''', if: 'with ERROR, WARNING, INFO or DEBUG'}
  seen: 'failed to parse log level "WARN". defaulting to "INFO". couldn''t parse log level WARN'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/logging.go
- id: rook-failed-parse-value-rook-enforce-host-network
  says: 'failed to parse value "{value}" for "ROOK_ENFORCE_HOST_NETWORK"'
  lasts: true
  means: 'ROOK_ENFORCE_HOST_NETWORK is "{value}", which is neither true nor false, so the pods stay on the pod network'
  cure: 'Set ROOK_ENFORCE_HOST_NETWORK in the ConfigMap rook-ceph-operator-config (enforceHostNetwork in the chart rook-ceph) to what the daemons run with: "false", unless it was "true" when they were created. Then restart the operator.'
  risky:
    interrupts: the other value moves the daemons to another network, which can leave a running cluster without quorum
    advice: Choose the other value only before the first CephCluster is created.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_ENFORCE_HOST_NETWORK":"<choice>"}}''', if: 'with false, or with true if the daemons were created with it'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after that'}
  seen: 'failed to parse value "yes" for "ROOK_ENFORCE_HOST_NETWORK". assuming false value'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-failed-process-yaml-node-affinity-input
  says: 'failed to process YAML node affinity input'
  lasts: true
  means: 'a node affinity in the settings of the operator is written in a form that it cannot read'
  cure: Write it in the ConfigMap rook-ceph-operator-config as one line, like role=storage-node; storage=rook, ceph, or as the YAML of a nodeAffinity with requiredDuringSchedulingIgnoredDuringExecution. An affinity of the CSI plugins must match every node that mounts volumes. Then restart the operator.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.CSI_PROVISIONER_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.DISCOVER_AGENT_NODE_AFFINITY']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when that is corrected'}
  seen: 'failed to parse node affinity: failed to process YAML node affinity input: error unmarshaling JSON'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-failed-retrieve-configmap
  says: 'failed to retrieve "{map}" configmap'
  in: [rook-ceph-operator]
  weak: true
  means: the ConfigMap {map} is missing in the namespace of the operator
  cure: 'Restore the ConfigMap from your manifests, chart values or a backup. An empty rook-ceph-operator-config is enough only if it never had settings: the defaults can replace the CSI plugins and change their network and kubelet directory.'
  run:
  - {changes: 'kubectl -n {operator_ns} create configmap rook-ceph-operator-config', if: 'if it is rook-ceph-operator-config that is missing, and it never had settings'}
  seen: 'failed to retrieve "rook-ceph-operator-config" configmap. configmaps "rook-ceph-operator-config" not found'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Troubleshooting/ceph-common-issues.md
- id: rook-fatal-error-concurrent-map
  says: 'fatal error: concurrent map'
  in: [rook-ceph-operator]
  releases: 'rook <1.19'
  means: the Rook operator aborted on a known bug, in which two of its checks write to the same list
  cure: It restarts automatically and continues; Ceph is not affected. Upgrade Rook to 1.19 or later if it happens often. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  seen: 'fatal error: concurrent map read and map write'
  source: https://github.com/rook/rook/commit/bf6c295d0
- id: rook-gave-up-waiting-batch-job-deleted
  says: 'gave up waiting for batch job {job} to be deleted'
  in: [rook-ceph-operator]
  lasts: true
  means: the former job {job} does not go away, usually because its pod hangs on a node that does not answer, and so no new one starts
  cure: Bring the node of that pod back. If it is switched off for good, force the deletion of the pod; the operator then starts the job again.
  look: ['Pods {ns} job-name={job}']
  run:
  - {disrupts: 'kubectl -n {ns} delete pods -l job-name={job} --force --grace-period=0', if: 'only if the node of that pod is gone for good'}
  seen: 'W | op-k8sutil: gave up waiting for batch job rook-ceph-osd-prepare-worker-1 to be deleted'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/job.go
- id: rook-gave-up-waiting-deployment-update
  says: 'gave up waiting for deployment "{deployment}" to update'
  weak: true
  means: the new pod of {deployment} did not become ready in time, so the operator stops here and tries again later
  cure: Get the pod of {deployment} ready. If it is Pending, make room on its node or lower its requests; if OOMKilled, raise its memory limit; if its image is not pulled, correct that, but never to an older Ceph than any daemon runs. Change these in the Rook resource, not the Deployment. After a crash fix the fault in its log. The reconcile continues once it is ready.
  look: ['Pods {ns} rook_cluster={ns}']
  seen: 'failed to start ceph mgr: gave up waiting for deployment "rook-ceph-mgr-a" to update because "ProgressDeadlineExceeded"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/deployment.go
- id: rook-gave-up-waiting-pods-terminated
  says: 'gave up waiting for {pods} pods to be terminated'
  lasts: true
  means: pods of {pods} do not terminate, usually because the node that they run on does not answer, and the operator waits for that
  cure: Bring the node back; the operator then continues. If it does not come back, make sure that it is switched off.
  risky:
    loses: the volumes of the node are handed to other nodes, and are corrupted if it still writes to them, so switch it off first
    advice: If it is off for good, give it the taint node.kubernetes.io/out-of-service=nodeshutdown:NoExecute or delete its Node object; the pods are then removed.
  run:
  - {disrupts: 'kubectl taint node <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute', if: 'only if the node is switched off for good', hazard: stop-io}
  seen: 'error deleting canary deployment rook-ceph-mon-a-canary. gave up waiting for rook-ceph-mon-a-canary pods to be terminated'
  source: https://github.com/rook/rook/issues/4251
- id: rook-hotplug-orchestration-disabled
  says: 'hotplug orchestration disabled'
  weak: true
  means: ROOK_DISABLE_DEVICE_HOTPLUG is true in the settings of the operator, so Rook does not notice new disks automatically
  cure: 'Restart the operator after you have added disks. Or set ROOK_DISABLE_DEVICE_HOTPLUG to "false" in the ConfigMap rook-ceph-operator-config.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'after disks were added'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_DISABLE_DEVICE_HOTPLUG":"false"}}''', if: 'to let Rook notice new disks from now on'}
  seen: 'I | ceph-cluster-controller: hotplug orchestration disabled'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/controller.go
- id: rook-ignoring-request-shrink-pvc
  says: 'ignoring request to shrink PVC "{pvc}"'
  means: the size in the device set is smaller than the volume that exists, and volumes never shrink
  cure: Set the size in volumeClaimTemplates of the device set back to the size of the PVC {pvc} or more.
  look: ['PersistentVolumeClaim/{ns}/{pvc} spec.resources.requests.storage']
  field: 'CephCluster spec.storage.storageClassDeviceSets.*.volumeClaimTemplates.*.spec.resources.requests.storage'
  seen: 'ignoring request to shrink PVC "set1-data-0abcde" size from 100Gi to 50Gi, only expansion is allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/pvc.go
- id: rook-immutable
  says: '.ceph.rook.io "{name}" is invalid: {...}: {field} is immutable'
  unless: 'field is immutable'
  lasts: true
  means: '{field} of a Rook object was changed, and it is immutable once the object exists'
  cure: 'Put the former value of {field} back into the manifest, the chart values or the GitOps source. For another value create a new object under another name, and copy no spec.name, clusterID or accountID, or both can manage the same thing in Ceph. Do not delete the old one for that: what it describes can be deleted with it.'
  seen: 'CephBlockPoolRadosNamespace.ceph.rook.io "team-a" is invalid: spec.blockPoolName: Invalid value: "string": blockPoolName is immutable'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-invalid-label-key
  says: 'invalid label key: {key} err:'
  lasts: true
  means: '{key} in a node affinity of the operator is not a valid label name'
  cure: Write the affinity as LABEL=VALUE,VALUE; LABEL=VALUE without quotes inside, for example "role=storage-node; topology.kubernetes.io/zone=a,b". An affinity of the CSI plugins must match every node that mounts volumes. It is set in the ConfigMap rook-ceph-operator-config.
  possible_fields: ['ConfigMap/rook-ceph-operator-config data.CSI_PLUGIN_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.CSI_PROVISIONER_NODE_AFFINITY', 'ConfigMap/rook-ceph-operator-config data.DISCOVER_AGENT_NODE_AFFINITY']
  seen: 'failed to parse DISCOVER_AGENT_NODE_AFFINITY. invalid label key: role: err: [name part must consist of alphanumeric characters]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-listen-tcp-9443-bind-address-already-use
  says: 'listen tcp :9443: bind: address already in use'
  in: [rook-ceph-operator]
  releases: 'rook <1.13'
  lasts: true
  means: the operator runs on the host network, where another program has port 9443, which its webhook needs
  cure: 'Set the variable ROOK_DISABLE_ADMISSION_CONTROLLER of the Deployment rook-ceph-operator to "true" (in the chart disableAdmissionController), or let the operator run on another node or without host network. Since Rook 1.13 there is no webhook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deploy/rook-ceph-operator ROOK_DISABLE_ADMISSION_CONTROLLER=true', if: 'if you can do without the checks of the webhook', hazard: loosen-security}
  seen: 'failed to run operator: gave up to run the operator manager: failed to run the controller-runtime manager: listen tcp :9443: bind: address already in use'
  source: https://github.com/rook/rook/commit/94f0c0dc2
- id: rook-liveness-probe-no-valid-command-found-10
  says: 'Liveness probe failed: no valid command found; 10 closest matches'
  in: [rook-ceph]
  lasts: true
  means: the daemon is still starting when its liveness probe begins, so Kubernetes kills it before it is ready, repeatedly
  cure: Upgrade Rook to 1.8.2 or later, which waits with a startup probe. If it happens with a newer version, raise failureThreshold of the daemon in spec.healthCheck.startupProbe of the CephCluster, for an MDS in spec.metadataServer.startupProbe of the CephFilesystem. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  possible_fields: ['CephCluster spec.healthCheck.startupProbe', 'CephFilesystem/{filesystem} spec.metadataServer.startupProbe']
  seen: 'Liveness probe failed: no valid command found; 10 closest matches: 0 1 2 abort assert config diff admin_socket: invalid command'
  source: https://github.com/rook/rook/issues/9283
- id: rook-load-config-data-rook-override-key-value
  says: 'failed to load config data from "rook-config-override": key-value delimiter not found'
  lasts: true
  means: a line in the ConfigMap rook-config-override is not a setting of the form "name = value", so the operator cannot write its ceph.conf and sets up nothing more
  cure: 'Correct that line in data.config of the ConfigMap rook-config-override: section names go in square brackets, settings have an equals sign, comments begin with #. The operator then continues automatically.'
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  seen: 'failed to merge global config with "rook-config-override": failed to load config data from "rook-config-override": key-value delimiter not found: osd_pool_default_size 3'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/config.go
- id: rook-load-config-data-rook-override-unclosed-section
  says: 'failed to load config data from "rook-config-override": unclosed section'
  lasts: true
  means: 'the name of a section in the ConfigMap rook-config-override lacks its closing bracket, so the operator cannot write its ceph.conf and sets up nothing more'
  cure: Close the bracket in data.config of the ConfigMap rook-config-override, as in "[global]". The operator then continues automatically.
  field: 'ConfigMap/{ns}/rook-config-override data.config'
  seen: 'failed to load config data from "rook-config-override": unclosed section: [global'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/ceph/client/config.go
- id: rook-module-rbd-not-found-directory
  says: 'Module rbd not found in directory'
  if: ['Node status.nodeInfo.osImage has Container-Optimized']
  lasts: true
  means: Google's Container-Optimized OS on {node} has no rbd module, which maps Ceph volumes
  cure: Add a node pool with the image type Ubuntu (ubuntu_containerd) for the pods that mount RBD volumes; do not change the image of a pool that runs mons or OSDs. CephFS is an alternative only if its module loads there.
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.10.147+'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md
- id: rook-module-rbd-not-found-directory-lib-modules
  says: 'Module rbd not found in directory /lib/modules/{kernel}'
  if: ['Node status.nodeInfo.kernelVersion has rpi']
  lasts: true
  means: the kernel {kernel} of Raspberry Pi OS was built without the module rbd, which maps Ceph volumes
  cure: Drain {node}, update its kernel and try "modprobe rbd" there. If it is still missing, run pods with RBD volumes on nodes with Debian or Ubuntu for the Raspberry Pi, whose kernels have it. Do not reinstall a node that holds a mon or OSD for this. CephFS and the object store need no rbd.
  run:
  - {changes: 'modprobe rbd', on: '{node}', if: 'after the update of the kernel'}
  seen: 'modprobe: FATAL: Module rbd not found in directory /lib/modules/6.6.31+rpt-rpi-v8'
  source: https://github.com/raspberrypi/linux/issues/6224
- id: rook-module-secret-missing-key
  says: 'in module "{module}" from secret "{secret}"{...}is missing key "{key}"'
  lasts: true
  means: spec.cephConfigFromSecret references the entry {key} of the Secret {secret}, which is not there
  cure: 'Put the value under exactly the name {key} into the Secret {secret} in the namespace {ns}, or correct spec.cephConfigFromSecret of the CephCluster.'
  possible_fields: ['CephCluster spec.cephConfigFromSecret']
  run:
  - {changes: 'kubectl -n {ns} patch secret {secret} --type merge -p ''{"stringData":{"{key}":"<value>"}}''', if: 'with the value'}
  seen: 'failed to get value for key "rgw_keystone_admin_password" in module "global" from secret "keystone": secret "keystone" is missing key "password"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-must-not-used-conflicts-internal-path
  says:
  - 'must not be used, conflicts with "{path}" internal path'
  - 'dataDirHostPath (given: "{path}") must not be used'
  means: spec.dataDirHostPath is {path}, a directory that the containers need for themselves
  cure: If the cluster never had a mon, recreate the CephCluster without cleanupPolicy, and with a spec.dataDirHostPath that no other cluster uses (usually /var/lib/rook), as the field cannot be changed later. If it has run before, put the former path back, and do not delete it.
  seen:
  - 'dataDirHostPath (given: "/etc/ceph") must not be used, conflicts with "/etc/ceph" internal path'
  - 'dataDirHostPath (given: "/var/lib/ceph") must not be used, conflicts with "/var/lib/ceph" internal path'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-no-devices-matched-storage-settings-empty-disk-path
  says: 'as no devices matched the storage settings for this node'
  if: ['CephCluster spec.storage.devicePathFilter', 'CephCluster no spec.storage.nodes']
  lasts: true
  means: no empty disk of this node has a path that matches devicePathFilter "{value}"
  cure: Compare the links below /dev/disk on the node with spec.storage.devicePathFilter; it is a regular expression for the full path. Rook overwrites every match without a filesystem, on all nodes, so let it match only disks meant for Ceph. The lines "skipping device" above show why a matching disk was skipped.
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"storage":{"devicePathFilter":"<expression>"}}}''', if: 'if the filter misses the disk, with one that matches only disks meant for Ceph on all nodes'}
  - {reads: 'ls -l /dev/disk/by-id /dev/disk/by-path', on: '{node}'}
  seen: 'W | cephosd: skipping OSD configuration as no devices matched the storage settings for this node "worker-1"'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-no-match-platform-manifest
  says: 'no match for platform in manifest'
  if: ['Node status.nodeInfo.architecture = arm']
  lasts: true
  means: '{node} runs a 32-bit system, and there are no images of Ceph and Rook for 32-bit ARM'
  cure: 'Install the 64-bit system on {node}, which a Raspberry Pi 3 and later can run. Until then keep the pods off it with spec.placement.'
  possible_fields: ['CephCluster spec.placement']
  seen: 'failed to pull and unpack image "quay.io/ceph/ceph:v19.2.3": no match for platform in manifest: not found'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md
- id: rook-not-valid-node-selector-operator
  says: '"{operator}" is not a valid node selector operator'
  lasts: true
  means: spec.placement has a nodeAffinity with the operator {operator}, which Kubernetes does not support
  cure: Write In, NotIn, Exists, DoesNotExist, Gt or Lt there, with this exact spelling.
  possible_fields: ['CephCluster spec.placement']
  seen: 'failed to check if node node1 meets affinity terms. regarding as not match. "in" is not a valid node selector operator'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/node.go
- id: rook-oomkilled
  says: 'OOMKilled'
  in: [rook-ceph-operator]
  weak: true
  lasts: true
  means: the operator needs more memory than its limit allows, usually at startup, when it handles all objects at once
  cure: Raise resources.limits.memory in the values of the chart rook-ceph, to 512Mi at least, and to 1Gi with many pools, buckets and nodes; without Helm in the Deployment rook-ceph-operator. Storage keeps working meanwhile.
  look: ['Deployment/{operator_ns}/rook-ceph-operator spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n {operator_ns} set resources deployment rook-ceph-operator -c rook-ceph-operator --limits=memory=1Gi', if: 'if its limit is lower'}
  seen: 'Last State: Terminated, Reason: OOMKilled, Exit Code: 137'
  source: https://github.com/rook/rook/issues/8149
- id: rook-operator-namespace-not-provided-expose-via
  says: 'rook operator namespace is not provided. expose it via downward API'
  lasts: true
  means: 'the Deployment of the operator lacks the variable POD_NAMESPACE, as it was written by hand or shortened'
  cure: 'Add the variables POD_NAME and POD_NAMESPACE to the Deployment rook-ceph-operator, from the fields metadata.name and metadata.namespace, as in operator.yaml. Do not apply that whole file: it resets the settings of the operator.'
  seen: 'rookcmd: rook operator namespace is not provided. expose it via downward API in the rook operator manifest file using environment variable "POD_NAMESPACE"'
  source: https://github.com/rook/rook/blob/v1.20.6/cmd/rook/ceph/operator.go
- id: rook-panic-runtime-error
  says: 'Panic: runtime error'
  in: [rook-ceph-operator]
  weak: true
  means: a bug in the Rook operator, usually triggered by an odd or half-empty field of an object
  cure: Upgrade Rook to the newest patch release of its line. Until then undo the last change of the object whose controller appears in the preceding lines. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:<release>', if: 'with the newest patch release of {rook}, after its crds.yaml and common.yaml'}
  seen: 'E | ceph-spec: Panic: runtime error: invalid memory address or nil pointer dereference'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/controller_utils.go
- id: rook-path-type-unsupported-value-prefix
  says: 'path.type: Unsupported value: "Prefix"'
  releases: 'rook >=1.18.0, rook <1.18.8'
  means: the chart rook-ceph-cluster of this version writes the path type Prefix, which an Ingress supports but an HTTPRoute does not
  cure: 'Set host.pathType of the route in the values of the chart to PathPrefix, or use the chart 1.18.8 or later.'
  seen: 'HTTPRoute.gateway.networking.k8s.io "rook-ceph-dashboard" is invalid: spec.rules[0].matches[0].path.type: Unsupported value: "Prefix": supported values: "Exact", "PathPrefix", "RegularExpression"'
  source: https://github.com/rook/rook/commit/adad69fb2
- id: rook-probe-exception-getting-command-descriptions-errno-2
  says: 'probe failed: {...}exception getting command descriptions: [Errno 2] No such file or directory'
  in: [rook-ceph]
  weak: true
  means: 'the daemon has not opened its socket when the probe runs: it is still starting, or it has exited'
  cure: Ignore it if it appears once after a start. If it persists, fix the fault in the log of the daemon or of its last run; after OOMKilled raise its memory limit. If it only starts slowly, give a custom probe in spec.healthCheck of the CephCluster more initialDelaySeconds and failureThreshold.
  possible_fields: ['CephCluster spec.healthCheck.livenessProbe']
  seen: 'Liveness probe failed: admin_socket: exception getting command descriptions: [Errno 2] No such file or directory'
  source: https://github.com/rook/rook/issues/7842
- id: rook-progress-deadline-exceeded-deployment
  says: 'progress deadline exceeded on deployment "{deployment}"'
  weak: true
  means: Kubernetes gave up on the update of {deployment}, because its new pod did not become ready
  cure: Get the pod of {deployment} ready. If it is Pending, make room on its node or lower its requests; if OOMKilled, raise its memory limit; if its image is not pulled, correct that, but never to an older Ceph than any daemon runs. Change these in the Rook resource, not the Deployment. After a crash fix the fault in its log. The reconcile continues once it is ready.
  look: ['Pods {ns} rook_cluster={ns}']
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": progress deadline exceeded on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/deployment.go
- id: rook-rbd-map-108-cannot-send-after-transport
  says: 'rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  releases: 'rook >=1.12, rook <1.15.4'
  lasts: true
  means: Ceph has blocked the address of this node; after an out-of-service taint this Rook version sometimes fences the wrong node
  cure: 'Check whether a NetworkFence names this node although it is not the one that failed. Drain and restart the node, so that nothing old writes any more, and only then set spec.fenceState: Unfenced there. Upgrade to Rook 1.15.4 or 1.14.12, which no longer fence, or set ROOK_WATCH_FOR_NODE_FAILURE to "false". The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {changes: 'kubectl patch networkfences.csiaddons.openshift.io <fence> --type merge -p ''{"spec":{"fenceState":"Unfenced"}}''', if: 'only after the node was restarted', hazard: unfence}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_WATCH_FOR_NODE_FAILURE":"false"}}''', if: 'until the upgrade, to fence no more'}
  seen: 'rbd: sysfs write failed rbd: map failed: (108) Cannot send after transport endpoint shutdown'
  source: https://github.com/rook/rook/issues/14832
- id: rook-running-daemon-mb-ram-but-least-recommended
  says: 'running the "{daemon}" daemon(s) with {have}MB of ram, but at least {need}MB is recommended'
  weak: true
  means: 'the memory limit of {daemon} is {have} MB, and Ceph needs {need} MB'
  cure: 'Raise limits.memory for {daemon} to at least {need}Mi in spec.resources of the CephCluster, or in the resources of its filesystem or object store. With less it is killed under load.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"resources":{"{daemon}":{"limits":{"memory":"{need}Mi"}}}}}''', if: 'for a daemon of the CephCluster'}
  - {disrupts: 'kubectl -n {ns} patch cephfilesystem {filesystem} --type merge -p ''{"spec":{"metadataServer":{"resources":{"limits":{"memory":"{need}Mi"}}}}}''', if: 'for an MDS'}
  seen: 'W | ceph-spec: running the "osd" daemon(s) with 1024MB of ram, but at least 2048MB is recommended'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/spec.go
- id: rook-save-command-output-configmap-i-o-timeout
  says: 'failed to save command output to ConfigMap{...}i/o timeout'
  means: 'the pod of this job gets no answer from the Kubernetes API, so its result is lost: a NetworkPolicy, or the network of its node, is in the way'
  cure: Allow egress to the Kubernetes API (and DNS) in the NetworkPolicy that selects the pods of this namespace. If no policy is there, fix the Service proxy or the network plugin of the node. The job retries automatically.
  run:
  - {changes: 'kubectl -n {ns} edit networkpolicy <policy>', if: 'if a NetworkPolicy selects these pods', hazard: loosen-security}
  seen: 'rookcmd: failed to save command output to ConfigMap. failed to determine if ConfigMap rook-ceph-detect-version is preexisting. Get "https://10.96.0.1:443/api/v1/namespaces/rook-ceph/configmaps/rook-ceph-detect-version": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/util/cmdreporter.go
- id: rook-signal-interrupt-rook-ceph-commands
  says: ': signal: interrupt'
  in: ['rook-ceph-operator', 'ceph']
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS < 15', 'Ceph no health.checks.PG_AVAILABILITY']
  means: ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS is {value}, so the operator gives up on its Ceph commands sooner than after the usual 15 seconds
  cure: Set ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS in the ConfigMap rook-ceph-operator-config to "15". The operator then retries automatically.
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS":"15"}}'''}
  fix: ['ConfigMap/rook-ceph-operator-config data.ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS = 15']
  seen: 'ceph-object-zonegroup-controller: failed to reconcile: radosgw-admin realm get failed with code -1: signal: interrupt'
  source: 'https://github.com/rook/rook/pull/7995'
- id: rook-spec-storage-ratio-body-should-less
  says: 'spec.storage.{ratio}Ratio in body should be less than or equal to 1'
  lasts: true
  means: the ratio of used space is given in percent, and Ceph expects it from 0 to 1
  cure: 'Write spec.storage.{ratio}Ratio as a fraction: 0.85 for 85 percent. Keep nearFullRatio below backfillFullRatio, and that below fullRatio. Keep the last two above the use of the fullest OSD (ceph osd df), or backfill and writes stop.'
  seen: 'The CephCluster "rook-ceph" is invalid: spec.storage.nearFullRatio: Invalid value: 85: spec.storage.nearFullRatio in body should be less than or equal to 1'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/ceph-cluster-crd.md
- id: rook-spec-storage-storageclassdevicesets-name-too-long
  says: 'spec.storage.storageClassDeviceSets[{index}].name: Too long'
  releases: 'rook >=1.14.3, rook <1.14.7'
  lasts: true
  means: the CRDs of these Rook versions allow only 40 characters for the name of a device set, also for sets that exist with a longer one
  cure: 'Upgrade Rook with its CRDs to 1.14.7 or later, which reverted that limit. Do not rename a device set that has OSDs: for another name Rook creates new PVCs. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.storage.storageClassDeviceSets[0].name: Too long: may not be longer than 40'
  source: https://github.com/rook/rook/commit/e8aeb0d26
- id: rook-starting-rook-arguments
  says: 'starting Rook {version} with arguments'
  in: [rook-ceph-operator]
  if: ['Deployment/rook-ceph-operator spec.template.spec.containers.*.image has rook/ceph:master']
  weak: true
  lasts: true
  means: the operator is a build of the image master, which is under development and does not match the roles and CRDs of a version; the chart rook-ceph 1.17.0 specifies it by mistake
  cure: 'Upgrade the chart rook-ceph to 1.17.1 or later, which specifies a released version again, or set image.tag in its values to the chart version. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook. Choose a release at least as new as that master: Rook supports no downgrade.'
  run:
  - {disrupts: 'helm upgrade rook-ceph rook-release/rook-ceph -n {operator_ns} --version <release> --reuse-values --set image.tag=<release>', if: 'with the chart version, or v1.17.1 if that is 1.17.0', hazard: downgrade}
  seen: 'I | rookcmd: starting Rook v1.17.0-alpha.0.312.g8c6c1c1a2 with arguments ''/usr/local/bin/rook ceph operator'''
  source: https://github.com/rook/rook/commit/90d5d297e
- id: rook-timed-out-waiting-deployment
  says: 'timed out waiting on deployment "{deployment}"'
  weak: true
  means: the new pod of {deployment} did not become ready in time after an update
  cure: Get the pod of {deployment} ready. If it is Pending, make room on its node or lower its requests; if OOMKilled, raise its memory limit; if its image is not pulled, correct that, but never to an older Ceph than any daemon runs. Change these in the Rook resource, not the Deployment. After a crash fix the fault in its log. The reconcile continues once it is ready.
  look: ['Pods {ns} rook_cluster={ns}']
  seen: 'failed to update OSD deployment "rook-ceph-osd-3": timed out waiting on deployment "rook-ceph-osd-3"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/deployment.go
- id: rook-unable-create-log-open-permission-denied
  says: 'unable to create log: open {path}: permission denied'
  lasts: true
  means: the node does not let this container write its log {path}, usually because SELinux is on and the container is not privileged
  cure: 'Set ROOK_HOSTPATH_REQUIRES_PRIVILEGED to "true" in the Deployment of the Rook operator (hostpathRequiresPrivileged in the chart rook-ceph); operator-openshift.yaml has it. Or switch spec.logCollector of the CephCluster off.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set env deployment/rook-ceph-operator ROOK_HOSTPATH_REQUIRES_PRIVILEGED=true', if: 'without Helm', hazard: loosen-security}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"logCollector":{"enabled":false}}}''', if: 'instead'}
  seen: 'log: exiting because of error: log: unable to create log: open /var/lib/rook/cephcsi/log/rbd-provisioner/csi-rbdplugin.log: permission denied'
  source: https://github.com/rook/rook/issues/14400
- id: rook-unable-find-any-ipv4-address-configmap-rook-config
  says: 'unable to find any IPv4 address in networks ''{range}'''
  if: ['ConfigMap/rook-config-override data.config has public']
  lasts: true
  means: 'the ConfigMap rook-config-override sets the public network to {range}, where this pod has no address'
  cure: If other daemons run in {range}, give this node an address there. If none does, remove public_network and cluster_network from rook-config-override, and restart the operator. Do not change spec.network.provider of a running cluster.
  run:
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if no daemon runs in that range', hazard: stop-io}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'when the networks are removed from rook-config-override'}
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: rook-unable-find-any-ipv4-address-networks
  says: 'unable to find any IPv4 address in networks ''{range}'''
  means: this pod has no address in {range}, the network configured for Ceph
  cure: 'If other daemons run in {range}, give this node or its Multus interface an address there. If none does, correct the range where it is set: spec.network.addressRanges of the CephCluster, or public_network or cluster_network in rook-config-override or "ceph config dump". Then delete the pod.'
  risky:
    interrupts: daemons that restart move to the new network, and are cut off unless the other daemons and all clients reach it, so check the routes first
    advice: Change a range that daemons use only to one in which each node with Ceph daemons has an address.
  look: ['CephCluster spec.network.addressRanges', 'Setting public_network']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if spec.network.addressRanges is wrong, and no daemon runs in that range', hazard: stop-io}
  - {changes: 'kubectl -n {ns} edit configmap rook-config-override', if: 'if public_network is wrong in rook-config-override, and no daemon runs in it', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph config set global public_network <network>', if: 'if it was set wrong in Ceph by hand, and no daemon runs in it'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'afterwards'}
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: rook-unknown-field-x-kubernetes-validations
  says: 'unknown field "x-kubernetes-validations"'
  lasts: true
  means: this Kubernetes version is too old for the CRDs of this Rook version, which contain rules that Kubernetes has supported since 1.25
  cure: 'Upgrade Kubernetes first, one minor version at a time, or use the last Rook version that supports it: the prerequisites in its documentation name the minimum Kubernetes version. Do not force the CRDs in with --validate=false.'
  seen: 'error validating "crds.yaml": ValidationError(CustomResourceDefinition.spec.versions[0].schema): unknown field "x-kubernetes-validations" in io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/crds.yaml
- id: rook-unsupported-ceph-version-need-least
  says: 'unsupported ceph version {version} {name}, need at least {least}'
  lasts: true
  means: Ceph {version} ({name}) is too old for this Rook version, which needs {least} or later
  cure: 'Upgrade Ceph to {least} or a later version that Rook supports, by at most two major versions at once: on the provider side for an external cluster, otherwise through spec.cephVersion.image. Or go back to the version of Rook that ran before. Do not delete anything, whatever the message says.'
  look: ['CephCluster spec.cephVersion.image']
  seen: 'failed to validate ceph version between external and local: unsupported ceph version 17.2.7-0 quincy, need at least reef, delete your cluster CR and create a new one with a correct ceph version'
  source: https://github.com/rook/rook/blob/v1.18.11/pkg/operator/ceph/cluster/version.go
- id: rook-wait-ceph-cluster-controller-caches-sync-kind
  says: 'failed to wait for ceph-cluster-controller caches to sync kind source: *v1.Node'
  releases: 'rook >=1.19.2, rook <1.20.2'
  means: on clusters with hundreds of nodes the operator of these versions handles every node at startup and runs out of time
  cure: Upgrade Rook to 1.19.8 or 1.20.2 or later. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.19.8', if: 'on Rook 1.19 before 1.19.8, without Helm'}
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.20.2', if: 'on Rook 1.20, without Helm'}
  seen: 'failed to wait for ceph-cluster-controller caches to sync kind source: *v1.Node: timed out waiting for cache to be synced for Kind *v1.Node'
  source: https://github.com/rook/rook/issues/17804
- id: rook-waiting-process-rbd-return-some-placement-groups
  says: 'waiting for process rbd to return'
  if: ['Ceph health.checks.PG_AVAILABILITY']
  lasts: true
  means: 'some placement groups are not active, so the command rbd hangs at the first object in them'
  cure: Bring the missing OSDs back, until ceph status shows no inactive PGs. The operator then continues automatically.
  look: ['Pods {ns} app=rook-ceph-osd']
  seen: 'exec timeout waiting for process rbd to return. Sending interrupt signal to the process'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/util/exec/exec.go
