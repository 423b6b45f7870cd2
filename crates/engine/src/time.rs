//! How long things may take, and how long their messages count. Each duration follows a timer of Kubernetes, Rook or Ceph.

use jiff::{SignedDuration, Timestamp};

use crate::facts::Facts;

// Deadlines. An object has this long only while it makes progress: see `status`.

/// Kubelets and CSI sidecars double their back-off from at most a second, so they have tried again four times.
pub const FIRST_RETRIES: SignedDuration = SignedDuration::from_secs(15);
/// A pod starts, or a volume is provisioned: the kubelet's timeout for a mount and for a call to the runtime.
pub const POD_START: SignedDuration = SignedDuration::from_mins(2);
/// A node or a controller is back: the default toleration of NotReady, and the longest CrashLoopBackOff.
pub const RECOVERY: SignedDuration = SignedDuration::from_mins(5);
/// One stage of a reconcile: a Deployment's progress deadline, and Rook's timeout for a mon.
pub const STAGE: SignedDuration = SignedDuration::from_mins(10);
/// The operator has reached a resource: a stage, and a recovery before it.
pub const RECONCILE: SignedDuration = SignedDuration::from_mins(15);
/// A mon is replaced: Rook's timeout, and the stage that starts the new one.
pub const MON_FAILOVER: SignedDuration = SignedDuration::from_mins(20);
/// Work on one node: Rook's `osdMaintenanceTimeout`.
pub const MAINTENANCE: SignedDuration = SignedDuration::from_mins(30);
/// Work on all nodes shows progress: twice that.
pub const ROLLOUT: SignedDuration = SignedDuration::from_hours(1);
/// An older edit explains nothing.
pub const OLDEST_CHANGE: SignedDuration = SignedDuration::from_hours(24);

// Cadences. A fault that lasts is reported again within this time, so an older message says nothing about now.

/// A running application whose writes fail.
pub(crate) const WRITE_REPEAT: SignedDuration = SignedDuration::from_mins(1);
/// Kubelets, sidecars and health checks: the Event spam filter passes one in five minutes, and two may be missed.
pub const POLL_REPEAT: SignedDuration = SignedDuration::from_mins(15);
/// Controllers: their longest back-off is 1000 seconds.
pub const RECONCILE_REPEAT: SignedDuration = SignedDuration::from_mins(20);
/// The Event of a controller: a series is renewed every 30 minutes.
pub const EVENT_REPEAT: SignedDuration = SignedDuration::from_mins(35);
/// Anything else: the API server's `--event-ttl`.
pub const EVENT_TTL: SignedDuration = SignedDuration::from_hours(1);

/// Whether this moment is known and at least so long ago.
pub(crate) fn older(facts: &Facts<'_>, at: Option<Timestamp>, than: SignedDuration) -> bool {
    at.is_some_and(|at| facts.now().duration_since(at) >= than)
}

/// Whether this is recent enough that it may resolve by itself. No timestamp means not recent.
pub(crate) fn is_young(facts: &Facts<'_>, since: Option<Timestamp>) -> bool {
    since.is_some_and(|since| facts.now().duration_since(since) < POD_START)
}

/// Whether this moment is known and less than so long ago.
pub(crate) fn is_within(facts: &Facts<'_>, at: Option<Timestamp>, time: SignedDuration) -> bool {
    at.is_some_and(|at| facts.now().duration_since(at) < time)
}
