//! The requests in the log of an object gateway. Paths and queries hold names and signatures, so they are never kept.

use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Request<'l> {
    pub address: &'l str,
    pub user: &'l str,
    pub method: &'l str,
    pub status: u16,
}

const MARK: &str = "beast: ";

/// Follows the time at which a request began that has not ended.
pub const OPEN: &str = "a request is still open";
const OPEN_KEPT: usize = 32;

impl<'l> Request<'l> {
    /// `beast: 0x7f: 10.0.0.1 - anna [date] "PUT /photos/1 HTTP/1.1" 403 …`
    pub fn parse(line: &'l str) -> Option<Self> {
        let (client, rest) = line.split_once(MARK)?.1.split_once(" [")?;
        let [_, address, "-", user] = client.split(' ').collect::<Vec<_>>()[..] else { return None };
        let [method, _, _, status, ..] = rest.split_once("] \"")?.1.splitn(5, ' ').collect::<Vec<_>>()[..] else {
            return None;
        };
        Some(Self { address, user, method, status: status.parse().ok()? })
    }

    /// A read that got 404 is neither a success nor a failure: the object may be missing, or the bucket.
    pub fn is_miss(&self) -> bool {
        self.status == 404 && !self.has_failed()
    }

    /// Whether it was denied, the gateway failed, or an upload found no bucket.
    pub fn has_failed(&self) -> bool {
        matches!((self.method, self.status), (_, 403 | 500 | 502..) | ("PUT" | "POST", 404 | 405))
    }
}

/// The last request of each client, user and method, as lines that [`Request::parse`] reads, and the requests that are
/// [`OPEN`]; `None` for another kind of log. Of a client whose requests fail, also the last success and the first failure after it.
pub(super) fn summarize(log: &[u8]) -> Option<Vec<u8>> {
    let (text, mut lines) = (String::from_utf8_lossy(log), BTreeMap::new());
    let (mut seen, mut accepted, mut first_refused) = (BTreeSet::new(), BTreeSet::new(), BTreeMap::new());
    for (age, line) in text.lines().rev().enumerate() {
        let (Some(time), Some(request @ Request { address, user, method, status })) =
            (line.split(' ').next(), Request::parse(line))
        else {
            continue;
        };
        let kept = || (age, format!("{time} {MARK}- {address} - {user} [-] \"{method} - -\" {status}\n"));
        let is_last_accepted = !request.has_failed() && !request.is_miss() && accepted.insert(address);
        if seen.insert((address, user, method)) || is_last_accepted {
            lines.extend([kept()]);
        } else if request.has_failed() && !accepted.contains(address) {
            first_refused.insert(address, kept());
        }
    }
    lines.extend(first_refused.into_values());
    let lines: Vec<String> = lines.into_values().collect();
    let open = open_since(&text).take(OPEN_KEPT).map(|time| format!("{time} {OPEN}\n"));
    (!lines.is_empty())
        .then(|| open.chain(lines).collect::<Vec<_>>().into_iter().rev().flat_map(String::into_bytes).collect())
}

/// The times of the requests without a `req done`, the newest first. `req` is an address, which later requests reuse.
fn open_since(log: &str) -> impl Iterator<Item = &str> {
    let mut later = BTreeSet::new();
    let open = log.lines().rev().filter(move |line| {
        let Some((event, rest)) = line.split_once(" req=") else { return line.ends_with(OPEN) };
        later.insert(rest.split(' ').next()) && event.ends_with("starting new request")
    });
    open.filter_map(|line| line.split(' ').next())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_is_open_until_it_is_done() {
        let log = "T1 1 ====== starting new request req=0xa =====\nT2 1 ====== starting new request req=0xb =====\n\
            T3 1 ====== req done req=0xa op=put_obj\nT3 1 beast: 0xa: 10.0.0.1 - anna [-] \"PUT /a HTTP/1.1\" 200 0\n\
            T4 1 ====== starting new request req=0xa =====\n";
        let kept = summarize(log.as_bytes()).unwrap();
        assert_eq!(open_since(str::from_utf8(&kept).unwrap()).collect::<Vec<_>>(), ["T4", "T2"]);
        assert_eq!(summarize(&kept), Some(kept));
    }

    #[test]
    fn the_start_of_a_series_of_refusals_is_kept() {
        let line = |(at, status)| format!("T{at} 1 beast: 0xa: 10.0.0.1 - anna [-] \"PUT /a HTTP/1.1\" {status} 0\n");
        let log: String = [403, 200, 200, 403, 403, 403].into_iter().enumerate().map(line).collect();
        let kept = String::from_utf8(summarize(log.as_bytes()).unwrap()).unwrap();
        assert_eq!(kept.lines().map(|it| &it[..2]).collect::<Vec<_>>(), ["T2", "T3", "T5"]);
    }

    #[test]
    fn only_the_last_request_is_kept_and_not_its_path() {
        let line = |status| {
            format!(
                "T debug 1 beast: 0x7f: 10.0.0.1 - anna [27/Dec/2026:16:00:00.1 +0000] \"PUT /canary?X-Amz-Signature=canary HTTP/1.1\" {status} 9 - \"canary\" -\n"
            )
        };
        let kept = String::from_utf8(summarize((line(403) + &line(200)).as_bytes()).unwrap()).unwrap();
        let requests: Vec<_> = kept.lines().map(Request::parse).collect();
        assert_eq!(requests, [Some(Request { address: "10.0.0.1", user: "anna", method: "PUT", status: 200 })]);
        assert!(!kept.contains("canary") && summarize(b"T another log").is_none());
    }
}
