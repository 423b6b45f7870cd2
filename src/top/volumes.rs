//! I/O by PVC, and the load that belongs to none.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use serde::Serialize;

use super::{Gaps, Request, SortBy};
use crate::facts::query::usage::{Io, Rate};
use crate::facts::{Facts, Gap, Select, both};
use crate::objects::ceph::{MdsMap, Pool, host};
use crate::objects::kube::Pod;
use crate::say;
use crate::usage::owners::{Pv, Pvs};

/// The pods are looked up for this many rows.
const WITH_PODS: usize = 20;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Kind {
    Pvc,
    /// An RBD image without a known PVC.
    Image,
    /// A CephFS directory without a known PVC.
    Directory,
    S3,
    Recovery,
    Scrub,
    /// The I/O of a pool that no other row has.
    Pool,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Row {
    pub kind: Kind,
    pub namespace: Option<String>,
    pub name: String,
    /// The PVCs that share an image or a directory, as `namespace/name`: Ceph cannot tell their I/O apart.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub shared_by: BTreeSet<String>,
    pub pods: BTreeSet<String>,
    pub nodes: BTreeSet<String>,
    pub clients: BTreeSet<IpAddr>,
    /// Null for scrubs, which Ceph does not measure.
    pub io: Option<Io>,
    /// Empty if it may be any.
    #[serde(skip)]
    pub pools: BTreeSet<i64>,
}

impl Row {
    fn is_in(&self, ns: &str) -> bool {
        self.namespace.as_deref() == Some(ns) || self.shared_by.iter().any(|it| it.split('/').next() == Some(ns))
    }

    pub fn total(&self) -> Rate {
        self.io.unwrap_or_default().total()
    }
}

#[derive(Default)]
struct Rows(BTreeMap<(Kind, Option<String>, String), Row>);

impl Rows {
    fn add(&mut self, pvs: &[&Pv], kind: Kind, name: String, io: Option<Io>) -> &mut Row {
        let mut pvcs = Vec::from_iter(pvs.iter().filter(|it| it.is_bound).filter_map(|it| it.pvc.clone()));
        let pvc = if pvcs.len() == 1 { pvcs.pop() } else { None };
        let shared_by = pvcs.iter().map(|(ns, name)| format!("{ns}/{name}")).collect();
        let key = pvc.map_or((kind, None, name), |(ns, name)| (Kind::Pvc, Some(ns), name));
        let (kind, namespace, name) = key.clone();
        let (pods, nodes, clients, pools) = Default::default();
        let row = self.0.entry(key).or_insert(Row {
            kind,
            namespace,
            name,
            shared_by,
            pods,
            nodes,
            clients,
            io: None,
            pools,
        });
        row.io = io.map(|it| it.plus(row.io.unwrap_or_default()));
        row
    }
}

/// `10.0.0.1:0/123`
fn address(client: &str) -> Option<IpAddr> {
    host(client).parse().ok()
}

pub(super) fn rows(facts: &Facts<'_>, request: &Request, pvs: &Pvs, gaps: &mut Gaps) -> Option<Vec<Row>> {
    // All of this comes first, so that the samples start together.
    let (mons, filesystems) = (facts.mon_pods(), gaps.take(say!("{}", "CephFS"), facts.fs_dump()));
    gaps.optional(mons);
    let (status, pools) = gaps.take(say!("{}", "Ceph"), both(facts.ceph_status(), facts.pools()))?;
    if !gaps.wanted.is_empty() {
        return None;
    }
    let mut rows = Rows::default();
    for image in
        gaps.take(say!("I/O by RBD image, from the mgr module rbd_support"), facts.image_io()).into_iter().flatten()
    {
        let name =
            Vec::from_iter([&*image.pool, &image.namespace, &image.name].into_iter().filter(|it| !it.is_empty()))
                .join("/");
        let row =
            rows.add(&pvs.all_of_image(&image.pool, &image.namespace, &image.name), Kind::Image, name, Some(image.io));
        row.clients.extend(image.clients.iter().filter_map(|it| address(it)));
        row.pools.extend(pools.iter().find(|it| it.pool_name == image.pool).map(|it| it.pool));
    }
    filesystems
        .iter()
        .flat_map(|it| &it.filesystems)
        .for_each(|it| add_filesystem(facts, &it.mdsmap, pvs, &mut rows, gaps));
    // The pools' rates are those of the seconds before, so they are read after the samples.
    if gaps.wanted.is_empty() {
        add_pools(facts, pools, &mut rows, gaps);
    }
    let scrubbing: u32 =
        status.pgmap.pgs_by_state.iter().filter(|it| it.state_name.contains("scrubbing")).map(|it| it.count).sum();
    if scrubbing > 0 {
        rows.add(&[], Kind::Scrub, format!("{scrubbing} PGs"), None);
    }
    let rows = rows.0.into_values().filter(|it| it.io.is_none() || it.total().ops > 0.0 || it.total().bytes > 0.0);
    let mut rows: Vec<Row> = rows.filter(|it| request.namespace.as_ref().is_none_or(|ns| it.is_in(ns))).collect();
    rows.sort_by(|one, other| value(other, request.sort_by).total_cmp(&value(one, request.sort_by)));
    for row in rows.iter_mut().take(WITH_PODS) {
        gaps.optional(add_pods(facts, row));
    }
    Some(rows)
}

/// What a row is sorted by.
pub(super) fn value(row: &Row, column: Option<SortBy>) -> f64 {
    match column {
        Some(SortBy::Name) => 0.0,
        Some(SortBy::Throughput) => row.total().bytes,
        Some(SortBy::Latency) => row.total().latency_ms.unwrap_or(0.0),
        _ => row.total().ops,
    }
}

fn add_filesystem(facts: &Facts<'_>, map: &MdsMap, pvs: &Pvs, rows: &mut Rows, gaps: &mut Gaps) {
    let read = facts.mds_pods().and_then(|pods| {
        let mds = map.info.values().find(|it| it.rank == 0 && it.state == "up:active");
        let found = mds.and_then(|mds| {
            Some((pods.iter().find(|it| it.is_well() && it.daemon_id("rook-ceph-mds-") == Some(&mds.name))?, mds))
        });
        let (pod, mds) = found.ok_or_else(|| Gap::NotOffered("no MDS is active".into()))?;
        facts.cephfs_io(pod, &mds.name)
    });
    let Some(clients) = gaps.take(say!("I/O by client of {}", map.fs_name), read) else { return };
    let unmeasured = clients.iter().filter(|it| it.io.is_none()).count();
    if unmeasured > 0 {
        gaps.notes.push(say!(
            "{} clients of {}: they are new, or this MDS has no metrics by client",
            unmeasured,
            map.fs_name
        ));
    }
    for client in clients.iter().filter(|it| it.io.is_some_and(|io| io.total().ops > 0.0)) {
        let row = rows.add(
            &pvs.all_of_mount(&map.fs_name, &client.root),
            Kind::Directory,
            format!("{}:{}", map.fs_name, client.root),
            client.io,
        );
        row.clients.extend(address(&client.address));
        row.pools.extend(&map.data_pools);
    }
}

fn add_pools(facts: &Facts<'_>, pools: &[Pool], rows: &mut Rows, gaps: &mut Gaps) {
    for stats in gaps.take(say!("I/O by pool"), facts.pool_io()).into_iter().flatten() {
        let Some(pool) = pools.iter().find(|it| it.pool_name == stats.pool_name) else { continue };
        rows.add(&[], Kind::Recovery, String::new(), Some(stats.recovery()));
        // An image is counted in the pool of its header, even if its data is erasure-coded elsewhere.
        let is_data_pool = !pool.erasure_code_profile.is_empty() && pool.application_metadata.contains_key("rbd");
        let known =
            rows.0.values().filter(|it| it.pools.contains(&pool.pool) || (is_data_pool && it.kind <= Kind::Image));
        let known = known.filter_map(|it| it.io).fold(Io::default(), Io::plus);
        // The two samples never agree exactly.
        let rest = |all: Rate, known: Rate| match (all.bytes > 2.0 * known.bytes || all.ops > 2.0 * known.ops + 100.0)
            && (all.ops >= 5.0 || all.bytes >= 1e6)
        {
            true => Rate::new((all.ops - known.ops).max(0.0), (all.bytes - known.bytes).max(0.0)),
            false => Rate::default(),
        };
        let all = stats.client();
        let row = match pool.application_metadata.contains_key("rgw") {
            true => rows.add(&[], Kind::S3, pool.pool_name.split(".rgw").next().unwrap_or_default().into(), Some(all)),
            false => rows.add(
                &[],
                Kind::Pool,
                pool.pool_name.clone(),
                Some(Io::new(rest(all.read, known.read), rest(all.write, known.write))),
            ),
        };
        row.pools.insert(pool.pool);
    }
}

/// The pods that mount a PVC; else the pod or the node that has the client's address.
fn add_pods(facts: &Facts<'_>, row: &mut Row) -> Result<(), Gap> {
    let pods = match (&row.namespace, row.clients.first()) {
        (Some(ns), _) => facts.list::<Pod>(Some(ns), Select::all())?,
        (None, Some(address)) => facts.list::<Pod>(None, Select::field(format!("status.podIP={address}")))?,
        (None, None) => &[],
    };
    for pod in pods.iter().filter(|it| it.status.phase == "Running") {
        match row.kind {
            Kind::Pvc if pod.claims().any(|it| it == row.name) => row.pods.insert(pod.metadata.name.clone()),
            Kind::Pvc => continue,
            _ => !pod.spec.host_network && row.pods.insert(format!("{}/{}", pod.metadata.namespace, pod.metadata.name)),
        };
        row.nodes.insert(pod.spec.node_name.clone());
    }
    Ok(())
}
