//! Kubernetes and Ceph data as the checks see it, and the bundles that store it.
//!
//! An internal crate of `kubectl-rookdoctor`, with no stable API of its own.
//!
//! # Code map
//!
//! - `clean`: sanitizes the cluster's text before it reaches a terminal or a file.
//! - `decode`, `yaml`, `json_text`: text as people and tools write it.
//! - `signs`: looks for several strings at once.
//! - [`log_lines`]: which lines are errors, and which are repeats of each other.
//! - [`redact`]: removes secrets from everything written to a bundle.
//! - [`objects`]: views of what is read, only the fields that checks use.
//! - `products`: what other programs are called and say, by component and version.
//! - [`withhold`]: lets only the values leave that are known to be harmless.
//! - [`facts`]: what can be known. `bundle` is the offline source; `rows` is the table of reads; `read` parses;
//!   `archive` opens what people send, `layout` arranges what other tools recorded, `pieces` what someone pasted, and
//!   `recordings` chooses among several.
//! - [`anonymize`]: names and addresses in a bundle, replaced.
//! - [`examples`]: the built-in bundles.

pub mod anonymize;
pub mod clean;
pub mod decode;
pub mod examples;
pub mod facts;
pub mod json_text;
pub mod log_lines;
pub mod objects;
pub mod products;
pub mod redact;
mod signs;
pub mod withhold;
pub mod yaml;

use rookdoctor_knowledge::{knowledge, lang, say, shell};
