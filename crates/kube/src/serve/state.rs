//! The cluster at one moment, and its lists, each read once.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::{Arc, Mutex};

use jiff::Timestamp;
use serde_json::Value;
use tokio::sync::OnceCell;

use super::resources::{Resource, place};
use crate::facts::bundle::Bundle;
use crate::facts::kept::Kept;
use crate::facts::{Fact, Kind, Select, Source, Why};
use crate::lock;

/// The cluster at one moment.
pub struct State {
    pub bundle: Bundle,
    /// Grows with every change.
    pub version: u64,
    /// The server's current time.
    pub now: Timestamp,
    /// Requested lists by resource: for all namespaces, or the known part of one.
    listings: Mutex<BTreeMap<ResourceKey, Arc<OnceCell<Listed>>>>,
}

/// The resource, and the namespace if it is about one.
type ResourceKey = (String, Option<String>);

/// Every object of a resource, or why there is none.
type Listed = Result<Arc<Listing>, Why>;

/// Objects in the order of the server: by namespace and name.
#[derive(Debug, Default)]
struct Listing {
    objects: Vec<Kept>,
    /// Problems skipped while reading.
    flaws: Vec<Why>,
}

/// The objects in one namespace, or in all. Not a copy: it keeps the whole list alive.
#[derive(Clone, Debug)]
pub struct Part {
    listing: Arc<Listing>,
    range: Range<usize>,
    /// Problems skipped while reading: objects may be missing.
    pub flaws: Vec<Why>,
}

impl Part {
    pub fn objects(&self) -> &[Kept] {
        self.listing.objects.get(self.range.clone()).unwrap_or_default()
    }

    /// The object of this name, where all are of one namespace or of none.
    pub fn named(&self, name: &str) -> Option<Value> {
        self.objects().iter().find(|object| object.name() == name).map(Kept::object)
    }
}

impl State {
    /// The clock is frozen at the bundle's end.
    pub fn new(bundle: Bundle, version: u64) -> Self {
        Self { version, now: bundle.now(), bundle, listings: Mutex::default() }
    }

    /// The same, at another time.
    pub fn at(self, now: Timestamp) -> Self {
        Self { now, ..self }
    }

    /// Every object of a resource, in one namespace or in all.
    pub async fn listing(self: &Arc<Self>, resource: &Resource, ns: Option<&str>) -> Result<Part, Why> {
        let whole = self.listed(resource, None).await;
        let Some(ns) = ns else {
            return whole.map(|listing| Part {
                range: 0..listing.objects.len(),
                flaws: listing.flaws.clone(),
                listing,
            });
        };
        // A namespace may be unknown although others are known, or empty although others could not be read.
        let flaws = self.listed(resource, Some(ns)).await?.flaws.clone();
        let listing = whole.unwrap_or_default();
        let from = listing.objects.partition_point(|object| object.ns() < ns);
        let to = listing.objects.partition_point(|object| object.ns() <= ns);
        Ok(Part { listing, range: from..to, flaws })
    }

    /// The flaws of a selection from all namespaces. A capture may have every match, although it lacks other objects.
    pub(super) async fn flaws_of(self: &Arc<Self>, kind: Kind, select: Select) -> Result<Vec<Why>, Why> {
        let (state, fact) = (Arc::clone(self), Fact::List { kind, ns: None, select });
        let read = tokio::task::spawn_blocking(move || futures::executor::block_on(state.bundle.fetch(&fact)));
        Ok(read.await.map_err(|error| Why::Unreachable(error.to_string()))??.flaws)
    }

    /// A list of all namespaces; or what is known of one, without its objects.
    async fn listed(self: &Arc<Self>, resource: &Resource, ns: Option<&str>) -> Listed {
        let key = (resource.name(), ns.map(str::to_owned));
        let cell = Arc::clone(lock(&self.listings).entry(key).or_default());
        let (state, known) = (Arc::clone(self), resource.known);
        let (group, plural, ns) = (resource.group.clone(), resource.plural.clone(), ns.map(str::to_owned));
        let read = || async {
            // The pods of a large cluster take seconds to parse; others are answered meanwhile.
            let read = tokio::task::spawn_blocking(move || match known {
                Some(kind) => state.known(kind, ns),
                None => state.others(&group, &plural, ns.as_deref()),
            });
            let read = read.await.unwrap_or_else(|error| Err(Why::Unreachable(error.to_string())));
            read.map(Arc::new)
        };
        cell.get_or_init(read).await.clone()
    }

    /// Objects of a kind that the program itself reads.
    fn known(&self, kind: Kind, ns: Option<String>) -> Result<Listing, Why> {
        if ns.is_none() {
            return self.bundle.kept(kind).map(|(objects, flaws)| Listing { objects, flaws });
        }
        let fact = Fact::List { kind, ns, select: Select::label(NONE) };
        let flaws = futures::executor::block_on(self.bundle.fetch(&fact))?.flaws;
        Ok(Listing { objects: Vec::new(), flaws })
    }

    /// Objects of any other kind. As for those, an empty file means none and no file means unknown, unless the
    /// manifest says that the kind was read.
    fn others(&self, group: &str, plural: &str, ns: Option<&str>) -> Result<Listing, Why> {
        // They are dropped unread wherever a bundle has them.
        if (group, plural) == ("", "secrets") {
            return Err(Why::NotCaptured);
        }
        let (mut found, mut flaws, mut is_captured) = (BTreeMap::new(), Vec::new(), false);
        let tree = self.bundle.tree();
        for (path, _) in tree.below("") {
            let Some((of, ..)) = place(path).filter(|(_, at, name)| *at == group && *name == plural) else { continue };
            if ns.is_some() && ns != of {
                continue;
            }
            is_captured = true;
            let Some(file) = tree.shared(path) else { continue };
            match Kept::of_file(&file, of) {
                Ok(objects) if ns.is_none() => objects.into_iter().for_each(|object| {
                    found.entry((object.ns().to_owned(), object.name().to_owned())).or_insert(object);
                }),
                Ok(_) => {}
                Err(why) => flaws.push(Why::Malformed(format!("{path}: {why}"))),
            }
        }
        if !is_captured {
            let resource = if group.is_empty() { plural.to_owned() } else { format!("{plural}.{group}") };
            self.bundle.absent(&resource)?;
        }
        match flaws.first() {
            Some(why) if found.is_empty() => Err(why.clone()),
            _ => Ok(Listing { objects: found.into_values().collect(), flaws }),
        }
    }
}

/// A selector that matches nothing, to query a list's state without its objects.
const NONE: &str = "none,!none";
