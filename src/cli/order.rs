//! The words of a command line, in the order in which clap wants them.

use std::ffi::OsString;
use std::path::Path;

use crate::why::target::Target;

/// What the user typed to get here: kubectl runs `kubectl-rookdoctor` for `kubectl rookdoctor`.
pub(super) fn program(name: Option<&OsString>) -> String {
    let stem = name.and_then(|name| Path::new(name).file_stem()).map(|stem| stem.to_string_lossy().into_owned());
    let stem = stem.unwrap_or_else(|| env!("CARGO_PKG_NAME").to_owned());
    match stem.strip_prefix("kubectl-") {
        Some(plugin) => format!("kubectl {}", plugin.replace('-', " ").replace('_', "-")),
        None => stem,
    }
}

/// Moves the command, and what follows it such as `fix undo`, in front of its flags: clap then sees all of them in one
/// place, and what may be repeated adds up wherever it stands.
pub(super) fn put_command_first(args: &mut [OsString], command: &clap::Command) {
    let mut path = vec![command];
    while let Some(at) = first_word(args, &path, path.len()) {
        let word = args[at].to_string_lossy().into_owned();
        let Some(next) = path[path.len() - 1].find_subcommand(&word) else { return };
        args[path.len()..=at].rotate_right(1);
        path.push(next);
    }
}

/// Turns `why pvc data` into `why pvc/data`.
pub(super) fn join_kind_and_name(args: &mut Vec<OsString>, command: &clap::Command) {
    if args.get(1).is_some_and(|it| it == "why")
        && let Some(why) = command.find_subcommand("why")
        && let Some(kind) = first_word(args, &[command, why], 2)
        && let Some(name) = first_word(args, &[command, why], kind + 1)
        && args[kind].to_str().and_then(Target::parse).is_some()
    {
        let name = args.remove(name);
        args[kind].extend([OsString::from("/"), name]);
    }
}

/// The first argument from here on that is neither a flag of these commands nor its value.
fn first_word(args: &[OsString], path: &[&clap::Command], mut at: usize) -> Option<usize> {
    loop {
        let arg = args.get(at)?.to_string_lossy();
        if arg == "--" {
            return None;
        }
        if !arg.starts_with('-') {
            return Some(at);
        }
        at += if awaits_value(&arg, path) { 2 } else { 1 };
    }
}

/// Whether the next argument is the value of this flag.
fn awaits_value(flag: &str, path: &[&clap::Command]) -> bool {
    let takes_value = |arg: &clap::Arg| arg.get_action().takes_values() && !arg.is_require_equals_set();
    let mut known = path.iter().flat_map(|command| command.get_arguments());
    if let Some(long) = flag.strip_prefix("--") {
        return known.any(|arg| arg.get_long() == Some(long) && takes_value(arg));
    }
    // In `-vn rook` the last of the letters waits for its value; in `-nrook` the value is there.
    let known: Vec<&clap::Arg> = known.collect();
    let short = |letter: char| known.iter().find(|arg| arg.get_short() == Some(letter));
    let letters: Vec<char> = flag.chars().skip(1).collect();
    let first = letters.iter().position(|letter| short(*letter).is_some_and(|arg| takes_value(arg)));
    first.is_some_and(|at| at + 1 == letters.len())
}
