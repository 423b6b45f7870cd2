//! Rules for the tests themselves.

use std::fs;
use std::path::Path;

#[test]
fn tests_of_writes_and_secrets_run_in_full_before_every_merge() {
    const SLOW: &str = r#"#[cfg_attr(not(feature = "slow"), ignore = "slow")]"#;
    assert!(include_str!("../../.ci/run").contains("is_selected='ignored, slow$|"), "CI skips the slow tests");
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/it");
    let files = [
        "fixes.rs",
        "guard.rs",
        "lease.rs",
        "probe/create.rs",
        "probe/storage.rs",
        "publish.rs",
        "redaction.rs",
        "fake_api_writes.rs",
    ];
    let of_fixes = fs::read_dir(root.join("fixes")).unwrap().map(|entry| entry.unwrap().path());
    for path in files.iter().map(|file| root.join(file)).chain(of_fixes.filter(|path| path.is_file())) {
        let text = fs::read_to_string(&path).unwrap().replace(SLOW, "");
        for skips in ["#[ignore", "ignore = ", "one_in(", "support::IS_NIGHTLY"] {
            assert!(!text.contains(skips), "{} has {skips}", path.display());
        }
    }
}
