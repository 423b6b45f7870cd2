messages:
- id: kube-ovn-broadcast-ip-cidr-before-1-15-15
  says: 'is the broadcast ip in cidr {start}:{rest}/{mask}'
  releases: 'kube-ovn <1.15.15'
  lasts: true
  means: this version mistakes the last address of an IPv6 range for a broadcast address, which IPv6 does not have
  cure: Choose another address of the range as fixed address, or as gateway of a Subnet that has no pods yet. Or upgrade to 1.15.15 or later.
  possible_fields: ['Subnet/{subnet} spec.gateway', 'Object metadata.annotations.ovn\.kubernetes\.io/ip_address']
  seen: 'fd00:10:16::ffff is the broadcast ip in cidr fd00:10:16::/112'
  source: https://github.com/kubeovn/kube-ovn/pull/6883
- id: kube-ovn-cannot-create-regular-file-opt-cni-bin
  says: 'cannot create regular file ''/opt/cni/bin/{file}'': Read-only file system'
  lasts: true
  means: the directory of the host into which Kube-OVN copies its network plugins cannot be written
  cure: Set cni_conf.CNI_BIN_DIR (chart v1) or cni.binaryDirectory (chart v2) to the directory from which the container runtime of the nodes loads its plugins.
  look: ['DaemonSet/kube-ovn-cni spec.template.spec.volumes.*.hostPath.path']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set cni_conf.CNI_BIN_DIR=<folder>', if: 'if all nodes use that directory, with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set cni.binaryDirectory=<folder>', if: 'if all nodes use that directory, with chart v2'}
  seen: 'cp: cannot create regular file ''/opt/cni/bin/loopback'': Read-only file system'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/install-cni.sh
- id: kube-ovn-database-validation-error
  says: 'database {db} validation error ({count}):'
  lasts: true
  means: this program is newer than the database {db} that it talks to, which lacks columns that it requests
  cure: 'Finish the upgrade, so that both run the same version: ovn-central for OVN_Northbound and OVN_Southbound, ovs-ovn of that node for Open_vSwitch. kube-ovn-cni of 1.15.11 and 1.16.2 no longer requests the newest columns.'
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If the ovs-ovn pod keeps the old image, delete it.
  look:
  - 'DaemonSet/ovs-ovn spec.template.spec.containers.*.image'
  - 'Deployment/ovn-central spec.template.spec.containers.*.image'
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'for Open_vSwitch, if the pod has the old image (cuts the network of the node for some seconds)', hazard: stop-io}
  seen: 'failed to connect to unix:/var/run/openvswitch/db.sock: database Open_vSwitch validation error (2): Mapper Error. Object type vswitch.Mirror contains field Filter (*string) ovs tag filter: Column does not exist in schema'
  source: https://github.com/kubeovn/kube-ovn/pull/6599
- id: kube-ovn-exec-command-arping-i-net1-c-3
  says: 'failed to exec command "arping -I net1 -c 3 -D {ip}'
  means: 'another machine in the external network answers for {ip}, so the NAT gateway does not take the address'
  cure: 'Find out who has {ip}. Another machine: give the IptablesEIP another address and add {ip} to excludeIps of the external Subnet. The old pod of the gateway: wait until it has terminated. A router that answers for all addresses (proxy ARP): upgrade to 1.13.15, 1.14.5 or later, which do not check.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  run:
  - {changes: 'kubectl edit subnets.kubeovn.io <external subnet>', if: 'if a foreign machine has it, to add {ip} to excludeIps'}
  seen: 'failed to exec command "arping -I net1 -c 3 -D 172.18.0.20"'
  source: https://github.com/kubeovn/kube-ovn/pull/5546
- id: kube-ovn-external-gw-nic-not-configured-ovn-config
  says: 'external-gw-nic not configured in ovn-external-gw-config'
  lasts: true
  means: the external gateway is enabled, but ConfigMap ovn-external-gw-config does not name its network interface
  cure: Check whether the gateway nodes have an interface that is dedicated to the external gateway. If the gateway is not needed, set enable-external-gw in that ConfigMap to false.
  risky:
    interrupts: the interface goes into a bridge and stops carrying the traffic of the node, so never name one that the node or Ceph uses
    advice: Set external-gw-nic in that ConfigMap to the dedicated interface.
  look: ['ConfigMap/ovn-external-gw-config data']
  run:
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"external-gw-nic":"<card>"}}''', if: 'with the card that is only for the gateway', hazard: stop-io}
  - {changes: 'kubectl -n kube-system patch configmap ovn-external-gw-config --type merge -p ''{"data":{"enable-external-gw":"false"}}''', if: 'or, to switch the gateway off'}
  seen: 'E0411 10:00:00.000000 1 gateway_linux.go:1690] external-gw-nic not configured in ovn-external-gw-config'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/yamls/ovn-external-gw-config.yaml
- id: kube-ovn-failed-probe-socket
  says: 'failed to probe the socket'
  in: [kube-ovn-controller]
  if: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args has --enable-metrics=false']
  releases: 'kube-ovn >=1.13.0, kube-ovn <1.13.3'
  lasts: true
  means: metrics are disabled for kube-ovn-controller, and this version probes their port to see whether it is healthy, so it is never Ready and is restarted repeatedly
  cure: Enable the metrics (networking.ENABLE_METRICS of the chart, or the argument --enable-metrics), or upgrade to 1.13.3 or later.
  possible_fields: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.args']
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set networking.ENABLE_METRICS=true', if: 'with chart v1'}
  seen: '"failed to probe the socket" err="dial tcp 192.168.10.11:10660: connect: connection refused"'
  source: https://github.com/kubeovn/kube-ovn/pull/4886
- id: kube-ovn-fatal-error-concurrent-map
  says: 'fatal error: concurrent map'
  in: [kube-ovn-controller]
  releases: kube-ovn <1.16
  means: two parts of kube-ovn-controller wrote to the same table at once, a bug in this version; it restarts automatically
  cure: 'Nothing needs fixing, but it recurs under load: upgrade Kube-OVN to the latest patch release of your minor version, at least 1.12.20, 1.14.4 or 1.15.11.'
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'fatal error: concurrent map iteration and map write'
  source: https://github.com/kubeovn/kube-ovn/pull/4302
- id: kube-ovn-insecure-cipher-suite
  says: 'insecure cipher suite: {suite}'
  lasts: true
  means: the settings of Kube-OVN name the cipher {suite}, which is no longer safe and is rejected
  cure: Remove it from TLS_CIPHER_SUITES (chart v1, install.sh) or tlsCipherSuites (chart v2).
  risky:
    interrupts: install.sh deletes every pod that is not on the host network, those of Ceph too, and resets settings that it is not given; take that step out, and give it all your settings
    advice: Without Helm, change the setting in the workloads of Kube-OVN, or run install.sh again with it.
  run:
  - {reads: 'helm -n kube-system get values kube-ovn -o yaml > kube-ovn-values.yaml'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/<chart> --version <kube-ovn version> -f kube-ovn-values.yaml', if: 'with the corrected file'}
  seen: 'insecure cipher suite: TLS_RSA_WITH_RC4_128_SHA'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/metrics/server.go
- id: kube-ovn-invalid-network-type
  says: 'invalid network type: {type}'
  lasts: true
  means: '{type} is not a tunnel type that Kube-OVN supports'
  cure: Set --network-type of DaemonSet kube-ovn-cni and Deployment kube-ovn-controller back to what the cluster ran with; in a new cluster to the same one of geneve, vxlan, stt or vlan.
  run:
  - {disrupts: 'kubectl -n {object_ns} edit daemonset kube-ovn-cni', if: 'without a chart, to correct --network-type', hazard: stop-io}
  - {disrupts: 'kubectl -n {object_ns} edit deployment kube-ovn-controller', if: 'and the same there', hazard: stop-io}
  seen: '"failed to initialize config" err="invalid network type: Geneve"'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.15.24/pkg/daemon/config.go
- id: kube-ovn-ip-can-not-change
  says: 'ip {name} {field} can not change'
  lasts: true
  means: someone changed {field} in the IP object {name}, which is immutable once the address is allocated
  cure: Restore the previous value; the pod keeps its address. For another address correct annotation ovn.kubernetes.io/ip_address in the pod template and let the pod be recreated.
  run:
  - {changes: 'kubectl edit ips.kubeovn.io {name}'}
  seen: 'ip db-0.shop v4IPAddress can not change'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/ip.go
- id: kube-ovn-leader-elect-lease-duration-must-greater
  says:
  - '--leader-elect-lease-duration must be greater than'
  - '--leader-elect-renew-deadline must be greater than'
  lasts: true
  means: the leader election timings of kube-ovn-controller contradict each other, so it does not start
  cure: 'Set leaderElection of kube-ovn-controller in the values of the chart so that leaseDuration is the longest and renewDeadline is more than 1.2 times retryPeriod; or leave them empty for 30s, 20s and 6s.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set kube-ovn-controller.leaderElection.leaseDuration=30s --set kube-ovn-controller.leaderElection.renewDeadline=20s --set kube-ovn-controller.leaderElection.retryPeriod=6s', if: 'with chart v1, for the defaults'}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'without Helm'}
  seen:
  - 'failed to parse config: --leader-elect-lease-duration must be greater than --leader-elect-renew-deadline'
  - '--leader-elect-renew-deadline must be greater than --leader-elect-retry-period multiplied by 1.2'
  source: https://github.com/kubeovn/kube-ovn/blob/aa0776df053c78301d5a786f950439c57da1ae4e/pkg/controller/config.go
- id: kube-ovn-leader-only-cluster-members-expected
  says: 'leader has only {count} cluster members, expected'
  releases: 'kube-ovn >=1.15.9, kube-ovn <=1.16.1'
  means: a faulty check in this version mistakes a member that was removed or is restarting for a broken cluster, and deletes its healthy database
  cure: Back up the northbound database, then upgrade within your minor version, to at least 1.15.11 or 1.16.2, which no longer have this check. Until then keep as many ovn-central pods running as NODE_IPS names, and do not restart two of them together.
  look: ['Pods kube-system app=ovn-central', 'Deployment/ovn-central spec.replicas']
  seen: 'ovn-nb leader has only 2 cluster members, expected 3; cluster may have incomplete membership from a split-brain recovery'
  source: https://github.com/kubeovn/kube-ovn/pull/6722
- id: kube-ovn-leaderelection-lost
  says: 'leaderelection lost'
  in: [kube-ovn-controller]
  means: kube-ovn-controller could not renew its lease in time, because the API server was slow or unavailable, and restarts
  cure: Delete pods that were created in the gap and still have no address; the next controller takes over automatically. The API server or etcd was slow then. Recent versions let you raise the timings under leaderElection of the chart.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a pod that still has no address'}
  seen: 'leaderelection lost'
  source: https://github.com/kubeovn/kube-ovn/issues/1769
- id: kube-ovn-pkg-controller-get-non-kubeovn
  says: 'kube-ovn/pkg/controller.(*Controller).getNonKubeovnRouterStatus'
  releases: 'kube-ovn <1.16.2'
  lasts: true
  means: OVN has a router that Kube-OVN did not create and that leads to no logical switch, and this version of kube-ovn-controller exits because of it
  cure: Upgrade to 1.15.13 or later, on 1.16 to 1.16.2 or later. Until then list the routers, and find out who created the one that leads to no switch.
  risky:
    loses: with --enable-external-vpc=false the controller deletes every router and switch that is not its own, and a deleted router loses its routes and NAT rules; run "kubectl ko nb backup" first
    advice: Delete the router if it is left over, or disable external VPCs if nothing else, such as OpenStack, uses this OVN.
  run:
  - {destroys: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_EXTERNAL_VPC=false', if: 'if nothing else creates routers or switches in this OVN, with chart v1'}
  - {destroys: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or without Helm, if nothing else creates routers or switches in this OVN, to set --enable-external-vpc=false'}
  - {destroys: 'kubectl ko nbctl lr-del <router>', if: 'or for a router that is left over and belongs to no VPC'}
  - {reads: 'kubectl ko nbctl lr-list'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).getNonKubeovnRouterStatus(0xc0006c5208)'
  source: https://github.com/kubeovn/kube-ovn/pull/6777
- id: kube-ovn-pkg-controller-handle-add-orupdatednsname
  says: 'kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateDNSNameResolver'
  releases: 'kube-ovn <1.15.14'
  lasts: true
  means: kube-ovn-controller runs with --enable-dns-name-resolver=true but --enable-anp=false, and exits when it finds a leftover DNSNameResolver
  cure: Set --enable-dns-name-resolver=false in Deployment kube-ovn-controller, or delete the DNSNameResolver objects that are left over.
  run:
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'to set --enable-dns-name-resolver=false'}
  - {changes: 'kubectl delete dnsnameresolvers.kubeovn.io <name>', if: 'or for each object that is left over'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).handleAddOrUpdateDNSNameResolver(0xc0006c5208, {0xc0003f4460, 0x12})'
  source: https://github.com/kubeovn/kube-ovn/pull/6845
- id: kube-ovn-still-being-used-nat-rules
  says: 'is still being used by NAT rules:'
  means: a floating IP cannot be deleted, because rules still use it
  cure: Check whether the rules that use the address (OvnFip, OvnSnatRule, OvnDnatRule, or their Iptables kinds) are still needed. It is removed automatically when none is left.
  risky:
    interrupts: connections through a deleted rule stop, so move what is needed to another address first
    advice: Delete the rules that are no longer needed.
  run:
  - {changes: 'kubectl delete <kind of the rule> <name>', if: 'for each rule that uses the address and is no longer needed', hazard: stop-io}
  seen: 'ovn eip eip-static is still being used by NAT rules: snat, waiting for them to be deleted'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/controller/ovn_eip.go
- id: kube-ovn-still-use-finalizer-will-not-removed
  says: 'is still in use, finalizer will not be removed'
  means: a floating IP is being deleted while rules still use it
  cure: Check whether the rules that use the address (OvnFip, OvnSnatRule, OvnDnatRule, or their Iptables kinds) are still needed. It is removed automatically when none is left.
  risky:
    interrupts: connections through a deleted rule stop, so move what is needed to another address first
    advice: Delete the rules that are no longer needed.
  run:
  - {changes: 'kubectl delete <kind of the rule> <name>', if: 'for each rule that uses the address and is no longer needed', hazard: stop-io}
  seen: "ovn eip 'eip-static' is still in use, finalizer will not be removed"
  source: https://github.com/kubeovn/kube-ovn/issues/3919
- id: kube-ovn-used-nat
  says: 'is used by nat {type}'
  in: [kube-ovn-controller]
  lasts: true
  means: the address (IptablesEIP) is in use by a rule of kind {type} already, and this version of Kube-OVN allows one kind per address
  cure: Create another IptablesEIP for the new rule, or upgrade Kube-OVN to 1.12 or later, where SNAT and DNAT rules may share an address.
  run:
  - {changes: 'kubectl apply -f <file>', if: 'with another IptablesEIP'}
  - {changes: 'kubectl edit <kind of the rule> <name>', if: 'then, to name it in the new rule'}
  seen: 'error syncing ''dnat01'': failed to create dnat dnat01, eip ''eips01'' is used by nat snat, requeuing'
  source: https://github.com/kubeovn/kube-ovn/issues/2729
- id: kube-ovn-usr-local-bin-kubectl-ko-read-only
  says: "'/usr/local/bin/kubectl-ko': Read-only file system"
  means: the init container copies a tool to a directory of the host that cannot be written, as on Talos or Flatcar
  cure: 'Set cni_conf.MOUNT_LOCAL_BIN_DIR (chart v1) or cni.mountToolingDirectory (chart v2) to false.'
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set cni_conf.MOUNT_LOCAL_BIN_DIR=false', if: 'with chart v1'}
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn-v2 --version <kube-ovn version> --reuse-values --set cni.mountToolingDirectory=false', if: 'with chart v2'}
  seen: "cp: cannot create regular file '/usr/local/bin/kubectl-ko': Read-only file system"
  source: https://github.com/kubeovn/kube-ovn/issues/2707
- id: kube-ovn-v6-ip-address-can-not-contain-upper
  says: 'v6 ip address can not contain upper case'
  lasts: true
  means: an IPv6 address in a Kube-OVN object is written in uppercase, which Kube-OVN rejects
  cure: 'Write the address that the message names in lowercase: fd00::a instead of fd00::A.'
  seen: 'subnet cidr block FD00:10:16::/112 v6 ip address can not contain upper case'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/pkg/util/validator.go
- id: kube-ovn-nat-gateway-not-initialized
  says: 'nat gateway not initialized'
  means: the container of a VPC NAT gateway has restarted and lost its rules, and its pod is still marked as initialized
  cure: 'If the message lasts for minutes, delete the pod of that NAT gateway: Kube-OVN initializes the new one. Its VPC has no external connections until then.'
  look: ['Pods kube-system ovn.kubernetes.io/vpc-nat-gw=true']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod vpc-nat-gw-<gateway>-0', if: 'if the message lasts'}
  seen: 'failed to ExecuteCommandInContainer, errOutput: nat gateway not initialized'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/vpcnatgateway/nat-gateway.sh
