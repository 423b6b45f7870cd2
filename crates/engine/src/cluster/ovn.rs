//! The components of Kube-OVN.

use crate::check::ObjectRef;
use crate::facts::{Facts, Gap, Select, kinds};
use crate::objects::kube::{DaemonSet, Pod};
use crate::products::kube_ovn::{APP, CENTRAL, CNI, OVS, OVS_DPDK};

/// The namespace that Kube-OVN runs in: its manifest says `kube-system`, other packages differ.
pub fn namespace<'s>(facts: &Facts<'s>) -> Result<&'s str, Gap> {
    if !facts.installed(kinds::SUBNET)? {
        return Err(Gap::NotInstalled(kinds::SUBNET));
    }
    let sets = facts.daemon_sets()?;
    let home = |app: &str| {
        let is_it = |set: &&DaemonSet| app_of(set) == Some(app);
        sets.iter().find(is_it).map(|set| set.metadata.namespace.as_str())
    };
    let found = [CNI, OVS, OVS_DPDK].into_iter().find_map(home);
    found.ok_or_else(|| Gap::NotOffered("the Kube-OVN CRDs exist, but none of its DaemonSets do".into()))
}

/// Which part of Kube-OVN a DaemonSet is: by the labels of its pods, as not every package selects by them.
pub(crate) fn app_of(set: &DaemonSet) -> Option<&str> {
    set.spec.template.metadata.labels.get(APP).map(String::as_str)
}

/// The pods of ovn-central: a few, whole, as a row does not show labels. A hosted control plane may have them in another
/// namespace.
pub fn central<'s>(facts: &Facts<'s>, ns: &str) -> Result<&'s [Pod], Gap> {
    let select = Select::label(format!("{APP}={CENTRAL}"));
    let here = facts.list::<Pod>(Some(ns), select.clone())?;
    if here.is_empty() { facts.list::<Pod>(None, select) } else { Ok(here) }
}

/// The owner of these ovn-central pods.
pub(crate) fn central_object(ns: &str, pods: &[Pod]) -> ObjectRef {
    let ns = pods.first().map_or(ns, |pod| pod.metadata.namespace.as_str());
    let object = ObjectRef::new(kinds::DEPLOYMENT, ns, CENTRAL);
    let owner = pods.first().and_then(|pod| pod.metadata.controller()).filter(|owner| owner.kind == "StatefulSet");
    owner.map_or(object.clone(), |owner| ObjectRef { kind: owner.kind.clone(), ..object })
}
