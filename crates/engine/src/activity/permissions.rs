//! Errors that say that a ServiceAccount lacks a permission, or does not exist.

use jiff::Timestamp;

use crate::check::Activity;
use crate::facts::{Facts, Gap, Select, optional};
use crate::objects::kube::{ClusterRoleBinding, Meta, RoleBinding, ServiceAccount, Subject};
use crate::time;

/// A denial that precedes a new binding of its account. If that was not the missing one, the next retry is denied again.
pub(super) fn of_error(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<Activity, Gap> {
    let quoted_after =
        |words: &str| error.split_once(words)?.1.trim_start_matches(['\\', '"']).split(['\\', '"']).next();
    let account = quoted_after("is forbidden: User ").and_then(|user| user.strip_prefix("system:serviceaccount:"));
    let Some((account_ns, account)) = account.and_then(|it| it.split_once(':')) else { return Ok(Activity::Current) };
    let is_new = |meta: &Meta, subjects: &[Subject]| {
        let is_it = |it: &Subject| it.kind == "ServiceAccount" && it.namespace == account_ns && it.name == account;
        let is_since = |created: Timestamp| created > at && facts.now().duration_since(created) < time::RECOVERY;
        meta.creation_timestamp.is_some_and(is_since) && subjects.iter().any(is_it)
    };
    let is_bound = match quoted_after("in the namespace ") {
        Some(ns) => {
            let bindings = optional(facts.list::<RoleBinding>(Some(ns), Select::all()))?.unwrap_or_default();
            bindings.iter().any(|it| is_new(&it.metadata, &it.subjects))
        }
        None => {
            let bindings = optional(facts.list::<ClusterRoleBinding>(None, Select::all()))?.unwrap_or_default();
            bindings.iter().any(|it| is_new(&it.metadata, &it.subjects))
        }
    };
    Ok(if is_bound { Activity::Recovering } else { Activity::Current })
}

/// A pod was refused before its ServiceAccount was created. The Event stays for an hour.
pub(super) fn of_refused_pod(facts: &Facts<'_>, error: &str, at: Timestamp) -> Result<Activity, Gap> {
    let account = error.split_once("error looking up service account ").and_then(|(_, rest)| rest.split_once(':'));
    let Some((ns, name)) = account.and_then(|(account, _)| account.split_once('/')) else {
        return Ok(Activity::Current);
    };
    let accounts = optional(facts.list::<ServiceAccount>(Some(ns), Select::all()))?.unwrap_or_default();
    let is_created = accounts.iter().any(|it| it.metadata.name == name && it.metadata.creation_timestamp >= Some(at));
    Ok(if is_created { Activity::Over } else { Activity::Current })
}
