messages:
- id: multus-already-exists-interface-other
  says: 'already exists for an interface other than'
  means: a dead pod left its interface with the same address on the node, so Calico cannot assign the address to the new pod
  cure: 'Find the interface that the end of the message names, and check whether a running pod on {node} has that address. If so, the address was assigned twice: delete the newer pod and run "calicoctl ipam check".'
  risky:
    interrupts: a running pod loses its network with its interface, so check that none uses it
    advice: If no pod has the address, delete the interface with "ip link delete"; the pod then starts automatically.
  run:
  - {disrupts: 'ip link delete <interface>', on: '{node}', if: 'if no running pod of the node has that address', hazard: stop-io}
  - {reads: 'calicoctl ipam check', if: 'if one has it, after the newer pod is deleted'}
  - {reads: 'ip route | grep cali', on: '{node}'}
  seen: 'plugin type="calico" failed (add): error adding host side routes for interface: cali0a1b2c3d, error: route (Ifindex: 51, Dst: 10.244.3.17/32, Scope: link) already exists for an interface other than ''cali0a1b2c3d'': route (Ifindex: 12, Dst: 10.244.3.17/32, Scope: link, Iface: cali9f8e7d6c)'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/dataplane/linux/dataplane_linux.go
- id: multus-auto-detect-host-mtu-no-interfaces-matched
  says: 'Failed to auto-detect host MTU - no interfaces matched the MTU interface pattern'
  in: [calico, canal]
  weak: true
  lasts: true
  means: Calico does not recognize the names of the NICs of this node, so it guesses an MTU of 1460, which is too large in a VPN and too small for jumbo frames
  cure: 'Set mtuIfacePattern in FelixConfiguration default to a pattern that matches the NICs of all nodes (for example ^((en|wl|ww|sl|ib)[opsx].*|eth.*|bond.*)). Or set the MTU by hand, to at most the smallest between any two nodes less the tunnel header: spec.calicoNetwork.mtu of Installation default, or veth_mtu in ConfigMap calico-config. Pods pick it up when they are recreated.'
  run:
  - {reads: 'ip link', on: '{node}'}
  seen: 'Failed to auto-detect host MTU - no interfaces matched the MTU interface pattern. To use auto-MTU, set mtuIfacePattern to match your host''s interfaces'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/dataplane/linux/int_dataplane.go
- id: multus-bgp-not-established
  says: 'BGP not established with'
  in: [calico-node, calico, canal, Unhealthy]
  means: 'calico-node cannot exchange routes with other nodes: port 179 is closed, or Calico picked the address of the wrong interface'
  cure: Open TCP port 179 between the nodes. Check whether the annotation projectcalico.org/IPv4Address of each node is the address of the right interface.
  risky:
    interrupts: the rule applies to all nodes, and one that picks a wrong address or none cuts off their pods, so check it against every node first
    advice: If an address is wrong, set nodeAddressAutodetectionV4 in Installation default (or IP_AUTODETECTION_METHOD of calico-node) to the right interface.
  look: ['Node metadata.annotations.projectcalico\.org/IPv4Address']
  run:
  - {disrupts: 'kubectl edit installations.operator.tigera.io default', if: 'if the address is wrong, with the Tigera operator', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=interface=<interface>', if: 'if it is wrong, without the operator (restarts every calico-node pod)', hazard: stop-io}
  - {reads: 'nc -zv -w 3 <address of another node> 179', on: '{node}', if: 'to try the port'}
  seen: 'calico/node is not ready: BIRD is not ready: BGP not established with 192.168.10.172 '
  source: https://github.com/projectcalico/calico/issues/6546
- id: multus-bpf-dataplane-mode-enabled-but-not-supported
  says: 'BPF dataplane mode enabled but not supported by the kernel'
  lasts: true
  means: 'Calico is set to its eBPF mode, which the kernel of this node is too old for; without kube-proxy pods here reach no Service'
  cure: Drain this node when Ceph can spare it, and upgrade its kernel to the version that the end of the line requires, or a later one. Until then keep new pods off the node.
  risky:
    interrupts: switching the dataplane restarts every calico-node pod and can break open connections, including those of Ceph, so do it in a maintenance window
    advice: 'To switch the whole cluster back instead, start kube-proxy again, then set linuxDataplane: Iptables in Installation default.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'kubectl cordon {node}', if: 'to keep new pods off the node'}
  - {disrupts: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"linuxDataplane":"Iptables"}}}''', if: 'or, once kube-proxy runs again (restarts every calico-node pod)', hazard: stop-io}
  seen: '[ERROR][62] felix/daemon.go 376: BPF dataplane mode enabled but not supported by the kernel.  Disabling BPF mode. error=kernel is too old (have: 4.15.0 but want at least: 5.3.0)'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/daemon/daemon.go
- id: multus-calico-currently-not-ready-process-requests
  says: 'Calico is currently not ready to process requests'
  means: an upgrade or migration of Calico locked its data and has not unlocked it
  cure: Finish the upgrade. If none is running any more, set datastoreReady in ClusterInformation default to true (calicoctl datastore migrate unlock). Waiting pods start automatically.
  run:
  - {changes: 'calicoctl datastore migrate unlock', if: 'only if no upgrade or migration runs any more'}
  seen: 'plugin type="calico" failed (add): Calico is currently not ready to process requests'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/plugin/plugin.go
- id: multus-calico-node-already-using-ipv4-address
  says: "Calico node '{other}' is already using the IPv4 address {address}."
  means: 'two nodes claim {address}: Calico detected a shared address (a virtual IP or bridge), or node {other} was renamed'
  cure: Check whether the machine {other} still exists. If not, delete its Calico node object. If it does, find the interface on which both nodes have {address}.
  risky:
    interrupts: the rule applies to all nodes, and one that picks a wrong address or none cuts off their pods, so check it against every node first
    advice: 'Make address detection skip the shared interface (skip-interface, or kubernetes: NodeInternalIP) and restart calico-node.'
  look: ['Node/{other} status.addresses']
  run:
  - {disrupts: 'calicoctl delete node {other}', if: 'only if the machine {other} no longer exists', hazard: stop-io}
  - {disrupts: 'kubectl edit installations.operator.tigera.io default', if: 'otherwise, with the Tigera operator, to set nodeAddressAutodetectionV4', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'or without it (restarts every calico-node pod)', hazard: stop-io}
  seen: "Calico node 'worker-1' is already using the IPv4 address 10.0.0.5."
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-calico-node-already-using-ipv6-address
  says: 'Calico node ''{other}'' is already using the IPv6 address {address}.'
  means: 'two nodes claim {address}: Calico detected a shared address (a virtual IP or bridge), or node {other} was renamed'
  cure: Check whether the machine {other} still exists. If not, delete its Calico node object. If it does, find the interface on which both nodes have {address}.
  risky:
    interrupts: the rule applies to all nodes, and one that picks a wrong address or none cuts off their pods, so check it against every node first
    advice: 'Make address detection skip the shared interface (skip-interface, or kubernetes: NodeInternalIP) and restart calico-node.'
  look: ['Node/{other} status.addresses']
  run:
  - {disrupts: 'calicoctl delete node {other}', if: 'only if the machine {other} no longer exists', hazard: stop-io}
  - {disrupts: 'kubectl edit installations.operator.tigera.io default', if: 'otherwise, with the Tigera operator, to set nodeAddressAutodetectionV6', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'or without it (restarts every calico-node pod)', hazard: stop-io}
  seen: 'Calico node ''node-b'' is already using the IPv6 address fd00::5.'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-cannot-allocate-new-block-due-per-host
  says: 'cannot allocate new block due to per host block limit'
  means: this node has as many Calico address blocks as maxBlocksPerHost allows (20 where it is not set), and all are full
  cure: 'Raise maxBlocksPerHost in IPAMConfig default; without it (or with 0) the limit is 20 blocks. Look for leaked addresses with "calicoctl ipam check" first. With a blockSize of /30 to /32 twenty blocks are few addresses: use /26 in an additional IPPool, in an unused part of the pod range of the cluster.'
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked', hazard: stop-io}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'failed to request IPv4 addresses: cannot allocate new block due to per host block limit'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-check-calico-node-container-running-mounted-var
  says: 'check that the calico/node container is running and has mounted /var/lib/calico/'
  means: calico-node has not started on this node yet, or does not run there at all
  cure: Bring the calico-node pod of this node to Running and fix what it complains about. Waiting pods start automatically. If Calico was removed, delete 10-calico.conflist in /etc/cni/net.d of the node.
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  run:
  - {changes: 'rm /etc/cni/net.d/10-calico.conflist', on: '{node}', if: 'only if Calico was removed'}
  seen: 'plugin type="calico" failed (add): stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/plugin/plugin.go
- id: multus-cni-config-not-valid-json
  says: 'CNI config is not valid JSON:'
  means: cni_network_config in ConfigMap calico-config, from which Calico generates the network configuration of each node, is not valid JSON
  cure: 'Compare it with the manifest of the installed version: a comma is missing or extra after a manual edit. Then delete the calico-node pods that do not start.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap calico-config'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'then, for each node where it does not start'}
  seen: '[FATAL][1] cni-installer/install.go: CNI config is not valid JSON: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/install/install.go
- id: multus-configured-mtu-larger-than-detected-host-interface
  says: 'Configured MTU is larger than detected host interface MTU hostMTU={host} mtu={mtu}'
  lasts: true
  means: Calico is configured to use MTU {mtu} for pods, but it finds only {host} on the interfaces of this node, so large packets are dropped
  cure: Remove mtu from spec.calicoNetwork of Installation default, so that Calico detects it. If it looks at the wrong interface, set mtuIfacePattern in FelixConfiguration default. Pods pick up the new value when they restart.
  risky:
    interrupts: a new MTU can reset the link, and one that the switches do not carry cuts the node off, so change one drained node at a time, with a console at hand
    advice: To keep MTU {mtu} instead, give the interface that connects the nodes 50 more for VXLAN, or 20 more for IPIP.
  run:
  - {disrupts: 'ip link set dev <interface> mtu <{mtu} plus the tunnel header>', on: '{node}', if: 'if the switch carries it, until the next boot', hazard: stop-io}
  - {changes: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"mtu":null}}}''', if: 'or, to let Calico measure it'}
  - {reads: 'ip link', on: '{node}'}
  seen: 'felix/int_dataplane.go 1513: Configured MTU is larger than detected host interface MTU hostMTU=1460 mtu=8000'
  source: https://github.com/projectcalico/calico/issues/12530
- id: multus-connection-datastore-unauthorized
  says: 'Connection to the datastore is unauthorized'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: 'the API server rejects calico-node: its ClusterRole is older than its image, or the token of its service account is no longer valid'
  cure: Read error= at the end of the line. For "forbidden" apply the ClusterRoles of the installed version, or its manifest or chart with your settings; a stock one resets MTU, encapsulation and address detection. For "Unauthorized" delete the calico-node pod, which gets a new token.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'for "forbidden", without a chart', hazard: stop-io}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'for "Unauthorized"'}
  seen: '[WARNING][8] startup/startup.go: Connection to the datastore is unauthorized error=connection is unauthorized: nodes "foo" is forbidden'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-could-not-autodetect-ipv4-address
  says: "Couldn't autodetect an IPv4 address"
  means: Calico finds no interface that matches its rule for detecting the node address
  cure: Compare the interfaces of this node with nodeAddressAutodetectionV4 in Installation default (operator) or IP_AUTODETECTION_METHOD of DaemonSet calico-node. If the matching interface is down or has no address, fix that.
  risky:
    interrupts: the rule applies to all nodes, and one that picks a wrong address or none cuts off their pods, so check it against every node first
    advice: 'Otherwise set a rule that fits all nodes, such as kubernetes: NodeInternalIP or interface=eth.*.'
  look: ['Node status.addresses']
  run:
  - {disrupts: 'kubectl edit installations.operator.tigera.io default', if: 'with the Tigera operator, to set nodeAddressAutodetectionV4', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP_AUTODETECTION_METHOD=kubernetes-internal-ip', if: 'without it (restarts every calico-node pod)', hazard: stop-io}
  seen: "Couldn't autodetect an IPv4 address. If auto-detecting, choose a different autodetection method."
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-could-not-autodetect-ipv6-address
  says: 'Couldn''t autodetect an IPv6 address'
  means: Calico is set to use IPv6 on this node and finds no interface with an IPv6 address that matches its rule
  cure: Give the node an IPv6 address that matches nodeAddressAutodetectionV6 in Installation default (IP6_AUTODETECTION_METHOD of DaemonSet calico-node).
  risky:
    interrupts: the rule applies to all nodes, and one that picks a wrong address or none cuts off their pods, so check it against every node first
    advice: Or set a rule there that fits all nodes. Without IPv6 in the cluster set IP6 to none.
  look: ['Node status.addresses']
  run:
  - {disrupts: 'kubectl edit installations.operator.tigera.io default', if: 'with the Tigera operator, to set nodeAddressAutodetectionV6', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6_AUTODETECTION_METHOD=<rule>', if: 'without it (restarts every calico-node pod)', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system set env daemonset/calico-node -c calico-node IP6=none', if: 'or there, if the cluster has no IPv6', hazard: stop-io}
  - {reads: 'ip -6 -br addr', on: '{node}'}
  seen: '[WARNING][8] startup/startup.go: Couldn''t autodetect an IPv6 address. If auto-detecting, choose a different autodetection method.'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-could-not-find-requested-resource-crd-projectcalico
  says: 'could not find the requested resource ({verb} {kind}.crd.projectcalico.org)'
  lasts: true
  means: 'the CRD {kind} that this version of Calico needs is missing'
  cure: Apply the CRDs of the running release, with its version in place of <version>. The Calico pods then start automatically.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/projectcalico/calico/<release>/manifests/operator-crds.yaml', if: 'with the running Calico version'}
  seen: 'Failed to perform list of current data during resync error=the server could not find the requested resource (get BGPFilters.crd.projectcalico.org)'
  source: https://github.com/projectcalico/calico/issues/7030
- id: multus-could-not-find-requested-resource-post-tiers
  says: 'could not find the requested resource (post Tiers.crd.projectcalico.org)'
  lasts: true
  means: Calico 3.29 or later runs with the definitions (CRDs) of an older version, as Helm does not upgrade them
  cure: Apply the CRDs of the new release, with its version in place of <version>, then let the Calico pods restart.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply --server-side --force-conflicts -f https://raw.githubusercontent.com/projectcalico/calico/<release>/manifests/operator-crds.yaml', if: 'with the new version of Calico'}
  seen: 'Failed to initialize datastore error=resource does not exist: Tier(default) with error: the server could not find the requested resource (post Tiers.crd.projectcalico.org)'
  source: https://github.com/projectcalico/calico/issues/9520
- id: multus-could-not-load-match
  says: 'Couldn''t load match `{module}'''
  lasts: true
  means: 'the kernel of this node has no module for the iptables match {module}, which the rules of the pod network need'
  cure: Load it with "modprobe xt_{module}" on the node, and permanently in /etc/modules-load.d. Minimal kernels need the package with extra modules (kernel-modules-extra, linux-modules-extra).
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe xt_{module} && echo xt_{module} >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'errorOutput="iptables-restore v1.8.4 (legacy): Couldn''t load match `set'':No such file or directory\n\nError occurred at line: 8"'
  source: https://github.com/projectcalico/calico/issues/7028
- id: multus-could-not-reuse-pinned-map-parameter-mismatch
  says: 'couldn''t reuse pinned map at ''{map}'': parameter mismatch'
  lasts: true
  means: the eBPF map {map} on this node was created by another version of the pod network or with a different size, and the new one cannot use it
  cure: 'Drain the node and reboot it: the maps are recreated. With Calico revert the bpfMapSize fields in FelixConfiguration if they were changed just before.'
  run:
  - {changes: 'kubectl edit felixconfigurations.crd.projectcalico.org default', if: 'with Calico, if a bpfMapSize field was changed just before'}
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'otherwise, when Ceph can spare the node'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'once it is empty'}
  - {changes: 'kubectl uncordon {node}', if: 'once it is back'}
  seen: 'libbpf: couldn''t reuse pinned map at ''/sys/fs/bpf/tc/globals/cali_v4_ct3'': parameter mismatch'
  source: https://github.com/projectcalico/calico/issues/9651
- id: multus-create-host-netlink-handle-protocol-not-supported
  says: 'failed to create host netlink handle: protocol not supported'
  lasts: true
  means: the kernel of this node has no XFRM, which Calico 3.27.3, 3.28.0 and older require although they do not need it
  cure: 'Upgrade Calico to 3.27.4, 3.28.1 or later. Until then load the kernel module xfrm_user on the node, if its kernel has it.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe xfrm_user', on: '{node}'}
  seen: 'plugin type="calico" failed (add): failed to create host netlink handle: protocol not supported'
  source: https://github.com/projectcalico/calico/pull/8710
- id: multus-environment-does-not-contain-valid-ipv-address
  says: 'Environment does not contain a valid IPv{version} address: {name}={value}'
  means: the variable {name} of calico-node is {value}, which is not an IPv{version} address
  cure: Set {name} in DaemonSet calico-node to autodetect, once its detection method picks the present address on every node. A fixed address there would be the same for all nodes.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=autodetect', if: 'as it restarts every calico-node pod, when you are ready'}
  seen: '[WARNING][8] startup/startup.go: Environment does not contain a valid IPv4 address: IP=eth0'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-error-getting-clusterinformation-connection
  says: 'error getting ClusterInformation: connection is unauthorized'
  means: the token that Calico uses on this node has expired, or another network plugin left its files there
  cure: 'Restart the calico-node pod of this node; it writes a new token, and waiting pods start automatically. If that does not help, check whether ServiceAccount calico-cni-plugin has a deletionTimestamp: remove its finalizer tigera.io/cni-protector, and the operator recreates it. If Calico was replaced by another network, delete 10-calico.conflist and calico-kubeconfig in /etc/cni/net.d of every node.'
  possible_fields: ['ServiceAccount/calico-system/calico-cni-plugin metadata.finalizers']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  - {changes: 'rm /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/calico-kubeconfig', on: '{node}', if: 'only if Calico was replaced by another network, and likewise on every node'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'
  source: https://github.com/projectcalico/calico/issues/5712
- id: multus-error-getting-clusterinformation-get
  says: 'error getting ClusterInformation: Get "{url}"'
  means: the Calico plugin on this node cannot reach the Kubernetes API
  cure: 'Check the reason at the end: for x509 restart the calico-node pod of each affected node in turn, which writes the new certificate; for timeout or "no route to host" check kube-proxy and the firewall of this node. Waiting pods start automatically.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'for x509, node by node'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/plugin/plugin.go
- id: multus-failed-connect-typha
  says: 'Failed to connect to Typha'
  means: calico-node on this node cannot reach Typha, through which it gets its data
  cure: Open TCP port 5473 between all nodes. If the port is open and all nodes are affected, restart Deployment calico-typha. Single lines are harmless as long as another Typha responds.
  look: ['Pods calico-system k8s-app=calico-typha', 'Pods kube-system k8s-app=calico-typha']
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart deployment calico-typha', if: 'if the port is open and all nodes are hit'}
  - {reads: 'nc -zv -w 3 <address of a node with typha> 5473', on: '{node}', if: 'to try the port'}
  seen: 'confd/sync_client.go 192: Failed to connect to typha endpoint 10.0.0.166:5473.  Will try another if available... error=dial tcp 10.0.0.166:5473: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/8404
- id: multus-failed-get-ipv6-addresses-host-side
  says: 'failed to get IPv6 addresses for host side of the'
  means: Calico gives the pod an IPv6 address, and IPv6 is disabled in the kernel of this node
  cure: Set net.ipv6.conf.all.disable_ipv6 and net.ipv6.conf.default.disable_ipv6 to 0 on the node and remove ipv6.disable=1 from its kernel command line.
  risky:
    interrupts: pods on all nodes lose IPv6, so check first that neither Ceph nor any Service uses it
    advice: If the cluster needs no IPv6, set assign_ipv6 to false in the CNI configuration of Calico, or remove the IPv6 pool from Installation default.
  run:
  - {changes: 'sysctl -w net.ipv6.conf.all.disable_ipv6=0 net.ipv6.conf.default.disable_ipv6=0', on: '{node}', if: 'to switch IPv6 on, until the next boot'}
  - {changes: 'kubectl edit installations.operator.tigera.io default', if: 'or, if nothing in the cluster uses IPv6, to remove the IPv6 pool with the Tigera operator', hazard: stop-io}
  - {changes: 'kubectl -n kube-system edit configmap calico-config', if: 'or, if nothing uses IPv6, to set assign_ipv6 to false without it', hazard: stop-io}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'plugin type="calico" failed (add): failed to get IPv6 addresses for host side of the veth pair'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/dataplane/linux/dataplane_linux.go
- id: multus-failed-program-iptables-giving-up-after-retries
  says: 'Failed to program iptables, giving up after retries'
  weak: true
  means: calico-node cannot write its firewall rules on this node and restarts; the reason is in the preceding lines
  cure: 'Look in the log of the last run for the output of iptables-restore. Usually a kernel module is missing after a kernel update: then drain and reboot the node, when Ceph can spare it. Or rules of another program are in the way.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the kernel was updated since the boot, when Ceph can spare the node and it is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: '[PANIC][62] felix/table.go 1112: Failed to program iptables, giving up after retries error=exit status 1 ipVersion=0x4 table="filter"'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/iptables/table.go
- id: multus-failed-update-ip-sets-after-multiple-retries
  says: 'Failed to update IP sets after multiple retries'
  weak: true
  means: calico-node cannot write its address sets (ipset) on this node and restarts; the reason is in the preceding lines
  cure: Look in the log of the last run for the output of ipset. After a kernel update drain and reboot the node, when Ceph can spare it; if the kernel is newer than Calico supports, upgrade Calico.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the kernel was updated since the boot, when Ceph can spare the node and it is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: '[PANIC][62] felix/ipsets.go 448: Failed to update IP sets after multiple retries. family="inet"'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/ipsets/ipsets.go
- id: multus-failed-write-cni-plugin-kubeconfig-file
  says: 'Failed to write CNI plugin kubeconfig file'
  means: calico-node may not write calico-kubeconfig into the CNI directory of this node, and the token in it expires after a few hours
  cure: Check error= at the end of the line, and let DaemonSet calico-node mount the CNI directory of the host (cni-net-dir) without readOnly. Then delete the calico-node pod of this node, which writes the file at startup.
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if cni-net-dir is mounted readOnly, without the Tigera operator'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'once the directory is writable'}
  seen: '[ERROR][60] cni-config-monitor/token_watch.go: Failed to write CNI plugin kubeconfig file error=open /host/etc/cni/net.d/calico-kubeconfig: read-only file system'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/cni/token_watch.go
- id: multus-felix-not-live
  says: 'Felix is not live'
  means: Felix, the part of calico-node that sets routes and rules, hangs or cannot start, so the kubelet restarts the pod
  cure: Read the first error in the previous log of this calico-node pod. After an upgrade apply the CRDs and ClusterRoles of the running release; its whole manifest only with your settings, as a stock one resets them. If nothing is reported, raise the CPU request of calico-node.
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'if only the image was upgraded, without the Tigera operator', hazard: stop-io}
  seen: 'Liveness probe failed: calico/node is not ready: Felix is not live: liveness probe reporting 503'
  source: https://github.com/projectcalico/calico/issues/4605
- id: multus-felix-not-ready
  says: 'felix is not ready'
  means: Felix, the part of calico-node that sets routes and rules, has not finished starting on this node
  cure: 'Ignore it in the first minute. If it persists, read the first error in the log of this calico-node pod: forbidden or "not find the requested resource" means that only the image was upgraded, so apply the CRDs and ClusterRoles of that release (its whole manifest only with your settings); timeout means kube-proxy or port 5473 of Typha.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'if only the image was upgraded, without the Tigera operator', hazard: stop-io}
  seen: 'Readiness probe failed: calico/node is not ready: felix is not ready: readiness probe reporting 503'
  source: https://github.com/projectcalico/calico/issues/4605
- id: multus-flush-hostipupdates
  says: 'flushHostIPUpdates'
  in: ['calico', 'canal']
  restart_cures: true
  means: 'felix crashes while the address of a node changes, as Calico before 3.28.3 and Calico 3.29.0 do'
  cure: calico-node restarts automatically. Upgrade Calico to 3.28.3, 3.29.1 or later.
  look: ['Object spec.containers.*.image']
  seen: 'github.com/projectcalico/calico/felix/calc.(*EventSequencer).flushHostIPUpdates(0xc0005a2000)'
  source: https://github.com/projectcalico/calico/pull/9466
- id: multus-found-no-writeable-directory-exiting
  says: 'found no writeable directory, exiting'
  in: [calico, canal, install-cni]
  lasts: true
  means: Calico may not write its plugins to this node, as the directory is read-only or SELinux forbids it
  cure: On systems with a read-only /opt set the plugin directory that the container runtime uses, in DaemonSet calico-node and in containerd (bin_dir). The DaemonSet applies to all nodes, so each runtime must look there, and find the other plugins there too. With SELinux the container install-cni must be privileged.
  possible_fields: ['Object spec.volumes.*.hostPath.path']
  run:
  - {reads: 'findmnt -T /opt/cni/bin', on: '{node}'}
  seen: 'cni-installer/<nil> <nil>: found no writeable directory, exiting'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/install/install.go
- id: multus-given-pool-does-not-exist-not-enabled
  says: 'the given pool ({pool}) does not exist, or is not enabled'
  lasts: true
  means: the pod or its namespace requests addresses from Calico pool {pool}, which does not exist or is disabled
  cure: Correct the annotation cni.projectcalico.org/ipv4pools (or ipv6pools) of the pod template or the namespace. Or enable that IPPool if it is not being retired, or create it in an unused part of the pod range of the cluster.
  possible_fields: ['Object metadata.annotations.cni\.projectcalico\.org/ipv4pools', 'Namespace/{object_ns} metadata.annotations.cni\.projectcalico\.org/ipv4pools']
  run:
  - {changes: 'kubectl patch ippools.crd.projectcalico.org <name of the pool> --type merge -p ''{"spec":{"disabled":false}}''', if: 'if the pool is only disabled and shall be used'}
  seen: 'plugin type="calico" failed (add): the given pool (10.50.0.0/16) does not exist, or is not enabled'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-hit-error-connecting-datastore-retry
  says: 'Hit error connecting to datastore - retry'
  means: calico-node cannot reach the Kubernetes API through its service address, usually because kube-proxy does not work on this node
  cure: Bring kube-proxy (or its replacement) on this node to Running and fix what it complains about; Calico needs it. If it is healthy, check that the firewall lets the node reach the API server on port 6443. calico-node recovers on its own.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {reads: 'nc -zv -w 3 <address of the api server> 6443', on: '{node}', if: 'to try the port'}
  seen: 'startup/startup.go 458: Hit error connecting to datastore - retry error=Get "https://10.96.0.1:443/api/v1/nodes/foo": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/3092
- id: multus-if-any-felix-typha-tls-config-parameters
  says: 'if any Felix-Typha TLS config parameters are specified, they _all_ must be'
  means: calico-node has only some of the settings for its encrypted connection to Typha, and it needs all of them
  cure: Set FELIX_TYPHAKEYFILE, FELIX_TYPHACERTFILE, FELIX_TYPHACAFILE and FELIX_TYPHACN in DaemonSet calico-node, or none of them. The Tigera operator sets them all automatically.
  possible_fields: ['Object spec.containers.*.env.*.name']
  seen: 'if any Felix-Typha TLS config parameters are specified, they _all_ must be - except that either TyphaCN or TyphaURISAN may be left unset'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/config/config_params.go
- id: multus-invalid-blocksize-version
  says: 'Invalid blocksize {size} for version {version}'
  means: 'Calico is set to assign its addresses to nodes in blocks of /{size}, and only /20 to /32 (IPv6: /116 to /128) are allowed'
  cure: 'Correct CALICO_IPV4POOL_BLOCK_SIZE or CALICO_IPV6POOL_BLOCK_SIZE in DaemonSet calico-node, or remove it: /26 and /122 are the defaults.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV{version}POOL_BLOCK_SIZE-', if: 'to take the default (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Invalid blocksize 16 for version 4'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-invalid-characters-detected-given-network-name
  says: 'invalid characters detected in the given network name'
  lasts: true
  means: the name of the network in the configuration of Calico has characters that it does not allow
  cure: Use only letters a to z, digits and the characters _ . - in the field name of 10-calico.conflist (ConfigMap calico-config), or of spec.config in the NetworkAttachmentDefinition that calls Calico.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'plugin type="calico" failed (add): invalid characters detected in the given network name. Only letters a-z, numbers 0-9, and symbols _.- are supported'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/internal/pkg/utils/utils.go
- id: multus-invalid-cidr-specified
  says: 'Invalid CIDR specified in {name} ''{range}'''
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: the variable {name} of calico-node, the pod CIDR, is {range}, which is not a CIDR of that family
  cure: 'Set it to the pod CIDR of the cluster, such as 10.244.0.0/16: it is the value of --cluster-cidr of kube-controller-manager.'
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=<pod range>', if: 'with the pod range of the whole cluster (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Invalid CIDR specified in CALICO_IPV4POOL_CIDR ''10.244.0.0'''
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-invalid-configuration-no-default-pools-defined
  says: 'Invalid configuration with NO_DEFAULT_POOLS defined and CALICO_IPV4POOL_CIDR'
  means: calico-node is configured to create no address pools (NO_DEFAULT_POOLS) but is given the range of one, which are mutually exclusive
  cure: Remove CALICO_IPV4POOL_CIDR and CALICO_IPV6POOL_CIDR from DaemonSet calico-node if you create the IPPools yourself, otherwise NO_DEFAULT_POOLS.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV4POOL_CIDR- CALICO_IPV6POOL_CIDR-', if: 'if you create the IPPools yourself (restarts every calico-node pod)'}
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node NO_DEFAULT_POOLS-', if: 'otherwise'}
  seen: '[ERROR][8] startup/startup.go: Invalid configuration with NO_DEFAULT_POOLS defined and CALICO_IPV4POOL_CIDR or CALICO_IPV6POOL_CIDR defined.'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-invalid-ip-autodetection-method
  says: 'Invalid IP autodetection method: {method}'
  means: the method Calico uses to detect the address of a node is {method}, which it does not know
  cure: 'Set IP_AUTODETECTION_METHOD of DaemonSet calico-node to first-found, kubernetes-internal-ip, interface=..., skip-interface=..., cidr=... or can-reach=.... It must pick the present address on every node: a wrong one cuts off its pods.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP_AUTODETECTION_METHOD=<rule>', if: 'with a rule that fits all nodes (restarts every calico-node pod)', hazard: stop-io}
  seen: '[ERROR][8] startup/autodetection_methods.go: Invalid IP autodetection method: eth0'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/autodetection/autodetection_methods.go
- id: multus-invalid-node-selector-version
  says: 'Invalid node selector ''{...}'' for version'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: the variable CALICO_IPV4POOL_NODE_SELECTOR or CALICO_IPV6POOL_NODE_SELECTOR of calico-node cannot be parsed
  cure: Write it in Calico selector syntax, such as all() or zone == 'a', and not as a list of Kubernetes labels.
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'without the Tigera operator'}
  seen: '[ERROR][8] startup/startup.go: Invalid node selector ''zone=a'' for version 4: unexpected characters'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-kernel-userspace-incompatible-settype
  says: 'Kernel and userspace incompatible: settype'
  means: the ipset binary in the network plugin image (Calico, Kube-OVN, kube-router) is older than the kernel of this node
  cure: Upgrade Kube-OVN (1.12.5 or later) or Calico (3.27.4 or later). If it persists, drain and reboot this node, which clears the sets that a newer program created.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'ipset v7.11: Kernel and userspace incompatible: settype hash:ip with revision 6 not supported by userspace.'
  source: https://github.com/projectcalico/calico/issues/8372
- id: multus-limit-blocks-reached-node
  says: 'limit of {count} blocks reached for this node'
  lasts: true
  means: this node has {count} Calico address blocks, as many as the limit allows, and all are full
  cure: 'Run "calicoctl ipam check --show-problem-ips" first: addresses of pods that are gone fill blocks, too. Then raise maxBlocksPerHost in IPAMConfig default (20 if it is not set).'
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked', hazard: stop-io}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'Assigned 0 out of 1 requested IPv4 addresses; Need to allocate an IPAM block but could not - limit of 20 blocks reached for this node'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-markmask-does-not-cover-bits-used-unconditionally
  says: 'MarkMask doesn''t cover bits that are used (unconditionally) by eBPF mode'
  means: iptablesMarkMask in FelixConfiguration is too small for the eBPF mode of Calico, so calico-node exits at startup
  cure: 'Remove iptablesMarkMask (and nftablesMarkMask) from FelixConfiguration default: the default is large enough. The line names the bits that it needs as RequiredBPFBits, if another program claims some.'
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"iptablesMarkMask":null,"nftablesMarkMask":null}}''', if: 'unless another program claims some of the default bits'}
  seen: '[PANIC][62] felix/driver.go 104: IptablesMarkMask/NftablesMarkMask doesn''t cover bits that are used (unconditionally) by eBPF mode. MarkMask=0xff00'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/dataplane/driver.go
- id: multus-max-retries-hit-excessive-concurrent-ipam-requests
  says: 'Max retries hit - excessive concurrent IPAM requests'
  restart_cures: true
  means: so many pods request an address from Calico at once that this request lost the race every time
  cure: 'Wait: the kubelet retries, and it clears when the burst is over. If it persists, run "calicoctl ipam check", and add an IPPool with smaller blocks (/26) in an unused part of the pod range of the cluster, so that nodes do not share blocks.'
  seen: 'plugin type="calico" failed (add): Max retries hit - excessive concurrent IPAM requests'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-no-configured-calico-pools-node
  says: 'no configured Calico pools for node'
  means: no enabled IPPool of Calico covers this node
  cure: Let the nodeSelector of an IPPool match this node too, or set disabled to false in it. A new pool must lie in an unused part of the pod range of the cluster, with the encapsulation of the others. Waiting pods start automatically.
  run:
  - {changes: 'kubectl edit ippools.crd.projectcalico.org <pool>', if: 'to correct nodeSelector or disabled of a pool'}
  - {changes: 'calicoctl apply -f <file with the new pool>', if: 'or, to add a pool'}
  seen: 'failed to request IPv4 addresses: no configured Calico pools for node worker-3 '
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-no-ips-available-pools
  says: 'No IPs available in pools: [{pool}'
  lasts: true
  means: all addresses of the Calico pool {pool} are allocated
  cure: Run "calicoctl ipam check --show-problem-ips", and free the addresses that it reports as leaked and that no pod has. If they are all in use, create another IPPool in an unused part of the pod range of the cluster, with the same encapsulation; pods allocate from every enabled pool that matches their node.
  run:
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked', hazard: stop-io}
  - {changes: 'calicoctl apply -f <file with another pool>', if: 'if all are in use'}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'Assigned 0 out of 1 requested IPv4 addresses; No IPs available in pools: [192.168.0.0/24]'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-no-ips-available-pools-multus-loses-part
  says: 'No IPs available in pools: ['
  if: ['ConfigMap/multus-daemon-config data.daemon-config\.json has .conflist']
  releases: 'multus <=4.3.0'
  lasts: true
  means: this Multus version loses a part of the Calico configuration that clusterNetwork names as a .conflist file, so deleted pods do not release their addresses
  cure: 'Keep calico-kube-controllers running: it frees such addresses after 15 minutes. "calicoctl ipam check" counts them. Upgrade Multus to a version after 4.3.0.'
  look: ['Pods calico-system k8s-app=calico-kube-controllers', 'Pods kube-system k8s-app=calico-kube-controllers']
  run:
  - {reads: 'calicoctl ipam check'}
  seen: 'plugin type="calico" failed (add): failed to request IPv4 addresses: No IPs available in pools: [10.42.0.0/16]'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/commit/6597fa65f546b05317e890990d338818e7662b27
- id: multus-no-ipv4-ipv6-addresses-configured-detected-required
  says: 'no IPv4 or IPv6 addresses configured or detected, required for Calico networking'
  means: address autodetection is disabled for both IPv4 and IPv6 (IP and IP6 are none), and Calico needs one address for this node
  cure: 'Set IP (or IP6, in an IPv6 cluster) to autodetect in the environment of DaemonSet calico-node. Only with CALICO_NETWORKING_BACKEND=none does it work without.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP=autodetect', if: 'with IPv4 (restarts every calico-node pod)'}
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node IP6=autodetect', if: 'in an IPv6 cluster instead'}
  seen: 'no IPv4 or IPv6 addresses configured or detected, required for Calico networking'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-no-more-free-affine-blocks-strict-affinity
  says: 'No more free affine blocks and strict affinity enabled'
  means: the address blocks that Calico assigned to this node are full, and it may not borrow from other nodes
  cure: Add an IPPool in an unused part of the pod range of the cluster, or, without Windows nodes, set strictAffinity in IPAMConfig default to false. Free leaked addresses that no pod has with calicoctl ipam check and calicoctl ipam release.
  run:
  - {changes: 'calicoctl apply -f <file with the new pool>', if: 'to add a pool'}
  - {changes: 'kubectl patch ipamconfigs.crd.projectcalico.org default --type merge -p ''{"spec":{"strictAffinity":false}}''', if: 'or, to let nodes borrow addresses (not with Windows nodes)'}
  - {changes: 'calicoctl ipam release --ip=<address>', if: 'for an address that the check calls leaked', hazard: stop-io}
  - {reads: 'calicoctl ipam check --show-problem-ips'}
  seen: 'failed to request IPv4 addresses: Assigned 0 out of 1 requested IPv4 addresses; No more free affine blocks and strict affinity enabled'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/ipam/ipam.go
- id: multus-no-podcidr-node
  says: 'no podCidr for node'
  means: this node has no pod range, which Calico and Canal need when host-local assigns the addresses
  cure: Start kube-controller-manager with --allocate-node-cidrs=true and the right --cluster-cidr. If its range is exhausted, remove nodes that are gone. Waiting pods start automatically.
  risky:
    interrupts: kube-controller-manager does not start if the range of an existing node is outside the new range, and the network plugin must use the same one
    advice: If that is not enough, enlarge --cluster-cidr of kube-controller-manager so that it includes the old range.
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'plugin type="calico" failed (add): no podCidr for node worker-3'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/k8s/k8s.go
- id: multus-not-enough-mark-bits-available
  says: 'Not enough mark bits available'
  in: ['calico-node', 'calico', 'canal', 'calico-system']
  means: iptablesMarkMask in FelixConfiguration leaves Calico too few bits to mark packets, so calico-node exits at startup
  cure: 'Remove iptablesMarkMask (and nftablesMarkMask) from FelixConfiguration default, or widen it: the default is 0xffff0000. Leave out bits that another program uses, such as 0xc000 of kube-proxy.'
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"iptablesMarkMask":null,"nftablesMarkMask":null}}''', if: 'unless another program claims some of the default bits'}
  seen: '[PANIC][62] felix/driver.go 146: Not enough mark bits available. MarkMask=0x10000'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/felix/dataplane/driver.go
- id: multus-number-specified-environment-not-valid
  says: 'The AS number specified in the environment (AS={number}) is not valid'
  means: the variable AS of calico-node is {number}, which is not a BGP AS number
  cure: Correct AS in DaemonSet calico-node to the number that the BGP peers expect (64512 by default), or remove it, so that the number in BGPConfiguration default applies. Another number ends the sessions and their routes.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node AS=<number>', if: 'with the right number (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: The AS number specified in the environment (AS=sixty) is not valid'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-plugin-type-calico-delete-client-rate-limiter
  says: 'plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  releases: 'calico <3.30.7'
  means: many pods of this node terminate at once, as after a drain or a reboot, and this version of Calico counts the time they spend waiting for each other as a failure
  cure: 'Wait: the kubelet retries, and the pods terminate one by one. Drain fewer pods at once, and upgrade Calico to 3.30.7 or later.'
  seen: 'failed to destroy network for sandbox "8f2c": plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/projectcalico/calico/pull/11824
- id: multus-plugin-type-calico-delete-client-rate-limiter-calico-before-3-31-5
  says: 'plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  releases: 'calico >=3.31.0, calico <3.31.5'
  means: many pods of this node terminate at once, as after a drain or a reboot, and this version of Calico counts the time they spend waiting for each other as a failure
  cure: 'Wait: the kubelet retries, and the pods terminate one by one. Drain fewer pods at once, and upgrade Calico to 3.31.5 or later.'
  seen: 'failed to destroy network for sandbox "8f2c": plugin type="calico" failed (delete): client rate limiter Wait returned an error: context deadline exceeded'
  source: https://github.com/projectcalico/calico/pull/11824
- id: multus-plugin-type-calico-delete-invalid-configuration
  says: 'plugin type="calico" failed (delete): invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER'
  releases: 'multus >=4.2.1, multus <=4.3.0'
  lasts: true
  means: this version of Multus loses a part of the Calico configuration when it removes a pod from the network, so the address of the pod is not released
  cure: 'Upgrade Multus to a version after 4.3.0, or downgrade to 4.1.4. Keep calico-kube-controllers running: it frees addresses of Calico''s own IPAM after 15 minutes. With host-local the addresses stay allocated: their files are in /var/lib/cni/networks/k8s-pod-network of the node.'
  look: ['Pods calico-system k8s-app=calico-kube-controllers', 'Pods kube-system k8s-app=calico-kube-controllers']
  seen: 'conflistDel: error in getting result from DelNetworkList: plugin type="calico" failed (delete): invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/1449
- id: multus-read-mtu-file-open-var-lib-calico
  says: 'failed to read MTU file: open /var/lib/calico/mtu: no such file or directory'
  means: calico-node has not recorded the MTU for this node yet, since it has not started here
  cure: Bring the calico-node pod of this node to Running; it writes the file. If it is running, check that it mounts /var/lib/calico of the host. Waiting pods start automatically.
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  seen: 'plugin type="calico" failed (add): failed to read MTU file: open /var/lib/calico/mtu: no such file or directory'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/plugin/plugin.go
- id: multus-recalculate-routes-dirtycidrs
  says: 'recalculateRoutesForDirtyCIDRs'
  in: ['calico', 'canal']
  lasts: true
  means: Calico before 3.27 crashes with the eBPF dataplane and IPv6 as soon as it encounters an IPv4 route
  cure: Upgrade Calico to 3.27 or later, or disable IPv6 in felix (ipv6Support false in FelixConfiguration default) if no pod has an IPv6 address.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"ipv6Support":false}}''', if: 'only if no pod has an IPv6 address', hazard: stop-io}
  seen: 'github.com/projectcalico/calico/felix/dataplane/linux.(*bpfRouteManager).recalculateRoutesForDirtyCIDRs(0xc000a4e000)'
  source: https://github.com/projectcalico/calico/commit/f2188250676f75ca29a90de0459b31a3beec9e7b
- id: multus-resource-does-not-exist-clusterinformation-default
  says: 'resource does not exist: ClusterInformation(default)'
  lasts: true
  means: Calico finds none of its data, since its definitions were reapplied or the CNI plugin looks in a different datastore than calico-node
  cure: 'Check that calico-node is running: it writes the object at startup, so restart one of its pods. If it persists, compare the datastore and the kubeconfig in /etc/cni/net.d/10-calico.conflist with those of calico-node.'
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'}
  - {reads: 'grep -E ''datastore_type|kubeconfig'' /etc/cni/net.d/10-calico.conflist', on: '{node}'}
  seen: 'plugin type="calico" failed (add): error getting ClusterInformation: resource does not exist: ClusterInformation(default) with error: clusterinformations.crd.projectcalico.org "default" not found'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/libcalico-go/lib/errors/errors.go
- id: multus-set-interface-up-state-address-already-use
  says: 'failed to set interface {iface} to UP state: address already in use'
  lasts: true
  means: another tunnel on this node already uses the UDP port of {iface}, usually one that a previous network (Cilium, Calico or an older Flannel) left behind
  cure: List the tunnels on the node with "ip -d link show type vxlan", and find out which network each belongs to. If one is left over, drain the node and reboot it.
  risky:
    interrupts: deleting a tunnel that is in use cuts off the pods of the node, and nodes with different ports cannot reach each other
    advice: Instead of a reboot, delete the leftover tunnel ("ip link delete NAME"). If both networks are to stay, give one of them another port on all nodes (Port in net-conf.json of Flannel).
  run:
  - {disrupts: 'ip link delete <interface>', on: '{node}', if: 'for the tunnel of the network that no longer runs', hazard: stop-io}
  - {reads: 'ip -d link show type vxlan', on: '{node}'}
  seen: 'Error registering network: failed to set interface flannel.1 to UP state: address already in use'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/vxlan/device.go
- id: multus-there-incompatible-nft-rules-table
  says: 'there are incompatible nft rules in the table'
  lasts: true
  means: Calico uses iptables, but kube-proxy or another program writes nftables rules into the same table of this node
  cure: 'Find what writes the nftables rules: check the mode in ConfigMap kube-proxy. Calico and kube-proxy must use the same backend.'
  risky:
    interrupts: switching the dataplane restarts every calico-node pod and can break open connections, including those of Ceph, so do it in a maintenance window
    advice: 'With kube-proxy in mode nftables set spec.calicoNetwork.linuxDataplane of Installation default to Nftables (Calico 3.29 or later; without operator nftablesMode: Enabled in FelixConfiguration). Or set kube-proxy back to iptables, then drain and reboot the node.'
  run:
  - {disrupts: 'kubectl patch installations.operator.tigera.io default --type merge -p ''{"spec":{"calicoNetwork":{"linuxDataplane":"Nftables"}}}''', if: 'with kube-proxy in mode nftables and the Tigera operator (restarts every calico-node pod)', hazard: stop-io}
  - {disrupts: 'kubectl patch felixconfigurations.crd.projectcalico.org default --type merge -p ''{"spec":{"nftablesMode":"Enabled"}}''', if: 'with that mode, without the operator', hazard: stop-io}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'or, to set kube-proxy back to iptables before the node is rebooted', hazard: stop-io}
  seen: 'felix/table.go 857: iptables-save failed because there are incompatible nft rules in the table.  Remove the nft rules to continue. ipVersion=0x4 table="filter"'
  source: https://github.com/projectcalico/calico/issues/8025
- id: multus-timed-out-waiting-endpoint-status-file
  says: 'timed out waiting for endpoint status file ''{file}'''
  means: 'felix did not report in time that the rules of the new pod are in place, for which the CNI configuration of Calico waits (policy_setup_timeout_seconds)'
  cure: Bring the calico-node pod of {node} to Ready. If it is, check that endpointStatusPathPrefix in FelixConfiguration default is not empty and names the directory in the message.
  look: ['Pods calico-system k8s-app=calico-node', 'Pods kube-system k8s-app=calico-node']
  seen: 'timed out waiting for endpoint status file ''/var/run/calico/endpoint-status/k8s-web'': context deadline exceeded'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/wait/wait.go
- id: multus-typha-discovery-enabled-but-failed
  says: 'Typha discovery enabled but discovery failed'
  means: calico-node cannot query the Kubernetes API for where Typha runs, or Typha is not installed
  cure: 'Read the end of the line: a timeout means that kube-proxy does not work on this node; not found means that Service calico-typha is missing, so create it from the manifest that was installed. Do not apply a stock manifest: it resets your settings.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl apply -f <calico manifest that was installed>', if: 'if Service calico-typha is missing, without the Tigera operator', hazard: stop-io}
  seen: 'status-reporter/startsyncerclient.go 49: Typha discovery enabled but discovery failed. error=Get "https://172.20.0.1:443/api/v1/namespaces/calico-system/endpoints/calico-typha": dial tcp 172.20.0.1:443: connect: connection timed out'
  source: https://github.com/projectcalico/calico/issues/10538
- id: multus-unable-connect-birdv4-socket
  says: 'unable to connect to BIRDv4 socket'
  means: the Calico routing daemon on this node has not started, usually because calico-node waits for something else
  cure: 'Read the first error in the log of the calico-node pod of this node, not the probe: it often has no valid node address or cannot reach the API. If the cluster uses VXLAN or eBPF without BGP, remove -bird-ready from the probe.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset calico-node', if: 'only with VXLAN or eBPF without BGP, and without the Tigera operator, to remove -bird-ready'}
  seen: 'calico/node is not ready: BIRD is not ready: Error querying BIRD: unable to connect to BIRDv4 socket: dial unix /var/run/calico/bird.ctl: connect: connection refused'
  source: https://github.com/projectcalico/calico/issues/8929
- id: multus-unable-create-token-cni-kubeconfig-api-server-refuses
  says: 'Unable to create token for CNI kubeconfig error=Unauthorized'
  lasts: true
  means: 'the API server rejects the service account token of calico-node: the signing key was rotated, or API servers have different ones'
  cure: 'Compare --service-account-key-file, --service-account-signing-key-file and --service-account-issuer on all control-plane nodes: they must match (kubeadm: sa.pub and sa.key). Correct one node at a time, and keep former public keys and issuers as additional ones, or their tokens fail. Then delete the failing calico-node pods, node by node.'
  run:
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub', on: 'a control-plane node', if: 'with kubeadm, to compare on all control-plane nodes'}
  - {disrupts: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}', if: 'once keys and flags agree, node by node'}
  seen: 'cni-installer/<nil> <nil>: Unable to create token for CNI kubeconfig error=Unauthorized'
  source: https://github.com/projectcalico/calico/issues/8368
- id: multus-unable-create-token-cni-kubeconfig-error
  says: 'Unable to create token for CNI kubeconfig error=serviceaccounts'
  overrides: [csi-cannot-create-resource-serviceaccounts-token]
  lasts: true
  means: the Calico image is newer than its manifest, which does not give it permission to create a token for its plugin
  cure: 'Apply the ServiceAccounts, ClusterRoles and bindings of the running release: they have calico-cni-plugin and permission to create serviceaccounts/token. Apply its whole manifest only with your settings, as a stock one resets them.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'kubectl apply -f <calico.yaml of that release with your settings>', if: 'with the running version', hazard: stop-io}
  seen: 'Unable to create token for CNI kubeconfig error=serviceaccounts "calico-node" is forbidden: User "system:serviceaccount:kube-system:calico-node" cannot create resource "serviceaccounts/token" in API group "" in the namespace "kube-system"'
  source: https://github.com/projectcalico/calico/issues/7584
- id: multus-unable-create-token-cni-kubeconfig-error-post
  says: 'Unable to create token for CNI kubeconfig error=Post "{url}"'
  means: Calico startup on this node cannot reach the Kubernetes API through its service address, as kube-proxy does not work there
  cure: 'Fix kube-proxy of this node first: its log, and the address of the API server in its kubeconfig. The container install-cni then succeeds automatically.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {reads: 'nc -zv -w 3 <address of the api server> 6443', on: '{node}', if: 'to try the port'}
  seen: 'cni-installer/<nil> <nil>: Unable to create token for CNI kubeconfig error=Post "https://10.96.0.1:443/api/v1/namespaces/kube-system/serviceaccounts/calico-node/token": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/projectcalico/calico/issues/6278
- id: multus-unrecognized-ipip-mode-specified-calico-ipv4pool
  says: 'Unrecognized IPIP mode specified in CALICO_IPV4POOL_IPIP ''{mode}'''
  means: 'the variable CALICO_IPV4POOL_IPIP of calico-node is {mode}, and only Always, CrossSubnet and Never exist'
  cure: Correct it in DaemonSet calico-node, to the ipipMode of the IPPool if there is one. Always needs IP protocol 4 to pass between the nodes.
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node CALICO_IPV4POOL_IPIP=<mode>', if: 'with Always, CrossSubnet or Never (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Unrecognized IPIP mode specified in CALICO_IPV4POOL_IPIP ''on'''
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-unrecognized-vxlan-mode-specified
  says: 'Unrecognized VXLAN mode specified in {name} ''{mode}'''
  means: 'the variable {name} of calico-node is {mode}, and only Always, CrossSubnet and Never exist'
  cure: 'Correct it in DaemonSet calico-node. Only one of VXLAN and IPIP may be on for a pool.'
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} -c calico-node {name}=<mode>', if: 'with Always, CrossSubnet or Never (restarts every calico-node pod)'}
  seen: '[ERROR][8] startup/startup.go: Unrecognized VXLAN mode specified in CALICO_IPV4POOL_VXLAN ''true'''
  source: https://github.com/projectcalico/calico/blob/v3.32.1/node/pkg/lifecycle/startup/startup.go
- id: multus-usepodcidr-found-but-there-no-ipv4-cidr
  says: 'usePodCidr found but there is no IPv4 CIDR configured'
  lasts: true
  means: Calico takes the pod addresses from the range of the node, and this node has none for IPv4
  cure: Give the cluster an IPv4 pod range (--cluster-cidr and --allocate-node-cidrs=true of kube-controller-manager), or use usePodCidrIPv6 in a cluster with IPv6 only. Keep the ranges that nodes already have, in their order, or kube-controller-manager does not start.
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'plugin type="calico" failed (add): usePodCidr found but there is no IPv4 CIDR configured'
  source: https://github.com/projectcalico/calico/blob/v3.32.1/cni-plugin/pkg/k8s/k8s.go
- id: multus-waiting-enabled-ip-pools-created
  says: 'waiting for enabled IP pools to be created'
  lasts: true
  means: 'Calico has no enabled address pool, so the Tigera operator does not install its network'
  cure: 'Add a pool to spec.calicoNetwork.ipPools of Installation default, with the pod range of the cluster as cidr; or create an IPPool, or enable the one that exists.'
  seen: 'TigeraStatus calico Degraded: waiting for enabled IP pools to be created'
  source: https://github.com/tigera/operator/blob/5bbfe79f37285d8315cf2100824c0fa9c972f10c/pkg/controller/installation/core_controller.go
- id: multus-waiting-tigera-api-server-ready
  says: 'Waiting for Tigera API server to be ready'
  weak: true
  means: the Calico API server is not ready, and the Tigera operator waits for it
  cure: 'If object APIServer default does not exist, create it: newer versions of the operator need it. If the pods of calico-apiserver are not running, make room on a node or correct their image. If they are running but APIService v3.projectcalico.org is not available, let the Kubernetes API server reach them.'
  look: ['Pods calico-apiserver k8s-app=calico-apiserver', 'Pods calico-system k8s-app=calico-apiserver']
  run:
  - {changes: 'echo ''{"apiVersion":"operator.tigera.io/v1","kind":"APIServer","metadata":{"name":"default"},"spec":{}}'' | kubectl create -f -', if: 'if APIServer default does not exist'}
  seen: 'TigeraStatus tiers Degraded: Waiting for Tigera API server to be ready'
  source: https://github.com/rancher/rke2/issues/11229
