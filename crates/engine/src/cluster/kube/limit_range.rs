//! Memory limits that a LimitRange has set.

use super::quantity::{MIB, bytes, text};
use crate::objects::kube::{Container, Pod};

/// Admission lists the defaults that it has set here.
pub(crate) const ANNOTATION: &str = "kubernetes.io/limit-ranger";
/// The minimum of `osd_memory_target`, which an OSD derives from its limit. Below it the OSD aborts at its start.
const OSD_MEMORY_TARGET: f64 = 896.0 * MIB;

pub(crate) struct DefaultLimit<'p> {
    pub limit: String,
    /// The part of the annotation that is about it.
    pub note: &'p str,
    /// The daemon cannot start with so little.
    pub is_too_small: bool,
}

pub(crate) fn default_limit<'p>(pod: &'p Pod, container: &Container) -> Option<DefaultLimit<'p>> {
    let mut notes = pod.metadata.annotations.get(ANNOTATION)?.split("; ");
    let note =
        notes.find(|it| it.contains("memory limit for") && it.ends_with(&format!("container {}", container.name)))?;
    let limit = text(container.resources.limits.get("memory")?);
    let is_too_small = container.name == "osd" && bytes(&limit).is_some_and(|it| it < OSD_MEMORY_TARGET);
    Some(DefaultLimit { limit, note, is_too_small })
}

/// The limit that a daemon of this pod cannot start with, whether or not it has tried yet.
pub(crate) fn too_small(pod: &Pod) -> Option<DefaultLimit<'_>> {
    pod.spec.containers.iter().filter_map(|it| default_limit(pod, it)).find(|it| it.is_too_small && !pod.is_ready())
}
