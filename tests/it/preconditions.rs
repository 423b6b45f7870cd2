//! The summary of a remedy states what holds its actions back, and the cluster decides that.

use rookdoctor::facts::archive::Tree;
use rookdoctor::shell::Command;
use serde_json::json;

use crate::fixes::{Fixture, tree};
use crate::scenarios::DIAGNOSES;

/// The default screen, as one line.
fn screen(tree: Tree) -> String {
    Vec::from_iter(Fixture::serve(tree).run("diagnose").out.split_whitespace()).join(" ")
}

#[test]
fn screen_warns_of_a_deletion_that_the_operator_would_resume() {
    let with_obc = |deleted: Option<&str>| {
        let metadata = json!({"name": "photos", "namespace": "apps", "deletionTimestamp": deleted});
        let obc = json!({"apiVersion": "objectbucket.io/v1alpha1", "kind": "ObjectBucketClaim", "metadata": metadata, "status": {"phase": "Bound"}});
        let mut tree = tree("OPR001-operator-down");
        tree.write("namespaces/apps/objectbucket.io/objectbucketclaims/photos.yaml", obc.to_string().into_bytes());
        screen(tree)
    };
    let (deleted, kept) = (with_obc(Some("2024-07-09T07:40:00Z")), with_obc(None));
    assert!(deleted.contains("scale it up") && deleted.contains("bucket is being deleted"), "{deleted}");
    assert!(kept.contains("scale it up") && !kept.contains("being deleted"), "{kept}");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn every_summary_states_why_a_step_is_held_back() {
    let mut held_back = 0;
    for (name, diagnosis) in DIAGNOSES.iter() {
        for remedy in diagnosis.findings.iter().map(|it| &it.finding.remedy) {
            let summary = remedy.summary.english();
            for step in remedy.steps.iter().filter(|it| !it.is_for_another_install()) {
                for reason in reasons(step) {
                    assert!(summary.contains(&reason), "{name}: {summary}: {reason}");
                    held_back += 1;
                }
            }
        }
    }
    assert!(held_back > 50, "{held_back}");
}

/// The conditions and harms of its action that its own line states.
fn reasons(step: &Command) -> Vec<String> {
    let doubt = step.doubt().map(|it| it.english()).unwrap_or_default();
    let all = rookdoctor_knowledge::action::preconditions(step).unwrap_or_default();
    let texts = all.iter().flat_map(|it| [it.condition().english(), it.harm().english()]);
    texts.filter(|it| doubt.contains(it)).collect()
}
