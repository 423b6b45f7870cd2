messages:
- id: multus-args-failed-parse-ip-address
  says:
  - 'k8s args: failed to parse IP address "{ip}"'
  - 'k8s args: failed to parse CIDR "{ip}"'
  means: the annotation k8s.v1.cni.cncf.io/networks of the pod requests the address {ip}, which is not valid
  cure: 'Correct ips in that annotation of the pod template: a list of addresses such as ["192.168.20.9/24"]. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen:
  - 'Multus: [apps/web-0/11]: error loading k8s delegates k8s args: failed to parse IP address "192.168.20.300"'
  - 'Multus: [apps/web-0/11]: error loading k8s delegates k8s args: failed to parse CIDR "192.168.20.9/33": invalid CIDR address: 192.168.20.9/33'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-cannot-find-network-attachment-definition-namespace
  says: 'cannot find a network-attachment-definition ({nad}) in namespace ({nad_ns})'
  means: 'NetworkAttachmentDefinition {nad} does not exist in namespace {nad_ns}'
  cure: 'Create it there, with its former master and range if it existed before, or specify the right namespace: in the CephCluster under spec.network.selectors (public and cluster) as namespace/name, in a plain pod in annotation k8s.v1.cni.cncf.io/networks. Waiting pods are retried automatically.'
  possible_fields: ['CephCluster spec.network.selectors']
  run:
  - {changes: 'kubectl -n {nad_ns} apply -f <file>', if: 'from its manifest or a backup'}
  seen: 'cannot find a network-attachment-definition (public-net) in namespace (rook-ceph): network-attachment-definitions.k8s.cni.cncf.io "public-net" not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-does-not-support-ecmp-default-route
  says: 'multus does not support ECMP for default-route'
  means: the annotation of the pod specifies two default gateways of one address family for an interface
  cure: Keep one gateway per address family in default-route of annotation k8s.v1.cni.cncf.io/networks. Ceph pods need no default route through the storage network. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'multus does not support ECMP for default-route'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/types/conf.go
- id: multus-empty-subnet-network-attachment-definition
  says: 'empty subnet from network attachment definition'
  releases: 'rook <1.12.4'
  means: this version of Rook finds no range in the NetworkAttachmentDefinition, since it does not look into a list of plugins
  cure: Upgrade Rook, one minor version at a time, to 1.12.4 or later, which finds the range with a test pod. Until then write a single plugin with the same ipam into spec.config instead of a list under plugins. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to generate network settings: empty subnet from network attachment definition "default/public-net"'
  source: https://github.com/rook/rook/issues/12445
- id: multus-error-setting-default-gateway-network-unreachable
  says: 'error setting default gateway: network is unreachable'
  means: default-route in the annotation of the pod names a gateway that is not in the range of that network
  cure: 'Set default-route in annotation k8s.v1.cni.cncf.io/networks to an address in the range of the NetworkAttachmentDefinition, or remove it. Ceph pods need no default route through the storage network. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'Multus: [rook-ceph/web-0/11]: error setting default gateway: network is unreachable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-error-setting-networks-status
  says: 'error setting the networks status'
  means: Multus created the network but could not write the annotation network-status to the pod
  cure: Give ClusterRole multus permission to update pods and pods/status, by applying only that object from the manifest of the release. If it has it, an admission webhook rejects the change. The kubelet then retries.
  run:
  - {changes: 'kubectl apply -f <that object from the manifest of the installed multus>', if: 'if ClusterRole multus lacks the permission'}
  seen: 'Multus: [rook-ceph/rook-ceph-osd-0-5c/11]: error setting the networks status: SetNetworkStatus: failed to update the pod'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/multus/multus.go
- id: multus-find-ceph-network-status-canary-annotation
  says: 'failed to find ceph "{network}" network status in canary status annotation'
  means: the test pod of Rook started without its {network} interface, since Multus was not active on that node when the pod was created
  cure: 'Check that 00-multus.conf is the first file in /etc/cni/net.d of the node (with Cilium set cni.exclusive to false) and that the Multus pod there is Running; then restart the Rook operator.'
  look: ['Pods kube-system app=multus', 'ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'once Multus runs and its file is the first on the node'}
  - {reads: 'ls /etc/cni/net.d', on: '{node}'}
  seen: 'failed to find ceph "public" network status in canary status annotation'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/network.go
- id: multus-getcniconfig-getcniconfigfromfile-no-networks-found
  says: 'GetCNIConfig: err in GetCNIConfigFromFile: No networks found in'
  means: the NetworkAttachmentDefinition has an empty spec.config, and there is no file of that name on the node either
  cure: 'Write the whole CNI configuration as JSON into spec.config of the NetworkAttachmentDefinition, or put a file with this name into /etc/cni/multus/net.d on every node.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'GetNetworkDelegates: failed getting the delegate: GetCNIConfig: err in GetCNIConfigFromFile: No networks found in /etc/cni/multus/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1072
- id: multus-getnetdelegate-cannot-find-network
  says: 'getNetDelegate: cannot find network:'
  means: a network that the configuration of Multus names exists neither as NetworkAttachmentDefinition nor as file on the node
  cure: 'Create it in the namespace of Multus (kube-system), or correct clusterNetwork and defaultNetworks in the configuration of Multus and restart its pods.'
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {changes: 'kubectl -n kube-system apply -f <file>', if: 'to create the network'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'if the configuration was corrected, to restart every Multus pod'}
  seen: 'getNetDelegate: cannot find network: storage-net '
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-loaddelegatenetconf-error-unmarshalling-delegate
  says: 'LoadDelegateNetConf: error unmarshalling delegate config'
  means: spec.config of the NetworkAttachmentDefinition is not valid JSON
  cure: Take the text of spec.config, check it with a JSON tool (missing comma, comma before a closing bracket, single quotes) and apply the NetworkAttachmentDefinition again. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'LoadDelegateNetConf: error unmarshalling delegate config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/types/conf.go
- id: multus-loaddelegatenetconflist-delegate
  says: 'LoadDelegateNetConfList: delegate must have the'
  means: spec.config of the NetworkAttachmentDefinition names no plugin
  cure: 'Add the field type (macvlan, ipvlan, bridge, kube-ovn) to spec.config, or, in a list, to every entry of plugins.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'LoadDelegateNetConfList: delegate must have the ''type'' or ''plugin'' field'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/types/conf.go
- id: multus-loaddelegatenetconflist-plugin-delegate-must-type
  says: 'LoadDelegateNetConfList: a plugin delegate must have the ''type'' field'
  means: 'the first plugin in the list of a NetworkAttachmentDefinition has no type'
  cure: 'Give every entry of "plugins" its "type", such as macvlan or bridge.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'Multus: [rook-ceph/rook-ceph-osd-0]: error loading k8s delegates k8s args: LoadDelegateNetConfList: a plugin delegate must have the ''type'' field'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/types/conf.go
- id: multus-missing-network-name
  says: 'missing network name'
  means: spec.config of the NetworkAttachmentDefinition has no field name, which newer plugins need
  cure: Add "name" (for example the name of the NetworkAttachmentDefinition) to the JSON in spec.config. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="macvlan" failed (add): missing network name'
  source: https://github.com/containernetworking/cni/blob/v1.3.0/pkg/skel/skel.go
- id: multus-more-than-one-default-network-specified
  says: more than one default network is specified
  lasts: true
  means: annotation v1.multus-cni.io/default-network of the pod names several networks, and only one can be the default
  cure: Keep one network in v1.multus-cni.io/default-network of the pod template, and write the others into k8s.v1.cni.cncf.io/networks.
  possible_fields: ['Object metadata.annotations.v1\.multus-cni\.io/default-network']
  seen: 'tryLoadK8sPodDefaultNetwork: more than one default network is specified: net-a,net-b'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-namespace-isolation-enabled-annotation-violates
  says: 'namespace isolation enabled, annotation violates permission, pod is in namespace {pod_ns}'
  means: namespace isolation is on in Multus, and pods of {pod_ns} may not use a network from another namespace
  cure: Create the NetworkAttachmentDefinition in {pod_ns} and reference it there, or add the namespace of the network to the global namespaces of Multus (--global-namespaces, or globalNamespaces in daemon-config.json) and restart its pods.
  run:
  - {changes: 'kubectl -n {pod_ns} apply -f <file>', if: 'to create the network beside the pod'}
  - {changes: 'kubectl -n kube-system edit configmap multus-daemon-config', if: 'or, to add its namespace to globalNamespaces of thick Multus', hazard: loosen-security}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'after that change, to restart every Multus pod'}
  seen: 'GetNetworkDelegates: namespace isolation enabled, annotation violates permission, pod is in namespace rook-ceph but refers to target namespace default'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-no-matches-kind-networkattachmentdefinition
  says: 'no matches for kind "NetworkAttachmentDefinition"'
  means: the CRD of NetworkAttachmentDefinition is not installed, so Multus was not installed or was removed
  cure: If Multus runs, apply only the CRD network-attachment-definitions.k8s.cni.cncf.io from its manifest; otherwise install Multus with its whole manifest or chart. Then recreate the networks as they were.
  seen: 'unable to recognize "nad.yaml": no matches for kind "NetworkAttachmentDefinition" in version "k8s.cni.cncf.io/v1"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/deployments/multus-daemonset-thick.yml
- id: multus-no-networks-found-etc-cni-multus-net
  says: 'No networks found in /etc/cni/multus/net.d'
  if: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.command has multus-daemon']
  releases: 'multus >=4.0.0, multus <4.2.1'
  lasts: true
  means: the NetworkAttachmentDefinition is empty, so its configuration is a file on the node, and the manifest of this release does not expose that directory to the Multus daemon
  cure: Mount the host directory /etc/cni/multus/net.d at the same path in the container kube-multus of the DaemonSet, as the manifest of 4.2.1 does, or write the configuration into spec.config of the definition.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  seen: 'GetNetworkDelegates: failed getting the delegate: GetCNIConfig: err in GetCNIConfigFromFile: No networks found in /etc/cni/multus/net.d'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/19f9283db
- id: multus-parse-interface-name-must-less-than-15
  says: 'Failed to parse interface name: must be less than 15 chars'
  means: the interface name after the @ in annotation k8s.v1.cni.cncf.io/networks is too long or contains a forbidden character
  cure: 'Shorten the interface name to at most 14 letters and digits in the annotation of the pod template. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkObjectName: Failed to parse interface name: must be less than 15 chars and not contain ''/'' or spaces. interface name ''storage-network0'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-parse-pod-network-attachment-selection-annotation
  says: 'failed to parse pod Network Attachment Selection Annotation JSON format'
  means: the annotation k8s.v1.cni.cncf.io/networks starts like JSON but is not valid
  cure: 'Correct the annotation in the pod template: a list such as [{"name":"public-net","namespace":"rook-ceph"}], or the short form namespace/name. In Rook it comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkAnnotation: failed to parse pod Network Attachment Selection Annotation JSON format: invalid character'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-parsepodnetworkannotation-failed-mac
  says: 'parsePodNetworkAnnotation: failed to mac'
  lasts: true
  means: the annotation k8s.v1.cni.cncf.io/networks of the pod contains an invalid MAC address
  cure: 'Correct mac in the annotation of the pod template: six pairs of hexadecimal digits with colons, such as 02:23:45:67:89:01. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkAnnotation: failed to mac: address 02:23:45: invalid MAC address'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-parsepodnetworkobjectname-invalid-network-object
  says: 'parsePodNetworkObjectName: Invalid network object (failed at ''/'')'
  means: 'a network in the annotation k8s.v1.cni.cncf.io/networks has more than one slash in its name'
  cure: 'Write it as namespace/name, several of them separated by a comma. For Ceph pods correct spec.network.selectors of the CephCluster, for others the pod template.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkAnnotation: parsePodNetworkObjectName: Invalid network object (failed at ''/'')'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-parsepodnetworkobjectname-invalid-network-object-annotation-cni-cncf
  says: 'parsePodNetworkObjectName: Invalid network object (failed at ''@'')'
  means: a network in the annotation k8s.v1.cni.cncf.io/networks names more than one interface after an @
  cure: 'Write it as namespace/name@interface with a single @. For Ceph pods correct spec.network.selectors of the CephCluster, for others the pod template.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkAnnotation: parsePodNetworkObjectName: Invalid network object (failed at ''@'')'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-parsepodnetworkobjectname-parse-one-more-items-did
  says: 'parsePodNetworkObjectName: Failed to parse: one or more items did not match comma-delimited format'
  means: the annotation k8s.v1.cni.cncf.io/networks contains a name with capital letters, spaces or other characters that Multus rejects
  cure: 'Write the value as namespace/name@interface in lower case, several of them separated by a comma. In Rook the value comes from spec.network.selectors of the CephCluster; correct it there.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkObjectName: Failed to parse: one or more items did not match comma-delimited format (must consist of lower case alphanumeric characters). Must start and end with an alphanumeric character), mismatch @ ''Public_Net'''
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-resource-unreasonably-small-1kbit
  says: 'resource is unreasonably small (< 1kbit)'
  means: 'an annotation of the pod limits its bandwidth to less than 1 kbit/s (kubernetes.io/ingress-bandwidth or egress-bandwidth)'
  cure: Add the unit, such as 100M for 100 Mbit/s. For Ceph pods the annotation comes from spec.annotations of the CephCluster.
  look:
  - 'Object metadata.annotations.kubernetes\.io/ingress-bandwidth'
  - 'Object metadata.annotations.kubernetes\.io/egress-bandwidth'
  possible_fields: ['CephCluster spec.annotations']
  seen: 'failed to setup network for sandbox "3f0a": get cni namespace options: reading pod bandwidth annotations: resource is unreasonably small (< 1kbit)'
  source: https://github.com/containerd/containerd/blob/v2.3.4/internal/cri/bandwidth/utils.go
- id: multus-tryloadk8spoddefaultnetwork-failed-getting-delegate
  says: 'tryLoadK8sPodDefaultNetwork: failed getting the delegate'
  lasts: true
  means: 'annotation v1.multus-cni.io/default-network of the pod names a NetworkAttachmentDefinition that Multus cannot load'
  cure: 'Write the annotation as namespace/name: without a namespace Multus looks in its own, usually kube-system. The reason follows this text.'
  possible_fields: ['Object metadata.annotations.v1\.multus-cni\.io/default-network']
  seen: 'tryLoadK8sPodDefaultNetwork: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go'
- id: multus-wrong-routes-format-nil
  says: 'wrong routes format: <nil>'
  releases: 'multus <4.1'
  lasts: true
  means: the pod moves its default route to another network (default-route in its annotation), and this version fails when no other route is left
  cure: Upgrade Multus to 4.1.0 or later. Until then, remove default-route from the annotation k8s.v1.cni.cncf.io/networks, and set the route in the network itself if all its pods should have it. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'error setting default gateway in cache: addDefaultGWCacheBytes: wrong routes format: <nil>'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/5fe124932
- id: multus-spec-config-is-no-json
  says: 'getCNIConfigFromSpec: failed to unmarshal Spec.Config'
  lasts: true
  means: spec.config of a NetworkAttachmentDefinition of this pod is not valid JSON
  cure: 'Correct it, for example a comma before a closing brace; "kubectl rookdoctor preflight -f" shows the place in a file. Waiting pods are retried automatically.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'GetCNIConfig: err in getCNIConfigFromSpec: failed to unmarshal Spec.Config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/k8snetworkplumbingwg/network-attachment-definition-client/blob/v1.7.7/pkg/utils/cniconfig.go
