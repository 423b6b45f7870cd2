//! The error with which a prepare job has given up.

use crate::facts::{Log, LogLine};

const GIVES_UP: &str = " C | rookcmd: ";

/// The lines of its last message, which has the output of the command that has failed.
fn last_message(log: &Log) -> Option<&[LogLine]> {
    log.lines.iter().rposition(|it| it.text.contains(GIVES_UP)).map(|at| &log.lines[at..])
}

/// The program that ceph-volume ran last, and its output. A traceback and the rollback come after it.
fn last_run(log: &Log) -> Option<&[LogLine]> {
    let is_after = |it: &LogLine| ["Traceback ", "will rollback changes"].iter().any(|text| it.text.contains(text));
    let output = last_message(log)?.split(is_after).next()?;
    output.iter().rposition(|it| it.text.contains("Running command: ")).map(|at| &output[at..])
}

pub(crate) fn last_command(log: &Log) -> Option<&str> {
    Some(&last_run(log)?.first()?.text)
}

/// Whether it has not got the key with which it creates ids.
pub(crate) fn lacks_bootstrap_key(log: &Log) -> bool {
    last_message(log).and_then(<[_]>::first).is_some_and(|it| it.text.contains("failed to generate osd keyring"))
}

/// The error of that program.
pub(crate) fn of_command(log: &Log) -> Option<(&str, &LogLine)> {
    let mut errors = last_run(log)?.iter().filter_map(|line| Some((line.text.split_once("stderr: ")?.1.trim(), line)));
    errors.rfind(|(text, _)| text.to_lowercase().contains("error"))
}

/// The end of its chain of errors.
pub(crate) fn last(log: &Log) -> Option<(&str, &LogLine)> {
    let [first, rest @ ..] = last_message(log)? else { return None };
    let is_exception = |it: &&LogLine| it.text.split_once(": ").is_some_and(|(name, _)| name.ends_with("Error"));
    if let Some(exception) = rest.iter().rfind(is_exception) {
        return Some((exception.text.trim(), exception));
    }
    let words = first.text.split_once(GIVES_UP)?.1;
    // If it gives only an exit status, the command logged the reason earlier.
    let is_bare = words.rsplit(": ").next().is_some_and(|end| end.starts_with("exit status "));
    let logged = log.lines.iter().rev().find_map(|line| Some(line.text.split_once("error: ")?.1));
    Some((logged.filter(|_| is_bare).unwrap_or(words), first))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAILED: &str =
        "2027-01-02 23:22:29.247970 C | rookcmd: failed to run ceph-volume raw command. Running command: ceph-authtool";

    fn log(lines: &[&str]) -> Log {
        Log { lines: lines.iter().map(|text| LogLine { at: None, text: (*text).to_owned() }).collect() }
    }

    #[test]
    fn error_is_that_of_the_last_command_before_the_rollback() {
        let log = log(&[
            FAILED,
            " stderr: error reading label, ignored",
            "Running command: ceph-osd --mkfs -i 3",
            " stderr: ** ERROR: error creating empty object store: (5) Input/output error",
            "--> Was unable to complete a new OSD, will rollback changes",
            "Running command: ceph osd purge-new osd.3",
            " stderr: Error EPERM: no",
            "RuntimeError: Command failed with exit code 250",
        ]);
        assert_eq!(of_command(&log).unwrap().0, "** ERROR: error creating empty object store: (5) Input/output error");
    }

    #[test]
    fn error_of_an_earlier_command_is_not_the_cause() {
        let log = log(&[
            FAILED,
            " stderr: error reading label, ignored",
            "Running command: lvcreate",
            "Traceback (most recent call last):",
            "  File \"raw.py\", line 101, in prepare",
            "RuntimeError: Unable to find any LV",
        ]);
        assert!(of_command(&log).is_none());
        assert_eq!(last(&log).unwrap().0, "RuntimeError: Unable to find any LV");
    }
}
