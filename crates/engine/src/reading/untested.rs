//! Probable causes of a request that gets no answer, at a hop that could not be tested. A connection that passes refutes them.

use std::collections::BTreeSet;

use jiff::SignedDuration;

use super::candidate::{Candidate, Cause, Hop};
use super::observations::{CEPH_CALL, LONG, Observation};
use super::walks::Walks;
use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, Proof, Remedy, Source, Text};
use crate::cure::controller_network::off_host_network;
use crate::cure::csi_errors;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::knowledge::HopTest;
use crate::lang::listed;
use crate::objects::address::is_masked;
use crate::objects::ceph::Address;
use crate::objects::kube::Pod;
use crate::shell::Command;
use crate::{plural, say};

fn candidate(id: &'static str, (cause, remedy): (Text, Remedy), evidence: Evidence, hop: Hop) -> Candidate {
    Candidate::new(Cause::Rule { id, cause, remedy: Box::new(remedy) }, evidence, Proof::Inferred, hop)
}

fn connects(walks: &Walks<'_, '_>, message: &Evidence, to: &str) -> Result<bool, Gap> {
    Ok(walks.of(message)?.is_some_and(|it| it.has_passed(&HopTest::Connects(to.into()))))
}

/// The first init container that hangs.
pub(super) fn of_init_container(
    facts: &Facts<'_>,
    walks: &Walks<'_, '_>,
    messages: &[Observation],
) -> Result<Option<Candidate>, Gap> {
    let Some((last, silent_for)) = messages.iter().find_map(|it| Some((it, it.silent_for?))) else { return Ok(None) };
    let Source::Log { ns, pod, container } = last.evidence.source() else { return Ok(None) };
    // Ceph answers only with a quorum.
    let has_quorum = last.text().starts_with(CEPH_CALL) && optional(facts.ceph_status())?.is_some();
    let (id, found) = match has_quorum && !connects(walks, &last.evidence, "mon")? {
        true => ("init-container-cannot-reach-mons", without_mons(facts, facts.pod(ns, pod)?, container, silent_for)?),
        false if silent_for >= LONG => ("init-container-hangs", hanging(ns, pod, container, silent_for)),
        false => return Ok(None),
    };
    Ok(Some(candidate(id, found, last.evidence.clone(), Hop::Own)))
}

/// For PVCs whose provisioner times out.
pub(super) fn of_provisioner(
    facts: &Facts<'_>,
    walks: &Walks<'_, '_>,
    finding: &Finding,
) -> Result<Option<Candidate>, Gap> {
    let is_timeout = |it: &&Evidence| {
        matches!(it.source(), Source::Event { reason: "ProvisioningFailed", .. })
            && csi_errors::Cause::of(&it.excerpt).is_timeout()
    };
    let driver =
        finding.objects.iter().find(|it| it.kind == kinds::CSI_DRIVER.kind).filter(|_| !facts.is_without_rook());
    let Some((error, driver)) = finding.evidence.iter().find(is_timeout).zip(driver) else { return Ok(None) };
    if connects(walks, error, "osd")? {
        return Ok(None);
    }
    let reaches_mons = connects(walks, error, "mon")?;
    let found = match optional(off_host_network(facts, &driver.name))?.flatten().filter(|_| !reaches_mons) {
        Some((cause, remedy, [own, requested])) => {
            let mut found = candidate("controller-off-host-network", (cause, remedy), own, Hop::Next);
            found.evidence.push(requested);
            Some(found)
        }
        None if facts.cluster()?.external => optional(without_osds(facts, finding))?.flatten(),
        None => None,
    };
    Ok(found.map(|it| Candidate { lasts: true, ..it }))
}

/// The mons of an external cluster answer and its OSDs are up, but no PVC of these classes has ever got a volume.
fn without_osds(facts: &Facts<'_>, finding: &Finding) -> Result<Option<Candidate>, Gap> {
    let ((pvcs, status), dump) = both(both(facts.claims(), facts.ceph_status()), facts.osd_dump())?;
    let is_named =
        |class: &str| finding.objects.iter().any(|it| it.kind == kinds::STORAGE_CLASS.kind && it.name == class);
    let has_worked = pvcs.iter().any(|it| it.status == "Bound" && is_named(&it.storage_class));
    let addresses = dump.osds.iter().flat_map(|osd| osd.public_addrs.addrvec.first());
    let hosts = Vec::from_iter(BTreeSet::from_iter(addresses.map(Address::host).filter(|it| !is_masked(it))));
    if has_worked || !status.is_serving() || hosts.is_empty() {
        return Ok(None);
    }
    let remedy = Remedy::proved(say!(
        "Open ports 6800 to 7568 on the Ceph hosts {} to this cluster's nodes, in every firewall between them: OSDs, MDS and mgr listen there, monitors on 3300 and 6789. If they are open, look for an MTU mismatch along the path. Then restart the driver's controller pods",
        listed(hosts.iter().copied())
    ))
    .steps(hosts.iter().take(3).map(|it| Command::reads(format!("nc -zv -w 3 {it} 6800")).on("a node of this cluster")));
    let cause = say!("the OSDs are unreachable from here, while the external cluster's monitors respond");
    let up = Evidence::ceph("osd dump", format!("all {} OSDs are up, on {}", status.osdmap.num_osds, hosts.join(", ")));
    Ok(Some(candidate("osds-unreachable", (cause, remedy), up, Hop::Next)))
}

/// The mons answer others, so the fault is on the way from this node.
fn without_mons(facts: &Facts<'_>, pod: &Pod, container: &str, waited: SignedDuration) -> Result<(Text, Remedy), Gap> {
    let (node, seconds) = (&pod.spec.node_name, waited.as_secs());
    let probe = Command::reads("kubectl rookdoctor probe");
    if pod.spec.host_network || !facts.ceph_cluster()?.spec.network.provider.is_empty() {
        let cause = say!(
            "{} cannot reach the mons: they have quorum, but the init container {} has been waiting {} s for them",
            node,
            container,
            seconds
        );
        let remedy = say!("check the route and the firewall from {} to ports 3300 and 6789 of the mons", node);
        return Ok((cause, Remedy::guided(remedy).step(probe)));
    }
    let cause = say!(
        "{} cannot reach the ClusterIPs of the mons: they have quorum, but the init container {} has been waiting {} s for them",
        node,
        container,
        seconds
    );
    let remedy = say!(
        "check Service routing on {} (kube-proxy, or the CNI that replaces it), then its firewall; the pod continues automatically",
        node
    );
    Ok((cause, Remedy::guided(remedy).step(probe)))
}

fn hanging(ns: &str, pod: &str, container: &str, silent_for: SignedDuration) -> (Text, Remedy) {
    let minutes = plural!(usize::try_from(silent_for.as_mins()).unwrap_or_default(), "1 minute", "{} minutes");
    let cause = say!("its container {} is hung: it has logged nothing for {}", container, minutes);
    let cure = say!(
        "Delete the pod once. It is waiting for something that is not responding: a disk, a mapped volume, Ceph or a service on the node"
    );
    let cure = cure.then_interrupting(
        say!("all daemons on the node stop, so check that Ceph can spare them, and drain it first"),
        say!("If it stops at the same log line again, reboot the node, which frees hung disks and volumes"),
    );
    (cause, Remedy::guided(cure).step(Mutation::Restart(Object::pod(ns, pod)).into()))
}
