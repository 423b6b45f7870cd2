//! How each scenario and capture ends, as `tests/data/outcomes.txt` records it. So a change of the engine shows all that it moves.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use rookdoctor_engine::diagnosis::Diagnosis;
use rookdoctor_facts::facts::archive::Tree;

use crate::expect::verdict;
use crate::root;

const CAPTURE: &str = ".tar.gz";

fn file() -> PathBuf {
    root().join("../data/outcomes.txt")
}

/// Every scenario and capture by name, with its recorded outcome: empty if it has none yet.
pub fn recorded() -> BTreeMap<String, String> {
    let text = fs::read_to_string(file()).unwrap();
    let recorded: BTreeMap<&str, &str> = text.lines().filter_map(|line| line.split_once(' ')).collect();
    let entries = [root(), root().join("../data/real")].into_iter().flat_map(|it| fs::read_dir(it).unwrap());
    let names = entries.map(|it| it.unwrap().file_name().into_string().unwrap());
    let names = names.filter(|name| name.ends_with(CAPTURE) || root().join(name).join("scenario.yaml").exists());
    names.map(|name| (name.clone(), recorded.get(name.as_str()).copied().unwrap_or_default().to_owned())).collect()
}

pub fn record(outcomes: &BTreeMap<String, String>) {
    fs::write(file(), outcomes.iter().map(|(name, outcome)| format!("{name} {outcome}\n")).collect::<String>())
        .unwrap();
}

/// `None` for the name of a scenario.
pub fn capture(name: &str) -> Option<Tree> {
    let archive = name.ends_with(CAPTURE).then(|| fs::read(root().join("../data/real").join(name)).unwrap())?;
    Some(Tree::from_archive(name, &archive[..]).unwrap())
}

pub fn difference(recorded: &str, diagnosis: &Diagnosis) -> Option<String> {
    let outcome = outcome(diagnosis);
    (outcome != recorded).then(|| format!("outcomes.txt has `{recorded}`, not `{outcome}`"))
}

/// `warning OSD007:high:osd-down`: the verdict, and the code, confidence and reason of each root cause.
pub fn outcome(diagnosis: &Diagnosis) -> String {
    let roots = diagnosis.roots.iter().map(|&at| &diagnosis.findings[at]).map(|root| {
        let explanation = &root.finding.explanation;
        let reason = explanation.reason.as_ref().map(|it| format!(":{}", it.id)).unwrap_or_default();
        format!(" {}:{}{reason}", root.check.code, explanation.confidence.word())
    });
    verdict(diagnosis).to_owned() + &roots.collect::<String>()
}
