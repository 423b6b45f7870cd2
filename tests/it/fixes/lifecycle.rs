//! One cluster goes through the plan, the dry runs, the fix and its undo. The tests that need a whole run share this one.

use std::collections::BTreeMap;
use std::sync::{LazyLock, OnceLock};

use super::{Case, Fixture, cases, is_planned_as_shown};
use crate::guard;

pub struct Lifecycle {
    /// Of the fix, without its undo.
    pub writes: Vec<String>,
    pub requests: Vec<String>,
}

pub fn of(case: &Case) -> &'static Lifecycle {
    static ALL: LazyLock<BTreeMap<&str, OnceLock<Lifecycle>>> = LazyLock::new(|| {
        let all: BTreeMap<_, _> = cases().map(|it| (it.name, OnceLock::new())).collect();
        assert_eq!(all.len(), cases().count(), "two cases have one name");
        all
    });
    ALL[case.name].get_or_init(|| run(case))
}

fn run(case: &Case) -> Lifecycle {
    let fixture = Fixture::healing(case);
    let (files, objects) = (fixture.double.files(), fixture.objects_of(case));
    is_planned_as_shown(&fixture, case);
    writes_nothing_without_consent(&fixture, case);
    assert!(fixture.double.files() == files, "{}: a dry run changed the cluster", case.name);
    let id = is_applied_and_verified(&fixture, case);
    let writes = fixture.double.writes();
    if !case.changes.is_empty() {
        assert_ne!(fixture.objects_of(case), objects, "{}: the fix changes what it is said to change", case.name);
    }
    is_undone_once(&fixture, case, &id);
    assert_eq!(fixture.objects_of(case), objects, "{}", case.name);
    fixture.keeps_to_the_roles(case);
    Lifecycle { writes, requests: fixture.double.requests() }
}

fn writes_nothing_without_consent(fixture: &Fixture, case: &Case) {
    for mode in ["client", "server"] {
        let ran = fixture.run(&format!("fix {} --dry-run={mode} --yes", case.fix));
        assert_eq!(ran.code, Some(0), "{}: {ran:?}", case.name);
    }
    let without = fixture.run(&format!("fix {}", case.fix));
    assert_eq!(without.code, Some(5), "{}: {without:?}", case.name);
    assert!(fixture.double.writes().is_empty(), "{}: {:?}", case.name, fixture.double.writes());
    assert!(fixture.run("fix history").says("no fix has been applied"));
}

/// Returns the id of the fix.
fn is_applied_and_verified(fixture: &Fixture, case: &Case) -> String {
    let ran = fixture.run(&format!("fix {} --yes -o json", case.fix));
    assert_eq!((ran.code, &ran.json()["ended"]), (Some(0), &"verified".into()), "{}: {ran:?}", case.name);
    assert!(!fixture.changes_made().is_empty(), "{}", case.name);
    // The guard acts only on a confirmed cause. For OVN007 it has a plan of its own, which its tests apply.
    if !case.fix.contains("unconfirmed-cause") && case.name != "OVN007" {
        guard::keeps_to_its_reach(fixture.state(), case.name);
    }
    let again = fixture.run(&format!("fix {} --yes", case.fix));
    assert!(again.says("found nothing"), "{}: {again:?}", case.name);
    let lease = fixture.double.object("rook-ceph", "leases", "kubectl-rookdoctor-fix");
    assert_eq!(lease, None, "{}: the Lease is released", case.name);
    ran.json()["id"].as_str().unwrap().to_owned()
}

fn is_undone_once(fixture: &Fixture, case: &Case, id: &str) {
    let undone = fixture.run(&format!("fix undo {id} --yes"));
    assert_eq!(undone.code, Some(0), "{}: {undone:?}", case.name);
    let twice = fixture.run(&format!("fix undo {id} --yes"));
    let nothing = twice.says("was already undone by") || twice.says("changed nothing that can be undone");
    assert!(nothing, "{}: {twice:?}", case.name);
}
