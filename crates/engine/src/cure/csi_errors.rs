//! Interprets Ceph CSI errors in PVC and pod events.

use serde::Deserialize;

use super::commands::{ceph, import_again};
use crate::action::{Mutation, Pods};
use crate::check::{Remedy, Text};
use crate::clean::telling;
use crate::cluster::csi::named_reasons;
use crate::cluster::rook::operator::restart;
use crate::facts::Cluster;
use crate::hazard::Hazard;
use crate::knowledge::{Failure, Step};
use crate::operation::CephChange;
use crate::products::ceph_csi::family;
use crate::say;
use crate::shell::Command;
use crate::state::State;

/// The reason CSI refused, named as in the knowledge base. Ordered: if several were seen, act on the first. Messages that
/// only report a hung earlier attempt come last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Cause {
    NotRegistered,
    /// Kubernetes refuses the driver's own account.
    Forbidden,
    Secret,
    Configuration,
    KeyService,
    Denied,
    Fenced,
    Backend,
    NoMds,
    Full,
    InUse,
    Unreachable,
    /// The attacher is not responding. It may have recovered, so mount errors come first.
    NotAttached,
    Other,
    /// A consequence: something below does not answer in time.
    Hangs,
}

impl Cause {
    pub fn of(message: &str) -> Self {
        named_reasons(Step::VolumeCall).find(|(_, failure)| failure.is_in(message)).map_or(Self::Other, |it| it.0)
    }

    pub fn is_timeout(self) -> bool {
        matches!(self, Self::Unreachable | Self::Hangs)
    }

    /// The ID of its fact.
    pub fn fact(self) -> Option<&'static str> {
        Some(&self.failure()?.id)
    }

    fn failure(self) -> Option<&'static Failure> {
        named_reasons(Step::VolumeCall).find_map(|(cause, failure)| (self == cause).then_some(failure))
    }

    /// Completes the sentence "it fails because …". For an unknown error, uses the end of its message, which names the
    /// reason.
    pub fn told(self, message: &str) -> Text {
        const SHOWN: usize = 200;
        self.failure().map_or_else(|| say!("{}", telling(message, SHOWN)), Failure::why)
    }

    /// The violated states, if the message shows them.
    pub fn lacks(self) -> Option<&'static [State]> {
        self.failure()?.lacks.as_deref()
    }

    /// The fix, for a fault on a node or else in the controller. The message only gives the kind of fault, so every command
    /// is advisory, and data read elsewhere may override it.
    pub fn remedy(self, cluster: &Cluster, driver: &str, node: Option<&str>) -> Remedy {
        let remedy = Remedy::guided(self.failure().map_or_else(|| say!("fix the quoted error"), Failure::cure));
        let operator = restart(&cluster.operator_ns);
        let plugin = |node| restart_plugin(cluster, driver, node);
        let later = |when: &str, command: Option<Command>| remedy.clone().steps(command.map(|it| it.when(when)));
        match self {
            Self::NotRegistered => later("if it runs there", node.and_then(|node| plugin(Some(node)))),
            Self::NotAttached => later("if they are Ready", plugin(None)),
            Self::Hangs if node.is_some() => later(
                "if Ceph answers, it still hangs, and nothing there is mounted by ceph-fuse or rbd-nbd",
                plugin(node),
            ),
            Self::Hangs => later("if Ceph answers and it still hangs", plugin(node)),
            Self::InUse => remedy.step(
                Command::disrupts(
                    "kubectl taint nodes <node> node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
                )
                .with_hazard(Hazard::LoseData)
                .when("if the node of the watcher is powered off for certain"),
            ),
            Self::Fenced => remedy.step(
                ceph(cluster, CephChange::Unblock { is_range: false, address: "<address>".into() })
                    .when("when the node has rebooted"),
            ),
            _ if cluster.without_rook => remedy,
            Self::Secret | Self::Denied if cluster.external => import_again(remedy, &cluster.ns, None),
            Self::Secret | Self::Denied => remedy.step(operator.when("if the StorageClass names Rook's Secrets")),
            Self::Configuration => remedy.step(operator.when("if the clusterID is correct")),
            _ => remedy,
        }
    }
}

/// The command that restarts a driver's plugin on a node, or else its controller, in either layout of Rook.
pub(crate) fn restart_plugin(cluster: &Cluster, driver: &str, node: Option<&str>) -> Option<Command> {
    let family = family(driver).filter(|_| !cluster.without_rook)?;
    let [classic, of_operator] = match node {
        Some(_) => [format!("csi-{family}plugin"), format!("{driver}-nodeplugin")],
        None => [format!("csi-{family}plugin-provisioner"), format!("{driver}-ctrlplugin")],
    };
    Some(Mutation::RestartPods(Pods::new(&cluster.operator_ns, "app", &[&classic, &of_operator], node)).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_consequence_is_never_the_cause() {
        for (message, cause) in [
            (
                "rpc error: code = Aborted desc = an operation with the given Volume ID 0001 already exists",
                Cause::Hangs,
            ),
            ("rpc error: code = DeadlineExceeded desc = rados: ret=-13, Permission denied", Cause::Denied),
            (
                "AttachVolume.Attach failed for volume \"pvc-1\" : timed out waiting for external-attacher of rook-ceph.rbd.csi.ceph.com CSI driver to attach volume 0001",
                Cause::NotAttached,
            ),
            ("rados: ret=-110, Connection timed out", Cause::Unreachable),
            ("missing ID field 'adminID' in secrets", Cause::Secret),
            (
                "error getting secret a in namespace b: secrets \"a\" is forbidden: User \"system:serviceaccount:b:c\" cannot get",
                Cause::Forbidden,
            ),
            ("rados: ret=-1, Operation not permitted", Cause::Denied),
            ("something new", Cause::Other),
        ] {
            assert_eq!(Cause::of(message), cause, "{message}");
        }
        assert!(Cause::Other < Cause::Hangs);
    }

    #[test]
    fn knowledge_has_the_causes_in_their_order() {
        let causes: Vec<Cause> = named_reasons(Step::VolumeCall).map(|(cause, _)| cause).collect();
        assert!(causes.is_sorted() && causes.len() == Step::VolumeCall.failures().count(), "{causes:?}");
    }
}
