use crate::action::{Mutation, Pods};
use crate::check;
use crate::check::{Answered, Culprit, Evidence, Finding, ObjectRef, Place, Remedy, ValueSource};
use crate::cure::net::{last_applied, nad_culprit};
use crate::facts::inspect::node::NodeOutput;
use crate::facts::{Cluster, Facts, Gap, optional};
use crate::findings::sandbox::{Blame, Failure, by_network, of_nad, quoted_after};
use crate::hop::attachment::{cni_files, plugins};
use crate::hop::host::peers;
use crate::lang::listed;
use crate::objects::multus::NetworkAttachment;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// Pods cannot start because their node lacks a CNI plugin binary.
    ///
    /// # What it looks at
    /// Pods that are stuck because the container runtime or Multus could not find a CNI plugin binary on the node
    /// (`failed to find plugin … in path`), by node. The Multus plugin itself is covered by NET002. The
    /// binaries of that node and of three others show whether the node or the NAD is at fault.
    ///
    /// # Why it matters
    /// Multus calls the plugin that the NAD names, and ships only its own. Minimal installations (k3s, Talos, some
    /// kubeadm images) come without macvlan and ipvlan, a new node may lack what the others have, and some runtimes
    /// look in their own directory.
    ///
    /// # Confirm by hand
    /// On the node `ls <path of the message>`; the same on a good node.
    ///
    /// # Fix
    /// Install the reference plugins into that directory, in the same version as on the other nodes; `whereabouts` and
    /// the plugin for the cluster's own network come with their DaemonSets, whose pod must be running on the node.
    ///
    /// # References
    /// containernetworking/cni: pkg/invoke; containernetworking/plugins: releases. Multus: docs/quickstart.
    "NET014" "cni-plugin-missing" Net,
    needs: [Discovery, NetworkAttachments, SandboxEvents, Objects],
    breaks: CniPlugins,
}

/// The `app` of the DaemonSet that copies a plugin when its pod starts.
const INSTALLERS: &[(&str, &[&str])] =
    &[("whereabouts", &["whereabouts"]), ("kube-ovn-cni", &["kube-ovn", "loopback", "portmap", "macvlan"])];

/// The CNI files of the failing node, and then those of its peers. Empty if its own cannot be read.
type Files<'s> = Vec<(String, &'s NodeOutput)>;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (networks, blind) = by_network(facts, Blame::PluginMissing)?;
    let (cluster, mut findings) = (facts.cluster()?, Vec::new());
    for (nad, all) in networks {
        let files = files(facts, &all[0].node)?;
        if let Some(culprit) = nad.zip(named(&all[0])).and_then(|(nad, plugin)| culprit(nad, plugin, &files)) {
            findings.extend(of_nad(cluster, all, &culprit));
            continue;
        }
        let of_nodes = facts.each(&all, |facts, failure| of_node(facts, failure))?;
        let place = nad.map(|it| Place::Network(it.full_name()));
        findings.extend(of_nodes.seen.into_iter().map(|(_, it)| it.at(place.clone())));
    }
    Ok(Answered::judged(findings).blind(blind))
}

fn named<'f>(failure: &'f Failure<'_>) -> Option<&'f str> {
    quoted_after(&failure.error, "failed to find plugin ")
}

fn files<'s>(facts: &Facts<'s>, node: &str) -> Result<Files<'s>, Gap> {
    let peers = optional(peers(&facts.fresh(), node, None))?.unwrap_or_default();
    let read = facts.each([node].into_iter().chain(peers), |facts, it| cni_files(facts, it))?;
    let files = Vec::from_iter(read.seen.into_iter().filter_map(|(name, files)| Some((name.to_owned(), files?))));
    Ok(if files.first().is_some_and(|(first, _)| first == node) { files } else { Vec::new() })
}

/// `None` unless no node has the plugin, and the NAD probably means another.
fn culprit(nad: &NetworkAttachment, plugin: &str, files: &Files<'_>) -> Option<Culprit> {
    let have = |name: &str| files.iter().filter(|(_, it)| it.cni_binaries.contains(name)).count();
    let at =
        plugins(nad).iter().take(2).position(|it| it == plugin).filter(|_| files.len() > 1 && have(plugin) == 0)?;
    let path: &[&str] = if at == 0 { &["type"] } else { &["ipam", "type"] };
    let previous =
        last_applied(nad).and_then(|it| plugins(&it).into_iter().nth(at)).map(|it| (it, ValueSource::Previous));
    let similar = files[0].1.cni_binaries.iter().find(|it| strsim::damerau_levenshtein(it, plugin) == 1);
    let mut fits = previous.into_iter().chain(similar.map(|it| (it.clone(), ValueSource::Computed)));
    let (right, source) = fits.find(|(it, _)| have(it) == files.len())?;
    let why = say!("there is no such CNI plugin on {}", listed(files.iter().map(|(node, _)| node)));
    nad_culprit(nad, path, why, Some((right.into(), source))).filter(|it| it.name() == plugin)
}

fn of_node(facts: &Facts<'_>, failure: &Failure<'_>) -> Result<Finding, Gap> {
    let (finding, node, files) = (finding(facts.cluster()?, failure), &failure.node, files(facts, &failure.node)?);
    let has = |files: &NodeOutput| named(failure).is_some_and(|it| files.cni_binaries.contains(it));
    let peer = files.iter().find(|(_, it)| has(it)).filter(|(name, _)| name != node);
    let Some(((peer, _), plugin)) = peer.zip(named(failure)) else { return Ok(finding) };
    let sets = optional(facts.fresh().daemon_sets())?.unwrap_or_default();
    let installer = INSTALLERS.iter().filter(|(_, plugins)| plugins.contains(&plugin)).find_map(|(app, _)| {
        let set = sets.iter().find(|it| it.spec.template.metadata.labels.get("app").is_some_and(|it| it == app))?;
        Some((*app, &set.metadata.namespace))
    });
    let remedy = match installer {
        Some((app, ns)) => Remedy::proved(say!("restart {} on {}, which copies the plugin when it starts", app, node))
            .step(Mutation::RestartPods(Pods::new(ns, "app", &[app], Some(node))).into()),
        None => {
            let directory = failure.error.split_once("in path [").and_then(|(_, it)| it.split([' ', ']']).next());
            let file =
                quoted(&format!("{}/{plugin}", directory.filter(|it| it.starts_with('/')).unwrap_or("/opt/cni/bin")));
            Remedy::proved(say!("copy the plugin from {} to {}, and add it to whatever installs the nodes", peer, node))
                .step(Command::changes(format!("scp -3 -p {peer}:{file} {node}:{file}")))
        }
    };
    let seen = Evidence::field(&ObjectRef::node(node), "CNI binaries", format!("{plugin}: missing; on {peer} present"));
    Ok(Finding { remedy, evidence: [vec![seen], finding.evidence].concat(), ..finding })
}

/// Where the plugin comes from depends on which it is and on the distribution: knowledge has a message for each.
fn finding(cluster: &Cluster, failure: &Failure<'_>) -> Finding {
    let node = failure.node_name();
    let named = named(failure);
    let plugin = named.map_or_else(|| say!("of the network"), |plugin| say!("{}", plugin));
    let summary =
        say!("{} has no CNI plugin {}: {} cannot start there", node, plugin, failure.victims(cluster)).with_headline(
            say!("{} cannot start on {}, which lacks the CNI plugin {}", failure.victims(cluster), node, plugin),
        );
    let remedy = Remedy::advice(say!(
        "install the plugin on {} in the directory from the message, in the same version as on the other nodes; if a DaemonSet installs it, delete its pod there so that it copies the binary again",
        node
    ));
    failure.finding(cluster, failure.object(), summary, remedy).detail(named.unwrap_or("of the network"))
}
