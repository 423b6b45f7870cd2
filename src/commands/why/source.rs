//! A source that does not wait a second time for a Ceph that did not respond to the diagnosis.

use futures::future::BoxFuture;
use jiff::Timestamp;

use crate::diagnosis::Diagnosis;
use crate::facts::bundle::Bundle;
use crate::facts::{CephCommand, Cost, Fact, Reading, Source, Why};

pub(super) struct AfterDiagnosis<'s> {
    source: &'s dyn Source,
    ceph_error: Option<&'s Why>,
}

impl<'s> AfterDiagnosis<'s> {
    pub fn new(source: &'s dyn Source, diagnosis: &'s Diagnosis) -> Self {
        let mut gaps = diagnosis.outcomes.iter().flat_map(|it| &it.blind);
        let status = gaps.find(|it| matches!(it.fact, Fact::Ceph { command: CephCommand::Status, .. }));
        Self { source, ceph_error: status.map(|it| &it.why).filter(|it| **it != Why::NotCaptured) }
    }
}

impl Source for AfterDiagnosis<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        match (fact, self.ceph_error) {
            (Fact::Ceph { .. }, Some(why)) => Box::pin(std::future::ready(Err(why.clone()))),
            _ => self.source.fetch(fact),
        }
    }
    fn now(&self) -> Timestamp {
        self.source.now()
    }
    fn cost(&self) -> Cost {
        self.source.cost()
    }
    fn server_version(&self) -> Option<String> {
        self.source.server_version()
    }
    fn recorded(&self) -> Option<&Bundle> {
        self.source.recorded()
    }
}
