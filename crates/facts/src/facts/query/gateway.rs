//! Buckets, users and endpoints of an object store.

use std::collections::BTreeMap;

use serde::Deserialize;

/// Defines `admin`. The gateway's own flags give its user and zone; without the zone, radosgw-admin would create a default one.
/// The gateway is found by its command line: Ceph 18.2.7 renames its main thread.
pub(super) const AS_GATEWAY: &str = r#"require grep radosgw-admin tr; for p in /proc/[0-9]*; do grep -qzE '^(/[a-z/]*/)?radosgw$' $p/cmdline && flags=$(reap; tr '\0' '\n' <$p/cmdline | grep -E '^--(id|keyring|mon-host|rgw-realm|rgw-zonegroup|rgw-zone)='); done 2>/dev/null; set -ef; case $flags in *--rgw-zone=*) ;; *) exit 1;; esac; admin() { client radosgw-admin "$@" $flags; }; "#;
pub(super) const READ_BUCKET: &str = r#"admin bucket stats --bucket="$1""#;
/// Their values never leave the pod.
pub(super) const LIST_ATTRS: &str = r#"require python3; id=$(admin metadata get "bucket:$1" | python3 -I -S -c 'import json, sys; print(json.load(sys.stdin)["data"]["bucket"]["bucket_id"])'); admin metadata get "bucket.instance:$1:$id" | python3 -I -S -c 'import json, sys; json.dump([it["key"] for it in json.load(sys.stdin)["data"]["attrs"]], sys.stdout)'"#;
/// The keys never leave the pod. `user stats` lags by minutes, so it is used only where reading every bucket's index takes too long.
pub(super) const READ_USER: &str = r#"require python3; uid=$1; user=$(admin user info --uid="$uid"); names=$(admin bucket list --uid="$uid"); set -- $names; scope=bucket; [ $(($# - 2)) -le 20 ] || scope=user; stats=$(admin $scope stats --uid="$uid"); printf '[%s,%s]' "$user" "$stats" | python3 -I -S -c 'import json, sys; user, stats = json.load(sys.stdin); buckets = stats if isinstance(stats, list) else [dict(user, bucket="*", usage={"rgw.main": stats["stats"]})]; only = lambda it, *keys: {key: it[key] for key in keys}; json.dump(dict(only(user, "suspended", "user_quota", "bucket_quota"), buckets=[only(it, "bucket", "usage", "bucket_quota") for it in buckets]), sys.stdout)'"#;
/// The certificate is not verified: the clients' CAs are not known here, and nothing is sent. A timeout of the resolver counts as a name that does not resolve.
pub(super) const REQUEST: &str = r#"out=$(exec curl -gksI -o /dev/null -m 3 --proto =http,https -w '%{http_code} %{time_namelookup}' --url "$1"); exit=$?; [ $exit -lt 126 ] || exit $exit; status=${out%% *}; [ "$exit ${out#* }" != '28 0.000000' ] || exit=6; echo "{\"curl_exit\": $exit, \"status\": $((status))}""#;

#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct HttpResult {
    pub curl_exit: u8,
    /// 0 without a response.
    pub status: u16,
}

/// The answer of `radosgw-admin bucket stats`.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct BucketStats {
    pub bucket: String,
    pub bucket_quota: Quota,
    /// Empty in the list of a user's buckets.
    #[serde(default)]
    pub owner: String,
    /// By category.
    usage: BTreeMap<String, BucketUsage>,
}

impl BucketStats {
    pub fn usage(&self) -> BucketUsage {
        self.usage.get("rgw.main").copied().unwrap_or_default()
    }
}

#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[non_exhaustive]
pub struct BucketUsage {
    /// Rounded up to blocks, as quotas count it.
    pub size_actual: u64,
    pub num_objects: u64,
}

/// A negative value is no limit.
#[derive(Clone, Copy, Debug, Deserialize)]
#[non_exhaustive]
pub struct Quota {
    pub enabled: bool,
    pub max_size: i64,
    pub max_objects: i64,
}

#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct ObjectUser {
    pub suspended: u8,
    pub user_quota: Quota,
    /// For each of its buckets that has none of its own.
    pub bucket_quota: Quota,
    /// A user with more than 20 has a single entry named `*`, with their total.
    pub buckets: Vec<BucketStats>,
}

impl ObjectUser {
    pub fn usage(&self) -> BucketUsage {
        self.buckets.iter().map(BucketStats::usage).fold(BucketUsage::default(), |sum, it| BucketUsage {
            size_actual: sum.size_actual.saturating_add(it.size_actual),
            num_objects: sum.num_objects.saturating_add(it.num_objects),
        })
    }
}
