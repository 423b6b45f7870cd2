//! An object before and after an edit.

use rookdoctor_knowledge::action;
use serde_json::{Value, json};

use super::Edit;
use crate::check::Text;
use crate::facts::{Facts, Gap, Kind, kinds};
use crate::say;

/// The object with all its fields, or why it cannot be changed.
pub(crate) fn read<'s>(facts: &Facts<'s>, object: &action::Object) -> Result<Result<(Kind, &'s Value), Text>, Gap> {
    let Some(kind) = kinds::of(object) else {
        return Ok(Err(say!("this needs human judgment")));
    };
    let whole = facts.whole(kind, &object.ns, &object.name)?;
    Ok(whole.map(|it| (kind, it)).ok_or_else(|| say!("{} {} does not exist", kind.kind, object.name)))
}

/// The object after an edit; `None` if the edit does not apply to it.
pub(crate) fn applied(mut object: Value, edit: &Edit) -> Option<Value> {
    match edit {
        Edit::Scale(replicas) => json_patch::merge(&mut object, &json!({"spec": {"replicas": replicas}})),
        Edit::Cordon(cordon) => {
            json_patch::merge(&mut object, &json!({"spec": {"unschedulable": cordon.then_some(true)}}))
        }
        Edit::Merge(patch) => json_patch::merge(&mut object, patch),
        Edit::JsonPatch(patch) => {
            json_patch::patch(&mut object, &serde_json::from_value::<json_patch::Patch>(patch.clone()).ok()?).ok()?
        }
        Edit::Untaint { key, effect } => {
            let taints = object["spec"]["taints"].as_array().into_iter().flatten();
            let kept: Vec<&Value> =
                taints.filter(|it| it["key"] != **key || (!effect.is_empty() && it["effect"] != **effect)).collect();
            let patch = json!({"spec": {"taints": (!kept.is_empty()).then_some(kept)}});
            json_patch::merge(&mut object, &patch);
        }
        Edit::Container { name, patch } => {
            let containers = object.pointer_mut("/spec/template/spec/containers")?.as_array_mut()?;
            json_patch::merge(containers.iter_mut().find(|container| container["name"] == **name)?, patch);
        }
    }
    Some(object)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn untaint_removes_only_the_named_taint() {
        let node =
            json!({"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}, {"key": "a", "effect": "NoExecute"}]}});
        let untaint = |effect: &str| applied(node.clone(), &Edit::Untaint { key: "a".into(), effect: effect.into() });
        assert_eq!(untaint("NoSchedule"), Some(json!({"spec": {"taints": [{"key": "a", "effect": "NoExecute"}]}})));
        assert_eq!(untaint(""), Some(json!({"spec": {}})));
    }
}
