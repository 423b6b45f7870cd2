mod module_address;

use std::collections::BTreeSet;

use super::of_codes;
use crate::action::CephTask;
use crate::check;
use crate::check::{Answered, Finding, Remedy, Severity};
use crate::cluster::ceph::health::raised;
use crate::cluster::names::list;
use crate::cure::commands::{ceph, ceph_task};
use crate::facts::{Cluster, Facts, Gap, both};
use crate::objects::ceph::HealthCheck;
use crate::operation::CephChange;
use crate::say;

check! {
    /// # What it finds
    /// A mgr module has failed or cannot be loaded.
    ///
    /// # What it looks at
    /// The health codes MGR_MODULE_ERROR (a module of the active mgr failed with an exception) and
    /// MGR_MODULE_DEPENDENCY (it cannot even be loaded), by module, and whether there is a standby mgr.
    ///
    /// If `prometheus` or `dashboard` is enabled and does not serve, also its `server_addr` and the addresses of the mgr pods.
    ///
    /// # Why it matters
    /// Reads and writes still work, but the module's job is not done: `volumes` creates the subvolumes for CephFS PVCs,
    /// `rbd_support` runs schedules, `pg_autoscaler` and `balancer` handle placement, `prometheus` and `dashboard`
    /// provide monitoring. MGR_MODULE_ERROR keeps the cluster in HEALTH_ERR, which blocks upgrades.
    ///
    /// # Confirm by hand
    /// `ceph health detail`, `ceph mgr module ls`, and the log of the active mgr. On OpenShift the dashboard and
    /// monitoring need more than the module: the label `openshift.io/cluster-monitoring=true` on the namespace and
    /// the RoleBinding `rook-ceph-metrics`; not observable from here, run `oc get ns <ns> --show-labels`.
    ///
    /// # Fix
    /// Fail over to a standby mgr, which reloads the module; if it fails there too, disable the module if it is not
    /// needed, or upgrade. `kubectl rookdoctor fix CEPH010` fails over for a module that failed with an exception, if
    /// there is a standby; a module that cannot be loaded would not load there either. Always-on modules (`volumes`,
    /// `balancer` and the like) cannot be disabled. The `rook` module must be disabled before an upgrade to Tentacle.
    ///
    /// # References
    /// Ceph: health codes MGR_MODULE_ERROR, MGR_MODULE_DEPENDENCY. Rook: Upgrade/ceph-upgrade.
    "CEPH010" "mgr-module-error" Ceph,
    needs: [Discovery, CephClusters, CephHealth, CephStatus, MgrPods],
    breaks: Modules,
    cures: FailMgr,
}

/// Modules that Ceph does not let anybody disable.
const ALWAYS_ON: &[&str] = &[
    "balancer",
    "crash",
    "devicehealth",
    "orchestrator",
    "pg_autoscaler",
    "progress",
    "rbd_support",
    "status",
    "telemetry",
    "volumes",
];

/// The code of a module that ended with an exception.
pub const FAILED: &str = "MGR_MODULE_ERROR";

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (health, status) = both(facts.ceph_health(), facts.ceph_status())?;
    let (cluster, has_standby) = (facts.cluster()?, status.mgrmap.num_standbys > 0);
    let codes = raised(health, &[FAILED, "MGR_MODULE_DEPENDENCY"]);
    let mut gaps = Vec::new();
    let unbound = module_address::findings(facts, &status.mgrmap, &mut gaps)?;
    let is_explained = |check: &HealthCheck| {
        let is_unbound = |detail| unbound.iter().any(|(name, _)| module(detail) == Some(name));
        check.details().next().is_some() && check.details().all(is_unbound)
    };
    let unexplained = codes.into_iter().filter(|(code, check)| *code != FAILED || !is_explained(check));
    let mut findings = Vec::from_iter(unexplained.map(|(code, check)| finding(cluster, code, check, has_standby)));
    findings.extend(unbound.into_iter().map(|(_, finding)| finding));
    Ok(Answered::judged(findings).blind(gaps))
}

fn finding(cluster: &Cluster, code: &str, check: &HealthCheck, has_standby: bool) -> Finding {
    let modules: BTreeSet<&str> = check.details().filter_map(module).collect();
    let names = if modules.is_empty() { say!("a module") } else { say!("{}", list(&modules)) };
    let summary = if code == FAILED {
        say!("mgr: {} failed: {}", names, check.summary.message)
    } else {
        say!("mgr: {} cannot be loaded: {}", names, check.summary.message)
    };
    let remedy = if has_standby && code == FAILED {
        let remedy = Remedy::guided(say!(
            "fail over to the standby mgr, which reloads the module; disable the module if it is not needed"
        ))
        .step(ceph(cluster, CephChange::FailMgr));
        if cluster.external { remedy } else { remedy.auto() }
    } else if has_standby {
        Remedy::guided(say!(
            "if its image lacks a package or a setting, use another Ceph version; disable the module if it is not needed. Never go below the Ceph version that is running"
        ))
        .not_auto(say!("another mgr with the same image and options would fail in the same way"))
    } else {
        Remedy::guided(say!(
            "restart the only mgr at a quiet time, as no standby can take over, or disable the module if it is not needed"
        ))
        .step(ceph(cluster, CephChange::FailMgr).when("at a quiet time"))
.not_auto(say!("there is no standby mgr to take over"))
    };
    let optional = modules.iter().filter(|name| !ALWAYS_ON.contains(name)).take(3);
    let disables = optional.map(|name| ceph_task(cluster, CephTask::DisableModule((*name).into())));
    let remedy = remedy.steps(disables.map(|it| it.when("if it is not needed")));
    of_codes(cluster, Severity::Warning, &[(code, check)], summary, remedy).detail(code)
}

/// The name in `Module 'balancer' has failed dependency: …`
fn module(detail: &str) -> Option<&str> {
    let name = detail.strip_prefix("Module '")?.split('\'').next()?;
    (!name.is_empty()).then_some(name)
}
