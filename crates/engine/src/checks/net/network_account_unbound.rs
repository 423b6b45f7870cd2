use std::collections::BTreeSet;

use crate::action::NETWORK_ROLES;
use crate::check;
use crate::check::{Answered, Evidence, Finding, ObjectRef, Remedy};
use crate::cluster::net::daemon_rows;
use crate::cluster::ovn::app_of;
use crate::cure::refusal::bind;
use crate::facts::tables::PodRow;
use crate::facts::{Facts, Gap, Select, Settled, both, kinds};
use crate::findings::sandbox::failures;
use crate::objects::kube::{ClusterRole, ClusterRoleBinding};
use crate::products::kube_ovn::CNI;
use crate::reads::if_available;
use crate::{say, time};

check! {
    /// # What it finds
    /// The ServiceAccount of Multus, whereabouts or Kube-OVN has lost its ClusterRoleBinding.
    ///
    /// # What it looks at
    /// While sandboxes fail, a Ceph daemon waits for its sandbox, or one of these DaemonSets is not Ready: their ClusterRoles that exist, although no
    /// ClusterRoleBinding names the account.
    ///
    /// # Why it matters
    /// The agents keep running, and new pods get no network. The error of the sandbox is often only a timeout.
    ///
    /// # Confirm by hand
    /// `kubectl get clusterrolebindings -o wide`, and `kubectl auth can-i get pods --as system:serviceaccount:<ns>:<account>`.
    ///
    /// # Fix
    /// Create the binding again, also in the manifest or chart.
    ///
    /// # References
    /// The manifests of Multus, whereabouts and Kube-OVN.
    "NET028" "network-account-unbound" Net,
    needs: [DaemonSets, SandboxEvents, Objects],
    breaks: NetworkRights,
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let (sets, failures) = both(facts.daemon_sets(), failures(facts))?;
    let role = |account: &str| NETWORK_ROLES.iter().find(|(name, _)| *name == account).copied();
    let sets =
        Vec::from_iter(sets.iter().filter_map(|it| Some((it, role(&it.spec.template.spec.service_account_name)?))));
    let is_down = sets.iter().any(|(it, _)| it.status.number_ready < it.status.desired_number_scheduled);
    // whereabouts waits two minutes for its Lease before it reports an error.
    let daemons = if sets.is_empty() { None } else { Some(daemon_rows(&facts.fresh()).settled()?) };
    let (daemons, unlisted) = daemons.transpose().map_or_else(|unknown| (None, Some(unknown)), |rows| (rows, None));
    let waits = |it: &&PodRow| it.is_starting() && it.ip.is_empty() && !it.has_started_within(time::FIRST_RETRIES);
    if sets.is_empty() || (failures.groups.is_empty() && !is_down && !daemons.iter().flatten().any(waits)) {
        return Ok(Answered::passed().blind(failures.blind.into_iter().filter(|_| !sets.is_empty()).chain(unlisted)));
    }
    // The controller of Kube-OVN is a Deployment beside its agents.
    let controller =
        sets.iter().filter(|(it, _)| app_of(it) == Some(CNI)).filter_map(|(it, _)| Some((*it, role("ovn")?)));
    let accounts = BTreeSet::from_iter(
        sets.iter().copied().chain(controller).map(|(it, role)| (it.metadata.namespace.as_str(), role)),
    );
    let aside = facts.fresh();
    let Some(bindings) =
        if_available(aside.list::<ClusterRoleBinding>(None, Select::all()))?.filter(|it| !it.is_empty())
    else {
        return Ok(Answered::NotApplicable("the ClusterRoleBindings were not read"));
    };
    let is_bound = |ns: &str, account: &str, role: &str| {
        bindings.iter().any(|binding| {
            let is_of_role = binding.role_ref.name == role;
            let mut all = binding.subjects.iter();
            all.any(|it| (it.namespace == ns && it.name == account) || (is_of_role && it.kind != "ServiceAccount"))
        })
    };
    let unbound = Vec::from_iter(accounts.into_iter().filter(|(ns, (account, role))| !is_bound(ns, account, role)));
    let roles = if unbound.is_empty() { &[] } else { facts.list::<ClusterRole>(None, Select::all())? };
    let known = unbound.into_iter().filter(|(_, (_, role))| roles.iter().any(|it| it.metadata.name == *role));
    let name = |ns: &str, account: &str| match bindings.iter().any(|it| it.metadata.name == account) {
        true => format!("{account}-{ns}"),
        false => account.to_owned(),
    };
    Ok(Answered::judged(known.map(|(ns, (account, role))| finding(ns, account, role, &name(ns, account))).collect()))
}

fn finding(ns: &str, account: &str, role: &str, binding: &str) -> Finding {
    let (object, of_role) =
        (ObjectRef::new(kinds::SERVICE_ACCOUNT, ns, account), ObjectRef::new(kinds::CLUSTER_ROLE, "", role));
    let summary = say!("no ClusterRoleBinding grants {} to {}, so new pods may get no network", of_role, object);
    let remedy = Remedy::proved(say!("bind {} to the ServiceAccount again, also in the manifest or chart", of_role))
        .step(bind(None, binding, (&of_role.kind, role), (ns, account)));
    Finding::critical(object, summary, remedy).evidence([Evidence::field(&of_role, "bindings", "none")])
}
