messages:
- id: multus-adding-link-operation-not-supported
  says: 'adding link: operation not supported'
  lasts: true
  means: the pod has a bandwidth limit, and the kernel of this node has no ifb module, with which the bandwidth plugin sets it
  cure: Run "modprobe ifb" on the node and add ifb to a file under /etc/modules-load.d. Or remove the annotations kubernetes.io/ingress-bandwidth and egress-bandwidth from the pod.
  run:
  - {changes: 'modprobe ifb && echo ifb >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'plugin type="bandwidth" failed (add): adding link: operation not supported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/ifb_creator.go
- id: multus-already-exists-but-not-bridge
  says: '"{bridge}" already exists but is not a bridge'
  means: the node has an interface {bridge} of a different type, so the bridge plugin cannot use it
  cure: Set bridge in spec.config of the NetworkAttachmentDefinition to the name of a real Linux bridge. For an Open vSwitch bridge use the ovs plugin.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'failed to create bridge "br0": "br0" already exists but is not a bridge'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-already-ip-address-different
  says: '"{bridge}" already has an IP address different from'
  means: 'bridge {bridge} of this node still has the address of an older pod range'
  cure: Check on the node whose address bridge {bridge} has. If it is that of the host or of another network, give this network a bridge name of its own. If it is left from before the node rejoined, drain the node (with Ceph in noout) and reboot it.
  risky:
    interrupts: everything on the bridge loses its network, also the node if its own address is there
    advice: 'Instead of the reboot, delete bridge {bridge} on the drained node with ip link delete: the plugin recreates it.'
  look: ['Node spec.podCIDRs']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'if the node has OSDs'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'when Ceph can spare the node'}
  - {disrupts: 'ip link delete {bridge}', on: '{node}', if: 'once it is empty, if the host itself does not use the bridge', hazard: stop-io}
  - {changes: 'kubectl uncordon {node}', if: 'then'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once its OSDs are up again'}
  seen: 'plugin type="bridge" failed (add): failed to set bridge addr: "cni0" already has an IP address different from 10.244.2.1/24'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-another-app-currently-holding-xtables-lock
  says: 'Another app is currently holding the xtables lock'
  weak: true
  means: another program holds the iptables lock for a long time, usually kube-proxy with very many Services or a firewall that rewrites its rules all the time
  cure: 'It is retried, so a single message is harmless. If pods wait long for their network, find the program that rewrites rules and make it do so less often (minSyncPeriod of kube-proxy). Do not stop kube-proxy or the firewall: that can cut off Services, including those of the monitors.'
  seen: 'running [/usr/sbin/iptables -t nat -N CNI-DN-0a1 --wait]: exit status 4: Another app is currently holding the xtables lock. Perhaps you want to use the -w option?'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/ipmasq_iptables_linux.go
- id: multus-backend-requested-but-configuration-contains
  says: 'backend was requested but configuration contains'
  lasts: true
  means: the portmap plugin is set to nftables or iptables, but has options that only the other one supports
  cure: Remove the options that the line names, or remove "backend", so that the plugin chooses automatically.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'nftables backend was requested but configuration contains iptables-specific options [markMasqBit]'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/portmap/main.go
- id: multus-bonding-requires-least-two-links-we
  says: bonding requires at least two links, we have
  lasts: true
  means: the bond network names fewer than two interfaces
  cure: Write two or more entries under links in the NetworkAttachmentDefinition of the bond, such as net1 and net2, and give the pod as many individual networks before the bond.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'failed to retrieve link objects from configuration file (bond-net1), error: bonding requires at least two links, we have 1'
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/258926ad54a78e3dc070ab416cf79055e79c279a/bond/bond.go
- id: multus-bridge-port-error-state
  says: 'bridge port in error state'
  means: the interface of the pod on the bridge did not come up within three seconds
  cure: 'Wait: the kubelet retries, and the pod comes up after a few attempts. If every pod of this node takes minutes, check the load of the node.'
  seen: 'plugin type="flannel" failed (add): failed to delegate add: bridge port in error state: lower-layer-down'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-cannot-set-hairpin-mode-promiscuous-same-time
  says: 'cannot set hairpin mode and promiscuous mode at the same time'
  means: the bridge network has both hairpinMode and promiscMode, which are mutually exclusive
  cure: Remove one of the two from the NetworkAttachmentDefinition.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="bridge" name="storage" failed (add): cannot set hairpin mode and promiscuous mode at the same time'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-container-veth-name-provided-already-exists
  says:
  - 'container veth name provided ({iface}) already exists'
  - 'container veth name ("{iface}") peer provided'
  restart_cures: true
  means: the network namespace of the pod still has {iface} from an earlier attempt that was not cleaned up
  cure: Delete the pod; a new one gets a network namespace of its own. If it fails again, restart the container runtime on {node}. Drain the node first if that is Docker, whose restart can stop all containers.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'systemctl restart containerd', on: '{node}', if: 'if the new pod fails too, with containerd'}
  seen:
  - 'plugin type="bridge" failed (add): container veth name provided (eth0) already exists'
  - 'plugin type="bridge" failed (add): container veth name ("eth0") peer provided ("veth3f1c02ab") already exists'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/link_linux.go
- id: multus-could-not-add-ip-address-permission-denied
  says: 'could not add IP address {ip} to "{bridge}": permission denied'
  means: IPv6 is disabled in the kernel of this node, but bridge {bridge} is set to get the IPv6 address {ip}
  cure: Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node. Waiting pods are retried automatically.
  risky:
    interrupts: new pods on all nodes get no IPv6 address in this network, so check that neither Ceph nor its clients use IPv6
    advice: Or remove the IPv6 range from the network.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, if nothing uses IPv6, to remove the IPv6 range', hazard: stop-io}
  seen: 'plugin type="bridge" failed (add): failed to set bridge addr: could not add IP address fd00:244::1/64 to "cni0": permission denied'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-could-not-add-operation-not-supported
  says: 'could not add "{bridge}": operation not supported'
  lasts: true
  means: the kernel of this node has no bridge module, so the bridge {bridge} cannot be created
  cure: 'Run "modprobe bridge" on the node. If the module is not found, reboot into the installed kernel (drain the node first) or install the package with its extra modules.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe bridge', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'failed to create bridge "cni0": could not add "cni0": operation not supported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-could-not-fetch-generation-id-permission-denied
  says: 'Could not fetch rule set generation id: Permission denied'
  lasts: true
  means: 'the container runs iptables without the capability NET_ADMIN'
  cure: 'Give the container the capability NET_ADMIN (securityContext.capabilities.add), or privileged: true, and let it run as root. The Pod Security level of the namespace must allow that.'
  look: ['Object spec.containers.*.securityContext']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'unless a chart or an operator owns it', hazard: loosen-security}
  seen: 'iptables v1.8.11 (nf_tables): Could not fetch rule set generation id: Permission denied (you must be root)'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/ipmasq_iptables_linux.go
- id: multus-could-not-fetch-rule-set-generation-id
  says: 'Could not fetch rule set generation id: Invalid argument'
  lasts: true
  means: 'iptables needs the kernel module nf_tables, and the running kernel does not have it'
  cure: 'Drain and reboot the node if its kernel was updated since it started: the modules of the running kernel are gone then. Otherwise load nf_tables, or drain the node, switch it to iptables-legacy and reboot it.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe nf_tables', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'plugin type="portmap" failed (add): running [/usr/sbin/iptables -t nat -C CNI-HOSTPORT-DNAT --wait]: exit status 3: iptables v1.8.10 (nf_tables): Could not fetch rule set generation id: Invalid argument'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/ipmasq_iptables_linux.go
- id: multus-dadfailed-state
  says: 'in DADFAILED state'
  means: another machine in this network already uses the IPv6 address that the pod was given
  cure: 'Exclude the addresses of other machines from the range (exclude in whereabouts), and never use one host-local range on several nodes. Delete the pod so that it gets another address.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once the address is excluded'}
  seen: 'link net1 has address fd00:20::5 in DADFAILED state'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/addr_linux.go
- id: multus-duplicated-sysctl-keys-not-allowed
  says: 'duplicated sysctl keys are not allowed'
  means: the tuning section of the NetworkAttachmentDefinition names the same kernel setting twice
  cure: Remove one of the two entries under sysctl in spec.config. Waiting pods are retried automatically.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="tuning" failed (add): duplicated sysctl keys are not allowed'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- id: multus-enable-forwarding-open-proc-sys-read-only
  says: 'failed to enable forwarding: open /proc/sys/{path}: read-only file system'
  means: 'the network plugin may not change kernel settings here: the node is itself a container, or the network daemon that calls the plugin does not run privileged'
  cure: Run the container of the node, or the daemon (kube-multus-ds), privileged, as its manifest does. Or, if no pod of the network needs the bridge as its gateway, set net.ipv4.ip_forward to 1 on the host and isGateway to false in the network.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.securityContext']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the Multus daemon is not privileged', hazard: loosen-security}
  - {changes: 'sysctl -w net.ipv4.ip_forward=1', on: '{node}', if: 'or, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'and with that, if no pod needs the bridge as its gateway, to set isGateway to false'}
  seen: 'plugin type="bridge" failed (add): failed to enable forwarding: open /proc/sys/net/ipv4/ip_forward: read-only file system'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-failed-add-default-route-network-unreachable
  says: 'Failed to add default route to {gateway}: network is unreachable'
  means: the sbr plugin is set to route through {gateway}, which is not in the range that the pod gets in this network
  cure: Correct gateway in the ipam section of the NetworkAttachmentDefinition (or gateways of the sbr section) to an address inside the range.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="sbr" failed (add): Failed to add default route to 192.168.30.1: network is unreachable'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/sbr/main.go
- id: multus-failed-confirm-link-exists
  says: 'failed to confirm that link ({link}) exists'
  lasts: true
  means: the bond network is set to bond the interface {link}, which the pod does not have yet
  cure: In annotation k8s.v1.cni.cncf.io/networks list the networks of the individual interfaces first and the bond last, and write their interface names (net1, net2) under links of the bond. Set linksInContainer to true.
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to retrieve link objects from configuration file (&{}), error: failed to confirm that link (net1) exists, error: Link not found'
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/258926ad54a78e3dc070ab416cf79055e79c279a/README.md
- id: multus-failed-connect-bridge-exchange-full
  says: 'failed to connect "{veth}" to bridge {bridge}: exchange full'
  lasts: true
  means: 'bridge {bridge} of this node has as many ports as the kernel allows, about 1000'
  cure: Move pods to other nodes first. Then lower maxPods of the kubelet of this node below 1000, but not below the number of pods that still run there.
  look: ['Node status.capacity.pods']
  seen: 'plugin type="bridge" failed (add): failed to connect "veth1f2e" to bridge cni0: exchange full'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go'
- id: multus-failed-find-bridge
  says: 'failed to find bridge {bridge}'
  lasts: true
  means: the Open vSwitch that the ovs plugin queries on this node has no bridge {bridge}, which the NetworkAttachmentDefinition names
  cure: 'Create it on every node ("ovs-vsctl add-br {bridge}"); the plugin creates no bridges. If it is there, a second Open vSwitch runs on the node: set socket_file in /etc/cni/net.d/ovs.d/ovs.conf to the database that has the bridge.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ovs-vsctl add-br {bridge}', on: '{node}', if: 'if no Open vSwitch of the node has it, and likewise on every node'}
  - {reads: 'ovs-vsctl list-br', on: '{node}'}
  seen: 'error adding container to network "work-network": failed to find bridge ovs-br1'
  source: https://github.com/k8snetworkplumbingwg/ovs-cni/issues/223
- id: multus-failed-find-host-device
  says: 'failed to find host device'
  means: the NIC that the NetworkAttachmentDefinition moves into the pod is not on this node, or another pod has it
  cure: 'Check whether the node has the NIC, and whether another pod holds it. One NIC serves one pod only: for several Ceph daemons per node use macvlan or SR-IOV.'
  risky:
    interrupts: host-device takes the NIC away from the node, so never name one that the node itself uses
    advice: If the definition is wrong, correct device, hwaddr or pciBusID in spec.config of the NetworkAttachmentDefinition to an unused NIC.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'with a NIC that no node uses itself', hazard: stop-io}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="host-device" failed (add): failed to find host device: failed to find "ens2f1": Link not found'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- id: multus-failed-locate-iptables
  says: 'failed to locate iptables:'
  lasts: true
  means: the network masquerades addresses (ipMasq), and iptables is not installed on the node
  cure: 'Install iptables on the node. On systems that only have nftables, set "ipMasqBackend": "nftables" in the bridge configuration, with CNI plugins 1.6 or later.'
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install iptables', on: '{node}', if: 'on Debian and Ubuntu'}
  - {changes: 'dnf install iptables-nft', on: '{node}', if: 'on RHEL 9 and its kin'}
  seen: 'plugin type="bridge" failed (add): failed to locate iptables: exec: "iptables": executable file not found in $PATH'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/ipmasq_iptables_linux.go
- id: multus-failed-move-tempns-invalid-argument
  says: 'failed to move "{device}" to tempNS: invalid argument'
  means: the NetworkAttachmentDefinition is set to move {device} into the pod, but the kernel never moves a bond or a bridge out of the host
  cure: 'Use macvlan or ipvlan with master {device} instead of host-device. Several Ceph daemons of a node can then share it, too.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="host-device" failed (add): failed to move link failed to move "bond0" to tempNS: invalid argument'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- id: multus-if-burst-set-rate-must-also
  says: 'if burst is set, rate must also be set'
  means: the bandwidth plugin of the network is given a burst without the rate (ingressRate or egressRate) that belongs to it
  cure: Add ingressRate or egressRate next to it in spec.config, or remove the limit.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="bandwidth" failed (add): if burst is set, rate must also be set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- id: multus-if-rate-set-burst-must-also
  says: 'if rate is set, burst must also be set'
  means: the bandwidth plugin of the network is given a rate (ingressRate or egressRate) without the burst that belongs to it
  cure: Add ingressBurst or egressBurst next to it in spec.config, or remove the limit.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="bandwidth" failed (add): if rate is set, burst must also be set'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- id: multus-interface-needs-set-ingress-policy
  says: 'interface needs to be set for ingress policy'
  lasts: true
  means: the CNI configuration has an ingressPolicy for the firewall plugin, but no bridge plugin before it
  cure: Put the bridge plugin first in the list of the NetworkAttachmentDefinition, or remove ingressPolicy.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'interface needs to be set for ingress policy "same-bridge", make sure to chain "firewall" plugin with "bridge"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/firewall/ingresspolicy.go
- id: multus-invalid-net-sysctl-key
  says: 'invalid net sysctl key: "{key}"'
  means: the tuning plugin is set to set the kernel setting {key}, and it may change only those under net
  cure: Remove it from sysctl in the NetworkAttachmentDefinition. Set it on the node in /etc/sysctl.d only if it suits everything that runs there, including Ceph.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="tuning" failed (add): invalid net sysctl key: "kernel/shmmax"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- id: multus-link-still-tentative-addresses-after
  says: 'link {iface} still has tentative addresses after'
  lasts: true
  means: the node could not finish checking whether the IPv6 address of {iface} is free, usually because the network sends its own packets back
  cure: Look for a loop or a mirror port on the switch, for bond members that repeat multicast, and for a second host with the same address. With addresses that are definitely unique, set net.ipv6.conf.default.accept_dad=0 with the tuning plugin.
  seen: 'failed to settle addresses for "net1": link net1 still has tentative addresses after 10 seconds'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/pkg/ip/addr_linux.go
- id: multus-missing-prevresult-earlier-plugin
  says: 'missing prevResult from earlier plugin'
  means: the network consists of the firewall plugin alone, which only adds rules for an interface that another plugin created
  cure: 'Write the configuration as a list: "plugins": [ first the plugin that creates the interface (bridge, ptp), then firewall ]. A storage network of macvlan needs no firewall.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="firewall" failed (add): missing prevResult from earlier plugin'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/firewall/firewall.go
- id: multus-must-called-chained-plugin
  says: 'must be called as chained plugin'
  lasts: true
  means: the network uses a helper such as portmap, bandwidth or firewall alone, but such a plugin only adds to what another one created
  cure: 'Write the configuration as a list: "plugins": [ first the plugin that creates the interface (bridge, macvlan), then the helper ].'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error adding container to network "web": plugin type="portmap" failed (add): must be called as chained plugin'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/portmap/main.go
- id: multus-neither-iptables-nor-ip6tables-usable
  says: 'neither iptables nor ip6tables is usable'
  means: the portmap plugin finds no working iptables on this node
  cure: Install iptables on the node or load the modules ip_tables and nf_tables; after an OS upgrade nodes often switch to nftables only. Waiting pods are retried automatically.
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'modprobe -a ip_tables nf_tables', on: '{node}', if: 'if iptables is installed'}
  - {reads: 'iptables --version', on: '{node}'}
  seen: 'plugin type="portmap" failed (add): neither iptables nor ip6tables is usable'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/portmap/portmap_iptables.go
- id: multus-no-net-directory-under-pci-device
  says: 'no net directory under pci device {pci}'
  lasts: true
  means: 'the device {pci} that the pod is set to get has no network interface at the moment: it is bound to another driver, such as vfio-pci, or already in another pod'
  cure: Check which driver holds the device. If no pod or virtual machine uses it, bind it to its network driver again. Or use a resource whose devices are meant for the kernel.
  run:
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'failed to find host device: no net directory under pci device 0000:3b:02.1'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- id: multus-open-iptables-exec-executable-file-not-found
  says: 'failed to open iptables: exec: "iptables": executable file not found'
  lasts: true
  means: a pod requires a host port, and the iptables binary, with which the portmap plugin opens it, is not installed on this node
  cure: Install iptables (or iptables-nft, xtables-nft) on the node; the pod then starts automatically. Until then each attempt uses one more address of the node, so stop the pod if that persists.
  look: ['Node status.nodeInfo.osImage']
  run:
  - {changes: 'apt-get install iptables', on: '{node}', if: 'on Debian and Ubuntu'}
  - {changes: 'dnf install iptables-nft', on: '{node}', if: 'on RHEL 9 and its kin'}
  seen: 'plugin type="portmap" failed (add): failed to open iptables: exec: "iptables": executable file not found in $PATH'
  source: https://github.com/rancher/rke2-docs/blob/056d04b52c96c74c90bb845028f4d29f5c67137a/docs/known_issues.md
- id: multus-plugin-type-bandwidth-add-create-qdisc-no-such
  says: 'plugin type="bandwidth" failed (add): create qdisc: no such file or directory'
  lasts: true
  means: the pod has a bandwidth limit, and the kernel of this node has no sch_tbf module, which enforces it
  cure: Run "modprobe sch_tbf" on the node; install the package with the extra kernel modules if it is not found. Or remove the bandwidth annotations from the pod.
  run:
  - {changes: 'modprobe sch_tbf', on: '{node}'}
  seen: 'plugin type="bandwidth" failed (add): create qdisc: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/ifb_creator.go
- id: multus-plugin-type-tuning-open-proc-sys-no-such
  says: 'plugin type="tuning"{...}open /proc/sys/{path}: no such file or directory'
  means: 'the NetworkAttachmentDefinition sets the kernel setting {path}, which the kernel of this node does not have'
  cure: Correct its name under sysctl in the tuning section of spec.config (dots instead of slashes, IFNAME for the name of the interface), or remove it. Settings for IPv6 exist only where the node has IPv6 enabled.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="tuning" name="public-net" failed (add): open /proc/sys/net/ipv4/conf/net1/arp_filte: no such file or directory'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- id: multus-plugin-type-tuning-required-prevresult-missing
  says: 'plugin type="tuning"{...}Required prevResult missing'
  means: the network consists of the tuning plugin alone, which only changes an interface that another plugin created
  cure: 'Write spec.config of the NetworkAttachmentDefinition as a list: "plugins": [ first the plugin that creates the interface (macvlan, bridge), then tuning ].'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="tuning" name="public-net" failed (add): Required prevResult missing'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
- id: multus-requested-mtu-bond-bigger
  says: The requested MTU for bond is bigger than that of the
  lasts: true
  means: the bond network requests a larger MTU than its member interfaces support
  cure: If the bond works on other nodes, drain this one and raise the MTU of its interfaces (physical NIC, then virtual functions, then bond). If no pod uses the network yet, you can lower mtu in the NetworkAttachmentDefinition of the bond instead.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: invalid MTU (9000). The requested MTU for bond is bigger than that of the slave link (net1), slave MTU (1500)
  source: https://github.com/k8snetworkplumbingwg/bond-cni/blob/258926ad54a78e3dc070ab416cf79055e79c279a/bond/bond.go
- id: multus-set-up-nftables-rules-port-mappings-operation
  says: 'unable to set up nftables rules for port mappings: {...}Operation not supported'
  lasts: true
  means: the portmap plugin in version 1.6.0 writes a rule for nftables that many kernels refuse
  cure: 'Install version 1.6.1 or later of the CNI plugins on the node (file portmap in its plugin directory); or set backend: iptables for portmap in the configuration of the network.'
  seen: 'plugin type="portmap" failed (add): unable to set up nftables rules for port mappings: /dev/stdin:13:1-182: Error: Could not process rule: Operation not supported'
  source: https://github.com/containernetworking/plugins/issues/1115
- id: multus-specify-either-device-hwaddr-kernelpath-pcibusid
  says: 'specify either "device", "hwaddr", "kernelpath" or "pciBusID"'
  means: the NetworkAttachmentDefinition of type host-device names no NIC, and the pod got none from a device plugin
  cure: Where a device plugin hands out the NICs, set annotation k8s.v1.cni.cncf.io/resourceName of the NetworkAttachmentDefinition and request that resource in the pod. Otherwise find an interface that no node uses itself.
  risky:
    interrupts: host-device takes the NIC away from the node, so never name one that the node itself uses
    advice: Set device in spec.config to that interface.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'to set device to a NIC that no node uses itself', hazard: stop-io}
  - {changes: 'kubectl -n {nad_ns} annotate network-attachment-definitions {nad} k8s.v1.cni.cncf.io/resourceName=<resource> --overwrite', if: 'or, with a device plugin'}
  seen: 'plugin type="host-device" failed (add): specify either "device", "hwaddr", "kernelpath" or "pciBusID"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- id: multus-sysctl-not-allowed-only-following-sysctls
  says: 'Sysctl {sysctl} is not allowed. Only the following sysctls are allowed'
  means: the tuning plugin may not set {sysctl} on this node
  cure: Remove {sysctl} from the tuning section of the NetworkAttachmentDefinition, or add it to /etc/cni/tuning/allowlist.conf on every node.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'Sysctl net.core.somaxconn is not allowed. Only the following sysctls are allowed: [^net.ipv4.conf.IFNAME.arp_filter$]'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/tuning/tuning.go
