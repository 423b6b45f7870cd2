//! The questions of `fix` in a terminal. They are no result, so they go where progress goes.

use std::collections::BTreeSet;
use std::io::{self, IsTerminal, Write};

use super::Session;
use crate::clean::{self, clean};
use crate::cli::Format;
use crate::exit::Failed;
use crate::fix::hazard::Accept;
use crate::say;

/// The one question before a change. A hazard is accepted by typing its name. A script passes `--yes`, which covers none.
pub(super) async fn confirmed(
    session: &Session<'_>,
    yes: bool,
    hazards: &BTreeSet<Accept>,
    details: impl Fn() -> Result<(), Failed>,
) -> Result<bool, Failed> {
    if yes || !io::stdin().is_terminal() || session.cli.output.output != Format::Human {
        return Ok(yes && hazards.is_empty());
    }
    let names = Vec::from_iter(hazards.iter().map(|it| it.name())).join(",");
    let question = match names.as_str() {
        "" => say!("Apply? [y/N/details]"),
        names => say!("Apply? Type {} to accept the risk [N/details]", names),
    };
    loop {
        match answer(&question.told(session.lang)).await?.as_str() {
            "" | "n" | "no" => return Ok(false),
            "d" | "details" | "e" | "explain" => details()?,
            "y" | "yes" if names.is_empty() => return Ok(true),
            typed if typed.replace(' ', "") == names => return Ok(true),
            _ => {}
        }
    }
}

/// A line that a person types.
pub(in crate::commands) async fn answer(question: &str) -> Result<String, Failed> {
    Ok(line_typed(question).await?.to_lowercase())
}

/// The same with its case kept.
pub(super) async fn line_typed(question: &str) -> Result<String, Failed> {
    Ok(read_line(question).await?.trim().to_owned())
}

/// Whether a person pressed only Enter. The end of the input confirms nothing.
pub(super) async fn is_enter_pressed(question: &str) -> Result<bool, Failed> {
    let line = read_line(question).await?;
    Ok(line.ends_with('\n') && line.trim().is_empty())
}

async fn read_line(question: &str) -> Result<String, Failed> {
    write!(io::stderr(), "{}", clean(question, clean::SENTENCE) + " ")?;
    io::stderr().flush()?;
    let read = tokio::task::spawn_blocking(|| {
        let mut line = String::new();
        io::stdin().read_line(&mut line).map(|_| line)
    });
    super::or_interrupt(async { Ok(read.await??) }).await
}
