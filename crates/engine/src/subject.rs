//! Anything that has a [status](crate::status) or is a [hop](crate::hop) of a request.

pub(crate) mod metadata;
pub(crate) mod of_finding;
pub(crate) mod of_message;

use std::fmt;

use crate::check::{ObjectRef, Place};
use crate::facts::query::SettingKind;
use crate::facts::tables::PodRow;
use crate::facts::{Kind, View, kinds};
use crate::objects::kube::Meta;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// The namespace is empty for a cluster-scoped kind.
    Object {
        kind: Kind,
        ns: String,
        name: String,
    },
    /// Only its name is ever known.
    Secret {
        ns: String,
        name: String,
    },
    /// `osd.3`
    Daemon {
        kind: String,
        id: String,
    },
    /// All daemons of one type.
    Daemons(String),
    Pool(String),
    /// All placement groups.
    Pgs,
    /// The key and the caps of a Ceph user.
    User(String),
    /// A section of Ceph's configuration database.
    Config(String),
}

impl Subject {
    pub fn object(kind: Kind, ns: &str, name: &str) -> Self {
        Self::Object { kind, ns: if kind.namespaced { ns.to_owned() } else { String::new() }, name: name.to_owned() }
    }

    pub fn of<T: View>(meta: &Meta) -> Self {
        Self::object(T::KIND, &meta.namespace, &meta.name)
    }

    pub fn pod(row: &PodRow) -> Self {
        Self::object(kinds::POD, &row.ns, &row.name)
    }

    pub fn node(name: &str) -> Self {
        Self::object(kinds::NODE, "", name)
    }

    pub fn daemon(kind: &str, id: impl ToString) -> Self {
        Self::Daemon { kind: kind.to_owned(), id: id.to_string() }
    }

    pub fn daemons(kind: &str) -> Self {
        Self::Daemons(kind.to_owned())
    }

    /// `None` for a kind that is never read.
    pub fn named(kind: &str, ns: &str, name: &str) -> Option<Self> {
        let kind = kinds::ALL.iter().chain(kinds::ON_DEMAND).find(|it| it.kind.eq_ignore_ascii_case(kind))?;
        Some(Self::object(*kind, ns, name))
    }

    pub fn of_object(object: &ObjectRef) -> Option<Self> {
        Self::named(&object.kind, &object.namespace, &object.name)
    }

    pub fn of_place(place: &Place) -> Option<Self> {
        let namespaced = |kind, name: &str| name.split_once('/').map(|(ns, name)| Self::object(kind, ns, name));
        match place {
            Place::Node(name) => Some(Self::node(name)),
            Place::Daemon(name) => name.split_once('.').map(|(kind, id)| Self::daemon(kind, id)),
            Place::Network(name) => namespaced(kinds::NETWORK_ATTACHMENT, name),
            Place::Pool(name) => Some(Self::Pool(name.clone())),
            Place::Volume(name) => namespaced(kinds::CLAIM, name),
        }
    }

    /// What a setting of the Ceph cluster in `ns` belongs to.
    pub(crate) fn of_setting(ns: &str, kind: SettingKind, name: &str) -> Self {
        match kind {
            // A section may have a mask: `osd/host:node1`.
            SettingKind::Config => Self::Config(name.split('/').next().unwrap_or(name).to_owned()),
            SettingKind::Map => Self::daemons("osd"),
            SettingKind::Pool => Self::Pool(name.to_owned()),
            SettingKind::Osd => Self::daemon("osd", name.trim_start_matches("osd.")),
            SettingKind::Filesystem => Self::object(kinds::FILESYSTEM, ns, name),
            // A rotation of CSI's keys appends its number to the names.
            SettingKind::User if name.starts_with("client.csi-") => {
                Self::User(name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '.').to_owned())
            }
            SettingKind::User => Self::User(name.to_owned()),
        }
    }

    pub fn kind(&self) -> Option<Kind> {
        if let Self::Object { kind, .. } = self { Some(*kind) } else { None }
    }

    pub fn is(&self, kind: Kind) -> bool {
        self.kind() == Some(kind)
    }

    /// Whether it is a resource of Rook or of the CSI operator.
    pub fn is_resource(&self) -> bool {
        self.kind().is_some_and(|it| [kinds::CEPH_CLUSTER.group, kinds::DRIVER.group].contains(&it.group))
    }

    pub fn to_object(&self) -> Option<ObjectRef> {
        if let Self::Object { kind, ns, name } = self { Some(ObjectRef::new(*kind, ns, name)) } else { None }
    }
}

impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Object { kind, ns, name } => ObjectRef::new(*kind, ns, name).fmt(f),
            Self::Secret { ns, name } => write!(f, "Secret {ns}/{name}"),
            Self::Daemon { kind, id } => write!(f, "{kind}.{id}"),
            Self::Daemons(kind) => write!(f, "{kind}.*"),
            Self::Pool(name) => write!(f, "pool {name}"),
            Self::Pgs => f.write_str("PGs"),
            Self::User(name) => write!(f, "auth {name}"),
            Self::Config(section) => write!(f, "config {section}"),
        }
    }
}
