use super::*;

action! {
    /// Restarts CSI node plugins.
    ///
    /// **Reach.** No volume is mounted or unmounted on the node until the plugin is back. Volumes that ceph-fuse or rbd-nbd
    /// serve hang, and so do all if the plugin is not on the host network.
    ///
    /// **Undo.** None is needed.
    cured: Some("csi-rbd-unregistered"),
    examples: [Mutation::Restart(Object::pod(NS, "csi-rbdplugin-x7k2p"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let restart = role::restart(write).filter(|it| it.role == Role::NodePlugin)?;
    Some(Terms::applied(false).requiring([Precondition::MountsSurvive(restart.scope)]))
}
