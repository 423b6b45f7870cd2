use super::*;

action! {
    /// Gives one OSD the CRUSH weight of its size, or removes the override of its weight.
    ///
    /// **Reach.** Data moves, and clients are slower meanwhile.
    ///
    /// **Undo.** Set the old weight.
    cured: None,
    examples: [Mutation::CephTask(CephTask::CrushWeight { osd: 1, weight: "1.81940".into() })],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    matches!(write, Mutation::CephTask(CephTask::CrushWeight { .. } | CephTask::ResetWeight(_)))
        .then(|| Terms::applied(false))
}
