//! The order of an upgrade. Rook goes one minor version at a time, and what a version requires is done under the one before
//! it, which supports both the old and the new.

use crate::check::Text;
use crate::checks::opr::version_unsupported::requirements;
use crate::products::rook::WITHOUT_HOLDERS;
use crate::products::version::Minor;
use crate::say;

/// The versions running now.
#[derive(Clone, Copy)]
pub(super) struct Start {
    pub rook: Minor,
    /// Whether Rook has to reach its newest patch release first.
    pub needs_patch: bool,
    /// The oldest of each, if known.
    pub kubernetes: Option<Minor>,
    pub ceph: Option<Minor>,
    pub has_holders: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    /// The newest patch release of a version on the way.
    Rook(Minor),
    /// At least this version.
    Kubernetes(Minor),
    Ceph(Minor),
    RemoveHolders,
    /// The target of `--to`.
    RookTarget,
    CephTarget,
}

impl Stage {
    /// What a stage on the way asks for; `None` for a target.
    pub fn text(self) -> Option<Text> {
        Some(match self {
            Self::Rook(version) => {
                say!(
                    "upgrade Rook to the latest version of {}, and wait until everything is healthy",
                    dotted_minor(version)
                )
            }
            Self::Kubernetes(version) => say!("upgrade Kubernetes to {}", dotted_minor(version)),
            Self::Ceph(version) => {
                say!("upgrade Ceph to the latest version of {}, and wait until it is healthy", dotted_minor(version))
            }
            Self::RemoveHolders => say!(
                "make sure that the hosts can reach the public network, set CSI_DISABLE_HOLDER_PODS to true, and remove the holder pods as NET019 then describes"
            ),
            Self::RookTarget | Self::CephTarget => return None,
        })
    }
}

pub(super) fn dotted_minor(version: Minor) -> String {
    format!("{}.{}", version.0, version.1)
}

/// The stages to these versions of Rook and Ceph. The Rook is not older than the one that runs.
pub(super) fn order(start: Start, rook: Option<Minor>, mut ceph_target: Option<Minor>) -> Vec<Stage> {
    let Start { mut kubernetes, mut ceph, mut has_holders, .. } = start;
    let first = start.rook.1 + u32::from(!start.needs_patch);
    let between = |to: Minor| (first..to.1).filter(move |_| to.0 == start.rook.0).map(move |minor| (to.0, minor));
    let mut stages = Vec::new();
    for version in rook.into_iter().flat_map(|to| between(to).chain([to])) {
        if let Some((least_kubernetes, least_ceph)) = requirements(version) {
            if kubernetes.is_some_and(|running| running < least_kubernetes) {
                stages.push(Stage::Kubernetes(least_kubernetes));
                kubernetes = Some(least_kubernetes);
            }
            if ceph.is_some_and(|running| running < least_ceph) {
                let target = ceph_target.take_if(|target| target.0 == least_ceph.0 && *target >= least_ceph);
                stages.push(target.map_or(Stage::Ceph(least_ceph), |_| Stage::CephTarget));
                ceph = Some(least_ceph);
            }
        }
        if version >= WITHOUT_HOLDERS && std::mem::take(&mut has_holders) {
            stages.push(Stage::RemoveHolders);
        }
        stages.push(if Some(version) == rook { Stage::RookTarget } else { Stage::Rook(version) });
    }
    // A target below what Rook needs would be a downgrade by now.
    stages
        .extend(ceph_target.filter(|target| ceph.is_none_or(|running| running <= *target)).map(|_| Stage::CephTarget));
    stages
}

#[cfg(test)]
mod tests {
    use super::Stage::{Ceph, CephTarget, Kubernetes, RemoveHolders, Rook, RookTarget};
    use super::*;

    #[test]
    fn each_requirement_is_met_under_the_version_before() {
        let start = Start {
            rook: (1, 14),
            needs_patch: false,
            kubernetes: Some((1, 29)),
            ceph: Some((17, 2)),
            has_holders: true,
        };
        let common = [
            Rook((1, 15)),
            Ceph((18, 2)),
            RemoveHolders,
            Rook((1, 16)),
            Rook((1, 17)),
            Rook((1, 18)),
            Kubernetes((1, 30)),
        ];
        for (ceph, rest) in [
            (None, &[Ceph((19, 2)), RookTarget][..]),
            (Some((19, 2)), &[CephTarget, RookTarget]),
            (Some((20, 2)), &[Ceph((19, 2)), RookTarget, CephTarget]),
            (Some((17, 2)), &[Ceph((19, 2)), RookTarget]),
        ] {
            assert_eq!(order(start, Some((1, 19)), ceph), [&common, rest].concat(), "{ceph:?}");
        }
        assert_eq!(order(start, Some((1, 14)), None), [RookTarget]);
        assert_eq!(order(start, None, Some((18, 2))), [CephTarget]);
    }
}
