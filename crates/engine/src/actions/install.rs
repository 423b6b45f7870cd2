//! Decides the conditions of steps that name how Rook was installed.

use crate::check::Remedy;
use crate::cluster::rook::operator::{operator, rook_version};
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Meta;
use crate::products::gitops::Owner;
use crate::shell::{Command, Install};

pub(super) fn decide(facts: &Facts<'_>, remedy: &mut Remedy) {
    let Ok(Some(install)) = read(&facts.fresh(), remedy) else { return };
    for at in (0..remedy.steps.len()).rev() {
        remedy.steps[at] = remedy.steps[at].clone().in_install(install, remedy.steps.get(at + 1));
    }
}

/// `None` if no step depends on it.
pub(super) fn read(facts: &Facts<'_>, remedy: &Remedy) -> Result<Option<Install>, Gap> {
    if !facts.has_cluster() || !remedy.steps.iter().any(Command::depends_on_install) {
        return Ok(None);
    }
    let (version, (operator, cluster)) =
        both(rook_version(facts), both(optional(operator(facts)), optional(facts.ceph_cluster())))?;
    // The operator and the cluster have a chart each.
    let by = [operator.flatten().map(|it| &it.metadata), cluster.map(|it| &it.metadata)].map(|it| is_of_helm(it?));
    let is_helm = by[0].filter(|_| by[0] == by[1]);
    Ok(Some(Install::of_cluster(is_helm, version.map(|(major, minor, _)| (major, minor)))))
}

/// `None` for another tool, which may render a chart, and for an object that was read without its marks.
fn is_of_helm(object: &Meta) -> Option<bool> {
    match Owner::of(object) {
        Some(owner) => owner.is_helm().then_some(true),
        None if object.uid.is_empty() || object.labels.contains_key("helm.sh/chart") => None,
        None if object.labels.get("app.kubernetes.io/managed-by").is_some_and(|it| it == "Helm") => None,
        None => Some(false),
    }
}
