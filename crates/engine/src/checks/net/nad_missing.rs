use std::collections::BTreeMap;

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::names::some_of;
use crate::cluster::net::networks::storage_networks;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::findings::sandbox::{Blame, failures, missing_nad};
use crate::hop::attachment::in_use;
use crate::lang::phrase;
use crate::objects::kube::Event;
use crate::objects::multus::{NetworkAttachment, Selection, selections};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A NetworkAttachmentDefinition (NAD) that Ceph or a pod needs is missing.
    ///
    /// # What it looks at
    /// The NetworkAttachmentDefinitions named in the CephCluster's `spec.network.selectors`, and those that Multus did
    /// not find for stuck pods.
    ///
    /// # Why it matters
    /// A pod whose network does not exist never gets a sandbox. For the cluster's own networks that means every daemon;
    /// the operator waits for its canary job and gets no further.
    ///
    /// # Confirm by hand
    /// `kubectl get net-attach-def -A`, compared with `kubectl -n <ns> get cephcluster <name> -o
    /// jsonpath='{.spec.network.selectors}'`. A name without a namespace refers to the CephCluster's own.
    ///
    /// # Fix
    /// Create the NAD, or correct the selector. While OSDs run on a deleted one, `fix` takes it from the cache of thick Multus. A running cluster's networks are not changed by a selector:
    /// daemons keep their addresses until they restart.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Selectors"; Multus: event reason NoNetworkFound.
    "NET005" "nad-missing" Net,
    needs: [Discovery, CephClusters, NetworkAttachments, SandboxEvents, Objects],
    breaks: Attachment,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.ceph_cluster()?;
    let (attachments, failures) = both(facts.network_attachments(), failures(facts))?;
    let mut findings: Vec<Finding> = Vec::new();
    if cluster.spec.network.provider == "multus" {
        findings.extend(
            cluster.spec.network.selectors.iter().filter_map(|(role, text)| selector(cluster, role, text, attachments)),
        );
    }
    let events = failures.blamed_on(Blame::NadMissing).flat_map(|failure| &failure.events);
    let asked: BTreeMap<(&str, &str), &Event> =
        events.filter_map(|it| Some((missing_nad(&it.message)?, *it))).collect();
    let absent = |ns: &str, name: &str| {
        attachments.iter().all(|nad| (nad.metadata.namespace.as_str(), nad.metadata.name.as_str()) != (ns, name))
    };
    findings.extend(asked.into_iter().filter(|((ns, name), _)| absent(ns, name)).map(|((ns, name), event)| {
        let selection = Selection { ns: ns.to_owned(), name: name.to_owned() };
        let who = say!("pod {}/{}", event.involved_object.namespace, event.involved_object.name);
        let ours = event.involved_object.namespace == cluster.metadata.namespace;
        let severity = if ours { Severity::Critical } else { Severity::Warning };
        missing(severity, &selection, who, attachments).evidence([Evidence::event(event)])
    }));
    let findings = facts.each(findings, |facts, it| restored(facts, it))?.seen;
    Ok(Answered::judged(findings.into_iter().map(|(own, restored)| restored.unwrap_or(own)).collect())
        .blind(failures.blind))
}

/// With the NAD as the OSDs that still run have got it.
fn restored(facts: &Facts<'_>, finding: &Finding) -> Result<Option<Finding>, Gap> {
    let ObjectRef { api_version, kind, namespace: ns, name, .. } = &finding.objects[0];
    let networks = optional(storage_networks(facts))?.unwrap_or_default();
    let Some(network) = networks.iter().find(|it| it.object() == finding.objects[0]) else { return Ok(None) };
    let Some(config) = in_use(facts, &network.selection)? else { return Ok(None) };
    let whole = json!({"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": ns}, "spec": {"config": config}});
    let remedy =
        Remedy::proved(say!("create NAD {} with the configuration that the running OSDs have got", network.name()))
            .step(Mutation::Create(Object::new("net-attach-def", ns, name), whole).into());
    Ok(Some(Finding { remedy, ..finding.clone() }.evidence([network.config("in the cache of Multus", config)])))
}

fn selector(cluster: &CephCluster, role: &str, text: &str, attachments: &[NetworkAttachment]) -> Option<Finding> {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let field = Evidence::field(&object, format!("spec.network.selectors.{role}"), text);
    let selection = match selections(text, &cluster.metadata.namespace) {
        Ok(all) => all.into_iter().next(),
        Err(error) => return Some(unreadable(cluster, role, phrase(&error)).evidence([field])),
    };
    let Some(selection) = selection else {
        return Some(unreadable(cluster, role, say!("it is empty")).evidence([field]));
    };
    let exists = attachments.iter().any(|nad| nad.full_name() == selection.full_name());
    let who = say!("the cluster's {} network", role);
    let mut finding = (!exists).then(|| missing(Severity::Critical, &selection, who, attachments).evidence([field]))?;
    // A selector that says more than a name would lose the rest.
    if let Some(near) = nearest(&selection, attachments).filter(|_| !text.contains(['{', '@', ','])) {
        let patch = json!({"spec": {"network": {"selectors": {role: near}}}});
        let command =
            Command::from(Mutation::patch(Object::new("cephcluster", &object.namespace, &object.name), patch))
                .when(format!("if {near} is meant"));
        finding.remedy.steps.insert(0, command);
    }
    Some(finding)
}

fn unreadable(cluster: &CephCluster, role: &str, error: Text) -> Finding {
    let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
    let remedy = Remedy::guided(say!("write the selector as <namespace>/<name> of a single NAD"))
        .step(Mutation::OpenEditor(Object::new("cephcluster", ns, name)).into());
    let summary = say!("the selector for the cluster's {} network cannot be parsed: {}", role, error);
    Finding::critical(ObjectRef::of::<CephCluster>(&cluster.metadata), summary, remedy).detail(role)
}

fn missing(severity: Severity, selection: &Selection, who: Text, attachments: &[NetworkAttachment]) -> Finding {
    let full = selection.full_name();
    let near = nearest(selection, attachments);
    let remedy = match &near {
        Some(near) => Remedy::guided(say!("create NAD {}, or reference {}, which exists", full, near)),
        None => Remedy::guided(say!("create NAD {}, or reference one that exists", full)),
    };
    let summary = match &near {
        Some(near) => say!("{} requests NAD {}, which does not exist; {} does", who, full, near),
        None => say!("{} requests NAD {}, which does not exist", who, full),
    };
    let object = ObjectRef::new(kinds::NETWORK_ATTACHMENT, &selection.ns, &selection.name);
    let names = some_of(attachments.iter().map(NetworkAttachment::full_name), 8).english();
    let there = Evidence::field(&object, "NADs that exist", if attachments.is_empty() { "none" } else { &names });
    let remedy = remedy.step(
        Command::changes(format!("kubectl -n {} apply -f <file>", crate::shell::quoted(&selection.ns)))
            .when("from its manifest or a backup"),
    );
    Finding::new(severity, object, summary, remedy).at([Place::Network(full)]).evidence(near.is_none().then_some(there))
}

/// The same name in another namespace, or a name that differs by a slip of the hand.
fn nearest(selection: &Selection, attachments: &[NetworkAttachment]) -> Option<String> {
    let distance = |nad: &&NetworkAttachment| {
        let elsewhere = usize::from(nad.metadata.namespace != selection.ns);
        2 * strsim::levenshtein(&nad.metadata.name, &selection.name) + elsewhere
    };
    let near = attachments.iter().min_by_key(distance)?;
    (distance(&near) <= 5).then(|| near.full_name())
}
