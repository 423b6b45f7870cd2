use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cluster::kube::pods::with_events;
use crate::cluster::names::grouped;
use crate::cluster::rook::daemons::{VERSION_JOBS, daemon_of, rook_pods};
use crate::cure::known::remedy_of;
use crate::cure::workloads::setting::Field;
use crate::cure::workloads::{image, setting};
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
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
    let opened = facts.each(stuck, |facts, row| with_events(facts, row, "Failed"))?;
    let images = grouped(opened.seen.iter().filter_map(|(row, (pod, events))| {
        let mut waiting = pod.containers().filter_map(|(it, status)| Some((it, status?.state.waiting.as_ref()?)));
        let (container, waiting) = waiting.find(|(_, it)| image::NOT_PULLED.contains(&it.reason.as_str()))?;
        Some((&container.image, Stuck { row, pod, container: &container.name, message: &waiting.message, events }))
    }));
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
    let (first, others) = (&stuck[0], stuck[1..].iter().map(|it| ObjectRef::pod(it.pod)));
    let summary = Summary::quoting(say!("image {} cannot be pulled", image), &why);
    let back = stuck.iter().find_map(|it| image::roll_back(facts, it.pod, image).transpose()).transpose()?;
    let steps = match decoded {
        Some(failure) if failure.name == MISNAMED => {
            let editor = setting::editor(facts, first.pod, Field::Image(first.container))?.filter(|_| back.is_none());
            Vec::from_iter(editor.map(|it| it.when("to correct the image")))
        }
        Some(failure) => remedy_of(failure, &[("node".to_owned(), first.row.node.clone())].into()).steps,
        None => vec![Command::changes(format!("crictl pull {}", crate::shell::quoted(image))).on(&first.row.node)],
    };
    let remedy = Remedy::guided(fix).steps(back).steps(steps);
    let places = stuck.iter().flat_map(|it| [Some(Place::node(&it.row.node)), daemon_of(it.row)]).flatten();
    let finding = Finding::critical(ObjectRef::pod(first.pod), summary, remedy).also(others);
    let finding = finding.detail(image).at(places).evidence(evidence);
    // While a registry is down, the previous image may be missing on a node too, and the new one be right.
    let is_misnamed = decoded.is_some_and(|it| it.name == MISNAMED);
    Ok(match image::fix(facts, first.pod, first.container)? {
        Some(fix) if is_misnamed => fix.add_to(finding, image::CONDITION),
        Some(fix) => fix.offer_in(finding, image::CONDITION),
        None => finding,
    })
}
