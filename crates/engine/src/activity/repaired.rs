//! Whether the cluster shows that an error which the operator no longer logs would not recur.

use jiff::{SignedDuration, Timestamp};

use super::goal;
use super::operator_log::logged_resource;
use crate::cluster::kube::refusal::{granted, refusal};
use crate::facts::{Facts, Gap, kinds};
use crate::subject::{Subject, of_message};

/// The operator's periodic queries of Ceph.
const QUERIES: &[&str] = &[
    "failed to get OSD status",
    "failed to get osd ",
    "failed to check OSD Dump",
    "failed to get ceph status",
    "failed to get status",
    "failed to get ceph daemons versions",
    "failed to check mon health",
    "failed to check cluster health",
    "failed to update maintenance noout",
];
/// The operator asks for Ceph's status once a minute.
const TWO_QUERIES: SignedDuration = SignedDuration::from_mins(2);
/// Requests to the API server, and how they fail while it restarts.
const API_REQUESTS: &[&str] = &["/api/v1/", "/apis/", "watch of ", "etcdserver"];
const UNREACHABLE: &[&str] = &["connection re", "connection lost", "i/o timeout", "EOF", "etcdserver"];

pub(crate) fn is_query(error: &str) -> bool {
    QUERIES.iter().any(|it| error.contains(it))
}

/// False if it is not known what the error needed. That a ServiceAccount exists does not show its permissions.
pub(super) fn is_repaired(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<bool, Gap> {
    let has = |signs: &[&str]| signs.iter().any(|it| error.contains(it));
    let cluster = facts.cluster()?;
    if let Some(owner) = of_message::owner(error) {
        return goal::is_reached(facts, &[owner]);
    }
    if let Some(name) = logged_resource(error).filter(|it| *it != cluster.name) {
        let kinds = kinds::ALL.iter().filter(|it| it.group == kinds::CEPH_CLUSTER.group);
        return goal::is_reached(facts, &Vec::from_iter(kinds.map(|it| Subject::object(*it, &cluster.ns, name))));
    }
    if let Some(request) = refusal(error) {
        let is_unwanted = request.resource == kinds::SERVICE_MONITOR.plural
            && facts.ceph_cluster()?.spec.all["monitoring"]["enabled"] != true;
        return Ok(is_unwanted || granted::is_granted(facts, &request)?);
    }
    if has(&["is forbidden", "Unauthorized"]) {
        return Ok(false);
    }
    // ACC006 reads from the cluster whether a webhook is still dead.
    if is_query(error) || has(&["failed calling webhook"]) || (has(API_REQUESTS) && has(UNREACHABLE)) {
        let ceph = &facts.ceph_cluster()?.status.ceph;
        // The operator queries a new cluster before it has mons, and writes no answer until its first reconcile has ended.
        if ceph.last_checked.is_empty() && is_query(error) {
            return goal::are_current(facts, &[Subject::daemons("mon")]);
        }
        // The operator has queried Ceph since, and written the answer to the API server.
        let is_later = |time: &str, by| time.parse().is_ok_and(|it: Timestamp| it.duration_since(at) > by);
        return Ok(match ceph.details.contains_key("error") {
            false => is_later(&ceph.last_checked, SignedDuration::ZERO),
            // A failed query turns the health to HEALTH_ERR, so those before that change were answered.
            true => !ceph.previous_health.is_empty() && is_later(&ceph.last_changed, TWO_QUERIES),
        });
    }
    let blamed = of_message::blamed(cluster, error);
    Ok(!blamed.is_empty() && goal::are_current(facts, &blamed)?)
}
