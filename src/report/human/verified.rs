//! The line of a healthy screen that says how much of the applications' storage was verified.

use crate::checks::ceph::{bucket_claim_pending, bucket_quota_reached, endpoint_unreachable};
use crate::checks::csi::support::mounts::NODES;
use crate::checks::csi::{mount_hangs, provisioning_failing};
use crate::lang::listed;
use crate::page::{Ink, Page};
use crate::report::{CheckStatus, Report};
use crate::say;

pub(super) fn draw(page: &mut Page, report: &Report) {
    let has = |code, status| report.checks.iter().any(|it| it.code == code && it.status == status);
    let (passed, applies) = (|code| has(code, CheckStatus::Passed), |code| !has(code, CheckStatus::NotApplicable));
    let has_daemons = report.verified.daemons;
    let has_pvcs = report.verified.pvcs && passed(provisioning_failing::CHECK.code);
    let has_obcs = report.verified.obcs && passed(bucket_claim_pending::CHECK.code);
    let has_mounts = report.verified.mounts && passed(mount_hangs::CHECK.code);
    let verified = [
        has_daemons.then(|| say!("daemons")),
        has_pvcs.then(|| say!("PVCs")),
        has_obcs.then(|| say!("OBCs")),
        has_mounts.then(|| say!("mounts on up to {} nodes", NODES)),
        passed(endpoint_unreachable::CHECK.code).then(|| say!("S3 endpoints")),
        passed(bucket_quota_reached::CHECK.code).then(|| say!("a sample of bucket quotas")),
    ];
    let incomplete = report.verified.incomplete;
    let unverified = [
        (!has_daemons).then(|| say!("daemons")),
        (!has_pvcs && applies(provisioning_failing::CHECK.code)).then(|| say!("PVCs")),
        (!has_obcs && applies(bucket_claim_pending::CHECK.code)).then(|| say!("OBCs")),
        (!has_mounts).then(|| say!("mounts")),
        incomplete.endpoints.then(|| say!("S3 endpoints")),
        incomplete.quotas.then(|| say!("bucket quotas")),
        incomplete.users.then(|| say!("S3 users")),
        Some(say!("I/O (probe --storage)")),
    ];
    let unverified = listed(unverified.into_iter().flatten());
    let line = match verified.iter().any(Option::is_some) {
        true => say!("verified: {}; not verified: {}", listed(verified.into_iter().flatten()), unverified),
        false => say!("not verified: {}", unverified),
    };
    page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &line.told(report.lang));
}
