messages:
- id: kube-ovn-base-interface-does-not-exist
  says: 'base interface {iface} does not exist'
  lasts: true
  means: Kube-OVN is set to create a VLAN interface on {iface}, but this node has no such NIC
  cure: List the node in excludeNodes of the ProviderNetwork if it does not participate. Otherwise find out which of its NICs leads to that network, and what else it carries.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name that NIC with the VLAN ID (CARD.NUMBER) in customInterfaces of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes', hazard: stop-io}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'Failed to initialize provider network: node=worker-1 interface=bond0.20 error=base interface bond0 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-bind-cannot-assign-requested-address
  says: 'bind: cannot assign requested address'
  in: ['kube-ovn-cni']
  releases: 'kube-ovn <1.16.0'
  means: kube-ovn-cni opened its port just while it moved the address of the node to the bridge of the provider network, and exited halfway; the node may have lost its default route as a result
  cure: Check the routes of the node, and add the default route on the bridge again if it is missing. Then restart the pod. Kube-OVN 1.16 opens its ports first.
  run:
  - {changes: 'ip route add default via <gateway> dev br-<provider network>', on: '{node}', if: 'if the default route is missing'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'ip route show default; ip -br addr', on: '{node}'}
  seen: 'failed to listen on 192.168.1.10:10665: listen tcp 192.168.1.10:10665: bind: cannot assign requested address'
  source: https://github.com/kubeovn/kube-ovn/pull/6478
- id: kube-ovn-could-not-add-network-device-ofproto-resource
  says: 'could not add network device {interface} to ofproto (Device or resource busy)'
  lasts: true
  means: 'interface {interface} of this node already belongs to a Linux bridge, a bond or a macvlan network, so Open vSwitch cannot take it'
  cure: 'Check on the node what holds {interface}. If Multus creates macvlan interfaces on it, Kube-OVN needs another one: one interface cannot serve both.'
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name the bridge or bond itself, or another interface, in the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name the bridge, the bond or another interface', hazard: stop-io}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'bridge|WARN|could not add network device bond0 to ofproto (Device or resource busy)'
  source: https://github.com/harvester/harvester/issues/10154
- id: kube-ovn-create-configure-external-bridge-nic-does-not-exist
  says: 'failed to create and configure external bridge {bridge}: nic {nic} does not exist'
  lasts: true
  means: this node has no NIC {nic}, which the ProviderNetwork names
  cure: List the node in excludeNodes of the ProviderNetwork if it does not participate. Otherwise find out which of its NICs leads to that network, and what else it carries.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name the right interface for this node in customInterfaces of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes', hazard: stop-io}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'failed to create and configure external bridge br-storage: nic eth1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs.go
- id: kube-ovn-default-vlan-id-not-between-1-4095
  says: the default vlan id is not between 1-4095
  lasts: true
  means: Kube-OVN is installed in VLAN mode with a VLAN ID that does not exist
  cure: Set networking.vlan.VLAN_ID in the values of the chart to the number of the physical network (0 if it has no tag), and apply it again. Without Helm correct --default-vlan-id of Deployment kube-ovn-controller.
  possible_fields: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set-string networking.vlan.VLAN_ID=<number>', if: 'with chart v1'}
  seen: 'init default vlan failed: the default vlan id is not between 1-4095'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/init.go
- id: kube-ovn-delete-external-bridge-br
  says: 'delete external bridge br-external'
  in: ['kube-ovn-cni']
  if: ['ProviderNetwork/external metadata.name']
  releases: 'kube-ovn <1.16.0'
  lasts: true
  means: this version mistakes the bridge of ProviderNetwork external for a leftover of an external gateway and deletes it, so the node can lose the address that was on it
  cure: Upgrade Kube-OVN to the latest patch release of 1.16 or later, one minor version at a time. If the node has lost its address, set it on the interface again and restart the kube-ovn-cni pod of the node.
  risky:
    interrupts: pods in these Vlans, and nodes whose address is on the interface, lose their network during the move, so plan a downtime and have a console
    advice: 'Until the upgrade give the network another name: create a ProviderNetwork that is not called external and let the Vlan name it in spec.provider.'
  look: ['ProviderNetwork/external spec.defaultInterface']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a ProviderNetwork of another name', hazard: stop-io}
  - {changes: 'kubectl patch vlans.kubeovn.io <vlan> --type merge -p ''{"spec":{"provider":"<name>"}}''', if: 'then for each of its Vlans', hazard: stop-io}
  - {changes: 'ip addr add <address>/<length> dev <interface>', on: '{node}', if: 'if the node has lost its address'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'and after that'}
  seen: 'I0304 10:12:41.220000 4120 gateway_linux.go:1551] delete external bridge br-external'
  source: https://github.com/kubeovn/kube-ovn/pull/6469
- id: kube-ovn-explicitly-specified-vlan-interface-does-not-exist
  says: 'Explicitly specified VLAN interface {iface} does not exist'
  weak: true
  lasts: true
  means: the ProviderNetwork is set to take over the VLAN interface {iface}, which this node does not have
  cure: Create {iface} on the node in its own network configuration, so that it is there after each reboot, and delete the kube-ovn-cni pod of the node. If no node has it, remove it from vlanInterfaces of the ProviderNetwork.
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the node has {iface}'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'or, if no node has it, to take it out of vlanInterfaces', hazard: stop-io}
  seen: 'Explicitly specified VLAN interface bond0.30 does not exist, skipping'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/controller.go
- id: kube-ovn-no-bridge-named
  says: 'ovs-vsctl: no bridge named {bridge}'
  means: 'the bridge {bridge} does not exist in Open vSwitch on this node'
  cure: Read the earlier errors in the log of kube-ovn-cni, which creates the bridge, and check that ovs-ovn on this node is Ready and has not restarted since.
  look: ['Pods kube-system app=ovs']
  run:
  - {reads: 'kubectl ko vsctl {node} list-br'}
  seen: 'ovs-vsctl: no bridge named br-provider'
  source: https://github.com/openvswitch/ovs/blob/v3.5.0/utilities/ovs-vsctl.c
- id: kube-ovn-failed-add-nic-external-bridge
  says: 'failed to add nic {nic} to external bridge'
  means: 'interface {nic} of this node cannot be put into the bridge of the provider network'
  cure: Check that {nic} exists on this node and is no member of a bond or bridge. List the node under excludeNodes of the ProviderNetwork if it does not participate.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name the right interface for this node in customInterfaces of the ProviderNetwork.
  run:
  - {disrupts: 'ip link set {nic} nomaster', on: '{node}', if: 'if {nic} is a port of a bridge or bond by mistake, and carries no traffic', hazard: stop-io}
  - {changes: 'kubectl edit provider-networks.kubeovn.io', if: 'to name another interface or exclude the node', hazard: stop-io}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'failed to add nic eth1 to external bridge br-provider1: failed to get nic by name eth1: Link not found'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/init.go
- id: kube-ovn-failed-no-packets-received-gateway
  says: 'failed{...}no packets received from gateway {gateway}'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/vlan_id']
  lasts: true
  means: the pod is in VLAN {value} of the physical network, and its gateway {gateway} does not answer there
  cure: Let the switch port of this node carry VLAN {value} too (trunk), keeping its other VLANs and its untagged one, and check that {gateway} exists in it; a virtual machine acting as a node needs a port that allows foreign MAC addresses. If the gateway drops ARP or pings on purpose, set disableGatewayCheck to true in the Subnet.
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway drops ARP or pings on purpose'}
  seen: 'request ip return 500 configure nic failed no packets received from gateway 172.17.17.1 '
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-failed-validate-vlan-subnet
  says: 'failed to validate vlan for subnet {subnet}'
  in: ['kube-ovn-controller', 'Subnet', 'ValidateSubnetVlanFailed']
  releases: 'kube-ovn >=1.15.0, kube-ovn <1.15.5'
  lasts: true
  means: Subnet {subnet} was created before its Vlan was ready, and this version does not look at it again
  cure: Check that the Vlan in spec.vlan of the Subnet exists, and that its ProviderNetwork is ready. Then restart Deployment kube-ovn-controller, which reads all subnets again. Versions 1.15.5 and later need no restart.
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once the Vlan exists and its ProviderNetwork is ready'}
  seen: 'failed to validate vlan for subnet storage, vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6352
- id: kube-ovn-initovsbridge-failed
  says: 'InitOVSBridgeFailed'
  means: Kube-OVN could not put the interface of a provider network into its bridge on a node
  cure: Find the node in notReadyNodes of the ProviderNetwork. List it under excludeNodes if it does not participate; otherwise find out which of its interfaces leads to that network.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name the right interface for this node in customInterfaces of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes', hazard: stop-io}
  seen: 'Warning InitOVSBridgeFailed providernetwork/provider1'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/daemon/controller.go
- id: kube-ovn-invalid-vlan-id
  says: 'invalid vlan id {id}'
  lasts: true
  means: a Vlan object has the ID {id}, which does not exist, so the Subnets that name it get no path to the physical network
  cure: Set spec.id of the Vlan to the number that the switch uses, from 1 to 4094, or to 0 for packets without a tag.
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io <name> --type merge -p ''{"spec":{"id":<number>}}''', if: 'with the number that the switch uses'}
  seen: 'failed to set localnet port localnet.storage vlan tag 5000: invalid vlan id 5000'
  source: https://github.com/kubeovn/kube-ovn/pull/6995
- id: kube-ovn-invalid-vlan-interface-name-format
  says: 'invalid VLAN interface name format: {iface}'
  lasts: true
  means: the ProviderNetwork names the VLAN interface {iface}, from whose name Kube-OVN cannot read the VLAN ID
  cure: 'The VLAN interface needs a name of the form CARD.NUMBER, such as bond0.20. Check first what {iface} carries on the nodes: renaming takes it down.'
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Rename it, one drained node at a time, and write the name into vlanInterfaces or defaultInterface of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'once the interface has such a name on the nodes', hazard: stop-io}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'Failed to extract VLAN ID from interface storagevlan: invalid VLAN interface name format: storagevlan (expected format: interface.vlanid)'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/vlan_interfaces.go
- id: kube-ovn-ip-address-already-used-host-mac
  says: 'IP address {ip} has already been used by host with MAC'
  means: 'another machine already uses address {ip} in the underlay network'
  cure: 'Add the addresses that other machines use to excludeIps of the Subnet, then delete the pod so that it gets another one. If its MAC begins with 00:00:00 it is a Kube-OVN pod: look for a stale pod with that address, and upgrade Kube-OVN 1.11 to its latest patch.'
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once {ip} is excluded'}
  seen: 'configure nic failed IP address 10.24.118.16 has already been used by host with MAC 00:00:00:83:f9:81 '
  source: https://github.com/kubeovn/kube-ovn/issues/3170
- id: kube-ovn-multiple-interfaces-match-vlan
  says: 'multiple interfaces match VLAN {id}:'
  lasts: true
  means: 'this node has several interfaces for VLAN {id}, and Kube-OVN cannot tell which one belongs to the provider network'
  cure: Check on the node which of the VLAN interfaces belongs to the provider network, and what the others carry.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name the right interface for this node in customInterfaces of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name the right interface', hazard: stop-io}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'multiple interfaces match VLAN 20: bond0.20, vlan20'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-network-gateway-not-ready-interface-after
  says: 'network {network} with gateway {gateway} is not ready for interface {iface} after'
  means: 'gateway {gateway} of the underlay network does not answer from this node'
  cure: 'Check the interface and the switch port of this node (VMware: allow promiscuous mode and forged transmits), and whether acls of the Subnet or a SecurityGroup of the pod block the gateway. Set disableGatewayCheck: true only if the gateway cannot answer.'
  risky:
    interrupts: the Vlan, the ProviderNetwork and the Subnet apply to all nodes, so a change cuts off the pods that work now
    advice: If it fails on every node, correct the VLAN id in the Vlan object, the interface in the ProviderNetwork or gateway in the Subnet.
  look: ['Subnet/{subnet} spec.vlan', 'Subnet/{subnet} spec.acls']
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io <name>', if: 'if it fails on every node and the VLAN id is wrong', hazard: stop-io}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if gateway or acls are wrong', hazard: stop-io}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway cannot answer'}
  seen: 'configure nic failed network 10.91.237.1/24 with gateway 10.91.237.254 is not ready for interface eth0 after …'
  source: https://github.com/kubeovn/kube-ovn/issues/3908
- id: kube-ovn-no-host-nic-vlan
  says: 'no host nic for vlan'
  lasts: true
  means: 'kube-ovn-controller runs with --network-type=vlan but is not told which interface of the nodes leads to the VLAN'
  cure: Find out which interface of the nodes leads to the VLAN, and what else it carries.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Name that interface in --default-interface-name of Deployment kube-ovn-controller (networking.vlan.VLAN_INTERFACE_NAME in the chart).
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.vlan.VLAN_INTERFACE_NAME=<interface>', if: 'with chart v1', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --default-interface-name', hazard: stop-io}
  seen: '"failed to parse config" err="no host nic for vlan"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/config.go
- id: kube-ovn-ovs-port-already-exists-but-not-owned
  says: 'OVS port {port} already exists but is not owned by'
  lasts: true
  means: the bridge of the provider network has a port {port} on this node that Kube-OVN did not create
  cure: Check on the node whether the service openvswitch of the operating system or another tool created {port}, and what it carries. Keep that tool away from the bridge.
  risky:
    interrupts: whatever runs over the port loses its network, possibly the node itself, so move its address first and have a console
    advice: If it carries nothing that is needed, remove {port} from the bridge. kube-ovn-cni retries automatically.
  run:
  - {disrupts: 'kubectl ko vsctl {node} del-port {port}', if: 'if another tool created it and it carries nothing that is needed', hazard: stop-io}
  - {reads: 'kubectl ko vsctl {node} show'}
  seen: 'OVS port br-storage-vlan20 already exists but is not owned by kube-ovn'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/daemon/ovs_linux.go
- id: kube-ovn-ovs-port-records-source-vlan-interface-refusing
  says: 'OVS port {port} records source VLAN interface {old}, refusing to replace it with {new}'
  lasts: true
  means: the ProviderNetwork names {new} for a VLAN now, but the address of {old} still is on its bridge
  cure: If the change was not meant, name {old} in vlanInterfaces of the ProviderNetwork again.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Otherwise remove {new} from vlanInterfaces first. Kube-OVN then gives {old} its address back; check it on the node with ip addr. Then add {new}.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'with a second way into the node, to take {new} out and to add it again later', hazard: stop-io}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'OVS port br-storage-vlan20 records source VLAN interface bond0.20, refusing to replace it with eth3.20'
  source: https://github.com/kubeovn/kube-ovn/blob/aa0776df053c78301d5a786f950439c57da1ae4e/pkg/daemon/ovs_linux.go
- id: kube-ovn-provider-new-vlan-conflict-old
  says: 'provider {provider} new vlan {vlan} conflict with old vlan {old}'
  lasts: true
  means: 'Vlan {vlan} has the same id as Vlan {old} in ProviderNetwork {provider}'
  cure: Either Vlan can be called the new one. Take the one on which no pod runs, and give it the id that the switch really uses, or let its Subnets use the other. Never change the id of a Vlan with running pods, as they lose their network.
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io {vlan}', if: 'if no pod runs on it and the switch uses another id for it', hazard: stop-io}
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"vlan":"{old}"}}''', if: 'otherwise, if no pod runs on it, for each of its Subnets', hazard: stop-io}
  - {changes: 'kubectl delete vlans.kubeovn.io {vlan}', if: 'and once no Subnet names it'}
  seen: 'provider provider1 new vlan vlan20b conflict with old vlan vlan20'
  source: 'https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/vlan.go'
- id: kube-ovn-refusing-remove-ovs-bridge-vlan-shaped-port
  says: 'refusing to remove OVS bridge {bridge}: VLAN-shaped port {port} has different vendor'
  lasts: true
  means: the ProviderNetwork cannot be removed from this node, as the bridge {bridge} has a port {port} that another tool created
  cure: Check on the node whether {port} carries an address that is still needed.
  risky:
    interrupts: whatever runs over the port loses its network, possibly the node itself, so move its address first and have a console
    advice: Then remove the port with the command; Kube-OVN finishes automatically.
  run:
  - {disrupts: 'kubectl ko vsctl {node} del-port {bridge} {port}', if: 'once {port} carries no address that is still needed', hazard: stop-io}
  - {reads: 'kubectl ko vsctl {node} list-ports {bridge}'}
  - {reads: 'ip addr show dev {port}', on: '{node}'}
  seen: 'refusing to remove OVS bridge br-storage: VLAN-shaped port br-storage-vlan20 has different vendor'
  source: https://github.com/kubeovn/kube-ovn/blob/aa0776df053c78301d5a786f950439c57da1ae4e/pkg/daemon/init.go
- id: kube-ovn-resolve-mac-address-timeout
  says: 'resolve MAC address of {gateway} timeout'
  means: 'no machine in the underlay network answers for gateway {gateway} on this node'
  cure: Check the interface and the switch port of this node; on VMware allow promiscuous mode, MAC changes and forged transmits.
  risky:
    interrupts: the Vlan, the ProviderNetwork and the Subnet apply to all nodes, so a change cuts off the pods that work now
    advice: If it fails on every node, correct the VLAN id in the Vlan object, the interface in the ProviderNetwork or gateway in the Subnet.
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io <name>', if: 'if it fails on every node and the VLAN id is wrong', hazard: stop-io}
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'if the interface is wrong', hazard: stop-io}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no such gateway exists', hazard: stop-io}
  seen: 'configure nic failed resolve MAC address of 192.168.72.1 timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/2646
- id: kube-ovn-subnet-invalid-conflict-vlan
  says: 'subnet {subnet} has invalid conflict vlan {vlan}'
  lasts: true
  means: 'the Vlan {vlan} of Subnet {subnet} has the same id as another one in its ProviderNetwork'
  cure: Both Vlans can be reported. Find the newer one, on which no pod runs, and let its Subnets use the other, or give it another id. Never change the id of a Vlan with running pods, as they lose their network.
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'if no pod runs in it, with the Vlan that had the id first', hazard: stop-io}
  - {changes: 'kubectl edit vlans.kubeovn.io {vlan}', if: 'or, if no pod runs on {vlan}, to give it another id', hazard: stop-io}
  seen: 'subnet public-storage has invalid conflict vlan vlan100b'
  source: https://github.com/kubeovn/kube-ovn/pull/6527
- id: kube-ovn-timed-out-waiting-ovs-bridge-kernel-interface
  says: 'timed out waiting for OVS bridge {bridge} kernel interface'
  in: [kube-ovn-cni, cni-server, ProviderNetwork]
  means: the NIC of the provider network was just renamed (exchangeLinkName), and Open vSwitch still holds its old name, so bridge {bridge} does not appear
  cure: Wait a few minutes, since Kube-OVN deletes the partly created bridge and tries again.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If it persists, delete the ovs-ovn pod of this node.
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it goes on after some minutes, at a quiet time', hazard: stop-io}
  seen: 'failed to configure provider nic: timed out waiting for OVS bridge eth1 kernel interface'
  source: https://github.com/kubeovn/kube-ovn/pull/6374
- id: kube-ovn-validate-vlan-subnet-get-not-found
  says: 'failed to validate vlan for subnet {subnet}, failed to get vlan {vlan}: {...}not found'
  releases: 'kube-ovn <1.15.5'
  lasts: true
  restart_cures: true
  means: Kube-OVN looked at the Subnet {subnet} before it knew the Vlan {vlan}, as after a start of its controller, and this version does not look again
  cure: 'If the Vlan exists, restart kube-ovn-controller: it then processes the Subnet, and waiting pods recover automatically. If it does not, create it, or correct spec.vlan of the Subnet. Upgrade to 1.15.5 or later.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if Vlan {vlan} exists'}
  - {changes: 'kubectl apply -f <file>', if: 'if it does not, to create it'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'or, to name another Vlan'}
  seen: 'failed to validate vlan for subnet storage, failed to get vlan vlan100: vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6352
- id: kube-ovn-vlan-interface-id-expected
  says: 'vlan interface {iface} has VLAN ID {id}, expected {wanted}'
  lasts: true
  means: 'the interface {iface} of this node carries VLAN {id}, but the Vlan object wants {wanted}'
  cure: Check which VLAN the switch uses. If it is {wanted}, correct the VLAN interface on the node, but only if neither the node nor Ceph uses it.
  risky:
    interrupts: the Vlan, the ProviderNetwork and the Subnet apply to all nodes, so a change cuts off the pods that work now
    advice: If the switch uses {id} for all nodes, correct the id in the Vlan object.
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io <name> --type merge -p ''{"spec":{"id":{id}}}''', if: 'if the switch uses VLAN {id} for all nodes', hazard: stop-io}
  - {reads: 'ip -d link show {iface}', on: '{node}'}
  seen: 'vlan interface bond0.20 has VLAN ID 20, expected 30'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-vlan-interface-uses-parent-does-not-match
  says: 'vlan interface {vlan} uses parent {parent}, which does not match default interface {iface}'
  means: the provider network is on {iface}, but the VLAN interface {vlan} of this node belongs to {parent}
  cure: Check which of {iface} and {parent} leads to the VLAN. If it is {iface}, create the VLAN interface on it.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Otherwise name {parent} as the interface of this node in spec.customInterfaces of the ProviderNetwork.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name {parent} in customInterfaces', hazard: stop-io}
  - {reads: 'ip -d link show {vlan}', on: '{node}'}
  seen: 'vlan interface eth1.100 uses parent eth1, which does not match default interface eth0'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-vlan-interfaces-use-same-id
  says: 'vlan interfaces {one} and {other} use the same VLAN ID {id}'
  lasts: true
  means: the ProviderNetwork names two VLAN interfaces, {one} and {other}, for the same VLAN {id}, and is not set up on any such node
  cure: 'Check which of the two is on the NIC of the ProviderNetwork, and what it carries: only that one may stay in vlanInterfaces.'
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Remove the other one from vlanInterfaces.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to leave one of the two in vlanInterfaces', hazard: stop-io}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'vlan interfaces bond0.20 and eth3.20 use the same VLAN ID 20'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-vlan-kubeovn-not-found
  says: 'vlan.kubeovn.io "{vlan}" not found'
  lasts: true
  means: 'a Subnet names the Vlan {vlan}, which does not exist, so its pods get no network'
  cure: 'Create Vlan {vlan}, or correct spec.vlan of the Subnet; then delete the waiting pods.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create Vlan {vlan}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'or, to name another Vlan'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for each waiting pod'}
  seen: 'Warning GetVlanInfoFailed stage=getVlanInfo error=vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/pod.go
- id: kube-ovn-vlan-not-yet-ready-provider-network
  says: 'vlan {vlan} not yet ready (provider network {pn} not found)'
  means: 'the ProviderNetwork {pn}, which Vlan {vlan} names, does not exist'
  cure: Correct spec.provider of Vlan {vlan}, if it names the wrong ProviderNetwork. Otherwise find out which interface of the nodes leads to that network, and what else it carries.
  risky:
    interrupts: Kube-OVN moves the addresses and routes of that interface to its bridge, which can cut off the node and the Ceph network on it; have a console on each node that it concerns
    advice: Create ProviderNetwork {pn} with that interface.
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io {vlan} --type merge -p ''{"spec":{"provider":"<name>"}}''', if: 'if the Vlan names the wrong ProviderNetwork'}
  - {changes: 'kubectl apply -f <file>', if: 'otherwise, to create {pn}', hazard: stop-io}
  seen: 'vlan vlan100 not yet ready (provider network provider1 not found): vlan not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/subnet.go
