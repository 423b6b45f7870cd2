//! A failure domain that must hold a whole replica, and is too small for it.

use crate::check::Basis;
use crate::check::{Evidence, Finding, Remedy};
use crate::movement::Domain;
use crate::say;

/// `is_full` if the remedy has the steps that let a full OSD delete data.
pub(crate) fn blamed(domain: &Domain, is_full: bool, finding: Finding) -> Finding {
    let domain = domain.to_string();
    let summary = say!("{}; {} must hold a whole replica, and is too small for it", finding.summary, &domain);
    let cure = say!("add capacity to {}, or delete data: no weight or balancer can move the data elsewhere", &domain);
    let cure = if is_full { say!("{}. To do so, {}", cure, finding.remedy.summary) } else { cure };
    let rule = Evidence::ceph("osd crush rule dump", format!("every PG of its pools has a replica in {domain}"));
    Finding {
        summary: summary.into(),
        remedy: Remedy { summary: cure, basis: Basis::Tested, ..finding.remedy },
        ..finding
    }
    .evidence([rule])
}
