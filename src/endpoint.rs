//! An HTTP server that the user names on the command line. It gets none of the cluster's credentials.

use http::{Request, Uri};
use http_body_util::{BodyExt, Limited};
use kube::client::Body;
use kube::{Client, Config};

use crate::clean::clean;
use crate::facts::live::chain;

const ERROR_LENGTH: usize = 200;

pub(crate) fn parse(text: &str) -> Result<Uri, String> {
    let uri: Uri = text.parse().map_err(|error| format!("{text:?} is not a valid URL: {error}"))?;
    let scheme = uri.scheme_str().unwrap_or_default();
    if !["http", "https"].contains(&scheme) || uri.host().is_none_or(str::is_empty) {
        return Err(format!("{text:?} is not http://HOST[:PORT] or https://HOST[:PORT]"));
    }
    if uri.authority().is_some_and(|authority| authority.as_str().contains('@')) {
        return Err("an address on the command line must not hold a password".into());
    }
    if uri.query().is_some() {
        return Err(format!("{text:?} has a query; remove it"));
    }
    Ok(uri)
}

/// The body of a successful response. The caller limits the time.
pub(crate) async fn send(server: &Uri, request: Request<Body>, at_most: usize) -> Result<Vec<u8>, String> {
    let exchange = async {
        let client = Client::try_from(config(server)).map_err(|error| error.to_string())?;
        let response = client.send(request).await.map_err(|error| match error {
            kube::Error::Service(error) => chain(error.as_ref()),
            error => chain(&error),
        })?;
        let status = response.status();
        let body = Limited::new(response.into_body(), at_most).collect().await.map(|it| it.to_bytes().to_vec());
        match status.is_success() {
            true => body.map_err(|error| error.to_string()),
            false => Err(format!("{status}: {}", String::from_utf8_lossy(&body.unwrap_or_default()))),
        }
    };
    exchange.await.map_err(|error| clean(&error, ERROR_LENGTH))
}

fn config(server: &Uri) -> Config {
    let mut parts = server.clone().into_parts();
    parts.path_and_query = Some(http::uri::PathAndQuery::from_static("/"));
    let mut config = Config::new(Uri::from_parts(parts).unwrap_or_else(|_| server.clone()));
    // An image without certificates of its own can still connect without TLS.
    if server.scheme_str() == Some("http") {
        config.root_cert = Some(Vec::new());
    }
    config.default_retry = false;
    // The one limit is that of the whole request: another of the same length might end first, and say less.
    config.connect_timeout = None;
    config.read_timeout = None;
    config
}
