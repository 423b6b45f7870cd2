//! Only a file that is shown to belong to this cluster's release is edited.

use std::fs;

use crate::fixes::{Fixture, capture};

const SEVERAL: &str = "several places may set";
const PLAIN: &str = "{cephClusterSpec: {mon: {count: 3}}}";
/// As in the capture `helm-mgr-memory`.
const LIMIT: &str = "{cephClusterSpec: {resources: {mgr: {limits: {memory: 48Mi}}}}}";

type Files<'f> = &'f [(&'f str, &'f str)];

struct Fix(Fixture, &'static str);

impl Fix {
    fn of_limit() -> Self {
        Self(Fixture::serve(capture("helm-mgr-memory")), "NODE009 --set accept=unattended")
    }

    /// Expects that only the first file changes, or else this refusal.
    #[track_caller]
    fn check(&self, path: &str, files: Files<'_>, refusal: Option<&str>) {
        let checkout = tempfile::tempdir().unwrap();
        let root = checkout.path();
        for (name, text) in files {
            fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
            fs::write(root.join(name), text).unwrap();
        }
        let ran = self.0.run(&format!("fix {} --yes --repo {}", self.1, root.join(path).display()));
        let changed = files.iter().filter(|(name, text)| fs::read_to_string(root.join(name)).unwrap() != *text);
        let expected = if refusal.is_some() { (Some(5), vec![]) } else { (Some(0), vec![files[0].0]) };
        assert_eq!((ran.code, Vec::from_iter(changed.map(|it| it.0))), expected, "{files:?} {ran:?}");
        assert!(refusal.is_none_or(|it| ran.says(it)), "{files:?} {ran:?}");
    }

    #[track_caller]
    fn edits_first(&self, files: Files<'_>) {
        self.check("", files, None);
    }

    #[track_caller]
    fn refuses(&self, files: Files<'_>, why: &str) {
        self.check("", files, Some(why));
    }
}

fn release_of(chart: &str, values: &str) -> String {
    format!(
        "kind: HelmRelease\nmetadata: {{name: {chart}}}\nspec:\n  chart: {{spec: {{chart: {chart}}}}}\n  values: {values}\n"
    )
}

fn release(values: &str) -> String {
    release_of("rook-ceph-cluster", values)
}

fn values_from(kind: &str) -> String {
    release(&format!("[{{kind: {kind}, name: more}}]")).replace("values:", "valuesFrom:")
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn release_with_the_default_image_is_a_candidate() {
    let fix = Fix(Fixture::serve(capture("helm-rollback")), "IMG010 --set accept=override-setting,unattended");
    let [live, wanted] = ["{cephImage: {tag: v20.2.3}}", "{cephImage: {tag: v20.2.4}}"];
    let plain = release(PLAIN);
    fix.refuses(&[("b/hr.yaml", &release(live)), ("a/hr.yaml", &plain)], "a/hr.yaml:1");
    fix.refuses(&[("b/hr.yaml", &release(wanted)), ("a/hr.yaml", &plain)], SEVERAL);
    fix.refuses(&[("b.yaml", live), ("a.yaml", PLAIN)], SEVERAL);
    fix.check("b", &[("b/hr.yaml", &release(live)), ("a/hr.yaml", &plain)], None);
    fix.refuses(&[("hr.yaml", &plain)], "if it is the right file, pass it to --repo");
    fix.check("hr.yaml", &[("hr.yaml", &plain)], None);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn release_with_unreadable_values_is_a_candidate() {
    let fix = Fix::of_limit();
    let encrypted = release(&LIMIT.replace("48Mi", "'ENC[AES256_GCM,data:x]'")) + "sops: {version: 3.9.0}\n";
    fix.refuses(&[("a/hr.yaml", &encrypted), ("b/hr.yaml", &release(PLAIN))], SEVERAL);
    fix.refuses(&[("hr.yaml", &encrypted)], "is encrypted");
    let application =
        "kind: Application\nspec: {source: {chart: rook-ceph-cluster, helm: {valueFiles: [$v/a/v.yaml]}}}";
    for other in [values_from("Secret").as_str(), application, "cephClusterSpec: {{ if .x }}\nb: }"] {
        fix.refuses(&[("b/v.yaml", LIMIT), ("b/other.yaml", other)], SEVERAL);
    }
    let [inline, secret] =
        [release(LIMIT), values_from("Secret")].map(|it| it.replace("chart: rook-ceph-cluster", "chart: storage"));
    fix.refuses(&[("a/hr.yaml", &inline), ("b/hr.yaml", &secret)], SEVERAL);
    fix.edits_first(&[("a/hr.yaml", &inline)]);
    fix.edits_first(&[("a/v.yaml", LIMIT), ("b/other.yaml", application)]);
    fix.edits_first(&[("helm/v.yaml", LIMIT), ("hr.yaml", &values_from("ConfigMap"))]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn shared_or_overridden_base_is_not_edited() {
    let (fix, limit) = (Fix::of_limit(), release(LIMIT));
    let base = [("base/hr.yaml", limit.as_str()), ("base/kustomization.yaml", "resources: [hr.yaml]")];
    let [a, b] = ["a/kustomization.yaml", "b/kustomization.yaml"].map(|it| (it, "resources: [../base]"));
    let patch = "- {op: add, path: /spec/values/cephClusterSpec/resources, value: {mgr: {limits: {memory: 48Mi}}}}";
    fix.refuses(&[("base/hr.yaml", &release(PLAIN)), base[1], a, b, ("a/patch.yaml", patch)], "a/patch.yaml:1");
    fix.refuses(&[base[0], base[1], a, ("a/patch.yaml", patch)], "a JSON patch");
    fix.edits_first(&[base[0], base[1], a, ("a/patch.yaml", &patch.replace("resources", "placement"))]);
    fix.refuses(&[base[0], base[1], a, b], "several clusters may share");
    fix.check("base/hr.yaml", &[base[0], base[1], a, b], None);
    let flux = "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: {path: ./base}";
    fix.refuses(&[base[0], ("a/ks.yaml", flux), ("b/ks.yaml", flux)], "several clusters may share");
    fix.refuses(
        &[("base/rook/hr.yaml", &limit), ("a/ks.yaml", flux), ("b/ks.yaml", flux)],
        "several clusters may share",
    );
    fix.refuses(&[base[0], ("ks.yaml", &format!("{flux}\n---\n{flux}"))], "several clusters may share");
    fix.refuses(&[("common.yaml", LIMIT), ("prod.yaml", PLAIN), ("stage.yaml", PLAIN)], SEVERAL);
    let of_rook = flux.replace("./base", "./rook/base");
    fix.edits_first(&[("rook/base/hr.yaml", &limit), ("base/rook.yaml", &of_rook), ("base/sync.yaml", flux)]);
    let parameter = "  valuesFrom: [{kind: Secret, targetPath: cephClusterSpec.resources.mgr.limits.memory}]\n";
    fix.refuses(&[("hr.yaml", &format!("{limit}{parameter}"))], "a Helm parameter");
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn values_of_several_environments_or_of_a_fleet_are_not_edited() {
    const SHARED: &str = "several clusters may share";
    let (fix, values) = (Fix::of_limit(), ("values.yaml", LIMIT));
    let releases = "releases: [{name: a, chart: rook-release/rook-ceph-cluster, values: [values.yaml]}]\n";
    let environments = "environments: {prod: {}, staging: {}}\n";
    let with = |start: &str| format!("{start}{releases}");
    for helmfile in [with(environments), with(&format!("{environments}---\n"))] {
        fix.refuses(&[values, ("helmfile.yaml", &helmfile)], SHARED);
    }
    fix.refuses(&[values, ("helmfile.yaml", &with("bases: [base.yaml]\n")), ("base.yaml", environments)], SHARED);
    fix.check("values.yaml", &[values, ("helmfile.yaml", &with(environments))], None);
    fix.edits_first(&[values, ("helmfile.yaml", &with("environments: {prod: {}}\n"))]);

    let fleet = |values: &str| format!("helm: {{chart: rook-ceph-cluster, {values}}}\n");
    fix.refuses(&[values, ("fleet.yaml", &fleet("valuesFiles: [values.yaml]"))], SHARED);
    fix.refuses(&[("fleet.yaml", &fleet(&format!("values: {LIMIT}")))], SHARED);
    fix.edits_first(&[("rook/values.yaml", LIMIT), ("other/fleet.yaml", "helm: {chart: vault}")]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn field_is_inserted_only_over_the_default() {
    Fix::of_limit().check("hr.yaml", &[("hr.yaml", &release(PLAIN))], Some("does not have the default"));
    let at_default = Fixture::changed("NODE009-mgr-killed", |cluster| {
        cluster.edit("rook-ceph", "cephclusters", "rook-ceph", |it| {
            it["spec"]["resources"]["mgr"]["limits"]["memory"] = "1Gi".into()
        });
        for name in crate::fixes::heal::names(cluster, "rook-ceph", "rook-ceph-mgr-") {
            cluster.edit("rook-ceph", "pods", &name, |it| {
                it["spec"]["containers"][0]["resources"]["limits"]["memory"] = "1Gi".into()
            });
        }
    });
    Fix(at_default, "NODE009").edits_first(&[("hr.yaml", &release(PLAIN))]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn only_release_is_not_edited_if_it_describes_another_cluster() {
    let fix = Fix::of_limit();
    let on = |node: &str| {
        release(&LIMIT.replace("resources", &format!("storage: {{nodes: [{{name: {node}}}]}}, resources")))
    };
    fix.refuses(&[("hr.yaml", &on("oak-1"))], "storage.nodes in");
    fix.refuses(&[("hr.yaml", &release(LIMIT).replace("{name:", "{namespace: b, name:"))], "metadata.namespace in");
    fix.edits_first(&[("hr.yaml", &on("node1"))]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn values_of_another_chart_are_not_edited() {
    let fix = Fix(Fixture::of("CSI004-rook-knows-the-ports"), "CSI004");
    let values = "{csi: {enabled: true}, server: {dataStorage: {storageClass: ceph-block}}}";
    let vault = release_of("vault", values);
    fix.refuses(&[("vault.yaml", &vault)], "no manifest or Helm values");
    fix.refuses(&[("values.yaml", values)], "another chart");
    fix.edits_first(&[("hr.yaml", &release_of("rook-ceph", "{csi: {logLevel: 1}}")), ("vault.yaml", &vault)]);
}

#[test]
#[cfg_attr(not(feature = "slow"), ignore = "slow")]
fn defaults_of_a_downloaded_chart_are_not_edited() {
    let fix = Fix::of_limit();
    let [chart, defaults] = [("charts/c/Chart.yaml", "name: rook-ceph-cluster"), ("charts/c/values.yaml", LIMIT)];
    fix.refuses(&[("values.yaml", PLAIN), chart, defaults], "does not have the default");
    fix.edits_first(&[("values.yaml", LIMIT), chart, defaults]);
    let wrapper = "name: rook-ceph-cluster\ndependencies: [{name: rook-ceph-cluster}]";
    fix.edits_first(&[("values.yaml", &format!("rook-ceph-cluster: {LIMIT}")), ("Chart.yaml", wrapper)]);
}
