//! Delivers a document that has more formats than JSON and YAML, with the connection flags in its commands.

use std::io;

use anstream::adapter::strip_str;
use serde_json::Value;

use super::diagnose::replace;
use crate::cli::{Cli, Format};
use crate::exit::Failed;
use crate::report::{json, sarif};
use crate::screen::{Aimed, Screen};

/// Prints the text, or writes it to `--output-file`. JSON and YAML come from [`Screen::aimed`], and SARIF from [`sarif_text`].
pub(super) fn deliver(cli: &Cli, screen: &Screen, text: &str) -> Result<(), Failed> {
    let format = cli.output.output;
    let aimed = || match format {
        Format::Human | Format::Markdown => screen.aim().aimed(text),
        Format::Html | Format::Junit => screen.aim().escaped(|it| maud::html!((it)).into_string()).aimed(text),
        // Metrics have no commands.
        Format::Json | Format::Yaml | Format::Sarif | Format::Prometheus => text.to_owned(),
    };
    let printed: io::Result<()> = match (&cli.output.output_file, format) {
        // A file has no colours.
        (Some(path), _) => return replace(path, &strip_str(&aimed()).to_string()).map_err(Failed::usage),
        (None, Format::Human) => screen.show(text),
        (None, _) => screen.write(&aimed()),
    };
    Ok(printed?)
}

pub(super) fn sarif_text(screen: &Screen, document: &Value) -> anyhow::Result<String> {
    json::json(&Aimed(&screen.aim().escaped(sarif::literal), document))
}
