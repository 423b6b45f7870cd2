mod network;

use std::collections::BTreeMap;

use self::network::{late_token, links, quorum_losses, rejected_packets, shared_network};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::facts::hosts::{Corosync, CorosyncHost, Quorum};
use crate::facts::{Facts, Gap};
use crate::lang::listed;
use crate::reads::Reads;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// Corosync on Proxmox VE has lost its quorum, a node or a link.
    ///
    /// # What it looks at
    /// Only pasted text: `pvecm status`, `pvecm nodes`, `corosync-quorumtool`, `corosync-cfgtool -s`, corosync.conf, corosync's log, and
    /// the networks in ceph.conf. Prompts tell the hosts apart. A status outranks the log.
    ///
    /// # Why it matters
    /// This is not the quorum of Ceph's mons. Without it `/etc/pve`, which holds ceph.conf and the keyrings, is read-only: no guest starts,
    /// `pveceph` changes nothing, and a node with active HA services reboots itself. Ceph daemons that run keep running.
    ///
    /// # Confirm by hand
    /// On every node: `pvecm status`, `corosync-cfgtool -s`, `journalctl -b -u corosync`.
    ///
    /// # Fix
    /// Bring back the nodes or their network. Do not lower the expected votes while another node may be running: both sides would write.
    ///
    /// # References
    /// Proxmox VE: administration guide, "Cluster Manager". votequorum(5).
    "EXT006" "corosync" Ext,
    needs: [],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let all = facts.corosync();
    if all.hosts.is_empty() && all.configs.is_empty() {
        return Ok(Answered::NotApplicable("no output of corosync was pasted"));
    }
    let (cluster, mut reads) = (&ObjectRef::cluster(facts.cluster()?), Reads::default());
    let mons = reads.take(facts.fresh().quorum_status()).into_iter().flat_map(|it| &it.monmap.mons);
    let mons: Vec<&str> = mons.flat_map(|it| &it.public_addrs.addrvec).map(|it| it.host()).collect();
    // The first explains or outweighs those after it.
    let fault = [
        split_brain,
        removed_node,
        config_versions,
        no_quorum,
        not_running,
        missing_votes,
        missing_nodes,
        links,
        quorum_losses,
        late_token,
        rejected_packets,
    ]
    .iter()
    .find_map(|find| find(cluster, all));
    reads.finish(Answered::judged(fault.into_iter().chain(shared_network(cluster, all, &mons)).collect()))
}

fn quote(host: &str, excerpt: impl ToString) -> Evidence {
    let from = if host.is_empty() { "corosync".to_owned() } else { format!("corosync on {host}") };
    Evidence { from, field: String::new(), at: None, excerpt: excerpt.to_string() }
}

fn remedy(summary: Text, commands: &[&str]) -> Remedy {
    Remedy::proved(summary).steps(commands.iter().map(|it| Command::reads(*it).on("each node")))
}

fn statuses(all: &Corosync) -> impl Iterator<Item = (&str, u32, &Quorum)> {
    all.hosts.iter().flat_map(|(name, host)| host.statuses.iter().map(move |(id, it)| (name.as_str(), *id, it)))
}

fn votes((host, _, status): (&str, u32, &Quorum)) -> Evidence {
    let votes = status
        .expected_votes
        .zip(status.total_votes)
        .map(|(expected, total)| format!(", Expected votes: {expected}, Total votes: {total}"));
    quote(host, format!("Quorate: {}{}", if status.is_quorate { "Yes" } else { "No" }, votes.unwrap_or_default()))
}

fn node_name(all: &Corosync, id: u32) -> Text {
    let configured = all.configs.values().flat_map(|it| &it.nodes).filter(|it| it.id == Some(id)).map(|it| &it.name);
    let name = configured.chain(all.hosts.values().filter_map(|it| it.names.get(&id))).find(|it| !it.is_empty());
    name.map_or_else(|| if id == 0 { say!("this node") } else { say!("node {}", id) }, |it| say!("{}", it))
}

fn down_links(all: &Corosync) -> impl Iterator<Item = Evidence> {
    all.hosts.iter().flat_map(|(name, host)| host.links.values().filter_map(|it| Some(quote(name, it.down.as_ref()?))))
}

/// The hosts of which only the log shows the quorum. A status without a prompt may be of any host.
fn without_status(all: &Corosync) -> impl Iterator<Item = (&String, &CorosyncHost)> {
    all.hosts
        .iter()
        .filter(|(name, _)| statuses(all).all(|(host, ..)| !host.is_empty() && !name.is_empty() && host != *name))
}

fn split_brain(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let quorate = || statuses(all).filter(|(.., it)| it.is_quorate && !it.members.is_empty());
    let are_apart = |one: &Quorum, other: &Quorum| {
        one.cluster_name == other.cluster_name && one.members.iter().all(|id| *id == 0 || !other.members.contains(id))
    };
    let sides = quorate()
        .find_map(|one| Some([one, quorate().find(|other| other.1 != one.1 && are_apart(one.2, other.2))?]))?;
    let summary = say!(
        "corosync has a split brain: {} and {} each have quorum without the other",
        node_name(all, sides[0].1),
        node_name(all, sides[1].1)
    );
    let fix = say!(
        "start no guest and change nothing in /etc/pve. Check that no guest runs on both sides, and back up /etc/pve on both before you reconnect them: one side's changes will be lost"
    );
    Some(
        Finding::critical(cluster.clone(), summary, remedy(fix, &["qm list"]))
            .detail("split-brain")
            .inferred()
            .evidence(sides.map(votes)),
    )
}

fn not_running(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let evidence = without_status(all).find_map(|(name, it)| Some(quote(name, it.log.not_running.as_ref()?)))?;
    let fix =
        remedy(say!("unless the node has just booted, read why corosync has stopped"), &["journalctl -b -u corosync"]);
    Some(
        Finding::critical(cluster.clone(), say!("corosync is not running, so that node has no quorum"), fix)
            .detail("stopped")
            .inferred()
            .evidence([evidence]),
    )
}

/// Also with quorum and all expected votes, if someone has lowered these.
fn missing_nodes(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let configured = || all.configs.values().flat_map(|it| &it.nodes).filter_map(|it| it.id);
    let unlisted = all.hosts.iter().filter(|(_, it)| !it.names.is_empty()).flat_map(|(name, host)| {
        configured()
            .filter(|id| !host.names.contains_key(id))
            .map(move |id| (id, quote(name, format!("nodeid {id} is in corosync.conf, but not among the members"))))
    });
    let left =
        without_status(all).flat_map(|(name, it)| it.log.left.iter().map(move |(id, line)| (*id, quote(name, line))));
    let missing = Some(BTreeMap::from_iter(unlisted.chain(left))).filter(|it| !it.is_empty())?;
    let summary = say!("corosync's membership lacks {}", listed(missing.keys().map(|id| node_name(all, *id))));
    let fix = say!(
        "check those nodes and their links. If the expected votes were lowered, make sure that those nodes are off before you start a guest"
    );
    Some(
        Finding::warning(cluster.clone(), summary, remedy(fix, &["pvecm status", "corosync-cfgtool -s"]))
            .detail("members")
            .evidence(missing.into_values())
            .evidence(down_links(all)),
    )
}

/// One node waits for a cluster that does not miss it.
fn removed_node(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let whole = statuses(all).find(|(.., it)| {
        it.is_quorate && it.total_votes > Some(1) && it.total_votes == it.expected_votes && !it.members.is_empty()
    })?;
    let of_quorum = all.configs.iter().filter(|(source, it)| {
        source.contains(&format!("@{}:", whole.0))
            || it.version.zip(whole.2.config_version).is_some_and(|(own, running)| own >= running)
    });
    let listed = Vec::from_iter(of_quorum.flat_map(|(_, it)| &it.nodes).filter_map(|it| it.id));
    let outside = statuses(all).find(|(_, id, it)| {
        !it.is_quorate
            && !listed.contains(id)
            && !whole.2.members.contains(id)
            && (it.config_version.is_none() || it.config_version < whole.2.config_version)
    });
    let (name, evidence) = outside.map(|it| (node_name(all, it.1), votes(it)))?;
    let summary =
        say!("{} was probably removed from the corosync cluster, and has come back with its old configuration", name);
    let fix = say!("check that the nodes with quorum no longer list it. If so, start no guest on it: it still reaches the shared storage. Move its OSDs and its mon away first, then power it off").then_losing(say!("a new installation erases its local storage, so back up the guests on it"),say!("Only let it join again after you reinstall it"));
    Some(
        Finding::warning(cluster.clone(), summary, remedy(fix, &["cat /etc/corosync/corosync.conf"]))
            .detail("removed-node")
            .inferred()
            .evidence([evidence, votes(whole)]),
    )
}

fn config_versions(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let running = statuses(all).filter_map(|(host, _, it)| {
        Some((it.config_version?, quote(host, format!("Config Version: {}", it.config_version?))))
    });
    let files = all.configs.iter().filter_map(|(source, it)| {
        Some((it.version?, quote("", format!("config_version: {} ({source})", it.version?))))
    });
    let versions: BTreeMap<u32, Evidence> = running.chain(files).collect();
    let stopped = all.hosts.iter().filter(|(_, it)| !it.statuses.values().any(|it| it.is_quorate));
    let exits: Vec<Evidence> =
        stopped.filter_map(|(name, it)| Some(quote(name, it.log.version_mismatch.as_ref()?))).collect();
    let fix = remedy(
        say!(
            "take /etc/pve/corosync.conf of a node with quorum as the reference. If it lists the node that differs, back up /etc/corosync/corosync.conf there, replace it by the reference, and start corosync. If it does not, that node was removed and must stay out"
        ),
        &["grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf"],
    );
    let finding = match (exits.is_empty(), versions.len()) {
        (false, _) => Finding::critical(
            cluster.clone(),
            say!("corosync has exited on a node, because its config_version differs from that of the cluster"),
            fix,
        ),
        (true, 2..) => {
            let summary = say!("corosync.conf has different config_versions: {}", listed(versions.keys().copied()));
            match no_quorum(cluster, all) {
                Some(lost) => Finding::critical(cluster.clone(), say!("{}; {}", lost.summary, summary), fix)
                    .inferred()
                    .evidence(lost.evidence),
                None => Finding::warning(cluster.clone(), summary, fix),
            }
        }
        _ => return None,
    };
    Some(finding.detail("config-version").evidence(exits).evidence(versions.into_values()))
}

fn no_quorum(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let status = statuses(all).find(|(.., it)| !it.is_quorate).map(|it| (it.0, node_name(all, it.1), votes(it)));
    let (host, name, evidence) = status.or_else(|| {
        without_status(all).find_map(|(name, it)| {
            Some((
                &**name,
                if name.is_empty() { say!("this node") } else { say!("{}", name) },
                quote(name, it.log.no_quorum.as_ref().or(it.log.alone_since_start.as_ref())?),
            ))
        })
    })?;
    let alone = all
        .hosts
        .iter()
        .filter(|(name, _)| host.is_empty() || *name == host)
        .find_map(|(name, it)| Some(quote(name, it.log.alone_since_start.as_ref()?)));
    let summary = match alone {
        Some(_) => say!("corosync has no quorum on {}: it has reached no other node since it started", name),
        None => say!("corosync has no quorum on {}: it reaches too few nodes", name),
    };
    let fix = say!(
        "start the other nodes, or repair corosync's network (UDP 5405 to 5412). Until then /etc/pve is read-only there and no guest starts; Ceph's mons have their own quorum. Do not lower the expected votes while another node may be running: both sides would write"
    );
    let alone = alone.filter(|it| *it != evidence);
    Some(
        Finding::critical(cluster.clone(), summary, remedy(fix, &["pvecm status", "corosync-cfgtool -s"]))
            .detail("quorum")
            .evidence([evidence])
            .evidence(alone)
            .evidence(down_links(all)),
    )
}

fn missing_votes(cluster: &ObjectRef, all: &Corosync) -> Option<Finding> {
    let (status, total, expected) = statuses(all).find_map(|it| {
        Some((it, it.2.total_votes?, it.2.expected_votes?)).filter(|(_, total, expected)| total < expected)
    })?;
    let summary = say!("corosync has quorum, but only {} of {} votes", total, expected);
    let fix =
        remedy(say!("bring back the missing node or QDevice before you reboot another node"), &["corosync-cfgtool -s"]);
    Some(
        Finding::warning(cluster.clone(), summary, fix)
            .detail("votes")
            .evidence([votes(status)])
            .evidence(down_links(all)),
    )
}
