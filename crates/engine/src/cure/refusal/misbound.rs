//! An account lacking a permission, and the binding that grants it to a same-named account in another namespace, as when a
//! chart was rendered without its namespace.

use super::bind;
use crate::check::{ObjectRef, Remedy, Text};
use crate::cluster::kube::namespaces::system_namespaces;
use crate::cluster::kube::refusal::Refusal;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{ClusterRoleBinding, RoleBinding, RoleRef, Subject};
use crate::say;

/// Roles for people, which no chart gives to its ServiceAccounts.
const USER_ROLES: &[&str] = &["cluster-admin", "admin", "edit", "view"];

/// A binding whose subject lives elsewhere.
#[derive(Clone)]
pub(crate) struct Binding {
    object: ObjectRef,
    role: RoleRef,
    account: String,
    /// Where the account is, and where the binding looks for it.
    is_in: String,
    bound_in: String,
}

/// The binding that was meant for the account of a refusal; none if there is none, or none may be read.
pub(crate) fn of(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<Option<Binding>, Gap> {
    // Every namespace has an account named default, so that name links nothing.
    if refusal.account == "default" || !system_namespaces(facts)?.contains(refusal.ns) {
        return Ok(None);
    }
    Ok(match refusal.place {
        Some(ns) => {
            let bindings = facts.list::<RoleBinding>(Some(ns), Select::all()).settled()?.unwrap_or_default();
            find(
                refusal,
                bindings.iter().map(|it| (ObjectRef::of::<RoleBinding>(&it.metadata), &it.role_ref, &it.subjects[..])),
            )
        }
        None => {
            let bindings = facts.list::<ClusterRoleBinding>(None, Select::all()).settled()?.unwrap_or_default();
            let each = bindings
                .iter()
                .map(|it| (ObjectRef::of::<ClusterRoleBinding>(&it.metadata), &it.role_ref, &it.subjects[..]));
            find(refusal, each)
        }
    })
}

/// None where some binding names the account itself: then it lacks this one right.
fn find<'b>(
    refusal: &Refusal<'_>,
    bindings: impl Iterator<Item = (ObjectRef, &'b RoleRef, &'b [Subject])>,
) -> Option<Binding> {
    let mut found = None;
    for (object, role, subjects) in bindings {
        for subject in subjects {
            if subject.kind != "ServiceAccount" || subject.name != refusal.account {
                continue;
            }
            if subject.namespace == refusal.ns {
                return None;
            }
            if USER_ROLES.contains(&role.name.as_str()) {
                continue;
            }
            found.get_or_insert_with(|| Binding {
                object: object.clone(),
                role: role.clone(),
                account: subject.name.clone(),
                is_in: refusal.ns.to_owned(),
                bound_in: subject.namespace.clone(),
            });
        }
    }
    found
}

impl Binding {
    pub fn told(&self) -> Text {
        say!(
            "{} grants the permission to ServiceAccount {}/{}, but the pod runs as {}/{}",
            self.object,
            self.bound_in,
            self.account,
            self.is_in,
            self.account
        )
    }

    /// Adds a binding. The existing one is never changed: a second cluster has accounts of the same names.
    pub fn remedy(&self) -> Remedy {
        let Self { object, role, account, is_in, .. } = self;
        let within = Some(object.namespace.as_str()).filter(|it| !it.is_empty());
        Remedy::guided(say!(
            "add a binding of that role for the ServiceAccount in {}, and likewise for the other roles of the chart. If Helm, kustomize or Argo CD creates them, render the chart with that namespace",
            is_in
        ))
        .step(bind(within, &format!("{}-{is_in}", object.name), (&role.kind, &role.name), (is_in, account)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kube::refusal::refusal;

    /// The commands for bindings of this role to the account in these namespaces.
    fn commands(role: &str, namespaces: &[&str]) -> Option<Vec<String>> {
        let text = r#"leases "x" is forbidden: User "system:serviceaccount:rook-ceph:manager" cannot get resource "leases" in API group "coordination.k8s.io" in the namespace "rook-ceph""#;
        let subject =
            |ns: &&str| [Subject { kind: "ServiceAccount".into(), name: "manager".into(), namespace: (*ns).into() }];
        let subjects: Vec<_> = namespaces.iter().map(subject).collect();
        let object = ObjectRef::new(crate::facts::kinds::ROLE_BINDING, "rook-ceph", "elect");
        let role = RoleRef { kind: "Role".into(), name: role.into() };
        Some(find(&refusal(text)?, subjects.iter().map(|it| (object.clone(), &role, &it[..])))?.remedy().commands())
    }

    #[test]
    fn a_binding_of_another_namespace_is_found_unless_one_fits() {
        assert_eq!(
            commands("leader", &["argocd"]).unwrap(),
            [
                "# this can loosen security: kubectl -n rook-ceph create rolebinding elect-rook-ceph --role=leader --serviceaccount=rook-ceph:manager"
            ]
        );
        assert_eq!(commands("leader", &["argocd", "rook-ceph"]), None);
        assert_eq!(commands("leader", &[]), None);
        assert_eq!(commands("admin", &["argocd"]), None);
    }
}
