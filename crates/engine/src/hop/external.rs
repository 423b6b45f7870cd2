//! Test connections to the daemons of an external cluster. They have no pods, so their addresses come from Ceph's maps.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;

use super::Outcome;
use super::connect::{OSD_NODES, Origin, key};
use super::faults::{connects, is_lost};
use super::requester::{Requester, Role};
use crate::cluster::csi::pending_mounts::awaited_filesystems;
use crate::cluster::mon::ENDPOINTS;
use crate::facts::inspect::network::Way;
use crate::facts::{Facts, Gap, Settled, Unknown, both, known, optional};
use crate::objects::ceph::{Addresses, FsDump};
use crate::objects::kube::ConfigMap;

/// A daemon that Ceph reports as up, at one of its addresses.
pub(crate) struct Daemon {
    pub kind: &'static str,
    pub id: String,
    pub address: SocketAddr,
    /// That of an MDS.
    filesystem: Option<String>,
}

pub(crate) struct Tried<'s> {
    daemons: Vec<Daemon>,
    /// Each node with the filesystems that its pods wait for.
    awaited: BTreeSet<(&'s str, &'s str)>,
    pub origins: Vec<Origin<'s>>,
    pub unread: Vec<Unknown>,
}

/// A connection that a requester needs, and does not get.
pub(crate) struct Failure<'t, 's> {
    pub from: &'t Origin<'s>,
    pub to: &'t Daemon,
    pub result: &'s Way,
}

/// One exec in each pod.
pub(crate) fn connect<'s>(facts: &Facts<'s>, from: &[Requester<'s>]) -> Result<Tried<'s>, Gap> {
    let (aside, mut gaps) = (&facts.fresh(), Vec::new());
    let mounts = from.iter().any(|it| it.role == Role::NodePlugin);
    let awaited = if mounts { awaited_filesystems(aside).settled() } else { Ok(Ok(BTreeSet::new())) };
    let ((awaited, filesystems), pods) =
        both(both(awaited, aside.fs_dump().settled()), facts.each(from, |facts, it| it.access(facts)))?;
    let awaited = known(awaited, &mut gaps).unwrap_or_default();
    let filesystems = if awaited.is_empty() { filesystems.ok() } else { known(filesystems, &mut gaps) };
    let daemons = daemons(aside, filesystems)?;
    if let Err(Gap::Unknown(unknown)) = aside.osd_dump() {
        gaps.extend(from.iter().any(|it| it.role.daemons().contains(&"osd")).then_some(unknown));
    }
    let running = pods.seen.into_iter().filter_map(|(it, access)| Some((it, access?)));
    let results = facts.each(running, |facts, (requester, access)| {
        let needed = daemons.iter().filter(|it| requester.role.daemons().contains(&it.kind));
        facts.probe(access.pod, &access.container.name, Vec::new(), needed.map(|it| key(it.address)).collect())
    })?;
    let origins = results.seen.into_iter().map(|((requester, access), seen)| Origin {
        node: &requester.pod.node,
        access,
        seen,
        requester: Some(requester.clone()),
        is_peer: false,
    });
    Ok(Tried { origins: origins.collect(), daemons, awaited, unread: [results.blind, pods.blind, gaps].concat() })
}

/// The mons in quorum, one OSD of each host, and the MDS that hold a rank.
fn daemons(facts: &Facts<'_>, filesystems: Option<&FsDump>) -> Result<Vec<Daemon>, Gap> {
    let list = optional(facts.object::<ConfigMap>(&facts.cluster()?.ns, ENDPOINTS));
    let ((quorum, list), dump) = both(both(facts.quorum_status(), list), optional(facts.osd_dump()))?;
    let list = list.flatten().and_then(|it| it.data.get("data")).map_or("", String::as_str);
    let listed =
        BTreeSet::<SocketAddr>::from_iter(list.split(',').filter_map(|it| it.split_once('=')?.1.trim().parse().ok()));
    // A client begins at the listed address, and continues with msgr2 once it has the monmap.
    let mons = quorum.monmap.mons.iter().filter(|it| quorum.quorum.contains(&it.rank)).flat_map(|mon| {
        let all = mon.public_addrs.addrvec.iter().filter_map(|it| it.addr.parse::<SocketAddr>().ok());
        let used = all.filter(|it| listed.contains(it) || Some(*it) == preferred(&mon.public_addrs));
        used.map(|address| Daemon { kind: "mon", id: mon.name.clone(), address, filesystem: None })
    });
    let osds = dump.into_iter().flat_map(|it| &it.osds).filter(|it| it.up == 1).rev();
    let osds = BTreeMap::from_iter(osds.filter_map(|osd| {
        let address = preferred(&osd.public_addrs)?;
        Some((address.ip(), Daemon { kind: "osd", id: osd.osd.to_string(), address, filesystem: None }))
    }));
    let mds = filesystems.into_iter().flat_map(|it| &it.filesystems).flat_map(|it| {
        let active = it.mdsmap.info.values().filter(|it| it.state == "up:active");
        active.filter_map(|mds| {
            let filesystem = Some(it.mdsmap.fs_name.clone());
            Some(Daemon { kind: "mds", id: mds.name.clone(), address: preferred(&mds.addrs)?, filesystem })
        })
    });
    Ok(mons.chain(osds.into_values().take(OSD_NODES)).chain(mds).collect())
}

fn preferred(addresses: &Addresses) -> Option<SocketAddr> {
    addresses.addrvec.iter().min_by_key(|it| it.kind != "v2")?.addr.parse().ok()
}

impl Failure<'_, '_> {
    /// It connects, but full-size packets do not arrive.
    pub fn is_of_mtu(&self) -> bool {
        connects(self.result)
    }
}

impl<'s> Tried<'s> {
    /// Of the first kind of daemon that each requester does not reach.
    pub fn failures(&self) -> Vec<Failure<'_, 's>> {
        let first = |from| ["mon", "osd", "mds"].into_iter().map(|it| self.failed(from, it)).find(|it| !it.is_empty());
        self.origins.iter().filter_map(first).flatten().collect()
    }

    /// Whether all requesters reach the daemons of this kind, and the command that repeats a connection that fails.
    pub fn of_hop(&self, kind: &str) -> (Outcome, Option<String>) {
        if let Some(failure) = self.origins.iter().flat_map(|it| self.failed(it, kind)).next() {
            return (Outcome::Failed, (!failure.is_of_mtu()).then(|| failure.from.repeat(failure.result)));
        }
        let daemons = self.daemons.iter().filter(|it| it.kind == kind);
        let mut results = daemons.flat_map(|to| self.origins.iter().map(|from| from.result(to.address))).peekable();
        let has_passed = results.peek().is_some() && results.all(|it| it.is_some_and(works)) && self.unread.is_empty();
        (if has_passed { Outcome::Passed } else { Outcome::Unknown }, None)
    }

    /// Any mon will do for a client, but it needs each OSD, and each MDS of a filesystem that it waits for.
    /// A daemon that refuses alone may have just stopped.
    fn failed<'t>(&'t self, from: &'t Origin<'s>, kind: &str) -> Vec<Failure<'t, 's>> {
        let daemons = self.daemons.iter().filter(|it| it.kind == kind);
        let all = Vec::from_iter(daemons.filter_map(|to| Some((to, from.result(to.address)?))));
        let counts = |to: &Daemon, result: &Way| {
            let alike = all.iter().filter(|(other, _)| kind != "mon" || other.address.port() == to.address.port());
            let (have_all_failed, is_refused) =
                (alike.clone().all(|it| !works(it.1)), !connects(result) && !is_lost(result));
            let is_required =
                to.filesystem.as_deref().map_or(kind == "osd", |name| self.awaited.contains(&(from.node, name)));
            if is_refused { have_all_failed && alike.count() > 1 } else { have_all_failed || is_required }
        };
        let failed = all.iter().copied().filter(|(to, result)| !works(result) && counts(to, result));
        failed.map(|(to, result)| Failure { from, to, result }).collect()
    }
}

fn works(result: &Way) -> bool {
    connects(result) && (result.whole != Some(false) || result.fits == 0)
}
