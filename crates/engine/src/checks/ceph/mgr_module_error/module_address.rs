//! A mgr module that does not serve, because its `server_addr` is an address that no mgr pod has. Ceph may raise no health code for it.

use std::net::IpAddr;

use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::cure::commands::ceph;
use crate::facts::{Facts, Gap, Unknown};
use crate::objects::ceph::{MgrMap, Setting};
use crate::operation::CephChange;
use crate::reads::Reads;
use crate::say;

/// Modules that listen on a port.
const SERVERS: [&str; 2] = ["prometheus", "dashboard"];

/// Each with its module.
pub(crate) fn findings(
    facts: &Facts<'_>,
    map: &MgrMap,
    gaps: &mut Vec<Unknown>,
) -> Result<Vec<(&'static str, Finding)>, Gap> {
    let is_absent = |module: &&str| map.modules.iter().any(|it| it == module) && !map.services.contains_key(*module);
    let (cluster, absent) = (facts.cluster()?, Vec::from_iter(SERVERS.into_iter().filter(is_absent)));
    if absent.is_empty() || !map.available || cluster.external {
        return Ok(Vec::new());
    }
    // On another network a mgr has addresses that its pod does not list.
    let mut reads = Reads::default();
    let network = reads.take(facts.ceph_cluster()).map(|it| &it.spec.network);
    let is_pod_network = network.is_some_and(|it| !it.is_host() && it.provider.is_empty() && !it.dual_stack);
    let read = is_pod_network.then(|| (reads.take(facts.ceph_options()), reads.take(facts.mgr_pods())));
    gaps.append(&mut reads.failed);
    let Some((Some(options), Some(pods))) = reads.finish(read)? else { return Ok(Vec::new()) };
    let addresses: Vec<IpAddr> = pods.iter().filter_map(|pod| pod.ip.parse().ok()).collect();
    let is_foreign = |it: IpAddr| !it.is_unspecified() && !it.is_loopback() && !addresses.contains(&it);
    let ids = Vec::from_iter(pods.iter().filter_map(|pod| pod.daemon_id("rook-ceph-mgr-")));
    let finding = |module: &'static str| {
        // The option is set for all mgrs, or for one.
        let scopes = ids.iter().map(|id| format!("{module}/{id}")).chain([module.to_owned()]);
        let names = Vec::from_iter(scopes.map(|it| format!("mgr/{it}/server_addr")));
        let is_wrong = |it: &&Setting| names.contains(&it.name) && it.value.parse().is_ok_and(is_foreign);
        let option = options.iter().find(is_wrong).filter(|_| !addresses.is_empty())?;
        let Setting { section, name, .. } = option;
        let summary = say!(
            "the mgr module {} does not serve requests: {} is {}, an address that no mgr pod has",
            module,
            name,
            option.value
        );
        let remedy =
            Remedy::proved(say!("remove the option, also from the resource that sets it, and restart the mgr"))
                .step(ceph(cluster, CephChange::Config { section: section.clone(), name: name.clone(), value: None }))
                .step(ceph(cluster, CephChange::FailMgr).after_that());
        let finding = Finding::warning(ObjectRef::cluster(cluster), summary, remedy)
            .detail(format!("{module}-address"))
            .evidence([
                Evidence::ceph("config dump", format!("{section} {name} = {}", option.value)),
                Evidence::ceph("status", format!("mgrmap: module {module} is enabled, and not among the services")),
            ]);
        Some((module, finding))
    };
    Ok(absent.into_iter().filter_map(finding).collect())
}
