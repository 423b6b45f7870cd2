//! How far a mon, an OSD or a disk has got: the steps of its life, up to the first that has not happened.

mod disk;
mod mon;
mod osd;

use crate::check::Place;
use crate::facts::{Facts, Gap, optional};
use crate::route::Route;

/// Of a mon or an OSD, or of a node's disk that has not become an OSD. `None` for any other place.
pub fn of(facts: &Facts<'_>, place: &Place) -> Result<Option<Route>, Gap> {
    let facts = &facts.fresh();
    let osd = place.as_daemon("osd").and_then(|it| it.parse().ok());
    let read = match (place.as_daemon("mon"), osd, place.as_node()) {
        _ if facts.cluster().ok().is_none_or(|it| it.external || it.without_rook) => return Ok(None),
        (Some(id), ..) => mon::walk(facts, id),
        (_, Some(id), _) => osd::walk(facts, id),
        (.., Some(node)) => disk::walk(facts, node),
        _ => return Ok(None),
    };
    Ok(optional(read)?.flatten())
}
