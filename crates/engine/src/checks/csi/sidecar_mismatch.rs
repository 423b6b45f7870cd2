use serde_json::json;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::is_auxiliary;
use crate::cluster::kube::pods::status_evidence;
use crate::cluster::names::grouped;
use crate::cluster::rook::operator::{OPERATOR_CONFIG, configure, restart};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::objects::kube::{ConfigMap, ContainerStatus, Pod};
use crate::say;

check! {
    /// # What it finds
    /// A CSI container keeps exiting on a flag that its image does not support.
    ///
    /// # What it looks at
    /// Containers of the CSI controllers and node plugins that repeatedly exit with status 1 or 2, and whether their
    /// termination message or log reports an unknown argument (`flag provided but not defined`, `unknown flag`).
    ///
    /// # Why it matters
    /// The arguments come from Rook or the ceph-csi-operator, the image from whoever set it: an image that is older or
    /// newer than that version expects (a pinned `ROOK_CSI_*_IMAGE`, an ImageSet, a mirror) gets arguments that it does
    /// not support. It never starts, and the pod is never Ready.
    ///
    /// # Confirm by hand
    /// `kubectl -n <operator namespace> logs <pod> -c <container>`, first line.
    ///
    /// # Fix
    /// If the node plugins use that image they are replaced, and ceph-fuse and rbd-nbd mounts die with them: stop the
    /// pods that use such mounts first. Remove the image override, or set the version that this Rook version was built
    /// for; the operator rolls out the pods automatically.
    ///
    /// # References
    /// rook issues 15219 and 15234 (csi-snapshotter v8.2.0 with Rook v1.16). Go's flag package, spf13/pflag.
    "CSI015" "sidecar-mismatch" Csi,
    needs: [CsiDeployments, DaemonSets, CsiPods, Objects, Logs, Operators],
    breaks: PodLives,
}

const WORDS: &[&str] = &["flag provided but not defined: ", "unknown flag: ", "unknown shorthand flag: "];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (plugins, rows) = both(plugins(facts), facts.csi_pods())?;
    let owner = |row: &PodRow| plugins.iter().find(|plugin| plugin.owns(row)).copied();
    let suspects = rows.iter().filter(|row| !row.is_well() && !row.is_replaced());
    let suspects = suspects.filter_map(|row| Some((owner(row)?, row)));
    let pods = facts.each(suspects, |facts, (plugin, row)| facts.pod(&plugin.metadata.namespace, &row.name))?;
    let ending = pods.seen.iter().flat_map(|((plugin, row), pod)| {
        let ended = pod.status.container_statuses.iter().filter(|status| ends(status));
        ended.map(move |status| (plugin, *row, *pod, status))
    });
    let logs = facts.each(ending, |facts, (_, _, pod, status)| told(facts, pod, status))?;
    let found = grouped(logs.seen.into_iter().filter_map(|((plugin, row, _, status), told)| {
        let (flag, evidence) = told?;
        Some(((&plugin.metadata.name, &status.name, flag), Unaware { plugin, row, status, evidence }))
    }));
    let findings = facts.each(found, |facts, ((.., flag), pods)| finding(facts, flag, pods))?;
    let findings = findings.seen.into_iter().filter_map(|(_, finding)| finding);
    Ok(Answered::judged(findings.collect()).blind(pods.blind).blind(logs.blind))
}

/// A container of a pod that does not know an argument.
struct Unaware<'s> {
    plugin: &'s Plugin<'s>,
    row: &'s PodRow,
    status: &'s ContainerStatus,
    evidence: Evidence,
}

/// Both Go's flag package and pflag end the process at once, with status 2 or 1.
fn ends(status: &ContainerStatus) -> bool {
    status.state.running.is_none() && status.terminated().is_some_and(|end| [1, 2].contains(&end.exit_code))
}

/// The unknown argument and where it is reported. Between runs, the log is from the last terminated run.
fn told(facts: &Facts<'_>, pod: &Pod, status: &ContainerStatus) -> Result<Option<(String, Evidence)>, Gap> {
    let message = status.terminated().and_then(|end| flag(&end.message));
    if let Some(flag) = message {
        return Ok(Some((flag, status_evidence(pod, status))));
    }
    let (ns, name) = (&pod.metadata.namespace, &pod.metadata.name);
    let line = facts.log(ns, name, &status.name)?.last_of(WORDS);
    Ok(line.and_then(|line| Some((flag(&line.text)?, Evidence::log(ns, name, &status.name, line)))))
}

/// Extracts `-enable-volume-group-snapshots` from a Go or pflag error.
fn flag(text: &str) -> Option<String> {
    let rest = WORDS.iter().find_map(|words| text.split_once(words))?.1;
    let flag = rest.split_whitespace().next()?.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    Some(flag.split('=').next()?.to_owned())
}

fn finding(facts: &Facts<'_>, flag: &str, pods: &[Unaware<'_>]) -> Result<Option<Finding>, Gap> {
    let Some(Unaware { plugin, status, .. }) = pods.first() else { return Ok(None) };
    let (object, ns, container) = (plugin.object(), &plugin.metadata.namespace, &status.name);
    let image = plugin.container(container).map_or(&status.image, |it| &it.image);
    let stops = !is_auxiliary(container) && (!plugin.is_controller() || plugin.ready == 0);
    let severity = if stops { Severity::Critical } else { Severity::Warning };
    let summary = say!(
        "container {} of {} does not recognize its argument --{}: image {} and the arguments are from different versions",
        container,
        object,
        flag,
        image
    );
    let remedy = Remedy::guided(say!(
        "remove whatever overrides the {} image (ROOK_CSI_*_IMAGE in rook-ceph-operator-config, the Driver's ImageSet, a mirror), or set the image version that this Rook version was built for. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
        container
    ));
    let config = optional(facts.object::<ConfigMap>(ns, OPERATOR_CONFIG))?.flatten();
    let pinned = config.into_iter().flat_map(|config| &config.data).find(|(_, value)| *value == image);
    // The operator keeps the last value of a key that was taken out.
    let remedy = match pinned {
        Some((key, _)) => remedy.step(configure(ns, json!({key: null}))).step(restart(ns)),
        None => remedy,
    };
    let config = ObjectRef::new(kinds::CONFIG_MAP, ns, OPERATOR_CONFIG);
    let finding = Finding::new(severity, object.clone(), summary, remedy)
        .also(pods.iter().map(|it| plugin.pod_object(it.row)))
        .detail(container)
        .at(pods.iter().map(|it| Place::node(&it.row.node)))
        .evidence(pods.iter().take(3).map(|it| it.evidence.clone()))
        .evidence([Evidence::field(&object, format!("image of container {container}"), image)]);
    Ok(Some(finding.evidence(pinned.map(|(key, _)| Evidence::field(&config, format!("data.{key}"), image)))))
}

#[cfg(test)]
mod tests {
    use super::flag;

    #[test]
    fn the_argument_is_taken_from_the_words() {
        for (text, expected) in [
            ("flag provided but not defined: -enable-volume-group-snapshots", Some("enable-volume-group-snapshots")),
            ("Error: unknown flag: --retry-interval-start=1s", Some("retry-interval-start")),
            ("unknown shorthand flag: 'x' in -x", Some("x")),
            ("failed to listen on address :9070", None),
        ] {
            assert_eq!(flag(text).as_deref(), expected, "{text}");
        }
    }
}
