//! The reasons for which a step fails that a check watches: the start of an OSD, the pull of an image.
//!
//! A message is unambiguous anywhere. These phrases are short, and unambiguous only within their step.

use serde::{Deserialize, Serialize};

use super::{Pattern, Sentence, Words, all};
use crate::lang::Text;
use crate::state::State;

/// An operation, and what reports its failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    /// The controller of CSI-Addons connects to a sidecar: the status of its CSIAddonsNode.
    AddonsConnection,
    /// A prepare job chooses devices: its log.
    DeviceChoice,
    /// The disk of an OSD is looked for: the log of the container `activate`.
    DiskSearch,
    /// An application uses the files of its volume: its log.
    FileAccess,
    /// A gateway serves its certificate: its events and log, and the operator.
    GatewayCertificate,
    /// A gateway starts: its log.
    GatewayStart,
    /// A daemon uses a limited host resource: its last log lines.
    HostLimit,
    /// The kubelet pulls an image: the events of the pod.
    ImagePull,
    /// A monitor is given a node: the scheduler.
    MonPlacement,
    /// A monitor starts: the log of the container that ended.
    MonStart,
    /// Multus starts: its log.
    MultusStart,
    /// A node keeps room for its pods: the types of its conditions.
    NodeRoom,
    /// The operator starts: its last log lines.
    OperatorStart,
    /// An OSD binds its ports: the release of the kernel.
    OsdPorts,
    /// A disk is prepared as an OSD: the prepare job's log.
    OsdPrepare,
    /// An OSD starts: the log of the container that ended.
    OsdStart,
    /// The databases of OVN run: the log of ovn-central.
    OvnDatabase,
    /// A pod is given a node: the scheduler.
    Placement,
    /// A workload creates a pod: the API server.
    PodCreation,
    /// The operator reconciles a resource: its error.
    Reconcile,
    /// A pod gets its network: the innermost error of the CNI plugins.
    Sandbox,
    /// The operator upgrades Ceph: its error.
    Upgrade,
    /// A CSI driver is called for a volume: the events of PVCs and pods.
    VolumeCall,
}

/// One reason for which a step fails.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Failure {
    /// Unique among all facts, and stable across versions.
    pub id: String,
    step: Step,
    /// One of them is enough.
    pub(super) says: Vec<Pattern>,
    /// The name that a check uses for it, also in finding ids.
    #[serde(default)]
    pub name: String,
    pub(super) means: Sentence,
    pub(super) cure: Sentence,
    #[serde(default, deserialize_with = "super::run::deserialize")]
    pub run: Vec<Sentence>,
    /// The field of the pod that it is about.
    #[serde(default)]
    pub setting: String,
    /// States that must fail for another finding to explain it. Empty: it is its own cause. Absent: unknown.
    #[serde(default)]
    pub lacks: Option<Vec<State>>,
    /// It only restates the error, and names no cause.
    #[serde(default)]
    pub weak: bool,
    /// Whether each object that fails so has a fault of its own, as a disk has.
    #[serde(default)]
    pub alone: bool,
    /// Whether the object serves in spite of it.
    #[serde(default)]
    pub serves: bool,
    /// A line as the product writes it.
    pub seen: String,
    pub source: String,
}

impl Step {
    /// As written in a fact: `osd-start`.
    pub fn name(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }

    /// Its reasons: the specific ones before the `weak` ones, and among equals a cause before what it leads to, as listed.
    pub fn failures(self) -> impl Iterator<Item = &'static Failure> {
        let of = move |is_weak| all().failures.iter().filter(move |it| it.step == self && it.weak == is_weak);
        of(false).chain(of(true))
    }

    /// The first reason matching this text.
    pub fn failure(self, words: &str) -> Option<&'static Failure> {
        self.failures().find(|failure| failure.is_in(words))
    }
}

impl Failure {
    pub fn step(&self) -> Step {
        self.step
    }

    pub fn is_in(&self, words: &str) -> bool {
        self.says.iter().any(|says| says.find(words).is_some())
    }

    /// The cause, as a clause.
    pub fn why(&'static self) -> Text {
        let mut why = self.means.text(&Words::new());
        why.args.push(crate::lang::Arg::Cites(&self.id));
        why
    }

    pub fn cure(&'static self) -> Text {
        self.cure.text(&Words::new())
    }

    pub(super) fn sentences(&self) -> impl Iterator<Item = &Sentence> {
        [&self.means].into_iter().chain(self.cure.parts())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_failure_is_hidden_by_an_earlier_one() {
        assert!(all().failures.len() > 70);
        for failure in all().failures() {
            let found = failure.step.failure(&failure.seen);
            assert!(found.is_some_and(|found| std::ptr::eq(found, failure)), "{}: {found:?}", failure.seen);
        }
    }

    #[test]
    fn a_specific_reason_outranks_a_weak_one_that_is_listed_first() {
        let failure =
            Step::OsdPrepare.failure("failed to run ceph-volume raw command: authenticate timed out after 300");
        assert_eq!(failure.unwrap().id, "ceph-osd-prepare-authenticate-timed-out");
    }

    #[test]
    fn words_count_only_within_their_step() {
        let words = "quay.io/ceph/ceph:v1.20.4: not found";
        assert!(Step::ImagePull.failure(words).is_some() && Step::OsdStart.failure(words).is_none());
        assert!(Step::ImagePull.failure("Back-off pulling image \"quay.io/ceph/ceph:v1.20.4\"").is_none());
    }
}
