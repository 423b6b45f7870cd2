//! A mark that keeps the operator away is removed. It then updates each daemon to match the CephCluster.

use rookdoctor_knowledge::action;

use super::object::may_stop;
use super::{Draft, Drafted, refuse};
use crate::check::Text;
use crate::checks::img::image_overridden::is_downgrade;
use crate::checks::opr::do_not_reconcile_left::{image_of, runs_newer};
use crate::cluster::rook::operator::operator;
use crate::facts::both;
use crate::fix::Condition;
use crate::fix::hazard::Accept;
use crate::objects::kube::Deployment;
use crate::objects::rook::CephCluster;
use crate::operation::{Edit, Resource};
use crate::say;

impl Draft<'_> {
    /// The cleanup policy blocks every other fix, so this one waits for nothing that another could repair: neither the operator nor a quorum.
    pub(super) fn cancel_cleanup(&mut self, target: &action::Object, edit: &Edit) -> Drafted {
        let cluster = self.facts.ceph_cluster()?;
        let (running, wanted) = (&cluster.status.version.image, &cluster.spec.ceph_version.image);
        let change = say!("it runs {}, and the operator would replace that with {}", running, wanted);
        refuse(is_downgrade(running, wanted).then(|| change.clone()))?;
        if !running.is_empty() && running != wanted {
            self.plan.add_hazard(Accept::Irreversible, change);
        }
        self.plan.guards = vec![Condition::NotDeleted];
        self.add(self.patch_step(target, edit)?);
        self.interrupts([say!("the operator checks every daemon and restarts those that differ from the spec")]);
        let does = say!("remove spec.cleanupPolicy.confirmation");
        self.describe(say!("{}, so that the operator manages the cluster again", does), [], []);
        Ok(())
    }

    pub(super) fn resume_reconcile(
        &mut self,
        target @ action::Object { ns, name, .. }: &action::Object,
        edit: &Edit,
    ) -> Drafted {
        if target.is(Resource::CephCluster) {
            let warnings = [
                say!("spec changes have not been taking effect; judging by its generation, none is pending"),
                say!("the operator reverts manual changes to Deployments"),
            ];
            self.describe(say!("let the operator reconcile the CephCluster {} again", name), warnings, []);
            return self.patch(target, edit);
        }
        let read = |name: &str| self.facts.object::<Deployment>(ns, name);
        let (daemon, stands_in) = (read(name), read(&format!("{name}-maintenance")));
        let ((daemon, stands_in), (cluster, operator)) =
            both(both(daemon, stands_in), both(self.facts.ceph_cluster(), operator(self.facts)))?;
        let daemon = daemon.ok_or_else(|| say!("the Deployment is gone: diagnose again"))?;
        let doubt = refusal(daemon, stands_in, cluster);
        refuse(doubt.clone().filter(|_| self.choice.is_own))?;
        let Some(mut patch) = self.patch_step(target, edit)? else { return Ok(()) };
        patch.guards.extend(name.starts_with("rook-ceph-osd-").then_some(Condition::PgsClean));
        patch.guards.push(may_stop(name).unwrap_or(Condition::Quorum { without: Vec::new() }));
        self.add([patch]);
        self.interrupts([say!(
            "the operator may restart the daemon to apply the CephCluster's settings; it checks with Ceph first"
        )]);
        self.describe(
            say!("let the operator manage {} again", name),
            [
                say!("nothing restarts until the operator reconciles again, which may be soon or only after its next restart"),
                say!("the daemon gets the CephCluster's image and version; manually set resources, placement and arguments are reverted"),
            ],
            [say!("if the operator gets stuck on this daemon, its log shows why: kubectl -n {} logs deploy/rook-ceph-operator --tail=40", self.facts.cluster()?.operator_ns)],
        );
        let of_mon = name.starts_with("rook-ceph-mon-").then(|| say!("the operator also resumes watching all monitors: one that is out of quorum for longer than the timeout (10 min by default) is replaced"));
        let of_rook = made_by_another(daemon, operator.and_then(Deployment::image_tag));
        [doubt, of_rook, of_mon].into_iter().flatten().for_each(|it| self.plan.warn(it));
        Ok(())
    }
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

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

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
}
