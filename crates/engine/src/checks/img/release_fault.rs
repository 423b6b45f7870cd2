use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Severity};
use crate::cluster::rook::operator::operator;
use crate::cure::known::{named_by, remedy_by, running, shown};
use crate::facts::{Facts, Gap, Settled, Unknown};
use crate::knowledge::{self, Condition, Fault, Subject, Words};
use crate::say;

check! {
    /// # What it finds
    /// The configuration triggers a known, silent bug in the running version.
    ///
    /// # What it looks at
    /// Version-specific bugs that no message reveals: whether the running version has the bug, and the configuration
    /// triggers it. Those that only sometimes do harm are checked when another check has found their effects. They are
    /// listed under `faults` in `crates/knowledge/facts`.
    ///
    /// # Why it matters
    /// Every pod is running, no log has an error, and yet something is not done, or is done over and over. Nobody would
    /// spot that by looking.
    ///
    /// # Confirm by hand
    /// The finding names the deciding fields, and the source describes the bug.
    ///
    /// # Fix
    /// Upgrade to the version that fixes it, or use the workaround that the finding names.
    ///
    /// # References
    /// The release notes of Rook, Ceph and ceph-csi.
    "IMG009" "release-fault" Img,
    needs: [Discovery, CephClusters, Operators, Nodes, DaemonSets, CephStatus, Objects],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let versions = running(facts)?;
    let faults = knowledge::all().faults().iter().filter(|fault| fault.releases.hold(&versions) == Some(true));
    // The others are looked for where a check sees their effects.
    let faults = faults.filter(|fault| fault.is_broken || fault.conditions.iter().all(is_read_anyway));
    let object = ObjectRef::cluster(facts.cluster()?);
    let words = named_by(facts, &object);
    let looked = facts.each(faults, |facts, fault| shown(facts, fault, &words))?;
    let found =
        looked.seen.into_iter().filter_map(|(fault, evidence)| Some(finding(&object, fault, &words, evidence?)));
    Ok(Answered::judged(found.collect()).blind(looked.blind).blind(unknown_versions(facts)?))
}

/// The failed reads that would have shown a version.
fn unknown_versions(facts: &Facts<'_>) -> Result<Vec<Unknown>, Gap> {
    let (rook, ceph) = (operator(facts).settled()?.err(), facts.ceph_cluster().settled()?.err());
    let (kubernetes, drivers) = (facts.nodes().settled()?.err(), facts.daemon_sets().settled()?.err());
    Ok([rook, ceph, kubernetes, drivers].into_iter().flatten().collect())
}

fn is_read_anyway(condition: &Condition) -> bool {
    matches!(condition.subject, Subject::CephCluster | Subject::Ceph)
}

fn finding(object: &ObjectRef, fault: &'static Fault, words: &Words, evidence: Vec<Evidence>) -> Finding {
    let remedy = remedy_by(&fault.cure, &fault.run, words);
    let summary = say!("{}", fault.means.text(words));
    let severity = if fault.is_broken { Severity::Warning } else { Severity::Info };
    let finding = Finding::new(severity, object.clone(), summary, remedy).detail(&fault.fault).evidence(evidence);
    Finding { explains: &fault.explains, ..finding }
}
