use serde_json::json;

use super::*;

const SECRET: &str = "Zq8vTn41xKpLw7";

fn withheld(resource: &str, mut object: Value) -> Value {
    Withheld::default().object(resource, &mut object);
    object
}

fn pod(app: &str, container: &Value) -> Value {
    json!({"metadata": {"name": "a", "labels": {"app": app}}, "spec": {"containers": [container]}})
}

#[test]
fn value_leaves_by_its_name_or_its_type() {
    for value in
        ["true", "4096", "-1", "0.85", "4Gi", "4 GB", "1h30m", "5/5", "10.0.0.0/24, fd00::/64", "$(POD_IP)", ""]
    {
        assert!(is_harmless_option("unheard_of", value), "{value}");
    }
    for value in ["word", SECRET, "1234567890123456", "https://a/b", "${a}b"] {
        assert!(!is_harmless_option("unheard_of", value), "{value}");
    }
    for name in ["osd_op_queue", "osd op queue", "osd-op-queue", "mgr/dashboard/a/server_addr"] {
        assert!(is_harmless_option(name, "word"), "{name}");
    }
    assert!(!is_harmless_option("rgw sts key", "12345678") && !is_harmless_option("admin_password", "1234"));
}

#[test]
fn no_listed_name_is_that_of_a_password() {
    let lines = include_str!("harmless.txt").lines().filter(|it| !it.starts_with(['#', '[']));
    for name in lines.flat_map(str::split_whitespace) {
        let line = json!({"name": name, "value": "word"});
        assert_eq!(crate::redact::value(line.clone()), line);
    }
}

#[test]
fn owner_is_known_by_labels_and_drivers_but_not_by_names_or_images() {
    let stranger =
        json!({"metadata": {"name": "rook-ceph-backup"}, "spec": {"containers": [{"image": "quay.io/ceph/ceph"}]}});
    let standalone = json!({"args": ["--type=rbd", "--drivername=blocks.example.com"]});
    for (resource, object, expected) in [
        ("pods", stranger, Owner::Application),
        (
            "pods",
            json!({"metadata": {"labels": {"app.kubernetes.io/part-of": "rook-ceph-operator"}}}),
            Owner::Application,
        ),
        ("pods", pod("brooklyn-api", &json!({})), Owner::Application),
        ("pods", pod("a", &json!({"args": ["--drivername=smb.csi.k8s.io"]})), Owner::Application),
        ("pods", pod("a", &standalone), Owner::Storage),
        ("pods", pod("a.rbd.csi.ceph.com-nodeplugin", &json!({})), Owner::Storage),
        ("pods", pod("multus", &json!({})), Owner::Platform),
        ("services", json!({"metadata": {"ownerReferences": [{"apiVersion": "ceph.rook.io/v1"}]}}), Owner::Storage),
        ("configmaps", json!({"metadata": {"name": "rook-config-override"}}), Owner::Storage),
        ("configmaps", json!({"metadata": {"name": "my-rook-config-override"}}), Owner::Application),
        ("persistentvolumes", json!({"spec": {"csi": {"driver": "a.cephfs.csi.ceph.com"}}}), Owner::Storage),
        ("ciliumnetworkpolicies.cilium.io", json!({}), Owner::Application),
    ] {
        assert_eq!(owner(resource, &object), expected, "{object}");
    }
}

#[test]
fn flags_and_variables_of_storage_keep_their_names() {
    let container = |secret: &str| {
        json!({
            "args": ["--foreground", "--id", "a", format!("--rgw-sts-key={secret}"), "--other", secret, format!("-license={secret}"), "--port=80", "-c", "a b"],
            "env": [{"name": "ROOK_LOG_LEVEL", "value": "INFO"}, {"name": "ROOK_OTHER", "value": secret},
                {"name": "CEPH_ARGS", "value": format!("-m $(MONS) --other {secret}")}],
        })
    };
    assert_eq!(withheld("pods", pod("rook-ceph-rgw", &container(SECRET))), pod("rook-ceph-rgw", &container(REDACTED)));
}

#[test]
fn other_objects_keep_only_what_is_read() {
    let volume = |secret: &str| {
        json!({"metadata": {"name": "a"}, "spec": {"storageClassName": "smb", "capacity": {"storage": "1Gi"}, "mountOptions": [secret],
            "csi": {"driver": "smb.csi.k8s.io", "volumeAttributes": {"name": secret}}, "iscsi": {"iqn": secret}}})
    };
    assert_eq!(withheld("persistentvolumes", volume(SECRET)), volume(REDACTED));
    let hook = |url: &str| json!({"webhooks": [{"name": "a", "failurePolicy": "Fail", "clientConfig": {"url": url}}]});
    assert_eq!(withheld("mutatingwebhookconfigurations.admissionregistration.k8s.io", hook(SECRET)), hook(REDACTED));
}

#[test]
fn ceph_conf_keeps_its_form() {
    let text = "[global]\nosd op queue = wpq\nmon_warn = false # SECRET\nrgw other = SECRET\n; old_one=SECRET\n\n# tuned by ops\n# see SECRET\nSECRET==\n";
    let kept =
        "[global]\nosd op queue = wpq\nmon_warn = false\nrgw other = R\n; old_one=R\n\n# tuned by ops\n# R\n# R\n";
    assert_eq!(Withheld::default().ceph_conf(&text.replace("SECRET", SECRET)), kept.replace('R', REDACTED));
}

#[test]
fn field_is_withheld_as_in_its_object() {
    let shown = |path: &str, item| field(&Vec::from_iter(path.split(' ').map(str::to_owned)), item, &"word".into());
    for (path, item) in
        [("spec cephConfig global other", ""), ("data OTHER", ""), ("containers 1 env 3 value", "OTHER")]
    {
        assert_eq!(shown(path, item), REDACTED, "{path}");
    }
    for (path, item) in [("spec cephConfig osd osd_op_queue", ""), ("spec a", ""), ("containers 1 env 3 value", "TZ")] {
        assert_eq!(shown(path, item), "word", "{path}");
    }
}

#[test]
fn withheld_values_are_removed_from_logs_and_ordinary_words_are_not() {
    let values = [format!("-p{SECRET}"), "app:hunter2x9@tcp(db)/x".into(), "qwxzvbnm".into(), "a\"bq7\\cz9!k".into()];
    let ordinary = ["connection refused", "node-x7k2p9qq", "4294967296"];
    let args = Vec::from_iter(values.iter().map(String::as_str).chain(ordinary));
    let mut withheld = Withheld::default();
    withheld.object("pods", &mut pod("a", &json!({"args": args})));
    withheld.object("nodes", &mut json!({"metadata": {"name": "node-x7k2p9qq"}}));
    let scrubber = withheld.scrubber();
    assert_eq!(scrubber.file(true, ordinary.join(" ").as_bytes()), None);

    let log = format!("a {SECRET} b hunter2x9, qwxzvbnm qwxzvbnmo");
    assert_eq!(scrubber.file(true, log.as_bytes()).unwrap(), b"a <redacted> b <redacted>, <redacted> qwxzvbnmo");
    let event = json!({"qwxzvbnm": 1, "message": format!("bad\n{}", values[3])}).to_string();
    let scrubbed: Value = serde_json::from_slice(&scrubber.file(false, event.as_bytes()).unwrap()).unwrap();
    assert_eq!(scrubbed, json!({"qwxzvbnm": 1, "message": "bad\n<redacted>"}));
}

#[test]
fn webhooks_and_removed_entries_are_scrubbed_and_names_that_only_ceph_has_are_not() {
    let mut withheld = Withheld::default();
    let mut topic = json!({"spec": {"endpoint": {"http": {"uri": "https://hooks.example.com/a/Aq81xxkTw0"}}}});
    withheld.object("cephbuckettopics.ceph.rook.io", &mut topic);
    assert_eq!(topic["spec"]["endpoint"]["http"]["uri"], "https://hooks.example.com/<redacted>");
    withheld.object("persistentvolumes", &mut json!({"spec": {"mountOptions": ["user=bob%Bq81xxkTw0"]}}));
    withheld.log_line("2026-01-01T00:00:00Z -\u{a0}\t\"example.com/hook\": \"Cq81xxkTw0\",");
    withheld.object("pods", &mut pod("a", &json!({"args": ["pgbackups", "--device=/dev/nvme13n1"]})));
    withheld.publish(&json!([{"pool_name": "pgbackups"}]));

    let mut log = "Aq81xxkTw0 Bq81xxkTw0 Cq81xxkTw0 pgbackups /dev/nvme13n1".to_owned();
    withheld.scrubber().string(&mut log);
    assert_eq!(log, "<redacted> <redacted> <redacted> pgbackups /dev/nvme13n1");
}
