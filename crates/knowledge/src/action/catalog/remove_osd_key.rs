use super::*;

action! {
    /// Removes the cephx key of an OSD that is not in the OSD map. The printed command tests that first.
    ///
    /// **Reach.** A new OSD can get that id. No disk is changed.
    ///
    /// **Undo.** None is needed. The old disk, if it still exists, has the key in its BlueStore label.
    cured: Some("leftover-key-blocks-new-osd"),
    examples: [Mutation::CephTask(CephTask::RemoveOsdKey(3))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::CephTask(CephTask::RemoveOsdKey(osd @ 0..)) = write else { return None };
    Some(Terms::applied(false).requiring([Precondition::IsFreeOsdId(*osd)]))
}
