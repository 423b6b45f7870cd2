//! OPR006: the label that keeps the operator away is taken from a daemon, or from the CephCluster.
//!
//! The operator then updates the daemon to match the CephCluster, running its own checks before each restart. If that would
//! change an image or version, or several spec changes are pending, a person reviews it first.

use serde_json::Value;

use crate::check::Text;
use crate::checks::opr::do_not_reconcile_left::{image_of, is_cleanup_policy, runs_newer, waits};
use crate::cluster::rook::operator::{DO_NOT_RECONCILE, operator};
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::reach::Reach;
use crate::fix::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step};
use crate::objects::kube::Deployment;
use crate::objects::rook::CephCluster;
use crate::say;

pub const REACH: Reach = Reach::Attended("the operator may restart any daemon");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let Some(object) = case.finding.objects.first() else {
        return Ok(Proposal::Guided(say!("no object is specified")));
    };
    if is_cleanup_policy(case.check, case.finding) {
        super::cancel_cleanup::plan(case.facts)
    } else if object.kind == kinds::CEPH_CLUSTER.kind {
        of_the_cluster(case.facts)
    } else {
        of_a_daemon(case.facts, &object.namespace, &object.name)
    }
}

fn of_the_cluster(facts: &Facts<'_>) -> Result<Proposal, Gap> {
    let cluster = facts.cluster()?;
    let (seen, whole) = both(facts.ceph_cluster(), facts.whole(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name))?;
    let Some((before, after)) = whole.and_then(|before| Some((before, without_label(before)?))) else {
        return Ok(Proposal::Guided(say!("the label is gone: diagnose again")));
    };
    if let Some(why) = waits(seen) {
        return Ok(Proposal::Guided(why));
    }
    let plan = Plan::new(say!("let the operator reconcile the CephCluster {} again", cluster.name), Risk::Disruptive)
        .interrupts(say!("the operator checks every daemon and restarts those that differ from the spec"))
        .warning(say!("spec changes have not been taking effect; judging by its generation, none is pending"))
        .warning(say!("the operator reverts manual changes to Deployments"))
        .guard(Condition::Quorum { without: Vec::new() })
        .step(Step::new(
            say!("remove the label {} from the CephCluster", DO_NOT_RECONCILE),
            Act::Patch { object: Object::of(kinds::CEPH_CLUSTER, before), before: before.clone(), after },
        ));
    Ok(Proposal::Plan(plan))
}

fn of_a_daemon(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Proposal, Gap> {
    let stands_in = format!("{name}-maintenance");
    let (whole, (cluster, (deployment, stands_in))) = both(
        facts.whole(kinds::DEPLOYMENT, ns, name),
        both(
            facts.ceph_cluster(),
            both(facts.object::<Deployment>(ns, name), facts.object::<Deployment>(ns, &stands_in)),
        ),
    )?;
    let (Some(before), Some(deployment)) = (whole, deployment) else {
        return Ok(Proposal::Guided(say!("the Deployment is gone: diagnose again")));
    };
    let Some(after) = without_label(before) else {
        return Ok(Proposal::Guided(say!("the label is gone: diagnose again")));
    };
    if let Some(why) = refusal(deployment, stands_in, cluster) {
        return Ok(Proposal::Guided(why));
    }
    let rook = operator(facts)?.and_then(Deployment::image_tag);
    let app = deployment.metadata.labels.get("app").map_or("", String::as_str);
    let id = deployment.metadata.labels.get("ceph_daemon_id").map_or("", String::as_str);
    let mut plan = Plan::new(say!("let the operator manage {} again", name), Risk::Disruptive)
        .interrupts(say!("the operator may restart the daemon to apply the CephCluster's settings; it checks with Ceph first"))
        .warning(say!("nothing restarts until the operator reconciles again, which may be soon or only after its next restart"))
        .warning(say!("the daemon gets the CephCluster's image and version; manually set resources, placement and arguments are reverted"));
    plan.warnings.extend(made_by_another(deployment, rook));
    match app {
        "rook-ceph-osd" => {
            let Ok(osd) = id.parse() else {
                return Ok(Proposal::Guided(say!("the Deployment does not show which OSD it runs")));
            };
            plan = plan.guard(Condition::PgsClean).guard(Condition::OkToStop { osds: vec![osd] });
        }
        "rook-ceph-mon" => {
            plan = plan
                .warning(say!("the operator also resumes watching all monitors: one that is out of quorum for longer than the timeout (10 min by default) is replaced"))
                .guard(Condition::Quorum { without: vec![id.to_owned()] });
        }
        _ => plan = plan.guard(Condition::Quorum { without: Vec::new() }),
    }
    let object = Object::of(kinds::DEPLOYMENT, before);
    let plan = plan
        .step(Step::new(
            say!("remove the label {} from {}", DO_NOT_RECONCILE, name),
            Act::Patch { object, before: before.clone(), after },
        ))
        .next(say!("if the operator gets stuck on this daemon, its log shows why: kubectl -n {} logs deploy/rook-ceph-operator --tail=40", facts.cluster()?.operator_ns));
    Ok(Proposal::Plan(plan))
}

/// A daemon set up by another Rook version usually differs from what this one creates.
fn made_by_another(deployment: &Deployment, rook: Option<&str>) -> Option<Text> {
    let made_by = deployment.metadata.labels.get("rook-version")?;
    let rook = rook.filter(|rook| rook != made_by)?;
    Some(say!("Rook {} created the daemon, and the operator is {}: a restart is likely", made_by, rook))
}

/// Why a person must look first.
fn refusal(deployment: &Deployment, stands_in: Option<&Deployment>, cluster: &CephCluster) -> Option<Text> {
    let (used, wanted) = (image_of(deployment), &cluster.spec.ceph_version.image);
    if deployment.spec.replicas == Some(0) {
        return Some(say!("someone deliberately scaled it to 0"));
    }
    if let Some(stands_in) = stands_in {
        return Some(say!("someone is working on the daemon: Deployment {} exists", stands_in.metadata.name));
    }
    if deployment.metadata.annotations.keys().any(|key| key.starts_with("osd.rook.io/replace")) {
        return Some(say!("Rook is replacing this OSD"));
    }
    if used != wanted {
        return Some(say!("it runs {}, and the operator would replace that with {}", used, wanted));
    }
    let newer = runs_newer(deployment, cluster)?;
    Some(say!(
        "it runs {}, newer than the CephCluster's {}: the operator would downgrade it, which Ceph does not support",
        newer,
        cluster.status.version.version
    ))
}

/// The object without the label; none if it has none.
fn without_label(object: &Value) -> Option<Value> {
    let mut after = object.clone();
    after["metadata"]["labels"].as_object_mut()?.remove(DO_NOT_RECONCILE)?;
    Some(after)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn deployment(change: &Value) -> Deployment {
        let mut object = json!({"metadata": {"name": "rook-ceph-osd-1", "labels": {"ceph-version": "19.2.3-0"},
            "annotations": {}}, "spec": {"replicas": 1, "template": {"spec": {"containers": [{"image": "ceph:v19"}]}}}});
        json_patch::merge(&mut object, change);
        serde_json::from_value(object).unwrap()
    }

    #[test]
    fn a_person_looks_first_where_the_operator_would_change_much() {
        let cluster =
            json!({"spec": {"cephVersion": {"image": "ceph:v19"}}, "status": {"version": {"version": "19.2.3-0"}}});
        let cluster: CephCluster = serde_json::from_value(cluster).unwrap();
        let why = |change: Value| {
            let why = refusal(&deployment(&change), None, &cluster);
            why.map_or_else(String::new, |why| why.english())
        };
        assert_eq!(why(json!({})), "");
        assert!(why(json!({"spec": {"replicas": 0}})).contains("scaled it to 0"));
        assert!(
            why(json!({"metadata": {"annotations": {"osd.rook.io/replace-in-progress": "true"}}}))
                .contains("is replacing")
        );
        let other = json!({"spec": {"template": {"spec": {"containers": [{"image": "ceph:v19-fix"}]}}}});
        assert!(why(other).contains("ceph:v19-fix"));
        assert!(why(json!({"metadata": {"labels": {"ceph-version": "20.2.0-0"}}})).contains("would downgrade it"));
        assert_eq!(why(json!({"metadata": {"labels": {"ceph-version": "19.2.2-0"}}})), "");
        let stands_in = deployment(&json!({"metadata": {"name": "rook-ceph-osd-1-maintenance"}}));
        let why = refusal(&deployment(&json!({})), Some(&stands_in), &cluster).unwrap();
        assert!(why.english().contains("rook-ceph-osd-1-maintenance"));
    }

    #[test]
    fn a_daemon_of_another_release_is_started_anew() {
        let made_by = |version: &str| deployment(&json!({"metadata": {"labels": {"rook-version": version}}}));
        assert_eq!(made_by_another(&made_by("v1.18.4"), Some("v1.18.4")), None);
        assert!(made_by_another(&made_by("v1.17.9"), Some("v1.18.4")).is_some());
        assert_eq!(made_by_another(&made_by("v1.17.9"), None), None);
    }

    #[test]
    fn the_label_alone_is_taken() {
        let object = json!({"metadata": {"labels": {DO_NOT_RECONCILE: "true", "app": "x"}}});
        assert_eq!(without_label(&object), Some(json!({"metadata": {"labels": {"app": "x"}}})));
        assert_eq!(without_label(&json!({"metadata": {"labels": {"app": "x"}}})), None);
        assert_eq!(without_label(&json!({"metadata": {}})), None);
    }
}
