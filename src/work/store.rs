//! The ConfigMap that keeps open work.

use serde_json::{Value, json};

use super::Work;
use crate::facts::live::{Live, Write, Written};
use crate::facts::{Answer, Fact, Source, kinds};
use crate::planned::{CONFIG_MAP, KEY};

const VERSION: &str = "1";
const WORK: &str = "work.json";

/// Only the holder of the Lease writes, and each write names the version that it replaces.
pub(crate) struct Store {
    ns: String,
    /// `None` before the first write.
    whole: Option<Value>,
}

impl Store {
    /// With the open work, if there is any.
    pub async fn open(source: &dyn Source, ns: &str) -> Result<(Self, Option<Work>), String> {
        let fact = Fact::Whole { kind: kinds::CONFIG_MAP, ns: ns.to_owned(), name: CONFIG_MAP.to_owned() };
        let unread = |why: String| format!("ConfigMap {ns}/{CONFIG_MAP} cannot be read: {why}");
        let whole = match source.fetch(&fact).await.map_err(|why| unread(why.to_string()))?.answer {
            Answer::Objects(objects) => objects.into_iter().next(),
            _ => return Err(unread("it is not an object".into())),
        };
        let work = whole.as_ref().map(|it| parse(&it["data"])).transpose().map_err(unread)?;
        Ok((Self { ns: ns.to_owned(), whole }, work))
    }

    pub async fn save(&mut self, live: &Live, work: &Work) -> Result<(), String> {
        let unsaved = |why: String| format!("ConfigMap {}/{CONFIG_MAP} cannot be written: {why}", self.ns);
        let mut object = self.whole.clone().unwrap_or_else(|| {
            json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": CONFIG_MAP, "namespace": self.ns, "labels": {
                "app.kubernetes.io/name": "rookdoctor", "app.kubernetes.io/component": "work"}}})
        });
        let [status, work] = [json!(work.status(live.now())), json!(work)].map(|it| it.to_string());
        object["data"] = json!({"version": VERSION, KEY: status, WORK: work});
        let (kind, ns, object) = (kinds::CONFIG_MAP, self.ns.as_str(), &object);
        let write = match self.whole {
            Some(_) => Write::Replace { kind, ns, name: CONFIG_MAP, object },
            None => Write::Create { kind, ns, object },
        };
        self.whole = Some(live.write(&write, false).await.map_err(|why| unsaved(why.to_string()))?);
        Ok(())
    }

    pub async fn remove(&mut self, live: &Live) -> Result<(), String> {
        let Some(whole) = self.whole.take() else { return Ok(()) };
        let [uid, version] = ["uid", "resourceVersion"].map(|it| whole["metadata"][it].as_str().unwrap_or_default());
        match live
            .write(&Write::Delete { kind: kinds::CONFIG_MAP, ns: &self.ns, name: CONFIG_MAP, uid, version }, false)
            .await
        {
            Ok(_) | Err(Written::Gone) => Ok(()),
            Err(why) => Err(format!("ConfigMap {}/{CONFIG_MAP} cannot be deleted: {why}", self.ns)),
        }
    }
}

fn parse(data: &Value) -> Result<Work, String> {
    if data["version"] != VERSION {
        return Err(format!(
            "its format has the version {}, and this build reads {VERSION}: use a newer one",
            data["version"]
        ));
    }
    serde_json::from_str(data[WORK].as_str().unwrap_or_default()).map_err(|error| format!("{WORK}: {error}"))
}
