//! The command line.

mod commands;
mod fits;
mod help;
mod order;
mod shared;
mod time;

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
use order::{program, put_command_first};
pub use shared::{Choice, Connection, Format, Output, Shell, Source};
pub(crate) use time::NO_LIMIT;

/// The time for a capture unless `--timeout` is given: it reads a hundred times what a diagnosis does.
const CAPTURE_TIME: Duration = Duration::from_secs(600);
/// The time to wait (`--wait`) unless `--timeout` is given.
const WAIT_TIME: Duration = Duration::from_secs(600);
pub(crate) const ABOUT: &str = "\
Finds the root cause when a Rook-Ceph cluster breaks, and says what to do.

Without a command it diagnoses the cluster of the current context, which only
reads. Only fix, guard, publish and probe --create or --clean write to it.";

pub(crate) const EXIT_STATUS: &str = "\
Exit status:
  0  healthy                       64  wrong usage
  1  a warning                     70  internal error
  2  something is broken          130  interrupted
  3  not everything could be seen, or the cluster or bundle could not be opened
  4  a fix failed, or did not verify
  5  a fix was not applied: declined, no --yes, or a guard";

const COMPLETION_HELP: &str = "\
kubectl rookdoctor <TAB>, in every shell that completes kubectl (kubectl 1.26 or
later); the folder is any in PATH:
  kubectl rookdoctor completion kubectl > ~/.local/bin/kubectl_complete-rookdoctor
  chmod +x ~/.local/bin/kubectl_complete-rookdoctor

kubectl-rookdoctor <TAB>, in this shell:
  bash        source <(kubectl rookdoctor completion bash)
  zsh         source <(kubectl rookdoctor completion zsh)
  fish        kubectl rookdoctor completion fish | source
  PowerShell  kubectl rookdoctor completion powershell | Out-String | iex

Shift-W in k9s, for `why`:
  kubectl rookdoctor completion k9s > ~/.config/k9s/plugins/rookdoctor.yaml";

const PUBLISH_HELP: &str = "\
What it writes, and nothing else:
  the ConfigMap   report.json (bounded: a ConfigMap holds 1 MiB; what had to be left
                  out is in the annotation rookdoctor.dev/left-out), summary.md, and
                  told.json, the memory of what was told. One of this name without the
                  label rookdoctor.dev/report=true is somebody else's and stays as it is.
  Events          at the CephCluster: a Warning for each root cause that was not told
                  before, a Normal one when it is gone. 20 of each at most in one run;
                  none for what is new if the memory cannot be read.

Exit status: 0 whenever all was published, however sick the cluster is (with --fail-on
as for `diagnose`); 3 if something could not be published.";

const WATCH_HELP: &str = "\
On a terminal it shows a picture with a line for each stage; elsewhere it prints a
line for each change, and with -o json a JSON object. A stage that takes longer than
it usually does is diagnosed, and its root cause stands below it. --timeout has no
limit here unless it is given.

Exit status: as for `diagnose`, of the cluster as it is at the end; at least 1 if a
stage is unfinished when the time is over.";

const LAYOUT: &str = "\
{about-with-newline}
{usage-heading} {usage}

{all-args}{after-help}";

/// `kubectl rookdoctor`
#[derive(Clone, Parser)]
#[command(version, about = ABOUT, long_about = None, after_help = EXIT_STATUS, help_template = LAYOUT)]
#[command(args_override_self = true, max_term_width = 100)]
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
    /// The namespace of CephClusters that `-n` names. With `trace` and `why` it is that of the claim or the pod.
    pub fn cluster_namespace(&self) -> Option<&str> {
        let of_object = matches!(self.command, Some(Command::Trace { .. } | Command::Why { .. }));
        self.source.namespace.as_deref().filter(|_| !of_object)
    }
}

#[derive(Clone, Debug, Subcommand)]
pub enum Command {
    /// Diagnose a cluster; the same as without a command
    Diagnose,
    /// Say why an object is not well: the same diagnosis, told from it
    Why {
        /// A pod, a claim, a node or a daemon: web-0, pvc/data, shop/data, osd.3. -n is the namespace of pod and claim
        #[arg(value_name = "POD|PVC|NODE|DAEMON")]
        object: String,
    },
    /// Follow a volume from the pod to the disks; or say who suffers when an OSD, a node or a pool goes
    Trace {
        /// data-0, pod/web-0, pvc/data-0, pv/NAME; or osd.7, node/NAME, pool/NAME. -n is the namespace of pod and claim
        #[arg(value_name = "CLAIM|POD|OSD|NODE|POOL")]
        object: String,
    },
    /// Follow a deployment, an upgrade, a node that returns, or data that recovers, until it is done
    #[command(after_help = WATCH_HELP)]
    Watch(Watch),
    /// Say before whether you may: install Rook, apply manifests, stop a node, upgrade
    Preflight(Preflight),
    /// Prove the storage network: from the running pods, who reaches whom, how fast, and with which packets
    Probe(Probe),
    /// List the available fixes; show, confirm, apply and verify one
    Fix(Fix),
    /// Mend what was allowed by name when nobody is there: watch, and apply those fixes
    Guard(Guard),
    /// Record a cluster in a file that can be diagnosed anywhere (--bundle)
    Capture(Capture),
    /// Compare a cluster with an earlier recording or report
    Diff(Diff),
    /// Serve a recorded cluster to kubectl and k9s, read-only
    Serve(Serve),
    /// Diagnose, and write the report to a ConfigMap, Events and metrics
    #[command(after_help = PUBLISH_HELP)]
    Publish(Publish),
    /// Print the manifests that run `publish` on a schedule
    Manifests(Manifests),
    /// Answer an agent: a server of the Model Context Protocol on standard input and output, which only reads
    Mcp,
    /// Print the roles that this tool needs, or check which permissions you lack (--check)
    Rbac(Rbac),
    /// Explain a check, an area, a Ceph health code or an error message, and how to fix it
    #[command(arg = message_flag())]
    Explain {
        /// A check (NET007, nad-default-route), an area (NET), or a health code of Ceph (POOL_APP_NOT_ENABLED)
        #[arg(value_name = "CODE|NAME|AREA", default_value = "", hide_default_value = true)]
        #[arg(required_unless_present = MESSAGE)]
        check: String,
    },
    /// `explain --message`
    #[command(skip)]
    ExplainMessage { line: String },
    /// Print an entry that accepts a finding until a date, for --suppressions
    Suppress(Suppress),
    /// List all checks
    Checks {
        /// Write the page of each check into this folder instead, as CODE.md
        #[arg(long, value_name = "DIR")]
        pages: Option<PathBuf>,
    },
    /// List the recorded clusters to try it on (--example)
    Examples,
    /// Print the JSON Schema of `-o json`
    Schema {
        /// Of a diagnosis, or of the lines of `watch`
        #[arg(value_name = "diagnose|watch", value_enum, default_value_t, hide_possible_values = true)]
        of: SchemaOf,
    },
    /// Print the version
    Version,
    /// Print a completion script for a shell, or the plugins for k9s
    #[command(after_help = COMPLETION_HELP)]
    Completion {
        /// The shell; kubectl for `kubectl rookdoctor <TAB>` in all of them; k9s for its plugins
        #[arg(value_name = "SHELL")]
        shell: Shell,
    },
    /// Answer kubectl: what may stand in the place of the last word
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

/// Reads the command line; the first argument is the program's own name.
pub fn parse(args: impl IntoIterator<Item = OsString>) -> Result<Cli, clap::Error> {
    let mut args: Vec<OsString> = args.into_iter().collect();
    let mut command = help::shortened(Cli::command().bin_name(program(args.first())));
    put_command_first(&mut args, &command);
    let matches = command.try_get_matches_from_mut(args)?;
    let mut cli = Cli::from_arg_matches(&matches).map_err(|error| error.format(&mut command))?;
    if let Some(line) = matches.subcommand_matches("explain").and_then(|explain| explain.get_one::<String>(MESSAGE)) {
        cli.command = Some(Command::ExplainMessage { line: line.clone() });
    }
    let is_default = matches.value_source("timeout") == Some(ValueSource::DefaultValue);
    if matches!(cli.command, Some(Command::Capture(_))) && is_default {
        cli.source.timeout = CAPTURE_TIME;
    }
    if matches!(cli.command, Some(Command::Watch(_) | Command::Guard(_))) && is_default {
        cli.source.timeout = NO_LIMIT;
    }
    if cli.choice.wait && is_default {
        cli.source.timeout = WAIT_TIME;
    }
    match contradiction(&cli, matches.subcommand_name()) {
        Some(message) => Err(command.error(ErrorKind::ArgumentConflict, message)),
        None => Ok(cli),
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
        parse(line.split_whitespace().map(OsString::from)).map_err(|error| error.to_string())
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
            ("x --bundle b --context c", "--bundle reads a recorded cluster, --context connects"),
            ("x --bundle b diagnose --token t", "--token connects to a live one"),
            ("x --example e diagnose --bundle b", "both say what to diagnose"),
            ("x --example e --kubeconfig k", "--example reads a recorded cluster, --kubeconfig"),
            ("x -n a -A", "contradict"),
            ("x -q diagnose -v", "contradict"),
            ("x explain NET007 --only NET", "--only belongs to `diagnose`"),
            ("x --fail-on never checks", "--fail-on belongs to `diagnose`"),
            ("x -o markdown explain NET007", "-o markdown belongs to `diagnose`"),
            ("x fix -o junit", "-o junit belongs to `diagnose`"),
            ("x completion bash -o json", "-o json belongs to `diagnose`"),
            ("x checks --output-file a", "--output-file belongs to `diagnose`"),
            ("x --timeout soon", "\"soon\" is not a time"),
            ("x capture --bundle b", "--bundle reads a recorded cluster, `capture` records a live one"),
            ("x capture -f - -o json", "give one of them"),
            ("x capture --only NET", "--only belongs to `diagnose`"),
            ("x manifests --example e", "`manifests` is about a live one"),
            ("x manifests --schedule often", "is no schedule"),
            ("x manifests --node n", "--textfile-folder"),
            ("x manifests --only NET", "--only belongs to `diagnose`"),
            ("x publish --bundle b", "`publish` writes to a live one"),
            ("x publish --example e", "`publish` writes to a live one"),
            ("x publish --configmap a/b/c", "is not [NAMESPACE/]NAME"),
            ("x publish --push gw:9091", "is not http"),
            ("x publish -o prometheus", "-o prometheus belongs to `diagnose`"),
            ("x rbac --bundle b", "--bundle reads a recorded cluster, `rbac` is about a live one"),
            ("x rbac --namespace-only -A", "--namespace-only and --all-namespaces contradict"),
            ("x rbac --check --subject user:a", "cannot be used with"),
            ("x rbac --namespace-only --also a", "cannot be used with"),
            ("x rbac --subject ann", "is none of user:NAME"),
            ("x --wait --example e", "--example reads a recorded cluster, which stays as it is"),
            ("x diagnose --bundle b --wait", "--bundle reads a recorded cluster, which stays as it is"),
            ("x --wait --fail-on never", "--wait would not wait"),
            ("x diff a b --wait", "--wait belongs to `diagnose`"),
            ("x fix --wait", "--wait belongs to `diagnose`"),
            ("x --contexts a,b --context c", "--context belongs to one"),
            ("x --contexts a,b --server c", "--server belongs to one"),
            ("x --contexts a,b --token c", "--token belongs to one"),
            ("x --contexts a,b --bundle c", "--contexts connects to a live one"),
            ("x --contexts a,b --example c", "--contexts connects to a live one"),
            ("x --contexts a,b --wait", "--wait waits for one cluster"),
            ("x capture --contexts a,b", "--contexts belongs to `diagnose`"),
            ("x serve", "say what to serve"),
            ("x serve b --example e", "BUNDLE and --example both say"),
            ("x serve --bundle b c", "BUNDLE and --bundle both say"),
            ("x serve b --context c", "`serve` serves a recorded cluster, --context connects"),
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
            assert!(help.contains(own) && help.contains("Flags that name the cluster"), "{help}");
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
