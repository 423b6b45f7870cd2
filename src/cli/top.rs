//! The command `top`. [`super::Command`] can get no variant for it.

use clap::{Parser, ValueEnum};

use super::Cli;
use crate::top::{BUDGET, SortBy, View};

/// Show I/O by PVC, latency by OSD, or where the space went
#[derive(Clone, Parser)]
#[command(name = "top")]
pub(crate) struct Top {
    /// The table to show. -n selects the PVCs and buckets of a namespace
    #[arg(value_enum, default_value_t)]
    pub view: View,
    /// The column to sort by
    #[arg(long, value_name = "COLUMN")]
    pub sort_by: Option<SortBy>,
    /// Repeat until q or Ctrl-C
    #[arg(long, short)]
    pub watch: bool,
    /// The time in which `top space` measures images and subvolumes, the largest images first
    #[arg(long, value_name = "SECONDS", default_value_t = BUDGET, value_parser = clap::value_parser!(u32).range(1..=600))]
    pub budget: u32,
}

impl Top {
    pub(super) fn contradiction(&self, cli: &Cli) -> Option<String> {
        let Cli { source, choice, output, .. } = cli;
        if self.sort_by.is_some_and(|it| !self.view.columns().contains(&it)) {
            let names = self.view.columns().iter().filter_map(|it| Some(it.to_possible_value()?.get_name().to_owned()));
            return Some(format!("this table has no such column: sort by {}", Vec::from_iter(names).join(", ")));
        }
        if (self.watch || self.budget != BUDGET) && (source.bundle.is_some() || choice.example.is_some()) {
            return Some("a bundle has one sample: --watch and --budget need a live cluster".into());
        }
        let flag = super::fits::diagnosis_flags(choice).find(|it| *it != "--example");
        let flag = flag.or(output.output_file.as_ref().map(|_| "--output-file")).or(source
            .connection
            .contexts
            .first()
            .map(|_| "--contexts"));
        flag.map(|it| format!("{it} belongs to `diagnose`; this command has no use for it"))
    }
}
