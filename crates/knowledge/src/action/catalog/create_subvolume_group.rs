use super::*;

action! {
    /// Creates a subvolume group.
    ///
    /// **Reach.** Nothing is interrupted.
    ///
    /// **Undo.** None: it holds volumes as soon as it exists.
    cured: Some("csi-subvolume-group-missing"),
    examples: [ceph("fs subvolumegroup create shared csi")],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::CreateSubvolumeGroup { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
