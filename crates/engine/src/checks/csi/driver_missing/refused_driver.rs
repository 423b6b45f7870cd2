//! Drivers that the ceph-csi-operator should deploy and does not: a name that it thinks is taken, or what its log says.

use crate::action::{Mutation, Object};
use crate::check::{Evidence, Finding, ObjectRef, Remedy, Text};
use crate::cluster::csi::driver_object;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Log, LogLine, Select, Settled, kinds};
use crate::lang::listed;
use crate::objects::ceph_csi::Driver;
use crate::objects::kube::CsiDriver;
use crate::products::ceph_csi::MANAGER;
use crate::say;
use crate::shell::Command;

/// Marks the CSIDrivers that the ceph-csi-operator created. It ignores any without this mark, and deploys nothing under
/// that name.
const OWNER: &str = "csi.ceph.io/ownerref";

/// The deployer of a driver with no workload.
pub(crate) struct Owner<'s> {
    ns: &'s str,
    drivers: &'s [Driver],
}

/// None where Rook deploys the drivers itself.
pub(crate) fn owner<'s>(facts: &Facts<'s>) -> Result<Option<Owner<'s>>, Gap> {
    let manager = facts.csi_deployments()?.iter().find(|it| it.metadata.name == MANAGER);
    let Some(ns) = manager.map(|it| it.metadata.namespace.as_str()) else { return Ok(None) };
    if !facts.installed(kinds::DRIVER)? {
        return Ok(None);
    }
    // Without them it is only not known why nothing was deployed.
    Ok(Some(Owner { ns, drivers: facts.list(Some(ns), Select::all()).settled()?.unwrap_or_default() }))
}

impl Owner<'_> {
    /// Whether a CSIDriver of this name is there that the operator takes for someone else's: it does not have its mark,
    /// and the operator says so, where its log can be read.
    pub fn refuses(&self, facts: &Facts<'_>, driver: &str, objects: &[CsiDriver]) -> Result<bool, Gap> {
        let is_asked_for = self.drivers.iter().any(|it| it.metadata.name == driver);
        let found = objects.iter().find(|it| is_asked_for && it.metadata.name == driver);
        let is_strange = |it: &CsiDriver| owner_of(it).is_none_or(|(of, name)| of != self.ns || name != driver);
        if !found.is_some_and(is_strange) {
            return Ok(false);
        }
        Ok(self.log(facts)?.is_none_or(|(_, log)| said(log, driver).any(|line| line.text.contains(TAKEN))))
    }

    /// The log of the operator's pod that runs.
    fn log<'f>(&self, facts: &Facts<'f>) -> Result<Option<(&'f PodRow, &'f Log)>, Gap> {
        let row = facts.csi_pods()?.iter().find(|row| row.is_of_deployment(MANAGER) && row.is_well());
        let Some(row) = row else { return Ok(None) };
        let log = facts.log(self.ns, &row.name, "manager").settled()?;
        Ok(log.ok().map(|log| (row, log)))
    }

    /// Drivers that are refused for one reason, with the classes that need them.
    pub fn refused(
        &self,
        facts: &Facts<'_>,
        drivers: &[&str],
        objects: &[CsiDriver],
        classes: Vec<ObjectRef>,
    ) -> Result<Option<Finding>, Gap> {
        let Some((first, rest)) = drivers.split_first() else { return Ok(None) };
        let ns = self.ns;
        let summary = say!(
            "the ceph-csi-operator does not deploy {}: a CSIDriver with that name exists and is not owned by this operator (left over from an earlier installation, or someone else's); nothing can be provisioned or mounted",
            listed(drivers.iter().copied())
        );
        let remedy = Remedy::proved(say!(
            "delete the old CSIDriver objects and restart the ceph-csi-operator: it recreates them, and then the controllers and node plugins. No volume depends on these objects"
        ))
        .step(Command::changes(format!("kubectl delete csidriver {}", drivers.join(" "))))
        .step(Command::from(Mutation::Restart(Object::deployment(ns, MANAGER))).after_that());
        let mark = |driver: &&str| {
            let object = objects.iter().find(|it| it.metadata.name == **driver)?;
            let owner = object.metadata.annotations.get(OWNER).map_or("none", String::as_str);
            let field = format!("metadata.annotations[{OWNER}]");
            Some(Evidence::field(&driver_object(driver), field, owner).at(object.metadata.creation_timestamp))
        };
        let line = self.log(facts)?.and_then(|(row, log)| {
            let line = said(log, first).find(|line| line.text.contains(TAKEN))?;
            Some(Evidence::log(&row.ns, &row.name, "manager", line))
        });
        let finding = Finding::critical(driver_object(first), summary, remedy)
            .also(rest.iter().map(|driver| driver_object(driver)))
            .also(classes)
            .evidence(drivers.iter().filter_map(mark))
            .evidence(line);
        Ok(Some(finding))
    }

    /// Its newest logged error about a driver that it does not deploy, without the surrounding routine output.
    pub fn complaint(&self, facts: &Facts<'_>, driver: &str) -> Result<Option<(Text, Evidence)>, Gap> {
        let Some((row, log)) = self.log(facts)? else { return Ok(None) };
        let found = said(log, driver).find_map(|line| Some((line, error_of(&line.text)?)));
        Ok(found.map(|(line, error)| {
            (say!("the ceph-csi-operator reports: {}", error), Evidence::log(&row.ns, &row.name, "manager", line))
        }))
    }
}

/// The operator's error for a name it considers taken.
const TAKEN: &str = "Desired name already in use by a different CSI Driver";

/// Errors about a driver, the newest first.
fn said<'l>(log: &'l Log, driver: &str) -> impl Iterator<Item = &'l LogLine> {
    let named = format!("\"{driver}\"");
    log.lines.iter().rev().filter(move |line| line.text.contains("ERROR") && line.text.contains(&named))
}

/// Namespace and name of the Driver that a CSIDriver was created for.
fn owner_of(object: &CsiDriver) -> Option<(String, String)> {
    let owner: serde_json::Value = serde_json::from_str(object.metadata.annotations.get(OWNER)?).ok()?;
    let text = |key: &str| Some(owner.get(key)?.as_str()?.to_owned());
    Some((text("Namespace")?, text("Name")?))
}

/// The error among the fields that a structured line ends with: `{"error": "…"}`.
fn error_of(line: &str) -> Option<String> {
    let fields: serde_json::Value = serde_json::from_str(&line[line.find('{')?..]).ok()?;
    Some(fields.get("error")?.as_str()?.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_owner_is_read_as_the_operator_writes_it() {
        let mut object = CsiDriver::default();
        assert_eq!(owner_of(&object), None);
        object.metadata.annotations.insert(OWNER.into(), r#"{"Namespace":"rook-ceph","Name":"x"}"#.into());
        assert_eq!(owner_of(&object), Some(("rook-ceph".into(), "x".into())));
    }
}
