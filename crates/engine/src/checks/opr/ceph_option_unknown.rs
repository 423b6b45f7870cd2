use serde_json::json;

use crate::action::{Mutation, Object};
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::facts::{Facts, Gap};
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::products::ceph_options::{Unlisted, normalized, unlisted};
use crate::products::version::image_version;
use crate::{check, say};

check! {
    /// # What it finds
    /// The CephCluster's cephConfig sets an option that Ceph does not have.
    ///
    /// # What it looks at
    /// The keys in `spec.cephConfig` of the CephCluster that are neither options of Ceph 18 or 20, nor in `ceph config dump`.
    /// Options of the mgr's modules are not checked.
    ///
    /// # Why it matters
    /// The setting has no effect, and the operator fails at it in every reconcile. No later change of the CephCluster is
    /// completed, and no upgrade.
    ///
    /// # Confirm by hand
    /// `ceph config help <option>` in the toolbox.
    ///
    /// # Fix
    /// Correct the name, or remove the key.
    ///
    /// # References
    /// Rook: CRDs/Cluster/ceph-cluster-crd, "Ceph Config"; pkg/operator/ceph/config/monstore.go.
    "OPR018" "ceph-option-unknown" Opr,
    needs: [Discovery, CephClusters],
    breaks: Existence,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, mut findings) = (facts.ceph_cluster()?, Vec::new());
    let version = image_version(&cluster.spec.ceph_version.image);
    for (section, options) in cluster.spec.all["cephConfig"].as_object().into_iter().flatten() {
        for name in options.as_object().into_iter().flat_map(|it| it.keys()) {
            let Some(why) = unlisted(name, version) else { continue };
            // The table lacks some versions, and an unknown option would have failed the reconcile.
            if why == Unlisted::Unknown && cluster.status.phase != "Progressing" {
                continue;
            }
            if facts.ceph_options()?.iter().all(|it| it.name != normalized(name)) {
                findings.push(finding(cluster, section, name, why));
            }
        }
    }
    Ok(Answered::judged(findings))
}

fn finding(cluster: &CephCluster, section: &str, name: &str, why: Unlisted) -> Finding {
    let (object, field) = (ObjectRef::of::<CephCluster>(&cluster.metadata), format!("spec.cephConfig.{section}"));
    let pointer = |name: &str| format!("/spec/cephConfig/{}/{name}", section.replace('/', "~1"));
    let (advice, patch) = match why {
        Unlisted::TypoOf(meant) if cluster.spec.all["cephConfig"][section].get(meant).is_none() => (
            say!("correct its name to {}", meant),
            json!([{"op": "move", "from": pointer(name), "path": pointer(meant)}]),
        ),
        _ => (say!("remove {}", name), json!([{"op": "remove", "path": pointer(name)}])),
    };
    let patch = Mutation::Edit(Object::new("cephcluster", &object.namespace, &object.name), Edit::JsonPatch(patch));
    let evidence = [Evidence::field(&object, &field, name), Evidence::ceph("config dump", format!("no {name}"))];
    let summary = say!("Ceph has no option {}, which the CephCluster sets in {}", name, field);
    let finding = Finding::warning(object, summary, Remedy::proved(advice).step(patch.into()))
        .detail(format!("{section}.{name}"))
        .evidence(evidence);
    if why == Unlisted::Unknown { finding.inferred() } else { finding }
}
