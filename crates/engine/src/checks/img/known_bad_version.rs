use serde::Deserialize;
use serde_json::json;

use super::dotted;
use crate::action::{CephTask, Mutation, Upgrade};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Severity, Text};
use crate::cluster::names::list;
use crate::cluster::rook::images::running;
use crate::cure::ceph_commands::set_option;
use crate::cure::commands::{ceph_task, disable_module, patch_spec};
use crate::facts::{Cluster, Facts, Gap, Select, both};
use crate::objects::ceph::Pool;
use crate::objects::ceph_csi::CephConnection;
use crate::objects::kube::{ConfigMap, StorageClass};
use crate::objects::rook::{BlockPool, CephCluster};
use crate::products::ceph::breaks_module_rook;
use crate::products::version::{Version, parse_version};
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it finds
    /// The Ceph version has a known bug that can lose data or crash daemons.
    ///
    /// # What it looks at
    /// The versions that the daemons run, if a version has a known bug that loses data or OSDs, and whether the
    /// affected feature is in use. 20.2.0 with read affinity and CephFS (the CSI drivers' configuration is what counts,
    /// as Rook from 1.18.9 and 1.19 on reverts the setting automatically). 20.2.0 with a pool that has
    /// `ec_optimizations`. 20.2.2 to 20.2.4 with the mgr module `rook`. 19.2.0 to 19.2.3 with an erasure-coded pool
    /// that allows overwrites.
    ///
    /// # Why it matters
    /// With the first, a CephFS client's writes may not reach the disk. With the second, OSDs crash in several failure
    /// domains at once. With the third, the mgr leaks memory or crashes. With the last, OSDs that were created under
    /// such a version (their elastic shared blobs) may corrupt their own metadata, which no fsck detects, and crash on
    /// a later write.
    ///
    /// # Confirm by hand
    /// `ceph versions`; `ceph osd pool ls detail`; `kubectl -n <operator-ns> get cephconnections.csi.ceph.io -o yaml` or
    /// the ConfigMap `rook-ceph-csi-config`.
    ///
    /// # Fix
    /// Upgrade within the same major version: to 20.2.5 or later, or to 19.2.4 or later. Until then, turn the feature
    /// off. An upgrade does not repair existing damage.
    ///
    /// # References
    /// Rook issue 16839; Ceph trackers 73997 (read affinity), 71642 (optimized erasure coding), 70390 (shared blobs).
    "IMG005" "known-bad-version" Img,
    needs: [Discovery, CephClusters, CephStatus, StorageClasses, Filesystems, Pools, Objects],
    breaks: Advised,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, of) = (facts.ceph_cluster()?, facts.cluster()?);
    let running = running(cluster);
    let among = |from: Version, to: Version| running.range(from..=to).next().copied();
    let tentacle = among((20, 2, 0), (20, 2, 0));
    let squid = among((19, 2, 0), (19, 2, 3));
    let mut findings = Vec::new();
    if let Some(release) = running.iter().copied().find(|release| breaks_module_rook(*release))
        && facts.ceph_status()?.mgrmap.modules.iter().any(|module| module == "rook")
    {
        findings.push(module_rook(of, cluster, release));
    }
    if tentacle.is_none() && squid.is_none() {
        return Ok(Answered::judged(findings));
    }
    if tentacle.is_some() && uses_cephfs(facts)? {
        findings.extend(read_affinity(facts)?.map(|evidence| lost_writes(of, cluster, evidence)));
    }
    if is_erasure_coded(facts)? {
        let pools = facts.pools()?;
        let optimized = with_flag(pools, "ec_optimizations");
        if tentacle.is_some() && !optimized.is_empty() {
            findings.push(crashing(of, cluster, &optimized));
        }
        let overwritten = with_flag(pools, "ec_overwrites");
        if let Some(release) = squid.filter(|_| !overwritten.is_empty()) {
            findings.push(shared_blobs(of, cluster, release, &overwritten));
        }
    }
    Ok(Answered::judged(findings))
}

fn uses_cephfs(facts: &Facts<'_>) -> Result<bool, Gap> {
    let is_cephfs = |class: &StorageClass| class.provisioner.ends_with("cephfs.csi.ceph.com");
    Ok(facts.storage_classes()?.iter().any(is_cephfs))
}

/// Whether one of Rook's pools is erasure coded, which is cheaper to see than what Ceph says of all pools.
fn is_erasure_coded(facts: &Facts<'_>) -> Result<bool, Gap> {
    let ns = facts.cluster()?.ns.as_str();
    let (blocks, filesystems) = both(facts.list::<BlockPool>(Some(ns), Select::all()), facts.filesystems())?;
    let pools = blocks.iter().map(|block| &block.spec);
    let pools = pools.chain(filesystems.iter().flat_map(|filesystem| &filesystem.spec.data_pools));
    Ok(pools.into_iter().any(|pool| pool.erasure_coded.data_chunks > 0))
}

fn with_flag<'p>(pools: &'p [Pool], flag: &str) -> Vec<&'p Pool> {
    pools.iter().filter(|pool| pool.flags_names.split(',').any(|name| name == flag)).collect()
}

/// Setting that makes CSI drivers read from the nearest OSD, in either layout; `None` if unset.
fn read_affinity(facts: &Facts<'_>) -> Result<Option<Evidence>, Gap> {
    let Cluster { ns: own, operator_ns: ns, .. } = facts.cluster()?;
    let config = facts.object::<ConfigMap>(ns, CONFIG);
    let connections = match facts.list::<CephConnection>(Some(ns), Select::all()) {
        Err(Gap::NotInstalled(_)) => Ok(&[][..]),
        connections => connections,
    };
    let (config, connections) = both(config, connections)?;
    // Rook names the connection of a cluster, and its entry, after its namespace.
    let reads_near = |it: &&CephConnection| !it.spec.read_affinity.crush_location_labels.is_empty();
    let connection = connections.iter().filter(reads_near).find(|it| it.metadata.name == *own);
    if let Some(connection) = connection {
        let labels = connection.spec.read_affinity.crush_location_labels.join(", ");
        let object = ObjectRef::of::<CephConnection>(&connection.metadata);
        return Ok(Some(Evidence::field(&object, "spec.readAffinity.crushLocationLabels", labels)));
    }
    let Some(config) = config else { return Ok(None) };
    let entries = config.data.get(KEY).map_or("[]", String::as_str);
    // A configuration that cannot be read is CSI009's to report.
    let entries: Vec<Entry> = serde_json::from_str(entries).unwrap_or_default();
    let object = ObjectRef::of::<ConfigMap>(&config.metadata);
    let is_own = |entry: &&Entry| entry.namespace == *own || entry.cluster_id == *own;
    let entry = entries.iter().filter(is_own).find(|entry| entry.read_affinity.enabled);
    Ok(entry.map(|entry| {
        let field = format!("data.{KEY}[{}].readAffinity", entry.cluster_id);
        Evidence::field(&object, field, "enabled: true")
    }))
}

/// The drivers' configuration as Rook itself writes it.
const CONFIG: &str = "rook-ceph-csi-config";
const KEY: &str = "csi-cluster-config-json";

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Entry {
    #[serde(rename = "clusterID")]
    cluster_id: String,
    /// That of the CephCluster; what a subvolume group has for its own has an id of another form.
    namespace: String,
    read_affinity: Affinity,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Affinity {
    enabled: bool,
}

fn lost_writes(of: &Cluster, cluster: &CephCluster, evidence: Evidence) -> Finding {
    let summary = say!("Ceph 20.2.0 with read affinity loses data written by CephFS clients (rook issue 16839)");
    let remedy = Remedy::advice(say!("disable read affinity now, then upgrade Ceph to 20.2.5 or later and restart the pods that mount CephFS; read affinity can be re-enabled after that"))
        .step(patch_spec(of, json!({"csi": {"readAffinity": {"enabled": false}}})));
    finding(cluster, Severity::Critical, (summary, remedy), "read-affinity").evidence([evidence])
}

fn module_rook(of: &Cluster, cluster: &CephCluster, release: Version) -> Finding {
    let version = dotted(release);
    let summary = match release.2 {
        2 => say!("the mgr in Ceph {} leaks memory while its rook module is enabled, until it is killed", version),
        _ => say!("the rook module crashes the mgr in Ceph {}", version),
    };
    let remedy = Remedy::guided(say!("disable the rook module, in the CephCluster (spec.mgr.modules, enabled: false) and in Ceph; Rook 1.19.10, 1.20.6 and later do this automatically; only Ceph's orchestrator commands need it"))
        .step(disable_module(of, cluster, "rook"))
        .step(ceph_task(of, CephTask::DisableModule("rook".into())));
    let modules = Evidence::ceph("status", "mgrmap.modules: rook");
    finding(cluster, Severity::Warning, (summary, remedy), "module-rook").evidence([modules])
}

fn crashing(of: &Cluster, cluster: &CephCluster, pools: &[&Pool]) -> Finding {
    let summary =
        say!("Ceph 20.2.0 crashes OSDs of erasure coded pools with ec_optimizations: {} (tracker 71642)", names(pools));
    let remedy = Remedy::advice(say!(
        "upgrade Ceph to 20.2.5 or later before writing more to these pools; the flag cannot be unset"
    ))
    .step(
        Command::from(Mutation::Upgrade(Upgrade::CephImage {
            ns: of.ns.clone(),
            cluster: of.name.clone(),
            image: "quay.io/ceph/ceph:v20.2.5".into(),
        }))
        .when("while Ceph is healthy, with this version or a later one"),
    );
    finding(cluster, Severity::Warning, (summary, remedy), "ec-optimizations").evidence(flags(pools))
}

fn shared_blobs(of: &Cluster, cluster: &CephCluster, release: Version, pools: &[&Pool]) -> Finding {
    let summary = say!(
        "OSDs created on Ceph {} may corrupt their own metadata, with overwrites in erasure-coded pools ({}; tracker 70390)",
        dotted(release),
        names(pools)
    );
    let remedy = Remedy::advice(say!("upgrade Ceph to 19.2.4 or later. Until then, disable elastic shared blobs before you create an OSD").then_losing(say!("recreating an OSD erases its data, so wait each time until all PGs are clean and safe-to-destroy passes"),say!("After the upgrade, recreate the OSDs created on 19.2.0 to 19.2.3, one failure domain at a time")))
        .step(set_option(of, "osd", "bluestore_elastic_shared_blobs", false));
    finding(cluster, Severity::Warning, (summary, remedy), "elastic-shared-blobs").evidence(flags(pools))
}

fn finding(cluster: &CephCluster, severity: Severity, (summary, remedy): (Text, Remedy), detail: &str) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let versions = cluster.status.ceph.versions.get("overall").into_iter().flatten();
    let versions = versions.filter(|(text, _)| parse_version(text).is_some());
    let evidence = versions.map(|(text, _)| Evidence::field(&object, "status.ceph.versions.overall", text));
    Finding::new(severity, object.clone(), summary, remedy).detail(detail).evidence(evidence)
}

fn names(pools: &[&Pool]) -> String {
    list(pools.iter().take(6).map(|pool| quoted(&pool.pool_name)))
}

fn flags<'p>(pools: &'p [&Pool]) -> impl Iterator<Item = Evidence> + 'p {
    let flags = pools.iter().take(4).map(|pool| format!("{}: {}", pool.pool_name, pool.flags_names));
    flags.map(|flags| Evidence::ceph("osd pool ls detail", flags))
}
