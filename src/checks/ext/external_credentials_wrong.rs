use std::collections::BTreeMap;

use super::{EXPORT, external, import_again, is_refusal};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::errors::Cause;
use crate::checks::csi::events::refused_claims;
use crate::checks::csi::secret_reference_broken::parameter;
use crate::checks::csi::{Version, rook_version};
use crate::facts::{Facts, Gap, Settled, Unknown, Why, both};
use crate::objects::kube::{Event, StorageClass};
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it looks at
    /// Of an external cluster: whether Ceph refuses the operator's user, in the answer of `ceph status` and in
    /// `status.ceph.details.error` alike; and ProvisioningFailed events of the last fifteen minutes, of claims
    /// that are Pending, in which Ceph refuses CSI's user (`rados: ret=-13`, `ret=-1`). No Secret is read. A wrong
    /// `fsid` in Secret `rook-ceph-mon` looks like a refused key and is only seen by comparing it.
    ///
    /// # Why it matters
    /// The keys are copies. They grow stale when the provider rotates them, recreates its cluster, or when an
    /// upgrade of Rook asks for capabilities that its users have not: the provider must then run the script
    /// with `--upgrade`. With Rook 1.18.0 and 1.18.1 a second run of the import wrote the key of the CephFS user
    /// into the Secrets of RBD.
    ///
    /// # Confirm by hand
    /// At the provider `ceph auth ls | grep -A4 -e client.healthchecker -e client.csi`, and compare with
    /// `kubectl -n <ns> get secret rook-csi-rbd-node -o jsonpath='{.data.userID}' | base64 -d`.
    ///
    /// # Fix
    /// At the provider run `create-external-cluster-resources.py` of the installed Rook release again, with the
    /// same flags (ConfigMap `external-cluster-user-command`) and `--upgrade`: that adds capabilities. A key that has
    /// changed must be written into its Secret.
    ///
    /// # References
    /// Rook: CRDs/Cluster/external-cluster, Upgrade; rook release notes 1.18.2 (import script).
    "EXT003" "external-credentials-wrong" Ext,
    needs: [Discovery, CephClusters, CephStatus, ProvisionEvents, Claims, StorageClasses, Operators],
    breaks: Credentials,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = external(facts)?;
    let (mut refused, version) = both(refused_claims(facts), rook_version(facts))?;
    let (mut findings, mut blind) = (Vec::new(), Vec::new());
    if let Err(unknown) = facts.ceph_status().settled()? {
        let error = cluster.status.ceph.details.get("error").map(|error| error.message.as_str());
        match error.filter(|error| is_refusal(error) && refuses(&unknown)) {
            Some(error) => findings.push(operator_refused(cluster, error, Evidence::unknown(&unknown))),
            None => blind.push(unknown),
        }
    }
    refused.retain(|(event, _)| Cause::of(&event.message) == Cause::Denied);
    let by_class: BTreeMap<_, _> = refused.iter().map(|it| (&it.1.metadata.name, it)).collect();
    findings.extend(by_class.values().map(|(event, class)| csi_refused(class, event, version)));
    Ok(Answered::judged(findings).blind(blind))
}

/// The command ran, and Ceph refused its user.
fn refuses(unknown: &Unknown) -> bool {
    matches!(&unknown.why, Why::Failed { stderr, .. } if is_refusal(stderr))
}

/// `--upgrade` only adds capabilities, and the import leaves the key in a Secret that exists (in those of CSI before Rook 1.18).
fn renew(remedy: Remedy, ns: &str, secret: &str, field: &str) -> Remedy {
    let (ns, secret) = (quoted(ns), quoted(secret));
    let patch = format!(r#"kubectl -n {ns} patch secret {secret} -p '{{"stringData":{{"{field}":"<key>"}}}}'"#);
    remedy
        .step(
            Command::changes(format!("{EXPORT} --upgrade"))
                .on_external_ceph()
                .when("if capabilities are missing, with the flags in ConfigMap external-cluster-user-command"),
        )
        .step(Command::changes(patch).when("if ceph auth get-key prints another key there"))
}

fn operator_refused(cluster: &CephCluster, error: &str, refusal: Evidence) -> Finding {
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);
    let summary = say!(
        "the provider's Ceph refuses the user of the operator (client.healthchecker): its key, name or fsid is wrong"
    );
    let remedy = Remedy::proved(say!(
        "at the provider run create-external-cluster-resources.py of the installed Rook release again with the same flags and --upgrade, which adds capabilities. If the key has changed, write it into Secret {}/rook-ceph-mon, which an import leaves as it is, and restart the operator",
        cluster.metadata.namespace
    ));
    let evidence = Evidence::field(&object, "status.ceph.details.error", error);
    Finding::critical(object, summary, renew(remedy, &cluster.metadata.namespace, "rook-ceph-mon", "ceph-secret"))
        .evidence([refusal, evidence])
}

fn csi_refused(class: &StorageClass, event: &Event, version: Option<Version>) -> Finding {
    let [ns, secret] = ["namespace", "name"].map(|key| parameter(class, &format!("provisioner-secret-{key}")));
    let is_rbd = class.provisioner.ends_with("rbd.csi.ceph.com");
    let has_bug = is_rbd && matches!(version, Some((1, 18, 0 | 1)));
    let summary = say!(
        "the provider's Ceph refuses the CSI user in Secret {}/{}, which StorageClass {} names",
        ns,
        secret,
        class.metadata.name
    );
    let remedy = if has_bug {
        let remedy = Remedy::proved(say!(
            "upgrade Rook to 1.18.3 or later and import again: the import script of 1.18.0 and 1.18.1 writes the key of the CephFS user into the Secrets of RBD when it runs a second time"
        ));
        import_again(remedy, &quoted(ns), Some(class))
    } else {
        let remedy = Remedy::guided(say!(
            "after an upgrade of Rook run create-external-cluster-resources.py at the provider again with --upgrade, which adds capabilities; after a key rotation or with a new cluster write the user's present key into the Secret (adminKey in those of old CephFS drivers)"
        ));
        renew(remedy, ns, secret, "userKey")
    };
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    Finding::warning(object.clone(), summary, remedy).since(event.first_seen()).evidence([
        Evidence::event(event),
        Evidence::field(&object, "parameters", format!("provisioner-secret-name {secret}")),
    ])
}
