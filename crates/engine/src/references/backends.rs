//! Whether the namespace, filesystem and pools that a StorageClass names can serve it.

use super::judge::{Reference, Verdict};
use crate::check::Flaw;
use crate::facts::{Facts, both};
use crate::objects::ceph::{FsDump, Pool};
use crate::objects::kube::Namespace;
use crate::say;

pub(super) fn namespace(facts: &Facts<'_>, reference: &Reference<'_>) -> Verdict {
    let own = facts.cluster()?.ns.as_str();
    let is_missing = reference.name != own && facts.object::<Namespace>("", reference.name)?.is_none();
    // A class names the namespace once for each of its Secrets.
    let mut patch = reference.setting(own.into());
    for (key, name) in reference.object["parameters"].as_object().into_iter().flatten() {
        if key.ends_with("-secret-namespace") && name == reference.name {
            patch["parameters"][key] = own.into();
        }
    }
    Ok(is_missing.then(|| (Flaw::Missing, vec![reference.candidate(own, patch)])))
}

/// `None` if there is no such filesystem.
fn data_pools<'p>(name: &str, pools: &'p [Pool], filesystems: &FsDump) -> Option<Vec<&'p str>> {
    let map = filesystems.filesystems.iter().map(|it| &it.mdsmap).find(|it| it.fs_name == name)?;
    Some(pools.iter().filter(|it| map.data_pools.contains(&it.pool)).map(|it| it.pool_name.as_str()).collect())
}

pub(super) fn filesystem(facts: &Facts<'_>, reference: &Reference<'_>) -> Verdict {
    if reference.filesystem().is_none() {
        return Ok(None);
    }
    let (pools, dump) = both(facts.pools(), facts.fs_dump())?;
    let names = Vec::from_iter(dump.filesystems.iter().map(|it| it.mdsmap.fs_name.as_str()));
    let candidates = names.iter().map(|name| {
        let (mut patch, own) = (reference.setting((*name).into()), data_pools(name, pools, dump).unwrap_or_default());
        // A class from an example has its pool from there too.
        if reference.parameter("pool").is_some_and(|it| !own.contains(&it)) {
            patch["parameters"]["pool"] = own.first().copied().into();
        }
        reference.candidate(name, patch)
    });
    Ok((!names.contains(&reference.name)).then(|| (Flaw::Missing, candidates.collect())))
}

pub(super) fn pool(facts: &Facts<'_>, reference: &Reference<'_>) -> Verdict {
    let (pools, dump) = both(facts.pools(), facts.fs_dump())?;
    let named = pools.iter().find(|it| it.pool_name == reference.name);
    if let Some(filesystem) = reference.filesystem() {
        let fitting = data_pools(filesystem, pools, dump).filter(|it| !it.contains(&reference.name));
        let unfit = Flaw::WrongKind(say!("that is no data pool of filesystem {}", filesystem));
        return Ok(fitting.map(|it| (named.map_or(Flaw::Missing, |_| unfit), reference.candidates(it))));
    }
    let is_for_rbd = |it: &Pool| it.application_metadata.contains_key("rbd") && !it.pool_name.starts_with('.');
    let holds_metadata = reference.path.last().is_some_and(|it| it == "pool");
    let fits = |it: &Pool| !holds_metadata || it.erasure_code_profile.is_empty();
    let flaw = match named {
        Some(pool) if fits(pool) => return Ok(None),
        Some(_) => Flaw::WrongKind(say!(
            "that pool is erasure coded, and an RBD image needs a replicated one for its metadata"
        )),
        None => Flaw::Missing,
    };
    let candidates = pools.iter().filter(|it| is_for_rbd(it) && fits(it)).map(|pool| {
        let mut patch = reference.setting(pool.pool_name.as_str().into());
        if named.is_some_and(is_for_rbd) && reference.parameter("dataPool").is_none() {
            patch["parameters"]["dataPool"] = reference.name.into();
        }
        reference.candidate(&pool.pool_name, patch)
    });
    Ok(Some((flaw, candidates.collect())))
}
