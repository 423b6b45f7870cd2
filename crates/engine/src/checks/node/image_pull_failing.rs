use std::collections::BTreeMap;

use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::rook::daemons::{VERSION_JOBS, daemon_of, rook_pods};
use crate::cure::known::remedy_of;
use crate::cure::workloads::setting::Field;
use crate::cure::workloads::{image, setting};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled, both};
use crate::knowledge::Step;
use crate::objects::kube::{Event, Pod};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// A Rook pod cannot start because its image cannot be pulled.
    ///
    /// # What it looks at
    /// Rook pods, including its version jobs, in ErrImagePull, ImagePullBackOff, InvalidImageName or ErrImageNeverPull;
    /// the kubelet's message, and the pod's Failed events if the message only reports a back-off.
    ///
    /// # Why it matters
    /// A nonexistent tag, an unreachable registry, missing credentials and an image for another architecture look alike
    /// in `kubectl get pods` and need different fixes. A Rook version pasted as a Ceph version (`ceph/ceph:v1.20.4`) is
    /// the classic case.
    ///
    /// # Confirm by hand
    /// `kubectl -n <ns> describe pod <pod>`; on the node `crictl pull <image>`.
    ///
    /// # Fix
    /// Correct the image where it is set (`spec.cephVersion.image`, the operator's ConfigMap), the registry or its
    /// credentials. `fix` rolls back an image of Rook, Ceph or CSI that has run nowhere. Do not edit the Deployment: Rook overwrites it. Never go below the Ceph version that is running.
    ///
    /// # References
    /// Kubernetes: Concepts, Images; Rook: Upgrade/ceph-upgrade, "Ceph images".
    "NODE010" "image-pull-failing" Node,
    needs: [Discovery, CephClusters, Operators, MonPods, MgrPods, OsdPods, PreparePods, MdsPods, RgwPods, GatewayPods, CsiPods, PodTables, Objects],
    breaks: Image,
}

/// Name of the failures that a different image name fixes.
const MISNAMED: &str = "image";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = &facts.cluster()?.ns;
    let jobs = facts.each([ns], |facts, ns| facts.pods_where(ns, VERSION_JOBS));
    let (pods, jobs) = both(rook_pods(facts), jobs)?;
    let rows = pods.rows.into_iter().chain(jobs.seen.iter().flat_map(|(_, rows)| rows.iter()));
    // A pod's status is that of one container, and CSI sidecars crash for as long as their driver is missing.
    let may_hide_it = |row: &PodRow| {
        row.name.contains("csi") && (row.is_starting() || ["CrashLoopBackOff", "Error"].contains(&row.status.as_str()))
    };
    let stuck =
        rows.filter(|row| image::NOT_PULLED.iter().any(|status| row.status.ends_with(status)) || may_hide_it(row));
    let opened = facts.each(stuck, |facts, row| {
        let events = format!("involvedObject.name={},reason=Failed", row.name);
        // Events only give the reason; the finding holds without them.
        let (pod, events) =
            both(facts.pod(&row.ns, &row.name), facts.list::<Event>(Some(&row.ns), Select::field(events)).settled())?;
        Ok((pod, events.unwrap_or(&[])))
    })?;
    let mut images: BTreeMap<&str, Vec<Stuck<'_>>> = BTreeMap::new();
    for (row, (pod, events)) in &opened.seen {
        let waiting = pod
            .containers()
            .find(|(_, status)| status.is_some_and(|status| image::NOT_PULLED.contains(&status.waiting_reason())));
        if let Some((container, Some(status))) = waiting {
            let message = status.state.waiting.as_ref().map_or("", |waiting| waiting.message.as_str());
            images.entry(&container.image).or_default().push(Stuck {
                row,
                pod,
                container: &container.name,
                message,
                events,
            });
        }
    }
    let findings = images.iter().map(|(image, stuck)| finding(facts, image, stuck)).collect::<Result<_, _>>()?;
    Ok(Answered::judged(findings).blind(opened.blind).blind(pods.blind).blind(jobs.blind))
}

struct Stuck<'s> {
    row: &'s PodRow,
    pod: &'s Pod,
    container: &'s str,
    message: &'s str,
    events: &'s [Event],
}

impl Stuck<'_> {
    /// The kubelet's reason: its message, or an event if the message only says that it backs off.
    fn said(&self) -> Evidence {
        let object = ObjectRef::pod(self.pod);
        let event = self
            .events
            .iter()
            .filter(|event| Step::ImagePull.failure(&event.message).is_some())
            .max_by_key(|it| it.last_seen());
        match event.filter(|_| Step::ImagePull.failure(self.message).is_none()) {
            Some(event) => Evidence::event(event),
            None => Evidence::field(&object, "state.waiting.message", self.message),
        }
    }
}

/// One image, one cause and one remedy, however many pods wait for it.
fn finding(facts: &Facts<'_>, image: &str, stuck: &[Stuck<'_>]) -> Result<Finding, Gap> {
    let evidence: Vec<Evidence> = stuck.iter().map(Stuck::said).collect();
    let decoded = evidence.iter().find_map(|said| Step::ImagePull.failure(&said.excerpt));
    let (why, fix) = decoded
        .map(|failure| (failure.why(), failure.cure()))
        .unwrap_or_else(|| (say!("the kubelet does not report why"), say!("pull it manually on the node to see why")));
    let mut objects = stuck.iter().map(|stuck| ObjectRef::pod(stuck.pod));
    let first = objects.next().unwrap_or_else(|| ObjectRef::node(""));
    let summary = Summary::quoting(say!("image {} cannot be pulled", image), &why);
    let back = stuck.iter().find_map(|it| image::roll_back(facts, it.pod, image).transpose()).transpose()?;
    let steps = match (decoded, stuck.first()) {
        (Some(failure), Some(it)) if failure.name == MISNAMED => {
            let editor = setting::editor(facts, it.pod, Field::Image(it.container))?.filter(|_| back.is_none());
            Vec::from_iter(editor.map(|it| it.when("to correct the image")))
        }
        (Some(failure), first) => {
            let node = first.map(|it| ("node".to_owned(), it.row.node.clone()));
            remedy_of(failure, &node.into_iter().collect()).steps
        }
        (None, Some(it)) => {
            vec![Command::changes(format!("crictl pull {}", crate::shell::quoted(image))).on(&it.row.node)]
        }
        (None, None) => Vec::new(),
    };
    let remedy = Remedy::guided(fix).steps(back).steps(steps);
    let places = stuck.iter().flat_map(|it| [Some(Place::node(&it.row.node)), daemon_of(it.row)]).flatten();
    let finding = Finding::critical(first, summary, remedy).also(objects).detail(image).at(places).evidence(evidence);
    // While a registry is down, the previous image may be missing on a node too, and the new one be right.
    let is_misnamed = decoded.is_some_and(|it| it.name == MISNAMED);
    Ok(match stuck.first().map_or(Ok(None), |it| image::fix(facts, it.pod, it.container))? {
        Some(fix) if is_misnamed => fix.add_to(finding, image::CONDITION),
        Some(fix) => fix.offer_in(finding, image::CONDITION),
        None => finding,
    })
}
