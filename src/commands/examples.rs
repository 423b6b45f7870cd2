//! `examples`: the built-in bundles.

use serde::Serialize;

use crate::cli::Format;
use crate::examples::ALL;
use crate::lang::{Lang, phrase};
use crate::page::{Ink, Page};
use crate::screen::Screen;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Example {
    name: &'static str,
    short_name: &'static str,
    about: &'static str,
}

pub(super) fn run(format: Format, lang: Lang, screen: &Screen) -> anyhow::Result<()> {
    let examples: Vec<Example> = ALL
        .iter()
        .map(|example| Example { name: example.name, short_name: example.short_name(), about: example.about })
        .collect();
    super::print(screen, format, &examples, |examples| human(examples, lang, screen.width))
}

fn human(examples: &[Example], lang: Lang, width: usize) -> String {
    let longest = examples.iter().map(|example| example.short_name.len()).max().unwrap_or_default();
    let mut page = Page::new(width);
    for example in examples {
        let name = format!("{:longest$}  ", example.short_name);
        page.hang(&[(Ink::Command, &name)], Ink::Plain, &phrase(example.about).told(lang));
    }
    page.blank();
    page.line("", Ink::Dim, "kubectl rookdoctor diagnose --example NAME");
    page.finish()
}
