messages:
- id: rook-address-range-can-only-specified-multus
  says: 'address range can only be specified for multus if there is a'
  means: spec.network.addressRanges names a range for a network that spec.network.selectors does not select
  cure: If the daemons use that network, put its entry (public or cluster) back into spec.network.selectors and keep the range, or Rook restarts them without the network. Otherwise remove that range; only a new cluster can add the selector instead.
  possible_fields: ['CephCluster spec.network.selectors', 'CephCluster spec.network.addressRanges']
  seen: 'cluster address range can only be specified for multus if there is a cluster network selection'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-addressranges-body-should-match
  says: 'addressRanges.{net} in body should match'
  lasts: true
  means: the range of the Ceph network is not a network in CIDR notation
  cure: Write each entry under spec.network.addressRanges as network and prefix length, for example 10.20.0.0/16, and not as a single address. On a running cluster the ranges must contain the addresses that all daemons have now.
  seen: 'The CephCluster "rook-ceph" is invalid: spec.network.addressRanges.public[0]: Invalid value: "10.20.0.0": spec.network.addressRanges.public[0] in body should match ''^[0-9a-fA-F:.]{2,}\/[0-9]{1,3}$'''
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: rook-applymultus-ca-not-mix-short-json-form
  says: 'ApplyMultus: Can''t mix short and JSON form'
  releases: 'rook <1.12'
  lasts: true
  means: 'of spec.network.selectors in the CephCluster one is written as a name and the other as JSON'
  cure: Write both in the same way, ideally as NAMESPACE/NAME.
  field: 'CephCluster spec.network.selectors'
  seen: 'ApplyMultus: Can''t mix short and JSON form'
  source: https://github.com/rook/rook/blob/v1.11.11/pkg/operator/k8sutil/network.go
- id: rook-both-network-selector-values-public-cluster-cannot-empty
  says:
  - 'both network selector values for public and cluster selector cannot be empty'
  - 'at least one network selector must be specified when using'
  lasts: true
  means: 'spec.network.provider is multus, but spec.network.selectors is empty'
  cure: Set spec.network.selectors.public, and cluster if wanted, to the namespace/name of a NetworkAttachmentDefinition; on a running cluster to the former one. Only a new cluster may use the pod network instead, with the provider "".
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"selectors":{"public":"<namespace>/<name>"}}}}''', if: 'with the NetworkAttachmentDefinition, on a running cluster the former one'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"provider":""}}}''', if: 'instead, for a new cluster on the pod network'}
  seen:
  - 'failed to perform validation before cluster creation: both network selector values for public and cluster selector cannot be empty for multus provider'
  - 'failed to validate network spec for cluster in namespace "rook-ceph": at least one network selector must be specified when using the "multus" network provider'
  source:
  - https://github.com/rook/rook/blob/v1.11.11/pkg/operator/ceph/cluster/cluster.go
  - https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-ceph-system-cannot-resource-network-attachment
  says: 'rook-ceph-system" cannot {verb} resource "network-attachment-definitions"'
  lasts: true
  means: 'the operator may read NetworkAttachmentDefinitions only in its own namespace or not at all, so the Multus networks of the CephCluster are hidden from it'
  cure: Apply common.yaml of the running Rook version with your namespaces in it, or upgrade its chart with the same version and values; since Rook 1.5.9 the permission applies to all namespaces. For a new cluster you can create the NetworkAttachmentDefinitions in the namespace of the CephCluster instead.
  run:
  - {changes: 'curl -fsSL https://raw.githubusercontent.com/rook/rook/{rook}/deploy/examples/common.yaml | sed -e ''s/rook-ceph # namespace:operator/{operator_ns}/'' -e ''s/rook-ceph # namespace:cluster/{ns}/'' | kubectl apply -f -', if: 'without Helm, for the first cluster of this operator', hazard: loosen-security}
  seen: 'network-attachment-definitions.k8s.cni.cncf.io "public-net" is forbidden: User "system:serviceaccount:rook-ceph:rook-ceph-system" cannot get resource "network-attachment-definitions" in API group "k8s.cni.cncf.io" in the namespace "default"'
  source: https://github.com/rook/rook/commit/f3a75216a
- id: rook-client-ceph-tool-command-run
  says: 'client.(*CephToolCommand).run('
  in: [rook-ceph-operator]
  if: ['CephCluster spec.network.provider = multus']
  releases: 'rook <1.10.2'
  lasts: true
  means: with Multus a Ceph command only printed a warning, and Rook before 1.10.2 treats that as an error that it does not have, and panics
  cure: Upgrade Rook to 1.10.2 or later. Volumes and data are not affected; the daemons keep running without the operator. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.10.2', if: 'on Rook 1.10, without Helm'}
  seen: 'github.com/rook/rook/pkg/daemon/ceph/client.(*CephToolCommand).run(0xc0015f7a10)'
  source: https://github.com/rook/rook/issues/10812
- id: rook-curl-3
  says: 'curl: (3)'
  in: [multus-validation-test-host-checker, readiness-check-web-server]
  releases: 'rook <1.19.9'
  means: the public network has IPv6 addresses, which the network test of this Rook version writes incorrectly for its host check
  cure: The network is not necessarily at fault. Run the test with the image of Rook 1.19.9, 1.20.4 or later.
  seen: 'Readiness probe failed: curl: (3) URL rejected: Port number was not a decimal number between 0 and 65535'
  source: https://github.com/rook/rook/commit/62e05a464
- id: rook-curl-3-in-multus-validation-test-host-checker
  says: 'curl: (3)'
  in: [multus-validation-test-host-checker, readiness-check-web-server]
  releases: 'rook >=1.20.0, rook <1.20.4'
  means: the public network has IPv6 addresses, which the network test of this Rook version writes incorrectly for its host check
  cure: The network is not necessarily at fault. Run the test with the image of Rook 1.19.9, 1.20.4 or later.
  seen: 'Readiness probe failed: curl: (3) URL rejected: Port number was not a decimal number between 0 and 65535'
  source: https://github.com/rook/rook/commit/62e05a464
- id: rook-did-not-free-ports-requested-pod
  says: 'didn''t have free ports for the requested pod ports'
  releases: 'rook >=1.11.0, rook <1.11.1'
  means: 'Rook 1.11.0 declares port 6800 for every OSD, so on the host network only one of them fits on a node'
  cure: 'Upgrade Rook to 1.11.1 or newer: it no longer declares the port, and the OSDs start automatically. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.'
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.11.1', if: 'on Rook 1.11, without Helm'}
  seen: '0/4 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports'
  source: https://github.com/rook/rook/issues/11792
- id: rook-failed-ceph-assert-addr-mons-count-0
  says: 'FAILED ceph_assert(addr_mons.count(a) == 0)'
  if: ['CephCluster spec.network.provider = host']
  releases: 'rook <1.17.6'
  lasts: true
  means: this Rook version replaced a mon with one on the same node, which with the host network has the same address, and every Ceph program stops when it reads two mons at one address
  cure: Stop the operator, remove the mon that no longer runs from the key data of the ConfigMap rook-ceph-mon-endpoints, and start the operator again. Rook 1.17.6 and later wait for another node; so let Ceph have one more node than mons.
  look: ['ConfigMap/{ns}/rook-ceph-mon-endpoints data.data', 'Pods {ns} app=rook-ceph-mon']
  run:
  - {disrupts: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=0'}
  - {changes: 'kubectl -n {ns} edit configmap rook-ceph-mon-endpoints', hazard: lower-redundancy}
  - {changes: 'kubectl -n {operator_ns} scale deployment rook-ceph-operator --replicas=1', if: 'when the mon that no longer runs is taken out'}
  seen: '/ceph-18.2.4/src/mon/MonMap.h: 221: FAILED ceph_assert(addr_mons.count(a) == 0)'
  source: https://github.com/rook/rook/pull/16056
- id: rook-failed-create-exported-service
  says: 'failed to create exported service "{service}"'
  lasts: true
  means: 'spec.network.multiClusterService is on, and this Kubernetes cluster has nothing that exports Services to other clusters'
  cure: Install an implementation of the Multi-Cluster Services API, such as Submariner with Globalnet; or set spec.network.multiClusterService.enabled of the CephCluster to false if no other cluster needs to reach this Ceph. Do not switch it off if a mon or OSD already has an exported address.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"multiClusterService":{"enabled":false}}}}''', if: 'only if no mon or OSD has an exported address yet, and no other cluster must reach this Ceph'}
  seen: 'failed to export service "rook-ceph-mon-a": failed to create exported service "rook-ceph-mon-a": the server could not find the requested resource (post serviceexports.multicluster.x-k8s.io)'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/service.go
- id: rook-failed-discover-network-cidrs-multus
  says: 'failed to discover network CIDRs for multus'
  means: the test pods that should tell Rook the address ranges of the Multus networks failed
  cure: 'Correct spec.network.selectors: each must name an existing NetworkAttachmentDefinition as namespace/name. Or skip the test by writing the ranges into spec.network.addressRanges.public and .cluster of the CephCluster. A running cluster must keep the networks and ranges that its daemons use now.'
  look: ['Pods {ns} app=rook-ceph-network-canary']
  possible_fields: ['CephCluster spec.network.selectors']
  seen: 'failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors, or use CephCluster spec.network.addressRanges to manually specify which network ranges to use'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/network.go
- id: rook-failed-discover-network-cidrs-multus-job-looks-up
  says: 'failed to discover network CIDRs for multus'
  if: ['CephCluster spec.placement.all', 'CephCluster no spec.placement.osd']
  releases: 'rook >=1.12.4, rook <1.12.8'
  lasts: true
  means: the job that looks up the ranges of the Multus networks ignores spec.placement.all in this Rook version, so it finds no node or one without these networks
  cure: Copy spec.placement.all of the CephCluster to spec.placement.osd, or write the ranges to spec.network.addressRanges; the job is then not needed. Rook 1.12.8 and later honor both. A running cluster must keep the networks and ranges that its daemons use now.
  look: ['CephCluster spec.placement.all']
  possible_fields: ['CephCluster spec.placement.osd', 'CephCluster spec.network.addressRanges']
  seen: 'failed to discover network CIDRs for multus, please correct any possible errors in the CephCluster spec.network.selectors'
  source: https://github.com/rook/rook/commit/0a538bfc3
- id: rook-failed-find-any-ip-node
  says:
  - 'failed to find any IP on node {name}'
  - 'failed to find any internal IP on node {name}'
  means: the Node object {name} lists no address, and a mon on the host network needs one
  cure: Set the address of the node with --node-ip of its kubelet, or fix the cloud controller that should write it; then the mon is created automatically.
  seen:
  - 'failed to get node info for node "worker-1": failed to find any IP on node worker-1'
  - 'assignmon: couldn''t get node info for node "worker-1". failed to find any internal IP on node worker-1'
  source:
  - https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/node.go
  - https://github.com/rook/rook/blob/v1.6.11/pkg/operator/ceph/cluster/mon/node.go
- id: rook-failed-parse-mon-addr
  says: 'failed to parse mon addr "{address}"'
  lasts: true
  means: 'the address {address} of a monitor has no port, or is an IPv6 address without brackets'
  cure: Write the entry data of the ConfigMap rook-ceph-mon-endpoints like a=10.0.0.1:6789 or a=[fd00::1]:6789. For an external cluster, import its connection data once more. List every mon, with the address that it has now.
  field: 'ConfigMap/{ns}/rook-ceph-mon-endpoints data.data'
  seen: 'failed to persist expected mons in EndpointSlice: failed to parse mon addr "10.0.0.1": address 10.0.0.1: missing port in address'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-failed-parse-network-selector
  says: 'failed to parse "{net}" network selector "{selector}"'
  lasts: true
  means: '{selector} under spec.network.selectors of the CephCluster does not name a NetworkAttachmentDefinition'
  cure: Write NAMESPACE/NAME of the NetworkAttachmentDefinition, for example rook-ceph/public-net, in lowercase and without spaces. A running cluster must keep the networks and ranges that its daemons use now.
  look: ['CephCluster spec.network.selectors']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"selectors":{"{net}":"<namespace>/<name>"}}}}''', if: 'with the NetworkAttachmentDefinition, on a running cluster the one that its daemons use'}
  seen: 'ceph public network selector provided for multus is invalid: failed to parse "public" network selector "rook-ceph/public_net": parsePodNetworkObjectText'
  source: https://github.com/rook/rook/blob/v1.20.6/Documentation/CRDs/Cluster/network-providers.md
- id: rook-failed-place-new-mon-node-host-networking-monitor
  says: 'failed to place new mon on a node'
  if: ['CephCluster spec.network.provider = host']
  releases: 'rook >=1.17.6'
  lasts: true
  means: with host networking a new monitor needs a node other than the lost one, and no other node is free for it
  cure: Bring the node of the lost monitor back, and it rejoins automatically. Or add a node that spec.placement.mon allows. Until then no further monitor may fail.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'E | op-mon: failed to failover mon "a". failed to place new mon on a node: failed to schedule mons'
  source: https://github.com/rook/rook/pull/16056
- id: rook-failed-resolve-dns
  says: 'failed to resolve DNS for "{host}"'
  in: [rook-ceph-operator, cephcluster]
  unless: 'Trying again'
  lasts: true
  means: 'spec.network.multiClusterService is on, and the exported name {host} of a mon is not known to the cluster DNS'
  cure: 'Fix the service that joins the clusters (Submariner with Lighthouse, or another one for ServiceExports): its DNS must answer for clusterset.local in this cluster. Or set multiClusterService.enabled to false if no other cluster uses these mons. Do not switch it off if a mon or OSD already has an exported address.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"multiClusterService":{"enabled":false}}}}''', if: 'only if no mon or OSD has an exported address yet, and no other cluster must reach this Ceph'}
  seen: 'failed to export service "rook-ceph-mon-a": failed to resolve DNS for "c1.rook-ceph-mon-a.rook-ceph.svc.clusterset.local". no such host'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/k8sutil/service.go
- id: rook-failed-resolve-dns-rook-ceph
  says: 'failed to resolve DNS for ".rook-ceph-'
  if: ['CephCluster no spec.network.multiClusterService.clusterID']
  releases: 'rook >=1.11.4'
  lasts: true
  means: 'the name that other clusters use for a monitor or OSD begins with the ID of this cluster, and spec.network.multiClusterService.clusterID is empty'
  cure: 'Set spec.network.multiClusterService.clusterID of the CephCluster to the name by which Submariner, or the service that joins the clusters, knows this cluster.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"multiClusterService":{"clusterID":"<id>"}}}}''', if: 'with the name by which the other clusters know this one'}
  seen: 'W | op-k8sutil: failed to resolve DNS for ".rook-ceph-mon-a.rook-ceph.svc.clusterset.local". Trying again...'
  source: https://github.com/rook/rook/commit/9e8e85d68
- id: rook-failed-start-metrics-server-create-listener
  says: 'failed to start metrics server: failed to create listener'
  in: ['rook-ceph-operator']
  if: ['ConfigMap/rook-ceph-operator-config data.ROOK_OPERATOR_METRICS_BIND_ADDRESS', 'Deployment/rook-ceph-operator spec.template.spec.hostNetwork = true']
  lasts: true
  means: another process on the node has the port for the metrics of the operator, which is {value} and is on the host network
  cure: 'Give ROOK_OPERATOR_METRICS_BIND_ADDRESS in the ConfigMap rook-ceph-operator-config another port, or set it to "0" to do without these metrics. Then restart the operator.'
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OPERATOR_METRICS_BIND_ADDRESS":"0"}}''', if: 'to do without metrics of the operator'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OPERATOR_METRICS_BIND_ADDRESS":":<port>"}}''', if: 'instead, with a free port'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'gave up to run the operator manager: failed to run the controller-runtime manager: failed to start metrics server: failed to create listener: listen tcp :8080: bind: address already in use'
  source: https://github.com/rook/rook/blob/v1.20.6/deploy/examples/operator.yaml
- id: rook-host-network-cluster-but-mon
  says: 'host network is {state} for the cluster but mon "{mon}" is'
  weak: true
  means: the network setting of the CephCluster changed, and mon {mon} still has an address of the old kind
  cure: Let Rook replace the mons one at a time, which takes a few minutes each; keep a free node for it. Do not restart several mons at once.
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'host network is enabled for the cluster but mon "a" is not running on host IP address'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-host-network-not-allowed-used
  says: 'Host network is not allowed to be used'
  lasts: true
  means: the SecurityContextConstraints that Rook has on OpenShift forbid the host network, which the CephCluster requests
  cure: 'Set allowHostNetwork and allowHostPorts to true in the SecurityContextConstraints rook-ceph, which the Helm chart writes with useOperatorHostNetwork: true. The pods then appear automatically. If the cluster ran on the pod network until now, roll that change of the CephCluster back instead.'
  run:
  - {changes: 'kubectl patch securitycontextconstraints rook-ceph --type merge -p ''{"allowHostNetwork":true,"allowHostPorts":true}''', hazard: loosen-security, if: 'if the cluster is new, or its daemons are on the host network already'}
  seen: 'pods "rook-ceph-mgr-a-" is forbidden: unable to validate against any security context constraint: [provider "rook-ceph": .spec.securityContext.hostNetwork: Invalid value: true: Host network is not allowed to be used]'
  source: https://github.com/rook/rook/issues/15981
- id: rook-invalid-update-network-provider-change
  says: 'invalid update: network provider change from'
  means: spec.network.provider was changed on a running cluster, which Rook rejects, since daemons would no longer find each other
  cure: Set spec.network.provider of the CephCluster back to its former value, and keep that while the cluster runs.
  look: ['CephCluster spec.network.provider']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"provider":"<former>"}}}''', if: 'if the CephCluster has the new provider already'}
  seen: 'invalid update: network provider change from "" to "multus" is not allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-legacy-hostnetwork-setting
  says: 'the legacy hostNetwork setting'
  means: spec.network.hostNetwork is true together with a provider, and the two are mutually exclusive
  cure: Keep the network that the daemons use now, and leave out whichever of the two was added. Rook does not support moving a running cluster to another network. In a new cluster set only the provider; the provider host does the same as hostNetwork.
  look: ['CephCluster spec.network.provider']
  run:
  - {reads: 'kubectl rookdoctor diagnose', if: 'when the CephCluster is accepted'}
  seen: 'the legacy hostNetwork setting is only valid with the default network provider ("") and not with ''"host"'''
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-listen-tcp-bind-address-already-use
  says: 'listen tcp {address}: bind: address already in use'
  in: [rook-ceph-operator]
  lasts: true
  means: the operator is set to listen on {address}, and another program on its host network has that port
  cure: Set ROOK_OPERATOR_METRICS_BIND_ADDRESS in the ConfigMap rook-ceph-operator-config to "0" (no metrics) or to another port, then restart the operator.
  look: ['ConfigMap/rook-ceph-operator-config data.ROOK_OPERATOR_METRICS_BIND_ADDRESS']
  run:
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OPERATOR_METRICS_BIND_ADDRESS":"0"}}''', if: 'to do without metrics of the operator'}
  - {changes: 'kubectl -n {operator_ns} patch configmap rook-ceph-operator-config --type merge -p ''{"data":{"ROOK_OPERATOR_METRICS_BIND_ADDRESS":":<port>"}}''', if: 'instead, with a free port'}
  - {disrupts: 'kubectl -n {operator_ns} rollout restart deployment rook-ceph-operator', if: 'afterwards'}
  seen: 'gave up to run the operator manager: failed to start metrics server: failed to create listener: listen tcp :8080: bind: address already in use'
  source: https://github.com/rook/rook/commit/74a79b24b
- id: rook-minimum-ceph-version-support-multi-cluster-service
  says: 'minimum ceph version to support multi cluster service is "{least} {name}"'
  lasts: true
  means: spec.network.multiClusterService is on, and the running Ceph version is older than {least}, which it needs
  cure: 'Set spec.network.multiClusterService.enabled of the CephCluster to false; it can be switched on again after an upgrade to Ceph {least}.'
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"multiClusterService":{"enabled":false}}}}'''}
  fix: ['CephCluster spec.network.multiClusterService.enabled = false']
  seen: 'failed to perform validation before cluster creation: minimum ceph version to support multi cluster service is "17.2.6-0 quincy", but is running 17.2.5-0 quincy'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/cluster.go
- id: rook-monitors-same-host-networking-allowmultiplepernode
  says: 'monitors on the same host with host networking and allowMultiplePerNode is'
  means: spec.mon.allowMultiplePerNode is true together with host networking, and two mons of one node would need the same port
  cure: If the mons run on the pod network now, roll the change to host networking back, or Rook goes on to replace all of them. Otherwise set spec.mon.allowMultiplePerNode of the CephCluster to false and provide a node for each mon. Only a new test cluster can do with a spec.mon.count of 1.
  look: ['CephCluster spec.mon.count']
  run:
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"allowMultiplePerNode":false}}}''', if: 'if the cluster is new, or its mons are on the host network already'}
  - {changes: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"mon":{"count":1}}}''', if: 'for a new cluster without a node for each mon'}
  seen: 'refusing to deploy 3 monitors on the same host with host networking and allowMultiplePerNode is true. only one monitor per node is allowed'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/mon.go
- id: rook-network-canary-job-did-not-return-status
  says: 'network canary job did not return network status'
  means: Multus put no network status on the test pod, so the additional network was not attached
  cure: 'Make sure that Multus runs on all nodes and that its configuration is the first file in /etc/cni/net.d. Or write the ranges into spec.network.addressRanges of the CephCluster. On a running cluster keep the ranges that the daemons use, and skip the test only if new pods get this network: Rook may then restart daemons.'
  possible_fields: ['CephCluster spec.network.selectors']
  run:
  - {reads: 'ls /etc/cni/net.d', on: 'that node', if: 'on the node of the test pod, where Multus must come first'}
  seen: 'ceph "public" network canary job did not return network status'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/controller/network.go
- id: rook-network-compression-requires-ceph-quincy-v17-newer
  says: 'network compression requires Ceph Quincy (v17) or newer'
  weak: true
  means: spec.network.connections.compression is switched on, which Ceph can do since version 17, so the data is sent uncompressed
  cure: 'Upgrade Ceph to 17 or later if you want the compression. Nothing is broken.'
  seen: 'W | ceph-cluster-controller: network compression requires Ceph Quincy (v17) or newer, skipping for current ceph "16.2.15-0 pacific"'
  source: https://github.com/rook/rook/blob/v1.13.10/pkg/operator/ceph/cluster/cluster.go
- id: rook-network-provider-before-new-enabled
  says: 'network provider must be disabled (reverted to empty string) before a new provider is enabled'
  if: ['CephCluster no spec.network.provider']
  releases: 'rook >=1.13.0, rook <1.17.3'
  lasts: true
  means: spec.network.provider of the CephCluster is present with an empty value, and the CRD of these Rook versions rejects every change from that
  cure: On a running cluster leave spec.network.provider as it is. For a new cluster without mons, remove the field altogether, save, and then set it to host; the CRDs of Rook 1.17.3 and later allow it in one step.
  risky:
    interrupts: all daemons get new addresses and every mon must be replaced, which can leave the cluster without quorum and hang all volumes, so stop the applications first
    advice: If a running cluster must move to the host network, follow "Host Networking" in the guide to network providers of Rook.
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"provider":null}}}''', if: 'only for a new cluster without mons'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"provider":"host"}}}''', if: 'then, for that new cluster', hazard: stop-io}
  seen: 'spec.network.provider: Invalid value: "string": network provider must be disabled (reverted to empty string) before a new provider is enabled'
  source: https://github.com/rook/rook/commit/922f5f0b8
- id: rook-network-provider-must-disabled-reverted-empty-string
  says: 'network provider must be disabled (reverted to empty string) before a new provider is enabled'
  means: spec.network.provider was changed from one provider to another in a single step
  cure: Put the former value back. Rook does not support changing the provider of a running cluster, not even by way of an empty value. For another provider create a new cluster, and copy the data.
  look: ['CephCluster spec.network.provider']
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.provider: Invalid value: "string": network provider must be disabled (reverted to empty string) before a new provider is enabled'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-network-ranges-can-only-specified
  says: 'network ranges can only be specified for'
  means: spec.network.addressRanges is set, but the provider is neither host nor multus
  cure: 'If the daemons run on the host network or Multus, put that spec.network.provider back and keep the ranges: without them Rook would move the daemons to the pod network. If they run on the pod network, remove spec.network.addressRanges. Only a new cluster can choose another provider.'
  look: ['CephCluster spec.network.provider']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"addressRanges":null}}}''', if: 'if the daemons run on the pod network now'}
  seen: 'network ranges can only be specified for "host" and "multus" network providers'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-network-ranges-invalid
  says: 'network ranges are invalid:'
  means: an entry of spec.network.addressRanges is not a network in CIDR form
  cure: Write each range as network and prefix length, like 192.168.20.0/24, in spec.network.addressRanges. On a running cluster the ranges must contain the addresses that all daemons have now.
  field: 'CephCluster spec.network.addressRanges'
  seen: 'failed to validate network spec: 1 network ranges are invalid: ["192.168.20.5"]'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-network-seems-flaky-time-clients-started-becoming
  says: 'network seems flaky; the time since clients started becoming ready'
  weak: true
  means: in the network test the pods became ready at very different times, which shows that the Multus network loses packets or is too slow for Ceph
  cure: 'Run the test again when the network is quiet. If the message comes back, look at switches, MTU and bandwidth of that network before you put a CephCluster on it.'
  seen: 'network seems flaky; the time since clients started becoming ready until now is greater than 30s'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/validation.go
- id: rook-results-configmap-rook-ceph-network-canary-timed
  says: 'results ConfigMap rook-ceph-network-{net}-canary. timed out waiting for results ConfigMap'
  means: the test pod for the {net} network did not run, usually because Multus cannot attach the network or no node accepts the pod
  cure: 'Correct the NetworkAttachmentDefinition (master interface, IPAM) if the pod rook-ceph-network-{net}-canary hangs in ContainerCreating, or placement and taints if it is Pending. Or write the ranges into spec.network.addressRanges of the CephCluster, which skips the test. On a running cluster keep the ranges that the daemons use, and skip the test only if new pods get this network: Rook may then restart daemons.'
  look: ['Pods {ns} app=rook-ceph-network-canary']
  possible_fields: ['CephCluster spec.network.addressRanges', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to complete ceph "cluster" network canary job: failed to run CmdReporter rook-ceph-network-cluster-canary successfully. failed waiting for results ConfigMap rook-ceph-network-cluster-canary. timed out waiting for results ConfigMap'
  source: https://github.com/rook/rook/issues/13138
- id: rook-selections-not-supported
  says: 'selections, which is not supported'
  means: a value in spec.network.selectors names several networks, but Ceph takes one per selector
  cure: Leave one NetworkAttachmentDefinition in spec.network.selectors.public and one in .cluster. A running cluster must keep the networks and ranges that its daemons use now.
  field: 'CephCluster spec.network.selectors'
  seen: '"public" network selector "rook-ceph/a,rook-ceph/b" has multiple (2) selections, which is not supported'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/network.go
- id: rook-skipping-stopping-mon-during-failover-host
  says: 'skipping stopping mon "{mon}" during failover, since with host networking a new mon cannot be started on the same node'
  weak: true
  means: 'with host network, the replacement of monitor {mon} needs a node that has no monitor yet'
  cure: 'Bring the node of monitor {mon} back, or provide one more node that spec.placement.mon of the CephCluster allows.'
  look: ['Pods {ns} app=rook-ceph-mon']
  seen: 'I | op-mon: skipping stopping mon "b" during failover, since with host networking a new mon cannot be started on the same node'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/operator/ceph/cluster/mon/health.go
- id: rook-spec-network-ipfamily-unsupported-value
  says: 'spec.network.ipFamily: Unsupported value: "{value}"'
  lasts: true
  means: 'spec.network.ipFamily of the CephCluster is {value}, and it must be a single family'
  cure: Set spec.network.ipFamily to IPv4 or IPv6; on a running cluster to the family that its mons have. For both at once in a new cluster set spec.network.dualStack to true.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.ipFamily: Unsupported value: "DualStack": supported values: "IPv4", "IPv6"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-spec-network-provider-unsupported-value
  says: 'spec.network.provider: Unsupported value: "{value}"'
  lasts: true
  means: spec.network.provider of the CephCluster is {value}, and Rook supports only host and multus
  cure: On a running cluster keep the provider that it has. For a new one set spec.network.provider to host or multus, or remove it for the ordinary pod network.
  seen: 'CephCluster.ceph.rook.io "rook-ceph" is invalid: spec.network.provider: Unsupported value: "hostNetwork": supported values: "", "host", "multus"'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/apis/ceph.rook.io/v1/types.go
- id: rook-specified-network-attachment-definition-selector
  says:
  - 'specified network attachment definition for selector "{selector}" does not exist'
  - 'specified network attachment definition "{definition}" in namespace "{...}" for selector "{selector}" does not exist'
  lasts: true
  means: 'spec.network.selectors of the CephCluster names for {selector} a NetworkAttachmentDefinition that does not exist'
  cure: Create the NetworkAttachmentDefinition, or correct its name in spec.network.selectors. Write namespace/name if it is outside the namespace of the CephCluster. A running cluster must keep the networks and ranges that its daemons use now.
  look: ['CephCluster spec.network.selectors']
  run:
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"selectors":{"{selector}":"<namespace>/<name>"}}}}''', if: 'if the name is wrong, on a running cluster with the network that its daemons use'}
  seen:
  - 'specified network attachment definition for selector "public" does not exist: network-attachment-definitions.k8s.cni.cncf.io "ceph-public" not found'
  - 'specified network attachment definition "ceph-public" in namespace "rook-ceph" for selector "public" does not exist: network-attachment-definitions.k8s.cni.cncf.io "ceph-public" not found'
  source:
  - https://github.com/rook/rook/blob/v1.11.11/pkg/operator/ceph/cluster/cluster.go
  - https://github.com/rook/rook/blob/v1.11.11/pkg/operator/ceph/config/network.go
- id: rook-unable-bind-monitor-3300
  says: 'unable to bind monitor to {...}:3300]:3300'
  in: [rook-ceph-mon]
  releases: 'rook <1.14.5'
  lasts: true
  means: these Rook versions join IPv6 address and port of the mon without brackets when requireMsgr2 is on, so the port becomes a part of the address
  cure: Upgrade Rook to 1.14.5 or later. Until then set spec.network.connections.requireMsgr2 of the CephCluster to false while the cluster is created. The upgrade restarts the CSI node plugins, which hangs ceph-fuse and rbd-nbd mounts; skip no minor version of Rook.
  run:
  - {disrupts: 'kubectl -n {operator_ns} set image deployment/rook-ceph-operator rook-ceph-operator=docker.io/rook/ceph:v1.14.5', if: 'on Rook 1.14, without Helm'}
  - {disrupts: 'kubectl -n {ns} patch cephcluster {cluster} --type merge -p ''{"spec":{"network":{"connections":{"requireMsgr2":false}}}}''', if: 'until the upgrade, while the cluster is created'}
  seen: 'unable to bind monitor to [v2:[fd07:aaaa:bbbb:cccc::12:3300]:3300/0]'
  source: https://github.com/rook/rook/issues/11858
- id: rook-unable-find-any-ipv4-address-spec-network-addressranges
  says: 'unable to find any IPv4 address in networks ''{range}'''
  if: ['CephCluster spec.network.addressRanges.public.*']
  lasts: true
  scope: cluster
  overrides: [rook-node-has-no-address-in-range]
  means: 'spec.network.addressRanges names {range}, and this pod has no address there'
  cure: Compare that range with the addresses of the nodes (provider host) or of the NetworkAttachmentDefinition (provider multus). If other daemons run in it, give this node an address there. If none does, correct spec.network.addressRanges.public.
  risky:
    interrupts: daemons that restart move to the new network, and are cut off unless the other daemons and all clients reach it, so check the routes first
    advice: Change a range that daemons use only to one in which each node with Ceph daemons has an address.
  look: ['Node status.addresses']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'if no daemon runs in that range', hazard: stop-io}
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: rook-node-has-no-address-in-range
  says: 'unable to find any IPv4 address in networks ''{range}'''
  if: ['CephCluster spec.network.provider = host', 'CephCluster spec.network.addressRanges']
  lasts: true
  means: node {node} has no address in {range}, a network that Ceph is configured to use
  cure: Bring the interface of that network up on the node and give it its address, then delete the pod. Leave spec.network.addressRanges as it is, since it works on the other nodes.
  run:
  - {reads: 'ip -br address', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when the node has the address'}
  seen: '-1 unable to find any IPv4 address in networks ''192.168.20.0/24'' interfaces '''''
  source: https://github.com/rook/rook/issues/12670
- id: rook-validation-test-config-invalid-least-one
  says: 'validation test config is invalid: {...}at least one of publicNetwork and clusterNetwork must be specified'
  means: 'the network test was not told which network to test'
  cure: 'Name the NetworkAttachmentDefinition as NAMESPACE/NAME with --public-network or --cluster-network, or in the config file: the same one that spec.network.selectors of the CephCluster is to get.'
  seen: 'validation test config is invalid: at least one of publicNetwork and clusterNetwork must be specified'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/config.go
- id: rook-validation-test-config-invalid-osdspernode-must-set
  says: 'validation test config is invalid: {...}osdsPerNode must be set in at least one config'
  means: 'no node type in the config file of the network test has osdsPerNode, and the test needs it to know how many pods it must start'
  cure: 'Set osdsPerNode to the number of OSDs on a node, in at least one entry of nodeTypes.'
  seen: 'validation test config is invalid: osdsPerNode must be set in at least one config'
  source: https://github.com/rook/rook/blob/v1.20.6/pkg/daemon/multus/config.go
