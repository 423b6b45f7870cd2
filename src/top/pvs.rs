//! Reads the PVs one at a time: parsed together, 20,000 of them take half a gigabyte.

use std::time::Duration;

use futures::future::join;

use crate::diagnosis::ask;
use crate::facts::bundle::Bundle;
use crate::facts::live::Live;
use crate::facts::{Cluster, Source, kinds};
use crate::objects::kube::PersistentVolume;
use crate::usage::owners::Pvs;

pub(crate) async fn read_pvs(
    source: &dyn Source,
    live: Option<&Live>,
    bundle: Option<&Bundle>,
    cluster: &Cluster,
    timeout: Duration,
) -> Pvs {
    let lines = async { live?.lines(&live?.resource(kinds::PERSISTENT_VOLUME).await, None).await.ok() };
    let (rows, lines) = join(ask(source, cluster, timeout, |facts| Ok(facts.volumes()?.to_vec())), lines).await;
    let Ok(rows) = rows else { return Pvs::default() };
    match (lines, bundle.and_then(|it| it.kept(kinds::PERSISTENT_VOLUME).ok())) {
        (Some(all), _) => {
            Pvs::new(all.lines.into_iter().map(|it| serde_json::from_str::<PersistentVolume>(&it.json).ok()), &rows)
        }
        (_, Some((all, flaws))) => {
            let all = all.iter().map(|it| serde_json::from_value::<PersistentVolume>(it.object()).ok());
            Pvs::new(all.chain(flaws.first().map(|_| None)), &rows)
        }
        _ => Pvs::default(),
    }
}
