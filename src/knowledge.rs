//! What is known of products: what their messages mean, who makes an object, where a field is really set.
//!
//! The facts lie in `knowledge/<product>.yaml`, each with its source, in a form that somebody who knows the product can
//! read and correct. Nothing there is about one incident; what a cluster says is held against all of them.

mod condition;
mod failures;
mod health;
mod look;
mod options;
mod pattern;
mod refusals;
mod releases;
mod run;
mod written;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::{LazyLock, Once};
use std::thread;

use aho_corasick::{AhoCorasick, MatchKind};
use serde::Deserialize;

pub use condition::{Change, Condition, Subject, filled};
pub use failures::{Failure, Step};
pub use health::{health_code, health_message};
pub use look::Look;
pub use options::{Choice, Mclock, choices};
pub use pattern::{Pattern, Sentence, Words};
pub use refusals::first_complaints;
pub use releases::{Product, Releases, Versions, version};
pub use run::{commands, steps};
use written::Written;

const FILES: &[(&str, &str)] = &[
    ("ceph", include_str!("knowledge/ceph.yaml")),
    ("csi", include_str!("knowledge/csi.yaml")),
    ("kube-ovn", include_str!("knowledge/kube-ovn.yaml")),
    ("kubernetes", include_str!("knowledge/kubernetes.yaml")),
    ("multus", include_str!("knowledge/multus.yaml")),
    ("rook", include_str!("knowledge/rook.yaml")),
];

/// A file of knowledge without its messages.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
struct File {
    product: String,
    failures: Vec<Failure>,
    objects: Vec<Origin>,
    settings: Vec<Setting>,
    faults: Vec<Fault>,
    normal: Vec<Pattern>,
}

/// What a message of a product means, and what cures it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Message {
    pub says: Pattern,
    /// Beginnings of the names of those that say it; empty where the words alone are clear.
    #[serde(default, rename = "in")]
    pub said_in: Vec<String>,
    /// Words that do not stand in the same line.
    #[serde(default)]
    pub unless: Option<Pattern>,
    /// What must hold in the cluster: it decides between several causes of one message.
    #[serde(default, rename = "if")]
    pub conditions: Vec<Condition>,
    /// Where the fact is bound to releases: those that have it.
    #[serde(default)]
    pub releases: Releases,
    /// General words, that count only where nothing better is said.
    #[serde(default)]
    pub weak: bool,
    /// Whether the fault stays when what has it is started again.
    #[serde(default)]
    pub lasts: bool,
    /// Whether a restart of what has the fault cures it, so that a remedy that restarts is right.
    #[serde(default)]
    pub restart_cures: bool,
    pub means: Sentence,
    pub cure: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    /// What is read and quoted beside it.
    #[serde(default)]
    pub look: Vec<Look>,
    /// What must hold to be cured, where that is one reversible change and the whole cure.
    #[serde(default)]
    pub fix: Vec<Condition>,
    /// A line as the product writes it.
    pub seen: String,
    pub source: String,
}

/// Who makes an object, and how it is had again.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Origin {
    /// Kind and name, in which `*` stands for anything: `ConfigMap rook-ceph-csi-config`.
    pub object: String,
    pub made_by: String,
    pub needed_by: String,
    pub cure: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    #[serde(default)]
    pub releases: Releases,
    pub source: String,
}

/// Where a field of an object is set, so that its operator does not take it back.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Setting {
    pub setting: String,
    /// Kind and name, in which `*` stands for anything.
    pub of: String,
    pub value: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    #[serde(default)]
    pub releases: Releases,
    pub source: String,
}

/// A fault of releases that no message tells of: the configuration shows that it is there.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    /// A short name of its own.
    pub fault: String,
    #[serde(default)]
    pub releases: Releases,
    /// What the fault needs. All must hold.
    #[serde(rename = "if")]
    pub conditions: Vec<Condition>,
    /// Whether the conditions prove that something does not work now. Else it is only worth knowing, unless a check sees
    /// its effects.
    #[serde(default)]
    pub is_broken: bool,
    /// Codes of the checks that see its effects.
    #[serde(default)]
    pub explains: Vec<String>,
    pub means: Sentence,
    pub cure: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    pub source: String,
}

/// All that is known, and indexes of it.
pub struct Knowledge {
    messages: Vec<Written>,
    failures: Vec<Failure>,
    objects: Vec<Origin>,
    settings: Vec<Setting>,
    faults: Vec<Fault>,
    normal: Vec<Pattern>,
    /// Finds fixed words of each message, in their order, and those of what is normal.
    said: Option<AhoCorasick>,
    routine: Option<AhoCorasick>,
}

/// Everything, read when the first question is asked.
pub fn all() -> &'static Knowledge {
    static ALL: LazyLock<Knowledge> = LazyLock::new(|| {
        let mut all = Knowledge {
            messages: vec![],
            failures: vec![],
            objects: vec![],
            settings: vec![],
            faults: vec![],
            normal: vec![],
            said: None,
            routine: None,
        };
        for (_, text) in FILES {
            let (messages, rest) = Written::of(text);
            // The files are part of the program; a test reads each.
            let file: File = serde_saphyr::from_str(&rest).unwrap_or_default();
            all.messages.extend(messages);
            all.failures.extend(file.failures);
            all.objects.extend(file.objects);
            all.settings.extend(file.settings);
            all.faults.extend(file.faults);
            all.normal.extend(file.normal);
        }
        all.said = index(all.messages.iter().map(Written::anchor));
        all.routine = index(all.normal.iter().map(Pattern::anchor));
        all
    });
    &ALL
}

/// Begins to read everything on a thread of its own, while the cluster is asked. Without a thread it is read when it is needed.
pub fn prepare() {
    static BEGUN: Once = Once::new();
    BEGUN.call_once(|| drop(thread::Builder::new().spawn(all)));
}

/// Finds each of these words, in upper and lower case.
fn index<'w>(words: impl Iterator<Item = &'w str>) -> Option<AhoCorasick> {
    AhoCorasick::builder().ascii_case_insensitive(true).match_kind(MatchKind::Standard).build(words).ok()
}

/// Which of them a line has.
fn words_in(index: Option<&AhoCorasick>, line: &str) -> BTreeSet<usize> {
    let found = index.into_iter().flat_map(|index| index.find_overlapping_iter(line));
    found.map(|found| found.pattern().as_usize()).collect()
}

/// A message that was recognised.
#[derive(Clone)]
pub struct Meaning {
    pub message: &'static Message,
    /// The words that stood in the places of its pattern.
    pub words: Words,
    /// Where in the line it begins.
    at: usize,
}

impl Message {
    fn is_said_by(&self, name: &str) -> bool {
        let begins = |start: &String| name.get(..start.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(start));
        self.said_in.iter().any(begins)
    }
}

impl Meaning {
    /// Which of two meanings tells more: general words come last; a fault of the releases that run, and one that no
    /// restart cures, come first.
    pub fn weight(&self) -> (bool, bool) {
        let message = self.message;
        (!message.weak, !message.releases.is_empty() || message.lasts || !message.conditions.is_empty())
    }
}

impl Knowledge {
    /// What a line of somebody may mean, the most telling message that fits it first. Errors are wrapped from the outside in,
    /// so of several the last is the nearest to the cause; of those that begin together the longest.
    pub fn meanings(&'static self, line: &str, said_in: &[&str], versions: &Versions) -> Vec<Meaning> {
        let line = first_complaints(&line.replace("\\\"", "\"")).into_owned();
        let candidates = words_in(self.said.as_ref(), &line);
        if candidates.is_empty() {
            return Vec::new();
        }
        let line = self.without_routine(line);
        let lower = line.to_ascii_lowercase();
        let fitting = candidates.into_iter().filter_map(|at| {
            let message = self.messages.get(at)?.message().filter(|message| message.says.may_be_in(&lower))?;
            let here = message.said_in.is_empty() || said_in.iter().any(|name| message.is_said_by(name));
            let now = message.releases.hold(versions) != Some(false);
            let other = message.unless.as_ref().is_some_and(|unless| unless.find(&line).is_some());
            let (at, words) = if here && now && !other { message.says.find(&line)? } else { return None };
            Some(Meaning { message, words, at })
        });
        let mut fitting: Vec<Meaning> = fitting.collect();
        let rank = |it: &Meaning| {
            let message = it.message;
            let is_of_release = !message.releases.is_empty() && message.releases.hold(versions) == Some(true);
            let is_closest = (!message.said_in.is_empty(), message.says.length(), is_of_release);
            (it.weight(), !message.conditions.is_empty(), it.at, is_closest)
        };
        fitting.sort_by_key(|meaning| Reverse(rank(meaning)));
        fitting
    }

    /// Who makes an object of this kind and name.
    pub fn origin(&self, kind: &str, name: &str, versions: &Versions) -> Option<&Origin> {
        let named = |origin: &&Origin| names(&origin.object, kind, name);
        self.objects.iter().filter(named).find(|origin| origin.releases.hold(versions) != Some(false))
    }

    /// Where a field of an object is set at its source.
    pub fn setting(&self, field: &str, kind: &str, name: &str, versions: &Versions) -> Option<&Setting> {
        let named = |setting: &&Setting| setting.setting == field && names(&setting.of, kind, name);
        self.settings.iter().filter(named).find(|setting| setting.releases.hold(versions) != Some(false))
    }

    /// The faults that no message tells of.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// Every sentence that is told to people, and so has translations.
    pub fn sentences(&self) -> impl Iterator<Item = &Sentence> {
        let messages = self.messages.iter().filter_map(Written::message);
        let of_messages = messages.flat_map(|message| [&message.means, &message.cure]);
        let of_objects = self.objects.iter().map(|origin| &origin.cure);
        let of_faults = self.faults.iter().flat_map(|fault| [&fault.means, &fault.cure]);
        let of_settings = self.settings.iter().map(|setting| &setting.value);
        let of_choices = choices().iter().flat_map(Choice::sentences);
        let of_failures = self.failures.iter().flat_map(Failure::sentences);
        of_messages.chain(of_failures).chain(of_objects).chain(of_faults).chain(of_settings).chain(of_choices)
    }

    /// The commands of every fact.
    pub fn runs(&self) -> impl Iterator<Item = &[Sentence]> {
        let of_messages = self.messages.iter().filter_map(Written::message).map(|it| &it.run[..]);
        let of_failures = self.failures.iter().map(|it| &it.run[..]);
        let of_objects = self.objects.iter().map(|it| &it.run[..]);
        of_messages.chain(of_failures).chain(of_objects).chain(self.faults.iter().map(|it| &it.run[..]))
    }

    /// Whether a line looks like a fault and is none.
    pub fn is_normal(&self, line: &str) -> bool {
        self.routine_in(line).any(|pattern| pattern.find(line).is_some())
    }

    /// A message may hold routine words beside its reason.
    fn without_routine(&self, line: String) -> String {
        self.routine_in(&line).fold(line.clone(), |line, pattern| pattern.cut(line))
    }

    /// What is normal and may be in a line.
    fn routine_in(&self, line: &str) -> impl Iterator<Item = &Pattern> {
        words_in(self.routine.as_ref(), line).into_iter().filter_map(|at| self.normal.get(at))
    }
}

/// Whether `DaemonSet csi-*plugin` names this object.
fn names(pattern: &str, kind: &str, name: &str) -> bool {
    let Some((of_kind, of_name)) = pattern.split_once(' ') else { return false };
    of_kind == kind && globset::Glob::new(of_name).is_ok_and(|glob| glob.compile_matcher().is_match(name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::kinds;

    /// Places that are filled from what surrounds a finding, not from the message.
    const SURROUNDINGS: &[&str] = &[
        "ns",
        "operator_ns",
        "cluster",
        "rook",
        "node",
        "mon",
        "osd",
        "object",
        "object_ns",
        "object_kind",
        "workload",
        "pod",
        "claim",
        "claim_ns",
        "pv",
        "storageclass",
        "pool",
        "filesystem",
        "store",
        "nad",
        "nad_ns",
        "subnet",
    ];

    #[test]
    fn every_file_can_be_read() {
        for (product, text) in FILES {
            let (messages, rest) = Written::of(text);
            let file: File = serde_saphyr::from_str(&rest).unwrap_or_else(|error| panic!("{product}: {error}"));
            assert_eq!(file.product, *product);
            assert_eq!(messages.len(), text.matches("\n- says: ").count(), "{product}");
            let lost: Vec<_> = messages.iter().filter(|it| it.message().is_none()).map(Written::anchor).collect();
            assert!(lost.is_empty(), "{product}: cannot be read: {lost:?}");
        }
    }

    #[test]
    fn every_message_is_found_by_its_anchor() {
        let is_lost = |it: &&Written| {
            let line = it.message().map(|message| message.seen.replace("\\\"", "\"").to_lowercase());
            it.anchor().is_empty() || !line.is_some_and(|line| line.contains(&it.anchor().to_lowercase()))
        };
        let lost: Vec<_> = all().messages.iter().filter(is_lost).map(|it| (it.anchor(), it.message())).collect();
        assert!(lost.is_empty(), "{lost:#?}");
    }

    fn messages() -> impl Iterator<Item = &'static Message> {
        all().messages.iter().filter_map(Written::message)
    }

    #[test]
    fn every_message_knows_the_line_that_it_was_seen_in() {
        let lost = |message: &&Message| message.says.find(&message.seen.replace("\\\"", "\"")).is_none();
        let lost: Vec<_> = messages().filter(lost).map(|message| &message.seen).collect();
        assert!(lost.is_empty(), "{lost:#?}");
    }

    #[test]
    fn every_sentence_can_be_filled() {
        let mut wrong = Vec::new();
        for message in messages() {
            let declarations = message.run.iter().flat_map(|item| &item.declaration).flat_map(|it| it.sentences());
            let sentences = message.run.iter().chain(declarations).chain([&message.means, &message.cure]);
            for name in sentences.flat_map(|sentence| &sentence.names) {
                if name == "value" && !message.conditions.is_empty() {
                    continue;
                }
                if !message.says.names().any(|known| known == name) && !SURROUNDINGS.contains(&name.as_str()) {
                    wrong.push(format!("{{{name}}} of {}", message.seen));
                }
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn every_condition_names_its_object() {
        let mut wrong = Vec::new();
        for message in messages() {
            for (at, condition) in message.conditions.iter().enumerate() {
                let Subject::Named { name, .. } = &condition.subject else { continue };
                let places = name.split(['{', '}']).skip(1).step_by(2);
                let is_known = |place: &str| {
                    (place == "value" && at > 0)
                        || message.says.names().any(|known| known == place)
                        || SURROUNDINGS.contains(&place)
                };
                wrong.extend(
                    places.filter(|place| !is_known(place)).map(|place| format!("{{{place}}} of {}", message.seen)),
                );
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn every_look_can_be_filled() {
        let mut wrong = Vec::new();
        for (message, look) in messages().flat_map(|message| message.look.iter().map(move |look| (message, look))) {
            let names = match look {
                Look::Field(Condition { subject: Subject::Named { name, .. }, .. }) => name.clone(),
                Look::Field(_) => continue,
                Look::Pods { ns, labels } => format!("{ns} {labels}"),
            };
            let is_known = |place: &str| {
                (place == "value" && !message.conditions.is_empty())
                    || message.says.names().any(|known| known == place)
                    || SURROUNDINGS.contains(&place)
            };
            if !names.split(['{', '}']).skip(1).step_by(2).all(is_known) {
                wrong.push(format!("{names} of {}", message.seen));
            }
        }
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn every_condition_looks_at_a_kind_that_is_read() {
        let conditions = messages().flat_map(|message| message.conditions.iter().chain(&message.fix));
        let looks = messages().flat_map(|message| &message.look);
        let fields = looks.filter_map(|look| if let Look::Field(field) = look { Some(field) } else { None });
        let conditions = conditions.chain(fields).chain(all().faults().iter().flat_map(|fault| &fault.conditions));
        let wrong: Vec<&String> = conditions
            .filter_map(|condition| match &condition.subject {
                Subject::Named { kind, .. } => Some(kind),
                _ => None,
            })
            .filter(|kind| kinds::ALL.iter().all(|known| known.kind != **kind))
            .collect();
        assert!(wrong.is_empty(), "{wrong:?}");
    }

    #[test]
    fn every_fix_can_be_made() {
        let can_be_patched = |subject: &Subject| match subject {
            Subject::CephCluster | Subject::Setting => true,
            Subject::Named { kind, .. } => kind == "ConfigMap",
            _ => false,
        };
        let conditions = messages().flat_map(|message| &message.fix);
        let wrong: Vec<_> =
            conditions.filter(|it| it.change(&Words::new()).is_none() || !can_be_patched(&it.subject)).collect();
        assert!(wrong.is_empty(), "{wrong:#?}");
    }

    #[test]
    fn every_fact_stands_once() {
        let objects = all().objects.iter().map(|origin| format!("{} {:?}", origin.object, origin.releases));
        let settings = all().settings.iter().map(|it| format!("{} {} {:?}", it.setting, it.of, it.releases));
        let faults = all().faults().iter().map(|fault| fault.fault.clone());
        let mut facts: Vec<String> = objects.chain(settings).chain(faults).collect();
        facts.sort();
        let twice: Vec<_> = facts.windows(2).filter(|pair| pair[0] == pair[1]).collect();
        assert!(twice.is_empty(), "{twice:#?}");
    }

    #[test]
    fn an_object_is_named_by_kind_and_pattern() {
        assert!(names("DaemonSet csi-*plugin", "DaemonSet", "csi-rbdplugin"));
        assert!(!names("DaemonSet csi-*plugin", "Deployment", "csi-rbdplugin"));
        assert!(!names("DaemonSet csi-*plugin", "DaemonSet", "csi-rbdplugin-provisioner"));
    }
}
