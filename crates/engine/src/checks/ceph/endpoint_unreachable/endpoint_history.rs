//! The earlier endpoints of an object store, as far as field managers and the gateway's ReplicaSets record them.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::check::{Evidence, ObjectRef};
use crate::cluster::names::list;
use crate::facts::{Facts, Gap, Select, optional};
use crate::hop::gateway;
use crate::objects::kube::{Meta, ReplicaSet, Service};
use crate::objects::object_bucket::{BucketEndpoint, ObjectBucket};
use crate::objects::rook::ObjectStore;
use crate::time;

/// The operator rewrites Services and ObjectBuckets at each start, but this time moves only if something differs.
pub(crate) fn written(meta: &Meta) -> Option<Timestamp> {
    meta.written_by(&["f:spec"])?.time
}

pub(crate) enum Earlier {
    Open,
    Fails(Evidence),
    Unrecorded(Evidence),
}

#[derive(Clone, Copy)]
pub(crate) struct History<'s> {
    pub store: &'s ObjectStore,
    pub service: &'s Service,
    revisions: &'s [ReplicaSet],
}

impl<'s> History<'s> {
    pub fn new(store: &'s ObjectStore, service: &'s Service) -> Self {
        Self { store, service, revisions: &[] }
    }

    pub fn with_revisions(self, facts: &Facts<'s>) -> Result<Self, Gap> {
        let Meta { namespace, name, .. } = &self.store.metadata;
        Ok(Self { revisions: facts.list(Some(namespace), Select::label(format!("rgw={name}")))?, ..self })
    }

    pub fn is_service(&self, endpoint: &BucketEndpoint) -> bool {
        let Meta { namespace, name, .. } = &self.service.metadata;
        endpoint.bucket_host.split('.').take(3).eq([name, namespace, "svc"])
    }

    pub fn is_current(&self, endpoint: &BucketEndpoint) -> bool {
        self.store.status.info.values().any(|url| url.ends_with(&format!("://{endpoint}")))
    }

    pub fn is_open(&self, port: u16) -> bool {
        self.service.spec.ports.iter().any(|it| it.port == port)
    }

    pub fn ports(&self) -> String {
        list(self.service.spec.ports.iter().map(|it| it.port))
    }

    pub fn ports_evidence(&self) -> Evidence {
        let meta = &self.service.metadata;
        Evidence::field(&ObjectRef::of::<Service>(meta), "spec.ports", self.ports()).at(written(meta))
    }

    pub fn advertised_evidence(&self) -> Evidence {
        let store = ObjectRef::of::<ObjectStore>(&self.store.metadata);
        Evidence::field(&store, "spec.hosting.advertiseEndpoint", "an earlier port is not recorded")
            .at(self.advertised_port_written())
    }

    /// It may have got only an annotation.
    pub fn service_changed(&self) -> Option<Timestamp> {
        written(&self.service.metadata).filter(|at| Some(*at) > self.service.metadata.creation_timestamp)
    }

    pub fn port_changed(&self) -> Option<Timestamp> {
        self.service_changed().filter(|at| self.port_writes().any(|it| at.duration_since(it).abs() < time::POD_START))
    }

    pub fn host_changed(&self) -> Option<Timestamp> {
        written(&self.last_with_other_host()?.metadata)
    }

    /// The first `advertiseEndpoint` drops none: the Service keeps its name.
    pub fn has_dropped_host(&self) -> bool {
        self.last_with_other_host().and_then(advertised_host).is_some()
    }

    /// The last write of its field manager, which may have changed another field.
    pub fn advertised_port_written(&self) -> Option<Timestamp> {
        self.store.metadata.written_by(&["f:spec", "f:hosting", "f:advertiseEndpoint", "f:port"])?.time
    }

    /// The host or port has changed at least this often.
    pub fn changes_since(&self, at: Option<Timestamp>) -> usize {
        let used = self.revisions.iter().filter(|it| it.spec.replicas > Some(0) || written(&it.metadata) > at);
        let hosts: BTreeSet<_> = used.map(advertised_host).collect();
        hosts.len().saturating_sub(1).max(usize::from(self.port_changed() > at))
    }

    fn port_writes(&self) -> impl Iterator<Item = Timestamp> {
        let write = |port| self.store.metadata.written_by(&["f:spec", "f:gateway", port])?.time;
        ["f:port", "f:securePort"].into_iter().filter_map(write)
    }

    /// Their last write scaled them down.
    fn earlier_revisions(&self) -> impl Iterator<Item = &'s ReplicaSet> {
        self.revisions.iter().filter(|it| it.spec.replicas == Some(0))
    }

    fn current_revision(&self) -> Option<&'s ReplicaSet> {
        self.revisions.iter().find(|it| it.spec.replicas > Some(0))
    }

    /// The gateway's arguments stay the same if `advertiseEndpoint` is removed and its host is first in `dnsNames`.
    pub fn may_have_advertised(&self, endpoint: &BucketEndpoint) -> bool {
        self.is_service(endpoint)
            && self.current_revision().and_then(advertised_host).is_some_and(|it| it != endpoint.bucket_host)
    }

    fn last_with_other_host(&self) -> Option<&'s ReplicaSet> {
        let current = advertised_host(self.current_revision()?);
        self.earlier_revisions().filter(|it| advertised_host(it) != current).max_by_key(|it| written(&it.metadata))
    }

    /// The endpoint that this updated bucket had at that time.
    pub fn earlier(&self, facts: &Facts<'_>, bucket: &ObjectBucket, at: Timestamp) -> Result<Earlier, Gap> {
        let (endpoint, created) = (&bucket.spec.endpoint, bucket.metadata.creation_timestamp);
        let revision = if self.host_changed() > Some(at) {
            let since = self.earlier_revisions().filter(|it| written(&it.metadata) > Some(at));
            since.min_by_key(|it| written(&it.metadata))
        } else {
            // The bucket may have kept this one until its update.
            self.last_with_other_host().filter(|it| written(&it.metadata) > created)
        };
        let named = revision.filter(|it| advertised_host(it).is_some());
        // Any host may be an alias of the Service. Its port matters if it changed with the host, or after the client's start.
        let since = named.and_then(|it| written(&it.metadata)?.checked_sub(time::POD_START).ok()).min(Some(at));
        let had_service_port = self.is_open(endpoint.bucket_port) || (revision.is_some() && named.is_none());
        let is_closed = had_service_port && self.has_closed_port(since.max(created));
        let current = self.current_revision().filter(|_| self.may_have_advertised(endpoint));
        for (revision, host) in named.into_iter().chain(current).filter_map(|it| Some((it, advertised_host(it)?))) {
            let failure = gateway::failure(facts, host, endpoint.bucket_port);
            if let Some(failure) = if is_closed { optional(failure)?.flatten() } else { failure? } {
                let revision = ObjectRef::of::<ReplicaSet>(&revision.metadata);
                return Ok(Earlier::Fails(Evidence::field(&revision, "--rgw-dns-name", failure.line())));
            }
        }
        if is_closed {
            return Ok(Earlier::Fails(self.ports_evidence()));
        }
        // A later edit may have changed only the port.
        let edited =
            self.advertised_port_written().filter(|it| revision.is_none() || Some(*it) < written(&bucket.metadata));
        let is_unrecorded = self.host_changed() <= Some(at) && edited > self.host_changed().max(created);
        Ok(if is_unrecorded { Earlier::Unrecorded(self.advertised_evidence()) } else { Earlier::Open })
    }

    /// A new `securePort` moves the OBCs too, but `port` stays open. Pod templates record only the former.
    fn has_closed_port(&self, since: Option<Timestamp>) -> bool {
        let mut secure_ports = self.revisions.iter().filter_map(|it| argument(it, "ssl_port=")?.parse().ok());
        let is_replaced = self.service.spec.ports.len() == 1 && self.port_writes().max() > since;
        self.service_changed() > since && (is_replaced || secure_ports.any(|port| !self.is_open(port)))
    }
}

/// Rook puts it first among the gateway's names. Without one, this is the first of `dnsNames`.
fn advertised_host(revision: &ReplicaSet) -> Option<&str> {
    argument(revision, "--rgw-dns-name=")
}

fn argument<'s>(revision: &'s ReplicaSet, key: &str) -> Option<&'s str> {
    let containers = revision.spec.template["spec"]["containers"].as_array()?;
    let mut args = containers.iter().filter_map(|it| it["args"].as_array()).flatten();
    args.find_map(|it| it.as_str()?.split_once(key)?.1.split([' ', ',']).next())
}
