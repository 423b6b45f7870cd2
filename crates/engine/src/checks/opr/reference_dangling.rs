mod other_namespace;

use serde_json::{Value, json};

use crate::activity::recovering;
use crate::check::{Answered, Finding, ObjectRef, Remedy};
use crate::check::{Culprit, Referent};
use crate::facts::{Facts, Gap, Select, View, both, optional};
use crate::objects::rook::{Phased, RadosNamespace, StoreUser, SubvolumeGroup};
use crate::reads::is_unrecorded;
use crate::references::{self};
use crate::shell::Command;
use crate::time::older;
use crate::{check, say, time};

check! {
    /// # What it finds
    /// A Rook resource names a missing object store, filesystem or pool.
    ///
    /// # What it looks at
    /// Object users, subvolume groups and RADOS namespaces that are not Ready: whether the store, filesystem or pool that each names
    /// exists. Also resources that were never reconciled, as their namespace has no CephCluster, and object users whose store does not
    /// allow their namespace. It needs no error message.
    ///
    /// # Why it matters
    /// The operator waits forever, and applications wait for a Secret or a volume.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephobjectstores,cephfilesystems,cephblockpools`.
    ///
    /// # Fix
    /// Create the missing resource. `fix` gives an object user a store that exists. Recreating any other resource deletes it first, and Rook may then delete what it has in
    /// Ceph: only if it has never been Ready, recreate it with the right name. A resource belongs in the namespace of its CephCluster;
    /// an object user elsewhere needs `clusterNamespace`, and its namespace in `allowUsersInNamespaces` of the store.
    ///
    /// # References
    /// Rook: CRDs/specification.
    "OPR017" "reference-dangling" Opr,
    needs: [],
    breaks: Existence,
}

const PARENTS: &[Referent] = &[Referent::CephObjectStore, Referent::CephFilesystem, Referent::CephBlockPool];

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable("an external cluster has pools without resources"));
    }
    let mut gaps = Vec::new();
    let ((users, groups), (namespaces, elsewhere)) = both(
        both(dangling(facts, |it: &StoreUser| &it.spec), dangling(facts, |it: &SubvolumeGroup| &it.spec)),
        both(dangling(facts, |it: &RadosNamespace| &it.spec), other_namespace::findings(facts, &mut gaps)),
    )?;
    Ok(Answered::judged([users, groups, namespaces, elsewhere].concat()).blind(gaps))
}

/// The objects of kind `S` that name something that does not exist.
fn dangling<S: View + Phased>(facts: &Facts<'_>, spec: fn(&S) -> &Value) -> Result<Vec<Finding>, Gap> {
    let (ns, mut findings) = (&facts.cluster()?.ns, Vec::new());
    let sources = match facts.fresh().list::<S>(Some(ns), Select::all()) {
        Err(Gap::Unknown(unknown)) if !is_unrecorded(&unknown) => return Err(Gap::Unknown(unknown)),
        read => optional(read)?.unwrap_or_default(),
    };
    for source in sources.iter().filter(|it| it.phase() != "Ready" && it.metadata().deletion_timestamp.is_none()) {
        let object = json!({"metadata": {"namespace": ns, "name": source.metadata().name}, "spec": spec(source)});
        if references::cluster_of(&object).is_some_and(|it| it != ns) {
            continue;
        }
        let found = references::wrong(facts, S::KIND, &object, PARENTS)?.into_iter().map(|it| finding(&it));
        // Both may be applied together.
        let is_old = older(facts, source.metadata().creation_timestamp, time::FIRST_RETRIES);
        findings.extend(found.map(|it| if is_old { it } else { recovering(it) }));
    }
    Ok(findings)
}

fn finding(wrong: &Culprit) -> Finding {
    let remedy = if wrong.steps().is_empty() { recreate(wrong).blaming(wrong) } else { wrong.remedy() };
    Finding::warning(wrong.object.clone(), wrong.cause(), remedy).evidence([wrong.evidence()])
}

/// For a field that is immutable.
fn recreate(wrong: &Culprit) -> Remedy {
    let (kind, name, key) = (wrong.noun(), &wrong.name(), wrong.field.trim_start_matches("spec."));
    let object @ ObjectRef { namespace: ns, name: own, .. } = &wrong.object;
    let remedy = match wrong.nearest() {
        Some(nearest) => Remedy::proved(say!("create {} {}, unless {} was meant", kind, name, nearest).then_losing(
            say!("recreating a resource deletes it first, and Rook may then delete what it has in Ceph"),
            say!("Only if it has never been Ready, recreate it with {} set to {}", key, nearest),
        )),
        None => Remedy::proved(say!("create {} {}", kind, name)),
    };
    remedy
        .step(Command::reads(format!("kubectl -n {ns} get {} {own} -o yaml > {own}.yaml", object.kind.to_lowercase())))
        .step(
            Command::destroys(format!("kubectl replace --force -f {own}.yaml"))
                .when("if it has never been Ready, with the name corrected"),
        )
}
