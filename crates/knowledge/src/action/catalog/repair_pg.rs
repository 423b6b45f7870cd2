use super::*;

action! {
    /// Deep-scrubs one PG, or repairs one after a check has read which replica is bad. No fact can name this action.
    ///
    /// **Reach.** The PG is slower while it is read. A repair overwrites the bad replica.
    ///
    /// **Undo.** None.
    cured: None,
    examples: [Mutation::CephTask(CephTask::RepairPg("2.15".into()))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::RepairPg(_) | CephTask::DeepScrubPg(_))).then(|| Terms::applied(false))
}
