use super::*;

action! {
    /// Cordons or uncordons a node.
    ///
    /// **Reach.** No pod is stopped. New pods are, or are no longer, kept off the node.
    ///
    /// **Undo.** The opposite command.
    examples: [Write::uncordon("worker-1")],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    matches!(write, Write::Edit(node, Edit::Cordon(_)) if node.is(Resource::Node)).then(|| Terms::applied(true))
}
