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
    cured: None,
    examples: [
        Mutation::Upgrade(Upgrade::OperatorImage { ns: NS.into(), image: "docker.io/rook/ceph:v1.20.6".into() }),
        Mutation::Upgrade(Upgrade::OperatorChart { release: NS.into(), ns: NS.into(), version: "v1.20.6".into() }),
    ],
}

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    use Precondition::*;
    let Mutation::Upgrade(upgrade) = write else { return None };
    let terms = Terms::applied(false);
    let reapplies =
        |version: &String| [IsVersionAllowed(version.clone()), OperatorCanStart, IsPlainInstall(version.clone())];
    Some(match upgrade {
        Upgrade::Manifest { file, version, .. } if !file.ends_with("operator.yaml") => {
            terms.requiring(reapplies(version))
        }
        Upgrade::Manifest { version, .. } => {
            terms.requiring(reapplies(version)).requiring([MountsSurvive(Scope::AllNodes)])
        }
        Upgrade::OperatorChart { release, version, .. } => terms
            .requiring(reapplies(version))
            .requiring([IsStockChart(release.clone()), MountsSurvive(Scope::AllNodes)]),
        Upgrade::DriversChart { .. } => terms.requiring([PreflightAllows]),
        Upgrade::OperatorImage { .. } | Upgrade::CephImage { .. } => {
            terms.requiring([PreflightAllows, OperatorCanStart])
        }
    })
}
