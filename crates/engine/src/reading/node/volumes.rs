//! Why a volume does not mount on a node: its kernel clients, modules and messages.

use super::{Inspected, Node, measured, proved};
use crate::check::Remedy;
use crate::cluster::node::node_access::Access;
use crate::facts::{Gap, Inspection};
use crate::reading::candidate::Hop;
use crate::reading::observations::Observation;
use crate::say;
use crate::shell::Command;

fn in_plugin(inspection: Inspection) -> impl Fn(Access<'_>) -> Option<Inspection> {
    move |access| access.has_sys().then(|| inspection.clone())
}

pub(super) fn clients(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    node.read(in_plugin(Inspection::Clients), |output, _| {
        let client = output.clients.iter().find(|client| client.is_blocklisted || client.pending > 0)?;
        let state = if client.is_blocklisted { "blocklisted, " } else { "" };
        measured(
            node.evidence(&format!("kernel {}", client.name), format!("{state}{} requests pending", client.pending)),
        )
    })
}

pub(super) fn module(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    let Some(message) = node.messages("modprobe").chain(node.messages("krbd")).next() else {
        return Ok(Inspected::default());
    };
    let module = if message.contains("rbd") { "rbd" } else { "ceph" };
    node.read(in_plugin(Inspection::Modules), |output, _| {
        let state = if output.modules.contains(module) { "loaded" } else { "not loaded" };
        let evidence = node.evidence("/sys/module", format!("{module}: {state}"));
        // The error of modprobe says more.
        if output.modules.contains(module) || message.contains("modprobe") {
            return measured(evidence);
        }
        let remedy = Remedy::proved(say!(
            "load the module, also at boot; a kernel without it needs mounter: rbd-nbd in the StorageClass"
        ))
        .step(Command::changes(format!("modprobe {module}")).on(node.name));
        proved(
            "kernel-module-not-loaded",
            say!("the kernel module {} is not loaded on {}", module, node.name),
            remedy,
            evidence,
        )
    })
}

pub(super) fn kernel_messages(node: &Node<'_, '_>) -> Result<Inspected, Gap> {
    node.read(in_plugin(Inspection::Kernel), |output, _| {
        let of_ceph = output
            .kernel
            .iter()
            .rev()
            // A mount that still fails logs again at each try. What precedes the newest client may be about an earlier one.
            .take_while(|line| !(line.starts_with("libceph: client") && line.contains(" fsid ")))
            .filter(|line| ["libceph:", "ceph:", "rbd:"].iter().any(|it| line.starts_with(it)));
        let messages = of_ceph.map(|line| Observation::of(&node.evidence("dmesg", line)).at(Hop::Next));
        Some(Inspected { messages: messages.collect(), ..Inspected::default() })
    })
}
