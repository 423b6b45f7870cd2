//! Narrows a remedy that lists the places of an option to the one that sets the value which the error quotes.

use super::changes::has_word;
use super::ranges;
use crate::action::Mutation;
use crate::check::{Finding, Remedy, Text};
use crate::cure::options::removal;
use crate::facts::Facts;
use crate::hazard::Hazard;
use crate::operation::Resource;
use crate::say;
use crate::shell::Command;

pub(crate) fn narrow_to_origin(facts: &Facts<'_>, finding: &mut Finding) {
    let lists_places = finding.remedy.field.is_some() || finding.remedy.steps.iter().any(|it| it.edited().is_some());
    if let Some((summary, steps)) = lists_places.then(|| at_origin(facts, finding)).flatten() {
        let restarts = finding.remedy.steps.iter().filter(|it| matches!(it.writes(), [Mutation::Restart(_)]));
        finding.remedy = Remedy::guided(summary).steps(steps).steps(restarts.cloned().map(Command::after_that));
    }
}

fn at_origin(facts: &Facts<'_>, Finding { remedy, evidence, .. }: &Finding) -> Option<(Text, Vec<Command>)> {
    let is_quoted = |value: &str| evidence.iter().any(|it| it.source().is_message() && has_word(&it.excerpt, value));
    let advice = remedy.summary.english();
    let named = facts.ceph_options().ok()?.iter().filter(|it| it.mask.is_empty() && has_word(&advice, &it.name));
    let [option] = named.filter(|it| it.value.len() > 2 && is_quoted(&it.value)).collect::<Vec<_>>()[..] else {
        return None;
    };
    let network = &facts.ceph_cluster().ok()?.spec.all["network"];
    let in_spec = network["addressRanges"].to_string();
    if ranges::split(&option.value).any(|it| has_word(&in_spec, it)) {
        // Nothing records the right range.
        let is_of_cluster = |it: &&Command| it.edited().is_some_and(|it| it.is(Resource::CephCluster));
        let place = "spec.network.addressRanges";
        let summary = say!("{} {} is set in {}: correct it there, if it is wrong", option.name, option.value, place);
        return Some((summary, vec![remedy.steps.iter().find(is_of_cluster)?.clone()]));
    }
    // Rook detects the ranges of these networks, and writes them to the database.
    if network["provider"] == "multus" && option.section == "global" {
        return None;
    }
    let (place, mut steps) = removal(facts, option).ok()?;
    steps[0] = steps.first()?.clone().when("if the option is not needed");
    if ["public_network", "cluster_network"].contains(&option.name.as_str()) {
        match ranges::is_in_use(facts, &option.value) {
            // Then the node is at fault, and not the option.
            Some(true) => return None,
            Some(false) => {}
            None => steps[0] = steps[0].clone().with_hazard(Hazard::StopIo),
        }
    }
    Some((say!("{} {} is set in {}: correct it there, if it is wrong", option.name, option.value, place), steps))
}
