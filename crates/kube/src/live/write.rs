//! Changes: the one way by which anything reaches the cluster. Only `fix::apply` calls it, and
//! `publish` for objects of its own.
//!
//! Each change names what it expects, so that a second try, or a race with another writer, does no harm: a deletion
//! the UID, a patch the version.

use std::fmt;

use http::{Method, StatusCode};
use serde_json::{Value, json};

use super::Live;
use super::api::{Failure, PLAIN, Post, is_webhook};
use super::ceph_exec::JSON;
use super::paths::non_empty;
use crate::facts::{Kind, Why, kinds, redact};

/// One change.
#[derive(Clone, Debug)]
pub enum Write<'w> {
    /// JSON Patch (RFC 6902).
    Patch {
        kind: Kind,
        ns: &'w str,
        name: &'w str,
        operations: &'w Value,
    },
    Delete {
        kind: Kind,
        ns: &'w str,
        name: &'w str,
        uid: &'w str,
        /// Only as it was in this version; empty for any.
        version: &'w str,
    },
    Evict {
        ns: &'w str,
        pod: &'w str,
        uid: &'w str,
    },
    Create {
        kind: Kind,
        ns: &'w str,
        object: &'w Value,
    },
    /// Puts a whole object in the place of the version that it names.
    Replace {
        kind: Kind,
        ns: &'w str,
        name: &'w str,
        object: &'w Value,
    },
}

/// Why a change was not made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Written {
    /// The object is not what was expected any more.
    Conflict(String),
    /// There is no such object.
    Gone,
    /// A disruption budget does not allow it now.
    Budget(String),
    /// The server read and rejected it: it violates a policy, a webhook or the object's schema.
    Denied(String),
    Refused(Why),
}

impl fmt::Display for Written {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Conflict(text) => write!(f, "it changed meanwhile: {text}"),
            Self::Gone => write!(f, "it is gone"),
            Self::Budget(text) => write!(f, "{text}"),
            Self::Denied(text) => write!(f, "the server refuses it: {text}"),
            Self::Refused(why) => write!(f, "{why}"),
        }
    }
}

/// Permission for a change: `delete pods in kube-system`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Permission {
    pub verb: &'static str,
    pub group: String,
    pub plural: String,
    /// `eviction`, `exec`, or nothing.
    pub part: &'static str,
    pub ns: String,
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let dot = if self.group.is_empty() { "" } else { "." };
        let slash = if self.part.is_empty() { "" } else { "/" };
        write!(f, "{} {}{slash}{}{dot}{}", self.verb, self.plural, self.part, self.group)?;
        if self.ns.is_empty() { Ok(()) } else { write!(f, " in {}", self.ns) }
    }
}

impl Live {
    /// Applies a change, or with `dry_run` only has the server validate it. Returns the server's result.
    pub async fn write(&self, change: &Write<'_>, dry_run: bool) -> Result<Value, Written> {
        // A deletion that carries options is read from them alone: the query would be ignored, and the object gone.
        let stages: &[&str] = if dry_run { &["All"] } else { &[] };
        let options = |uid: &str| json!({"preconditions": {"uid": uid}, "dryRun": stages});
        let (method, path, content, body) = match change {
            Write::Patch { kind, ns, name, operations } => {
                let path = self.path_of(*kind, ns, name).await;
                (Method::PATCH, path, "application/json-patch+json", (*operations).clone())
            }
            Write::Delete { kind, ns, name, uid, version } => {
                let mut body = options(uid);
                if !version.is_empty() {
                    body["preconditions"]["resourceVersion"] = (*version).into();
                }
                // By default a Job leaves its pods behind.
                if *kind == kinds::JOB {
                    body["propagationPolicy"] = "Background".into();
                }
                (body["apiVersion"], body["kind"]) = ("v1".into(), "DeleteOptions".into());
                (Method::DELETE, self.path_of(*kind, ns, name).await, PLAIN, body)
            }
            Write::Evict { ns, pod, uid } => {
                let path = format!("{}/eviction", self.path_of(kinds::POD, ns, pod).await);
                let body = json!({"apiVersion": "policy/v1", "kind": "Eviction",
                    "metadata": {"name": pod, "namespace": ns}, "deleteOptions": options(uid)});
                (Method::POST, path, PLAIN, body)
            }
            Write::Create { kind, ns, object } => {
                (Method::POST, self.path(*kind, non_empty(ns)).await, PLAIN, (*object).clone())
            }
            Write::Replace { kind, ns, name, object } => {
                (Method::PUT, self.path_of(*kind, ns, name).await, PLAIN, (*object).clone())
            }
        };
        let dry = if dry_run { "&dryRun=All" } else { "" };
        let path = format!("{path}?fieldManager=kubectl-rookdoctor{dry}");
        let send = Post { method, path: &path, content, body: &body, limit: self.limits.list };
        let answer = self.api.send(&send).await.map_err(|failure| written(failure, change))?;
        serde_json::from_slice(&answer).map_err(|error| Written::Refused(Why::Malformed(error.to_string())))
    }

    /// Runs a Ceph command that changes something. What it printed is of no use to anyone.
    pub async fn change_ceph(&self, ns: &str, words: &[&str]) -> Result<(), Why> {
        self.run_ceph(ns, words, JSON, false).await?.succeeded().map(drop)
    }

    /// Whether the user may do this; with the server's reason if not.
    pub async fn may(&self, permission: &Permission) -> Result<Result<(), String>, Why> {
        let Permission { verb, group, plural, part, ns } = permission;
        let review = json!({"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": {
            "resourceAttributes": {"verb": verb, "group": group, "resource": plural, "subresource": part,
                "namespace": ns}}});
        let answer = self.review("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", &review).await?;
        if answer["status"]["allowed"] == true {
            return Ok(Ok(()));
        }
        Ok(Err(redact::keys(answer["status"]["reason"].as_str().unwrap_or_default())))
    }

    /// The user's name according to the server; `None` if not reported (before Kubernetes 1.28).
    pub async fn user(&self) -> Option<String> {
        let review = json!({"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"});
        let answer = self.review("/apis/authentication.k8s.io/v1/selfsubjectreviews", &review).await.ok()?;
        answer["status"]["userInfo"]["username"].as_str().map(str::to_owned)
    }

    /// A question in the form of a creation; nothing is kept.
    async fn review(&self, path: &str, body: &Value) -> Result<Value, Why> {
        let send = Post { method: Method::POST, path, content: PLAIN, body, limit: self.limits.small };
        let answer = self.api.send(&send).await.map_err(Failure::why)?;
        serde_json::from_slice(&answer).map_err(|error| Why::Malformed(error.to_string()))
    }
}

/// Only another UID, another version or a failed `test` of a patch means that the object is not what was expected.
/// The server gives its refusals by policies and schemas the same status as a failed `test`, but says what they are about.
fn written(failure: Failure, write: &Write<'_>) -> Written {
    let Failure::Refused { status, reason, message, details, .. } = &failure else {
        return Written::Refused(failure.why());
    };
    let told = || message.clone();
    let nameless = details["name"].is_null() && details["causes"].is_null();
    match (*status, write) {
        (StatusCode::TOO_MANY_REQUESTS, Write::Evict { .. }) => Written::Budget(told()),
        _ if is_webhook(message) => Written::Denied(told()),
        (StatusCode::CONFLICT, _) => Written::Conflict(told()),
        (StatusCode::UNPROCESSABLE_ENTITY, Write::Patch { .. }) if nameless => Written::Conflict(told()),
        (StatusCode::NOT_FOUND, Write::Create { .. }) => Written::Denied(told()),
        (StatusCode::NOT_FOUND, _) if reason == "NotFound" => Written::Gone,
        (StatusCode::BAD_REQUEST | StatusCode::UNPROCESSABLE_ENTITY | StatusCode::PAYLOAD_TOO_LARGE, _) => {
            Written::Denied(told())
        }
        _ => Written::Refused(failure.why()),
    }
}
