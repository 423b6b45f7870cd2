//! Whether an OSD's id is still unused, or free. `None` if that is not known.

use crate::facts::{Facts, Gap, both};
use crate::objects::ceph::Osd;

/// The OSD in the map, and whether it has a Deployment.
fn find<'s>(facts: &Facts<'s>, id: i64) -> Result<(Option<&'s Osd>, bool), Gap> {
    // Without a quorum any further query would wait for its timeout.
    facts.ceph_status()?;
    let (dump, deployments) = both(facts.osd_dump(), facts.daemon_deployments())?;
    let names = [format!("rook-ceph-osd-{id}"), format!("rook-ceph-osd-{id}-maintenance")];
    Ok((dump.osds.iter().find(|it| it.osd == id), deployments.iter().any(|it| names.contains(&it.name))))
}

pub(crate) fn is_unused(facts: &Facts<'_>, id: i64) -> Result<Option<bool>, Gap> {
    let ((osd, is_deployed), jobs) = both(find(facts, id), facts.prepare_pods())?;
    Ok(Some(osd.is_none_or(Osd::is_new) && !is_deployed && jobs.iter().all(|it| it.is_done())))
}

pub(crate) fn is_free(facts: &Facts<'_>, id: i64) -> Result<Option<bool>, Gap> {
    let (osd, is_deployed) = find(facts, id)?;
    Ok(Some(osd.is_none() && !is_deployed))
}
