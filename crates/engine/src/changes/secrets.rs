//! Whether a changed field may hold a secret. This is stricter than `redact`, which a capture's diagnosis must survive.

use serde_json::Value;

use crate::cluster::names::is_name;

/// The endings of fields that hold the name of a Secret.
const REFERENCES: [&str; 6] =
    ["secret-name", "secret-namespace", "Secret.name", "Secret.namespace", "ecretName", "KeyRef.name"];
/// All below these is about labels and taints.
const SELECTORS: [&str; 9] = [
    "nodeAffinity",
    "podAffinity",
    "podAntiAffinity",
    "tolerations",
    "Selector",
    "selector",
    "topologySpreadConstraints",
    "_AFFINITY",
    "_TOLERATIONS",
];

const HARMLESS: [&str; 4] = ["@sha256:", "keystone", "keyrotation", "keytype"];

pub(super) fn may_hold_secret(path: &str, value: &Value) -> bool {
    match value {
        Value::Null | Value::Bool(_) | Value::Number(_) => false,
        _ if path.split(['.', '[']).any(|key| SELECTORS.iter().any(|it| key.ends_with(it))) => false,
        Value::Array(items) => items.iter().any(|it| may_hold_secret(path, it)),
        Value::Object(fields) => fields.iter().any(|(key, it)| may_hold_secret(&format!("{path}.{key}"), it)),
        Value::String(name) if REFERENCES.iter().any(|it| path.ends_with(it)) && is_name(name) => false,
        Value::String(text) => {
            // The path of a webhook is its password.
            let is_webhook = path.contains("annotations") && text.contains("://");
            let text = HARMLESS.iter().fold(format!("{path} {text}").to_lowercase(), |text, it| text.replace(it, ""));
            is_webhook
                || ["pass", "secret", "token", "key", "@", " basic ", " bearer "].iter().any(|word| text.contains(word))
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_key_is_secret_unless_it_is_that_of_a_label() {
        let key = json!([{"key": "role"}]);
        assert!(!may_hold_secret("spec.placement.all", &json!({"tolerations": key, "nodeAffinity": {"terms": key}})));
        assert!(may_hold_secret("spec.users", &key));
        assert!(["Basic YQ==", "https://a/b"].iter().all(|it| may_hold_secret("spec.annotations.a", &json!(it))));
        assert!(may_hold_secret("env", &json!([{"name": "VAULT_TOKEN", "value": "a"}])));
        assert!(!may_hold_secret("image", &json!("ceph@sha256:ab")) && may_hold_secret("url", &json!("a:b@c")));
    }
}
