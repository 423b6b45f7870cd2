//! Steps that stop something for the time of a plan, and the steps that start it again.

use std::ops::Range;

use super::{Act, Condition, Step};
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::kinds;
use crate::operation::CephChange;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Pause {
    Cordon(String),
    /// A Deployment is scaled to 0.
    Stopped(String),
    Flag {
        flag: String,
        of: Vec<String>,
    },
    /// A StorageClass or a PVC is deleted, to be created with other values.
    Deleted(String),
}

impl Pause {
    /// The pause that an act begins (`true`) or ends.
    fn of(act: &Act) -> Option<(Self, bool)> {
        match act {
            Act::Patch { object, before, after } => {
                let [was, is] =
                    [before, after].map(|it| it["spec"]["unschedulable"] == true || it["spec"]["replicas"] == 0);
                let pause = if object.kind == kinds::NODE.kind { Self::Cordon } else { Self::Stopped };
                (was != is).then(|| (pause(object.name.clone()), is))
            }
            Act::Delete { object, .. } | Act::Create { object, .. }
                if [kinds::STORAGE_CLASS.kind, kinds::CLAIM.kind, kinds::BUCKET_CLAIM.kind]
                    .contains(&&*object.kind) =>
            {
                Some((Self::Deleted(object.name.clone()), matches!(act, Act::Delete { .. })))
            }
            Act::Ceph { words, .. } => match CephChange::parse(words)? {
                CephChange::Flag { set, flag, of } => Some((Self::Flag { flag, of }, set)),
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether a condition cannot hold during it.
    pub fn breaks(&self, condition: &Condition) -> bool {
        match (self, condition) {
            (Self::Cordon(cordoned), Condition::TakesPods { node }) => cordoned == node,
            (Self::Stopped(name), Condition::OperatorRuns) => name == OPERATOR,
            (Self::Stopped(name), Condition::MgrActive) => name.starts_with("rook-ceph-mgr-"),
            (Self::Stopped(name), Condition::OsdsUp { .. } | Condition::PgsClean) => name.starts_with("rook-ceph-osd-"),
            (Self::Stopped(name), Condition::NoMaintenance) => {
                name.starts_with("rook-ceph-osd-") || name.starts_with("rook-ceph-mon-")
            }
            (Self::Stopped(name), Condition::PodWell { label, .. }) => label.strip_prefix("app=") == Some(name),
            _ => false,
        }
    }
}

/// The pauses that are in effect after these steps, each with the step that began it.
pub(super) fn in_effect(steps: &[Step]) -> Vec<(usize, Pause)> {
    let begun = steps
        .iter()
        .enumerate()
        .filter_map(|(at, step)| Some((at, Pause::of(&step.act).filter(|(_, begins)| *begins)?.0)));
    begun.filter(|(at, _)| end(steps, *at).is_none()).collect()
}

/// The step that ends the pause which the step at `start` begins.
pub(super) fn end(steps: &[Step], start: usize) -> Option<usize> {
    let (pause, true) = Pause::of(&steps.get(start)?.act)? else { return None };
    (start..steps.len()).find(|&at| Pause::of(&steps[at].act).is_some_and(|(it, begins)| it == pause && !begins))
}

/// The first and the last step of each pause that began before this step and has not ended before it.
pub(super) fn around(steps: &[Step], at: usize) -> Vec<Range<usize>> {
    (0..at).filter_map(|start| Some(start..end(steps, start).filter(|end| *end >= at)?)).collect()
}
