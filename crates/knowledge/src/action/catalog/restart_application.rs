use super::*;

action! {
    /// Deletes one pod of an application. `fix` does that only if its volume is unusable.
    ///
    /// **Reach.** The pod is interrupted, and loses its `emptyDir` volumes. A finished pod loses its log.
    ///
    /// **Undo.** None.
    cured: Some("csi-plugin-restarted"),
    examples: [Mutation::Restart(Object::pod("default", "web-6d4b75cb6d-x7k2p"))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Restart { role: Role::Unknown, scope: Scope::Pod(pod), .. } = role::restart(write)? else { return None };
    Some(Terms::applied(false).requiring([Precondition::IsReplaceable(pod.clone()), Precondition::KeepsVolumes(pod)]))
}
