//! Kubelet errors when it cannot create a pod's sandbox, and the component at fault.

use std::collections::BTreeMap;

use jiff::Timestamp;

use crate::check::{Culprit, Evidence, Finding, Flaw, ObjectRef, Place, Remedy, Severity, Summary, Text};
use crate::cluster::kube::pods::daemon_place;
use crate::cluster::names::grouped;
use crate::cure::net::nad_remedy;
use crate::facts::{Cluster, Facts, Gap, OPEN_AT_MOST, Settled, Unknown, both, kinds};
use crate::knowledge::Step;
use crate::objects::kube::{Event, Pod, condition};
use crate::objects::multus::{NetworkAttachment, wanted_networks};
use crate::products::multus::SHIM_TIMEOUT;
use crate::status;
use crate::subject::Subject;
use crate::time;
use crate::{plural, say};

/// Multus errors when the API server rejects its token. Other plugins that call the API server use different messages.
const UNAUTHORIZED: &[&str] = &["error waiting for pod: Unauthorized", "error getting pod: Unauthorized"];
/// macvlan says it before the MTU of its master.
pub(crate) const MASTER_MTU: &str = "must be [0, master MTU(";
/// A plugin error is quoted up to here.
const QUOTED: usize = 240;

/// Whom a plugin's error belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Blame {
    /// The plugin of Multus is absent, or does not reach its daemon: NET002, NET003.
    Multus,
    /// The API server refuses the token of Multus: NET004.
    MultusToken,
    /// Multus waits for the file that says that the default network is ready: NET022.
    DefaultNetwork,
    /// The plugin does not reach kube-ovn-cni: OVN003.
    KubeOvnSocket,
    /// A NetworkAttachmentDefinition does not exist: NET005.
    NadMissing,
    /// whereabouts, which has one pool for all nodes, has no address left: NET009.
    PoolExhausted,
    /// host-local has none left on one node: NET009.
    RangeExhausted,
    /// The node has no interface of the master's name: NET013.
    MasterMissing,
    /// The NAD asks for a larger MTU than its master has: NET021.
    MtuAboveMaster,
    /// The node has no binary of the plugin: NET014.
    PluginMissing,
    /// No other check knows it.
    Nobody,
}

/// Sandboxes that fail on one node with one error.
pub(crate) struct Failure<'s> {
    pub node: String,
    /// The innermost plugin's error, without pod-specific details.
    pub error: String,
    pub blame: Blame,
    /// One of each pod, the newest first.
    pub events: Vec<&'s Event>,
    /// The pods that were looked at and are still stuck.
    pub pods: Vec<&'s Pod>,
}

impl Failure<'_> {
    pub fn merged(all: Vec<Self>) -> Option<Self> {
        all.into_iter().reduce(|mut one, more| {
            one.events.extend(more.events);
            one.pods.extend(more.pods);
            one
        })
    }

    /// How many of the pods are Rook's.
    pub fn of_rook(&self, cluster: &Cluster) -> usize {
        let ours = |ns: &String| *ns == cluster.ns || *ns == cluster.operator_ns;
        self.events.iter().filter(|event| ours(&event.involved_object.namespace)).count()
    }

    /// `3 pods (1 from Rook)`
    pub fn victims(&self, cluster: &Cluster) -> Text {
        let (pods, rooks) = (self.events.len(), self.of_rook(cluster));
        match rooks {
            0 => plural!(pods, "1 pod", "{} pods"),
            _ if rooks == pods => plural!(pods, "1 Rook pod", "{} Rook pods"),
            _ => say!("{} pods ({} from Rook)", pods, rooks),
        }
    }

    /// The newest events.
    pub fn quoted(&self, at_most: usize) -> impl Iterator<Item = Evidence> {
        self.events.iter().take(at_most).map(|event| Evidence::event(event))
    }

    pub fn since(&self) -> Option<Timestamp> {
        self.events.iter().filter_map(|event| event.first_seen()).min()
    }

    pub fn node_name(&self) -> Text {
        if self.node.is_empty() { say!("a node") } else { say!("{}", self.node) }
    }

    /// The node, or a pod where no event names one.
    pub fn object(&self) -> ObjectRef {
        let about = self.events.first().map(|event| &event.involved_object);
        match about.filter(|_| self.node.is_empty()) {
            Some(about) => ObjectRef::new(kinds::POD, &about.namespace, &about.name),
            None => ObjectRef::node(&self.node),
        }
    }

    /// A finding about the node, with the pods that it hurts.
    pub fn finding(
        &self,
        cluster: &Cluster,
        object: ObjectRef,
        summary: impl Into<Summary>,
        remedy: Remedy,
    ) -> Finding {
        let severity = if self.of_rook(cluster) > 0 { Severity::Critical } else { Severity::Warning };
        Finding::new(severity, object, summary, remedy)
            .at([Place::node(&self.node)])
            .at(self.pods.iter().filter_map(|pod| daemon_place(pod)))
            .since(self.since())
            .evidence(self.quoted(2))
    }

    /// The NAD that Multus was adding when it failed, out of those the pod requested.
    pub fn network<'n>(&self, attachments: &'n [NetworkAttachment]) -> Option<&'n NetworkAttachment> {
        let message = &self.events.first()?.message;
        let name = quoted_after(message, "error adding container to network ")?;
        let pod = self.pods.first()?;
        let wanted = wanted_networks(pod).unwrap_or_default();
        let asked = |nad: &&NetworkAttachment| wanted.iter().any(|wanted| wanted.full_name() == nad.full_name());
        attachments.iter().filter(asked).find(|nad| nad.cni_name() == name)
    }
}

/// Every NAD; none where Multus is not installed, as sandboxes fail there too.
pub(crate) fn attachments<'s>(facts: &Facts<'s>) -> Result<&'s [NetworkAttachment], Gap> {
    if facts.installed(kinds::NETWORK_ATTACHMENT)? { facts.network_attachments() } else { Ok(&[]) }
}

/// The failures that are blamed so, by the NAD that was being added, if that is known.
pub(crate) type ByNetwork<'s> = Vec<(Option<&'s NetworkAttachment>, Vec<Failure<'s>>)>;

pub(crate) fn by_network<'s>(facts: &Facts<'s>, blame: Blame) -> Result<(ByNetwork<'s>, Vec<Unknown>), Gap> {
    let (failures, attachments) = both(failures(facts), attachments(facts).settled())?;
    let attachments = attachments.unwrap_or_default();
    let blamed = failures.groups.into_iter().filter(|it| it.blame == blame);
    let groups = grouped(blamed.map(|it| (it.network(attachments).map(NetworkAttachment::full_name), it)));
    Ok((groups.into_values().map(|all| (all[0].network(attachments), all)).collect(), failures.blind))
}

/// One finding for a field of a NAD, on however many nodes pods fail for it.
pub(crate) fn of_nad(cluster: &Cluster, all: Vec<Failure<'_>>, culprit: &Culprit) -> Option<Finding> {
    let nodes = Vec::from_iter(all.iter().map(|it| Place::node(&it.node)));
    let (failure, ObjectRef { namespace, name, .. }) = (Failure::merged(all)?, &culprit.object);
    let key = culprit.field.trim_start_matches("spec.config.");
    let Flaw::WrongKind(why) = &culprit.flaw else { return None };
    let cause = say!("the NAD {}/{} has {} {}, but {}", namespace, name, key, culprit.name(), why);
    let summary = Summary::from(say!("{} cannot start", failure.victims(cluster))).because(cause);
    let finding = failure.finding(cluster, culprit.object.clone(), summary, nad_remedy(culprit));
    let finding = Finding { evidence: [vec![culprit.evidence()], finding.evidence].concat(), ..finding };
    Some(finding.detail(key).at(nodes).at([Place::Network(format!("{namespace}/{name}"))]))
}

/// The word in quotation marks right after this text.
pub(crate) fn quoted_after<'t>(text: &'t str, before: &str) -> Option<&'t str> {
    let rest = text.split_once(before)?.1.trim_start_matches('\\').strip_prefix('"')?;
    Some(rest.split(['"', '\\']).next().unwrap_or_default()).filter(|word| !word.is_empty())
}

/// Groups of ongoing sandbox failures, and the pods that could not be inspected.
pub(crate) struct Failures<'s> {
    pub groups: Vec<Failure<'s>>,
    pub blind: Vec<Unknown>,
}

impl<'s> Failures<'s> {
    pub fn blamed_on(&self, blame: Blame) -> impl DoubleEndedIterator<Item = &Failure<'s>> {
        self.groups.iter().filter(move |failure| failure.blame == blame)
    }

    /// The first of each node.
    pub fn by_node(&self, blame: Blame) -> BTreeMap<&str, &Failure<'s>> {
        self.blamed_on(blame).rev().map(|failure| (failure.node.as_str(), failure)).collect()
    }

    /// Those that kube-ovn-controller has given no address.
    pub fn unaddressed(&self) -> Vec<&Failure<'s>> {
        self.groups.iter().filter(|failure| failure.error.contains("no address allocated")).collect()
    }
}

/// Whether the daemon that an error blames has had time to start. Until then, errors predate its start and the kubelet
/// retries automatically.
pub(crate) fn is_settled(daemon: &Pod, now: Timestamp) -> bool {
    let changed = condition(&daemon.status.conditions, "Ready").and_then(|ready| ready.last_transition_time);
    changed.is_none_or(|changed| now.duration_since(changed) >= time::POD_START)
}

/// Sandbox failures of the last minutes, by node and innermost error. An event is old news once the pod has
/// its sandbox, so a few pods of each group are opened.
pub(crate) fn failures<'s>(facts: &Facts<'s>) -> Result<Failures<'s>, Gap> {
    let mut groups = group(facts.sandbox_events()?, facts.now());
    // The first pod of every group comes before the second of any, as only so many are opened.
    let suspects: Vec<(usize, &Event)> = (0..3)
        .flat_map(|nth| groups.iter().enumerate().filter_map(move |(at, group)| Some((at, *group.events.get(nth)?))))
        .take(OPEN_AT_MOST.max(groups.len()))
        .collect();
    let opened = facts.each(suspects, |facts, (_, event)| {
        let about = &event.involved_object;
        let Some(pod) = facts.object::<Pod>(&about.namespace, &about.name)?.filter(|pod| is_stuck(event, pod)) else {
            return Ok(None);
        };
        Ok((!status::is_in_progress(facts, &Subject::of::<Pod>(&pod.metadata))?).then_some(pod))
    })?;
    for ((at, _), pod) in opened.seen {
        groups[at].pods.extend(pod);
    }
    groups.retain(|group| !group.pods.is_empty());
    Ok(Failures { groups, blind: opened.blind })
}

/// A newer pod with the same name (from a StatefulSet) is a different pod. A failure that a retry fixes does not count.
fn is_stuck(event: &Event, pod: &Pod) -> bool {
    let uid = &event.involved_object.uid;
    (uid.is_empty() || pod.metadata.uid == *uid)
        && pod.metadata.deletion_timestamp.is_none()
        && !pod.is_ready()
        && !pod.has_sandbox()
}

fn group(events: &[Event], now: Timestamp) -> Vec<Failure<'_>> {
    let fresh = |event: &&Event| event.last_seen().is_some_and(|seen| now.duration_since(seen) <= time::POLL_REPEAT);
    let mut events: Vec<&Event> = events.iter().filter(fresh).collect();
    events.sort_by_key(|event| std::cmp::Reverse(event.last_seen()));
    let mut groups: BTreeMap<(String, String), Failure<'_>> = BTreeMap::new();
    for event in events {
        let (error, blame) = decode(event);
        let key = (event.node().to_owned(), error.clone());
        let new = Failure { node: event.node().to_owned(), error, blame, events: Vec::new(), pods: Vec::new() };
        let group = groups.entry(key).or_insert(new);
        if group.events.iter().all(|other| !same_pod(other, event)) {
            group.events.push(event);
        }
    }
    groups.into_values().collect()
}

fn same_pod(a: &Event, b: &Event) -> bool {
    let (a, b) = (&a.involved_object, &b.involved_object);
    (&a.namespace, &a.name) == (&b.namespace, &b.name)
}

/// The innermost error of an event, and whose it is.
fn decode(event: &Event) -> (String, Blame) {
    let about = &event.involved_object;
    let inner = innermost(&event.message);
    let error = inner.replace(&format!("{}/{}", about.namespace, about.name), "<pod>").replace(&about.name, "<pod>");
    let refused = UNAUTHORIZED.iter().any(|sign| inner.contains(sign));
    let blame = match Step::Sandbox.failure(inner).map_or("", |known| &known.name) {
        _ if refused => Blame::MultusToken,
        _ if inner.contains(MASTER_MTU) => Blame::MtuAboveMaster,
        "nad-missing" if inner.contains("): Unauthorized") => Blame::MultusToken,
        "nad-missing" => Blame::NadMissing,
        "default-network-not-ready" => Blame::DefaultNetwork,
        "multus-socket" | "multus-plugin" => Blame::Multus,
        "kube-ovn-socket" => Blame::KubeOvnSocket,
        "whereabouts-full" => Blame::PoolExhausted,
        "host-local-full" => Blame::RangeExhausted,
        "master-missing" => Blame::MasterMissing,
        "plugin-missing" => Blame::PluginMissing,
        _ => Blame::Nobody,
    };
    (error.chars().take(QUOTED).collect(), blame)
}

/// The error from the last plugin in the chain: kubelet, runtime, Multus and its shim each wrap it again.
fn innermost(message: &str) -> &str {
    if message.trim_end().ends_with(SHIM_TIMEOUT) {
        return SHIM_TIMEOUT;
    }
    let mut inner = message;
    for wrapper in ["failed (add): ", "CNI request failed with status 400: '", "CmdAdd (shim): ", "networking: "] {
        inner = inner.rsplit_once(wrapper).map_or(inner, |(_, inner)| inner);
    }
    if inner.len() == message.len() {
        inner = inner.split_once("failed to setup network for sandbox ").map_or(inner, |(_, inner)| inner);
        inner = inner.split_once("\": ").map_or(inner, |(_, inner)| inner);
    }
    // The daemon quotes its own configuration after the error.
    inner = inner.split("': StdinData:").next().unwrap_or(inner).trim();
    inner = inner.strip_prefix("Multus: ").unwrap_or(inner);
    // `[namespace/pod/uid]: ` names the pod, which the event does already.
    if let Some((_, rest)) = inner.split_once("]: ").filter(|_| inner.starts_with('[')) {
        inner = rest;
    }
    inner.trim().trim_end_matches('\'').trim()
}

/// The provider of Kube-OVN whose Subnets gave a pod no address.
pub(crate) fn without_address(error: &str) -> Option<&str> {
    let rest = error.split_once("no address allocated to pod ")?.1.split_once(" provider ")?.1;
    rest.split([',', ' ']).next()
}

/// The namespace and the name of a NetworkAttachmentDefinition that Multus did not find.
pub(crate) fn missing_nad(error: &str) -> Option<(&str, &str)> {
    let rest = error.split_once("cannot find a network-attachment-definition (")?.1;
    let (name, rest) = rest.split_once(')')?;
    let rest = rest.split_once("namespace (")?.1;
    Some((rest.split_once(')')?.0, name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(message: &str) -> Event {
        let mut event = Event { message: message.into(), ..Event::default() };
        event.involved_object.namespace = "apps".into();
        event.involved_object.name = "web-0".into();
        event
    }

    #[test]
    fn the_innermost_error_is_found_and_blamed() {
        for (message, error, blame) in [
            (
                r#"Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "3eb2": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: no such file or directory"#,
                r#"failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: no such file or directory"#,
                Blame::Multus,
            ),
            (
                r#"Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "3eb2": plugin type="multus" name="multus-cni-network" failed (add): [apps/web-0/60ea:kube-ovn]: error adding container to network "kube-ovn": plugin type="kube-ovn" failed (add): RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused"#,
                r#"RPC failed; Post "http://dummy/api/v1/add": dial unix /run/openvswitch/kube-ovn-daemon.sock: connect: connection refused"#,
                Blame::KubeOvnSocket,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:"3eb2" Netns:"x" [apps/web-0/60ea:storage]: error adding container to network "storage": plugin type="macvlan" failed (add): failed to lookup master "eth1": Link not found'"#,
                r#"failed to lookup master "eth1": Link not found"#,
                Blame::MasterMissing,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus" name="multus-cni-network" failed (add): Multus: [apps/web-0/60ea]: error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: GetNetworkDelegates: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition (public) in namespace (apps): network-attachment-definitions.k8s.cni.cncf.io "public" not found"#,
                r#"error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: GetNetworkDelegates: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition (public) in namespace (apps): network-attachment-definitions.k8s.cni.cncf.io "public" not found"#,
                Blame::NadMissing,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus" name="multus-cni-network" failed (add): Multus: [apps/web-0/60ea]: error waiting for pod: Unauthorized"#,
                "error waiting for pod: Unauthorized",
                Blame::MultusToken,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:"3eb2" Netns:"x" Path:"" ERRORED: error configuring pod [apps/web-0] networking: Multus: [apps/web-0/60ea]: error getting pod: Unauthorized
': StdinData: {"clusterNetwork":"x"}"#,
                "error getting pod: Unauthorized",
                Blame::MultusToken,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized"#,
                "error getting ClusterInformation: connection is unauthorized: Unauthorized",
                Blame::Nobody,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus" name="multus-cni-network" failed (add): Multus: [apps/web-0/60ea]: have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/flannel/subnet.env. pollimmediate error: timed out waiting for the condition"#,
                "have you checked that your default network is ready? still waiting for readinessindicatorfile @ /host/run/flannel/subnet.env. pollimmediate error: timed out waiting for the condition",
                Blame::DefaultNetwork,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="multus" name="multus-cni-network" failed (add): [apps/web-0/60ea:storage]: error adding container to network "storage": plugin type="macvlan" failed (add): error at storage engine: Could not allocate IP in range: ip: 10.0.0.1 / - 10.0.0.6 / range: 10.0.0.0/29 / excludeRanges: []"#,
                "error at storage engine: Could not allocate IP in range: ip: 10.0.0.1 / - 10.0.0.6 / range: 10.0.0.0/29 / excludeRanges: []",
                Blame::PoolExhausted,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="bridge" name="cbr0" failed (add): failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254"#,
                "failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254",
                Blame::RangeExhausted,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": failed to find plugin "bridge" in path [/opt/cni/bin]"#,
                r#"failed to find plugin "bridge" in path [/opt/cni/bin]"#,
                Blame::PluginMissing,
            ),
            (
                r#"failed to setup network for sandbox "3eb2": plugin type="kube-ovn" failed (add): RPC failed; request ip return 500 no address allocated to pod apps/web-0 provider ovn"#,
                "RPC failed; request ip return 500 no address allocated to pod <pod> provider ovn",
                Blame::Nobody,
            ),
        ] {
            let (found, whose) = decode(&event(message));
            assert_eq!((found.as_str(), whose), (&error[..error.len().min(QUOTED)], blame));
        }
        assert_eq!(
            missing_nad("cannot find a network-attachment-definition (public) in namespace (apps): x"),
            Some(("apps", "public"))
        );
    }
}
