//! Clients that have not followed a gateway to its new port. Rook updates the Service at once, but not the ConfigMaps of OBCs.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::gateways::{Logged, SAMPLE, clients, requests, store_of};
use crate::check::{Evidence, Finding, ObjectRef, Remedy};
use crate::checks::common::findings::name_some;
use crate::checks::common::gateway_logs;
use crate::checks::common::operator::restart;
use crate::components::operator::operator_log;
use crate::facts::{Facts, Gap, Select, both, kinds, optional};
use crate::objects::kube::Pod;
use crate::objects::object_bucket::BucketClaim;
use crate::objects::rook::{Gateway, ObjectStore};
use crate::shell::Command;
use crate::spec_diffs::{self, Entry, go_cmp::Go};
use crate::{say, time};

pub(crate) fn finding(facts: &Facts<'_>, store: &ObjectStore) -> Result<Option<Finding>, Gap> {
    let Some((_, log)) = optional(operator_log(facts))?.flatten() else { return Ok(None) };
    let Gateway { port, secure_port, .. } = store.spec.gateway;
    let entries = spec_diffs::entries(&log.lines);
    let edits = spec_diffs::of_object(facts, &entries, kinds::OBJECT_STORE, &store.metadata);
    for Closed { port: closed, opened, at } in
        ["Port", "SecurePort"].into_iter().flat_map(|it| closed_ports(&edits, it))
    {
        if [0, port, secure_port].contains(&closed) || !time::older(facts, Some(at), time::FIRST_RETRIES * 2) {
            continue;
        }
        let pods = silent_clients(facts, store, opened, at)?;
        if pods.is_empty() {
            continue;
        }
        let names: Vec<ObjectRef> = pods.iter().copied().map(ObjectRef::pod).collect();
        let restarts: BTreeSet<String> = pods
            .iter()
            .filter_map(|pod| {
                let (kind, name) =
                    pod.workload().filter(|(kind, _)| ["Deployment", "StatefulSet", "DaemonSet"].contains(kind))?;
                Some(format!("kubectl -n {} rollout restart {} {name}", pod.metadata.namespace, kind.to_lowercase()))
            })
            .collect();
        let summary =
            say!("the S3 gateway's log has no request of {} since port {} was closed", name_some(&names, 0), closed);
        // A rollback would cut off the clients that have moved, so it must not be the first choice.
        let is_adopted = split_requests(facts, at)?.1.iter().any(|it| it.request.user != "anonymous");
        let restart = restart(&facts.cluster()?.operator_ns);
        let remedy = Remedy::proved(say!("restart the operator, which updates BUCKET_PORT in the ConfigMaps of OBCs. Then restart the clients, and update those that have the port in their own configuration. Check the result in their logs: this finding ends with the operator's restart"))
            .step(if is_adopted { restart } else { restart.when("to keep the new port") })
            .steps(restarts.into_iter().map(|it| Command::disrupts(it).when("when its ConfigMap has the new port")));
        let finding = Finding::warning(ObjectRef::of::<ObjectStore>(&store.metadata), summary, remedy);
        let addresses =
            names.iter().zip(&pods).map(|(name, pod)| Evidence::field(name, "status.podIP", &pod.status.pod_ip));
        let finding = finding.detail("closed-port").since(Some(at)).evidence(addresses.take(2));
        return Ok(Some(finding.lacks(Some(&[]))));
    }
    Ok(None)
}

struct Closed {
    port: u16,
    /// Only if it was open so briefly that it may have been a mistake.
    opened: Option<Timestamp>,
    at: Timestamp,
}

fn closed_ports(newest_first: &[&Entry<'_>], field: &str) -> Vec<Closed> {
    let changes = newest_first.iter().filter_map(|it| {
        let [old, new] = it.diff.each_ref().map(|spec| match spec.field("Gateway")?.field(field)? {
            Go::Scalar(port) => u16::try_from(port.as_u64()?).ok(),
            _ => None,
        });
        Some((old.filter(|_| old != new)?, it.at))
    });
    let changes: Vec<_> = changes.collect();
    let earlier = changes.iter().skip(1).map(|(_, at)| Some(*at)).chain([None]);
    let closed = changes.iter().zip(earlier).map(|(&(port, at), opened)| Closed {
        port,
        at,
        opened: opened.filter(|it| at.duration_since(*it) < time::MAINTENANCE),
    });
    closed.collect()
}

/// The clients that got their endpoint or were served while a port was open, and have sent no request since.
fn silent_clients<'s>(
    facts: &Facts<'s>,
    store: &ObjectStore,
    opened: Option<Timestamp>,
    since: Timestamp,
) -> Result<Vec<&'s Pod>, Gap> {
    let (obcs, _) = both(facts.list::<BucketClaim>(None, Select::all()), facts.storage_classes())?;
    let older = obcs.iter().filter(|it| {
        it.metadata.creation_timestamp < Some(since)
            && store_of(facts, it).is_ok_and(|it| it == Some(&store.metadata.name))
    });
    let (read, logs) =
        both(facts.each(older.take(SAMPLE), |facts, obc| clients(facts, obc)), gateway_logs::read(facts))?;
    if let Some(unknown) = read.blind.into_iter().chain(logs.blind).next() {
        return Err(Gap::Unknown(unknown));
    }
    let (earlier, later) = split_requests(facts, since)?;
    let pods = read.seen.iter().flat_map(|(obc, pods)| pods.iter().map(move |pod| (obc, pod)));
    let silent = pods.filter(|(obc, pod)| {
        let is_own =
            |it: &Logged<'_>| it.request.address == pod.status.pod_ip || it.request.user.ends_with(&obc.metadata.uid);
        // The change may have restarted the gateway, and ended its log.
        let has_old_port = obc.metadata.creation_timestamp > opened
            && pod.metadata.creation_timestamp < Some(since)
            && time::is_within(facts, Some(since), time::RECOVERY);
        let mut served = earlier.iter().filter(|it| {
            opened.is_none_or(|opened| it.at.is_some_and(|at| at.duration_since(opened) > time::FIRST_RETRIES))
        });
        (has_old_port || served.any(is_own)) && !later.iter().any(is_own)
    });
    Ok(silent.map(|(_, pod)| *pod).collect())
}

/// The requests of clients before and after the Service has followed a change. The operator also acts as an OBC's user.
fn split_requests<'s>(facts: &Facts<'s>, changed: Timestamp) -> Result<(Vec<Logged<'s>>, Vec<Logged<'s>>), Gap> {
    let (all, operators) = both(requests(facts), facts.operator_pods())?;
    let is_client =
        |it: &Logged<'_>| it.request.address != "127.0.0.1" && operators.iter().all(|pod| pod.ip != it.request.address);
    Ok(all
        .into_iter()
        .filter(is_client)
        .partition(|it| it.at.is_none_or(|at| at.duration_since(changed) <= time::FIRST_RETRIES)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::facts::LogLine;

    #[test]
    fn every_closed_port_is_listed_with_a_recent_opening() {
        let closed = |ports: &[u16], interval: usize| {
            let lines = ports.windows(2).zip((0..).step_by(interval)).flat_map(|(pair, second)| {
                let head = r#"x I | ceph-spec: CR has changed for "s3". diff=  v1.ObjectStoreSpec{"#;
                let (old, new) = (format!("- Port: {},", pair[0]), format!("+ Port: {},", pair[1]));
                [head, "  Gateway: v1.GatewaySpec{", &old, &new, "  },", "  }"]
                    .map(|text| LogLine { at: Timestamp::from_second(second).ok(), text: text.into() })
            });
            let lines: Vec<LogLine> = lines.collect();
            let all = closed_ports(&Vec::from_iter(&spec_diffs::entries(&lines)), "Port");
            Vec::from_iter(all.iter().map(|it| (it.port, it.opened.map(Timestamp::as_second), it.at.as_second())))
        };
        assert_eq!(closed(&[80, 80], 60), []);
        assert_eq!(closed(&[80, 81, 80], 60), [(81, Some(0), 60), (80, None, 0)]);
        assert_eq!(closed(&[0, 80, 81], 3600), [(80, None, 3600), (0, None, 0)]);
    }
}
