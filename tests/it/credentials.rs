//! Tokens, client certificates and credentials plugins, also when they change during a run.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use futures::future::join_all;
use jiff::{SignedDuration, Timestamp};
use rookdoctor::facts::live::{ConnectError, Live, Options, connect};
use rookdoctor::facts::{Fact, Select, Source, kinds};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::tls::TlsProxy;

/// It accepts one token at a time.
struct Server {
    proxy: TlsProxy,
    token: Arc<Mutex<&'static str>>,
    directory: TempDir,
}

impl Server {
    async fn start() -> Self {
        let token = Arc::new(Mutex::new("first"));
        let accepted = Arc::clone(&token);
        let app = Router::new().fallback(async move |request: Request| {
            let expected = format!("Bearer {}", accepted.lock().unwrap());
            let is_known = request.headers().get("authorization").is_some_and(|it| *it == expected);
            (
                if is_known { StatusCode::OK } else { StatusCode::UNAUTHORIZED },
                r#"{"gitVersion":"v1","kind":"NodeList","items":[]}"#,
            )
        });
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let proxy = TlsProxy::start(listener.local_addr().unwrap());
        tokio::spawn(async move { axum::serve(listener, app).await.unwrap() });
        Self { proxy, token, directory: tempfile::tempdir().unwrap() }
    }

    async fn connect(&self, user: Value) -> Result<Live, ConnectError> {
        let cluster = json!({"server": self.proxy.url, "certificate-authority": self.proxy.authority()});
        connect(&options(self.directory.path(), cluster, user)).await
    }

    fn write(&self, name: &str, text: &str) -> String {
        let path = self.directory.path().join(name);
        fs::write(&path, text).unwrap();
        path.display().to_string()
    }

    /// A user whose plugin prints this token from now on.
    fn plugin(&self, token: &str, valid_for: i64) -> Value {
        let expires = Timestamp::now() + SignedDuration::from_secs(valid_for);
        let answer =
            self.write("answer", &json!({"status": {"token": token, "expirationTimestamp": expires}}).to_string());
        json!({"exec": {"apiVersion": "client.authentication.k8s.io/v1", "command": "sh",
            "args": ["-c", r#"echo >>"$0.runs"; cat "$0""#, answer]}})
    }

    fn runs(&self) -> usize {
        fs::read(self.directory.path().join("answer.runs")).unwrap().len()
    }
}

fn options(directory: &Path, cluster: Value, user: Value) -> Options {
    let config = json!({"current-context": "c", "clusters": [{"name": "c", "cluster": cluster}],
        "users": [{"name": "u", "user": user}], "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}]});
    fs::write(directory.join("config"), config.to_string()).unwrap();
    Options { kubeconfig: Some(directory.join("config")), ..Options::default() }
}

/// How many of twenty concurrent reads succeed.
async fn reads(live: &Live) -> usize {
    let nodes = Fact::List { kind: kinds::NODE, ns: None, select: Select::all() };
    join_all((0..20).map(|_| live.fetch(&nodes))).await.iter().filter(|it| it.is_ok()).count()
}

#[tokio::test]
async fn token_file_may_end_in_a_line_break_and_be_replaced() {
    needs!("python3");
    let server = Server::start().await;
    let live = server.connect(json!({"tokenFile": server.write("token", "first\n")})).await.unwrap();
    *server.token.lock().unwrap() = "second";
    server.write("token", "second\n");
    assert_eq!(reads(&live).await, 20);
    let error = server.connect(json!({"tokenFile": server.write("token", "se\ncret")})).await.err().unwrap();
    assert!(error.stage() == "kubeconfig" && !error.to_string().contains("cret"), "{error}");
}

#[tokio::test]
async fn plugin_runs_once_even_in_the_last_minute_of_its_token() {
    needs!("python3");
    let server = Server::start().await;
    let live = server.connect(server.plugin("first", 55)).await.unwrap();
    assert_eq!((reads(&live).await, server.runs()), (20, 1));
}

#[tokio::test]
async fn expired_token_is_renewed_before_it_is_rejected() {
    needs!("python3");
    let server = Server::start().await;
    let live = server.connect(server.plugin("first", 2)).await.unwrap();
    server.plugin("first", 600);
    tokio::time::sleep(Duration::from_secs(2)).await;
    assert_eq!((reads(&live).await, server.runs()), (20, 2));
}

#[tokio::test]
async fn rejected_token_is_renewed_once() {
    needs!("python3");
    for (renewed, expected) in [("second", 20), ("wrong", 0)] {
        let server = Server::start().await;
        let live = server.connect(server.plugin("first", 600)).await.unwrap();
        *server.token.lock().unwrap() = "second";
        server.plugin(renewed, 600);
        assert_eq!((reads(&live).await, server.runs()), (expected, 2));
    }
}

#[tokio::test]
async fn authority_and_skipped_verification_are_overridden_as_by_kubectl() {
    needs!("python3");
    let (server, other) = (Server::start().await, Server::start().await);
    let (own, wrong) = (Some(server.proxy.authority()), Some(other.proxy.authority()));
    for (mut cluster, certificate_authority, insecure_skip_tls_verify, expected) in [
        (json!({"insecure-skip-tls-verify": true}), wrong.clone(), false, Some("TLS")),
        (json!({"insecure-skip-tls-verify": true}), own.clone(), false, None),
        (json!({"certificate-authority": wrong}), None, true, None),
        (json!({"certificate-authority": own, "tls-server-name": "other"}), None, false, Some("TLS")),
        (json!({}), wrong.clone(), true, Some("kubeconfig")),
    ] {
        cluster["server"] = server.proxy.url.clone().into();
        let of_file = options(server.directory.path(), cluster.clone(), json!({"token": "first"}));
        let connected = connect(&Options { certificate_authority, insecure_skip_tls_verify, ..of_file }).await;
        assert_eq!(connected.err().map(|it| it.stage()), expected, "{cluster}");
    }
}

/// Writes two authorities, a server's certificate and a client's of version 1, and serves `/version` to clients of the first authority.
const TLS_SERVER: &str = r#"
import http.server, ssl, subprocess
def openssl(line, data=None):
    return subprocess.run(["openssl", *line.split()], input=data, check=True, capture_output=True).stdout
def der(tag, *parts):
    body = b"".join(parts)
    return bytes([tag, *[0x81] * (len(body) > 127), len(body)]) + body
for name in ("ca", "other", "server", "client"):
    openssl(f"genpkey -algorithm ed25519 -out {name}.key")
for name in ("ca", "other"):
    openssl(f"req -x509 -key {name}.key -subj /CN={name} -out {name}.crt")
openssl("req -x509 -key server.key -subj /CN=api -CA ca.crt -CAkey ca.key -out server.crt"
        " -addext subjectAltName=DNS:api -addext basicConstraints=CA:FALSE")
# Newer versions of openssl write only version 3.
ed25519 = der(0x30, der(6, b"+ep"))
name = lambda it: der(0x30, der(0x31, der(0x30, der(6, b"U\4\3"), der(12, it))))
body = der(0x30, der(2, b"\1"), ed25519, name(b"ca"), der(0x30, der(23, b"200101000000Z"), der(23, b"490101000000Z")),
           name(b"admin"), openssl("pkey -in client.key -pubout -outform der"))
open("body", "wb").write(body)
signature = openssl("pkeyutl -sign -rawin -inkey ca.key -in body")
open("client.crt", "w").write(ssl.DER_cert_to_PEM_cert(der(0x30, body, ed25519, der(3, b"\0", signature))))
open("version", "w").write('{"gitVersion": "v1.34.0"}')
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("server.crt", "server.key")
context.load_verify_locations("ca.crt")
context.verify_mode = ssl.CERT_REQUIRED
server = http.server.HTTPServer(("127.0.0.1", 0), http.server.SimpleHTTPRequestHandler)
server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()
"#;

#[cfg(target_os = "linux")]
#[tokio::test]
async fn client_certificate_of_version_1_connects_and_the_server_is_still_verified() {
    use std::io::{BufRead, BufReader};
    use std::process::Stdio;
    needs!("python3");
    let directory = tempfile::tempdir().unwrap();
    let mut server = Command::new("python3");
    let server = server.args(["-c", TLS_SERVER]).current_dir(&directory).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut server = server.spawn().unwrap();
    let port = BufReader::new(server.stdout.take().unwrap()).lines().next().unwrap().unwrap();
    let mut stages = Vec::new();
    for (authority, name, key) in [
        ("ca.crt", "api", "client.key"),
        ("other.crt", "api", "client.key"),
        ("ca.crt", "other", "client.key"),
        ("ca.crt", "api", "ca.crt"),
    ] {
        let cluster = json!({"server": format!("https://127.0.0.1:{port}"), "certificate-authority": authority, "tls-server-name": name});
        let user = json!({"client-certificate": "client.crt", "client-key": key});
        stages.push(connect(&options(directory.path(), cluster, user)).await.err().map(|it| it.stage()));
    }
    server.kill().unwrap();
    server.wait().unwrap();
    assert_eq!(stages, [None, Some("TLS"), Some("TLS"), Some("kubeconfig")]);
}
