use super::*;

action! {
    /// Sets `size` or `min_size` of a replicated pool to 2 or more, or its `pg_autoscale_mode`. `fix` changes the Rook
    /// resource if that sets the value.
    ///
    /// **Reach.** Data moves. Fewer replicas lower redundancy, and a higher `min_size` stops I/O sooner.
    ///
    /// **Undo.** Set the old value.
    cured: None,
    examples: [ceph("osd pool set replicapool min_size 2")],
}

fn terms(write: &Mutation, is_rollback: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Pool { pool, field, value }) = write else { return None };
    let is_replicated = (field != "pg_autoscale_mode").then(|| Precondition::IsReplicatedPool(pool.clone()));
    let min_size = match field.as_str() {
        "min_size" => Some(value.clone()),
        // Ceph raises `min_size` with the size, which someone may have lowered to let I/O continue.
        "size" if is_rollback && value != "2" => value.parse::<u32>().ok().map(|size| size.div_ceil(2).to_string()),
        _ => None,
    };
    let has_replicas = min_size.map(|min_size| Precondition::HasReplicas { pool: pool.clone(), min_size });
    is_allowed_in_ceph(change).then(|| Terms::applied(true).requiring(is_replicated).requiring(has_replicas))
}
