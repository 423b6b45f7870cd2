use super::api_server;
use crate::check;
use crate::check::Summary;
use crate::check::{Answered, Evidence, Finding, Remedy, Text};
use crate::facts::{Facts, Gap, Settled, Unknown, Why, both, kinds};
use crate::say;
use crate::shell::Command;

check! {
    /// # What it finds
    /// The API server cannot be reached, or rejects the credentials.
    ///
    /// # What it looks at
    /// The first two reads of every run: which kinds the API server serves, and the CephClusters. It fires when one of
    /// them gets no response, and reports the stage: name resolution, connection, TLS, authentication, timeout.
    ///
    /// # Why it matters
    /// Nothing else can be checked in that case. The report is about the path to the cluster, not about the cluster.
    ///
    /// # Confirm by hand
    /// `kubectl get --raw /readyz`, with the same kubeconfig and context.
    ///
    /// # Fix
    /// Depending on the stage: fix the server's address or DNS, the VPN and firewall, or the certificate authority, or
    /// log in again.
    ///
    /// # References
    /// Kubernetes: Tasks, "Troubleshooting kubectl".
    "ACC001" "api-unreachable" Access,
    needs: [Discovery, CephClusters],
    breaks: Api,
    about_sight: true,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (served, clusters) = match both(facts.installed(kinds::CEPH_CLUSTER).settled(), facts.ceph_clusters().settled())
    {
        // Discovery answered: Rook is not installed.
        Err(Gap::NotInstalled(_)) => return Ok(Answered::passed()),
        both => both?,
    };
    let lost: Vec<Unknown> = served.err().into_iter().chain(clusters.err()).collect();
    let (unreachable, other): (Vec<_>, Vec<_>) =
        lost.into_iter().partition(|unknown| matches!(unknown.why, Why::Unreachable(_) | Why::Timeout | Why::Deadline));
    // A refusal is an answer, and ACC002's; what a bundle does not hold says nothing of a server.
    let gaps = other.into_iter().filter(|unknown| !matches!(unknown.why, Why::Forbidden(_)));
    let findings = unreachable.first().map(|first| finding(first, &unreachable)).into_iter().collect();
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(first: &Unknown, all: &[Unknown]) -> Finding {
    let told = first.why.to_string();
    let (stage, fix) = stage(&told);
    let summary = Summary::quoting(say!("cannot read from the API server"), &stage);
    let remedy = Remedy::guided(fix).step(Command::reads(look(&told)));
    let mut evidence: Vec<Evidence> = all.iter().map(Evidence::unknown).collect();
    // Without discovery nothing else is queried, so both queries get the same result.
    evidence.dedup();
    Finding::critical(api_server(), summary, remedy).evidence(evidence)
}

/// Shows the fault at that stage, and later that it is resolved.
fn look(text: &str) -> &'static str {
    let text = text.trim_start_matches("unreachable: ");
    let any = |stages: &[&str]| stages.iter().any(|stage| text.starts_with(stage));
    match () {
        () if any(&["kubeconfig:"]) => "kubectl config get-contexts",
        () if any(&["credentials plugin:", "authentication:", "401"]) => "kubectl auth whoami",
        () => "kubectl cluster-info",
    }
}

/// The stage that failed. If no connection was made, the client names it, along with the server address and its own advice,
/// which is uninformative; otherwise the error message identifies it.
fn stage(text: &str) -> (Text, Text) {
    let named = text.strip_prefix("unreachable: ").and_then(|text| text.split_once(": "));
    match named {
        Some(("kubeconfig", told)) if told.contains("no current context") => {
            (say!("the kubeconfig has no current context"), say!("choose one with --context"))
        }
        Some(("kubeconfig", told)) if unusable(told).is_some() => (
            say!("the kubeconfig cannot be used: {}", unusable(told).unwrap_or_default()),
            say!("fix what the error names, such as --context, or the kubeconfig"),
        ),
        Some(("kubeconfig", _)) => (
            say!("there is no usable kubeconfig"),
            say!("specify one with --kubeconfig or KUBECONFIG, and see what kubectl reports"),
        ),
        Some(("credentials plugin", _)) => {
            (say!("the credentials plugin fails"), say!("log in again with the plugin's own tool"))
        }
        Some(("API", _)) => {
            (say!("the endpoint is not a Kubernetes API server"), say!("fix the server address in the kubeconfig"))
        }
        Some(("authentication", _)) => by_words("401"),
        Some(("TLS", _)) => by_words("tls"),
        Some(("connection", told)) => {
            let reason = told.split_once(": ").map_or(told, |(_, reason)| reason);
            by_words(reason.split("; ").next().unwrap_or(reason))
        }
        _ => by_words(text.trim_start_matches("unreachable: ")),
    }
}

/// The problem with an existing kubeconfig: `there is no context prod (it has lab)`.
fn unusable(told: &str) -> Option<&str> {
    told.strip_prefix("the kubeconfig cannot be used: ")?.split("; see what kubectl").next()
}

fn by_words(text: &str) -> (Text, Text) {
    let any = |words: &[&str]| words.iter().any(|word| text.to_lowercase().contains(word));
    if any(&["dns", "no such host", "failed to lookup", "name resolution"]) {
        (say!("its name does not resolve"), say!("fix the server address in the kubeconfig, or DNS"))
    } else if text.starts_with("401") || any(&["unauthorized", "credential", "exec plugin"]) {
        (say!("it rejects the credentials"), say!("log in again, or renew the client certificate or token"))
    } else if text.starts_with('5') || text.starts_with("429") {
        (
            say!("it returns an error"),
            say!("check the health of the API server, its etcd, and any proxy in front of it"),
        )
    } else if any(&["certificate", "x509", "tls", "handshake"]) {
        (say!("TLS fails"), say!("check the certificate authority in the kubeconfig and the clocks"))
    } else if any(&["refused", "no route", "network is unreachable", "reset"]) {
        (
            say!("the connection to it fails"),
            say!("check that the API server is running, and check VPN, firewall and proxy"),
        )
    } else {
        (
            say!("no response in time"),
            say!("check the API server load and the network, or allow more time with --timeout"),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::stage;

    #[test]
    fn stages_are_told_apart() {
        for (text, expected) in [
            ("unreachable: kubeconfig: no kubeconfig was found; name one", "there is no usable kubeconfig"),
            ("unreachable: dns error: failed to lookup address information", "its name does not resolve"),
            (
                "unreachable: kubeconfig: the kubeconfig cannot be used: there is no context prod (it has lab, old); see what kubectl makes of it: kubectl config get-contexts",
                "the kubeconfig cannot be used: there is no context prod (it has lab, old)",
            ),
            ("unreachable: invalid peer certificate: UnknownIssuer", "TLS fails"),
            ("unreachable: 401 Unauthorized", "it rejects the credentials"),
            ("unreachable: tcp connect error: Connection refused (os error 111)", "the connection to it fails"),
            ("unreachable: 503: apiserver not ready", "it returns an error"),
            ("no response in time", "no response in time"),
            (
                "unreachable: authentication: https://tls.example/ does not accept the credentials: 401: Unauthorized; renew the token or certificate of this user",
                "it rejects the credentials",
            ),
            (
                "unreachable: TLS: TLS with https://a/ failed: invalid peer certificate: Expired; compare it",
                "TLS fails",
            ),
            (
                "unreachable: connection: no connection to https://certificates.example:4010/: Connection refused; check VPN",
                "the connection to it fails",
            ),
            ("unreachable: connection: no connection to https://a/: 503: not ready; check VPN", "it returns an error"),
        ] {
            assert_eq!(stage(text).0.english(), expected, "{text}");
        }
    }
}
