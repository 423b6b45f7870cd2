//! Long answers in pages.

use serde_json::{Value, json};

use super::seal::room;
use super::tools::Arguments;
use crate::redact;

/// The largest item, in bytes.
const ITEM: usize = 2048;

/// The items that contain `search`, from `offset` on. They are redacted first, so that no search confirms a secret.
pub(crate) fn page(items: Vec<Value>, Arguments { search, offset, full, .. }: &Arguments) -> Value {
    let search = search.to_lowercase();
    let items: Vec<Value> = items.into_iter().map(redact::value).filter(|it| contains(it, &search)).collect();
    let (total, mut size) = (items.len(), 0);
    let page = items.into_iter().skip(*offset).take_while(|it| {
        let is_first = size == 0;
        size += it.to_string().len() + 1;
        is_first || size <= room(*full) - ITEM
    });
    let page: Vec<Value> = page.collect();
    json!({"total": total, "nextOffset": Some(offset + page.len()).filter(|it| *it < total), "items": page})
}

fn contains(value: &Value, search: &str) -> bool {
    match value {
        Value::String(text) => text.to_lowercase().contains(search),
        Value::Array(items) => search.is_empty() || items.iter().any(|it| contains(it, search)),
        Value::Object(fields) => {
            fields.iter().any(|(name, it)| name.to_lowercase().contains(search) || contains(it, search))
        }
        other => other.to_string().contains(search),
    }
}

/// A redacted document as items, each with its JSON pointer.
pub(crate) fn split(path: &str, value: Value) -> Vec<Value> {
    let below = |key: &str, part| split(&format!("{path}/{}", key.replace('~', "~0").replace('/', "~1")), part);
    match value {
        _ if value.to_string().len() <= ITEM => vec![json!({"path": path, "content": value})],
        Value::Array(items) => items.into_iter().enumerate().flat_map(|(at, it)| below(&at.to_string(), it)).collect(),
        Value::Object(fields) => fields.into_iter().flat_map(|(name, it)| below(&name, it)).collect(),
        text => text.as_str().unwrap_or_default().lines().map(|line| json!({"path": path, "content": line})).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pages_hold_each_item_once() {
        let items = split("", (0..3000).map(|id| json!({"id": id})).collect());
        let (mut read, mut next) = (Vec::new(), Some(0));
        while let Some(offset) = next {
            let page = page(items.clone(), &Arguments { offset: offset as usize, ..Arguments::default() });
            assert!(page.to_string().len() < room(false));
            read.extend(page["items"].as_array().unwrap().clone());
            next = page["nextOffset"].as_u64();
        }
        assert_eq!((read.len(), read), (3000, items));
    }
}
