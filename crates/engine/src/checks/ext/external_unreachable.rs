use super::{external, is_refusal};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::mon::ENDPOINTS;
use crate::cure::commands::import_again;
use crate::cure::net::open_provider_ports;
use crate::facts::{Facts, Gap, Settled, Unknown, Why};
use crate::objects::kube::ConfigMap;
use crate::objects::rook::CephCluster;
use crate::say;

check! {
    /// # What it finds
    /// An external Ceph cluster does not respond, even if shown as Connected.
    ///
    /// # What it looks at
    /// Whether an external Ceph cluster responds to `ceph status`; and, if that cannot be run from here, the error that
    /// the operator left in `status.ceph.details`.
    ///
    /// # Why it matters
    /// Phase `Connected` only proves that the connection was configured once. If the operator and the CSI pods cannot
    /// reach the monitors (3300, 6789) or OSDs (6800-7568), volumes hang and PVCs stay Pending while the phase looks
    /// healthy.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{.items[*].status.ceph}'`, and from a node
    /// `nc -vz <monitor> 3300` for each address in `rook-ceph-mon-endpoints`.
    ///
    /// # Fix
    /// Check the provider first (`ceph -s` there). If it is healthy, open the network path: firewall, and routes to
    /// Ceph's public network. Changing CSI's network restarts its node plugins, which hangs mounted volumes: stop their
    /// pods first, and only then, if pods have no route, put CSI on the host network. If all monitors got new
    /// addresses, write them to the ConfigMap `rook-ceph-mon-endpoints`, which an import leaves unchanged.
    ///
    /// # References
    /// Rook: CRDs/Cluster/external-cluster; rook issues 11783 and 11347.
    "EXT002" "external-unreachable" Ext,
    needs: [Discovery, CephClusters, CephStatus, Objects],
    breaks: ExternalAnswers,
    about_sight: true,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = external(facts)?;
    let Err(unknown) = facts.ceph_status().settled()? else { return Ok(Answered::passed()) };
    let error = cluster.status.ceph.details.get("error").filter(|error| !is_refusal(&error.message));
    if error.is_none() && !says_unreachable(&unknown) {
        return Err(Gap::Unknown(unknown));
    }
    let object = ObjectRef::of::<CephCluster>(&cluster.metadata);

    let summary = match cluster.status.phase.as_str() {
        "Connected" => say!(
            "the external Ceph cluster is not responding, though its phase is Connected: no volume operation can succeed"
        ),
        _ => say!("the external Ceph cluster is not responding: no volume operation can succeed"),
    };
    let remedy = Remedy::guided(say!(
        "check the provider first (`ceph -s` on a monitor host); if it is healthy, allow traffic from the operator and CSI pods to the monitors (3300, 6789) and OSDs (6800-7568)"
    ))
    .steps(open_provider_ports());
    let finding = Finding::critical(object.clone(), summary, remedy)
        .evidence([Evidence::unknown(&unknown)])
        .evidence(error.map(|error| Evidence::field(&object, "status.ceph.details.error", &error.message)));
    Ok(Answered::judged(vec![at_unusual_ports(facts, finding)?]))
}

/// Quotes the monitor endpoints. For an imported address with a port other than 3300, Rook builds `mon_host` from that
/// address and port 3300 on the same host.
fn at_unusual_ports(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let ns = &facts.cluster()?.ns;
    let Ok(Some(map)) = facts.object::<ConfigMap>(ns, ENDPOINTS).settled()? else { return Ok(finding) };
    let data = map.data.get("data").map_or("", String::as_str);
    let finding = finding.evidence([Evidence::field(&ObjectRef::of::<ConfigMap>(&map.metadata), "data.data", data)]);
    let port = |mon: &str| mon.rsplit_once(':').and_then(|(_, port)| port.trim().parse::<u16>().ok());
    let unusual = data.split(',').filter_map(port).find(|port| ![3300, 6789].contains(port));
    let Some(port) = unusual else { return Ok(finding) };
    let summary = say!(
        "{}. Its monitors listen on port {} instead of the default ports, and Rook also looks for them on port 3300",
        finding.summary,
        port
    );
    let remedy = Remedy::proved(say!("forward 3300 to the msgr2 port on each monitor host of the provider. Then rerun create-external-cluster-resources.py there, and import its output").then_interrupting(say!("the provider's other clients know only the present ports, so move one monitor at a time, and update them"),say!("Or, instead of forwarding, have the provider's monitors listen on the default ports 3300 and 6789")));
    Ok(finding.explained(summary, import_again(remedy, ns, None)))
}

/// The command ran, and Ceph did not answer it.
fn says_unreachable(unknown: &Unknown) -> bool {
    match &unknown.why {
        Why::Timeout => true,
        Why::Failed { stderr, .. } if is_refusal(stderr) => false,
        Why::Failed { stderr, .. } => ["timed out", "error connecting", "TimedOut"].iter().any(|w| stderr.contains(w)),
        _ => false,
    }
}
