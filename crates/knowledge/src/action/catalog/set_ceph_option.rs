use super::*;

action! {
    /// Sets or removes one of the options below in Ceph's database. They guard no data, key or address. A rollback also
    /// removes any option that the change has added.
    ///
    /// **Reach.** The daemons apply it without a restart.
    ///
    /// **Undo.** Set the old value.
    cured: Some("pg-limit-low"),
    examples: [ceph("config rm osd osd_max_backfills"), ceph("config rm osd osd_memory_target")],
}

fn terms(write: &Mutation, is_rollback: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Config { name, value, .. }) = write else { return None };
    let lifts_target = (name == "osd_memory_target" && value.is_none()).then_some(Precondition::OsdsHaveMemoryLimit);
    (is_allowed_in_ceph(change) || (is_rollback && value.is_none()))
        .then(|| Terms::applied(true).requiring(lifts_target))
}
