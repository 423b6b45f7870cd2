use super::severity_of_one;
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, Place, Remedy, quote};
use crate::cluster::ceph::health::refuses_key;
use crate::cluster::mon::{Mon, daemon, deployment, flag, mons, own};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, LogLine, MonPod, Settled, both};
use crate::objects::kube::Pod;
use crate::objects::rook::CephCluster;
use crate::route::mon::exits::failed_with;
use crate::say;
use crate::shell::{Command, quoted};
use crate::time;
use crate::time::older;

check! {
    /// # What it finds
    /// A mon's data directory belongs to an earlier or different Ceph cluster.
    ///
    /// # What it looks at
    /// Monitors whose data directory belongs to another Ceph cluster: one that exits with `The keyring does not match
    /// the existing keyring` or `cluster_uuid file exists with value`, and one that runs outside the quorum and whose
    /// admin socket reports a monmap with a different fsid from the `--fsid` that Rook starts it with. In a new cluster
    /// that does not respond: one that has a different `client.admin` key from the one the operator uses.
    ///
    /// # Why it matters
    /// On its first start, a monitor leaves a non-empty directory as it is. So after a cluster is deleted and
    /// recreated, the monitors look for the members of the old one: they never join, and the new cluster gets no
    /// further. If the directory is the right one, the Secret `rook-ceph-mon` is wrong, and deleting data would destroy
    /// the cluster.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> exec <pod> -c mon -- ceph --admin-daemon /run/ceph/ceph-mon.<id>.asok mon_status`: compare
    /// `monmap.fsid` with `--fsid` in the pod's arguments.
    ///
    /// # Fix
    /// If the other mons have quorum, rename this mon's directory and restart it: it copies the store from them.
    /// Otherwise first find out which cluster is wanted. If it is the one that the data belongs to, restore its Secret
    /// `rook-ceph-mon` and ConfigMap `rook-ceph-mon-endpoints`. If it is the new one, rename the directories of the mons
    /// in `dataDirHostPath`. Delete nothing.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-common-issues, "Failing mon pod"; Storage-Configuration/ceph-teardown; Ceph: ceph_mon.cc.
    "MON005" "mon-stale-store" Mon,
    needs: [Discovery, CephClusters, MonPods, MgrPods, CephStatus, MonSockets, Objects, Logs],
    breaks: MonStore,
}

/// Monitor or startup errors when its directory holds foreign data.
const FOREIGN: &[&str] = &["keyring does not match the existing keyring", "cluster_uuid file exists with value"];

const REFUSED: &str = "unexpected key";
/// The container that creates a new monitor's store, and its message for an existing one.
const MAKES_STORE: &str = "init-mon-fs";
const NOT_EMPTY: &str = "already exists and is not empty";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let cluster = facts.ceph_cluster()?;
    let ((status, mons), (ended, mgrs)) =
        both(both(facts.ceph_status().settled(), mons(facts)), both(failed_with(facts, FOREIGN), facts.mgr_pods()))?;
    // If Ceph does not respond, query every monitor.
    let inside = status.as_ref().map_or(&[][..], |status| &status.quorum_names);
    let outside = || mons.iter().filter(|mon| mon.runs() && !inside.iter().any(|id| id == mon.id));
    let strangers = facts.each(outside(), |facts, mon| stranger(facts, mon));
    // In a cluster that ever worked it is a client with the key of before a rotation.
    let is_refused = status.as_ref().is_err_and(|unknown| refuses_key(&unknown.why));
    let new = outside().filter(|_| status.is_err() && mgrs.is_empty());
    let (strangers, refusing) = both(strangers, facts.each(new, |facts, mon| refusing(facts, mon, is_refused)))?;
    let finding = |mon: &Mon<'_>, pod, evidence| finding(cluster, mon, pod, evidence, !inside.is_empty());
    let ends = ended.seen.iter().map(|(failed, words)| finding(&failed.mon, failed.pod, words.clone()));
    let others = strangers.seen.into_iter().chain(refusing.seen);
    let others = others.filter_map(|(mon, (pod, told))| Some(finding(mon, pod, told?)));
    let mut findings: Vec<Finding> = ends.chain(others).collect();
    findings.dedup_by(|one, other| one.objects == other.objects);
    Ok(Answered::judged(findings).blind(ended.blind).blind(strangers.blind).blind(refusing.blind))
}

/// The pod of a monitor, and what shows that it refuses the operator's key, as it holds that of another cluster.
fn refusing<'s>(facts: &Facts<'s>, mon: &Mon<'_>, is_refused: bool) -> Result<(&'s Pod, Option<Evidence>), Gap> {
    let PodRow { ns, name, restarts, .. } = mon.pod;
    let [log, made] = ["mon", MAKES_STORE].map(|container| facts.log(ns, name, container).settled());
    let ((log, made), pod) = both(both(log, made), facts.pod(ns, name))?;
    let refuses = |line: &&LogLine| line.text.contains("cephx server client.admin:") && line.text.contains(REFUSED);
    let refusal = log.ok().and_then(|log| Some(Evidence::log(ns, name, "mon", log.lines.iter().rfind(refuses)?)));
    // A store that was there before the first start of a monitor, in a cluster that then does not go on.
    let is_old = is_refused && *restarts == 0 && older(facts, pod.status.start_time, time::STAGE);
    Ok((pod, refusal.or_else(|| quote(ns, name, MAKES_STORE, made.ok().filter(|_| is_old)?, &[NOT_EMPTY]))))
}

/// The pod of a monitor, and what it says on its socket, if that is a map of another cluster.
fn stranger<'s>(facts: &Facts<'s>, mon: &Mon<'_>) -> Result<(&'s Pod, Option<Evidence>), Gap> {
    let socket = facts.mon_socket(&MonPod { id: mon.id, pod: &mon.pod.name });
    let (status, pod) = both(socket, facts.pod(&mon.pod.ns, &mon.pod.name))?;
    let theirs = &status.monmap.fsid;
    let ours = flag(&pod.spec, "--fsid").filter(|ours| !theirs.is_empty() && ours != theirs);
    let told =
        ours.map(|ours| format!("state {}, monmap.fsid {theirs}; it was started with --fsid={ours}", status.state));
    Ok((pod, told.map(|told| Evidence::socket(&format!("mon.{}", mon.id), "mon_status", told))))
}

fn finding(cluster: &CephCluster, mon: &Mon<'_>, pod: &Pod, evidence: Evidence, has_quorum: bool) -> Finding {
    let ns = &cluster.metadata.namespace;
    let path = pod.spec.volumes.iter().filter(|volume| volume.name == "ceph-daemon-data");
    let path = path.filter_map(|volume| volume.host_path.as_ref()).map(|path| path.path.as_str()).next();
    let place = match path {
        Some(path) => say!("{} on node {}", path, mon.pod.node),
        None => say!("its volume (currently on node {})", mon.pod.node),
    };
    let summary = say!("mon.{} finds another cluster's data in {}", mon.id, place);
    let remedy = Remedy::proved(match has_quorum {
        true => say!(
            "move that data aside and restart mon.{}: it copies the store from the mons that have quorum. Delete nothing, as the other cluster may need its data",
            mon.id
        ),
        false => say!(
            "first find out which cluster you need, and delete nothing. If it is the one this data belongs to, restore its Secret rook-ceph-mon and ConfigMap rook-ceph-mon-endpoints. If it is the new one, move the data aside, in dataDirHostPath of each mon's node, and restart the mons"
        ),
    });
    let remedy = path.into_iter().fold(remedy, |remedy, path| {
        let aside =
            Command::destroys(format!("mv -T {} {}", quoted(path), quoted(&format!("{path}.old")))).on(&mon.pod.node);
        remedy
            .step(aside.when("only if the earlier cluster is not needed"))
            .step(Command::from(Mutation::Restart(Object::pod(ns, &mon.pod.name))).when_done("when it is moved"))
    });

    Finding::new(severity_of_one(cluster), deployment(ns, mon.id), summary, remedy)
        .at([daemon(mon.id), Place::node(&mon.pod.node)])
        .evidence([evidence, Evidence::pod_row(mon.pod, ns)])
}
