//! CRDs that the operator's version has and the API server does not serve. The operator watches every kind of `ceph.rook.io`,
//! and exits two minutes after its start if one is missing. Until then it may log nothing about it.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::operator::{OPERATOR, chart_version, operator, operator_pod};
use crate::facts::{Facts, Gap, Kind, both, kinds, optional};
use crate::lang::listed;
use crate::objects::kube::{Definition, Pod};
use crate::products::rook_fields;
use crate::products::version::{dotted, parse_version};
use crate::state::State;
use crate::{say, time};

pub(crate) struct MissingCrds<'s> {
    names: Vec<String>,
    /// The tag of the operator's image.
    pub version: &'s str,
    /// The chart has the operator's version already, or does not install the CRDs (`crds.enabled: false`).
    pub is_upgrade_useless: bool,
    /// The operator has outlived its start, so the CRDs explain no other fault.
    pub is_operator_running: bool,
}

impl MissingCrds<'_> {
    pub fn finding(&self, operator: ObjectRef, remedy: Remedy) -> Finding {
        let names = listed(self.names.iter().map(String::as_str));
        let version = self.version;
        let summary = if self.is_operator_running {
            say!(
                "CRDs of Rook {} are missing, so do not restart the operator, which may not start again: {}",
                version,
                names
            )
        } else {
            say!("Rook {} exits after each start, because the cluster lacks the CRD for {}", version, names)
        };
        let state = if self.is_operator_running { State::Advised } else { State::OperatorMay };
        let evidence = Evidence::field(&operator, "API discovery", format!("not served: {}", self.names.join(", ")));
        Finding::warning(operator, summary, remedy).detail("crds").denies(state).evidence([evidence])
    }
}

pub(crate) fn find<'s>(facts: &Facts<'s>) -> Result<Option<MissingCrds<'s>>, Gap> {
    let Some(operator) = operator(facts)? else { return Ok(None) };
    let Some(version) = operator.image_tag() else { return Ok(None) };
    let mut names = Vec::new();
    for kind in kinds::ALL.iter().filter(|kind| kind.group == kinds::CEPH_CLUSTER.group) {
        if !facts.installed(*kind)? && is_in_release(*kind, version) {
            names.push(kind.resource());
        }
    }
    if names.is_empty() {
        return Ok(None);
    }
    let crd = optional(facts.object::<Definition>("", &kinds::CEPH_CLUSTER.resource()));
    let (crd, (cluster, is_operator_running)) = both(crd, both(facts.ceph_cluster(), has_outlived_its_start(facts)))?;
    // While all of Rook's CRDs are being deleted, only the steps of OPR008 keep the data.
    if cluster.metadata.deletion_timestamp.is_some() {
        return Ok(None);
    }
    let is_outside_chart =
        crd.flatten().is_some_and(|it| !it.metadata.annotations.contains_key("meta.helm.sh/release-name"));
    let is_upgrade_useless = is_outside_chart || chart_version(operator) == parse_version(version);
    Ok(Some(MissingCrds { names, version, is_upgrade_useless, is_operator_running }))
}

fn has_outlived_its_start(facts: &Facts<'_>) -> Result<bool, Gap> {
    let Some(row) = operator_pod(facts)? else { return Ok(false) };
    let pod = facts.object::<Pod>(&row.ns, &row.name)?;
    let status = pod.and_then(|pod| pod.statuses().find(|it| it.name == OPERATOR));
    let started = status.and_then(|it| it.state.running.as_ref()?.started_at);
    Ok(time::older(facts, started, time::RECOVERY))
}

/// False for a tag that is not a known release, such as that of a development build.
fn is_in_release(kind: Kind, tag: &str) -> bool {
    let release = parse_version(tag).filter(|it| tag == format!("v{}", dotted(*it)) && rook_fields::covers(tag));
    let Some((release, firsts)) = release.zip(rook_fields::releases_of(kind.group, kind.kind)) else { return false };
    firsts.split_whitespace().all(|first| parse_version(first).is_some_and(|first| first <= release))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_is_required_from_its_first_release() {
        for (tag, expected) in [
            ("v1.18.9", false),
            ("v1.19.0", true),
            ("v1.20.6", true),
            ("v1.19.0-alpha.0", false),
            ("master", false),
            ("v2.0.0", false),
        ] {
            assert_eq!(is_in_release(kinds::NVMEOF_GATEWAY, tag), expected, "{tag}");
        }
        assert!(is_in_release(kinds::FILESYSTEM_MIRROR, "v1.13.0"));
    }
}
