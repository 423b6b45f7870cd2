//! The last revision of Rook's Helm releases, by the names and labels of Helm's Secrets.

use std::collections::BTreeSet;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::operator::operator;
use crate::facts::secret_names::SecretName;
use crate::facts::{Facts, Gap, Select, both, kinds};
use crate::objects::kube::Meta;
use crate::shell::Command;
use crate::{say, time};

const PENDING: &str = "pending-install,pending-upgrade,pending-rollback";

/// The namespaces and names of the releases of the operator and the CephCluster.
pub(super) fn releases<'s>(facts: &Facts<'s>) -> Result<BTreeSet<(&'s str, &'s str)>, Gap> {
    let (operator, cluster) = both(operator(facts), facts.ceph_cluster())?;
    let release = |object: &'s Meta| {
        let get = |key| object.annotations.get(key).map(String::as_str).filter(|it| kinds::is_name(it));
        get("meta.helm.sh/release-namespace").zip(get("meta.helm.sh/release-name"))
    };
    Ok(operator.map(|it| &it.metadata).into_iter().chain([&cluster.metadata]).filter_map(release).collect())
}

/// `None` if its last revision is deployed, or is still being installed.
pub(super) fn finding(facts: &Facts<'_>, ns: &str, release: &str) -> Result<Option<Finding>, Gap> {
    let newest = |status: &str| {
        let all = facts.secret_names(ns, Select::label(format!("owner=helm,name={release}{status}")))?;
        let revision = |it: &SecretName| it.name.rsplit_once(".v")?.1.parse::<u32>().ok();
        Ok(all.iter().filter_map(|it| Some((revision(it)?, it))).max_by_key(|(revision, _)| *revision))
    };
    let Some((revision, secret)) = newest(&format!(",status in (failed,{PENDING})"))? else { return Ok(None) };
    let (last, failed) = both(newest(""), newest(",status=failed"))?;
    let has_failed = failed.is_some_and(|(it, _)| it == revision);
    // Helm's timeout is five minutes by default, and applies to each hook too.
    if last.is_none_or(|(it, _)| it != revision) || (!has_failed && secret.is_younger(time::MAINTENANCE)) {
        return Ok(None);
    }
    let (summary, remedy) = match has_failed {
        true => (
            say!(
                "revision {} of Helm release {} has failed: its values may be in effect only in part",
                revision,
                release
            ),
            say!("correct what the description of that revision reports, and repeat the upgrade"),
        ),
        false => (
            say!(
                "revision {} of Helm release {} is still pending after {}, and blocks every upgrade",
                revision,
                release,
                secret.age
            ),
            say!(
                "find out whether a helm process is still working on it. If none is, it was interrupted: compare its values and chart version with those of the revision before it"
            ),
        ),
    };
    let remedy = Remedy::proved(remedy).step(Command::reads(format!("helm -n {ns} history {release}")));
    let object = ObjectRef {
        api_version: "v1".into(),
        kind: "Secret".into(),
        namespace: ns.to_owned(),
        name: secret.name.clone(),
        stable: Some(release.to_owned()),
    };
    let status = Evidence::field(&object, "metadata.labels.status", if has_failed { "failed" } else { "pending" });
    Ok(Some(Finding::warning(object, summary, remedy).evidence([status])))
}
