messages:
- id: kube-ovn-can-not-add-address-nic-permission-denied
  says: 'can not add address {address} to nic {nic}: permission denied'
  means: IPv6 is disabled on this node, but Kube-OVN gives its interface an IPv6 address
  cure: 'Set net.ipv6.conf.all.disable_ipv6=0 and net.ipv6.conf.default.disable_ipv6=0 with sysctl on the node, persistently in /etc/sysctl.d. Then delete its kube-ovn-cni pod. Kube-OVN 1.12.24 needs this unnecessarily: upgrade it to the latest 1.12.'
  run:
  - {changes: 'printf ''net.ipv6.conf.all.disable_ipv6=0\nnet.ipv6.conf.default.disable_ipv6=0\n'' > /etc/sysctl.d/99-zz-ipv6.conf && sysctl -p /etc/sysctl.d/99-zz-ipv6.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'after that'}
  seen: 'failed to initialize node gateway err="can not add address fe80::8004:cdff:fea1:4d6c/64 to nic ovn0: permission denied"'
  source: https://github.com/kubeovn/kube-ovn/issues/4558
- id: kube-ovn-configmaps-ovn-external-gw-config-forbidden-user
  says: 'configmaps "ovn-external-gw-config" is forbidden: User "system:serviceaccount:{sa_ns}:kube-ovn-cni" cannot'
  releases: 'kube-ovn >=1.12.7, kube-ovn <1.12.12'
  lasts: true
  means: kube-ovn-cni of this version is not allowed to read ConfigMap ovn-external-gw-config, so gateway nodes get no bridge to the external network
  cure: 'Check first that neither the nodes nor Ceph use the interface in external-gw-nic of that ConfigMap: it goes into the bridge. Then add get, list and watch on configmaps to ClusterRole system:kube-ovn-cni, as Kube-OVN 1.12.12 and later do; the bridge is created automatically.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:kube-ovn-cni --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["configmaps"],"verbs":["get","list","watch"]}}]''', if: 'if neither the nodes nor Ceph use the interface in external-gw-nic', hazard: loosen-security}
  seen: 'failed to get ovn-external-gw-config, configmaps "ovn-external-gw-config" is forbidden: User "system:serviceaccount:kube-system:kube-ovn-cni" cannot get resource "configmaps" in API group "" in the namespace "kube-system"'
  source: https://github.com/kubeovn/kube-ovn/pull/3902
- id: kube-ovn-create-configure-external-bridge-br-nic
  says: 'failed to create and configure external bridge br-{pn}: nic {nic} does not exist'
  if: ['ProviderNetwork/{pn} spec.exchangeLinkName']
  releases: 'kube-ovn <1.16'
  lasts: true
  means: the NIC {nic} was renamed to br-{pn} by a first attempt (exchangeLinkName), which this version cannot resume, or this node never had it
  cure: 'Check with ip link on the node whether the NIC is called br-{pn} now. If there never was one, name the node in excludeNodes, or the right NIC in customInterfaces: it goes into the bridge, so have a second way into the node. Versions from 1.16.0 resume automatically.'
  risky:
    interrupts: the node is cut off if it is reached over that interface, so work at its console
    advice: If the NIC is called br-{pn}, take it down, give it the name {nic} again and bring it up, then delete the kube-ovn-cni pod there.
  look: ['ProviderNetwork/{pn} spec.defaultInterface']
  run:
  - {disrupts: 'ip link set br-{pn} down && ip link set br-{pn} name {nic} && ip link set {nic} up', on: '{node}', if: 'if the card is called br-{pn} now, at the console', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'after that'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io {pn}', if: 'if the node never had that card', hazard: stop-io}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'failed to create and configure external bridge br-storage: nic eth1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/pull/6374
- id: kube-ovn-exec-nat-gateway-rule-warning-iptables-legacy
  says: 'failed to exec nat gateway rule, err: # Warning: iptables-legacy tables present'
  releases: 'kube-ovn <1.12.22'
  lasts: true
  means: legacy iptables rules exist alongside the new ones on this node, and this version of Kube-OVN mistakes the warning about that for a failure
  cure: 'Update Kube-OVN to 1.12.22 or later; then the gateway works with the same kind of rules as the node.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'E0805 07:12:37.635235 7 vpc_nat_gateway.go:620] failed to exec nat gateway rule, err: # Warning: iptables-legacy tables present, use iptables-legacy-save to see them'
  source: https://github.com/kubeovn/kube-ovn/issues/4364
- id: kube-ovn-exhausted-all-ct-zones
  says: 'exhausted all ct zones'
  means: this node has more logical ports and routers than the kernel has conntrack zones
  cure: 'Move pods to other nodes and remove VPCs and subnets that nobody uses.'
  seen: 'ct_zone|WARN|exhausted all ct zones'
  source: https://github.com/ovn-org/ovn/blob/v26.03.2/controller/ct-zone.c
- id: kube-ovn-failed-find-interface-address
  says: 'failed to find interface by address {ip}'
  in: [kube-ovn-cni]
  lasts: true
  means: 'no interface of this node has {ip}, the address under which Kubernetes knows the node, and Kube-OVN is not told which interface carries its tunnels'
  cure: If the address of the node changed, correct --node-ip of the kubelet and restart it. If the address is translated along the path (NAT), name the interface in the annotation ovn.kubernetes.io/tunnel_interface of the Node. Then delete the kube-ovn-cni pod of this node.
  look: ['Node status.addresses']
  run:
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'if the address is translated on the way'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it changed, once --node-ip is corrected'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'failed to get interface by IP 192.168.10.13: failed to find interface by address 192.168.10.13'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config_linux.go
- id: kube-ovn-failed-mv-cni-config-file
  says: 'failed to mv cni config file'
  in: [kube-ovn-cni]
  lasts: true
  means: kube-ovn-cni cannot write its configuration into the CNI directory on this node, so the node stays NotReady; the reason follows err=
  cure: 'Read-only or missing directory: set the directory that the container runtime of all nodes uses (cni_conf.CNI_CONF_DIR in chart v1, cni.configDirectory in chart v2), for example on k3s. Full disk: remove unused images and old logs, and leave /var/lib/rook as it is. Then delete the kube-ovn-cni pod there.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set cni_conf.CNI_CONF_DIR=<folder>', if: 'if the directory is wrong on all nodes, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set cni.configDirectory=<folder>', if: 'if the directory is wrong on all nodes, with chart v2'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if the disk was full, once it has room'}
  - {reads: 'df -h /etc/cni/net.d', on: '{node}'}
  seen: '"failed to mv cni config file" err="open /etc/cni/net.d/01-kube-ovn.conflist: read-only file system"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/cmd/daemon/cniserver.go
- id: kube-ovn-failed-parse-node-networks-annotation
  says: 'failed to parse node networks annotation'
  lasts: true
  means: annotation ovn.kubernetes.io/node_networks of this node is not valid JSON, so its additional tunnel networks are not used
  cure: 'Write names and addresses into the annotation as {"storage":"10.0.5.11"}, then delete the kube-ovn-cni pod of the node.'
  field: 'Node metadata.annotations.ovn\.kubernetes\.io/node_networks'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'when that is corrected'}
  seen: 'failed to parse node networks annotation "storage=10.0.5.11": invalid character ''s'' looking for beginning of value'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-failed-ping-ovn0-gateway-node-lost-ipv6
  says: failed to ping ovn0 gateway
  if: ['Subnet/join spec.protocol = Dual']
  releases: kube-ovn <1.12.17
  lasts: true
  means: the node lost the IPv6 route of interface ovn0, and this version checks the gateway before it sets that route again
  cure: Upgrade Kube-OVN to 1.11.18 or later, on 1.12 to 1.12.17 or later. Until then add the route by hand on the node ("ip -6 route add" the IPv6 range of the pods via the IPv6 gateway of Subnet join dev ovn0).
  look: ['Subnet/join spec.gateway', 'Subnet/ovn-default spec.cidrBlock']
  run:
  - {changes: 'ip -6 route add <ipv6 range of the pods> via <ipv6 gateway of join> dev ovn0', on: '{node}', if: 'until the upgrade'}
  seen: '"failed to ping ovn0 gateway 100.64.0.1,fd00:100:64::1" err="no available gateway"'
  source: https://github.com/kubeovn/kube-ovn/pull/4127
- id: kube-ovn-failed-replace-address-ovs-bridge-permission-denied
  says: 'failed to replace address "{address}" on OVS bridge {bridge}: permission denied'
  lasts: true
  means: IPv6 is disabled for new interfaces of this node, so the address {address} of its NIC cannot move to the bridge {bridge}
  cure: 'Set net.ipv6.conf.all.disable_ipv6=0 and net.ipv6.conf.default.disable_ipv6=0 with sysctl on the node, persistently in /etc/sysctl.d. The address is on neither interface now: add it to the NIC again with ip addr add, then delete the kube-ovn-cni pod of the node.'
  run:
  - {changes: 'printf ''net.ipv6.conf.all.disable_ipv6=0\nnet.ipv6.conf.default.disable_ipv6=0\n'' > /etc/sysctl.d/99-zz-ipv6.conf && sysctl -p /etc/sysctl.d/99-zz-ipv6.conf', on: '{node}'}
  - {changes: 'ip addr add <address> dev <card>', on: '{node}', if: 'then, with the address and its length'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'failed to replace address "fd00:10::11/64" on OVS bridge br-storage: permission denied'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-failed-run-pinger-destination-operation-not-permitted
  says: 'failed to run pinger for destination {ip}: {...}operation not permitted'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  lasts: true
  means: kube-ovn-controller of this version is not allowed to ping, so it does not notice when a gateway node is lost and keeps sending traffic to it
  cure: Upgrade to 1.13.3 or later. Until then, remove a lost node from gatewayNode of its subnets by hand.
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'until the upgrade, with the gateway nodes that are left'}
  seen: 'failed to run pinger for destination 100.64.0.5: listen ip4:icmp : socket: operation not permitted'
  source: https://github.com/kubeovn/kube-ovn/pull/4847
- id: kube-ovn-failed-set-name-link-file-exists
  says: 'failed to set name of link {nic} to {target}: file exists'
  lasts: true
  means: Kube-OVN is set to rename the NIC {nic} to {target} (exchangeLinkName), but this node already has an interface of that name
  cure: 'Check on the node with ip -d link what created {target}, and whether anything uses it. Have a second way into the node: {nic} may be down now.'
  risky:
    interrupts: the node is cut off if it is reached over that interface, so work at its console
    advice: If nothing uses {target}, remove it, then delete the kube-ovn-cni pod of the node.
  run:
  - {disrupts: 'ip link delete {target}', on: '{node}', if: 'if nothing uses {target}, with a second way into the node', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'ip -d link show {target}', on: '{node}'}
  seen: 'failed to set name of link eth1 to br-storage: file exists'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/init_linux.go
- id: kube-ovn-geneve-requires-ipv6
  says: 'geneve requires ipv6'
  means: IPv6 is disabled in the kernel of this node, and its old kernel cannot create Geneve tunnels without it
  cure: Remove ipv6.disable=1 from the kernel command line of the node, or upgrade the kernel. Then drain and reboot the node.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'geneve requires ipv6, please add ipv6.disable=0 to kernel follow the instruction below:'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-ovs.sh
- id: kube-ovn-index-deletion-too-big
  says: 'Index of deletion too big'
  in: [kube-ovn-cni, cni-server]
  releases: 'kube-ovn <1.14.1'
  lasts: true
  means: this version of Kube-OVN counts the iptables rules of the node wrongly when another network plugin writes there, too
  cure: Upgrade Kube-OVN to 1.13.15, or on 1.14 to 1.14.1 or later. Until then find what writes rules into the same chain, usually the remains of Calico or another network plugin. Remove it only if no pod or Service depends on it, then delete the kube-ovn-cni pod of this node. Do not flush iptables.
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once nothing else writes into the chain'}
  seen: 'failed to delete iptables rule: running [/usr/sbin/iptables -t nat -D PREROUTING 2 --wait]: exit status 1: iptables: Index of deletion too big.'
  source: https://github.com/kubeovn/kube-ovn/pull/5421
- id: kube-ovn-invalid-interface-regex
  says: 'Invalid interface regex {regex}'
  means: the setting for the network interface of the nodes (iface), {regex}, is not a valid pattern
  cure: Correct the chart value for the interface, or --iface of DaemonSet kube-ovn-cni, so that it matches the interfaces that carried the tunnels so far. It takes names or regular expressions, separated by commas, for example eth.*,bond0; a lone asterisk is not valid.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set ''networking.IFACE=<pattern>''', if: 'with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set ''agent.interface=<pattern>''', if: 'with chart v2', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'without Helm, to correct --iface', hazard: stop-io}
  seen: 'Invalid interface regex *eth0'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-kernel-version-3-10-0-862-nat
  says: 'kernel version 3.10.0-862 has a nat related bug'
  means: the kernel of this node has a known bug in NAT, and Kube-OVN refuses to start on it
  cure: Upgrade the kernel of the node to 3.10.0-898 or later, then drain and reboot it.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'kernel version 3.10.0-862 has a nat related bug that will affect ovs function, please update to a version greater than 3.10.0-898'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-ovs.sh
- id: kube-ovn-mkdir-etc-origin-read-only-file-system
  says: 'mkdir /etc/origin: read-only file system'
  lasts: true
  means: the node has a read-only /etc, as on Talos, and Kube-OVN wants to keep its files in /etc/origin
  cure: Check whether Kube-OVN runs on other nodes already. If not, set the directories for OVS, OVN and the IPsec keys in the chart values to places below /var, such as /var/lib/openvswitch, /var/lib/ovn and /var/lib/ovs_ipsec_keys.
  risky:
    loses: in a running cluster the directories change on all nodes, so ovn-central and Open vSwitch start with empty databases; run "kubectl ko nb backup" first
    advice: In a running cluster plan a downtime, and copy the old directories to the new places on every node before the change.
  run:
  - {destroys: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set OPENVSWITCH_DIR=/var/lib/openvswitch --set OVN_DIR=/var/lib/ovn --set OVN_IPSEC_KEY_DIR=/var/lib/ovs_ipsec_keys', if: 'with chart v1, if Kube-OVN runs on no node yet'}
  seen: 'Error: failed to generate container "1a2b" spec: failed to generate spec: failed to mkdir "/etc/origin/ovs_ipsec_keys": mkdir /etc/origin: read-only file system'
  source: https://github.com/kubeovn/kube-ovn/pull/7041
- id: kube-ovn-network-interface-not-exist
  says: 'network interface {iface} not exist'
  in: [kube-ovn-cni, cni-server]
  means: 'the node has no interface {iface}, which Kube-OVN is told to use for its tunnels'
  cure: If only this node has another name for the interface, set annotation ovn.kubernetes.io/tunnel_interface on it.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: If the name is wrong everywhere, correct networking.IFACE (chart v1), agent.interface (chart v2) or --iface of DaemonSet kube-ovn-cni; a comma-separated list and regular expressions are allowed.
  run:
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'if only this node has another name'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.IFACE=<interface>', if: 'for all nodes, with chart v1', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set agent.interface=<interface>', if: 'with chart v2', hazard: stop-io}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'network interface eth1 not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-no-ovn0-address-node-check-kube-ovn
  says: 'no ovn0 address for node {node_name}, please check kube-ovn-controller'
  means: 'kube-ovn-controller has not given node {node_name} an address in the join network yet'
  cure: Bring kube-ovn-controller to Ready and check that Subnet join has free addresses. The node gets its annotations, and kube-ovn-cni continues automatically.
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/join status.v4availableIPs']
  seen: 'no ovn0 address for node instance-1, please check kube-ovn-controller logs'
  source: https://github.com/kubeovn/kube-ovn/issues/467
- id: kube-ovn-ofproto-address-family-not-supported-protocol
  says: 'to ofproto (Address family not supported by protocol)'
  means: the kernel of this node cannot create the tunnel to other nodes, since module geneve (or vxlan) or IPv6 is missing
  cure: Load module geneve on the node and keep it in /etc/modules-load.d; remove ipv6.disable=1 from the kernel command line.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: Then delete the ovs-ovn pod of this node.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe geneve && echo geneve >> /etc/modules-load.d/ovs.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'then, if IPv6 is not disabled and ovn-central is healthy', hazard: stop-io}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'bridge|WARN|could not add network device ovn-faced1-0 to ofproto (Address family not supported by protocol)'
  source: https://github.com/kubeovn/kube-ovn/pull/647
- id: kube-ovn-ping-check-gateway-ip-failed
  says: 'ping check to gateway ip {gateway} failed'
  restart_cures: true
  means: this node cannot reach {gateway}, the gateway of the join network, so Kube-OVN marks it NetworkUnavailable
  cure: Check that Services ovn-nb, ovn-sb and ovn-northd have endpoints, and that this node reaches port 6642. If all nodes are affected, bring ovn-central back.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If only this node is affected, delete its ovs-ovn pod.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)', hazard: stop-io}
  seen: 'NetworkUnavailable True JoinSubnetGatewayUnreachable ping check to gateway ip 100.64.0.1 failed'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-writing-opt-cni-bin-no-space-left
  says: 'error writing ''/opt/cni/bin/{file}'': No space left on device'
  lasts: true
  means: 'the system disk of this node is full, so Kube-OVN cannot install its network plugin there'
  cure: Free up space on the system disk of the node, for example by removing unused images and old logs; leave /var/lib/rook as it is. kube-ovn-cni then starts automatically.
  run:
  - {changes: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if unused images can be pulled again'}
  - {reads: 'df -h /opt/cni/bin', on: '{node}'}
  seen: 'cp: error writing ''/opt/cni/bin/kube-ovn'': No space left on device'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/install-cni.sh
