//! Runs a shell script in a container whose PID 1 may not reap orphans.
//!
//! At the time limit the whole process group gets SIGTERM, and every shell must outlive its children. Subshells do not inherit
//! traps: one that starts a program either calls `reap` first, or starts it with `exec`.

use std::borrow::Cow;

/// `require` exits with 127 unless all of its arguments are installed.
const FUNCTIONS: &str = r#"reap() { trap 'trap "" TERM; wait; exit 124' TERM; }; reap; require() { for program; do command -v $program >/dev/null || { echo "$program: not found" >&2; exit 127; }; done; }; "#;

/// SIGKILL follows two seconds after the limit, so that a process in uninterruptible sleep does not hold the exec open.
pub(in crate::facts) fn command(seconds: u32, script: &str, arguments: &[&str]) -> Vec<String> {
    let (seconds, script) = (seconds.to_string(), [FUNCTIONS, script].concat());
    ["timeout", "-k", "2", &seconds, "sh", "-c", &script, "sh"]
        .iter()
        .chain(arguments)
        .map(|&it| it.to_owned())
        .collect()
}

/// The output of a script that ran to its end and read everything. Partial output would pass for a node that lacks something.
pub(in crate::facts) fn complete(output: &[u8]) -> Result<Cow<'_, str>, String> {
    let text = String::from_utf8_lossy(output);
    let is_complete = text.lines().any(|line| line == "end") && text.lines().all(|line| line != "unread");
    if is_complete { Ok(text) } else { Err("the output is incomplete".to_owned()) }
}
