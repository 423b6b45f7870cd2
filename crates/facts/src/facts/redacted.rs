//! A source with secrets redacted: output based on it may leave the machine.

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;

use super::{Cluster, Cost, Fact, Reading, Source, Why};
use crate::withhold::Withheld;

/// Takes the secrets out as a capture does, before any check reads the answer, cuts or quotes it.
pub struct Redacted<'s>(pub &'s dyn Source);

impl Source for Redacted<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        self.0
            .fetch(fact)
            .map(move |read| read.map(|it| Reading { answer: Withheld::redacted(fact, it.answer), ..it }))
            .boxed()
    }
    fn now(&self) -> Timestamp {
        self.0.now()
    }
    fn cost(&self) -> Cost {
        self.0.cost()
    }
    fn clusters(&self, clusters: &[Cluster]) {
        self.0.clusters(clusters);
    }
    fn server_version(&self) -> Option<String> {
        self.0.server_version()
    }
    fn implied(&self) -> Option<&Cluster> {
        self.0.implied()
    }
}
