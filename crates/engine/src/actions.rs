//! Checks the actions of a remedy against the facts, and chooses where Ceph's tools run.

mod buckets;
mod capacity;
mod fencing;
mod install;
pub mod mounts;
mod preconditions;
mod reconcile;
pub mod reverted;

use serde_json::Value;

pub use self::preconditions::holds;
pub use self::reconcile::{may_delete_data, operator_can_start};
use crate::action::Replaced;
use crate::action::{self, CephShell, Movement, Mutation, Precondition, State};
use crate::check::{FixKind, Remedy, Text};
use crate::checks::img::toolbox_stale::toolbox;
use crate::cluster::kube::quantity;
use crate::cluster::rook::operator::operator;
use crate::cure::commands::{ceph_shell, data_shell};
use crate::facts::{Facts, Gap, Select, both};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::ceph_csi::Driver;
use crate::objects::kube::Deployment;
use crate::shell::{Command, Platform};
use crate::{hazards, movement, say};

impl State for Cluster<'_, '_> {
    fn holds(&self, precondition: &Precondition) -> Option<bool> {
        preconditions::holds(&self.0.fresh(), precondition).ok()?
    }

    fn current(&self, step: &Command, replaced: Replaced<'_>) -> Option<Value> {
        match replaced {
            Replaced::Template(it) => crate::changes::safe_previous_template(self.0, &it.ns, &it.name).ok()?.cloned(),
            _ => hazards::current(self.0, step, replaced),
        }
    }

    fn has_blank_disks(&self) -> bool {
        hazards::has_blank_disks(self.0)
    }
}

struct Cluster<'f, 's>(&'f Facts<'s>);

/// Until this has run, no change of a remedy is runnable.
pub fn check(facts: &Facts<'_>, remedy: &mut Remedy) {
    let has_drivers = || {
        let drivers = facts.cluster().and_then(|it| facts.list::<Driver>(Some(&it.operator_ns), Select::all()));
        drivers.is_ok_and(|it| !it.is_empty())
    };
    let needs_operator = |step: &Command| {
        let mut objects = step.writes().iter().filter_map(Mutation::object);
        step.platform() == Platform::Rook || (objects.any(|it| it.kind == action::Kind::Driver) && !has_drivers())
    };
    if let Some(cluster) = facts.cluster().ok().filter(|it| it.without_rook)
        && remedy.steps.iter().any(needs_operator)
    {
        remedy.steps.retain(|step| !needs_operator(step));
        remedy.summary = say!(
            "correct it where ceph-csi was installed from (its manifests or Helm chart values), or in the Ceph cluster itself; then restart the driver's pods in {}",
            cluster.ns
        );
        (remedy.fix, remedy.changes) = (FixKind::Guided, Vec::new());
    }
    install::decide(facts, remedy);
    let first = remedy.steps.iter().find(|it| it.acts_now()).and_then(action::preconditions).unwrap_or_default();
    let required = remedy.steps.iter().filter(|it| it.acts_now());
    let required = Vec::from_iter(required.flat_map(Command::movements));
    for step in remedy.steps.iter_mut().filter(|it| it.restores().is_none() && lowers_memory_limit(facts, it)) {
        *step = step.clone().with_hazard(Hazard::StopIo);
    }
    for step in remedy.steps.iter_mut().filter(|it| !it.acts_now() && it.note.is_none()) {
        step.note = reverted::of_buckets(&facts.fresh(), step).ok().flatten().map(|it| it.english());
    }
    let harm = action::check(&mut remedy.steps, &Cluster(facts));
    // The short screen has the summary without the steps.
    let reverted = reverted::of(&facts.fresh(), &remedy.steps).unwrap_or_default();
    for warning in action::caveats(&remedy.steps).into_iter().chain(reverted) {
        remedy.summary = say!("{}. {}", remedy.summary, warning);
    }
    let refused = remedy.steps.iter().filter(|it| it.refusal().is_some());
    if let Some(obstacle) = refused.map(Command::movements).find_map(|it| obstacle(facts, &it)) {
        remedy.summary = say!("{}; {}", remedy.summary, obstacle);
    }
    if let Some(harm) = harm {
        // A plan has guards of its own for the other preconditions.
        if harm == Precondition::OperatorCanStart.harm() && remedy.fix == FixKind::Auto {
            (remedy.fix, remedy.withheld) = (FixKind::Guided, Some(harm.clone()));
        }
        let harm = first.iter().find(|it| it.harm() == harm).and_then(|it| with_pods(facts, it)).unwrap_or(harm);
        let lacks_room = harm == Precondition::DataFits(Vec::new()).harm();
        let harm = obstacle(facts, &required).filter(|_| lacks_room).unwrap_or(harm);
        remedy.summary = say!("not now, as {}. After that: {}", harm, remedy.summary);
    }
}

/// Why the data of these changes does not fit, as far as that was read.
pub fn obstacle(facts: &Facts<'_>, movements: &[Movement]) -> Option<Text> {
    movement::forecast(facts, movements).ok()?.obstacle()
}

/// The harm of restarting a node plugin, with the pods that it would hit.
fn with_pods(facts: &Facts<'_>, precondition: &Precondition) -> Option<Text> {
    const NAMED: usize = 6;
    let Precondition::MountsSurvive(scope) = precondition else { return None };
    let pods = preconditions::pods_in_the_way(&facts.fresh(), scope).ok().filter(|it| !it.is_empty())?;
    let names = listed(pods.iter().take(NAMED));
    Some(match pods.len().saturating_sub(NAMED) {
        0 => say!("{}: {}", precondition.harm(), names),
        more => say!("{}: {} and {} more", precondition.harm(), names, more),
    })
}

/// The spec may have a higher limit already than the pod that was killed.
fn lowers_memory_limit(facts: &Facts<'_>, step: &Command) -> bool {
    let [Mutation::Edit(object, edit)] = step.writes() else { return false };
    let amount = |it: &Value| quantity::bytes(&quantity::text(it));
    edit.fields().iter().filter(|(path, _)| path.ends_with(&["limits".into(), "memory".into()])).any(|(path, new)| {
        let old = hazards::current(facts, step, Replaced::Field(object, path));
        old.and_then(|it| amount(&it)).zip(amount(new)).is_some_and(|(old, new)| new < old)
    })
}

/// Requests the reads that the check of a remedy needs.
pub fn read(facts: &Facts<'_>, remedy: &Remedy) -> Result<(), Gap> {
    let of = |step: &Command| {
        action::preconditions(step).unwrap_or_else(|| Vec::from_iter(action::data_fits(step.movements())))
    };
    let all = Vec::from_iter(remedy.steps.iter().flat_map(of));
    // A precondition that does not arise must not keep the others from being read.
    let wanted = |facts: &Facts<'_>, it: &&Precondition| match preconditions::holds(facts, it) {
        Err(Gap::NotInstalled(_) | Gap::NotOffered(_)) => Ok(None),
        read => read,
    };
    let reverted = facts.each([()], |facts, ()| reverted::of(facts, &remedy.steps));
    let reverted = both(reverted, facts.each(&remedy.steps, |facts, step| reverted::of_buckets(facts, step)));
    let others = both(hazards::read_disks(facts, remedy), install::read(facts, remedy));
    both(both(facts.each(&all, wanted), reverted), others).map(drop)
}

/// Many clusters have no toolbox, and an operator may be down. Where it is not known which of them runs, nothing moves.
pub(crate) fn choose_shell(facts: &Facts<'_>, remedy: &mut Remedy) {
    let Ok(cluster) = facts.cluster() else { return };
    let runs = |deployment: Result<Option<&Deployment>, Gap>| {
        Some(deployment.ok()?.is_some_and(|deployment| deployment.status.ready_replicas > 0))
    };
    let (toolbox, operator) = (runs(toolbox(facts)), runs(operator(facts)));
    let chosen = |step: &Command| match (step.shell()?, toolbox, operator) {
        // The user of a toolbox may change nothing in an external Ceph.
        _ if cluster.external => Some(CephShell::Host),
        (CephShell::Toolbox { .. }, Some(false), Some(true)) if step.needs_osds() => data_shell(facts).ok(),
        (CephShell::Toolbox { .. }, Some(false), Some(true)) => Some(ceph_shell(cluster)),
        (CephShell::Operator { .. }, Some(true), Some(false)) => Some(CephShell::Toolbox { ns: cluster.ns.clone() }),
        _ => None,
    };
    for step in &mut remedy.steps {
        if let Some(shell) = chosen(step) {
            *step = step.clone().in_shell(shell);
        }
    }
}
