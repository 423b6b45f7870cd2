//! The client of a run. It is replaced when its credentials expire or are rejected, which `watch` and `guard` outlive.

use std::sync::Arc;
use std::time::{Duration, Instant};

use jiff::Timestamp;
use kube::{Client, Config};
use tokio::sync::Mutex;

use super::api::one_line;
use super::connect::ConnectError;
use super::credentials::{self, Credentials};
use super::transport;

/// Between two loads, so that a plugin whose credentials are expired or rejected does not run for every request.
const PAUSE: Duration = Duration::from_secs(10);

pub(super) struct Connection(Arc<Mutex<State>>);

/// A client, and how often the credentials had changed when it was built.
#[derive(Clone)]
pub(super) struct Current {
    pub client: Client,
    generation: u64,
}

struct State {
    config: Config,
    credentials: Credentials,
    current: Current,
    expires: Option<Timestamp>,
    paused_until: Option<Instant>,
    /// Why the plugin failed at its last run.
    failure: Option<ConnectError>,
}

impl Connection {
    /// Blocks while a credentials plugin runs.
    pub fn open(config: Config) -> Result<Self, ConnectError> {
        let (credentials, expires) = credentials::load(&config.auth_info)?;
        let current = Current { client: transport::client(&config, &credentials)?, generation: 0 };
        let state = State { config, credentials, current, expires, paused_until: None, failure: None };
        Ok(Self(Arc::new(Mutex::new(state))))
    }

    pub async fn current(&self) -> Result<Current, ConnectError> {
        self.reloaded_if(State::has_expired).await
    }

    /// After a 401: a client with other credentials, if there are any.
    pub async fn renewed(&self, rejected: &Current) -> Result<Option<Current>, ConnectError> {
        let current = self.reloaded_if(|state| state.current.generation == rejected.generation).await?;
        Ok(Some(current).filter(|it| it.generation != rejected.generation))
    }

    async fn reloaded_if(&self, is_due: impl Fn(&State) -> bool) -> Result<Current, ConnectError> {
        let mut state = Arc::clone(&self.0).lock_owned().await;
        if !is_due(&state) {
            return Ok(state.current.clone());
        }
        if state.paused_until.is_none_or(|it| it <= Instant::now()) {
            // The task keeps the lock, so a request that times out meanwhile starts no second plugin.
            let reload = tokio::task::spawn_blocking(move || {
                state.reload();
                state
            });
            state = reload.await.map_err(|error| ConnectError::Credentials(one_line(&error.to_string())))?;
        }
        state.failure.clone().map_or_else(|| Ok(state.current.clone()), Err)
    }
}

impl State {
    fn has_expired(&self) -> bool {
        self.expires.is_some_and(|it| it <= Timestamp::now())
    }

    fn reload(&mut self) {
        // A file that is gone or half written leaves the last credentials in use.
        self.failure = self.replace_client().err().filter(|it| matches!(it, ConnectError::Credentials(_)));
        let valid_for = self.expires.and_then(|it| Duration::try_from(it.duration_since(Timestamp::now())).ok());
        self.paused_until = Some(Instant::now() + valid_for.map_or(PAUSE, |it| it.min(PAUSE)));
    }

    fn replace_client(&mut self) -> Result<(), ConnectError> {
        let (credentials, expires) = credentials::load(&self.config.auth_info)?;
        if credentials != self.credentials {
            let client = transport::client(&self.config, &credentials)?;
            self.current = Current { client, generation: self.current.generation + 1 };
        }
        (self.credentials, self.expires) = (credentials, expires);
        Ok(())
    }
}
