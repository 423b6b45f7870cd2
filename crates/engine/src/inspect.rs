//! Runs one of the fixed inspections of a node, from a pod that already runs there.

use serde_json::{Value, json};

use crate::cluster::node::node_access::{Access, find};
use crate::facts::inspect::node::{NodeOutput, Signature};
use crate::facts::{Facts, Gap, Inspection};

/// The inspections that take no argument from the caller.
pub const NAMES: [&str; 9] = ["disks", "space", "links", "listeners", "cni", "modules", "clients", "kernel", "clock"];

/// The records of one of [`NAMES`].
pub fn node(facts: &Facts<'_>, node: &str, name: &str) -> Result<Vec<Value>, Gap> {
    let directory = match name {
        "space" => facts.ceph_cluster()?.spec.all["dataDirHostPath"].as_str().unwrap_or("/var/lib/rook"),
        _ => "",
    };
    let inspection = |access: Access<'_>| inspection(name, directory.trim_end_matches('/'), access);
    // Only a privileged pod can read the signatures of disks.
    let privileged = find(facts, node, |it| it.is_privileged() && inspection(it).is_some())?;
    let access = privileged.or(find(facts, node, |it| inspection(it).is_some())?);
    let Some((access, inspection)) = access.and_then(|it| Some((it, inspection(it)?))) else {
        return Err(Gap::NotOffered(format!(
            "{node} is not a Ready node, or no pod of Rook, CSI or the network there can read this"
        )));
    };
    let output = facts.inspect(access.pod, &access.container.name, inspection.clone())?;
    records(&inspection, directory, output)
        .ok_or_else(|| Gap::NotOffered(format!("the pod {} could not read it", access.pod.metadata.name)))
}

/// `None` if this container cannot run it.
fn inspection(name: &str, data_directory: &str, access: Access<'_>) -> Option<Inspection> {
    match name {
        "disks" => Some(Inspection::Disks),
        "space" => Some(Inspection::Space(access.mount_within(data_directory)?.to_owned())),
        "links" => access.is_on_host_network().then_some(Inspection::Links),
        "listeners" => access.is_on_host_network().then_some(Inspection::Listeners),
        "cni" => access.cni(),
        "modules" => access.has_sys().then_some(Inspection::Modules),
        "clients" => access.has_sys().then_some(Inspection::Clients),
        "kernel" => access.is_privileged().then_some(Inspection::Kernel),
        "clock" => Some(Inspection::Clock),
        _ => None,
    }
}

/// `None` where no record would pass for a node that lacks something.
fn records(inspection: &Inspection, data_directory: &str, output: &NodeOutput) -> Option<Vec<Value>> {
    Some(match inspection {
        Inspection::Disks => Vec::from_iter(output.disks.iter().filter(|it| it.sectors > 0).map(|disk| {
            let signature = match &disk.signature {
                Signature::Unread => "unknown",
                Signature::None => "none",
                Signature::Type(name) => name,
            };
            json!({"disk": disk.name, "bytes": disk.sectors.saturating_mul(512), "signature": signature,
                "hasPartitionsOrHolders": output.is_in_use(&disk.name)})
        })),
        Inspection::Space(_) => {
            let space = output.space?;
            vec![json!({"directory": data_directory, "bytes": space.total, "freeBytes": space.available,
                "inodes": space.inodes, "freeInodes": space.free_inodes})]
        }
        Inspection::Links => {
            let links = output.links.iter().map(|it| json!({"link": it.name, "mtu": it.mtu, "isDown": it.is_down}));
            links.chain(output.routes.iter().map(|it| json!({"route": it.to_string()}))).collect()
        }
        Inspection::Listeners => Vec::from_iter(output.ports().map(|port| {
            json!({"port": port, "process": output.listener(port).and_then(|it| it.process).map(|(_, name)| name)})
        })),
        Inspection::Cni { .. } => {
            let files = output.cni_configuration.as_ref()?.iter();
            let files = files.map(|(name, is_multus)| json!({"configuration": name, "mentionsMultus": is_multus}));
            files.chain([json!({"binaries": output.cni_binaries})]).collect()
        }
        Inspection::Modules => Vec::from_iter(
            ["rbd", "ceph", "libceph", "nbd"].map(|it| json!({"module": it, "isLoaded": output.modules.contains(it)})),
        ),
        Inspection::Clients if output.clients.is_empty() => {
            vec![json!("none is listed: the node has no kernel mount, or its debugfs is not mounted")]
        }
        Inspection::Clients => Vec::from_iter(output.clients.iter().map(
            |it| json!({"client": it.name, "isBlocklisted": it.is_blocklisted, "pendingRequests": it.pending}),
        )),
        Inspection::Kernel => output.has_kernel_log.then(|| output.kernel.iter().rev().map(|it| json!(it)).collect())?,
        Inspection::Clock => vec![json!({"secondsAheadOfApiServer": output.clock_offset()?})],
        Inspection::Network { .. } | Inspection::Attached(_) => return None,
    })
}
