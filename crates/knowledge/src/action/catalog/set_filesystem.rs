use super::*;

action! {
    /// Lets MDS daemons join a filesystem, or sets how many standbys it warns about.
    ///
    /// **Reach.** A filesystem that was offline serves its clients again.
    ///
    /// **Undo.** Set the old value.
    cured: Some("fs-not-joinable"),
    examples: [ceph("fs set shared joinable true")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    match write {
        Mutation::Ceph(CephChange::Joinable(name)) => Some(
            Terms::applied(true)
                .requiring([Precondition::IsUndamaged(name.clone()), Precondition::IsNotBeingRepaired(name.clone())]),
        ),
        Mutation::CephTask(CephTask::StandbysWanted { .. }) => Some(Terms::applied(false)),
        _ => None,
    }
}
