use std::collections::BTreeSet;

use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::check::{Culprit, Flaw, Referent};
use crate::cluster::csi::ceph_classes;
use crate::facts::{Facts, Gap, both, kinds};
use crate::objects::kube::StorageClass;
use crate::objects::rook::{BlockPool, Filesystem};
use crate::products::ceph_csi::family;
use crate::references::{self};
use crate::say;
use crate::shell::{Command, quoted};
use crate::time;

check! {
    /// # What it finds
    /// A StorageClass names a pool or filesystem that Ceph does not have, or a pool that cannot serve it.
    ///
    /// # What it looks at
    /// StorageClasses of this CephCluster that a Pending PVC names: their `pool`, `dataPool` and `fsName` compared with
    /// the pools and filesystems that Ceph has (`ceph osd pool ls detail`, `ceph fs dump`), and, for a missing one, the
    /// CephBlockPool or CephFilesystem that should have created it. The `pool` of a class for RBD must be replicated, and that
    /// of a class for CephFS a data pool of its filesystem. Ceph is queried only when this is suspected.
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

/// The resources that are applied along with a StorageClass exist after this long. By then its PVCs count as failed.
const APPLIED: jiff::SignedDuration = time::FIRST_RETRIES;

const BACKENDS: &[Referent] = &[Referent::Pool, Referent::Filesystem];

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
    let is_younger = |class: &StorageClass, age| time::is_within(facts, class.metadata.creation_timestamp, age);
    let suspects = classes.values().filter(|class| pending.contains(class.metadata.name.as_str()));
    let suspects: Vec<&StorageClass> = suspects.copied().filter(|it| is_ours(it) && !is_younger(it, APPLIED)).collect();
    if suspects.is_empty() {
        return Ok(Answered::passed());
    }
    let (pools, filesystems) = both(facts.pools(), facts.fs_dump())?;
    let mut all = Vec::new();
    for class in suspects {
        let wrong = references::wrong(facts, kinds::STORAGE_CLASS, &references::of_class(class), BACKENDS)?;
        all.extend(wrong.into_iter().map(|it| (class, it)));
    }
    let read = facts.each(all, |facts, (class, wrong)| resource(facts, &cluster.ns, class, wrong))?;
    let lasting = read.seen.into_iter().filter(|((class, _), it)| it.is_none() || !is_younger(class, time::RECOVERY));
    let findings = lasting.map(|((class, wrong), resource)| {
        let (command, names): (_, Vec<&str>) = match is_pool(&wrong) {
            true => ("osd pool ls detail", pools.iter().map(|it| it.pool_name.as_str()).collect()),
            false => ("fs dump", filesystems.filesystems.iter().map(|it| it.mdsmap.fs_name.as_str()).collect()),
        };
        let found = finding(class, &wrong, resource.as_ref()).evidence([Evidence::ceph(command, names.join(", "))]);
        found.evidence(resource.map(|(resource, phase)| Evidence::field(&resource, "status.phase", phase)))
    });
    Ok(Answered::judged(findings.collect()).blind(read.blind))
}

fn filesystem(class: &StorageClass) -> Option<&String> {
    class.parameters.get("fsName").filter(|_| family(&class.provisioner) != Some("rbd"))
}

fn is_pool(wrong: &Culprit) -> bool {
    wrong.referent == Some(Referent::Pool)
}

/// The resource from which Rook should create the missing backend, and its phase.
fn resource(
    facts: &Facts<'_>,
    ns: &str,
    class: &StorageClass,
    wrong: &Culprit,
) -> Result<Option<(ObjectRef, String)>, Gap> {
    if !kinds::is_name(&wrong.name()) {
        return Ok(None);
    }
    let Some(filesystem) = filesystem(class) else {
        let pool = facts.object::<BlockPool>(ns, &wrong.name())?.filter(|_| matches!(wrong.flaw, Flaw::Missing));
        return Ok(pool.map(|it| (ObjectRef::of::<BlockPool>(&it.metadata), it.status.phase.clone())));
    };
    if is_pool(wrong) && !has_data_pool(facts, ns, filesystem, &wrong.name())? {
        return Ok(None);
    }
    let filesystem = facts.object::<Filesystem>(ns, filesystem)?;
    Ok(filesystem.map(|it| (ObjectRef::of::<Filesystem>(&it.metadata), it.status.phase.clone())))
}

fn has_data_pool(facts: &Facts<'_>, ns: &str, filesystem: &str, pool: &str) -> Result<bool, Gap> {
    let Some(whole) = facts.whole(kinds::FILESYSTEM, ns, filesystem)? else { return Ok(false) };
    let spec = &whole["spec"];
    Ok(spec["dataPools"].as_array().into_iter().flatten().enumerate().any(|(at, it)| match it["name"].as_str() {
        Some(name) if spec["preservePoolNames"] == true => pool == name,
        Some(name) => pool == format!("{filesystem}-{name}"),
        None => pool == format!("{filesystem}-data{at}"),
    }))
}

fn finding(class: &StorageClass, wrong: &Culprit, resource: Option<&(ObjectRef, String)>) -> Finding {
    let (object, name) = (&wrong.object, &wrong.name());
    let shown = quoted(name);
    let summary = match &wrong.flaw {
        Flaw::Missing if is_pool(wrong) => {
            say!("{} references pool {}, which does not exist in Ceph: its PVCs stay Pending", object, shown)
        }
        Flaw::Missing => {
            say!("{} references filesystem {}, which does not exist in Ceph: its PVCs stay Pending", object, shown)
        }
        Flaw::WrongKind(why) => say!("{}: its PVCs stay Pending", wrong.cause()).with_headline(say!(
            "{} cannot use {}: {}",
            object,
            shown,
            why
        )),
        _ => say!("{}: its PVCs stay Pending", wrong.cause()),
    };
    let finding = match resource {
        Some((resource, _)) => {
            let remedy = Remedy::advice(say!("fix what keeps the operator from creating what {} specifies", resource));
            Finding::warning(object.clone(), summary, remedy).waits_for([resource.clone()])
        }
        None => Finding::warning(object.clone(), summary, remedy(class, wrong)),
    };
    finding.detail(name).at(is_pool(wrong).then(|| Place::Pool(name.clone()))).evidence([wrong.evidence()])
}

fn remedy(class: &StorageClass, wrong: &Culprit) -> Remedy {
    let (name, fitting) = (&wrong.name(), wrong.names());
    let others = if fitting.is_empty() { String::new() } else { format!(" ({})", fitting.join(", ")) };
    let remedy = Remedy::proved(match filesystem(class) {
        Some(filesystem) if is_pool(wrong) => say!(
            "recreate the StorageClass with a data pool of filesystem {}{}, as its parameters are immutable; or add the pool to dataPools in the CephFilesystem, which prefixes the pool name with its own",
            filesystem,
            others
        ),
        Some(_) => say!(
            "create filesystem {} as a CephFilesystem with that name; or recreate the StorageClass with one that exists{}, as its parameters are immutable",
            name,
            others
        ),
        None if matches!(wrong.flaw, Flaw::Missing) => say!(
            "create pool {} as a CephBlockPool with that name; or recreate the StorageClass with one that exists{}, as its parameters are immutable",
            name,
            others
        ),
        None => say!(
            "recreate the StorageClass with a replicated pool{} as pool, and the erasure-coded one as dataPool",
            others
        ),
    });
    let save = Command::reads(format!("kubectl get storageclass {0} -o yaml > {0}.yaml", class.metadata.name));
    remedy.steps(if fitting.is_empty() { vec![save] } else { wrong.steps() }).blaming(wrong)
}
