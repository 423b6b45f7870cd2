//! Logs, recognised by the timestamps that start their lines.

use std::sync::LazyLock;

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::TimeZone;
use regex::Regex;

/// How many of the following lines may lack a stamp: a stack, a message of several lines.
const BETWEEN: usize = 60;

/// How many lines of a log begin here. It ends before another output.
pub(super) fn read(lines: &[&str], is_output: impl Fn(&str) -> bool) -> Option<usize> {
    is_stamped(lines.first()?).then_some(())?;
    let (mut end, mut at) = (1, 1);
    while at < lines.len() && at - end < BETWEEN {
        if starts_prepare(lines[at]) || (starts_prepare(lines[0]) && lines[at].ends_with("ceph operator'")) {
            break;
        }
        if is_stamped(lines[at]) {
            end = at + 1;
        } else if is_output(lines[at]) {
            break;
        }
        at += 1;
    }
    // Include the last line's continuation.
    Some(
        end + lines[end..]
            .iter()
            .take(BETWEEN)
            .take_while(|line| !line.trim().is_empty() && !is_output(line) && !is_stamped(line))
            .count(),
    )
}

/// Rook, Ceph, klog, or `--timestamps`.
pub(super) fn is_stamped(line: &str) -> bool {
    let line = line.trim_start_matches("debug ");
    let klog = || {
        let bytes = line.as_bytes();
        line.starts_with(['I', 'W', 'E', 'F'])
            && bytes.get(1..5).is_some_and(|date| date.iter().all(u8::is_ascii_digit))
            && bytes.get(5) == Some(&b' ')
    };
    stamp(line).is_some() || klog()
}

/// The time that a line begins with. Rook and Ceph write UTC, as their images have no other zone.
pub(super) fn stamp(line: &str) -> Option<Timestamp> {
    let line = line.trim_start_matches("debug ");
    let first = line.split_whitespace().next().filter(|it| it.starts_with(|c: char| c.is_ascii_digit()))?;
    if first.contains('T') {
        let of_ceph = || Timestamp::strptime("%Y-%m-%dT%H:%M:%S%.f%z", first).ok();
        return first.parse().ok().or_else(of_ceph);
    }
    let (stamp, _) = line.split_at_checked(26).filter(|(_, rest)| rest.starts_with(' '))?;
    stamp.parse::<DateTime>().ok()?.to_zoned(TimeZone::UTC).ok().map(|at| at.timestamp())
}

/// The same for a journal too, whose lines have no year: such times can only be compared with each other.
pub(super) fn time_of(line: &str) -> Option<Timestamp> {
    stamp(line).or_else(|| {
        let time = DateTime::strptime("%Y %b %e %H:%M:%S", format!("2000 {}", line.get(..15)?)).ok()?;
        time.to_zoned(TimeZone::UTC).ok().map(|at| at.timestamp())
    })
}

/// Whether the first level in a line is debug. At that level a program also logs probes that are expected to fail.
pub(super) fn is_debug(line: &str) -> bool {
    #[expect(clippy::expect_used, reason = "the pattern is constant")]
    static LEVEL: LazyLock<Regex> = LazyLock::new(|| {
        let name = "(?i-u:debug|info|warn|warning|error|fatal|panic)";
        let forms = format!(
            r#" [DIWEC] \| |^[IWEF][0-9]{{4}} |(?:^| )level={name}|"level": ?"{name}"|\[{name} *\]|\t{name}\t"#
        );
        Regex::new(&format!(r"{forms}|(?i-u:\b(?:error|fatal)): ")).expect("a valid pattern")
    });
    LEVEL.find(line).is_some_and(|it| it.as_str() == " D | " || it.as_str().to_ascii_lowercase().contains("debug"))
}

fn starts_prepare(line: &str) -> bool {
    line.ends_with("ceph osd provision'")
}

/// Whether Rook's operator wrote this.
pub(super) fn is_of_operator(lines: &[&str]) -> bool {
    const SAYS: [&str; 5] = [
        " | ceph-cluster-controller:",
        " | ceph-spec:",
        " | clusterdisruption-",
        "ceph operator'",
        " | ceph-block-pool-controller:",
    ];
    // The prepare job of an OSD logs as `op-mon` and `op-osd` too.
    let is_prepare = lines.iter().any(|line| starts_prepare(line));
    lines.iter().any(|line| SAYS.iter().any(|words| line.contains(words)) || (!is_prepare && line.contains(" | op-")))
}

/// The name that Rook or the product gives the pods of the program that wrote this, if its lines show it.
pub(super) fn program(text: &str) -> Option<&'static str> {
    const MARKS: [(&str, &[&str]); 11] = [
        ("rook-ceph-osd-prepare", &[" | cephosd:", " | inventory:", "ceph_volume"]),
        ("rook-ceph-mon", &[" mon.a@", " mon.b@", " mon.c@", "(probing)", "(electing)", "(leader)", "(peon)"]),
        ("rook-ceph-osd", &["bluestore(", " bluefs ", " bdev(", "OSD:init", "ceph-osd", "-1 osd.", " 0 osd."]),
        ("rook-ceph-mds", &["mds.beacon", " mds.0.", "ceph-mds"]),
        ("rook-ceph-mgr", &["mgr[py]", " mgr load ", " mgr.server ", "ceph-mgr"]),
        ("rook-ceph-rgw", &["radosgw", " rgw main:", " beast: "]),
        ("csi-plugin", &["Req-ID:", "GRPC error", "GRPC call", " cephcsi.go:", " httpserver.go:", " liveness.go:"]),
        ("kube-ovn-cni", &["cni-server", "kube-ovn-cni"]),
        ("kube-ovn-controller", &["kube-ovn-controller", "ovn-nb"]),
        ("whereabouts", &["whereabouts"]),
        ("kube-multus", &["multus"]),
    ];
    let count = |marks: &[&str]| text.lines().take(200).filter(|line| marks.iter().any(|it| line.contains(it))).count();
    let counted = MARKS.iter().rev().map(|(program, marks)| (*program, count(marks)));
    counted.filter(|(_, count)| *count > 0).max_by_key(|(_, count)| *count).map(|(program, _)| program)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stamps_of_all_who_write_are_known() {
        for line in [
            "2024-07-09 07:50:30.120913 I | op-osd: x",
            "2025-08-25T20:08:25.319561542Z 2025-08-25 20:08:25.319561 I | rookcmd: x",
            "debug 2025-03-04T14:02:58.123+0000 7f2 -1 osd.0 x",
            "I0304 14:02:58.123456       1 main.go:1] x",
        ] {
            assert!(is_stamped(line), "{line}");
        }
        for line in ["2024-07-09", "In 2024 it failed", "INFO x", "", "I0304"] {
            assert!(!is_stamped(line), "{line}");
        }
        let log =
            ["2024-07-09 07:50:30.120913 I | op-osd: x", "  a stack", "2024-07-09 07:50:31.120913 I | y", "", "Bye"];
        assert_eq!((read(&log, |_| false), is_of_operator(&log)), (Some(3), true));
        assert_eq!(read(&[log[0], "  a stack", "", "Bye"], |_| false), Some(2));
        let start = |program| format!("I | rookcmd: starting Rook v1.5.4 with arguments '/rook/rook ceph {program}'");
        assert_eq!(["operator", "osd provision"].map(|it| is_of_operator(&[&start(it), log[0]])), [true, false]);
        let prepare = format!("2024-07-09 07:50:32.120913 {}", start("osd provision"));
        assert_eq!(read(&[log[0], &prepare, log[0]], |_| false), Some(1));
    }

    #[test]
    fn the_first_level_of_a_line_counts() {
        for line in
            ["10:00 D | exec: x E | y", r#"{"level":"debug"}"#, "[ceph_volume][DEBUG ] error: x", "a level=debug"]
        {
            assert!(is_debug(line), "{line}");
        }
        for line in
            ["10:00 E | op: x D | y", "failed: rook --log-level=debug", "Error: x [debug] y", "E0304 level=debug"]
        {
            assert!(!is_debug(line), "{line}");
        }
    }
}
