//! A Deployment that is scaled to 0, who did that, and the fix.

use jiff::Timestamp;

use crate::action::Mutation;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::age::ago;
use crate::cluster::rook::operator::DO_NOT_RECONCILE;
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

pub(crate) struct ScaledToZero<'d> {
    /// The field manager. `kubectl scale` often leaves none.
    pub by: Option<&'d str>,
    pub at: Option<Timestamp>,
    pub evidence: Evidence,
}

impl<'d> ScaledToZero<'d> {
    pub fn of(deployment: &'d Deployment) -> Option<Self> {
        let writer = deployment.metadata.written_by(&["f:spec", "f:replicas"]);
        let (by, at) = (writer.map(|it| it.manager.as_str()), writer.and_then(|it| it.time));
        let value = by.map_or("0".to_owned(), |by| format!("0, written by {by}"));
        let evidence =
            Evidence::field(&ObjectRef::of::<Deployment>(&deployment.metadata), "spec.replicas", value).at(at);
        (deployment.spec.replicas == Some(0)).then_some(Self { by, at, evidence })
    }

    /// The sentence, with who and when as far as these are known.
    pub fn attributed(&self, facts: &Facts<'_>, sentence: Text) -> Text {
        match (self.by, self.at) {
            (Some(by), Some(at)) => say!("{} (by {}, {} ago)", sentence, by, ago(facts, at)),
            (Some(by), None) => say!("{} (by {})", sentence, by),
            (None, _) => sentence,
        }
    }
}

/// The finding with its cause and fix, if some of these Deployments are scaled to 0. Rook itself stops the standby MDSs for an upgrade.
pub(crate) fn explain(facts: &Facts<'_>, ns: &str, deployments: &[String], finding: Finding) -> Result<Finding, Gap> {
    let read = facts.fresh().each(deployments, |facts, name| {
        let Some(deployment) = facts.object::<Deployment>(ns, name)? else { return Ok(None) };
        let Some(scaled) = ScaledToZero::of(deployment) else { return Ok(None) };
        let is_in_maintenance = deployment.metadata.labels.contains_key(DO_NOT_RECONCILE)
            || facts.object::<Deployment>(ns, &format!("{name}-maintenance"))?.is_some();
        Ok((!is_in_maintenance).then_some(scaled))
    })?;
    let scaled = read.seen.into_iter().filter_map(|(name, it)| Some((name, it?)));
    let (names, scaled): (Vec<&String>, Vec<_>) = scaled.filter(|(_, it)| it.by != Some("rook")).unzip();
    let Some(first) = scaled.first() else { return Ok(finding) };
    let cause = match &names[..] {
        [name] => say!("Deployment {} is scaled to 0", name),
        names => say!("Deployments {} are scaled to 0", listed(names.iter().copied())),
    };
    let summary = say!("{}; {}", finding.summary, first.attributed(facts, cause));
    let remedy = Remedy::proved(say!("scale it up, unless someone is working on it"))
        .step(Command::of(names.iter().map(|name| Mutation::scale(ns, name, 1))));
    Ok(finding.explained(summary, remedy).lacks(Some(&[])).evidence(scaled.into_iter().map(|it| it.evidence)))
}
