//! The role a permission belongs in: one the account has, or else the one its product creates for it.

use crate::action::NETWORK_ROLES;
use crate::cluster::kube::refusal::Refusal;
use crate::facts::{Facts, Gap, Select, Settled};
use crate::objects::kube::{ClusterRoleBinding, RoleBinding, RoleRef, Subject};

/// The ClusterRole of an account, and its Role in its own namespace, as the manifests and charts of the products name them.
const OF_PRODUCTS: &[(&str, &str, &str)] = &[
    ("rook-csi-rbd-provisioner-sa", "rbd-external-provisioner-runner", "rbd-external-provisioner-cfg"),
    ("rook-csi-cephfs-provisioner-sa", "cephfs-external-provisioner-runner", "cephfs-external-provisioner-cfg"),
    ("rook-csi-rbd-plugin-sa", "rbd-csi-nodeplugin", ""),
    ("rook-csi-cephfs-plugin-sa", "cephfs-csi-nodeplugin", ""),
    ("rook-ceph-system", "rook-ceph-global", "rook-ceph-system"),
];

/// A role that lacks a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Role {
    pub kind: String,
    pub name: String,
    /// Whether a binding gives it to the account; else only its name is known.
    pub is_bound: bool,
}

/// None where several might be meant, or none is known.
pub(super) fn lacking(facts: &Facts<'_>, refusal: &Refusal<'_>) -> Result<Option<Role>, Gap> {
    let known = OF_PRODUCTS.iter().find(|(account, ..)| *account == refusal.account);
    let of_network = NETWORK_ROLES.iter().find(|(account, _)| *account == refusal.account).map_or("", |(_, role)| role);
    let (everywhere, here) = known.map_or((of_network, ""), |(_, everywhere, here)| (*everywhere, *here));
    if let Some(ns) = refusal.place {
        let bindings = facts.list::<RoleBinding>(Some(ns), Select::all()).settled()?.unwrap_or_default();
        let bound = bound(refusal, bindings.iter().map(|it| (&it.subjects[..], &it.role_ref)));
        if !bound.is_empty() {
            return Ok(one_of(&bound, here));
        }
        if ns == refusal.ns && !here.is_empty() {
            return Ok(Some(Role { kind: "Role".to_owned(), name: here.to_owned(), is_bound: false }));
        }
    }
    let bindings = facts.list::<ClusterRoleBinding>(None, Select::all()).settled()?.unwrap_or_default();
    let bound = bound(refusal, bindings.iter().map(|it| (&it.subjects[..], &it.role_ref)));
    if !bound.is_empty() || everywhere.is_empty() {
        return Ok(one_of(&bound, everywhere));
    }
    Ok(Some(Role { kind: "ClusterRole".to_owned(), name: everywhere.to_owned(), is_bound: false }))
}

/// The roles that the account has by these bindings.
fn bound<'b>(refusal: &Refusal<'_>, bindings: impl Iterator<Item = (&'b [Subject], &'b RoleRef)>) -> Vec<&'b RoleRef> {
    let is_it = |it: &Subject| it.kind == "ServiceAccount" && it.name == refusal.account && it.namespace == refusal.ns;
    bindings.filter(|(subjects, _)| subjects.iter().any(is_it)).map(|(_, role)| role).collect()
}

/// The only one, or the one that has this name.
fn one_of(bound: &[&RoleRef], known: &str) -> Option<Role> {
    let role = match bound {
        [one] => one,
        several => several.iter().find(|role| role.name == known)?,
    };
    Some(Role { kind: role.kind.clone(), name: role.name.clone(), is_bound: true })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::kube::refusal::refusal;

    #[test]
    fn a_right_belongs_into_the_role_that_the_account_has() {
        let text = r#"User "system:serviceaccount:kube-system:ovn" cannot list resource "ippools" in API group "kubeovn.io" at the cluster scope"#;
        let refusal = refusal(text).unwrap();
        let subject = |name: &str, ns: &str| {
            vec![Subject { kind: "ServiceAccount".into(), name: name.into(), namespace: ns.into() }]
        };
        let role = |name: &str| RoleRef { kind: "ClusterRole".into(), name: name.into() };
        let (ours, other) = (subject("ovn", "kube-system"), subject("ovn", "a"));
        let (one, two, known) = (role("one"), role("two"), role("system:ovn"));
        let chosen = |bindings: &[(&Vec<Subject>, &RoleRef)]| {
            let bindings: Vec<(&[Subject], &RoleRef)> = bindings.iter().map(|(who, role)| (&who[..], *role)).collect();
            one_of(&bound(&refusal, bindings.into_iter()), "system:ovn").map(|role| role.name)
        };
        assert_eq!(chosen(&[(&other, &two), (&ours, &one)]).as_deref(), Some("one"));
        assert_eq!(chosen(&[(&ours, &two), (&ours, &known)]).as_deref(), Some("system:ovn"));
        assert_eq!(chosen(&[(&ours, &two), (&ours, &one)]), None, "either may be meant");
        assert_eq!(chosen(&[(&other, &two)]), None);
    }
}
