//! The texts that `build.rs` has compressed.

use flate2::bufread::DeflateDecoder;

/// The built-in facts as one text.
pub fn knowledge() -> String {
    inflate(include_bytes!(concat!(env!("OUT_DIR"), "/knowledge.tsv.deflate")))
}

pub(crate) fn chinese() -> String {
    inflate(include_bytes!(concat!(env!("OUT_DIR"), "/zh.po.deflate")))
}

fn inflate(compressed: &[u8]) -> String {
    // They are part of the program; tests read both.
    std::io::read_to_string(DeflateDecoder::new(compressed)).unwrap_or_default()
}
