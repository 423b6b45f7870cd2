use super::*;

action! {
    /// Sets a pool's quota of bytes or objects; 0 removes it.
    ///
    /// **Reach.** A pool above its quota refuses writes.
    ///
    /// **Undo.** Set the old value.
    cured: Some("pool-quota-full"),
    examples: [ceph("osd pool set-quota replicapool max_bytes 0")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Quota { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
