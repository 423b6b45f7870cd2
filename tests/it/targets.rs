//! A step names what it stops, deletes or restarts, and that was read.

use crate::scenarios::DIAGNOSES;

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn no_step_leaves_its_target_to_the_reader() {
    let mut wrong = Vec::new();
    for (name, diagnosis) in DIAGNOSES.iter() {
        for placed in &diagnosis.findings {
            let remedy = &placed.finding.remedy;
            if remedy.steps.iter().any(|it| it.has_unnamed_target()) {
                wrong.push(format!(
                    "{name} {} {:?}\n  {}",
                    placed.id,
                    placed.finding.explanation.reason,
                    remedy.commands.join("\n  ")
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
