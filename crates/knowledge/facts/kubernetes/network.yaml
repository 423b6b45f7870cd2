messages:
- id: kubernetes-443-connect-network-unreachable
  says: ']:443: connect: network is unreachable'
  lasts: true
  means: the name of the server resolves to an IPv6 address, but the node has no route to the IPv6 internet
  cure: 'Give the node an IPv6 route, or have its DNS server answer without IPv6 addresses. If the server has IPv4 addresses too and they fail as well, look at its firewall and proxy.'
  run:
  - {reads: 'ip -6 route show default; getent ahosts quay.io', on: '{node}'}
  seen: 'failed to do request: Head "https://quay.io/v2/ceph/ceph/manifests/v19.2.3": dial tcp [2600:1f18:483:cf01::1]:443: connect: network is unreachable'
  source: https://kubernetes.io/docs/concepts/services-networking/dual-stack/
- id: kubernetes-443-i-o-timeout
  says: ':443: i/o timeout'
  weak: true
  means: this pod gets no answer on port 443; the first address of the service range is the Kubernetes API
  cure: If a NetworkPolicy selects the pod, allow its egress to the API server and DNS. If all pods of one node fail, fix the Service proxy or the network plugin there. For an outside address open firewall and proxy.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl -n {object_ns} edit networkpolicy <policy>', if: 'if a NetworkPolicy selects the pod', hazard: loosen-security}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'if all pods of this node fail, and it has kube-proxy'}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": dial tcp 10.96.0.1:443: i/o timeout'
  source: https://github.com/kelseyhightower/kubernetes-the-hard-way/issues/698
- id: kubernetes-53-i-o-timeout
  says: ':53: i/o timeout'
  unless: 'pull {...}image'
  means: the name server does not respond
  cure: Bring the pods of CoreDNS to Ready. If only pods of one node fail, fix its network plugin or kube-proxy; if a NetworkPolicy selects the pod, allow its egress to port 53.
  look: ['Pods kube-system k8s-app=kube-dns', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'kubectl -n {object_ns} edit networkpolicy <policy>', if: 'if a NetworkPolicy selects the pod, to allow egress to port 53', hazard: loosen-security}
  seen: 'dial tcp: lookup quay.io: i/o timeout: read udp 10.42.1.5:40000->10.96.0.10:53: i/o timeout'
  source: https://github.com/coredns/deployment/issues/225
- id: kubernetes-connect-no-route-host
  says: '{address}: connect: no route to host'
  weak: true
  means: a firewall on the path rejects packets to {address}, or no machine has this address now
  cure: Open the port of {address} in the firewall (firewalld, nftables) of its node, or bring that node back. If {address} is a Service, check that its pods are Ready and that kube-proxy runs on this node.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {changes: 'firewall-cmd --add-port=<port>/tcp && firewall-cmd --permanent --add-port=<port>/tcp', on: 'the node that has this address', if: 'if firewalld closes the port', hazard: loosen-security}
  seen: 'Get "https://10.96.0.1:443/api/v1/nodes": dial tcp 10.96.0.1:443: connect: no route to host'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/net.go
- id: kubernetes-connection-server-refused-did-you-specify-right
  says: 'The connection to the server {server} was refused - did you specify the right host or port'
  lasts: true
  means: 'nothing answers at {server}, where kubectl looks for the API server'
  cure: 'If it is localhost:8080, kubectl has found no kubeconfig: set KUBECONFIG, and note that sudo drops it. Otherwise check on the control plane whether kube-apiserver and etcd run. Volumes that are mounted keep working meanwhile.'
  run:
  - {changes: 'export KUBECONFIG=<file>', if: 'if it is localhost:8080'}
  - {reads: 'kubectl config view --minify'}
  - {reads: 'crictl ps -a --name kube-apiserver', on: 'the control plane'}
  seen: 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'
  source: https://github.com/kubernetes/kubectl/blob/v0.37.3/pkg/cmd/util/helpers.go
- id: kubernetes-dial-tcp-53-connect-connection-refused
  says: 'dial tcp {address}:53: connect: connection refused'
  in: ['node-local-dns', 'nodelocaldns', 'rke2-coredns', 'node-cache']
  lasts: true
  means: 'the DNS cache of the node forwards all names of the cluster to {address}, and nothing responds there: the Service of the cluster DNS is gone, or its pods are'
  cure: Check whether a Service in kube-system has the address {address}, and whether it has endpoints. If it is missing, create the Service of the cluster DNS again with that clusterIP, or disable the cache. RKE2 removes it when nodelocal is enabled with kube-proxy in IPVS mode; 1.33.11, 1.34.7 and 1.35.4 keep it.
  look: ['Pods kube-system k8s-app=kube-dns', 'Service/kube-system/kube-dns spec.clusterIP']
  seen: '[ERROR] plugin/errors: 2 postgres.apps.svc.cluster.local. A: dial tcp 10.96.0.10:53: connect: connection refused'
  source: https://github.com/rancher/rke2/issues/10103
- id: kubernetes-dial-tcp-lookup-no-such-host
  says: 'dial tcp: lookup {host}: no such host'
  lasts: true
  means: the name server of this node or pod cannot resolve {host}
  cure: For an image pull test on the node ("getent hosts {host}") and correct its name server; for a pod check CoreDNS. If {host} is mistyped, correct it where it is set. Without internet, set up a mirror of the registry.
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {changes: 'resolvectl dns <interface> <server>', on: '{node}', if: 'if the node asks a wrong name server, with systemd-resolved and until the next boot'}
  - {reads: 'getent hosts {host}', on: '{node}'}
  seen: 'failed to do request: Head "https://registry.k8s.io/v2/sig-storage/csi-attacher/manifests/v4.8.0": dial tcp: lookup registry.k8s.io: no such host'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
- id: kubernetes-dropped-over-mtu-packet
  says: 'dropped over-mtu packet: {size} > {mtu}'
  lasts: true
  means: packets of {size} bytes arrive at an interface of this node that accepts only {mtu}, so large transfers hang while pings work
  cure: 'Find the node, switch or bridge of this network whose MTU differs: all need the same, and the pod network 50 to 100 bytes less. "ping -M do -s 8972" between two nodes proves an MTU of 9000.'
  risky:
    interrupts: a new MTU can reset the link, and one that the switches do not carry cuts the node off, so change one drained node at a time, with a console at hand
    advice: Correct the MTU where it differs.
  run:
  - {reads: 'ip link | grep mtu', on: '{node}'}
  seen: 'openvswitch: eth0: dropped over-mtu packet: 9000 > 1500'
  source: https://github.com/canonical/hotsos/blob/v1.1.14/hotsos/defs/scenarios/kernel/network/misc.yaml
- id: kubernetes-error-dialing-backend-dial-tcp-10250
  says: 'error dialing backend: dial tcp {address}:10250:'
  lasts: true
  means: the control plane cannot reach the kubelet at {address}, so logs and exec do not work on that node
  cure: Open port 10250 of the nodes for the control plane, in the firewall of the node and in the security groups of the cloud. If {address} is the wrong one of several, set --node-ip of the kubelet, but not on a node with a mon on the host network, which is known by its address.
  look: ['Node status.addresses']
  run:
  - {changes: 'firewall-cmd --permanent --zone=<zone> --add-port=10250/tcp && firewall-cmd --zone=<zone> --add-port=10250/tcp', on: '{node}', if: 'if firewalld closes the port, with the zone of the control plane', hazard: loosen-security}
  seen: 'Error from server: error dialing backend: dial tcp 10.0.3.123:10250: i/o timeout'
  source: https://github.com/kubernetes/kubernetes/issues/107186
- id: kubernetes-failed-add-ipvs-service
  says: 'Failed to add IPVS service'
  lasts: true
  means: kube-proxy runs in IPVS mode, and the kernel of this node lacks the modules for it (ip_vs, ip_vs_rr), so pods there reach no Service
  cure: 'Load the modules ip_vs, ip_vs_rr, ip_vs_wrr, ip_vs_sh and nf_conntrack on the node, add them to /etc/modules-load.d, and delete its kube-proxy pod. The mode in ConfigMap kube-proxy applies to all nodes: set it to iptables only if IPVS works on none.'
  run:
  - {changes: 'modprobe -a ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack && printf ''%s\n'' ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh nf_conntrack > /etc/modules-load.d/ipvs.conf', on: '{node}'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'only if the kernel of no node has them, to set mode to iptables'}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'proxier.go:1909] Failed to add IPVS service "kube-system/kube-dns:dns": no such file or directory'
  source: https://github.com/kubernetes/kubernetes/issues/92033
- id: kubernetes-failed-allocate-serviceip-range-full
  says: 'failed to allocate a serviceIP: range is full'
  lasts: true
  means: all addresses of the range for Services are in use, so no Service can be created
  cure: Delete Services that nobody needs, but never those of the monitors (rook-ceph-mon-*). From Kubernetes 1.33 on, add a range with an object of kind ServiceCIDR that overlaps neither pods nor nodes.
  run:
  - {changes: 'echo ''{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{"name":"more-services"},"spec":{"cidrs":["<range>"]}}'' | kubectl create -f -', if: 'from Kubernetes 1.33, with a free range'}
  seen: 'Internal error occurred: failed to allocate a serviceIP: range is full'
  source: https://github.com/kubernetes/website/blob/025ec13c81f4dae1adb6ec8f7782d08a34bd71a5/content/en/docs/tasks/network/extend-service-ip-ranges.md
- id: kubernetes-kubelet-does-not-clusterdns-ip-configured-cannot-create
  says: 'kubelet does not have ClusterDNS IP configured and cannot create Pod using'
  lasts: true
  means: the kubelet of this node does not know the DNS server of the cluster, so its pods cannot resolve services by name
  cure: Set clusterDNS and clusterDomain in the kubelet configuration as on the other nodes (the address of the service kube-dns), restart the kubelet, and then restart the pods of this node. Restart Ceph pods one at a time, while all PGs are active+clean. Restarting a CSI node plugin hangs the ceph-fuse and rbd-nbd mounts of its node.
  look: ['Service/kube-system/kube-dns spec.clusterIP']
  run:
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'after setting clusterDNS and clusterDomain'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'then, one pod of the node after the other, and no CSI node plugin with ceph-fuse or rbd-nbd mounts'}
  seen: 'pod: "app-0_default(1)". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/network/dns/dns.go
- id: kubernetes-link-status-definitely-down-interface
  says: 'link status definitely down for interface {iface}'
  lasts: true
  means: the NIC {iface} of a bond lost its link, so the node has less bandwidth or, if both are down, no network
  cure: Check cable, transceiver and switch port of {iface}. While one link is left Ceph keeps working, only slower; fix it before the other fails.
  run:
  - {reads: 'grep -E "Slave|MII Status" /proc/net/bonding/*', on: '{node}'}
  seen: 'bond0: (slave enp65s0f1): link status definitely down for interface enp65s0f1, disabling it'
  source: https://github.com/torvalds/linux/blob/v6.12/drivers/net/bonding/bond_main.c
- id: kubernetes-lookup-no-such-host
  says: 'lookup {host} on {server}: no such host'
  means: 'the name {host} is unknown to name server {server}'
  cure: 'Correct the name if it is mistyped. For names that end in .svc check whether the service exists and CoreDNS runs; pods on the host network need dnsPolicy: ClusterFirstWithHostNet.'
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {changes: 'resolvectl dns <interface> <server>', on: '{node}', if: 'if the node asks a wrong name server, with systemd-resolved and until the next boot'}
  - {reads: 'getent hosts {host}', on: '{node}'}
  seen: 'dial tcp: lookup rook-ceph-mgr.rook-ceph.svc on 192.0.2.53:53: no such host'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/net.go
- id: kubernetes-lookup-read-udp-connection-refused
  says: 'lookup {host} on {server}: read udp {...}: read: connection refused'
  refuted_by: ['Pods kube-system k8s-app=kube-dns ready']
  unless: 'pull {...}image'
  means: 'no pod of CoreDNS is ready, so names such as {host} do not resolve'
  cure: Get the pods of CoreDNS to run. If they are Pending, make room on a node; if they crash, correct the Corefile in the ConfigMap coredns; if they are stuck in ContainerCreating or not ready, fix the pod network. The programs recover once names resolve.
  look: ['Pods kube-system k8s-app=kube-dns']
  seen: 'dial tcp: lookup rook-ceph-rgw-store.rook-ceph.svc on 10.96.0.10:53: read udp 10.244.1.7:41234->10.96.0.10:53: read: connection refused'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
- id: kubernetes-lookup-server-misbehaving
  says: 'lookup {host} on {server}: server misbehaving'
  unless: 'pull {...}image'
  means: the name server {server} responds with an error (SERVFAIL) when it is queried for {host}
  cure: For names in the cluster check the log of the CoreDNS pods and whether they reach the API server. For other names fix the name servers to which CoreDNS forwards (forward in its ConfigMap, usually /etc/resolv.conf of the node).
  look: ['Pods kube-system k8s-app=kube-dns']
  seen: 'dial tcp: lookup quay.io on 10.96.0.10:53: server misbehaving'
  source: https://github.com/golang/go/blob/go1.26.8/src/net/dnsclient_unix.go
- id: kubernetes-network-not-ready
  says: 'network is not ready'
  means: the network plugin has not been set up on this node
  cure: Bring the pod of the network plugin (Calico, Cilium, Flannel, Kube-OVN) on this node to Running; it writes its file to /etc/cni/net.d. Waiting pods start automatically.
  look: ['Node status.conditions.*.reason']
  seen: 'network is not ready …'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/errors.go
- id: kubernetes-nf-conntrack-table-full-dropping-packet
  says: 'nf_conntrack: table full, dropping packet'
  lasts: true
  means: this node tracks more connections than its table holds (net.netfilter.nf_conntrack_max), so it drops new ones
  cure: Raise net.netfilter.nf_conntrack_max on the node, permanently with conntrack.maxPerCore of kube-proxy, which sets it at startup. Look for a program that opens very many connections.
  run:
  - {changes: 'sysctl -w net.netfilter.nf_conntrack_max=<number>', on: '{node}', if: 'at once, with twice the present limit'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'for good, to raise conntrack.maxPerCore'}
  - {reads: 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max', on: '{node}'}
  seen: 'nf_conntrack: nf_conntrack: table full, dropping packet'
  source: https://github.com/torvalds/linux/blob/v6.12/net/netfilter/nf_conntrack_core.c
- id: kubernetes-node-ip-not-found-host-network-interfaces
  says: 'node IP: "{ip}" not found in the host''s network interfaces'
  lasts: true
  means: the kubelet is set to use the address {ip}, which this node no longer has
  cure: 'Give the node its old address back, but only if no other machine has it now: Ceph monitors on the host network keep theirs permanently.'
  risky:
    interrupts: Rook can replace a monitor only while the others have a quorum, so change the address of one node at a time
    advice: If the new address must stay, correct --node-ip of the kubelet, restart it, and let Rook replace the monitor of this node.
  run:
  - {reads: 'ip -brief address', on: '{node}'}
  seen: '"Failed to set some node status fields" err="failed to validate nodeIP: node IP: \"10.0.0.5\" not found in the host''s network interfaces" node="worker-1"'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_node_status.go
- id: kubernetes-not-within-service-cidr-recreate
  says: 'is not within the service CIDR {range}; please recreate'
  lasts: true
  means: the range for service addresses of this Kubernetes was changed to {range}, and the service still has an address of the old one, which nothing serves any more
  cure: 'Change the range back only if no service uses the new one yet; since Kubernetes 1.33 add the old range as a ServiceCIDR instead. Do not delete the services of the monitors (rook-ceph-mon-*): their addresses are their identity.'
  risky:
    interrupts: a recreated service gets a new address, which cuts off clients that use the old one, and Ceph stops if its monitors lose quorum
    advice: Otherwise delete and recreate the other services, and let Rook replace the monitors one at a time while they have quorum.
  seen: 'Cluster IP 10.51.0.1 is not within the service CIDR 10.52.0.0/16; please recreate service'
  source: https://github.com/kubernetes/kubernetes/issues/12289
- id: kubernetes-open-proc-sys-net-netfilter-nf-conntrack
  says: 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
  lasts: true
  means: the node is itself a container (minikube, kind, k3d), where kube-proxy may not change this setting of the kernel since Linux 5.12, so it exits and no Service works
  cure: 'Set the value on the host machine with the first command, high enough that kube-proxy leaves it alone; or set conntrack.maxPerCore: 0 in ConfigMap kube-proxy and delete its pods. Newer versions of these tools do that automatically.'
  run:
  - {changes: 'sysctl -w net.netfilter.nf_conntrack_max=524288', on: 'the machine that runs the node', if: 'if it is lower than that'}
  - {changes: 'kubectl -n kube-system edit configmap kube-proxy', if: 'or, to set conntrack.maxPerCore to 0'}
  - {disrupts: 'kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'server.go:495] open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
  source: https://github.com/kubernetes/minikube/issues/11418
- id: kubernetes-open-run-systemd-resolve-resolv-conf-no-such
  says: 'open /run/systemd/resolve/resolv.conf: no such file or directory'
  lasts: true
  means: the kubelet of this node is set to read its name servers from systemd-resolved, which does not run there; kubeadm copies this setting from the first node to all others
  cure: 'Start systemd-resolved on the node. Where it is not wanted, set resolvConf: /etc/resolv.conf in /var/lib/kubelet/config.yaml of this node and restart its kubelet. The pods then start automatically.'
  run:
  - {changes: 'systemctl enable --now systemd-resolved', on: '{node}', if: 'if the node shall use systemd-resolved'}
  - {disrupts: 'sed -i ''s|/run/systemd/resolve/resolv.conf|/etc/resolv.conf|'' /var/lib/kubelet/config.yaml && systemctl restart kubelet', on: '{node}', if: 'else'}
  seen: 'Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory'
  source: https://github.com/labring/sealos/issues/1620
- id: kubernetes-plugin-forward-no-nameservers-found
  says: 'plugin/forward: no nameservers found'
  lasts: true
  means: the node of this CoreDNS pod has no name server in its /etc/resolv.conf, so CoreDNS exits at startup and no name is resolved in the cluster
  cure: Set a name server in /etc/resolv.conf of the nodes and delete the CoreDNS pods. In a network without any, remove the forward line from the Corefile (ConfigMap coredns); names inside the cluster then still resolve.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'when the nodes have a name server, or the line forward is removed'}
  seen: 'plugin/forward: no nameservers found'
  source: https://github.com/coredns/coredns/issues/5764
- id: kubernetes-plugin-forward-not-ip-address-file
  says: 'plugin/forward: not an IP address or file: "{address}"'
  lasts: true
  means: 'CoreDNS cannot use the name server {address}: usually a link-local IPv6 address with its interface (fe80::...%eth0), which the router announces to the nodes'
  cure: Set a name server with an ordinary address in /etc/resolv.conf of the nodes, or in the forward line of the Corefile (ConfigMap coredns). Then delete the CoreDNS pods.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment coredns', if: 'when the Corefile or the nodes name an ordinary address'}
  seen: 'plugin/forward: not an IP address or file: "fe80::1234:ff:fe00:1%ens3"'
  source: https://github.com/coredns/coredns/issues/3528
- id: kubernetes-socket-address-family-not-supported-protocol
  says: 'socket: address family not supported by protocol'
  lasts: true
  means: the program listens on an IPv6 address, and IPv6 is disabled on the node
  cure: Let the program listen on 0.0.0.0 instead of [::], if it has such a setting. Otherwise boot the node without ipv6.disable=1; IPv6 addresses are not needed for that. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'listen tcp [::]:9100: socket: address family not supported by protocol'
  source: https://github.com/ceph/ceph-csi/blob/v3.12.2/vendor/golang.org/x/sys/unix/zerrors_linux_amd64.go
- id: kubernetes-status-now-cidrnotavailable
  says: 'status is now: CIDRNotAvailable'
  weak: true
  means: no range of pod addresses is left for this node, as the pod network of the cluster is exhausted
  cure: If the network plugin assigns addresses itself (Calico, Cilium, Kube-OVN), ignore it. Otherwise remove nodes that are gone, which frees their ranges.
  risky:
    interrupts: kube-controller-manager does not start if the range of an existing node is outside the new range, and the network plugin must use the same one
    advice: If that is not enough, enlarge --cluster-cidr of kube-controller-manager so that it includes the old range.
  seen: 'Node worker1 status is now: CIDRNotAvailable'
  source: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodeipam/ipam/range_allocator.go
- id: kubernetes-temporary-failure-name-resolution
  says: 'Temporary failure in name resolution'
  means: 'the program got no answer from its name server'
  cure: 'Bring the pods of CoreDNS to Ready. If only pods of one node fail, fix its network plugin or kube-proxy. Pods on the host network need dnsPolicy: ClusterFirstWithHostNet for names of services.'
  look: ['Pods kube-system k8s-app=kube-dns']
  seen: 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
  source: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
- id: kubernetes-transmit-queue-timed-out
  says: 'transmit queue {number} timed out'
  means: a NIC of the node stopped sending, because of a fault in its driver, firmware or hardware; the kernel resets it
  cure: Update kernel and firmware of the NIC. If it began with a new kernel, go back to the previous one. Disabling offloads (ethtool -K) often helps until then. Drain a node before you reboot or upgrade it, one at a time, while all PGs are active+clean.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'ethtool -K <interface> tso off gso off gro off', on: '{node}', if: 'until the update, to switch off offloads'}
  - {reads: 'ethtool -i <interface>', on: '{node}', if: 'for the driver and firmware versions'}
  seen: 'NETDEV WATCHDOG: enp65s0f0 (ixgbe): transmit queue 3 timed out 5004 ms'
  source: https://github.com/torvalds/linux/blob/v6.12/net/sched/sch_generic.c
- id: kubernetes-unregister-netdevice-waiting-become-free
  says: 'unregister_netdevice: waiting for {device} to become free'
  weak: true
  means: the kernel of this node cannot remove a network interface of a pod that has terminated (a bug in some kernels), so new pods hang
  cure: 'Drain and reboot the node, and upgrade its kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {disrupts: 'kubectl drain {node} --ignore-daemonsets --delete-emptydir-data', if: 'while all PGs are active+clean'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'after that'}
  - {changes: 'kubectl uncordon {node}', if: 'when it is back'}
  seen: 'unregister_netdevice: waiting for eth0 to become free. Usage count = 1'
  source: https://github.com/kubernetes/node-problem-detector/blob/06c4b903acbdf4739f12326d183c142766c86f8e/config/kernel-monitor.json
