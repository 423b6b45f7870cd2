# Helpers for the faults of a lab that was installed with `helm` and `flux`.
VALUES=${ROOKLAB_CHECKOUT-}/rook-ceph-cluster.yaml
is_possible() { k get helmrelease rook-ceph-cluster; }

# deploy: stands for a push, and waits for Flux to reconcile the cluster's release
deploy() {
    local now
    now=$(date +%s%N)
    kubectl apply --server-side -f "$ROOKLAB_CHECKOUT"
    k annotate --overwrite helmrelease rook-ceph-cluster "reconcile.fluxcd.io/requestedAt=$now"
    k wait helmrelease rook-ceph-cluster "--for=jsonpath={.status.lastHandledReconcileAt}=$now" --timeout 2m
    k wait helmrelease rook-ceph-cluster --for=condition=Ready --timeout 2m
}

cluster_field() { k get cephcluster rook-ceph -o "jsonpath={$1}"; }
is_reconciled() { [[ $(cluster_field .status.observedGeneration) == $(cluster_field .metadata.generation) ]]; }

# edit_values SED: commits a mistake. Only `fix --repo` may heal it.
edit_values() {
    cp "$VALUES" "$SCRATCH/values"
    sed -i -E "$1" "$VALUES"
    deploy
}
heal() { cp "$SCRATCH/values" "$VALUES"; deploy; }
cure=repo heals_within=300
