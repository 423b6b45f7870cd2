//! Which releases a fact is about.

use std::collections::BTreeMap;

use serde::de::Error;
use serde::{Deserialize, Deserializer};

/// A product whose release matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Product {
    Rook,
    Ceph,
    Kubernetes,
    CephCsi,
    CsiAddons,
    Multus,
    Whereabouts,
    KubeOvn,
    Cilium,
    Calico,
}

impl Product {
    fn named(name: &str) -> Option<Self> {
        Some(match name {
            "rook" => Self::Rook,
            "ceph" => Self::Ceph,
            "kubernetes" => Self::Kubernetes,
            "ceph-csi" => Self::CephCsi,
            "csi-addons" => Self::CsiAddons,
            "multus" => Self::Multus,
            "whereabouts" => Self::Whereabouts,
            "kube-ovn" => Self::KubeOvn,
            "cilium" => Self::Cilium,
            "calico" => Self::Calico,
            _ => return None,
        })
    }

    /// What runs from an image whose tag is the release: `quay.io/cephcsi/cephcsi`.
    pub fn of_image(repository: &str) -> Option<Self> {
        let mut parts = repository.rsplit('/');
        Some(match (parts.next()?, parts.next().unwrap_or_default()) {
            ("cephcsi", _) => Self::CephCsi,
            ("k8s-sidecar", _) => Self::CsiAddons,
            ("multus-cni", _) => Self::Multus,
            ("whereabouts", _) => Self::Whereabouts,
            ("kube-ovn", _) => Self::KubeOvn,
            ("cilium", _) => Self::Cilium,
            ("node", "calico") | ("calico-node", _) => Self::Calico,
            _ => return None,
        })
    }
}

/// What runs, as far as it is known.
pub type Versions = BTreeMap<Product, Version>;

/// Up to three numbers: 1.18.2.
pub type Version = [u32; 3];

/// The numbers of `v1.18.2`, `19.2.3-0 squid` or `quay.io/ceph/ceph:v20.2.4-20260501`.
pub fn version(text: &str) -> Option<Version> {
    let mut numbers = text.trim_start_matches('v').split('.').map(|part| {
        let digits = part.find(|c: char| !c.is_ascii_digit()).unwrap_or(part.len());
        part[..digits].parse::<u32>()
    });
    let major = numbers.next()?.ok()?;
    let mut next = || numbers.next().and_then(Result::ok).unwrap_or_default();
    Some([major, next(), next()])
}

/// Conditions that must all hold: `ceph >=20.2.2, ceph <20.2.5`.
#[derive(Debug, Default)]
pub struct Releases(Vec<(Product, Relation, Version)>);

#[derive(Clone, Copy, Debug)]
enum Relation {
    AtLeast,
    AtMost,
    Below,
    Above,
    Equal,
}

impl Releases {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether they say anything of this product.
    pub fn name(&self, product: Product) -> bool {
        self.0.iter().any(|(named, ..)| *named == product)
    }

    /// Whether they hold for what runs; none if that is not known of one and the others do not deny it.
    pub fn hold(&self, versions: &Versions) -> Option<bool> {
        let mut unknown = false;
        for (product, relation, than) in &self.0 {
            match versions.get(product) {
                None => unknown = true,
                Some(version) if !relation.holds(version, than) => return Some(false),
                Some(_) => {}
            }
        }
        (!unknown).then_some(true)
    }

    fn read(text: &str) -> Result<Self, String> {
        let conditions = text.split(',').map(str::trim).filter(|part| !part.is_empty());
        conditions.map(condition).collect::<Result<_, _>>().map(Self)
    }
}

fn condition(text: &str) -> Result<(Product, Relation, Version), String> {
    let wrong = || format!("{text:?} is no condition such as \"rook >=1.18\"");
    let (name, rest) = text.split_at(text.find(['<', '>', '=']).ok_or_else(wrong)?);
    let signs = rest.find(|c: char| c.is_ascii_digit() || c == 'v').ok_or_else(wrong)?;
    let relation = match rest[..signs].trim() {
        ">=" => Relation::AtLeast,
        "<=" => Relation::AtMost,
        "<" => Relation::Below,
        ">" => Relation::Above,
        "=" | "==" => Relation::Equal,
        _ => return Err(wrong()),
    };
    // A second bound without its comma would be lost.
    if rest[signs..].contains(['<', '>', '=']) {
        return Err(wrong());
    }
    let product = Product::named(name.trim()).ok_or_else(|| format!("{name:?} is no product"))?;
    Ok((product, relation, version(&rest[signs..]).ok_or_else(wrong)?))
}

impl Relation {
    fn holds(self, version: &Version, than: &Version) -> bool {
        match self {
            Self::AtLeast => version >= than,
            Self::AtMost => version <= than,
            Self::Below => version < than,
            Self::Above => version > than,
            Self::Equal => version == than,
        }
    }
}

impl<'de> Deserialize<'de> for Releases {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::read(&String::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn conditions_hold_for_what_runs() {
        let range = Releases::read("ceph >=20.2.2, ceph <20.2.5").unwrap();
        let of = |text: &str| Versions::from([(Product::Ceph, version(text).unwrap())]);
        assert_eq!(range.hold(&of("20.2.4-0 tentacle")), Some(true));
        assert_eq!(range.hold(&of("v20.2.5")), Some(false));
        assert_eq!(range.hold(&Versions::new()), None);
        assert_eq!(Releases::default().hold(&Versions::new()), Some(true));
        assert!(Releases::read("ceph 20").is_err() && Releases::read("cef >=1").is_err());
        assert!(Releases::read("rook >=1.13.0 <1.13.3").is_err());
    }
}
