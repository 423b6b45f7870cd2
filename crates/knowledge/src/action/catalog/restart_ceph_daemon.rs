use super::*;

action! {
    /// Restarts one mon, the OSDs that are named, or another daemon of Ceph. Mons and OSDs are never selected by their type
    /// alone.
    ///
    /// **Reach.** The clients of the daemon wait until it is back or has failed over, usually for less than a minute.
    ///
    /// **Undo.** None is needed.
    cured: Some("node-mtu"),
    examples: [Mutation::Restart(Object::deployment(NS, "rook-ceph-osd-1")), Mutation::Restart(Object::deployment(NS, "rook-ceph-mon-a"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let restart = role::restart(write).filter(|it| matches!(it.role, Role::Mon | Role::Osd | Role::Daemon))?;
    Some(Terms::applied(restart.is_applied).requiring(can_stop(restart)))
}
