//! The Ceph commands that are understood.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CephChange {
    /// Sets or unsets a flag of these OSDs or CRUSH nodes, or of the cluster if none is named.
    Flag {
        set: bool,
        flag: String,
        of: Vec<String>,
    },
    /// `full`, `backfillfull` or `nearfull`.
    Ratio {
        name: String,
        value: String,
    },
    Pool {
        pool: String,
        field: String,
        value: String,
    },
    Quota {
        pool: String,
        field: String,
        value: String,
    },
    Application {
        pool: String,
        name: String,
    },
    /// Sets an option, or removes it.
    Config {
        section: String,
        name: String,
        value: Option<String>,
    },
    MarkIn(String),
    CreateSubvolumeGroup {
        filesystem: String,
        name: String,
    },
    /// Lets MDS daemons join this filesystem.
    Joinable(String),
    /// Removes an address or a range from the blocklist.
    Unblock {
        is_range: bool,
        address: String,
    },
    /// Replaces all caps of a user; `caps` alternates between a daemon type and its caps.
    Caps {
        entity: String,
        caps: Vec<String>,
    },
    ArchiveCrash(String),
    /// Makes a standby mgr active, or restarts the only one.
    FailMgr,
}

fn owned(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

impl CephChange {
    /// Parses the arguments after `ceph`.
    pub fn parse(words: &[impl AsRef<str>]) -> Option<Self> {
        let words: Vec<&str> = words.iter().map(AsRef::as_ref).collect();
        if words.iter().any(|word| word.starts_with('-')) {
            return None;
        }
        Some(match words[..] {
            ["osd", verb @ ("set" | "unset"), flag] => {
                Self::Flag { set: verb == "set", flag: flag.into(), of: Vec::new() }
            }
            ["osd", verb @ ("set-group" | "unset-group"), flag, _, ..] => {
                Self::Flag { set: verb == "set-group", flag: flag.into(), of: owned(&words[3..]) }
            }
            ["osd", "in", osd] => Self::MarkIn(osd.trim_start_matches("osd.").into()),
            ["osd", verb, value] => {
                Self::Ratio { name: verb.strip_prefix("set-")?.strip_suffix("-ratio")?.into(), value: value.into() }
            }
            ["osd", "pool", "set", pool, field, value] => {
                Self::Pool { pool: pool.into(), field: field.into(), value: value.into() }
            }
            ["osd", "pool", "set-quota", pool, field, value] => {
                Self::Quota { pool: pool.into(), field: field.into(), value: value.into() }
            }
            ["osd", "pool", "application", "enable", pool, name] => {
                Self::Application { pool: pool.into(), name: name.into() }
            }
            ["osd", "blocklist", "rm", address] => Self::Unblock { is_range: false, address: address.into() },
            ["osd", "blocklist", "range", "rm", address] => Self::Unblock { is_range: true, address: address.into() },
            ["config", "set", section, name, value] => {
                Self::Config { section: section.into(), name: name.into(), value: Some(value.into()) }
            }
            ["config", "rm", section, name] => Self::Config { section: section.into(), name: name.into(), value: None },
            ["fs", "subvolumegroup", "create", filesystem, name] => {
                Self::CreateSubvolumeGroup { filesystem: filesystem.into(), name: name.into() }
            }
            ["fs", "set", filesystem, "joinable", "true"] => Self::Joinable(filesystem.into()),
            ["auth", "caps", entity, _, _, ..] => Self::Caps { entity: entity.into(), caps: owned(&words[3..]) },
            ["crash", "archive", id] => Self::ArchiveCrash(id.into()),
            ["mgr", "fail"] => Self::FailMgr,
            _ => return None,
        })
    }

    /// The arguments after `ceph`.
    pub fn words(&self) -> Vec<String> {
        match self {
            Self::Flag { set, flag, of } => {
                let verb =
                    format!("{}{}", if *set { "set" } else { "unset" }, if of.is_empty() { "" } else { "-group" });
                [owned(&["osd", &verb, flag]), of.clone()].concat()
            }
            Self::Ratio { name, value } => owned(&["osd", &format!("set-{name}-ratio"), value]),
            Self::Pool { pool, field, value } => owned(&["osd", "pool", "set", pool, field, value]),
            Self::Quota { pool, field, value } => owned(&["osd", "pool", "set-quota", pool, field, value]),
            Self::Application { pool, name } => owned(&["osd", "pool", "application", "enable", pool, name]),
            Self::Config { section, name, value: Some(value) } => owned(&["config", "set", section, name, value]),
            Self::Config { section, name, value: None } => owned(&["config", "rm", section, name]),
            Self::MarkIn(osd) => owned(&["osd", "in", osd]),
            Self::CreateSubvolumeGroup { filesystem, name } => {
                owned(&["fs", "subvolumegroup", "create", filesystem, name])
            }
            Self::Joinable(filesystem) => owned(&["fs", "set", filesystem, "joinable", "true"]),
            Self::Unblock { is_range: false, address } => owned(&["osd", "blocklist", "rm", address]),
            Self::Unblock { is_range: true, address } => owned(&["osd", "blocklist", "range", "rm", address]),
            Self::Caps { entity, caps } => [owned(&["auth", "caps", entity]), caps.clone()].concat(),
            Self::ArchiveCrash(id) => owned(&["crash", "archive", id]),
            Self::FailMgr => owned(&["mgr", "fail"]),
        }
    }

    pub(crate) fn arguments(&mut self) -> Vec<&mut String> {
        match self {
            Self::Flag { flag: first, of: rest, .. } | Self::Caps { entity: first, caps: rest } => {
                [first].into_iter().chain(rest).collect()
            }
            Self::Config { section, name, value } => [section, name].into_iter().chain(value).collect(),
            Self::Pool { pool, field, value } | Self::Quota { pool, field, value } => vec![pool, field, value],
            Self::Ratio { name, value: other }
            | Self::Application { pool: other, name }
            | Self::CreateSubvolumeGroup { filesystem: other, name } => vec![name, other],
            Self::MarkIn(only)
            | Self::Joinable(only)
            | Self::ArchiveCrash(only)
            | Self::Unblock { address: only, .. } => vec![only],
            Self::FailMgr => Vec::new(),
        }
    }
}
