messages:
- id: multus-auto-direct-node-routes-cannot-used-tunneling
  says: 'auto-direct-node-routes cannot be used with tunneling'
  lasts: true
  means: Cilium is configured to use tunnels and direct routes at once, which are mutually exclusive, so its agents do not start
  cure: Keep the routing mode that the cluster ran with, as a change cuts off pods. With tunnels set autoDirectNodeRoutes of the chart to false; with direct routes set routingMode to native.
  look: ['ConfigMap/cilium-config data.routing-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set autoDirectNodeRoutes=false', if: 'if the cluster ran with tunnels, or is new'}
  seen: 'level=fatal msg="auto-direct-node-routes cannot be used with tunneling. Packets must be routed through the tunnel device."'
  source: https://github.com/cilium/cilium/blob/001f31feded2f1ffe2eae00d704417e967fed8b8/daemon/cmd/daemon_main.go
- id: multus-both-k8sservicehostref-k8sservicehost-set
  says: 'Both k8sServiceHostRef and k8sServiceHost are set'
  means: the values of the Cilium chart specify the address of the Kubernetes API in two ways, which are mutually exclusive
  cure: 'Keep k8sServiceHost and remove k8sServiceHostRef, or the other way round.'
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'execution error at (cilium/templates/validate.yaml:55:5): Both k8sServiceHostRef and k8sServiceHost are set. Please set only one of them.'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- id: multus-bpf-masquerade-requires-nodeport
  says: 'BPF masquerade requires NodePort'
  in: ['cilium']
  lasts: true
  means: bpf.masquerade is on while kubeProxyReplacement is off; newer versions of Cilium refuse to start with that instead of using iptables
  cure: Set bpf.masquerade to false in the values of the chart.
  risky:
    interrupts: replacing kube-proxy breaks open connections to Services, including those of the monitors, so do it in a maintenance window
    advice: To keep bpf.masquerade, set kubeProxyReplacement to true with k8sServiceHost and k8sServicePort, and remove kube-proxy only when all cilium pods are Ready.
  look: ['ConfigMap/cilium-config data.enable-bpf-masquerade', 'ConfigMap/cilium-config data.kube-proxy-replacement']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set bpf.masquerade=false', if: 'as the smaller change'}
  seen: 'level=fatal msg="failed to start: daemon creation failed: BPF masquerade requires NodePort (--enable-node-port=\"true\")"'
  source: https://github.com/cilium/cilium/issues/30609
- id: multus-ca-not-find-library-match
  says: 'Can''t find library for match `{match}'
  lasts: true
  means: the node has a firewall rule with match {match}, which the iptables of the pod network cannot read, and it fails on it
  cure: Find the rules with "-m {match}" on the node and what writes them, and write them another way. Then drain the node and reboot it.
  risky:
    interrupts: deleting a rule that admits traffic can cut the node off, so save the rules with iptables-save first
    advice: Instead of a reboot, delete the old rules by hand and restart the pod.
  run:
  - {reads: 'iptables-save | grep -e ''-m {match}''', on: '{node}'}
  seen: 'failed to install iptables rules: unable to run ''iptables -t filter -S'' iptables command: exit status 1 stderr="Can''t find library for match `iface''\n"'
  source: https://github.com/cilium/cilium/issues/22546
- id: multus-cilium-api-client-timeout-exceeded
  says: 'Cilium API client timeout exceeded'
  means: the Cilium agent of this node is too busy to set up the pod's network in time
  cure: Check CPU limit and restarts of the cilium pod of this node; raise its resources, or restart it if it hangs. Waiting pods start automatically.
  look: ['Pods kube-system k8s-app=cilium', 'DaemonSet/cilium spec.template.spec.containers.*.resources']
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if the agent hangs'}
  seen: 'Unable to create endpoint: Cilium API client timeout exceeded'
  source: https://github.com/cilium/cilium/issues/16038
- id: multus-cilium-bak
  says: '.cilium_bak'
  means: Cilium renames the files of all other network plugins, so Multus is disabled and new pods get no storage interface
  cure: Set cni.exclusive to false in the values of the Cilium chart (ConfigMap cilium-config, cni-exclusive), restart Cilium, then the Multus pods. Delete the pods of Ceph daemons that came up without their second interface, one at a time, and let Ceph recover in between.
  look: ['ConfigMap/cilium-config data.cni-exclusive']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set cni.exclusive=false', if: 'with Helm'}
  - {changes: 'kubectl -n kube-system patch configmap cilium-config --type merge -p ''{"data":{"cni-exclusive":"false"}}''', if: 'without Helm'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'then, to restart every Cilium pod'}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset kube-multus-ds', if: 'once Cilium is Ready, to restart every Multus pod'}
  - {disrupts: 'kubectl -n {ns} delete pod <pod>', if: 'then for each Ceph daemon without its second interface, one at a time, letting Ceph recover in between'}
  seen: '-rw-------. 1 root root 506 Oct 17 15:41 00-multus.conf.cilium_bak'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/issues/972
- id: multus-cilium-local-0-context-deadline-exceeded
  says: 'cilium-local:0": context deadline exceeded'
  restart_cures: true
  means: the Cilium agent of this node no longer responds to requests for new pods, though running pods still have their network
  cure: Delete the Cilium pod of this node; it restarts and the waiting pods start. If it comes back, upgrade Cilium.
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}'}
  seen: 'Unable to create endpoint: Put "http://localhost/v1/endpoint/cilium-local:0": context deadline exceeded'
  source: https://github.com/cilium/cilium/issues/22826
- id: multus-creating-device-cilium-vxlan-operation-not-supported
  says: 'creating device cilium_vxlan: operation not supported'
  lasts: true
  means: the kernel of this node has no vxlan module, with which Cilium connects the nodes
  cure: Install the package with the extra kernel modules (linux-modules-extra-... on Ubuntu, also for the Raspberry Pi) and run "modprobe vxlan" on the node. Cilium continues automatically.
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'modprobe vxlan', on: '{node}'}
  - {changes: 'apt-get install linux-modules-extra-$(uname -r) && modprobe vxlan', on: '{node}', if: 'on Ubuntu, if the module is not found'}
  seen: 'setting up vxlan device: creating vxlan device: creating device cilium_vxlan: operation not supported, maybe kernel module for vxlan is not available?'
  source: https://github.com/cilium/cilium/pull/31413
- id: multus-dial-tcp-connect-operation-not-permitted
  says: 'dial tcp {address}: connect: operation not permitted'
  if: ['ConfigMap/cilium-config data.kube-proxy-replacement = true']
  weak: true
  means: no pod is ready behind the Service with the address {address}, which Cilium reports in this way
  cure: Find the Service with this address, and bring the pods behind it back. Nothing is wrong with permissions or policies. Cilium 1.19.4 and later report "no route to host" instead.
  seen: 'Get "https://10.96.12.7:443/api": dial tcp 10.96.12.7:443: connect: operation not permitted'
  source: https://github.com/cilium/cilium/issues/45184
- id: multus-invalid-value-kube-proxy-replacement
  says: 'Invalid value for --kube-proxy-replacement: {value}'
  lasts: true
  means: 'this version of Cilium does not know the value {value} of kubeProxyReplacement: 1.13 and earlier expect strict, partial or disabled, 1.14 and later true or false'
  cure: 'Set kubeProxyReplacement in the values of the Cilium chart to the value that this version accepts: strict corresponds to true, disabled and partial to false. Keep the version of the chart and its other values.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set kubeProxyReplacement=<word>', if: 'with the value that this version accepts'}
  seen: 'level=fatal msg="failed to start: daemon creation failed: unable to initialize kube-proxy replacement options: Invalid value for --kube-proxy-replacement: true" subsys=daemon'
  source: https://github.com/metal-stack/gardener-extension-provider-metal/issues/399
- id: multus-ip-ipv4-already-use
  says: 'IP ipv4:{ip} is already in use'
  means: Cilium on this node still has an endpoint with address {ip}, which another plugin or another network now assigns again
  cure: Restart the cilium pod of this node so that it drops endpoints of deleted pods, then delete the waiting pod. With Cilium chained behind Kube-OVN or Calico the address must be unique in the whole cluster, even across several VPCs.
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once Cilium is Ready again'}
  seen: 'Creation of endpoint failed due to invalid data: IP ipv4:10.17.239.232 is already in use'
  source: https://github.com/cilium/cilium/issues/37459
- id: multus-minimal-supported-kernel-version-running
  says: 'minimal supported kernel version is {wanted}; kernel version that is running is: {kernel}'
  in: ['cilium']
  lasts: true
  means: the kernel {kernel} of this node is too old for this version of Cilium, which needs {wanted}
  cure: Drain the node and upgrade its kernel, or roll back to the last version of Cilium that ran. Upgrade no other node before that.
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system rollback cilium <revision that worked>', if: 'to go back (restarts every Cilium pod)', hazard: downgrade}
  seen: 'level=fatal msg="kernel version: NOT OK: minimal supported kernel version is >=5.10.0; kernel version that is running is: 5.4.0"'
  source: https://docs.cilium.io/en/latest/operations/system_requirements/
- id: multus-mkdir-sys-fs-bpf-cilium-devices-operation
  says: 'mkdir /sys/fs/bpf/cilium/devices/{device}: operation not permitted'
  lasts: true
  means: 'the interface {device} has a dot in its name, which Cilium 1.15.4 cannot handle, so pods of this node lose their network'
  cure: Downgrade to Cilium 1.15.3 or upgrade to 1.15.5 or later.
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  seen: 'creating bpffs link dir for device bond0.713: mkdir /sys/fs/bpf/cilium/devices/bond0.713: operation not permitted'
  source: https://github.com/cilium/cilium/issues/32095
- id: multus-native-routing-cidr-must-configured-option
  says: 'native routing cidr must be configured with option'
  lasts: true
  means: Cilium is set to send packets without a tunnel but is not told which range it reaches that way, so its agents do not start
  cure: Keep the routing mode that the cluster ran with, as a change cuts off pods. With native routing set ipv4NativeRoutingCIDR of the chart to the pod range of the cluster; with tunnels set routingMode back to tunnel.
  look: ['ConfigMap/cilium-config data.routing-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ipv4NativeRoutingCIDR=<pod range>', if: 'if the cluster uses native routing, with its pod range', hazard: stop-io}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set routingMode=tunnel', if: 'or, if the cluster ran with tunnels before', hazard: stop-io}
  seen: 'level=fatal msg="Error while creating daemon" error="invalid daemon configuration: native routing cidr must be configured with option --ipv4-native-routing-cidr in combination with --enable-ipv4-masquerade --tunnel=disabled --ipam=cluster-pool --enable-ipv4=true" subsys=daemon'
  source: https://github.com/cilium/cilium/issues/28656
- id: multus-nativeroutingcidr-must-set-when-routingmode-native
  says: 'NativeRoutingCIDR must be set when routingMode is native'
  means: Cilium is set to send packets without a tunnel, and the values of its chart do not specify which range is reached that way
  cure: 'Keep the routing mode that the cluster ran with, as a change cuts off pods. With native routing set ipv4NativeRoutingCIDR (and ipv6NativeRoutingCIDR, if IPv6 is on) to the pod CIDR. With tunnels use routingMode: tunnel.'
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'execution error at (cilium/templates/cilium-configmap.yaml:547:12): ipv4NativeRoutingCIDR must be set when routingMode is native'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/cilium-configmap.yaml
- id: multus-netkit-devices-need-kernel
  says: 'netkit devices need kernel'
  in: ['cilium']
  lasts: true
  means: 'bpf.datapathMode is netkit, but the kernel of this node is older than 6.7 or was built without CONFIG_NETKIT'
  cure: Drain this node and upgrade its kernel to 6.8 or later. If no node has run with netkit yet, set bpf.datapathMode back to veth in the values of the chart.
  risky:
    interrupts: Cilium cannot switch the datapath of running pods, so drain each node that uses netkit before its agent restarts
    advice: Otherwise the whole cluster must be switched to veth, one node at a time.
  look: ['Node status.nodeInfo.kernelVersion', 'ConfigMap/cilium-config data.datapath-mode']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set bpf.datapathMode=veth', if: 'if no node runs pods with netkit', hazard: stop-io}
  seen: 'level=fatal msg="netkit devices need kernel 6.7.0 or newer and CONFIG_NETKIT"'
  source: https://docs.cilium.io/en/latest/operations/system_requirements/
- id: multus-node-does-not-ipv6-address
  says: 'node {node_name} does not have an IPv6 address'
  lasts: true
  means: IPv6 is enabled in Cilium, but the Node object {node_name} has no IPv6 address, without which newer versions do not start
  cure: 'Start the kubelet of the node with both addresses, its present one first and unchanged: --node-ip=IPV4,IPV6. If the cluster has no IPv6, set ipv6.enabled of Cilium to false.'
  look: ['Node/{node_name} status.addresses', 'ConfigMap/cilium-config data.enable-ipv6']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ipv6.enabled=false', if: 'if the cluster has no IPv6', hazard: stop-io}
  seen: 'level=error msg="unable to connect to get node spec from apiserver" error="node node-1 does not have an IPv6 address" subsys=daemon'
  source: https://github.com/cilium/cilium/issues/37817
- id: multus-nsenter-failed-execute-cilium-mount-permission
  says: 'nsenter: failed to execute {path}/cilium-mount: Permission denied'
  lasts: true
  means: this node runs no programs from {path} on behalf of the host, as on Talos or with SELinux, so Cilium cannot mount its cgroup
  cure: If every node has cgroup v2 at /sys/fs/cgroup, as these systems do, set cgroup.autoMount.enabled of the chart to false and cgroup.hostRoot to that path.
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set cgroup.autoMount.enabled=false --set cgroup.hostRoot=/sys/fs/cgroup', if: 'with Helm, if every node has cgroup v2 there (restarts every Cilium pod)'}
  seen: 'nsenter: failed to execute /opt/cni/bin/cilium-mount: Permission denied'
  source: https://github.com/siderolabs/talos/issues/5948
- id: multus-nsenter-reassociate-namespace-ns-operation-not-permitted
  says: 'nsenter: reassociate to namespace ''ns/{kind}'' failed: Operation not permitted'
  lasts: true
  means: the container may not enter the {kind} namespace of the host, as CRI-O grants fewer capabilities by default than containerd
  cure: Upgrade Cilium, one minor version at a time, to 1.12 or later, whose container mount-cgroup requests SYS_CHROOT itself, or set securityContext.privileged of the chart to true.
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  seen: 'nsenter: reassociate to namespace ''ns/mnt'' failed: Operation not permitted'
  source: https://github.com/cilium/cilium/issues/20150
- id: multus-postipamfailure-range-full
  says: 'postIpamFailure {...}range is full'
  means: the addresses that Cilium has for pods of this node are exhausted
  cure: 'Compare the number of pods on the node with its range (podCIDRs in CiliumNode). If it is full, move pods to other nodes. If few pods are running, restart the cilium pod of the node: it frees leaked addresses. Never change the existing ranges in clusterPoolIPv4PodCIDRList, or the mask size.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if few pods run on the node'}
  seen: 'unable to allocate IP via local cilium agent: [POST /ipam][502] postIpamFailure range is full'
  source: https://github.com/cilium/cilium/issues/18331
- id: multus-program-load
  says: 'program {program}: load program:'
  in: [cilium]
  lasts: true
  means: the kernel of this node rejects the program {program} of this Cilium version, so pods have no network
  cure: 'Roll back to the Cilium version that worked. Cilium 1.18 is built for kernel 5.10 or later: on RHEL 8 (4.18) it fails with bpf.masquerade, so stay with 1.17 there. Upgrade the kernel first, one drained node at a time and letting Ceph recover in between, and Cilium after it.'
  look: ['Node status.nodeInfo.kernelVersion', 'DaemonSet/cilium spec.template.spec.containers.*.image']
  run:
  - {disrupts: 'helm -n kube-system rollback cilium <revision that worked>', if: 'with Helm (restarts every Cilium pod)', hazard: downgrade}
  - {disrupts: 'kubectl -n kube-system rollout undo daemonset cilium', if: 'without Helm, if the upgrade was the last change', hazard: downgrade}
  seen: 'Verifier error: program tail_nodeport_nat_egress_ipv4: load program: permission denied: 1074: (71) r1 = *(u8 *)(r2 +23): R2 invalid mem access ''inv'''
  source: https://github.com/cilium/cilium/issues/41996
- id: multus-put-endpoint-idtoo-many-requests
  says: 'putEndpointIdTooManyRequests'
  means: the Cilium agent of this node is flooded with new pods, or hangs, as 1.17 can
  cure: 'After a reboot wait a few minutes: the kubelet retries. If pods still wait after ten minutes, delete the cilium pod of this node; they then start. Upgrade Cilium 1.17 to 1.18 or later, which no longer hangs.'
  run:
  - {disrupts: 'kubectl delete pod -A -l k8s-app=cilium --field-selector spec.nodeName={node}', if: 'if pods still wait after ten minutes'}
  seen: 'plugin type="cilium-cni" failed (add): unable to create endpoint: [PUT /endpoint/{id}][429] putEndpointIdTooManyRequests'
  source: https://github.com/deckhouse/deckhouse/issues/21647
- id: multus-reg-invariants-violation
  says: 'REG INVARIANTS VIOLATION'
  lasts: true
  means: the kernel of this node (6.18) verifies Cilium's programs incorrectly, and connections of pods fail at random
  cure: Boot a kernel from another series, such as 6.12, or roll back to the version of Talos or Cilium that worked (Cilium 1.18.6). Drain and reboot one node at a time, and let Ceph recover in between. Watch for "verifier bug" in the kernel log to confirm that it is gone.
  look: ['Node status.nodeInfo.kernelVersion']
  seen: 'verifier bug: REG INVARIANTS VIOLATION (false_reg1): range bounds violation'
  source: https://github.com/cilium/cilium/issues/44216
- id: multus-removed-v-details-refer-https-docs-cilium
  says: 'and has been removed in v{release}. For details please refer to https://docs.cilium.io'
  unless: 'tunnel was deprecated'
  means: the values of the Cilium chart set something that versions from {release} on no longer have
  cure: Remove the option that the message names from the values, and set the one that its page names instead. Cilium keeps running its old version until then.
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file'}
  seen: 'remoteNodeIdentity was deprecated in v1.15 and has been removed in v1.16. For details please refer to https://docs.cilium.io/en/v1.16/operations/upgrade/#helm-options'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- id: multus-replacing-qdisc-failed-operation-not-supported
  says: 'Replacing qdisc for {device} failed: operation not supported'
  lasts: true
  means: the kernel of this node lacks what Cilium needs to attach its programs to {device} (sch_ingress, cls_bpf), as slim kernels for virtual machines do
  cure: 'Drain the node and boot it with the full kernel of its distribution: on Ubuntu linux-image-generic in place of linux-image-kvm. Then restart the Cilium pod of the node.'
  look: ['Node status.nodeInfo.kernelVersion']
  run:
  - {changes: 'apt-get install linux-image-generic', on: '{node}', if: 'on Ubuntu, before the node is drained and booted with it'}
  seen: 'level=error msg="Error while rewriting endpoint BPF program" error="Failed to replace Qdisc for cilium_host: netlink: Replacing qdisc for cilium_host failed: operation not supported"'
  source: https://github.com/cilium/cilium/issues/14753
- id: multus-required-ipv4-podcidr-not-available
  says: 'required IPv4 PodCIDR not available'
  lasts: true
  means: 'no range of pod addresses is left for this node, so its Cilium agent does not start'
  cure: 'Compare the size of the pod range with the number of nodes: a /21 with /24 for each node is enough for eight. With ipam mode cluster-pool add a range that no other network uses to clusterPoolIPv4PodCIDRList and restart cilium-operator; never change the existing ranges. With mode kubernetes kube-controller-manager hands them out.'
  look:
  - 'ConfigMap/cilium-config data.cluster-pool-ipv4-cidr'
  - 'ConfigMap/cilium-config data.cluster-pool-ipv4-mask-size'
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set ''ipam.operator.clusterPoolIPv4PodCIDRList={<present ranges>,<new range>}''', if: 'with mode cluster-pool, the present ranges first and unchanged', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system rollout restart deployment cilium-operator', if: 'after that'}
  seen: 'level=warning msg="Waiting for k8s node information" error="required IPv4 PodCIDR not available" subsys=daemon'
  source: https://github.com/canonical/k8s-snap/issues/1762
- id: multus-still-waiting-cilium-operator-register-following
  says: 'Still waiting for Cilium Operator to register the following CRDs'
  means: cilium-operator has not installed the CRDs that this version of Cilium needs, so the agents do not start
  cure: 'Bring Deployment cilium-operator to Running with the same version as the agents. If it is running, read the first error in its log: it must reach the API server and be allowed to change CRDs. The agents then continue automatically.'
  look: ['Pods kube-system name=cilium-operator', 'Deployment/cilium-operator spec.template.spec.containers.*.image']
  seen: 'level=info msg="Still waiting for Cilium Operator to register the following CRDs: [crd:ciliumnodes.cilium.io]" subsys=k8s'
  source: https://github.com/rancher/rke2/issues/4053
- id: multus-timed-out-waiting-pre-existing-resources-received
  says: 'Timed out waiting for pre-existing resources to be received'
  in: [cilium]
  weak: true
  means: the Cilium agent of this node did not get all policies and nodes from the API server within three minutes, and restarts
  cure: 'If it comes up on the second attempt, upgrade Cilium: 1.16 up to 1.17.2 deadlock at startup on layer 7 policies. If it never does, look for missing CRDs or permissions in its log (cannot list, could not find); in a large cluster raise k8s-sync-timeout in ConfigMap cilium-config.'
  look: ['DaemonSet/cilium spec.template.spec.containers.*.image']
  possible_fields: ['ConfigMap/cilium-config data.k8s-sync-timeout']
  seen: 'level=fatal msg="Timed out waiting for pre-existing resources to be received; exiting" subsys=k8s-watcher'
  source: https://github.com/cilium/cilium/issues/35080
- id: multus-tunnel-deprecated-14-removed-15
  says: 'tunnel was deprecated in v1.14 and has been removed in v1.15'
  means: the values of the Cilium chart still set tunnel, which versions from 1.15 on reject
  cure: 'Instead of tunnel: vxlan or geneve write routingMode: tunnel and tunnelProtocol with that value; instead of tunnel: disabled write routingMode: native. Keep the mode that the cluster has now, otherwise pods lose connectivity during the upgrade.'
  look: ['ConfigMap/cilium-config data.routing-mode', 'ConfigMap/cilium-config data.tunnel']
  run:
  - {reads: 'helm -n kube-system get values cilium -o yaml > cilium-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <release> -f cilium-values.yaml', if: 'with the corrected file', hazard: stop-io}
  seen: 'execution error at (cilium/templates/validate.yaml:41:5): tunnel was deprecated in v1.14 and has been removed in v1.15. For details please refer to https://docs.cilium.io/en/v1.15/operations/upgrade/#helm-options'
  source: https://github.com/cozystack/cozystack/blob/main/packages/system/cilium/charts/cilium/templates/validate.yaml
- id: multus-unable-connect-cilium
  says: 'unable to connect to Cilium'
  means: the Cilium agent of this node is not running, or does not respond for 30 seconds
  cure: Bring the cilium pod of this node to Ready and fix what it complains about; waiting pods start automatically. After a reboot wait until it has started.
  look: ['Pods kube-system k8s-app=cilium']
  seen: 'plugin type="cilium-cni" failed (add): unable to connect to Cilium agent: failed to create cilium agent client after 30.000000 seconds timeout: Get "http://localhost/v1/config": dial unix /var/run/cilium/cilium.sock: connect: no such file or directory'
  source: https://github.com/cilium/cilium/issues/40345
- id: multus-unable-contact-api-server
  says: 'Unable to contact k8s api-server'
  in: [cilium]
  means: Cilium cannot reach the Kubernetes API; without kube-proxy it cannot use the service address before it is running
  cure: If other nodes work, check the connection from this one to the API server. Otherwise, with kubeProxyReplacement set k8sServiceHost and k8sServicePort of the chart to a real address of the API server that every node reaches (on Talos with KubePrism localhost and 7445). With kube-proxy fix that first.
  look: ['ConfigMap/cilium-config data.kube-proxy-replacement', 'Pods kube-system k8s-app=kube-proxy']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set k8sServiceHost=<address of the api server> --set k8sServicePort=<port>', if: 'without kube-proxy, if the address is unset or wrong for all nodes'}
  seen: 'level=error msg="Unable to contact k8s api-server" error="Get \"https://10.96.0.1:443/api/v1/namespaces/kube-system\": dial tcp 10.96.0.1:443: i/o timeout" ipAddr="https://10.96.0.1:443" subsys=k8s'
  source: https://docs.cilium.io/en/stable/installation/kind/
- id: multus-unable-determine-direct-routing-device
  says: 'unable to determine direct routing device'
  means: the Cilium agent cannot tell which interface of this node leads to the other nodes, since there are several or a bridge
  cure: Find the interface that leads to the other nodes, on every node. Cilium must be told its name, and one name or pattern must fit them all.
  risky:
    interrupts: the setting applies to all nodes, and one without a matching interface loses its Services, so check every node first
    advice: Set devices and nodePort.directRoutingDevice in the values of the Cilium chart; a pattern such as eth+ is allowed in devices. Then restart DaemonSet cilium.
  look: ['ConfigMap/cilium-config data.devices', 'ConfigMap/cilium-config data.direct-routing-device']
  run:
  - {disrupts: 'helm -n kube-system upgrade cilium cilium/cilium --version <installed release> --reuse-values --set devices=<interface> --set nodePort.directRoutingDevice=<interface>', if: 'with the interface between the nodes, if it has that name on all of them', hazard: stop-io}
  - {disrupts: 'kubectl -n kube-system rollout restart daemonset cilium', if: 'then, to restart every Cilium pod'}
  - {reads: 'ip -br addr', on: '{node}'}
  seen: 'level=fatal msg="unable to run agent: failed to start: daemon creation failed: unable to determine direct routing device. Use --direct-routing-device to specify it" subsys=daemon'
  source: https://github.com/cozystack/cozystack/issues/1985
