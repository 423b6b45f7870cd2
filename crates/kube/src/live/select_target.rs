//! Looks for a place where Ceph answers: the toolbox, the operator, a monitor or the mgr's proxy. The probe is
//! `ceph status`, so it also answers the fact that every diagnosis wants; and it takes along what else is wanted.

use rookdoctor_facts::products::rook::MON_ENDPOINTS;
use std::collections::{BTreeSet, VecDeque};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use futures::future::{BoxFuture, FutureExt, join};
use futures::stream::{FuturesUnordered, StreamExt};
use serde::Deserialize;

use super::Live;
use super::ceph_exec::{CephExec, JSON, WAY, ahead};
use super::exec::{Container, Ran};
use super::exec_targets::{ExecTarget, ceph};
use super::several::{PendingOutput, QueuedCommand, TOGETHER};
use crate::facts::tables::{self, NodeRow, PodRow};
use crate::facts::{CephCommand, Cluster, NO_WEBSOCKETS, Why, kinds};
use crate::lock;

/// Monitors that do not answer within this time have no quorum, or no network.
const PROBE_CONNECT: u32 = 5;
const PROBE_LIMIT: u32 = 8;
/// An API server waits 30 seconds for a dead node that is not yet marked as such. A probe that is silent this long keeps
/// running, but the next starts in parallel.
const SILENCE: Duration = Duration::from_millis(1500);
const AT_ONCE: usize = 3;
/// Quorum loss affects every rung: a third try would add nothing.
const SILENT_AT_MOST: usize = 2;
/// A pod may sit on a dead node; the next one gets a chance.
const PODS_PER_TARGET: usize = 2;

/// Where a command runs, and how.
#[derive(Clone, Debug)]
pub(super) struct Way {
    pub rung: ExecTarget,
    pub at: Container,
    pub node: String,
}

/// The way that answered.
pub(super) struct Selected {
    pub way: Way,
    /// The probe's output, and whether a mgr is active.
    pub status: Vec<u8>,
    pub mgr: bool,
    /// Commands sent with the probe.
    along: Mutex<Vec<(Vec<String>, PendingOutput)>>,
}

impl Selected {
    /// The pending result of a command sent with the probe.
    pub fn take(&self, line: &[String]) -> Option<PendingOutput> {
        let mut along = lock(&self.along);
        let at = along.iter().position(|(one, _)| one == line)?;
        Some(along.swap_remove(at).1)
    }
}

/// The result of trying the rungs.
#[derive(Default)]
pub(super) struct TargetSelection {
    pub found: Option<Selected>,
    tried: Vec<(ExecTarget, String)>,
    why: Option<Why>,
}

impl TargetSelection {
    fn note(&mut self, rung: ExecTarget, pod: &str, why: Why) {
        let text = if pod.is_empty() { why.to_string() } else { format!("{pod}: {why}") };
        self.tried.push((rung, text));
        let weight = |why: &Why| match why {
            Why::Timeout => 3,
            Why::Failed { .. } => 2,
            Why::Forbidden(_) | Why::NotCaptured => 1,
            _ => 0,
        };
        // Silence of the monitors says more than a refusal, and a refusal more than an absent pod.
        if self.why.as_ref().is_none_or(|known| weight(&why) > weight(known)) {
            self.why = Some(why);
        }
    }

    /// The reason given for every Ceph fact when no rung responded.
    pub fn why(&self) -> Why {
        match &self.why {
            Some(
                why @ (Why::Timeout | Why::Failed { .. } | Why::Forbidden(_) | Why::NotCaptured | Why::NotOffered(_)),
            ) => why.clone(),
            _ if self.attempts().any(|(_, why)| why.contains(NO_WEBSOCKETS)) => Why::Unreachable(NO_WEBSOCKETS.into()),
            _ => {
                let tried: Vec<String> = self.attempts().map(|(rung, why)| format!("{rung}: {why}")).collect();
                Why::Unreachable(tried.join("; "))
            }
        }
    }

    pub fn attempts(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.tried.iter().map(|(rung, why)| (rung.word(), why.as_str()))
    }

    pub fn rung(&self) -> Option<&'static str> {
        self.found.as_ref().map(|found| found.way.rung.word())
    }
}

/// The result of one step.
#[expect(clippy::large_enum_variant, reason = "a handful exist, each for the time of one request")]
enum Step {
    /// A rung's pods, those on healthy nodes first.
    Looked(ExecTarget, Result<[Vec<Way>; 2], Why>),
    /// And whether it was Ceph that was silent.
    Probed(Way, Result<Selected, Why>, bool),
}

impl Live {
    /// Tries the rungs in order, within a third of the run's time limit.
    pub(super) async fn climb(&self, cluster: &Cluster, ladder: &CephExec) -> TargetSelection {
        let end = Instant::now() + self.limits.run / 3;
        let mut climb = TargetSelection::default();
        if !self.api.runs_commands {
            climb.why = Some(Why::no_commands());
            return climb;
        }
        let (mut rungs, mut ways, mut lost) = (ExecTarget::ALL.into_iter(), VecDeque::<Way>::new(), VecDeque::new());
        let mut steps: FuturesUnordered<BoxFuture<'_, Step>> = FuturesUnordered::new();
        let (mut silent, mut goes_on, mut probes) = (Vec::new(), true, 0);
        let mut tried_nodes = BTreeSet::new();
        loop {
            if goes_on && steps.len() < AT_ONCE {
                if let Some(way) = ways.pop_front() {
                    probes += 1;
                    tried_nodes.insert(way.node.clone());
                    let along = if steps.is_empty() { ladder.wanted() } else { Vec::new() };
                    steps.push(self.probe(cluster, way, along).boxed());
                } else if let Some(rung) = rungs.next() {
                    steps.push(self.look(rung, cluster).boxed());
                } else if let Some(way) = lost.pop_front() {
                    probes += 1;
                    steps.push(self.probe_lost(cluster, way).boxed());
                }
            }
            let left = end.saturating_duration_since(Instant::now());
            match tokio::time::timeout(left.min(SILENCE), steps.next()).await {
                Ok(None) => break,
                Err(_) if left <= SILENCE => {
                    climb.why = Some(Why::Timeout);
                    break;
                }
                Err(_) if probes > 0 && self.lacks_majority(cluster).await => {
                    climb.why = Some(Why::Timeout);
                    break;
                }
                // A list is late for other reasons, and the next would be so, too.
                Err(_) => goes_on = probes == steps.len(),
                Ok(Some(Step::Looked(rung, looked))) => {
                    goes_on = true;
                    match looked {
                        Ok([here, there]) if here.is_empty() && there.is_empty() => {
                            climb.note(rung, "", Why::Unreachable("no running pod".into()));
                        }
                        Ok([mut here, there]) => {
                            here.sort_by_key(|way| tried_nodes.contains(&way.node));
                            ways.extend(here.into_iter().take(PODS_PER_TARGET));
                            lost.extend(there);
                            lost.truncate(PODS_PER_TARGET);
                        }
                        Err(why) => climb.note(rung, "", why),
                    }
                }
                Ok(Some(Step::Probed(_, Ok(found), _))) => {
                    climb.found = Some(found);
                    break;
                }
                Ok(Some(Step::Probed(way, Err(why), is_silent))) => {
                    probes -= 1;
                    if !matches!(why, Why::Unreachable(_)) {
                        ways.retain(|other: &Way| other.rung != way.rung);
                    }
                    // Probes in flight will show whether Ceph is unresponsive everywhere.
                    silent.extend(is_silent.then(|| way.node.clone()));
                    goes_on = !is_silent || steps.is_empty();
                    climb.note(way.rung, &way.at.pod, why);
                    // Silence on one node only may be that node's network.
                    if silent.len() > SILENT_AT_MOST || BTreeSet::from_iter(&silent).len() >= SILENT_AT_MOST {
                        break;
                    }
                }
            }
        }
        climb
    }

    /// Pods that could run this rung's command, sorted by name.
    async fn look(&self, rung: ExecTarget, cluster: &Cluster) -> Step {
        let ns = rung.namespace(cluster);
        let (table, lost) = join(self.table(kinds::POD, ns, rung.label()), self.lost_nodes()).await;
        let rows = table.and_then(|table| tables::rows::<PodRow>(&table).map_err(Why::Malformed));
        let ways = rows.map(|mut pods| {
            pods.retain(|pod| pod.status == "Running" && pod.ready.0 > 0);
            pods.sort_by(|a, b| a.name.cmp(&b.name));
            let (there, here) = pods.into_iter().partition(|pod: &PodRow| lost.contains(&pod.node));
            [here, there].map(|pods: Vec<PodRow>| {
                let container = |pod: &PodRow| rung.container(&pod.name).to_owned();
                let at = |pod: PodRow| Container { ns: ns.to_owned(), container: container(&pod), pod: pod.name };
                pods.into_iter().map(|pod| Way { rung, node: pod.node.clone(), at: at(pod) }).collect()
            })
        });
        Step::Looked(rung, ways)
    }

    /// Whether too few monitors run for a quorum, so that a silent probe is not worth waiting for.
    async fn lacks_majority(&self, cluster: &Cluster) -> bool {
        let count = async {
            let endpoints = self.object(kinds::CONFIG_MAP, &cluster.ns, MON_ENDPOINTS);
            let (endpoints, Step::Looked(_, Ok([running, _]))) =
                join(endpoints, self.look(ExecTarget::Mon, cluster)).await
            else {
                return None;
            };
            let data = endpoints.ok()?.pop()?["data"].take();
            let has_external = data["externalMons"].as_str().is_some_and(|mons| !mons.is_empty());
            let mons = data["data"].as_str()?.matches('=').count();
            Some(!cluster.external && !has_external && mons > 0 && 2 * running.len() < mons)
        };
        tokio::time::timeout(SILENCE / 2, count).await == Ok(Some(true))
    }

    /// Nodes that are known not to be Ready; none where that is not known soon.
    async fn lost_nodes(&self) -> BTreeSet<String> {
        let nodes = tokio::time::timeout(SILENCE / 2, self.nodes()).await;
        let nodes: Vec<NodeRow> =
            nodes.ok().and_then(Result::ok).and_then(|it| tables::rows(&it).ok()).unwrap_or_default();
        nodes.into_iter().filter(|node| !node.is_ready()).map(|node| node.name).collect()
    }

    async fn probe(&self, cluster: &Cluster, way: Way, along: Vec<Vec<String>>) -> Step {
        let status = ceph(CephCommand::Status.words(), JSON, PROBE_CONNECT, PROBE_LIMIT);
        let mut lines = [vec![status.clone()], along].concat();
        lines.truncate(if self.api.joins() { TOGETHER } else { 1 });
        let needed = lines.len();
        // A caller that needs only the status is not a diagnosis.
        let later: Vec<_> = ahead().filter(|line| needed > 1 && !lines.contains(line)).collect();
        let (asked, told): (Vec<QueuedCommand>, Vec<_>) = (lines.into_iter().chain(later).enumerate())
            .map(|(at, line)| {
                let (asked, told) = QueuedCommand::new(way.rung.command(cluster, line.clone()));
                (QueuedCommand { is_ahead: at >= needed, ..asked }, (line, told))
            })
            .unzip();
        self.start(&way.at, asked);
        let mut along = told.into_iter();
        let Some((_, told)) = along.next() else { return Step::Probed(way, Err(Why::Timeout), false) };
        let ended = self.ended(cluster, &way, &status, told, PROBE_LIMIT);
        let ran = tokio::time::timeout(self.limit(PROBE_LIMIT), ended).await.unwrap_or(Err(Why::Timeout));
        let is_silent = ran.as_ref().is_ok_and(Ran::timed_out);
        let found = ran.and_then(Ran::succeeded).and_then(|status| {
            let mgr = mgr_available(&status)?;
            Ok(Selected { way: way.clone(), status, mgr, along: Mutex::new(along.collect()) })
        });
        Step::Probed(way, found, is_silent)
    }

    /// The kubelet on a node that is not Ready may still respond, but usually it is gone and requests hang.
    async fn probe_lost(&self, cluster: &Cluster, way: Way) -> Step {
        let probed = tokio::time::timeout(WAY, self.probe(cluster, way.clone(), Vec::new())).await;
        probed.unwrap_or_else(|_| Step::Probed(way, Err(Why::Unreachable("its node is not Ready".into())), false))
    }
}

fn mgr_available(status: &[u8]) -> Result<bool, Why> {
    #[derive(Deserialize)]
    struct Status {
        mgrmap: MgrMap,
    }
    #[derive(Deserialize)]
    struct MgrMap {
        available: bool,
    }
    let status: Status = serde_json::from_slice(status).map_err(|error| Why::Malformed(error.to_string()))?;
    Ok(status.mgrmap.available)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_weightiest_reason_stands_for_all() {
        let mut climb = TargetSelection::default();
        climb.note(ExecTarget::Toolbox, "", Why::Unreachable("no running pod".into()));
        assert_eq!(climb.why(), Why::Unreachable("toolbox: unreachable: no running pod".into()));
        climb.note(ExecTarget::Operator, "op-1", Why::Timeout);
        climb.note(ExecTarget::Mon, "", Why::Forbidden("no".into()));
        assert_eq!(climb.why(), Why::Timeout);
        assert_eq!(climb.attempts().nth(1), Some(("operator", "op-1: no response in time")));
    }
}
