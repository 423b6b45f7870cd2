use super::*;

action! {
    /// Makes one PG peer again.
    ///
    /// **Reach.** Its I/O pauses for some seconds.
    ///
    /// **Undo.** None is needed.
    examples: [Write::CephTask(CephTask::RepeerPg("2.15".into()))],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    matches!(write, Write::CephTask(CephTask::RepeerPg(_))).then(|| Terms::applied(false))
}
