# The Rook operator, with its images and CSI.

in_rook() { kube -n rook-ceph "$@"; }

install_operator() { # BINARIES EXAMPLES
    local binaries=$1 examples=$2
    "$KIT/rook-images" "$binaries" "$examples"

    say "installing the operator"
    apply -f "$examples/crds.yaml" -f "$examples/common.yaml"
    if grep -q ceph-csi-operator "$examples/images.txt"; then
        apply -f "$examples/csi-operator.yaml"
        [[ -x $binaries/ceph-csi-operator ]] || in_rook delete deployment ceph-csi-controller-manager >/dev/null
    fi
    wait_for 300 "the CRDs" kube wait --for=condition=Established crd --all
    sed -E 's/^( *ROOK_CEPH_ALLOW_LOOP_DEVICES:).*/\1 "true"/; s/^( *ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS:).*/\1 "60"/' "$examples/operator.yaml" | apply -f -
    if grep -q '^kind: Driver$' "$examples/operator.yaml" && [[ ! -x $binaries/ceph-csi-operator ]]; then
        in_rook delete drivers.csi.ceph.io --all >/dev/null # nobody would deploy them
    fi
}

nodes_and_disks() { # the items of spec.storage.nodes
    local node disk
    for node in "${NODES[@]}"; do
        read -r disk _ < <(data_disks "$node")
        echo "{name: $node, devices: [{name: /dev/$disk}]}"
    done | paste -sd ,
}

is_healthy() { [[ $(in_rook exec deploy/rook-ceph-tools -- ceph --connect-timeout 20 health) == HEALTH_OK* ]]; }

wait_for_ceph() {
    wait_for 1800 "the cluster" in_rook wait --for=jsonpath='{.status.phase}'=Ready cephcluster/rook-ceph cephblockpool/replicapool
    wait_for 600 HEALTH_OK is_healthy
    say "Ceph is healthy: $KIT/run kubectl -n rook-ceph exec deploy/rook-ceph-tools -- ceph status"
}
