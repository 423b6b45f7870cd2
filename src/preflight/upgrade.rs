//! The way between two releases of Rook and Ceph: its steps, what moves, and what blocks.

use rookdoctor_engine::actions::{self, operator_can_start};
use rookdoctor_knowledge::action::{self, Precondition};

use super::aim::Aim;
use super::ceph_upgrade::{blocker, known_bad};
use super::installation::{DRIVERS_CHART, Installation};
use super::order::{Stage, Start, dotted_minor, order};
use super::{About, Answer, Reason, Step, words};
use crate::check::{Check, ObjectRef, Severity, Text};
use crate::checks::ceph::{insecure_auth, mds_down, mgr_down, pgs_damaged, pgs_degraded, pgs_unavailable, pool_full};
use crate::checks::img::toolbox_stale::toolbox;
use crate::checks::img::upgrade_blocked;
use crate::checks::mon::{all_mons_down, mon_out_of_quorum, quorum_lost};
use crate::checks::net::holder_pods_left;
use crate::checks::node::{kernel_too_old, node_not_ready};
use crate::checks::opr::version_unsupported::{self, is_older, needs, too_new};
use crate::checks::opr::{do_not_reconcile_left, operator_down, operator_rights_or_crds_stale};
use crate::checks::osd::osd_down;
use crate::checks::osd::{osd_capacity, osd_flags_left};
use crate::cluster::csi::ceph_classes;
use crate::cluster::rook::images::running;
use crate::cluster::rook::operator::operator;
use crate::diagnosis::{Scope, ask, diagnose};
use crate::facts::overlay::Kept;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Select, Source, kinds};
use crate::lang::{Lang, listed};
use crate::objects::ceph_csi::Driver;
use crate::objects::kube::{DaemonSet, StorageClass};
use crate::products::rook::{MOVES, NEWEST, REQUIRES_MSGR2, WITHOUT_HOLDERS, first_to_run, is_holder, must_be_newest};
use crate::products::version::minor;
use crate::products::version::{Minor, Version, dotted, parse_version};
use crate::report::Report;
use crate::shell::Command;
use crate::suppress::Entry;
use crate::trace::Asking;
use crate::{plural, say};

/// Problems that an upgrade waits for or makes worse.
static HEALTH: &[&Check] = &[
    &node_not_ready::CHECK,
    &operator_down::CHECK,
    &quorum_lost::CHECK,
    &mon_out_of_quorum::CHECK,
    &all_mons_down::CHECK,
    &mgr_down::CHECK,
    &osd_down::CHECK,
    &pgs_unavailable::CHECK,
    &pgs_degraded::CHECK,
    &pgs_damaged::CHECK,
    &insecure_auth::CHECK,
    &upgrade_blocked::CHECK,
];

/// With any of their faults the operator would leave out all of the upgrade, or a part.
static OPERATOR: &[&Check] = &[&do_not_reconcile_left::CHECK, &operator_rights_or_crds_stale::CHECK];

/// Their critical findings mean that I/O hangs.
static BLOCKED_IO: &[&Check] = &[&osd_capacity::CHECK, &osd_flags_left::CHECK, &pool_full::CHECK, &mds_down::CHECK];

pub async fn ask_upgrade(source: &dyn Source, scope: &Scope, aim: &Aim, suppressions: &[Entry]) -> Answer {
    let kept = Kept::new(source);
    let scope = Scope { as_written: true, ..scope.clone() };
    let mut answer = Answer::new(About::Upgrade);
    let checks = [HEALTH, OPERATOR, super::node::REQUESTS, BLOCKED_IO].concat();
    for diagnosis in diagnose(&kept, &checks, &scope, &|_, _| {}).await {
        let Some(cluster) = &diagnosis.cluster else {
            let reason = diagnosis.outcomes.iter().find_map(|outcome| outcome.reason.clone());
            answer.blind.push(reason.unwrap_or_else(|| say!("there is no CephCluster")));
            continue;
        };
        let aim = &aim.in_repository_of(diagnosis.object.as_ref().map_or("", |it| &it.spec.ceph_version.image));
        let report = Report::for_verdict(&diagnosis, source.now(), suppressions, Lang::English);
        let objecting = diagnosis.findings.iter().zip(&report.findings).filter(|(placed, it)| {
            HEALTH.contains(&placed.check)
                || (it.counts() && (it.severity == Severity::Critical || !BLOCKED_IO.contains(&placed.check)))
        });
        answer.reasons.extend(objecting.map(|(placed, _)| Reason::found(placed.check, &placed.finding)));
        answer.add_degraded(&diagnosis, |_| true);
        answer.add_outstanding(&diagnosis, &report);
        match ask(&kept, cluster, scope.timeout, |facts| way(facts, aim)).await {
            Ok(way) => answer.add(way),
            Err(gap) => answer.blind.push(words(gap)),
        }
        let harm = Precondition::OperatorCanStart.harm();
        match ask(&kept, cluster, scope.timeout, operator_can_start).await {
            Ok(Some(true)) => {}
            Ok(Some(false)) => {
                let (object, severity) = (ObjectRef::cluster(cluster).to_string(), Severity::Critical);
                answer.reasons.push(Reason { check: None, severity, object, spot: None, summary: harm });
            }
            Ok(None) | Err(_) => answer.blind.push(say!("it cannot be ruled out that {}", harm)),
        }
        if let Some((object, target)) = diagnosis.object.as_ref().zip(aim.ceph_release()) {
            let rook = aim.rook.as_deref().or(diagnosis.operator_version.as_deref()).and_then(parse_version);
            known_bad(&kept, &scope, object, (rook, target), &mut answer).await;
        }
    }
    answer.sorted()
}

/// The current state and the upgrade target.
struct Way<'f> {
    installed: Installation<'f>,
    rook: Minor,
    ceph: Option<Version>,
}

fn way(facts: &Facts<'_>, aim: &Aim) -> Result<Answer, Gap> {
    let mut answer = Answer::default();
    let mut asking = Asking::default();
    let read = (asking.ask(facts.ceph_cluster()), asking.ask(operator(facts)));
    let (nodes, pools, osds) = (asking.ask(facts.nodes()), asking.ask(facts.pools()), asking.ask(facts.osd_pods()));
    let cluster = facts.cluster()?;
    let whole = asking.ask(facts.whole(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name));
    let toolbox = if aim.ceph.is_some() { asking.ask(toolbox(facts)) } else { Ok(None) };
    let needs_drivers = aim.rook.as_deref().and_then(minor).is_some_and(|to| to >= DRIVERS_CHART);
    let drivers = match needs_drivers.then(|| facts.list::<Driver>(Some(&cluster.operator_ns), Select::all())) {
        None | Some(Err(Gap::NotInstalled(_))) => Ok(&[][..]),
        Some(read) => asking.ask(read),
    };
    let daemon_sets = if aim.rook.is_some() { asking.ask(facts.daemon_sets()) } else { Ok(&[][..]) };
    let classes = if aim.rook.is_some() { asking.ask(ceph_classes(facts)).ok() } else { None };
    let mut holds = |it: Precondition| matches!(asking.ask(actions::holds(facts, &it)), Ok(Some(true)));
    let keeps_mounts = aim.rook.is_none() || holds(Precondition::MountsSurvive(action::Scope::AllNodes));
    let is_plain = aim.rook.clone().is_none_or(|it| holds(Precondition::IsPlainInstall(it)));
    answer.notes.extend(asking.ask(actions::reverted::warnings(facts)).unwrap_or_default());
    asking.end()?;
    answer.notes.extend(classes.and_then(|classes| mounted_in_plugin(classes.into_values())).or_else(|| {
        (!keeps_mounts).then(|| {
            say!("the upgrade replaces the CSI node plugins, and mounted volumes may hang: restart the pods that use them afterwards")
        })
    }));
    let (Ok(object), Ok(Some(operator))) = read else {
        answer.blind.push(say!("the operator was not seen, so the Rook version is unknown"));
        return Ok(answer);
    };
    answer.notes.extend(object.spec.storage.takes_blank_disks().then(|| {
        say!("an upgrade reconciles the cluster, and a blank disk that matches useAllDevices or a filter then becomes an OSD")
    }));
    let Some(rook) = operator.image_tag().and_then(minor) else {
        answer.blind.push(say!("the operator image does not show the Rook version"));
        return Ok(answer);
    };
    // These only complete the steps and never block the upgrade.
    let whole = whole.map_err(|why| answer.notes.push(say!("whether monitoring is enabled: {}", why)));
    let toolbox = toolbox.map_err(|why| answer.notes.push(say!("whether there is a toolbox to upgrade: {}", why)));
    let drivers = drivers.map_err(|why| answer.notes.push(say!("the CSI driver names: {}", why)));
    let installed = Installation {
        cluster,
        object,
        operator,
        toolbox: toolbox.unwrap_or_default(),
        is_plain,
        drivers: drivers.unwrap_or_default().iter().map(|driver| driver.metadata.name.as_str()).collect(),
        has_monitoring: whole.unwrap_or_default().is_some_and(|it| it["spec"]["monitoring"]["enabled"] == true),
    };
    let way = Way { installed, rook, ceph: running(object).first().copied() };
    let to = aim.rook.as_deref().and_then(minor).unwrap_or(rook);
    let holders = if rook < WITHOUT_HOLDERS && WITHOUT_HOLDERS <= to { daemon_sets } else { Ok(&[][..]) };
    let holders = holders.map_err(|why| answer.blind.push(say!("whether CSI holder pods are running: {}", why)));
    let start = Start {
        rook,
        needs_patch: operator.image_tag().and_then(parse_version).is_some_and(|patch| must_be_newest(patch, to)),
        kubernetes: nodes.as_ref().ok().and_then(|nodes| nodes.iter().filter_map(|node| minor(&node.version)).min()),
        ceph: way.ceph.map(|ceph| (ceph.0, ceph.1)),
        has_holders: way.block_on_holders(holders.unwrap_or_default(), &mut answer),
    };
    let newest = to.max(rook);
    if newest > (NEWEST.0, NEWEST.1) {
        answer.blind.push(say!("Rook {} is unknown to this tool: see its own upgrade guide", dotted_minor(newest)));
        return Ok(answer);
    }
    let patches = [operator.image_tag(), aim.rook.as_deref()].map(|it| it.and_then(parse_version));
    if let [Some(running), Some(target)] = patches
        && to == rook
        && target < running
    {
        answer.blind.push(say!("Rook {} is running, which is newer than {}", dotted(running), dotted(target)));
        return Ok(answer);
    }
    let rook_target = (aim.rook.is_some() && to >= rook).then_some(to);
    let stages = order(start, rook_target, aim.ceph_release().map(|ceph| (ceph.0, ceph.1)));
    answer.before = way.steps(&stages, aim);
    if let Some(target) = &aim.rook {
        way.to_rook(target, to, aim, &mut answer);
        match (nodes, needs(target)) {
            (Ok(nodes), Some((least, _))) => {
                let old = nodes.iter().find(|node| is_older(&node.version, least));
                answer.reasons.extend(old.map(|node| {
                    let least = dotted_minor(least);
                    let summary = say!(
                        "Rook {} needs Kubernetes {} or later, and {} runs {}",
                        target,
                        least,
                        node.name,
                        node.version
                    );
                    Reason::of(&version_unsupported::CHECK, Some(&ObjectRef::node(&node.name)), summary)
                }));
                way.block_on_msgr2(to, nodes, &mut answer);
                // No reason to stay: the Rook that runs is older still.
                let new = too_new(target, nodes.iter().map(|it| (&*it.name, &*it.version)));
                answer.notes.extend(new.map(|(_, text)| text));
            }
            (Err(why), _) => answer.blind.push(say!("the Kubernetes version: {}", why)),
            (_, None) => answer.blind.push(say!("Rook {} is unknown to this tool: see its own upgrade guide", target)),
        }
    }
    way.to_ceph(aim, &stages, &mut answer);
    match pools {
        Ok(pools) => {
            let stuck: Vec<&str> = pools
                .iter()
                .filter(|pool| pool.size > 0 && pool.size <= pool.min_size)
                .map(|pool| pool.pool_name.as_str())
                .collect();
            if !stuck.is_empty() {
                let summary = say!(
                    "no OSD is ever OK to stop, as pools need every replica (size equals min_size): {}",
                    listed(stuck.iter().take(6))
                );
                answer.reasons.push(way.reason(&upgrade_blocked::CHECK, summary));
            }
        }
        Err(why) if !cluster.external => answer.blind.push(say!("whether every OSD is OK to stop: {}", why)),
        Err(_elsewhere) => {}
    }
    if let Ok(osds) = osds {
        let count = osds.iter().filter(|row| !row.is_replaced()).count();
        answer.notes.push(say!(
            "the operator restarts {} in turn, each when Ceph reports it OK to stop: at a minute each, {} min at most",
            plural!(count, "1 OSD", "{} OSDs"),
            count
        ));
    }
    Ok(answer)
}

/// A Rook upgrade replaces the CSI node plugins, and with them the processes that serve such mounts.
fn mounted_in_plugin<'c>(classes: impl Iterator<Item = &'c StorageClass>) -> Option<Text> {
    let is_in_plugin =
        |class: &&StorageClass| class.parameters.get("mounter").is_some_and(|it| it == "fuse" || it == "rbd-nbd");
    let names: Vec<&str> = classes.filter(is_in_plugin).map(|class| class.metadata.name.as_str()).collect();
    (!names.is_empty()).then(|| {
        say!(
            "volumes of StorageClass {} are mounted with ceph-fuse or rbd-nbd, and stop working when the upgrade replaces the CSI plugin pods: restart the pods that use them afterwards",
            listed(names)
        )
    })
}

impl Way<'_> {
    fn reason(&self, check: &'static Check, summary: Text) -> Reason {
        Reason::of(check, Some(&ObjectRef::cluster(self.installed.cluster)), summary)
    }

    /// A chart wrote `requireMsgr2: false` by default, so there it shows no decision.
    fn block_on_msgr2(&self, to: Minor, nodes: &[NodeRow], answer: &mut Answer) {
        let set = self.installed.object.spec.all["network"]["connections"]["requireMsgr2"].as_bool();
        let is_decided = set.is_some_and(|it| it || self.installed.is_applied_by_hand());
        let is_new = self.rook < REQUIRES_MSGR2 && REQUIRES_MSGR2 <= to && !is_decided;
        let Some(node) = nodes.iter().find(|it| is_new && kernel_too_old::lacks_msgr2(it)) else { return };
        let summary = say!(
            "kernel {} on {} is too old for msgr2, which Rook 1.21 requires by default: upgrade it to 5.11, or set network.connections.requireMsgr2 to false",
            node.kernel,
            node.name
        );
        if set.is_some() {
            return answer
                .blind
                .push(say!("{}. It is false now, but that may be the default of the old chart", summary));
        }
        let reason = Reason::of(&kernel_too_old::CHECK, Some(&ObjectRef::node(&node.name)), summary);
        answer.reasons.push(Reason { severity: Severity::Warning, ..reason });
    }

    /// Whether there are holder pods, of any CephCluster of this operator.
    fn block_on_holders(&self, daemon_sets: &[DaemonSet], answer: &mut Answer) -> bool {
        let all = daemon_sets.iter().map(|it| &it.metadata).filter(|it| it.deletion_timestamp.is_none());
        let holders: Vec<_> =
            all.filter(|it| it.namespace == self.installed.cluster.operator_ns && is_holder(&it.name)).collect();
        let Some(first) = holders.first() else { return false };
        let summary = say!(
            "Rook 1.16 does not support CSI holder pods, and some exist ({}): migrate off them while on Rook 1.14 or 1.15",
            listed(holders.iter().map(|it| it.name.as_str()))
        );
        answer.reasons.push(Reason::of(&holder_pods_left::CHECK, Some(&ObjectRef::of::<DaemonSet>(first)), summary));
        true
    }

    fn steps(&self, stages: &[Stage], aim: &Aim) -> Vec<Step> {
        // The versions running at each stage, as far as known in advance.
        let mut rook = self.installed.operator.image_tag().unwrap_or_default().to_owned();
        let mut ceph = Some(self.installed.object.spec.ceph_version.image.as_str()).filter(|image| !image.is_empty());
        let mut steps = Vec::new();
        for stage in stages {
            steps.extend(stage.text().map(|it| Step::new(it, [])));
            match *stage {
                Stage::Rook(version) => rook = format!("v{}.<patch>", dotted_minor(version)),
                Stage::Ceph(_) => ceph = None,
                Stage::Kubernetes(_) | Stage::RemoveHolders => {}
                Stage::RookTarget => {
                    rook = aim.rook.clone().unwrap_or_default();
                    steps.extend(self.installed.upgrade_rook(&rook, ceph));
                }
                Stage::CephTarget => {
                    let Some((image, to)) = aim.ceph.as_deref().zip(aim.ceph_release()) else { continue };
                    let what = say!("upgrade Ceph to {}, once everything is healthy", dotted(to));
                    steps.extend(self.installed.upgrade_ceph(what, image, &rook));
                    ceph = Some(image);
                }
            }
        }
        steps
    }

    fn to_rook(&self, target: &str, to: Minor, aim: &Aim, answer: &mut Answer) {
        if to < self.rook {
            let summary = say!("Rook cannot be downgraded, and {} is running", dotted_minor(self.rook));
            answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
            return;
        }
        answer.notes.extend(MOVES.iter().filter(|(at, _)| self.rook < *at && *at <= to).map(|(_, text)| text()));
        // A Ceph that the new Rook refuses blocks, unless its upgrade is part of the question.
        let Some(((_, needed), ceph)) = needs(target).zip(self.ceph) else { return };
        if [Some(ceph), aim.ceph_release()].into_iter().flatten().all(|it| (it.0, it.1) < needed) {
            let summary = say!(
                "Rook {} rejects Ceph older than {}, and {} is running: add --to ceph=IMAGE with a supported version to plan both upgrades together",
                target,
                dotted_minor(needed),
                dotted(ceph)
            );
            answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
        }
    }

    fn to_ceph(&self, aim: &Aim, stages: &[Stage], answer: &mut Answer) {
        let Some(target) = aim.ceph_release() else { return };
        // The major version that an earlier stage has brought.
        let earlier = stages.iter().take_while(|stage| **stage != Stage::CephTarget);
        let reached = earlier.filter_map(|stage| if let Stage::Ceph(to) = stage { Some(to.0) } else { None }).max();
        match self.ceph {
            None => answer.blind.push(say!("the running Ceph version could not be determined")),
            Some(ceph) => {
                let blocker = blocker(ceph, reached.unwrap_or(ceph.0), target);
                answer.reasons.extend(blocker.map(|it| self.reason(&upgrade_blocked::CHECK, it)));
            }
        }
        let rook = aim.rook.as_deref().or(self.installed.operator.image_tag()).and_then(parse_version);
        match (first_to_run(target.0), rook) {
            (Some(first), Some(rook)) if rook < first => {
                let summary = say!(
                    "Ceph {} needs Rook {} or later, and {} would be running",
                    target.0,
                    dotted(first),
                    dotted(rook)
                );
                answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
            }
            (None, _) => {
                answer.before.clear();
                answer.notes.extend(super::ceph_bugs::cpu_level(target));
                let unknown = say!("Ceph {} is unknown to this tool: check which Rook version supports it", target.0);
                return answer.blind.push(unknown);
            }
            _ => {}
        }
        answer
            .after
            .push(Step::new(say!("wait until every daemon runs it"), [Command::reads("kubectl rookdoctor --wait")]));
    }
}
