//! What a manifest takes along when it is copied from a page or a ticket. Line numbers stay the same.

use super::yaml_lines;

const NO_BREAK_SPACE: char = '\u{a0}';

/// The code blocks of YAML in a Markdown text, as documents. `None` if it has none.
pub(super) fn in_fences(text: &str) -> Option<String> {
    let info = |line: &str| line.strip_prefix("```").or(line.strip_prefix("~~~")).map(str::to_lowercase);
    // In YAML, a fence can only be indented text.
    text.lines().find_map(info)?;
    // The indent of the open block, and whether it is YAML.
    let (mut block, mut has_yaml, mut yaml) = (None, false, String::new());
    for line in text.lines() {
        let indent = line.len() - line.trim_start_matches(' ').len();
        match (info(&line[indent..]), block) {
            (Some(info), None) => {
                let language = info.split(|it: char| !it.is_alphanumeric()).find(|it| !it.is_empty());
                let is_yaml = language.is_none_or(|it| ["yaml", "yml", "json"].contains(&it));
                (block, has_yaml) = (Some((indent, is_yaml)), has_yaml || is_yaml);
                yaml.push_str(if is_yaml { "---" } else { "" });
            }
            (Some(_), Some((own, _))) if indent <= own => block = None,
            (_, Some((own, true))) => yaml.push_str(&line[indent.min(own)..]),
            _ => {}
        }
        yaml.push('\n');
    }
    has_yaml.then_some(yaml)
}

/// The first line in which one changes the structure. Within a value it is text.
pub(super) fn no_break_space(text: &str) -> Option<usize> {
    let is_suspect = |line: &str| {
        let before = line.split_once(NO_BREAK_SPACE).map(|(before, _)| before.trim_start_matches([' ', '-']));
        before.is_some_and(|it| it.is_empty() || (it.ends_with(':') && !it.contains(' ')))
    };
    let line = text.lines().position(is_suspect)? + 1;
    let fields = |text: &str| {
        let documents = yaml_lines::parse(text).ok()?.documents.into_iter();
        Some(Vec::from_iter(documents.flat_map(|(_, lines)| lines.into_keys())))
    };
    (fields(text) != fields(&text.replace(NO_BREAK_SPACE, " "))).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_blocks_of_yaml_stay() {
        let text = "Mine:\n```yaml\na: 1\n```\n```console\n$ ls\n```\n```\nb: 2\n```\n";
        assert_eq!(in_fences(text).unwrap(), "\n---\na: 1\n\n\n\n\n---\nb: 2\n\n");
        let text = "```yaml title=a\na: 1\n```\n1. Then:\n   ```yaml\n   b:\n     c: 2\n   ```\n";
        assert_eq!(in_fences(text).unwrap(), "---\na: 1\n\n\n---\nb:\n  c: 2\n\n");
        assert_eq!(in_fences("readme: |\n  ```\n  a\n  ```\n"), None);
    }

    #[test]
    fn a_no_break_space_counts_only_outside_a_value() {
        for (text, line) in [
            ("a:\n\u{a0}\u{a0}b: 1\n", Some(2)),
            ("a:\n  b:\u{a0}1\n", Some(2)),
            ("a: b\u{a0}c\n", None),
            ("a: |\n  b\n  \u{a0}c\n", None),
        ] {
            assert_eq!(no_break_space(text), line, "{text:?}");
        }
    }
}
