//! The host steps of remedies on Talos.

use rookdoctor::facts::archive::Tree;
use serde_json::json;

use crate::support::{self, Scenario};

fn capture(name: &str) -> Tree {
    let archive = std::fs::read(format!("{}/tests/data/real/{name}.tar.gz", env!("CARGO_MANIFEST_DIR"))).unwrap();
    Tree::from_archive(name, archive.as_slice()).unwrap()
}

/// The commands that contain `text` if all nodes run this system. There must be some.
fn commands(cluster: &Tree, system: &str, text: &str) -> Vec<String> {
    let mut tree = cluster.clone();
    for (path, file) in cluster.below("cluster-scoped-resources/core/nodes") {
        let mut nodes = file.objects().unwrap();
        nodes.iter_mut().for_each(|it| it["status"]["nodeInfo"]["osImage"] = system.into());
        tree.write(path, json!({"apiVersion": "v1", "kind": "NodeList", "items": nodes}).to_string().into_bytes());
    }
    let diagnosis = support::run(&support::bundle(tree));
    let all = diagnosis.findings.iter().flat_map(|it| it.finding.remedy.commands());
    let found: Vec<String> = all.filter(|it| it.contains(text)).collect();
    assert!(!found.is_empty(), "{text}");
    found
}

#[test]
fn only_talos_gets_its_machine_configuration_and_the_paths_of_a_debug_pod() {
    for (cluster, step, adapted) in [
        (capture("no-device-mapper"), "dm_mod", "machine.kernel.modules"),
        (Scenario::named("NODE012-aio").tree(), "sysctl.d", "machine.sysctls"),
        (capture("mon-store-corrupt"), "mv -T", "mv -T /host/var/lib/rook"),
    ] {
        let (talos, debian) = (commands(&cluster, "Talos (v1.11.2)", step), commands(&cluster, "Debian", step));
        assert!(talos.iter().all(|it| it.contains(adapted) && !it.contains(" /var/")), "{talos:?}");
        assert!(debian.iter().all(|it| !it.contains(adapted)), "{debian:?}");
    }
}
