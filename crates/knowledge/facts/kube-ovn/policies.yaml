messages:
- id: kube-ovn-can-not-create-anp-same-priority-exist
  says: 'can not create anp with same priority {priority}, exist one is {first}, new created is {second}'
  lasts: true
  means: 'the AdminNetworkPolicies {first} and {second} both have priority {priority}, so Kube-OVN does not apply the second'
  cure: Give {second} another spec.priority; a smaller number wins. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  seen: 'can not create anp with same priority 10, exist one is deny-all, new created is allow-dns'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/admin_network_policy.go
- id: kube-ovn-can-not-create-cnp-priority-already-exists
  says: 'can not create cnp {policy} with priority {priority}, cnp {other} already exists with the same priority'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the ClusterNetworkPolicies {policy} and {other} both have priority {priority} in one tier, so Kube-OVN does not apply the first'
  cure: Give {policy} a priority of its own. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  seen: 'can not create cnp deny-web with priority 10, cnp allow-dns already exists with the same priority'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/cluster_network_policy.go
- id: kube-ovn-cannot-find-device-net1
  says: 'Cannot find device "net1"'
  in: [kube-ovn-controller]
  lasts: true
  means: the pod behind a LoadBalancer service of Kube-OVN has no second interface, since Multus did not create it when the node started
  cure: 'Delete the pod lb-svc-NAME of that service: the new one gets its interface, and the service works again. Bring Multus to Ready first.'
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <lb-svc pod of the service>', if: 'once Multus is Ready'}
  seen: 'failed to init route table, err: Cannot find device "net1"'
  source: https://github.com/kubeovn/kube-ovn/issues/6768
- id: kube-ovn-check-annotation-change-lb-svc-not-found
  says: 'failed to check annotation change for lb svc {service}: {...}not found'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn =1.13.0'
  means: Kube-OVN 1.13.0 treats every Service of type LoadBalancer as one of its own, but {service} is served by another program, such as MetalLB
  cure: 'Upgrade Kube-OVN to 1.13.1 or later. Until then set --enable-lb-svc=false for kube-ovn-controller (func.ENABLE_LB_SVC in the chart) if none of your Services gets its address from Kube-OVN. The Service itself works.'
  possible_fields: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_LB_SVC=false', if: 'if no Service gets its address from Kube-OVN, with the chart'}
  seen: 'E1125 08:11:42.310000 1 service.go:350] failed to check annotation change for lb svc rook-ceph/rgw-external: deployments.apps "lb-svc-rgw-external" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/4748
- id: kube-ovn-createaclfailed
  says: 'CreateACLFailed'
  weak: true
  means: kube-ovn-controller could not put this NetworkPolicy into OVN, so it is not enforced as written; the reason follows this word
  cure: If the event says that the OVN database does not answer, get the pods of ovn-central running; if it names a rule or an address, correct that in the NetworkPolicy. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through. If the reason is gone and the event persists, restart Deployment kube-ovn-controller.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the reason is gone and the event stays'}
  seen: 'Warning CreateACLFailed failed to add ingress acls to default/web'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/network_policy.go
- id: kube-ovn-dns-name-resolver-enabled-but-anp-support
  says: 'DNS name resolver is enabled but ANP support is disabled'
  lasts: true
  means: policies by domain names need AdminNetworkPolicy, which is disabled
  cure: Disable ENABLE_DNS_NAME_RESOLVER (--enable-dns-name-resolver of kube-ovn-controller), unless you need policies by domain names.
  risky:
    interrupts: policies that had no effect so far start to drop traffic, that of Ceph too, so read all of them first
    advice: For policies by domain names, set func.ENABLE_ANP (chart v1) or --enable-anp to true.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_ANP=true', if: 'if all AdminNetworkPolicies may take effect, with chart v1', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct --enable-anp or --enable-dns-name-resolver', hazard: stop-io}
  seen: 'DNS name resolver is enabled but ANP support is disabled, DNSNameResolver resources will not take effect'
  source: https://github.com/kubeovn/kube-ovn/blob/aa0776df053c78301d5a786f950439c57da1ae4e/pkg/controller/controller.go
- id: kube-ovn-dnsnameresolver-disabled-but-domain-names-specified
  says: 'DNSNameResolver is disabled but domain names are specified'
  in: [kube-ovn-controller]
  lasts: true
  means: a policy allows domain names, and Kube-OVN is not configured to resolve them, so the policy is not enforced
  cure: Enable it (func.ENABLE_DNS_NAME_RESOLVER in chart v1, features.ENABLE_DNS_NAME_RESOLVER in chart v2, or the argument --enable-dns-name-resolver of kube-ovn-controller), or write addresses (networks) into the policy. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_DNS_NAME_RESOLVER=true', if: 'if the policy lets the traffic of Ceph through, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set features.ENABLE_DNS_NAME_RESOLVER=true', if: 'if the policy lets the traffic of Ceph through, with chart v2', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'if the policy lets the traffic of Ceph through, without Helm, to set --enable-dns-name-resolver=true', hazard: stop-io}
  seen: 'DNSNameResolver is disabled but domain names are specified: [registry.example.com]'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/admin_network_policy.go
- id: kube-ovn-enable-lb-svc-requires
  says: '--enable-lb-svc requires --enable-lb'
  means: services of type LoadBalancer are enabled (enable-lb-svc), but the load balancer of Kube-OVN itself is off, so they get no address
  cure: Drop --enable-lb-svc of kube-ovn-controller, unless Services are meant to get their addresses from Kube-OVN.
  risky:
    interrupts: OVN then takes over the traffic of pods to all Services, which can break open connections, so choose a quiet time
    advice: If Services need addresses from Kube-OVN, start kube-ovn-controller with --enable-lb=true.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_LB=true', if: 'with chart v1', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct the two flags', hazard: stop-io}
  seen: '--enable-lb-svc requires --enable-lb, the loadbalancer service feature will not work'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/controller/config.go
- id: kube-ovn-gateway-check-canceled-after
  says: 'gateway check of {gateway} canceled after'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  lasts: true
  means: gateway {gateway} of subnet {value} does not answer the new pod, and Kube-OVN waits for that; a drop rule in the acls of the subnet that covers the gateway has the same effect
  cure: 'Check spec.acls of the Subnet {value}: exclude the address {gateway} from the drop rules, or allow it with a rule of higher priority. If there are none, check whether the gateway exists and a SecurityGroup of the pod lets it through. If it never answers pings, set disableGatewayCheck to true in the Subnet.'
  look: ['Subnet/{value} spec.acls']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {value}', if: 'if a drop rule takes in {gateway}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {value} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'or, to do without the check of the gateway'}
  seen: 'request ip return 500 configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/issues/5626
- id: kube-ovn-gateway-check-canceled-after-retries
  says: 'gateway check of {gateway} canceled after {tries} retries'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch', 'Subnet/{value} spec.acls.*.action = drop']
  lasts: true
  means: 'gateway {gateway} of subnet {value} does not answer the new pod, and the subnet has acls that drop packets: one of them covers the gateway'
  cure: 'Check spec.acls of the Subnet {value}: exclude the address {gateway} from the drop rules, or allow it with a rule of higher priority. Or set disableGatewayCheck to true in the Subnet. The waiting pods then start automatically.'
  look: ['Subnet/{value} spec.acls']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {value}', if: 'if a drop rule takes in {gateway}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {value} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'or, to do without the check of the gateway'}
  seen: 'request ip return 500 configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/issues/5626
- id: kube-ovn-invalid-static-loadbalancerip-svc
  says: 'invalid static loadbalancerIP {ip} for svc {service}'
  lasts: true
  means: Service {service} requests the address {ip}, which is not a valid address
  cure: 'Correct spec.loadBalancerIP of Service {service} to a free address of its external Subnet, or leave it out.'
  possible_fields: ['Service/{service} spec.loadBalancerIP']
  seen: 'Warning ValidateSvcFailed invalid static loadbalancerIP 10.0.0.300 for svc web'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/service_lb.go
- id: kube-ovn-ipblock-except-cidr-not-contained-main
  says: 'IPBlock except CIDR {except} is not contained in main CIDR {cidr}'
  in: [kube-ovn-controller]
  means: a NetworkPolicy allows {cidr} except for {except}, which is not within it, so the exception has no effect
  cure: 'Correct ipBlock of the NetworkPolicy: each entry of except must be within cidr.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'for the policy with that ipBlock'}
  seen: 'IPBlock except CIDR 10.9.0.0/24 is not contained in main CIDR 10.8.0.0/16, skipping'
  source: https://github.com/kubeovn/kube-ovn/pull/6536
- id: kube-ovn-loadbalancer-ip-not-range-subnet-cidr
  says: 'the loadbalancer IP {ip} is not in the range of subnet {subnet}, cidr'
  lasts: true
  means: the Service requests the address {ip} (loadBalancerIP), which is outside of Subnet {subnet}, where its addresses come from
  cure: 'Choose a free address of Subnet {subnet}, or name the right Subnet in the annotation of the Service that ends with logical_switch.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl -n <namespace> edit service <name>', if: 'to correct loadBalancerIP or the annotation'}
  seen: 'Warning ValidateSvcFailed the loadbalancer IP 10.0.0.9 is not in the range of subnet attach-subnet, cidr 172.18.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/service_lb.go
- id: kube-ovn-match-ips-not-ip-ipcidr
  says: 'match ips {ips} is not ip or ipcidr'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of a Subnet names {ips}, which Kube-OVN cannot read'
  cure: 'Write addresses or ranges with a mask into srcIPs and dstIPs of the rule, with commas and without spaces: 10.0.0.0/28,10.1.0.5.'
  field: 'Subnet/{subnet} spec.natOutgoingPolicyRules'
  seen: 'validate nat policy rules src ips 10.0.0.1-10.0.0.9 failed with err match ips 10.0.0.1-10.0.0.9 is not ip or ipcidr'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-match-ips-protocol-not-consistent
  says:
  - 'match ips {ips} protocol is not consistent'
  - 'Match.SrcIPS protocol {one} not equal to Match.DstIPs protocol {other}'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of a Subnet mixes IPv4 and IPv6 addresses'
  cure: Split it into two rules, one for IPv4 and one for IPv6. srcIPs and dstIPs of a rule must be of the same family.
  field: 'Subnet/{subnet} spec.natOutgoingPolicyRules'
  seen:
  - 'match ips 10.0.0.5,fd00::5 protocol is not consistent'
  - 'Match.SrcIPS protocol IPv4 not equal to Match.DstIPs protocol IPv6'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-more-than-one-acl-same-parent-direction
  says: 'more than one acl with same ''parent {parent} direction {direction} priority {priority} match'
  in: [kube-ovn-controller]
  unless: 'security group'
  releases: 'kube-ovn <1.13.15'
  lasts: true
  means: a rule of {parent} appears twice in OVN ({direction}, priority {priority}), as after an upgrade, and this version then no longer updates its rules
  cure: 'Upgrade to 1.13.15, 1.14.5 or later, which tolerate that. To proceed immediately, list the rules of {parent} and delete the duplicate with kubectl ko nbctl acl-del with its direction, priority and match in full: that removes one of the two.'
  run:
  - {changes: 'kubectl ko nbctl acl-del {parent} {direction} {priority} ''<match>''', if: 'with the match of the double rule in full', hazard: loosen-security}
  - {reads: 'kubectl ko nbctl acl-list {parent}'}
  seen: 'new allow ingress acl for web.default: get parent web.default acl: more than one acl with same ''parent web.default direction to-lport priority 2001 match ip4.src == 10.16.0.1'''
  source: https://github.com/kubeovn/kube-ovn/pull/5552
- id: kube-ovn-more-than-one-acl-same-parent-direction-in-kube-ovn-controller
  says: 'more than one acl with same ''parent {parent} direction {direction} priority {priority} match'
  in: [kube-ovn-controller]
  unless: 'security group'
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: a rule of {parent} appears twice in OVN ({direction}, priority {priority}), as after an upgrade, and this version then no longer updates its rules
  cure: 'Upgrade to 1.14.5 or later, which tolerate that. To proceed immediately, list the rules of {parent} and delete the duplicate with kubectl ko nbctl acl-del with its direction, priority and match in full: that removes one of the two.'
  run:
  - {changes: 'kubectl ko nbctl acl-del {parent} {direction} {priority} ''<match>''', if: 'with the match of the double rule in full', hazard: loosen-security}
  - {reads: 'kubectl ko nbctl acl-list {parent}'}
  seen: 'new allow ingress acl for web.default: get parent web.default acl: more than one acl with same ''parent web.default direction to-lport priority 2001 match ip4.src == 10.16.0.1'''
  source: https://github.com/kubeovn/kube-ovn/pull/5552
- id: kube-ovn-most-rules-can-create-anp-ingress-egress
  says: 'at most {most} rules can be create in anp ingress/egress'
  lasts: true
  means: an AdminNetworkPolicy has more than {most} rules for one direction, so it is not enforced
  cure: Spread the rules over several AdminNetworkPolicy objects with priorities of their own, in the same order. They then take effect, so check first that they let the traffic of Ceph and its clients through.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the rules spread over several policies, if they let the traffic of Ceph through', hazard: stop-io}
  seen: 'at most 100 rules can be create in anp ingress/egress, ingress rules num 120 and egress rules num 2 in anp shop'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/admin_network_policy.go
- id: kube-ovn-must-followed-valid-identifier-before-1-12-5
  says: '@'' must be followed by a valid identifier'
  releases: 'kube-ovn <1.12.5'
  lasts: true
  means: a NetworkPolicy has a name that begins with a digit, which this version passes on to OVN as it is, and OVN rejects such names, so the policy is not enforced
  cure: Recreate the policy under a name that begins with a letter, or upgrade to 1.12.5 or later. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  run:
  - {changes: 'kubectl -n <namespace> apply -f <file>', if: 'with the policy under a name that begins with a letter, if it lets the traffic of Ceph through', hazard: stop-io}
  - {changes: 'kubectl -n <namespace> delete networkpolicy <old name>', if: 'after that', hazard: loosen-security}
  seen: 'lflow|WARN|error parsing match "outport == @3tier.default && ip": `@'' must be followed by a valid identifier.'
  source: https://github.com/kubeovn/kube-ovn/pull/3551
- id: kube-ovn-named-port-endport-not-supported
  says: 'named port {port} with endPort is not supported'
  in: [kube-ovn-controller]
  means: 'a NetworkPolicy opens a range of ports that begins with a name ({port}) instead of a number, so Kube-OVN leaves the rule out'
  cure: 'Write the number for {port} where the rule has endPort: Kubernetes allows no names there.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'to write the number for {port}'}
  seen: 'named port http with endPort is not supported in pg web.default (to-lport), skipping'
  source: https://github.com/kubeovn/kube-ovn/pull/6536
- id: kube-ovn-network-policy-annotation-no-valid-entries-selects
  says: 'network_policy_for annotation has no valid entries; policy {policy} selects no pods'
  in: [kube-ovn-controller]
  means: 'the annotation ovn.kubernetes.io/network_policy_for of NetworkPolicy {policy} names no network that Kube-OVN understands, so the policy protects nothing'
  cure: Write ovn for the first network of the pods, or NAMESPACE/NAME of a NetworkAttachmentDefinition, with commas between several. Without the annotation the policy applies to all networks. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  run:
  - {changes: 'kubectl -n <namespace> annotate networkpolicy <name> ovn.kubernetes.io/network_policy_for=ovn --overwrite', if: 'with namespace and name of {policy}, for the first network of the pods', hazard: stop-io}
  seen: 'network_policy_for annotation has no valid entries; policy default/web selects no pods'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/network_policy.go
- id: kube-ovn-no-named-port-name-found
  says: 'no named port with name {port} found'
  in: [kube-ovn-controller]
  weak: true
  means: 'a NetworkPolicy opens the port named {port}, but no pod that it selects has a port of that name, so this rule lets nothing through'
  cure: 'Give the container port the name {port} in the pod template, or write the number of the port into the NetworkPolicy.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'to write the number for {port}'}
  seen: 'no named port with name metrics found in pg web.default (to-lport)'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ovs/ovn-nb-acl.go
- id: kube-ovn-ping-ovn0-node-not-ready-delete-ecmp
  says:
  - 'failed to ping ovn0 {ip} or node {node_name} is not ready, delete ecmp policy route for node'
  - 'failed to ping ovn0 ip {ip} on node {node_name}'
  in: [kube-ovn-controller]
  means: gateway node {node_name} is not Ready or does not answer at {ip}, so kube-ovn-controller removes it from the routes of its subnets
  cure: Bring node {node_name} back, with its pods ovs-ovn and kube-ovn-cni; it then returns to the routes automatically. Until then the other gateway nodes carry the traffic. If no other is left, name one in gatewayNode of the subnet.
  look: ['Pods kube-system app=ovs', 'Pods kube-system app=kube-ovn-cni']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'if no other gateway node is left'}
  seen:
  - 'failed to ping ovn0 100.64.0.5 or node node-3 is not ready, delete ecmp policy route for node'
  - 'failed to ping ovn0 ip 100.64.0.5 on node node-3'
  source:
  - https://github.com/kubeovn/kube-ovn/pull/4847
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/node.go
- id: kube-ovn-pkg-controller-gc-static-route
  says: 'kube-ovn/pkg/controller.(*Controller).gcStaticRoute'
  releases: 'kube-ovn <1.15.14'
  lasts: true
  means: a static route without a policy, created by hand or by another program, exists in OVN, and this version of kube-ovn-controller exits because of it
  cure: Upgrade to 1.15.14 or later. Until then find the route that Kube-OVN did not create, and give it a policy with "kubectl ko nbctl set logical_router_static_route UUID policy=dst-ip".
  risky:
    interrupts: traffic over the route stops until it is added again, so note its prefix and next hop first
    advice: Or delete the route, and add it again with --policy=dst-ip if it is needed.
  run:
  - {disrupts: 'kubectl ko nbctl lr-route-del ovn-cluster <prefix> <next hop>', if: 'for the route that Kube-OVN did not create', hazard: stop-io}
  - {changes: 'kubectl ko nbctl --policy=dst-ip lr-route-add ovn-cluster <prefix> <next hop>', if: 'if it is needed'}
  - {reads: 'kubectl ko nbctl lr-route-list ovn-cluster'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).gcStaticRoute(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6835
- id: kube-ovn-policy-routing-table-id-conflict-subnet
  says: 'policy routing table ID {id} is conflict with subnet {subnet} policy'
  lasts: true
  means: two Subnets send their traffic to external gateways through the same routing table, {id}
  cure: Give the rejected Subnet a policyRoutingTableID that no Subnet or node uses; leave {subnet} as it is.
  look: ['Subnet/{subnet} spec.policyRoutingTableID']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the other Subnet, which the message names first'}
  seen: 'subnet storage policy routing table ID 1000 is conflict with subnet backup policy routing table ID 1000'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
- id: kube-ovn-port-group-name-empty
  says: 'port group name is empty'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.16'
  lasts: true
  means: a node has not joined the pod network yet, and this version then leaves the NetworkPolicy rules of all nodes after it as they are
  cure: Find the node that lacks the annotation ovn.kubernetes.io/port_name. Restart Deployment kube-ovn-controller, which adds it to the pod network, or delete the Node if its machine is gone for good. Versions from 1.16.0 skip such a node.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that is gone for good'}
  seen: 'failed to set ports of port group : port group name is empty'
  source: https://github.com/kubeovn/kube-ovn/pull/6502
- id: kube-ovn-priority-anp-greater-than-max-value
  says: 'the priority of anp {policy} is greater than max value {most}'
  in: [kube-ovn-controller]
  lasts: true
  means: the AdminNetworkPolicy {policy} has a priority above {most}, the highest that Kube-OVN has room for, so it is not enforced
  cure: Give AdminNetworkPolicy {policy} a priority between 0 and {most}. Smaller numbers come first. The policy then takes effect, so check first that it lets the traffic of Ceph and its clients through.
  seen: 'the priority of anp deny-all is greater than max value 99'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/admin_network_policy.go
- id: kube-ovn-provider-name-should-namespace
  says: 'the provider name should {...} of name and namespace'
  lasts: true
  means: 'a Service of type LoadBalancer does not name its external network in the form that Kube-OVN reads'
  cure: 'Write NAME.NAMESPACE of the NetworkAttachmentDefinition into annotation ovn.kubernetes.io/attachmentprovider of the Service.'
  run:
  - {changes: 'kubectl -n <namespace> annotate service <service> ovn.kubernetes.io/attachmentprovider=<name>.<its namespace> --overwrite', if: 'with name and namespace of the definition'}
  seen: 'the provider name should consist of name and namespace'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/service_lb.go
- id: kube-ovn-skipping-nat-outgoing-policy-rule-unknown-action
  says: 'skipping nat outgoing policy rule with unknown action "{action}" in subnet {subnet}'
  lasts: true
  means: a rule in natOutgoingPolicyRules of Subnet {subnet} has the action {action}, which does not exist, and is ignored
  cure: 'Set action of the rule to nat, to leave with the address of the node, or to forward, to keep that of the pod.'
  field: 'Subnet/{subnet} spec.natOutgoingPolicyRules'
  seen: 'skipping nat outgoing policy rule with unknown action "masquerade" in subnet storage'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/gateway_linux.go
