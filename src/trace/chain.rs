//! The Kubernetes part of the chain: pod, PVC, class, driver and node.

use std::collections::BTreeMap;

use rookdoctor_engine::route::{self, Connections};

use super::data;
use super::find::Seed;
use super::sight::{Asking, Known, Sight};
use super::{Link, NAME, Part, State, Volume};
use crate::check::{Place, Severity, Text};
use crate::clean::clean;
use crate::cluster::csi::csi_plugins::{Plugin, is_ceph_driver};
use crate::facts::tables::{AttachmentRow, PodRow};
use crate::facts::{Facts, Gap, Select, kinds};
use crate::hop::hops;
use crate::objects::kube::{Claim, CsiNode, Lease, PersistentVolume, Pod, StorageClass};
use crate::say;
use crate::status::{Phase, status};
use crate::subject::Subject;

pub(super) const BROKEN: State = State::NotWell(Severity::Critical);
pub(super) const WEAK: State = State::NotWell(Severity::Warning);

/// Data on one volume, before its links are reported.
struct Parts<'s> {
    /// Those that mount it and have not ended; the one that is worst off first.
    pods: Known<Vec<&'s Pod>>,
    claim: Option<Known<Option<&'s Claim>>>,
    volume: Known<Option<&'s PersistentVolume>>,
    class: Option<(&'s str, Known<Option<&'s StorageClass>>)>,
    driver: &'s str,
}

pub(super) fn volume<'s>(facts: &Facts<'s>, sight: &Sight<'s>, seed: &Seed<'s>, asking: &mut Asking) -> Volume {
    let known = known(facts, sight, seed, asking);
    let none = BTreeMap::new();
    let placed = known.volume.as_ref().ok().copied().flatten().map(|volume| &volume.spec.csi.volume_attributes);
    let of_class = known.class.as_ref().and_then(|(_, class)| class.as_ref().ok().copied().flatten());
    let about = placed.or(of_class.map(|class| &class.parameters)).unwrap_or(&none);
    let pods = known.pods.as_ref().map(Vec::as_slice).unwrap_or_default();
    let full = |pod: &&Pod| format!("{}/{}", pod.metadata.namespace, pod.metadata.name);
    let name = match (&seed.claim, seed.volume) {
        (Some((ns, name)), _) => format!("{ns}/{name}"),
        (None, Some(volume)) => volume.metadata.name.clone(),
        (None, None) => String::new(),
    };
    let mut links = vec![pod(facts, sight, &known, &name, asking)];
    links.extend(claim(facts, &known, seed, asking));
    links.extend(class(&known));
    if is_ceph_driver(known.driver) {
        let (is_bound, pod) = (matches!(known.volume, Ok(Some(_)) | Err(_)), pods.first().copied());
        links.push(provisioner(facts, known.driver, is_bound, asking));
        links.push(persistent_volume(&known));
        if let Some(pod) = pod.filter(|pod| is_bound && !pod.spec.node_name.is_empty()) {
            links.extend(attachment(sight, &known, pod));
            links.push(node(facts, sight, pod, asking));
            links.push(node_plugin(facts, sight, known.driver, pod, asking));
        }
        let mounted = pod.filter(|pod| pod.status.phase == "Running").map(|pod| pod.spec.node_name.as_str());
        let handle = known.volume.as_ref().ok().copied().flatten().map(|volume| volume.spec.csi.volume_handle.as_str());
        links.extend(data::links(facts, sight, &data::Image { about, handle, mounted }, asking));
    }
    let is_here = about.get("clusterID").is_none_or(|id| *id == sight.cluster.ns);
    let route = match (&seed.claim, pods.first().filter(|_| matches!(known.volume, Ok(Some(_))))) {
        (Some((_, pvc)), Some(pod)) => route::of_mount(facts, pod, pvc),
        (Some((ns, pvc)), None) => route::of(facts, &Subject::object(kinds::CLAIM, ns, pvc), Connections::Tested),
        (None, _) => Ok(None),
    };
    let route = asking.ask(route).ok().flatten();
    Volume { name: clean(&name, 2 * NAME), is_here, pods: pods.iter().map(full).collect(), links, route }
}

fn known<'s>(facts: &Facts<'s>, sight: &Sight<'s>, seed: &Seed<'s>, asking: &mut Asking) -> Parts<'s> {
    let claim = seed.claim.as_ref().map(|(ns, name)| asking.ask(facts.object::<Claim>(ns, name)));
    let found = claim.as_ref().and_then(|claim| claim.as_ref().ok().copied().flatten());
    let pods = match (seed.pod, &seed.claim) {
        (Some(pod), _) => Ok(vec![pod]),
        (None, None) => Ok(Vec::new()),
        (None, Some((ns, name))) => asking.ask(facts.list::<Pod>(Some(ns), Select::all())).map(|pods| {
            let mut pods: Vec<&Pod> =
                pods.iter().filter(|pod| is_under_way(pod) && pod.claims().any(|it| it == *name)).collect();
            pods.sort_by_key(|pod| {
                (pod.status.phase == "Running", pod.is_ready() && pod.metadata.deletion_timestamp.is_none())
            });
            pods
        }),
    };
    let volume = match (seed.volume, found.map(|claim| claim.spec.volume_name.as_str())) {
        (Some(volume), _) => Ok(Some(volume)),
        (None, None | Some("")) => Ok(None),
        (None, Some(name)) => {
            let named = Select::field(format!("metadata.name={name}"));
            asking.ask(facts.list::<PersistentVolume>(None, named)).map(<[PersistentVolume]>::first)
        }
    };
    let bound = volume.as_ref().ok().copied().flatten();
    let names =
        [found.map(|claim| &claim.spec.storage_class_name), bound.map(|volume| &volume.spec.storage_class_name)];
    let class = names.into_iter().flatten().find(|name| !name.is_empty()).map(|name| {
        let found = sight.classes.clone().map(|all| all.iter().find(|class| class.metadata.name == *name));
        (name.as_str(), found)
    });
    let made_by = class.as_ref().and_then(|(_, class)| class.as_ref().ok().copied().flatten());
    let driver =
        bound.map(|volume| volume.spec.csi.driver.as_str()).or(made_by.map(|class| class.provisioner.as_str()));
    Parts { pods, claim, volume, class, driver: driver.unwrap_or_default() }
}

/// A pod that ended has let go of its volumes.
pub(super) fn is_under_way(pod: &Pod) -> bool {
    !matches!(pod.status.phase.as_str(), "Succeeded" | "Failed")
}

/// The status as the state of a link, which is `otherwise` unless the subject is current.
fn state(facts: &Facts<'_>, subject: &Subject, otherwise: State, asking: &mut Asking) -> (State, Text) {
    match asking.ask(status(facts, subject)) {
        Ok(it) => (if it.phase == Phase::Current { State::Well } else { otherwise }, it.state),
        Err(why) => (State::Unknown, why),
    }
}

fn pod(facts: &Facts<'_>, sight: &Sight<'_>, known: &Parts<'_>, claim: &str, asking: &mut Asking) -> Link {
    let pods = match &known.pods {
        Ok(pods) => pods,
        Err(why) => return Link::new(Part::Pod, "", State::Unknown, why.clone()),
    };
    let Some(pod) = pods.first() else {
        return Link::new(Part::Pod, "", State::Well, say!("no pod uses it"));
    };
    let broken = if pod.status.phase == "Running" { WEAK } else { BROKEN };
    let (state, text) = state(facts, &Subject::of::<Pod>(&pod.metadata), broken, asking);
    let (state, said) = match state {
        State::Well if sight.is_unheard(&pod.spec.node_name) => {
            (State::Unknown, say!("{} when its node last reported", text))
        }
        State::Well if pod.is_ready() => (state, say!("Running on {}", pod.spec.node_name)),
        BROKEN if pod.spec.node_name.is_empty() => (state, say!("Pending, not scheduled yet")),
        _ => (state, text),
    };
    let said = if pods.len() > 1 { say!("{}; 1 of {} pods", said, pods.len()) } else { said };
    let Pod { metadata, .. } = pod;
    Link::new(Part::Pod, format!("{}/{}", metadata.namespace, metadata.name), state, said)
        .object(&metadata.namespace, &metadata.name)
        .at(Place::Volume(claim.to_owned()))
}

fn claim(facts: &Facts<'_>, known: &Parts<'_>, seed: &Seed<'_>, asking: &mut Asking) -> Option<Link> {
    let (ns, name) = seed.claim.as_ref()?;
    let full = format!("{ns}/{name}");
    let is_bound = matches!(known.claim, Some(Ok(Some(pvc))) if pvc.status.phase == "Bound");
    let (state, said) =
        state(facts, &Subject::object(kinds::CLAIM, ns, name), if is_bound { WEAK } else { BROKEN }, asking);
    Some(Link::new(Part::Claim, &full, state, said).object(ns, name).at(Place::Volume(full)))
}

fn class(known: &Parts<'_>) -> Option<Link> {
    let (name, class) = known.class.as_ref()?;
    let is_made = matches!(known.volume, Ok(Some(_)));
    let (state, said) = match class {
        Err(why) => (State::Unknown, why.clone()),
        // Only needed for provisioning; a static volume may name one that never existed.
        Ok(None) if is_made => (State::Well, say!("does not exist, and is not needed")),
        Ok(None) => (BROKEN, say!("does not exist")),
        Ok(Some(class)) if !is_ceph_driver(&class.provisioner) => {
            (State::Well, say!("not Ceph: {}", class.provisioner))
        }
        Ok(Some(_)) => (State::Well, say!("")),
    };
    Some(Link::new(Part::Class, *name, state, said).object("", name))
}

fn owned<'r>(plugin: &'r Plugin<'_>, rows: &'r [PodRow]) -> impl Iterator<Item = &'r PodRow> {
    rows.iter().filter(|row| plugin.owns(row) && !row.is_replaced())
}

/// The pod that creates, attaches and expands volumes: the leader, if there are several.
fn provisioner(facts: &Facts<'_>, driver: &str, is_bound: bool, asking: &mut Asking) -> Link {
    // An attached volume does not need it until it is moved or expanded.
    let broken = if is_bound { WEAK } else { BROKEN };
    let unknown = |why| Link::new(Part::Provisioner, driver, State::Unknown, why);
    let mut services = |of: &Subject| {
        asking.ask(hops(facts, of).and_then(|mut it| match it.unknown.pop() {
            Some(unknown) if it.next.is_empty() => Err(Gap::Unknown(unknown)),
            _ => Ok(it.next),
        }))
    };
    let controller = match services(&Subject::object(kinds::CSI_DRIVER, "", driver)) {
        Ok(all) => all.into_iter().next(),
        Err(why) => return unknown(why),
    };
    let Some(controller @ Subject::Object { ns, name, .. }) = &controller else {
        return Link::new(Part::Provisioner, driver, broken, say!("nothing serves this driver")).object("", driver);
    };
    let pods = match services(controller) {
        Ok(pods) => pods,
        Err(why) => return unknown(why),
    };
    // The sidecar elects its leader under the name of the driver.
    let lease = asking.ask(facts.object::<Lease>(ns, &driver.replace(['.', '/'], "-"))).ok().flatten();
    let pods = pods.iter().filter_map(|it| Some((it.to_object()?.name, state(facts, it, broken, asking))));
    let link =
        match pods.min_by_key(|(pod, (state, _))| (*state, lease.is_none_or(|it| it.spec.holder_identity != *pod))) {
            Some((pod, (State::Well, _))) => Link::new(Part::Provisioner, pod, State::Well, say!("")),
            Some((pod, (state, text))) => Link::new(Part::Provisioner, &pod, state, text).object(ns, &pod),
            None => Link::new(Part::Provisioner, name, broken, say!("has no pod")),
        };
    link.object(ns, name).object("", driver)
}

fn persistent_volume(known: &Parts<'_>) -> Link {
    let named = known.claim.as_ref().and_then(|claim| claim.as_ref().ok().copied().flatten());
    let named = named.map(|claim| claim.spec.volume_name.as_str()).unwrap_or_default();
    match &known.volume {
        Err(why) => Link::new(Part::Volume, named, State::Unknown, why.clone()),
        Ok(Some(volume)) => Link::new(Part::Volume, &volume.metadata.name, State::Well, say!("")),
        Ok(None) if named.is_empty() => Link::new(Part::Volume, "", pvc_state(known), say!("not created yet")),
        Ok(None) => Link::new(Part::Volume, named, BROKEN, say!("does not exist")),
    }
}

/// A volume that nothing waits for need not exist.
fn pvc_state(known: &Parts<'_>) -> State {
    if known.pods.as_ref().is_ok_and(Vec::is_empty) { State::Well } else { BROKEN }
}

fn attachment(sight: &Sight<'_>, known: &Parts<'_>, pod: &Pod) -> Option<Link> {
    let volume = known.volume.as_ref().ok().copied().flatten()?;
    let node = &pod.spec.node_name;
    let link = |state, said| Link::new(Part::Attachment, "", state, said).at(Place::node(node));
    let is_needed = sight.drivers.as_ref().is_ok_and(|drivers| {
        let driver = drivers.iter().find(|driver| driver.metadata.name == known.driver);
        driver.is_none_or(|driver| driver.spec.attach_required != Some(false))
    });
    let rows = match &sight.attachments {
        Ok(rows) => rows.iter().filter(|row| row.volume == volume.metadata.name),
        Err(why) => return Some(link(State::Unknown, why.clone())),
    };
    let rows: Vec<&AttachmentRow> = rows.collect();
    let here = rows.iter().find(|row| row.node == *node);
    let elsewhere = rows.iter().find(|row| row.attached);
    let broken = if pod.status.phase == "Running" { WEAK } else { BROKEN };
    match (here, elsewhere) {
        (Some(here), _) if here.attached => Some(link(State::Well, say!("to {}", node))),
        (Some(_), Some(other)) => {
            Some(link(broken, say!("not attached to {} yet, but attached to {}", node, other.node)))
        }
        (Some(_), None) => Some(link(broken, say!("not attached to {} yet", node))),
        (None, _) if !is_needed => None,
        (None, Some(other)) => Some(link(broken, say!("none for {}, but attached to {}", node, other.node))),
        (None, None) => Some(link(broken, say!("none for {}", node))),
    }
}

fn node(facts: &Facts<'_>, sight: &Sight<'_>, pod: &Pod, asking: &mut Asking) -> Link {
    let name = &pod.spec.node_name;
    let is_up = sight.nodes.as_ref().is_ok_and(|rows| rows.iter().any(|it| it.name == *name && it.is_ready()));
    let (state, said) = state(facts, &Subject::node(name), if is_up { WEAK } else { BROKEN }, asking);
    Link::new(Part::Node, name, state, said).object("", name).at(Place::node(name))
}

/// The pod that mounts volumes on the node, and whether the kubelet there knows it.
fn node_plugin(facts: &Facts<'_>, sight: &Sight<'_>, driver: &str, pod: &Pod, asking: &mut Asking) -> Link {
    let node = &pod.spec.node_name;
    let broken = if pod.status.phase == "Running" { WEAK } else { BROKEN };
    let csi_node = asking.ask(facts.object::<CsiNode>("", node));
    let link = |name: &str, state, said| {
        Link::new(Part::NodePlugin, name, state, said).object("", node).object("", driver).at(Place::node(node))
    };
    let (plugins, rows) = match (&sight.plugins, &sight.csi_pods) {
        (Ok(plugins), Ok(rows)) => (plugins, rows),
        (Err(why), _) | (_, Err(why)) => return link("", State::Unknown, why.clone()),
    };
    let Some(plugin) = plugins.iter().find(|plugin| plugin.is_node_plugin() && plugin.driver() == driver) else {
        return link("", broken, say!("nothing mounts volumes of {}", driver));
    };
    let link =
        |name: &str, state, said| link(name, state, said).object(&plugin.metadata.namespace, &plugin.metadata.name);
    let Some(row) = owned(plugin, rows).find(|row| row.node == *node) else {
        return link("", broken, say!("no pod of {} on {}", plugin.metadata.name, node));
    };
    if sight.is_lost(node) {
        return link(&row.name, State::Unknown, say!("its node is not Ready"));
    }
    let (state, text) = state(facts, &Subject::pod(row), broken, asking);
    if state != State::Well {
        return link(&row.name, state, text).object(&row.ns, &row.name);
    }
    if sight.is_unheard(node) {
        return link(&row.name, State::Unknown, say!("{} when its node last reported", text));
    }
    match csi_node {
        Ok(Some(known)) if !known.spec.drivers.iter().any(|known| known.name == driver) => {
            link(&row.name, broken, say!("not registered with the kubelet"))
        }
        // The pod is healthy, and only what the kubelet thinks of it was not seen.
        _ => link(&row.name, State::Well, say!("")),
    }
}
