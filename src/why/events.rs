//! Warning Events.

use super::daemon;
use super::find::Found;
use crate::facts::{Facts, Gap, Select, kinds};
use crate::objects::kube::{Event, Meta};
use crate::subject::Subject;

const WARNINGS: &str = "type!=Normal";

/// Those of an object, the newest last.
pub(crate) fn warnings<'s>(facts: &Facts<'s>, kind: &str, object: &Meta) -> Result<Vec<&'s Event>, Gap> {
    let events = match object.namespace.as_str() {
        "" => facts.list::<Event>(None, Select::field(format!("{WARNINGS},involvedObject.kind={kind}")))?,
        ns => facts.list::<Event>(Some(ns), Select::field(WARNINGS))?,
    };
    let is_its =
        |it: &&Event| it.is_about(kind, &object.namespace, &object.name) && it.last_seen() >= object.creation_timestamp;
    let mut events: Vec<&Event> = events.iter().rev().filter(is_its).collect();
    events.sort_by_key(|it| it.last_seen());
    Ok(events)
}

/// Of the object, of its members, or of a daemon's pods.
pub(super) fn newest<'s>(facts: &Facts<'s>, found: &Found) -> Result<Option<&'s Event>, Gap> {
    let list = |ns: &str| facts.list::<Event>(Some(ns), Select::field(WARNINGS));
    let mut all = found.object.as_ref().map_or(Ok(Vec::new()), |(kind, meta)| warnings(facts, kind, meta))?;
    if let Some(Subject::Object { ns, .. }) = found.members.first() {
        all.extend(list(ns)?.iter().filter(|event| {
            let about = &event.involved_object;
            Subject::named(&about.kind, ns, &about.name).is_some_and(|it| found.members.contains(&it))
        }));
    }
    if let Some(Subject::Daemon { .. }) = found.subject {
        let of_pods = list(&facts.cluster()?.ns)?.iter().filter(|it| it.involved_object.kind == kinds::POD.kind);
        all.extend(of_pods.filter(|it| daemon(&it.involved_object.name).as_ref() == Some(&found.label)));
    }
    Ok(all.into_iter().max_by_key(|it| it.last_seen()))
}
