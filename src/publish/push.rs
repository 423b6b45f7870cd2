//! Metrics for a Pushgateway: one PUT, which takes the place of what was pushed before.

use std::str::FromStr;
use std::time::Duration;

use http::{Request, Uri, header};
use kube::client::Body;

use crate::endpoint;

/// For all of it, from the connection to the end of the answer.
const AT_MOST: Duration = Duration::from_secs(10);
/// More of an answer is not read.
const ANSWER_AT_MOST: usize = 64 << 10;
const CONTENT: &str = "text/plain; version=0.0.4; charset=utf-8";

/// Where to push.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gateway(Uri);

impl FromStr for Gateway {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        endpoint::parse(text).map(Self)
    }
}

impl Gateway {
    /// The port that a NetworkPolicy must let through.
    pub fn port(&self) -> u16 {
        self.0.port_u16().unwrap_or(if self.0.scheme_str() == Some("https") { 443 } else { 80 })
    }

    pub fn address(&self) -> String {
        self.0.to_string().trim_end_matches('/').to_owned()
    }

    /// The path of the group: a whole one that the user gave, else our own. Each namespace that is looked at has its
    /// own, so that two runs for two clusters do not take each other's place.
    fn path(&self, job: &str, namespace: Option<&str>) -> String {
        let given = self.0.path().trim_end_matches('/');
        if given.contains("/metrics/job") {
            return given.to_owned();
        }
        let namespace = namespace.map(|namespace| format!("/instance/{namespace}")).unwrap_or_default();
        format!("{given}/metrics/job/{job}{namespace}")
    }

    /// Pushes what a job measured, or says why not.
    pub async fn push(&self, job: &str, namespace: Option<&str>, metrics: String) -> Result<(), String> {
        let pushed = tokio::time::timeout(AT_MOST, self.exchange(job, namespace, metrics)).await;
        pushed.unwrap_or_else(|_| Err(format!("no answer within {} s", AT_MOST.as_secs())))
    }

    async fn exchange(&self, job: &str, namespace: Option<&str>, metrics: String) -> Result<(), String> {
        let request = Request::put(self.path(job, namespace)).header(header::CONTENT_TYPE, CONTENT);
        let request = request.body(Body::from(metrics.into_bytes())).map_err(|error| error.to_string())?;
        endpoint::send(&self.0, request, ANSWER_AT_MOST).await.map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_group_is_that_of_the_namespace_or_the_one_that_was_given() {
        for (given, namespace, path, port) in [
            ("http://gw:9091", Some("rook-ceph"), "/metrics/job/rookdoctor/instance/rook-ceph", 9091),
            ("http://gw", None, "/metrics/job/rookdoctor", 80),
            ("https://gw/push/", Some("a"), "/push/metrics/job/rookdoctor/instance/a", 443),
            ("https://gw:1/metrics/job/ceph/site/x", Some("a"), "/metrics/job/ceph/site/x", 1),
        ] {
            let gateway: Gateway = given.parse().unwrap();
            assert_eq!((gateway.path("rookdoctor", namespace).as_str(), gateway.port()), (path, port));
        }
    }

    #[test]
    fn what_is_no_address_or_holds_a_password_is_refused() {
        for wrong in ["", "gw:9091", "/metrics", "ftp://gw", "http://", "http://a:b@gw", "http://gw/?x=y", "http://a b"]
        {
            assert!(wrong.parse::<Gateway>().is_err(), "{wrong}");
        }
    }
}
