//! Ceph: what differs from release to release.

use super::version::Version;

/// The newest known patch of each major version that a current Rook runs.
const PATCHES: &[Version] = &[(19, 2, 7), NEWEST];
pub const NEWEST: Version = (20, 2, 5);

pub fn newest_patch(major: u32) -> Option<Version> {
    PATCHES.iter().copied().find(|it| it.0 == major)
}

/// The fix for CVE-2026-54330 also rejects S3 requests that leave `Content-Type` unsigned, as many clients do. This is the
/// version that accepts them again (tracker 79674); `None` if this one does.
pub fn fix_for_unsigned_headers(version: Version) -> Option<Version> {
    [(19, 2, 6), (20, 2, 4)].contains(&version).then_some((version.0, version.1, version.2 + 1))
}

/// Whether daemons of this release know the cipher AES256K. Monitors that do raise [`ENDED_BY_UPGRADE`] over those that do
/// not.
pub fn knows_aes256k(release: Version) -> bool {
    release >= (20, 2, 4) || ((19, 2, 6)..(20, 0, 0)).contains(&release)
}

/// Codes that hold a cluster in HEALTH_ERR, which no upgrade passes, and that nothing but the upgrade ends. None of them
/// means harm to data.
pub const ENDED_BY_UPGRADE: &[&str] = &[
    "AUTH_INSECURE_SERVICE_KEY_TYPE",
    "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE",
    "AUTH_INSECURE_SERVICE_TICKETS",
    "DAEMON_OLD_VERSION",
];

/// Messages an OSD logs when BlueStore or one of its devices was slow. The resulting health codes stay for 24 hours after a
/// single such line (`bluestore_slow_ops_warn_lifetime`, `bdev_stalled_read_warn_lifetime`; 19.2.3, 20.2.0 and later).
pub const SLOW_DISK: &[&str] = &["slow operation observed for", "slow aio_wait", "stalled read"];

/// The mgr module `rook` leaks memory in 20.2.2 and crashes in 20.2.3 and 20.2.4. Rook switches it off from 1.19.10 and 1.20.6
/// on (`rookModuleDisabledForCephVersion`).
pub fn breaks_module_rook(release: Version) -> bool {
    ((20, 2, 2)..=(20, 2, 4)).contains(&release)
}

/// Whether this Rook disables the module automatically.
pub fn switches_module_off(rook: Version) -> bool {
    rook >= (1, 20, 6) || ((1, 19, 10)..(1, 20, 0)).contains(&rook)
}

/// Daemons pass so many major releases at once, as the release notes of each say.
pub const MAJORS_AT_ONCE: u32 = 2;
