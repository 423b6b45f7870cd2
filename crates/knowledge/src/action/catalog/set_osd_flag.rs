use super::*;

action! {
    /// Sets or unsets a maintenance flag such as `noout`, of the cluster or of some OSDs. `fix` sets one only together with
    /// unsetting it.
    ///
    /// **Reach.** Without `noout` an OSD that is down is marked out, and its data moves. Other flags stop I/O, recovery or
    /// scrubs while they are set.
    ///
    /// **Undo.** The opposite command.
    cured: Some("noout-left"),
    examples: [ceph("osd unset noout")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Flag { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(!write.pauses()))
}
