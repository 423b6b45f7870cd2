//! The plan that takes a fix back.

use rookdoctor_knowledge::hazard::destructive::Destructive;

use super::journal::{Run, Stand};
use super::planner::object::is_request;
use super::{Act, Object, Plan, Risk, Step, pause};
use crate::facts::kinds;
use crate::say;

/// Rolls back a fix's changes in reverse order. Has no steps if there is nothing to undo. It restores no value that destroys data.
pub fn plan(run: &Run) -> Plan {
    let mut plan = Plan::new(say!("undo: {}", run.begun.plan.does), Risk::Disruptive);
    // Someone working on the cluster now may want to undo it.
    plan.guards.clear();
    let steps = &run.begun.plan.steps;
    let is_kept = |object: &Object| is_request(&object.kind) || object.kind == kinds::POD.kind;
    for (at, step) in steps.iter().enumerate().rev() {
        let may_be_done = matches!(run.steps[at], Stand::Done | Stand::Begun);
        // Recreating an object changes it. Any other pause that has ended leaves nothing to undo.
        let is_in_effect = match pause::end(steps, at) {
            // The new PVC may hold data, and the pod that removed a file has done its work.
            _ if matches!(&step.act, Act::Create { object, .. } if is_kept(object)) => false,
            _ if matches!(&step.act, Act::Patch { object, before, after } if Destructive::set_by(&object.kind, after, before).is_some()) => {
                false
            }
            // Rook has created it again.
            _ if matches!(&step.act, Act::Delete { object, .. } if object.kind == kinds::JOB.kind) => false,
            Some(end) if matches!(&step.act, Act::Delete { object, .. } if is_kept(object)) => {
                may_be_done && !matches!(run.steps[end], Stand::Done | Stand::Already)
            }
            _ if matches!(step.act, Act::Delete { .. } | Act::Create { .. }) => may_be_done,
            Some(end) => run.steps[at] != Stand::Open && !matches!(run.steps[end], Stand::Done | Stand::Already),
            None => may_be_done && pause::around(steps, at).iter().all(|pause| pause.end != at),
        };
        plan.steps
            .extend(step.act.inverse().filter(|_| is_in_effect).map(|act| Step::new(say!("undo: {}", step.does), act)));
    }
    plan
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fix::journal::{Begun, ClusterId};

    const SET: [&str; 4] = ["osd", "set-group", "noout", "osd.1"];
    const UNSET: [&str; 4] = ["osd", "unset-group", "noout", "osd.1"];

    fn run(steps: Vec<(Step, Stand)>) -> Run {
        let (steps, stands): (Vec<_>, Vec<_>) = steps.into_iter().unzip();
        let plan = Plan::new(say!("x"), Risk::Safe).steps(steps);
        let cluster = ClusterId { namespace: "ns".into(), name: "c".into(), uid: "1".into() };
        let begun = Begun {
            finding: "X/Y/z".into(),
            consequences: Vec::new(),
            context: String::new(),
            cluster,
            user: String::new(),
            plan,
            undoes: None,
        };
        Run {
            id: "1".into(),
            at: "2026-01-01T00:00:00Z".parse().unwrap(),
            begun,
            steps: stands,
            ended: None,
            undone_by: None,
        }
    }

    fn words(plan: &Plan) -> Vec<String> {
        let words = |step: &Step| match &step.act {
            Act::Ceph { words, .. } => words.join(" "),
            other => panic!("{other:?}"),
        };
        plan.steps.iter().map(words).collect()
    }

    #[test]
    fn only_what_still_stands_is_taken_back() {
        let set = || Step::ceph(say!("set"), &SET, Some(&UNSET));
        let unset = || Step::ceph(say!("unset"), &UNSET, Some(&SET));
        let whole = plan(&run(vec![(set(), Stand::Done), (unset(), Stand::Done)]));
        assert_eq!(words(&whole), [] as [&str; 0]);
        let half = plan(&run(vec![(set(), Stand::Done), (unset(), Stand::Open)]));
        assert_eq!(words(&half), ["osd unset-group noout osd.1"]);
        assert_eq!(words(&plan(&run(vec![(set(), Stand::Done), (unset(), Stand::Begun)]))), words(&half));
        let perhaps = plan(&run(vec![(set(), Stand::Begun), (unset(), Stand::Open)]));
        assert_eq!(words(&perhaps).len(), 1);
        let refused = plan(&run(vec![(set(), Stand::Failed("x".into()))]));
        assert_eq!(words(&refused), [] as [&str; 0]);
    }
}
