//! The part of an application's message that may leave: the error and the paths. The rest can be anybody's data.

use std::collections::HashSet;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use anstream::adapter::strip_str;
use regex::{Captures, Regex};

/// Messages from C libraries, Go, Java, Python, Node.js, and databases that check their directory before starting.
pub(crate) const FILE_ERRORS: &[&str] = &[
    "permission denied",
    "operation not permitted",
    "eacces",
    "eperm",
    "accessdenied",
    "not writable",
    "not writeable",
    "unwritable",
    "not owned by",
    "wrong ownership",
    "invalid permissions",
    "read-only file system",
    "read-only directory",
    "erofs",
    "no space left on device",
    "no free disk space",
    "disk is full",
    "disk full",
    "unable to open database file",
    "enospc",
    "quota exceeded",
    "input/output error",
    "i/o error",
    "stale file handle",
    "stale nfs file handle",
    "structure needs cleaning",
    "transport endpoint",
    "lost+found",
    "not empty",
    "has files in it",
    "resource temporarily unavailable",
    "socket not connected",
    "host is down",
    "software caused connection abort",
    "cross-device link",
    "exdev",
    "file too large",
    "efbig",
    "too many links",
    "emlink",
    "value too large for defined data type",
    "value too large for data type",
    "eoverflow",
    "operation not supported",
    "eopnotsupp",
    // Messages from Ceph's libraries.
    "monclient",
    "connect to the cluster",
    "connecting to the cluster",
    "rados",
    "keyring",
    "monitor info from dns",
    // Messages from S3 clients.
    "access denied",
    "signaturedoesnotmatch",
    "invalidaccesskeyid",
    "requesttimetooskewed",
    "request has expired",
];

/// Replaces what is dropped.
const GAP: char = '…';
/// A longer message is cut first.
const LONGEST: usize = 4096;
/// Parts of words by which the checks tell an operation on a file from one on a socket, and a deletion from a write.
const STEMS: &str = "alloc bind connect create delet dial director disk file inotify listen open remov rename rmdir \
    socket unlink watcher watch write .snap";

static VOCABULARY: LazyLock<HashSet<&str>> = LazyLock::new(|| {
    let lines = include_str!("error_words.txt").lines().filter(|line| !line.starts_with('#'));
    lines.flat_map(str::split_whitespace).collect()
});
static PHRASES: LazyLock<Option<AhoCorasick>> = LazyLock::new(|| {
    let all = FILE_ERRORS.iter().copied().chain(STEMS.split(' '));
    AhoCorasick::builder().ascii_case_insensitive(true).build(all).ok()
});
static PATTERNS: LazyLock<Option<Patterns>> = LazyLock::new(|| Patterns::new().ok());

struct Patterns {
    /// A URL, and the line of an HTTP request: their paths are not those of files.
    request: Regex,
    /// Each keeps its first group.
    kept: Vec<Regex>,
    word: Regex,
    /// A part of `input/output` or `AccessDeniedException`.
    part: Regex,
    gaps: Regex,
}

impl Patterns {
    fn new() -> Result<Self, regex::Error> {
        let kept = [
            r#"(?:^|[ \t\n'"`,;()=\[\]])(\.{0,2}/[^ \t\n'"`,;()=\[\]{}<>?&\\|]*)"#,
            r#"(?:file|directory) ['"`]([A-Za-z0-9_./-]+)['"`]"#,
            r"(?:(?i-u:\b(?:errno|error|code|status|statuscode))[ =:]*|\()(-?[0-9]{1,3})(?:$|[ :,)\]])",
            r" ([0-9]+) bytes: ",
            r"dial tcp ([0-9a-f.:\[\]]+)",
        ];
        Ok(Self {
            request: Regex::new(concat!(
                r#"[A-Za-z][A-Za-z0-9+]*://[^ \t\n'"`]*|"#,
                r#"(?-u:\b)(?:GET|HEAD|POST|PUT|PATCH|DELETE|(?i-u:uri|url|route))[ "'=:|]+/[^ \t\n'"`]*(?: HTTP/[0-9.]+)?"#
            ))?,
            kept: kept.into_iter().map(Regex::new).collect::<Result<_, _>>()?,
            word: Regex::new(r"[A-Za-z0-9_./+@~%\-[^\x00-\x7f]]+")?,
            part: Regex::new(r"[A-Z]?[a-z]+|[A-Z]+|[^./_-]")?,
            gaps: Regex::new(r"…(?:[[:punct:][:space:]--/]*…)+")?,
        })
    }

    fn is_known(&self, word: &str) -> bool {
        let is_known = |part: &str| VOCABULARY.contains(part.to_ascii_lowercase().as_str());
        // `OSError` and `IOException` begin with an abbreviation.
        let word = ["OS", "IO"].iter().find_map(|it| word.strip_prefix(it)).unwrap_or(word);
        self.part.find_iter(word).all(|it| is_known(it.as_str()))
    }
}

/// The message with [`GAP`] for all but its paths, error numbers and the words of errors. The excerpt of an excerpt is the same,
/// so a capture gives the diagnosis of the live cluster.
pub fn excerpt(message: &str) -> String {
    let (Some(patterns), Some(phrases)) = (PATTERNS.as_ref(), PHRASES.as_ref()) else { return GAP.into() };
    let message = String::from_iter(strip_str(message).flat_map(str::chars).take(LONGEST));
    let message = patterns.request.replace_all(&message, |it: &Captures<'_>| match it[0].contains("://") {
        true => "<url>".to_owned(),
        false => GAP.to_string(),
    });
    let mut is_kept = vec![true; message.len()];
    for word in patterns.word.find_iter(&message).filter(|it| !patterns.is_known(it.as_str())) {
        is_kept[word.range()].fill(false);
    }
    let groups = patterns.kept.iter().flat_map(|it| it.captures_iter(&message)).filter_map(|it| it.get(1));
    for range in groups.map(|it| it.range()).chain(phrases.find_overlapping_iter(&*message).map(|it| it.range())) {
        is_kept[range].fill(true);
    }
    let kept = String::from_iter(message.char_indices().map(|(at, it)| if is_kept[at] { it } else { GAP }));
    patterns.gaps.replace_all(&kept, GAP.to_string()).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::knowledge::Step;

    #[test]
    fn error_and_path_stay_and_the_rest_goes() {
        for (message, expected) in [
            (
                r#"level=error msg="write /data/a: input/output error" card=4111111111111111 customer=Anna"#,
                r#"level=error msg="write /data/a: input/output error" …"#,
            ),
            (
                "ERROR: permission denied for table cards STATEMENT: UPDATE cards SET pin='123'",
                "ERROR: permission denied for table … SET …'",
            ),
            (
                r#"open() "/srv/a" failed (13: Permission denied), client: 10.0.0.1, request: "GET /u/anna?k=1 HTTP/1.1""#,
                r#"open() "/srv/a" failed (13: Permission denied), client: …""#,
            ),
            ("\u{1b}[31mdisk full\u{1b}[0m 张伟 https://a.example/anna", "disk full … <url>"),
            (r#"POST "/cards/4111" write /data/a: disk full cvv_code=737"#, r#"…" write /data/a: disk full …"#),
            ("uri=/patients/anna write /data/a: disk full", "… write /data/a: disk full"),
            ("RedisConnectionException: EACCES", "…Connect…: EACCES"),
            ("+ redis-cli -a hunter2 ping", "… -a …"),
        ] {
            assert_eq!(excerpt(message), expected);
            assert_eq!(excerpt(expected), expected);
        }
    }

    #[test]
    fn messages_that_have_only_an_error_and_a_path_stay_whole() {
        for message in [
            "OSError: [Errno 30] Read-only file system: '/data/x'",
            "java.nio.file.AccessDeniedException: /usr/share/elasticsearch/data/nodes",
            r#"FATAL:  could not write lock file "postmaster.pid": No space left on device"#,
            "truncate: failed to truncate '/images/a.img' at 5497558138880 bytes: File too large",
            "Readiness probe failed: HTTP probe failed with statuscode: 503",
            "Liveness probe failed: dial tcp 10.244.1.7:5432: connect: connection refused",
        ] {
            assert_eq!(excerpt(message), message);
        }
    }

    #[test]
    fn every_known_file_error_is_recognized_in_its_excerpt() {
        for failure in Step::FileAccess.failures() {
            assert!(failure.is_in(&excerpt(&failure.seen)), "{}", failure.seen);
        }
    }
}
