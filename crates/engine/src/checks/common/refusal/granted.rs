//! Whether RBAC allows a request that was denied. The denial stays in the log after the binding or role was repaired.

use super::Refusal;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{ClusterRole, ClusterRoleBinding, Role, RoleBinding, RoleRef, RoleRule, Subject};

/// False if the roles or bindings cannot be read.
pub(crate) fn is_granted(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<bool, Gap> {
    Ok(optional(find(&facts.fresh(), refusal))? == Some(true))
}

fn find(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<bool, Gap> {
    let global =
        both(facts.list::<ClusterRoleBinding>(None, Select::all()), facts.list::<ClusterRole>(None, Select::all()));
    // Bindings in the namespaces of applications are not read.
    let cluster = facts.cluster()?;
    let local = match refusal.place.filter(|ns| [cluster.ns.as_str(), &cluster.operator_ns].contains(ns)) {
        Some(ns) => {
            both(facts.list::<RoleBinding>(Some(ns), Select::all()), facts.list::<Role>(Some(ns), Select::all()))
        }
        None => Ok((&[][..], &[][..])),
    };
    let ((cluster_bindings, cluster_roles), (bindings, roles)) = both(global, local)?;
    let is_denied =
        |it: &Subject| it.kind == kinds::SERVICE_ACCOUNT.kind && (&*it.namespace, &*it.name) == refusal.who();
    let allows = |rules: &[RoleRule]| rules.iter().any(|it| it.allows(refusal.verb, refusal.group, refusal.resource));
    let grants = |role: &RoleRef| match role.kind.as_str() {
        "Role" => roles.iter().any(|it| it.metadata.name == role.name && allows(&it.rules)),
        _ => cluster_roles.iter().any(|it| it.metadata.name == role.name && allows(&it.rules)),
    };
    let all = cluster_bindings.iter().map(|it| (&it.subjects, &it.role_ref));
    let mut all = all.chain(bindings.iter().map(|it| (&it.subjects, &it.role_ref)));
    Ok(all.any(|(subjects, role)| subjects.iter().any(is_denied) && grants(role)))
}
