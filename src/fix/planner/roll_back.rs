//! `rollout undo` of a Deployment of Rook.

use rookdoctor_engine::safe_previous_template;
use rookdoctor_knowledge::action;
use serde_json::Value;

use super::{Draft, Drafted};
use crate::facts::{Select, both};
use crate::fix::restart::OPERATOR_LABEL;
use crate::fix::{Act, Object, Step};
use crate::objects::kube::{Deployment, Meta, ReplicaSet};
use crate::say;

const IMAGE: &str = "/spec/containers/0/image";

impl Draft<'_> {
    /// For an MDS or RGW, after the rollback of its resource.
    pub(super) fn roll_back_daemon(&mut self, target: &action::Object) -> Drafted {
        let (kind, read) = self.read(target)?;
        let (object, template) =
            (Object::of(kind, read), safe_previous_template(self.facts, &target.ns, &target.name)?);
        let template = template.filter(|_| read["status"]["readyReplicas"].as_u64() < Some(1));
        let template = template.ok_or_else(|| say!("the change does not fit {}: diagnose again", object))?;
        let mut after = read.clone();
        after["spec"]["template"]["spec"] = template["spec"].clone();
        let does = say!("roll back {}, which Rook may not update while it is down", object);
        self.add([Step::new(does, Act::Patch { object, before: read.clone(), after })]);
        Ok(())
    }

    /// For an image that never ran. Rook does not support downgrades, so the previous one must have last reconciled the mons.
    pub(super) fn roll_back_operator(&mut self, target: &action::Object) -> Drafted {
        let sets = self.facts.list::<ReplicaSet>(Some(&target.ns), Select::label(OPERATOR_LABEL));
        let mons = self.facts.list::<Deployment>(Some(&self.facts.cluster()?.ns), Select::label("app=rook-ceph-mon"));
        let ((sets, mons), (kind, read)) = (both(sets, mons)?, self.read(target)?);
        let mut sets: Vec<&ReplicaSet> = sets.iter().collect();
        sets.sort_by_key(|set| revision(&set.metadata));
        let [.., previous, current] = sets[..] else { return Err(say!("this needs human judgment").into()) };
        let versions: Vec<&str> =
            mons.iter().filter_map(|mon| mon.metadata.labels.get("rook-version")).map(String::as_str).collect();
        let image = safe_image(&previous.spec.template, &current.spec.template, &versions).ok_or_else(|| {
            say!("the previous revision differs in more than the image, or is not the Rook version that last reconciled the cluster")
        })?;
        let (object, mut after) = (Object::of(kind, read), read.clone());
        after["spec"]["template"]["spec"]["containers"][0]["image"] = image.into();
        let does = say!("roll {} back to the image {}", object, image);
        self.add([Step::new(does, Act::Patch { object, before: read.clone(), after })]);
        Ok(())
    }
}

fn revision(set: &Meta) -> Option<u64> {
    set.annotations.get("deployment.kubernetes.io/revision")?.parse().ok()
}

/// The image of the previous pod template, if nothing else differs and its tag is the version of every mon.
fn safe_image<'t>(previous: &'t Value, current: &Value, versions: &[&str]) -> Option<&'t str> {
    let image = previous.pointer(IMAGE)?.as_str()?;
    let mut rolled_back = current.clone();
    *rolled_back.pointer_mut(IMAGE)? = image.into();
    let tag = image.split('@').next()?.rsplit_once(':')?.1;
    let has_run_last = !versions.is_empty() && versions.iter().all(|version| *version == tag);
    (has_run_last && rolled_back["spec"] == previous["spec"]).then_some(image)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_operator_that_has_reconciled_is_not_downgraded() {
        let template = |image: &str, level: &str| json!({"spec": {"containers": [{"image": image, "args": [level]}]}});
        let (old, new) = (template("rook/ceph:v1.16.3", "info"), template("rook/ceph:v1.17.0", "info"));
        assert_eq!(safe_image(&old, &new, &["v1.16.3", "v1.16.3"]), Some("rook/ceph:v1.16.3"));
        assert_eq!(safe_image(&old, &new, &["v1.16.3", "v1.17.0"]), None);
        assert_eq!(safe_image(&old, &new, &[]), None);
        assert_eq!(safe_image(&old, &template("rook/ceph:v1.17.0", "debug"), &["v1.16.3"]), None);
    }
}
