//! Kube-OVN.

pub mod address_request_wrong;
pub mod attachment_without_subnet;
pub mod database_nodes_disagree;
pub mod kube_ovn_cni_unhealthy;
pub mod kube_ovn_controller_unhealthy;
pub mod node_setting_differs;
pub mod not_hardened;
pub mod ovn_central_down;
pub mod ovn_database_broken;
pub mod ovs_ovn_outdated;
pub mod ovs_ovn_unhealthy;
pub mod pinger_failing;
pub mod provider_network_not_ready;
pub mod stale_after_reboot;
pub mod stale_chassis;
pub mod subnet_conflict;
pub mod subnet_exhausted;
pub mod vpc_nat_gateway_failing;

use crate::check::Evidence;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Settled, both};
use crate::objects::kube::Lease;
use crate::products::kube_ovn::AGENTS;
use crate::shell::Command;

/// Those of one of them, by what their names begin with: `kube-ovn-cni-`, `ovs-ovn-`.
fn pods<'s>(facts: &Facts<'s>, ns: &str, prefix: &str) -> Result<&'s [PodRow], Gap> {
    Ok(PodRow::named(facts.pods_where(ns, AGENTS)?, prefix))
}

/// The command that waits until the pod of an agent on a node is Ready.
fn wait(ns: &str, app: &str, node: &str) -> Command {
    Command::reads(format!(
        "kubectl -n {ns} wait pod -l app={app} --field-selector spec.nodeName={node} --for=condition=Ready --timeout=10m"
    ))
}

/// The command that gives a Deployment a pod for each node that the installer has chosen for them.
fn scale_up(ns: &str, name: &str) -> Command {
    let masters = "$(kubectl get nodes -l kube-ovn/role=master -o name | grep -c .)";
    Command::changes(format!("kubectl -n {ns} scale deployment {name} --replicas={masters}"))
}

/// Errors in the log of a Kube-OVN component: klog writes the letter, then month and day.
const LOG_ERRORS: &[&str] = &["E0", "E1", "F0", "F1", "panic"];

/// The log of the kube-ovn-controller that leads, with its pod's name. None if none leads that is healthy, which
/// OVN004 reports.
pub(crate) fn leader_log<'s>(facts: &Facts<'s>, ns: &str) -> Result<Option<(&'s str, &'s Log)>, Gap> {
    let lease = facts.object::<Lease>(ns, "kube-ovn-controller");
    let (rows, lease) = both(pods(facts, ns, "kube-ovn-controller-"), lease)?;
    let holder = lease.map_or("", |lease| lease.spec.holder_identity.as_str());
    match rows.iter().find(|row| row.name == holder && row.is_well()) {
        Some(row) => Ok(Some((&row.name, facts.log(ns, &row.name, "kube-ovn-controller")?))),
        None => Ok(None),
    }
}

/// A container's log: of this run, or of the one before.
struct LogOf<'n> {
    pod: &'n str,
    container: &'n str,
    previous: bool,
}

/// The last such line of the first log that has one. A log that is missing leaves it open only if no other has it.
fn proof(
    facts: &Facts<'_>,
    ns: &str,
    logs: &[LogOf<'_>],
    is_it: impl Fn(&LogLine) -> bool,
) -> Result<Option<Evidence>, Gap> {
    let read = facts.each(logs, |facts, LogOf { pod, container, previous }| {
        let log = if *previous { facts.previous_log(ns, pod, container) } else { facts.log(ns, pod, container) };
        log.settled()
    })?;
    let mut unread = None;
    for (of, log) in read.seen {
        match log {
            Ok(log) => match log.lines.iter().rfind(|line| is_it(line)) {
                Some(line) => return Ok(Some(Evidence::log(ns, of.pod, of.container, line))),
                None => continue,
            },
            Err(unknown) => unread = Some(unknown),
        }
    }
    unread.map_or(Ok(None), |unknown| Err(Gap::Unknown(unknown)))
}

/// The command that lists who has an address of a Subnet: these objects are as many as pods, and are not read.
fn addresses_of(subnet: &str) -> Command {
    Command::reads(format!("kubectl get ips.kubeovn.io -l ovn.kubernetes.io/subnet={subnet}"))
}

/// The command that creates a Subnet. No API shows which range is free in the surrounding networks.
fn new_subnet(name: &str, mut spec: serde_json::Value) -> Command {
    spec["cidrBlock"] = "<range>".into();
    let subnet =
        serde_json::json!({"apiVersion": "kubeovn.io/v1", "kind": "Subnet", "metadata": {"name": name}, "spec": spec});
    Command::changes(format!("echo {} | kubectl create -f -", crate::shell::quoted(&subnet.to_string())))
}
