//! The line of a healthy screen that says how much of the applications' storage was verified.

use crate::checks::ceph::{bucket_claim_pending, bucket_quota_reached, endpoint_unreachable, object_user_denied};
use crate::checks::csi::support::mounts::NODES;
use crate::checks::csi::{mount_hangs, provisioning_failing};
use crate::lang::listed;
use crate::page::{Ink, Page};
use crate::report::{CheckStatus, Report};
use crate::say;

/// The reasons of a check that had more to inspect.
const INCOMPLETE: [&str; 4] = [
    "the image lacks a program that the inspection needs",
    "not every S3 endpoint was tried",
    "not every bucket was inspected",
    "not every S3 user was inspected",
];

pub(super) fn draw(page: &mut Page, report: &Report) {
    let passed = |code| report.checks.iter().any(|it| it.code == code && it.status == CheckStatus::Passed);
    let has_mounts = passed(mount_hangs::CHECK.code);
    let verified = [
        Some(say!("daemons")),
        passed(provisioning_failing::CHECK.code).then(|| say!("PVCs")),
        passed(bucket_claim_pending::CHECK.code).then(|| say!("OBCs")),
        has_mounts.then(|| say!("mounts on up to {} nodes", NODES)),
        passed(endpoint_unreachable::CHECK.code).then(|| say!("S3 endpoints")),
        passed(bucket_quota_reached::CHECK.code).then(|| say!("a sample of bucket quotas")),
    ];
    let is_incomplete = |code| {
        report
            .checks
            .iter()
            .any(|it| it.code == code && it.reason.as_deref().is_some_and(|it| INCOMPLETE.contains(&it)))
    };
    let unverified = [
        (!has_mounts).then(|| say!("mounts")),
        is_incomplete(endpoint_unreachable::CHECK.code).then(|| say!("S3 endpoints")),
        is_incomplete(bucket_quota_reached::CHECK.code).then(|| say!("bucket quotas")),
        is_incomplete(object_user_denied::CHECK.code).then(|| say!("S3 users")),
        Some(say!("I/O (probe --storage)")),
    ];
    let line = say!(
        "verified: {}; not verified: {}",
        listed(verified.into_iter().flatten()),
        listed(unverified.into_iter().flatten())
    );
    page.hang(&[(Ink::Plain, "  ")], Ink::Dim, &line.told(report.lang));
}
