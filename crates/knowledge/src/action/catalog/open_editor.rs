use super::*;

action! {
    /// Opens an object in an editor, for a field that `set-field` may not change, or a value that only a person knows. The command itself changes nothing.
    ///
    /// **Reach.** That of the edit.
    ///
    /// **Undo.** Edit it again.
    cured: None,
    examples: [Mutation::OpenEditor(Object::new("cephcluster", NS, NS))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::OpenEditor(_)).then(|| Terms::applied(false))
}
