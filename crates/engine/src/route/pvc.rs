//! The request for a new volume.

use super::{Outcome, Route};
use crate::checks::csi::provisioner_caps;
use crate::cluster::csi::pending_pvcs::is_waiting;
use crate::cluster::csi::{ceph_classes, config};
use crate::facts::query::newest_user;
use crate::facts::{Facts, Gap, both, kinds};
use crate::hop::requester::{Role, provisioners};
use crate::hop::secret;
use crate::objects::kube::Claim;
use crate::products::ceph_csi::family;
use crate::say;
use crate::subject::Subject;

pub(super) fn walk(facts: &Facts<'_>, ns: &str, name: &str) -> Result<Option<Route>, Gap> {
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
    let route = Route::new(say!("provisioner"))
        .then(say!("pod runs"), || match from.is_empty() {
            true => Outcome::unfinished(facts, &Subject::object(kinds::CSI_DRIVER, "", &class.provisioner)),
            false => Ok(Outcome::Passed),
        })?
        .then_by(say!("{} {}", "Secret", secret), secret::repeat(secret_ns, secret), || {
            secret::exists(facts, secret_ns, secret).map(Outcome::of)
        })?;
    let id = parameter("clusterID");
    if cluster.without_rook {
        return route.then_connects(facts, &[], &["mon"]).map(Some);
    }
    let route = route.then(say!("{} {}", "clusterID", id), || {
        Ok(Outcome::of(config::current(facts)?.iter().any(|it| it.id == id && !it.monitors.is_empty())))
    })?;
    if route.has_stopped() || !config::is_own(facts, id)? {
        return route.then_connects(facts, &[], &["mon"]).map(Some);
    }
    let (name, backend) = match parameter("fsName") {
        "" => (say!("pool {}", parameter("pool")), Subject::Pool(parameter("pool").to_owned())),
        name => (say!("filesystem {}", name), Subject::object(kinds::FILESYSTEM, &cluster.ns, name)),
    };
    // An external cluster's filesystem has no resource here.
    let is_known = !(cluster.external && backend.is(kinds::FILESYSTEM));
    let mut route = route.then_connects(facts, &from, Role::Provisioner(&class.provisioner).daemons())?;
    if let Some(user) = provisioner_caps::user_of(class).filter(|_| id == cluster.ns && !cluster.external) {
        route = route.then(say!("caps"), || {
            let user = newest_user(facts.csi_users()?, user);
            Ok(user.map_or(Outcome::Unknown, |it| Outcome::of(provisioner_caps::denied(it, class).is_empty())))
        })?;
    }
    route.then(name, || if is_known { Outcome::by_status(facts, &backend) } else { Ok(Outcome::Unknown) }).map(Some)
}
