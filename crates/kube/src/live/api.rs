//! Requests to the API server: bounded in time, size and number, counted, and tried again when that helps.

use std::error::Error;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use http::{Method, Request, Response, StatusCode, header};
use http_body_util::{BodyExt, LengthLimitError, Limited};
use jiff::Timestamp;
use kube::client::{AuthError, Body};
use serde::Deserialize;
use serde_json::Value;
use tokio::sync::Semaphore;

use super::connect::ConnectError;
use super::connection::Connection;
use super::exec_queue::ExecQueues;
use super::lists::is_bare_table;
use super::paths::is_secret;
use crate::facts::{MALFORMED, NOT_CAPTURED, NOT_WHOLE, Why, redact};

/// Requests in flight at once; the API server's fairness queues are not ours to fill.
const AT_ONCE: usize = 16;
/// Ceph commands in flight at once. They share a container and its memory.
const COMMANDS_AT_ONCE: usize = 8;
/// Inspections in flight at once: each holds a stream through the API server to a kubelet.
const INSPECTIONS_AT_ONCE: usize = 8;
const TRIES: u32 = 4;
const FIRST_PAUSE: Duration = Duration::from_millis(200);
/// A busy API server requests a backoff of at most eight seconds. Longer backoffs are not retried: a diagnosis cannot wait
/// that long, and retrying earlier would only add load.
pub(super) const LONGEST_PAUSE: Duration = Duration::from_secs(10);
/// A change can: an API server that shuts down sends everybody away until another takes its place.
const TURNED_AWAY_AT_MOST: Duration = Duration::from_secs(60);
const MIB: usize = 1 << 20;

pub(super) const PLAIN: &str = "application/json";

/// One GET.
pub(super) struct Get<'a> {
    /// Path and query, encoded.
    pub path: &'a str,
    pub accept: &'a str,
    /// The time for one try, from the request to the end of the body.
    pub limit: Duration,
    pub at_most: usize,
    /// Keep only this many bytes from the end.
    pub tail: Option<usize>,
    /// A kubelet answers through the server: its 500 is an answer, trying again only costs time.
    pub proxied: bool,
    /// Accept the part of a list that a served bundle has.
    pub accepts_part: bool,
}

/// The mark of a request with [`Get::accepts_part`].
#[derive(Clone)]
struct AcceptsPart;

impl<'a> Get<'a> {
    pub fn new(path: &'a str, limit: Duration) -> Self {
        Self { path, accept: PLAIN, limit, at_most: 16 * MIB, tail: None, proxied: false, accepts_part: false }
    }
}

/// One request that carries something.
pub(super) struct Post<'a> {
    pub method: Method,
    /// Path and query, encoded.
    pub path: &'a str,
    pub content: &'a str,
    pub body: &'a Value,
    pub limit: Duration,
}

/// Why a request brought nothing.
#[derive(Debug)]
pub(super) enum Failure {
    /// The server's refusal.
    Refused {
        status: StatusCode,
        reason: String,
        message: String,
        /// The affected object and fields; empty if not reported.
        details: Value,
        retry_after: Option<Duration>,
    },
    /// No connection, or it broke.
    Lost(Box<dyn Error + Send + Sync>),
    Timeout,
    TooLarge,
}

impl Failure {
    /// How long to wait before trying again; none if that would not help.
    fn pause(&self, tries: u32, proxied: bool) -> Option<Duration> {
        let pause = FIRST_PAUSE * 2u32.pow(tries.saturating_sub(1));
        match self {
            _ if tries >= TRIES => None,
            Self::Refused { status, retry_after, .. } => {
                let busy = *status == StatusCode::TOO_MANY_REQUESTS;
                let broken = status.is_server_error() && *status != StatusCode::NOT_IMPLEMENTED;
                let asked = retry_after.unwrap_or_default();
                ((busy || (broken && !proxied)) && asked <= LONGEST_PAUSE).then(|| pause.max(asked))
            }
            Self::Lost(error) => passes(error.as_ref()).then_some(pause),
            Self::Timeout | Self::TooLarge => None,
        }
    }

    /// How long the server wants us to stay away, where it has not even looked at the request.
    fn turned_away(&self) -> Option<Duration> {
        let Self::Refused { status, message, details, retry_after, .. } = self else { return None };
        let busy = *status == StatusCode::TOO_MANY_REQUESTS;
        let ends = *status == StatusCode::SERVICE_UNAVAILABLE && retry_after.is_some();
        // Disruption budgets and webhooks also respond this way, after evaluating it.
        let judged = !details["causes"].is_null() || is_webhook(message);
        ((busy || ends) && !judged).then(|| retry_after.unwrap_or_default().max(Duration::from_secs(1)))
    }

    /// The reason why the fact behind the request is unknown.
    pub fn why(self) -> Why {
        match self {
            Self::Refused { reason, .. } if reason == NOT_CAPTURED => Why::NotCaptured,
            Self::Refused { reason, message, .. } if reason == MALFORMED => Why::Malformed(message),
            Self::Refused { status: StatusCode::FORBIDDEN, message, .. } => Why::Forbidden(message),
            // The server waited for its storage, or a proxy for the server, as long as it may.
            Self::Refused { status: StatusCode::GATEWAY_TIMEOUT, .. } => Why::Timeout,
            Self::Refused { status, message, .. } => Why::Unreachable(format!("{}: {message}", status.as_u16())),
            Self::Lost(error) => Why::Unreachable(chain(error.as_ref())),
            Self::Timeout => Why::Timeout,
            Self::TooLarge => Why::OverBudget,
        }
    }
}

/// A refused or broken connection may recover within a second. A bad certificate, a DNS failure, an unresponsive server or
/// an authentication failure will not.
fn passes(error: &(dyn Error + 'static)) -> bool {
    use std::io::ErrorKind::{
        BrokenPipe, ConnectionAborted, ConnectionRefused, ConnectionReset, NotConnected, UnexpectedEof,
    };
    let healing = [BrokenPipe, ConnectionAborted, ConnectionRefused, ConnectionReset, NotConnected, UnexpectedEof];
    let innermost = sources(error).filter_map(|error| error.downcast_ref::<std::io::Error>()).last();
    login_failure(error).is_none() && innermost.is_none_or(|io| healing.contains(&io.kind()))
}

/// The credentials failure, if that is the root cause of an error. A plugin's arguments and stdout may contain secrets, so
/// only its stderr is shown.
pub(super) fn login_failure(error: &(dyn Error + 'static)) -> Option<String> {
    if let Some(ConnectError::Credentials(why)) = sources(error).find_map(|error| error.downcast_ref()) {
        return Some(why.clone());
    }
    let login = sources(error).find_map(|error| error.downcast_ref::<AuthError>())?;
    Some(match login {
        AuthError::AuthExecRun { out, .. } if out.stderr.is_empty() => {
            format!("it exited with {}; its output is shown above", out.status)
        }
        AuthError::AuthExecRun { out, .. } => {
            format!("it exited with {}: {}", out.status, one_line(&String::from_utf8_lossy(&out.stderr)))
        }
        error => one_line(&error.to_string()),
    })
}

/// An error and what it came from, outermost first. What an I/O error wraps is not among its sources.
pub(super) fn sources<'e>(error: &'e (dyn Error + 'static)) -> impl Iterator<Item = &'e (dyn Error + 'static)> {
    let next = |error: &&'e (dyn Error + 'static)| -> Option<&'e (dyn Error + 'static)> {
        let wrapped = (*error).downcast_ref::<std::io::Error>().and_then(std::io::Error::get_ref);
        wrapped.map(|error| error as &(dyn Error + 'static)).or_else(|| (*error).source())
    };
    std::iter::successors(Some(error), next).take(16)
}

/// The whole story of an error in one line; many errors repeat their source in their own text.
pub fn chain(error: &(dyn Error + 'static)) -> String {
    if let Some(login) = login_failure(error) {
        return format!("the credentials plugin failed: {login}");
    }
    let mut text = String::new();
    for part in sources(error).map(ToString::to_string) {
        if !text.contains(&part) {
            text = if text.is_empty() { part } else { format!("{text}: {part}") };
        }
    }
    one_line(&text)
}

/// Text of the other side as one bounded line without keys and control characters.
pub(super) fn one_line(text: &str) -> String {
    redact::keys(&text.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Usage counters.
#[derive(Default)]
pub(super) struct Spent {
    pub requests: AtomicU64,
    pub retries: AtomicU64,
    pub bytes: AtomicU64,
}

/// The API server as this run sees it.
pub(super) struct Api {
    pub connection: Connection,
    pub spent: Spent,
    /// One permit for each Ceph command that may run.
    pub commands: Semaphore,
    pub inspections: Semaphore,
    pub queues: ExecQueues,
    /// Whether commands are run in pods at all.
    pub runs_commands: bool,
    /// Whether several may go through one exec, as far as is known.
    pub joins: AtomicBool,
    requests: Semaphore,
    /// The server's clock at its first answer, and ours unless the server's is frozen.
    clock: OnceLock<(Timestamp, Option<Instant>)>,
}

impl Api {
    pub fn new(connection: Connection, runs_commands: bool) -> Self {
        Self {
            connection,
            spent: Spent::default(),
            commands: Semaphore::new(COMMANDS_AT_ONCE),
            inspections: Semaphore::new(INSPECTIONS_AT_ONCE),
            queues: ExecQueues::default(),
            runs_commands,
            joins: AtomicBool::new(true),
            requests: Semaphore::new(AT_ONCE),
            clock: OnceLock::new(),
        }
    }

    /// The server's clock; ours until the server reports its time.
    pub fn now(&self) -> Timestamp {
        let Some((then, since)) = self.clock.get() else { return Timestamp::now() };
        since.and_then(|it| then.checked_add(it.elapsed()).ok()).unwrap_or(*then)
    }

    /// Asks until there is an answer or no hope of one.
    pub async fn get(&self, ask: &Get<'_>) -> Result<Vec<u8>, Failure> {
        self.spent.requests.fetch_add(1, Ordering::Relaxed);
        let mut tries = 0;
        loop {
            let answer = self.ask_once(ask).await;
            tries += 1;
            let Err(failure) = answer else { return answer };
            let Some(pause) = failure.pause(tries, ask.proxied) else { return Err(failure) };
            self.spent.retries.fetch_add(1, Ordering::Relaxed);
            tokio::time::sleep(spread(pause)).await;
        }
    }

    /// Sends until the server lets the request in. Whether one that got no answer was carried out is not known, so it
    /// is not sent again here.
    pub async fn send(&self, send: &Post<'_>) -> Result<Vec<u8>, Failure> {
        let end = Instant::now() + TURNED_AWAY_AT_MOST;
        loop {
            let answer = self.send_once(send).await;
            let pause = answer.as_ref().err().and_then(Failure::turned_away);
            let Some(pause) = pause.filter(|pause| Instant::now() + *pause < end) else { return answer };
            self.spent.retries.fetch_add(1, Ordering::Relaxed);
            tokio::time::sleep(spread(pause)).await;
        }
    }

    async fn send_once(&self, send: &Post<'_>) -> Result<Vec<u8>, Failure> {
        self.spent.requests.fetch_add(1, Ordering::Relaxed);
        let request = Request::builder().method(send.method.clone()).uri(send.path);
        let request = request.header(header::ACCEPT, PLAIN).header(header::CONTENT_TYPE, send.content);
        let request = request.body(send.body.to_string().into_bytes());
        let request = request.map_err(|error| Failure::Lost(error.into()))?;
        let answer = self.answer(request, 16 * MIB, None);
        tokio::time::timeout(send.limit, answer).await.unwrap_or(Err(Failure::Timeout))
    }

    async fn ask_once(&self, ask: &Get<'_>) -> Result<Vec<u8>, Failure> {
        let _permit = self.requests.acquire().await.map_err(|error| Failure::Lost(error.into()))?;
        let request = Request::get(ask.path).header(header::ACCEPT, ask.accept);
        let request = if ask.accepts_part { request.extension(AcceptsPart) } else { request }.body(Vec::new());
        let answer = self.answer(request.map_err(|error| Failure::Lost(error.into()))?, ask.at_most, ask.tail);
        tokio::time::timeout(ask.limit, answer).await.unwrap_or(Err(Failure::Timeout))
    }

    async fn answer(&self, request: Request<Vec<u8>>, at_most: usize, tail: Option<usize>) -> Result<Vec<u8>, Failure> {
        let body = self.respond(request).await?;
        self.body(body, at_most, tail).await
    }

    /// Opens a watch: its events come line by line, for as long as it lasts.
    pub async fn watch(&self, path: &str, accept: &str, limit: Duration) -> Result<Lines<'_>, Failure> {
        self.spent.requests.fetch_add(1, Ordering::Relaxed);
        let request = Request::get(path).header(header::ACCEPT, accept).body(Vec::new());
        let request = request.map_err(|error| Failure::Lost(error.into()))?;
        let body = tokio::time::timeout(limit, self.respond(request)).await.unwrap_or(Err(Failure::Timeout))?;
        Ok(Lines { api: self, body, read: Vec::new() })
    }

    /// Every request goes through here, so this is where Secret reads are blocked for all callers.
    async fn respond(&self, request: Request<Vec<u8>>) -> Result<Body, Failure> {
        if is_secret(request.uri().path()) && !is_bare_table(&request) {
            return Err(refused(StatusCode::FORBIDDEN, "", "this program never reads Secrets".to_owned()));
        }
        let (method, uri) = (request.method().clone(), request.uri().clone());
        let needs_whole = request.extensions().get::<AcceptsPart>().is_none();
        tracing::debug!(%method, %uri, "request");
        let response = Box::pin(self.authenticated(request)).await.map_err(Failure::Lost)?;
        tracing::debug!(%method, %uri, status = response.status().as_u16(), "response");
        self.note_time(response.headers());
        if let Some(message) = not_whole(response.headers()).filter(|_| needs_whole) {
            let reason = if message == Why::NotCaptured.to_string() { NOT_CAPTURED } else { MALFORMED };
            return Err(refused(StatusCode::NOT_IMPLEMENTED, reason, message));
        }
        if response.status().is_success() {
            return Ok(response.into_body());
        }
        let (status, retry_after) = (response.status(), retry_after(response.headers()));
        let body = self.body(response.into_body(), MIB, None).await.unwrap_or_default();
        Err(refusal(status, retry_after, &body))
    }

    /// A request whose credentials were rejected has not been carried out, so it is repeated with new ones.
    async fn authenticated(&self, request: Request<Vec<u8>>) -> Result<Response<Body>, Box<dyn Error + Send + Sync>> {
        let current = self.connection.current().await?;
        let response = current.client.send(request.clone().map(Body::from)).await?;
        if response.status() == StatusCode::UNAUTHORIZED
            && let Some(renewed) = self.connection.renewed(&current).await?
        {
            return Ok(renewed.client.send(request.map(Body::from)).await?);
        }
        Ok(response)
    }

    fn note_time(&self, headers: &header::HeaderMap) {
        let date = headers.get(header::DATE).and_then(|date| date.to_str().ok());
        if let Some(Ok(date)) = date.map(|date| jiff::fmt::rfc2822::DateTimeParser::new().parse_timestamp(date)) {
            self.clock.get_or_init(|| (date, (!headers.contains_key(crate::FROZEN_CLOCK)).then(Instant::now)));
        }
    }

    async fn body(&self, body: Body, at_most: usize, tail: Option<usize>) -> Result<Vec<u8>, Failure> {
        let mut body = Limited::new(body, at_most);
        let mut kept = Vec::new();
        while let Some(frame) = body.frame().await {
            let frame = frame.map_err(|error| match error.downcast::<LengthLimitError>() {
                Ok(_) => Failure::TooLarge,
                Err(error) => Failure::Lost(error),
            })?;
            let Ok(data) = frame.into_data() else { continue };
            self.spent.bytes.fetch_add(data.len() as u64, Ordering::Relaxed);
            kept.extend_from_slice(&data);
            // Cutting only at twice the size keeps the copying linear.
            if tail.is_some_and(|tail| kept.len() > 2 * tail) {
                cut_front(&mut kept, tail);
            }
        }
        cut_front(&mut kept, tail);
        Ok(kept)
    }
}

/// The events of a watch as they come.
pub(super) struct Lines<'a> {
    api: &'a Api,
    body: Body,
    /// Bytes after the last complete line.
    read: Vec<u8>,
}

impl Lines<'_> {
    /// The next line; none when the server has ended the watch.
    pub async fn next(&mut self) -> Result<Option<Vec<u8>>, Failure> {
        let mut seen = 0;
        loop {
            if let Some(end) = self.read[seen..].iter().position(|&byte| byte == b'\n') {
                return Ok(Some(self.read.drain(..=seen + end).collect()));
            }
            seen = self.read.len();
            if seen > 16 * MIB {
                return Err(Failure::TooLarge);
            }
            let Some(frame) = self.body.frame().await else { return Ok(None) };
            let Ok(data) = frame.map_err(|error| Failure::Lost(error.into()))?.into_data() else { continue };
            self.api.spent.bytes.fetch_add(data.len() as u64, Ordering::Relaxed);
            self.read.extend_from_slice(&data);
        }
    }
}

/// Up to half as long again: those that were sent away together must not come back together.
pub(super) fn spread(pause: Duration) -> Duration {
    let chance = getrandom::u32().unwrap_or_default();
    pause + pause.mul_f64(f64::from(chance) / f64::from(u32::MAX) / 2.0)
}

/// Keeps the last `tail` bytes.
pub(super) fn cut_front(bytes: &mut Vec<u8>, tail: Option<usize>) {
    if let Some(tail) = tail {
        bytes.drain(..bytes.len().saturating_sub(tail));
    }
}

/// Seconds only: the API server never sends the date form.
fn retry_after(headers: &header::HeaderMap) -> Option<Duration> {
    let seconds = headers.get(header::RETRY_AFTER)?.to_str().ok()?.trim().parse().ok()?;
    Some(Duration::from_secs(seconds))
}

/// The part of a list that a served bundle could not read. The rest must not be treated as the complete list.
fn not_whole(headers: &header::HeaderMap) -> Option<String> {
    let mut warnings = headers.get_all(header::WARNING).iter().filter_map(|warning| warning.to_str().ok());
    warnings.find_map(|warning| warning.strip_prefix(NOT_WHOLE)).map(|why| one_line(why.trim_end_matches('"')))
}

/// A client-side rejection.
fn refused(status: StatusCode, reason: &str, message: String) -> Failure {
    Failure::Refused { status, reason: reason.to_owned(), message, details: Value::Null, retry_after: None }
}

/// Whether it is from an admission webhook, which can use any status and reason.
pub(super) fn is_webhook(message: &str) -> bool {
    message.starts_with("admission webhook ")
}

/// The server's message if it returns a `Status`, otherwise the start of the body.
fn refusal(status: StatusCode, retry_after: Option<Duration>, body: &[u8]) -> Failure {
    #[derive(Deserialize)]
    struct Said {
        #[serde(default)]
        reason: String,
        message: String,
        #[serde(default)]
        details: Value,
    }
    let said = serde_json::from_slice(body).unwrap_or_else(|_| Said {
        reason: String::new(),
        message: String::from_utf8_lossy(&body[..body.len().min(300)]).into_owned(),
        details: Value::Null,
    });
    let Said { reason, message, details } = said;
    Failure::Refused { status, reason, message: one_line(&message), details, retry_after }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_may_pass_is_tried_again() {
        let refused = |status: u16, after: Option<u64>| Failure::Refused {
            status: StatusCode::from_u16(status).unwrap(),
            reason: String::new(),
            message: String::new(),
            details: Value::Null,
            retry_after: after.map(Duration::from_secs),
        };
        for (failure, tries, proxied, expected) in [
            (refused(429, None), 1, false, Some(200)),
            (refused(503, None), 3, false, Some(800)),
            (refused(503, None), 4, false, None),
            (refused(429, Some(2)), 1, true, Some(2000)),
            (refused(429, Some(8)), 3, false, Some(8000)),
            (refused(429, Some(3600)), 1, false, None),
            (refused(500, None), 1, true, None),
            (refused(403, None), 1, false, None),
            (Failure::Timeout, 1, false, None),
            (Failure::Lost(std::io::Error::from(std::io::ErrorKind::ConnectionReset).into()), 2, false, Some(400)),
            (Failure::Lost(std::io::Error::from(std::io::ErrorKind::InvalidData).into()), 1, false, None),
            (Failure::Lost(std::io::Error::from(std::io::ErrorKind::TimedOut).into()), 1, false, None),
            (Failure::Lost(kube::Error::Auth(AuthError::MissingCommand).into()), 1, false, None),
        ] {
            assert_eq!(failure.pause(tries, proxied), expected.map(Duration::from_millis), "{failure:?} after {tries}");
        }
    }

    #[test]
    fn who_was_sent_away_together_comes_back_one_by_one() {
        let pause = Duration::from_millis(1000);
        let pauses: std::collections::BTreeSet<Duration> = (0..16).map(|_| spread(pause)).collect();
        assert!(pauses.len() > 8 && pauses.iter().all(|it| (pause..=pause * 3 / 2).contains(it)), "{pauses:?}");
    }

    #[test]
    fn hostile_error_texts_become_one_bounded_line() {
        let line = one_line(&format!("a\u{1b}[31m b\n{}", "é".repeat(5000)));
        assert!(line.ends_with("éé") && line.chars().count() == 300, "{line}");
        assert_eq!(one_line("a\u{1b}[31m b\r\n c"), "a [31m b c");
    }
}
