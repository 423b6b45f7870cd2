//! The findings that the checks of several areas report in the same way.

pub(crate) mod agent;
pub(crate) mod changed_options;
pub(crate) mod failed;
pub(crate) mod inspections;
pub(crate) mod recreate;
pub(crate) mod rollout;
pub(crate) mod rules;
pub(crate) mod sandbox;
pub(crate) mod scaled;
pub(crate) mod serving;
pub(crate) mod shared_ports;

use crate::check::{Finding, ObjectRef, Remedy, Severity, Summary};

/// One finding about all of these objects, if there are any.
pub(crate) fn about(
    severity: Severity,
    objects: &[ObjectRef],
    summary: impl Into<Summary>,
    remedy: Remedy,
) -> Option<Finding> {
    let (first, rest) = objects.split_first()?;
    Some(Finding::new(severity, first.clone(), summary, remedy).also(rest.iter().cloned()))
}
