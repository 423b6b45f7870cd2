//! Requests to a Service, through the API server's proxy.

use super::Live;
use super::api::Get;
use super::paths::encode;
use crate::facts::Why;

impl Live {
    /// `path` begins with a slash, and its query is encoded.
    pub async fn get_from_service(&self, ns: &str, name: &str, port: u16, path: &str) -> Result<Vec<u8>, Why> {
        let path = format!("/api/v1/namespaces/{}/services/{}:{port}/proxy{path}", encode(ns), encode(name));
        self.api.get(&Get { proxied: true, ..Get::new(&path, self.limits.small) }).await.map_err(|it| it.why())
    }
}
