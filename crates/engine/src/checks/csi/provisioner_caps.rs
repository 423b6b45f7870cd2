use super::claim_place;
use super::support::pending_pvcs::unprovisioned;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::common::commands::ceph_command;
use crate::checks::common::csi_plugins::plugins;
use crate::checks::common::findings::grouped;
use crate::facts::query::{CephUser, newest_user};
use crate::facts::{Facts, Gap, Unknown, Why};
use crate::objects::kube::{Claim, StorageClass};
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::{Command, quoted};

check! {
    /// # What it looks at
    /// While an RBD PVC waits for its provisioner: whether the OSD caps of Rook's provisioner user allow writing to the pools
    /// of its StorageClass. The caps are read in a mon pod, and the keys stay there.
    ///
    /// # Why it matters
    /// Ceph is healthy and mounted volumes work, but no volume can be created in that pool.
    ///
    /// # Confirm by hand
    /// `ceph auth ls`, and the parameters `pool` and `dataPool` of the StorageClass.
    ///
    /// # Fix
    /// Add the pool to the caps, and restart the controller plugin: its connections keep the old caps.
    ///
    /// # References
    /// Ceph: "User Management". Rook: pkg/operator/ceph/csi/secrets.go.
    "CSI026" "provisioner-caps-missing" Csi,
    needs: [Claims, StorageClasses, MonPods, CsiDeployments, DaemonSets, Objects],
    breaks: Backend,
}

const SECRET: &str = "rook-csi-rbd-provisioner";
const USER: &str = "csi-rbd-provisioner";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    let has = |class: &StorageClass, key: &str, value: &str| class.parameters.get(key).is_some_and(|it| it == value);
    let mut waiting = unprovisioned(facts)?;
    waiting.retain(|(_, class)| {
        family(&class.provisioner) == Some("rbd")
            && has(class, "clusterID", &cluster.ns)
            && has(class, "csi.storage.k8s.io/provisioner-secret-name", SECRET)
    });
    if waiting.is_empty() {
        return Ok(Answered::passed());
    }
    let users = match facts.csi_users() {
        Err(Gap::Unknown(Unknown { why: Why::NotCaptured, .. })) => {
            return Ok(Answered::NotApplicable("the bundle has no caps of Ceph users"));
        }
        users => users?,
    };
    let Some(user) = newest_user(users, USER) else {
        return Ok(Answered::NotApplicable("Ceph has no provisioner user of Rook"));
    };
    let mut findings = Vec::new();
    for group in grouped(waiting.into_iter().map(|it| (&it.1.metadata.name, it))).into_values() {
        findings.extend(finding(facts, user, &group)?);
    }
    Ok(Answered::judged(findings))
}

fn finding(facts: &Facts<'_>, user: &CephUser, waiting: &[(&Claim, &StorageClass)]) -> Result<Option<Finding>, Gap> {
    let Some((_, class)) = waiting.first() else { return Ok(None) };
    let osd = user.caps.get("osd").map_or("", String::as_str);
    let pools = ["pool", "dataPool"].iter().filter_map(|key| class.parameters.get(*key));
    let denied: Vec<&str> = pools.map(String::as_str).filter(|pool| !may_write(osd, pool)).collect();
    if denied.is_empty() {
        return Ok(None);
    }
    let grants = denied.iter().fold(osd.to_owned(), |caps, pool| format!("{caps}, profile rbd pool={pool}"));
    let mut caps = user.caps.clone();
    caps.insert("osd".to_owned(), grants.trim_start_matches(", ").to_owned());
    let caps: Vec<String> = caps.iter().flat_map(|(daemon, caps)| [quoted(daemon), quoted(caps)]).collect();
    let mut remedy = Remedy::proved(say!(
        "add the pool to the caps, and restart the controller plugin, whose connections keep the old ones"
    ))
    .step(Command::changes(ceph_command(facts.cluster()?, &format!("auth caps {} {}", user.entity, caps.join(" ")))));
    for plugin in plugins(facts)?.iter().filter(|it| it.is_controller() && it.driver() == class.provisioner) {
        let (ns, name) = (&plugin.metadata.namespace, &plugin.metadata.name);
        remedy = remedy.step(Command::disrupts(format!("kubectl -n {ns} rollout restart deployment {name}")));
    }
    let object = ObjectRef::of::<StorageClass>(&class.metadata);
    let summary = say!(
        "PVCs of StorageClass {} stay Pending: the caps of {} do not allow writing to pool {}",
        object.name,
        user.entity,
        denied.join(", ")
    );
    let pvcs = waiting.iter().map(|(pvc, _)| &pvc.metadata);
    Ok(Some(
        Finding::critical(object, summary, remedy)
            .also(pvcs.clone().map(ObjectRef::of::<Claim>))
            .at(pvcs.map(|pvc| claim_place(&pvc.namespace, &pvc.name)))
            .lacks(Some(&[]))
            .evidence([Evidence::ceph("auth ls", format!("{}: caps osd = \"{osd}\"", user.entity))]),
    ))
}

/// False only if every grant is read-only or names another pool.
fn may_write(osd_caps: &str, pool: &str) -> bool {
    osd_caps.split([',', ';']).any(|grant| {
        let words: Vec<&str> = grant.split([' ', '=', '"', '\'']).filter(|word| !word.is_empty()).collect();
        let only_reads =
            matches!(words[..], [] | ["profile", "rbd-read-only", ..] | ["allow", "r" | "rx" | "class-read", ..]);
        !only_reads && words.windows(2).find(|pair| pair[0] == "pool").is_none_or(|pair| pair[1] == pool)
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn caps_are_evaluated_for_one_pool() {
        for caps in ["profile rbd", "allow *", "profile rbd pool=b, profile rbd pool=a", "allow rwx pool a"] {
            assert!(super::may_write(caps, "a"), "{caps}");
        }
        for caps in ["", "profile rbd pool=ab", "profile rbd-read-only", "allow r, allow rwx pool=b"] {
            assert!(!super::may_write(caps, "a"), "{caps}");
        }
    }
}
