//! Changes to the files of a bundle.

use rookdoctor_facts::facts::archive::Tree;
use serde_json::Value;

/// Edits the objects of a file that have this name; the closure says whether an object stays.
pub fn edit(tree: &mut Tree, path: &str, name: &str, mut edit: impl FnMut(&mut Value) -> bool) -> Result<(), String> {
    let file = tree.file(path).ok_or_else(|| format!("the base has no file {path}"))?;
    let mut objects = file.objects()?;
    let mut touched = 0;
    objects.retain_mut(|object| {
        let it = object.pointer("/metadata/name").and_then(Value::as_str).is_some_and(|it| matches(name, it));
        touched += usize::from(it);
        !it || edit(object)
    });
    if touched == 0 {
        return Err(format!("no object {name} in {path}"));
    }
    put_list(tree, path, objects);
    Ok(())
}

/// The files of all namespaces that end so.
pub fn everywhere(tree: &Tree, end: &str) -> Vec<String> {
    tree.below("namespaces/").map(|(path, _)| path.to_owned()).filter(|path| path.ends_with(end)).collect()
}

/// A trailing `*` matches any suffix.
pub fn matches(pattern: &str, name: &str) -> bool {
    match pattern.strip_suffix('*') {
        Some(prefix) => name.starts_with(prefix),
        None => name == pattern,
    }
}

/// Adds objects to a file.
pub fn add(tree: &mut Tree, path: &str, objects: &[Value]) -> Result<(), String> {
    let before = tree.file(path).map(|file| file.objects()).transpose()?.unwrap_or_default();
    put_list(tree, path, before.into_iter().chain(objects.iter().cloned()).collect());
    Ok(())
}

pub fn put_list(tree: &mut Tree, path: &str, objects: Vec<Value>) {
    // A directory of single objects holds one in each file.
    let body = match <[Value; 1]>::try_from(objects) {
        Ok([one]) => one,
        // `json!` would copy them.
        Err(many) => {
            Value::from_iter([("apiVersion", Value::from("v1")), ("kind", "List".into()), ("items", many.into())])
        }
    };
    // Unlike `to_vec`, this is compiled in `serde_json`, and so optimised.
    tree.write(path, body.to_string().into_bytes());
}

/// RFC 7396.
pub fn merge_patch(target: &mut Value, patch: &Value) {
    let Value::Object(patch) = patch else {
        *target = patch.clone();
        return;
    };
    if !target.is_object() {
        *target = Value::Object(Default::default());
    }
    let target = target.as_object_mut().unwrap();
    for (key, value) in patch {
        if value.is_null() {
            target.remove(key);
        } else {
            merge_patch(target.entry(key.clone()).or_insert(Value::Null), value);
        }
    }
}

/// Sets what a JSON pointer names; its last key may be new, and null takes it away.
pub fn set_at(object: &mut Value, pointer: &str, value: &Value) {
    let (parent, key) = pointer.rsplit_once('/').unwrap();
    let key = key.replace("~1", "/").replace("~0", "~");
    match object.pointer_mut(parent) {
        Some(Value::Object(map)) if value.is_null() => drop(map.remove(&key)),
        Some(Value::Object(map)) => drop(map.insert(key, value.clone())),
        Some(Value::Array(items)) => {
            let at: usize = key.parse().unwrap();
            if at == items.len() { items.push(value.clone()) } else { items[at] = value.clone() }
        }
        _ => panic!("nothing at {parent}"),
    }
}
