//! The guards for the restart of a pod of Multus or Kube-OVN. None carries traffic: only pods that start or stop wait for it.

use super::Draft;
use crate::checks::ovn::kube_ovn_controller_unhealthy::CONTROLLER;
use crate::facts::kinds;
use crate::fix::restart::READY_WITHIN;
use crate::fix::{Condition, Step};
use crate::objects::kube::Pod;
use crate::operation::Resource;
use crate::say;

impl Draft<'_> {
    /// Empty for any other pod.
    pub(super) fn network_pod_guards(&mut self, pod: &Pod) -> Vec<Condition> {
        let (ns, name, node) = (&pod.metadata.namespace, &pod.metadata.name, &pod.spec.node_name);
        let mut guards = Vec::new();
        if name.starts_with("kube-ovn-cni") {
            self.guard([Condition::OvnLeads]);
            guards.push(Condition::PodWell {
                ns: ns.clone(),
                label: "app=ovs".into(),
                node: Some(node.clone()),
                instead_of: Vec::new(),
            });
            self.interrupts([say!("pods that start or stop on {} wait for kube-ovn-cni, usually a minute; running pods keep their network", node)]);
            self.describe(
                say!("recreate the kube-ovn-cni pod on {} and wait until it is Ready", node),
                [],
                [say!("if its log then shows \"waiting for ovs ready\" or \"network not ready after … ping to gateway\", the fault is in the layer below: delete the ovs-ovn pod on {}, and on no other node", node)],
            );
        } else if name.starts_with(CONTROLLER) {
            // An earlier step may be what brings them back.
            match self
                .choice
                .writes()
                .iter()
                .filter_map(|it| it.object())
                .any(|it| it.is(Resource::Node) || it.name.starts_with("ovn-central"))
            {
                true => self.add([Step::wait(
                    say!("wait until {}", Condition::OvnLeads.text()),
                    Condition::OvnLeads,
                    READY_WITHIN,
                )]),
                false => self.guard([Condition::OvnLeads]),
            }
            guards.extend((!node.is_empty()).then(|| Condition::NodeReady { node: node.clone() }));
            self.interrupts([say!("if this pod is the leader, new pods wait for an address until another takes over, usually half a minute; running pods keep theirs")]);
            let log = say!(
                "if the new pod also fails, its log shows why: kubectl -n {} logs deployment/{} --tail=50",
                ns,
                CONTROLLER
            );
            if self.case.placed.finding.objects.first().is_some_and(|it| it.kind == kinds::LEASE.kind)
                && self.plan.steps.is_empty()
            {
                guards.push(Condition::LeaseStale { ns: ns.clone(), name: CONTROLLER.to_owned() });
                let others = say!(
                    "if there is still no leader, check the other pods' logs for why they do not acquire the Lease, and restart them all: kubectl -n {} rollout restart deployment {}",
                    ns,
                    CONTROLLER
                );
                self.describe(
                    say!("recreate pod {}, which holds the Lease but is not renewing it", name),
                    [],
                    [log, others],
                );
            } else {
                self.describe(say!("recreate pod {} and wait until the new pod is Ready", name), [], [log]);
            }
        } else if name.contains("multus") {
            self.interrupts([say!("a pod that starts on {} before the new Multus pod is Ready waits, or gets no storage network (NET016); running pods keep running", node)]);
            let does = say!("recreate the Multus pod on {} and wait until it is Ready", node);
            let next = match pod.is_ready() {
                true => [
                    say!(
                        "if the API server rejects its new token, compare the clock on {} with the control plane's (timedatectl)",
                        node
                    ),
                    say!(
                        "if it is Ready but its socket is missing, compare the daemon's socketDir with the one in /etc/cni/net.d/00-multus.conf on {}",
                        node
                    ),
                ],
                false => [
                    say!("if the new pod also crashes, its log shows why; if it is OOM-killed, raise its limit"),
                    say!("if it logs nothing, read the container runtime log on {}", node),
                ],
            };
            self.describe(does, [], next);
        } else {
            return guards;
        }
        // It may have recovered since, but an earlier step is meant to change that.
        guards.extend(
            (!pod.is_ready() && self.plan.steps.is_empty())
                .then(|| Condition::StillDown { ns: ns.clone(), pod: name.clone() }),
        );
        guards
    }
}
