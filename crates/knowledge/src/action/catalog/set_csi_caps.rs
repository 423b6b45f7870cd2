use super::*;

action! {
    /// Replaces all caps of a CSI user.
    ///
    /// **Reach.** A client keeps its old caps until it connects again.
    ///
    /// **Undo.** Set the old caps.
    cured: Some("csi-provisioner-caps"),
    examples: [Mutation::Ceph(CephChange::Caps { entity: "client.csi-rbd-node".into(), caps: ["mon", "profile rbd", "osd", "profile rbd"].map(Into::into).into() })],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Ceph(change @ CephChange::Caps { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
