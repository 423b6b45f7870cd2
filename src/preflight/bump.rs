//! What the versions in the files do to the cluster that runs.

use super::ceph_upgrade::{blocker, known_bad};
use super::files::{Files, Manifest};
use super::installation::DRIVERS_CHART;
use super::order::{Start, dotted_minor, order};
use super::pin::Pin;
use super::{Answer, Reason, ceph_bugs, key_rotation, words};
use crate::check::{ObjectRef, Severity, Text};
use crate::checks::img::upgrade_blocked;
use crate::checks::opr::version_unsupported;
use crate::cluster::rook::images::{running, tag};
use crate::diagnosis::{Diagnosis, Scope, ask};
use crate::facts::overlay::Kept;
use crate::facts::{Facts, Gap, both, kinds};
use crate::lang::clauses;
use crate::objects::rook::CephCluster;
use crate::products::ceph::newest_patch;
use crate::products::charts::{Chart, default_ceph, has_exact_default};
use crate::products::rook::{MOVES, NEWEST, is_holder, must_be_newest};
use crate::products::version::{Minor, Version, dotted, minor, parse_version};
use crate::say;

pub(super) async fn check(files: &Files, before: &[Diagnosis], kept: &Kept<'_>, scope: &Scope, answer: &mut Answer) {
    let pins = Vec::from_iter(files.pins.iter().cloned().chain(files.manifests.iter().filter_map(Pin::of_deployment)));
    let of = |chart, ns: &str| Vec::from_iter(pins.iter().filter(|it| it.chart == chart && it.namespace == ns));
    let pin = |chart, ns: &str| {
        let all = of(chart, ns);
        all.first().copied().filter(|first| all.iter().all(|it| it.version == first.version))
    };
    let live = before.iter().filter_map(|it| Some((it.cluster.as_ref()?, it.object.as_ref()?, &it.operator_version)));
    for it in &pins {
        let has_rook = live.clone().any(|(cluster, ..)| [&cluster.ns, &cluster.operator_ns].contains(&&it.namespace));
        answer.blind.extend(match live.clone().next() {
            _ if it.minor() > (NEWEST.0, NEWEST.1) => {
                Some(say!("Rook {} is unknown to this tool: see its own upgrade guide", dotted(it.version)))
            }
            Some(_) if it.is_namespace_assumed && !has_rook => {
                Some(say!("the files name no namespace, and no Rook runs in {}: name it with -n", it.namespace))
            }
            Some(_) if has_rook && pin(it.chart, &it.namespace).is_none() => {
                Some(say!("the files have several versions of {}: check each cluster on its own", it.chart.name()))
            }
            None if it.chart == Chart::Operator && pins.iter().any(|it| it.chart == Chart::Cluster) => {
                without_drivers(files, it)
            }
            _ => None,
        });
    }
    let mut new = Vec::from_iter(files.manifests.iter().filter(|it| it.known() == Some(kinds::CEPH_CLUSTER)));
    for (cluster, object, rook) in live {
        let (from, to) = (rook.as_deref().and_then(parse_version), pin(Chart::Operator, &cluster.operator_ns));
        let (rook, chart) = (to.map(|it| it.version).or(from), pin(Chart::Cluster, &cluster.ns));
        if let Some((from, to)) = from.zip(to).filter(|(from, to)| (from.0, from.1) != to.minor()) {
            match ask(kept, cluster, scope.timeout, |facts| start(facts, object, from, to.minor())).await {
                Ok(start) => of_rook(files, start, to, answer),
                Err(gap) => answer.blind.push(words(gap)),
            }
        }
        if let Some((chart, rook)) = chart.zip(rook).filter(|(chart, rook)| chart.minor() > (rook.0, rook.1)) {
            let summary = say!("the operator would still be {}: upgrade the chart rook-ceph first", dotted(rook));
            answer.reasons.push(chart.reason(&version_unsupported::CHECK, Severity::Warning, summary));
        }
        let own = Vec::from_iter(new.extract_if(.., |it| it.is(&ObjectRef::cluster(cluster))));
        // Those that differ are reported where the files are read.
        let is_only = |first: &&&Manifest| own.iter().all(|it| it.object["spec"] == first.object["spec"]);
        let Some(&manifest) = own.first().filter(is_only).filter(|_| !cluster.external) else { continue };
        let target = Target::of(manifest, Some(object), chart);
        match &target {
            Some(target) => target.judge(manifest, object, answer),
            None => answer.notes.extend(unpinned(manifest, None)),
        }
        if let Some(target) = target.as_ref().filter(|it| it.is_exact && !running(object).contains(&it.version)) {
            known_bad(kept, scope, object, (rook, target.version), answer).await;
        }
        target.iter().for_each(|it| it.add_bugs(files, manifest, rook, answer));
        let (target, chart) = (target.map(|it| it.version), chart.map(|it| it.version));
        let change = key_rotation::Change { manifest, object, target, chart };
        match ask(kept, cluster, scope.timeout, |facts| change.faults(facts)).await {
            Ok(faults) => answer.reasons.extend(faults),
            Err(gap) => answer.blind.push(words(gap)),
        }
    }
    for manifest in new {
        let chart = pin(Chart::Cluster, manifest.namespace());
        // Both charts are released together.
        let rook = pins.iter().find(|it| it.chart == Chart::Operator).or(chart).map(|it| it.version);
        let is_own = manifest.object["spec"]["external"]["enable"] != true;
        if let Some(target) = Target::of(manifest, None, chart).filter(|_| is_own) {
            target.add_bugs(files, manifest, rook, answer);
        }
        answer.notes.extend(unpinned(manifest, chart));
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
    let from = dotted_minor(start.rook);
    if to.minor() < start.rook {
        return answer.reasons.push(reason(say!("Rook cannot be downgraded, and {} is running", from)));
    }
    let first = Vec::from_iter(order(start, Some(to.minor()), None).into_iter().filter_map(|it| it.text()));
    if !first.is_empty() {
        let summary = say!("Rook {} cannot go straight to {}. First {}", from, dotted(to.version), clauses(first));
        answer.reasons.push(reason(summary));
    }
    answer.notes.extend(MOVES.iter().filter(|(at, _)| start.rook < *at && *at <= to.minor()).map(|(_, text)| text()));
    answer.blind.extend(without_drivers(files, to).filter(|_| start.rook < DRIVERS_CHART));
}

/// They may be in files that were not passed.
fn without_drivers(files: &Files, operator: &Pin) -> Option<Text> {
    (operator.is_of_helm() && operator.minor() >= DRIVERS_CHART && !files.has_drivers).then(|| {
        say!(
            "{}: as of 1.20 Rook deploys no CSI driver, and the chart ceph-csi-drivers is not among the files",
            operator.place.spot("")
        )
    })
}

/// The version of Ceph that the files would install.
struct Target<'p> {
    version: Version,
    /// Otherwise only its major version is sure, and its patch may be a later one.
    is_exact: bool,
    /// The chart, if it is its default.
    default_of: Option<&'p Pin>,
}

impl<'p> Target<'p> {
    const IMAGE: &'static str = "/spec/cephVersion/image";

    /// `None` if the image stays, or does not show a version.
    fn of(manifest: &Manifest, object: Option<&CephCluster>, chart: Option<&'p Pin>) -> Option<Self> {
        let image = Some(manifest.text_at(Self::IMAGE));
        let image = image.filter(|it| object.is_none_or(|object| *it != object.spec.ceph_version.image))?;
        if let Some(chart) = chart.filter(|it| image.is_empty() && it.is_complete) {
            let (version, is_exact) = (default_ceph(chart.version)?, has_exact_default(chart.version));
            return Some(Self { version, is_exact, default_of: Some(chart) });
        }
        let (tag, exact) = (tag(image)?, tag(image).and_then(parse_version));
        let moving = || {
            let major = tag.strip_prefix('v')?.split('.').next()?.parse().ok()?;
            Some(newest_patch(major).unwrap_or((major, 2, 0)))
        };
        Some(Self { version: exact.or_else(moving)?, is_exact: exact.is_some(), default_of: None })
    }

    /// Those that the check of a running cluster has not found.
    fn add_bugs(&self, files: &Files, manifest: &Manifest, rook: Option<Version>, answer: &mut Answer) {
        answer.notes.extend(ceph_bugs::cpu_level(self.version));
        let mut bugs = ceph_bugs::of_manifest(files, manifest, self.version, rook);
        let is_known = |bug: &Reason| answer.reasons.iter().any(|it| it.check == bug.check && it.spot.is_none());
        bugs.retain(|it| self.is_exact && !is_known(it));
        answer.reasons.extend(bugs);
    }

    fn judge(&self, manifest: &Manifest, object: &CephCluster, answer: &mut Answer) {
        let running = running(object);
        let (Some(&oldest), Some(&newest)) = (running.first(), running.last()) else {
            return answer.blind.push(say!("the running Ceph version could not be determined"));
        };
        let is_major = self.version.0 != newest.0;
        let blocker = blocker(newest, oldest.0, self.version).filter(|_| self.is_exact || is_major);
        let severity = if blocker.is_some() || self.default_of.is_some() { Severity::Critical } else { Severity::Info };
        let major = || say!("that starts a major upgrade from {}, which cannot be undone", dotted(newest));
        let Some(effect) = blocker.or_else(|| is_major.then(major)) else { return };
        let check = &upgrade_blocked::CHECK;
        answer.reasons.push(match self.default_of {
            Some(chart) => {
                let summary = say!(
                    "without {}, this chart installs Ceph {}; {}. Set it to the version that runs, v{}",
                    chart.image_key(),
                    self.version.0,
                    effect,
                    dotted(newest)
                );
                chart.reason(check, severity, summary)
            }
            None => Reason { severity, ..Reason::at(manifest, Self::IMAGE, effect).of_check(check) },
        });
    }
}

/// For a CephCluster without an image, where nothing can be compared with it.
fn unpinned(manifest: &Manifest, chart: Option<&Pin>) -> Option<Text> {
    let is_default = manifest.is_generated() && manifest.text_at(Target::IMAGE).is_empty();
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
