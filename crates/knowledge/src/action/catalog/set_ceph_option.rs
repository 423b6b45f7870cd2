use super::*;

action! {
    /// Sets or removes one of the options below in Ceph's database. They guard no data, key or address. A rollback also
    /// removes any option that the change has added. After a person has read the plan, `fix` also removes `public_network`
    /// or `cluster_network`.
    ///
    /// **Reach.** The daemons apply it without a restart, and a network at their next start.
    ///
    /// **Undo.** Set the old value.
    cured: Some("pg-limit-low"),
    examples: [ceph("config rm osd osd_max_backfills"), ceph("config rm osd osd_memory_target")],
}

fn terms(write: &Mutation, is_rollback: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Config { name, value, .. }) = write else { return None };
    let lifts_target = (name == "osd_memory_target" && value.is_none()).then_some(Precondition::OsdsHaveMemoryLimit);
    let is_applied = is_allowed_in_ceph(change) || (is_rollback && value.is_none());
    let removes_network = ["public_network", "cluster_network"].contains(&&**name) && value.is_none();
    (is_applied || removes_network).then(|| Terms::applied(is_applied).requiring(lifts_target))
}
