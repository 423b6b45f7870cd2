//! Single lines that belong to no known output: errors of helm, kubectl or the kernel, and messages quoted in a sentence.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::Regex;

use crate::knowledge::{self, Versions};
use crate::signs::Signs;

/// Multus quotes whole configurations in its errors.
const LONGEST: usize = 32 << 10;

const ERROR_WORDS: [&str; 20] = [
    "error",
    "failed",
    "fatal",
    "panic",
    "unable to",
    "cannot",
    "could not",
    "timed out",
    "refused",
    "denied",
    "forbidden",
    "exception",
    "traceback",
    "segmentation fault",
    "segfault",
    "out of memory",
    "crashloopbackoff",
    "deadline exceeded",
    "socket closed",
    "blocked for more than",
];

/// What a program may have logged in a line: nothing of a command line or of a counter, and of JSON only its messages.
pub(super) fn message_in(line: &str) -> Option<Cow<'_, str>> {
    #[expect(clippy::expect_used, reason = "the patterns are constant")]
    static PATTERNS: LazyLock<[Regex; 4]> = LazyLock::new(|| {
        [
            r"^\s*(?:\[[^ \]]+@[^\]]+\] ?[#$]|\S+@\S+[#$]|\S*sh-[0-9.]+[#$]|\$) |^[^:]*\| *[ez]?grep ",
            r#"^\s*(?:[a-z0-9_]+[:= ]+(?:[0-9.]+|true|false)|"\S*"),?$"#,
            r#"^[\s\[{]*"[^"]*"\s*:\s*(?:["\[{0-9-]|true|false|null)"#,
            r#""(?i-u:\w*(?:msg|message|error|err)|log)"\s*:\s*("(?:[^"\\]|\\.)*")"#,
        ]
        .map(|it| Regex::new(it).expect("a valid pattern"))
    });
    let [command, value, json, message] = &*PATTERNS;
    if json.is_match(line) {
        let messages = message.captures_iter(line).filter_map(|it| serde_json::from_str::<String>(&it[1]).ok());
        return messages.reduce(|all, next| all + ": " + &next).map(Cow::Owned);
    }
    (!command.is_match(line) && !value.is_match(line)).then_some(line.into())
}

/// Whether a line states a fault: the knowledge has it, or it is worded like a program's error. In prose, a word such as
/// "failed" is not enough.
pub(super) fn states_fault(line: &str, is_prose: bool) -> bool {
    let line = line.trim();
    if line.len() > LONGEST || knowledge::all().is_normal(line) {
        return false;
    }
    let lower = line.to_ascii_lowercase();
    let is_message = if is_prose { is_like_message(&lower) } else { !line.starts_with('#') && line.contains(' ') };
    let meanings = || knowledge::all().meanings_in_any_component(line, &Versions::new());
    is_failing_pod(line)
        || line.contains("detected an existing OSD")
        || (is_message && has_error_word(&lower))
        || meanings().iter().any(|meaning| !meaning.message.weak)
}

/// Whether a sentence has a program's message in it: a known one, or an error with its reason.
pub(super) fn may_quote_error(line: &str) -> bool {
    const WORDINGS: [&str; 4] = ["failed to ", "unable to ", "could not ", "error: "];
    let is_worded = |what: &str| WORDINGS.iter().any(|it| format!("{what}: ").to_ascii_lowercase().contains(it));
    let has_reason = line.rsplit_once(": ").is_some_and(|(what, why)| is_worded(what) && !why.trim().is_empty());
    line.len() <= LONGEST
        && !line.trim_start().starts_with('#')
        && (has_reason || !knowledge::all().meanings_in_any_component(line, &Versions::new()).is_empty())
}

/// A row of `ps aux` for a process in uninterruptible sleep, as a message.
pub(super) fn blocked_process(line: &str) -> Option<String> {
    let words: Vec<&str> = line.split_whitespace().filter(|it| !["\\_", "|"].contains(it)).take(11).collect();
    let [_, pid, cpu, _, _, _, _, state, _, time, program] = words[..] else { return None };
    let is_row = pid.parse::<u32>().is_ok() && cpu.parse::<f32>().is_ok() && time.contains(':');
    let program = program.rsplit('/').next()?;
    (is_row && state.starts_with('D')).then(|| format!("process {program} is in state D (PID {pid})"))
}

/// A row of `kubectl rook-ceph health`: name, phase, namespace and node.
fn is_failing_pod(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(5).collect();
    matches!(words[..], [name, "Pending" | "Failed" | "Unknown", _, ..] if name.starts_with("rook-ceph-") && words.len() < 5)
}

pub fn has_error_word(text: &str) -> bool {
    static SIGNS: Signs = Signs::new(&ERROR_WORDS);
    let lower = text.to_ascii_lowercase();
    if !SIGNS.are_in(&lower) {
        return false;
    }
    let is_apart = |c: Option<char>| !c.is_some_and(|c| c.is_alphanumeric() || c == '-' || c == '_');
    ERROR_WORDS.iter().any(|word| {
        lower.match_indices(word).any(|(at, _)| {
            let is_none = matches!(lower[..at].split_whitespace().next_back(), Some("0" | "no" | "without"))
                || is_nothing(&lower[at + word.len()..]);
            !is_none && is_apart(lower[..at].chars().next_back()) && is_apart(lower[at + word.len()..].chars().next())
        })
    })
}

/// Whether what follows a word gives it no value: `failed=0`, `error: <nil>`.
fn is_nothing(rest: &str) -> bool {
    let Some(after) = rest.trim_start_matches('"').strip_prefix(['=', ':']).map(str::trim_start) else { return false };
    let (value, more) = after.split_at(after.find([' ', ',', ';', ')', '}']).unwrap_or(after.len()));
    // `error: 0 of 3 nodes are available` is a sentence.
    ["0", "false", "nil", "<nil>", "null", "none", "\"\""].contains(&value)
        && (rest.starts_with('=') || !more.starts_with(' '))
}

/// `failed to x: y`, `Error: …`
fn is_like_message(lower: &str) -> bool {
    let starts = ERROR_WORDS.iter().any(|word| lower.starts_with(word));
    let causes = lower.matches(": ").count();
    !lower.starts_with('#') && (causes > 1 || (causes == 1 && starts) || lower.starts_with("failed to "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_and_commands_are_no_messages() {
        for line in [
            r#" "degraded_stretch_mode": 0,"#,
            r#"{"a":{"failed":[]}}"#,
            "degraded_stretch_mode 0",
            "root@a:~# grep error x",
            "[me@a ~]$ echo failed",
            "dmesg | grep -i error",
        ] {
            assert_eq!(message_in(line), None, "{line}");
        }
        assert_eq!(message_in(r#"{"level":"error","msg":"a","error":"b \"c\""}"#).unwrap(), r#"a: b "c""#);
        assert!(message_in("ceph-osd@4.service: Failed with result 'signal'.").is_some());
    }

    #[test]
    fn errors_are_told_from_talk_about_errors() {
        for line in ["Error: INSTALLATION FAILED: something new", "failed to frob the widget"] {
            assert!(states_fault(line, true), "{line}");
        }
        for line in ["The upgrade failed yesterday", "I get this error:", "Error log:", "# error: a: comment"] {
            assert!(!states_fault(line, true), "{line}");
        }
        assert!(states_fault("[12.3] frob0: write failed", false));
        assert!(!states_fault("ignore-error: true", false));
    }
}
