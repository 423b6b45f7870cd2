//! Other programs that tests run. A test is skipped without them, except in `.ci/run`.

use std::io::Write;
use std::process::{Command, Stdio};

const REQUIRED: &str = "ROOKDOCTOR_TEST_NEEDS_PROGRAMS";

/// Ends the test unless all these programs are in `PATH`.
macro_rules! needs {
    ($($program:literal),+) => {
        if $crate::programs::is_missing(&[$($program),+]) {
            return;
        }
    };
}

/// Whether one of the programs is not in `PATH`. Then it reports the test as skipped.
pub fn is_missing(programs: &[&str]) -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let is_installed = |program: &str| std::env::split_paths(&path).any(|directory| directory.join(program).is_file());
    programs.iter().find(|program| !is_installed(program)).inspect(|program| skip(program)).is_some()
}

pub fn skip(missing: &str) {
    assert!(std::env::var_os(REQUIRED).is_none(), "{missing} is not installed, and {REQUIRED} is set");
    let line = format!("skipped: {} needs {missing}\n", std::thread::current().name().unwrap_or("a test"));
    // The test harness would capture eprintln!.
    std::io::stderr().write_all(line.as_bytes()).unwrap();
}

/// Sends a signal such as `-INT`, with the shell's own `kill`. Returns whether the process still existed.
pub fn kill(signal: &str, pid: u32) -> bool {
    Command::new("/bin/sh").args(["-c", &format!("kill {signal} {pid}")]).status().unwrap().success()
}

/// SARIF as the parser of `crates/readers` keeps it, if that is in `PATH`; otherwise as it is.
pub fn sarif(text: &str) -> serde_json::Value {
    if is_missing(&["read-sarif"]) {
        return serde_json::from_str(text).unwrap();
    }
    let mut child = Command::new("read-sarif").stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
    child.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{text}");
    serde_json::from_slice(&output.stdout).unwrap()
}
