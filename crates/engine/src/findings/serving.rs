//! Daemons that serve something together (an object store, an NFS server, mirroring): which pods do, and which are
//! down for longer than a start takes.

use std::collections::BTreeMap;

use crate::action::Mutation;
use crate::check::Basis;
use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy, Severity, Text};
use crate::cluster::kube::pods::{crashing, daemon_place, is_lost, status_evidence};
use crate::cluster::rook::daemons::daemon_of;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Unknown, kinds, optional};
use crate::lang::{Listed, listed};
use crate::objects::kube::{Deployment, Pod};
use crate::say;
use crate::shell::Command;
use crate::status::{self, Phase};
use crate::subject::Subject;

/// The pods of one service that has no substitute.
#[derive(Default)]
pub(crate) struct Serving<'s> {
    pub pods: usize,
    pub well: usize,
    pub down: Vec<(&'s PodRow, &'s Pod)>,
}

/// Services by name, and the pods that could not be opened.
pub(crate) type Services<'s> = (BTreeMap<&'s str, Serving<'s>>, Vec<Unknown>);

/// Groups pods by the service that a row belongs to. Touches `Nodes` and, where a pod is not healthy, `Objects`.
pub(crate) fn serving<'s>(
    facts: &Facts<'s>,
    rows: &'s [PodRow],
    service: impl Fn(&'s PodRow) -> Option<&'s str>,
) -> Result<Services<'s>, Gap> {
    let nodes = facts.nodes()?;
    let mut services: BTreeMap<&str, Serving<'s>> = BTreeMap::new();
    let mut suspects = Vec::new();
    for row in rows.iter().filter(|row| !row.is_done() && !row.is_replaced()) {
        let Some(name) = service(row) else { continue };
        let of_it = services.entry(name).or_default();
        of_it.pods += 1;
        if row.is_well() && !is_lost(nodes, &row.node) {
            of_it.well += 1;
        } else {
            suspects.push((name, row));
        }
    }
    let mut opened = facts.each(suspects, |facts, (_, row)| facts.pod(&row.ns, &row.name))?;
    for ((name, row), pod) in
        status::select(facts, Phase::Failed, opened.seen, |((_, row), _)| Subject::pod(row), &mut opened.blind)?
    {
        services.entry(name).or_default().down.push((row, pod));
    }
    Ok((services, opened.blind))
}

/// The service that a daemon `<service>-<letter>` belongs to, by the name of its pod.
pub(crate) fn lettered<'s>(row: &'s PodRow, prefix: &str) -> Option<&'s str> {
    Some(row.daemon_id(prefix)?.rsplit_once('-')?.0)
}

/// A service without any pod, which someone may have switched off. What the operator says of it is read on.
pub(crate) fn without_pod(facts: &Facts<'_>, ns: &str, deployment: &str) -> Result<(Remedy, Option<Evidence>), Gap> {
    let scale = Command::from(Mutation::scale(ns, deployment, 1));
    let start = Remedy::guided(say!("scale Deployment {} back up, unless it was stopped on purpose", deployment));
    let read = optional(facts.object::<Deployment>(ns, deployment))?;
    let replicas = read.flatten().map(|it| it.spec.replicas.unwrap_or(1));
    let remedy = match (read, replicas) {
        (None, _) => start.step(scale.when("if it is scaled to 0")),
        (_, Some(0)) => Remedy { basis: Basis::Tested, ..start }.step(scale.when("if no maintenance is going on")),
        _ => Remedy::advice(say!(
            "fix what keeps Deployment {} from being created, or from creating its pod",
            deployment
        )),
    };
    let object = ObjectRef::new(kinds::DEPLOYMENT, ns, deployment);
    Ok((remedy, replicas.map(|replicas| Evidence::field(&object, "spec.replicas", replicas))))
}

impl Serving<'_> {
    /// Tells of the pods that are down. Why they are is read on in their states, events and logs.
    pub fn finding(&self, severity: Severity, service: Option<ObjectRef>, summary: Text) -> Option<Finding> {
        const SHOWN: usize = 4;
        let mut objects = service.into_iter().chain(self.down.iter().map(|(_, pod)| ObjectRef::pod(pod)));
        let places =
            self.down.iter().flat_map(|(row, pod)| [Some(Place::node(&row.node)), daemon_of(row), daemon_place(pod)]);
        let lines = self.down.iter().take(SHOWN).flat_map(|(row, pod)| {
            [Some(Evidence::pod_row(row, &row.ns)), crashing(pod).map(|status| status_evidence(pod, status))]
        });
        let remedy =
            Remedy::advice(say!("fix what keeps the pods from becoming Ready; they then resume serving automatically"));
        let finding = Finding::new(severity, objects.next()?, summary, remedy).also(objects).at(places.flatten());
        let since = self.down.iter().filter_map(|(_, pod)| pod.unready_since()).min();
        (!self.down.is_empty()).then(|| finding.since(since).evidence(lines.flatten()))
    }

    /// How its pods fail: `rook-ceph-rgw-objects-a-… crashes`.
    pub fn how(&self) -> Listed {
        let one = |(row, pod): &(&PodRow, &Pod)| match crashing(pod) {
            Some(_) => say!("{} crashes", row.name),
            None if !row.placed => say!("{} cannot be scheduled", row.name),
            None => say!("{} is not Ready", row.name),
        };
        listed(self.down.iter().map(one))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_service_is_told_from_the_pods_name() {
        for (pod, prefix, service) in [
            ("rook-ceph-rgw-my-store-a-z694sd9zxt-fsmcg", "rook-ceph-rgw-", Some("my-store")),
            ("rook-ceph-nfs-share-b-z694sd9zxt-fsmcg", "rook-ceph-nfs-", Some("share")),
            ("rook-ceph-fs-mirror-z694sd9zxt-fsmcg", "rook-ceph-fs-mirror-", None),
            ("rook-ceph-tools-bv2bwq8bdh-sm42n", "rook-ceph-rgw-", None),
        ] {
            let row = PodRow { name: pod.into(), ..PodRow::default() };
            assert_eq!(lettered(&row, prefix), service, "{pod}");
        }
    }
}
