use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Severity};
use crate::checks::known::{cure_by, named_by, running, shown};
use crate::facts::{Facts, Gap};
use crate::knowledge::{self, Condition, Fault, Subject, Words};
use crate::say;

check! {
    /// # What it looks at
    /// Faults of releases that no message tells of: whether the release that runs has the fault, and the configuration is
    /// such that it shows. Those that only sometimes do harm are looked for when another check has found their effects. They
    /// are listed under `faults` in `src/knowledge`.
    ///
    /// # Why it matters
    /// Every pod runs, no log has an error, and something is not done or done again and again. Nobody finds that by looking.
    ///
    /// # Confirm by hand
    /// The finding names the fields that decide, and the source tells of the fault.
    ///
    /// # Fix
    /// Upgrade to the release that mends it, or take the way around it that the finding names.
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
    Ok(Answered::judged(found.collect()).blind(looked.blind))
}

fn is_read_anyway(condition: &Condition) -> bool {
    matches!(condition.subject, Subject::CephCluster | Subject::Ceph)
}

fn finding(object: &ObjectRef, fault: &'static Fault, words: &Words, evidence: Vec<Evidence>) -> Finding {
    let remedy = cure_by(&fault.cure, &fault.run, words);
    let summary = say!("{}", fault.means.text(words));
    let severity = if fault.is_broken { Severity::Warning } else { Severity::Info };
    let finding = Finding::new(severity, object.clone(), summary, remedy).detail(&fault.fault).evidence(evidence);
    Finding { explains: &fault.explains, ..finding }
}
