messages:
- id: multus-cannot-find-valid-master-cni-config
  says: 'cannot find valid master CNI config in'
  means: there is no default network configuration in /etc/cni/net.d of this node, so thin Multus cannot write its own
  cure: Bring the pod of the default network on this node to Running; it writes the file. If it is running, point --multus-autoconfig-dir and the host path of volume cni in DaemonSet kube-multus-ds to the directory it writes to, then restart the Multus pods.
  look: ['DaemonSet/kube-multus-ds spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-multus-ds', if: 'if the pod of the default network is running and writes to another directory'}
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to create multus config: cannot find valid master CNI config in "/host/etc/cni/net.d"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-cannot-get-cniversion-master-cni-config-file
  says: 'cannot get cniVersion in master CNI config file "{file}"'
  lasts: true
  means: 'the configuration of the default network on this node, {file}, has no cniVersion, which Multus needs'
  cure: 'Add "cniVersion": "0.3.1" to {file} through whatever writes it (the ConfigMap or chart of the default network), then delete the Multus pod of the node. If the file belongs to a network that was removed, delete the file.'
  run:
  - {changes: 'rm /etc/cni/net.d/<file>', on: '{node}', if: 'if the file belongs to a network that was removed'}
  - {disrupts: 'kubectl delete pod -A -l app=multus --field-selector spec.nodeName={node}', if: 'once the file has a cniVersion or is gone'}
  seen: 'failed to create multus config: cannot get cniVersion in master CNI config file "/host/etc/cni/net.d/10-flannel.conflist": <nil>'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-chained-master-failure-prevresult-lacks-single-named
  says: 'chained master failure. PrevResult lacks a single named interface'
  means: the ipvlan network has no master, and the plugin before it in the list did not create exactly one interface to build on
  cure: Set the host interface in master of the NetworkAttachmentDefinition.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'error adding container to network "storage": chained master failure. PrevResult lacks a single named interface'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/ipvlan/ipvlan.go
- id: multus-cni-version-while-master-plugin
  says: 'Multus cni version is "{wanted}" while master plugin cni version is'
  means: the argument --cni-version of Multus differs from the cniVersion of the default network
  cure: Remove --cni-version from the arguments of DaemonSet kube-multus-ds; Multus then takes the version of the default network automatically.
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.args']
  seen: 'failed to create multus config: Multus cni version is "0.3.1" while master plugin cni version is "1.0.0"'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/cmd/thin_entrypoint/main.go
- id: multus-container-interface-no-veth-peer
  says: 'container interface {iface} has no veth peer'
  means: the network limits the bandwidth of {iface}, and the bandwidth plugin can do so only with bridge interfaces, not with macvlan or ipvlan
  cure: Remove bandwidth from the plugins in spec.config of the NetworkAttachmentDefinition. Ceph has its own limits for recovery, and switches can limit a port.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="bandwidth" failed (add): container interface net1 has no veth peer: interface "net1" was not a veth interface'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/meta/bandwidth/main.go
- id: multus-failed-create-ipvlan-device-resource-busy
  says: 'failed to create ipvlan: device or resource busy'
  means: the master interface is already in use as port of a bridge or bond, or as master of macvlan interfaces
  cure: If every node has the bridge or bond, set it as master in the NetworkAttachmentDefinition instead of its member. Never use macvlan and ipvlan on the same master. The change applies to pods that are created afterwards.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/ipvlan/ipvlan.go
- id: multus-failed-create-ipvlan-operation-not-supported
  says: 'failed to create ipvlan: operation not supported'
  lasts: true
  means: the kernel of this node has no ipvlan module
  cure: Load it with "modprobe ipvlan" and write ipvlan into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra kernel modules, such as linux-modules-extra on Ubuntu.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe ipvlan && echo ipvlan >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'plugin type="ipvlan" failed (add): failed to create ipvlan: operation not supported'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/ipvlan/ipvlan.go'
- id: multus-failed-create-macvlan-cannot-assign-requested
  says: 'failed to create macvlan: cannot assign requested address'
  lasts: true
  means: 'the MAC address that the annotation gives the pod is not unicast: its first byte is odd, which marks multicast'
  cure: 'Choose a MAC whose first byte is 02, 06, 0a or 0e, in the field mac of annotation k8s.v1.cni.cncf.io/networks, or leave mac out. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: cannot assign requested address'
  source: 'https://github.com/k8snetworkplumbingwg/multus-cni/issues/1378'
- id: multus-failed-create-macvlan-device-resource-busy
  says: 'failed to create macvlan: device or resource busy'
  means: the master interface is already used in another way, as port of a bridge or bond, or as master of ipvlan interfaces
  cure: If every node has the bridge or bond, set it as master in the NetworkAttachmentDefinition instead of its member. Never use macvlan and ipvlan on the same master. The change applies to pods that are created afterwards.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: device or resource busy'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go
- id: multus-failed-create-macvlan-operation-not-supported
  says: 'failed to create macvlan: operation not supported'
  lasts: true
  means: the kernel of this node has no macvlan module
  cure: Load it with "modprobe macvlan" and write macvlan into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra kernel modules, such as linux-modules-extra on Ubuntu.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe macvlan && echo macvlan >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'plugin type="macvlan" failed (add): failed to create macvlan: operation not supported'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go'
- id: multus-failed-create-vlan-file-exists
  says: 'failed to create vlan: file exists'
  lasts: true
  means: 'this VLAN id is in use on the master interface already, by the host or by another pod, and one interface carries each id once'
  cure: 'Let the host have the VLAN interface, such as eth1.20, and change the NetworkAttachmentDefinition to type macvlan with that interface as master. All pods of a node can then share it.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to create vlan: file exists'
  source: 'https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go'
- id: multus-failed-create-vlan-operation-not-supported
  says: 'failed to create vlan: operation not supported'
  lasts: true
  means: the kernel of this node has no 8021q module, which VLAN interfaces need
  cure: Load it with "modprobe 8021q" and write 8021q into /etc/modules-load.d/cni.conf. If it is not found, install the package with the extra kernel modules.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe 8021q && echo 8021q >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'plugin type="vlan" failed (add): failed to create vlan: operation not supported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go
- id: multus-failed-find-cluster-master-cni-plugin
  says: 'failed to find the cluster master CNI plugin'
  means: there is no default network configuration in /etc/cni/net.d of this node, so the Multus daemon has nothing to delegate to
  cure: Bring the pod of the default network (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes the file. If it is running, set multusAutoconfigDir in ConfigMap multus-daemon-config to the directory that it writes to (k3s uses another one). The Multus pod then recovers at its next restart.
  possible_fields: ['ConfigMap/multus-daemon-config data.daemon-config\.json']
  run:
  - {reads: 'ls -l /etc/cni/net.d', on: '{node}'}
  seen: 'failed to create the configuration manager for the primary CNI plugin: failed to find the cluster master CNI plugin …'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/server/config/manager.go
- id: multus-failed-lookup-master-link-not-found
  says: 'failed to lookup master "{master}": Link not found'
  means: 'the node has no network interface {master}, which the NetworkAttachmentDefinition names as master'
  cure: 'Give the storage interface of this node the name {master}: as an altname, or by renaming it (netplan, udev) with the node drained. If no node has that name, correct master in spec.config of the NetworkAttachmentDefinition. Keep the pods off nodes without that interface.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link property add dev <interface> altname {master}', on: '{node}', if: 'if the node has the card under another name, until its next boot'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'plugin type="ipvlan" failed (add): failed to lookup master "eth1": Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/424
- id: multus-invalid-mtu-must-0-master
  says: 'invalid MTU {mtu}, must be [0, master MTU({most})]'
  means: the NetworkAttachmentDefinition requests MTU {mtu}, but the master interface of this node has only {most}
  cure: If the other nodes and the switch carry {mtu}, drain this node and set the MTU of its master interface and switch port to that; the link may go down briefly. All nodes of the storage network need the same value.
  risky:
    interrupts: running pods keep the old MTU, and their large packets to new pods are dropped, which hangs Ceph until all are recreated; plan a downtime
    advice: Or lower mtu in spec.config to {most}.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set dev <master interface> mtu {mtu}', on: '{node}', if: 'if the switch and the other nodes carry {mtu}, until the next boot'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to lower mtu to {most} for all nodes', hazard: stop-io}
  seen: 'plugin type="macvlan" failed (add): invalid MTU 9000, must be [0, master MTU(1500)]'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go
- id: multus-invalid-vlan-id-must-between
  says: 'invalid VLAN ID {id} (must be between'
  lasts: true
  means: the NetworkAttachmentDefinition has VLAN ID {id}, which is not valid
  cure: 'Set vlanId (vlan for type bridge) in spec.config to the number that the switch uses, between 1 and 4094.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'invalid VLAN ID 4097 (must be between 0 and 4095 inclusive)'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go
- id: multus-master-field-required-specifies-host-interface-name
  says: '"master" field is required. It specifies the host interface name'
  lasts: true
  means: the NetworkAttachmentDefinition creates a VLAN but does not specify on which interface of the node
  cure: 'Add master with the name of the interface to spec.config, and vlanId with the number. The VLAN interface itself need not exist on the node.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="vlan" failed (add): "master" field is required. It specifies the host interface name to create the VLAN for'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go
- id: multus-no-default-route-interface-found
  says: 'no default route interface found'
  means: the NetworkAttachmentDefinition names no master interface, and the node has no default route to choose one by
  cure: 'Write the name of the storage interface as master into spec.config of the NetworkAttachmentDefinition.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="macvlan" failed (add): no default route interface found'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go
- id: multus-plugin-type-macvlan-add-link-not-found
  says: 'plugin type="macvlan"{...}failed (add): Link not found'
  means: the node has no network interface with the name that master in the NetworkAttachmentDefinition specifies
  cure: 'Give the storage interface of this node that name: as an altname, or by renaming it with the node drained. If no node has that name, correct master in spec.config of the NetworkAttachmentDefinition. Waiting pods are retried automatically.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'error adding container to network "public-net": plugin type="macvlan" name="public-net" failed (add): Link not found'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/581
- id: multus-plugin-type-vlan-add-link-not-found
  says: 'plugin type="vlan"{...}failed (add): Link not found'
  means: the node has no network interface with the name that master in the NetworkAttachmentDefinition specifies for its VLAN
  cure: 'Give the storage interface of this node that name: as an altname, or by renaming it with the node drained. If no node has that name, correct master in spec.config of the NetworkAttachmentDefinition. Waiting pods are retried automatically.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'error adding container to network "public-net": plugin type="vlan" name="public-net" failed (add): Link not found'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/vlan/vlan.go
- id: multus-setup-vlan-tag-interface-operation-not-supported
  says: 'failed to setup vlan tag on interface "{iface}": operation not supported'
  means: 'the NetworkAttachmentDefinition puts pods on a VLAN of the bridge, and the kernel of this node cannot filter VLANs on bridges'
  cure: Use a kernel with CONFIG_BRIDGE_VLAN_FILTERING, as the usual distributions have. Or create a VLAN interface on the node and set it as master of a macvlan network instead.
  look: ['Node status.nodeInfo.kernelVersion']
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="bridge" failed (add): failed to setup vlan tag on interface "veth1a2b": operation not supported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/bridge/bridge.go
- id: multus-unknown-ipvlan-mode
  says: 'unknown ipvlan mode'
  means: mode in the NetworkAttachmentDefinition is not one that ipvlan supports
  cure: 'Set mode in spec.config to l2 (the usual one), l3 or l3s.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="ipvlan" failed (add): unknown ipvlan mode: "bridge"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/ipvlan/ipvlan.go
- id: multus-unknown-macvlan-mode
  says: 'unknown macvlan mode'
  means: mode in the NetworkAttachmentDefinition is not one that macvlan supports
  cure: 'Set mode in spec.config to bridge; private, vepa and passthru keep Ceph pods of one node from talking to each other.'
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="macvlan" failed (add): unknown macvlan mode: "l2"'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/macvlan/macvlan.go
