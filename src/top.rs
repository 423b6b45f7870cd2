//! `top`: I/O by volume, latency by OSD, and space by owner.

pub(crate) mod human;
mod osds;
pub(crate) mod path;
mod pvs;
mod space;
mod volumes;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub(crate) use self::pvs::read_pvs;
use crate::facts::{Fact, Facts, Gap};
use crate::lang::{Text, phrase};
use crate::say;
use crate::usage::owners::Pvs;

/// The default time for measuring space, in seconds.
pub(crate) const BUDGET: u32 = 3;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum, Deserialize, schemars::JsonSchema)]
#[serde(rename_all = "lowercase")]
#[schemars(inline)]
pub(crate) enum View {
    #[default]
    #[value(aliases = ["volume", "pvc", "pvcs"])]
    Volumes,
    #[value(alias = "osd")]
    Osds,
    Space,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum SortBy {
    Iops,
    Throughput,
    Latency,
    #[value(alias = "size")]
    Used,
    Pgs,
    Name,
}

impl View {
    pub fn columns(self) -> &'static [SortBy] {
        match self {
            Self::Volumes => &[SortBy::Iops, SortBy::Throughput, SortBy::Latency, SortBy::Name],
            Self::Osds => &[SortBy::Latency, SortBy::Used, SortBy::Pgs, SortBy::Name],
            Self::Space => &[SortBy::Used, SortBy::Name],
        }
    }
}

#[derive(Clone)]
pub(crate) struct Request {
    pub view: View,
    pub sort_by: Option<SortBy>,
    /// Only the PVCs and buckets of this namespace.
    pub namespace: Option<String>,
    pub budget: u32,
}

impl Request {
    pub fn new(view: View) -> Self {
        Self { view, sort_by: None, namespace: None, budget: BUDGET }
    }
}

/// One view of one cluster.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Sample {
    /// `namespace/name`
    cluster: String,
    #[serde(flatten)]
    table: Option<Table>,
    pub not_measured: Vec<Text>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
enum Table {
    Volumes(Vec<volumes::Row>),
    Osds(Vec<osds::Row>),
    Space(space::Space),
}

/// The reads that are still wanted, and those that have failed.
#[derive(Default)]
struct Gaps {
    wanted: BTreeSet<Fact>,
    notes: Vec<Text>,
}

impl Gaps {
    fn take<T>(&mut self, what: Text, read: Result<T, Gap>) -> Option<T> {
        match &read {
            Err(Gap::Unknown(it)) => self.notes.push(say!("{}: {}", what, it.why.text())),
            Err(Gap::NotOffered(why)) => self.notes.push(say!("{}: {}", what, phrase(why))),
            _ => {}
        }
        self.optional(read)
    }

    fn optional<T>(&mut self, read: Result<T, Gap>) -> Option<T> {
        if let Err(Gap::Wanted(wanted)) = &read {
            self.wanted.extend(wanted.iter().cloned());
        }
        read.ok()
    }

    fn finish<T>(self, value: impl FnOnce(Vec<Text>) -> T) -> Result<T, Gap> {
        if self.wanted.is_empty() { Ok(value(self.notes)) } else { Err(Gap::Wanted(self.wanted)) }
    }
}

pub(crate) fn sample(facts: &Facts<'_>, request: &Request, pvs: &Pvs) -> Result<Sample, Gap> {
    let (cluster, mut gaps) = (facts.cluster()?, Gaps::default());
    let table = match request.view {
        View::Volumes => volumes::rows(facts, request, pvs, &mut gaps).map(Table::Volumes),
        View::Osds => osds::rows(facts, request, &mut gaps).map(Table::Osds),
        View::Space => space::space(facts, request, pvs, &mut gaps).map(Table::Space),
    };
    gaps.notes.extend(
        (request.view != View::Osds && !pvs.is_complete).then(|| say!("some owners: not all PVs could be read")),
    );
    gaps.finish(|not_measured| Sample { cluster: format!("{}/{}", cluster.ns, cluster.name), table, not_measured })
}

/// The reads of all views, for a capture.
pub(crate) fn wants(facts: &Facts<'_>) -> BTreeSet<Fact> {
    let mut gaps = Gaps::default();
    let pvs = gaps.optional(Pvs::read(facts)).unwrap_or_default();
    for view in [View::Volumes, View::Osds, View::Space] {
        gaps.optional(sample(facts, &Request::new(view), &pvs));
    }
    gaps.wanted
}
