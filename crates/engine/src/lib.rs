//! The checks, and the path from their findings to a root cause. Nothing here does I/O.
//!
//! An internal crate of `kubectl-rookdoctor`, with no stable API of its own.
//!
//! # Code map
//!
//! - [`vitals`]: Ceph's health, monitors, OSDs, space and PGs, for the head of a report.
//! - [`mod@check`]: what a check, a finding and a cause link are.
//! - `time`: the deadlines and cadences that all checks share.
//! - `reads`: independent reads, of which some may fail.
//! - `movement`: where data goes after a change, and whether it fits.
//! - [`cluster`]: views of the operator, Ceph's daemons, the CSI drivers, the nodes and the networks.
//! - [`planned`]: planned work that is open.
//! - `spec_diffs`: the edits of Rook's resources that the operator has logged.
//! - `references`: what names what, and the names that resolve to nothing.
//! - [`subject`]: an object, daemon, pool or setting; and those that a finding or a message is about.
//! - [`usage`]: who owns the space, and which OSD is slow.
//! - [`hop`]: the hops that follow a subject, and their tests.
//! - [`status`]: whether a subject is current, in progress or failed.
//! - `activity`: whether a finding is current, recovering or over.
//! - [`cure`]: the commands and remedies that several checks offer.
//! - [`route`]: the hops of a request, a mon, an OSD or a disk in order, up to the first that fails.
//! - [`findings`]: the findings that the checks of several areas report in the same way.
//! - [`checks`]: one file a check, below its area and above its own parts, and the list of all.
//! - [`inspect`]: one inspection of a node, on request.
//! - [`lookup`]: finds checks by name.
//! - [`overview`]: tables of what there is, for `-v`.
//! - [`hazards`]: the values that an action would replace, and the disks that it could turn into OSDs.
//! - `changes`: what was changed, by whom and when, and the way back.
//! - [`configuration`]: all settings of a cluster, and their differences between two moments.
//! - [`actions`]: the check of a remedy's actions against the facts.
//! - [`reading`]: from the status, Events and logs of broken objects to a cause and its confidence.
//! - [`causes`]: which finding explains which.
//! - [`impact`]: whether I/O goes on, the replicas of the worst data, and what may fail next.
//! - [`degraded`]: mons and OSDs that are down and PGs that lack replicas, with or without a finding.
//! - [`verified`]: which kinds of things were all seen to be current.
//! - [`obstacles`]: the taints and cordons that keep pods off their nodes.
//! - [`diagnosis`]: rounds, ranking, the answer.
//! - [`timeline`]: what happened, in order, for `--timeline`.
//! - [`suppress`]: accepted findings, from a file or from the cluster.

pub mod actions;
pub mod activity;
pub mod causes;
mod changes;
pub mod check;
pub mod checks;
pub mod cluster;
pub mod configuration;
pub mod cure;
pub mod degraded;
pub mod diagnosis;
pub mod findings;
pub mod hazards;
pub mod hop;
pub mod impact;
pub mod inspect;
pub mod lookup;
mod movement;
pub mod obstacles;
pub mod overview;
pub mod planned;
pub mod reading;
mod reads;
pub mod references;
pub mod route;
mod spec_diffs;
pub mod status;
pub mod subject;
pub mod suppress;
mod time;
pub mod timeline;
pub mod usage;
pub mod verified;
pub mod vitals;

pub use changes::{ChangedField, changed_fields, recent_changes, safe_previous_template};
use rookdoctor_facts::{clean, facts, json_text, log_lines, objects, products, redact};
use rookdoctor_knowledge::{action, hazard, knowledge, lang, operation, plural, say, shell, state};
