//! The position of each key and value in the text of one YAML document.

use std::ops::Range;

use serde_saphyr::granit_parser::{Event, Parser, ScalarStyle, StructureStyle};

pub(super) struct Node {
    /// In bytes. The end of a block is not exact: see [`block_end`].
    pub range: Range<usize>,
    pub shape: Shape,
    pub entries: Vec<Entry>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Scalar(ScalarStyle),
    Alias,
    Map(StructureStyle),
    List(StructureStyle),
}

/// A key with its value, or an index with its item.
pub(super) struct Entry {
    pub key: String,
    pub key_range: Range<usize>,
    pub value: Node,
}

impl Node {
    pub fn parse(text: &str) -> Option<Self> {
        let mut events = Parser::new_from_str(text)
            .map_while(|it| it.ok().and_then(|(event, span)| Some((event, span.byte_range()?))));
        next(&mut events).ok().map(|(node, _)| node)
    }

    pub fn get(&self, key: &str) -> Option<&Entry> {
        self.entries.iter().rfind(|it| it.key == key)
    }

    pub fn is_block(&self) -> bool {
        matches!(
            self.shape,
            Shape::Map(StructureStyle::Block)
                | Shape::List(StructureStyle::Block)
                | Shape::Scalar(ScalarStyle::Literal | ScalarStyle::Folded)
        )
    }
}

/// The next node and its text, or the position at which its parent ends.
fn next<'t>(events: &mut impl Iterator<Item = (Event<'t>, Range<usize>)>) -> Result<(Node, String), usize> {
    let (shape, range, text) = loop {
        break match events.next().ok_or(0_usize)? {
            (Event::Scalar(text, style, ..), range) => (Shape::Scalar(style), range, text.into_owned()),
            (Event::Alias(_), range) => (Shape::Alias, range, String::new()),
            (Event::MappingStart(style, ..), range) => (Shape::Map(style), range, String::new()),
            (Event::SequenceStart(style, ..), range) => (Shape::List(style), range, String::new()),
            (Event::MappingEnd | Event::SequenceEnd, range) => return Err(range.end),
            _ => continue,
        };
    };
    let mut node = Node { range, shape, entries: Vec::new() };
    if matches!(shape, Shape::Map(_) | Shape::List(_)) {
        node.range.end = loop {
            let entry = match (next(events), shape) {
                (Err(end), _) => break end,
                (Ok((first, key)), Shape::Map(_)) => Entry { key, key_range: first.range, value: next(events)?.0 },
                (Ok((value, _)), _) => {
                    Entry { key: node.entries.len().to_string(), key_range: value.range.clone(), value }
                }
            };
            node.entries.push(entry);
        };
    }
    Ok((node, text))
}

pub(super) fn line_start(text: &str, at: usize) -> usize {
    text[..at].rfind('\n').map_or(0, |it| it + 1)
}

pub(super) fn next_line(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |it| at + it + 1)
}

/// The start of the line after the value of the key at this position. Comments that follow the value are not part of it.
pub(super) fn block_end(text: &str, key: usize) -> usize {
    let (column, mut at) = (key - line_start(text, key), next_line(text, key));
    let mut end = at;
    for line in text[at..].split_inclusive('\n') {
        let content = line.trim_start();
        let indent = line.len() - content.len();
        at += line.len();
        if content.is_empty() || content.starts_with('#') {
            continue;
        }
        if indent < column || (indent == column && !content.starts_with("- ")) {
            break;
        }
        end = at;
    }
    end
}
