//! The hops of a route, in JSON.

use rookdoctor_engine::route::{Outcome, Route};
use serde::Serialize;

use crate::clean::sentence;
use crate::lang::Lang;

#[derive(Serialize)]
pub(crate) struct Hop {
    name: String,
    outcome: Outcome,
    #[serde(skip_serializing_if = "Option::is_none")]
    repeat: Option<String>,
}

pub(crate) fn hops(route: Option<&Route>, lang: Lang) -> Vec<Hop> {
    let hops = route.into_iter().flat_map(|it| &it.hops);
    hops.map(|it| Hop {
        name: sentence(it.name.told(lang)),
        outcome: it.outcome,
        repeat: it.repeat.as_ref().map(sentence),
    })
    .collect()
}
