//! Many single objects of one kind and namespace come from one list.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use serde_json::Value;
use tokio::sync::OnceCell;

use super::Live;
use super::paths::non_empty;
use crate::facts::{Kind, OPEN_AT_MOST, Select, Why};
use crate::lock;

/// By kind and namespace.
pub(super) type Wanted = Mutex<BTreeMap<(Kind, String), Names>>;

#[derive(Default)]
pub(super) struct Names {
    wanted: BTreeSet<String>,
    /// By name; empty if the list has failed.
    listed: Arc<OnceCell<BTreeMap<String, Value>>>,
}

impl Live {
    /// One that the list lacks may be newer than the list, so the server is asked for it.
    pub(super) async fn one_of_many(&self, kind: Kind, ns: &str, name: &str) -> Result<Vec<Value>, Why> {
        let listed = {
            let mut all = lock(&self.wanted);
            let names = all.entry((kind, ns.to_owned())).or_default();
            let is_new = names.wanted.insert(name.to_owned());
            (is_new && names.wanted.len() > OPEN_AT_MOST).then(|| Arc::clone(&names.listed))
        };
        let list = || async {
            let all = self.list(kind, non_empty(ns), &Select::all()).await.unwrap_or_default().into_iter();
            all.filter_map(|it| Some((it["metadata"]["name"].as_str()?.to_owned(), it))).collect()
        };
        if let Some(listed) = listed
            && let Some(object) = listed.get_or_init(list).await.get(name)
        {
            return Ok(vec![object.clone()]);
        }
        self.object(kind, ns, name).await
    }
}
