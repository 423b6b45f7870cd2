//! Rook's pods, and the daemons that they run.

use std::collections::BTreeSet;

use crate::check::Place;
use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::tables::PodRow;
use crate::facts::{Each, Facts, Gap, PodRowTable, Settled, Unknown, both, known};

/// Rook's own pods as rows: the daemons, the operator and CSI.
pub(crate) struct RookPods<'s> {
    pub rows: Vec<&'s PodRow>,
    pub blind: Vec<Unknown>,
}

type PodTable<'s> = fn(&Facts<'s>) -> Result<PodRowTable<'s>, Gap>;

/// Touches the tables of mon, mgr, OSD, prepare, MDS, RGW, gateway and CSI pods.
pub(crate) fn rook_pods<'s>(facts: &Facts<'s>) -> Result<RookPods<'s>, Gap> {
    let tables: [PodTable<'s>; 8] = [
        Facts::mon_pods,
        Facts::mgr_pods,
        Facts::osd_pods,
        Facts::prepare_pods,
        Facts::mds_pods,
        Facts::rgw_pods,
        Facts::gateway_pods,
        Facts::csi_pods,
    ];
    let tables = facts.each(tables, |facts, table| table(facts))?;
    let rows = tables.seen.iter().flat_map(|(_, rows)| rows.iter());
    // Drivers that someone installed without Rook may share their namespace with those of other storage.
    let mut blind = tables.blind;
    let plugins = if facts.is_without_rook() { known(plugins(&facts.fresh()).settled()?, &mut blind) } else { None };
    let is_ours = |row: &&PodRow| match &plugins {
        Some(plugins) => plugins.iter().any(|plugin| plugin.owns(row)),
        None => is_of_rook(&row.name),
    };
    Ok(RookPods { rows: rows.filter(is_ours).collect(), blind })
}

/// The operator's namespace may hold other people's pods.
pub(crate) fn is_of_rook(pod: &str) -> bool {
    ["rook-", "csi-"].iter().any(|prefix| pod.starts_with(prefix))
        || ["ceph-csi-", ".csi.ceph.com-", "-controller-detect-version-"].iter().any(|part| pod.contains(part))
}

/// The daemons whose pods are named `rook-ceph-<daemon>-<id>`.
pub(crate) const DAEMONS: &[&str] = &["mon", "mgr", "osd", "mds", "rgw", "nfs", "nvmeof", "rbd-mirror", "fs-mirror"];

/// The daemon that a pod is, `osd.3`, by its name.
pub(crate) fn daemon_of(row: &PodRow) -> Option<Place> {
    DAEMONS.iter().find_map(|kind| {
        let id = row.daemon_id(&format!("rook-ceph-{kind}-"))?;
        (!id.starts_with("prepare") && !id.ends_with("-canary")).then(|| Place::daemon(kind, id))
    })
}

/// The same for a pod of which only the name is known.
pub(crate) fn daemon_of_pod(name: &str) -> Option<Place> {
    daemon_of(&PodRow { name: name.to_owned(), ..PodRow::default() })
}

/// The server leaves out what other checks follow, most of the pods of a large cluster.
const OTHERS: &str = "app notin (rook-ceph-operator,rook-ceph-mon,rook-ceph-floating-mon,rook-ceph-mgr,rook-ceph-osd,rook-ceph-osd-prepare,rook-ceph-mds,rook-ceph-rgw,rook-ceph-detect-version,rook-ceph-csi-detect-version)";

/// The pods that no table of a daemon has: exporters, crash collectors, jobs.
pub(crate) fn other_pods<'s>(facts: &Facts<'s>) -> Result<Each<&'s str, PodRowTable<'s>>, Gap> {
    let cluster = facts.cluster()?;
    let mut spaces = BTreeSet::from([cluster.ns.as_str(), cluster.operator_ns.as_str()]);
    // Without Rook there are only the drivers.
    spaces.retain(|_| !cluster.without_rook);
    facts.each(spaces, |facts, ns| facts.pods_where(ns, OTHERS))
}

/// Pods of the jobs that detect an image's version.
pub(crate) const VERSION_JOBS: &str = "app in (rook-ceph-detect-version,rook-ceph-csi-detect-version)";

/// The pods of all daemons of one type.
pub(crate) fn pods_of_type<'s>(facts: &Facts<'s>, kind: &str) -> Result<PodRowTable<'s>, Gap> {
    match kind {
        "mon" => facts.mon_pods(),
        "mgr" => facts.mgr_pods(),
        "osd" => facts.osd_pods(),
        "mds" => facts.mds_pods(),
        "rgw" => facts.rgw_pods(),
        _ => facts.gateway_pods(),
    }
}

pub(crate) fn deployment_name(kind: &str, id: &str) -> String {
    format!("rook-ceph-{kind}-{id}")
}

/// Those that are being replaced come last.
pub(crate) fn pods_of_daemon<'s>(facts: &Facts<'s>, kind: &str, id: &str) -> Result<Vec<&'s PodRow>, Gap> {
    let name = deployment_name(kind, id);
    let named = PodRow::named(pods_of_type(facts, kind)?, &format!("{name}-"));
    let mut own: Vec<&PodRow> = named.iter().filter(|it| it.is_of_deployment(&name)).collect();
    own.sort_by_key(|it| it.is_replaced());
    Ok(own)
}

/// [`rook_pods`], and Rook's Jobs, exporters and crash collectors.
pub(crate) fn all_pods<'s>(facts: &Facts<'s>) -> Result<RookPods<'s>, Gap> {
    let (cluster, aside) = (facts.cluster()?, facts.fresh());
    let jobs =
        aside.each(Some(&cluster.ns).filter(|_| !cluster.without_rook), |facts, ns| facts.pods_where(ns, VERSION_JOBS));
    let (mut pods, (others, jobs)) = both(rook_pods(facts), both(other_pods(&aside), jobs))?;
    let more = others.seen.iter().flat_map(|(_, rows)| *rows).chain(jobs.seen.iter().flat_map(|(_, rows)| *rows));
    let mut seen: BTreeSet<(&str, &str)> = pods.rows.iter().map(|it| (&*it.ns, &*it.name)).collect();
    pods.rows.extend(more.filter(|it| is_of_rook(&it.name) && seen.insert((&it.ns, &it.name))));
    pods.blind.extend(others.blind.into_iter().chain(jobs.blind));
    Ok(pods)
}
