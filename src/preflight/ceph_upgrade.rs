//! What speaks against a step from one version of Ceph to another.

use serde_json::{Value, json};

use super::{Answer, Reason, ceph_bugs};
use crate::check::{ObjectRef, Severity, Text};
use crate::checks::ceph::{insecure_auth, object_user_denied};
use crate::checks::img::known_bad_version;
use crate::cluster::rook::images::running;
use crate::diagnosis::{Scope, diagnose};
use crate::facts::kinds;
use crate::facts::overlay::{Kept, Overlay};
use crate::objects::rook::CephCluster;
use crate::products::ceph::{MAJORS_AT_ONCE, knows_aes256k, switches_module_off};
use crate::products::rook::knows_key_types;
use crate::products::version::{Version, dotted};
use crate::say;

/// Why Ceph cannot take this step. `major` is the one that runs by then.
pub(super) fn blocker(running: Version, major: u32, target: Version) -> Option<Text> {
    Some(if target < running {
        say!("Ceph cannot be downgraded: {} is running, and {} is older", dotted(running), dotted(target))
    } else if target.0 > major + MAJORS_AT_ONCE {
        say!(
            "Ceph can be upgraded by at most two major versions: go from {} to {} first",
            dotted(running),
            running.0 + MAJORS_AT_ONCE
        )
    } else if knows_aes256k(running) && !knows_aes256k(target) {
        say!(
            "Ceph {} cannot read the aes256k keys that {} creates: take the latest version of {}",
            dotted(target),
            dotted(running),
            target.0
        )
    } else {
        return None;
    })
}

/// The new Ceph reports the old daemon keys as HEALTH_ERR, and only a newer Rook can rotate them.
fn old_operator(cluster: &CephCluster, rook: Option<Version>, target: Version) -> Option<Reason> {
    let is_new = knows_aes256k(target) && !running(cluster).into_iter().any(knows_aes256k);
    let rook = rook.filter(|it| is_new && !knows_key_types(*it))?;
    let summary = say!(
        "Ceph {} reports the present daemon keys as HEALTH_ERR, and Rook {} cannot rotate them to the new type: upgrade Rook to 1.19.10, 1.20.6 or later first",
        dotted(target),
        dotted(rook)
    );
    let reason = Reason::of(&insecure_auth::CHECK, Some(&ObjectRef::of::<CephCluster>(&cluster.metadata)), summary);
    Some(Reason { severity: Severity::Warning, ..reason })
}

fn unsigned_headers(cluster: &CephCluster, target: Version) -> Option<Reason> {
    let summary = ceph_bugs::unsigned_headers(target).filter(|_| cluster.status.ceph.versions.contains_key("rgw"))?;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    Some(Reason { severity: Severity::Info, ..Reason::of(&object_user_denied::CHECK, Some(&object), summary) })
}

/// Runs the check for bad versions against the cluster as it would be.
pub(super) async fn known_bad(
    kept: &Kept<'_>,
    scope: &Scope,
    cluster: &CephCluster,
    (rook, target): (Option<Version>, Version),
    answer: &mut Answer,
) {
    answer.reasons.extend(unsigned_headers(cluster, target).into_iter().chain(old_operator(cluster, rook, target)));
    let overall = cluster.status.ceph.versions.get("overall").into_iter().flatten();
    let mut versions: serde_json::Map<String, Value> = overall.map(|(text, _)| (text.clone(), Value::Null)).collect();
    versions.insert(format!("ceph version {}", dotted(target)), 1.into());
    let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
    let object =
        json!({"metadata": {"namespace": ns, "name": name}, "status": {"ceph": {"versions": {"overall": versions}}}});
    let laid = Overlay::new(kept, [(kinds::CEPH_CLUSTER, &object)]);
    let scope = Scope { namespace: Some(ns.clone()), cluster_name: Some(name.clone()), ..scope.clone() };
    for diagnosis in diagnose(&laid, &[&known_bad_version::CHECK], &scope, &|_, _| {}).await {
        let is_off = |detail: Option<&str>| detail == Some("module-rook") && rook.is_some_and(switches_module_off);
        let found = diagnosis.findings.iter().filter(|placed| !is_off(placed.finding.detail.as_deref()));
        answer.reasons.extend(found.map(|placed| Reason::found(placed.check, &placed.finding)));
        answer.add_unknown(&diagnosis);
    }
}
