//! `rollout undo` of the operator, for an image that never ran.
//!
//! Rook does not support downgrades. So the previous image must be the version that the mons were last reconciled by.

use serde_json::Value;

use super::of_operations::{Steps, missing};
use crate::facts::{Facts, Select, both};
use crate::fix::restart::OPERATOR_LABEL;
use crate::fix::{Act, Object, Step};
use crate::objects::kube::{Deployment, Meta, ReplicaSet};
use crate::operation::{Target, kind};
use crate::say;

const IMAGE: &str = "/spec/containers/0/image";

pub(super) fn steps(facts: &Facts<'_>, target: &Target) -> Steps {
    let sets = facts.list::<ReplicaSet>(Some(&target.ns), Select::label(OPERATOR_LABEL));
    let mons = facts.list::<Deployment>(Some(&facts.cluster()?.ns), Select::label("app=rook-ceph-mon"));
    let (read, (sets, mons)) = both(facts.whole(kind(target), &target.ns, &target.name), both(sets, mons))?;
    let Some(read) = read else { return missing(target) };
    let mut sets: Vec<&ReplicaSet> = sets.iter().collect();
    sets.sort_by_key(|set| revision(&set.metadata));
    let [.., previous, current] = sets[..] else { return Ok(Err(say!("this needs human judgment"))) };
    let versions: Vec<&str> =
        mons.iter().filter_map(|mon| mon.metadata.labels.get("rook-version")).map(String::as_str).collect();
    let Some(image) = safe_image(&previous.spec.template, &current.spec.template, &versions) else {
        return Ok(Err(say!(
            "the previous revision differs in more than the image, or is not the Rook version that last reconciled the cluster"
        )));
    };
    let mut after = read.clone();
    if let Some(value) = after["spec"]["template"].pointer_mut(IMAGE) {
        *value = image.into();
    }
    let object = Object::of(kind(target), read);
    let does = say!("roll {} back to the image {}", object, image);
    Ok(Ok(vec![Step::new(does, Act::Patch { object, before: read.clone(), after })]))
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
