//! The names and the types of values that cannot hold a secret.

use std::collections::{HashMap, HashSet};
use std::net::{IpAddr, SocketAddr};
use std::sync::LazyLock;

use ipnet::IpNet;
use jiff::Timestamp;
use regex::Regex;

use crate::products::ceph_options::normalized;
use crate::redact::{REDACTED, suggests_secret};

/// A section of `harmless.txt`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum List {
    Options,
    Flags,
    Variables,
    Annotations,
    Parameters,
    StorageKeys,
    OtherKeys,
}

#[derive(Default)]
struct Names {
    whole: HashSet<&'static str>,
    /// Those that begin with `*`, without it.
    endings: Vec<&'static str>,
}

static LISTS: LazyLock<HashMap<&str, Names>> = LazyLock::new(|| {
    let (mut lists, mut section) = (HashMap::<_, Names>::new(), "");
    let lines = include_str!("harmless.txt").lines().filter(|line| !line.starts_with('#'));
    for word in lines.flat_map(str::split_whitespace) {
        match (word.strip_prefix('['), word.strip_prefix('*')) {
            (Some(name), _) => section = name.trim_end_matches(']'),
            (_, Some(ending)) => lists.entry(section).or_default().endings.push(ending),
            _ => drop(lists.entry(section).or_default().whole.insert(word)),
        }
    }
    lists
});

static FLAG: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r"^(?:(?i-u:true|false|yes|no|on|off|none|auto|enabled?|disabled?)|\$\([A-Z0-9_]+\))$").ok()
});
/// Also a size, a duration, a port and a debug level. Sixteen digits may be a key.
static NUMBER: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(
        r"^(?i-u:[-:]?\d{1,15}(?:[./,]\d{1,6})? ?(?:[kmgtpe]i?b?|[b%]|[mun]?s|sec|min|[hdw])?|(?:\d{1,4}[hms]){2,3})$",
    )
    .ok()
});

pub(super) fn is_harmless(list: List, name: &str, value: &str) -> bool {
    is_listed(list, name) || is_plain(name, value)
}

pub(super) fn is_listed(list: List, name: &str) -> bool {
    let (section, name) = match list {
        // The option of a mgr module may be set for one mgr: `mgr/dashboard/a/server_addr`.
        List::Options => match normalized(name).split('/').collect::<Vec<_>>()[..] {
            ["mgr", module, _, option] => ("options", format!("mgr/{module}/{option}")),
            _ => ("options", normalized(name)),
        },
        List::Flags => ("flags", name.replace('_', "-")),
        List::Variables => ("variables", name.to_owned()),
        List::Annotations => ("annotations", name.to_owned()),
        List::Parameters => ("parameters", name.to_owned()),
        List::StorageKeys => ("storage-keys", name.to_owned()),
        List::OtherKeys => ("other-keys", name.to_owned()),
    };
    LISTS.get(section).is_some_and(|it| it.whole.contains(&*name) || it.endings.iter().any(|end| name.ends_with(end)))
}

/// Whether it is a flag, a number, a size, a time or a list of addresses. A number can be a password.
pub(super) fn is_plain(name: &str, value: &str) -> bool {
    let value = value.trim();
    let is = |pattern: &Option<Regex>| pattern.as_ref().is_some_and(|it| it.is_match(value));
    let is_address =
        |it: &str| it.parse::<IpAddr>().is_ok() || it.parse::<IpNet>().is_ok() || it.parse::<SocketAddr>().is_ok();
    ["", REDACTED].contains(&value)
        || is(&FLAG)
        || (is(&NUMBER) && !suggests_secret(&normalized(name)))
        || value.parse::<Timestamp>().is_ok()
        || value.split(',').map(str::trim).all(is_address)
}

/// What precedes a `=` may also be a key in base64, on a continued line.
pub(super) fn is_option_name(text: &str) -> bool {
    let is_word = |word: &str| word.len() <= 24 && word.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'.');
    let name = normalized(text);
    !name.is_empty()
        && name.split(['_', '/']).all(is_word)
        && (name.contains('_') || !name.contains(char::is_uppercase))
}
