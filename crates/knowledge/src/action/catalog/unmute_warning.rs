use super::*;

action! {
    /// Ends the mute of a health warning.
    ///
    /// **Reach.** Ceph's health shows it again. Rook does not upgrade a cluster in `HEALTH_ERR`.
    ///
    /// **Undo.** `ceph health mute`.
    cured: None,
    examples: [Mutation::CephTask(CephTask::Unmute("POOL_NO_REDUNDANCY".into()))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::Unmute(_))).then(|| Terms::applied(false))
}
