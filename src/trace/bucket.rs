//! The chain of an OBC: its clients, its bucket, a gateway, and the data pool.

use std::collections::BTreeMap;

use rookdoctor_engine::route::{self, Connections};

use super::chain::BROKEN;
use super::sight::{Asking, Sight};
use super::{Link, Part, State, Volume, data};
use crate::cluster::ceph::gateways::{clients, ready_gateway, store_of};
use crate::facts::Facts;
use crate::objects::object_bucket::BucketClaim;
use crate::say;
use crate::subject::Subject;
use crate::why::consumer::{Outcome, of_obc};

pub(super) fn chain<'s>(facts: &Facts<'s>, sight: &Sight<'s>, obc: &BucketClaim, asking: &mut Asking) -> Volume {
    let (ns, name) = (&obc.metadata.namespace, format!("{}/{}", obc.metadata.namespace, obc.metadata.name));
    let pods = asking
        .ask(clients(facts, obc))
        .unwrap_or_default()
        .iter()
        .map(|it| format!("{ns}/{}", it.metadata.name))
        .collect();
    let (state, reason) = match asking.ask(of_obc(facts, obc)) {
        Ok(it) => (if it.outcome == Outcome::Works { State::Well } else { BROKEN }, it.reason),
        Err(why) => (State::Unknown, why),
    };
    let store = asking.ask(store_of(facts, obc)).ok().flatten();
    let bucket = Link::new(Part::Bucket, &obc.spec.bucket_name, state, reason).object(ns, &obc.metadata.name);
    let mut links = vec![store.iter().fold(bucket, |link, store| link.object(&sight.cluster.ns, store))];
    if let Some(store) = store {
        links.push(match asking.ask(ready_gateway(facts, store)) {
            Ok(row) => Link::new(Part::Gateway, &row.name, State::Well, say!("Running on {}", row.node)),
            Err(why) => Link::new(Part::Gateway, store, State::Unknown, why),
        });
        // A store with shared pools or a zone has other names.
        let pool = Some(format!("{store}.rgw.buckets.data")).filter(|it| !matches!(sight.pool(it), Ok(None)));
        let about = &BTreeMap::from_iter(pool.map(|it| ("pool".to_owned(), it)));
        links.extend(data::links(facts, sight, &data::Image { about, handle: None, mounted: None }, asking));
    }
    let route = route::of(facts, &Subject::of::<BucketClaim>(&obc.metadata), Connections::Tested);
    Volume { name, is_here: store.is_some(), pods, links, route: asking.ask(route).ok().flatten() }
}
