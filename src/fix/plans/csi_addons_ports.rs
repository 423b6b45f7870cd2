//! CSI004: the provisioners' CSI-Addons sidecars get ports of their own.
//!
//! Changes only the operator's settings, and only for the conflicting provisioners: Rook recreates them with the new port,
//! and existing mounts keep working because node plugins are untouched. The keys begin with `CSIADDONS_`, but the operator
//! reacts only to `CSI_` and `ROOK_CSI_`. It reads these keys at startup, so it is restarted. The ceph-csi-operator layout
//! has no such setting.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::check::Text;
use crate::checks::csi::csi_addons_port_conflict::{knows_ports, port_key};
use crate::checks::csi::host_port_conflict::clash::Clash;
use crate::checks::csi::host_port_conflict::ports::{Taker, clashes, free, takers};
use crate::cluster::csi::csi_plugins::{Plugin, plugins};
use crate::cluster::rook::operator::{OPERATOR, OPERATOR_CONFIG, rook_version};
use crate::facts::{Facts, Gap, both, kinds};
use crate::fix::reach::Reach;
use crate::fix::restart::{OPERATOR_LABEL, operator_steps, reconcile_warnings};
use crate::fix::{Act, Case, Condition, Object, Plan, Proposal, Risk, Step};
use crate::lang::listed;
use crate::products::version::Version;
use crate::say;

/// The operator starts, comes to CSI, and the provisioners are replaced.
const MOVES_WITHIN: u64 = 900;

/// A provisioner and the port that it shall have.
struct Move {
    key: &'static str,
    ns: String,
    deployment: String,
    driver: String,
    port: u16,
    place: Place,
}

/// Where the setting of a move is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// To be written into the operator's ConfigMap.
    Config,
    /// To be changed in the environment of the operator, where it is now and the ConfigMap does not have it.
    Environment,
    /// It is set already; the operator has not started since.
    Set,
}

pub const REACH: Reach = Reach::Attended("the operator and all provisioners start again");

pub fn plan(case: &Case<'_>) -> Result<Proposal, Gap> {
    let facts = case.facts;
    let ns = &facts.cluster()?.operator_ns;
    let whole = both(facts.whole(kinds::CONFIG_MAP, ns, OPERATOR_CONFIG), facts.whole(kinds::DEPLOYMENT, ns, OPERATOR));
    let seen = both(both(clashes(facts), rook_version(facts)), takers(facts));
    let (((found, version), (takers, _)), (config, operator)) = both(seen, whole)?;
    let detail = case.finding.detail.as_deref().unwrap_or_default();
    let Some(clash) = found.clashes.iter().find(|clash| clash.is_csi_addons() && clash.port.to_string() == detail)
    else {
        return Ok(Proposal::Guided(say!("the conflict is gone: diagnose again")));
    };
    if let Some(why) = by_hand(facts, clash, version)? {
        return Ok(Proposal::Guided(why));
    }
    let Some(operator) = operator else {
        return Ok(Proposal::Guided(say!("there is no Deployment {} in {} to read the setting", OPERATOR, ns)));
    };
    let settings = Settings { config, operator };
    let Some(moves) = moves(clash, &settings, &takers) else {
        return Ok(Proposal::Guided(say!(
            "create ConfigMap {} in {} first: it does not exist, and Rook needs it, even if it is empty (see OPR005)",
            OPERATOR_CONFIG,
            ns
        )));
    };
    Ok(Proposal::Plan(settings.plan(facts, clash, &moves)?))
}

/// Why the tool must not act here.
fn by_hand(facts: &Facts<'_>, clash: &Clash<'_>, version: Option<Version>) -> Result<Option<Text>, Gap> {
    if clash.is_of_csi_operator() {
        return Ok(Some(match (clash.room_apart(facts)?, version) {
            (Some(text), _) => text,
            (None, Some(version)) if version < (1, 18, 0) => say!(
                "the ceph-csi-operator hardcodes the CSI-Addons ports; the version shipped with Rook 1.18 has a separate port for each"
            ),
            (None, Some(version)) if version < (1, 20, 0) => say!(
                "the ceph-csi-operator hardcodes the CSI-Addons ports, and until 1.20 Rook overwrites Drivers and OperatorConfig: a change there does not persist"
            ),
            (None, _) => say!(
                "the ceph-csi-operator hardcodes the CSI-Addons ports; decide what to change instead (disable metrics, move the controllers off the host network)"
            ),
        }));
    }
    let of_both = plugins(facts)?.iter().any(Plugin::is_of_csi_operator);
    let why = match version {
        _ if of_both => Some(say!(
            "the ceph-csi-operator also manages drivers here, so Rook no longer manages these workloads: see CSI018"
        )),
        None => Some(say!(
            "the operator image does not show its version, and only v1.16.5, v1.17.0 and later support the keys"
        )),
        Some(version) if version >= (1, 20, 0) => Some(say!("Rook 1.20 no longer manages this layout")),
        Some(version) if !knows_ports(version) => Some(say!(
            "to move the ports instead, upgrade Rook first: v{}.{}.{} lacks those settings, which v1.16.5 and v1.17.0 added",
            version.0,
            version.1,
            version.2
        )),
        Some(_) if !clash.ends_without_provisioners() => Some(say!(
            "moving the provisioners is not enough: {} would stay on port {}, and changing CSIADDONS_PORT or the other side replaces pods on every node",
            clash.names(),
            clash.port
        )),
        Some(_) => None,
    };
    Ok(why)
}

/// The two places that the operator takes its settings from; the ConfigMap goes before the environment.
struct Settings<'s> {
    config: Option<&'s Value>,
    operator: &'s Value,
}

/// The port changes; `None` if they cannot be set anywhere.
fn moves(clash: &Clash<'_>, settings: &Settings<'_>, takers: &[Taker]) -> Option<Vec<Move>> {
    let mut taken: BTreeSet<u16> = takers.iter().map(|taker| taker.port).collect();
    let mut moves = Vec::new();
    // In the order that the remedy names them in.
    let mut provisioners: Vec<Plugin<'_>> = clash.provisioners().collect();
    provisioners.sort_by_key(|plugin| !plugin.is_of_family("rbd"));
    for plugin in provisioners {
        let Some(key) = port_key(&plugin) else { continue };
        let is_free = |port: &u16| *port != clash.port && !taken.contains(port);
        let (port, place) = match settings.port(key).filter(is_free) {
            Some(port) => (port, Place::Set),
            None => (free(&taken).next()?, settings.place(key)?),
        };
        taken.insert(port);
        let (ns, deployment) = (plugin.metadata.namespace.clone(), plugin.metadata.name.clone());
        moves.push(Move { key, ns, deployment, driver: plugin.driver().to_owned(), port, place });
    }
    Some(moves)
}

impl Settings<'_> {
    /// The port the operator would read now.
    fn port(&self, key: &str) -> Option<u16> {
        let in_config = self.config.and_then(|config| config["data"][key].as_str());
        let in_environment = || self.variable(key).and_then(|at| self.operator.pointer(&at)?.as_str());
        in_config.or_else(in_environment)?.parse().ok()
    }

    /// The location of a variable's value in the operator's Deployment.
    fn variable(&self, key: &str) -> Option<String> {
        const CONTAINERS: &str = "/spec/template/spec/containers";
        let containers = self.operator.pointer(CONTAINERS)?.as_array()?;
        containers.iter().enumerate().find_map(|(container, it)| {
            let variables = it["env"].as_array()?;
            let at = variables.iter().position(|it| it["name"] == key && it["value"].is_string())?;
            Some(format!("{CONTAINERS}/{container}/env/{at}/value"))
        })
    }

    fn place(&self, key: &str) -> Option<Place> {
        let is_in_config = self.config.is_some_and(|config| config["data"][key].is_string());
        match self.variable(key) {
            Some(_) if !is_in_config => Some(Place::Environment),
            _ => self.config.map(|_| Place::Config),
        }
    }

    fn plan(&self, facts: &Facts<'_>, clash: &Clash<'_>, moves: &[Move]) -> Result<Plan, Gap> {
        let ns = &facts.cluster()?.operator_ns;
        let names = listed(moves.iter().map(|it| say!("{} to port {}", it.deployment, it.port)));
        let drivers: BTreeSet<&str> = moves.iter().map(|it| it.driver.as_str()).collect();
        let drivers = listed(drivers);
        let mut plan = Plan::new(say!("move CSI-Addons for {}", names), Risk::Disruptive)
            .guard(Condition::OperatorRuns)
            .interrupts(say!("no volume of {} is created, deleted, resized or attached while its provisioner is replaced; mounted volumes keep working", drivers))
            .interrupts(say!("the operator restarts: for a minute or two, nothing that fails is replaced"))
            .warning(say!("run ss -ltn on the nodes: listeners outside Kubernetes, or in pods without a DaemonSet or Deployment, are not visible from here"))
            .warning(say!("any firewall on the nodes must allow the CSI-Addons manager to reach the new ports"));
        plan.warnings.extend(reconcile_warnings(facts)?);
        for it in moves {
            let beside = format!("Deployment {}/{}", it.ns, it.deployment);
            plan = plan.guard(Condition::PortFree { port: it.port, beside });
        }
        let restarts = moves.iter().any(|it| it.place != Place::Environment);
        plan = plan.steps(self.patch_config(moves)).steps(self.patch_environment(moves));
        if restarts {
            plan = plan.steps(operator_steps(facts, ns, OPERATOR_LABEL)?);
        }
        let waits = moves.iter().map(|it| {
            let until = Condition::ListensOn { ns: it.ns.clone(), deployment: it.deployment.clone(), port: it.port };
            Step::wait(
                say!("wait until {} listens on {} and its pods are Ready", it.deployment, it.port),
                until,
                MOVES_WITHIN,
            )
        });
        Ok(plan
            .steps(waits)
            .next(say!("if a Deployment stays on port {}, the operator log shows why: kubectl -n {} logs deployment/{} | grep ceph-csi", clash.port, ns, OPERATOR))
            .next(say!("if you undo this fix, restart the operator: it reads these keys on startup")))
    }

    fn patch_config(&self, moves: &[Move]) -> Option<Step> {
        let before = self.config?;
        let mut after = before.clone();
        let mut words = Vec::new();
        for it in moves.iter().filter(|it| it.place == Place::Config) {
            after["data"][it.key] = json!(it.port.to_string());
            words.push(format!("{}={}", it.key, it.port));
        }
        let object = Object::of(kinds::CONFIG_MAP, before);
        let does = say!("set {} in {}", listed(&words), object);
        (!words.is_empty()).then(|| Step::new(does, Act::Patch { object, before: before.clone(), after }))
    }

    fn patch_environment(&self, moves: &[Move]) -> Option<Step> {
        let mut after = self.operator.clone();
        let mut words = Vec::new();
        for it in moves.iter().filter(|it| it.place == Place::Environment) {
            if let Some(value) = self.variable(it.key).and_then(|at| after.pointer_mut(&at)) {
                *value = json!(it.port.to_string());
                words.push(format!("{}={}", it.key, it.port));
            }
        }
        let object = Object::of(kinds::DEPLOYMENT, self.operator);
        let does = say!("set {} in the environment of {}, which restarts it", listed(&words), object);
        let act = Act::Patch { object, before: self.operator.clone(), after };
        let step = Step::new(does, act).guard(Condition::Quorum { without: Vec::new() });
        (!words.is_empty()).then_some(step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_config_map_goes_before_the_environment() {
        const KEY: &str = "CSIADDONS_RBD_PROVISIONER_PORT";
        let operator = json!({"spec": {"template": {"spec": {"containers": [{"env": [{"name": "A", "value": "1"},
            {"name": KEY, "value": "9075"}]}]}}}});
        let bare = json!({"spec": {"template": {"spec": {"containers": [{}]}}}});
        let (with, without) = (json!({"data": {KEY: "9076"}}), json!({"data": null}));
        for (config, operator, port, place) in [
            (Some(&with), &operator, Some(9076), Some(Place::Config)),
            (Some(&without), &operator, Some(9075), Some(Place::Environment)),
            (Some(&without), &bare, None, Some(Place::Config)),
            (None, &operator, Some(9075), Some(Place::Environment)),
            (None, &bare, None, None),
        ] {
            let settings = Settings { config, operator };
            assert_eq!(settings.port(KEY), port);
            assert!(settings.place(KEY) == place, "{config:?}");
        }
    }
}
