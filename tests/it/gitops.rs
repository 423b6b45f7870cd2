//! `preflight` on Helm values, kustomizations and directories: findings at their own lines, and no "yes" for what was not read.

use std::fs;

use crate::cli::{program, stderr, stdout};
use crate::support::kubectl_minor;

const RELEASE: &str = "\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: storage, namespace: rook-ceph}
spec:
  chartRef: {kind: OCIRepository, name: rook-ceph-cluster}
";
const CLUSTER: &str = "\
apiVersion: ceph.rook.io/v1
kind: CephCluster
metadata: {name: main, namespace: rook-ceph}
spec:
  cephVersion: {image: 'registry.example/ceph:19.2.3.1'}
  mon: {count: 3}
  storage: {useAllNodes: true, useAllDevices: true}
";
const POOL: &str =
    "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\nmetadata: {name: fast}\nspec:\n  replicated: {size: 3}\n";
const SMALL_OSDS: &str = "cephClusterSpec:\n  resources: {osd: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}\n";

const YES: i32 = 0;
const NO: i32 = 1;
const CRITICAL: i32 = 2;
const UNKNOWN: i32 = 3;

/// Runs `preflight --alone` with these flags and the directory of the files, and checks the status and the text.
#[track_caller]
fn check(flags: &str, files: &[(&str, &str)], status: i32, says: &[&str]) -> String {
    let directory = tempfile::tempdir().unwrap();
    for (path, text) in files {
        let path = directory.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let root = directory.path().to_str().unwrap();
    let mut preflight = program();
    preflight.env("PATH", std::env::var_os("PATH").unwrap()).args(["preflight", "--alone"]);
    let output = preflight.args(flags.split(' ')).arg(root).output().unwrap();
    let screen = (stdout(&output) + &stderr(&output)).split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(output.status.code(), Some(status), "{screen}");
    says.iter().for_each(|text| assert!(screen.contains(text), "{text}: {screen}"));
    screen
}

fn indented(text: &str, by: usize) -> String {
    text.lines().map(|line| format!("{}{line}\n", " ".repeat(by))).collect()
}

#[test]
fn values_of_a_helm_release_are_judged_with_the_charts_defaults() {
    let values =
        "  values:\n    cephClusterSpec:\n      mon: {cuont: 3}\n      resources: {osd: {limits: {memory: 512Mi}}}\n";
    let says =
        ["hr.yaml:8 CephCluster has no field spec.mon.cuont", "hr.yaml:9 NODE009", "request 4Gi is above the limit"];
    check("-f", &[("hr.yaml", &format!("{RELEASE}{values}"))], NO, &says);
    check("-f", &[("hr.yaml", RELEASE)], YES, &["default Ceph image was not checked"]);
}

#[test]
fn values_files_are_recognized_by_their_keys() {
    check("-f", &[("values.yaml", "cephClusterSpec:\n  mon:\n    count: 3\n")], YES, &[]);
    let nodes = "cephClusterSpec:\n  storage:\n    nodes: [{name: oak-1, devices: [{name: sdb}]}]\n";
    check("-f", &[("values.yaml", nodes)], NO, &["useAllNodes is true"]);
    check(
        "-f",
        &[("values.yaml", &format!("rook-ceph-cluster:\n{}", indented(SMALL_OSDS, 2)))],
        NO,
        &["values.yaml:3 NODE009"],
    );
    let pools = "cephBlockPools:\n- name: fast\n  spec:\n    replicatd: {size: 3}\ncephFilesystems: []\n";
    check("-f", &[("values.yaml", pools)], NO, &["values.yaml:4 CephBlockPool", "did you mean cephFileSystems"]);
}

#[test]
fn values_of_an_argo_application_are_judged() {
    let application = "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: storage}\nspec:\n  source:\n    \
        chart: rook-ceph-cluster\n    helm:\n";
    let inline = format!("{application}      values: |\n{}", indented(SMALL_OSDS, 8));
    check("-f", &[("app.yaml", &inline)], NO, &["app.yaml:10 NODE009"]);
    let from_file = format!("{application}      valueFiles: [$values/rook/prod.yaml]\n");
    check("-f", &[("app.yaml", &from_file)], UNKNOWN, &["prod.yaml is not among the files"]);
    check("-f", &[("app.yaml", &from_file), ("prod.yaml", SMALL_OSDS)], NO, &["prod.yaml:2 NODE009"]);
}

#[test]
fn values_from_a_config_map_are_read_or_reported() {
    let release = format!("{RELEASE}  valuesFrom: [{{kind: ConfigMap, name: values}}]\n");
    check("-f", &[("hr.yaml", &release)], UNKNOWN, &["ConfigMap values is not among the files"]);
    let kustomization = "resources: [hr.yaml]\nconfigMapGenerator:\n- {name: values, files: [values.yaml=./own.yaml], options: {disableNameSuffixHash: true}}\n";
    let files = [("hr.yaml", release.as_str()), ("kustomization.yaml", kustomization), ("own.yaml", SMALL_OSDS)];
    check("-k", &files, NO, &["own.yaml:2 NODE009"]);
}

#[test]
fn csi_addons_ports_are_checked_in_the_operators_values() {
    let values = |tag, more| {
        format!("image: {{tag: {tag}}}\nenforceHostNetwork: true\ncsi:\n  csiAddons: {{enabled: true}}\n{more}")
    };
    check("-f", &[("values.yaml", &values("v1.16.3", ""))], NO, &["values.yaml:4 CSI004"]);
    let ports = "  csiAddonsRBDProvisionerPort: 9071\n  csiAddonsCephFSProvisionerPort: 9072\n";
    check("-f", &[("values.yaml", &values("v1.16.5", ports))], YES, &[]);
    check("-f", &[("values.yaml", &values("v1.18.0", ""))], YES, &[]);
    check("-f", &[("values.yaml", &values("v1.20.0", ports))], NO, &["this chart ignores these csi values"]);
}

#[test]
fn subdirectories_are_read_or_reported() {
    let typo = POOL.replace("replicated", "replicatd");
    let mut files = vec![("cluster.yaml", CLUSTER), ("pools/pool.yaml", typo.as_str())];
    check("-f", &files, UNKNOWN, &["add -R"]);
    check("-R -f", &files, NO, &["pool.yaml:5"]);
    files.push(("kustomization.yaml", "resources: [cluster.yaml, pools/pool.yaml]\n"));
    check("-f", &files, NO, &["pool.yaml:5"]);
}

#[test]
fn patches_are_applied_and_keep_their_lines() {
    let patch =
        "apiVersion: ceph.rook.io/v1\nkind: CephCluster\nmetadata: {name: main}\nspec:\n  dashboard: {placement: {}}\n";
    let delete = "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\nmetadata: {name: fast}\n$patch: delete\n";
    let kustomization = "resources: [base]\npatches:\n- path: patch.yaml\n- path: delete.yaml\n- target: {kind: CephCluster}\n  \
        patch: |\n    - {op: add, path: /spec/mgr, value: {cuont: 2}}\n";
    let base = format!("{CLUSTER}---\n{}", POOL.replace("replicated", "replicatd"));
    let files = [
        ("base/all.yaml", base.as_str()),
        ("base/kustomization.yaml", "resources: [all.yaml]\n"),
        ("kustomization.yaml", kustomization),
        ("patch.yaml", patch),
        ("delete.yaml", delete),
    ];
    for flags in ["-k", "-R -f"] {
        let says = ["patch.yaml:5 CephCluster has no field spec.dashboard.placement", "kustomization.yaml:7"];
        assert!(!check(flags, &files, NO, &says).contains("replicatd"));
    }
    check("-f", &[("delete.yaml", delete)], UNKNOWN, &["is a kustomize patch"]);
}

#[test]
fn what_kustomize_would_add_is_never_approved() {
    for more in ["- https://example.com/crds.yaml\n", "- .\n", "transformers: []\n", "patches: [{path: none.yaml}]\n"] {
        check(
            "-k",
            &[("kustomization.yaml", &format!("resources:\n- c.yaml\n{more}")), ("c.yaml", CLUSTER)],
            UNKNOWN,
            &[],
        );
    }
    check("-f", &[("c.yaml", CLUSTER), ("template.yaml", "a: {{ if .x }}\nb: }")], UNKNOWN, &["helm template"]);
    check(
        "-f",
        &[("ns.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n")],
        UNKNOWN,
        &["belongs to Rook"],
    );
}

#[test]
fn habits_of_gitops_repositories_are_no_faults() {
    let class = "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: block}\nparameters:\n  pool: a\n  pool: a\n";
    let secret =
        "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nstringData: {a: 'ENC[x]'}\nsops: {version: 3.9.0}\n";
    let cluster = CLUSTER.replace("{name: main, namespace: rook-ceph}", "{name: '${NAME}', namespace: '${NS}'}");
    let files = [("class.yaml", class), ("secret.sops.yaml", secret), ("cluster.yaml", &cluster)];
    assert!(!check("-f", &files, YES, &["class.yaml:6: a key is repeated", "SOPS"]).contains("IMG007"));
    let small = format!("{cluster}  resources: {{osd: {{limits: {{memory: 1Gi}}}}}}\n");
    check("-f", &[("cluster.yaml", &small)], NO, &["NODE009"]);
}

#[test]
fn one_object_is_judged_without_a_ceph_cluster() {
    check("-f", &[("pool.yaml", POOL)], YES, &[]);
    let both = format!("{POOL}  erasureCoded: {{dataChunks: 2, codingChunks: 1}}\n");
    check("-f", &[("pool.yaml", &both)], NO, &["pool.yaml:6 a pool cannot be both"]);
    let nad = include_str!("../data/preflight/nad.yaml");
    check("-f", &[("nad.yaml", nad)], 2, &["NET007", "if Ceph uses this NAD"]);
    check("-f", &[("nad.yaml", &nad.replace("rook-ceph", "home").replace("ceph-", "iot-"))], YES, &["NET007"]);
    let quoted = check("-f", &[("c.yaml", &CLUSTER.replace("count: 3", "count: '3'"))], NO, &["unquoted integer"]);
    assert!(!quoted.contains("no CephCluster"), "{quoted}");
}

#[test]
fn objects_come_from_kubectl_kustomize() {
    needs!("kubectl");
    if kubectl_minor() < 21 {
        return;
    }
    let pool =
        |ns| POOL.replace("fast", &format!("fast, namespace: {ns}")).replace("3", "1, requireSafeReplicaSize: true");
    let pools = format!("{}---\n{}", pool("prod"), pool("stage"));
    let built = |target: &str, path: &str, status, says| {
        let patch = format!(
            "resources: [pools.yaml]\npatches:\n- target: {{{target}}}\n  patch: '- {{op: replace, path: {path}, value: 3}}'\n"
        );
        check("-k", &[("kustomization.yaml", &patch), ("pools.yaml", &pools)], status, says);
    };
    built("namespace: prod", "/spec/replicated/size", NO, &["pools.yaml:11"]);
    built("namespace: 'prod|stage'", "/spec/replicated/size", YES, &[]);
    built("name: fast", "/spec/absent/size", NO, &["kubectl kustomize fails"]);
    check(
        "-k",
        &[("kustomization.yaml", "resources: [a.yaml, b.yaml]"), ("a.yaml", POOL)],
        NO,
        &["b.yaml does not exist"],
    );
}

#[test]
fn values_files_of_one_release_are_merged() {
    let storage = "cephClusterSpec: {storage: {useAllNodes: false, nodes: [{name: a}, {name: b}, {name: c}]}}";
    check("-f", &[("a.yaml", storage), ("b.yaml", "cephBlockPools: []")], YES, &[]);
    check(
        "-f",
        &[("a.yaml", storage), ("b.yaml", &storage.replace("name: c", "name: d"))],
        UNKNOWN,
        &["defined differently"],
    );
}

#[test]
fn each_mistake_in_a_valid_installation_is_found() {
    const VALID: &str = include_str!("../data/preflight/releases.yaml");
    check("-f", &[("all.yaml", VALID)], YES, &[]);
    for (right, wrong, status, says) in [
        ("osd_max_backfills", "osd_max_backfils", NO, "did you mean osd_max_backfills"),
        ("osd_max_backfills", "osd_of_the_future", UNKNOWN, "ceph config help"),
        ("v20.2.4", "v21.2.0", NO, "does not support Ceph 21"),
        ("v20.2.4", "v20.1.1", NO, "release candidate"),
        ("version: v1.20.6", "version: v1.18.9", NO, "ignores cephImage"),
        ("      mgr:", "    mgr:", NO, "mgr belongs under cephClusterSpec"),
        ("createPrometheusRules", "createPrometheusRule", NO, "did you mean createPrometheusRules"),
        ("logLevel: INFO", "toolbox: {}", NO, "a value of the chart rook-ceph-cluster"),
        ("node-stage-secret-name:", "node-expand-secret-name:", NO, "lacks parameters"),
        ("rook-csi-cephfs-node", "rook-csi-rbd-node", NO, "no caps for cephfs"),
        ("pool: fast", "pool: data0", NO, "the nearest name is shared-fast"),
        ("name: rook-ceph.cephfs", "name: cephfs", NO, "needs the driver rook-ceph.cephfs"),
        ("failureDomain: host", "failureDomain: hosts", NO, "the nearest name is host"),
        (", {name: c}", "", NO, "needs 3 failure domains"),
        ("activeCount: 1", "activeStandby: true", NO, "requires activeCount"),
        ("provider: host", "provider: hostNetwork", NO, "only host and multus"),
        ("memory: 6Gi", "memory: 6GB", NO, "no amount of memory"),
        ("{osd: {limits", "{osds: {limits", NO, "Rook ignores spec.resources.osds"),
        ("dependsOn:", "dependOn:", NO, "did you mean dependsOn"),
        ("{remediation: {retries: 3}}", "{retries: 3}", NO, "no field spec.upgrade.retries"),
        ("{retries: 3}", "{strategy: retry}", NO, "only rollback and uninstall"),
        ("upgrade:", "ofTheFuture:", UNKNOWN, "in Flux 2.9"),
        (
            "    logLevel: INFO\n    monitoring: {enabled: true}\n",
            "  logLevel: INFO\n",
            NO,
            "belongs under spec.values",
        ),
        ("[{name: rook-ceph}", "[{name: rook-cpeh}", NO, "did you mean rook-ceph"),
        ("[{name: rook-ceph}", "[{name: rook-ceph-cluster}", NO, "waits for itself"),
        ("    monitoring: {enabled: true}\n", "", NO, "in the values of rook-ceph too"),
        (
            "{name: rook-ceph, namespace: rook-ceph}",
            "{name: rook-ceph, namespace: storage}",
            NO,
            "installed in storage",
        ),
        (", snapshotPolicy: volumeSnapshot", "", NO, "will take no snapshots"),
        ("failureDomain: host", "deviceClass: ssd", NO, "CRUSH roots overlap"),
        ("deviceFilter: ^sd", "deviceFilter: ^/dev/sd", NO, "use devicePathFilter"),
        ("deviceFilter: ^sd", "devicePathFilter: ^sd", NO, "begin with /dev/"),
        ("deviceFilter: ^sd", "devicePathFilter: '*'", NO, "not a valid regular expression"),
        ("{name: c}", "{name: c, devices: [{name: wwn-0x50}]}", NO, "/dev/disk/by-id/wwn-0x50"),
        ("{name: c}", "{name: c, devices: [{name: 'sd[bc]'}]}", NO, "not a pattern"),
        ("[{name: rook-ceph}", "[{name: rook-ceph, namespace: other}", UNKNOWN, "not in other"),
        ("[{name: rook-ceph}", "[{name: rook-ceph-b}", YES, "yes"),
        ("mgr: {count: 2}", "cleanupPolicy: {confirmation: none}", NO, "remove it, or leave it empty"),
        ("mgr: {count: 2}", "mon: {volumeClaimTemplate: {spec: {storageClassName: fiels}}}", NO, "did you mean files"),
        ("mgr: {count: 2}", "mon: {volumeClaimTemplate: {spec: {storageClassName: local}}}", YES, "yes"),
        ("rbd: {name", "rbd: {enabled: false, name", NO, "StorageClass ceph-block needs the driver"),
        ("provider: host", "provider: host, hostNetwork: true", NO, "rejects hostNetwork"),
    ] {
        check("-f", &[("all.yaml", &VALID.replace(right, wrong))], status, &[says]);
    }
    check("-f", &[("all.yaml", VALID.rsplit_once("---").unwrap().0)], UNKNOWN, &["ceph-csi-drivers is not among"]);
}

#[test]
fn invalid_yaml_in_a_kustomization_is_a_mistake() {
    let built = |text, status, says| {
        check("-k", &[("kustomization.yaml", "resources: [a.yaml]"), ("a.yaml", text)], status, &[says])
    };
    built("a: [1\nb: }", NO, "not valid YAML");
    built("a: {{ if .x }}\nb: }", UNKNOWN, "helm template");
}

#[test]
fn path_of_a_flux_kustomization_must_be_in_the_checkout() {
    for (path, status) in [("./apps/rook", YES), ("./old/rook", UNKNOWN)] {
        let flux = format!(
            "{{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {{name: rook}}, spec: {{path: {path}}}}}"
        );
        check("-R -f", &[(".git/HEAD", ""), ("ks.yaml", &flux), ("apps/rook/pool.yaml", POOL)], status, &[]);
    }
}

#[test]
fn secure_port_needs_a_certificate() {
    let store = |more| {
        format!(
            "apiVersion: ceph.rook.io/v1\nkind: CephObjectStore\nmetadata: {{name: s3}}\nspec: {{gateway: {{securePort: 443{more}}}}}"
        )
    };
    check("-f", &[("store.yaml", &store(""))], NO, &["without sslCertificateRef"]);
    check("-f", &[("store.yaml", &store(", sslCertificateRef: tls"))], YES, &[]);
}

#[test]
fn drivers_are_compared_unless_their_own_values_are_unread() {
    let renamed = include_str!("../data/preflight/releases.yaml").replace("name: rook-ceph.cephfs", "name: cephfs");
    check("-f", &[("all.yaml", &renamed), ("other.yaml", "a: 1")], NO, &["needs the driver"]);
    check("-f", &[("all.yaml", &format!("{renamed}  valuesFrom: [{{kind: Secret, name: more}}]\n"))], UNKNOWN, &[]);
}

#[test]
fn rbd_classes_are_compared_with_their_pool_and_features() {
    let secrets = ["provisioner", "node-stage"].map(|it| {
        format!("  csi.storage.k8s.io/{it}-secret-name: s\n  csi.storage.k8s.io/{it}-secret-namespace: default\n")
    });
    let valid = format!(
        "{POOL}---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {{name: block}}\nprovisioner: rook-ceph.rbd.csi.ceph.com\n\
         parameters:\n  clusterID: default\n  pool: fast\n  imageFeatures: exclusive-lock,object-map\n{}",
        secrets.concat()
    );
    check("-f", &[("all.yaml", &valid)], YES, &[]);
    check("-f", &[("all.yaml", &valid.replace("exclusive-lock,", ""))], NO, &["needs exclusive-lock"]);
    let coded = valid.replace("replicated: {size: 3}", "erasureCoded: {dataChunks: 2, codingChunks: 1}");
    check("-f", &[("all.yaml", &coded)], NO, &["make it the dataPool"]);
}

#[test]
fn pools_are_compared_with_the_crush_map() {
    let file = tempfile::NamedTempFile::new().unwrap();
    for (spec, says) in
        [("3}", "yes"), ("4}", "needs 4 failure domains"), ("3}\n  deviceClass: tape", "device class tape")]
    {
        fs::write(&file, POOL.replace("3}", spec)).unwrap();
        let flags = ["preflight", "--example", "healthy-classic-podnet", "-n", "rook-ceph", "-f"];
        let screen = stdout(&program().env("COLUMNS", "200").args(flags).arg(file.path()).output().unwrap());
        assert!(screen.contains(says), "{screen}");
    }
}

#[test]
fn umbrella_chart_gives_its_versions_to_the_values() {
    let chart = |version: &str| {
        let of =
            |name| format!("- {{name: {name}, alias: my-{name}, version: {version}, condition: my-{name}.enabled}}\n");
        format!("apiVersion: v2\nname: storage\ndependencies:\n{}{}", of("rook-ceph"), of("rook-ceph-cluster"))
    };
    for (version, values, status, says) in [
        ("v1.20.2", "my-rook-ceph: {logLevel: INFO}", UNKNOWN, "ceph-csi-drivers is not among the files"),
        ("v1.19.10", "my-rook-ceph: {logLevel: INFO}", YES, "installs Ceph 19"),
        ("v1.18.9", "my-rook-ceph-cluster: {cephImage: {tag: v19.2.3}}", NO, "ignores cephImage"),
    ] {
        check("-f", &[("Chart.yaml", &chart(version)), ("values.yaml", values)], status, &[says]);
    }
    let base = "my-rook-ceph-cluster: {cephClusterSpec: {mgr: {count: 1}}}";
    let own = "my-rook-ceph-cluster: {cephClusterSpec: {mgr: {count: 2}}, cephImage: {tag: v19.2.7}}";
    let files = [("Chart.yaml", &*chart("v1.19.10")), ("values.yaml", base), ("values-prod.yaml", own)];
    assert!(!check("-f", &files, YES, &[]).contains("installs Ceph"));
}

#[test]
fn invalid_yaml_is_a_fault_unless_it_is_a_template() {
    for (line, status, says) in [
        ("a: *nothing\nb: \"{{ .Release.Name }}\"", NO, "not valid YAML"),
        ("{{- if .Values.a }}\nb: 1", UNKNOWN, "render it"),
    ] {
        let broken = format!("apiVersion: ceph.rook.io/v1\n{line}\n");
        check("-f", &[("hr.yaml", RELEASE), ("pool.yaml", &broken)], status, &[says]);
    }
}

#[test]
fn oci_tag_has_no_v_as_of_rook_1_21() {
    for (tag, status) in [("v1.20.6", YES), ("1.21.0", YES), ("v1.21.0", NO)] {
        let repository = format!(
            "apiVersion: source.toolkit.fluxcd.io/v1\nkind: OCIRepository\nmetadata: {{name: rook, namespace: rook-ceph}}\n\
             spec: {{interval: 1h, url: 'oci://ghcr.io/rook/rook-ceph', ref: {{tag: {tag}}}}}\n"
        );
        check("-f", &[("hr.yaml", RELEASE), ("oci.yaml", &repository)], status, &[]);
    }
}

#[test]
fn flux_has_no_default_namespace() {
    let pool = "apiVersion: ceph.rook.io/v1\nkind: CephBlockPool\nmetadata: {name: ceph-pool}\nspec: {replicated: {size: 3}}\n";
    for (target, status, says) in [("", UNKNOWN, "no targetNamespace"), ("targetNamespace: rook-ceph, ", YES, "")] {
        let sync = format!(
            "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {{name: rook, namespace: flux-system}}\n\
             spec: {{{target}interval: 1h, path: ./pools, prune: true, sourceRef: {{kind: GitRepository, name: flux-system}}}}\n"
        );
        check("-R -f", &[("ks.yaml", &sync), ("pools/pool.yaml", pool)], status, &[says]);
    }
}

#[test]
fn mistakes_beside_the_first_field_are_found() {
    let pool = |name: &str| format!("{POOL}  parameters: {{{name}: none}}\n");
    check("-f", &[("a.yaml", &pool("compression_mod"))], NO, &["a.yaml:6", "did you mean compression_mode?"]);
    check("-f", &[("a.yaml", &pool("compression_mode"))], YES, &[]);
    check("-f", &[("a.yaml", &pool("max_size"))], YES, &["no pool option max_size"]);
    let network = |more: &str| {
        format!("{CLUSTER}  network: {{provider: host, addressRanges: {{public: ['fd00::/64']}}{more}}}\n")
    };
    check("-f", &[("a.yaml", &network(""))], NO, &["bind only IPv4"]);
    check("-f", &[("a.yaml", &network(", ipFamily: IPv6"))], YES, &[]);
    let filesystem = |limit: &str| {
        let pools = "  metadataPool: {replicated: {size: 3}}\n  dataPools: [{replicated: {size: 3}}]\n";
        let mds = format!("  metadataServer: {{activeCount: 1, resources: {{limits: {{memory: {limit}}}}}}}\n");
        format!("apiVersion: ceph.rook.io/v1\nkind: CephFilesystem\nmetadata: {{name: a}}\nspec:\n{pools}{mds}")
    };
    check("-f", &[("a.yaml", &filesystem("256Mi"))], NO, &["memory limit of mds is 256Mi"]);
    check("-f", &[("a.yaml", &filesystem("1Gi"))], YES, &[]);
    let values = |key: &str| format!("cephClusterSpec:\n  mon: {{count: 3}}\ncsi:\n  {key}\n");
    check("-f", &[("values.yaml", &values("enableRbdDriver: false"))], NO, &["a value of the chart rook-ceph;"]);
    check("-f", &[("values.yaml", &values("readAffinity: {enabled: true}"))], NO, &["under cephClusterSpec"]);
}

#[test]
fn a_nad_of_applications_needs_only_to_be_valid() {
    let nad = |name: &str, plugin: &str| {
        let head = "apiVersion: k8s.cni.cncf.io/v1\nkind: NetworkAttachmentDefinition";
        format!("{head}\nmetadata: {{name: {name}, namespace: lan}}\nspec:\n  config: '{{{plugin}}}'\n")
    };
    let without_address = r#""type": "macvlan", "ipam": {"type": "static"}"#;
    check("-f", &[("a.yaml", &nad("printers", without_address))], YES, &[]);
    check(
        "-f",
        &[("a.yaml", &nad("printers", &without_address.replace("static", "whereabouts")))],
        CRITICAL,
        &["no subnet"],
    );
    check("-f", &[("a.yaml", &nad("storage", without_address))], CRITICAL, &["no addresses"]);
    check("-f", &[("a.yaml", &nad("printers", r#""type": "macvlan", "mode": "l2""#))], CRITICAL, &["has no mode"]);
}

#[test]
fn a_rendered_chart_is_read_to_its_last_document() {
    let others = (0..1100).map(|it| format!("{{apiVersion: v1, kind: Namespace, metadata: {{name: n{it}}}}}\n---\n"));
    let text = String::from_iter(others) + &POOL.replace("size", "sise");
    check("-f", &[("all.yaml", &text)], NO, &["all.yaml:2205"]);
}

#[cfg(unix)]
#[test]
fn a_kustomize_that_hangs_ends_with_the_timeout() {
    use std::os::unix::fs::PermissionsExt;
    let directory = tempfile::tempdir().unwrap();
    let files = [
        ("kubectl", "#!/bin/sh\nexec /bin/sleep 600\n"),
        ("kustomization.yaml", "resources: [a.yaml]\n"),
        ("a.yaml", POOL),
    ];
    files.iter().for_each(|(name, text)| fs::write(directory.path().join(name), text).unwrap());
    fs::set_permissions(directory.path().join("kubectl"), fs::Permissions::from_mode(0o755)).unwrap();
    let mut preflight = program();
    preflight.env("PATH", directory.path()).args(["preflight", "--alone", "--timeout", "1s", "-k"]);
    let output = preflight.arg(directory.path()).output().unwrap();
    assert!(output.status.code() == Some(UNKNOWN) && stdout(&output).contains("--timeout"), "{output:?}");
}
