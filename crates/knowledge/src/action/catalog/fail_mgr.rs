use super::*;

action! {
    /// Makes a standby mgr active, or restarts the only one.
    ///
    /// **Reach.** Metrics, the dashboard and the provisioning of CephFS volumes pause for some seconds. I/O continues.
    ///
    /// **Undo.** None is needed.
    cured: None,
    examples: [ceph("mgr fail")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::FailMgr) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
