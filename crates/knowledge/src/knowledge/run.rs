//! The `run` list of a fact: commands that declare their effect, their host and their precondition.

use std::borrow::Cow;

use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::{Sentence, Words};
use crate::action::command::{AFTER_THAT, Body, Order};
use crate::action::{self, CephShell};
use crate::hazard::Hazard;
use crate::shell::{Command, Effect, Install, Platform, RunsOn, lines};

/// The value of `on` for the external Ceph cluster.
const EXTERNAL_CEPH: &str = "external-ceph";

/// An item as it is written: `{disrupts: 'systemctl restart kubelet', on: '{node}', if: 'if the host answers'}`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Item {
    reads: Option<Sentence>,
    changes: Option<Sentence>,
    disrupts: Option<Sentence>,
    destroys: Option<Sentence>,
    on: Option<Sentence>,
    #[serde(rename = "if")]
    precondition: Option<Sentence>,
    note: Option<Sentence>,
    hazard: Option<Hazard>,
    /// Set by the program for the facts of `--knowledge`.
    #[serde(default)]
    is_own: bool,
}

/// An item's metadata for its command.
#[derive(Debug)]
pub(super) struct Declaration {
    effect: Effect,
    /// With the placeholders still in their names and values.
    body: Body,
    shell: CephShell,
    order: Order,
    platform: Platform,
    volume: Option<&'static str>,
    install: Install,
    hazard: Option<Hazard>,
    is_own: bool,
    on: Option<Sentence>,
    precondition: Option<Sentence>,
    note: Option<Sentence>,
}

impl Item {
    /// The command with its declaration, if exactly one effect is given.
    fn declared(self) -> Option<Sentence> {
        let Self { reads, changes, disrupts, destroys, on, precondition, note, hazard, is_own } = self;
        let (effect, mut command) = match (reads, changes, disrupts, destroys) {
            (Some(command), None, None, None) => (Effect::Reads, command),
            (None, Some(command), None, None) => (Effect::Changes, command),
            (None, None, Some(command), None) => (Effect::Disrupts, command),
            (None, None, None, Some(command)) => (Effect::Destroys, command),
            _ => return None,
        };
        let (line, clause) = (command.written(), precondition.as_ref().map_or("", Sentence::template));
        let (body, shell) = action::parse(&line, matches!(effect, Effect::Changes | Effect::Disrupts));
        let (order, volume, platform) = (order(clause), volume(clause), platform(&body, &line));
        // Other products have charts too.
        let is_of_rook = ["rook", "{operator_ns}"].iter().any(|it| line.contains(it));
        let install = if is_of_rook { Install::of_clause(clause) } else { Install::default() };
        let declaration = Declaration {
            effect,
            body,
            shell,
            order,
            platform,
            volume,
            install,
            hazard,
            is_own,
            on,
            precondition,
            note,
        };
        command.declaration = Some(Box::new(declaration));
        Some(command)
    }
}

/// The first words of an `if` tie a command to the one before it.
fn order(clause: &str) -> Order {
    const SEQUENCE: [&str; 6] = [AFTER_THAT, "and then", "then", "afterwards", "finally", "and"];
    match SEQUENCE.iter().find_map(|word| clause.strip_prefix(word)) {
        Some("") => Order::Next,
        Some(rest) if rest.starts_with([' ', ',']) => Order::NextWhen,
        _ => Order::Option,
    }
}

/// The kind of volume in an `if` such as `for RBD`.
fn volume(clause: &str) -> Option<&'static str> {
    let named =
        clause.split(", ").find_map(|it| it.strip_prefix("for ")?.trim_start_matches("a volume of ").split(' ').next());
    ["RBD", "CephFS", "XFS", "ext4"].into_iter().find(|kind| Some(*kind) == named)
}

/// What the text of a read or of advice names.
fn platform(body: &Body, line: &str) -> Platform {
    let line = match body {
        Body::Text => line,
        Body::CephTool { after, .. } => after,
        Body::Writes { .. } => "",
    };
    match ["rook-", "/rook", "cephcluster", "cephblockpool", "cephfilesystem"].iter().any(|name| line.contains(name)) {
        true => Platform::Rook,
        false if line.contains("kubectl") => Platform::Kubernetes,
        false => Platform::Any,
    }
}

impl Declaration {
    pub(super) fn sentences(&self) -> impl Iterator<Item = &Sentence> {
        self.on.iter().chain(&self.precondition).chain(&self.note)
    }
}

/// Parses a `run` list. An item without a declaration is an error.
pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Sentence>, D::Error> {
    let items = Vec::<Item>::deserialize(deserializer)?;
    let commands: Option<Vec<Sentence>> = items.into_iter().map(Item::declared).collect();
    commands.ok_or_else(|| D::Error::custom("a command needs exactly one of reads, changes, disrupts and destroys"))
}

/// The commands of a `run` list, filled in with these values. A command missing a value is omitted, as are later ones,
/// which may depend on it.
pub fn steps(run: &[Sentence], words: &Words) -> Vec<Command> {
    let mut is_waiting = false;
    let step = |item| match filled(item, words) {
        (command, _) if command.precondition.is_some() => command,
        (command, Some(missing)) => {
            is_waiting = true;
            command.when(format!("fill in {missing}"))
        }
        (command, None) if is_waiting => command.after_that(),
        (command, None) => command,
    };
    run.iter().map(step).collect()
}

/// The same as lines that can be pasted together.
pub fn commands(run: &[Sentence], words: &Words) -> Vec<String> {
    lines(&steps(run, words))
}

/// Whether kubectl takes this word for this kind.
fn is_word_for(word: &str, kind: &str) -> bool {
    let resource = word.split('.').next().unwrap_or(word);
    action::Kind::named(word) == action::Kind::named(kind) || resource.strip_suffix('s') == Some(&kind.to_lowercase())
}

/// One command, and the first word that it lacks. `delete pod {object}` lacks it unless the object is a pod.
fn filled(item: &Sentence, words: &Words) -> (Command, Option<String>) {
    let mut words = Cow::Borrowed(words);
    if item.word_before("object").zip(words.get("object_kind")).is_some_and(|(word, kind)| !is_word_for(word, kind)) {
        words.to_mut().remove("object");
    }
    let words = &*words;
    let (text, mut missing) = item.command(words);
    let Some(declaration) = &item.declaration else { return (Command::undeclared(text), missing) };
    let mut fill = |sentence: &Sentence| {
        let (text, lacks) = sentence.command(words);
        missing = missing.take().or(lacks);
        text
    };
    let fill_part = |part: &str| item.fill(part, words);
    let mut shell = declaration.shell.clone();
    shell.fill(&fill_part);
    let command = Command::new(declaration.effect, text).needs(declaration.platform).for_volume(declaration.volume);
    let command = command.for_install(declaration.install);
    let command = command.of_fact(declaration.body.clone().filled(&fill_part), shell, declaration.is_own);
    let mut command = declaration.hazard.into_iter().fold(command, Command::with_hazard);
    command.runs_on = match &declaration.on {
        None => RunsOn::Workstation,
        Some(on) if on.template() == EXTERNAL_CEPH => RunsOn::ExternalCeph,
        Some(on) => RunsOn::Host(fill(on)),
    };
    if let Some(precondition) = &declaration.precondition {
        command = command.ordered(declaration.order, fill(precondition));
    }
    command.note = declaration.note.as_ref().map(&mut fill);
    (command, missing)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, Deserialize)]
    struct Run(#[serde(deserialize_with = "deserialize")] Vec<Sentence>);

    fn parsed(yaml: &str) -> Option<Vec<Sentence>> {
        serde_saphyr::from_str::<Run>(yaml).ok().map(|run| run.0)
    }

    #[test]
    fn an_object_is_named_only_as_its_own_kind() {
        for (resource, kind, name) in [
            ("pod", "Pod", "a"),
            ("pv", "PersistentVolume", "a"),
            ("networkfences.csiaddons.openshift.io", "NetworkFence", "a"),
            ("pod", "CephCluster", "<object>"),
            ("pv", "PersistentVolumeClaim", "<object>"),
        ] {
            let run = parsed(&format!("[{{reads: 'kubectl get {resource} {{object}}'}}]")).unwrap();
            let words = Words::from([("object".into(), "a".into()), ("object_kind".into(), kind.into())]);
            assert_eq!(steps(&run, &words)[0].text, format!("kubectl get {resource} {name}"));
        }
    }

    #[test]
    fn rendering_keeps_the_meaning_of_every_built_in_command() {
        let words = Words::new();
        let all = crate::knowledge::all().runs().flat_map(|run| steps(run, &words));
        let all = Vec::from_iter(all.filter(|it| !it.writes().is_empty()).map(|it| it.filled(|_| Some("7".into()))));
        assert!(all.len() > 1000, "{}", all.len());
        for step in all {
            let (body, shell) = action::parse(&step.text, true);
            assert_eq!(Command::changes("").of_fact(body, shell, false).writes(), step.writes(), "{}", step.text);
        }
    }

    #[test]
    fn rendering_keeps_every_placeholder() {
        for run in crate::knowledge::all().runs() {
            for (written, step) in run.iter().zip(steps(run, &Words::new())) {
                let (rendered, names) = (step.placeholders(), &written.names);
                let written = Command::reads(written.template()).placeholders();
                assert!(names.iter().all(|it| !step.text.contains(&format!("{{{it}}}"))), "{}", step.text);
                assert!(written.iter().all(|name| rendered.contains(name)), "{written:?}: {}", step.text);
            }
        }
    }

    #[test]
    fn a_command_needs_exactly_one_effect() {
        assert!(parsed("[{reads: a}]").is_some());
        for yaml in ["[a]", "[{if: b}]", "[{reads: a, changes: a}]", "[{reads: a, when: b}]"] {
            assert!(parsed(yaml).is_none(), "{yaml}");
        }
    }

    #[test]
    fn the_declaration_is_filled_like_the_command() {
        let run = parsed("[{disrupts: a, on: '{node}', if: 'if {node} answers'}, {changes: b, on: external-ceph}]");
        assert_eq!(
            steps(&run.unwrap(), &Words::from([("node".into(), "w1".into())])),
            [Command::disrupts("a").on("w1").when("if w1 answers"), Command::changes("b").on_external_ceph()]
        );
    }

    #[test]
    fn a_command_that_lacks_a_word_is_held_back() {
        let run = r#"
- {reads: "kubectl -n {ns} get cm {name} -o jsonpath='{.data}' > a"}
- {reads: 'echo {name}', if: if so}
- {changes: rm b}
"#;
        let run = parsed(run).unwrap();
        let mut words = Words::from([("ns".into(), "x".into())]);
        let open = [
            "# fill in <name>: kubectl -n x get cm <name> -o jsonpath='{.data}' > a",
            "# if so: echo <name>",
            "# after that: rm b",
        ];
        assert_eq!(commands(&run, &words), open);
        words.insert("name".into(), "a;rm".into());
        assert_eq!(commands(&run, &words), open);
        words.insert("name".into(), "c".into());
        assert_eq!(
            commands(&run, &words),
            [
                "kubectl -n x get cm c -o jsonpath='{.data}' > a",
                "# if so: echo c",
                "# this is not known to be safe: rm b"
            ]
        );
    }
}
