use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::kube::pods::last_words;
use crate::cure::workloads::{self, memory};
use crate::facts::{Facts, Gap};
use crate::findings::agent::{self, by_its_owner, down, fails_again, how};
use crate::objects::kube::{DaemonSet, Pod};
use crate::say;

check! {
    /// # What it finds
    /// A pod of whereabouts does not start, or crashes.
    ///
    /// # What it looks at
    /// The pods of a whereabouts DaemonSet that is not Ready on all its nodes. Those that are killed at their memory limit are
    /// covered by NODE009.
    ///
    /// # Why it matters
    /// The pod copies the plugin to its node, renews the plugin's token, and releases the addresses of deleted pods. Without it
    /// pods get addresses only until that token expires, and on a new node not at all.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get pods -l app=whereabouts -o wide`.
    ///
    /// # Fix
    /// Correct what keeps the pod from starting in its DaemonSet. Running pods keep their addresses.
    ///
    /// # References
    /// whereabouts: doc/crds/daemonset-install.yaml, script/token-watcher.sh.
    "NET029" "whereabouts-down" Net,
    needs: [DaemonSets, PodTables, Objects, Logs],
    breaks: Whereabouts,
}

/// Whether a DaemonSet of this name installs the plugin and its files, as a reconciler does not.
pub(crate) fn is_installer(name: &str) -> bool {
    name.contains("whereabouts") && !name.contains("reconciler")
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let sets = Vec::from_iter(facts.daemon_sets()?.iter().filter(|it| is_installer(&it.metadata.name)));
    if sets.is_empty() {
        return Ok(Answered::NotApplicable("there are no whereabouts pods"));
    }
    let is_short = |set: &&DaemonSet| set.status.number_ready < set.status.desired_number_scheduled;
    let tables = facts.each(sets.into_iter().filter(is_short), |facts, set| {
        let rows = facts.pods_where(&set.metadata.namespace, &set.pod_labels())?;
        Ok(Vec::from_iter(rows.iter().filter(|row| row.is_of_daemon_set(&set.metadata.name))))
    })?;
    let down = down(facts, tables.seen.into_iter().flat_map(|(_, rows)| rows))?;
    let pods = down.seen.into_iter().map(|(_, pod)| pod).filter(|it| !memory::is_killed(it));
    let told = facts.each(pods, |facts, pod| last_words(facts, pod, "whereabouts", &["rror"]))?;
    let findings = told.seen.into_iter().map(|(pod, words)| finding(pod).evidence(words));
    Ok(Answered::judged(workloads::explain(facts, findings.collect())?)
        .blind([tables.blind, down.blind, told.blind].concat()))
}

fn finding(pod: &Pod) -> Finding {
    let node = &pod.spec.node_name;
    let summary = say!("whereabouts on {} {}, so nothing renews the token of its plugin there", node, how(pod));
    let remedy = match fails_again(pod) {
        true => by_its_owner(pod),
        false => Remedy::open(say!("fix what its log or its Events report")),
    };
    agent::finding(Severity::Warning, pod, summary, remedy)
}
