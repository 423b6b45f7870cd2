use super::*;

action! {
    /// Starts or stops a Deployment of Rook or Ceph, or starts a controller of CSI, DNS or the network. A Ceph daemon gets
    /// at most one replica.
    ///
    /// **Reach.** A stopped operator reconciles nothing, and fails no mon over. A stopped daemon lowers redundancy.
    /// The ceph-csi-operator applies its Drivers when it starts, which may replace the node plugins.
    ///
    /// **Undo.** Scale it back.
    cured: Some("operator-scaled-0"),
    examples: [Mutation::scale(NS, OPERATOR, 1), Mutation::scale(NS, "rook-ceph-osd-1", 0)],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Edit(object, Edit::Scale(replicas)) = write else { return None };
    let is_allowed = match (role::of(&object.name), replicas) {
        (Role::Mon | Role::Osd | Role::Daemon, replicas) => *replicas <= 1,
        (Role::Controller, 0) => [OPERATOR, "ceph-csi-controller-manager"].contains(&object.name.as_str()),
        (role, replicas) => role == Role::Controller && (*replicas == 1 || object.name != OPERATOR),
    };
    let stops = role::restart(&Mutation::Restart(object.clone())).filter(|_| *replicas == 0).and_then(can_stop);
    let has_store = matches!(role::of(&object.name), Role::Mon | Role::Osd);
    let starts = (*replicas > 0 && (has_store || object.name == OPERATOR))
        .then(|| Precondition::IsNotInMaintenance(object.name.clone()));
    (is_allowed && object.is(Resource::Deployment)).then(|| {
        Terms::applied(role::is_restarted_by_fix(object))
            .requiring(stops)
            .requiring(operator_can_start(write))
            .requiring(starts)
    })
}
