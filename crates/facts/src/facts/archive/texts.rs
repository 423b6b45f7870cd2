//! Loose texts, which may be pasted outputs. They are held while nothing else looks like a bundle.

use std::io::{BufRead, Read};

use super::{Located, Opener, lost};
use crate::facts::tree::Tree;

/// Texts that are read. What has more files than this is a bundle.
const TEXTS: usize = 200;
/// Of all texts together.
const BYTES: usize = 128 << 20;

const TOO_MANY: &str = "more than 200 texts, or 128 MiB of them, are not read: specify fewer, or the end of a long log";

impl Opener {
    /// Whether texts may be all that there is, beside the files of this tree.
    pub(super) fn takes_texts(&self, tree: &Tree) -> bool {
        tree.count() + self.contents.found.iter().map(|found| found.tree.count()).sum::<usize>() < TEXTS
    }

    /// A text, as far as it can be read. Nothing hidden is meant.
    pub(super) fn text(&mut self, name: &str, reader: Box<dyn BufRead + '_>) {
        if name.split('/').any(|part| part.starts_with('.')) {
            return;
        }
        let texts = &mut self.contents.texts;
        let room = BYTES.saturating_sub(texts.iter().map(|(_, text)| text.len()).sum());
        let mut text = Vec::new();
        let why = match reader.take(room as u64 + 1).read_to_end(&mut text) {
            Err(error) => Some(lost(&error)),
            Ok(_) if text.len() > room || texts.len() >= TEXTS => Some(TOO_MANY.to_owned()),
            Ok(_) => None,
        };
        // The start of a log is its oldest part, and says nothing about the present.
        if texts.len() < TEXTS && text.len() <= room {
            texts.push((name.to_owned(), text));
        }
        if let Some(why) = why {
            let mut tree = Tree::default();
            tree.cut_off(why);
            self.contents.found.push(Located { name: name.to_owned(), tree });
        }
    }
}
