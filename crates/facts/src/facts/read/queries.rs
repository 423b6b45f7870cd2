//! Parses the answers of the queries that run in a daemon's pod.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{Parsed, value, view};
use crate::facts::query::{self, usage, volumes};
use crate::objects::ceph;

pub(super) fn parse(name: &str, text: &[u8]) -> Result<Parsed, String> {
    match name {
        query::CSI_USERS => view::<Vec<query::CephUser>>(value(text)?),
        query::MOUNTS => Ok(Box::new(query::Mount::parse_all(text)?)),
        query::BUCKET => view::<query::BucketStats>(value(text)?),
        query::IMAGE => view::<query::RbdImage>(value(text)?),
        query::OSD_LATENCIES => view::<Vec<query::OsdLatency>>(value(text)?),
        query::HISTORY => view::<Vec<query::SettingChange>>(value(text)?),
        query::PROCESS => view::<query::Process>(value(text)?),
        query::OBJECT_USER => view::<query::ObjectUser>(value(text)?),
        query::ENDPOINT => view::<query::HttpResult>(value(text)?),
        query::ADDRESSES | query::OSD_KEYS | query::BUCKET_ATTRS => view::<Vec<String>>(value(text)?),
        query::SAFE_TO_DESTROY => view::<Vec<i64>>(value(text)?["safe_to_destroy"].clone()),
        query::MON_LATENCY => view::<query::MonLatency>(value(text)?),
        query::VOLUME => Ok(Box::new(serde_json::from_slice::<bool>(text).map_err(|error| error.to_string())?)),
        // Null stands for a list that was not read.
        volumes::VOLUME_LISTS => {
            view::<volumes::VolumeLists>(serde_json::from_slice(text).map_err(|it| it.to_string())?)
        }
        volumes::SNAPSHOT_UUIDS => view::<BTreeSet<String>>(value(text)?),
        query::SYSCTLS => view::<BTreeMap<String, i64>>(value(text)?),
        query::OVN_PORTS => {
            let table = value(text)?;
            let rows = table["data"].as_array().ok_or("the answer has no rows")?;
            view::<BTreeSet<String>>(rows.iter().map(|row| row[0].clone()).collect())
        }
        _ => sample(name, text),
    }
}

fn sample(query: &str, text: &[u8]) -> Result<Parsed, String> {
    let value = value(text)?;
    match query {
        usage::OSD_PERF => {
            let all =
                value.pointer("/osdstats/osd_perf_infos").and_then(Value::as_array).ok_or("the answer has no OSDs")?;
            let all = all.iter().map(
                |it| serde_json::json!({"id": it["id"], "commit_latency_ms": it["perf_stats"]["commit_latency_ms"]}),
            );
            view::<Vec<query::OsdLatency>>(all.collect())
        }
        query::OLDEST_OSDMAP => view::<[u64; 1]>(value),
        usage::DF => view::<usage::Df>(value),
        usage::POOL_STATS => view::<Vec<usage::PoolIo>>(value),
        usage::RBD_IO => view::<Vec<usage::ImageIo>>(value),
        usage::CEPHFS_IO => view::<Vec<usage::CephFsClient>>(value),
        usage::OSD_SAMPLE => view::<Vec<usage::OsdSample>>(value),
        usage::THROTTLING => view::<[f64; 2]>(value),
        usage::SPACE => view::<usage::SpaceSample>(value),
        usage::BUCKETS => view::<Vec<query::BucketStats>>(value),
        _ => view::<ceph::MonStatus>(value),
    }
}
