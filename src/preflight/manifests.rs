//! Findings that manifests would introduce: those present with them and absent without them.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::files::{Files, Manifest};
use super::holes::{Hole, filled, unjudged};
use super::spelling::{is_of_storage, spelling};
use super::{
    About, Answer, Reason, alone, bump, ceph_settings, constraints, crush_roots, destructive, device_selection,
    drivers_chart, gateway_ports, planned, pool_options, references, storage_class, workloads,
};
use crate::check::{Check, Finding, Severity};
use crate::checks::{csi, img, mon, net, node, opr, osd};
use crate::cluster::rook::operator::OPERATOR;
use crate::diagnosis::{Diagnosis, Outcome, Scope, Status, diagnose, id};
use crate::facts::overlay::{Kept, Nowhere, Overlay};
use crate::facts::{Fact, Kind, Source, kinds};
use crate::say;

/// Checks that judge what is written, whether it runs yet or not.
static WRITTEN: &[&Check] = &[
    &node::memory_limit_too_small::CHECK,
    &node::kernel_too_old::CHECK,
    &net::nad_missing::CHECK,
    &net::nad_invalid::CHECK,
    &net::nad_default_route::CHECK,
    &net::nad_gateway::CHECK,
    &net::nad_overlaps_cluster_network::CHECK,
    &net::nad_networks_overlap::CHECK,
    &net::nad_host_local_shared::CHECK,
    &net::mtu_mismatch::CHECK,
    &opr::version_unsupported::CHECK,
    &mon::mon_count_unsafe::CHECK,
    &mon::mon_network_changed::CHECK,
    &osd::storage_selection_empty::CHECK,
    &csi::csi_addons_port_conflict::CHECK,
    &csi::host_port_conflict::CHECK,
    &img::known_bad_version::CHECK,
    &img::moving_tag::CHECK,
];

/// Only a cluster shows whether what a manifest names exists.
fn needs_a_cluster(check: &Check) -> bool {
    std::ptr::eq(check, &net::nad_missing::CHECK)
}

/// Asks with the manifests and without them; without a cluster, of the files alone.
pub async fn ask(files: &Files, source: Option<&dyn Source>, scope: &Scope) -> Answer {
    let nowhere = Nowhere;
    let scope = &Scope { apart: true, as_written: true, ..scope.clone() };
    let kept = Kept::new(source.unwrap_or(&nowhere));
    let checks: Vec<&'static Check> = WRITTEN.iter().chain(planned::ALL).copied().collect();
    let checks: Vec<_> = checks.into_iter().filter(|check| source.is_some() || !needs_a_cluster(check)).collect();
    let before = match source {
        Some(_) => diagnose(&kept, &checks, scope, &|_, _| {}).await,
        None => Vec::new(),
    };
    let (objects, holes) = filled(files);
    let laid = Overlay::new(&kept, objects.iter().map(|(kind, object)| (*kind, object)));
    let with = diagnose(&laid, &checks, scope, &|_, _| {}).await;

    let mut answer = Answer {
        reasons: files.reasons.clone(),
        blind: files.unread.clone(),
        notes: files.left.clone(),
        ..Answer::new(About::Manifests)
    };
    let known: BTreeMap<String, Severity> = findings(&before).map(|(id, it)| (id, it.1.severity)).collect();
    let (mut old, mut new) = (Vec::new(), BTreeMap::new());
    let judged = |(_, (_, finding)): &(String, CheckFinding<'_>)| !holes.iter().any(|hole| hole.bears(finding));
    for (id, (check, finding)) in findings(&with).filter(judged) {
        match known.get(&id) {
            Some(severity) if *severity >= finding.severity => {
                let is_ours =
                    files.manifests.iter().any(|it| finding.objects.first().is_some_and(|object| it.is(object)));
                old.extend((is_ours && finding.severity > Severity::Info).then_some(check.code));
            }
            _ => drop(new.insert(id, reason(check, finding, files))),
        }
    }
    answer.reasons.extend(new.into_values());
    old.sort_unstable();
    old.dedup();
    if !old.is_empty() {
        answer.notes.push(say!("already the case in the cluster, and not counted: {}", old.join(", ")));
    }
    let rook = with.iter().find_map(|diagnosis| diagnosis.operator_version.as_deref());
    let rook = files.rook.as_deref().or(rook);
    answer.reasons.extend(files.manifests.iter().flat_map(alone::faults));
    answer.reasons.extend(files.manifests.iter().flat_map(pool_options::faults));
    answer.reasons.extend(storage_class::faults(files));
    answer.reasons.extend(drivers_chart::unserved(files));
    answer.reasons.extend(crush_roots::overlap(files));
    gateway_ports::check(files, &with, &mut answer);
    destructive::check(files, &before, &mut answer);
    device_selection::check(files, &mut answer);
    ceph_settings::check(files, rook, &mut answer);
    let clusters: Vec<_> =
        before.iter().filter_map(|it| it.cluster.as_ref()).map(|it| (&kept as &dyn Source, it)).collect();
    references::check(files, &clusters, scope.timeout, &mut answer).await;
    constraints::check(files, &clusters, scope.timeout, &mut answer).await;
    let planned = with.iter().find_map(|it| it.cluster.as_ref()).filter(|_| source.is_some());
    workloads::check(files, planned.map(|it| (&kept as &dyn Source, it)), scope.timeout, &mut answer).await;
    bump::check(files, &before, &kept, scope, &mut answer).await;
    for nad in unused_networks(files, &with) {
        answer.reasons.extend(network_alone(nad, files, &holes, scope).await);
    }
    spelling(files, source.map(|_| &kept as &dyn Source), rook, &mut answer).await;
    answer.blind.extend(unjudged(files, &holes, with.iter().filter_map(|diagnosis| diagnosis.object.as_ref())));
    sight(files, &with, source.is_some(), &mut answer);
    answer.sorted()
}

/// The warnings and critical findings that a cluster would get from these objects, and has not got now.
pub(crate) async fn caused_by(
    source: &dyn Source,
    scope: &Scope,
    objects: Vec<(Kind, &Value)>,
) -> Vec<(&'static Check, Finding)> {
    if objects.is_empty() {
        return Vec::new();
    }
    let (kept, scope) = (Kept::new(source), &Scope { apart: true, as_written: true, ..scope.clone() });
    let checks: Vec<&'static Check> = WRITTEN.iter().chain(planned::ALL).copied().collect();
    let before = diagnose(&kept, &checks, scope, &|_, _| {}).await;
    let with = diagnose(&Overlay::new(&kept, objects), &checks, scope, &|_, _| {}).await;
    let known: BTreeMap<String, Severity> = findings(&before).map(|(id, it)| (id, it.1.severity)).collect();
    let is_new = |(id, (_, it)): &(String, CheckFinding<'_>)| it.severity > *known.get(id).unwrap_or(&Severity::Info);
    findings(&with).filter(is_new).map(|(_, (check, finding))| (check, finding.clone())).collect()
}

type CheckFinding<'d> = (&'static Check, &'d Finding);

fn findings(diagnoses: &[Diagnosis]) -> impl Iterator<Item = (String, CheckFinding<'_>)> {
    let all = diagnoses.iter().flat_map(|diagnosis| &diagnosis.findings);
    all.map(|placed| (id(placed.check, &placed.finding), (placed.check, &placed.finding)))
}

/// The finding, with the line that decides: of an object in the files that it is about or quotes.
fn reason(check: &Check, finding: &Finding, files: &Files) -> Reason {
    let object = |manifest: &&Manifest| finding.objects.iter().any(|object| manifest.is(object));
    let manifest = files.manifests.iter().find(object);
    let quoted = finding.evidence.iter().find_map(|evidence| {
        let is_it = |manifest: &&Manifest| name(manifest) == evidence.from && !evidence.field.is_empty();
        files.manifests.iter().find(is_it).map(|manifest| manifest.spot_of(&evidence.field))
    });
    Reason { spot: quoted.or_else(|| manifest.map(|manifest| manifest.spot(""))), ..Reason::found(check, finding) }
}

/// As evidence names its source.
pub(super) fn name(manifest: &Manifest) -> String {
    match manifest.namespace() {
        "" => format!("{} {}", manifest.kind(), manifest.name()),
        ns => format!("{} {ns}/{}", manifest.kind(), manifest.name()),
    }
}

/// Records what could not be inspected.
fn sight(files: &Files, with: &[Diagnosis], has_cluster: bool, answer: &mut Answer) {
    if with.iter().all(|diagnosis| diagnosis.cluster.is_none()) {
        let has = |is: fn(&Manifest) -> bool| files.manifests.iter().any(is);
        if has(|it| it.known() == Some(kinds::CEPH_CLUSTER)) {
            // Its faulty field is among the reasons.
            answer.blind.extend(answer.reasons.is_empty().then(|| say!("the CephCluster could not be read")));
        } else if files.has_values || has(|it| is_of_storage(it) || it.name() == OPERATOR) {
            answer.notes.push(say!("without a CephCluster, each object was checked only on its own"));
        } else if answer.blind.is_empty() {
            answer.blind.push(say!("nothing in these files belongs to Rook"));
        }
        return;
    }
    if !has_cluster {
        answer.notes.push(say!(
            "not checked without a cluster: free addresses and ports, devices, and whether the objects that the files reference exist"
        ));
        return;
    }
    let unknown = with.iter().flat_map(|diagnosis| &diagnosis.outcomes).filter(|it| it.status == Status::Unknown);
    // A Ceph cluster that the files have yet to create cannot answer.
    let is_new = with.iter().filter_map(|it| it.object.as_ref()).all(|cluster| cluster.metadata.uid.is_empty());
    let needs_ceph = |outcome: &&Outcome| is_new && outcome.blind.iter().all(|it| matches!(it.fact, Fact::Ceph { .. }));
    answer.blind.extend(unknown.filter(|it| !needs_ceph(it)).filter_map(|outcome| outcome.reason.clone()));
}

/// The NADs that no CephCluster selects.
fn unused_networks<'f>(files: &'f Files, with: &[Diagnosis]) -> Vec<&'f Manifest> {
    let selectors =
        || with.iter().filter_map(|it| it.object.as_ref()).flat_map(|it| it.spec.network.selectors.values());
    let nads = files.manifests.iter().filter(|it| it.known() == Some(kinds::NETWORK_ATTACHMENT));
    nads.filter(|nad| !selectors().any(|selector| selector.contains(nad.name()))).collect()
}

/// Judges a NAD as if a CephCluster selected it. Unless its name says so, it may serve other workloads, for which a
/// default route is no fault.
async fn network_alone(nad: &Manifest, files: &Files, holes: &[Hole], scope: &Scope) -> Vec<Reason> {
    let (ns, selector) = (nad.namespace(), format!("{}/{}", nad.namespace(), nad.name()));
    let network = json!({"provider": "multus", "selectors": {"public": selector}});
    let cluster = json!({"metadata": {"namespace": ns, "name": "planned"}, "spec": {"network": network}});
    let laid = Overlay::new(&Nowhere, [(kinds::CEPH_CLUSTER, &cluster), (kinds::NETWORK_ATTACHMENT, &nad.object)]);
    let checks =
        [&net::nad_invalid::CHECK, &net::nad_default_route::CHECK, &net::nad_gateway::CHECK, &planned::HOST_LOCAL];
    let scope = Scope { namespace: Some(ns.to_owned()), cluster_name: None, ..scope.clone() };
    let found = diagnose(&laid, &checks, &scope, &|_, _| {}).await;
    let is_for_ceph = ["ceph", "rook", "storage"].iter().any(|word| selector.contains(word));
    let judged = findings(&found).filter(|(_, (_, finding))| !holes.iter().any(|hole| hole.bears(finding)));
    let is_rejected = serde_json::from_value(nad.object.clone()).is_ok_and(|it| net::nad_invalid::is_rejected(&it));
    let reasons = judged.map(|(_, (check, finding))| {
        let reason = reason(check, finding, files);
        let severity = if is_for_ceph || (is_rejected && check == &net::nad_invalid::CHECK) {
            reason.severity
        } else {
            Severity::Info
        };
        Reason { severity, summary: say!("if Ceph uses this NAD: {}", reason.summary), ..reason }
    });
    reasons.collect()
}
