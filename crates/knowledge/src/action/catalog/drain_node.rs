use super::*;

action! {
    /// Drains a node. With `managePodBudgets` it waits until Ceph can spare the node.
    ///
    /// **Reach.** Its pods are evicted, and lose their `emptyDir` volumes.
    ///
    /// **Undo.** Uncordon the node. Pods do not move back.
    cured: None,
    examples: [Mutation::Drain("worker-1".into())],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::Drain(_)).then(|| Terms::applied(false).requiring([Precondition::PreflightAllows]))
}
