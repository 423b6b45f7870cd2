//! The flags of the commands for planned work.

use clap::Args;

use crate::work::retire::Target;

#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Planned work")]
pub struct Confirm {
    /// Change nothing: show the plan
    #[arg(long)]
    pub dry_run: bool,
    /// Do not prompt for confirmation; a plan with hazards also needs --set accept=NAME
    #[arg(short, long)]
    pub yes: bool,
    /// Print the plan as a shell script instead of applying it
    #[arg(long, conflicts_with_all = ["yes", "dry_run"])]
    pub script: bool,
    /// Accept the risks that the plan names: accept=irreversible
    #[arg(long = "set", value_name = "accept=NAME", value_parser = accepted)]
    pub accepted: Vec<Vec<String>>,
}

#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Planned work")]
pub struct Reboot {
    /// Shell command that reboots the drained node $NODE; without it, the work stops for you at each node
    #[arg(long, value_name = "COMMAND")]
    pub reboot_command: Option<String>,
}

#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Planned work")]
pub struct Drain {
    /// Nodes, in the order of the work
    #[arg(value_name = "NODE", required_unless_present = "selector")]
    pub nodes: Vec<String>,
    /// All nodes with these labels instead
    #[arg(short = 'l', long, value_name = "SELECTOR", conflicts_with = "nodes")]
    pub selector: Option<String>,
    #[command(flatten)]
    pub reboot: Reboot,
    #[command(flatten)]
    pub confirm: Confirm,
}

#[derive(Clone, Debug, Args)]
#[command(next_help_heading = "Planned work")]
pub struct Retire {
    /// osd.3, or node/NAME with all its OSDs
    #[arg(value_name = "OSD|NODE")]
    pub(crate) target: Target,
    #[command(flatten)]
    pub confirm: Confirm,
}

#[derive(Clone, Debug, Args)]
pub struct Resume {
    #[command(flatten)]
    pub reboot: Reboot,
    #[command(flatten)]
    pub confirm: Confirm,
}

fn accepted(text: &str) -> Result<Vec<String>, &'static str> {
    let names = text.strip_prefix("accept=").ok_or("write accept=NAME")?;
    Ok(names.split(',').map(str::to_owned).collect())
}
