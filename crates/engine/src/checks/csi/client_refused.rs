use jiff::{SignedDuration, Timestamp};

use crate::check;
use crate::check::Basis;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::csi::failing_apps::{failing, last_run, unless_blind};
use crate::cluster::mon::ENDPOINTS;
use crate::cluster::names::{grouped, name_some};
use crate::cluster::sample::ListedPods;
use crate::cure::commands::ceph_call;
use crate::cure::known::{named_by, remedy_by, running};
use crate::facts::{Facts, Gap, LogLine, Settled, Unknown, Why, both, optional};
use crate::hazard::Hazard;
use crate::knowledge;
use crate::objects::kube::{ConfigMap, ContainerStatus, Pod};
use crate::say;
use crate::shell::{Effect, quoted};

check! {
    /// # What it finds
    /// A pod or Job that uses Ceph directly, without CSI, keeps failing.
    ///
    /// # What it looks at
    /// Programs that talk to Ceph directly, without CSI: pods alongside Rook that use a Ceph image, or mount a Rook
    /// Secret or ConfigMap, and keep exiting, and Jobs with such pods that gave up. What they log about Ceph, and what
    /// the monitors logged about them at the time. Only lines about Ceph and about files are read from their logs.
    ///
    /// # Why it matters
    /// Backups and image exports stop, usually unnoticed, while Ceph and all CSI volumes are healthy. The client itself
    /// often cannot report why it is rejected: that is in the monitors' logs.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> logs <pod>`, and `kubectl -n <rook> logs -l app=rook-ceph-mon -c mon --tail=200 | grep cephx`.
    ///
    /// # Fix
    /// Depending on what the monitors log: a newer image for an old client, the current key for its user, or the caps
    /// that it lacks.
    ///
    /// # References
    /// Ceph: "User Management", CVE-2021-20288. Rook: Troubleshooting/ceph-toolbox, CRDs/ceph-client-crd.
    "CSI025" "client-refused" Csi,
    needs: [Discovery, CephClusters, Operators, Nodes, DaemonSets, MonPods, Objects, Logs],
    breaks: Mounted,
}

/// Connection messages from the client library, in lower case.
const SAID: &[&str] =
    &["monclient", "connect to the cluster", "connecting to the cluster", "rados", "keyring", "monitor info from dns"];
/// A monitor may say it some seconds before the client ends.
const AROUND: SignedDuration = SignedDuration::from_secs(10);

/// A failed client and its messages about Ceph, or why they are unavailable.
struct Client<'s> {
    pod: &'s Pod,
    status: &'s ContainerStatus,
    said: Result<&'s LogLine, Unknown>,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let images = |pod: &Pod| pod.containers().map(|(it, _)| it.image.clone()).collect::<Vec<_>>();
    let (pods, unseen) = failing(facts, |one, other| images(one) == images(other))?;
    let listed = ListedPods::of(facts, pods.iter().copied())?;
    let pods = pods.into_iter().filter(|name| listed.may_be(*name, is_client));
    let clients = facts.each(pods, |facts, (ns, name)| match facts.object::<Pod>(ns, name)? {
        Some(pod) if is_client(pod) => client(facts, pod),
        _ => Ok(None),
    })?;
    let failed = clients.seen.into_iter().filter_map(|(_, client)| client);
    let groups = grouped(failed.map(|it| ((it.pod.metadata.namespace.as_str(), it.pod.workload()), it)));
    let findings = facts.each(groups.into_values(), |facts, group| finding(facts, group))?;
    let gaps = [clients.blind, unseen, findings.blind].into_iter().flatten();
    Ok(Answered::judged(findings.seen.into_iter().filter_map(|(_, finding)| finding).collect()).blind(gaps))
}

/// Whether it has the tools of Ceph, or what Rook writes down for clients; and is none of Rook's own pods.
fn is_client(pod: &Pod) -> bool {
    let labels = &pod.metadata.labels;
    let is_of_rook = labels.contains_key("rook_cluster")
        || labels.get("app").is_some_and(|app| app.starts_with("rook-ceph-") || app.starts_with("csi-"));
    let has_tools = pod.containers().any(|(container, _)| {
        container.image.rsplit_once('/').is_some_and(|(path, name)| path.ends_with("/ceph") || name.starts_with("ceph"))
    });
    let is_written_by_rook = |name: &str| name.starts_with("rook-ceph-");
    let is_reported = pod.spec.volumes.iter().any(|volume| {
        let map = volume.config_map.as_ref().map_or("", |map| map.name.as_str());
        is_written_by_rook(&volume.secret.secret_name) || is_written_by_rook(map)
    });
    !is_of_rook && (has_tools || is_reported)
}

/// The first container that failed and says something of Ceph.
fn client<'s>(facts: &Facts<'s>, pod: &'s Pod) -> Result<Option<Client<'s>>, Gap> {
    let of_ceph = |line: &&LogLine| {
        let line = line.text.to_lowercase();
        SAID.iter().any(|words| line.contains(words))
    };
    let failed = pod.statuses().filter(|status| !status.ready);
    let failed = failed.filter(|status| status.terminated().is_some_and(|end| end.exit_code != 0));
    let read = facts.each(failed, |facts, status| last_run(facts, pod, status).settled())?;
    let clients = read.seen.into_iter().filter_map(|(status, log)| {
        let said = log.map(|log| log.lines.iter().find(of_ceph)).transpose()?;
        Some(Client { pod, status, said })
    });
    Ok(clients.min_by_key(|client| client.said.is_err()))
}

/// The user of Ceph that its command names, `client.backup`.
fn entity(pod: &Pod, container: &str) -> Option<String> {
    let container = pod.container(container)?;
    let of_env = container.env.iter().filter(|env| env.name == "CEPH_ARGS").map(|env| &env.value);
    let said: Vec<&String> = container.command.iter().chain(&container.args).chain(of_env).collect();
    let words: Vec<&str> = said.iter().flat_map(|text| text.split([' ', '='])).collect();
    let named = |flags: &[&str]| {
        words.windows(2).find_map(|pair| flags.contains(&pair[0]).then_some(pair[1])).filter(|name| !name.is_empty())
    };
    let whole = named(&["-n", "--name"]).filter(|name| name.starts_with("client.")).map(str::to_owned);
    whole.or_else(|| named(&["--id", "--user"]).map(|id| format!("client.{id}")))
}

/// Monitor messages about the client while it ran.
fn refusals<'s>(facts: &Facts<'s>, client: &Client<'_>) -> Result<Vec<(&'s str, &'s LogLine)>, Gap> {
    let rows = if facts.is_without_rook() { &[] } else { facts.mon_pods()? };
    let logs = facts.each(rows, |facts, row| facts.log(&row.ns, &row.name, "mon"))?;
    let entity = entity(client.pod, &client.status.name);
    let end = client.status.terminated();
    let (from, to) = (end.and_then(|end| end.started_at), end.and_then(|end| end.finished_at));
    let is_meanwhile = |at: Option<Timestamp>| match (at, from, to) {
        (Some(at), Some(from), Some(to)) => at >= from - AROUND && at <= to + AROUND,
        _ => entity.is_some(),
    };
    let is_about = |line: &&LogLine| {
        let of = line.text.split_once("cephx server ").map(|(_, rest)| rest);
        let of = of.and_then(|rest| rest.split([' ', ':']).next()).filter(|name| name.starts_with("client."));
        let is_it = |name: &str| entity.as_ref().map_or(!is_rooks_own(name), |entity| entity == name);
        of.is_some_and(is_it) && is_meanwhile(line.at)
    };
    let said = logs
        .seen
        .iter()
        .flat_map(|(row, log)| log.lines.iter().filter(is_about).take(1).map(|line| (row.name.as_str(), line)));
    Ok(said.collect())
}

/// Users that Rook creates for itself and CSI.
fn is_rooks_own(entity: &str) -> bool {
    ["client.csi-", "client.crash", "client.ceph-exporter", "client.healthchecker", "client.rbd-mirror"]
        .iter()
        .any(|own| entity.starts_with(own))
}

fn finding(facts: &Facts<'_>, group: &[Client<'_>]) -> Result<Option<Finding>, Gap> {
    let Some(client) = group.first() else { return Ok(None) };
    let objects: Vec<ObjectRef> = group.iter().map(|client| ObjectRef::pod(client.pod)).collect();
    let first = &ObjectRef::pod(client.pod);
    let (versions, refusals) = both(running(facts), refusals(facts, client))?;
    let cluster = facts.cluster()?;
    let ns = &cluster.ns;
    let known = refusals.iter().find_map(|(pod, line)| {
        let meanings = knowledge::all().meanings(&line.text, &[*pod], &versions);
        meanings.into_iter().find(|meaning| meaning.message.conditions.is_empty())
    });
    // The monitors may have rejected another client. Only a capture, which seldom has this log, has to do without it.
    if let Err(unknown) = &client.said
        && (known.is_none() || unknown.why != Why::NotCaptured)
    {
        return unless_blind(vec![unknown.clone()]);
    }
    let names = name_some(&objects, 0);
    let mut monitors = None;
    let (summary, remedy, lacks) = match known {
        Some(meaning) => {
            let mut words = named_by(facts, first);
            words.extend(meaning.words);
            let why = meaning.message.means.text(&words);
            let remedy = remedy_by(&meaning.message.cure, &meaning.message.run, &words);
            let remedy = Remedy { basis: Basis::Tested, ..remedy };
            (say!("the monitors reject {}, which connects to Ceph directly: {}", names, why), remedy, Some(&[][..]))
        }
        None => {
            let user = entity(client.pod, &client.status.name).map_or("client.<user>".to_owned(), |it| quoted(&it));
            let caps = ceph_call(Effect::Changes, cluster, &format!("auth caps {user} mon '<caps>' osd '<caps>'"));
            let remedy = Remedy::open(say!(
                "if the quoted line says Permission denied, give the program the key that Ceph has for its user; if Operation not permitted, give that user the missing caps; if it times out, give the program the current monitor addresses"
            ))
            .step(ceph_call(Effect::Reads, cluster, &format!("auth get {user}")).when("for its key and caps"))
            .step(caps.with_hazard(Hazard::LoosenSecurity).when("with all the caps that it has and needs, as these replace the existing ones"));
            let endpoints = optional(facts.object::<ConfigMap>(ns, ENDPOINTS))?.flatten();
            monitors = endpoints.and_then(|map| {
                Some(Evidence::field(&ObjectRef::of::<ConfigMap>(&map.metadata), "data.data", map.data.get("data")?))
            });
            (say!("{} connects to Ceph directly and is failing", names), remedy, None)
        }
    };
    let image = client
        .pod
        .container(&client.status.name)
        .map(|container| Evidence::field(first, format!("image of container {}", container.name), &container.image));
    let said = group.iter().filter_map(|client| Some((client, client.said.as_ref().ok()?))).take(3);
    let said = said.map(|(client, line)| {
        let metadata = &client.pod.metadata;
        Evidence::log(&metadata.namespace, &metadata.name, &client.status.name, line)
    });
    let finding = Finding::critical(first.clone(), summary, remedy)
        .also(objects.into_iter().skip(1))
        .at(group.iter().map(|client| Place::node(&client.pod.spec.node_name)))
        .lacks(lacks)
        .since(group.iter().filter_map(|client| client.status.terminated()?.finished_at).min())
        .evidence(refusals.iter().take(2).map(|(pod, line)| Evidence::log(ns, pod, "mon", line)));
    Ok(Some(finding.evidence(said.chain(image).chain(monitors))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_names_the_user() {
        let of = |command: &[&str]| {
            let pod = serde_json::json!({"spec": {"containers": [{"name": "a", "command": command}]}});
            entity(&serde_json::from_value(pod).unwrap(), "a")
        };
        assert_eq!(of(&["rbd", "-n", "client.backup", "ls"]).as_deref(), Some("client.backup"));
        assert_eq!(of(&["sh", "-c", "rbd --id=backup export a/b -"]).as_deref(), Some("client.backup"));
        assert_eq!(of(&["rbd", "ls"]), None);
    }
}
