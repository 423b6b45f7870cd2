//! Removes known values from free text.

use std::collections::{BTreeSet, HashSet};
use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};
use regex::bytes::{Captures, Regex};
use serde_json::Value;

use crate::redact::REDACTED;

/// A shorter value occurs by chance.
const SHORTEST: usize = 6;
/// The same for a value that is known to be a key or a password.
const SHORTEST_SECRET: usize = 4;
/// A shorter value is removed only where it is a whole word.
const DISTINCT: usize = 12;
/// Of a longer value, such as a file, only the parts that look like secrets are removed.
const LONGEST: usize = 1024;

/// The words of all known messages. A log without `timeout`, because some variable had that value, would explain nothing.
static VOCABULARY: LazyLock<HashSet<String>> = LazyLock::new(|| {
    let facts = rookdoctor_knowledge::embedded::knowledge();
    HashSet::<&str>::from_iter(words(&facts)).into_iter().map(str::to_ascii_lowercase).collect()
});
/// A string of JSON, and the colon that makes it a key.
static STRING: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r#"(?s-u)("(?:[^"\\]|\\.)*")(\s*:)?"#).ok());

pub struct Scrubber(Option<AhoCorasick>);

impl Scrubber {
    pub(super) fn new(values: &BTreeSet<String>, secrets: &BTreeSet<String>, public: &HashSet<String>) -> Self {
        let is_known = |word: &str| {
            public.contains(word)
                || (word.len() < SHORTEST && word.bytes().all(|it| it.is_ascii_digit()))
                || VOCABULARY.contains(&word.to_ascii_lowercase())
        };
        let mut patterns = BTreeSet::new();
        for value in values.iter().map(|it| it.trim()) {
            // `-pSECRET` and `--password=SECRET`
            let of_flag =
                value.strip_prefix('-').and_then(|it| it.split_once('=').map_or(it.get(1..), |it| Some(it.1)));
            let is_flag = value.starts_with("--") && !value.contains('=');
            let whole = [Some(value), of_flag].into_iter().flatten().filter(|it| it.len() <= LONGEST && !is_flag);
            for part in whole.chain(words(value).filter(|it| looks_random(it))) {
                if part.len() >= SHORTEST && !part.contains("/dev/") && !words(part).all(is_known) {
                    let quoted = Value::from(part).to_string();
                    patterns.extend([part.to_owned(), quoted[1..quoted.len() - 1].to_owned()]);
                }
            }
        }
        // Removing a name, a path or a word of known messages would break the diagnosis, and the gaps would give it away.
        let is_common = |it: &str| {
            let is_name = words(it).all(|word| public.contains(word));
            is_name || it.starts_with('/') || VOCABULARY.contains(&it.to_ascii_lowercase())
        };
        let secrets = secrets.iter().map(|it| it.trim()).filter(|it| (SHORTEST_SECRET..=LONGEST).contains(&it.len()));
        patterns.extend(secrets.filter(|it| !is_common(it)).map(str::to_owned));
        let searcher = AhoCorasick::builder().match_kind(MatchKind::LeftmostLongest).build(&patterns);
        Self(searcher.ok().filter(|_| !patterns.is_empty()))
    }

    /// A log or the output of a command; `None` if it has none of the values. JSON stays JSON.
    pub fn file(&self, is_log: bool, content: &[u8]) -> Option<Vec<u8>> {
        let is_json = !is_log && matches!(content.trim_ascii_start().first(), Some(b'{' | b'['));
        let scrubbed = self.text(content)?;
        let Some(strings) = STRING.as_ref().filter(|_| is_json) else { return Some(scrubbed) };
        let scrub = |found: &Captures<'_>| {
            let has_value = found.get(2).is_none() && self.0.as_ref().is_some_and(|it| it.is_match(&found[1]));
            let text = has_value.then(|| serde_json::from_slice::<String>(&found[1]).ok()).flatten();
            match text.and_then(|it| self.text(it.as_bytes())) {
                Some(text) => Value::from(String::from_utf8_lossy(&text)).to_string().into_bytes(),
                None => found[0].to_vec(),
            }
        };
        Some(strings.replace_all(content, scrub).into_owned())
    }

    /// Scrubs the messages and scripts of an object, and none of its names.
    pub fn object(&self, value: &mut Value) {
        self.field("", value);
    }

    pub fn string(&self, text: &mut String) {
        if let Some(scrubbed) = self.text(text.as_bytes()) {
            *text = String::from_utf8_lossy(&scrubbed).into_owned();
        }
    }

    fn field(&self, key: &str, value: &mut Value) {
        match value {
            Value::Object(fields) => fields.iter_mut().for_each(|(key, it)| self.field(key, it)),
            Value::Array(items) => items.iter_mut().for_each(|it| self.field(key, it)),
            Value::String(text) if key == "message" || text.contains(char::is_whitespace) => self.string(text),
            _ => {}
        }
    }

    fn text(&self, text: &[u8]) -> Option<Vec<u8>> {
        let is_letter = |at: Option<usize>| at.and_then(|at| text.get(at)).is_some_and(u8::is_ascii_alphanumeric);
        // The `n` of an escaped line break belongs to no word.
        let follows_letter = |at: usize| is_letter(at.checked_sub(1)) && (at < 2 || text[at - 2] != b'\\');
        let (mut scrubbed, mut end) = (Vec::new(), 0);
        for found in self.0.as_ref()?.find_iter(text) {
            if found.len() >= DISTINCT || !(follows_letter(found.start()) || is_letter(Some(found.end()))) {
                scrubbed.extend([&text[end..found.start()], REDACTED.as_bytes()].concat());
                end = found.end();
            }
        }
        (end > 0).then(|| [&scrubbed, &text[end..]].concat())
    }
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty())
}

pub(super) fn looks_random(word: &str) -> bool {
    let has_digit = word.contains(|it: char| it.is_ascii_digit());
    word.contains(char::is_alphabetic) && word.len() >= if has_digit { 9 } else { 16 }
}
