//! Secrets that are known by their position in a command line.

use std::sync::LazyLock;

use regex::bytes::Regex;

use super::Matches;
use super::values::says_nothing;

/// `curl -u user:password`, also as a list of arguments. Each group is the password in one way of quoting.
static CURL_USER: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(concat!(
        r#"(?-u)curl\b(?:[^\n]|\\\n|\n *-)*?[\s"'](?:-[a-zA-Z]*[uU]|--(?:proxy-)?user)(?:\\*", ?|\n *- |[ =]*)"#,
        r#"(?:'[^\s:']*:([^\n'"]+)'|\\*"[^\s:"]*:([^\n"\\]+)|'?[^\s:"']*:([^\s"'\\]+))"#
    ))
    .ok()
});

pub(super) fn find(text: &[u8], found: &mut Matches) {
    let Some(curl) = CURL_USER.as_ref() else { return };
    let passwords = curl.captures_iter(text).filter_map(|groups| groups.iter().skip(1).flatten().next());
    let passwords = passwords.filter(|it| !says_nothing(it.as_bytes()) && !it.as_bytes().starts_with(b"//"));
    found.secrets.extend(passwords.map(|it| it.range()));
}

/// Whether a Ceph command sets this name, so that the next word is its value: `config set WHO NAME`, `dashboard set-NAME`.
pub(super) fn sets(before: &[u8], name: &[u8]) -> bool {
    const SECTIONS: [&str; 6] = ["global", "mon", "mgr", "osd", "mds", "client"];
    let near = String::from_utf8_lossy(&before[before.len().saturating_sub(160)..]);
    let words = near.rsplit([' ', '\n', '"', '\'', '\\', ',', '[']).filter(|word| !["", "-"].contains(word));
    match words.take(3).collect::<Vec<_>>()[..] {
        [who, "set", "config"] => SECTIONS.iter().any(|section| who.starts_with(section)),
        ["set", "config" | "config-key", ..] => true,
        ["dashboard", ..] => name.starts_with(b"set-"),
        _ => false,
    }
}
