//! Problems with each filesystem, according to Ceph and its MDS pods.

use std::collections::BTreeMap;

use crate::facts::tables::PodRow;
use crate::findings::serving::lettered;
use crate::objects::ceph::{Health, HealthCheck, Status};
use crate::objects::rook::Filesystem;

const PREFIX: &str = "rook-ceph-mds-";

/// Fewer standby MDS daemons than Ceph wants (one by default).
pub(crate) const NO_STANDBY: &str = "MDS_INSUFFICIENT_STANDBY";

/// The codes that this check reports.
pub(crate) const CODES: &[&str] =
    &["MDS_ALL_DOWN", "MDS_DAMAGE", "FS_WITH_FAILED_MDS", "FS_DEGRADED", "MDS_UP_LESS_THAN_MAX", NO_STANDBY];

/// One filesystem's problems.
#[derive(Default)]
pub(crate) struct Trouble<'s> {
    pub codes: Vec<(&'static str, &'s HealthCheck, String)>,
    /// Ranks whose MDS Ceph does not hear: `mds.myfs-a (rank 0)`.
    pub laggy: Vec<String>,
    pub pods: Vec<&'s PodRow>,
    /// Whether one of its MDS pods runs.
    pub serves: bool,
}

/// The filesystems of which MDS pods are not healthy.
pub(crate) fn by_pods<'s>(pods: &'s [PodRow], filesystems: &'s [Filesystem]) -> BTreeMap<String, Trouble<'s>> {
    let troubles = filesystems.iter().filter_map(|fs| {
        let own = || pods.iter().filter(|row| lettered(row, PREFIX) == Some(&fs.metadata.name));
        let is_served =
            |lost: &PodRow| own().any(|row| row.is_well() && row.daemon_id(PREFIX) == lost.daemon_id(PREFIX));
        let pods: Vec<&PodRow> = own().filter(|row| !is_served(row)).collect();
        let trouble = Trouble { pods, serves: own().any(PodRow::is_well), ..Trouble::default() };
        (!trouble.pods.is_empty()).then(|| (fs.metadata.name.clone(), trouble))
    });
    troubles.collect()
}

/// Ranks whose MDS is unresponsive, with their filesystem id. Without a standby, no code reports them.
pub(crate) fn laggy(status: &Status) -> impl Iterator<Item = (i64, String)> {
    let ranks = status.fsmap.by_rank.iter().filter(|rank| rank.status.contains("laggy"));
    ranks.map(|rank| (rank.filesystem_id, format!("mds.{} (rank {})", rank.name, rank.rank)))
}

/// A code that names no filesystem belongs to the only one in trouble.
pub(crate) fn join_unnamed(troubles: &mut BTreeMap<String, Trouble<'_>>) {
    if troubles.len() == 2
        && let Some(unnamed) = troubles.remove("")
        && let Some(only) = troubles.values_mut().next()
    {
        only.codes.extend(unnamed.codes);
        only.laggy.extend(unnamed.laggy);
    }
}

/// The raised codes, each by the filesystem that its detail names; none named is an empty name.
pub(crate) fn raised(health: &Health) -> Vec<(String, (&'static str, &HealthCheck, String))> {
    let mut found = Vec::new();
    for (code, check) in crate::cluster::ceph::health::raised(health, CODES) {
        let named = check.details().filter_map(|detail| {
            let fs = detail.strip_prefix("fs ")?.split_whitespace().next()?;
            Some((fs.to_owned(), (code, check, detail.trim_end_matches('.').to_owned())))
        });
        let named: Vec<_> = named.collect();
        // Details such as `have 0; want 1 more` say nothing without their summary.
        let summary = &check.summary.message;
        let message = check.details().next().map_or_else(|| summary.clone(), |detail| format!("{summary} ({detail})"));
        let unnamed = named.is_empty().then(|| (String::new(), (code, check, message)));
        found.extend(named.into_iter().chain(unnamed));
    }
    found
}
