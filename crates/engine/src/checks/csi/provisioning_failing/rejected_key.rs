//! A rejected key in a Secret that Rook does not manage, and that no restart of the operator rewrites.

use std::collections::BTreeSet;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::provisioning_failing::Waiting;
use crate::checks::csi::secret_reference_broken::parameter;
use crate::cure::commands::ceph_command;
use crate::facts::Cluster;
use crate::objects::kube::StorageClass;
use crate::say;
use crate::shell::{Command, quoted};

/// Names the Secret, if all the PVCs use the same one and it is not Rook's.
pub(crate) fn explain(cluster: &Cluster, group: &[Waiting<'_>], finding: Finding) -> Finding {
    let secret =
        |class| (parameter(class, "provisioner-secret-namespace"), parameter(class, "provisioner-secret-name"));
    let Some(class) = group.first().map(|waiting| waiting.class) else { return finding };
    let (ns, name) = secret(class);
    let secrets: BTreeSet<_> = group.iter().map(|waiting| secret(waiting.class)).collect();
    // `${pvc.namespace}` and the like stand for another Secret in each PVC.
    let is_literal = [ns, name].iter().all(|it| !it.is_empty() && !it.contains('$'));
    if secrets.len() > 1 || !is_literal || name.starts_with("rook-csi-") || cluster.external || cluster.without_rook {
        return finding;
    }
    let summary = say!(
        "PVCs of {} cannot be provisioned: Ceph rejects the user or key in Secret {}/{}",
        class.provisioner,
        ns,
        name
    );
    // CephFS took adminKey before ceph-csi 3.14, and the Secret is not read.
    let field = if class.provisioner.ends_with("rbd.csi.ceph.com") { "userKey" } else { "<field>" };
    let write = format!(
        r#"{} | sed 's/.*/{{"stringData":{{"{field}":"&"}}}}/' | kubectl -n {} patch secret {} --patch-file /dev/stdin"#,
        ceph_command(cluster, "auth get-key client.<user>"),
        quoted(ns),
        quoted(name)
    );
    let remedy = Remedy::proved(say!(
        "put the key of the Secret's Ceph user into it: Rook does not manage this Secret. Pending PVCs are then retried automatically. The user in the Secret must not have the prefix client"
    ))
    .step(Command::changes(write).when("with the user that the Secret names"));
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let named = Evidence::field(&object, "parameters[csi.storage.k8s.io/provisioner-secret-name]", name);
    finding.explained(summary, remedy).evidence([named])
}
