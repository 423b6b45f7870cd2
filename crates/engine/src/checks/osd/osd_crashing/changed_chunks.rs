//! An erasure-coded pool whose resource specifies different chunks than it was created with. Rook then overwrites its
//! profile, and a starting OSD reads the old data with the new one.

use serde_json::Value;

use crate::check::{Evidence, Finding, ObjectRef, Place, Remedy};
use crate::cure::pool_users::users;
use crate::facts::{Facts, Gap, Log, LogLine, Settled};
use crate::say;

/// The line by which an OSD ended while it coded or decoded.
pub(crate) fn in_coding(log: &Log) -> Option<&LogLine> {
    log.last_of(&["ECUtil", "ECBackend", "ECCommon", "ECTransaction"])
}

pub(crate) fn explain(facts: &Facts<'_>, ended: Evidence, finding: Finding) -> Result<Finding, Gap> {
    let Ok(pools) = facts.pools().settled()? else { return Ok(finding) };
    // If this cannot be read, the crash finding stays unchanged.
    let users = users(facts, &mut Vec::new())?;
    let ns = &facts.cluster()?.ns;
    for pool in pools.iter().filter(|pool| !pool.erasure_code_profile.is_empty()) {
        let Some(owner) = users.owner(&pool.pool_name) else { continue };
        let Ok(Some(whole)) = facts.whole(owner.kind, ns, owner.name).settled()? else { continue };
        let Some(coded) = whole.pointer(&format!("{}/erasureCoded", owner.path)) else { continue };
        let chunks = |key: &str| usize::try_from(coded.get(key).and_then(Value::as_u64)?).ok().filter(|it| *it > 0);
        let Some((data, coding)) = chunks("dataChunks").zip(chunks("codingChunks")) else { continue };
        if data.saturating_add(coding) == pool.size {
            continue;
        }
        let object = ObjectRef::new(owner.kind, ns, owner.name);
        let summary = say!(
            "{}, in the erasure coding logic: pool {} was created with {} chunks, but {} was changed to dataChunks {} and codingChunks {}",
            finding.summary,
            pool.pool_name,
            pool.size,
            object,
            data,
            coding
        );
        let mut remedy = Remedy::proved(say!(
            "set dataChunks and codingChunks back to what the pool was created with, {} in total: the operator rewrites the profile, and the OSDs start with their data. Until then, do not restart any other OSD or replace any. Different chunk counts need a new pool",
            pool.size
        ));
        for (key, other, least) in [("dataChunks", coding, 2), ("codingChunks", data, 1)] {
            if let Some(before) = pool.size.checked_sub(other).filter(|before| *before >= least) {
                let set = owner.set_number(ns, &format!("erasureCoded/{key}"), before);
                remedy = remedy.step(set.when(format!("if it is {key} that was changed")));
            }
        }
        let asked = Evidence::field(&object, "erasureCoded", format!("dataChunks {data}, codingChunks {coding}"));
        let has = Evidence::ceph("osd pool ls detail", format!("{}: size {}", pool.pool_name, pool.size));
        let finding = finding.explained(summary, remedy).lacks(Some(&[]));
        return Ok(finding.at([Place::Pool(pool.pool_name.clone())]).evidence([ended, asked, has]));
    }
    Ok(finding)
}
