//! Known messages and their remedies (the YAML files in `facts`), translations, and the dependency graph.
//!
//! An internal crate of `kubectl-rookdoctor`, with no stable API of its own.
//!
//! # Code map
//!
//! - `embedded`: the compressed facts and translations.
//! - [`lang`]: messages with their arguments, and the catalogue of each language.
//! - `quoting`: the words of a command line, and its placeholders.
//! - [`operation`]: the actions that `fix` applies, as its plans take them.
//! - [`hazard`]: the harm that a command can do, for printed commands and plans alike.
//! - [`action`]: the catalog of the changes that may be printed as runnable, their check, and their command lines.
//! - [`shell`]: printed commands: what each declares (effect, host, precondition), and how a shell takes them.
//! - [`procedure`]: the steps of a remedy in branches, each taken whole or not at all.
//! - [`state`]: what is true of a healthy cluster, and the dependencies between those states.
//! - [`knowledge`]: what messages of the products mean, which controller creates an object, where a field is set; in YAML files.

pub mod action;
pub mod embedded;
pub mod hazard;
pub mod knowledge;
pub mod lang;
pub mod operation;
pub mod procedure;
mod quoting;
pub mod shell;
pub mod state;
