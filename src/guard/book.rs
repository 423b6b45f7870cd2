//! The journal in the cluster: the lines of a user's own, in a ConfigMap beside the CephCluster. It outlives the guard,
//! and is read by `fix history`.

use std::io;
use std::time::Duration;

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};
use tokio::sync::Mutex;
use tokio::time::Instant;

use super::past::{Fate, fate};
use crate::facts::live::{Live, Write, Written};
use crate::facts::{Answer, Fact, Source, Why, kinds};
use crate::fix::goal::Goal;
use crate::fix::journal::{Begun, Entry, History, Trail, What};

/// The ConfigMap, and the key of the lines.
pub const NAME: &str = "rookdoctor-guard";
pub const KEY: &str = "fixes.jsonl";

/// A ConfigMap holds 1,048,576 bytes.
const AT_MOST: usize = 1_000_000;
/// A fix may take the network away from its own guard for a moment. Another guard may go on when the Lease is over.
const SILENT_AT_MOST: Duration = Duration::from_secs(90);
const PAUSE: Duration = Duration::from_secs(2);

/// The journal, for the one who has the Lease.
pub struct Book<'l> {
    live: &'l Live,
    /// As it was last written or read.
    whole: Mutex<Value>,
}

/// The ConfigMap without any fix yet.
pub fn empty(ns: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": NAME, "namespace": ns, "labels": {
        "app.kubernetes.io/name": "rookdoctor", "app.kubernetes.io/component": "guard"}}})
}

fn text(config_map: &Value) -> &str {
    config_map["data"][KEY].as_str().unwrap_or_default()
}

/// The history in a namespace's journal; `None` if there is no journal.
pub async fn history(source: &dyn Source, ns: &str) -> Result<Option<History>, Why> {
    Ok(read(source, ns).await?.as_ref().map(history_of))
}

pub(super) fn history_of(config_map: &Value) -> History {
    History::of(text(config_map))
}

async fn read(source: &dyn Source, ns: &str) -> Result<Option<Value>, Why> {
    let fact = Fact::Whole { kind: kinds::CONFIG_MAP, ns: ns.to_owned(), name: NAME.to_owned() };
    match source.fetch(&fact).await?.answer {
        Answer::Objects(objects) => Ok(objects.into_iter().next()),
        _ => Err(Why::Malformed("it is not an object".into())),
    }
}

impl<'l> Book<'l> {
    /// Opens it, creating it if missing.
    pub async fn open(live: &'l Live, ns: &str) -> Result<Self, String> {
        let told = |why: String| format!("the journal, ConfigMap {ns}/{NAME}, cannot be opened: {why}");
        let whole = match read(live, ns).await.map_err(|why| told(why.to_string()))? {
            Some(there) => there,
            None => {
                let create = Write::Create { kind: kinds::CONFIG_MAP, ns, object: &empty(ns) };
                live.write(&create, false).await.map_err(|why| told(format!("there is none, and {why}")))?
            }
        };
        Ok(Self { live, whole: Mutex::new(whole) })
    }

    pub async fn history(&self) -> History {
        History::of(text(&*self.whole.lock().await))
    }

    pub(super) async fn begin(&self, id: &str, at: Timestamp, begun: &Begun, goal: &Goal) -> io::Result<()> {
        self.write(&Entry::new(id, at, What::Begun(Box::new(begun.clone()))), Some(goal)).await.map_err(not_written)
    }

    /// Only who has the Lease writes here. Another text than the one that was read is that of a guard which took the
    /// Lease over: then this one has no say any more.
    async fn write(&self, entry: &Entry, goal: Option<&Goal>) -> Result<(), String> {
        let mut whole = self.whole.lock().await;
        let longer =
            with(text(&whole), entry, goal).ok_or("it has no room for this fix: it changes too large an object")?;
        let end = Instant::now() + SILENT_AT_MOST;
        loop {
            let mut next = whole.clone();
            next["data"][KEY] = longer.as_str().into();
            let ns = next["metadata"]["namespace"].as_str().unwrap_or_default();
            let replace = Write::Replace { kind: kinds::CONFIG_MAP, ns, name: NAME, object: &next };
            match self.live.write(&replace, false).await {
                Ok(written) => {
                    *whole = written;
                    return Ok(());
                }
                // Someone changed its labels, or an answer of ours was lost.
                Err(Written::Conflict(_)) => match read(self.live, ns).await {
                    Ok(Some(there)) if text(&there) == longer => {
                        *whole = there;
                        return Ok(());
                    }
                    Ok(Some(there)) if text(&there) == text(&whole) => *whole = there,
                    Ok(_) => return Err("another guard has taken over".into()),
                    Err(why) if !is_silence(&why) || Instant::now() >= end => return Err(why.to_string()),
                    Err(_) => tokio::time::sleep(PAUSE).await,
                },
                Err(Written::Refused(why)) if is_silence(&why) && Instant::now() < end => {
                    tokio::time::sleep(PAUSE).await;
                }
                Err(why) => return Err(why.to_string()),
            }
        }
    }
}

impl Trail for Book<'_> {
    fn add<'a>(&'a self, id: &'a str, at: Timestamp, what: What) -> BoxFuture<'a, io::Result<()>> {
        async move { self.write(&Entry::new(id, at, what), None).await.map_err(not_written) }.boxed()
    }
}

fn not_written(why: String) -> io::Error {
    io::Error::other(format!("the journal in the cluster was not written: {why}"))
}

fn is_silence(why: &Why) -> bool {
    matches!(why, Why::Timeout | Why::Unreachable(_))
}

/// The text with one entry more. Where it gets too long, the oldest fixes go that need not be known any more; none if
/// that is not enough.
fn with(text: &str, entry: &Entry, goal: Option<&Goal>) -> Option<String> {
    const A_DAY: SignedDuration = SignedDuration::from_hours(24);
    let line = entry.line_with(goal).ok()?;
    let mut text = text.to_owned();
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    while text.len() + line.len() > AT_MOST {
        let is_old = |at: Timestamp| entry.at.duration_since(at) >= A_DAY;
        let runs = History::of(&text).runs;
        let over = |fate: Fate| matches!(fate, Fate::Verified | Fate::Untouched);
        let oldest = runs.iter().find(|run| over(fate(run)) && is_old(run.at) && run.id != entry.id);
        let goes = |it: &Entry| match oldest {
            Some(run) => it.id == run.id,
            None => matches!(it.what, What::Sighted { .. }) && is_old(it.at),
        };
        let kept = text.lines().filter(|line| !serde_json::from_str::<Entry>(line).is_ok_and(|it| goes(&it)));
        let shorter: String = kept.flat_map(|line| [line, "\n"]).collect();
        if shorter.len() == text.len() {
            return None;
        }
        text = shorter;
    }
    Some(text + &line)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fix::journal::{ClusterId, Ended, Outcome};
    use crate::fix::{Plan, Risk, Step};
    use crate::say;

    /// The lines of a fix whose plan is of about this length.
    fn fix(id: &str, at: &str, length: usize, ended: Ended) -> Vec<Entry> {
        let plan = Plan::new(say!("{}", "x".repeat(length)), Risk::Safe).step(Step::ceph(say!("x"), &["x"], None));
        let cluster = ClusterId { namespace: "ns".into(), name: "c".into(), uid: "1".into() };
        let (finding, context, user) = (format!("X/{id}"), String::new(), String::new());
        let begun = Begun { finding, consequences: Vec::new(), context, cluster, user, plan, undoes: None };
        let after = What::After { step: 0, outcome: Outcome::Done };
        let all = [What::Begun(Box::new(begun)), What::Before { step: 0 }, after, What::Ended { how: ended }];
        all.into_iter().map(|what| Entry::new(id, at.parse().unwrap(), what)).collect()
    }

    fn ids(text: &str) -> Vec<String> {
        History::of(text).runs.into_iter().map(|run| run.id).collect()
    }

    #[test]
    fn a_full_journal_forgets_what_is_long_over_and_never_what_failed() {
        let failed = || Ended::NotVerified { left: vec!["x".into()] };
        let all = [
            fix("failed", "2026-01-01T00:00:00Z", 300_000, failed()),
            fix("old", "2026-01-02T00:00:00Z", 300_000, Ended::Verified),
            fix("older", "2026-01-03T00:00:00Z", 300_000, Ended::Verified),
        ];
        let text = all.concat().iter().fold(String::new(), |text, entry| with(&text, entry, None).unwrap());
        assert_eq!(ids(&text), ["failed", "old", "older"]);
        let next = fix("new", "2026-01-09T00:00:00Z", 300_000, Ended::Verified);
        let text = next.iter().fold(text, |text, entry| with(&text, entry, None).unwrap());
        assert_eq!(ids(&text), ["failed", "older", "new"]);
        assert_eq!(History::of(&text).unreadable, 0);
        // Today's fixes count towards the policy.
        let large = fix("large", "2026-01-09T01:00:00Z", 600_000, Ended::Verified);
        assert!(with(&text, &large[0], None).is_none());
    }
}
