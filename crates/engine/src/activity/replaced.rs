//! The daemons that the operator is replacing at this moment.
//!
//! Pods are listed before Ceph is asked, so a daemon that is stopped in between is down while its pod is Ready. The operator's
//! log is read after both.

use jiff::SignedDuration;

use super::operator_log::CONTAINER;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, optional};

/// After it has announced an update, the operator asks Ceph whether the daemon may stop.
const STOPS_WITHIN: SignedDuration = SignedDuration::from_secs(45);
/// An OSD's update is announced after that question, and in every reconcile, also if nothing changes.
const OSD_STOPS_WITHIN: SignedDuration = SignedDuration::from_secs(5);
/// A line from further in the future is of a node with a wrong clock, and its age is unknown.
const CLOCK_SKEW: SignedDuration = SignedDuration::from_mins(2);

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
        let log = optional(facts.log(&operator.ns, &operator.name, CONTAINER))?;
        let age = |line: &LogLine| Some(facts.now().duration_since(line.at?));
        let (ns, is_only) = (&facts.cluster()?.ns, facts.as_recorded(Facts::ceph_clusters)?.len() == 1);
        let lines = log.iter().flat_map(|log| &log.lines).filter(|line| is_of(&line.text, ns, is_only));
        let recent = lines.filter_map(|line| update(&line.text, age(line)?));
        Ok(Self(recent.collect()))
    }

    pub fn has(&self, pod: &PodRow) -> bool {
        self.0.iter().any(|update| update.may_stop && pod.is_of_deployment(&update.deployment))
    }

    /// Whether it is an old pod that has exited, or a new one that is not placed yet. Neither lasts more than seconds.
    pub fn is_between(&self, pod: &PodRow) -> bool {
        let has_exited = ["Completed", "Error"].contains(&pod.status.as_str()) && !pod.has_just_restarted();
        let is_created = pod.is_pending() && pod.is_new() && !pod.age.contains('m');
        (has_exited || is_created) && self.0.iter().any(|update| pod.is_of_deployment(&update.deployment))
    }

    /// The Deployments with this prefix whose old pod has stopped, and whose new one has not started.
    pub fn between_pods(&self, prefix: &str, pods: &[PodRow]) -> Vec<&str> {
        let names = self.0.iter().map(|update| update.deployment.as_str()).filter(|name| name.starts_with(prefix));
        names.filter(|name| pods.iter().all(|pod| !pod.is_of_deployment(name) || self.is_between(pod))).collect()
    }

    pub fn has_mon(&self) -> bool {
        self.0.iter().any(|update| update.deployment.starts_with("rook-ceph-mon-"))
    }
}

/// Clusters have Deployments of the same names. Only some lines of newer operators name the namespace.
fn is_of(line: &str, ns: &str, is_only_cluster: bool) -> bool {
    let named = line.split_once("] updating ").and_then(|(start, _)| start.rsplit_once(" ["));
    named.map_or(is_only_cluster, |(_, named)| named == ns)
}

fn update(line: &str, age: SignedDuration) -> Option<Update> {
    if age > STOPS_WITHIN || age < -CLOCK_SKEW {
        return None;
    }
    if let Some((_, rest)) = line.split_once(" updating OSD ") {
        let id: u32 = rest.split_once(" on ")?.0.parse().ok()?;
        return Some(Update { deployment: format!("rook-ceph-osd-{id}"), may_stop: age <= OSD_STOPS_WITHIN });
    }
    let (name, _) = line.split_once(" updating deployment \"")?.1.split_once("\" after verifying")?;
    Some(Update { deployment: name.to_owned(), may_stop: true })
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
    fn an_announced_update_counts_only_until_the_pod_would_show_it() {
        let at = |line, seconds| {
            update(line, SignedDuration::from_secs(seconds)).filter(|it| it.may_stop).map(|it| it.deployment)
        };
        let osd = r#"I | op-osd: updating OSD 1 on node "node1""#;
        assert_eq!(at(osd, -2).as_deref(), Some("rook-ceph-osd-1"));
        assert_eq!(at(osd, 20), None);
        let mon = r#"I | op-k8sutil: updating deployment "rook-ceph-mon-b" after verifying it is safe to stop"#;
        assert_eq!(at(mon, 20).as_deref(), Some("rook-ceph-mon-b"));
        assert_eq!(at(mon, 60), None);
        assert_eq!(at(mon, -3600), None);
        assert_eq!(at(r#"I | op-k8sutil: finished waiting for updated deployment "rook-ceph-mon-b""#, 1), None);
    }
}
