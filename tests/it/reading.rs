//! What stands first on the screen does something.

use rookdoctor::reading::has_cure;

use crate::scenarios::DIAGNOSES;

/// Of a hundred root causes.
const AT_MOST: usize = 10;

/// What no API shows is for a person to look at; everything else has a command that cures.
#[test]
fn few_root_causes_only_send_to_look() {
    let roots = DIAGNOSES
        .iter()
        .flat_map(|(name, diagnosis)| diagnosis.roots.iter().map(move |&at| (name, &diagnosis.findings[at])));
    let (all, looks) = (roots.clone().count(), roots.filter(|(_, placed)| !has_cure(&placed.finding.remedy)));
    let looks: Vec<String> = looks
        .map(|(name, placed)| format!("{} {name}: {}\n", placed.check.code, placed.finding.remedy.summary.english()))
        .collect();
    assert!(looks.len() * 100 <= all * AT_MOST, "{} of {all}:\n{}", looks.len(), looks.concat());
}
