//! The buckets that lose a policy or lifecycle rules in a reconcile.
//!
//! From 1.16 on, Rook removes what an OBC does not specify. It does so when it starts, and when a CephCluster changes.

use crate::check::Text;
use crate::cluster::ceph::gateway_logs::SAMPLE;
use crate::cluster::ceph::gateways::{ready_gateway, store_of};
use crate::cluster::names::{is_name, some_of};
use crate::cluster::rook::operator::rook_version;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::object_bucket::BucketClaim;
use crate::say;

/// The key in an OBC's `additionalConfig`, and the attribute of its bucket.
const SETTINGS: [(&str, &str); 2] = [("bucketPolicy", "user.rgw.iam-policy"), ("bucketLifecycle", "user.rgw.lc")];
const NAMED: usize = 3;

#[derive(Default)]
pub(super) struct Buckets<'s> {
    losing: Vec<&'s str>,
    unread: Vec<&'s str>,
    /// There is a gateway, and the OBCs could not be listed.
    is_unlisted: bool,
}

impl<'s> Buckets<'s> {
    pub fn read(facts: &Facts<'s>) -> Result<Self, Gap> {
        let (version, obcs) = both(rook_version(facts), optional(exposed(facts)))?;
        if version.is_some_and(|it| it < (1, 16, 0)) {
            return Ok(Self::default());
        }
        let Some(obcs) = obcs else {
            let rows = optional(facts.daemon_deployments())?.unwrap_or_default();
            return Ok(Self {
                is_unlisted: rows.iter().any(|it| it.name.starts_with("rook-ceph-rgw-")),
                ..Self::default()
            });
        };
        // Otherwise each query would wait for its timeout.
        let is_serving = !obcs.is_empty() && optional(facts.ceph_status())?.is_some_and(|it| it.is_serving());
        let sample = obcs.iter().take(if is_serving { SAMPLE } else { 0 });
        let read = facts.each(sample, |facts, obc| optional(loses(facts, obc)))?;
        let mut buckets = Self::default();
        for (at, obc) in obcs.iter().enumerate() {
            let name = if obc.spec.bucket_name.is_empty() { &obc.metadata.name } else { &obc.spec.bucket_name };
            match read.seen.iter().find(|(it, _)| at < SAMPLE && std::ptr::eq(**it, *obc)).and_then(|(_, it)| *it) {
                Some(true) => buckets.losing.push(name),
                Some(false) => {}
                None => buckets.unread.push(name),
            }
        }
        Ok(buckets)
    }

    pub fn known(&self) -> Option<Text> {
        (!self.losing.is_empty()).then(|| {
            say!(
                "Rook then removes the policies and lifecycle rules that were set through S3 on bucket {}",
                some_of(&self.losing, NAMED)
            )
        })
    }

    pub fn possible(&self) -> Option<Text> {
        let names = match self.is_unlisted {
            true => say!("of OBCs"),
            false if self.unread.is_empty() => return self.known(),
            false => some_of(&self.unread, NAMED),
        };
        let unread = say!(
            "Rook then removes any policies and lifecycle rules that were set through S3 on the unread buckets {}",
            names
        );
        Some(self.known().map_or(unread.clone(), |it| say!("{}. {}", it, unread)))
    }
}

/// The OBCs that may have a bucket of Rook, and do not specify both settings.
fn exposed<'s>(facts: &Facts<'s>) -> Result<Vec<&'s BucketClaim>, Gap> {
    if !facts.installed(kinds::BUCKET_CLAIM)? {
        return Ok(Vec::new());
    }
    let (obcs, classes) = both(facts.list::<BucketClaim>(None, Select::all()), optional(facts.storage_classes()))?;
    let is_exposed = |obc: &&BucketClaim| {
        let class = classes.into_iter().flatten().find(|it| it.metadata.name == obc.spec.storage_class_name);
        class.is_none_or(|it| it.provisioner.ends_with("ceph.rook.io/bucket"))
            && !["Pending", "Failed"].contains(&obc.status.phase.as_str())
            && !SETTINGS.iter().all(|(key, _)| obc.spec.additional_config.contains_key(*key))
    };
    Ok(obcs.iter().filter(is_exposed).collect())
}

fn loses(facts: &Facts<'_>, obc: &BucketClaim) -> Result<bool, Gap> {
    let store = store_of(facts, obc)?.filter(|_| is_name(&obc.spec.bucket_name));
    let store = store.ok_or_else(|| Gap::NotOffered("its object store is not known".into()))?;
    let attrs = facts.bucket_attrs(ready_gateway(facts, store)?, &obc.spec.bucket_name)?;
    Ok(SETTINGS
        .iter()
        .any(|(key, attr)| !obc.spec.additional_config.contains_key(*key) && attrs.iter().any(|it| it == attr)))
}
