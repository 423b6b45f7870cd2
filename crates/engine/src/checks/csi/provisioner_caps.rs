use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::csi::claim_place;
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::csi::pending_pvcs::unprovisioned;
use crate::cluster::names::grouped;
use crate::cure::commands::ceph;
use crate::facts::query::{CephUser, newest_user};
use crate::facts::{Fact, Facts, Gap, Unknown, Why};
use crate::hop::caps::{Need, caps_for, denied, user_of};
use crate::objects::kube::{Claim, StorageClass};
use crate::operation::CephChange;
use crate::say;

check! {
    /// # What it finds
    /// The provisioner's Ceph user lacks the caps to create volumes.
    ///
    /// # What it looks at
    /// While a PVC waits for its provisioner: whether the caps of Rook's provisioner user allow what its StorageClass needs from
    /// the mons, the mgr and the OSDs. The caps are read in a mon pod, and the keys stay there.
    ///
    /// # Why it matters
    /// Ceph is healthy and mounted volumes work, but no volume can be created.
    ///
    /// # Confirm by hand
    /// `ceph auth ls`, and the parameters `pool`, `dataPool` and `fsName` of the StorageClass.
    ///
    /// # Fix
    /// Add the missing grant, and restart the controller plugin: its connections keep the old caps.
    ///
    /// # References
    /// Ceph: "User Management". Rook: pkg/operator/ceph/csi/secrets.go.
    "CSI026" "provisioner-caps-missing" Csi,
    needs: [Claims, StorageClasses, MonPods, CsiDeployments, DaemonSets, Objects],
    breaks: Backend,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let mut waiting = unprovisioned(facts)?;
    waiting.retain(|(_, class)| class.parameters.get("clusterID") == Some(&cluster.ns) && user_of(class).is_some());
    if waiting.is_empty() {
        return Ok(Answered::passed());
    }
    let users = match facts.csi_users() {
        Err(Gap::Unknown(Unknown { why: Why::NotCaptured, fact: Fact::Socket { .. } })) => {
            return Ok(Answered::NotApplicable("the bundle has no caps of Ceph users"));
        }
        users => users?,
    };
    let groups = grouped(waiting.into_iter().map(|it| (&it.1.metadata.name, it))).into_values();
    let groups: Vec<_> =
        groups.filter_map(|group| Some((newest_user(users, user_of(group.first()?.1)?)?, group))).collect();
    if groups.is_empty() {
        return Ok(Answered::NotApplicable("Ceph has no provisioner user of Rook"));
    }
    let mut findings = Vec::new();
    for (user, group) in groups {
        findings.extend(finding(facts, user, &group)?);
    }
    Ok(Answered::judged(findings))
}

fn describe(need: Need<'_>) -> Text {
    match need {
        Need::ReadMaps => say!("reading from the mons"),
        Need::ManageVolumes => say!("creating subvolumes through the mgr"),
        Need::WriteImages { pool } => say!("writing to pool {}", pool),
        Need::WriteMetadata { filesystem } => say!("writing the metadata of filesystem {}", filesystem),
    }
}

fn finding(facts: &Facts<'_>, user: &CephUser, waiting: &[(&Claim, &StorageClass)]) -> Result<Option<Finding>, Gap> {
    let Some((_, class)) = waiting.first() else { return Ok(None) };
    let denied = denied(user, class);
    let Some(&first) = denied.first() else { return Ok(None) };
    let mut caps = user.caps.clone();
    for need in &denied {
        let grants = caps.entry(need.daemon().to_owned()).or_default();
        *grants = format!("{grants}, {}", need.grant()).trim_start_matches(", ").to_owned();
    }
    let caps: Vec<String> = caps.into_iter().flat_map(|(daemon, caps)| [daemon, caps]).collect();
    let mut remedy = Remedy::proved(say!(
        "add that to the caps, and restart the controller plugin, whose connections keep the old ones"
    ))
    .step(ceph(facts.cluster()?, CephChange::Caps { entity: user.entity.clone(), caps }));
    for plugin in plugins(facts)?.iter().filter(|it| it.is_controller() && it.driver() == class.provisioner) {
        let (ns, name) = (&plugin.metadata.namespace, &plugin.metadata.name);
        remedy = remedy.step(Mutation::Restart(Object::deployment(ns, name)).into());
    }
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let summary = say!(
        "PVCs of StorageClass {} stay Pending: the caps of {} do not allow {}",
        object.name,
        user.entity,
        describe(first)
    )
    .with_headline(say!(
        "{}, because {}",
        say!("PVCs of StorageClass {} stay Pending", object.name),
        say!("the caps of {} do not allow {}", user.entity, describe(first))
    ));
    let evidence = denied.iter().map(|it| {
        Evidence::ceph("auth ls", format!("{}: caps {} = \"{}\"", user.entity, it.daemon(), caps_for(user, it)))
    });
    let pvcs = waiting.iter().map(|(pvc, _)| &pvc.metadata);
    Ok(Some(
        Finding::critical(object, summary, remedy)
            .also(pvcs.clone().map(ObjectRef::of::<Claim>))
            .at(pvcs.map(|pvc| claim_place(&pvc.namespace, &pvc.name)))
            .lacks(Some(&[]))
            .evidence(evidence),
    ))
}
