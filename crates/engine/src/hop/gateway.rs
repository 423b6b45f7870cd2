//! Tries an S3 endpoint from the operator's pod.

use crate::check::Text;
use crate::cluster::names::is_name;
use crate::cluster::rook::operator::OPERATOR;
use crate::facts::query::HttpResult;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, both};
use crate::objects::rook::ObjectStore;
use crate::say;

// Exit codes of curl.
pub(crate) const UNRESOLVED: u8 = 6;
pub(crate) const TIMEOUT: u8 = 28;

pub(crate) fn send<'s>(facts: &Facts<'s>, url: &str) -> Result<&'s HttpResult, Gap> {
    let operator = facts.operator_pods()?.iter().find(|row| row.is_well() && is_origin(url));
    facts.request(operator.ok_or_else(not_tried)?, OPERATOR, url)
}

/// The operator's pod, and a mon or an OSD on its node that gets an answer while the operator again gets none.
pub(crate) fn fails_only_for_operator<'s>(facts: &Facts<'s>, url: &str) -> Result<Option<[&'s PodRow; 2]>, Gap> {
    let (operators, (mons, osds)) = both(facts.operator_pods(), both(facts.mon_pods(), facts.osd_pods()))?;
    let operator = operators.iter().find(|row| row.is_well()).ok_or_else(not_tried)?;
    let mut daemons = mons.iter().map(|it| (it, "mon")).chain(osds.iter().map(|it| (it, "osd")));
    let Some((neighbour, container)) = daemons.find(|(it, _)| it.is_well() && it.node == operator.node) else {
        return Ok(None);
    };
    // A busy gateway misses some requests, so both ask at once. The slash makes it a new request.
    let url = format!("{url}/");
    let (own, other) = both(facts.request(operator, OPERATOR, &url), facts.request(neighbour, container, &url))?;
    Ok((own.curl_exit != 0 && error(other).is_none()).then_some([operator, neighbour]))
}

/// Those that Rook gives to clients. It uses the last one itself.
pub(crate) fn urls(store: &ObjectStore) -> Vec<&str> {
    let all = ["endpoint", "secureEndpoint"].iter().filter_map(|key| store.status.info.get(*key));
    all.map(String::as_str).filter(|it| is_origin(it)).collect()
}

pub(crate) fn repeat(operator: &PodRow, url: &str) -> String {
    format!("kubectl -n {} exec {} -- curl -ksSI -m 3 {url}", operator.ns, operator.name)
}

pub(crate) fn not_tried() -> Gap {
    Gap::NotOffered("no S3 endpoint was tried".into())
}

/// A scheme, a host and a port, and nothing else.
pub(crate) fn is_origin(url: &str) -> bool {
    url.strip_prefix("http://").or(url.strip_prefix("https://")).is_some_and(|rest| rest.split(':').all(is_name))
}

pub(crate) fn error(result: &HttpResult) -> Option<Text> {
    Some(match (result.curl_exit, result.status) {
        (0, ..500) => return None,
        (0, status) => say!("HTTP {}", u32::from(status)),
        (UNRESOLVED, _) => say!("its name does not resolve"),
        (7, _) => say!("the connection is refused"),
        (TIMEOUT, _) => say!("no answer in 3 s"),
        (code, _) => say!("curl exits with code {}", u32::from(code)),
    })
}

pub(crate) struct Failure {
    pub address: String,
    pub error: Text,
    /// A gateway that has DNS names gives 404 for any other.
    pub is_not_found: bool,
    pub is_timeout: bool,
}

impl Failure {
    pub fn line(&self) -> String {
        format!("HEAD {} from the operator's pod: {}", self.address, self.error.english())
    }
}

/// For the endpoint of an OBC, which has no scheme. HTTPS goes first, as a proxy answers HTTP on its TLS port with 400.
pub(crate) fn failure(facts: &Facts<'_>, host: &str, port: u16) -> Result<Option<Failure>, Gap> {
    let address = format!("{host}:{port}");
    let (https, http) = both(send(facts, &format!("https://{address}")), send(facts, &format!("http://{address}")))?;
    let result = if https.curl_exit == 0 || (https.curl_exit == TIMEOUT && http.status == 400) { https } else { http };
    let is_not_found = result.status == 404;
    let error = if is_not_found { Some(say!("HTTP {}", 404u32)) } else { error(result) };
    Ok(error.map(|error| Failure { address, error, is_not_found, is_timeout: result.curl_exit == TIMEOUT }))
}
