//! Product knowledge: what messages mean, what creates an object, where a field is really set.
//!
//! The facts are in `facts/<product>/<topic>.yaml`, each with an id and a source. `build.rs` compiles them into an
//! index; `docs/knowledge.md` describes the format.

mod condition;
mod failures;
mod files;
mod health;
mod index;
mod look;
mod options;
mod pattern;
mod rank;
mod refusals;
mod refutation;
mod releases;
mod risky;
mod run;
mod site;
mod validate;

use std::sync::{LazyLock, Once};
use std::thread;

use serde::Deserialize;

use crate::lang::Text;
use crate::say;
pub use condition::{Change, Condition, Subject, filled};
pub use failures::{Failure, Step};
pub use files::FileError;
pub use health::{health_code, health_message};
use index::{Anchors, LazyList, LazyMessage};
pub use look::{Field, Look};
pub use options::{Choice, Mclock, choices};
pub use pattern::{Pattern, Sentence, Words};
use rank::Match;
pub use rank::{Rank, RankKey};
pub use refusals::first_complaints;
pub use refutation::{HopTest, Refutation, Scope};
pub use releases::{Product, Releases, Versions, version};
pub use run::{commands, steps};
pub use site::load_directory;

/// The meaning of a product's message, and its fix.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Message {
    /// Stable across versions. The messages of a fact with several patterns share it.
    pub id: String,
    pub says: Pattern,
    /// Name prefixes of its sources; empty if the text alone is unambiguous.
    #[serde(default, rename = "in")]
    pub said_in: Vec<String>,
    /// Text that must not be in the same line.
    #[serde(default)]
    pub unless: Option<Pattern>,
    /// Cluster conditions that distinguish between several causes of one message.
    #[serde(default, rename = "if")]
    pub conditions: Vec<Condition>,
    /// Any of these rules it out.
    #[serde(default)]
    pub refuted_by: Vec<Refutation>,
    /// The culprit, if that decides what must be affected.
    #[serde(default)]
    pub scope: Option<Scope>,
    /// Where the fact is bound to releases: those that have it.
    #[serde(default)]
    pub releases: Releases,
    /// A generic message, used only if nothing better matches.
    #[serde(default)]
    pub weak: bool,
    /// It reports a fault, although the program logs it at the level info.
    #[serde(default)]
    pub info_level: bool,
    /// Ids of the facts that it ranks above when both match, whatever their [`Rank`].
    #[serde(default)]
    pub overrides: Vec<String>,
    /// Whether the fault stays when what has it is started again.
    #[serde(default)]
    pub lasts: bool,
    /// Whether it mostly follows from another failure, which then leads.
    #[serde(default)]
    pub follows: bool,
    /// Whether it means that the data on the disk of an OSD is damaged.
    #[serde(default)]
    pub damaged: bool,
    /// Whether restarting the faulty component fixes it, so that a restart is a valid remedy.
    #[serde(default)]
    pub restart_cures: bool,
    pub means: Sentence,
    pub cure: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    /// Data to read and quote with it.
    #[serde(default)]
    pub look: Vec<Look>,
    /// The field whose value it complains about.
    #[serde(default)]
    pub field: Option<Field>,
    /// Fields that its fix may change, but that are not known to be wrong.
    #[serde(default)]
    pub possible_fields: Vec<Field>,
    /// The fixed state, if one reversible change is the complete fix.
    #[serde(default)]
    pub fix: Vec<Condition>,
    /// A line as the product writes it.
    pub seen: String,
    pub source: String,
}

impl Message {
    /// Its `field`, and its `possible_fields`.
    pub fn fields(&self) -> impl Iterator<Item = &Condition> {
        self.field.iter().chain(&self.possible_fields).map(|it| &it.0)
    }

    /// Its cure, with the kinds and fields that it is about, for where they cannot be read.
    pub fn cure_with_fields(&'static self, words: &Words) -> Text {
        let cure = self.cure.text(words);
        // The last words of a risky cure stay its warning.
        if cure.clone().remove_risky() {
            return cure;
        }
        let unnamed = self.fields().filter(|it| !self.cure.parts().any(|part| part.template().contains(&it.field())));
        let places = unnamed.filter_map(|it| match &it.subject {
            Subject::CephCluster => Some(format!("CephCluster {}", it.field())),
            Subject::Named { kind, name } if kind == "ConfigMap" => {
                Some(format!("{kind} {} {}", name.rsplit('/').next()?, it.field()))
            }
            Subject::Named { kind, .. } => Some(format!("{kind} {}", it.field())),
            _ => None,
        });
        let mut places = Vec::from_iter(places);
        places.dedup();
        match places {
            places if places.is_empty() => cure,
            places => say!("{}. See {}", cure, places.join(", ")),
        }
    }

    pub fn has_lookups(&self) -> bool {
        !self.look.is_empty() || self.fields().next().is_some()
    }

    /// Whether another program writes nearly the same words, so that they do not show which one has.
    fn is_like_that_of_another_program(&self, other: &Self) -> bool {
        const OWN_WORDS: usize = 20;
        !self.said_in.is_empty()
            && !other.said_in.is_empty()
            && other.said_in.iter().all(|it| !self.said_in.contains(it))
            && (self.says.has_text(other.says.anchor()) || other.says.has_text(self.says.anchor()))
            && self.says.length() < other.says.length() + OWN_WORDS
    }

    /// Whether its cure is a change of the CephCluster.
    pub fn is_cured_in_rook(&self) -> bool {
        self.cure.parts().any(|it| ["CephCluster", "dataDirHostPath"].iter().any(|name| it.template().contains(name)))
    }
}

/// An object's creator, and how to restore it.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Origin {
    /// Unique among all facts, and stable across versions.
    pub id: String,
    /// Kind and name, with `*` as a wildcard: `ConfigMap rook-ceph-csi-config`.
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
    /// Unique among all facts, and stable across versions.
    pub id: String,
    pub setting: String,
    /// Kind and name, with `*` as a wildcard.
    pub of: String,
    pub value: Sentence,
    #[serde(default, deserialize_with = "run::deserialize")]
    pub run: Vec<Sentence>,
    #[serde(default)]
    pub releases: Releases,
    pub source: String,
}

/// A version-specific fault with no message, detected from the configuration.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    /// Unique among all facts, and stable across versions.
    pub id: String,
    /// The same as `id`.
    pub fault: String,
    #[serde(default)]
    pub releases: Releases,
    /// The fault's conditions. All must hold.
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
#[derive(Default)]
pub struct Knowledge {
    messages: Vec<LazyMessage>,
    failures: LazyList<Failure>,
    objects: LazyList<Origin>,
    settings: LazyList<Setting>,
    faults: Vec<Fault>,
    options: Vec<Choice>,
    normal: Vec<Pattern>,
    /// Finds the literal text of each message, in order, and of routine messages.
    said: Anchors,
    routine: Anchors,
}

/// Everything, loaded on first use.
pub fn all() -> &'static Knowledge {
    static ALL: LazyLock<Knowledge> = LazyLock::new(|| {
        let mut all = Knowledge::default();
        for record in site::with_built_in() {
            match record.list {
                "messages" => all.messages.push(LazyMessage::new(record)),
                "failures" => all.failures.records.push(record),
                "objects" => all.objects.records.push(record),
                "settings" => all.settings.records.push(record),
                "faults" => all.faults.extend(record.parse::<Fault>()),
                "options" => all.options.extend(record.parse::<Choice>()),
                _ => all.normal.extend(record.parse::<Pattern>()),
            }
        }
        all.said = Anchors::new(all.messages.iter().map(|it| it.record.anchor));
        all.routine = Anchors::new(all.normal.iter().map(Pattern::anchor));
        all
    });
    &ALL
}

/// Starts loading everything on a separate thread while the cluster is queried. Without a thread, it loads on demand.
pub fn prepare() {
    static BEGUN: Once = Once::new();
    BEGUN.call_once(|| drop(thread::Builder::new().spawn(all)));
}

/// A message that was recognised.
#[derive(Clone)]
pub struct Meaning {
    pub message: &'static Message,
    /// Values captured by its pattern's placeholders.
    pub words: Words,
    /// How it compares with the other matches of the same line.
    pub rank: Rank,
}

impl Message {
    fn is_said_by(&self, name: &str) -> bool {
        let begins = |start: &String| name.get(..start.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(start));
        self.said_in.iter().any(begins)
    }
}

impl Meaning {
    /// Compares matches of different lines: whether the fact is specific, and whether it is bound to versions or conditions
    /// or survives a restart. Matches of one line are ordered by [`Rank`].
    pub fn weight(&self) -> (bool, bool) {
        let message = self.message;
        (!message.weak, !message.releases.is_empty() || message.lasts || !message.conditions.is_empty())
    }
}

impl Knowledge {
    /// All messages that match a line written by one of `said_in`, best first: see [`Rank`]. Their `if` is not evaluated.
    pub fn meanings(&'static self, line: &str, said_in: &[&str], versions: &Versions) -> Vec<Meaning> {
        let applies = |message: &Message| message.said_in.is_empty() || said_in.iter().any(|it| message.is_said_by(it));
        self.matches(line, &applies, versions)
    }

    /// The same for a line of unknown origin: a message matches whatever its `in`.
    pub fn meanings_in_any_component(&'static self, line: &str, versions: &Versions) -> Vec<Meaning> {
        self.matches(line, &|_| true, versions)
    }

    /// The same without the facts about one program whose words another one writes too.
    pub fn meanings_of_unknown_program(&'static self, line: &str, versions: &Versions) -> Vec<Meaning> {
        let mut all = self.meanings_in_any_component(line, versions);
        let messages = Vec::from_iter(all.iter().map(|it| it.message).filter(|it| it.conditions.is_empty()));
        all.retain(|it| !messages.iter().any(|other| it.message.is_like_that_of_another_program(other)));
        all
    }

    fn matches(&'static self, line: &str, applies: &dyn Fn(&Message) -> bool, versions: &Versions) -> Vec<Meaning> {
        let line = first_complaints(&line.replace("\\\"", "\"")).into_owned();
        let candidates = self.said.in_line(&line);
        if candidates.is_empty() {
            return Vec::new();
        }
        let line = self.without_routine(line);
        let lower = line.to_ascii_lowercase();
        let fitting = candidates.into_iter().filter_map(|at| {
            let message = self.messages.get(at)?.message().filter(|message| message.says.may_be_in(&lower))?;
            if !applies(message) || message.releases.hold(versions) == Some(false) {
                return None;
            }
            let (span, words) = message.says.locate(&line)?;
            let is_excluded = message.unless.as_ref().is_some_and(|unless| unless.find(&line).is_some());
            (!is_excluded).then_some(Match { message, span, words })
        });
        rank::ranked(fitting.collect(), versions)
    }

    /// Every message, one per pattern. This parses all of them.
    pub fn messages(&self) -> impl Iterator<Item = &Message> {
        self.messages.iter().filter_map(LazyMessage::message)
    }

    /// The failures of all steps.
    pub fn failures(&self) -> &[Failure] {
        &self.failures
    }

    /// The creator of an object with this kind and name.
    pub fn origin(&self, kind: &str, name: &str, versions: &Versions) -> Option<&Origin> {
        let named = |origin: &&Origin| names(&origin.object, kind, name);
        self.objects.iter().filter(named).find(|origin| origin.releases.hold(versions) != Some(false))
    }

    /// Where a field of an object is set at its source.
    pub fn setting(&self, field: &str, kind: &str, name: &str, versions: &Versions) -> Option<&Setting> {
        let named = |setting: &&Setting| setting.setting == field && names(&setting.of, kind, name);
        self.settings.iter().filter(named).find(|setting| setting.releases.hold(versions) != Some(false))
    }

    /// Faults that have no message.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// Every sentence that is shown to users and so has translations.
    pub fn sentences(&self) -> impl Iterator<Item = &Sentence> {
        let of_messages = self.messages().flat_map(|message| [&message.means, &message.cure]);
        let of_objects = self.objects.iter().map(|origin| &origin.cure);
        let of_faults = self.faults.iter().flat_map(|fault| [&fault.means, &fault.cure]);
        let of_settings = self.settings.iter().map(|setting| &setting.value);
        let of_choices = self.options.iter().flat_map(Choice::sentences);
        let of_failures = self.failures.iter().flat_map(|failure| [&failure.means, &failure.cure]);
        let all = of_messages.chain(of_failures).chain(of_objects).chain(of_faults).chain(of_settings);
        all.chain(of_choices).flat_map(Sentence::parts)
    }

    /// The commands of every fact.
    pub fn runs(&self) -> impl Iterator<Item = &[Sentence]> {
        let of_messages = self.messages().map(|it| &it.run[..]);
        let of_failures = self.failures.iter().map(|it| &it.run[..]);
        let of_objects = self.objects.iter().map(|it| &it.run[..]);
        of_messages.chain(of_failures).chain(of_objects).chain(self.faults.iter().map(|it| &it.run[..]))
    }

    /// Whether a line looks like a fault and is none. A harmless phrase excuses only itself, and what wraps it or adds detail:
    /// not a command that has failed with it in its output, a further error, or a known message beside it.
    pub fn is_normal(&self, line: &str) -> bool {
        let Some((before, _)) = self.routine_in(line).find_map(|pattern| pattern.around(line)) else { return false };
        let rest = self.without_routine(line.to_owned());
        let is_known = |at: usize| {
            let message = self.messages.get(at).and_then(LazyMessage::message);
            message.is_some_and(|it| !it.weak && it.conditions.is_empty() && it.says.find(&rest).is_some())
        };
        let after = rest.get(before.len()..).unwrap_or_default().to_ascii_lowercase();
        let starts = ["\n", "\\n", "; ", ", "].into_iter().flat_map(|it| after.split(it).skip(1));
        let has_further_error =
            starts.into_iter().any(|it| it.split([' ', ':']).take(2).any(|it| ["error", "failed"].contains(&it)));
        !before.contains("exit status") && !has_further_error && !self.said.in_line(&rest).into_iter().any(is_known)
    }

    /// A message may contain routine text as well as its reason.
    fn without_routine(&self, line: String) -> String {
        self.routine_in(&line).fold(line.clone(), |line, pattern| pattern.cut(line))
    }

    /// Routine patterns that may be in a line.
    fn routine_in(&self, line: &str) -> impl Iterator<Item = &Pattern> {
        self.routine.in_line(line).into_iter().filter_map(|at| self.normal.get(at))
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

    #[test]
    fn a_harmless_phrase_excuses_only_itself() {
        const SRV: &str = "unable to get monitor info from DNS SRV with service name: ceph-mon";
        const CONFLICT: &str =
            "the object has been modified; please apply your changes to the latest version and try again";
        let starting = r#"skipping reconcile since operator is still initializing, requeuing" logger="UnhandledError""#;
        let no_osds = "this likely means there are no osds yet. failed to run 'ceph versions'";
        for line in [
            SRV.to_owned(),
            starting.to_owned(),
            no_osds.to_owned(),
            format!("failed to update status: Operation cannot be fulfilled: {CONFLICT}"),
        ] {
            assert!(all().is_normal(&line), "{line}");
        }
        for line in [
            format!("an error (exit status 32) occurred while running mount args: [-t ceph] stderr: {SRV}"),
            format!("{SRV}\nmount error 71 = Protocol error"),
            format!("[{CONFLICT}, failed to frob the widget]"),
        ] {
            assert!(!all().is_normal(&line), "{line}");
        }
    }

    #[test]
    fn every_fact_stands_once() {
        let objects = all().objects.iter().map(|origin| format!("{} {:?}", origin.object, origin.releases));
        let settings = all().settings.iter().map(|it| format!("{} {} {:?}", it.setting, it.of, it.releases));
        let mut facts: Vec<String> = objects.chain(settings).collect();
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
