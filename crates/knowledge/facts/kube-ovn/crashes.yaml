messages:
- id: kube-ovn-cache-deletedfinalstateunknown
  says: 'is cache.DeletedFinalStateUnknown, not'
  in: [kube-ovn]
  releases: 'kube-ovn <1.14.6'
  restart_cures: true
  means: this Kube-OVN component missed a deletion while the API server was unavailable, and this version crashes on that
  cure: It restarts automatically and is then healthy. If it recurs, find out why the API server is unreachable so often. Versions from 1.14.6 do not crash.
  seen: 'panic: interface conversion: interface {} is cache.DeletedFinalStateUnknown, not *v1.Pod'
  source: https://github.com/kubeovn/kube-ovn/pull/5649
- id: kube-ovn-crashes-pid-died-killed-segmentation-fault
  says: 'crashes: pid {pid} died, killed (Segmentation fault)'
  in: ['ovs-ovn']
  means: ovn-controller of this node crashed due to an internal bug and was restarted; new pods there wait for their network meanwhile
  cure: 'Nothing needs fixing if it happened once: it restarts automatically. If the number before "crashes" grows, upgrade Kube-OVN to the latest patch of its minor version, which ships a newer OVN.'
  look: ['DaemonSet/ovs-ovn spec.template.spec.containers.*.image']
  seen: '2026-05-04T08:12:31.410Z|00002|daemon_unix(monitor)|ERR|1 crashes: pid 212 died, killed (Segmentation fault), core dumped, restarting'
  source: https://github.com/openvswitch/ovs/blob/v3.7.1/lib/daemon-unix.c
- id: kube-ovn-not-ready-ovs-appctl-failed
  says: 'is not ready (ovs-appctl failed)'
  restart_cures: true
  means: a process of Open vSwitch on this node has a PID file but does not answer, as after a crash
  cure: Check the log of the ovs-ovn pod of this node, which may restart on its own. kube-ovn-cni continues when Open vSwitch answers.
  risky:
    interrupts: the pods of the node lose their network while ovs-ovn restarts, with an underlay the node too, and for longer if ovn-central is down; do one node at a time, with ovn-central healthy
    advice: If it persists, delete the ovs-ovn pod of this node.
  look: ['Pods kube-system app=ovs']
  run:
  - {disrupts: 'kubectl -n kube-system delete pod -l app=ovs --field-selector spec.nodeName={node}', if: 'if ovn-central is healthy, one node at a time (its pods lose their network for a moment)', hazard: stop-io}
  seen: 'ovs-vswitchd is not ready (ovs-appctl failed)'
  source: https://github.com/kubeovn/kube-ovn/blob/v1.16.2/dist/images/start-cniserver.sh
- id: kube-ovn-pkg-controller-create-orupdate-crd
  says: kube-ovn/pkg/controller.(*Controller).createOrUpdateCrdEip
  releases: kube-ovn <1.13
  lasts: true
  means: an IptablesEIP was deleted or is not known yet when kube-ovn-controller works on it, and this version crashes on that
  cure: Upgrade Kube-OVN to 1.13 or later.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).createOrUpdateCrdEip(0xc000b2a000, {0xc00098a000, 0x5})'
  source: https://github.com/kubeovn/kube-ovn/issues/3660
- id: kube-ovn-pkg-controller-enqueue-delete-pod
  says: 'kube-ovn/pkg/controller.(*Controller).enqueueDeletePod'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.16.0'
  restart_cures: true
  means: a pod was deleted after its namespace while ENABLE_ANP is on, and this version crashes on that
  cure: kube-ovn-controller restarts automatically. If nobody uses AdminNetworkPolicies, disable ENABLE_ANP; versions 1.16.0 and later do not crash.
  run:
  - {disrupts: 'helm -n kube-system upgrade kube-ovn kubeovn/kube-ovn --version <kube-ovn version> --reuse-values --set func.ENABLE_ANP=false', if: 'if nobody uses AdminNetworkPolicies, with chart v1', hazard: loosen-security}
  - {disrupts: 'kubectl -n kube-system edit deployment kube-ovn-controller', if: 'or without Helm, to set --enable-anp=false', hazard: loosen-security}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).enqueueDeletePod(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/6131
- id: kube-ovn-pkg-controller-get-pod-attachment
  says: kube-ovn/pkg/controller.(*Controller).getPodAttachmentNet
  releases: kube-ovn <1.16.3
  lasts: true
  means: a pod is being deleted whose Subnet is gone already, and this version of kube-ovn-controller crashes on that
  cure: Upgrade Kube-OVN to 1.15.14 or later, on 1.16 to 1.16.3 or later. Until then recreate the missing Subnet, which the annotation logical_switch of the pod in Terminating names, and keep it until that pod is gone.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  run:
  - {changes: 'kubectl apply -f <file>', if: 'until the upgrade, with the Subnet that is missing'}
  seen: github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).getPodAttachmentNet(0xc0006c5208, 0xc000d4ac20)
  source: https://github.com/kubeovn/kube-ovn/pull/6843
- id: kube-ovn-pkg-controller-init-sync-crd
  says: 'kube-ovn/pkg/controller.(*Controller).initSyncCrdSubnets'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.12.19'
  lasts: true
  means: a Subnet is not ready when kube-ovn-controller starts, and this version crashes on that
  cure: Find the Subnet whose conditions say why it is not valid, and correct its spec. Versions 1.12.19 and later skip it.
  possible_fields: ['Object spec.cidrBlock']
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).initSyncCrdSubnets(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/4190
- id: kube-ovn-pkg-controller-pod-match-network
  says: kube-ovn/pkg/controller.(*Controller).podMatchNetworkPolicies
  releases: kube-ovn <1.12
  lasts: true
  means: kube-ovn-controller encounters a pod whose namespace it does not know yet while it starts, and this version crashes on that
  cure: Upgrade Kube-OVN to 1.10.10 or later, on 1.11 to 1.11.1 or later. Until then it may start after a few attempts.
  look: ['Deployment/kube-ovn-controller spec.template.spec.containers.*.image']
  seen: github.com/kubeovn/kube-ovn/pkg/controller.(*Controller).podMatchNetworkPolicies(0xc000816800, 0xc0001c0000)
  source: https://github.com/kubeovn/kube-ovn/issues/2277
- id: kube-ovn-pkg-controller-subnet
  says: 'kube-ovn/pkg/controller.isOvnSubnet'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.14.31'
  lasts: true
  means: an IP object belongs to a Subnet that was deleted, and kube-ovn-controller of this version crashes on that repeatedly
  cure: Find the IP objects whose spec.subnet no longer exists, and delete those that belong to no running pod. Then upgrade to 1.14.31, 1.15.5 or later, which skip them.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of a deleted Subnet that belongs to no running pod'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.isOvnSubnet(...)'
  source: https://github.com/kubeovn/kube-ovn/pull/6312
- id: kube-ovn-pkg-controller-subnet-in-kube-ovn-controller
  says: 'kube-ovn/pkg/controller.isOvnSubnet'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn >=1.15.0, kube-ovn <1.15.5'
  lasts: true
  means: an IP object belongs to a Subnet that was deleted, and kube-ovn-controller of this version crashes on that repeatedly
  cure: Find the IP objects whose spec.subnet no longer exists, and delete those that belong to no running pod. Then upgrade to the latest patch release of 1.15, which skips them.
  run:
  - {changes: 'kubectl delete ips.kubeovn.io <name>', if: 'for an IP object of a deleted Subnet that belongs to no running pod'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/controller.isOvnSubnet(...)'
  source: https://github.com/kubeovn/kube-ovn/pull/6312
- id: kube-ovn-pkg-daemon-controller-add-pod
  says: 'kube-ovn/pkg/daemon.(*Controller).addPodPolicyRouting'
  in: ['kube-ovn-cni', 'cni-server']
  releases: 'kube-ovn <1.16.0'
  lasts: true
  means: a Subnet has two gateways in externalEgressGateway, but a pod on this node has an address of one family only, and this version crashes on that
  cure: Recreate the pods of that Subnet that have only one address, one at a time; after a pod of Ceph wait until Ceph is healthy. Or name one gateway in externalEgressGateway, if no pod needs the other. Versions 1.16.0 and later do not crash.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <name>', if: 'for a pod of that Subnet with only one address, one at a time'}
  - {changes: 'kubectl edit subnets.kubeovn.io <name>', if: 'or, to name one gateway, if no pod needs the other'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/daemon.(*Controller).addPodPolicyRouting(0xc000d2e000)'
  source: https://github.com/kubeovn/kube-ovn/commit/a082bb6c03b35f96b7fadf7ec55f99fcd4c51f0f
- id: kube-ovn-pkg-ipam-get-subnetiprange-string
  says: 'kube-ovn/pkg/ipam.(*IPAM).GetSubnetIPRangeString'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn >=1.12.5, kube-ovn <1.15.4'
  lasts: true
  means: excludeIps of a Subnet holds an entry that is neither an address nor a range, and this version of kube-ovn-controller crashes when it counts the free addresses
  cure: 'Correct excludeIps in the Subnets: each entry is one address, such as 10.16.0.5, or a range with two dots, such as 10.16.0.5..10.16.0.9; an empty entry is wrong too. kube-ovn-controller then starts automatically. Versions from 1.15.4 do not crash on it.'
  possible_fields: ['Object spec.excludeIps']
  seen: 'github.com/kubeovn/kube-ovn/pkg/ipam.(*IPAM).GetSubnetIPRangeString(0xc000a12000, {0xc0012f4a50, 0xb}, {0xc000d3e1e0, 0x2, 0x2})'
  source: https://github.com/kubeovn/kube-ovn/pull/6296
- id: kube-ovn-pkg-ovs-ovnnbclient-batch-delete
  says: 'kube-ovn/pkg/ovs.(*OVNNbClient).BatchDeleteLogicalRouterStaticRoute'
  in: ['kube-ovn-controller']
  releases: 'kube-ovn <1.15.14'
  means: kube-ovn-controller cannot read the router from the OVN northbound database, and this version crashes instead of naming the error
  cure: Bring all ovn-central pods to Ready. If they are, check whether a router is listed there twice. Versions 1.15.14 and later name the error in the log.
  look: ['Pods kube-system app=ovn-central']
  run:
  - {reads: 'kubectl ko nbctl lr-list'}
  seen: 'github.com/kubeovn/kube-ovn/pkg/ovs.(*OVNNbClient).BatchDeleteLogicalRouterStaticRoute(0xc000a1e000)'
  source: https://github.com/kubeovn/kube-ovn/pull/6842
- id: kube-ovn-pkg-pinger-parse-flags
  says: kube-ovn/pkg/pinger.ParseFlags
  releases: kube-ovn <1.13
  means: kube-ovn-pinger looked at its own pod before the kubelet had written its status, and this version crashes on that
  cure: It recovers on its own at the next start. If it does not, upgrade Kube-OVN to 1.11.17 or later, on 1.12 to 1.12.13 or later. Pods do not need the pinger for their network.
  seen: github.com/kubeovn/kube-ovn/pkg/pinger.ParseFlags()
  source: https://github.com/kubeovn/kube-ovn/pull/3958
- id: kube-ovn-post-http-dummy-api-add-eof
  says: 'Post "http://dummy/api/v1/add": EOF'
  means: kube-ovn-cni crashed while it was setting up this network
  cure: Read the end of the previous log of the kube-ovn-cni pod on this node for the panic. Compare the NetworkAttachmentDefinition with its Subnet (provider, cidrBlock, gateway); then upgrade Kube-OVN to the latest patch of its minor version.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config', 'Pods kube-system app=kube-ovn-cni']
  seen: 'error adding container to network "ovn-vpc-external-network": RPC failed; Post "http://dummy/api/v1/add": EOF'
  source: https://github.com/kubeovn/kube-ovn/pull/6002
