//! TLS in front of a test's server, because no credentials are sent without it.

use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use tempfile::TempDir;

const PROXY: &str = r#"
import asyncio, ssl, subprocess, sys
subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out certificate -subj /CN=api"
               " -addext subjectAltName=IP:127.0.0.1".split(), check=True, capture_output=True)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("certificate", "key")
async def copy(reader, writer):
    while data := await reader.read(65536):
        writer.write(data)
    writer.close()
async def forward(reader, writer):
    behind = await asyncio.open_connection("127.0.0.1", sys.argv[1])
    await asyncio.gather(copy(reader, behind[1]), copy(behind[0], writer))
async def main():
    server = await asyncio.start_server(forward, "127.0.0.1", 0, ssl=context)
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()
asyncio.run(main())
"#;

/// Its certificate is self-signed, and so its own authority. It needs python3, and stops when it is dropped.
pub struct TlsProxy {
    pub url: String,
    process: Child,
    directory: TempDir,
}

impl TlsProxy {
    pub fn start(server: SocketAddr) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let mut python = Command::new("python3");
        python.args(["-c", PROXY, &server.port().to_string()]).current_dir(&directory);
        let mut process = python.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let port = BufReader::new(process.stdout.take().unwrap()).lines().next().unwrap().unwrap();
        Self { url: format!("https://127.0.0.1:{port}"), process, directory }
    }

    pub fn authority(&self) -> PathBuf {
        self.directory.path().join("certificate")
    }
}

impl Drop for TlsProxy {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
