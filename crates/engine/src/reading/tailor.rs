//! Fits a remedy to the objects of its finding: no placeholder or editor whose value was read, and no branch for another kind of volume.

use super::names;
use crate::action::{CephTask, Mutation};
use crate::check::Finding;
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::kube::quantity::doubled;
use crate::cure::commands::disable_module;
use crate::cure::known::running;
use crate::facts::query::newest_user;
use crate::facts::{Facts, kinds};
use crate::knowledge::{Product, Words};
use crate::objects::kube::{PersistentVolume, StorageClass};
use crate::products::ceph_csi::family;
use crate::shell::Command;

/// The kinds of volume in groups of which a volume has one.
const KINDS: [&[&str]; 2] = [&["RBD", "CephFS"], &["XFS", "ext4"]];

pub(crate) fn tailor(facts: &Facts<'_>, finding: &mut Finding) {
    if finding.remedy.steps.iter().all(|step| step.precondition.is_none() && step.placeholders().is_empty()) {
        return;
    }
    let words =
        finding.evidence.first().map_or_else(|| names::around(facts, finding), |it| names::meant(facts, finding, it));
    let class = facts
        .storage_classes()
        .unwrap_or_default()
        .iter()
        .find(|it| words.get("storageclass") == Some(&it.metadata.name));
    let volume = words.get("pv").and_then(|name| facts.object::<PersistentVolume>("", name).ok()?);
    let named = finding.objects.iter().find(|it| it.kind == "CSIDriver").map(|it| it.name.as_str());
    let driver = volume.map(|it| it.spec.csi.driver.as_str()).or(class.map(|it| it.provisioner.as_str())).or(named);
    let kinds = [driver.and_then(family), volume.map(|it| it.spec.csi.fs_type.as_str())];
    let is_mount = finding.objects.first().is_some_and(|it| it.kind == "Pod");
    let read = Read { facts, words, class, volume, driver, is_mount };
    let mut is_dropped = false;
    finding.remedy.steps.retain(|step| {
        is_dropped = is_for_another_kind(step, kinds) || (is_dropped && step.follows());
        !is_dropped
    });
    replace_module_editor(facts, &mut finding.remedy.steps);
    for step in &mut finding.remedy.steps {
        *step = step.clone().filled(|name| read.value(name));
    }
}

/// The operator would enable a module again that the CephCluster enables, so an editor precedes the command that disables it.
fn replace_module_editor(facts: &Facts<'_>, steps: &mut Vec<Command>) -> Option<()> {
    let (at, name) = steps.windows(2).enumerate().find_map(|(at, pair)| match pair[1].writes() {
        [Mutation::CephTask(CephTask::DisableModule(name))] => pair[0].edited().map(|_| (at, name.clone())),
        _ => None,
    })?;
    let (cluster, object) = (facts.cluster().ok()?, facts.ceph_cluster().ok()?);
    let mut modules = object.spec.all["mgr"]["modules"].as_array().into_iter().flatten();
    let is_enabled = modules.any(|it| it["name"] == *name && it["enabled"] == true);
    steps.splice(at..=at, is_enabled.then(|| disable_module(cluster, object, &name)));
    Some(())
}

fn is_for_another_kind(step: &Command, kinds: [Option<&str>; 2]) -> bool {
    let named = step.volume();
    KINDS.iter().zip(kinds).any(|(group, kind)| {
        let own = group.iter().find(|it| kind.is_some_and(|kind| it.eq_ignore_ascii_case(kind)));
        named.zip(own).is_some_and(|(named, own)| group.contains(&named) && named != *own)
    })
}

struct Read<'r, 's> {
    facts: &'r Facts<'s>,
    words: Words,
    class: Option<&'r StorageClass>,
    volume: Option<&'r PersistentVolume>,
    driver: Option<&'r str>,
    is_mount: bool,
}

impl Read<'_, '_> {
    fn value(&self, placeholder: &str) -> Option<String> {
        let word = |name: &str| self.words.get(name).cloned();
        let attribute = |name: &str| self.volume?.spec.csi.volume_attributes.get(name).cloned();
        match placeholder {
            "rbd image" => attribute("imageName"),
            "subvolume" => attribute("subvolumeName"),
            "csi driver" => self.driver.map(str::to_owned),
            "csi user" => self.csi_user(),
            "node plugin pod" => self.node_plugin(),
            "metadata pool" | "data pool" => self.filesystem_pool(placeholder == "metadata pool"),
            "kube-ovn version" => {
                let [major, minor, patch] = *running(self.facts).ok()?.get(&Product::KubeOvn)?;
                Some(format!("v{major}.{minor}.{patch}"))
            }
            "higher mds limit" => {
                let whole = self.facts.whole(kinds::FILESYSTEM, &self.facts.cluster().ok()?.ns, &word("filesystem")?);
                doubled(whole.ok()??.pointer("/spec/metadataServer/resources/limits/memory")?.as_str()?)
            }
            "filesystem" => word("filesystem"),
            _ => None,
        }
    }

    /// Rook names a CSI user like its Secret.
    fn csi_user(&self) -> Option<String> {
        let role = if self.is_mount { "node-stage" } else { "provisioner" };
        let secret = self.class?.parameters.get(&format!("csi.storage.k8s.io/{role}-secret-name"))?;
        let user = newest_user(self.facts.csi_users().ok()?, secret.strip_prefix("rook-")?)?;
        user.entity.strip_prefix("client.").map(str::to_owned)
    }

    fn node_plugin(&self) -> Option<String> {
        let plugin =
            plugins(self.facts).ok()?.into_iter().find(|it| it.is_node_plugin() && Some(it.driver()) == self.driver)?;
        let pod = self
            .facts
            .csi_pods()
            .ok()?
            .iter()
            .find(|row| plugin.owns(row) && self.words.get("node") == Some(&row.node));
        pod.map(|row| row.name.clone())
    }

    fn filesystem_pool(&self, is_metadata: bool) -> Option<String> {
        let mut maps = self.facts.fs_dump().ok()?.filesystems.iter().map(|it| &it.mdsmap);
        let map = maps.find(|it| self.words.get("filesystem") == Some(&it.fs_name))?;
        let id = match map.data_pools[..] {
            _ if is_metadata => map.metadata_pool,
            [only] => only,
            _ => return None,
        };
        self.facts.pools().ok()?.iter().find(|it| it.pool == id).map(|it| it.pool_name.clone())
    }
}
