//! Whether a cluster holds anything that could be lost.

use super::is_new;
use crate::check::Text;
use crate::facts::{Facts, Gap, Select, View, both};
use crate::objects::rook::{BlockPool, Filesystem, ObjectStore};
use crate::say;

/// The first that was found of what data could be in: an OSD, a pool, a volume; none if nothing can be lost.
pub fn held(facts: &Facts<'_>) -> Result<Option<Text>, Gap> {
    let stores = both(
        made(facts, |filesystem: &Filesystem| (&filesystem.status.phase, &filesystem.metadata.name)),
        made(facts, |store: &ObjectStore| (&store.status.phase, &store.metadata.name)),
    );
    let pools = both(made(facts, |pool: &BlockPool| (&pool.status.phase, &pool.metadata.name)), stores);
    let volumes = both(facts.volumes(), facts.storage_classes());
    let osds = facts.deployments_where("app=rook-ceph-osd");
    let ((osds, (volumes, classes)), (pool, (filesystem, store))) = both(both(osds, volumes), pools)?;
    let of_ceph = |class: &str| {
        let class = classes.iter().find(|it| it.metadata.name == class);
        // A volume whose class is gone may be anybody's.
        class.is_none_or(|class| class.provisioner.contains("ceph"))
    };
    // The OSDs of a cluster that is still being created are empty.
    let is_new = is_new(facts.ceph_cluster()?, facts.now());
    if let Some(osd) = osds.first().filter(|_| !is_new) {
        return Ok(Some(say!("OSD Deployments exist, including {}", osd.name)));
    }
    if let Some(volume) = volumes.iter().find(|volume| of_ceph(&volume.storage_class)) {
        return Ok(Some(say!("PersistentVolume {} exists", volume.name)));
    }
    Ok(pool.or(filesystem).or(store).map(|made| say!("{} was created", made)))
}

/// The first object of this kind that Rook created in Ceph, with its pools.
fn made<T: View>(facts: &Facts<'_>, of: impl Fn(&T) -> (&String, &String)) -> Result<Option<String>, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let all: &[T] = match facts.list(Some(ns), Select::all()) {
        Err(Gap::NotInstalled(_)) => &[],
        all => all?,
    };
    let mut ready = all.iter().map(of).filter(|(phase, _)| *phase == "Ready");
    Ok(ready.next().map(|(_, name)| format!("{} {name}", T::KIND.kind)))
}
