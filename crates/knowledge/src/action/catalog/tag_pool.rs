use super::*;

action! {
    /// Enables an application on a pool, or names the filesystem that a CephFS pool belongs to.
    ///
    /// **Reach.** Clients whose caps name that tag can use the pool.
    ///
    /// **Undo.** `osd pool application disable`, or `rm`.
    examples: [ceph("osd pool application enable replicapool rbd")],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    match write {
        Write::Ceph(CephChange::Application { .. }) => Some(Terms::applied(true)),
        Write::CephTask(CephTask::TagPool { .. }) => Some(Terms::applied(false)),
        _ => None,
    }
}
