//! What the versions in the files do to the cluster that runs.

use super::ceph_upgrade::{blocker, known_bad};
use super::files::{Files, Manifest};
use super::order::{Start, order};
use super::releases::Release;
use super::{Answer, Reason, key_rotation};
use crate::check::{Check, ObjectRef, Severity, Text};
use crate::checks::common::operator::OPERATOR;
use crate::checks::img::{running, tag, upgrade_blocked};
use crate::checks::opr::version_unsupported;
use crate::diagnosis::{Diagnosis, Scope, ask};
use crate::facts::overlay::Kept;
use crate::facts::{Facts, Gap, both, kinds};
use crate::lang::clauses;
use crate::objects::rook::CephCluster;
use crate::products::charts::{Chart, default_ceph, has_ceph_image, has_exact_default};
use crate::products::rook::{MOVES, NEWEST, is_holder, must_be_newest};
use crate::products::version::{Minor, Version, dotted, image_version, minor, parse_version};
use crate::say;
use crate::trace::Asking;

/// The version of Rook that a release or the operator's Deployment asks for.
#[derive(Clone, Debug)]
pub(super) struct Pin {
    chart: Chart,
    version: Version,
    namespace: String,
    /// Points at the line of the version.
    place: Manifest,
    is_complete: bool,
}

impl Pin {
    pub fn of(release: &Release) -> Option<Self> {
        let values = release.values();
        let image = values.part("/image/tag").filter(|_| release.chart == Chart::Operator);
        let (version, spot) = match image.filter(|it| !it.text_at("").is_empty()) {
            Some(tag) => (parse_version(tag.text_at("")), tag.spot("")),
            None => (parse_version(&release.version), release.origin.spot("/spec/chart/spec/version")),
        };
        Some(Self {
            chart: release.chart,
            version: version.filter(|_| release.chart != Chart::Drivers)?,
            namespace: release.namespace.clone(),
            place: Manifest::generated(release.origin.object.clone(), spot),
            is_complete: release.is_complete,
        })
    }

    fn of_deployment(manifest: &Manifest) -> Option<Self> {
        let image = manifest.part("/spec/template/spec/containers/0/image");
        let image = image.filter(|_| manifest.kind() == "Deployment" && manifest.name() == OPERATOR)?;
        Some(Self {
            chart: Chart::Operator,
            version: image_version(image.text_at(""))?,
            namespace: manifest.namespace().to_owned(),
            place: Manifest::generated(manifest.object.clone(), image.spot("")),
            is_complete: true,
        })
    }

    fn minor(&self) -> Minor {
        (self.version.0, self.version.1)
    }

    fn reason(&self, check: &Check, severity: Severity, summary: Text) -> Reason {
        Reason { check: Some((check.code, check.name)), severity, ..Reason::at(&self.place, "", summary) }
    }

    /// The value of the cluster chart that names the image.
    fn image_key(&self) -> &'static str {
        if has_ceph_image(self.version) { "cephImage.tag" } else { "cephClusterSpec.cephVersion.image" }
    }
}

pub(super) async fn check(files: &Files, before: &[Diagnosis], kept: &Kept<'_>, scope: &Scope, answer: &mut Answer) {
    let pins = Vec::from_iter(files.pins.iter().cloned().chain(files.manifests.iter().filter_map(Pin::of_deployment)));
    let pin = |chart, ns: &str| pins.iter().find(|it| it.chart == chart && it.namespace == ns);
    for pin in pins.iter().filter(|it| it.minor() > (NEWEST.0, NEWEST.1)) {
        answer.blind.push(say!("Rook {} is unknown to this tool: see its own upgrade guide", dotted(pin.version)));
    }
    let live = before.iter().filter_map(|it| Some((it.cluster.as_ref()?, it.object.as_ref()?, &it.operator_version)));
    let mut new = Vec::from_iter(files.manifests.iter().filter(|it| it.known() == Some(kinds::CEPH_CLUSTER)));
    for (cluster, object, rook) in live {
        let (from, to) = (rook.as_deref().and_then(parse_version), pin(Chart::Operator, &cluster.operator_ns));
        let (rook, chart) = (to.map(|it| it.version).or(from), pin(Chart::Cluster, &cluster.ns));
        if let Some((from, to)) = from.zip(to).filter(|(from, to)| (from.0, from.1) != to.minor()) {
            match ask(kept, cluster, scope.timeout, |facts| start(facts, object, from, to.minor())).await {
                Ok(start) => of_rook(files, start, to, answer),
                Err(gap) => answer.blind.extend(Asking::default().ask::<()>(Err(gap)).err()),
            }
        }
        if let Some((chart, rook)) = chart.zip(rook).filter(|(chart, rook)| chart.minor() > (rook.0, rook.1)) {
            let summary = say!("the operator would still be {}: upgrade the chart rook-ceph first", dotted(rook));
            answer.reasons.push(chart.reason(&version_unsupported::CHECK, Severity::Warning, summary));
        }
        let at = new.iter().position(|it| it.is(&ObjectRef::cluster(cluster)));
        let Some(manifest) = at.map(|at| new.remove(at)) else { continue };
        let target = of_ceph(manifest, object, chart, answer);
        if let Some(target) = target.filter(|it| !running(object).contains(it)) {
            known_bad(kept, scope, object, (rook, target), answer).await;
        }
        let change = key_rotation::Change { manifest, object, target, chart: chart.map(|it| it.version) };
        match ask(kept, cluster, scope.timeout, |facts| change.faults(facts)).await {
            Ok(faults) => answer.reasons.extend(faults),
            Err(gap) => answer.blind.extend(Asking::default().ask::<()>(Err(gap)).err()),
        }
    }
    for manifest in new {
        answer.notes.extend(unpinned(manifest, pin(Chart::Cluster, manifest.namespace())));
        answer.notes.extend(key_rotation::unchecked(manifest).filter(|_| before.is_empty()));
    }
}

fn start(facts: &Facts<'_>, object: &CephCluster, from: Version, to: Minor) -> Result<Start, Gap> {
    let ((nodes, daemon_sets), cluster) = (both(facts.nodes(), facts.daemon_sets())?, facts.cluster()?);
    Ok(Start {
        rook: (from.0, from.1),
        needs_patch: must_be_newest(from, to),
        kubernetes: nodes.iter().filter_map(|it| minor(&it.version)).min(),
        ceph: running(object).first().map(|it| (it.0, it.1)),
        has_holders: daemon_sets
            .iter()
            .any(|it| it.metadata.namespace == cluster.operator_ns && is_holder(&it.metadata.name)),
    })
}

fn of_rook(files: &Files, start: Start, to: &Pin, answer: &mut Answer) {
    let reason = |summary| to.reason(&version_unsupported::CHECK, Severity::Critical, summary);
    let from = format!("{}.{}", start.rook.0, start.rook.1);
    if to.minor() < start.rook {
        return answer.reasons.push(reason(say!("Rook cannot be downgraded, and {} is running", from)));
    }
    let first = Vec::from_iter(order(start, Some(to.minor()), None).into_iter().filter_map(|it| it.text()));
    if !first.is_empty() {
        let summary = say!("Rook {} cannot go straight to {}. First {}", from, dotted(to.version), clauses(first));
        answer.reasons.push(reason(summary));
    }
    answer.notes.extend(MOVES.iter().filter(|(at, _)| start.rook < *at && *at <= to.minor()).map(|(_, text)| text()));
    let is_of_helm = to.place.kind() != "Deployment";
    if is_of_helm && start.rook < (1, 20) && to.minor() >= (1, 20) && !files.has_drivers {
        answer.blind.push(super::drivers_chart::absent(to.place.spot("")));
    }
}

/// Returns the version of Ceph that would run, as far as it is known.
fn of_ceph(manifest: &Manifest, object: &CephCluster, chart: Option<&Pin>, answer: &mut Answer) -> Option<Version> {
    const IMAGE: &str = "/spec/cephVersion/image";
    let (image, running) = (manifest.text_at(IMAGE), running(object));
    if object.spec.external.enable || image == object.spec.ceph_version.image {
        return None;
    }
    let default =
        chart.filter(|it| image.is_empty() && it.is_complete).and_then(|it| Some((it, default_ceph(it.version)?)));
    let Some(target) = default.map(|it| it.1).or_else(|| parse_version(tag(image)?)) else {
        answer.notes.extend(unpinned(manifest, None));
        return None;
    };
    let (Some(&oldest), Some(&newest)) = (running.first(), running.last()) else {
        answer.blind.push(say!("the running Ceph version could not be determined"));
        return None;
    };
    let is_exact = default.is_none_or(|(chart, _)| has_exact_default(chart.version));
    let blocker = blocker(newest, oldest.0, target).filter(|_| is_exact || target.0 != newest.0);
    let check = &upgrade_blocked::CHECK;
    if let Some((chart, _)) = default.filter(|_| target.0 != newest.0 || blocker.is_some()) {
        let effect = blocker
            .unwrap_or_else(|| say!("that starts a major upgrade from {}, which cannot be undone", dotted(newest)));
        let summary = say!(
            "without {}, this chart installs Ceph {}; {}. Set it to keep {}",
            chart.image_key(),
            target.0,
            effect,
            object.spec.ceph_version.image
        );
        answer.reasons.push(chart.reason(check, Severity::Critical, summary));
    } else {
        let major = (target.0 > newest.0).then(|| {
            (Severity::Info, say!("that starts a major upgrade from {}, which cannot be undone", dotted(newest)))
        });
        answer.reasons.extend(blocker.map(|it| (Severity::Critical, it)).or(major).map(|(severity, summary)| Reason {
            check: Some((check.code, check.name)),
            severity,
            ..Reason::at(manifest, IMAGE, summary)
        }));
    }
    Some(target).filter(|_| is_exact || target.0 > newest.0)
}

/// For a CephCluster without an image, where nothing can be compared with it.
fn unpinned(manifest: &Manifest, chart: Option<&Pin>) -> Option<Text> {
    let is_default = manifest.is_generated() && manifest.text_at("/spec/cephVersion/image").is_empty();
    is_default.then(|| match chart.and_then(|it| Some((it, default_ceph(it.version)?))) {
        Some((chart, ceph)) => say!(
            "{}: without {}, this chart installs Ceph {}. On a cluster with an older Ceph that starts a major upgrade, which cannot be undone",
            chart.place.spot(""),
            chart.image_key(),
            ceph.0
        ),
        None => say!("{}: the chart's default Ceph image was not checked", manifest.spot("")),
    })
}
