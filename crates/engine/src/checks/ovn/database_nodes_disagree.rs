use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::action::{Mutation, Object};
use crate::check;
use crate::check::{Answered, Culprit, Evidence, Finding, Flaw, ObjectRef, Place, Remedy, Severity, Summary, Text};
use crate::cluster::kube::pods::delete;
use crate::cluster::net::networks::network;
use crate::cluster::ovn::{central, central_object, namespace};
use crate::facts::{Facts, Gap, Select, kinds};
use crate::lang::listed;
use crate::objects::kube::{Node, Pod, PodSpec};
use crate::operation::Edit;
use crate::products::kube_ovn::ROLE;
use crate::say;

check! {
    /// # What it finds
    /// The settings of Kube-OVN disagree on which nodes have its databases.
    ///
    /// # What it looks at
    /// While a pod of ovn-central is not Ready: the nodes that its `nodeSelector` allows, and those whose addresses are
    /// in its variable `NODE_IPS`. A member that is Ready, or else `OVN_DB_IPS` of ovs-ovn, shows which of
    /// the two is right. For a kube-ovn-controller that is not Ready, its `OVN_DB_IPS`.
    ///
    /// # Why it matters
    /// The label decides where ovn-central runs, but its databases are on the nodes that were listed at the install.
    /// Anywhere else it exits at each start. Without the databases no new pod gets an address; running pods keep theirs.
    ///
    /// # Confirm by hand
    /// `kubectl get nodes -o wide -L kube-ovn/role`, and `NODE_IPS` in `kubectl -n kube-system get deployment ovn-central -o yaml`.
    ///
    /// # Fix
    /// Move the label back, and delete the pod on the other node. Do not put that node into the list in place of a
    /// member: OVN would start with empty databases. If the list is what has changed, restore it.
    ///
    /// # References
    /// Kube-OVN: operation manual, "Replace ovn-central Node"; dist/images/start-db.sh; kube-ovn #6674.
    "OVN016" "database-nodes-disagree" Ovn,
    needs: [Discovery, DaemonSets, PodTables, Objects],
    breaks: OvnCentral,
}

const NODE_IPS: &str = "NODE_IPS";
const DB_IPS: &str = "OVN_DB_IPS";

/// Pods of ovn-central that are not Ready, and not on a node of their own list.
pub(super) struct Misplaced<'s> {
    list: &'s str,
    /// The list of ovs-ovn, if the label agrees with that one.
    right_list: Option<&'s str>,
    unlabelled: Vec<&'s str>,
    unlisted: Vec<&'s str>,
    pub pods: Vec<&'s Pod>,
}

fn variable<'s>(spec: &'s PodSpec, name: &str) -> Option<&'s str> {
    let found = spec.containers.iter().flat_map(|it| &it.env).find(|it| it.name == name)?;
    Some(found.value.trim()).filter(|it| it.split(',').all(|it| it.trim().parse::<std::net::IpAddr>().is_ok()))
}

/// `None` unless a witness shows where the databases are: a member that works, or the list of their clients.
pub(super) fn misplaced<'s>(facts: &Facts<'s>, pods: &'s [Pod]) -> Result<Option<Misplaced<'s>>, Gap> {
    let is_selected =
        |it: &&Pod| it.spec.node_selector.contains_key(ROLE.0) || it.spec.affinity.to_string().contains(ROLE.0);
    let failing = Vec::from_iter(
        pods.iter().filter(|it| !it.is_ready() && it.metadata.deletion_timestamp.is_none()).filter(is_selected),
    );
    let Some(list) = failing.iter().find_map(|it| variable(&it.spec, NODE_IPS)) else { return Ok(None) };
    let of_clients = facts.daemon_sets()?.iter().find_map(|it| variable(&it.spec.template.spec, DB_IPS));
    let Some(witness) =
        pods.iter().filter(|it| it.is_ready()).find_map(|it| variable(&it.spec, NODE_IPS)).or(of_clients)
    else {
        return Ok(None);
    };
    let nodes = facts.list::<Node>(None, Select::all())?;
    let node =
        |address: &str| nodes.iter().find(|it| it.status.addresses.iter().any(|it| it.address == address.trim()));
    let named = |list: &str| Vec::from_iter(list.split(',').map(|it| Some(node(it)?.metadata.name.as_str())));
    let (own, Some(members)) = (named(list), named(witness).into_iter().collect::<Option<BTreeSet<_>>>()) else {
        return Ok(None);
    };
    let labelled = nodes.iter().filter(|it| it.metadata.labels.get(ROLE.0).is_some_and(|it| it == ROLE.1));
    let labelled = BTreeSet::from_iter(labelled.map(|it| it.metadata.name.as_str()));
    let pods = Vec::from_iter(failing.into_iter().filter(|it| !own.contains(&Some(it.spec.node_name.as_str()))));
    let (unlabelled, unlisted) =
        (members.difference(&labelled).copied().collect(), labelled.difference(&members).copied().collect());
    let is_placed = pods.iter().any(|it| !it.spec.node_name.is_empty());
    let (is_wrong, right_list) = match own.into_iter().collect::<Option<BTreeSet<_>>>().as_ref() == Some(&members) {
        true => (!members.is_subset(&labelled) || is_placed, None),
        false => (members == labelled && is_placed, Some(witness)),
    };
    Ok((is_wrong && !pods.is_empty()).then_some(Misplaced { list, right_list, unlabelled, unlisted, pods }))
}

fn run(facts: &Facts<'_>) -> Result<Answered, Gap> {
    let ns = namespace(facts)?;
    let pods = central(facts, ns)?;
    let Some(found) = misplaced(facts, pods)? else {
        return Ok(Answered::judged(Vec::from_iter(of_controller(facts, ns, pods)?)));
    };
    let controllers = facts.list::<Pod>(Some(ns), Select::label("app=kube-ovn-controller"))?;
    let (object, is_served) = (central_object(ns, pods), pods.iter().any(Pod::is_ready));
    let (cause, remedy) = match found.right_list {
        Some(right) => of_list(&object, &found, right),
        None => of_label(&found),
    };
    // Their back-off lasts up to five minutes.
    let crashing =
        controllers.iter().filter(|it| !is_served && !it.is_ready() && it.statuses().any(|it| it.restart_count > 0));
    let (severity, symptom) = match is_served {
        true => (Severity::Warning, say!("a member of ovn-central cannot start")),
        false => (Severity::Critical, say!("no new pod gets an address, and ovn-central cannot start")),
    };
    let evidence = [Evidence::field(&object, NODE_IPS, found.list)].into_iter();
    let evidence =
        evidence.chain(remedy.culprit.as_ref().filter(|_| found.right_list.is_none()).map(|it| it.evidence()));
    let finding = Finding::new(
        severity,
        object,
        Summary::from(symptom).because(cause),
        remedy.steps(crashing.map(delete).map(|it| if found.right_list.is_some() { it.after_that() } else { it })),
    )
    .also(found.pods.iter().map(|it| ObjectRef::pod(it)))
    .at(found.pods.iter().map(|it| Place::node(&it.spec.node_name)))
    .at((!is_served).then(|| network("ovn")));
    Ok(Answered::judged(vec![finding.evidence(evidence)]))
}

/// A controller that is not Ready, and looks for the databases where none of them is.
fn of_controller(facts: &Facts<'_>, ns: &str, central: &[Pod]) -> Result<Option<Finding>, Gap> {
    let Some(right) = central.iter().filter(|it| it.is_ready()).find_map(|it| variable(&it.spec, NODE_IPS)) else {
        return Ok(None);
    };
    let unready =
        super::pods(facts, ns, "kube-ovn-controller-")?.iter().filter(|it| !it.is_well() && !it.is_replaced());
    if unready.clone().next().is_none() {
        return Ok(None);
    }
    let all = facts.list::<Pod>(Some(ns), Select::label("app=kube-ovn-controller"))?;
    // It may be a VIP, if a controller or ovs-ovn works with it.
    let others = all
        .iter()
        .filter(|it| it.is_ready())
        .map(|it| &it.spec)
        .chain(facts.daemon_sets()?.iter().map(|it| &it.spec.template.spec));
    let used = BTreeSet::from_iter(others.filter_map(|it| variable(it, DB_IPS)));
    let is_apart = |list: &&str| !list.split(',').any(|it| right.split(',').any(|member| member.trim() == it.trim()));
    Ok(all.iter().filter(|it| !it.is_ready()).find_map(|pod| {
        let (list, object) = (
            variable(&pod.spec, DB_IPS).filter(is_apart).filter(|it| !used.contains(it))?,
            ObjectRef::new(kinds::DEPLOYMENT, ns, pod.workload()?.1),
        );
        let cause = say!("its {} is {}, but the databases are at {}", DB_IPS, list, right);
        let summary = Summary::from(say!("{} cannot start", object.name)).because(cause);
        let finding = Finding::critical(object.clone(), summary, set_variable(&object, pod, (DB_IPS, list), right));
        Some(finding.also([ObjectRef::pod(pod)]).evidence([Evidence::field(&object, DB_IPS, list)]))
    }))
}

fn of_list(object: &ObjectRef, found: &Misplaced<'_>, right: &str) -> (Text, Remedy) {
    let cause = say!("its NODE_IPS is {}, but the label and the rest of OVN agree on {}", found.list, right);
    let mut remedy = set_variable(object, found.pods[0], (NODE_IPS, found.list), right);
    let patch = remedy.steps.pop().map(|it| it.when(format!("if the databases have always been on {right}")));
    (cause, remedy.steps(patch))
}

fn set_variable(object: &ObjectRef, pod: &Pod, (name, wrong): (&str, &str), right: &str) -> Remedy {
    let at = pod.spec.containers.iter().enumerate().find_map(|(container, it)| {
        Some(format!(
            "/spec/template/spec/containers/{container}/env/{}",
            it.env.iter().position(|it| it.name == name)?
        ))
    });
    let patch = at.map(|at| {
        let patch = json!([
            {"op": "test", "path": format!("{at}/name"), "value": name},
            {"op": "replace", "path": format!("{at}/value"), "value": right},
        ]);
        Mutation::Edit(Object::new(&object.kind, &object.namespace, &object.name), Edit::JsonPatch(patch)).into()
    });
    let culprit = Culprit::new(object.clone(), name, wrong.into(), Flaw::Differs);
    Remedy::proved(say!("set {} in {} to {}", name, object, right)).steps(patch).blaming(&culprit)
}

fn of_label(found: &Misplaced<'_>) -> (Text, Remedy) {
    let label = format!("{}={}", ROLE.0, ROLE.1);
    let placed = Vec::from_iter(found.pods.iter().filter(|it| !it.spec.node_name.is_empty()));
    let cause = match (&found.unlabelled[..], &found.unlisted[..]) {
        ([], []) => {
            say!("it runs on {}, which NODE_IPS does not list", listed(placed.iter().map(|it| &it.spec.node_name)))
        }
        ([], extra) => say!("the label {} is on {}, which NODE_IPS does not list", label, listed(extra)),
        (members, []) => say!("the label {} is missing from {}, where its databases are", label, listed(members)),
        (members, extra) => {
            say!("the label {} is on {} instead of {}, where its databases are", label, listed(extra), listed(members))
        }
    };
    let set = |node: &&str, value: Value| {
        Mutation::patch(Object::node(node), json!({"metadata": {"labels": {ROLE.0: value}}})).into()
    };
    let labels = found
        .unlabelled
        .iter()
        .map(|it| set(it, ROLE.1.into()))
        .chain(found.unlisted.iter().map(|it| set(it, Value::Null)));
    let deletions =
        placed.iter().map(|it| Mutation::Delete(Object::pod(&it.metadata.namespace, &it.metadata.name)).into());
    let remedy = Remedy::proved(say!(
        "give exactly the nodes in NODE_IPS that label, and delete the pod of ovn-central on any other. Do not change the list: OVN would start with empty databases"
    ))
    .steps(labels.chain(deletions));
    let wrong =
        found.unlabelled.first().map(|it| (it, Value::Null)).or(found.unlisted.first().map(|it| (it, ROLE.1.into())));
    let culprit = wrong.map(|(node, value)| {
        Culprit::new(ObjectRef::node(node), format!("metadata.labels.{}", ROLE.0), value, Flaw::Differs)
    });
    (cause, Remedy { culprit: culprit.map(Box::new), ..remedy })
}
