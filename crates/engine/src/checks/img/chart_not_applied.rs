mod revisions;

use std::collections::BTreeMap;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::unread;
use crate::facts::{Facts, Gap, Select, Settled, Unknown, both, known};
use crate::objects::kube::Event;
use crate::say;
use crate::shell::Command;
use crate::time;

check! {
    /// # What it finds
    /// A Helm release or Flux HelmRelease for Rook failed to install or upgrade.
    ///
    /// # What it looks at
    /// Events on the HelmReleases through which Flux installs Rook and its clusters: whether the newest reports a
    /// failed install or upgrade. Where the user may list Secrets, also the `status` label of the last revision of the
    /// releases of the operator and the CephCluster: `failed`, or pending for half an hour. No value is read.
    ///
    /// # Why it matters
    /// The cluster keeps running with the previous values, and looks healthy. Anything changed since, even a fix, has
    /// no effect, and after an upgrade the operator and its companion charts may be at different versions.
    ///
    /// # Confirm by hand
    /// `kubectl get helmreleases -A`, `helm -n <ns> history <release>`.
    ///
    /// # Fix
    /// Fix what the message names, in the chart values; Flux then retries, or can be made to with `flux reconcile
    /// helmrelease <name> --reset`.
    ///
    /// # References
    /// Flux: HelmRelease, "Configuring failure handling".
    "IMG008" "chart-not-applied" Img,
    needs: [Discovery, CephClusters, Operators, ClusterEvents, OperatorEvents, Objects],
    breaks: Release,
}

const FAILED: &[&str] = &["UpgradeFailed", "InstallFailed", "RollbackFailed"];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let releases = if facts.is_without_rook() { Ok(Default::default()) } else { revisions::releases(facts) };
    let of_helm = releases.and_then(|all| facts.each(all, |facts, (ns, name)| revisions::finding(facts, ns, name)));
    let (of_flux, of_helm) = both(of_flux(facts), of_helm.settled())?;
    let (mut findings, mut gaps) = of_flux;
    // Flux's Event has the error.
    if let Some(of_helm) = known(of_helm, &mut gaps).filter(|_| findings.is_empty()) {
        findings.extend(of_helm.seen.into_iter().filter_map(|(_, it)| it));
        gaps.extend(unread::failed(of_helm.blind));
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn of_flux(facts: &Facts<'_>) -> Result<(Vec<Finding>, Vec<Unknown>), Gap> {
    let (cluster, operator) = both(facts.cluster_events(), facts.operator_events())?;
    let mut newest: BTreeMap<(&str, &str), &Event> = BTreeMap::new();
    let told = cluster.iter().chain(operator).filter(|event| event.involved_object.kind == "HelmRelease");
    for event in
        told.filter(|event| event.last_seen().is_some_and(|at| facts.now().duration_since(at) <= time::EVENT_TTL))
    {
        let about = &event.involved_object;
        let known = newest.entry((&about.namespace, &about.name)).or_insert(event);
        if event.last_seen() > known.last_seen() {
            *known = event;
        }
    }
    let failed = newest.into_values().filter(|event| FAILED.contains(&event.reason.as_str()));
    let ours = failed.filter(|event| ["rook", "ceph"].iter().any(|word| event.message.contains(word)));
    let told = facts.each(ours, |facts, event| {
        let (ns, name) = (&event.involved_object.namespace, &event.involved_object.name);
        let about = Select::field(format!("involvedObject.kind=HelmRelease,involvedObject.name={name}"));
        facts.list::<Event>(Some(ns), about)
    })?;
    let is_over = |failure: &Event, all: &[Event]| {
        all.iter().any(|event| event.reason.ends_with("Succeeded") && event.last_seen() > failure.last_seen())
    };
    let open = told.seen.iter().filter(|(failure, all)| !is_over(failure, all));
    Ok((open.map(|(event, _)| finding(event)).collect(), told.blind))
}

fn finding(event: &Event) -> Finding {
    let about = &event.involved_object;
    let (ns, name) = (&about.namespace, &about.name);
    let object = ObjectRef {
        api_version: "helm.toolkit.fluxcd.io/v2".into(),
        kind: about.kind.clone(),
        namespace: ns.clone(),
        name: name.clone(),
        stable: None,
    };
    let summary = say!("the chart of HelmRelease {} is not applied: none of its new values are in effect", name);
    let remedy = Remedy::guided(say!("fix what the message reports, in the values of HelmRelease {}", name)).step(
        Command::disrupts(format!("flux -n {ns} reconcile helmrelease {name} --reset"))
            .next_when("then, if Flux has given up"),
    );
    Finding::warning(object, summary, remedy).since(event.first_seen()).evidence([Evidence::event(event)])
}
