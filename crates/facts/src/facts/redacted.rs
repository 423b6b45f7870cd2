//! A source with secrets redacted: output based on it may leave the machine.

use futures::FutureExt;
use futures::future::BoxFuture;
use jiff::Timestamp;

use super::{Answer, Cluster, Cost, Fact, Reading, Source, Why};
use crate::redact;
use crate::withhold::Withheld;

/// Takes the secrets out as a capture does, before any check reads the answer, cuts or quotes it.
pub struct Redacted<'s>(pub &'s dyn Source);

impl Source for Redacted<'_> {
    fn fetch<'a>(&'a self, fact: &'a Fact) -> BoxFuture<'a, Result<Reading, Why>> {
        let form = if matches!(fact, Fact::Log { .. } | Fact::FileErrors { .. }) { "a.log" } else { "a.json" };
        async move {
            let Reading { mut answer, flaws } = self.0.fetch(fact).await?;
            Withheld::default().answer(fact, &mut answer);
            let answer = match answer {
                Answer::Text(text) => Answer::Text(redact::file(form, text)),
                Answer::Objects(objects) => Answer::Objects(objects.into_iter().map(redact::value).collect()),
                Answer::Kinds(_) | Answer::Rows(_) => answer,
            };
            Ok(Reading { answer, flaws })
        }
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
