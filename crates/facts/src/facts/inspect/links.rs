//! The interfaces and routes of a host.

use std::net::IpAddr;

use ipnet::IpNet;

#[derive(Clone, Debug)]
pub struct Link {
    pub name: String,
    pub mtu: u64,
    pub is_down: bool,
    pub parent: Option<Parent>,
    pub addresses: Vec<IpNet>,
}

/// The interface that a macvlan, an ipvlan or a VLAN is on.
#[derive(Clone, Debug)]
pub struct Parent {
    pub name: String,
    pub kind: String,
    /// The mode, or the ID of a VLAN.
    pub mode: String,
}

/// One of the main table, other than the default route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    pub to: IpNet,
    pub gateway: Option<IpAddr>,
    /// An interface; or `unreachable`, `blackhole` or `prohibit`.
    pub device: String,
    /// The kernel has added it for an address.
    pub is_of_address: bool,
    /// A table that a rule puts before the main one, as a VPN does.
    pub table: Option<u32>,
}

impl Route {
    pub fn drops(&self) -> bool {
        ["unreachable", "blackhole", "prohibit"].contains(&self.device.as_str())
    }
}

/// As `ip route` takes it.
impl std::fmt::Display for Route {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let device = rookdoctor_knowledge::shell::quoted(&self.device);
        match self.gateway {
            _ if self.drops() => write!(f, "{device} {}", self.to),
            Some(gateway) => write!(f, "{} via {gateway} dev {device}", self.to),
            None => write!(f, "{} dev {device}", self.to),
        }?;
        self.table.map_or(Ok(()), |table| write!(f, " table {table}"))
    }
}
