//! Loose pieces: what a reporter pastes into an issue. Outputs of `kubectl` and `ceph`, logs and manifests, each alone in
//! a file or one after another with prompts, fences and prose in between.
//!
//! Each piece is recognised by its content; the preceding prompt and file name are only hints. Fields missing from
//! human-readable text stay absent, and a list is complete only if its command has no filter.

mod bare_rows;
mod caps;
mod ceph;
mod command;
mod corosync;
mod cut;
mod describe;
mod events;
mod gather;
mod health;
mod json_journal;
mod links;
mod logs;
mod loose;
mod markup;
mod names;
mod objects;
mod printed_rows;
mod report;
mod said;
mod skim;
mod table;
mod wrapped;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use super::hosts::Hosts;
pub use super::notes::{NotReady, Pieces, Said};
use super::parallel;
use super::tree::Tree;
use crate::decode::decoded;
use crate::signs::Signs;
use cut::{Left, Piece, Recognized};
pub use events::age;
pub use loose::has_error_word;
pub(super) use printed_rows::{Chosen, chosen};

/// Supported input, for messages.
pub const KNOWN: &str = "`kubectl get` (text, -o yaml, -o json), `kubectl describe`, `kubectl logs`, `ceph status`, \
    `ceph health detail`, `ceph osd tree`, `ceph osd df`, `ceph versions`, `ceph mon dump`, `mon_status`, `ceph report`, `pvecm status`";

/// Signs of where Ceph runs. Without any, it is taken to run in Rook.
static OF_HOSTS: Signs = Signs::new(&[
    "@pve",
    "pvecm",
    "corosync",
    "pve-cluster",
    ":~# ceph ",
    "ceph-osd@",
    "ceph-mon@",
    "ceph-mgr@",
    "ceph-mds@",
    "@osd.",
    "@mon.",
    "ceph-osd[",
    "ceph-mon[",
    "pveceph",
    "/etc/pve",
    "CEPHADM_",
    "\"crushmap\"",
]);
static OF_KUBERNETES: Signs = Signs::new(&["kubectl", "kubelet", "rook-ceph", "rpc error", " | op-"]);

/// The names that ceph-csi has only where it is installed from its own charts or manifests.
static OF_CEPH_CSI: Signs = Signs::new(&[
    "ceph-csi-rbd-provisioner",
    "ceph-csi-rbd-nodeplugin",
    "ceph-csi-cephfs-provisioner",
    "ceph-csi-cephfs-nodeplugin",
    "-n ceph-csi",
    " rbd.csi.ceph.com",
    " cephfs.csi.ceph.com",
    "\"rbd.csi.ceph.com",
    "\"cephfs.csi.ceph.com",
]);
/// Also those of the ceph-csi-operator, whose ServiceAccounts and roles begin alike.
static OF_ROOK: Signs = Signs::new(&[
    "rook-",
    "rook.",
    "rook/",
    "rook ",
    "rook\n",
    "Rook",
    "openshift-storage",
    " | op-",
    "ctrlplugin",
    "plugin-sa",
    "plugin-cr",
]);

static OF_NETWORK: Signs = Signs::new(&["multus", "kube-ovn", "whereabouts", "ovs-ovn", "cilium"]);
static OF_STORAGE: Signs = Signs::new(&["rook", "ceph", "Ceph", "rbd"]);

const TIMED_OUT: &str = "not read within --timeout";

/// Bytes checked to detect a text file.
const START: usize = 4096;

/// Whether a file may be text, judging by its start. Archives contain non-text bytes.
pub(super) fn is_text(start: &[u8]) -> bool {
    let text = decoded(&start[..start.len().min(START)]);
    let odd =
        text.chars().filter(|c| (c.is_control() && !c.is_whitespace() && *c != '\u{1b}') || *c == '\u{fffd}').count();
    !text.trim().is_empty() && !text.contains('\0') && odd * 20 <= text.chars().count()
}

/// Why a text that begins like JSON was not read.
pub(super) fn json_refusal(text: &str) -> Option<String> {
    let lines: Vec<&str> = text.trim_start().lines().skip_while(|it| it.starts_with("report ")).collect();
    let why = objects::read(&lines, None)
        .filter(|_| lines[0].starts_with(['{', '[']))?
        .0
        .err()
        .filter(|it| it != objects::EMPTY)?;
    Some(format!("{why}. Give the whole output of `ceph report`, or of `kubectl get -o json`"))
}

/// How a text begins, for messages.
pub(super) fn first_line(text: &str) -> String {
    let line = text.lines().map(str::trim).find(|line| !line.is_empty()).unwrap_or_default();
    line.chars().take(60).collect::<String>().escape_debug().to_string()
}

/// A text without colours.
fn plain_text(bytes: &[u8]) -> Cow<'_, str> {
    let text = decoded(bytes);
    let text = if text.trim_end().contains('\n') { text } else { text.replace('\r', "\n").into() };
    // A count is vectorized, and `any` is not.
    let is_plain = text.bytes().filter(|it| it.is_ascii_control() && ![b'\n', b'\t'].contains(it)).count() == 0;
    if is_plain { text } else { anstream::adapter::strip_str(&text).to_string().into() }
}

/// The hosts in `root@ash-2:~# lsblk`, `[root@ash-2 ~]# lsblk` and `ssh ash-2 lsblk`, without their domain.
fn lsblk_hosts(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices("lsblk").filter_map(|(at, _)| {
        let before = text[..at].rsplit('\n').next()?;
        let host = match before.split_once("ssh ") {
            Some((_, target)) => target.split_whitespace().find(|it| !it.starts_with('-'))?.rsplit('@').next()?,
            None => before.split_once('@')?.1,
        };
        host.split([':', ' ', '.', ']']).next()
    })
}

/// Builds the cluster from these texts, each with its file name. Unreadable parts are reported with the rest. If no output is
/// recognised, it returns the texts without their markup.
pub(super) fn arrange(
    files: Vec<(String, Vec<u8>)>,
    refused: &[String],
    deadline: Option<Instant>,
) -> Result<Tree, Vec<(String, String)>> {
    let mut pieces: Vec<(String, Piece)> = Vec::new();
    let mut told = Pieces { left: refused.to_vec(), ..Pieces::default() };
    let (mut hosts, mut ends) = (Hosts::default(), BTreeMap::new());
    let is_in_time = || deadline.is_none_or(|it| Instant::now() < it);
    let mut texts = parallel::each(&files, |(_, bytes)| {
        is_in_time().then(|| markup::remove(&json_journal::to_text(plain_text(bytes))))
    });
    let files = Vec::from_iter(files.into_iter().map(|(name, _)| name));
    let [mut names_hosts, names_kubernetes, names_network, names_storage, names_ceph_csi, names_rook] =
        [&OF_HOSTS, &OF_KUBERNETES, &OF_NETWORK, &OF_STORAGE, &OF_CEPH_CSI, &OF_ROOK]
            .map(|signs| texts.iter().flatten().any(|it| signs.are_in(it)));
    for (file, text) in files.iter().zip(&mut texts) {
        let Some(text) = text else { continue };
        ends.extend(text.lines().rev().take(100).find_map(logs::time_of).map(|it| (file.as_str(), it)));
        let links = links::take(text, &mut hosts.dead_links);
        told.read.extend(links.map(|lines| format!("links without a carrier ({})", place(file, lines))));
        let users = caps::take(text, &mut hosts.users);
        told.read.extend(users.map(|lines| format!("caps of Ceph users ({})", place(file, lines))));
        if let Some(lines) = corosync::take(text, file, &mut hosts.corosync) {
            told.read.push(format!("corosync ({})", place(file, lines)));
            names_hosts = true;
        }
        *text = wrapped::join(std::mem::take(text));
    }
    let mut late = None;
    for (file, cut) in files.iter().zip(parallel::each(&texts, |text| Some(cut::cut(text.as_ref()?, deadline)))) {
        let Some(cut) = cut else {
            let unread = format!("{file}: {TIMED_OUT}");
            told.left.push(unread.clone());
            late = late.or(Some(unread));
            continue;
        };
        told.left.extend(cut.left.iter().map(|left| place(file, left.lines) + &because(left)));
        let unread = cut.unread.map(|lines| format!("{}: {TIMED_OUT}", place(file, lines)));
        told.left.extend(unread.clone());
        late = late.or(unread);
        pieces.extend(cut.pieces.into_iter().map(|piece| (file.clone(), piece)));
    }
    if pieces.is_empty() && told.read.is_empty() && late.is_none() {
        return Err(files.into_iter().zip(texts.into_iter().flatten()).collect());
    }
    let has_objects = pieces.iter().any(|(_, it)| {
        matches!(it.found, Recognized::Objects(_) | Recognized::Described(_) | Recognized::Events(_))
            || matches!(&it.found, Recognized::Table(table) if table.kind().is_some())
    });
    hosts.is_without_kubernetes = names_hosts && !names_kubernetes && !has_objects;
    told.read.extend(pieces.iter().map(|(file, piece)| format!("{} ({})", what(piece), place(file, piece.lines))));
    hosts.is_only_of_network = names_network && !names_storage;
    hosts.mons.extend(pieces.iter().filter_map(|(_, it)| match &it.found {
        Recognized::MonStatus(status) => Some(status.clone()),
        _ => None,
    }));
    let lsblk_hosts = texts.iter().flatten().flat_map(|it| lsblk_hosts(it)).map(str::to_owned).collect();
    drop(texts);
    let drivers = (names_ceph_csi && !names_rook && !hosts.is_without_kubernetes).then(|| gather::drivers(&pieces));
    hosts.is_ceph_pasted =
        pieces.iter().any(|(_, it)| matches!(it.found, Recognized::Answer(_) | Recognized::Report(_)));
    let (mut tree, mut notes) = gather::gather(&pieces, &ends, hosts.is_without_kubernetes, drivers);
    notes.pieces.left.append(&mut told.left);
    notes.pieces.read = told.read;
    notes.pieces.lsblk_hosts = lsblk_hosts;
    tree.set_notes(notes);
    if let Some(late) = late {
        tree.cut_off(late);
    }
    tree.hosts = hosts.into();
    Ok(tree)
}

fn because(left: &Left) -> String {
    if left.why.is_empty() { String::new() } else { format!(": {}", left.why) }
}

/// `lines 3-20`, `status.txt lines 3-20`
fn place(file: &str, (first, last): (usize, usize)) -> String {
    let lines = if first == last { format!("line {first}") } else { format!("lines {first}-{last}") };
    if file.is_empty() { lines } else { format!("{file} {lines}") }
}

/// A short description of a piece.
fn what(piece: &Piece) -> String {
    let asked = || piece.command.as_ref().and_then(command::Command::kind);
    match &piece.found {
        Recognized::Objects(objects) => {
            let kinds: BTreeSet<&str> = objects.iter().map(|object| object.kind.as_str()).collect();
            kinds.into_iter().take(5).collect::<Vec<_>>().join(", ")
        }
        Recognized::Table(table) => match table.kind().or_else(asked) {
            Some(kind) => format!("table of {}", kind.plural),
            None => "a table that no check reads; its -o yaml shows more".to_owned(),
        },
        Recognized::Nothing(_) => format!("no {}", asked().map_or("objects", |kind| kind.plural)),
        Recognized::Answer(answer) => format!("ceph {}", answer.command),
        Recognized::Report(_) => "ceph report".to_owned(),
        Recognized::MonMap(_) => "ceph mon dump".to_owned(),
        Recognized::MonStatus(status) => format!("mon_status of mon.{}", status.name),
        Recognized::Failure(_) => "Ceph's error".to_owned(),
        Recognized::Described(described) => {
            let kind = described.kind.map_or("object", |kind| kind.kind);
            format!("description of {kind} {}", described.name)
        }
        Recognized::Events(_) => "Events".to_owned(),
        Recognized::Log(_) => "log".to_owned(),
        Recognized::Messages(lines) if lines.is_empty() => "a journal with no known error, to its end".to_owned(),
        Recognized::Messages(_) => "error message".to_owned(),
    }
}
