//! The part of a long message that says something.

use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde_json::Value;

/// Data dumped next to an error: runs of `Name:"value"` arguments, and JSON.
static DUMPS: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r#"(?:(?-u:\b\w+):"[^"]*"(?-u:[\s,]*)){3,}|\{"(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}"#).ok()
});

/// What tells a reader nothing: container IDs, UIDs, gRPC's wrapper, and the names of dumps.
static NOISE: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r#" \\?"[0-9a-f]{64}\\?"|\([0-9a-f-]{36}\)|rpc error: code = (?:Unknown|Internal) desc = | ?': StdinData: … *$"#).ok()
});

/// What follows an error: the further fields of a structured log line, a stack trace, the usage text of a Go program.
static TRAILER: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let fields = r#"( (?:err|error)="(?:[^"\\]|\\.)*")(?: [A-Za-z0-9_."-]+=.*)"#;
    Regex::new(&format!(r"{fields}|(?: goroutine [0-9]+ \[| Usage:| stack backtrace:).*")).ok()
});

/// The replacement of a dump. Some programs report their error inside the JSON.
fn error_in(dump: &str) -> String {
    let dump: Value = serde_json::from_str(dump).unwrap_or_default();
    let error = ["stderr", "error", "err", "msg"].iter().find_map(|key| dump[key].as_str().filter(|it| !it.is_empty()));
    format!(
        "… {}",
        error.unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ").replace(char::is_control, "")
    )
}

/// Limits a message to this many characters. A longer one loses its dumped data, IDs and trailer, then its start: errors are wrapped from
/// the outside in, so the reason is at the end.
pub fn telling(message: &str, at_most: usize) -> String {
    if message.chars().count() <= at_most {
        return message.to_owned();
    }
    let bare = DUMPS
        .as_ref()
        .map_or(message.into(), |dumps| dumps.replace_all(message, |dump: &Captures<'_>| error_in(&dump[0])));
    // A line that is JSON as a whole is no dump.
    let bare = if bare.trim_matches(['…', ' ']).is_empty() { message.into() } else { bare };
    let bare = NOISE.as_ref().map_or(bare.as_ref().into(), |noise| noise.replace_all(&bare, ""));
    let bare = TRAILER.as_ref().map_or(bare.as_ref().into(), |trailer| trailer.replace(&bare, "$1 …"));
    let left = bare.chars().count();
    if left <= at_most {
        return bare.into_owned();
    }
    let start = bare.char_indices().nth(left - at_most).map_or(0, |(at, _)| at);
    let end = &bare[start..];
    // It begins with a whole clause, if there is one in the first half of what is left.
    let clause = end.match_indices(": ").map(|(at, colon)| at + colon.len()).find(|at| *at <= end.len() / 2);
    let word = end.find(' ').map_or(0, |at| at + 1);
    format!("… {}", &end[clause.unwrap_or(word)..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reason_at_the_end_stays() {
        let sandbox = r#"Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "63a9": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): CNI request failed with status 400: 'ContainerID:"63a9ec0702" Netns:"/var/run/netns/cni-5670" IfName:"eth0" Args:"K8S_POD_NAME=a;K8S_POD_UID=5" Path:"" ERRORED: error adding container to network "public-net": no IP addresses available ': StdinData: {"capabilities":{"portMappings":true},"name":"multus"}"#;
        let told = telling(sandbox, 200);
        assert!(told.starts_with("… ") && told.contains("no IP addresses available"), "{told}");
        assert!(!told.contains("Netns") && !told.contains("portMappings"), "{told}");
        assert!(told.chars().count() <= 202);
        assert_eq!(telling("short", 200), "short");
        let line = r#"{"level":"warn","msg":"leader is overloaded likely from slow disk","to":"5a1c"}"#;
        assert!(telling(line, 60).contains("slow disk"));
    }

    #[test]
    fn what_follows_the_error_goes_before_it() {
        let fields = r#" controller="driver" controllerGroup="csi.ceph.io" Driver="rook-ceph/rbd" reconcileID="1""#;
        for message in [
            format!(r#""Reconciler error" err="failed to update: \"a\" is immutable"{fields}"#),
            format!("panic: field is immutable goroutine 1 [running]: {}", "main.run() /src/main.go:10 ".repeat(9)),
            format!("Error: flag is immutable Usage: {}", "--flag string  what it does ".repeat(9)),
        ] {
            assert!(telling(&message, 50).contains("is immutable"), "{message}");
        }
    }

    #[test]
    fn argparse_prints_its_error_after_the_usage() {
        let usage = "[--data DATA] ".repeat(9);
        let message = format!("failed: usage: ceph-volume {usage}ceph-volume: error: unrecognized arguments: --bogus");
        assert!(telling(&message, 50).ends_with("unrecognized arguments: --bogus"));
    }

    #[test]
    fn ids_go_before_any_clause() {
        let message =
            format!("no network for sandbox \"{}\": rpc error: code = Unknown desc = no plugin", "a1".repeat(32));
        assert_eq!(telling(&message, 40), "no network for sandbox: no plugin");
    }

    #[test]
    fn text_without_words_is_cut_anywhere() {
        assert_eq!(telling(&"é".repeat(50), 10), format!("… {}", "é".repeat(10)));
    }
}
