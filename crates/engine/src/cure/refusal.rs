//! Requests the API server denies to a service account, and how to grant the permission.

pub(crate) mod misbound;
mod roles;
pub(crate) mod unbound;

use roles::Role;
use serde_json::json;

use crate::action::{Mutation, Object, Upgrade};
use crate::check::{Remedy, Text};
use crate::cluster::kube::refusal::{Refusal, granted, refusal};
use crate::facts::{Cluster, Facts, Gap, Kind, Log, LogLine, Settled};
use crate::hazard::Hazard;
use crate::objects::kube::Deployment;
use crate::say;
use crate::shell::Command;

/// The newest refusal in a log, unless RBAC now allows that request.
pub(crate) fn newest<'l>(facts: &Facts<'_>, log: &'l Log) -> Result<Option<(&'l LogLine, Refusal<'l>)>, Gap> {
    let Some((line, denied)) = log.lines.iter().rev().find_map(|line| Some((line, refusal(&line.text)?))) else {
        return Ok(None);
    };
    Ok((!granted::is_granted(facts, &denied)?).then_some((line, denied)))
}

impl<'t> Refusal<'t> {
    /// The refusal that a ServiceAccount would get for this request in the namespace `place`.
    pub fn of((ns, account): (&'t str, &'t str), verb: &'t str, kind: Kind, place: &'t str) -> Self {
        Self { ns, account, verb, resource: kind.plural, group: kind.group, place: Some(place) }
    }

    pub fn what(&self) -> String {
        let dot = if self.group.is_empty() { "" } else { "." };
        format!("{} {}{dot}{}", self.verb, self.resource, self.group)
    }

    /// `ServiceAccount rook-ceph/x may not get nodes at the cluster scope: its roles lack that right`
    pub fn words(&self) -> Text {
        let account = format!("{}/{}", self.ns, self.account);
        match self.place {
            Some(place) => {
                say!("ServiceAccount {} cannot {} in {}: its roles lack that permission", account, self.what(), place)
            }
            None => {
                say!(
                    "ServiceAccount {} cannot {} at the cluster scope: its roles lack that permission",
                    account,
                    self.what()
                )
            }
        }
    }

    /// Namespace and name of the account that lacks it.
    pub fn who(&self) -> (&'t str, &'t str) {
        (self.ns, self.account)
    }

    /// Whether a program works without it: one that may list but not watch lists again and again.
    pub fn is_of_watch(&self) -> bool {
        self.verb == "watch"
    }

    /// Whether a program that lacks this does nothing at all: without its lease it waits to become the leader.
    pub fn is_of_lease(&self) -> bool {
        self.resource == "leases"
    }

    /// Whether the account is that of a driver that the ceph-csi-operator deploys for Rook, and has a role.
    pub fn is_of_csi_operator(&self, facts: &Facts<'_>) -> Result<bool, Gap> {
        let is_of_driver =
            self.account.ends_with("plugin-sa") && self.manifest(facts.cluster()?) == Some("csi-operator.yaml");
        Ok(is_of_driver && roles::lacking(facts, self)?.is_some_and(|role| role.is_bound))
    }

    /// Whether it is known which role lacks it.
    pub fn is_of_known_role(&self, facts: &Facts<'_>) -> Result<bool, Gap> {
        Ok(roles::lacking(facts, self)?.is_some())
    }

    /// The release brings the roles. An upgrade of images alone leaves those of before.
    pub fn remedy(&self, facts: &Facts<'_>) -> Result<Remedy, Gap> {
        if let Some(binding) = misbound::of(facts, self)? {
            return Ok(binding.remedy());
        }
        if let Some((_, remedy)) = unbound::of(facts, self)? {
            return Ok(remedy);
        }
        let role = roles::lacking(facts, self)?;
        let named = role.as_ref().map(|role| format!("{} {}", role.kind, role.name));
        let cluster = facts.cluster()?;
        let remedy = match (self.manifest(cluster), named) {
            (Some(manifest), named) => of_rook(facts, cluster, manifest, named)?,
            (None, Some(named)) => Remedy::proved(say!(
                "add this permission to {}: apply the full manifest or chart of the running version, not just its images, or add only this rule with the last commands. Whatever is waiting for it continues automatically. Use your own copy of the manifests, or your Helm values: the stock ones reset your settings",
                named
            )),
            (None, None) => Remedy::proved(say!(
                "apply the full manifest or chart of the running version, not just its images: it contains the roles for {}. Or grant only this permission with the last commands. Whatever is waiting for it continues automatically. Use your own copy of the manifests, or your Helm values: the stock ones reset your settings",
                self.account
            )),
        };
        let Some(role) = role.filter(|role| role.is_bound) else {
            return Ok(remedy.steps(self.grants()));
        };
        let reapply = remedy.steps.first().cloned();
        let rule = self.rule_for(&role);
        Ok(match reapply {
            Some(all) => Remedy::proved(remedy.summary)
                .step(all.when("to reapply the manifest"))
                .step(rule.when("to add only this rule")),
            None => remedy.step(rule),
        })
    }

    /// The manifest of a Rook release that holds the roles of this account, if it is one of Rook's.
    fn manifest(&self, cluster: &Cluster) -> Option<&'static str> {
        let is_near = !cluster.without_rook && [&cluster.ns, &cluster.operator_ns].iter().any(|ns| *ns == self.ns);
        match self.account {
            account if is_near && account.starts_with("ceph-csi-") => Some("csi-operator.yaml"),
            account if is_near && account.starts_with("rook-") => Some("common.yaml"),
            _ => None,
        }
    }

    /// Adds the rule to a role that is there.
    fn rule_for(&self, role: &Role) -> Command {
        let verbs = self.verbs().split(',').map(|verb| format!("\"{verb}\"")).collect::<Vec<_>>().join(",");
        let within = match self.place {
            Some(place) if role.kind == "Role" => format!("-n {place} "),
            _ => String::new(),
        };
        let rule = format!(r#"{{"apiGroups":["{}"],"resources":["{}"],"verbs":[{verbs}]}}"#, self.group, self.resource);
        let patch = format!(r#"[{{"op":"add","path":"/rules/-","value":{rule}}}]"#);
        Command::changes(format!(
            "kubectl {within}patch {} {} --type=json -p '{patch}'",
            role.kind.to_lowercase(),
            role.name
        ))
        .with_hazard(Hazard::LoosenSecurity)
    }

    /// Get usually comes with list and watch; a lease is also created and renewed.
    fn verbs(&self) -> &str {
        match self.verb {
            _ if self.is_of_lease() => "get,list,watch,create,update,patch,delete",
            "get" | "list" | "watch" => "get,list,watch",
            verb => verb,
        }
    }

    /// A role of its own with this right and its binding: no manifest takes it back.
    fn grants(&self) -> [Command; 2] {
        let Self { account, resource, group, place, .. } = self;
        let verbs = self.verbs();
        let dot = if group.is_empty() { "" } else { "." };
        let name = format!("{account}-{}", resource.replace('/', "-"));
        let (kind, within) = match place {
            Some(place) => ("Role", format!("-n {place} ")),
            None => ("ClusterRole", String::new()),
        };
        let create = format!(
            "kubectl {within}create {} {name} --verb={verbs} --resource={resource}{dot}{group}",
            kind.to_lowercase()
        );
        [Command::changes(create).with_hazard(Hazard::LoosenSecurity), bind(*place, &name, (kind, &name), self.who())]
    }
}

/// Binds a role, by kind and name, to a ServiceAccount: in one namespace, or else in all.
pub(crate) fn bind(
    within: Option<&str>,
    name: &str,
    (role_kind, role): (&str, &str),
    (ns, account): (&str, &str),
) -> Command {
    let (kind, metadata) = match within {
        Some(within) => ("RoleBinding", json!({"name": name, "namespace": within})),
        None => ("ClusterRoleBinding", json!({"name": name})),
    };
    let whole = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1", "kind": kind, "metadata": metadata,
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": role_kind, "name": role},
        "subjects": [{"kind": "ServiceAccount", "name": account, "namespace": ns}],
    });
    Mutation::Create(Object::new(kind, within.unwrap_or_default(), name), whole).into()
}

/// The release of Rook brings the role, in this manifest.
fn of_rook(facts: &Facts<'_>, cluster: &Cluster, manifest: &str, role: Option<String>) -> Result<Remedy, Gap> {
    let operators = facts.operators().settled()?.unwrap_or_default();
    let operator = operators.iter().find(|it| it.metadata.namespace == cluster.operator_ns);
    let version = operator.and_then(Deployment::image_tag);
    let release = version.unwrap_or("<release>");
    let remedy = Remedy::proved(match role {
        Some(role) => say!(
            "add this permission to {}: reapply {} from Rook {}, which includes it (with Helm, upgrade the chart to that version), or add only this rule with the last commands. Whatever is waiting for it continues automatically",
            role,
            manifest,
            release
        ),
        None => say!(
            "reapply {} from Rook {}, which contains the roles (with Helm, upgrade the chart to that version); or grant only this permission with the last commands. Whatever is waiting for it continues automatically",
            manifest,
            release
        ),
    });
    let chart = operator.and_then(|it| it.metadata.annotations.get("meta.helm.sh/release-name"));
    let upgrade = version.map(str::to_owned).map(|version| {
        let Cluster { ns, operator_ns, .. } = cluster.clone();
        match chart {
            Some(release) => Upgrade::OperatorChart { release: release.clone(), ns: operator_ns, version },
            None => Upgrade::Manifest { file: manifest.into(), version, ns, operator_ns },
        }
    });
    Ok(remedy.steps(upgrade.map(|it| Command::from(Mutation::Upgrade(it)))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_names_who_may_not_do_what() {
        let user = r#"is forbidden: User "system:serviceaccount:rook-ceph:csi-sa" cannot"#;
        for (text, expected) in [
            (
                format!(r#"nodes "w3" {user} get resource "nodes" in API group "" at the cluster scope"#),
                Some((
                    "get nodes at the cluster scope",
                    "kubectl create clusterrole csi-sa-nodes --verb=get,list,watch --resource=nodes",
                )),
            ),
            (
                format!(r#"x {user} delete resource "leases" in API group "coordination.k8s.io" in the namespace "a""#),
                Some((
                    "delete leases.coordination.k8s.io in a",
                    "kubectl -n a create role csi-sa-leases --verb=get,list,watch,create,update,patch,delete --resource=leases.coordination.k8s.io",
                )),
            ),
            (
                r#"{"error":"User \"system:serviceaccount:a:b\" cannot get resource \"pods\" in API group \"\" at the cluster scope"}"#.to_owned(),
                Some(("get pods at the cluster scope", "kubectl create clusterrole b-pods --verb=get,list,watch --resource=pods")),
            ),
            (r#"pods "x" is forbidden: violates PodSecurity "baseline:latest""#.to_owned(), None),
            (format!(r#"x {user} get resource "a;b" in API group "" at the cluster scope"#), None),
        ] {
            let found = refusal(&text).map(|it| (it.words().english(), it.grants()));
            assert_eq!(found.is_some(), expected.is_some(), "{text}");
            if let (Some((words, [role, _])), Some((what, command))) = (found, expected) {
                assert!(words.contains(what) && role.text == command, "{words}\n{role:?}");
            }
        }
    }
}
