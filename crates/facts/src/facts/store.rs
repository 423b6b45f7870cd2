//! The answers of one run.

use std::any::{Any, TypeId};
use std::collections::{BTreeMap, HashMap};
use std::sync::{Mutex, PoisonError};

use super::bundle::Bundle;
use super::kinds::Parsed;
use super::{Fact, Kind, Reading, Why, masked, parallel, read};

/// Every answer of this run, parsed once when it arrived.
#[derive(Default)]
pub struct Store {
    pub(super) known: BTreeMap<Fact, Result<Parsed, Why>>,
    pub(super) flaws: BTreeMap<Fact, Vec<Why>>,
    pub(super) hosts: std::sync::Arc<super::hosts::Hosts>,
    /// What was derived from a text, by its type.
    derived: Mutex<HashMap<(TypeId, String), Parsed>>,
}

/// An answer that is parsed, and what is wrong with it.
struct Known {
    answer: Result<Parsed, Why>,
    flaws: Vec<Why>,
}

impl Known {
    fn of(fact: &Fact, answer: Result<Reading, Why>) -> Self {
        match answer {
            Ok(Reading { answer, mut flaws }) => {
                flaws.extend(masked::class_flaw(fact, &answer));
                Self { answer: read::parse(fact, answer).map_err(Why::Malformed), flaws }
            }
            Err(why) => Self { answer: Err(why), flaws: Vec::new() },
        }
    }
}

impl Store {
    /// Keeps what a source answered; a second answer to the same fact is ignored.
    pub fn put(&mut self, fact: Fact, answer: Result<Reading, Why>) {
        let known = Known::of(&fact, answer);
        self.keep(fact, known);
    }

    /// Keeps all that a bundle answers, read by all processors at once.
    pub fn put_recorded(&mut self, bundle: &Bundle, facts: Vec<Fact>) {
        self.hosts = bundle.tree().hosts.clone();
        let known = parallel::each(&facts, |fact| Known::of(fact, bundle.answer(fact)));
        facts.into_iter().zip(known).for_each(|(fact, known)| self.keep(fact, known));
    }

    fn keep(&mut self, fact: Fact, Known { answer, flaws }: Known) {
        if !flaws.is_empty() {
            self.flaws.insert(fact.clone(), flaws);
        }
        self.known.entry(fact).or_insert(answer);
    }

    pub fn knows(&self, fact: &Fact) -> bool {
        self.known.contains_key(fact)
    }

    /// Reason a requested fact is unknown, if it is.
    pub fn why(&self, fact: &Fact) -> Option<&Why> {
        self.known.get(fact).and_then(|answer| answer.as_ref().err())
    }

    pub(super) fn get<T: 'static>(&self, fact: &Fact) -> Option<Result<&T, Why>> {
        Some(match self.known.get(fact)? {
            // An output with several views is parsed to a list of them.
            Ok(parsed) => parsed
                .downcast_ref()
                .or_else(|| parsed.downcast_ref::<Vec<Parsed>>()?.iter().find_map(|it| it.downcast_ref()))
                .ok_or_else(|| Why::Malformed("asked for as another type".into())),
            Err(why) => Err(why.clone()),
        })
    }

    pub(super) fn derived<T: Any + Copy + Send + Sync>(&self, text: &str, derive: impl FnOnce() -> T) -> T {
        let (key, all) =
            ((TypeId::of::<T>(), text.to_owned()), || self.derived.lock().unwrap_or_else(PoisonError::into_inner));
        let known = all().get(&key).and_then(|it| it.downcast_ref().copied());
        known.unwrap_or_else(|| {
            let value = derive();
            all().insert(key, Box::new(value));
            value
        })
    }

    /// The answers for single objects of a kind.
    pub(super) fn objects(&self, kind: Kind) -> impl Iterator<Item = &Parsed> {
        let all = self.known.range(Fact::Object { kind, ns: String::new(), name: String::new() }..);
        let all = all.take_while(move |(fact, _)| matches!(fact, Fact::Object { kind: it, .. } if *it == kind));
        all.filter_map(|(_, answer)| answer.as_ref().ok())
    }

    /// Every answer of this type, with its fact.
    pub(super) fn all<T: 'static>(&self) -> impl Iterator<Item = (&Fact, &T)> {
        self.known.iter().filter_map(|(fact, answer)| Some((fact, answer.as_ref().ok()?.downcast_ref()?)))
    }
}
