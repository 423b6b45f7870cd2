//! Whether Ceph can lose another node: the state of its mons, OSDs and PGs, whatever the checks make of it.
//!
//! If Ceph's answers are missing, the checks named here are unknown.

mod pods;
pub mod upgrade;
mod work;

use std::collections::BTreeSet;

use self::upgrade::Upgrade;
use crate::check::outcome::{Outcome, Placed};
use crate::check::{Check, Place, Text};
use crate::checks::ceph::{health_code, pgs_damaged, pgs_degraded, pgs_unavailable};
use crate::checks::ceph::{mds_down, mgr_down, rgw_down};
use crate::checks::ext::provider_needs;
use crate::checks::mon::mon_out_of_quorum;
use crate::checks::opr::{planned_work_open, reconcile_stalled};
use crate::checks::osd::{osd_down, osd_missing, osd_phantom};
use crate::facts::Fact;
use crate::facts::{Facts, Gap};
use crate::objects::ceph::{PgState, Status};
use crate::status::{Phase, reconcile};
use crate::{planned, plural, say};

pub use work::Work;

/// The degradations of a cluster, and the work that goes with them.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Degraded {
    pub degradations: Vec<Degradation>,
    pub work: Work,
}

/// One daemon that is down, or all PGs in one state.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Degradation {
    pub kind: Kind,
    /// `osd.3`; `None` for PGs, and for daemons whose names were not read.
    pub daemon: Option<String>,
    pub summary: Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Kind {
    MonDown,
    OsdDown,
    PgsInactive,
    PgsInconsistent,
    PgsDegraded,
    /// The states of the PGs are then old.
    MgrDown,
    MdsDown,
    /// An object store has no gateway.
    RgwDown,
    /// The operator may stop the next daemon at any moment.
    Rollout,
    /// `drain`, `retire` or `shutdown` is not finished.
    Planned,
}

impl Kind {
    const ALL: [Self; 10] = [
        Self::MonDown,
        Self::OsdDown,
        Self::PgsInactive,
        Self::PgsInconsistent,
        Self::PgsDegraded,
        Self::MgrDown,
        Self::MdsDown,
        Self::RgwDown,
        Self::Rollout,
        Self::Planned,
    ];

    /// The check that `--only` and `--skip` select it by.
    pub fn check(self, is_external: bool) -> &'static Check {
        match self {
            Self::MonDown if is_external => &provider_needs::CHECK,
            Self::MonDown => &mon_out_of_quorum::CHECK,
            Self::OsdDown => &osd_down::CHECK,
            Self::PgsInactive => &pgs_unavailable::CHECK,
            Self::PgsInconsistent => &pgs_damaged::CHECK,
            Self::PgsDegraded => &pgs_degraded::CHECK,
            Self::MgrDown => &mgr_down::CHECK,
            Self::MdsDown => &mds_down::CHECK,
            Self::RgwDown => &rgw_down::CHECK,
            Self::Rollout => &reconcile_stalled::CHECK,
            Self::Planned => &planned_work_open::CHECK,
        }
    }

    pub fn waits_for(self) -> Text {
        match self {
            Self::MonDown => say!("all mons in quorum"),
            Self::OsdDown => say!("all OSDs up"),
            Self::PgsInactive => say!("all PGs active"),
            Self::PgsInconsistent => say!("a repair of the inconsistent PGs"),
            Self::PgsDegraded => say!("all replicas restored"),
            Self::MgrDown => say!("an active mgr"),
            Self::MdsDown => say!("an active MDS"),
            Self::RgwDown => say!("a Ready RGW pod"),
            Self::Rollout => say!("the end of the reconcile"),
            Self::Planned => say!("`kubectl rookdoctor resume` or `abort`"),
        }
    }

    fn health_codes(self) -> &'static [&'static str] {
        match self {
            Self::MonDown => &["MON_DOWN"],
            Self::OsdDown => &["OSD_DOWN"],
            Self::PgsInactive => &["PG_AVAILABILITY"],
            Self::PgsInconsistent => &["PG_DAMAGED"],
            Self::PgsDegraded => &["PG_DEGRADED"],
            Self::MgrDown => &["MGR_DOWN"],
            Self::MdsDown => &["MDS_ALL_DOWN", "FS_DEGRADED"],
            Self::RgwDown | Self::Rollout | Self::Planned => &[],
        }
    }
}

impl Degradation {
    /// Whether a finding reports this very state, and not its cause.
    pub fn is_reported_by(&self, Placed { check, finding, .. }: &Placed) -> bool {
        let has_no_deployment = [&osd_missing::CHECK, &osd_phantom::CHECK].contains(check);
        let is_its_check = *check == self.kind.check(false) || (self.kind == Kind::OsdDown && has_no_deployment);
        let is_its_daemon = |name: &String| finding.at.iter().any(|it| matches!(it, Place::Daemon(at) if at == name));
        let detail = finding.detail.as_deref();
        (is_its_check && self.daemon.as_ref().is_none_or(is_its_daemon))
            || (*check == &provider_needs::CHECK && self.kind == Kind::MonDown && detail == Some("quorum"))
            || (*check == &health_code::CHECK && detail.is_some_and(|it| self.kind.health_codes().contains(&it)))
    }
}

/// The reads that show a rollout. The other states are in what their checks read.
pub(crate) fn wants(facts: &Facts<'_>, checks: &[&Check]) -> BTreeSet<Fact> {
    let facts = &facts.fresh();
    let is_rolling = reconcile(facts).map(|it| it.phase == Phase::InProgress);
    match is_rolling.and_then(|it| it.then(|| Upgrade::read(facts)).transpose()) {
        Err(Gap::Wanted(wanted)) if checks.contains(&Kind::Rollout.check(false)) => wanted,
        _ => BTreeSet::new(),
    }
}

pub(crate) fn degraded(facts: &Facts<'_>, outcomes: &[Outcome], findings: &[Placed]) -> Degraded {
    let is_external = facts.cluster().is_ok_and(|it| it.external);
    let selected = Kind::ALL.into_iter().filter(|kind| outcomes.iter().any(|it| it.check == kind.check(is_external)));
    let degradations: Vec<Degradation> = selected.flat_map(|kind| of_kind(facts, kind)).collect();
    if degradations.is_empty() {
        return Degraded { degradations, work: work::without_degradation(facts) };
    }
    Degraded { work: work::in_progress(facts, &degradations, findings), degradations }
}

/// Ceph's answers are read at different moments, so one that shows the state is enough.
fn of_kind(facts: &Facts<'_>, kind: Kind) -> Vec<Degradation> {
    if kind == Kind::Planned {
        let open = planned::Status::read(facts).ok().flatten();
        return Vec::from_iter(open.map(|_| Degradation { kind, daemon: None, summary: say!("planned work is open") }));
    }
    let named = daemons(facts, kind).unwrap_or_default();
    if !named.is_empty() {
        return named;
    }
    let counted = facts.ceph_status().ok().and_then(|status| counted(status, kind));
    let summary = counted
        .or_else(|| kind.health_codes().iter().find_map(|it| health_message(facts, it)).map(|it| say!("{}", it)));
    match summary.or_else(|| pods::rollout(facts).filter(|_| kind == Kind::Rollout)) {
        Some(summary) => vec![Degradation { kind, daemon: None, summary }],
        None => pods::unready(facts, kind).unwrap_or_default(),
    }
}

fn daemons(facts: &Facts<'_>, kind: Kind) -> Option<Vec<Degradation>> {
    let of = |summary, name| Degradation { kind, daemon: Some(name), summary };
    Some(match kind {
        Kind::MonDown => {
            let quorum = facts.quorum_status().ok()?;
            let inside: BTreeSet<&String> = quorum.quorum_names.iter().collect();
            let outside = quorum.monmap.mons.iter().filter(|mon| !inside.is_empty() && !inside.contains(&mon.name));
            outside.map(|mon| format!("mon.{}", mon.name)).map(|it| of(say!("{} is out of quorum", it), it)).collect()
        }
        Kind::OsdDown => {
            let down = facts.osd_tree().ok()?.osds().filter(|osd| osd.is_down() && osd.reweight > 0.0);
            down.map(|osd| format!("osd.{}", osd.id)).map(|it| of(say!("{} is down", it), it)).collect()
        }
        _ => return None,
    })
}

fn counted(status: &Status, kind: Kind) -> Option<Text> {
    let pgs = |is_it: fn(&PgState) -> bool| {
        let count: u64 = status.pgmap.pgs_by_state.iter().filter(|it| is_it(it)).map(|it| u64::from(it.count)).sum();
        (count > 0).then_some(count)
    };
    Some(match kind {
        Kind::MonDown => {
            let inside = status.quorum_names.len();
            let outside = status.monmap.num_mons.checked_sub(inside).filter(|it| *it > 0 && inside > 0)?;
            plural!(outside, "1 mon is out of quorum", "{} mons are out of quorum")
        }
        Kind::OsdDown => {
            let down = status.osdmap.num_in_osds?.checked_sub(status.osdmap.num_up_osds).filter(|it| *it > 0)?;
            plural!(down, "1 OSD is down", "{} OSDs are down")
        }
        // After a restart of the mgr all PGs are `unknown`, and so is their check.
        Kind::PgsInactive => {
            plural!(pgs(|it| it.is_inactive() && !it.has_any(&["unknown"]))?, "1 PG is inactive", "{} PGs are inactive")
        }
        Kind::PgsInconsistent => {
            plural!(pgs(|it| it.has_any(&["inconsistent"]))?, "1 PG is inconsistent", "{} PGs are inconsistent")
        }
        Kind::PgsDegraded => {
            plural!(pgs(|it| it.has_any(&["degraded", "undersized"]))?, "1 PG is degraded", "{} PGs are degraded")
        }
        Kind::MgrDown | Kind::MdsDown | Kind::RgwDown | Kind::Rollout | Kind::Planned => return None,
    })
}

/// A muted code counts too. What the operator saw last counts only if Ceph itself was not heard.
fn health_message<'s>(facts: &Facts<'s>, code: &str) -> Option<&'s str> {
    match [facts.ceph_status().ok().map(|it| &it.health), facts.ceph_health().ok()] {
        [None, None] => Some(&facts.ceph_cluster().ok()?.status.ceph.details.get(code)?.message),
        answers => Some(&answers.into_iter().flatten().find_map(|it| it.checks.get(code))?.summary.message),
    }
}
