use super::*;

action! {
    /// Sets `size` or `min_size` of a replicated pool to 2 or more, or its `pg_autoscale_mode`. `fix` changes the Rook
    /// resource if that sets the value.
    ///
    /// **Reach.** Data moves. Fewer replicas lower redundancy, and a higher `min_size` stops I/O sooner.
    ///
    /// **Undo.** Set the old value.
    examples: [ceph("osd pool set replicapool min_size 2")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Pool { pool, field, value }) = write else { return None };
    let is_replicated = (field != "pg_autoscale_mode").then(|| Precondition::IsReplicatedPool(pool.clone()));
    let has_replicas =
        (field == "min_size").then(|| Precondition::HasReplicas { pool: pool.clone(), min_size: value.clone() });
    is_allowed_in_ceph(change).then(|| Terms::applied(true).requiring(is_replicated).requiring(has_replicas))
}
