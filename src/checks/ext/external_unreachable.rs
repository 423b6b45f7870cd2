use super::{external, is_refusal};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::checks::mon::ENDPOINTS;
use crate::facts::{Facts, Gap, Settled, Unknown, Why};
use crate::objects::kube::ConfigMap;
use crate::objects::rook::CephCluster;
use crate::say;
use crate::shell::Command;

check! {
    /// # What it looks at
    /// Whether the Ceph of an external cluster answers `ceph status`; and, if that cannot be asked here, the
    /// error that the operator left in `status.ceph.details`.
    ///
    /// # Why it matters
    /// Phase `Connected` only proves that the connection was configured once. Where monitors (3300, 6789) or
    /// OSDs (6800-7568) are out of reach of the operator and of the CSI pods, volumes hang and claims stay
    /// Pending while the phase looks well.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> get cephcluster -o jsonpath='{.items[*].status.ceph}'`, and from a node
    /// `nc -vz <monitor> 3300` for each address in `rook-ceph-mon-endpoints`.
    ///
    /// # Fix
    /// Look at the provider first (`ceph -s` there). If it is well, open the way: firewall, routes to Ceph's
    /// public network, and, where pods are not routed to it, CSI on the host network. If all monitors got new
    /// addresses, import the endpoints again.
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
            "the Ceph of the external cluster does not answer, though its phase is Connected: no volume operation can succeed"
        ),
        _ => say!("the Ceph of the external cluster does not answer: no volume operation can succeed"),
    };
    let remedy = Remedy::guided(say!(
        "check the provider first (`ceph -s` on a monitor's host); if it is healthy, allow traffic from operator and CSI pods to the monitors (3300, 6789) and OSDs (6800-7568)"
    ))
    .step(Command::changes("firewall-cmd --permanent --add-service=ceph-mon --add-service=ceph && firewall-cmd --reload").on("each host of the provider").when("if firewalld closes them"))
    .step(Command::changes("pvesh create /cluster/firewall/rules --type in --action ACCEPT --macro Ceph --source <network of the nodes> --enable 1").on_external_ceph().when("with the firewall of Proxmox VE"));
    let finding = Finding::critical(object.clone(), summary, remedy)
        .evidence([Evidence::unknown(&unknown)])
        .evidence(error.map(|error| Evidence::field(&object, "status.ceph.details.error", &error.message)));
    Ok(Answered::judged(vec![at_unusual_ports(facts, finding)?]))
}

/// Quotes where the monitors are looked for. Rook makes its `mon_host` of an imported address with another port than
/// 3300 from that and port 3300 of the same host.
fn at_unusual_ports(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let ns = &facts.cluster()?.ns;
    let Ok(Some(map)) = facts.object::<ConfigMap>(ns, ENDPOINTS).settled()? else { return Ok(finding) };
    let data = map.data.get("data").map_or("", String::as_str);
    let finding = finding.evidence([Evidence::field(&ObjectRef::of::<ConfigMap>(&map.metadata), "data.data", data)]);
    let port = |mon: &str| mon.rsplit_once(':').and_then(|(_, port)| port.trim().parse::<u16>().ok());
    let unusual = data.split(',').filter_map(port).find(|port| ![3300, 6789].contains(port));
    let Some(port) = unusual else { return Ok(finding) };
    let summary = say!(
        "{}. Its monitors listen on port {} instead of the default ports, and Rook looks for them on port 3300, too",
        finding.summary,
        port
    );
    let remedy = Remedy::proved(say!(
        "let the monitors of the provider listen on the default ports 3300 and 6789, or forward 3300 to their msgr2 port on each of their hosts. Then run create-external-cluster-resources.py there again, and import what it prints"
    ));
    Ok(Finding { summary, remedy: super::import_again(remedy, ns, None), ..finding })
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
