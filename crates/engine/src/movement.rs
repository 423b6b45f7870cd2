//! Where data goes when a weight, an OSD or a pool changes, and whether it fits there.
//!
//! [`Layout::forecast`] is pure. It spreads each pool over the OSDs as its CRUSH rule does on average, before and after the
//! change, and adds the difference to what each OSD holds now.

pub(crate) mod forecast;
mod shares;
#[cfg(test)]
mod tests;

use self::forecast::Layout;
pub(crate) use self::forecast::{Domain, Forecast};
use crate::action::Movement;
use crate::check::Text;
use crate::facts::{Facts, Gap, both, optional};
use crate::say;

/// Ceph's default, at which an OSD refuses backfill.
const BACKFILLFULL: f64 = 0.9;
/// PGs are not spread as evenly as the forecast assumes.
const MARGIN: f64 = 0.05;

/// The result of making all these changes at once.
pub(crate) fn forecast(facts: &Facts<'_>, movements: &[Movement]) -> Result<Forecast, Gap> {
    if movements.is_empty() {
        return Ok(Forecast::Fits);
    }
    if movements.contains(&Movement::Unpredictable) {
        return Ok(Forecast::Unknown);
    }
    let facts = &facts.fresh();
    // Without a quorum any further query would wait for its timeout.
    if optional(facts.ceph_status())?.is_none() {
        return Ok(Forecast::Unknown);
    }
    let needs_no_space = |movement: &Movement| {
        let Movement::PoolSize { pool, size } = movement else { return Ok(false) };
        let pool = optional(facts.pools())?.map(|all| all.iter().find(|it| it.pool_name == *pool));
        Ok::<_, Gap>(pool.zip(size.parse().ok()).is_some_and(|(pool, size)| pool.is_none_or(|it| it.size >= size)))
    };
    if movements.iter().map(needs_no_space).collect::<Result<Vec<_>, _>>()?.into_iter().all(|it| it) {
        return Ok(Forecast::Fits);
    }
    Ok(layout(facts)?.map_or(Forecast::Unknown, |it| it.forecast(movements)))
}

/// The failure domain of an OSD, if no weight can make room on that OSD.
pub(crate) fn full_domain(facts: &Facts<'_>, osd: i64) -> Result<Option<Domain>, Gap> {
    Ok(layout(&facts.fresh())?.and_then(|it| it.full_domain(osd)))
}

fn layout<'s>(facts: &Facts<'s>) -> Result<Option<Layout<'s>>, Gap> {
    let Some(status) = optional(facts.ceph_status())? else { return Ok(None) };
    let maps = optional(both(facts.osd_tree(), both(facts.pools(), facts.crush_rules())));
    // The mgr answers these.
    let space = match status.mgrmap.available {
        true => both(optional(facts.osd_df()), optional(facts.df())),
        false => Ok((None, None)),
    };
    let ((maps, dump), (usage, df)) = both(both(maps, optional(facts.osd_dump())), space)?;
    let backfillfull = dump.and_then(|it| it.backfillfull_ratio).map_or(BACKFILLFULL, |it| it.min(BACKFILLFULL));
    Ok(maps.map(|(tree, (pools, rules))| Layout {
        tree,
        pools,
        rules,
        usage,
        pool_bytes: df.map(|df| df.pools.iter().map(|it| (it.name.as_str(), it.stats.bytes_used)).collect()),
        limit: backfillfull - MARGIN,
        is_settled: status.pgmap.pgs_by_state.iter().all(|it| !it.has_any(&["remapped", "degraded"])),
    }))
}

impl Forecast {
    /// `None` if it is not known.
    pub(crate) fn fits(&self) -> Option<bool> {
        (*self != Self::Unknown).then(|| *self == Self::Fits)
    }

    /// Why the data does not fit, and what helps.
    pub(crate) fn obstacle(&self) -> Option<Text> {
        match self {
            Self::Fits | Self::Unknown => None,
            Self::Overfills { osd, used, domain } => {
                let (osd, percent) = (format!("osd.{osd}"), (100.0 * used).round());
                Some(match domain {
                    Some(it) => say!(
                        "{} would be {} % full, so first add capacity to {}, or delete data",
                        osd,
                        percent,
                        it.to_string()
                    ),
                    None => say!("{} would be {} % full, so first add OSDs, or delete data", osd, percent),
                })
            }
            Self::CannotMove { pool, domain } => Some(say!(
                "{} must hold a replica of pool {} whatever its weight, so first add an OSD there",
                domain.to_string(),
                pool
            )),
        }
    }
}
