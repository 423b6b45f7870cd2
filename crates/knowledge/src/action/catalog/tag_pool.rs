use super::*;

action! {
    /// Enables an application on a pool, or names the filesystem that a CephFS pool belongs to.
    ///
    /// **Reach.** Clients whose caps name that tag can use the pool.
    ///
    /// **Undo.** `osd pool application disable`, or `rm`.
    cured: Some("pool-no-application"),
    examples: [ceph("osd pool application enable replicapool rbd")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    match write {
        Mutation::Ceph(CephChange::Application { .. }) => Some(Terms::applied(true)),
        Mutation::CephTask(CephTask::TagPool { .. }) => Some(Terms::applied(false)),
        _ => None,
    }
}
