//! Where the texts of a bundle lie, and how much of a log is read.

use super::tree::LOG_BYTES;

/// Number of log lines a diagnosis reads.
pub const LOG_LINES: usize = 2000;

/// The directory of the logs of a container.
pub fn log_path(ns: &str, pod: &str, container: &str) -> String {
    format!("namespaces/{ns}/pods/{pod}/{container}/{container}/logs")
}

/// Path prefix of the files that hold an admin socket command's output.
pub fn socket_path(ns: &str, pod: &str, container: &str, daemon: &str, command: &str) -> String {
    if let Some((_, name)) = super::query::command(command, daemon) {
        return super::inspect::path(ns, pod, container, &name);
    }
    let line = format!("ceph --admin-daemon /run/ceph/ceph-{daemon}.asok {command}");
    format!("rookdoctor/exec/{ns}/{pod}/{container}/{}", file_name(&line))
}

/// A command line as the name of its file.
pub fn file_name(line: &str) -> String {
    line.replace([' ', '/'], "_")
}

/// As much of a log as is read of a live one.
pub fn end_of_log(log: &[u8]) -> &[u8] {
    let skipped = log.len().saturating_sub(LOG_BYTES);
    let mut log = &log[skipped..];
    if skipped > 0 {
        // The first line has lost its beginning.
        log = log.iter().position(|&byte| byte == b'\n').map_or(&[], |end| &log[end + 1..]);
    }
    let lines = log.strip_suffix(b"\n").unwrap_or(log);
    let ends = lines.iter().enumerate().rev().filter(|(_, byte)| **byte == b'\n');
    ends.map(|(at, _)| at).nth(LOG_LINES - 1).map_or(log, |at| &log[at + 1..])
}
