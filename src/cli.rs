//! The command line.

mod commands;
mod fits;
mod help;
mod language;
mod order;
mod shared;
mod time;
mod top;
pub mod work;

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::error::ErrorKind;
use clap::parser::ValueSource;
use clap::{Arg, CommandFactory, FromArgMatches, Parser, Subcommand};

pub use commands::{
    Capture, Diff, DryRun, Fix, FixAction, Guard, Manifests, Preflight, Probe, Publish, Rbac, SchemaOf, Serve,
    Suppress, Watch,
};
use fits::contradiction;
pub(crate) use fits::formats;
use order::{join_kind_and_name, program, put_command_first};
pub use shared::{Choice, Connection, Format, Output, Shell, Source};
pub(crate) use time::NO_LIMIT;
pub(crate) use top::Top;

/// The time for a capture unless `--timeout` is given: it reads a hundred times what a diagnosis does.
const CAPTURE_TIME: Duration = Duration::from_secs(600);
/// The time to wait (`--wait`) unless `--timeout` is given.
const WAIT_TIME: Duration = Duration::from_secs(600);
pub(crate) const ABOUT: &str = "\
Finds the root cause when a Rook-Ceph cluster breaks, and shows how to fix it.

With no command, runs a read-only diagnosis of the current context's cluster.
Only fix, guard, publish, the commands for planned work, and probe --create, --storage or --clean write to the cluster.";

pub(crate) const EXIT_STATUS: &str = "\
Exit status:
  0  healthy                       64  usage error
  1  warning                       70  internal error
  2  something is broken          130  interrupted
  3  some data could not be read, or the cluster or bundle could not be opened
  4  a fix failed or could not be verified
  5  a fix was not applied: declined, no --yes, or blocked by a guard";

const COMPLETION_HELP: &str = "\
kubectl rookdoctor <TAB>, in any shell with kubectl completion (kubectl 1.26 or
later); any directory in PATH will do:
  kubectl rookdoctor completion kubectl > ~/.local/bin/kubectl_complete-rookdoctor
  chmod +x ~/.local/bin/kubectl_complete-rookdoctor

kubectl-rookdoctor <TAB>, in this shell:
  bash        source <(kubectl rookdoctor completion bash)
  zsh         source <(kubectl rookdoctor completion zsh)
  fish        kubectl rookdoctor completion fish | source
  PowerShell  kubectl rookdoctor completion powershell | Out-String | iex

Shift-W in k9s, for `why`:
  mkdir -p ~/.config/k9s/plugins
  kubectl rookdoctor completion k9s > ~/.config/k9s/plugins/rookdoctor.yaml";

const PUBLISH_HELP: &str = "\
It writes only:
  the ConfigMap   report.json (capped, as a ConfigMap holds 1 MiB; omissions are listed
                  in the annotation rookdoctor.dev/left-out), summary.md, and told.json,
                  which tracks what was already reported. An existing ConfigMap without
                  the label rookdoctor.dev/report=true is never overwritten.
  Events          on the CephCluster: a Warning for each new root cause, and a Normal
                  Event when it is resolved. At most 20 of each per run; none for new
                  root causes if told.json cannot be read.

Exit status: 0 if everything was published, regardless of cluster health (with
--fail-on, as for `diagnose`); 3 if something could not be published.";

const WATCH_HELP: &str = "\
On a terminal, shows a live view with one line per stage. Otherwise prints one line
per change, or one JSON object with -o json. A stage that takes longer than usual is
diagnosed, and its root cause is shown below it. There is no timeout unless you set
--timeout.

Exit status: as for `diagnose`, for the final state of the cluster; at least 1 if a
stage is unfinished when the timeout expires.";

const LAYOUT: &str = "\
{about-with-newline}
{usage-heading} {usage}

{all-args}{after-help}";

/// `kubectl rookdoctor`
#[derive(Clone, Parser)]
#[command(version, about = ABOUT, long_about = None, after_help = EXIT_STATUS, help_template = LAYOUT)]
#[command(args_override_self = true, max_term_width = 100, arg = baseline(), subcommands = [Top::command()])]
pub struct Cli {
    #[command(flatten)]
    pub source: Source,
    #[command(flatten)]
    pub choice: Choice,
    #[command(flatten)]
    pub output: Output,
    #[command(subcommand)]
    pub command: Option<Command>,
}

impl Cli {
    fn is_planned_work(&self) -> bool {
        use Command::{Abort, Drain, Resume, Retire, Shutdown};
        matches!(self.command, Some(Drain(_) | Retire(_) | Shutdown(_) | Resume(_) | Abort(_)))
    }

    /// The namespace of CephClusters that `-n` names. With `trace` and `why` it is that of the claim or the pod.
    pub fn cluster_namespace(&self) -> Option<&str> {
        let of_object = matches!(self.command, Some(Command::Trace { .. } | Command::Why { .. }));
        self.source.namespace.as_deref().filter(|_| !of_object)
    }
}

#[derive(Clone, Debug, Subcommand)]
pub enum Command {
    /// Diagnose a cluster (the default command)
    #[command(alias = "status")]
    Diagnose,
    /// Explain why an object or a Ceph daemon is unhealthy, or why an alert fires
    Why {
        /// web-0, pvc/shop/data, deploy/web, ns/shop, cephfs/NAME, pool/NAME, osd.3; or alert/NAME, alert/all. -n is its namespace
        #[arg(
            value_name = "OBJECT",
            default_value = "",
            hide_default_value = true,
            required_unless_present = "filename"
        )]
        object: String,
        /// Explain the alerts in this JSON from Alertmanager (a webhook, its API or amtool); - for stdin
        #[arg(short, long, value_name = "PATH", conflicts_with = "object")]
        filename: Option<PathBuf>,
    },
    /// Trace a volume from pod to disks, or show the impact of losing an OSD, node or pool
    Trace {
        /// data-0, pod/web-0, pvc/data-0, pv/NAME, obc/NAME; or osd.7, node/NAME, pool/NAME. -n is the pod or PVC namespace
        #[arg(value_name = "PVC|POD|OSD|NODE|POOL")]
        object: String,
    },
    /// Follow a deployment, an upgrade, a node rejoining or data recovery until it completes
    #[command(after_help = WATCH_HELP)]
    Watch(Watch),
    /// Run pre-checks before you install Rook, apply manifests, take a node down or upgrade
    Preflight(Preflight),
    /// Test the storage network from running pods, or I/O on new volumes and buckets
    Probe(Probe),
    /// List the available fixes, or show, confirm, apply and verify one
    Fix(Fix),
    /// Drain nodes for a reboot or other work, one failure domain at a time
    Drain(work::Drain),
    /// Move the data off an OSD or a node, and remove it from the cluster
    Retire(work::Retire),
    /// Stop the applications and Ceph in order, so that all machines can be powered off
    Shutdown(work::Confirm),
    /// Continue a drain or a retirement, or start the cluster after a shutdown
    #[command(alias = "start")]
    Resume(work::Resume),
    /// Abandon a drain, a retirement or a shutdown, and restore what it has changed
    Abort(work::Confirm),
    /// Watch the cluster and apply allowlisted fixes unattended
    Guard(Guard),
    /// Capture a cluster in a bundle that can be diagnosed anywhere (--bundle)
    Capture(Capture),
    /// Compare a cluster with an earlier bundle or report
    Diff(Diff),
    /// Merge the captures of an incident and the fixes applied from here into one account
    Postmortem {
        /// Bundles of one cluster, in any order
        #[arg(value_name = "CAPTURE", required = true)]
        captures: Vec<PathBuf>,
    },
    /// Serve a bundle to kubectl and k9s, read-only
    Serve(Serve),
    /// Diagnose, and write the report to a ConfigMap, Events and metrics
    #[command(after_help = PUBLISH_HELP)]
    Publish(Publish),
    /// Print the manifests that run `publish` on a schedule
    Manifests(Manifests),
    /// Run a read-only Model Context Protocol (MCP) server for agents on stdin and stdout
    Mcp,
    /// Print the roles that this tool needs, or check which permissions you lack (--check)
    Rbac(Rbac),
    /// Explain a check, an area, a Ceph health code or an error message, and how to fix it
    #[command(arg = message_flag())]
    Explain {
        /// A check (NET007, nad-default-route), an area (NET), a Ceph health code (POOL_APP_NOT_ENABLED), or an alert (CephOSDDown)
        #[arg(value_name = "CODE|NAME|AREA", default_value = "", hide_default_value = true)]
        #[arg(required_unless_present = MESSAGE)]
        check: String,
    },
    /// `explain --message`
    #[command(skip)]
    ExplainMessage { line: String },
    /// Print a --suppressions entry that suppresses a finding until a given date
    Suppress(Suppress),
    /// List all checks
    Checks {
        /// Write each check's page to this directory as CODE.md instead
        #[arg(long, value_name = "DIR")]
        pages: Option<PathBuf>,
    },
    /// List the built-in example clusters (--example)
    Examples,
    /// Print the JSON Schema of `-o json`
    Schema {
        /// The output to describe: a diagnosis, or the lines that `watch` prints
        #[arg(value_name = "diagnose|watch", value_enum, default_value_t, hide_possible_values = true)]
        of: SchemaOf,
    },
    /// Print the version
    Version,
    /// Print a shell completion script, or the k9s plugins
    #[command(after_help = COMPLETION_HELP)]
    Completion {
        /// A shell; kubectl for `kubectl rookdoctor <TAB>` in any shell; k9s for the k9s plugins
        #[arg(value_name = "SHELL")]
        shell: Shell,
    },
    /// Print completions of the last word for kubectl
    #[command(hide = true)]
    Complete {
        #[arg(value_name = "WORD", trailing_var_arg = true, allow_hyphen_values = true)]
        words: Vec<OsString>,
    },
    /// Print the man page
    #[command(hide = true)]
    Man,
}

const MESSAGE: &str = "message";

/// The flag that turns [`Command::Explain`] into [`Command::ExplainMessage`].
fn message_flag() -> Arg {
    let help =
        "A log line or error message: show every fact that matches, and which one wins. Exits with 3 if none does";
    Arg::new(MESSAGE).long(MESSAGE).value_name("LINE").allow_hyphen_values(true).conflicts_with("check").help(help)
}

const BASELINE: &str = "baseline";

fn baseline() -> Arg {
    let help = "An earlier capture of this cluster: what differs from it counts as a change (diagnose, fix)";
    Arg::new(BASELINE)
        .long(BASELINE)
        .value_name("CAPTURE")
        .value_parser(clap::value_parser!(PathBuf))
        .global(true)
        .help(help)
}

/// A command line, with the flags that [`Cli`] cannot get a field for.
#[non_exhaustive]
pub struct Invocation {
    pub cli: Cli,
    pub baseline: Option<PathBuf>,
    pub(crate) top: Option<Top>,
}

/// Reads the command line; the first argument is the program's own name.
pub fn parse_invocation(args: impl IntoIterator<Item = OsString>) -> Result<Invocation, clap::Error> {
    let mut args: Vec<OsString> = args.into_iter().collect();
    let mut command = help::shortened(Cli::command().bin_name(program(args.first())), language::of_help(&args));
    put_command_first(&mut args, &command);
    join_kind_and_name(&mut args, &command);
    let matches = command.try_get_matches_from_mut(args)?;
    let mut cli = Cli::from_arg_matches(&matches).map_err(|error| error.format(&mut command))?;
    if let Some(line) = matches.subcommand_matches("explain").and_then(|explain| explain.get_one::<String>(MESSAGE)) {
        cli.command = Some(Command::ExplainMessage { line: line.clone() });
    }
    let is_default = matches.value_source("timeout") == Some(ValueSource::DefaultValue);
    if matches!(cli.command, Some(Command::Capture(_))) && is_default {
        cli.source.timeout = CAPTURE_TIME;
    }
    if (matches!(cli.command, Some(Command::Watch(_) | Command::Guard(_))) || cli.is_planned_work()) && is_default {
        cli.source.timeout = NO_LIMIT;
    }
    if let Some(Command::Fix(fix)) = &mut cli.command {
        fix.has_timeout = !is_default;
    }
    if let Some(Command::Preflight(preflight)) = &mut cli.command {
        preflight.has_timeout = !is_default;
    }
    if cli.choice.wait && is_default {
        cli.source.timeout = WAIT_TIME;
    }
    let baseline = matches.get_one::<PathBuf>(BASELINE).cloned();
    let top = matches.subcommand_matches("top").map(Top::from_arg_matches).transpose()?;
    let takes_baseline = top.is_none()
        && matches!(cli.command, None | Some(Command::Diagnose | Command::Fix(_)))
        && cli.source.connection.contexts.is_empty();
    if baseline.is_some() && !takes_baseline {
        return Err(command.error(ErrorKind::ArgumentConflict, "--baseline is for diagnose and fix, in one context"));
    }
    match contradiction(&cli, matches.subcommand_name()).or_else(|| top.as_ref()?.contradiction(&cli)) {
        Some(message) => Err(command.error(ErrorKind::ArgumentConflict, message)),
        None => Ok(Invocation { cli, baseline, top }),
    }
}

/// What is meant so far by a line that is still being typed: the cluster, and the name of the command.
pub(crate) fn so_far(words: &[OsString]) -> (Option<Source>, Option<String>) {
    let mut words = words.to_vec();
    let command = Cli::command();
    put_command_first(&mut words, &command);
    let Ok(matches) = command.ignore_errors(true).try_get_matches_from(words) else { return (None, None) };
    (Source::from_arg_matches(&matches).ok(), matches.subcommand_name().map(str::to_owned))
}

#[cfg(test)]
mod tests {
    use super::time::duration;
    use super::*;

    fn read(line: &str) -> Result<Cli, String> {
        parse_invocation(line.split_whitespace().map(OsString::from))
            .map(|it| it.cli)
            .map_err(|error| error.to_string())
    }

    #[test]
    fn the_definition_is_sound() {
        Cli::command().debug_assert();
    }

    #[test]
    fn flags_mean_the_same_before_and_after_the_command() {
        for line in [
            "kubectl-rookdoctor --context prod -n rook diagnose --only NET,MON -o json --as-group a --as-group b",
            "kubectl-rookdoctor diagnose --context prod -n rook --only NET,MON -o json --as-group a --as-group b",
            "kubectl-rookdoctor --only NET,MON --as-group a --as-group b -o json --context prod --namespace rook",
            "kubectl-rookdoctor --only NET --as-group a -ojson diagnose --as-group=b --only=MON --context prod -n rook",
            "kubectl-rookdoctor --only NET -vn diagnose --as-group a diagnose --as-group b --only MON --context prod -n rook -o json",
        ] {
            let cli = read(line).unwrap();
            assert_eq!(cli.source.connection.context.as_deref(), Some("prod"), "{line}");
            assert_eq!(cli.source.namespace.as_deref(), Some("rook"), "{line}");
            assert_eq!(cli.source.connection.as_group, ["a", "b"], "{line}");
            assert_eq!(cli.choice.only, ["NET", "MON"], "{line}");
            assert_eq!(cli.output.output, Format::Json, "{line}");
        }
    }

    #[test]
    fn contradictions_are_told_wherever_they_stand() {
        for (line, part) in [
            ("x --bundle b --context c", "--bundle reads a bundle, --context connects"),
            ("x --bundle b diagnose --token t", "--token connects to a live cluster"),
            ("x --example e diagnose --bundle b", "both say what to diagnose"),
            ("x --example e --kubeconfig k", "--example reads a bundle, --kubeconfig"),
            ("x -n a -A", "contradict"),
            ("x -q diagnose -v", "contradict"),
            ("x explain NET007 --only NET", "--only belongs to `diagnose`"),
            ("x --fail-on never checks", "--fail-on belongs to `diagnose`"),
            ("x -o markdown explain NET007", "-o markdown belongs to `diagnose`"),
            ("x fix -o junit", "-o junit belongs to `diagnose`"),
            ("x completion bash -o json", "-o json belongs to `diagnose`"),
            ("x checks --output-file a", "--output-file belongs to `diagnose`"),
            ("x --timeout soon", "\"soon\" is not a time"),
            ("x capture --bundle b", "--bundle reads a bundle, `capture` reads a live cluster"),
            ("x capture -f - -o json", "give one of them"),
            ("x capture --only NET", "--only belongs to `diagnose`"),
            ("x manifests --example e", "`manifests` is for a live cluster"),
            ("x manifests --schedule often", "is not a schedule"),
            ("x manifests --node n", "--textfile-folder"),
            ("x manifests --only NET", "--only belongs to `diagnose`"),
            ("x publish --bundle b", "`publish` writes to a live cluster"),
            ("x publish --example e", "`publish` writes to a live cluster"),
            ("x publish --configmap a/b/c", "is not [NAMESPACE/]NAME"),
            ("x publish --push gw:9091", "is not http"),
            ("x publish -o prometheus", "-o prometheus belongs to `diagnose`"),
            ("x rbac --bundle b", "--bundle reads a bundle, `rbac` is for a live cluster"),
            ("x rbac --namespace-only -A", "--namespace-only and --all-namespaces contradict"),
            ("x rbac --check --subject user:a", "cannot be used with"),
            ("x rbac --namespace-only --also a", "cannot be used with"),
            ("x rbac --subject ann", "is none of user:NAME"),
            ("x --wait --example e", "--example reads a bundle, which never changes"),
            ("x diagnose --bundle b --wait", "--bundle reads a bundle, which never changes"),
            ("x --wait --fail-on never", "--wait would not wait"),
            ("x diff a b --wait", "--wait belongs to `diagnose`"),
            ("x fix --wait", "--wait belongs to `diagnose`"),
            ("x --contexts a,b --context c", "--context belongs to one"),
            ("x --contexts a,b --server c", "--server belongs to one"),
            ("x --contexts a,b --token c", "--token belongs to one"),
            ("x --contexts a,b --bundle c", "--contexts connects to a live cluster"),
            ("x --contexts a,b --example c", "--contexts connects to a live cluster"),
            ("x --contexts a,b --wait", "--wait waits for one cluster"),
            ("x capture --contexts a,b", "--contexts belongs to `diagnose`"),
            ("x serve", "say what to serve"),
            ("x serve b --example e", "BUNDLE and --example both say"),
            ("x serve --bundle b c", "BUNDLE and --bundle both say"),
            ("x serve b --context c", "`serve` serves a bundle, --context connects"),
            ("x serve b --only NET", "--only belongs to `diagnose`"),
            ("x serve b --port 70000", "70000 is not in 0..=65535"),
        ] {
            let error = read(line).err().unwrap_or_default();
            assert!(error.contains(part), "{line}: {error}");
        }
    }

    #[test]
    fn flags_may_stand_anywhere_around_the_parts_of_a_command() {
        for line in [
            "x --context lab fix undo 2026 --yes",
            "x fix --context lab undo 2026 --yes",
            "x fix undo --context lab -y 2026",
            "x --context lab -y fix undo 2026",
        ] {
            let cli = read(line).unwrap_or_else(|error| panic!("{line}: {error}"));
            assert_eq!(cli.source.connection.context.as_deref(), Some("lab"), "{line}");
            let Some(Command::Fix(Fix { action: Some(FixAction::Undo { id, yes: true }), .. })) = cli.command else {
                panic!("{line}")
            };
            assert_eq!(id, "2026", "{line}");
        }
        let cli = read("x --context history fix OVN007 --dry-run -n undo").unwrap();
        let Some(Command::Fix(fix)) = cli.command else { panic!() };
        assert_eq!((fix.check.as_deref(), fix.dry_run), (Some("OVN007"), Some(DryRun::Client)));
    }

    #[test]
    fn commands_with_few_flags_show_their_own() {
        for (line, own) in [("x fix history --help", "x fix history -o json"), ("x suppress --help", "--until <TIME>")]
        {
            let help = read(line).err().unwrap_or_default();
            assert!(help.contains(own) && help.contains("Cluster and output flags"), "{help}");
            assert!(help.lines().count() < 30 && !help.contains("--kubeconfig"), "{help}");
        }
    }

    #[test]
    fn a_capture_has_more_time() {
        for (line, seconds) in [
            ("x capture", 600),
            ("x capture --timeout 60s", 60),
            ("x --timeout 5m capture -f a.tgz", 300),
            ("x diagnose", 60),
            ("x --wait", 600),
            ("x diagnose --wait --timeout 5s", 5),
            ("x", 60),
        ] {
            assert_eq!(read(line).unwrap().source.timeout, Duration::from_secs(seconds), "{line}");
        }
    }

    #[test]
    fn times_are_written_as_for_kubectl() {
        for (text, expected) in [
            ("30s", Some(Duration::from_secs(30))),
            ("2m", Some(Duration::from_secs(120))),
            ("1m30s", Some(Duration::from_secs(90))),
            ("500ms", Some(Duration::from_millis(500))),
            ("45", Some(Duration::from_secs(45))),
            ("0", Some(NO_LIMIT)),
            ("0s", Some(NO_LIMIT)),
            ("99999999999h", None),
            ("", None),
            ("s", None),
            ("5x", None),
            ("1m30", None),
        ] {
            assert_eq!(duration(text).ok(), expected, "{text:?}");
        }
    }

    #[test]
    fn the_usage_names_what_was_typed() {
        for (argv0, program_name) in [
            ("kubectl-rookdoctor", "kubectl rookdoctor"),
            ("/usr/bin/kubectl-rookdoctor", "kubectl rookdoctor"),
            ("kubectl-rook_doctor", "kubectl rook-doctor"),
            ("./rookdoctor", "rookdoctor"),
        ] {
            assert_eq!(program(Some(&argv0.into())), program_name);
        }
    }
}
