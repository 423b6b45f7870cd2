use super::*;

action! {
    /// Sets the nearfull, backfillfull or full ratio, between 0.5 and 0.97.
    ///
    /// **Reach.** OSDs above the full ratio refuse writes. Above Ceph's default they can run out of space for their
    /// metadata.
    ///
    /// **Undo.** Set the old value.
    cured: Some("full-ratio-low"),
    examples: [ceph("osd set-full-ratio 0.95")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Ratio { name, value }) = write else { return None };
    let fits = match name.as_str() {
        "full" => Some(Precondition::IsAboveOsdUse(value.clone())),
        "backfillfull" => Some(Precondition::KeepsBackfill(value.clone())),
        _ => None,
    };
    is_allowed_in_ceph(change).then(|| Terms::applied(true).requiring(fits))
}
