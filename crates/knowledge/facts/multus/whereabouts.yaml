messages:
- id: multus-24-excluderanges
  says: '/24 / excludeRanges: [{net}/24'
  means: exclude of this network contains {net}/24, which is the whole range, so no address is left
  cure: Write single addresses in exclude of the NetworkAttachmentDefinition with /32 instead of /24. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'Could not allocate IP in range: ip: 192.168.140.10 / - 192.168.140.200 / range: 192.168.140.0/24 / excludeRanges: [192.168.140.1/24 192.168.140.2/24]'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/allocate/allocate.go
- id: multus-adding-container-network-config-file-not-found
  says: 'error adding container to network "{network}": {...}config file not found'
  means: whereabouts finds its whereabouts.conf in none of the directories where it looks, so network {network} has no addresses; this happens on k3s and RKE2, which keep the CNI files elsewhere
  cure: 'Set configuration_path in ipam of NetworkAttachmentDefinition {network} to the real whereabouts.conf (k3s: /var/lib/rancher/k3s/agent/etc/cni/net.d/whereabouts.d/whereabouts.conf). If that file is missing, bring the whereabouts pod of the node to Running, which writes it.'
  look: ['Pods kube-system app=whereabouts']
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="multus" name="multus-cni-network" failed (add): [apps/media/1:lan]: error adding container to network "lan": config file not found'
  source: https://github.com/k3s-io/k3s/issues/10545
- id: multus-could-not-allocate-ip-range
  says: 'Could not allocate IP in range'
  means: the whereabouts range is full, or full of addresses of pods that no longer exist
  cure: Delete allocations of pods that no longer exist from spec.allocations of the IPPool, with their OverlappingRangeIPReservations, or raise range_end in the NetworkAttachmentDefinition over unused addresses. Each OSD needs one address per network. The reconciler frees leaks only once a day by default (ConfigMap whereabouts-config).
  risky:
    interrupts: running pods, the routes of the nodes and the networks of Ceph keep the old mask and may not reach the new addresses, so extend those first
    advice: If the whole block is in use, widen range.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to widen range or range_end in spec.config', hazard: stop-io}
  - {changes: 'kubectl -n <namespace> patch ippools.whereabouts.cni.cncf.io <pool> --type json -p ''[{"op":"remove","path":"/spec/allocations/<key>"}]''', if: 'for an allocation whose pod is gone'}
  - {changes: 'kubectl -n <namespace> delete overlappingrangeipreservations.whereabouts.cni.cncf.io <address>', if: 'and its reservation'}
  seen: 'error at storage engine: Could not allocate IP in range: ip: 192.168.20.10 / - 192.168.20.20 / range: 192.168.20.0/24 / excludeRanges: []'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/allocate/allocate.go
- id: multus-could-not-find-node-name
  says: 'Could not find node with node name'
  in: ['whereabouts']
  means: 'whereabouts was not told the name of its node, or a wrong one, so addresses of deleted pods are never freed'
  cure: In the DaemonSet of whereabouts set NODENAME from spec.nodeName (fieldRef), as its manifest does.
  possible_fields: ['DaemonSet/whereabouts spec.template.spec.containers.*.env.*.name']
  seen: 'could not create the pod networks controller: Could not find node with node name ''''.: resource name may not be empty'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/controlloop/pod.go
- id: multus-could-not-parse-exclude-range
  says: 'could not parse exclude range, err'
  lasts: true
  means: exclude in the ipam section of the NetworkAttachmentDefinition contains something that is neither an address nor a range
  cure: 'Correct exclude: each entry is an address such as 192.168.20.5 or a range such as 192.168.20.0/28, not FROM-TO. Waiting pods are retried automatically.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error at storage engine: could not parse exclude range, err: "invalid CIDR address: 192.168.20.1-192.168.20.9"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/allocate/allocate.go
- id: multus-could-not-parse-gateway-ip
  says: 'couldn''t parse gateway IP: {gateway}'
  means: gateway in the ipam section of the NetworkAttachmentDefinition is {gateway}, which is not an address
  cure: Correct gateway in ipam to a plain address without a mask, or remove it; a storage network needs none.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'couldn''t parse gateway IP: 192.168.20.1/24'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-empty-namespace-may-not-set-when-resource
  says: 'an empty namespace may not be set when a resource name is provided'
  in: ['whereabouts']
  releases: 'whereabouts >=0.6, whereabouts <0.9.0'
  lasts: true
  means: this version of whereabouts requests its lock without a namespace when it cleans up after a deleted pod; it never gets the lock, and addresses that pods of this node leave behind stay allocated
  cure: 'Upgrade whereabouts to 0.9.0 or later with its whole manifest, keeping your CNI paths and namespace. Until then let the reconciler run more often, which frees such addresses: set cron-expression in ConfigMap whereabouts-config to "*/10 * * * *" (0.6.3 and later).'
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  run:
  - {changes: 'kubectl -n kube-system patch configmap whereabouts-config --type merge -p ''{"data":{"cron-expression":"*/10 * * * *"}}''', if: 'until the upgrade, with 0.6.3 or later'}
  seen: 'E0612 09:14:03.120000 1 leaderelection.go:332] error retrieving resource lock /whereabouts: an empty namespace may not be set when a resource name is provided'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/2dd0c8fa
- id: multus-env-var-whereabouts-namespace-not-set
  says: 'env var for WHEREABOUTS_NAMESPACE not set'
  lasts: true
  means: 'the node slice controller of Whereabouts lacks the variable WHEREABOUTS_NAMESPACE, so pods on networks with node_slice_size get no address'
  cure: Add env WHEREABOUTS_NAMESPACE with fieldRef metadata.namespace to the controller, as in the manifest of the running release.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <node-slice-controller.yaml of the release that runs>', if: 'without a chart'}
  seen: 'env var for WHEREABOUTS_NAMESPACE not set'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/cmd/nodeslicecontroller/node_slice_controller.go
- id: multus-error-determining-cron-expression
  says: 'error determining cron expression'
  means: the schedule in ConfigMap whereabouts-config is missing or not valid, so leaked addresses are never freed
  cure: Set cron-expression in ConfigMap whereabouts-config to a valid schedule, such as "*/10 * * * *" for every ten minutes. The change is picked up automatically.
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  run:
  - {changes: 'kubectl -n kube-system patch configmap whereabouts-config --type merge -p ''{"data":{"cron-expression":"*/10 * * * *"}}'''}
  seen: 'error determining cron expression from "/cron-schedule/config": could not get flatipam config'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/reconciler/config.go
- id: multus-error-opening-flat-configuration-file
  says: 'error opening flat configuration file @ {path} with'
  means: 'whereabouts may not read its file {path} on this node'
  cure: Delete the whereabouts pod of this node, so that it writes {path} again; waiting pods are retried automatically. If it persists, check owner, mode and SELinux label of the file.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}'}
  - {reads: 'ls -lZ {path}', on: '{node}'}
  seen: 'error opening flat configuration file @ /etc/cni/net.d/whereabouts.d/whereabouts.conf with: open /etc/cni/net.d/whereabouts.d/whereabouts.conf: permission denied'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-error-storage-engine
  says: 'error at storage engine'
  weak: true
  means: whereabouts could not get an address for the pod; the reason follows this text
  cure: 'Read what follows: a full range, a missing permission or a slow API server. Check the IPPool and at the whereabouts pod of the node.'
  look: ['Pods kube-system app=whereabouts']
  seen: 'error at storage engine: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/cmd/whereabouts.go
- id: multus-error-storage-engine-unauthorized
  says: 'error at storage engine: {...}Unauthorized'
  restart_cures: true
  means: the token in whereabouts.kubeconfig on this node is no longer valid; versions before 0.9.3 do not renew it, or write the old one again
  cure: 'Delete the whereabouts pod of this node: it rewrites the file, and waiting pods start automatically. Upgrade whereabouts to 0.9.3 or later.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=whereabouts --field-selector spec.nodeName={node}'}
  seen: 'error at storage engine: k8s get error: Unauthorized'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/7e5e0a7c
- id: multus-failed-get-network-attachment-definition-iface
  says: 'failed to get network-attachment-definition for iface {nad}:'
  in: ['whereabouts']
  weak: true
  means: the NetworkAttachmentDefinition {nad} was deleted before its pods, so whereabouts cannot free their addresses immediately
  cure: Wait for the whereabouts reconciler, which frees the addresses of pods that are gone at its next run (ConfigMap whereabouts-config). Next time delete the pods first.
  look: ['ConfigMap/whereabouts-config data.cron-expression']
  seen: 'failed to get network-attachment-definition for iface rook-ceph/public-net: network-attachment-definition.k8s.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/controlloop/pod.go
- id: multus-failed-get-pod-verify-allocation-forbidden
  says: 'failed to get pod to verify allocation: {...}is forbidden'
  overrides: [multus-user-system-serviceaccount-whereabouts]
  lasts: true
  means: since 0.9.2 whereabouts checks whether a new pod has taken the name of a deleted one, and its ClusterRole does not let it read pods, so no address is freed
  cure: 'Apply only ClusterRole whereabouts-cni from the manifest of the installed whereabouts: it needs the verb get on pods.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed whereabouts>', if: 'without a chart'}
  seen: 'failed to get pod to verify allocation: pods "web-0" is forbidden: User "system:serviceaccount:kube-system:whereabouts" cannot get resource "pods" in API group "" in the namespace "default"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/313ddf01
- id: multus-failed-implicitly-generate-kubeconfig
  says: failed to implicitly generate the kubeconfig
  in: [whereabouts]
  overrides: [kubernetes-open-var-run-secrets-kubernetes-serviceaccount-token]
  lasts: true
  means: the whereabouts pod has no service account token, so it cannot query the Kubernetes API
  cure: Check that DaemonSet whereabouts sets serviceAccountName whereabouts and that neither it nor the service account sets automountServiceAccountToken to false. Then delete the pod.
  look:
  - 'DaemonSet/whereabouts spec.template.spec.serviceAccountName'
  - 'DaemonSet/whereabouts spec.template.spec.automountServiceAccountToken'
  run:
  - {disrupts: 'kubectl -n kube-system patch daemonset whereabouts --type merge -p ''{"spec":{"template":{"spec":{"serviceAccountName":"whereabouts","automountServiceAccountToken":true}}}}''', if: 'if the DaemonSet is wrong (restarts every whereabouts pod)', hazard: loosen-security}
  - {changes: 'kubectl -n kube-system patch serviceaccount whereabouts --type merge -p ''{"automountServiceAccountToken":true}''', if: 'if the service account forbids the token', hazard: loosen-security}
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'could not create the pod networks controller: failed to implicitly generate the kubeconfig: open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/cmd/controlloop/controlloop.go
- id: multus-found-ipam-conf-mismatch-network-attachment
  says: 'found IPAM conf mismatch for network-attachment-definitions with same network name'
  means: two NetworkAttachmentDefinitions with the same network_name have different ranges
  cure: 'Give them the same range, exclude and node_slice_size: those of the definition that running pods use.'
  risky:
    interrupts: under a new name whereabouts hands out the addresses of running pods again, so rename only a definition that no pod uses, with a range of its own
    advice: Or give them different names in network_name.
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'for the definition that no pod uses', hazard: stop-io}
  seen: 'found IPAM conf mismatch for network-attachment-definitions with same network name'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/node-controller/controller.go
- id: multus-get-overlappingrangeipreservation-error
  says: 'k8s get OverlappingRangeIPReservation error'
  means: whereabouts cannot read its address reservations from the Kubernetes API
  cure: 'Check the reason at the end of the line: forbidden means that ClusterRole whereabouts-cni is too old, "not find the requested resource" that the CRD is missing, a timeout that the API server is slow.'
  seen: 'error at storage engine: k8s get OverlappingRangeIPReservation error: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-go-struct-field-ipamconfigalias-type
  says: 'Go struct field IPAMConfigAlias.{field} of type {type}'
  means: 'the field {field} in the ipam section of the NetworkAttachmentDefinition has the wrong type: whereabouts expects {type}'
  cure: 'Correct it in spec.config: []string is a list of strings, such as "exclude": ["192.168.20.1/32"]; string is one string in quotes; int is a number and bool is true or false, both without quotes. Waiting pods are retried automatically.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'LoadIPAMConfig - JSON Parsing Error: json: cannot unmarshal string into Go struct field IPAMConfigAlias.exclude of type []string / bytes: {'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/types/types.go
- id: multus-invalid-cidr-address
  says: 'invalid CIDR {block}: invalid CIDR address'
  means: the pod is set to get an address from {block}, as range in the NetworkAttachmentDefinition or ips in the annotation of the pod specifies, and that is not an address with a prefix length
  cure: Write range as a block such as 192.168.20.0/24, and ips as addresses such as 192.168.20.9/24. Waiting pods are retried automatically.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="macvlan" name="public-net" failed (add): invalid CIDR 192.168.20.9: invalid CIDR address: 192.168.20.9'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-invalid-cidr-do-you-range-parameter-set
  says: "invalid CIDR (do you have the 'range' parameter set for Whereabouts?)"
  means: the ipam section of the NetworkAttachmentDefinition has no valid range
  cure: Set ipam.range in spec.config to an address block such as 192.168.20.0/24, or 192.168.20.10-192.168.20.99/24 for a part of it. Leave out the addresses of nodes and other machines.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: "invalid CIDR (do you have the 'range' parameter set for Whereabouts?) '': invalid CIDR address: "
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-invalid-cidr-exclude-list
  says: 'invalid CIDR in exclude list {entry}:'
  means: exclude in the NetworkAttachmentDefinition contains {entry}, which is not a CIDR
  cure: 'Write {entry} in exclude of the NetworkAttachmentDefinition as a block: a single address ends in /32. Waiting pods are retried automatically.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'invalid CIDR in exclude list 192.168.20.300/32: invalid CIDR address: 192.168.20.300/32'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-invalid-range-start-cidr
  says: 'invalid range start for CIDR {cidr}: {ip}'
  lasts: true
  means: range in the ipam section of the NetworkAttachmentDefinition begins with {ip}, which is not in {cidr}
  cure: 'Correct range: in FIRST-LAST/MASK both addresses must be in one network.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'invalid range start for CIDR 192.168.20.0/24: 192.168.2.10'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-invalid-range-start-ip
  says: 'invalid range start IP: {start}'
  lasts: true
  means: the range of a whereabouts network begins with {start}, which is not an address
  cure: Write range as one network (192.168.200.0/24), or as first address, hyphen, last address and prefix length without spaces (192.168.200.10-192.168.200.90/24).
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="whereabouts" failed (add): invalid range start IP: 192.168.200'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-ippool-whereabouts-cni-cncf-invalid-metadata-name
  says: 'IPPool.whereabouts.cni.cncf.io "{pool}" is invalid: metadata.name'
  means: network_name in the ipam section of the NetworkAttachmentDefinition has characters that Kubernetes rejects, since whereabouts names its IPPool {pool} after it
  cure: Write network_name with lower case letters, digits and hyphens only. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error at storage engine: k8s create error: IPPool.whereabouts.cni.cncf.io "Storage_Net-192.168.20.0-24" is invalid: metadata.name: Invalid value: "Storage_Net-192.168.20.0-24"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-loadipamconfig-flatfile-json-parsing-error
  says: 'LoadIPAMConfig Flatfile ({path}) - JSON Parsing Error'
  means: 'the file {path} of whereabouts on this node is empty or broken, as after a sudden power loss'
  cure: Delete the whereabouts pod of this node, so that it writes {path} again; waiting pods are retried automatically.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=whereabouts --field-selector spec.nodeName={node}'}
  seen: 'LoadIPAMConfig Flatfile (/etc/cni/net.d/whereabouts.d/whereabouts.conf) - JSON Parsing Error: unexpected end of JSON input / bytes: '
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
- id: multus-main-cron-expression-flat-file
  says: 'main.cronExpressionFromFlatFile'
  in: ['whereabouts']
  releases: 'whereabouts >=0.6, whereabouts <0.6.2'
  lasts: true
  means: whereabouts finds its whereabouts.conf in none of the directories where it looks, and this version crashes as a result, so addresses of deleted pods stay allocated
  cure: Mount the volume cni-net-dir of DaemonSet whereabouts at /host/etc/cni/net.d, where the pod writes and looks for whereabouts.d/whereabouts.conf; on k3s and RKE2 only the path on the host differs. Then upgrade whereabouts to 0.6.2 or later, which reports what is missing.
  possible_fields: ['DaemonSet/whereabouts spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'panic: runtime error: invalid memory address or nil pointer dereference goroutine 1 [running]: main.cronExpressionFromFlatFile()'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/b8407eab
- id: multus-mapping-key-app-already-defined
  says: 'mapping key "app" already defined'
  in: ['whereabouts']
  lasts: true
  means: the chart of whereabouts 0.9.0 writes the label app twice, which Flux and other tools that parse the result strictly reject
  cure: Use chart 0.9.1 or later, or install whereabouts from the manifests in doc/crds of its release.
  seen: 'error while running post render on files: yaml: unmarshal errors: line 14: mapping key "app" already defined at line 8'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/591
- id: multus-net-ipnet-contains-0x0
  says: 'net.(*IPNet).Contains(0x0'
  lasts: true
  means: 'whereabouts crashes, as an entry under exclude of the NetworkAttachmentDefinition is an address without a mask'
  cure: Write every entry of exclude in the NetworkAttachmentDefinition with its mask, a single address as 192.0.2.53/32; or upgrade whereabouts to 0.6.2 or later, which accepts both. Waiting pods then start automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'netplugin failed: "panic: runtime error: invalid memory address or nil pointer dereference\ngoroutine 51 [running]:\nnet.(*IPNet).Contains(0x0, {0xc0003c4a60, 0x10, 0x10})"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/364
- id: multus-net-mask-too-short-subnet-no-usable
  says: 'net mask is too short, subnet {subnet} has no usable IP addresses'
  means: 'the range {subnet} in the NetworkAttachmentDefinition is too small to hold a pod'
  cure: Write a larger block into range, and exclude the addresses of nodes and other machines. Each mon, mgr, MDS and RGW needs one address, each OSD one per network, and Rook one more while it tests the network.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'net mask is too short, subnet 192.168.20.4/32 has no usable IP addresses, it is too small'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/iphelpers/iphelpers.go
- id: multus-netcidr-not-valid-network-address
  says: 'netCIDR is not a valid network address'
  lasts: true
  means: the network gives each node a slice of its addresses (node_slice_size), and its range does not begin with a network address
  cure: 'Write range in the NetworkAttachmentDefinition with the first address of the network, such as 10.8.0.0/16 in place of 10.8.0.1/16.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'netCIDR is not a valid network address'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/iphelpers/iphelpers.go
- id: multus-no-allocated-node-slice
  says: 'no allocated node slice for node'
  means: the network gives every node a slice of addresses (node_slice_size), and whereabouts finds none under the name of this host
  cure: 'Check whether the NodeSlicePool lists this node. If it does, the host has a different name than its Node: upgrade whereabouts to 0.9.4 or later, or write the name of the Node into /etc/cni/net.d/whereabouts.d/nodename on the host. If not, run the node slice controller (node-slice-controller.yaml), and check that the range has a free slice. Do not change range or node_slice_size while pods use the network.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo {node} > /etc/cni/net.d/whereabouts.d/nodename', on: '{node}', if: 'if the NodeSlicePool lists this node'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/node-slice-controller.yaml', if: 'if there is no node slice controller'}
  seen: 'error at storage engine: no allocated node slice for node'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-no-allocated-node-slice-called-but-whereabouts
  says: 'no allocated node slice for node'
  if: ['Node metadata.name has .']
  lasts: true
  means: 'this node is called {value}, but whereabouts before 0.9.4 looks for the slice under the short host name'
  cure: 'Upgrade whereabouts to 0.9.4 or later together with its DaemonSet manifest, which writes the full name of the node to the host.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo {node} > /etc/cni/net.d/whereabouts.d/nodename', on: '{node}', if: 'until the upgrade'}
  seen: 'error at storage engine: no allocated node slice for node'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/f424ee5543768db8f3ae204471bc606b7227e4fb
- id: multus-no-ip-ranges-whereabouts-config
  says: 'no IP ranges in whereabouts config: {nad}'
  means: 'the NetworkAttachmentDefinition {nad} uses whereabouts but names no range, so no node gets addresses for it'
  cure: Add range to the ipam section of {nad}, such as 192.168.20.0/24, and exclude the addresses that are in use.
  possible_fields: ['NetworkAttachmentDefinition/{nad} spec.config']
  seen: 'Ignoring net-attach-def with no IP ranges ''rook-ceph/public-net'': no IP ranges in whereabouts config: rook-ceph/public-net'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/types/types.go
- id: multus-nodeslicepools-whereabouts-cni-cncf-not-found
  says: 'nodeslicepools.whereabouts.cni.cncf.io "{pool}" not found'
  means: the network gives each node a slice of addresses (node_slice_size), but nothing has created the NodeSlicePool {pool} yet
  cure: Run the node slice controller of whereabouts (node-slice-controller.yaml); it creates the pool from the NetworkAttachmentDefinition. If it is running, its log shows what is blocking it. If no pod has an address from a slice yet, you can remove node_slice_size from the ipam section instead.
  look: ['Pods kube-system app=whereabouts-controller']
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/node-slice-controller.yaml', if: 'if there is no node slice controller'}
  seen: 'error getting node slice kube-system/public-net nodeslicepools.whereabouts.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-only-interested-networks-whose-ipam-type-whereabouts
  says: 'only interested in networks whose IPAM type is ''whereabouts''. This one was: {type}'
  in: [whereabouts-controller]
  weak: true
  lasts: true
  means: a network of another type ({type}) stops the node slice controller of whereabouts up to version 0.9.3, so that no node gets its part of the range
  cure: Upgrade whereabouts to 0.9.4 or later, which skips such networks. Until then, leave node_slice_size out of the whereabouts networks that no running pod uses.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'until the upgrade, for each network with node_slice_size that no running pod uses'}
  seen: 'error syncing ''default/storage'': only interested in networks whose IPAM type is ''whereabouts''. This one was: host-local, requeuing'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/5448379c
- id: multus-oomkilled-in-whereabouts
  says: 'OOMKilled'
  in: [whereabouts]
  means: 'the memory limit of whereabouts is too small for this cluster: up to version 0.9.3 every node reads all pods and all address pools'
  cure: Raise the memory limit of DaemonSet whereabouts to 512Mi or more. Version 0.9.4 and later read them only once per cluster. Until it runs, addresses of deleted pods stay allocated.
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.resources.limits.memory']
  run:
  - {disrupts: 'kubectl -n kube-system set resources daemonset whereabouts --limits=memory=512Mi', if: 'if its limit is below 512Mi and no chart owns the DaemonSet (restarts every whereabouts pod)'}
  seen: 'container whereabouts: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/5f17aebc
- id: multus-overlappingrangeipreservation-whereabouts-cni-cncf
  says: 'OverlappingRangeIPReservation.whereabouts.cni.cncf.io "{ip}" {...}invalid: {...}spec.range: Required value'
  lasts: true
  means: the definition (CRD) of OverlappingRangeIPReservation in this cluster is faulty, as shipped by some releases of the NVIDIA network operator, and requires fields that whereabouts does not have
  cure: 'Apply the CRD file of your whereabouts release (doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml in its repository) over it.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'with the running whereabouts version'}
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "10.0.0.1" is invalid: [spec.range: Required value, spec.allocations: Required value]'
  source: https://github.com/Mellanox/network-operator/issues/1685
- id: multus-overlappingrangeipreservation-whereabouts-cni-cncf-whereabouts-before-0-6-1
  says: 'OverlappingRangeIPReservation.whereabouts.cni.cncf.io "{ip}" is invalid: metadata.name'
  releases: 'whereabouts <0.6.1'
  lasts: true
  means: the pod is set to get an IPv6 address that ends in two colons, and this version of whereabouts builds a name from it that Kubernetes rejects
  cure: 'Upgrade whereabouts to 0.6.1 or later. Until then let the range in the NetworkAttachmentDefinition begin one address later, so that this address is not allocated: set range_start to an address that ends in a digit, such as fd00:10::1. Waiting pods are retried automatically.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'error at storage engine: OverlappingRangeIPReservation.whereabouts.cni.cncf.io "fd00-10--" is invalid: metadata.name: Invalid value: "fd00-10--"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/4507ef70
- id: multus-pkg-node-controller-check-ipam-conf-match
  says: 'pkg/node-controller.checkIpamConfMatch'
  lasts: true
  means: a NetworkAttachmentDefinition uses whereabouts without a range, and the node slice controller before 0.9.1 crashes on that
  cure: 'Give the definition a range, or delete it if nobody uses it. Upgrade whereabouts to 0.9.1 or later.'
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'for the definition without a range'}
  seen: 'github.com/k8snetworkplumbingwg/whereabouts/pkg/node-controller.checkIpamConfMatch(...)'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/c903949f
- id: multus-pod-ref-missing-allocations
  says: 'pod ref missing for Allocations'
  in: [whereabouts, ip-]
  means: 'an IPPool of whereabouts holds an address without the name of its pod, so the reconciler never frees it'
  cure: 'Look in spec.allocations of the IPPool for the entry without podref. If no pod has that address (annotation k8s.v1.cni.cncf.io/network-status), delete the entry; otherwise write podref as NAMESPACE/NAME.'
  run:
  - {changes: 'kubectl -n <namespace> edit ippools.whereabouts.cni.cncf.io <pool>', if: 'to write podref, or to remove an entry whose address no pod has'}
  seen: 'pod ref missing for Allocations: IP: 192.168.20.17 is reserved for pod: '
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/reconciler/iploop.go
- id: multus-podref-required-value
  says: 'podref: Required value'
  overrides: [kubernetes-invalid-required-value]
  lasts: true
  means: an IPPool of whereabouts still holds addresses that a very old version allocated without the name of their pod, and its definition (CRD) has required that name since 0.8.0
  cure: 'Look in spec.allocations of the IPPool for entries without podref. Find the pod by its container id and write podref as NAMESPACE/NAME. Delete an entry only if no pod has that address any more.'
  run:
  - {changes: 'kubectl -n <namespace> edit ippools.whereabouts.cni.cncf.io <pool>', if: 'to write podref, or to remove an entry whose address no pod has'}
  seen: 'IPPool.whereabouts.cni.cncf.io "192.168.20.0-24" is invalid: spec.allocations.17.podref: Required value'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/c06227d4
- id: multus-retrieve-all-ip-pools-context-deadline-exceeded
  says: 'failed to retrieve all IP pools: {...}context deadline exceeded'
  in: [whereabouts, ip-]
  means: the whereabouts reconciler does not get all IPPools within its timeout, so it frees no addresses of dead pods, and the range fills up
  cure: Upgrade whereabouts to 0.8.0 or later, which gives each request 30 seconds and not the whole run. If it persists, find out why the API server is slow.
  seen: 'failed to create the reconcile looper: failed to retrieve all IP pools: context deadline exceeded'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/61df92c1
- id: multus-server-could-not-find-requested-resource-get
  says: 'the server could not find the requested resource (get ippools.whereabouts.cni.cncf.io'
  means: the CRDs of whereabouts (IPPool and others) are not installed
  cure: 'If running pods have addresses from whereabouts, first exclude those in their NetworkAttachmentDefinitions: the pools start empty and would hand them out again. Apply the three CRDs of whereabouts (ippools, overlappingrangeipreservations, nodeslicepools) from doc/crds of the installed release. Waiting pods are retried automatically.'
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_ippools.yaml', if: 'with the running whereabouts version, once the addresses of running pods are excluded'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_overlappingrangeipreservations.yaml', if: 'likewise'}
  - {changes: 'kubectl apply -f https://raw.githubusercontent.com/k8snetworkplumbingwg/whereabouts/<release>/doc/crds/whereabouts.cni.cncf.io_nodeslicepools.yaml', if: 'likewise, if that release has node slices'}
  seen: 'error at storage engine: k8s get error: the server could not find the requested resource (get ippools.whereabouts.cni.cncf.io 192.168.20.0-24)'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-source-line-lib-sh-not-found
  says: 'source: line {line}: lib.sh: not found'
  in: ['whereabouts']
  lasts: true
  means: the start script of whereabouts 0.9.0 does not find its second file lib.sh, so the pod exits immediately and this node gets neither the plugin nor its kubeconfig
  cure: Upgrade whereabouts to 0.9.1 or later. Until then set the variable PATH to "/:/usr/sbin:/usr/bin:/sbin:/bin" (env) for container whereabouts of its DaemonSet, or downgrade to 0.8.0. Pods that have their addresses already keep them.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c whereabouts PATH=/:/usr/sbin:/usr/bin:/sbin:/bin', if: 'until the upgrade (restarts every whereabouts pod)'}
  seen: '/bin/sh: source: line 12: lib.sh: not found'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/3977939b
- id: multus-subnetmasksize-must-greater-equal-than-netmasksize
  says: 'subnetMaskSize must be greater or equal than netMaskSize'
  lasts: true
  means: the slice of a node (node_slice_size) is larger than the whole range of the network
  cure: 'Choose a node_slice_size with a greater number than the mask of range: with a range of /16, /24 gives 256 nodes 256 addresses each.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'subnetMaskSize must be greater or equal than netMaskSize'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/iphelpers/iphelpers.go
- id: multus-time-limit-exceeded-while-waiting-become-leader
  says: 'time limit exceeded while waiting to become leader'
  means: 'whereabouts cannot acquire the cluster-wide lock: too many pods request an address at once, or the API server no longer accepts its token'
  cure: 'Wait a few minutes: the kubelet retries, and the pods come up one after another. If it persists, restart the DaemonSet whereabouts: it writes its kubeconfig on the nodes again, with a new token (0.9 and later renew it automatically). In large clusters node_slice_size (whereabouts 0.9 or later, with its node slice controller) gives each node its own lock; set it only on a network that no running pod uses.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset whereabouts', if: 'if it goes on after some minutes, to restart every whereabouts pod'}
  seen: 'error at storage engine: time limit exceeded while waiting to become leader'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-update-reservation-list-server-rejected-our-request
  says: 'failed to update the reservation list: the server rejected our request due to an error in our request'
  means: the IPPool and the reservations of whereabouts no longer match, after several pods requested addresses at once
  cure: Compare OverlappingRangeIPReservations with spec.allocations of the IPPool. Delete only reservations whose podref names a pod that no longer exists; the reconciler then continues.
  run:
  - {changes: 'kubectl -n <namespace> delete overlappingrangeipreservations.whereabouts.cni.cncf.io <address>', if: 'only for a reservation whose podref names a pod that is gone'}
  seen: 'failed to update the reservation list: the server rejected our request due to an error in our request'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/issues/712
- id: multus-user-system-serviceaccount-whereabouts
  says: 'User "system:serviceaccount:{sa_ns}:whereabouts" cannot'
  means: ClusterRole whereabouts-cni lacks a permission that this version of whereabouts needs, or is not bound to namespace {sa_ns}
  cure: Apply only ClusterRole whereabouts-cni (ippools, overlappingrangeipreservations, nodeslicepools, leases) and its binding from the manifest or chart of the installed release. The binding must name namespace {sa_ns}.
  look: ['DaemonSet/whereabouts spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <those objects from the manifest of the installed whereabouts>', if: 'without a chart'}
  seen: 'leases.coordination.k8s.io "whereabouts" is forbidden: User "system:serviceaccount:kube-system:whereabouts" cannot get resource "leases"'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/doc/crds/daemonset-install.yaml
- id: multus-whereabouts-d-kubeconfig-no-such-file-directory
  says: 'whereabouts.d/whereabouts.kubeconfig: no such file or directory'
  means: the whereabouts pod has not written its kubeconfig on this node, or wrote it to a different directory than the plugin reads
  cure: Bring the whereabouts pod of this node to Running. On k3s set the host path of volume cni-net-dir in DaemonSet whereabouts to the real CNI directory and configuration_path in ipam to the whereabouts.conf in it.
  look: ['Pods kube-system app=whereabouts']
  possible_fields: ['DaemonSet/whereabouts spec.template.spec.volumes.*.hostPath.path', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to create Kubernetes IPAM manager: open /etc/cni/net.d/whereabouts.d/whereabouts.kubeconfig: no such file or directory'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/storage/kubernetes/ipam.go
- id: multus-whereabouts-pkg-allocate-skip-excluded-subnets
  says: 'whereabouts/pkg/allocate.skipExcludedSubnets'
  lasts: true
  means: exclude in the ipam section of the NetworkAttachmentDefinition contains something that is not a range, and whereabouts before 0.6.3 crashes on that
  cure: 'Write each entry of exclude as a range, a single address with /32, and upgrade whereabouts to 0.6.3 or later.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'github.com/k8snetworkplumbingwg/whereabouts/pkg/allocate.skipExcludedSubnets({0xc00012a000, 0x10, 0x10}, {0xc0000b4018, 0x1, 0x1})'
  source: https://github.com/k8snetworkplumbingwg/whereabouts/commit/e29384d0
- id: multus-you-not-configured-storage-engine
  says: 'you have not configured the storage engine'
  means: whereabouts finds no kubeconfig, because its DaemonSet did not write the files on this node
  cure: Bring the whereabouts pod of this node to Running; it writes whereabouts.conf and whereabouts.kubeconfig. On k3s specify the real path with configuration_path in ipam of the NetworkAttachmentDefinition.
  look: ['Pods kube-system app=whereabouts']
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: "you have not configured the storage engine (looks like you're using an invalid `kubernetes.kubeconfig` parameter in your config)"
  source: https://github.com/k8snetworkplumbingwg/whereabouts/blob/v0.9.4/pkg/config/config.go
