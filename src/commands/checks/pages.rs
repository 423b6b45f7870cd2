//! A page for each code, retired ones too, and their index, as files: what links in reports, alerts and Events lead to.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use anyhow::Context;

use super::markdown::{declared, line, lines, retired};
use crate::check::{Area, Check};
use crate::checks::{ALL, RETIRED};
use crate::commands::diagnose::replace;
use crate::report::tested;

/// Name and text of every file. `docs/checks/` is a copy of them.
pub fn pages() -> Vec<(String, String)> {
    let current = ALL.iter().map(|check| (check.code, page(check)));
    let retired = RETIRED.iter().map(|(code, heir)| {
        (*code, format!("# {code}\n\nThis code is no longer used. Its question is now asked by {}.\n", link(heir)))
    });
    current.chain(retired).chain([("README", index())]).map(|(code, text)| (format!("{code}.md"), text)).collect()
}

fn index() -> String {
    let mut text = String::from("# Checks\n\nCodes and names are stable: scripts may rely on them.\n");
    for area in Area::ALL {
        line(&mut text, format_args!("\n## {}: {}\n", area.prefix(), area.title()));
        for check in ALL.iter().filter(|check| check.area == *area) {
            line(&mut text, format_args!("- {} {}", link(check.code), check.name));
        }
    }
    retired(&mut text, link);
    text
}

/// Writes them into a directory. Files of other names in it stay as they are.
pub(super) fn write(directory: &Path) -> anyhow::Result<usize> {
    fs::create_dir_all(directory).with_context(|| format!("cannot create the directory {}", directory.display()))?;
    let pages = pages();
    for (name, text) in &pages {
        replace(&directory.join(name), text)?;
    }
    Ok(pages.len())
}

/// The page of one check. What to do comes first: who follows a link has the fault already.
fn page(check: &Check) -> String {
    let mut text = format!("# {} {}\n", check.code, check.name);
    if check.cures.is_some() {
        let code = check.code;
        line(&mut text, format_args!("\nThe tool can fix it, where that is safe: `kubectl rookdoctor fix {code}`"));
    }
    let tested: BTreeSet<String> = tested::of_check(check.code)
        .map(|it| {
            format!(
                "- Rook {}, Ceph {}, Kubernetes {}: {}",
                it.versions.rook, it.versions.ceph, it.versions.kubernetes, it.remedy
            )
        })
        .collect();
    if !tested.is_empty() {
        line(
            &mut text,
            format_args!("\nThese remedies have healed a real cluster in the [game day](../game-day.md):\n"),
        );
        tested.iter().for_each(|remedy| line(&mut text, format_args!("{remedy}")));
    }
    let mut sections: Vec<Vec<&str>> = vec![Vec::new()];
    for words in lines(check) {
        match sections.last_mut() {
            Some(section) if !words.starts_with("# ") => section.push(words),
            _ => sections.push(vec![words]),
        }
    }
    sections.sort_by_key(|section| section.first() != Some(&"# Fix"));
    for section in sections.iter().filter(|section| !section.is_empty()) {
        let words = section.join("\n");
        line(&mut text, format_args!("\n#{}", words.trim_end()));
    }
    declared(&mut text, check, link);
    line(&mut text, format_args!("\n[All checks](README.md)"));
    text
}

/// To the page beside it.
fn link(code: &str) -> String {
    format!("[{code}]({code}.md)")
}
