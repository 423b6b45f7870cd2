//! `kubectl rookdoctor`

use std::env;
use std::panic::{self, PanicHookInfo};
use std::process::ExitCode;

use mimalloc::MiMalloc;
use rookdoctor::cli::{self, Invocation};
use rookdoctor::commands;
use rookdoctor::completion;
use rookdoctor::exit::Exit;
use rookdoctor::screen::{Color, Screen};
use tracing_subscriber::filter::{LevelFilter, Targets};
use tracing_subscriber::layer::SubscriberExt;
use tracing_subscriber::util::SubscriberInitExt;

/// A large bundle is parsed on all cores, and musl's allocator serves one thread at a time.
#[global_allocator]
static ALLOCATOR: MiMalloc = MiMalloc;

fn main() -> ExitCode {
    panic::set_hook(Box::new(panic_hook));
    if completion::answered_shell() {
        return ExitCode::SUCCESS;
    }
    let exit = match cli::parse_invocation(env::args_os()) {
        Ok(invocation) => panic::catch_unwind(|| run(&invocation)).unwrap_or(Exit::Internal),
        Err(answer) => {
            // Help and version arrive as errors. A closed pipe is not a failure.
            let _ = answer.print();
            if answer.use_stderr() { Exit::Usage } else { Exit::Healthy }
        }
    };
    exit.into()
}

fn run(invocation: &Invocation) -> Exit {
    let screen = Screen::new(invocation.cli.output.color).with_aim(invocation.cli.source.connection.aim());
    if let Err(error) = start_log() {
        screen.complain(&format!("error: {error}"));
        return Exit::Usage;
    }
    commands::run_invocation(invocation, &screen).unwrap_or_else(|failed| {
        screen.complain(&format!("error: {failed}"));
        failed.exit
    })
}

/// Starts the debug log on stderr. Dependencies are left out, because they may log headers and response bodies.
fn start_log() -> Result<(), String> {
    let Some(level) = env::var_os("ROOKDOCTOR_LOG").filter(|level| !level.is_empty()) else { return Ok(()) };
    let parsed: Option<LevelFilter> = level.to_str().and_then(|level| level.parse().ok());
    let level = parsed.ok_or_else(|| format!("ROOKDOCTOR_LOG is {level:?}: set it to debug, or unset it"))?;
    let log = tracing_subscriber::fmt::layer().with_writer(std::io::stderr).with_target(false);
    let own = Targets::new().with_target("rookdoctor", level);
    tracing_subscriber::registry().with(log).with(own).try_init().map_err(|error| error.to_string())
}

/// Reports a panic as a bug, with what to include in the report.
fn panic_hook(panic: &PanicHookInfo<'_>) {
    let screen = Screen::new(Color::Auto);
    screen.complain(&format!("internal error: {panic}"));
    screen.complain(
        "this is a bug in kubectl-rookdoctor: please report it with these lines, the version, and what you typed",
    );
}
