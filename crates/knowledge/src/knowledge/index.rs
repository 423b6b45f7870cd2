//! The facts as JSON, one record each. Messages are parsed on first use: thousands are known, and a run meets few.

use std::collections::{BTreeSet, HashMap};
use std::ops::Deref;
use std::sync::{LazyLock, OnceLock};

use aho_corasick::AhoCorasick;
use serde::de::DeserializeOwned;

use super::Message;

/// Written by `build.rs`.
static BUILT_IN: LazyLock<String> = LazyLock::new(crate::embedded::knowledge);

/// A fact that is not parsed yet. The fields are those of [`super::files::Entry`].
#[derive(Clone, Copy)]
pub(super) struct Record {
    pub list: &'static str,
    pub id: &'static str,
    pub anchor: &'static str,
    pub json: &'static str,
}

/// The facts that are compiled into the program.
pub(super) fn built_in() -> impl Iterator<Item = Record> {
    BUILT_IN.lines().filter_map(|line| {
        let mut fields = line.splitn(4, '\t');
        Some(Record { list: fields.next()?, id: fields.next()?, anchor: fields.next()?, json: fields.next()? })
    })
}

impl Record {
    /// Never `None` in practice: a test validates the built-in facts, and a site's are validated when they are loaded.
    pub fn parse<T: DeserializeOwned>(&self) -> Option<T> {
        serde_json::from_str(self.json).ok()
    }
}

pub(super) struct LazyMessage {
    pub record: Record,
    message: OnceLock<Option<Box<Message>>>,
}

impl LazyMessage {
    pub fn new(record: Record) -> Self {
        Self { record, message: OnceLock::new() }
    }

    pub fn message(&self) -> Option<&Message> {
        self.message.get_or_init(|| self.record.parse()).as_deref()
    }

    /// Whether any of its fields contains this text, which must have no character that JSON escapes.
    pub fn has(&self, text: &str) -> bool {
        self.record.json.contains(text)
    }
}

/// Facts that are all parsed when the first is needed.
pub(super) struct LazyList<T> {
    pub records: Vec<Record>,
    parsed: OnceLock<Vec<T>>,
}

impl<T> Default for LazyList<T> {
    fn default() -> Self {
        Self { records: Vec::new(), parsed: OnceLock::new() }
    }
}

impl<T: DeserializeOwned> Deref for LazyList<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        self.parsed.get_or_init(|| self.records.iter().filter_map(Record::parse).collect())
    }
}

/// Finds words in a line, ignoring case.
#[derive(Default)]
pub(super) struct Anchors {
    searcher: Option<AhoCorasick>,
    /// The positions that each distinct word had. Many patterns share one.
    positions: Vec<Vec<usize>>,
}

impl Anchors {
    pub fn new<'w>(words: impl Iterator<Item = &'w str>) -> Self {
        let mut distinct: HashMap<&str, Vec<usize>> = HashMap::new();
        words.enumerate().for_each(|(at, word)| distinct.entry(word).or_default().push(at));
        let (words, positions): (Vec<_>, Vec<_>) = distinct.into_iter().unzip();
        Self { searcher: AhoCorasick::builder().ascii_case_insensitive(true).build(words).ok(), positions }
    }

    /// The positions of those that it has.
    pub fn in_line(&self, line: &str) -> BTreeSet<usize> {
        let found = self.searcher.iter().flat_map(|it| it.find_overlapping_iter(line));
        let found = BTreeSet::from_iter(found.map(|it| it.pattern().as_usize()));
        found.into_iter().flat_map(|at| &self.positions[at]).copied().collect()
    }
}
