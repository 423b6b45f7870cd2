//! Where a subject's fields, options and credentials come from.

use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::rook::daemons::deployment_name;
use crate::cluster::rook::operator::{OPERATOR, OPERATOR_CONFIG};
use crate::facts::{Cluster, Facts, Gap, Kind, Select, both, kinds};
use crate::objects::kube::{self, Claim, ClusterRoleBinding, Pod, RoleBinding};
use crate::objects::rook::BlockPool;
use crate::products::ceph_csi::family;
use crate::products::rook::MON_ENDPOINTS;
use crate::reads::Reads;
use crate::subject::{Subject, metadata};

pub(crate) fn set_by(facts: &Facts<'_>, subject: &Subject, reads: &mut Reads) -> Vec<Subject> {
    let found = facts.cluster().and_then(|cluster| match subject {
        Subject::Object { kind, ns, name } => of_object(facts, cluster, (*kind, ns, name), reads),
        Subject::Daemon { kind, id } => Ok(of_daemon(cluster, kind, id)),
        Subject::Daemons(kind) => Ok(vec![Subject::Config(kind.clone()), ceph_cluster(cluster)]),
        Subject::Pool(name) => {
            let (block, filesystems) =
                both(facts.list::<BlockPool>(Some(&cluster.ns), Select::all()), facts.filesystems())?;
            let is_of = |owner: &str| name.strip_prefix(owner).is_some_and(|it| it.starts_with('-'));
            let owners = [
                block
                    .iter()
                    .find(|it| super::next::pool_name(it) == name)
                    .map(|it| (kinds::BLOCK_POOL, it.metadata.name.as_str())),
                filesystems
                    .iter()
                    .find(|it| is_of(&it.metadata.name))
                    .map(|it| (kinds::FILESYSTEM, it.metadata.name.as_str())),
                name.split_once(".rgw.").map(|(store, _)| (kinds::OBJECT_STORE, store)),
            ];
            Ok(owners
                .into_iter()
                .flatten()
                .take(1)
                .map(|(kind, name)| Subject::object(kind, &cluster.ns, name))
                .collect())
        }
        Subject::Config(_) => Ok(vec![
            Subject::Config("global".into()),
            Subject::object(kinds::CONFIG_MAP, &cluster.ns, "rook-config-override"),
        ]),
        Subject::Secret { .. } | Subject::User(_) | Subject::Pgs => Ok(Vec::new()),
    });
    let mut found = reads.take(found).unwrap_or_default();
    found.retain(|it| !matches!(it, Subject::Object { name, .. } if name.is_empty() || !kinds::is_name(name)));
    found
}

fn ceph_cluster(cluster: &Cluster) -> Subject {
    Subject::object(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name)
}

fn of_daemon(cluster: &Cluster, kind: &str, id: &str) -> Vec<Subject> {
    let beside = |kind, name: &str| Subject::object(kind, &cluster.ns, name);
    let (deployment, resource) = (deployment_name(kind, id), id.rsplit_once('-').map_or(id, |(resource, _)| resource));
    let (user, section) = if kind == "rgw" {
        (format!("client.rgw.{}", id.replace('-', ".")), "client")
    } else {
        (format!("{kind}.{id}"), kind)
    };
    let own = [
        beside(kinds::DEPLOYMENT, &deployment),
        Subject::User(user.clone()),
        Subject::Config(user),
        Subject::Config(section.into()),
    ];
    let more = match kind {
        "mon" => {
            vec![beside(kinds::SERVICE, &deployment), beside(kinds::CONFIG_MAP, MON_ENDPOINTS), ceph_cluster(cluster)]
        }
        "osd" => vec![ceph_cluster(cluster), Subject::daemons("osd")],
        "mds" => vec![beside(kinds::FILESYSTEM, resource)],
        "rgw" => vec![beside(kinds::OBJECT_STORE, resource)],
        "nfs" => vec![beside(kinds::NFS, resource)],
        _ => vec![ceph_cluster(cluster)],
    };
    own.into_iter().chain(more).collect()
}

fn of_object(
    facts: &Facts<'_>,
    cluster: &Cluster,
    (kind, ns, name): (Kind, &str, &str),
    reads: &mut Reads,
) -> Result<Vec<Subject>, Gap> {
    let beside = |kind, name: &str| Subject::object(kind, ns, name);
    // The settings of an application are its owner's, and no role may read them.
    let is_own = ns == cluster.ns || ns == cluster.operator_ns;
    Ok(match kind.kind {
        "Pod" => facts.object(ns, name)?.map(|pod| of_pod(pod, is_own)).unwrap_or_default(),
        "Deployment" if name == OPERATOR => vec![beside(kinds::CONFIG_MAP, OPERATOR_CONFIG)],
        // Those of Ceph's daemons follow from their names, without a read for each.
        "Deployment" | "DaemonSet" | "Job" if is_own && (kind == kinds::JOB || !name.starts_with("rook-ceph-")) => {
            let owners =
                metadata::find(facts, &beside(kind, name))?.into_iter().flat_map(|it| &it.meta.owner_references);
            owners.filter_map(|it| Subject::named(&it.kind, ns, &it.name)).collect()
        }
        "ServiceAccount" => {
            let has_it = |all: &[kube::Subject]| {
                all.iter().any(|it| it.kind == kind.kind && it.namespace == ns && it.name == name)
            };
            let local = [ns, &cluster.ns]
                .map(|ns| reads.take(facts.list::<RoleBinding>(Some(ns), Select::all())).unwrap_or_default());
            let local = local
                .into_iter()
                .flatten()
                .filter(|it| has_it(&it.subjects))
                .map(|it| Subject::of::<RoleBinding>(&it.metadata));
            let global = reads.take(facts.list::<ClusterRoleBinding>(None, Select::all())).into_iter().flatten();
            local
                .chain(
                    global.filter(|it| has_it(&it.subjects)).map(|it| Subject::of::<ClusterRoleBinding>(&it.metadata)),
                )
                .collect()
        }
        "PersistentVolumeClaim" => Vec::from_iter(
            facts.object::<Claim>(ns, name)?.map(|it| beside(kinds::STORAGE_CLASS, &it.spec.storage_class_name)),
        ),
        "StorageClass" => {
            let classes = facts.storage_classes()?.iter().filter(|it| it.metadata.name == name);
            let parameters = classes.flat_map(|class| class.parameters.iter().map(move |it| (class, it)));
            let secrets =
                parameters.filter(|(_, (key, _))| key.ends_with("-secret-name")).filter_map(|(class, (key, name))| {
                    Some(Subject::Secret {
                        ns: class.parameters.get(&format!("{key}space"))?.clone(),
                        name: name.clone(),
                    })
                });
            secrets.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
        }
        "ObjectBucketClaim" => vec![Subject::Secret { ns: ns.to_owned(), name: name.to_owned() }],
        "CSIDriver" => of_driver(facts, cluster, name)?,
        "CephObjectStore" => vec![beside(kinds::SERVICE, &deployment_name("rgw", name))],
        "CephCluster" => {
            let networks =
                facts.ceph_cluster()?.spec.network.selectors.values().map(|it| it.split_once('/').unwrap_or((ns, it)));
            networks.map(|(ns, name)| Subject::object(kinds::NETWORK_ATTACHMENT, ns, name)).collect()
        }
        _ => Vec::new(),
    })
}

fn of_pod(pod: &Pod, is_own: bool) -> Vec<Subject> {
    let ns = &pod.metadata.namespace;
    let maps = pod.spec.volumes.iter().filter_map(|it| it.config_map.as_ref()).filter(|_| is_own);
    let workload = pod.workload().and_then(|(kind, name)| Subject::named(kind, ns, name));
    workload.into_iter().chain(maps.map(|it| Subject::object(kinds::CONFIG_MAP, ns, &it.name))).collect()
}

fn of_driver(facts: &Facts<'_>, cluster: &Cluster, driver: &str) -> Result<Vec<Subject>, Gap> {
    let beside = |kind, name: &str| Subject::object(kind, &cluster.operator_ns, name);
    let users =
        family(driver).into_iter().flat_map(|it| ["provisioner", "node"].map(|role| format!("client.csi-{it}-{role}")));
    let mut all: Vec<Subject> = users.map(Subject::User).chain([Subject::Config("client".into())]).collect();
    for plugin in plugins(facts)?.iter().filter(|it| it.driver() == driver) {
        all.push(beside(plugin.kind, &plugin.metadata.name));
        all.extend(match plugin.is_of_csi_operator() {
            true => vec![
                beside(kinds::CONFIG_MAP, "ceph-csi-config"),
                beside(kinds::CEPH_CONNECTION, &cluster.ns),
                beside(kinds::CLIENT_PROFILE, &cluster.ns),
            ],
            false => vec![beside(kinds::CONFIG_MAP, "rook-ceph-csi-config")],
        });
    }
    Ok(all)
}
