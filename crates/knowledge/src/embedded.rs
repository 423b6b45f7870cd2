//! The texts that `build.rs` has compressed.

/// The built-in facts as one text.
pub fn knowledge() -> String {
    unpack(include_bytes!(concat!(env!("OUT_DIR"), "/knowledge.tsv.lz4")))
}

pub(crate) fn chinese() -> String {
    unpack(include_bytes!(concat!(env!("OUT_DIR"), "/zh.po.lz4")))
}

fn unpack(compressed: &[u8]) -> String {
    // They are part of the program; tests read both.
    lz4_flex::decompress_size_prepended(compressed).ok().and_then(|it| String::from_utf8(it).ok()).unwrap_or_default()
}
