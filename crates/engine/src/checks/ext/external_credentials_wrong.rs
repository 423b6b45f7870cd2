use std::collections::BTreeMap;

use super::{external, is_refusal};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::csi::secret_reference_broken::parameter;
use crate::cluster::csi::events::refused_pvcs;
use crate::cluster::rook::operator::rook_version;
use crate::cure::commands::{EXPORT, import_again};
use crate::cure::csi_errors::Cause;
use crate::facts::{Facts, Gap, Settled, Unknown, Why, both};
use crate::objects::kube::{Event, StorageClass};
use crate::objects::rook::CephCluster;
use crate::products::version::Version;
use crate::say;
use crate::shell::{Command, quoted};
use crate::state::State;

check! {
    /// # What it finds
    /// An external Ceph cluster rejects the operator's or CSI's user.
    ///
    /// # What it looks at
    /// For an external cluster: whether Ceph rejects the operator's user, in the output of `ceph status` and in
    /// `status.ceph.details.error` alike; and ProvisioningFailed events from the last fifteen minutes, for Pending
    /// PVCs, in which Ceph rejects the CSI user (`rados: ret=-13`, `ret=-1`). No Secret is read. A wrong `fsid` in
    /// Secret `rook-ceph-mon` looks like a rejected key and can only be found by comparing it.
    ///
    /// # Why it matters
    /// The keys are copies. They go stale when the provider rotates them or recreates its cluster, or when a Rook
    /// upgrade requires caps that its users do not have: the provider must then run the script with `--upgrade`. With
    /// Rook 1.18.0 and 1.18.1, a second run of the import wrote the CephFS user's key into the RBD Secrets.
    ///
    /// # Confirm by hand
    /// On the provider, run `ceph auth ls | grep -A4 -e client.healthchecker -e client.csi`, and compare with `kubectl
    /// -n <ns> get secret rook-csi-rbd-node -o jsonpath='{.data.userID}' | base64 -d`.
    ///
    /// # Fix
    /// On the provider, rerun `create-external-cluster-resources.py` from the installed Rook version, with the same
    /// flags (ConfigMap `external-cluster-user-command`) and `--upgrade`: that adds caps. A key that has changed must
    /// be written to its Secret.
    ///
    /// # References
    /// Rook: CRDs/Cluster/external-cluster, Upgrade; rook release notes 1.18.2 (import script).
    "EXT003" "external-credentials-wrong" Ext,
    needs: [Discovery, CephClusters, CephStatus, ProvisionEvents, Claims, StorageClasses, Operators, Objects],
    breaks: Credentials,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = external(facts)?;
    let (mut refused, version) = both(refused_pvcs(facts), rook_version(facts))?;
    let (mut findings, mut gaps) = (Vec::new(), Vec::new());
    if let Err(unknown) = facts.ceph_status().settled()? {
        let error = cluster.status.ceph.details.get("error").map(|error| error.message.as_str());
        match error.filter(|error| is_refusal(error) && refuses(&unknown)) {
            Some(error) => findings.push(operator_refused(cluster, error, Evidence::unknown(&unknown))),
            None => gaps.push(unknown),
        }
    }
    refused.retain(|(event, _)| Cause::of(&event.message) == Cause::Denied);
    let by_class: BTreeMap<_, _> = refused.iter().map(|it| (&it.1.metadata.name, it)).collect();
    findings.extend(by_class.values().map(|(event, class)| csi_refused(class, event, version)));
    Ok(Answered::judged(findings).blind(gaps))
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
    let summary =
        say!("the provider's Ceph rejects the operator's user (client.healthchecker): its key, name or fsid is wrong");
    let remedy = Remedy::proved(say!(
        "on the provider, rerun create-external-cluster-resources.py from the installed Rook version with the same flags, which creates a missing user; --upgrade adds missing caps. If the key has changed, write it to Secret {}/rook-ceph-mon, which an import leaves unchanged, and restart the operator",
        cluster.metadata.namespace
    ));
    let evidence = Evidence::field(&object, "status.ceph.details.error", error);
    Finding::critical(object, summary, renew(remedy, &cluster.metadata.namespace, "rook-ceph-mon", "ceph-secret"))
        .denies(State::ExternalAnswers)
        .evidence([refusal, evidence])
}

fn csi_refused(class: &StorageClass, event: &Event, version: Option<Version>) -> Finding {
    let [ns, secret] = ["namespace", "name"].map(|key| parameter(class, &format!("provisioner-secret-{key}")));
    let is_rbd = class.provisioner.ends_with("rbd.csi.ceph.com");
    let has_bug = is_rbd && matches!(version, Some((1, 18, 0 | 1)));
    let summary = say!(
        "the provider's Ceph rejects the CSI user in Secret {}/{}, which StorageClass {} references",
        ns,
        secret,
        class.metadata.name
    );
    let remedy = if has_bug {
        let remedy = Remedy::proved(say!(
            "upgrade Rook to 1.18.3 or later and re-import: the import script in 1.18.0 and 1.18.1 writes the CephFS user's key to the RBD Secrets when it runs a second time"
        ));
        import_again(remedy, &quoted(ns), Some(class))
    } else {
        let remedy = Remedy::guided(say!(
            "after a Rook upgrade, rerun create-external-cluster-resources.py on the provider with --upgrade, which adds caps; after a key rotation or with a new cluster, write the user's current key to the Secret (adminKey in the Secrets of old CephFS drivers)"
        ));
        renew(remedy, ns, secret, "userKey")
    };
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    Finding::warning(object.clone(), summary, remedy).since(event.first_seen()).evidence([
        Evidence::event(event),
        Evidence::field(&object, "parameters", format!("provisioner-secret-name {secret}")),
    ])
}
