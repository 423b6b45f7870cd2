use super::*;

action! {
    /// Gives one OSD the CRUSH weight of its size, or removes the override of its weight.
    ///
    /// **Reach.** Data moves, and clients are slower meanwhile.
    ///
    /// **Undo.** Set the old weight.
    cured: None,
    examples: [Mutation::CephTask(CephTask::CrushWeight { osd: 1, weight: "1.81940".into() }), Mutation::CephTask(CephTask::ResetWeight(1))],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    match write {
        Mutation::CephTask(CephTask::CrushWeight { .. }) => Some(Terms::applied(false)),
        // That also marks it in.
        Mutation::CephTask(CephTask::ResetWeight(osd)) => {
            Some(Terms::applied(false).requiring([Precondition::HasNoDiskErrors(osd.to_string())]))
        }
        _ => None,
    }
}
