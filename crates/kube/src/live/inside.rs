//! Runs a program that only looks, in a container.

use std::time::Duration;

use super::Live;
use super::ceph_exec::WAY;
use super::exec::Container;
use crate::facts::{Inspection, Why, inspect};

const PYTHON_START: Duration = Duration::from_secs(5);

impl Live {
    /// Returns its output. The timeout begins when it starts, so time spent in the queue does not count.
    pub async fn look_inside(
        &self,
        (ns, pod, container): (&str, &str, &str),
        command: &[String],
        limit: Duration,
    ) -> Result<Vec<u8>, Why> {
        let at = Container { ns: ns.to_owned(), pod: pod.to_owned(), container: container.to_owned() };
        self.api.inspect(&at, command, limit).await?.succeeded()
    }

    /// Runs an inspection. To a node's clock it adds the API server's, which a bundle could not tell later.
    pub(super) async fn inspect(&self, at: (&str, &str, &str), inspection: &Inspection) -> Result<Vec<u8>, Why> {
        // The script counts from its own start, and Python takes seconds to get there on a node that is overloaded.
        let start = if matches!(inspection, Inspection::Network { .. }) { PYTHON_START } else { Duration::ZERO };
        let limit = start + Duration::from_secs(inspect::SECONDS.into()) + WAY;
        let mut output = self.look_inside(at, &inspection.command(), limit).await.map_err(inspection_error)?;
        // `serve` replays both clocks.
        if *inspection == Inspection::Clock && !String::from_utf8_lossy(&output).contains("api-clock ") {
            output.extend(format!("api-clock {}\n", self.api.now().as_second()).bytes());
        }
        Ok(output)
    }
}

/// Tells an inspection that cannot run here from one that failed.
pub(super) fn inspection_error(why: Why) -> Why {
    const COMMAND_NOT_FOUND: i32 = 127;
    match why {
        // The container runtime did not find the first program.
        Why::Unreachable(stderr) | Why::Failed { stderr, .. }
            if stderr.contains("executable file") && stderr.contains("not found") =>
        {
            Why::Failed { rc: COMMAND_NOT_FOUND, stderr }
        }
        why => why,
    }
}
