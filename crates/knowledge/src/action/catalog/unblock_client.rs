use super::*;

action! {
    /// Removes an address or a range from the blocklist.
    ///
    /// **Reach.** Old mounts there can write again, which can damage a volume that another node has taken over.
    ///
    /// **Undo.** Add the entry again. That does not undo the writes.
    cured: Some("node-range-blocklisted"),
    examples: [ceph("osd blocklist rm 192.0.2.1:0/1")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Unblock { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
