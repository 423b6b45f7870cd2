//! Carries lines between the client and the MCP library, which drops a line that is not JSON without a response.

use std::io;

use serde_json::Value;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader, DuplexStream};
use tokio::sync::Mutex;

/// JSON-RPC 2.0, section 5.1.
const PARSE_ERROR: &[u8] =
    b"{\"jsonrpc\":\"2.0\",\"id\":null,\"error\":{\"code\":-32700,\"message\":\"Parse error\"}}\n";
/// A longer line is passed on unchecked, in pieces. The library has a limit of its own.
const LONGEST_CHECKED: u64 = 1 << 20;

/// Runs until the server closes its end, which it does after the client has closed `input`.
pub(crate) async fn relay(
    input: impl AsyncRead + Unpin,
    output: impl AsyncWrite + Unpin,
    server: DuplexStream,
) -> io::Result<()> {
    let (from_server, mut to_server) = tokio::io::split(server);
    let output = Mutex::new(output);
    let requests = async {
        // After an error, as at the end of the input, the server still gets to send its last responses.
        let _ = forward_requests(input, &mut to_server, &output).await;
        let _ = to_server.shutdown().await;
        std::future::pending().await
    };
    tokio::select! {
        ended = forward_responses(from_server, &output) => ended,
        ended = requests => ended,
    }
}

async fn forward_requests(
    input: impl AsyncRead + Unpin,
    server: &mut (impl AsyncWrite + Unpin),
    output: &Mutex<impl AsyncWrite + Unpin>,
) -> io::Result<()> {
    let mut input = BufReader::new(input);
    let mut starts_line = true;
    loop {
        let mut piece = Vec::new();
        if (&mut input).take(LONGEST_CHECKED).read_until(b'\n', &mut piece).await? == 0 {
            return Ok(());
        }
        let ends_line = piece.ends_with(b"\n");
        if starts_line && ends_line && is_malformed(&piece) {
            send(output, PARSE_ERROR).await?;
        } else {
            server.write_all(&piece).await?;
        }
        starts_line = ends_line;
    }
}

async fn forward_responses(server: impl AsyncRead + Unpin, output: &Mutex<impl AsyncWrite + Unpin>) -> io::Result<()> {
    let mut server = BufReader::new(server);
    loop {
        let mut line = Vec::new();
        if server.read_until(b'\n', &mut line).await? == 0 {
            return Ok(());
        }
        send(output, &line).await?;
    }
}

async fn send(output: &Mutex<impl AsyncWrite + Unpin>, line: &[u8]) -> io::Result<()> {
    let mut output = output.lock().await;
    output.write_all(line).await?;
    output.flush().await
}

/// Empty lines and a byte order mark are tolerated.
fn is_malformed(line: &[u8]) -> bool {
    let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line).trim_ascii();
    !line.is_empty() && serde_json::from_slice::<Value>(line).is_err()
}
