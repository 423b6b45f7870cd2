//! Findings about OSDs that are far slower than their peers.

use crate::check::{Cause, Joint, Summary};
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Source};
use crate::cure::ceph_commands::mark_out;
use crate::facts::query::OsdLatency;
use crate::facts::{Cluster, Facts, Gap, Settled, both, kinds, known, optional};
use crate::reads::{if_available, required};
use crate::say;
use crate::shell::Command;
use crate::state::State;
use crate::usage::latency::{Compared, Outlier, Reason, compare, outliers};

/// Without a symptom it takes two samples.
pub(crate) fn slow_osds(facts: &Facts<'_>, has_symptom: bool) -> Result<Vec<Finding>, Gap> {
    let status = facts.ceph_status()?;
    if !status.mgrmap.available {
        return Err(Gap::NotOffered("no mgr is active".into()));
    }
    if !has_symptom && status.whole["pgmap"]["write_bytes_sec"].is_null() {
        return Ok(Vec::new());
    }
    let read = match has_symptom {
        true => both(facts.osd_tree(), optional(facts.osd_perf())).map(Some),
        false => if_available(both(facts.osd_tree(), facts.osd_perf().map(Some))),
    };
    let Some((tree, perf)) = read? else { return Ok(Vec::new()) };
    let cluster = facts.cluster()?;
    let has_slow = |all: &&[OsdLatency]| {
        compare(tree, all.iter().map(|it| (it.id, it.commit_latency_ms))).values().any(|it| it.is_slow())
    };
    let first = match perf.map(Vec::as_slice).filter(has_slow) {
        // A symptom is worth a second reading.
        None if has_symptom => optional(facts.osd_latencies())?.filter(has_slow),
        slow => slow,
    };
    let Some(first) = first else {
        return if has_symptom { facts.osd_latencies().map(|_| Vec::new()) } else { Ok(Vec::new()) };
    };
    let values = first.iter().map(|it| (it.id, it.commit_latency_ms));
    let mut gaps = Vec::new();
    let sampled = required(outliers(facts), kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name);
    let mut slow = known(sampled.settled()?, &mut gaps).unwrap_or_default();
    if slow.is_empty() && has_symptom {
        // An idle OSD reports 0.
        let once = compare(tree, values.filter(|(_, ms)| *ms > 0.0)).into_iter();
        let once = once.filter(|(id, it)| it.is_slow() && first.iter().any(|osd| osd.id == *id && osd.is_slow()));
        slow.extend(once.take(8).map(|(id, latency)| Outlier {
            id,
            latency,
            ops: None,
            throttling: None,
            reason: Reason::Unknown,
        }));
    }
    match gaps.pop() {
        Some(unknown) if slow.is_empty() => Err(Gap::Unknown(unknown)),
        _ => Ok(slow.iter().map(|it| finding(cluster, it)).collect()),
    }
}

fn finding(cluster: &Cluster, &Outlier { id, latency, ops, throttling, reason }: &Outlier) -> Finding {
    let (name, own, peers) = (format!("osd.{id}"), latency.own as u64, latency.peers as u64);
    let (symptom, measured) = match reason {
        Reason::Network => (
            say!("{} takes {} ms for a heartbeat, where its peers take {} ms", name, own, peers),
            Evidence::ceph("tell dump_osd_network", format!("to {name}: {own} ms")),
        ),
        _ => (
            say!("{} takes {} ms for a commit, where its peers take {} ms", name, own, peers).with_headline(say!(
                "{} takes {} ms for a commit to disk (similar OSDs: {} ms)",
                name,
                own,
                peers
            )),
            Evidence::ceph("osd perf", format!("{name}: commit_latency {own} ms")),
        ),
    };
    let out = mark_out(cluster, &name).when("if its disk is failing, and the other OSDs have room for its data");
    let own_command = |words| Command::reads(format!("kubectl rookdoctor {words}"));
    let remedy = match reason {
        Reason::Disk => {
            Remedy::proved(say!("check its disk: SMART data, the kernel log, and the IOPS limit of a cloud volume"))
                .step(own_command("top osds"))
                .step(out)
        }
        Reason::CpuLimit => Remedy::proved(say!("remove the CPU limit of this OSD, or raise it")),
        Reason::Network => Remedy::proved(say!("check the network of its node")).step(own_command("probe")),
        Reason::Load => Remedy::proved(say!("find the volume that loads it")).step(own_command("top volumes")),
        Reason::Unknown => Remedy::proved(say!("check its disk and its CPU limit")).step(out),
    };
    let summary = if reason == Reason::Unknown {
        symptom.into()
    } else {
        Summary::from(symptom).with(Cause::Own(Joint::Probably, reason.text()))
    };
    let object = ObjectRef::new(kinds::DEPLOYMENT, &cluster.ns, &format!("rook-ceph-osd-{id}"));
    let load = ops.map(|Compared { own, peers }| {
        Evidence::new(
            Source::AdminSocket { daemon: &name },
            "perf dump",
            format!("{own:.0} op/s; peers {peers:.0} op/s"),
        )
    });
    let cpu = throttling
        .map(|it| Evidence::field(&object, "cpu.stat", format!("throttled in {:.0}% of the periods", it * 100.0)));
    Finding::warning(object, summary, remedy)
        .denies(State::Heartbeats)
        .inferred()
        .at([Place::daemon("osd", id)])
        .evidence([measured])
        .evidence(load)
        .evidence(cpu)
}
