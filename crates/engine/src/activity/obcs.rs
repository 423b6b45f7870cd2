//! Errors of the operator about an OBC. Its provisioner backs off for minutes, and logs neither a success nor an Event.

use jiff::Timestamp;

use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::object_bucket::BucketClaim;

/// What has become of the OBC that an error names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ObcState {
    /// It was deleted, or bound after the error.
    Resolved,
    /// It is not Bound yet.
    Pending,
    /// The error is about its deletion, or came after it was bound.
    Failing,
}

/// `None` if the error names no OBC, or if the list of OBCs is unknown or incomplete.
pub(crate) fn obc_state(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<Option<ObcState>, Gap> {
    let Some(key) = named(error) else { return Ok(None) };
    let facts = facts.fresh();
    let obcs = optional(facts.list::<BucketClaim>(None, Select::all()))?;
    Ok(obcs.filter(|_| facts.flaws().is_empty()).map(|obcs| state(key, at, obcs)))
}

/// Namespace and name in `error syncing 'shop/photos'` or `ObjectbucketClaim "shop/obc-shop-photos"`.
fn named(error: &str) -> Option<(&str, &str)> {
    let prefixes = ["error syncing '", "ObjectbucketClaim \"", "ObjectBucketClaim \""];
    let (_, rest) = prefixes.iter().find_map(|prefix| error.split_once(prefix))?;
    rest.split_once(['\'', '"'])?.0.split_once('/')
}

fn state((ns, name): (&str, &str), at: Timestamp, obcs: &[BucketClaim]) -> ObcState {
    // Rook may name its ObjectBucket.
    let names = [name, name.strip_prefix(&format!("obc-{ns}-")).unwrap_or(name)];
    let Some(obc) = obcs.iter().find(|it| it.metadata.namespace == ns && names.contains(&it.metadata.name.as_str()))
    else {
        return ObcState::Resolved;
    };
    // `managedFields` has whole seconds.
    let bound = obc.metadata.written_by(&["f:status"]).and_then(|it| it.time).map(|it| it.as_second());
    match obc.status.phase.as_str() {
        _ if obc.metadata.deletion_timestamp.is_some() => ObcState::Failing,
        "Bound" if bound >= Some(at.as_second()) => ObcState::Resolved,
        "Bound" => ObcState::Failing,
        _ => ObcState::Pending,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_about_an_obc_counts_after_it_was_bound_or_while_it_is_deleted() {
        const BOUND: &str = "2026-01-01T00:10:00Z";
        let obc = |phase: &str, deleted: Option<&str>| -> BucketClaim {
            let managed = serde_json::json!([{"time": BOUND, "fieldsV1": {"f:status": {}}}]);
            let metadata = serde_json::json!({
                "namespace": "apps", "name": "photos", "deletionTimestamp": deleted, "managedFields": managed,
            });
            serde_json::from_value(serde_json::json!({"metadata": metadata, "status": {"phase": phase}})).unwrap()
        };
        let [before, after] = ["2026-01-01T00:09:00Z", "2026-01-01T00:11:00Z"].map(|it| it.parse().unwrap());
        for error in ["error syncing 'apps/photos': refused", r#"in ObjectbucketClaim "apps/obc-apps-photos": refused"#]
        {
            let key = named(error).unwrap();
            assert_eq!(state(key, after, &[]), ObcState::Resolved);
            assert_eq!(state(key, after, &[obc("Pending", None)]), ObcState::Pending);
            assert_eq!(state(key, before, &[obc("Bound", None)]), ObcState::Resolved);
            assert_eq!(state(key, after, &[obc("Bound", None)]), ObcState::Failing);
            assert_eq!(state(key, before, &[obc("Pending", Some(BOUND))]), ObcState::Failing);
        }
        assert_eq!(named("connection refused"), None);
    }
}
