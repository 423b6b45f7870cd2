mod crowded;
mod low_weight;
mod remapped;

use std::collections::BTreeSet;

use self::crowded::{buckets, crowded};
use super::{is_being_made, of_codes};
use crate::action::Movement;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::ceph::crush::{Room, room_on};
use crate::cluster::ceph::health::raised;
use crate::cluster::osd::osds::is_crush_host;
use crate::cure::ceph_commands::{min_size_advice, set_pool};
use crate::cure::commands::ceph_command;
use crate::cure::pool_users::users;
use crate::facts::tables::NodeRow;
use crate::facts::{CephCommand, Cluster, Fact, Facts, Gap, Settled, Unknown, Why, both, known, optional};
use crate::hazard::Hazard;
use crate::lang::listed;
use crate::objects::ceph::{CrushRule, Health, OsdTree, Pool, TreeNode, Versions};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, Effect, quoted};

check! {
    /// # What it finds
    /// A pool cannot place all its replicas, or its min_size equals its size.
    ///
    /// # What it looks at
    /// If placement groups are undersized or inactive, Ceph reports TOO_FEW_OSDS, or the daemons run several versions:
    /// for each pool, how many replicas it requires, across which type of bucket (the failure domain of its CRUSH
    /// rule), and how many such buckets there are. An OSD that is up and out takes no data; one that is down counts, as
    /// it is expected back. Also whether the pool's min_size equals its size. No pool is evaluated in a cluster's first
    /// fifteen minutes, as its hosts join one at a time. A rule that takes from several roots, or has other steps that
    /// are not evaluated here, leaves the result unknown.
    ///
    /// If PGs stay remapped, in a cluster of any age: whether a rule needs an OSD whose weight is 0, or under a twentieth of another's.
    /// Otherwise, if CRUSH finds fewer OSDs for a PG than hold it: whether these are in another root, and whether the rule has room.
    ///
    /// # Why it matters
    /// A pool with three replicas on two hosts stays undersized forever, however healthy every OSD is: waiting does not
    /// help. With min_size equal to size, the pool stops as soon as one OSD does, and `ceph osd ok-to-stop` refuses
    /// every OSD, so upgrades and drains stall. A single-replica pool is a choice for testing.
    ///
    /// # Confirm by hand
    /// `ceph osd pool ls detail`, `ceph osd crush rule dump`, `ceph osd tree`.
    ///
    /// # Fix
    /// Add hosts (or zones), or give the pool fewer replicas or a smaller failure domain: do so in the CephBlockPool,
    /// CephFilesystem or CephObjectStore that owns it, as the operator reapplies its own values. Keep at least two
    /// replicas.
    ///
    /// # References
    /// Ceph: health codes PG_DEGRADED, TOO_FEW_OSDS; "CRUSH Maps". Rook: CRDs/Block-Storage, `failureDomain`.
    "CEPH006" "pool-unplaceable" Ceph,
    needs: [Discovery, CephClusters, Nodes, CephHealth, CephVersions, Pools, CrushRules, OsdTree, Objects],
    breaks: Placeable,
}

/// Codes that trigger a pool check.
const SIGNS: &[&str] = &["PG_DEGRADED", "PG_AVAILABILITY", TOO_FEW];
const TOO_FEW: &str = "TOO_FEW_OSDS";

fn low_weight(facts: &Facts<'_>, is_remapped: bool) -> Result<Option<Finding>, Gap> {
    let (pools, (rules, _)) = both(facts.pools(), both(facts.crush_rules(), facts.osd_tree()))?;
    low_weight::finding(facts, pools, rules, is_remapped, |rule, tree, size| Some(room(rule, tree, size)?.copies))
}

/// Why clean PGs stay remapped.
fn of_remapped(facts: &Facts<'_>, gaps: &mut Vec<Unknown>) -> Result<Option<Finding>, Gap> {
    match low_weight(facts, true)? {
        None => Ok(known(remapped::finding(facts).settled()?, gaps).flatten()),
        found => Ok(found),
    }
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, versions) = both(facts.ceph_health(), facts.ceph_versions().settled())?;
    let (cluster, signs) = (facts.cluster()?, raised(health, SIGNS));
    let mut gaps = Vec::new();
    let upgrades = known(versions, &mut gaps).is_some_and(are_mixed);
    // Ceph is HEALTH_OK while PGs stay on an OSD that CRUSH no longer chooses.
    let status = known(facts.fresh().ceph_status().settled()?, &mut gaps);
    let is_remapped =
        status.is_some_and(|it| it.pgmap.pgs_by_state.iter().any(|it| it.state_name.contains("clean+remapped")));
    if signs.is_empty() && !upgrades && !is_remapped {
        return Ok(Answered::passed().blind(gaps));
    }
    if !cluster.external && is_being_made(facts)? {
        let low = if is_remapped { of_remapped(facts, &mut gaps)? } else { None };
        let few = too_few(
            cluster,
            health,
            &say!("the OSDs are still being created"),
            say!("wait until all hosts have theirs"),
        );
        return Ok(Answered::judged(low.into_iter().chain(few).collect()).blind(gaps));
    }
    let ceph = both(facts.pools(), both(facts.crush_rules(), facts.osd_tree()));
    let kube = both(facts.nodes().settled(), facts.ceph_cluster().settled());
    let ((pools, (rules, tree)), (nodes, object)) = both(ceph, kube)?;
    // With no OSDs at all, no rule is at fault: other checks report why they are missing.
    if tree.osds().next().is_none() {
        return Ok(Answered::passed().blind(gaps));
    }
    // Nodes are only used to link these findings to their causes.
    let mut unseen = Vec::new();
    let nodes = known(nodes, &mut unseen).filter(|_| !cluster.external).unwrap_or_default();
    let stops = upgrades || health.raised("PG_AVAILABILITY").is_some();
    // Muting every sign shows awareness.
    let is_muted = !signs.is_empty() && signs.iter().all(|(_, check)| check.muted);
    let is_only_remapped = signs.is_empty() && is_remapped;
    let first = if is_only_remapped { of_remapped(facts, &mut gaps)? } else { low_weight(facts, is_remapped)? };
    let mut findings = Vec::from_iter(first);
    if signs.is_empty() && !upgrades {
        return Ok(Answered::judged(findings).blind(gaps));
    }
    let mut all_fit = true;
    for pool in pools {
        let rule = rules.iter().find(|rule| rule.rule_id == pool.crush_rule);
        let placed = rule.and_then(|rule| Some((rule, room(rule, tree, pool.size)?)));
        // A rule of another shape may be what the sign is of.
        if placed.is_none() && !signs.is_empty() && !is_muted {
            gaps.push(not_understood(cluster, pool, rule));
        }
        if let Some((rule, room)) = placed.filter(|(_, room)| room.copies < pool.size) {
            let finding = match other_class(rule, tree, &room) {
                Some(other) => of_other_class(cluster, pool, rule, &other),
                None => {
                    let found = unplaceable(cluster, pool, rule, &room, tree, object.as_ref().ok().copied());
                    with_hosts_as_domain(
                        facts,
                        pool,
                        &room,
                        tree,
                        with_fewer_replicas(facts, pool, room.copies, found)?,
                    )?
                }
            };
            let mut finding = finding.at(places_left(nodes, tree, &room));
            finding.severity = if is_muted { Severity::Info } else { finding.severity };
            findings.push(finding);
            all_fit = false;
        } else if pool.size > 1 && pool.size == pool.min_size {
            let has_room = pool.size == 2 && rule.and_then(|it| room(it, tree, 3)).is_some_and(|it| it.copies >= 3);
            let third = if has_room { resize(facts, pool, 3)? } else { None };
            findings.push(strict(cluster, pool, stops, third));
        }
    }
    if all_fit {
        let remedy = say!(
            "add OSDs, or set osd_pool_default_size to what this cluster can place, in spec.cephConfig or the rook-config-override ConfigMap. Keep at least two replicas"
        );
        findings.extend(too_few(
            cluster,
            health,
            &say!("a new pool of the default size would not fit; existing pools do"),
            remedy,
        ));
    } else {
        gaps.extend(unseen);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn not_understood(cluster: &Cluster, pool: &Pool, rule: Option<&CrushRule>) -> Unknown {
    let rule = rule.map_or_else(|| pool.crush_rule.to_string(), |rule| rule.rule_name.clone());
    let why = format!("the steps of rule {rule} of pool {} are not understood", pool.pool_name);
    let fact = Fact::Ceph { ns: cluster.ns.clone(), command: CephCommand::OsdCrushRuleDump };
    Unknown { fact, why: Why::Malformed(why) }
}

fn are_mixed(versions: &Versions) -> bool {
    versions.0.get("overall").is_some_and(|overall| overall.len() > 1)
}

/// TOO_FEW_OSDS, where no pool suffers from it.
fn too_few(cluster: &Cluster, health: &Health, what: &Text, remedy: Text) -> Option<Finding> {
    let check = health.checks.get(TOO_FEW)?;
    let summary = say!("{}: {}", what, check.summary.message);
    Some(of_codes(cluster, Severity::Info, &[(TOO_FEW, check)], summary, Remedy::advice(remedy)).detail(TOO_FEW))
}

/// Nodes where another OSD would make room: any node if replicas only need different OSDs, otherwise only nodes without
/// OSDs, since another OSD on the same host does not add a host.
fn places_left<'n>(nodes: &'n [NodeRow], tree: &OsdTree, room: &Room<'_>) -> impl Iterator<Item = Place> + 'n {
    let hosts: BTreeSet<String> = if room.domain == "osd" {
        BTreeSet::new()
    } else {
        room.osds.iter().filter_map(|osd| tree.host_of(*osd)).map(str::to_owned).collect()
    };
    let left = nodes.iter().filter(move |node| !hosts.iter().any(|host| is_crush_host(&node.name, host)));
    left.map(|node| Place::node(&node.name))
}

/// None for a rule of another shape than take, choose (once or twice), emit.
pub fn room<'r>(rule: &'r CrushRule, tree: &OsdTree, size: usize) -> Option<Room<'r>> {
    // A host that is down for ten minutes is also out; the pools wait for it, not for a new one.
    room_on(rule, tree, size, |osd| osd.reweight > 0.0 || osd.is_down())
}

/// The OSDs of a bucket that has none of the rule's device class.
struct OtherClass<'t> {
    osds: Vec<&'t TreeNode>,
    bucket: &'t str,
    wanted: &'t str,
}

/// Candidates that could hold a replica with a different device class.
fn other_class<'t>(rule: &'t CrushRule, tree: &'t OsdTree, room: &Room<'_>) -> Option<OtherClass<'t>> {
    let take = rule.steps.iter().find(|step| step.op == "take")?;
    let (root, wanted) = take.item_name.split_once('~')?;
    let used: BTreeSet<&str> = room.osds.iter().filter_map(|osd| tree.bucket_of(*osd, room.domain)).collect();
    let is_other = |osd: &&TreeNode| osd.device_class != wanted && osd.reweight > 0.0;
    let others = || tree.osds_below(root).filter(is_other);
    let bucket =
        others().find_map(|osd| tree.bucket_of(osd.id, room.domain).filter(|bucket| !used.contains(bucket)))?;
    let osds = others().filter(|osd| tree.bucket_of(osd.id, room.domain) == Some(bucket)).collect();
    Some(OtherClass { osds, bucket, wanted })
}

/// The commands that give an OSD another device class.
pub(crate) fn set_class(cluster: &Cluster, osd: i64, class: &str) -> Command {
    let off = ceph_command(cluster, &format!("osd crush rm-device-class osd.{osd}"));
    let on = ceph_command(cluster, &format!("osd crush set-device-class {} osd.{osd}", quoted(class)));
    let command = Command::disrupts(format!("{off} && {on}"));
    let command = command.moving([Movement::DeviceClass { osd: osd.to_string(), class: class.to_owned() }]);
    if cluster.external { command.on_external_ceph() } else { command }
}

fn of_other_class(cluster: &Cluster, pool: &Pool, rule: &CrushRule, other: &OtherClass<'_>) -> Finding {
    let OtherClass { osds, bucket, wanted } = other;
    let classes = || osds.iter().map(|osd| format!("osd.{} ({})", osd.id, osd.device_class));
    let summary = say!(
        "pool {} is missing a replica: its rule uses only OSDs of device class {}, but {} has none, only {}",
        pool.pool_name,
        wanted,
        bucket,
        listed(classes())
    );
    let remedy = Remedy::proved(say!(
        "if one of these OSDs has a disk of class {}, set that class on the OSD again (Ceph guesses it when an OSD is recreated); Ceph then creates the missing replicas. Otherwise add such a disk on {}, or set a different deviceClass in the resource that owns the pool",
        wanted,
        bucket
    ));
    let remedy = osds.iter().take(3).fold(remedy, |remedy, osd| {
        remedy.step(set_class(cluster, osd.id, wanted).when(format!("only if the disk of osd.{} is {wanted}", osd.id)))
    });
    let said = format!("size {}, min_size {}, crush_rule {}", pool.size, pool.min_size, rule.rule_name);
    let seen = Evidence::ceph("osd tree", format!("{bucket}: {}", classes().collect::<Vec<_>>().join(", ")));
    finding(cluster, pool, Severity::Warning, summary, remedy, &[said])
        .at(osds.iter().map(|osd| Place::daemon("osd", osd.id)))
        .evidence([seen])
}

fn unplaceable(
    cluster: &Cluster,
    pool: &Pool,
    rule: &CrushRule,
    room: &Room<'_>,
    tree: &OsdTree,
    object: Option<&CephCluster>,
) -> Finding {
    let Room { copies: replicas, buckets: count, domain, osds } = room;
    let (name, size) = (&pool.pool_name, pool.size);
    let (summary, remedy) = if pool.erasure_code_profile.is_empty() {
        (
            say!(
                "pool {} stays undersized even with healthy OSDs: it needs {} replicas, each on a different {}, but its rule can place only {}",
                name,
                size,
                domain,
                replicas
            ),
            say!(
                "add OSDs in more buckets of type {}, or give the pool fewer replicas or a different failure domain in the resource that owns it",
                domain
            ),
        )
    } else {
        (
            say!(
                "pool {} is erasure coded into {} chunks, each on a different {}, but its rule can place only {}",
                name,
                size,
                domain,
                replicas
            ),
            say!("add OSDs in more buckets of type {}", domain).then_losing(say!("recreating a pool deletes all its data, so copy that elsewhere first"),say!("Or recreate the pool, as its chunks cannot be changed: with fewer dataChunks and codingChunks, or with failureDomain: osd, in the resource that owns it")),
        )
    };
    let (summary, spread) = crowded(cluster, pool, tree, osds, domain, object).unwrap_or((summary, None));
    let names: Vec<&str> = buckets(tree, osds, domain).into_iter().take(4).collect();
    let named = if names.is_empty() { String::new() } else { format!(": {}", names.join(", ")) };
    let said = [
        format!("size {size}, min_size {}, crush_rule {}", pool.min_size, rule.rule_name),
        format!("{count} buckets of kind {domain} have OSDs for it{named}"),
    ];
    // Below min_size nothing is written.
    let severity = if *replicas < pool.min_size { Severity::Critical } else { Severity::Warning };
    finding(cluster, pool, severity, summary, spread.unwrap_or(Remedy::proved(remedy)), &said)
}

fn with_fewer_replicas(facts: &Facts<'_>, pool: &Pool, replicas: usize, finding: Finding) -> Result<Finding, Gap> {
    Ok(Finding { remedy: finding.remedy.clone().steps(resize(facts, pool, replicas)?), ..finding })
}

/// The command that requests as many replicas as fit. Never suggests a single replica.
pub(super) fn resize(facts: &Facts<'_>, pool: &Pool, replicas: usize) -> Result<Option<Command>, Gap> {
    if replicas < 2 || !pool.erasure_code_profile.is_empty() {
        return Ok(None);
    }
    let (cluster, mut unseen) = (facts.cluster()?, Vec::new());
    let command = match users(facts, &mut unseen)?.owner(&pool.pool_name) {
        Some(owner) => {
            let whole = optional(facts.whole(owner.kind, &cluster.ns, owner.name))?.flatten();
            match whole.and_then(|it| it.pointer(&format!("{}/replicated/size", owner.path))) {
                // Only Ceph has another size.
                Some(size) if *size == replicas => set_pool(cluster, &pool.pool_name, "size", replicas),
                _ => owner.set_number(&cluster.ns, "replicated/size", replicas),
            }
        }
        None if unseen.is_empty() => set_pool(cluster, &pool.pool_name, "size", replicas),
        // An owner that was not seen would write its own size back.
        None => return Ok(None),
    };
    Ok(Some(command.when(format!("if {replicas} replicas are enough"))))
}

/// Offers `host` as the failure domain of a replicated pool, if there are enough hosts. Rook then replaces the pool's rule.
fn with_hosts_as_domain(
    facts: &Facts<'_>,
    pool: &Pool,
    room: &Room<'_>,
    tree: &OsdTree,
    finding: Finding,
) -> Result<Finding, Gap> {
    let hosts: BTreeSet<&str> = room.osds.iter().filter_map(|osd| tree.host_of(*osd)).collect();
    if room.domain == "host" || hosts.len() < pool.size || !pool.erasure_code_profile.is_empty() {
        return Ok(finding);
    }
    let Some(owner) = users(facts, &mut Vec::new())?.owner(&pool.pool_name) else { return Ok(finding) };
    let command = owner.move_to(&facts.cluster()?.ns, "host");
    let remedy = finding.remedy.clone().step(command.when("if replicas on different hosts are enough"));
    Ok(Finding { remedy, ..finding })
}

/// The pool stops with the first OSD that does. `third` gives it a third replica.
fn strict(cluster: &Cluster, pool: &Pool, stops: bool, third: Option<Command>) -> Finding {
    let summary = say!(
        "pool {} serves I/O only while all {} replicas are up: its min_size equals its size, so none of its OSDs is ok to stop",
        pool.pool_name,
        pool.size
    );
    let (name, lower) = (&pool.pool_name, pool.size - 1);
    let remedy = if !pool.erasure_code_profile.is_empty() {
        Remedy::proved(say!("lower min_size by one only if it stays above the k of the pool's erasure code profile"))
            .step(min_size_advice(Effect::Changes, cluster, name, lower).with_hazard(Hazard::LowerRedundancy))
    } else if pool.size > 2 {
        Remedy::proved(say!("lower min_size by one, unless this is intentional"))
            .step(set_pool(cluster, name, "min_size", lower))
    } else {
        Remedy::proved(say!("give the pool a third replica, unless this is intentional").then_losing(
            say!("with min_size 1, a write that reaches only one OSD is lost with that OSD"),
            say!("Lower min_size by one only if that is acceptable"),
        ))
        .steps(third.map(|it| it.correcting_setting().when("if the OSDs have room for a third replica")))
        .step(
            min_size_advice(Effect::Destroys, cluster, name, lower)
                .when("if writes to a single replica are acceptable"),
        )
    };
    let severity = if stops { Severity::Warning } else { Severity::Info };
    finding(cluster, pool, severity, summary, remedy, &[format!("size {}, min_size {}", pool.size, pool.min_size)])
}

fn finding(
    cluster: &Cluster,
    pool: &Pool,
    severity: Severity,
    summary: Text,
    remedy: Remedy,
    said: &[String],
) -> Finding {
    let from = |text: &String| Evidence::ceph("osd pool ls detail", format!("{}: {text}", pool.pool_name));
    Finding::new(severity, ObjectRef::cluster(cluster), summary, remedy)
        .detail(&pool.pool_name)
        .at([Place::Pool(pool.pool_name.clone())])
        .evidence(said.iter().map(from))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn tree() -> OsdTree {
        let osd = |id: i64, class: &str, reweight: f64| json!({"id": id, "name": format!("osd.{id}"), "type": "osd", "device_class": class, "reweight": reweight, "status": "up"});
        serde_json::from_value(json!({"nodes": [
            {"id": -1, "name": "default", "type": "root", "children": [-10, -11]},
            {"id": -10, "name": "east", "type": "zone", "children": [-2, -3]},
            {"id": -11, "name": "west", "type": "zone", "children": [-4]},
            {"id": -2, "name": "w1", "type": "host", "children": [0, 1]}, osd(0, "ssd", 1.0), osd(1, "hdd", 1.0),
            {"id": -3, "name": "w2", "type": "host", "children": [2]}, osd(2, "ssd", 0.0),
            {"id": -4, "name": "w3", "type": "host", "children": [3, 4]}, osd(3, "ssd", 1.0),
            {"id": 4, "name": "osd.4", "type": "osd", "device_class": "nvme", "reweight": 0.0, "status": "down"},
        ]}))
        .unwrap()
    }

    #[test]
    fn room_is_counted_by_failure_domain() {
        let step = |op: &str, num: i64, kind: &str| json!({"op": op, "num": num, "type": kind});
        for (take, steps, expected) in [
            ("default", vec![step("chooseleaf_firstn", 0, "host")], Some((2, 2))),
            ("default", vec![step("chooseleaf_firstn", 0, "osd")], Some((3, 4))),
            ("default~ssd", vec![step("chooseleaf_firstn", 0, "host")], Some((2, 2))),
            ("default~hdd", vec![step("chooseleaf_firstn", 0, "host")], Some((1, 1))),
            ("default~nvme", vec![step("chooseleaf_firstn", 0, "host")], Some((1, 1))),
            ("default", vec![step("choose_firstn", 0, "zone"), step("chooseleaf_firstn", 2, "osd")], Some((4, 2))),
            ("default", vec![step("choose_firstn", 1, "zone"), step("chooseleaf_firstn", 2, "host")], Some((1, 2))),
            ("default", vec![], None),
        ] {
            let mut all = vec![json!({"op": "take", "item_name": take})];
            all.extend(steps);
            all.push(json!({"op": "emit"}));
            let rule: CrushRule = serde_json::from_value(json!({"rule_id": 1, "steps": all})).unwrap();
            let tree = tree();
            let found = room(&rule, &tree, 3).map(|room| (room.copies, room.buckets));
            assert_eq!(found, expected, "{all:?}");
        }
    }
}
