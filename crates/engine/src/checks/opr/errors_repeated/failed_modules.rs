//! Modules of the mgr that the operator could not set up. It does so once in each reconcile, and not again when that ended.

use crate::check::Summary;
use crate::check::{Evidence, Finding, Remedy};
use crate::cluster::rook::failures::innermost;
use crate::cluster::rook::operator::{OPERATOR, operator_object, restart};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine};
use crate::say;
use crate::state::State;

pub(crate) const FAILED: &str = "failed modules: \"";
const DONE: &str = "successful modules: ";

/// The modules of which the last word is a failure.
fn failed(log: &Log) -> Vec<(&str, &LogLine)> {
    let mut failed: Vec<(&str, &LogLine)> = Vec::new();
    for line in &log.lines {
        let module = line.text.split_once(FAILED).and_then(|(_, rest)| rest.split('"').next());
        let done = line.text.split_once(DONE).map(|(_, rest)| rest.trim().trim_matches('"'));
        failed.retain(|(name, _)| Some(*name) != module && Some(*name) != done);
        failed.extend(module.map(|module| (module, line)));
    }
    failed
}

pub(crate) fn findings(facts: &Facts<'_>, pod: &PodRow, log: &Log) -> Result<Vec<Finding>, Gap> {
    let object = operator_object(facts)?;
    let ns = &pod.ns;
    let finding = |(module, line): (&str, &LogLine)| {
        let why = innermost(&line.text);
        let summary = Summary::quoting(
            say!("the operator could not set up mgr module {}, and does not retry on its own", module),
            &why,
        );
        let remedy = Remedy::guided(say!(
            "fix the reported error. If it only timed out, restart the operator: it then sets up module {} again",
            module
        ))
        .step(restart(ns).when("if it only timed out, or the error is fixed"));
        Finding::warning(object.clone(), summary, remedy)
            .detail(module)
            .denies(State::Modules)
            .since(line.at)
            .evidence([Evidence::log(ns, &pod.name, OPERATOR, line)])
    };
    Ok(failed(log).into_iter().map(finding).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_word_about_a_module_counts() {
        let log = |lines: &[&str]| Log {
            lines: lines.iter().map(|text| LogLine { at: None, text: (*text).to_owned() }).collect(),
        };
        let no = r#"E | op-mgr: failed modules: "dashboard". exec timeout"#;
        let names = |lines: &[&str]| failed(&log(lines)).iter().map(|(name, _)| (*name).to_owned()).collect::<Vec<_>>();
        assert_eq!(names(&[no, "I | op-mgr: successful modules: balancer"]), ["dashboard"]);
        assert!(names(&[no, "I | op-mgr: successful modules: dashboard"]).is_empty());
    }
}
