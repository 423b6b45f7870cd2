//! Finds the caps of Ceph users in the output of `ceph auth get` and `ceph auth ls`. Keys are not kept.

use std::collections::BTreeMap;

use crate::facts::hosts::Users;

/// Empties the lines that it reads, and returns the first and the last of them. A user whose caps may be incomplete is left out.
pub(super) fn take(text: &mut String, users: &mut Users) -> Option<(usize, usize)> {
    ["caps mon = ", "caps: [mon] "].iter().any(|it| text.contains(it)).then_some(())?;
    let (mut lines, mut read, mut at) = (Vec::from_iter(text.lines()), None, 0);
    let mut is_filtered = false;
    while at < lines.len() {
        let is_inside = |line: &&&str| ["key = ", "key: ", "caps"].iter().any(|it| line.trim_start().starts_with(it));
        let Some(name) = user(lines[at]) else {
            if lines[at].contains("ceph auth ") {
                is_filtered = lines[at].contains('|');
            }
            at += 1;
            continue;
        };
        let end = at + 1 + lines[at + 1..].iter().take_while(is_inside).count();
        let caps = BTreeMap::from_iter(lines[at + 1..end].iter().filter_map(|it| cap(it.trim())));
        if !caps.is_empty() {
            let mut rest = lines[end..].iter().take_while(|it| user(it).is_none());
            let is_wrapped = caps.values().any(|it| it.starts_with('"')) || rest.any(|it| cap(it.trim()).is_some());
            users.extend((!is_wrapped && !is_filtered).then(|| (name.to_owned(), caps)));
            read = Some((read.map_or(at + 1, |(first, _)| first), end));
            lines[at..end].fill("");
        }
        at = end;
    }
    *text = lines.join("\n");
    read
}

fn user(line: &str) -> Option<&str> {
    Some(line.trim().trim_matches(['[', ']'])).filter(|it| it.starts_with("client.") && !it.contains(' '))
}

fn cap(line: &str) -> Option<(String, String)> {
    let listed = || line.strip_prefix("caps: [")?.split_once("] ");
    let (daemon, grants) = line.strip_prefix("caps ").and_then(|it| it.split_once(" = ")).or_else(listed)?;
    let grants = grants.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or(grants);
    Some((daemon.to_owned(), grants.replace("\\\"", "\"")))
}
