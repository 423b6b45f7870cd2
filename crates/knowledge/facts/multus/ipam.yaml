messages:
- id: multus-address-field-expected-cidr-notation-got
  says: 'the ''address'' field is expected to be in CIDR notation, got: ''{address}'''
  means: the NetworkAttachmentDefinition specifies the fixed address {address} without a prefix length
  cure: 'Write the address with its prefix in ipam.addresses, for example 192.168.20.5/24.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error adding container to network "storage": the ''address'' field is expected to be in CIDR notation, got: ''192.168.20.5'''
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/static/main.go
- id: multus-allocated-duplicate-allocation-not-allowed
  says: '{ip} has been allocated to {id}, duplicate allocation is not allowed'
  means: host-local still holds address {ip} for this sandbox, because an earlier attempt to create it was interrupted without cleaning up
  cure: Delete the pod so that it gets a new sandbox. If the message persists, delete the file /var/lib/cni/networks/<network>/{ip} on the node after making sure that no running pod has this address.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {changes: 'rm /var/lib/cni/networks/<network>/{ip}', on: '{node}', if: 'if the message stays and no running pod has the address'}
  seen: 'failed to allocate for range 0: 10.244.1.7 has been allocated to 5f2c, duplicate allocation is not allowed'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/allocator.go
- id: multus-cannot-use-ipam-when-disablecontainerinterface-flag
  says: 'cannot use IPAM when DisableContainerInterface flag is set'
  means: the bridge network is set to leave the interface of the pod disabled (disableContainerInterface), and yet to give it an address
  cure: Remove disableContainerInterface from the NetworkAttachmentDefinition if pods need addresses, as those of Ceph do; otherwise remove ipam.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="bridge" name="storage" failed (add): cannot use IPAM when DisableContainerInterface flag is set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-could-not-find-plugin-configuration-k3s-keeps-network
  says: 'could not find a plugin configuration in {dir}'
  if: ['Node status.nodeInfo.kubeletVersion has +k3s']
  lasts: true
  means: K3s keeps the network configuration in /var/lib/rancher/k3s/agent/etc/cni/net.d, and Multus looks in a different directory on the node
  cure: 'Give the installed Multus the directories of K3s: confDir /var/lib/rancher/k3s/agent/etc/cni/net.d and binDir /var/lib/rancher/k3s/data/cni (before October 2024 /var/lib/rancher/k3s/data/current/bin).'
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {reads: 'ls /var/lib/rancher/k3s/agent/etc/cni/net.d', on: '{node}'}
  seen: 'failed to find the primary CNI plugin: could not find a plugin configuration in /host/etc/cni/net.d'
  source: https://docs.k3s.io/networking/multus-ipams
- id: multus-dhcp-option-subnet-mask-not-found-dhcpack
  says: 'DHCP option Subnet Mask not found in DHCPACK'
  means: the DHCP server of this network responds without a subnet mask, so the pod cannot use the address
  cure: Let the DHCP server send option 1 (subnet mask) for this network.
  risky:
    interrupts: whereabouts does not know the addresses that running pods and other machines have, and hands them out again, so exclude those from its range
    advice: Or change ipam of the NetworkAttachmentDefinition to whereabouts, whose addresses do not depend on leases.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to use whereabouts instead of dhcp', hazard: stop-io}
  seen: 'error adding container to network "storage": error calling DHCP.Allocate: DHCP option Subnet Mask not found in DHCPACK'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/dhcp/lease.go
- id: multus-dhcp-sock-bind-address-already-use
  says: 'dhcp.sock: bind: address already in use'
  lasts: true
  means: the DHCP daemon of the CNI plugins finds its own socket file from before a hard shutdown of this node, and exits because of it
  cure: 'Remove /run/cni/dhcp.sock on the node while the daemon is down; its pod then starts, and waiting pods follow. In RKE2 this comes back after each hard shutdown while the init container of its DHCP DaemonSet cleans the wrong directory: upgrade RKE2.'
  run:
  - {changes: 'rm -f /run/cni/dhcp.sock', on: '{node}', if: 'while the DHCP daemon is down'}
  seen: 'Error getting listener: listen unix /run/cni/dhcp.sock: bind: address already in use'
  source: https://github.com/rancher/rke2/issues/10423
- id: multus-does-not-support-more-than-1-address
  says: 'does not support more than 1 address per family'
  lasts: true
  means: the NetworkAttachmentDefinition requests two addresses of one family, which its old cniVersion does not support
  cure: 'Set cniVersion of the NetworkAttachmentDefinition to 0.3.1 or later, then delete the waiting pods.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'plugin type="macvlan" failed (add): CNI version 0.2.0 does not support more than 1 address per family'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/config.go
- id: multus-entry-ips-field-not-cidr-notation-got
  says: 'an entry in the ''ips'' field is NOT in CIDR notation, got: ''{ip}'''
  means: the pod requests the address {ip} without a prefix length, which the static IPAM plugin needs
  cure: Write the address in annotation k8s.v1.cni.cncf.io/networks with its prefix length, such as {ip}/24. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'plugin type="macvlan" failed (add): an entry in the ''ips'' field is NOT in CIDR notation, got: ''192.168.20.9'''
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/static/main.go
- id: multus-error-dialing-dhcp-daemon
  says: 'error dialing DHCP daemon'
  means: the NetworkAttachmentDefinition gets addresses through DHCP, but the DHCP daemon of the CNI plugins is not running on this node
  cure: Run the daemon (/opt/cni/bin/dhcp daemon) on every node, as a DaemonSet or a systemd service, and remove a stale /run/cni/dhcp.sock.
  risky:
    interrupts: whereabouts does not know the addresses that running pods and other machines have, and hands them out again, so exclude those from its range
    advice: Or change ipam of the NetworkAttachmentDefinition to whereabouts, whose addresses do not depend on leases.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'rm -f /run/cni/dhcp.sock', on: '{node}', if: 'if a socket is left and no DHCP daemon runs, before you start one'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to change ipam to whereabouts', hazard: stop-io}
  seen: 'error dialing DHCP daemon: dial unix /run/cni/dhcp.sock: connect: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/dhcp/main.go
- id: multus-failed-add-ip-addr-permission-denied
  says: 'failed to add IP addr {...}: permission denied'
  means: IPv6 is disabled in the kernel of this node (disable_ipv6=1), but the network gives the pod an IPv6 address
  cure: Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node and remove ipv6.disable=1 from its kernel command line. Waiting pods are retried automatically.
  risky:
    interrupts: new pods on all nodes get no IPv6 address in this network, so check that neither Ceph nor its clients use IPv6
    advice: Or remove the IPv6 range from the network.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, if nothing uses IPv6, to remove the IPv6 range', hazard: stop-io}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'failed to add IP addr {1 {{fd00:20::5 ffffffffffffffff0000000000000000}} fd00:20::1} to "net1": permission denied'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-failed-add-route-file-exists
  says: "failed to add route '{...}: file exists"
  means: the route in the NetworkAttachmentDefinition already exists in the pod, usually a second default route
  cure: Remove the route 0.0.0.0/0 from routes in the ipam section of the storage network; keep only the route to the range of the hosts. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: "failed to add route '{0.0.0.0 00000000} via 192.168.20.1 dev net1 metric 0 (Scope: 0, Table: 0)': file exists"
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-failed-add-route-network-unreachable
  says: "failed to add route '{...}: network is unreachable"
  means: the gateway of a route in the NetworkAttachmentDefinition is not in the range that the pod gets
  cure: 'Set gw of that route, or gateway in ipam, to an address inside range, or leave gw out for a directly connected network.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: "failed to add route '{10.0.0.0 ffffff00} via 192.168.30.1 dev net1 metric 0 (Scope: 0, Table: 0)': network is unreachable"
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-failed-allocate-all-requested-ips
  says: 'failed to allocate all requested IPs: {ip}'
  means: the pod requests the fixed address {ip}, which is not in any range of this host-local network
  cure: Choose a free address between rangeStart and rangeEnd of the NetworkAttachmentDefinition in annotation k8s.v1.cni.cncf.io/networks, or widen the range over addresses that no node or other machine has.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="macvlan" failed (add): failed to allocate all requested IPs: 192.168.20.99'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/main.go
- id: multus-failed-enable-ipv6-interface
  says: 'failed to enable IPv6 for interface "{iface}"'
  lasts: true
  means: the network gives {iface} an IPv6 address, but IPv6 is disabled on the node
  cure: Set net.ipv6.conf.all.disable_ipv6=0 on the node. If its kernel command line has ipv6.disable=1, remove that, then drain and reboot the node.
  risky:
    interrupts: new pods on all nodes get no IPv6 address in this network, so check that neither Ceph nor its clients use IPv6
    advice: Or remove the IPv6 range from the network.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, if nothing uses IPv6, to remove the IPv6 range', hazard: stop-io}
  - {reads: 'cat /proc/cmdline; sysctl net.ipv6.conf.all.disable_ipv6', on: '{node}'}
  seen: 'failed to enable IPv6 for interface "net1" (net/ipv6/conf/net1/disable_ipv6=): open /proc/sys/net/ipv6/conf/net1/disable_ipv6: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-failed-set-up-network-down
  says: 'failed to set "{iface}" UP: network is down'
  lasts: true
  means: 'the master interface of this network is down on the node'
  cure: Bring it up on the node with ip link set, and in the network configuration of the host, so that it comes up at boot. Then check cable, switch port and bond.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set dev <master interface> up', on: '{node}', if: 'with the master of the network, until the next boot'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to set "net1" UP: network is down'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go'
- id: multus-invalid-range-set-empty
  says: 'invalid range set {number}: empty range set'
  means: ranges of the NetworkAttachmentDefinition contains an empty list
  cure: 'Write a block into it, such as [{"subnet": "192.168.20.0/24"}], or remove the empty brackets.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="macvlan" failed (add): invalid range set 1: empty range set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- id: multus-invalid-range-set-mixed-address-families
  says: 'invalid range set {number}: mixed address families'
  means: one list in ranges of the NetworkAttachmentDefinition contains both IPv4 and IPv6 blocks
  cure: 'Give each family its own list: "ranges": [[{"subnet": "192.168.20.0/24"}], [{"subnet": "fd00:20::/64"}]].'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="macvlan" failed (add): invalid range set 0: mixed address families'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- id: multus-invalid-range-set-subnets-overlap
  says: 'invalid range set {number}: subnets {one} and {other} overlap'
  means: two blocks of the NetworkAttachmentDefinition, {one} and {other}, overlap
  cure: Keep one of the two in ranges, or limit them with rangeStart and rangeEnd, so that each address belongs to one only.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="macvlan" failed (add): invalid range set 0: subnets 192.168.20.1-192.168.20.99 and 192.168.20.50-192.168.20.200 overlap'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range_set.go
- id: multus-ip-field-expected-cidr-notation-got
  says: 'the ''ip'' field is expected to be in CIDR notation, got: ''{ip}'''
  lasts: true
  means: the pod requests the address {ip} without a prefix length
  cure: Write it with the prefix length in the annotation k8s.v1.cni.cncf.io/networks, such as {ip}/24. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'plugin type="static" failed (add): the ''ip'' field is expected to be in CIDR notation, got: ''192.168.20.7'''
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/static/main.go
- id: multus-ipam-config-missing-key
  says: 'IPAM config missing ''ipam'' key'
  lasts: true
  means: the network configuration does not specify where its addresses come from
  cure: 'Add "ipam" inside the plugin that creates the interface, not next to it; for example {"type": "whereabouts", "range": "192.168.20.0/24"}. Exclude the addresses that nodes, other machines and running pods have.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error adding container to network "storage": plugin type="macvlan" failed (add): IPAM config missing ''ipam'' key'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/config.go
- id: multus-ipam-plugin-returned-missing-ip-config
  says: 'IPAM plugin returned missing IP config'
  lasts: true
  means: the IPAM plugin of this network returned no address
  cure: Compare the ipam section in spec.config of the NetworkAttachmentDefinition with its documentation. With ipam of type kube-ovn a Subnet must have the same provider, written NAME.NAMESPACE.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="macvlan" failed (add): IPAM plugin returned missing IP config'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go'
- id: multus-network-host-bits-set
  says: 'Network has host bits set'
  means: subnet in the ipam section of the network is the address of a host, not of a network
  cure: 'Write the first address of the block into subnet, for example 192.168.20.0/24 instead of 192.168.20.5/24.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'invalid range set 0: Network has host bits set. For a subnet mask of length 24 the network address is 192.168.20.0'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range.go
- id: multus-network-too-small-allocate
  says: 'Network {network} too small to allocate from'
  lasts: true
  means: 'the subnet {network} of the NetworkAttachmentDefinition has no room for pods'
  cure: Give ipam a subnet of /29 or larger for IPv4, one that the other ends of the network also use, and keep their addresses out of what it hands out (rangeStart, rangeEnd). Then delete the waiting pods.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'plugin type="macvlan" name="public-net" failed (add): invalid range set 0: Network 192.168.20.8/31 too small to allocate from'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range.go
- id: multus-no-ip-addresses-available-range-set
  says: 'no IP addresses available in range set'
  means: all addresses of the host-local range are marked as allocated on this node, often by files that an unclean reboot left behind
  cure: On the node compare the files in /var/lib/cni/networks/<network> with the addresses of running pods, and delete only the files whose pod is gone. If all are in use, move pods to other nodes.
  risky:
    interrupts: a node gets another pod CIDR only by rejoining, so drain it first; whereabouts hands out the addresses of running pods again unless they are excluded
    advice: 'Or widen the range (Flannel and bridge: the pod CIDR of the node). For networks shared by nodes use whereabouts.'
  look: ['Node spec.podCIDRs']
  run:
  - {changes: 'rm /var/lib/cni/networks/<network>/<address>', on: '{node}', if: 'for each address that no pod of the node has'}
  - {reads: 'ls /var/lib/cni/networks/*', on: '{node}'}
  seen: 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/allocator.go
- id: multus-no-ip-addresses-supplied-interface
  says: 'No IP addresses supplied on interface: {iface}'
  means: the sbr plugin finds no address on {iface}, since the plugin before it in the list has no ipam section
  cure: 'Add ipam (whereabouts) to the first plugin in spec.config of the NetworkAttachmentDefinition, or remove sbr.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="sbr" failed (add): No IP addresses supplied on interface: net1'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/sbr/main.go
- id: multus-no-ip-ranges-specified
  says: 'no IP ranges specified'
  means: the ipam section of the NetworkAttachmentDefinition has neither ranges nor subnet
  cure: Add subnet (or ranges) to ipam in spec.config, leaving out the addresses that are in use. For a storage network of several nodes use whereabouts instead of host-local, otherwise two pods get the same address.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="host-local" failed (add): no IP ranges specified'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/config.go
- id: multus-no-more-tries
  says: 'no more tries'
  in: [dhcp, FailedCreatePodSandBox, rook]
  means: no DHCP server responded on the storage network
  cure: Check the DHCP server, correct VLAN and cabling of the master interface, and let the switch allow more than one MAC (port security, VMware promiscuous mode).
  risky:
    interrupts: whereabouts does not know the addresses that running pods and other machines have, and hands them out again, so exclude those from its range
    advice: Or change ipam of the NetworkAttachmentDefinition to whereabouts, whose addresses do not depend on leases.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to change ipam to whereabouts', hazard: stop-io}
  seen: 'error calling DHCP.Allocate: no more tries'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/dhcp/lease.go
- id: multus-plugin-type-ipvlan-add-ip-addr-address
  says: 'plugin type="ipvlan"{...}failed to add IP addr {...}: address already in use'
  means: 'another pod on this node already has the same address on the same master interface'
  cure: Give the NetworkAttachmentDefinitions on this master addresses that do not overlap, keeping the subnet of one that Ceph uses. Then delete the pod, so that it gets another address.
  risky:
    interrupts: whereabouts does not know the addresses that running pods and other machines have, and hands them out again, so exclude those from its range
    advice: Or use whereabouts with one range for all of them, instead of host-local or static.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', hazard: stop-io}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once no address is given out twice'}
  seen: 'plugin type="ipvlan" name="public-net" failed (add): failed to add IP addr {Interface:0xc000 Address:{IP:192.168.20.9 Mask:ffffff00} Gateway:<nil>} to "net1": address already in use'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-plugin-type-macvlan-set-up-address-already
  says: 'plugin type="macvlan"{...}failed to set "{iface}" UP: address already in use'
  means: another interface on the same master already has the MAC address that this pod requests
  cure: 'Remove mac from the annotation k8s.v1.cni.cncf.io/networks of the pod template, or give each pod its own: a Deployment with several replicas and a fixed MAC can run only one pod per node. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'plugin type="macvlan" name="public-net" failed (add): failed to set "net1" UP: address already in use'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ipam/ipam_linux.go
- id: multus-range-set-overlaps
  says: 'range set {first} overlaps with {second}'
  lasts: true
  means: the configuration of the network defines the same addresses in two ranges of host-local
  cure: 'Correct ipam in the NetworkAttachmentDefinition or in the file in /etc/cni/net.d of the node: set either subnet or ranges, not both, and no address twice.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to setup network for sandbox "4c1": range set 0 overlaps with 1'
  source: https://github.com/containerd/containerd/issues/2804
- id: multus-rangeend-not-network
  says: 'RangeEnd {ip} not in network {net}'
  lasts: true
  means: rangeEnd of the network is {ip}, which is outside of its subnet {net}
  cure: Correct rangeStart, rangeEnd or subnet in the NetworkAttachmentDefinition. New pods use it immediately.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="host-local" failed (add): invalid range set 0: RangeEnd 192.168.21.250 not in network 192.168.20.0/24'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range.go
- id: multus-rangestart-not-network
  says: 'RangeStart {address} not in network {network}'
  lasts: true
  means: rangeStart of the NetworkAttachmentDefinition is outside its subnet {network}
  cure: 'Correct rangeStart or subnet under ipam, so that one contains the other, then delete the waiting pods.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it is corrected'}
  seen: 'invalid range set 0: RangeStart 192.168.21.10 not in network 192.168.20.0/24'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/range.go
- id: multus-requested-ip-address-not-available-range-set
  says: 'requested IP address {ip} is not available in range set'
  means: 'another pod on this node already has the fixed address {ip}'
  cure: 'Choose another address in annotation k8s.v1.cni.cncf.io/networks. If no running pod has it, delete the file /var/lib/cni/networks/<network>/{ip} on the node.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks']
  run:
  - {changes: 'rm /var/lib/cni/networks/<network>/{ip}', on: '{node}', if: 'if no pod of the node has it'}
  seen: 'failed to allocate for range 0: requested IP address 192.168.20.9 is not available in range set 192.168.20.1-192.168.20.20'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/allocator.go
- id: multus-requested-ip-subnet-gateway
  says: 'requested ip {ip} is subnet''s gateway'
  means: the pod requests address {ip}, which the network definition reserves for its gateway
  cure: Request another address in the annotation of the pod, or correct gateway in the ipam section of the NetworkAttachmentDefinition.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'error adding container to network "storage": failed to allocate for range 0: requested ip 192.168.20.1 is subnet''s gateway'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/ipam/host-local/backend/allocator/allocator.go
