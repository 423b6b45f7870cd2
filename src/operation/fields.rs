//! The fields that `fix` may change, and what a change of each means. Any other field is left to a person.

use std::collections::BTreeSet;

use serde_json::Value;

use self::Class::*;
use crate::facts::{Kind, kinds};
use crate::products::ceph_options::{self, Unlisted};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Class {
    /// Nothing that works is interrupted.
    Routine,
    /// Pods are replaced.
    Rollout,
    /// A value that is set there is someone's decision.
    Setting,
    /// A number of replicas or mons.
    Count,
    /// It decides what can fail together, or who has access. Any change has the hazard of its safeguard.
    Guarded,
    /// Only the image that runs may be restored: any other is an upgrade.
    CephImage,
    /// A mark that stops Rook. It may only be removed.
    Marker,
}

const WORKLOADS: &[Kind] = &[kinds::DEPLOYMENT, kinds::DAEMON_SET];

/// Each pattern lists the keys down to a field, and covers all below it. A key may have one `*`. The first match counts.
const FIELDS: &[(&[Kind], Class, &[&str])] = &[
    (&[kinds::NODE], Routine, &["spec unschedulable"]),
    (&[kinds::NODE], Setting, &["spec taints", "metadata labels *"]),
    (&[kinds::NAMESPACE], Guarded, &["metadata labels pod-security.kubernetes.io/*"]),
    (&[kinds::RESOURCE_QUOTA], Setting, &["spec hard *"]),
    (&[kinds::STORAGE_CLASS], Setting, &["parameters *"]),
    (&[kinds::NETWORK_ATTACHMENT], Routine, &["spec config"]),
    (&[kinds::IP_POOL], Routine, &["spec allocations"]),
    (&[kinds::DEPLOYMENT], Routine, &["spec replicas"]),
    (
        &[kinds::DEPLOYMENT, kinds::CEPH_CLUSTER],
        Marker,
        &["metadata labels *do-not-reconcile", "metadata labels do_not_reconcile"],
    ),
    (&[kinds::DAEMON_SET], Rollout, &["spec template spec priorityClassName"]),
    (
        WORKLOADS,
        Rollout,
        &[
            "spec template spec containers * image",
            "spec template spec containers * resources",
            "spec template spec containers * env * value",
        ],
    ),
    (&[kinds::CONFIG_MAP], Rollout, &["data CSIADDONS_*PORT", "data CSI_*_PORT", "data CSI_*_RESOURCE"]),
    (
        &[kinds::CONFIG_MAP],
        Setting,
        &[
            "data ROOK_CSI_ENABLE_*",
            "data CSI_ENABLE_*",
            "data ROOK_CSI_KUBELET_DIR_PATH",
            "data ROOK_CSI_*_IMAGE",
            "data CSI_*_TOLERATIONS",
            "data CSI_*_NODE_AFFINITY",
            "data CSI_PROVISIONER_REPLICAS",
            "data *_LOG_LEVEL",
            "data ROOK_CURRENT_NAMESPACE_ONLY",
            "data *_TIMEOUT_SECONDS",
        ],
    ),
    (&[kinds::CEPH_CLUSTER], CephImage, &["spec cephVersion image"]),
    (&[kinds::CEPH_CLUSTER], Rollout, &["spec resources *", "spec priorityClassNames *"]),
    (&[kinds::CEPH_CLUSTER], Count, &["spec mon count", "spec mgr count"]),
    (&[kinds::CEPH_CLUSTER], Guarded, &["spec * allowMultiplePerNode"]),
    (
        &[kinds::CEPH_CLUSTER],
        Guarded,
        &["spec dashboard ssl", "spec security keyRotation enabled", "spec healthCheck muteHealthWarning AUTH_*"],
    ),
    (
        &[kinds::CEPH_CLUSTER],
        Setting,
        &[
            "spec monitoring",
            "spec crashCollector",
            "spec logCollector",
            "spec dashboard port",
            "spec dashboard enabled",
            "spec placement",
            "spec healthCheck daemonHealth",
            "spec healthCheck startupProbe",
            "spec healthCheck livenessProbe",
            "spec mgr modules",
            "spec csi readAffinity",
        ],
    ),
    (&[kinds::BLOCK_POOL], Count, &["spec replicated size", "spec parameters min_size"]),
    (&[kinds::BLOCK_POOL], Guarded, &["spec failureDomain"]),
    (
        &[kinds::BLOCK_POOL],
        Setting,
        &["spec enableCrushUpdates", "spec quotas", "spec application", "spec parameters pg_autoscale_mode"],
    ),
    (
        &[kinds::FILESYSTEM, kinds::OBJECT_STORE],
        Count,
        &["spec *Pool replicated size", "spec *Pool parameters min_size"],
    ),
    (&[kinds::FILESYSTEM, kinds::OBJECT_STORE], Guarded, &["spec *Pool failureDomain"]),
    (&[kinds::FILESYSTEM, kinds::OBJECT_STORE], Setting, &["spec *Pool enableCrushUpdates", "spec * placement"]),
    (&[kinds::FILESYSTEM, kinds::OBJECT_STORE], Rollout, &["spec * resources"]),
    (&[kinds::FILESYSTEM], Setting, &["spec metadataServer *Probe"]),
    (
        &[kinds::OBJECT_STORE],
        Setting,
        &["spec gateway port", "spec gateway securePort", "spec gateway instances", "spec healthCheck"],
    ),
];

/// The further fields that may get back a recorded value. None selects disks, a network or keys, or removes a pool.
const RESTORABLE: &[(&[Kind], &[&str])] = &[
    (&[kinds::DEPLOYMENT], &["spec template spec"]),
    (&[kinds::CONFIG_MAP], &["data CSI_*", "data ROOK_CSI_*", "data ROOK_OBC_*"]),
    (
        &[kinds::CEPH_CLUSTER],
        &[
            "spec cephConfig * *",
            "spec annotations",
            "spec labels",
            "spec csi cephfs",
            "spec dashboard urlPrefix",
            "spec cephVersion imagePullPolicy",
            "spec storage *ullRatio",
        ],
    ),
    (&[kinds::BLOCK_POOL], &["spec deviceClass", "spec crushRoot", "spec parameters compression_*"]),
    (
        &[kinds::FILESYSTEM, kinds::OBJECT_STORE],
        &[
            "spec * priorityClassName",
            "spec * annotations",
            "spec * labels",
            "spec *Pool deviceClass",
            "spec *Pool quotas",
        ],
    ),
    (&[kinds::FILESYSTEM], &["spec metadataServer active*", "spec dataPools * deviceClass", "spec dataPools * quotas"]),
    (
        &[kinds::OBJECT_STORE],
        &[
            "spec gateway *Ref",
            "spec gateway rgwCommandFlags",
            "spec gateway hostNetwork",
            "spec hosting",
            "spec protocols",
        ],
    ),
];

/// A field that differs. Null stands for a field that is not set.
pub(crate) struct Changed<'v> {
    pub path: Vec<String>,
    pub before: &'v Value,
    pub after: &'v Value,
}

impl Changed<'_> {
    fn matches(&self, pattern: &str) -> bool {
        pattern.split(' ').enumerate().all(|(at, wanted)| {
            self.path.get(at).is_some_and(|key| match wanted.split_once('*') {
                Some((start, end)) => key.starts_with(start) && key.ends_with(end),
                None => key == wanted,
            })
        })
    }

    pub fn class_in_rollback(&self, kind: Kind) -> Option<Class> {
        let mut patterns = RESTORABLE.iter().filter(|(kinds, _)| kinds.contains(&kind)).flat_map(|(_, it)| *it);
        self.class(kind).or_else(|| patterns.any(|it| self.matches(it)).then_some(Setting))
    }

    /// `None` if `fix` must not make this change.
    pub fn class(&self, kind: Kind) -> Option<Class> {
        if let ([_, config, _, option], true) = (&self.path[..], kind == kinds::CEPH_CLUSTER)
            && config == "cephConfig"
        {
            return super::allowlist::is_listed_option(option).then_some(Setting);
        }
        let (_, class, _) = FIELDS
            .iter()
            .find(|(kinds, _, patterns)| kinds.contains(&kind) && patterns.iter().any(|it| self.matches(it)))?;
        match class {
            Count if count(self.after) < Some(2) => None,
            Marker if !self.after.is_null() => None,
            class => Some(*class),
        }
    }
}

/// Pool parameters are strings.
pub(crate) fn count(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

/// The fields in which two values differ. A list whose length changes is one field.
pub(crate) fn changes<'v>(path: &[String], before: &'v Value, after: &'v Value) -> Vec<Changed<'v>> {
    let below = |key: String, before, after| changes(&[path, &[key]].concat(), before, after);
    match (before, after) {
        _ if before == after => Vec::new(),
        (Value::Object(_) | Value::Null, Value::Object(_) | Value::Null) => {
            let keys: BTreeSet<&String> =
                [before, after].into_iter().filter_map(Value::as_object).flat_map(|it| it.keys()).collect();
            keys.into_iter().flat_map(|key| below(key.clone(), &before[key], &after[key])).collect()
        }
        (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
            old.iter().zip(new).enumerate().flat_map(|(at, (old, new))| below(at.to_string(), old, new)).collect()
        }
        _ => vec![Changed { path: path.to_vec(), before, after }],
    }
}

/// Whether moving a field of a CephCluster only corrects the spelling of a Ceph option. Its value then takes effect, so the
/// allowlist applies.
pub(crate) fn corrects_option(from: &[String], to: &[String]) -> bool {
    let ([spec, config, _, old], [.., new]) = (from, to) else { return false };
    (spec == "spec" && config == "cephConfig" && from[..3] == to[..to.len() - 1])
        && matches!(ceph_options::unlisted(old, None), Some(Unlisted::TypoOf(meant)) if meant == new)
        && super::allowlist::is_listed_option(new)
}

/// The old and the new field, if the only change is that a value has another key.
pub(crate) fn renamed<'c, 'v>(changes: &'c [Changed<'v>]) -> Option<[&'c Changed<'v>; 2]> {
    let [one, other] = changes else { return None };
    let [old, new] = if one.after.is_null() { [one, other] } else { [other, one] };
    let are_siblings = old.path.split_last()?.1 == new.path.split_last()?.1;
    (are_siblings && old.after.is_null() && new.before.is_null() && old.before == new.after).then_some([old, new])
}
