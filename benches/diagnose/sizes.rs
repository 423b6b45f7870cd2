//! What the commands that read recordings cost at 200, 2,000 and 20,000 OSDs: the program itself is run, and GNU time
//! tells its time and peak memory.

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use flate2::Compression;
use flate2::write::GzEncoder;

use super::{print, synthetic};

const SIZES: [usize; 3] = [200, 2_000, 20_000];
/// The others that read one recording.
const COMMANDS: [&str; 11] = [
    "diagnose -v --timeline",
    "diagnose -o json",
    "diagnose -o html",
    "why osd.3",
    "trace osd.3",
    "fix",
    "fix --all --dry-run",
    "preflight",
    "drain -l kubernetes.io/hostname --dry-run",
    "retire osd.3 --dry-run",
    "shutdown --dry-run",
];
const PROGRAM: &str = env!("CARGO_BIN_EXE_kubectl-rookdoctor");
/// How many OSDs a written recording has.
const OSDS: &str = "ROOKDOCTOR_BENCH_OSDS";

/// How many nodes and pods a cluster with so many OSDs has.
pub fn of(osds: usize) -> (usize, usize) {
    (osds * 3 / 20, osds * 3)
}

pub fn compare() {
    for osds in chosen().map_or(SIZES.to_vec(), |osds| vec![osds]) {
        let directory = tempfile::tempdir().expect("a temporary folder");
        let path = |name: &str| directory.path().join(name).display().to_string();
        // Each size is written by a process of its own, which gives its memory back.
        let mut writer = Command::new(std::env::current_exe().expect("this program"));
        writer.env(super::PART, "archive").env(super::AT, directory.path()).env(OSDS, osds.to_string());
        print(&String::from_utf8_lossy(&writer.output().expect("written").stdout));
        let recording = path("large.tar.gz");
        measure(&format!("{osds} OSDs"), "diagnose", &["--bundle", &recording, "-q"]);
        for view in ["volumes", "osds", "space"] {
            measure(&format!("{osds} OSDs"), &format!("top {view}"), &["top", view, "--bundle", &recording]);
        }
        for command in COMMANDS {
            let args = Vec::from_iter(command.split(' ').chain(["--bundle", &recording]));
            measure(&format!("{osds} OSDs"), command, &args);
        }
        measure(&format!("{osds} OSDs"), "postmortem", &["postmortem", &recording, &path("later.tar.gz")]);
        measure(&format!("{osds} OSDs"), "diff", &["diff", &recording, &path("later.tar.gz")]);
        serve(osds, &recording, &path("config"), &path("captured.tar.gz"));
    }
}

fn chosen() -> Option<usize> {
    std::env::var(OSDS).ok()?.parse().ok()
}

/// Two recordings as `capture` leaves them, between which one more node was lost.
pub fn write(directory: &Path) {
    let osds = chosen().unwrap_or(super::OSDS);
    let (nodes, pods) = of(osds);
    for (name, nodes) in [("large", nodes), ("later", nodes + 1)] {
        let tree = synthetic::cluster(nodes, osds, pods);
        let file = std::fs::File::create(directory.join(format!("{name}.tar.gz"))).expect("created");
        let mut archive = tar::Builder::new(GzEncoder::new(file, Compression::fast()));
        let mut bytes = 0;
        for (path, file) in tree.below("") {
            let content = file.bytes().expect("held in memory");
            let mut header = tar::Header::new_gnu();
            header.set_size(content.len() as u64);
            header.set_mode(0o644);
            archive.append_data(&mut header, format!("{name}/{path}"), content.as_ref()).expect("written");
            bytes += content.len();
        }
        archive.into_inner().and_then(GzEncoder::finish).expect("packed");
        println!("{name}: {nodes} nodes, {osds} OSDs, {:.0} MB", bytes as f64 / 1e6);
    }
}

/// Runs the program and tells what it took.
pub fn measure(input: &str, what: &str, args: &[&str]) {
    let mut command = Command::new("/usr/bin/time");
    command.args(["-f", "%U s user, %S s system, %e s, %M KiB", PROGRAM]).args(args);
    let output = command.stdout(Stdio::null()).output().expect("GNU time");
    let said = String::from_utf8_lossy(&output.stderr);
    println!("{input}, {what}: {}", said.lines().last().unwrap_or_default());
}

/// Serves the recording, and records what is served.
fn serve(osds: usize, recording: &str, kubeconfig: &str, captured: &str) {
    let mut command = Command::new(PROGRAM);
    let mut server =
        command.args(["serve", recording, "-f", kubeconfig]).stderr(Stdio::piped()).spawn().expect("started");
    // It says so when it serves.
    let mut said = BufReader::new(server.stderr.take().expect("piped"));
    said.read_line(&mut String::new()).expect("text");
    measure(&format!("{osds} OSDs"), "diagnose what is served", &["--kubeconfig", kubeconfig, "-q"]);
    measure(
        &format!("{osds} OSDs"),
        "capture",
        &["capture", "-f", captured, "--kubeconfig", kubeconfig, "--timeout", "10m"],
    );
    println!("{osds} OSDs, serve: peak {:.0} MiB", super::peak_mib(&server.id().to_string()));
    drop(server.kill());
    drop(server.wait());
}
