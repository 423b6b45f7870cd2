//! The branch of a path from a failing object down to the deepest one that has failed.

use super::find::Found;
use super::path::{Part, Path, Phase};
use crate::clean::sentence;
use crate::facts::{Facts, Gap, kinds};
use crate::lang::{Lang, listed};
use crate::page::Node;
use crate::report::concerns::Concerns;
use crate::report::words::first_few;
use crate::say;
use crate::subject::Subject;

/// Levels of the branch, and healthy parts that are named.
const DEPTH: usize = 4;
const NAMED: usize = 3;

/// Ends with the parts that are healthy. Empty if nothing there has failed, or nothing is known of what the object needs.
pub(crate) fn failing_branch(
    facts: &Facts<'_>,
    subject: &Subject,
    concerns: &Concerns,
    lang: Lang,
) -> Result<Vec<Node>, Gap> {
    let path = Path::read(facts, &[Found::of(subject.clone())])?.with_concerns(concerns);
    let Some(root) = path.roots.first().filter(|it| it.phase > Phase::Unknown || worst_need(it).is_some()) else {
        return Ok(Vec::new());
    };
    let mut branch = Vec::from_iter(std::iter::successors(Some(root), |it| worst_need(it)));
    // Of a long branch, the object and the deepest parts.
    branch.drain(1..branch.len().saturating_sub(DEPTH - 1).max(1));
    let node = |(depth, it): (usize, &&Part)| {
        let concern = it.concern.iter().filter(|_| depth > 0).map(|it| format!(" · {}", it.text.told(lang)));
        Node::new(
            depth,
            it.mark(),
            sentence(format!("{} · {}{}", it.label, it.state.told(lang), String::from_iter(concern))),
        )
    };
    let mut nodes = Vec::from_iter(branch.iter().enumerate().map(node));
    let last = branch[branch.len() - 1];
    let healthy = last.needs.iter().flat_map(|it| it.flatten(0)).filter(|(_, it)| it.is_healthy());
    let mut healthy = Vec::from_iter(healthy.map(|(_, it)| it.label.as_str()));
    healthy.sort_by_key(|it| it.len());
    let text = match healthy.len() {
        0 => return Ok(if nodes.len() > 1 { nodes } else { Vec::new() }),
        1..=NAMED => say!("{}", listed(healthy)),
        _ => first_few(&healthy, NAMED),
    };
    nodes.push(Node::new(nodes.len(), Phase::Current.mark(), sentence(text.told(lang))));
    Ok(nodes)
}

/// What a bundle leaves out is no fault.
fn worst_need(part: &Part) -> Option<&Part> {
    let is_obstacle = |it: &Part| it.concern.is_some() && it.subject.as_ref().is_some_and(|it| it.is(kinds::NODE));
    let worst = |need: &Part| {
        let parts = need.flatten(0).into_iter().map(|(_, it)| it);
        parts.filter(|it| it.phase > Phase::Unknown || it.is_unreadable || is_obstacle(it)).map(|it| it.phase).max()
    };
    part.needs.iter().rev().filter(|it| worst(it).is_some()).max_by_key(|it| worst(it))
}
