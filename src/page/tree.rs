//! Draws a tree: the consequences of a cause, or the path of an object.

use super::{Ink, Page};

/// A line of a tree. Its children follow it, one level deeper.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    /// At 0 it has no branch.
    pub depth: usize,
    pub mark: (Ink, &'static str),
    pub text: String,
    /// Paragraphs below it. A command is never wrapped.
    pub notes: Vec<(Ink, String)>,
}

impl Node {
    pub fn new(depth: usize, mark: (Ink, &'static str), text: String) -> Self {
        Self { depth, mark, text, notes: Vec::new() }
    }
}

impl Page {
    pub(crate) fn tree(&mut self, indent: &str, nodes: &[Node]) {
        for (at, Node { depth, mark, text, notes }) in nodes.iter().enumerate() {
            let goes_on =
                |level: usize| nodes[at + 1..].iter().find(|it| it.depth <= level).is_some_and(|it| it.depth == level);
            let trunk =
                |end: usize| String::from_iter((1..end).map(|level| if goes_on(level) { "│  " } else { "   " }));
            let branch = match depth {
                0 => "",
                _ if goes_on(*depth) => "├─ ",
                _ => "└─ ",
            };
            let first = format!("{indent}{}{branch}", trunk(*depth));
            let rest = format!("{indent}{}{}", trunk(depth + 1), if goes_on(depth + 1) { "│ " } else { "  " });
            let rest = [(Ink::Dim, rest.as_str())];
            self.hang_below(&[(Ink::Dim, &first), *mark, (Ink::Plain, " ")], &rest, Ink::Plain, text);
            for (ink, note) in notes {
                match ink {
                    Ink::Command => self.hang_unwrapped(&rest, *ink, note),
                    _ => self.hang_below(&rest, &rest, *ink, note),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn trunk_goes_on_only_to_a_later_sibling() {
        let mut nodes = [0, 1, 2, 1, 2].map(|depth| Node::new(depth, (Ink::Plain, "*"), depth.to_string()));
        nodes[1].notes.push((Ink::Plain, "note".into()));
        let mut page = Page::new(80);
        page.tree("", &nodes);
        let drawn = anstream::adapter::strip_str(&page.finish()).to_string();
        assert_eq!(drawn, "* 0\n├─ * 1\n│  │ note\n│  └─ * 2\n└─ * 1\n   └─ * 2\n");
    }
}
