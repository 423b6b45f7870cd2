//! Every fix, end to end: the program itself against the fake API server, from the finding to a cluster that is healthy again,
//! and broken off, refused, rolled back on the way.
//!
//! A fix is one line in a table of [`Case`]s, in the file of its area. The tests here walk all of them.

mod audit;
mod core;
mod csi;
mod cures;
mod dialog;
mod fields;
mod goals;
pub mod heal;
mod interrupted;
mod lifecycle;
pub mod net;
mod network;
pub mod opr;
mod ovn;
mod picked;
mod planted;
mod pods;
mod procedures;
mod remedies;
mod repo;
mod rough;

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

use rookdoctor::facts::Cluster;
use rookdoctor::facts::archive::Tree;
use serde_json::Value;
use tempfile::TempDir;

use crate::double::state::Changed;
use crate::double::{Double, Faults};
use crate::rbac;
use crate::support::{self, Scenario};

/// After so long something hangs, however busy the machine is.
const PATIENCE: Duration = Duration::from_secs(300);

/// The cluster that most cases repair.
fn rook_ceph() -> Cluster {
    let name = || "rook-ceph".to_owned();
    Cluster { ns: name(), name: name(), operator_ns: name(), external: false, without_rook: false }
}

/// A fix, and a cluster that needs it.
pub struct Case {
    /// Names the plan's snapshot.
    pub name: &'static str,
    /// A bundle or a scenario.
    pub on: &'static str,
    /// The arguments after `fix`: `OVN007`, `NET003 --object Pod/x`.
    pub fix: &'static str,
    /// Fake API server hooks that make the cluster recover after the right actions.
    pub heals: fn(&Double),
    /// Objects that the fix changes and that taking it back must bring back: namespace, resource, name.
    pub changes: &'static [(&'static str, &'static str, &'static str)],
}

fn cases() -> impl Iterator<Item = &'static Case> {
    [csi::CASES, net::CASES, opr::CASES, ovn::CASES, pods::CASES].into_iter().flatten()
}

/// A served cluster, and a home for the journal.
pub struct Fixture {
    pub double: Double,
    home: TempDir,
}

/// How a run of the program ended.
pub struct Ran {
    pub code: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

/// A failing test needs the tail of the output.
impl std::fmt::Debug for Ran {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let end = |text: &str| text.chars().skip(text.chars().count().saturating_sub(4000)).collect::<String>();
        write!(f, "{:?}\n--- stdout\n{}\n--- stderr\n{}", self.code, end(&self.stdout), end(&self.stderr))
    }
}

impl Ran {
    pub fn new(output: &Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        Self { code: output.status.code(), stdout: text(&output.stdout), stderr: text(&output.stderr) }
    }

    pub fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }

    /// Whether the text appears on either stream.
    pub fn says(&self, text: &str) -> bool {
        let one_line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        [&self.stdout, &self.stderr].iter().any(|said| one_line(said).contains(text))
    }
}

/// A bundle or a scenario by its name.
pub fn tree(name: &str) -> Tree {
    if support::root().join(name).join("scenario.yaml").exists() {
        Scenario::named(name).tree()
    } else {
        support::base(name)
    }
}

/// Applies a list of a scenario's verbs.
pub fn after(mut tree: Tree, verbs: Value) -> Tree {
    for verb in serde_json::from_value::<Vec<rookdoctor_scenarios::happens::Verb>>(verbs).unwrap() {
        verb.happen(&mut tree).unwrap();
    }
    tree
}

/// A capture of a real cluster.
pub fn capture(name: &str) -> Tree {
    Tree::from_archive(name, &std::fs::read(support::root().join(format!("../data/real/{name}.tar.gz"))).unwrap()[..])
        .unwrap()
}

impl Fixture {
    /// The plans and runbooks of a dry run.
    pub fn proposals(&self, arguments: &str) -> Vec<Value> {
        let document = self.run(&format!("fix {arguments} --dry-run -o json")).json();
        document["items"].as_array().cloned().unwrap_or_else(|| vec![document])
    }

    pub fn of(name: &str) -> Self {
        Self::serve(tree(name))
    }

    pub fn serve(tree: Tree) -> Self {
        Self::with(Double::serve(tree, Faults::none()))
    }

    pub fn with(double: Double) -> Self {
        Self { double, home: tempfile::tempdir().unwrap() }
    }

    /// A cluster that differs a little from a recorded one.
    pub fn changed(name: &str, change: impl Fn(&mut Changed<'_>) + Send + 'static) -> Self {
        let fixture = Self::of(name);
        fixture.double.change(change);
        fixture
    }

    pub fn healing(case: &Case) -> Self {
        let fixture = Self::of(case.on);
        (case.heals)(&fixture.double);
        fixture
    }

    pub fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kubectl-rookdoctor"));
        command
            .args(arguments.split_whitespace())
            .env("HOME", self.home.path())
            .env("XDG_STATE_HOME", self.home.path())
            .env("LC_ALL", "C.UTF-8")
            .env("COLUMNS", "100")
            .env("KUBECONFIG", self.double.kubeconfig())
            .stdin(Stdio::null());
        command
    }

    /// Runs the program: `fix OVN007 --yes`.
    pub fn run(&self, arguments: &str) -> Ran {
        Ran::new(&self.command(arguments).output().unwrap())
    }

    /// Runs the program in a terminal, in its home directory, and types this.
    pub fn typed(&self, arguments: &str, keys: &str) -> Ran {
        const IN_TERMINAL: &str = "import pty, sys; pty.spawn(sys.argv[1:])";
        let (program, typed) = (self.command(arguments), self.home.path().join("typed"));
        // Ctrl-D answers any further question, so that the test fails instead of hanging.
        std::fs::write(&typed, format!("{keys}{}", "\u{4}".repeat(20))).unwrap();
        let mut terminal = Command::new("python3");
        terminal.args(["-c", IN_TERMINAL]).arg(program.get_program()).args(program.get_args());
        terminal.envs(program.get_envs().filter_map(|(name, value)| Some((name, value?))));
        Ran::new(&terminal.current_dir(self.home.path()).stdin(std::fs::File::open(typed).unwrap()).output().unwrap())
    }

    /// Runs the program and kills it at the first write beyond this many. False if it never gets there.
    pub fn killed_after(&self, writes: usize, arguments: &str) -> bool {
        self.double.hold_after(Some(writes));
        let mut child = self.command(arguments).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
        let end = Instant::now() + PATIENCE;
        let killed = loop {
            if self.double.holds() {
                child.kill().unwrap();
                break true;
            }
            if child.try_wait().unwrap().is_some() {
                break false;
            }
            assert!(Instant::now() < end, "{arguments} neither ends nor asks for write {}", writes + 1);
            std::thread::sleep(Duration::from_millis(10));
        };
        child.wait().unwrap();
        self.double.hold_after(None);
        killed
    }

    /// The journal's location.
    pub fn state(&self) -> &Path {
        self.home.path()
    }

    /// Waits for something to come true.
    pub fn until(&self, holds: impl Fn() -> bool) {
        let end = Instant::now() + PATIENCE;
        while !holds() {
            assert!(Instant::now() < end, "it never came true; written was {:?}", self.double.writes());
            std::thread::sleep(Duration::from_millis(10));
        }
    }

    /// Presses Ctrl-C.
    pub fn interrupt(&self, child: &std::process::Child) {
        let killed = crate::programs::kill("-INT", child.id());
        assert!(killed);
    }

    /// The id of the fix that was broken off, if one is.
    pub fn unfinished(&self) -> Option<String> {
        let history = self.run("fix history -o json").json();
        let open = history["items"].as_array().unwrap().iter().find(|item| item["unfinished"] == true);
        open.map(|item| item["id"].as_str().unwrap().to_owned())
    }

    /// The objects that a fix changes, without what the server keeps count of.
    fn objects_of(&self, case: &Case) -> Vec<Value> {
        let object = |(ns, resource, name): &(&str, &str, &str)| {
            let mut object = self.double.object(ns, resource, name).unwrap_or_default();
            for counted in ["resourceVersion", "generation", "managedFields", "uid", "creationTimestamp"] {
                object["metadata"].as_object_mut().map(|metadata| metadata.remove(counted));
            }
            object.as_object_mut().map(|object| object.remove("status"));
            object
        };
        case.changes.iter().map(object).collect()
    }

    /// The printed roles allow every request made.
    fn keeps_to_the_roles(&self, case: &Case) {
        assert_eq!(rbac::refused_to_fix(&self.double.requests()), BTreeSet::new(), "{}", case.name);
    }

    /// The writes of the fix itself: without its Lease and its Events.
    pub fn changes_made(&self) -> Vec<String> {
        let own = |write: &String| write.contains("/leases") || write.contains("/events");
        self.double.writes().into_iter().filter(|write| !own(write)).collect()
    }
}

/// Runs a test for every case, and names all that fail.
fn each_case(test: impl Fn(&Case) + Sync) {
    // A fix spends much of its time waiting.
    const AT_ONCE: usize = 4;
    let all: Vec<&Case> = cases().collect();
    let wrong = std::sync::Mutex::new(Vec::new());
    let next = std::sync::atomic::AtomicUsize::new(0);
    let work = || {
        while let Some(case) = all.get(next.fetch_add(1, std::sync::atomic::Ordering::Relaxed)) {
            let ended = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| test(case)));
            if ended.is_err() {
                wrong.lock().unwrap().push(case.name);
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..AT_ONCE {
            scope.spawn(work);
        }
    });
    let wrong = wrong.into_inner().unwrap();
    assert!(wrong.is_empty(), "{wrong:?}: see above");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_fix_is_planned_applied_and_undone() {
    each_case(|case| assert!(!lifecycle::of(case).writes.is_empty(), "{}", case.name));
}

/// Here, because the name of a snapshot's file has that of its module.
fn is_planned_as_shown(fixture: &Fixture, case: &Case) {
    let wait = regex::Regex::new(r"(will\s+replace\s+it\s+in\s+)[0-9]+").unwrap();
    let [short, details, document] = ["", "-v", "-o json"].map(|flag| {
        let ran = fixture.run(&format!("fix {} --dry-run {flag}", case.fix));
        assert_eq!(ran.code, Some(0), "{}: {ran:?}", case.name);
        // How long Rook still waits depends on how fast this runs.
        Ran { stdout: wait.replace(&ran.stdout, "${1}…").into_owned(), ..ran }
    });
    dialog::assert_nothing_is_hidden(&document.json(), &short);
    insta::assert_snapshot!(format!("plan_{}", case.name), format!("{}\n$ -v\n{}", short.stdout, details.stdout));
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_fix_that_is_killed_between_two_steps_is_finished() {
    // Each step of each costs several runs.
    each_case(|case| {
        let writes = &lifecycle::of(case).writes;
        let own = |write: &String| write.contains("/leases") || write.contains("/events");
        for (at, _) in writes.iter().enumerate().filter(|(_, write)| !own(write)) {
            let fixture = Fixture::healing(case);
            assert!(fixture.killed_after(at, &format!("fix {} --yes", case.fix)), "{}: write {at}", case.name);
            let again = match fixture.unfinished() {
                Some(id) => {
                    let next = fixture.run(&format!("fix {} --dry-run", case.fix));
                    let told = next.says(&format!("fix finish {id}")) && next.says(&format!("fix undo {id}"));
                    assert!(told, "{}: {next:?}", case.name);
                    fixture.run(&format!("fix finish {id} --yes -o json"))
                }
                None => fixture.run(&format!("fix {} --yes -o json", case.fix)),
            };
            assert_eq!((again.code, &again.json()["ended"]), (Some(0), &"verified".into()), "{}: {again:?}", case.name);
            assert_eq!(fixture.unfinished(), None, "{}", case.name);
        }
    });
}

/// Every fix needs a case. OSD011 removes leftovers of an earlier fix, and NET015 releases only what was seen before: their
/// own tests set that up.
#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_fix_has_a_case() {
    let proven: Vec<&str> = cases().filter_map(|case| case.fix.split(' ').next()).collect();
    let unproven = rookdoctor::checks::ALL.iter().filter(|check| {
        check.cures.is_some() && !proven.contains(&check.code) && !["OSD011", "NET015"].contains(&check.code)
    });
    assert_eq!(unproven.map(|check| check.code).collect::<Vec<_>>(), [] as [&str; 0]);
}

/// The requests sent when fixes are tried, applied and rolled back.
pub fn requests() -> Vec<String> {
    let all = std::sync::Mutex::new(Vec::new());
    each_case(|case| all.lock().unwrap().extend_from_slice(&lifecycle::of(case).requests));
    all.into_inner().unwrap()
}
