product: kube-ovn
messages:
- says: 'security group {group}: more than one acl with same'
  in: [kube-ovn-controller]
  lasts: true
  means: 'two rules of SecurityGroup {group} become the same ACL in OVN, and kube-ovn-controller ends over that at each start'
  cure: 'Join the two rules of SecurityGroup {group}, or give them a protocol: with protocol all their ports do not count. Then delete the duplicate ACL from the northbound database (kubectl ko nbctl). A later release of Kube-OVN drops the duplicate by itself.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io {group}'}
  - {changes: 'kubectl ko nbctl acl-del ovn.sg.$(echo {group} | tr - .) <direction> <priority> ''<match>''', if: 'then, for the rule that is listed twice'}
  - {reads: 'kubectl ko nbctl acl-list ovn.sg.$(echo {group} | tr - .)'}
  seen: "failed to check acl rule for security group sg-admin: more than one acl with same 'parent ovn.sg.sg.admin direction to-lport priority 2299 match outport'"
  source: https://github.com/kubeovn/kube-ovn/issues/5538

# What pods say when their network is not made (event FailedCreatePodSandBox)
- says: 'dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: no such file or directory'
  restart_cures: true
  means: kube-ovn-cni does not serve its socket on this node, either because it is still starting or because it lost the socket
  cure: 'Delete the kube-ovn-cni pod of this node if it has been Running for long: it creates the socket again, and waiting pods follow by themselves. After a reboot it waits for ovs-ovn and needs nothing.'
  look: ['Pods kube-system app=kube-ovn-cni', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if that pod has been Running for long'}
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/5836
- says: 'dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  restart_cures: true
  means: kube-ovn-cni of this node has stopped and left its socket behind
  cure: Cure what makes the kube-ovn-cni pod of this node restart. Waiting pods follow by themselves.
  look: ['Pods kube-system app=kube-ovn-cni']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if that pod runs and the socket stays dead'}
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused'
  source: https://github.com/kubeovn/kube-ovn/blob/master/cmd/cni/cni.go
- says: 'no address allocated to pod {pod} provider {provider}, please see'
  means: 'kube-ovn-controller has given pod {pod} no address: it was down when the pod was created, does not reach the OVN database, or the subnet is full'
  cure: 'Delete the pod {pod} if kube-ovn-controller is Ready now: the new one gets an address. If it waits too, restart Deployment kube-ovn-controller, which gives out missing addresses when it starts. If that fails, see whether the subnet has free addresses (v4availableIPs) and Service ovn-nb an endpoint.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/{subnet} status.v4availableIPs']
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {object}', if: 'if kube-ovn-controller is Ready now'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the new pod waits too'}
  seen: 'RPC failed; request ip return 500 no address allocated to pod rook-ceph/rook-ceph-mon-a-5c provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/issues/5125
- says: 'route is not ready for pod {pod} provider'
  means: kube-ovn-controller has given the pod an address but not finished its route in OVN
  cure: 'Wait a minute; the kubelet tries again. If it stays, restart Deployment kube-ovn-controller and look in its log for the name of the pod: the OVN database is slow or a stale route of an older pod is in the way.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if it stays after a minute'}
  seen: 'request ip return 500 route is not ready for pod ns1/sts-0 provider ovn, please see kube-ovn-controller logs to find errors'
  source: https://github.com/kubeovn/kube-ovn/issues/1405
- says: 'no packets received from gateway'
  in: [rook, csi, pod]
  means: the pod has its interface, but its gateway does not answer, so flows on this node or the way to the physical gateway are missing
  cure: 'Overlay subnet: restart the ovs-ovn pod of this node if its ovn-controller is not connected to ovn-sb. Underlay subnet: check VLAN and cabling of the provider interface. If the Subnet has acls or the pod a SecurityGroup, they must let the pod reach its gateway: exempt the address of the gateway from the drop rules. If the gateway never answers pings, set disableGatewayCheck to true in the Subnet.'
  look: ['Pods kube-system app=ovs', 'Subnet/{subnet} spec.acls']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'in an overlay subnet, if ovn-controller is not connected and ovn-central is well'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if acls shut out the gateway'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway never answers pings'}
  - {reads: 'kubectl -n kube-system exec $(kubectl -n kube-system get pod -l app=ovs --field-selector spec.nodeName={node} -o name) -c openvswitch -- ovn-appctl -t ovn-controller connection-status'}
  seen: 'request ip return 500 configure nic failed no packets received from gateway 172.17.17.1 '
  source: https://github.com/kubeovn/kube-ovn/issues/5728
- says: 'network {network} with gateway {gateway} is not ready for interface {iface} after'
  means: 'gateway {gateway} of the underlay network does not answer from this node'
  cure: 'Correct the VLAN id in the Vlan object, the interface or the switch port (VMware: allow promiscuous mode and forged transmits), or gateway in the Subnet. Look whether acls of the Subnet or a SecurityGroup of the pod shut out the gateway. Set disableGatewayCheck: true only if the gateway cannot answer.'
  look: ['Subnet/{subnet} spec.vlan', 'Subnet/{subnet} spec.acls']
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io <name>', if: 'if the VLAN id is wrong'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if gateway or acls are wrong'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway cannot answer'}
  seen: 'configure nic failed network 10.91.237.1/24 with gateway 10.91.237.254 is not ready for interface eth0 after 200 checks: resolve MAC address of 10.91.237.254: timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/3908
- says: 'provider {provider} is not bound to any subnet'
  means: 'no Subnet has spec.provider {provider}, which the NetworkAttachmentDefinition of the pod names'
  cure: 'Set spec.provider of the Subnet to {provider}. The value is NAME.NAMESPACE.ovn where kube-ovn makes the interface, and NAME.NAMESPACE without .ovn where it only gives addresses (macvlan, ipvlan).'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"provider":"{provider}"}}''', if: 'for the Subnet that is meant for this network'}
  seen: 'request ip return 400 provider public.rook-ceph.ovn is not bound to any subnet '
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/handler.go
- says: 'IP address {ip} has already been used by host with MAC'
  means: 'another machine already uses address {ip} in the underlay network'
  cure: 'Add the addresses that other machines use to excludeIps of the Subnet, then delete the pod so that it gets another one. If its MAC begins with 00:00:00 it is a pod of Kube-OVN: look for a stale pod of that address, and upgrade a Kube-OVN 1.11 to its last patch.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once {ip} is excluded'}
  seen: 'configure nic failed IP address 10.24.118.16 has already been used by host with MAC 00:00:00:83:f9:81 '
  source: https://github.com/kubeovn/kube-ovn/issues/3170
- says: 'ovs interface {iface} is not ready after'
  restart_cures: true
  means: 'Open vSwitch has not taken up interface {iface} of the pod in time: ovs-vswitchd of this node is stuck or overloaded'
  cure: Delete the ovs-ovn pod of this node, one node at a time, since pods there lose their network for a moment. If it was throttled or OOMKilled, raise its limits (2 CPU, 1000Mi by default).
  look: ['Pods kube-system app=ovs', 'DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  seen: 'configure nic eth0 for pod web-0/default failed: ovs interface 3c731bf65ac7_h is not ready after 30s'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'add nic to ovs failed'
  restart_cures: true
  means: Open vSwitch of this node refuses the interface of the pod, mostly because ovsdb-server or ovs-vswitchd does not run
  cure: 'Bring the ovs-ovn pod of this node to Ready; the text in quotes behind the message gives its own reason. Waiting pods are retried by themselves.'
  look: ['Pods kube-system app=ovs']
  seen: 'configure nic failed add nic to ovs failed exit status 1: "ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (Connection refused)\n"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'Post "http://dummy/api/v1/add": EOF'
  means: kube-ovn-cni crashed while it was making this network
  cure: 'Read the end of the previous log of the kube-ovn-cni pod on this node for the panic. Compare the NetworkAttachmentDefinition with its Subnet (provider, cidrBlock, gateway); then upgrade Kube-OVN to the last patch of its line.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config', 'Pods kube-system app=kube-ovn-cni']
  seen: 'error adding container to network "ovn-vpc-external-network": RPC failed; Post "http://dummy/api/v1/add": EOF'
  source: https://github.com/kubeovn/kube-ovn/pull/6002
- says: 'failed to Statfs "/proc/{...}/ns/net": permission denied'
  in: [rook, csi, kube-ovn, FailedCreatePodSandBox, coredns, pod]
  means: kube-ovn-cni lacks the right to open the networks that Docker makes, as in 1.12.20 and 1.12.21
  cure: 'Upgrade Kube-OVN to 1.12.22 or later with its whole manifest or chart, not only the image. Until then set privileged to true for container cni-server of DaemonSet kube-ovn-cni, or use containerd instead of Docker.'
  look:
  - 'Node status.nodeInfo.containerRuntimeVersion'
  - 'DaemonSet/kube-ovn-cni spec.template.spec.containers.*.securityContext'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'until the upgrade, to set privileged for cni-server (restarts every kube-ovn-cni pod)'}
  seen: 'configure nic eth0 for pod web-0/default failed: failed to open netns "/proc/385533/ns/net": failed to Statfs "/proc/385533/ns/net": permission denied'
  source: https://github.com/kubeovn/kube-ovn/issues/4405
- says: 'resolve MAC address of {gateway} timeout'
  means: 'no machine in the underlay network answers for gateway {gateway} on this node'
  cure: Correct the VLAN id in the Vlan object, the interface in the ProviderNetwork or the switch port; on VMware allow promiscuous mode, MAC changes and forged transmits. Correct gateway in the Subnet if no such machine exists.
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io <name>', if: 'if the VLAN id is wrong'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'if the interface is wrong'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no such gateway exists'}
  seen: 'configure nic failed resolve MAC address of 192.168.72.1 timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/2646
- says: 'stage=acquireAddress'
  weak: true
  means: kube-ovn-controller could not give the pod an address; the reason stands behind error=
  cure: 'Read the word at the end: NoAvailableAddress means that the subnet is full, AddressConflict that a fixed address is taken, AddressOutOfRange that it does not belong to the subnet.'
  look: ['Subnet/{subnet} status.v4availableIPs', 'Subnet/{subnet} spec.cidrBlock']
  seen: 'Warning AcquireAddressFailed stage=acquireAddress'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'request ip return 500'
  weak: true
  means: kube-ovn-cni of this node could not make the network of the pod; the reason stands behind this text
  cure: 'Read what follows: no address points to kube-ovn-controller, configure nic to Open vSwitch on this node, gateway to the physical network or the OVN database.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Pods kube-system app=ovs']
  seen: 'plugin type="kube-ovn" failed (add): RPC failed; request ip return 500'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/handler.go

# Addresses and subnets
- says: 'NoAvailableAddress'
  means: the subnet or IPPool of the pod has no free address, or the fixed address it asks for does not belong to it
  cure: Delete IP objects whose pod is gone for good, or add a Subnet to the namespace. If v4availableIPs of the Subnet is not 0, restart Deployment kube-ovn-controller, which counts again.
  look: ['Subnet/{subnet} status.v4availableIPs', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object whose pod is gone for good'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if v4availableIPs is not 0'}
  seen: "error syncing 'rook-ceph/rook-ceph-osd-3-7d': NoAvailableAddress, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/4775
- says: 'AddressConflict'
  in: [kube-ovn-controller, AcquireAddressFailed]
  means: the fixed address that the pod asks for is held by another pod or by a leftover IP object
  cure: Delete the IP object that holds the address if its pod no longer exists. Otherwise remove the annotation ovn.kubernetes.io/ip_address or choose another address in the pod template.
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'if the pod that holds the address no longer exists'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'otherwise, to choose another address'}
  seen: "error syncing 'test/virt-launcher-test-bc-77-jlgnv': AddressConflict, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/2258
- says: 'AddressOutOfRange'
  means: the fixed address in the annotation of the pod lies outside its subnet
  cure: 'Correct ovn.kubernetes.io/ip_address in the pod template to an address of the subnet, or name the right subnet in ovn.kubernetes.io/logical_switch.'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: "error syncing 'kube-system/vpc-nat-gw-gw1-vpc-1-0': AddressOutOfRange, requeuing"
  source: https://github.com/kubeovn/kube-ovn/issues/4210
- says: 'duplicate IPv4 address {ip} found on logical switch port'
  means: 'OVN already has a port with address {ip}, left by a pod that was removed while the controller was away'
  cure: Restart Deployment kube-ovn-controller, which removes stale ports, then delete the waiting pod. If the pod of the port at the end of the message still exists, change one of the two addresses.
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl -n <namespace> delete pod <the waiting pod>', if: 'once the controller is Ready again'}
  seen: "ovn-nbctl: Error on switch ovn-default: duplicate IPv4 address 100.6.2.0 found on logical switch port 'harbor-database-0.operators'"
  source: https://github.com/kubeovn/kube-ovn/issues/1809
- says: 'subnet {subnet} cidr {cidr} conflict with node {node_name} address'
  means: 'the range {cidr} of Subnet {subnet} contains the address of node {node_name}'
  cure: 'Choose a range that no node, service or join network uses. For ovn-default change POD_CIDR and POD_GATEWAY (chart v1) or networking.pods.cidr (chart v2) and follow the procedure for changing the default subnet: all pods have to be recreated, so plan it with Ceph in noout.'
  look: ['Node/{node_name} status.addresses', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod uses the Subnet and it is neither ovn-default nor join'}
  seen: 'subnet ovn-default cidr 10.1.0.0/16 conflict with node v2-master address 10.1.0.17'
  source: https://github.com/kubeovn/kube-ovn/issues/2874
- says: 'subnet {subnet} cidr {cidr} is conflict with subnet'
  means: 'the range of Subnet {subnet} overlaps with that of another Subnet of the same VPC'
  cure: 'Give Subnet {subnet} a range of its own, or put it into another VPC. Until then it stays without status Ready and gives no addresses.'
  look: ['Subnet/{subnet} spec.vpc']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet storage cidr 10.16.8.0/24 is conflict with subnet ovn-default cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'conflicts with k8s apiserver svc ip'
  means: the range of the Subnet contains the address of the Kubernetes API service
  cure: 'Choose another cidrBlock for the Subnet that does not touch the service range of the cluster.'
  look: ['Service/default/kubernetes spec.clusterIP', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet storage cidr 10.96.0.0/16 conflicts with k8s apiserver svc ip 10.96.0.1'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'ip in use, while the v{family} using ip range is empty'
  means: an IP object of a pod that is gone keeps the Subnet from being deleted
  cure: Delete the IP objects of the Subnet whose pod no longer exists; the Subnet then goes by itself. If none is left, restart Deployment kube-ovn-controller.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of the Subnet whose pod no longer exists'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if none is left'}
  seen: 'subnet attach-subnet has 1 v4 ip in use, while the v4 using ip range is empty'
  source: https://github.com/kubeovn/kube-ovn/issues/4243
- says: 'failed to delete vpc {vpc}, please delete subnet {subnet} first'
  means: 'the VPC {vpc} still has a Subnet, {subnet}'
  cure: 'Remove the pods that use Subnet {subnet}, delete the Subnet, and the VPC follows by itself.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'once no pod uses it'}
  seen: 'failed to delete vpc prematurely-deleted-vpc, please delete subnet orphaned-subnet first'
  source: https://github.com/kubeovn/kube-ovn/issues/5068
- says: 'ippool "{pool}" not found'
  means: 'the pod asks for IPPool {pool}, which does not exist'
  cure: 'Create IPPool {pool} with a range of the right Subnet, or correct annotation ovn.kubernetes.io/ip_pool in the pod template.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create IPPool {pool}'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'or, to correct the annotation'}
  seen: 'admission webhook "pod-ip-validating.kube-ovn.io" denied the request: ippool "storage" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/webhook/static_ip.go
- says: 'ippool {pool} has conflict IPs with ippool {other}:'
  means: 'the IPPools {pool} and {other} share addresses'
  cure: 'Take the shared addresses out of spec.ips of one of the two IPPools.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io {pool}', if: 'for one of the two'}
  - {changes: 'kubectl edit ippools.kubeovn.io {other}', if: 'or'}
  seen: 'ippool storage has conflict IPs with ippool web: 10.16.0.10-10.16.0.20 '
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'gateway {gateway} is not in cidr'
  means: 'the gateway of the Subnet, {gateway}, lies outside its range'
  cure: 'Set gateway of the Subnet to an address inside cidrBlock; without the field Kube-OVN takes the first one.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'gateway 10.17.0.1 is not in cidr 10.16.0.0/16 '
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'Spec.GatewayNode or Spec.GatewayNodeSelectors must be specified for centralized gateway type'
  means: the Subnet has a central gateway but names no node for it
  cure: 'Set gatewayNode of the Subnet to one or more nodes, or gatewayType to distributed.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'to name gateway nodes'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen: 'subnet storage Spec.GatewayNode or Spec.GatewayNodeSelectors must be specified for centralized gateway type'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'subnet {subnet} gws are not ready'
  means: 'no gateway node of Subnet {subnet} is Ready, so its pods do not reach anything outside'
  cure: 'Bring one of the nodes in gatewayNode of the Subnet to Ready, or name another node there.'
  look: ['Subnet/{subnet} spec.gatewayNode']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'to name gateway nodes that are Ready'}
  seen: 'subnet storage gws are not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'namespace {namespace} default logical switch is not found'
  means: 'namespace {namespace} has no subnet: kube-ovn-controller has not annotated it'
  cure: Restart Deployment kube-ovn-controller, which annotates all namespaces. Subnet ovn-default must exist and be Ready.
  look: ['Subnet/ovn-default status.conditions.*.reason']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  seen: 'namespace rook-ceph default logical switch is not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'is still in use, finalizer will not be removed'
  means: a floating address is being deleted while rules still use it
  cure: 'Delete the rules that name it (OvnFip, OvnSnatRule, OvnDnatRule, or their Iptables kinds); the address then goes by itself.'
  run:
  - {changes: 'kubectl delete <kind of the rule> <name>', if: 'for each rule that uses the address and is no longer needed'}
  seen: "ovn eip 'eip-static' is still in use, finalizer will not be removed"
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- says: 'invalid provider length {count} for provider'
  means: the webhook of Harvester accepts only subnets whose provider is one of its own VM networks
  cure: 'Set spec.provider of the Subnet to NAME.NAMESPACE.ovn of a VM network of type overlay. If it refuses Subnet join or ovn-default, upgrade Harvester to 1.6.0 or later.'
  look: ['Subnet/{subnet} spec.provider']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'unless it is Subnet join or ovn-default'}
  seen: 'failed to create node subnet "join": admission webhook "validator.harvester-system.harvester-network-webhook" denied the request: Internal error occurred: invalid provider length 1 for provider ovn'
  source: https://github.com/harvester/network-controller-harvester/pull/196
- says: 'is still being used by NAT rules:'
  means: a floating address cannot be deleted, because rules still use it
  cure: 'Delete the rules that the message names (OvnFip, OvnSnatRule, OvnDnatRule); the address then goes by itself.'
  run:
  - {changes: 'kubectl delete <kind of the rule> <name>', if: 'for each rule that uses the address and is no longer needed'}
  seen: 'ovn eip eip-static is still being used by NAT rules: snat, waiting for them to be deleted'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/ovn_eip.go

# kube-ovn-cni and the node
- says: 'node nic {nic} is down'
  in: [kube-ovn-cni]
  restart_cures: true
  means: 'interface {nic}, which joins the node to the pod network, was taken down; kube-ovn-cni restarts on purpose to repair it'
  cure: 'Wait for the restart of kube-ovn-cni. If it happens again and again, keep NetworkManager or other network tools away from {nic} and look whether ovs-ovn of this node restarts.'
  look: ['Pods kube-system app=ovs']
  seen: 'node nic ovn0 is down'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'failed to ping ovn0 gateway'
  restart_cures: true
  means: this node does not reach the gateway of the join network, so its ovn-controller has not programmed Open vSwitch
  cure: 'Delete the ovs-ovn pod of this node if only this node is hit. If all are, bring ovn-central back: Services ovn-nb, ovn-sb and ovn-northd must have endpoints, and port 6642 must be open.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)'}
  seen: 'failed to ping ovn0 gateway 100.64.0.1'
  source: https://github.com/kubeovn/kube-ovn/issues/1591
- says: '{iface} network not ready after {count} ping to gateway'
  restart_cures: true
  means: 'the gateway does not answer yet, because ovn-controller on this node has not finished or has no connection to the OVN database'
  cure: 'After a reboot wait up to 200 tries. Then check that Service ovn-sb has an endpoint and that the ovs-ovn pod of this node is Ready; delete that pod if only this node is hit.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it lasts and only this node is hit (its pods lose their network for a moment)'}
  seen: 'ovn0 network not ready after 42 ping to gateway 100.64.0.1 '
  source: https://github.com/kubeovn/kube-ovn/issues/4730
- says: 'no ovn0 address for node {node_name}, please check kube-ovn-controller'
  means: 'kube-ovn-controller has not given node {node_name} an address in the join network yet'
  cure: 'Bring kube-ovn-controller to Ready and check that Subnet join has free addresses. The node gets its annotations, and kube-ovn-cni goes on by itself.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/join status.v4availableIPs']
  seen: 'no ovn0 address for node instance-1, please check kube-ovn-controller logs'
  source: https://github.com/kubeovn/kube-ovn/issues/467
- says: 'waiting for ovs ready'
  in: [kube-ovn-cni, cni-server]
  weak: true
  means: Open vSwitch does not run on this node yet, and kube-ovn-cni waits for it
  cure: 'Label the node as the nodeSelector of DaemonSet ovs-ovn asks, mostly ovn.kubernetes.io/ovs_dp_type=kernel, if it has no ovs-ovn pod: only the installer labels nodes. Otherwise repair that pod. kube-ovn-cni goes on by itself.'
  look: ['Pods kube-system app=ovs', 'DaemonSet/ovs-ovn spec.template.spec.nodeSelector']
  run:
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=kernel', if: 'if the node has no ovs-ovn pod and the nodeSelector asks for this label'}
  seen: 'waiting for ovs ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-cniserver.sh
- says: 'is not ready (ovs-appctl failed)'
  restart_cures: true
  means: a process of Open vSwitch on this node has a process file but does not answer, as after a crash
  cure: Delete the ovs-ovn pod of this node; it starts the processes again. kube-ovn-cni goes on by itself.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  seen: 'ovs-vswitchd is not ready (ovs-appctl failed)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-cniserver.sh
- says: 'network interface {iface} not exist'
  in: [kube-ovn-cni, cni-server]
  means: 'the node has no interface {iface}, which Kube-OVN is told to use for its tunnels'
  cure: 'Correct the name in networking.IFACE (chart v1), agent.interface (chart v2) or IFACE in install.sh; a comma-separated list and regular expressions are allowed. For one node with another name set annotation ovn.kubernetes.io/tunnel_interface on it.'
  run:
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'if only this node has another name'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.IFACE=<interface>', if: 'for all nodes, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set agent.interface=<interface>', if: 'with chart v2'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'network interface eth1 not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/config.go
- says: 'iface {iface} has no valid IP address'
  means: 'interface {iface}, which carries the tunnels of Kube-OVN, has no address on this node'
  cure: 'Give {iface} its address (after a reboot often the bond or VLAN comes up too late), or name another interface in networking.IFACE (chart v1) or agent.interface (chart v2). Then delete the kube-ovn-cni pod of this node.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the interface has its address'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'iface bond0.20 has no valid IP address'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/config.go
- says: 'ping check to gateway ip {gateway} failed'
  restart_cures: true
  means: 'this node does not reach {gateway}, the gateway of the join network, so Kube-OVN marks it NetworkUnavailable'
  cure: Delete the ovs-ovn pod of this node if only this node is hit. If all are, bring back endpoints for Services ovn-nb, ovn-sb and ovn-northd. The mark goes by itself.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)'}
  seen: 'NetworkUnavailable True JoinSubnetGatewayUnreachable ping check to gateway ip 100.64.0.1 failed'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'can not add address {address} to nic {nic}: permission denied'
  means: IPv6 is switched off on this node, but Kube-OVN gives its interface an IPv6 address
  cure: 'Set net.ipv6.conf.all.disable_ipv6=0 and net.ipv6.conf.default.disable_ipv6=0 by sysctl on the node, for good in /etc/sysctl.d. Then delete its kube-ovn-cni pod. Kube-OVN 1.12.24 needs this without reason: upgrade it to the last 1.12.'
  run:
  - {changes: 'printf ''net.ipv6.conf.all.disable_ipv6=0\nnet.ipv6.conf.default.disable_ipv6=0\n'' > /etc/sysctl.d/99-zz-ipv6.conf && sysctl -p /etc/sysctl.d/99-zz-ipv6.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'failed to initialize node gateway err="can not add address fe80::8004:cdff:fea1:4d6c/64 to nic ovn0: permission denied"'
  source: https://github.com/kubeovn/kube-ovn/issues/4558
- says: failed to get sysctl variable net.ipv6.conf
  means: IPv6 is off in the kernel of this node, and Kube-OVN 1.13.0 wants to read an IPv6 setting for every new pod
  cure: 'Upgrade Kube-OVN to 1.13.2 or later, which does without. Or start the node with IPv6: remove ipv6.disable=1 from its kernel command line. Waiting pods are tried again by themselves.'
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.image']
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'plugin type="kube-ovn" failed (add): failed to get sysctl variable net.ipv6.conf.all.disable_ipv6: open /proc/sys/net/ipv6/conf/all/disable_ipv6: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/4823
- says: 'failed to dial apiserver'
  in: [kube-ovn]
  means: this pod of Kube-OVN cannot reach the Kubernetes API through its service address
  cure: Repair kube-proxy (or its replacement) on this node; Kube-OVN needs it before it can start. Without kube-proxy set KUBERNETES_SERVICE_HOST of the Kube-OVN pods to an address of the API server.
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy, for each part of Kube-OVN (restarts its pods)'}
  seen: 'failed to dial apiserver: timed out dialing host "https://10.96.0.1:443"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/config.go
- says: "'/usr/local/bin/kubectl-ko': Read-only file system"
  means: the init container copies a tool to a folder of the host that cannot be written, as on Talos or Flatcar
  cure: 'Set cni_conf.MOUNT_LOCAL_BIN_DIR (chart v1) or cni.mountToolingDirectory (chart v2) to false.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set cni_conf.MOUNT_LOCAL_BIN_DIR=false', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set cni.mountToolingDirectory=false', if: 'with chart v2'}
  seen: "cp: cannot create regular file '/usr/local/bin/kubectl-ko': Read-only file system"
  source: https://github.com/kubeovn/kube-ovn/issues/2707
- says: 'failed to initialize node gateway'
  weak: true
  means: kube-ovn-cni cannot set up the interface ovn0 that joins this node to the pods; the reason stands behind err=
  cure: 'Read what follows err=. Without a clear reason check that Services ovn-nb, ovn-sb and ovn-northd have endpoints and that the ovs-ovn pod of this node is Ready. kube-ovn-cni tries again by itself.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  seen: 'klog.go:10] "failed to initialize node gateway" err="exit status 1"'
  source: https://github.com/kubeovn/kube-ovn/issues/4009

# Provider networks (underlay)
- says: 'failed to add nic {nic} to external bridge'
  means: 'interface {nic} of this node cannot be put into the bridge of the provider network'
  cure: Name an interface that exists on this node in customInterfaces of the ProviderNetwork; {nic} must be no member of a bond or bridge. Or list the node under excludeNodes. Never take an interface that carries the Ceph network without a second way into the node.
  run:
  - {changes: 'ip link set {nic} nomaster', on: '{node}', if: 'if {nic} is a port of a bridge or bond by mistake, and carries no traffic'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io', if: 'to name another interface or exclude the node'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'failed to add nic eth1 to external bridge br-provider1: failed to get nic by name eth1: Link not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/init.go
- says: 'vlan {vlan} not yet ready (provider network {pn} not found)'
  means: 'the ProviderNetwork {pn}, which Vlan {vlan} names, does not exist'
  cure: 'Create ProviderNetwork {pn}, or correct spec.provider of Vlan {vlan}.'
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io {vlan} --type merge -p ''{"spec":{"provider":"<name>"}}''', if: 'if the Vlan names the wrong ProviderNetwork'}
  - {changes: 'kubectl apply -f <file>', if: 'otherwise, to create {pn}'}
  seen: 'vlan vlan100 not yet ready (provider network provider1 not found): vlan not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'InitOVSBridgeFailed'
  means: Kube-OVN could not put the interface of a provider network into its bridge on a node
  cure: Name the right interface of the node in customInterfaces of the ProviderNetwork, or list the node under excludeNodes; notReadyNodes names it.
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes'}
  seen: 'Warning InitOVSBridgeFailed providernetwork/provider1'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/controller.go

# kube-ovn-controller
- says: 'OVN database connection {...} after {count} attempts'
  means: kube-ovn-controller cannot reach the OVN databases and stops itself
  cure: 'Cure ovn-central first: its pods must be Ready, and Services ovn-nb and ovn-sb must each have one endpoint. The controller then starts by itself.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'OVN database connection timeout after 5 attempts'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/controller.go
- says: 'failed to create ovn nb client'
  means: kube-ovn-controller finds no OVN northbound database at start
  cure: 'Bring ovn-central to Ready and check that Service ovn-nb has an endpoint; port 6641 must be open between the control-plane nodes. If ENABLE_SSL was changed, all parts must have the same value. The controller then starts by itself.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'failed to create ovn nb client: failed to connect to tcp:[10.0.0.1]:6641'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/controller.go
- says: 'no permission to watch resource'
  in: [kube-ovn-controller]
  means: ClusterRole system:ovn or a CRD is older than the image of kube-ovn-controller
  cure: 'Apply the whole manifest or chart of the release, not only the new image: it brings the CRDs and ClusterRole system:ovn. The controller then starts by itself.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'and with chart v2, for the CRDs'}
  seen: 'failed to check permission: no permission to watch resource vpc-dnses, '
  source: https://github.com/kubeovn/kube-ovn/pull/880
- says: 'unknown flag: --'
  in: [kube-ovn, cni-server]
  means: the manifest or chart of Kube-OVN is of another release than the image, which does not know this flag
  cure: 'Bring manifest and image to the same release: apply the chart or install.sh that belongs to the image, or set global.images.kubeovn.tag to the release of the chart.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  seen: 'unknown flag: --ls-ct-skip-dst-lport-ips '
  source: https://github.com/kubeovn/kube-ovn/issues/3708
- says: 'Transaction causes multiple rows in "{table}" table to have identical values'
  means: 'a client of the OVN database tries to add a row that already exists in table {table}; its picture of the database is stale'
  cure: 'Restart Deployment kube-ovn-controller so that it reads the database again; missing addresses are then given. If the message comes from ovn-controller, two nodes claim the same name or address: look for a replaced node in the list of chassis.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'unless the message comes from ovn-controller'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'constraint violation: Transaction causes multiple rows in "Port_Group" table to have identical values (node_worker1) for index on column "name".'
  source: https://github.com/kubeovn/kube-ovn/issues/7497
- says: 'node {node_name} has no chassis annotation, kube-ovn-cni not ready'
  means: 'kube-ovn-cni has not registered node {node_name} yet'
  cure: 'Bring the kube-ovn-cni pod of {node_name} to Ready; it sets the annotation ovn.kubernetes.io/chassis, and the controller goes on by itself.'
  look: ['Pods kube-system app=kube-ovn-cni']
  seen: 'node worker-3 has no chassis annotation, kube-ovn-cni not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc.go
- says: 'not found logical switch "{switch}"'
  means: 'kube-ovn-controller no longer sees switch {switch} in its copy of the OVN database, so new pods get no network'
  cure: 'Restart Deployment kube-ovn-controller: it reads the database again, and pods follow. If you run 1.16.4 to 1.16.7, upgrade: these lose the copy whenever the database changes its leader, about once an hour.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  seen: 'ovn-nb-logical_switch.go:416] not found logical switch "ovn-default"'
  source: https://github.com/kubeovn/kube-ovn/issues/7519
- says: 'not found logical router "{router}"'
  means: 'the router of VPC {router} is missing in the OVN database: the VPC was deleted before its subnets, or the database was rebuilt'
  cure: Restart Deployment kube-ovn-controller, which makes missing routers at its start. If Vpc {router} was deleted, create it again first.
  look: ['Vpc/{router} metadata.name']
  run:
  - {changes: 'kubectl apply -f <file of the vpc>', if: 'first, if Vpc {router} was deleted'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once the Vpc exists'}
  seen: 'not found logical router "ovn-cluster"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ovs/ovn-nb-logical_router.go
- says: 'cache inconsistent: row with uuid'
  means: the copy of the OVN database in kube-ovn-controller broke while it was being read, and the controller may hang
  cure: 'Restart Deployment kube-ovn-controller if pods wait for an address. Upgrade to the last patch of your line; later ones give up and start again by themselves.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if pods wait for an address'}
  seen: 'libovsdb: cache inconsistent: row with uuid 9b596796-d378-4047-a47e-86ed44c311fe does not exist'
  source: https://github.com/kubeovn/kube-ovn/pull/7467
- says: 'endpoint is not leader'
  in: [kube-ovn-controller]
  means: no ovn-central pod leads the OVN database, or the client reaches only followers
  cure: Bring back ovn-central pods until a majority is up, two of three. If a majority is up and none leads, restart them one after the other.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod <pod of ovn-central>', if: 'if a majority is up and none leads, one after the other'}
  seen: 'failed to connect to tcp:[192.168.143.17]:6641: endpoint is not leader'
  source: https://github.com/kubeovn/kube-ovn/issues/2621
- says: 'leaderelection lost'
  in: [kube-ovn-controller]
  means: kube-ovn-controller could not renew its lease in time, because the API server was slow or away, and restarts
  cure: Delete pods that were created in the gap and still have no address; the next controller takes over by itself. The API server or etcd was slow then. Recent releases let you raise the times under leaderElection of the chart.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a pod that still has no address'}
  seen: 'leaderelection lost'
  source: https://github.com/kubeovn/kube-ovn/issues/1769
- says: 'wait default and join subnet ready, error'
  means: the default or the join subnet is not valid, so kube-ovn-controller does not start its work
  cure: 'Correct the range of Subnet ovn-default or join, whose conditions name the conflict: mostly with nodes, services or another subnet. The controller then starts by itself.'
  look: ['Subnet/ovn-default status.conditions.*.message', 'Subnet/join status.conditions.*.message']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io ovn-default', if: 'if the conflict is that of the default subnet, and no pod has an address of it yet'}
  - {changes: 'kubectl edit subnets.kubeovn.io join', if: 'if it is that of join'}
  seen: 'wait default and join subnet ready, error: timed out waiting for the condition'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/controller.go
- says: 'OVN database echo {...} ({count}/{most})'
  weak: true
  means: kube-ovn-controller gets no answer from the OVN databases and will restart itself after some more tries
  cure: 'Check the ovn-central pods and their CPU limit; Services ovn-nb and ovn-sb must each have one endpoint.'
  look:
  - 'Pods kube-system app=ovn-central'
  - 'Deployment/ovn-central spec.template.spec.containers.*.resources.limits'
  seen: 'OVN database echo timeout (3/11) after 60s'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/controller.go
- says: 'failed to initialize ovn resources'
  weak: true
  means: kube-ovn-controller cannot make its first routers and subnets; the reason stands behind err=
  cure: 'Read what follows err=: a webhook that refuses, a range in conflict, or the OVN database. Cure that; the controller starts by itself.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'klog.go:10] "failed to initialize ovn resources" err="admission webhook denied the request"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/controller.go

# ovn-central: start and database files
- says: 'host ip {ip} not in env NODE_IPS'
  means: 'ovn-central runs on node {ip}, which is not in its list of control-plane nodes'
  cure: 'Add the address to MASTER_NODES (chart v1), masterNodes (chart v2) or run install.sh again after labelling the nodes kube-ovn/role=master; replicas must equal the number of addresses. Change one node at a time, so that the databases keep their majority.'
  look: ['Deployment/ovn-central spec.replicas']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ''MASTER_NODES=<present addresses joined by \,>\,{ip}''', if: 'with chart v1, one node more at a time'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ''masterNodes={<present addresses>,{ip}}''', if: 'with chart v2'}
  - {changes: 'kubectl label node {node} kube-ovn/role=master --overwrite', if: 'before install.sh is run again'}
  seen: 'ERROR! host ip 10.0.0.14 not in env NODE_IPS 10.0.0.11,10.0.0.12,10.0.0.13'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- says: 'advances commit index to {commit} but last log index is'
  means: the database file of this ovn-central is damaged, as after a full disk or a power failure
  cure: 'Make sure that the other two members agree (cluster/status). Kick the damaged server with cluster/kick on the leader, move its database file in /etc/origin/ovn aside (do not delete it) and delete its ovn-central pod: it copies the data from the others.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb as the file says'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'then'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'ovsdb-server: ovsdb error: error reading record 2739 from OVN_Northbound log: record 2739 advances commit index to 6308 but last log index is 6307'
  source: https://github.com/kubeovn/kube-ovn/wiki/OVN-DB-%E6%81%A2%E5%A4%8D
- says: '"details":"inconsistent data"'
  means: the members of the OVN database disagree since a hard stop of the control plane
  cure: Save /etc/origin/ovn of all control-plane nodes first. Then run kubectl ko nb restore (plugin of Kube-OVN), which builds the northbound database again from one member. Running pods keep their network, as long as no ovs-ovn pod restarts meanwhile.
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'kubectl ko nb restore', if: 'once all are saved'}
  - {changes: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  seen: '{"details":"inconsistent data","error":"ovsdb error"}'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- says: 'misrouted message (addressed to {old} but we''re {new})'
  means: 'the databases of ovn-central still list server {old}, which was rebuilt and now is {new}'
  cure: 'List the members with cluster/status and remove the old entry with cluster/kick on the leader. If no leader exists, save /etc/origin/ovn of all control-plane nodes before you change a database file.'
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick {old}', if: 'in the database that lists {old}'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: "syntax error: Parsing raft vote_request RPC failed: misrouted message (addressed to e85f but we're 5b4b)"
  source: https://github.com/kubeovn/kube-ovn/issues/5669
- says: 'wrong cluster {theirs} (expected {ours})'
  means: 'a member of ovn-central was started with an empty database and formed a cluster of its own ({theirs})'
  cure: 'Decide by cluster/status on every ovn-central pod which cluster has the majority and the ports of your pods. On the lonely member move the database file in /etc/origin/ovn aside and delete its pod, so that it joins the others.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'only on the node of the member outside the majority'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'then'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'syntax error: Parsing raft append_request RPC failed: wrong cluster 2b98 (expected b8e6)'
  source: https://github.com/openvswitch/ovs/blob/main/ovsdb/raft-rpc.c
- says: 'stuck in joining state'
  means: this member of ovn-central never got into the database cluster, since the members it asks are gone or do not know it
  cure: 'Check that the other ovn-central pods are Ready and that ports 6643 and 6644 are open between the control-plane nodes. Remove members that no longer exist with cluster/kick on the leader, then delete this pod.'
  run:
  - {disrupts: 'kubectl ko nb kick <server id>', if: 'for a member that no longer exists'}
  - {disrupts: 'kubectl ko sb kick <server id>', if: 'and, with its id in the southbound database'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then, while the others have a leader'}
  seen: 'sb health check failed: stuck in joining state'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/ovn-healthcheck.sh
- says: '{file}.db: write failed (No space left on device)'
  means: the disk with the OVN database is full on the node of the ovn-central pod that leads, so no pod gets an address
  cure: 'Free space on the file system of /etc/origin/ovn of that node, then delete its ovn-central pod, which does not recover by itself. If it does not start, its file is damaged: move it aside while the other members are healthy, and the pod copies it again.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'once the disk has room'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'if it does not start and the other members are healthy, before the pod is deleted again'}
  - {reads: 'df -h /etc/origin/ovn', on: '{node}'}
  seen: 'ovsdb_log|WARN|/etc/ovn/ovnnb_db.db: write failed (No space left on device)'
  source: https://github.com/kubeovn/kube-ovn/issues/1968
- says: 'found another {db} leader at {address} for'
  means: 'two ovn-central pods both claim to lead the {db} database, so this one restarts'
  cure: 'Let it restart once. If it comes back, compare cluster/status of all ovn-central pods: a member with another Cluster ID was started empty. Move its database file in /etc/origin/ovn aside and delete its pod.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'if it comes back, only on the node of the member with another Cluster ID'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'then'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'found another ovn-nb leader at 10.0.0.12 for 3 consecutive observations, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ovn_leader_checker/ovn.go
- says: 'leader has only {count} cluster members, expected'
  releases: 'kube-ovn >=1.15.9, kube-ovn <=1.16.1'
  means: a faulty check of this release takes a member that was removed or is restarting for a broken cluster, and deletes its healthy database
  cure: 'Upgrade to 1.15.11, 1.16.2 or later, which no longer have this check. Until then keep as many ovn-central pods running as NODE_IPS names, and restart no two of them together.'
  look: ['Pods kube-system app=ovn-central', 'Deployment/ovn-central spec.replicas']
  seen: 'ovn-nb leader has only 2 cluster members, expected 3; cluster may have incomplete membership from a split-brain recovery'
  source: https://github.com/kubeovn/kube-ovn/pull/6722
- says: 'is missing, while raft header file {file} exists'
  means: 'this ovn-central lost its database and rebuilds it from {file}; if that file is stale or empty, it fails again and again'
  cure: 'If the pod does not get Ready while the other members are healthy, move {file} (on the host in /etc/origin/ovn) aside and delete the pod: it joins again. Releases 1.15.21 and those after 1.16.2 do this by themselves.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/$(basename {file}) ~/', on: '{node}', if: 'if the pod does not get Ready while the other members are healthy'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'db file /etc/ovn/ovnnb_db.db is missing, while raft header file /etc/ovn/ovnnb_db.hdr exists.'
  source: https://github.com/kubeovn/kube-ovn/issues/7110
- says: 'attempts to truncate log from {from} to {to} entries, but commit index is already'
  means: the database file of this ovn-central is damaged, as after a power failure of the control plane
  cure: 'Wait for the start script: it saves the file and joins the other members again. If all members are damaged, save /etc/origin/ovn of all control-plane nodes and run kubectl ko nb restore.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'if all members are damaged, first on every control-plane node'}
  - {destroys: 'kubectl ko nb restore', if: 'only if all members are damaged, with /etc/origin/ovn of each saved'}
  seen: 'ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- says: 'cannot lock file because it is already locked by'
  means: another database process still uses this file on the node, mostly one of an older pod that has not ended
  cure: 'Wait until the old pod is gone. If none is left, find the process by the number in the message on the node and see what started it; never run two ovn-central pods on one node.'
  run:
  - {reads: 'ps -o pid,ppid,lstart,cgroup,args -p <number>', on: '{node}', if: 'if no old pod is left, with the number in the message'}
  seen: 'lockfile|WARN|/etc/ovn/.ovnnb_db.db.~lock~: cannot lock file because it is already locked by pid 4711'
  source: https://github.com/openvswitch/ovs/blob/main/lib/lockfile.c
- says: 'clustered database server is disconnected from cluster'
  means: this member of the OVN database has lost the majority of its partners
  cure: 'Bring at least two of three ovn-central pods to Ready and check ports 6643 and 6644 between the control-plane nodes. With two members both must be up: use one or three.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'ovsdb_cs|INFO|tcp:10.0.0.11:6642: clustered database server is disconnected from cluster; trying another server'
  source: https://github.com/openvswitch/ovs/blob/main/lib/ovsdb-cs.c
- says: 'starting election (timeout)'
  in: [ovn-central, ovsdb-server]
  weak: true
  means: this member heard nothing of the leader of the OVN database for a second or more
  cure: 'Ignore single lines. If it repeats, the leader is starved: give ovn-central more CPU, put /etc/origin/ovn on a faster disk, or raise the time with cluster/change-election-timer.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovn-central.limits.cpu=<more>', if: 'if it repeats, with chart v1'}
  - {changes: 'kubectl -n kube-system exec <leading pod> -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/change-election-timer OVN_Southbound <milliseconds>', if: 'or in the leader, at most twice the present time'}
  - {reads: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound'}
  seen: 'raft|INFO|term 25612: starting election (timeout)'
  source: https://github.com/openvswitch/ovs/blob/main/ovsdb/raft.c
- says: 'secret "kube-ovn-tls" not found'
  means: SSL is switched on for Kube-OVN, but the secret with its certificates does not exist
  cure: 'Install or upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true: it makes the secret. With plain manifests run generate-ssl.sh of the release first. All pods of Kube-OVN must have the same value of ENABLE_SSL.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.ENABLE_SSL=true', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.enableSsl=true', if: 'with chart v2'}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the files that generate-ssl.sh makes'}
  seen: 'MountVolume.SetUp failed for volume "kube-ovn-tls" : secret "kube-ovn-tls" not found'
  source: https://github.com/harvester/harvester/issues/9997
- says: 'failed to load client certificates from {path}'
  in: [ovn, ovs, kube-ovn]
  means: 'SSL is switched on for Kube-OVN, and its certificates are missing: the Secret kube-ovn-tls does not exist or is empty'
  cure: 'Create the Secret kube-ovn-tls in kube-system: upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true, or run generate-ssl.sh of the release. Or set ENABLE_SSL to false for all parts of Kube-OVN. Then restart the pods of ovn-central.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.ENABLE_SSL=true', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.enableSsl=true', if: 'with chart v2'}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the files that generate-ssl.sh makes'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'then'}
  seen: 'stream_ssl|ERR|failed to load client certificates from /var/run/tls/cacert: error:80000002:system library::No such file or directory'
  source: https://github.com/harvester/harvester/issues/9997
- says: 'alert certificate expired'
  in: [ovn, ovs, kube-ovn]
  means: the certificates of the OVN databases have expired, so no part of Kube-OVN can talk to them
  cure: 'Renew Secret kube-ovn-tls with generate-ssl.sh of the release, then restart ovn-central, kube-ovn-controller and, one node after the other, ovs-ovn. Running pods keep their network as long as ovs-ovn is not restarted before ovn-central.'
  run:
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem --dry-run=client -o yaml | kubectl apply -f -', if: 'with the files that generate-ssl.sh makes'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'then'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once ovn-central is Ready'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'last, one node after the other'}
  seen: 'stream_ssl|WARN|SSL_accept: error:14094415:SSL routines:ssl3_read_bytes:sslv3 alert certificate expired'
  source: https://github.com/canonical/hotsos/issues/428
- says: 'CheckOvnIsAlive: {component} is not alive'
  means: 'the process {component} of this ovn-central pod does not run'
  cure: 'Look at the end of the log of {component} in /var/log/ovn on this node: a full disk, a damaged database file or too little memory. The pod restarts by itself.'
  run:
  - {reads: 'df -h /etc/origin/ovn; tail -n 20 /var/log/ovn/ovsdb-server-?b.log /var/log/ovn/ovn-northd.log', on: '{node}'}
  seen: 'ovn.go:210] CheckOvnIsAlive: ovn-northd is not alive'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ovn_leader_checker/ovn.go
- says: 'failed to patch labels for pod'
  in: [ovn-central]
  means: ovn-central may not mark its leader, so Services ovn-nb, ovn-sb and ovn-northd stay without an endpoint
  cure: 'Read the end of the line: forbidden means that ClusterRole system:ovn-ovs is missing or too old, so apply the whole chart or manifest of the release. A timeout means that the API server does not answer; it heals by itself.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> --reuse-values', if: 'for "forbidden", with Helm'}
  seen: 'ovn.go:530] failed to patch labels for pod kube-system/ovn-central-5c: pods "ovn-central-5c" is forbidden'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ovn_leader_checker/ovn.go

# ovs-ovn: Open vSwitch and ovn-controller
- says: 'br-int.mgmt: connection failed (No such file or directory)'
  restart_cures: true
  means: bridge br-int does not exist on this node yet, because ovs-vswitchd has not finished starting
  cure: 'Wait two minutes after a start of ovs-ovn. If it stays, delete the ovs-ovn pod of this node, and only this one; its pods have no network until the bridge is there.'
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it stays after two minutes, and ovn-central is well'}
  seen: 'rconn|WARN|unix:/var/run/openvswitch/br-int.mgmt: connection failed (No such file or directory)'
  source: https://github.com/kubeovn/kube-ovn/issues/4219
- says: 'clustered database server has stale data'
  restart_cures: true
  means: ovn-controller of this node has seen newer data than the database now holds, since the database was restored or rebuilt
  cure: 'Wait for the probe of the ovs-ovn pod: it resets ovn-controller by itself. If the line stays, run sb-cluster-state-reset in that pod, or delete the pod.'
  run:
  - {changes: 'kubectl -n kube-system exec $(kubectl -n kube-system get pod -l app=ovs --field-selector spec.nodeName={node} -o name) -c openvswitch -- ovn-appctl -t ovn-controller sb-cluster-state-reset', if: 'if the line stays'}
  seen: 'ovsdb_cs|WARN|tcp:10.0.0.11:6642: clustered database server has stale data; trying another server'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/ovs-healthcheck.sh
- says: 'already has encap ip ''{ip}'' and type ''{type}'', cannot duplicate on'
  means: 'an old entry of a node with address {ip} is still in the OVN database, so this node cannot register its tunnels'
  cure: 'Restart Deployment kube-ovn-controller: it removes entries of nodes that no longer exist. If the entry stays, delete that chassis with ovn-sbctl chassis-del after checking that no running node has its id (annotation ovn.kubernetes.io/chassis).'
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/chassis']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl ko sbctl chassis-del <chassis>', if: 'if the entry stays and no running node has its id'}
  - {reads: 'kubectl -n kube-system exec deploy/ovn-central -- ovn-sbctl --no-leader-only show'}
  seen: "chassis|WARN|'6c58cfeb' already has encap ip '10.0.0.21' and type 'geneve', cannot duplicate on '99f2a1c0'"
  source: https://github.com/ovn-org/ovn/blob/main/controller/chassis.c
- says: 'mismatch with northd version'
  means: ovn-controller on this node and ovn-northd are of different releases; the node changes nothing in its flows until they match
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image. With update strategy OnDelete delete the old ovs-ovn pods one node after the other, and wait each time until Ceph is healthy again.'
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy'}
  seen: 'main|WARN|controller version - 24.03.1-20.33.0-72.6 mismatch with northd version - 25.03.1-20.41.0-79.2'
  source: https://github.com/ovn-org/ovn/blob/main/controller/ovn-controller.c
- says: 'the server could not find the requested resource (get {resource}.kubeovn.io)'
  in: [kube-ovn-controller, kube-ovn-cni, cni-server]
  lasts: true
  means: 'the cluster lacks the definition (CRD) of {resource}.kubeovn.io, for which this release of Kube-OVN waits at its start'
  cure: 'Apply the CRDs of the release that runs, since Helm leaves them as they are on an upgrade. Kube-OVN then goes on by itself; delete its pod if it does not. From 1.16.2 on it does without bgp-confs and evpn-confs.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values', if: 'with chart v1'}
  seen: 'E0515 10:02:11.000000 1 reflector.go:204] "Failed to watch" err="failed to list *v1.BgpConf: the server could not find the requested resource (get bgp-confs.kubeovn.io)"'
  source: https://github.com/kubeovn/kube-ovn/issues/6726
- says: 'database {db} validation error ({count}):'
  lasts: true
  means: 'this program is newer than the database {db} that it talks to, which lacks columns that it asks for'
  cure: 'Finish the upgrade, so that both run the same release: for Open_vSwitch the pod of ovs-ovn on that node, which may wait to be deleted before it takes the new image and then cuts the network of the node for some seconds; for OVN_Northbound and OVN_Southbound ovn-central. kube-ovn-cni of 1.15.10 and 1.16.1 no longer asks for the newest columns.'
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'for Open_vSwitch, if the pod has the old image (cuts the network of the node for some seconds)'}
  seen: 'failed to connect to unix:/var/run/openvswitch/db.sock: database Open_vSwitch validation error (2): Mapper Error. Object type vswitch.Mirror contains field Filter (*string) ovs tag filter: Column does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6599
- says: 'IPv6 DAD of address {address} on interface {iface} failed'
  lasts: true
  means: 'another machine in the network already has the IPv6 address {address}, so the pod cannot use it'
  cure: 'Find who has the address (ping it from a node of that VLAN) and take it away there, or add it to excludeIps of the subnet. Then delete the pod, which gets another address.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if the other machine keeps it, to add {address} to excludeIps'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'E0411 10:00:00.000000 1 ovs_linux.go:606] IPv6 DAD of address fd00:10::15 on interface eth0 failed, flags: 0xc8'
  source: https://github.com/kubeovn/kube-ovn/pull/6621
- says: 'ovs system-id is not set or is empty'
  means: 'Open vSwitch of this node has no identity, since its database was made anew or its pod has not finished its start'
  cure: 'Delete the pod of ovs-ovn on that node, which sets it at its start, then the one of kube-ovn-cni. The network of the node is cut for some seconds.'
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once ovs-ovn is Ready'}
  seen: 'ovs system-id is not set or is empty'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ipsec.go
- says: 'external-gw-nic not configured in ovn-external-gw-config'
  lasts: true
  means: 'the external gateway is switched on, but ConfigMap ovn-external-gw-config does not name its network card'
  cure: 'Set external-gw-nic in that ConfigMap to the card of the gateway nodes that is only for it, or set enable-external-gw to false.'
  look: ['ConfigMap/ovn-external-gw-config data']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"external-gw-nic":"<card>"}}''', if: 'with the card that is only for the gateway'}
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"enable-external-gw":"false"}}''', if: 'or, to switch the gateway off'}
  seen: 'E0411 10:00:00.000000 1 gateway_linux.go:1690] external-gw-nic not configured in ovn-external-gw-config'
  source: https://github.com/kubeovn/kube-ovn/blob/master/yamls/ovn-external-gw-config.yaml
- says: 'conflicting live cluster IDs {one} and {other} for'
  lasts: true
  means: 'the members of ovn-central have split into two clusters, {one} and {other}, and this one does not know which to join'
  cure: 'Save /etc/origin/ovn of all control-plane nodes first. See by cluster/status on every member which cluster has the majority and the ports of your pods. On the other side move the database file aside, then delete that pod, so that it joins.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'first, on every control-plane node'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: 'a node of ovn-central', if: 'only on the node of the member outside the majority'}
  - {disrupts: 'kubectl -n kube-system delete pod <ovn-central pod of that node>', if: 'then'}
  - {reads: 'for pod in $(kubectl -n kube-system get pod -l app=ovn-central -o name); do echo $pod; kubectl -n kube-system exec $pod -c ovn-central -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound; done'}
  seen: 'conflicting live cluster IDs 2b98c1aa-0000-4000-8000-000000000001 and b8e6d2bb-0000-4000-8000-000000000002 for nb'
  source: https://github.com/kubeovn/kube-ovn/pull/7112
- says: 'another ovs-vswitchd process is running, disabling this process'
  means: a second Open vSwitch runs on this node, mostly the service openvswitch-switch of the operating system
  cure: 'Stop and disable the service openvswitch-switch (Debian, Ubuntu) or openvswitch (Red Hat) on the node, then delete its ovs-ovn pod. On Proxmox or OpenStack hosts do not run Kube-OVN beside the Open vSwitch of the host.'
  run:
  - {disrupts: 'systemctl disable --now openvswitch-switch', on: '{node}', if: 'on Debian and Ubuntu, if nothing else on the host needs it'}
  - {disrupts: 'systemctl disable --now openvswitch', on: '{node}', if: 'on Red Hat, likewise'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'bridge|ERR|another ovs-vswitchd process is running, disabling this process (pid 4711) until it goes away'
  source: https://github.com/openvswitch/ovs/blob/main/vswitchd/bridge.c
- says: 'Module openvswitch not found'
  means: the kernel of this node has no module openvswitch
  cure: 'Install the package that brings it (linux-modules-extra on Ubuntu cloud kernels, kernel-modules on Red Hat). Where containers may not load modules (Talos), load it in the machine configuration and set DISABLE_MODULES_MANAGEMENT (chart v1) or ovsOvn.disableModulesManagement (chart v2) to true.'
  look: ['Node status.nodeInfo.osImage', 'Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-modules-extra-$(uname -r)', on: '{node}', if: 'on Ubuntu'}
  - {changes: 'dnf install kernel-modules-$(uname -r)', on: '{node}', if: 'on Red Hat'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set DISABLE_MODULES_MANAGEMENT=true', if: 'on Talos, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.disableModulesManagement=true', if: 'on Talos, with chart v2'}
  seen: 'modinfo: ERROR: Module openvswitch not found.'
  source: https://github.com/kubeovn/kube-ovn/issues/4286
- says: 'Need to specify an encap type and ip'
  means: kube-ovn-cni has not told Open vSwitch of this node the address for its tunnels yet
  cure: 'Bring the kube-ovn-cni pod of this node to Ready; it sets the address. The line is harmless while a node starts.'
  look: ['Pods kube-system app=kube-ovn-cni']
  seen: 'chassis|INFO|Need to specify an encap type and ip'
  source: https://github.com/ovn-org/ovn/blob/main/controller/chassis.c
- says: 'datapath reached the dynamic limit of {flows} flows'
  means: Open vSwitch on this node is too slow to keep its flows fresh and lowers their number, so connections get slow
  cure: 'Raise the CPU limit of ovs-ovn (2 by default; 1 up to 1.12.4) through its chart value, and look for a pod that opens very many connections. The limit grows again by itself.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'with chart v1 (restarts ovs-ovn on all nodes)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.resources.limits.cpu=<more>', if: 'with chart v2, likewise'}
  seen: 'ofproto_dpif_upcall(handler1)|WARN|upcall: datapath reached the dynamic limit of 8000 flows.'
  source: https://github.com/kubeovn/kube-ovn/issues/3519
- says: 'geneve requires ipv6'
  means: IPv6 is switched off in the kernel of this node, and its old kernel cannot make Geneve tunnels without it
  cure: 'Remove ipv6.disable=1 from the kernel command line of the node and reboot it, or upgrade the kernel.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'geneve requires ipv6, please add ipv6.disable=0 to kernel follow the instruction below:'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-ovs.sh
- says: 'kernel version 3.10.0-862 has a nat related bug'
  means: the kernel of this node has a known fault in address translation, and Kube-OVN refuses to start on it
  cure: 'Upgrade the kernel of the node to 3.10.0-898 or later and reboot it.'
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'kernel version 3.10.0-862 has a nat related bug that will affect ovs function, please update to a version greater than 3.10.0-898'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-ovs.sh
- says: 'OOMKilled'
  in: [ovs-ovn]
  means: the memory limit of ovs-ovn (1000Mi by default) is too small for the flows of this node; all pods there lose their network while it restarts
  cure: 'Raise the limit: ovs-ovn.limits.memory (chart v1) or ovsOvn.resources (chart v2). The change restarts ovs-ovn on all nodes, one after the other; set noout in Ceph first. Upgrade releases before 1.12, whose memory grows with many IPv6 subnets.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'right before the change, which restarts ovs-ovn on all nodes'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovs-ovn.limits.memory=<more>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources daemonset ovs-ovn -c openvswitch --limits=memory=<more>', if: 'without Helm'}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once all pods of ovs-ovn are Ready'}
  seen: 'container openvswitch: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/issues/5007
- says: 'OOMKilled'
  in: [ovn-central]
  means: the memory limit of ovn-central (4Gi by default) is too small for the OVN databases of this cluster
  cure: 'Raise ovn-central.limits.memory (chart v1) or central.resources (chart v2). The pods restart one after the other; running pods keep their network meanwhile.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovn-central.limits.memory=<more>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set central.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources deployment ovn-central -c ovn-central --limits=memory=<more>', if: 'without Helm'}
  seen: 'container ovn-central: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/1380
- says: 'ovsdb-server.pid.tmp: create failed (Permission denied)'
  restart_cures: true
  means: Open vSwitch runs as an ordinary user since 1.13 and may not write to /run/openvswitch of this node
  cure: 'Delete the ovs-ovn pod once, so that its init container sets the owner of the folders. If a service of the host (openvswitch-switch) sets it back, stop and disable that service.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  - {disrupts: 'systemctl disable --now openvswitch-switch', on: '{node}', if: 'if a service of the host sets the owner back, and nothing else needs it'}
  - {reads: 'ls -ld /run/openvswitch', on: '{node}'}
  seen: 'ovsdb-server: /var/run/openvswitch/ovsdb-server.pid.tmp: create failed (Permission denied)'
  source: https://github.com/kubeovn/kube-ovn/issues/4778
- says: 'ovs-vswitchd: Operation not permitted'
  means: the image of Kube-OVN asks for the right to load kernel modules, which this system (Talos) gives to no container
  cure: 'Upgrade Kube-OVN to 1.13.11, 1.14.0 or later, which no longer ask for it, and set DISABLE_MODULES_MANAGEMENT (chart v1) or ovsOvn.disableModulesManagement (chart v2) to true.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set DISABLE_MODULES_MANAGEMENT=true', if: 'after the upgrade, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.disableModulesManagement=true', if: 'with chart v2'}
  seen: '/usr/share/openvswitch/scripts/ovs-ctl: 1: ovs-vswitchd: Operation not permitted'
  source: https://github.com/kubeovn/kube-ovn/pull/4365
- says: 'to ofproto (Address family not supported by protocol)'
  means: the kernel of this node cannot make the tunnel to other nodes, since module geneve (or vxlan) or IPv6 is missing
  cure: 'Load module geneve on the node and keep it in /etc/modules-load.d; remove ipv6.disable=1 from the kernel command line. Then delete the ovs-ovn pod of this node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe geneve && echo geneve >> /etc/modules-load.d/ovs.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'then, if IPv6 is not switched off and ovn-central is well'}
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'bridge|WARN|could not add network device ovn-faced1-0 to ofproto (Address family not supported by protocol)'
  source: https://github.com/kubeovn/kube-ovn/pull/647
- says: 'db.sock: database connection failed'
  restart_cures: true
  means: ovsdb-server does not run on this node
  cure: 'Bring the ovs-ovn pod of this node to Ready. If it claims to be Running, delete it once; its pods lose their network for a moment, so do one node at a time.'
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it claims to be Running and ovn-central is well, one node at a time'}
  seen: 'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)'
  source: https://github.com/openvswitch/ovs/blob/main/utilities/ovs-vsctl.c
- says: 'Unreasonably long {ms}ms poll interval'
  weak: true
  means: this process of OVN or Open vSwitch was busy or starved for {ms} ms and did nothing else meanwhile
  cure: 'Ignore single lines of a second or two. If they are long or many, raise the CPU limit of the pod (ovs-ovn 2, ovn-central 3 by default) and look for a disk that is slow or a node that is overloaded.'
  look: ['Object spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'if ovs-ovn says it often, with chart v1 (restarts it on all nodes)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovn-central.limits.cpu=<more>', if: 'if ovn-central does'}
  seen: 'timeval|WARN|Unreasonably long 16306ms poll interval (6568ms user, 258ms system)'
  source: https://github.com/kubeovn/kube-ovn/pull/3530
- says: 'ms waiting for main to quiesce'
  weak: true
  means: the main thread of ovs-vswitchd does not get on, mostly for want of CPU
  cure: 'Raise the CPU limit of ovs-ovn (2 by default; 1 before 1.12.5) through its chart value. It restarts on all nodes, one after the other.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovs-ovn.limits.cpu=<more>', if: 'with chart v1 (restarts ovs-ovn on all nodes)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.resources.limits.cpu=<more>', if: 'with chart v2, likewise'}
  seen: 'ovs_rcu(urcu8)|WARN|blocked 16000 ms waiting for main to quiesce'
  source: https://github.com/kubeovn/kube-ovn/pull/3530
- says: 'no response to inactivity probe after'
  weak: true
  means: the other side of this OVN connection did not answer in time, because it is overloaded or the network between the nodes is broken
  cure: 'Look which address the line names. For the databases (6641, 6642) give ovn-central more CPU; for br-int give it to ovs-ovn. In large clusters raise OVN_REMOTE_PROBE_INTERVAL (chart v1) or ovsOvn.ovnRemoteProbeInterval (chart v2).'
  look:
  - 'Deployment/ovn-central spec.template.spec.containers.*.resources.limits'
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.resources.limits'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.OVN_REMOTE_PROBE_INTERVAL=<milliseconds>', if: 'in a large cluster, with chart v1 (restarts ovs-ovn on all nodes)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ovsOvn.ovnRemoteProbeInterval=<milliseconds>', if: 'with chart v2, likewise'}
  seen: 'reconnect|ERR|tcp:10.0.0.11:6642: no response to inactivity probe after 10 seconds, disconnecting'
  source: https://github.com/openvswitch/ovs/blob/main/lib/reconnect.c
- says: 'exhausted all ct zones'
  means: this node has more logical ports and routers than the kernel has zones for connections
  cure: 'Move pods to other nodes and remove VPCs and subnets that nobody uses.'
  seen: 'ct_zone|WARN|exhausted all ct zones'
  source: https://github.com/ovn-org/ovn/blob/main/controller/ct-zone.c

# VPC and NAT gateways
- says: 'iptables nat gw not enable'
  means: VPC NAT gateways are switched off
  cure: 'Set func.ENABLE_NAT_GW (chart v1) or features.enableNatGateways (chart v2) to true; in ConfigMap ovn-vpc-nat-gw-config enable-vpc-nat-gw must then read "true".'
  look: ['ConfigMap/ovn-vpc-nat-gw-config data.enable-vpc-nat-gw']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_NAT_GW=true', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set features.enableNatGateways=true', if: 'with chart v2'}
  - {changes: 'kubectl -n kube-system patch configmap ovn-vpc-nat-gw-config --type merge -p ''{"data":{"enable-vpc-nat-gw":"true"}}''', if: 'without Helm'}
  seen: 'iptables nat gw not enable'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_nat_gateway.go
- says: 'ovn-vpc-nat-config should have image field'
  means: ConfigMap ovn-vpc-nat-config names no image for the NAT gateway pods
  cure: 'Set image in ConfigMap ovn-vpc-nat-config to docker.io/kubeovn/vpc-nat-gateway with the release of Kube-OVN; the gateway pods are then made by themselves.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-vpc-nat-config --type merge -p ''{"data":{"image":"docker.io/kubeovn/vpc-nat-gateway:<release>"}}''', if: 'with the release of Kube-OVN'}
  seen: 'ovn-vpc-nat-config should have image field'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_nat.go
- says: 'pod is not active now'
  in: [kube-ovn-controller]
  means: the pod of a VPC NAT gateway is not running yet, so its rules wait
  cure: 'Look at the vpc-nat-gw pod: it needs Multus, a NetworkAttachmentDefinition of the name of the external subnet and a node with that interface. The rules follow by themselves.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  seen: "failed to create eip 'qos-vpc1-eip-127704' in pod, pod is not active now"
  source: https://github.com/kubeovn/kube-ovn/issues/2922
- says: 'failed to get net-attach-def {nad}:'
  means: 'the NetworkAttachmentDefinition {nad}, which the external subnet of a gateway needs, does not exist'
  cure: 'Create {nad}: its namespace and name must be those in spec.provider of the Subnet (NAME.NAMESPACE). The gateway then follows by itself.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the NetworkAttachmentDefinition {nad}'}
  seen: 'failed to get net-attach-def kube-system/subnetexternal: networkattachmentdefinition.k8s.cni.cncf.io "subnetexternal" not found'
  source: https://github.com/kubeovn/kube-ovn/issues/5885
- says: 'vpc {vpc} bfd port is not enabled or not ready'
  means: 'the egress gateway watches its pods by BFD, but VPC {vpc} has no port for it'
  cure: 'Set spec.bfdPort.enabled of Vpc {vpc} to true with a free address in spec.bfdPort.ip, or set spec.bfd.enabled of the VpcEgressGateway to false.'
  look: ['Vpc/{vpc} spec.bfdPort']
  run:
  - {changes: 'kubectl patch vpcs.kubeovn.io {vpc} --type merge -p ''{"spec":{"bfdPort":{"enabled":true,"ip":"<address>"}}}''', if: 'with a free address'}
  - {changes: 'kubectl -n <namespace> patch vpc-egress-gateways.kubeovn.io <name> --type merge -p ''{"spec":{"bfd":{"enabled":false}}}''', if: 'or, to do without BFD'}
  seen: 'vpc ovn-cluster bfd port is not enabled or not ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'default subnet of vpc {vpc} not found, please set internal subnet'
  means: 'VPC {vpc} has no default subnet, and the egress gateway names none'
  cure: 'Set spec.internalSubnet of the VpcEgressGateway to a Subnet of VPC {vpc}.'
  run:
  - {changes: 'kubectl -n <namespace> patch vpc-egress-gateways.kubeovn.io <name> --type merge -p ''{"spec":{"internalSubnet":"<subnet>"}}''', if: 'with a Subnet of VPC {vpc}'}
  seen: 'default subnet of vpc vpc3 not found, please set internal subnet of the egress gateway'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'please set correct provider of subnet {subnet} to get the network-attachment-definition'
  means: 'the external Subnet {subnet} of the egress gateway belongs to no NetworkAttachmentDefinition'
  cure: 'Set spec.provider of Subnet {subnet} to NAME.NAMESPACE of the NetworkAttachmentDefinition, with .ovn at its end if Kube-OVN itself makes the interface.'
  look: ['Subnet/{subnet} spec.provider']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'please set correct provider of subnet macvlan1 to get the network-attachment-definition'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'Nexthop has invalid gateway'
  means: the gateway of a Subnet cannot be reached from the interface that the gateway pod has in it
  cure: 'Compare gateway and cidrBlock of the internal and the external Subnet with the interfaces of the pod, and correct them. Where Kube-OVN is only the second network (non-primary mode), egress gateways do not work: use a VpcNatGateway.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet whose gateway does not fit'}
  seen: 'Error: Nexthop has invalid gateway.'
  source: https://github.com/kubeovn/kube-ovn/issues/7424
- says: 'no available external gw chassis'
  means: no node is named for the external gateway of the default VPC
  cure: 'Set external-gw-nodes in ConfigMap ovn-external-gw-config to one or more nodes that have the external interface, or label such nodes ovn.kubernetes.io/external-gw=true.'
  look: ['ConfigMap/ovn-external-gw-config data.external-gw-nodes']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"external-gw-nodes":"<nodes>"}}''', if: 'with nodes that have the external interface'}
  - {changes: 'kubectl label node <node> ovn.kubernetes.io/external-gw=true --overwrite', if: 'or for each such node'}
  seen: 'external_gw.go:274] no available external gw chassis'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/external_gw.go

# kube-ovn-pinger
- says: 'ports not exist in ovn-sb-bindings'
  restart_cures: true
  means: ports of pods on this node are not bound in the OVN database, so these pods have no network
  cure: Delete the ovs-ovn pod of this node if only this node is hit, so that it connects to ovn-sb (port 6642) again; if all are, repair ovn-central.
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)'}
  seen: '2 ports not exist in ovn-sb-bindings: web-0.default, web-1.default'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/pinger/ovn.go
- says: 'failed to resolve dns'
  in: [kube-ovn-pinger]
  means: 'pods on this node get no answer from the DNS of the cluster'
  cure: 'Compare with the pinger on other nodes. Only here: tunnel port (UDP 6081 for geneve), MTU or kube-proxy of this node. Everywhere: look at coredns. External names alone: the cluster has no way out, which may be on purpose.'
  look: ['Pods kube-system k8s-app=kube-dns', 'Pods kube-system k8s-app=kube-proxy']
  seen: 'failed to resolve dns kubernetes.default, lookup kubernetes.default on 10.96.0.10:53: dial udp 10.96.0.10:53: i/o timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/261

# kube-ovn-speaker
- says: 'missing required flags:'
  in: [kube-ovn-speaker]
  means: the BGP speaker lacks an argument that it needs, such as --neighbor-address, --neighbor-as or --cluster-as
  cure: 'Add the arguments that the message names to DaemonSet kube-ovn-speaker (bgpSpeaker.args in the values of chart v2, or the manifest speaker.yaml). The pods restart by themselves.'
  look: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-speaker', if: 'without a chart'}
  seen: '"failed to parse config" err="missing required flags: --neighbor-as must be specified"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/speaker/config.go

# Addresses and ports that stay taken
- says: 'static address {ip} for {pod} has been assigned'
  means: 'the fixed address {ip} of pod {pod} still belongs to another pod in the books of kube-ovn-controller, often to one that was deleted while the controller was away'
  cure: 'Look in the IP objects for {ip}. If its pod no longer exists, delete that IP object and restart Deployment kube-ovn-controller, which then reads the addresses anew. If it exists, give one of the two pods another address.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'if the pod of the IP object with {ip} no longer exists'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  seen: 'pod.go:2717] static address 10.3.254.253 for default/web-686ccf7f65-xjb8z has been assigned to default/web-686ccf7f65-abcde'
  source: 'https://github.com/kubeovn/kube-ovn/issues/1436'
- says: 'internal IP address of node {node_name} is in CIDR of subnet {subnet},'
  lasts: true
  means: 'the address of node {node_name} lies in the range of Subnet {subnet}, so traffic to the node goes astray'
  cure: 'Give Subnet {subnet} a range that no node uses. For ovn-default all pods have to be recreated: plan it with Ceph in noout, and follow the procedure for changing the default subnet.'
  look: ['Node/{node_name} status.addresses', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if no pod uses the Subnet and it is neither ovn-default nor join'}
  seen: 'internal IP address of node worker-1 is in CIDR of subnet ovn-default, this may result in network issues'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/node.go'
- says: 'IP address ({ip}) assigned to pod {pod} is the same with internal IP address of node {node_name},'
  lasts: true
  means: 'the Subnet of pod {pod} contains {ip}, the address of node {node_name}, and hands it out to pods'
  cure: 'Add the addresses of all nodes and other machines to excludeIps of the Subnet. The pod gets another address by itself.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'IP address (192.0.2.21) assigned to pod web-0 is the same with internal IP address of node worker-1, reallocating...'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go'
- says: 'Not claiming lport {port}, chassis {here} requested-chassis {there}'
  lasts: true
  means: 'OVN wants port {port} on node {there}, so node {here}, where its pod runs now, does not connect it; a live migration that broke off leaves this behind'
  cure: 'Delete virt-launcher pods of this virtual machine that are Completed or Failed, and its old VirtualMachineInstanceMigrations. If the pod still waits, restart Deployment kube-ovn-controller, which sets the port anew.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a virt-launcher pod of this machine that is Completed or Failed'}
  - {changes: 'kubectl -n <namespace> delete virtualmachineinstancemigrations.kubevirt.io <name>', if: 'for an old migration of it'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the pod still waits'}
  seen: 'binding|INFO|Not claiming lport vm1.default, chassis worker-2 requested-chassis worker-1 pb->chassis worker-1'
  source: 'https://github.com/kubeovn/kube-ovn/issues/7419'
- says: 'Changing chassis for lport {port} from {old} to {new}'
  weak: true
  means: 'port {port} changes its node; if that repeats without end, two nodes claim it, mostly since Open vSwitch of one still has the interface of a pod that is gone'
  cure: 'Ignore single lines: a pod or virtual machine moved. If they repeat, look in the ovs-ovn pod of the node where the pod does not run: "ovs-vsctl find interface external_ids:iface-id={port}" names the interface, and "ovs-vsctl del-port" with that name removes it.'
  run:
  - {reads: 'kubectl ko vsctl <node> --columns=name find interface external_ids:iface-id={port}', if: 'if the lines repeat, with the node where the pod does not run'}
  - {disrupts: 'kubectl ko vsctl <node> del-port br-int <interface>', if: 'then, with that node and that name'}
  seen: 'binding|INFO|Changing chassis for lport web-0.default from 6c58cfeb to 99f2a1c0.'
  source: 'https://docs.rackspacecloud.com/ovn-alert-claim-storm'

# Upgrades that stopped halfway
- says: 'error parsing actions "{...}": Syntax error at'
  lasts: true
  means: 'ovn-northd is newer than ovn-controller of this node, which does not understand its flows: the upgrade of Kube-OVN stopped halfway'
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image. With update strategy OnDelete delete the old ovs-ovn pods one node after the other, and wait each time until Ceph is healthy again.'
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy'}
  seen: 'lflow|WARN|error parsing actions "reg1 = ct_nw_dst(); next;": Syntax error at `ct_nw_dst'' expecting field name.'
  source: 'https://github.com/kubeovn/kube-ovn/issues/4795'
- says: 'error parsing column {column} in row {row} in table {table}:'
  lasts: true
  means: 'the OVN database is newer than the program that reads it on this node: the upgrade of Kube-OVN stopped halfway'
  cure: 'Finish the upgrade: all ovn-central and ovs-ovn pods must run the same image. With update strategy OnDelete delete the old ovs-ovn pods one node after the other, and wait each time until Ceph is healthy again.'
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if the pod of this node has the old image, one node at a time and with Ceph healthy'}
  seen: 'ovsdb_idl|WARN|error parsing column type in row fb759a65-4917-47b5-bac6-b83c2b340123 in table DHCPv6_Options: constraint violation: domain is not one of the allowed values ([ipv6, mac, str])'
  source: 'https://github.com/kubeovn/kube-ovn/issues/4795'
- says: 'could not create datapath {name} of unknown type system'
  lasts: true
  means: 'the kernel module openvswitch is not loaded on this node, so Open vSwitch carries no traffic'
  cure: 'Load it with "modprobe openvswitch" and write openvswitch into /etc/modules-load.d/ovs.conf; then delete the ovs-ovn pod of this node. Where containers may not load modules (Talos), name it under kernel modules in the machine configuration.'
  run:
  - {changes: 'modprobe openvswitch && echo openvswitch >> /etc/modules-load.d/ovs.conf', on: '{node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'once the module is loaded'}
  seen: 'dpif|WARN|could not create datapath ovs-system of unknown type system'
  source: 'https://github.com/openvswitch/ovs/blob/main/lib/dpif.c'
- says: 'cluster found, retrying live cluster ID lookup'
  means: 'this ovn-central starts without its database file, and no other member answers yet from which it could copy the data'
  cure: 'Bring another ovn-central pod to Ready at once; this one then joins it by itself. If none has a database any more, save /etc/origin/ovn of all control-plane nodes first: after seven tries this pod begins an empty database.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {changes: 'cp -a /etc/origin/ovn ~/ovn-$(date +%s)', on: 'a node of ovn-central', if: 'if no member has a database any more, at once on every control-plane node'}
  seen: 'no reachable nb cluster found, retrying live cluster ID lookup (3/7)'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh'
- says: 'cluster found; continue with clean bootstrap'
  lasts: true
  means: 'this ovn-central found neither its database file nor another member, and began an empty database'
  cure: 'Restart Deployment kube-ovn-controller, which writes subnets and ports anew from the objects in Kubernetes. Do not restart ovs-ovn before that is done: running pods keep their network meanwhile. If another member still has the old data, let this one join it instead.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if no other member has the old data'}
  seen: 'no reachable OVN_Northbound cluster found; continue with clean bootstrap'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh'

# Objects that contradict each other
- says: 'provider {provider} new vlan {vlan} conflict with old vlan {old}'
  lasts: true
  means: 'Vlan {vlan} has the same id as Vlan {old} in ProviderNetwork {provider}'
  cure: 'Delete Vlan {vlan} and name {old} in spec.vlan of its Subnets, or give it the id that the switch really uses. Subnets of {vlan} are not set up until then.'
  run:
  - {changes: 'kubectl edit vlans.kubeovn.io {vlan}', if: 'if the switch uses another id for it'}
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"vlan":"{old}"}}''', if: 'otherwise, for each of its Subnets'}
  - {changes: 'kubectl delete vlans.kubeovn.io {vlan}', if: 'and once no Subnet names it'}
  seen: 'provider provider1 new vlan vlan20b conflict with old vlan vlan20'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vlan.go'
- says: 'subnet {subnet} and vpc {vpc} cannot have the same name'
  lasts: true
  means: 'Subnet {subnet} is called like its VPC, which OVN does not allow'
  cure: 'Make the Subnet again under another name.'
  run:
  - {reads: 'kubectl get subnets.kubeovn.io {subnet} -o yaml > subnet-{subnet}.yaml'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'if no pod uses it'}
  - {changes: 'kubectl create -f subnet-{subnet}.yaml', if: 'then, with another name in the file'}
  seen: 'subnet storage and vpc storage cannot have the same name'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go'
- says: 'is the broadcast ip in cidr {cidr}'
  lasts: true
  means: 'the fixed address that the pod asks for is the broadcast address of {cidr}'
  cure: 'Choose another address in annotation ovn.kubernetes.io/ip_address or ip_pool of the pod template; the first and the last one of a range cannot be used.'
  look:
  - 'Object metadata.annotations.ovn\.kubernetes\.io/ip_address'
  - 'Object metadata.annotations.ovn\.kubernetes\.io/ip_pool'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'validate pod default/web-0 failed: 10.16.255.255 is the broadcast ip in cidr 10.16.0.0/16'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go'
- says: 'logicalGateway and u2oInterconnection can''t be opened at the same time'
  lasts: true
  means: 'the underlay Subnet has logicalGateway and u2oInterconnection, which exclude each other'
  cure: 'Set one of the two to false: logicalGateway lets OVN be the gateway, u2oInterconnection keeps the physical one and joins the overlay.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"logicalGateway":false}}''', if: 'to keep the physical gateway'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oInterconnection":false}}''', if: 'or, to let OVN be the gateway'}
  seen: 'logicalGateway and u2oInterconnection can''t be opened at the same time'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go'
- says: 'has no ready LRP on external subnet {subnet}:'
  lasts: true
  means: 'the VPC is not connected to the external Subnet {subnet}'
  cure: 'Add {subnet} to spec.extraExternalSubnets of the Vpc and set enableExternal: true there.'
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io <name>', if: 'to add {subnet} to extraExternalSubnets and set enableExternal'}
  seen: 'vpc vpc-1 has no ready LRP on external subnet external204: ensure spec.extraExternalSubnets contains it'
  source: 'https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/router_lb_rule.go'

# What people met lately: one wrong object that stops every agent, and crashes that a release has mended
- says: 'msg="Failed to parse CIDR" cidr='
  in: [kube-ovn-cni]
  lasts: true
  means: 'a Subnet has an empty or invalid cidrBlock, and kube-ovn-cni ends over it on every node'
  cure: 'Find the Subnet whose cidrBlock is empty or no valid range, and delete or correct it; the agents then start again by themselves. Kube-OVN 1.12.29, 1.13.0 and later skip such a Subnet.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet whose cidrBlock is empty or invalid'}
  seen: 'time="2024-11-05T10:11:12Z" level=panic msg="Failed to parse CIDR" cidr=10.20.0.0/33 error="invalid CIDR address: 10.20.0.0/33"'
  source: https://github.com/kubeovn/kube-ovn/issues/4699
- says: 'felix/ip.MustParseCIDROrIP'
  in: [kube-ovn-cni]
  lasts: true
  means: 'a Subnet has an empty or invalid cidrBlock, and kube-ovn-cni ends over it on every node'
  cure: 'Find the Subnet whose cidrBlock is empty or no valid range, and delete or correct it; the agents then start again by themselves. Kube-OVN 1.12.29, 1.13.0 and later skip such a Subnet.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet whose cidrBlock is empty or invalid'}
  seen: 'github.com/kubeovn/felix/ip.MustParseCIDROrIP({0xc0007a2d20, 0xc})'
  source: https://github.com/kubeovn/kube-ovn/pull/4729
- says: 'subnet {subnet} cidr {cidr} is invalid, due to'
  lasts: true
  means: 'the range {cidr} of Subnet {subnet} is not a valid one, so the Subnet gives no addresses'
  cure: 'Correct cidrBlock of Subnet {subnet}; two ranges for dual stack are separated by a comma without blanks. If no pod uses the Subnet, it can also be deleted.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet storage cidr 10.16.0.0.0/16 is invalid, due to invalid CIDR address: 10.16.0.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'subnet {subnet} cidr {cidr} mask is invalid, due to'
  lasts: true
  means: 'the range {cidr} of Subnet {subnet} holds too few addresses for a subnet'
  cure: 'Make a new Subnet with a larger range (/30 or more addresses for IPv4) and delete {subnet}. Releases 1.12 up to 1.13 crash in kube-ovn-controller over a /32.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a new Subnet of a larger range'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'once no pod uses the old one'}
  seen: 'subnet storage cidr 10.16.0.1/32 mask is invalid, due to invalid network mask 32'
  source: https://github.com/kubeovn/kube-ovn/issues/4493
- says: '{cidr} conflict with v4 {...} cidr'
  in: [kube-ovn, Subnet, ValidateLogicalSwitchFailed]
  lasts: true
  means: 'the range {cidr} of a Subnet lies in addresses that are reserved for another use'
  cure: 'Choose another cidrBlock for the Subnet, from private addresses such as 10.0.0.0/8 that nothing else uses.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: '169.254.10.0/24 conflict with v4 link local cidr 169.254.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/net.go
- says: 'policy routing table ID {id} is conflict with subnet {subnet} policy'
  lasts: true
  means: 'two Subnets send their traffic to external gateways by the same routing table, {id}'
  cure: 'Give one of the two Subnets another policyRoutingTableID; the other one is {subnet}.'
  look: ['Subnet/{subnet} spec.policyRoutingTableID']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the other Subnet, which the message names first'}
  seen: 'subnet storage policy routing table ID 1000 is conflict with subnet backup policy routing table ID 1000'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'v6 ip address can not contain upper case'
  lasts: true
  means: 'an IPv6 address in an object of Kube-OVN is written in capital letters, which Kube-OVN refuses'
  cure: 'Write the address that the message names in small letters: fd00::a instead of fd00::A.'
  run:
  - {changes: 'kubectl edit <kind> <name>', if: 'for the object that holds the address'}
  seen: 'subnet cidr block FD00:10:16::/112 v6 ip address can not contain upper case'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'the vpc ''{vpc}'' not standby yet'
  means: 'the VPC {vpc} is not ready, so its Subnets are not made and their pods get no address'
  cure: 'Look at the status of Vpc {vpc} and at the log of kube-ovn-controller for its name: another Vpc object in the list, a peering or a static route may be wrong. Its Subnets follow by themselves.'
  look: ['Vpc/{vpc} spec.vpcPeerings', 'Vpc/{vpc} spec.staticRoutes']
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io {vpc}', if: 'if a peering or a static route is wrong'}
  seen: 'the vpc ''storage-vpc'' not standby yet'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'failed to get subnet''s vpc ''{vpc}'','
  lasts: true
  means: 'a Subnet names the VPC {vpc}, which does not exist; before release 1.14 no new namespace gets a network because of that'
  cure: 'Delete the Subnets of VPC {vpc} if no pod uses them any more, or create the Vpc again. Then restart Deployment kube-ovn-controller, so that new namespaces get their annotations.'
  run:
  - {changes: 'kubectl apply -f <file of the vpc>', if: 'to create the Vpc again'}
  - {changes: 'kubectl delete subnets.kubeovn.io <name>', if: 'or for each of its Subnets that no pod uses'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  seen: 'E0225 07:39:27.363975 7 subnet.go:365] failed to get subnet''s vpc ''gone-vpc'', vpc.kubeovn.io "gone-vpc" not found'
  source: https://github.com/kubeovn/kube-ovn/issues/5028
- says: 'namespace ''{namespace}'' is out of range to custom vpc ''{vpc}'''
  lasts: true
  means: 'a Subnet of VPC {vpc} is bound to namespace {namespace}, which does not belong to that VPC'
  cure: 'Add {namespace} to spec.namespaces of Vpc {vpc}, or remove it from spec.namespaces of the Subnet.'
  look: ['Vpc/{vpc} spec.namespaces']
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io {vpc}', if: 'to add {namespace} to the VPC'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'or, to take it out of the Subnet'}
  seen: 'namespace ''rook-ceph'' is out of range to custom vpc ''storage-vpc'''
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'are overlap with vpc ''{vpc}'''
  lasts: true
  means: 'a Subnet of the default VPC is bound to a namespace that belongs to VPC {vpc}'
  cure: 'Take the namespace out of spec.namespaces of the Subnet, or out of that of Vpc {vpc}. A namespace belongs to one VPC only.'
  look: ['Vpc/{vpc} spec.namespaces']
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io {vpc}', if: 'to take the namespace out of the VPC'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'or out of the Subnet'}
  seen: 'namespaces [rook-ceph] are overlap with vpc ''storage-vpc'''
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'subnet {subnet} has invalid conflict vlan {vlan}'
  lasts: true
  means: 'the Vlan {vlan} of Subnet {subnet} has the same id as another one in its ProviderNetwork'
  cure: 'Let Subnet {subnet} use the Vlan that had the id first, or give {vlan} another id; then delete the one that is not needed.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'with the Vlan that had the id first'}
  - {changes: 'kubectl edit vlans.kubeovn.io {vlan}', if: 'or, to give {vlan} another id'}
  seen: 'subnet public-storage has invalid conflict vlan vlan100b'
  source: https://github.com/kubeovn/kube-ovn/pull/6527
- says: 'vlan.kubeovn.io "{vlan}" not found'
  lasts: true
  means: 'a Subnet names the Vlan {vlan}, which does not exist, so its pods get no network'
  cure: 'Create Vlan {vlan}, or correct spec.vlan of the Subnet; then delete the waiting pods.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create Vlan {vlan}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'or, to name another Vlan'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for each waiting pod'}
  seen: 'Warning GetVlanInfoFailed stage=getVlanInfo error=vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'mtu {mtu} is below the IPv6 minimum'
  lasts: true
  means: 'a Subnet with IPv6 has MTU {mtu}, but Linux carries no IPv6 below 1280'
  cure: 'Set mtu of the Subnet to 1280 or more, and raise the MTU of the tunnel interface (pods need 100 bytes less than it has). Then delete the pods of the Subnet one by one.'
  look: ['Subnet/{subnet} spec.mtu']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"mtu":1280}}''', if: 'once the tunnel interface of every node carries 1380 or more'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for its pods, one by one'}
  seen: 'subnet storage6 mtu 1200 is below the IPv6 minimum 1280; IPv6 traffic will be dropped on pod interfaces'
  source: https://github.com/kubeovn/kube-ovn/pull/6685
- says: 'ip {ip} conflicts with subnet gateway'
  lasts: true
  means: 'the fixed address {ip} that the pod asks for is the gateway of its Subnet'
  cure: 'Give the pod another address in annotation ovn.kubernetes.io/ip_address of its template, or remove the annotation.'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'ip 10.16.0.1 conflicts with subnet gateway'
  source: https://github.com/kubeovn/kube-ovn/pull/6980
- says: 'mac {mac} has been allocated to pod {pod}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the fixed MAC address {mac} belongs to pod {pod} already'
  cure: 'Give one of the two pods another value in ovn.kubernetes.io/mac_address. If {pod} no longer exists, delete its IP object.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <its ip object>', if: 'if {pod} no longer exists'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'otherwise, to give one of the two another address'}
  seen: 'mac 00:00:00:53:6B:B6 has been allocated to pod test/web-0'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'MAC address mismatch on ovn0: expected'
  restart_cures: true
  means: 'something on this node changes the MAC address of interface ovn0 as soon as Kube-OVN sets it'
  cure: 'Keep NetworkManager and systemd-networkd away from ovn0 (unmanaged; in a .link file MACAddressPolicy=none), then delete the kube-ovn-cni pod of this node.'
  run:
  - {changes: 'printf ''[Match]\nOriginalName=ovn0\n[Link]\nMACAddressPolicy=none\n'' > /etc/systemd/network/50-ovn0.link', on: '{node}'}
  - {changes: 'nmcli device set ovn0 managed no', on: '{node}', if: 'with NetworkManager, until its next start'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'MAC address mismatch on ovn0: expected 00:00:00:a1:b2:c3, actual 6a:12:6e:0b:11:22'
  source: https://github.com/kubeovn/kube-ovn/pull/5748
- says: 'failed to get encap IP for node network {network}:'
  lasts: true
  means: 'the Subnet of the pod wants its tunnels over node network {network}, which this node does not have'
  cure: 'Add {network} with the address of this node to annotation ovn.kubernetes.io/node_networks of the Node, or remove nodeNetwork from the Subnet.'
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/node_networks']
  run:
  - {changes: 'kubectl edit node {node}', if: 'to add {network} to the annotation'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"nodeNetwork":null}}''', if: 'or, to send the Subnet over the usual tunnels'}
  seen: 'failed to get encap IP for node network storage: network storage not found in node networks'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/handler.go
- says: 'No nodes found with label ''{label}''. Please check your'
  lasts: true
  means: 'the chart of Kube-OVN finds no control-plane node with label {label}, so it installs nothing'
  cure: 'Put that label on the control-plane nodes, or name the one that they have in MASTER_NODES_LABEL (chart v1) or masterNodesLabels (chart v2). With MASTER_NODES, a list of their addresses, no label is needed.'
  run:
  - {changes: 'kubectl label node <node> <label>', if: 'for each control-plane node, with the label as key=value'}
  seen: 'error calling include: No nodes found with label ''kube-ovn/role=master''. Please check your MASTER_NODES_LABEL configuration or ensure master nodes are properly labeled.'
  source: https://github.com/kubeovn/kube-ovn/pull/5504
- says: 'Refusing to switch OVN_CENTRAL_MODE in place'
  lasts: true
  means: 'the values of the chart would start ovn-central with an empty database, so the chart refuses'
  cure: 'Set OVN_CENTRAL_MODE back to what it was. To change it, save the database first and follow the steps in the message.'
  run:
  - {reads: 'helm -n kube-system get values kube-ovn --all | grep OVN_CENTRAL_MODE', if: 'to see the former OVN_CENTRAL_MODE'}
  - {changes: 'kubectl ko nb backup', if: 'before a change that is meant'}
  seen: 'Refusing to switch OVN_CENTRAL_MODE in place from raft (hostPath) to single (PVC). The new render would start ovn-central against an empty PVC and lose live OVN state.'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/central-deploy.yaml
- says: 'User "system:serviceaccount:{sa_ns}:ovn-ovs" cannot list resource "endpointslices"'
  lasts: true
  means: 'ClusterRole system:ovn-ovs of Kube-OVN lacks the right to list EndpointSlices, as in 1.14.0 to 1.14.2'
  cure: 'Upgrade Kube-OVN to 1.14.3 or later with its whole manifest or chart. Until then add list on endpointslices of discovery.k8s.io to ClusterRole system:ovn-ovs.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn-ovs --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["discovery.k8s.io"],"resources":["endpointslices"],"verbs":["list"]}}]''', if: 'until the upgrade'}
  seen: 'endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:ovn-ovs" cannot list resource "endpointslices" in API group "discovery.k8s.io" in the namespace "kube-system"'
  source: https://github.com/kubeovn/kube-ovn/pull/5488
- says: 'kube-ovn/pkg/controller.(*Controller).syncSubnetCR'
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: 'this release of kube-ovn-controller ends at each start over a Subnet that is not ready'
  cure: Upgrade Kube-OVN to 1.12.19 or later. Until then correct or delete the Subnet that has no v4availableIPs in its status.
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'until the upgrade, for the Subnet that is not ready'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).syncSubnetCR(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/4190
- says: 'kube-ovn/pkg/controller.(*Controller).enqueueUpdateSubnet'
  releases: 'kube-ovn <1.13.3'
  lasts: true
  means: 'network policies are switched off in Kube-OVN, and this release then ends whenever the gateway of a Subnet changes'
  cure: 'Upgrade Kube-OVN to 1.12.31, 1.13.3 or later. Until then set gateway in every Subnet, or --enable-np=true in Deployment kube-ovn-controller.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gateway":"<address>"}}''', if: 'until the upgrade, for each Subnet without a gateway'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or, to set --enable-np=true, which puts all NetworkPolicies in force'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).enqueueUpdateSubnet(0xc0006c5208, {0x1a6e9e0, 0xc0003f4460}, {0x1a6e9e0, 0xc0003f5000})'
  source: https://github.com/kubeovn/kube-ovn/pull/4848
- says: 'kube-ovn/pkg/controller.(*Controller).reconcileNamespaces'
  releases: 'kube-ovn <1.13.0'
  lasts: true
  means: 'a Subnet is bound to a namespace that no longer exists, and this release of kube-ovn-controller ends over that'
  cure: 'Remove the namespaces that are gone from spec.namespaces of every Subnet, or create them again. Release 1.13.0 and later skip them.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'to take a namespace that is gone out of spec.namespaces'}
  - {changes: 'kubectl create namespace <name>', if: 'or, to create it again'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).reconcileNamespaces(0xc0006c5208, 0xc0003f4460)'
  source: https://github.com/kubeovn/kube-ovn/pull/4636
- says: 'kube-ovn/pkg/ipam.(*Subnet).GetStaticAddress'
  releases: 'kube-ovn <1.12.12'
  lasts: true
  means: 'a pod asks for a fixed address that lies in no pool of its Subnet, and this release of kube-ovn-controller ends over that'
  cure: 'Upgrade Kube-OVN to 1.12.12 or later. Until then correct ovn.kubernetes.io/ip_address of the pod that the log names last.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'until the upgrade, to correct the address'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ipam.(*Subnet).GetStaticAddress(0xc000b10f00, {0xc0007a2d20, 0x12}, {0xc0007a2d20, 0x12})'
  source: https://github.com/kubeovn/kube-ovn/pull/3889
- says: 'kube-ovn/pkg/ovs.(*OVNNbClient).batchListLogicalRouterStaticRoutesForDelete'
  releases: 'kube-ovn <1.14.0'
  lasts: true
  means: 'OVN holds a static route without a policy, and this release of kube-ovn-controller ends over it'
  cure: 'Upgrade Kube-OVN to 1.14.0 or later. Until then give the route its policy with "kubectl ko nbctl set logical_router_static_route UUID policy=dst-ip".'
  run:
  - {changes: 'kubectl ko nbctl set logical_router_static_route <uuid> policy=dst-ip', if: 'until the upgrade, for the route without a policy'}
  - {reads: 'kubectl ko nbctl --columns=_uuid,ip_prefix,policy list logical_router_static_route'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ovs.(*OVNNbClient).batchListLogicalRouterStaticRoutesForDelete.func1(0xc000b10f00)'
  source: https://github.com/kubeovn/kube-ovn/pull/5199
- says: 'kube-ovn/pkg/daemon.waitNetworkReady'
  releases: 'kube-ovn <1.16.0'
  lasts: true
  means: 'kube-ovn-cni ended while it checked the gateway of a pod in a dual-stack Subnet, or in one that has more gateways than ranges'
  cure: 'Look for a superfluous comma or a second address in gateway of the Subnet and remove it. Upgrade Kube-OVN to 1.12.4 or later if the Subnet has IPv4 and IPv6.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet with a superfluous gateway'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/daemon.waitNetworkReady({0xc0007a2d20, 0x4}, {0xc0007a2d40, 0x21})'
  source: https://github.com/kubeovn/kube-ovn/pull/6592
- says: 'Cannot find device "net1"'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the pod behind a LoadBalancer service of Kube-OVN has no second interface, since Multus did not make it when the node started'
  cure: 'Delete the pod lb-svc-NAME of that service: the new one gets its interface, and the service works again. Bring Multus to Ready first.'
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <lb-svc pod of the service>', if: 'once Multus is Ready'}
  seen: 'failed to init route table, err: Cannot find device "net1"'
  source: https://github.com/kubeovn/kube-ovn/issues/6768
- says: 'OVS port {port} already exists but is not owned by'
  lasts: true
  means: 'the bridge of the provider network has a port {port} on this node that Kube-OVN did not make'
  cure: 'Remove {port} from the bridge if the service openvswitch of the operating system or another tool made it, and keep that tool away from the bridge. kube-ovn-cni tries again by itself.'
  run:
  - {disrupts: 'kubectl ko vsctl {node} del-port {port}', if: 'if another tool made it and it carries nothing that is needed'}
  - {reads: 'kubectl ko vsctl {node} show'}
  seen: 'OVS port br-storage-vlan20 already exists but is not owned by kube-ovn'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'stage=createLogicalSwitchPort error='
  weak: true
  means: 'kube-ovn-controller has an address for the pod but could not make its port in OVN; the reason stands behind error='
  cure: 'Read the words behind error=. Without a clear reason check that Service ovn-nb has an endpoint and that the disk of the ovn-central pods is not full; the controller tries again by itself.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'Warning CreateOVNPortFailed stage=createLogicalSwitchPort error=timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: '{ip} not in cidr {cidr}'
  in: [ValidatePodNetworkFailed, kube-ovn, Pod]
  unless: 'is not in cidr'
  lasts: true
  means: 'the fixed address {ip} in the annotations of the pod lies outside its range {cidr}'
  cure: 'Correct ovn.kubernetes.io/ip_address (or ip_pool) in the pod template to addresses of the subnet, or name the right subnet in ovn.kubernetes.io/logical_switch.'
  look:
  - 'Object metadata.annotations.ovn\.kubernetes\.io/ip_address'
  - 'Object metadata.annotations.ovn\.kubernetes\.io/logical_switch'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'Warning ValidatePodNetworkFailed 10.1.1.1 not in cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: '{value} is not a valid ovn.kubernetes.io/{annotation}'
  lasts: true
  means: 'the annotation ovn.kubernetes.io/{annotation} of the pod has the value {value}, which Kube-OVN cannot read'
  cure: 'Correct the annotation in the pod template: addresses without a mask, two families separated by a comma, a MAC address as 00:00:00:53:6b:b6.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'Warning ValidatePodNetworkFailed 10.16.0.300 is not a valid ovn.kubernetes.io/ip_address'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: '{range} in excludeIps is not a valid ip range'
  lasts: true
  means: 'excludeIps of a Subnet holds {range}, which is no address or range, so the Subnet is not set up'
  cure: 'Write single addresses, or ranges with two dots (10.16.0.10..10.16.0.20), in excludeIps of the Subnet.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: '10.16.0.10-10.16.0.20 in excludeIps is not a valid ip range'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: '{cidr} in allowSubnets is not a valid address'
  lasts: true
  means: 'allowSubnets of a private Subnet holds {cidr}, which is no range, so the Subnet is not set up'
  cure: 'Write each range with its mask, such as 10.17.0.0/16, in allowSubnets of the Subnet.'
  look: ['Subnet/{subnet} spec.allowSubnets']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: '10.17.0.0/33 in allowSubnets is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: '{type} is not a valid gateway type'
  lasts: true
  means: 'gatewayType of a Subnet is {type}, which Kube-OVN does not know'
  cure: 'Set gatewayType of the Subnet to distributed or centralized.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'so that each node is the gateway of its own pods'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"centralized","gatewayNode":"<nodes>"}}''', if: 'or, with fixed gateway nodes'}
  seen: 'Distribute is not a valid gateway type'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'IP {ip} in externalEgressGateway is not a valid address'
  lasts: true
  means: 'externalEgressGateway of a Subnet holds {ip}, which is no address, so the Subnet is not set up'
  cure: 'Write one address for each family without a mask in externalEgressGateway of the Subnet.'
  look: ['Subnet/{subnet} spec.externalEgressGateway', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'IP 192.168.0.254/24 in externalEgressGateway is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'multiple interfaces match VLAN {id}:'
  lasts: true
  means: 'this node has several interfaces for VLAN {id}, and Kube-OVN cannot tell which one belongs to the provider network'
  cure: 'Remove the superfluous VLAN interfaces from the node, or name the right one in defaultInterface or customInterfaces of the ProviderNetwork.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name the right interface'}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'multiple interfaces match VLAN 20: bond0.20, vlan20'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'vlan interface {iface} has VLAN ID {id}, expected {wanted}'
  lasts: true
  means: 'the interface {iface} of this node carries VLAN {id}, but the Vlan object wants {wanted}'
  cure: 'Correct the id in the Vlan object, or the VLAN interface on the node, so that both agree with the switch.'
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io <name> --type merge -p ''{"spec":{"id":{id}}}''', if: 'if the switch uses VLAN {id}'}
  - {reads: 'ip -d link show {iface}', on: '{node}'}
  seen: 'vlan interface bond0.20 has VLAN ID 20, expected 30'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'subnet.kubeovn.io "{subnet}" not found'
  in: [Pod, PodNetworkAllocationFailed, ValidatePodNetworkFailed]
  lasts: true
  means: 'the pod or its namespace names the Subnet {subnet}, which does not exist'
  cure: 'Create Subnet {subnet}, or correct ovn.kubernetes.io/logical_switch in the pod template or on the namespace. For a network of Multus it is spec.provider of the Subnet that must fit.'
  look:
  - 'Namespace/{object_ns} metadata.annotations.ovn\.kubernetes\.io/logical_switch'
  - 'Object metadata.annotations.ovn\.kubernetes\.io/logical_switch'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create Subnet {subnet}'}
  - {changes: 'kubectl edit namespace {object_ns}', if: 'or, if the annotation of the namespace is wrong'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if that of the pod is wrong'}
  seen: 'Warning PodNetworkAllocationFailed stage=getPodKubeovnNets error=subnet.kubeovn.io "storage" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'could not find the requested resource (get {crd}.kubeovn.io)'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the CustomResourceDefinition {crd}.kubeovn.io is missing, and kube-ovn-controller gives out no addresses before it finds it'
  cure: 'Apply the CRDs of the installed release: Helm does not add new ones when it upgrades a chart. kube-ovn-controller then goes on by itself.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values', if: 'with chart v1'}
  seen: 'failed to list *v1.BgpConf: the server could not find the requested resource (get bgp-confs.kubeovn.io)'
  source: https://github.com/kubeovn/kube-ovn/pull/6737
- says: 'set contains duplicate'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the same routing policy stands three times or more in the OVN database, and kube-ovn-controller fails to clean that up'
  cure: 'Find the policy that is listed more than once and delete it with its priority and match; kube-ovn-controller writes it anew when it starts. Traffic between nodes and pods may pause until then.'
  run:
  - {changes: 'kubectl ko nbctl lr-policy-del ovn-cluster <priority> ''<match>''', if: 'for the policy that is listed more than once (traffic may pause)'}
  - {reads: 'kubectl ko nbctl lr-policy-list ovn-cluster'}
  seen: '"failed to sync node routes" err="transact failed: constraint violation: set contains duplicate"'
  source: https://github.com/kubeovn/kube-ovn/pull/6849
- says: 'ov tag {column}: Column does not exist in schema'
  in: [kube-ovn-cni]
  lasts: true
  means: 'Open vSwitch on this node is still of an older release than kube-ovn-cni and lacks the column {column}'
  cure: 'Upgrade Kube-OVN to 1.15.10, 1.16.1 or later, which do not need that column. Or delete the pod ovs-ovn of the node, so that the new release of Open vSwitch starts; the pods of the node lose their network for a moment.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  seen: 'failed to create vswitch client: Mapper Error. Object type vswitch.Mirror contains field Filter (string) ov tag filter: Column does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6614
- says: 'database model contains a model for table {table} that does not exist in schema'
  in: [kube-ovn-c]
  lasts: true
  means: 'the database of OVN or Open vSwitch is still of an older release than this program and lacks the table {table}'
  cure: 'Let ovn-central and ovs-ovn run the same release as the rest of Kube-OVN: look at the images of their pods, and delete the pods that still have the old one, first those of ovn-central.'
  look:
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod <name>', if: 'first each pod of ovn-central with the old image, one at a time'}
  - {disrupts: 'kubectl -n {object_ns} delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'then each such pod of ovs-ovn, one node at a time'}
  seen: 'failed to create vswitch client: database model contains a model for table Flow_Sample_Collector_Set that does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6614
- says: 'OvnEip.kubeovn.io "{eip}" is invalid: metadata.labels'
  lasts: true
  means: 'a VPC has enableExternal: true with an external subnet of IPv6, and this release of Kube-OVN cannot write down such an address'
  cure: 'Set spec.enableExternal of that VPC to false, or give it an external subnet of IPv4 only, until a release has the correction (pull request 7077). kube-ovn-controller starts again then.'
  run:
  - {changes: 'kubectl patch vpcs.kubeovn.io <name> --type merge -p ''{"spec":{"enableExternal":false}}''', if: 'for the VPC with an external subnet of IPv6, if it can do without it'}
  seen: 'failed to create ovn eip: OvnEip.kubeovn.io "vpc1-external" is invalid: metadata.labels: Invalid value: "fd00:10::5": a valid label must be an empty string or consist of alphanumeric characters'
  source: https://github.com/kubeovn/kube-ovn/pull/7077
- says: 'kube-ovn/pkg/controller.(*Controller).gcChassis'
  releases: 'kube-ovn <1.15.14'
  means: 'the southbound database of OVN did not answer for a moment, and this release of kube-ovn-controller ends over that'
  cure: 'See that all pods of ovn-central run and have a leader; kube-ovn-controller then starts by itself. Release 1.15.14 and later go on instead.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).gcChassis(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6835
- says: 'kube-ovn/pkg/controller.(*Controller).gcStaticRoute'
  releases: 'kube-ovn <1.15.14'
  lasts: true
  means: 'a static route without a policy, made by hand or by another program, stands in OVN, and this release of kube-ovn-controller ends over it'
  cure: 'List the routes, delete the one that Kube-OVN did not make and add it again with --policy=dst-ip if it is needed; or upgrade to 1.15.14 or later.'
  run:
  - {disrupts: 'kubectl ko nbctl lr-route-del ovn-cluster <prefix> <next hop>', if: 'for the route that Kube-OVN did not make'}
  - {changes: 'kubectl ko nbctl --policy=dst-ip lr-route-add ovn-cluster <prefix> <next hop>', if: 'if it is needed'}
  - {reads: 'kubectl ko nbctl lr-route-list ovn-cluster'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).gcStaticRoute(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6835
- says: 'kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateDNSNameResolver'
  releases: 'kube-ovn <1.15.14'
  lasts: true
  means: 'kube-ovn-controller runs with --enable-dns-name-resolver=true but --enable-anp=false, and ends when it meets a DNSNameResolver from before'
  cure: 'Set both flags alike in Deployment kube-ovn-controller, or delete the DNSNameResolver objects that are left over.'
  run:
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'to set both flags alike'}
  - {changes: 'kubectl delete dnsnameresolvers.kubeovn.io <name>', if: 'or for each object that is left over'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateDNSNameResolver(0xc0006c5208, {0xc0003f4460, 0x12})'
  source: https://github.com/kubeovn/kube-ovn/pull/6845
- says: 'kube-ovn/pkg/controller.(*Controller).getNonKubeovnRouterStatus'
  releases: 'kube-ovn <1.16.2'
  lasts: true
  means: 'OVN has a router that Kube-OVN did not make and that leads to no logical switch, and this release of kube-ovn-controller ends over it'
  cure: 'Start kube-ovn-controller with --enable-external-vpc=false if you use no such routers, or delete the router that is left over; or upgrade to 1.15.13, 1.16.2 or later.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_EXTERNAL_VPC=false', if: 'if you use no such routers, with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or without Helm, to set --enable-external-vpc=false'}
  - {disrupts: 'kubectl ko nbctl lr-del <router>', if: 'or for a router that is left over and belongs to no VPC'}
  - {reads: 'kubectl ko nbctl lr-list'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).getNonKubeovnRouterStatus(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6777
- says: 'no host nic for vlan'
  lasts: true
  means: 'kube-ovn-controller runs with --network-type=vlan but is not told which interface of the nodes leads to the VLAN'
  cure: 'Name that interface in --default-interface-name of Deployment kube-ovn-controller (VLAN_INTERFACE_NAME in install.sh, networking.vlan.VLAN_INTERFACE_NAME in the chart).'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.vlan.VLAN_INTERFACE_NAME=<interface>', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --default-interface-name'}
  seen: '"failed to parse config" err="no host nic for vlan"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/config.go
- says: 'invalid network type: {type}'
  lasts: true
  means: '{type} is no kind of tunnel that Kube-OVN knows'
  cure: 'Set --network-type of DaemonSet kube-ovn-cni and Deployment kube-ovn-controller to the same one of geneve, vxlan, stt or vlan.'
  run:
  - {disrupts: 'kubectl -n {object_ns} edit daemonset kube-ovn-cni', if: 'without a chart, to correct --network-type'}
  - {disrupts: 'kubectl -n {object_ns} edit deployment kube-ovn-controller', if: 'and the same there'}
  seen: '"failed to initialize config" err="invalid network type: Geneve"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/daemon/config.go
- says: 'failed to init centralized gateway for subnet {subnet}, no gateway node exists'
  lasts: true
  means: 'the subnet {subnet} sends its traffic out over fixed gateway nodes, and none of them exists'
  cure: 'Write nodes that exist into spec.gatewayNode of the Subnet, or set spec.gatewayType to distributed. Its pods reach other networks again at once.'
  look: ['Subnet/{subnet} spec.gatewayNode']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'with nodes that exist and are Ready'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen: 'failed to init centralized gateway for subnet ovn-default, no gateway node exists'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/subnet.go
- says: 'no external gw nodes'
  lasts: true
  means: 'a VPC has an external network, and no node is marked as its gateway'
  cure: 'Label the nodes that have the external interface ovn.kubernetes.io/external-gw=true. Each needs the provider network of the external subnet.'
  run:
  - {changes: 'kubectl label node <node> ovn.kubernetes.io/external-gw=true --overwrite', if: 'for each node with the external interface'}
  seen: 'failed to add external network connection to vpc vpc1: no external gw nodes'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/vpc.go
- says: 'only one vpc-dns can be deployed in a vpc'
  lasts: true
  means: 'the VPC already has another VpcDns, which is active'
  cure: 'Delete the one that is not needed. If the new one is to replace the old one, delete the old one first; names in the VPC do not resolve until the new one runs.'
  run:
  - {changes: 'kubectl delete vpc-dnses.kubeovn.io <name>', if: 'for the one that is not needed'}
  seen: 'only one vpc-dns can be deployed in a vpc'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/vpc_dns.go
- says: 'no NetworkAttachmentDefinition provided to access apiserver'
  lasts: true
  means: 'the VPC NAT gateway uses BGP and must reach the API of Kubernetes, and no network is named for that'
  cure: 'Make a NetworkAttachmentDefinition of type kube-ovn with a subnet of the default VPC, and write its provider (NAME.NAMESPACE.ovn) into the key apiNadProvider of ConfigMap ovn-vpc-nat-config.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the NetworkAttachmentDefinition and its Subnet'}
  - {changes: 'kubectl -n kube-system patch configmap ovn-vpc-nat-config --type merge -p ''{"data":{"apiNadProvider":"<name>.<namespace>.ovn"}}''', if: 'then'}
  seen: 'no NetworkAttachmentDefinition provided to access apiserver, check configmap ovn-vpc-nat-config and field ''apiNadProvider'''
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/vpc_nat_gateway.go
- says: 'name of the provider must have syntax ''name.namespace.ovn'', got {provider}'
  lasts: true
  means: 'the provider {provider} is not written as Kube-OVN wants it, so the VPC NAT gateway cannot start'
  cure: 'Correct it to NAME.NAMESPACE.ovn, with the name and the namespace of the NetworkAttachmentDefinition: in the key apiNadProvider of ConfigMap ovn-vpc-nat-config, in spec.provider of the Subnet, and in the definition itself.'
  look: ['ConfigMap/ovn-vpc-nat-config data.apiNadProvider']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-vpc-nat-config --type merge -p ''{"data":{"apiNadProvider":"<name>.<namespace>.ovn"}}''', if: 'with name and namespace of the definition'}
  - {changes: 'kubectl patch subnets.kubeovn.io <subnet> --type merge -p ''{"spec":{"provider":"<name>.<namespace>.ovn"}}''', if: 'the same in its Subnet'}
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'and in the definition'}
  seen: 'name of the provider must have syntax ''name.namespace.ovn'', got api-ovn-nad.default'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/vpc_nat_gateway.go
- says: 'lsp lost for pod {port}, please delete the pod and retry'
  restart_cures: true
  means: 'OVN has lost the port {port} of a running pod, so the pod has no network'
  cure: 'Delete the pod whose port it is (the name is the pod, a dot and its namespace); a new one gets a new port. If many are named, look first whether ovn-central lost its database.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'with the pod and the namespace that {port} names'}
  - {reads: 'kubectl ko nb status'}
  seen: 'lsp lost for pod web-0.shop, please delete the pod and retry'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/gc.go
- says: 'lsp does not exist for pod {port}, please delete the pod and retry'
  restart_cures: true
  means: 'OVN has lost the port {port} of a running pod, so the pod has no network'
  cure: 'Delete the pod whose port it is (the name is the pod, a dot and its namespace); a new one gets a new port. If many are named, look first whether ovn-central lost its database.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod>', if: 'with the pod and the namespace that {port} names'}
  - {reads: 'kubectl ko nb status'}
  seen: 'lsp does not exist for pod web-0.shop, please delete the pod and retry'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/subnet.go
- says: 'namespace {namespace} network annotations is empty'
  means: 'kube-ovn-controller has not yet told the namespace {namespace} which subnet it uses, so its pods get no address'
  cure: 'See whether a subnet is bound to {namespace} (spec.namespaces) and whether all subnets are valid: one broken Subnet can hold up the others. Then restart kube-ovn-controller; running pods keep their network.'
  look: ['Namespace/{namespace} metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once all Subnets are valid'}
  seen: 'namespace shop network annotations is empty'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/pod.go
- says: 'not support change v4 ip for ovn eip {eip}'
  lasts: true
  means: 'somebody changed the address of the OvnEip {eip}, which is not possible afterwards'
  cure: 'Write the former address back into spec.v4Ip; status.v4Ip tells it. For another address make a new OvnEip, let the rules use that, and then delete the old one.'
  run:
  - {changes: 'kubectl edit ovn-eips.kubeovn.io {eip}', if: 'to write the address of status.v4Ip back into spec.v4Ip'}
  seen: 'not support change v4 ip for ovn eip eip-static'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/controller/ovn_eip.go
- says: 'Illegal instruction{...}core dumped'
  in: [ovn-central, ovs-ovn, kube-ovn]
  lasts: true
  means: 'the processor of this node, or the CPU type of its virtual machine, is older than the image of Kube-OVN is built for (SSE 4.2 and popcnt)'
  cure: 'For a virtual machine set its CPU type to host (host-passthrough) and start it again. For an old processor take the image with the ending -amd64-legacy, which exists since Kube-OVN 1.13; older releases have -no-avx512 for processors that lack only AVX-512.'
  look: ['Object spec.containers.*.image']
  run:
  - {reads: 'grep -owE ''sse4_2|popcnt|avx512f'' /proc/cpuinfo | sort -u', on: '{node}'}
  seen: '/kube-ovn/start-db.sh: line 121:    27 Illegal instruction     (core dumped) ovsdb-tool create $config_db /usr/share/openvswitch/local-config.ovsschema'
  source: https://github.com/kubeovn/kube-ovn/issues/2706
- says: 'Index of deletion too big'
  in: [kube-ovn-cni, cni-server]
  lasts: true
  releases: 'kube-ovn <1.14.1'
  means: 'this release of Kube-OVN counts the iptables rules of the node wrongly when another network plugin writes there, too'
  cure: 'Upgrade Kube-OVN to 1.13.15, 1.14.1 or later. Until then remove what writes rules into the same chain, mostly the remains of Calico or another network plugin, and delete the kube-ovn-cni pod of this node.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once nothing else writes into the chain'}
  seen: 'failed to delete iptables rule: running [/usr/sbin/iptables -t nat -D PREROUTING 2 --wait]: exit status 1: iptables: Index of deletion too big.'
  source: https://github.com/kubeovn/kube-ovn/pull/5421
- says: 'too many open files'
  in: [kube-ovn-cni, cni-server]
  restart_cures: true
  means: 'kube-ovn-cni of this node forgets to close files, most of all with pods in custom VPCs, until it may open no more'
  cure: 'Delete the kube-ovn-cni pod of this node; running pods keep their network meanwhile. Upgrade Kube-OVN when a release with the repair (pull request 6741) is out.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}'}
  seen: 'failed to open netns "/var/run/netns/cni-1": open /var/run/netns/cni-1: too many open files'
  source: https://github.com/kubeovn/kube-ovn/pull/6741
- says: 'is used by nat {type}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the address (IptablesEIP) is in use by a rule of kind {type} already, and this release of Kube-OVN allows one kind per address'
  cure: 'Make another IptablesEIP for the new rule, or upgrade Kube-OVN to 1.12 or later, where SNAT and DNAT rules may share an address.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with another IptablesEIP'}
  - {changes: 'kubectl edit <kind of the rule> <name>', if: 'then, to name it in the new rule'}
  seen: 'error syncing ''dnat01'': failed to create dnat dnat01, eip ''eips01'' is used by nat snat, requeuing'
  source: https://github.com/kubeovn/kube-ovn/issues/2729
- says: 'EIP "{eip}" is already used by {kind} rule "{rule}"'
  lasts: true
  means: 'the address {eip} belongs to the {kind} rule {rule}, and a floating IP needs an address of its own, since it takes all traffic'
  cure: 'Make another IptablesEIP and name it in the new rule; or delete {rule} first if nobody needs it any more.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with another IptablesEIP'}
  - {changes: 'kubectl edit <kind of the rule> <name>', if: 'then, to name it in the new rule'}
  seen: 'admission webhook "validating-kube-ovn" denied the request: EIP "eip-1" is already used by FIP rule "fip-1"; floating IP requires exclusive use of the EIP (FIP matches all traffic, shadowing port-specific DNAT rules)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/webhook/vpc_nat_gateway.go
- says: 'NodeSwitch subnet {subnet} is unavailable for pod'
  lasts: true
  means: 'the pod or its namespace asks for Subnet {subnet}, which joins the nodes to the pod network and takes no pods'
  cure: 'Name another Subnet in the annotation ovn.kubernetes.io/logical_switch of the pod or namespace, or remove {subnet} from where it is bound to the namespace; then delete the pod, so that it gets a new address.'
  look:
  - 'Namespace/{object_ns} metadata.annotations.ovn\.kubernetes\.io/logical_switch'
  - 'Subnet/{subnet} spec.namespaces'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if the Subnet is bound to the namespace'}
  - {changes: 'kubectl edit namespace {object_ns}', if: 'if the annotation of the namespace names it'}
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if that of the pod does'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then, if the pod is still there'}
  seen: 'stage=reconcileRouteSubnets error=NodeSwitch subnet join is unavailable for pod'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'conflict configuration: natOutgoing and externalEgressGateway'
  lasts: true
  means: 'the Subnet has natOutgoing and externalEgressGateway, and only one of them can decide how its pods reach the outside'
  cure: 'Set natOutgoing of the Subnet to false if an outer gateway shall translate the addresses; else remove externalEgressGateway.'
  look: ['Subnet/{subnet} spec.externalEgressGateway']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"natOutgoing":false}}''', if: 'if the outer gateway shall translate the addresses'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"externalEgressGateway":null}}''', if: 'otherwise'}
  seen: 'ValidateLogicalSwitchFailed: conflict configuration: natOutgoing and externalEgressGateway'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'invalid external egress gateway configuration: address family is conflict with CIDR'
  lasts: true
  means: 'externalEgressGateway of a Subnet is an IPv6 address and its range IPv4, or the other way round'
  cure: 'Set externalEgressGateway of the Subnet to an address of the same kind as its cidrBlock.'
  look: ['Subnet/{subnet} spec.externalEgressGateway', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'ValidateLogicalSwitchFailed: invalid external egress gateway configuration: address family is conflict with CIDR'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: '{ip} is the network number ip in cidr {cidr}'
  lasts: true
  means: 'the fixed address {ip} that the pod asks for is the first of the range {cidr}, which stands for the network itself'
  cure: 'Choose another address in annotation ovn.kubernetes.io/ip_address at the source of the pod (its controller), and let it make the pod again.'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'ValidatePodNetworkFailed: 10.16.0.0 is the network number ip in cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'annotation static-ip {ip} is conflict with ip crd {name}'
  lasts: true
  means: 'the fixed address {ip} belongs to another pod, as the IP object {name} says'
  cure: 'See whether the pod of IP {name} still exists. If it does, choose another address. If it is gone for good, delete the IP object; then the new pod gets the address.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io {name}', if: 'only if its pod is gone for good'}
  seen: 'admission webhook "validating-kube-ovn" denied the request: annotation static-ip 10.16.0.9 is conflict with ip crd db-0.shop, ip 10.16.0.9'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/webhook/static_ip.go
- says: 'node has no tunnel ip annotation'
  in: [kube-ovn-controller, PodNetworkUpdateFailed, Pod]
  means: 'the node of the pod has no address in the join network yet, so Kube-OVN cannot lead the traffic of the pod over it'
  cure: 'Bring the kube-ovn-cni pod and kube-ovn-controller to Running; the controller then writes the annotation ovn.kubernetes.io/ip_address on the node. If the join Subnet is full, widen it.'
  look: ['Pods kube-system app=kube-ovn-controller', 'Subnet/join status.v4availableIPs']
  seen: 'stage=reconcileRouteSubnets error=node has no tunnel ip annotation'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'timed out waiting for OVS bridge {bridge} kernel interface'
  in: [kube-ovn-cni, cni-server, ProviderNetwork]
  means: 'the card of the provider network was just renamed (exchangeLinkName), and Open vSwitch still holds its old name, so bridge {bridge} does not appear'
  cure: 'Wait some minutes, since Kube-OVN deletes the half-made bridge and tries again. If it goes on, restart the ovs-ovn pod of this node at a quiet time: pods there lose their network for some seconds.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it goes on after some minutes, at a quiet time'}
  seen: 'failed to configure provider nic: timed out waiting for OVS bridge eth1 kernel interface'
  source: https://github.com/kubeovn/kube-ovn/pull/6374
- says: 'BFD is enabled on NAT gateway but VPC {vpc} does not have BFD enabled'
  lasts: true
  means: 'the VpcNatGateway is to be watched by BFD, which is not switched on for VPC {vpc}'
  cure: 'Set spec.enableBfd of VPC {vpc} to true, or switch BFD off in the VpcNatGateway.'
  look: ['Vpc/{vpc} spec.enableBfd']
  run:
  - {changes: 'kubectl patch vpcs.kubeovn.io {vpc} --type merge -p ''{"spec":{"enableBfd":true}}''', if: 'to switch BFD on in the VPC'}
  - {changes: 'kubectl patch vpc-nat-gateways.kubeovn.io <name> --type merge -p ''{"spec":{"bfd":{"enabled":false}}}''', if: 'or off in the gateway'}
  seen: 'admission webhook "validating-kube-ovn" denied the request: BFD is enabled on NAT gateway but VPC vpc-1 does not have BFD enabled (vpc.spec.enableBfd must be true)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/webhook/vpc_nat_gateway.go
- says: 'BgpConf CRD is not installed on the cluster'
  lasts: true
  means: 'the definition (CRD) of BgpConf is missing, as after an upgrade with Helm, which does not renew definitions'
  cure: 'Apply the file of CRDs from the chart of the installed release (folder crds); kube-ovn-controller notices them by itself within seconds.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  seen: 'BgpConf CRD is not installed on the cluster, cannot configure BGP for vpc-egress-gateway shop/egress'
  source: https://github.com/kubeovn/kube-ovn/pull/6737
- says: 'can not create anp with same priority {priority}, exist one is {first}, new created is {second}'
  lasts: true
  means: 'the AdminNetworkPolicies {first} and {second} both have priority {priority}, so Kube-OVN does not apply the second'
  cure: 'Give {second} another spec.priority; a smaller number wins.'
  run:
  - {changes: 'kubectl edit adminnetworkpolicies.policy.networking.k8s.io {second}'}
  seen: 'can not create anp with same priority 10, exist one is deny-all, new created is allow-dns'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/admin_network_policy.go
- says: 'generated NAT gateway statefulset name "{name}" length {length} exceeds max'
  lasts: true
  means: 'the name of the VpcNatGateway is too long: its StatefulSet would be called {name}'
  cure: 'Make the VpcNatGateway again with a shorter name, and name it in its IptablesEIPs (natGwDp).'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the gateway under a shorter name'}
  seen: 'generated NAT gateway statefulset name "vpc-nat-gw-a-very-long-name-of-a-gateway-for-a-shop" length 53 exceeds max 52; choose a shorter NAT gateway name'
  source: https://github.com/kubeovn/kube-ovn/pull/6604
- says: 'unable to calculate an index entry for key "{key}" on index "{index}"'
  in: [kube-ovn-controller]
  lasts: true
  means: 'a fault of this release of Kube-OVN lets kube-ovn-controller end when it cannot read a virtual machine of KubeVirt ({key})'
  cure: 'Upgrade Kube-OVN to the newest patch release of its line. Existing pods keep their network meanwhile, but new ones get none.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'panic: unable to calculate an index entry for key "shop/vm-1" on index "dv": unexpected object type'
  source: https://github.com/kubeovn/kube-ovn/pull/6537
- says: 'failed{...}no packets received from gateway {gateway}'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/vlan_id']
  lasts: true
  means: 'the pod lies in VLAN {value} of the physical network, and its gateway {gateway} does not answer there'
  cure: 'Let the switch port of this node carry VLAN {value} (trunk), and see that {gateway} exists in it; a virtual machine as node needs a port that allows foreign MAC addresses. If the gateway drops ARP or pings on purpose, set disableGatewayCheck to true in the Subnet.'
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway drops ARP or pings on purpose'}
  seen: 'request ip return 500 configure nic failed no packets received from gateway 172.17.17.1 '
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'failed to exec nat gateway rule, err: # Warning: iptables-legacy tables present'
  lasts: true
  releases: 'kube-ovn <1.12.22'
  means: 'older rules of iptables lie beside the new ones on this node, and this release of Kube-OVN takes the warning about that for a failure'
  cure: 'Update Kube-OVN to 1.12.22 or later; then the gateway works with the same kind of rules as the node.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'E0805 07:12:37.635235 7 vpc_nat_gateway.go:620] failed to exec nat gateway rule, err: # Warning: iptables-legacy tables present, use iptables-legacy-save to see them'
  source: https://github.com/kubeovn/kube-ovn/issues/4364
- says: 'driver of device {device} is not ''vfio-pci'''
  lasts: true
  means: 'the pod asks for a virtual function with DPDK, but {device} on this node is bound to its network driver'
  cure: 'Bind the functions of this resource to vfio-pci: deviceType: vfio-pci in the SriovNetworkNodePolicy, or driverctl on the node. If the pod wants an ordinary interface, let it ask for a resource whose functions keep their network driver.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"deviceType":"vfio-pci"}}''', if: 'with the SR-IOV operator (it drains the nodes of the policy)'}
  - {changes: 'driverctl set-override {device} vfio-pci', on: '{node}', if: 'without it'}
  seen: 'configure nic net1 for pod default/dpdk failed: driver of device 0000:af:00.2 is not ''vfio-pci'''
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'no gateway node exists'
  in: [kube-ovn]
  lasts: true
  means: 'a Subnet sends its traffic out through fixed nodes, and none of those exists or is Ready'
  cure: 'Name nodes that exist and are Ready in spec.gatewayNode of the Subnet, or set gatewayType to distributed, so that every node is a gateway for its own pods.'
  look: ['Subnet/{subnet} spec.gatewayNode']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'with nodes that exist and are Ready'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen: 'E0216 10:00:00.000000 7 subnet.go:1690] failed to init centralized gateway for subnet db, no gateway node exists'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/subnet.go
- says: 'failed to create virtual machine pod: admission webhook "pod-ip-validating.kube-ovn.io" denied the request: annotation static-ip {ip} is conflict'
  lasts: true
  releases: 'kube-ovn <1.13.1'
  means: 'the webhook of this Kube-OVN release takes {ip}, the own address of a virtual machine that restarts, for that of another one'
  cure: 'Update Kube-OVN to 1.13.1 or later. Until then delete the ValidatingWebhookConfiguration of Kube-OVN, and the machine starts; other fixed addresses are then not checked either.'
  run:
  - {reads: 'kubectl get validatingwebhookconfiguration kube-ovn-webhook -o yaml > kube-ovn-webhook.yaml', if: 'until the upgrade, to keep a copy'}
  - {changes: 'kubectl delete validatingwebhookconfiguration kube-ovn-webhook', if: 'then, if no fixed address needs to be checked'}
  seen: 'failed to create virtual machine pod: admission webhook "pod-ip-validating.kube-ovn.io" denied the request: annotation static-ip 10.0.0.15 is conflict with ip crd vm-1.default, ip 10.0.0.15'
  source: https://github.com/kubeovn/kube-ovn/issues/4803
- says: 'could not add network device {interface} to ofproto (Device or resource busy)'
  lasts: true
  means: 'interface {interface} of this node already belongs to a Linux bridge, a bond or a macvlan network, so Open vSwitch cannot take it'
  cure: 'Name the bridge or bond itself as interface of the ProviderNetwork, not its member. If Multus makes macvlan interfaces on {interface}, use another one for them or for Kube-OVN: one interface cannot serve both.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name the bridge, the bond or another interface'}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'bridge|WARN|could not add network device bond0 to ofproto (Device or resource busy)'
  source: https://github.com/harvester/harvester/issues/10154

- says: 'waiting for ovs ready'
  in: [kube-ovn-cni, cni-server]
  if: ['DaemonSet/ovs-ovn spec.template.spec.nodeSelector.ovn\.kubernetes\.io/ovs_dp_type', 'Node no metadata.labels.ovn\.kubernetes\.io/ovs_dp_type']
  lasts: true
  means: 'the node lacks the label ovn.kubernetes.io/ovs_dp_type, by which the DaemonSet ovs-ovn chooses its nodes, so no Open vSwitch runs there'
  cure: 'Label the node with ovn.kubernetes.io/ovs_dp_type=kernel (userspace for DPDK): only the installer does so, and it knew the nodes of that day. kube-ovn-cni goes on by itself.'
  run:
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=kernel', if: 'for a node without DPDK'}
  - {changes: 'kubectl label node {node} ovn.kubernetes.io/ovs_dp_type=userspace', if: 'for a node with DPDK'}
  seen: 'waiting for ovs ready'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/install.sh
- says: 'gateway check of {gateway} canceled after'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch']
  lasts: true
  means: 'gateway {gateway} of subnet {value} does not answer the new pod, and Kube-OVN waits for that; a drop rule in the acls of the subnet that takes in the gateway does it, too'
  cure: 'Look at spec.acls of the Subnet {value}: leave the address {gateway} out of the drop rules, or allow it by a rule of higher priority. If there are none, see whether the gateway exists and a SecurityGroup of the pod lets it through. If it never answers pings, set disableGatewayCheck to true in the Subnet.'
  look: ['Subnet/{value} spec.acls']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {value}', if: 'if a drop rule takes in {gateway}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {value} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'or, to do without the check of the gateway'}
  seen: 'request ip return 500 configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/issues/5626
- says: 'gateway check of {gateway} canceled'
  lasts: true
  means: 'gateway {gateway} does not answer the new pod, and Kube-OVN waits for that until the kubelet gives up'
  cure: 'Look at the Subnet with this gateway: a drop rule in spec.acls must leave the address {gateway} out, and a SecurityGroup of the pod must let it through. In an underlay network check VLAN and cabling. If the gateway never answers pings, set disableGatewayCheck to true in the Subnet.'
  look: ['Subnet/{subnet} spec.acls']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if a drop rule takes in {gateway}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'only if the gateway never answers pings'}
  seen: 'configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs.go
- says: '''$'' must be followed by a valid identifier'
  lasts: true
  means: 'a subnet of Kube-OVN has a name that begins with a digit, and OVN cannot use such names in its rules'
  cure: 'Make the subnet again with a name that begins with a letter, and move the pods over.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a Subnet whose name begins with a letter'}
  seen: 'lflow|WARN|error parsing match "ip4.src == $10.1.1.vm.backup.node1_ip4": ''$'' must be followed by a valid identifier'
  source: https://github.com/kubeovn/kube-ovn/issues/3939
- says: '--enable-lb-svc requires --enable-lb'
  means: 'services of type LoadBalancer are switched on (enable-lb-svc), but the load balancer of Kube-OVN itself is off, so they get no address'
  cure: 'Start kube-ovn-controller with --enable-lb=true (ENABLE_LB in install.sh), or do without --enable-lb-svc.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_LB=true', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct the two flags'}
  seen: '--enable-lb-svc requires --enable-lb, the loadbalancer service feature will not work'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/config.go
- says: 'requested ip family {family} does not match subnet {subnet} protocol {protocol}'
  means: 'the pod asks for {family} addresses only, and subnet {subnet} has {protocol}'
  cure: 'Remove the annotation for the IP family from the pod, or put the pod into a subnet that has {family}.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'requested ip family IPv6 does not match subnet ovn-default protocol IPv4'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/pod.go
- says: 'static MAC {mac} conflicts with gateway MAC'
  means: 'the pod asks for the MAC address {mac}, which is that of the gateway of its subnet'
  cure: 'Choose another address in the annotation ovn.kubernetes.io/mac_address, or leave it out, and start the pod again.'
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: 'static MAC 00:00:00:3a:1c:02 conflicts with gateway MAC'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'kube-ovn TLS file {file} is missing or empty'
  means: 'the databases of OVN shall speak TLS, and {file} is not in the pod: the secret kube-ovn-tls lacks that key'
  cure: 'Complete the secret kube-ovn-tls (cacert, cert, key), then restart the pod.'
  run:
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem --dry-run=client -o yaml | kubectl apply -f -', if: 'with the files that generate-ssl.sh made for this cluster'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'kube-ovn TLS file /var/run/tls/cert is missing or empty'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/kube-ovn-tls-reload.sh
- says: 'TLS_MIN_VERSION ({low}) must be less than or equal to TLS_MAX_VERSION ({high})'
  means: 'the lowest allowed TLS version of the OVN databases, {low}, is above the highest, {high}'
  cure: 'Correct TLS_MIN_VERSION and TLS_MAX_VERSION in the settings of Kube-OVN, or leave both out.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.TLS_MIN_VERSION= --set networking.TLS_MAX_VERSION=', if: 'with chart v1, to leave both out'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.tlsMinVersion= --set networking.tlsMaxVersion=', if: 'with chart v2'}
  seen: 'TLS_MIN_VERSION (TLS13) must be less than or equal to TLS_MAX_VERSION (TLS12)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/ovn-db-ssl-options.sh
- says: 'Invalid interface regex {regex}'
  means: 'the setting for the network interface of the nodes (iface), {regex}, is no valid pattern'
  cure: 'Correct IFACE in install.sh or the chart value for the interface. It takes names or regular expressions, separated by commas, for example eth.*,bond0; a star alone is none.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ''networking.IFACE=<pattern>''', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ''agent.interface=<pattern>''', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'without Helm, to correct --iface'}
  seen: 'Invalid interface regex *eth0'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/config.go
- says: 'the count of ip addresses and gateways mismatch'
  means: 'the pod has addresses of both IPv4 and IPv6, but its subnet has only one gateway'
  cure: 'Write both gateways into spec.gateway of the subnet, separated by a comma, then start the pod again.'
  look: ['Subnet/{subnet} spec.gateway', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <the waiting pod>', if: 'then'}
  seen: 'the count of ip addresses and gateways mismatch: ips "10.16.0.5/16,fd00::5/64", gateways "10.16.0.1"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'vlan interface {vlan} uses parent {parent}, which does not match default interface {iface}'
  means: 'the provider network stands on {iface}, but the VLAN interface {vlan} of this node belongs to {parent}'
  cure: 'Name {parent} as the interface of this node in spec.customInterfaces of the ProviderNetwork, or make the VLAN interface on {iface}.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to name {parent} in customInterfaces'}
  - {reads: 'ip -d link show {vlan}', on: '{node}'}
  seen: 'vlan interface eth1.100 uses parent eth1, which does not match default interface eth0'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'mkdir /etc/origin: read-only file system'
  lasts: true
  means: 'the node has a read-only /etc, as Talos has, and Kube-OVN wants to keep its files in /etc/origin'
  cure: 'Set the directories for OVS, OVN and the IPsec keys in the chart values to places below /var, such as /var/lib/openvswitch, /var/lib/ovn and /var/lib/ovs_ipsec_keys.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set OPENVSWITCH_DIR=/var/lib/openvswitch --set OVN_DIR=/var/lib/ovn --set OVN_IPSEC_KEY_DIR=/var/lib/ovs_ipsec_keys', if: 'with chart v1'}
  seen: 'Error: failed to generate container "1a2b" spec: failed to generate spec: failed to mkdir "/etc/origin/ovs_ipsec_keys": mkdir /etc/origin: read-only file system'
  source: https://github.com/kubeovn/kube-ovn/pull/7041
- says: 'spec.protocol: Unsupported value: "": supported values: "IPv4"'
  releases: 'kube-ovn <1.10.2'
  means: 'this release of Kube-OVN cannot take a subnet without protocol'
  cure: 'Set spec.protocol of the subnet to IPv4, IPv6 or Dual, as its cidrBlock is; or upgrade Kube-OVN.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"protocol":"<protocol>"}}''', if: 'with IPv4, IPv6 or Dual, as its range is'}
  seen: 'failed to add finalizer to subnet subnet1, Subnet.kubeovn.io "subnet1" is invalid: spec.protocol: Unsupported value: "": supported values: "IPv4", "IPv6", "Dual"'
  source: https://github.com/kubeovn/kube-ovn/pull/1653
- says: 'bind: cannot assign requested address'
  in: ['kube-ovn-cni']
  releases: 'kube-ovn <1.16.0'
  means: 'kube-ovn-cni opened its port just while it moved the address of the node to the bridge of the provider network, and ended halfway; the node may have lost its default route by that'
  cure: 'Look at the routes of the node, and add the default route on the bridge again if it is missing. Then restart the pod. Kube-OVN 1.16 opens its ports first.'
  run:
  - {changes: 'ip route add default via <gateway> dev br-<provider network>', on: '{node}', if: 'if the default route is missing'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'ip route show default; ip -br addr', on: '{node}'}
  seen: 'failed to listen on 192.168.1.10:10665: listen tcp 192.168.1.10:10665: bind: cannot assign requested address'
  source: https://github.com/kubeovn/kube-ovn/pull/6478
- says: 'gen_conn_addr: command not found'
  releases: 'kube-ovn <1.15.2'
  lasts: true
  means: 'the script that starts the database for connected clusters (ovn-ic-db) misses a function in this release of Kube-OVN'
  cure: 'Upgrade Kube-OVN to 1.15.2 or later. Pods within one cluster are not affected.'
  seen: './start-ic-db.sh: line 44: gen_conn_addr: command not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6216

- says: 'gateway check of {gateway} canceled after {tries} retries'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/logical_switch', 'Subnet/{value} spec.acls.*.action = drop']
  lasts: true
  means: 'gateway {gateway} of subnet {value} does not answer the new pod, and the subnet has acls that drop packets: one of them takes in the gateway'
  cure: 'Look at spec.acls of the Subnet {value}: leave the address {gateway} out of the drop rules, or allow it by a rule of higher priority. Or set disableGatewayCheck to true in the Subnet. The pods that wait then start by themselves.'
  look: ['Subnet/{value} spec.acls']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {value}', if: 'if a drop rule takes in {gateway}'}
  - {changes: 'kubectl patch subnets.kubeovn.io {value} --type merge -p ''{"spec":{"disableGatewayCheck":true}}''', if: 'or, to do without the check of the gateway'}
  seen: 'request ip return 500 configure nic 5348c41564f8_h for pod web-0/default failed: gateway check of 10.16.0.1 canceled after 6 retries'
  source: https://github.com/kubeovn/kube-ovn/issues/5626
- says: 'failed to get ip crd for {ip}, ips.kubeovn.io "{record}" not found'
  lasts: true
  means: 'the IP object {record} was never created: kube-ovn-controller gave the pod the address {ip}, failed to record it, and does not try again for a pod that is marked as allocated'
  cure: 'Delete the waiting pod: its owner makes a new one, which gets an address and a record. Kube-OVN 1.11.2 and later create the missing object themselves.'
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  seen: 'request ip return 500 failed to get ip crd for 10.16.1.92, ips.kubeovn.io "web-7d9c.apps" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/2472
- says: 'read chassis file failed, open /etc/openvswitch/system-id.conf'
  lasts: true
  means: 'the file with the identity of the node (system-id.conf) is gone. With IPsec kube-ovn-cni deletes it, where the chart mounts one folder for its keys and for that file'
  cure: 'Delete the ovs-ovn pod of {node}: it writes the file anew, and kube-ovn-cni starts. Before other nodes follow give the keys of IPsec a folder of their own (OVN_IPSEC_KEY_DIR of the chart), or switch IPsec off.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is well, one node at a time (its pods lose their network for a moment)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set OVN_IPSEC_KEY_DIR=/etc/origin/ovs_ipsec_keys', if: 'with chart v1, before other nodes follow'}
  seen: 'read chassis file failed, open /etc/openvswitch/system-id.conf: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/issues/5599
- says: 'kube-ovn/pkg/controller.isOvnSubnet'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.14.31'
  lasts: true
  means: 'an IP object belongs to a Subnet that was deleted, and kube-ovn-controller of this release crashes on that again and again'
  cure: 'Find the IP objects whose spec.subnet no longer exists, and delete those that belong to no running pod. Then upgrade to 1.14.31, 1.15.5 or later, which pass over them.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of a deleted Subnet that belongs to no running pod'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.isOvnSubnet(...)'
  source: https://github.com/kubeovn/kube-ovn/pull/6312
- says: 'kube-ovn/pkg/controller.isOvnSubnet'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn >=1.15.0, kube-ovn <1.15.5'
  lasts: true
  means: 'an IP object belongs to a Subnet that was deleted, and kube-ovn-controller of this release crashes on that again and again'
  cure: 'Find the IP objects whose spec.subnet no longer exists, and delete those that belong to no running pod. Then upgrade to 1.14.31, 1.15.5 or later, which pass over them.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of a deleted Subnet that belongs to no running pod'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.isOvnSubnet(...)'
  source: https://github.com/kubeovn/kube-ovn/pull/6312
- says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn <1.12.35'
  lasts: true
  means: 'the pod asks for the fixed address {value}, but its subnet has no free address outside excludeIps, and this release then refuses fixed ones too'
  cure: 'Take one address out of excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Releases 1.12.35, 1.13.15, 1.14.5 and later give out the fixed address anyway.'
  look: ['Subnet/{subnet} spec.excludeIps', 'Subnet/{subnet} status.v4availableIPs']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'to take an address that no machine uses out of excludeIps'}
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.15'
  lasts: true
  means: 'the pod asks for the fixed address {value}, but its subnet has no free address outside excludeIps, and this release then refuses fixed ones too'
  cure: 'Take one address out of excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Releases 1.12.35, 1.13.15, 1.14.5 and later give out the fixed address anyway.'
  look: ['Subnet/{subnet} spec.excludeIps', 'Subnet/{subnet} status.v4availableIPs']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'to take an address that no machine uses out of excludeIps'}
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- says: 'NoAvailableAddress'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: 'the pod asks for the fixed address {value}, but its subnet has no free address outside excludeIps, and this release then refuses fixed ones too'
  cure: 'Take one address out of excludeIps, or delete pods that nobody needs, so that the subnet has one free address. Releases 1.12.35, 1.13.15, 1.14.5 and later give out the fixed address anyway.'
  look: ['Subnet/{subnet} spec.excludeIps', 'Subnet/{subnet} status.v4availableIPs']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'to take an address that no machine uses out of excludeIps'}
  seen: 'Warning AcquireAddressFailed NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/pull/5568
- says: 'not found logical router {router} nat ''type'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.15.15'
  lasts: true
  means: 'the NAT rule to be deleted is gone from the OVN database already, and this release then never ends the deletion'
  cure: 'Upgrade to 1.15.15 or later. Until then make sure that the OvnFip, OvnDnatRule or OvnSnatRule has a deletionTimestamp, and take the finalizer off that one object; its OvnEip is freed after it.'
  run:
  - {changes: 'kubectl patch <kind of the rule> <name> --type merge -p ''{"metadata":{"finalizers":null}}''', if: 'only for the one rule that has a deletionTimestamp'}
  seen: 'failed to delete fip eip-static, not found logical router ovn-cluster nat ''type dnat_and_snat external ip 10.91.64.5 logical ip 172.16.128.134'''
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- says: 'is the broadcast ip in cidr {start}:{rest}/{mask}'
  releases: 'kube-ovn <1.15.15'
  lasts: true
  means: 'this release takes the last address of an IPv6 range for a broadcast address, which IPv6 does not have'
  cure: 'Choose another address of the range as gateway or fixed address, or upgrade to 1.15.15 or later.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if it is the gateway of the Subnet'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'if it is the fixed address of a pod'}
  seen: 'fd00:10:16::ffff is the broadcast ip in cidr fd00:10:16::/112'
  source: https://github.com/kubeovn/kube-ovn/pull/6883
- says: 'failed to validate vlan for subnet {subnet}'
  in: ['kube-ovn-controller', 'Subnet', 'ValidateSubnetVlanFailed']
  releases: 'kube-ovn >=1.15.0, kube-ovn <1.15.5'
  lasts: true
  means: 'Subnet {subnet} was created before its Vlan was ready, and this release does not look at it again'
  cure: 'Check that the Vlan in spec.vlan of the Subnet exists, and that its ProviderNetwork is ready. Then restart Deployment kube-ovn-controller, which reads all subnets again. Releases 1.15.5 and later need no restart.'
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'once the Vlan exists and its ProviderNetwork is ready'}
  seen: 'failed to validate vlan for subnet storage, vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6352
- says: 'kube-ovn/pkg/ovs.(*OVNNbClient).BatchDeleteLogicalRouterStaticRoute'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.15.14'
  means: 'kube-ovn-controller cannot read the router from the OVN northbound database, and this release crashes instead of naming the error'
  cure: 'Bring all ovn-central pods to Ready. If they are, look whether a router stands there twice. Releases 1.15.14 and later name the error in the log.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'kubectl ko nbctl lr-list'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ovs.(*OVNNbClient).BatchDeleteLogicalRouterStaticRoute(0xc000a1e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/6842
- says: 'kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateVpc'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.12.13'
  means: 'the VPC is set up before the Subnet join exists, and this release crashes on that'
  cure: 'Check that the Subnet join exists; if not, delete the kube-ovn-controller pod once, which creates it at its start. Upgrade to 1.12.13 or later, which wait for it.'
  look: ['Subnet/join spec.cidrBlock']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-controller', if: 'if Subnet join does not exist'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateVpc(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/3951
- says: 'kube-ovn/pkg/controller.(*Controller).initSyncCrdSubnets'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: 'a Subnet is not ready when kube-ovn-controller starts, and this release crashes on that'
  cure: 'Find the Subnet whose conditions say why it is not valid, and correct its spec. Releases 1.12.19 and later pass over it.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet that is not valid'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).initSyncCrdSubnets(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/4190
- says: 'kube-ovn/pkg/controller.(*Controller).addEipQoS'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.12.5'
  lasts: true
  means: 'an IptablesEIP names a QoSPolicy that does not exist, and this release crashes on that'
  cure: 'Create the QoSPolicy that spec.qosPolicy of the IptablesEIP names, or take that field out. Releases 1.12.5 and later only report it.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create the QoSPolicy'}
  - {changes: 'kubectl patch iptables-eips.kubeovn.io <name> --type merge -p ''{"spec":{"qosPolicy":null}}''', if: 'or, to do without it'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).addEipQoS(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/issues/3660
- says: 'kube-ovn/pkg/controller.(*Controller).enqueueDeletePod'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.16.0'
  restart_cures: true
  means: 'a pod went after its namespace while ENABLE_ANP is on, and this release crashes on that'
  cure: 'kube-ovn-controller starts again by itself. If nobody uses AdminNetworkPolicies, switch ENABLE_ANP off; releases 1.16.0 and later do not crash.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_ANP=false', if: 'if nobody uses AdminNetworkPolicies, with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or without Helm, to set --enable-anp=false'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).enqueueDeletePod(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/6131
- says: 'kube-ovn/pkg/daemon.(*Controller).addPodPolicyRouting'
  in: ['kube-ovn-cni', 'cni-server']
  releases: 'kube-ovn <1.16.0'
  lasts: true
  means: 'a Subnet has two gateways in externalEgressGateway, but a pod on this node has an address of one family only, and this release crashes on that'
  cure: 'Create pods of that Subnet anew that have only one address, or name one gateway in externalEgressGateway. Releases 1.16.0 and later do not crash.'
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a pod of that Subnet with only one address'}
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'or, to name one gateway'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/daemon.(*Controller).addPodPolicyRouting(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/commit/a082bb6c03b35f96b7fadf7ec55f99fcd4c51f0f
- says: 'no free v4 ip in ip pool {pool}'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'all addresses of IPPool {pool} are taken'
  cure: 'Add addresses to spec.ips of IPPool {pool}, or delete pods that nobody needs. Addresses of StatefulSets stay taken while the StatefulSet exists.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io {pool}'}
  seen: 'no free v4 ip in ip pool storage-pool'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'no free v6 ip in ip pool {pool}'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'all IPv6 addresses of IPPool {pool} are taken, or it has none'
  cure: 'Add IPv6 addresses to spec.ips of IPPool {pool}; a pool for a dual-stack subnet needs addresses of both families.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io {pool}'}
  seen: 'no free v6 ip in ip pool storage-pool'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'no ip pool {pool} in subnet {subnet}'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'the pod asks for IPPool {pool}, which does not belong to its subnet {subnet}'
  cure: 'Compare spec.subnet of the IPPool with annotation ovn.kubernetes.io/logical_switch of the pod. Correct one of them, or the namespaces of the IPPool.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io {pool}', if: 'if subnet or namespaces of the pool are wrong'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'if the annotation of the pod is'}
  seen: 'no ip pool storage-pool in subnet ovn-default'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/ipam/subnet.go
- says: 'gateway annotation for node {node_name} does not exist'
  in: ['kube-ovn-cni', 'cni-server']
  means: 'kube-ovn-controller has not given Node {node_name} its place in the join subnet yet, so kube-ovn-cni sets no routes there'
  cure: 'Bring kube-ovn-controller to Ready; it writes ovn.kubernetes.io/gateway by itself. If it is Ready, look in its log for the name of the node.'
  look: ['Pods kube-system app=kube-ovn-controller']
  seen: 'gateway annotation for node worker-1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/controller_linux.go
- says: 'invalid encap IP "{ip}" for network "{network}"'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: 'annotation ovn.kubernetes.io/node_networks of this node names {ip} for the network {network}, which is no address'
  cure: 'Write plain addresses into the annotation, without a mask and without the name of an interface, and delete the kube-ovn-cni pod of the node.'
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/node_networks']
  run:
  - {changes: 'kubectl edit node {node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'invalid encap IP "10.0.5.11/24" for network "storage"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/config.go
- says: 'no nodes found by selector "{selector}"'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'no node has the labels {selector} that spec.bfdPort.nodeSelector of a VPC asks for, so the VPC gets no BFD port'
  cure: 'Give these labels to two nodes or more, or correct the nodeSelector of the VPC.'
  run:
  - {changes: 'kubectl label node <node> <labels of the selector>', if: 'for two nodes or more'}
  - {changes: 'kubectl edit vpcs.kubeovn.io <name>', if: 'or, to correct bfdPort.nodeSelector'}
  seen: 'no nodes found by selector "ovn.kubernetes.io/egress=true"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc.go
- says: 'on interface {iface} are not in preferred state'
  in: ['kube-ovn-cni', 'cni-server', 'pod', 'FailedCreatePodSandBox']
  means: 'the IPv6 address of the pod stays unconfirmed, as the node did not finish its search for a second owner in time'
  cure: 'The kubelet tries again by itself. If all pods of the node fail, look for packets that come back to their sender on the physical network, and for an overloaded ovs-vswitchd.'
  look: ['Pods kube-system app=ovs']
  seen: 'ip address(es) fd00:10:16::a on interface eth0 are not in preferred state'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'invalid exclude ip range {range}, start ip {start} should smaller than end'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'the range {range} in excludeIps of a Subnet runs backwards and is left out, so its addresses are given to pods'
  cure: 'Write the lower address first. Then look for pods that took addresses of that range, and create them anew.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet that excludes {range}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'then for each pod with an address of that range'}
  seen: 'invalid exclude ip range 10.16.0.20..10.16.0.10, start ip 10.16.0.20 should smaller than end 10.16.0.10'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/net.go
- says: 'u2oFeatures.overlayOnlyRouting can only be enabled'
  lasts: true
  means: 'the Subnet sets u2oFeatures.overlayOnlyRouting, which needs an underlay subnet with u2oInterconnection'
  cure: 'Set spec.vlan and u2oInterconnection of the Subnet as well, or take overlayOnlyRouting out.'
  look: ['Subnet/{subnet} spec.vlan']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oInterconnection":true}}''', if: 'for an underlay subnet with a Vlan'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oFeatures":{"overlayOnlyRouting":null}}}''', if: 'otherwise'}
  seen: 'u2oFeatures.overlayOnlyRouting can only be enabled when u2OInterconnection is true'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/validator.go
- says: 'subnet {subnet} is not validated'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'the VpcEgressGateway uses Subnet {subnet}, whose specification kube-ovn-controller refuses'
  cure: 'Read the condition Validated of the Subnet, and correct the field that it names; the gateway follows by itself.'
  look: ['Subnet/{subnet} status.conditions.*.message']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet egress is not validated'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'nat gateway not initialized'
  means: 'the pod of the VpcNatGateway started anew, and kube-ovn-controller has not set up its rules again yet'
  cure: 'Wait a minute. If the message stays, delete the pod of the gateway, and look in the log of kube-ovn-controller for its name.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the gateway>', if: 'if the message stays after a minute'}
  seen: 'failed to exec command in nat gateway pod: nat gateway not initialized'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/vpcnatgateway/nat-gateway.sh
- says: 'Error: External interface ''{iface}'' not found'
  lasts: true
  means: 'the pod of the VpcNatGateway has no interface {iface} to the external network'
  cure: 'Check that the NetworkAttachmentDefinition of the external subnet exists and that its "master" is an interface of the node. Then delete the pod of the gateway.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'if master of the external network is wrong'}
  - {disrupts: 'kubectl -n <namespace> delete pod <pod of the gateway>', if: 'then'}
  seen: 'Error: External interface ''net1'' not found'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/vpcnatgateway/nat-gateway.sh
- says: 'configure nic failed no packets received from gateway {gateway}'
  if: ['Object metadata.annotations.ovn\.kubernetes\.io/security_groups']
  releases: 'kube-ovn >=1.13.0'
  lasts: true
  means: 'the pod has a security group ({value}), and in Kube-OVN 1.13 its rules (ACLs) together with those of the Subnet drop the way to the gateway'
  cure: 'Take the security group off the pod (annotation ovn.kubernetes.io/security_groups), or the acls out of the Subnet: each works alone. Kube-OVN 1.12 does not have this fault.'
  look: ['Subnet/{subnet} spec.acls']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'to do without the security group'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'or without the acls of the Subnet'}
  seen: 'request ip return 500 configure nic failed no packets received from gateway 10.232.82.1'
  source: https://github.com/kubeovn/kube-ovn/issues/4840
- says: 'check system cidr failed, cidr {one} is conflict with cidr {other}'
  lasts: true
  means: 'the ranges {one} and {other} that Kube-OVN is told to use for pods, nodes and services overlap, so kube-ovn-controller does not start'
  cure: 'Give --default-cidr, --node-switch-cidr and --service-cluster-ip-range of Deployment kube-ovn-controller ranges apart from each other, through the values of the chart or install.sh. On a running cluster put back the values from before the change: the range of existing pods must not move.'
  look: ['Subnet/ovn-default spec.cidrBlock', 'Subnet/join spec.cidrBlock']
  run:
  - {disrupts: 'helm -n kube-system rollback kube-ovn <revision before the change>', if: 'on a running cluster with Helm, to go back'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm'}
  seen: '"failed to parse config" err="check system cidr failed, cidr 10.16.0.0/16 is conflict with cidr 10.16.0.0/12"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/config.go
- says: 'failed to get net-attach-def {nad}, network-attachment-definitions{...}not found'
  in: [kube-ovn-controller]
  lasts: true
  means: 'pods still name the NetworkAttachmentDefinition {nad}, which was deleted, so they get no addresses there, or do not give them back'
  cure: 'Create {nad} again until the pods that name it are gone or changed. Releases before 1.14.16 also keep its Subnet in deletion until then.'
  run:
  - {changes: 'kubectl -n <namespace> apply -f <file>', if: 'with the NetworkAttachmentDefinition {nad}'}
  seen: 'E1124 10:02:11.120000       1 pod.go:1778] failed to get net-attach-def storage, network-attachment-definitions.k8s.cni.cncf.io "storage" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/5929
- says: 'ip address with mask, ip {ip} should be dualstack'
  in: [kube-ovn-cni, cni-server, FailedCreatePodSandBox, pod, rook, csi]
  lasts: true
  means: 'the Subnet has IPv4 and IPv6 now, but this pod got only the address {ip}, as before the Subnet was changed'
  cure: Delete the pod; the new one gets addresses of both families. Go through the other pods of the Subnet in the same way, Ceph daemons one after another.
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for the pod that waits, Ceph daemons one after another'}
  seen: request ip return 500 failed to get ip address with mask, ip 10.16.0.21 should be dualstack
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/util/net.go
- says: 'ip {ip} should be dualstack'
  in: [kube-ovn-controller]
  releases: kube-ovn <1.16.2
  lasts: true
  means: a VPC has an external Subnet with IPv4 and IPv6, and this release forgets the IPv6 address of its gateway port when it starts again
  cure: Upgrade Kube-OVN to 1.15.13, 1.16.2 or later; the VPC then gets its external port back by itself.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'E0601 08:00:00.000000       1 vpc.go:1350] ip 172.18.0.20 should be dualstack'
  source: https://github.com/kubeovn/kube-ovn/pull/6799
- says: 'invalid vlan id {id}'
  lasts: true
  means: 'a Vlan object has the number {id}, which does not exist, so the Subnets that name it get no way into the physical network'
  cure: Set spec.id of the Vlan to the number that the switch uses, from 1 to 4094, or to 0 for packets without a tag.
  run:
  - {changes: 'kubectl patch vlans.kubeovn.io <name> --type merge -p ''{"spec":{"id":<number>}}''', if: 'with the number that the switch uses'}
  seen: 'failed to set localnet port localnet.storage vlan tag 5000: invalid vlan id 5000'
  source: https://github.com/kubeovn/kube-ovn/pull/6995
- says: the default vlan id is not between 1-4095
  lasts: true
  means: Kube-OVN is installed in VLAN mode with a VLAN number that does not exist
  cure: Set VLAN_ID in install.sh or networking.vlan.VLAN_ID in the values of the chart to the number of the physical network (0 if it has no tag), and apply it again.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set-string networking.vlan.VLAN_ID=<number>', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct --default-vlan-id'}
  seen: 'init default vlan failed: the default vlan id is not between 1-4095'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/init.go
- says: the PF device was not found in the device list
  lasts: true
  means: the pod gets a virtual function for hardware offload, and its network card on this node is not in switchdev mode
  cure: 'Put the card into that mode on the node ("devlink dev eswitch set pci/ADDRESS mode switchdev") and see that it stays so after a reboot; the SR-IOV operator does it with eSwitchMode: switchdev. Without offload use the plugin sriov instead of kube-ovn.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"eSwitchMode":"switchdev"}}''', if: 'with the SR-IOV operator (it drains the nodes of the policy)'}
  - {changes: 'devlink dev eswitch set pci/<address> mode switchdev', on: '{node}', if: 'without it, while the card carries no traffic'}
  seen: 'configure nic eth0 for pod web-0/default failed: the PF device was not found in the device list, [enp59s0f0]'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'volume {volume} is not empty dir'
  in: [kube-ovn-cni, cni-server, FailedCreatePodSandBox, pod]
  lasts: true
  means: 'the pod uses DPDK, and its volume {volume} for the socket must be an emptyDir'
  cure: 'Make {volume} an emptyDir in the pod template. Its name must be the one in vhost_user_socket_volume_name of the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'to make {volume} an emptyDir'}
  seen: request ip return 500 volume vhostuser-sockets is not empty dir
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/handler_linux.go
- says: OVS DB inactivity timeout value should be greater than reconnect timeout value
  lasts: true
  means: kube-ovn-controller is told to give up the OVN database sooner than it may take to connect to it, and refuses that
  cure: 'Set --ovsdb-inactivity-timeout of Deployment kube-ovn-controller above --ovsdb-con-timeout, or remove both: the defaults fit.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.OVSDB_CON_TIMEOUT=3 --set func.OVSDB_INACTIVITY_TIMEOUT=10', if: 'with chart v1, for the defaults'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm'}
  seen: '"failed to parse config" err="OVS DB inactivity timeout value should be greater than reconnect timeout value"'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/config.go
- says: 'detected database corruption for file {file}, try to fix it'
  means: 'the database file {file} of this ovn-central is damaged, as after a power failure or a full disk; it repairs the file or takes a copy from the other members'
  cure: 'Wait until the pod is Ready. If it fails again and the other members are healthy, kick this one out ("kubectl ko nb status" shows its ID, "kubectl ko nb kick" removes it; sb for the southbound database), move the file away on the node and delete the pod. Never do that on the last healthy member.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb as the file says'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'then'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: detected database corruption for file /etc/ovn/ovnnb_db.db, try to fix it.
  source: https://github.com/kubeovn/docs/blob/master/docs/ops/recover-db.en.md
- says: 'failed to get {...}id from db file {file}'
  in: [ovn-central]
  lasts: true
  means: 'the database file {file} of this ovn-central is damaged so badly that it no longer says which member it is'
  cure: 'If the other members are healthy, kick this one out ("kubectl ko nb kick", or sb), move {file} away on the node (below /etc/origin/ovn) and delete the pod: it joins anew. If no member is healthy, restore a backup first and keep every old file.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'only if it does not recover and the other members are healthy, with nb or sb as the file says'}
  - {destroys: 'mv --backup=numbered /etc/origin/ovn/<database file> ~/', on: '{node}', if: 'then'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: failed to get sid from db file /etc/ovn/ovnsb_db.db
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- says: 'ovn db file {file} exists for more than 120s'
  lasts: true
  means: this ovn-central tried for two minutes to join the database cluster in vain, and now begins anew
  cure: 'If this repeats, see that the control-plane nodes reach each other at ports 6643 and 6644. Then look whether "kubectl ko nb status" (and sb) still lists an old server at the address of this node, and kick that one.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'if an old server stands at the address of this node'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: ovn db file /etc/ovn/ovnnb_db.db exists for more than 120s, remove it.
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- says: 'failed to rejoin {db} cluster {cluster_id} with server ID'
  lasts: true
  means: 'this ovn-central lost its database file and could not be set up as a member of {db} again'
  cure: 'Look at the line above for the reason of ovsdb-tool. Kick the old server with the address of this node ("kubectl ko nb kick", or sb), and delete the pod.'
  run:
  - {disrupts: 'kubectl ko <nb or sb> kick <server id>', if: 'for the old server at the address of this node, in {db}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: failed to rejoin OVN_Northbound cluster 32ca07fb-739b-4257-b510-12fa18e7cce8 with server ID 1b9a5d76-e69b-410c-8085-39943d0cd38c
  source: https://github.com/kubeovn/kube-ovn/pull/7112
- says: 'cannot rejoin cluster from raft header file {file} without a remote address'
  lasts: true
  means: the database file of the only ovn-central is gone, and no other member has a copy, so it begins an empty database
  cure: 'Restore the last backup of the northbound database if you have one. Otherwise restart Deployment kube-ovn-controller, which writes subnets and ports anew from the objects in Kubernetes. Do not restart ovs-ovn before that is done: running pods keep their network meanwhile.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if there is no backup to restore'}
  seen: cannot rejoin cluster from raft header file /etc/ovn/ovnnb_db.hdr without a remote address
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- says: failed to ping ovn0 gateway
  if: ['Subnet/join spec.protocol = Dual']
  releases: kube-ovn <1.12.17
  lasts: true
  means: the node lost the IPv6 route of interface ovn0, and this release checks the gateway before it sets that route again
  cure: 'Upgrade Kube-OVN to 1.11.18, 1.12.17 or later. Until then add the route by hand on the node ("ip -6 route add" the IPv6 range of the pods via the IPv6 gateway of Subnet join dev ovn0).'
  look: ['Subnet/join spec.gateway', 'Subnet/ovn-default spec.cidrBlock']
  run:
  - {changes: 'ip -6 route add <ipv6 range of the pods> via <ipv6 gateway of join> dev ovn0', on: '{node}', if: 'until the upgrade'}
  seen: '"failed to ping ovn0 gateway 100.64.0.1,fd00:100:64::1" err="no available gateway"'
  source: https://github.com/kubeovn/kube-ovn/pull/4127
- says: 'TLS handshake timeout'
  if: ['Node status.nodeInfo.kernelVersion has 4.18.0-372.9.1.el8', 'DaemonSet/ovs-ovn metadata.name']
  lasts: true
  means: 'kernel {value} of this node breaks TCP connections that go through Open vSwitch'
  cure: 'Upgrade the kernel of all nodes to 4.18.0-372.13.1.el8_6 or later and reboot them one after another: set noout and drain each node first.'
  seen: 'Get "https://10.96.0.1:443/version": net/http: TLS handshake timeout'
  source: https://github.com/kubeovn/kube-ovn/issues/1647
- says: kube-ovn/pkg/controller.(*Controller).podMatchNetworkPolicies
  releases: kube-ovn <1.12
  lasts: true
  means: kube-ovn-controller meets a pod whose namespace it does not know yet while it starts, and this release crashes on that
  cure: Upgrade Kube-OVN to 1.10.10, 1.11.1 or later. Until then it may start after some tries.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).podMatchNetworkPolicies(0xc000816800, 0xc0001c0000)
  source: https://github.com/kubeovn/kube-ovn/issues/2277
- says: kube-ovn/pkg/controller.(*Controller).updateDenyAllSgPorts
  releases: kube-ovn <1.13
  lasts: true
  means: security groups are in use, and OVN has a port without an address rule, on which this release of kube-ovn-controller crashes
  cure: Upgrade Kube-OVN to 1.12.12 or later.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).updateDenyAllSgPorts(0xc000b2a000)
  source: https://github.com/kubeovn/kube-ovn/issues/3844
- says: kube-ovn/pkg/controller.(*Controller).createOrUpdateCrdEip
  releases: kube-ovn <1.13
  lasts: true
  means: an IptablesEIP was deleted or is not known yet when kube-ovn-controller works on it, and this release crashes on that
  cure: Upgrade Kube-OVN to 1.12.5 or later.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).createOrUpdateCrdEip(0xc000b2a000, {0xc00098a000, 0x5})'
  source: https://github.com/kubeovn/kube-ovn/issues/3660
- says: kube-ovn/pkg/controller.(*Controller).getPodAttachmentNet
  releases: kube-ovn <1.16.3
  lasts: true
  means: a pod is being deleted whose Subnet is gone already, and this release of kube-ovn-controller crashes on that
  cure: Upgrade Kube-OVN to 1.15.14 or later in its line. Until then create the missing Subnet again, which the annotation logical_switch of the pod in Terminating names, until that pod is gone.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'until the upgrade, with the Subnet that is missing'}
  seen: github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).getPodAttachmentNet(0xc0006c5208, 0xc000d4ac20)
  source: https://github.com/kubeovn/kube-ovn/pull/6843
- says: 'fatal error: concurrent map'
  in: [kube-ovn-controller]
  releases: kube-ovn <1.16
  means: two parts of kube-ovn-controller wrote to the same table at once, a fault of this release; it starts again by itself
  cure: 'Nothing needs repair, but it comes back under load: upgrade Kube-OVN to 1.12.20, 1.14.4, 1.15.9 or later in its line.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'fatal error: concurrent map iteration and map write'
  source: https://github.com/kubeovn/kube-ovn/pull/4302
- says: kube-ovn/pkg/pinger.ParseFlags
  releases: kube-ovn <1.13
  means: kube-ovn-pinger looked at its own pod before the kubelet had written its status, and this release crashes on that
  cure: It works at the next start by itself. If it does not, upgrade Kube-OVN to 1.11.17, 1.12.13 or later. Pods do not need the pinger for their network.
  seen: github.com/kubeovn/kube-ovn/pkg/pinger.ParseFlags()
  source: https://github.com/kubeovn/kube-ovn/pull/3958
- says: failed to create veth for operation not supported
  lasts: true
  means: the kernel of this node has no module veth, mostly since the kernel was upgraded and its old modules removed before the reboot
  cure: 'Reboot the node if its running kernel (uname -r) has no folder below /lib/modules any more: drain it first and set noout if it has OSDs. Otherwise install the package with the extra modules of the kernel and run "modprobe veth".'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe veth', on: '{node}'}
  - {disrupts: 'systemctl reboot', on: '{node}', if: 'if the running kernel has no folder in /lib/modules, once noout is set and the node is drained'}
  - {reads: 'uname -r; ls /lib/modules', on: '{node}'}
  seen: 'configure nic eth0 for pod web-0/default failed: failed to create veth for operation not supported'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: 'failed to get one netdevice interface per {pci}'
  lasts: true
  means: 'the virtual function {pci} for this pod has no network interface on the node: it is bound to vfio-pci, or an older pod still holds it'
  cure: 'Bind it to its network driver (mlx5_core), with deviceType: netdevice in the policy of the SR-IOV operator. If an older pod on the node hangs in Terminating, end that one first.'
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"deviceType":"netdevice"}}''', if: 'if it is bound to vfio-pci (the operator drains the nodes of the policy)'}
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'configure nic eth0 for pod web-0/default failed: failed to get one netdevice interface per 0000:3b:02.1'
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/daemon/ovs_linux.go
- says: OOMKilled
  in: [kube-ovn-controller]
  means: the memory limit of kube-ovn-controller (1Gi by default) is too small for the pods and subnets of this cluster; new pods wait for addresses while it restarts
  cure: 'Raise kube-ovn-controller.limits.memory (chart v1) or controller.resources (chart v2). If it runs with --enable-lb=false, upgrade to 1.15.14 or later in its line as well: before, its memory grows with every change of a Service.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set kube-ovn-controller.limits.memory=<more>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set controller.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources deployment kube-ovn-controller -c kube-ovn-controller --limits=memory=<more>', if: 'without Helm'}
  seen: 'container kube-ovn-controller: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/6859
- says: OOMKilled
  in: [kube-ovn-cni]
  means: the memory limit of kube-ovn-cni (1Gi by default) is too small for this cluster; no pod gets a network on this node while it restarts
  cure: Raise kube-ovn-cni.limits.memory (chart v1) or agent.resources (chart v2). Running pods keep their network meanwhile.
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set kube-ovn-cni.limits.memory=<more>', if: 'with chart v1 (restarts every kube-ovn-cni pod)'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set agent.resources.limits.memory=<more>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system set resources daemonset kube-ovn-cni -c cni-server --limits=memory=<more>', if: 'without Helm'}
  seen: 'container cni-server: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/6546
- says: 'IPs count {count} is less than replicas {replicas}'
  lasts: true
  means: 'the VpcEgressGateway has {replicas} replicas but only {count} fixed addresses for them'
  cure: 'Name as many addresses under internalIPs and externalIPs as it has replicas, or remove the lists: it then takes free addresses.'
  run:
  - {changes: 'kubectl -n <namespace> edit vpc-egress-gateways.kubeovn.io <name>', if: 'to complete or remove internalIPs and externalIPs'}
  seen: internal IPs count 1 is less than replicas 2
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'failed to resolve Kubernetes service address {service} to a FQDN'
  in: [ovn-central]
  lasts: true
  means: 'the members of ovn-central are named by services ({service}), and the DNS that this pod asks does not know them yet'
  cure: See that the DNS of the cluster runs without Kube-OVN, on the network of the host or on another plugin, since pods of Kube-OVN have no network before ovn-central runs. Otherwise put the addresses of the control-plane nodes into NODE_IPS again (MASTER_NODES of chart v1, masterNodes of chart v2).
  look: ['Pods kube-system k8s-app=kube-dns']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ''MASTER_NODES=<addresses joined by \,>''', if: 'to go back to addresses, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set ''masterNodes={<addresses>}''', if: 'with chart v2'}
  seen: ERROR! failed to resolve Kubernetes service address ovn-central-0.kube-system.svc to a FQDN
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- says: no image specified for vpc egress gateway
  lasts: true
  means: neither the VpcEgressGateway nor kube-ovn-controller names an image for its pods
  cure: Set spec.image of the VpcEgressGateway to the Kube-OVN image of the installed release, or the argument --image of Deployment kube-ovn-controller, as the chart does.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl -n <namespace> patch vpc-egress-gateways.kubeovn.io <name> --type merge -p ''{"spec":{"image":"<image>"}}''', if: 'with the image of the installed release'}
  seen: no image specified for vpc egress gateway default/gw1
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/vpc_egress_gateway.go
- says: 'chassis not registered for node {node_name}, will try again later'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: 'node {node_name} has not registered in the southbound database of OVN, and this release of kube-ovn-controller does not start without it'
  cure: 'Start the ovs-ovn pod of node {node_name}, which registers it. If the node stays away, take the annotation ovn.kubernetes.io/chassis from it: the controller then passes over it, and kube-ovn-cni writes the annotation again when the node is back. Releases from 1.12.19 start without it.'
  look: ['Pods kube-system app=ovs']
  run:
  - {changes: 'kubectl annotate node {node_name} ovn.kubernetes.io/chassis-', if: 'if the node stays away'}
  seen: '"failed to initialize node chassis" err="chassis not registered for node node-3, will try again later"'
  source: https://github.com/kubeovn/kube-ovn/pull/4246
- says: 'chassis {chassis} not found for node {node_name}'
  in: [kube-ovn-controller]
  means: 'node {node_name} is not registered in the southbound database of OVN under the identity that its annotation names: its Open vSwitch does not run, or was set up anew'
  cure: 'See that the ovs-ovn pod of node {node_name} is Ready. If it is, delete the kube-ovn-cni pod there, which writes the present identity into the annotation ovn.kubernetes.io/chassis.'
  look: ['Pods kube-system app=ovs', 'Node/{node_name} metadata.annotations.ovn\.kubernetes\.io/chassis']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node_name}', if: 'if ovs-ovn of that node is Ready'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'chassis 6c6d9f5e-4f4e-4d6a-9a39-1b0f0a6a0c11 not found for node node-3'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/node.go
- says: 'node {node_name} has multiple chassis, deleting all'
  in: [kube-ovn-controller]
  means: 'node {node_name} stood twice in the southbound database of OVN, as after a new installation, so kube-ovn-controller took out both entries'
  cure: 'Wait a minute: ovn-controller of the node registers again. If pods there still reach nothing, delete the ovs-ovn pod of node {node_name}. Keep the host folder /etc/origin/openvswitch when you install a node anew, since it holds its identity.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node_name}', if: 'if pods there still reach nothing after a minute'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'node node-3 has multiple chassis, deleting all'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/node.go
- says: 'failed to find interface by address {ip}'
  in: [kube-ovn-cni]
  lasts: true
  means: 'no interface of this node has {ip}, the address under which Kubernetes knows the node, and Kube-OVN is not told which interface carries its tunnels'
  cure: 'If the address of the node changed, correct --node-ip of the kubelet and restart it. If the address is translated on the way (NAT), name the interface in the annotation ovn.kubernetes.io/tunnel_interface of the Node. Then delete the kube-ovn-cni pod of this node.'
  look: ['Node status.addresses']
  run:
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'if the address is translated on the way'}
  - {disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if it changed, once --node-ip is corrected'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'failed to get interface by IP 192.168.10.13: failed to find interface by address 192.168.10.13'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/config_linux.go
- says: 'failed to ping ovn0 ip {ip} on node {node_name}'
  in: [kube-ovn-controller]
  means: 'gateway node {node_name} does not answer at {ip}, so kube-ovn-controller takes it out of the routes of its subnets'
  cure: 'Bring node {node_name} back, with its pods ovs-ovn and kube-ovn-cni; it then returns to the routes by itself. Until then the other gateway nodes carry the traffic. If no other is left, name one in gatewayNode of the subnet.'
  look: ['Pods kube-system app=ovs', 'Pods kube-system app=kube-ovn-cni']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'if no other gateway node is left'}
  seen: 'failed to ping ovn0 ip 100.64.0.5 on node node-3'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/node.go
- says: 'failed to ping ovn0 {ip} or node {node_name} is not ready, delete ecmp policy route for node'
  in: [kube-ovn-controller]
  means: 'gateway node {node_name} is not Ready or does not answer at {ip}, so kube-ovn-controller takes it out of the routes of its subnets'
  cure: 'Bring node {node_name} back, with its pods ovs-ovn and kube-ovn-cni; it then returns to the routes by itself. Until then the other gateway nodes carry the traffic. If no other is left, name one in gatewayNode of the subnet.'
  look: ['Pods kube-system app=ovs', 'Pods kube-system app=kube-ovn-cni']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'if no other gateway node is left'}
  seen: 'failed to ping ovn0 100.64.0.5 or node node-3 is not ready, delete ecmp policy route for node'
  source: https://github.com/kubeovn/kube-ovn/pull/4847
- says: 'failed to run pinger for destination {ip}: {...}operation not permitted'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  lasts: true
  means: 'kube-ovn-controller of this release may not ping, so it does not notice when a gateway node is lost and goes on sending traffic to it'
  cure: 'Upgrade to 1.13.3 or later. Until then, take a lost node out of gatewayNode of its subnets by hand.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'until the upgrade, with the gateway nodes that are left'}
  seen: 'failed to run pinger for destination 100.64.0.5: listen ip4:icmp : socket: operation not permitted'
  source: https://github.com/kubeovn/kube-ovn/pull/4847
- says: 'port group name is empty'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.16'
  lasts: true
  means: 'a node has no place in the pod network yet, and this release then leaves the NetworkPolicy rules of all nodes after it as they are'
  cure: 'Find the node that lacks the annotation ovn.kubernetes.io/port_name. Restart Deployment kube-ovn-controller, which gives it its place, or delete the Node if its machine is gone for good. Releases from 1.16.0 pass over such a node.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that is gone for good'}
  seen: 'failed to set ports of port group : port group name is empty'
  source: https://github.com/kubeovn/kube-ovn/pull/6502
- says: 'is cache.DeletedFinalStateUnknown, not'
  in: [kube-ovn]
  releases: 'kube-ovn <1.14.6'
  restart_cures: true
  means: 'this program of Kube-OVN missed a deletion while the API server was away, and this release crashes over that'
  cure: 'It starts again by itself and is whole then. If it comes back, find out why the API server is lost so often. Releases from 1.14.6 do not crash.'
  seen: 'panic: interface conversion: interface {} is cache.DeletedFinalStateUnknown, not *v1.Pod'
  source: https://github.com/kubeovn/kube-ovn/pull/5649
- says: 'found another {db} leader at {address}, exiting process to restart'
  in: [ovn-central, ovn-ic]
  releases: 'kube-ovn >=1.14.21, kube-ovn <1.15.22'
  means: 'two members said for a moment that they lead the {db} database, as happens while the lead changes, and this release restarts the pod at once over that'
  cure: 'Single restarts are harmless. If they go on, find out why the lead changes so often: slow disks under /etc/origin/ovn, want of CPU, or a bad network between the control-plane nodes. Releases 1.15.22 and 1.16.3 wait for a few looks before they restart.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'found another ovn-nb leader at 192.168.10.12, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/pull/7145
- says: 'found another {db} leader at {address}, exiting process to restart'
  in: [ovn-central, ovn-ic]
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  means: 'two members said for a moment that they lead the {db} database, as happens while the lead changes, and this release restarts the pod at once over that'
  cure: 'Single restarts are harmless. If they go on, find out why the lead changes so often: slow disks under /etc/origin/ovn, want of CPU, or a bad network between the control-plane nodes. Releases 1.15.22 and 1.16.3 wait for a few looks before they restart.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {reads: 'kubectl ko nb status'}
  - {reads: 'kubectl ko sb status'}
  seen: 'found another ovn-nb leader at 192.168.10.12, exiting process to restart'
  source: https://github.com/kubeovn/kube-ovn/pull/7145
- says: 'the vpc ''ovn-cluster'' not standby yet'
  in: [kube-ovn-controller]
  if: ['Vpc/ovn-cluster no status.standby']
  releases: 'kube-ovn <1.15.24'
  restart_cures: true
  means: 'kube-ovn-controller overwrote the state of the default VPC at its first start, a fault of this release, so it never makes the first subnets'
  cure: 'Restart Deployment kube-ovn-controller, which sets the state again. If the message comes back, set it by hand with the second command. Releases 1.15.24 and 1.16.3 do not overwrite it.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {changes: 'kubectl patch vpcs.kubeovn.io ovn-cluster --subresource=status --type=merge -p ''{"status":{"standby":true}}''', if: 'if the message comes back'}
  seen: 'the vpc ''ovn-cluster'' not standby yet'
  source: https://github.com/kubeovn/kube-ovn/pull/7301
- says: 'the vpc ''ovn-cluster'' not standby yet'
  in: [kube-ovn-controller]
  if: ['Vpc/ovn-cluster no status.standby']
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  restart_cures: true
  means: 'kube-ovn-controller overwrote the state of the default VPC at its first start, a fault of this release, so it never makes the first subnets'
  cure: 'Restart Deployment kube-ovn-controller, which sets the state again. If the message comes back, set it by hand with the second command. Releases 1.15.24 and 1.16.3 do not overwrite it.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  - {changes: 'kubectl patch vpcs.kubeovn.io ovn-cluster --subresource=status --type=merge -p ''{"status":{"standby":true}}''', if: 'if the message comes back'}
  seen: 'the vpc ''ovn-cluster'' not standby yet'
  source: https://github.com/kubeovn/kube-ovn/pull/7301
- says: 'failed to probe the socket'
  in: [kube-ovn-controller]
  if: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args has --enable-metrics=false']
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  lasts: true
  means: 'metrics are switched off for kube-ovn-controller, and this release knocks at their port to see whether it is healthy, so it is never Ready and is restarted again and again'
  cure: 'Switch the metrics on (networking.ENABLE_METRICS of the chart, or the argument --enable-metrics), or upgrade to 1.13.3 or later.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.ENABLE_METRICS=true', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --enable-metrics=true'}
  seen: '"failed to probe the socket" err="dial tcp 192.168.10.11:10660: connect: connection refused"'
  source: https://github.com/kubeovn/kube-ovn/pull/4886
- says: 'crypto/rand: argument to Int is <= 0'
  in: [ovn-ic, kube-ovn]
  releases: 'kube-ovn <1.12.17'
  lasts: true
  means: 'the network that connects the clusters has an IPv6 range of /64 or larger, and ovn-ic-controller of this release crashes over that'
  cure: 'Upgrade ovn-ic-controller to 1.12.17 or later. Pods within each cluster keep their network meanwhile.'
  seen: 'panic: crypto/rand: argument to Int is <= 0'
  source: https://github.com/kubeovn/kube-ovn/pull/4077
- says: 'failed to Statfs "/proc/{pid}/ns/net": no such file or directory'
  if: ['DaemonSet/kube-ovn-cni no spec.template.spec.hostPID']
  releases: 'kube-ovn >=1.14.16, kube-ovn <1.14.23'
  lasts: true
  means: 'kube-ovn-cni of this release does not see the processes of the node (hostPID is off), and the container runtime names the network of the pod by its process'
  cure: 'Set hostPID: true in the pod template of DaemonSet kube-ovn-cni; waiting pods follow by themselves. Releases from 1.14.23 set it.'
  run:
  - {disrupts: 'kubectl -n kube-system patch daemonset kube-ovn-cni --type merge -p ''{"spec":{"template":{"spec":{"hostPID":true}}}}''', if: 'until the upgrade (restarts every kube-ovn-cni pod)'}
  seen: 'failed to open netns "/proc/31415/ns/net": failed to Statfs "/proc/31415/ns/net": no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/pull/6087
- says: 'failed to load config of net-attach-def {nad}, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.13.15'
  lasts: true
  means: 'the NetworkAttachmentDefinition {nad}, which the pod names, has no spec.config, and this release then gives the pod no address at all'
  cure: 'Write the configuration into spec.config of {nad}, also if a file on the nodes holds it. Releases 1.13.15 and 1.14.5 pass over an empty one.'
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions {nad}', if: 'in the namespace of the definition'}
  seen: 'failed to load config of net-attach-def istio-cni, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  source: https://github.com/kubeovn/kube-ovn/pull/5560
- says: 'failed to load config of net-attach-def {nad}, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: 'the NetworkAttachmentDefinition {nad}, which the pod names, has no spec.config, and this release then gives the pod no address at all'
  cure: 'Write the configuration into spec.config of {nad}, also if a file on the nodes holds it. Releases 1.13.15 and 1.14.5 pass over an empty one.'
  run:
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions {nad}', if: 'in the namespace of the definition'}
  seen: 'failed to load config of net-attach-def istio-cni, LoadDelegateNetConf: error unmarshalling delegate config: unexpected end of JSON input'
  source: https://github.com/kubeovn/kube-ovn/pull/5560
- says: 'vip ''{vip}'' is in use by pod {pod}'
  means: 'the pod asks for the Vip {vip} in its annotation ovn.kubernetes.io/vip, and pod {pod} holds it already'
  cure: 'Give each pod a Vip of its own. In a Deployment only one replica can have one. If {pod} is gone, delete the label ovn.kubernetes.io/ip_reserved from the Vip.'
  run:
  - {changes: 'kubectl label vips.kubeovn.io {vip} ovn.kubernetes.io/ip_reserved-', if: 'only if {pod} is gone'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'otherwise, to name another Vip'}
  seen: 'Warning AcquireAddressFailed vip ''vip-db'' is in use by pod db-0.default'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vip.go
- says: '{ip} is the network number ip in cidr {net}/31'
  releases: 'kube-ovn <1.13'
  lasts: true
  means: 'the subnet is a link between two machines (/31), and this release takes its first address {ip} for one that stands for the whole network ({net})'
  cure: 'Take a subnet of /30 or larger, or upgrade to 1.13.0 or later.'
  look: ['Subnet/{subnet} spec.cidrBlock', 'Subnet/{subnet} spec.gateway']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: '10.0.0.0 is the network number ip in cidr 10.0.0.0/31'
  source: https://github.com/kubeovn/kube-ovn/pull/4425
- says: 'subnet {cidr} is configured with /32 or /128 netmask'
  lasts: true
  means: 'the subnet has the range {cidr}, which holds a single address'
  cure: 'Give the subnet a larger range in cidrBlock, /30 or more, and a gateway within it.'
  look: ['Subnet/{subnet} spec.cidrBlock', 'Subnet/{subnet} spec.gateway']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet 10.20.0.7/32 is configured with /32 or /128 netmask'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'failed to mv cni config file'
  in: [kube-ovn-cni]
  lasts: true
  means: 'kube-ovn-cni cannot write its configuration into the folder of the network plugins on this node, so the node stays NotReady; the reason stands behind err='
  cure: 'Read-only or missing folder: set the folder that the container runtime uses (cni_conf.CNI_CONF_DIR in chart v1, cni.configDirectory in chart v2), for example on k3s. Full disk: make room on the node. Then delete the kube-ovn-cni pod there.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set cni_conf.CNI_CONF_DIR=<folder>', if: 'if the folder is wrong, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set cni.configDirectory=<folder>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'if the disk was full, once it has room'}
  - {reads: 'df -h /etc/cni/net.d', on: '{node}'}
  seen: '"failed to mv cni config file" err="open /etc/cni/net.d/01-kube-ovn.conflist: read-only file system"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/cmd/daemon/cniserver.go
- says: 'pod {vm_ns}/{vm} not found, delete ovs interface {iface}'
  if: ['Object metadata.labels.kubevirt\.io = virt-launcher']
  releases: 'kube-ovn >=1.14.16, kube-ovn <1.14.18'
  lasts: true
  means: 'this release takes the interface {iface} of a virtual machine for a leftover, as it finds no pod of the name {vm}, and removes it a minute after the start'
  cure: 'Upgrade to 1.14.18 or later, then start the virtual machines again that lost their network.'
  seen: 'pod default/vm-db not found, delete ovs interface 3c731bf65ac7_h'
  source: https://github.com/kubeovn/kube-ovn/pull/5814
- says: 'PodNetworkReleaseFailed'
  weak: true
  means: 'kube-ovn-controller could not give back the address of a deleted pod, so it stays taken; the reason stands behind error='
  cure: 'Cure what error= names, mostly OVN databases that do not answer or a deleted Subnet. The controller tries again by itself, and at each start.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'Warning PodNetworkReleaseFailed stage=deleteLogicalSwitchPort error=failed to delete logical switch port web-0.default'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/pod.go
- says: 'vpc "{vpc}" is not found. Ignoring subnet "{subnet}"'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.15.14'
  lasts: true
  means: 'Subnet {subnet} names the VPC {vpc}, which does not exist, and this release then overlooks other subnets too, so new namespaces may get the wrong one'
  cure: 'Create the VPC {vpc}, or delete Subnet {subnet} if no pod uses it. Then restart Deployment kube-ovn-controller, and start pods anew that came into the wrong subnet. Releases 1.15.14 and 1.16.3 overlook only the broken one.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create VPC {vpc}'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'or, if no pod uses the Subnet'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  seen: 'vpc "tenant-a" is not found. Ignoring subnet "tenant-a-net": vpc.kubeovn.io "tenant-a" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6836
- says: 'vpc "{vpc}" is not found. Ignoring subnet "{subnet}"'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  lasts: true
  means: 'Subnet {subnet} names the VPC {vpc}, which does not exist, and this release then overlooks other subnets too, so new namespaces may get the wrong one'
  cure: 'Create the VPC {vpc}, or delete Subnet {subnet} if no pod uses it. Then restart Deployment kube-ovn-controller, and start pods anew that came into the wrong subnet. Releases 1.15.14 and 1.16.3 overlook only the broken one.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create VPC {vpc}'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'or, if no pod uses the Subnet'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  seen: 'vpc "tenant-a" is not found. Ignoring subnet "tenant-a-net": vpc.kubeovn.io "tenant-a" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6836
- says: 'failed to delete vpc {vpc}, still has subnets'
  in: [kube-ovn-controller]
  means: 'the VPC {vpc} is being deleted while it still has subnets'
  cure: 'Delete the subnets that the message names, after their pods. The VPC follows by itself.'
  look: ['Vpc/{vpc} status.subnets']
  run:
  - {changes: 'kubectl delete subnets.kubeovn.io <name>', if: 'for each of them, once no pod uses it'}
  seen: 'failed to delete vpc tenant-a, still has subnets [tenant-a-net]'
  source: https://github.com/kubeovn/kube-ovn/pull/4370
- says: 'u2oInterconnectionIP {ip} is not in subnet {subnet} cidr'
  lasts: true
  means: 'the Subnet {subnet} is to be joined with the pod network at {ip} (u2oInterconnectionIP), which lies outside its own range'
  cure: 'Set spec.u2oInterconnectionIP of Subnet {subnet} to a free address of its own range, or leave it out: Kube-OVN then chooses one.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oInterconnectionIP":null}}''', if: 'to let Kube-OVN choose'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oInterconnectionIP":"<address>"}}''', if: 'or with a free address of its range'}
  seen: 'u2oInterconnectionIP 10.16.0.9 is not in subnet storage cidr 172.20.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'mixed IPv4 and IPv6 addresses are not supported in OVN address set'
  in: [kube-ovn-controller]
  lasts: true
  means: 'an IPPool has enableAddressSet: true and holds addresses of both families, which OVN cannot put into one set'
  cure: 'Make two IPPools, one with the IPv4 and one with the IPv6 addresses, or set enableAddressSet to false.'
  run:
  - {changes: 'kubectl patch ippools.kubeovn.io <name> --type merge -p ''{"spec":{"enableAddressSet":false}}''', if: 'if no rule needs the address set'}
  - {changes: 'kubectl edit ippools.kubeovn.io <name>', if: 'otherwise, to leave one family in it and make a second pool for the other'}
  seen: 'failed to build address set entries for ippool dual: mixed IPv4 and IPv6 addresses are not supported in OVN address set'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/ippool.go
- says: 'subnet {subnet} does not exist in IPAM'
  in: [kube-ovn-controller]
  means: 'an IPPool belongs to Subnet {subnet}, which does not exist or is not valid yet'
  cure: 'If Subnet {subnet} does not exist, create it or correct spec.subnet of the IPPool. If it is not valid, correct the field that its status names, such as a cidrBlock that overlaps another Subnet or a gateway outside the cidrBlock.'
  look: ['Subnet/{subnet} status.conditions.*.message']
  run:
  - {changes: 'kubectl patch ippools.kubeovn.io <name> --type merge -p ''{"spec":{"subnet":"<subnet>"}}''', if: 'if the pool names the wrong Subnet'}
  seen: 'failed to add/update ippool web with IPs [10.16.0.10..10.16.0.20] in subnet web: subnet web does not exist in IPAM'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/ipam.go
- says: 'more than one acl with same ''parent {parent} direction {direction} priority {priority} match'
  in: [kube-ovn-controller]
  unless: 'security group'
  releases: 'kube-ovn <1.13.15'
  lasts: true
  means: 'a rule of {parent} stands twice in OVN ({direction}, priority {priority}), as after an upgrade, and this release then changes its rules no more'
  cure: 'Upgrade to 1.13.15, 1.14.5 or later, which bear that. To go on at once, list the rules of {parent} and delete the double one by kubectl ko nbctl acl-del with its direction, priority and match in full: that removes one of the two.'
  run:
  - {changes: 'kubectl ko nbctl acl-del {parent} {direction} {priority} ''<match>''', if: 'with the match of the double rule in full'}
  - {reads: 'kubectl ko nbctl acl-list {parent}'}
  seen: 'new allow ingress acl for web.default: get parent web.default acl: more than one acl with same ''parent web.default direction to-lport priority 2001 match ip4.src == 10.16.0.1'''
  source: https://github.com/kubeovn/kube-ovn/pull/5552
- says: 'more than one acl with same ''parent {parent} direction {direction} priority {priority} match'
  in: [kube-ovn-controller]
  unless: 'security group'
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.14.5'
  lasts: true
  means: 'a rule of {parent} stands twice in OVN ({direction}, priority {priority}), as after an upgrade, and this release then changes its rules no more'
  cure: 'Upgrade to 1.13.15, 1.14.5 or later, which bear that. To go on at once, list the rules of {parent} and delete the double one by kubectl ko nbctl acl-del with its direction, priority and match in full: that removes one of the two.'
  run:
  - {changes: 'kubectl ko nbctl acl-del {parent} {direction} {priority} ''<match>''', if: 'with the match of the double rule in full'}
  - {reads: 'kubectl ko nbctl acl-list {parent}'}
  seen: 'new allow ingress acl for web.default: get parent web.default acl: more than one acl with same ''parent web.default direction to-lport priority 2001 match ip4.src == 10.16.0.1'''
  source: https://github.com/kubeovn/kube-ovn/pull/5552
- says: '@'' must be followed by a valid identifier'
  releases: 'kube-ovn <1.12.5'
  lasts: true
  means: 'a NetworkPolicy has a name that begins with a digit, which this release passes on to OVN as it is, and OVN refuses such names, so the policy is not in force'
  cure: 'Make the policy again under a name that begins with a letter, or upgrade to 1.12.5 or later.'
  run:
  - {changes: 'kubectl -n <namespace> apply -f <file>', if: 'with the policy under a name that begins with a letter'}
  - {changes: 'kubectl -n <namespace> delete networkpolicy <old name>', if: 'then'}
  seen: 'lflow|WARN|error parsing match "outport == @3tier.default && ip": `@'' must be followed by a valid identifier.'
  source: https://github.com/kubeovn/kube-ovn/pull/3551
- says: 'CreateACLFailed'
  weak: true
  means: 'kube-ovn-controller could not put this NetworkPolicy into OVN, so it is not in force as it is written; the reason stands behind this word'
  cure: If the event says that the OVN database does not answer, get the pods of ovn-central to run; if it names a rule or an address, correct that in the NetworkPolicy. The controller tries again by itself. If the reason is gone and the event stays, restart Deployment kube-ovn-controller.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if the reason is gone and the event stays'}
  seen: 'Warning CreateACLFailed failed to add ingress acls to default/web'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/network_policy.go
- says: 'no named port with name {port} found'
  in: [kube-ovn-controller]
  weak: true
  means: 'a NetworkPolicy opens the port named {port}, but no pod that it selects has a port of that name, so this rule lets nothing through'
  cure: 'Give the container port the name {port} in the pod template, or write the number of the port into the NetworkPolicy.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'to write the number for {port}'}
  seen: 'no named port with name metrics found in pg web.default (to-lport)'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovs/ovn-nb-acl.go
- says: 'named port {port} with endPort is not supported'
  in: [kube-ovn-controller]
  means: 'a NetworkPolicy opens a range of ports that begins with a name ({port}) instead of a number, so Kube-OVN leaves the rule out'
  cure: 'Write the number for {port} where the rule has endPort: Kubernetes allows no names there.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'to write the number for {port}'}
  seen: 'named port http with endPort is not supported in pg web.default (to-lport), skipping'
  source: https://github.com/kubeovn/kube-ovn/pull/6536
- says: 'IPBlock except CIDR {except} is not contained in main CIDR {cidr}'
  in: [kube-ovn-controller]
  means: 'a NetworkPolicy allows {cidr} except for {except}, which does not lie in it, so the exception has no effect'
  cure: 'Correct ipBlock of the NetworkPolicy: each entry of except must lie within cidr.'
  run:
  - {changes: 'kubectl -n <namespace> edit networkpolicy <name>', if: 'for the policy with that ipBlock'}
  seen: 'IPBlock except CIDR 10.9.0.0/24 is not contained in main CIDR 10.8.0.0/16, skipping'
  source: https://github.com/kubeovn/kube-ovn/pull/6536
- says: 'network_policy_for annotation has no valid entries; policy {policy} selects no pods'
  in: [kube-ovn-controller]
  means: 'the annotation ovn.kubernetes.io/network_policy_for of NetworkPolicy {policy} names no network that Kube-OVN understands, so the policy protects nothing'
  cure: 'Write ovn for the first network of the pods, or NAMESPACE/NAME of a NetworkAttachmentDefinition, with commas between several. Without the annotation the policy counts for all networks.'
  run:
  - {changes: 'kubectl -n <namespace> annotate networkpolicy <name> ovn.kubernetes.io/network_policy_for=ovn --overwrite', if: 'with namespace and name of {policy}, for the first network of the pods'}
  seen: 'network_policy_for annotation has no valid entries; policy default/web selects no pods'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/network_policy.go
- says: 'the priority of anp {policy} is greater than max value {most}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the AdminNetworkPolicy {policy} has a priority above {most}, the highest that Kube-OVN has room for, so it is not in force'
  cure: 'Give AdminNetworkPolicy {policy} a priority between 0 and {most}. Smaller numbers go first.'
  run:
  - {changes: 'kubectl edit adminnetworkpolicies.policy.networking.k8s.io {policy}'}
  seen: 'the priority of anp deny-all is greater than max value 99'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/admin_network_policy.go
- says: 'can not create cnp {policy} with priority {priority}, cnp {other} already exists with the same priority'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the ClusterNetworkPolicies {policy} and {other} both have priority {priority} in one tier, so Kube-OVN does not apply the first'
  cure: 'Give {policy} a priority of its own.'
  run:
  - {changes: 'kubectl edit clusternetworkpolicies.policy.networking.k8s.io {policy}'}
  seen: 'can not create cnp deny-web with priority 10, cnp allow-dns already exists with the same priority'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/cluster_network_policy.go
- says: 'DNSNameResolver is disabled but domain names are specified'
  in: [kube-ovn-controller]
  lasts: true
  means: 'a policy allows domain names, and Kube-OVN is not told to look them up, so the policy is not in force'
  cure: 'Switch it on (func.ENABLE_DNS_NAME_RESOLVER in chart v1, features.ENABLE_DNS_NAME_RESOLVER in chart v2, or the argument --enable-dns-name-resolver of kube-ovn-controller), or write addresses (networks) into the policy.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_DNS_NAME_RESOLVER=true', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set features.ENABLE_DNS_NAME_RESOLVER=true', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --enable-dns-name-resolver=true'}
  seen: 'DNSNameResolver is disabled but domain names are specified: [registry.example.com]'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/admin_network_policy.go
- says: 'ips.kubeovn.io "{ip_name}" is forbidden: cannot set blockOwnerDeletion'
  releases: 'kube-ovn >=1.14.30, kube-ovn <1.14.34'
  lasts: true
  means: 'this release marks the IP object {ip_name} in a way that clusters with strict rules for owners, such as OpenShift, refuse, so its Subnet is not finished'
  cure: 'Upgrade to 1.14.34, 1.15.6 or later. Until then, add the verb update on subnets/finalizers of the API group kubeovn.io to ClusterRole system:ovn.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["kubeovn.io"],"resources":["subnets/finalizers"],"verbs":["update"]}}]''', if: 'until the upgrade'}
  seen: 'failed to create ip CR u2o-interconnection.ovn-cluster.storage: ips.kubeovn.io "u2o-interconnection.ovn-cluster.storage" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/kubeovn/kube-ovn/pull/6435
- says: 'ips.kubeovn.io "{ip_name}" is forbidden: cannot set blockOwnerDeletion'
  releases: 'kube-ovn >=1.15.3, kube-ovn <1.15.6'
  lasts: true
  means: 'this release marks the IP object {ip_name} in a way that clusters with strict rules for owners, such as OpenShift, refuse, so its Subnet is not finished'
  cure: 'Upgrade to 1.14.34, 1.15.6 or later. Until then, add the verb update on subnets/finalizers of the API group kubeovn.io to ClusterRole system:ovn.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:ovn --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":["kubeovn.io"],"resources":["subnets/finalizers"],"verbs":["update"]}}]''', if: 'until the upgrade'}
  seen: 'failed to create ip CR u2o-interconnection.ovn-cluster.storage: ips.kubeovn.io "u2o-interconnection.ovn-cluster.storage" is forbidden: cannot set blockOwnerDeletion if an ownerReference refers to a resource you can''t set finalizers on'
  source: https://github.com/kubeovn/kube-ovn/pull/6435
- says: 'YAML parse error on kube-ovn-v2/templates/agent/agent-daemonset.yaml'
  lasts: true
  means: 'features.enableOvnIpsec is on, and this release of the chart kube-ovn-v2 writes a broken manifest then'
  cure: 'Take the chart of 1.15.20, 1.16.3 or later. Until then nothing of the upgrade is applied, and the network goes on as before.'
  seen: 'YAML parse error on kube-ovn-v2/templates/agent/agent-daemonset.yaml: error converting YAML to JSON: yaml: line 263: did not find expected key'
  source: https://github.com/kubeovn/kube-ovn/pull/7041
- says: 'failed to create log file: open /var/log/kube-ovn/{file}: no such file or directory'
  lasts: true
  means: 'the manifest does not mount /var/log/kube-ovn, into which this release writes its log {file}, as with the manifest of kube-ovn-speaker before 1.14.16'
  cure: 'Mount the host folder /var/log/kube-ovn (type DirectoryOrCreate) at the same path in the DaemonSet, or apply speaker.yaml of the installed release once more.'
  look: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.volumeMounts.*.mountPath']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-speaker'}
  seen: 'failed to create log file: open /var/log/kube-ovn/kube-ovn-speaker.log: no such file or directory'
  source: https://github.com/kubeovn/kube-ovn/pull/5959
- says: 'failed to create and configure external bridge br-{pn}: nic {nic} does not exist'
  if: ['ProviderNetwork/{pn} spec.exchangeLinkName']
  releases: 'kube-ovn <1.16'
  lasts: true
  means: 'the card {nic} was renamed to br-{pn} by a first attempt (exchangeLinkName), which this release cannot carry on, or this node never had it'
  cure: 'Look with ip link on the node. If the card is called br-{pn} now, take it down, give it the name {nic} again and bring it up (at the console, if the node is reached over it), then delete the kube-ovn-cni pod there. If there never was one, name the right card in customInterfaces or the node in excludeNodes. Releases from 1.16.0 carry on by themselves.'
  look: ['ProviderNetwork/{pn} spec.defaultInterface']
  run:
  - {disrupts: 'ip link set br-{pn} down && ip link set br-{pn} name {nic} && ip link set {nic} up', on: '{node}', if: 'if the card is called br-{pn} now, at the console'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io {pn}', if: 'if the node never had that card'}
  - {reads: 'ip -d link', on: '{node}'}
  seen: 'failed to create and configure external bridge br-storage: nic eth1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/pull/6374
- says: 'failed to exec command "arping -I net1 -c 3 -D {ip}'
  means: 'another machine in the external network answers for {ip}, so the NAT gateway does not take the address'
  cure: 'Find out who has {ip}. A foreign machine: give the IptablesEIP another address and add {ip} to excludeIps of the external Subnet. The old pod of the gateway: wait until it has ended. A router that answers for all addresses (proxy ARP): upgrade to 1.13.15, 1.14.5 or later, which do not ask.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <external subnet>', if: 'if a foreign machine has it, to add {ip} to excludeIps'}
  seen: 'failed to exec command "arping -I net1 -c 3 -D 172.18.0.20"'
  source: https://github.com/kubeovn/kube-ovn/pull/5546
- says: 'failed to create dnat {dnat}, duplicate, same eip {eip}, same external port ''{port}'' is using by dnat {other}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the IptablesDnatRules {dnat} and {other} both want port {port} of the address {eip}'
  cure: 'Give one of them another externalPort or another EIP. If one is for TCP and the other for UDP, upgrade to 1.14.27, 1.15.1 or later, which allow that.'
  run:
  - {changes: 'kubectl edit iptables-dnat-rules.kubeovn.io {dnat}'}
  seen: 'failed to create dnat rdp-udp, duplicate, same eip office, same external port ''3389'' is using by dnat rdp-tcp'
  source: https://github.com/kubeovn/kube-ovn/pull/6201
- says: 'failed to get subnet for net-attach-def {nad}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'no Subnet has the provider that belongs to the NetworkAttachmentDefinition {nad} of a gateway'
  cure: 'Set spec.provider of the external Subnet to NAME.NAMESPACE of the definition (macvlan and the like), or NAME.NAMESPACE.ovn if its type is kube-ovn. Releases from 1.15.4 find the Subnet of an IptablesEIP by its name and need that only for the gateway itself.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <external subnet> --type merge -p ''{"spec":{"provider":"<provider>"}}''', if: 'with the provider that belongs to {nad}'}
  seen: 'failed to get subnet for net-attach-def kube-system/ovn-vpc-external-network'
  source: https://github.com/kubeovn/kube-ovn/pull/6287
- says: 'failed to get external subnet for enable external vpc {vpc}'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the VPC {vpc} has enableExternal: true, but there is neither the external Subnet of the cluster nor one in its extraExternalSubnets'
  cure: 'Create the Subnet for the outer network (external by default, in a Vlan of its ProviderNetwork), or name one in spec.extraExternalSubnets of {vpc}.'
  look: ['Vpc/{vpc} spec.extraExternalSubnets']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create the external Subnet'}
  - {changes: 'kubectl edit vpcs.kubeovn.io {vpc}', if: 'or, to name one in extraExternalSubnets'}
  seen: 'failed to get external subnet for enable external vpc tenant-a'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc.go
- says: 'no available gateway address'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the pod asks for an address of its own to the outside (annotation eip or snat), and the gateway of the outer network is not known'
  cure: 'Write the address of the router into external-gw-addr of ConfigMap ovn-external-gw-config, or into spec.gateway of the external Subnet.'
  look: ['ConfigMap/ovn-external-gw-config data.external-gw-addr']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"external-gw-addr":"<address>/<length>"}}''', if: 'with the address of the router'}
  - {changes: 'kubectl patch subnets.kubeovn.io <external subnet> --type merge -p ''{"spec":{"gateway":"<address>"}}''', if: 'or in the external Subnet'}
  seen: 'no available gateway address'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/pod.go
- says: 'the loadbalancer IP {ip} is not in the range of subnet {subnet}, cidr'
  lasts: true
  means: 'the Service asks for the address {ip} (loadBalancerIP), which lies outside of Subnet {subnet}, where its addresses come from'
  cure: 'Choose a free address of Subnet {subnet}, or name the right Subnet in the annotation of the Service that ends with logical_switch.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl -n <namespace> edit service <name>', if: 'to correct loadBalancerIP or the annotation'}
  seen: 'Warning ValidateSvcFailed the loadbalancer IP 10.0.0.9 is not in the range of subnet attach-subnet, cidr 172.18.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/service_lb.go
- says: 'WorkloadNetworkNotReady'
  means: 'pods of the VpcEgressGateway run, but not all have an address in the outer network, so it carries no traffic; the message says which'
  cure: 'See that Multus runs on the nodes of these pods and that the external Subnet has free addresses. Then delete the pod that the message names.'
  look: ['Pods kube-system app=multus']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <pod that the message names>', if: 'once Multus runs and the Subnet has free addresses'}
  seen: 'WorkloadNetworkNotReady: pod default/egress-7d9c-x2 has no IP for network kube-system/external'
  source: https://github.com/kubeovn/kube-ovn/pull/6790
- says: 'There are 0 sessions:'
  means: 'the pod of the VpcEgressGateway has no BFD session with the VPC: the node that holds the BFD port of the VPC is away or does not reach it'
  cure: 'See in status.bfdPort of the VPC which nodes hold the port, and that they are Ready with their ovs-ovn pods. The container restarts by itself until the session is back.'
  look: ['Pods kube-system app=ovs']
  seen: 'Liveness probe failed: There are 0 sessions:'
  source: https://github.com/kubeovn/kube-ovn/pull/7051
- says: 'failed to get static vip ''{vip}'''
  in: [kube-ovn-controller]
  lasts: true
  means: 'the pod asks in its annotation ovn.kubernetes.io/vip for the Vip {vip}, which does not exist'
  cure: 'Create the Vip {vip} in the subnet of the pod, or take the annotation out of the pod template. Then delete the pod.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create Vip {vip}'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'or, to take the annotation out'}
  - {disrupts: 'kubectl -n <namespace> delete pod <the waiting pod>', if: 'then'}
  seen: 'failed to get static vip ''vip-db'', vip.kubeovn.io "vip-db" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/pod.go
- says: 'failed to alloc static ip addrs for node {node_name}: {...}AddressOutOfRange'
  in: [kube-ovn-controller]
  lasts: true
  means: 'the range of Subnet join was changed, and node {node_name} still has its old address there'
  cure: 'Take the old address from each such node with the first command, restart Deployment kube-ovn-controller, and then the kube-ovn-cni pods one node after the other. Pods reach nothing outside while their node has no new address.'
  look: ['Subnet/join spec.cidrBlock']
  run:
  - {changes: 'kubectl annotate node {node_name} ovn.kubernetes.io/allocated=false --overwrite', if: 'if the range was changed on purpose, when the pods of the node may be cut off for a while'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node_name}', if: 'once the controller is Ready, one node after the other'}
  seen: 'failed to alloc static ip addrs for node node-3: AddressOutOfRange'
  source: https://github.com/kubeovn/docs/blob/master/docs/ops/change-join-subnet.en.md
- says: 'failed to alloc random ip addrs for node {node_name}: {...}NoAvailableAddress'
  in: [kube-ovn-controller]
  lasts: true
  means: 'Subnet join, which gives every node an address, is full, so node {node_name} gets no pod network'
  cure: 'Delete Nodes that no longer exist, which frees their addresses. If all are in use, change the range of Subnet join as the documentation tells; that interrupts all pods for a while.'
  look: ['Subnet/join spec.cidrBlock']
  run:
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that no longer exists'}
  seen: 'failed to alloc random ip addrs for node node-300: NoAvailableAddress'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/node.go
- says: 'exhausting all attempts'
  in: [kube-ovn-controller]
  lasts: true
  means: 'a node is missing in the southbound database of OVN, or stands there twice, so kube-ovn-controller does not finish its network'
  cure: 'Look for the node in the list. If it is missing, delete its ovs-ovn pod, which registers it. If it stands there twice, delete the entry with the wrong address by kubectl ko sbctl chassis-del first.'
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl ko sbctl chassis-del <chassis>', if: 'if the node stands there twice, for the entry with the wrong address'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName=<node>', if: 'if it is missing (its pods lose their network for a moment)'}
  - {reads: 'kubectl ko sbctl show'}
  seen: 'error syncing node "node-3": exhausting all attempts, requeuing'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/node.go
- says: 'bind: address already in use'
  in: [kube-ovn]
  lasts: true
  means: 'another program on this node already uses the port that this pod of Kube-OVN needs; these pods share the network of the node'
  cure: 'See on the node with ss -ltnp who holds the port that the message names. Stop that program or move it to another port. If it is an older pod of Kube-OVN, wait until it has ended.'
  run:
  - {reads: 'ss -ltnp', on: '{node}'}
  seen: '"failed to run metrics server" err="failed to start metrics server: failed to create listener: listen tcp 192.168.10.11:10660: bind: address already in use"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/cmd/controller/controller.go
- says: '--node-name must be specified'
  in: [kube-ovn-speaker]
  lasts: true
  means: 'the manifest of kube-ovn-speaker is older than the image, which wants to know the name of its node'
  cure: 'Add the variable NODE_NAME with valueFrom.fieldRef.fieldPath spec.nodeName to DaemonSet kube-ovn-speaker, or apply speaker.yaml of the installed release.'
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-speaker'}
  seen: '"failed to parse config" err="missing required flags: --node-name must be specified (usually via NODE_NAME env from downward API)"'
  source: https://github.com/kubeovn/kube-ovn/pull/6669
- says: 'migration setup skipped, source node: {source}, target node: (migration job'
  in: [kube-ovn-controller]
  releases: 'kube-ovn <1.15.14'
  means: 'the new pod of a virtual machine had no node yet when it was to move away from {source}, and this release then does not prepare its network, which is cut for a while after the move'
  cure: 'Nothing is lost: the network comes back when the old pod is gone. Upgrade to 1.15.14, 1.16.3 or later, which try again.'
  seen: 'VM pod default/virt-launcher-db-x7k2p migration setup skipped, source node: node-1, target node:  (migration job UID: 2f0c)'
  source: https://github.com/kubeovn/kube-ovn/pull/6834
- says: 'migration setup skipped, source node: {source}, target node: (migration job'
  in: [kube-ovn-controller]
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  means: 'the new pod of a virtual machine had no node yet when it was to move away from {source}, and this release then does not prepare its network, which is cut for a while after the move'
  cure: 'Nothing is lost: the network comes back when the old pod is gone. Upgrade to 1.15.14, 1.16.3 or later, which try again.'
  seen: 'VM pod default/virt-launcher-db-x7k2p migration setup skipped, source node: node-1, target node:  (migration job UID: 2f0c)'
  source: https://github.com/kubeovn/kube-ovn/pull/6834
- says: 'failed to create and configure external bridge {bridge}: nic {nic} does not exist'
  lasts: true
  means: 'this node has no network card {nic}, which the ProviderNetwork names'
  cure: 'Name the card that this node has in customInterfaces of the ProviderNetwork, or list the node in excludeNodes if it takes no part.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'failed to create and configure external bridge br-storage: nic eth1 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs.go
- says: 'install-cni.sh: line {line}: POD_IPS: unbound variable'
  weak: true
  lasts: true
  means: 'the image of kube-ovn-cni is newer than its manifest, so the container install-cni does not learn the addresses of the node and leaves IP forwarding as it is'
  cure: 'Apply the whole manifest or chart of the release that the image belongs to, not only the new image. Until then set net.ipv4.ip_forward=1 by sysctl on the nodes, for good in /etc/sysctl.d.'
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.containers.*.image']
  run:
  - {changes: 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/99-ip-forward.conf && sysctl -p /etc/sysctl.d/99-ip-forward.conf', on: '{node}'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'for good, with Helm'}
  seen: '/kube-ovn/install-cni.sh: line 9: POD_IPS: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/install-cni.sh
- says: 'OVN_{db}_SERVICE_HOST: unbound variable'
  lasts: true
  means: 'Service ovn-nb or ovn-sb, by which this pod finds the OVN databases, was missing when it started'
  cure: 'If one of them is missing, apply the chart or manifest of the installed release again. They must have an own address, not clusterIP None. Then delete this pod, so that the new one finds them.'
  look: ['Service/ovn-nb spec.clusterIP', 'Service/ovn-sb spec.clusterIP']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> --reuse-values', if: 'if one is missing, with Helm'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once both have an address'}
  seen: '/kube-ovn/start-ovs.sh: line 128: OVN_SB_SERVICE_HOST: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/start-ovs.sh
- says: 'sh: line {line}: {variable}: unbound variable'
  in: ['kube-ovn', 'ovs-ovn', 'ovn-central', 'cni-server', 'openvswitch', 'install-cni']
  weak: true
  lasts: true
  means: 'a script of the image needs the variable {variable}, which the manifest of this pod does not set: they are of different releases'
  cure: 'Bring manifest and image to the same release: apply the chart or install.sh that belongs to the image, or set global.images.kubeovn.tag to the release of the chart.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  seen: '/kube-ovn/start-controller.sh: line 7: KUBE_OVN_PORT: unbound variable'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/start-controller.sh
- says: 'cannot create regular file ''/opt/cni/bin/{file}'': Read-only file system'
  lasts: true
  means: 'the folder of the host into which Kube-OVN copies its network plugins cannot be written'
  cure: 'Set cni_conf.CNI_BIN_DIR (chart v1) or cni.binaryDirectory (chart v2) to the folder from which the container runtime of the nodes takes its plugins.'
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set cni_conf.CNI_BIN_DIR=<folder>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set cni.binaryDirectory=<folder>', if: 'with chart v2'}
  seen: 'cp: cannot create regular file ''/opt/cni/bin/loopback'': Read-only file system'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/install-cni.sh
- says: 'error writing ''/opt/cni/bin/{file}'': No space left on device'
  lasts: true
  means: 'the system disk of this node is full, so Kube-OVN cannot install its network plugin there'
  cure: 'Make room on the system disk of the node, for example by removing unused images and old logs; leave /var/lib/rook as it is. kube-ovn-cni then starts by itself.'
  run:
  - {reads: 'journalctl --vacuum-size=500M', on: '{node}', if: 'if the old journal is not needed'}
  - {changes: 'crictl rmi --prune', on: '{node}', if: 'if unused images can be pulled again'}
  - {reads: 'df -h /opt/cni/bin', on: '{node}'}
  seen: 'cp: error writing ''/opt/cni/bin/kube-ovn'': No space left on device'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/install-cni.sh
- says: 'ovn db file {file} is corrupted, archive it'
  means: 'the database file {file} of this ovn-central pod cannot be read, as after a power loss, and was set aside'
  cure: 'If the other ovn-central pods run, wait: this one joins them and copies the data. If it was the only one, the database is empty now: restart Deployment kube-ovn-controller, which writes subnets and pods into it again. Check the disk of the node.'
  look: ['Pods kube-system app=ovn-central', 'Deployment/ovn-central spec.replicas']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if it was the only member'}
  seen: 'ovn db file /etc/ovn/ovnnb_db.db is corrupted, archive it.'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/dist/images/start-db.sh
- says: 'ovn db file {file} is corrupted, mv it away'
  means: 'the database file {file} of this ovn-central pod cannot be read, as after a power loss, and was set aside'
  cure: 'If the other ovn-central pods run, wait: this one joins them and copies the data. If it was the only one, the database is empty now: restart Deployment kube-ovn-controller, which writes subnets and pods into it again. Check the disk of the node.'
  look: ['Pods kube-system app=ovn-central', 'Deployment/ovn-central spec.replicas']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if it was the only member'}
  seen: 'ovn db file /etc/ovn/ovnsb_db.db is corrupted, mv it away.'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/dist/images/start-db.sh
- says: 'failed to query leader info from ovsdb-server {address} for database'
  in: ['ovn-central']
  weak: true
  means: 'the OVN database on control-plane node {address} does not answer'
  cure: 'Bring the ovn-central pod on {address} to Ready, and open TCP ports 6641 to 6644 between the control-plane nodes. If that node is gone for good, take it out of the list of control-plane nodes of Kube-OVN.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'for port in 6641 6642 6643 6644; do nc -zv -w 3 {address} $port; done', on: '{node}'}
  seen: 'failed to query leader info from ovsdb-server 192.168.10.12 for database OVN_Northbound: timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovn_leader_checker/ovn.go
- says: 'failed to connect to northd leader {address}, err'
  in: ['ovn-central']
  weak: true
  means: 'the ovn-central pod on {address}, which turns the settings of the network into flows, cannot be reached'
  cure: 'Look whether node {address} and its ovn-central pod run; another one takes over after some tries. If both run, open TCP ports 6641 to 6644 between the control-plane nodes.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'for port in 6641 6642 6643 6644; do nc -zv -w 3 {address} $port; done', on: '{node}'}
  seen: 'failed to connect to northd leader 192.168.10.11, err: dial tcp 192.168.10.11:6643: i/o timeout'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovn_leader_checker/ovn.go
- says: 'timed out dialing apiserver'
  means: 'this pod of Kube-OVN cannot reach the Kubernetes API through its service address'
  cure: 'Repair kube-proxy (or its replacement) on this node; Kube-OVN needs it before it can start. Without kube-proxy set KUBERNETES_SERVICE_HOST of the Kube-OVN pods to an address of the API server.'
  look: ['Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'kubectl -n {object_ns} set env {workload} KUBERNETES_SERVICE_HOST=<address of the api server> KUBERNETES_SERVICE_PORT=<port>', if: 'without kube-proxy, for each part of Kube-OVN (restarts its pods)'}
  seen: '"failed to initialize config" err="timed out dialing apiserver \"https://10.96.0.1:443\""'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/k8s.go
- says: 'environment variable POD_IPS is not set, cannot bind to local ip'
  lasts: true
  means: 'this pod of Kube-OVN shall listen on the address of its pod only, but its manifest does not tell it that address'
  cure: 'Apply the whole manifest or chart of the release, which sets the variable POD_IPS. Or set func.ENABLE_BIND_LOCAL_IP (chart v1) or ENABLE_BIND_LOCAL_IP (install.sh) to false.'
  look: ['Object spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, to take the chart that belongs to the image'}
  seen: 'environment variable POD_IPS is not set, cannot bind to local ip'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/net.go
- says: '{nic} nic is down'
  in: ['kube-ovn-cni']
  releases: 'kube-ovn <1.14'
  restart_cures: true
  means: 'interface {nic}, which joins the node to the pod network, was taken down; kube-ovn-cni restarts on purpose to repair it'
  cure: 'Wait for the restart of kube-ovn-cni. If it happens again and again, keep NetworkManager or other network tools away from {nic} and look whether ovs-ovn of this node restarts.'
  look: ['Pods kube-system app=ovs']
  seen: '"ovn0 nic is down"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.13/pkg/daemon/ovs_linux.go
- says: '{iface} network not ready after {count} ping, gw'
  restart_cures: true
  means: 'the gateway does not answer yet, because ovn-controller on this node has not finished or has no connection to the OVN database'
  cure: 'After a reboot wait up to 200 tries. Then check that Service ovn-sb has an endpoint and that the ovs-ovn pod of this node is Ready; delete that pod if only this node is hit.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if it lasts and only this node is hit (its pods lose their network for a moment)'}
  seen: '100.64.0.5 network not ready after 9 ping, gw 100.64.0.1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.12/pkg/daemon/ovs.go
- says: 'annotation for node {node_name} ovn.kubernetes.io/gateway not exists'
  means: 'kube-ovn-controller has not given Node {node_name} its place in the join subnet yet, so kube-ovn-cni sets no routes there'
  cure: 'Bring kube-ovn-controller to Ready; it writes ovn.kubernetes.io/gateway by itself. If it is Ready, look in its log for the name of the node.'
  look: ['Pods kube-system app=kube-ovn-controller']
  seen: 'annotation for node worker-2 ovn.kubernetes.io/gateway not exists'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/daemon/controller_linux.go
- says: 'port {...} not exist in sb-bindings'
  restart_cures: true
  means: 'ports of pods on this node are not bound in the OVN database, so these pods have no network'
  cure: 'Delete the ovs-ovn pod of this node if only this node is hit, so that it connects to ovn-sb (port 6642) again; if all are, repair ovn-central.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if only this node is hit (its pods lose their network for a moment)'}
  seen: '2 port [db-0.shop web-1.shop] not exist in sb-bindings'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.12/pkg/pinger/ovn.go
- says: 'no chassis found for hostname "{node_name}"'
  means: 'node {node_name} is not registered in the southbound database of OVN, so its pods reach no other node'
  cure: 'See that the ovs-ovn pod of {node_name} is Ready and reaches Service ovn-sb (TCP port 6642); delete that pod if only this node is hit. It registers the node when it starts.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node_name}', if: 'if only this node is hit'}
  seen: 'no chassis found for hostname "worker-3"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/pinger/ovn.go
- says: 'no chassis found for hostname: {node_name}'
  means: 'node {node_name} is not registered in the southbound database of OVN, so its pods reach no other node'
  cure: 'See that the ovs-ovn pod of {node_name} is Ready and reaches Service ovn-sb (TCP port 6642); delete that pod if only this node is hit. It registers the node when it starts.'
  look: ['Pods kube-system app=ovn-central', 'Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node_name}', if: 'if only this node is hit'}
  seen: 'no chassis found for hostname: worker-3'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.13/pkg/pinger/ovn.go
- says: 'base interface {iface} does not exist'
  lasts: true
  means: 'Kube-OVN shall make a VLAN interface on {iface}, but this node has no such network card'
  cure: 'Name the card of this node with the number of the VLAN (CARD.NUMBER) under customInterfaces of the ProviderNetwork, or list the node under excludeNodes if it takes no part.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to correct customInterfaces or excludeNodes'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'Failed to initialize provider network: node=worker-1 interface=bond0.20 error=base interface bond0 does not exist'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'invalid VLAN interface name format: {iface}'
  lasts: true
  means: 'the ProviderNetwork names the VLAN interface {iface}, from whose name Kube-OVN cannot read the number of the VLAN'
  cure: 'Give the VLAN interface on the nodes a name of the form CARD.NUMBER, such as bond0.20, and write that into vlanInterfaces or defaultInterface of the ProviderNetwork.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'once the interface has such a name on the nodes'}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'Failed to extract VLAN ID from interface storagevlan: invalid VLAN interface name format: storagevlan (expected format: interface.vlanid)'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/vlan_interfaces.go
- says: 'Explicitly specified VLAN interface {iface} does not exist'
  weak: true
  lasts: true
  means: 'the ProviderNetwork shall take over the VLAN interface {iface}, which this node does not have'
  cure: 'Make {iface} on the node in its own network configuration, so that it is there after each reboot, and delete the kube-ovn-cni pod of the node. Or take it out of vlanInterfaces of the ProviderNetwork.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the node has {iface}'}
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'or, to take it out of vlanInterfaces'}
  seen: 'Explicitly specified VLAN interface bond0.30 does not exist, skipping'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/controller.go
- says: 'vlan interfaces {one} and {other} use the same VLAN ID {id}'
  lasts: true
  means: 'the ProviderNetwork names two VLAN interfaces, {one} and {other}, for the same VLAN {id}, and is set up on no such node'
  cure: 'Leave only one of the two in vlanInterfaces of the ProviderNetwork: the one that lies on its own network card.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'to leave one of the two in vlanInterfaces'}
  - {reads: 'ip -d link show type vlan', on: '{node}'}
  seen: 'vlan interfaces bond0.20 and eth3.20 use the same VLAN ID 20'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'OVS port {port} records source VLAN interface {old}, refusing to replace it with {new}'
  lasts: true
  means: 'the ProviderNetwork names {new} for a VLAN now, but the address of {old} still lies on its bridge'
  cure: 'Take {new} out of vlanInterfaces of the ProviderNetwork first. Kube-OVN then gives {old} its address back; look at it on the node with ip addr. Then add {new}. Have a second way into the node while you do it.'
  run:
  - {changes: 'kubectl edit provider-networks.kubeovn.io <name>', if: 'with a second way into the node, to take {new} out and to add it again later'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'OVS port br-storage-vlan20 records source VLAN interface bond0.20, refusing to replace it with eth3.20'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'refusing to remove OVS bridge {bridge}: VLAN-shaped port {port} has different vendor'
  lasts: true
  means: 'the ProviderNetwork cannot be taken off this node, as the bridge {bridge} has a port {port} that another tool made'
  cure: 'See on the node whether {port} carries an address that is still needed, and move that first. Then remove the port with the command; Kube-OVN finishes by itself.'
  run:
  - {disrupts: 'kubectl ko vsctl {node} del-port {bridge} {port}', if: 'once {port} carries no address that is still needed'}
  - {reads: 'kubectl ko vsctl {node} list-ports {bridge}'}
  - {reads: 'ip addr show dev {port}', on: '{node}'}
  seen: 'refusing to remove OVS bridge br-storage: VLAN-shaped port br-storage-vlan20 has different vendor'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/init.go
- says: 'failed to replace address "{address}" on OVS bridge {bridge}: permission denied'
  lasts: true
  means: 'IPv6 is switched off for new interfaces of this node, so the address {address} of its network card cannot move to the bridge {bridge}'
  cure: 'Set net.ipv6.conf.all.disable_ipv6=0 and net.ipv6.conf.default.disable_ipv6=0 by sysctl on the node, for good in /etc/sysctl.d. The address is on neither interface now: add it to the card again with ip addr add, then delete the kube-ovn-cni pod of the node.'
  run:
  - {changes: 'printf ''net.ipv6.conf.all.disable_ipv6=0\nnet.ipv6.conf.default.disable_ipv6=0\n'' > /etc/sysctl.d/99-zz-ipv6.conf && sysctl -p /etc/sysctl.d/99-zz-ipv6.conf', on: '{node}'}
  - {changes: 'ip addr add <address> dev <card>', on: '{node}', if: 'then, with the address and its length'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'failed to replace address "fd00:10::11/64" on OVS bridge br-storage: permission denied'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'ip address with mask, ip {ip} should be singlestack'
  in: ['kube-ovn-cni', 'cni-server', 'pod', 'FailedCreatePodSandBox', 'PodNetworkConfigureFailed', 'rook', 'csi']
  lasts: true
  means: 'the Subnet has only one IP family now, but this pod still got the addresses {ip} of both, as before the Subnet was changed'
  cure: 'Delete the pod; the new one gets a single address. Go through the other pods of the Subnet in the same way, Ceph daemons one after another.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for the pod that waits, Ceph daemons one after another'}
  seen: 'request ip return 500 failed to get ip address with mask, ip 10.16.0.21,fd00:10:16::15 should be singlestack'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/net.go
- says: 'provider {provider} not bind to any subnet'
  means: 'no Subnet has spec.provider {provider}, which the NetworkAttachmentDefinition of the pod names'
  cure: 'Set spec.provider of the Subnet to {provider}. The value is NAME.NAMESPACE.ovn where kube-ovn makes the interface, and NAME.NAMESPACE without .ovn where it only gives addresses (macvlan, ipvlan).'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"provider":"{provider}"}}''', if: 'for the Subnet that is meant for this network'}
  seen: 'provider storage-net.default.ovn not bind to any subnet'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/daemon/handler.go
- says: 'invalid routes for pod {pod}:'
  lasts: true
  means: 'the annotation for further routes (routes) of pod {pod} is no valid JSON, so its network is not made'
  cure: 'Write the annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes) in the pod template as a list: [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}].'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/routes']
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'for {pod}'}
  seen: 'invalid routes for pod shop/db-0: invalid character ''d'' looking for beginning of value'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/handler.go
- says: '{ip} in ovn.kubernetes.io/ip_pool is not a valid address'
  lasts: true
  means: 'the annotation ovn.kubernetes.io/ip_pool of the pod holds {ip}, which is no address'
  cure: 'Write plain addresses into the annotation in the pod template, without mask or range, with commas between them; for two IP families pairs of addresses with ; between the pairs. For a range make an IPPool and write its name.'
  look: ['Object metadata.annotations.ovn\.kubernetes\.io/ip_pool']
  run:
  - {changes: 'kubectl -n {object_ns} edit {workload}', if: 'if the annotation stands in its template, and no operator owns that'}
  seen: '10.16.0.15/16 in ovn.kubernetes.io/ip_pool is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'ip {ip} has been allocated to [{holder}]'
  in: ['kube-ovn-controller']
  means: 'the fixed address {ip} that a pod asks for belongs to {holder}'
  cure: 'If {holder} is just ending, wait: the address becomes free. If it no longer exists, delete the IP object that still holds {ip}. Otherwise give one of the two another address in annotation ovn.kubernetes.io/ip_address.'
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <its ip object>', if: 'only if {holder} no longer exists'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'otherwise, to give one of the two another address'}
  seen: 'ip 10.16.0.9 has been allocated to [shop/db-0]'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/subnet.go
- says: 'ip {ip} is out of range'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'the fixed address {ip} that a pod asks for lies outside its Subnet'
  cure: 'Correct annotation ovn.kubernetes.io/ip_address in the pod template, or name the Subnet that holds {ip} in annotation ovn.kubernetes.io/logical_switch.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'for the pod that asks for {ip}'}
  seen: 'subnet.go:485] ip 10.17.0.9 is out of range'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/subnet.go
- says: 'has failed duplicate address detection (DAD)'
  releases: 'kube-ovn <1.14'
  lasts: true
  means: 'another machine in the network already has the IPv6 address that the pod got'
  cure: 'Find who has the address that the message names (ping it from a node of that VLAN) and take it away there, or add it to excludeIps of the Subnet. Then delete the pod, which gets another address.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if the other machine keeps the address, to add it to excludeIps'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'IPv6 address fd00::15 on interface eth0 has failed duplicate address detection (DAD)'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.13/pkg/daemon/ovs_linux.go
- says: 'IPv6 addresses in preferred state on interface {iface} after'
  releases: 'kube-ovn <1.14'
  means: 'the IPv6 address of the pod stays unconfirmed, as the node did not finish its search for a second owner in time'
  cure: 'The kubelet tries again by itself. If all pods of the node fail, look for packets that come back to their sender on the physical network, and for an overloaded ovs-vswitchd.'
  look: ['Pods kube-system app=ovs']
  seen: 'failed to find non-link-local IPv6 addresses in preferred state on interface eth0 after 20 retries'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.13/pkg/daemon/ovs_linux.go
- says: '{cidr} conflict with v6 {...} cidr'
  in: ['kube-ovn', 'Subnet', 'ValidateLogicalSwitchFailed']
  lasts: true
  means: 'the range {cidr} of a Subnet lies in addresses that are reserved for another use'
  cure: 'Choose another IPv6 range in cidrBlock of the Subnet, such as one that begins with fd00 and that nothing else uses.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'fe80:1::/64 conflict with v6 link local cidr fe80::/10'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/net.go
- says: 'CIDRBlock: "{cidr}" format error'
  lasts: true
  means: 'a Subnet has the range {cidr}, which Kube-OVN cannot read'
  cure: 'Write cidrBlock of the Subnet as address and mask, such as 10.16.0.0/16; for two IP families the IPv4 range, a comma and the IPv6 range, without blanks.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'CIDRBlock: "10.16.0.0/16;fd00::/112" format error'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'CIDRBlock: {cidr} formal error'
  lasts: true
  means: 'a Subnet has the range {cidr}, which Kube-OVN cannot read'
  cure: 'Write cidrBlock of the Subnet as address and mask, such as 10.16.0.0/16; for two IP families the IPv4 range, a comma and the IPv6 range, without blanks.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'CIDRBlock: 10.16.0.0/16;fd00::/112 formal error'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/util/validator.go
- says: 'subnet {subnet} cidr {cidr} is invalid'
  unless: 'is invalid, due to'
  lasts: true
  means: 'the range {cidr} of Subnet {subnet} is not a valid one, so the Subnet gives no addresses'
  cure: 'Correct cidrBlock of Subnet {subnet}; two ranges for dual stack are separated by a comma without blanks. If no pod uses the Subnet, it can also be deleted.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'failed to format subnet storage, subnet storage cidr 10.20.0.0/33 is invalid'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/subnet.go
- says: 'subnet {subnet} Spec.GatewayNode field must be specified for centralized gateway type'
  means: 'the Subnet has a central gateway but names no node for it'
  cure: 'Set gatewayNode of the Subnet to one or more nodes, or gatewayType to distributed.'
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayNode":"<nodes>"}}''', if: 'to name gateway nodes'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gatewayType":"distributed"}}''', if: 'or, so that each node is the gateway of its own pods'}
  seen: 'subnet storage Spec.GatewayNode field must be specified for centralized gateway type'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/controller/subnet.go
- says: 'subnet {cidr} is configured with /32 netmask'
  lasts: true
  means: 'the subnet has the range {cidr}, which holds a single address'
  cure: 'Give the subnet a larger range in cidrBlock, /30 or more, and a gateway within it.'
  look: ['Subnet/{subnet} spec.cidrBlock', 'Subnet/{subnet} spec.gateway']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet 10.16.0.1/32 is configured with /32 netmask'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.13/pkg/util/validator.go
- says: 'wait default/join subnet ready error'
  means: 'the default or the join subnet is not valid, so kube-ovn-controller does not start its work'
  cure: 'Correct the range of Subnet ovn-default or join, whose conditions name the conflict: mostly with nodes, services or another subnet. The controller then starts by itself.'
  look: ['Subnet/ovn-default status.conditions.*.message', 'Subnet/join status.conditions.*.message']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io ovn-default', if: 'if the conflict is that of the default subnet, and no pod has an address of it yet'}
  - {changes: 'kubectl edit subnets.kubeovn.io join', if: 'if it is that of join'}
  seen: 'wait default/join subnet ready error: timed out waiting for the condition'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.12/pkg/controller/controller.go
- says: 'ip {ip} in excludeIps is not a valid address'
  lasts: true
  means: 'excludeIps of a Subnet holds {ip}, which is no address, so the Subnet is not taken over'
  cure: 'Write single addresses without mask into excludeIps, and ranges with two dots: 10.16.0.10..10.16.0.20.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'ip 10.16.0.10-10.16.0.20 in excludeIps is not a valid address'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'subnet exclude ip {ip} can not contain upper case'
  lasts: true
  means: 'an IPv6 address in an object of Kube-OVN is written in capital letters, which Kube-OVN refuses'
  cure: 'Write the address that the message names in small letters: fd00::a instead of fd00::A.'
  look: ['Subnet/{subnet} spec.excludeIps']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'subnet exclude ip FD00::A can not contain upper case'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'vip {vip} conflicts with subnet {subnet} cidr'
  lasts: true
  means: 'spec.vips of Subnet {subnet} names {vip}, which lies outside its range'
  cure: 'Take {vip} out of spec.vips of Subnet {subnet}, or write an address from its cidrBlock there.'
  look: ['Subnet/{subnet} spec.vips', 'Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'vip 10.17.0.9 conflicts with subnet storage cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'match ips {ips} is not ip or ipcidr'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of a Subnet names {ips}, which Kube-OVN cannot read'
  cure: 'Write addresses or ranges with a mask into srcIPs and dstIPs of the rule, with commas and without blanks: 10.0.0.0/28,10.1.0.5.'
  look: ['Subnet/{subnet} spec.natOutgoingPolicyRules']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'validate nat policy rules src ips 10.0.0.1-10.0.0.9 failed with err match ips 10.0.0.1-10.0.0.9 is not ip or ipcidr'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'match ips {ips} protocol is not consistent'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of a Subnet mixes IPv4 and IPv6 addresses'
  cure: 'Make two rules of it, one for IPv4 and one for IPv6. srcIPs and dstIPs of a rule must be of the same family.'
  look: ['Subnet/{subnet} spec.natOutgoingPolicyRules']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'match ips 10.0.0.5,fd00::5 protocol is not consistent'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'Match.SrcIPS protocol {one} not equal to Match.DstIPs protocol {other}'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of a Subnet mixes IPv4 and IPv6 addresses'
  cure: 'Make two rules of it, one for IPv4 and one for IPv6. srcIPs and dstIPs of a rule must be of the same family.'
  look: ['Subnet/{subnet} spec.natOutgoingPolicyRules']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'Match.SrcIPS protocol IPv4 not equal to Match.DstIPs protocol IPv6'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'dual subnet {subnet} invalid gw {gateway}'
  lasts: true
  means: 'Subnet {subnet} has IPv4 and IPv6 but only the gateway {gateway}, so it gives no addresses'
  cure: 'Write both gateways into gateway of Subnet {subnet}, the IPv4 one first, with a comma between them.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'dual subnet storage invalid gw 10.16.0.1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/ipam.go
- says: 'invalid IP address "{range}"'
  in: ['IPPool', 'UpdateIPAMFailed', 'ReconcileAddressSetFailed']
  lasts: true
  means: 'an IPPool names {range}, which is no address, so it gives no addresses to pods'
  cure: 'Write ranges with two dots (10.16.0.10..10.16.0.20), or as address with mask, into spec.ips of the IPPool.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io <name>', if: 'for the pool with {range}'}
  seen: 'Warning UpdateIPAMFailed invalid IP address "10.16.0.10-10.16.0.20"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/ip.go
- says: 'invalid ip range "{range}": {first} is greater than {last}'
  lasts: true
  means: 'the range {range} of an IPPool or in excludeIps of a Subnet ends before it begins'
  cure: 'Write the smaller address first: {last}..{first}.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io <name>', if: 'if the range is that of a pool'}
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}', if: 'if it stands in excludeIps'}
  seen: 'invalid ip range "10.16.0.20..10.16.0.10": 10.16.0.20 is greater than 10.16.0.10'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ipam/ip_range_list.go
- says: 'range "{range}" start is greater than end'
  lasts: true
  means: 'the range {range} of an IPPool ends before it begins'
  cure: 'Write the smaller address first in spec.ips of the IPPool.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io <name>', if: 'for the pool with {range}'}
  seen: 'invalid IP pool: range "10.16.0.20..10.16.0.10" start is greater than end'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/ippool.go
- says: 'range "{range}" mixes IPv4 and IPv6 addresses'
  lasts: true
  means: 'the range {range} of an IPPool begins with an IPv4 and ends with an IPv6 address, or the other way round'
  cure: 'Write one range for each IP family into spec.ips of the IPPool.'
  run:
  - {changes: 'kubectl edit ippools.kubeovn.io <name>', if: 'for the pool with {range}'}
  seen: 'range "10.16.0.10..fd00::20" mixes IPv4 and IPv6 addresses'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/ippool.go
- says: 'ip {name} {field} can not change'
  lasts: true
  means: 'somebody changed {field} in the IP object {name}, which is fixed once the address is given out'
  cure: 'Write the former value back; the pod keeps its address. For another address correct annotation ovn.kubernetes.io/ip_address in the pod template and let the pod be made again.'
  run:
  - {changes: 'kubectl edit ips.kubeovn.io {name}'}
  seen: 'ip db-0.shop v4IPAddress can not change'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ip.go
- says: 'podType {type} is not supported'
  lasts: true
  means: 'an IP object that was made by hand names the kind {type}, for which no address can be kept'
  cure: 'Leave podType of the IP object empty, or set it to StatefulSet or VirtualMachine. For pods of a Deployment name the addresses in annotation ovn.kubernetes.io/ip_pool of the pod template.'
  run:
  - {changes: 'kubectl patch ips.kubeovn.io <name> --type merge -p ''{"spec":{"podType":null}}''', if: 'to leave podType empty'}
  seen: 'podType Deployment is not supported'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ip.go
- says: 'not support change {...} of vip'
  lasts: true
  means: 'somebody changed the address of a Vip, which is not possible afterwards'
  cure: 'Write the former address back into its spec; the status tells it. For another address make a new Vip, let the pods use that, and then delete the old one.'
  run:
  - {changes: 'kubectl edit vips.kubeovn.io <name>', if: 'to write the address of its status back'}
  seen: 'not support change v4 ip of vip'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vip.go
- says: 'failed to create vip ''{vip}'', subnet should be set'
  lasts: true
  means: 'Vip {vip} does not say from which Subnet it takes its address'
  cure: 'Set spec.subnet of Vip {vip} to the Subnet of the pods that shall share the address.'
  run:
  - {changes: 'kubectl patch vips.kubeovn.io {vip} --type merge -p ''{"spec":{"subnet":"<subnet>"}}''', if: 'with the Subnet of the pods that share the address'}
  seen: 'failed to create vip ''db'', subnet should be set'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vip.go
- says: 'invalid node local dns ip: "{ip}"'
  lasts: true
  means: 'Kube-OVN was told {ip} as the address of the DNS cache on the nodes, which is no address, and kube-ovn-controller ends'
  cure: 'Write plain addresses with commas into networking.NODE_LOCAL_DNS_IP (chart v1), networking.nodeLocalDnsIp (chart v2) or NODE_LOCAL_DNS_IP (install.sh), and apply it again.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.NODE_LOCAL_DNS_IP=<address>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.nodeLocalDnsIp=<address>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct --node-local-dns-ip'}
  seen: 'invalid node local dns ip: "169.254.25.10/32"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/net.go
- says: 'node dns ip {ip} is not valid ip'
  lasts: true
  means: 'Kube-OVN was told {ip} as the address of the DNS cache on the nodes, which is no address, and kube-ovn-controller ends'
  cure: 'Write plain addresses with commas into networking.NODE_LOCAL_DNS_IP (chart v1), networking.nodeLocalDnsIp (chart v2) or NODE_LOCAL_DNS_IP (install.sh), and apply it again.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.NODE_LOCAL_DNS_IP=<address>', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.nodeLocalDnsIp=<address>', if: 'with chart v2'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct --node-local-dns-ip'}
  seen: 'node dns ip 169.254.25.10/32 is not valid ip'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.12/pkg/util/net.go
- says: '--leader-elect-lease-duration must be greater than'
  lasts: true
  means: 'the times for the choice of the leading kube-ovn-controller contradict each other, so it does not start'
  cure: 'Set leaderElection of kube-ovn-controller in the values of the chart so that leaseDuration is the longest and renewDeadline is more than 1.2 times retryPeriod; or leave them empty for 30s, 20s and 6s.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set kube-ovn-controller.leaderElection.leaseDuration=30s --set kube-ovn-controller.leaderElection.renewDeadline=20s --set kube-ovn-controller.leaderElection.retryPeriod=6s', if: 'with chart v1, for the defaults'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm'}
  seen: 'failed to parse config: --leader-elect-lease-duration must be greater than --leader-elect-renew-deadline'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/config.go
- says: '--leader-elect-renew-deadline must be greater than'
  lasts: true
  means: 'the times for the choice of the leading kube-ovn-controller contradict each other, so it does not start'
  cure: 'Set leaderElection of kube-ovn-controller in the values of the chart so that leaseDuration is the longest and renewDeadline is more than 1.2 times retryPeriod; or leave them empty for 30s, 20s and 6s.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set kube-ovn-controller.leaderElection.leaseDuration=30s --set kube-ovn-controller.leaderElection.renewDeadline=20s --set kube-ovn-controller.leaderElection.retryPeriod=6s', if: 'with chart v1, for the defaults'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm'}
  seen: '--leader-elect-renew-deadline must be greater than --leader-elect-retry-period multiplied by 1.2'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/config.go
- says: 'unsupported TLS cipher suite: {suite}'
  lasts: true
  means: 'the settings of Kube-OVN name the cipher {suite}, which it does not know by this name'
  cure: 'Write the names of the language Go into TLS_CIPHER_SUITES (chart v1, install.sh) or tlsCipherSuites (chart v2), such as TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384, or leave it empty.'
  run:
  - {reads: 'helm -n kube-system get values kube-ovn -o yaml > kube-ovn-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> -f kube-ovn-values.yaml', if: 'with the corrected file'}
  seen: 'invalid cipher suite ECDHE-RSA-AES256-GCM-SHA384: unsupported TLS cipher suite: ECDHE-RSA-AES256-GCM-SHA384'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/metrics/server.go
- says: 'insecure cipher suite: {suite}'
  lasts: true
  means: 'the settings of Kube-OVN name the cipher {suite}, which is no longer safe and is refused'
  cure: 'Take it out of TLS_CIPHER_SUITES (chart v1, install.sh) or tlsCipherSuites (chart v2).'
  run:
  - {reads: 'helm -n kube-system get values kube-ovn -o yaml > kube-ovn-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> -f kube-ovn-values.yaml', if: 'with the corrected file'}
  seen: 'insecure cipher suite: TLS_RSA_WITH_RC4_128_SHA'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/metrics/server.go
- says: 'unsupported TLS version: {version}'
  lasts: true
  means: 'the settings of Kube-OVN name the TLS version {version}, which does not exist for it'
  cure: 'Set TLS_MIN_VERSION and TLS_MAX_VERSION (chart v1, install.sh) or tlsMinVersion and tlsMaxVersion (chart v2) to TLS12 or TLS13, or leave them empty.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.TLS_MIN_VERSION=TLS12 --set networking.TLS_MAX_VERSION=TLS13', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.tlsMinVersion=TLS12 --set networking.tlsMaxVersion=TLS13', if: 'with chart v2'}
  seen: 'unsupported TLS version: 1.4'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/metrics/server.go
- says: 'ovn-monitor failed to reconnect db socket finally'
  means: 'kube-ovn-monitor runs on a node where no ovn-central pod runs, and finds no database there'
  cure: 'Bring the ovn-central pod of that node to Ready. The pod only collects measurements: the network of the other pods does not depend on it.'
  look: ['Pods kube-system app=ovn-central']
  seen: 'worker-1: ovn-monitor failed to reconnect db socket finally'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovnmonitor/exporter.go
- says: 'failed to sign certificate request; context'
  means: 'nobody has signed the certificate with which this node encrypts the traffic between nodes (IPsec) in time'
  cure: 'Bring kube-ovn-controller to Ready, which signs the certificates; it must run with --enable-ovn-ipsec=true as kube-ovn-cni does (func.ENABLE_OVN_IPSEC in chart v1, features.enableOvnIpsec in chart v2). If cert-manager signs them, look whether its Issuer kube-ovn exists and is Ready.'
  look: ['Pods kube-system app=kube-ovn-controller']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_OVN_IPSEC=true', if: 'if the controller runs without the flag, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set features.enableOvnIpsec=true', if: 'with chart v2'}
  seen: 'failed to sign certificate request; context deadline exceeded'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ipsec.go
- says: 'unable to sign certificate after {seconds} seconds'
  means: 'nobody has signed the certificate with which this node encrypts the traffic between nodes (IPsec) in time'
  cure: 'Bring kube-ovn-controller to Ready, which signs the certificates; it must run with --enable-ovn-ipsec=true as kube-ovn-cni does (func.ENABLE_OVN_IPSEC in chart v1, features.enableOvnIpsec in chart v2). If cert-manager signs them, look whether its Issuer kube-ovn exists and is Ready.'
  look: ['Pods kube-system app=kube-ovn-controller']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_OVN_IPSEC=true', if: 'if the controller runs without the flag, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set features.enableOvnIpsec=true', if: 'with chart v2'}
  seen: 'unable to sign certificate after 30 seconds'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/daemon/ipsec.go
- says: 'Unable to decode CA certificate for'
  lasts: true
  means: 'Secret ovn-ipsec-ca is damaged, from which Kube-OVN signs the certificates for the encryption between nodes'
  cure: 'Restore Secret ovn-ipsec-ca from a copy. Without one delete it, and restart Deployment kube-ovn-controller, which makes a new one; then delete the kube-ovn-cni pods, one node after the other.'
  run:
  - {changes: 'kubectl -n kube-system replace -f <copy of the secret>', if: 'if there is a copy'}
  - {changes: 'kubectl -n kube-system delete secret ovn-ipsec-ca', if: 'only without one'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'after the deletion'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName=<node>', if: 'then, one node after the other'}
  seen: 'CorruptCACert: Unable to decode CA certificate for kubeovn.io/signer: certificate PEM block type must be CERTIFICATE'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/signer.go
- says: 'failed to add route {...}Gateway:{...}: network is unreachable'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: 'an additional route of a pod names a gateway that does not lie in the range of the pod'
  cure: 'Write a gateway from the Subnet of the pod into the annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes) or into routes of the NetworkAttachmentDefinition. The pod runs, but without this route.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'if the route stands in the annotation'}
  - {changes: 'kubectl -n <namespace> edit network-attachment-definitions <name>', if: 'if it stands in the definition of the network'}
  seen: 'failed to add route {Destination:10.0.0.0/8 Gateway:10.17.0.1}: network is unreachable'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'failed to set name of link {nic} to {target}: file exists'
  lasts: true
  means: 'Kube-OVN shall rename the network card {nic} to {target} (exchangeLinkName), but this node already has an interface of that name'
  cure: 'See on the node with ip -d link who made {target}, and take it away there, if nothing uses it. Have a second way into the node: {nic} may be down now. Then delete the kube-ovn-cni pod of the node.'
  run:
  - {disrupts: 'ip link delete {target}', on: '{node}', if: 'if nothing uses {target}, with a second way into the node'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  - {reads: 'ip -d link show {target}', on: '{node}'}
  seen: 'failed to set name of link eth1 to br-storage: file exists'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/init_linux.go
- says: 'cannot find volume {volume} in pod {pod}'
  lasts: true
  means: 'the network of pod {pod} uses a socket in the volume {volume}, which the pod does not have'
  cure: 'Add a volume {volume} of kind emptyDir to the pod template, or correct vhost_user_socket_volume_name in the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'to add the volume to {pod}'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to correct the name of the volume'}
  seen: 'cannot find volume vhostuser-sockets in pod vm-1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/handler_linux.go
- says: 'can not found volume {volume} in pod {pod}'
  lasts: true
  means: 'the network of pod {pod} uses a socket in the volume {volume}, which the pod does not have'
  cure: 'Add a volume {volume} of kind emptyDir to the pod template, or correct vhost_user_socket_volume_name in the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'to add the volume to {pod}'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'or, to correct the name of the volume'}
  seen: 'can not found volume vhostuser-sockets in pod vm-1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/pkg/daemon/handler_linux.go
- says: 'htb qos with higher priority exists for pod {pod}, conflict with netem qos config'
  lasts: true
  means: 'pod {pod} has a limit of its rate and also a delay or loss in its annotations, which exclude each other'
  cure: 'Leave either ingress_rate and egress_rate, or latency, jitter, loss and limit in the annotations of the pod. The limit of the rate is in force now.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'for {pod}'}
  seen: 'htb qos with higher priority exists for pod shop/db-0, conflict with netem qos config, please delete htb qos first'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovs/ovs-vsctl_linux.go
- says: 'IPVersion should be ''ipv4'' or ''ipv6'''
  lasts: true
  means: 'a rule of a SecurityGroup has no valid ipVersion, so the changed rules of the group are not in force'
  cure: 'Set ipVersion of each rule in the SecurityGroup to ipv4 or ipv6, in small letters.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'IPVersion should be ''ipv4'' or ''ipv6'''
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'priority ''{priority}'' is not in the range of {lowest} to {highest}'
  lasts: true
  means: 'a rule of a SecurityGroup has the priority {priority}, which this release does not allow, so the changed rules of the group are not in force'
  cure: 'Give the rule a priority from {lowest} to {highest}.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'priority ''300'' is not in the range of 1 to 200'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'portRange is out of range'
  lasts: true
  means: 'a rule of a SecurityGroup for tcp or udp has no valid range of ports, so the changed rules of the group are not in force'
  cure: 'Set portRangeMin and portRangeMax of each rule for tcp or udp, from 1 to 65535 and the smaller one first. For all ports write 1 and 65535.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'portRange is out of range'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'portRange err, range Minimum value greater than maximum value'
  lasts: true
  means: 'a rule of a SecurityGroup for tcp or udp has no valid range of ports, so the changed rules of the group are not in force'
  cure: 'Set portRangeMin and portRangeMax of each rule for tcp or udp, from 1 to 65535 and the smaller one first. For all ports write 1 and 65535.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'portRange err, range Minimum value greater than maximum value'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'not support sgRemoteType ''{type}'''
  lasts: true
  means: 'a rule of a SecurityGroup has the remoteType {type}, which does not exist, so the changed rules of the group are not in force'
  cure: 'Set remoteType to address, with an address or range in remoteAddress, or to securityGroup, with its name in remoteSecurityGroup.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'not support sgRemoteType ''cidr'''
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'failed to get remote sg ''{group}'''
  lasts: true
  means: 'a rule of a SecurityGroup points to SecurityGroup {group}, which does not exist, so the changed rules are not in force'
  cure: 'Create SecurityGroup {group}, or correct remoteSecurityGroup in the rule.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create SecurityGroup {group}'}
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'or, to correct remoteSecurityGroup'}
  seen: 'failed to get remote sg ''web'', securitygroup.kubeovn.io "web" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'invalid ip address ''{address}'''
  in: ['kube-ovn-controller']
  lasts: true
  means: 'a rule of a SecurityGroup names {address}, which is no address and no range, so the changed rules of the group are not in force'
  cure: 'Write one address or one range with mask into remoteAddress and localAddress of the rule. For several make several rules.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'invalid ip address ''10.16.0.300'''
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'invalid CIDR ''{address}'''
  in: ['kube-ovn-controller']
  lasts: true
  means: 'a rule of a SecurityGroup names {address}, which is no address and no range, so the changed rules of the group are not in force'
  cure: 'Write one address or one range with mask into remoteAddress and localAddress of the rule. For several make several rules.'
  run:
  - {changes: 'kubectl edit security-groups.kubeovn.io <name>', if: 'for the group with that rule'}
  seen: 'invalid CIDR ''10.16.0.0/33'''
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/security_group.go
- says: 'invalid next hop ip'
  lasts: true
  means: 'a route of a Vpc names a next hop that is no address, so the Vpc is not set up further'
  cure: 'Write an address without mask into nextHopIP of each entry of staticRoutes and policyRoutes of the Vpc.'
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io <name>', if: 'for the Vpc with that route'}
  seen: 'failed to format vpc shop: invalid next hop ip "10.0.0.1/24"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc.go
- says: 'unknown policy type:'
  lasts: true
  means: 'a static route of a Vpc has a policy that does not exist, so the Vpc is not set up further'
  cure: 'Set policy of the route to policyDst, to choose by the destination, or to policySrc, to choose by the source.'
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io <name>', if: 'for the Vpc with that route'}
  seen: 'failed to format vpc shop: unknown policy type: "dst"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc.go
- says: 'unknown policy action: {action}'
  lasts: true
  means: 'a policy route of a Vpc has the action {action}, which does not exist'
  cure: 'Set action of the entry in policyRoutes to allow, drop or reroute.'
  run:
  - {changes: 'kubectl edit vpcs.kubeovn.io <name>', if: 'for the Vpc with that route'}
  seen: 'unknown policy action: forward'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/util/validator.go
- says: 'subnet {subnet} has no gateway configuration'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'Subnet {subnet}, by which the default VPC reaches the outside, has no gateway'
  cure: 'Set gateway of Subnet {subnet} to the router of the physical network, or external-gw-addr in ConfigMap ovn-external-gw-config.'
  look: ['Subnet/{subnet} spec.cidrBlock', 'ConfigMap/ovn-external-gw-config data.external-gw-addr']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"gateway":"<address>"}}''', if: 'with the router of the physical network'}
  seen: 'subnet external has no gateway configuration'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc.go
- says: 'ecmp route with bfd for HA, which need two lsp type eips at least, has {count}'
  lasts: true
  means: 'a VPC shall spread its way out over several nodes (enableBfd and enableEcmp), but only {count} node is prepared for it'
  cure: 'Label at least two nodes ovn.kubernetes.io/node-ext-gw=true and wait until they have an OvnEip, or set enableEcmp of the Subnet to false.'
  run:
  - {changes: 'kubectl label node <node> ovn.kubernetes.io/node-ext-gw=true --overwrite', if: 'for two nodes or more'}
  - {changes: 'kubectl patch subnets.kubeovn.io <name> --type merge -p ''{"spec":{"enableEcmp":false}}''', if: 'or, to do without'}
  seen: 'ecmp route with bfd for HA, which need two lsp type eips at least, has 1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/subnet.go
- says: 'invalid static loadbalancerIP {ip} for svc {service}'
  lasts: true
  means: 'Service {service} asks for the address {ip}, which is none'
  cure: 'Correct spec.loadBalancerIP of Service {service} to a free address of its external Subnet, or leave it out.'
  run:
  - {changes: 'kubectl -n <namespace> edit service {service}', if: 'to correct or remove loadBalancerIP'}
  seen: 'Warning ValidateSvcFailed invalid static loadbalancerIP 10.0.0.300 for svc web'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/service_lb.go
- says: 'the provider name should {...} of name and namespace'
  lasts: true
  means: 'a Service of type LoadBalancer does not name its external network in the form that Kube-OVN reads'
  cure: 'Write NAME.NAMESPACE of the NetworkAttachmentDefinition into annotation ovn.kubernetes.io/attachmentprovider of the Service.'
  run:
  - {changes: 'kubectl -n <namespace> annotate service <service> ovn.kubernetes.io/attachmentprovider=<name>.<its namespace> --overwrite', if: 'with name and namespace of the definition'}
  seen: 'the provider name should consist of name and namespace'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/service_lb.go
- says: '{ip} is used by the other fip {fip}'
  lasts: true
  means: 'the external address {ip} already leads to another pod by the rule {fip}'
  cure: 'Make another address (OvnEip or IptablesEIP) for the new rule, or delete {fip} if it is not needed any more. To share one address by ports use DNAT rules.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with another address for the new rule'}
  - {changes: 'kubectl delete <ovn-fips or iptables-fip-rules> {fip}', if: 'or, if {fip} is not needed any more'}
  seen: '192.168.10.50 is used by the other fip db'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ovn_fip.go
- says: '{ip} is using by the other fip {fip}'
  lasts: true
  means: 'the external address {ip} already leads to another pod by the rule {fip}'
  cure: 'Make another address (OvnEip or IptablesEIP) for the new rule, or delete {fip} if it is not needed any more. To share one address by ports use DNAT rules.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with another address for the new rule'}
  - {changes: 'kubectl delete <ovn-fips or iptables-fip-rules> {fip}', if: 'or, if {fip} is not needed any more'}
  seen: '192.168.10.50 is using by the other fip db'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.15/pkg/controller/ovn_fip.go
- says: 'ovn nat {nat} can not use type lsp eip {eip}'
  lasts: true
  means: 'the rule {nat} names the address {eip}, which belongs to a gateway node'
  cure: 'Create an OvnEip with type nat and name it in the rule.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with an OvnEip of type nat, and the rule that names it'}
  seen: 'ovn nat db can not use type lsp eip worker-1'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ovn_fip.go
- says: 'not support change {...} for dnat {rule}'
  lasts: true
  means: 'somebody changed the OvnDnatRule {rule}, which is not possible afterwards; the old rule stays in force'
  cure: 'Delete {rule} and create it with the new values; connections to it break for that moment.'
  run:
  - {reads: 'kubectl get ovn-dnat-rules.kubeovn.io {rule} -o yaml > {rule}.yaml'}
  - {changes: 'kubectl replace --force -f {rule}.yaml', if: 'with the new values and without status in the file (connections break for a moment)'}
  seen: 'not support change internal port for dnat web'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ovn_dnat.go
- says: 'not support change {...} for ovn fip {rule}'
  lasts: true
  means: 'somebody changed the OvnFip {rule}, which is not possible afterwards; the old rule stays in force'
  cure: 'Delete {rule} and create it with the new values; connections to it break for that moment.'
  run:
  - {reads: 'kubectl get ovn-fips.kubeovn.io {rule} -o yaml > {rule}.yaml'}
  - {changes: 'kubectl replace --force -f {rule}.yaml', if: 'with the new values and without status in the file (connections break for a moment)'}
  seen: 'not support change eip for ovn fip db'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ovn_fip.go
- says: 'lanIP {ip} is not in the range of subnet {subnet}'
  lasts: true
  means: 'a VpcNatGateway shall get the address {ip}, which does not lie in its Subnet {subnet}'
  cure: 'Set lanIp of the VpcNatGateway to a free address of Subnet {subnet}.'
  look: ['Subnet/{subnet} status.v4availableIPrange']
  run:
  - {changes: 'kubectl edit vpc-nat-gateways.kubeovn.io <name>', if: 'to correct lanIp'}
  seen: 'lanIP 10.0.2.254 is not in the range of subnet net1, cidr 10.0.1.0/24'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/webhook/vpc_nat_gateway.go
- says: 'subnet {subnet} does not support ipv4'
  lasts: true
  means: 'the NAT gateway gives out IPv4 addresses only, but its external Subnet {subnet} has none'
  cure: 'Name a Subnet with an IPv4 range in externalSubnet of the IptablesEIP, and in externalSubnets of the VpcNatGateway.'
  look: ['Subnet/{subnet} spec.cidrBlock']
  run:
  - {changes: 'kubectl edit iptables-eips.kubeovn.io <name>', if: 'to correct externalSubnet'}
  - {changes: 'kubectl edit vpc-nat-gateways.kubeovn.io <name>', if: 'and externalSubnets'}
  seen: 'subnet ovn-vpc-external-network does not support ipv4'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc_nat_gw_eip.go
- says: 'parameter "enable-vpc-nat-gw" in ConfigMap "{config}" not true'
  lasts: true
  means: 'the NAT gateways of Kube-OVN are switched off'
  cure: 'Set enable-vpc-nat-gw to "true" in ConfigMap {config} of namespace kube-system.'
  look: ['ConfigMap/{config} data.enable-vpc-nat-gw']
  run:
  - {changes: 'kubectl -n kube-system patch configmap {config} --type merge -p ''{"data":{"enable-vpc-nat-gw":"true"}}'''}
  seen: 'parameter "enable-vpc-nat-gw" in ConfigMap "ovn-vpc-nat-gw-config" not true'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/webhook/vpc_nat_gateway.go
- says: 'vpc-dns {...} should be set'
  lasts: true
  means: 'the DNS servers for VPCs lack a setting, so pods in these VPCs resolve no names'
  cure: 'Set coredns-vip to a free address for the service and coredns-image to the image of CoreDNS in ConfigMap vpc-dns-config of namespace kube-system.'
  look: ['ConfigMap/vpc-dns-config data.coredns-vip', 'ConfigMap/vpc-dns-config data.coredns-image']
  run:
  - {changes: 'kubectl -n kube-system edit configmap vpc-dns-config'}
  seen: 'vpc-dns corednsVip should be set'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc_dns.go
- says: 'failed to add or update vpc-dns, not enabled'
  lasts: true
  means: 'a VpcDns was created, but the DNS servers for VPCs are switched off'
  cure: 'Set enable-vpc-dns to "true" in ConfigMap vpc-dns-config of namespace kube-system.'
  look: ['ConfigMap/vpc-dns-config data.enable-vpc-dns']
  run:
  - {changes: 'kubectl -n kube-system patch configmap vpc-dns-config --type merge -p ''{"data":{"enable-vpc-dns":"true"}}'''}
  seen: 'failed to add or update vpc-dns, not enabled'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc_dns.go
- says: 'IPPool are mutually exclusive'
  lasts: true
  means: 'a VpcEgressGateway names its addresses twice, as a list and as an IPPool'
  cure: 'Leave either internalIPs or internalIPPool, and either externalIPs or externalIPPool in the VpcEgressGateway.'
  run:
  - {changes: 'kubectl -n <namespace> edit vpc-egress-gateways.kubeovn.io <name>', if: 'to leave the lists or the pools'}
  seen: 'internalIPs and internalIPPool are mutually exclusive'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc_egress_gateway.go
- says: 'subnet "{actual}" of {...} IPPool "{pool}" does not match {...} subnet "{wanted}"'
  lasts: true
  means: 'a VpcEgressGateway takes addresses from IPPool {pool}, which belongs to Subnet {actual} and not to {wanted}'
  cure: 'Name an IPPool of Subnet {wanted} in the VpcEgressGateway.'
  run:
  - {changes: 'kubectl -n <namespace> edit vpc-egress-gateways.kubeovn.io <name>', if: 'to name an IPPool of Subnet {wanted}'}
  seen: 'subnet "net2" of internal IPPool "gw" does not match internal subnet "net1"'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/vpc_egress_gateway.go
- says: 'DNS name resolver is enabled but ANP support is disabled'
  lasts: true
  means: 'policies by domain names need AdminNetworkPolicy, which is switched off'
  cure: 'Set func.ENABLE_ANP (chart v1) or ENABLE_ANP (install.sh) to true, or switch ENABLE_DNS_NAME_RESOLVER off.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_ANP=true', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to correct --enable-anp or --enable-dns-name-resolver'}
  seen: 'DNS name resolver is enabled but ANP support is disabled, DNSNameResolver resources will not take effect'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/controller.go
- says: 'at most {most} rules can be create in anp ingress/egress'
  lasts: true
  means: 'an AdminNetworkPolicy has more than {most} rules for one direction, so it is not in force'
  cure: 'Spread the rules over several AdminNetworkPolicy objects with priorities of their own.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with the rules spread over several policies'}
  seen: 'at most 100 rules can be create in anp ingress/egress, ingress rules num 120 and egress rules num 2 in anp shop'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/admin_network_policy.go
- says: 'two same-name chassises in one db is insane'
  lasts: true
  means: 'two clusters that OVN connects have the same name (az-name)'
  cure: 'Give each cluster its own az-name in its ConfigMap ovn-ic-config. Then take the old entry out of the common database with clean-ic-az-db.sh of Kube-OVN.'
  look: ['ConfigMap/ovn-ic-config data.az-name']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-ic-config --type merge -p ''{"data":{"az-name":"<name>"}}''', if: 'in one of the two clusters'}
  seen: 'two same-name chassises in one db is insane'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/ovs/ovn-ic-sbctl.go
- says: 'invalid neighbor{...}address format: {address}'
  lasts: true
  means: 'kube-ovn-speaker was told the BGP neighbour {address}, which is no address of the right IP family'
  cure: 'Write plain addresses with commas into --neighbor-address (IPv4) or --neighbor-ipv6-address of DaemonSet kube-ovn-speaker.'
  look: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-speaker'}
  seen: 'invalid neighbor-address format: 10.0.0.1/24'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/speaker/config.go
- says: 'the bgp holdtime must be in the range'
  lasts: true
  means: 'kube-ovn-speaker was told a hold time that BGP does not allow, and does not start'
  cure: 'Set --holdtime of DaemonSet kube-ovn-speaker to at least 3s, with the unit; 90s is usual.'
  look: ['DaemonSet/kube-ovn-speaker spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-speaker'}
  seen: 'the bgp holdtime must be in the range 3s to 65536s'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/speaker/config.go
- says: 'iface {iface} is down'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: 'the interface {iface}, which the annotation of this node names for its tunnels, is down, so its pods reach no other node'
  cure: 'Bring {iface} up on the node (ip link set {iface} up) and look at its cable and switch port. Or name another interface in annotation ovn.kubernetes.io/tunnel_interface of the Node.'
  run:
  - {changes: 'ip link set {iface} up', on: '{node}'}
  - {changes: 'kubectl annotate node {node} ovn.kubernetes.io/tunnel_interface=<interface> --overwrite', if: 'or, to name another interface'}
  - {reads: 'ip -br link', on: '{node}'}
  seen: 'iface bond1 is down'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/controller_linux.go
- says: 'iface {iface} has no ip address'
  in: ['kube-ovn-cni', 'cni-server']
  means: 'interface {iface}, which carries the tunnels of Kube-OVN, has no address on this node'
  cure: 'Give {iface} its address (after a reboot often the bond or VLAN comes up too late), or name another interface in networking.IFACE (chart v1) or agent.interface (chart v2). Then delete the kube-ovn-cni pod of this node.'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'once the interface has its address'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'iface bond1 has no ip address'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/controller_linux.go
- says: 'nic: {nic} is down, attempting to bring it up'
  means: 'the tunnel interface {nic} of this node was taken down, which cuts its pods off from those of other nodes'
  cure: 'kube-ovn-cni brings it up again by itself. If the message returns, keep NetworkManager, systemd-networkd and other network tools of the node away from {nic}.'
  run:
  - {changes: 'nmcli device set {nic} managed no', on: '{node}', if: 'if it returns, with NetworkManager, until its next start'}
  seen: 'nic: genev_sys_6081 is down, attempting to bring it up'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'invalid route destination {destination}:'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: 'an additional route of a pod goes to {destination}, which is no range, so the pod runs without this route'
  cure: 'Write a range with mask into dst and an address without mask into gw of annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes): [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}]. Then let the pod be made again.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'for the pod with that route'}
  seen: 'invalid route destination 10.0.0.0: invalid CIDR address: 10.0.0.0'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'invalid route gateway {gateway}'
  in: ['kube-ovn-cni', 'cni-server']
  lasts: true
  means: 'an additional route of a pod names the gateway {gateway}, which is no address, so the pod runs without this route'
  cure: 'Write a range with mask into dst and an address without mask into gw of annotation ovn.kubernetes.io/routes (or PROVIDER.kubernetes.io/routes): [{"dst":"10.0.0.0/8","gw":"10.16.0.254"}]. Then let the pod be made again.'
  run:
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'for the pod with that route'}
  seen: 'invalid route gateway 10.16.0.254/16'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/ovs_linux.go
- says: 'failed to generate u2o ip on subnet {subnet}'
  means: 'the underlay Subnet {subnet} shall be joined to the overlay (u2oInterconnection), but has no address for that yet'
  cure: 'See that Subnet {subnet} has a free address and kube-ovn-controller is Ready; its log names the reason after the name of the Subnet. You can name a free address in u2oInterconnectionIP. Waiting pods follow by themselves.'
  look: ['Subnet/{subnet} status.v4availableIPs', 'Pods kube-system app=kube-ovn-controller']
  run:
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"u2oInterconnectionIP":"<address>"}}''', if: 'to name a free address yourself'}
  seen: 'stage=u2o-address error=failed to generate u2o ip on subnet storage'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/handler.go
- says: 'ippool.kubeovn.io "{pool}" not found'
  means: 'the pod asks for IPPool {pool}, which does not exist'
  cure: 'Create IPPool {pool} with a range of the right Subnet, or correct annotation ovn.kubernetes.io/ip_pool in the pod template.'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create IPPool {pool}'}
  - {changes: 'kubectl -n <namespace> edit <workload of the pod>', if: 'or, to correct the annotation'}
  seen: 'failed to get ippool web: ippool.kubeovn.io "web" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/pod.go
- says: 'ovneip.kubeovn.io "{eip}" not found'
  in: ['kube-ovn-controller']
  lasts: true
  means: 'a rule for traffic to or from the outside names the OvnEip {eip}, which does not exist'
  cure: 'Create OvnEip {eip}, or correct ovnEip in the rule (OvnFip, OvnSnatRule, OvnDnatRule).'
  run:
  - {changes: 'kubectl apply -f <file>', if: 'to create OvnEip {eip}'}
  - {changes: 'kubectl edit <kind of the rule> <name>', if: 'or, to correct ovnEip'}
  seen: 'failed to get eip, ovneip.kubeovn.io "db" not found'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/controller/ovn_fip.go
- says: 'failed to parse node networks annotation'
  lasts: true
  means: 'annotation ovn.kubernetes.io/node_networks of this node is no valid JSON, so its further tunnel networks are not used'
  cure: 'Write names and addresses into the annotation as {"storage":"10.0.5.11"}, then delete the kube-ovn-cni pod of the node.'
  look: ['Node metadata.annotations.ovn\.kubernetes\.io/node_networks']
  run:
  - {changes: 'kubectl edit node {node}'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'then'}
  seen: 'failed to parse node networks annotation "storage=10.0.5.11": invalid character ''s'' looking for beginning of value'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/config.go
- says: 'skipping nat outgoing policy rule with unknown action "{action}" in subnet {subnet}'
  lasts: true
  means: 'a rule in natOutgoingPolicyRules of Subnet {subnet} has the action {action}, which does not exist, and is left out'
  cure: 'Set action of the rule to nat, to leave with the address of the node, or to forward, to keep that of the pod.'
  look: ['Subnet/{subnet} spec.natOutgoingPolicyRules']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io {subnet}'}
  seen: 'skipping nat outgoing policy rule with unknown action "masquerade" in subnet storage'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.16/pkg/daemon/gateway_linux.go
- says: 'failed to create port {port}: signal: alarm clock'
  restart_cures: true
  means: 'the northbound database of OVN takes no change any more: every ovn-nbctl of kube-ovn-controller ends at its timeout'
  cure: 'Restart ovn-central, which holds the databases: its pods may look well and still not write, for example after their disk was full. See first that the nodes where they run have room on the disk again. Pods that wait then get their addresses by themselves.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'df -h /etc/origin/ovn', on: 'a node of ovn-central', if: 'first, on each node of ovn-central'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'once all have room'}
  seen: 'failed to create port postgres-0.apps: signal: alarm clock, "2022-06-01T13:15:56Z|00001|fatal_signal|WARN|terminating with signal 14 (Alarm clock)"'
  source: https://github.com/kubeovn/kube-ovn/issues/1573
- says: 'ovn-nbctl command error: ovn-nbctl {...} in {ms>50000}ms'
  weak: true
  means: 'the northbound database of OVN does not answer in time'
  cure: 'Look at ovn-central: its pods, the disk below them, and whether its members agree on a leader. If they run and have room, restart it.'
  look: ['Pods kube-system app=ovn-central']
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment ovn-central', if: 'if its pods run and their disks have room'}
  - {reads: 'kubectl ko nb status'}
  seen: 'ovn-nbctl command error: ovn-nbctl --timeout=60 --no-wait --may-exist lsp-add ovn-default web-0.apps in 60013ms'
  source: https://github.com/kubeovn/kube-ovn/issues/1573

- says: 'kube-ovn/pkg/ipam.(*IPAM).GetSubnetIPRangeString'
  in: ['kube-ovn-controller']
  lasts: true
  releases: 'kube-ovn >=1.12.5, kube-ovn <1.15.4'
  means: 'excludeIps of a Subnet holds an entry that is neither an address nor a range, and this release of kube-ovn-controller crashes when it counts the free addresses'
  cure: 'Correct excludeIps in the Subnets: each entry is one address, such as 10.16.0.5, or a range with two dots, such as 10.16.0.5..10.16.0.9; an empty entry is wrong too. kube-ovn-controller then starts by itself. Releases from 1.15.4 do not crash over it.'
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'for the Subnet with the wrong entry'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ipam.(*IPAM).GetSubnetIPRangeString(0xc000a12000, {0xc0012f4a50, 0xb}, {0xc000d3e1e0, 0x2, 0x2})'
  source: https://github.com/kubeovn/kube-ovn/pull/6296
- says: '"iif"/"dev" not a valid ifname'
  lasts: true
  releases: 'kube-ovn >=1.14.0, kube-ovn <1.15.18'
  means: 'the VPC of a VpcEgressGateway has an IP family that its external Subnet lacks, and this release then sets up a route without an interface and gives up'
  cure: 'Upgrade Kube-OVN to 1.15.18 or later. Until then name an external Subnet in spec.externalSubnet of the VpcEgressGateway that has the same families (IPv4, IPv6 or both) as the internal one.'
  run:
  - {changes: 'kubectl -n <namespace> edit vpc-egress-gateways.kubeovn.io <name>', if: 'until the upgrade, to name another externalSubnet'}
  seen: 'Error: argument "" is wrong: "iif"/"dev" not a valid ifname'
  source: https://github.com/kubeovn/kube-ovn/pull/6963
- says: '"iif"/"dev" not a valid ifname'
  lasts: true
  releases: 'kube-ovn >=1.16.0, kube-ovn <1.16.3'
  means: 'the VPC of a VpcEgressGateway has an IP family that its external Subnet lacks, and this release then sets up a route without an interface and gives up'
  cure: 'Upgrade Kube-OVN to 1.16.3 or later. Until then name an external Subnet in spec.externalSubnet of the VpcEgressGateway that has the same families (IPv4, IPv6 or both) as the internal one.'
  run:
  - {changes: 'kubectl -n <namespace> edit vpc-egress-gateways.kubeovn.io <name>', if: 'until the upgrade, to name another externalSubnet'}
  seen: 'Error: argument "" is wrong: "iif"/"dev" not a valid ifname'
  source: https://github.com/kubeovn/kube-ovn/pull/6964
- says: 'YAML parse error on kube-ovn-v2/templates/controller/controller-deployment.yaml'
  lasts: true
  means: 'the chart kube-ovn-v2 before 1.15.9 puts the variables of controller.extraEnv in the wrong column, so Helm cannot read the result'
  cure: 'Take the chart 1.15.9 or later. Until then leave controller.extraEnv empty, and set the variables after the installation with "kubectl set env"; the next upgrade by Helm may take them back.'
  run:
  - {disrupts: 'kubectl -n kube-system set env deployment/kube-ovn-controller -c kube-ovn-controller <name>=<value>', if: 'after an installation with controller.extraEnv empty'}
  seen: 'YAML parse error on kube-ovn-v2/templates/controller/controller-deployment.yaml: error converting YAML to JSON: yaml: line 187: did not find expected key'
  source: https://github.com/kubeovn/kube-ovn/pull/6575
- says: 'OOMKilled'
  in: ['ovn-central']
  releases: 'kube-ovn >=1.12.0, kube-ovn <1.12.27'
  means: 'the databases of OVN need more memory than ovn-central may take; this release never forgets a MAC address that its routers have learned, so they grow without end'
  cure: 'Raise ovn-central.limits.memory in the chart, so that it runs again. Then let the routers forget old addresses with the command below, and upgrade Kube-OVN to 1.12.27 or later, which sets this by itself. Running pods keep their network meanwhile.'
  look: ['Deployment/ovn-central spec.template.spec.containers.*.resources.limits']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set ovn-central.limits.memory=<more>', if: 'with the chart'}
  - {disrupts: 'kubectl -n kube-system set resources deployment ovn-central -c ovn-central --limits=memory=<more>', if: 'without Helm'}
  - {changes: 'kubectl ko nbctl set logical_router ovn-cluster options:mac_binding_age_threshold=300', if: 'once ovn-central runs again'}
  seen: 'container ovn-central: last state Terminated, reason OOMKilled, exit code 137'
  source: https://github.com/kubeovn/kube-ovn/pull/4608
- says: 'failed to check annotation change for lb svc {service}: {...}not found'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn =1.13.0'
  means: 'Kube-OVN 1.13.0 takes every Service of type LoadBalancer for one of its own, but {service} is served by another program, such as MetalLB'
  cure: 'Upgrade Kube-OVN to 1.13.1 or later. Until then set --enable-lb-svc=false for kube-ovn-controller (func.ENABLE_LB_SVC in the chart) if none of your Services gets its address from Kube-OVN. The Service itself works.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set func.ENABLE_LB_SVC=false', if: 'if no Service gets its address from Kube-OVN, with the chart'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or without Helm, to set --enable-lb-svc=false'}
  seen: 'E1125 08:11:42.310000 1 service.go:350] failed to check annotation change for lb svc rook-ceph/rgw-external: deployments.apps "lb-svc-rgw-external" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/4748
- says: 'crashes: pid {pid} died, killed (Segmentation fault)'
  in: ['ovs-ovn']
  means: 'ovn-controller of this node crashed by a fault of its own and was started again; new pods there wait for their network meanwhile'
  cure: 'Nothing needs repair if it happened once: it starts again by itself. If the number before "crashes" grows, upgrade Kube-OVN to the last patch of its line, which brings a newer OVN.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  seen: '2026-05-04T08:12:31.410Z|00002|daemon_unix(monitor)|ERR|1 crashes: pid 212 died, killed (Segmentation fault), core dumped, restarting'
  source: https://github.com/openvswitch/ovs/blob/main/lib/daemon-unix.c
- says: 'subnet {subnet} cidr {cidr} is conflict with subnet'
  lasts: true
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.16.0'
  means: 'the range of Subnet {subnet} overlaps with that of another Subnet of the same VPC; this release reports that but sets the Subnet up all the same, so two pods can get one address'
  cure: 'Create no more pods in Subnet {subnet}. Give it a range of its own: make a new Subnet, move its pods there, then delete it. If it is new and unused, delete it at once. Releases from 1.16.0 do not set up such a Subnet.'
  look: ['Subnet/{subnet} status.v4usingIPs']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'if pods use it, with a new Subnet for them'}
  - {changes: 'kubectl delete subnets.kubeovn.io {subnet}', if: 'once no pod uses it'}
  seen: 'subnet storage cidr 10.16.8.0/24 is conflict with subnet ovn-default cidr 10.16.0.0/16'
  source: https://github.com/kubeovn/kube-ovn/pull/6489
- says: 'delete external bridge br-external'
  in: ['kube-ovn-cni']
  if: ['ProviderNetwork/external metadata.name']
  lasts: true
  releases: 'kube-ovn <1.16.0'
  means: 'this release takes the bridge of ProviderNetwork external for a leftover of an external gateway and deletes it, so the node can lose the address that lay on it'
  cure: 'Upgrade Kube-OVN to 1.16.0 or later. Until then give the network another name: create a ProviderNetwork that is not called external and let the Vlan name it in spec.provider. If the node has lost its address, set it on the interface again and restart the kube-ovn-cni pod of the node.'
  look: ['ProviderNetwork/external spec.defaultInterface']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a ProviderNetwork of another name'}
  - {changes: 'kubectl patch vlans.kubeovn.io <vlan> --type merge -p ''{"spec":{"provider":"<name>"}}''', if: 'then for each of its Vlans'}
  - {changes: 'ip addr add <address>/<length> dev <interface>', on: '{node}', if: 'if the node has lost its address'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=kube-ovn-cni --field-selector spec.nodeName={node}', if: 'and after that'}
  seen: 'I0304 10:12:41.220000 4120 gateway_linux.go:1551] delete external bridge br-external'
  source: https://github.com/kubeovn/kube-ovn/pull/6469
- says: 'configmaps "ovn-external-gw-config" is forbidden: User "system:serviceaccount:{sa_ns}:kube-ovn-cni" cannot'
  lasts: true
  releases: 'kube-ovn >=1.12.7, kube-ovn <1.12.12'
  means: 'kube-ovn-cni of this release may not read ConfigMap ovn-external-gw-config, so gateway nodes get no bridge to the external network'
  cure: 'Upgrade Kube-OVN to 1.12.12 or later with its whole manifest or chart. Until then add get, list and watch on configmaps to ClusterRole system:kube-ovn-cni; the bridge follows by itself.'
  run:
  - {disrupts: 'kubectl patch clusterrole system:kube-ovn-cni --type json -p ''[{"op":"add","path":"/rules/-","value":{"apiGroups":[""],"resources":["configmaps"],"verbs":["get","list","watch"]}}]''', if: 'until the upgrade'}
  seen: 'failed to get ovn-external-gw-config, configmaps "ovn-external-gw-config" is forbidden: User "system:serviceaccount:kube-system:kube-ovn-cni" cannot get resource "configmaps" in API group "" in the namespace "kube-system"'
  source: https://github.com/kubeovn/kube-ovn/pull/3902
- says: 'No nodes found with label ''node-role.kubernetes.io/control-plane''. Please check your'
  lasts: true
  means: 'the chart of Kube-OVN before 1.15.18 finds the label node-role.kubernetes.io/control-plane only if it has no value, but k3s and RKE2 give it the value true'
  cure: 'Write MASTER_NODES_LABEL as node-role.kubernetes.io/control-plane=true, or name the addresses of the control-plane nodes in MASTER_NODES. The chart of 1.15.18 and later takes the label with any value.'
  run:
  - {disrupts: 'helm -n kube-system upgrade --install kube-ovn kubeovn/kube-ovn --version <release> -f <your values> --set MASTER_NODES_LABEL=node-role.kubernetes.io/control-plane=true', if: 'with your other values'}
  seen: 'error calling include: No nodes found with label ''node-role.kubernetes.io/control-plane''. Please check your MASTER_NODES_LABEL configuration or ensure master nodes are properly labeled.'
  source: https://github.com/kubeovn/kube-ovn/pull/6479
- says: 'failed (add){...}server_socket is required in cni.conf'
  lasts: true
  means: 'the NetworkAttachmentDefinition of this pod takes its addresses from Kube-OVN, but does not name the socket of Kube-OVN'
  cure: 'Add "server_socket": "/run/openvswitch/kube-ovn-daemon.sock" to spec.config of the NetworkAttachmentDefinition: beside "type": "kube-ovn", which stands in the ipam part if the plugin is macvlan or another one. Waiting pods follow by themselves.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}'}
  seen: 'plugin type="kube-ovn" failed (add): Invalid Configuration; server_socket is required in cni.conf, &{NetConf:{CNIVersion:0.3.0 Name:public-net Type:macvlan'
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.15/cmd/cni/cni.go
- says: 'failed to validate vlan for subnet {subnet}, failed to get vlan {vlan}: {...}not found'
  lasts: true
  restart_cures: true
  releases: 'kube-ovn <1.15.5'
  means: 'Kube-OVN looked at the Subnet {subnet} before it knew the Vlan {vlan}, as after a start of its controller, and this release does not look again'
  cure: 'If the Vlan exists, restart kube-ovn-controller: it then takes the Subnet, and waiting pods follow by themselves. If it does not, create it, or correct spec.vlan of the Subnet. Upgrade to 1.15.5 or later.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'if Vlan {vlan} exists'}
  - {changes: 'kubectl apply -f <file>', if: 'if it does not, to create it'}
  - {changes: 'kubectl patch subnets.kubeovn.io {subnet} --type merge -p ''{"spec":{"vlan":"<vlan>"}}''', if: 'or, to name another Vlan'}
  seen: 'failed to validate vlan for subnet storage, failed to get vlan vlan100: vlan.kubeovn.io "vlan100" not found'
  source: https://github.com/kubeovn/kube-ovn/pull/6352
failures:
- step: ovn-database
  says: ['No space left on device']
  name: disk-full
  means: has no space on its disk
  cure: free space on the file system of /etc/origin/ovn of that node and leave the databases there, then delete its ovn-central pod, which does not recover by itself
  run:
  - {reads: 'df -h /etc/origin/ovn', on: '{node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod -l app=ovn-central --field-selector spec.nodeName={node}', if: 'when it has space'}
  seen: 'ovsdb_log|WARN|/etc/ovn/ovnnb_db.db: write failed (No space left on device)'
  source: https://github.com/kubeovn/kube-ovn/issues/1968
- step: ovn-database
  says: ['not in env NODE_IPS']
  means: runs on a node that NODE_IPS does not list
  cure: add the address of the node to NODE_IPS of ovn-central, by its chart or install.sh
  run:
  - {changes: 'kubectl -n {object_ns} edit {object_kind}/{object}', if: 'unless a chart makes it'}
  seen: ERROR! host ip 10.0.0.14 not in env NODE_IPS 10.0.0.11,10.0.0.12,10.0.0.13
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/start-db.sh
- step: ovn-database
  says: ['inconsistent data']
  means: holds inconsistent data
  cure: see the state of each member; let one whose state is not ok join again while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: '{"details":"inconsistent data","error":"ovsdb error"}'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- step: ovn-database
  says: ['failed to fix database file']
  means: found its file corrupt and could not repair it
  cure: see the state of each member; let one whose state is not ok join again while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: failed to fix database file /etc/ovn/ovnnb_db.db, rebuild it.
  source: https://github.com/kubeovn/kube-ovn/blob/release-1.14/dist/images/start-db.sh
- step: ovn-database
  says: ['attempts to truncate log from', 'detected database corruption for file', 'is corrupted, mv it away', 'is corrupted, archive it', 'failed to get server ID from db file']
  means: found its file corrupt
  cure: see the state of each member; let one whose state is not ok join again while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: 'ovsdb-tool: /etc/ovn/ovnnb_db.db: record 175 attempts to truncate log from 1873 to 1839 entries, but commit index is already 1872'
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- step: ovn-database
  says: ['stuck in joining state']
  means: is stuck while it joins the others
  cure: see the state of each member; let one whose state is not ok join again while the others have a leader, and restore only if the majority is bad
  run:
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnnb_db.ctl ovsdb-server/get-db-storage-status OVN_Northbound'}
  - {changes: 'kubectl -n {object_ns} exec {object_kind}/{object} -- ovn-appctl -t /var/run/ovn/ovnsb_db.ctl ovsdb-server/get-db-storage-status OVN_Southbound'}
  seen: 'sb health check failed: stuck in joining state'
  source: https://github.com/kubeovn/kube-ovn/blob/master/dist/images/ovn-healthcheck.sh
objects:
- object: Secret kube-ovn-tls
  made_by: the chart when SSL is switched on, or generate-ssl.sh of the release
  needed_by: ovn-central, ovs-ovn, kube-ovn-controller, kube-ovn-monitor and kube-ovn-pinger when ENABLE_SSL is true
  cure: 'Upgrade the chart with ENABLE_SSL (v1) or enableSsl (v2) true, or run generate-ssl.sh; the waiting pods then start by themselves.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.ENABLE_SSL=true', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <installed release> --reuse-values --set networking.enableSsl=true', if: 'with chart v2'}
  - {changes: 'kubectl -n kube-system create secret generic kube-ovn-tls --from-file=cacert=cacert.pem --from-file=cert=ovn-cert.pem --from-file=key=ovn-privkey.pem', if: 'with the files that generate-ssl.sh makes'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-tls-secret.yaml
- object: Service ovn-nb
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller; its one endpoint is the ovn-central pod that leads the northbound database
  cure: 'Apply the chart or manifest of the release again. If the service has no endpoint, cure ovn-central instead.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/nb-svc.yaml
- object: Service ovn-sb
  made_by: the chart or install.sh of Kube-OVN
  needed_by: ovn-controller in ovs-ovn on every node, and kube-ovn-controller
  cure: 'Apply the chart or manifest of the release again. If the service has no endpoint, cure ovn-central instead.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/sb-svc.yaml
- object: Service ovn-northd
  made_by: the chart or install.sh of Kube-OVN
  needed_by: the leader check of ovn-central
  cure: 'Apply the chart or manifest of the release again. If the service has no endpoint, cure ovn-central instead.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/northd-svc.yaml
- object: ServiceAccount ovn
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller and, in older releases, all pods of Kube-OVN
  cure: 'Apply the chart or manifest of the release again.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-sa.yaml
- object: ServiceAccount ovn-ovs
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: ovn-central and ovs-ovn
  cure: 'Apply the whole chart or manifest of the release; an upgrade of the images alone does not make it.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-sa.yaml
- object: ServiceAccount kube-ovn-cni
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: DaemonSet kube-ovn-cni
  cure: 'Apply the whole chart or manifest of the release; an upgrade of the images alone does not make it.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-sa.yaml
- object: ServiceAccount kube-ovn-app
  made_by: the chart or install.sh of Kube-OVN, from 1.12 on
  needed_by: kube-ovn-monitor and kube-ovn-pinger
  cure: 'Apply the whole chart or manifest of the release; an upgrade of the images alone does not make it.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-sa.yaml
- object: ClusterRole system:ovn
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, for all kinds of the group kubeovn.io
  cure: 'Apply the whole chart or manifest of the release; new releases need new rights.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-CR.yaml
- object: ClusterRole system:ovn-ovs
  made_by: the chart or install.sh of Kube-OVN
  needed_by: ovn-central, to label its leader, and ovs-ovn
  cure: 'Apply the whole chart or manifest of the release. Without it no ovn-central pod gets its leader label, and Services ovn-nb and ovn-sb stay empty.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-CR.yaml
- object: ClusterRole system:kube-ovn-cni
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-cni
  cure: 'Apply the whole chart or manifest of the release.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-CR.yaml
- object: ClusterRole system:kube-ovn-app
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-monitor and kube-ovn-pinger
  cure: 'Apply the whole chart or manifest of the release.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <release of the image> -f <your values>', if: 'with Helm, in the release of the images that run'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovn-CR.yaml
- object: ConfigMap ovn-vpc-nat-config
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, for the image of VPC NAT gateways
  cure: 'Apply the chart or manifest again, or create it with the key image.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> --reuse-values', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system create configmap ovn-vpc-nat-config --from-literal=image=docker.io/kubeovn/vpc-nat-gateway:<release>', if: 'without it, with the release of Kube-OVN'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/vpc-nat-config.yaml
- object: ConfigMap ovn-vpc-nat-gw-config
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, to switch VPC NAT gateways on
  cure: 'Apply the chart or manifest again, or create it with enable-vpc-nat-gw "true".'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <installed release> --reuse-values', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system create configmap ovn-vpc-nat-gw-config --from-literal=enable-vpc-nat-gw=true', if: 'without it'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/vpc-nat-config.yaml
- object: ConfigMap ovn-external-gw-config
  made_by: the administrator, only where the default VPC gets floating addresses
  needed_by: kube-ovn-controller and kube-ovn-cni, for the external gateway of the default VPC
  cure: 'Create it with external-gw-nodes and external-gw-nic if pods of the default VPC shall have floating addresses; else nothing is missing.'
  run:
  - {changes: 'kubectl -n kube-system apply -f <file of the configmap>', if: 'only if pods of the default VPC shall have floating addresses'}
  source: https://github.com/kubeovn/kube-ovn/issues/2051
- object: CustomResourceDefinition subnets.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN
  needed_by: every part of Kube-OVN
  cure: 'Apply the definitions of the release. Never delete them on a running cluster: all subnets and addresses would go with them.'
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values', if: 'with chart v1'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/kube-ovn-crd.yaml
- object: CustomResourceDefinition ips.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN
  needed_by: kube-ovn-controller, which keeps the address of every pod in it
  cure: 'Apply the definitions of the release, then restart Deployment kube-ovn-controller, which writes the addresses again.'
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values', if: 'with chart v1'}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller', if: 'then'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/kube-ovn-crd.yaml
- object: CustomResourceDefinition *.kubeovn.io
  made_by: the chart or install.sh of Kube-OVN; each release adds some
  needed_by: kube-ovn-controller, which does not start while one that it watches is missing
  cure: 'Apply the definitions of the installed release. Helm does not upgrade the crds folder of chart v2 by itself: apply kube-ovn-crd.yaml by hand.'
  run:
  - {changes: 'helm show crds kubeovn/kube-ovn-v2 --version <installed release> | kubectl apply --server-side --force-conflicts -f -', if: 'with chart v2'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values', if: 'with chart v1'}
  source: https://github.com/kubeovn/kube-ovn/pull/880
- object: Subnet ovn-default
  made_by: kube-ovn-controller at its first start
  needed_by: all pods without a subnet of their own
  cure: 'Restart Deployment kube-ovn-controller; it makes the subnet from its arguments --default-cidr and --default-gateway.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/init.go
- object: Subnet join
  made_by: kube-ovn-controller at its first start
  needed_by: every node, to reach the pods through its interface ovn0
  cure: 'Restart Deployment kube-ovn-controller; it makes the subnet from its argument --node-switch-cidr.'
  run:
  - {disrupts: 'kubectl -n kube-system rollout restart deployment kube-ovn-controller'}
  source: https://github.com/kubeovn/kube-ovn/blob/master/pkg/controller/init.go

settings:
- setting: resources
  of: DaemonSet ovs-ovn
  value: 'ovs-ovn.requests and ovs-ovn.limits in the values of chart v1, ovsOvn.resources of chart v2; defaults 2 CPU and 1000Mi; the change restarts Open vSwitch on all nodes, one after the other'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: resources
  of: Deployment ovn-central
  value: 'ovn-central.requests and ovn-central.limits in the values of chart v1, central.resources of chart v2; defaults 3 CPU and 4Gi'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: resources
  of: Deployment kube-ovn-controller
  value: 'kube-ovn-controller.requests and limits in the values of chart v1, controller.resources of chart v2; defaults 1 CPU and 1Gi'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: resources
  of: DaemonSet kube-ovn-cni
  value: 'kube-ovn-cni.requests and limits in the values of chart v1, agent.resources of chart v2; defaults 1 CPU and 1Gi'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: resources
  of: DaemonSet kube-ovn-pinger
  value: 'kube-ovn-pinger.requests and limits in the values of chart v1, pinger.resources of chart v2; defaults 200m and 400Mi'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: resources
  of: Deployment kube-ovn-monitor
  value: 'kube-ovn-monitor.requests and limits in the values of chart v1, monitor.resources of chart v2; defaults 200m and 200Mi'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: replicas
  of: Deployment ovn-central
  value: 'as many as addresses in MASTER_NODES (chart v1), masterNodes (chart v2) or nodes with label kube-ovn/role=master; 1 or 3, never 2; never change replicas of the Deployment alone'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: env
  of: Deployment ovn-central
  value: 'NODE_IPS comes from MASTER_NODES (chart v1) or masterNodes (chart v2) when the chart is rendered: run helm upgrade, or install.sh, again after a control-plane node was replaced'
  source: https://github.com/kubeovn/kube-ovn/issues/6674
- setting: affinity
  of: Deployment ovn-central
  value: 'label kube-ovn/role=master on the nodes that shall hold the databases (MASTER_NODES_LABEL in chart v1, masterNodesLabels in chart v2)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: tolerations
  of: Deployment ovn-central
  value: 'ovn-central.tolerations in the values of chart v1; by default it accepts every taint'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: tolerations
  of: DaemonSet ovs-ovn
  value: 'fixed in the templates of the chart: it accepts every taint; a change of the DaemonSet itself is undone by the next upgrade'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovsovn-ds.yaml
- setting: image
  of: DaemonSet ovs-ovn
  value: 'global.images.kubeovn.tag in the values of both charts; with update strategy OnDelete the pods keep the old image until they are deleted, one node after the other'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/_helpers.tpl
- setting: image
  of: Deployment kube-ovn-controller
  value: 'global.images.kubeovn.tag in the values of both charts; always the release of the chart, since flags differ between releases'
  source: https://github.com/kubeovn/kube-ovn/issues/3708
- setting: image
  of: StatefulSet vpc-nat-gw-*
  value: 'image in ConfigMap ovn-vpc-nat-config; in the charts global.images.natgateway (v1) or natGw.image (v2)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/vpc-nat-config.yaml
- setting: args
  of: DaemonSet kube-ovn-cni
  value: 'each argument has its value in the chart: --iface is networking.IFACE (v1) or agent.interface (v2), --mtu is networking.pods.mtu (v2); with install.sh the variables at its top'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/ovncni-ds.yaml
- setting: args
  of: Deployment kube-ovn-controller
  value: 'each argument has its value in the chart, under networking, func and ipv4 (v1) or networking and features (v2); with install.sh the variables at its top'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/templates/controller-deploy.yaml
- setting: env
  of: DaemonSet ovs-ovn
  value: 'OVN_REMOTE_PROBE_INTERVAL, TUNNEL_TYPE and HW_OFFLOAD under networking and func (chart v1) or ovsOvn, networking and features (chart v2)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: hostPath
  of: DaemonSet ovs-ovn
  value: 'OPENVSWITCH_DIR and OVN_DIR (chart v1) or ovsOvn.ovsDirectory and ovsOvn.ovnDirectory (chart v2); on Talos folders below /var'
  source: https://github.com/kubeovn/kube-ovn/issues/4526
- setting: hostPath
  of: DaemonSet kube-ovn-cni
  value: 'cni_conf.CNI_BIN_DIR, cni_conf.MOUNT_CNI_CONF_DIR and kubelet_conf.KUBELET_DIR (chart v1) or cni.binaryDirectory, cni.mountConfigDirectory and kubelet.directory (chart v2)'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn/values.yaml
- setting: affinity
  of: Deployment kube-ovn-controller
  value: 'controller.nodeAffinity in the values of chart v2; chart v1 places it on the nodes with label kube-ovn/role=master'
  source: https://github.com/kubeovn/kube-ovn/blob/master/charts/kube-ovn-v2/values.yaml

faults:
- fault: controller-unready-without-metrics
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  if: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args.* = --enable-metrics=false', 'Deployment/kube-ovn-controller no status.readyReplicas']
  explains: [OVN003, OVN004]
  means: 'kube-ovn-controller never gets Ready, as its probe asks the port of the metrics, which are switched off, and the kubelet starts it again and again'
  cure: 'Set --enable-metrics=true for kube-ovn-controller and kube-ovn-cni (networking.ENABLE_METRICS in the values of the chart). From 1.13.3 on, with its whole manifest, metrics may be off.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <installed release> --reuse-values --set networking.ENABLE_METRICS=true', if: 'with the chart'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm, to set --enable-metrics=true'}
  - {disrupts: 'kubectl -n kube-system edit daemonset kube-ovn-cni', if: 'and the same there (restarts every kube-ovn-cni pod)'}
  source: https://github.com/kubeovn/kube-ovn/pull/4886
normal:
- 'Transferring leadership to write a snapshot'
- 'clustered database server is not cluster leader; trying another server'
- 'ovn-northd lock lost. This ovn-northd instance is now on standby'
- 'OVNSB commit failed, force recompute next time'
- 'OVNNB commit failed, force recompute next time'
- 'OVNSB IDL reconnected, force recompute'
- 'log messages in last {...} due to excessive rate'
- 'could not open network device {dev}_h (No such device)'
- 'no available northd leader, try to release the lock'
- 'failed to set checksum off for genev_sys_6081, exit status 92'
- 'prefer a domain-qualified finalizer name to avoid accidental conflicts'
- 'previous socket exists, remove and continue'
- 'Setting lport {port} up in Southbound'
- 'wait address for pod {pod} provider'
- 'wait route ready for pod {pod} provider'
- 'CHAIN_UPDATE failed (No such file or directory): chain FORWARD'
- "couldn't find vpc linked to provider {provider}"
- 'enable-eip-snat need external subnet {subnet} to be exist'
- 'has empty IP annotation for provider {provider} skip IPAM init'
- 'has multiple chassis, deleting all'
