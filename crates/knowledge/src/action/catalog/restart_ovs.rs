use super::*;

action! {
    /// Restarts Kube-OVN's `ovs-ovn` on one node.
    ///
    /// **Reach.** The pods of the node lose their network until it is back, usually for some seconds.
    ///
    /// **Undo.** None is needed.
    cured: Some("ovs-stale-after-reboot"),
    examples: [Mutation::Restart(Object::pod("kube-system", "ovs-ovn-x7k2p"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let restart = role::restart(write).filter(|it| it.role == Role::Ovs && it.scope != Scope::AllNodes)?;
    Some(Terms::applied(false).requiring([Precondition::NetworkCanStop(restart.scope), Precondition::OvnHasLeaders]))
}
