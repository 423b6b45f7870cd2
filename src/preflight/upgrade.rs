//! The way between two releases of Rook and Ceph: its steps, what moves, and what blocks.

use serde_json::{Value, json};

use super::aim::Aim;
use super::installation::Installation;
use super::{About, Answer, Reason, Step};
use crate::check::{Check, ObjectRef, Text};
use crate::checks::ceph::{insecure_auth, mgr_down, pgs_damaged, pgs_degraded, pgs_unavailable};
use crate::checks::img::toolbox_stale::toolbox;
use crate::checks::img::{Release, known_bad_version, release, running, upgrade_blocked};
use crate::checks::mon::{all_mons_down, mon_out_of_quorum, quorum_lost};
use crate::checks::node::node_not_ready;
use crate::checks::opr::version_unsupported::{self, Version, is_older, needs, too_new};
use crate::checks::opr::{operator, operator_down};
use crate::checks::osd::osd_down;
use crate::diagnosis::{Scope, Status, ask, diagnose};
use crate::facts::laid::{Kept, Laid};
use crate::facts::{Facts, Gap, Select, Source, kinds};
use crate::lang::listed;
use crate::objects::ceph_csi::Driver;
use crate::objects::rook::CephCluster;
use crate::products::ceph::{MAJORS_AT_ONCE, switches_module_off};
use crate::products::rook::{MOVES, first_to_run, minor, must_be_newest};
use crate::trace::Asking;
use crate::{plural, say};

/// What an upgrade waits for, or makes worse.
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

pub async fn ask_upgrade(source: &dyn Source, scope: &Scope, aim: &Aim) -> Answer {
    let kept = Kept::new(source);
    let scope = Scope { as_written: true, ..scope.clone() };
    let mut answer = Answer::new(About::Upgrade);
    for diagnosis in diagnose(&kept, HEALTH, &scope, &|_, _| {}).await {
        let Some(cluster) = &diagnosis.cluster else {
            let reason = diagnosis.outcomes.iter().find_map(|outcome| outcome.reason.clone());
            answer.blind.push(reason.unwrap_or_else(|| say!("there is no CephCluster")));
            continue;
        };
        answer.reasons.extend(diagnosis.findings.iter().map(|placed| Reason::found(placed.check, &placed.finding)));
        let unknown = diagnosis.outcomes.iter().filter(|outcome| outcome.status == Status::Unknown);
        answer.blind.extend(unknown.filter_map(|outcome| outcome.reason.clone()));
        match ask(&kept, cluster, scope.timeout, |facts| way(facts, aim)).await {
            Ok(way) => {
                answer.reasons.extend(way.reasons);
                answer.blind.extend(way.blind);
                answer.notes.extend(way.notes);
                answer.before.extend(way.before);
                answer.after.extend(way.after);
            }
            Err(gap) => answer.blind.extend(Asking::default().ask::<()>(Err(gap)).err()),
        }
        if let Some(object) = diagnosis.object.as_ref().filter(|_| aim.ceph.is_some()) {
            known_bad(&kept, &scope, object, aim, diagnosis.operator_version.as_deref(), &mut answer).await;
        }
    }
    answer.sorted()
}

/// The check of bad releases, asked about the cluster as it would be.
async fn known_bad(
    kept: &Kept<'_>,
    scope: &Scope,
    cluster: &CephCluster,
    aim: &Aim,
    operator: Option<&str>,
    answer: &mut Answer,
) {
    let Some((major, minor, patch)) = aim.ceph_release() else { return };
    let mut versions: serde_json::Map<String, Value> = cluster
        .status
        .ceph
        .versions
        .get("overall")
        .into_iter()
        .flatten()
        .map(|(text, _)| (text.clone(), Value::Null))
        .collect();
    versions.insert(format!("ceph version {major}.{minor}.{patch}"), 1.into());
    let (ns, name) = (&cluster.metadata.namespace, &cluster.metadata.name);
    let object =
        json!({"metadata": {"namespace": ns, "name": name}, "status": {"ceph": {"versions": {"overall": versions}}}});
    let laid = Laid::new(kept, [(kinds::CEPH_CLUSTER, &object)]);
    let scope = Scope { namespace: Some(ns.clone()), cluster_name: Some(name.clone()), ..scope.clone() };
    let rook = aim.rook.as_deref().or(operator).and_then(release);
    for diagnosis in diagnose(&laid, &[&known_bad_version::CHECK], &scope, &|_, _| {}).await {
        let is_off = |detail: Option<&str>| detail == Some("module-rook") && rook.is_some_and(switches_module_off);
        let found = diagnosis.findings.iter().filter(|placed| !is_off(placed.finding.detail.as_deref()));
        answer.reasons.extend(found.map(|placed| Reason::found(placed.check, &placed.finding)));
        let unknown = diagnosis.outcomes.iter().filter(|outcome| outcome.status == Status::Unknown);
        answer.blind.extend(unknown.filter_map(|outcome| outcome.reason.clone()));
    }
}

/// What runs, and where it goes.
struct Way<'f> {
    installed: Installation<'f>,
    rook: Version,
    ceph: Option<Release>,
}

fn way(facts: &Facts<'_>, aim: &Aim) -> Result<Answer, Gap> {
    let mut answer = Answer::default();
    let mut asking = Asking::default();
    let read = (asking.ask(facts.ceph_cluster()), asking.ask(operator(facts)));
    let (nodes, pools, osds) = (asking.ask(facts.nodes()), asking.ask(facts.pools()), asking.ask(facts.osd_pods()));
    let cluster = facts.cluster()?;
    let whole = asking.ask(facts.whole(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name));
    let toolbox = if aim.ceph.is_some() { asking.ask(toolbox(facts)) } else { Ok(None) };
    let needs_drivers = aim.rook.as_deref().and_then(minor).is_some_and(|to| to >= (1, 20));
    let drivers = match needs_drivers.then(|| facts.list::<Driver>(Some(&cluster.operator_ns), Select::all())) {
        None | Some(Err(Gap::NotInstalled(_))) => Ok(&[][..]),
        Some(read) => asking.ask(read),
    };
    asking.end()?;
    let (Ok(object), Ok(Some(operator))) = read else {
        answer.blind.push(say!("the operator, and so the release of Rook, was not seen"));
        return Ok(answer);
    };
    let Some(rook) = operator.image_tag().and_then(minor) else {
        answer.blind.push(say!("the image of the operator does not say the release of Rook"));
        return Ok(answer);
    };
    // These only complete the steps, and never speak against the upgrade.
    let whole = whole.map_err(|why| answer.notes.push(say!("whether monitoring is enabled: {}", why)));
    let toolbox = toolbox.map_err(|why| answer.notes.push(say!("whether there is a toolbox to upgrade: {}", why)));
    let drivers = drivers.map_err(|why| answer.notes.push(say!("the names of the CSI drivers: {}", why)));
    let installed = Installation {
        cluster,
        object,
        operator,
        toolbox: toolbox.unwrap_or_default(),
        drivers: drivers.unwrap_or_default().iter().map(|driver| driver.metadata.name.as_str()).collect(),
        has_monitoring: whole.unwrap_or_default().is_some_and(|it| it["spec"]["monitoring"]["enabled"] == true),
    };
    let way = Way { installed, rook, ceph: running(object).first().copied() };
    let to = aim.rook.as_deref().and_then(minor).unwrap_or(rook);
    if let Some(target) = &aim.rook {
        way.to_rook(target, to, &mut answer);
        match (nodes, needs(target)) {
            (Ok(nodes), Some((least, _))) => {
                let old = nodes.iter().find(|node| is_older(&node.version, least));
                answer.reasons.extend(old.map(|node| {
                    let least = format!("{}.{}", least.0, least.1);
                    let summary = say!(
                        "Rook {} needs Kubernetes {} or later, and {} runs {}",
                        target,
                        least,
                        node.name,
                        node.version
                    );
                    Reason::of(&version_unsupported::CHECK, Some(&ObjectRef::node(&node.name)), summary)
                }));
                // No reason to stay: the Rook that runs is older still.
                let new = too_new(target, nodes.iter().map(|it| (&*it.name, &*it.version)));
                answer.notes.extend(new.map(|(_, text)| text));
            }
            (Err(why), _) => answer.blind.push(say!("the release of Kubernetes: {}", why)),
            (_, None) => answer.blind.push(say!("Rook {} is not known here: see its own upgrade guide", target)),
        }
    }
    if let Some(image) = &aim.ceph {
        way.to_ceph(image, aim, &mut answer);
    }
    match pools {
        Ok(pools) => {
            let stuck: Vec<&str> = pools
                .iter()
                .filter(|pool| pool.size > 0 && pool.size <= pool.min_size)
                .map(|pool| pool.pool_name.as_str())
                .collect();
            if !stuck.is_empty() {
                let summary = say!(
                    "no OSD may ever stop, as pools need every copy (size is min_size): {}",
                    listed(stuck.iter().take(6))
                );
                answer.reasons.push(Reason::of(&upgrade_blocked::CHECK, Some(&ObjectRef::cluster(cluster)), summary));
            }
        }
        Err(why) if !cluster.external => answer.blind.push(say!("whether every OSD may stop: {}", why)),
        Err(_elsewhere) => {}
    }
    if let Ok(osds) = osds {
        let count = osds.iter().filter(|row| !row.is_replaced()).count();
        answer.notes.push(say!(
            "the operator restarts {} in turn, each when Ceph lets it stop: if each takes a minute, {} min at most",
            plural!(count, "1 OSD", "{} OSDs"),
            count
        ));
    }
    Ok(answer)
}

impl Way<'_> {
    fn reason(&self, check: &'static Check, summary: Text) -> Reason {
        Reason::of(check, Some(&ObjectRef::cluster(self.installed.cluster)), summary)
    }

    /// One minor release after the other, as each migrates what the one before it left.
    fn to_rook(&self, target: &str, to: Version, answer: &mut Answer) {
        let written = |version: Version| format!("{}.{}", version.0, version.1);
        if to < self.rook {
            let summary = say!("Rook cannot be downgraded, and {} runs", written(self.rook));
            answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
            return;
        }
        let patch = self.installed.operator.image_tag().and_then(release);
        let from = self.rook.1 + u32::from(!patch.is_some_and(|it| must_be_newest(it, to)));
        let between = (from..to.1).filter(|_| to.0 == self.rook.0);
        for step in between {
            answer.before.push(Step::new(
                say!("upgrade Rook to the newest release of {}, and wait until all is well", written((to.0, step))),
                [],
            ));
        }
        answer.before.extend(self.installed.upgrade_rook(target, Some(&self.installed.object.spec.ceph_version.image)));
        answer.notes.extend(MOVES.iter().filter(|(at, _)| self.rook < *at && *at <= to).map(|(_, text)| text()));
        // Ceph comes first where the new Rook refuses what runs.
        let needed = needs(target).map(|(_, ceph)| ceph);
        if let Some((needed, ceph)) = needed.zip(self.ceph).filter(|(needed, ceph)| (ceph.0, ceph.1) < *needed) {
            let runs = format!("{}.{}.{}", ceph.0, ceph.1, ceph.2);
            let summary =
                say!("Rook {} refuses Ceph before {}, and {} runs: upgrade Ceph first", target, written(needed), runs);
            answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
        }
    }

    fn to_ceph(&self, image: &str, aim: &Aim, answer: &mut Answer) {
        let Some(target) = aim.ceph_release() else { return };
        let written = |it: Release| format!("{}.{}.{}", it.0, it.1, it.2);
        match self.ceph {
            None => answer.blind.push(say!("the release of Ceph that runs was not seen")),
            Some(ceph) if target < ceph => {
                let summary =
                    say!("Ceph cannot be downgraded: {} runs, and {} is older", written(ceph), written(target));
                answer.reasons.push(self.reason(&upgrade_blocked::CHECK, summary));
            }
            Some(ceph) if target.0 > ceph.0 + MAJORS_AT_ONCE => {
                let summary = say!(
                    "Ceph upgrades by two major releases at most: go from {} to {} first",
                    written(ceph),
                    ceph.0 + MAJORS_AT_ONCE
                );
                answer.reasons.push(self.reason(&upgrade_blocked::CHECK, summary));
            }
            Some(_) => {}
        }
        let rook = aim.rook.as_deref().or(self.installed.operator.image_tag()).and_then(release);
        match (first_to_run(target.0), rook) {
            (Some(first), Some(rook)) if rook < first => {
                let summary =
                    say!("Ceph {} needs Rook {} or later, and {} would run", target.0, written(first), written(rook));
                answer.reasons.push(self.reason(&version_unsupported::CHECK, summary));
            }
            (None, _) => answer.blind.push(say!("Ceph {} is not known here: see which Rook runs it", target.0)),
            _ => {}
        }
        let what = say!("upgrade Ceph to {}, once all is well", written(target));
        let rook = aim.rook.as_deref().or(self.installed.operator.image_tag()).unwrap_or_default();
        answer.before.extend(self.installed.upgrade_ceph(what, image, rook));
        answer.after.push(Step::new(say!("wait until every daemon runs it"), ["kubectl rookdoctor --wait".to_owned()]));
    }
}
