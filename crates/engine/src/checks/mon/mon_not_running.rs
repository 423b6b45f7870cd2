mod damaged_store;
mod scaled_down;

use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Place, Remedy};
use crate::cluster::mon::{daemon, deployment, own};
use crate::facts::{Each, Facts, Gap, Settled, optional};
use crate::knowledge::Failure;
use crate::objects::kube::Event;
use crate::route::mon::exits::{Failed, failed};
use crate::say;

check! {
    /// # What it finds
    /// A mon crashes, cannot start on its node, or is scaled to 0.
    ///
    /// # What it looks at
    /// Monitors whose pod is scheduled but not running: the reason from the container statuses, the last termination,
    /// the log and the pod's events; and monitors scaled to 0 with no maintenance Deployment in their place, unless
    /// Rook did that for a failover. A pod less than two minutes old that has not failed yet is just starting. An
    /// unscheduled pod is MON006; data from an earlier cluster is MON005, a full disk MON009, an address that cannot be
    /// bound MON011.
    ///
    /// # Why it matters
    /// Each monitor that is not running brings the cluster closer to losing quorum, and Rook replaces it only after ten
    /// minutes and only if another node is available.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod -l app=rook-ceph-mon,mon=<id>` and `kubectl -n <ns> logs -l
    /// app=rook-ceph-mon,mon=<id> -c mon --previous`.
    ///
    /// # Fix
    /// Depending on the reason: the node's network if the sandbox cannot be created; the disk for a store error. While
    /// the others hold the quorum, set a damaged store aside so that the monitor copies theirs, or let Rook fail it
    /// over. Without a quorum, restore it from a surviving monitor as described for MON001.
    ///
    /// For more verbose logs, run `set-ceph-debug-level 10` in the toolbox (`default` reverts it); the option
    /// `log_to_file` keeps them on the host, in `<dataDirHostPath>/<ns>/log`.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues; Ceph: rados/troubleshooting/troubleshooting-mon.
    "MON004" "mon-not-running" Mon,
    needs: [Discovery, CephClusters, OperatorPods, MonPods, MonDeployments, MonSockets, Nodes, CephStatus, ClusterEvents, Objects, Logs],
    breaks: MonRuns,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = own(facts)?.ns.as_str();
    let Each { seen, blind: mut gaps } = failed(facts)?;
    let mut findings: Vec<Finding> =
        seen.iter().map(|(_, failed)| finding(facts, ns, failed)).collect::<Result<_, _>>()?;
    match facts.mon_deployments().settled()? {
        Ok(deployments) => {
            for deployment in deployments {
                findings.extend(scaled_down::finding(facts, deployment, deployments)?);
            }
        }
        Err(unknown) => gaps.push(unknown),
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(facts: &Facts<'_>, ns: &str, failed: &Failed<'_>) -> Result<Finding, Gap> {
    let Failed { mon, .. } = failed;
    // Its last log lines are only supporting evidence: the finding holds without them.
    let (meaning, words) = failed.reason(facts, "store").settled()?.unwrap_or_default().unzip();
    let event = complaint(facts, ns, &mon.pod.name)?;
    let state = match (&meaning, event) {
        (None, Some(event)) if event.reason != "BackOff" => say!("{}, {}", mon.pod.status, event.reason),
        (None, _) if mon.pod.status == "Running" => say!("its pod is not Ready"),
        _ => say!("{}", mon.pod.status),
    };
    let summary = match mon.pod.node.as_str() {
        "" => say!("mon.{} is not running: {}", mon.id, state),
        node => say!("mon.{} is not running on {}: {}", mon.id, node, state).with_headline(say!(
            "mon.{} is not running on {} ({})",
            mon.id,
            node,
            state
        )),
    };
    let summary = meaning.map_or(summary.clone().into(), |it| Summary::quoting(summary, &it.why()));
    let unknown = || {
        say!(
            "fix what keeps its pod from running; leave its data alone. If its store is damaged and the others hold quorum, leave that to Rook's failover"
        )
    };
    let of_store = meaning.map(|_| optional(damaged_store::remedy(facts, failed))).transpose()?.flatten().flatten();
    let remedy = of_store.unwrap_or_else(|| {
        Remedy::open(meaning.map_or_else(unknown, Failure::cure)).step(damaged_store::fail_over(ns, mon.id))
    });
    Ok(Finding::warning(deployment(ns, mon.id), summary, remedy)
        .at([daemon(mon.id), Place::node(&mon.pod.node)])
        .lacks(meaning.map(|_| &[][..]))
        .evidence([Evidence::pod_row(mon.pod, ns)])
        .evidence(words.or_else(|| failed.message()))
        .evidence(event.map(Evidence::event)))
}

/// The newest complaint about this pod. Supporting evidence only: the finding holds without it.
fn complaint<'s>(facts: &Facts<'s>, ns: &str, pod: &str) -> Result<Option<&'s Event>, Gap> {
    let Ok(events) = facts.cluster_events().settled()? else { return Ok(None) };
    let about = events.iter().filter(|event| event.is_about("Pod", ns, pod));
    Ok(about.max_by_key(|event| event.last_seen()))
}
