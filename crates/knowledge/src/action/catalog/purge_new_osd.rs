use super::*;

action! {
    /// Removes the id and the key of an OSD that has never been up. Ceph refuses that for any other OSD.
    ///
    /// **Reach.** Such an OSD holds no data. The next new OSD gets its id.
    ///
    /// **Undo.** None. If a disk was prepared for it, wipe that disk: Rook then creates a new OSD on it.
    cured: Some("phantom-osd"),
    examples: [Mutation::CephTask(CephTask::PurgeNewOsd(3))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::CephTask(CephTask::PurgeNewOsd(osd @ 0..)) = write else { return None };
    Some(Terms::applied(false).requiring([Precondition::IsUnusedOsdId(*osd)]))
}
