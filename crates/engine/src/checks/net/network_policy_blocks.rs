mod bucket_clients;
mod gateway_egress;
mod policies;
mod traffic;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use self::policies::{Direction, Leg, blockers};
use self::traffic::{AMONG_DAEMONS, DAEMON_PORTS, MON_PORTS, Party, Pods, TO_MONS, parties, suffers};
use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy, Severity};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::csi::driver_object;
use crate::cluster::mon::EXTERNAL;
use crate::cluster::names::{grouped, list};
use crate::cluster::rook::operator::operator_object;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both, optional};
use crate::lang::listed;
use crate::objects::kube::NetworkPolicy;
use crate::say;

check! {
    /// # What it finds
    /// A NetworkPolicy denies needed traffic to mons, OSDs, the mgr or a gateway.
    ///
    /// # What it looks at
    /// NetworkPolicies in the cluster's and the operator's namespaces that select Rook pods and allow none of the peers
    /// that they need: everything to the monitors (3300 or 6789), and OSDs and mgr to each other (6800-7568), unless
    /// the public network is a NAD, which no policy governs. Evaluated as the API defines it, from the labels of the
    /// running pods. In all namespaces: rules for traffic to an object store that name its Service port rather than its
    /// pod port. Pods on the host network are not subject to any policy, and other kinds of policy (Calico, Cilium,
    /// admin policies) are not checked.
    ///
    /// Also whether the pods that use the Secrets of up to eight OBCs may reach their gateway.
    ///
    /// # Why it matters
    /// A deny-all policy takes a second to apply to a namespace, and Rook ships none that allows its own daemons.
    /// Established connections may survive, so the fault shows at the next restart. It is critical if the traffic that
    /// the policy denies is seen to fail, and otherwise informational: a CNI without policy support (flannel) ignores
    /// them.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe networkpolicy`, and from the operator pod `curl -s --max-time 5 <mon service
    /// address>:3300`, which must print `ceph v2`. A firewall between nodes is not observable from the API: from each
    /// node, test 3300 and 6789 on another node's monitor in the same way.
    ///
    /// # Fix
    /// Allow the peers. Policies are additive: one more that allows the traffic is enough, and the one that denies can
    /// stay.
    ///
    /// # References
    /// Kubernetes: "Network Policies"; Ceph: network configuration reference, "IP tables"; Rook: ceph-common-issues.
    "NET020" "network-policy-blocks" Net,
    needs: [
        Discovery, CephClusters, ClusterPolicies, OperatorPolicies, AllPolicies, OperatorPods, MonPods, MgrPods, OsdPods, CsiPods,
        RgwPods, CsiDeployments, DaemonSets, Objects, CephStatus, ProvisionEvents,
    ],
    breaks: Policy,
}

/// The port of the monitors' newer protocol.
const MSGR2: u16 = 3300;

/// A connection that policies forbid: by which of them, on which side, between which pods.
struct Blocked<'s> {
    legs: (Party, Party),
    side: Direction,
    policies: Vec<&'s NetworkPolicy>,
    /// Whether only the newer port of the monitors is closed.
    is_half: bool,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let mut unseen = Vec::new();
    let of_clients = match bucket_clients::findings(&facts.fresh(), &mut unseen) {
        Err(Gap::Unknown(unknown)) => {
            unseen.push(unknown);
            Ok(None)
        }
        Err(Gap::NotInstalled(_)) => Ok(None),
        read => optional(read),
    };
    let of_gateways = both(gateway_egress::findings(facts, &mut unseen), of_clients);
    let (answered, (mut outside, of_clients)) = both(among_rook(facts), of_gateways)?;
    outside.extend(of_clients.into_iter().flatten());
    Ok(match answered {
        Answered::Judged { findings, blind: gaps } => {
            Answered::judged(findings.into_iter().chain(outside).collect()).blind(gaps).blind(unseen)
        }
        not_applicable if outside.is_empty() && unseen.is_empty() => not_applicable,
        Answered::NotApplicable(_) => Answered::judged(outside).blind(unseen),
    })
}

/// Traffic that policies block between Rook pods.
fn among_rook(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let cluster = facts.cluster()?;
    if cluster.external {
        return Ok(Answered::NotApplicable(EXTERNAL));
    }
    let (object, (ours, operators)) =
        both(facts.ceph_cluster(), both(facts.cluster_policies(), facts.operator_policies()))?;
    let network = &object.spec.network;
    let more = operators.iter().filter(|policy| policy.metadata.namespace != cluster.ns);
    let policies: Vec<&NetworkPolicy> = ours.iter().chain(more).collect();
    if network.is_host() {
        return Ok(Answered::NotApplicable("no policy applies to the host network, where the daemons run"));
    }
    if policies.is_empty() {
        return Ok(Answered::passed());
    }
    let (pods, mut gaps) = parties(facts)?;
    let public_is_nad = network.provider == "multus" && network.selectors.contains_key("public");
    let data = if public_is_nad { &[][..] } else { AMONG_DAEMONS };
    let legs = TO_MONS.iter().map(|leg| (leg, MON_PORTS)).chain(data.iter().map(|leg| (leg, DAEMON_PORTS)));
    let mut blocked: Vec<Blocked<'_>> =
        legs.filter_map(|(leg, ports)| find_blocked(&policies, &pods, *leg, ports)).collect();
    // Where only the old port is open, a client connects and then hangs, as the monitors send it on to the new one.
    let half_open = TO_MONS.iter().filter(|leg| blocked.iter().all(|it| it.legs.0 != leg.0));
    let half_open: Vec<Blocked<'_>> =
        half_open.filter_map(|leg| find_blocked(&policies, &pods, *leg, &[MSGR2..=MSGR2])).collect();
    let cut_off: BTreeSet<Party> = blocked.iter().chain(&half_open).map(|it| it.legs.0).collect();
    let told = facts.each(cut_off, |facts, party| suffers(facts, *party))?;
    gaps.extend(told.blind);
    let hurts: BTreeMap<Party, bool> = told.seen.into_iter().collect();
    blocked.extend(half_open.into_iter().filter(|it| hurts.get(&it.legs.0) == Some(&true)));
    let judged = blocked.iter().filter(|it| hurts.contains_key(&it.legs.0));
    let groups = grouped(judged.map(|it| (Vec::from_iter(it.policies.iter().copied().map(full_name)), it)));
    let findings = groups.into_values().map(|group| {
        let bad: Vec<&Blocked<'_>> = group.iter().copied().filter(|it| hurts.get(&it.legs.0) == Some(&true)).collect();
        if bad.is_empty() { finding(facts, Severity::Info, &group) } else { finding(facts, Severity::Critical, &bad) }
    });
    Ok(Answered::judged(findings.collect::<Result<_, Gap>>()?).blind(gaps))
}

fn full_name(policy: &NetworkPolicy) -> (&str, &str) {
    (&policy.metadata.namespace, &policy.metadata.name)
}

fn find_blocked<'s>(
    policies: &[&'s NetworkPolicy],
    pods: &Pods<'_>,
    legs: (Party, Party),
    ports: &[RangeInclusive<u16>],
) -> Option<Blocked<'s>> {
    let (from, to) = (pods.get(&legs.0)?, pods.get(&legs.1)?);
    let pairs = from.iter().flat_map(|from| to.iter().map(move |to| (*from, *to)));
    let mut pairs = pairs.filter(|(from, to)| from.metadata.name != to.metadata.name);
    let (side, policies) = pairs.find_map(|(from, to)| blockers(policies, Leg { from, to, ports }))?;
    Some(Blocked { legs, side, policies, is_half: ports == [MSGR2..=MSGR2] })
}

fn finding(facts: &Facts<'_>, severity: Severity, group: &[&Blocked<'_>]) -> Result<Finding, Gap> {
    let guilty: BTreeMap<&str, &NetworkPolicy> =
        group.iter().flat_map(|it| it.policies.iter().map(|policy| (policy.metadata.name.as_str(), *policy))).collect();
    let legs = group.iter().map(|it| match it.legs {
        (from, to) if from == to => say!("{} from each other", from.told()),
        (from, to) => say!("{} from {}", from.told(), to.told()),
    });
    let (names, legs) = (list(guilty.keys()), listed(legs));
    let objects: Vec<ObjectRef> = guilty.values().map(|it| ObjectRef::of::<NetworkPolicy>(&it.metadata)).collect();
    let summary = if severity == Severity::Critical && group.iter().all(|it| it.is_half) {
        say!("NetworkPolicy {} does not allow monitor port 3300, and so isolates {}", names, legs)
    } else if severity == Severity::Critical {
        say!("NetworkPolicy {} isolates {}", names, legs)
    } else {
        say!(
            "NetworkPolicy {} should isolate {}, but does not: the CNI ignores policies, or the connections predate the policy",
            names,
            legs
        )
    };
    let remedy = Remedy::guided(say!(
        "allow pods in the cluster and operator namespaces to reach the monitors (3300, 6789), mgr and OSDs (6800-7568), in egress rules too if there are any; policies are additive, so one more that allows this is enough"
    ))
    .steps(objects.iter().map(|it| Mutation::OpenEditor(Object::new("networkpolicy", &it.namespace, &it.name)).into()));
    let evidence = group.iter().flat_map(|it| it.policies.iter().map(move |policy| evidence(it, policy)));
    let mut finding = Finding::new(severity, objects[0].clone(), summary, remedy)
        .also(objects[1..].iter().cloned())
        .evidence(evidence.take(6));
    if guilty.len() > 1 {
        // Another set of policies may begin with the same one.
        finding = finding.detail(guilty.keys().skip(1).copied().collect::<Vec<_>>().join("+"));
    }
    // Add whatever is cut off, so its own fault nests below.
    for party in group.iter().map(|it| it.legs.0).collect::<BTreeSet<_>>() {
        let daemons = |rows: &[PodRow], kind: &str| -> Vec<Place> {
            let prefix = format!("rook-ceph-{kind}-");
            rows.iter().filter_map(|row| Some(Place::daemon(kind, row.daemon_id(&prefix)?))).collect()
        };
        finding = match party {
            Party::Operator => finding.also([operator_object(facts)?]),
            Party::Mons => finding.at(daemons(facts.mon_pods()?, "mon")),
            Party::Mgrs => finding.at(daemons(facts.mgr_pods()?, "mgr")),
            Party::Osds => finding.at(daemons(facts.osd_pods()?, "osd")),
            Party::Controllers => {
                let all = plugins(facts)?;
                let drivers: BTreeSet<&str> =
                    all.iter().filter(|plugin| plugin.is_controller()).map(Plugin::driver).collect();
                finding.also(drivers.into_iter().map(driver_object))
            }
        };
    }
    Ok(finding)
}

fn evidence(blocked: &Blocked<'_>, policy: &NetworkPolicy) -> Evidence {
    let selector = &policy.spec.pod_selector;
    let labels = selector.match_labels.iter().map(|(key, value)| format!("{key}={value}"));
    let more =
        selector.match_expressions.iter().map(|it| format!("{} {} {}", it.key, it.operator, it.values.join("|")));
    let chosen = list(labels.chain(more));
    let chosen = if chosen.is_empty() { "every pod" } else { &chosen };
    let (from, to) = blocked.legs;
    let (selected, peer) = if blocked.side == Direction::Ingress { (to, from) } else { (from, to) };
    let rules = match blocked.side.rules(policy).len() {
        0 => "it has no rule".to_owned(),
        rules if blocked.is_half => {
            format!("none of its rules ({rules}) admits {} at port {MSGR2}, only at the old one", peer.told().english())
        }
        rules => format!("none of its rules ({rules}) admits {}", peer.told().english()),
    };
    let excerpt = format!("selects {chosen}, {} among them; {rules}", selected.told().english());
    Evidence::field(&ObjectRef::of::<NetworkPolicy>(&policy.metadata), format!("spec.{}", blocked.side.word()), excerpt)
}
