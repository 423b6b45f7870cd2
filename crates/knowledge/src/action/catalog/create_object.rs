use super::recreate_storage_class::is_ceph_provisioner;
use super::*;
use crate::action::NETWORK_ROLES;

action! {
    /// Creates a ServiceAccount, a missing StorageClass of Ceph, one of Rook's Services, a NAD, or a binding of a role of Rook, ceph-csi or the network to their accounts. An object
    /// that exists is not changed.
    ///
    /// **Reach.** A binding grants the permissions of its role.
    ///
    /// **Undo.** Delete the object.
    cured: Some("service-account-deleted"),
    examples: [
        Mutation::Create(Object::new("serviceaccount", NS, "rook-ceph-osd"), json!({"kind": "ServiceAccount"})),
        Mutation::Create(Object::new("serviceaccount", NS, OPERATOR_ACCOUNT), json!({"kind": "ServiceAccount"})),
    ],
}

const OPERATOR_ACCOUNT: &str = "rook-ceph-system";

fn terms(write: &Mutation, _: bool) -> Option<Terms> {
    let Mutation::Create(object, whole) = write else { return None };
    let is_of_rook = |named: &Value| named["name"].as_str().is_some_and(|name| name.starts_with("rook-"));
    let is_of_csi = |named: &Value| named["name"].as_str().is_some_and(|name| name.starts_with("ceph-csi-"));
    if object.kind == Kind::NetworkAttachment {
        return Some(Terms::applied(false));
    }
    let terms = match object.resource()? {
        Resource::ServiceAccount => Some(Terms::applied(object.name.starts_with("rook-"))),
        Resource::StorageClass => {
            let is_of_ceph = is_ceph_provisioner(whole["provisioner"].as_str()?);
            // An annotation could make it the default class.
            (is_of_ceph && whole["metadata"].get("annotations").is_none()).then(|| Terms::applied(false))
        }
        Resource::Service => object.name.starts_with("rook-").then(|| Terms::applied(true)),
        Resource::RoleBinding | Resource::ClusterRoleBinding => {
            let mut named = whole["subjects"].as_array()?.iter().chain([&whole["roleRef"]]);
            let is_own = |(account, role): &(&str, &str)| {
                whole["roleRef"]["name"] == *role
                    && whole["subjects"][0]["name"] == *account
                    && whole["subjects"][1].is_null()
            };
            (NETWORK_ROLES.iter().any(is_own) || named.clone().all(|it| is_of_rook(it) || is_of_csi(it)))
                .then(|| Terms::applied(named.all(is_of_rook)))
        }
        _ => None,
    }?;
    let mut accounts = whole["subjects"].as_array().into_iter().flatten().filter_map(|it| it["name"].as_str());
    let unblocks_operator = object.name == OPERATOR_ACCOUNT || accounts.any(|it| it == OPERATOR_ACCOUNT);
    Some(terms.requiring(unblocks_operator.then_some(Precondition::OperatorCanStart)))
}
