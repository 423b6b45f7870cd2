//! The lines of a page as Markdown, and text that stays text in it.

use super::Ink;

/// What draws the branches of a tree.
const BRANCHES: [char; 5] = [' ', '│', '├', '└', '─'];

/// The first line is the title, and every other an item of a list, as deep as it is indented.
pub(super) fn add(page: &mut String, first: &[(Ink, &str)], ink: Ink, text: &str) {
    let prefix = String::from_iter(first.iter().map(|(_, piece)| *piece));
    let indent = prefix.chars().take_while(|it| BRANCHES.contains(it)).count();
    let piece = |(ink, piece): &(Ink, &str)| match piece.trim_matches(BRANCHES) {
        "" => None,
        piece if *ink == Ink::Bold && !page.is_empty() => Some(format!("**{}**", plain(piece))),
        piece => Some(plain(piece)),
    };
    let is_block = ink == Ink::Command && text.contains('\n');
    let body = Some(text.trim())
        .filter(|it| !it.is_empty() && !is_block)
        .map(|it| if ink == Ink::Command { code(it) } else { plain(it) });
    let line = Vec::from_iter(first.iter().filter_map(piece).chain(body)).join(" ");
    // An item can be only one level below the one before it.
    let above = page.lines().next_back().and_then(|it| it.find("- ").filter(|at| it[..*at].trim().is_empty()));
    let depth = above.map_or(0, |it| (indent / 3).min(it / 2 + 1));
    match page.is_empty() {
        true => page.push_str(&format!("# {line}\n\n")),
        false if line.is_empty() => {}
        false => page.push_str(&format!("{}- {line}\n", "  ".repeat(depth))),
    }
    if is_block {
        fenced(page, "sh", text);
    }
}

/// Text of the cluster as text: nothing in it becomes a link with another text, a picture, a mention, a table or a tag.
pub(crate) fn plain(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => safe.push_str("&amp;"),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            // A word joiner keeps `@name` and `#1` from becoming a mention or a link to an issue.
            '@' | '#' => safe.extend([c, '\u{2060}']),
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '!' | '~' | '$' => safe.extend(['\\', c]),
            c => safe.push(c),
        }
    }
    safe
}

/// Text of the cluster as code on one line, in a table, too.
pub(crate) fn code(text: &str) -> String {
    let fence = "`".repeat(longest_run(text) + 1);
    let pad = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{fence}{pad}{text}{pad}{fence}")
}

pub(crate) fn fenced(text: &mut String, language: &str, body: &str) {
    let fence = "`".repeat(longest_run(body).max(2) + 1);
    text.push_str(&format!("\n{fence}{language}\n{body}\n{fence}\n"));
}

fn longest_run(text: &str) -> usize {
    text.split(|c| c != '`').map(str::len).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hostile_text_stays_text() {
        assert_eq!(plain("![x](http://a) <b>|@all #1"), "\\!\\[x\\](http://a) &lt;b&gt;\\|@\u{2060}all #\u{2060}1");
        assert_eq!(code("a`b"), "``a`b``");
        assert_eq!(code("`"), "`` ` ``");
        let mut text = String::new();
        fenced(&mut text, "sh", "echo ```");
        assert!(text.starts_with("\n````sh\n") && text.ends_with("\n````\n"));
    }
}
