use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Source, Text};
use crate::cluster::ceph::health::{raised, unless_muted};
use crate::cluster::mon::{list, majority};
use crate::cure::commands::ceph_call;
use crate::facts::{Cluster, Facts, Gap, both};
use crate::hazard::Hazard;
use crate::objects::ceph::{Addresses, Health, HealthCheck, Osd, OsdDump, QuorumStatus, TimeSync};
use crate::say;
use crate::shell::{Command, Effect, quoted};

check! {
    /// # What it finds
    /// An external cluster has too few mons, or mons out of quorum.
    ///
    /// # What it looks at
    /// What an external Ceph cluster needs where it runs, such as on Proxmox VE: quorum, synchronized clocks, low
    /// latency, separate networks, an order for starting and for removing nodes. Each requirement is *observed* (from
    /// `ceph health detail`, `quorum_status`, `time-sync-status` and `osd dump`), *hinted*, or *not observable from
    /// here*, with what to run on a host there. Beyond that list, which is informational: monitors that are out of
    /// quorum, and only one or two monitors for three or more hosts. Clocks, slow heartbeats, flags and lost OSDs have
    /// their own checks.
    ///
    /// # Why it matters
    /// Nothing here can be healthier than the provider. Proxmox VE has a second quorum, corosync's, which Ceph knows
    /// nothing about: without it `/etc/pve` is read-only and no guest starts. It needs latency below 5 ms, so storage
    /// traffic on its network can take whole hosts down.
    ///
    /// # Confirm by hand
    /// On a host of the provider: `pvecm status`, `corosync-cfgtool -s`, `chronyc tracking`, `ceph -s`.
    ///
    /// # Fix
    /// Never run `pvecm expected 1` while the other side may be alive: both would then write. Destroying an OSD erases
    /// its data, so the other nodes must first hold every replica. Remove a node in this order: move the guests off,
    /// OSDs out and `active+clean`, destroy its OSDs, monitor and mgr, power off, `pvecm delnode`; it must never boot
    /// again as it is. A node that was only cut off still has the keys and can reach the storage. Cold start: network
    /// and time, corosync quorum, monitors, mgr, OSDs, PGs active, MDS, and only then their consumers.
    ///
    /// # References
    /// Proxmox VE: administration guide, "Cluster Manager" and "Deploy Hyper-Converged Ceph Cluster"; Rook:
    /// CRDs/Cluster/external-cluster.
    "EXT005" "provider-needs" Ext,
    needs: [CephHealth, QuorumStatus, TimeSync, OsdDump],
    breaks: InQuorum,
}

/// Corosync's tolerance, in seconds.
const LATENCY: f64 = 0.005;

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if !cluster.external {
        return Err(super::not_external());
    }
    let maps = both(facts.quorum_status(), facts.osd_dump());
    let ((quorum, dump), (health, sync)) = both(maps, both(facts.ceph_health(), facts.time_sync()))?;
    let mut findings = vec![needs(cluster, health, quorum, sync, dump)];
    findings.extend(health.checks.get("MON_DOWN").map(|down| out_of_quorum(cluster, quorum, down)));
    findings.extend(too_few(cluster, quorum, hosts(&dump.osds).len()));
    Ok(Answered::judged(findings))
}

/// How a need is known.
const OBSERVED: &str = "observed";
const HINTED: &str = "hinted";
const THERE: &str = "not observable from here";

fn needs(cluster: &Cluster, health: &Health, quorum: &QuorumStatus, sync: &TimeSync, dump: &OsdDump) -> Finding {
    let there = |text: &str| (THERE, text.to_owned());
    let all = [
        ("quorum of the monitors", (OBSERVED, monitors(quorum).english())),
        (
            "quorum of corosync",
            there("run `pvecm status` on a host; never `pvecm expected 1` while the other side may live"),
        ),
        ("clocks", (OBSERVED, clocks(sync))),
        ("latency", (OBSERVED, latency(sync))),
        ("separate networks", (OBSERVED, networks(&dump.osds))),
        ("network of corosync", there("run `corosync-cfgtool -s` on a host: it should not share a link with storage")),
        ("cold start", cold_start(health)),
        ("removal of nodes", removal(health)),
    ];
    let count = |how: &str| all.iter().filter(|(_, (known, _))| *known == how).count();
    let summary = say!(
        "the provider's own requirements: {} observed, {} hinted, {} visible only on its hosts",
        count(OBSERVED),
        count(HINTED),
        count(THERE)
    );
    let remedy = Remedy::advice(say!("run these on a provider host if it is Proxmox VE; a removed node must never boot again as it was, and a node that is merely cut off keeps its keys and its path to the storage"))
        .step(Command::reads("pvecm status").on_external_ceph())
        .step(Command::reads("corosync-cfgtool -s").on_external_ceph())
        .step(Command::reads("chronyc tracking").on_external_ceph());
    let evidence = all.map(|(what, (known, text))| {
        Evidence::new(Source::Other(&format!("need of the provider: {what}")), known, text)
    });
    Finding::info(ObjectRef::cluster(cluster), summary, remedy).detail("needs").evidence(evidence)
}

/// The monitors of the map that are not in the quorum.
fn outside(quorum: &QuorumStatus) -> Vec<&str> {
    let names = quorum.monmap.mons.iter().map(|mon| mon.name.as_str());
    names.filter(|name| !quorum.quorum_names.iter().any(|inside| inside == name)).collect()
}

fn monitors(quorum: &QuorumStatus) -> Text {
    let (inside, total) = (quorum.quorum_names.len(), quorum.monmap.mons.len());
    let spare = inside.saturating_sub(majority(total));
    let names = quorum.quorum_names.join(", ");
    say!("{} of {} monitors are in quorum ({}); {} more can be lost", inside, total, names, spare)
}

fn clocks(sync: &TimeSync) -> String {
    let worst = sync.time_skew_status.values().map(|row| row.skew.abs()).fold(0.0, f64::max);
    format!("the monitors' clocks differ by {worst:.4} s at most, of 0.05 s that Ceph bears")
}

fn latency(sync: &TimeSync) -> String {
    let worst = sync.time_skew_status.values().map(|row| row.latency).fold(0.0, f64::max);
    let judged = if worst > LATENCY { "more than" } else { "within" };
    format!(
        "{:.2} ms between monitors at most, {judged} the 5 ms that corosync bears if it shares this network",
        worst * 1000.0
    )
}

/// The hosts of OSDs, by address.
fn hosts(osds: &[Osd]) -> BTreeSet<&str> {
    osds.iter().filter_map(|osd| address(&osd.public_addrs)).collect()
}

fn address(addresses: &Addresses) -> Option<&str> {
    addresses.addrvec.first().map(|address| address.host())
}

fn networks(osds: &[Osd]) -> String {
    let both = osds.iter().filter_map(|osd| Some((osd.osd, address(&osd.public_addrs)?, address(&osd.cluster_addrs)?)));
    let both: Vec<_> = both.collect();
    match (both.iter().find(|(_, public, cluster)| public == cluster), both.first()) {
        (Some((osd, one, _)), _) => {
            format!("osd.{osd} uses {one} for clients and for replication: the cluster network is not apart")
        }
        (_, Some((osd, public, cluster))) => {
            format!("clients and replication are apart (osd.{osd}: {public} and {cluster})")
        }
        _ => "there are no OSDs".to_owned(),
    }
}

fn cold_start(health: &Health) -> (&'static str, String) {
    const ORDER: &str =
        "start network and time first, then corosync's quorum, monitors, mgr, OSDs, MDS, and clients last";
    match health.checks.get("OSDMAP_FLAGS") {
        Some(it) => (HINTED, format!("{}: flags of a planned stop are to be unset in the end", it.summary.message)),
        None => (THERE, ORDER.into()),
    }
}

fn removal(health: &Health) -> (&'static str, String) {
    const LEFT: &str = "if that host was removed, its OSDs and monitor were not taken out before";
    match raised(health, &["MON_DOWN", "OSD_HOST_DOWN"]).first() {
        Some((code, it)) => (HINTED, format!("{code}: {}; {LEFT}", it.summary.message)),
        None => (THERE, "nothing that Ceph still counts is missing; compare `pvecm nodes` with `ceph osd tree`".into()),
    }
}

fn out_of_quorum(cluster: &Cluster, quorum: &QuorumStatus, down: &HealthCheck) -> Finding {
    let outside = outside(quorum);

    let who = match outside.as_slice() {
        [] => say!("a monitor"),
        outside => say!("{}", list(outside.iter().copied())),
    };
    let summary = say!("{} on the provider is out of quorum: {}", who, monitors(quorum));
    let remedy = Remedy::proved(say!(
        "bring that monitor's host back; if it was removed for good, remove the monitor on the provider while the others have quorum"
    ));
    let remedy = outside.iter().map(|id| quoted(id)).fold(remedy, |remedy, id| {
        remedy
            .step(
                Command::disrupts(format!("systemctl restart ceph-mon@{id}"))
                    .on(format!("the host of mon.{id}"))
                    .when("if its host runs (Proxmox VE, packages)"),
            )
            .step(
                ceph_call(Effect::Disrupts, cluster, &format!("mon remove {id}"))
                    .with_hazard(Hazard::LowerRedundancy)
                    .when("if its host is gone for good"),
            )
    });
    Finding::new(unless_muted(down, Severity::Warning), ObjectRef::cluster(cluster), summary, remedy)
        .detail("quorum")
        .at(outside.iter().map(|id| Place::daemon("mon", id)))
        .evidence([Evidence::ceph("health detail", format!("MON_DOWN: {}", down.summary.message))])
        .evidence(down.details().take(3).map(|detail| Evidence::ceph("health detail", detail)))
}

/// One or two monitors where there are hosts for three.
fn too_few(cluster: &Cluster, quorum: &QuorumStatus, hosts: usize) -> Option<Finding> {
    let mons = quorum.monmap.mons.len();
    if !(1..=2).contains(&mons) || hosts < 3 {
        return None;
    }
    let summary =
        say!("the provider has {} monitor(s) for {} hosts with OSDs: losing one takes the storage down", mons, hosts);
    let remedy = Remedy::advice(say!("run three monitors on the provider, on three hosts"))
        .step(Command::changes("pveceph mon create").on("a host without a monitor").when("with Proxmox VE"))
        .step(ceph_call(Effect::Changes, cluster, "orch apply mon 3").when("with cephadm"));
    let names = quorum.monmap.mons.iter().map(|mon| mon.name.as_str()).collect::<Vec<_>>().join(", ");
    let finding = Finding::warning(ObjectRef::cluster(cluster), summary, remedy).detail("monitors");
    Some(finding.evidence([Evidence::ceph("quorum_status", format!("monmap: {names}"))]))
}
