//! Builds the HTTP client for a configuration and its current credentials. The library's own builder runs a credentials
//! plugin three times, and refuses the X.509 v1 client certificates that MicroK8s issues.

use std::error::Error;
use std::sync::Arc;

use http::Uri;
use hyper::rt::{Read, Write};
use hyper_rustls::{FixedServerNameResolver, HttpsConnector, HttpsConnectorBuilder};
use hyper_timeout::TimeoutConnector;
use hyper_util::client::legacy::connect::proxy::{SocksV5, Tunnel};
use hyper_util::client::legacy::connect::{Connection, HttpConnector};
use hyper_util::client::proxy::matcher::Matcher;
use hyper_util::rt::TokioExecutor;
use kube::client::{Body, ConfigExt};
use kube::config::AuthInfo;
use kube::{Client, Config};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::{ClientConfig, InconsistentKeys};
use tower::{BoxError, Service, ServiceBuilder};

use super::api::{chain, login_failure};
use super::connect::ConnectError;
use super::credentials::{Credentials, Identity};
use super::verifier::Verifier;

pub(super) fn client(config: &Config, credentials: &Credentials) -> Result<Client, ConnectError> {
    // The library sets up the verification of the server, from a configuration without a user.
    let anonymous = with_user(config, AuthInfo::default());
    let tls_error = |reason| ConnectError::Tls { server: config.cluster_url.to_string(), reason };
    let mut tls = anonymous.rustls_client_config().map_err(|error| tls_error(chain(&error)))?;
    if let Some(authorities) = config.root_cert.as_ref().filter(|_| !config.accept_invalid_certs) {
        let verifier = Verifier::new(authorities, Arc::clone(tls.crypto_provider()));
        let verifier = verifier.map_err(|error| tls_error(format!("the certificate authority: {error}")))?;
        tls.dangerous().set_certificate_verifier(Arc::new(verifier));
    }
    if let Some(identity) = &credentials.identity {
        let key = certified_key(identity, &tls);
        let key = key.map_err(|why| ConnectError::Kubeconfig(format!("the client certificate and key: {why}")))?;
        tls.client_auth_cert_resolver = Arc::new(SingleCertAndKey::from(key));
    }
    let name = config.tls_server_name.clone().filter(|it| !it.is_empty()).map(ServerName::try_from).transpose();
    let name = name.map_err(|error| tls_error(format!("tls-server-name: {error}")))?;
    let token = credentials.token.clone().map(Into::into);
    let auth_info = AuthInfo { token, token_file: None, exec: None, ..config.auth_info.clone() };
    let config = &with_user(config, auth_info);

    let mut tcp = HttpConnector::new();
    tcp.enforce_http(false);
    // An exec sends its script right after the handshake, which must not wait for an ACK.
    tcp.set_nodelay(true);
    let Some(url) = &config.proxy_url else { return build(config, https(tls, name, tcp)) };
    let proxy = Matcher::builder().all(url.to_string()).build().intercept(&config.cluster_url);
    match proxy.as_ref().map(|it| (it.uri().scheme_str().unwrap_or_default(), it)) {
        Some(("socks5" | "socks5h", proxy)) => {
            let mut socks = SocksV5::new(proxy.uri().clone(), tcp);
            if let Some((user, password)) = proxy.raw_auth() {
                socks = socks.with_auth(user.to_owned(), password.to_owned());
            }
            build(config, https(tls, name, socks))
        }
        Some(("http" | "https", proxy)) => {
            let mut tunnel = Tunnel::new(proxy.uri().clone(), https(tls.clone(), None, tcp));
            if let Some(header) = proxy.basic_auth() {
                tunnel = tunnel.with_auth(header.clone());
            }
            build(config, https(tls, name, tunnel))
        }
        _ => Err(ConnectError::Kubeconfig("the proxy's address must begin with http://, https:// or socks5://".into())),
    }
}

fn with_user(config: &Config, user: AuthInfo) -> Config {
    let mut config = config.clone();
    config.auth_info = user;
    config
}

/// Only the server judges the certificate: rustls cannot parse one of version 1.
fn certified_key(identity: &Identity, tls: &ClientConfig) -> Result<CertifiedKey, String> {
    let certificates = Result::<Vec<_>, _>::from_iter(CertificateDer::pem_slice_iter(&identity.certificate));
    let certificates = certificates.ok().filter(|it| !it.is_empty()).ok_or("no certificate in PEM was found")?;
    let key = PrivateKeyDer::from_pem_slice(&identity.key).map_err(|_| "no private key in PEM was found")?;
    let key = tls.crypto_provider().key_provider.load_private_key(key).map_err(|error| error.to_string())?;
    let key = CertifiedKey::new(certificates, key);
    match key.keys_match() {
        Err(rustls::Error::InconsistentKeys(InconsistentKeys::KeyMismatch)) => {
            Err("they do not belong together".into())
        }
        _ => Ok(key),
    }
}

fn https<C>(tls: ClientConfig, name: Option<ServerName<'static>>, connector: C) -> HttpsConnector<C> {
    let mut builder = HttpsConnectorBuilder::new().with_tls_config(tls).https_or_http();
    if let Some(name) = name {
        builder = builder.with_server_name_resolver(FixedServerNameResolver::new(name));
    }
    builder.enable_http1().wrap_connector(connector)
}

fn build<C>(config: &Config, connector: HttpsConnector<C>) -> Result<Client, ConnectError>
where
    C: Service<Uri> + Clone + Send + Sync + 'static,
    C::Response: Connection + Read + Write + Send + Unpin + 'static,
    C::Future: Send + 'static,
    C::Error: Error + Send + Sync + 'static,
{
    let unusable = |error: kube::Error| match login_failure(&error) {
        Some(login) => ConnectError::Credentials(format!("the kubeconfig's auth provider: {login}")),
        None => ConnectError::Kubeconfig(chain(&error)),
    };
    let mut connector = TimeoutConnector::new(connector);
    connector.set_connect_timeout(config.connect_timeout);
    connector.set_read_timeout(config.read_timeout);
    connector.set_write_timeout(config.write_timeout);
    connector.set_reset_reader_on_write(true);
    let service = ServiceBuilder::new()
        .layer(config.base_uri_layer())
        .option_layer(config.auth_layer().map_err(unusable)?)
        .layer(config.extra_headers_layer().map_err(unusable)?)
        .map_err(BoxError::from)
        .service(hyper_util::client::legacy::Client::builder(TokioExecutor::new()).build::<_, Body>(connector));
    Ok(Client::new(service, config.default_namespace.clone()))
}
