#!/bin/bash
# Makes Open vSwitch use its userspace datapath. Its tunnels leave through a bridge, which takes over eth1 and its address.
set -euo pipefail
[[ ! -d /sys/module/openvswitch ]] || exit 0 # the virtual machine has the kernel's datapath
ovs-vsctl set open . external-ids:ovn-bridge-datapath-type=netdev
ovs-vsctl --may-exist add-br br-phy -- set bridge br-phy datapath_type=netdev -- --may-exist add-port br-phy eth1
for address in $(ip -4 -o address show eth1 | awk '{ print $4 }'); do
    ip address delete "$address" dev eth1
    ip address replace "$address" dev br-phy
done
ip link set br-phy up
sysctl -qw net.ipv4.conf.eth1.arp_ignore=1 net.ipv4.conf.eth1.rp_filter=1
