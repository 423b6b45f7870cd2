use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::net::networks::{StorageNetwork, storage_networks};
use crate::facts::{Facts, Gap};
use crate::objects::multus::{Ipam, NetworkAttachment, Span};
use crate::say;

check! {
    /// # What it finds
    /// The public and cluster networks can assign the same address.
    ///
    /// # What it looks at
    /// The CephCluster's public and cluster networks, if they are two NADs: whether both can hand out the same address
    /// without either knowing what the other assigned. One NAD for both is fine, and so is one whereabouts pool, which
    /// never assigns an address twice as long as `enable_overlapping_ranges` and `network_name` make its pools aware of
    /// each other.
    ///
    /// # Why it matters
    /// Two daemons with the same address receive each other's traffic, and an OSD with both interfaces in one subnet
    /// replies on the wrong one: OSDs are marked down and report that they were wrongly marked down.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get net-attach-def -o yaml`: the ranges in `ipam` of both.
    ///
    /// # Fix
    /// OSDs in the old and the new subnet may not reach each other, so I/O can stop until all have restarted: plan a
    /// maintenance window. Give the cluster network a subnet of its own, then restart the OSDs one failure domain at a
    /// time. If both are one physical network, use one NAD for both selectors, or only the public one.
    ///
    /// # References
    /// Rook: CRDs/Cluster/network-providers, "Selectors". Ceph: network configuration reference. whereabouts:
    /// README, "Overlapping ranges".
    "NET011" "nad-networks-overlap" Net,
    needs: [Discovery, CephClusters, NetworkAttachments],
    breaks: StorageNetwork,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let networks = storage_networks(facts)?;
    let [public, cluster] = networks.as_slice() else {
        return Ok(Answered::NotApplicable("the cluster does not use two NADs for its public and cluster networks"));
    };
    let (Some(one), Some(two)) = (public.attachment, cluster.attachment) else {
        return Ok(Answered::NotApplicable("a storage network NAD does not exist"));
    };
    if are_one(one, two) {
        return Ok(Answered::passed());
    }
    let (ours, theirs) = (one.ipam().spans(), two.ipam().spans());
    let shared = ours.iter().find_map(|a| Some((a, theirs.iter().find(|b| a.meets(b))?)));
    Ok(Answered::judged(shared.map(|shared| finding(public, cluster, shared)).into_iter().collect()))
}

/// Whether what one gives the other knows.
fn are_one(a: &NetworkAttachment, b: &NetworkAttachment) -> bool {
    let (of_a, of_b) = (a.ipam(), b.ipam());
    match (of_a.kind.as_str(), of_b.kind.as_str()) {
        ("whereabouts", "whereabouts") => {
            let knows = |ipam: &Ipam| ipam.enable_overlapping_ranges.unwrap_or(true);
            let same = of_a.spans().iter().map(|span| span.subnet).eq(of_b.spans().iter().map(|span| span.subnet));
            of_a.network_name == of_b.network_name && (same || (knows(&of_a) && knows(&of_b)))
        }
        // Its per-node store is named after the network. NET012 covers the lack of coordination between nodes.
        ("host-local", "host-local") => a.cni_name() == b.cni_name(),
        _ => false,
    }
}

fn finding(public: &StorageNetwork<'_>, cluster: &StorageNetwork<'_>, (a, b): (&Span, &Span)) -> Finding {
    let written = |span: &Span| say!("{} to {} in {}", span.first, span.last, span.subnet);
    let summary = say!(
        "the public network {} ({}) and the cluster network {} ({}) assign the same addresses, and neither knows what the other has assigned",
        public.name(),
        written(a),
        cluster.name(),
        written(b)
    );
    let remedy = Remedy::proved(say!("choose a subnet that nothing else uses for the cluster network, and plan a maintenance window").then_interrupting(say!("daemons in the old and the new subnet may not reach each other, so I/O can stop until all have restarted"), say!("Give the cluster network that subnet, then restart the OSDs one failure domain at a time")));
    let evidence = [(public, a), (cluster, b)].map(|(network, span)| network.config("ipam", written(span).english()));
    let finding = cluster.finding(Severity::Warning, summary, cluster.changed(remedy, None));
    finding.also([public.object()]).at([public.place()]).evidence(evidence)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pools_that_know_of_each_other_are_one() {
        let nad = |ipam: &str| {
            let mut nad = NetworkAttachment::default();
            nad.spec.config = format!(r#"{{"name":"storage","type":"macvlan","ipam":{ipam}}}"#);
            nad
        };
        let whereabouts = r#"{"type":"whereabouts","range":"10.0.0.0/24"}"#;
        for (a, b, expected) in [
            (whereabouts, r#"{"type":"whereabouts","range":"10.0.0.0/25"}"#, true),
            (whereabouts, r#"{"type":"whereabouts","range":"10.0.0.0/24","enable_overlapping_ranges":false}"#, true),
            (whereabouts, r#"{"type":"whereabouts","range":"10.0.0.0/25","enable_overlapping_ranges":false}"#, false),
            (whereabouts, r#"{"type":"whereabouts","range":"10.0.0.0/24","network_name":"b"}"#, false),
            (whereabouts, r#"{"type":"host-local","subnet":"10.0.0.0/24"}"#, false),
            (
                r#"{"type":"host-local","subnet":"10.0.0.0/24"}"#,
                r#"{"type":"host-local","subnet":"10.0.0.0/24"}"#,
                true,
            ),
        ] {
            assert_eq!(are_one(&nad(a), &nad(b)), expected, "{a} {b}");
        }
    }
}
