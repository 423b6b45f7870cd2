//! The requests of clients that fail, as the checks have seen them.

use std::collections::BTreeSet;

use super::Io;
use super::services::{Kind, Service};
use crate::check::outcome::Placed;
use crate::check::{Check, Place, Severity, Text};
use crate::checks::ceph::{
    bucket_claim_pending, bucket_quota_reached, endpoint_unreachable, object_user_denied, rgw_certificate_invalid,
};
use crate::checks::csi::{
    client_fenced, client_refused, mount_failing, mount_hangs, provisioning_failing, snapshot_failing, volume_missing,
    volume_stuck_attached, volume_unusable,
};
use crate::checks::net::{host_off_public_network, network_path_broken};
use crate::checks::node::daemon_unresponsive;
use crate::cluster::names::some_of;
use crate::lang::Words;
use crate::say;

#[derive(Clone, Debug)]
pub struct Failure {
    pub summary: Text,
    /// It may hit what was working, and not only new requests.
    pub is_of_io: bool,
}

/// What fails, the checks that see it, whether that is I/O, and the services whose outage says so already.
const FAILURES: &[(Words, &[&Check], bool, &[Kind])] = &[
    (|| say!("I/O hangs"), &[&mount_hangs::CHECK], true, VOLUMES),
    (|| say!("the network fails"), &[&network_path_broken::CHECK, &host_off_public_network::CHECK], true, VOLUMES),
    (|| say!("clients are blocklisted"), &[&client_fenced::CHECK], true, &[]),
    (|| say!("some volumes fail"), &[&volume_unusable::CHECK, &volume_missing::CHECK], true, VOLUMES),
    (|| say!("a client of Ceph fails"), &[&client_refused::CHECK], true, VOLUMES),
    (
        || say!("some S3 requests fail"),
        &[
            &endpoint_unreachable::CHECK,
            &bucket_quota_reached::CHECK,
            &object_user_denied::CHECK,
            &rgw_certificate_invalid::CHECK,
        ],
        true,
        &[Kind::S3, Kind::Rados],
    ),
    (|| say!("new mounts fail"), &[&mount_failing::CHECK, &volume_stuck_attached::CHECK], true, VOLUMES),
    (|| say!("new PVCs are Pending"), &[&provisioning_failing::CHECK], false, VOLUMES),
    (|| say!("new buckets are Pending"), &[&bucket_claim_pending::CHECK], false, &[Kind::S3, Kind::Rados]),
    (|| say!("snapshots fail"), &[&snapshot_failing::CHECK], false, VOLUMES),
];
const VOLUMES: &[Kind] = &[Kind::Rbd, Kind::CephFs, Kind::Rados];

pub(super) fn failures(findings: &[Placed], services: &[Service]) -> Vec<Failure> {
    let failure = |(words, checks, is_of_io, kinds): &(Words, &[&Check], bool, &[Kind])| {
        let found = Vec::from_iter(
            findings.iter().filter(|it| checks.contains(&it.check) && it.finding.severity > Severity::Info),
        );
        let is_explained = services.iter().any(|it| kinds.contains(&it.kind) && it.io() >= Io::WritesBlocked);
        if found.is_empty() || is_explained {
            return None;
        }
        let nodes = BTreeSet::from_iter(found.iter().flat_map(|it| &it.finding.at).filter_map(Place::as_node));
        let is_of_nodes = !nodes.is_empty() && !kinds.contains(&Kind::S3);
        let summary = if is_of_nodes { say!("{} on {}", words(), some_of(nodes, 3)) } else { words() };
        Some(Failure { summary, is_of_io: *is_of_io })
    };
    let is_slow = |it: &Placed| {
        it.check == &daemon_unresponsive::CHECK
            && it.finding.severity == Severity::Warning
            && it.finding.at.iter().any(|it| it.as_daemon("osd").is_some())
    };
    let is_said = services.iter().any(|it| it.io() >= Io::Stalls);
    let slow =
        (findings.iter().any(is_slow) && !is_said).then(|| Failure { summary: say!("an OSD is slow"), is_of_io: true });
    FAILURES.iter().filter_map(failure).chain(slow).collect()
}
