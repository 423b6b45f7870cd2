use super::*;

action! {
    /// Cordons or uncordons a node.
    ///
    /// **Reach.** No pod is stopped. New pods are, or are no longer, kept off the node.
    ///
    /// **Undo.** The opposite command.
    cured: Some("drain"),
    examples: [Mutation::uncordon("worker-1")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::Edit(node, Edit::Cordon(_)) if node.is(Resource::Node)).then(|| Terms::applied(true))
}
