use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The guard has stopped applying fixes because one did not help.
    ///
    /// # What it looks at
    /// The event with which a guard reports that one of its fixes did not help. Kubernetes keeps events for an hour.
    ///
    /// # Why it matters
    /// The guard applies no other fix while that fault persists, and never retries the same one.
    ///
    /// # Confirm by hand
    /// `kubectl rookdoctor fix history`, and `kubectl -n <ns> get events --field-selector reason=RookdoctorGuardStopped`.
    ///
    /// # Fix
    /// Manually fix the fault that it names; the guard then continues with the others.
    ///
    /// # References
    /// This manual: "Guard".
    "OPR015" "guard-stopped" Opr,
    needs: [ClusterEvents],
    breaks: Reconciles,
}

/// The reason of the event.
pub const STOPPED: &str = "RookdoctorGuardStopped";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let told = facts.cluster_events()?.iter().filter(|event| event.reason == STOPPED);
    let Some(last) = told.max_by_key(|event| event.last_seen()) else { return Ok(Answered::passed()) };
    let about = last.message.split(':').next().unwrap_or_default().to_owned();
    let remedy = Remedy::proved(say!("fix {} manually; the guard then continues with the others", about))
        .step(Command::reads("kubectl rookdoctor fix history"));
    let summary = say!("the guard stopped: its fix for {} did not help", about);
    let finding = Finding::info(ObjectRef::cluster(cluster), summary, remedy).since(last.first_seen());
    Ok(Answered::judged(vec![finding.evidence([Evidence::event(last)])]))
}
