//! A DaemonSet whose new pods fail where those of before worked: what changed between them.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::kube::pods::readable_logs;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Settled};
use crate::lang::listed;
use crate::objects::kube::{DaemonSet, Pod};
use crate::operation::{Edit, Resource};
use crate::say;
use crate::shell::Command;
use crate::time;

/// The change in the failing pods.
pub(crate) struct Rollout {
    /// `the new image is a, where b runs well on w1`
    pub change: Text,
    pub since: Option<Timestamp>,
    pub evidence: Vec<Evidence>,
    images: Vec<(String, String)>,
}

/// `down` are pods of the set that end again and again, by their own fault; `rows` all that it has.
pub(crate) fn rollout(
    facts: &Facts<'_>,
    set: &DaemonSet,
    down: &[&Pod],
    rows: &[&PodRow],
) -> Result<Option<Rollout>, Gap> {
    let Some(newest) = down.iter().max_by_key(|pod| pod.metadata.creation_timestamp) else { return Ok(None) };
    let since = down.iter().filter_map(|pod| pod.metadata.creation_timestamp).min();
    if let Some(row) = rows.iter().find(|row| row.is_well()) {
        // A working sibling shows what the failing pods should look like.
        let Ok(brother) = facts.pod(&row.ns, &row.name).settled()? else { return Ok(None) };
        let images = differing(newest, brother);
        if images.is_empty() {
            return Ok(None);
        }
        let now: BTreeSet<&str> = images.iter().map(|(_, now, _)| now.as_str()).collect();
        let before: BTreeSet<&str> = images.iter().map(|(.., before)| before.as_str()).collect();
        let change = say!("the new image is {}, while {} runs fine on {}", listed(now), listed(before), row.node);
        let quote = |pod: &Pod, image: &str| Evidence::field(&ObjectRef::pod(pod), "image", image);
        let evidence =
            images.iter().flat_map(|(_, now, before)| [quote(newest, now), quote(brother, before)]).collect();
        let images = images.into_iter().map(|(name, _, before)| (name, before)).collect();
        return Ok(Some(Rollout { change, since, evidence, images }));
    }
    // All fail: recreated together, by a set that worked before.
    let (Some(since), Some(made)) = (since, set.metadata.creation_timestamp) else { return Ok(None) };
    let last = newest.metadata.creation_timestamp.unwrap_or(since);
    let images: Vec<&str> = set.spec.template.spec.containers.iter().map(|it| it.image.as_str()).collect();
    if since.duration_since(made) < time::ROLLOUT || last.duration_since(since) > time::ROLLOUT || down.len() < 2 {
        return Ok(None);
    }
    let object = ObjectRef::of::<DaemonSet>(&set.metadata);
    let evidence = vec![
        Evidence::field(&object, "image", images.join(", ")),
        Evidence::field(&object, "its pods", format!("recreated since {since}, the DaemonSet on {made}"))
            .at(Some(since)),
    ];
    let change = say!(
        "all were recreated with the image {}, so the image or a change that came with it is at fault (inferred)",
        listed(images)
    );
    Ok(Some(Rollout { change, since: Some(since), evidence, images: Vec::new() }))
}

/// The containers whose image is not the same: name, image here, image there.
fn differing(one: &Pod, other: &Pod) -> Vec<(String, String, String)> {
    let there = |name: &str| other.containers().find(|(container, _)| container.name == name).map(|(it, _)| &it.image);
    let pairs = one.containers().filter_map(|(it, _)| Some((it, there(&it.name)?)));
    pairs
        .filter(|(it, there)| it.image != **there)
        .map(|(it, there)| (it.name.clone(), it.image.clone(), there.clone()))
        .collect()
}

impl Rollout {
    /// The same finding with what the new pods have and the others do not, and the way back.
    pub fn blame(self, set: &DaemonSet, finding: Finding) -> Finding {
        let summary = say!("{}; {}", finding.summary, self.change);
        let remedy = self.remedy(set);
        finding.explained(summary, remedy).evidence(self.evidence)
    }

    /// Takes the roll-out back.
    pub fn remedy(&self, set: &DaemonSet) -> Remedy {
        let (ns, name) = (&set.metadata.namespace, &set.metadata.name);
        let remedy = Remedy::proved(say!(
            "roll back to the previous image, also in the manifest, chart or GitOps repository that defines {}, or the new one will come back; the new pods then start",
            ObjectRef::of::<DaemonSet>(&set.metadata)
        ));
        let object = Object::of(Resource::DaemonSet, ns, name);
        if self.images.is_empty() {
            return remedy
                .step(Command::reads(format!("kubectl -n {ns} rollout history daemonset {name}")))
                .step(Mutation::RollBack(object, None).into());
        }
        remedy.step(Command::of(self.images.iter().map(|(name, image)| {
            Mutation::Edit(object.clone(), Edit::Container { name: name.clone(), patch: json!({"image": image}) })
        })))
    }
}

/// Whether a container left not one line in its logs; not where they cannot be read.
pub(crate) fn is_silent(facts: &Facts<'_>, pod: &Pod, container: &str) -> Result<bool, Gap> {
    let logs = readable_logs(facts, pod, container)?;
    Ok(!logs.is_empty() && logs.iter().all(|log| log.lines.is_empty()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_brother_tells_which_image_is_new() {
        let pod = |image: &str| -> Pod {
            let containers = json!([{"name": "daemon", "image": image}, {"name": "log", "image": "x:1"}]);
            serde_json::from_value(json!({"spec": {"containers": containers}})).unwrap()
        };
        assert!(differing(&pod("a:1"), &pod("a:1")).is_empty());
        assert_eq!(differing(&pod("a:2"), &pod("a:1")), [("daemon".into(), "a:2".into(), "a:1".into())]);
    }
}
