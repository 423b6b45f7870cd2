#!/bin/bash
# For the faults of an OSD on the virtual machine, whose disk dies and is swapped for an empty one. They need the plugin rook-ceph.
# shellcheck disable=SC2034
. "$LAB/runner/vm.sh"
. "$LAB/runner/disks.sh"
heals_within=1200 wait=150 answers=(choose=purge-osd)
is_possible() { kubectl get node node4 && kubectl get deployment writer && kubectl rook-ceph --help; }

checksum() { kubectl exec deploy/writer -- sh -c 'dd if=/data/kept iflag=direct bs=1M status=none | sha256sum'; }
is_clean() { ceph pg stat -f json | jq -e '[.pg_summary.num_pg_by_state[].name] == ["active+clean"]' >/dev/null; }

# add_osd SELECTOR PATCH: patches the CephCluster unless such an OSD exists, and waits until that holds a client's data
add_osd() {
    remember selector "$1"
    [[ $(k get deployment -l "$1" -o name) ]] || k patch cephcluster rook-ceph --type json -p "$2"
    soon 1200 k wait deployment -l "$1" --for condition=Available --timeout 10s
    soon 600 osds_up '== .num_osds'
    soon 600 is_clean
    kubectl exec deploy/writer -- dd if=/dev/urandom of=/data/kept bs=1M count=48 conv=fsync status=none
    remember checksum "$(checksum)"
    remember uuid "$(uuid_of_osd)"
}
uuid_of_osd() { k get deployment -l "$(recall selector)" -o 'jsonpath={..containers[0].env[?(@.name=="ROOK_OSD_UUID")].value}'; }

# swap_disk NAME: erases all that identifies the disk, under the running OSD
swap_disk() {
    on_vm "for at in 0 1024; do dd if=/dev/zero of=/dev/$1 bs=1M count=64 seek=\$at oflag=direct status=none; done; udevadm trigger -c change /dev/$1"
    k delete pod -l "$(recall selector)" --grace-period 1
}

is_fixed() {
    [[ $(uuid_of_osd) && $(uuid_of_osd) != "$(recall uuid)" ]] && osds_up '== .num_osds' && is_clean && [[ $(checksum) == "$(recall checksum)" ]]
}
heal() { echo "the old OSD cannot be brought back" >&2; false; }
