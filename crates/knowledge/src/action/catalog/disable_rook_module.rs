use super::*;

action! {
    /// Disables the mgr's `rook` module.
    ///
    /// **Reach.** The mgr restarts. `ceph orch` and parts of the dashboard stop working. Rook enables it again if
    /// `spec.mgr.modules` has it.
    ///
    /// **Undo.** `ceph mgr module enable rook`.
    examples: [Write::CephTask(CephTask::DisableModule("rook".into()))],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    matches!(write, Write::CephTask(CephTask::DisableModule(name)) if name == "rook").then(|| Terms::applied(false))
}
