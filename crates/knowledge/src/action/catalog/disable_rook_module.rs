use super::*;

action! {
    /// Disables the mgr's `rook` module.
    ///
    /// **Reach.** The mgr restarts. `ceph orch` and parts of the dashboard stop working. Rook enables it again if
    /// `spec.mgr.modules` has it.
    ///
    /// **Undo.** `ceph mgr module enable rook`.
    cured: None,
    examples: [Mutation::CephTask(CephTask::DisableModule("rook".into()))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::DisableModule(name)) if name == "rook")
        .then(|| Terms::applied(false).requiring([Precondition::HasNoNfs]))
}
