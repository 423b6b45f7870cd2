use super::*;

action! {
    /// Mutes a health error about insecure keys for a week. Only an upgrade clears such an error, and Rook does not upgrade a cluster in `HEALTH_ERR`.
    ///
    /// **Reach.** Ceph's health omits it, and an upgrade that waited begins.
    ///
    /// **Undo.** `ceph health unmute`. An upgrade that has begun goes on.
    cured: None,
    examples: [Mutation::CephTask(CephTask::Mute("AUTH_INSECURE_SERVICE_TICKETS".into()))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::Mute(code)) if code.starts_with("AUTH_INSECURE_"))
        .then(|| Terms::applied(false))
}
