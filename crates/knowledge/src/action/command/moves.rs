//! The data that a command moves, whether it is an action or advice.

use super::{Body, Command};
use crate::action::Movement;

impl Command {
    /// Declares what a command moves that is neither a write nor a single call of `ceph`.
    pub fn moving(self, movements: impl IntoIterator<Item = Movement>) -> Self {
        Self { declared_movements: movements.into_iter().collect(), ..self }
    }

    /// Empty if it moves no data.
    pub fn movements(&self) -> Vec<Movement> {
        let derived = match &self.body {
            Body::Writes { writes, .. } => writes.iter().flat_map(Movement::of_write).collect(),
            Body::CephTool { call, .. } => match Vec::from_iter(call.split_whitespace()).split_first() {
                Some((&"ceph", arguments)) => Movement::of_ceph(arguments),
                _ => Vec::new(),
            },
            Body::Text => Vec::new(),
        };
        [derived, self.declared_movements.clone()].concat()
    }
}
