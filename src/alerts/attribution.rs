//! Tells the series of one Ceph cluster from those of others in the same Prometheus.

use super::metrics::{ANONYMIZED, Metrics, Sample};

/// Rook sets `cluster` to the namespace, and a shared Prometheus usually to the name of the Kubernetes cluster.
const LABELS: [&str; 2] = ["cluster", "namespace"];

pub(crate) struct Identity<'i> {
    /// `None` if no CephCluster could be read.
    pub namespace: Option<&'i str>,
    pub mgr_pods: Vec<&'i str>,
    /// Those of the other CephClusters in this Kubernetes cluster.
    pub other_namespaces: Vec<&'i str>,
}

impl Identity<'_> {
    /// Removes the series of other clusters, and marks those that may be of another.
    pub fn select(&self, mut metrics: Metrics) -> Metrics {
        let is_own_mgr = |it: &Sample| label(it, "pod").is_some_and(|pod| self.mgr_pods.contains(&pod));
        let exporters = metrics.exporters.clone();
        let mgr = exporters.iter().find(|it| is_own_mgr(it));
        let (own, foreign): (Vec<&Sample>, Vec<&Sample>) = exporters.iter().partition(|it| match mgr {
            Some(mgr) => !differ(it, mgr),
            None => {
                label(it, "namespace").zip(self.namespace).is_none_or(|(its, own)| its == own)
                    && !self.is_of_neighbour(it)
            }
        });
        let is_other_mgr =
            |it: &Sample| !self.mgr_pods.is_empty() && it.label("pod").starts_with("rook-ceph-mgr-") && !is_own_mgr(it);
        metrics.is_ambiguous = own.iter().any(|it| is_other_mgr(it)) || (mgr.is_none() && own.len() > 1);
        metrics.scrapes_ceph &= !own.is_empty() || foreign.is_empty();
        // The series of nodes and PVCs have labels that no exporter of Ceph has.
        let is_foreign = |series: &Sample| {
            LABELS.iter().any(|name| {
                let shares = |it: &&Sample| label(it, name).is_some_and(|value| value == series.label(name));
                foreign.iter().any(shares) && !own.iter().any(shares)
            })
        };
        metrics.lists().for_each(|list| list.retain(|it| !self.is_of_neighbour(it) && !is_foreign(it)));
        for alert in &mut metrics.alerts {
            alert.may_be_foreign = metrics.is_ambiguous || foreign.iter().any(|it| !differ(it, alert));
        }
        if metrics.is_ambiguous {
            metrics.trends.clear();
        }
        metrics
    }

    fn is_of_neighbour(&self, series: &Sample) -> bool {
        label(series, "namespace").or(label(series, "cluster")).is_some_and(|it| self.other_namespaces.contains(&it))
    }
}

fn label<'s>(series: &'s Sample, name: &str) -> Option<&'s str> {
    Some(series.label(name)).filter(|it| !it.is_empty() && *it != ANONYMIZED)
}

fn differ(one: &Sample, other: &Sample) -> bool {
    LABELS.iter().any(|name| label(one, name).zip(label(other, name)).is_some_and(|(one, other)| one != other))
}
