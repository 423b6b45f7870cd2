//! The RBD image or CephFS subvolume behind a PV.

use crate::cluster::csi::config::is_own;
use crate::cluster::names::is_name;
use crate::facts::query::volumes::{VolumeList, VolumeLists};
use crate::facts::{Facts, Gap, Unknown, Why};
use crate::objects::kube::PersistentVolume;
use crate::products::ceph_csi::family;
use crate::usage::owners::Pvs;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Backing {
    Image,
    Subvolume,
}

impl Backing {
    pub fn noun(self) -> &'static str {
        match self {
            Self::Image => "image",
            Self::Subvolume => "subvolume",
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Volume<'s> {
    pub kind: Backing,
    /// The pool or the filesystem.
    pub container: &'s str,
    /// The RADOS namespace, or the subvolume group.
    group: Option<&'s str>,
    pub name: &'s str,
}

impl<'s> Volume<'s> {
    /// `None` unless it is in this cluster, and the PV says where.
    pub fn of(facts: &Facts<'_>, pv: &'s PersistentVolume) -> Result<Option<Self>, Gap> {
        let (cluster, id) = (facts.cluster()?, pv.spec.csi.volume_attributes.get("clusterID"));
        let Some((volume, id)) = Self::named_by(pv).zip(id).filter(|_| !cluster.external && !cluster.without_rook)
        else {
            return Ok(None);
        };
        Ok(is_own(facts, id)?.then_some(volume))
    }

    fn named_by(pv: &'s PersistentVolume) -> Option<Self> {
        let csi = &pv.spec.csi;
        let get = |key: &str| csi.volume_attributes.get(key).map(String::as_str).filter(|it| !it.is_empty());
        let volume = match family(&csi.driver)? {
            "rbd" => {
                let name = if get("staticVolume") == Some("true") { &csi.volume_handle } else { get("imageName")? };
                Self { kind: Backing::Image, container: get("pool")?, group: get("radosNamespace"), name }
            }
            // A volume that is backed by a snapshot has the path of its source.
            _ => {
                let mut path = get("subvolumePath")?.strip_prefix("/volumes/")?.split('/');
                let (group, name) = (path.next()?, path.next().filter(|it| Some(*it) == get("subvolumeName"))?);
                Self { kind: Backing::Subvolume, container: get("fsName")?, group: Some(group), name }
            }
        };
        volume.parts().all(is_name).then_some(volume)
    }

    fn parts(self) -> impl Iterator<Item = &'s str> {
        [Some(self.container), self.group, Some(self.name)].into_iter().flatten()
    }

    /// `pool/image`, `pool/namespace/image` or `filesystem/group/subvolume`.
    pub fn spec(self) -> String {
        Vec::from_iter(self.parts()).join("/")
    }

    /// `None` if Ceph has no such pool or filesystem, and `Some(None)` if that was not listed in time.
    pub fn list(self, lists: &VolumeLists) -> Option<Option<&VolumeList>> {
        let all = if self.kind == Backing::Image { &lists.pools } else { &lists.filesystems };
        all.get(self.container).map(Option::as_ref)
    }

    /// A subvolume of that name in another group is another one.
    pub fn is_in(self, list: &VolumeList) -> bool {
        list.names.contains(self.name) && list.groups.get(self.name).is_none_or(|it| Some(it.as_str()) == self.group)
    }

    /// Asks Ceph for this one.
    pub fn exists(self, facts: &Facts<'_>) -> Result<bool, Gap> {
        facts.volume_exists(&format!("{}:{}", if self.kind == Backing::Image { "rbd" } else { "cephfs" }, self.spec()))
    }

    /// The command of that test.
    pub fn test(self) -> String {
        match self.kind {
            Backing::Image => format!("rbd info {}", self.spec()),
            Backing::Subvolume => {
                format!("ceph fs subvolume getpath {} {} {}", self.container, self.name, self.group.unwrap_or_default())
            }
        }
    }

    pub fn repeat(self, ns: &str) -> String {
        format!("kubectl -n {ns} exec deploy/rook-ceph-tools -- {}", self.test())
    }

    /// The same for a request that waits. The list has a static image whose PV does not name its RADOS namespace.
    pub fn is_there(self, facts: &Facts<'_>) -> Result<bool, Gap> {
        let list = match facts.volume_lists() {
            Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. })) => return self.exists(facts),
            lists => self.list(lists?).flatten().filter(|it| it.error.is_none()),
        };
        match (list, self.kind) {
            // A request that waits for an MDS would hold up the mgr.
            (None, _) => Err(Gap::NotOffered("its pool or filesystem was not listed".into())),
            (Some(list), Backing::Image) if list.names.contains(self.name) => Ok(true),
            (Some(_), _) => self.exists(facts),
        }
    }
}

/// The images of a pool that no PV names, without those that ceph-csi keeps for snapshots and clones.
pub(crate) fn images_without_pv<'s>(facts: &Facts<'s>, pool: &str) -> Result<Vec<&'s str>, Gap> {
    let Some(Some(list)) = facts.volume_lists()?.pools.get(pool) else { return Ok(Vec::new()) };
    let pvs = Pvs::read(facts)?;
    let is_of_csi = |name: &str| name.starts_with("csi-snap-") || name.ends_with("-temp");
    let names = list.names.iter().map(String::as_str);
    Ok(names.filter(|it| pvs.is_complete && !is_of_csi(it) && !pvs.names(it)).collect())
}
