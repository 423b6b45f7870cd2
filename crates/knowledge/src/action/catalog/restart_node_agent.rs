use super::*;

action! {
    /// Restarts the CNI agent or kube-proxy of one node. Multus, whereabouts and kube-proxy may also be rolled on all
    /// nodes.
    ///
    /// **Reach.** No new pod gets a network on the node until it is back. One that starts while Multus is away may lack
    /// its storage network. Pods that run keep theirs, but Cilium interrupts the traffic that it proxies, and
    /// Calico that of BGP peers without graceful restart.
    ///
    /// **Undo.** None is needed.
    cured: Some("multus-socket-gone"),
    examples: [Mutation::Restart(Object::pod("kube-system", "kube-multus-ds-x7k2p"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let restart = role::restart(write).filter(|it| it.role == Role::NodeAgent)?;
    (restart.scope != Scope::AllNodes || restart.is_applied)
        .then(|| Terms::applied(restart.is_applied).requiring(is_recreated(&restart)))
}
