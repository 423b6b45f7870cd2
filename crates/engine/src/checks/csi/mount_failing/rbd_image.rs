//! Confirms an error about an RBD image on the image itself: its features and its watchers.

use crate::activity::recovering;
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::names::is_name;
use crate::cure::commands::data_call;
use crate::facts::query::RbdImage;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::objects::ceph::host;
use crate::objects::kube::PersistentVolume;
use crate::say;
use crate::shell::Effect;

/// No kernel supports it.
const JOURNALING: &str = "journaling";

pub(crate) fn explain(facts: &Facts<'_>, volume: &str, error: &str, mut finding: Finding) -> Result<Finding, Gap> {
    let (facts, is_about_features) = (&facts.fresh(), error.to_lowercase().contains("feature"));
    if !is_about_features && !error.contains("is still being used") {
        return Ok(finding);
    }
    let Some((spec, image)) = optional(read(facts, volume))?.flatten() else { return Ok(finding) };
    let (cause, remedy, excerpt) = if is_about_features && image.features.iter().any(|it| it == JOURNALING) {
        let disable = data_call(Effect::Changes, facts, &format!("rbd feature disable {spec} {JOURNALING}"))?;
        (
            say!("image {} has the feature journaling, which no kernel supports", spec),
            Remedy::proved(say!("disable the feature; journal-based mirroring needs it, and then mounter: rbd-nbd"))
                .step(disable.when("if the image is not mirrored")),
            format!("features: {}", image.features.join(", ")),
        )
    } else if let Some(watcher) = image.watchers.first().filter(|_| !is_about_features) {
        (
            say!("image {} is in use by a watcher on {}", spec, owner(facts, host(&watcher.address))?),
            Remedy::proved(say!(
                "stop the program or unmap the device that has the image open there; CSI then retries automatically"
            )),
            format!("watcher: {}", watcher.address),
        )
    } else {
        // Without a watcher, or without the features, the next retry succeeds.
        return Ok(if is_about_features && !are_disabled(error, image) { finding } else { recovering(finding) });
    };
    if let Some(clause) = finding.summary.cause.quoted() {
        *clause = cause;
    }
    finding.evidence.insert(0, Evidence::field(&ObjectRef::new(kinds::PERSISTENT_VOLUME, "", volume), spec, excerpt));
    Ok(Finding { remedy, ..finding }.lacks(Some(&[])))
}

/// Whether the image no longer has the features that `rbd map` asks to disable.
fn are_disabled(error: &str, image: &RbdImage) -> bool {
    let Some((_, advice)) = error.split_once("rbd feature disable ") else { return false };
    let mut features = advice.split(['"', '\\']).next().unwrap_or_default().split(' ').skip(1).peekable();
    features.peek().is_some() && features.all(|name| image.features.iter().all(|it| it != name))
}

fn read<'s>(facts: &Facts<'s>, volume: &str) -> Result<Option<(String, &'s RbdImage)>, Gap> {
    let Some(volume) = facts.object::<PersistentVolume>("", volume)? else { return Ok(None) };
    let attributes = &volume.spec.csi.volume_attributes;
    let parts: Vec<&str> =
        ["pool", "radosNamespace", "imageName"].iter().filter_map(|key| Some(attributes.get(*key)?.as_str())).collect();
    if !attributes.contains_key("imageName") || !parts.iter().all(|it| is_name(it)) {
        return Ok(None);
    }
    let spec = parts.join("/");
    facts.rbd_image(&spec).map(|image| Some((spec, image)))
}

/// The node, or the pod in Rook's namespace, that has an address.
fn owner(facts: &Facts<'_>, address: &str) -> Result<Text, Gap> {
    let (nodes, pods) = both(optional(facts.nodes()), optional(facts.pods_where(&facts.cluster()?.ns, "")))?;
    let node = nodes.unwrap_or_default().iter().find(|it| it.address == address).map(|it| ObjectRef::node(&it.name));
    let pod = pods
        .unwrap_or_default()
        .iter()
        .find(|it| it.ip == address && it.status == "Running")
        .map(|it| ObjectRef::new(kinds::POD, &it.ns, &it.name));
    Ok(node.or(pod).map_or_else(|| say!("{}", address), |it| say!("{} ({})", it, address)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_feature_error_ends_when_its_features_are_disabled() {
        let image = |features: &[&str]| {
            serde_json::from_value(serde_json::json!({"features": features, "watchers": []})).unwrap()
        };
        let error = r#"You can disable features unsupported by the kernel with "rbd feature disable pool/image object-map fast-diff"."#;
        assert!(are_disabled(error, &image(&["layering"])));
        assert!(!are_disabled(error, &image(&["layering", "fast-diff"])));
        assert!(!are_disabled("unsupported krbd Feature", &image(&["layering"])));
    }
}
