//! Which lines of a log are faults or routine, and which repeat each other.

use crate::signs::Signs;

/// Whether a line of a log is marked as a fault, in the ways of klog, logrus, zap, Rook, Ceph and of programs that end.
pub fn is_fault(line: &str) -> bool {
    static MARKS: Signs = Signs::new(&[
        " E | ",
        " C | ",
        "level=error",
        "level=fatal",
        "\"level\":\"error\"",
        "ERROR",
        "FATAL",
        "panic:",
        "Fatal",
        "fatal:",
        "Traceback",
        "Caught signal",
        "FAILED ceph_assert",
        "Error:",
        "error:",
        " -1 ",
    ]);
    is_klog(line, b"EF") || MARKS.are_in(line)
}

/// Whether a line is marked as the usual course of things, in the ways of klog, logrus, zap and Rook, and quotes no fault.
pub fn is_routine(line: &str) -> bool {
    static FAULTS: Signs = Signs::new(&["error", "fail", "cannot", "output:"]);
    if FAULTS.are_in(line) {
        return false;
    }
    static MARKS: Signs =
        Signs::new(&[" I | ", " D | ", "level=info", "level=debug", "\"level\":\"info\"", "\"level\":\"debug\""]);
    is_klog(line, b"I") || MARKS.are_in(line)
}

/// Stack traces and usage texts are indented, and a shell's trace begins with a plus.
pub fn is_error(line: &str) -> bool {
    static WORDS: Signs = Signs::new(&[
        "error",
        "errno",
        "err_no",
        "fail",
        "denied",
        "refused",
        "invalid",
        "unknown",
        "cannot",
        "unable",
        "not found",
        "no such",
        "timed out",
        "not defined",
    ]);
    is_fault(line)
        || (!line.starts_with([' ', '\t', '+']) && !is_routine(line) && WORDS.are_in(&line.to_ascii_lowercase()))
}

/// Without times, IDs and addresses. It is equal for the repeats of a message.
pub fn shape(line: &str) -> String {
    line.split_whitespace().filter(|word| !word.bytes().any(|it| it.is_ascii_digit())).collect()
}

/// `E0612 …`: a letter for how grave it is, and the day.
fn is_klog(line: &str, letters: &[u8]) -> bool {
    let start = line.as_bytes().get(..5);
    start.is_some_and(|start| letters.contains(&start[0]) && start[1..].iter().all(u8::is_ascii_digit))
}
