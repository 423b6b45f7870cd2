//! Users of a Ceph pool, as far as Kubernetes shows.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::facts::{Facts, Gap, Kind, Select, Settled, Unknown, both, kinds, known};
use crate::objects::kube::StorageClass;
use crate::objects::rook::{BlockPool, Filesystem, ObjectStore};
use crate::operation::Edit;
use crate::shell::Command;

/// Possible pool users.
#[derive(Default)]
pub struct Users<'s> {
    classes: &'s [StorageClass],
    block_pools: &'s [BlockPool],
    filesystems: &'s [Filesystem],
    stores: &'s [ObjectStore],
}

/// Asked only when a pool is named, so these lists are no cost to a healthy cluster.
pub fn users<'s>(facts: &Facts<'s>, gaps: &mut Vec<Unknown>) -> Result<Users<'s>, Gap> {
    let ns = Some(facts.cluster()?.ns.as_str());
    let one = both(
        facts.list::<StorageClass>(None, Select::all()).settled(),
        facts.list::<BlockPool>(ns, Select::all()).settled(),
    );
    let two = both(
        facts.list::<Filesystem>(ns, Select::all()).settled(),
        facts.list::<ObjectStore>(ns, Select::all()).settled(),
    );
    let ((classes, block_pools), (filesystems, stores)) = both(one, two)?;
    Ok(Users {
        classes: known(classes, gaps).unwrap_or_default(),
        block_pools: known(block_pools, gaps).unwrap_or_default(),
        filesystems: known(filesystems, gaps).unwrap_or_default(),
        stores: known(stores, gaps).unwrap_or_default(),
    })
}

/// The resource from which the operator writes the settings of a pool.
pub struct Owner<'s> {
    pub kind: Kind,
    pub name: &'s str,
    /// The JSON pointer to the pool within it.
    pub path: String,
}

impl Owner<'_> {
    /// Sets a number of the pool: `replicated/size`.
    pub(crate) fn set_number(&self, ns: &str, field: &str, value: usize) -> Command {
        self.patch(ns, json!([{"op": "replace", "path": format!("{}/{field}", self.path), "value": value}]))
    }

    /// The rule of an existing pool changes only with `enableCrushUpdates`.
    pub(crate) fn move_to(&self, ns: &str, domain: &str) -> Command {
        let add =
            |field: &str, value: Value| json!({"op": "add", "path": format!("{}/{field}", self.path), "value": value});
        self.patch(ns, json!([add("failureDomain", domain.into()), add("enableCrushUpdates", true.into())]))
    }

    fn patch(&self, ns: &str, patch: Value) -> Command {
        Mutation::Edit(Object::new(self.kind.kind, ns, self.name), Edit::JsonPatch(patch)).into()
    }
}

impl<'s> Users<'s> {
    /// The kind and name of every resource that has pools.
    pub(crate) fn owners(&self) -> impl Iterator<Item = (Kind, &'s str)> + use<'s> {
        let block_pools = self.block_pools.iter().map(|it| (kinds::BLOCK_POOL, it.metadata.name.as_str()));
        let filesystems = self.filesystems.iter().map(|it| (kinds::FILESYSTEM, it.metadata.name.as_str()));
        let stores = self.stores.iter().map(|it| (kinds::OBJECT_STORE, it.metadata.name.as_str()));
        block_pools.chain(filesystems).chain(stores)
    }

    pub fn owner(&self, pool: &str) -> Option<Owner<'s>> {
        let block = self.block_pools.iter().find(|block| pool_name(block) == pool);
        let block = block.map(|it| Owner { kind: kinds::BLOCK_POOL, name: &it.metadata.name, path: "/spec".into() });
        let of_filesystem = |fs: &'s Filesystem| {
            let (_, path) = pools_of(fs).find(|(name, _)| name == pool)?;
            Some(Owner { kind: kinds::FILESYSTEM, name: &fs.metadata.name, path })
        };
        let of_store = |store: &'s ObjectStore| {
            let part = pool.strip_prefix(&store.metadata.name)?.strip_prefix(".rgw.")?;
            let path = if part == "buckets.data" { "/spec/dataPool" } else { "/spec/metadataPool" };
            // In a multisite the zone has the pools.
            let owner = Owner { kind: kinds::OBJECT_STORE, name: &store.metadata.name, path: path.into() };
            store.spec.zone.name.is_empty().then_some(owner)
        };
        block
            .or_else(|| self.filesystems.iter().find_map(of_filesystem))
            .or_else(|| self.stores.iter().find_map(of_store))
    }

    /// Every application that something proves, and what does.
    pub fn of(&self, pool: &str, ns: &str) -> BTreeMap<String, Vec<String>> {
        let mut proofs: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let mut prove = |application: &str, by: String| proofs.entry(application.to_owned()).or_default().push(by);
        for class in self.classes {
            // Another Ceph cluster may have a pool of the same name.
            let here = class.parameters.get("clusterID").is_none_or(|id| id == ns);
            let uses =
                ["pool", "dataPool"].iter().any(|key| class.parameters.get(*key).is_some_and(|used| used == pool));
            let proof = || format!("StorageClass {}", class.metadata.name);
            if here && uses && class.provisioner.ends_with("rbd.csi.ceph.com") {
                prove("rbd", proof());
            } else if here && uses && class.provisioner.ends_with("cephfs.csi.ceph.com") {
                prove("cephfs", proof());
            }
        }
        for block in self.block_pools.iter().filter(|block| pool_name(block) == pool) {
            // Rook also manages mgr and RGW pools as CephBlockPools.
            let application = match block.spec.application.as_str() {
                "" if pool == ".mgr" => "mgr",
                "" if pool == ".rgw.root" => "rgw",
                "" => "rbd",
                told => told,
            };
            prove(application, format!("CephBlockPool {}", block.metadata.name));
        }
        for fs in self.filesystems.iter().filter(|fs| pools_of(fs).any(|(name, _)| name == pool)) {
            prove("cephfs", format!("CephFilesystem {}", fs.metadata.name));
        }
        for store in self.stores.iter().map(|store| &store.metadata.name) {
            if pool == ".rgw.root" || pool.starts_with(&format!("{store}.rgw.")) {
                prove("rgw", format!("CephObjectStore {store}"));
            }
        }
        if let Some((_, application, daemon)) = OWN_POOLS.iter().find(|(name, ..)| proofs.is_empty() && *name == pool) {
            proofs.insert((*application).to_owned(), vec![(*daemon).to_owned()]);
        }
        proofs
    }
}

/// Ceph's internal pools: name, application, and the daemon that stores its data there.
const OWN_POOLS: &[(&str, &str, &str)] = &[
    (".mgr", "mgr", "ceph-mgr"),
    ("device_health_metrics", "mgr_devicehealth", "ceph-mgr"),
    (".nfs", "nfs", "ganesha.nfsd"),
    (".rgw.root", "rgw", "radosgw"),
];

/// The pools Rook creates for a filesystem, and where each is set in it. An unnamed data pool uses its index.
fn pools_of(fs: &Filesystem) -> impl Iterator<Item = (String, String)> {
    let name = &fs.metadata.name;
    let data = fs.spec.data_pools.iter().enumerate().flat_map(move |(at, pool)| {
        let names = match pool.name.as_str() {
            "" => vec![format!("{name}-data{at}")],
            // With preservePoolNames the name is used as is.
            given => vec![format!("{name}-{given}"), given.to_owned()],
        };
        names.into_iter().map(move |name| (name, format!("/spec/dataPools/{at}")))
    });
    data.chain([(format!("{name}-metadata"), "/spec/metadataPool".to_owned())])
}

fn pool_name(block: &BlockPool) -> &str {
    if block.spec.name.is_empty() { &block.metadata.name } else { &block.spec.name }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_users_of_two_kinds_prove_nothing() {
        let class = |provisioner: &str, pool: &str| StorageClass {
            provisioner: provisioner.into(),
            parameters: BTreeMap::from([("pool".to_owned(), pool.to_owned())]),
            ..StorageClass::default()
        };
        let classes = [class("rook-ceph.rbd.csi.ceph.com", "kube"), class("rook-ceph.cephfs.csi.ceph.com", "kube")];
        let users = Users { classes: &classes, ..Users::default() };
        assert_eq!(users.of("kube", "rook-ceph").len(), 2);
        assert_eq!(users.of("other", "rook-ceph").len(), 0);
        let users = Users { classes: &classes[..1], ..Users::default() };
        assert_eq!(users.of("kube", "rook-ceph").keys().collect::<Vec<_>>(), ["rbd"]);
    }
}
