use std::net::IpAddr;

use serde_json::{Value, json};

use super::subnet_exhausted::sources;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Summary, Text};
use crate::cluster::names::grouped;
use crate::cluster::net::networks::network;
use crate::cluster::ovn::namespace;
use crate::cluster::rook::daemons::is_of_rook;
use crate::facts::{Facts, Gap, kinds};
use crate::findings::sandbox::failures;
use crate::objects::kube::Pod;
use crate::objects::kube_ovn::Subnet;
use crate::reads::is_unrecorded;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A pod asks Kube-OVN for a Subnet or an address that there is not.
    ///
    /// # What it looks at
    /// The annotations `ovn.kubernetes.io/logical_switch` and `ovn.kubernetes.io/ip_address` of pods that get no address, against
    /// the Subnets and their ranges. Without the first, the same annotation of their namespace.
    ///
    /// # Why it matters
    /// The pod stays in ContainerCreating with the same error as for a full Subnet or a controller that is down. No restart helps.
    ///
    /// # Confirm by hand
    /// `kubectl get pod <pod> -o jsonpath='{.metadata.annotations}'`, and `kubectl get subnets.kubeovn.io`.
    ///
    /// # Fix
    /// Correct the annotation in the pod's template, or create the Subnet. Without it, the pod joins the Subnet of its namespace.
    ///
    /// # References
    /// Kube-OVN: user guide, "Subnet" and "Fixed Addresses".
    "OVN018" "address-request-wrong" Ovn,
    needs: [Discovery, DaemonSets, Subnets, SandboxEvents, Objects],
    breaks: Addresses,
}

const SUBNET: &str = "ovn.kubernetes.io/logical_switch";
const ADDRESS: &str = "ovn.kubernetes.io/ip_address";

struct Wrong<'s> {
    pod: &'s Pod,
    annotation: &'static str,
    why: Text,
    /// The Subnet that a mistyped name probably means.
    right: Option<&'s str>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    namespace(facts)?;
    let failures = failures(facts)?;
    let unaddressed = failures.unaddressed();
    let subnets = if unaddressed.is_empty() { &[] } else { facts.subnets()? };
    let all = unaddressed
        .iter()
        .flat_map(|failure| failure.pods.iter().filter_map(|pod| Some((*failure, wrong(pod, subnets)?))));
    let by_workload = grouped(all.map(|it| ((&it.1.pod.metadata.namespace, workload(it.1.pod)), it)));
    let cluster = facts.cluster()?;
    let others = unaddressed.iter().flat_map(|failure| failure.pods.iter().map(|pod| (*failure, pod)));
    let others =
        others.filter(|(_, pod)| !pod.metadata.annotations.contains_key(SUBNET) && wrong(pod, subnets).is_none());
    let by_namespace = grouped(others.map(|(failure, pod)| (pod.metadata.namespace.as_str(), failure)));
    let of_namespaces = facts.fresh().each(by_namespace, |facts, (ns, failures)| {
        let object = ObjectRef::new(kinds::NAMESPACE, "", ns);
        let whole = facts.whole(kinds::NAMESPACE, "", ns)?;
        let Some(listed) = whole.and_then(|it| it["metadata"]["annotations"][SUBNET].as_str()) else { return Ok(None) };
        let seen = Evidence::field(&object, SUBNET, listed);
        Ok(of_namespace(ns, listed, subnets).map(|(summary, remedy)| {
            let finding = failures[0].finding(cluster, object, summary, remedy).at([network("ovn")]);
            let finding = finding.at(failures.iter().map(|it| Place::node(&it.node)));
            Finding { evidence: [vec![seen], finding.evidence].concat(), ..finding }
        }))
    })?;
    let findings = by_workload.values().map(|all| {
        let (failure, wrong) = &all[0];
        let (summary, remedy) = words(wrong);
        let value = &wrong.pod.metadata.annotations[wrong.annotation];
        let seen = Evidence::field(&ObjectRef::pod(wrong.pod), wrong.annotation, value);
        let finding = failure.finding(cluster, ObjectRef::pod(wrong.pod), summary, remedy).at([network("ovn")]);
        Finding { evidence: [vec![seen], finding.evidence].concat(), ..finding }
    });
    let findings = findings.chain(of_namespaces.seen.into_iter().filter_map(|(_, it)| it)).collect();
    let unread = of_namespaces.blind.into_iter().filter(|it| !is_unrecorded(it));
    Ok(Answered::judged(findings).blind(failures.blind).blind(unread))
}

/// The controller tries the Subnets of a namespace in order, and gives up at one that does not exist.
fn of_namespace(ns: &str, listed: &str, subnets: &[Subnet]) -> Option<(Summary, Remedy)> {
    let exists = |name: &&str| subnets.iter().any(|it| it.metadata.name == *name);
    let first = listed.split(',').next().filter(|it| !it.is_empty() && !subnets.is_empty() && !exists(it))?;
    let cause = say!("its annotation {} lists the Subnet {}, which does not exist", SUBNET, first);
    let summary = Summary::from(say!("pods of namespace {} get no address", ns)).because(cause);
    let rest = Vec::from_iter(listed.split(',').filter(exists)).join(",");
    let patch = json!({"metadata": {"annotations": {SUBNET: rest}}});
    let step = (!rest.is_empty()).then(|| Command::from(Mutation::patch(Object::new("namespace", "", ns), patch)));
    let remedy = Remedy::proved(say!(
        "list only Subnets that exist in that annotation of the namespace, or create the Subnet {}",
        first
    ));
    Some((summary, remedy.steps(step.map(|it| it.when("if the Subnet was deleted on purpose")))))
}

fn workload(pod: &Pod) -> (&str, &str) {
    pod.workload().unwrap_or(("Pod", &pod.metadata.name))
}

fn wrong<'s>(pod: &'s Pod, subnets: &'s [Subnet]) -> Option<Wrong<'s>> {
    let (annotations, own) = (&pod.metadata.annotations, sources(pod, "ovn", subnets));
    if let Some(name) = annotations.get(SUBNET).filter(|it| own.is_empty() && !it.is_empty() && !subnets.is_empty()) {
        // Any other may be that of another tenant.
        let usual = subnets.iter().filter(|it| it.spec.default || it.spec.namespaces.contains(&pod.metadata.namespace));
        let right = usual.map(|it| it.metadata.name.as_str()).find(|it| strsim::damerau_levenshtein(it, name) == 1);
        let why = say!("it requests the Subnet {}, which does not exist", name);
        return Some(Wrong { pod, annotation: SUBNET, why, right });
    }
    let mut addresses = annotations.get(ADDRESS)?.split(',').filter_map(|it| it.trim().parse::<IpAddr>().ok());
    // A namespace can also get its Subnet by a selector or from its VPC.
    let possible = if annotations.contains_key(SUBNET) { own.clone() } else { subnets.iter().collect() };
    let outside = addresses.find(|it| possible.iter().flat_map(|subnet| subnet.nets()).all(|net| !net.contains(it)))?;
    let Subnet { metadata, spec, .. } = own.first()?;
    let why = say!(
        "it requests the address {}, which is outside its Subnet {} ({})",
        outside,
        metadata.name,
        spec.cidr_block
    );
    Some(Wrong { pod, annotation: ADDRESS, why, right: None })
}

fn words(Wrong { pod, annotation, why, right }: &Wrong<'_>) -> (Summary, Remedy) {
    let ((kind, name), ns) = (workload(pod), &pod.metadata.namespace);
    let summary = Summary::from(say!("{} {}/{} gets no address", kind, ns, name)).because(why.clone());
    let annotations = json!({*annotation: right.map_or(Value::Null, Value::from)});
    let patch = Mutation::patch(
        Object::new(kind, ns, name),
        json!({"spec": {"template": {"metadata": {"annotations": annotations}}}}),
    );
    // Rook would write its own template again, and those of other kinds cannot be changed.
    let has_template = ["Deployment", "DaemonSet", "StatefulSet"].contains(&kind) && !is_of_rook(name);
    let step = has_template.then(|| match right {
        Some(_) => Command::from(patch).when("if the name is mistyped"),
        None => Command::from(patch).when("if any address of its namespace's Subnet will do"),
    });
    (
        summary,
        Remedy::proved(say!(
            "correct or remove the annotation {} where the pod is defined, or create what it names",
            *annotation
        ))
        .steps(step),
    )
}
