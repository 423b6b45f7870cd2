//! An operator of another release than the chart that installed it: accounts, permissions and definitions come with the chart.

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::rook::operator::operator;
use crate::facts::{Facts, Gap};
use crate::objects::kube::Deployment;
use crate::products::version::parse_version;
use crate::say;
use crate::shell::Command;

const CHART: &str = "helm.sh/chart";

/// The image's tag and the chart's release, if they are of different minor releases. `master` is none that a chart has.
fn differing(operator: &Deployment) -> Option<(&str, &str)> {
    let chart = operator.metadata.labels.get(CHART)?.strip_prefix("rook-ceph-")?;
    let (major, minor, _) = parse_version(chart)?;
    let tag = operator.image_tag()?;
    let differs = match parse_version(tag) {
        Some(image) => (image.0, image.1) != (major, minor),
        None => tag == "master",
    };
    differs.then_some((tag, chart))
}

/// Explains why something that the chart brings is not there.
pub(crate) fn explain(facts: &Facts<'_>, finding: Finding) -> Result<Finding, Gap> {
    let misses = |evidence: &Evidence| evidence.excerpt.contains("serviceaccount \"");
    let Some(operator) = operator(facts)?.filter(|_| finding.evidence.iter().any(misses)) else { return Ok(finding) };
    let Some((tag, chart)) = differing(operator) else { return Ok(finding) };
    let object = ObjectRef::of::<Deployment>(&operator.metadata);
    let summary = say!(
        "{}: the operator runs image {}, but the chart {} that installed it has only the service accounts for its own version",
        finding.summary,
        tag,
        chart
    );
    let (ns, name) = (&object.namespace, operator.metadata.annotations.get("meta.helm.sh/release-name"));
    let name = name.map_or("rook-ceph", String::as_str);
    let remedy = Remedy::proved(say!(
        "Use the same version for image and chart: remove image.tag from the chart values, or set it to {}, and upgrade the Helm release. Or install the chart that matches the image version. The pods then appear automatically. If the newer image has already updated the cluster, upgrade the chart: Rook does not support a downgrade",
        chart
    ))
    .step(Command::disrupts(format!("helm -n {ns} upgrade {name} rook-release/rook-ceph --version {chart} --reuse-values --set image.tag={chart}")).when("if no newer Rook has updated the cluster yet"));
    let told = Evidence::field(&object, format!("image, and label {CHART}"), format!("{tag}, {chart}"));
    Ok(finding.explained(summary, remedy).evidence([told]))
}
