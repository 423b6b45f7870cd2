use super::*;

action! {
    /// Removes a taint from a node. Removing `out-of-service` unfences the node, so only a person does that, and only
    /// after a power cycle.
    ///
    /// **Reach.** Any pod can be scheduled on the node.
    ///
    /// **Undo.** Set the taint again.
    cured: Some("taint-mon"),
    examples: [
        Mutation::Edit(Object::node("worker-1"), Edit::Untaint { key: "dedicated".into(), effect: "NoSchedule".into() }),
        Mutation::Edit(Object::node("worker-1"), Edit::Untaint { key: OUT_OF_SERVICE.into(), effect: String::new() }),
    ],
}

const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Edit(node, Edit::Untaint { key, .. }) = write else { return None };
    let unfences = key == OUT_OF_SERVICE;
    let has_rebooted = unfences.then(|| Precondition::HasRebooted(node.name.clone()));
    node.is(Resource::Node).then(|| Terms::applied(!unfences).requiring(has_rebooted))
}
