//! Parses SARIF from stdin with the types of its schema, and prints what they have kept.

use std::io::{stdin, stdout};

fn main() -> serde_json::Result<()> {
    let sarif: serde_sarif::sarif::Sarif = serde_json::from_reader(stdin().lock())?;
    serde_json::to_writer(stdout().lock(), &sarif)
}
