//! Whether RBAC allows a request that was denied. The denial stays in the log after the binding or role was repaired.

use super::Refusal;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{ClusterRole, ClusterRoleBinding, Role, RoleBinding, RoleRef, RoleRule, Subject};

/// False if the roles or bindings cannot be read.
pub(crate) fn is_granted(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<bool, Gap> {
    Ok(optional(find(&facts.fresh(), refusal))? == Some(true))
}

/// Unknown if a role or binding that could grant it was not read.
pub(crate) fn is_denied(facts: &Facts<'_>, request: &Refusal<'_>) -> Result<bool, Gap> {
    let facts = facts.fresh();
    if find(&facts, request)? {
        return Ok(false);
    }
    facts.flaws().pop().map_or(Ok(true), |it| Err(Gap::Unknown(it)))
}

/// Whether the subject of a binding is this ServiceAccount, or a group of it.
fn includes(subject: &Subject, (ns, account): (&str, &str)) -> bool {
    match subject.kind.as_str() {
        "Group" => ["system:authenticated", "system:serviceaccounts", &format!("system:serviceaccounts:{ns}")]
            .contains(&subject.name.as_str()),
        "User" => subject.name == format!("system:serviceaccount:{ns}:{account}"),
        kind => kind == kinds::SERVICE_ACCOUNT.kind && subject.namespace == ns && subject.name == account,
    }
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
    let allows = |rules: &[RoleRule]| rules.iter().any(|it| it.allows(refusal.verb, refusal.group, refusal.resource));
    let grants = |role: &RoleRef| match role.kind.as_str() {
        "Role" => roles.iter().any(|it| it.metadata.name == role.name && allows(&it.rules)),
        _ => cluster_roles.iter().any(|it| it.metadata.name == role.name && allows(&it.rules)),
    };
    let all = cluster_bindings.iter().map(|it| (&it.subjects, &it.role_ref));
    let mut all = all.chain(bindings.iter().map(|it| (&it.subjects, &it.role_ref)));
    Ok(all.any(|(subjects, role)| subjects.iter().any(|it| includes(it, refusal.who())) && grants(role)))
}
