//! One change, applied so that repeating it or racing another writer is harmless.

use std::time::Duration;

use serde_json::{Value, json};

use crate::facts::live::{Live, Write, Written};
use crate::facts::{Answer, Fact, Kind, Source, Why, kinds};
use crate::fix::planner::object::{CREATED, is_request, is_unbound};
use crate::fix::{Act, Object};

/// The result of a change.
pub(super) enum Change {
    Made,
    /// It was as wanted before.
    Already,
    /// A disruption budget does not allow it now.
    Withheld(String),
}

/// An object may be written by others between our reading and our writing; then it is read again.
const TRIES: u32 = 3;
/// After a request without an answer: the server, or the way to it, may be back then.
const PAUSE: Duration = Duration::from_secs(2);

/// Seconds for a controller to remove its finalizer.
const FINALIZED_WITHIN: u32 = 30;

/// Makes the change, or with `dry_run` has the server check it only.
pub(super) async fn change(live: &Live, act: &Act, dry_run: bool) -> Result<Change, String> {
    match act {
        Act::Patch { object, before, after } => patch(live, object, before, after, dry_run).await,
        Act::Delete { object, .. } if is_request(&object.kind) => delete_unbound(live, object, dry_run).await,
        Act::Delete { object, saved: Some(_) } if object.uid.is_empty() => delete_created(live, object, dry_run).await,
        Act::Delete { object, .. } => {
            let (kind, Object { namespace: ns, name, uid, .. }) = (known(object)?, object);
            take_away(live, object, &Write::Delete { kind, ns, name, uid, version: "" }, dry_run).await
        }
        Act::Evict { object } => {
            known(object)?;
            let Object { namespace: ns, name, uid, .. } = object;
            take_away(live, object, &Write::Evict { ns, pod: name, uid }, dry_run).await
        }
        Act::Create { object, whole } => create(live, object, whole, dry_run).await,
        Act::Ceph { .. } | Act::Wait { .. } => Err("this step changes no object".into()),
    }
}

/// Without its UID another object of the same name could be taken for it.
fn known(object: &Object) -> Result<Kind, String> {
    if object.uid.is_empty() {
        return Err(format!("the UID of {object} is not known"));
    }
    kind_of(object)
}

fn kind_of(object: &Object) -> Result<Kind, String> {
    object.known().ok_or_else(|| format!("this version does not know the resource {}", object.resource))
}

/// Deletes an object that a fix has created. Its UID was not known when the plan was made.
async fn delete_created(live: &Live, object: &Object, dry_run: bool) -> Result<Change, String> {
    let kind = kind_of(object)?;
    let Some(current) = read(live, kind, object).await? else { return Ok(Change::Already) };
    if current["metadata"]["annotations"][CREATED].is_null() {
        return Err(format!("{object} was recreated since it was read: nothing was changed"));
    }
    let object = &Object::of(kind, &current);
    let delete = Write::Delete { kind, ns: &object.namespace, name: &object.name, uid: &object.uid, version: "" };
    take_away(live, object, &delete, dry_run).await
}

/// The server refuses the deletion if the PVC has changed since it was seen to be Pending.
async fn delete_unbound(live: &Live, object: &Object, dry_run: bool) -> Result<Change, String> {
    let (kind, Object { namespace: ns, name, uid, .. }) = (known(object)?, object);
    let Some(current) = read(live, kind, object).await? else { return Ok(Change::Already) };
    let version = current["metadata"]["resourceVersion"].as_str().unwrap_or_default();
    if current["metadata"]["uid"] != **uid || !is_unbound(kind, &current) || version.is_empty() {
        return Err(format!(
            "{object} is no longer the Pending {} that was read: nothing was changed",
            if kind == kinds::CLAIM { "PVC" } else { "OBC" }
        ));
    }
    take_away(live, object, &Write::Delete { kind, ns, name, uid, version }, dry_run).await
}

/// A request with no response may or may not have been applied; the UID makes it safe to retry.
async fn take_away(live: &Live, object: &Object, write: &Write<'_>, dry_run: bool) -> Result<Change, String> {
    let mut written = live.write(write, dry_run).await;
    for _ in 1..TRIES {
        let Err(Written::Refused(Why::Timeout | Why::Unreachable(_))) = written else { break };
        tokio::time::sleep(PAUSE).await;
        written = live.write(write, dry_run).await;
    }
    match written {
        Ok(_) => Ok(Change::Made),
        Err(Written::Gone) => Ok(Change::Already),
        // Another object under the same name means that ours is gone, too.
        Err(why @ Written::Conflict(_)) => match read(live, known(object)?, object).await? {
            Some(there) if there["metadata"]["uid"] == object.uid.as_str() => Err(why.to_string()),
            _ => Ok(Change::Already),
        },
        Err(Written::Budget(why)) => Ok(Change::Withheld(why)),
        Err(why) => Err(why.to_string()),
    }
}

async fn read(live: &Live, kind: Kind, object: &Object) -> Result<Option<Value>, String> {
    let fact = Fact::Whole { kind, ns: object.namespace.clone(), name: object.name.clone() };
    match live.fetch(&fact).await.map(|reading| reading.answer) {
        Ok(Answer::Objects(objects)) => Ok(objects.into_iter().next()),
        Ok(_) => Err(format!("{object} was not answered as an object")),
        Err(why) => Err(format!("{object}: {why}")),
    }
}

async fn patch(live: &Live, object: &Object, before: &Value, after: &Value, dry_run: bool) -> Result<Change, String> {
    let kind = known(object)?;
    let mut last = String::new();
    for _ in 0..TRIES {
        let Some(current) = read(live, kind, object).await? else { return Err(format!("{object} is gone")) };
        if current["metadata"]["uid"] != object.uid.as_str() {
            return Err(format!("{object} was recreated since it was read: nothing was changed"));
        }
        let operations = json_patch::diff(before, after);
        if holds(&current, &operations, after) {
            return Ok(Change::Already);
        }
        if !holds(&current, &operations, before) {
            return Err(format!("{object} was changed by someone else since it was read: nothing was changed"));
        }
        let mut guarded = vec![
            json!({"op": "test", "path": "/metadata/uid", "value": object.uid}),
            json!({"op": "test", "path": "/metadata/resourceVersion", "value": current["metadata"]["resourceVersion"]}),
        ];
        let operations = serde_json::to_value(&operations).map_err(|error| error.to_string())?;
        guarded.extend(operations.as_array().into_iter().flatten().cloned());
        let (ns, name, operations) = (&object.namespace, &object.name, Value::from(guarded));
        match live.write(&Write::Patch { kind, ns, name, operations: &operations }, dry_run).await {
            Ok(_) => return Ok(Change::Made),
            Err(why @ Written::Conflict(_)) => last = why.to_string(),
            Err(Written::Refused(why @ (Why::Timeout | Why::Unreachable(_)))) => {
                last = why.to_string();
                tokio::time::sleep(PAUSE).await;
            }
            Err(why) => return Err(why.to_string()),
        }
    }
    Err(last)
}

/// Whether the object has, wherever the operations touch it, what the other has there. Within a list the whole list
/// counts: an index means nothing once an element was added before it.
fn holds(current: &Value, operations: &json_patch::Patch, other: &Value) -> bool {
    operations.iter().all(|operation| {
        let path = operation.path().to_string();
        let place = outermost_list(&path, other).unwrap_or(&path);
        current.pointer(place) == other.pointer(place)
    })
}

fn outermost_list<'p>(path: &'p str, within: &Value) -> Option<&'p str> {
    let ends = path.match_indices('/').map(|(at, _)| at).skip(1);
    ends.map(|end| &path[..end]).find(|prefix| within.pointer(prefix).is_some_and(Value::is_array))
}

async fn create(live: &Live, object: &Object, whole: &Value, dry_run: bool) -> Result<Change, String> {
    let kind = kind_of(object)?;
    let mut polls = 0..FINALIZED_WITHIN;
    while let Some(there) = read(live, kind, object).await? {
        if there["metadata"]["deletionTimestamp"].is_null() {
            return Ok(Change::Already);
        }
        polls.next().ok_or_else(|| format!("{object} is still Terminating"))?;
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    let mut fresh = whole.clone();
    if let Some(fields) = fresh.as_object_mut() {
        fields.remove("status");
    }
    if let Some(metadata) = fresh["metadata"].as_object_mut() {
        for of_the_server in ["uid", "resourceVersion", "creationTimestamp", "generation", "managedFields", "selfLink"]
        {
            metadata.remove(of_the_server);
        }
    }
    let create = Write::Create { kind, ns: &object.namespace, object: &fresh };
    live.write(&create, dry_run).await.map(|_| Change::Made).map_err(|why| why.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_others_wrote_elsewhere_does_not_matter() {
        let before = json!({"metadata": {"labels": {"a": "1"}}, "spec": {"list": [{"x": 1}, {"x": 2}], "n": 1}});
        let after = json!({"metadata": {"labels": {}}, "spec": {"list": [{"x": 1}, {"x": 3}], "n": 1}});
        let operations = json_patch::diff(&before, &after);
        let changed = |pointer: &str, value: Value| {
            let mut object = before.clone();
            *object.pointer_mut(pointer).unwrap() = value;
            object
        };
        assert!(holds(&before, &operations, &before) && !holds(&before, &operations, &after));
        assert!(holds(&after, &operations, &after) && !holds(&after, &operations, &before));
        assert!(holds(&changed("/spec/n", json!(9)), &operations, &before));
        assert!(!holds(&changed("/metadata/labels/a", json!("2")), &operations, &before));
        assert!(!holds(&changed("/spec/list", json!([{"x": 0}, {"x": 1}, {"x": 2}])), &operations, &before));
    }
}
