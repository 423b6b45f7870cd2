//! The rules of a check that each test one cause of its finding. Their evidence decides between them.

use crate::check::{Alternative, Check, Confidence, Finding, Reason};
use crate::cluster::unread::is_unavailable;
use crate::facts::{Gap, Unknown, both, optional};

/// An id, and a test that rewrites the finding with its cause, or returns it as it was.
pub(crate) type Rule<'r> = (&'static str, &'r dyn Fn(Finding) -> Result<Finding, Gap>);

/// The finding as the most certain rule explains it, the first of equals. The causes of the others become its alternatives. A rule
/// whose data cannot be read explains nothing, and adds that read to `gaps`.
pub(crate) fn best(
    check: &'static Check,
    symptom: Finding,
    gaps: &mut Vec<Unknown>,
    rules: &[Rule<'_>],
) -> Result<Finding, Gap> {
    let mut explained: Vec<(Confidence, &str, Finding)> = Vec::new();
    // The reads of all rules are issued together.
    let mut reads = Ok(());
    for (id, rule) in rules {
        let tested = rule(symptom.clone());
        if let Err(Gap::Unknown(unknown)) = &tested
            && !is_unavailable(&unknown.why)
        {
            gaps.push(unknown.clone());
        }
        reads = both(reads, optional(tested)).map(|((), finding)| {
            let finding = finding.filter(|it| differs(it, &symptom));
            explained.extend(finding.map(|it| (it.confidence(check, it.cited()), *id, it)));
        });
    }
    reads?;
    explained.sort_by_key(|(confidence, ..)| std::cmp::Reverse(*confidence));
    let mut explained = explained.into_iter();
    let Some((.., mut best)) = explained.next() else { return Ok(symptom) };
    let rivals = explained.filter(|(confidence, _, it)| *confidence > Confidence::Low && it.summary != symptom.summary);
    best.explanation.alternatives.extend(rivals.filter_map(|(confidence, id, it)| {
        let evidence = it.evidence.iter().find(|it| !symptom.evidence.contains(it)).or(it.evidence.first())?.clone();
        let reason = Reason { id: id.to_owned(), source: None };
        Some(Alternative { cause: it.summary.sentence(), confidence, reason, evidence, remedy: it.remedy.summary })
    }));
    Ok(best)
}

fn differs(finding: &Finding, symptom: &Finding) -> bool {
    (&finding.summary, &finding.remedy.summary, finding.activity, finding.claim)
        != (&symptom.summary, &symptom.remedy.summary, symptom.activity, symptom.claim)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{Evidence, ObjectRef, Remedy};
    use crate::checks::ALL;
    use crate::facts::{Fact, Why};
    use crate::say;

    fn symptom() -> Finding {
        let evidence = Evidence::ceph("health detail", "PG_AVAILABILITY");
        Finding::critical(ObjectRef::node("a"), say!("{}", "symptom"), Remedy::open(say!("x"))).evidence([evidence])
    }

    fn confirmed(finding: Finding) -> Result<Finding, Gap> {
        Ok(Finding { summary: say!("{}", "confirmed").into(), remedy: Remedy::proved(say!("x")), ..finding })
    }

    fn inferred(finding: Finding) -> Result<Finding, Gap> {
        Ok(Finding { summary: say!("{}", "inferred").into(), ..finding }.inferred())
    }

    #[test]
    fn the_evidence_decides_and_not_the_order() {
        let mut rules: [Rule<'_>; 3] = [("none", &Ok), ("guess", &inferred), ("proof", &confirmed)];
        for _ in 0..rules.len() {
            let finding = best(ALL[0], symptom(), &mut Vec::new(), &rules).unwrap();
            let rivals: Vec<&str> = finding.explanation.alternatives.iter().map(|it| it.reason.id.as_str()).collect();
            assert_eq!((finding.summary.english().as_str(), &rivals[..]), ("confirmed", &["guess"][..]));
            rules.rotate_left(1);
        }
    }

    #[test]
    fn a_rule_without_its_data_leaves_the_symptom_and_a_gap() {
        let (timeout, mut gaps) = (Unknown { fact: Fact::Discovery, why: Why::Timeout }, Vec::new());
        let finding = best(ALL[0], symptom(), &mut gaps, &[("lost", &|_| Err(Gap::Unknown(timeout.clone())))]);
        assert_eq!((finding.unwrap().summary.english().as_str(), gaps), ("symptom", vec![timeout]));
    }
}
