//! Which lines of a log are marked as faults, and which as routine.

/// Whether a line of a log is marked as a fault, in the ways of klog, logrus, zap, Rook, Ceph and of programs that end.
pub(crate) fn is_fault(line: &str) -> bool {
    const MARKS: &[&str] = &[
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
    ];
    is_klog(line, b"EF") || MARKS.iter().any(|mark| line.contains(mark))
}

/// Whether a line is marked as the usual course of things, in the ways of klog, logrus, zap and Rook, and quotes no fault.
pub(crate) fn is_routine(line: &str) -> bool {
    const FAULTS: &[&str] = &["error", "fail", "cannot", "output:"];
    if FAULTS.iter().any(|word| line.contains(word)) {
        return false;
    }
    const MARKS: &[&str] =
        &[" I | ", " D | ", "level=info", "level=debug", "\"level\":\"info\"", "\"level\":\"debug\""];
    is_klog(line, b"I") || MARKS.iter().any(|mark| line.contains(mark))
}

/// `E0612 …`: a letter for how grave it is, and the day.
fn is_klog(line: &str, letters: &[u8]) -> bool {
    let start = line.as_bytes().get(..5);
    start.is_some_and(|start| letters.contains(&start[0]) && start[1..].iter().all(u8::is_ascii_digit))
}
