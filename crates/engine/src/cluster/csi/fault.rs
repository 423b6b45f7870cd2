//! Application errors about unusable files.

use serde::Deserialize;

use super::named_reasons;
use crate::knowledge::{Failure, Step};

/// By the names in knowledge. Ordered: where several are named, the first says most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Fault {
    LostAndFound,
    NotEmpty,
    OpenToGroup,
    OtherOwner,
    Full,
    ReadOnly,
    CutOff,
    Damaged,
    Locked,
    Denied,
    /// SQLite does not say why: it may not, or there is no such directory.
    Unopened,
    /// A directory in the volume is inaccessible, with no reason given.
    SubPath,
    /// It links or moves files from one mount to another.
    OtherMount,
    /// Limits of a file system: the size of a file, the links to it, its number, what can be done with it.
    TooLarge,
    Links,
    Wide,
    Unsupported,
}

impl Fault {
    pub fn of(line: &str) -> Option<Self> {
        named_reasons(Step::FileAccess).find_map(|(fault, failure)| failure.is_in(line).then_some(fault))
    }

    pub fn failure(self) -> Option<&'static Failure> {
        named_reasons(Step::FileAccess).find_map(|(fault, failure)| (self == fault).then_some(failure))
    }

    /// Whether a line without a path refers to a file, not a socket.
    pub fn is_of_files(self, line: &str) -> bool {
        const FILES: &[&str] = &["file", "director", " dir ", "disk", "open", "write", "create"];
        const OTHERS: &[&str] = &["connect", "bind", "socket", "listen", "dial", "watch"];
        let line = line.to_lowercase();
        let has = |words: &[&str]| words.iter().any(|word| line.contains(word));
        let is_clear = self == Self::LostAndFound || (self == Self::Damaged && !line.contains("i/o error"));
        is_clear || (has(FILES) && !has(OTHERS))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_programs_name_the_fault() {
        for (line, expected) in [
            (
                r#"initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point."#,
                Fault::LostAndFound,
            ),
            (r#"initdb: error: directory "/var/lib/postgresql/data" exists but is not empty"#, Fault::NotEmpty),
            ("OSError: [Errno 30] Read-only file system: '/data/x'", Fault::ReadOnly),
            ("Error: EACCES: permission denied, mkdir '/data/db'", Fault::Denied),
            (r#"data directory "/var/lib/postgresql/data" has wrong ownership"#, Fault::OtherOwner),
            ("write /prometheus/wal/00001: no space left on device", Fault::Full),
        ] {
            assert_eq!(Fault::of(line), Some(expected), "{line}");
        }
        assert_eq!(Fault::of("listening on 0.0.0.0:80"), None);
        assert!(Step::FileAccess.failures().all(|failure| Fault::of(&failure.seen).is_some()));
    }
}
