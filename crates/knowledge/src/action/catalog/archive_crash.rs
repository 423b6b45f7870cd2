use super::*;

action! {
    /// Archives one crash report.
    ///
    /// **Reach.** Ceph no longer warns of it. `ceph crash info` still shows it.
    ///
    /// **Undo.** None.
    cured: None,
    examples: [ceph("crash archive 2025-06-30T10:00:00Z_1")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::ArchiveCrash(_)) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
