//! The `run` list of a fact: commands that declare their effect, their host and their precondition.

use serde::de::Error;
use serde::{Deserialize, Deserializer};

use super::{Sentence, Words};
use crate::operation::Operation;
use crate::shell::{AFTER_THAT, Command, Effect, RunsOn, lines};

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
}

/// An item's metadata for its command.
#[derive(Debug)]
pub(super) struct Declaration {
    effect: Effect,
    /// With the placeholders still in their names and values.
    operations: Vec<Operation>,
    on: Option<Sentence>,
    precondition: Option<Sentence>,
    note: Option<Sentence>,
}

impl Item {
    /// The command with its declaration, if exactly one effect is given.
    fn declared(self) -> Option<Sentence> {
        let Self { reads, changes, disrupts, destroys, on, precondition, note } = self;
        let (effect, mut command) = match (reads, changes, disrupts, destroys) {
            (Some(command), None, None, None) => (Effect::Reads, command),
            (None, Some(command), None, None) => (Effect::Changes, command),
            (None, None, Some(command), None) => (Effect::Disrupts, command),
            (None, None, None, Some(command)) => (Effect::Destroys, command),
            _ => return None,
        };
        let operations = Command::parse(effect, &command.written());
        command.declaration = Some(Box::new(Declaration { effect, operations, on, precondition, note }));
        Some(command)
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
        (command, None) if is_waiting => command.when(AFTER_THAT),
        (command, None) => command,
    };
    run.iter().map(step).collect()
}

/// The same as lines that can be pasted together.
pub fn commands(run: &[Sentence], words: &Words) -> Vec<String> {
    lines(&steps(run, words))
}

/// One command, and the first word that it lacks.
fn filled(item: &Sentence, words: &Words) -> (Command, Option<String>) {
    let (text, mut missing) = item.command(words);
    let Some(declaration) = &item.declaration else { return (Command::undeclared(text), missing) };
    let mut fill = |sentence: &Sentence| {
        let (text, lacks) = sentence.command(words);
        missing = missing.take().or(lacks);
        text
    };
    let mut operations = declaration.operations.clone();
    operations.iter_mut().for_each(|operation| operation.fill(&|part| item.fill(part, words)));
    let mut command = Command::parsed(declaration.effect, operations, text);
    command.runs_on = match &declaration.on {
        None => RunsOn::Workstation,
        Some(on) if on.template() == EXTERNAL_CEPH => RunsOn::ExternalCeph,
        Some(on) => RunsOn::Host(fill(on)),
    };
    command.precondition = declaration.precondition.as_ref().map(&mut fill);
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
            ["kubectl -n x get cm c -o jsonpath='{.data}' > a", "# if so: echo c", "rm b"]
        );
    }
}
