use super::*;

action! {
    /// Restarts the Rook operator, the toolbox, or a controller of CSI, DNS or the network.
    ///
    /// **Reach.** No I/O passes through these. New volumes or pods wait until it is back. The operator reconciles every
    /// cluster when it starts. Secrets are not read: a deleted `rook-ceph-mon` is noticed only once a pod waits for it.
    /// An operator that starts reverts manual changes of what it manages: from Rook 1.16 on, also the policies and
    /// lifecycle rules of the buckets of OBCs. The ceph-csi-operator applies its Drivers when it starts, which may replace
    /// the node plugins.
    ///
    /// **Undo.** None is needed.
    cured: Some("mgr-own-image"),
    examples: [Mutation::Restart(Object::deployment(NS, OPERATOR))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let restart = role::restart(write).filter(|it| it.role == Role::Controller)?;
    Some(Terms::applied(restart.is_applied).requiring(is_recreated(&restart)).requiring(operator_can_start(write)))
}
