//! Names that knowledge base text and commands can use besides those in a message: the objects around a finding.

use std::collections::BTreeSet;

use crate::check::{Evidence, Finding, ObjectRef, Place};
use crate::cluster::rook::daemons::daemon_of_pod;
use crate::cure::known::named_by;
use crate::facts::Facts;
use crate::facts::kinds;
use crate::knowledge::{Meaning, Words};
use crate::objects::kube::Pod;
use crate::objects::multus::wanted_networks;

/// The annotation in which Kube-OVN records a pod's subnet.
const SUBNET: &str = "ovn.kubernetes.io/logical_switch";

/// The names that are certain. They come from what was read anyway.
pub(super) fn around(facts: &Facts<'_>, finding: &Finding) -> Words {
    let mut words = finding.objects.first().map(|object| named_by(facts, object)).unwrap_or_default();
    // In a paste, the name of a CephCluster that was not seen is assumed, and it only stands in for the unknown object.
    if facts.ceph_cluster().is_err() {
        let stands_in = finding.objects.first().is_some_and(|it| it.kind == kinds::CEPH_CLUSTER.kind);
        words.retain(|name, _| name != "cluster" && !(stands_in && name.starts_with("object")));
    }
    if let Some(node) = finding.at.iter().find_map(Place::as_node) {
        words.insert("node".to_owned(), node.to_owned());
    }
    for kind in ["mon", "osd"] {
        words.extend(finding.at.iter().find_map(|place| place.as_daemon(kind)).map(|id| (kind.into(), id.into())));
    }
    words
}

/// The same, plus the volume, pool or network that this message about the finding refers to.
pub(super) fn meant(facts: &Facts<'_>, finding: &Finding, said: &Evidence) -> Words {
    let mut words = around(facts, finding);
    let text = format!("{} {}", said.source().names().join(" "), said.excerpt);
    for (word, names) in candidates(facts, finding) {
        let Some(name) = choose(names, &text) else { continue };
        match name.split_once('/') {
            Some((ns, name)) => words.extend([(format!("{word}_ns"), ns.to_owned()), (word.into(), name.to_owned())]),
            None => drop(words.insert(word.to_owned(), name)),
        }
    }
    if let Some(object) = finding.objects.first() {
        // The finding may be about a resource, and the message from the log of one of its daemons.
        let daemon = said.source().pod().and_then(daemon_of_pod).filter(|it| finding.at.contains(it));
        let pod = daemon.and(said.source().pod()).map(|name| ObjectRef::new(kinds::POD, &object.namespace, name));
        words.extend(
            workload(facts, object).or_else(|| workload(facts, &pod?)).map(|name| ("workload".to_owned(), name)),
        );
        words.extend(pod_name(object, said).map(|name| ("pod".to_owned(), name.to_owned())));
    }
    words
}

/// The same, with the values in a known message.
pub(super) fn of_meaning(facts: &Facts<'_>, finding: &Finding, said: &Evidence, meaning: &Meaning) -> Words {
    let mut words = meant(facts, finding, said);
    overrule(&mut words, &meaning.words);
    words
}

/// Values from a message take precedence. If it names another PVC or network, the current one's namespace does not apply.
fn overrule(words: &mut Words, said: &Words) {
    for word in ["claim", "nad"] {
        if said.get(word).is_some_and(|name| words.get(word) != Some(name)) {
            words.remove(&format!("{word}_ns"));
        }
    }
    words.extend(said.clone());
}

/// For each placeholder, everything around the finding that it could refer to.
fn candidates(facts: &Facts<'_>, finding: &Finding) -> [(&'static str, Vec<String>); 8] {
    let of_kind = |kind: &'static str| finding.objects.iter().filter(move |object| object.kind == kind);
    let names = |kind| of_kind(kind).map(|object| object.name.clone());
    let full_names = |kind| of_kind(kind).map(|object| format!("{}/{}", object.namespace, object.name));
    let mut pvcs: BTreeSet<String> = full_names("PersistentVolumeClaim").collect();
    let (mut nads, mut pools) = (Vec::new(), Vec::new());
    for place in &finding.at {
        match place {
            Place::Volume(pvc) => drop(pvcs.insert(pvc.clone())),
            Place::Network(nad) if nad.contains('/') => nads.push(nad.clone()),
            Place::Pool(pool) => pools.push(pool.clone()),
            _ => {}
        }
    }
    let pods: Vec<&Pod> = of_kind("Pod").filter_map(|object| pod(facts, object)).collect();
    let labels = |key: &'static str| pods.iter().filter_map(move |pod| pod.metadata.labels.get(key).cloned());
    nads.extend(pods.iter().flat_map(|pod| wanted_networks(pod).unwrap_or_default()).map(|it| it.full_name()));
    let subnets = pods.iter().filter_map(|pod| pod.metadata.annotations.get(SUBNET).cloned());
    // A pod with further networks may have a subnet in each.
    let subnets = names("Subnet").chain(subnets.filter(|_| nads.is_empty())).collect();
    let volumes = facts.volumes().unwrap_or_default().iter().filter(|row| pvcs.contains(&row.claim));
    let classes = volumes.clone().map(|row| row.storage_class.clone()).chain(names("StorageClass"));
    let classes: Vec<String> = classes.collect();
    let parameters = |key: &'static str| {
        let all = facts.storage_classes().unwrap_or_default().iter();
        all.filter(|it| classes.contains(&it.metadata.name)).filter_map(move |it| it.parameters.get(key).cloned())
    };
    let filesystems = names("CephFilesystem").chain(labels("rook_file_system")).chain(parameters("fsName"));
    // Rook names an MDS after its filesystem: `shared-a`.
    let daemons = finding.at.iter().filter_map(|place| place.as_daemon("mds")?.rsplit_once('-'));
    let filesystems = filesystems.chain(daemons.map(|(filesystem, _)| filesystem.to_owned()));
    [
        ("pv", volumes.map(|row| row.name.clone()).chain(names("PersistentVolume")).collect()),
        ("pool", pools.into_iter().chain(names("CephBlockPool")).chain(parameters("pool")).collect()),
        ("filesystem", filesystems.collect()),
        ("store", names("CephObjectStore").chain(labels("rook_object_store")).collect()),
        ("nad", nads.into_iter().chain(full_names("NetworkAttachmentDefinition")).collect()),
        ("subnet", subnets),
        ("storageclass", classes),
        ("claim", pvcs.iter().cloned().collect()),
    ]
}

/// The only one, or the only one that the message names. Guessing would aim a command at the wrong object.
fn choose(names: Vec<String>, said: &str) -> Option<String> {
    let mut names: BTreeSet<String> = names.into_iter().filter(|name| !name.is_empty()).collect();
    if names.len() > 1 {
        let words: BTreeSet<&str> = said.split(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).collect();
        names.retain(|name| name.rsplit('/').next().is_some_and(|name| words.contains(name)));
    }
    names.pop_first().filter(|_| names.is_empty())
}

fn pod<'s>(facts: &Facts<'s>, object: &ObjectRef) -> Option<&'s Pod> {
    facts.fresh().object(&object.namespace, &object.name).ok()?
}

/// The broken pod; for a workload, the pod that this message comes from, not its operator, which also mentions it.
fn pod_name<'n>(object: &'n ObjectRef, said: &'n Evidence) -> Option<&'n str> {
    let is_its = |name: &&str| name.strip_prefix(&object.name).is_some_and(|rest| rest.starts_with('-'));
    match object.kind.as_str() {
        "Pod" => Some(&object.name),
        "Deployment" | "DaemonSet" | "Job" => said.source().pod().filter(is_its),
        _ => None,
    }
}

/// `deployment/web`, as kubectl takes it.
fn workload(facts: &Facts<'_>, object: &ObjectRef) -> Option<String> {
    let (kind, name) = match object.kind.as_str() {
        "Pod" => pod(facts, object)?.workload()?,
        kind => (kind, object.name.as_str()),
    };
    ["Deployment", "DaemonSet", "StatefulSet"].contains(&kind).then(|| format!("{}/{name}", kind.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_namespace_stays_only_with_its_object() {
        for (said, ns) in [("data", Some("apps")), ("other", None)] {
            let mut words = Words::from([("claim".into(), "data".into()), ("claim_ns".into(), "apps".into())]);
            overrule(&mut words, &Words::from([("claim".into(), said.into())]));
            assert_eq!((words["claim"].as_str(), words.get("claim_ns").map(String::as_str)), (said, ns));
        }
    }

    #[test]
    fn the_pod_of_a_workload_is_the_one_that_speaks() {
        let osd = ObjectRef::new(crate::facts::kinds::DEPLOYMENT, "a", "rook-ceph-osd-1");
        let said = |from: &str| Evidence { from: from.into(), field: String::new(), at: None, excerpt: String::new() };
        assert_eq!(pod_name(&osd, &said("log of a/rook-ceph-osd-1-5d-x/osd")), Some("rook-ceph-osd-1-5d-x"));
        assert_eq!(pod_name(&osd, &said("log of a/rook-ceph-osd-10-5d-x/osd")), None);
        assert_eq!(pod_name(&osd, &said("log of a/rook-ceph-operator-5d-x/rook-ceph-operator")), None);
    }

    #[test]
    fn of_several_the_words_must_name_one() {
        let chosen = |names: &[&str], said| choose(names.iter().map(|name| (*name).to_owned()).collect(), said);
        assert_eq!(chosen(&["a/public", "a/public", ""], "no word of it").as_deref(), Some("a/public"));
        assert_eq!(chosen(&["a/public", "a/cluster"], "[x/y:public]: failed").as_deref(), Some("a/public"));
        assert_eq!(chosen(&["a/public", "a/cluster"], "public-net failed"), None);
        assert_eq!(chosen(&["a/data", "b/data"], "claim data"), None);
        assert_eq!(chosen(&[], "public"), None);
    }
}
