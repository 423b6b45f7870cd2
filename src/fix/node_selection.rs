//! The disks that Rook takes once a plan has changed the selection of nodes.

use rookdoctor_engine::hazards::selected_disks;
use rookdoctor_knowledge::action::Kind;
use rookdoctor_knowledge::action::fields::{self, Class};
use rookdoctor_knowledge::operation::Resource;
use serde::Deserialize;

use super::hazard::Accept;
use super::{Act, Plan};
use crate::check::Text;
use crate::facts::{Facts, Gap, kinds};
use crate::lang::listed;
use crate::objects::rook::Storage;
use crate::operation::fields::changes;
use crate::say;

/// Names them in a hazard. Returns why the plan is refused, if no node shows its disks.
pub(super) fn review(facts: &Facts<'_>, plan: &mut Plan) -> Result<Option<Text>, Gap> {
    let Some(storage) = plan.steps.iter().rev().find_map(|step| new_selection(&step.act)) else { return Ok(None) };
    let (disks, unread) = selected_disks(facts, &storage)?;
    if disks.is_empty() && !unread.is_empty() {
        return Ok(Some(say!(
            "the disks of {} cannot be read, so it is unknown which ones Rook would take",
            listed(unread)
        )));
    }
    let taken = match disks.into_iter().reduce(|all, it| say!("{}, {}", all, it)) {
        Some(all) => say!("Rook may create OSDs on {}", all),
        None => say!("no selected node has a blank disk that matches now"),
    };
    plan.add_hazard(Accept::NewOsds, taken);
    if !unread.is_empty() {
        plan.add_hazard(
            Accept::NewOsds,
            say!("Rook also takes the matching blank disks of {}, which cannot be read", unread.join(", ")),
        );
    }
    Ok(None)
}

fn new_selection(act: &Act) -> Option<Storage> {
    let Act::Patch { object, before, after } = act else { return None };
    let selects = changes(&[], before, after).iter().any(|it| {
        fields::class(&Kind::Common(Resource::CephCluster), &it.path, it.after, false) == Some(Class::NodeSelection)
    });
    (selects && object.kind == kinds::CEPH_CLUSTER.kind)
        .then(|| Storage::deserialize(&after["spec"]["storage"]).unwrap_or_default())
}
