use super::*;

action! {
    /// Ends the mute of a health warning.
    ///
    /// **Reach.** Ceph's health shows it again. Rook does not upgrade a cluster in `HEALTH_ERR`.
    ///
    /// **Undo.** `ceph health mute`.
    examples: [Write::CephTask(CephTask::Unmute("POOL_NO_REDUNDANCY".into()))],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    matches!(write, Write::CephTask(CephTask::Unmute(_))).then(|| Terms::applied(false))
}
