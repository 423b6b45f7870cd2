//! Evidence closer to the cause than a finding's own message: the log that it points to, other mentions of the same volume,
//! a slow daemon's log, and whatever holds unused space.

use std::collections::BTreeSet;

use jiff::{SignedDuration, Timestamp};

use super::candidate::Hop;
use super::observations::{Observation, PODS, gather, labels, lately, logged, of_controller};
use crate::check::{Finding, Place, Source};
use crate::cluster::rook::operator::{OPERATOR, operator_log};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Select};
use crate::log_lines::is_fault;
use crate::objects::kube::Deployment;
use crate::state::State;

/// Messages about the volumes that a finding names, about slow daemons, and about unreclaimed space.
pub(super) fn of(facts: &Facts<'_>, state: State, finding: &Finding) -> Result<Vec<Observation>, Gap> {
    let of_state = match state {
        // Ceph has measured the disk of a running mon, whose log is about other things.
        State::MonStore if finding.claim.is_some() && finding.evidence.iter().all(|it| it.source().is_ceph()) => {
            Ok(Vec::new())
        }
        // The mon has told on its socket whose store it has.
        State::MonStore
            if finding.evidence.first().is_some_and(|it| matches!(it.source(), Source::AdminSocket { .. })) =>
        {
            Ok(Vec::new())
        }
        State::Requests | State::MonStore => of_daemons(facts, finding),
        State::Space | State::PoolSpace => of_trash(facts),
        _ => Ok(Vec::new()),
    };
    let said = gather([of_volumes(facts, finding), of_state])?;
    Ok(said.into_iter().map(|observation| observation.at(Hop::Next)).collect())
}

/// Programs log `see kube-ovn-controller logs to find errors`. Such names are Deployments or DaemonSets, and their pods'
/// recent logs are read; for a Deployment all pods, since only one is the leader.
pub(super) fn of_named_logs(
    facts: &Facts<'_>,
    finding: &Finding,
    observations: &[Observation],
) -> Result<Vec<Observation>, Gap> {
    let named: BTreeSet<&str> =
        observations.iter().filter_map(|observation| named_log(&observation.evidence.excerpt)).collect();
    gather(named.into_iter().take(PODS).map(|name| {
        let deployments: &[Deployment] = facts.list(None, Select::field(format!("metadata.name={name}")))?;
        let (ns, selector, template, node) = match deployments.first() {
            Some(it) => (&it.metadata.namespace, labels(&it.spec.selector.match_labels), &it.spec.template, None),
            None => match facts.daemon_sets()?.iter().find(|it| it.metadata.name == name) {
                Some(it) => {
                    let node = finding.at.iter().find_map(Place::as_node);
                    (&it.metadata.namespace, it.pod_labels(), &it.spec.template, node)
                }
                None => return Ok(Vec::new()),
            },
        };
        let Some(container) = template.spec.containers.first() else { return Ok(Vec::new()) };
        let rows = facts.pods_where(ns, &selector)?;
        let near = rows.iter().filter(|row| !row.is_replaced() && node.is_none_or(|node| row.node == node));
        gather(near.map(|row| {
            let log = facts.log(ns, &row.name, &container.name)?;
            let said = logged(lately(log), ns, &row.name, &container.name);
            Ok(said.into_iter().map(|observation| observation.at(Hop::Next)).collect())
        }))
    }))
}

/// The program whose log a message sends to: `see x-y logs`, `check the x-y pod log`, `see the logs of x-y`.
fn named_log(message: &str) -> Option<&str> {
    const SENDS: &[&str] = &["see", "check", "read", "inspect", "view", "consult"];
    const BETWEEN: &[&str] = &["the", "of", "from", "for", "in", "pod", "pods", "container", "deployment"];
    let trimmed = |word| str::trim_matches(word, |c: char| !c.is_ascii_alphanumeric());
    let words: Vec<&str> = message.split_whitespace().map(trimmed).collect();
    let is_between = |word: &&&str| BETWEEN.contains(*word);
    let mut logs = words.iter().enumerate().filter(|(_, word)| ["log", "logs"].contains(*word));
    logs.find_map(|(at, _)| {
        let (before, after) = (&words[..at], words.get(at + 1..).unwrap_or_default());
        let is_after = after.first().is_some_and(|word| ["of", "from", "for"].contains(word));
        let name = if is_after {
            after.iter().find(|word| !is_between(word))
        } else {
            before.iter().rev().find(|word| !is_between(word))
        };
        let name = name.copied().filter(|name| is_name(name))?;
        let sends = before.iter().rev().filter(|word| **word != name && !is_between(word)).take(1);
        sends.last().filter(|word| SENDS.contains(&word.to_lowercase().as_str())).map(|_| name)
    })
}

/// Program names have a hyphen; ordinary words usually do not.
fn is_name(word: &str) -> bool {
    let is_letter = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    word.contains('-') && word.bytes().all(is_letter)
}

/// Faults of the operator and of the driver's controller in which the volume of a finding is named.
fn of_volumes(facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Observation>, Gap> {
    let ids: BTreeSet<&str> = finding.evidence.iter().flat_map(|evidence| volumes(&evidence.excerpt)).collect();
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    let names_one = |text: &str| ids.iter().any(|id| text.contains(id));
    let of_operator = operator_log(facts).and_then(|found| {
        let Some((pod, log)) = found else { return Ok(Vec::new()) };
        let faults = lately(log).filter(|line| is_fault(&line.text) && names_one(&line.text));
        Ok(logged(faults, &facts.cluster()?.operator_ns, &pod.name, OPERATOR))
    });
    let drivers = finding.objects.iter().filter(|object| object.kind == "CSIDriver").take(1);
    let of_drivers = drivers.map(|driver| {
        let mut said = of_controller(facts, &driver.name)?;
        said.retain(|observation| names_one(&observation.evidence.excerpt));
        Ok(said)
    });
    gather([of_operator].into_iter().chain(of_drivers))
}

/// `csi-vol-<uuid>`, an image or subvolume, and `pvc-<uuid>`, a PersistentVolume.
fn volumes(text: &str) -> impl Iterator<Item = &str> {
    const UUID: usize = 36;
    let is_uuid = |text: &str| {
        text.len() == UUID
            && text.bytes().filter(|byte| *byte == b'-').count() == 4
            && !text.contains(|c: char| !(c.is_ascii_hexdigit() || c == '-'))
    };
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    words.filter(move |word| ["csi-vol-", "pvc-"].iter().any(|kind| word.strip_prefix(kind).is_some_and(is_uuid)))
}

/// Recent logs of daemons with waiting requests, and of etcd if it writes to the same slow disk as monitors.
fn of_daemons(facts: &Facts<'_>, finding: &Finding) -> Result<Vec<Observation>, Gap> {
    let ids = |kind| finding.at.iter().filter_map(move |place| place.as_daemon(kind));
    let of_osds = ids("osd").take(PODS).map(|id| {
        let row = facts.osd_pods()?.iter().find(|row| row.is_of_deployment(&format!("rook-ceph-osd-{id}")));
        let Some(row) = row else { return Ok(Vec::new()) };
        Ok(logged(lately(facts.log(&row.ns, &row.name, "osd")?), &row.ns, &row.name, "osd"))
    });
    gather(of_osds.chain([of_monitors(facts, &Vec::from_iter(ids("mon")))]))
}

fn of_monitors(facts: &Facts<'_>, mons: &[&str]) -> Result<Vec<Observation>, Gap> {
    if mons.is_empty() {
        return Ok(Vec::new());
    }
    let is_named = |row: &&PodRow| mons.iter().any(|id| row.is_of_deployment(&format!("rook-ceph-mon-{id}")));
    let rows: Vec<&PodRow> = facts.mon_pods()?.iter().filter(is_named).take(PODS).collect();
    let etcd = facts.pods_where("kube-system", "component=etcd")?;
    let logs = facts.each(rows.iter().copied(), |facts, row| facts.log(&row.ns, &row.name, "mon"))?;
    let etcds = facts.each(etcd.iter(), |facts, row| facts.log("kube-system", &row.name, "etcd"))?;
    let elections: Vec<Timestamp> = logs.seen.iter().flat_map(|(_, log)| elections(log)).collect();
    let of_mons = logs.seen.iter().flat_map(|(row, log)| logged(lately(log), &row.ns, &row.name, "mon"));
    let of_etcd = etcds.seen.iter().flat_map(|(row, log)| {
        let slow: Vec<&LogLine> = log.lines.iter().filter(|line| line.text.contains("slow disk")).collect();
        let is_near = rows.iter().any(|mon| !mon.node.is_empty() && mon.node == row.node);
        let newest = slow.last().copied().filter(|_| is_near || go_together(&elections, &slow));
        logged(newest, "kube-system", &row.name, "etcd")
    });
    Ok(of_etcd.chain(of_mons).collect())
}

/// When a monitor missed its leader.
fn elections(log: &Log) -> impl Iterator<Item = Timestamp> {
    log.lines
        .iter()
        .filter(|line| line.text.contains("lease_timeout -- calling new election"))
        .filter_map(|line| line.at)
}

/// Whether monitors on other nodes suffer whenever etcd does: then their machines share a disk. Once may be chance.
fn go_together(elections: &[Timestamp], slow: &[&LogLine]) -> bool {
    const AT_ONCE: SignedDuration = SignedDuration::from_secs(30);
    const TIMES: usize = 2;
    let with_etcd = elections
        .iter()
        .filter(|at| slow.iter().filter_map(|line| line.at).any(|slow| at.duration_since(slow).abs() <= AT_ONCE));
    let minutes: BTreeSet<i64> = with_etcd.map(|at| at.as_second() / 60).collect();
    minutes.len() >= TIMES
}

/// Why the mgr cannot remove deleted images, which go on to take space.
fn of_trash(facts: &Facts<'_>) -> Result<Vec<Observation>, Gap> {
    let rows = facts.mgr_pods()?.iter().filter(|row| !row.is_replaced()).take(PODS);
    gather(rows.map(|row| {
        let is_reported = |line: &&LogLine| line.text.contains("[rbd_support ERROR") && line.text.contains("trash");
        Ok(logged(lately(facts.log(&row.ns, &row.name, "mgr")?).filter(is_reported), &row.ns, &row.name, "mgr"))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_names_the_log_to_read() {
        for (message, name) in [
            (
                "no address allocated to pod a, please see kube-ovn-controller logs to find errors'",
                Some("kube-ovn-controller"),
            ),
            ("it failed; see the logs of csi-operator.", Some("csi-operator")),
            ("Check the 'rook-ceph-operator' pod log", Some("rook-ceph-operator")),
            ("check logs for details", None),
            ("the kube-ovn-controller logs are large", None),
            ("see the documentation of kube-ovn", None),
        ] {
            assert_eq!(named_log(message), name, "{message}");
        }
    }

    #[test]
    fn a_volume_is_known_by_its_number() {
        let id = "31851e1c-365d-4f9e-a492-c39f711d358b";
        let text = format!("rbd image kube-rbd/csi-vol-{id} is still being used by pvc-7, pod pvc-{id}: csi-vol-x");
        assert_eq!(volumes(&text).collect::<Vec<_>>(), [format!("csi-vol-{id}"), format!("pvc-{id}")]);
    }

    #[test]
    fn two_that_suffer_together_share_a_disk() {
        let at = |text: &str| text.parse::<Timestamp>().unwrap();
        let slow = ["2025-07-03T11:27:34Z", "2025-07-03T11:46:34Z"];
        let slow = slow.map(|time| LogLine { at: Some(at(time)), text: "slow disk".into() });
        let slow: Vec<&LogLine> = slow.iter().collect();
        assert!(go_together(&[at("2025-07-03T11:27:40Z"), at("2025-07-03T11:46:39Z")], &slow));
        assert!(!go_together(&[at("2025-07-03T11:27:40Z"), at("2025-07-03T11:27:41Z")], &slow));
        assert!(!go_together(&[at("2025-07-03T11:30:40Z"), at("2025-07-03T11:50:39Z")], &slow));
    }
}
