use serde_json::Value;

use crate::activity::recovering;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::common::age::older;
use crate::checks::common::known::is_name;
use crate::facts::{Facts, Gap, Select, View, Why, both, optional};
use crate::objects::kube::Meta;
use crate::objects::rook::{BlockPool, Filesystem, ObjectStore, Phased, RadosNamespace, StoreUser, SubvolumeGroup};
use crate::shell::Command;
use crate::{check, say, time};

check! {
    /// # What it looks at
    /// Object users, subvolume groups and RADOS namespaces that are not Ready: whether the store, filesystem or pool that each names
    /// exists. It needs no error message.
    ///
    /// # Why it matters
    /// The operator waits forever, and applications wait for a Secret or a volume.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephobjectstores,cephfilesystems,cephblockpools`.
    ///
    /// # Fix
    /// Create the missing resource, or recreate the other with the right name.
    ///
    /// # References
    /// Rook: CRDs/specification.
    "OPR017" "reference-dangling" Opr,
    needs: [Discovery, Objects],
    breaks: Existence,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    if facts.cluster()?.external {
        return Ok(Answered::NotApplicable("an external cluster has pools without resources"));
    }
    let ((users, groups), namespaces) = both(
        both(
            dangling(facts, |it: &StoreUser| &it.spec, "store", |it: &ObjectStore| &it.metadata),
            dangling(facts, |it: &SubvolumeGroup| &it.spec, "filesystemName", |it: &Filesystem| &it.metadata),
        ),
        dangling(facts, |it: &RadosNamespace| &it.spec, "blockPoolName", |it: &BlockPool| &it.metadata),
    )?;
    Ok(Answered::judged([users, groups, namespaces].concat()))
}

/// The objects of kind `S` whose field names no object of kind `T`.
fn dangling<S: View + Phased, T: View>(
    facts: &Facts<'_>,
    spec: fn(&S) -> &Value,
    field: &str,
    meta: fn(&T) -> &Meta,
) -> Result<Vec<Finding>, Gap> {
    let (ns, mut findings) = (&facts.cluster()?.ns, Vec::new());
    let sources = match facts.fresh().list::<S>(Some(ns), Select::all()) {
        Err(Gap::Unknown(unknown)) if unknown.why != Why::NotCaptured => return Err(Gap::Unknown(unknown)),
        read => optional(read)?.unwrap_or_default(),
    };
    let is_local = |it: &S| spec(it)["clusterNamespace"].as_str().is_none_or(|other| other == ns);
    for source in
        sources.iter().filter(|it| it.phase() != "Ready" && it.metadata().deletion_timestamp.is_none() && is_local(it))
    {
        let names: Vec<&str> =
            facts.list::<T>(Some(ns), Select::all())?.iter().map(|it| meta(it).name.as_str()).collect();
        if let Some(name) = spec(source)[field].as_str().filter(|it| is_name(it) && !names.contains(it)) {
            let finding = finding(ObjectRef::of::<S>(source.metadata()), field, (T::KIND.kind, name), &names);
            // Both may be applied together.
            findings.push(if older(facts, source.metadata().creation_timestamp, time::FIRST_RETRIES) {
                finding
            } else {
                recovering(finding)
            });
        }
    }
    Ok(findings)
}

fn finding(object: ObjectRef, field: &str, (kind, name): (&str, &str), names: &[&str]) -> Finding {
    let nearest = names.iter().copied().min_by_key(|it| strsim::levenshtein(it, name));
    let ObjectRef { namespace: ns, name: own, .. } = &object;
    let remedy = match nearest {
        Some(nearest) => Remedy::proved(say!("recreate it with {}: {}, or create {} {}", field, nearest, kind, name)),
        None => Remedy::proved(say!("create {} {}", kind, name)),
    };
    let remedy = remedy
        .step(Command::reads(format!("kubectl -n {ns} get {} {own} -o yaml > {own}.yaml", object.kind.to_lowercase())))
        .step(
            Command::changes(format!("kubectl replace --force -f {own}.yaml"))
                .when("if it has never been Ready, with the name corrected"),
        );
    let summary = say!("spec.{} of {} names {} {}, which does not exist", field, object, kind, name);
    let evidence = Evidence::field(&object, format!("spec.{field}"), name);
    Finding::warning(object, summary, remedy).evidence([evidence])
}
