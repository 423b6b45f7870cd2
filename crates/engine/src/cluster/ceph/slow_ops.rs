//! The health codes of slow requests and slow disks.

/// Requests that wait; the older names are those of Ceph before 13.
pub(crate) const WAITING: &[&str] = &["SLOW_OPS", "REQUEST_SLOW", "REQUEST_STUCK"];

/// Disks that were slow.
pub(crate) const DISKS: &[&str] = &[
    "BLUESTORE_SLOW_OP_ALERT",
    "BLOCK_DEVICE_STALLED_READ_ALERT",
    "DB_DEVICE_STALLED_READ_ALERT",
    "WAL_DEVICE_STALLED_READ_ALERT",
];

/// An MDS whose metadata OSDs are slow to take.
pub(crate) const METADATA: &[&str] = &["MDS_SLOW_METADATA_IO"];

pub(crate) fn is_slow_ops_code(code: &str) -> bool {
    [WAITING, DISKS, METADATA].iter().any(|codes| codes.contains(&code))
}
