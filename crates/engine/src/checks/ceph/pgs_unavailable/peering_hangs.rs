//! Placement groups that do not get through their peering, though all OSDs are up: one of these does not answer.

use crate::action::{Mutation, Pods};
use crate::check::{Finding, Place, Remedy};
use crate::cluster::ceph::health::acting;
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap};
use crate::findings::shared_ports;
use crate::objects::ceph::{HealthCheck, Status};
use crate::say;
use crate::shell::Effect;

/// One group may wait for anything.
const SOME: usize = 2;

/// The OSD that leads every placement group that peers for long: `pg 2.1f is stuck peering for 54m, … last acting [4,0,2]`.
fn common_primary(code: &HealthCheck) -> Option<i64> {
    let stuck = code.details().filter(|detail| detail.contains(" is stuck peering "));
    let primaries: Option<Vec<i64>> = stuck.map(|detail| acting(detail).next()).collect();
    let primaries = primaries.filter(|primaries| primaries.len() >= SOME)?;
    primaries.iter().all(|osd| *osd == primaries[0]).then(|| primaries[0])
}

pub(crate) fn explain(
    facts: &Facts<'_>,
    code: &HealthCheck,
    status: &Status,
    finding: Finding,
) -> Result<Finding, Gap> {
    let map = &status.osdmap;
    if map.num_osds != map.num_up_osds || !code.details().any(|detail| detail.contains(" is stuck peering ")) {
        return Ok(finding);
    }
    let cluster = facts.cluster()?;
    let finding = match common_primary(code) {
        Some(osd) => of_one(cluster, osd, finding),
        None => Finding { remedy: of_several(cluster), ..finding },
    };
    // The nodes of an external cluster are others.
    if cluster.external { Ok(finding) } else { shared_ports::explain(facts, finding) }
}

fn of_several(cluster: &Cluster) -> Remedy {
    Remedy::proved(say!(
        "all OSDs are up, so check which ones the PGs are waiting for. If it is just one, mark it down: it comes back up in seconds and re-peers. If there are several, fix the network between them (ports 6800 to 7568, MTU). Never mark an OSD lost or set min_size 1 instead"
    ))
    .step(ceph_call(Effect::Reads, cluster, "osd blocked-by"))
    .step(ceph_call(Effect::Disrupts, cluster, "osd down <id>").when("if one OSD blocks them"))
}

/// "Stuck for" counts from the last report of a PG as peered, which for an idle one is long ago.
fn of_one(cluster: &Cluster, osd: i64, finding: Finding) -> Finding {
    let restart = if cluster.external {
        ceph_call(Effect::Disrupts, cluster, &format!("osd down {osd}"))
    } else {
        let mut pods = Pods::new(&cluster.ns, "app", &["rook-ceph-osd"], None);
        pods.daemon = Some(("ceph-osd-id".into(), osd.to_string()));
        Mutation::RestartPods(pods).into()
    };
    let summary = say!("{}. All of these are waiting for osd.{}, their primary", finding.summary, osd);
    let remedy = Remedy::proved(say!(
        "Ceph also reports a few seconds of peering as stuck, so check again. If it lasts, restart osd.{}: the others then serve its data, and it comes back within a minute. If it hangs again, check its disk (smartctl, dmesg on its node) and its network. Do not mark any OSD lost",
        osd
    ))
    .step(restart.when("if the same PGs are still peering a minute later"));
    finding.explained(summary, remedy).at([Place::daemon("osd", osd.to_string())]).inferred()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_osd_leads_all_that_hang() {
        let code = |acting: &[&str]| -> HealthCheck {
            let detail = |osds: &&str| {
                let message = format!("pg 2.1f is stuck peering for 54m, current state peering, last acting [{osds}]");
                serde_json::json!({"message": message})
            };
            let detail: Vec<_> = acting.iter().map(detail).collect();
            serde_json::from_value(serde_json::json!({"detail": detail})).unwrap()
        };
        assert_eq!(common_primary(&code(&["4,0,2", "4,5,3"])), Some(4));
        assert_eq!(common_primary(&code(&["4,0,2", "0,5,3"])), None);
        assert_eq!(common_primary(&code(&["4,0,2"])), None);
    }
}
