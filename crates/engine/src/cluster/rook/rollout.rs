//! The daemons that the operator is replacing at this moment.
//!
//! Pods are listed before Ceph is asked, so a daemon that is stopped in between is down while its pod is Ready. The operator's
//! log is read after both.

use jiff::{SignedDuration, Timestamp};

use super::operator::OPERATOR;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, Select, optional};
use crate::objects::kube::{Condition, condition};
use crate::objects::rook::CephCluster;
use crate::time;

/// The OSDs of one batch are announced within this time, by the operator's clock.
const BATCH: SignedDuration = SignedDuration::from_secs(5);
pub(crate) const RECONCILE_ENDS: &str = "done reconciling ceph cluster";
const OSDS_DONE: &str = "finished running OSDs";
/// A line from further in the future is of a node with a wrong clock, and its age is unknown.
pub(crate) const CLOCK_SKEW: SignedDuration = SignedDuration::from_mins(2);

/// Whether the operator is at work: progressing, and heard of within the hour. Its health check sets the phase to Ready every
/// minute, also during a reconcile, but leaves the condition.
pub(crate) fn is_rolling(cluster: &CephCluster, now: Timestamp) -> bool {
    let heard = progressing(cluster).and_then(|it| it.last_heartbeat_time.max(it.last_transition_time));
    let within = match cluster.status.phase.as_str() {
        "Progressing" => time::ROLLOUT,
        "Ready" => time::STAGE,
        _ => return false,
    };
    heard.is_some_and(|at| now.duration_since(at) < within)
}

pub(crate) fn progressing(cluster: &CephCluster) -> Option<&Condition> {
    condition(&cluster.status.conditions, "Progressing").filter(|it| it.status == "True")
}

/// Whether the operator's log can be about no other CephCluster. With `-n`, the diagnosis itself lists only one namespace.
pub(crate) fn is_only_cluster(facts: &Facts<'_>) -> Result<bool, Gap> {
    let own = facts.as_recorded(Facts::ceph_clusters)?;
    let all = match facts.namespace() {
        Some(_) => optional(facts.fresh().list::<CephCluster>(None, Select::all()))?,
        None => None,
    };
    // A denied list is no sign of a second one.
    Ok(all.unwrap_or(own).len() == 1)
}

pub(crate) struct Replaced(Vec<Update>);

struct Update {
    deployment: String,
    /// Whether a pod that still looks healthy may have been stopped.
    may_stop: bool,
}

impl Replaced {
    /// None is, if the log cannot be read.
    pub fn read(facts: &Facts<'_>) -> Result<Self, Gap> {
        let operator = optional(facts.operator_pods())?.unwrap_or_default().iter().find(|pod| pod.is_well());
        let Some(operator) = operator else { return Ok(Self(Vec::new())) };
        let log = optional(facts.log(&operator.ns, &operator.name, OPERATOR))?;
        let age = |line: &LogLine| Some(facts.now().duration_since(line.at?));
        let (ns, is_only) = (&facts.cluster()?.ns, is_only_cluster(facts)?);
        let recent =
            log.iter().flat_map(|log| &log.lines).filter(|line| age(line).is_some_and(|it| it < time::POD_START));
        let lines = recent.filter(|line| is_of(&line.text, ns, is_only));
        Ok(Self(updates(lines.filter_map(|line| Some((line.text.as_str(), age(line)?))).rev())))
    }

    pub fn has(&self, pod: &PodRow) -> bool {
        self.0.iter().any(|update| update.may_stop && pod.is_of_deployment(&update.deployment))
    }

    /// The Deployments that it has updated within the time that a pod takes to start.
    pub fn deployments(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|update| update.deployment.as_str())
    }

    pub fn has_mon(&self) -> bool {
        self.0.iter().any(|update| update.deployment.starts_with("rook-ceph-mon-"))
    }
}

/// Clusters have Deployments of the same names. Only some lines of newer operators name the namespace.
fn is_of(line: &str, ns: &str, is_only_cluster: bool) -> bool {
    let named = line
        .split_once("] updating ")
        .or(line.split_once("] finished "))
        .and_then(|(start, _)| start.rsplit_once(" ["));
    named.map_or(is_only_cluster, |(_, named)| named == ns)
}

/// From lines and their ages, the newest first. OSDs are announced in every reconcile, also if nothing changes, and the operator
/// goes on when they are up: so only the last batch may be stopping.
fn updates<'l>(lines: impl Iterator<Item = (&'l str, SignedDuration)>) -> Vec<Update> {
    let (mut updates, mut last_batch, mut is_done) = (Vec::new(), None, false);
    for (line, age) in lines.filter(|(_, age)| (-CLOCK_SKEW..time::POD_START).contains(age)) {
        let between = |start, end| Some(line.split_once::<&str>(start)?.1.split_once::<&str>(end)?.0);
        is_done |= line.contains(OSDS_DONE);
        if let Some(id) = between(" updating OSD ", " on ") {
            let may_stop = !is_done && age <= *last_batch.get_or_insert(age) + BATCH;
            updates.push(Update { deployment: format!("rook-ceph-osd-{id}"), may_stop });
        } else if let Some(name) = between(" updating deployment \"", "\" after verifying") {
            updates.push(Update { deployment: name.to_owned(), may_stop: true });
        }
    }
    updates
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_update_in_another_cluster_does_not_count() {
        let named = r#"I | op-osd: [rook-ceph] updating OSD 0 on node "node1""#;
        assert!(is_of(named, "rook-ceph", false) && !is_of(named, "archive", true));
        let unnamed = r#"I | op-k8sutil: updating deployment "rook-ceph-mon-b" after verifying it is safe to stop"#;
        assert!(is_of(unnamed, "rook-ceph", true) && !is_of(unnamed, "rook-ceph", false));
    }

    #[test]
    fn an_update_counts_until_the_operator_goes_on_or_its_deadline() {
        let stopping = |lines: &[(&str, i64)]| -> Vec<String> {
            let all = updates(lines.iter().map(|(line, age)| (*line, SignedDuration::from_secs(*age))));
            all.into_iter().filter(|it| it.may_stop).map(|it| it.deployment).collect()
        };
        let [one, two] = [1, 2].map(|id| format!(r#"I | op-osd: updating OSD {id} on node "node1""#));
        assert_eq!(stopping(&[(&two, 40), (&one, 70)]), ["rook-ceph-osd-2"]);
        assert!(stopping(&[(OSDS_DONE, 1), (&one, 2)]).is_empty());
        let mon = r#"I | op-k8sutil: updating deployment "rook-ceph-mon-b" after verifying it is safe to stop"#;
        assert_eq!(stopping(&[(mon, -30)]), ["rook-ceph-mon-b"]);
        assert!(stopping(&[(mon, -3600), (mon, 121)]).is_empty());
    }
}
