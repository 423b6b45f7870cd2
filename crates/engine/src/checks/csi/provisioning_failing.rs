mod class_missing;
mod class_unset;
mod copied;
pub(crate) mod old_provisioner;
mod pool_tags;
mod prebound;
mod rejected_key;
mod unfit_pvc;
mod wrong_class;

use std::collections::BTreeSet;

use crate::activity::recovering;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::events::{is_of, known_error, subject};
use crate::cluster::csi::pending_pvcs::{is_provisioner_denied, waiting_pvcs};
use crate::cluster::csi::{claim_place, driver_object, filesystem};
use crate::cluster::kube::refusal::{granted, refusal};
use crate::cluster::names::{class_objects, grouped, name_some};
use crate::cluster::sample;
use crate::cure::csi_errors::{Cause, restart_plugin};
use crate::cure::refusal::unbound;
use crate::facts::{Cluster, Facts, Gap, OPEN_AT_MOST, Unknown, both, kinds, optional};
use crate::findings::{about, rules};
use crate::objects::kube::{Claim, Event, StorageClass};
use crate::status::{Phase, pvc_events, status};
use crate::subject::Subject;
use crate::{say, time};

check! {
    /// # What it finds
    /// A PVC stays Pending because its volume is not being created.
    ///
    /// # What it looks at
    /// PersistentVolumeClaims that have been Pending for two minutes, or for 15 seconds with an error,
    /// and whose StorageClass belongs to a Ceph
    /// CSI driver, and their events. A PVC of a class with `WaitForFirstConsumer` counts only once the scheduler has
    /// chosen a node for it. Classes of the FlexVolume driver, which CSI replaced, also count, as do classes that do
    /// not exist, are for buckets, or name a driver that does not exist or does not fit their parameters. After a change on its dependency path a PVC gets only 15 seconds.
    ///
    /// So does a PVC that names no StorageClass, if none is the default.
    ///
    /// # Why it matters
    /// A pod that needs the PVC does not start. The events give the cause in CSI's own message; `operation with the
    /// given Volume ID already exists` and `DeadlineExceeded` only mean that an earlier attempt is still hanging.
    /// `ExternalProvisioning` alone, without any error, means that nothing is handling the PVC.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pvc <name>`, then the log of container csi-provisioner in the leader controller pod.
    /// The path from that pod to the monitors is not observable from the API: in its csi-rbdplugin or csi-cephfsplugin
    /// container, `curl -s --max-time 5 <mon address>:3300` must print `ceph v2`. Finally, run the `rbd ls` from the
    /// plugin's log there, with the user's key in a file (`--keyfile`), not on the command line.
    ///
    /// # Fix
    /// Fix the cause; the provisioner retries automatically, so the PVC does not need to be recreated.
    ///
    /// # References
    /// Rook: Troubleshooting/ceph-csi-common-issues; ceph-csi internal/util/idlocker.go.
    "CSI010" "provisioning-failing" Csi,
    needs: [
        Discovery, Claims, Volumes, StorageClasses, Operators, Objects, Pools, FsDump,
    ],
    breaks: Bound,
}

/// A PVC that waits, its class, and what its events say.
pub(crate) struct Waiting<'s> {
    pub claim: &'s Claim,
    pub class: &'s StorageClass,
    events: Vec<&'s Event>,
}

/// The PVCs of Ceph that fail to be provisioned, and the failed reads.
fn pending<'s>(facts: &Facts<'s>) -> Result<(Vec<Waiting<'s>>, Vec<Unknown>), Gap> {
    let (waiting, unopened) = waiting_pvcs(facts)?;
    let errors = if waiting.len() > OPEN_AT_MOST { facts.provision_events()? } else { &[] };
    let errors = grouped(errors.iter().map(|it| (subject(it), it)));
    let errors_of = |pvc: &'s Claim| {
        let all = errors.get(&sample::name_of(&pvc.metadata)).into_iter().flatten();
        all.copied().filter(|it| is_of(it, &pvc.metadata)).collect::<Vec<&'s Event>>()
    };
    let group = |pvc: &'s Claim, class: &'s StorageClass| {
        let events = errors_of(pvc);
        (&class.metadata.name, events.iter().map(|it| Cause::of(&it.message)).min(), known_error(facts, &events))
    };
    let (waiting, others) = sample::split(waiting, |(pvc, class)| group(pvc, class));
    let read = facts.each(waiting, |facts, (pvc, class)| {
        let events = pvc_events(facts, &pvc.metadata);
        let (events, status) = both(events, status(facts, &Subject::of::<Claim>(&pvc.metadata)))?;
        // A provisioner that the API server denies may not even create an Event.
        Ok((
            events,
            status.phase == Phase::Failed
                || (status.phase == Phase::InProgress && is_provisioner_denied(facts, pvc, class)?),
        ))
    })?;
    let all = read.seen.into_iter().filter(|(_, (_, has_failed))| *has_failed).map(|((pvc, class), (events, _))| {
        Waiting { claim: pvc, class, events: events.iter().filter(|event| is_of(event, &pvc.metadata)).collect() }
    });
    let mut all = Vec::from_iter(all);
    // An opened PVC stands for those of its StorageClass that have the same error, or that have waited as long without one.
    let confirmed = BTreeSet::from_iter(all.iter().map(|it| group(it.claim, it.class)));
    let (alike, left_out): (Vec<_>, Vec<_>) = others.into_iter().partition(|(pvc, class)| {
        let is_overdue = time::older(facts, pvc.metadata.creation_timestamp, time::RECOVERY);
        confirmed.contains(&group(pvc, class)) && (is_overdue || !errors_of(pvc).is_empty())
    });
    all.extend(alike.into_iter().map(|(claim, class)| Waiting { claim, class, events: errors_of(claim) }));
    let left_out = left_out.first().map(|(pvc, _)| sample::left_out(kinds::CLAIM, sample::name_of(&pvc.metadata)));
    Ok((all, [unopened, read.blind, Vec::from_iter(left_out)].concat()))
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (rows, (pending, mut gaps)) = both(facts.claims(), pending(facts))?;
    let misdirected = wrong_class::findings(facts, rows, &mut gaps)?;
    let is_misdirected = |it: &Waiting<'_>| {
        misdirected.iter().any(|found| found.objects[0] == ObjectRef::of::<StorageClass>(&it.class.metadata))
    };
    // Claims of one driver that fail for one reason share a finding.
    let groups = grouped(pending.into_iter().filter(|it| !is_misdirected(it)).map(|waiting| {
        let cause = failures(&waiting.events).map(|event| Cause::of(&event.message)).min();
        ((waiting.class.provisioner.as_str(), cause), waiting)
    }));
    let ns = &facts.cluster()?.ns;
    let mut findings = old_provisioner::findings(facts, rows, &mut gaps)?;
    findings.extend(misdirected);
    findings.extend(class_missing::findings(facts, rows, &mut gaps)?);
    findings.extend(class_unset::finding(facts, rows, &mut gaps)?);
    findings.extend(prebound::findings(facts, rows, &mut gaps)?);
    for ((driver, cause), group) in &groups {
        let filesystems = group.iter().filter_map(|waiting| filesystem(ns, waiting.class));
        let Some(finding) = finding(facts.cluster()?, driver, *cause, group) else { continue };
        // A key that Ceph does not take is refused with -13; permissions that do not reach a pool with -1.
        let has = |words: &str| group.iter().flat_map(|it| failures(&it.events)).any(|it| it.message.contains(words));
        let is_denied = |words| *cause == Some(Cause::Denied) && has(words);
        let is_delayed = has("Retries will be delayed") && has("volume not found");
        let clone = group.iter().find(|waiting| !waiting.claim.spec.data_source.name.is_empty());
        let finding = rules::best(
            &CHECK,
            finding,
            &mut gaps,
            &[
                ("clone-source", &|it| match clone {
                    Some(Waiting { claim: pvc, class, .. }) => copied::explain(facts, pvc, class, it),
                    None => Ok(it),
                }),
                ("unfit-pvc", &|it| match &group[..] {
                    [only] if cause.is_some() => {
                        unfit_pvc::explain(facts, (only.claim, only.class), has("modifies the mode of the source"), it)
                    }
                    _ => Ok(it),
                }),
                ("pool-tags", &|it| if is_denied("ret=-1,") { pool_tags::explain(facts, group, it) } else { Ok(it) }),
                ("key-rejected", &|it| match is_denied("connecting failed: rados: ret=-13") {
                    true => Ok(rejected_key::explain(facts.cluster()?, group, it)),
                    false => Ok(it),
                }),
                ("retries-delayed", &|it| if is_delayed { delayed(facts, driver, group, it) } else { Ok(it) }),
                ("permission-denied", &|it| refused(facts, driver, group, it)),
            ],
        )?;
        findings.push(finding.also(filesystems));
    }
    Ok(Answered::judged(findings).blind(gaps))
}

fn failures<'s>(events: &[&'s Event]) -> impl Iterator<Item = &'s Event> {
    events.iter().copied().filter(|event| event.reason == "ProvisioningFailed")
}

fn finding(cluster: &Cluster, driver: &str, cause: Option<Cause>, group: &[Waiting<'_>]) -> Option<Finding> {
    let pvcs: Vec<&Claim> = group.iter().map(|waiting| waiting.claim).collect();
    let objects: Vec<ObjectRef> = pvcs.iter().map(|pvc| ObjectRef::of::<Claim>(&pvc.metadata)).collect();

    let names = name_some(&objects, 0);
    let (summary, remedy) = if let Some(cause) = cause {
        let mut errors = group.iter().flat_map(|waiting| failures(&waiting.events));
        let why = cause.told(&errors.find(|event| Cause::of(&event.message) == cause)?.message);
        (
            Summary::quoting(say!("{} of {} cannot be provisioned", names, driver), &why),
            cause.remedy(cluster, driver, None),
        )
    } else {
        let remedy = Remedy::advice(say!(
            "get the {} controller Ready again; if it is Ready and csi-provisioner logs nothing about the PVC, restart it so that another one becomes leader",
            driver
        ));
        let restart = restart_plugin(cluster, driver, None);
        let remedy = remedy.steps(restart.map(|restart| restart.when("if it is Ready and silent")));
        (say!("nothing is provisioning {} of {}: Pending, with no error reported", names, driver).into(), remedy)
    };
    let finding = about_pvcs(&pvcs, summary, remedy)?
        .also([driver_object(driver)])
        .also(class_objects(group.iter().map(|waiting| waiting.class)))
        .at(group.iter().filter_map(|waiting| waiting.class.parameters.get("pool").cloned()).map(Place::Pool))
        .lacks(cause.and_then(Cause::lacks));
    Some(finding.evidence(group.iter().take(4).map(|waiting| evidence(waiting, cause))))
}

/// The provisioner takes a missing filesystem for final, so its error outlives the fault.
fn delayed(facts: &Facts<'_>, driver: &str, group: &[Waiting<'_>], mut finding: Finding) -> Result<Finding, Gap> {
    let all = optional(facts.fs_dump())?.map_or(&[][..], |it| &it.filesystems);
    let mut names = all.iter().map(|it| &it.mdsmap.fs_name);
    let name = names.find(|name| group.iter().all(|it| it.class.parameters.get("fsName") == Some(name)));
    let Some((name, clause)) = name.zip(finding.summary.cause.quoted()) else { return Ok(finding) };
    *clause =
        say!("filesystem {} exists now, but did not at the first try, and the provisioner delays its retries", name);
    let remedy =
        Remedy::proved(say!("restart the controller plugin")).steps(restart_plugin(facts.cluster()?, driver, None));
    Ok(Finding { remedy, ..finding }.evidence([Evidence::ceph("fs dump", format!("fs_name: {name}"))]))
}

/// Says which right the provisioner lacks, and how it gets it, if that is the cause.
fn refused(facts: &Facts<'_>, driver: &str, group: &[Waiting<'_>], finding: Finding) -> Result<Finding, Gap> {
    let newest = group.iter().flat_map(|waiting| failures(&waiting.events)).max_by_key(|event| event.last_seen());
    let Some(refusal) = newest.and_then(|event| refusal(&event.message)) else { return Ok(finding) };
    let (cause, remedy) = match both(granted::is_granted(facts, &refusal), unbound::of(facts, &refusal))? {
        // The provisioner retries within five minutes.
        (true, _) if !time::older(facts, newest.and_then(Event::last_seen), time::RECOVERY) => {
            return Ok(recovering(finding));
        }
        (true, _) => return Ok(finding.symptom()),
        (_, Some(found)) => found,
        (_, None) => (refusal.words(), refusal.remedy(facts)?),
    };
    let summary = say!("PVCs of {} cannot be provisioned: {}", driver, cause);
    Ok(finding.explained(summary, remedy))
}

/// The event that shows the cause; else the one that shows what the PVC waits for; else its phase.
fn evidence(waiting: &Waiting<'_>, cause: Option<Cause>) -> Evidence {
    let telling = failures(&waiting.events).filter(|event| Some(Cause::of(&event.message)) == cause);
    let newest = telling.max_by_key(|event| event.last_seen());
    let event = newest.or_else(|| waiting.events.iter().copied().max_by_key(|event| event.last_seen()));
    match event {
        Some(event) => Evidence::event(event),
        None => Evidence::field(&ObjectRef::of::<Claim>(&waiting.claim.metadata), "status.phase", "Pending"),
    }
}

/// A finding about PVCs that have waited since they were created.
fn about_pvcs(pvcs: &[&Claim], summary: impl Into<Summary>, remedy: Remedy) -> Option<Finding> {
    let objects: Vec<ObjectRef> = pvcs.iter().map(|pvc| ObjectRef::of::<Claim>(&pvc.metadata)).collect();
    let places = objects.iter().map(|it| claim_place(&it.namespace, &it.name));
    let since = pvcs.iter().filter_map(|pvc| pvc.metadata.creation_timestamp).min();
    Some(about(Severity::Warning, &objects, summary, remedy)?.at(places).since(since))
}
