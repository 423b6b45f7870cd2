//! The request for a new volume.

use super::{Connections, Outcome, Route};
use crate::cluster::csi::pending_pvcs::is_waiting;
use crate::cluster::csi::{ceph_classes, config};
use crate::facts::query::newest_user;
use crate::facts::{Facts, Gap, both, kinds, optional};
use crate::hop::next::volume::backend;
use crate::hop::requester::{Role, provisioners};
use crate::hop::{caps, leader};
use crate::objects::kube::Claim;
use crate::products::ceph_csi::family;
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, ns: &str, name: &str, are: Connections<'_>) -> Result<Option<Route>, Gap> {
    let (pvc, classes) = both(facts.object::<Claim>(ns, name), ceph_classes(facts))?;
    let class = pvc.and_then(|pvc| {
        let class = *classes.get(pvc.spec.storage_class_name.as_str())?;
        is_waiting(pvc, class).then_some(class)
    });
    let Some(class) = class.filter(|it| family(&it.provisioner) != Some("nfs")) else { return Ok(None) };
    let parameter = |key: &str| class.parameters.get(key).map_or("", String::as_str);
    let [secret, secret_ns] =
        ["name", "namespace"].map(|it| parameter(&format!("csi.storage.k8s.io/provisioner-secret-{it}")));
    let (cluster, from) = (facts.cluster()?, provisioners(facts, &class.provisioner)?);
    let route = Route::new(say!("provisioner")).then(say!("pod runs"), || match from.is_empty() {
        true => Outcome::unfinished(facts, &Subject::object(kinds::CSI_DRIVER, "", &class.provisioner)),
        false => Ok(Outcome::Passed),
    })?;
    let route = match optional(leader::election(facts, &class.provisioner, &leader::leases(&class.provisioner)[..1]))?
        .flatten()
    {
        Some(it) if it.won.is_none() => route.then(say!("holds the Lease"), || Ok(Outcome::InProgress))?,
        _ => route,
    };
    let route = route.then_secret(facts, secret_ns, secret)?;
    let id = parameter("clusterID");
    if cluster.without_rook {
        return route.then_connects(facts, &[], &["mon"], are).map(Some);
    }
    let route = route.then_cluster_id(facts, id)?;
    if route.has_stopped() || !config::is_own(facts, id)? {
        return route.then_connects(facts, &[], &["mon"], are).map(Some);
    }
    let mut route = route.then_connects(facts, &from, Role::Provisioner(&class.provisioner).daemons(), are)?;
    if let Some(user) = caps::user_of(class).filter(|_| id == cluster.ns && !cluster.external) {
        route = route.then(say!("caps"), || {
            let user = newest_user(facts.csi_users()?, user);
            Ok(user.map_or(Outcome::Unknown, |it| Outcome::of(caps::denied(it, class).is_empty())))
        })?;
    }
    // An external cluster's filesystem has no resource here.
    let backends = backend(facts, &class.provisioner, &class.parameters)?;
    let filesystem = backends.iter().find(|it| it.is(kinds::FILESYSTEM));
    if !parameter("fsName").is_empty() {
        let status = || filesystem.map_or(Ok(Outcome::Unknown), |it| Outcome::by_status(facts, it));
        return route.then(say!("filesystem {}", parameter("fsName")), status).map(Some);
    }
    for pool in &backends {
        if let Subject::Pool(name) = pool {
            route = route.then(say!("pool {}", name), || Outcome::by_status(facts, pool))?;
        }
    }
    Ok(Some(route))
}
