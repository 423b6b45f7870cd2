//! A daemon that was killed for memory gets a higher limit.

use rookdoctor_knowledge::action;
use serde_json::Value;

use super::{Draft, Drafted};
use crate::cluster::kube::quantity::{bytes, text};
use crate::cure::workloads::memory::killed_daemons;
use crate::facts::kinds;
use crate::fix::{Condition, Step};
use crate::operation::Edit;
use crate::say;

/// The operator goes through the monitors first, and waits for each daemon that it restarts.
const RESTARTS_WITHIN: u64 = 1800;

impl Draft<'_> {
    /// A daemon that was killed at its limit does use it, so its hosts must have room for the new one.
    pub(super) fn set_memory_limit(
        &mut self,
        target: &action::Object,
        edit: &Edit,
        (path, limit): (&[String], &Value),
    ) -> Drafted {
        let ((kind, whole), limit) = (self.read(target)?, text(limit));
        let pod =
            self.failing_pod()?.filter(|_| self.choice.restores().is_none() && kind.group == kinds::CEPH_CLUSTER.group);
        self.patch(target, edit)?;
        let Some(((label, container), bytes)) = pod.and_then(killed_daemons).zip(bytes(&limit)) else { return Ok(()) };
        let (ns, name) = (&target.ns, &target.name);
        self.guard([Condition::MemoryRoom { ns: ns.clone(), label: label.clone(), bytes: bytes as u64 }]);
        if !self.choice.is_own || self.plan.steps.is_empty() {
            return Ok(());
        }
        self.interrupts(match container {
            "mgr" => Some(say!(
                "each mgr restarts; the dashboard, metrics and CephFS volume provisioning pause until one is active"
            )),
            "ceph-exporter" => Some(say!("each exporter restarts: its metrics will have a gap")),
            _ => None,
        });
        self.describe(
            say!("raise {} of {} to {} and wait until its pods have it", path.join("."), name, limit),
            [say!("the new limit may not be enough: watch the container's memory usage")],
            [say!(
                "if the pods keep their old limit, the operator reports why: kubectl -n {} describe {} {}",
                ns,
                kind.kind.to_lowercase(),
                name
            )],
        );
        // Any patch of the CephCluster has these.
        if kind != kinds::CEPH_CLUSTER {
            self.guard([Condition::Quorum { without: Vec::new() }]);
            if whole["status"]["observedGeneration"]
                .as_i64()
                .is_some_and(|it| Some(it) < whole["metadata"]["generation"].as_i64())
            {
                self.plan
                    .warn(say!("Rook has not yet applied an earlier change to {}: it will apply both together", name));
            }
        }
        let does = say!("wait until every pod of {} has the new limit and is healthy", label);
        let until = Condition::MemoryLimit { ns: ns.clone(), label, container: container.to_owned(), limit };
        self.last.push(Step::wait(does, until, RESTARTS_WITHIN));
        Ok(())
    }
}
