//! From an OBC to its object store, its gateways and its clients.

use jiff::Timestamp;

use super::gateway_logs;
use crate::facts::access_log::Request;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select};
use crate::objects::kube::{Pod, StorageClass};
use crate::objects::object_bucket::BucketClaim;

/// The end of the name of every bucket provisioner of Rook.
pub(crate) const BUCKET_PROVISIONER: &str = "ceph.rook.io/bucket";

/// The name of its CephObjectStore, if that belongs to this cluster.
pub fn store_of<'s>(facts: &Facts<'s>, obc: &BucketClaim) -> Result<Option<&'s str>, Gap> {
    let ns = &facts.cluster()?.ns;
    let class = facts
        .storage_classes()?
        .iter()
        .find(|it| it.metadata.name == obc.spec.storage_class_name && is_of_cluster(it, ns));
    Ok(class.and_then(|it| it.parameters.get("objectStoreName")).map(String::as_str))
}

pub fn ready_gateway<'s>(facts: &Facts<'s>, store: &str) -> Result<&'s PodRow, Gap> {
    let deployment = format!("rook-ceph-rgw-{store}-a");
    let gateway = facts.rgw_pods()?.iter().find(|row| row.is_well() && row.is_of_deployment(&deployment));
    gateway.ok_or_else(|| Gap::NotOffered("no gateway of its object store is Ready".into()))
}

/// The running pods that have its credentials.
pub fn clients<'s>(facts: &Facts<'s>, obc: &BucketClaim) -> Result<Vec<&'s Pod>, Gap> {
    let pods = facts.list::<Pod>(Some(&obc.metadata.namespace), Select::all())?.iter();
    Ok(pods.filter(|pod| pod.status.phase == "Running" && pod.uses_secret(&obc.metadata.name)).collect())
}

pub(crate) struct Logged<'s> {
    pub gateway: &'s PodRow,
    pub at: Option<Timestamp>,
    pub request: Request<'s>,
}

/// The last requests in the gateways' logs, as far as those can be read.
pub(crate) fn requests<'s>(facts: &Facts<'s>) -> Result<Vec<Logged<'s>>, Gap> {
    Ok(gateway_logs::lines(facts)?
        .filter_map(|(gateway, line)| Some(Logged { gateway, at: line.at, request: Request::parse(&line.text)? }))
        .collect())
}

pub(crate) fn is_of_cluster(class: &StorageClass, ns: &str) -> bool {
    class.parameters.get("objectStoreNamespace").map_or(class.provisioner.ends_with(BUCKET_PROVISIONER), |of| of == ns)
}
