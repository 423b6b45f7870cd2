use jiff::{SignedDuration, Timestamp};

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::age::ago;
use crate::cluster::mon::{by_id, daemon, existed, own, wanted_count};
use crate::facts::{Facts, Gap, both};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A new cluster's mons are created many minutes apart, or not at all.
    ///
    /// # What it looks at
    /// A new cluster (no quorum was ever reported, no mgr was deployed) whose monitor Deployments were created more
    /// than five minutes apart, or that has been stuck at fewer monitors than specified, or at none, for fifteen
    /// minutes.
    ///
    /// # Why it matters
    /// Rook starts a monitor and queries its quorum status, sixty times; each unanswered query runs to its timeout, so
    /// about twenty minutes pass, the reconcile fails, and the next attempt adds one more monitor. Nothing is deployed
    /// after the monitors, although all pods are Running.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get deploy -l app=rook-ceph-mon --sort-by=.metadata.creationTimestamp` and, in the operator's
    /// log, alternating `mons running` and `exec timeout`.
    ///
    /// # Fix
    /// This is a symptom: the operator cannot reach the monitors. Check the routes and gateways in the storage
    /// network's NAD, the pod network and NetworkPolicies; more monitors or more time do not help.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues, "Only mons are created"; pkg/operator/ceph/cluster/mon/mon.go.
    "MON003" "mons-start-slowly" Mon,
    needs: [Discovery, CephClusters, MonDeployments, MgrPods],
    breaks: MonsMade,
}

const APART: SignedDuration = SignedDuration::from_mins(5);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let cluster = facts.ceph_cluster()?;
    if existed(cluster) {
        return Ok(Answered::passed());
    }
    let (deployments, mgrs) = both(facts.mon_deployments(), facts.mgr_pods())?;
    let mut mons: Vec<(Timestamp, &str)> =
        by_id(deployments).into_iter().filter_map(|(id, it)| Some((it.metadata.creation_timestamp?, id))).collect();
    mons.sort_unstable();
    if !mgrs.is_empty() {
        return Ok(Answered::passed());
    }
    let wanted = wanted_count(cluster);
    let Some(&(newest, _)) = mons.last() else {
        let waits = older(facts, cluster.metadata.creation_timestamp, time::RECONCILE);
        return Ok(Answered::judged(waits.then(|| none_made(facts, cluster, wanted)).into_iter().collect()));
    };
    let gaps = mons.windows(2).map(|pair| pair[1].0.duration_since(pair[0].0));
    let widest = gaps.max().unwrap_or_default();
    let stands = mons.len() < wanted && older(facts, Some(newest), time::RECONCILE);
    let slow = widest > APART || stands;
    Ok(Answered::judged(slow.then(|| finding(facts, cluster, &mons, wanted, widest)).into_iter().collect()))
}

fn none_made(facts: &Facts<'_>, cluster: &CephCluster, wanted: usize) -> Finding {
    let since = cluster.metadata.creation_timestamp;
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let age = since.map(|since| ago(facts, since)).unwrap_or_default();
    let summary =
        say!("the operator has created none of the {} monitors after {}, and nothing that follows them", wanted, age)
            .with_headline(say!("the operator has created none of the {} mons after {}", wanted, age));
    let remedy = Remedy::advice(say!("fix what the operator is stuck on; it then continues automatically"));
    let evidence = Evidence::field(&object, "Deployments app=rook-ceph-mon", "none");
    Finding::warning(object, summary, remedy).since(since).evidence([evidence]).inferred()
}

fn finding(
    facts: &Facts<'_>,
    cluster: &CephCluster,
    mons: &[(Timestamp, &str)],
    wanted: usize,
    widest: SignedDuration,
) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let ns = &cluster.metadata.namespace;
    let ids = mons.iter().map(|(_, id)| *id);
    let apart = if widest > APART {
        say!("up to {} min apart", widest.as_mins())
    } else {
        let newest = mons.last().map(|(at, _)| ago(facts, *at));
        say!("none for {}", newest.unwrap_or_default())
    };
    let summary = say!(
        "{} of {} monitors of a new cluster came up ({}), and nothing that follows them",
        mons.len(),
        wanted,
        apart
    )
    .with_headline(match widest > APART {
        true => say!("the mons of the new cluster started up to {} min apart", widest.as_mins()),
        false => say!("only {} of {} mons of the new cluster have started", mons.len(), wanted),
    });
    let remedy = Remedy::advice(say!(
        "check the network between the operator and the monitors (routes and gateway of the storage network's NAD, pod network, NetworkPolicies): the operator gets no response from any monitor; waiting longer does not help"
    ));
    let made = |&(at, id): &(Timestamp, &str)| {
        Evidence::field(&crate::cluster::mon::deployment(ns, id), "metadata.creationTimestamp", at).at(Some(at))
    };
    Finding::warning(object, summary, remedy)
        .since(mons.first().map(|(at, _)| *at))
        .at(ids.map(daemon))
        .inferred()
        .evidence(mons.iter().map(made))
}
