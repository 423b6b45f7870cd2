use serde_json::{Value, json};

use super::of_codes;
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity, Text};
use crate::cluster::ceph::health::raised;
use crate::cluster::rook::images::running;
use crate::cluster::rook::operator::rook_version;
use crate::cure::ceph_commands::{mute_until_upgraded, set_option};
use crate::cure::commands::{ceph_call, patch_spec};
use crate::facts::{Cluster, Facts, Gap, Settled, optional};
use crate::hazard::Hazard;
use crate::lang::{Listed, clauses};
use crate::objects::ceph::{Health, HealthCheck};
use crate::objects::rook::CephCluster;
use crate::products::ceph::{ENDED_BY_UPGRADE, knows_aes256k};
use crate::products::version::Version;
use crate::products::version::minor;
use crate::say;
use crate::shell::Effect;
use crate::{activity, time};

check! {
    /// # What it finds
    /// Ceph uses or allows the old aes cipher or insecure global_id reclaim.
    ///
    /// # What it looks at
    /// The health codes AUTH_INSECURE_*: keys and tickets with the old aes cipher (Ceph 19.2.6, 20.2.4 and later), and
    /// clients that reclaim their ID the old way (global_id). To determine the next step: the Rook version, the
    /// CephCluster's `status.cephx`, and the nodes' kernels.
    ///
    /// # Why it matters
    /// There is no outage, although three of the codes keep the cluster in HEALTH_ERR: nothing is broken, but someone
    /// who captures network traffic could crack a key. The order of the steps matters: disallowing the old cipher
    /// before the last client has a new key locks that client out, and that includes the operator and CSI.
    ///
    /// # Confirm by hand
    /// `ceph health detail` names the entities; `kubectl -n <ns> get cephcluster <name> -o yaml`, `status.cephx`.
    ///
    /// # Fix
    /// Finish any upgrade in progress first: older daemons cannot read the new keys, and the codes block the upgrade
    /// unless they are muted. Then the daemons: `spec.security.cephx.daemon.keyRotationPolicy: KeyGeneration` with the
    /// next `keyGeneration` (Rook 1.19.10, 1.20.6 and later). The rotating keys and tickets follow automatically within
    /// two or three hours. Then the clients, including CSI: kernel clients need kernel 7.0 for AES256K, 7.2 with FIPS.
    /// Restricting the allowed ciphers locks out every key of the old type: do so only when no entity is listed any
    /// more, not even under a muted code. Anything that has to wait can be muted with
    /// `spec.healthCheck.muteHealthWarning`. Once no client is listed, disallow the old way of reclaiming an ID with
    /// `auth_allow_insecure_global_id_reclaim false`. The tool does none of this: clients that are currently offline
    /// cannot be seen, and would be locked out.
    ///
    /// # References
    /// Ceph: health codes AUTH_INSECURE_*, CVE-2021-20288 (global_id). Rook: Storage-Configuration/Advanced/cephx.
    "CEPH014" "insecure-auth" Ceph,
    needs: [Discovery, CephClusters, Operators, Nodes, CephHealth],
    breaks: Advised,
}

/// In the order in which they are to be cleared.
const CIPHERS: &[&str] = &[
    "AUTH_INSECURE_SERVICE_KEY_TYPE",
    "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE",
    "AUTH_INSECURE_SERVICE_TICKETS",
    "AUTH_INSECURE_CLIENT_KEY_TYPE",
    "AUTH_INSECURE_KEYS_CREATABLE",
    "AUTH_INSECURE_KEYS_ALLOWED",
];
const GLOBAL_ID: &[&str] = &["AUTH_INSECURE_GLOBAL_ID_RECLAIM", "AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED"];

/// The codes that this check reports.
pub(super) fn is_owned(code: &str) -> bool {
    CIPHERS.contains(&code) || GLOBAL_ID.contains(&code)
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (cluster, health) = (facts.cluster()?, facts.ceph_health()?);
    let findings = [ciphers(facts, cluster, health)?, global_id(facts, cluster, health)?];
    Ok(Answered::judged(findings.into_iter().flatten().collect()))
}

fn ciphers(facts: &Facts<'_>, cluster: &Cluster, health: &Health) -> Result<Option<Finding>, Gap> {
    let codes = raised(health, CIPHERS);
    // A muted code is not the next step.
    let Some((next, _)) = codes.iter().find(|(_, check)| !check.muted).or(codes.first()) else { return Ok(None) };
    let remedy = match *next {
        "AUTH_INSECURE_SERVICE_KEY_TYPE" => rotate(facts, cluster, &codes)?,
        "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE" | "AUTH_INSECURE_SERVICE_TICKETS" => Remedy::proved(say!(
            "wait for it to clear, up to three hours after the daemon keys were rotated. {}",
            after_daemons(facts)?
        )),
        "AUTH_INSECURE_CLIENT_KEY_TYPE" => renew_clients(facts, cluster, &codes)?,
        _ if codes.iter().any(|(code, _)| code.ends_with("_KEY_TYPE")) => Remedy::proved(say!(
            "keep the old cipher allowed: a muted code shows that keys of the old type remain, and their users would be locked out"
        )),
        _ => Remedy::proved(say!("restrict the allowed ciphers, as no keys of the old type remain")),
    };
    let summary = say!("keys or tickets use the old aes cipher, with no outage: {}", told(&codes))
        .with_headline(say!("CephX keys or tickets still use the insecure aes cipher, which causes no outage"));
    Ok(Some(of_codes(cluster, Severity::Warning, &codes, summary, remedy).detail("aes")))
}

/// The daemons' keys come first. Rook does it, if it is new enough.
fn rotate(facts: &Facts<'_>, cluster: &Cluster, codes: &[(&str, &HealthCheck)]) -> Result<Remedy, Gap> {
    if cluster.external {
        return Ok(Remedy::proved(say!("rotate the daemon keys wherever this Ceph cluster is managed")));
    }
    let object = facts.ceph_cluster()?;
    if let Some((major, minor, patch)) = running(object).into_iter().find(|release| !knows_aes256k(*release)) {
        let remedy = Remedy::proved(say!(
            "mute these codes for a week, as HEALTH_ERR blocks the Ceph upgrade, and let Rook finish it. Rotate the daemon keys only once no daemon runs {}: that version cannot read the new keys",
            format!("{major}.{minor}.{patch}")
        ));
        let held = codes.iter().filter(|(code, _)| ENDED_BY_UPGRADE.contains(code));
        return Ok(held.fold(remedy, |remedy, (code, _)| remedy.step(mute_until_upgraded(cluster, code))));
    }
    if let Some((major, minor, patch)) = rook_version(facts)?.filter(|version| !knows_the_cipher(*version)) {
        return Ok(Remedy::proved(say!(
            "upgrade Rook {} to 1.19.10, 1.20.6 or later, which can rotate the daemon keys to the new cipher",
            format!("{major}.{minor}.{patch}")
        )));
    }
    let next = next_generation(object);
    let summary = say!("rotate the daemon keys, which restarts the daemons one at a time. {}", after_daemons(facts)?);
    let keys = json!({"daemon": {"keyRotationPolicy": "KeyGeneration", "keyGeneration": next}});
    Ok(Remedy::proved(summary).step(patch_spec(cluster, json!({"security": {"cephx": keys}}))))
}

/// The advice for the keys of the clients, while those of the daemons come first.
fn after_daemons(facts: &Facts<'_>) -> Result<Text, Gap> {
    Ok(match old_kernel(facts)? {
        Some((node, kernel)) => say!(
            "Keep the CSI keys and the old cipher: kernel {} on {} is older than 7.0, and could not mount with new keys",
            kernel,
            node
        ),
        None => say!(
            "Once their warnings have cleared, diagnose again for the client keys: a mount needs kernel 7.0 to use a new one (7.2 with FIPS)"
        ),
    })
}

/// A node that is known to be unable to use the new cipher, and its kernel.
fn old_kernel<'s>(facts: &Facts<'s>) -> Result<Option<(&'s str, &'s str)>, Gap> {
    // The kernels only decide what the remedy says.
    let nodes = facts.nodes().settled()?.unwrap_or_default();
    let old = nodes.iter().find(|node| minor(&node.kernel).is_some_and(|kernel| kernel < KERNEL));
    Ok(old.map(|node| (node.name.as_str(), node.kernel.split(' ').next().unwrap_or_default())))
}

/// Never give CSI anything a kernel cannot read: mounts would fail.
fn renew_clients(facts: &Facts<'_>, cluster: &Cluster, codes: &[(&str, &HealthCheck)]) -> Result<Remedy, Gap> {
    let Some((node, kernel)) = old_kernel(facts)? else {
        return Ok(Remedy::proved(say!(
            "issue new keys to the listed clients (kernel clients only on kernel 7.0 or later); disallow the old cipher once none are listed"
        )));
    };
    let summary = say!(
        "issue new keys to the listed clients, but not to CSI (spec.security.cephx.csi.keyType: aes): kernel {} on {} is older than 7.0 and could not mount with them. Mute the rest until that kernel is upgraded",
        kernel,
        node
    );
    let remedy = Remedy::proved(summary);
    if cluster.external || !rook_version(facts)?.is_some_and(knows_the_cipher) {
        let mute = ceph_call(Effect::Changes, cluster, "health mute AUTH_INSECURE_CLIENT_KEY_TYPE 4w");
        return Ok(remedy.step(mute.with_hazard(Hazard::LoosenSecurity)));
    }
    let mutes = Value::from_iter(codes.iter().map(|(code, _)| (*code, json!({"policy": "mute"}))));
    Ok(remedy.step(patch_spec(cluster, json!({"healthCheck": {"muteHealthWarning": mutes}}))))
}

/// Kernel clients read AES256K from here on.
const KERNEL: (u32, u32) = (7, 0);

/// Whether this Rook rotates keys to AES256K and mutes health codes.
fn knows_the_cipher(version: Version) -> bool {
    version >= (1, 20, 6) || ((1, 19, 10)..(1, 20, 0)).contains(&version)
}

/// The generation after that of any daemon's key. CSI's and the peer's are counted apart.
fn next_generation(cluster: &CephCluster) -> u32 {
    let of_daemons = cluster.status.cephx.iter().filter(|(kind, _)| !["csi", "rbdMirrorPeer"].contains(&kind.as_str()));
    of_daemons.map(|(_, key)| key.key_generation).max().unwrap_or_default().max(1).saturating_add(1)
}

fn global_id(facts: &Facts<'_>, cluster: &Cluster, health: &Health) -> Result<Option<Finding>, Gap> {
    let codes = raised(health, GLOBAL_ID);
    let Some((first, _)) = codes.first() else { return Ok(None) };
    let remedy = if *first == "AUTH_INSECURE_GLOBAL_ID_RECLAIM" {
        Remedy::proved(say!(
            "upgrade the listed clients (kernel, librbd, ceph-fuse), and disallow insecure reclaim only when none are left"
        ))
    } else {
        Remedy::proved(say!("disallow insecure reclaim: no connected client needs it. A client that is offline now and has a Ceph library from before April 2021 would fail to reconnect: upgrade it, or set the option back to true until then. Kernel clients never needed insecure reclaim"))
            .step(set_option(cluster, "mon", "auth_allow_insecure_global_id_reclaim", false))
    };
    let summary = say!("clients are allowed to reclaim their ID insecurely: {}", told(&codes));
    let finding = of_codes(cluster, Severity::Warning, &codes, summary, remedy).detail("global-id");
    // Rook disallows it at its first health check, unless a client needs it.
    let created = optional(facts.ceph_cluster())?.and_then(|it| it.metadata.creation_timestamp);
    let is_early = *first != "AUTH_INSECURE_GLOBAL_ID_RECLAIM" && time::is_within(facts, created, time::STAGE);
    Ok(Some(if is_early && !cluster.external { activity::recovering(finding) } else { finding }))
}

fn told(codes: &[(&str, &HealthCheck)]) -> Listed {
    clauses(codes.iter().map(|(_, check)| &check.summary.message))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_some_releases_of_rook_know_the_cipher() {
        for (version, knows) in [
            ((1, 13, 9), false),
            ((1, 19, 9), false),
            ((1, 19, 10), true),
            ((1, 20, 0), false),
            ((1, 20, 6), true),
            ((1, 21, 0), true),
        ] {
            assert_eq!(knows_the_cipher(version), knows, "{version:?}");
        }
    }

    #[test]
    fn the_next_generation_follows_the_daemons() {
        let cluster =
            |status| -> CephCluster { serde_json::from_value(serde_json::json!({"status": status})).unwrap() };
        let status = serde_json::json!({"cephx": {"osd": {"keyGeneration": 2}, "csi": {"keyGeneration": 7}}});
        assert_eq!(next_generation(&cluster(status)), 3);
        assert_eq!(next_generation(&cluster(serde_json::json!({}))), 2);
    }
}
