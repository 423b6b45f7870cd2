use super::*;

action! {
    /// Makes one PG peer again.
    ///
    /// **Reach.** Its I/O pauses for some seconds.
    ///
    /// **Undo.** None is needed.
    cured: None,
    examples: [Mutation::CephTask(CephTask::RepeerPg("2.15".into()))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::RepeerPg(_))).then(|| Terms::applied(false))
}
