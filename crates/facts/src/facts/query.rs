//! Read-only queries that run in a daemon's own pod, and whose answer is reduced there to what the checks need.
//!
//! They travel as [`Fact::Socket`], because programs match on the variants of [`Fact`]. A bundle stores them as it does inspections.

mod daemons;
mod gateway;
mod history;
mod mounts;
mod osdmap;
pub mod usage;
pub mod volumes;

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

pub use self::daemons::{MonLatency, OsdLatency, Process};
pub use self::gateway::{BucketStats, BucketUsage, HttpResult, ObjectUser, Quota};
pub use self::history::{SettingChange, SettingKind};
pub use self::mounts::{Mount, MountState};
pub use self::osdmap::{ClassUsage, OsdMapSettings};
use super::tables::PodRow;
use super::{Fact, Facts, Gap, inspect};
use crate::objects::kube::Pod;

/// The time limit of a query.
pub const SECONDS: u32 = 8;

pub(super) const CSI_USERS: &str = "csi-users";
pub(super) const OSD_KEYS: &str = "osd-keys";
pub(super) const SAFE_TO_DESTROY: &str = "safe-to-destroy";
pub(super) const HISTORY: &str = "history";
pub(super) const IMAGE: &str = "image";
pub(super) const OSD_LATENCIES: &str = "osd-latencies";
pub(super) const OLDEST_OSDMAP: &str = "oldest-osdmap";
pub(super) const PROCESS: &str = "process";
pub(super) const MOUNTS: &str = "mounts";
pub(super) const ADDRESSES: &str = "addresses";
pub(super) const BUCKET: &str = "bucket";
pub(super) const BUCKET_ATTRS: &str = "attrs";
pub(super) const OBJECT_USER: &str = "object-user";
pub(super) const ENDPOINT: &str = "endpoint";
pub const MON_LATENCY: &str = "mon-latency";
pub(super) const VOLUME: &str = "volume";
pub(super) const SYSCTLS: &str = "sysctls";
pub(super) const OVN_PORTS: &str = "ovn-ports";

/// Defines `client`, which replaces its shell by a Ceph client. One that catches SIGTERM is killed a second later.
const CLIENT: &str = r#"client() { exec timeout --foreground -k 1 0 "$@"; }; "#;
/// Defines `admin`, a `client` in a mon pod. A mon's keyring holds the administrator's key beside its own.
const AS_ADMIN: &str = r#"unset CEPH_ARGS; admin() { client "$@" --format json -n client.admin -k /etc/ceph/keyring-store/keyring -m "$ROOK_CEPH_MON_HOST"; }; "#;
/// The keys never leave the pod.
const LIST_CSI_USERS: &str = r#"require ceph python3; admin ceph auth ls | python3 -I -S -c 'import json, sys; json.dump([{"entity": it["entity"], "caps": it["caps"]} for it in json.load(sys.stdin)["auth_dump"] if it["entity"].startswith("client.csi-")], sys.stdout)'"#;
const LIST_OSD_KEYS: &str = r#"require ceph python3; admin ceph auth ls | python3 -I -S -c 'import json, sys; json.dump([it["entity"] for it in json.load(sys.stdin)["auth_dump"] if it["entity"].startswith("osd.")], sys.stdout)'"#;
const ASK_SAFE_TO_DESTROY: &str = r#"admin ceph osd safe-to-destroy "$1""#;
const READ_IMAGE: &str =
    r#"set -e; info=$(admin rbd info "$1"); status=$(admin rbd status "$1"); printf '%s,%s' "${info%?}" "${status#?}""#;
/// Both programs exit with ENOENT.
const FIND_VOLUME: &str = r#"case $1 in rbd:*) it=$(admin rbd info "${1#*:}" 2>/dev/null);; *) set -f; IFS=/; set -- ${1#*:}; unset IFS; it=$(admin ceph fs subvolume getpath "$1" "$3" "$2" 2>/dev/null);; esac; case $? in 0) echo true;; 2) echo false;; *) exit 1;; esac"#;
const LIST_SYSCTLS: &str = r#"require cat; printf {; for key in ipv4/ip_forward ipv4/conf/all/rp_filter ipv4/conf/all/arp_ignore ipv4/tcp_mtu_probing ipv4/tcp_syncookies ipv6/conf/all/forwarding ipv6/conf/all/disable_ipv6 bridge/bridge-nf-call-iptables core/somaxconn netfilter/nf_conntrack_max; do value=$(exec cat /proc/sys/net/$key 2>/dev/null) && printf '%s"net/%s":%s' "$comma" $key $value && comma=,; done; echo }"#;
const LIST_OVN_PORTS: &str = "require ovn-nbctl; exec ovn-nbctl --format=json --columns=name list Logical_Switch_Port";
const LIST_ADDRESSES: &str = r#"require cat paste sort; set -ef; trie=$(exec cat /proc/net/fib_trie); printf [; for word in $trie; do case $word in *.*) address=$word;; /*) length=$word;; LOCAL) [ $length != /32 ] || echo "\"$address\"";; esac; done | sort -u | paste -sd ,; echo ]"#;

/// The command line of a query, and its name in a bundle; `None` for a command of the admin socket. `subject` is its argument.
pub fn command(query: &str, subject: &str) -> Option<(Vec<String>, String)> {
    let script = match query {
        CSI_USERS => [CLIENT, AS_ADMIN, LIST_CSI_USERS].concat(),
        OSD_KEYS => [CLIENT, AS_ADMIN, LIST_OSD_KEYS].concat(),
        SAFE_TO_DESTROY => [CLIENT, AS_ADMIN, ASK_SAFE_TO_DESTROY].concat(),
        IMAGE => [CLIENT, AS_ADMIN, READ_IMAGE].concat(),
        OSD_LATENCIES => [CLIENT, AS_ADMIN, daemons::LIST_LATENCIES].concat(),
        HISTORY => history::READ.to_owned(),
        PROCESS => daemons::READ_PROCESS.to_owned(),
        MOUNTS => mounts::script(),
        BUCKET => [CLIENT, gateway::AS_GATEWAY, gateway::READ_BUCKET].concat(),
        BUCKET_ATTRS => [CLIENT, gateway::AS_GATEWAY, gateway::LIST_ATTRS].concat(),
        OBJECT_USER => [CLIENT, gateway::AS_GATEWAY, gateway::READ_USER].concat(),
        MON_LATENCY => daemons::TIME_MON.to_owned(),
        VOLUME => [CLIENT, AS_ADMIN, FIND_VOLUME].concat(),
        SYSCTLS => LIST_SYSCTLS.to_owned(),
        OVN_PORTS => LIST_OVN_PORTS.to_owned(),
        ADDRESSES => LIST_ADDRESSES.to_owned(),
        ENDPOINT => gateway::REQUEST.to_owned(),
        volumes::VOLUME_LISTS => usage::python(include_str!("query/volumes.py")),
        volumes::SNAPSHOT_UUIDS => [CLIENT, AS_ADMIN, volumes::LIST_SNAPSHOT_UUIDS].concat(),
        OLDEST_OSDMAP => osdmap::READ_OLDEST.to_owned(),
        _ => usage::script(query)?,
    };
    let name = if subject.is_empty() || query == volumes::VOLUME_LISTS {
        query.to_owned()
    } else {
        format!("{query}-{}", subject.replace([':', '/'], "_"))
    };
    Some((inspect::script::command(seconds(query, subject), &script, &[subject, inspect::MARK, &name]), name))
}

/// The time limit of this query.
pub fn seconds(query: &str, subject: &str) -> u32 {
    SECONDS + usage::duration(query, subject)
}

/// Whether it is a plain Ceph command, which runs and is stored like a [`super::CephCommand`]. That enum can get no new variant.
pub fn is_ceph_command(query: &str) -> bool {
    [usage::OSD_PERF, usage::DF, usage::POOL_STATS].contains(&query)
}

/// The answers of `rbd info` and `rbd status`.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct RbdImage {
    pub features: Vec<String>,
    pub watchers: Vec<Watcher>,
}

#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct Watcher {
    pub address: String,
}

/// A cephx user, without its key.
#[derive(Clone, Debug, Deserialize)]
#[non_exhaustive]
pub struct CephUser {
    pub entity: String,
    /// By daemon type.
    pub caps: BTreeMap<String, String>,
}

impl<'s> Facts<'s> {
    /// The Ceph users of the CSI drivers.
    pub fn csi_users(&self) -> Result<&'s [CephUser], Gap> {
        self.query_mon::<Vec<CephUser>>(CSI_USERS, "").map(Vec::as_slice)
    }

    /// The names of the OSDs that have a cephx key: `osd.3`.
    pub fn osds_with_key(&self) -> Result<&'s [String], Gap> {
        self.query_mon::<Vec<String>>(OSD_KEYS, "").map(Vec::as_slice)
    }

    pub fn is_safe_to_destroy(&self, osd: i64) -> Result<bool, Gap> {
        Ok(self.query_mon::<Vec<i64>>(SAFE_TO_DESTROY, &osd.to_string())?.contains(&osd))
    }

    /// The oldest first.
    pub fn setting_changes(&self) -> Result<&'s [SettingChange], Gap> {
        self.query_mon::<Vec<SettingChange>>(HISTORY, "").map(Vec::as_slice)
    }

    /// `spec` is `pool/image` or `pool/namespace/image`.
    pub fn rbd_image(&self, spec: &str) -> Result<&'s RbdImage, Gap> {
        self.query_mon(IMAGE, spec)
    }

    pub fn osd_latencies(&self) -> Result<&'s [OsdLatency], Gap> {
        self.query_mon::<Vec<OsdLatency>>(OSD_LATENCIES, "").map(Vec::as_slice)
    }

    /// `spec` is `rbd:pool/image`, `rbd:pool/namespace/image` or `cephfs:filesystem/group/subvolume`.
    pub fn volume_exists(&self, spec: &str) -> Result<bool, Gap> {
        self.query_mon(VOLUME, spec).copied()
    }

    pub fn mon_latency(&self, pod: &PodRow, id: &str) -> Result<&'s MonLatency, Gap> {
        self.query(pod, "mon", MON_LATENCY, id)
    }

    /// Some of the kernel's network settings, by their path below `/proc/sys`. The pod must be on the host network.
    pub fn sysctls(&self, pod: &Pod, container: &str) -> Result<&'s BTreeMap<String, i64>, Gap> {
        let (ns, pod) = (pod.metadata.namespace.clone(), pod.metadata.name.clone());
        self.get(Fact::Socket { ns, pod, container: container.into(), daemon: String::new(), command: SYSCTLS })
    }

    /// The names of the logical switch ports in OVN's northbound database. The pod must be its leader.
    pub fn ovn_ports(&self, leader: &Pod) -> Result<&'s BTreeSet<String>, Gap> {
        let (ns, pod) = (leader.metadata.namespace.clone(), leader.metadata.name.clone());
        self.get(Fact::Socket { ns, pod, container: "ovn-central".into(), daemon: String::new(), command: OVN_PORTS })
    }

    /// The process of the daemon `kind.id`.
    pub fn process(&self, pod: &PodRow, kind: &str, id: &str) -> Result<&'s Process, Gap> {
        self.query(pod, kind, PROCESS, &format!("{kind}.{id}"))
    }

    /// The IPv4 addresses of the node of a CSI node plugin.
    pub fn addresses(&self, plugin: &PodRow, container: &str) -> Result<&'s [String], Gap> {
        self.query::<Vec<String>>(plugin, container, ADDRESSES, "").map(Vec::as_slice)
    }

    /// The mounts of Ceph volumes on the node of a CSI node plugin.
    pub fn mounts(&self, plugin: &PodRow, container: &str) -> Result<&'s [Mount], Gap> {
        self.query::<Vec<Mount>>(plugin, container, MOUNTS, "").map(Vec::as_slice)
    }

    pub fn bucket_stats(&self, gateway: &PodRow, bucket: &str) -> Result<&'s BucketStats, Gap> {
        self.query(gateway, "rgw", BUCKET, bucket)
    }

    /// The names of its attributes: `user.rgw.iam-policy`, `user.rgw.lc`.
    pub fn bucket_attrs(&self, gateway: &PodRow, bucket: &str) -> Result<&'s [String], Gap> {
        self.query::<Vec<String>>(gateway, "rgw", BUCKET_ATTRS, bucket).map(Vec::as_slice)
    }

    pub fn object_user(&self, gateway: &PodRow, uid: &str) -> Result<&'s ObjectUser, Gap> {
        self.query(gateway, "rgw", OBJECT_USER, uid)
    }

    /// An anonymous request from the operator's pod.
    pub fn request(&self, pod: &PodRow, container: &str, url: &str) -> Result<&'s HttpResult, Gap> {
        self.query(pod, container, ENDPOINT, url)
    }

    fn query_mon<T: 'static>(&self, command: &'static str, subject: &str) -> Result<&'s T, Gap> {
        let mon = self.mon_pods()?.iter().find(|row| row.is_well() && !row.name.contains("canary"));
        self.query(mon.ok_or_else(|| Gap::NotOffered("no mon pod is Ready".into()))?, "mon", command, subject)
    }

    fn last_mon(&self) -> Result<&'s PodRow, Gap> {
        let mon = self.mon_pods()?.iter().rfind(|row| row.is_well() && !row.name.contains("canary"));
        mon.ok_or_else(|| Gap::NotOffered("no mon pod is Ready".into()))
    }

    fn query<T: 'static>(
        &self,
        pod: &PodRow,
        container: &str,
        command: &'static str,
        subject: &str,
    ) -> Result<&'s T, Gap> {
        self.get(Fact::Socket {
            ns: pod.ns.clone(),
            pod: pod.name.clone(),
            container: container.into(),
            daemon: subject.into(),
            command,
        })
    }
}

/// The current user of this name. Each key rotation creates one with the next number: `client.NAME.2`.
pub fn newest_user<'u>(users: &'u [CephUser], name: &str) -> Option<&'u CephUser> {
    let generation = |user: &&CephUser| match user.entity.strip_prefix("client.")?.strip_prefix(name)? {
        "" => Some(0),
        suffix => suffix.strip_prefix('.')?.parse::<u32>().ok(),
    };
    users.iter().filter(|it| generation(it).is_some()).max_by_key(generation)
}
