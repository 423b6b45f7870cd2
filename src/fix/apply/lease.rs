//! One fix at a time in a cluster: a Lease in its namespace says who is at work.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::facts::live::{Live, Write, Written};
use crate::facts::{Answer, Cluster, Fact, Source, Why, kinds};
use crate::fix::journal::Journal;

const NAME: &str = "kubectl-rookdoctor-fix";
/// Between the user and the fix in the name of its holder.
const WITH: &str = " with fix ";
/// One whose holder died is free after this time.
pub const HELD_FOR: Duration = Duration::from_secs(120);
const RENEW_AFTER: Duration = Duration::from_secs(15);
/// Without a renewal for this long the fix stops, so that its last step ends before another may take the Lease.
const RENEW_DEADLINE: Duration = Duration::from_secs(90);

pub struct Lease {
    whole: Value,
    renewed: Instant,
}

impl Lease {
    /// Acquires it for a user and a fix, if it is free or its holder is gone. The error names the holder.
    pub async fn take(
        live: &Live,
        cluster: &Cluster,
        (user, id): (&str, &str),
        is_over: &(dyn Fn(&Value) -> bool + Sync),
    ) -> Result<Self, String> {
        let (now, renewed) = (time(live.now()), Instant::now());
        let spec = json!({"holderIdentity": format!("{user}{WITH}{id}"),
            "leaseDurationSeconds": HELD_FOR.as_secs(), "acquireTime": now, "renewTime": now});
        let lease = json!({"apiVersion": "coordination.k8s.io/v1", "kind": "Lease",
            "metadata": {"name": NAME, "namespace": cluster.ns}, "spec": spec});
        let create = Write::Create { kind: kinds::LEASE, ns: &cluster.ns, object: &lease };
        let written = match live.write(&create, false).await {
            Err(Written::Conflict(_)) => {
                let mut there = read(live, cluster).await?;
                let is_free = is_abandoned(&there, live.now()) || is_over(&there);
                if let Some(holder) = holder(&there).filter(|_| !is_free) {
                    return Err(format!("another fix is under way in {}: {holder}", cluster.ns));
                }
                there["spec"] = spec;
                replace(live, &there).await
            }
            written => written,
        };
        match written {
            Ok(whole) => Ok(Self { whole, renewed }),
            Err(Written::Conflict(_)) => Err(format!("another fix began in {} at this moment", cluster.ns)),
            Err(why) => Err(format!("the Lease that keeps two fixes apart cannot be taken: {why}")),
        }
    }

    /// The same for a process that does not poll, and has exclusive use of this id.
    pub(crate) async fn take_once(
        live: &Live,
        cluster: &Cluster,
        (user, id): (&str, &str),
        journal: &Journal,
    ) -> Result<Self, String> {
        Self::take(live, cluster, (user, id), &|lease| is_dead(lease, live.now(), journal, id)).await
    }

    /// Says that we are still at work. One that someone else has taken meanwhile is an error.
    pub async fn keep(&mut self, live: &Live) -> Result<(), String> {
        if self.renewed.elapsed() < RENEW_AFTER {
            return Ok(());
        }
        let sent = Instant::now();
        self.whole["spec"]["renewTime"] = time(live.now()).into();
        let mut written = replace(live, &self.whole).await;
        if matches!(written, Err(Written::Conflict(_))) {
            written = match self.reread(live).await {
                Ok(mut current) => {
                    current["spec"] = self.whole["spec"].clone();
                    replace(live, &current).await
                }
                Err(why) => Err(why),
            };
        }
        match written {
            Ok(whole) => {
                *self = Self { whole, renewed: sent };
                Ok(())
            }
            Err(Written::Gone) => Err("the Lease was taken by another fix".into()),
            Err(Written::Conflict(_)) => Err("the Lease was changed by someone else".into()),
            // The server may be out of reach for a moment.
            Err(_) if is_safe_without_renewal(self.renewed.elapsed()) => Ok(()),
            Err(why) => Err(format!("the Lease could not be renewed: {why}")),
        }
    }

    /// Lets go of it. One that someone else has taken meanwhile is left alone.
    pub async fn give_back(self, live: &Live) -> Result<(), Written> {
        let mut deleted = delete(live, &self.whole).await;
        if matches!(deleted, Err(Written::Conflict(_))) {
            deleted = match self.reread(live).await {
                Ok(current) => delete(live, &current).await,
                Err(why) => Err(why),
            };
        }
        match deleted {
            Ok(_) | Err(Written::Gone | Written::Conflict(_)) => Ok(()),
            Err(why) => Err(why),
        }
    }

    /// The current version after a conflict, or `Gone` if the Lease is no longer ours. A conflict alone does not prove
    /// that: a renewal whose response was lost also leaves our resourceVersion behind.
    async fn reread(&self, live: &Live) -> Result<Value, Written> {
        let ns = self.whole["metadata"]["namespace"].as_str().unwrap_or_default();
        let current = fetch(live, ns).await.map_err(Written::Refused)?;
        let is_ours = |lease: &Value| {
            ["holderIdentity", "acquireTime"].iter().all(|field| lease["spec"][field] == self.whole["spec"][field])
        };
        current.filter(is_ours).ok_or(Written::Gone)
    }
}

fn is_safe_without_renewal(elapsed: Duration) -> bool {
    elapsed < RENEW_DEADLINE
}

async fn fetch(live: &Live, ns: &str) -> Result<Option<Value>, Why> {
    let fact = Fact::Whole { kind: kinds::LEASE, ns: ns.to_owned(), name: NAME.into() };
    match live.fetch(&fact).await?.answer {
        Answer::Objects(objects) => Ok(objects.into_iter().next()),
        _ => Ok(None),
    }
}

async fn delete(live: &Live, lease: &Value) -> Result<Value, Written> {
    let text = |field: &str| lease["metadata"][field].as_str().unwrap_or_default();
    let (ns, uid, version) = (text("namespace"), text("uid"), text("resourceVersion"));
    live.write(&Write::Delete { kind: kinds::LEASE, ns, name: NAME, uid, version }, false).await
}

async fn read(live: &Live, cluster: &Cluster) -> Result<Value, String> {
    match fetch(live, &cluster.ns).await {
        Ok(Some(lease)) => Ok(lease),
        Ok(None) => Err(format!("another fix ended in {} at this moment: try again", cluster.ns)),
        Err(why) => Err(format!("the Lease that keeps two fixes apart cannot be read: {why}")),
    }
}

async fn replace(live: &Live, lease: &Value) -> Result<Value, Written> {
    let ns = lease["metadata"]["namespace"].as_str().unwrap_or_default();
    live.write(&Write::Replace { kind: kinds::LEASE, ns, name: NAME, object: lease }, false).await
}

/// The form of the API's MicroTime.
fn time(at: Timestamp) -> String {
    at.strftime("%Y-%m-%dT%H:%M:%S%.6fZ").to_string()
}

fn holder(lease: &Value) -> Option<&str> {
    lease["spec"]["holderIdentity"].as_str().filter(|holder| !holder.is_empty())
}

fn seconds(lease: &Value) -> u64 {
    lease["spec"]["leaseDurationSeconds"].as_u64().unwrap_or(60)
}

/// The holder, unless the Lease has expired by the server's clock, which the holder also used.
fn held_by(lease: &Value, now: Timestamp) -> Option<&str> {
    let renewed: Timestamp = lease["spec"]["renewTime"].as_str()?.parse().ok()?;
    holder(lease).filter(|_| now.duration_since(renewed).as_secs() < seconds(lease).cast_signed())
}

/// Whether it expired so long ago that there is no need to watch it first. The holder's clock may be wrong, so the server's
/// own timestamps on the object count too, and a margin of `HELD_FOR` allows for skew between API servers.
fn is_abandoned(lease: &Value, now: Timestamp) -> bool {
    let updates = lease["metadata"]["managedFields"].as_array().into_iter().flatten().map(|entry| &entry["time"]);
    let times = updates.chain([&lease["metadata"]["creationTimestamp"], &lease["spec"]["renewTime"]]);
    let last = times.filter_map(|time| time.as_str()?.parse::<Timestamp>().ok()).max();
    let limit = seconds(lease).saturating_add(HELD_FOR.as_secs());
    last.is_some_and(|last| now.duration_since(last).as_secs() >= limit.cast_signed())
}

/// A one-shot caller judges a Lease by its expiry and by what this machine knows about its holder. This process has
/// exclusive use of this fix id, so any other holder for it is dead.
fn is_dead(lease: &Value, now: Timestamp, journal: &Journal, id: &str) -> bool {
    let is_dead = |of: &str| of == id || journal.was_killed(of);
    held_by(lease, now).is_none_or(|holder| holder.rsplit_once(WITH).is_some_and(|(_, of)| is_dead(of)))
}

/// A polling caller judges another holder's Lease by the local clock only: it expires once it has been unchanged for its
/// full duration.
#[derive(Debug, Default)]
pub struct Unrenewed(Mutex<Option<(String, Instant)>>);

impl Unrenewed {
    pub fn is_over(&self, lease: &Value) -> bool {
        let version = lease["metadata"]["resourceVersion"].as_str().unwrap_or_default();
        let mut seen = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match &*seen {
            Some((same, since)) if same == version => since.elapsed().as_secs() >= seconds(lease),
            _ => {
                *seen = Some((version.to_owned(), Instant::now()));
                false
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_holder_with_a_slow_clock_has_not_abandoned_its_lease() {
        let at = |text: &str| -> Timestamp { text.parse().unwrap() };
        let lease = json!({"metadata": {"managedFields": [{"time": "2026-01-01T00:00:00Z"}]},
            "spec": {"leaseDurationSeconds": 60, "renewTime": "2001-01-01T00:00:00.000000Z"}});
        assert!(!is_abandoned(&lease, at("2026-01-01T00:02:59Z")));
        assert!(is_abandoned(&lease, at("2026-01-01T00:03:00Z")));
        assert!(!is_abandoned(&json!({}), at("2026-01-01T00:02:00Z")));
    }

    #[test]
    fn work_stops_well_before_the_lease_expires() {
        assert!(is_safe_without_renewal(RENEW_AFTER * 4));
        assert!(!is_safe_without_renewal(HELD_FOR - RENEW_AFTER));
    }

    #[test]
    fn a_lease_is_held_until_its_time_is_over() {
        let at = |text: &str| -> Timestamp { text.parse().unwrap() };
        let lease = json!({"spec": {"holderIdentity": "ann with fix 1", "leaseDurationSeconds": 60,
            "renewTime": "2026-01-01T00:00:00.000000Z"}});
        assert_eq!(held_by(&lease, at("2026-01-01T00:00:59Z")), Some("ann with fix 1"));
        assert_eq!(held_by(&lease, at("2026-01-01T00:01:00Z")), None);
        assert_eq!(time(at("2026-01-01T00:00:59.5Z")), "2026-01-01T00:00:59.500000Z");
        assert_eq!(held_by(&json!({"spec": {"holderIdentity": ""}}), at("2026-01-01T00:00:00Z")), None);
    }
}
