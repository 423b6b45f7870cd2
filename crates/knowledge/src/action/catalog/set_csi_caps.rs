use super::*;

action! {
    /// Replaces all caps of a CSI user.
    ///
    /// **Reach.** A client keeps its old caps until it connects again.
    ///
    /// **Undo.** Set the old caps.
    examples: [Write::Ceph(CephChange::Caps { entity: "client.csi-rbd-node".into(), caps: ["mon", "profile rbd", "osd", "profile rbd"].map(Into::into).into() })],
}

fn terms(write: &Write, _: bool) -> Option<Terms> {
    let Write::Ceph(change @ CephChange::Caps { .. }) = write else { return None };
    is_allowed_in_ceph(change).then(|| Terms::applied(true))
}
