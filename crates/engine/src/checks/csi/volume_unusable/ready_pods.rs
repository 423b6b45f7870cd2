//! Ready pods that keep logging errors about a volume whose mount responds and has space.

use std::collections::{BTreeMap, BTreeSet};

use crate::checks::csi::mount_hangs::mounts;
use crate::cluster::csi::ceph_classes;
use crate::cluster::csi::fault::Fault;
use crate::cluster::sample::in_turns;
use crate::cluster::unread::is_unavailable;
use crate::facts::query::Mount;
use crate::facts::{Fact, Facts, Gap, LogLine, Select, Unknown, both, kinds};
use crate::objects::kube::{Claim, PersistentVolume, Pod};
use crate::reads::Reads;
use crate::time;

/// A diagnosis reads the logs of at most this many pods.
const PODS: usize = 96;
/// Words by which an error is that of another machine. The excerpt of a line has `<url>` for any URL.
const REMOTE: [&str; 4] = ["<url>", " remote ", " sftp", " ssh"];
/// Words by which a denial is that of a write. A web server is denied reads all the time.
const WRITES: [&str; 5] = ["touch", "creat", "writ", "sav", "mkdir"];
const SOURCE_FILES: [&str; 8] = [".go", ".java", ".js", ".php", ".py", ".rb", ".rs", ".ts"];
/// An error counts if it was logged in two different seconds of [`time::WRITE_REPEAT`], or this often.
const BURST: usize = 10;
const RUNNING_ON: &str = "status.phase=Running,spec.nodeName=";

pub(crate) struct LoggedError<'s> {
    pub pod: &'s Pod,
    pub container: &'s str,
    pub pvc: &'s Claim,
    pub fault: Fault,
    pub line: &'s LogLine,
}

/// A mount and its node.
type Mounted<'s> = (&'s str, &'s Mount);

/// Whether only the sample needs this read.
pub fn is_of_sample(fact: &Fact) -> bool {
    matches!(fact, Fact::List { kind, select, .. } if *kind == kinds::POD && select.field.starts_with(RUNNING_ON))
}

/// The errors of a sample of the pods, and the reads that failed. A capture omits applications that work.
pub(crate) fn logged_errors<'s>(facts: &Facts<'s>) -> Result<(Vec<LoggedError<'s>>, Vec<Unknown>), Gap> {
    let (mut reads, sample) = (Reads::default(), sample(writable(facts)?));
    let errors = sample.filter_map(|(node, mount)| reads.take(of_mount(facts, node, mount)).flatten());
    let errors = errors.collect();
    let mut gaps = std::mem::take(&mut reads.failed);
    gaps.retain(|it| {
        !(is_unavailable(&it.why) && (is_of_sample(&it.fact) || matches!(it.fact, Fact::FileErrors { .. })))
    });
    reads.finish((errors, gaps))
}

/// Of the working mounts on the inspected nodes: for how many the pod's log was read, and how many there are.
pub(crate) fn coverage(facts: &Facts<'_>) -> Result<(usize, usize), Gap> {
    let all = writable(facts)?;
    let count = all.len();
    Ok((sample(all).filter(|(node, mount)| of_mount(facts, node, mount).is_ok()).count(), count))
}

/// The working, writable mounts with their StorageClasses. Each volume comes once before any comes twice.
fn writable<'s>(facts: &Facts<'s>) -> Result<Vec<(&'s str, Mounted<'s>)>, Gap> {
    let (nodes, _) = mounts::readable_sample(facts)?;
    let all = nodes.into_iter().flat_map(|(node, all)| all.iter().map(move |mount| (node, mount)));
    let mut working: Vec<Mounted<'s>> = all.filter(|(_, it)| mounts::works(it) && !it.is_read_only).collect();
    if working.is_empty() {
        return Ok(Vec::new());
    }
    let (pvcs, ceph) = both(facts.claims(), ceph_classes(facts))?;
    let of_ceph = pvcs.iter().filter(|row| ceph.contains_key(row.storage_class.as_str()));
    let classes: BTreeMap<&str, &'s str> =
        of_ceph.map(|row| (row.volume.as_str(), row.storage_class.as_str())).collect();
    working.sort_by_key(|(_, it)| (&it.volume, &it.pod_uid));
    let mut volumes = BTreeSet::new();
    let (first, further): (Vec<_>, Vec<_>) = working.into_iter().partition(|(_, it)| volumes.insert(&it.volume));
    Ok(first.into_iter().chain(further).filter_map(|it| Some((*classes.get(it.1.volume.as_str())?, it))).collect())
}

/// Some of each StorageClass.
fn sample<T>(items: Vec<(&str, T)>) -> impl Iterator<Item = T> {
    in_turns(items).into_iter().take(PODS)
}

fn of_mount<'s>(facts: &Facts<'s>, node: &str, mount: &Mount) -> Result<Option<LoggedError<'s>>, Gap> {
    let Some(volume) = facts.object::<PersistentVolume>("", &mount.volume)? else { return Ok(None) };
    let (ns, pvc) = (&volume.spec.claim_ref.namespace, volume.spec.claim_ref.name.as_str());
    let pods = facts.list::<Pod>(Some(ns), Select::field(format!("{RUNNING_ON}{node}")))?;
    let Some(pod) = pods.iter().find(|it| it.metadata.uid == mount.pod_uid && it.is_ready()) else { return Ok(None) };
    let is_pvc = |volume: &str| {
        pod.spec.volumes.iter().any(|it| it.name == volume && pod.claim_of(it).is_some_and(|it| it == pvc))
    };
    let writers = pod.containers().filter(|(container, status)| {
        status.is_some_and(|it| it.state.running.is_some())
            && container.volume_mounts.iter().any(|it| !it.read_only && is_pvc(&it.name))
    });
    for (container, _) in writers {
        let log = facts.file_errors(ns, &pod.metadata.name, &container.name, false)?;
        let is_on_pvc = |path: &str| pod.volume_named(&container.name, path).is_some_and(|it| is_pvc(&it.name));
        let errors = log.lines.iter().filter(|line| time::is_within(facts, line.at, time::WRITE_REPEAT));
        let errors = errors.filter_map(|line| Some((storage_fault(&line.text, is_on_pvc)?, line)));
        let (denials, others): (Vec<_>, Vec<_>) = errors.partition(|(fault, _)| *fault == Fault::Denied);
        let errors = if others.is_empty() { denials } else { others };
        let times: BTreeSet<_> = errors.iter().map(|(_, line)| line.at.map(|at| at.as_second())).collect();
        if let Some(&(fault, line)) = errors.last().filter(|_| times.len() > 1 || errors.len() >= BURST) {
            let pvc = facts.object::<Claim>(ns, pvc)?;
            return Ok(pvc.map(|pvc| LoggedError { pod, container: &container.name, pvc, fault, line }));
        }
    }
    Ok(None)
}

/// A denied write, or an error that only storage returns, in a line whose every path is on the volume. Working programs log the others too.
fn storage_fault(line: &str, is_on_volume: impl Fn(&str) -> bool) -> Option<Fault> {
    let words = Vec::from_iter(line.split([' ', '"', '\'', '`', '=', '(', '[']));
    // The name of the program, and a line of its source code.
    let is_context = |at: usize, word: &str| {
        let (file, has_line) =
            word.split_once(':').map_or((word, false), |(it, at)| (it, at.starts_with(char::is_numeric)));
        let is_code = SOURCE_FILES.iter().any(|it| file.ends_with(it));
        let is_source = is_code && (has_line || words.get(at + 1) == Some(&"on"));
        is_source || ((at == 0 || has_line) && !is_on_volume(word))
    };
    let paths = words.iter().enumerate().filter(|(at, word)| word.starts_with('/') && !is_context(*at, word));
    let mut paths = paths.map(|(_, word)| *word).peekable();
    // inotify reports its limit with ENOSPC.
    let is_of_watch = ["inotify", "watcher", "to watch"].iter().any(|word| line.contains(word));
    // A target between the last path and the error is where the write went. A URL elsewhere is that of a client's request.
    let end = paths.clone().last().and_then(|it| Some(line.rfind(it)? + it.len())).unwrap_or(line.len());
    let target = REMOTE.iter().filter_map(|it| line[end..].find(it)).min();
    let action = if line.contains("[receiver]") { "" } else { target.map_or(line, |at| &line[..end + at]) };
    Fault::of(action)
        .filter(|&fault| match fault {
            Fault::Full => !is_of_watch,
            Fault::Damaged => fault.is_of_files(line),
            Fault::Denied => words.iter().any(|word| WRITES.iter().any(|it| word.starts_with(it))),
            _ => false,
        })
        .filter(|_| paths.peek().is_some() && paths.all(&is_on_volume))
}

#[cfg(test)]
mod tests {
    use rookdoctor_facts::withhold::excerpt;

    use super::*;

    #[test]
    fn only_errors_of_storage_about_the_volume_count() {
        for (line, expected) in [
            ("touch: cannot touch '/data/a': No space left on device", Some(Fault::Full)),
            ("read /data/db/000017.sst: input/output error", Some(Fault::Damaged)),
            ("/bin/sh: can't create /data/a: No space left on device", Some(Fault::Full)),
            (r#"{"caller":"/app/store.go:41","err":"open /data/a: no space left on device"}"#, Some(Fault::Full)),
            ("Write of 812 bytes failed with errno=28 No space left on device in /data/Cache.php:41", None),
            ("fwrite(): No space left on device in /data/Cache.php on line 41", None),
            ("copy /data/a to s3://backups/a: no space left on device", None),
            ("rsync: [receiver] write failed on \"/data/a\": No space left on device (28)", None),
            ("open /data/a: no space left on device, referrer: https://example.org/", Some(Fault::Full)),
            ("failed to watch /data/a: inotify_add_watch: no space left on device", None),
            ("open /data/17:57:15.json: no space left on device", Some(Fault::Full)),
            (r#"open() "/data/a" failed (28: No space left on device), request: "PUT /a HTTP/1.1""#, Some(Fault::Full)),
            ("read /data/remote_write/1: input/output error", Some(Fault::Damaged)),
            ("failed to save upload to /data/ssh/a: no space left on device", Some(Fault::Full)),
            ("POST https://shop.example/order: write /data/a: no space left on device", Some(Fault::Full)),
            ("cp /data/a /tmp/a: No space left on device", None),
            ("write failed: No space left on device", None),
            ("touch: cannot touch '/data/page': Permission denied", Some(Fault::Denied)),
            (r#"open() "/data/write/a.pdf" failed (13: Permission denied)"#, None),
            ("cannot save: open /data/a.tmp: permission denied", Some(Fault::Denied)),
            ("cannot read key, skipping: open /data/key.pem: permission denied", None),
            ("du: cannot read directory '/data/private': Permission denied", None),
            ("find: '/data/lost+found': Permission denied", None),
            ("I/O error on GET request for /data/users", None),
        ] {
            assert_eq!(storage_fault(&excerpt(line), |path| path.starts_with("/data/")), expected, "{line}");
        }
    }

    #[test]
    fn a_large_storage_class_does_not_fill_the_sample() {
        let sample = Vec::from_iter(sample((0..200).map(|it| ("block", it)).chain([("files", 1000)]).collect()));
        assert_eq!((&sample[..4], sample.len()), (&[0, 1000, 1, 2][..], PODS));
    }
}
