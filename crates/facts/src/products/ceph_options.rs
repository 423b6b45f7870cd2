//! The names of Ceph's options. `.ci/ceph-options` generates the table.

use super::version::Version;

/// A name on each line. One that the newest version lacks begins with `-`.
const TABLE: &str = include_str!("ceph-options.txt");

/// The newest major version in the table.
const NEWEST: u32 = 20;

/// The reason why Ceph may not have an option.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unlisted {
    /// It differs from this one in at most two characters.
    TypoOf(&'static str),
    Removed,
    /// It may be of a version that the table lacks.
    Unknown,
}

/// Ceph takes spaces and hyphens for underscores.
pub fn normalized(name: &str) -> String {
    name.trim().replace([' ', '-'], "_")
}

/// `None` for an option of this version. The mgr's modules define their own, with a `/` in the name.
pub fn unlisted(name: &str, ceph: Option<Version>) -> Option<Unlisted> {
    let name = normalized(name);
    if name.contains('/') {
        return None;
    }
    if let Some(line) = TABLE.lines().find(|line| line.trim_start_matches('-') == name) {
        return (line.starts_with('-') && ceph.is_some_and(|it| it.0 >= NEWEST)).then_some(Unlisted::Removed);
    }
    let similar = TABLE.lines().filter(|it| !it.starts_with('-') && it.len().abs_diff(name.len()) <= 2);
    // Two letters turn an option of one daemon into that of another.
    let limit = |it: &str| if it.split('_').next() == name.split('_').next() { 2 } else { 1 };
    let mut similar: Vec<_> = similar
        .map(|it| (strsim::osa_distance(it, &name), it))
        .filter(|(distance, it)| *distance <= limit(it))
        .collect();
    similar.sort_unstable();
    Some(match similar[..] {
        [(_, only)] => Unlisted::TypoOf(only),
        [(distance, nearest), (next, _), ..] if distance < next => Unlisted::TypoOf(nearest),
        _ => Unlisted::Unknown,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_judged_by_version() {
        assert_eq!(unlisted("osd pool default size", None), None);
        assert_eq!(unlisted("mgr/balancer/mode", None), None);
        assert_eq!(unlisted("osd_max_backfils", None), Some(Unlisted::TypoOf("osd_max_backfills")));
        assert_eq!(unlisted("osd_op_threads", None), Some(Unlisted::Unknown));
        // Both _hdd and _ssd are one letter away.
        assert_eq!(unlisted("osd_recovery_sleep_sdd", None), Some(Unlisted::Unknown));
        let removed = TABLE.lines().find_map(|it| it.strip_prefix('-')).unwrap();
        assert_eq!(unlisted(removed, Some((18, 2, 7))), None);
        assert_eq!(unlisted(removed, Some((20, 2, 4))), Some(Unlisted::Removed));
    }
}
