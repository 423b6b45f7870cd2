//! The commands that install a version of Rook or Ceph.

use super::render::word;
use super::role::OPERATOR;
use crate::quoting::quoted;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Upgrade {
    /// Applies a file below `deploy/examples`. The CRDs are too large for the annotation of an ordinary apply.
    Manifest {
        file: String,
        version: String,
        ns: String,
        operator_ns: String,
    },
    /// The values that a user set stay, and those that the chart itself had before do not: `--reuse-values` would keep the
    /// old image tag.
    OperatorChart {
        release: String,
        ns: String,
        version: String,
    },
    /// Keeps the user's values. It fails where the release does not exist.
    DriversChart {
        ns: String,
    },
    OperatorImage {
        ns: String,
        image: String,
    },
    CephImage {
        ns: String,
        cluster: String,
        image: String,
    },
}

impl Upgrade {
    /// The release, the chart and its repository.
    pub const DRIVERS_CHART: &str = "ceph-csi-drivers ceph-csi-drivers --repo https://ceph.github.io/ceph-csi-operator";

    pub(super) fn arguments(&mut self) -> Vec<&mut String> {
        match self {
            Self::Manifest { file, version, ns, operator_ns } => vec![file, version, ns, operator_ns],
            Self::OperatorChart { release, ns, version } => vec![release, ns, version],
            Self::DriversChart { ns } => vec![ns],
            Self::OperatorImage { ns, image } => vec![ns, image],
            Self::CephImage { ns, cluster, image } => vec![ns, cluster, image],
        }
    }

    pub fn command(&self) -> String {
        match self {
            Self::Manifest { file, version, ns, operator_ns } => {
                let url =
                    word(&format!("https://raw.githubusercontent.com/rook/rook/{version}/deploy/examples/{file}"));
                let rename = |of, to| quoted(&format!("s/: .* # namespace:{of}/: {to}/"));
                let names = format!("-e {} -e {}", rename("operator", operator_ns), rename("cluster", ns));
                let is_default = ns == "rook-ceph" && operator_ns == ns;
                let markers = if is_default { "" } else { missing_markers(file, version) };
                format!("curl -sSf {url} | sed {markers}{names} | kubectl apply --server-side --force-conflicts -f -")
            }
            Self::OperatorChart { release, ns, version } => {
                let [release, ns, version] = [release, ns, version].map(|it| word(it));
                format!(
                    "helm -n {ns} upgrade {release} rook-ceph --repo https://charts.rook.io/release --version {version} --reset-then-reuse-values"
                )
            }
            Self::DriversChart { ns } => {
                format!("helm -n {} upgrade {} --reset-then-reuse-values", word(ns), Self::DRIVERS_CHART)
            }
            Self::OperatorImage { ns, image } => {
                format!("kubectl -n {} set image deployment/{OPERATOR} {OPERATOR}={}", word(ns), word(image))
            }
            Self::CephImage { ns, cluster, image } => {
                let patch = quoted(&serde_json::json!({"spec": {"cephVersion": {"image": image}}}).to_string());
                format!("kubectl -n {} patch cephcluster {} --type merge -p {patch}", word(ns), word(cluster))
            }
        }
    }
}

/// Expressions for `sed` that add the `# namespace:` markers which a file lacks: `csi-operator.yaml` before v1.19.3, and
/// `monitoring/rbac.yaml` before 1.13, in which only the ServiceAccount `rook-ceph-system` is in the operator's namespace.
fn missing_markers(file: &str, release: &str) -> &'static str {
    let minor =
        release.trim_start_matches('v').strip_prefix("1.").and_then(|it| it.split('.').next()?.parse::<u32>().ok());
    let is_before = |fixed| minor.is_none_or(|minor| minor < fixed);
    match file {
        "csi-operator.yaml" if is_before(20) => "-e 's/ namespace: rook-ceph$/& # namespace:operator/' ",
        "monitoring/rbac.yaml" if is_before(13) => {
            "-e '/ name: rook-ceph-system$/{n;s/: rook-ceph$/& # namespace:operator/;}' -e 's/ namespace: rook-ceph$/& # namespace:cluster/' "
        }
        _ => "",
    }
}
