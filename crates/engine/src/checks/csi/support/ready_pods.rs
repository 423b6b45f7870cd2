//! Ready pods that keep logging errors about a volume whose mount responds and has space.

use std::collections::{BTreeMap, BTreeSet};

use jiff::SignedDuration;

use super::fault::Fault;
use super::mounts;
use crate::checks::common::inspections::is_unavailable;
use crate::facts::query::Mount;
use crate::facts::{Facts, Gap, LogLine, Unknown};
use crate::objects::kube::{Claim, Pod};
use crate::time;

/// A diagnosis reads the logs of at most this many pods.
const PODS: usize = 8;
/// An error counts if it was logged twice within this time.
const CURRENT: SignedDuration = SignedDuration::from_mins(1);

pub(crate) struct LoggedError<'s> {
    pub pod: &'s Pod,
    pub container: &'s str,
    pub pvc: &'s Claim,
    pub fault: Fault,
    pub line: &'s LogLine,
}

/// The errors of a sample of the pods, and the reads that failed. A log that a bundle lacks or a role denies is no failure.
pub(crate) fn logged_errors<'s>(facts: &Facts<'s>) -> Result<(Vec<LoggedError<'s>>, Vec<Unknown>), Gap> {
    let (nodes, _) = mounts::readable_sample(facts)?;
    let working: Vec<&Mount> = nodes.into_iter().flat_map(|(_, all)| all).filter(|it| mounts::works(it)).collect();
    if working.is_empty() {
        return Ok(Default::default());
    }
    let classes = facts.claims()?.iter().map(|row| (row.volume.as_str(), row.storage_class.as_str())).collect();
    let mut read = facts.each(sample(working, &classes), |facts, mount| of_mount(facts, mount))?;
    read.blind.retain(|it| !is_unavailable(&it.why));
    Ok((read.seen.into_iter().filter_map(|(_, error)| error).collect(), read.blind))
}

/// One mount of each volume, from each StorageClass in turn.
fn sample<'s>(mut mounts: Vec<&'s Mount>, classes: &BTreeMap<&str, &str>) -> Vec<&'s Mount> {
    mounts.sort_by_key(|it| (&it.volume, it.is_read_only, &it.pod_uid));
    mounts.dedup_by_key(|it| &it.volume);
    let mut taken = BTreeMap::new();
    let turns = mounts.into_iter().map(|mount| {
        (*taken.entry(classes.get(mount.volume.as_str())).and_modify(|count| *count += 1).or_insert(0_usize), mount)
    });
    let mut turns: Vec<_> = turns.collect();
    turns.sort_by_key(|(turn, _)| *turn);
    turns.into_iter().take(PODS).map(|(_, mount)| mount).collect()
}

fn of_mount<'s>(facts: &Facts<'s>, mount: &Mount) -> Result<Option<LoggedError<'s>>, Gap> {
    let Some((pod, pvc)) = mounts::consumer(facts, mount)?.filter(|(pod, _)| pod.is_ready()) else { return Ok(None) };
    let is_pvc = |volume: &str| {
        pod.spec
            .volumes
            .iter()
            .any(|it| it.name == volume && pod.claim_of(it).is_some_and(|it| it == pvc.metadata.name))
    };
    let writers = pod.containers().filter(|(container, status)| {
        status.is_some_and(|it| it.state.running.is_some())
            && container.volume_mounts.iter().any(|it| !it.read_only && is_pvc(&it.name))
    });
    for (container, _) in writers {
        let log = facts.file_errors(&pod.metadata.namespace, &pod.metadata.name, &container.name, false)?;
        let is_on_pvc = |path: &str| pod.volume_named(&container.name, path).is_some_and(|it| is_pvc(&it.name));
        let errors = log.lines.iter().filter(|line| time::is_within(facts, line.at, CURRENT));
        let errors: Vec<_> = errors.filter_map(|line| Some((storage_fault(&line.text, is_on_pvc)?, line))).collect();
        let times: BTreeSet<_> = errors.iter().map(|(_, line)| line.at.map(|at| at.as_second())).collect();
        if let Some(&(fault, line)) = errors.last().filter(|_| times.len() > 1) {
            return Ok(Some(LoggedError { pod, container: &container.name, pvc, fault, line }));
        }
    }
    Ok(None)
}

/// An error that only storage returns, in a line whose every path is on the volume. Working programs log the others too.
fn storage_fault(line: &str, is_on_volume: impl Fn(&str) -> bool) -> Option<Fault> {
    let mut paths = line.split([' ', '"', '\'', '`', '=', '(', '[']).filter(|word| word.starts_with('/')).peekable();
    Fault::of(line)
        .filter(|&fault| fault == Fault::Full || (fault == Fault::Damaged && fault.is_of_files(line)))
        .filter(|_| paths.peek().is_some() && paths.all(is_on_volume))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::query::MountState;

    #[test]
    fn only_errors_of_storage_about_the_volume_count() {
        for (line, expected) in [
            ("touch: cannot touch '/data/a': No space left on device", Some(Fault::Full)),
            ("read /data/db/000017.sst: input/output error", Some(Fault::Damaged)),
            ("cp /data/a /tmp/a: No space left on device", None),
            ("write failed: No space left on device", None),
            ("find: '/data/lost+found': Permission denied", None),
            ("I/O error on GET request for /data/users", None),
        ] {
            assert_eq!(storage_fault(line, |path| path.starts_with("/data/")), expected, "{line}");
        }
    }

    #[test]
    fn a_large_storage_class_does_not_fill_the_sample() {
        let mount =
            |volume: String| Mount { pod_uid: "a".into(), volume, is_read_only: false, state: MountState::Hangs };
        let mounts: Vec<Mount> =
            (0..20).map(|n| mount(format!("a{n}"))).chain(["z", "z"].map(|it| mount(it.into()))).collect();
        let classes = mounts.iter().map(|it| (it.volume.as_str(), &it.volume[..1])).collect();
        let sample = sample(mounts.iter().collect(), &classes);
        assert_eq!((sample.len(), sample.iter().filter(|it| it.volume == "z").count()), (PODS, 1));
    }
}
