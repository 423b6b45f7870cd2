//! Pools that need more failure domains than the CephCluster lists, or than the CRUSH map has.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use super::alone::pools;
use super::files::{Files, Manifest};
use super::{Answer, Reason, unread};
use crate::checks::ceph::pool_unplaceable::CHECK;
use crate::diagnosis::ask;
use crate::facts::{Cluster, Facts, Gap, Source};
use crate::say;

pub(super) async fn check(files: &Files, clusters: &[(&dyn Source, &Cluster)], timeout: Duration, answer: &mut Answer) {
    // Values that were not read may replace the chart's defaults.
    for manifest in files.manifests.iter().chain(files.chart_defaults.iter().filter(|_| files.unread.is_empty())) {
        let planned = files.cluster_in(manifest.namespace());
        let live = clusters.iter().find(|(_, it)| it.ns == manifest.namespace());
        for (pointer, pool) in pools(manifest).iter().filter_map(|it| Some((it, manifest.object.pointer(it)?))) {
            let domain = pool["failureDomain"].as_str().unwrap_or("host");
            let listed = planned.and_then(listed_hosts).filter(|_| domain == "host");
            let count = match live {
                Some((source, cluster)) => {
                    match ask(*source, cluster, timeout, |facts| in_crush_map(facts, pool, domain)).await {
                        Ok(count) => count.max(listed),
                        Err(gap) => {
                            answer.blind.push(unread(gap));
                            None
                        }
                    }
                }
                None => listed,
            };
            if let Some((needed, count)) = needed(pool).zip(count).filter(|(needed, count)| needed > count) {
                let summary = say!(
                    "a pool of {} {} needs {} failure domains of type {}, but OSDs are in only {}",
                    manifest.kind(),
                    manifest.name(),
                    needed,
                    domain,
                    count
                );
                answer.reasons.push(Reason::at(manifest, pointer, summary).of_check(&CHECK));
            }
        }
    }
}

fn needed(pool: &Value) -> Option<usize> {
    let number = |pointer| usize::try_from(pool.pointer(pointer)?.as_u64()?).ok().filter(|it| *it > 0);
    let replicas = number("/replicated/size")
        .map(|size| size.div_ceil(number("/replicated/replicasPerFailureDomain").unwrap_or(1)));
    let chunks = || number("/erasureCoded/dataChunks")?.checked_add(number("/erasureCoded/codingChunks")?);
    replicas.or(number("/erasureCoded/crushNumFailureDomains")).or_else(chunks)
}

fn listed_hosts(cluster: &Manifest) -> Option<usize> {
    let are_all = cluster.object["spec"]["storage"]["useAllNodes"] != true
        && cluster.items("/spec/storage/storageClassDeviceSets").is_empty();
    Some(cluster.items("/spec/storage/nodes").len()).filter(|count| are_all && *count > 0)
}

/// `None` while no OSD fits the pool, and in a stretch cluster, where Rook sets the rule.
fn in_crush_map(facts: &Facts<'_>, pool: &Value, domain: &str) -> Result<Option<usize>, Gap> {
    let (tree, is_stretched) = (facts.osd_tree()?, facts.ceph_cluster()?.spec.all["mon"]["stretchCluster"].is_object());
    let osds = tree.osds_below(pool["crushRoot"].as_str().unwrap_or("default"));
    let osds =
        Vec::from_iter(osds.filter(|it| pool["deviceClass"].as_str().is_none_or(|class| it.device_class == class)));
    let domains: BTreeSet<&str> = osds
        .iter()
        .filter_map(|it| if domain == "osd" { Some(it.name.as_str()) } else { tree.bucket_of(it.id, domain) })
        .collect();
    Ok((!osds.is_empty() && !is_stretched).then_some(domains.len()))
}
