mod rooks_secrets;

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;

use crate::check;
use crate::check::Referent;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::events::{current, pod_of, quoted_after, refused_pvcs, subject, volume_of};
use crate::cluster::csi::pending_pvcs::{provisioner_line, unprovisioned};
use crate::cluster::names::{class_objects, grouped};
use crate::cluster::rook::operator::{clusters, restart, rook_version};
use crate::cluster::unread;
use crate::cure::commands::import_again;
use crate::cure::storage_class::recreate_class;
use crate::facts::{Cluster, Facts, Gap, Settled, Unknown, both, kinds, known, optional};
use crate::hop::secret;
use crate::objects::kube::{Claim, Event, StorageClass};
use crate::products::version::Version;
use crate::reads::if_offered;
use crate::references::{self};
use crate::shell::{Command, quoted};
use crate::{plural, say, time};

check! {
    /// # What it finds
    /// A Secret that a StorageClass names is missing, lacks the expected keys, or is that of another driver.
    ///
    /// # What it looks at
    /// ProvisioningFailed and FailedMount events from the last fifteen minutes, for Pending PVCs and waiting pods, in
    /// which the provisioner or the kubelet reports that the Secret named by a StorageClass does not exist (which
    /// includes one in a nonexistent namespace) or lacks the keys that CSI expects. Without such an Event, the
    /// provisioner's log. Where the user may list Secrets, their names decide whether one exists. No value is read.
    ///
    /// # Why it matters
    /// CSI has no key of its own: it authenticates to Ceph with the Secret that the class names for each step. Rook
    /// creates `rook-csi-*` in the CephCluster's namespace once Ceph responds; an external cluster gets them from the
    /// import script, with names that include the pool or cluster if restricted users were requested.
    ///
    /// # Confirm by hand
    /// `kubectl get storageclass <name> -o jsonpath='{.parameters}'`, `kubectl -n <namespace> get secrets`
    ///
    /// # Fix
    /// If the class names the wrong Secret or namespace, recreate it: its parameters cannot be changed, and volumes
    /// keep the names they were created with. If the Secret is gone, let the operator recreate it, or rerun the import
    /// script.
    ///
    /// # References
    /// ceph-csi internal/util/credentials.go; Rook: Storage-Configuration/Block-Storage-RBD/block-storage; from
    /// Rook 1.18 the CephFS Secrets hold userID and userKey, before that adminID and adminKey.
    "CSI008" "secret-reference-broken" Csi,
    needs: [Discovery, CephClusters, Operators, ProvisionEvents, MountEvents, Claims, Volumes, StorageClasses, Objects],
    breaks: Keys,
}

/// The Secrets that Rook creates for CSI.
const SECRETS: [&str; 4] =
    ["rook-csi-rbd-provisioner", "rook-csi-rbd-node", "rook-csi-cephfs-provisioner", "rook-csi-cephfs-node"];
const USER_KEYS_ONLY: Version = (1, 18, 0);

/// A problem with a Secret.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Flaw {
    Absent,
    Keys,
}

/// A message, its class, and the Secret's namespace and name (empty if the message omits them).
struct Complaint<'s> {
    message: Evidence,
    since: Option<Timestamp>,
    /// A PV names the Secret, and keeps that name whatever becomes of its class.
    is_of_mount: bool,
    /// The namespace and name of the PVC or pod.
    waiting: (&'s str, &'s str),
    class: &'s StorageClass,
    flaw: Flaw,
    secret: (String, String),
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (provisions, (mounts, classes)) = both(refused_pvcs(facts), both(facts.mount_events(), ceph_classes(facts)))?;
    let mut complaints: Vec<_> = provisions.into_iter().filter_map(|(event, class)| complaint(event, class)).collect();
    let mut gaps = Vec::new();
    let overdue = known(if_offered(unprovisioned(&facts.fresh())).settled()?, &mut gaps);
    let overdue = overdue.flatten().unwrap_or_default().into_iter();
    let cluster = facts.cluster()?;
    // Rook may be about to create a Secret, but not in another namespace or under a misspelled name.
    let overdue = overdue.filter(|(pvc, class)| {
        time::older(facts, pvc.metadata.creation_timestamp, time::FIRST_RETRIES)
            || parameter(class, "provisioner-secret-namespace") != cluster.ns
            || misspelled(parameter(class, "provisioner-secret-name")).is_some()
    });
    let overdue = BTreeMap::from_iter(overdue.map(|(pvc, class)| (&class.metadata.name, (pvc, class))));
    let unexplained =
        overdue.values().filter(|(_, class)| complaints.iter().all(|it| it.class.metadata.name != class.metadata.name));
    let logged = facts.fresh().each(unexplained, |facts, (pvc, class)| logged(facts, pvc, class))?;
    gaps.extend(logged.blind);
    complaints.extend(logged.seen.into_iter().filter_map(|(_, it)| it));
    let mut refused = current(facts, mounts).filter(|event| flaw(&event.message).is_some()).peekable();
    if refused.peek().is_some() {
        let volumes = facts.volumes()?;
        let class_of = |event| classes.get(volume_of(event, volumes)?.storage_class.as_str());
        let of_ceph = refused.filter_map(|event| Some((event, complaint(event, class_of(event)?)?)));
        let pods = facts.each(of_ceph, |facts, (event, _)| pod_of(facts, event))?;
        let waiting = pods.seen.into_iter().filter(|(_, pod)| pod.is_some_and(|pod| pod.is_starting()));
        complaints.extend(waiting.map(|((_, complaint), _)| complaint));
        gaps.extend(pods.blind);
    }
    test_secrets(&facts.fresh(), overdue.values().copied(), &mut complaints, &mut gaps)?;
    let by_secret = grouped(complaints.into_iter().map(|it| ((it.flaw, it.secret.clone()), it)));
    // Without Rook there is no import script either.
    let external = !cluster.without_rook && facts.ceph_cluster()?.spec.external.enable;
    let rook = if by_secret.is_empty() { None } else { rook_version(facts)? };
    let home = &cluster.ns;
    let is_foreign = by_secret.values().flatten().any(|it| !is_of(it.class, home));
    let clusters = if is_foreign { optional(clusters(&facts.fresh()))?.unwrap_or_default() } else { &[] };
    let findings = by_secret.iter().filter_map(|((flaw, secret), group)| {
        let finding = finding(*flaw, secret, group, cluster, external, rook)?;
        let mut others = clusters.iter().map(|it| &it.metadata.namespace).filter(|ns| *ns != home);
        if let Some(other) = others.find(|ns| group.iter().any(|it| is_of(it.class, ns))) {
            let remedy = Remedy::proved(say!(
                "keep its clusterID: the StorageClass is of the CephCluster in {}, which must provide the Secret. Diagnose that cluster",
                other
            ));
            let diagnose = Command::reads(format!("kubectl rookdoctor diagnose -n {}", quoted(other)));
            return Some(Finding { remedy: remedy.step(diagnose), ..finding });
        }
        // A brother that works shows what the class should say.
        let is_broken = |class: &StorageClass| group.iter().any(|it| it.class.metadata.name == class.metadata.name);
        let right = classes.values().filter(|class| !is_broken(class)).find_map(|class| well_named(class, home));
        Some(finding.evidence(right.filter(|_| *flaw == Flaw::Absent && secret.0 != *home)))
    });
    let mut findings = Vec::from_iter(findings);
    for (_, class) in overdue.values().filter(|_| !cluster.without_rook) {
        findings.extend(of_another_driver(facts, class)?);
    }
    Ok(Answered::judged(findings).blind(gaps))
}

/// Where the names of Secrets may be listed, that decides whether one is absent, with or without a message.
fn test_secrets<'s>(
    facts: &Facts<'s>,
    pvcs: impl Iterator<Item = (&'s Claim, &'s StorageClass)>,
    complaints: &mut Vec<Complaint<'s>>,
    gaps: &mut Vec<Unknown>,
) -> Result<(), Gap> {
    let of_pvcs = pvcs.map(|(pvc, class)| {
        let [ns, name] = ["provisioner-secret-namespace", "provisioner-secret-name"].map(|it| parameter(class, it));
        Complaint {
            message: Evidence::field(
                &ObjectRef::of::<StorageClass>(&class.metadata),
                "parameters",
                format!("{}: not found", secret::repeat(ns, name)),
            ),
            since: pvc.metadata.creation_timestamp,
            is_of_mount: false,
            waiting: (&pvc.metadata.namespace, &pvc.metadata.name),
            class,
            flaw: Flaw::Absent,
            secret: (ns.to_owned(), name.to_owned()),
        }
    });
    let mut of_pvcs = Vec::from_iter(of_pvcs);
    let named = complaints.iter().chain(&of_pvcs).filter(|it| it.flaw == Flaw::Absent).map(|it| it.secret.clone());
    let tested = facts.each(BTreeSet::from_iter(named), |facts, (ns, name)| secret::exists(facts, ns, name))?;
    gaps.extend(unread::failed(tested.blind));
    let exists = BTreeMap::from_iter(tested.seen);
    complaints.retain(|it| it.flaw != Flaw::Absent || exists.get(&it.secret) != Some(&true));
    of_pvcs.retain(|it| exists.get(&it.secret) == Some(&false));
    complaints.extend(of_pvcs);
    Ok(())
}

/// Anyone in its namespace can write the Events of a PVC, so a fix needs the provisioner's own word.
fn logged<'s>(facts: &Facts<'s>, pvc: &'s Claim, class: &'s StorageClass) -> Result<Option<Complaint<'s>>, Gap> {
    let [name, ns] = ["provisioner-secret-name", "provisioner-secret-namespace"].map(|it| parameter(class, it));
    let error = format!("error getting secret {name} in namespace {ns}: secrets ");
    let since = pvc.metadata.creation_timestamp.max(class.metadata.creation_timestamp);
    let line = provisioner_line(facts, &class.provisioner, |line| {
        let is_current = line.at >= since && time::is_within(facts, line.at, time::POLL_REPEAT);
        is_current && line.text.split_once(&error).is_some_and(|(_, rest)| rest.contains("\" not found"))
    })?;
    let (waiting, secret) = ((&*pvc.metadata.namespace, &*pvc.metadata.name), (ns.to_owned(), name.to_owned()));
    Ok(line.map(|message| Complaint { message, since, is_of_mount: false, waiting, class, flaw: Flaw::Absent, secret }))
}

fn of_another_driver(facts: &Facts<'_>, class: &StorageClass) -> Result<Option<Finding>, Gap> {
    let mut wrong =
        references::wrong(facts, kinds::STORAGE_CLASS, &references::of_class(class), &[Referent::CsiSecret])?;
    Ok(wrong.pop().map(|wrong| {
        let mut remedy = wrong.remedy();
        remedy.steps.iter_mut().for_each(|it| *it = it.clone().correcting_setting());
        let summary = say!("{}: its PVCs stay Pending", wrong.cause());
        Finding::warning(wrong.object.clone(), summary, remedy).detail(wrong.name()).evidence([wrong.evidence()])
    }))
}

fn flaw(message: &str) -> Option<Flaw> {
    let keys = ["provided secret is empty", "missing ID field '", "missing key field '"];
    if message.contains("secrets \"") && message.contains("\" not found") {
        Some(Flaw::Absent)
    } else {
        keys.iter().any(|words| message.contains(words)).then_some(Flaw::Keys)
    }
}

fn complaint<'s>(event: &'s Event, class: &'s StorageClass) -> Option<Complaint<'s>> {
    let flaw = flaw(&event.message)?;
    let name = match flaw {
        Flaw::Absent => quoted_after(&event.message, "secrets \"")?,
        // The message does not name it, but the failed step implies it.
        Flaw::Keys if event.reason == "ProvisioningFailed" => parameter(class, "provisioner-secret-name"),
        Flaw::Keys => parameter(class, "node-stage-secret-name"),
    };
    let is_it = |key: &String, value: &String| key.ends_with("-secret-name") && value == name;
    let key = class.parameters.iter().find(|(key, value)| is_it(key, value)).map(|(key, _)| key.as_str());
    let ns = key.map(|key| format!("{}-namespace", key.trim_end_matches("-name")));
    let ns = ns.and_then(|key| class.parameters.get(&key)).cloned().unwrap_or_default();
    let (message, secret) = (Evidence::event(event), (ns, name.to_owned()));
    let is_of_mount = event.involved_object.kind == "Pod";
    Some(Complaint { message, since: event.first_seen(), is_of_mount, waiting: subject(event), class, flaw, secret })
}

pub(crate) fn parameter<'c>(class: &'c StorageClass, key: &str) -> &'c str {
    class.parameters.get(&format!("csi.storage.k8s.io/{key}")).map_or("", String::as_str)
}

/// Whether its volumes are in the CephCluster of this namespace.
fn is_of(class: &StorageClass, ns: &str) -> bool {
    class.parameters.get("clusterID").is_some_and(|id| id == ns)
}

/// A class that looks for its Secret where the CephCluster is.
fn well_named(class: &StorageClass, home: &str) -> Option<Evidence> {
    let key = "csi.storage.k8s.io/provisioner-secret-namespace";
    let ns = class.parameters.get(key).filter(|ns| *ns == home)?;
    Some(Evidence::field(&ObjectRef::of::<StorageClass>(&class.metadata), format!("parameters[{key}]"), ns))
}

/// The Secret of Rook that this name is a typo of.
fn misspelled(name: &str) -> Option<&'static str> {
    SECRETS.into_iter().find(|secret| (1..=2).contains(&strsim::damerau_levenshtein(name, secret)))
}

/// Recreates the StorageClasses with `meant` in place of `name`, in the parameters that end in one of `keys`.
fn renamed(group: &[Complaint<'_>], keys: &[&str], name: &str, meant: &str) -> Vec<Command> {
    let classes: BTreeMap<&str, &StorageClass> =
        group.iter().map(|it| (it.class.metadata.name.as_str(), it.class)).collect();
    let recreate = |(class, it): (&str, &StorageClass)| {
        let wrong =
            it.parameters.iter().filter(|(key, value)| keys.iter().any(|end| key.ends_with(end)) && *value == name);
        let parameters: BTreeMap<&String, &str> = wrong.map(|(key, _)| (key, meant)).collect();
        (!parameters.is_empty()).then(|| recreate_class(class, &serde_json::json!({"parameters": parameters})))
    };
    classes.into_iter().filter_map(recreate).collect()
}

/// The keys that CSI wants: those of CephFS had other names up to Rook 1.17.
fn wanted(group: &[Complaint<'_>]) -> [&'static str; 2] {
    let of_admin = group.iter().any(|complaint| complaint.message.excerpt.contains(" field 'admin"));
    if of_admin { ["adminID", "adminKey"] } else { ["userID", "userKey"] }
}

fn finding(
    flaw: Flaw,
    (ns, name): &(String, String),
    group: &[Complaint<'_>],
    cluster: &Cluster,
    external: bool,
    rook: Option<Version>,
) -> Option<Finding> {
    let home = cluster.ns.as_str();
    let namespace = if ns.is_empty() { home } else { ns };
    let classes = class_objects(group.iter().map(|complaint| complaint.class));
    let first = classes.first()?;
    let pvcs: BTreeSet<(&str, &str)> = group.iter().map(|it| it.waiting).collect();
    let object = ObjectRef {
        api_version: "v1".into(),
        kind: "Secret".into(),
        namespace: ns.clone(),
        name: name.clone(),
        stable: None,
    };
    let waiting = plural!(pvcs.len(), "1 object waiting", "{} objects waiting");
    let summary = match flaw {
        Flaw::Absent => {
            say!("{} references {}, which does not exist ({})", first, object, waiting)
        }
        Flaw::Keys => {
            let [id, key] = wanted(group);
            say!("{} is missing the keys {} and {} that CSI requires ({})", object, id, key, waiting)
        }
    };
    let is_rooks = name.starts_with("rook-csi-");
    let remedy = if is_rooks && ns != home && flaw == Flaw::Absent {
        let remedy = Remedy::proved(say!(
            "use Secret {} in {}, where the CephCluster is, not in {}: recreate the StorageClass with {} in every `csi.storage.k8s.io/*-secret-namespace`, as its parameters are immutable (if a Helm chart or GitOps creates it, change it there too); the pending PVCs are then provisioned",
            name,
            home,
            ns,
            home
        ));
        // Any other clusterID may be that of another Ceph cluster.
        let is_certain = group.iter().all(|it| is_of(it.class, home));
        let chosen =
            |it: Command| if is_certain { it } else { it.when(format!("if it is meant for the cluster in {home}")) };
        remedy.steps(renamed(group, &["secret-namespace", "clusterID"], ns, home).into_iter().map(chosen))
    } else if external {
        let remedy = Remedy::proved(say!(
            "rerun the import script with the variables that the provider printed for the installed Rook version; restricted users have Secrets named after the pool and cluster, and the StorageClass must reference those"
        ));
        import_again(remedy, home, Some(group.first()?.class))
    } else if let Some(meant) = misspelled(name).filter(|_| flaw == Flaw::Absent) {
        Remedy::proved(say!(
            "Rook creates no Secret of that name: recreate the StorageClass with {}, as its parameters are immutable",
            meant
        ))
        .steps(renamed(group, &["-secret-name"], name, meant))
    } else if is_rooks && wanted(group)[0] == "adminID" && rook.is_some_and(|rook| rook >= USER_KEYS_ONLY) {
        Remedy::proved(say!(
            "this ceph-csi is too old for Rook 1.18 and later, which write only userID and userKey: remove the override of its image, so that the one that comes with Rook runs. If the node plugins are replaced, ceph-fuse and rbd-nbd mounts die with them: stop the pods that use such mounts first"
        ))
    } else if is_rooks {
        Remedy::proved(say!(
            "restart the Rook operator: it then recreates {}, unless the CephCluster sets skipUserCreation",
            name
        ))
        .step(restart(&cluster.operator_ns))
    } else {
        let ([id, key], secret) = (wanted(group), quoted(name));
        let write = match flaw {
            Flaw::Absent => {
                format!("create secret generic {secret} --from-literal={id}=<user> --from-literal={key}=<key>")
            }
            Flaw::Keys => format!(r#"patch secret {secret} -p '{{"stringData":{{"{id}":"<user>","{key}":"<key>"}}}}'"#),
        };
        let write = format!("kubectl -n {} {write}", quoted(namespace));
        Remedy::proved(say!(
            "create {} with the keys of a Ceph user for CSI, or recreate the StorageClass with an existing Secret",
            object
        ))
        .step(Command::changes(write).when("with the Ceph user, without client., and its key"))
        .steps(rooks_secrets::steps(group, (namespace, name), cluster))
    };
    let newest = group.iter().max_by_key(|complaint| complaint.message.at)?;
    let finding = Finding::warning(object, summary, remedy)
        .since(group.iter().filter_map(|complaint| complaint.since).min())
        .evidence([
            newest.message.clone(),
            Evidence::field(first, "parameters", format!("{name} in namespace {namespace}")),
        ])
        .also(classes);
    Some(finding)
}
