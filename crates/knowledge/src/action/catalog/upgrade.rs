use super::*;
use crate::action::Upgrade;

action! {
    /// Applies Rook's manifests or charts of a version, or sets the image of the operator or of Ceph. No fact can name this
    /// action.
    ///
    /// **Reach.** Every daemon and CSI pod restarts, one after another. Volumes that ceph-fuse or rbd-nbd serve hang when
    /// their node plugin does. Changes by hand to Rook's roles are overwritten.
    ///
    /// **Undo.** None: neither Rook nor Ceph supports a downgrade.
    examples: [Mutation::Upgrade(Upgrade::OperatorImage { ns: NS.into(), image: "docker.io/rook/ceph:v1.20.6".into() })],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Upgrade(upgrade) = write else { return None };
    let precondition = match upgrade {
        Upgrade::Manifest { version, .. } | Upgrade::OperatorChart { version, .. } => {
            Precondition::IsVersionAllowed(version.clone())
        }
        _ => Precondition::PreflightAllows,
    };
    let is_of_rook = !matches!(upgrade, Upgrade::DriversChart { .. });
    Some(
        Terms::applied(false).requiring([precondition]).requiring(is_of_rook.then_some(Precondition::OperatorCanStart)),
    )
}
