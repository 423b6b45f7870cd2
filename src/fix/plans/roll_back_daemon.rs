//! `rollout undo` of an MDS or RGW, after the rollback of its resource.

use rookdoctor_engine::safe_previous_template;

use super::of_operations::{Steps, missing};
use crate::facts::{Facts, both};
use crate::fix::{Act, Object, Step};
use crate::operation::{Target, kind};
use crate::say;

pub(super) fn steps(facts: &Facts<'_>, target: &Target) -> Steps {
    let Target { ns, name, .. } = target;
    let (read, template) = both(facts.whole(kind(target), ns, name), safe_previous_template(facts, ns, name))?;
    let Some(read) = read else { return missing(target) };
    let object = Object::of(kind(target), read);
    let Some(template) = template.filter(|_| read["status"]["readyReplicas"].as_u64() < Some(1)) else {
        return Ok(Err(say!("the change does not fit {}: diagnose again", object)));
    };

    let mut after = read.clone();
    after["spec"]["template"]["spec"] = template["spec"].clone();
    let does = say!("roll back {}, which Rook may not update while it is down", object);
    Ok(Ok(vec![Step::new(does, Act::Patch { object, before: read.clone(), after })]))
}
