//! Looks for any of several strings in one pass over a text.

use std::sync::OnceLock;

use aho_corasick::{AhoCorasick, MatchKind};

pub(crate) struct Signs {
    strings: &'static [&'static str],
    searcher: OnceLock<AhoCorasick>,
}

impl Signs {
    pub const fn new(strings: &'static [&'static str]) -> Self {
        Self { strings, searcher: OnceLock::new() }
    }

    #[expect(clippy::expect_used, reason = "the strings are constant")]
    pub fn are_in(&self, text: &str) -> bool {
        // Only with a leftmost kind of match does it search with SIMD.
        let build = || AhoCorasick::builder().match_kind(MatchKind::LeftmostFirst).build(self.strings);
        self.searcher.get_or_init(|| build().expect("a few short strings")).is_match(text)
    }
}
