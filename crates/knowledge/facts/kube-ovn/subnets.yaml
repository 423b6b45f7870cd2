messages:
- id: kube-ovn-allowsubnets-not-valid-address
  says: '{cidr} in allowSubnets is not a valid address'
  lasts: true
  means: allowSubnets of a private Subnet holds {cidr}, which is not a valid range, so the Subnet is not set up
  cure: 'Write each range with its mask, such as 10.17.0.0/16, in allowSubnets of the Subnet.'
  field: 'Subnet/{subnet} spec.allowSubnets'
  seen: '10.17.0.0/33 in allowSubnets is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-annotation-node-ovn-kubernetes-gateway-not-exists
  says: 'annotation for node {node_name} ovn.kubernetes.io/gateway not exists'
  means: kube-ovn-controller has not given Node {node_name} its allocation in the join subnet yet, so kube-ovn-cni sets no routes there
  cure: Bring kube-ovn-controller to Ready; it writes ovn.kubernetes.io/gateway automatically. If it is Ready, look in its log for the name of the node.
  look: ['Pods kube-system app=kube-ovn-controller']
  seen: 'annotation for node worker-2 ovn.kubernetes.io/gateway not exists'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.14.41/pkg/daemon/controller_linux.go
- id: kube-ovn-cidrblock-format-error
  says:
  - 'CIDRBlock: "{cidr}" format error'
  - 'CIDRBlock: {cidr} formal error'
  lasts: true
  means: 'a Subnet has the range {cidr}, which Kube-OVN cannot read'
  cure: Write cidrBlock of the Subnet as address and mask, such as 10.16.0.0/16; for two IP families the IPv4 range, a comma and the IPv6 range, without spaces. If it has pods, keep the range that they have.
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen:
  - 'CIDRBlock: "10.16.0.0/16;fd00::/112" format error'
  - 'CIDRBlock: 10.16.0.0/16;fd00::/112 formal error'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.14.41/pkg/util/validator.go
- id: kube-ovn-conflict-configuration-natoutgoing
  says: 'conflict configuration: natOutgoing and externalEgressGateway'
  lasts: true
  means: 'the Subnet has natOutgoing and externalEgressGateway, and only one of them can decide how its pods reach the outside'
  cure: Set natOutgoing of the Subnet to false if an external gateway should translate the addresses; otherwise remove externalEgressGateway.
  look: ['Subnet/{subnet} spec.externalEgressGateway']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"natOutgoing":false}}''', if: 'if the outer gateway shall translate the addresses'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"externalEgressGateway":null}}''', if: 'otherwise'}
  seen: 'ValidateLogicalSwitchFailed: conflict configuration: natOutgoing and externalEgressGateway'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-conflicts-apiserver-svc-ip
  says: 'conflicts with k8s apiserver svc ip'
  means: the range of the Subnet contains the address of the Kubernetes API service
  cure: If no pod uses the Subnet, choose another cidrBlock that does not overlap the service range of the cluster. If its range was just changed, set it back.
  risky:
    interrupts: after a change of its range the pods of a Subnet have no network until they are recreated, so plan a downtime, with Ceph in noout
    advice: If pods use it, change the range and recreate them.
  look: ['Service/default/kubernetes spec.clusterIP', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod has an address of the Subnet', hazard: stop-io}
  seen: 'subnet storage cidr 10.96.0.0/16 conflicts with k8s apiserver svc ip 10.96.0.1'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-failed-alloc-random-ip-addrs-node-noavailableaddress
  says: 'failed to alloc random ip addrs for node {node_name}: {...}NoAvailableAddress'
  in: [kube-ovn-controller]
  lasts: true
  means: 'Subnet join, which gives every node an address, is full, so node {node_name} gets no pod network'
  cure: Delete Nodes that no longer exist, which frees their addresses.
  risky:
    interrupts: pods reach nothing outside their network until every node has its new address, so plan a downtime
    advice: If all are in use, change the range of Subnet join as the documentation describes.
  look: ['Subnet/join spec.cidrBlock']
  run:
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that no longer exists'}
  seen: 'failed to alloc random ip addrs for node node-300: NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/node.go
- id: kube-ovn-failed-get-encap-ip-node-network
  says: 'failed to get encap IP for node network {network}:'
  lasts: true
  means: 'the Subnet of the pod wants its tunnels over node network {network}, which this node does not have'
  cure: Add {network} with the address of this node to annotation ovn.kubernetes.io/node_networks of the Node.
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/node_networks']
  run:
  - {changes: 'kubectl edit node {node}', if: 'to add {network} to the annotation'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"nodeNetwork":null}}''', if: 'or, if no pod uses the Subnet yet, to send it over the usual tunnels', hazard: stop-io}
  seen: 'failed to get encap IP for node network storage: network storage not found in node networks'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler.go
- id: kube-ovn-failed-get-net-attach-def
  says: 'failed to get net-attach-def {nad}:'
  means: 'the NetworkAttachmentDefinition {nad}, which the external subnet of a gateway needs, does not exist'
  cure: 'Create {nad}: its namespace and name must be those in spec.provider of the Subnet (NAME.NAMESPACE). The gateway then recovers automatically.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the NetworkAttachmentDefinition {nad}'}
  seen: 'failed to get net-attach-def kube-system/subnetexternal: networkattachmentdefinition.k8s.cni.cncf.io "subnetexternal" not found'
  source: https://github.com/kubeovn/kube-ovn/issues/5885
- id: kube-ovn-failed-get-subnet-net-attach-def
  says: 'failed to get subnet for net-attach-def {nad}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'no Subnet has the provider that belongs to the NetworkAttachmentDefinition {nad} of a gateway'
  cure: If no pod uses the external Subnet under another provider, set its spec.provider to NAME.NAMESPACE of the definition (macvlan and the like), or NAME.NAMESPACE.ovn if its type is kube-ovn. Versions from 1.15.4 find the Subnet of an IptablesEIP by its name and need that only for the gateway itself.
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <external subnet> --type merge -p ''{"spec":{"provider":"<provider>"}}''', if: 'with the provider that belongs to {nad}, if no pod uses the Subnet under another one', hazard: stop-io}
  seen: 'failed to get subnet for net-attach-def kube-system/ovn-vpc-external-network'
  source: https://github.com/kubeovn/kube-ovn/pull/6287
- id: kube-ovn-failed-initialize-ovn-resources
  says: 'failed to initialize ovn resources'
  weak: true
  means: kube-ovn-controller cannot create its first routers and subnets; the reason follows err=
  cure: 'Read what follows err=: a webhook that rejects the request, a range in conflict, or the OVN database. Fix that; the controller starts automatically.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'klog.go:10] "failed to initialize ovn resources" err="admission webhook denied the request"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/controller.go
- id: kube-ovn-gateway-annotation-node-does-not-exist
  says: 'gateway annotation for node {node_name} does not exist'
  in: ['kube-ovn-cni', 'cni-server']
  means: kube-ovn-controller has not given Node {node_name} its allocation in the join subnet yet, so kube-ovn-cni sets no routes there
  cure: Bring kube-ovn-controller to Ready; it writes ovn.kubernetes.io/gateway automatically. If it is Ready, look in its log for the name of the node.
  look: ['Pods kube-system app=kube-ovn-controller']
  seen: 'gateway annotation for node worker-1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/controller_linux.go
- id: kube-ovn-gateway-not-cidr
  says: 'gateway {gateway} is not in cidr'
  means: the gateway of the Subnet, {gateway}, is outside its range
  cure: If the Subnet has pods, restore the gateway and cidrBlock that they have. Otherwise set gateway to an address inside cidrBlock; without the field Kube-OVN uses the first one.
  possible_fields: ['Subnet/{subnet} spec.gateway', 'Subnet/{subnet} spec.cidrBlock']
  seen: 'gateway 10.17.0.1 is not in cidr 10.16.0.0/16 '
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-init-centralized-gateway-subnet-no-node-exists
  says: 'failed to init centralized gateway for subnet {subnet}, no gateway node exists'
  lasts: true
  means: 'the subnet {subnet} sends its traffic out over fixed gateway nodes, and none of them exists'
  cure: Write existing nodes into spec.gatewayNode of the Subnet, or set spec.gatewayType to distributed. Its pods reach other networks again immediately.
  look: ['Subnet/{subnet} spec.gatewayNode']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'with nodes that exist and are Ready'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen: 'failed to init centralized gateway for subnet ovn-default, no gateway node exists'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/subnet.go
- id: kube-ovn-internal-ip-address-node-cidr-subnet
  says: 'internal IP address of node {node_name} is in CIDR of subnet {subnet},'
  lasts: true
  means: the address of node {node_name} is in the range of Subnet {subnet}, so traffic to the node is misrouted
  cure: If node {node_name} is new, give it an address outside the range. If no pod uses Subnet {subnet} and it is neither ovn-default nor join, give it a range that no node, service or join network uses.
  risky:
    interrupts: after a change of its range the pods of a Subnet have no network until they are recreated, so plan a downtime, with Ceph in noout
    advice: Otherwise follow the documented procedure for changing a subnet. For ovn-default also change POD_CIDR and POD_GATEWAY (chart v1) or networking.pods.cidr (chart v2).
  look: ['Node/{node_name} status.addresses', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod uses the Subnet and it is neither ovn-default nor join', hazard: stop-io}
  seen: 'internal IP address of node worker-1 is in CIDR of subnet ovn-default, this may result in network issues'
  source: 'https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/node.go'
- id: kube-ovn-invalid-external-egress-gateway-configuration
  says: 'invalid external egress gateway configuration: address family is conflict with CIDR'
  lasts: true
  means: 'externalEgressGateway of a Subnet is an IPv6 address and its range IPv4, or the other way round'
  cure: 'Set externalEgressGateway of the Subnet to an address of the same kind as its cidrBlock.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  field: 'Subnet/{subnet} spec.externalEgressGateway'
  seen: 'ValidateLogicalSwitchFailed: invalid external egress gateway configuration: address family is conflict with CIDR'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-ip-address-assigned-pod-same-internal-node
  says: 'IP address ({ip}) assigned to pod {pod} is the same with internal IP address of node {node_name},'
  lasts: true
  means: 'the Subnet of pod {pod} contains {ip}, the address of node {node_name}, and hands it out to pods'
  cure: Add the addresses of all nodes and other machines to excludeIps of the Subnet. The pod gets another address automatically.
  field: 'Subnet/{subnet} spec.excludeIps'
  seen: 'IP address (192.0.2.21) assigned to pod web-0 is the same with internal IP address of node worker-1, reallocating...'
  source: 'https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go'
- id: kube-ovn-ip-address-mask-should-dualstack
  says: 'ip address with mask, ip {ip} should be dualstack'
  in: [kube-ovn-cni, cni-server, FailedCreatePodSandBox, pod, rook, csi]
  lasts: true
  means: 'the Subnet has IPv4 and IPv6 now, but this pod got only the address {ip}, as before the Subnet was changed'
  cure: Delete the pod; the new one gets addresses of both families. Go through the other pods of the Subnet in the same way, Ceph daemons one at a time.
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for the pod that waits, Ceph daemons one after another'}
  seen: request ip return 500 failed to get ip address with mask, ip 10.16.0.21 should be dualstack
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-ip-use-while-v-using-range-empty
  says: 'ip in use, while the v{family} using ip range is empty'
  means: an IP object of a pod that is gone keeps the Subnet from being deleted
  cure: Delete the IP objects of the Subnet whose pod no longer exists; the Subnet then is removed automatically. If none is left, restart Deployment kube-ovn-controller.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of the Subnet whose pod no longer exists'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if none is left'}
  seen: 'subnet attach-subnet has 1 v4 ip in use, while the v4 using ip range is empty'
  source: https://github.com/kubeovn/kube-ovn/issues/4243
- id: kube-ovn-msg-failed-parse-cidr
  says:
  - 'msg="Failed to parse CIDR" cidr='
  - 'felix/ip.MustParseCIDROrIP'
  in: [kube-ovn-cni]
  lasts: true
  means: a Subnet has an empty or invalid cidrBlock, and kube-ovn-cni exits because of it on every node
  cure: Find the Subnet whose cidrBlock is empty or not a valid range, and correct it, or delete it if no pod uses it; the agents then restart automatically. Kube-OVN 1.12.29, 1.13.0 and later skip such a Subnet.
  possible_fields: ['Object spec.cidrBlock']
  seen:
  - 'time="2024-11-05T10:11:12Z" level=panic msg="Failed to parse CIDR" cidr=10.20.0.0/33 error="invalid CIDR address: 10.20.0.0/33"'
  - 'github.com/kubeovn/felix/ip.MustParseCIDROrIP({0xc0007a2d20, 0xc})'
  source:
  - https://github.com/kubeovn/kube-ovn/issues/4699
  - https://github.com/kubeovn/kube-ovn/pull/4729
- id: kube-ovn-mtu-below-ipv6-minimum
  says: 'mtu {mtu} is below the IPv6 minimum'
  lasts: true
  means: 'a Subnet with IPv6 has MTU {mtu}, but Linux carries no IPv6 below 1280'
  cure: Check that the tunnel interface of every node, and the network between them, carry 1380 bytes or more (pods need 100 less). Only then set mtu of the Subnet to 1280, and delete its pods one by one; after a pod of Ceph wait until Ceph is healthy.
  look: ['Subnet/{subnet} spec.mtu']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"mtu":1280}}''', if: 'once the tunnel interface of every node carries 1380 or more'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for its pods, one by one'}
  seen: 'subnet storage6 mtu 1200 is below the IPv6 minimum 1280; IPv6 traffic will be dropped on pod interfaces'
  source: https://github.com/kubeovn/kube-ovn/pull/6685
- id: kube-ovn-must-followed-valid-identifier
  says: '''$'' must be followed by a valid identifier'
  lasts: true
  means: a Kube-OVN subnet has a name that begins with a digit, and OVN cannot use such names in its rules
  cure: 'Create another Subnet with a name that begins with a letter and a range of its own, and move the pods over, Ceph daemons one at a time. Keep the old one until no pod uses it. Do not move a Multus network of Ceph this way: the daemons are configured for its range.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a Subnet whose name begins with a letter'}
  seen: 'lflow|WARN|error parsing match "ip4.src == $10.1.1.vm.backup.node1_ip4": ''$'' must be followed by a valid identifier'
  source: https://github.com/kubeovn/kube-ovn/issues/3939
- id: kube-ovn-namespace-default-logical-switch-not-found
  says: 'namespace {namespace} default logical switch is not found'
  means: 'namespace {namespace} has no subnet: kube-ovn-controller has not annotated it'
  cure: Restart Deployment kube-ovn-controller, which annotates all namespaces. Subnet ovn-default must exist and be Ready.
  look: ['Subnet/ovn-default status.conditions.*.reason']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  seen: 'namespace rook-ceph default logical switch is not found'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-network-number-ip-cidr-31
  says: '{ip} is the network number ip in cidr {net}/31'
  releases: 'kube-ovn <1.13'
  lasts: true
  means: the subnet is a link between two machines (/31), and this version mistakes its first address {ip} for the network address ({net})
  cure: Use a subnet of /30 or larger, or upgrade to 1.13.0 or later.
  look: ['Subnet/{subnet} spec.gateway']
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen: '10.0.0.0 is the network number ip in cidr 10.0.0.0/31'
  source: https://github.com/kubeovn/kube-ovn/pull/4425
- id: kube-ovn-nexthop-invalid-gateway
  says: 'Nexthop has invalid gateway'
  means: the gateway of a Subnet cannot be reached from the interface that the gateway pod has in it
  cure: 'Compare gateway and cidrBlock of the internal and the external Subnet with the interfaces of the pod. Correct them only in a Subnet that no other pod uses. Where Kube-OVN is only the second network (non-primary mode), egress gateways do not work: use a VpcNatGateway.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet whose gateway does not fit, if no other pod uses it', hazard: stop-io}
  seen: 'Error: Nexthop has invalid gateway.'
  source: https://github.com/kubeovn/kube-ovn/issues/7424
- id: kube-ovn-nodeswitch-subnet-unavailable-pod
  says: 'NodeSwitch subnet {subnet} is unavailable for pod'
  lasts: true
  means: the pod or its namespace requests Subnet {subnet}, which joins the nodes to the pod network and accepts no pods
  cure: 'Name another Subnet in the annotation ovn.kubernetes.io/logical_switch of the pod or namespace, or remove {subnet} from where it is bound to the namespace; then delete the pod, so that it gets a new address.'
  possible_fields: ['Namespace/{object_ns} metadata.annotations.ovn\.kubernetes\.io/logical_switch', 'Subnet/{subnet} spec.namespaces', 'Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when it is corrected, if the pod is still there'}
  seen: 'stage=reconcileRouteSubnets error=NodeSwitch subnet join is unavailable for pod'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-not-valid-gateway-type
  says: '{type} is not a valid gateway type'
  lasts: true
  means: gatewayType of a Subnet is {type}, which Kube-OVN does not recognize
  cure: 'Set gatewayType of the Subnet to distributed or centralized.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'so that each node is the gateway of its own pods'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"centralized","gatewayNode":"<nodes>"}}''', if: 'or, with fixed gateway nodes'}
  seen: 'Distribute is not a valid gateway type'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-pkg-controller-enqueue-update-subnet
  says: 'kube-ovn/pkg/controller.(*Controller).enqueueUpdateSubnet'
  releases: 'kube-ovn <1.13.3'
  lasts: true
  means: network policies are disabled in Kube-OVN, and this version then exits whenever the gateway of a Subnet changes
  cure: Upgrade Kube-OVN to 1.13.3 or later, or on 1.12 to 1.12.31. Until then set gateway in every Subnet that has none, to the one that its pods have (by default the first address).
  risky:
    interrupts: policies that had no effect so far start to drop traffic, that of Ceph too, so read all of them first
    advice: Or set --enable-np=true in Deployment kube-ovn-controller.
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gateway":"<address>"}}''', if: 'until the upgrade, for each Subnet without a gateway'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or, to set --enable-np=true, which puts all NetworkPolicies in force', hazard: stop-io}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).enqueueUpdateSubnet(0xc0006c5208, {0x1a6e9e0, 0xc0003f4460}, {0x1a6e9e0, 0xc0003f5000})'
  source: https://github.com/kubeovn/kube-ovn/pull/4848
- id: kube-ovn-pkg-controller-reconcile-namespaces
  says: 'kube-ovn/pkg/controller.(*Controller).reconcileNamespaces'
  releases: 'kube-ovn <1.13.0'
  lasts: true
  means: a Subnet is bound to a namespace that no longer exists, and this version of kube-ovn-controller exits because of that
  cure: Remove the namespaces that are gone from spec.namespaces of every Subnet, or recreate them. Version 1.13.0 and later skip them.
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'to take a namespace that is gone out of spec.namespaces'}
  - {changes: 'kubectl create namespace <name>', if: 'or, to create it again'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).reconcileNamespaces(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/kubeovn/kube-ovn/pull/4636
- id: kube-ovn-pkg-controller-sync-subnetcr
  says: 'kube-ovn/pkg/controller.(*Controller).syncSubnetCR'
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: this version of kube-ovn-controller exits at each start because of a Subnet that is not ready
  cure: Upgrade Kube-OVN to 1.12.19 or later. Until then correct the Subnet that has no v4availableIPs in its status, or delete it if no pod uses it.
  possible_fields: ['Object spec.cidrBlock']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).syncSubnetCR(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/4190
- id: kube-ovn-pkg-daemon-wait-network-ready
  says: 'kube-ovn/pkg/daemon.waitNetworkReady'
  releases: 'kube-ovn <1.16.0'
  lasts: true
  means: kube-ovn-cni exited while checking the gateway of a pod in a dual-stack Subnet, or in one that has more gateways than ranges
  cure: 'Look for an extra comma or address in gateway of the Subnet and remove it: keep one gateway for each range, the one that its pods use. If the Subnet has IPv4 and IPv6, Kube-OVN must be 1.12.4 or later.'
  possible_fields: ['Object spec.gateway']
  seen: 'github.com/kubeovn/kube-ovn/pkg/daemon.waitNetworkReady({0xc0007a2d20, 0x4}, {0xc0007a2d40, 0x21})'
  source: https://github.com/kubeovn/kube-ovn/pull/6592
- id: kube-ovn-provider-not-bound-any-subnet
  says:
  - 'provider {provider} is not bound to any subnet'
  - 'provider {provider} not bind to any subnet'
  means: 'no Subnet has spec.provider {provider}, which the NetworkAttachmentDefinition of the pod names'
  cure: Create a Subnet with spec.provider {provider}, or set that in the Subnet meant for this network if no pod uses it under another provider. The value is NAME.NAMESPACE.ovn where kube-ovn creates the interface, and NAME.NAMESPACE without .ovn where it only gives addresses (macvlan, ipvlan).
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"provider":"{provider}"}}''', if: 'for the Subnet that is meant for this network, if no pod uses it under another provider', hazard: stop-io}
  seen:
  - 'request ip return 400 provider public.rook-ceph.ovn is not bound to any subnet '
  - 'provider storage-net.default.ovn not bind to any subnet'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/daemon/handler.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.14.41/pkg/daemon/handler.go
- id: kube-ovn-set-correct-provider-subnet-get-network-attachment
  says: 'please set correct provider of subnet {subnet} to get the network-attachment-definition'
  means: 'the external Subnet {subnet} of the egress gateway belongs to no NetworkAttachmentDefinition'
  cure: If no pod uses Subnet {subnet}, set its spec.provider to NAME.NAMESPACE of the NetworkAttachmentDefinition, with .ovn at its end if Kube-OVN itself creates the interface. Otherwise give the gateway an external Subnet of its own.
  look: ['Subnet/{subnet} spec.provider']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', hazard: stop-io, if: 'if no pod uses the Subnet'}
  seen: 'please set correct provider of subnet macvlan1 to get the network-attachment-definition'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/vpc_egress_gateway.go
- id: kube-ovn-spec-gatewaynode-gatewaynodeselectors-must-specified
  says:
  - 'Spec.GatewayNode or Spec.GatewayNodeSelectors must be specified for centralized gateway type'
  - 'subnet {subnet} Spec.GatewayNode field must be specified for centralized gateway type'
  means: the Subnet has a central gateway but names no node for it
  cure: 'Set gatewayNode of the Subnet to one or more nodes, or gatewayType to distributed.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'to name gateway nodes'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen:
  - 'subnet storage Spec.GatewayNode or Spec.GatewayNodeSelectors must be specified for centralized gateway type'
  - 'subnet storage Spec.GatewayNode field must be specified for centralized gateway type'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.14.41/pkg/controller/subnet.go
- id: kube-ovn-spec-protocol-unsupported-value-supported-values
  says: 'spec.protocol: Unsupported value: "": supported values: "IPv4"'
  releases: 'kube-ovn <1.10.2'
  means: this version of Kube-OVN cannot accept a subnet without protocol
  cure: Set spec.protocol of the subnet to IPv4, IPv6 or Dual, matching its cidrBlock; or upgrade Kube-OVN.
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"protocol":"<protocol>"}}''', if: 'with IPv4, IPv6 or Dual, as its range is'}
  seen: 'failed to add finalizer to subnet subnet1, Subnet.kubeovn.io "subnet1" is invalid: spec.protocol: Unsupported value: "": supported values: "IPv4", "IPv6", "Dual"'
  source: https://github.com/kubeovn/kube-ovn/pull/1653
- id: kube-ovn-subnet-cidr-conflict
  says: 'subnet {subnet} cidr {cidr} is conflict with subnet'
  means: 'the range of Subnet {subnet} overlaps with that of another Subnet of the same VPC'
  cure: Of the two Subnets, give the one that no pod uses a range of its own, or put it into another VPC. Until then {subnet} stays without status Ready and allocates no addresses.
  risky:
    interrupts: after a change of its range the pods of a Subnet have no network until they are recreated, so plan a downtime, with Ceph in noout
    advice: If pods use both, change the range of one and recreate its pods.
  look: ['Subnet/{subnet} spec.vpc']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod has an address of the Subnet', hazard: stop-io}
  seen: 'subnet storage cidr 10.16.8.0/24 is conflict with subnet ovn-default cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
- id: kube-ovn-subnet-cidr-conflict-before-1-16
  says: 'subnet {subnet} cidr {cidr} is conflict with subnet'
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.16.0'
  lasts: true
  means: the range of Subnet {subnet} overlaps with that of another Subnet of the same VPC; this version reports that but sets the Subnet up anyway, so two pods can get one address
  cure: Create no more pods in the newer of the two Subnets, and delete it immediately if it is unused. Otherwise create a Subnet with a range of its own, move its pods there one at a time, then delete it. Leave ovn-default, join and the Subnets of Ceph as they are. Versions from 1.16.0 do not set up such a Subnet.
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'if pods use it, with a new Subnet for them'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'if it is the newer one, once no pod uses it'}
  seen: 'subnet storage cidr 10.16.8.0/24 is conflict with subnet ovn-default cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/pull/6489
- id: kube-ovn-subnet-cidr-conflict-node-address
  says: 'subnet {subnet} cidr {cidr} conflict with node {node_name} address'
  means: 'the range {cidr} of Subnet {subnet} contains the address of node {node_name}'
  cure: If node {node_name} is new, give it an address outside the range. If no pod uses Subnet {subnet} and it is neither ovn-default nor join, give it a range that no node, service or join network uses.
  risky:
    interrupts: after a change of its range the pods of a Subnet have no network until they are recreated, so plan a downtime, with Ceph in noout
    advice: Otherwise follow the documented procedure for changing a subnet. For ovn-default also change POD_CIDR and POD_GATEWAY (chart v1) or networking.pods.cidr (chart v2).
  look: ['Node/{node_name} status.addresses', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod uses the Subnet and it is neither ovn-default nor join', hazard: stop-io}
  seen: 'subnet ovn-default cidr 10.1.0.0/16 conflict with node v2-master address 10.1.0.17'
  source: https://github.com/kubeovn/kube-ovn/issues/2874
- id: kube-ovn-subnet-configured-32-128-netmask
  says:
  - 'subnet {cidr} is configured with /32 or /128 netmask'
  - 'subnet {cidr} is configured with /32 netmask'
  lasts: true
  means: 'the subnet has the range {cidr}, which holds a single address'
  cure: 'Give the subnet a larger range in cidrBlock, /30 or more, and a gateway within it.'
  look: ['Subnet/{subnet} spec.gateway']
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen:
  - 'subnet 10.20.0.7/32 is configured with /32 or /128 netmask'
  - 'subnet 10.16.0.1/32 is configured with /32 netmask'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.13.15/pkg/util/validator.go
- id: kube-ovn-subnet-exclude-ip-can-not-contain-upper
  says: 'subnet exclude ip {ip} can not contain upper case'
  lasts: true
  means: an IPv6 address in a Kube-OVN object is written in uppercase, which Kube-OVN rejects
  cure: 'Write the address that the message names in lowercase: fd00::a instead of fd00::A.'
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  seen: 'subnet exclude ip FD00::A can not contain upper case'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-subnet-gws-not-ready
  says: 'subnet {subnet} gws are not ready'
  means: no gateway node of Subnet {subnet} is Ready, so its pods cannot reach anything outside
  cure: 'Bring one of the nodes in gatewayNode of the Subnet to Ready, or name another node there.'
  look: ['Subnet/{subnet} spec.gatewayNode']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'to name gateway nodes that are Ready'}
  seen: 'subnet storage gws are not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
- id: kube-ovn-subnet-kubeovn-not-found
  says: 'subnet.kubeovn.io "{subnet}" not found'
  in: [Pod, PodNetworkAllocationFailed, ValidatePodNetworkFailed]
  lasts: true
  means: 'the pod or its namespace names the Subnet {subnet}, which does not exist'
  cure: Create Subnet {subnet}, or correct ovn.kubernetes.io/logical_switch in the pod template or on the namespace. For a Multus network it is spec.provider of the Subnet that must match.
  possible_fields: ['Namespace/{object_ns} metadata.annotations.ovn\.kubernetes\.io/logical_switch', 'Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create Subnet {subnet}'}
  seen: 'Warning PodNetworkAllocationFailed stage=getPodKubeovnNets error=subnet.kubeovn.io "storage" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-too-many-open-files
  says: 'too many open files'
  in: [kube-ovn-cni, cni-server]
  restart_cures: true
  means: kube-ovn-cni of this node leaks file descriptors, especially with pods in custom VPCs, until it cannot open any more
  cure: Delete the kube-ovn-cni pod of this node; running pods keep their network meanwhile. Upgrade Kube-OVN when a release with the fix (pull request 6741) is out.
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}'}
  seen: 'failed to open netns "/var/run/netns/cni-1": open /var/run/netns/cni-1: too many open files'
  source: https://github.com/kubeovn/kube-ovn/pull/6741
- id: kube-ovn-vpc-ovn-cluster-not-standby-kube-controller-overwrote
  says: 'the vpc ''ovn-cluster'' not standby yet'
  in: [kube-ovn-controller]
  if: ['Vpc/ovn-cluster no status.standby']
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  restart_cures: true
  means: kube-ovn-controller overwrote the state of the default VPC at its first start, a bug in this version, so it never creates the first subnets
  cure: Restart Deployment kube-ovn-controller, which sets the state again. If the message comes back, set it by hand with the second command. Versions 1.15.24 and 1.16.3 do not overwrite it.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {changes: 'kubectl patch vpcs.kubeovn.io ovn-cluster --subresource=status --type=merge -p ''{"status":{"standby":true}}''', if: 'if the message comes back'}
  seen: 'the vpc ''ovn-cluster'' not standby yet'
  source: https://github.com/kubeovn/kube-ovn/pull/7301
- id: kube-ovn-vpc-ovn-cluster-not-standby-yet
  says: 'the vpc ''ovn-cluster'' not standby yet'
  in: [kube-ovn-controller]
  if: ['Vpc/ovn-cluster no status.standby']
  releases: 'kube-ovn <1.15.24'
  restart_cures: true
  means: kube-ovn-controller overwrote the state of the default VPC at its first start, a bug in this version, so it never creates the first subnets
  cure: Restart Deployment kube-ovn-controller, which sets the state again. If the message comes back, set it by hand with the second command. Versions 1.15.24 and 1.16.3 do not overwrite it.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {changes: 'kubectl patch vpcs.kubeovn.io ovn-cluster --subresource=status --type=merge -p ''{"status":{"standby":true}}''', if: 'if the message comes back'}
  seen: 'the vpc ''ovn-cluster'' not standby yet'
  source: https://github.com/kubeovn/kube-ovn/pull/7301
- id: kube-ovn-wait-default-join-subnet-ready-error
  says:
  - 'wait default and join subnet ready, error'
  - 'wait default/join subnet ready error'
  means: the default or the join subnet is not valid, so kube-ovn-controller does not start its work
  cure: 'Read the conditions of Subnets ovn-default and join, which name the conflict: usually with nodes, services or another subnet. On a running cluster roll back the last change, such as a new node or an unused Subnet; do not change the addresses of working nodes or the service range. The controller then starts automatically.'
  risky:
    interrupts: after a change of its range the pods of a Subnet have no network until they are recreated, so plan a downtime, with Ceph in noout
    advice: Otherwise correct the range of that Subnet.
  look: ['Subnet/ovn-default status.conditions.*.message', 'Subnet/join status.conditions.*.message']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io ovn-default', if: 'if the conflict is that of the default subnet, and no pod has an address of it yet', hazard: stop-io}
  - {changes: 'kubectl edit subnets.kubeovn.io join', if: 'if it is that of join, and no node has an address of it yet', hazard: stop-io}
  seen:
  - 'wait default and join subnet ready, error: timed out waiting for the condition'
  - 'wait default/join subnet ready error: timed out waiting for the condition'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/controller.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.12.35/pkg/controller/controller.go
