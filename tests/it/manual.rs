//! README.md and the pages under docs/ hold: every command, script, screen and recipe is run, every link leads somewhere,
//! and what they list is complete.
//!
//! Live commands meet a bundle that `serve` serves, so that kubectl itself is in between. Where the program
//! prints something new, `UPDATE_SCREENS=1 cargo test --test it manual` writes it into the pages.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use regex::Regex;
use rookdoctor::checks;
use serde_json::Value;
use tempfile::TempDir;

use crate::support;

const PROGRAM: &str = env!("CARGO_BIN_EXE_kubectl-rookdoctor");
/// The cluster behind live commands: the manual repairs OVN007.
const CLUSTER: &str = "story5-kubeovn-after-reboot";

/// How each command begins, and how it ends against that cluster. The longest beginning counts.
const ENDS: &[(&str, &[i32])] = &[
    ("cargo run", &[2]),
    ("kubectl --kubeconfig case.kubeconfig get pods", &[0]),
    ("kubectl -n rook-ceph get events", &[0]),
    ("kubectl rookdoctor", &[2]),
    ("kubectl rookdoctor --bundle must-gather.tar.gz", &[1]),
    ("kubectl rookdoctor --bundle issue.md", &[1]),
    ("kubectl rookdoctor --bundle - < issue.md", &[1]),
    ("kubectl rookdoctor --bundle tests/data/real/osd-disk-detached.tar.gz", &[1]),
    ("kubectl rookdoctor --example mon-down-one", &[1]),
    ("kubectl rookdoctor --only", &[0]),
    ("kubectl rookdoctor --only MON", &[1]),
    // How much is read in its three seconds depends on the machine.
    ("kubectl rookdoctor --wait", &[1, 2, 3]),
    // The story's bundle lacks one log that a check needs.
    ("kubectl rookdoctor capture", &[3]),
    ("kubectl rookdoctor completion", &[0]),
    ("kubectl rookdoctor diff", &[2]),
    ("kubectl rookdoctor drain birch-w1 --example healthy-classic-podnet --dry-run", &[0]),
    ("kubectl rookdoctor examples", &[0]),
    ("kubectl rookdoctor explain", &[0]),
    ("kubectl rookdoctor fix", &[5]),
    ("kubectl rookdoctor fix NODE009 --bundle tests/data/real/helm-mgr-memory.tar.gz --dry-run", &[0]),
    // A served bundle rejects writes, and nothing is done without a terminal or --yes.
    ("kubectl rookdoctor fix OVN007", &[5]),
    ("kubectl rookdoctor fix OVN007 --script", &[0]),
    ("kubectl rookdoctor fix OVN007 --example kubeovn-after-reboot --dry-run", &[0]),
    ("kubectl rookdoctor fix undo", &[64]),
    ("kubectl rookdoctor fix finish", &[64]),
    ("kubectl rookdoctor guard", &[0]),
    ("kubectl rookdoctor manifests", &[0]),
    // No client talks to it, so it exits.
    ("kubectl rookdoctor mcp", &[0]),
    ("kubectl rookdoctor postmortem", &[0]),
    ("kubectl rookdoctor preflight", &[1, 2]),
    ("kubectl rookdoctor preflight --node", &[0]),
    ("kubectl rookdoctor preflight --to", &[0]),
    ("kubectl rookdoctor preflight -f nad.yaml -f cluster.yaml", &[1]),
    ("kubectl rookdoctor preflight -f nad.yaml -f cluster.yaml --alone", &[2]),
    // A bundle that is served runs no script.
    ("kubectl rookdoctor probe", &[3]),
    // Nothing may be created either.
    ("kubectl rookdoctor probe --create", &[5]),
    ("kubectl rookdoctor probe --clean", &[0]),
    ("kubectl rookdoctor rbac", &[0]),
    ("kubectl rookdoctor schema", &[0]),
    ("kubectl rookdoctor suppress", &[0]),
    // The bundle has no samples.
    ("kubectl rookdoctor top", &[3]),
    ("kubectl rookdoctor trace data-ledger-0", &[2]),
    ("kubectl rookdoctor trace osd.3", &[0]),
    ("kubectl rookdoctor version", &[0]),
    ("kubectl rookdoctor why alert/", &[1]),
    ("kubectl rookdoctor why osd.0 --example healthy-classic-podnet", &[0]),
    ("kubectl rookdoctor why pvc/default/new", &[1]),
    // It watches a cluster that does not fix itself.
    ("kubectl rookdoctor watch", &[2, 3]),
];

/// Commands that cannot run in a test: they run this test or build its subject. CI and the release workflow run them.
const ELSEWHERE: &[&str] = &[
    ".ci/run",
    "cargo bench",
    "cargo install --locked --path .",
    "cargo test",
    "CC_x86_64_unknown_linux_musl=musl-gcc cargo build",
    "docker build -f .ci/Containerfile",
    "rustup target add",
    "UPDATE_OUTCOMES=1 cargo test",
    "UPDATE_SCREENS=1 cargo test",
];

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

/// The pages by their path, README.md first.
fn pages() -> Vec<(PathBuf, String)> {
    let docs = fs::read_dir(root().join("docs")).unwrap().map(|entry| entry.unwrap().path());
    // The pages of the checks are generated, and have a test of their own.
    let mut docs: Vec<PathBuf> = docs.filter(|path| path.extension().is_some_and(|end| end == "md")).collect();
    docs.sort();
    let pages = std::iter::once(root().join("README.md")).chain(docs);
    pages.map(|path| (path.clone(), fs::read_to_string(path).unwrap())).collect()
}

fn page(name: &str) -> String {
    fs::read_to_string(root().join("docs").join(name)).unwrap()
}

/// A fenced block.
struct Block {
    language: String,
    text: String,
}

fn blocks(page: &str) -> Vec<Block> {
    let mut blocks = Vec::new();
    let mut open: Option<Block> = None;
    for line in page.lines() {
        match (line.strip_prefix("```"), open.as_mut()) {
            (Some(language), None) => open = Some(Block { language: language.to_owned(), text: String::new() }),
            (Some(_), Some(_)) => blocks.extend(open.take()),
            (None, Some(block)) => block.text += &format!("{line}\n"),
            (None, None) => {}
        }
    }
    assert!(open.is_none(), "a block is not closed");
    blocks
}

fn of(language: &str) -> Vec<Block> {
    let all = pages().into_iter().flat_map(|(_, page)| blocks(&page));
    let found: Vec<Block> = all.filter(|block| block.language == language).collect();
    assert!(!found.is_empty(), "no {language}");
    found
}

/// A page without its blocks.
fn prose(page: &str) -> String {
    page.split("\n```").step_by(2).collect()
}

/// A machine of a user: a home, a directory to work in, the plugin in `PATH`, and contexts that reach the cluster.
struct Machine {
    home: TempDir,
    served: Mutex<Vec<Child>>,
}

impl Machine {
    fn new() -> Self {
        let home = tempfile::tempdir().unwrap();
        let bin = home.path().join(".local/bin");
        fs::create_dir_all(&bin).unwrap();
        symlink(PROGRAM, bin.join("kubectl-rookdoctor")).unwrap();
        let machine = Self { home, served: Mutex::default() };
        machine.serve(&["--example", CLUSTER, "-f", "kubeconfig"], "kubeconfig");
        let config: Value = serde_saphyr::from_str(&fs::read_to_string(machine.path("kubeconfig")).unwrap()).unwrap();
        let [cluster, user] =
            ["cluster", "user"].map(|of| config["contexts"][0]["context"][of].as_str().unwrap_or_default());
        for context in ["prod", "stage", "lab"] {
            let user = if user.is_empty() { String::new() } else { format!(" --user={user}") };
            machine.good(&format!("kubectl config set-context {context} --cluster={cluster}{user}"));
        }
        let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/facts/src/examples");
        fs::copy(examples.join("story7-mon-down-one.tar.gz"), machine.path("must-gather.tar.gz")).unwrap();
        fs::copy(examples.join("healthy-multus-kubeovn.tar.gz"), machine.path("monday.tgz")).unwrap();
        // The task pages name real captures by their path in a clone.
        fs::create_dir_all(machine.path("tests/data")).unwrap();
        symlink(root().join("tests/data/real"), machine.path("tests/data/real")).unwrap();
        fs::create_dir(machine.path("storage")).unwrap();
        let manifests = [
            ("nad.yaml", include_str!("../data/preflight/nad.yaml")),
            ("cluster.yaml", include_str!("../data/preflight/cluster.yaml")),
        ];
        for (name, text) in manifests {
            fs::write(machine.path(name), text).unwrap();
            fs::write(machine.path("storage").join(name), text).unwrap();
        }
        fs::write(machine.path("issue.md"), include_str!("../data/pasted/issue.md")).unwrap();
        machine.run("kubectl rookdoctor --example mon-down-one -o json --output-file yesterday.json");
        let suppressions = of("yaml").into_iter().find(|block| block.text.contains("kind: Suppressions")).unwrap();
        fs::write(machine.path("suppressions.yaml"), suppressions.text).unwrap();
        machine
    }

    fn path(&self, name: &str) -> std::path::PathBuf {
        self.home.path().join(name)
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new("sh");
        let path = std::env::var("PATH").unwrap();
        command.args(["-c", line]).current_dir(self.home.path()).env_clear();
        command.env("PATH", format!("{}:{path}", self.path(".local/bin").display())).env("HOME", self.home.path());
        command.env("KUBECONFIG", self.path("kubeconfig")).env("LANG", "C.UTF-8").env("COLUMNS", "100");
        command
    }

    fn run(&self, line: &str) -> Output {
        self.command(line).stdin(Stdio::null()).output().unwrap()
    }

    fn good(&self, line: &str) -> String {
        let output = self.run(line);
        assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    /// Serves until the machine is gone; comes back when the kubeconfig is there.
    fn serve(&self, arguments: &[&str], config: &str) {
        let mut command = Command::new(PROGRAM);
        command.arg("serve").args(arguments).current_dir(self.home.path()).stdout(Stdio::null()).stderr(Stdio::null());
        self.served.lock().unwrap().push(command.spawn().unwrap());
        let begun = Instant::now();
        while fs::read_to_string(self.path(config)).unwrap_or_default().is_empty() {
            assert!(begun.elapsed() < Duration::from_secs(60), "nothing is served");
            std::thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        for served in self.served.get_mut().unwrap() {
            let _ = served.kill();
            let _ = served.wait();
        }
    }
}

/// The command of a line of a block, without its remark.
fn command(line: &str) -> &str {
    line.split(" #").next().unwrap_or_default().trim()
}

fn ends(line: &str) -> &'static [i32] {
    let mut rows: Vec<_> = ENDS.iter().filter(|(begins, _)| line.starts_with(begins)).collect();
    rows.sort_by_key(|(begins, _)| begins.len());
    rows.last().unwrap_or_else(|| panic!("how does this end? {line}")).1
}

/// The commands of each page, which rest on one another; those of an earlier page are left out.
fn commands() -> Vec<Vec<String>> {
    let mut seen = BTreeSet::new();
    let mut of_page = |page: &str| {
        let blocks = blocks(page).into_iter().filter(|block| block.language == "console");
        let lines =
            blocks.flat_map(|block| block.text.lines().map(|line| command(line).to_owned()).collect::<Vec<_>>());
        let is_here = |line: &String| !line.is_empty() && !ELSEWHERE.iter().any(|begins| line.starts_with(begins));
        lines.filter(is_here).filter(|line| seen.insert(line.clone())).collect()
    };
    pages().iter().map(|(_, page)| of_page(page)).collect()
}

#[test]
fn every_command_runs() {
    needs!("kubectl");
    let (machine, pages) = (Machine::new(), commands());
    assert!(pages.iter().flatten().count() > 50, "{pages:#?}");
    let (readme, others) = pages.split_first().unwrap();
    let pages: Vec<&Vec<String>> = [readme].into_iter().chain(support::one_in(24, 3, others)).collect();
    let wrong: Vec<String> = support::in_parallel(&pages, |page| failures(&machine, page)).concat();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Runs a page's commands and reports those with an unexpected exit status.
fn failures(machine: &Machine, page: &[String]) -> Vec<String> {
    let mut wrong = Vec::new();
    for line in page {
        if let Some(arguments) = line.strip_prefix("kubectl rookdoctor serve ") {
            let arguments: Vec<&str> = arguments.split_whitespace().collect();
            machine.serve(&arguments, arguments.last().unwrap());
            continue;
        }
        // The bundle behind the commands takes no writes: kubectl reads and checks what it would apply.
        let read_only = line
            .replace("--pages docs/checks", "--pages checks")
            .replace("kubectl apply -f -", "kubectl create --dry-run=client --validate=false -f -")
            .replace("cargo run --", "kubectl rookdoctor")
            .replace("--timeout 20m", "--timeout 3s");
        let goes_on = ["watch", "guard"].iter().any(|it| read_only.starts_with(&format!("kubectl rookdoctor {it}")));
        let read_only = if goes_on { format!("{read_only} --timeout 3s") } else { read_only };
        // Recordings of one moment bear one name.
        let before = if line.contains(" capture") { "rm -f recorded-*.tar.gz; " } else { "" };
        let output = machine.run(&format!("{before}{read_only}"));
        let status = output.status.code().unwrap_or(-1);
        if !ends(line).contains(&status) {
            let said = String::from_utf8_lossy(&output.stderr);
            wrong.push(format!(
                "{line}\n  ended with {status}: {}",
                said.lines().take(4).collect::<Vec<_>>().join("\n  ")
            ));
        }
    }
    wrong
}

/// Inline commands count too: at least their flags must be known.
#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn commands_within_sentences_are_understood() {
    let machine = Machine::new();
    let code = Regex::new("`(kubectl rookdoctor[^`<|]*)`").unwrap();
    let texts: Vec<String> = pages().iter().map(|(_, page)| prose(page).replace('\n', " ")).collect();
    let named: BTreeSet<&str> =
        texts.iter().flat_map(|text| code.captures_iter(text)).map(|found| found.get(1).unwrap().as_str()).collect();
    assert!(named.len() > 10, "{named:?}");
    let is_wrong = |line: &&&str| !machine.run(&format!("{line} --help")).status.success();
    let wrong: Vec<_> = named.iter().filter(is_wrong).collect();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// A screen shows what the command right before it prints.
#[test]
fn screens_are_real() {
    needs!("kubectl");
    let machine = Machine::new();
    let update = std::env::var_os("UPDATE_SCREENS").is_some();
    // How long it took is another time each time.
    let timeless = |text: &str| {
        let line = |line: &str| {
            if line.contains(" reads, ") { line.rsplit_once(", ").unwrap().0.to_owned() } else { line.to_owned() }
        };
        text.lines().map(line).collect::<Vec<_>>().join("\n")
    };
    let mut wrong = Vec::new();
    for (path, page) in pages() {
        let (mut current, mut before) = (page.clone(), String::new());
        for block in blocks(&page) {
            if block.language == "console" {
                before = block.text.lines().last().map(command).unwrap_or_default().to_owned();
            }
            if block.language != "text" {
                continue;
            }
            let output = machine.run(&before);
            let screen = String::from_utf8(output.stdout).unwrap();
            if timeless(&block.text) != timeless(&screen) {
                let [old, new] = [&block.text, &screen].map(|text| format!("```text\n{text}```"));
                current = current.replacen(&old, &new, 1);
                wrong.push(format!("{}: {before}\n{screen}", path.display()));
            }
        }
        if update && current != page {
            fs::write(path, current).unwrap();
        }
    }
    let remedy = "UPDATE_SCREENS=1 cargo test --test it manual";
    assert!(update || wrong.is_empty(), "other than what is printed now ({remedy}):\n{}", wrong.join("\n"));
}

/// `screens_are_real` compares what this finds.
#[test]
fn every_task_has_a_screen() {
    let readme = fs::read_to_string(root().join("README.md")).unwrap();
    let table = readme.split("\n| task |").nth(1).unwrap().split("\n\n").next().unwrap();
    let link = Regex::new(r"\]\(docs/([^)#]+)\)").unwrap();
    let tasks: Vec<&str> = link.captures_iter(table).map(|found| found.get(1).unwrap().as_str()).collect();
    assert!(tasks.len() >= 8, "{tasks:?}");
    for task in tasks {
        let has_screen = blocks(&page(task)).iter().any(|block| block.language == "text" && !block.text.is_empty());
        assert!(has_screen, "docs/{task} has no screen");
    }
}

/// The README's picture is the program's output on a terminal of 80 columns.
#[test]
fn picture_is_current() {
    let mut program = Command::new(PROGRAM);
    program.args(["--example", "nad-default-route", "--color", "always"]).env_clear();
    let screen = program.envs([("COLUMNS", "80"), ("LANG", "C.UTF-8")]).output().unwrap().stdout;
    let picture = anstyle_svg::Term::new().min_width_px(700).render_svg(&String::from_utf8(screen).unwrap());
    assert!(picture.contains("fg-red") && picture.contains("NET007"), "{picture}");
    let path = root().join("docs/screen.svg");
    if std::env::var_os("UPDATE_SCREENS").is_some() {
        fs::write(&path, &picture).unwrap();
    }
    assert!(fs::read_to_string(path).unwrap() == picture, "run UPDATE_SCREENS=1 cargo test --test it manual");
}

/// The link anchor that GitHub generates for a heading.
fn anchor(heading: &str) -> String {
    let kept = |c: &char| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_');
    heading.trim().to_lowercase().chars().filter(kept).map(|c| if c == ' ' { '-' } else { c }).collect()
}

#[test]
fn every_link_leads_somewhere() {
    let link = Regex::new(r"\]\(([^)\s]+)\)").unwrap();
    let pages: BTreeMap<PathBuf, String> = pages().into_iter().map(|(path, page)| (path, prose(&page))).collect();
    let headings = |page: &str| -> BTreeSet<String> {
        page.lines().filter(|line| line.starts_with('#')).map(|line| anchor(line.trim_start_matches('#'))).collect()
    };
    let headings: BTreeMap<&PathBuf, BTreeSet<String>> =
        pages.iter().map(|(path, page)| (path, headings(page))).collect();
    let (mut wrong, mut reached) = (Vec::new(), BTreeSet::new());
    for (path, page) in &pages {
        for target in link.captures_iter(page).map(|found| found.get(1).unwrap().as_str()) {
            if target.starts_with("https://") {
                continue;
            }
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let file = if file.is_empty() { path.clone() } else { path.parent().unwrap().join(file) };
            let there = file.canonicalize().is_ok_and(|file| {
                heading.is_empty() || headings.get(&file).is_some_and(|headings| headings.contains(heading))
            });
            if !there {
                wrong.push(format!("{}: {target}", path.display()));
            }
            if path.ends_with("README.md") {
                reached.insert(file);
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let lost: Vec<_> = pages.keys().filter(|path| !path.ends_with("README.md") && !reached.contains(*path)).collect();
    assert!(lost.is_empty(), "README.md does not lead to {lost:?}");
}

/// The keys of a mapping, or of all mappings in a list.
fn keys(value: &Value) -> BTreeSet<&str> {
    match value {
        Value::Object(map) => map.keys().map(String::as_str).collect(),
        Value::Array(items) => items.iter().flat_map(keys).collect(),
        _ => BTreeSet::new(),
    }
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn what_the_pages_list_is_complete() {
    let machine = Machine::new();
    let mut missing = Vec::new();
    let mut look = |name: &str, wanted: &BTreeSet<&str>| {
        let page = page(name);
        let of_page = wanted.iter().filter(|word| !page.contains(&format!("`{word}")));
        missing.extend(of_page.map(|word| format!("docs/{name}: {word}")));
    };
    let help = machine.good("kubectl rookdoctor --help");
    let commands = help.split(" Commands:\n").skip(1).filter_map(|group| group.split("\n\n").next());
    let names = commands.flat_map(str::lines).filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    look("commands.md", &names.filter(|name| !name.is_empty() && *name != "help").collect());

    let schema: Value = serde_json::from_str(&machine.good("kubectl rookdoctor schema")).unwrap();
    for part in ["Report", "Finding", "Remedy"] {
        look("reports.md", &keys(&schema["$defs"][part]["properties"]));
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));

    let code = Regex::new("[A-Z]+[0-9]{3}").unwrap();
    let page = page("fix.md");
    let table = page.split("## What it can fix").nth(1).unwrap();
    let rows = table.lines().filter(|line| line.starts_with('|')).flat_map(|line| code.find_iter(line));
    let told: BTreeSet<&str> = rows.map(|found| found.as_str()).collect();
    let fixes = checks::ALL.iter().filter(|check| check.cures.is_some()).map(|check| check.code);
    assert_eq!(told, fixes.collect(), "the table in docs/fix.md");
}

/// The page for those who send in facts has the form of the files that hold them.
#[test]
fn facts_have_the_form_that_is_described() {
    let read = |text: &str| serde_saphyr::from_str::<Value>(text).unwrap();
    let known = &crate::knowledge::DOCUMENTS;
    let page = page("knowledge.md");
    let mut lists = BTreeSet::new();
    for example in blocks(&page).iter().filter(|block| block.language == "yaml").map(|block| read(&block.text)) {
        for (list, entries) in example.as_object().unwrap() {
            let shown = keys(entries);
            let used: BTreeSet<&str> = known.iter().flat_map(|file| keys(&file[list])).collect();
            assert!(shown.is_subset(&used), "{list}: {shown:?}, and the files have {used:?}");
            let untold = used.difference(&shown).find(|key| !page.contains(&format!("`{key}`")));
            assert_eq!(untold, None, "{list}: docs/knowledge.md does not tell of it");
            lists.insert(list.clone());
        }
    }
    let all: BTreeSet<&str> = known.iter().flat_map(keys).collect();
    assert_eq!(lists.iter().map(String::as_str).collect::<BTreeSet<_>>(), all);
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn scripts_end_as_their_readers_expect() {
    let machine = Machine::new();
    let scripts = of("sh");
    let gate = &scripts.iter().find(|script| script.text.contains("case $?")).unwrap().text;
    let output = machine.run(gate);
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("not now"));
    let elsewhere = machine.run(&format!("KUBECONFIG=/nonexistent\n{gate}"));
    assert!(String::from_utf8_lossy(&elsewhere.stderr).contains("not everything could be seen"));

    let runbook = &scripts.iter().find(|script| script.text.contains("accept=unattended")).unwrap().text;
    let output = machine.run(&format!("set -- --bundle tests/data/real/helm-mgr-memory.tar.gz\n{runbook}"));
    let said = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{said}");
    assert!(said.contains("this is a bundle") && said.contains("a person must look"), "{said}");

    let cron =
        &scripts.iter().find(|script| script.text.contains("cron") || script.text.contains("STATE")).unwrap().text;
    let mailed = |prefix: &str| String::from_utf8(machine.run(&format!("{prefix}{cron}")).stdout).unwrap();
    assert!(mailed("").contains("rook-ceph/rook-ceph: critical"), "the first report is news");
    assert_eq!(mailed(""), "", "the same again is none");
    assert!(mailed("export KUBECONFIG=/nonexistent\n").contains("ACC001"), "out of reach is news");
    assert!(!mailed("").is_empty(), "and its end is news again");
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_workflow_leaves_its_files_and_the_exit_status() {
    let machine = Machine::new();
    let workflow = of("yaml").into_iter().find(|block| block.text.contains("runs-on")).unwrap();
    let workflow: Value = serde_saphyr::from_str(&workflow.text).unwrap();
    let job = &workflow["jobs"]["rookdoctor"];
    assert_eq!(job["permissions"]["security-events"], "write", "without it the upload is refused");
    let steps = job["steps"].as_array().unwrap();
    let script = steps[0]["run"].as_str().unwrap();
    // As the runner runs it.
    fs::write(machine.path("step.sh"), script).unwrap();
    let output = machine.run("GITHUB_STEP_SUMMARY=$PWD/summary.md bash -e step.sh");
    assert_eq!(output.status.code(), Some(2), "{}", String::from_utf8_lossy(&output.stderr));
    assert!(fs::read_to_string(machine.path("summary.md")).unwrap().contains("OVN007"));
    let uploaded = steps[1]["with"]["sarif_file"].as_str().unwrap();
    assert_eq!(steps[1]["if"], "always()", "a sick cluster is when it is wanted");
    let sarif: Value = serde_json::from_str(&fs::read_to_string(machine.path(uploaded)).unwrap()).unwrap();
    assert_eq!(sarif["version"], "2.1.0");
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_hook_of_argo_fails_where_something_is_broken() {
    let machine = Machine::new();
    let hook = of("yaml").into_iter().find(|block| block.text.contains("argocd")).unwrap();
    let job: k8s_openapi::api::batch::v1::Job = serde_saphyr::from_str(&hook.text).unwrap();
    let again = serde_json::to_value(&job).unwrap();
    assert_eq!(again["metadata"]["annotations"]["argocd.argoproj.io/hook"], "PreSync");
    let pod = job.spec.unwrap().template.spec.unwrap();
    let manifests = machine.good("kubectl rookdoctor manifests");
    assert!(manifests.contains(&format!("serviceAccountName: {}", pod.service_account_name.unwrap())));
    let container = &pod.containers[0];
    assert!(manifests.contains(&format!("image: {}", container.image.as_ref().unwrap())));
    let arguments = container.args.clone().unwrap();
    let run = |config: &str| {
        let mut command = machine.command(&format!("kubectl-rookdoctor {}", arguments.join(" ")));
        command.env("KUBECONFIG", config).output().unwrap().status.code()
    };
    assert_eq!(run(machine.path("kubeconfig").to_str().unwrap()), Some(2));
    assert_eq!(run("/nonexistent"), Some(3));
}

#[test]
#[cfg_attr(not(feature = "nightly"), ignore = "nightly")]
fn the_hook_and_the_action_stop_bad_manifests() {
    let machine = Machine::new();
    let read = |of_page: &str| {
        let block = blocks(&page("preflight.md")).into_iter().find(|block| block.text.contains(of_page)).unwrap();
        serde_saphyr::from_str::<Value>(&block.text).unwrap()
    };
    let hook = read("pass_filenames");
    let output = machine.run(hook["repos"][0]["hooks"][0]["entry"].as_str().unwrap());
    assert_eq!(output.status.code(), Some(2), "{}", String::from_utf8_lossy(&output.stderr));

    let steps = read("runs-on")["jobs"]["preflight"]["steps"].clone();
    assert_eq!(machine.run(steps[1]["run"].as_str().unwrap()).status.code(), Some(2));
    let uploaded = machine.path(steps[2]["with"]["sarif_file"].as_str().unwrap());
    let sarif: Value = serde_json::from_str(&fs::read_to_string(uploaded).unwrap()).unwrap();
    let uri = &sarif["runs"][0]["results"][0]["locations"][0]["physicalLocation"]["artifactLocation"]["uri"];
    assert_eq!(uri, "storage/nad.yaml", "the path in the repository");
}
