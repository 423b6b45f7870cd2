//! The maximum scope of a fix, known before any fault occurs so that someone can approve unattended fixes in advance.

use super::gate::{Consent, unaccepted};
use super::{Act, Plan, Risk};
use crate::check::Action;
use crate::facts::{Kind, kinds};

/// Where something is read or changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Where {
    /// In all namespaces, or in none.
    Everywhere,
    OfCluster,
    OfOperator,
    /// In both of these.
    Own,
    Ground,
    /// In all that matter.
    All,
    /// Like [`Self::All`], plus the namespace for events about cluster-scoped objects.
    Events,
}

/// The most a fix can change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    /// One pod is recreated, in one of these namespaces; whatever else is changed is rolled back.
    OnePod { at: Where, asks_ceph: bool },
    /// All can be rolled back, and nothing that works is interrupted.
    Reversible { changes: &'static [Change], asks_ceph: bool },
    /// More than that: why a person must be there.
    Attended(&'static str),
}

/// The verbs on a kind, or on a part of it, that a change needs, and where.
pub type Change = (Kind, &'static str, &'static [&'static str], Where);

impl Reach {
    pub fn of(action: Action) -> Self {
        const ADDRESSES: &[Change] = &[
            (kinds::IP_POOL, "", &["get", "patch"], Where::Ground),
            (kinds::IP_RESERVATION, "", &["get", "delete", "create"], Where::Ground),
            (kinds::EVENT, "", &["create"], Where::Ground),
        ];
        match action {
            Action::RestartNetworkPod => Self::OnePod { at: Where::Ground, asks_ceph: false },
            Action::RestartOvs => Self::OnePod { at: Where::Ground, asks_ceph: true },
            Action::RestartNodePlugin => Self::OnePod { at: Where::All, asks_ceph: false },
            Action::RestartOperator => Self::OnePod { at: Where::OfOperator, asks_ceph: true },
            Action::RestartCephDaemon => Self::OnePod { at: Where::All, asks_ceph: true },
            Action::EnableApplication | Action::UnsetFlags => Self::Reversible { changes: &[], asks_ceph: true },
            Action::ReleaseAddresses => Self::Reversible { changes: ADDRESSES, asks_ceph: false },
            Action::RaiseMemoryLimit => Self::Attended("every daemon of a kind starts again"),
            Action::ResumeReconcile => Self::Attended("the operator may restart any daemon"),
            Action::SetToolboxImage => Self::Attended("whoever works in the toolbox loses the shell"),
            Action::MoveCsiAddonsPorts => Self::Attended("the operator and all provisioners start again"),
            Action::RemoveDefaultRoute => Self::Attended("every pod with that network is recreated"),
            Action::DeleteWebhook => Self::Attended("whoever counts on the webhook must know that it is gone"),
            Action::FailMgr => Self::Attended("a failover cannot be taken back"),
            Action::ArchiveCrashes => Self::Attended("an archived report cannot be unarchived"),
        }
    }

    pub fn asks_ceph(self) -> bool {
        match self {
            Self::OnePod { asks_ceph, .. } | Self::Reversible { asks_ceph, .. } => asks_ceph,
            Self::Attended(_) => false,
        }
    }
}

/// Why a plan must not run unattended; `None` if it may.
pub fn needs_a_person(plan: &Plan) -> Option<&'static str> {
    let last = plan.steps.iter().filter(|step| step.act.writes() && step.act.inverse().is_none());
    let (pods, others): (Vec<&Act>, Vec<&Act>) = last.map(|step| &step.act).partition(|act| is_restart(act));
    match (plan.risk, pods.len(), others.len()) {
        (Risk::Irreversible, ..) => Some("it cannot be taken back"),
        _ if !unaccepted(plan, &Consent::default()).is_empty() => Some("a person must accept its effects"),
        (_, _, 1..) => Some("a part of it cannot be taken back"),
        (_, 2.., _) => Some("it recreates more than one pod"),
        (Risk::Disruptive, 0, _) => Some("it interrupts more than the restart of one pod does"),
        _ => None,
    }
}

fn is_restart(act: &Act) -> bool {
    match act {
        Act::Evict { .. } => true,
        Act::Delete { object, saved: None } => object.resource == kinds::POD.resource(),
        _ => false,
    }
}
