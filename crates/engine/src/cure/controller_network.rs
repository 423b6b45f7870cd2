//! A controller plugin that runs on the pod network, although the operator's ConfigMap requests the host network.

use serde_json::json;

use crate::check::{Evidence, ObjectRef, Remedy, Text};
use crate::cluster::csi::csi_plugins::plugins;
use crate::cluster::rook::operator::OPERATOR_CONFIG;
use crate::cure::commands::patch_driver;
use crate::facts::{Facts, Gap};
use crate::objects::kube::ConfigMap;
use crate::products::ceph_csi::family;
use crate::say;

const SETTING: &str = "CSI_ENABLE_HOST_NETWORK";

/// The cause as a clause, its remedy and its evidence.
pub(crate) fn off_host_network(facts: &Facts<'_>, driver: &str) -> Result<Option<(Text, Remedy, [Evidence; 2])>, Gap> {
    let ns = &facts.cluster()?.operator_ns;
    let config = facts.object::<ConfigMap>(ns, OPERATOR_CONFIG)?;
    let config = config.filter(|it| it.data.get(SETTING).is_some_and(|it| it == "true"));
    let Some((config, family)) = config.zip(family(driver)) else { return Ok(None) };
    let plugins = plugins(facts)?;
    let off = plugins.iter().find(|it| it.is_controller() && it.is_of_family(family) && !it.template.spec.host_network);
    let Some(controller) = off.filter(|it| it.is_of_csi_operator()) else { return Ok(None) };
    let cause = say!(
        "the controller {} runs on the pod network and cannot reach Ceph from there, though {} requests the host network",
        controller.metadata.name,
        SETTING
    );
    let remedy = Remedy::proved(say!(
        "Put the controller on the host network: hostNetwork: true in spec.controllerPlugin of Driver {}. Rook 1.19.0 does not pass {} on to the ceph-csi-operator; upgrade it to 1.19.1 or later. The PVCs are then provisioned automatically",
        driver,
        SETTING
    ))
    .step(patch_driver(ns, driver, json!({"controllerPlugin": {"hostNetwork": true}})));
    let evidence = [
        Evidence::field(&controller.object(), "spec.template.spec.hostNetwork", "false"),
        Evidence::field(&ObjectRef::of::<ConfigMap>(&config.metadata), format!("data.{SETTING}"), "true"),
    ];
    Ok(Some((cause, remedy, evidence)))
}
