//! A setting of CSI node plugins whose right value a check knows.

use serde_json::{Value, json};

use super::Workload;
use super::setting::{Field, settings};
use crate::action::{Kind, Mutation};
use crate::check::Text;
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::facts::{Facts, Gap, optional};
use crate::objects::kube::PodSpec;
use crate::operation::Edit;
use crate::say;
use crate::shell::Command;

pub(crate) struct Change {
    pub place: Text,
    /// None if the setting cannot be read, or is in a chart of ceph-csi.
    pub commands: Vec<Command>,
}

pub(crate) fn set(facts: &Facts<'_>, drivers: &[&str], field: Field<'_>, value: &Value) -> Result<Change, Gap> {
    let facts = &facts.fresh();
    let plugins = optional(plugins(facts))?.unwrap_or_default();
    let own = plugins.iter().filter(|it| it.is_node_plugin() && drivers.contains(&it.driver()));
    let read = facts.each(own.filter_map(Workload::of_plugin), |facts, it| settings(facts, it, field))?;
    let settings = Vec::from_iter(read.seen.into_iter().filter_map(|(_, all)| all.into_iter().next()));
    let mut writes = Vec::from_iter(settings.iter().filter_map(|it| it.write(value.clone())));
    writes.dedup();
    let in_chart = match field {
        Field::KubeletDirectory => "kubeletDir",
        Field::FsGroupPolicy => "CSIDriver.fsGroupPolicy",
        _ => "nodeplugin.tolerations",
    };
    let place = match settings.first() {
        Some(setting) => setting.place(),
        None if facts.is_without_rook() => {
            say!("`{}` in the ceph-csi chart values, or the equivalent in its manifests", in_chart)
        }
        None => say!(
            "the driver's {}, in its Driver or in the operator's ConfigMap",
            in_chart.rsplit('.').next().unwrap_or_default()
        ),
    };
    Ok(Change { place, commands: writes.into_iter().map(Command::from).collect() })
}

impl Change {
    /// The same change, after which the DaemonSet creates the pods that it lacks, and replaces none. `None` unless it is that of one Driver.
    pub fn keeping_pods(&self) -> Option<Self> {
        let [command] = &self.commands[..] else { return None };
        let [Mutation::Edit(driver, Edit::Merge(patch))] = command.writes() else { return None };
        let mut patch = patch.clone();
        json_patch::merge(&mut patch, &json!({"spec": {"nodePlugin": {"updateStrategy": {"type": "OnDelete"}}}}));
        let commands = vec![Mutation::patch(driver.clone(), patch).into()];
        (driver.kind == Kind::Driver).then(|| Self { place: self.place.clone(), commands })
    }
}

/// Its pod spec before a recent or unfinished update.
pub(crate) fn previous(facts: &Facts<'_>, plugin: &Plugin<'_>) -> Result<Option<PodSpec>, Gap> {
    Workload::of_plugin(plugin).map_or(Ok(None), |it| it.previous(facts))
}
