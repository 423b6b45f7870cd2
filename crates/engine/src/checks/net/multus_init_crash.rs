use crate::action::{Mutation, Object};
use crate::check;
use crate::check::Basis;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Remedy, Severity};
use crate::cluster::kube::pods::{crashing, delete, last_words};
use crate::cluster::net::multus::multus_pods;
use crate::cure::known::remedy_of;
use crate::cure::net::change_daemon_set;
use crate::facts::{Facts, Gap};
use crate::findings::agent;
use crate::findings::agent::{down, killed};
use crate::knowledge::Step;
use crate::objects::kube::{ContainerStatus, Pod};
use crate::products::multus::DAEMON_SET;
use crate::say;

check! {
    /// # What it finds
    /// The init container that installs Multus on a node keeps failing.
    ///
    /// # What it looks at
    /// The init containers of the Multus pods, node by node: one that repeatedly exits with an error, and why, from its
    /// termination message or its log.
    ///
    /// # Why it matters
    /// The init container installs the plugin on the node's disk. While it fails, the daemon does not start, and no pod
    /// on that node gets a network. After a reboot this is a deadlock: the kubelet calls the shim for every pod, the
    /// running shim keeps its file busy, `cp` cannot replace it (`Text file busy`), and the daemon that the shim is
    /// waiting for never starts.
    ///
    /// # Confirm by hand
    /// `kubectl -n kube-system logs <multus pod> -c install-multus-binary --previous`.
    ///
    /// # Fix
    /// For `Text file busy`, `kubectl rookdoctor fix NET002` removes the file on the host and deletes the Multus pod there.
    /// For a permanent fix, move the
    /// DaemonSet to Multus v4.2.3 or later, whose init container writes a temporary file and renames it. If the image,
    /// the arguments or the directory are wrong, change the DaemonSet with maxUnavailable 1: its pods are replaced node
    /// by node, and the rollout stops at the first that is not Ready. For any other reason, `kubectl rookdoctor fix
    /// NET002` recreates the pod, which skips its back-off.
    ///
    /// # References
    /// multus-cni #1221, #1213 (fixed in the manifest of v4.2.3), #1103 (image without `cp`); kube-ovn #4470, #4845.
    "NET002" "multus-init-crash" Net,
    needs: [DaemonSets, PodTables, Objects, Logs],
    breaks: MultusInstalled,
    cures: RestartNetworkPod,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let pods = multus_pods(facts)?;
    if pods.is_empty() {
        return Ok(Answered::NotApplicable("there are no Multus pods"));
    }
    let down = down(facts, pods)?;
    let crashed: Vec<(&Pod, &ContainerStatus)> =
        down.seen.iter().filter_map(|(_, pod)| Some((*pod, init_crash(pod)?))).collect();
    // The crash is known from the status; a log that cannot be read leaves only the reason open.
    let told = facts.each(crashed, |facts, (pod, status)| last_words(facts, pod, &status.name, &[""]))?;
    let findings = told.seen.into_iter().map(|((pod, status), words)| finding(pod, status, words)).collect();
    Ok(Answered::judged(findings).blind(down.blind))
}

/// The init container that this Multus pod crashes in.
pub(crate) fn init_crash(pod: &Pod) -> Option<&ContainerStatus> {
    let status = crashing(pod)?;
    pod.status.init_container_statuses.iter().find(|init| init.name == status.name)
}

fn finding(pod: &Pod, status: &ContainerStatus, words: Option<Evidence>) -> Finding {
    let message = status.terminated().map_or("", |ended| ended.message.trim());
    let text = if message.is_empty() { words.as_ref().map_or("", |words| words.excerpt.as_str()) } else { message };
    let node = &pod.spec.node_name;
    let reason = text.lines().next().map_or_else(|| say!("it left no message"), |line| say!("{}", line));
    let summary = match busy_file(text).filter(|_| text.contains("Text file busy")) {
        Some(file) => {
            say!("the Multus pod on {} is crashing: its init container cannot replace {}, which is running", node, file)
                .into()
        }
        None if status.waiting_reason() == "CrashLoopBackOff" => Summary::quoting(
            say!("the Multus pod on {} is in Init:CrashLoopBackOff (container {})", node, status.name),
            &reason,
        ),
        None => Summary::quoting(
            say!("the Multus pod on {} is crashing in its init container {}", node, status.name),
            &reason,
        ),
    };
    agent::finding(Severity::Critical, pod, summary, remedy(pod, text)).evidence(words)
}

fn remedy(pod: &Pod, text: &str) -> Remedy {
    let (ns, node) = (&pod.metadata.namespace, &pod.spec.node_name);
    let owner = pod.metadata.controller().map_or(DAEMON_SET, |owner| owner.name.as_str());
    let edit = |remedy: Remedy| {
        change_daemon_set(remedy, pod, Mutation::OpenEditor(Object::new("daemonset", ns, owner)).into())
    };
    if let Some(status) = killed(pod) {
        return edit(Remedy::proved(say!("raise the memory limit of init container {}", status.name)));
    }
    let Some(known) = Step::MultusStart.failure(text) else {
        let remedy = Remedy::guided(say!(
            "fix what makes the init container exit; if it logs no cause, the container runtime log on {} does. Then delete the pod to skip its back-off",
            node
        ))
        .step(delete(pod));
        // Without a reason, it is unknown whether the cause has cleared.
        return if text.is_empty() { remedy } else { remedy.auto() };
    };
    let file = busy_file(text).unwrap_or("/opt/cni/bin/multus-shim");
    let words =
        [("object_ns", ns.as_str()), ("object", &pod.metadata.name), ("node", node), ("file", file), ("owner", owner)];
    let words = words.map(|(name, word)| (name.into(), word.into())).into();
    let mut remedy =
        Remedy { summary: say!("{}: {}", known.why(), known.cure()), basis: Basis::Tested, ..remedy_of(known, &words) };
    // Without a pod network the node may be unable to pull another image.
    let image = init_crash(pod).and_then(|it| pod.spec.init_containers.iter().find(|init| init.name == it.name));
    for step in &mut remedy.steps {
        if let ([Mutation::RemoveShim { node, file, .. }], Some(init)) = (step.writes(), image) {
            *step = Mutation::RemoveShim { node: node.clone(), file: file.clone(), image: init.image.clone() }.into();
        }
    }
    if known.name == "daemon-set" { edit(remedy) } else { remedy }
}

/// The file that `cp` named, as the host knows it.
fn busy_file(text: &str) -> Option<&str> {
    let file = text.split(['\'', '"']).find(|part| part.contains("/cni/") || part.contains("/bin/multus"))?;
    let file = file.strip_prefix("/host").unwrap_or(file);
    file.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c)).then_some(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_busy_file_is_named_as_on_the_host() {
        let text = "cp: cannot create regular file '/host/opt/cni/bin/multus-shim': Text file busy";
        assert_eq!(busy_file(text), Some("/opt/cni/bin/multus-shim"));
        assert_eq!(busy_file("cp: cannot create regular file '/host/opt/cni/$(reboot)': Text file busy"), None);
    }
}
