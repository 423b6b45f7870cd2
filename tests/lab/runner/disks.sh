#!/bin/bash
# For the faults of a node's spare disk. `withdraw_spare` removes any OSD on it again, so that the lab keeps three.
spare_of() { echo "/dev/loop${ROOKLAB_ID-1}${1#node}2"; }
osds_up() { ceph osd stat -f json | jq -e ".num_up_osds $1" >/dev/null; }
is_reconciled() { k get cephcluster rook-ceph -o json | jq -e '.status.observedGeneration == .metadata.generation and .status.phase == "Ready"' >/dev/null; }

# change_node NODE JQ: changes its entry in the CephCluster
change_node() {
    [[ -s $SCRATCH/storage ]] || remember storage "$(k get cephcluster rook-ceph -o 'jsonpath={.spec.storage}')"
    k patch cephcluster rook-ceph --type merge -p "$(recall storage | jq -c "{spec: {storage: {nodes: (.nodes | map(if .name == \"$1\" then $2 else . end))}}}")"
}
restore_nodes() { [[ ! -s $SCRATCH/storage ]] || k patch cephcluster rook-ceph --type merge -p "{\"spec\": {\"storage\": $(recall storage)}}"; }

add_spare() {
    remember osds "$(ceph osd ls -f json)"
    change_node "$1" ".devices += [{name: \"$(spare_of "$1")\"}]"
}

withdraw_spare() {
    local id
    [[ -s $SCRATCH/osds ]] || return 0
    k scale deployment rook-ceph-operator --replicas 0
    k wait --for=delete pod -l app=rook-ceph-operator --timeout 60s
    restore_nodes
    k delete job "rook-ceph-osd-prepare-$1" --ignore-not-found --cascade=foreground
    k delete configmap "rook-ceph-osd-$1-status" --ignore-not-found
    for id in $(ceph osd ls -f json | jq "(. - $(recall osds))[]"); do
        k delete deployment "rook-ceph-osd-$id" --ignore-not-found --cascade=foreground
        ceph osd down "$id"
        ceph osd purge "$id" --force --yes-i-really-mean-it
    done
    on_node "$1" "for at in 0 1024; do dd if=/dev/zero of=$(spare_of "$1") bs=1M count=4 seek=\$at conv=fsync status=none; done"
    k scale deployment rook-ceph-operator --replicas 1
    rm "$SCRATCH/osds"
}
