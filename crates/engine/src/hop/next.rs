//! The next hops of a request that has reached a subject: what has to work for it.

pub(crate) mod volume;

use std::collections::BTreeSet;

use serde_json::json;

use self::volume::{backend, of_mount, of_pvc};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::kube::pods::is_lost;
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::rook::daemons::{daemon_of, deployment_name, pods_of_daemon, pods_of_type};
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Kind, Select, kinds, optional};
use crate::objects::kube::{Deployment, PersistentVolume, Pod};
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::{BlockPool, ObjectStore, ObjectZone, ObjectZoneGroup, StoreUser};
use crate::objects::snapshot::VolumeSnapshot;
use crate::reads::Reads;
use crate::subject::{Subject, metadata};
use crate::{references, time};

pub(crate) fn next(facts: &Facts<'_>, subject: &Subject, reads: &mut Reads) -> Vec<Subject> {
    let found = match subject {
        Subject::Object { kind, ns, name } => of_object(facts, *kind, ns, name, reads),
        Subject::Daemon { kind, id } => {
            let pods = reads.take(pods_of_daemon(facts, kind, id)).unwrap_or_default();
            let is_on_lost_node = facts.nodes().is_ok_and(|nodes| pods.iter().any(|it| is_lost(nodes, &it.node)));
            let hosts = pods
                .iter()
                .map(|it| if it.is_well() || is_on_lost_node { Subject::node(&it.node) } else { Subject::pod(it) });
            let data = ["mds", "rgw", "nfs"].contains(&kind.as_str()).then_some(Subject::Pgs);
            Ok(hosts.chain([Subject::daemons("mon")]).chain(data).collect())
        }
        Subject::Daemons(kind) => members(facts, kind, reads),
        Subject::Pool(_) | Subject::Pgs => Ok(vec![Subject::daemons("osd"), Subject::daemons("mon")]),
        Subject::Secret { .. } | Subject::User(_) | Subject::Config(_) => Ok(Vec::new()),
    };
    let mut found = reads.take(found).unwrap_or_default();
    // A field that is not set names nothing.
    found.retain(|it| !matches!(it, Subject::Object { name, .. } if name.is_empty() || !kinds::is_name(name)));
    found
}

fn of_object(facts: &Facts<'_>, kind: Kind, ns: &str, name: &str, reads: &mut Reads) -> Result<Vec<Subject>, Gap> {
    let operator = || facts.cluster().map(|it| Subject::object(kinds::DEPLOYMENT, &it.operator_ns, OPERATOR));
    let beside = |kind, name: &str| Subject::object(kind, ns, name);
    let pods = |labels: &str| Ok(unready_first(facts.pods_where(ns, labels)?.iter()));
    Ok(match kind.kind {
        "Pod" => facts.object(ns, name)?.map(|pod| of_pod(facts, pod, reads)).unwrap_or_default(),
        "PersistentVolumeClaim" => facts.object(ns, name)?.map(of_pvc).unwrap_or_default(),
        "PersistentVolume" => {
            let source = facts.object::<PersistentVolume>("", name)?.map(|it| &it.spec.csi);
            source.map_or(Ok(Vec::new()), |it| backend(facts, &it.driver, &it.volume_attributes))?
        }
        "StorageClass" => {
            let class = facts.storage_classes()?.iter().find(|it| it.metadata.name == name);
            class.map_or(Ok(Vec::new()), |it| backend(facts, &it.provisioner, &it.parameters))?
        }
        "VolumeAttachment" => {
            let own = facts.attachments()?.iter().filter(|it| it.name == name);
            own.flat_map(|it| [beside(kinds::PERSISTENT_VOLUME, &it.volume), Subject::node(&it.node)]).collect()
        }
        "VolumeSnapshot" => {
            let own = facts.object::<VolumeSnapshot>(ns, name)?;
            Vec::from_iter(own.map(|it| beside(kinds::CLAIM, &it.spec.source.persistent_volume_claim_name)))
        }
        "ObjectBucketClaim" => {
            let own = obcs(facts, ns)?.filter(|it| it.metadata.name == name);
            own.map(|it| beside(kinds::STORAGE_CLASS, &it.spec.storage_class_name)).chain([operator()?]).collect()
        }
        "CSIDriver" => {
            let controllers = plugins(facts)?.into_iter().filter(|it| it.is_controller() && it.driver() == name);
            controllers.map(|it| Subject::of::<Deployment>(it.metadata)).collect()
        }
        "Driver" => plugins(facts)?
            .iter()
            .filter(|it| it.driver() == name)
            .map(|it| beside(it.kind, &it.metadata.name))
            .collect(),

        "Deployment" => {
            facts.object::<Deployment>(ns, name)?.map_or(Ok(Vec::new()), |it| pods(&it.spec.selector.query()))?
        }
        "DaemonSet" => {
            let own = facts.daemon_sets()?.iter().find(|it| it.metadata.namespace == ns && it.metadata.name == name);
            own.map_or(Ok(Vec::new()), |it| pods(&it.pod_labels()))?
        }
        "Job" => pods(&format!("job-name={name}"))?,
        "CephCluster" => {
            [operator()?].into_iter().chain(["mon", "mgr", "osd"].map(Subject::daemons)).chain([Subject::Pgs]).collect()
        }
        "CephBlockPool" => {
            let own = facts.list::<BlockPool>(Some(ns), Select::all())?.iter().filter(|it| it.metadata.name == name);
            own.map(|it| Subject::Pool(pool_name(it).to_owned())).collect()
        }
        "CephObjectZoneGroup" => Vec::from_iter(
            facts.object::<ObjectZoneGroup>(ns, name)?.map(|it| beside(kinds::OBJECT_REALM, &it.spec.realm)),
        ),
        "CephNVMeOFGateway" => daemons(facts, "nvmeof", name)?,
        "CephFilesystem" => [
            daemons(facts, "mds", name)?,
            pools(facts, reads, |it| it["cephfs"].as_object().is_some_and(|tags| tags.values().any(|it| it == name))),
        ]
        .concat(),
        "CephObjectStore" => {
            let own = facts.list::<ObjectStore>(Some(ns), Select::all())?.iter().filter(|it| it.metadata.name == name);
            let zone = own.map(|it| beside(kinds::OBJECT_ZONE, &it.spec.zone.name));
            let mut pools = pools(facts, reads, |_| true);
            pools.retain(|it| matches!(it, Subject::Pool(pool) if pool.starts_with(&format!("{name}.rgw.buckets."))));
            daemons(facts, "rgw", name)?.into_iter().chain(zone).chain(pools).collect()
        }
        "CephObjectZone" => Vec::from_iter(
            facts.object::<ObjectZone>(ns, name)?.map(|it| beside(kinds::OBJECT_ZONE_GROUP, &it.spec.zone_group)),
        ),
        "CephNFS" => daemons(facts, "nfs", name)?,
        _ if kind.group == kinds::CEPH_CLUSTER.group => {
            let object = json!({"spec": metadata::find(facts, &beside(kind, name))?.and_then(|it| it.spec)});
            let ns = references::cluster_of(&object).unwrap_or(ns);
            let named = references::of(kind, &object)
                .into_iter()
                .filter_map(|(_, it, name)| Subject::named(it.noun(), ns, name));
            named.chain([operator()?, Subject::daemons("mon")]).collect()
        }
        _ => Vec::new(),
    })
}

pub(super) fn pool_name(pool: &BlockPool) -> &str {
    if pool.spec.name.is_empty() { &pool.metadata.name } else { &pool.spec.name }
}

fn of_pod(facts: &Facts<'_>, pod: &Pod, reads: &mut Reads) -> Vec<Subject> {
    let (ns, node) = (&pod.metadata.namespace, pod.spec.node_name.as_str());
    let bound = if node.is_empty() { reads.take(bound_node(facts, pod)).flatten() } else { None };
    let mut all = vec![Subject::node(bound.as_ref().map_or(node, |it| it.name.as_str()))];
    for name in pod.claims() {
        all.push(Subject::object(kinds::CLAIM, ns, &name));
        all.extend(reads.take(of_mount(facts, ns, &name, node)).unwrap_or_default());
    }
    let buckets = reads.take(obcs(facts, ns)).into_iter().flatten().filter(|it| pod.uses_secret(&it.metadata.name));
    all.extend(buckets.map(|it| Subject::of::<BucketClaim>(&it.metadata)));
    let users = reads.take(optional(facts.fresh().list::<StoreUser>(None, Select::all()))).flatten();
    let has_secret = |it: &&StoreUser| {
        let store = it.spec["store"].as_str().unwrap_or_default();
        it.metadata.namespace == *ns && pod.uses_secret(&format!("rook-ceph-object-user-{store}-{}", it.metadata.name))
    };
    all.extend(users.into_iter().flatten().filter(has_secret).map(|it| Subject::of::<StoreUser>(&it.metadata)));
    all
}

fn obcs<'s>(facts: &Facts<'s>, ns: &str) -> Result<impl Iterator<Item = &'s BucketClaim>, Gap> {
    Ok(facts.list::<BucketClaim>(None, Select::all())?.iter().filter(move |it| it.metadata.namespace == ns))
}

fn unready_first<'r>(rows: impl Iterator<Item = &'r PodRow>) -> Vec<Subject> {
    let mut rows: Vec<&PodRow> = rows.filter(|it| !it.is_replaced() || it.status == "Terminating").collect();
    rows.sort_by_key(|it| it.is_well());
    rows.into_iter().map(Subject::pod).collect()
}

/// The pools whose application metadata is so.
fn pools(facts: &Facts<'_>, reads: &mut Reads, is_own: impl Fn(&serde_json::Value) -> bool) -> Vec<Subject> {
    let all = reads.take(facts.ceph_status().and_then(|_| facts.pools())).into_iter().flatten();
    all.filter(|it| is_own(&json!(it.application_metadata))).map(|it| Subject::Pool(it.pool_name.clone())).collect()
}

/// The daemons `<resource>-a`, `<resource>-b` and so on.
fn daemons(facts: &Facts<'_>, kind: &str, resource: &str) -> Result<Vec<Subject>, Gap> {
    let prefix = deployment_name(kind, "");
    let ids = facts.daemon_deployments()?.iter().filter_map(|it| it.name.strip_prefix(&prefix));
    Ok(ids
        .filter(|id| id.rsplit_once('-').is_some_and(|(of, _)| of == resource))
        .map(|id| Subject::daemon(kind, id))
        .collect())
}

/// Those that are down or not Ready come first. Of the OSDs, which may be thousands, the others count only if they have just started.
fn members(facts: &Facts<'_>, kind: &str, reads: &mut Reads) -> Result<Vec<Subject>, Gap> {
    let (rows, ceph) = (pods_of_type(facts, kind)?, reads.take(facts.ceph_status()));
    let mut all: Vec<Subject> = match (kind, ceph) {
        ("osd", Some(ceph)) if ceph.osdmap.num_up_osds < ceph.osdmap.num_osds || facts.osd_tree().is_ok() => {
            let osds = reads.take(facts.osd_tree()).into_iter().flat_map(|it| it.osds());
            osds.filter(|it| it.is_down() && it.reweight > 0.0).map(|it| Subject::daemon(kind, it.id)).collect()
        }
        ("mon", Some(ceph)) if ceph.quorum_names.len() < ceph.monmap.num_mons => {
            let mons = reads.take(facts.quorum_status()).into_iter().flat_map(|it| &it.monmap.mons);
            mons.filter(|it| !ceph.quorum_names.contains(&it.name)).map(|it| Subject::daemon(kind, &it.name)).collect()
        }
        _ => Vec::new(),
    };
    let mut rows: Vec<&PodRow> =
        rows.iter().filter(|it| kind != "osd" || !it.is_well() || it.has_started_within(time::RECOVERY)).collect();
    rows.retain(|it| !it.is_replaced() || it.status == "Terminating" || it.is_done());
    rows.sort_by_key(|it| it.is_well());
    all.extend(rows.into_iter().filter_map(|it| Subject::of_place(&daemon_of(it)?)));
    let mut seen = BTreeSet::new();
    all.retain(|it| seen.insert(it.clone()));
    Ok(all)
}
