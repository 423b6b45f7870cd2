//! The facts as JSON, one record each. Messages are parsed on first use: thousands are known, and a run meets few.

use std::sync::{LazyLock, OnceLock};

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
