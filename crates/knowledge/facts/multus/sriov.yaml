messages:
- id: multus-cannot-config-sriov-device-numvfs-larger
  says: 'cannot config SRIOV device: NumVfs ({wanted}) is larger than TotalVfs ({most})'
  lasts: true
  means: a SriovNetworkNodePolicy requests {wanted} virtual functions, and the NIC of this node has only {most}
  cure: If {most} is 0, enable SR-IOV in the BIOS of the drained node and in the firmware of the NIC. Otherwise check how many virtual functions the pods on the other nodes of the policy need.
  risky:
    interrupts: the operator drains every node of the policy, and pods that find no virtual function afterwards do not start; set noout first
    advice: Lower numVfs in the policy to {most} or less.
  run:
  - {disrupts: 'kubectl -n <namespace> patch sriovnetworknodepolicies.sriovnetwork.openshift.io <policy> --type merge -p ''{"spec":{"numVfs":{most}}}''', if: 'if {most} is above 0 (the operator drains the nodes of the policy)', hazard: stop-io}
  seen: 'cannot config SRIOV device: NumVfs (64) is larger than TotalVfs (8)'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/pull/304
- id: multus-failed-set-vf-vlan-operation-not-supported
  says: 'failed to set vf {vf} vlan{...}: operation not supported'
  lasts: true
  means: the NIC behind this network cannot set a VLAN on its virtual functions, as no InfiniBand NIC can
  cure: Check the physical NIC with "ip link show" on the node. If it shows link/infiniband, use the ib-sriov plugin (SriovIbNetwork of the SR-IOV operator) instead of sriov. If it is Ethernet, the NIC probably needs another driver or firmware.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'ip link set <card> vf 0 vlan 0', on: '{node}', if: 'if the card is Ethernet and no pod uses its function 0', hazard: stop-io}
  - {reads: 'ip link show', on: '{node}'}
  seen: 'error adding container to network "sriov-net": SRIOV-CNI failed to configure VF "failed to set vf 2 vlan configuration - id 0, qos 0 and proto 802.1q: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/issues/208
- id: multus-get-vf-information-lstat-sys-bus-pci
  says: 'failed to get VF information: "lstat /sys/bus/pci/devices/{pci}/physfn'
  lasts: true
  means: 'the device plugin gave the pod the device {pci}, which is not a virtual function: it is a whole NIC, or the NIC of a virtual machine'
  cure: 'On hardware let the selectors of the device plugin match virtual functions only (their own device ID, driver and pfNames), and check that sriov_numvfs is above 0 after a reboot. In a virtual machine use the host-device plugin instead of sriov, but first exclude the NICs that the node uses from the selectors: the pod takes the NIC away.'
  run:
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'on hardware, to correct the selectors'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'in a virtual machine, to use host-device, once the selectors match no NIC that a node uses', hazard: stop-io}
  - {reads: 'grep -H . /sys/class/net/*/device/sriov_numvfs', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): failed to get VF information: "lstat /sys/bus/pci/devices/0000:41:00.0/physfn/net: no such file or directory"'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/352
- id: multus-insufficient-intel
  says: 'Insufficient intel.com/{resource}'
  means: no node has a free device {resource} for this pod; with SR-IOV that is a virtual function of an Intel NIC
  cure: Look under Allocatable of the nodes. If it is 0, the virtual functions are gone since a reboot (sriov_numvfs) or do not match the selectors in ConfigMap sriovdp-config; correct that and delete the device plugin pod.
  risky:
    interrupts: the number of virtual functions changes only by way of 0, which takes them from all pods of the node, so drain it first
    advice: If all virtual functions are in use, create more of them.
  run:
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: 'that node', if: 'if the virtual functions are gone, on each such node until its next boot'}
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod of that node>', if: 'then'}
  seen: '0/1 nodes are available: 1 Insufficient intel.com/intel_sriov_netdevice.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/189
- id: multus-insufficient-mellanox
  says: 'Insufficient mellanox.com/{resource}'
  means: no node has a free virtual function {resource} of a Mellanox NIC for this pod
  cure: Look under Allocatable of the nodes. If it is 0, the virtual functions are gone since a reboot (sriov_numvfs) or do not match the selectors in ConfigMap sriovdp-config; correct that and delete the device plugin pod.
  risky:
    interrupts: the number of virtual functions changes only by way of 0, which takes them from all pods of the node, so drain it first
    advice: If all virtual functions are in use, create more of them.
  run:
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: 'that node', if: 'if the virtual functions are gone, on each such node until its next boot'}
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod of that node>', if: 'then'}
  seen: '0/2 nodes are available: 2 Insufficient mellanox.com/mlnx_sriov.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/565
- id: multus-insufficient-openshift
  says: 'Insufficient openshift.io/{resource}'
  means: 'no node has a free virtual function {resource} of the SR-IOV operator for this pod'
  cure: Look under Allocatable of the nodes. If it is 0, the SriovNetworkNodePolicy matches no NIC there, or the node is still applying it (syncStatus of its SriovNetworkNodeState).
  risky:
    interrupts: the operator drains every node of the policy, so start with Ceph healthy and set noout first
    advice: If all virtual functions are in use, raise numVfs of the policy.
  run:
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd set noout', if: 'if all are in use, first'}
  - {disrupts: 'kubectl -n <namespace> edit sriovnetworknodepolicies.sriovnetwork.openshift.io <policy>', if: 'to raise numVfs or correct nicSelector (the operator drains the nodes)', hazard: stop-io}
  - {changes: 'kubectl -n {ns} exec deploy/rook-ceph-tools -- ceph osd unset noout', if: 'once all OSDs are up again'}
  seen: '0/3 nodes are available: 3 Insufficient openshift.io/storagevfs. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-operator/issues/1028
- id: multus-ipam-type-dhcp-not-supported
  says: ipam type dhcp is not supported
  lasts: true
  means: the network runs over InfiniBand, whose plugin cannot get addresses through DHCP
  cure: Use whereabouts (or host-local with a range for each node) under ipam of the NetworkAttachmentDefinition, with addresses that no other machine or DHCP server uses.
  field: 'NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config'
  seen: 'plugin type="ib-sriov" failed (add): ipam type dhcp is not supported'
  source: https://github.com/k8snetworkplumbingwg/ib-sriov-cni/blob/v1.3.0/README.md
- id: multus-loadconf-invalid-link-state-value
  says: 'LoadConf(): invalid link_state value: {value}'
  lasts: true
  means: 'link_state in the SR-IOV network is {value}, and only auto, enable and disable exist'
  cure: Set link_state in the NetworkAttachmentDefinition (linkState in the SriovNetwork) to auto, enable or disable.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): invalid link_state value: up'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go
- id: multus-loadconf-non-zero-vlan-id-must-configured
  says: 'LoadConf(): non-zero vlan id must be configured to set vlan'
  lasts: true
  means: the SR-IOV network sets a VLAN priority or protocol but no VLAN ID
  cure: Add vlan with a number from 1 to 4094 to the NetworkAttachmentDefinition, or remove vlanQoS and vlanProto.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): non-zero vlan id must be configured to set vlan QoS to a non-zero value'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go
- id: multus-loadconf-vlan-id-invalid-value-must-range
  says: 'LoadConf(): vlan id {id} invalid: value must be in the range'
  means: the SR-IOV network requests VLAN {id}, and only 0 to 4094 exist
  cure: Correct vlan in the SriovNetwork or the NetworkAttachmentDefinition. A definition that an SriovNetwork created is changed only there.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): vlan id 4095 invalid: value must be in the range 0-4094'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go
- id: multus-no-devices-device-pool-skipping-creating-resource
  says: 'no devices in device pool, skipping creating resource server for {resource}'
  lasts: true
  means: the SR-IOV device plugin finds no device on this node that matches the selectors of {resource}
  cure: 'Compare the selectors of {resource} (vendors, devices, drivers, pfNames) with "lspci -nn" on the node: virtual functions have a device ID of their own. If the node has none after a reboot, recreate them (sriov_numvfs) and delete the device plugin pod.'
  look: ['Node status.allocatable']
  run:
  - {changes: 'kubectl -n kube-system edit configmap sriovdp-config', if: 'if the selectors do not fit'}
  - {disrupts: 'echo <number> > /sys/class/net/<card>/device/sriov_numvfs', on: '{node}', if: 'if the card has no virtual functions, until the next boot'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'then'}
  - {reads: 'lspci -nn | grep -iE ''ethernet|infiniband''', on: '{node}'}
  seen: 'I1213 01:31:24.494599  256982 manager.go:116] no devices in device pool, skipping creating resource server for intel_sriov_netdevice'
  source: https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/189
- id: multus-parsepodnetworkannotation-failed-validate-infiniband
  says: 'parsePodNetworkAnnotation: failed to validate infiniband GUID'
  means: the annotation k8s.v1.cni.cncf.io/networks contains an invalid InfiniBand GUID
  cure: 'Write infiniband-guid in the annotation of the pod template as eight pairs of digits with colons, such as c2:11:22:33:44:55:66:77, or remove it. For a Ceph pod, the annotation comes from spec.network.selectors of the CephCluster.'
  possible_fields: ['Object metadata.annotations.k8s\.v1\.cni\.cncf\.io/networks', 'CephCluster spec.network.selectors']
  seen: 'parsePodNetworkAnnotation: failed to validate infiniband GUID: address c2:11:22: invalid MAC address'
  source: https://github.com/k8snetworkplumbingwg/multus-cni/blob/v4.3.0/pkg/k8sclient/k8sclient.go
- id: multus-pci-address-already-allocated
  says: 'pci address {pci} is already allocated'
  means: the virtual function {pci} is still in the network of another pod on this node, which has not terminated
  cure: 'Wait until terminating pods on this node are gone; the new one is then retried. If none is left, the file /var/lib/cni/sriov/pci/{pci} on the node names the network that holds it: stop what still runs in it, or drain and reboot the node.'
  run:
  - {reads: 'cat /var/lib/cni/sriov/pci/{pci}', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: pci address 0000:3b:02.1 is already allocated'
  source: 'https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go'
- id: multus-rdma-subsystem-namespace-awareness-mode-set-shared
  says: RDMA subsystem namespace awareness mode is set to shared
  lasts: true
  means: this node shares its RDMA devices among all containers, and the network wants to move one into the pod
  cure: If no other pod of the node relies on shared RDMA devices, write "options ib_core netns_mode=0" into a file under /etc/modprobe.d of the node, drain it and reboot it; the mode cannot change while containers run. Or set rdmaIsolation to false in the network.
  possible_fields: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'echo ''options ib_core netns_mode=0'' >> /etc/modprobe.d/ib_core.conf', on: '{node}', if: 'if no pod there relies on shared RDMA devices, before the node is drained and rebooted'}
  seen: RDMA subsystem namespace awareness mode is set to shared, expecting it to be set to exclusive
  source: https://github.com/k8snetworkplumbingwg/rdma-cni/blob/v1.6.0/README.md
- id: multus-runtime-config-deviceid-not-found-unsupported
  says: 'runtime config DeviceID {device} not found or unsupported'
  means: the device plugin gave the pod the device {device}, which no longer exists on the node, as after the number of virtual functions changed
  cure: 'Restart the SR-IOV device plugin on {node}, so that it reads the devices again, and delete the pod.'
  look: ['Node status.allocatable']
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'first'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'once it runs again'}
  seen: 'failed to load netconf: runtime config DeviceID 0000:03:02.1 not found or unsupported'
  source: https://github.com/containernetworking/plugins/blob/v1.9.1/plugins/main/host-device/host-device.go
- id: multus-set-vf-link-state-operation-not-supported
  says: 'failed to set vf {vf} link state to {state} operation not supported'
  lasts: true
  means: the NetworkAttachmentDefinition sets the link state of the virtual function, which the driver of this NIC cannot do
  cure: Remove link_state from spec.config of the NetworkAttachmentDefinition (linkState in the SriovNetwork), then delete the waiting pod.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <operator-namespace> patch sriovnetworks.sriovnetwork.openshift.io {nad} --type merge -p ''{"spec":{"linkState":null}}''', if: 'if an SriovNetwork created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}', if: 'then'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 28 link state to 1: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/issues/119
- id: multus-set-vf-min-tx-rate-mbps-max
  says: 'failed to set vf {vf} min_tx_rate to {low} Mbps: max_tx_rate to'
  lasts: true
  means: the NIC rejects the rate limits that the NetworkAttachmentDefinition sets for its virtual function
  cure: 'Keep min_tx_rate no higher than max_tx_rate, and both no higher than the speed of the NIC. Many NICs and drivers have no lower limit at all: then remove min_tx_rate.'
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 1 min_tx_rate to 100 Mbps: max_tx_rate to 200 Mbps: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/docs/configuration-reference.md
- id: multus-set-vf-trust-flag-operation-not-supported
  says: 'failed to set vf {vf} trust flag to {state} operation not supported'
  lasts: true
  means: the SR-IOV network requests a trusted virtual function, which the driver of this NIC does not support
  cure: Remove trust from spec.config of the NetworkAttachmentDefinition (trust in the SriovNetwork), or drain the node and install a newer NIC driver.
  look: ['NetworkAttachmentDefinition/{nad_ns}/{nad} spec.config']
  run:
  - {changes: 'kubectl -n <namespace of the operator> edit sriovnetworks.sriovnetwork.openshift.io {nad}', if: 'if an SriovNetwork created the definition'}
  - {changes: 'kubectl -n {nad_ns} edit network-attachment-definitions {nad}', if: 'otherwise'}
  seen: 'SRIOV-CNI failed to configure VF "failed to set vf 3 trust flag to on: operation not supported"'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/sriov/sriov.go
- id: multus-sriov-numvfs-cannot-allocate-memory
  says: 'sriov_numvfs: cannot allocate memory'
  lasts: true
  means: 'the node has no room for virtual functions in its PCI address space: SR-IOV is disabled in the BIOS, or the BIOS keeps that space too small'
  cure: Drain the node, and enable SR-IOV (and "Above 4G decoding" or "MMIO above 4G") in its BIOS. If it is on, add pci=realloc to the kernel arguments and reboot the node.
  run:
  - {reads: 'cat /proc/cmdline', on: '{node}'}
  seen: 'lastSyncError: write /sys/bus/pci/devices/0000:3b:00.1/sriov_numvfs: cannot allocate memory'
  source: https://github.com/openshift/openshift-docs/pull/32619
- id: multus-sriov-numvfs-no-space-left-device
  says: 'sriov_numvfs: no space left on device'
  lasts: true
  means: the NIC has no interrupts left for virtual functions, since its drivers took them all for the many CPUs of this node
  cure: If you need no RDMA on this NIC, add irdma to the blacklist of kernel modules, then drain and reboot the node. Otherwise drain it and install a newer NIC driver, or request fewer virtual functions on this node only.
  run:
  - {changes: 'echo ''blacklist irdma'' > /etc/modprobe.d/blacklist-irdma.conf', on: '{node}', if: 'if you need no RDMA on this card, before the node is drained and rebooted'}
  - {disrupts: 'kubectl -n <namespace> edit sriovnetworknodepolicies.sriovnetwork.openshift.io <policy>', if: 'otherwise, with the SR-IOV operator (it drains the nodes), to lower numVfs', hazard: stop-io}
  seen: 'lastSyncError: write /sys/bus/pci/devices/0000:3b:00.0/sriov_numvfs: no space left on device'
  source: https://github.com/openshift/sriov-network-operator/pull/1185
- id: multus-time-out-while-waiting-acquire-exclusive-lock
  says: 'time out while waiting to acquire exclusive lock on [{file}]'
  means: 'an earlier start or stop of a pod with the same SR-IOV device still hangs and holds the lock {file}'
  cure: Wait until the other pod is gone. If none is left with this device, kill the hung sriov process on the node.
  run:
  - {disrupts: 'kill <process id>', on: '{node}', if: 'only if no pod with this device is left'}
  - {reads: 'pgrep -a sriov', on: '{node}'}
  seen: 'cmdDel() error obtaining lock for device [0000:3b:02.1]: time out while waiting to acquire exclusive lock on [/var/lib/cni/sriov/pci/vfs/0000:3b:02.1]'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/utils/pci_allocator.go
- id: multus-vf-does-not-interface-name-dpdk-driver
  says: 'the VF {pci} does not have a interface name or a dpdk driver'
  lasts: true
  means: 'no driver is bound to the virtual function {pci}, or it still belongs to another pod'
  cure: Check whether {pci} has a network interface on the node. If it has no driver, bind iavf, mlx5_core or vfio-pci to it, as deviceType of the SriovNetworkNodePolicy specifies; if a dead pod holds it, restart the SR-IOV device plugin of the node.
  run:
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if a dead pod holds it'}
  - {reads: 'lspci -k -s {pci}', on: '{node}'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): the VF 0000:3b:02.1 does not have a interface name or a dpdk driver'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go
- id: multus-vf-guid-not-valid
  says: 'VF {iface} GUID is not valid'
  lasts: true
  means: the virtual function {iface} of the InfiniBand NIC has no GUID yet, without which it cannot join the network
  cure: Give it one on the node ("ip link set PF vf N node_guid ..." and port_guid, then rebind its driver), or let ib-kubernetes or the SR-IOV operator do it. A fixed guid in the NetworkAttachmentDefinition works for a single pod.
  run:
  - {changes: 'ip link set <card> vf <number> node_guid <guid>', on: '{node}', if: 'with a GUID that is unique in the fabric'}
  - {changes: 'ip link set <card> vf <number> port_guid <guid>', on: '{node}', if: 'and, before its driver is rebound'}
  seen: 'infiniBand SRI-OV CNI failed to configure VF "VF ib4 GUID is not valid"'
  source: https://github.com/k8snetworkplumbingwg/ib-sriov-cni/issues/66
- id: multus-vf-pci-addr-required
  says: 'VF pci addr is required'
  means: the pod got no virtual function, since the NetworkAttachmentDefinition and the SR-IOV device plugin do not match
  cure: Request the resource in the pod that annotation k8s.v1.cni.cncf.io/resourceName of the NetworkAttachmentDefinition names. If the annotation is missing or no node offers that resource, set it to the one of the NIC for this network.
  look:
  - 'NetworkAttachmentDefinition/{nad_ns}/{nad} metadata.annotations.k8s\.v1\.cni\.cncf\.io/resourceName'
  - 'Node status.allocatable'
  run:
  - {changes: 'kubectl -n {nad_ns} annotate network-attachment-definitions {nad} k8s.v1.cni.cncf.io/resourceName=<resource> --overwrite', if: 'if it is missing or no node offers its resource, with that of the NIC for this network'}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): VF pci addr is required'
  source: https://github.com/k8snetworkplumbingwg/sriov-cni/blob/v2.10.0/pkg/config/config.go
- id: multus-vf-pci-addr-required-in-network
  says: 'VF pci addr is required'
  in: ['rook-ceph-network']
  means: the pod with which Rook learns the range of an SR-IOV network requests no virtual function
  cure: 'Write the ranges that both storage networks really hand out into spec.network.addressRanges of the CephCluster (public and cluster, as lists of CIDRs): daemons without an address in them do not start. Rook then needs no such pod, and continues automatically.'
  look: ['CephCluster spec.network.addressRanges']
  run:
  - {changes: 'kubectl -n {ns} edit cephcluster {cluster}', if: 'with the ranges that the two networks really hand out', hazard: stop-io}
  seen: 'SRIOV-CNI failed to load netconf: LoadConf(): VF pci addr is required'
  source: https://github.com/rook/rook/issues/13245
- id: multus-while-adding-custom-device-no-such-file
  says: 'while adding custom device "{device}": no such file or directory'
  lasts: true
  means: device {device}, which this pod got before the node rebooted, has a different number now
  cure: Delete the pod, so that the kubelet gives it a NIC that exists. If new pods get the old one too, delete the SR-IOV device plugin pod of this node first, which then rescans the NICs.
  run:
  - {disrupts: 'kubectl -n {object_ns} delete pod {pod}'}
  - {disrupts: 'kubectl -n <namespace> delete pod <device plugin pod on {node}>', if: 'if new pods get the old device too, before you delete them again'}
  seen: 'error gathering device information while adding custom device "/dev/vfio/100": no such file or directory'
  source: 'https://github.com/k8snetworkplumbingwg/sriov-network-device-plugin/issues/451'
