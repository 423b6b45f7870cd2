//! The node's CNI configuration, and the process that holds a port.

use super::cni_configuration::{compare, is_used};
use super::{Inspected, Node, measured, proved};
use crate::action::{Mutation, Object};
use crate::check::Remedy;
use crate::cluster::net::multus::multus_pods;
use crate::cluster::node::node_access::Access;
use crate::cure::net::free_port;
use crate::facts::{Gap, Inspection};
use crate::hop::port::owner;
use crate::say;
use crate::shell::Command;

/// The container runtime uses the first configuration file in name order. Pods get no further networks unless that is Multus'.
pub(super) fn cni(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let compared = compare(node)?;
    if !compared.candidates.is_empty() {
        return Ok(compared);
    }
    let multus = multus_pods(node.facts)?
        .into_iter()
        .find(|row| row.node == node.name && row.is_well() && !row.has_just_restarted());
    let Some(multus) = multus else { return Ok(Inspected::default()) };
    let inspection = |access: Access<'_>| access.cni().filter(|_| access.pod.metadata.name == multus.name);
    node.read(inspection, |output, access| {
        let (directory, _) = access.mount(|path| path.ends_with("cni/net.d"))?;
        let all = output.cni_configuration.as_ref()?;
        let files: Vec<&(String, bool)> = all.iter().filter(|(name, _)| is_used(name)).collect();
        let evidence =
            node.evidence(directory, all.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>().join(" "));
        match files.iter().position(|(_, is_multus)| *is_multus) {
            Some(0) => {
                let missing = node
                    .messages("failed to find plugin")
                    .find_map(|message| message.split("plugin \"").nth(1)?.split('"').next())?;
                let state = if output.cni_binaries.contains(missing) { "present" } else { "missing" };
                measured(node.evidence("CNI binaries", format!("{missing}: {state}")))
                    .filter(|_| !output.cni_binaries.is_empty())
            }
            Some(_) => proved(
                "cni-configuration-before-multus",
                say!(
                    "the CNI configuration {} on {} sorts before that of Multus, so the runtime bypasses Multus",
                    files[0].0,
                    node.name
                ),
                Remedy::proved(say!(
                    "move {} out of {}, or give it a later name; then delete the pods that lack their networks",
                    files[0].0,
                    directory
                ))
                .step(
                    Command::changes(format!(
                        "mv {} /var/tmp/",
                        crate::shell::quoted(&format!("{directory}/{}", files[0].0))
                    ))
                    .on(node.name),
                )
                .steps(recreate(node).into_iter().map(Command::after_that)),
                evidence,
            ),
            // Cilium renames the file again and again; the check names its setting.
            None if all.iter().any(|(name, _)| name.ends_with(".cilium_bak")) => measured(evidence),
            None => proved(
                "multus-configuration-missing",
                say!("the CNI configuration of Multus is missing from {} on {}", directory, node.name),
                Remedy::proved(say!(
                    "restart Multus on {}, which writes the file again; then delete the pods that lack their networks",
                    node.name
                ))
                .step(Mutation::Restart(Object::pod(&multus.ns, &multus.name)).into())
                .steps(recreate(node)),
                evidence,
            ),
        }
    })
}

/// Deletes the finding's pods on this node that run without their networks.
fn recreate(node: &Node<'_, '_>) -> Vec<Command> {
    let pods = node.facts.at_hand::<crate::objects::kube::Pod>().into_iter().filter(|pod| {
        node.finding.objects.contains(&crate::check::ObjectRef::pod(pod))
            && crate::checks::net::attachment_missing::lacking(pod).is_some()
    });
    pods.map(crate::cluster::kube::pods::delete).collect()
}

/// The process that holds a port which a pod on the host network cannot bind.
pub(super) fn listener(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let Some(port) = node.messages("address already in use").find_map(port) else { return Ok(Inspected::default()) };
    let pods = node.finding.objects.iter().filter(|object| object.kind == "Pod").take(3);
    let pods = node.facts.each(pods, |facts, object| facts.pod(&object.namespace, &object.name))?;
    if pods.seen.iter().any(|(_, pod)| !pod.spec.host_network) {
        return Ok(Inspected::default());
    }
    let Some(owner) = owner(node.facts, node.name, port)? else {
        let by_hand = vec![Command::reads(Inspection::Listeners.by_hand()).on(node.name)];
        return Ok(Inspected { by_hand, ..Inspected::default() });
    };
    let cause = say!("{} listens on port {} on {}", owner.name(), port, node.name);
    Ok(proved("port-held-on-node", cause, free_port(&owner), owner.evidence()).unwrap_or_default())
}

/// The port in `listen tcp :9070: bind: …` or `unable to bind to v2:10.0.0.1:3300/0: …`.
fn port(message: &str) -> Option<u16> {
    let (_, address) = ["listen tcp", "bind to "].iter().find_map(|start| message.split_once(start))?;
    let address = address.trim_start_matches(['4', '6', ' ']).split([' ', '/']).next()?;
    address.trim_end_matches(':').rsplit(':').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn port_is_parsed_from_go_and_ceph_errors() {
        assert_eq!(port("listen tcp 10.0.0.1:9070: bind: address already in use"), Some(9070));
        assert_eq!(
            port("Processor -- bind unable to bind to v2:10.0.0.1:3300/0: (98) Address already in use"),
            Some(3300)
        );
        assert_eq!(port("bind: address already in use"), None);
    }
}
