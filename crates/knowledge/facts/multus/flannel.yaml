messages:
- id: multus-cannot-initialize-iptables-table-does-not-exist
  says: 'can''t initialize iptables table `{table}'': Table does not exist'
  lasts: true
  means: the kernel of this node has no module for the iptables table {table}, which the pod network needs
  cure: Load ip_tables and iptable_{table} with modprobe, and write both into /etc/modules-load.d/cni.conf. If they are not found, drain and reboot the node after a kernel update, or install the extra modules. Systems without these modules need a version of the network plugin that uses nftables.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe -a ip_tables iptable_{table} && printf ''%s\n'' ip_tables iptable_{table} >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'iptables v1.8.3 (legacy): can''t initialize iptables table `nat'': Table does not exist (do you need to insmod?)'
  source: 'https://github.com/flannel-io/flannel/issues/1306'
- id: multus-could-not-create-wireguard-interface
  says: 'could not create wireguard interface'
  lasts: true
  means: the kernel of this node has no wireguard module, which Flannel is configured to use for its tunnels
  cure: Load it with "modprobe wireguard" (kernel 5.6 or later has it, older systems need a package), permanently in /etc/modules-load.d.
  risky:
    interrupts: nodes with different backends do not reach each other, so pods lose their network until Flannel has restarted everywhere; plan a downtime
    advice: Otherwise use backend vxlan on all nodes, which does not encrypt.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe wireguard && echo wireguard >> /etc/modules-load.d/cni.conf', on: '{node}'}
  seen: 'Error registering network: could not create wireguard interface: operation not supported'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/wireguard/device.go
- id: multus-env-variables-pod-name-namespace-must-set
  says: 'env variables POD_NAME and POD_NAMESPACE must be set'
  in: ['kube-flannel', 'flannel']
  means: the DaemonSet of Flannel does not pass its pods their own names, by which they find their node
  cure: Add env POD_NAME and POD_NAMESPACE to container kube-flannel, with fieldRef metadata.name and metadata.namespace, as in the manifest of the installed release.
  look: ['Object spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  seen: 'Failed to create SubnetManager: env variables POD_NAME and POD_NAMESPACE must be set'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-error-fetching-backend-unknown-type
  says: 'Error fetching backend: unknown backend type: {type}'
  means: Backend in the configuration of Flannel is of type {type}, which this version does not have
  cure: Set Type under Backend in net-conf.json of ConfigMap kube-flannel-cfg back to what the nodes ran with; in a new cluster to vxlan (the usual one), host-gw or wireguard. Then restart the kube-flannel pods.
  field: 'ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json'
  run:
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'when that is corrected, to restart every Flannel pod, which may interrupt the pod network', hazard: stop-io}
  seen: 'main.go:376] Error fetching backend: unknown backend type: vlxan'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/manager.go
- id: multus-error-parsing-subnet-config
  says: error parsing subnet config
  in: [kube-flannel]
  lasts: true
  means: net-conf.json in ConfigMap kube-flannel-cfg is not valid JSON, so Flannel does not start
  cure: Correct the syntax of net-conf.json in that ConfigMap (commas, quotes), keeping the Network and Backend of the cluster, then restart DaemonSet kube-flannel-ds.
  field: 'ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json'
  run:
  - {disrupts: 'kubectl -n {object_ns} rollout restart daemonset kube-flannel-ds', if: 'when that is corrected, to restart every Flannel pod'}
  seen: 'Failed to create SubnetManager: error parsing subnet config: invalid character ''}'' looking for beginning of object key string'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/troubleshooting.md
- id: multus-error-registering-network-operation-not-permitted
  says: 'Error registering network: operation not permitted'
  lasts: true
  means: Flannel may not create its tunnel interface on this node
  cure: Give container kube-flannel of DaemonSet kube-flannel-ds the capabilities NET_ADMIN and NET_RAW, as in the manifest of the release, and set the label pod-security.kubernetes.io/enforce=privileged on its namespace.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.securityContext']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', hazard: loosen-security}
  - {changes: 'kubectl label namespace kube-flannel pod-security.kubernetes.io/enforce=privileged --overwrite', if: 'to allow privileged pods in its namespace'}
  seen: 'E0112 08:00:00.000000       1 main.go:335] Error registering network: operation not permitted'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/troubleshooting.md
- id: multus-error-registering-network-operation-not-supported
  says: 'Error registering network: operation not supported'
  lasts: true
  means: the kernel of this node has no vxlan module, with which Flannel connects the nodes
  cure: Install the package with the extra kernel modules (linux-modules-extra-... on Ubuntu, also for the Raspberry Pi) or an ordinary kernel of the distribution, and run "modprobe vxlan" on the node. Flannel continues automatically.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe vxlan', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r) && modprobe vxlan', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'main.go:384] Error registering network: operation not supported'
  source: https://github.com/flannel-io/flannel/issues/441
- id: multus-error-retrieving-pod-spec-forbidden
  says: 'error retrieving pod spec for {...}forbidden'
  lasts: true
  means: ClusterRole flannel is missing or bound to a service account in a namespace other than Flannel's
  cure: Apply only the ClusterRole and ClusterRoleBinding from the manifest of the installed Flannel release, and check that the binding names the namespace in which DaemonSet kube-flannel-ds runs.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-abc'': pods "kube-flannel-ds-abc" is forbidden: User "system:serviceaccount:kube-flannel:flannel" cannot get resource "pods" in API group "" in the namespace "kube-flannel"'
  source: https://github.com/flannel-io/flannel/issues/671
- id: multus-error-retrieving-pod-spec-i-o-timeout
  says: 'error retrieving pod spec for {...}i/o timeout'
  means: Flannel cannot reach the Kubernetes API through its service address, usually because kube-proxy does not work on this node
  cure: Bring the kube-proxy pod of this node to Running and look for a firewall between the node and port 6443 of the control plane. Flannel then starts automatically. Without kube-proxy set KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT in DaemonSet kube-flannel-ds to the real address.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n kube-flannel set env daemonset/kube-flannel-ds -c kube-flannel KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy (restarts every Flannel pod)'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-system/kube-flannel-ds-d47s4'': Get "https://10.96.0.1:443/api/v1/namespaces/kube-system/pods/kube-flannel-ds-d47s4": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/flannel-io/flannel/issues/1409
- id: multus-error-retrieving-pod-spec-unauthorized
  says: 'error retrieving pod spec for ''{pod}'': Unauthorized'
  means: the API server rejects the service account token of Flannel on this node, since its signing key was rotated or differs between the API servers
  cure: Delete the kube-flannel pod, so that it gets a new token. If that fails too, compare the clocks and sa.pub (the flag --service-account-key-file) of all control-plane nodes.
  risky:
    interrupts: tokens that a replaced key signed stop working, so save the old keys and let the API servers accept their public keys too
    advice: If the keys differ, make sa.key and sa.pub the same on all control-plane nodes, and restart their API servers one at a time.
  run:
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}'}
  - {reads: 'sha256sum /etc/kubernetes/pki/sa.pub && date -u', on: 'a control-plane node', if: 'if that fails too, with kubeadm, to compare on all control-plane nodes'}
  seen: 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-6s6vr'': Unauthorized'
  source: https://github.com/flannel-io/flannel/issues/1797
- id: multus-error-waiting-nodecontroller-sync-state
  says: 'error waiting for nodeController to sync state'
  means: 'flannel could not read the list of nodes within its time limit: the API server is unreachable or overloaded, or the cluster has thousands of nodes and flannel is older than 0.27.1'
  cure: 'Check that this node reaches the API server. With more than 5000 nodes upgrade flannel to 0.27.1 or later, or raise EVENT_QUEUE_DEPTH of container kube-flannel above the number of nodes.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n kube-flannel set env daemonset/kube-flannel-ds -c kube-flannel EVENT_QUEUE_DEPTH=<more than the number of nodes>', if: 'with more than 5000 nodes (restarts every Flannel pod)'}
  seen: 'Failed to create SubnetManager: error waiting for nodeController to sync state: context deadline exceeded'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-failed-check-br-netfilter
  says: 'Failed to check br_netfilter'
  means: the br_netfilter kernel module is not loaded on this node
  cure: Load it with modprobe br_netfilter and write br_netfilter into /etc/modules-load.d/k8s.conf, so that it is there after a reboot. Flannel then starts automatically.
  run:
  - {changes: 'modprobe br_netfilter && echo br_netfilter >> /etc/modules-load.d/k8s.conf', on: '{node}'}
  seen: 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/main.go
- id: multus-failed-find-any-valid-interface-use
  says: 'Failed to find any valid interface to use'
  in: [kube-flannel, flannel]
  means: Flannel finds no interface that matches its arguments --iface or --iface-regex on this node
  cure: 'Add another --iface with the name that this node uses to DaemonSet kube-flannel-ds, after the present ones: Flannel uses the first that exists.'
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: Or remove the arguments, so that Flannel uses the interface of the default route.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'to add an interface, and keep those of the other nodes', hazard: stop-io}
  - {reads: 'ip -br addr; ip route show default', on: '{node}'}
  seen: 'Failed to find any valid interface to use …'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/main.go
- id: multus-failed-find-ipv4-address-interface
  says: 'failed to find IPv4 address for interface {iface}'
  in: ['kube-flannel', 'flannel']
  means: interface {iface}, which Flannel is set to use on this node, has no IPv4 address
  cure: Give {iface} its address again in the network configuration of the node, unless the address belongs to a bridge or bond above it.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: If a bridge or bond has the address, specify that one with --iface in DaemonSet kube-flannel-ds.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if the address belongs to a bridge or bond, to name it by --iface', hazard: stop-io}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'Could not find valid interface matching eth1: failed to find IPv4 address for interface eth1'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- id: multus-failed-find-ipv6-address-interface
  says: 'failed to find IPv6 address for interface {iface}'
  in: ['kube-flannel', 'flannel']
  lasts: true
  means: 'flannel runs with EnableIPv6, but interface {iface} of this node has no global IPv6 address'
  cure: Give {iface} an IPv6 address.
  risky:
    interrupts: both changes apply to all nodes, and can cut connections between pods that work now; check the interfaces of every node, and that nothing uses IPv6
    advice: Or choose another interface with --iface. If pods need no IPv6, set EnableIPv6 to false in net-conf.json of ConfigMap kube-flannel-cfg, and restart flannel.
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'to choose another interface with --iface', hazard: stop-io}
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'or, if pods need no IPv6', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'after that change, to restart every Flannel pod', hazard: stop-io}
  - {reads: 'ip -6 -br addr', on: '{node}'}
  seen: 'Failed to find any valid interface to use: failed to find IPv6 address for interface eth0'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- id: multus-failed-find-plugin-flannel-path
  says: 'failed to find plugin "flannel" in path'
  means: the flannel plugin is not in the plugin directory of this node; the reference plugins no longer contain it since version 1.0
  cure: 'Restart the kube-flannel pod of this node: its init container install-cni-plugin copies the file. On k3s the plugins are links into /var/lib/rancher/k3s/data, which thick Multus does not see: mount that directory into its pods too, or use thin Multus.'
  look: ['Pods kube-flannel app=flannel']
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}'}
  seen: 'plugin type="flannel" failed (add): failed to find plugin "flannel" in path [/opt/cni/bin]'
  source: https://github.com/ryan4yin/k8s-gitops/issues/10
- id: multus-failed-read-net-conf
  says: failed to read net conf
  in: [kube-flannel]
  lasts: true
  means: the file net-conf.json, which tells Flannel the pod CIDR, is not in its pod
  cure: Create ConfigMap kube-flannel-cfg with the key net-conf.json, with the Network and Backend that the nodes ran with, and check that the DaemonSet mounts it at /etc/kube-flannel.
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'without a chart, with your own Network, Backend and arguments copied into the file'}
  seen: 'Failed to create SubnetManager: failed to read net conf: open /etc/kube-flannel/net-conf.json: no such file or directory'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/Documentation/troubleshooting.md
- id: multus-find-interface-use-matches-interfaces-regexes
  says: 'Failed to find interface to use that matches the interfaces and/or regexes provided'
  means: 'Flannel finds no interface on this node that matches its arguments --iface, --iface-regex or --iface-can-reach'
  cure: 'Add another --iface with the name that this node uses to DaemonSet kube-flannel-ds, after the present ones: Flannel uses the first that exists.'
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: Or remove the arguments, so that Flannel uses the interface of the default route.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'to add an interface, and keep those of the other nodes', hazard: stop-io}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'main.go:369] Failed to find interface to use that matches the interfaces and/or regexes provided'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/main.go
- id: multus-flannel-config-not-found-etcd-store
  says: 'flannel config not found in etcd store'
  lasts: true
  means: Flannel reads its configuration from etcd and finds none there, or one that was written with the old etcd API
  cure: 'Write it again with the new API: ETCDCTL_API=3 etcdctl put /coreos.com/network/config and the same JSON as before (Network must be the pod range). In a new cluster you can start Flannel with --kube-subnet-mgr instead, which needs no etcd.'
  run:
  - {changes: 'ETCDCTL_API=3 etcdctl put /coreos.com/network/config ''<the same json as before>''', on: 'a control-plane node', if: 'with the endpoints and certificates that Flannel uses'}
  seen: 'Couldn''t fetch network config: flannel config not found in etcd store. Did you create your config using etcdv3 API?'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/etcd/registry.go
- id: multus-get-default-interface-find-route
  says: 'failed to get default interface: unable to find default route'
  lasts: true
  means: 'this node has no default route, by which Flannel chooses its interface'
  cure: Set the gateway in the network configuration of the node (netplan, NetworkManager), if its network has one.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: In a network without gateway add --iface with the interface between the nodes to DaemonSet kube-flannel-ds.
  run:
  - {changes: 'ip route add default via <gateway>', on: '{node}', if: 'if the network has a gateway, until the next boot'}
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if it has none, to add --iface', hazard: stop-io}
  seen: 'Failed to find any valid interface to use: failed to get default interface: unable to find default route'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- id: multus-incompatible-addresses-remove-additional-try-again
  says: 'has incompatible addresses. Remove additional addresses and try again'
  lasts: true
  means: the tunnel interface of Flannel on this node has a second address, left by a previous range or set by another tool, and this old version fails on it
  cure: Upgrade Flannel to 0.14 or later, which removes the address automatically.
  risky:
    interrupts: the pods of the node are cut off until Flannel has recreated the interface, so do one node at a time
    advice: Until then delete the interface on the node ("ip link delete flannel.1") and then the Flannel pod there.
  run:
  - {disrupts: 'ip link delete flannel.1', on: '{node}', if: 'if the pods of the node may be cut off for some seconds', hazard: stop-io}
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}', if: 'right after it'}
  seen: 'Error registering network: failed to configure interface flannel.1: failed to ensure address of interface flannel.1: link has incompatible addresses. Remove additional addresses and try again.'
  source: https://github.com/flannel-io/flannel/issues/1060
- id: multus-mac-address-wanted-but-got
  says: '''s mac address wanted: {wanted} but got:'
  lasts: true
  means: systemd or NetworkManager on this node gives the tunnel interface of Flannel a different MAC address as soon as it is created, so traffic from other nodes is dropped
  cure: 'Create /etc/systemd/network/50-flannel.link on every node with "[Match] OriginalName=flannel*" and "[Link] MACAddressPolicy=none", and exclude flannel* in NetworkManager (unmanaged-devices). Then restart the kube-flannel pod of the node (k3s itself on k3s).'
  run:
  - {changes: 'printf ''[Match]\nOriginalName=flannel*\n[Link]\nMACAddressPolicy=none\n'' > /etc/systemd/network/50-flannel.link', on: '{node}'}
  - {disrupts: 'kubectl delete pod -A -l app=flannel --field-selector spec.nodeName={node}', if: 'once NetworkManager leaves flannel* alone too (not on k3s)'}
  seen: 'Error registering network: failed to configure interface flannel.1: flannel.1''s mac address wanted: 36:49:83:64:e0:11, but got: 7e:fa:35:d0:2a:d0'
  source: https://github.com/flannel-io/flannel/issues/1795
- id: multus-missing-address-n-spec-podcidrs
  says: 'missing {family} address on n.Spec.PodCIDRs'
  lasts: true
  means: Flannel is set to carry {family}, but this node has no pod range of that family
  cure: If pods need no IPv6, set EnableIPv6 to false in net-conf.json of Flannel.
  risky:
    interrupts: a node that rejoins stops all its pods and loses its labels, so drain one at a time, when Ceph can spare it, and keep its name and /var/lib/rook
    advice: Otherwise give kube-controller-manager both ranges in --cluster-cidr (IPv4,IPv6); existing nodes keep their old range and must rejoin.
  look: ['Node spec.podCIDRs', 'ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'if pods need no IPv6, to set EnableIPv6 to false', hazard: stop-io}
  seen: 'Error registering network: failed to acquire lease: missing IPv6 address on n.Spec.PodCIDRs'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-no-ipv4-addresses-found-interface-retrying
  says: 'no IPv4 addresses found for interface {iface}, retrying'
  means: interface {iface}, over which Flannel connects the nodes, has lost its address on this node
  cure: Give {iface} its address back (DHCP lease, netplan or NetworkManager, a cable); Flannel then recreates its tunnel automatically.
  run:
  - {reads: 'ip addr show dev {iface}', on: '{node}'}
  seen: no IPv4 addresses found for interface eth0, retrying
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/vxlan/vxlan.go
- id: multus-no-nftables-support
  says: 'no nftables support:'
  in: ['kube-flannel', 'flannel']
  means: Flannel is set to write its rules with nftables (EnableNFTables), and this node has no nft or a kernel without it
  cure: 'Load the module nf_tables on the node and make it load at boot. If its kernel has none, set EnableNFTables to false in net-conf.json of ConfigMap kube-flannel-cfg and restart the kube-flannel pods.'
  possible_fields: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'modprobe nf_tables && echo nf_tables >> /etc/modules-load.d/cni.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'if EnableNFTables was set to false, to restart every Flannel pod'}
  seen: 'no nftables support: could not run nftables command'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/trafficmngr/nftables/nftables.go
- id: multus-node-pod-cidr-not-assigned
  says: 'node "{node_name}" pod cidr not assigned'
  means: 'node {node_name} has no pod range, since kube-controller-manager does not hand them out or has none left'
  cure: 'Start kube-controller-manager with --allocate-node-cidrs=true and --cluster-cidr equal to Network of Flannel (kubeadm: networking.podSubnet). Flannel then starts automatically.'
  risky:
    interrupts: kube-controller-manager and Flannel do not start with a range that leaves out that of a node, so the new range must contain the old one
    advice: If the range is exhausted, widen it in both places.
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'Error registering network: failed to acquire lease: node "worker-2" pod cidr not assigned'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-open-run-flannel-subnet-env-no-such
  says: 'open /run/flannel/subnet.env: no such file or directory'
  means: Flannel is not running on this node, so its plugin does not know the range of the node; or Flannel was removed, and its old configuration file is still there
  cure: Bring the kube-flannel pod of this node to Running; it writes the file, and waiting pods start automatically. If Flannel was removed, delete 10-flannel.conflist in /etc/cni/net.d. With thick Multus mount the host path /run/flannel into its pod.
  look: ['Pods kube-flannel app=flannel']
  possible_fields: ['DaemonSet/kube-multus-ds spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {changes: 'rm /etc/cni/net.d/10-flannel.conflist', on: '{node}', if: 'only if Flannel was removed'}
  seen: 'plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
  source: https://github.com/flannel-io/flannel/issues/2232
- id: multus-re-create-vxlan
  says: 'reCreateVxlan'
  in: [flannel, kube-flannel, k3s]
  means: Flannel 0.27.4 to 0.28.4 crashes on nodes without IPv6 when their network interface is removed and recreated
  cure: Upgrade Flannel to 0.28.5 or later; with k3s and RKE2 use their newest patch release. Until then keep the interface in place, for instance by not restarting the network service of the node.
  seen: 'panic: runtime error: index out of range [0] with length 0 github.com/flannel-io/flannel/pkg/backend/vxlan.(*network).reCreateVxlan(0xc000512000)'
  source: https://github.com/flannel-io/flannel/issues/2433
- id: multus-registering-network-operation-not-supported
  says: 'registering network: operation not supported'
  if: ['Node status.nodeInfo.kernelVersion has raspi']
  lasts: true
  means: Ubuntu keeps the vxlan module, with which Flannel connects the nodes, in an extra package on the Raspberry Pi
  cure: Install linux-modules-extra-raspi on every such node. Then drain and reboot them one at a time, each when Ceph can spare it.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-modules-extra-raspi', on: '{node}'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'then, when Ceph can spare the node and it is drained'}
  seen: 'E0816 09:27:54.402647       1 main.go:330] Error registering network: operation not supported'
  source: https://github.com/flannel-io/flannel/issues/1747
- id: multus-specified-flannel-net-config-does-not-contain
  says: 'specified in the flannel net config doesn''t contain'
  means: the field Network in the configuration of Flannel is not the pod range of the cluster
  cure: 'Set Network in net-conf.json of ConfigMap kube-flannel-cfg to the cluster CIDR of kube-controller-manager, then restart the kube-flannel pods.'
  look: ['Node spec.podCIDRs']
  field: 'ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json'
  run:
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'when that is corrected, to restart every Flannel pod'}
  seen: 'subnet "10.244.0.0/16" specified in the flannel net config doesn''t contain "10.42.0.0/24" PodCIDR of the "worker-1" node'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-timeout-contacting-kube-api-failed-patch-node
  says: 'timeout contacting kube-api, failed to patch node "{node_name}"'
  means: 'flannel could not write its address to Node {node_name}: the API server does not respond, or the ClusterRole flannel may not patch nodes/status'
  cure: Read the error at the end of the line. For "forbidden", apply the ClusterRole from the manifest of this flannel release again. Otherwise make the address of the Service kubernetes reachable from this node, which kube-proxy does.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl apply -f <kube-flannel.yml of this release with your pod range>', if: 'for "forbidden", without a chart, with your own Network, Backend and arguments copied into the file'}
  seen: 'timeout contacting kube-api, failed to patch node "worker-1". Error: context deadline exceeded'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/subnet/kube/kube.go
- id: multus-udp-backend-not-supported-architecture
  says: 'UDP backend is not supported on this architecture'
  means: Flannel is set to its old UDP backend, which exists only on amd64
  cure: Keep pods off this node until the backend of Flannel is changed, or use an amd64 node.
  risky:
    interrupts: nodes with different backends do not reach each other, so pods lose their network until Flannel has restarted everywhere; plan a downtime
    advice: Set Type under Backend in net-conf.json of ConfigMap kube-flannel-cfg to vxlan, and restart the kube-flannel pods.
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'if the pod network may be interrupted', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, to restart every Flannel pod, which may interrupt the pod network', hazard: stop-io}
  seen: 'Error fetching backend: UDP backend is not supported on this architecture'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/udp/udp.go
- id: multus-v6-default-route-interface-must-same-v4
  says: 'v6 default route interface {other} must be the same with v4 default route interface {iface}'
  lasts: true
  means: 'the default routes for IPv4 and IPv6 leave this node over different interfaces ({iface} and {other}), and Flannel with both families can use only one'
  cure: If one interface reaches both gateways, drain the node and, from its console, give it both default routes over that interface.
  risky:
    interrupts: the setting applies to all nodes, and those whose tunnels move to another interface can lose the pod network; check the interfaces of every node first
    advice: Or specify the interface that has addresses of both families with --iface in DaemonSet kube-flannel-ds.
  look: ['DaemonSet/kube-flannel/kube-flannel-ds spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds', if: 'if one interface has addresses of both families, to name it by --iface', hazard: stop-io}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'Failed to find any valid interface to use: v6 default route interface eth1 must be the same with v4 default route interface eth0'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/ipmatch/match.go
- id: multus-your-publicip-differs-interface-ip
  says: 'your PublicIP differs from interface IP'
  lasts: true
  means: Flannel is set to route without tunnels (host-gw), but this node has an external address that differs from that of its interface, as behind NAT
  cure: If all nodes are in one network, remove --public-ip, so that each node uses the address of its interface, and restart the Flannel pod of this node. Never put the address of one node into the DaemonSet.
  risky:
    interrupts: nodes with different backends do not reach each other, so pods lose their network until Flannel has restarted everywhere; plan a downtime
    advice: Otherwise use Type vxlan or wireguard in net-conf.json of Flannel, and restart the Flannel pods.
  look: ['ConfigMap/kube-flannel/kube-flannel-cfg data.net-conf\.json']
  run:
  - {changes: 'kubectl -n kube-flannel edit configmap kube-flannel-cfg', if: 'to change the Type of the backend', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-flannel rollout restart daemonset kube-flannel-ds', if: 'then, one node at a time', hazard: stop-io}
  seen: 'Error registering network: your PublicIP differs from interface IP, meaning that probably you''re on a NAT, which is not supported by host-gw backend'
  source: https://github.com/flannel-io/flannel/blob/v0.28.9/pkg/backend/hostgw/hostgw.go
