messages:
- id: kube-ovn-address-conflict
  says: 'AddressConflict'
  in: [kube-ovn-controller, AcquireAddressFailed]
  means: the fixed address that the pod requests is held by another pod or by a leftover IP object
  cure: Delete the IP object that holds the address if its pod no longer exists. Otherwise remove the annotation ovn.kubernetes.io/ip_address or choose another address in the pod template.
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'if the pod that holds the address no longer exists'}
  seen: "error syncing 'test/virt-launcher-test-bc-77-jlgnv': AddressConflict, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/2258
- id: kube-ovn-address-out-ofrange
  says: 'AddressOutOfRange'
  means: the fixed address in the annotation of the pod is outside its subnet
  cure: 'Correct ovn.kubernetes.io/ip_address in the pod template to an address of the subnet, or name the right subnet in ovn.kubernetes.io/logical_switch.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: "error syncing 'kube-system/vpc-nat-gw-gw1-vpc-1-0': AddressOutOfRange, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/4210
- id: kube-ovn-broadcast-ip-cidr
  says: 'is the broadcast ip in cidr {cidr}'
  lasts: true
  means: the fixed address that the pod requests is the broadcast address of {cidr}
  cure: 'Choose another address in annotation ovn.kubernetes.io/ip_address or ip_pool of the pod template; the first and the last one of a range cannot be used.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address', 'Object metadata.annotations.ovn\.kubernetes\.io/ip_pool']
  seen: 'validate pod default/web-0 failed: 10.16.255.255 is the broadcast ip in cidr 10.16.0.0/16'
  source: 'https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go'
- id: kube-ovn-conflict-v4-cidr
  says: '{cidr} conflict with v4 {...} cidr'
  in: [kube-ovn, Subnet, ValidateLogicalSwitchFailed]
  lasts: true
  means: the range {cidr} of a Subnet falls within addresses that are reserved for another use
  cure: If the Subnet has pods, restore the cidrBlock that it had. For a new Subnet choose another, from private addresses such as 10.0.0.0/8 that nothing else uses.
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen: '169.254.10.0/24 conflict with v4 link local cidr 169.254.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-conflict-v6-cidr
  says: '{cidr} conflict with v6 {...} cidr'
  in: ['kube-ovn', 'Subnet', 'ValidateLogicalSwitchFailed']
  lasts: true
  means: the range {cidr} of a Subnet falls within addresses that are reserved for another use
  cure: If pods have IPv6 addresses of the Subnet, restore the cidrBlock that it had. Otherwise choose another IPv6 range, such as one that begins with fd00 and that nothing else uses.
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen: 'fe80:1::/64 conflict with v6 link local cidr fe80::/10'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-count-ip-addresses-gateways-mismatch
  says: 'the count of ip addresses and gateways mismatch'
  means: 'the pod has addresses of both IPv4 and IPv6, but its subnet has only one gateway'
  cure: Write both gateways into spec.gateway of the subnet, separated by a comma, then restart the pod.
  look: ['Subnet/{subnet} spec.cidrBlock']
  field: 'Subnet/{subnet} spec.gateway'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <the waiting pod>', if: 'when that is corrected'}
  seen: 'the count of ip addresses and gateways mismatch: ips "10.16.0.5/16,fd00::5/64", gateways "10.16.0.1"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-dual-subnet-invalid-gw
  says: 'dual subnet {subnet} invalid gw {gateway}'
  lasts: true
  means: Subnet {subnet} has IPv4 and IPv6 but only the gateway {gateway}, so it allocates no addresses
  cure: 'Write both gateways into gateway of Subnet {subnet}, the IPv4 one first, with a comma between them.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  field: 'Subnet/{subnet} spec.gateway'
  seen: 'dual subnet storage invalid gw 10.16.0.1'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/ipam.go
- id: kube-ovn-excludeips-not-valid-ip-range
  says: '{range} in excludeIps is not a valid ip range'
  lasts: true
  means: excludeIps of a Subnet holds {range}, which is not a valid address or range, so the Subnet is not set up
  cure: 'Write single addresses, or ranges with two dots (10.16.0.10..10.16.0.20), in excludeIps of the Subnet.'
  field: 'Subnet/{subnet} spec.excludeIps'
  seen: '10.16.0.10-10.16.0.20 in excludeIps is not a valid ip range'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-failed-add-server-socket-required-cni-conf
  says: 'failed (add){...}server_socket is required in cni.conf'
  lasts: true
  means: 'the NetworkAttachmentDefinition of this pod takes its addresses from Kube-OVN, but does not name the socket of Kube-OVN'
  cure: 'Add "server_socket": "/run/openvswitch/kube-ovn-daemon.sock" to spec.config of the NetworkAttachmentDefinition: next to "type": "kube-ovn", which is in the ipam part if the plugin is macvlan or another one. Waiting pods recover automatically.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="kube-ovn" failed (add): Invalid Configuration; server_socket is required in cni.conf, &{NetConf:{CNIVersion:0.3.0 Name:public-net Type:macvlan'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/cmd/cni/cni.go
- id: kube-ovn-failed-alloc-static-ip-addrs-node-addressoutofrange
  says: 'failed to alloc static ip addrs for node {node_name}: {...}AddressOutOfRange'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the range of Subnet join was changed, and node {node_name} still has its old address there'
  cure: If the range of Subnet join was changed by mistake, set it back.
  risky:
    interrupts: pods reach nothing outside their network until every node has its new address, so plan a downtime
    advice: Otherwise remove the old address from each such node with the first command, restart Deployment kube-ovn-controller, and then the kube-ovn-cni pods one node at a time.
  look: ['Subnet/join spec.cidrBlock']
  run:
  - {changes: 'kubectl annotate node {node_name} ovn.kubernetes.io/allocated=false --overwrite', if: 'if the range was changed on purpose, when the pods of the node may be cut off for a while', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'after that'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node_name}', if: 'once the controller is Ready, one node after the other'}
  seen: 'failed to alloc static ip addrs for node node-3: AddressOutOfRange'
  source: https://github.com/kubeovn/docs/blob/3cd9a9ac43911181ef4b00b5d4894e9a39312373/docs/ops/change-join-subnet.en.md
- id: kube-ovn-get-net-attach-def-network-attachment-definitions
  says: 'failed to get net-attach-def {nad}, network-attachment-definitions{...}not found'
  in: [kube-ovn-controller]
  lasts: true
  means: pods still name the NetworkAttachmentDefinition {nad}, which was deleted, so they get no addresses there, or do not release them
  cure: Recreate {nad} and keep it until the pods that name it are gone or changed. Versions before 1.14.16 also keep its Subnet in deletion until then.
  run:
  - {changes: 'kubectl -n <namespace> apply -f <file>', if: 'with the NetworkAttachmentDefinition {nad}'}
  seen: 'E1124 10:02:11.120000       1 pod.go:1778] failed to get net-attach-def storage, network-attachment-definitions.k8s.cni.cncf.io "storage" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/5929
- id: kube-ovn-iface-no-ip-address
  says: 'iface {iface} has no ip address'
  in: ['kube-ovn-cni', 'cni-server']
  means: 'interface {iface}, which carries the tunnels of Kube-OVN, has no address on this node'
  cure: Give {iface} its address (after a reboot often the bond or VLAN comes up too late). Then delete the kube-ovn-cni pod of this node.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: Or name another interface in networking.IFACE (chart v1) or agent.interface (chart v2).
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the interface has its address'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'iface bond1 has no ip address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/controller_linux.go
- id: kube-ovn-iface-no-valid-ip-address
  says: 'iface {iface} has no valid IP address'
  means: 'interface {iface}, which carries the tunnels of Kube-OVN, has no address on this node'
  cure: Give {iface} its address (after a reboot often the bond or VLAN comes up too late). Then delete the kube-ovn-cni pod of this node.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: Or name another interface in networking.IFACE (chart v1) or agent.interface (chart v2).
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the interface has its address'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'iface bond0.20 has no valid IP address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-install-cni-sh-line-pod-ips-unbound
  says: 'install-cni.sh: line {line}: POD_IPS: unbound variable'
  weak: true
  lasts: true
  means: 'the image of kube-ovn-cni is newer than its manifest, so the container install-cni does not learn the addresses of the node and leaves IP forwarding as it is'
  cure: 'Set net.ipv4.ip_forward=1 with sysctl on the nodes, persistently in /etc/sysctl.d. Later upgrade the chart to the version of the image, with all your values. Do not run install.sh again: it resets your settings and deletes pods.'
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/99-ip-forward.conf && sysctl -p /etc/sysctl.d/99-ip-forward.conf', on: '{node}'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'for good, with Helm'}
  seen: '/kube-ovn/install-cni.sh: line 9: POD_IPS: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/install-cni.sh
- id: kube-ovn-invalid-encap-ip-network
  says: 'invalid encap IP "{ip}" for network "{network}"'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: annotation ovn.kubernetes.io/node_networks of this node names {ip} for the network {network}, which is not a valid address
  cure: 'Write plain addresses into the annotation, without a mask and without the name of an interface, and delete the kube-ovn-cni pod of the node.'
  field: 'Node metadata.annotations.ovn\.kubernetes\.io/node_networks'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'when that is corrected'}
  seen: 'invalid encap IP "10.0.5.11/24" for network "storage"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-invalid-exclude-ip-range-start-should-smaller
  says: 'invalid exclude ip range {range}, start ip {start} should smaller than end'
  in: ['kube-ovn-controller']
  lasts: true
  means: the range {range} in excludeIps of a Subnet runs backwards and is ignored, so its addresses are given to pods
  cure: Write the lower address first. Then look for pods that took addresses of that range, and recreate them one at a time; after a pod of Ceph wait until Ceph is healthy.
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet that excludes {range}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for each pod with an address of that range, one at a time'}
  seen: 'invalid exclude ip range 10.16.0.20..10.16.0.10, start ip 10.16.0.20 should smaller than end 10.16.0.10'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-invalid-ip-address
  says: 'invalid IP address "{range}"'
  in: ['IPPool', 'UpdateIPAMFailed', 'ReconcileAddressSetFailed']
  lasts: true
  means: an IPPool names {range}, which is not a valid address, so it allocates no addresses to pods
  cure: 'Write ranges with two dots (10.16.0.10..10.16.0.20), or as address with mask, into spec.ips of the IPPool.'
  seen: 'Warning UpdateIPAMFailed invalid IP address "10.16.0.10-10.16.0.20"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/ip.go
- id: kube-ovn-invalid-ip-range-greater
  says: 'invalid ip range "{range}": {first} is greater than {last}'
  lasts: true
  means: 'the range {range} of an IPPool or in excludeIps of a Subnet ends before it begins'
  cure: 'Write the smaller address first: {last}..{first}.'
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  seen: 'invalid ip range "10.16.0.20..10.16.0.10": 10.16.0.20 is greater than 10.16.0.10'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/ip_range_list.go
- id: kube-ovn-invalid-node-local-dns-ip
  says:
  - 'invalid node local dns ip: "{ip}"'
  - 'node dns ip {ip} is not valid ip'
  lasts: true
  means: Kube-OVN was given {ip} as the address of the DNS cache on the nodes, which is not a valid address, and kube-ovn-controller exits
  cure: Write plain addresses with commas into networking.NODE_LOCAL_DNS_IP (chart v1) or networking.nodeLocalDnsIp (chart v2), and apply it again. Without Helm correct --node-local-dns-ip of Deployment kube-ovn-controller.
  possible_fields: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.NODE_LOCAL_DNS_IP=<address>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set networking.nodeLocalDnsIp=<address>', if: 'with chart v2'}
  seen:
  - 'invalid node local dns ip: "169.254.25.10/32"'
  - 'node dns ip 169.254.25.10/32 is not valid ip'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.12.35/pkg/util/net.go
- id: kube-ovn-invalid-route-gateway
  says: 'invalid route gateway {gateway}'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: an additional route of a pod names the gateway {gateway}, which is not a valid address, so the pod runs without this route
  cure: 'Write a range with mask into dst and an address without mask into gw of annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes): [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}]. Then let the pod be recreated.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/routes']
  seen: 'invalid route gateway 10.16.0.254/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-ip-address-mask-should-singlestack
  says: 'ip address with mask, ip {ip} should be singlestack'
  in: ['kube-ovn-cni', 'cni-server', 'pod', 'FailedCreatePodSandBox', 'PodNetworkConfigureFailed', 'rook', 'csi']
  lasts: true
  means: 'the Subnet has only one IP family now, but this pod still got the addresses {ip} of both, as before the Subnet was changed'
  cure: If Ceph or other pods need the family that was removed, restore it in the Subnet and delete no pod. Otherwise delete the pod; the new one gets a single address. Go through the other pods of the Subnet in the same way, Ceph daemons one at a time, waiting until Ceph is healthy.
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for the pod that waits, if it does not need the removed family, Ceph daemons one after another'}
  seen: 'request ip return 500 failed to get ip address with mask, ip 10.16.0.21,fd00:10:16::15 should be singlestack'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-ip-allocated
  says: 'ip {ip} has been allocated to [{holder}]'
  in: ['kube-ovn-controller']
  means: the fixed address {ip} that a pod requests belongs to {holder}
  cure: 'If {holder} is still terminating, wait: the address becomes free. If it is gone for good, delete the IP object that still holds {ip}. Otherwise give the waiting pod another address in annotation ovn.kubernetes.io/ip_address.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <its ip object>', if: 'only if {holder} is gone for good'}
  seen: 'ip 10.16.0.9 has been allocated to [shop/db-0]'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-ip-conflicts-subnet-gateway
  says: 'ip {ip} conflicts with subnet gateway'
  lasts: true
  means: the fixed address {ip} that the pod requests is the gateway of its Subnet
  cure: 'Give the pod another address in annotation ovn.kubernetes.io/ip_address of its template, or remove the annotation.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'ip 10.16.0.1 conflicts with subnet gateway'
  source: https://github.com/kubeovn/kube-ovn/pull/6980
- id: kube-ovn-ip-excludeips-not-valid-address
  says: 'ip {ip} in excludeIps is not a valid address'
  lasts: true
  means: excludeIps of a Subnet holds {ip}, which is not a valid address, so the Subnet is not accepted
  cure: 'Write single addresses without mask into excludeIps, and ranges with two dots: 10.16.0.10..10.16.0.20.'
  field: 'Subnet/{subnet} spec.excludeIps'
  seen: 'ip 10.16.0.10-10.16.0.20 in excludeIps is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-ip-externalegressgateway-not-valid-address
  says: 'IP {ip} in externalEgressGateway is not a valid address'
  lasts: true
  means: externalEgressGateway of a Subnet holds {ip}, which is not a valid address, so the Subnet is not set up
  cure: 'Write one address for each family without a mask in externalEgressGateway of the Subnet.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  field: 'Subnet/{subnet} spec.externalEgressGateway'
  seen: 'IP 192.168.0.254/24 in externalEgressGateway is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-ip-out-range
  says: 'ip {ip} is out of range'
  in: ['kube-ovn-controller']
  lasts: true
  means: the fixed address {ip} that a pod requests is outside its Subnet
  cure: 'Correct annotation ovn.kubernetes.io/ip_address in the pod template, or name the Subnet that holds {ip} in annotation ovn.kubernetes.io/logical_switch.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'subnet.go:485] ip 10.17.0.9 is out of range'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-ippool-conflict-ips
  says: 'ippool {pool} has conflict IPs with ippool {other}:'
  means: 'the IPPools {pool} and {other} share addresses'
  cure: Remove the shared addresses from spec.ips of one of the two IPPools.
  seen: 'ippool storage has conflict IPs with ippool web: 10.16.0.10-10.16.0.20 '
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-ips-kubeovn-forbidden-cannot-set-blockownerdeletion
  says: 'ips.kubeovn.io "{ip_name}" is forbidden: cannot set blockOwnerDeletion'
  releases: 'kube-ovn >=1.14.30, kube-ovn <1.14.34'
  lasts: true
  means: this version marks the IP object {ip_name} in a way that clusters with strict rules for owners, such as OpenShift, reject, so its Subnet is not finished
  cure: 'Upgrade to 1.14.34, 1.15.6 or later. Until then, add the verb update on subnets/finalizers of the API group kubeovn.io to ClusterRole system:ovn.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["kubeovn.io"],"resources":["subnets/finalizers"],"verbs":["update"]}}]''', if: 'until the upgrade', hazard: loosen-security}
  seen: 'failed to create ip CR u2o-interconnection.ovn-cluster.storage: ips.kubeovn.io "u2o-interconnection.ovn-cluster.storage" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/kubeovn/kube-ovn/pull/6435
- id: kube-ovn-ips-kubeovn-forbidden-cannot-set-blockownerdeletion-before-1-15-6
  says: 'ips.kubeovn.io "{ip_name}" is forbidden: cannot set blockOwnerDeletion'
  releases: 'kube-ovn >=1.15.3, kube-ovn <1.15.6'
  lasts: true
  means: this version marks the IP object {ip_name} in a way that clusters with strict rules for owners, such as OpenShift, reject, so its Subnet is not finished
  cure: Upgrade to the latest patch release of 1.15. Until then, add the verb update on subnets/finalizers of the API group kubeovn.io to ClusterRole system:ovn.
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["kubeovn.io"],"resources":["subnets/finalizers"],"verbs":["update"]}}]''', if: 'until the upgrade', hazard: loosen-security}
  seen: 'failed to create ip CR u2o-interconnection.ovn-cluster.storage: ips.kubeovn.io "u2o-interconnection.ovn-cluster.storage" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/kubeovn/kube-ovn/pull/6435
- id: kube-ovn-ipv6-addresses-preferred-state-interface-after
  says: 'IPv6 addresses in preferred state on interface {iface} after'
  releases: 'kube-ovn <1.14'
  means: the IPv6 address of the pod stays tentative, as the node did not finish duplicate address detection in time
  cure: The kubelet retries automatically. If all pods of the node fail, look for packets that come back to their sender on the physical network, and for an overloaded ovs-vswitchd.
  look: ['Pods kube-system app=ovs']
  seen: 'failed to find non-link-local IPv6 addresses in preferred state on interface eth0 after 20 retries'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.13.15/pkg/daemon/ovs_linux.go
- id: kube-ovn-load-config-net-attach-def-loaddelegatenetconf
  says: 'failed to load config of net-attach-def {nad}, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.13.15'
  lasts: true
  means: the NetworkAttachmentDefinition {nad}, which the pod names, has no spec.config, and this version then gives the pod no address at all
  cure: Write the configuration into spec.config of {nad}, even if a file on the nodes holds it. Versions 1.13.15 and 1.14.5 skip an empty one.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to load config of net-attach-def istio-cni, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  source: https://github.com/kubeovn/kube-ovn/pull/5560
- id: kube-ovn-load-config-net-attach-def-loaddelegatenetconf-in-kube-ovn-controller
  says: 'failed to load config of net-attach-def {nad}, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: the NetworkAttachmentDefinition {nad}, which the pod names, has no spec.config, and this version then gives the pod no address at all
  cure: Write the configuration into spec.config of {nad}, even if a file on the nodes holds it. Versions 1.13.15 and 1.14.5 skip an empty one.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to load config of net-attach-def istio-cni, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  source: https://github.com/kubeovn/kube-ovn/pull/5560
- id: kube-ovn-mac-address-mismatch-ovn0-expected
  says: 'MAC address mismatch on ovn0: expected'
  restart_cures: true
  means: 'something on this node changes the MAC address of interface ovn0 as soon as Kube-OVN sets it'
  cure: 'Keep NetworkManager and systemd-networkd away from ovn0 (unmanaged; in a .link file MACAddressPolicy=none), then delete the kube-ovn-cni pod of this node.'
  run:
  - {changes: 'printf ''[Match]\nOriginalName=ovn0\n[Link]\nMACAddressPolicy=none\n'' > /etc/systemd/network/50-ovn0.link', on: '{node}'}
  - {changes: 'nmcli device set ovn0 managed no', on: '{node}', if: 'with NetworkManager, until its next start'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'MAC address mismatch on ovn0: expected 00:00:00:a1:b2:c3, actual 6a:12:6e:0b:11:22'
  source: https://github.com/kubeovn/kube-ovn/pull/5748
- id: kube-ovn-mac-allocated-pod
  says: 'mac {mac} has been allocated to pod {pod}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the fixed MAC address {mac} belongs to pod {pod} already'
  cure: Give the waiting pod another value in ovn.kubernetes.io/mac_address. If {pod} is gone for good, delete its IP object instead.
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/mac_address']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <its ip object>', if: 'if {pod} is gone for good'}
  seen: 'mac 00:00:00:53:6B:B6 has been allocated to pod test/web-0'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-mixed-ipv4-ipv6-addresses-not-supported-ovn
  says: 'mixed IPv4 and IPv6 addresses are not supported in OVN address set'
  in: [kube-ovn-controller]
  lasts: true
  means: 'an IPPool has enableAddressSet: true and holds addresses of both families, which OVN cannot put into one set'
  cure: Create two IPPools, one with the IPv4 and one with the IPv6 addresses, or set enableAddressSet to false.
  run:
  - {changes: 'kubectl patch ippools.kubeovn.io <name> --type merge -p ''{"spec":{"enableAddressSet":false}}''', if: 'if no rule needs the address set'}
  seen: 'failed to build address set entries for ippool dual: mixed IPv4 and IPv6 addresses are not supported in OVN address set'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/ippool.go
- id: kube-ovn-namespace-network-annotations-empty
  says: 'namespace {namespace} network annotations is empty'
  means: 'kube-ovn-controller has not yet told the namespace {namespace} which subnet it uses, so its pods get no address'
  cure: 'Check whether a subnet is bound to {namespace} (spec.namespaces) and whether all subnets are valid: one broken Subnet can hold up the others. Then restart kube-ovn-controller; running pods keep their network.'
  look: ['Namespace/{namespace} metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once all Subnets are valid'}
  seen: 'namespace shop network annotations is empty'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/pod.go
- id: kube-ovn-network-number-ip-cidr
  says: '{ip} is the network number ip in cidr {cidr}'
  lasts: true
  means: the fixed address {ip} that the pod requests is the first of the range {cidr}, which stands for the network itself
  cure: Choose another address in annotation ovn.kubernetes.io/ip_address at the source of the pod (its controller), and let it recreate the pod.
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'ValidatePodNetworkFailed: 10.16.0.0 is the network number ip in cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-no-free-v4-ip-pool
  says: 'no free v4 ip in ip pool {pool}'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'all addresses of IPPool {pool} are taken'
  cure: 'Add addresses to spec.ips of IPPool {pool}, or delete pods that nobody needs. Addresses of StatefulSets stay taken while the StatefulSet exists.'
  seen: 'no free v4 ip in ip pool storage-pool'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-no-free-v6-ip-pool
  says: 'no free v6 ip in ip pool {pool}'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'all IPv6 addresses of IPPool {pool} are taken, or it has none'
  cure: 'Add IPv6 addresses to spec.ips of IPPool {pool}; a pool for a dual-stack subnet needs addresses of both families.'
  seen: 'no free v6 ip in ip pool storage-pool'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-no-ip-pool-subnet
  says: 'no ip pool {pool} in subnet {subnet}'
  in: ['kube-ovn-controller']
  lasts: true
  means: the pod requests IPPool {pool}, which does not belong to its subnet {subnet}
  cure: 'Compare spec.subnet of the IPPool with annotation ovn.kubernetes.io/logical_switch of the pod. Correct one of them, or the namespaces of the IPPool.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  seen: 'no ip pool storage-pool in subnet ovn-default'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-noavailable-address
  says: 'NoAvailableAddress'
  means: the subnet or IPPool of the pod has no free address, or the fixed address it requests does not belong to it
  cure: Add a Subnet to the namespace, or scale down the workload that holds the addresses. If v4availableIPs of the Subnet is not 0, restart Deployment kube-ovn-controller, which counts again.
  look: ['Subnet/{subnet} status.v4availableIPs', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object whose pod is gone for good'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if v4availableIPs is not 0'}
  seen: "error syncing 'rook-ceph/rook-ceph-osd-3-7d': NoAvailableAddress, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/4775
- id: kube-ovn-noavailable-address-pod-asks-fixed
  says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn <1.12.35'
  lasts: true
  means: the pod requests the fixed address {value}, but its subnet has no free address outside excludeIps, and this version then rejects fixed ones too
  cure: Remove one address that no machine or gateway uses from excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Versions 1.12.35, 1.13.15, 1.14.5 and later allocate the fixed address anyway.
  look: ['Subnet/{subnet} status.v4availableIPs']
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- id: kube-ovn-noavailable-address-pod-asks-fixed-but-subnet
  says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.15'
  lasts: true
  means: the pod requests the fixed address {value}, but its subnet has no free address outside excludeIps, and this version then rejects fixed ones too
  cure: Remove one address that no machine or gateway uses from excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Versions 1.12.35, 1.13.15, 1.14.5 and later allocate the fixed address anyway.
  look: ['Subnet/{subnet} status.v4availableIPs']
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- id: kube-ovn-noavailable-address-pod-asks-fixed-but-subnet-no-free
  says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: the pod requests the fixed address {value}, but its subnet has no free address outside excludeIps, and this version then rejects fixed ones too
  cure: Remove one address that no machine or gateway uses from excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Versions 1.12.35, 1.13.15, 1.14.5 and later allocate the fixed address anyway.
  look: ['Subnet/{subnet} status.v4availableIPs']
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- id: kube-ovn-node-no-tunnel-ip-annotation
  says: 'node has no tunnel ip annotation'
  in: [kube-ovn-controller, PodNetworkUpdateFailed, Pod]
  means: the node of the pod has no address in the join network yet, so Kube-OVN cannot route the traffic of the pod over it
  cure: Bring the kube-ovn-cni pod and kube-ovn-controller to Running; the controller then writes the annotation ovn.kubernetes.io/ip_address on the node. Check that Subnet join has free addresses.
  risky:
    interrupts: pods reach nothing outside their network until every node has its new address, so plan a downtime
    advice: If all are in use, change the range of Subnet join as the documentation describes.
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/join status.v4availableIPs']
  seen: 'stage=reconcileRouteSubnets error=node has no tunnel ip annotation'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-not-cidr
  says: '{ip} not in cidr {cidr}'
  in: [ValidatePodNetworkFailed, kube-ovn, Pod]
  unless: 'is not in cidr'
  lasts: true
  means: the fixed address {ip} in the annotations of the pod is outside its range {cidr}
  cure: 'Correct ovn.kubernetes.io/ip_address (or ip_pool) in the pod template to addresses of the subnet, or name the right subnet in ovn.kubernetes.io/logical_switch.'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'Warning ValidatePodNetworkFailed 10.1.1.1 not in cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-oomkilled-in-kube-ovn-controller
  says: OOMKilled
  in: [kube-ovn-controller]
  means: the memory limit of kube-ovn-controller (1Gi by default) is too small for the pods and subnets of this cluster; new pods wait for addresses while it restarts
  cure: 'Raise kube-ovn-controller.limits.memory (chart v1) or controller.resources (chart v2). If it runs with --enable-lb=false, upgrade to 1.15.14 or later in the same minor version as well: before that, its memory grows with every change of a Service.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set kube-ovn-controller.limits.memory=<more>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set controller.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources deployment kube-ovn-controller -c kube-ovn-controller --limits=memory=<more>', if: 'without Helm'}
  seen: 'container kube-ovn-controller: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/6859
- id: kube-ovn-ovn-kubernetes-ip-pool-not-valid-address
  says: '{ip} in ovn.kubernetes.io/ip_pool is not a valid address'
  lasts: true
  means: the annotation ovn.kubernetes.io/ip_pool of the pod holds {ip}, which is not a valid address
  cure: Write plain addresses into the annotation in the pod template, without mask or range, with commas between them; for two IP families pairs of addresses with ; between the pairs. For a range create an IPPool and write its name.
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_pool']
  seen: '10.16.0.15/16 in ovn.kubernetes.io/ip_pool is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-pkg-ipam-subnet-get-static
  says: 'kube-ovn/pkg/ipam.(*Subnet).GetStaticAddress'
  releases: 'kube-ovn <1.12.12'
  lasts: true
  means: a pod requests a fixed address that is not in any pool of its Subnet, and this version of kube-ovn-controller exits because of that
  cure: 'Upgrade Kube-OVN to 1.12.12 or later. Until then correct ovn.kubernetes.io/ip_address of the pod that the log names last.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'github.com/kubeovn/kube-ovn/pkg/ipam.(*Subnet).GetStaticAddress(0xc000b10f00, {0xc0007a2d20, 0x12}, {0xc0007a2d20, 0x12})'
  source: https://github.com/kubeovn/kube-ovn/pull/3889
- id: kube-ovn-podtype-not-supported
  says: 'podType {type} is not supported'
  lasts: true
  means: an IP object that was created by hand names the kind {type}, for which no address can be reserved
  cure: 'Leave podType of the IP object empty, or set it to StatefulSet or VirtualMachine. For pods of a Deployment name the addresses in annotation ovn.kubernetes.io/ip_pool of the pod template.'
  run:
  - {changes: 'kubectl patch ips.kubeovn.io <name> --type merge -p ''{"spec":{"podType":null}}''', if: 'to leave podType empty'}
  seen: 'podType Deployment is not supported'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/ip.go
- id: kube-ovn-range-mixes-ipv4-ipv6-addresses
  says: 'range "{range}" mixes IPv4 and IPv6 addresses'
  lasts: true
  means: 'the range {range} of an IPPool begins with an IPv4 and ends with an IPv6 address, or the other way round'
  cure: 'Write one range for each IP family into spec.ips of the IPPool.'
  seen: 'range "10.16.0.10..fd00::20" mixes IPv4 and IPv6 addresses'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/ippool.go
- id: kube-ovn-range-start-greater-than-end
  says: 'range "{range}" start is greater than end'
  lasts: true
  means: 'the range {range} of an IPPool ends before it begins'
  cure: 'Write the smaller address first in spec.ips of the IPPool.'
  seen: 'invalid IP pool: range "10.16.0.20..10.16.0.10" start is greater than end'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/ippool.go
- id: kube-ovn-requested-ip-family-does-not-match-subnet
  says: 'requested ip family {family} does not match subnet {subnet} protocol {protocol}'
  means: the pod requests {family} addresses only, and subnet {subnet} has {protocol}
  cure: 'Remove the annotation for the IP family from the pod, or put the pod into a subnet that has {family}.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_family']
  seen: 'requested ip family IPv6 does not match subnet ovn-default protocol IPv4'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/controller/pod.go
- id: kube-ovn-static-address-assigned
  says: 'static address {ip} for {pod} has been assigned'
  means: the fixed address {ip} of pod {pod} still belongs to another pod in the records of kube-ovn-controller, often to one that was deleted while the controller was down
  cure: Look in the IP objects for {ip}. If its pod is gone for good, delete that IP object and restart Deployment kube-ovn-controller, which then rereads the addresses. If it exists, give the waiting pod another address.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'if the pod of the IP object with {ip} is gone for good'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'after that'}
  seen: 'pod.go:2717] static address 10.3.254.253 for default/web-686ccf7f65-xjb8z has been assigned to default/web-686ccf7f65-abcde'
  source: 'https://github.com/kubeovn/kube-ovn/issues/1436'
- id: kube-ovn-static-mac-conflicts-gateway
  says: 'static MAC {mac} conflicts with gateway MAC'
  means: the pod requests the MAC address {mac}, which is that of the gateway of its subnet
  cure: Choose another address in the annotation ovn.kubernetes.io/mac_address, or leave it out, and restart the pod.
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/mac_address']
  seen: 'static MAC 00:00:00:3a:1c:02 conflicts with gateway MAC'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/subnet.go
- id: kube-ovn-subnet-cidr-invalid
  says: 'subnet {subnet} cidr {cidr} is invalid'
  lasts: true
  means: the range {cidr} of Subnet {subnet} is not valid, so the Subnet allocates no addresses
  cure: Correct cidrBlock of Subnet {subnet}, keeping the range that its pods have; two ranges for dual stack are separated by a comma without spaces. If no pod uses the Subnet, it can also be deleted.
  look: ['Subnet/{subnet} status.v4usingIPs']
  field: 'Subnet/{subnet} spec.cidrBlock'
  seen: 'failed to format subnet storage, subnet storage cidr 10.20.0.0/33 is invalid'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
- id: kube-ovn-subnet-cidr-mask-invalid-due
  says: 'subnet {subnet} cidr {cidr} mask is invalid, due to'
  lasts: true
  means: 'the range {cidr} of Subnet {subnet} holds too few addresses for a subnet'
  cure: Create a new Subnet with a larger range (/30 or more addresses for IPv4), and delete {subnet} once no pod uses it. Versions 1.12 up to 1.13 crash in kube-ovn-controller on a /32.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a new Subnet of a larger range'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'once no pod uses the old one'}
  seen: 'subnet storage cidr 10.16.0.1/32 mask is invalid, due to invalid network mask 32'
  source: https://github.com/kubeovn/kube-ovn/issues/4493
- id: kube-ovn-subnet-does-not-exist-ipam
  says: 'subnet {subnet} does not exist in IPAM'
  in: [kube-ovn-controller]
  means: 'an IPPool belongs to Subnet {subnet}, which does not exist or is not valid yet'
  cure: 'If Subnet {subnet} does not exist, create it or correct spec.subnet of the IPPool. If it is not valid, correct the field that its status names, such as a cidrBlock that overlaps another Subnet or a gateway outside the cidrBlock.'
  look: ['Subnet/{subnet} status.conditions.*.message']
  run:
  - {changes: 'kubectl patch ippools.kubeovn.io <name> --type merge -p ''{"spec":{"subnet":"<subnet>"}}''', if: 'if the pool names the wrong Subnet'}
  seen: 'failed to add/update ippool web with IPs [10.16.0.10..10.16.0.20] in subnet web: subnet web does not exist in IPAM'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/ipam/ipam.go
- id: kube-ovn-subnet-does-not-support-ipv4
  says: 'subnet {subnet} does not support ipv4'
  lasts: true
  means: the NAT gateway allocates IPv4 addresses only, but its external Subnet {subnet} has none
  cure: 'Name a Subnet with an IPv4 range in externalSubnet of the IptablesEIP, and in externalSubnets of the VpcNatGateway.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  seen: 'subnet ovn-vpc-external-network does not support ipv4'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/vpc_nat_gw_eip.go
