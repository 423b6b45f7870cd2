use std::collections::{BTreeMap, BTreeSet};

use super::list_processes;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, quote};
use crate::checks::csi::delete_pods;
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver, plugins};
use crate::cluster::csi::events::{current, newest_by};
use crate::cluster::csi::{ceph_classes, driver_object};
use crate::cluster::sample::left_out;
use crate::cluster::unread::is_unavailable;
use crate::cure::kept_away::{Reason, awaited, reason, stranded};
use crate::cure::kubelet_directory::{REGISTRAR, never_asked, of_peer, offered, socket, wanted};
use crate::cure::workloads::node_plugin;
use crate::cure::workloads::setting::Field;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, OPEN_AT_MOST, Select, Settled, Unknown, both, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{CsiNode, Event, Node};
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::status;
use crate::subject::Subject;
use crate::time;

check! {
    /// # What it finds
    /// A node cannot mount volumes because a CSI driver is not registered there.
    ///
    /// # What it looks at
    /// FailedMount and FailedAttachVolume events from the last fifteen minutes reporting that a Ceph CSI driver is not
    /// registered on a node; then that node's CSINode, which must still lack it, and the node plugin pod there. A pod
    /// that is not Ready is covered by CSI003. If there is no pod, the node's taints and labels are compared with the
    /// DaemonSet's spec; if the kubelet never called the registrar, the directory of the plugin's socket is compared
    /// with the kubelet's own, as it is if the pod waits for a missing directory. No event is needed for a Ready node
    /// plugin whose CSINode lacks its driver, or for a VolumeAttachment on a node whose taint keeps the plugin away.
    ///
    /// # Why it matters
    /// No volume of this driver can be mounted on that node, although its node plugin is Ready. The kubelet discovers a
    /// driver through a socket in its own directory: if that directory is elsewhere (k0s, MicroK8s, RKE) it finds
    /// nothing, and a registrar that lost its connection may not recover.
    ///
    /// # Confirm by hand
    /// `kubectl get csinode <node> -o jsonpath='{.spec.drivers[*].name}'`, and the log of container
    /// `driver-registrar` of the node plugin's pod there.
    ///
    /// # Fix
    /// If ceph-fuse or rbd-nbd is used, its mounts live in the node plugin pod and die when that is restarted or its
    /// settings change: stop the pods that use them first. Restart the node plugin pod on that node: it re-registers.
    /// `kubectl rookdoctor fix CSI006` restarts it only if the PersistentVolumes, StorageClasses and the node's kernel
    /// prove that there is no such mount. If the driver is not registered on any node, compare
    /// `ROOK_CSI_KUBELET_DIR_PATH` (`nodePlugin.kubeletDirPath` in the Driver) with the kubelet's `--root-dir`; on the
    /// host, `ls <kubelet directory>/plugins_registry` shows the sockets.
    ///
    /// # References
    /// rook issues 4183 and 8791; ceph-csi issues 710 and 1218.
    "CSI006" "driver-not-registered" Csi,
    needs: [Attachments,
        MountEvents, AttachEvents, StorageClasses, CsiDeployments, DaemonSets, CsiPods, Operators, Objects, Logs,
    ],
    breaks: Registered,
    cures: RestartNodePlugin,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ((plugins, rows), (mounts, attaches)) =
        both(both(plugins(facts), facts.csi_pods()), both(facts.mount_events(), facts.attach_events()))?;
    let mut gaps = Vec::new();
    let (unregistered, stranded) =
        both(unregistered(facts, &plugins, rows, &mut gaps), stranded(facts, &plugins, rows, &mut gaps))?;
    let mut unknown: BTreeMap<_, Option<&Event>> =
        unregistered.into_iter().chain(stranded).map(|it| (it, None)).collect();
    unknown.extend(
        newest_by(current(facts, mounts.iter().chain(attaches)), refused)
            .into_iter()
            .map(|(key, event)| (key, Some(event))),
    );
    let (aside, is_many) = (facts.fresh(), unknown.len() > OPEN_AT_MOST);
    let csi_nodes = is_many.then(|| optional(aside.list::<CsiNode>(None, Select::all()))).transpose()?.flatten();
    let csi_nodes = BTreeMap::from_iter(csi_nodes.into_iter().flatten().map(|it| (it.metadata.name.as_str(), it)));
    let nodes =
        facts.each(unknown.into_iter().enumerate(), |facts, (at, ((node, _), _))| match csi_nodes.get(node) {
            Some(csi_node) if *at >= OPEN_AT_MOST => Ok((Some(*csi_node), None)),
            _ => both(facts.object::<CsiNode>("", node), optional(facts.object::<Node>("", node)).map(Option::flatten)),
        })?;
    let mut suspects = Vec::new();
    for ((_, ((node, driver), event)), (csi_node, host)) in nodes.seen {
        // The node is gone.
        let Some(csi_node) = csi_node else { continue };
        let knows = csi_node.spec.drivers.iter().any(|known| known.name == driver);
        let plugin = plugins.iter().find(|plugin| plugin.is_node_plugin() && plugin.driver() == driver);
        let Some(plugin) = plugin else { continue };
        let row = rows.iter().find(|row| row.node == node && plugin.owns(row));
        let daemon_set = Subject::object(plugin.kind, &plugin.metadata.namespace, &plugin.metadata.name);
        let is_lost = match row {
            // It has learnt of the driver since.
            Some(row) => !knows && (row.is_well() || lacks_directory(facts, mounts, row).is_some()),
            // A driver registered by a deleted pod stays in the list.
            None if knows && status::is_in_progress(facts, &daemon_set)? => false,
            None => !awaited(facts, plugin, rows)?.contains(node),
        };
        if is_lost {
            suspects.push(Suspect { node, driver, event, csi_node, plugin, row, host });
        }
    }
    let classes = ceph_classes(facts)?;
    let attachments = if suspects.is_empty() { &[] } else { facts.attachments().settled()?.unwrap_or_default() };
    let lives_in_pod = |Suspect { node, driver, .. }: &Suspect<'_>| {
        // A driver without any attachment may be one that needs none.
        let attached = || attachments.iter().filter(|row| row.attached && row.attacher == *driver);
        let may_have_mounts = attached().next().is_none() || attached().any(|row| row.node == *node);
        let mut of_it = classes.values().filter(|class| class.provisioner == *driver);
        may_have_mounts
            && of_it.any(|class| class.parameters.get("mounter").is_some_and(|it| it == "rbd-nbd" || it == "fuse"))
    };
    let logs = facts.each(suspects.iter().filter_map(|suspect| suspect.row), |facts, row| {
        facts.log(&row.ns, &row.name, REGISTRAR)
    })?;
    let mut findings = Vec::new();
    // One directory that is elsewhere is one fault, on however many nodes.
    let mut moved: BTreeMap<String, Vec<(&Suspect<'_>, [Evidence; 2])>> = BTreeMap::new();
    for suspect in &suspects {
        let log = logs.seen.iter().find(|(row, _)| suspect.row == Some(*row));
        let waits =
            log.and_then(|(row, log)| Some(Evidence::log(&row.ns, &row.name, REGISTRAR, never_asked(facts, log)?)));
        let waits = waits.or_else(|| lacks_directory(facts, mounts, suspect.row?));
        let host = suspect.host.filter(|_| waits.is_some());
        let directory = host.map_or(Ok(None), |host| wanted(facts, host, suspect.csi_node, suspect.plugin))?;
        if let (Some(waits), Some((directory, how))) = (waits.clone(), directory) {
            moved.entry(directory).or_default().push((suspect, [how, waits]));
            continue;
        }
        // A node that was not opened is like those of its driver that were, if these are all alike.
        let is_unread = is_many && (log.is_none() || suspect.host.is_none());
        if let Some(group) = moved.values_mut().find(|it| is_unread && it[0].0.driver == suspect.driver) {
            if suspect.row.is_none_or(|it| it.has_started_within(time::FIRST_RETRIES * 2)) || !findings.is_empty() {
                gaps.push(left_out(kinds::NODE, ("", suspect.node)));
            } else {
                group.push((suspect, group[0].1.clone()));
            }
            continue;
        }
        // Only its directory makes such a pod a suspect. One that has just restarted is about to register.
        let is_starting = |row: &PodRow| !row.is_well() || row.has_started_within(time::FIRST_RETRIES * 2);
        if suspect.row.is_some_and(|row| is_starting(row) || (row.is_new() && suspect.event.is_none())) {
            continue;
        }
        let words = ["Lost connection", "PluginRegistered:false", "registration process failed", "Still connecting"];
        let said = log.and_then(|(row, log)| quote(&row.ns, &row.name, REGISTRAR, log, &words));
        let host = suspect.host.filter(|_| suspect.row.is_none());
        let reason = host.map_or(Ok(None), |host| reason(facts, suspect.plugin, host))?;
        findings.push(finding(suspect, lives_in_pod(suspect), reason).evidence(said.or(waits)));
    }
    for (directory, group) in moved {
        findings.extend(elsewhere(facts, &directory, &group)?);
    }
    Ok(Answered::judged(findings).blind(nodes.blind).blind(gaps))
}

struct Suspect<'s> {
    node: &'s str,
    driver: &'s str,
    event: Option<&'s Event>,
    csi_node: &'s CsiNode,
    plugin: &'s Plugin<'s>,
    row: Option<&'s PodRow>,
    host: Option<&'s Node>,
}

/// The node and the driver of `driver name X not found in the list of registered CSI drivers` (the kubelet),
/// or `CSINode N does not contain driver X` (the attacher).
fn refused(event: &Event) -> Option<(&str, &str)> {
    let message = event.message.as_str();
    let (node, driver) =
        if let Some((before, _)) = message.split_once(" not found in the list of registered CSI drivers") {
            (event.node(), before.rsplit_once("driver name ")?.1)
        } else {
            let (before, after) = message.split_once(" does not contain driver ")?;
            (before.rsplit_once("CSINode ")?.1, after.split_whitespace().next()?)
        };
    (is_ceph_driver(driver) && !node.is_empty()).then_some((node, driver))
}

/// The kubelet's report that a directory of the host is missing, for which the plugin's pod waits.
fn lacks_directory(facts: &Facts<'_>, mounts: &[Event], row: &PodRow) -> Option<Evidence> {
    let mut own = current(facts, mounts).filter(|it| row.is_starting() && it.is_about("Pod", &row.ns, &row.name));
    let is_of_kubelet = |it: &Event| ["/plugins", "/pods"].iter().any(|directory| it.message.contains(directory));
    own.find(|it| it.message.contains("hostPath type check failed") && is_of_kubelet(it)).map(Evidence::event)
}

/// The kubelets look for drivers in another directory than the one where the node plugins offer theirs.
fn elsewhere(
    facts: &Facts<'_>,
    directory: &str,
    group: &[(&Suspect<'_>, [Evidence; 2])],
) -> Result<Option<Finding>, Gap> {
    let Some((first, shown)) = group.first() else { return Ok(None) };
    let drivers: BTreeSet<&str> = group.iter().map(|(suspect, _)| suspect.driver).collect();
    let nodes: BTreeSet<&str> = group.iter().map(|(suspect, _)| suspect.node).collect();
    let change =
        node_plugin::set(facts, &Vec::from_iter(drivers.iter().copied()), Field::KubeletDirectory, &directory.into())?;
    let offered = offered(&first.plugin.template.spec).unwrap_or_default();
    let summary = say!(
        "the kubelet directory is {}, but {} registers the driver in {}: {} cannot find the driver, and nothing can be mounted there",
        directory,
        first.plugin.object(),
        offered,
        listed(nodes.iter().copied())
    )
    .with_headline(say!("the CSI node plugins register in {}, but the kubelet directory is {}", offered, directory));
    let remedy = Remedy::proved(say!(
        "set {} to {}: the node plugins are then replaced and register automatically. Restarting them without this change has no effect",
        change.place,
        directory
    ));
    let path = Evidence::field(&first.plugin.object(), "--kubelet-registration-path", format!("{offered}/plugins/…"));
    let plugins: BTreeMap<_, _> = group.iter().map(|(it, _)| (it.driver, it.plugin.object())).collect();
    let more = plugins.into_values().filter(|object| *object != first.plugin.object());
    let finding = Finding::critical(first.plugin.object(), summary, remedy.steps(change.commands))
        .also(more)
        .also(nodes.iter().map(|node| ObjectRef::new(kinds::CSI_NODE, "", node)))
        .also(drivers.into_iter().map(driver_object))
        .detail("kubelet-directory")
        .at(nodes.into_iter().map(Place::node))
        .since(group.iter().filter_map(|(suspect, _)| suspect.event.and_then(Event::first_seen)).min())
        .evidence([path])
        .evidence(shown.iter().cloned())
        .evidence(first.event.map(Evidence::event));
    // If the directory does not exist, the plugin does not even start.
    let waiting = group.iter().filter_map(|(it, _)| it.row).filter(|row| row.is_starting());
    let waiting = Vec::from_iter(waiting.map(|row| ObjectRef::new(kinds::POD, &row.ns, &row.name)));
    Ok(Some(if waiting.is_empty() { finding } else { finding.also(waiting).denies(State::PodStarts).lacks(Some(&[])) }))
}

fn finding(suspect: &Suspect<'_>, lives_in_pod: bool, reason: Option<Reason>) -> Finding {
    let Suspect { node, driver, event, csi_node, plugin, row, .. } = suspect;
    let ns = &plugin.metadata.namespace;
    let (summary, remedy, seen) = match (row, reason) {
        (Some(row), _) => {
            let summary = say!(
                "{} has not registered {}, although its node plugin is Ready: nothing can be mounted there",
                node,
                driver
            );
            let restart = delete_pods(ns, [row.name.as_str()]);
            let remedy = if lives_in_pod {
                Remedy::proved(say!("stop the applications on {} that use the driver's volumes, before its node plugin is restarted", node).then_interrupting(say!("a StorageClass mounts with rbd-nbd or ceph-fuse, whose mounts die with the plugin"), say!("Then restart the node plugin, and recreate the pods there that use its volumes")))
                .step(Command::reads(format!("kubectl rookdoctor trace node/{node}")).note("it lists the volumes and their pods"))
                .step(restart.when("when those pods can be interrupted"))
            } else {
                Remedy::proved(say!(
                    "check whether ceph-fuse or rbd-nbd is running in the {} node plugin on {}: if so, stop the pods that use its volumes first, as their mounts die with the pod. Then restart the pod, which re-registers. If that does not help, compare the kubelet's --root-dir with the path that the registrar uses",
                    driver,
                    node
                ))
                .step(Command::reads(format!("{} | grep -e ceph-fuse -e rbd-nbd", list_processes(ns, &row.name, driver))))
                .step(restart.when("if that prints nothing"))
                .auto()
            };
            (summary, remedy, Vec::new())
        }
        (None, Some(Reason { words, remedy, evidence })) => {
            let summary =
                say!("{} has no CSI node plugin for {}, so nothing can be mounted there: {}", node, driver, words)
                    .with_headline(say!("{}, because {}", say!("{} has no CSI node plugin", node), words));
            (summary, remedy, evidence)
        }
        (None, None) => (
            say!("{} has not registered {}: none of its node plugin pods runs there", node, driver),
            Remedy::proved(say!(
                "let the node plugin run on {}: give it the tolerations and node affinity that this node requires (CSI_PLUGIN_TOLERATIONS, or nodePlugin.tolerations in the Driver), or keep pods with such volumes off the node. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first",
                node
            )),
            Vec::new(),
        ),
    };
    let object = ObjectRef::new(kinds::CSI_NODE, "", node);
    let known: Vec<&str> = csi_node.spec.drivers.iter().map(|known| known.name.as_str()).collect();
    let known = if known.is_empty() { "none".to_owned() } else { known.join(", ") };
    let path = socket(&plugin.template.spec);
    Finding::critical(object.clone(), summary, remedy)
        .also([driver_object(driver)])
        .detail(*driver)
        .at([Place::node(*node)])
        .since(event.and_then(Event::first_seen))
        .evidence(seen)
        .evidence([Evidence::field(&object, "spec.drivers", known)])
        .evidence(event.map(Evidence::event))
        .evidence(row.map(|row| Evidence::pod_row(row, ns)))
        .evidence(path.map(|path| Evidence::field(&plugin.object(), "--kubelet-registration-path", path)))
}

/// Each node and driver whose plugin has a pod there, while the CSINode lacks the driver. A new pod counts only if no other
/// driver shows that its directory is right.
fn unregistered<'s, 'f: 's>(
    facts: &Facts<'f>,
    plugins: &'s [Plugin<'f>],
    rows: &'s [PodRow],
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<(&'s str, &'s str)>, Gap> {
    let csi_nodes = facts.fresh().list::<CsiNode>(None, Select::all()).settled()?;
    // An older bundle has only the CSINodes that an Event named.
    let csi_nodes = csi_nodes.map_err(|it| gaps.extend((!is_unavailable(&it.why)).then_some(it))).unwrap_or_default();
    let mut found = Vec::new();
    for plugin in plugins.iter().filter(|it| it.is_node_plugin() && !it.driver().is_empty()) {
        let lacking = csi_nodes.iter().filter(|it| it.spec.drivers.iter().all(|known| known.name != plugin.driver()));
        let daemon_sets = facts.daemon_sets()?;
        let has_pod = |csi_node: &&CsiNode| {
            let is_right =
                of_peer(daemon_sets, csi_node).is_some_and(|(it, _)| Some(it) == offered(&plugin.template.spec));
            let mut own = rows.iter().filter(|row| row.node == csi_node.metadata.name && plugin.owns(row));
            own.any(|row| {
                (row.is_well() && !row.is_new()) || (!is_right && !row.has_started_within(time::FIRST_RETRIES))
            })
        };
        found.extend(lacking.filter(has_pod).map(|it| (it.metadata.name.as_str(), plugin.driver())));
    }
    Ok(found)
}
