//! More objects than a check may open: they are listed at once and grouped, and some of each group are opened.

use std::collections::{BTreeMap, BTreeSet};

use crate::facts::{Fact, Facts, Gap, Kind, OPEN_AT_MOST, Select, Unknown, Why, optional};
use crate::objects::kube::{Meta, Pod};

/// The first item of each group, then the second of each, and so on.
pub(crate) fn in_turns<K: Ord, T>(items: impl IntoIterator<Item = (K, T)>) -> Vec<T> {
    let mut taken = BTreeMap::new();
    let turn = |(group, item)| (*taken.entry(group).and_modify(|it| *it += 1).or_insert(0_usize), item);
    let mut turns = Vec::from_iter(items.into_iter().map(turn));
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().map(|(_, item)| item).collect()
}

/// The items that are opened, with some of every group, and the others. Few keep their order.
pub(crate) fn split<K: Ord, T>(items: Vec<T>, group: impl Fn(&T) -> K) -> (Vec<T>, Vec<T>) {
    if items.len() <= OPEN_AT_MOST {
        return (items, Vec::new());
    }
    let mut opened = in_turns(items.into_iter().map(|it| (group(&it), it)));
    let others = opened.split_off(OPEN_AT_MOST);
    (opened, others)
}

/// An object that was not opened, and for which no other stands.
pub(crate) fn left_out(kind: Kind, (ns, name): (&str, &str)) -> Unknown {
    Unknown { fact: Fact::Object { kind, ns: ns.to_owned(), name: name.to_owned() }, why: Why::OverBudget }
}

pub fn name_of(object: &Meta) -> (&str, &str) {
    (&object.namespace, &object.name)
}

/// The pods that Events name. It is empty if they are few, or cannot be listed.
#[derive(Default)]
pub struct ListedPods<'s> {
    pods: BTreeMap<(&'s str, &'s str), &'s Pod>,
    /// A pod that is not listed is gone.
    is_complete: bool,
}

impl<'s> ListedPods<'s> {
    pub fn of<'n>(facts: &Facts<'s>, names: impl Iterator<Item = (&'n str, &'n str)>) -> Result<Self, Gap> {
        let namespaces = Vec::from_iter(names.map(|(ns, _)| ns));
        if namespaces.len() <= OPEN_AT_MOST {
            return Ok(Self::default());
        }
        let (facts, namespaces) = (facts.fresh(), BTreeSet::from_iter(namespaces.into_iter().map(Some)));
        let namespaces = if namespaces.len() > OPEN_AT_MOST { [None].into() } else { namespaces };
        let lists = facts.each(namespaces, |facts, ns| optional(facts.list::<Pod>(*ns, Select::all())))?.seen;
        let is_complete = lists.iter().all(|(_, it)| it.is_some()) && facts.flaws().is_empty();
        let pods = lists.into_iter().filter_map(|(_, it)| it).flatten();
        Ok(Self { pods: pods.map(|it| (name_of(&it.metadata), it)).collect(), is_complete })
    }

    pub fn get(&self, name: (&str, &str)) -> Option<&'s Pod> {
        let pods: &BTreeMap<(&str, &str), &'s Pod> = &self.pods;
        pods.get(&name).copied()
    }

    /// False if the pod is known to be gone, or not to pass the test.
    pub fn may_be(&self, name: (&str, &str), test: impl Fn(&Pod) -> bool) -> bool {
        self.get(name).map_or(!self.is_complete, test)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rare_group_is_opened_wherever_it_stands() {
        let (opened, others) = split(Vec::from_iter(0..100), |it| *it == 99);
        assert!(opened.contains(&99) && opened.len() == OPEN_AT_MOST && others.len() == 100 - OPEN_AT_MOST);
        assert_eq!(split(vec![1, 1, 2], |it| *it), (vec![1, 1, 2], Vec::new()));
    }
}
