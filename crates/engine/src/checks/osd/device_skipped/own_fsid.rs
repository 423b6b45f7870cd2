//! The cluster's own OSDs, which Rook takes for those of another cluster: its Secret holds another fsid. Nothing is wrong with
//! the disks, and nothing may be wiped.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Text};
use crate::cluster::osd::OsdPods;
use crate::cluster::osd::osds::names;
use crate::cluster::osd::prepare_log::{PrepareLog, Verdict, parse, quote};
use crate::cluster::rook::operator;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, Settled};
use crate::say;

/// The Secret that the operator and the prepare jobs have the fsid from.
const SECRET: &str = "rook-ceph-mon";
/// The jobs of all nodes have the same fsid.
const FEW: usize = 3;

fn is_foreign(log: &PrepareLog<'_>) -> bool {
    log.devices.iter().any(|device| matches!(device.verdict, Verdict::Foreign { .. }))
}

/// The fsid that Ceph reports, or else the one the operator last saw.
fn of_ceph<'s>(facts: &Facts<'s>) -> Result<Option<&'s str>, Gap> {
    let told = facts.ceph_status().settled()?.ok().map(|status| status.fsid.as_str());
    let seen = facts.ceph_cluster()?.status.ceph.fsid.as_str();
    Ok(told.into_iter().chain([seen]).find(|fsid| !fsid.is_empty()))
}

/// Removes such disks from the logs and reports them.
pub(crate) fn found(
    facts: &Facts<'_>,
    logs: &mut [(&PodRow, PrepareLog<'_>)],
    present: &BTreeMap<i64, OsdPods<'_>>,
) -> Result<Option<Finding>, Gap> {
    if !logs.iter().any(|(_, log)| is_foreign(log)) {
        return Ok(None);
    }
    let Some(own) = of_ceph(facts)? else { return Ok(None) };
    let (mut osds, mut nodes, mut quotes) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for (pod, log) in logs {
        log.devices.retain(|device| match &device.verdict {
            Verdict::Foreign { osd, fsid } if fsid == own => {
                osds.extend(osd.strip_prefix("osd.").and_then(|id| id.parse::<i64>().ok()));
                nodes.insert(pod.node.as_str());
                quotes.push(quote(pod, device.proof.unwrap_or(device.line)));
                false
            }
            _ => true,
        });
    }
    if nodes.is_empty() {
        return Ok(None);
    }
    let lost: Vec<i64> = osds.into_iter().filter(|osd| !present.contains_key(osd)).collect();
    let summary = if lost.is_empty() {
        wrong(own)
    } else {
        say!("{}. So {} gets no Deployment", wrong(own), names(lost.iter().copied()))
    };
    let finding = Finding::warning(ObjectRef::cluster(facts.cluster()?), summary, remedy(facts, own)?)
        .detail("fsid")
        .at(nodes.into_iter().map(Place::node))
        .at(lost.iter().map(|osd| Place::daemon("osd", osd)));
    Ok(Some(finding.evidence([Evidence::ceph("status", format!("fsid {own}"))]).evidence(quotes.into_iter().take(4))))
}

/// The same finding about a job that failed, where the disk of its PVC is that of an OSD of this cluster.
pub(crate) fn of_job(facts: &Facts<'_>, line: Option<&LogLine>, finding: Finding) -> Result<Finding, Gap> {
    let Some(line) = line.filter(|line| line.text.contains(" a different ceph cluster ")) else { return Ok(finding) };
    let Some(own) = of_ceph(facts)?.filter(|own| line.text.contains(&format!("cluster \"{own}\""))) else {
        return Ok(finding);
    };
    Ok(finding.explained(wrong(own), remedy(facts, own)?))
}

pub(crate) fn wrong(own: &str) -> Text {
    say!(
        "Rook treats this cluster's own OSDs as another cluster's, as the fsid in its Secret {} is wrong: Ceph has {}",
        SECRET,
        own
    )
}

pub(crate) fn remedy(facts: &Facts<'_>, own: &str) -> Result<Remedy, Gap> {
    let cluster = facts.cluster()?;
    let patch = Mutation::patch(Object::new("secret", &cluster.ns, SECRET), json!({"stringData": {"fsid": own}}));
    Ok(Remedy::proved(say!(
        "leave the disks as they are: their data is intact. Write Ceph's fsid to the Secret {}, then restart the operator, which uses the disks to recreate what is missing",
        SECRET
    ))
    .step(patch.into())
    .step(operator::restart(&cluster.operator_ns)))
}

/// Whether the prepare jobs take the OSDs of this cluster for those of another.
pub(crate) fn is_wrong(facts: &Facts<'_>, jobs: &[PodRow]) -> Result<bool, Gap> {
    let done = jobs.iter().filter(|pod| pod.is_done()).take(FEW);
    let logs = facts.each(done, |facts, pod| facts.log(&pod.ns, &pod.name, "provision"))?;
    let unread = crate::cluster::unread::failed(logs.blind).next();
    let logs: Vec<PrepareLog<'_>> = logs.seen.iter().map(|(_, log)| parse(log)).filter(is_foreign).collect();
    if logs.is_empty() {
        // An OSD that looks left over may have its data on the node whose log is missing.
        return unread.map_or(Ok(false), |unknown| Err(Gap::Unknown(unknown)));
    }
    let Some(own) = of_ceph(facts)? else { return Ok(false) };
    let is_own = |verdict: &Verdict| matches!(verdict, Verdict::Foreign { fsid, .. } if fsid == own);
    Ok(logs.iter().flat_map(|log| &log.devices).any(|device| is_own(&device.verdict)))
}
