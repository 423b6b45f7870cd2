//! The webhook that an error of the API server names.

use crate::check::ObjectRef;

/// A webhook by the name that the API server calls it in its messages; they do not name its configuration.
pub(crate) fn webhook_object(name: &str) -> ObjectRef {
    ObjectRef {
        api_version: "admissionregistration.k8s.io/v1".to_owned(),
        kind: "Webhook".to_owned(),
        namespace: String::new(),
        name: name.to_owned(),
        stable: None,
    }
}

/// The webhook that a message says could not be called.
pub(crate) fn failed_webhook(message: &str) -> Option<&str> {
    let (_, rest) = message.split_once("failed calling webhook \"")?;
    rest.split_once('"').map(|(name, _)| name)
}

/// `https://<service>.<namespace>.svc:443/…`, as the API server calls it; none for a webhook by URL.
pub fn service(message: &str) -> Option<(&str, &str)> {
    let (_, rest) = message.split_once("Post \"https://")?;
    let host = rest.split(['/', ':', '?', '"']).next()?;
    host.strip_suffix(".svc")?.split_once('.')
}
