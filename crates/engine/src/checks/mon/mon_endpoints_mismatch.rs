mod numbers;
mod service;

use std::collections::{BTreeMap, BTreeSet};

use self::numbers::{index, too_low};
use super::rewrite;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::mon::{ENDPOINTS, Quorum, by_id, daemon, existed, failing_over, is_new, list, mons, own, quorum};
use crate::cluster::names::grouped;
use crate::facts::{Cluster, Facts, Gap, Select, Settled, Unknown, both, kinds, known, masked};
use crate::objects::address::is_masked;
use crate::objects::ceph::{Mon as MapMon, host};
use crate::objects::kube::{ConfigMap, Deployment, Service};
use crate::objects::rook::CephCluster;
use crate::route::mon::service::same;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The mon endpoints ConfigMap, the monmap and the mon Services disagree.
    ///
    /// # What it looks at
    /// Four lists of monitors that must agree: `data` in ConfigMap `rook-ceph-mon-endpoints`, Ceph's monmap, the
    /// Services `rook-ceph-mon-<id>` (not on the host network, nor with exported Services), and `maxMonId`, which must
    /// not be below the highest letter in use; and two monitors with the same address. Gaps in the letters are left by
    /// failovers. For twenty minutes after a monitor is added, the lists may differ in the one that joins and the one that
    /// leaves. They are not compared in a cluster that has not yet formed its first quorum.
    ///
    /// # Why it matters
    /// The monmap holds addresses, not names: a Service that was deleted and recreated has a different address, which
    /// no daemon uses. The operator, new daemons and CSI take their addresses from the ConfigMap; Rook removes and
    /// replaces monitors based on it. Rook raises a `maxMonId` that is too low when it loads the list, so that is a
    /// note, unless a canary shows that Rook is reusing the name of an existing monitor. An external monitor that is not listed in the CephCluster's `mon.externalMonIDs` counts as unknown, and
    /// Rook removes it from the quorum.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get configmap rook-ceph-mon-endpoints -o yaml`, `kubectl -n <ns> get svc -l app=rook-ceph-mon` and
    /// `ceph mon dump`.
    ///
    /// # Fix
    /// The monmap is authoritative as long as it has a quorum. Recreate a lost Service with the monmap's address in
    /// `spec.clusterIP`, or fail that monitor over; with the operator stopped, correct the ConfigMap to match the
    /// monmap, then start the operator again. Never change the monmap to match the ConfigMap.
    ///
    /// # References
    /// Rook: Troubleshooting/disaster-recovery; pkg/operator/ceph/cluster/mon/mon.go and health.go.
    "MON007" "mon-endpoints-mismatch" Mon,
    needs: [
        Discovery, CephClusters, MonDeployments, CephStatus, QuorumStatus, MonPods, MonSockets, Nodes, Objects,
    ],
    breaks: MonList,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    own(facts)?;
    let cluster = facts.ceph_cluster()?;
    let ns = &cluster.metadata.namespace;
    let (deployments, map) = both(facts.mon_deployments(), facts.object::<ConfigMap>(ns, ENDPOINTS))?;
    let deployments = by_id(deployments);
    if !existed(cluster) || cluster.metadata.deletion_timestamp.is_some() {
        return Ok(Answered::passed());
    }
    let Some(map) = map else {
        let gone = (!deployments.is_empty()).then(|| gone(ns, deployments.keys().copied()));
        return Ok(Answered::judged(gone.into_iter().collect()));
    };
    let services = facts.list::<Service>(Some(ns), Select::all());
    let (services, monmap) = both(services.settled(), monmap(facts))?;
    let text = map.data.get("data").map_or("", String::as_str);
    let mut listed: Vec<(&str, &str)> = text.split(',').filter_map(|mon| mon.trim().split_once('=')).collect();
    let elsewhere = elsewhere(cluster, map);
    let members = monmap.as_ref().copied().unwrap_or_default();
    let replaced = being_replaced(facts, &deployments, map, (&listed, members));
    let ours = |id: &str| !elsewhere.contains(id) && !replaced.contains(&id);
    listed.retain(|(id, _)| ours(id));
    let object = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
    let too_low = |is_list_right| too_low(facts, &object, map, &listed, is_list_right);
    // The listed names are still known.
    if listed.iter().any(|(_, address)| is_masked(address)) {
        return Ok(Answered::judged(Vec::from_iter(too_low(false)?)).blind([masked(kinds::CONFIG_MAP, ns, ENDPOINTS)]));
    }
    let mut findings = Vec::from_iter(twice(facts, &object, text, &listed)?);
    let (mut gaps, has_monmap) = (Vec::new(), monmap.is_ok());
    match monmap {
        Ok(monmap) => {
            let monmap: Vec<&MapMon> = monmap.iter().filter(|mon| ours(&mon.name)).collect();
            findings.extend(differing(facts.cluster()?, &object, text, &listed, &monmap));
        }
        Err(unknown) => gaps.extend(unknown),
    }
    findings.splice(..0, too_low(has_monmap && findings.is_empty() && replaced.is_empty())?);
    if known(services, &mut gaps).is_some() {
        for (id, address) in &listed {
            findings.extend(service::finding(facts, id, address)?);
        }
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// The quorum's monmap, or the newest that a monitor reports on its socket.
fn monmap<'s>(facts: &Facts<'s>) -> Result<Result<&'s [MapMon], Vec<Unknown>>, Gap> {
    Ok(match quorum(facts)? {
        Quorum::Holds { map: Some(map), .. } => Ok(map),
        Quorum::Holds { map: None, .. } => {
            facts.quorum_status().settled()?.map(|it| &it.monmap.mons[..]).map_err(|it| vec![it])
        }
        Quorum::Lost(lost) => Ok(lost.monmap),
        Quorum::Open(gaps) => Err(gaps),
    })
}

/// Monitors that Rook does not run, or that move between nodes by other means.
fn elsewhere<'c>(cluster: &'c CephCluster, map: &'c ConfigMap) -> BTreeSet<&'c str> {
    let mon = &cluster.spec.mon;
    let noted = map.data.get("externalMons").map_or("", String::as_str).split(',').map(str::trim);
    let asked = mon.external_mon_ids.iter().map(String::as_str);
    asked.chain(noted).chain([mon.floating_mon.name.as_str()]).filter(|id| !id.is_empty()).collect()
}

/// The monitors that a failover adds or removes. Rook lists the new one, under the next name, before it creates its Deployment.
/// It removes the old one from the monmap, then from the list, and deletes its Deployment last.
fn being_replaced<'m>(
    facts: &Facts<'_>,
    deployments: &BTreeMap<&str, &Deployment>,
    map: &ConfigMap,
    (listed, monmap): (&[(&'m str, &str)], &'m [MapMon]),
) -> Vec<&'m str> {
    if !failing_over(facts, deployments) {
        return Vec::new();
    }
    let is_out = |id: &str| map.data.get("outOfQuorum").is_some_and(|all| all.split(',').any(|it| it.trim() == id));
    let is_moving = |id: &&str| match deployments.get(id) {
        None => deployments.keys().all(|it| index(it) < index(id)),
        Some(it) if is_new(facts, it) => monmap.iter().all(|mon| mon.name != *id),
        Some(it) => it.spec.replicas == Some(0) || is_out(id),
    };
    listed.iter().map(|(id, _)| *id).chain(monmap.iter().map(|mon| mon.name.as_str())).filter(is_moving).collect()
}

fn remedy() -> Remedy {
    Remedy::proved(say!(
        "with quorum, the monmap is authoritative: scale the operator to 0, back up the ConfigMap, fix it to match the monmap, and start the operator again. If a listed monitor is not needed, let the operator remove it. Never change the monmap to match the ConfigMap"
    ))
}

fn gone<'i>(ns: &str, ids: impl Iterator<Item = &'i str> + Clone) -> Finding {
    let object = ObjectRef::new(kinds::CONFIG_MAP, ns, ENDPOINTS);
    let summary = say!("ConfigMap {} does not exist, though monitors do ({})", ENDPOINTS, list(ids.clone()));
    let remedy = Remedy::proved(say!("restore the ConfigMap from a backup, or rebuild data, mapping and maxMonId from the monmap; do not restart the operator before that"))
        .step(Command::changes(format!("kubectl -n {ns} create -f <backup of the ConfigMap>")).when("if a backup lists these monitors"));
    let evidence = Evidence::field(&object, "metadata", "not found");
    Finding::warning(object, summary, remedy).at(ids.map(daemon)).evidence([evidence])
}

/// Two monitors with one address, usually because the operator was stopped while replacing one with the other.
fn twice(facts: &Facts<'_>, object: &ObjectRef, text: &str, listed: &[(&str, &str)]) -> Result<Option<Finding>, Gap> {
    let by_address = grouped(listed.iter().map(|(id, address)| (*address, *id)));
    let Some((address, ids)) = by_address.into_iter().find(|(_, ids)| ids.len() > 1) else { return Ok(None) };
    let summary = say!(
        "{} are listed with the same address, {}, and Ceph programs abort when they read such a list",
        list(ids.iter().copied()),
        address
    );
    let running = mons(facts).settled()?.unwrap_or_default();
    let (runs, surplus): (Vec<&str>, Vec<&str>) =
        ids.iter().partition(|id| running.iter().any(|mon| mon.id == **id && mon.runs()));
    let remedy = match (runs.as_slice(), surplus.as_slice()) {
        ([_], [surplus]) => without(facts.cluster()?, surplus, text),
        _ => remedy(),
    };
    let seen = Evidence::field(object, "data.data", format!("{address} for {}", ids.join(" and ")));
    let finding = Finding::warning(object.clone(), summary, remedy).detail("address");
    Ok(Some(finding.at(ids.iter().map(|id| daemon(id))).evidence([seen])))
}

/// Takes a monitor that does not run out of the list, which only the operator writes while it runs.
fn without(cluster: &Cluster, surplus: &str, text: &str) -> Remedy {
    let left = text.split(',').filter(|mon| mon.trim().split_once('=').is_none_or(|(id, _)| id != surplus));
    let remedy = Remedy::proved(say!(
        "stop the operator, remove mon.{}, which is not running, from ConfigMap {}, and start the operator again; it deletes what is left of that monitor",
        surplus,
        ENDPOINTS
    ));
    remedy.steps(rewrite(cluster, "data", &left.collect::<Vec<_>>().join(",")))
}

/// The list as the monmap has it, with the monitors that others run. Rook lists the old port where a monitor has both.
fn by_monmap(text: &str, listed: &[(&str, &str)], monmap: &[&MapMon]) -> Option<String> {
    let entry = |mon: &&MapMon| {
        let address = mon.public_addrs.addrvec.iter().min_by_key(|address| &address.kind)?;
        (!is_masked(&address.addr)).then(|| format!("{}={}", mon.name, address.addr))
    };
    let is_foreign = |mon: &&str| mon.split_once('=').is_some_and(|mon| !listed.contains(&mon));
    let foreign = text.split(',').map(str::trim).filter(is_foreign).map(|mon| Some(mon.to_owned()));
    let all: Vec<String> = monmap.iter().map(entry).chain(foreign).collect::<Option<_>>()?;
    (!monmap.is_empty()).then(|| all.join(","))
}

/// The ConfigMap against the monmap: who is in one only, and whose address differs.
fn differing(
    cluster: &Cluster,
    object: &ObjectRef,
    text: &str,
    listed: &[(&str, &str)],
    monmap: &[&MapMon],
) -> Option<Finding> {
    let mut ids: BTreeSet<&str> = BTreeSet::new();
    let mut what = Vec::new();
    for (id, address) in listed {
        match monmap.iter().find(|mon| mon.name == *id) {
            None => what.push(say!("mon.{} is not in the monmap", id)),
            Some(mon) if is_unknown(mon) || knows(mon, address) => continue,
            Some(mon) => what.push(say!("mon.{} is {} here and {} in the monmap", id, address, addresses(mon))),
        }
        ids.insert(id);
    }
    for mon in monmap.iter().filter(|mon| listed.iter().all(|(id, _)| mon.name != *id)) {
        what.push(say!("mon.{} is only in the monmap", mon.name));
        ids.insert(&mon.name);
    }
    if what.is_empty() {
        return None;
    }
    let map: Vec<String> = monmap.iter().map(|mon| format!("{}={}", mon.name, addresses(mon))).collect();
    let summary = say!("ConfigMap {} and the monmap disagree: {}", ENDPOINTS, crate::lang::listed(what));
    let remedy = by_monmap(text, listed, monmap).into_iter().fold(remedy(), |remedy, list| {
        let [backup, stop, patch, start] = rewrite(cluster, "data", &list);
        remedy.steps([
            backup.when("with a quorum"),
            stop.after_that(),
            patch.next_when("then, with mapping and maxMonId covering these monitors"),
            start.after_that(),
        ])
    });
    let finding = Finding::warning(object.clone(), summary, remedy).detail("monmap").at(ids.into_iter().map(daemon));
    Some(finding.evidence([Evidence::field(object, "data.data", text), Evidence::ceph("quorum_status", map.join(" "))]))
}

fn is_unknown(mon: &MapMon) -> bool {
    mon.public_addrs.addrvec.iter().all(|address| is_masked(&address.addr))
}

fn knows(mon: &MapMon, address: &str) -> bool {
    mon.public_addrs.addrvec.iter().any(|it| same(it.host(), host(address)))
}

fn addresses(mon: &MapMon) -> String {
    mon.public_addrs.addrvec.iter().map(|address| address.addr.as_str()).collect::<Vec<_>>().join(",")
}
