//! The role that was written for a denied ServiceAccount, allows the request, and is not bound to it.

use super::bind;
use crate::check::{ObjectRef, Remedy, Text};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::kube::refusal::Refusal;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::{ClusterRole, ClusterRoleBinding, Role, RoleBinding, RoleRule, ServiceAccount, Subject};
use crate::say;

/// The roles that Rook's chart binds to a ServiceAccount, beside the role of the account's own name.
const ROOK_ROLES: &[(&str, &[&str])] = &[
    (
        "rook-ceph-system",
        &["rook-ceph-cluster-mgmt", "rook-ceph-global", "rook-ceph-object-bucket", "rook-ceph-monitoring"],
    ),
    ("rook-ceph-mgr", &["rook-ceph-mgr-cluster", "rook-ceph-mgr-system", "rook-ceph-monitoring-mgr"]),
];
/// The ceph-csi-operator's charts name a role by the start of its account's name and one of these.
const CSI_SUFFIXES: [&str; 5] = ["-cr", "-r", "-manager-role", "-leader-election-role", "-metrics-auth-role"];

/// The cause and its remedy. `None` if no single role fits, or something could not be read.
pub(crate) fn of(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<Option<(Text, Remedy)>, Gap> {
    Ok(optional(find(&facts.fresh(), refusal))?.flatten())
}

fn find(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<Option<(Text, Remedy)>, Gap> {
    let (ns, (home, account)) = (refusal.place.unwrap_or(refusal.ns), refusal.who());
    let system = system_namespaces(facts)?;
    if !system.contains(home) {
        return Ok(None);
    }
    let ns = if system.contains(ns) { ns } else { home };
    let roles = if refusal.place == Some(ns) { facts.list::<Role>(Some(ns), Select::all()) } else { Ok(&[][..]) };
    let roles = both(roles, facts.list::<ClusterRole>(None, Select::all()));
    let local = |ns: &str| facts.list::<RoleBinding>(Some(ns), Select::all());
    let local = both(local(ns), local(&facts.cluster()?.ns));
    let ((roles, cluster_roles), ((here, of_cluster), global)) =
        both(roles, both(local, facts.list::<ClusterRoleBinding>(None, Select::all())))?;
    let local = here.iter().chain(of_cluster.iter().filter(|it| it.metadata.namespace != ns));
    let local = local.map(|it| (ObjectRef::of::<RoleBinding>(&it.metadata), &it.role_ref, &it.subjects[..]));
    let global =
        global.iter().map(|it| (ObjectRef::of::<ClusterRoleBinding>(&it.metadata), &it.role_ref, &it.subjects[..]));
    let bindings: Vec<_> = local.chain(global).collect();

    let roles = roles.iter().map(|it| (ObjectRef::of::<Role>(&it.metadata), &it.rules));
    let roles = roles.chain(cluster_roles.iter().map(|it| (ObjectRef::of::<ClusterRole>(&it.metadata), &it.rules)));
    let allows = |rule: &RoleRule| rule.allows(refusal.verb, refusal.group, refusal.resource);
    let mut unbound = Vec::new();
    for (role, _) in roles.filter(|(role, rules)| is_of_chart(&role.name, rules, account) && rules.iter().any(allows)) {
        let own = bindings.iter().filter(|(binding, it, _)| {
            (&it.kind, &it.name) == (&role.kind, &role.name)
                && (role.namespace.is_empty() || binding.namespace == role.namespace)
        });
        match own.collect::<Vec<_>>()[..] {
            [] => unbound.push((role, None)),
            [(binding, _, subjects)] if !is_in_use(facts, &role.name, subjects, refusal)? => {
                unbound.push((role, Some((binding, *subjects))))
            }
            _ => {}
        }
    }
    let [(role, binding)] = &unbound[..] else { return Ok(None) };
    let (problem, name) = match binding {
        None => (say!("no binding grants {}", role), binding_name(&role.name)),
        Some((binding, [])) => (say!("{} has no subjects", binding), format!("{}-{account}", binding.name)),
        Some((binding, [subject, ..])) => (
            say!("the subjects of {} name {}/{} instead", binding, subject.namespace, subject.name),
            format!("{}-{account}", binding.name),
        ),
    };
    let cause = say!("ServiceAccount {}/{} cannot {}: {}", home, account, refusal.what(), problem);
    // Rook also binds ClusterRoles in one namespace only. The ceph-csi-operator binds those that end in `-cr` everywhere.
    let is_enough_here = refusal.place == Some(ns) && !role.name.ends_with("-cr");
    let is_local = binding.map_or(is_enough_here, |(it, _)| !it.namespace.is_empty());
    let command = bind(is_local.then_some(ns), &name, (&role.kind, &role.name), refusal.who());
    let remedy = Remedy::proved(say!("bind {} to the ServiceAccount again, also in the manifest or chart", role));
    Ok(Some((cause, remedy.step(command))))
}

/// Whether a chart has this role for this account. No chart has a wildcard.
fn is_of_chart(role: &str, rules: &[RoleRule], account: &str) -> bool {
    let is_named = role == account
        || ROOK_ROLES.iter().any(|(of, roles)| *of == account && roles.contains(&role))
        || CSI_SUFFIXES.iter().filter_map(|it| role.strip_suffix(it)).any(|start| account.starts_with(start));
    is_named && !rules.iter().flat_map(|it| [&it.api_groups, &it.resources, &it.verbs]).flatten().any(|it| it == "*")
}

/// False for a binding without subjects, or whose one subject stands in the place of the denied ServiceAccount: the role has
/// that account's name, or the subject is a misspelling of it.
fn is_in_use(facts: &Facts<'_>, role: &str, subjects: &[Subject], refusal: &Refusal<'_>) -> Result<bool, Gap> {
    let [subject] = subjects else { return Ok(!subjects.is_empty()) };
    if subject.kind != kinds::SERVICE_ACCOUNT.kind || subject.namespace != refusal.ns || subject.name == refusal.account
    {
        return Ok(true);
    }
    let is_own_role = stem(role) == stem(refusal.account);
    let is_typo = strsim::damerau_levenshtein(&subject.name, refusal.account) <= 2;
    Ok(!is_own_role && (!is_typo || facts.object::<ServiceAccount>(refusal.ns, &subject.name)?.is_some()))
}

/// A name without the suffix for its kind.
fn stem(name: &str) -> &str {
    ["-sa", "-cr", "-r", "-role"].iter().find_map(|it| name.strip_suffix(it)).unwrap_or(name)
}

/// The name that the charts of Rook and the ceph-csi-operator give the binding of a role, so that they can adopt it.
fn binding_name(role: &str) -> String {
    match role.rsplit('-').next() {
        Some("r" | "cr") => format!("{role}b"),
        Some("role") => format!("{role}binding"),
        _ => role.to_owned(),
    }
}
