use std::collections::BTreeMap;

use serde_json::Value;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::last_words;
use crate::cluster::net::multus::{multus_daemon_sets, multus_pods};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::findings::agent;
use crate::findings::agent::down;
use crate::findings::sandbox::{Blame, failures};
use crate::objects::kube::{ConfigMap, ContainerStatus, DaemonSet};
use crate::products::multus;
use crate::say;

check! {
    /// # What it finds
    /// Multus is stuck waiting for the default CNI, or is not set to wait for it.
    ///
    /// # What it looks at
    /// Whether Multus is waiting for the default network: sandboxes that fail, and Multus daemons that exit, with
    /// `still waiting for readinessindicatorfile`; and thin ones that exit with `cannot find valid master CNI config`.
    /// Also whether it has such an indicator at all, and a meaningful one: a file that survives a reboot, such as a CNI
    /// configuration in `/etc/cni/net.d`, shows only that the default network was installed at some point.
    ///
    /// # Why it matters
    /// After a boot, the Multus configuration is in place before the default CNI is ready. With an indicator, Multus
    /// holds the pods back; if the file never appears, because the default CNI is broken or writes a different one, no
    /// pod on the node starts. Without one, all pods on the node retry and fail until the default CNI is ready, which
    /// resolves on its own but is the burst in which Multus runs out of memory. The upstream manifests set none: that
    /// alone is informational.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system get configmap multus-daemon-config -o yaml` (thick) or the arguments of the DaemonSet
    /// (thin), and on the node `ls` of the file.
    ///
    /// # Fix
    /// Fix the default CNI on that node. If it is healthy, specify a file under `/run` that it creates when it is ready
    /// and that a reboot removes.
    ///
    /// # References
    /// multus-cni docs/thick-plugin and docs/how-to-use, `readinessindicatorfile`; kube-ovn #4845, multus-cni #1221.
    "NET022" "cni-start-order" Net,
    needs: [DaemonSets, PodTables, Objects, SandboxEvents, Logs],
    breaks: Multus,
}

/// Multus's message while its readiness indicator file is absent; the path follows.
const WAITING: &str = "still waiting for readinessindicatorfile @ ";
/// Thin Multus's message, followed by the directory, when the default CNI left no configuration there; it then exits.
const NO_CONFIG: &str = "cannot find valid master CNI config in ";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (daemon_sets, pods) = both(multus_daemon_sets(facts), multus_pods(facts))?;
    if daemon_sets.is_empty() {
        return Ok(Answered::NotApplicable("there is no Multus DaemonSet"));
    }
    let indicators = facts.each(daemon_sets, |facts, daemon_set| unordered(facts, daemon_set));
    let ((down, failures), indicators) = both(both(down(facts, pods.iter().copied()), failures(facts)), indicators)?;
    let mut gaps = [down.blind, failures.blind.clone(), indicators.blind].concat();
    let mut waiting: BTreeMap<&str, Vec<Evidence>> = BTreeMap::new();
    let said = facts.each(down.seen, |facts, (_, pod)| {
        let container = multus::container(pod);
        // One that never ran has no log.
        let has_run = |status: &ContainerStatus| status.state.running.is_some() || status.terminated().is_some();
        if !pod.statuses().any(|status| status.name == container && has_run(status)) {
            return Ok(None);
        }
        let words = last_words(facts, pod, container, &[WAITING, NO_CONFIG])?;
        if words.is_none() {
            // Only logs that were read say nothing.
            let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
            both(facts.log(ns, name, container), facts.previous_log(ns, name, container))?;
        }
        Ok(words)
    })?;
    for ((row, _), words) in said.seen {
        waiting.entry(&row.node).or_default().extend(words);
    }
    gaps.extend(said.blind);
    for failure in failures.blamed_on(Blame::DefaultNetwork) {
        waiting.entry(&failure.node).or_default().extend(failure.quoted(1));
    }
    waiting.retain(|_, evidence| !evidence.is_empty());
    let mut findings: Vec<Finding> = waiting.into_iter().map(|(node, evidence)| waits(&pods, node, evidence)).collect();
    findings.extend(indicators.seen.into_iter().filter_map(|(_, finding)| finding));
    Ok(Answered::judged(findings).blind(gaps))
}

fn waits(pods: &[&PodRow], node: &str, evidence: Vec<Evidence>) -> Finding {
    let path = evidence.iter().find_map(|it| waited_for(&it.excerpt));
    let path = path.map_or_else(|| say!("its readiness indicator"), |path| say!("{}", path));
    let directory = evidence.iter().find_map(|it| unconfigured(&it.excerpt)).map(str::to_owned);
    // Thin Multus's earlier output may still work, so pods may start anyway.
    let (severity, summary, fix) = match directory {
        Some(directory) => (
            Severity::Warning,
            say!("thin Multus on {} exits: the default CNI has no configuration in {}", node, directory),
            say!(
                "fix the default CNI on {}; if its pods are healthy there, it writes its configuration elsewhere: pass that directory to Multus as --multus-autoconfig-dir",
                node
            ),
        ),
        None => (
            Severity::Critical,
            say!(
                "no pod on {} can start: Multus there is waiting for the default network, and {} is missing",
                node,
                path
            ),
            say!(
                "fix the default CNI on {}; if its pods are healthy there, it writes a different file: compare the Multus readiness indicator with what the CNI creates on the node",
                node
            ),
        ),
    };
    let remedy = Remedy::advice(fix);
    let object =
        pods.iter().find(|row| row.node == node).map_or_else(|| ObjectRef::node(node), |row| agent::object(row));
    Finding::new(severity, object, summary, remedy).at([Place::node(node)]).evidence(evidence)
}

/// The directory in which thin Multus looks for the default CNI's configuration.
fn unconfigured(text: &str) -> Option<&str> {
    text.split_once(NO_CONFIG)?.1.split('"').nth(1)
}

/// The file named in the Multus message.
fn waited_for(text: &str) -> Option<&str> {
    Some(text.split_once(WAITING)?.1.split(". pollimmediate").next()?.trim())
}

/// Multus waits for nothing before serving, or for a file that is not tied to this boot. Thin Multus takes it as an
/// argument, thick Multus from its ConfigMap; if it is set in an unknown way, nothing is reported.
fn unordered(facts: &Facts<'_>, daemon_set: &DaemonSet) -> Result<Option<Finding>, Gap> {
    let (object, spec) = (ObjectRef::of::<DaemonSet>(&daemon_set.metadata), &daemon_set.spec.template.spec);
    const FLAG: &str = "--readiness-indicator-file";
    if let Some(file) = spec.containers.iter().find_map(|container| container.flag(FLAG)).filter(|it| !it.is_empty()) {
        return Ok(outliving(object, file));
    }
    let mut words = spec.containers.iter().flat_map(|container| container.command.iter().chain(&container.args));
    if words.any(|word| word.contains("readiness-indicator-file")) {
        return Ok(None);
    }
    let mut names = spec.volumes.iter().filter_map(|volume| Some(volume.config_map.as_ref()?.name.as_str()));
    let Some(name) = names.find(|name| name.contains("multus")) else { return Ok(None) };
    let Some(map) = facts.object::<ConfigMap>(&object.namespace, name)? else { return Ok(None) };
    let Some(text) = map.data.values().find(|text| text.to_lowercase().contains("readinessindicator")) else {
        let summary =
            say!("Multus has no readiness indicator: after a boot, pods fail to start until the default network is up");
        let seen = Evidence::field(&ObjectRef::of::<ConfigMap>(&map.metadata), "data", "no readinessindicatorfile");
        return Ok(Some(hint(object, summary, seen)));
    };
    let config: Value = serde_json::from_str(text).unwrap_or_default();
    Ok(config.get("readinessindicatorfile").and_then(Value::as_str).and_then(|file| outliving(object, file)))
}

fn outliving(object: ObjectRef, file: &str) -> Option<Finding> {
    let summary =
        say!("the Multus readiness indicator, {}, survives a reboot, so it does not hold pods back after one", file);
    let seen = Evidence::field(&object, "readiness indicator", file);
    (!ends_with_the_boot(file)).then(|| hint(object, summary, seen))
}

/// Cleared on boot: the host's `/run`, under any path where Multus sees it.
fn ends_with_the_boot(file: &str) -> bool {
    let file = file.strip_prefix("/hostroot").or_else(|| file.strip_prefix("/host")).unwrap_or(file);
    ["/run/", "/var/run/", "/tmp/"].iter().any(|directory| file.starts_with(directory))
}

fn hint(object: ObjectRef, summary: Text, evidence: Evidence) -> Finding {
    let remedy = Remedy::advice(say!(
        "optional: specify a file under /run that the default CNI creates once it is serving (Kube-OVN: its socket kube-ovn-daemon.sock), using the path as Multus sees it"
    ));
    Finding::info(object, summary, remedy).detail("indicator").evidence([evidence])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_a_boot_removes_tells_of_this_boot() {
        for (file, ends) in [
            ("/host/run/openvswitch/kube-ovn-daemon.sock", true),
            ("/run/multus/cni/net.d/10-ovn-kubernetes.conf", true),
            ("/hostroot/var/run/flannel/subnet.env", true),
            ("/host/etc/cni/net.d/01-kube-ovn.conflist", false),
            ("/etc/cni/net.d/10-calico.conflist", false),
        ] {
            assert_eq!(ends_with_the_boot(file), ends, "{file}");
        }
    }

    #[test]
    fn the_file_is_read_from_the_words() {
        let text = "still waiting for readinessindicatorfile @ /run/x.conf. pollimmediate error: timed out";
        assert_eq!(waited_for(text), Some("/run/x.conf"));
    }
}
