//! The tree of `top space`.

use std::collections::BTreeMap;

use super::{Style, bar};
use crate::clean::sentence;
use crate::lang::Text;
use crate::page::{Ink, Page};
use crate::say;
use crate::top::SortBy;
use crate::top::space::{Pool, Space, Writable};
use crate::usage::size;
use crate::usage::space::{Category, Owner, total};

/// Namespaces, and owners of one category or namespace, without `-v`.
const SHOWN: usize = 5;

struct Tree<'p> {
    page: &'p mut Page,
    style: Style,
    /// The bytes of a full bar.
    scale: f64,
}

pub(super) fn draw(page: &mut Page, space: &Space, style: Style) {
    let mut tree = Tree { page, style, scale: space.capacity };
    tree.line(0, Some(space.capacity), false, say!("raw capacity"));
    for (bytes, text) in [
        (space.stored, say!("data in pools")),
        (space.replication, say!("replication and parity")),
        (space.used - space.stored - space.replication, say!("the OSDs' own metadata")),
        (space.capacity - space.used, say!("free")),
    ] {
        tree.line(1, Some(bytes), false, text);
    }
    tree.scale = space.pools.iter().map(|it| it.stored).fold(0.0, f64::max);
    let is_shown = |pool: &&Pool| {
        style.verbose
            || pool.stored > space.stored / 50.0
            || pool.owners.iter().any(|it| it.category != Category::Remainder)
    };
    let (shown, small): (Vec<&Pool>, Vec<&Pool>) = space.pools.iter().partition(is_shown);
    shown.iter().for_each(|pool| tree.pool(pool));
    tree.page.blank();
    if !small.is_empty() {
        tree.line(0, Some(small.iter().map(|it| it.stored).sum()), false, say!("{} small pools (-v)", small.len()));
    }
    let has_no_pv = space.pools.iter().flat_map(|it| &it.owners).any(|it| it.category == Category::NoPv);
    let notes = [
        Some(say!("~ is an estimate, ? was not measured. Pools share the free space of their OSDs.")),
        has_no_pv.then(|| say!("No PV does not mean unused: another cluster or Proxmox VE may use the pool.")),
        (space.nodes_not_sampled > 0)
            .then(|| say!("Untrimmed blocks were not measured on {} nodes.", space.nodes_not_sampled)),
    ];
    notes.into_iter().flatten().for_each(|it| page.hang(&[], Ink::Dim, &it.told(style.lang)));
}

impl Tree<'_> {
    fn line(&mut self, depth: usize, bytes: Option<f64>, is_estimate: bool, text: Text) {
        let amount = bytes.map_or("?".into(), |it| format!("{}{}", if is_estimate { "~" } else { "" }, size(it)));
        let (amount, bar) = (format!("{amount:>9} "), bar(bytes.unwrap_or(0.0), self.scale));
        let start = [(Ink::Plain, &*amount), (Ink::Info, &bar), (Ink::Plain, &" ".repeat(1 + 2 * depth))];
        self.page.hang(&start, if depth == 0 { Ink::Bold } else { Ink::Plain }, &sentence(text.told(self.style.lang)));
    }

    fn sum(&mut self, depth: usize, owners: &[&Owner], text: Text) {
        let bytes = owners.iter().any(|it| it.bytes.is_some()).then(|| total(owners.iter().copied()));
        self.line(depth, bytes, owners.iter().any(|it| it.is_estimate || it.bytes.is_none()), text);
    }

    fn pool(&mut self, pool: &Pool) {
        self.page.blank();
        self.line(0, Some(pool.stored), false, say!("pool {} ({} raw)", pool.name, size(pool.raw)));
        let mut groups: BTreeMap<(Category, Option<&str>), Vec<&Owner>> = BTreeMap::new();
        for owner in &pool.owners {
            let ns = owner.namespace.as_deref().filter(|_| owner.category <= Category::Bucket);
            groups.entry((owner.category, ns)).or_default().push(owner);
        }
        let (mut namespaces, others): (Vec<_>, Vec<_>) = groups.into_iter().partition(|((_, ns), _)| ns.is_some());
        if self.style.sort_by != Some(SortBy::Name) {
            namespaces.sort_by_cached_key(|(_, owners)| std::cmp::Reverse(total(owners.iter().copied()) as u64));
        }
        let rest = namespaces.split_off(self.shown(namespaces.len()));
        for ((category, ns), owners) in &namespaces {
            self.group(owners, say!("{} in {}", category.text(), ns.unwrap_or_default()));
        }
        if !rest.is_empty() {
            self.sum(
                1,
                &Vec::from_iter(rest.iter().flat_map(|(_, owners)| owners).copied()),
                say!("{} more namespaces (-v)", rest.len()),
            );
        }
        others.iter().for_each(|((category, _), owners)| self.group(owners, category.text()));
        if let Some(it) = &pool.writable {
            self.page.hang(&[(Ink::Plain, &" ".repeat(21))], Ink::Dim, &writable(it).told(self.style.lang));
        }
    }

    fn shown(&self, count: usize) -> usize {
        if self.style.verbose { count } else { SHOWN.min(count) }
    }

    fn group(&mut self, owners: &[&Owner], title: Text) {
        self.sum(1, owners, title);
        let (shown, rest) = owners.split_at(self.shown(owners.len()));
        for owner in shown.iter().filter(|it| !it.name.is_empty()) {
            let name = if owner.category <= Category::Bucket { owner.name.clone() } else { owner.full_name() };
            self.sum(2, &[owner], owner.hint.map_or(say!("{}", name), |hint| say!("{} ({})", name, hint.text())));
        }
        if !rest.is_empty() {
            self.sum(2, rest, say!("and {} more (-v)", rest.len()));
        }
    }
}

fn writable(it: &Writable) -> Text {
    let now = if it.is_limited_by_quota {
        say!("writable: {} (quota)", size(it.now))
    } else {
        say!("writable: {}", size(it.now))
    };
    match it.after_host_loss.map(size) {
        _ if it.can_stop => say!("{}; losing a host can stop I/O", now),
        Some(after) if it.stays_degraded => say!("{}; after losing a host ~{}, degraded", now, after),
        Some(after) => say!("{}; after losing a host ~{}", now, after),
        None => now,
    }
}
