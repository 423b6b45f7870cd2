//! OSDs of which two sockets have one port, as a fault of the kernel allows: answers reach the wrong one.

use crate::check::Basis;
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::known::remedy_of;
use crate::facts::tables::NodeRow;
use crate::facts::{Facts, Gap, Settled, both};
use crate::knowledge::{Failure, Step, Words};
use crate::objects::ceph::{Osd, OsdDump};
use crate::say;

/// The address at which an OSD serves its clients and the other OSDs alike. Each has a port of its own while all is healthy.
fn shared(osd: &Osd) -> Option<&str> {
    let own = osd.cluster_addrs.addrvec.iter().map(|address| address.addr.as_str());
    let is_real = |address: &&str| !address.ends_with(":0") && !address.is_empty();
    own.filter(is_real).find(|address| osd.public_addrs.addrvec.iter().any(|public| public.addr == *address))
}

fn find(dump: &OsdDump) -> Option<(i64, &str)> {
    dump.osds.iter().filter(|osd| osd.up == 1).find_map(|osd| Some((osd.osd, shared(osd)?)))
}

/// Known details of the bug and the affected kernels.
fn fault() -> Option<&'static Failure> {
    Step::OsdPorts.failures().next()
}

/// Whether `bind` of this kernel gives a port away twice. Knowledge has releases with the dash that ends them.
fn is_faulty(kernel: &str) -> bool {
    fault().is_some_and(|fault| fault.is_in(&format!("{kernel}-")))
}

/// For OSDs that are up and do not hear each other. The map does not show every socket, so the release alone counts, too.
pub(crate) fn explain(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let (dump, nodes) = both(facts.osd_dump().settled(), facts.nodes().settled())?;
    let (nodes, Some(fault)) = (nodes.unwrap_or_default(), fault()) else { return Ok(finding) };
    let faulty = nodes.iter().find(|node| is_faulty(release(node)));
    let kernel = faulty.or(nodes.first()).map_or("", release);
    let (summary, proof) = match (dump.ok().and_then(find), faulty) {
        (Some((osd, address)), _) => (
            say!("{}: the nodes' kernel ({}) {}", finding.summary, kernel, fault.why()),
            Evidence::ceph("osd dump", format!("osd.{osd}: public_addrs and cluster_addrs both have {address}")),
        ),
        (None, Some(node)) => (
            say!("{}; inferred from the kernel version ({}): it {}", finding.summary, kernel, fault.why()),
            Evidence::field(&ObjectRef::node(&node.name), "status.nodeInfo.kernelVersion", kernel),
        ),
        (None, None) => return Ok(finding),
    };
    let remedy = Remedy { basis: Basis::Tested, ..remedy_of(fault, &Words::new()) };
    Ok(finding.explained(summary, remedy).inferred().evidence([proof]))
}

/// The column may have the architecture behind it.
pub(crate) fn release(node: &NodeRow) -> &str {
    node.kernel.split(' ').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_releases_have_the_fault() {
        let kernels = ["6.0.16-300.fc37.x86_64", "6.0.18", "6.0.15-300.fc37.x86_64", "6.0.0-16-generic", "6.0.180", ""];
        assert_eq!(kernels.map(is_faulty), [true, true, false, false, false, false]);
    }

    #[test]
    fn each_socket_has_its_own_port() {
        let dump = |port: u16| {
            let at = |port: u16| serde_json::json!({"addrvec": [{"type": "v2", "addr": format!("10.0.0.1:{port}")}]});
            let osd = serde_json::json!({"osd": 3, "up": 1, "public_addrs": at(6800), "cluster_addrs": at(port)});
            serde_json::from_value::<OsdDump>(serde_json::json!({"osds": [osd]})).unwrap()
        };
        assert_eq!(find(&dump(6800)), Some((3, "10.0.0.1:6800")));
        assert_eq!(find(&dump(6802)), None);
    }
}
