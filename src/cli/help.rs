//! What `--help` prints: of a command its own flags, examples, and where the rest is. The flags that all commands
//! share are told once, with `diagnose`.

use clap::{Arg, Command};

use crate::lang::{Lang, Words, phrase};
use crate::say;

/// Flags that are shown with the list of commands; `diagnose --help` has all.
const OFTEN_USED: &[&str] =
    &["namespace", "bundle", "context", "example", "only", "timeline", "output", "lang", "verbose", "quiet"];

/// The commands by task, as kubectl groups its own.
const GROUPS: &[(Words, &[&str])] = &[
    (|| say!("Troubleshooting Commands"), &["diagnose", "why", "trace", "top", "probe", "explain"]),
    (|| say!("Maintenance Commands"), &["fix", "preflight", "watch"]),
    (|| say!("Planned Work Commands"), &["drain", "retire", "shutdown", "resume", "abort"]),
    (|| say!("Bundle Commands"), &["capture", "diff", "postmortem", "serve", "examples"]),
    (|| say!("Automation Commands"), &["guard", "publish", "manifests", "rbac", "suppress", "mcp"]),
    (|| say!("Other Commands"), &["checks", "schema", "completion", "version"]),
];

/// Lines to be typed as they are.
const EXAMPLES: &[(&str, &[&str])] = &[
    ("rookdoctor", &["--example kubeovn-after-reboot", "fix OVN007 --dry-run"]),
    ("why", &["why osd.3", "why pvc/data", "why deploy/web -n shop", "why alert/CephHealthWarning"]),
    ("trace", &["trace data-postgres-0 -n shop", "trace osd.7"]),
    ("top", &["top volumes -n shop --watch", "top osds --sort-by used", "top space --budget 30"]),
    ("watch", &["watch", "watch --follow", "watch --timeout 20m -o json"]),
    (
        "preflight",
        &[
            "preflight",
            "preflight -f cluster.yaml -f nad.yaml",
            "preflight -f storage/ --alone -o sarif",
            "preflight --node worker-1",
            "preflight --to rook=v1.20.6",
        ],
    ),
    ("probe", &["probe", "probe --create --dry-run", "probe --clean"]),
    ("fix", &["fix OVN007 --dry-run", "fix OVN007"]),
    ("history", &["fix history", "fix history -o json"]),
    ("undo", &["fix undo 2f7a"]),
    ("finish", &["fix finish 2f7a"]),
    ("drain", &["drain worker-1", "drain -l storage=ceph --reboot-command ./reboot.sh"]),
    ("retire", &["retire osd.3 --dry-run", "retire node/worker-4"]),
    ("shutdown", &["shutdown --dry-run", "shutdown"]),
    ("resume", &["resume", "resume --yes --timeout 1h"]),
    ("abort", &["abort --dry-run", "abort"]),
    ("guard", &["guard --allow OVN007,NET002 --dry-run", "guard --allow OVN007 --hours 22:00-06:00"]),
    ("capture", &["capture", "capture --anonymize -f case.tar.gz"]),
    ("diff", &["diff monday.tar.gz", "diff monday.tar.gz tuesday.tar.gz"]),
    ("postmortem", &["postmortem paged.tar.gz healed.tar.gz -o markdown"]),
    ("serve", &["serve must-gather.tar.gz -f case.kubeconfig"]),
    ("publish", &["publish", "publish --metrics-file /var/lib/node-exporter/rookdoctor.prom"]),
    (
        "manifests",
        &[
            "manifests | kubectl apply -f -",
            "manifests --schedule '@hourly' --kustomize rookdoctor",
            "manifests --alerts | kubectl apply -f -",
            "manifests --guard OVN007,NET002 --dry-run | kubectl apply -f -",
        ],
    ),
    ("rbac", &["rbac --check", "rbac --exec --subject user:ann | kubectl apply -f -"]),
    ("mcp", &["mcp", "mcp --bundle must-gather.tar.gz"]),
    ("explain", &["explain NET007", "explain POOL_APP_NOT_ENABLED", "explain --message InvalidLocationConstraint"]),
    ("suppress", &["suppress OSD014 --reason known --until 2027-01-31"]),
    ("checks", &["checks", "checks -o json"]),
];

/// The whole command line, with help that fits a screen.
pub(super) fn shortened(command: Command, lang: Lang) -> Command {
    let command = super::language::translated(command, lang);
    let shared: Vec<Arg> = command.get_arguments().filter(|arg| arg.is_global_set()).cloned().collect();
    let rare = |arg: Arg| {
        let hidden = arg.is_global_set() && !OFTEN_USED.contains(&arg.get_id().as_str());
        arg.hide(hidden)
    };
    let program = command.get_bin_name().unwrap_or_default().to_owned();
    let after = examples("rookdoctor", &program);
    // The end is what a small terminal shows.
    let names: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| *names).copied().collect();
    let [names, more] =
        [say!("Commands: {}", names.join(", ")), say!("All flags and exit codes: {} diagnose --help", program)]
            .map(|it| it.told(lang));
    let after = format!("{after}\n\n{names}\n\n{more}");
    // clap has one heading for all commands, so they are hidden and listed by the template.
    let layout = super::LAYOUT.replace("{all-args}", &format!("{}{{all-args}}", groups(&command, lang)));
    command
        .mut_args(rare)
        .override_usage(format!("{program} [OPTIONS] [COMMAND]"))
        .help_template(layout)
        .after_help(after)
        .mut_subcommands(|sub| with_own_flags(sub, &shared, &program, lang).hide(true))
}

fn groups(command: &Command, lang: Lang) -> String {
    const INDENT: usize = 14;
    let width = textwrap::termwidth().clamp(40, 100) - INDENT;
    let (header, literal) = (command.get_styles().get_header(), command.get_styles().get_literal());
    let line = |name: &&str| {
        let about = command.find_subcommand(name)?.get_about()?;
        let about = textwrap::wrap(&about.to_string(), width).join(&format!("\n{:INDENT$}", ""));
        Some(format!("  {literal}{name:10}{literal:#}  {about}\n"))
    };
    let group = |(title, names): &(Words, &[&str])| {
        let title = title().told(lang);
        format!("{header}{title}:{header:#}\n{}\n", names.iter().filter_map(line).collect::<String>())
    };
    GROUPS.iter().map(group).collect()
}

/// What a command does not define itself clap would take over from the whole, shown or not as it is there.
fn with_own_flags(command: Command, shared: &[Arg], program: &str, lang: Lang) -> Command {
    let has_all = command.get_name() == "diagnose";
    let command = command.args(shared.iter().map(|arg| arg.clone().hide(!has_all)));
    if has_all {
        return command.after_help(phrase(super::EXIT_STATUS).told(lang));
    }
    let own = command.get_after_help().map(ToString::to_string);
    let examples = Some(examples(command.get_name(), program)).filter(|text| !text.is_empty());
    let more = say!("Cluster and output flags: {} diagnose --help", program).told(lang);
    let after: Vec<String> = own.into_iter().chain(examples).chain([more]).collect();
    command
        .help_template(super::LAYOUT)
        .after_help(after.join("\n\n"))
        .mut_subcommands(|sub| with_own_flags(sub, shared, program, lang))
}

fn examples(name: &str, program: &str) -> String {
    let lines = EXAMPLES.iter().find(|(known, _)| *known == name).map(|(_, lines)| *lines).unwrap_or_default();
    let lines = lines.iter().map(|line| format!("\n  {program} {line}"));
    let lines: String = lines.collect();
    if lines.is_empty() { lines } else { format!("Examples:{lines}") }
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use super::*;

    #[test]
    fn every_command_is_in_one_group() {
        let command = <crate::cli::Cli as clap::CommandFactory>::command();
        let visible = command.get_subcommands().filter(|sub| !sub.is_hide_set());
        let mut visible: Vec<&str> = visible.map(Command::get_name).collect();
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| *names).copied().collect();
        visible.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, visible);
    }

    #[test]
    fn every_example_is_understood() {
        for (name, lines) in EXAMPLES {
            for line in *lines {
                let line = line.split(" | ").next().unwrap_or_default();
                let words = std::iter::once("x").chain(line.split_whitespace()).map(|word| word.trim_matches('\''));
                let read = super::super::parse_invocation(words.map(OsString::from));
                assert!(read.is_ok(), "{name}: {line}: {:?}", read.err().map(|error| error.to_string()));
            }
        }
    }
}
