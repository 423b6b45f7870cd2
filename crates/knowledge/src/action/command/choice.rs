//! The names by which `--set choice=` takes the optional steps of a remedy. A name says what its step does, so it cannot come to mean another.

use super::Command;
use crate::action::{Mutation, Object};
use crate::operation::{CephChange, Edit, Resource};

/// The choice that restores the values from before the trigger.
pub const ROLL_BACK: &str = "roll-back";

/// For each step, the name by which it is chosen. `None` for a step that is no option.
pub(crate) fn choices(steps: &[Command]) -> Vec<Option<String>> {
    let all = Vec::from_iter(steps.iter().enumerate().map(|(at, step)| {
        let is_first = !step.follows() || steps[..at].iter().all(Command::only_reads);
        let is_option = is_first && (step.is_optional() || step.restores.is_some());
        (is_option && !step.only_reads() && !step.is_withdrawn()).then(|| step.names())
    }));
    let unique = |names: &[String; 3]| {
        let is_shared = |level: &usize| all.iter().flatten().filter(|it| it[*level] == names[*level]).count() > 1;
        names[(0..2).find(|it| !is_shared(it)).unwrap_or(2)].clone()
    };
    all.iter().map(|names| names.as_ref().map(unique)).collect()
}

/// Gives each option its name for good, so that it keeps it when it is shown without the others.
pub(in crate::action) fn name_choices(steps: &mut [Command]) {
    for (choice, step) in choices(steps).into_iter().zip(steps) {
        step.choice = choice;
    }
}

impl Command {
    pub fn choice(&self) -> Option<&str> {
        self.choice.as_deref()
    }

    /// Gives it the name by which it is chosen.
    pub fn named(self, choice: impl Into<String>) -> Self {
        Self { choice: Some(choice.into()), ..self }
    }

    pub(crate) fn is_optional(&self) -> bool {
        self.precondition.is_some() || self.effect == super::Effect::Destroys
    }

    /// Its action; that with its target; and that with a digest of all that it says.
    fn names(&self) -> [String; 3] {
        let condition = self.precondition.as_deref().unwrap_or_default();
        let (action, target) = match (&self.choice, self.writes().first()) {
            _ if self.restores.is_some() || self.is_of_history() => (ROLL_BACK.to_owned(), String::new()),
            (Some(name), write) => (name.clone(), write.map(|it| of_write(it).1).unwrap_or_default()),
            (None, Some(write)) => of_write(write),
            (None, None) => ("manual".to_owned(), Vec::from_iter(condition.split(' ').take(6)).join(" ")),
        };
        let said = condition.bytes().chain(self.text.bytes());
        let digest = said.fold(0_u16, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
        let long = slug(&format!("{action} {target}"));
        let short = if self.writes().is_empty() && self.choice.is_none() { long.clone() } else { slug(&action) };
        [short, long.clone(), format!("{long}-{digest:04x}")]
    }
}

/// The action and its target.
fn of_write(write: &Mutation) -> (String, String) {
    let on = |action: &str, object: &Object| (action.to_owned(), object.name.clone());
    let of_kind =
        |verb: &str, it: &Object| on(&format!("{verb} {}", it.kind.name().split('.').next().unwrap_or("")), it);
    let of_words = |words: Vec<String>| {
        let is_verb = |word: &&String| word.bytes().all(|it| it.is_ascii_lowercase() || it == b'-');
        let (action, target) = words.split_at(words.iter().take(4).take_while(is_verb).count());
        (action.join(" "), target.join(" "))
    };
    match write {
        Mutation::Edit(it, Edit::Scale(replicas)) => on(if *replicas == 0 { "scale down" } else { "scale up" }, it),
        Mutation::Edit(it, Edit::Cordon(cordon)) => on(if *cordon { "cordon" } else { "uncordon" }, it),
        Mutation::Edit(it, Edit::Untaint { .. }) => on("remove taint", it),
        Mutation::Edit(it, edit) => match edit.fields().first() {
            Some((path, value)) => {
                let mut keys = path.iter().rev().filter(|key| key.parse::<usize>().is_err());
                let key = keys.next().and_then(|it| it.rsplit('/').next()).unwrap_or_default();
                on(&format!("{} {key}", if value.is_null() { "remove" } else { "set" }), it)
            }
            None => on("patch", it),
        },
        Mutation::OpenEditor(it) => of_kind("edit", it),
        Mutation::Restart(it) if it.is(Resource::Pod) => of_kind("restart", it),
        Mutation::Restart(it) => (format!("restart {}", it.name), it.ns.clone()),
        Mutation::RollBack(it, _) => of_kind("undo", it),
        Mutation::Create(it, _) => of_kind("create", it),
        Mutation::Recreate(it, _) => of_kind("recreate", it),
        Mutation::Delete(it) => of_kind("delete", it),
        Mutation::RestartPods(pods) => ("restart pods".to_owned(), pods.apps.join(" ")),
        Mutation::Drain(node) => ("drain".to_owned(), node.clone()),
        Mutation::RemoveShim { node, .. } => ("remove shim".to_owned(), node.clone()),
        Mutation::Upgrade(_) => ("upgrade".to_owned(), String::new()),
        Mutation::Ceph(CephChange::Pool { pool, field, .. }) => (format!("set {field}"), pool.clone()),
        Mutation::Ceph(CephChange::Quota { pool, value, .. }) => ("set quota".to_owned(), format!("{pool} {value}")),
        Mutation::Ceph(CephChange::Application { pool, name }) => (format!("enable {name}"), pool.clone()),
        Mutation::Ceph(CephChange::Config { section, name, value }) => {
            (format!("{} {name}", if value.is_some() { "set" } else { "remove" }), section.clone())
        }
        Mutation::Ceph(change) => of_words(change.words()),
        Mutation::CephTask(task) => of_words(task.words()),
    }
}

/// Nothing in it needs quoting, and no comma separates it.
fn slug(words: &str) -> String {
    let parts = words.split(|it: char| !it.is_ascii_alphanumeric() && !['.', '_'].contains(&it));
    Vec::from_iter(parts.filter(|it| !it.is_empty())).join("-")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_is_as_short_as_is_unambiguous() {
        let uncordon = |node| Command::from(Mutation::uncordon(node)).when("if so");
        let names = |steps: &[Command]| Vec::from_iter(choices(steps).into_iter().map(Option::unwrap_or_default));
        let by_hand = Command::changes("rm a").when("if the disk is dead");
        assert_eq!(
            names(&[uncordon("w1"), uncordon("w2").after_that(), by_hand]),
            ["uncordon", "", "manual-if-the-disk-is-dead"]
        );
        assert_eq!(names(&[uncordon("w1"), uncordon("w2")]), ["uncordon-w1", "uncordon-w2"]);
        let [one, other] = &names(&[uncordon("w1"), uncordon("w1").when("otherwise")])[..] else { panic!() };
        assert!(one != other && one.starts_with("uncordon-w1-"), "{one} {other}");
    }
}
