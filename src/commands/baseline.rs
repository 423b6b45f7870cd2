//! `--baseline`: an earlier capture of the cluster that is diagnosed.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::anyhow;
use rookdoctor_engine::configuration::Configuration;

use crate::diagnosis::Diagnosis;
use crate::exit::Failed;
use crate::facts::bundle::Bundle;
use crate::facts::{Answer, Fact, Select, Source, kinds};
use crate::lang::Text;
use crate::say;
use crate::shell::Aim;

#[derive(Clone)]
pub(super) struct Baseline {
    path: String,
    bundle: Arc<Bundle>,
}

impl Baseline {
    pub fn open(path: &Path) -> Result<Self, Failed> {
        let bundle = Bundle::open(path).map_err(|error| Failed::usage(anyhow!("--baseline: {error}")))?;
        if bundle.is_anonymized() {
            return Err(Failed::usage(anyhow!(
                "--baseline {}: it is anonymized, so its names and addresses never existed. Use a capture without --anonymize and --for-issue",
                path.display()
            )));
        }
        Ok(Self { path: path.display().to_string(), bundle: Arc::new(bundle) })
    }

    pub fn source(&self) -> &dyn Source {
        self.bundle.as_ref()
    }

    /// The flag, for a command that is printed.
    pub fn flag(&self) -> String {
        Aim::new([("--baseline", self.path.clone())]).to_string()
    }

    /// A note for each cluster whose configuration it holds only in part.
    pub async fn gaps(&self, diagnoses: &[Diagnosis], timeout: Duration) -> Vec<Text> {
        let mut notes = Vec::new();
        for cluster in diagnoses.iter().filter_map(|it| it.cluster.as_ref()) {
            let read = Configuration::read(self.source(), cluster, timeout).await;
            let gaps = read.compare(&read);
            notes.extend(
                gaps.not_compared
                    .first()
                    .or(gaps.withheld().first())
                    .map(|it| say!("the baseline is incomplete (see diff): {}", it)),
            );
        }
        notes
    }

    /// An error if it is newer than the source, or has none of the CephClusters that were diagnosed.
    pub async fn check(&self, source: &dyn Source, diagnoses: &[Diagnosis]) -> Result<(), Failed> {
        let refuse = |why| Err(Failed::usage(anyhow!("--baseline {}: {why}. To compare the two, use diff", self.path)));
        let clusters: Vec<_> = diagnoses.iter().filter_map(|it| Some(&it.object.as_ref()?.metadata)).collect();
        for cluster in &clusters {
            let list =
                Fact::List { kind: kinds::CEPH_CLUSTER, ns: Some(cluster.namespace.clone()), select: Select::all() };
            if let Ok(Answer::Objects(all)) = self.bundle.fetch(&list).await.map(|it| it.answer)
                && all.iter().any(|it| it["metadata"]["uid"] == cluster.uid)
            {
                return if self.bundle.now() > source.now() { refuse("it is the newer capture") } else { Ok(()) };
            }
        }
        if clusters.is_empty() { Ok(()) } else { refuse("it is not a capture of this CephCluster") }
    }
}
