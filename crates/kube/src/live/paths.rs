//! Paths and queries of requests.

/// Percent-encodes a path segment or a query value: names come from the cluster and must not change the path.
pub(super) fn encode(text: &str) -> String {
    let mut encoded = String::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte) {
            encoded.push(char::from(byte));
        } else {
            encoded.push_str(&format!("%{byte:02X}"));
        }
    }
    encoded
}

/// The query of a request: `?a=b&c=d` without the empty values.
pub(super) fn query(pairs: &[(&str, &str)]) -> String {
    let pairs = pairs.iter().filter(|(_, value)| !value.is_empty());
    let pairs: Vec<String> = pairs.map(|(name, value)| format!("{name}={}", encode(value))).collect();
    if pairs.is_empty() { String::new() } else { format!("?{}", pairs.join("&")) }
}

pub(super) fn non_empty(ns: &str) -> Option<&str> {
    (!ns.is_empty()).then_some(ns)
}

/// Whether a path leads to Secrets; a namespace or an object may be called so.
pub(super) fn is_secret(path: &str) -> bool {
    let segments: Vec<&str> = path.split('/').filter(|segment| !segment.is_empty()).collect();
    matches!(segments[..], ["api", _, "secrets", ..] | ["api", _, "namespaces", _, "secrets", ..])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_cannot_leave_their_path_segment() {
        assert_eq!(encode("rook-ceph-mon-a"), "rook-ceph-mon-a");
        assert_eq!(encode("../x?y=é"), "..%2Fx%3Fy%3D%C3%A9");
        assert_eq!(
            query(&[("limit", "500"), ("labelSelector", "app=x,!y"), ("continue", "")]),
            "?limit=500&labelSelector=app%3Dx%2C%21y"
        );
    }

    #[test]
    fn secrets_are_told_from_what_is_only_called_so() {
        for (path, expected) in [
            ("/api/v1/secrets", true),
            ("/api/v1/namespaces/rook-ceph/secrets", true),
            ("/api/v1//namespaces/rook-ceph/secrets/rook-ceph-mon", true),
            ("/api/v1/namespaces/secrets/pods", false),
            ("/api/v1/namespaces/secrets", false),
            ("/api/v1/namespaces/a/configmaps/secrets", false),
        ] {
            assert_eq!(is_secret(path), expected, "{path}");
        }
    }
}
