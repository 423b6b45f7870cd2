//! The version of Rook that a release or the operator's Deployment asks for.

use super::Reason;
use super::files::Manifest;
use super::releases::Release;
use crate::check::{Check, Severity, Text};
use crate::cluster::rook::operator::OPERATOR;
use crate::products::charts::{Chart, has_ceph_image};
use crate::products::rook::newest_patch;
use crate::products::version::{Minor, Version, image_version, minor, parse_version};

#[derive(Clone, Debug)]
pub(super) struct Pin {
    pub chart: Chart,
    pub version: Version,
    pub namespace: String,
    /// Neither the release nor `-n` names the namespace.
    pub is_namespace_assumed: bool,
    /// Points at the line of the version.
    pub place: Manifest,
    /// All values of its release were read.
    pub is_complete: bool,
}

impl Pin {
    pub fn of(release: &Release, is_namespace_assumed: bool) -> Option<Self> {
        let values = release.values();
        let image = values.part("/image/tag").filter(|_| release.chart == Chart::Operator);
        let (version, spot) = match image.filter(|it| !it.text_at("").is_empty()) {
            Some(tag) => (parse_version(tag.text_at("")), tag.spot("")),
            None => (resolved(&release.version), release.origin.spot("/spec/chart/spec/version")),
        };
        Some(Self {
            chart: release.chart,
            version: version.filter(|_| release.chart != Chart::Drivers)?,
            namespace: release.namespace.clone(),
            is_namespace_assumed,
            place: Manifest::generated(release.origin.object.clone(), spot),
            is_complete: release.is_complete,
        })
    }

    pub fn of_deployment(manifest: &Manifest) -> Option<Self> {
        let image = manifest.part("/spec/template/spec/containers/0/image");
        let image = image.filter(|_| manifest.kind() == "Deployment" && manifest.name() == OPERATOR)?;
        Some(Self {
            chart: Chart::Operator,
            version: image_version(image.text_at(""))?,
            namespace: manifest.namespace().to_owned(),
            is_namespace_assumed: false,
            place: Manifest::generated(manifest.object.clone(), image.spot("")),
            is_complete: true,
        })
    }

    pub fn minor(&self) -> Minor {
        (self.version.0, self.version.1)
    }

    pub fn is_of_helm(&self) -> bool {
        self.place.kind() != "Deployment"
    }

    pub fn reason(&self, check: &Check, severity: Severity, summary: Text) -> Reason {
        Reason { severity, ..Reason::at(&self.place, "", summary).of_check(check) }
    }

    /// The value of the cluster chart that names the image.
    pub fn image_key(&self) -> &'static str {
        if has_ceph_image(self.version) { "cephImage.tag" } else { "cephClusterSpec.cephVersion.image" }
    }
}

/// `1.20.x` and `~1.20.2` stand for the newest patch. Wider ranges are not known.
fn resolved(version: &str) -> Option<Version> {
    parse_version(version).or_else(|| {
        let (major, minor) = minor(version.trim_start_matches('~'))?;
        Some(newest_patch((major, minor)).unwrap_or((major, minor, 0)))
    })
}
