//! The leader election of a driver's sidecars. A new pod waits until the Lease of the old leader has expired, and a restart makes it begin again.

use jiff::{SignedDuration, Timestamp};

use crate::cluster::csi::csi_plugins::plugins;
use crate::facts::{Facts, Gap, both, optional};
use crate::objects::kube::Lease;
use crate::time;

/// Longer than the retry period, in which a leader renews its Lease. Rook sets it to 26 seconds.
const RETRY: SignedDuration = SignedDuration::from_secs(35);

/// The names of the Leases of csi-provisioner and csi-attacher.
pub(crate) fn leases(driver: &str) -> [String; 2] {
    let name = driver.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
    [name.clone(), format!("external-attacher-leader-{name}")]
}

pub(crate) struct Election {
    /// When the last leader stopped.
    pub since: Timestamp,
    /// When the new one has got the Lease.
    pub won: Option<Timestamp>,
}

/// `None` unless a new pod is about to follow the last leader, or has just done so.
pub(crate) fn election(facts: &Facts<'_>, driver: &str, leases: &[String]) -> Result<Option<Election>, Gap> {
    let Some((plugins, rows)) = optional(both(plugins(facts), facts.csi_pods()))? else { return Ok(None) };
    let Some(controller) = plugins.iter().find(|it| it.is_controller() && it.driver() == driver) else {
        return Ok(None);
    };
    let has_new_pod =
        |within| rows.iter().any(|it| controller.owns(it) && it.is_well() && it.has_started_within(within));
    if !has_new_pod(time::RECOVERY) {
        return Ok(None);
    }
    let read = facts.each(leases, |facts, name| facts.object::<Lease>(&controller.metadata.namespace, name))?;
    Ok(read.seen.into_iter().filter_map(|(_, it)| it).find_map(|Lease { spec, .. }| {
        let duration = SignedDuration::from_secs(spec.lease_duration_seconds.into());
        // A candidate may see the last renewal late, and tries with a jitter of over two retry periods.
        match time::older(facts, spec.renew_time, RETRY) {
            true => spec
                .renew_time
                .filter(|it| time::is_within(facts, Some(*it), time::STAGE) && has_new_pod(duration * 2 + RETRY))
                .map(|since| Election { since, won: None }),
            false => {
                let won = spec.acquire_time.filter(|it| time::is_within(facts, Some(*it), RETRY))?;
                Some(Election { since: won.checked_sub(duration).ok()?, won: Some(won) })
            }
        }
    }))
}

/// Whether the leader of that moment was the new one, so that an error of then is not due to the election.
pub(crate) fn had_won(facts: &Facts<'_>, driver: &str, at: Option<Timestamp>) -> bool {
    let won = election(facts, driver, &leases(driver)).ok().flatten().and_then(|it| it.won);
    won.zip(at).is_some_and(|(won, at)| won < at)
}
