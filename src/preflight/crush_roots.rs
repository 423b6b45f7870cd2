//! Pools with a device class beside pools without one. Their CRUSH roots overlap, and the PG autoscaler skips them.

use super::Reason;
use super::alone::pools;
use super::files::{Files, Manifest};
use crate::checks::ceph::pg_count::CHECK;
use crate::lang::listed;
use crate::say;

struct Pool<'f> {
    owner: &'f Manifest,
    pointer: String,
}

impl Pool<'_> {
    fn field(&self, name: &str) -> &str {
        self.owner.text_at(&format!("{}/{name}", self.pointer))
    }

    fn root(&self) -> (&str, &str) {
        (self.owner.namespace(), Some(self.field("crushRoot")).filter(|it| !it.is_empty()).unwrap_or("default"))
    }

    fn is_scaled(&self) -> bool {
        let is_defined = ["replicated", "erasureCoded"]
            .iter()
            .any(|it| self.owner.part(&format!("{}/{it}", self.pointer)).is_some());
        is_defined && ["", "on"].contains(&self.field("parameters/pg_autoscale_mode"))
    }

    fn has_class(&self) -> bool {
        !self.field("deviceClass").is_empty() || !self.field("replicated/hybridStorage/primaryDeviceClass").is_empty()
    }
}

pub(super) fn overlap(files: &Files) -> Option<Reason> {
    let all =
        files.manifests.iter().flat_map(|owner| pools(owner).into_iter().map(move |pointer| Pool { owner, pointer }));
    let (with, mut without): (Vec<_>, Vec<_>) = all.filter(Pool::is_scaled).partition(Pool::has_class);
    without.retain(|pool| with.iter().any(|it| it.root() == pool.root()));
    let first = without.first()?;
    let mut owners: Vec<String> = without.iter().map(|it| format!("{} {}", it.owner.kind(), it.owner.name())).collect();
    owners.dedup();
    let summary = say!(
        "some pools have a deviceClass, but pools of {} have none: their CRUSH roots overlap, so the PG autoscaler will not scale them",
        listed(owners)
    );
    Some(Reason::at(first.owner, &first.pointer, summary).of_check(&CHECK))
}
