use super::*;

action! {
    /// Marks one OSD in.
    ///
    /// **Reach.** Data moves to it.
    ///
    /// **Undo.** `ceph osd out`.
    cured: Some("osd-marked-out"),
    examples: [ceph("osd in 1")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::MarkIn(osd)) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true).requiring([Precondition::HasNoDiskErrors(osd.clone())]))
}
