//! A user of Ceph CSI that may not talk to the OSDs at all, from the pasted output of `ceph auth`.

use super::Found;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::provisioner_caps;
use crate::cure::commands::ceph;
use crate::facts::Facts;
use crate::operation::CephChange;
use crate::products::rook_users;
use crate::say;

const DAEMON: &str = "osd";

/// Ceph prints that cap last, so a paste may have cut it off.
pub(super) fn find(facts: &Facts<'_>) -> Option<Found> {
    let mut of_csi = facts.pasted_users().iter().filter(|(name, _)| name.starts_with("client.csi-"));
    let (name, caps, wanted) = of_csi.find_map(|(name, caps)| {
        let (_, wanted) = rook_users::caps(name)?.iter().find(|(daemon, _)| *daemon == DAEMON)?;
        (!caps.contains_key(DAEMON)).then_some((name, caps, *wanted))
    })?;
    let cluster = facts.cluster().ok()?;
    let summary = say!("{} has no osd cap, so the requests of its CSI driver hang or are denied", name);
    let all = caps.iter().flat_map(|(daemon, grants)| [daemon.as_str(), grants]).chain([DAEMON, wanted]);
    let change = CephChange::Caps { entity: name.clone(), caps: all.map(str::to_owned).collect() };
    let remedy = Remedy::proved(say!(
        "add the osd cap that Rook gives it, and restart the pods of that plugin, whose connections keep the old caps. Restart a node plugin only if its node has no ceph-fuse or rbd-nbd mounts"
    ))
    .step(ceph(cluster, change).when("if the paste has all its caps"));
    let shown = Vec::from_iter(caps.iter().map(|(daemon, grants)| format!("caps {daemon} = \"{grants}\"")));
    let evidence = Evidence::ceph("auth get", format!("{name}: {}", shown.join(", ")));
    let finding = Finding::warning(ObjectRef::cluster(cluster), summary, remedy).detail(name).evidence([evidence]);
    Some((&provisioner_caps::CHECK, finding.inferred()))
}
