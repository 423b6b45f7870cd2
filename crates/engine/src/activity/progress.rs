//! Whether something unfinished still gets time. It does only before its deadline, and while nothing shows a cause.

use jiff::Timestamp;

use super::definite::is_definite;
use crate::facts::Facts;
use crate::objects::kube::{Event, Pod};
use crate::time::{self, is_young, older};

/// gRPC codes that say only that a driver has not answered yet.
const UNANSWERED: [&str; 4] = ["Aborted", "Canceled", "DeadlineExceeded", "Unavailable"];
/// A sidecar may exit once while its driver starts.
const RESTARTS: u32 = 2;

/// For provisioning, attaching or mounting that began at `since` and has had these warnings.
pub(crate) fn operation_progresses<'e>(
    facts: &Facts<'_>,
    since: Option<Timestamp>,
    mut warnings: impl Iterator<Item = &'e Event>,
) -> bool {
    is_young(facts, since)
        && !warnings.any(|it| {
            is_definite(it)
                || has_timed_out(it)
                || (is_driver_error(&it.message) && older(facts, it.first_seen(), time::FIRST_RETRIES))
        })
}

/// For a pod that has not been Ready since then. Each restart resets that time, so a crash loop gets none.
pub(crate) fn pod_progresses(facts: &Facts<'_>, since: Option<Timestamp>, pod: &Pod) -> bool {
    let crashes = pod.statuses().any(|it| {
        let is_short = it.terminated().is_some_and(|end| end.exit_code != 0 && is_young(facts, end.started_at));
        !it.ready && it.restart_count >= RESTARTS && is_short
    });
    is_young(facts, since) && !crashes
}

/// The driver has handled the call, and returned an error.
pub(crate) fn is_driver_error(message: &str) -> bool {
    message.split_once("rpc error: code = ").is_some_and(|(_, code)| !UNANSWERED.iter().any(|it| code.starts_with(it)))
}

/// Kubernetes has already waited for the whole deadline.
fn has_timed_out(event: &Event) -> bool {
    let is_mount = event.reason == "FailedMount" && event.message.contains("code = DeadlineExceeded");
    is_mount || event.message.contains("timed out waiting for external-attacher")
}
