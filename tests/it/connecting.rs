//! Ways to select a cluster, as in kubectl.

use std::path::Path;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use rookdoctor::facts::live::{Options, connect};
use serde_json::{Value, json};

use crate::cli::program;
use crate::double::{Act, Double, Fault, Faults};
use crate::support::base;
use crate::tls::TlsProxy;

/// The namespace and exit status that a diagnosis has with these arguments and files.
fn look(kubeconfig: &str, args: &[&str]) -> (Value, Option<i32>) {
    let ran = program().env("KUBECONFIG", kubeconfig).args(["-o", "json"]).args(args).output().unwrap();
    let report: Value = serde_json::from_slice(&ran.stdout).unwrap_or_else(|error| panic!("{error}: {ran:?}"));
    (report["cluster"]["namespace"].clone(), ran.status.code())
}

fn write(directory: &Path, name: &str, config: &Value) -> String {
    let path = directory.join(name);
    std::fs::write(&path, config.to_string()).unwrap();
    path.display().to_string()
}

#[test]
fn a_server_or_a_cluster_needs_no_context() {
    let double = Double::serve(base("healthy-classic-podnet"), Faults::none());
    let directory = tempfile::tempdir().unwrap();
    let clusters = json!([{"name": "lab", "cluster": {"server": double.url()}}]);
    let bare = write(directory.path(), "bare", &json!({"clusters": clusters}));
    // As `kubectl config unset current-context` leaves it.
    let unset = json!({"current-context": "", "clusters": clusters,
        "contexts": [{"name": "prod", "context": {"cluster": "lab", "user": ""}}]});
    let unset = write(directory.path(), "unset", &unset);
    let next = write(directory.path(), "next", &json!({"current-context": "prod"}));
    let both = std::env::join_paths([&unset, &next]).unwrap().into_string().unwrap();
    let healthy = (json!("rook-ceph"), Some(0));
    for (files, args) in [
        ("/nonexistent/config", &["--server", double.url()][..]),
        (&bare, &["--cluster", "lab"]),
        (&unset, &["--cluster", "lab"]),
        (&unset, &["--context", "prod"]),
        (&both, &[]),
    ] {
        assert_eq!(look(files, args), healthy, "{files} {args:?}");
    }
    let ran = program().env("KUBECONFIG", &unset).output().unwrap();
    let said = String::from_utf8_lossy(&ran.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(ran.status.code() == Some(3) && said.contains("no current context"), "{said}");
}

/// The user identity sent to the server.
#[tokio::test]
async fn users_are_named_as_for_kubectl() {
    needs!("python3");
    let told = Arc::new(Mutex::new(Vec::new()));
    let log = Arc::clone(&told);
    let app = Router::new().fallback(async move |request: Request| {
        let header = |name: &str| request.headers().get(name).map(|value| value.to_str().unwrap().to_owned());
        log.lock().unwrap().push(["authorization", "impersonate-user", "impersonate-uid"].map(header));
        (StatusCode::OK, r#"{"gitVersion":"v1.32.3"}"#)
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let proxy = TlsProxy::start(address);
    tokio::spawn(async move { axum::serve(listener, app).await.unwrap() });
    let directory = tempfile::tempdir().unwrap();
    let users = json!([{"name": "ann", "user": {"token": "a"}}]);
    let config = json!({"current-context": "c", "users": users,
        "clusters": [{"name": "c", "cluster": {"server": proxy.url, "certificate-authority": proxy.authority()}}],
        "contexts": [{"name": "c", "context": {"cluster": "c", "user": "ann"}}]});
    let kubeconfig = Some(write(directory.path(), "config", &config).into());
    let plain = || Options { kubeconfig: kubeconfig.clone(), ..Options::default() };
    let basic =
        Options { username: Some("bob".into()), password: Some("secret".into()), as_uid: Some("7".into()), ..plain() };
    let without_tls = |server| Options { server: Some(server), as_: Some("eve".into()), ..plain() };
    let with_token = Options { token: Some("b".into()), ..without_tls(address.to_string()) };
    for options in
        [plain(), Options { as_: Some("eve".into()), ..basic }, without_tls(format!("http://{address}")), with_token]
    {
        connect(&options).await.unwrap();
    }
    let some = |text: &str| Some(text.to_owned());
    // bob:secret
    let expected = [
        [some("Bearer a"), None, None],
        [some("Basic Ym9iOnNlY3JldA=="), some("eve"), some("7")],
        [None, some("eve"), None],
        [None, some("eve"), None],
    ];
    assert_eq!(*told.lock().unwrap(), expected);
}

/// A client certificate overrides the one in the file; a missing one is reported with its path.
#[tokio::test]
async fn a_certificate_that_is_not_there_is_named() {
    let options = Options {
        server: Some("https://127.0.0.1:1".into()),
        client_certificate: Some("/nonexistent/ann.crt".into()),
        client_key: Some("/nonexistent/ann.key".into()),
        ..Options::default()
    };
    let error = connect(&options).await.err().unwrap().to_string();
    assert!(error.contains("/nonexistent/ann."), "{error}");
}

#[test]
fn no_request_exceeds_the_default_limit_of_nginx() {
    let double = Double::serve(crate::fixes::capture("node-mtu-inspected"), Faults::none());
    let screen = program().env("KUBECONFIG", double.kubeconfig()).output().unwrap().stdout;
    assert!(String::from_utf8_lossy(&screen).contains("MTU 1400"));
    assert!(double.requests().iter().all(|it| it.len() < 5000));
}

#[test]
fn proxy_that_refuses_websockets_is_named() {
    let named = |status| {
        let refusal = Fault::at("/api/v1/namespaces/*/pods/*/exec", Act::Refuse(status));
        let double = Double::serve(base("healthy-classic-podnet"), Faults::some([refusal]));
        let ran = program().env("KUBECONFIG", double.kubeconfig()).output().unwrap();
        assert_eq!(ran.status.code(), Some(3));
        let screen = String::from_utf8_lossy(&ran.stdout);
        screen.lines().next().unwrap().contains("a proxy") && screen.contains("Upgrade and Connection")
    };
    assert_eq!([426, 403].map(named), [true, false]);
}
