//! What users lose, and how much margin is left.
//!
//! [`placement`] and [`quorum`] say what a loss of OSDs or mons would do; `trace`, `preflight` and the guards of `fix` ask them too.

mod clients;
pub mod margin;
mod pgs;
pub mod placement;
pub mod quorum;
pub mod services;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::Serialize;

pub use self::clients::Failure;
use self::margin::{Margin, Space};
use self::placement::{Placement, Replicas};
use self::services::{Kind, Service};
use crate::check::outcome::Placed;
use crate::check::{Check, Place, Severity, Text};
use crate::checks::ceph::pgs_unavailable;
use crate::checks::net::network_path_broken;
use crate::checks::node::daemon_unresponsive;
use crate::facts::{Fact, Facts, Gap, both, optional};
use crate::say;
use crate::state::State;

/// Each part is `None` where it is not known.
#[derive(Clone, Debug)]
pub struct Impact {
    pub services: Vec<Service>,
    /// A healthy Ceph does not prove that its clients work.
    pub failures: Vec<Failure>,
    /// Of the worst data.
    pub replicas: Option<Replicas>,
    pub margin: Option<Margin>,
    pub space: Option<Space>,
}

/// From the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Io {
    Continues,
    Unknown,
    /// Some requests wait.
    Stalls,
    WritesBlocked,
    /// For all data, or for that in some PGs.
    Blocked,
}

/// I/O that is not known to continue.
#[derive(Clone, Debug, PartialEq)]
pub struct Outage {
    pub io: Io,
    pub because: Text,
    /// The state that has failed.
    state: State,
}

impl Outage {
    fn new(io: Io, state: State, because: Text) -> Self {
        Self { io, because, state }
    }

    /// The first of equals.
    fn worst(all: impl IntoIterator<Item = Self>) -> Option<Self> {
        all.into_iter().min_by_key(|it| std::cmp::Reverse(it.io))
    }
}

impl Impact {
    pub fn io(&self) -> Io {
        self.services.iter().map(Service::io).max().unwrap_or(Io::Unknown)
    }

    /// Whether this finding reports what blocks the I/O of a service.
    pub(crate) fn is_blocked_by(&self, placed: &Placed) -> bool {
        let mut outages = self.services.iter().filter_map(|it| it.outage.as_ref());
        placed.finding.severity == Severity::Critical
            && outages.any(|it| it.io >= Io::WritesBlocked && it.state == placed.state())
    }
}

/// The check that `--only` and `--skip` select it by.
fn is_selected(checks: &[&Check]) -> bool {
    checks.contains(&&pgs_unavailable::CHECK)
}

pub(crate) fn wants(facts: &Facts<'_>, checks: &[&Check]) -> BTreeSet<Fact> {
    match is_selected(checks).then(|| read(&facts.fresh(), &[])) {
        Some(Err(Gap::Wanted(wanted))) => wanted,
        _ => BTreeSet::new(),
    }
}

/// `None` if Ceph has no pool for users, or was not asked and nothing else shows an impact.
pub(crate) fn impact(facts: &Facts<'_>, checks: &[&Check], findings: &[Placed]) -> Option<Impact> {
    is_selected(checks).then(|| read(&facts.fresh(), findings).ok()?)?
}

fn read(facts: &Facts<'_>, findings: &[Placed]) -> Result<Option<Impact>, Gap> {
    if !facts.has_cluster() || facts.is_without_rook() {
        return Ok(None);
    }
    // Without a quorum any further query would wait for its timeout.
    let (mut placement, space) = match optional(facts.ceph_status())? {
        Some(_) => both(optional(Placement::read(facts, false)), optional(Space::read(facts)))?,
        None => (None, None),
    };
    let frozen = findings
        .iter()
        .filter(|it| it.check == &daemon_unresponsive::CHECK && it.finding.severity == Severity::Critical);
    let frozen = frozen.flat_map(|it| &it.finding.at).filter_map(|it| it.as_daemon("osd")?.parse::<i64>().ok());
    if let Some(placement) = &mut placement {
        placement.silent.extend(frozen.filter(|id| placement.tree.osds().any(|it| it.id == *id && !it.is_down())));
    }
    let mut services = services::read(facts, placement.as_ref(), findings)?;
    let broken = findings
        .iter()
        .filter(|it| it.check == &network_path_broken::CHECK && it.finding.severity == Severity::Critical);
    let cut_off = BTreeSet::from_iter(broken.flat_map(|it| &it.finding.at).filter_map(Place::as_node));
    for store in services.iter_mut().filter(|it| it.kind == Kind::S3 && it.outage.is_none() && !it.nodes.is_empty()) {
        let is_cut_off = store.nodes.iter().all(|it| cut_off.contains(it.as_str()));
        store.outage = is_cut_off.then(|| Outage::new(Io::Unknown, State::Service, say!("its gateways are cut off")));
    }
    let failures = clients::failures(findings, &services);
    let placement = placement.filter(|it| it.is_current && !facts.ceph_status().is_ok_and(pgs::are_damaged));
    let margin = placement.as_ref().map(|it| Margin::read(facts, it, &services)).transpose()?.flatten();
    let replicas = placement.as_ref().and_then(Placement::worst);
    Ok((!services.is_empty()).then(|| Impact { services, failures, replicas, margin, space: space.flatten() }))
}
