use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity};
use crate::cluster::age::ago;
use crate::facts::{Facts, Gap, kinds};
use crate::planned::{CONFIG_MAP, KEY, Status};
use crate::{check, say};

check! {
    /// # What it finds
    /// A drain, a retirement or a shutdown that was begun with this tool is not finished.
    ///
    /// # What it looks at
    /// The ConfigMap `rookdoctor-work` beside the CephCluster, which exists only while such work is open. It is informational
    /// until 24 hours after its last step.
    ///
    /// # Why it matters
    /// Until the work ends, nodes stay cordoned, `noout` stays set, no mon is failed over, or the operator stays stopped.
    /// The findings that it causes are informational meanwhile, and `fix` changes nothing.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get configmap rookdoctor-work -o yaml`.
    ///
    /// # Fix
    /// Ask whoever began it. `kubectl rookdoctor resume` continues it, and `kubectl rookdoctor abort` restores what it has changed.
    ///
    /// # References
    /// Rook: Upgrade/node-maintenance; Storage-Configuration/Advanced/ceph-osd-mgmt.
    "OPR019" "planned-work-open" Opr,
    needs: [Objects],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let Some(status) = Status::read(facts)? else { return Ok(Answered::passed()) };
    let object = ObjectRef::new(kinds::CONFIG_MAP, &facts.cluster()?.ns, CONFIG_MAP);
    let (severity, summary) = match status.is_forgotten(facts) {
        true => (
            Severity::Warning,
            say!(
                "planned work seems forgotten: {} had its last step {} ago",
                status.does,
                ago(facts, status.updated_at)
            ),
        ),
        false => (Severity::Info, status.progress()),
    };
    let remedy = Remedy::proved(say!(
        "ask whoever began it; `kubectl rookdoctor resume` continues it, and `kubectl rookdoctor abort` restores what it has changed"
    ));
    let evidence = Evidence::field(
        &object,
        format!("data[{KEY}]"),
        format!("step {} of {}: {}", status.step, status.steps, status.next),
    );
    Ok(Answered::judged(vec![
        Finding::new(severity, object, summary, remedy).since(Some(status.started_at)).evidence([evidence]),
    ]))
}
