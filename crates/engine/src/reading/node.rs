//! Candidates from the node itself: its disks, free space, CNI files, listeners, clock and kernel.
//!
//! Only the nodes of a finding are inspected, and only for what can cause that kind of finding.

mod cni_configuration;
mod daemons;
mod lost;
mod networks;
mod sysctls;
mod volumes;

use super::candidate::{Candidate, Cause, Hop};
use super::observations::Observation;
use crate::check::{Evidence, Finding, ObjectRef, Place, Proof, Remedy, Text};
use crate::cluster::node::node_access;
use crate::cluster::node::node_access::Access;
use crate::facts::inspect::node::NodeOutput;
use crate::facts::{Facts, Gap, Inspection, both, optional};
use crate::shell::Command;
use crate::state::State;

/// Nodes of one finding that are inspected: the others have the same fault.
const NODES: usize = 2;

/// The result of one rule.
#[derive(Default)]
pub(super) struct Inspected {
    pub candidates: Vec<Candidate>,
    /// Kernel messages, for the knowledge to match.
    pub messages: Vec<Observation>,
    /// Measurements that support the finding as it is.
    pub evidence: Vec<Evidence>,
    /// Commands that show a person what could not be read.
    pub by_hand: Vec<Command>,
    /// Steps that the remedy offers in addition, because Ceph shows that they are safe.
    pub recovery: Vec<Command>,
}

type Rule = fn(&Node<'_, '_>) -> Result<Inspected, Gap>;

fn rules(state: State) -> &'static [Rule] {
    match state {
        State::OsdRuns => &[daemons::device, daemons::space, daemons::killed, networks::listener],
        State::OsdHeard => &[daemons::device],
        State::MonRuns | State::MonStore | State::MonAddress => &[networks::listener, daemons::space, daemons::killed],
        State::Paths => &[sysctls::compare],
        State::NodeUp => &[lost::removal],
        State::NodeRoom => &[daemons::free_space],
        State::PodLives | State::Multus => &[daemons::killed, networks::listener],
        State::Ports | State::NodePlugin | State::Controller => &[networks::listener],
        State::PodNetwork => &[cni_configuration::compare],
        State::Attached | State::Sandbox | State::CniPlugins => &[networks::cni],
        State::Mounted | State::Client => &[volumes::clients, volumes::module, volumes::kernel_messages],
        State::Clock | State::MonClock => &[daemons::clock],
        _ => &[],
    }
}

/// Whether the node can say more although the check has proved its finding.
pub(super) fn is_inspected_anyway(state: State) -> bool {
    [State::Attached, State::MonAddress, State::OsdRuns, State::OsdHeard, State::Clock, State::NodeUp, State::Paths]
        .contains(&state)
}

pub(super) fn inspect(
    facts: &Facts<'_>,
    state: State,
    finding: &Finding,
    said: &[&Observation],
) -> Result<Inspected, Gap> {
    let nodes =
        finding.at.iter().filter_map(Place::as_node).take(NODES).map(|name| Node { facts, name, finding, said });
    let results = nodes.flat_map(|node| rules(state).iter().map(move |rule| optional(rule(&node))));
    // All rules run even if one still wants data, so that their reads are issued together.
    let mut all = Ok(Inspected::default());
    for one in results {
        all = both(all, one).map(|(mut all, one)| {
            let Inspected { candidates, messages, evidence, by_hand, recovery } = one.unwrap_or_default();
            all.candidates.extend(candidates);
            all.messages.extend(messages);
            all.evidence.extend(evidence);
            all.by_hand.extend(by_hand);
            all.recovery.extend(recovery);
            all
        });
    }
    all
}

/// One node of a finding.
struct Node<'n, 's> {
    facts: &'n Facts<'s>,
    name: &'n str,
    finding: &'n Finding,
    said: &'n [&'n Observation],
}

impl<'s> Node<'_, 's> {
    /// Runs an inspection in the first container for which `inspection` gives one, and passes its output to `judge`.
    fn read(
        &self,
        inspection: impl Fn(Access<'s>) -> Option<Inspection>,
        judge: impl FnOnce(&'s NodeOutput, Access<'s>) -> Option<Inspected>,
    ) -> Result<Inspected, Gap> {
        let access = node_access::find(self.facts, self.name, |access| inspection(access).is_some())?;
        let Some((access, inspection)) = access.and_then(|it| Some((it, inspection(it)?))) else {
            return Ok(Inspected::default());
        };
        let by_hand = Command::reads(inspection.by_hand()).on(self.name);
        Ok(match optional(self.facts.inspect(access.pod, &access.container.name, inspection))? {
            Some(output) => judge(output, access).unwrap_or_default(),
            None => Inspected { by_hand: vec![by_hand], ..Inspected::default() },
        })
    }

    fn evidence(&self, subject: &str, excerpt: impl std::fmt::Display) -> Evidence {
        Evidence::field(&ObjectRef::node(self.name), subject, excerpt)
    }

    /// The messages about the finding's objects that contain this text.
    fn messages(&self, text: &'static str) -> impl Iterator<Item = &str> {
        self.said.iter().map(|it| it.text()).filter(move |message| message.to_lowercase().contains(text))
    }
}

/// A cause that was read on the node.
fn proved(id: &'static str, cause: Text, remedy: Remedy, evidence: Evidence) -> Option<Inspected> {
    let cause = Cause::Rule { id, cause, remedy: Box::new(remedy) };
    let candidate = Candidate::new(cause, evidence, Proof::Tested, Hop::Next);
    Some(Inspected { candidates: vec![candidate], ..Inspected::default() })
}

fn measured(evidence: Evidence) -> Option<Inspected> {
    Some(Inspected { evidence: vec![evidence], ..Inspected::default() })
}
