messages:
- id: multus-allocate-ip-address-post-http-127-0
  says: 'unable to allocate IP address: Post "http://127.0.0.1:6784'
  refuted_by: ['Pods kube-system name=weave-net ready']
  means: Weave is not running on this node
  cure: 'Bring the weave-net pod of this node to Running; waiting pods start automatically. Weave is no longer maintained: plan to move to another network.'
  look: ['Pods kube-system name=weave-net']
  seen: 'plugin type="weave-net" failed (add): unable to allocate IP address: Post "http://127.0.0.1:6784/ip/5f2c": dial tcp 127.0.0.1:6784: connect: connection refused'
  source: https://github.com/weaveworks/weave/blob/0257274aa8391c3000c4cca925fc92edef20ccab/plugin/net/cni.go
- id: multus-allocating-network-node-name-no-subnets-available
  says: 'error allocating network for node {node_name}, network name {network}: no subnets available'
  lasts: true
  means: the pod range of the cluster has no subnet left for node {node_name}
  cure: Delete Node objects of machines that no longer exist, which frees their subnets.
  risky:
    interrupts: the change restarts the network plugin on all nodes and cannot be rolled back, so check that nothing else uses the new addresses
    advice: 'Otherwise widen cidr in spec.clusterNetwork of Network.config.openshift.io cluster: its mask may be made smaller with the same hostPrefix.'
  run:
  - {changes: 'kubectl edit network.config.openshift.io cluster', if: 'to widen cidr, which cannot be undone', hazard: irreversible}
  - {disrupts: 'kubectl delete node <name>', if: 'only for a machine that no longer exists'}
  seen: 'error allocating network for node worker-9, network name default: no subnets available'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/001ecf4597e66713d6ddf05f884417c9ebcd65f2/go-controller/pkg/clustermanager/node/node_allocator.go'
- id: multus-conflicting-ip
  says: 'with an conflicting ip {ip}'
  lasts: true
  means: another machine in the network already uses {ip}, the address that Spiderpool assigned to the pod
  cure: Add the addresses that other machines use to spec.excludeIPs of the SpiderIPPool; the pod then gets another one. The MAC address at the end of the message shows which machine it is.
  seen: 'ip conflict: pod''s interface net1 with an conflicting ip 10.6.0.21, 10.6.0.21 is located at 00:50:56:b4:0d:fe'
  source: https://github.com/spidernet-io/spiderpool/blob/48ef3615cd26639c00a937902228914241a91d65/pkg/networking/networking/ipam_detection.go
- id: multus-dial-unix-var-run-antrea-cni-sock
  says: 'dial unix /var/run/antrea/cni.sock'
  refuted_by: ['Pods kube-system component=antrea-agent ready']
  means: antrea-agent is not running on this node, or Antrea was removed and left its configuration
  cure: Bring the antrea-agent pod of this node to Ready; waiting pods start automatically. If another network is meant to serve the node, delete 10-antrea.conflist in /etc/cni/net.d.
  look: ['Pods kube-system component=antrea-agent']
  run:
  - {changes: 'rm /etc/cni/net.d/10-antrea.conflist', on: '{node}', if: 'only if another network is meant to serve the node'}
  seen: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/run/antrea/cni.sock: connect: no such file or directory"'
  source: https://github.com/antrea-io/antrea/issues/832
- id: multus-error-adding-container-network-gateway-unreachable
  says: 'error adding container to network {...}gateway {gateway} is unreachable'
  means: Spiderpool tests the gateway {gateway} before it starts a pod, and nothing responds there
  cure: Correct spec.gateway of the SpiderIPPool, or VLAN and cabling of the master interface on this node. If the Ceph network has no gateway, remove it from the pool or set enableGatewayDetection to false in ConfigMap spiderpool-conf.
  seen: 'error adding container to network "storage": gateway 10.6.0.1 is unreachable'
  source: https://github.com/spidernet-io/spiderpool/blob/48ef3615cd26639c00a937902228914241a91d65/pkg/networking/networking/ipam_detection.go
- id: multus-failed-find-kubelet-cgroup-path
  says: 'failed to find kubelet cgroup path'
  lasts: true
  means: 'OVN-Kubernetes looks for the cgroup kubelet.service on this node and finds none: the kubelet runs under another name there, or /sys/fs/cgroup of the host is not in the container'
  cure: Run the kubelet as systemd unit kubelet.service. Only network segmentation of OVN-Kubernetes needs the cgroup.
  risky:
    interrupts: pods in user-defined networks lose them, so check that there are none
    advice: Where the kubelet is part of another program (k3s, RKE2), disable network segmentation.
  seen: 'failed to start default node network controller: failed to find kubelet cgroup path: %!w(<nil>)'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/0e4f9e920ac7aa5c593ebb8a2616d49dc5e2b792/go-controller/pkg/node/udn_isolation.go'
- id: multus-failed-find-ovn-bridge-mapping-network
  says: 'failed to find OVN bridge-mapping for network: "{network}"'
  lasts: true
  means: the pod requests the physical network {network}, which OVN-Kubernetes on this node is not configured to reach
  cure: 'Map {network} to an existing bridge on every node, without moving an interface that the nodes use: with a NodeNetworkConfigurationPolicy under desiredState.ovn.bridge-mappings (localnet: {network}), which OpenShift keeps across reboots. The name must be the one in the NetworkAttachmentDefinition.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with a NodeNetworkConfigurationPolicy that maps {network} to a bridge'}
  seen: 'CNI request failed with status 400: failed bridge mapping validation: failed to find OVN bridge-mapping for network: "storage"'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/020a2e66516346105705b6ed6f08f9a5ff81165a/go-controller/pkg/cni/cni.go
- id: multus-get-pod-annotation-timed-out-waiting-annotations
  says: 'failed to get pod annotation: timed out waiting for annotations'
  means: the control plane of OVN-Kubernetes has not given the pod an address yet
  cure: 'Check the ovnkube-control-plane (or ovnkube-master) pods and at the log of ovnkube-controller on this node for the name of the pod: no free address in the range of the node, or a database without leader. The kubelet retries automatically.'
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-control-plane', 'Pods openshift-ovn-kubernetes app=ovnkube-node']
  seen: '[default/web-0 ad79dd3c] failed to get pod annotation: timed out waiting for annotations: context deadline exceeded'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3859
- id: multus-host-network-nil-not-found
  says: 'host/network `<nil>'' not found'
  lasts: true
  means: 'a Service has internalTrafficPolicy: Local, for which this version of OVN-Kubernetes writes a wrong rule, so ovnkube-node does not start'
  cure: Set internalTrafficPolicy of that Service to Cluster; --dport in the message shows its port. ovnkube-node then starts automatically.
  run:
  - {changes: 'kubectl -n <namespace> patch service <name> --type merge -p ''{"spec":{"internalTrafficPolicy":"Cluster"}}''', if: 'for the Service with that port'}
  seen: '-A OVN-KUBE-ITP -p TCP -d <nil> --dport 110 -j MARK: exit status 2: iptables v1.8.7 (nf_tables): host/network `<nil>'' not found'
  source: 'https://github.com/okd-project/okd/issues/1760'
- id: multus-insecure-permissions-pod-info-socket-directory
  says: 'insecure permissions on pod info socket directory {dir}'
  lasts: true
  means: the directory {dir}, through which pods get their network from OVN-Kubernetes, is accessible to users other than root, so ovnkube-node does not start
  cure: Run "chmod 700 {dir}" as root on the node, or remove the directory; ovnkube-node recreates it at its next start.
  run:
  - {changes: 'chmod 700 {dir}', on: '{node}'}
  seen: 'insecure permissions on pod info socket directory /var/run/ovn-kubernetes/cni: -rwxr-xr-x'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/c08e07a9d2ca1d5c8e8da96557871f10a96ff55b/go-controller/pkg/cni/cniserver_linux.go
- id: multus-mtu-network-interface-too-small-specified-overlay
  says: 'MTU ({mtu}) of network interface {iface} is too small for specified overlay MTU ({needed})'
  lasts: true
  means: 'interface {iface} of this node has MTU {mtu}, but the pod network needs {needed}, so ovnkube-node does not start'
  cure: Set the MTU of {iface} to at least {needed} on this node, as on the others, and on the switch.
  risky:
    interrupts: an MTU migration reboots every node at least twice, so start it only while Ceph is healthy
    advice: If the physical network cannot carry that, lower the MTU of the cluster network with the migration that OpenShift documents.
  run:
  - {changes: 'ip link set dev {iface} mtu {needed}', on: '{node}', if: 'if the switch carries it, until the next boot'}
  seen: 'MTU (1400) of network interface ens3 is too small for specified overlay MTU (1458)'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/014cb9339387ecd041547cdb310e00d94a490f4c/go-controller/pkg/node/default_node_network_controller.go'
- id: multus-no-matching-auto-created-ippool-candidate
  says: no matching auto-created IPPool candidate
  means: spiderpool-controller has not created the pool that this pod should get from its SpiderSubnet
  cure: Read the log of spiderpool-controller. It needs Kubernetes 1.21 or later for SpiderSubnet; on older clusters specify a SpiderIPPool in the annotation of the pod instead.
  look:
  - 'Pods kube-system app.kubernetes.io/component=spiderpool-controller'
  - 'Pods spiderpool app.kubernetes.io/component=spiderpool-controller'
  seen: 'failed to get IPPool candidates from Subnet: no matching auto-created IPPool candidate with matchLables'
  source: https://github.com/spidernet-io/spiderpool/blob/2e5ef5c135926d786b5d425bc9da786fd8de2777/docs/usage/faq.md
- id: multus-not-connected-yet
  says: 'Not connected yet'
  in: [antrea-agent]
  means: the antrea-ovs sidecar of antrea-agent is not running, so the agent has no Open vSwitch
  cure: 'Read the log of container antrea-ovs of this pod: "failed to lock file" means that another Open vSwitch runs on the node. Check with "ovs-vsctl show" on the host what uses it.'
  risky:
    interrupts: the node or its virtual machines lose their network if it runs over the Open vSwitch of the host, so move that first and have a console
    advice: If nothing uses it, stop and disable its service, then delete the pod.
  run:
  - {disrupts: 'systemctl disable --now <its service>', on: '{node}', if: 'if antrea-ovs reports "failed to lock file" and nothing else needs the Open vSwitch of the host', hazard: stop-io}
  - {disrupts: 'kubectl delete pod -A -l component=antrea-agent --field-selector spec.nodeName={node}', if: 'after that'}
  - {reads: 'systemctl list-units ''openvswitch*'' ''ovs*''', on: '{node}'}
  seen: 'I0418 23:22:15.443925    3356 ovs_client.go:89] Not connected yet, will try again in 2s'
  source: https://github.com/antrea-io/antrea/issues/6028
- id: multus-overlay-mode-detects-current-interface-first-named
  says: in overlay mode, it detects that the current interface is first interface named
  lasts: true
  means: the coordinator plugin of Spiderpool is set to mode overlay, but the network is the first one of the pod
  cure: Set mode of the coordinator plugin to auto (or underlay) in the SpiderMultusConfig or NetworkAttachmentDefinition.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n {nad_ns} edit spidermultusconfigs.spiderpool.spidernet.io {nad}', if: 'if a SpiderMultusConfig created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: when creating interface eth0 in overlay mode, it detects that the current interface is first interface named eth0, this plugin should not work for it. please modify in the CNI configuration
  source: https://github.com/spidernet-io/spiderpool/blob/02f75e4c62eb1c07ffefd4d88cb4d31c7afbe332/cmd/coordinator/cmd/utils.go
- id: multus-ovn-cni-server-sock-connect
  says: 'ovn-cni-server.sock: connect'
  refuted_by: ['Pods openshift-ovn-kubernetes app=ovnkube-node ready']
  means: ovnkube-node is not running on this node
  cure: Bring the ovnkube-node pod of this node to Ready and fix what it complains about; waiting pods start automatically.
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-node', 'Pods ovn-kubernetes app=ovnkube-node']
  seen: 'failed to send CNI request: Post "http://dummy/": dial unix /var/run/ovn-kubernetes/cni/ovn-cni-server.sock: connect: connection refused'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/blob/016f8a7058deeafd31d58168f807a0082de47041/go-controller/pkg/cni/types.go
- id: multus-ovsdb-server-pid-pidfile-check-no-such
  says: 'ovsdb-server.pid: pidfile check failed (No such process), aborting'
  restart_cures: true
  means: Open vSwitch was killed on this node and finds its old PID file, so it does not start again
  cure: 'Delete the pod (antrea-agent or ovs-ovn) of this node instead of waiting for restarts of its container. Then find out why it was killed: usually memory.'
  run:
  - {disrupts: 'kubectl delete pod -A -l component=antrea-agent --field-selector spec.nodeName={node}', if: 'with Antrea'}
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'with Kube-OVN'}
  - {reads: 'dmesg -T | grep -i ''killed process''', on: '{node}'}
  seen: 'ovsdb-server: /var/run/openvswitch/ovsdb-server.pid: pidfile check failed (No such process), aborting'
  source: https://github.com/antrea-io/antrea/issues/870
- id: multus-spec-podcidr-empty-node
  says: 'Spec.PodCIDR is empty for Node'
  means: the node has no pod range, since kube-controller-manager does not hand them out, so antrea-agent does not start
  cure: Start kube-controller-manager with --allocate-node-cidrs=true and --cluster-cidr, or enable NodeIPAM in the configuration of antrea-controller, never both. The range must contain those that nodes already have, and overlap no other network. The agents then start automatically.
  look: ['Node spec.podCIDRs']
  run:
  - {disrupts: 'vi /etc/kubernetes/manifests/kube-controller-manager.yaml', on: 'a control-plane node', if: 'with kubeadm, on each control-plane node in turn'}
  seen: 'Spec.PodCIDR is empty for Node "worker-2"'
  source: https://github.com/antrea-io/antrea/blob/000a76d0e79b9cb70ee634d71907232e1fee2bf8/pkg/agent/agent.go
- id: multus-spiderpool-ip-allocation-all-addresses-used
  says: 'spiderpool IP allocation error{...}all IP addresses used'
  lasts: true
  means: all addresses of the SpiderIPPools that this pod may use are allocated
  cure: Add addresses that no node or other machine has to spec.ips of the pool, or specify a second pool for the network. If ALLOCATED-IP-COUNT is far above the number of pods, restart spiderpool-controller, which frees the addresses of pods that are gone.
  run:
  - {disrupts: 'kubectl -n <namespace> rollout restart deployment spiderpool-controller', if: 'if far more addresses are allocated than pods exist'}
  seen: 'spiderpool IP allocation error: [POST /ipam/ip][500] postIpamIpFailure  failed to allocate IP addresses in standard mode: failed to allocate any IPv4 IP address to eth0 from IPPools [storage-v4]: all IP addresses used out'
  source: https://github.com/spidernet-io/spiderpool/issues/1034
- id: multus-subnet-address-pool-exhausted
  says: 'subnet address pool exhausted'
  lasts: true
  means: all addresses that OVN-Kubernetes has for pods of this node or network are allocated
  cure: Move pods to nodes with fewer pods. The subnet size of a node (hostPrefix) is fixed when the cluster is installed, so keep maxPods of the kubelet below it.
  look: ['Node status.capacity.pods']
  seen: 'failed to allocate new IPs for worker-1: subnet address pool exhausted'
  source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/blob/31307b9e53d8c9b3763de6161bb0d43e7b06b7ff/go-controller/pkg/allocator/ip/allocator.go'
- id: multus-unhealthy-spiderpool-agent-backend
  says: unhealthy spiderpool-agent backend
  means: the spiderpool-agent of this node does not respond, and it assigns the addresses
  cure: Bring the spiderpool-agent pod of this node to Running. Waiting pods start automatically.
  look:
  - 'Pods kube-system app.kubernetes.io/component=spiderpool-agent'
  - 'Pods spiderpool app.kubernetes.io/component=spiderpool-agent'
  seen: 'error adding container to network "macvlan": unhealthy spiderpool-agent backend, failed to check: dial unix /var/run/spidernet/spiderpool.sock: connect: connection refused'
  source: https://github.com/spidernet-io/spiderpool/blob/c835d2fc5d3ff43b97eb1d11faa043a557f11377/cmd/spiderpool/cmd/command_add.go
- id: multus-unmatched-affinity-ippool
  says: 'unmatched {what} affinity of IPPool {pool}'
  lasts: true
  means: the SpiderIPPool {pool} is reserved for other {what}s than that of this pod, and no other pool is left
  cure: Widen the affinity in the spec of SpiderIPPool {pool}, or specify a matching pool in annotation ipam.spidernet.io/ippools of the pod template.
  seen: 'no IPPool available, all IPv4 IPPools [storage-v4] of net1 filtered out: unmatched Node affinity of IPPool storage-v4'
  source: https://github.com/spidernet-io/spiderpool/blob/0d9ea2f84b2ffbfc5a61a30ab3b1977fd4cd6477/pkg/ipam/allocate.go
- id: multus-waiting-ovs-port-binding
  says: 'waiting for OVS port binding'
  means: ovn-controller of this node has not installed the flows of the pod in time, because it is overloaded or has lost the OVN database
  cure: 'After a reboot wait a few minutes: the kubelet retries. If only this node is affected, delete its ovnkube-node pod; if all are, check the pods with the OVN databases (ovnkube-control-plane or ovnkube-master).'
  look: ['Pods openshift-ovn-kubernetes app=ovnkube-control-plane', 'Pods openshift-ovn-kubernetes app=ovnkube-node']
  run:
  - {disrupts: 'kubectl delete pod -A -l app=ovnkube-node --field-selector spec.nodeName={node}', if: 'if it lasts and only this node is hit'}
  seen: 'failed to configure pod interface: timed out waiting for OVS port binding (ovn-installed) for 0a:58:0a:f4:01:0d [10.244.1.13/24]'
  source: https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3115
