//! The subjects that an error of the operator names.

use super::Subject;
use crate::check::named;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::{Cluster, kinds};

/// How a Ceph command fails without a quorum, and how the operator reports a mon that is away.
const MONS: &[&str] = &[
    "timed out: exit status 1",
    "RADOS timed out",
    "monclient(hunting)",
    "exec timeout waiting for process",
    "failed to get mon quorum status",
    "signal: interrupt",
    "found in quorum",
    "out of quorum",
];
const CLUSTER: &[&str] = &["waiting for ceph monitors upgrade", "determine ceph version for the current cluster image"];

/// The resource or OBC that the operator was working on.
pub(crate) fn owner(error: &str) -> Option<Subject> {
    let key = |prefix: &str| after(error, prefix)?.split_once('/');
    if let Some((ns, name)) = ["error syncing ", "ObjectbucketClaim ", "ObjectBucketClaim "].into_iter().find_map(key) {
        // Rook may name its ObjectBucket.
        return Some(Subject::object(
            kinds::BUCKET_CLAIM,
            ns,
            name.strip_prefix(&format!("obc-{ns}-")).unwrap_or(name),
        ));
    }
    if let Some((ns, name)) = key("object store ").filter(|_| !error.contains("failed to reconcile ")) {
        return Some(Subject::object(kinds::OBJECT_STORE, ns, name));
    }
    let kind = after(error, "failed to reconcile ")?;
    key(&format!("{kind} ")).and_then(|(ns, name)| Subject::named(kind, ns, name)).filter(Subject::is_resource)
}

/// What it could not find, reach or use.
pub(crate) fn blamed(cluster: &Cluster, error: &str) -> Vec<Subject> {
    let has = |signs: &[&str]| signs.iter().any(|it| error.contains(it));
    let denied =
        after(error, "is forbidden: User ").and_then(|it| it.strip_prefix("system:serviceaccount:")?.split_once(':'));
    let missing =
        after(error, "error looking up service account ").and_then(|it| it.trim_end_matches(':').split_once('/'));
    let store = after(error, "://rook-ceph-rgw-")
        .and_then(|it| it.split('.').next())
        .filter(|_| has(&["dial tcp", "EOF", "Timeout"]));
    let subjects = [
        has(MONS).then(|| Subject::daemons("mon")),
        has(CLUSTER).then(|| Subject::object(kinds::CEPH_CLUSTER, &cluster.ns, &cluster.name)),
        has(&["operator is still initializing"])
            .then(|| Subject::object(kinds::DEPLOYMENT, &cluster.operator_ns, OPERATOR)),
        store.map(|it| Subject::daemon("rgw", format!("{it}-a"))),
        denied.or(missing).map(|(ns, name)| Subject::object(kinds::SERVICE_ACCOUNT, ns, name)),
    ];
    let absent = named::objects(error, missing.map_or(&cluster.ns, |(ns, _)| ns));
    subjects.into_iter().flatten().chain(absent.iter().filter_map(Subject::of_object)).collect()
}

/// The word after this text, without its quotation marks.
fn after<'e>(error: &'e str, text: &str) -> Option<&'e str> {
    const QUOTES: [char; 3] = ['\\', '"', '\''];
    error.split_once(text)?.1.trim_start_matches(QUOTES).split(|c| QUOTES.contains(&c) || c == ' ').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_spelling_names_its_owner() {
        let obc = Some(Subject::object(kinds::BUCKET_CLAIM, "shop", "photos"));
        assert_eq!(owner("error syncing 'shop/photos': denied"), obc);
        assert_eq!(owner(r#"failed to reconcile failed to list in ObjectbucketClaim "shop/obc-shop-photos": x"#), obc);
        assert_eq!(
            owner(r#"failed to reconcile CephBlockPool "a/b". x"#),
            Some(Subject::object(kinds::BLOCK_POOL, "a", "b"))
        );
        assert_eq!(owner("failed to reconcile cluster \"a\": x"), None);
    }
}
