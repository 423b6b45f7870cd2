use super::*;

action! {
    /// Removes a taint from a node. Removing `out-of-service` unfences the node, so only a person does that.
    ///
    /// **Reach.** Any pod can be scheduled on the node.
    ///
    /// **Undo.** Set the taint again.
    cured: Some("taint-mon"),
    examples: [Mutation::Edit(Object::node("worker-1"), Edit::Untaint { key: "dedicated".into(), effect: "NoSchedule".into() })],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Edit(node, Edit::Untaint { key, .. }) = write else { return None };
    node.is(Resource::Node).then(|| Terms::applied(key != "node.kubernetes.io/out-of-service"))
}
