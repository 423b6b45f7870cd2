//! Nodes and daemons that are away, and come back.

use std::collections::BTreeSet;

use super::stage::{NODE, RUNNING, Stage, State};
use super::{Journey, Trip};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::kube::{Node, condition};
use crate::say;

/// While daemons are started one after another anyway (`is_rolling`), only nodes count.
pub fn trip(facts: &Facts<'_>, is_rolling: bool) -> Result<Trip, Gap> {
    let few = both(both(facts.mon_pods(), facts.mgr_pods()), both(facts.mds_pods(), facts.rgw_pods()));
    let ((((mons, mgrs), (mdss, rgws)), osds), nodes) = match both(both(few, facts.osd_pods()), facts.nodes()) {
        Ok(read) => read,
        Err(gap @ Gap::Wanted(_)) => return Err(gap),
        // Without permission for nodes or pods there is no journey; the diagnosis reports that.
        Err(_) => return Ok(Trip::new(Journey::Return, Vec::new())),
    };
    let all = [mons, mgrs, mdss, rgws, osds].into_iter().flatten();
    let pods: Vec<&PodRow> = all.filter(|pod| !pod.is_done() && !pod.name.contains("-canary-")).collect();
    let used: BTreeSet<&str> = pods.iter().map(|pod| pod.node.as_str()).collect();
    let away = nodes.iter().filter(|node| !node.is_ready() && used.contains(node.name.as_str()));
    let away: Vec<&str> = away.map(|node| node.name.as_str()).collect();
    let told = facts.each(away.iter().copied(), |facts, name| facts.object::<Node>("", name))?;
    let since = |name: &str| {
        let (_, node) = told.seen.iter().find(|(seen, _)| *seen == name)?;
        condition(&node.as_ref()?.status.conditions, "Ready")?.last_transition_time
    };
    let stage = |name: &&str| Stage {
        object: Some((*name).to_owned()),
        since: since(name),
        ..Stage::new(&NODE, State::Going, say!("not Ready"))
    };
    let mut stages: Vec<Stage> = away.iter().map(stage).collect();
    if !is_rolling {
        let lacks_daemon = pods.iter().any(|pod| pod.is_pending());
        let drained = nodes.iter().filter(|node| lacks_daemon && node.is_cordoned() && node.is_ready());
        stages.extend(drained.map(|node| Stage {
            object: Some(node.name.clone()),
            ..Stage::new(&NODE, State::Going, say!("drained, and still cordoned"))
        }));
        let current: Vec<&PodRow> = pods.iter().copied().filter(|pod| !pod.is_replaced()).collect();
        // The last word of a kubelet that is gone was that all is healthy.
        let runs = |pod: &&PodRow| pod.is_well() && !away.contains(&pod.node.as_str());
        let running = current.iter().filter(|pod| runs(pod)).count();
        let said = say!("{} of {} running", running, current.len());
        let missing = current.iter().copied().filter(|pod| !runs(pod));
        stages.push(Stage::counted(&RUNNING, (running, current.len()), said).for_pods(facts, missing));
    }
    Ok(Trip::new(Journey::Return, stages))
}
