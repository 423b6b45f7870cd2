//! How Rook was installed (manifests, Helm, GitOps), and the steps that upgrade it in the same way.

use rookdoctor_knowledge::action::{Mutation, Object, Upgrade};
use serde_json::json;

use super::Step;
use crate::check::Text;
use crate::checks::img::toolbox_stale::TOOLBOX;
use crate::facts::Cluster;
use crate::objects::kube::{Deployment, Meta};
use crate::objects::rook::CephCluster;
use crate::operation::Edit;
use crate::products::gitops::{Owner, Tool};
use crate::products::version;
use crate::products::{ceph_csi, rook};
use crate::say;
use crate::shell::Command;

/// From this Rook on the CSI drivers have a chart of their own.
pub(super) const DRIVERS_CHART: (u32, u32) = (1, 20);

pub(super) struct Installation<'f> {
    pub cluster: &'f Cluster,
    pub object: &'f CephCluster,
    pub operator: &'f Deployment,
    pub toolbox: Option<&'f Deployment>,
    /// The names of the Driver resources.
    pub drivers: Vec<&'f str>,
    /// `spec.monitoring.enabled`
    pub has_monitoring: bool,
    /// Whether stock manifests drop nothing that the user or another CephCluster needs.
    pub is_plain: bool,
}

/// A tool that would revert a kubectl change.
enum Manager<'m> {
    Nobody,
    Helm {
        release: &'m str,
        ns: &'m str,
    },
    /// `Argo CD (storage)`
    GitOps(String),
}

fn manager(meta: &Meta) -> Manager<'_> {
    let marks = Meta { labels: meta.labels.clone(), annotations: meta.annotations.clone(), ..Meta::default() };
    match (Owner::of(&marks).filter(|it| it.tool != Tool::Helm), meta.annotations.get(RELEASE_NAME)) {
        (Some(tool), _) => Manager::GitOps(tool.to_string()),
        (None, Some(release)) => {
            Manager::Helm { release, ns: meta.annotations.get(RELEASE_NAMESPACE).unwrap_or(&meta.namespace) }
        }
        (None, None) => Manager::Nobody,
    }
}

const RELEASE_NAME: &str = "meta.helm.sh/release-name";
const RELEASE_NAMESPACE: &str = "meta.helm.sh/release-namespace";

fn in_git(what: Text, tool: &str) -> Step {
    Step::new(say!("{}, in Git: {} would revert a change made in the cluster", what, tool), [])
}

fn upgrade(upgrade: Upgrade) -> Command {
    Mutation::Upgrade(upgrade).into()
}

/// Has a precondition, because the release may be of the user's own chart, which this command would replace.
fn cluster_chart(release: &str, ns: &str, version: &str, image: &str) -> Command {
    Command::disrupts(rook::upgrade_cluster_chart(release, ns, version, image))
        .when(format!("if the release {release} uses the rook-ceph-cluster chart"))
}

impl Installation<'_> {
    pub fn is_applied_by_hand(&self) -> bool {
        matches!(manager(&self.object.metadata), Manager::Nobody)
    }

    /// The operator and then the other charts, in the order of Rook's upgrade guide. `ceph` is the image that runs by then.
    pub fn upgrade_rook(&self, target: &str, ceph: Option<&str>) -> Vec<Step> {
        let what = say!("upgrade Rook to {}", target);
        let mut steps = match manager(&self.operator.metadata) {
            Manager::GitOps(tool) => vec![in_git(what, &tool)],
            Manager::Helm { release, ns } => {
                let operator = Step::new(
                    what,
                    [upgrade(Upgrade::OperatorChart {
                        release: release.into(),
                        ns: ns.into(),
                        version: target.into(),
                    })],
                );
                [operator].into_iter().chain(self.drivers_chart(target)).collect()
            }
            Manager::Nobody if self.is_plain => vec![Step::new(what, self.manifests(target))],
            Manager::Nobody => {
                let mut steps = self.manifests(target).into_iter();
                let condition = "if the stock common.yaml drops nothing of yours: labels of the namespace, imagePullSecrets, or the bindings of another CephCluster";
                let first = steps.next().map(|it| it.when(condition));
                vec![Step::new(what, first.into_iter().chain(steps.map(Command::after_that)))]
            }
        };
        if let Manager::Helm { release, ns } = manager(&self.object.metadata) {
            steps.push(Step::new(
                say!(
                    "upgrade the rook-ceph-cluster chart to {}; pin the Ceph image, or the chart changes Ceph too",
                    target
                ),
                [cluster_chart(release, ns, target, ceph.unwrap_or("<repository>:<tag>"))],
            ));
        }
        steps
    }

    fn drivers_chart(&self, target: &str) -> Option<Step> {
        let has_chart = |version: &str| version::minor(version).is_some_and(|version| version >= DRIVERS_CHART);
        if !has_chart(target) {
            return None;
        }
        let ns = &self.cluster.operator_ns;
        let install = Command::disrupts(ceph_csi::install_named_drivers(ns, target, &self.drivers));
        Some(if self.operator.image_tag().is_some_and(has_chart) {
            let upgrade = upgrade(Upgrade::DriversChart { ns: ns.clone() });
            Step::new(
                say!("upgrade the ceph-csi-drivers chart"),
                [upgrade, install.when("if that release does not exist")],
            )
        } else {
            Step::new(
                say!(
                    "install the ceph-csi-drivers chart, with your CSI settings and the driver names that your StorageClasses use"
                ),
                [install.when("when you have compared these values with yours")],
            )
        })
    }

    fn manifests(&self, target: &str) -> Vec<Command> {
        let (ns, operator_ns) = (&self.cluster.ns, &self.cluster.operator_ns);
        let files = rook::manifests(target).chain(self.has_monitoring.then_some(rook::MONITORING_RBAC));
        let apply = |file: &str| Upgrade::Manifest {
            file: file.into(),
            version: target.into(),
            ns: ns.clone(),
            operator_ns: operator_ns.clone(),
        };
        let image =
            self.operator.spec.template.spec.containers.first().map_or("", |container| container.image.as_str());
        let name = image.split('@').next().unwrap_or_default().rsplit_once(':').map_or(image, |(name, _)| name);
        let set_image = Upgrade::OperatorImage { ns: operator_ns.clone(), image: format!("{name}:{target}") };
        files.map(apply).chain([set_image]).map(upgrade).collect()
    }

    /// The CephCluster and then the toolbox. `rook` is the version of Rook that runs by then.
    pub fn upgrade_ceph(&self, what: Text, image: &str, rook: &str) -> Vec<Step> {
        let Meta { namespace, name, .. } = &self.object.metadata;
        let cluster = match manager(&self.object.metadata) {
            Manager::GitOps(tool) => in_git(what, &tool),
            Manager::Helm { release, ns } => Step::new(
                say!("{}, in the values of the Helm release {}: Helm would revert a patch", what, release),
                [cluster_chart(release, ns, rook, image)],
            ),
            Manager::Nobody => {
                let (ns, cluster, image) = (namespace.clone(), name.clone(), image.to_owned());
                Step::new(what, [upgrade(Upgrade::CephImage { ns, cluster, image })])
            }
        };
        [cluster].into_iter().chain(self.upgrade_toolbox(image)).collect()
    }

    /// Rook does not manage the toolbox. One that runs Rook's own image needs that image's scripts.
    fn upgrade_toolbox(&self, image: &str) -> Option<Step> {
        let toolbox = self.toolbox?;
        let container = toolbox.spec.template.spec.containers.iter().find(|it| it.name == TOOLBOX)?;
        if container.image == image || container.image.contains("rook/ceph") {
            return None;
        }
        let what = say!("set the toolbox image to {}", image);
        Some(match manager(&toolbox.metadata) {
            Manager::GitOps(tool) => in_git(what, &tool),
            Manager::Helm { release, .. } => Step::new(
                say!(
                    "{}, with toolbox.image in the Helm release {}, unless the chart has already done so",
                    what,
                    release
                ),
                [],
            ),
            Manager::Nobody => {
                let edit = Edit::Container { name: TOOLBOX.into(), patch: json!({"image": image}) };
                Step::new(what, [Mutation::Edit(Object::deployment(&toolbox.metadata.namespace, TOOLBOX), edit).into()])
            }
        })
    }
}
