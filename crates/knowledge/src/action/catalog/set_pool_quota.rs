use super::*;

action! {
    /// Sets a pool's quota of bytes or objects; 0 removes it.
    ///
    /// **Reach.** A pool above its quota refuses writes.
    ///
    /// **Undo.** Set the old value.
    cured: Some("pool-quota-full"),
    examples: [ceph("osd pool set-quota replicapool max_bytes 0"), ceph("osd pool set-quota replicapool max_objects 5000")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Quota { pool, field, value }) = write else { return None };
    let fits = Precondition::IsAbovePoolUse { pool: pool.clone(), field: field.clone(), quota: value.clone() };
    is_allowed_in_ceph(change).then(|| Terms::applied(true).requiring((value != "0").then_some(fits)))
}
