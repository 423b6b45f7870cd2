use super::*;
use crate::operation::is_stateless_daemon;

action! {
    /// Gives a workload an earlier pod template: the operator, an MDS or RGW as part of a rollback, or a CNI agent. `fix`
    /// does that only for an operator image that never ran, and for a daemon whose image stays the same.
    ///
    /// **Reach.** Its pods are replaced, those of a CNI agent node by node.
    ///
    /// **Undo.** Roll it back to the newer revision.
    cured: Some("operator-image-typo"),
    examples: [Mutation::RollBack(Object::new("daemonset", "kube-system", "kube-multus-ds"), None)],
}

fn terms(write: &Mutation, is_rollback: bool) -> Option<Terms> {
    let Mutation::RollBack(object, revision) = write else { return None };
    match role::of(&object.name) {
        // A named revision may differ in its variables, from which Rook sets up CSI.
        _ if object.name == OPERATOR => Some(
            Terms::applied(revision.is_none())
                .requiring(operator_can_start(write))
                .requiring(revision.map(|_| Precondition::MountsSurvive(Scope::AllNodes))),
        ),
        _ if is_stateless_daemon(&object.name) => Some(Terms::applied(is_rollback)),
        role => (role == Role::NodeAgent)
            .then(|| Terms::applied(false).requiring(revision.is_none().then_some(Precondition::BeganWithChange))),
    }
}
