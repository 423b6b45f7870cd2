//! A request of a pending pod that exceeds every node that it may run on, even an empty one.

use super::scheduler::Reason;
use crate::cluster::kube::quantity::{bytes, text};
use crate::cluster::node::hostnames::bound_node;
use crate::cluster::node::whole_nodes;
use crate::facts::{Facts, Gap};
use crate::objects::kube::Pod;
use crate::say;

pub(crate) fn unmet(facts: &Facts<'_>, pod: &Pod) -> Result<Option<Reason>, Gap> {
    let bound = bound_node(facts, pod)?;
    let rows: Vec<_> =
        facts.nodes()?.iter().filter(|it| bound.as_ref().is_none_or(|bound| bound.name == it.name)).collect();
    let Some(nodes) = whole_nodes(facts, rows)? else { return Ok(None) };
    let mut requests =
        pod.containers().flat_map(|(it, _)| it.resources.requests.iter().map(move |request| (&it.name, request)));
    Ok(requests.find_map(|(container, (resource, request))| {
        let sizes = nodes.iter().map(|node| {
            let size = text(node.status.allocatable.get(resource)?);
            Some((bytes(&size)?, size))
        });
        let (most, size) =
            sizes.collect::<Option<Vec<_>>>()?.into_iter().max_by(|one, other| one.0.total_cmp(&other.0))?;
        (bytes(&text(request))? > most).then(|| Reason {
            why: say!(
                "container {} requests {}: {}, and no eligible node has more than {}",
                container,
                resource,
                text(request),
                size
            ),
            fix: say!("lower the request: check its unit"),
            field: "resources",
        })
    }))
}
