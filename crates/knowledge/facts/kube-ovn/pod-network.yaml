messages:
- id: kube-ovn-bind-address-already-use
  says: 'bind: address already in use'
  in: [kube-ovn]
  lasts: true
  means: another program on this node already uses the port that this Kube-OVN pod needs; these pods use the host network
  cure: Check on the node with ss -ltnp what holds the port that the message names. Move that program to another port, or stop it if nothing depends on it. If it is an older Kube-OVN pod, wait until it has terminated.
  run:
  - {reads: 'ss -ltnp', on: '{node}'}
  seen: '"failed to run metrics server" err="failed to start metrics server: failed to create listener: listen tcp 192.168.10.11:10660: bind: address already in use"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/cmd/controller/controller.go
- id: kube-ovn-cannot-find-volume-pod
  says:
  - 'cannot find volume {volume} in pod {pod}'
  - 'can not found volume {volume} in pod {pod}'
  lasts: true
  means: 'the network of pod {pod} uses a socket in the volume {volume}, which the pod does not have'
  cure: 'Add a volume {volume} of kind emptyDir to the pod template, or correct vhost_user_socket_volume_name in the NetworkAttachmentDefinition.'
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen:
  - 'cannot find volume vhostuser-sockets in pod vm-1'
  - 'can not found volume vhostuser-sockets in pod vm-1'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler_linux.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.14.41/pkg/daemon/handler_linux.go
- id: kube-ovn-check-system-cidr-failed-conflict
  says: 'check system cidr failed, cidr {one} is conflict with cidr {other}'
  lasts: true
  means: 'the ranges {one} and {other} that Kube-OVN is told to use for pods, nodes and services overlap, so kube-ovn-controller does not start'
  cure: 'On a running cluster restore the values from before the change: the range of existing pods must not move. In a new one give --default-cidr, --node-switch-cidr and --service-cluster-ip-range of Deployment kube-ovn-controller non-overlapping ranges, through the values of the chart if there is one.'
  look: ['Subnet/ovn-default spec.cidrBlock', 'Subnet/join spec.cidrBlock']
  run:
  - {disrupts: 'helm -n kube-system rollback kube-ovn <revision before the change>', if: 'on a running cluster with Helm, if that revision has the same version', hazard: downgrade}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm', hazard: stop-io}
  seen: '"failed to parse config" err="check system cidr failed, cidr 10.16.0.0/16 is conflict with cidr 10.16.0.0/12"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/config.go
- id: kube-ovn-driver-device-not-vfio-pci
  says: 'driver of device {device} is not ''vfio-pci'''
  lasts: true
  means: the pod requests a virtual function with DPDK, but {device} on this node is bound to its network driver
  cure: If the pod wants an ordinary interface, let it request a resource whose functions keep their network driver. For DPDK it needs a resource of its own, with functions bound to vfio-pci.
  risky:
    interrupts: 'the change applies to all virtual functions of the policy or NIC: nodes are drained, and pods that need them as they are now lose their network, so check who uses them'
    advice: 'Bind the functions of that resource: deviceType: vfio-pci in the SriovNetworkNodePolicy, or driverctl on the node.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"deviceType":"vfio-pci"}}''', if: 'with the SR-IOV operator (it drains the nodes of the policy)', hazard: stop-io}
  - {disrupts: 'driverctl set-override {device} vfio-pci', on: '{node}', if: 'without it, if no pod uses the function', hazard: stop-io}
  seen: 'configure nic net1 for pod default/dpdk failed: driver of device 0000:af:00.2 is not ''vfio-pci'''
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-duplicate-ipv4-address-found-logical-switch-port
  says: 'duplicate IPv4 address {ip} found on logical switch port'
  means: OVN already has a port with address {ip}, left by a pod that was removed while the controller was down
  cure: Restart Deployment kube-ovn-controller, which removes stale ports, then delete the waiting pod. If the pod of the port at the end of the message still exists, give the waiting pod another address.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl -n <namespace> delete pod <the waiting pod>', if: 'once the controller is Ready again'}
  seen: "ovn-nbctl: Error on switch ovn-default: duplicate IPv4 address 100.6.2.0 found on logical switch port 'harbor-database-0.operators'"
  source: https://github.com/kubeovn/kube-ovn/issues/1809
- id: kube-ovn-environment-variable-pod-ips-not-set-cannot-bind
  says: 'environment variable POD_IPS is not set, cannot bind to local ip'
  lasts: true
  means: this Kube-OVN pod is set to listen on the address of its pod only, but its manifest does not tell it that address
  cure: 'Add the variable POD_IPS (valueFrom.fieldRef.fieldPath status.podIPs) to this workload, or upgrade the chart to the version of the image with all your values. Do not run install.sh again: it resets your settings and deletes pods.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  seen: 'environment variable POD_IPS is not set, cannot bind to local ip'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/net.go
- id: kube-ovn-failed-add-route-gateway-network-unreachable
  says: 'failed to add route {...}Gateway:{...}: network is unreachable'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: an additional route of a pod names a gateway that is not in the range of the pod
  cure: 'Write a gateway from the Subnet of the pod into the annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes) or into routes of the NetworkAttachmentDefinition. The pod runs, but without this route.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/routes', 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'failed to add route {Destination:10.0.0.0/8 Gateway:10.17.0.1}: network is unreachable'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-failed-dial-apiserver
  says: 'failed to dial apiserver'
  in: [kube-ovn]
  means: this Kube-OVN pod cannot reach the Kubernetes API through its service address
  cure: Fix kube-proxy (or its replacement) on this node; Kube-OVN needs it before it can start. Only a cluster without kube-proxy needs the address of the API server in the Kube-OVN pods.
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Without kube-proxy set KUBERNETES_SERVICE_HOST of the Kube-OVN pods to an address of the API server.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy, for each part of Kube-OVN (restarts its pods)', hazard: stop-io}
  seen: 'failed to dial apiserver: timed out dialing host "https://10.96.0.1:443"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/config.go
- id: kube-ovn-failed-duplicate-address-detection-dad
  says: 'has failed duplicate address detection (DAD)'
  releases: 'kube-ovn <1.14'
  lasts: true
  means: 'another machine in the network already has the IPv6 address that the pod got'
  cure: Add the address that the message names to excludeIps of the Subnet. Then delete the pod, which gets another address.
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when that is corrected'}
  seen: 'IPv6 address fd00::15 on interface eth0 has failed duplicate address detection (DAD)'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.13.15/pkg/daemon/ovs_linux.go
- id: kube-ovn-failed-get-one-netdevice-interface-per
  says: 'failed to get one netdevice interface per {pci}'
  lasts: true
  means: 'the virtual function {pci} for this pod has no network interface on the node: it is bound to vfio-pci, or an older pod still holds it'
  cure: Check which driver holds it. If an older pod on the node is stuck in Terminating, fix that one first.
  risky:
    interrupts: 'the change applies to all virtual functions of the policy or NIC: nodes are drained, and pods that need them as they are now lose their network, so check who uses them'
    advice: 'If the function is bound to vfio-pci, bind it to its network driver (mlx5_core), with deviceType: netdevice in the policy of the SR-IOV operator.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"deviceType":"netdevice"}}''', if: 'if it is bound to vfio-pci (the operator drains the nodes of the policy)', hazard: stop-io}
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'configure nic eth0 for pod web-0/default failed: failed to get one netdevice interface per 0000:3b:02.1'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-failed-get-sysctl-variable-net-ipv6-conf
  says: failed to get sysctl variable net.ipv6.conf
  means: IPv6 is off in the kernel of this node, and Kube-OVN 1.13.0 wants to read an IPv6 setting for every new pod
  cure: Upgrade Kube-OVN to 1.13.2 or later, which does not need it. Or remove ipv6.disable=1 from the kernel command line of the node, then drain and reboot it, one node at a time. Waiting pods are retried automatically.
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.image']
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'plugin type="kube-ovn" failed (add): failed to get sysctl variable net.ipv6.conf.all.disable_ipv6: open /proc/sys/net/ipv6/conf/all/disable_ipv6: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/4823
- id: kube-ovn-failed-initialize-node-gateway
  says: 'failed to initialize node gateway'
  weak: true
  means: kube-ovn-cni cannot set up the interface ovn0 that joins this node to the pods; the reason follows err=
  cure: Read what follows err=. Without a clear reason check that Services ovn-nb, ovn-sb and ovn-northd have endpoints and that the ovs-ovn pod of this node is Ready. kube-ovn-cni retries automatically.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  seen: 'klog.go:10] "failed to initialize node gateway" err="exit status 1"'
  source: https://github.com/kubeovn/kube-ovn/issues/4009
- id: kube-ovn-failed-resolve-dns
  says: 'failed to resolve dns'
  in: [kube-ovn-pinger]
  overrides: [kubernetes-53-i-o-timeout]
  means: pods on this node get no answer from the cluster DNS
  cure: 'Compare with the pinger on other nodes. Only here: tunnel port (UDP 6081 for geneve), MTU or kube-proxy of this node. Everywhere: check coredns. External names alone: the cluster has no outbound route, which may be on purpose.'
  look: ['Pods kube-system k8s-app=kube-dns', 'Pods kube-system k8s-app=kube-proxy']
  seen: 'failed to resolve dns kubernetes.default, lookup kubernetes.default on 10.96.0.10:53: dial udp 10.96.0.10:53: i/o timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/261
- id: kube-ovn-failed-statfs-proc-ns-net-permission-denied
  says: 'failed to Statfs "/proc/{...}/ns/net": permission denied'
  in: [rook, csi, kube-ovn, FailedCreatePodSandBox, coredns, pod]
  means: kube-ovn-cni lacks the permission to open the networks that Docker creates, as in 1.12.20 and 1.12.21
  cure: Set privileged to true for container cni-server of DaemonSet kube-ovn-cni. Later upgrade Kube-OVN to the latest patch release of your minor version (at least 1.12.22), with all your settings and not only the image.
  look:
  - 'Node status.nodeInfo.containerRuntimeVersion'
  - 'DaemonSet/kube-ovn-cni spec.template.spec.containers.*.securityContext'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'until the upgrade, to set privileged for cni-server (restarts every kube-ovn-cni pod)', hazard: loosen-security}
  seen: 'configure nic eth0 for pod web-0/default failed: failed to open netns "/proc/385533/ns/net": failed to Statfs "/proc/385533/ns/net": permission denied'
  source: https://github.com/kubeovn/kube-ovn/issues/4405
- id: kube-ovn-gateway-check-canceled
  says: 'gateway check of {gateway} canceled'
  lasts: true
  means: 'gateway {gateway} does not answer the new pod, and Kube-OVN waits for that until the kubelet gives up'
  cure: 'Check the Subnet with this gateway: a drop rule in spec.acls must exclude the address {gateway}, and a SecurityGroup of the pod must let it through. In an underlay network check VLAN and cabling. If the gateway never answers pings, set disableGatewayCheck to true in the Subnet.'
  possible_fields: ['Subnet/{subnet} spec.acls']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway never answers pings'}
  seen: 'configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs.go
- id: kube-ovn-iface-down
  says: 'iface {iface} is down'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: the interface {iface}, which the annotation of this node names for its tunnels, is down, so its pods cannot reach any other node
  cure: Bring {iface} up on the node (ip link set {iface} up) and check its cable and switch port. Or name another interface in annotation ovn.kubernetes.io/tunnel_interface of the Node.
  run:
  - {changes: 'ip link set {iface} up', on: '{node}'}
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'or, to name another interface'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'iface bond1 is down'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/controller_linux.go
- id: kube-ovn-interface-not-preferred-state
  says: 'on interface {iface} are not in preferred state'
  in: ['kube-ovn-cni', 'cni-server', 'pod', 'FailedCreatePodSandBox']
  means: the IPv6 address of the pod stays tentative, as the node did not finish duplicate address detection in time
  cure: The kubelet retries automatically. If all pods of the node fail, look for packets that come back to their sender on the physical network, and for an overloaded ovs-vswitchd.
  look: ['Pods kube-system app=ovs']
  seen: 'ip address(es) fd00:10:16::a on interface eth0 are not in preferred state'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-invalid-route-destination
  says: 'invalid route destination {destination}:'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: an additional route of a pod goes to {destination}, which is not a valid range, so the pod runs without this route
  cure: 'Write a range with mask into dst and an address without mask into gw of annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes): [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}]. Then let the pod be recreated.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/routes']
  seen: 'invalid route destination 10.0.0.0: invalid CIDR address: 10.0.0.0'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-invalid-routes-pod
  says: 'invalid routes for pod {pod}:'
  lasts: true
  means: the annotation for additional routes (routes) of pod {pod} is not valid JSON, so its network is not created
  cure: 'Write the annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes) in the pod template as a list: [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}].'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/routes']
  seen: 'invalid routes for pod shop/db-0: invalid character ''d'' looking for beginning of value'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler.go
- id: kube-ovn-ipv6-dad-address-interface-failed
  says: 'IPv6 DAD of address {address} on interface {iface} failed'
  lasts: true
  means: 'another machine in the network already has the IPv6 address {address}, so the pod cannot use it'
  cure: Add the address to excludeIps of the subnet. Then delete the pod, which gets another address.
  possible_fields: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'when that is corrected'}
  seen: 'E0411 10:00:00.000000 1 ovs_linux.go:606] IPv6 DAD of address fd00:10::15 on interface eth0 failed, flags: 0xc8'
  source: https://github.com/kubeovn/kube-ovn/pull/6621
- id: kube-ovn-lsp-lost-pod-delete-retry
  says:
  - 'lsp lost for pod {port}, please delete the pod and retry'
  - 'lsp does not exist for pod {port}, please delete the pod and retry'
  weak: true
  means: 'kube-ovn-controller did not find the port {port} in the northbound database'
  cure: Look the port up, as the controller also logs this once after its start for ports that exist. Only a pod whose port is really missing has no network, and must be recreated; those of Ceph one at a time.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'kubectl ko nbctl list Logical_Switch_Port {port}'}
  - {reads: 'kubectl ko nb status'}
  seen:
  - 'lsp lost for pod web-0.shop, please delete the pod and retry'
  - 'lsp does not exist for pod web-0.shop, please delete the pod and retry'
  source:
  - https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/gc.go
  - https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/subnet.go
- id: kube-ovn-nic-down
  says: '{nic} nic is down'
  in: ['kube-ovn-cni']
  releases: 'kube-ovn <1.14'
  restart_cures: true
  means: 'interface {nic}, which joins the node to the pod network, was taken down; kube-ovn-cni restarts on purpose to repair it'
  cure: Wait for the restart of kube-ovn-cni. If it happens repeatedly, keep NetworkManager or other network tools away from {nic} and check whether ovs-ovn of this node restarts.
  look: ['Pods kube-system app=ovs']
  seen: '"ovn0 nic is down"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.13.15/pkg/daemon/ovs_linux.go
- id: kube-ovn-nic-down-attempting-bring-up
  says: 'nic: {nic} is down, attempting to bring it up'
  means: 'the tunnel interface {nic} of this node was taken down, which cuts its pods off from those of other nodes'
  cure: kube-ovn-cni brings it up again automatically. If the message returns, keep NetworkManager, systemd-networkd and other network tools of the node away from {nic}.
  run:
  - {changes: 'nmcli device set {nic} managed no', on: '{node}', if: 'if it returns, with NetworkManager, until its next start'}
  seen: 'nic: genev_sys_6081 is down, attempting to bring it up'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-no-packets-received-gateway
  says: 'no packets received from gateway'
  in: [rook, csi, pod]
  means: the pod has its interface, but its gateway does not answer, so flows on this node or the path to the physical gateway are missing
  cure: 'Overlay subnet: check that ovn-controller of this node is connected to ovn-sb. Underlay subnet: check VLAN and cabling of the provider interface. If the Subnet has acls or the pod a SecurityGroup, they must let the pod reach its gateway: exempt the address of the gateway from the drop rules. If the gateway never answers pings, set disableGatewayCheck to true in the Subnet.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If ovn-controller is not connected, delete the ovs-ovn pod of this node.
  look: ['Pods kube-system app=ovs']
  possible_fields: ['Subnet/{subnet} spec.acls']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'in an overlay subnet, if ovn-controller is not connected and ovn-central is healthy', hazard: stop-io}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway never answers pings'}
  - {reads: 'kubectl -n kube-system exec $(kubectl -n kube-system get pod -l app=ovs --field-selector spec.nodeName={node} -o name) -c openvswitch -- ovn-appctl -t ovn-controller connection-status'}
  seen: 'request ip return 500 configure nic failed no packets received from gateway 172.17.17.1 '
  source: https://github.com/kubeovn/kube-ovn/issues/5728
- id: kube-ovn-node-nic-down
  says: 'node nic {nic} is down'
  in: [kube-ovn-cni]
  restart_cures: true
  means: 'interface {nic}, which joins the node to the pod network, was taken down; kube-ovn-cni restarts on purpose to repair it'
  cure: Wait for the restart of kube-ovn-cni. If it happens repeatedly, keep NetworkManager or other network tools away from {nic} and check whether ovs-ovn of this node restarts.
  look: ['Pods kube-system app=ovs']
  seen: 'node nic ovn0 is down'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-not-valid-ovn-kubernetes
  says: '{value} is not a valid ovn.kubernetes.io/{annotation}'
  lasts: true
  means: 'the annotation ovn.kubernetes.io/{annotation} of the pod has the value {value}, which Kube-OVN cannot read'
  cure: 'Correct the annotation in the pod template: addresses without a mask, two families separated by a comma, a MAC address as 00:00:00:53:6b:b6.'
  possible_fields: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address', 'Object metadata.annotations.ovn\.kubernetes\.io/mac_address']
  seen: 'Warning ValidatePodNetworkFailed 10.16.0.300 is not a valid ovn.kubernetes.io/ip_address'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-oomkilled-in-kube-ovn-cni
  says: OOMKilled
  in: [kube-ovn-cni]
  means: the memory limit of kube-ovn-cni (1Gi by default) is too small for this cluster; no pod gets a network on this node while it restarts
  cure: Raise kube-ovn-cni.limits.memory (chart v1) or agent.resources (chart v2). Running pods keep their network meanwhile.
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set kube-ovn-cni.limits.memory=<more>', if: 'with chart v1 (restarts every kube-ovn-cni pod)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set agent.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-ovn-cni -c cni-server --limits=memory=<more>', if: 'without Helm'}
  seen: 'container cni-server: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/6546
- id: kube-ovn-pf-device-not-found-list
  says: the PF device was not found in the device list
  lasts: true
  means: the pod gets a virtual function for hardware offload, and its NIC on this node is not in switchdev mode
  cure: Without hardware offload use the plugin sriov instead of kube-ovn. With it, check what else the NIC carries.
  risky:
    interrupts: changing the mode resets the NIC and its virtual functions, so drain the node first and have a console
    advice: 'Put the NIC into that mode on the node ("devlink dev eswitch set pci/ADDRESS mode switchdev") and check that it persists after a reboot; the SR-IOV operator does it with eSwitchMode: switchdev.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"eSwitchMode":"switchdev"}}''', if: 'with the SR-IOV operator (it drains the nodes of the policy)', hazard: stop-io}
  - {disrupts: 'devlink dev eswitch set pci/<address> mode switchdev', on: '{node}', if: 'without it, while the card carries no traffic', hazard: stop-io}
  seen: 'configure nic eth0 for pod web-0/default failed: the PF device was not found in the device list, [enp59s0f0]'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/ovs_linux.go
- id: kube-ovn-pod-network-release-failed
  says: 'PodNetworkReleaseFailed'
  weak: true
  means: kube-ovn-controller could not release the address of a deleted pod, so it stays taken; the reason follows error=
  cure: Fix what error= names, usually OVN databases that do not answer or a deleted Subnet. The controller retries automatically, and at each start.
  look: ['Pods kube-system app=ovn-central']
  seen: 'Warning PodNetworkReleaseFailed stage=deleteLogicalSwitchPort error=failed to delete logical switch port web-0.default'
  source: https://github.com/kubeovn/kube-ovn/blob/aa0776df053c78301d5a786f950439c57da1ae4e/pkg/controller/pod.go
- id: kube-ovn-request-ip-return-500
  says: 'request ip return 500'
  weak: true
  means: kube-ovn-cni of this node could not set up the network of the pod; the reason follows this text
  cure: 'Read what follows: no address points to kube-ovn-controller, configure nic to Open vSwitch on this node, gateway to the physical network or the OVN database.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Pods kube-system app=ovs']
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; request ip return 500'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler.go
- id: kube-ovn-route-not-ready-pod-provider
  says: 'route is not ready for pod {pod} provider'
  means: kube-ovn-controller has given the pod an address but not finished its route in OVN
  cure: 'Wait a minute; the kubelet retries. If it persists, restart Deployment kube-ovn-controller and look in its log for the name of the pod: the OVN database is slow or a stale route of an older pod is in the way.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if it stays after a minute'}
  seen: 'request ip return 500 route is not ready for pod ns1/sts-0 provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/issues/1405
- id: kube-ovn-stage-acquire-address
  says: 'stage=acquireAddress'
  weak: true
  means: kube-ovn-controller could not give the pod an address; the reason follows error=
  cure: 'Read the word at the end: NoAvailableAddress means that the subnet is full, AddressConflict that a fixed address is taken, AddressOutOfRange that it does not belong to the subnet.'
  look: ['Subnet/{subnet} status.v4availableIPs', 'Subnet/{subnet} spec.cidrBlock']
  seen: 'Warning AcquireAddressFailed stage=acquireAddress'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/controller/pod.go
- id: kube-ovn-stage-create-logical-switch-port-error
  says: 'stage=createLogicalSwitchPort error='
  weak: true
  means: kube-ovn-controller has an address for the pod but could not create its port in OVN; the reason follows error=
  cure: Read the message after error=. Without a clear reason check that Service ovn-nb has an endpoint and that the disk of the ovn-central pods is not full; the controller retries automatically.
  look: ['Pods kube-system app=ovn-central']
  seen: 'Warning CreateOVNPortFailed stage=createLogicalSwitchPort error=timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/1533681d7a6b3dbdd7e8870fa70f0dc6aa49a82a/pkg/controller/pod.go
- id: kube-ovn-statfs-proc-ns-net-no-such-file
  says: 'failed to Statfs "/proc/{pid}/ns/net": no such file or directory'
  if: ['DaemonSet/kube-ovn-cni no spec.template.spec.hostPID']
  releases: 'kube-ovn >=1.14.16, kube-ovn <1.14.23'
  lasts: true
  means: kube-ovn-cni of this version does not see the processes of the node (hostPID is off), and the container runtime names the network of the pod by its process
  cure: 'Set hostPID: true in the pod template of DaemonSet kube-ovn-cni; waiting pods recover automatically. Versions from 1.14.23 set it.'
  run:
  - {disrupts: 'kubectl -n kube-system patch daemonset kube-ovn-cni --type merge -p ''{"spec":{"template":{"spec":{"hostPID":true}}}}''', if: 'until the upgrade (restarts every kube-ovn-cni pod)', hazard: loosen-security}
  seen: 'failed to open netns "/proc/31415/ns/net": failed to Statfs "/proc/31415/ns/net": no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/pull/6087
- id: kube-ovn-timed-out-dialing-apiserver
  says: 'timed out dialing apiserver'
  means: this Kube-OVN pod cannot reach the Kubernetes API through its service address
  cure: Fix kube-proxy (or its replacement) on this node; Kube-OVN needs it before it can start. Only a cluster without kube-proxy needs the address of the API server in the Kube-OVN pods.
  risky:
    interrupts: the change restarts ovs-ovn on every node, whose pods lose their network for a moment; set noout first, and start with ovn-central healthy
    advice: Without kube-proxy set KUBERNETES_SERVICE_HOST of the Kube-OVN pods to an address of the API server.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy, for each part of Kube-OVN (restarts its pods)', hazard: stop-io}
  seen: '"failed to initialize config" err="timed out dialing apiserver \"https://10.96.0.1:443\""'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/k8s.go
- id: kube-ovn-volume-not-empty-dir
  says: 'volume {volume} is not empty dir'
  in: [kube-ovn-cni, cni-server, FailedCreatePodSandBox, pod]
  lasts: true
  means: 'the pod uses DPDK, and its volume {volume} for the socket must be an emptyDir'
  cure: Make {volume} an emptyDir in the pod template, if it holds no data; otherwise add another emptyDir for the socket. Its name must be the one in vhost_user_socket_volume_name of the NetworkAttachmentDefinition.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: request ip return 500 volume vhostuser-sockets is not empty dir
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/daemon/handler_linux.go
