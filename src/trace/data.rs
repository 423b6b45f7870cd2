//! The part of the chain that Ceph knows: image or subvolume, pool or filesystem, placement groups, OSDs, their nodes.

use std::collections::{BTreeMap, BTreeSet};

use super::chain::{BROKEN, WEAK};
use super::sight::{Asking, Known, Sight};
use super::{Link, Part, State, groups};
use crate::check::{Place, Text};
use crate::checks::ceph::pool_unplaceable::room;
use crate::cluster::osd::osds::is_crush_host;
use crate::facts::Facts;
use crate::facts::tables::PodRow;
use crate::objects::ceph::{FsDump, FsEntry, OsdTree, Pool, TreeNode};
use crate::{plural, say};

/// Names that are shown of many; the rest is counted.
const NAMED: usize = 6;

/// The data location, from the PersistentVolume or, before provisioning, the class.
pub(super) struct Image<'v> {
    pub about: &'v BTreeMap<String, String>,
    /// `None` if not created yet.
    pub handle: Option<&'v str>,
    /// The node where a running pod has it.
    pub mounted: Option<&'v str>,
}

pub(super) fn links(facts: &Facts<'_>, sight: &Sight<'_>, image: &Image<'_>, asking: &mut Asking) -> Vec<Link> {
    let filesystems = image.about.contains_key("fsName").then(|| asking.ask(facts.fs_dump()));
    let mut links: Vec<Link> = image_link(image).into_iter().collect();
    links.push(match (image.about.get("fsName"), &filesystems) {
        (Some(name), Some(all)) => filesystem(name, all),
        _ => pool(sight, image.about),
    });
    let pools = match pools(sight, image.about, filesystems.as_ref()) {
        Ok(pools) if pools.is_empty() => return links,
        Ok(pools) => pools,
        Err(why) => {
            links.push(Link::new(Part::PlacementGroups, "", State::Unknown, why.clone()));
            links.extend(by_pods(sight, &why));
            return links;
        }
    };
    let (state, said) = groups::state(sight, &pools);
    let names: Vec<&str> = pools.iter().map(|pool| pool.pool_name.as_str()).collect();
    let mut link = Link::new(Part::PlacementGroups, "", state, said);
    link.at.extend(names.iter().map(|name| Place::Pool((*name).to_owned()).to_string()));
    links.push(link);
    links.extend(disks(sight, &pools, state));
    links
}

fn image_link(image: &Image<'_>) -> Option<Link> {
    let (handle, about) = (image.handle?, image.about);
    let text = |key: &str| about.get(key).map(String::as_str);
    let (part, name) = match text("fsName") {
        Some(fs) => {
            let name = text("subvolumeName").or(text("rootPath")).unwrap_or(handle);
            (Part::Subvolume, format!("{fs}/{}", name.trim_start_matches('/')))
        }
        // A static volume is known by the name of its image.
        None => (Part::Image, format!("{}/{}", text("pool").unwrap_or("?"), text("imageName").unwrap_or(handle))),
    };
    let (state, said) = match image.mounted {
        Some(_) => (State::Well, say!("")),
        None => (State::Unknown, say!("not mounted, so not checked")),
    };
    Some(Link::new(part, name, state, said))
}

fn pool(sight: &Sight<'_>, about: &BTreeMap<String, String>) -> Link {
    let Some(name) = about.get("dataPool").or(about.get("pool")) else {
        return Link::new(Part::Pool, "", State::Unknown, say!("not specified in the volume"));
    };
    let (state, said) = match sight.pool(name) {
        Err(why) => (State::Unknown, why),
        Ok(None) => (BROKEN, say!("does not exist")),
        Ok(Some(pool)) if pool.erasure_code_profile.is_empty() => {
            (State::Well, say!("{} replicas, needs {}", pool.size, pool.min_size))
        }
        Ok(Some(pool)) => (State::Well, say!("{} erasure-coded chunks, needs {}", pool.size, pool.min_size)),
    };
    Link::new(Part::Pool, name, state, said).at(Place::Pool(name.clone()))
}

fn filesystem(name: &str, all: &Known<&FsDump>) -> Link {
    let found = match all {
        Err(why) => return Link::new(Part::Filesystem, name, State::Unknown, why.clone()),
        Ok(all) => entry(all, name),
    };
    let Some(map) = found.map(|entry| &entry.mdsmap) else {
        return Link::new(Part::Filesystem, name, BROKEN, say!("does not exist"));
    };
    let mut active: Vec<&str> =
        map.info.values().filter(|mds| mds.state == "up:active").map(|mds| mds.name.as_str()).collect();
    active.sort_unstable();
    let (state, said) = match active.first() {
        None => (BROKEN, say!("no MDS is active")),
        Some(_) if !map.failed.is_empty() || !map.damaged.is_empty() => (BROKEN, say!("a rank has no MDS")),
        Some(_) => (State::Well, say!("served by {}", active.join(", "))),
    };
    map.info
        .values()
        .fold(Link::new(Part::Filesystem, name, state, said), |link, mds| link.at(Place::daemon("mds", &mds.name)))
        .object("", name)
}

fn entry<'s>(all: &'s FsDump, name: &str) -> Option<&'s FsEntry> {
    all.filesystems.iter().find(|entry| entry.mdsmap.fs_name == name)
}

/// The pools that hold the data and what finds it. One that does not exist is left out: its own link says so.
pub(super) fn pools<'s>(
    sight: &Sight<'s>,
    about: &BTreeMap<String, String>,
    filesystems: Option<&Known<&'s FsDump>>,
) -> Known<Vec<&'s Pool>> {
    let all = sight.pools.clone()?;
    let fs = match (about.get("fsName"), filesystems) {
        (Some(name), Some(all)) => entry(all.clone()?, name).map(|entry| &entry.mdsmap),
        _ => None,
    };
    let named = ["dataPool", "pool"].iter().filter_map(|key| about.get(*key));
    let mut ids: BTreeSet<i64> =
        named.filter_map(|name| all.iter().find(|pool| pool.pool_name == *name)).map(|pool| pool.pool).collect();
    if let Some(map) = fs {
        if ids.is_empty() {
            ids.extend(map.data_pools.first());
        }
        ids.insert(map.metadata_pool);
    }
    Ok(all.iter().filter(|pool| ids.contains(&pool.pool)).collect())
}

/// The OSDs that hold these pools, or may: by the CRUSH rule, else by the placement groups.
fn osds(sight: &Sight<'_>, tree: &OsdTree, pools: &[&Pool]) -> Known<BTreeSet<i64>> {
    let rules = sight.rules.clone()?;
    let mut osds = BTreeSet::new();
    for pool in pools {
        let rule = rules.iter().find(|rule| rule.rule_id == pool.crush_rule);
        match (rule.and_then(|rule| room(rule, tree, pool.size)), &sight.groups) {
            (Some(room), _) => osds.extend(room.osds),
            (None, Ok(groups)) => {
                let held =
                    groups.iter().filter(|group| group.pool() == Some(pool.pool)).flat_map(|group| &group.acting);
                osds.extend(held.filter(|id| tree.osds().any(|osd| osd.id == **id)));
            }
            (None, Err(why)) => return Err(why.clone()),
        }
    }
    Ok(osds)
}

fn disks(sight: &Sight<'_>, pools: &[&Pool], data: State) -> [Link; 2] {
    let known = sight.tree.clone().and_then(|tree| Ok((tree, osds(sight, tree, pools)?)));
    let (tree, osds) = match known {
        Ok(known) => known,
        Err(why) => return by_pods(sight, &why),
    };
    // One that is down is covered by the others, unless data waits for it.
    let broken = if data == BROKEN { BROKEN } else { WEAK };
    let mut of_them: Vec<&TreeNode> = tree.osds().filter(|osd| osds.contains(&osd.id)).collect();
    of_them.sort_by_key(|osd| osd.id);
    let down: Vec<&str> = of_them.iter().filter(|osd| osd.is_down()).map(|osd| osd.name.as_str()).collect();
    let disks = if osds.is_empty() {
        Link::new(Part::Osds, "", BROKEN, say!("none matches the pool"))
    } else if down.is_empty() {
        Link::new(Part::Osds, some(of_them.iter().map(|osd| osd.name.as_str())), State::Well, say!("up"))
    } else {
        let said = say!("down, out of {}", osds.len());
        down.iter().fold(Link::new(Part::Osds, some(down.iter().copied()), broken, said), |link, osd| {
            link.at(Place::Daemon((*osd).to_owned()))
        })
    };
    [disks, hosts(sight, tree, &osds, broken)]
}

/// Ceph does not say which OSDs there are: all pods of OSDs are looked at instead. That they run does not prove that
/// they serve.
fn by_pods(sight: &Sight<'_>, why: &Text) -> [Link; 2] {
    let rows: Vec<&PodRow> = sight.osd_pods.iter().flat_map(|rows| rows.iter()).collect();
    let id = |row: &&&PodRow| Some(format!("osd.{}", row.daemon_id("rook-ceph-osd-")?));
    let all: BTreeSet<String> = rows.iter().filter_map(|row| id(&row)).collect();
    let serving = rows.iter().filter(|row| sight.serves(row) && !row.is_replaced());
    let serving: BTreeSet<String> = serving.filter_map(|row| id(&row)).collect();
    let down: Vec<&str> = all.difference(&serving).map(String::as_str).collect();
    let nodes: BTreeSet<&str> = rows.iter().map(|row| row.node.as_str()).filter(|node| !node.is_empty()).collect();
    let lost: Vec<&str> = nodes.iter().copied().filter(|node| sight.is_lost(node)).collect();
    let link = |part, bad: &[&str], said| match bad {
        [] => Link::new(part, "", State::Unknown, why.clone()),
        bad => Link::new(part, some(bad.iter().copied()), WEAK, said),
    };
    let disks = link(Part::Osds, &down, say!("not running, out of {}", all.len()));
    let hosts = link(Part::OsdNodes, &lost, say!("not Ready, out of {}", nodes.len()));
    [
        down.iter().fold(disks, |link, osd| link.at(Place::Daemon((*osd).to_owned()))),
        lost.iter().fold(hosts, |link, node| link.at(Place::node(*node))),
    ]
}

/// The nodes of these OSDs. Those of an external cluster are none of Kubernetes: only their names are known.
fn hosts(sight: &Sight<'_>, tree: &OsdTree, osds: &BTreeSet<i64>, broken: State) -> Link {
    let names: BTreeSet<&str> = osds.iter().filter_map(|osd| tree.host_of(*osd)).collect();
    if sight.cluster.external {
        return Link::new(Part::OsdNodes, some(names), State::Well, say!("outside of Kubernetes"));
    }
    let rows = match &sight.nodes {
        Ok(rows) => rows,
        Err(why) => return Link::new(Part::OsdNodes, some(names), State::Unknown, why.clone()),
    };
    let bad = rows.iter().filter(|row| !row.is_ready() && names.iter().any(|host| is_crush_host(&row.name, host)));
    let bad: Vec<&str> = bad.map(|row| row.name.as_str()).collect();
    if bad.is_empty() {
        return ready_hosts(sight, tree, osds, names);
    }
    let link = Link::new(Part::OsdNodes, some(bad.iter().copied()), broken, say!("not Ready, out of {}", names.len()));
    bad.into_iter().fold(link, |link, name| link.at(Place::node(name)))
}

/// A Ready node may have a late Lease, or keep its OSD off.
fn ready_hosts(sight: &Sight<'_>, tree: &OsdTree, osds: &BTreeSet<i64>, names: BTreeSet<&str>) -> Link {
    let late = sight.late.iter().filter(|node| names.iter().any(|host| is_crush_host(node, host)));
    let late = late.map(|node| (node, say!("{}, but its kubelet does not renew its Lease", "Ready")));
    let down = tree.osds().filter(|it| it.is_down() && osds.contains(&it.id));
    let down: BTreeSet<&str> = down.filter_map(|it| tree.host_of(it.id)).collect();
    let barring = sight.obstacles.iter().filter(|(node, _)| down.iter().any(|host| is_crush_host(node, host)));
    match late.chain(barring.map(|(node, text)| (node, text.clone()))).next() {
        Some((node, text)) => Link::new(Part::OsdNodes, node, WEAK, text).at(Place::node(*node)),
        None => Link::new(Part::OsdNodes, some(names), State::Well, say!("Ready")),
    }
}

/// `osd.0, osd.1 and 30 more`
fn some<'n>(names: impl IntoIterator<Item = &'n str>) -> String {
    let names: Vec<&str> = names.into_iter().collect();
    let shown = names.iter().take(NAMED).copied().collect::<Vec<_>>().join(", ");
    match names.len().saturating_sub(NAMED) {
        0 => shown,
        more => format!("{shown} {}", plural!(more, "and 1 more", "and {} more").english()),
    }
}
