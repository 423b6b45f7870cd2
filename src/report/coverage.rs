//! How much of the daemons and of the applications' storage was seen to work. A sample is never called verified.

use schemars::JsonSchema;
use serde::Serialize;

use super::Report;
use crate::check::Check;
use crate::checks::ceph::{bucket_claim_pending, bucket_quota_reached, endpoint_unreachable, object_user_denied};
use crate::checks::csi::{mount_hangs, provisioning_failing, volume_missing, volume_unusable};
use crate::diagnosis::{Diagnosis, Status};
use crate::lang::{Text, clauses, listed};
use crate::say;
use crate::verified::Share;

/// One kind of thing, and how much of it was seen to work.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
pub(crate) struct Covered {
    what: Covers,
    #[serde(flatten)]
    extent: Extent,
}

#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
enum Covers {
    Daemons,
    Pvcs,
    /// The images and subvolumes behind the PVs.
    Volumes,
    /// The deleted RBD images that keep their space.
    Trash,
    Obcs,
    /// Counted in nodes.
    Mounts,
    /// Counted in object stores.
    S3Endpoints,
    BucketQuotas,
    S3Users,
    /// Counted in the working mounts of the inspected nodes.
    ApplicationLogs,
    Snapshots,
    Io,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(tag = "state", rename_all = "kebab-case")]
enum Extent {
    Verified,
    Sampled { seen: usize, of: usize },
    NotVerified,
}

impl Extent {
    fn of(works: bool, Share { seen, of }: Share) -> Self {
        match works {
            false => Self::NotVerified,
            true if seen < of => Self::Sampled { seen, of },
            true => Self::Verified,
        }
    }
}

/// Without the kinds that this cluster does not have.
pub(super) fn of(diagnosis: &Diagnosis) -> Vec<Covered> {
    if diagnosis.cluster.is_none() || diagnosis.is_without_kubernetes() {
        return Vec::new();
    }
    let has = |check: &Check, status| diagnosis.outcomes.iter().any(|it| it.check == check && it.status == status);
    let (passed, applies) = (|check| has(check, Status::Passed), |check| !has(check, Status::NotApplicable));
    let (it, all) = (diagnosis.verified(), Share::default());
    let listed = |works: bool, check| applies(check).then(|| Extent::of(works && passed(check), all));
    let inspected =
        |check, is_incomplete: bool, share| (applies(check) || is_incomplete).then(|| Extent::of(passed(check), share));
    let mounts = Extent::of(it.mounts && passed(&mount_hangs::CHECK), it.nodes);
    let logs = match (Extent::of(it.logs.seen > 0 && passed(&volume_unusable::CHECK), it.logs), mounts) {
        (Extent::Verified, Extent::Sampled { .. } | Extent::NotVerified) => {
            Extent::Sampled { seen: it.logs.seen, of: it.logs.of }
        }
        (logs, _) => logs,
    };
    let extents = [
        (Covers::Daemons, Some(Extent::of(it.daemons, all))),
        (Covers::Pvcs, listed(it.pvcs, &provisioning_failing::CHECK)),
        (Covers::Volumes, inspected(&volume_missing::CHECK, it.incomplete.volumes, all)),
        (Covers::Trash, (it.incomplete.trash && !it.incomplete.volumes).then_some(Extent::NotVerified)),
        (Covers::Obcs, listed(it.obcs, &bucket_claim_pending::CHECK)),
        (Covers::Mounts, Some(mounts)),
        (Covers::S3Endpoints, inspected(&endpoint_unreachable::CHECK, it.incomplete.endpoints, it.stores)),
        (Covers::BucketQuotas, inspected(&bucket_quota_reached::CHECK, it.incomplete.quotas, it.quotas)),
        (Covers::S3Users, inspected(&object_user_denied::CHECK, it.incomplete.users, it.users)),
        (Covers::ApplicationLogs, (it.logs.of > 0).then_some(logs)),
        (Covers::Snapshots, it.lacks_snapshots.then_some(Extent::NotVerified)),
        (Covers::Io, Some(Extent::NotVerified)),
    ];
    extents.into_iter().filter_map(|(what, extent)| Some(Covered { what, extent: extent? })).collect()
}

impl Covered {
    /// Of a sample: its name in JSON, and the share that was inspected.
    pub(super) fn share(&self) -> Option<(String, f64)> {
        let Extent::Sampled { seen, of } = self.extent else { return None };
        Some((serde_json::to_value(self.what).ok()?.as_str()?.to_owned(), seen as f64 / of as f64))
    }

    fn text(&self) -> Text {
        let name = match self.what {
            Covers::Daemons => say!("daemons"),
            Covers::Pvcs => say!("PVCs"),
            Covers::Volumes => say!("images and subvolumes"),
            Covers::Trash => say!("RBD trash"),
            Covers::Obcs => say!("OBCs"),
            Covers::Mounts => say!("mounts"),
            Covers::S3Endpoints => say!("S3 endpoints"),
            Covers::BucketQuotas => say!("bucket quotas"),
            Covers::S3Users => say!("S3 users"),
            Covers::ApplicationLogs => say!("application logs"),
            Covers::Snapshots => say!("VolumeSnapshots"),
            Covers::Io => say!("I/O (probe --storage)"),
        };
        let Extent::Sampled { seen, of } = self.extent else { return name };
        match self.what {
            Covers::Mounts => say!("mounts on {} of {} nodes", seen, of),
            Covers::S3Endpoints => say!("the S3 endpoints of {} of {} stores", seen, of),
            Covers::ApplicationLogs => say!("application logs for {} of {} inspected mounts", seen, of),
            _ => say!("{} of {} {}", seen, of, name),
        }
    }
}

impl Report {
    fn covered(&self, is_meant: fn(Extent) -> bool) -> Option<Text> {
        let names = Vec::from_iter(self.coverage.iter().filter(|it| is_meant(it.extent)).map(Covered::text));
        (!names.is_empty()).then(|| say!("{}", listed(names)))
    }

    /// `sampled: mounts on 8 of 20 nodes`
    pub(crate) fn sampled(&self) -> Option<Text> {
        self.covered(|it| matches!(it, Extent::Sampled { .. })).map(|it| say!("sampled: {}", it))
    }

    /// `verified: daemons, PVCs; sampled: …; not verified: …`, for a whole diagnosis without a fault.
    pub(crate) fn coverage_line(&self) -> Option<Text> {
        let has_no_fault = self.verdict == super::Verdict::Healthy || (self.only_waits() && !self.lacks_data);
        let verified = self.covered(|it| it == Extent::Verified).map(|it| say!("verified: {}", it));
        let unverified = self.covered(|it| it == Extent::NotVerified).map(|it| say!("not verified: {}", it));
        let parts = Vec::from_iter([verified, self.sampled(), unverified].into_iter().flatten());
        (has_no_fault && !super::headline::is_partial(self) && !parts.is_empty()).then(|| say!("{}", clauses(parts)))
    }
}
