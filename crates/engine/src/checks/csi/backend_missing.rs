use std::collections::BTreeSet;

use serde_json::json;

use super::{ceph_classes, recreate_class};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::ceph::{FsDump, Pool};
use crate::objects::kube::StorageClass;
use crate::objects::rook::{BlockPool, Filesystem};
use crate::say;
use crate::shell::{Command, quoted};
use crate::time;

check! {
    /// # What it finds
    /// A StorageClass names a pool or filesystem that Ceph does not have.
    ///
    /// # What it looks at
    /// StorageClasses of this CephCluster that a Pending PVC names: their `pool`, `dataPool` and `fsName` compared with
    /// the pools and filesystems that Ceph has (`ceph osd pool ls detail`, `ceph fs dump`), and, for a missing one, the
    /// CephBlockPool or CephFilesystem that should have created it. Ceph is queried only when this is suspected.
    /// Subvolume groups are not observable this way: `ceph fs subvolumegroup ls <fs>`.
    ///
    /// # Why it matters
    /// No PVC of such a class can be provisioned: the events show `pool not found`, or only `rados: ret=-2`.
    ///
    /// # Confirm by hand
    /// `kubectl get storageclass <name> -o jsonpath='{.parameters}'`, `ceph osd pool ls`, `ceph fs ls`. Also `ceph fs
    /// subvolumegroup ls <fs>`, which must list `csi` or the configured group.
    ///
    /// # Fix
    /// If the name is misspelled, recreate the class, as its parameters cannot be changed. If a custom resource defines
    /// it, the operator has not created it: check the phase of that resource. A CephFilesystem names its data pools
    /// `<filesystem>-<name>`, or `<filesystem>-data0` if the pool has no name.
    ///
    /// # References
    /// Rook: Storage-Configuration/Shared-Filesystem-CephFS/filesystem-storage, CRDs/Block-Storage.
    "CSI016" "backend-missing" Csi,
    needs: [Discovery, Claims, StorageClasses, Pools, FsDump, Objects],
    breaks: Backend,
}

/// The resources that are applied along with a StorageClass exist after this long.
const APPLIED: jiff::SignedDuration = jiff::SignedDuration::from_secs(20);

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let (pvcs, classes) = both(facts.claims(), ceph_classes(facts))?;
    let pending: BTreeSet<&str> =
        pvcs.iter().filter(|row| row.status == "Pending").map(|row| row.storage_class.as_str()).collect();
    let is_ours = |class: &StorageClass| {
        // Before drivers knew clusters by an ID a class named the monitors: `rook-ceph-mon-a.<namespace>:6789`.
        let is_here = |monitor: &str| monitor.split(['.', ':']).nth(1) == Some(cluster.ns.as_str());
        let monitors = || class.parameters.get("monitors").is_some_and(|all| all.split(',').any(is_here));
        let id = class.parameters.get("clusterID");
        id.map_or_else(monitors, |id| *id == cluster.ns || *id == cluster.name)
    };
    let is_younger =
        |class: &StorageClass, age| class.metadata.creation_timestamp.is_some_and(|made| facts.now() - age < made);
    // The pools of a filesystem have no resource that would show that they are on their way.
    let is_new = |class: &StorageClass| {
        is_younger(class, if class.parameters.contains_key("fsName") { time::RECOVERY } else { APPLIED })
    };
    let suspects = classes.values().filter(|class| pending.contains(class.metadata.name.as_str()));
    let suspects: Vec<&StorageClass> = suspects.copied().filter(|class| is_ours(class) && !is_new(class)).collect();
    if suspects.is_empty() {
        return Ok(Answered::passed());
    }
    let (pools, filesystems) = both(facts.pools(), facts.fs_dump())?;
    let absent = suspects.iter().flat_map(|class| absent(class, pools, filesystems));
    let read = facts.each(absent, |facts, backend| asked_for(facts, &cluster.ns, backend))?;
    let is_coming =
        |(backend, asked): &&(Backend<'_>, Option<_>)| asked.is_some() && is_younger(backend.class, time::RECOVERY);
    let findings = read
        .seen
        .iter()
        .filter(|it| !is_coming(it))
        .map(|(backend, asked)| finding(backend, asked.as_ref(), pools, filesystems));
    Ok(Answered::judged(findings.collect()).blind(read.blind))
}

/// A backend a class names but Ceph lacks.
struct Backend<'s> {
    class: &'s StorageClass,
    parameter: &'static str,
    name: &'s str,
}

fn absent<'s>(class: &'s StorageClass, pools: &[Pool], filesystems: &FsDump) -> Vec<Backend<'s>> {
    let named = ["pool", "dataPool", "fsName"].into_iter().filter_map(|parameter| {
        let name = class.parameters.get(parameter)?;
        Some(Backend { class, parameter, name })
    });
    let exists = |backend: &Backend<'_>| match backend.parameter {
        "fsName" => filesystems.filesystems.iter().any(|entry| entry.mdsmap.fs_name == backend.name),
        _ => pools.iter().any(|pool| pool.pool_name == backend.name),
    };
    named.filter(|backend| !backend.name.is_empty() && !exists(backend)).collect()
}

/// The custom resource of this name, and its phase.
fn asked_for(facts: &Facts<'_>, ns: &str, backend: &Backend<'_>) -> Result<Option<(ObjectRef, String)>, Gap> {
    if backend.parameter == "fsName" {
        let filesystem = facts.object::<Filesystem>(ns, backend.name)?;
        return Ok(filesystem.map(|it| (ObjectRef::of::<Filesystem>(&it.metadata), it.status.phase.clone())));
    }
    if backend.class.parameters.contains_key("fsName") {
        return Ok(None);
    }
    let pool = facts.object::<BlockPool>(ns, backend.name)?;
    Ok(pool.map(|it| (ObjectRef::of::<BlockPool>(&it.metadata), it.status.phase.clone())))
}

/// Pools for images of block devices; those of filesystems and gateways are no place for them.
fn of_images(pools: &[Pool]) -> Vec<&str> {
    let of_images = pools.iter().filter(|pool| pool.application_metadata.contains_key("rbd"));
    of_images.map(|pool| pool.pool_name.as_str()).filter(|name| !name.starts_with('.')).collect()
}

/// The pools that the files of a filesystem may lie in.
fn of_files<'p>(name: &str, pools: &'p [Pool], filesystems: &FsDump) -> Vec<&'p str> {
    let maps = filesystems.filesystems.iter().map(|entry| &entry.mdsmap).filter(|map| map.fs_name == name);
    let ids: Vec<i64> = maps.flat_map(|map| map.data_pools.iter().copied()).collect();
    pools.iter().filter(|pool| ids.contains(&pool.pool)).map(|pool| pool.pool_name.as_str()).collect()
}

fn finding(
    backend: &Backend<'_>,
    asked: Option<&(ObjectRef, String)>,
    pools: &[Pool],
    filesystems: &FsDump,
) -> Finding {
    let Backend { class, parameter, name } = backend;
    let object = ObjectRef::new(kinds::STORAGE_CLASS, "", &class.metadata.name);
    let is_pool = *parameter != "fsName";
    let (command, there): (_, Vec<&str>) = if is_pool {
        ("osd pool ls detail", pools.iter().map(|pool| pool.pool_name.as_str()).collect())
    } else {
        ("fs dump", filesystems.filesystems.iter().map(|entry| entry.mdsmap.fs_name.as_str()).collect())
    };
    let filesystem = class.parameters.get("fsName").filter(|_| is_pool);
    let fitting: Vec<&str> = match filesystem {
        Some(filesystem) => of_files(filesystem, pools, filesystems),
        None if is_pool => of_images(pools),
        None => there.clone(),
    };
    let there = there.join(", ");
    let summary = if is_pool {
        say!("{} references pool {}, which does not exist in Ceph: its PVCs stay Pending", object, name)
    } else {
        say!("{} references filesystem {}, which does not exist in Ceph: its PVCs stay Pending", object, name)
    };
    let others = if fitting.is_empty() { String::new() } else { format!(" ({})", fitting.join(", ")) };
    let new_class = match filesystem {
        Some(filesystem) => say!(
            "recreate the StorageClass with a data pool of filesystem {}{}, as its parameters are immutable; or add the pool to dataPools in the CephFilesystem, which prefixes the pool name with its own",
            filesystem,
            others
        ),
        None if is_pool => say!(
            "create pool {} as a CephBlockPool with that name; or recreate the StorageClass with one that exists{}, as its parameters are immutable",
            name,
            others
        ),
        None => say!(
            "create filesystem {} as a CephFilesystem with that name; or recreate the StorageClass with one that exists{}, as its parameters are immutable",
            name,
            others
        ),
    };
    let remedy = match asked {
        Some((resource, _)) => {
            Remedy::advice(say!("fix what keeps the operator from creating what {} specifies", resource))
        }
        None if fitting.is_empty() => Remedy::proved(new_class)
            .step(Command::reads(format!("kubectl get storageclass {0} -o yaml > {0}.yaml", class.metadata.name))),
        None => fitting.iter().take(3).fold(Remedy::proved(new_class), |remedy, other| {
            let change = json!({"parameters": {*parameter: other}});
            remedy.step(recreate_class(&class.metadata.name, &change).when(format!("to use {}", quoted(other))))
        }),
    };
    let resource = asked.map(|(resource, _)| resource.clone());
    let phase = asked.map(|(resource, phase)| Evidence::field(resource, "status.phase", phase));
    let finding = Finding::warning(object.clone(), summary, remedy);
    let finding = if resource.is_some() { finding.waits_for(resource) } else { finding };
    finding
        .detail(*name)
        .at(is_pool.then(|| Place::Pool((*name).to_owned())))
        .evidence([Evidence::field(&object, format!("parameters.{parameter}"), name), Evidence::ceph(command, there)])
        .evidence(phase)
}
