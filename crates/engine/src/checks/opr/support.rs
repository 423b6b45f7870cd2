//! Code for this area's checks that is not itself a check.

pub(crate) mod collector;
pub(crate) mod failed_modules;
pub(crate) mod missing_crds;
pub(crate) mod multisite;
pub(crate) mod other_namespace;
pub(crate) mod restore;
pub(crate) mod service_monitor;
pub(crate) mod stuck_finalizer;
